//! A promise: something that a staff role owes the residents, and whether it was done (Villagers' Committees Law art.
//! 35).
//!
//! A promise shows no resident. States and limits: `docs/reference/promises.md`.

mod doubt;
pub mod joining;
mod settle;
pub mod source;
mod verdict;

use crate::id::{FileId, MatterId, NeedId, OrganisationId, PlaceId, PromiseId, ResidentId};
use crate::people::standing::StaffRole;
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, AuditVerb, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::small_counts::{self, PublishedCountKind};
use crate::steps::Steps;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use crate::{refusals, str_enum, text};
use source::{PromiseSource, PromiseSourceKind};
use uuid::Uuid;

/// Maximum length of a note on a promise, in characters.
pub const PROMISE_NOTE_CHARS_MAX: usize = 200;
/// How many days residents have to confirm or dispute a promise after it is reported done.
pub const RESIDENT_CONFIRMATION_WINDOW_DAYS: u16 = 60;
/// How many characters of a promise a heading or list row shows.
const PROMISE_TITLE_CHARS_MAX: usize = 40;
/// How far ahead a promised or expected date may be.
const DUE_YEARS_AHEAD_MAX: i16 = 3;

str_enum! {
    /// The stored state of a promise. Lateness is computed from the date, not stored.
    pub enum PromiseState = "promise-state" {
        /// Not yet fulfilled.
        Open = "open",
        /// Reported done by staff.
        Done = "done",
        /// A resident who raised the matter confirmed that it is done.
        Confirmed = "confirmed",
        /// Staff abandoned the promise, giving a reason.
        GivenUp = "given_up",
        /// The promise's source (such as its resolution) is no longer valid, so nobody owes the promise.
        Void = "void",
    }
    /// A resident's answer to the question whether a promise was really fulfilled.
    pub enum ResidentVerdictOnPromise = "promise-verdict" {
        Done = "done",
        NotYet = "not",
    }
}

impl ResidentVerdictOnPromise {
    /// The audit log action recorded for this verdict. Exports of the log omit residents' entries with these actions.
    pub const fn audit_verb(self) -> AuditVerb {
        match self {
            Self::Done => AuditVerb::Confirm,
            Self::NotYet => AuditVerb::Object,
        }
    }
}

/// A commitment by staff to the residents. All of it is public, unless its matter left public view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Promise {
    pub id: PromiseId,
    pub source: PromiseSource,
    pub matter: Option<MatterId>,
    pub place: PlaceId,
    /// The staff role that owes the promise.
    pub role: StaffRole,
    /// The text of the promise, copied from the resolution, meeting point or task that made it. An answer's promise
    /// holds its matter's title.
    pub what: String,
    /// The responsible body or role, as named where the promise was made.
    pub who: Option<String>,
    pub made: Day,
    /// The promised date, which never moves later. `None` if the resolution or meeting point gave no date.
    pub due: Option<Day>,
    pub state: PromiseState,
    /// The later date announced by staff.
    pub expected: Option<Day>,
    /// The latest note from staff: what was done, why it is delayed, or why it ended.
    pub note: Option<String>,
    pub photo: Option<FileId>,
    /// The day on which the promise was reported done, given up or voided.
    pub ended: Option<Day>,
    /// The most recent day on which a resident disputed that the promise was done.
    pub disputed: Option<Day>,
    /// The need whose raiser said that no, while it stands. The nil id stands for several people, or for a neighbour whom a check bore out.
    pub objector: Option<NeedId>,
    /// The day on which the level above lifted the no.
    pub lifted: Option<Day>,
    /// The day of the first neighbour's "not yet" that still stands. Unlike a raiser's no, it reopens nothing.
    pub doubted: Option<Day>,
    /// The organisation of the register that made the promise or was given it.
    pub organisation: Option<OrganisationId>,
    pub is_private: bool,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum PromiseRefusal {
        /// An earlier promise of the matter says as much, and is reported on by itself.
        DoneElsewhere => Invalid("promise-answer-done-elsewhere").field("is_done"),
        /// The promise is not open.
        NotOpen { state: PromiseState } => Conflict("refusal-promise-not-open").values(state),
        /// Reporting "done" requires a note or a photo.
        NothingShown => Invalid("refusal-promise-nothing-shown").field("note"),
        /// The date is outside the allowed range `from` to `until`.
        Day { from: Day, until: Day } => Invalid("refusal-promise-day").field("due").values(from, until),
        /// The promise was not reported done, or the confirmation period is over.
        NotAsked => Conflict("refusal-promise-not-asked"),
        /// The confirmation is refused because it could come from the staff responsible for the promise.
        OwnWork => Forbidden("refusal-promise-own-work"),
        /// The promise is not overdue, so residents cannot send a reminder.
        NotLate => Conflict("refusal-promise-not-late"),
        /// The answer to a private request (need) cannot include a promise, because promises are public.
        Private => Invalid("refusal-promise-private").field("due"),
        /// The answer rejects the need, so it cannot promise a date.
        NotAdopted => Invalid("refusal-promise-not-adopted").field("due"),
        /// "Let us discuss it" promises no work, and the talk gets its day when it is called.
        OnlyDiscussed => Invalid("refusal-promise-only-discussed").field("due"),
        /// The promise comes from a work plan task, which only the office that set it can drop.
        Task => Conflict("refusal-promise-task"),
        ReportOnJob => Invalid("promise-report-on-job"),
        NotContested => Conflict("refusal-promise-not-contested"),
        NotAbove => Forbidden("refusal-promise-not-above"),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
    }
}

crate::steps! {
    PromiseStep for PromiseOnDay = Promise::on(promise, today: Day) -> PromiseRefusal;
    // A resolution binds until a meeting says otherwise, so its promise can be kept after it was given up.
    MarkDone(KeepPromise): if !promise.is_open() && !promise.is_abandoned_resolution() => NotOpen { state: promise.state };
    Postpone(KeepPromise): if !promise.is_open() => NotOpen { state: promise.state };
    GiveUp(KeepPromise):
        if !promise.is_open() => NotOpen { state: promise.state },
        if matches!(promise.source, PromiseSource::Task(_)) => Task;
    // The post that gave the promise away may also have reported it as done or given up.
    HandBack(ActForOrganisation):
        if matches!(promise.state, PromiseState::Confirmed | PromiseState::Void) => NotOpen { state: promise.state };
    Judge(OwnThings): if promise.confirmation_deadline().is_none_or(|last| last < today) => NotAsked;
    Rule(SettleDispute): if !promise.is_contested() => NotContested;
    CheckDoubt(ConfirmWorks): if !promise.is_doubted() => NotContested;
    Remind(Remind): if !promise.is_late(today) => NotLate;
}

/// Accepts a date between `from` and `DUE_YEARS_AHEAD_MAX` years later.
pub fn validate_promised_day(day: Day, from: Day) -> Result<Day, PromiseRefusal> {
    let until = from.plus_years(DUE_YEARS_AHEAD_MAX);
    if (from..=until).contains(&day) { Ok(day) } else { Err(PromiseRefusal::Day { from, until }) }
}

/// The number of reminders that pages may show, rounded down to a multiple of the minimum group size; `None` while
/// there are too few. An exact number would rise with each reminder and reveal to an onlooker who sent it.
pub fn public_reminder_count(reminders: i64) -> Option<i64> {
    small_counts::publishable_group_size(reminders).map(|all| all - all % PublishedCountKind::Group.min_group_size())
}

/// Whether staff abandoned a matter's resolutions: at least one promise from them was given up, and none is open or
/// fulfilled.
pub fn are_promises_abandoned(promises: &[Promise]) -> bool {
    let states = || {
        promises
            .iter()
            .filter(|one| one.source.kind() == PromiseSourceKind::Resolution && one.state != PromiseState::Void)
            .map(|one| one.state)
    };
    states().next().is_some() && states().all(|state| state == PromiseState::GivenUp)
}

impl Promise {
    /// The start of the promised text, on one line.
    pub fn title(&self) -> String {
        crate::text::truncate(&self.what.replace('\n', " "), PROMISE_TITLE_CHARS_MAX)
    }

    pub fn is_open(&self) -> bool {
        self.state == PromiseState::Open
    }

    /// Whether the promise was reported done and not disputed.
    pub fn is_fulfilled(&self) -> bool {
        matches!(self.state, PromiseState::Done | PromiseState::Confirmed)
    }

    /// The last day on which the promise is not late. A resident's "not yet" verdict makes it late at once.
    pub fn last_on_time_day(&self) -> Option<Day> {
        self.due.into_iter().chain(self.disputed.map(|day| day.plus_days(-1))).min()
    }

    /// Whether the promise is open and overdue on `today` (shown in amber).
    pub fn is_late(&self, today: Day) -> bool {
        self.is_open() && self.last_on_time_day().is_some_and(|last| last < today)
    }

    /// The last day on which a resident can confirm or dispute a promise reported done.
    pub fn confirmation_deadline(&self) -> Option<Day> {
        self.ended.filter(|_| self.is_fulfilled()).map(|day| day.period_end(RESIDENT_CONFIRMATION_WINDOW_DAYS))
    }

    /// The pending task that asks one resident whether the promise is done. It belongs to the resident's need, so it
    /// disappears when the need is anonymised.
    pub(crate) fn confirmation_task_for_resident(&self, raiser: ResidentId) -> Option<PendingTask> {
        // The raiser cannot know whether somebody ran an errand from a talk.
        let is_asked = self.state == PromiseState::Done && self.source.kind() != PromiseSourceKind::Point;
        // She finds a private promise on her slip.
        let until = self.confirmation_deadline().filter(|_| is_asked && !self.is_private)?;
        Some(
            PendingTask::new_participation_opportunity(
                PendingTaskKind::PromiseJudge,
                PendingTaskAddressee::Person(raiser),
                self.place,
                until,
            )
            .with_page(self.id)
            .with_title(&self.title()),
        )
    }

    /// Whether a resident who holds the staff roles `posts` may confirm the promise. Anybody who raised it may dispute it.
    pub fn can_be_confirmed_by(&self, mut posts: impl Iterator<Item = StaffRole>) -> bool {
        !posts.any(|role| role == StaffRole::Facilitator || self.can_be_reported_on_by(role))
    }

    /// Whether this staff role may report on the promise. A facilitator runs informal meetings, and so may report on
    /// promises made there.
    pub fn can_be_reported_on_by(&self, role: StaffRole) -> bool {
        role == self.role
            || (role == StaffRole::Facilitator
                && self.role == StaffRole::Committee
                && matches!(self.source, PromiseSource::Point(_) | PromiseSource::Job(_)))
    }

    /// A doorstep job has its own report, with photo and receipt. Only a resident's "not yet" is answered on the promise.
    pub fn is_reported_on_its_job(&self) -> bool {
        matches!(self.source, PromiseSource::Job(Some(_))) && self.disputed.is_none()
    }

    fn is_abandoned_resolution(&self) -> bool {
        self.state == PromiseState::GivenUp && self.source.kind() == PromiseSourceKind::Resolution
    }

    fn end_with_state(&self, state: PromiseState, note: Option<String>, today: Day) -> Self {
        Self { state, note, photo: None, expected: None, ended: Some(today), ..self.clone() }
    }

    /// Reports the promise as done, with a note, a photo or both.
    pub fn mark_done(&self, note: &str, photo: Option<FileId>, today: Day) -> Result<Self, PromiseRefusal> {
        self.on(today).check_step(PromiseStep::MarkDone)?;
        let note =
            text::parse_optional_line(note, PROMISE_NOTE_CHARS_MAX).map_err(TextFieldError::for_field("note"))?;
        if note.is_none() && photo.is_none() {
            return Err(PromiseRefusal::NothingShown);
        }
        Ok(Self { photo, ..self.end_with_state(PromiseState::Done, note, today) })
    }

    /// Announces a later date. The promised date is unchanged, so the promise still becomes late.
    pub fn announce_delay(&self, expected: Day, why: &str, today: Day) -> Result<Self, Vec<PromiseRefusal>> {
        self.on(today).check_step(PromiseStep::Postpone).map_err(|refusal| vec![refusal])?;
        let mut faults = ValidationErrors::<PromiseRefusal>::default();
        let expected = faults.take_value_or_add_error(validate_promised_day(
            expected,
            self.last_on_time_day().map_or(today, |last| today.max(last.plus_days(1))),
        ));
        let note = faults.take_value_or_add_error(
            text::parse_line(why, PROMISE_NOTE_CHARS_MAX).map_err(TextFieldError::for_field("why")),
        );
        faults.into_result(Some(Self { expected, note, photo: None, ..self.clone() }))
    }

    /// Abandons the promise. It stays on the public list, marked as not kept.
    pub fn abandon(&self, reason: &str, today: Day) -> Result<Self, PromiseRefusal> {
        self.on(today).check_step(PromiseStep::GiveUp)?;
        let reason = text::parse_line(reason, PROMISE_NOTE_CHARS_MAX).map_err(TextFieldError::for_field("reason"))?;
        Ok(self.end_with_state(PromiseState::GivenUp, Some(reason), today))
    }

    /// Whether somebody else made the promise in the organisation's name.
    pub fn was_given_to(&self, organisation: OrganisationId) -> bool {
        self.organisation == Some(organisation) && self.role != StaffRole::Organisation
    }

    /// Returns the promise, open, to the post that gave it away. Its day stays.
    pub fn hand_back(&self, note: String, today: Day) -> Result<Self, PromiseRefusal> {
        self.on(today).check_step(PromiseStep::HandBack)?;
        Ok(Self {
            state: PromiseState::Open,
            ended: None,
            photo: None,
            organisation: None,
            who: None,
            expected: None,
            note: Some(note),
            ..self.clone()
        })
    }

    pub fn check_report(&self, after: &Self) -> Result<(), PromiseRefusal> {
        if self.is_reported_on_its_job() && !after.is_open() { Err(PromiseRefusal::ReportOnJob) } else { Ok(()) }
    }
}

impl Waits for Promise {
    /// Whether a project is carrying out the promise. If so, the promise gets its own pending task only once it is
    /// late, because the project already has one.
    type Known = bool;
    fn waits(&self, at_work: &bool) -> Vec<PendingTask> {
        // A meeting point with a due date, or a work plan task, already has its own pending task until it is reported
        // done.
        let listed = matches!(self.source.kind(), PromiseSourceKind::Point | PromiseSourceKind::Task)
            && self.due.is_some()
            && self.disputed.is_none()
            && self.organisation.is_none();
        // The job's own task has the later day, if the job took over an earlier one.
        let has_earlier_day = self.is_reported_on_its_job() && self.expected.is_some();
        let listed = listed || (self.is_reported_on_its_job() && !has_earlier_day);
        let duty = PendingTask::new_staff_task(PendingTaskKind::PromiseKeep, self.place)
            .with_addressee(
                self.organisation.map_or(PendingTaskAddressee::Post(self.role), PendingTaskAddressee::Organisation),
            )
            .with_matter(self.matter)
            .with_title(&self.title());
        let duty = if self.is_private { duty.with_visibility(PendingTaskVisibility::Staff) } else { duty };
        let duty = duty.with_due_day(self.due).with_pending_since_day(self.disputed.unwrap_or(self.made));
        let duty = if *at_work || has_earlier_day {
            self.last_on_time_day().map(|last| duty.with_first_shown_day(last.plus_days(1)))
        } else {
            Some(duty)
        };
        let duty = duty.filter(|_| self.on(self.made).allows(PromiseStep::Postpone) && !listed);

        duty.into_iter().chain(self.find_ruling_task()).chain(self.find_doubt_task()).collect()
    }
}

impl Auditable for Promise {
    const NOUN: EntityKind = EntityKind::Promise;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_enum("source", self.source.kind());
        sheet.write_optional_unsalted_str("source_id", self.source.id().map(|id| id.to_string()).as_deref());
        sheet.write_optional_id("matter", self.matter);
        sheet.write_id("place", self.place);
        sheet.write_enum("post", self.role);
        sheet.write_text_digest("what", &self.what);
        sheet.write_optional_text_digest("who_acts", self.who.as_deref());
        sheet.write_day("made", self.made);
        sheet.write_optional_day("due", self.due);
        sheet.write_enum("state", self.state);
        sheet.write_optional_day("expected", self.expected);
        sheet.write_optional_text_digest("note", self.note.as_deref());
        sheet.write_optional_id("photos", self.photo);
        sheet.write_optional_day("ended", self.ended);
        sheet.write_optional_day("disputed", self.disputed);
        if let Some(need) = self.objector {
            sheet.write_text_digest("objector", &need.to_string());
        }
        if let Some(day) = self.lifted {
            sheet.write_day("lifted", day);
        }
        if let Some(day) = self.doubted {
            sheet.write_day("doubted", day);
        }
        if let Some(organisation) = self.organisation {
            sheet.write_id("organisation", organisation);
        }
        if self.is_private {
            sheet.write_bool("is_private", true);
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        if self.is_private {
            DossierTextVisibility::Draft
        } else {
            DossierTextVisibility::Texts(&["what", "who_acts", "note"])
        }
    }
}

impl Public for Promise {
    /// Indexes only the note for search, under the task or matter. The promised text is already indexed through its
    /// source.
    fn public(&self) -> Option<SearchListing> {
        let part = match self.source {
            _ if self.is_private => return None,
            PromiseSource::Task(task) => Some(SearchListing::new_part_of_parent(task)),
            _ => self.matter.map(SearchListing::new_part_of_parent),
        };
        Some(part.map_or(SearchListing::UNINDEXED, |part| {
            part.with_searchable_texts(&self.note).unindexed_unless(self.note.is_some())
        }))
    }
}

#[cfg(test)]
mod tests;
