//! This module checks that a meeting's body may decide each matter on its agenda, and stores the authorisations
//! behind a resolution. `rules` are those in force at the meeting's place and date.

use app::Result;
use app::decide::competence::check_body_may_decide_matter;
use civic::decide::meeting::Meeting;
use civic::id::MatterId;
use civic::record::AuditVerb;
use civic::rules::{DecisionBody, RulesInForce};
use civic::time::Day;
use store::decide::competence;
use store::{Tx, UnitOfWork};

/// Runs `check_body_may_decide_matter` for each matter of the meeting.
pub(crate) fn check_body_may_decide_agenda(tx: &mut Tx<'_>, rules: &RulesInForce<'_>, meeting: &Meeting) -> Result<()> {
    meeting.matters.iter().try_for_each(|matter| check_body_may_decide_matter(tx, rules, meeting, *matter))
}

/// Copies the authorisations that let `body` pass a resolution on `day` into the prior steps, so that withdrawing them
/// later does not change the resolution's page.
pub(crate) fn record_authorisations_as_steps(
    uow: &mut UnitOfWork<'_, '_>,
    body: Option<DecisionBody>,
    matter: MatterId,
    day: Day,
) -> Result<()> {
    if !matches!(body, Some(DecisionBody::VillagersReps | DecisionBody::ResidentsReps)) {
        return Ok(());
    }
    let case = competence::load_context(uow.tx, matter)?;
    for one in case.covering_authorisations(day).unwrap_or_default() {
        if !case.steps.iter().any(|step| step.authorisation == Some(one.id)) {
            let step = one.to_decision_precondition(case.matter.id, uow.new_id(), uow.now);
            uow.insert(&step, AuditVerb::Create)?;
        }
    }
    Ok(())
}
