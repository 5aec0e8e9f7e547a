//! Localised text for a project's approval procedure: the cost limit, the state of each step, and the warning that a
//! larger job may have been split.

use app::Locale;
use civic::build::procedure::ProjectProcedureContext;
use civic::build::procedure::limit::CostLimitSource;
use civic::build::procedure::tender::TenderState;
use civic::money::Fen;
use web::parts::procedure::SuspectedProjectSplitting;

/// The cost limit of a matter, its basis, and how much of it other projects use.
pub(super) fn describe_cost_limit(procedure: &ProjectProcedureContext, w: &Locale) -> Vec<String> {
    let Some(limit) = procedure.limit else { return vec![w.t("procedure-limit-open")] };
    let mut said =
        vec![w.t2("procedure-limit", "money", w.format_money(&limit.most), "basis", w.enum_label(limit.basis))];
    said.extend((limit.basis != CostLimitSource::Named).then(|| w.t("procedure-limit-margin")));
    let others = procedure.other_projects_budget_total();
    said.extend((others > Fen::default()).then(|| w.t1("procedure-limit-others", "money", w.format_money(&others))));
    said
}

/// Describes the state of each of the project's procedure steps.
pub(crate) fn describe_step_states(procedure: &ProjectProcedureContext, w: &Locale) -> Vec<String> {
    let appraisal = procedure.appraisals.last();
    let appraisal = appraisal
        .map(|last| w.t2("appraisal-say", "money", w.format_money(&last.sum), "state", w.enum_label(last.state)));
    let tender = procedure.tender.as_ref().map(|one| {
        let bidder = one.chosen_offer().map_or("", |offer| offer.bidder.as_str());
        match (one.state, one.contract) {
            (_, Some(contract)) => w.t2("tender-say-signed", "bidder", bidder, "money", w.format_money(&contract.sum)),
            (TenderState::Chosen, None) => w.t1("tender-say-chosen", "bidder", bidder),
            _ => w.t2("tender-say-open", "n", one.valid_offers().count(), "least", one.least),
        }
    });
    let said: Vec<String> = appraisal.into_iter().chain(tender).collect();
    if said.is_empty() { vec![w.t("procedure-plain")] } else { said }
}

/// Formats the warning that the project may be one part of a split larger job.
pub(crate) fn format_project_splitting_warning(split: &SuspectedProjectSplitting, w: &Locale) -> String {
    w.t2("procedure-split", "n", split.parts.len(), "money", w.format_money(&split.total))
}
