//! Queries for postings: the public notices of resolutions.

use crate::entity::{self, Entity, entity_table};
use crate::lifecycle::matter::{PlaceListScope, PlaceScopeSqlParams};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql, wait};
use civic::decide::posting::PublicNotice;
use civic::id::{MatterId, PostingId, ResolutionId};
use civic::people::place::shorten_place_name;
use civic::record::AuditVerb;
use civic::time::{Day, Timestamp};
use uuid::Uuid;

entity_table! {
    PublicNotice in "posting", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        place: fixed "place_id",
        resolution: fixed "resolution_id",
        posted_on: mutable,
        until: mutable "until_on",
        objections_until: mutable "objections_until_on",
        text: mutable,
        hangs_at: fixed,
        state: mutable as token,
        taken_down_on: mutable,
        corrections: mutable as int,
        posting_rule: mutable as rule,
        objection_rule: mutable as rule_or_none,
        created_at: fixed,
        version: fixed,
    }
}

impl Entity for PublicNotice {
    type Id = PostingId;
    const BESIDE: &[&str] = entity::TOWNSHIP_AND_VILLAGE_COLUMNS;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = entity::wrong_place_ids_query::<Self>();

    /// Inserts the posting. Posting the same resolution twice fails with a conflict error.
    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert_with_township_and_village(tx, self, self.place)
    }

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, verb: AuditVerb) -> Result<()> {
        if verb == AuditVerb::Post {
            uow.follow_matter(self.matter, |matter| civic::decide::posting::mark_matter_posted(matter).ok())?;
        }

        wait::refresh_pending_tasks(uow.tx, self.resolution)
    }
}

pub fn find_by_resolution(tx: &mut Tx<'_>, resolution: ResolutionId) -> Result<Option<PublicNotice>> {
    tx.fetch_optional(
        sql!(PublicNotice, "SELECT {} FROM posting WHERE county_id = $1 AND resolution_id = $2"),
        args![resolution],
    )
}

/// Lists the public notices of a matter and of the matters merged into it, oldest first.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<PublicNotice>> {
    tx.fetch_by_matter(
        matter_sql!(
            PublicNotice,
            "SELECT {} FROM posting WHERE county_id = $1 AND matter_id = $2 ORDER BY posted_on, id LIMIT 100"
        ),
        matter,
        |has| has.resolutions,
    )
}

/// One row of a list of public notices.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedPosting {
    pub posting: PublicNotice,
    /// The title of the notice's matter.
    pub title: Option<String>,
    /// The public number of the notice's matter.
    pub number: Option<String>,
    pub place_name: String,
    /// Whether a recount or an objection overturned the resolution.
    pub is_overturned: bool,
    pub official_place_name: String,
}

impl FromRow for ListedPosting {
    const TABLE: &'static str = "posting";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let official: String;
        let posting = PublicNotice::from_row(row)?;
        Ok(Self {
            posting,
            title: row.get()?,
            number: row.get()?,
            place_name: {
                official = row.get()?;
                shorten_place_name(&official)
            },
            official_place_name: official,
            is_overturned: row.get()?,
        })
    }
}

/// Lists the public notices whose posting period is running on `today`, earliest end first, starting after the cursor
/// `after`.
pub fn list_current(
    tx: &mut Tx<'_>,
    within: PlaceListScope,
    today: Day,
    after: Option<(Day, PostingId)>,
    rows_max: u32,
) -> Result<Vec<ListedPosting>> {
    let (until, id) = after.map_or((String::new(), Uuid::nil()), |(day, id)| (day.to_string(), id.uuid()));
    match PlaceScopeSqlParams::from_scope(within) {
        PlaceScopeSqlParams::Near(village, whole, hamlet) => tx.fetch_all(
            sql!(PublicNotice, "SELECT {p}, m.title, m.number, l.name, r.ground <> 'holds'
                 FROM posting p JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     JOIN place l ON l.county_id = p.county_id AND l.id = p.place_id
                     LEFT JOIN resolution r ON r.county_id = p.county_id AND r.id = p.resolution_id
                 WHERE p.county_id = $1 AND p.village_id = $6 AND ($7 OR p.place_id IN ($6, $8)
                     OR p.place_id IN (SELECT o.id FROM place o WHERE o.county_id = $1 AND o.village_id = $6 AND o.became_id IN ($6, $8)))
                   AND p.until_on >= $2 AND (p.until_on, p.id) > ($3, $4)
                 ORDER BY p.until_on, p.id LIMIT $5"
            ),
            args![today, until, id, rows_max, village, whole, hamlet],
        ),
        PlaceScopeSqlParams::Wide(whole, township) => tx.fetch_all(
            sql!(PublicNotice, "SELECT {p}, m.title, m.number, l.name, r.ground <> 'holds'
                 FROM posting p JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     JOIN place l ON l.county_id = p.county_id AND l.id = p.place_id
                     LEFT JOIN resolution r ON r.county_id = p.county_id AND r.id = p.resolution_id
                 WHERE p.county_id = $1 AND ($6 OR p.township_id = $7) AND p.until_on >= $2 AND (p.until_on, p.id) > ($3, $4)
                 ORDER BY p.until_on, p.id LIMIT $5"
            ),
            args![today, until, id, rows_max, whole, township],
        ),
    }
}

/// Lists the public notices whose posting period is over on `today`, latest end first, starting after the cursor
/// `after`.
pub fn list_ended(
    tx: &mut Tx<'_>,
    within: PlaceListScope,
    today: Day,
    after: Option<(Day, PostingId)>,
    rows_max: u32,
) -> Result<Vec<ListedPosting>> {
    let (until, id) = after.map_or(("9999".to_owned(), Uuid::max()), |(day, id)| (day.to_string(), id.uuid()));
    match PlaceScopeSqlParams::from_scope(within) {
        PlaceScopeSqlParams::Near(village, whole, hamlet) => tx.fetch_all(
            sql!(
                PublicNotice,
                "SELECT {p}, m.title, m.number, l.name, r.ground <> 'holds'
                 FROM posting p JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     JOIN place l ON l.county_id = p.county_id AND l.id = p.place_id
                     LEFT JOIN resolution r ON r.county_id = p.county_id AND r.id = p.resolution_id
                 WHERE p.county_id = $1 AND p.village_id = $6 AND ($7 OR p.place_id IN ($6, $8)
                     OR p.place_id IN (SELECT o.id FROM place o WHERE o.county_id = $1 AND o.village_id = $6 AND o.became_id IN ($6, $8)))
                   AND p.until_on < $2 AND (p.until_on, p.id) < ($3, $4)
                 ORDER BY p.until_on DESC, p.id DESC LIMIT $5"
            ),
            args![today, until, id, rows_max, village, whole, hamlet],
        ),
        PlaceScopeSqlParams::Wide(true, _) => tx.fetch_all(
            sql!(
                PublicNotice,
                "SELECT {p}, m.title, m.number, l.name, r.ground <> 'holds'
                 FROM posting p JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     JOIN place l ON l.county_id = p.county_id AND l.id = p.place_id
                     LEFT JOIN resolution r ON r.county_id = p.county_id AND r.id = p.resolution_id
                 WHERE p.county_id = $1 AND p.until_on < $2 AND (p.until_on, p.id) < ($3, $4)
                 ORDER BY p.until_on DESC, p.id DESC LIMIT $5"
            ),
            args![today, until, id, rows_max],
        ),
        PlaceScopeSqlParams::Wide(false, township) => tx.fetch_all(
            sql!(
                PublicNotice,
                "SELECT {p}, m.title, m.number, l.name, r.ground <> 'holds'
                 FROM posting p JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     JOIN place l ON l.county_id = p.county_id AND l.id = p.place_id
                     LEFT JOIN resolution r ON r.county_id = p.county_id AND r.id = p.resolution_id
                 WHERE p.county_id = $1 AND p.township_id = $6 AND p.until_on < $2 AND (p.until_on, p.id) < ($3, $4)
                 ORDER BY p.until_on DESC, p.id DESC LIMIT $5"
            ),
            args![today, until, id, rows_max, township],
        ),
    }
}

/// Lists the posted matters that the daily job can move to `Disclosed`: all resolutions posted, all periods over and
/// all objections answered. Starts after the id `after`.
pub fn list_matters_ready_to_disclose(
    tx: &mut Tx<'_>,
    today: Day,
    after: Option<MatterId>,
    rows_max: u32,
) -> Result<Vec<MatterId>> {
    let rows: Vec<(MatterId,)> = tx.fetch_all(
        sql!(
            "SELECT m.id FROM matter m
             WHERE m.county_id = $1 AND m.plan = 'posted' AND m.id > $3
               AND EXISTS (SELECT 1 FROM resolution r WHERE r.county_id = $1 AND r.matter_id = m.id AND r.state <> 'void')
               AND NOT EXISTS (SELECT 1 FROM resolution r WHERE r.county_id = $1 AND r.matter_id = m.id AND r.state <> 'void'
                   AND NOT EXISTS (SELECT 1 FROM posting p WHERE p.county_id = $1 AND p.resolution_id = r.id))
               AND NOT EXISTS (SELECT 1 FROM posting p WHERE p.county_id = $1 AND p.matter_id = m.id AND p.until_on >= $2)
               AND NOT EXISTS (SELECT 1 FROM objection o WHERE o.county_id = $1 AND o.matter_id = m.id AND o.posting_id IS NOT NULL
                   AND o.state = 'waiting')
             ORDER BY m.id LIMIT $4"
        ),
        args![today, after.map_or(Uuid::nil(), |id| id.uuid()), rows_max],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}
