//! A programme's work plan: tasks, each with an owner, a deadline and a source document. Completion
//! is shown by evidence links, with no reporting form and no percentage (limit AF2).

use super::evidence::{self, EvidenceLink};
use super::programme::{Programme, ProgrammeRefusal};
use crate::id::{MatterId, OrganisationId, ProgrammeId, TaskId};
use crate::people::doer::Doer;
use crate::people::place::{Place, PlaceLevel};
use crate::programme::programme::ProgrammeStep;
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::refusals;
use crate::stage::Stage;
use crate::steps::Steps;
use crate::str_enum;
use crate::text;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, Waits};
use uuid::Uuid;

pub const GOAL_CHARS_MAX: usize = 120;
/// Maximum length of the source document's reference or the funding source, in characters.
pub const DOCUMENT_REF_CHARS_MAX: usize = 80;
/// The longest reason, in characters.
pub const REASON_CHARS_MAX: usize = 200;
/// Maximum number of helping organisations per task.
pub const HELPING_ORGANISATIONS_MAX: usize = 8;

str_enum! {
    pub enum TaskState = "task-state" {
        Open = "open",
        /// Done, with evidence.
        Done = "done",
        /// Dropped, with a reason.
        Dropped = "dropped",
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TaskOwner {
    pub doer: Doer,
    /// 各镇 or 各分会: all below `doer` do it. It stays one task, so nobody can compare them (AF7).
    pub is_for_each: bool,
}

impl TaskOwner {
    /// It is Chinese, like the name of the place or organisation that it is made from.
    pub fn name(self, own_name: &str) -> String {
        match (self.is_for_each, self.doer) {
            (false, _) => own_name.to_owned(),
            (true, Doer::Office(_)) => "各乡镇".to_owned(),
            (true, Doer::Organisation(_)) => format!("{own_name}各分会"),
        }
    }
}

impl From<OrganisationId> for TaskOwner {
    fn from(id: OrganisationId) -> Self {
        Self { doer: Doer::Organisation(id), is_for_each: false }
    }
}

/// An owner with its name, as lists offer it and pages show it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedOwner {
    pub owner: TaskOwner,
    pub name: String,
    pub place: Place,
}

impl NamedOwner {
    pub fn new(owner: TaskOwner, own_name: &str, place: Place) -> Self {
        Self { owner, name: owner.name(own_name), place }
    }

    pub fn as_helper(&self) -> Option<OrganisationId> {
        self.owner.doer.organisation().filter(|_| !self.owner.is_for_each)
    }

    pub fn form_value(&self) -> String {
        format!("{}{}", self.owner.doer.uuid(), if self.owner.is_for_each { ".each" } else { "" })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deadline {
    On(Day),
    /// 长期坚持.
    Standing,
}

impl Deadline {
    pub const fn last_day(self, of: &Programme) -> Day {
        match self {
            Self::On(day) => day,
            Self::Standing => of.until,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    pub id: TaskId,
    pub programme: ProgrammeId,
    pub goal: String,
    pub owner: TaskOwner,
    /// The organisations that help.
    pub helpers: Vec<OrganisationId>,
    pub due: Day,
    /// It runs as long as its programme, whose last day is `due`.
    pub is_standing: bool,
    /// The official document that the task comes from.
    pub document: String,
    /// The paying office, if the task is assigned to a village.
    pub funding: Option<String>,
    /// Links that show the work done.
    pub evidence: Vec<EvidenceLink>,
    pub state: TaskState,
    /// The day on which the task was done or dropped.
    pub ended: Option<Day>,
    /// Why the task was dropped.
    pub reason: Option<String>,
    /// The stage that it serves, if the plan names one.
    pub stage: Option<Stage>,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum TaskRefusal {
        /// No record has a word in common with the task, and nobody has said that they fit.
        EvidenceDoubtful => Invalid("task-evidence-doubtful").field("fits"),
        /// The deadline is outside the programme's period.
        Outside { from: Day, until: Day } => Invalid("refusal-task-outside").field("due").values(from, until),
        /// A village's task must name the paying office (Villagers' Committees Law art. 43: tasks handed to villages
        /// must be lawful and funded).
        Unfunded => Invalid("refusal-task-unfunded").field("funding"),
        /// The responsible organisation is also listed as a helper.
        OwnerHelps => Invalid("refusal-task-owner-helps").field("helpers"),
        /// Too many helpers.
        TooMany { max: usize } => Invalid("refusal-task-too-many").field("helpers").values(max),
        /// No evidence link was given.
        NoEvidence => Invalid("refusal-task-no-evidence").field("evidence"),
        /// The task's state does not allow this transition.
        OutOfOrder { from: TaskState } => Conflict("refusal-task-out-of-order").values(from),
        EvidenceFirst => Invalid("task-evidence-first"),
        TooMuchEvidence { max: usize } => Invalid("link-too-many").values(max),
        Unrelated => Invalid("task-evidence-unrelated"),
        NotDuringProgramme => Invalid("task-evidence-outside"),
        Unfinished => Invalid("task-evidence-unfinished"),
        StillOpen => Invalid("programme-has-open-tasks"),
    } wraps {
        Text(TextFieldError),
        /// The programme is closed.
        Programme(ProgrammeRefusal),
    }
}

crate::steps! {
    TaskStep for Task(task) -> TaskRefusal;
    Show(KeepProgramme) | Drop(KeepProgramme): if task.state != TaskState::Open => OutOfOrder { from: task.state };
    Reopen(KeepProgramme): if task.state != TaskState::Done => OutOfOrder { from: task.state };
}

#[derive(Clone, Debug)]
pub struct TaskForm {
    pub goal: String,
    pub owner: TaskOwner,
    /// The level of the owner's place.
    pub owner_level: PlaceLevel,
    /// The organisations that help.
    pub helpers: Vec<OrganisationId>,
    pub due: Deadline,
    pub document: String,
    /// The paying office, or empty if none is required.
    pub funding: String,
}

/// Plans are often ordered by the five stages, so a goal that names exactly one of them gets its seal without a form.
fn find_named_stage(goal: &str) -> Option<Stage> {
    let names = [
        ("共谋", Stage::Decide),
        ("共建", Stage::Build),
        ("共管", Stage::Manage),
        ("共评", Stage::Evaluate),
        ("共享", Stage::Share),
    ];
    let mut named = names.into_iter().filter(|(name, _)| goal.contains(name)).map(|(_, stage)| stage);

    named.next().filter(|_| named.next().is_none())
}

pub fn create_work_plan_task(id: TaskId, programme: &Programme, form: &TaskForm) -> Result<Task, Vec<TaskRefusal>> {
    programme.check_step(ProgrammeStep::Plan).map_err(|refusal| vec![refusal.into()])?;
    let mut faults = ValidationErrors::<TaskRefusal>::default();
    let goal = faults.take_value_or_add_error(
        text::parse_line(&form.goal, GOAL_CHARS_MAX).map_err(TextFieldError::for_field("goal")),
    );
    let document = faults.take_value_or_add_error(
        text::parse_line(&form.document, DOCUMENT_REF_CHARS_MAX).map_err(TextFieldError::for_field("document")),
    );
    let funding = faults.take_value_or_add_error(
        text::parse_optional_line(&form.funding, DOCUMENT_REF_CHARS_MAX).map_err(TextFieldError::for_field("funding")),
    );
    // A task for a village must name the office that pays for it (limit AF11).
    if matches!(form.owner_level, PlaceLevel::Village | PlaceLevel::Hamlet) && funding == Some(None) {
        faults.add(TaskRefusal::Unfunded);
    }

    let due = form.due.last_day(programme);
    if due < programme.from || due > programme.until {
        faults.add(TaskRefusal::Outside { from: programme.from, until: programme.until });
    }
    let mut helpers: Vec<OrganisationId> = Vec::new();
    for helper in &form.helpers {
        if TaskOwner::from(*helper) == form.owner {
            faults.add(TaskRefusal::OwnerHelps);
        } else if !helpers.contains(helper) {
            helpers.push(*helper);
        }
    }
    if helpers.len() > HELPING_ORGANISATIONS_MAX {
        faults.add(TaskRefusal::TooMany { max: HELPING_ORGANISATIONS_MAX });
    }
    let task = (|| {
        Some(Task {
            id,
            programme: programme.id,
            goal: goal?,
            owner: form.owner,
            helpers,
            due,
            is_standing: form.due == Deadline::Standing,
            document: document?,
            funding: funding?,
            evidence: Vec::new(),
            state: TaskState::Open,
            ended: None,
            reason: None,
            stage: find_named_stage(&form.goal),
            version: 1,
        })
    })();
    faults.into_result(task)
}

impl Task {
    /// The form that would make this task. `owner_level` is the level of its owner's place.
    pub fn to_form(&self, owner_level: PlaceLevel) -> TaskForm {
        TaskForm {
            goal: self.goal.clone(),
            owner: self.owner,
            owner_level,
            helpers: self.helpers.clone(),
            due: self.deadline(),
            document: self.document.clone(),
            funding: self.funding.clone().unwrap_or_default(),
        }
    }

    /// Takes the typed values of `form`, and keeps what has become of the task.
    pub fn correct(&self, programme: &Programme, form: &TaskForm) -> Result<Self, Vec<TaskRefusal>> {
        let Self { goal, owner, due, is_standing, document, funding, .. } =
            create_work_plan_task(self.id, programme, form)?;
        Ok(Self { goal, owner, due, is_standing, document, funding, ..self.clone() })
    }

    /// The day of its entry. A plan that was entered after the deadline says nothing about when its work began.
    pub fn first_day(&self, programme: &Programme) -> Day {
        Some(self.id.creation_day()).filter(|day| *day < self.due).unwrap_or(programme.from)
    }

    /// Records evidence of progress. With `done`, also completes the task as of `day_done`.
    pub fn record_evidence(&self, evidence: &[EvidenceLink], done: bool, day_done: Day) -> Result<Self, TaskRefusal> {
        self.check_step(TaskStep::Show)?;
        if evidence.len() > evidence::EVIDENCE_LINKS_MAX {
            return Err(TaskRefusal::TooMuchEvidence { max: evidence::EVIDENCE_LINKS_MAX });
        }

        let evidence = evidence::dedup_evidence_links(evidence);
        if evidence.is_empty() {
            return Err(TaskRefusal::NoEvidence);
        }
        let (state, ended) = if done { (TaskState::Done, Some(day_done)) } else { (TaskState::Open, None) };
        Ok(Self { evidence, state, ended, ..self.clone() })
    }

    /// Reopens a task that the assigning office does not accept as done.
    pub(crate) fn reopen(&self) -> Result<Self, TaskRefusal> {
        self.check_step(TaskStep::Reopen)?;
        Ok(Self { state: TaskState::Open, ended: None, ..self.clone() })
    }

    pub fn abandon(&self, reason: &str, today: Day) -> Result<Self, TaskRefusal> {
        self.check_step(TaskStep::Drop)?;
        let reason = text::parse_line(reason, REASON_CHARS_MAX).map_err(TextFieldError::for_field("reason"))?;
        Ok(Self { state: TaskState::Dropped, ended: Some(today), reason: Some(reason), ..self.clone() })
    }

    pub const fn deadline(&self) -> Deadline {
        if self.is_standing { Deadline::Standing } else { Deadline::On(self.due) }
    }

    /// A standing task that has something to show is done when its programme closes.
    pub fn end_with(&self, programme: &Programme) -> Option<Self> {
        let closed = programme.closed.filter(|_| self.is_standing)?;
        self.record_evidence(&self.evidence, true, closed.min(programme.until)).ok()
    }

    /// Whether the next programme would take it on.
    pub fn goes_on(&self) -> bool {
        self.state == TaskState::Open || (self.is_standing && self.state == TaskState::Done)
    }

    pub fn is_overdue(&self, today: Day) -> bool {
        self.state == TaskState::Open && self.due < today
    }

    pub fn check_has_evidence(&self) -> Result<(), TaskRefusal> {
        if self.evidence.is_empty() { Err(TaskRefusal::EvidenceFirst) } else { Ok(()) }
    }
}

impl Waits for Task {
    /// The owner's place, the programme's first day and whether it is open; and the others who act in it.
    type Known = (PendingTaskParent, Vec<Doer>);

    fn waits(&self, (owner, others): &Self::Known) -> Vec<PendingTask> {
        if !self.allows(TaskStep::Show) || !owner.open {
            return Vec::new();
        }

        let duty = PendingTask::new_staff_task(PendingTaskKind::TaskDo, owner.place)
            .with_addressee(self.owner.doer.addressee())
            .with_page(self.programme)
            .with_due_day((!self.is_standing).then_some(self.due));

        // A late task still needs them.
        let last_shown = if self.is_standing { self.due } else { self.due.plus_years(1) };
        let invitations = others.iter().map(|other| {
            other.invite(PendingTaskKind::TaskJoin, owner.place, self.due).with_last_shown_day(last_shown)
        });

        [duty]
            .into_iter()
            .chain(invitations)
            .map(|wait| owner.day.into_iter().fold(wait, PendingTask::with_first_shown_day).with_title(&self.goal))
            .collect()
    }
}

impl Auditable for Task {
    const NOUN: EntityKind = EntityKind::Task;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.evidence.iter().filter_map(|link| link.matter_id()).collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("programme", self.programme);
        sheet.write_text_digest("goal", &self.goal);
        match self.owner.doer {
            Doer::Organisation(id) => sheet.write_id("owner", id),
            Doer::Office(id) => sheet.write_id("office", id),
        }
        // Tasks from before schema 0474 have neither fact.
        if self.owner.is_for_each || self.is_standing {
            sheet.write_bool("for_each", self.owner.is_for_each);
            sheet.write_bool("standing", self.is_standing);
        }
        sheet.write_unsalted_str("helpers", &evidence::join_ids_with_commas(&self.helpers));
        sheet.write_day("due", self.due);
        sheet.write_text_digest("document", &self.document);
        sheet.write_optional_text_digest("funding", self.funding.as_deref());
        sheet.write_unsalted_str("evidence", &evidence::join_evidence_links(&self.evidence));
        sheet.write_enum("state", self.state);
        sheet.write_optional_day("ended", self.ended);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        if let Some(stage) = self.stage {
            sheet.write_enum("stage", stage);
        }
    }
}

impl Public for Task {
    fn public(&self) -> Option<SearchListing> {
        Some(
            SearchResultHeading::new(SearchListingKind::Task, self.id.creation_day())
                .into_child_listing(self.programme)
                .with_searchable_texts([&self.goal])
                .with_searchable_texts(&self.reason),
        )
    }
}

/// A programme closes after its tasks, but for standing ones and those whose goal a later programme has taken on.
pub fn check_tasks_ended(tasks: &[Task], later_goals: &[String]) -> Result<(), TaskRefusal> {
    let is_owed = |task: &Task| task.state == TaskState::Open && !task.is_standing && !later_goals.contains(&task.goal);

    if tasks.iter().any(is_owed) { Err(TaskRefusal::StillOpen) } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use super::super::programme::tests::programme;
    use super::*;
    use crate::id::Id;
    use crate::states;
    use crate::token::StrEnum;

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }
    fn form(level: PlaceLevel, funding: &str) -> TaskForm {
        TaskForm {
            goal: "每个乡镇办一个样子出来".into(),
            owner: OrganisationId::from(Uuid::from_u128(20)).into(),
            owner_level: level,
            helpers: vec![Id::from(Uuid::from_u128(21))],
            due: Deadline::On(day("2026-06-30")),
            document: "工作方案第三条".into(),
            funding: funding.into(),
        }
    }
    fn taken(form: &TaskForm) -> Result<Task, Vec<TaskRefusal>> {
        create_work_plan_task(Id::from(Uuid::from_u128(9)), &programme(), form)
    }
    fn evidence() -> [EvidenceLink; 1] {
        [EvidenceLink::Matter(Id::from(Uuid::from_u128(4)))]
    }

    #[test]
    fn nothing_is_laid_upon_a_village_without_saying_who_pays() {
        for (level, funding, fits) in [
            (PlaceLevel::County, "", true),
            (PlaceLevel::Township, "", true),
            (PlaceLevel::Village, "", false),
            (PlaceLevel::Village, "县财政局", true),
            (PlaceLevel::Hamlet, "", false),
        ] {
            let taken = taken(&form(level, funding));
            assert_eq!(taken.is_ok(), fits, "{level:?}");
            if !fits {
                assert_eq!(taken.unwrap_err(), [TaskRefusal::Unfunded]);
            }
        }
        assert!(matches!(
            taken(&TaskForm { document: " ".into(), ..form(PlaceLevel::County, "") }).unwrap_err()[..],
            [TaskRefusal::Text(_)]
        ));
    }

    #[test]
    fn a_task_lies_within_its_programme_and_nobody_helps_oneself() {
        for (due, fits) in [("2025-12-31", false), ("2026-01-01", true), ("2027-12-31", true), ("2028-01-01", false)] {
            assert_eq!(
                taken(&TaskForm { due: Deadline::On(day(due)), ..form(PlaceLevel::County, "") }).is_ok(),
                fits,
                "{due}"
            );
        }
        let own = TaskForm { helpers: vec![Id::from(Uuid::from_u128(20))], ..form(PlaceLevel::County, "") };
        assert_eq!(taken(&own).unwrap_err(), [TaskRefusal::OwnerHelps]);
    }

    #[test]
    fn a_task_is_done_where_one_can_see_it() {
        let task = taken(&form(PlaceLevel::County, "")).unwrap();
        assert!(task.is_overdue(day("2026-07-01")) && !task.is_overdue(day("2026-06-30")));
        assert_eq!(task.record_evidence(&[], true, day("2026-06-01")), Err(TaskRefusal::NoEvidence));
        let half = task.record_evidence(&evidence(), false, day("2026-06-01")).unwrap();
        assert_eq!((half.state, half.matters().len()), (TaskState::Open, 1));
        let done = half.record_evidence(&evidence(), true, day("2026-07-05")).unwrap();
        assert!(!done.is_overdue(day("2026-08-01")));
        assert_eq!(done.abandon("x", day("2026-08-01")), Err(TaskRefusal::OutOfOrder { from: TaskState::Done }));
    }

    #[test]
    fn the_diagram_draws_what_a_task_can_do() {
        let first = taken(&form(PlaceLevel::County, "")).unwrap();
        let at = |state| Task { state, ..first.clone() };
        let steps = states::collect_transitions(
            TaskState::ALL,
            &[
                &|s| at(s).reopen().map(|one| one.state),
                &|s| at(s).record_evidence(&evidence(), false, day("2026-06-01")).map(|one| one.state),
                &|s| at(s).record_evidence(&evidence(), true, day("2026-06-01")).map(|one| one.state),
                &|s| at(s).abandon("不办了", day("2026-06-01")).map(|one| one.state),
            ],
        );
        let page = include_str!("../../../../docs/reference/programmes.md");
        states::assert_matches_diagram(page, "task", TaskState::ALL, &[first.state], steps);
    }
}
