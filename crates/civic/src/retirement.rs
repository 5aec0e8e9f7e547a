//! Retiring a function or closing a county's installation, with public notice (limit AF10).
//!
//! After the last day nothing new begins. Work under way is finished, and everything published stays readable. Complaints, objections and a
//! person's own data are no [`Function`], so nobody can retire them. See `docs/decisions/0151-retirement.md`.

use crate::id::{MatterId, PlaceId, RetirementId};
use crate::public::{Heading, Kind, Listing, Public};
use crate::record::{Noun, Recorded, Sheet};
use crate::refusal::{Faults, TextFault};
use crate::refusals;
use crate::time::Day;
use crate::wait::never_waits;
use crate::{text, tokens};
use uuid::Uuid;

/// The longest text of a notice, in characters.
pub const TEXT_MAX: usize = 300;

tokens! {
    /// What a county can retire. No stage of a matter depends on one of the single functions.
    pub enum Function = "function" {
        /// Priority votes.
        Poll = "poll",
        /// Conversations.
        Conversation = "conversation",
        /// Panels drawn by lot.
        Panel = "panel",
        /// Rosters.
        Roster = "roster",
        /// Public thanks.
        Honour = "honour",
        /// Practice bases.
        PracticeBase = "practice_base",
        /// Programmes with their work plans.
        Programme = "programme",
        /// The county's whole installation.
        Installation = "installation",
    }
}

impl Function {
    /// The shortest notice, in days.
    pub fn notice_days(self) -> u16 {
        if self == Self::Installation { 60 } else { 30 }
    }

    /// The nouns whose entries show that the function is in use.
    pub const fn nouns(self) -> &'static [Noun] {
        match self {
            Self::Poll => &[Noun::Poll],
            Self::Conversation => &[Noun::Conversation],
            Self::Panel => &[Noun::Panel],
            Self::Roster => &[Noun::Roster, Noun::Slot],
            Self::Honour => &[Noun::Honour],
            Self::PracticeBase => &[Noun::PracticeBase],
            Self::Programme => &[Noun::Programme, Noun::LocalBrand, Noun::Task],
            Self::Installation => &[],
        }
    }

    /// Whether to propose its retirement: it has been unused for a year. Closing the installation is never proposed.
    pub fn proposed(self, unused_since: Day, today: Day) -> bool {
        self != Self::Installation && unused_since.plus_years(1) < today
    }
}

/// A public notice that something ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Retirement {
    pub id: RetirementId,
    /// The place of the office that gave notice.
    pub place: PlaceId,
    /// What ends.
    pub function: Function,
    pub reason: String,
    /// Where residents turn afterwards.
    pub alternative: String,
    /// The day of the notice.
    pub announced_on: Day,
    /// The last day on which something new can begin.
    pub until: Day,
    /// The day on which the county called it off.
    pub called_off_on: Option<Day>,
    pub version: i64,
}

refusals! {
    /// Why a notice is not taken, or why a notice stops something.
    pub enum RetirementRefusal {
        /// The last day must lie between these two.
        Notice(first: Day, last: Day) => Invalid("refusal-retirement-notice").field("until").values(first, last),
        /// A notice for this function stands already.
        Twice => Invalid("refusal-retirement-twice").field("function"),
        /// The notice was called off already.
        CalledOff => Conflict("refusal-retirement-called-off"),
        /// This notice has taken effect.
        Retired(one: Box<Retirement>) => Conflict("refusal-retirement-retired").values(what = one.function, alternative = one.alternative),
    } wraps {
        /// A text is not taken.
        Text(TextFault),
    }
}

/// Gives notice. `standing` are the county's notices that were not called off.
pub fn announce(
    (id, place): (RetirementId, PlaceId),
    function: Function,
    until: Day,
    (reason, alternative): (&str, &str),
    standing: &[Retirement],
    today: Day,
) -> Result<Retirement, Vec<RetirementRefusal>> {
    let mut faults = Faults::<RetirementRefusal>::default();
    if standing.iter().any(|one| one.function == function) {
        faults.add(RetirementRefusal::Twice);
    }
    let (first, last) = (today.period_end(function.notice_days()), today.plus_years(1));
    if !(first..=last).contains(&until) {
        faults.add(RetirementRefusal::Notice(first, last));
    }
    let reason = faults.take(text::block(reason, TEXT_MAX).map_err(TextFault::at("reason")));
    let alternative = faults.take(text::block(alternative, TEXT_MAX).map_err(TextFault::at("alternative")));
    faults.finish(reason.zip(alternative).map(|(reason, alternative)| Retirement {
        id,
        place,
        function,
        reason,
        alternative,
        announced_on: today,
        until,
        called_off_on: None,
        version: 1,
    }))
}

/// Refuses to begin something new of a retired function, or anything new in a closed installation.
pub fn may_begin(function: Function, notices: &[Retirement], today: Day) -> Result<(), RetirementRefusal> {
    match notices.iter().find(|one| one.in_effect(today) && [function, Function::Installation].contains(&one.function))
    {
        Some(one) => Err(RetirementRefusal::Retired(Box::new(one.clone()))),
        None => Ok(()),
    }
}

impl Retirement {
    /// Whether it stands and its last day is over.
    pub fn in_effect(&self, today: Day) -> bool {
        self.called_off_on.is_none() && self.until < today
    }

    /// Calls it off, before or after its last day.
    pub fn call_off(&self, today: Day) -> Result<Self, RetirementRefusal> {
        match self.called_off_on {
            Some(_) => Err(RetirementRefusal::CalledOff),
            None => Ok(Self { called_off_on: Some(today), ..self.clone() }),
        }
    }
}

never_waits!(Retirement);

impl Recorded for Retirement {
    const NOUN: Noun = Noun::Retirement;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut Sheet<'_>) {
        sheet.token("function", self.function);
        sheet.id("place", self.place);
        sheet.text("reason", &self.reason);
        sheet.text("alternative", &self.alternative);
        sheet.day("announced_on", self.announced_on);
        sheet.day("until", self.until);
        sheet.day_or_none("called_off_on", self.called_off_on);
    }
}

impl Public for Retirement {
    fn public(&self) -> Option<Listing> {
        let heading = Heading::new(Kind::Retirement, self.announced_on).at(self.place);
        self.called_off_on.is_none().then(|| heading.alone().says([&self.reason, &self.alternative]))
    }
}
