//! Projects: works that follow from a resolution, with budget lines and funding sources.
//!
//! Money, labour and things are three ledgers that are never added together. Each budget line is covered by one of
//! them, and each source provides one of them. Public money that was only requested covers nothing until a document
//! promises it. Once the plan is published, its budget changes only by change orders, each with a reason, and every
//! edition stays readable.
//!
//! States and what is left out: `docs/reference/projects.md`.

mod budget;
mod change_order;

use crate::decide::resolution::Resolution;
use crate::ground::Ground;
use crate::id::{MatterId, PlaceId, ProjectId, ResolutionId};
use crate::lifecycle::matter::Matter;
use crate::money::Fen;

use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::stage::{MatterKind, Stage, StageCondition, StageConditionWaiver, StageRefusal};
use crate::steps::Steps;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

pub use budget::{
    Budget, BudgetLine, BudgetLineForm, FundingSource, FundingSourceForm, FundingStatus, parse_budget_line,
    parse_funding_source,
};
pub use change_order::{ChangeOrder, ChangeOrderForm};

/// The maximum length of a title, budget line name or short text, in characters.
pub const PROJECT_TITLE_CHARS_MAX: usize = 60;
/// The maximum length of a single-line field (place, lead, scale, quantity, document), in characters.
pub const PLAN_LINE_CHARS_MAX: usize = 120;
/// The maximum length of a description, in characters.
pub const PLAN_TEXT_CHARS_MAX: usize = 1_000;
/// The maximum number of lines in a budget.
pub const BUDGET_LINES_MAX: usize = 60;
/// The maximum number of funding sources in a budget.
pub const FUNDING_SOURCES_MAX: usize = 20;

str_enum! {
    pub enum ProjectState = "project-state" {
        /// Being written; visible only to the committee.
        Draft = "draft",
        /// Published with its budget.
        Planned = "planned",
        /// The works are in progress.
        Building = "building",
        /// The works are finished and wait for their acceptance.
        Built = "built",
        Accepted = "accepted",
        /// Abandoned, with a stated reason.
        Stopped = "stopped",
    }
    /// The kind of work.
    pub enum ConstructionType = "nature" {
        /// New construction.
        New = "new",
        Rebuild = "rebuild",
        Extend = "extend",
        Repair = "repair",
    }
    /// Whether the works are a public good or earn income.
    pub enum ProjectPurpose = "purpose" {
        /// Works for the public good.
        Public = "public",
        /// A local business that brings income to the collective.
        Trade = "trade",
    }
    /// The resource that covers a budget line: money, labour or goods. The three are never added together.
    pub enum BudgetResourceKind = "cover" {
        Money = "money",
        /// Days of work.
        Labour = "labour",
        Things = "things",
    }
    /// The kind of a funding source.
    pub enum FundingSourceKind = "source" {
        /// Residents' own cash.
        ResidentCash = "resident_cash",
        /// Residents' labour.
        ResidentLabour = "resident_labour",
        /// Money collected through a levy (一事一议).
        Levy = "levy",
        /// Labour owed under a levy.
        LevyLabour = "levy_labour",
        /// Goods donated or lent.
        InKind = "in_kind",
        /// The village collective's own money.
        Collective = "collective",
        /// Donations from other parties.
        Donation = "donation",
        /// A government award in place of subsidy (以奖代补).
        FiscalAward = "fiscal_award",
        /// A subsidy from the township or village.
        LocalSubsidy = "local_subsidy",
        /// Pooled public funds.
        Pooled = "pooled",
        Other = "other",
    }
}

/// A project's description, apart from its budget.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProjectPlan {
    /// Pages print it through [`crate::title::Titled`], which adds the ground.
    pub bare_title: String,
    /// A description of the works.
    pub what: String,
    /// The location, as free text.
    pub spot: String,
    /// The leading organisation, as free text.
    pub lead: String,
    /// The partners and their contributions, as free text.
    pub partners: Option<String>,
    pub nature: ConstructionType,
    pub purpose: ProjectPurpose,
    /// The size of the works, as free text.
    pub scale: String,
    /// The first day of works.
    pub from: Day,
    /// The last day of works.
    pub until: Day,
    /// How the result will be maintained.
    pub upkeep: Option<String>,
    /// The name or function of the person responsible for safety and quality.
    pub safety: Option<String>,
    /// The expected benefit, with the source of its figures. Optional and informational only.
    pub result: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Project {
    pub id: ProjectId,
    pub matter: MatterId,
    pub place: PlaceId,
    /// The resolution that authorises the project; `None` only if that requirement was waived.
    pub resolution: Option<ResolutionId>,
    pub plan: ProjectPlan,
    /// The current edition of the budget.
    pub budget: Budget,
    /// The 1-based number of the current budget edition.
    pub edition: i64,
    pub state: ProjectState,
    /// The reason why the project was abandoned.
    pub stopped_because: Option<String>,
    pub published_on: Option<Day>,
    /// The day on which works began.
    pub begun_on: Option<Day>,
    /// The day on which works were finished.
    pub built_on: Option<Day>,
    /// The day on which the project was accepted or abandoned.
    pub ended_on: Option<Day>,
    pub created_at: Timestamp,
    pub version: i64,
    pub ground: Ground,
}

impl HasPersonalData for Project {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_names_in_public_documents(
            "project.safety",
            "who looks after safety and quality; public",
        )]
    }
}

refusals! {
    pub enum ProjectRefusal {
        ResolutionHolds => Conflict("project-replace-needless"),
        AboveNewResolution => Invalid("project-replace-above").field("resolution"),
        /// The matter has no valid resolution, and the requirement for one was not waived.
        NoResolution => Conflict("refusal-project-no-resolution").field("resolution"),
        /// Only matters of the kind `Works` have projects.
        NotWorks => Conflict("refusal-project-not-works"),
        /// The last day is before the first.
        Ends { from: Day } => Invalid("refusal-project-ends").field("until").values(from),
        /// A day is missing.
        DayMissing { field: &'static str } => Invalid("field-day-empty").field(*field),
        /// The input is not an amount above zero.
        Amount => Invalid("refusal-project-amount").field("amount"),
        /// The input is not a positive number of days, in quarter days.
        Days => Invalid("refusal-project-days").field("amount"),
        /// The budget has no lines.
        NoLines => Invalid("refusal-project-no-lines").field("lines"),
        /// The budget has no sources.
        NoSources => Invalid("refusal-project-no-sources").field("sources"),
        /// Too many lines or sources.
        TooMany { max: i64 } => Invalid("refusal-project-too-many").field("lines").values(max),
        /// A field that is required for publishing is empty.
        Incomplete { field: &'static str } => Invalid("refusal-project-incomplete").field(*field),
        /// The project's state does not allow this action.
        State { state: ProjectState } => Conflict("refusal-project-state").values(state),
        /// The change order changes nothing.
        Same => Invalid("refusal-project-same").field("lines"),
        /// The day is in the future.
        DayToCome => Invalid("refusal-project-day-to-come").field("day"),
        /// The day is before that of the preceding step.
        TooEarly { day: Day } => Invalid("refusal-project-too-early").field("day").values(day),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
        /// The stage of the matter is not open.
        Stage(StageRefusal) where _ => field(None),
    }
}

/// The input of the project form, apart from the budget.
#[derive(Clone, Copy, Debug)]
pub struct PlanForm<'a> {
    pub title: &'a str,
    /// A description of the works.
    pub what: &'a str,
    pub spot: &'a str,
    pub lead: &'a str,
    pub partners: &'a str,
    pub nature: ConstructionType,
    pub purpose: ProjectPurpose,
    /// The size of the works.
    pub scale: &'a str,
    /// The first day of works.
    pub from: Option<Day>,
    /// The last day of works.
    pub until: Option<Day>,
    /// How the result will be maintained.
    pub upkeep: &'a str,
    /// The person responsible for safety.
    pub safety: &'a str,
    /// The expected benefit.
    pub result: &'a str,
}

pub fn parse_plan(form: &PlanForm<'_>) -> Result<ProjectPlan, Vec<ProjectRefusal>> {
    let mut faults = ValidationErrors::<ProjectRefusal>::default();
    let title = faults.take_value_or_add_error(
        text::parse_line(form.title, PROJECT_TITLE_CHARS_MAX).map_err(TextFieldError::for_field("title")),
    );
    let what = faults.take_value_or_add_error(
        text::parse_multiline_text(form.what, PLAN_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("what")),
    );
    let spot = faults.take_value_or_add_error(
        text::parse_line(form.spot, PLAN_LINE_CHARS_MAX).map_err(TextFieldError::for_field("spot")),
    );
    let lead = faults.take_value_or_add_error(
        text::parse_line(form.lead, PLAN_LINE_CHARS_MAX).map_err(TextFieldError::for_field("lead")),
    );
    let partners = faults.take_value_or_add_error(
        text::parse_optional_multiline_text(form.partners, PLAN_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("partners")),
    );
    let scale = faults.take_value_or_add_error(
        text::parse_line(form.scale, PLAN_LINE_CHARS_MAX).map_err(TextFieldError::for_field("scale")),
    );
    let upkeep = faults.take_value_or_add_error(
        text::parse_optional_multiline_text(form.upkeep, PLAN_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("upkeep")),
    );
    let safety = faults.take_value_or_add_error(
        text::parse_optional_line(form.safety, PLAN_LINE_CHARS_MAX).map_err(TextFieldError::for_field("safety")),
    );
    let result = faults.take_value_or_add_error(
        text::parse_optional_multiline_text(form.result, PLAN_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("result")),
    );
    let from = faults.take_value_or_add_error(form.from.ok_or(ProjectRefusal::DayMissing { field: "from" }));
    let until = faults.take_value_or_add_error(form.until.ok_or(ProjectRefusal::DayMissing { field: "until" }));
    if let (Some(from), Some(until)) = (from, until)
        && until < from
    {
        faults.add(ProjectRefusal::Ends { from });
    }
    let plan = (|| {
        Some(ProjectPlan {
            bare_title: title?,
            what: what?,
            spot: spot?,
            lead: lead?,
            partners: partners?,
            nature: form.nature,
            purpose: form.purpose,
            scale: scale?,
            from: from?,
            until: until?,
            upkeep: upkeep?,
            safety: safety?,
            result: result?,
        })
    })();
    faults.into_result(plan)
}

fn check_budget_size(budget: &Budget) -> Result<(), ProjectRefusal> {
    let most = |max: usize| ProjectRefusal::TooMany { max: i64::try_from(max).unwrap_or(i64::MAX) };
    if budget.lines.len() > BUDGET_LINES_MAX {
        return Err(most(BUDGET_LINES_MAX));
    }
    if budget.sources.len() > FUNDING_SOURCES_MAX {
        return Err(most(FUNDING_SOURCES_MAX));
    }
    Ok(())
}

/// Creates a draft project. `cause` is the resolution that authorises it; without one, `waivers` must waive that
/// requirement.
pub fn create_draft(
    matter: &Matter,
    cause: Option<&Resolution>,
    waivers: &[StageConditionWaiver],
    plan: ProjectPlan,
    budget: Budget,
    (id, now): (ProjectId, Timestamp),
) -> Result<Project, ProjectRefusal> {
    if matter.merged_into.is_some() || !matter.is_public() {
        return Err(StageRefusal::NotHere.into());
    }
    check_matter_is_construction(matter)?;
    check_resolution_or_waiver(cause, waivers)?;
    check_budget_size(&budget)?;
    Ok(Project {
        id,
        matter: matter.id,
        place: matter.place,
        resolution: cause.map(|resolution| resolution.id),
        plan,
        budget,
        edition: 1,
        state: ProjectState::Draft,
        stopped_because: None,
        published_on: None,
        begun_on: None,
        built_on: None,
        ended_on: None,
        created_at: now,
        version: 1,
        ground: Ground::Holds,
    })
}

/// Rejects a matter that is not of the kind `Works`. Check again before publishing, because the kind can change until
/// then.
pub fn check_matter_is_construction(matter: &Matter) -> Result<(), ProjectRefusal> {
    if matter.kind == MatterKind::Works { Ok(()) } else { Err(ProjectRefusal::NotWorks) }
}

/// Only a later meeting decides anew. It must name a sum if the first did, or the project's own budget would become its limit.
pub fn can_replace_resolution(overturned: &Resolution, new: &Resolution) -> bool {
    new.resolved_on > overturned.resolved_on && (new.sum.is_some() || overturned.sum.is_none())
}

/// Requires a resolution that holds, or a waiver of that condition.
pub fn check_resolution_or_waiver(
    cause: Option<&Resolution>,
    waivers: &[StageConditionWaiver],
) -> Result<(), ProjectRefusal> {
    let waived =
        |waiver: &StageConditionWaiver| waiver.stage == Stage::Build && waiver.condition == StageCondition::Resolution;
    match cause {
        Some(resolution) if !resolution.ground.holds() => Err(ProjectRefusal::NoResolution),
        None if !waivers.iter().any(waived) => Err(ProjectRefusal::NoResolution),
        _ => Ok(()),
    }
}

impl Project {
    /// Whether the project is publicly visible.
    pub const fn is_public(&self) -> bool {
        !matches!(self.state, ProjectState::Draft) && self.published_on.is_some()
    }
    /// Whether the project is planned or being built, so that it accepts contributions and change orders.
    pub const fn is_planned_or_under_way(&self) -> bool {
        matches!(self.state, ProjectState::Planned | ProjectState::Building)
    }

    /// Whether people may be asked to give or work for it.
    pub const fn takes_help(&self) -> bool {
        self.is_planned_or_under_way() && self.ground.holds()
    }

    /// Whether the works are over, so that a final account can be written.
    pub const fn has_ended(&self) -> bool {
        matches!(self.state, ProjectState::Accepted | ProjectState::Stopped)
    }

    fn check_state(&self, states: &[ProjectState]) -> Result<(), ProjectRefusal> {
        if states.contains(&self.state) { Ok(()) } else { Err(ProjectRefusal::State { state: self.state }) }
    }

    /// Edits a draft. A published plan changes only by change orders.
    pub fn edit_draft(
        &self,
        cause: Option<&Resolution>,
        waivers: &[StageConditionWaiver],
        plan: ProjectPlan,
        budget: Budget,
    ) -> Result<Self, ProjectRefusal> {
        self.check_step(ProjectStep::Edit)?;
        check_resolution_or_waiver(cause, waivers)?;
        check_budget_size(&budget)?;
        Ok(Self { resolution: cause.map(|resolution| resolution.id), plan, budget, ..self.clone() })
    }

    /// Publishes a draft. It must have budget lines, sources, an upkeep plan and a person responsible for safety.
    pub fn publish(
        &self,
        cause: Option<&Resolution>,
        waivers: &[StageConditionWaiver],
        today: Day,
    ) -> Result<Self, Vec<ProjectRefusal>> {
        let mut faults = ValidationErrors::<ProjectRefusal>::default();
        faults.take_value_or_add_error(self.check_step(ProjectStep::Edit));
        faults.take_value_or_add_error(check_resolution_or_waiver(cause, waivers));
        if self.budget.lines.is_empty() {
            faults.add(ProjectRefusal::NoLines);
        }
        if self.budget.sources.is_empty() {
            faults.add(ProjectRefusal::NoSources);
        }
        for (field, there) in [("upkeep", self.plan.upkeep.is_some()), ("safety", self.plan.safety.is_some())] {
            if !there {
                faults.add(ProjectRefusal::Incomplete { field });
            }
        }
        faults.into_result(Some(Self { state: ProjectState::Planned, published_on: Some(today), ..self.clone() }))
    }

    /// Cites `new` in the place of the resolution `overturned`.
    pub fn replace_resolution(&self, overturned: &Resolution, new: &Resolution) -> Result<Self, ProjectRefusal> {
        if self.resolution != Some(overturned.id) || !can_replace_resolution(overturned, new) {
            return Err(ProjectRefusal::NoResolution);
        }
        Ok(Self { resolution: Some(new.id), ..self.clone() })
    }

    /// Begins the works. The matter's build stage must be open; opening it already checked the resolution, public
    /// notice and funding.
    pub fn begin_works(&self, matter: &Matter, on: Day, today: Day) -> Result<Self, ProjectRefusal> {
        self.check_step(ProjectStep::Begin)?;
        matter.check_stage_open(Stage::Build)?;
        self.check_day_order(self.published_on, on, today)?;
        Ok(Self { state: ProjectState::Building, begun_on: Some(on), ..self.clone() })
    }

    /// Marks the works as finished and awaiting acceptance.
    pub fn finish_works(&self, on: Day, today: Day) -> Result<Self, ProjectRefusal> {
        self.check_step(ProjectStep::Finish)?;
        self.check_day_order(self.begun_on, on, today)?;
        Ok(Self { state: ProjectState::Built, built_on: Some(on), ..self.clone() })
    }

    /// Resumes the works after an acceptance found that they must be rebuilt.
    pub fn resume_works(&self) -> Result<Self, ProjectRefusal> {
        self.check_state(&[ProjectState::Built])?;
        Ok(Self { state: ProjectState::Building, built_on: None, ..self.clone() })
    }

    pub fn mark_accepted(&self, on: Day, today: Day) -> Result<Self, ProjectRefusal> {
        self.check_state(&[ProjectState::Built])?;
        self.check_day_order(self.built_on, on, today)?;
        Ok(Self { state: ProjectState::Accepted, ended_on: Some(on), ..self.clone() })
    }

    /// Abandons the project, with a public reason.
    pub fn abandon(&self, reason: &str, today: Day) -> Result<Self, ProjectRefusal> {
        let reason =
            text::parse_multiline_text(reason, PLAN_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("reason"))?;
        self.check_step(ProjectStep::Stop)?;
        Ok(Self { state: ProjectState::Stopped, stopped_because: Some(reason), ended_on: Some(today), ..self.clone() })
    }

    fn check_day_order(&self, before: Option<Day>, on: Day, today: Day) -> Result<(), ProjectRefusal> {
        if on > today {
            return Err(ProjectRefusal::DayToCome);
        }
        match before {
            Some(day) if on < day => Err(ProjectRefusal::TooEarly { day }),
            _ => Ok(()),
        }
    }
}

/// Whether the funding condition for opening a matter's build stage holds: a published project exists, and every
/// project that was not stopped is fully funded. `paid` holds each project's confirmed award payments.
pub fn are_all_projects_funded(projects: &[Project], paid: &[(ProjectId, Fen)]) -> bool {
    let mut standing = projects.iter().filter(|one| one.is_public() && one.state != ProjectState::Stopped).peekable();
    standing.peek().is_some()
        && standing.all(|one| {
            let paid = paid.iter().find(|(of, _)| *of == one.id).map_or(Fen::default(), |(_, paid)| *paid);
            one.budget.funding_status().with_award_payments(&one.budget, paid).is_fully_funded()
        })
}

pub struct ProjectWaitContext {
    /// Whether the project's next pending task belongs to another record: an appraisal or tender for a planned project,
    /// an acceptance for a built one, or the final account for an ended one.
    pub taken_up: bool,
    /// What its purses still hold after the final account.
    pub rest: Fen,
}

crate::steps! {
    ProjectStep for Project(project) -> ProjectRefusal;
    Edit(PlanProject): if project.state != ProjectState::Draft => State { state: project.state };
    Begin(PlanProject): if project.state != ProjectState::Planned => State { state: project.state };
    Finish(PlanProject): if project.state != ProjectState::Building => State { state: project.state };
    Change(PlanProject): if !project.is_planned_or_under_way() => State { state: project.state };
    Stop(PlanProject): if project.state == ProjectState::Draft || project.has_ended() => State { state: project.state };
    AskForHelp(PlanProject) | Pledge(ReadPublic): if !project.takes_help() => State { state: project.state };
    // A higher level of government may inspect accepted works again.
    Accept(AcceptWorks): if !matches!(project.state, ProjectState::Built | ProjectState::Accepted) => State { state: project.state };
    Account(KeepAccount): if !project.has_ended() => State { state: project.state };
}

impl Waits for Project {
    type Known = ProjectWaitContext;
    fn waits(&self, ProjectWaitContext { taken_up, rest }: &ProjectWaitContext) -> Vec<PendingTask> {
        let is_overturned = self.ground.is_overturned() && self.is_public() && !(self.has_ended() && *taken_up);
        let duty = |kind| {
            PendingTask::new_staff_task(kind, self.place).with_matter(self.matter).with_title(&self.plan.bare_title)
        };
        let mut waits = match self.state {
            _ if self.allows(ProjectStep::Edit) => {
                vec![duty(PendingTaskKind::ProjectPublish).with_visibility(PendingTaskVisibility::Committee)]
            }
            _ if self.allows(ProjectStep::Begin) => duty(PendingTaskKind::ProjectBegin)
                .with_due_day(self.plan.from)
                .with_pending_since_day(self.published_on)
                .into_vec_if(!taken_up && !is_overturned),
            _ if self.allows(ProjectStep::Finish) => duty(PendingTaskKind::ProjectFinish)
                .with_due_day(self.plan.until)
                .with_pending_since_day(self.begun_on)
                .into_vec_if(!is_overturned),
            ProjectState::Built => {
                duty(PendingTaskKind::ProjectAccept).with_pending_since_day(self.built_on).into_vec_if(!taken_up)
            }
            _ if *rest > Fen::default() => {
                vec![PendingTask { amount: Some(*rest), ..duty(PendingTaskKind::RestReturn) }]
            }
            _ => duty(PendingTaskKind::AccountWrite)
                .with_pending_since_day(self.ended_on)
                .into_vec_if(!taken_up && self.allows(ProjectStep::Account)),
        };
        waits.extend(is_overturned.then(|| duty(PendingTaskKind::ProjectDecideAgain)));
        let gifts = [
            FundingSourceKind::ResidentCash,
            FundingSourceKind::ResidentLabour,
            FundingSourceKind::InKind,
            FundingSourceKind::Donation,
        ];
        if self.allows(ProjectStep::Pledge) && self.budget.sources.iter().any(|source| gifts.contains(&source.kind)) {
            waits.push(
                PendingTask::new_participation_opportunity(
                    PendingTaskKind::Pledge,
                    PendingTaskAddressee::Everybody,
                    self.place,
                    self.plan.until,
                )
                .with_matter(self.matter)
                .with_title(&self.plan.bare_title),
            );
        }
        waits
    }
}

impl Auditable for Project {
    const NOUN: EntityKind = EntityKind::Project;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        let plan = &self.plan;
        sheet.write_id("matter", self.matter);
        sheet.write_id("place", self.place);
        sheet.write_optional_id("resolution", self.resolution);
        sheet.write_text_digest("title", &plan.bare_title);
        sheet.write_text_digest("what", &plan.what);
        sheet.write_text_digest("spot", &plan.spot);
        sheet.write_text_digest("lead", &plan.lead);
        sheet.write_optional_text_digest("partners", plan.partners.as_deref());
        sheet.write_enum("nature", plan.nature);
        sheet.write_enum("purpose", plan.purpose);
        sheet.write_text_digest("scale", &plan.scale);
        sheet.write_day("from", plan.from);
        sheet.write_day("until", plan.until);
        sheet.write_optional_text_digest("upkeep", plan.upkeep.as_deref());
        sheet.write_optional_text_digest("safety", plan.safety.as_deref());
        sheet.write_optional_text_digest("result", plan.result.as_deref());
        let funding = self.budget.funding_status();
        sheet.write_money("money_needed", funding.money_needed);
        sheet.write_money("money_there", funding.money_there);
        sheet.write_money("money_sought", funding.money_sought);
        sheet.write_int("days_needed", funding.days_needed.to_quarter_days());
        sheet.write_int("days_there", funding.days_there.to_quarter_days());
        sheet.write_text_digest("lines", &self.budget.format_lines());
        sheet.write_text_digest("sources", &self.budget.format_sources());
        sheet.write_int("edition", self.edition);
        sheet.write_enum("state", self.state);
        sheet.write_optional_text_digest("stopped_because", self.stopped_because.as_deref());
        sheet.write_optional_day("published_on", self.published_on);
        sheet.write_optional_day("begun_on", self.begun_on);
        sheet.write_optional_day("built_on", self.built_on);
        sheet.write_optional_day("ended_on", self.ended_on);
        sheet.write_timestamp("created_at", self.created_at);
    }
    fn shown(&self) -> DossierTextVisibility {
        match self.state {
            ProjectState::Draft => DossierTextVisibility::Draft,
            _ => DossierTextVisibility::Texts(&[
                "title",
                "what",
                "spot",
                "lead",
                "partners",
                "scale",
                "upkeep",
                "safety",
                "result",
                "lines",
                "sources",
                "stopped_because",
            ]),
        }
    }
}

impl Public for Project {
    fn public(&self) -> Option<SearchListing> {
        let (plan, day) = (&self.plan, self.published_on.filter(|_| self.is_public())?);
        let listing = SearchResultHeading::new(SearchListingKind::Project, day)
            .with_title(&plan.bare_title)
            .with_place(self.place)
            .into_child_listing(self.matter);
        let lines = self.budget.lines.iter().map(|line| &line.name);
        Some(
            listing
                .with_searchable_texts([&plan.what, &plan.spot, &plan.scale])
                .with_searchable_texts(lines)
                .with_searchable_texts(&self.stopped_because),
        )
    }
}

#[cfg(test)]
pub(crate) mod tests;
