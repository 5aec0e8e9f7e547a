//! A promise: something that a post owes the residents, and whether it was done (Villagers' Committees Law art. 35).
//!
//! A promise names no resident. States and what is left out: `docs/states/promise.md`.

pub mod source;

use crate::decide::need::{Need, RaisedVia};
use crate::few::{self, Figure};
use crate::id::{FileId, MatterId, PlaceId, PromiseId, ResidentId};
use crate::people::standing::Post;
use crate::public::{Listing, Public};
use crate::record::{Noun, Recorded, Sheet, Shown, Verb};
use crate::refusal::{Faults, TextFault};
use crate::time::Day;
use crate::wait::{Wait, Waits, Whom, WorkKind};
use crate::{refusals, text, tokens};
use source::{Source, SourceKind};
use uuid::Uuid;

/// The longest sentence about a promise, in characters.
pub const NOTE_MAX: usize = 200;
/// For so many days after "done" the raisers are asked whether it is so.
pub const ASKED_DAYS: u16 = 60;
/// The characters of a promise that a heading or a line of a list shows.
const TITLE_MAX: usize = 40;
/// A promised or expected day lies at most so many years ahead.
const YEARS_MAX: i16 = 3;

tokens! {
    /// Where a promise stands. Whether it is late is computed from the day.
    pub enum PromiseState = "promise-state" {
        /// It is owed.
        Open = "open",
        /// The post says that it is done.
        Done = "done",
        /// A raiser agrees that it is done.
        Confirmed = "confirmed",
        /// The post will not keep it, and said why.
        GivenUp = "given_up",
        /// Its source no longer holds, so nobody owes it.
        Void = "void",
    }
    /// A raiser's answer to "is it done?".
    pub enum Verdict = "promise-verdict" {
        /// It is.
        Done = "done",
        /// Not yet.
        NotYet = "not",
    }
}

impl Verdict {
    /// The verb of its entry. [`crate::record::given`] withholds a resident's entries with these verbs.
    pub const fn verb(self) -> Verb {
        match self {
            Self::Done => Verb::Confirm,
            Self::NotYet => Verb::Object,
        }
    }
}

/// A promise. All of it is public.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Promise {
    pub id: PromiseId,
    pub source: Source,
    pub matter: Option<MatterId>,
    pub place: PlaceId,
    /// The post that owes it.
    pub post: Post,
    /// The words of its source.
    pub what: String,
    /// The body or function that its source names.
    pub who: Option<String>,
    pub made: Day,
    /// The promised day. It never moves. A resolution or a point may name none.
    pub due: Option<Day>,
    pub state: PromiseState,
    /// The later day that the post announced.
    pub expected: Option<Day>,
    /// The post's last sentence: what was done, why it takes longer, or why it ended.
    pub note: Option<String>,
    pub photo: Option<FileId>,
    /// The day on which it was called done, given up or voided.
    pub ended: Option<Day>,
    /// The last day on which a raiser said "not yet".
    pub disputed: Option<Day>,
    pub version: i64,
}

refusals! {
    /// Why a promise is not made or changed.
    #[derive(Copy)]
    pub enum PromiseRefusal {
        /// It is not owed any more.
        NotOpen { state: PromiseState } => Conflict("refusal-promise-not-open").values(state),
        /// "Done" needs a sentence or a photo.
        NothingShown => Invalid("refusal-promise-nothing-shown").field("note"),
        /// The day is too early or too far ahead.
        Day { from: Day, until: Day } => Invalid("refusal-promise-day").field("due").values(from, until),
        /// Nobody called it done, or that was too long ago.
        NotAsked => Conflict("refusal-promise-not-asked"),
        /// The confirmation could come from the staff who owe the promise.
        OwnWork => Forbidden("refusal-promise-own-work"),
        /// Only a late promise takes reminders.
        NotLate => Conflict("refusal-promise-not-late"),
        /// A promise is public, and this need is not.
        Private => Invalid("refusal-promise-private").field("due"),
        /// The answer says that nothing will be done.
        NotAdopted => Invalid("refusal-promise-not-adopted").field("due"),
        /// Only the office that set a task drops it.
        Task => Conflict("refusal-promise-task"),
    } wraps {
        /// A text is not taken.
        Text(TextFault),
    }
}

/// Accepts a day from `from` to [`YEARS_MAX`] years later.
fn ahead(day: Day, from: Day) -> Result<Day, PromiseRefusal> {
    let until = from.plus_years(YEARS_MAX);
    if (from..=until).contains(&day) { Ok(day) } else { Err(PromiseRefusal::Day { from, until }) }
}

/// The number of reminders that pages may show, rounded down to whole groups; `None` while they are few.
/// An exact number would rise with each press, and so show an onlooker who pressed.
pub fn reminders_shown(reminders: i64) -> Option<i64> {
    few::group(reminders).map(|all| all - all % Figure::Group.least())
}

/// Whether the post gave up a matter's resolutions: at least one of their promises is given up, and none is open or kept.
pub fn abandoned(promises: &[Promise]) -> bool {
    let states = || {
        promises
            .iter()
            .filter(|one| one.source.kind() == SourceKind::Resolution && one.state != PromiseState::Void)
            .map(|one| one.state)
    };
    states().next().is_some() && states().all(|state| state == PromiseState::GivenUp)
}

impl Promise {
    /// The beginning of its words, on one line.
    pub fn title(&self) -> String {
        let words = self.what.replace('\n', " ");
        let short: String = words.chars().take(TITLE_MAX).collect();
        if short.len() < words.len() { format!("{short}…") } else { short }
    }

    /// Whether it is owed.
    pub fn is_open(&self) -> bool {
        self.state == PromiseState::Open
    }

    /// Whether it was called done and no raiser disagreed.
    pub fn is_kept(&self) -> bool {
        matches!(self.state, PromiseState::Done | PromiseState::Confirmed)
    }

    /// The last day on which it is not late. "Not yet" makes it late at once.
    pub fn in_time_until(&self) -> Option<Day> {
        self.due.into_iter().chain(self.disputed.map(|day| day.plus(-1))).min()
    }

    /// Whether it is amber on `today`.
    pub fn late(&self, today: Day) -> bool {
        self.is_open() && self.in_time_until().is_some_and(|last| last < today)
    }

    /// The last day on which a raiser can answer, once it was called done.
    pub fn asked_until(&self) -> Option<Day> {
        self.ended.filter(|_| self.is_kept()).map(|day| day.period_end(ASKED_DAYS))
    }

    /// Whether a raiser can answer on `today`.
    pub fn asks(&self, today: Day) -> bool {
        self.asked_until().is_some_and(|last| today <= last)
    }

    /// The question "is it done?" to one raiser. It is a wait of the raiser's need, so it goes when the need loses its name.
    pub(crate) fn question(&self, raiser: ResidentId) -> Option<Wait> {
        let until = self.asked_until().filter(|_| self.state == PromiseState::Done)?;
        Some(
            Wait::chance(WorkKind::PromiseJudge, Whom::Person(raiser), self.place, until)
                .on_page(self.id)
                .titled(&self.title()),
        )
    }

    /// Whether a raiser who holds `posts` may confirm it. `slip` is the need whose code the raiser showed.
    /// Staff know the code of each need that they typed, so such a slip can only say "not yet".
    pub fn confirmable(&self, mut posts: impl Iterator<Item = Post>, slip: Option<&Need>) -> bool {
        // Erasure removes the helper, but keeps the way in which the need came.
        !posts.any(|post| self.owed_by(post))
            && slip.is_none_or(|need| need.helper.is_none() && need.via == RaisedVia::Site)
    }

    /// Whether that post may speak for it. A facilitator keeps talks, and so reports on their points.
    pub fn owed_by(&self, post: Post) -> bool {
        post == self.post || (post == Post::Facilitator && matches!(self.source, Source::Point(_)))
    }

    /// Whether the post can call it done. A resolution still stands after the post gave up, so the post can carry it out later.
    pub fn can_be_done(&self) -> bool {
        self.is_open() || (self.state == PromiseState::GivenUp && self.source.kind() == SourceKind::Resolution)
    }

    fn open(&self) -> Result<(), PromiseRefusal> {
        if self.is_open() { Ok(()) } else { Err(PromiseRefusal::NotOpen { state: self.state }) }
    }

    fn end(&self, state: PromiseState, note: Option<String>, today: Day) -> Self {
        Self { state, note, photo: None, expected: None, ended: Some(today), ..self.clone() }
    }

    /// The post calls it done, with a sentence, a photo or both.
    pub fn done(&self, note: &str, photo: Option<FileId>, today: Day) -> Result<Self, PromiseRefusal> {
        if !self.can_be_done() {
            return Err(PromiseRefusal::NotOpen { state: self.state });
        }
        let note = text::line_or_none(note, NOTE_MAX).map_err(TextFault::at("note"))?;
        if note.is_none() && photo.is_none() {
            return Err(PromiseRefusal::NothingShown);
        }
        Ok(Self { photo, ..self.end(PromiseState::Done, note, today) })
    }

    /// The post announces a later day. The promised day stays, so it turns late all the same.
    pub fn delayed(&self, expected: Day, why: &str, today: Day) -> Result<Self, Vec<PromiseRefusal>> {
        self.open().map_err(|refusal| vec![refusal])?;
        let mut faults = Faults::<PromiseRefusal>::default();
        let expected = faults.take(ahead(expected, self.in_time_until().map_or(today, |last| today.max(last.plus(1)))));
        let note = faults.take(text::line(why, NOTE_MAX).map_err(TextFault::at("why")));
        faults.finish(Some(Self { expected, note, photo: None, ..self.clone() }))
    }

    /// The post says that it will not keep it. It stays on the list as not kept.
    pub fn given_up(&self, reason: &str, today: Day) -> Result<Self, PromiseRefusal> {
        self.open()?;
        if matches!(self.source, Source::Task(_)) {
            return Err(PromiseRefusal::Task);
        }
        let reason = text::line(reason, NOTE_MAX).map_err(TextFault::at("reason"))?;
        Ok(self.end(PromiseState::GivenUp, Some(reason), today))
    }

    /// A raiser answers. A matter can have several raisers, and the yes of one does not silence the others.
    pub fn judged(&self, verdict: Verdict, today: Day) -> Result<Self, PromiseRefusal> {
        match verdict {
            _ if !self.asks(today) => Err(PromiseRefusal::NotAsked),
            Verdict::Done => Ok(Self { state: PromiseState::Confirmed, ..self.clone() }),
            Verdict::NotYet => {
                Ok(Self { state: PromiseState::Open, ended: None, disputed: Some(today), ..self.clone() })
            }
        }
    }

    /// Refuses a reminder unless it is late.
    pub fn takes_reminder(&self, today: Day) -> Result<(), PromiseRefusal> {
        if self.late(today) { Ok(()) } else { Err(PromiseRefusal::NotLate) }
    }
}

impl Waits for Promise {
    /// Whether works carry it out. They have their own line, so the promise shows only once it is late.
    type Known = bool;
    fn waits(&self, at_work: &bool) -> Vec<Wait> {
        // A dated point or a task has its own line until it is called done.
        let listed = matches!(self.source.kind(), SourceKind::Point | SourceKind::Task)
            && self.due.is_some()
            && self.disputed.is_none();
        let duty = Wait::duty(WorkKind::PromiseKeep, self.place)
            .to(Whom::Post(self.post))
            .of(self.matter)
            .titled(&self.title());
        let duty = duty.by(self.in_time_until()).since(self.disputed.unwrap_or(self.made));
        let duty = if *at_work { self.in_time_until().map(|last| duty.from(last.plus(1))) } else { Some(duty) };
        duty.filter(|_| self.is_open() && !listed).into_iter().collect()
    }
}

impl Recorded for Promise {
    const NOUN: Noun = Noun::Promise;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut Sheet<'_>) {
        sheet.token("source", self.source.kind());
        sheet.word_or_none("source_id", self.source.id().map(|id| id.to_string()).as_deref());
        sheet.id_or_none("matter", self.matter);
        sheet.id("place", self.place);
        sheet.token("post", self.post);
        sheet.text("what", &self.what);
        sheet.text_or_none("who_acts", self.who.as_deref());
        sheet.day("made", self.made);
        sheet.day_or_none("due", self.due);
        sheet.token("state", self.state);
        sheet.day_or_none("expected", self.expected);
        sheet.text_or_none("note", self.note.as_deref());
        sheet.id_or_none("photos", self.photo);
        sheet.day_or_none("ended", self.ended);
        sheet.day_or_none("disputed", self.disputed);
    }
    fn shown(&self) -> Shown {
        Shown::Texts(&["what", "who_acts", "note"])
    }
}

impl Public for Promise {
    /// Its source lists the promised words already. The note is found with the task or the matter.
    fn public(&self) -> Option<Listing> {
        let part = match self.source {
            Source::Task(task) => Some(Listing::part_of(task)),
            _ => self.matter.map(Listing::part_of),
        };
        Some(part.map_or(Listing::ON_RECORD, |part| part.says(&self.note).searched_if(self.note.is_some())))
    }
}

#[cfg(test)]
mod tests;
