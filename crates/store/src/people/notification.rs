//! Storage of the notifications that tell residents about actions done in their name.

use crate::{FromRow, Result, RowReader, Tx, args, sql, wait};
use civic::id::{AccountId, PlaceId, ResidentId};
use civic::people::notification::{
    ActionOnBehalfKind, NOTIFICATION_RETENTION_DAYS, Notification, PRINT_AFTER_NEW_PHONE_DAYS,
};
use civic::people::place::shorten_place_name;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeSet;
use uuid::Uuid;

/// A notification as shown to its resident.
#[derive(Clone, Debug)]
pub struct NotificationRow {
    pub id: Uuid,
    pub deed: ActionOnBehalfKind,
    pub done_on: Day,
    /// The name of the staff member who acted.
    pub staff: Option<String>,
}

impl FromRow for NotificationRow {
    const TABLE: &'static str = "notification";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { id: row.get()?, deed: row.get_enum()?, done_on: row.get()?, staff: row.get_name()?.into() })
    }
}

/// A printed notification that staff still have to deliver, with the resident's address.
#[derive(Clone, Debug)]
pub struct UndeliveredPrintedNote {
    pub told: NotificationRow,
    pub resident: ResidentId,
    /// The resident's name.
    pub name: String,
    /// The resident's hamlet and household.
    pub home: Option<String>,
}

impl FromRow for UndeliveredPrintedNote {
    const TABLE: &'static str = "notification";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            told: NotificationRow::from_row(row)?,
            resident: row.get()?,
            name: row.get_name()?.into(),
            home: row.get::<Option<String>>()?.as_deref().map(shorten_place_name),
        })
    }
}

/// Inserts a notification. Returns `false` if its id already exists.
pub fn insert(tx: &mut Tx<'_>, one: &Notification) -> Result<bool> {
    let rows = tx.execute(
        sql!(
            "INSERT INTO notification (county_id, id, resident_id, kind, staff_id, done_on, print_place_id)
             VALUES ($1, $2, $3, $4, $5, $6, $7) ON CONFLICT (county_id, id) DO NOTHING"
        ),
        args![one.id, one.resident, one.deed.as_str(), one.staff, one.done_on, one.print_at],
    )?;

    tx.note_told(one.resident);
    refresh_delivery_pending_tasks(tx, vec![(one.print_at,)])?;
    Ok(rows == 1)
}

/// Queues a notification whose SMS failed for printing and delivery in `village`.
pub fn queue_for_print(tx: &mut Tx<'_>, id: Uuid, village: PlaceId) -> Result<()> {
    tx.execute(
        sql!("UPDATE notification SET print_place_id = $3 WHERE county_id = $1 AND id = $2"),
        args![id, village],
    )?;
    wait::refresh_pending_tasks(tx, village)
}

/// Recomputes the pending tasks of the places whose printed notifications changed.
fn refresh_delivery_pending_tasks(tx: &mut Tx<'_>, places: Vec<(Option<PlaceId>,)>) -> Result<()> {
    let places: BTreeSet<PlaceId> = places.into_iter().filter_map(|(place,)| place).collect();
    places.into_iter().try_for_each(|place| wait::refresh_pending_tasks(tx, place))
}

/// Whether staff linked a phone number to the resident within the last `PRINT_AFTER_NEW_PHONE_DAYS`.
pub fn has_recently_attached_phone(tx: &mut Tx<'_>, resident: ResidentId, today: Day) -> Result<bool> {
    let rows = tx.fetch_number(
        sql!("SELECT COUNT(*) FROM notification WHERE county_id = $1 AND resident_id = $2 AND kind = $3 AND done_on >= $4"),
        args![resident, ActionOnBehalfKind::Phone.as_str(), today.plus_days(-PRINT_AFTER_NEW_PHONE_DAYS)],
    )?;
    Ok(rows > 0)
}

/// The notifications of a resident, the latest day first.
pub fn list_by_resident(tx: &mut Tx<'_>, resident: ResidentId, rows_max: u32) -> Result<Vec<NotificationRow>> {
    tx.fetch_all(
        sql!(
            "SELECT n.id, n.kind, n.done_on, a.name FROM notification n
             LEFT JOIN account a ON a.county_id = n.county_id AND a.id = n.staff_id
             WHERE n.county_id = $1 AND n.resident_id = $2 ORDER BY n.done_on DESC, n.kind, n.id LIMIT $3"
        ),
        args![resident, rows_max],
    )
}

/// Lists the oldest undelivered printed notifications of a village or township. Omits those about the delivering user's
/// own actions.
pub fn list_undelivered(
    tx: &mut Tx<'_>,
    place: PlaceId,
    deliverer: AccountId,
    rows_max: u32,
) -> Result<Vec<UndeliveredPrintedNote>> {
    tx.fetch_all(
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

pub fn mark_delivered(tx: &mut Tx<'_>, id: Uuid) -> Result<()> {
    let places =
        tx.fetch_all(sql!("SELECT print_place_id FROM notification WHERE county_id = $1 AND id = $2"), args![id])?;
    tx.execute(sql!("UPDATE notification SET print_place_id = NULL WHERE county_id = $1 AND id = $2"), args![id])?;
    refresh_delivery_pending_tasks(tx, places)
}

pub fn delete_by_resident(tx: &mut Tx<'_>, resident: ResidentId) -> Result<()> {
    let places = tx.fetch_all(
        sql!("DELETE FROM notification WHERE county_id = $1 AND resident_id = $2 RETURNING print_place_id"),
        args![resident],
    )?;
    refresh_delivery_pending_tasks(tx, places)
}

pub fn delete_expired(tx: &mut Tx<'_>, today: Day, rows_max: u32) -> Result<u64> {
    let places = tx.fetch_all(
        sql!(
            "DELETE FROM notification WHERE county_id = $1 AND id IN
             (SELECT id FROM notification WHERE county_id = $1 AND done_on < $2 ORDER BY done_on LIMIT $3) RETURNING print_place_id"
        ),
        args![today.plus_days(-NOTIFICATION_RETENTION_DAYS), rows_max],
    )?;
    let gone = u64::try_from(places.len()).unwrap_or(u64::MAX);
    refresh_delivery_pending_tasks(tx, places).map(|()| gone)
}
