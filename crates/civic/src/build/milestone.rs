//! Milestones: the steps of a project's works. A note in the construction diary marks one as reached, and the
//! monitoring group inspects it. Photos are stored only on the note, so they are corrected and withdrawn there. States:
//! `docs/reference/projects.md`.

use super::project::{Project, ProjectState};
use super::works::WorksDiaryNote;
use crate::ground::{GroundRefusal, Grounded};
use crate::id::{MatterId, MilestoneId, OrganisationId, ProjectId, WorksId};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::steps::Steps;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// The maximum length of a milestone's name, in characters.
pub const MILESTONE_NAME_CHARS_MAX: usize = 40;
/// The maximum length of a remark, in characters.
pub const MILESTONE_REMARK_CHARS_MAX: usize = 300;
/// The maximum number of milestones per project, including dropped ones.
pub const MILESTONES_MAX: usize = 30;

str_enum! {
    pub enum MilestoneState = "milestone-state" {
        /// Still to be done, or to be redone.
        Planned = "planned",
        /// Reported as done by the builders.
        Reached = "reached",
        /// Approved by the monitors.
        Checked = "checked",
        /// Removed from the plan.
        Dropped = "dropped",
    }
}

/// One step of the works.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Milestone {
    pub id: MilestoneId,
    pub project: ProjectId,
    pub matter: MatterId,
    pub what: String,
    /// The originally planned day. It never changes, so that a delay is visible.
    pub planned_on: Day,
    /// The current due day.
    pub due_on: Day,
    pub state: MilestoneState,
    /// The diary note that last marked the milestone as reached.
    pub note: Option<WorksId>,
    pub reached_on: Option<Day>,
    /// The day of the monitors' last inspection.
    pub checked_on: Option<Day>,
    /// The monitoring group that inspected; `None` if the supervision committee or an office did.
    pub checker: Option<OrganisationId>,
    /// The monitors' remark.
    pub remark: Option<String>,
    /// Why the milestone was rescheduled or dropped.
    pub reason: Option<String>,
    pub version: i64,
}

refusals! {
    pub enum MilestoneRefusal {
        /// The project is not planned or being built.
        Project { state: ProjectState } => Conflict("refusal-milestone-project").values(state),
        /// The day is not between `from` and `until`.
        Day { from: Day, until: Day } => Invalid("refusal-milestone-day").field("day").values(from, until),
        /// The project already has a milestone with that name.
        Twice => Invalid("refusal-milestone-twice").field("what"),
        /// The project already has `max` milestones.
        TooMany { max: usize } => Conflict("refusal-milestone-too-many").values(max),
        /// The milestone's state does not allow this action.
        State { state: MilestoneState } => Conflict("refusal-milestone-state").field("milestone").values(state),
        /// The milestone belongs to another project.
        Elsewhere => Invalid("field-choose").field("milestone"),
        /// The builders cannot check their own work.
        Own => Forbidden("refusal-milestone-own"),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
        Ground(GroundRefusal),
    }
}

/// Accepts a day from `from` to five years after today.
fn require_day_in_range(day: Day, from: Day, today: Day) -> Result<Day, MilestoneRefusal> {
    let until = today.plus_years(5);
    if (from..=until).contains(&day) { Ok(day) } else { Err(MilestoneRefusal::Day { from, until }) }
}

/// Creates a milestone. `others` are the project's existing ones. Once construction has begun, the due day may be as
/// early as the first day of construction.
pub fn plan_milestone(
    project: &Project,
    others: &[Milestone],
    (what, day): (&str, Day),
    (id, today): (MilestoneId, Day),
) -> Result<Milestone, Vec<MilestoneRefusal>> {
    let mut faults = ValidationErrors::<MilestoneRefusal>::default();
    if !project.is_planned_or_under_way() {
        faults.add(MilestoneRefusal::Project { state: project.state });
    } else {
        faults.take_value_or_add_error(project.in_force());
    }
    if others.len() >= MILESTONES_MAX {
        faults.add(MilestoneRefusal::TooMany { max: MILESTONES_MAX });
    }
    if others.iter().any(|one| one.state != MilestoneState::Dropped && text::looks_same(&one.what, what)) {
        faults.add(MilestoneRefusal::Twice);
    }
    let what = faults.take_value_or_add_error(
        text::parse_line(what, MILESTONE_NAME_CHARS_MAX).map_err(TextFieldError::for_field("what")),
    );
    let day = faults.take_value_or_add_error(require_day_in_range(day, project.begun_on.unwrap_or(today), today));
    faults.into_result(what.zip(day).map(|(what, day)| Milestone {
        id,
        project: project.id,
        matter: project.matter,
        what,
        planned_on: day,
        due_on: day,
        state: MilestoneState::Planned,
        note: None,
        reached_on: None,
        checked_on: None,
        checker: None,
        remark: None,
        reason: None,
        version: 1,
    }))
}

crate::steps! {
    MilestoneStep for Milestone(milestone) -> MilestoneRefusal;
    Reach(KeepWorks) | MoveOrDrop(KeepWorks): if milestone.state != MilestoneState::Planned => State { state: milestone.state };
    Check(ConfirmWorks): if milestone.state != MilestoneState::Reached => State { state: milestone.state };
}

impl Milestone {
    /// Changes the due day, with a public reason.
    pub fn reschedule(&self, day: Day, reason: &str, today: Day) -> Result<Self, MilestoneRefusal> {
        self.check_step(MilestoneStep::MoveOrDrop)?;
        let reason = text::parse_multiline_text(reason, MILESTONE_REMARK_CHARS_MAX)
            .map_err(TextFieldError::for_field("reason"))?;
        Ok(Self { due_on: require_day_in_range(day, today, today)?, reason: Some(reason), ..self.clone() })
    }

    /// Removes the milestone from the plan, with a public reason. The monitors' demand for rework stays visible.
    pub fn drop_from_plan(&self, reason: &str) -> Result<Self, MilestoneRefusal> {
        self.check_step(MilestoneStep::MoveOrDrop)?;
        let reason =
            text::parse_multiline_text(reason, MILESTONE_REMARK_CHARS_MAX).map_err(TextFieldError::for_field("why"))?;
        Ok(Self { state: MilestoneState::Dropped, reason: Some(reason), ..self.clone() })
    }

    /// Marks the milestone as reached by a note of its project's diary.
    pub fn mark_reached(&self, note: &WorksDiaryNote) -> Result<Self, MilestoneRefusal> {
        if note.project != self.project {
            return Err(MilestoneRefusal::Elsewhere);
        }
        self.check_step(MilestoneStep::Reach)?;
        Ok(Self { state: MilestoneState::Reached, note: Some(note.id), reached_on: Some(note.on), ..self.clone() })
    }

    /// Records the monitors' inspection. If the work failed (`sound` is false), a remark is required and the milestone
    /// goes back to `Planned`.
    pub fn record_inspection(
        &self,
        sound: bool,
        remark: &str,
        checker: Option<OrganisationId>,
        today: Day,
    ) -> Result<Self, MilestoneRefusal> {
        self.check_step(MilestoneStep::Check)?;
        let remark = if sound {
            text::parse_optional_multiline_text(remark, MILESTONE_REMARK_CHARS_MAX)
        } else {
            text::parse_multiline_text(remark, MILESTONE_REMARK_CHARS_MAX).map(Some)
        };
        Ok(Self {
            state: if sound { MilestoneState::Checked } else { MilestoneState::Planned },
            reached_on: self.reached_on.filter(|_| sound),
            checked_on: Some(today),
            checker,
            remark: remark.map_err(TextFieldError::for_field("remark"))?,
            ..self.clone()
        })
    }
}

/// The progress of one project's works.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MilestoneProgress<'m> {
    pub done: usize,
    /// The number of milestones that were not dropped; at least one.
    pub all: usize,
    /// The unfinished milestone with the earliest due day.
    pub next: Option<&'m Milestone>,
}

/// Counts the milestones of `project` among `milestones`; `None` if it has none.
pub fn compute_progress(milestones: &[Milestone], project: ProjectId) -> Option<MilestoneProgress<'_>> {
    let own = || milestones.iter().filter(|one| one.project == project && one.state != MilestoneState::Dropped);
    let open = || own().filter(|one| one.state == MilestoneState::Planned);
    let all = own().count();
    (all > 0).then(|| MilestoneProgress {
        done: all - open().count(),
        all,
        next: open().min_by_key(|one| (one.due_on, one.id)),
    })
}

impl Waits for Milestone {
    /// The milestone's project, which counts as open until it is accepted or abandoned.
    type Known = PendingTaskParent;
    fn waits(&self, project: &PendingTaskParent) -> Vec<PendingTask> {
        let duty = |kind| {
            PendingTask::new_staff_task(kind, project.place)
                .with_matter(self.matter)
                .with_page(self.project)
                .with_detail(&self.what)
        };

        let next = self.find_first_allowed([
            (MilestoneStep::Reach, duty(PendingTaskKind::MilestoneReach).with_due_day(self.due_on)),
            (MilestoneStep::Check, duty(PendingTaskKind::MilestoneCheck).with_pending_since_day(self.reached_on)),
        ]);
        Vec::from_iter(next.filter(|_| project.open))
    }
}

impl Auditable for Milestone {
    const NOUN: EntityKind = EntityKind::Milestone;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("project", self.project);
        sheet.write_id("matter", self.matter);
        sheet.write_text_digest("what", &self.what);
        sheet.write_day("planned_on", self.planned_on);
        sheet.write_day("due_on", self.due_on);
        sheet.write_enum("state", self.state);
        sheet.write_optional_id("note", self.note);
        sheet.write_optional_day("reached_on", self.reached_on);
        sheet.write_optional_day("checked_on", self.checked_on);
        sheet.write_optional_id("checker", self.checker);
        sheet.write_optional_text_digest("remark", self.remark.as_deref());
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["what", "remark", "reason"])
    }
}

impl Public for Milestone {
    const LISTED: bool = false;
    fn public(&self) -> Option<SearchListing> {
        Some(SearchListing::UNINDEXED)
    }
}

#[cfg(test)]
mod tests {
    use super::super::project::tests::{id, planned};
    use super::super::works::{DiaryNoteForm, create_diary_note};
    use super::*;
    use crate::lifecycle::matter::tests::day;
    use crate::states;
    use crate::time::Timestamp;
    use crate::token::StrEnum;

    fn today() -> Day {
        day("2026-05-08")
    }
    fn project() -> Project {
        Project { state: ProjectState::Building, begun_on: Some(day("2026-05-06")), ..planned() }
    }
    fn step(what: &str, on: &str) -> Milestone {
        plan_milestone(&project(), &[], (what, day(on)), (id(7), today())).unwrap()
    }
    fn diary() -> WorksDiaryNote {
        let (quality, safety, material, seen) = ("", "", "", "");
        let form = DiaryNoteForm {
            on: Some(today()),
            line: None,
            progress: "挖好了",
            quality,
            safety,
            material,
            seen,
            photos: 0,
        };
        create_diary_note(&project(), &form, Vec::new(), (id(3), Timestamp::from_millis(0), today())).unwrap()
    }

    #[test]
    fn a_milestone_lies_within_running_works_and_is_planned_once() {
        let refused = |project: &Project, others: &[Milestone], on: &str| {
            plan_milestone(project, others, ("路基", day(on)), (id(8), today())).err().unwrap_or_default()
        };
        assert!(refused(&project(), &[], "2026-05-06").is_empty());
        assert!(matches!(refused(&project(), &[], "2026-05-05")[..], [MilestoneRefusal::Day { .. }]));
        assert!(matches!(refused(&project(), &[], "2031-05-09")[..], [MilestoneRefusal::Day { .. }]));
        assert_eq!(refused(&project(), &[step("路 基", "2026-05-09")], "2026-05-10"), [MilestoneRefusal::Twice]);
        let full = vec![step("别的", "2026-05-09"); MILESTONES_MAX];
        assert!(refused(&project(), &full[1..], "2026-05-10").is_empty());
        assert_eq!(refused(&project(), &full, "2026-05-10").len(), 1);
        assert_eq!(refused(&Project { state: ProjectState::Stopped, ..project() }, &[], "2026-05-10").len(), 1);
    }

    #[test]
    fn rework_needs_words_and_takes_the_step_out_of_the_count() {
        let reached = step("路基", "2026-05-09").mark_reached(&diary()).unwrap();
        let all =
            [reached.clone(), step("路面", "2026-05-20"), step("护栏", "2026-05-12").drop_from_plan("不装了").unwrap()];
        let so_far = compute_progress(&all, project().id).unwrap();
        assert_eq!((so_far.done, so_far.all, so_far.next), (1, 2, Some(&all[1])));
        assert!(reached.record_inspection(false, " ", None, today()).is_err());
        let back = [reached.record_inspection(false, "东头没压实", None, today()).unwrap(), all[1].clone()];
        let so_far = compute_progress(&back, project().id).unwrap();
        assert_eq!((so_far.done, so_far.next), (0, Some(&back[0])));
        assert_eq!(compute_progress(&all, id(999)), None);
        assert_eq!(
            all[1].mark_reached(&WorksDiaryNote { project: id(999), ..diary() }),
            Err(MilestoneRefusal::Elsewhere)
        );
    }

    #[test]
    fn the_diagram_draws_what_a_milestone_can_do() {
        let at = |state| Milestone { state, ..step("路基", "2026-05-09") };
        let after = |result: Result<Milestone, MilestoneRefusal>| result.map(|one| one.state);
        let steps = states::collect_transitions(
            MilestoneState::ALL,
            &[
                &|s| after(at(s).reschedule(today(), "下雨", today())),
                &|s| after(at(s).drop_from_plan("不做了")),
                &|s| after(at(s).mark_reached(&diary())),
                &|s| after(at(s).record_inspection(true, "", None, today())),
                &|s| after(at(s).record_inspection(false, "不平", None, today())),
            ],
        );
        let page = include_str!("../../../../docs/reference/projects.md");
        states::assert_matches_diagram(page, "milestone", MilestoneState::ALL, &[MilestoneState::Planned], steps);
    }
}
