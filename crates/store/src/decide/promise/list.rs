//! The promises of a place. Each row lies on a shelf, in the order of a day, so a page of a list is one range of an index.

use crate::decide::matter::{Bounds, Within};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::decide::promise::{Promise, PromiseState};
use civic::id::{PlaceId, PromiseId};
use civic::programme::disclosure::Period;
use civic::time::Day;
use civic::tokens;
use std::fmt;
use uuid::Uuid;

/// The shelf day of an open promise without a day.
const NEVER: &str = "9999-12-31";
/// [`count`] stops here, so that a county's page costs no more than a township's.
pub const COUNTED_MAX: i64 = 1000;

tokens! {
    /// A part of the list.
    pub enum Part = "promises-part" {
        /// Late, the oldest first.
        Late = "late",
        /// Open and in time, the nearest first.
        Coming = "coming",
        /// Kept, the latest first.
        Kept = "kept",
        /// Given up or void, the latest first.
        Dropped = "dropped",
    }
}

impl Part {
    /// Its shelf, and its first and last day there.
    fn range(self, today: Day) -> (&'static str, String, String) {
        match self {
            Self::Late => ("open", String::new(), today.plus(-1).to_string()),
            Self::Coming => ("open", today.to_string(), NEVER.to_owned()),
            Self::Kept => ("kept", String::new(), NEVER.to_owned()),
            Self::Dropped => ("dropped", String::new(), NEVER.to_owned()),
        }
    }
}

pub(super) const fn shelf(one: &Promise) -> &'static str {
    match one.state {
        PromiseState::Open => "open",
        PromiseState::Done | PromiseState::Confirmed => "kept",
        PromiseState::GivenUp | PromiseState::Void => "dropped",
    }
}

/// The day that orders a promise within its part, as `YYYY-MM-DD`.
pub(super) fn shelf_day(one: &Promise) -> String {
    one.ended.or_else(|| one.in_time_until()).map_or_else(|| NEVER.to_owned(), |day| day.to_string())
}

/// Where a page ended. Addresses carry it as `day.id`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark(String, PromiseId);

impl Mark {
    /// Behind this promise.
    pub fn of(last: &Promise) -> Self {
        Self(shelf_day(last), last.id)
    }

    /// Reads it from an address.
    pub fn parse(text: &str) -> Option<Self> {
        let (day, id) = text.split_once('.').filter(|(day, _)| *day == NEVER || Day::parse(day).is_some())?;
        Some(Self(day.to_owned(), PromiseId::parse(id)?))
    }
}

impl fmt::Display for Mark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.0, self.1)
    }
}

/// A promise in a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedPromise {
    pub promise: Promise,
    /// Its village, or its own place if that lies above the villages.
    pub circle: PlaceId,
    pub circle_name: String,
    /// As [`super::reminders`].
    pub reminders: i64,
    /// The public number of its matter.
    pub number: Option<String>,
}

impl FromRow for ListedPromise {
    const TABLE: &'static str = "promise";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            promise: Promise::from_row(row)?,
            circle: row.get()?,
            circle_name: row.get()?,
            reminders: row.get()?,
            number: row.get()?,
        })
    }
}

/// One promise as a list shows it.
pub fn one(tx: &mut Tx<'_>, id: PromiseId) -> Result<ListedPromise> {
    tx.one(
        sql!(
            Promise,
            "SELECT {p}, c.id, c.name, COALESCE(r.reminders, 0), m.number FROM promise p
                 JOIN place c ON c.county_id = p.county_id AND c.id = COALESCE(p.village_id, p.place_id)
                 LEFT JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                 LEFT JOIN promise_reminder r ON r.county_id = p.county_id AND r.promise_id = p.id
             WHERE p.county_id = $1 AND p.id = $2"
        ),
        args![id],
    )
}

/// One page of a part.
pub fn page(
    tx: &mut Tx<'_>,
    within: Within,
    part: Part,
    today: Day,
    after: Option<Mark>,
    rows_max: u32,
) -> Result<Vec<ListedPromise>> {
    let (shelf, first, last) = part.range(today);
    let rising = matches!(part, Part::Late | Part::Coming);
    let after = after.map(|Mark(day, id)| (day, id.uuid())).filter(|(day, _)| *day >= first);
    let (day, id) = after.unwrap_or_else(|| if rising { (first, Uuid::nil()) } else { (last.clone(), Uuid::max()) });
    match (Bounds::of(within), rising) {
        (Bounds::Near(village, whole, hamlet), true) => tx.all(
            sql!(
                Promise,
                "SELECT {p}, c.id, c.name, COALESCE(r.reminders, 0), m.number FROM promise p
                     JOIN place c ON c.county_id = p.county_id AND c.id = COALESCE(p.village_id, p.place_id)
                     LEFT JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     LEFT JOIN promise_reminder r ON r.county_id = p.county_id AND r.promise_id = p.id
                 WHERE p.county_id = $1 AND p.shelf = $2 AND p.village_id = $6 AND ($7 OR p.place_id IN ($6, $8))
                     AND (p.shelf_on, p.id) > ($3, $4) AND p.shelf_on <= $9 ORDER BY p.shelf_on, p.id LIMIT $5"
            ),
            args![shelf, day, id, rows_max, village, whole, hamlet, last],
        ),
        (Bounds::Near(village, whole, hamlet), false) => tx.all(
            sql!(
                Promise,
                "SELECT {p}, c.id, c.name, COALESCE(r.reminders, 0), m.number FROM promise p
                     JOIN place c ON c.county_id = p.county_id AND c.id = COALESCE(p.village_id, p.place_id)
                     LEFT JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     LEFT JOIN promise_reminder r ON r.county_id = p.county_id AND r.promise_id = p.id
                 WHERE p.county_id = $1 AND p.shelf = $2 AND p.village_id = $6 AND ($7 OR p.place_id IN ($6, $8))
                     AND (p.shelf_on, p.id) < ($3, $4) ORDER BY p.shelf_on DESC, p.id DESC LIMIT $5"
            ),
            args![shelf, day, id, rows_max, village, whole, hamlet],
        ),
        (Bounds::Wide(whole, township), true) => tx.all(
            sql!(
                Promise,
                "SELECT {p}, c.id, c.name, COALESCE(r.reminders, 0), m.number FROM promise p
                     JOIN place c ON c.county_id = p.county_id AND c.id = COALESCE(p.village_id, p.place_id)
                     LEFT JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     LEFT JOIN promise_reminder r ON r.county_id = p.county_id AND r.promise_id = p.id
                 WHERE p.county_id = $1 AND p.shelf = $2 AND ($6 OR p.township_id = $7)
                     AND (p.shelf_on, p.id) > ($3, $4) AND p.shelf_on <= $8 ORDER BY p.shelf_on, p.id LIMIT $5"
            ),
            args![shelf, day, id, rows_max, whole, township, last],
        ),
        (Bounds::Wide(whole, township), false) => tx.all(
            sql!(
                Promise,
                "SELECT {p}, c.id, c.name, COALESCE(r.reminders, 0), m.number FROM promise p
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

/// How many promises a part has, up to [`COUNTED_MAX`].
pub fn count(tx: &mut Tx<'_>, within: Within, part: Part, today: Day) -> Result<i64> {
    let (shelf, first, last) = part.range(today);
    match Bounds::of(within) {
        Bounds::Near(village, whole, hamlet) => tx.number(
            sql!(
                "SELECT COUNT(*) FROM (SELECT id FROM promise WHERE county_id = $1 AND shelf = $2 AND shelf_on >= $3 AND shelf_on <= $4
                     AND village_id = $6 AND ($7 OR place_id IN ($6, $8)) LIMIT $5) counted"
            ),
            args![shelf, first, last, COUNTED_MAX, village, whole, hamlet],
        ),
        Bounds::Wide(whole, township) => tx.number(
            sql!(
                "SELECT COUNT(*) FROM (SELECT id FROM promise WHERE county_id = $1 AND shelf = $2 AND shelf_on >= $3 AND shelf_on <= $4
                     AND ($6 OR township_id = $7) LIMIT $5) counted"
            ),
            args![shelf, first, last, COUNTED_MAX, whole, township],
        ),
    }
}

/// The promises that a village owed on some day of a period. Open ones come first, the most overdue at the top.
pub(crate) fn of_period(tx: &mut Tx<'_>, village: PlaceId, period: Period) -> Result<Vec<Promise>> {
    tx.all(
        sql!(
            Promise,
            "SELECT {} FROM promise WHERE county_id = $1 AND village_id = $2 AND made_on <= $4 AND (ended_on IS NULL OR ended_on >= $3)
                 AND state <> 'void'
             ORDER BY shelf DESC, shelf_on, id LIMIT 1000"
        ),
        args![village, period.from, period.until],
    )
}
