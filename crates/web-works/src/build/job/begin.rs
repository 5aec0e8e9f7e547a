//! "We will do it": one form, from which the rules make a promise, a doorstep job or a project.

use crate::build::procedure::load_procurement_thresholds;
use app::decide::talk::proposal::{
    TalkProposal, check_job_against_notes, find_talk_proposal, list_meetings_that_heard,
};
use app::evaluate::MatterWithPlace;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::doorstep::{
    HouseholdWorksJob, NewHouseholdWorksForm, check_meeting_can_approve_job, create_committees_job,
    create_household_works_job,
};
use civic::build::job::{Job, JobForm, JobRefusal, JobRoad, Mandate, choose_job_road, sum_recent_jobs};
use civic::build::procedure::ProjectProcedureContext;
use civic::build::project::{ConstructionType, FundingSourceKind, Project, create_draft};
use civic::decide::meeting::Meeting;
use civic::decide::promise::source::PromiseTerms;
use civic::decide::resolution::Resolution;
use civic::id::MatterId;
use civic::lifecycle::matter::{DecisionStageState, Matter};
use civic::lifecycle::picture::BeforeOrAfter;
use civic::money::Fen;
use civic::people::place::find_village;
use civic::people::standing::Action;
use civic::record::AuditVerb;
use civic::rules::ValueWithRuleRef;
use civic::rules::thresholds::ProjectCostThresholds;
use civic::stage::{MatterKind, Stage, StageState, StageStates};
use civic::time::Day;
use civic::title::Title;
use civic::token::StrEnum;
use store::build::{doorstep, procedure};
use store::decide::promise::source::promise_unpaid_job;
use store::decide::talk;
use store::files::FileKind;
use store::lifecycle::matter_parts::find_parts;
use store::{Tx, UnitOfWork};
use web::parts::matter::load_authorised_matter;
use web::{FormState, Page, PageLayout, RequestContext, StoredPhoto, idempotent_write, save_photos};

/// Other sources need a document or a levy, and so the full plan.
const PLAIN_SOURCES: [FundingSourceKind; 3] =
    [FundingSourceKind::Collective, FundingSourceKind::ResidentCash, FundingSourceKind::Donation];

/// What the residents have agreed to in a matter.
struct Grounds {
    mandate: Mandate,
    talk: Option<Meeting>,
    notes: Vec<String>,
    has_voted: bool,
    has_met: bool,
    resolution: Option<Resolution>,
    jobs: Vec<HouseholdWorksJob>,
    steps: ProjectProcedureContext,
    has_open_yes: bool,
}

impl Grounds {
    /// Once the residents were asked, their word counts.
    fn is_open_to_committees(&self) -> bool {
        matches!(self.mandate, Mandate::None) && !self.has_met
    }
}

fn find_agreeing_talk(tx: &mut Tx<'_>, mut meetings: Vec<Meeting>, today: Day) -> Result<Option<Meeting>> {
    meetings.sort_by_key(|one| (one.held_on, one.id));

    for one in meetings.iter().rev().filter(|one| one.agreed) {
        let talk = talk::get_with_undisputed_agreement(tx, one.id)?;
        if check_meeting_can_approve_job(&talk, &[], today).is_ok() {
            return Ok(Some(talk));
        }
    }
    Ok(None)
}

fn load_grounds(tx: &mut Tx<'_>, matter: &Matter, today: Day) -> Result<Grounds> {
    let progress = store::effect::load_matter_progress(tx, matter.id)?;
    let steps = procedure::load_project_procedure(tx, matter.id, None)?;
    let resolution = progress.resolutions.iter().max_by_key(|one| (one.resolved_on, one.created_at)).cloned();

    // After a vote, even one that failed or was overturned, a talk decides nothing.
    let has_voted = find_parts(tx, matter.id)?.motions;
    let meetings = if has_voted { Vec::new() } else { list_meetings_that_heard(tx, matter.id)? };
    let has_met = has_voted || !meetings.is_empty();
    let talk = find_agreeing_talk(tx, meetings, today)?;

    let mandate = match (&resolution, &talk) {
        (Some(one), _) => Mandate::Resolution {
            most: steps.limit.map(|limit| limit.most),
            is_final: one.effective_on <= today && matter.plan == DecisionStageState::Disclosed,
        },
        (None, Some(_)) => Mandate::Talk,
        (None, None) => Mandate::None,
    };
    let notes = talk.as_ref().map(|one| doorstep::list_agreed_notes(tx, one.id)).transpose()?.unwrap_or_default();
    let has_open_yes = progress.promises.iter().any(|promise| promise.is_open_yes(matter, &progress.needs));

    Ok(Grounds { mandate, talk, notes, has_voted, has_met, resolution, jobs: progress.jobs, steps, has_open_yes })
}

#[derive(Template)]
#[template(path = "build/job/begin.html")]
struct JobPage {
    layout: PageLayout,
    form: FormState,
    number: String,
    /// What may be spent now, and why.
    grounds: String,
    is_voted: bool,
    has_talk: bool,
    /// What the two committees may still spend this quarter, if their word is a ground for this job.
    committees_left: Option<String>,
    notes: Vec<String>,
    calls_meetings: bool,
    asks_before: bool,
    has_open_yes: bool,
    sources: Vec<(String, String)>,
    natures: Vec<(String, String)>,
}

async fn build_page(
    ctx: &RequestContext,
    about: &MatterWithPlace,
    grounds: &Grounds,
    form: FormState,
) -> Result<Page<JobPage>> {
    let w = ctx.locale();
    let path = about.place_and_ancestor_ids();
    let rule = load_procurement_thresholds(ctx, &path).await?.map(|rule| rule.value);
    let cap = rule.and_then(|rule| rule.doorstep).map(|cap| w.format_money(&cap));
    let suggested = Fen::parse_yuan(form.value("estimate"))
        .filter(|_| form.is_valid() && !matches!(grounds.mandate, Mandate::None));
    let obstacle = suggested.and_then(|sum| choose_job_road(sum, Fen::default(), grounds.mandate, rule.as_ref()).err());

    let total = rule.and_then(|rule| rule.committee_quarter);
    let total = total.filter(|_| grounds.is_open_to_committees() && ctx.is_allowed(Action::PlanProject, &path));
    let left = match total.zip(find_village(&about.ancestors).map(|village| village.id)) {
        Some((total, village)) => {
            let today = ctx.today;
            Some(
                ctx.read_transaction(move |tx| Ok(doorstep::load_left_for_committees(tx, village, total, today)?))
                    .await?,
            )
        }
        None => None,
    };

    Ok(Page(JobPage {
        committees_left: left.map(|left| w.t1("job-committees-left", "left", w.format_money(&left))),
        layout: PageLayout::for_place(ctx, &about.ancestors).with_matter(&about.matter).barring("begin", &obstacle),
        grounds: match (&grounds.resolution, &grounds.talk, cap) {
            (Some(one), ..) => {
                // A resolution outlives its works, but must not be quoted as if they went on.
                let works =
                    grounds.steps.others.iter().filter(|works| works.is_public() && works.resolution == Some(one.id));
                let ground = works.map(|works| works.ground).min().unwrap_or(one.ground);
                w.t1("matter-outcome-decided", "text", w.format_title(&Title::new(&one.bare_text, ground)))
            }
            _ if grounds.has_voted => w.t("job-grounds-unresolved"),
            (None, _, None) => w.t("job-grounds-no-cap"),
            (None, Some(_), Some(cap)) => w.t1("job-grounds-talk", "cap", cap),
            (None, None, Some(cap)) => w.t1("job-grounds-none", "cap", cap),
        },
        is_voted: grounds.resolution.is_some(),
        has_talk: grounds.talk.is_some(),
        notes: grounds.notes.clone(),
        calls_meetings: ctx.is_allowed(Action::PlanProject, &path),
        has_open_yes: grounds.has_open_yes,
        asks_before: about.matter.before.is_none(),
        sources: w.enum_select_options(&PLAIN_SOURCES),
        natures: w.enum_select_options(ConstructionType::ALL),
        number: about.number(),
        form,
    }))
}

async fn read_grounds(ctx: &RequestContext, about: &MatterWithPlace) -> Result<Grounds> {
    let matter = about.matter.clone();
    let today = ctx.today;
    ctx.read_transaction(move |tx| load_grounds(tx, &matter, today)).await
}

pub(super) async fn show_job_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (about, _) = load_authorised_matter(&ctx, &number).await?;
    let grounds = read_grounds(&ctx, &about).await?;

    let id = about.matter.id;
    let agreed = match &grounds.resolution {
        Some(one) if grounds.steps.others.is_empty() => Some(TalkProposal {
            text: one.bare_text.replace('\n', " "),
            sum: one.sum,
            doer: Some(one.who_acts.clone()),
            due: one.deadline,
        }),
        None if grounds.jobs.is_empty() => ctx.read_transaction(move |tx| find_talk_proposal(tx, id)).await?,
        _ => None,
    };

    let mut form = FormState::empty(&ctx.app);
    if let Some(agreed) = agreed {
        form = form
            .with_value("title", civic::build::job::name_job(&agreed.text))
            .with_value("doer", agreed.doer.unwrap_or_default())
            .with_value("due", agreed.due.map(|day| day.to_string()).unwrap_or_default())
            .with_value("estimate", agreed.sum.map(|sum| sum.to_string()).unwrap_or_default());
    }
    build_page(&ctx, &about, &grounds, form).await?.render_ok()
}

pub(super) async fn begin_job(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (about, role) = load_authorised_matter(&ctx, &number).await?;
    let path = about.place_and_ancestor_ids();
    let due = form.parse_optional_day("due", &ctx.locale()).flatten();
    let photo = save_photos(&ctx, &mut form, "before", (0, 1)).await?.pop();

    if form.is_valid() {
        let request = JobRequest {
            matter: about.matter.id,
            rule: load_procurement_thresholds(&ctx, &path).await?,
            may_plan: ctx.is_allowed(Action::PlanProject, &path),
            typed: form.clone(),
            due,
            photo,
        };
        let written = idempotent_write(&ctx, role, &form, move |uow| request.save(uow)).await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "estimate", &ctx)? {
            return Ok(done);
        }
    }
    build_page(&ctx, &about, &read_grounds(&ctx, &about).await?, form).await?.render_unprocessable()
}

struct JobRequest {
    matter: MatterId,
    rule: Option<ValueWithRuleRef<ProjectCostThresholds>>,
    may_plan: bool,
    typed: FormState,
    due: Option<Day>,
    photo: Option<StoredPhoto>,
}

impl JobRequest {
    fn save(&self, uow: &mut UnitOfWork<'_, '_>) -> Result<String> {
        let [title, doer, estimate] = ["title", "doer", "estimate"].map(|name| self.typed.value(name));
        let job = JobForm { title, doer, estimate, due: self.due }.parse(uow.today)?;

        let matter = store::lifecycle::matter::get_following_merge(uow.tx, self.matter)?;
        let mut grounds = load_grounds(uow.tx, &matter, uow.today)?;
        let is_allowed = self.rule.as_ref().is_some_and(|rule| rule.value.committee_quarter.is_some());
        if is_allowed && grounds.is_open_to_committees() && self.typed.has_value("by_committees", "1") {
            grounds.mandate = Mandate::Committees;
        }
        grounds.mandate.check_can_be_used(self.may_plan).refuse()?;

        let rule = self.rule.as_ref().map(|rule| &rule.value);
        let bills = store::build::doorstep::list_bills_of_dropped(uow.tx, &grounds.jobs)?;
        let related = rule.map(|rule| sum_recent_jobs(&grounds.jobs, &bills, rule, uow.today)).unwrap_or_default();
        let road = choose_job_road(job.estimate, related, grounds.mandate, rule).refuse()?;

        uow.is_partial_work = self.typed.has_value("is_part", "1");
        let mut next = format!("/m/{}", matter.number.as_ref().ok_or(Error::NotFound)?);
        match road {
            JobRoad::Promise => {
                let terms = PromiseTerms::from_unpaid_job(&job, &matter, uow.today);
                promise_unpaid_job(uow, &terms, matter.id)?;
            }
            JobRoad::Doorstep if grounds.talk.is_some() && !self.typed.has_value("is_agreed", "1") => {
                return Err(JobRefusal::Unconfirmed).refuse();
            }
            JobRoad::Doorstep => self.open_doorstep_job(uow, &job, &matter, &grounds)?,
            JobRoad::SmallProject => {
                let project = self.draft_project(uow, &job, &matter, &grounds)?.begin_as_small_job(uow.today);
                uow.insert(&project, AuditVerb::Create)?;
            }
            JobRoad::LargeProject => {
                let draft = self.draft_project(uow, &job, &matter, &grounds)?;
                uow.insert(&draft, AuditVerb::Create)?;
                next = format!("/projects/{}/edit?kept=1", draft.id);
            }
        }

        let is_untouched = matter.stages == StageStates::NONE_STARTED
            && grounds.steps.others.is_empty()
            && matter.kind == MatterKind::Works;
        if grounds.resolution.is_some() && road != JobRoad::LargeProject && is_untouched {
            let small = Matter {
                is_small: true,
                stages: StageStates { build: StageState::Open, ..matter.stages },
                ..uow.get(matter.id)?
            };
            uow.update(&small, AuditVerb::Open)?;
        } else if road == JobRoad::SmallProject {
            uow.enter_stage(matter.id, Stage::Build)?.refuse()?;
        }

        if let Some(photo) = self.photo.as_ref().filter(|_| matter.before.is_none()) {
            let file = photo.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance)?;
            store::lifecycle::picture::publish_before_or_after_photo(uow, matter.id, BeforeOrAfter::Before, file)?
                .refuse()?;
        }
        if uow.written_audit_entries().is_empty() {
            return Err(Error::invalid("job-twice", Some("title")));
        }
        Ok(next)
    }

    fn open_doorstep_job(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        job: &Job,
        matter: &Matter,
        grounds: &Grounds,
    ) -> Result<()> {
        let spot = describe_spot(uow, matter)?;

        // The talk may have heard the matter under a number that was merged since.
        let form = NewHouseholdWorksForm {
            title: &job.title,
            spot: &spot,
            doer: &job.doer,
            estimate: self.typed.value("estimate"),
            due: self.due,
            matter: None,
            before: None,
        };
        let (rule, stamp) = (self.rule.as_ref(), (uow.new_id(), uow.today));
        let opened = if let Some(talk) = &grounds.talk {
            create_household_works_job(
                (talk, &doorstep::list_by_informal_meeting(uow.tx, talk.id)?),
                &form,
                rule,
                stamp,
            )?
        } else {
            let ancestors = store::people::place::ancestors(uow.tx, matter.place)?;
            let village = find_village(&ancestors).ok_or(JobRefusal::NeedsTalk).refuse()?;
            let total = rule.and_then(|rule| rule.value.committee_quarter).unwrap_or_default();
            let left = doorstep::load_left_for_committees(uow.tx, village.id, total, uow.today)?;
            create_committees_job((matter.place, left), &form, rule, stamp)?
        };

        let opened = HouseholdWorksJob { matter: Some(matter.id), ..opened };
        check_job_against_notes(uow.tx, &opened)?;
        doorstep::insert_job(uow, opened, self.rule.as_ref().map(|rule| &rule.value))?.refuse().map(drop)
    }

    fn draft_project(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        job: &Job,
        matter: &Matter,
        grounds: &Grounds,
    ) -> Result<Project> {
        let resolution = grounds.resolution.as_ref().ok_or(Error::NotFound)?;
        grounds.steps.check_within_limit(job.estimate).refuse()?;

        let choose = |field| Error::invalid("field-choose", Some(field));
        let source = FundingSourceKind::parse(self.typed.value("source"))
            .filter(|kind| PLAIN_SOURCES.contains(kind))
            .ok_or_else(|| choose("source"))?;
        let nature = ConstructionType::parse(self.typed.value("nature")).ok_or_else(|| choose("nature"))?;

        let plan = job.to_plan(resolution, &describe_spot(uow, matter)?, nature, uow.today);
        create_draft(matter, Some(resolution), &[], plan, job.to_budget(source), (uow.new_id(), uow.now)).refuse()
    }
}

/// With the place's name alone, all jobs of a hamlet would look like parts of one.
fn describe_spot(uow: &mut UnitOfWork<'_, '_>, matter: &Matter) -> Result<String> {
    Ok(format!("{} ({})", uow.get(matter.place)?.name, matter.number.as_ref().ok_or(Error::NotFound)?))
}
