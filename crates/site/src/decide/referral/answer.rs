//! Answers a need or a fault in the name of a body, and sends the answer to each raiser who asked for a text message.

use crate::decide::need::told;
use crate::frame::{App, Lang, Result, W};
use crate::message::{ANSWER, ANSWER_READY};
use civic::decide::answer::ReplyChannel;
use civic::decide::matter::Matter;
use civic::decide::need::{AnswerForm, Need};
use civic::decide::referral::Party;
use civic::id::NeedId;
use civic::manage::inspection::Inspection;
use civic::people::place::village_of;
use civic::record::Verb;
use civic::time::Day;
use store::Deed;
use store::decide::referral;
use store::messages::{self, Message};
use store::people::place;

/// Characters of an answer that go into a text message; the rest stands under the code.
const MESSAGE_MAX: usize = 120;

/// The message with an answer. It quotes only a public answer, because other people may read the phone.
fn message(need: &Need, living: &Matter, sender: &str, w: &W, phone: &str, to: &str, today: Day) -> Message {
    let day = w.day(&need.raised, &today);
    let reply = need.reply.as_deref().filter(|_| living.is_public()).unwrap_or_default();
    if reply.is_empty() {
        return ANSWER_READY.fill(w, phone, [sender, &day, to]);
    }
    let short: String = reply.chars().take(MESSAGE_MAX).collect();
    let short = if short.len() < reply.len() { format!("{short}…") } else { short };
    ANSWER.fill(w, phone, [sender, &day, &short, to])
}

/// Runs [`referral::answer_as`], queues the text messages, and returns the living matter. The caller guards it.
pub(crate) fn answer_as(
    deed: &mut Deed<'_, '_>,
    app: &App,
    by: Party,
    id: NeedId,
    form: &AnswerForm<'_>,
) -> Result<Matter> {
    let done = referral::answer_as(deed, by, id, form)?.map_err(|faults| told(&faults))?;
    // The raiser's language is not known.
    let zh = app.words(Lang::Zh);
    for (need, one) in &done.needs {
        let (ReplyChannel::Sms, Some(phone)) = (one.channel, &need.phone) else { continue };
        let line = place::line(deed.tx, need.place)?;
        let sender = match by {
            Party::COMMITTEE => village_of(&line).map(|village| village.name.clone()).unwrap_or_default(),
            Party::Desk(desk) => crate::decide::complaint::office(desk, &line, &zh),
            Party::Organisation(office) => deed.get(office)?.name,
        };
        let to = app.address_in(deed.tx, &format!("/s/{}", need.code.digits()))?;
        let text = message(need, &done.matter, &sender, &zh, phone, &to, deed.today);
        messages::send(deed.tx, &Message { answer: Some(one.id), ..text }, deed.now, deed.chance)?;
    }
    Ok(done.matter)
}

/// Writes an answered or settled fault. The facility is in service again after its last fault.
pub(crate) fn answer_fault(deed: &mut Deed<'_, '_>, by: Party, after: &Inspection, verb: Verb) -> Result<()> {
    deed.change(after, verb)?;
    referral::answered(deed, referral::About::Fault(after.id), by)?;
    let facility = deed.get(after.facility)?;
    let left = store::manage::inspection::waiting(deed.tx, facility.id)?;
    deed.apply(&civic::effect::fault_settled(&facility, left))?;
    if let Some(id) = after.matter {
        deed.moved(id)?;
    }
    Ok(())
}
