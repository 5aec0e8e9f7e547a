//! Makes the promise that a yes to a need stands for.

use crate::{App, Lang, OrRefuse, Result};
use civic::decide::promise::source::PromiseTerms;
use civic::id::{NeedId, OrganisationId};
use civic::intake::need::{AdoptionDecision, NeedEntryPoint};
use civic::lifecycle::matter::{DISCUSSION_STATES, Matter};
use civic::lifecycle::result::RESULT_NAME_CHARS_MAX;
use civic::record::AuditVerb;
use civic::refusal::TextFieldError;
use civic::text::parse_optional_line;
use civic::time::Day;
use store::UnitOfWork;

pub struct Commitment<'a> {
    /// `None` is the village's committee.
    pub doer: Option<OrganisationId>,
    pub due: Option<Day>,
    pub is_done: bool,
    /// What now exists, as typed. It counts only with `is_done`.
    pub result_name: &'a str,
}

/// Call this after the answer is saved. A no or a private answer promises nothing.
pub fn promise_what_was_adopted(
    uow: &mut UnitOfWork<'_, '_>,
    app: &App,
    id: NeedId,
    matter: &Matter,
    commitment: &Commitment<'_>,
) -> Result<()> {
    let Commitment { doer, due, is_done, result_name } = *commitment;

    // An adopted idea becomes an option, which promises nothing yet.
    let need = uow.get(id)?;
    let says_yes = need.adoption == Some(AdoptionDecision::Adopted)
        && need.is_public()
        && matter.is_public()
        && need.door != NeedEntryPoint::Idea;
    // After a vote, the resolution's promise holds the duty.
    let is_undecided = matter.is_small || DISCUSSION_STATES.contains(&matter.plan);
    if due.is_none() && !(says_yes && is_undecided) {
        return Ok(());
    }

    let who = doer.map(|id| uow.get(id)).transpose()?.map(|one| one.name);
    let terms = PromiseTerms::from_need_answer(&need, matter, who, due, uow.today).refuse()?;
    let made = store::decide::promise::source::sync_promise_with_answer(uow, &terms, matter.id)?;

    if is_done {
        let own = uow.get(made.ok_or(civic::decide::promise::PromiseRefusal::DoneElsewhere).refuse()?)?;
        uow.update(
            &own.mark_done(&app.locale(Lang::Zh).t("promise-done-at-answer"), None, uow.today).refuse()?,
            AuditVerb::End,
        )?;

        let name = parse_optional_line(result_name, RESULT_NAME_CHARS_MAX)
            .map_err(TextFieldError::for_field("result_name"))
            .refuse()?;
        uow.follow_matter(matter.id, |living| Some(living.with_result_name(name)))?;
    }
    Ok(())
}
