//! Alerts: one row for each body that has to hear of a danger, and what became of its text message.
//!
//! A row holds no number. The worker reads the duty phone when it queues the message.

use super::party;
use crate::decide::duty_phone;
use crate::jobs::Job;
use crate::people::place;
use crate::{Deed, FromRow, Reader, Result, Tx, args, sql};
use civic::decide::complaint::Desk;
use civic::decide::danger::{AlertState, Danger, Traffic};
use civic::decide::referral::Party;
use civic::id::{DangerId, DutyPhoneId, JobId};
use civic::people::place::Level;
use civic::time::Timestamp;
use civic::token::Token;
use uuid::Uuid;

/// One alert, as a page shows it.
#[derive(Clone, Debug)]
pub struct Alert {
    pub to: Party,
    pub state: AlertState,
    /// When it reached its state.
    pub at: Timestamp,
    /// The name of the office.
    pub office: Option<String>,
}

impl FromRow for Alert {
    const TABLE: &'static str = "alert";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let to = party(row)?.ok_or_else(|| row.corrupt())?;
        Ok(Self { to, state: row.token()?, at: row.get()?, office: row.get()? })
    }
}

/// The last 20 alerts of a danger, oldest first.
pub fn of_danger(tx: &mut Tx<'_>, danger: DangerId) -> Result<Vec<Alert>> {
    let mut rows: Vec<Alert> = tx.all(
        sql!(
            "SELECT a.desk, a.organisation_id, a.state, a.changed_at, o.name FROM alert a LEFT JOIN organisation o ON o.county_id = $1
                 AND o.id = a.organisation_id
             WHERE a.county_id = $1 AND a.danger_id = $2 ORDER BY a.nth DESC LIMIT 20"
        ),
        args![danger],
    )?;
    rows.reverse();
    Ok(rows)
}

/// Writes one alert, and answers whether the body has a duty phone.
fn put(deed: &mut Deed<'_, '_>, danger: DangerId, to: Party, body: Uuid) -> Result<bool> {
    let phone = duty_phone::of_body(deed.tx, body)?.filter(|one| one.phone.is_some()).map(|one| one.id);
    let state = if phone.is_some() { AlertState::Waiting } else { AlertState::NoPhone };
    let nth =
        deed.tx.number(sql!("SELECT COUNT(*) FROM alert WHERE county_id = $1 AND danger_id = $2"), args![danger])?;
    deed.tx.change(
        sql!(
            "INSERT INTO alert (county_id, danger_id, nth, desk, organisation_id, duty_phone_id, state, changed_at, due_at)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)"
        ),
        args![
            danger,
            nth,
            to.desk().map(Token::as_str),
            to.organisation(),
            phone,
            state.as_str(),
            deed.now,
            phone.map(|_| deed.now)
        ],
    )?;
    Ok(phone.is_some())
}

/// Alerts the desk `from`, and the desks above it until somebody has a duty phone. `reached` says that an office has one.
pub(super) fn upward(deed: &mut Deed<'_, '_>, danger: &Danger, from: Desk, reached: bool) -> Result<()> {
    for seat in place::line(deed.tx, danger.place)? {
        let desk = match seat.kind.level() {
            Level::Hamlet => continue,
            Level::Village => Desk::Village,
            Level::Township => Desk::Township,
            Level::County => Desk::County,
        };
        if desk >= from && (put(deed, danger.id, Party::Desk(desk), seat.id.uuid())? || reached) {
            break;
        }
    }
    Ok(())
}

/// Alerts the office that holds it, and answers whether there is one with a duty phone.
fn office(deed: &mut Deed<'_, '_>, danger: &Danger) -> Result<bool> {
    danger.organisation.map_or(Ok(false), |id| put(deed, danger.id, Party::Organisation(id), id.uuid()))
}

/// Alerts the office and the committee. The committee is nearest, and can keep people away until the office comes.
pub(super) fn begun(deed: &mut Deed<'_, '_>, danger: &Danger) -> Result<()> {
    let reached = office(deed, danger)?;
    upward(deed, danger, Desk::Village, reached)
}

/// Alerts a new holder.
pub(super) fn handed(deed: &mut Deed<'_, '_>, danger: &Danger) -> Result<()> {
    if office(deed, danger)? { Ok(()) } else { upward(deed, danger, Desk::Village, false) }
}

/// Ends the alerts of a danger that is over, unless their message is queued.
pub(super) fn drop_unqueued(tx: &mut Tx<'_>, danger: DangerId, now: Timestamp) -> Result<()> {
    tx.run(
        sql!("UPDATE alert SET state = 'dropped', changed_at = $3, due_at = NULL WHERE county_id = $1 AND danger_id = $2 AND due_at IS NOT NULL"),
        args![danger, now],
    )
    .map(drop)
}

/// Whether the worker has anything to do for dangers. This is one statement on two small indexes.
pub fn pending(tx: &mut Tx<'_>, now: Timestamp) -> Result<bool> {
    let found = tx.number(
        sql!(
            "SELECT COUNT(*) + (SELECT COUNT(*) FROM alert WHERE county_id = $1 AND state = 'waiting' AND COALESCE(due_at, $2) <= $2)
             FROM danger WHERE county_id = $1 AND climbs_at <= $2"
        ),
        args![now],
    )?;
    Ok(found > 0)
}

/// Up to 200 duty phones with alerts that may be queued now.
pub fn phones_due(tx: &mut Tx<'_>, now: Timestamp) -> Result<Vec<DutyPhoneId>> {
    let rows: Vec<(DutyPhoneId,)> = tx.all(
        sql!("SELECT DISTINCT duty_phone_id FROM alert WHERE county_id = $1 AND state = 'waiting' AND due_at <= $2 ORDER BY duty_phone_id LIMIT 200"),
        args![now],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

/// How many dangers the next message to a phone is about, and one of them.
pub fn unqueued(tx: &mut Tx<'_>, phone: DutyPhoneId) -> Result<Option<(i64, DangerId)>> {
    let n = tx.number(
        sql!("SELECT COUNT(DISTINCT danger_id) FROM alert WHERE county_id = $1 AND state = 'waiting' AND duty_phone_id = $2 AND due_at IS NOT NULL"),
        args![phone],
    )?;
    let one: Option<(DangerId,)> = tx.optional(
        sql!("SELECT danger_id FROM alert WHERE county_id = $1 AND state = 'waiting' AND duty_phone_id = $2 AND due_at IS NOT NULL LIMIT 1"),
        args![phone],
    )?;
    Ok(one.map(|(id,)| (n, id)))
}

/// The messages of the last 24 hours.
pub fn traffic(tx: &mut Tx<'_>, phone: DutyPhoneId, now: Timestamp) -> Result<Traffic> {
    let (to_phone, in_county, last) = tx.one(
        sql!(
            "SELECT COUNT(DISTINCT CASE WHEN duty_phone_id = $2 THEN message_id END), COUNT(DISTINCT message_id),
                 MAX(CASE WHEN duty_phone_id = $2 THEN queued_at END)
             FROM alert WHERE county_id = $1 AND queued_at > $3"
        ),
        args![phone, now.plus_seconds(-86_400)],
    )?;
    Ok(Traffic { to_phone, in_county, last })
}

/// Lets a phone's unqueued alerts wait until its pause ends.
pub fn hold(tx: &mut Tx<'_>, phone: DutyPhoneId, until: Timestamp) -> Result<()> {
    tx.run(
        sql!("UPDATE alert SET due_at = $3 WHERE county_id = $1 AND state = 'waiting' AND duty_phone_id = $2 AND due_at IS NOT NULL"),
        args![phone, until],
    )
    .map(drop)
}

/// Notes the one message that carries a phone's unqueued alerts. `None` says that the number was taken away meanwhile.
pub fn queued(tx: &mut Tx<'_>, phone: DutyPhoneId, message: Option<JobId>, now: Timestamp) -> Result<()> {
    let state = if message.is_some() { AlertState::Waiting } else { AlertState::NoPhone };
    tx.run(
        sql!(
            "UPDATE alert SET due_at = NULL, message_id = $3, queued_at = $4, state = $5
             WHERE county_id = $1 AND state = 'waiting' AND duty_phone_id = $2 AND due_at IS NOT NULL"
        ),
        args![phone, message, message.map(|_| now), state.as_str()],
    )
    .map(drop)
}

/// Up to 20 messages of alerts that are due and not claimed. The worker sends them before all other jobs.
pub fn jobs(tx: &mut Tx<'_>, now: Timestamp) -> Result<Vec<Job>> {
    tx.all(
        sql!(
            "SELECT id, kind, payload, attempts, created_at FROM job
             WHERE county_id = $1 AND id IN (SELECT message_id FROM alert WHERE county_id = $1 AND state = 'waiting')
                 AND state = 'waiting' AND due_at <= $2 AND claimed_until <= $2 ORDER BY attempts, due_at, id LIMIT 20"
        ),
        args![now],
    )
}

/// Notes what became of a message.
pub fn ended(tx: &mut Tx<'_>, message: JobId, state: AlertState, now: Timestamp) -> Result<()> {
    tx.run(
        sql!("UPDATE alert SET state = $3, changed_at = $4 WHERE county_id = $1 AND state = 'waiting' AND message_id = $2"),
        args![message, state.as_str(), now],
    )
    .map(drop)
}
