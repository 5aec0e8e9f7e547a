//! A resident's word on a promise. Her no stays until she or the level above lifts it.

use super::source::PromiseSourceKind;
use super::{Promise, PromiseRefusal, PromiseState, PromiseStep, ResidentVerdictOnPromise};
use crate::id::NeedId;
use crate::people::standing::StaffRole;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, STEP_IN_DAYS};
use uuid::Uuid;

impl Promise {
    /// Earlier releases kept no objector, so any confirmation lifts a no of theirs.
    pub fn has_standing_no(&self) -> bool {
        self.objector.is_some()
            || (self.disputed.is_some() && self.lifted.is_none() && self.state != PromiseState::Confirmed)
    }

    /// `speaker` is the need through which the resident speaks. A neighbour has none, and can only confirm.
    pub fn record_verdict(
        &self,
        verdict: ResidentVerdictOnPromise,
        speaker: Option<NeedId>,
        today: Day,
    ) -> Result<Self, PromiseRefusal> {
        self.on(today).check_step(PromiseStep::Judge)?;
        let others_no = self.objector.filter(|need| Some(*need) != speaker);

        match verdict {
            ResidentVerdictOnPromise::Done => {
                Ok(Self { state: PromiseState::Confirmed, objector: others_no, ..self.clone() })
            }
            ResidentVerdictOnPromise::NotYet => {
                let objector = speaker.filter(|_| others_no.is_none()).unwrap_or_else(|| Uuid::nil().into());
                // The office that set a task is its only judge.
                let objector = (self.source.kind() != PromiseSourceKind::Task).then_some(objector);

                Ok(Self { disputed: Some(today), objector, lifted: None, ..self.mark_undone() })
            }
        }
    }

    pub(super) fn mark_undone(&self) -> Self {
        Self { state: PromiseState::Open, ended: None, ..self.clone() }
    }

    /// Nobody is above the county, and an inquiry into a private need would make it known.
    fn find_ruling_post(&self) -> Option<StaffRole> {
        match self.role {
            _ if self.is_private || self.source.kind() == PromiseSourceKind::Task => None,
            StaffRole::County => None,
            StaffRole::Township => Some(StaffRole::County),
            _ => Some(StaffRole::Township),
        }
    }

    /// Whether staff have reported it as done again, while the no stands.
    pub fn is_contested(&self) -> bool {
        self.is_fulfilled() && self.has_standing_no() && self.find_ruling_post().is_some()
    }

    pub fn can_be_ruled_on_by(&self, post: StaffRole) -> bool {
        self.find_ruling_post().is_some_and(|nearest| post == nearest || post == StaffRole::County)
    }

    /// Records what the level above found on the spot.
    pub fn rule_on_no(
        &self,
        finding: ResidentVerdictOnPromise,
        post: StaffRole,
        today: Day,
    ) -> Result<Self, PromiseRefusal> {
        self.on(today).check_step(PromiseStep::Rule)?;

        match finding {
            _ if !self.can_be_ruled_on_by(post) => Err(PromiseRefusal::NotAbove),
            ResidentVerdictOnPromise::Done => Ok(Self { objector: None, lifted: Some(today), ..self.clone() }),
            ResidentVerdictOnPromise::NotYet => Ok(self.mark_undone()),
        }
    }

    pub(super) fn find_ruling_task(&self) -> Option<PendingTask> {
        let since = self.ended.filter(|_| self.is_contested())?;
        let task = PendingTask::new_staff_task(PendingTaskKind::PromiseDispute, self.place)
            .with_addressee(PendingTaskAddressee::Post(self.find_ruling_post()?))
            .with_matter(self.matter)
            .with_title(&self.title());

        Some(task.with_pending_since_day(since).with_due_day(since.plus_days(STEP_IN_DAYS)))
    }
}
