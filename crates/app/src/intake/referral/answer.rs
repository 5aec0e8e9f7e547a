//! Records an organisation's answer to a need or a fault report, and sends it to each resident who asked for a text
//! message.

use crate::intake::need::refusals_to_error;
use crate::message::{PRIVATE_NEED_ANSWERED, PUBLIC_NEED_ANSWERED};
use crate::{App, Lang, Locale, Result};
use civic::id::NeedId;
use civic::intake::answer::ReplyChannel;
use civic::intake::need::{AnswerForm, Need, NeedRefusal};
use civic::intake::referral::HandlingParty;
use civic::lifecycle::matter::Matter;
use civic::manage::inspection::Inspection;
use civic::people::place::find_village;
use civic::record::AuditVerb;
use civic::time::Day;
use store::UnitOfWork;
use store::intake::referral;
use store::messages::{self, TextMessage};
use store::people::place;

/// Maximum characters of an answer quoted in a text message; the receipt (slip) page shows the rest.
const SMS_QUOTE_CHARS_MAX: usize = 120;

/// Builds the text message for an answer. Quotes only a public answer, because other people may read the phone.
fn build_answer_message(
    need: &Need,
    living: &Matter,
    sender: &str,
    w: &Locale,
    phone: &str,
    to: &str,
    today: Day,
) -> TextMessage {
    let day = w.format_day(&need.raised, &today);
    let reply = need.reply.as_deref().filter(|_| living.is_public()).unwrap_or_default();
    if reply.is_empty() {
        return PRIVATE_NEED_ANSWERED.build_message(w, phone, [sender, &day, to]);
    }
    let short = civic::text::truncate(reply, SMS_QUOTE_CHARS_MAX);
    PUBLIC_NEED_ANSWERED.build_message(w, phone, [sender, &day, &short, to])
}

/// Answers the need, queues the text messages, and returns the surviving matter. The caller must authorise the request.
pub fn answer_need_and_notify(
    uow: &mut UnitOfWork<'_, '_>,
    app: &App,
    by: HandlingParty,
    id: NeedId,
    form: &AnswerForm<'_>,
) -> Result<Matter> {
    let done = referral::answer_need_as_handler(uow, by, id, form)?.map_err(|faults| refusals_to_error(&faults))?;
    for (need, _) in &done.needs {
        crate::intake::need::check_handler_is_not_named(uow, need)?;
    }
    // The resident's language is not known, so use Chinese.
    let zh = app.locale(Lang::Zh);
    for (need, one) in &done.needs {
        let (ReplyChannel::Sms, Some(phone)) = (one.channel, &need.phone) else { continue };
        let ancestors = place::ancestors(uow.tx, need.place)?;
        let sender = match by {
            HandlingParty::COMMITTEE => {
                find_village(&ancestors).map(|village| village.name.clone()).unwrap_or_default()
            }
            HandlingParty::Desk(desk) => crate::intake::complaint::format_office_name(desk, &ancestors, &zh),
            HandlingParty::Organisation(office) => uow.get(office)?.name,
        };
        let to = app.absolute_url_for_tx_county(uow.tx, &format!("/s/{}", need.code.to_digit_string()))?;
        let text = build_answer_message(need, &done.matter, &sender, &zh, phone, &to, uow.today);
        messages::enqueue(uow.tx, &TextMessage { answer: Some(one.id), ..text }, uow.now, uow.chance)?;
    }
    Ok(done.matter)
}

/// Saves an answered or settled fault. The facility returns to service once its last fault is settled.
pub fn save_fault_report_answer(
    uow: &mut UnitOfWork<'_, '_>,
    by: HandlingParty,
    after: &Inspection,
    verb: AuditVerb,
) -> Result<()> {
    let words = after.words.as_deref().unwrap_or_default();
    crate::intake::need::check_text_does_not_name_handler(uow, words)?;
    // Free words beside "repaired" could dismiss the report all the same.
    let is_repair = after.state == civic::manage::inspection::InspectionState::Mended;
    let is_plain_repair = is_repair
        && after
            .answer
            .as_deref()
            .is_some_and(|text| text.trim_start_matches("已经").trim_end_matches('。') == "修好了");
    if !is_plain_repair && crate::intake::need::is_account_named_in_text(uow.tx, uow.actor.account, words, uow.today)? {
        let refusal = if is_repair { NeedRefusal::OwnWordsOnFault } else { NeedRefusal::TitleNamedInFault };
        return Err(crate::Error::refused(&refusal));
    }
    uow.update(after, verb)?;
    referral::record_answering_handler(uow, referral::TicketId::Fault(after.id), by)?;

    if let Some(id) = after.matter {
        uow.touch_matter_last_activity(id)?;
    }
    Ok(())
}
