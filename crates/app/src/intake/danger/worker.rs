//! Background job for danger reports: escalates overdue ones and turns alerts into SMS messages.

use crate::connections::CountyServices;
use crate::message::{DANGER_ALERT, DANGER_OVERDUE_ALERT, MULTIPLE_DANGERS_ALERT};
use crate::{App, Lang, Result};
use civic::id::DutyPhoneId;
use civic::intake::danger::Danger;
use civic::people::place::format_full_place_name;
use civic::time::CountyTimeZone;
use std::sync::Arc;
use store::UnitOfWork;
use store::intake::danger::{self, alert};
use store::messages::{self, TextMessage};
use store::people::county::County;
use store::people::place;

/// Builds the SMS about `n` dangers, one of which is `one`. It contains only fixed text and registered place names, so
/// a stranger cannot use it to send their own text.
fn build_alert_sms(
    uow: &mut UnitOfWork<'_, '_>,
    app: &App,
    zone: &CountyTimeZone,
    phone: &str,
    n: i64,
    one: &Danger,
) -> Result<TextMessage> {
    let w = app.locale(Lang::Zh);
    if n > 1 {
        return Ok(MULTIPLE_DANGERS_ALERT.build_message(
            &w,
            phone,
            [&n.to_string(), &app.absolute_url_for_tx_county(uow.tx, "/dangers")?],
        ));
    }
    let place = format_full_place_name(&place::ancestors(uow.tx, one.place)?);
    let page = match danger::find_private_need(uow.tx, one.subject)? {
        Some(need) if need.is_complaint() => "complaints",
        Some(_) => "needs",
        None => "referrals",
    };
    let to = app.absolute_url_for_tx_county(uow.tx, &format!("/{page}/{}", one.subject.uuid()))?;
    let kind = if one.due <= uow.now { DANGER_OVERDUE_ALERT } else { DANGER_ALERT };
    Ok(kind.build_message(
        &w,
        phone,
        [&place, &w.enum_label(one.hazard), &w.format_timestamp(&one.due, zone, &uow.today), &to],
    ))
}

/// Queues one message for all pending alerts of a phone, or postpones them while the phone is throttled.
fn queue_alerts(uow: &mut UnitOfWork<'_, '_>, app: &App, zone: &CountyTimeZone, id: DutyPhoneId) -> Result<()> {
    let Some((n, one)) = alert::summarise_unqueued_alerts(uow.tx, id)? else { return Ok(()) };
    let Some(phone) = uow.get(id)?.phone else { return Ok(alert::mark_alerts_queued(uow.tx, id, None, uow.now)?) };

    let key = app.code_hashing_secret(uow.tx.county());
    let daily_limit = CountyServices::load(uow.tx, &key)?.and_then(|services| services.carrier?.find_daily_limit());
    let has_first_alert = alert::has_unqueued_first_alert(uow.tx, id)?;
    let traffic = alert::count_recent_messages(uow.tx, id, uow.now)?;
    if let Some(until) = traffic.held_until(has_first_alert, daily_limit, uow.now) {
        return Ok(alert::postpone_unqueued_alerts(uow.tx, id, until)?);
    }

    let one = uow.get(one)?;
    let message = TextMessage { at_once: true, ..build_alert_sms(uow, app, zone, &phone, n, &one)? };
    let job = messages::enqueue(uow.tx, &message, uow.now, uow.chance)?;
    Ok(alert::mark_alerts_queued(uow.tx, id, Some(job), uow.now)?)
}

/// Escalates overdue dangers and queues the messages that are due. Safe to run twice, and in several processes.
pub fn escalate_dangers_and_queue_alerts(app: &App, county: &County) -> Result<()> {
    let now = app.now();
    let late = app.db().read_blocking(county.id, move |tx| danger::list_overdue(tx, now))?;
    if !late.is_empty() {
        let own = app.clone();
        let rules = Arc::new(app.db().read_blocking(county.id, move |tx| own.load_rules_uncached(tx))?);
        for id in late {
            let rules = Arc::clone(&rules);
            app.try_periodic_job_step(county, move |uow| Ok(danger::escalate_danger(uow, id, &rules)?))?;
        }
    }
    let now = app.now();
    for id in app.db().read_blocking(county.id, move |tx| alert::list_phones_with_due_alerts(tx, now))? {
        let (own, zone) = (app.clone(), App::county_time_zone(county));
        app.try_periodic_job_step(county, move |uow| queue_alerts(uow, &own, &zone, id))?;
    }
    Ok(())
}
