//! What residents are told about things done in their name.

use crate::{FromRow, Reader, Result, Tx, args, sql, wait};
use civic::id::{AccountId, PlaceId, ResidentId};
use civic::people::notification::{KEPT_DAYS, NEW_PHONE_DAYS, Notification, Occasion};
use civic::time::Day;
use civic::token::Token;
use std::collections::BTreeSet;
use uuid::Uuid;

/// A notification as its resident reads it.
#[derive(Clone, Debug)]
pub struct Told {
    pub id: Uuid,
    /// What was done.
    pub deed: Occasion,
    pub done_on: Day,
    /// The name of the member of staff who did it.
    pub staff: Option<String>,
}

impl FromRow for Told {
    const TABLE: &'static str = "notification";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { id: row.get()?, deed: row.token()?, done_on: row.get()?, staff: row.get()? })
    }
}

/// A printed note with its address.
#[derive(Clone, Debug)]
pub struct Waiting {
    /// What it says.
    pub told: Told,
    pub resident: ResidentId,
    /// The resident's name.
    pub name: String,
    /// Hamlet and house.
    pub home: Option<String>,
}

impl FromRow for Waiting {
    const TABLE: &'static str = "notification";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { told: Told::from_row(row)?, resident: row.get()?, name: row.get()?, home: row.get()? })
    }
}

/// Writes a notification. Answers `false` if its id is there already.
pub fn put(tx: &mut Tx<'_>, one: &Notification) -> Result<bool> {
    let rows = tx.run(
        sql!(
            "INSERT INTO notification (county_id, id, resident_id, kind, staff_id, done_on, print_place_id)
             VALUES ($1, $2, $3, $4, $5, $6, $7) ON CONFLICT (county_id, id) DO NOTHING"
        ),
        args![one.id, one.resident, one.deed.as_str(), one.staff, one.done_on, one.print_at],
    )?;
    touch(tx, vec![(one.print_at,)])?;
    Ok(rows == 1)
}

/// Turns a notification whose message failed into a printed note in that village.
pub fn print(tx: &mut Tx<'_>, id: Uuid, village: PlaceId) -> Result<()> {
    tx.run(sql!("UPDATE notification SET print_place_id = $3 WHERE county_id = $1 AND id = $2"), args![id, village])?;
    wait::again(tx, village)
}

/// Derives again the waits of the places whose printed notes changed.
fn touch(tx: &mut Tx<'_>, places: Vec<(Option<PlaceId>,)>) -> Result<()> {
    let places: BTreeSet<PlaceId> = places.into_iter().filter_map(|(place,)| place).collect();
    places.into_iter().try_for_each(|place| wait::again(tx, place))
}

/// Whether staff attached a phone to the resident lately.
pub fn phone_is_new(tx: &mut Tx<'_>, resident: ResidentId, today: Day) -> Result<bool> {
    let rows = tx.number(
        sql!("SELECT COUNT(*) FROM notification WHERE county_id = $1 AND resident_id = $2 AND kind = $3 AND done_on >= $4"),
        args![resident, Occasion::Phone.as_str(), today.plus(-NEW_PHONE_DAYS)],
    )?;
    Ok(rows > 0)
}

/// The notifications of a resident, the latest day first.
pub fn of_resident(tx: &mut Tx<'_>, resident: ResidentId, rows_max: u32) -> Result<Vec<Told>> {
    tx.all(
        sql!(
            "SELECT n.id, n.kind, n.done_on, a.name FROM notification n
             LEFT JOIN account a ON a.county_id = n.county_id AND a.id = n.staff_id
             WHERE n.county_id = $1 AND n.resident_id = $2 ORDER BY n.done_on DESC, n.kind, n.id LIMIT $3"
        ),
        args![resident, rows_max],
    )
}

/// The oldest printed notes that wait in a village or a township. Nobody delivers a note about their own deed.
pub fn waiting(tx: &mut Tx<'_>, place: PlaceId, deliverer: AccountId, rows_max: u32) -> Result<Vec<Waiting>> {
    tx.all(
        sql!(
            "SELECT n.id, n.kind, n.done_on, a.name, r.id, r.name,
                 (SELECT l.name || ' ' || h.label FROM membership m
                  JOIN household h ON h.county_id = m.county_id AND h.id = m.household_id
                  JOIN place l ON l.county_id = m.county_id AND l.id = m.place_id
                  WHERE m.county_id = $1 AND m.resident_id = r.id ORDER BY m.from_day DESC, m.id LIMIT 1)
             FROM notification n
             JOIN resident r ON r.county_id = n.county_id AND r.id = n.resident_id
             LEFT JOIN account a ON a.county_id = n.county_id AND a.id = n.staff_id
             WHERE n.county_id = $1 AND (n.staff_id IS NULL OR n.staff_id <> $3) AND n.print_place_id IN
                 (SELECT p.id FROM place p WHERE p.county_id = $1 AND p.id = $2
                  UNION ALL SELECT p.id FROM place p WHERE p.county_id = $1 AND p.parent_id = $2)
             ORDER BY n.done_on, r.id, n.id LIMIT $4"
        ),
        args![place, deliverer, rows_max],
    )
}

/// Notes that a printed note was delivered.
pub fn delivered(tx: &mut Tx<'_>, id: Uuid) -> Result<()> {
    let places = tx.all(sql!("SELECT print_place_id FROM notification WHERE county_id = $1 AND id = $2"), args![id])?;
    tx.run(sql!("UPDATE notification SET print_place_id = NULL WHERE county_id = $1 AND id = $2"), args![id])?;
    touch(tx, places)
}

/// Deletes the notifications of a resident.
pub fn erase(tx: &mut Tx<'_>, resident: ResidentId) -> Result<()> {
    let places = tx.all(
        sql!("DELETE FROM notification WHERE county_id = $1 AND resident_id = $2 RETURNING print_place_id"),
        args![resident],
    )?;
    touch(tx, places)
}

/// Deletes notifications whose time is over.
pub fn forget(tx: &mut Tx<'_>, today: Day, rows_max: u32) -> Result<u64> {
    let places = tx.all(
        sql!(
            "DELETE FROM notification WHERE county_id = $1 AND id IN
             (SELECT id FROM notification WHERE county_id = $1 AND done_on < $2 ORDER BY done_on LIMIT $3) RETURNING print_place_id"
        ),
        args![today.plus(-KEPT_DAYS), rows_max],
    )?;
    let gone = u64::try_from(places.len()).unwrap_or(u64::MAX);
    touch(tx, places).map(|()| gone)
}
