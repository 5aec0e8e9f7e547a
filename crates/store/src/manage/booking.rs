//! Storage of bookings of rooms and tools. They write no audit entries.

use crate::{FromRow, Result, RowReader, RowWithExtraColumn, Tx, args, sql};
use civic::id::{BookableId, BookingId, FacilityId, ResidentId};
use civic::manage::bookable::BookableResource;
use civic::manage::booking::{BOOKING_RETENTION_DAYS, Booking};
use civic::time::Timestamp;
use civic::token::StrEnum;

impl FromRow for Booking {
    const TABLE: &'static str = "booking";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            bookable: row.get()?,
            from: row.get()?,
            until: row.get()?,
            resident: row.get()?,
            helper: row.get()?,
            purpose: row.get()?,
            state: row.get_enum()?,
        })
    }
}

/// Lists the bookings that end after `after` or whose key has not been returned, earliest first, each with the
/// resident's name.
pub fn list_upcoming_or_key_not_returned(
    tx: &mut Tx<'_>,
    bookable: BookableId,
    after: Timestamp,
) -> Result<Vec<RowWithExtraColumn<Booking, Option<String>>>> {
    tx.fetch_all(
        sql!(
            "SELECT b.id, b.bookable_id, b.from_at, b.until_at, b.resident_id, b.helper_id, b.purpose, b.state, r.name
             FROM booking b LEFT JOIN resident r ON r.county_id = $1 AND r.id = b.resident_id
             WHERE b.county_id = $1 AND b.bookable_id = $2 AND (b.until_at > $3 OR b.state = 'key_out') ORDER BY b.from_at, b.id LIMIT 2000"
        ),
        args![bookable, after],
    )
}

/// Lists the booked time spans after `after` for a facility's rooms and tools, earliest first, without personal data.
pub fn list_booked_spans(
    tx: &mut Tx<'_>,
    facility: FacilityId,
    after: Timestamp,
) -> Result<Vec<(BookableId, Timestamp, Timestamp)>> {
    tx.fetch_all(
        sql!(
            "SELECT b.bookable_id, b.from_at, b.until_at FROM bookable k JOIN booking b ON b.county_id = $1 AND b.bookable_id = k.id
             WHERE k.county_id = $1 AND k.facility_id = $2 AND b.until_at > $3 AND b.until_at > b.from_at AND b.state <> 'called_off'
             ORDER BY b.from_at LIMIT 15000"
        ),
        args![facility, after],
    )
}

/// Lists a resident's bookings that end after `after` or whose key has not been returned, earliest first, each with the
/// name of the room or tool.
pub fn list_by_resident(
    tx: &mut Tx<'_>,
    resident: ResidentId,
    after: Timestamp,
) -> Result<Vec<RowWithExtraColumn<Booking, String>>> {
    tx.fetch_all(
        sql!(
            "SELECT b.id, b.bookable_id, b.from_at, b.until_at, b.resident_id, b.helper_id, b.purpose, b.state, k.name
             FROM booking b JOIN bookable k ON k.county_id = $1 AND k.id = b.bookable_id
             WHERE b.county_id = $1 AND b.resident_id = $2 AND (b.until_at > $3 OR b.state = 'key_out') ORDER BY b.from_at, b.id LIMIT 50"
        ),
        args![resident, after],
    )
}

/// Inserts a booking and increments the version of the room or tool, so that one of two concurrent bookings fails.
pub fn insert(tx: &mut Tx<'_>, bookable: &BookableResource, one: &Booking) -> Result<()> {
    tx.execute_one(
        sql!("UPDATE bookable SET version = version + 1 WHERE county_id = $1 AND id = $2 AND version = $3"),
        args![bookable.id, bookable.version],
    )?;
    tx.execute_one(
        sql!(
            "INSERT INTO booking (county_id, id, bookable_id, from_at, until_at, resident_id, helper_id, purpose, state)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)"
        ),
        args![
            one.id,
            one.bookable,
            one.from,
            one.until,
            one.resident,
            one.helper,
            one.purpose.as_deref(),
            one.state.as_str()
        ],
    )
}

/// Saves a state change; `Error::Clash` if the booking has left the state of `before`.
pub fn update_state(tx: &mut Tx<'_>, before: &Booking, after: &Booking) -> Result<()> {
    tx.execute_one(
        sql!("UPDATE booking SET state = $4, until_at = $5 WHERE county_id = $1 AND id = $2 AND state = $3"),
        args![before.id, before.state.as_str(), after.state.as_str(), after.until],
    )
}

/// Deletes a booking without a trace.
pub fn delete(tx: &mut Tx<'_>, id: BookingId) -> Result<()> {
    let deleted =
        tx.revoke_rows(sql!("DELETE FROM booking WHERE county_id = $1 AND id = $2 RETURNING id"), args![id])?;
    if deleted == 1 { Ok(()) } else { Err(crate::Error::Clash) }
}

/// Frees the coming bookings of somebody who has left the roll. A key that is out must still come back.
pub(crate) fn free_bookings(tx: &mut Tx<'_>, resident: ResidentId, now: Timestamp) -> Result<()> {
    let sql =
        sql!("DELETE FROM booking WHERE county_id = $1 AND resident_id = $2 AND state <> 'key_out' AND until_at > $3");
    tx.execute(sql, args![resident, now]).map(drop)
}

/// Deletes a resident's bookings. A booking whose key has not been returned is only anonymised, so that staff still see
/// that the key is missing.
pub fn erase_by_resident(tx: &mut Tx<'_>, resident: ResidentId) -> Result<()> {
    tx.execute(
        sql!("DELETE FROM booking WHERE county_id = $1 AND resident_id = $2 AND state <> 'key_out'"),
        args![resident],
    )?;
    let unname = sql!(
        "UPDATE booking SET resident_id = NULL, helper_id = NULL, purpose = NULL WHERE county_id = $1 AND resident_id = $2"
    );
    tx.execute(unname, args![resident]).map(drop)
}

/// Deletes up to `rows_max` bookings that ended more than `BOOKING_RETENTION_DAYS` days ago.
pub fn delete_expired(tx: &mut Tx<'_>, now: Timestamp, rows_max: u32) -> Result<u64> {
    tx.execute(
        sql!(
            "DELETE FROM booking WHERE county_id = $1 AND id IN
             (SELECT id FROM booking WHERE county_id = $1 AND until_at < $2 ORDER BY until_at LIMIT $3)"
        ),
        args![now.plus_seconds(-i64::from(BOOKING_RETENTION_DAYS) * 86_400), rows_max],
    )
}
