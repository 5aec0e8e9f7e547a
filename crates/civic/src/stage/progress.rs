//! Evaluates which conditions for opening and ending a stage a matter meets.

use super::{StageCondition, StageConditionWaiver, StageState};
use crate::build::acceptance::{Defect, DefectState, are_all_projects_accepted};
use crate::build::doorstep::HouseholdWorksJob;
use crate::build::final_account::{FinalAccount, do_all_projects_have_final_account};
use crate::build::project::{Project, are_all_projects_funded};
use crate::decide::objection::{Objection, ObjectionState};
use crate::decide::promise::source::PromiseSourceKind;
use crate::decide::promise::{Promise, are_promises_abandoned};
use crate::decide::resolution::Resolution;
use crate::evaluate::rectification::{Rectification, RectificationState};
use crate::evaluate::survey::SurveyState;
use crate::id::ProjectId;
use crate::intake::need::Need;
use crate::lifecycle::matter::{DecisionStageState, Matter};
use crate::lifecycle::status::Phase;
use crate::manage::facility::{Facility, FacilityState};
use crate::money::Fen;
use crate::share::case::CaseStudy;
use crate::time::Day;
use crate::token::StrEnum;

/// The entities of one matter that its conditions depend on.
#[derive(Clone, Debug, Default)]
pub struct MatterProgress {
    pub needs: Vec<Need>,
    /// Only the resolutions that are still valid.
    pub resolutions: Vec<Resolution>,
    pub objections: Vec<Objection>,
    pub promises: Vec<Promise>,
    pub projects: Vec<Project>,
    /// The awards paid to each project.
    pub paid: Vec<(ProjectId, Fen)>,
    pub defects: Vec<Defect>,
    pub accounts: Vec<FinalAccount>,
    pub facilities: Vec<Facility>,
    /// Of its satisfaction surveys.
    pub surveys: Vec<SurveyState>,
    pub rectifications: Vec<Rectification>,
    pub cases: Vec<CaseStudy>,
    pub jobs: Vec<HouseholdWorksJob>,
    pub has_beneficiary_counts: bool,
    /// Whether a project of a small matter has come to need an approval or offers.
    pub has_outgrown_band: bool,
    /// As it is stored. The matter that a write holds may be older.
    pub phase: Phase,
}

impl MatterProgress {
    /// The conditions that hold on `today`.
    pub fn met_conditions(&self, matter: &Matter, today: Day) -> Vec<StageCondition> {
        StageCondition::ALL
            .iter()
            .copied()
            .filter(|condition| self.is_condition_met(*condition, matter, today))
            .collect()
    }

    /// The conditions that count as met for ending a stage. Abandoned promises count as kept once a higher office has
    /// waived that condition.
    pub fn conditions_met_for_stage_end(
        &self,
        matter: &Matter,
        waivers: &[StageConditionWaiver],
        today: Day,
    ) -> Vec<StageCondition> {
        let excused = are_promises_abandoned(&self.promises)
            && waivers.iter().any(|one| one.condition == StageCondition::Promises);
        self.met_conditions(matter, today).into_iter().chain(excused.then_some(StageCondition::Promises)).collect()
    }

    /// The first day after the latest resolution's trial period, or `None` without a resolution.
    pub fn first_day_after_trial_period(&self, matter: &Matter) -> Option<Day> {
        self.resolutions
            .iter()
            .map(|one| one.effective_on.period_end(matter.kind.trial_period_days()).plus_days(1))
            .max()
    }

    /// The promises made in the matter's resolutions.
    pub fn resolution_promises(&self) -> impl Iterator<Item = &Promise> {
        self.promises.iter().filter(|one| one.source.kind() == PromiseSourceKind::Resolution)
    }

    pub(crate) fn has_active_facility(&self) -> bool {
        self.facilities.iter().any(|one| one.state != FacilityState::Removed)
    }

    pub(super) fn is_condition_met(&self, condition: StageCondition, matter: &Matter, today: Day) -> bool {
        match condition {
            StageCondition::Resolution => self.resolutions.iter().any(|one| one.effective_on <= today),
            StageCondition::Notice => matter.plan == DecisionStageState::Disclosed,
            StageCondition::Funding => are_all_projects_funded(&self.projects, &self.paid),
            StageCondition::Acceptance => are_all_projects_accepted(&self.projects),
            StageCondition::Account => {
                do_all_projects_have_final_account(&self.projects, &self.accounts, &self.objections)
            }
            StageCondition::Mended => self.defects.iter().all(|one| one.state == DefectState::Rechecked),
            StageCondition::Begun => matter.stages.build != StageState::Ahead,
            StageCondition::Promises => {
                self.resolution_promises().any(Promise::is_fulfilled)
                    && !self.resolution_promises().any(Promise::is_open)
            }
            StageCondition::Keeper => self.has_active_facility(),
            StageCondition::Tried => self.first_day_after_trial_period(matter).is_some_and(|from| from <= today),
            StageCondition::Answered => {
                !self.needs.iter().any(Need::is_open)
                    && self.objections.iter().all(|one| one.state != ObjectionState::Waiting)
            }
            StageCondition::Survey => {
                !self.surveys.is_empty() && self.surveys.iter().all(|state| *state != SurveyState::Open)
            }
            StageCondition::Rectified => self.rectifications.iter().all(|one| one.state == RectificationState::Closed),
            StageCondition::Case => self.cases.iter().any(|one| one.published_on.is_some()),
        }
    }
}
