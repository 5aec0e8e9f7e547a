//! The procedure of a project: its sum stays within what was decided, and its size says which offices and how many offers it waits for.
//!
//! Publishing a plan or raising its budget opens the steps that are due by the thresholds of that day. The works begin once they are done.
//! A project that was published without thresholds has no such steps. See `docs/procedure.md`.

pub mod appraisal;
pub mod limit;
pub mod split;
pub mod tender;

use super::project::{Project, ProjectState};
use crate::money::{Fen, total};
use crate::refusal::TextFault;
use crate::refusals;
use crate::rules::thresholds::{Steps, Thresholds};
use crate::rules::{RuleRef, Ruled};
use crate::time::Day;
use appraisal::{Appraisal, AppraisalState, Request};
use limit::Limit;
use tender::Tender;

/// The longest reason or opinion, in characters.
pub const TEXT_MAX: usize = 500;
/// The most appraisals of one project.
pub const APPRAISALS_MAX: usize = 30;

refusals! {
    /// Why a project's sum is not taken, or its works do not begin.
    pub enum ProcedureRefusal {
        /// The matter's projects would cost more than was decided.
        Above { total: Fen, most: Fen } => Conflict("refusal-procedure-above").values(total, most),
        /// The budget would no longer cover the signed contract.
        BelowContract { sum: Fen } => Conflict("refusal-procedure-below-contract").values(sum),
        /// The works are under way, and the offices have not approved the larger sum.
        AskFirst { sum: Fen, rule: RuleRef } => Conflict("refusal-procedure-ask-first").values(sum).rule(rule),
        /// No approval covers the budget.
        Unapproved { sum: Fen } => Conflict("refusal-procedure-unapproved").values(sum),
        /// The tender has not ended in a contract.
        NoContract => Conflict("refusal-procedure-no-contract"),
        /// The works would begin before their approval or their contract.
        TooEarly { day: Day } => Invalid("refusal-project-too-early").field("day").values(day),
        /// The project is not published, or its works are over.
        State { state: ProjectState } => Conflict("refusal-project-state").values(state),
        /// The requested sum is no amount, or lies below the budget.
        Sum { least: Fen } => Invalid("refusal-procedure-sum").field("sum").values(least),
        /// The sum needs no approval, or has it.
        NotNeeded => Conflict("refusal-procedure-not-needed").field("sum"),
        /// The project has [`APPRAISALS_MAX`] appraisals.
        Full => Conflict("refusal-procedure-full").values(max = APPRAISALS_MAX),
    } wraps {
        /// A text is not taken.
        Text(TextFault),
    }
}

/// The facts that the procedure of one project depends on.
#[derive(Clone, Debug, Default)]
pub struct Procedure {
    /// The limit of all projects of the matter together; `None` until a decision or a first budget sets one.
    pub limit: Option<Limit>,
    /// Whether any resolution of the matter, standing or fallen, names a sum.
    pub named: bool,
    /// The other published projects of the matter.
    pub others: Vec<Project>,
    /// The project's appraisals, oldest first.
    pub appraisals: Vec<Appraisal>,
    pub tender: Option<Tender>,
}

/// The steps that a new or larger budget opens.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Due {
    pub appraisal: Option<Request>,
    /// The fewest offers, and the rule that asks for them.
    pub tender: Option<Ruled<u16>>,
}

/// Whether a project's budget counts as spent or promised. Works that were given up before they began have cost nothing.
pub const fn counts(project: &Project) -> bool {
    project.is_public() && (project.begun_on.is_some() || !matches!(project.state, ProjectState::Stopped))
}

impl Procedure {
    /// The budgets of the matter's other projects.
    pub fn committed(&self) -> Fen {
        total(self.others.iter().filter(|one| counts(one)).map(|one| one.budget.total()))
    }

    /// Checks that a budget of `sum` and the other projects stay within the limit.
    pub fn within(&self, sum: Fen) -> Result<(), ProcedureRefusal> {
        let all = total([sum, self.committed()]);
        match self.limit {
            Some(limit) if all > limit.most => Err(ProcedureRefusal::Above { total: all, most: limit.most }),
            _ => Ok(()),
        }
    }

    /// `sum` with the budgets of the matter's other phases that were published near the day `on`. The thresholds apply to this figure.
    pub fn together(&self, sum: Fen, on: Day, rule: &Thresholds) -> Fen {
        let near = |one: &&Project| counts(one) && one.published_on.is_some_and(|day| split::near(day, on, rule));
        total(self.others.iter().filter(near).map(|one| one.budget.total()).chain([sum]))
    }

    /// The earliest approval that covers `sum`. With `county`, only the county's counts.
    pub fn approval(&self, sum: Fen, county: bool) -> Option<&Appraisal> {
        let covers = |one: &&Appraisal| one.sum >= sum && (one.needs_county || !county);
        self.appraisals.iter().filter(|one| one.state == AppraisalState::Approved).find(covers)
    }

    /// The steps of `sum`. Works that grow into a tender after they began can no longer get offers, so the township reviews them instead.
    fn steps(&self, project: &Project, sum: Fen, rule: &Thresholds, today: Day) -> Steps {
        let steps = rule.steps(self.together(sum, project.published_on.unwrap_or(today), rule));
        let (untendered, begun) = (steps.tender && self.tender.is_none(), project.begun_on.is_some());
        let township = steps.township || (untendered && begun) || !self.appraisals.is_empty();
        Steps { township, county: steps.county, tender: untendered && !begun }
    }

    /// Judges the step from `before` to `after`: a publication or a change order. A budget that does not rise needs nothing new,
    /// so a project from before these rules goes on as it is.
    pub fn admit(
        &self,
        before: &Project,
        after: &Project,
        rule: Option<&Ruled<Thresholds>>,
        today: Day,
    ) -> Result<Due, ProcedureRefusal> {
        let sum = after.budget.total();
        if let Some(contract) = self.tender.as_ref().and_then(|one| one.contract).filter(|one| one.sum > sum) {
            return Err(ProcedureRefusal::BelowContract { sum: contract.sum });
        }
        if sum <= if before.is_public() { before.budget.total() } else { Fen::default() } {
            return Ok(Due::default());
        }
        self.within(sum)?;
        let Some(Ruled { value, rule }) = rule else { return Ok(Due::default()) };
        let steps = self.steps(after, sum, value, today);
        let asks = steps.township && self.approval(sum, steps.county).is_none();
        if asks && after.begun_on.is_some() {
            return Err(ProcedureRefusal::AskFirst { sum, rule: rule.clone() });
        }
        if asks && self.appraisals.len() >= APPRAISALS_MAX {
            return Err(ProcedureRefusal::Full);
        }
        Ok(Due {
            appraisal: asks.then(|| Request { sum, needs_county: steps.county, rule: rule.clone(), reason: None }),
            tender: steps.tender.then(|| Ruled { value: value.offers, rule: rule.clone() }),
        })
    }

    /// Whether the committee can have a reason to [`Procedure::ask`]: the offices were asked before, or the works have begun and a
    /// larger sum within the limit would need them. Before the works, a change order asks by itself.
    pub fn may_ask(&self, project: &Project, rule: Option<&Thresholds>, today: Day) -> bool {
        let room = |limit: Limit| Fen::new(limit.most.fen().saturating_sub(self.committed().fen()));
        let most = self.limit.map_or(Fen::MAX, room);
        let grows = project.begun_on.is_some() && most > project.budget.total();
        let needs = grows && rule.is_some_and(|rule| self.steps(project, most, rule, today).township);
        project.is_at_work() && (needs || !self.appraisals.is_empty())
    }

    /// The committee asks the offices to approve `typed` yuan: again after a return, or before a change order during the works.
    pub fn ask(
        &self,
        project: &Project,
        (typed, reason): (&str, &str),
        rule: Option<&Ruled<Thresholds>>,
        today: Day,
    ) -> Result<Request, ProcedureRefusal> {
        if !project.is_at_work() {
            return Err(ProcedureRefusal::State { state: project.state });
        }
        let least = project.budget.total();
        let sum = Fen::parse_yuan(typed).filter(|sum| *sum >= least).ok_or(ProcedureRefusal::Sum { least })?;
        let reason = crate::text::block(reason, TEXT_MAX).map_err(TextFault::at("reason"))?;
        if sum > least {
            self.within(sum)?;
        }
        let by_rule = rule.map(|rule| (self.steps(project, sum, &rule.value, today), &rule.rule));
        let by_rule = by_rule.filter(|(steps, _)| steps.township).map(|(steps, rule)| (steps.county, rule));
        // After the rule has ended, an appraisal that was returned still needs a way on.
        let as_before = self.appraisals.last().map(|last| (last.needs_county, &last.rule));
        let (needs_county, rule) = by_rule.or(as_before).ok_or(ProcedureRefusal::NotNeeded)?;
        if self.approval(sum, needs_county).is_some() && self.approved(project).is_ok() {
            return Err(ProcedureRefusal::NotNeeded);
        }
        if self.appraisals.len() >= APPRAISALS_MAX {
            return Err(ProcedureRefusal::Full);
        }
        Ok(Request { sum, needs_county, rule: rule.clone(), reason: Some(reason) })
    }

    /// The day of the approval that lets a project go on; `None` if it needs none.
    pub fn approved(&self, project: &Project) -> Result<Option<Day>, ProcedureRefusal> {
        let sum = project.budget.total();
        // The township's older approval does not stand in for a county that was asked since.
        let county = self.appraisals.iter().rfind(|one| one.sum <= sum).is_some_and(|one| one.needs_county);
        match self.approval(sum, county) {
            None if !self.appraisals.is_empty() => Err(ProcedureRefusal::Unapproved { sum }),
            found => Ok(found.and_then(Appraisal::answered_on)),
        }
    }

    /// Whether a project takes bills: its works have begun, or it has the approval and the contract that it needs.
    pub fn takes_bills(&self, project: &Project) -> bool {
        let signed = self.tender.as_ref().is_none_or(|one| one.contract.is_some());
        project.begun_on.is_some() || (signed && self.approved(project).is_ok())
    }

    /// The most that further bills may add to `billed`. Bills may pass the budget by a tenth, as far as the resolution's sum has room.
    pub fn left_to_bill(&self, project: &Project, billed: Fen) -> Fen {
        let own = project.budget.total().fen();
        let room = self.limit.map_or(i64::MAX, |limit| limit.most.fen().saturating_sub(self.committed().fen()));
        Fen::new(room.clamp(own, own.saturating_add(own / 10)).saturating_sub(billed.fen()).max(0))
    }

    /// Checks that the works may begin on the day `on`.
    pub fn may_begin(&self, project: &Project, on: Day) -> Result<(), ProcedureRefusal> {
        // The resolution that named the sum may have fallen since the plan was published.
        if self.named {
            self.within(project.budget.total())?;
        }
        let approved = self.approved(project)?;
        let contract = self.tender.as_ref().map(|one| one.contract.ok_or(ProcedureRefusal::NoContract)).transpose()?;
        match approved.max(contract.map(|one| one.signed_on)) {
            Some(day) if on < day => Err(ProcedureRefusal::TooEarly { day }),
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
pub(crate) mod tests;
