//! Announcements and their corrections.

use crate::kept::{Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql, wait};
use civic::id::{AnnouncementCorrectionId, AnnouncementId, PlaceId};
use civic::programme::announcement::{Announcement, AnnouncementCorrection};
use civic::programme::question::Question;
use civic::time::Day;
use civic::token::Token;
use uuid::Uuid;

impl FromRow for Announcement {
    const TABLE: &'static str = "announcement";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            place: row.get()?,
            title: row.get()?,
            plain: row.get()?,
            original: row.get()?,
            document: row.get()?,
            published: row.get()?,
            until: row.get()?,
            happens: row.get()?,
            state: row.token()?,
            ended: row.get()?,
            reason: row.get()?,
            corrections: row.int()?,
            created_at: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Announcement {
    type Id = AnnouncementId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("place_id", |one| one.place.into()),
        open("title", |one| one.title.as_str().into()),
        open("plain", |one| one.plain.as_str().into()),
        fixed("original", |one| one.original.as_deref().into()),
        open("document", |one| one.document.as_deref().into()),
        fixed("published_on", |one| one.published.into()),
        open("until_on", |one| one.until.into()),
        open("happens_on", |one| one.happens.into()),
        open("state", |one| one.state.as_str().into()),
        open("ended_on", |one| one.ended.into()),
        open("reason", |one| one.reason.as_deref().into()),
        open("corrections", |one| i64::from(one.corrections).into()),
        fixed("created_at", |one| one.created_at.into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn touch(&self, tx: &mut Tx<'_>) -> Result<()> {
        wait::again_all::<Question>(
            tx,
            sql!(
                "SELECT id FROM question WHERE county_id = $1 AND announcement_id = $2 AND (answered_on IS NULL OR phone IS NOT NULL) LIMIT 10000"
            ),
            self.id,
        )
    }
}

impl FromRow for AnnouncementCorrection {
    const TABLE: &'static str = "announcement_correction";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            announcement: row.get()?,
            turn: row.int()?,
            before: row.get()?,
            after: row.get()?,
            until_before: row.get()?,
            until_after: row.get()?,
            happens: (row.get()?, row.get()?),
            reason: row.get()?,
            corrected: row.get()?,
            recorded_at: row.get()?,
        })
    }
}

impl Kept for AnnouncementCorrection {
    type Id = AnnouncementCorrectionId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("announcement_id", |one| one.announcement.into()),
        fixed("turn", |one| i64::from(one.turn).into()),
        fixed("before_text", |one| one.before.as_str().into()),
        fixed("after_text", |one| one.after.as_str().into()),
        fixed("until_before_on", |one| one.until_before.into()),
        fixed("until_after_on", |one| one.until_after.into()),
        fixed("happens_before_on", |one| one.happens.0.into()),
        fixed("happens_after_on", |one| one.happens.1.into()),
        fixed("reason", |one| one.reason.as_str().into()),
        fixed("corrected_on", |one| one.corrected.into()),
        fixed("recorded_at", |one| one.recorded_at.into()),
    ];
}

/// One line of a list: the announcement, the name of the place that it is from, its questions and how many of them are overdue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedAnnouncement {
    pub announcement: Announcement,
    /// The name of the place in whose name it is written.
    pub place_name: String,
    /// Questions that wait for their answer.
    pub waiting: i64,
    /// Of these, how many are past their last day.
    pub overdue: i64,
}

impl FromRow for ListedAnnouncement {
    const TABLE: &'static str = "announcement";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let announcement = Announcement::from_row(row)?;
        Ok(Self { announcement, place_name: row.get()?, waiting: row.get()?, overdue: row.get()? })
    }
}

/// Which announcements are asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Holding {
    /// Those that hold today.
    Now,
    /// Those that are over or were ended.
    Past,
}

/// What is announced to a place: by itself and by the places above (`path`: the place and those above it), the newest first, after
/// the line `after`.
pub fn of_path(
    tx: &mut Tx<'_>,
    path: &[PlaceId],
    holding: Holding,
    today: Day,
    after: Option<(Day, AnnouncementId)>,
    rows_max: u32,
) -> Result<Vec<ListedAnnouncement>> {
    // A path has four places at most; a shorter one names its last again.
    let nth = |n: usize| path.get(n).or(path.last()).copied();
    let (day, id) = after.map_or(("9999-12-31".to_owned(), Uuid::max()), |(day, id)| (day.to_string(), id.uuid()));
    tx.all(
        sql!(Announcement, "SELECT {a}, p.name, (SELECT COUNT(*) FROM question q WHERE q.county_id = $1 AND q.announcement_id = a.id AND q.state = 'waiting'),
                 (SELECT COUNT(*) FROM question q WHERE q.county_id = $1 AND q.announcement_id = a.id AND q.state = 'waiting'
                     AND q.due_on < $6)
             FROM announcement a JOIN place p ON p.county_id = a.county_id AND p.id = a.place_id
             WHERE a.county_id = $1 AND a.place_id IN ($2, $3, $4, $5)
                 AND $7 = (a.state = 'standing' AND a.until_on >= $6) AND (a.published_on, a.id) < ($8, $9)
             ORDER BY a.published_on DESC, a.id DESC LIMIT $10"
        ),
        args![nth(0), nth(1), nth(2), nth(3), today, holding == Holding::Now, day, id, rows_max],
    )
}

/// The corrections of an announcement, the newest first.
pub fn corrections(tx: &mut Tx<'_>, announcement: AnnouncementId) -> Result<Vec<AnnouncementCorrection>> {
    tx.all(
        sql!(AnnouncementCorrection, "SELECT {} FROM announcement_correction WHERE county_id = $1 AND announcement_id = $2 ORDER BY turn DESC LIMIT 100"
        ),
        args![announcement],
    )
}
