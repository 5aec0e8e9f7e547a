//! Stores resolutions and the photos of their signed sheets. The row holds the first photo of the current upload;
//! `resolution_scan` holds all pages.

use crate::entity::{self, Entity, entity_table};
use crate::lifecycle::matter::{PlaceListScope, PlaceScopeSqlParams};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql, wait};
use civic::decide::posting::{PublicNotice, resume_after_fallen_resolution};
use civic::decide::resolution::{PaymentRuling, Resolution, ResolutionState};
use civic::id::{FileId, MatterId, MeetingId, MotionId, ResolutionId};
use civic::people::place::shorten_place_name;
use civic::record::AuditVerb;
use civic::time::{Day, Timestamp};
use civic::token::StrEnum;
use uuid::Uuid;

entity_table! {
    Resolution in "resolution", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        place: fixed "place_id",
        meeting: fixed "meeting_id",
        motion: fixed "motion_id",
        count: mutable "count_id",
        bare_text: fixed "text",
        who_acts: fixed,
        sum: fixed "sum_fen",
        deadline: mutable "deadline_on",
        resolved_on: fixed,
        effective_on: mutable,
        state: mutable as token,
        // The row holds only the first page; `load_scans` loads the others.
        scans: { scan_id: mutable -> Option<FileId> = one.scans.first().copied() } => scan_id.into_iter().collect(),
        created_at: fixed,
        version: fixed,
        ground: fixed as token,
        ruling: {
            verdict: mutable "ruling" as token_or_none = one.ruling.as_ref().map(|it| it.verdict.as_str()),
            reason: mutable "ruling_reason" = one.ruling.as_ref().map(|it| it.reason.as_str()),
        } => verdict.zip(reason).map(|(verdict, reason)| PaymentRuling { verdict, reason }),
    }
}

impl Entity for Resolution {
    type Id = ResolutionId;
    const BESIDE: &[&str] = entity::TOWNSHIP_AND_VILLAGE_COLUMNS;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = entity::wrong_place_ids_query::<Self>();

    /// Inserts the resolution. Fails with `Clash` if the motion already has one.
    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert_with_township_and_village(tx, self, self.place)
    }

    fn load_children(self, tx: &mut Tx<'_>) -> Result<Self> {
        load_scans(tx, self)
    }

    fn cascade(&self, uow: &mut crate::UnitOfWork<'_, '_>, verb: civic::record::AuditVerb) -> Result<()> {
        if self.state == ResolutionState::Void {
            uow.follow_grounds(self.matter)?;
        }
        crate::effect::refresh_own_tasks_of_matter(uow.tx, self.matter)?;
        wait::refresh_pending_tasks(uow.tx, self.motion)?;
        crate::people::responsibility::refresh_adviser_tasks(uow.tx, self.matter)?;
        wait::refresh_child_pending_tasks::<PublicNotice>(
            uow.tx,
            sql!("SELECT id FROM posting WHERE county_id = $1 AND resolution_id = $2 LIMIT 10000"),
            self.id,
        )?;

        crate::decide::promise::source::sync_promise_with_resolution(uow, self, &[], verb)?;

        match verb {
            AuditVerb::Resolve => mark_decided(uow, self),
            AuditVerb::Recount if self.state == ResolutionState::Void => follow_fallen_resolution(uow, self.matter),
            _ => Ok(()),
        }
    }
}

/// Fills in every page of the resolution's signed paper.
fn load_scans(tx: &mut Tx<'_>, read: Resolution) -> Result<Resolution> {
    if read.scans.is_empty() {
        return Ok(read);
    }
    Ok(Resolution { scans: list_scans(tx, read.id)?, ..read })
}

pub fn find_by_motion(tx: &mut Tx<'_>, motion: MotionId) -> Result<Option<Resolution>> {
    let read = tx.fetch_optional(
        sql!(Resolution, "SELECT {} FROM resolution WHERE county_id = $1 AND motion_id = $2"),
        args![motion],
    )?;
    read.map(|read| load_scans(tx, read)).transpose()
}

/// Lists the resolutions of a meeting, each with only the first page of its signed paper.
pub fn list_by_meeting(tx: &mut Tx<'_>, meeting: MeetingId) -> Result<Vec<Resolution>> {
    tx.fetch_all(
        sql!(
            Resolution,
            "SELECT {r} FROM motion o JOIN resolution r ON r.county_id = o.county_id AND r.motion_id = o.id
             WHERE o.county_id = $1 AND o.meeting_id = $2 ORDER BY o.id LIMIT 100"
        ),
        args![meeting],
    )
}

/// Lists the resolutions of a matter and of the matters merged into it, oldest first, each with only the first page of its signed paper.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Resolution>> {
    tx.fetch_by_matter(
        matter_sql!(
            Resolution,
            "SELECT {} FROM resolution WHERE county_id = $1 AND matter_id = $2 ORDER BY resolved_on, id LIMIT 100"
        ),
        matter,
        |has| has.resolutions,
    )
}

/// Stores the photos of one upload of the signed sheet, in order. `attempt` is the resolution's version at upload, so
/// two uploads never share a number.
pub fn insert_scans(tx: &mut Tx<'_>, resolution: ResolutionId, attempt: i64, files: &[FileId]) -> Result<()> {
    for (position, file) in (1_i64..).zip(files) {
        tx.execute(
            sql!(
                "INSERT INTO resolution_scan (county_id, resolution_id, file_id, attempt, position) VALUES ($1, $2, $3, $4, $5)"
            ),
            args![resolution, *file, attempt, position],
        )?;
    }
    Ok(())
}

/// The photos of the latest upload of the signed sheet, in order.
pub fn list_scans(tx: &mut Tx<'_>, resolution: ResolutionId) -> Result<Vec<FileId>> {
    let rows: Vec<(FileId,)> = tx.fetch_all(
        sql!(
            "SELECT file_id FROM resolution_scan s WHERE county_id = $1 AND resolution_id = $2 AND attempt =
                 (SELECT MAX(attempt) FROM resolution_scan m WHERE m.county_id = $1 AND m.resolution_id = s.resolution_id)
             ORDER BY position LIMIT 20"
        ),
        args![resolution],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedResolution {
    /// The resolution, with only the first page of its signed paper loaded.
    pub resolution: Resolution,
    /// The title of the resolution's matter, or of the matter it was merged into.
    pub title: String,
    /// The matter's public number.
    pub number: String,
    pub place_name: String,
    pub official_place_name: String,
}

impl FromRow for ListedResolution {
    const TABLE: &'static str = "resolution";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let official: String;
        Ok(Self {
            resolution: Resolution::from_row(row)?,
            title: row.get()?,
            number: row.get()?,
            place_name: {
                official = row.get()?;
                shorten_place_name(&official)
            },
            official_place_name: official,
        })
    }
}

/// Lists the resolutions of a place and its descendants (for a hamlet, also those of its village), latest first, after
/// the cursor `after`.
/// Omits resolutions of non-public matters.
pub fn list_by_place(
    tx: &mut Tx<'_>,
    within: PlaceListScope,
    after: Option<(Day, ResolutionId)>,
    rows_max: u32,
) -> Result<Vec<ListedResolution>> {
    let (day, id) = after.map_or(("9999".to_owned(), Uuid::max()), |(day, id)| (day.to_string(), id.uuid()));
    match PlaceScopeSqlParams::from_scope(within) {
        PlaceScopeSqlParams::Near(village, whole, hamlet) => tx.fetch_all(
            sql!(
                Resolution,
                "SELECT {r}, COALESCE(s.title, m.title, ''), COALESCE(s.number, m.number), l.name
                 FROM resolution r JOIN matter m ON m.county_id = r.county_id AND m.id = r.matter_id
                     JOIN place l ON l.county_id = r.county_id AND l.id = r.place_id
                     LEFT JOIN matter s ON s.county_id = m.county_id AND s.id = m.merged_into
                 WHERE r.county_id = $1 AND r.village_id = $5 AND ($6 OR r.place_id IN ($5, $7)
                     OR r.place_id IN (SELECT o.id FROM place o WHERE o.county_id = $1 AND o.village_id = $5 AND o.became_id IN ($5, $7)))
                   AND COALESCE(s.number, m.number) IS NOT NULL AND (r.resolved_on, r.id) < ($2, $3)
                 ORDER BY r.resolved_on DESC, r.id DESC LIMIT $4"
            ),
            args![day, id, rows_max, village, whole, hamlet],
        ),
        PlaceScopeSqlParams::Wide(true, _) => tx.fetch_all(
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
        PlaceScopeSqlParams::Wide(false, township) => tx.fetch_all(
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

/// Gets a resolution with only the first page of its signed paper.
pub fn get_for_citation(tx: &mut Tx<'_>, id: ResolutionId) -> Result<Resolution> {
    tx.fetch_one(Resolution::SELECT_BY_ID, args![id])
}

pub fn is_overturned(tx: &mut Tx<'_>, id: ResolutionId) -> Result<bool> {
    Ok(get_for_citation(tx, id)?.ground.is_overturned())
}

pub fn mark_decided(uow: &mut UnitOfWork<'_, '_>, made: &Resolution) -> Result<()> {
    uow.follow_matter(made.matter, |matter| civic::decide::resolution::mark_matter_decided(matter).ok())?;

    if let Some(id) = uow.get(made.motion)?.topic {
        let topic = uow.get(id)?;
        uow.follow(&topic, |topic| topic.mark_decided(made.resolved_on).ok())?;
    }
    Ok(())
}

/// Whether what a meeting decided on a matter still holds.
pub fn find_ground_of_meeting(
    tx: &mut Tx<'_>,
    meeting: MeetingId,
    matter: Option<MatterId>,
) -> Result<civic::ground::Ground> {
    let mut resolutions = list_by_meeting(tx, meeting)?;
    if resolutions.iter().any(|resolution| Some(resolution.matter) == matter) {
        resolutions.retain(|resolution| Some(resolution.matter) == matter);
    }
    Ok(civic::ground::derive_for_meeting(&resolutions))
}

/// Sends a matter and its topics back to a meeting, unless another of its resolutions stands.
pub(super) fn follow_fallen_resolution(uow: &mut UnitOfWork<'_, '_>, id: MatterId) -> Result<()> {
    let living = crate::lifecycle::matter::get_following_merge(uow.tx, id)?;
    let standing = crate::effect::list_valid_resolutions(uow.tx, living.id)?;

    if !standing.is_empty() {
        let postings = super::posting::list_by_matter(uow.tx, living.id)?;
        uow.follow(&living, |matter| resume_after_fallen_resolution(matter, &standing, &postings))?;
    } else if uow.follow(&living, |matter| civic::decide::resolution::revert_matter_decision(matter).ok())? {
        for topic in super::topic::list_by_matter(uow.tx, living.id)? {
            uow.follow(&topic, |topic| topic.reopen().ok())?;
        }
    }
    Ok(())
}
