//! Sends through a county's own carrier. A message is done when its delivery is reported. Carriers do not drop
//! repeats, so after a doubtful attempt the worker asks, and sends again only what the carrier does not list.

use super::{FailureKind, MessageTransport, SendFailure};
use app::App;
use app::connections::ServiceError;
use app::connections::carrier::{CarrierAccount, CarrierCall, DeliveryReport};
use civic::id::{CountyId, JobId};
use std::time::Duration;
use store::UnauditedWriteReason;
use store::intake::danger::alert;
use store::messages::{Handover, TextMessage};

/// A carrier's list can lag behind what it accepted.
const LISTING_SECONDS: i64 = 120;
/// Without a report for this long, an alert goes to the next number.
const ALERT_REPORT_SECONDS: i64 = 180;
/// The pause between two questions about a held alert grows up to this, so that its attempts last `REPORT_SECONDS`.
const HELD_PAUSE_SECONDS_MAX: u64 = 15 * 60;
/// After this long an alert is repeated, and any other message goes to a person. The job itself ends after a day.
const REPORT_SECONDS: i64 = 8 * 3600;
const NO_REPORT: &str = "no delivery report came";

pub(super) struct CarrierTransport {
    pub app: App,
    pub county: CountyId,
    /// `None` if it cannot be decrypted.
    pub account: Option<CarrierAccount>,
}

fn await_report(message: &TextMessage) -> SendFailure {
    SendFailure::new(FailureKind::ReportAwaited, String::new())
        .with_pause(Some(Duration::from_secs(if message.at_once { 5 } else { 30 })))
}

fn await_held_alert(waited_seconds: i64) -> SendFailure {
    let pause = (waited_seconds.unsigned_abs() / 4).min(HELD_PAUSE_SECONDS_MAX);
    SendFailure::new(FailureKind::Held, NO_REPORT.to_owned()).with_pause(Some(Duration::from_secs(pause)))
}

impl CarrierTransport {
    fn save_handover(&self, id: JobId, message: &TextMessage, handover: Option<Handover>) -> Result<(), SendFailure> {
        let is_accepted = handover.as_ref().is_some_and(|handover| handover.serial.is_some());
        let message = TextMessage { handover, ..message.clone() };

        let saved = self.app.db().write_blocking(self.county, move |tx| {
            if is_accepted && message.is_danger_alert() {
                alert::mark_accepted(tx, id)?;
            }
            store::messages::update(tx, id, &message).map(|()| tx.commit_unaudited(UnauditedWriteReason::Job, ()))
        });
        saved.map_err(|error| error.to_string().into())
    }
}

impl MessageTransport for CarrierTransport {
    fn send(&self, id: JobId, message: &TextMessage) -> Result<(), SendFailure> {
        let account = self.account.as_ref().ok_or_else(|| {
            "the county's services cannot be decrypted; set them again at /operator/services".to_owned()
        })?;
        let (call, now) =
            (CarrierCall { client: &*self.app.setup().services, account, id: id.to_string(), message }, self.app.now());
        if let Some(sent) = &message.handover {
            let waited_seconds = (now.millis() - sent.at.millis()) / 1000;
            return match call.fetch_report(sent, now, &mut self.app.entropy()) {
                Ok(DeliveryReport::Delivered) => Ok(()),
                Ok(DeliveryReport::Failed(why)) => {
                    Err(SendFailure::new(FailureKind::Undelivered, format!("the phone's network {why}")))
                }
                Ok(DeliveryReport::Unknown) if now >= sent.at.plus_seconds(LISTING_SECONDS) => {
                    self.save_handover(id, message, None).and(Err("the carrier did not get it".to_owned().into()))
                }
                _ if waited_seconds >= REPORT_SECONDS => {
                    Err(SendFailure::new(FailureKind::NeverReported, NO_REPORT.to_owned()))
                }
                _ if message.is_danger_alert() && waited_seconds >= ALERT_REPORT_SECONDS => {
                    Err(await_held_alert(waited_seconds))
                }
                Ok(_) => Err(await_report(message)),
                Err(error) => Err(SendFailure::new(FailureKind::ReportAwaited, format!("delivery report: {error}"))),
            };
        }
        self.save_handover(id, message, Some(Handover { at: now, serial: None }))?;
        let error = match call.send(now, &mut self.app.entropy()) {
            Ok(serial) => {
                return self
                    .save_handover(id, message, Some(Handover { at: now, serial: Some(serial) }))
                    .and(Err(await_report(message)));
            }
            Err(error) => error,
        };
        let problem = format!("{}: {error}", account.carrier.host());
        let failure = match error {
            ServiceError::Unanswered(_) => return Err(SendFailure::new(FailureKind::NotKnown, problem)),
            ServiceError::Refused(_) => SendFailure::refused(problem),
            ServiceError::Unreached(_) => problem.into(),
        };

        self.save_handover(id, message, None).and(Err(failure))
    }
}
