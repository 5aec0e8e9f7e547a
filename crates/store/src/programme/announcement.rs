//! Announcements and their corrections.

use crate::entity::{Entity, entity_table};
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql, wait};
use civic::id::{AnnouncementCorrectionId, AnnouncementId, PlaceId};
use civic::people::place::shorten_place_name;
use civic::programme::announcement::{Announcement, AnnouncementCorrection};
use civic::programme::attachment::Attachments;
use civic::programme::evidence::{join_ids_with_commas, parse_comma_separated_ids};
use civic::programme::question::Question;
use civic::record::AuditVerb;
use civic::time::Day;
use uuid::Uuid;

entity_table! {
    Announcement in "announcement", |row, one| {
        id: fixed,
        place: mutable "place_id",
        title: mutable,
        plain: mutable,
        original: mutable,
        document: mutable,
        published: fixed "published_on",
        until: mutable "until_on",
        happens: mutable "happens_on",
        state: mutable as token,
        ended: mutable "ended_on",
        reason: mutable,
        corrections: mutable as int,
        created_at: fixed,
        version: fixed,
        organisation: fixed "organisation_id",
        attachments: {
            file_ids: mutable -> String = join_ids_with_commas(&one.attachments.files),
            uploaded_by: mutable = one.attachments.uploaded_by,
            awaited_post: mutable as token_or_none = one.attachments.awaited_post.map(civic::token::StrEnum::as_str),
        } => Attachments {
            files: parse_comma_separated_ids(&file_ids).ok_or_else(|| row.corrupt_error())?,
            uploaded_by,
            awaited_post,
        },
    }
}

impl Entity for Announcement {
    type Id = AnnouncementId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, _: AuditVerb) -> Result<()> {
        wait::refresh_child_pending_tasks::<Question>(
            uow.tx,
            sql!(
                "SELECT id FROM question WHERE county_id = $1 AND announcement_id = $2 AND (answered_on IS NULL OR phone IS NOT NULL) LIMIT 10000"
            ),
            self.id,
        )
    }
}

entity_table! {
    AnnouncementCorrection in "announcement_correction", |row, one| {
        id: fixed,
        announcement: fixed "announcement_id",
        turn: fixed as int,
        before: fixed "before_text",
        after: fixed "after_text",
        until_before: fixed "until_before_on",
        until_after: fixed "until_after_on",
        happens: {
            happens_before_on: fixed = one.happens.0,
            happens_after_on: fixed = one.happens.1,
        } => (happens_before_on, happens_after_on),
        reason: fixed,
        corrected: fixed "corrected_on",
        recorded_at: fixed,
        original_before: fixed,
        original_after: fixed,
    }
}

impl Entity for AnnouncementCorrection {
    type Id = AnnouncementCorrectionId;
}

/// An announcement with its place's name and its question counts, for a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedAnnouncement {
    pub announcement: Announcement,
    /// The name of the issuing place.
    pub place_name: String,
    /// Number of unanswered questions.
    pub waiting: i64,
    /// Number of overdue questions.
    pub overdue: i64,
    pub official_place_name: String,
}

impl FromRow for ListedAnnouncement {
    const TABLE: &'static str = "announcement";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let official: String;
        let announcement = Announcement::from_row(row)?;
        Ok(Self {
            announcement,
            place_name: {
                official = row.get()?;
                shorten_place_name(&official)
            },
            official_place_name: official,
            waiting: row.get()?,
            overdue: row.get()?,
        })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CurrentOrPastFilter {
    /// Valid today.
    Now,
    /// Expired or ended.
    Past,
}

/// Lists the announcements of a place and its ancestors (`path`), newest first, after the cursor `after`.
pub fn list_by_place_and_ancestors(
    tx: &mut Tx<'_>,
    path: &[PlaceId],
    holding: CurrentOrPastFilter,
    today: Day,
    after: Option<(Day, AnnouncementId)>,
    rows_max: u32,
) -> Result<Vec<ListedAnnouncement>> {
    // A path has at most four places.
    let [a, b, c, d] = crate::pad_id_list(path);
    let (day, id) = after.map_or(("9999-12-31".to_owned(), Uuid::max()), |(day, id)| (day.to_string(), id.uuid()));
    tx.fetch_all(
        sql!(Announcement, "SELECT {a}, p.name, (SELECT COUNT(*) FROM question q WHERE q.county_id = $1 AND q.announcement_id = a.id AND q.state = 'waiting'),
                 (SELECT COUNT(*) FROM question q WHERE q.county_id = $1 AND q.announcement_id = a.id AND q.state = 'waiting'
                     AND q.due_on || '' < $6)
             FROM announcement a JOIN place p ON p.county_id = a.county_id AND p.id = a.place_id
             WHERE a.county_id = $1 AND a.place_id IN ($2, $3, $4, $5)
                 AND $7 = (a.state = 'standing' AND a.until_on >= $6) AND (a.published_on, a.id) < ($8, $9)
             ORDER BY a.published_on DESC, a.id DESC LIMIT $10"
        ),
        args![a, b, c, d, today, holding == CurrentOrPastFilter::Now, day, id, rows_max],
    )
}

/// The corrections of an announcement, the newest first.
pub fn list_corrections(tx: &mut Tx<'_>, announcement: AnnouncementId) -> Result<Vec<AnnouncementCorrection>> {
    tx.fetch_all(
        sql!(AnnouncementCorrection, "SELECT {} FROM announcement_correction WHERE county_id = $1 AND announcement_id = $2 ORDER BY turn DESC LIMIT 100"
        ),
        args![announcement],
    )
}
