//! The sources of a promise: a resolution, an answer to a need, a meeting's point, an open difference, and a work plan
//! task. Each yields `PromiseTerms`, which create the promise and keep it in sync with the source.

use super::{Promise, PromiseRefusal, PromiseState, PromiseStep, validate_promised_day};
use crate::build::doorstep::{HouseholdWorksJob, HouseholdWorksState};
use crate::build::job::Job;
use crate::build::project::{Project, ProjectState};
use crate::decide::conversation::Conversation;
use crate::decide::meeting::{Meeting, MeetingState};
use crate::decide::point::{self, DiscussionPoint, DiscussionPointOutcome};

use crate::decide::resolution::Resolution;
use crate::decide::talk::InformalMeetingHostKind;
use crate::id::{DifferenceId, DoorstepId, MatterId, PlaceId, PointId, PromiseId, ResolutionId, TaskId};
use crate::intake::need::{AdoptionDecision, Need};
use crate::lifecycle::matter::Matter;
use crate::people::standing::{StaffRole, role_representing_place_level};
use crate::programme::programme::Programme;
use crate::programme::work_plan::{NamedOwner, Task, TaskState};
use crate::steps::Steps;
use crate::str_enum;
use crate::time::Day;
use uuid::Uuid;

str_enum! {
    pub enum PromiseSourceKind = "promise-source" {
        Resolution = "resolution",
        Answer = "answer",
        Point = "point",
        Task = "task",
        Difference = "difference",
        Job = "job",
    }
}

/// Where a promise was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PromiseSource {
    Resolution(ResolutionId),
    /// The answer to a need. Carries no id, because the need's id would identify the resident who reported it.
    Answer,
    Point(PointId),
    Task(TaskId),
    Difference(DifferenceId),
    /// A doorstep job. A job that costs nothing is only its promise.
    Job(Option<DoorstepId>),
}

impl PromiseSource {
    /// Rebuilds a source from its `kind` and `id`; `None` if the two do not match.
    pub fn from_parts(kind: PromiseSourceKind, id: Option<Uuid>) -> Option<Self> {
        match kind {
            PromiseSourceKind::Resolution => Some(Self::Resolution(id?.into())),
            PromiseSourceKind::Answer => id.is_none().then_some(Self::Answer),
            PromiseSourceKind::Job => Some(Self::Job(id.map(Into::into))),
            PromiseSourceKind::Point => Some(Self::Point(id?.into())),
            PromiseSourceKind::Task => Some(Self::Task(id?.into())),
            PromiseSourceKind::Difference => Some(Self::Difference(id?.into())),
        }
    }

    pub const fn kind(self) -> PromiseSourceKind {
        match self {
            Self::Resolution(_) => PromiseSourceKind::Resolution,
            Self::Answer => PromiseSourceKind::Answer,
            Self::Point(_) => PromiseSourceKind::Point,
            Self::Job(_) => PromiseSourceKind::Job,
            Self::Task(_) => PromiseSourceKind::Task,
            Self::Difference(_) => PromiseSourceKind::Difference,
        }
    }

    /// Whether it is a side task, such as one from a talk, and not the matter's own work.
    pub const fn is_errand(self) -> bool {
        matches!(self, Self::Point(_) | Self::Task(_) | Self::Difference(_))
    }

    /// The id of the resolution, point or task.
    pub const fn id(self) -> Option<Uuid> {
        match self {
            Self::Resolution(id) => Some(id.uuid()),
            Self::Answer | Self::Job(None) => None,
            Self::Job(Some(id)) => Some(id.uuid()),
            Self::Point(id) => Some(id.uuid()),
            Self::Task(id) => Some(id.uuid()),
            Self::Difference(id) => Some(id.uuid()),
        }
    }
}

/// What a source promises, and the source's current state. The fields mirror those of `Promise`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PromiseTerms {
    pub source: PromiseSource,
    pub(super) matter: Option<MatterId>,
    pub(super) place: PlaceId,
    pub(super) role: StaffRole,
    pub what: String,
    pub(super) who: Option<String>,
    pub(super) made: Day,
    pub(super) due: Option<Day>,
    /// The source's state: open, done or void.
    pub(super) state: PromiseState,
    pub(super) note: Option<String>,
}

impl PromiseTerms {
    /// The promise terms of a resolution: void unless `holds` is true, and done once all of the resolution's projects
    /// in `projects` have passed acceptance.
    pub fn from_resolution(one: &Resolution, holds: bool, projects: &[Project]) -> Self {
        let works =
            || projects.iter().filter(|project| project.resolution == Some(one.id)).map(|project| project.state);
        let accepted = works().any(|state| state == ProjectState::Accepted)
            && !works()
                .any(|state| matches!(state, ProjectState::Planned | ProjectState::Building | ProjectState::Built));
        Self {
            source: PromiseSource::Resolution(one.id),
            matter: Some(one.matter),
            place: one.place,
            role: StaffRole::Committee,
            what: one.bare_text.clone(),
            who: Some(one.who_acts.clone()),
            made: one.resolved_on,
            due: one.deadline,
            state: match (holds, accepted) {
                (false, _) => PromiseState::Void,
                (true, true) => PromiseState::Done,
                (true, false) => PromiseState::Open,
            },
            note: None,
        }
    }

    /// The promise terms of an answer that says yes. Uses only the need's public fields. `matter` is the
    /// surviving matter after merges.
    pub fn from_need_answer(
        need: &Need,
        matter: &Matter,
        who: Option<String>,
        due: Option<Day>,
        today: Day,
    ) -> Result<Self, PromiseRefusal> {
        let public = need.public_view(matter, today).ok_or(PromiseRefusal::Private)?;
        let title = matter.title.clone().filter(|_| public.adoption == Some(AdoptionDecision::Adopted));
        Ok(Self {
            source: PromiseSource::Answer,
            matter: Some(matter.id),
            place: matter.place,
            role: StaffRole::Committee,
            what: title.ok_or(PromiseRefusal::NotAdopted)?,
            who,
            made: today,
            due: due.map(|due| validate_promised_day(due, today)).transpose()?,
            state: PromiseState::Open,
            note: None,
        })
    }

    pub fn from_unpaid_job(job: &Job, matter: &Matter, today: Day) -> Self {
        Self {
            source: PromiseSource::Job(None),
            matter: Some(matter.id),
            place: matter.place,
            role: StaffRole::Committee,
            what: job.title.clone(),
            who: Some(job.doer.clone()),
            made: today,
            due: Some(job.due),
            state: PromiseState::Open,
            note: None,
        }
    }

    pub fn from_doorstep_job(job: &HouseholdWorksJob) -> Self {
        Self {
            source: PromiseSource::Job(Some(job.id)),
            matter: job.matter,
            place: job.place,
            role: StaffRole::Committee,
            what: job.title.clone(),
            who: Some(job.doer.clone()),
            made: job.opened_on,
            due: Some(job.due),
            state: PromiseState::Open,
            note: None,
        }
    }

    /// The promise terms of a meeting point. `None` if the point has no owner or no text, or its meeting is a draft or
    /// still open. Also `None` for an informal meeting called by residents, who cannot promise anything for the
    /// committee.
    pub fn from_discussion_point(one: &DiscussionPoint, talk: &Meeting) -> Option<Self> {
        if one.text.is_empty() || talk.caller == Some(InformalMeetingHostKind::Residents) {
            return None;
        }
        Some(Self {
            source: PromiseSource::Point(one.id),
            matter: one.matter,
            place: talk.place,
            role: StaffRole::Committee,
            what: one.text.clone(),
            who: Some(one.taken_by.clone()?),
            made: talk.held_on?,
            due: one.due_on,
            state: match (talk.state, one.outcome) {
                (MeetingState::Draft | MeetingState::Open, _) => return None,
                (MeetingState::Cancelled, _) | (_, Some(DiscussionPointOutcome::NotAdopted)) => PromiseState::Void,
                (_, Some(DiscussionPointOutcome::Adopted)) => PromiseState::Done,
                (_, None) => PromiseState::Open,
            },
            note: one.reason.clone(),
        })
    }

    /// The terms of the committee's answer to an open difference: `who` does `what` by `due`.
    pub fn from_difference(
        id: DifferenceId,
        of: &Conversation,
        (what, who, due): (String, String, Day),
        today: Day,
    ) -> Result<Self, PromiseRefusal> {
        Ok(Self {
            source: PromiseSource::Difference(id),
            matter: Some(of.matter),
            place: of.place,
            role: StaffRole::Committee,
            what,
            who: Some(who),
            made: today,
            due: Some(validate_promised_day(due, today)?),
            state: PromiseState::Open,
            note: None,
        })
    }

    /// The promise terms of a work plan task. It is owed by the staff role responsible for the place of `owner`;
    /// `level` is that place's level.
    pub fn from_task(one: &Task, programme: &Programme, owner: &NamedOwner, today: Day) -> Self {
        Self {
            source: PromiseSource::Task(one.id),
            matter: None,
            place: owner.place.id,
            role: role_representing_place_level(owner.place.kind.level()).unwrap_or(StaffRole::Committee),
            what: one.goal.clone(),
            who: Some(owner.name.clone()),
            made: today.min(one.due),
            due: Some(one.due),
            state: match one.state {
                TaskState::Open if programme.closed.is_none() => PromiseState::Open,
                TaskState::Done => PromiseState::Done,
                TaskState::Open | TaskState::Dropped => PromiseState::Void,
            },
            note: one.reason.clone(),
        }
    }

    /// Whether a job with these terms is promised already.
    pub fn repeats(&self, earlier: &Promise) -> bool {
        let is_same_day = self.due == earlier.due || self.due == earlier.expected;
        earlier.is_open() && earlier.source == self.source && earlier.what == self.what && is_same_day
    }

    /// Creates the promise for these terms; `None` if the source is not open.
    pub fn to_promise(&self, id: PromiseId) -> Option<Promise> {
        let Self { source, matter, place, role, what, who, made, due, state, note } = self.clone();
        let (expected, photo, ended, disputed) = (None, None, None, None);
        Some(Promise {
            id,
            source,
            matter,
            place,
            role,
            what,
            who,
            made,
            due,
            state,
            expected,
            note,
            photo,
            ended,
            disputed,
            objector: None,
            lifted: None,
            doubted: None,
            version: 1,
            organisation: None,
            is_private: false,
        })
        .filter(Promise::is_open)
    }

    /// Returns a task's promise with the corrected owner and day.
    pub fn follow_corrected_task(&self, promise: &Promise) -> Promise {
        Promise {
            place: self.place,
            role: self.role,
            due: self.due,
            made: promise.made.min(self.made),
            ..promise.clone()
        }
    }

    /// Returns `promise` marked done or void to match its finished source; `None` if nothing changes.
    pub fn end_promise_to_match_source(&self, promise: &Promise, today: Day) -> Option<Promise> {
        let ends = match self.state {
            PromiseState::Done => promise.on(today).allows(PromiseStep::MarkDone),
            PromiseState::Void => promise.on(today).allows(PromiseStep::MarkDone) || promise.is_fulfilled(),
            _ => false,
        };
        ends.then(|| promise.end_with_state(self.state, self.note.clone(), today))
    }

    /// Returns `promise` with the source's corrected text; `None` if the text is the same.
    pub fn reword_promise_to_match_source(&self, promise: &Promise) -> Option<Promise> {
        // A void promise's note is a copy of its source's reason, so update it along with the text.
        let note = if promise.state == PromiseState::Void { &self.note } else { &promise.note };
        // List every field instead of using `..`, so that a new field does not compile until it is explicitly erased
        // or kept.
        Some(Promise {
            what: self.what.clone(),
            // A promise that was handed back names nobody.
            who: promise.who.as_ref().and(self.who.clone()),
            note: note.clone(),
            id: promise.id,
            source: promise.source,
            matter: promise.matter,
            place: promise.place,
            role: promise.role,
            made: promise.made,
            due: promise.due,
            state: promise.state,
            expected: promise.expected,
            photo: promise.photo,
            ended: promise.ended,
            disputed: promise.disputed,
            objector: promise.objector,
            lifted: promise.lifted,
            doubted: promise.doubted,
            organisation: promise.organisation,
            is_private: promise.is_private,
            version: promise.version,
        })
        .filter(|after| after != promise)
    }
}

/// Sets a meeting point's outcome to match its ended promise; `None` if nothing changes.
pub fn sync_point_with_promise(one: &DiscussionPoint, promise: &Promise) -> Option<DiscussionPoint> {
    let outcome = match promise.state {
        PromiseState::Done => DiscussionPointOutcome::Adopted,
        PromiseState::GivenUp => DiscussionPointOutcome::NotAdopted,
        _ => return None,
    };
    point::record_point_outcome(one, outcome, promise.note.clone()).ok()
}

/// Completes or reopens a task to match its promise; `None` if nothing changes.
pub fn sync_task_with_promise(one: &Task, promise: &Promise) -> Option<Task> {
    match (one.state, promise.state) {
        (TaskState::Open, PromiseState::Done) => {
            Some(Task { state: TaskState::Done, ended: promise.ended, ..one.clone() })
        }
        (_, PromiseState::Open) => one.reopen().ok(),
        _ => None,
    }
}

/// Returns the promise of a doorstep job after the job's last step.
pub fn follow_doorstep_job(promise: &Promise, job: &HouseholdWorksJob) -> Promise {
    let state = match job.state {
        HouseholdWorksState::Agreed | HouseholdWorksState::Queried => PromiseState::Open,
        HouseholdWorksState::Done if job.is_doubted() => PromiseState::Open,
        // Supervision's yes overrules no resident.
        HouseholdWorksState::Checked if promise.disputed.is_some() || promise.is_fulfilled() => return promise.clone(),
        HouseholdWorksState::Done | HouseholdWorksState::Checked => PromiseState::Done,
        HouseholdWorksState::Dropped => PromiseState::GivenUp,
    };

    let is_open = state == PromiseState::Open;
    Promise {
        state,
        ended: job.ended_on.filter(|_| !is_open),
        expected: promise.expected.filter(|_| is_open),
        ..promise.clone()
    }
}

impl Promise {
    /// Staff who give a promise up must say why, so only a stop leaves it without a note.
    pub fn has_ended_with_works(&self) -> bool {
        self.source.kind() == PromiseSourceKind::Resolution
            && self.state == PromiseState::GivenUp
            && self.note.is_none()
    }

    /// Gives a resolution's promise up once all its works are stopped, and opens it again when some go on.
    pub fn follow_works(&self, projects: &[Project], today: Day) -> Option<Self> {
        let is_own = |project: &&Project| {
            project.is_public() && project.resolution.map(PromiseSource::Resolution) == Some(self.source)
        };
        let works: Vec<&Project> = projects.iter().filter(is_own).collect();

        if self.is_open() && !works.is_empty() && works.iter().all(|project| project.state == ProjectState::Stopped) {
            return Some(self.end_with_state(PromiseState::GivenUp, None, today));
        }

        let goes_on = self.has_ended_with_works() && works.iter().any(|project| !project.has_ended());
        goes_on.then(|| Self { state: PromiseState::Open, ended: None, ..self.clone() })
    }
}
