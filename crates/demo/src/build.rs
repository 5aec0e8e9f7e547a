//! Generates the demo county's projects: the flooded lane with its full contribution book, and others in various
//! states. Everything goes through the rules in `civic`, so an unfunded plan cannot advance to the next stage here
//! either.

use super::corpus::programme_works::Gift;
use super::matter_run::MatterSimulation;
use super::share;
use super::works::{self, ProjectOutcome};
use super::write_queue::{ExpectAllowed, WriteQueue};
use anyhow::{Context, Result};
use civic::build::contribution::{
    self, ContributionChannel, ContributionConfirmer, ContributionEntryMetadata, ContributionForm, ContributionKind,
    ContributionReceivedForm, GivenOrLent, Giver, InKindGiftKind, ReceivingAccountKind,
};
use civic::build::project::{
    self, Budget, BudgetLineForm, BudgetResourceKind, ChangeOrderForm, ConstructionType, FundingSourceForm,
    FundingSourceKind, PlanForm, Project, ProjectPurpose,
};
use civic::decide::resolution::Resolution;
use civic::ground::Grounded;
use civic::money::Fen;
use civic::record::AuditVerb;
use civic::stage::{self, MatterKind, MatterProgress, Stage, StageCondition, WaiverForm};
use civic::time::Day;

/// How far a generated project progresses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ProjectProgress {
    /// No project is created.
    None,
    /// The committee is drafting the plan.
    Draft,
    /// The plan is published but underfunded, because the government award has only been applied for.
    Sought,
    /// The plan is published and fully funded.
    Planned,
    /// Under construction, with contributions.
    Building,
    /// Under construction after the township waived the funding condition.
    Waived,
    /// Finished and awaiting acceptance.
    Built,
    /// Finished, with the later steps done up to the given point.
    Ended(ProjectOutcome),
    /// The project was abandoned.
    Stopped,
}

/// Minimum cost for a matter to get a project.
pub(super) const PROJECT_COST_YUAN_MIN: u32 = 1_000;

/// Above the pilot villages' threshold for a tender.
const TENDER_COST_YUAN_MIN: u32 = 5_000;
const TENDER_DAYS_MIN: i32 = 10;
const SURVEY_DAYS_LEFT: i32 = 10;

/// The days on which the households work on the programme's works.
const WORKS_SHIFTS: u32 = 4;

/// Generated projects cycle through these states, so that every state occurs.
const PROJECT_STATES_TO_GENERATE: [ProjectProgress; 18] = [
    ProjectProgress::Building,
    ProjectProgress::Sought,
    ProjectProgress::None,
    ProjectProgress::Built,
    ProjectProgress::Ended(ProjectOutcome::Accounted),
    ProjectProgress::Waived,
    ProjectProgress::Draft,
    ProjectProgress::Ended(ProjectOutcome::Claimed),
    ProjectProgress::Stopped,
    ProjectProgress::Ended(ProjectOutcome::Defects),
    ProjectProgress::Ended(ProjectOutcome::Paid),
    ProjectProgress::None,
    ProjectProgress::Building,
    ProjectProgress::Planned,
    ProjectProgress::Ended(ProjectOutcome::Accounted),
    ProjectProgress::Ended(ProjectOutcome::Defects),
    ProjectProgress::Ended(ProjectOutcome::Paid),
    ProjectProgress::Ended(ProjectOutcome::Accounted),
];

/// A budget line: name, quantity, kind of cover, amount in yuan or days.
type BudgetLineSpec = (&'static str, &'static str, BudgetResourceKind, String);
/// A funding source: kind, origin, amount in yuan or days, and the document that promises it.
type FundingSourceSpec = (FundingSourceKind, &'static str, String, &'static str);

fn build_budget(rows: &[BudgetLineSpec], sources: &[FundingSourceSpec]) -> Result<Budget> {
    let lines = rows.iter().map(|(name, quantity, cover, amount)| {
        project::parse_budget_line(&BudgetLineForm { name, quantity, cover: *cover, amount })
            .allowed("a line of a budget")
    });
    let sources = sources.iter().map(|(kind, whose, amount, document)| {
        project::parse_funding_source(&FundingSourceForm { kind: *kind, whose, amount, document }).allowed("a source")
    });
    Ok(Budget { lines: lines.collect::<Result<_>>()?, sources: sources.collect::<Result<_>>()? })
}

/// The lane's budget: 150,000 yuan, half from the households and half from an award promised in writing, plus 14 days
/// of work and stones.
fn build_flooded_lane_budget() -> Result<Budget> {
    let money = |name, quantity, yuan: &str| (name, quantity, BudgetResourceKind::Money, yuan.to_owned());
    build_budget(
        &[
            money("混凝土", "113.4方", "56700"),
            money("边沟和暗沟", "360米", "30600"),
            money("碎石垫层", "120方", "24000"),
            money("机械", "", "18000"),
            money("技工工钱", "", "14400"),
            money("检测", "", "3600"),
            money("安全和保险", "", "2400"),
            money("预备", "", "300"),
            ("清淤、搬料、清场", "", BudgetResourceKind::Labour, "14".to_owned()),
            ("石料、模板和路边地", "", BudgetResourceKind::Things, String::new()),
        ],
        &[
            (FundingSourceKind::ResidentCash, "46户自愿", "75000".to_owned(), ""),
            (FundingSourceKind::FiscalAward, "县农业农村局", "75000".to_owned(), "青农财〔2026〕15号奖补办法第六条"),
            (FundingSourceKind::ResidentLabour, "", "14".to_owned(), ""),
            (FundingSourceKind::InKind, "石料22方，模板40块，路边地18平方米", String::new(), ""),
        ],
    )
}

/// The budget of an ordinary project: 40% residents' cash and 60% an award, which is `promised` or only applied for.
fn build_ordinary_project_budget(yuan: u32, promised: bool) -> Result<Budget> {
    let part = |percent: u32| (yuan / 100 * percent).max(1).to_string();
    let rest = |percent: u32| (yuan - (yuan / 100 * (100 - percent)).max(1)).to_string();
    let money = |name, amount| (name, "", BudgetResourceKind::Money, amount);
    let own = (FundingSourceKind::ResidentCash, "各户自愿", part(40), "");
    let (whose, document) = if promised {
        ("县奖补资金", "青农财〔2026〕15号奖补办法第六条")
    } else {
        ("县奖补资金，正在申请", "")
    };
    build_budget(
        &[
            money("材料", part(55)),
            money("人工", part(30)),
            money("运输和机械", rest(15)),
            ("清场搬料", "", BudgetResourceKind::Labour, "6".to_owned()),
        ],
        &[
            own,
            (FundingSourceKind::FiscalAward, whose, rest(60), document),
            (FundingSourceKind::ResidentLabour, "", "6".to_owned(), ""),
        ],
    )
}

/// The budget of a project that runs to its end: 40% residents' cash, 40% an award, 20% from the collective.
fn build_completed_project_budget(yuan: u32, workdays: u32) -> Result<Budget> {
    let part = |percent: u32| (yuan / 100 * percent).max(1).to_string();
    let rest = |percent: u32| (yuan - (yuan / 100 * (100 - percent)).max(1)).to_string();
    let money = |name, amount| (name, "", BudgetResourceKind::Money, amount);
    build_budget(
        &[
            money("材料", part(55)),
            money("人工", part(30)),
            money("运输和机械", rest(15)),
            ("清场搬料", "", BudgetResourceKind::Labour, workdays.to_string()),
        ],
        &[
            (FundingSourceKind::ResidentCash, "各户自愿", part(40), ""),
            (FundingSourceKind::FiscalAward, "县奖补资金", part(40), "青农财〔2026〕15号奖补办法第六条"),
            (FundingSourceKind::Collective, "村集体", rest(20), ""),
            (FundingSourceKind::ResidentLabour, "", workdays.to_string(), ""),
        ],
    )
}

/// The days from the matter's latest event until today, over which steps are spread.
struct DaySpan {
    from: Day,
    days: i32,
}

impl DaySpan {
    fn from_last_event_until_today(course: &MatterSimulation<'_>) -> Self {
        let from = course.world.when.zone.local_day_of(course.last_event_at());
        Self { from, days: from.days_until(course.world.when.today).max(0) }
    }
    /// The day at the given percentage of the span.
    fn day_at_percent(&self, hundredths: i32) -> Day {
        self.from.plus_days(self.days.saturating_mul(hundredths) / 100)
    }
}

/// Generates a project for a matter whose decision is disclosed, up to the next state in `PROJECT_STATES_TO_GENERATE`.
pub(super) fn generate_project(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    resolution: &Resolution,
) -> Result<()> {
    let yuan = course.story.options.first().map_or(0, |choice| choice.yuan);
    // A very cheap option gets no project, and does not use up an entry of `PROJECT_STATES_TO_GENERATE`.
    if yuan < PROJECT_COST_YUAN_MIN {
        return Ok(());
    }

    // `procedure.rs` needs a plan that is large enough for a tender, and was published a week ago.
    let suits_tender =
        yuan >= TENDER_COST_YUAN_MIN && DaySpan::from_last_event_until_today(course).days >= TENDER_DAYS_MIN;
    if suits_tender && !course.village.main && !book.has_plan_for_tender {
        book.has_plan_for_tender = true;
        return generate_project_up_to_state(book, course, resolution, (ProjectProgress::Planned, yuan));
    }

    let far = *PROJECT_STATES_TO_GENERATE
        .get(book.projects % PROJECT_STATES_TO_GENERATE.len())
        .context("how far a project came")?;
    book.projects += 1;
    generate_project_up_to_state(book, course, resolution, (far, yuan))
}

/// Takes a project through all its steps. The chosen option must cost at least `PROJECT_COST_YUAN_MIN`.
pub(super) fn generate_complete_project(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    resolution: &Resolution,
) -> Result<()> {
    let yuan = course.story.options.first().map_or(0, |choice| choice.yuan);
    generate_project_up_to_state(book, course, resolution, (ProjectProgress::Ended(ProjectOutcome::Accounted), yuan))
}

pub(super) fn generate_project_up_to_state(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    resolution: &Resolution,
    (far, yuan): (ProjectProgress, u32),
) -> Result<()> {
    if far == ProjectProgress::None {
        return Ok(());
    }
    // A matter that gets a project is reclassified as works.
    if let Ok(works) = course.matter.change_kind(MatterKind::Works, course.village.committee.role, &[], &[]) {
        course.matter = works;
        let (actor, at) = (course.committee_actor(), course.last_event_at());
        book.run_with_isolated_rng_and_state(|book| {
            book.queue_update(&mut course.matter, AuditVerb::Sort, actor, at);
            Ok(())
        })?;
    }
    let sought = matches!(far, ProjectProgress::Sought | ProjectProgress::Waived);
    let span = DaySpan::from_last_event_until_today(course);
    let plan = if matches!(far, ProjectProgress::Ended(_)) {
        build_completed_project_budget(yuan, course.workdays())?
    } else {
        build_ordinary_project_budget(yuan, !sought)?
    };
    let mut project = draft_project(book, course, resolution, plan, span.day_at_percent(5))?;
    if far == ProjectProgress::Draft {
        return Ok(());
    }
    publish_project(book, course, &mut project, resolution, span.day_at_percent(10))?;
    if far == ProjectProgress::Stopped {
        let (at, today) = course.advance_clock_to(span.day_at_percent(60), 16, 0);
        project = project.abandon("量了才知道要动三家的院墙，三家不肯，另想办法。", today).allowed("giving up")?;
        book.queue_update(&mut project, AuditVerb::End, course.committee_actor(), at);
        course.name_result(book, &course.story.result_names.of_works);
        return Ok(());
    }
    if matches!(far, ProjectProgress::Sought | ProjectProgress::Planned) {
        collect_cash_gifts(book, course, &project, &span, (12, 60), i64::from(yuan) / 100 * 15, 5)?;
        return Ok(());
    }
    if let ProjectProgress::Ended(end) = far {
        generate_diary_acceptance_and_award(book, course, &mut project, resolution, (&span, end, yuan))?;
        course.name_result(book, &course.story.result_names.of_works);
        return Ok(());
    }
    begin_construction(book, course, &mut project, resolution, span.day_at_percent(20))?;
    collect_cash_gifts(book, course, &project, &span, (22, 70), i64::from(yuan) / 100 * 40, 9)?;
    enter_labour_contributions(book, course, &project, &[("清场搬料", "6", "6")], &span, (72, 80))?;
    if far == ProjectProgress::Built {
        finish_construction(book, course, &mut project, span.day_at_percent(92))?;
    }
    Ok(())
}

/// Generates a project's diary, acceptance, award and final account, up to `end`.
fn generate_diary_acceptance_and_award(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &mut Project,
    resolution: &Resolution,
    (span, end, yuan): (&DaySpan, ProjectOutcome, u32),
) -> Result<()> {
    begin_construction(book, course, project, resolution, span.day_at_percent(14))?;
    let givers = course.story.works.map_or(9, |works| usize::from(works.households) * 2 / 3);
    let given = collect_cash_gifts(book, course, project, span, (15, 30), i64::from(yuan) / 100 * 40, givers)?;
    if let Some(works) = course.story.works {
        enter_association_gift(book, course, project, &works.gift, span.day_at_percent(30))?;
    }

    works::write_diary(book, course, project, &[31, 35, 39, 43].map(|part| span.day_at_percent(part)))?;
    let shifts = if course.story.works.is_some() { WORKS_SHIFTS } else { 1 };
    let people = (course.workdays() / shifts).to_string();
    let labour: Vec<_> = (0..shifts).map(|_| ("清场搬料", people.as_str(), people.as_str())).collect();
    enter_labour_contributions(book, course, project, &labour, span, (44, 46))?;

    finish_construction(book, course, project, span.day_at_percent(48))?;
    let passed = works::generate_acceptance_inspection(
        book,
        course,
        project,
        end,
        (span.day_at_percent(52), span.day_at_percent(60)),
    )?;
    if end == ProjectOutcome::Defects {
        return Ok(());
    }
    if end == ProjectOutcome::Surveyed {
        let last_day = course.world.when.today.plus_days(SURVEY_DAYS_LEFT);
        return share::begin_upkeep_and_survey(book, course, project, (span.day_at_percent(90), last_day)).map(drop);
    }

    // Some projects are only accepted; the others also get upkeep and a survey.
    let mut asked = None;
    if end != ProjectOutcome::Claimed {
        asked = Some(share::begin_upkeep_and_survey(
            book,
            course,
            project,
            (span.day_at_percent(62), span.day_at_percent(72)),
        )?);
    }
    works::generate_award(
        book,
        course,
        project,
        (&passed, resolution),
        given,
        (end, &|part| span.day_at_percent(part)),
    )?;
    if let Some(asked) = &mut asked {
        share::close_survey_and_record_fix(
            book,
            course,
            asked,
            (span.day_at_percent(90), end == ProjectOutcome::Accounted),
        )?;
    }
    if end == ProjectOutcome::Accounted {
        share::generate_benefit_sharing_stage(book, course, project, span.day_at_percent(95))
    } else {
        Ok(())
    }
}

/// Generates the demo tour's lane project, under construction, with confirmed, unconfirmed and pledged contributions.
pub(super) fn generate_flooded_lane_project(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    resolution: &Resolution,
) -> Result<Project> {
    let span = DaySpan::from_last_event_until_today(course);
    let mut project = draft_project(book, course, resolution, build_flooded_lane_budget()?, span.day_at_percent(0))?;
    publish_project(book, course, &mut project, resolution, span.day_at_percent(5))?;
    begin_construction(book, course, &mut project, resolution, span.day_at_percent(15))?;
    collect_cash_gifts(book, course, &project, &span, (15, 60), 75_000, 46)?;
    let done = [("清淤", "4", "4"), ("搬石料", "5", "5"), ("洒水养护", "2", "3"), ("清场", "2", "2")];
    enter_labour_contributions(book, course, &project, &done, &span, (20, 70))?;
    let home = |n: usize| course.hamlet.homes.get(n).map(|home| Giver::Household(home.household.id)).context("a home");
    let things: [(&str, &str, InKindGiftKind, GivenOrLent, &str, Giver, bool); 3] = [
        ("石料", "22方", InKindGiftKind::Material, GivenOrLent::Given, "", home(0)?, true),
        ("模板", "40块", InKindGiftKind::Tool, GivenOrLent::Lent, "", home(1)?, false),
        ("路边地", "18平方米", InKindGiftKind::Land, GivenOrLent::Given, "两户签的让地同意书", home(2)?, false),
    ];
    for (item, quantity, sort, tenure, paper, giver, named) in things {
        let form = ContributionForm {
            kind: ContributionKind::Thing,
            item,
            quantity,
            sort: Some(sort),
            tenure: Some(tenure),
            paper,
            line: Some(10),
            ..BLANK_CONTRIBUTION_FORM
        };
        enter_contribution(book, course, &project, (giver, named), &form, span.day_at_percent(72), true)?;
    }

    // A change order pays for the longer drain promised in the answer to an objection. Both budget editions are kept.
    let (at, today) = course.advance_clock_to(span.day_at_percent(75), 10, 0);
    let mut more = project.budget.clone();
    more.lines.retain(|line| line.name != "预备");
    for line in more.lines.iter_mut().filter(|line| line.name == "边沟和暗沟") {
        let form =
            BudgetLineForm {
                name: "边沟和暗沟", quantity: "372米", cover: BudgetResourceKind::Money, amount: "32640"
            };
        *line = project::parse_budget_line(&form).allowed("the longer drain")?;
    }
    let form =
        FundingSourceForm { kind: FundingSourceKind::Collective, whose: "村集体", amount: "1740", document: "" };
    more.sources.push(project::parse_funding_source(&form).allowed("the collective's part")?);
    let form = ChangeOrderForm {
        reason: "答复异议，加12米暗沟，多2,040元；预备的300元用上，差的由村集体出。",
        approved_by: "村民代表会议",
        approved_on: Some(today),
        until: None,
    };
    let (changed, order) =
        project.change_budget(&form, more, (book.new_id(at), at, today)).allowed("a change order")?;
    project = changed;
    book.queue_insert(&order, AuditVerb::Create, course.committee_actor(), at);
    book.queue_custom_update(
        &mut project,
        course.committee_actor(),
        at,
        store::build::project::update_with_new_budget_edition,
    );
    course.update_last_activity_time(book, at);
    super::lane::write_construction_diary(book, course, &project, [project.begun_on.unwrap_or(today), today])?;

    // Leave work for a demo visitor: one entry awaits a second person's confirmation, and one pledge has not arrived.
    let cash = ContributionForm { kind: ContributionKind::Cash, amount: "500", ..BLANK_CONTRIBUTION_FORM };
    enter_contribution(book, course, &project, (Giver::Unnamed, false), &cash, span.day_at_percent(85), false)?;
    let (at, today) = course.advance_clock_to(span.day_at_percent(90), 19, 30);
    let phone = course.village.phones.first().map(|(account, listed)| (*account, listed.resident.id));
    if let Some((account, resident)) = phone {
        let with = ContributionEntryMetadata {
            id: book.new_id(at),
            by: Some(account),
            channel: ContributionChannel::Web,
            today,
            now: at,
        };
        let form = ContributionForm { amount: "300", ..cash };
        let made = contribution::create_pledge(
            &project.in_force().allowed("a pledge")?,
            (Giver::Resident(resident), false),
            &form,
            &with,
        )
        .allowed("a promise")?;
        let actor = civic::record::Actor { account: Some(account), role: None };
        book.queue_insert(&made, AuditVerb::Create, actor, at);
        course.update_last_activity_time(book, at);
    }
    Ok(project)
}

fn draft_project(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    resolution: &Resolution,
    budget: Budget,
    on: Day,
) -> Result<Project> {
    let (at, today) = course.advance_clock_to(on, 9, 30);
    let choice = course.story.options.first().context("what was chosen")?;
    let lead = course.village.committee_name();
    let form = PlanForm {
        title: &choice.title,
        what: &course.story.resolution,
        spot: &course.story.spot,
        lead,
        partners: "理事会施工，监督小组看着",
        nature: ConstructionType::New,
        purpose: ProjectPurpose::Public,
        scale: &choice.title,
        from: Some(today.plus_days(3)),
        until: Some(today.plus_days(60)),
        upkeep: &choice.upkeep,
        safety: "监督小组组长",
        result: "",
    };
    let plan = project::parse_plan(&form).allowed("a plan")?;
    let with = (book.new_id(at), at);
    let draft =
        project::create_draft(&course.matter, Some(resolution), &[], plan, budget, with).allowed("a project")?;
    book.queue_insert(&draft, AuditVerb::Create, course.committee_actor(), at);
    Ok(draft)
}

fn publish_project(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &mut Project,
    resolution: &Resolution,
    on: Day,
) -> Result<()> {
    let (at, today) = course.advance_clock_to(on, 10, 0);
    *project = project.publish(Some(resolution), &[], today).allowed("publishing a plan")?;
    book.queue_update(project, AuditVerb::Post, course.committee_actor(), at);
    course.update_last_activity_time(book, at);
    Ok(())
}

/// Opens the stage and begins the works. If funding is missing, the township waives that condition.
fn begin_construction(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &mut Project,
    resolution: &Resolution,
    on: Day,
) -> Result<()> {
    let (at, today) = course.advance_clock_to(on, 8, 30);
    let progress = MatterProgress {
        resolutions: vec![resolution.clone()],
        projects: vec![project.clone()],
        ..MatterProgress::default()
    };
    let met = progress.met_conditions(&course.matter, today);
    let mut waivers = Vec::new();
    if !met.contains(&StageCondition::Funding) {
        let officer = &course.township()?.officer;
        let name = format!("{} 副镇长", officer.name);
        let reason = "奖补批文下月到，雨季等不得，先开工，批文到了补上。";
        let form = WaiverForm { stage: Stage::Build, condition: StageCondition::Funding, name: &name, reason };
        let with = (book.new_id(at), officer.role, at, today);
        let waiver = stage::waive_condition(&course.matter, &form, &met, &[], with).allowed("a waiver")?;
        book.queue_insert(&waiver, AuditVerb::Waive, officer.to_audit_actor(), at);
        waivers.push(waiver);
    }
    let (at, _) = course.advance_clock_to(on, 8, 50);
    course.matter = course.matter.open_stage(Stage::Build, &met, &waivers).allowed("the gate before building")?;
    let committee = course.committee_actor();
    book.queue_update(&mut course.matter, AuditVerb::Open, committee, at);
    let (at, today) = course.advance_clock_to(on, 9, 10);
    *project = project.begin_works(&course.matter, today, today).allowed("the first day of works")?;
    book.queue_update(project, AuditVerb::Open, committee, at);
    course.update_last_activity_time(book, at);
    Ok(())
}

fn finish_construction(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &mut Project,
    on: Day,
) -> Result<()> {
    let (at, today) = course.advance_clock_to(on, 17, 0);
    *project = project.finish_works(today, today).allowed("the last day of works")?;
    book.queue_update(project, AuditVerb::Close, course.committee_actor(), at);
    course.update_last_activity_time(book, at);
    Ok(())
}

const BLANK_CONTRIBUTION_FORM: ContributionForm<'static> = ContributionForm {
    kind: ContributionKind::Cash,
    amount: "",
    task: "",
    people: "",
    days: "",
    item: "",
    quantity: "",
    sort: None,
    tenure: None,
    worth: "",
    paper: "",
    line: None,
    conditions: "",
};

/// Enters one contribution. The supervision committee confirms it if `confirmed` is set.
fn enter_contribution(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &Project,
    giver: (Giver, bool),
    form: &ContributionForm<'_>,
    on: Day,
    confirmed: bool,
) -> Result<()> {
    let (at, today) = course.advance_clock_to(on, 11, 0);
    book.receipts += 1;
    let receipt = format!("{:06}", book.receipts);
    let name = format!("{}经济合作社", course.village.place.name);
    let arrival = ContributionReceivedForm {
        day: Some(today),
        receipt: &receipt,
        account: Some(ReceivingAccountKind::Collective),
        account_name: &name,
        paper: "",
    };
    let committee = course.village.committee.account;
    let with = ContributionEntryMetadata {
        id: book.new_id(at),
        by: Some(committee),
        channel: ContributionChannel::Paper,
        today,
        now: at,
    };
    let mut made =
        contribution::create_received_contribution(project, giver, form, &arrival, &with).allowed("a contribution")?;
    book.queue_insert(&made, AuditVerb::Create, course.committee_actor(), at);
    if confirmed {
        let (at, today) = course.advance_clock_to(on, 16, 0);
        let supervision = &course.village.supervision;
        let second = ContributionConfirmer {
            account: supervision.account,
            role: supervision.role,
            residents: &[],
            households: &[],
        };
        made = made.confirm(&second, today).allowed("a second person")?;
        book.queue_update(&mut made, AuditVerb::Confirm, supervision.to_audit_actor(), at);
    }
    course.update_last_activity_time(book, at);
    Ok(())
}

fn enter_association_gift(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &Project,
    gift: &Gift,
    on: Day,
) -> Result<()> {
    let (sort, tenure) = gift.trade.as_thing().context("a thing that can be given")?;
    let form = ContributionForm {
        kind: ContributionKind::Thing,
        item: gift.item,
        quantity: gift.quantity,
        sort: Some(sort),
        tenure: Some(tenure),
        ..BLANK_CONTRIBUTION_FORM
    };
    enter_contribution(book, course, project, (Giver::Organisation(gift.giver.to_owned()), true), &form, on, true)
}

/// Households give random amounts until `yuan` is reached. Returns the total given.
fn collect_cash_gifts(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &Project,
    span: &DaySpan,
    (from, until): (i32, i32),
    yuan: i64,
    many: usize,
) -> Result<Fen> {
    let homes: Vec<Giver> =
        course.hamlet.homes.iter().take(many).map(|home| Giver::Household(home.household.id)).collect();
    let all = i64::try_from(homes.len()).unwrap_or(1).max(1);
    let mut rest = yuan / 10 * 10;
    let whole = rest;
    for (n, giver) in (0_i64..).zip(homes) {
        let left = all - n;
        let share = i64::from(book.draw.random_int_in_range(50..=150));
        let amount = if left == 1 { rest } else { (rest / left * share / 100 / 10 * 10).max(10) };
        if amount <= 0 || amount > rest {
            break;
        }
        rest -= amount;
        let on = span.day_at_percent(from + i32::try_from(n * i64::from(until - from) / all).unwrap_or(0));
        let typed = amount.to_string();
        let form = ContributionForm { amount: &typed, ..BLANK_CONTRIBUTION_FORM };
        let named = book.draw.is_true_with_percent_chance(35);
        enter_contribution(book, course, project, (giver, named), &form, on, true)?;
    }
    Ok(Fen::new((whole - rest) * 100))
}

/// Enters one labour contribution for each (task, people, days) in `done`.
fn enter_labour_contributions(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &Project,
    done: &[(&str, &str, &str)],
    span: &DaySpan,
    (from, until): (i32, i32),
) -> Result<()> {
    let line =
        (1_i64..).zip(&project.budget.lines).find(|(_, line)| line.cover == BudgetResourceKind::Labour).map(|(n, _)| n);
    let all = i32::try_from(done.len()).unwrap_or(1).max(1);
    for (n, (task, people, days)) in (0_i32..).zip(done) {
        let form =
            ContributionForm { kind: ContributionKind::Labour, task, people, days, line, ..BLANK_CONTRIBUTION_FORM };
        let on = span.day_at_percent(from + n * (until - from) / all);
        enter_contribution(book, course, project, (Giver::Unnamed, false), &form, on, true)?;
    }
    Ok(())
}
