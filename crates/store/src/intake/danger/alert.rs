//! Alerts: one row for each body to be notified of a danger, with the status of its SMS.
//!
//! Rows hold no phone number. The worker reads the duty phone when it queues the message.
//! The repeat of a failed alert is a new row and a new message, so it is merged and throttled like any other.

use super::read_party;
use crate::intake::duty_phone;
use crate::jobs::Job;
use crate::people::{hand_over, place};
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use civic::id::{DangerId, DutyPhoneId, JobId};
use civic::intake::complaint::GovernmentLevel;
use civic::intake::danger::{AlertState, AlertTraffic, Danger, RecentAlertCounts, schedule_alert_repeat};
use civic::intake::referral::HandlingParty;
use civic::people::hand_over::HandOverKind;
use civic::people::place::PlaceLevel;
use civic::time::Timestamp;
use civic::token::StrEnum;
use uuid::Uuid;

/// One alert, as a page shows it.
#[derive(Clone, Debug)]
pub struct Alert {
    pub to: HandlingParty,
    pub state: AlertState,
    /// When the state last changed.
    pub at: Timestamp,
    /// The name of the office.
    pub office: Option<String>,
}

impl FromRow for Alert {
    const TABLE: &'static str = "alert";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let to = read_party(row)?.ok_or_else(|| row.corrupt_error())?;
        Ok(Self { to, state: row.get_enum()?, at: row.get()?, office: row.get()? })
    }
}

/// The last 20 alerts of a danger, oldest first. A failure is left out once its repeat has a result.
pub fn list_by_danger(tx: &mut Tx<'_>, danger: DangerId) -> Result<Vec<Alert>> {
    let mut rows: Vec<Alert> = tx.fetch_all(
        sql!(
            "SELECT a.desk, a.organisation_id, a.state, a.changed_at, o.name FROM alert a LEFT JOIN organisation o ON o.county_id = $1
                 AND o.id = a.organisation_id
             WHERE a.county_id = $1 AND a.danger_id = $2 AND NOT (a.state IN ('failed', 'not_known') AND EXISTS (SELECT 1 FROM alert b
                 WHERE b.county_id = $1 AND b.danger_id = $2 AND b.nth > a.nth AND b.duty_phone_id = a.duty_phone_id
                     AND b.state NOT IN ('waiting', 'dropped')))
             ORDER BY a.nth DESC LIMIT 20"
        ),
        args![danger],
    )?;
    rows.reverse();
    Ok(rows)
}

/// Inserts one alert, and returns whether the body has a duty phone.
fn insert_alert((tx, now): (&mut Tx<'_>, Timestamp), danger: DangerId, to: HandlingParty, body: Uuid) -> Result<bool> {
    let phone =
        duty_phone::find_by_organisation_or_place(tx, body)?.filter(|one| one.phone.is_some()).map(|one| one.id);

    insert_row(tx, danger, to, phone.map(|phone| AlertMessage { phone, due: now, is_repeat: false }), now)?;
    Ok(phone.is_some())
}

#[derive(Clone, Copy)]
struct AlertMessage {
    phone: DutyPhoneId,
    /// The time from which it may be queued.
    due: Timestamp,
    is_repeat: bool,
}

fn insert_row(
    tx: &mut Tx<'_>,
    danger: DangerId,
    to: HandlingParty,
    message: Option<AlertMessage>,
    now: Timestamp,
) -> Result<()> {
    let (phone, due) = message.map(|message| (message.phone, message.due)).unzip();
    let state = if phone.is_some() { AlertState::Waiting } else { AlertState::NoPhone };
    let nth =
        tx.fetch_number(sql!("SELECT COUNT(*) FROM alert WHERE county_id = $1 AND danger_id = $2"), args![danger])?;
    tx.execute_one(
        sql!(
            "INSERT INTO alert (county_id, danger_id, nth, desk, organisation_id, duty_phone_id, state, changed_at, due_at, is_repeat)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)"
        ),
        args![
            danger,
            nth,
            to.government_level().map(StrEnum::as_str),
            to.organisation(),
            phone,
            state.as_str(),
            now,
            due,
            message.is_some_and(|message| message.is_repeat)
        ],
    )
}

/// Alerts the administrative level `from`, then each level above it until one has a duty phone. `reached` means that an
/// office with a duty phone was already alerted.
pub(super) fn alert_levels_until_one_has_phone(
    uow: &mut UnitOfWork<'_, '_>,
    danger: &Danger,
    from: GovernmentLevel,
    reached: bool,
) -> Result<()> {
    for (desk, seat) in list_alertable_desks(uow.tx, danger)?.into_iter().filter(|(desk, _)| *desk >= from) {
        let has_phone = insert_alert((uow.tx, uow.now), danger.id, HandlingParty::Desk(desk), seat)?;
        let is_in_doubt = has_phone && desk == GovernmentLevel::Village && is_phone_of_former_committee(uow, seat)?;

        if reached || (has_phone && !is_in_doubt) {
            break;
        }
    }
    Ok(())
}

fn is_phone_of_former_committee(uow: &mut UnitOfWork<'_, '_>, village: Uuid) -> Result<bool> {
    let hand_overs = hand_over::list_by_place(uow.tx, village.into())?;
    let Some(newest) = hand_overs.iter().find(|hand_over| hand_over.kind == HandOverKind::Committee) else {
        return Ok(false);
    };

    let phone = duty_phone::find_by_organisation_or_place(uow.tx, village)?;
    Ok(phone.is_some_and(|phone| newest.puts_phone_in_doubt(phone.since, uow.today)))
}

/// Alerts the responsible office, and returns whether there is one with a duty phone.
fn alert_responsible_office(uow: &mut UnitOfWork<'_, '_>, danger: &Danger) -> Result<bool> {
    danger
        .organisation
        .map_or(Ok(false), |id| insert_alert((uow.tx, uow.now), danger.id, HandlingParty::Organisation(id), id.uuid()))
}

/// Sends the first alerts of a danger, to the responsible office and the committee. The committee is nearest, and can
/// keep people away until the office comes.
pub(super) fn alert_office_and_committee(uow: &mut UnitOfWork<'_, '_>, danger: &Danger) -> Result<()> {
    let reached = alert_responsible_office(uow, danger)?;
    alert_levels_until_one_has_phone(uow, danger, GovernmentLevel::Village, reached)
}

/// Alerts the body that has just become responsible.
pub(super) fn alert_newly_responsible_body(uow: &mut UnitOfWork<'_, '_>, danger: &Danger) -> Result<()> {
    if alert_responsible_office(uow, danger)? {
        Ok(())
    } else {
        alert_levels_until_one_has_phone(uow, danger, GovernmentLevel::Village, false)
    }
}

/// Drops the alerts of an ended danger whose message has not been queued.
pub(super) fn drop_unqueued_alerts(tx: &mut Tx<'_>, danger: DangerId, now: Timestamp) -> Result<()> {
    tx.execute(
        sql!("UPDATE alert SET state = 'dropped', changed_at = $3, due_at = NULL WHERE county_id = $1 AND danger_id = $2 AND due_at IS NOT NULL"),
        args![danger, now],
    )
    .map(drop)
}

/// Whether any alert or escalation is due. Runs one SQL statement on two small indexes.
pub fn has_due_alerts_or_escalations(tx: &mut Tx<'_>, now: Timestamp) -> Result<bool> {
    let found = tx.fetch_number(
        sql!(
            "SELECT COUNT(*) + (SELECT COUNT(*) FROM alert WHERE county_id = $1 AND state = 'waiting' AND COALESCE(due_at, $2) <= $2)
             FROM danger WHERE county_id = $1 AND climbs_at <= $2"
        ),
        args![now],
    )?;
    Ok(found > 0)
}

/// Up to 200 duty phones with alerts that may be queued now.
pub fn list_phones_with_due_alerts(tx: &mut Tx<'_>, now: Timestamp) -> Result<Vec<DutyPhoneId>> {
    let rows: Vec<(DutyPhoneId,)> = tx.fetch_all(
        sql!("SELECT DISTINCT duty_phone_id FROM alert WHERE county_id = $1 AND state = 'waiting' AND due_at <= $2 ORDER BY duty_phone_id LIMIT 200"),
        args![now],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

/// Returns how many dangers a phone's next message covers, and the id of one of them.
pub fn summarise_unqueued_alerts(tx: &mut Tx<'_>, phone: DutyPhoneId) -> Result<Option<(i64, DangerId)>> {
    let n = tx.fetch_number(
        sql!("SELECT COUNT(DISTINCT danger_id) FROM alert WHERE county_id = $1 AND state = 'waiting' AND duty_phone_id = $2 AND due_at IS NOT NULL"),
        args![phone],
    )?;
    let one: Option<(DangerId,)> = tx.fetch_optional(
        sql!("SELECT danger_id FROM alert WHERE county_id = $1 AND state = 'waiting' AND duty_phone_id = $2 AND due_at IS NOT NULL LIMIT 1"),
        args![phone],
    )?;
    Ok(one.map(|(id,)| (n, id)))
}

/// Whether a phone's next message tells of anything that is no repeat.
pub fn has_unqueued_first_alert(tx: &mut Tx<'_>, phone: DutyPhoneId) -> Result<bool> {
    let found = tx.fetch_number(
        sql!(
            "SELECT COUNT(*) FROM alert
             WHERE county_id = $1 AND state = 'waiting' AND duty_phone_id = $2 AND due_at IS NOT NULL AND NOT is_repeat"
        ),
        args![phone],
    )?;
    Ok(found > 0)
}

/// Counts the alert messages for a duty phone in the last 24 hours.
pub fn count_recent_messages(tx: &mut Tx<'_>, phone: DutyPhoneId, now: Timestamp) -> Result<AlertTraffic> {
    let mut count = |with_repeats: bool| -> Result<(RecentAlertCounts, i64)> {
        let (to_phone, in_county, last, accepted) = tx.fetch_one(
            sql!(
                "SELECT COUNT(DISTINCT CASE WHEN duty_phone_id = $2 THEN message_id END), COUNT(DISTINCT message_id),
                     MAX(CASE WHEN duty_phone_id = $2 THEN queued_at END),
                     COUNT(DISTINCT CASE WHEN duty_phone_id = $2 AND is_accepted THEN message_id END)
                 FROM alert WHERE county_id = $1 AND queued_at > $3 AND (NOT is_repeat OR is_repeat = $4)"
            ),
            args![phone, now.plus_seconds(-86_400), with_repeats],
        )?;
        Ok((RecentAlertCounts { to_phone, in_county, last }, accepted))
    };

    let (all, accepted) = count(true)?;
    Ok(AlertTraffic { all, first_alerts: count(false)?.0, accepted })
}

/// Notes that a carrier has taken the message.
pub fn mark_accepted(tx: &mut Tx<'_>, message: JobId) -> Result<()> {
    tx.execute(sql!("UPDATE alert SET is_accepted = TRUE WHERE county_id = $1 AND message_id = $2"), args![message])
        .map(drop)
}

/// When the earliest of a message's dangers was reported.
pub fn find_danger_begin(tx: &mut Tx<'_>, message: JobId) -> Result<Option<Timestamp>> {
    let (begun,) = tx.fetch_one(
        sql!(
            "SELECT MIN(d.begun_at) FROM alert a CROSS JOIN danger d
             WHERE a.county_id = $1 AND a.message_id = $2 AND d.county_id = $1 AND d.id = a.danger_id"
        ),
        args![message],
    )?;
    Ok(begun)
}

/// Delays a phone's unqueued alerts until its throttling ends.
pub fn postpone_unqueued_alerts(tx: &mut Tx<'_>, phone: DutyPhoneId, until: Timestamp) -> Result<()> {
    tx.execute(
        sql!("UPDATE alert SET due_at = $3 WHERE county_id = $1 AND state = 'waiting' AND duty_phone_id = $2 AND due_at IS NOT NULL"),
        args![phone, until],
    )
    .map(drop)
}

/// Links a phone's unqueued alerts to the message that carries them. `None` means that the number was removed
/// meanwhile.
pub fn mark_alerts_queued(tx: &mut Tx<'_>, phone: DutyPhoneId, message: Option<JobId>, now: Timestamp) -> Result<()> {
    let state = if message.is_some() { AlertState::Waiting } else { AlertState::NoPhone };
    tx.execute(
        sql!(
            "UPDATE alert SET due_at = NULL, message_id = $3, queued_at = $4, state = $5
             WHERE county_id = $1 AND state = 'waiting' AND duty_phone_id = $2 AND due_at IS NOT NULL"
        ),
        args![phone, message, message.map(|_| now), state.as_str()],
    )
    .map(drop)
}

/// Lists up to 20 due, unclaimed jobs that send alerts. The worker runs them before all other jobs.
pub fn list_due_alert_jobs(tx: &mut Tx<'_>, now: Timestamp) -> Result<Vec<Job>> {
    tx.fetch_all(
        sql!(
            "SELECT id, kind, payload, attempts, created_at FROM job
             WHERE county_id = $1 AND id IN (SELECT message_id FROM alert WHERE county_id = $1 AND state = 'waiting')
                 AND state = 'waiting' AND due_at <= $2 AND claimed_until <= $2 ORDER BY attempts, due_at, id LIMIT 20"
        ),
        args![now],
    )
}

/// The desks that may hear of a danger, nearest first, each with the id of its place.
fn list_alertable_desks(tx: &mut Tx<'_>, danger: &Danger) -> Result<Vec<(GovernmentLevel, Uuid)>> {
    let private = super::find_private_need(tx, danger.subject)?;
    let desks = place::ancestors(tx, danger.place)?
        .into_iter()
        .filter_map(|seat| Some((find_desk(seat.kind.level())?, seat.id.uuid())));

    Ok(desks.filter(|(desk, _)| private.as_ref().is_none_or(|need| need.desk == *desk)).collect())
}

const fn find_desk(level: PlaceLevel) -> Option<GovernmentLevel> {
    match level {
        PlaceLevel::Hamlet => None,
        PlaceLevel::Village => Some(GovernmentLevel::Village),
        PlaceLevel::Township => Some(GovernmentLevel::Township),
        PlaceLevel::County => Some(GovernmentLevel::County),
    }
}

/// An alert that a queued message carries.
struct CarriedAlert {
    danger: DangerId,
    to: HandlingParty,
    phone: DutyPhoneId,
}

impl FromRow for CarriedAlert {
    const TABLE: &'static str = "alert";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { danger: row.get()?, to: read_party(row)?.ok_or_else(|| row.corrupt_error())?, phone: row.get()? })
    }
}

/// Lists the alerts of a message that must still arrive: the danger is unanswered, and is still that body's to hear of.
fn list_owed_alerts(tx: &mut Tx<'_>, message: JobId, now: Timestamp) -> Result<Vec<(CarriedAlert, Danger)>> {
    let carried: Vec<CarriedAlert> = tx.fetch_all(
        sql!(
            "SELECT DISTINCT danger_id, desk, organisation_id, duty_phone_id FROM alert
             WHERE county_id = $1 AND message_id = $2 AND state IN ('waiting', 'not_known') LIMIT 1000"
        ),
        args![message],
    )?;

    let mut owed = Vec::new();
    for alert in carried {
        let danger = tx.get(alert.danger)?;
        let is_concerned = match alert.to.government_level() {
            Some(level) => list_alertable_desks(tx, &danger)?.iter().any(|(desk, _)| *desk == level),
            None => alert.to.organisation() == danger.organisation,
        };
        if is_concerned && danger.needs_alert(now) {
            owed.push((alert, danger));
        }
    }
    Ok(owed)
}

/// Whether another attempt to send a message to `number` is of any use. A body may have changed its number meanwhile.
pub fn is_message_owed(tx: &mut Tx<'_>, message: JobId, number: &str, now: Timestamp) -> Result<bool> {
    let Some((alert, _)) = list_owed_alerts(tx, message, now)?.pop() else { return Ok(false) };
    Ok(tx.get(alert.phone)?.phone.as_deref() == Some(number))
}

/// Sees to it that the nearest level with a duty phone above a failing body has an alert. However often one body
/// fails, it wakes only that level.
fn alert_level_above(tx: &mut Tx<'_>, danger: &Danger, failing: HandlingParty, now: Timestamp) -> Result<()> {
    let failing = failing.government_level().unwrap_or(GovernmentLevel::Village);
    // Alerts from before the danger came back do not count. A clock that was set back must not hide the later ones.
    let since = if danger.begun <= now { danger.begun } else { Timestamp::from_millis(0) };

    for (desk, seat) in list_alertable_desks(tx, danger)?.into_iter().filter(|(desk, _)| *desk > failing) {
        let (alerts, with_phone): (i64, i64) = tx.fetch_one(
            sql!(
                "SELECT COUNT(*), COUNT(queued_at) + COUNT(due_at) FROM alert
                 WHERE county_id = $1 AND danger_id = $2 AND desk = $3 AND changed_at >= $4"
            ),
            args![danger.id, desk.as_str(), since],
        )?;
        if with_phone > 0 || (alerts == 0 && insert_alert((tx, now), danger.id, HandlingParty::Desk(desk), seat)?) {
            break;
        }
    }
    Ok(())
}

/// Alerts the next number while this message is tried again.
pub fn climb_past_delayed_message(tx: &mut Tx<'_>, message: JobId, now: Timestamp) -> Result<()> {
    list_owed_alerts(tx, message, now)?
        .iter()
        .try_for_each(|(alert, danger)| alert_level_above(tx, danger, alert.to, now))
}

fn repeat_alert(tx: &mut Tx<'_>, alert: &CarriedAlert, now: Timestamp) -> Result<()> {
    let earlier_failures = tx.fetch_number(
        sql!(
            "SELECT COUNT(*) FROM alert
             WHERE county_id = $1 AND danger_id = $2 AND duty_phone_id = $3 AND state IN ('failed', 'not_known')"
        ),
        args![alert.danger, alert.phone],
    )?;

    let due = schedule_alert_repeat(earlier_failures + 1, now);
    insert_row(tx, alert.danger, alert.to, Some(AlertMessage { phone: alert.phone, due, is_repeat: true }), now)
}

/// The network holds the message for a phone without signal. A repeat would only wait behind it, so the alert climbs.
pub fn record_held_message(tx: &mut Tx<'_>, message: JobId, now: Timestamp) -> Result<()> {
    let newly_held = tx.execute(
        sql!("UPDATE alert SET state = 'not_known', changed_at = $3 WHERE county_id = $1 AND message_id = $2 AND state = 'waiting'"),
        args![message, now],
    )?;
    if newly_held > 0 { climb_past_delayed_message(tx, message, now) } else { Ok(()) }
}

/// Ends a message. If it may not have arrived, each alert that is still owed is repeated, and climbs.
pub fn record_send_result(tx: &mut Tx<'_>, message: JobId, state: AlertState, now: Timestamp) -> Result<()> {
    if matches!(state, AlertState::Failed | AlertState::NotKnown) {
        for (alert, danger) in list_owed_alerts(tx, message, now)? {
            repeat_alert(tx, &alert, now)?;
            alert_level_above(tx, &danger, alert.to, now)?;
        }
    }

    tx.execute(
        sql!("UPDATE alert SET state = $3, changed_at = $4 WHERE county_id = $1 AND message_id = $2 AND state IN ('waiting', 'not_known')"),
        args![message, state.as_str(), now],
    )
    .map(drop)
}
