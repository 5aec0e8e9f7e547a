//! The forms for a project and for its change orders.

use super::load::load_authorised_project;
use super::rows::{BudgetRowsView, parse_budget_rows, prefill_budget};
use crate::build::procedure::{load_procurement_thresholds, render_procedure_preview};
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::procedure::ProcedureRefusal;
use civic::build::project::{
    self as law, ChangeOrderForm, ConstructionType, PlanForm, Project, ProjectPlan, ProjectPurpose, ProjectState,
};
use civic::decide::resolution::Resolution;
use civic::id::{MatterId, PlaceId, ResolutionId};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::people::place::Place;
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::stage::{Stage, StageCondition, StageConditionWaiver};
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::build::{procedure, project};
use store::effect::list_valid_resolutions;
use store::lifecycle::matter;
use store::people::place;
use web::parts::project::ProjectData;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

#[derive(Template)]
#[template(path = "build/project/form.html")]
pub(super) struct ProjectFormPage {
    layout: PageLayout,
    form: FormState,
    rows: BudgetRowsView,
    number: String,
    action: String,
    import: String,
    /// The resolutions that can authorise the project, as select options; empty if there is no resolution and no
    /// waiver.
    causes: Vec<(String, String)>,
    natures: Vec<(String, String)>,
    purposes: Vec<(String, String)>,
    /// HTML of the box that shows which approval steps the entered budget total requires.
    outlook: String,
    /// For a saved draft: its funding status and the URL for publishing it.
    draft: Option<DraftPublishingView>,
}

struct DraftPublishingView {
    publish: String,
    covered: bool,
    funding: Vec<String>,
}

/// The matter of a new project, with its valid resolutions and waivers.
pub(super) struct NewProjectContext {
    pub(super) matter: Matter,
    pub(super) ancestors: Vec<Place>,
    resolutions: Vec<Resolution>,
    waivers: Vec<StageConditionWaiver>,
}

impl NewProjectContext {
    fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }
    pub(super) fn matter_number(&self) -> String {
        self.matter.number.as_ref().map(ToString::to_string).unwrap_or_default()
    }
    fn is_resolution_waived(&self) -> bool {
        self.waivers.iter().any(|one| one.stage == Stage::Build && one.condition == StageCondition::Resolution)
    }
}

pub(super) async fn load_matter_context(
    ctx: &RequestContext,
    number: &str,
) -> Result<(NewProjectContext, Option<StaffRole>)> {
    let number = PublicNumber::parse(number).map_err(|_| Error::NotFound)?;
    let about = ctx
        .read_transaction(move |tx| {
            let matter = matter::get_by_number(tx, &number)?;
            let ancestors = place::ancestors(tx, matter.place)?;
            let resolutions = list_valid_resolutions(tx, matter.id)?;
            let waivers = store::stage::list_waivers_by_matter(tx, matter.id)?;
            Ok(NewProjectContext { matter, ancestors, resolutions, waivers })
        })
        .await?;
    let role = ctx.authorise(&about.place_path(), Visibility::Public)?;
    Ok((about, role))
}

/// The total money of the budget rows in the form; `None` if any row is invalid.
fn entered_budget_total(ctx: &RequestContext, form: &FormState) -> Option<civic::money::Fen> {
    parse_budget_rows(&mut form.clone(), &ctx.locale(), &ctx.today).map(|budget| budget.total_money())
}

pub(super) async fn build_form_page(
    ctx: &RequestContext,
    about: &NewProjectContext,
    form: FormState,
    draft: Option<&Project>,
) -> Result<Page<ProjectFormPage>> {
    let outlook =
        render_procedure_preview(ctx, (&about.matter, &about.ancestors), draft, entered_budget_total(ctx, &form))
            .await?;
    let w = ctx.locale();
    let number = about.matter_number();
    let mut causes = list_resolution_options(ctx, &about.resolutions);
    if about.is_resolution_waived() {
        causes.push(("none".to_owned(), w.t("project-cause-waived")));
    }
    Ok(Page(ProjectFormPage {
        outlook,
        rows: BudgetRowsView::new(&form, &w),
        action: draft.map_or_else(|| format!("/m/{number}/project"), |one| format!("/projects/{}/edit", one.id)),
        import: draft
            .map_or_else(|| format!("/m/{number}/project/import"), |one| format!("/projects/{}/budget/import", one.id)),
        causes,
        natures: w.enum_select_options(ConstructionType::ALL),
        purposes: w.enum_select_options(ProjectPurpose::ALL),
        // Hide the draft's publish button while the form shows imported rows, because it would publish the old, saved
        // budget.
        draft: draft.filter(|_| form.value("table_note").is_empty()).map(|one| DraftPublishingView {
            publish: format!("/projects/{}/publish", one.id),
            covered: one.budget.funding_status().is_fully_funded(),
            funding: super::pages::describe_funding(&one.budget.funding_status(), &w),
        }),
        number,
        form,
        layout: PageLayout::for_place(ctx, &about.ancestors).with_matter(&about.matter).barring(
            "publish",
            &draft.and_then(|one| {
                let resolution = about.resolutions.iter().find(|cause| Some(cause.id) == one.resolution);
                law::check_resolution_or_waiver(resolution, &about.waivers).err()
            }),
        ),
    }))
}

pub(super) fn list_resolution_options(ctx: &RequestContext, resolutions: &[Resolution]) -> Vec<(String, String)> {
    let w = ctx.locale();
    let label = |one: &Resolution| {
        w.t2("project-cause", "day", w.format_day(&one.resolved_on, &ctx.today), "text", w.format_title(one))
    };
    resolutions.iter().map(|one| (one.id.to_string(), label(one))).collect()
}

/// Parses all fields except the budget rows and the resolution.
fn parse_plan_fields(f: &mut FormState, w: &Locale, today: &Day) -> Option<ProjectPlan> {
    let nature = f.parse_enum::<ConstructionType>("nature", w);
    let purpose = f.parse_enum::<ProjectPurpose>("purpose", w);
    let (from, until) = (f.parse_optional_day("from", w).flatten(), f.parse_optional_day("until", w).flatten());
    let typed = f.clone();
    let form = PlanForm {
        title: typed.value("title"),
        what: typed.value("what"),
        spot: typed.value("spot"),
        lead: typed.value("lead"),
        partners: typed.value("partners"),
        // A missing selection already has its error. Use placeholder values, so that the text fields are still
        // validated.
        nature: nature.unwrap_or(ConstructionType::New),
        purpose: purpose.unwrap_or(ProjectPurpose::Public),
        scale: typed.value("scale"),
        from,
        until,
        upkeep: typed.value("upkeep"),
        safety: typed.value("safety"),
        result: typed.value("result"),
    };
    match law::parse_plan(&form) {
        Ok(plan) => (nature.is_some() && purpose.is_some()).then_some(plan),
        Err(faults) => {
            for fault in faults {
                // An unparsable date already has an error message, so do not add a second one.
                let said = civic::refusal::Refuse::field(&fault).is_some_and(|field| f.error_for(field).is_some());
                if !said {
                    f.add_refusal_error(&fault, "title", w, today);
                }
            }
            None
        }
    }
}

pub(super) async fn show_new_project_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (about, _) = load_matter_context(&ctx, &number).await?;
    build_form_page(&ctx, &about, default_form_state(&ctx, &about), None).await?.render_ok()
}

pub(super) fn default_form_state(ctx: &RequestContext, about: &NewProjectContext) -> FormState {
    let last = about.resolutions.last();
    let mut form = FormState::empty(&ctx.app).with_value("purpose", ProjectPurpose::Public.as_str());
    if let Some(last) = last {
        form = form
            .with_value("resolution", last.id.to_string())
            .with_value("what", &last.bare_text)
            .with_value("lead", &last.who_acts);
    }
    form
}

pub(super) async fn create_project(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (about, role) = load_matter_context(&ctx, &number).await?;
    if !form.value("more").is_empty() {
        return build_form_page(&ctx, &about, form, None).await?.render_ok();
    }
    let w = ctx.locale();
    let plan = parse_plan_fields(&mut form, &w, &ctx.today);
    let budget = parse_budget_rows(&mut form, &w, &ctx.today);
    let cause = ResolutionId::parse(form.value("resolution"));
    if let (Some(plan), Some(budget), true) = (plan, budget, form.is_valid()) {
        let id = about.matter.id;
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let own = uow.get(id)?;
            let made = list_valid_resolutions(uow.tx, id)?;
            // A resolution of another matter is treated as missing.
            let cause = made.iter().find(|one| Some(one.id) == cause);
            let waivers = store::stage::list_waivers_by_matter(uow.tx, id)?;
            let with = (uow.new_id(), uow.now);
            let draft = law::create_draft(&own, cause, &waivers, plan.clone(), budget.clone(), with).refuse()?;
            uow.insert(&draft, AuditVerb::Create)?;
            Ok(format!("/projects/{}/edit?kept=1", draft.id))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "title", &ctx)? {
            return Ok(done);
        }
    }
    build_form_page(&ctx, &about, form, None).await?.render_unprocessable()
}

pub(super) async fn show_edit_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    if loaded.project.state != ProjectState::Draft {
        return Ok(redirect_see_other(&format!("/projects/{}", loaded.project.id)));
    }
    let form = prefill_budget(edit_form_state(&ctx, &loaded), &loaded.project.budget);
    build_edit_page(&ctx, &loaded, form).await?.render_ok()
}

/// The form values of a draft, without its budget.
pub(super) fn edit_form_state(ctx: &RequestContext, loaded: &ProjectData) -> FormState {
    FormState::empty(&ctx.app)
        .showing(&list_plan_values(&loaded.project))
        .replacing(&list_draft_values(&loaded.project))
}

pub(super) fn list_draft_values(project: &Project) -> FormState {
    prefill_budget(list_plan_values(project), &project.budget)
}

fn list_change_order_values(project: &Project) -> FormState {
    prefill_budget(FormState::default().with_value("until", project.plan.until.to_string()), &project.budget)
}

fn list_plan_values(project: &Project) -> FormState {
    let plan = &project.plan;
    let text = |text: &Option<String>| text.clone().unwrap_or_default();

    FormState::default()
        .with_value("resolution", project.resolution.map_or("none".to_owned(), |id| id.to_string()))
        .with_value("title", &plan.bare_title)
        .with_value("what", &plan.what)
        .with_value("spot", &plan.spot)
        .with_value("lead", &plan.lead)
        .with_value("partners", text(&plan.partners))
        .with_value("nature", plan.nature.as_str())
        .with_value("purpose", plan.purpose.as_str())
        .with_value("scale", &plan.scale)
        .with_value("from", plan.from.to_string())
        .with_value("until", plan.until.to_string())
        .with_value("upkeep", text(&plan.upkeep))
        .with_value("safety", text(&plan.safety))
        .with_value("result", text(&plan.result))
}

pub(super) async fn build_edit_page(
    ctx: &RequestContext,
    loaded: &ProjectData,
    form: FormState,
) -> Result<Page<ProjectFormPage>> {
    let matter = loaded.matter.id;
    let (resolutions, waivers) = ctx
        .read_transaction(move |tx| {
            Ok((list_valid_resolutions(tx, matter)?, store::stage::list_waivers_by_matter(tx, matter)?))
        })
        .await?;
    let about =
        NewProjectContext { matter: loaded.matter.clone(), ancestors: loaded.ancestors.clone(), resolutions, waivers };
    build_form_page(ctx, &about, form, Some(&loaded.project)).await
}

pub(super) async fn update_project_draft(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_project(&ctx, &id).await?;
    if !form.value("more").is_empty() {
        return build_edit_page(&ctx, &loaded, form).await?.render_ok();
    }
    let w = ctx.locale();
    let plan = parse_plan_fields(&mut form, &w, &ctx.today);
    let budget = parse_budget_rows(&mut form, &w, &ctx.today);
    let cause = ResolutionId::parse(form.value("resolution"));
    if let (Some(plan), Some(budget), true) = (plan, budget, form.is_valid()) {
        let id = loaded.project.id;
        let living = loaded.matter.id;
        let shown = form.read_shown();

        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let kept = uow.get(id)?;
            let made = list_valid_resolutions(uow.tx, living)?;
            let cause = made.iter().find(|one| Some(one.id) == cause);
            let waivers = store::stage::list_waivers_by_matter(uow.tx, living)?;
            let edited = kept.edit_draft(cause, &waivers, plan.clone(), budget.clone()).refuse()?;
            shown.check(&list_draft_values(&kept))?;

            project::update_draft(uow, &edited)?;
            Ok(format!("/projects/{id}/edit?kept=1"))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "title", &ctx)? {
            return Ok(done);
        }
    }
    build_edit_page(&ctx, &loaded, form).await?.render_unprocessable()
}

#[derive(Template)]
#[template(path = "build/project/order.html")]
pub(super) struct ChangeOrderPage {
    layout: PageLayout,
    form: FormState,
    rows: BudgetRowsView,
    about: String,
    title: String,
    back: String,
    action: String,
    import: String,
    /// HTML of the box that shows which approval steps the entered budget total requires.
    outlook: String,
}

pub(super) async fn build_change_order_page(
    ctx: &RequestContext,
    loaded: &ProjectData,
    form: FormState,
) -> Result<Page<ChangeOrderPage>> {
    let outlook = render_procedure_preview(
        ctx,
        (&loaded.matter, &loaded.ancestors),
        Some(&loaded.project),
        entered_budget_total(ctx, &form),
    )
    .await?;
    Ok(Page(ChangeOrderPage {
        outlook,
        rows: BudgetRowsView::new(&form, &ctx.locale()),
        about: loaded.matter_caption(&ctx.locale()),
        title: ctx.locale().format_title(&loaded.project),
        back: format!("/projects/{}", loaded.project.id),
        action: format!("/projects/{}/change", loaded.project.id),
        import: format!("/projects/{}/budget/import", loaded.project.id),
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    }))
}

/// After an overturn a budget changes only once a later resolution is there, so that it can be cut to that one's sum.
fn check_change_has_ground(tx: &mut Tx<'_>, project: &Project, matter: MatterId) -> Result<()> {
    let Some(id) = project.resolution.filter(|_| project.ground.is_overturned()) else { return Ok(()) };
    let overturned = store::decide::resolution::get_for_citation(tx, id)?;
    let has_successor =
        list_valid_resolutions(tx, matter)?.iter().any(|new| law::can_replace_resolution(&overturned, new));

    if has_successor { Ok(()) } else { Err(ProcedureRefusal::Overturned).refuse() }
}

pub(super) async fn takes_change_order(ctx: &RequestContext, loaded: &ProjectData) -> Result<bool> {
    if loaded.project.takes_help() || !loaded.project.is_planned_or_under_way() {
        return Ok(loaded.project.takes_help());
    }

    let (project, matter) = (loaded.project.clone(), loaded.matter.id);
    ctx.read_transaction(move |tx| {
        Ok(app::error::find_refusal(check_change_has_ground(tx, &project, matter))?.is_none())
    })
    .await
}

/// Shows the change order form, prefilled with the current budget.
pub(super) async fn show_change_order_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    if !takes_change_order(&ctx, &loaded).await? {
        return Ok(redirect_see_other(&format!("/projects/{id}")));
    }
    build_change_order_page(
        &ctx,
        &loaded,
        prefill_budget(change_order_form_state(&ctx, &loaded), &loaded.project.budget),
    )
    .await?
    .render_ok()
}

/// The default form values of a change order, without its budget.
pub(super) fn change_order_form_state(ctx: &RequestContext, loaded: &ProjectData) -> FormState {
    FormState::empty(&ctx.app)
        .with_value("day", ctx.today.to_string())
        .with_value("until", loaded.project.plan.until.to_string())
        .replacing(&list_change_order_values(&loaded.project))
}

/// Changes the budget of a published plan.
pub(super) async fn create_change_order(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_project(&ctx, &id).await?;
    if !f.value("more").is_empty() {
        return build_change_order_page(&ctx, &loaded, f).await?.render_ok();
    }
    let w = ctx.locale();
    let budget = parse_budget_rows(&mut f, &w, &ctx.today);
    let (approved_on, until) = (f.parse_optional_day("day", &w).flatten(), f.parse_optional_day("until", &w).flatten());
    if let (Some(budget), true) = (budget, f.is_valid()) {
        let id = loaded.project.id;
        let (typed, living, rule) =
            (f.clone(), loaded.matter.id, load_procurement_thresholds(&ctx, &loaded.place_path()).await?);
        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let form = ChangeOrderForm {
                reason: typed.value("reason"),
                approved_by: typed.value("approved_by"),
                approved_on,
                until,
            };
            let planned = uow.get(id)?;
            check_change_has_ground(uow.tx, &planned, living)?;

            let with = (uow.new_id(), uow.now, uow.today);
            let (changed, order) = planned.change_budget(&form, budget.clone(), with)?;
            let due = procedure::load_project_procedure(uow.tx, living, Some(id))?
                .required_steps_for_budget_change(&planned, &changed, rule.as_ref(), uow.today)
                .refuse()?;
            typed.read_shown().check(&list_change_order_values(&planned))?;

            uow.insert(&order, AuditVerb::Create)?;
            project::update_with_new_budget_edition(uow, &changed)?;
            procedure::create_required_steps(uow, &changed, due)?;
            uow.touch_matter_last_activity(changed.matter)?;
            Ok(format!("/projects/{id}#order-{}", order.edition))
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "lines", &ctx)? {
            return Ok(done);
        }
    }
    build_change_order_page(&ctx, &loaded, f).await?.render_unprocessable()
}
