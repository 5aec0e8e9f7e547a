//! Acceptance inspections of finished works: planned versus built, residents' opinion, and defects to repair.
//!
//! A photo of the report that the inspectors signed is compulsory, as a paper and not as proof of presence (AF3). The person who
//! entered the numbers cannot confirm them. A conditional acceptance passes once every defect is repaired and rechecked
//! by another person. States and what is left out: `docs/reference/projects.md`.

use super::project::{BudgetLine, BudgetResourceKind, Project, ProjectState, ProjectStep};
use super::sealed_amount;
use super::workday::Workdays;
use crate::build::project::ProjectRefusal;
use crate::id::{AcceptanceId, AccountId, DefectId, FileId, MatterId, ProjectId, SurveyId};
use crate::money::Fen;
use crate::people::second_party::took_part;
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::steps::Steps;
use crate::time::{Day, Timestamp};
use crate::token::StrEnum;
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, Waits};
use crate::{refusals, small_counts, str_enum, text};
use std::fmt::Write;
use uuid::Uuid;

/// Maximum length of the quality notes, member list and reason, in characters.
pub const ACCEPTANCE_TEXT_CHARS_MAX: usize = 500;
/// Maximum length of a one-line text, in characters.
pub const ACCEPTANCE_LINE_CHARS_MAX: usize = 120;
/// Maximum number of defects in one acceptance.
pub const DEFECTS_PER_ACCEPTANCE_MAX: usize = 20;
/// Maximum number of photos of the signed inspection report.
pub const SIGNED_PAPER_PHOTOS_MAX: usize = 6;
/// Maximum number of residents who can be recorded as asked for their opinion.
pub const RESPONDENTS_MAX: u32 = 100_000;

str_enum! {
    /// The administrative level that carries out the acceptance.
    pub enum AcceptanceLevel = "acceptance-level" {
        Village = "village",
        /// Township or town.
        Town = "town",
        County = "county",
    }
    pub enum AcceptanceVerdict = "verdict" {
        /// The works have no defects.
        Pass = "pass",
        /// Passes once the defects are repaired.
        Conditional = "conditional",
        /// The works must be rebuilt.
        Fail = "fail",
    }
    pub enum AcceptanceState = "acceptance-state" {
        /// Entered by one person, not yet confirmed.
        Entered = "entered",
        /// Confirmed by a second person.
        Confirmed = "confirmed",
        /// Rejected by a second person.
        Refused = "refused",
    }
    pub enum DefectState = "defect-state" {
        /// Awaiting repair.
        Open = "open",
        /// Reported as repaired by one person.
        Mended = "mended",
        /// The repair was confirmed by a second person.
        Rechecked = "rechecked",
    }
}

/// A budget line with its actual figures.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BudgetLineWithActuals {
    pub planned: BudgetLine,
    /// The actual quantity, as free text.
    pub quantity: Option<String>,
    /// The actual cost, for a budget line paid in money.
    pub amount: Option<Fen>,
    /// The actual days worked, for a budget line provided as labour.
    pub days: Option<Workdays>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Acceptance {
    pub id: AcceptanceId,
    pub project: ProjectId,
    pub matter: MatterId,
    pub level: AcceptanceLevel,
    pub held_on: Day,
    /// Planned and actual figures for each budget line, in budget order.
    pub lines: Vec<BudgetLineWithActuals>,
    /// Notes on quality.
    pub quality: String,
    /// The people who took part in the inspection, by office or function.
    pub members: String,
    /// How many residents were satisfied, and how many were asked on paper.
    pub opinion: Option<(u32, u32)>,
    /// The counted survey and its question that `opinion` comes from. `None` if the numbers were typed.
    pub opinion_source: Option<(SurveyId, String)>,
    pub verdict: AcceptanceVerdict,
    /// Photos of the inspection report that the inspectors signed.
    pub papers: Vec<FileId>,
    pub state: AcceptanceState,
    pub entered_by: Option<AccountId>,
    /// The reason why the second person rejected the acceptance.
    pub refused_because: Option<String>,
    /// The day the acceptance passed: on confirmation, or when its last defect was rechecked.
    pub passed_on: Option<Day>,
    pub recorded_at: Timestamp,
    pub version: i64,
}

impl HasPersonalData for Acceptance {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::for_staff_accounts(
                "acceptance.entered_by",
                "to make sure that a second person confirms",
            ),
            PersonalDataColumns::for_names_in_public_documents(
                "acceptance.members",
                "who answers for an acceptance; public",
            ),
        ]
    }
}

/// A flaw found at an acceptance that must be repaired.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Defect {
    pub id: DefectId,
    pub acceptance: AcceptanceId,
    pub project: ProjectId,
    pub matter: MatterId,
    /// Position in the acceptance's list, from 1.
    pub position: i64,
    pub what: String,
    pub due_on: Day,
    /// The organisation that must repair the defect.
    pub owner: String,
    pub state: DefectState,
    pub mended_on: Option<Day>,
    /// The account that reported the repair.
    pub mended_by: Option<AccountId>,
    pub rechecked_on: Option<Day>,
    pub version: i64,
}

impl HasPersonalData for Defect {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_staff_accounts("defect.mended_by", "to make sure that a second person rechecks")]
    }
}

impl Defect {
    /// Whether the defect is still open after its due day.
    pub fn is_late(&self, today: Day) -> bool {
        self.state == DefectState::Open && today > self.due_on
    }
}

refusals! {
    pub enum AcceptanceRefusal {
        /// The project's state does not allow this action.
        Project { state: ProjectState } => Conflict("refusal-acceptance-project").values(state),
        /// The day is missing.
        DayMissing { field: &'static str } => Invalid("field-day-empty").field(*field),
        /// The day is in the future.
        DayToCome => Invalid("refusal-project-day-to-come").field("day"),
        /// The day is before the works were finished.
        TooEarly { day: Day } => Invalid("refusal-project-too-early").field("day").values(day),
        /// The actual figure of budget line `n` is missing or invalid.
        Actual { n: i64 } => Invalid("refusal-acceptance-actual").field("lines").values(n),
        /// More residents were satisfied than were asked, or only one of the two numbers is given.
        Opinion => Invalid("refusal-acceptance-opinion").field("content"),
        /// No photo of the signed inspection report was uploaded.
        NoPaper => Invalid("refusal-acceptance-no-paper").field("photo"),
        /// A conditional acceptance must list defects.
        NoDefects => Invalid("refusal-acceptance-no-defects").field("defects"),
        /// A passed acceptance cannot have defects.
        Defects => Invalid("refusal-acceptance-defects").field("defects"),
        TooMany { max: i64 } => Invalid("refusal-project-too-many").field("defects").values(max),
        /// The person who entered the acceptance cannot also confirm it.
        EnteredByYou => Forbidden("refusal-acceptance-entered-by-you"),
        /// The person who reported the repair cannot also recheck it.
        MendedByYou => Forbidden("refusal-acceptance-mended-by-you"),
        /// The acceptance is already confirmed or rejected.
        State { state: AcceptanceState } => Conflict("refusal-acceptance-state").values(state),
        /// The defect's state does not allow this action.
        Defect { state: DefectState } => Conflict("refusal-acceptance-defect").values(state),
        /// Another acceptance of the project awaits confirmation.
        Waiting => Conflict("refusal-acceptance-waiting"),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
    }
}

/// The form input for one budget line.
#[derive(Clone, Copy, Debug, Default)]
pub struct AcceptanceLineForm<'a> {
    /// The actual quantity, as free text.
    pub quantity: &'a str,
    /// The actual amount, in yuan or in days of labour, depending on how the line is funded.
    pub amount: &'a str,
}

#[derive(Clone, Copy, Debug)]
pub struct DefectForm<'a> {
    pub what: &'a str,
    pub due_on: Option<Day>,
    /// The organisation that must repair the defect.
    pub owner: &'a str,
}

#[derive(Clone, Debug)]
pub struct AcceptanceForm<'a> {
    pub level: AcceptanceLevel,
    pub held_on: Option<Day>,
    /// One entry per budget line.
    pub lines: Vec<AcceptanceLineForm<'a>>,
    /// Notes on quality.
    pub quality: &'a str,
    /// The people who took part in the inspection.
    pub members: &'a str,
    /// How many residents were satisfied, and how many were asked.
    pub opinion: (&'a str, &'a str),
    pub verdict: AcceptanceVerdict,
    pub defects: Vec<DefectForm<'a>>,
    /// The number of photos of the signed inspection report.
    pub papers: usize,
}

/// Validates the form and creates an acceptance with its defects. `fresh` generates the defects' ids. `before` are the
/// project's earlier acceptances.
pub fn create_acceptance_with_defects(
    project: &Project,
    form: &AcceptanceForm<'_>,
    papers: Vec<FileId>,
    before: &[Acceptance],
    (id, by, now, today): (AcceptanceId, Option<AccountId>, Timestamp, Day),
    fresh: &mut dyn FnMut() -> DefectId,
) -> Result<(Acceptance, Vec<Defect>), Vec<AcceptanceRefusal>> {
    let mut faults = ValidationErrors::<AcceptanceRefusal>::default();
    if !project.allows(ProjectStep::Accept) {
        faults.add(AcceptanceRefusal::Project { state: project.state });
    }
    if before.iter().any(|one| one.allows(AcceptanceStep::ConfirmOrRefuse)) {
        faults.add(AcceptanceRefusal::Waiting);
    }
    let held_on = faults.take_value_or_add_error(form.held_on.ok_or(AcceptanceRefusal::DayMissing { field: "day" }));
    if let Some(on) = held_on {
        if on > today {
            faults.add(AcceptanceRefusal::DayToCome);
        }
        match project.built_on {
            Some(day) if on < day => faults.add(AcceptanceRefusal::TooEarly { day }),
            _ => {}
        }
    }
    let mut lines = Vec::new();
    for (n, planned) in (1_i64..).zip(&project.budget.lines) {
        let typed = usize::try_from(n - 1).ok().and_then(|at| form.lines.get(at)).copied().unwrap_or_default();
        let quantity = faults.take_value_or_add_error(
            text::parse_optional_line(typed.quantity, ACCEPTANCE_LINE_CHARS_MAX)
                .map_err(TextFieldError::for_field("lines")),
        );
        let number = match planned.cover {
            BudgetResourceKind::Money => Fen::parse_yuan(typed.amount).map(|amount| (Some(amount), None)),
            BudgetResourceKind::Labour => Workdays::parse(typed.amount).map(|days| (None, Some(days))),
            // Gifts in kind have no price, only a quantity as text.
            BudgetResourceKind::Things => typed.amount.trim().is_empty().then_some((None, None)),
        };
        let number = faults.take_value_or_add_error(number.ok_or(AcceptanceRefusal::Actual { n }));
        if let (Some(quantity), Some((amount, days))) = (quantity, number) {
            lines.push(BudgetLineWithActuals { planned: planned.clone(), quantity, amount, days });
        }
    }
    let quality = faults.take_value_or_add_error(
        text::parse_multiline_text(form.quality, ACCEPTANCE_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("quality")),
    );
    let members = faults.take_value_or_add_error(
        text::parse_multiline_text(form.members, ACCEPTANCE_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("members")),
    );
    let opinion = match form.opinion {
        (content, asked) if content.trim().is_empty() && asked.trim().is_empty() => Some(None),
        (content, asked) => {
            match (text::parse_count(content, RESPONDENTS_MAX), text::parse_count(asked, RESPONDENTS_MAX)) {
                (Some(content), Some(asked)) if content <= asked && asked > 0 => {
                    Some(Some(small_counts::publishable_ratio((content, asked)).unwrap_or_default()))
                }
                _ => None,
            }
        }
    };
    let opinion = faults.take_value_or_add_error(opinion.ok_or(AcceptanceRefusal::Opinion));
    if form.papers == 0 {
        faults.add(AcceptanceRefusal::NoPaper);
    }
    match (form.verdict, form.defects.len()) {
        (AcceptanceVerdict::Conditional, 0) => faults.add(AcceptanceRefusal::NoDefects),
        (AcceptanceVerdict::Pass, 1..) => faults.add(AcceptanceRefusal::Defects),
        (_, n) if n > DEFECTS_PER_ACCEPTANCE_MAX => {
            faults
                .add(AcceptanceRefusal::TooMany { max: i64::try_from(DEFECTS_PER_ACCEPTANCE_MAX).unwrap_or(i64::MAX) });
        }
        _ => {}
    }
    let mut defects = Vec::new();
    for (position, typed) in (1_i64..).zip(&form.defects) {
        let what = faults.take_value_or_add_error(
            text::parse_line(typed.what, ACCEPTANCE_LINE_CHARS_MAX).map_err(TextFieldError::for_field("defects")),
        );
        let owner = faults.take_value_or_add_error(
            text::parse_line(typed.owner, ACCEPTANCE_LINE_CHARS_MAX).map_err(TextFieldError::for_field("defects")),
        );
        let due_on =
            faults.take_value_or_add_error(typed.due_on.ok_or(AcceptanceRefusal::DayMissing { field: "defects" }));
        if let (Some(what), Some(owner), Some(due_on)) = (what, owner, due_on) {
            defects.push(Defect {
                id: fresh(),
                acceptance: id,
                project: project.id,
                matter: project.matter,
                position,
                what,
                due_on,
                owner,
                state: DefectState::Open,
                mended_on: None,
                mended_by: None,
                rechecked_on: None,
                version: 1,
            });
        }
    }
    let made = (|| {
        let acceptance = Acceptance {
            id,
            opinion_source: None,
            project: project.id,
            matter: project.matter,
            level: form.level,
            held_on: held_on?,
            lines,
            quality: quality?,
            members: members?,
            opinion: opinion?,
            verdict: form.verdict,
            papers,
            state: AcceptanceState::Entered,
            entered_by: by,
            refused_because: None,
            passed_on: None,
            recorded_at: now,
            version: 1,
        };
        Some((acceptance, defects))
    })();
    faults.into_result(made)
}

crate::steps! {
    AcceptanceStep for Acceptance(acceptance) -> AcceptanceRefusal;
    ConfirmOrRefuse(ConfirmWorks): if acceptance.state != AcceptanceState::Entered => State { state: acceptance.state };
    // Every step of one of its defects needs this one too.
    MendDefects(KeepWorks): if acceptance.state != AcceptanceState::Confirmed => State { state: acceptance.state };
}

impl Acceptance {
    /// Once confirmed, it makes finished works accepted if it passed, and resumes them if it failed.
    pub fn apply_to_project(&self, project: &Project, today: Day) -> Result<Project, ProjectRefusal> {
        match (self.state, self.verdict, self.passed_on, project.state) {
            (AcceptanceState::Confirmed, _, Some(_), ProjectState::Built) => project.mark_accepted(self.held_on, today),
            (AcceptanceState::Confirmed, AcceptanceVerdict::Fail, None, ProjectState::Built) => project.resume_works(),
            _ => Ok(project.clone()),
        }
    }

    /// The actual cost of the budget lines that are paid in money.
    pub fn actual_cost(&self) -> Fen {
        self.lines.iter().fold(Fen::default(), |all, one| all.plus(one.amount.unwrap_or_default()))
    }
    /// The planned cost of the budget lines that are paid in money.
    pub fn planned_cost(&self) -> Fen {
        self.lines.iter().fold(Fen::default(), |all, one| all.plus(one.planned.amount.unwrap_or_default()))
    }
    /// The residents' satisfaction as (satisfied, asked), for public display; `None` if too few were asked.
    pub fn public_satisfaction_counts(&self) -> Option<(u32, u32)> {
        self.opinion.and_then(small_counts::publishable_ratio)
    }
    pub fn check_second_person_may_review(&self, by: Option<AccountId>) -> Result<(), AcceptanceRefusal> {
        self.check_step(AcceptanceStep::ConfirmOrRefuse)?;
        if took_part(by, [self.entered_by]) {
            return Err(AcceptanceRefusal::EnteredByYou);
        }
        Ok(())
    }
    /// Confirms the entry. `by` must differ from the account that entered it.
    pub fn confirm(&self, by: Option<AccountId>, today: Day) -> Result<Self, AcceptanceRefusal> {
        self.check_second_person_may_review(by)?;
        let passed_on = (self.verdict == AcceptanceVerdict::Pass).then_some(today);
        Ok(Self { state: AcceptanceState::Confirmed, passed_on, ..self.clone() })
    }
    /// Rejects the entry. `by` must differ from the account that entered it.
    pub fn reject(&self, by: Option<AccountId>, reason: &str) -> Result<Self, AcceptanceRefusal> {
        let reason = text::parse_multiline_text(reason, ACCEPTANCE_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("reason"))?;
        self.check_second_person_may_review(by)?;
        Ok(Self { state: AcceptanceState::Refused, refused_because: Some(reason), ..self.clone() })
    }
    /// Marks a conditional acceptance as passed once all its defects are rechecked; otherwise changes nothing.
    #[must_use]
    pub fn pass_if_all_defects_rechecked(&self, defects: &[Defect], today: Day) -> Self {
        let all = defects.iter().filter(|one| one.acceptance == self.id).all(|one| one.state == DefectState::Rechecked);
        let passes = all
            && self.state == AcceptanceState::Confirmed
            && self.verdict == AcceptanceVerdict::Conditional
            && self.passed_on.is_none();
        Self { passed_on: if passes { Some(today) } else { self.passed_on }, ..self.clone() }
    }
    fn format_budget_lines(&self) -> String {
        let mut out = String::new();
        for one in &self.lines {
            let amounts = sealed_amount::format_columns(one.amount, one.days);
            let quantity = one.quantity.as_deref().unwrap_or_default();
            let planned = sealed_amount::format_pair(one.planned.amount, one.planned.days);
            let _ = writeln!(
                out,
                "{}\t{}\t{}\t{planned}\t{quantity}\t{amounts}",
                one.planned.name,
                one.planned.cover.as_str(),
                one.planned.quantity.as_deref().unwrap_or_default()
            );
        }
        out
    }
}

crate::steps! {
    DefectStep for Defect(defect) -> AcceptanceRefusal;
    Mend(KeepWorks): if defect.state != DefectState::Open => Defect { state: defect.state };
    Recheck(ConfirmWorks): if defect.state != DefectState::Mended => Defect { state: defect.state };
}

impl Defect {
    pub fn mark_repaired(&self, by: Option<AccountId>, today: Day) -> Result<Self, AcceptanceRefusal> {
        self.check_step(DefectStep::Mend)?;
        Ok(Self { state: DefectState::Mended, mended_on: Some(today), mended_by: by, ..self.clone() })
    }
    /// Confirms the repair. `by` must differ from the account that reported it.
    pub fn confirm_repair(&self, by: Option<AccountId>, today: Day) -> Result<Self, AcceptanceRefusal> {
        self.check_step(DefectStep::Recheck)?;
        if took_part(by, [self.mended_by]) {
            return Err(AcceptanceRefusal::MendedByYou);
        }
        Ok(Self { state: DefectState::Rechecked, rechecked_on: Some(today), ..self.clone() })
    }
    /// Reopens the defect after its recheck failed.
    pub fn reopen(&self) -> Result<Self, AcceptanceRefusal> {
        self.check_step(DefectStep::Recheck)?;
        Ok(Self { state: DefectState::Open, mended_on: None, mended_by: None, ..self.clone() })
    }
}

/// Whether there is a published project that was not stopped, and all such projects are accepted.
pub fn are_all_projects_accepted(projects: &[Project]) -> bool {
    let mut standing = projects.iter().filter(|one| one.is_public() && one.state != ProjectState::Stopped).peekable();
    standing.peek().is_some() && standing.all(|one| one.state == ProjectState::Accepted)
}

impl Waits for Acceptance {
    type Known = PendingTaskParent;
    fn waits(&self, project: &PendingTaskParent) -> Vec<PendingTask> {
        PendingTask::new_staff_task(PendingTaskKind::AcceptanceConfirm, project.place)
            .with_matter(self.matter)
            .with_page(self.project)
            .with_title(&project.title)
            .with_pending_since_day(self.held_on)
            .with_excluded_account(self.entered_by)
            .into_vec_if(self.allows(AcceptanceStep::ConfirmOrRefuse) && project.open)
    }
}

impl Auditable for Acceptance {
    const NOUN: EntityKind = EntityKind::Acceptance;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("project", self.project);
        sheet.write_id("matter", self.matter);
        sheet.write_enum("level", self.level);
        sheet.write_day("held_on", self.held_on);
        sheet.write_text_digest("lines", &self.format_budget_lines());
        sheet.write_money("cost", self.actual_cost());
        sheet.write_text_digest("quality", &self.quality);
        sheet.write_text_digest("members", &self.members);
        if let Some((survey, question)) = &self.opinion_source {
            sheet.write_id("survey", *survey);
            sheet.write_text_digest("question", question);
        }
        sheet.write_optional_int("content", self.opinion.map(|(content, _)| content));
        sheet.write_optional_int("asked", self.opinion.map(|(_, asked)| asked));
        sheet.write_enum("verdict", self.verdict);
        let papers: Vec<String> = self.papers.iter().map(ToString::to_string).collect();
        sheet.write_unsalted_str("papers", &papers.join(" "));
        sheet.write_enum("state", self.state);
        sheet.write_optional_text_digest("refused_because", self.refused_because.as_deref());
        sheet.write_optional_day("passed_on", self.passed_on);
        sheet.write_timestamp("recorded_at", self.recorded_at);
    }
    fn shown(&self) -> DossierTextVisibility {
        // An unconfirmed acceptance is visible only to the staff who manage it.
        match self.state {
            AcceptanceState::Entered => DossierTextVisibility::Draft,
            _ => DossierTextVisibility::Texts(&["lines", "quality", "members", "refused_because"]),
        }
    }
}

impl Public for Acceptance {
    fn public(&self) -> Option<SearchListing> {
        let listing = SearchResultHeading::new(SearchListingKind::Acceptance, self.held_on)
            .into_child_listing(self.project)
            .with_searchable_texts([&self.quality]);
        (self.state != AcceptanceState::Entered)
            .then(|| listing.unindexed_unless(self.state == AcceptanceState::Confirmed))
    }
}

impl Waits for Defect {
    /// The project, which counts as open if it was not stopped and the defect's acceptance is confirmed.
    type Known = PendingTaskParent;
    fn waits(&self, project: &PendingTaskParent) -> Vec<PendingTask> {
        let duty = |kind| {
            PendingTask::new_staff_task(kind, project.place)
                .with_matter(self.matter)
                .with_page(self.project)
                .with_detail(&self.what)
        };

        let mend = duty(PendingTaskKind::DefectMend).with_due_day(self.due_on);
        let recheck = duty(PendingTaskKind::DefectRecheck)
            .with_pending_since_day(self.mended_on)
            .with_excluded_account(self.mended_by);
        Vec::from_iter(
            self.find_first_allowed([(DefectStep::Mend, mend), (DefectStep::Recheck, recheck)])
                .filter(|_| project.open),
        )
    }
}

impl Auditable for Defect {
    const NOUN: EntityKind = EntityKind::Defect;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("acceptance", self.acceptance);
        sheet.write_id("project", self.project);
        sheet.write_id("matter", self.matter);
        sheet.write_int("position", self.position);
        sheet.write_text_digest("what", &self.what);
        sheet.write_day("due_on", self.due_on);
        sheet.write_text_digest("owner", &self.owner);
        sheet.write_enum("state", self.state);
        sheet.write_optional_day("mended_on", self.mended_on);
        sheet.write_optional_day("rechecked_on", self.rechecked_on);
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["what", "owner"])
    }
}

impl Public for Defect {
    fn public(&self) -> Option<SearchListing> {
        Some(SearchListing::new_part_of_parent(self.acceptance).with_searchable_texts([&self.what]))
    }
}

#[cfg(test)]
mod tests {
    use super::super::project::tests::{id, planned};
    use super::*;
    use crate::lifecycle::matter::tests::day;
    use crate::states;

    fn built() -> Project {
        Project { state: ProjectState::Built, built_on: Some(day("2026-06-20")), ..planned() }
    }
    fn form(verdict: AcceptanceVerdict) -> AcceptanceForm<'static> {
        let lines = [("", "118000"), ("360米", "30000"), ("", "14"), ("22方", "")];
        let defect = DefectForm { what: "盖板缺两块", due_on: Some(day("2026-07-10")), owner: "施工队" };
        AcceptanceForm {
            level: AcceptanceLevel::Village,
            held_on: Some(day("2026-06-22")),
            lines: lines.map(|(quantity, amount)| AcceptanceLineForm { quantity, amount }).to_vec(),
            quality: "路面平整",
            members: "监督小组三人",
            opinion: ("40", "46"),
            verdict,
            defects: if verdict == AcceptanceVerdict::Conditional { vec![defect] } else { Vec::new() },
            papers: 1,
        }
    }
    fn try_with(form: &AcceptanceForm<'_>) -> Result<(Acceptance, Vec<Defect>), Vec<AcceptanceRefusal>> {
        let with = (id(1), Some(id(7)), Timestamp::from_millis(0), day("2026-06-22"));
        create_acceptance_with_defects(&built(), form, vec![id(80)], &[], with, &mut || id(2))
    }
    fn at(state: AcceptanceState) -> Acceptance {
        Acceptance { state, ..try_with(&form(AcceptanceVerdict::Conditional)).unwrap().0 }
    }
    fn defect(state: DefectState) -> Defect {
        let defect = try_with(&form(AcceptanceVerdict::Conditional)).unwrap().1.remove(0);
        Defect { state, mended_by: Some(id(7)), ..defect }
    }

    #[test]
    fn planned_stands_beside_actual_and_money_work_and_things_are_not_mixed() {
        let (one, defects) = try_with(&form(AcceptanceVerdict::Pass)).unwrap();
        assert_eq!((one.actual_cost(), one.planned_cost()), (Fen::new(14_800_000), Fen::new(15_000_000)));
        assert!(defects.is_empty());
        assert_eq!(one.lines[2].days, Workdays::parse("14"));
        for (at, typed) in [(0, ""), (0, "-1"), (2, "1.3"), (3, "300")] {
            let mut bad = form(AcceptanceVerdict::Pass);
            bad.lines[at].amount = typed;
            let n = i64::try_from(at).unwrap() + 1;
            assert_eq!(try_with(&bad).unwrap_err(), [AcceptanceRefusal::Actual { n }], "{typed}");
        }
    }

    #[test]
    fn the_signed_paper_is_compulsory_and_defects_go_with_a_condition_only() {
        let bare = AcceptanceForm { papers: 0, ..form(AcceptanceVerdict::Pass) };
        assert_eq!(try_with(&bare).unwrap_err(), [AcceptanceRefusal::NoPaper]);
        let none = AcceptanceForm { defects: Vec::new(), ..form(AcceptanceVerdict::Conditional) };
        assert_eq!(try_with(&none).unwrap_err(), [AcceptanceRefusal::NoDefects]);
        let some =
            AcceptanceForm { defects: form(AcceptanceVerdict::Conditional).defects, ..form(AcceptanceVerdict::Pass) };
        assert_eq!(try_with(&some).unwrap_err(), [AcceptanceRefusal::Defects]);
        let undated = DefectForm { what: "盖板", due_on: None, owner: "施工队" };
        let undated = AcceptanceForm { defects: vec![undated], ..form(AcceptanceVerdict::Conditional) };
        assert_eq!(try_with(&undated).unwrap_err(), [AcceptanceRefusal::DayMissing { field: "defects" }]);
    }

    #[test]
    fn an_opinion_of_fewer_than_ten_is_neither_kept_nor_shown() {
        let with = |opinion| try_with(&AcceptanceForm { opinion, ..form(AcceptanceVerdict::Pass) });
        assert_eq!(with(("9", "9")).unwrap().0.public_satisfaction_counts(), None);
        assert_eq!(with(("8", "9")).unwrap().0.opinion, Some((0, 0)));
        assert_eq!(with(("9", "10")).unwrap().0.public_satisfaction_counts(), Some((9, 10)));
        assert_eq!(with(("", "")).unwrap().0.opinion, None);
        for bad in [("11", "10"), ("", "10"), ("5", ""), ("0", "0"), ("x", "10")] {
            assert_eq!(with(bad).unwrap_err(), [AcceptanceRefusal::Opinion], "{bad:?}");
        }
    }

    #[test]
    fn whoever_entered_the_numbers_does_not_confirm_them_and_whoever_mended_does_not_recheck() {
        let today = day("2026-06-23");
        let (one, _) = try_with(&form(AcceptanceVerdict::Pass)).unwrap();
        assert_eq!(one.confirm(Some(id(7)), today), Err(AcceptanceRefusal::EnteredByYou));
        assert_eq!(one.reject(Some(id(7)), "数不对"), Err(AcceptanceRefusal::EnteredByYou));
        assert_eq!(one.confirm(Some(id(8)), today).unwrap().passed_on, Some(today));
        let mended = defect(DefectState::Open).mark_repaired(Some(id(7)), today).unwrap();
        assert_eq!(mended.confirm_repair(Some(id(7)), today), Err(AcceptanceRefusal::MendedByYou));
        assert!(mended.confirm_repair(Some(id(8)), today).is_ok());
    }

    #[test]
    fn a_conditional_acceptance_passes_with_the_last_defect_that_was_looked_at_again() {
        let today = day("2026-07-08");
        let one = at(AcceptanceState::Entered).confirm(Some(id(8)), day("2026-06-23")).unwrap();
        assert_eq!(one.passed_on, None);
        let good = defect(DefectState::Rechecked);
        let second = Defect { id: id(3), ..defect(DefectState::Mended) };
        assert_eq!(one.pass_if_all_defects_rechecked(&[good.clone(), second.clone()], today).passed_on, None);
        let second = Defect { state: DefectState::Rechecked, ..second };
        assert_eq!(one.pass_if_all_defects_rechecked(&[good, second], today).passed_on, Some(today));
    }

    #[test]
    fn a_defect_is_late_on_the_day_after_its_last_and_its_owner_turns_amber() {
        let open = defect(DefectState::Open);
        assert!(!open.is_late(day("2026-07-10")) && open.is_late(day("2026-07-11")));
        assert!(!defect(DefectState::Mended).is_late(day("2026-08-01")));
    }

    #[test]
    fn a_matter_is_accepted_when_every_plan_that_stands_is() {
        let good = Project { state: ProjectState::Accepted, ..planned() };
        let stopped = Project { state: ProjectState::Stopped, ..planned() };
        assert!(are_all_projects_accepted(&[good.clone(), stopped.clone()]));
        assert!(
            !are_all_projects_accepted(&[])
                && !are_all_projects_accepted(&[stopped])
                && !are_all_projects_accepted(&[good, built()])
        );
    }

    #[test]
    fn what_is_not_built_is_not_accepted_and_one_waits_at_a_time() {
        let with = || (id(1), Some(id(7)), Timestamp::from_millis(0), day("2026-06-22"));
        for state in ProjectState::ALL {
            let project = Project { state: *state, ..built() };
            let taken = create_acceptance_with_defects(
                &project,
                &form(AcceptanceVerdict::Pass),
                vec![id(80)],
                &[],
                with(),
                &mut || id(2),
            )
            .is_ok();
            assert_eq!(taken, matches!(state, ProjectState::Built | ProjectState::Accepted), "{state:?}");
        }
        let waiting = [at(AcceptanceState::Entered)];
        let second = create_acceptance_with_defects(
            &built(),
            &form(AcceptanceVerdict::Pass),
            vec![id(80)],
            &waiting,
            with(),
            &mut || id(2),
        );
        assert_eq!(second.unwrap_err(), [AcceptanceRefusal::Waiting]);
    }

    #[test]
    fn the_diagrams_draw_what_acceptances_and_defects_can_do() {
        let page = include_str!("../../../../docs/reference/projects.md");
        let today = day("2026-06-23");
        let steps = states::collect_transitions(
            AcceptanceState::ALL,
            &[&|s| at(s).confirm(Some(id(8)), today).map(|one| one.state), &|s| {
                at(s).reject(Some(id(8)), "数不对").map(|one| one.state)
            }],
        );
        states::assert_matches_diagram(page, "acceptance", AcceptanceState::ALL, &[AcceptanceState::Entered], steps);
        let steps = states::collect_transitions(
            DefectState::ALL,
            &[
                &|s| defect(s).mark_repaired(Some(id(7)), today).map(|one| one.state),
                &|s| defect(s).confirm_repair(Some(id(8)), today).map(|one| one.state),
                &|s| defect(s).reopen().map(|one| one.state),
            ],
        );
        states::assert_matches_diagram(page, "acceptance-2", DefectState::ALL, &[DefectState::Open], steps);
    }
}
