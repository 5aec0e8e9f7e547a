//! Takes back a noun's last step. Each rule refuses while something rests on that step, and none moves a deadline.

use super::mistake::Obstacle;
use crate::build::acceptance::{Acceptance, AcceptanceState, AcceptanceVerdict};
use crate::build::claim::{Claim, ClaimState};
use crate::build::contribution::{Contribution, ContributionState};
use crate::build::final_account::{FinalAccount, FinalAccountState};
use crate::build::project::{Project, ProjectState};
use crate::cash::bill::{Bill, BillState};
use crate::cash::levy::{Levy, LevyState};
use crate::decide::motion::{Motion, MotionState};
use crate::decide::objection::{Objection, ObjectionOutcome};
use crate::decide::promise::source::PromiseSource;
use crate::decide::promise::{Promise, PromiseState};
use crate::decide::resolution::Resolution;
use crate::intake::need::{AdoptionDecision, Need, NeedState};
use crate::lifecycle::matter::{DecisionStageState, Matter};

impl Obstacle {
    pub const fn refuse_if(self, is_there: bool) -> Result<(), Self> {
        if is_there { Err(self) } else { Ok(()) }
    }
}

pub fn check_no_bill(bills: &[Bill]) -> Result<(), Obstacle> {
    Obstacle::Billed.refuse_if(bills.iter().any(|one| one.state != BillState::Withdrawn))
}

fn check_no_account(accounts: &[FinalAccount]) -> Result<(), Obstacle> {
    Obstacle::Accounted.refuse_if(accounts.iter().any(|one| one.state != FinalAccountState::Refused))
}

impl crate::build::doorstep::HouseholdWorksJob {
    /// Takes back the report that it is done. Its photo stays.
    pub fn undo_report(&self, promise: Option<&Promise>, bills: &[Bill]) -> Result<Self, Obstacle> {
        Obstacle::Confirmed.refuse_if(promise.is_some_and(|promise| promise.state == PromiseState::Confirmed))?;
        Obstacle::Inspected.refuse_if(self.looked_on.is_some())?;
        check_no_bill(bills)?;

        let state = crate::build::doorstep::HouseholdWorksState::Agreed;
        Ok(Self { state, ended_on: None, cost: None, note: None, ..self.clone() })
    }
}

impl Need {
    pub fn undo_private_triage(&self, own: &Matter) -> (Self, Matter) {
        let need = Self {
            state: NeedState::Raised,
            sorting: None,
            sorted: None,
            owner: None,
            referred_to: None,
            handed: None,
            reply: None,
            adoption: None,
            reason: None,
            ..self.reopen(own.id, self.due.clone())
        };
        (need, Matter { plan: DecisionStageState::Raised, ..own.clone() })
    }

    pub fn undo_merge(&self, own: &Matter) -> Result<(Self, Matter), Obstacle> {
        Obstacle::Answered.refuse_if(self.state != NeedState::Merged)?;
        Obstacle::Decided.refuse_if(own.plan > DecisionStageState::Sorted)?;

        let state = if own.is_public() { NeedState::Sorted } else { NeedState::Raised };
        Ok((Self { state, ..self.clone() }, Matter { merged_into: None, ..own.clone() }))
    }

    pub fn undo_answer(&self, living: &Matter) -> Result<Self, Obstacle> {
        Obstacle::Promised.refuse_if(self.adoption == Some(AdoptionDecision::Adopted))?;

        Ok(Self { reply: None, reason: None, adoption: None, ..self.reopen(living.id, self.due.clone()) })
    }
}

impl Matter {
    /// `needs` are its own, after one answer was taken back.
    pub fn undo_answer(&self, needs: &[Need]) -> Option<Self> {
        (self.plan == DecisionStageState::Answered && needs.iter().all(|one| one.reply.is_none()))
            .then(|| Self { plan: DecisionStageState::Sorted, ..self.clone() })
    }
}

impl Promise {
    /// `projects` are those of its matter.
    pub fn undo_end(&self, projects: &[Project]) -> Result<Self, Obstacle> {
        let is_built = |one: &Project| {
            one.state == ProjectState::Accepted && one.resolution.map(PromiseSource::Resolution) == Some(self.source)
        };
        Obstacle::Confirmed.refuse_if(self.state == PromiseState::Confirmed)?;
        Obstacle::Inspected.refuse_if(self.is_reported_on_its_job() || projects.iter().any(is_built))?;

        Ok(self.reopen())
    }

    pub fn reopen(&self) -> Self {
        Self { state: PromiseState::Open, ended: None, note: None, ..self.clone() }
    }
}

impl Objection {
    /// `motions` are those of the matter.
    pub fn undo_upholding(&self, overturned: &Resolution, motions: &[Motion]) -> Result<Self, Obstacle> {
        let is_later = |one: &Motion| one.meeting != overturned.meeting && one.put_at >= overturned.created_at;
        Obstacle::Replaced.refuse_if(motions.iter().any(|one| is_later(one) && one.state != MotionState::Withdrawn))?;

        Ok(Self { outcome: Some(ObjectionOutcome::Stays), ..self.clone() })
    }
}

impl Project {
    /// Another project of the matter may have taken up the sum that this one left.
    pub fn undo_stop(&self, accounts: &[FinalAccount], projects: &[Self], levies: &[Levy]) -> Result<Self, Obstacle> {
        check_no_account(accounts)?;
        Obstacle::Replaced.refuse_if(projects.iter().any(|one| one.id != self.id && one.is_public()))?;
        Obstacle::Ended.refuse_if(levies.iter().any(|one| one.project == Some(self.id) && one.rest.is_some()))?;

        let state = match (self.built_on, self.begun_on) {
            (Some(_), _) => ProjectState::Built,
            (None, Some(_)) => ProjectState::Building,
            (None, None) => ProjectState::Planned,
        };
        Ok(Self { state, stopped_because: None, ended_on: None, ..self.clone() })
    }

    pub fn undo_finish(&self, acceptances: &[Acceptance]) -> Result<Self, Obstacle> {
        let stands = |one: &Acceptance| {
            one.state == AcceptanceState::Entered
                || (one.state == AcceptanceState::Confirmed && one.verdict != AcceptanceVerdict::Fail)
        };
        Obstacle::Inspected.refuse_if(acceptances.iter().any(stands))?;

        self.resume_works().map_err(|_| Obstacle::Inspected)
    }
}

impl Contribution {
    pub fn undo_confirmation(&self, accounts: &[FinalAccount], claims: &[Claim]) -> Result<Self, Obstacle> {
        check_no_account(accounts)?;
        Obstacle::Accounted.refuse_if(claims.iter().any(|one| one.state != ClaimState::Refused))?;

        Ok(Self { state: ContributionState::Entered, confirmed_by: None, confirmed_on: None, ..self.clone() })
    }
}

impl Levy {
    pub fn undo_close(&self, project: &Project, levies: &[Self]) -> Result<Self, Obstacle> {
        Obstacle::Ended.refuse_if(self.rest.is_some() || project.has_ended() || !self.ground.holds())?;
        Obstacle::Replaced.refuse_if(levies.iter().any(|one| one.id > self.id && one.state != LevyState::Ended))?;

        Ok(Self { state: LevyState::Collecting, ended_on: None, ..self.clone() })
    }
}
