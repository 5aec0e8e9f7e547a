//! Saves what became of a need: its triage, its answer and its promise, in one step.

use crate::intake::need::{
    allocate_public_number, check_handler_is_not_named, find_danger_words, is_account_named, refusals_to_error,
};
use crate::intake::proposal::check_triage_keeps_proposal;
use crate::intake::referral::answer::answer_need_and_notify;
use crate::intake::referral::commitment::{Commitment, promise_what_was_adopted};
use crate::{App, Error, Lang, OrRefuse, Result};
use civic::decide::promise::PromiseRefusal;
use civic::id::{NeedId, PlaceId};
use civic::intake::need::{
    AdoptionDecision, AnswerForm, Need, NeedEntryPoint, NeedOutcome, NeedRefusal, NeedState, PriorityReason,
    REPLY_CHARS_MAX, TriageDecision, TriageForm, triage_need,
};
use civic::intake::referral::{HandlingParty, TicketId};
use civic::lifecycle::matter::{Category, Matter};
use civic::lifecycle::status::Phase;
use civic::record::AuditVerb;
use civic::refusal::TextFieldError;
use civic::text;
use civic::time::Day;
use civic::token::StrEnum;
use store::UnitOfWork;
use store::people::{place, responsibility};

/// How a need is filed. Only a public one needs more than its categories.
#[derive(Clone, Debug, Default)]
pub struct Filing {
    pub title: String,
    /// Empty for the title.
    pub public_text: String,
    /// `None` for the need's own place.
    pub place: Option<PlaceId>,
    pub categories: Vec<Category>,
    pub pressing: Vec<PriorityReason>,
}

#[derive(Clone, Debug)]
pub struct OutcomeForm {
    pub outcome: NeedOutcome,
    /// `None` if the handler did not say. Only a refusal insists on it.
    pub is_own_affair: Option<bool>,
    /// The answer, or the reason for a refusal. Public work can do without.
    pub reply: String,
    pub filing: Filing,
    /// The organisation that does the work, by its name. Empty for the office that holds the need, or else the committee.
    pub doer: String,
    pub due: Option<Day>,
    pub is_done: bool,
    pub result_name: String,
    /// The handler read the need's words of danger, and found none.
    pub is_safe: bool,
}

/// Gives a need that was just merged the answer that `into` has already. `false` if it needs one of its own: a fault may
/// have come back after the work, somebody else may be waiting, or it speaks of a danger.
pub fn repeat_answer(uow: &mut UnitOfWork<'_, '_>, app: &App, id: NeedId, into: &Matter) -> Result<bool> {
    let need = uow.get(id)?;
    let mut siblings = store::intake::need::list_by_matter(uow.tx, into.id)?;
    siblings.retain(|sibling| sibling.id != id);

    let is_over = into.is_work_done() || !into.status.phase.is_open();
    let is_dangerous =
        need.door == NeedEntryPoint::Danger || need.what.as_deref().and_then(find_danger_words).is_some();
    if !need.is_open() || is_over || is_dangerous || siblings.iter().any(Need::is_open) {
        return Ok(false);
    }

    let Some(earlier) = siblings.iter().rfind(|sibling| sibling.is_public() && sibling.reply.is_some()) else {
        return Ok(false);
    };
    let answer = AnswerForm {
        reply: earlier.reply.as_deref().unwrap_or_default(),
        adoption: earlier.adoption,
        reason: earlier.reason.as_deref().unwrap_or_default(),
    };
    answer_need_and_notify(uow, app, HandlingParty::COMMITTEE, id, &answer).map(|_| true)
}

/// Takes back the answers that only said that the work had ended.
fn reopen_needs(uow: &mut UnitOfWork<'_, '_>, app: &App, id: civic::id::MatterId) -> Result<()> {
    let endings = ["need-work-completed", "need-work-stopped"].map(|key| app.locale(Lang::Zh).t(key));
    let mut needs = store::intake::need::list_by_matter(uow.tx, id)?;
    needs.retain(|need| need.reply.as_ref().is_some_and(|reply| endings.contains(reply)));
    if needs.is_empty() {
        return Ok(());
    }

    let living = uow.get(id)?;
    for need in needs {
        // Unlike a typed yes, this answer has made no promise that would hold it.
        uow.follow(&need, |need| Need { adoption: None, ..need.clone() }.undo_answer(&living).ok())?;
    }

    let needs = store::intake::need::list_by_matter(uow.tx, id)?;
    uow.follow_matter(id, |matter| matter.undo_answer(&needs))?;
    Ok(uow.derive_stages()?)
}

/// Answers the needs that still wait when their work has ended, so that their raisers hear of it.
/// They wait again if that end is taken back.
///
/// A danger, a need that another office holds and one that names the writer keep their task.
pub fn let_needs_follow_works(uow: &mut UnitOfWork<'_, '_>, app: &App) -> Result<()> {
    let Some(account) = uow.actor.account.filter(|_| uow.actor.role.is_some()) else { return Ok(()) };

    'works: for id in std::mem::take(&mut uow.turned_works) {
        if uow.get(id)?.status.phase.is_open() {
            // After a merge or new work, it stays true that the work had ended.
            if uow.written_audit_entries().iter().any(|(noun, ..)| *noun == civic::record::EntityKind::Revision) {
                reopen_needs(uow, app, id)?;
            }
            continue;
        }

        let mut waiting = store::intake::need::list_by_matter(uow.tx, id)?;
        waiting.retain(Need::is_open);
        let Some(first) = waiting.first() else { continue };

        for need in &waiting {
            let ticket = store::intake::referral::load_ticket(uow.tx, TicketId::Need(need.id))?;
            let is_ordinary = need.is_public() && need.door == NeedEntryPoint::Need && ticket.organisation().is_none();
            if !is_ordinary || is_account_named(uow.tx, account, need, uow.today)? {
                continue 'works;
            }
        }

        // Work that was stopped had been taken up, so neither end is a refusal.
        let is_completed = uow.get(id)?.status.phase == Phase::Completed;
        let reply = app.locale(Lang::Zh).t(if is_completed { "need-work-completed" } else { "need-work-stopped" });
        let answer = AnswerForm { reply: &reply, adoption: Some(AdoptionDecision::Adopted), reason: "" };
        answer_need_and_notify(uow, app, HandlingParty::COMMITTEE, first.id, &answer)?;
        uow.derive_stages()?;
    }
    Ok(())
}

/// Triages a need that is not public yet, and returns it. One that was answered in private begins anew.
pub fn file_need(uow: &mut UnitOfWork<'_, '_>, need: &Need, sorting: TriageDecision, filing: &Filing) -> Result<Need> {
    let (need, own) = need.undo_household_triage(&uow.get(need.matter)?);
    let comes_back = own.private_number.clone();

    let kind = own.kind;
    let own = match filing.place.filter(|_| sorting.is_public()) {
        Some(at) => own.with_place_and_kind(place::get_answering(uow.tx, at)?, kind),
        None => own,
    };
    let number = match &comes_back {
        None if sorting.is_public() => {
            let ancestors = place::ancestors(uow.tx, own.place)?;
            allocate_public_number(uow.tx, &ancestors, uow.today)?
        }
        former => former.clone(),
    };

    let form = TriageForm {
        sorting,
        title: &filing.title,
        public_text: if filing.public_text.trim().is_empty() { &filing.title } else { &filing.public_text },
        categories: &filing.categories,
        pressing: &filing.pressing,
        owner: uow.actor.account.ok_or(Error::SignIn)?,
        referred_to: "",
        handed: None,
    };
    let (need, own) = triage_need(&need, &own, &form, number, uow.today).map_err(|mut faults| {
        // The missing title is the cause. The text only copies it.
        let is_copy = |fault: &NeedRefusal| civic::refusal::Refuse::field(fault) == Some("public_text");
        faults.retain(|fault| !(filing.public_text.trim().is_empty() && is_copy(fault)));
        refusals_to_error(&faults)
    })?;
    check_triage_keeps_proposal(uow.tx, &need, &own)?;

    let own = uow.update(&own, AuditVerb::Sort)?;
    let need = uow.update(&need, AuditVerb::Sort)?;
    if comes_back.is_some() {
        store::decide::promise::source::sync_promises_with_matter(uow, &own, AuditVerb::Change)?;
    }
    store::decide::point::fill_text_from_need(uow, &need)?;
    Ok(need)
}

/// A need that is filed as a danger stays listed.
fn check_danger_words(need: &Need, due: Option<Day>, is_safe: bool) -> Result<()> {
    let has_words = need.door != NeedEntryPoint::Danger && need.what.as_deref().and_then(find_danger_words).is_some();

    civic::intake::need::check_danger_is_settled(has_words, due, is_safe).refuse()
}

/// A case in mediation or in the legal channel has no outcome in the village, only a reply. The caller authorises it.
pub fn answer_confidential_case(
    uow: &mut UnitOfWork<'_, '_>,
    app: &App,
    id: NeedId,
    reply: &str,
    is_safe: bool,
) -> Result<()> {
    check_danger_words(&uow.get(id)?, None, is_safe)?;

    let answer = AnswerForm { reply, adoption: None, reason: "" };
    answer_need_and_notify(uow, app, HandlingParty::COMMITTEE, id, &answer).map(drop)
}

/// The committee's choice for an open need. The caller authorises it.
pub fn decide_need(uow: &mut UnitOfWork<'_, '_>, app: &App, id: NeedId, form: &OutcomeForm) -> Result<()> {
    let need = store::intake::need::get_excluding_complaints(uow.tx, id)?;
    check_handler_is_not_named(uow, &need)?;

    let living = store::lifecycle::matter::get_following_merge(uow.tx, need.matter)?;
    let choose = |is_own_affair| need.choose_sorting(&living, form.outcome, is_own_affair);
    let is_unanswered = form.outcome == NeedOutcome::Refused && form.is_own_affair.is_none();
    if is_unanswered && choose(true).is_ok() && super::proposal::find_live_proposal(uow.tx, &need)?.is_none() {
        return Err(Error::invalid("needs-own-affair-missing", Some("own_affair")));
    }

    let sorting = choose(form.is_own_affair.unwrap_or_default()).refuse()?;
    let is_discussed = form.outcome == NeedOutcome::Discuss;
    if is_discussed && form.due.is_some() {
        return Err(PromiseRefusal::OnlyDiscussed).refuse();
    }
    check_danger_words(&need, form.due, form.is_safe)?;

    let reply = text::parse_optional_multiline_text(&form.reply, REPLY_CHARS_MAX)
        .map_err(|error| NeedRefusal::Text(TextFieldError::for_field("reply")(error)))
        .refuse()?;
    let says = || app.locale(Lang::Zh).t(&format!("need-outcome-says-{}", form.outcome.as_str()));
    let (reply, reason) = match (form.outcome, reply) {
        (NeedOutcome::Answered, None) => return Err(Error::invalid("needs-reply-missing", Some("reply"))),
        (NeedOutcome::Refused, None) => return Err(Error::invalid("refusal-need-reason-missing", Some("reply"))),
        (NeedOutcome::Refused, Some(reason)) => (says(), reason),
        (_, reply) => (reply.unwrap_or_else(says), String::new()),
    };

    match need.state {
        NeedState::Merged => {}
        NeedState::Sorted if need.is_public() == sorting.is_public() => {
            uow.follow(&need, |need| Some(need.with_sorting(sorting)))?;
        }
        _ => drop(file_need(uow, &need, sorting, &form.filing)?),
    }

    let office = store::intake::referral::load_ticket(uow.tx, TicketId::Need(id))?.organisation();
    let answer = AnswerForm { reply: &reply, adoption: form.outcome.adoption(), reason: &reason };
    let matter = answer_need_and_notify(uow, app, HandlingParty::COMMITTEE, id, &answer)?;
    if is_discussed {
        return Ok(());
    }

    let doer = match form.doer.as_str() {
        "" => office,
        name => responsibility::find_doer(uow.tx, matter.place, name)?.map(|organisation| organisation.id),
    };
    let is_done = form.is_done && form.outcome == NeedOutcome::WillDo;
    promise_what_was_adopted(
        uow,
        app,
        id,
        &matter,
        &Commitment { doer, due: form.due, is_done, result_name: &form.result_name },
    )
}
