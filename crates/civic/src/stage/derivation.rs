//! Derives a matter's stages from what happened in it. See `docs/reference/matters.md`.

use super::{MatterKind, MatterProgress, Stage, StageCondition, StageConditionWaiver, StageState, StageStates};
use crate::build::project::Project;
use crate::decide::promise::source::PromiseSource;
use crate::decide::promise::{Promise, PromiseState};
use crate::evaluate::survey::SurveyState;
use crate::intake::need::{Need, NeedOutcome, TriageDecision};
use crate::lifecycle::matter::{DecisionStageState, Matter};
use crate::time::Day;

impl MatterProgress {
    /// Returns the matter with the stages that its facts bear out.
    pub fn derive_stages(&self, matter: &Matter, waivers: &[StageConditionWaiver], today: Day) -> Matter {
        if self.is_small_matter(matter, waivers) {
            return Matter { is_small: true, stages: self.derive_small_stages(matter, today), ..matter.clone() };
        }
        if matter.is_small {
            return matter.leave_short_way(&self.projects);
        }

        self.carry_out_resolution(matter, waivers, today).unwrap_or_else(|| matter.clone())
    }

    fn list_work<'a>(&'a self, matter: &'a Matter) -> impl Iterator<Item = &'a Promise> {
        self.promises.iter().filter(|one| one.is_work_of(matter, &self.needs))
    }

    fn is_small_matter(&self, matter: &Matter, waivers: &[StageConditionWaiver]) -> bool {
        let has_passed_gate = !matter.is_small && matter.stages != StageStates::NONE_STARTED;
        if has_passed_gate || !waivers.is_empty() || self.has_outgrown_band || matter.kind == MatterKind::Allocation {
            return false;
        }

        // After a vote, only `choose_job_road` knows whether the sum is small.
        if !self.resolutions.is_empty() || self.projects.iter().any(Project::is_public) {
            return matter.is_small && matter.kind == MatterKind::Works;
        }

        // While people discuss how, an earlier yes has begun nothing.
        let is_discussed = matter.goes_on_to_discussion(&self.needs);
        self.list_work(matter).any(|one| match one.source {
            PromiseSource::Answer if is_discussed => one.is_fulfilled(),
            _ => one.is_open() || one.is_fulfilled(),
        })
    }

    fn derive_small_stages(&self, matter: &Matter, today: Day) -> StageStates {
        let holds = |condition| self.is_condition_met(condition, matter, today);
        let work = || self.list_work(matter);
        let state_if = |fact: bool, state| if fact { state } else { StageState::Ahead };

        let is_accepted = !self.projects.iter().any(Project::is_public)
            || (holds(StageCondition::Acceptance) && holds(StageCondition::Mended));
        let is_done = is_accepted && work().any(Promise::is_fulfilled) && !work().any(Promise::is_open);
        if !is_done {
            return StageStates { build: StageState::Open, ..StageStates::NONE_STARTED };
        }

        // Praise for an earlier job says nothing about a later one.
        let latest = work().filter(|one| one.is_fulfilled()).max_by_key(|one| (one.ended, one.state));
        let is_praised = latest.is_some_and(|job| job.state == PromiseState::Confirmed && !job.has_standing_no());
        let is_judged = holds(StageCondition::Survey) || is_praised;
        let is_being_judged = self.surveys.contains(&SurveyState::Open) || !holds(StageCondition::Rectified);

        let has_photo = matter.after.is_some()
            || work().any(|one| one.photo.is_some())
            || self.jobs.iter().any(|one| one.after.is_some());
        let names_beneficiaries = matter.beneficiaries.is_some() || self.has_beneficiary_counts;

        StageStates {
            build: StageState::Done,
            manage: state_if(self.has_active_facility(), StageState::Open),
            evaluate: if is_being_judged { StageState::Open } else { state_if(is_judged, StageState::Done) },
            share: state_if((has_photo && names_beneficiaries) || holds(StageCondition::Case), StageState::Done),
        }
    }

    /// A service, rule or allocation is built by keeping its resolution's promise.
    fn carry_out_resolution(&self, matter: &Matter, waivers: &[StageConditionWaiver], today: Day) -> Option<Matter> {
        let met = self.conditions_met_for_stage_end(matter, waivers, today);
        if matter.kind == MatterKind::Works || !met.contains(&StageCondition::Promises) {
            return None;
        }

        let built = match matter.stages.build {
            StageState::Ahead => {
                matter.open_stage(Stage::Build, &met, waivers).ok()?.finish_stage(Stage::Build).ok()?
            }
            _ => matter.clone(),
        };

        // Without a keeper, living by the resolution is all the upkeep there is.
        if matter.kind.uses_condition(StageCondition::Keeper) || built.stages.manage != StageState::Ahead {
            return Some(built);
        }
        Some(built.open_stage(Stage::Manage, &self.met_conditions(&built, today), waivers).unwrap_or(built))
    }
}

impl Matter {
    /// Whether a talk or a meeting follows the answer to its `needs`.
    pub fn goes_on_to_discussion(&self, needs: &[Need]) -> bool {
        (self.plan > DecisionStageState::Answered && self.plan != DecisionStageState::Closed)
            || needs
                .iter()
                .any(|one| matches!(one.sorting, Some(TriageDecision::Project | TriageDecision::SelfGovernance)))
    }

    /// Puts the gates back, after a vote or a larger sum.
    #[must_use]
    pub fn leave_short_way(&self, projects: &[Project]) -> Self {
        let has_begun = projects.iter().any(|one| one.begun_on.is_some());
        let build = if has_begun { self.stages.build } else { StageState::Ahead };
        Self { is_small: false, stages: StageStates { build, ..StageStates::NONE_STARTED }, ..self.clone() }
    }

    pub fn is_work_done(&self) -> bool {
        self.stages.build == StageState::Done
    }
}

impl Promise {
    /// Whether keeping it does the matter itself. An errand from a talk does not, nor does a stored "we will talk on Friday".
    pub fn is_work_of(&self, matter: &Matter, needs: &[Need]) -> bool {
        match self.source {
            PromiseSource::Job(_) | PromiseSource::Resolution(_) => true,
            PromiseSource::Answer => {
                self.due.is_none() || !matter.goes_on_to_discussion(needs) || has_yes_to_work(needs)
            }
            PromiseSource::Point(_) | PromiseSource::Task(_) | PromiseSource::Difference(_) => false,
        }
    }
}

/// A merged need has no way of its own. Its yes meant a discussion if it got the same words as a need that is discussed.
pub(crate) fn has_yes_to_work(needs: &[Need]) -> bool {
    let with = |outcome| needs.iter().filter(move |need| need.outcome() == Some(outcome));
    with(NeedOutcome::WillDo).any(|yes| with(NeedOutcome::Discuss).all(|discussed| discussed.reply != yes.reply))
}
