//! The approval procedure of a project. Its budget must stay within the decided limit, and the budget's size determines
//! which offices must approve and how many offers are needed.
//!
//! Publishing a plan or raising its budget creates the steps that the thresholds in force that day require. The works
//! may begin once those steps are done. A project published without thresholds has no such steps. See
//! `docs/reference/procedure.md`.

pub mod appraisal;
pub mod limit;
pub mod split;
pub mod tender;

use super::project::{Project, ProjectState};
use crate::id::ProjectId;
use crate::money::{Fen, sum_amounts};
use crate::refusal::TextFieldError;
use crate::refusals;
use crate::rules::thresholds::{ProjectCostThresholds, RequiredApprovalSteps};
use crate::rules::{RuleRef, ValueWithRuleRef};
use crate::time::Day;
use appraisal::{Appraisal, AppraisalRequest, AppraisalState};
use limit::CostLimit;
use tender::Tender;

/// The maximum length of a reason or opinion, in characters.
pub const PROCEDURE_TEXT_CHARS_MAX: usize = 500;
/// The maximum number of appraisals per project.
pub const APPRAISALS_MAX: usize = 30;

refusals! {
    /// Why a project's budget total is rejected, or its works may not begin.
    pub enum ProcedureRefusal {
        Overturned => Conflict("project-overturned"),
        /// The matter's projects would cost more than was decided.
        Above { total: Fen, most: Fen } => Conflict("refusal-procedure-above").values(total, most),
        /// The budget would no longer cover the signed contract.
        BelowContract { sum: Fen } => Conflict("refusal-procedure-below-contract").values(sum),
        /// The works are under way, and the township or county has not approved the larger budget.
        AskFirst { sum: Fen, rule: RuleRef } => Conflict("refusal-procedure-ask-first").values(sum).rule(rule),
        /// No approval covers the budget.
        Unapproved { sum: Fen } => Conflict("refusal-procedure-unapproved").values(sum),
        /// The tender has not ended in a contract.
        NoContract => Conflict("refusal-procedure-no-contract"),
        /// The works would begin before their approval or their contract.
        TooEarly { day: Day } => Invalid("refusal-project-too-early").field("day").values(day),
        /// The project is not published, or its works are over.
        State { state: ProjectState } => Conflict("refusal-project-state").values(state),
        /// The requested sum is not a valid amount, or is below the budget.
        Sum { least: Fen } => Invalid("refusal-procedure-sum").field("sum").values(least),
        /// The requested budget total needs no approval, or is already approved.
        NotNeeded => Conflict("refusal-procedure-not-needed").field("sum"),
        /// The project already has `APPRAISALS_MAX` appraisals.
        Full => Conflict("refusal-procedure-full").values(max = APPRAISALS_MAX),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
    }
}

/// The data that decides which approvals and tender a project needs.
#[derive(Clone, Debug, Default)]
pub struct ProjectProcedureContext {
    /// The cost limit for all projects of the matter together; `None` until a resolution or a first budget sets one.
    pub limit: Option<CostLimit>,
    /// Whether any resolution of the matter, valid or not, states a sum.
    pub named: bool,
    /// What the stopped ones among `others` cost, where that is known.
    pub stopped_costs: Vec<(ProjectId, Fen)>,
    /// The other published projects of the matter.
    pub others: Vec<Project>,
    /// The project's appraisals, oldest first.
    pub appraisals: Vec<Appraisal>,
    pub tender: Option<Tender>,
}

/// The steps that a new or larger budget requires.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequiredProcedureSteps {
    pub appraisal: Option<AppraisalRequest>,
    /// The minimum number of offers, and the rule that requires them.
    pub tender: Option<ValueWithRuleRef<u16>>,
}

/// Whether a project's budget counts as spent or committed. A project abandoned before its works began costs nothing.
pub const fn is_budget_committed(project: &Project) -> bool {
    project.is_public() && (project.begun_on.is_some() || !matches!(project.state, ProjectState::Stopped))
}

impl ProjectProcedureContext {
    /// What another project takes of the matter's sum. Stopped works count by their cost.
    fn committed_sum(&self, one: &Project) -> Fen {
        let cost = self.stopped_costs.iter().find(|(id, _)| *id == one.id).map(|(_, cost)| *cost);
        cost.or_else(|| is_budget_committed(one).then(|| one.budget.total_money())).unwrap_or_default()
    }

    /// The total budget of the matter's other projects.
    pub fn other_projects_budget_total(&self) -> Fen {
        sum_amounts(self.others.iter().map(|one| self.committed_sum(one)))
    }

    /// Checks that a budget of `sum` and the other projects stay within the limit.
    pub fn check_within_limit(&self, sum: Fen) -> Result<(), ProcedureRefusal> {
        let all = sum_amounts([sum, self.other_projects_budget_total()]);
        match self.limit {
            Some(limit) if all > limit.most => Err(ProcedureRefusal::Above { total: all, most: limit.most }),
            _ => Ok(()),
        }
    }

    /// Returns `sum` plus the budgets of the matter's other projects published near the day `on`. The cost thresholds
    /// for approval and tendering apply to this total.
    pub fn sum_with_projects_near_date(&self, sum: Fen, on: Day, rule: &ProjectCostThresholds) -> Fen {
        let near =
            |one: &&Project| one.published_on.is_some_and(|day| split::are_within_cost_merge_window(day, on, rule));
        sum_amounts(self.others.iter().filter(near).map(|one| self.committed_sum(one)).chain([sum]))
    }

    /// Finds the earliest approval that covers `sum`. If `county` is true, only a county approval counts.
    pub fn find_approval_covering_sum(&self, sum: Fen, county: bool) -> Option<&Appraisal> {
        let covers = |one: &&Appraisal| one.sum >= sum && (one.needs_county || !county);
        self.appraisals.iter().filter(|one| one.state == AppraisalState::Approved).find(covers)
    }

    /// The approvals and tender that a budget of `sum` requires. If a budget passes the tender threshold after the
    /// works began, it is too late for offers, so the township reviews it instead.
    fn required_steps_for_sum(
        &self,
        project: &Project,
        sum: Fen,
        rule: &ProjectCostThresholds,
        today: Day,
    ) -> RequiredApprovalSteps {
        let steps = rule.required_steps_for_amount(self.sum_with_projects_near_date(
            sum,
            project.published_on.unwrap_or(today),
            rule,
        ));
        let (untendered, begun) = (steps.tender && self.tender.is_none(), project.begun_on.is_some());
        let township = steps.township || (untendered && begun) || !self.appraisals.is_empty();
        RequiredApprovalSteps { township, county: steps.county, tender: untendered && !begun }
    }

    /// Checks the change from `before` to `after` (a publication or a change order) and returns the steps it requires.
    /// A budget that does not rise requires nothing new, so a project that predates these rules continues as it is.
    pub fn required_steps_for_budget_change(
        &self,
        before: &Project,
        after: &Project,
        rule: Option<&ValueWithRuleRef<ProjectCostThresholds>>,
        today: Day,
    ) -> Result<RequiredProcedureSteps, ProcedureRefusal> {
        let sum = after.budget.total_money();
        if let Some(contract) = self.tender.as_ref().and_then(|one| one.contract).filter(|one| one.sum > sum) {
            return Err(ProcedureRefusal::BelowContract { sum: contract.sum });
        }
        if sum <= if before.is_public() { before.budget.total_money() } else { Fen::default() } {
            return Ok(RequiredProcedureSteps::default());
        }
        self.check_within_limit(sum)?;
        if before.is_public() && before.ground.is_overturned() {
            return Err(ProcedureRefusal::Overturned);
        }
        let Some(ValueWithRuleRef { value, rule }) = rule else { return Ok(RequiredProcedureSteps::default()) };
        let steps = self.required_steps_for_sum(after, sum, value, today);
        let asks = steps.township && self.find_approval_covering_sum(sum, steps.county).is_none();
        if asks && after.begun_on.is_some() {
            return Err(ProcedureRefusal::AskFirst { sum, rule: rule.clone() });
        }
        if asks && self.appraisals.len() >= APPRAISALS_MAX {
            return Err(ProcedureRefusal::Full);
        }
        Ok(RequiredProcedureSteps {
            appraisal: asks.then(|| AppraisalRequest {
                sum,
                needs_county: steps.county,
                rule: rule.clone(),
                reason: None,
            }),
            tender: steps.tender.then(|| ValueWithRuleRef { value: value.offers, rule: rule.clone() }),
        })
    }

    /// Whether the committee may need to call `request_appraisal`: approval was requested before, or the works have
    /// begun and a larger budget within the cost limit would need approval. Before the works begin, a change order
    /// creates the request automatically.
    pub fn can_request_appraisal(&self, project: &Project, rule: Option<&ProjectCostThresholds>, today: Day) -> bool {
        let room = |limit: CostLimit| {
            Fen::new(limit.most.as_i64().saturating_sub(self.other_projects_budget_total().as_i64()))
        };
        let most = self.limit.map_or(Fen::MAX, room);
        let grows = project.begun_on.is_some() && most > project.budget.total_money();
        let needs = grows && rule.is_some_and(|rule| self.required_steps_for_sum(project, most, rule, today).township);
        project.takes_help() && (needs || !self.appraisals.is_empty())
    }

    /// Builds the committee's request to approve the amount `typed`, in yuan. Used after a request was sent back, or
    /// before a change order during the works.
    pub fn request_appraisal(
        &self,
        project: &Project,
        (typed, reason): (&str, &str),
        rule: Option<&ValueWithRuleRef<ProjectCostThresholds>>,
        today: Day,
    ) -> Result<AppraisalRequest, ProcedureRefusal> {
        if !project.is_planned_or_under_way() {
            return Err(ProcedureRefusal::State { state: project.state });
        }
        if project.ground.is_overturned() {
            return Err(ProcedureRefusal::Overturned);
        }

        let least = project.budget.total_money();
        let sum = Fen::parse_yuan(typed).filter(|sum| *sum >= least).ok_or(ProcedureRefusal::Sum { least })?;
        let reason = crate::text::parse_multiline_text(reason, PROCEDURE_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("reason"))?;
        if sum > least {
            self.check_within_limit(sum)?;
        }
        let by_rule = rule.map(|rule| (self.required_steps_for_sum(project, sum, &rule.value, today), &rule.rule));
        let by_rule = by_rule.filter(|(steps, _)| steps.township).map(|(steps, rule)| (steps.county, rule));
        // If the threshold rule has expired, reuse the last appraisal's terms, so that a returned request can be
        // resubmitted.
        let as_before = self.appraisals.last().map(|last| (last.needs_county, &last.rule));
        let (needs_county, rule) = by_rule.or(as_before).ok_or(ProcedureRefusal::NotNeeded)?;
        if self.find_approval_covering_sum(sum, needs_county).is_some() && self.require_approval(project).is_ok() {
            return Err(ProcedureRefusal::NotNeeded);
        }
        if self.appraisals.len() >= APPRAISALS_MAX {
            return Err(ProcedureRefusal::Full);
        }
        Ok(AppraisalRequest { sum, needs_county, rule: rule.clone(), reason: Some(reason) })
    }

    /// The day of the approval that covers the budget; `None` if the project needs none, and an error if it lacks one.
    pub fn require_approval(&self, project: &Project) -> Result<Option<Day>, ProcedureRefusal> {
        let sum = project.budget.total_money();
        // Once the county has been asked to approve the budget, an older approval by the township alone is not enough.
        let county = self.appraisals.iter().rfind(|one| one.sum <= sum).is_some_and(|one| one.needs_county);
        match self.find_approval_covering_sum(sum, county) {
            None if !self.appraisals.is_empty() => Err(ProcedureRefusal::Unapproved { sum }),
            found => Ok(found.and_then(Appraisal::answered_on)),
        }
    }

    /// Whether a project accepts bills: its works have begun, or it has the approval and the contract that it needs.
    /// A contract that ended with earnings must be paid, too.
    pub fn accepts_bills(&self, project: &Project) -> bool {
        let signed = self.tender.as_ref().is_none_or(|one| one.contract.is_some());
        let mut settled = self.tender.iter().flat_map(|tender| &tender.offers).filter_map(|offer| offer.settled);
        let has_earnings = settled.any(|(_, earned)| earned > Fen::default());

        project.begun_on.is_some() || has_earnings || (signed && self.require_approval(project).is_ok())
    }

    /// The maximum amount that further bills may add to `billed`. Bills may exceed the budget by 10%, but not the
    /// resolution's sum.
    pub fn remaining_billable_amount(&self, project: &Project, billed: Fen) -> Fen {
        let own = project.budget.total_money().as_i64();
        let room = self
            .limit
            .map_or(i64::MAX, |limit| limit.most.as_i64().saturating_sub(self.other_projects_budget_total().as_i64()));
        Fen::new(room.clamp(own, own.saturating_add(own / 10)).saturating_sub(billed.as_i64()).max(0))
    }

    /// Checks that the works may begin on the day `on`.
    pub fn check_works_may_begin(&self, project: &Project, on: Day) -> Result<(), ProcedureRefusal> {
        // Check the cost limit again, because the resolution that set it may have become invalid since the plan was
        // published.
        if self.named {
            self.check_within_limit(project.budget.total_money())?;
        }
        if project.ground.is_overturned() {
            return Err(ProcedureRefusal::Overturned);
        }
        let approved = self.require_approval(project)?;
        let contract = self.tender.as_ref().map(|one| one.contract.ok_or(ProcedureRefusal::NoContract)).transpose()?;
        match approved.max(contract.map(|one| one.signed_on)) {
            Some(day) if on < day => Err(ProcedureRefusal::TooEarly { day }),
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
pub(crate) mod tests;
