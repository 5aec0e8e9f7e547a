//! The form for a new programme. A file or an earlier programme fills it as a draft, with its tasks.

use super::task::{describe_doers, load_owners};
use crate::programme::programme::pages::load_authorised_programme;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::id::{OrganisationId, ProgrammeId};
use civic::people::place::{Place, PlaceCode, PlaceLevel};
use civic::people::responsibility::{
    ResponsibilityRole, ResponsibilitySubject, ResponsibilitySubjectKind, assign_role,
};
use civic::people::standing::{StaffRole, Visibility};
use civic::programme::programme::{self as law, Programme, ProgrammeForm, ProgrammeState, ProgrammeStep};
use civic::programme::work_plan::{self as work_plan_law, Deadline, NamedOwner, Task, TaskForm, TaskRefusal};
use civic::record::AuditVerb;
use civic::steps::Steps;
use importers::tasks::{TASK_COLUMNS, parse_deadline, parse_tasks, read_programme};
use store::UnitOfWork;
use store::people::responsibility;
use store::programme::{programme, work_plan};
use uuid::Uuid;
use web::parts::import_upload::{ImportPageConfig, parse_upload};
use web::parts::place::list_own_appointment_places;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const PROGRAMMES_READ_MAX: u32 = 1000;

#[derive(Template)]
#[template(path = "programme/programme/new.html")]
struct NewProgrammePage {
    layout: PageLayout,
    form: FormState,
    places: Vec<(String, String)>,
    tasks: Vec<DraftTask>,
    /// A lead only continues its programme.
    may_import: bool,
}

/// A task of the draft. All travel as JSON in the field `tasks`, and are checked again when they come back.
#[derive(Clone, serde::Serialize, serde::Deserialize)]
struct DraftTask {
    goal: String,
    owner: String,
    helpers: Vec<OrganisationId>,
    document: String,
    funding: String,
    /// The names of owner and helpers, for the page.
    doers: String,
    needs_funding: bool,
}

fn read_draft_tasks(form: &FormState) -> Result<Vec<DraftTask>> {
    match form.value("tasks") {
        "" => Ok(Vec::new()),
        json => serde_json::from_str(json)
            .ok()
            .filter(|all: &Vec<_>| all.len() <= importers::work_plan::ROWS_MAX)
            .ok_or(Error::Malformed),
    }
}

/// Only counties and townships organise programmes.
fn can_organise_programme(place: &Place, _: StaffRole) -> bool {
    matches!(place.kind.level(), PlaceLevel::County | PlaceLevel::Township)
}

async fn list_own_places(ctx: &RequestContext) -> Result<Vec<Place>> {
    ctx.authorise_at_any_place()?;
    list_own_appointment_places(ctx, can_organise_programme).await
}

/// The places where the user may open this programme. A lead has only the place of the open programme that it continues.
async fn list_places_for(ctx: &RequestContext, follows: &str) -> Result<Vec<Place>> {
    if ctx.acting_organisation().is_none() || follows.is_empty() {
        return list_own_places(ctx).await;
    }

    let (earlier, _) = load_authorised_programme(ctx, follows).await?;
    if !earlier.noun.allows(ProgrammeStep::Plan) {
        return Err(Error::Forbidden);
    }
    Ok(earlier.ancestors.into_iter().take(1).collect())
}

fn check_lead_continues(
    uow: &mut UnitOfWork<'_, '_>,
    lead: OrganisationId,
    earlier: &Programme,
    next: &Programme,
) -> Result<()> {
    let mut led = Vec::new();
    for listed in responsibility::list_by_organisation(uow.tx, lead, uow.today, None, PROGRAMMES_READ_MAX)? {
        if listed.line.subject.kind == ResponsibilitySubjectKind::Programme
            && listed.line.role == ResponsibilityRole::Lead
        {
            led.push(uow.get(ProgrammeId::from(listed.line.subject.id))?);
        }
    }
    earlier.check_lead_may_continue(next, &led, uow.today).refuse()
}

fn build_page(ctx: &RequestContext, places: &[Place], form: FormState) -> Result<Page<NewProgrammePage>> {
    let places = places.iter().map(|place| (place.code.to_string(), place.name.clone())).collect();
    Ok(Page(NewProgrammePage {
        may_import: ctx.acting_organisation().is_none(),
        layout: PageLayout::new(ctx),
        tasks: read_draft_tasks(&form)?,
        form,
        places,
    }))
}

/// The draft after `earlier` is whole years later, and leaves out the tasks that ended there.
async fn fill_form(
    ctx: &RequestContext,
    plan: ProgrammeForm,
    tasks: &[TaskForm],
    owners: &[NamedOwner],
    earlier: Option<ProgrammeId>,
) -> Result<FormState> {
    let w = ctx.locale();
    let years = match earlier {
        Some(_) => plan.years_to_next(),
        None => (ctx.today.year() - plan.until.year()).max(0),
    };
    let before =
        ctx.read_transaction(move |tx| Ok(earlier.map(|id| work_plan::list_by_programme(tx, id)).transpose()?)).await?;

    let mut form = FormState::empty(&ctx.app)
        .with_value("name", plan.name)
        .with_value("brand", plan.brand)
        .with_value("goals", plan.goals)
        .with_value("plan", plan.plan)
        .with_value("from", plan.from.plus_years(years).to_string())
        .with_value("until", plan.until.plus_years(years).to_string())
        .with_value("follows", earlier.map(|id| id.to_string()).unwrap_or_default());

    let mut drafts = Vec::new();
    for (at, task) in tasks.iter().enumerate() {
        let due = match task.due {
            Deadline::On(day) => day.plus_years(years).to_string(),
            Deadline::Standing => w.t("task-standing"),
        };
        form.push_value(&format!("due-{at}"), &due);

        let same = before
            .iter()
            .flatten()
            .find(|old| old.goal == task.goal && old.owner == task.owner && old.deadline() == task.due);
        if same.is_some_and(|old| !old.goes_on()) {
            form.push_value("skip", &at.to_string());
        }

        drafts.push(DraftTask {
            goal: task.goal.clone(),
            owner: owners.iter().find(|one| one.owner == task.owner).map(NamedOwner::form_value).unwrap_or_default(),
            helpers: task.helpers.clone(),
            document: task.document.clone(),
            funding: task.funding.clone(),
            doers: describe_doers(task, owners, &w),
            needs_funding: task.funding.is_empty() && task.owner_level >= PlaceLevel::Village,
        });
    }
    Ok(form.with_value("tasks", serde_json::json!(drafts).to_string()))
}

async fn continue_programme(ctx: &RequestContext, id: &str) -> Result<FormState> {
    let (loaded, _) = load_authorised_programme(ctx, id).await?;
    let Programme { id, place, name, brand, goals, plan, from, until, .. } = loaded.noun;
    let owners = load_owners(ctx, place).await?;

    let to_form = |task: Task| TaskForm {
        due: task.deadline(),
        owner_level: owners
            .iter()
            .find(|one| one.owner == task.owner)
            .map_or(PlaceLevel::County, |one| one.place.kind.level()),
        goal: task.goal,
        owner: task.owner,
        helpers: task.helpers,
        document: task.document,
        funding: task.funding.unwrap_or_default(),
    };
    let tasks = ctx.read_transaction(move |tx| Ok(work_plan::list_by_programme(tx, id)?)).await?;
    let tasks: Vec<_> = tasks.into_iter().map(to_form).collect();

    fill_form(ctx, ProgrammeForm { name, brand, goals, plan, from, until }, &tasks, &owners, Some(id)).await
}

pub(super) async fn show_create_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let places = list_places_for(&ctx, asked.value("follows")).await?;
    let form = match asked.value("follows") {
        "" => FormState::empty(&ctx.app)
            .with_value("from", ctx.today.to_string())
            .with_value("until", ctx.today.plus_years(1).to_string()),
        id => continue_programme(&ctx, id).await?,
    };

    build_page(&ctx, &places, form)?.render_ok()
}

fn configure_import<'a>(ctx: &RequestContext, places: &'a [Place]) -> ImportPageConfig<'a> {
    let back = ("/programmes".to_owned(), ctx.locale().t("programmes-title"));
    ImportPageConfig::new(
        ["programme-import", "programme-import-text", "task-import-hint"],
        back,
        places.get(..1).unwrap_or_default(),
    )
}

pub(super) async fn show_import_form(ctx: RequestContext) -> Result<Response> {
    configure_import(&ctx, &list_own_places(&ctx).await?).show_form(&ctx, FormState::empty(&ctx.app))
}

/// Saves nothing.
pub(super) async fn read_file(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let places = list_own_places(&ctx).await?;
    let at = places.iter().min_by_key(|one| one.kind.level()).ok_or(Error::Forbidden)?.id;
    let today = ctx.today;

    let find_period = move |table: &table::Table| (read_programme(table, today).from, None);
    let (source, owners) = super::import::read_task_upload(&ctx, &mut form, at, find_period).await?;
    let known = owners.clone();
    let parsed = parse_upload(&ctx, source, TASK_COLUMNS, move |table, _| {
        let plan = read_programme(table, today);
        Ok((parse_tasks(table, &known, plan.from)?, plan))
    });
    let (rows, mut plan) = match parsed.await? {
        Ok(read) => read,
        Err(faults) => return configure_import(&ctx, &places).show_errors(&ctx, form, faults),
    };

    let mut earlier = None;
    for state in [ProgrammeState::Open, ProgrammeState::Closed] {
        let all = ctx.read_transaction(move |tx| Ok(programme::list(tx, state, None, PROGRAMMES_READ_MAX)?)).await?;
        let same = all
            .iter()
            .map(|one| &one.programme)
            .find(|one| one.place == at && one.name == plan.name && one.from == plan.from);
        earlier = earlier.or(same.map(|one| one.id));
    }

    let tasks: Vec<_> = rows.into_iter().map(|row| row.form).collect();
    for task in &tasks {
        if let Deadline::On(day) = task.due {
            plan.until = plan.until.max(day);
        }
    }

    build_page(&ctx, &places, fill_form(&ctx, plan, &tasks, &owners, earlier).await?)?.render_ok()
}

/// Puts each task's fault beside its deadline.
fn parse_kept_tasks(
    ctx: &RequestContext,
    form: &mut FormState,
    of: &Programme,
    owners: &[NamedOwner],
) -> Result<Vec<TaskForm>> {
    let w = ctx.locale();
    let mut tasks = Vec::new();

    for (at, draft) in read_draft_tasks(form)?.into_iter().enumerate() {
        if form.has_value("skip", &at.to_string()) {
            continue;
        }

        let field = format!("due-{at}");
        let Some(owner) = owners.iter().find(|one| one.form_value() == draft.owner) else {
            form.add_error(&field, w.t("task-owner-gone"));
            continue;
        };
        let Some(due) = parse_deadline(form.value(&field), of.from) else {
            form.add_error(&field, w.t("task-deadline-unread"));
            continue;
        };

        let task = TaskForm {
            goal: draft.goal,
            owner: owner.owner,
            owner_level: owner.place.kind.level(),
            helpers: owners.iter().filter_map(NamedOwner::as_helper).filter(|id| draft.helpers.contains(id)).collect(),
            due,
            document: if draft.document.is_empty() { of.plan.clone() } else { draft.document },
            funding: if draft.needs_funding { form.value(&format!("funding-{at}")).to_owned() } else { draft.funding },
        };
        for refusal in work_plan_law::create_work_plan_task(Uuid::nil().into(), of, &task).err().unwrap_or_default() {
            let field = if refusal == TaskRefusal::Unfunded { format!("funding-{at}") } else { field.clone() };
            form.add_error(&field, w.refusal_message(&refusal, &ctx.today));
        }
        tasks.push(task);
    }
    Ok(tasks)
}

/// Gives the new programme the lead, the members and the places of the earlier one.
fn carry_over(uow: &mut UnitOfWork<'_, '_>, earlier: &Programme, new: &Programme) -> Result<()> {
    let today = uow.today;

    for line in responsibility::list_by_subject(uow.tx, earlier.id.uuid())?
        .iter()
        .filter(|line| line.is_valid_on(today) && !line.vacant)
    {
        let subject = ResponsibilitySubject { id: new.id.uuid(), ..line.subject };
        let body = line.organisation.map(|id| uow.get(id)).transpose()?;
        let copy = assign_role(uow.new_id(), subject, (line.role, body.as_ref()), today, &[], today).refuse()?;
        uow.insert(&copy, AuditVerb::Create)?;
    }

    for listed in programme::list_brands(uow.tx, earlier.id)? {
        if uow.get(listed.brand.place)?.valid_until.is_none() {
            let joined = new.add_participating_place(uow.new_id(), listed.brand.place, "", &[], today).refuse()?;
            uow.insert(&joined, AuditVerb::Create)?;
        }
    }
    Ok(())
}

fn parse_programme(ctx: &RequestContext, form: &mut FormState, places: &[Place]) -> Option<Programme> {
    let w = ctx.locale();
    let at = PlaceCode::parse(form.value("at")).and_then(|code| places.iter().find(|one| one.code == code));
    if at.is_none() {
        form.add_error("at", w.t("field-choose"));
    }

    let [from, until] = ["from", "until"].map(|name| form.parse_day(name, &w));
    let [name, brand, goals, plan] = ["name", "brand", "goals", "plan"].map(|name| form.value(name).to_owned());
    law::create_programme(
        Uuid::nil().into(),
        at?.id,
        &ProgrammeForm { name, brand, goals, plan, from: from?, until: until? },
    )
    .map_err(|faults| form.add_refusal_errors(&faults, "name", &w, &ctx.today))
    .ok()
}

pub(super) async fn create_programme(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let places = list_places_for(&ctx, form.value("follows")).await?;
    let Some(draft) = parse_programme(&ctx, &mut form, &places) else {
        return build_page(&ctx, &places, form)?.render_unprocessable();
    };
    // An organisation has come this far only as the lead of the earlier programme.
    let lead = ctx.acting_organisation().map(|own| own.id);
    let role = ctx.authorise_with_owning_organisation(lead, &[draft.place], Visibility::Public)?;

    let owners = load_owners(&ctx, draft.place).await?;
    let tasks = parse_kept_tasks(&ctx, &mut form, &draft, &owners)?;
    if !form.is_valid() {
        return build_page(&ctx, &places, form)?.render_unprocessable();
    }

    // The check of public texts reads the field `rows`.
    let texts: Vec<_> = tasks.iter().flat_map(|task| [task.goal.as_str(), &task.document, &task.funding]).collect();
    let checked = form.clone().with_replaced_value("rows", texts.join("\n"));
    let follows = ProgrammeId::parse(form.value("follows"));

    let written = idempotent_write(&ctx, role, &checked, move |uow| {
        let made = Programme { id: uow.new_id(), ..draft.clone() };
        let earlier = follows.map(|id| uow.get(id)).transpose()?.filter(|earlier| earlier.place == made.place);
        if let Some(lead) = lead {
            check_lead_continues(uow, lead, earlier.as_ref().ok_or(Error::Forbidden)?, &made)?;
        }
        uow.insert(&made, AuditVerb::Create)?;

        let earlier_tasks = follows
            .map(|id| store::programme::work_plan::list_by_programme(uow.tx, id))
            .transpose()?
            .unwrap_or_default();
        for task in &tasks {
            let mut task = work_plan_law::create_work_plan_task(uow.new_id(), &made, task)?;
            task.stage = earlier_tasks
                .iter()
                .find(|earlier| earlier.goal == task.goal)
                .map_or(task.stage, |earlier| earlier.stage);
            uow.insert(&task, AuditVerb::Import)?;
        }

        if let Some(earlier) = &earlier {
            carry_over(uow, earlier, &made)?;
        }
        Ok(format!("/programmes/{}", made.id))
    })
    .await;
    form.respond_or_redisplay_form(written, "name", &ctx, async |form| build_page(&ctx, &places, form)).await
}
