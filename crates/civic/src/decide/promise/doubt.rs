//! A neighbour's "not yet". It marks the work as disputed, and has no other force until somebody has looked.
//!
//! Any sign-in of the place may say it, also one that the committee issued today, since it can only harm the committee.

use super::{Promise, PromiseRefusal, PromiseStep, ResidentVerdictOnPromise};
use crate::people::standing::StaffRole;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, STEP_IN_DAYS};
use uuid::Uuid;

impl Promise {
    /// It rests while the work is open again.
    pub fn is_doubted(&self) -> bool {
        self.doubted.is_some() && self.is_fulfilled()
    }

    /// Whether a raiser's or a neighbour's no stands.
    pub fn is_disputed(&self) -> bool {
        self.has_standing_no() || self.is_doubted()
    }

    pub fn record_doubt(&self, today: Day) -> Result<Self, PromiseRefusal> {
        self.on(today).check_step(PromiseStep::Judge)?;

        // An earlier finding must not read as the answer to this no. One that lifted a raiser's no has to stay.
        let lifted = self.lifted.filter(|_| self.disputed.is_some());
        Ok(Self { doubted: self.doubted.or(Some(today)), lifted, ..self.clone() })
    }

    /// Call it when the last neighbour has taken her no back.
    #[must_use]
    pub fn lift_doubt(&self) -> Self {
        Self { doubted: None, ..self.clone() }
    }

    /// Supervision looks at a village's own work. Nobody is above the county.
    fn find_checking_post(&self) -> Option<StaffRole> {
        match self.role {
            StaffRole::County => None,
            StaffRole::Township => Some(StaffRole::County),
            _ => Some(StaffRole::Supervision),
        }
    }

    pub fn can_doubt_be_checked_by(&self, post: StaffRole) -> bool {
        self.find_checking_post().is_some_and(|nearest| post == nearest) || self.can_be_ruled_on_by(post)
    }

    /// Records what the second party found on the spot. If the neighbour is right, her no gains a raiser's force.
    pub fn check_doubt(
        &self,
        finding: ResidentVerdictOnPromise,
        post: StaffRole,
        today: Day,
    ) -> Result<Self, PromiseRefusal> {
        self.on(today).check_step(PromiseStep::CheckDoubt)?;

        match finding {
            _ if !self.can_doubt_be_checked_by(post) => Err(PromiseRefusal::NotAbove),
            ResidentVerdictOnPromise::Done if self.has_standing_no() => Ok(self.lift_doubt()),
            ResidentVerdictOnPromise::Done => Ok(Self { lifted: Some(today), ..self.lift_doubt() }),
            ResidentVerdictOnPromise::NotYet => Ok(Self {
                disputed: self.doubted,
                objector: Some(Uuid::nil().into()),
                lifted: None,
                ..self.lift_doubt().mark_undone()
            }),
        }
    }

    pub(super) fn find_doubt_task(&self) -> Option<PendingTask> {
        let since = self.doubted.max(self.ended).filter(|_| self.is_doubted() && !self.is_private)?;
        let task = PendingTask::new_staff_task(PendingTaskKind::PromiseDoubt, self.place)
            .with_addressee(PendingTaskAddressee::Post(self.find_checking_post()?))
            .with_matter(self.matter)
            .with_title(&self.title());

        Some(task.with_pending_since_day(since).with_due_day(since.plus_days(STEP_IN_DAYS)))
    }
}
