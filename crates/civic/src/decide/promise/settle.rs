//! A confirmed result keeps the other promises that were made about its matter.

use super::source::PromiseSource;
use super::{Promise, PromiseState};
use crate::time::Day;

// Stored texts are Chinese, whatever language the clerk reads.
const SETTLED_NOTE: &str = "随这件事一起办好了。";

impl Promise {
    /// A resolution, a task and a doorstep job need their own proof. A resident's no needs its own answer.
    pub fn can_be_settled_by_result(&self) -> bool {
        let needs_own_proof = match self.source {
            PromiseSource::Resolution(_) | PromiseSource::Task(_) | PromiseSource::Job(Some(_)) => true,
            PromiseSource::Answer
            | PromiseSource::Point(_)
            | PromiseSource::Difference(_)
            | PromiseSource::Job(None) => false,
        };

        self.is_open() && !needs_own_proof && self.disputed.is_none()
    }

    pub fn was_settled_by_result(&self) -> bool {
        self.note.as_deref() == Some(SETTLED_NOTE)
    }

    /// The promise ends on the day of the work. Its own day stays, so a late one reads as late.
    pub fn settle_by_result(&self, worked_on: Day) -> Option<Self> {
        self.can_be_settled_by_result()
            .then(|| self.end_with_state(PromiseState::Done, Some(SETTLED_NOTE.to_owned()), worked_on.max(self.made)))
    }
}
