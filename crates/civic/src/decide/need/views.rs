//! The parts of a need that the holder of the slip and the public may read.

use super::{Adoption, Affected, Need, NeedState, RaisedVia, Sorting};
use crate::decide::matter::Matter;
use crate::people::resident::surname;
use crate::time::Day;

/// The reply clock, as both sides see it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    /// No rule asks for an answer by a day.
    None,
    /// So many days are left; 0 is the last day.
    Left(i32),
    /// The committee owes the answer since so many days. Amber on its side; nothing happens to who raised it (limit AF9).
    Overdue(i32),
    /// It was answered on that day.
    Answered(Day),
    /// It was taken back.
    Withdrawn,
}

/// The characters of the sender's words that a slip repeats: enough to tell slips apart, and little for a stranger who finds one.
const FIRST_WORDS_MAX: usize = 14;

/// The view of a slip's holder. A need that is never public shows only its state, its clock and its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BySlip<'a> {
    pub state: NeedState,
    /// The reply clock.
    pub clock: Clock,
    /// The answer.
    pub reply: Option<&'a str>,
    /// Whether it is done.
    pub adoption: Option<Adoption>,
    /// Why not.
    pub reason: Option<&'a str>,
    /// The public matter that it became or joined.
    pub matter: Option<&'a Matter>,
}

/// What everybody sees of a need. The raiser's words, voice, spot, name and phone are not in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ByAnybody<'a> {
    pub raised: Day,
    /// The surname, by consent.
    pub surname: Option<String>,
    /// What the committee wrote of it; `None` for one that was merged before it was sorted.
    pub text: Option<&'a str>,
    /// Which way it goes.
    pub sorting: Option<Sorting>,
    /// The office that it was handed on to.
    pub referred_to: Option<&'a str>,
    /// How many households it is about. Only beside a surname, like `via` and `helped`: in a hamlet each of them narrows the author down.
    pub affected: Option<Affected>,
    pub via: Option<RaisedVia>,
    /// Whether the page may say that a helper entered it.
    pub helped: bool,
    /// The reply clock.
    pub clock: Clock,
    /// The answer.
    pub reply: Option<&'a str>,
    /// Whether it is done.
    pub adoption: Option<Adoption>,
    /// Why not.
    pub reason: Option<&'a str>,
}

impl Need {
    /// The reply clock on that day.
    pub fn clock(&self, today: Day) -> Clock {
        if self.state == NeedState::Withdrawn {
            return Clock::Withdrawn;
        }
        match (self.answered, &self.due) {
            (Some(day), _) => Clock::Answered(day),
            (None, None) => Clock::None,
            (None, Some(due)) if today <= due.day => Clock::Left(today.until(due.day)),
            (None, Some(due)) => Clock::Overdue(due.day.until(today)),
        }
    }

    /// The first words of the sender, for the slip. A complaint, a dispute and a recording have none.
    pub fn first_words(&self) -> Option<String> {
        let line = self.what.as_deref().filter(|_| !self.is_private())?.lines().next()?;
        // Two Latin letters take the room of one character.
        let max = if line.is_ascii() { 2 * FIRST_WORDS_MAX } else { FIRST_WORDS_MAX };
        Some(line.chars().take(max).chain(line.chars().nth(max).map(|_| '…')).collect())
    }

    /// What the slip shows. `matter` is the living matter.
    pub fn by_slip<'a>(&'a self, matter: &'a Matter, today: Day) -> BySlip<'a> {
        BySlip {
            state: self.state,
            clock: self.clock(today),
            reply: self.reply.as_deref(),
            adoption: self.adoption,
            reason: self.reason.as_deref(),
            matter: (self.is_public() && matter.is_public()).then_some(matter),
        }
    }

    /// What everybody sees, if anybody may see anything. `matter` is the living matter.
    pub fn by_anybody<'a>(&'a self, matter: &Matter, today: Day) -> Option<ByAnybody<'a>> {
        (self.is_public() && matter.is_public()).then(|| ByAnybody {
            raised: self.raised,
            surname: self.name.as_deref().filter(|_| self.show_surname).map(surname),
            text: self.public_text.as_deref(),
            sorting: self.sorting,
            referred_to: self.referred_to.as_deref(),
            affected: self.affected.filter(|_| self.show_surname),
            via: self.show_surname.then_some(self.via),
            helped: self.show_surname && self.helper.is_some(),
            clock: self.clock(today),
            reply: self.reply.as_deref(),
            adoption: self.adoption,
            reason: self.reason.as_deref(),
        })
    }
}
