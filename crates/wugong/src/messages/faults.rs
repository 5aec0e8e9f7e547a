//! Counts each real text message for or against the county's carrier or gateway.

use super::{FailureKind, SendFailure};
use app::connections::templates::CarrierTemplate;
use app::message::OPERATING_FAULT_NOTICE;
use app::{App, Lang};
use civic::id::JobId;
use civic::operating::{OperatedPart, OperatingFault};
use civic::send_failure::is_cleared_by_delivery;
use civic::time::Day;
use store::Tx;
use store::intake::danger::alert;
use store::messages::{self, TextMessage};
use store::send_failure::{
    count_failure, find_last_deliveries, load_consecutive_failures, note_delivery, reset_failures,
};

/// A visitor can cause a probe, so the county gets one a day at most.
const PROBE_WINDOW_MS: i64 = 86_400_000;

/// Without a `failure`, the message was delivered.
pub(crate) fn count_attempt(
    tx: &mut Tx<'_>,
    app: &App,
    job: JobId,
    message: &TextMessage,
    failure: Option<&SendFailure>,
    today: Day,
) -> store::Result<()> {
    let part = OperatedPart::Messages;
    let template = CarrierTemplate::find_for_message(message).map_or("", |template| template.name);
    let sent = message.handover.as_ref().map(|handover| handover.at);
    let Some(failure) = failure else {
        sent.map_or(Ok(()), |sent| note_delivery(tx, template, sent))?;
        return reset_failures(tx, part, template);
    };

    let is_silent = matches!(failure.kind, FailureKind::Held | FailureKind::NeverReported);
    let (is_account_cleared, is_template_cleared) = match sent {
        _ if failure.kind == FailureKind::ReportAwaited => return Ok(()),
        Some(sent) if is_silent || failure.kind == FailureKind::Undelivered => {
            // A repeat goes to a phone that has failed before, so it is judged with its danger's first alerts.
            let sent = alert::find_danger_begin(tx, job)?.unwrap_or(sent);
            let (of_account, of_template) = find_last_deliveries(tx, template)?;
            (is_cleared_by_delivery(sent, of_account), is_cleared_by_delivery(sent, of_template))
        }
        _ => (false, false),
    };

    let weighed = if is_silent { message.weigh_failure().weigh_as_silence() } else { message.weigh_failure() };
    let of_account = OperatingFault { part, template: String::new(), problem: failure.problem.clone(), since: today };
    let mut is_fault = !is_account_cleared && count_failure(tx, &of_account, weighed)?.is_fault();

    // Only another notice of a fault could end the fault of that template, and none comes once all is well.
    if message.is_alarm() && !message.is_danger_alert() {
        return Ok(());
    }

    // A network reports a template that it blocks, so silence says nothing about the template.
    if !is_silent && !is_template_cleared {
        let of_template = OperatingFault { template: template.to_owned(), ..of_account };
        is_fault |= count_failure(tx, &of_template, weighed)?.is_fault();
    }

    if is_fault && !load_consecutive_failures(tx, part, "")?.is_confirmed_fault() {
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
