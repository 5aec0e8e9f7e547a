//! Lists the promises of a place. Each row stores its list section (`shelf`: open, kept or dropped) and a sort day, so
//! that one page is one index range scan.

use crate::lifecycle::matter::{PlaceListScope, PlaceScopeSqlParams};
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::decide::promise::{Promise, PromiseState};
use civic::id::{PlaceId, PromiseId};
use civic::people::place::shorten_place_name;
use civic::programme::disclosure::ReportingPeriod;
use civic::str_enum;
use civic::time::Day;
use std::fmt;
use uuid::Uuid;

/// The sort day of an open promise without a due day.
const NO_DUE_DAY_SORT_KEY: &str = "9999-12-31";
/// `count` stops at this number, so that a county's page is no slower than a township's.
const COUNTED_PROMISES_MAX: i64 = 1001;

str_enum! {
    /// A section of the promise list.
    pub enum PromiseListSection = "promises-part" {
        /// Overdue promises, oldest first.
        Late = "late",
        /// Open promises that are not yet due, earliest due date first.
        Coming = "coming",
        /// Fulfilled promises, most recent first.
        Kept = "kept",
        /// Abandoned or void promises, most recent first.
        Dropped = "dropped",
    }
}

impl PromiseListSection {
    /// The section in which a public promise stands.
    pub fn of_promise(promise: &Promise, today: Day) -> Self {
        match section_column_value(promise) {
            "kept" => Self::Kept,
            "dropped" => Self::Dropped,
            _ if sort_day_for_promise(promise) < today.to_string() => Self::Late,
            _ => Self::Coming,
        }
    }

    /// The index range of this list section: its value in the `shelf` column, and its first and last sort day.
    fn section_key_and_day_range(self, today: Day) -> (&'static str, String, String) {
        match self {
            Self::Late => ("open", String::new(), today.plus_days(-1).to_string()),
            Self::Coming => ("open", today.to_string(), NO_DUE_DAY_SORT_KEY.to_owned()),
            Self::Kept => ("kept", String::new(), NO_DUE_DAY_SORT_KEY.to_owned()),
            Self::Dropped => ("dropped", String::new(), NO_DUE_DAY_SORT_KEY.to_owned()),
        }
    }
}

pub(super) const fn section_column_value(one: &Promise) -> &'static str {
    match one.state {
        // No list reads this shelf.
        _ if one.is_private => "private",
        PromiseState::Open => "open",
        PromiseState::Done | PromiseState::Confirmed => "kept",
        PromiseState::GivenUp | PromiseState::Void => "dropped",
    }
}

/// The day that orders a promise within its section, as `YYYY-MM-DD`.
pub(super) fn sort_day_for_promise(one: &Promise) -> String {
    one.ended.or_else(|| one.last_on_time_day()).map_or_else(|| NO_DUE_DAY_SORT_KEY.to_owned(), |day| day.to_string())
}

/// Keyset pagination cursor, written in URLs as `day.id`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PromiseCursor(String, PromiseId);

impl PromiseCursor {
    pub fn from_last_promise(last: &Promise) -> Self {
        Self(sort_day_for_promise(last), last.id)
    }

    pub fn parse(text: &str) -> Option<Self> {
        let (day, id) =
            text.split_once('.').filter(|(day, _)| *day == NO_DUE_DAY_SORT_KEY || Day::parse(day).is_some())?;
        Some(Self(day.to_owned(), PromiseId::parse(id)?))
    }
}

impl fmt::Display for PromiseCursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.0, self.1)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedPromise {
    pub promise: Promise,
    /// The promise's village, or its own place if that is above village level.
    pub circle: PlaceId,
    pub circle_name: String,
    /// The exact number of reminders that residents sent about the promise.
    pub reminders: i64,
    /// The public number of the promise's matter.
    pub number: Option<String>,
    pub matter_title: Option<String>,
    pub official_place_name: String,
}

impl FromRow for ListedPromise {
    const TABLE: &'static str = "promise";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let official: String;
        Ok(Self {
            promise: Promise::from_row(row)?,
            circle: row.get()?,
            circle_name: {
                official = row.get()?;
                shorten_place_name(&official)
            },
            official_place_name: official,
            reminders: row.get()?,
            number: row.get()?,
            matter_title: row.get()?,
        })
    }
}

pub fn get_listed_promise(tx: &mut Tx<'_>, id: PromiseId) -> Result<ListedPromise> {
    tx.fetch_one(
        sql!(
            Promise,
            "SELECT {p}, c.id, c.name, COALESCE(r.reminders, 0), m.number, m.title FROM promise p
                 JOIN place c ON c.county_id = p.county_id AND c.id = COALESCE(p.village_id, p.place_id)
                 LEFT JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                 LEFT JOIN promise_reminder r ON r.county_id = p.county_id AND r.promise_id = p.id
             WHERE p.county_id = $1 AND p.id = $2"
        ),
        args![id],
    )
}

/// Lists one page of a section.
pub fn list_page(
    tx: &mut Tx<'_>,
    within: PlaceListScope,
    part: PromiseListSection,
    today: Day,
    after: Option<PromiseCursor>,
    rows_max: u32,
) -> Result<Vec<ListedPromise>> {
    let (shelf, first, last) = part.section_key_and_day_range(today);
    let rising = matches!(part, PromiseListSection::Late | PromiseListSection::Coming);
    let after = after.map(|PromiseCursor(day, id)| (day, id.uuid())).filter(|(day, _)| *day >= first);
    let (day, id) = after.unwrap_or_else(|| if rising { (first, Uuid::nil()) } else { (last.clone(), Uuid::max()) });
    match (PlaceScopeSqlParams::from_scope(within), rising) {
        (PlaceScopeSqlParams::Near(village, whole, hamlet), true) => tx.fetch_all(
            sql!(
                Promise,
                "SELECT {p}, c.id, c.name, COALESCE(r.reminders, 0), m.number, m.title FROM promise p
                     JOIN place c ON c.county_id = p.county_id AND c.id = COALESCE(p.village_id, p.place_id)
                     LEFT JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     LEFT JOIN promise_reminder r ON r.county_id = p.county_id AND r.promise_id = p.id
                 WHERE p.county_id = $1 AND p.shelf = $2 AND p.village_id = $6 AND ($7 OR p.place_id IN ($6, $8))
                     AND (p.shelf_on, p.id) > ($3, $4) AND p.shelf_on <= $9 ORDER BY p.shelf_on, p.id LIMIT $5"
            ),
            args![shelf, day, id, rows_max, village, whole, hamlet, last],
        ),
        (PlaceScopeSqlParams::Near(village, whole, hamlet), false) => tx.fetch_all(
            sql!(
                Promise,
                "SELECT {p}, c.id, c.name, COALESCE(r.reminders, 0), m.number, m.title FROM promise p
                     JOIN place c ON c.county_id = p.county_id AND c.id = COALESCE(p.village_id, p.place_id)
                     LEFT JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     LEFT JOIN promise_reminder r ON r.county_id = p.county_id AND r.promise_id = p.id
                 WHERE p.county_id = $1 AND p.shelf = $2 AND p.village_id = $6 AND ($7 OR p.place_id IN ($6, $8))
                     AND (p.shelf_on, p.id) < ($3, $4) ORDER BY p.shelf_on DESC, p.id DESC LIMIT $5"
            ),
            args![shelf, day, id, rows_max, village, whole, hamlet],
        ),
        (PlaceScopeSqlParams::Wide(whole, township), true) => tx.fetch_all(
            sql!(
                Promise,
                "SELECT {p}, c.id, c.name, COALESCE(r.reminders, 0), m.number, m.title FROM promise p
                     JOIN place c ON c.county_id = p.county_id AND c.id = COALESCE(p.village_id, p.place_id)
                     LEFT JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     LEFT JOIN promise_reminder r ON r.county_id = p.county_id AND r.promise_id = p.id
                 WHERE p.county_id = $1 AND p.shelf = $2 AND ($6 OR p.township_id = $7)
                     AND (p.shelf_on, p.id) > ($3, $4) AND p.shelf_on <= $8 ORDER BY p.shelf_on, p.id LIMIT $5"
            ),
            args![shelf, day, id, rows_max, whole, township, last],
        ),
        (PlaceScopeSqlParams::Wide(whole, township), false) => tx.fetch_all(
            sql!(
                Promise,
                "SELECT {p}, c.id, c.name, COALESCE(r.reminders, 0), m.number, m.title FROM promise p
                     JOIN place c ON c.county_id = p.county_id AND c.id = COALESCE(p.village_id, p.place_id)
                     LEFT JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     LEFT JOIN promise_reminder r ON r.county_id = p.county_id AND r.promise_id = p.id
                 WHERE p.county_id = $1 AND p.shelf = $2 AND ($6 OR p.township_id = $7)
                     AND (p.shelf_on, p.id) < ($3, $4) ORDER BY p.shelf_on DESC, p.id DESC LIMIT $5"
            ),
            args![shelf, day, id, rows_max, whole, township],
        ),
    }
}

/// Counts the promises of a section, up to `COUNTED_PROMISES_MAX`.
pub fn count(tx: &mut Tx<'_>, within: PlaceListScope, part: PromiseListSection, today: Day) -> Result<i64> {
    let (shelf, first, last) = part.section_key_and_day_range(today);
    match PlaceScopeSqlParams::from_scope(within) {
        PlaceScopeSqlParams::Near(village, whole, hamlet) => tx.fetch_number(
            sql!(
                "SELECT COUNT(*) FROM (SELECT id FROM promise WHERE county_id = $1 AND shelf = $2 AND shelf_on >= $3 AND shelf_on <= $4
                     AND village_id = $6 AND ($7 OR place_id IN ($6, $8)) LIMIT $5) counted"
            ),
            args![shelf, first, last, COUNTED_PROMISES_MAX, village, whole, hamlet],
        ),
        PlaceScopeSqlParams::Wide(true, _) => tx.fetch_number(
            sql!("SELECT COUNT(*) FROM (SELECT id FROM promise WHERE county_id = $1 AND shelf = $2 AND shelf_on >= $3 AND shelf_on <= $4 LIMIT $5) counted"),
            args![shelf, first, last, COUNTED_PROMISES_MAX],
        ),
        PlaceScopeSqlParams::Wide(false, township) => tx.fetch_number(
            sql!(
                "SELECT COUNT(*) FROM (SELECT id FROM promise WHERE county_id = $1 AND shelf = $2 AND shelf_on >= $3 AND shelf_on <= $4
                     AND township_id = $6 LIMIT $5) counted"
            ),
            args![shelf, first, last, COUNTED_PROMISES_MAX, township],
        ),
    }
}

/// The promises that a village owed on some day of a period. Open ones come first, the most overdue at the top.
pub(crate) fn list_by_period(tx: &mut Tx<'_>, village: PlaceId, period: ReportingPeriod) -> Result<Vec<Promise>> {
    tx.fetch_all(
        sql!(
            Promise,
            "SELECT {} FROM promise WHERE county_id = $1 AND village_id = $2 AND made_on <= $4 AND (ended_on IS NULL OR ended_on >= $3)
                 AND state <> 'void' AND NOT is_private
             ORDER BY shelf DESC, shelf_on, id LIMIT 1000"
        ),
        args![village, period.from, period.until],
    )
}
