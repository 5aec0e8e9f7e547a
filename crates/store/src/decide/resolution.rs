//! Resolutions, and the photos of their signed sheets. The row names the first photo of the attempt that counts; the others follow from it.

use super::matter::{Bounds, Within};
use crate::kept::{self, Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql, wait};
use civic::decide::posting::Posting;
use civic::decide::resolution::Resolution;
use civic::id::{FileId, MatterId, MeetingId, MotionId, ResolutionId};
use civic::time::{Day, Timestamp};
use civic::token::Token;
use uuid::Uuid;

impl FromRow for Resolution {
    const TABLE: &'static str = "resolution";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            matter: row.get()?,
            place: row.get()?,
            meeting: row.get()?,
            motion: row.get()?,
            count: row.get()?,
            text: row.get()?,
            who_acts: row.get()?,
            sum: row.get()?,
            deadline: row.get()?,
            resolved_on: row.get()?,
            effective_on: row.get()?,
            state: row.token()?,
            // The row has the first page alone; [`whole`] puts the others behind it.
            scans: row.get::<Option<FileId>>()?.into_iter().collect(),
            created_at: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Resolution {
    type Id = ResolutionId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("place_id", |one| one.place.into()),
        fixed("meeting_id", |one| one.meeting.into()),
        fixed("motion_id", |one| one.motion.into()),
        open("count_id", |one| one.count.into()),
        fixed("text", |one| one.text.as_str().into()),
        fixed("who_acts", |one| one.who_acts.as_str().into()),
        fixed("sum_fen", |one| one.sum.into()),
        fixed("deadline_on", |one| one.deadline.into()),
        fixed("resolved_on", |one| one.resolved_on.into()),
        fixed("effective_on", |one| one.effective_on.into()),
        open("state", |one| one.state.as_str().into()),
        open("scan_id", |one| one.scans.first().copied().into()),
        fixed("created_at", |one| one.created_at.into()),
        fixed("version", |one| one.version.into()),
    ];
    const BESIDE: &[&str] = kept::LEVELS;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = kept::misplaced::<Self>();

    /// A motion that has one already is a clash.
    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        kept::insert_at(tx, self, self.place)
    }

    fn whole(self, tx: &mut Tx<'_>) -> Result<Self> {
        whole(tx, self)
    }

    fn entail(&self, deed: &mut crate::Deed<'_, '_>, verb: civic::record::Verb) -> Result<()> {
        crate::decide::promise::source::follow_resolution(deed, self, &[], verb)
    }

    fn touch(&self, tx: &mut Tx<'_>) -> Result<()> {
        crate::effect::touch_matter(tx, self.matter)?;
        wait::again(tx, self.motion)?;
        wait::again_all::<Posting>(
            tx,
            sql!("SELECT id FROM posting WHERE county_id = $1 AND resolution_id = $2 LIMIT 10000"),
            self.id,
        )
    }
}

/// A resolution with every page of its signed paper.
fn whole(tx: &mut Tx<'_>, read: Resolution) -> Result<Resolution> {
    if read.scans.is_empty() {
        return Ok(read);
    }
    Ok(Resolution { scans: scans(tx, read.id)?, ..read })
}

/// The resolution of a motion, once there is one.
pub fn of_motion(tx: &mut Tx<'_>, motion: MotionId) -> Result<Option<Resolution>> {
    let read = tx.optional(
        sql!(Resolution, "SELECT {} FROM resolution WHERE county_id = $1 AND motion_id = $2"),
        args![motion],
    )?;
    read.map(|read| whole(tx, read)).transpose()
}

/// The resolutions of a meeting, each with the first page of its signed paper alone.
pub fn of_meeting(tx: &mut Tx<'_>, meeting: MeetingId) -> Result<Vec<Resolution>> {
    tx.all(
        sql!(
            Resolution,
            "SELECT {r} FROM motion o JOIN resolution r ON r.county_id = o.county_id AND r.motion_id = o.id
             WHERE o.county_id = $1 AND o.meeting_id = $2 ORDER BY o.id LIMIT 100"
        ),
        args![meeting],
    )
}

/// The resolutions in a matter and in those merged into it, oldest first. Two statements at most.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Resolution>> {
    let mut made: Vec<Resolution> = tx.all(
        sql!(
            Resolution,
            "SELECT {r} FROM resolution r JOIN matter m ON m.county_id = r.county_id AND m.id = r.matter_id
             WHERE r.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) ORDER BY r.resolved_on, r.id LIMIT 100"
        ),
        args![matter],
    )?;
    if made.iter().all(|one| one.scans.is_empty()) {
        return Ok(made);
    }
    let pages: Vec<(ResolutionId, FileId)> = tx.all(
        sql!(
            "SELECT s.resolution_id, s.file_id FROM resolution_scan s
             JOIN resolution r ON r.county_id = s.county_id AND r.id = s.resolution_id
             JOIN matter m ON m.county_id = r.county_id AND m.id = r.matter_id
             WHERE s.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) AND r.scan_id IS NOT NULL AND s.attempt =
                 (SELECT MAX(a.attempt) FROM resolution_scan a WHERE a.county_id = $1 AND a.resolution_id = s.resolution_id)
             ORDER BY s.resolution_id, s.position LIMIT 2000"
        ),
        args![matter],
    )?;
    for one in made.iter_mut().filter(|one| !one.scans.is_empty()) {
        one.scans = pages.iter().filter(|(of, _)| *of == one.id).map(|(_, file)| *file).collect();
    }
    Ok(made)
}

/// Writes which photos belong to one attempt at the signed sheet, in order. `attempt` is the version of the resolution that they
/// were attached to, so that two attempts never share a number.
pub fn put_scans(tx: &mut Tx<'_>, resolution: ResolutionId, attempt: i64, files: &[FileId]) -> Result<()> {
    for (position, file) in (1_i64..).zip(files) {
        tx.run(
            sql!(
                "INSERT INTO resolution_scan (county_id, resolution_id, file_id, attempt, position) VALUES ($1, $2, $3, $4, $5)"
            ),
            args![resolution, *file, attempt, position],
        )?;
    }
    Ok(())
}

/// The photos of the last attempt at the signed sheet, in order.
pub fn scans(tx: &mut Tx<'_>, resolution: ResolutionId) -> Result<Vec<FileId>> {
    let rows: Vec<(FileId,)> = tx.all(
        sql!(
            "SELECT file_id FROM resolution_scan s WHERE county_id = $1 AND resolution_id = $2 AND attempt =
                 (SELECT MAX(attempt) FROM resolution_scan m WHERE m.county_id = $1 AND m.resolution_id = s.resolution_id)
             ORDER BY position LIMIT 20"
        ),
        args![resolution],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

/// A resolution in a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listed {
    /// The resolution, with the first page of its signed paper alone.
    pub resolution: Resolution,
    /// The title of the matter that goes on with it.
    pub title: String,
    /// Its public number.
    pub number: String,
    pub place_name: String,
}

impl FromRow for Listed {
    const TABLE: &'static str = "resolution";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            resolution: Resolution::from_row(row)?,
            title: row.get()?,
            number: row.get()?,
            place_name: row.get()?,
        })
    }
}

/// The resolutions of a place and everything below, at a hamlet those of its village too; latest first, after the one of that day and id.
/// Those in matters that are not public are left out.
pub fn list(tx: &mut Tx<'_>, within: Within, after: Option<(Day, ResolutionId)>, rows_max: u32) -> Result<Vec<Listed>> {
    let (day, id) = after.map_or(("9999".to_owned(), Uuid::max()), |(day, id)| (day.to_string(), id.uuid()));
    match Bounds::of(within) {
        Bounds::Near(village, whole, hamlet) => tx.all(
            sql!(
                Resolution,
                "SELECT {r}, COALESCE(s.title, m.title, ''), COALESCE(s.number, m.number), l.name
                 FROM resolution r JOIN matter m ON m.county_id = r.county_id AND m.id = r.matter_id
                     JOIN place l ON l.county_id = r.county_id AND l.id = r.place_id
                     LEFT JOIN matter s ON s.county_id = m.county_id AND s.id = m.merged_into
                 WHERE r.county_id = $1 AND r.village_id = $5 AND ($6 OR r.place_id IN ($5, $7))
                   AND COALESCE(s.number, m.number) IS NOT NULL AND (r.resolved_on, r.id) < ($2, $3)
                 ORDER BY r.resolved_on DESC, r.id DESC LIMIT $4"
            ),
            args![day, id, rows_max, village, whole, hamlet],
        ),
        Bounds::Wide(true, _) => tx.all(
            sql!(
                Resolution,
                "SELECT {r}, COALESCE(s.title, m.title, ''), COALESCE(s.number, m.number), l.name
                 FROM resolution r JOIN matter m ON m.county_id = r.county_id AND m.id = r.matter_id
                     JOIN place l ON l.county_id = r.county_id AND l.id = r.place_id
                     LEFT JOIN matter s ON s.county_id = m.county_id AND s.id = m.merged_into
                 WHERE r.county_id = $1
                   AND COALESCE(s.number, m.number) IS NOT NULL AND (r.resolved_on, r.id) < ($2, $3)
                 ORDER BY r.resolved_on DESC, r.id DESC LIMIT $4"
            ),
            args![day, id, rows_max],
        ),
        Bounds::Wide(false, township) => tx.all(
            sql!(
                Resolution,
                "SELECT {r}, COALESCE(s.title, m.title, ''), COALESCE(s.number, m.number), l.name
                 FROM resolution r JOIN matter m ON m.county_id = r.county_id AND m.id = r.matter_id
                     JOIN place l ON l.county_id = r.county_id AND l.id = r.place_id
                     LEFT JOIN matter s ON s.county_id = m.county_id AND s.id = m.merged_into
                 WHERE r.county_id = $1 AND r.township_id = $5
                   AND COALESCE(s.number, m.number) IS NOT NULL AND (r.resolved_on, r.id) < ($2, $3)
                 ORDER BY r.resolved_on DESC, r.id DESC LIMIT $4"
            ),
            args![day, id, rows_max, township],
        ),
    }
}
