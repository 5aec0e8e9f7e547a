//! Sends a message inside WeChat, if its phone's account is linked there.

use super::{FailureKind, SendFailure};
use app::connections::wechat::{find_title_key, is_refusal_of_reader};
use app::connections::{CountyServices, ServiceError};
use app::{App, Lang};
use civic::operating::{OperatedPart, OperatingFault};
use civic::time::Day;
use std::time::Duration;
use store::UnauditedWriteReason;
use store::cipher::StoredSecretCipher;
use store::jobs::Job;
use store::messages::TextMessage;
use store::people::county::County;
use store::people::wechat_link;

/// A second attempt settles a first without an answer, since WeChat drops the repeat.
const ATTEMPTS_MAX: i64 = 2;

fn count_attempt(app: &App, county: &County, message: &TextMessage, error: Option<&ServiceError>, since: Day) {
    if error.is_some_and(is_refusal_of_reader) {
        return;
    }

    let part = OperatedPart::Wechat;
    let failure = message.weigh_failure();
    let fault = error.map(|error| OperatingFault { part, template: String::new(), problem: error.to_string(), since });

    let written = app.db().write_blocking(county.id, move |tx| {
        match &fault {
            Some(fault) => store::send_failure::count_failure(tx, fault, failure).map(drop)?,
            None => store::send_failure::reset_failures(tx, part, "")?,
        }
        Ok::<_, store::Error>(tx.commit_unaudited(UnauditedWriteReason::Job, ()))
    });
    if let Err(error) = written {
        tracing::warn!(%error, "the state of the WeChat account was not stored");
    }
}

/// `None` leaves the message to the carrier.
pub(crate) fn try_send(
    app: &App,
    county: &County,
    job: &Job,
    message: &TextMessage,
) -> Option<Result<(), SendFailure>> {
    let client = &*app.setup().services;
    let title = find_title_key(message)
        .filter(|_| job.attempts < ATTEMPTS_MAX && message.handover.is_none() && !client.list_origins().is_empty())?;
    let (key, phone) = (app.code_hashing_secret(county.id), message.to.clone());
    let read = app.db().read_blocking(county.id, move |tx| {
        let Some((account, sealed)) = wechat_link::find_by_phone(tx, &phone)? else { return Ok(None) };
        let openid = StoredSecretCipher::SERVICES.decrypt(&key, &account.to_string(), &sealed);
        CountyServices::load(tx, &key).map(|all| all?.wechat.zip(openid))
    });
    let (account, openid) = read.ok()?.filter(|(account, _)| !account.template.is_empty())?;
    let (w, today) = (app.locale(Lang::Zh), App::county_time_zone(county).local_day_of(app.now()));
    let things = [&w.t(title), message.parameters.get("place").unwrap_or(&county.name).as_str()];
    let sent = account.send_message(
        client,
        (&openid, &job.id.to_string()),
        message.parameters.get("to")?,
        (things, &w.format_full_day(&today)),
    );
    count_attempt(app, county, message, sent.as_ref().err(), today);

    match sent {
        // WeChat only accepts a message, and its reader may have blocked it. An answer is owed, so a text follows.
        Ok(()) if message.answer.is_some() => None,
        Ok(()) => Some(Ok(())),
        Err(error @ ServiceError::Unanswered(_)) if job.attempts == 0 => {
            Some(Err(SendFailure::new(FailureKind::NotKnown, format!("WeChat: {error}"))
                .with_pause(Some(Duration::from_secs(30)))))
        }
        Err(error) => {
            tracing::warn!(%error, "WeChat took no message, so it goes as a text message");
            None
        }
    }
}
