//! Counts each real text message for or against the county's carrier or gateway.

use super::{FailureKind, SendFailure};
use app::connections::templates::CarrierTemplate;
use app::message::OPERATING_FAULT_NOTICE;
use app::{App, Lang};
use civic::operating::{OperatedPart, OperatingFault};
use civic::time::Day;
use store::Tx;
use store::messages::{self, TextMessage};
use store::send_failure::{count_failure, reset_failures};

/// A visitor can cause a probe, so the county gets one a day at most.
const PROBE_WINDOW_MS: i64 = 86_400_000;

/// Without a `failure`, the message was delivered.
pub(crate) fn count_attempt(
    tx: &mut Tx<'_>,
    app: &App,
    message: &TextMessage,
    failure: Option<&SendFailure>,
    today: Day,
) -> store::Result<()> {
    let part = OperatedPart::Messages;
    let template = CarrierTemplate::find_for_message(message).map_or("", |template| template.name);
    let problem = match failure {
        None => return reset_failures(tx, part, template),
        Some(failure) if failure.kind == FailureKind::ReportAwaited => return Ok(()),
        Some(failure) => failure.problem.clone(),
    };

    let of_account = OperatingFault { part, template: String::new(), problem, since: today };
    let account = count_failure(tx, &of_account, message.weigh_failure())?;
    // Only another notice of a fault could end the fault of that template, and none comes once all is well.
    if message.is_alarm() && !message.is_danger_alert() {
        return Ok(());
    }

    let of_template = OperatingFault { template: template.to_owned(), ..of_account };
    let template = count_failure(tx, &of_template, message.weigh_failure())?;
    if (account.is_fault() || template.is_fault()) && !account.is_confirmed_fault() {
        queue_probe(tx, app, today)?;
        // The hourly alarm stays out of it, or a visitor could wake the duty phone all night.
        store::operating::mark_faults_of_part_as_told(tx, part)?;
    }
    Ok(())
}

/// Tells the county of a fault that only typed numbers show. If this message fails too, the fault is confirmed.
fn queue_probe(tx: &mut Tx<'_>, app: &App, today: Day) -> store::Result<()> {
    let Some(phone) = store::operating::find_phone_for_faults(tx, today)? else { return Ok(()) };
    if !store::limit::try_consume_attempt(tx, "probe:carrier", app.now(), PROBE_WINDOW_MS, 1)? {
        return Ok(());
    }

    let to = app.absolute_url_for_tx_county(tx, "/operator")?;
    let notice = OPERATING_FAULT_NOTICE.build_message(&app.locale(Lang::Zh), &phone, [&to]);
    messages::enqueue(tx, &notice, app.now(), &mut app.entropy()).map(drop)
}
