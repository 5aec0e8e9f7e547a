//! One work has one promise. See `docs/reference/promises.md`.

use super::source::PromiseSource;
use super::{Promise, PromiseState};
use crate::intake::need::{Need, NeedOutcome};
use crate::lifecycle::matter::Matter;
use crate::stage::has_yes_to_work;
use crate::time::Day;

// Stored texts are Chinese, whatever language the clerk reads.
const JOINED_NOTE: &str = "并入这件事的另一条承诺。";
const DISCUSSED_NOTE: &str = "答复的是请大家商量，没有承诺办理。";

impl Promise {
    /// Whether it is an answer's "we will do it" that nothing has taken over.
    pub fn is_open_yes(&self, matter: &Matter, needs: &[Need]) -> bool {
        self.source == PromiseSource::Answer && self.is_open() && self.is_work_of(matter, needs)
    }

    /// Takes the earlier of the two days, and any standing no. A later day becomes the expected one.
    #[must_use]
    pub fn absorb(&self, other: &Self) -> Self {
        let days = || [self.due, self.expected, other.due, other.expected].into_iter().flatten();
        let due = self.due.into_iter().chain(other.due).min();
        let with_no = if other.has_standing_no() && !self.has_standing_no() { other } else { self };

        Self {
            made: due.map_or(self.made, |due| if due < self.made { other.made } else { self.made }),
            due,
            expected: days().max().filter(|last| Some(*last) != due),
            disputed: with_no.disputed,
            objector: with_no.objector,
            lifted: with_no.lifted,
            ..self.clone()
        }
    }

    /// The promise of a job or a resolution, in the row of the yes that it keeps. Links and reminders then still find it.
    #[must_use]
    pub fn take_over(&self, yes: &Self) -> Self {
        Self { id: yes.id, version: yes.version, place: yes.place, ..self.absorb(yes) }
    }

    /// A yes that another promise has absorbed. Its no went with it.
    #[must_use]
    pub fn end_as_joined(&self, today: Day) -> Self {
        let ended = self.end_with_state(PromiseState::Void, Some(JOINED_NOTE.to_owned()), today);
        Self { disputed: None, objector: None, lifted: None, ..ended }
    }

    /// Earlier releases stored "let us discuss it" as a promise. One with a day or a no stays, or its lateness would vanish.
    pub fn end_if_only_discussion(&self, needs: &[Need], today: Day) -> Option<Self> {
        let is_only_discussion =
            needs.iter().any(|need| need.outcome() == Some(NeedOutcome::Discuss)) && !has_yes_to_work(needs);
        let is_bare = self.source == PromiseSource::Answer && self.is_open() && self.last_on_time_day().is_none();

        (is_only_discussion && is_bare)
            .then(|| self.end_with_state(PromiseState::Void, Some(DISCUSSED_NOTE.to_owned()), today))
    }
}

/// The open promise that stands for a matter's work: the last of a job or a resolution, or else the first yes.
pub fn find_main_promise<'p>(promises: &'p [Promise], matter: &Matter, needs: &[Need]) -> Option<&'p Promise> {
    let is_arranged = |promise: &&Promise| {
        promise.is_open() && matches!(promise.source, PromiseSource::Job(_) | PromiseSource::Resolution(_))
    };
    promises.iter().rfind(is_arranged).or_else(|| promises.iter().find(|promise| promise.is_open_yes(matter, needs)))
}
