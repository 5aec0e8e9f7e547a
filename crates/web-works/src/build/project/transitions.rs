//! Handlers for a project's state changes: publish, begin, finish, abandon, and cite a new resolution.

use super::load::load_authorised_project;
use crate::build::procedure::load_procurement_thresholds;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::project::{Project, ProjectRefusal, ProjectStep, can_replace_resolution};
use civic::id::ResolutionId;
use civic::lifecycle::matter::Matter;
use civic::record::AuditVerb;
use civic::stage::Stage;
use store::build::procedure;
use store::effect::list_valid_resolutions;
use store::lifecycle::stages::check_gate;
use store::stage::list_waivers_by_matter;
use web::parts::project::{ProjectData, format_project_state};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "build/project/state.html")]
struct ProjectStatePage {
    layout: PageLayout,
    form: FormState,
    about: String,
    title: String,
    back: String,
    number: String,
    state: String,
    begin: Option<String>,
    /// The approval step that is still missing before the works may begin, if any.
    held: Option<String>,
    /// URL of the page with the build stage's entry conditions; set while that stage is not open.
    gate: Option<String>,
    built: Option<String>,
    takes_small_report: bool,
    stop: Option<String>,
    /// URL of the draft's form, shown when publishing was refused.
    edit: Option<String>,
    /// While its resolution is overturned: those that can take its place, as options.
    replacements: Option<Vec<(String, String)>>,
}

async fn build_state_page(
    ctx: &RequestContext,
    loaded: &ProjectData,
    form: FormState,
) -> Result<Page<ProjectStatePage>> {
    let (one, id, living) = (&loaded.project, loaded.project.id, loaded.matter.id);
    let overturned = loaded.cause.clone().filter(|_| loaded.is_cause_overturned && one.is_public());
    let (steps, replacements) = ctx
        .read_transaction(move |tx| {
            tx.cache_empty_results(|tx| {
                store::build::change_order::list_by_project(tx, id)?;
                store::build::claim::list_matter_payments(tx, living)?;
                list_waivers_by_matter(tx, living)?;
                procedure::load_appraisals_and_tender(tx, id)
            })?;

            let steps = procedure::load_project_procedure(tx, living, Some(id))?;
            let Some(old) = &overturned else { return Ok((steps, None)) };
            let mut valid = list_valid_resolutions(tx, living)?;
            valid.retain(|new| can_replace_resolution(old, new));
            Ok((steps, Some(valid)))
        })
        .await?;
    let w = ctx.locale();
    let at = |part: &str| format!("/projects/{}/{part}", one.id);
    let offered = loaded.list_steps(ctx);
    let planned = offered.contains(&ProjectStep::Begin);
    let matter = loaded.matter.clone();
    let today = ctx.today;
    let open =
        planned && ctx.read_transaction(move |tx| Ok(check_gate(tx, &matter, Stage::Build, today)?.is_ok())).await?;
    let held = steps.check_works_may_begin(one, ctx.today).err().filter(|_| planned);
    Ok(Page(ProjectStatePage {
        about: loaded.matter_caption(&w),
        number: loaded.matter_number(),
        title: w.format_title(one),
        back: format!("/projects/{}", one.id),
        state: format_project_state(one, &w),
        begin: (planned && open && held.is_none()).then(|| at("begin")),
        held: held.map(|refusal| w.refusal_message(&refusal, &ctx.today)),
        gate: (planned && !open).then(|| format!("/m/{}/stages/build", loaded.matter_number())),
        takes_small_report: one.takes_small_report(&loaded.matter),
        built: offered.contains(&ProjectStep::Finish).then(|| at("built")),
        stop: offered.contains(&ProjectStep::Stop).then(|| at("stop")),
        edit: offered.contains(&ProjectStep::Edit).then(|| at("edit")),
        replacements: replacements.map(|all| super::forms::list_resolution_options(ctx, &all)),
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    }))
}

/// Shows the project's state and its possible next steps.
pub(super) async fn show_state_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app).with_value("day", ctx.today.to_string());
    build_state_page(&ctx, &loaded, form).await?.render_ok()
}

/// Applies `step` and redirects to the project's page, or shows the form again with the error.
async fn apply_transition<F>(
    ctx: &RequestContext,
    id: &str,
    form: FormState,
    verb: AuditVerb,
    step: F,
) -> Result<Response>
where
    F: Fn(&mut store::Tx<'_>, &Project, &Matter) -> Result<Project> + Send + 'static,
{
    let (loaded, role) = load_authorised_project(ctx, id).await?;
    let id = loaded.project.id;
    let living = loaded.matter.id;
    let written = idempotent_write(ctx, role, &form, move |uow| {
        let before = uow.get(id)?;
        let own =
            if verb == AuditVerb::Open { uow.enter_stage(living, Stage::Build)?.refuse()? } else { uow.get(living)? };
        let after = step(uow.tx, &before, &own)?;
        uow.update(&after, verb)?;
        uow.touch_matter_last_activity(living)?;
        Ok(format!("/projects/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "day", ctx, |form| build_state_page(ctx, &loaded, form)).await
}

pub(super) async fn publish_project(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_project(&ctx, &id).await?;
    let (id, living, rule) =
        (loaded.project.id, loaded.matter.id, load_procurement_thresholds(&ctx, &loaded.place_path()).await?);
    let shown = form.read_shown();

    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let before = uow.get(id)?;
        civic::build::project::check_matter_is_construction(&uow.get(living)?).refuse()?;
        let cause = list_valid_resolutions(uow.tx, living)?.into_iter().find(|one| Some(one.id) == before.resolution);
        let after =
            before.publish(cause.as_ref(), &store::stage::list_waivers_by_matter(uow.tx, living)?, uow.today)?;
        let due = procedure::load_project_procedure(uow.tx, living, Some(id))?
            .required_steps_for_budget_change(&before, &after, rule.as_ref(), uow.today)
            .refuse()?;
        shown.check(&super::forms::list_draft_values(&before))?;

        uow.update(&after, AuditVerb::Post)?;
        procedure::create_required_steps(uow, &after, due)?;
        uow.touch_matter_last_activity(living)?;
        Ok(format!("/projects/{id}"))
    })
    .await;

    if matches!(written, Err(Error::Changed(_))) {
        let draft = FormState::default().showing(&super::forms::list_draft_values(&loaded.project));
        let show_draft = |form: FormState| super::forms::build_edit_page(&ctx, &loaded, form.completed_from(&draft));
        return form.respond_or_redisplay_form(written, "title", &ctx, show_draft).await;
    }
    form.respond_or_redisplay_form(written, "day", &ctx, |form| build_state_page(&ctx, &loaded, form)).await
}

pub(super) async fn begin_works(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let Some(on) = form.parse_day("day", &ctx.locale()) else { return redisplay_state_form(&ctx, &id, form).await };
    let today = ctx.today;
    apply_transition(&ctx, &id, form, AuditVerb::Open, move |tx, before, own| {
        let after = before.begin_works(own, on, today).refuse()?;
        procedure::load_project_procedure(tx, own.id, Some(before.id))?.check_works_may_begin(before, on).refuse()?;
        Ok(after)
    })
    .await
}

pub(super) async fn finish_works(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let Some(on) = form.parse_day("day", &ctx.locale()) else { return redisplay_state_form(&ctx, &id, form).await };
    let today = ctx.today;
    apply_transition(&ctx, &id, form, AuditVerb::Close, move |_, before, _| before.finish_works(on, today).refuse())
        .await
}

pub(super) async fn stop_project(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let today = ctx.today;
    let reason = form.value("reason").to_owned();
    apply_transition(&ctx, &id, form, AuditVerb::End, move |_, before, _| before.abandon(&reason, today).refuse()).await
}

async fn redisplay_state_form(ctx: &RequestContext, id: &str, form: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_project(ctx, id).await?;
    build_state_page(ctx, &loaded, form).await?.render_unprocessable()
}

pub(super) async fn replace_resolution(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let chosen = ResolutionId::parse(form.value("resolution"));
    apply_transition(&ctx, &id, form, AuditVerb::Change, move |tx, before, own| {
        let cited = before.resolution.map(|id| store::decide::resolution::get_for_citation(tx, id)).transpose()?;
        let overturned = cited.filter(|one| !one.ground.holds()).ok_or(ProjectRefusal::ResolutionHolds).refuse()?;
        let chosen = chosen.ok_or_else(|| Error::invalid("field-choose", Some("resolution")))?;
        let new = list_valid_resolutions(tx, own.id)?.into_iter().find(|one| one.id == chosen);
        let after = new
            .ok_or(ProjectRefusal::NoResolution)
            .and_then(|new| before.replace_resolution(&overturned, &new))
            .refuse()?;
        let steps = procedure::load_project_procedure(tx, own.id, Some(before.id))?;
        steps.check_within_limit(before.budget.total_money()).or(Err(ProjectRefusal::AboveNewResolution)).refuse()?;
        Ok(after)
    })
    .await
}
