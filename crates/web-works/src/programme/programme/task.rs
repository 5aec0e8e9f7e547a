//! The form for a new task, and the list of who can own one.

use super::pages::ProgrammeWithPlace;
use crate::programme::programme::pages::load_authorised_programme;
use app::{Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{OrganisationId, PlaceId};
use civic::programme::work_plan::{self as work_plan_law, Deadline, NamedOwner, TaskForm, TaskOwner};
use civic::record::AuditVerb;
use civic::stage::Stage;
use civic::time::Day;
use civic::token::StrEnum;
use store::programme::work_plan;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

pub(super) async fn load_owners(ctx: &RequestContext, within: PlaceId) -> Result<Vec<NamedOwner>> {
    let today = ctx.today;
    ctx.read_transaction(move |tx| Ok(work_plan::list_owners(tx, within, today)?)).await
}

/// Says who does a task that is not saved yet.
pub(super) fn describe_doers(task: &TaskForm, owners: &[NamedOwner], w: &Locale) -> String {
    let name = |owner: TaskOwner| owners.iter().find(|one| one.owner == owner).map_or("", |one| &one.name);
    let helpers: Vec<_> = task.helpers.iter().map(|id| name((*id).into())).collect();
    let helped = helpers.first().map(|_| w.t1("task-import-helpers", "names", w.join_list(&helpers)));

    w.join_list(&[name(task.owner), &helped.unwrap_or_default()])
}

pub(super) fn describe_deadline(due: Deadline, w: &Locale, today: Day) -> String {
    match due {
        Deadline::On(day) => w.t1("task-due", "day", w.format_day(&day, &today)),
        Deadline::Standing => w.t("task-standing"),
    }
}

#[derive(Template)]
#[template(path = "programme/programme/task.html")]
struct NewTaskPage {
    layout: PageLayout,
    form: FormState,
    name: String,
    action: String,
    back: String,
    owners: Vec<(String, String)>,
    organisations: Vec<(String, String)>,
    stages: Vec<(String, String)>,
}

async fn build_task_page(
    ctx: &RequestContext,
    loaded: &ProgrammeWithPlace,
    form: FormState,
) -> Result<Page<NewTaskPage>> {
    let id = loaded.noun.id;
    let owners = load_owners(ctx, loaded.noun.place).await?;
    let to_option = |one: &NamedOwner| (one.form_value(), one.name.clone());

    Ok(Page(NewTaskPage {
        name: loaded.noun.name.clone(),
        action: format!("/programmes/{id}/task"),
        back: format!("/programmes/{id}"),
        owners: [(String::new(), ctx.locale().t("referral-choose"))]
            .into_iter()
            .chain(owners.iter().map(to_option))
            .collect(),
        organisations: owners.iter().filter(|one| one.as_helper().is_some()).map(to_option).collect(),
        stages: [
            vec![(String::new(), ctx.locale().t("task-stage-none"))],
            ctx.locale().enum_select_options(Stage::ALL),
        ]
        .concat(),
        form,
        layout: loaded.page_layout(ctx),
    }))
}

pub(super) async fn show_task_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_programme(&ctx, &id).await?;
    build_task_page(&ctx, &loaded, FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn create_task(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_programme(&ctx, &id).await?;
    let id = loaded.noun.id;
    let w = ctx.locale();

    let offered =
        load_owners(&ctx, loaded.noun.place).await?.into_iter().find(|one| form.has_value("owner", &one.form_value()));
    let owner = offered.map(|offered| offered.owner);
    if owner.is_none() {
        form.add_error("owner", w.t("field-choose"));
    }

    let helpers: Option<Vec<_>> = form.all_values("helpers").map(OrganisationId::parse).collect();
    let due = if form.has_value("standing", "1") {
        Some(Deadline::Standing)
    } else {
        form.parse_day("due", &w).map(Deadline::On)
    };
    let stage = if form.value("stage").is_empty() { None } else { form.parse_enum::<Stage>("stage", &w) };
    let (Some(owner), Some(helpers), Some(due), true) = (owner, helpers, due, form.is_valid()) else {
        return build_task_page(&ctx, &loaded, form).await?.render_unprocessable();
    };

    let typed = form.clone();
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let task = TaskForm {
            goal: typed.value("goal").to_owned(),
            owner,
            owner_level: work_plan::name_owner(uow.tx, owner)?.place.kind.level(),
            helpers: helpers.clone(),
            due,
            document: typed.value("document").to_owned(),
            funding: typed.value("funding").to_owned(),
        };
        let mut made = work_plan_law::create_work_plan_task(uow.new_id(), &uow.get(id)?, &task)?;
        made.stage = stage.or(made.stage);

        uow.insert(&made, AuditVerb::Create)?;
        Ok(super::plan::format_href(id))
    })
    .await;
    form.respond_or_redisplay_form(written, "goal", &ctx, |form| build_task_page(&ctx, &loaded, form)).await
}
