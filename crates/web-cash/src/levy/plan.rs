//! The form for creating and editing a levy's plan.

use super::pages::{LevyTermsView, load_matter_levies, load_terms_view, matter_place_path};
use super::{load_authorised_levy, operations};
use app::{Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::project::ConstructionType;
use civic::cash::levy::{LevyPlan, LevyPlanForm, LevyProposerKind, LevyPurpose, LevyState, OTHER_FUNDING_SOURCES};
use civic::id::PlaceId;
use civic::money::Fen;
use civic::people::place::{Place, PlaceLevel};
use civic::time::Day;
use civic::token::StrEnum;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

#[derive(Template)]
#[template(path = "cash/levy/plan.html")]
struct LevyPlanFormPage {
    layout: PageLayout,
    form: FormState,
    here: String,
    back: String,
    terms: LevyTermsView,
    /// Select options for the levied place (hamlet or village); empty once the levy exists.
    places: Vec<(String, String)>,
    aims: Vec<(String, String)>,
    natures: Vec<(String, String)>,
    proposers: Vec<(String, String)>,
    /// The form field and label of each other funding source.
    others: Vec<(String, String)>,
}

async fn build_plan_page(
    ctx: &RequestContext,
    ancestors: &[Place],
    (back, new): (String, bool),
    form: FormState,
) -> Result<Page<LevyPlanFormPage>> {
    let (w, path) = (ctx.locale(), ancestors.iter().map(|place| place.id).collect::<Vec<_>>());
    let asked =
        ancestors.iter().filter(|place| new && matches!(place.kind.level(), PlaceLevel::Hamlet | PlaceLevel::Village));
    let places = asked.map(|place| (place.id.to_string(), place.name.clone())).collect();
    let terms = load_terms_view(ctx, &path).await?;
    Ok(Page(LevyPlanFormPage {
        layout: PageLayout::for_place(ctx, ancestors),
        form,
        here: ctx.path.clone(),
        back,
        terms,
        places,
        aims: w.enum_select_options(LevyPurpose::ALL),
        natures: w.enum_select_options(ConstructionType::ALL),
        proposers: w.enum_select_options(LevyProposerKind::ALL),
        others: OTHER_FUNDING_SOURCES
            .map(|(kind, field)| (field.to_owned(), w.t1("levy-other", "source", w.enum_label(kind))))
            .into(),
    }))
}

/// The plan form's parsed selections, dates and number of proposers.
type ParsedPlanFields = (LevyPurpose, ConstructionType, LevyProposerKind, Day, Day, u32);

fn parse_choices(form: &mut FormState, w: &Locale) -> Option<ParsedPlanFields> {
    let (aim, nature, proposer) =
        (form.parse_enum("aim", w), form.parse_enum("nature", w), form.parse_enum("proposer", w));
    let (from, until, proposers) =
        (form.parse_day("from", w), form.parse_day("until", w), form.parse_optional_count("proposers", 100_000, w));
    Some((aim?, nature?, proposer?, from?, until?, proposers?.unwrap_or_default()))
}

fn build_plan_input(
    form: &FormState,
    (aim, nature, proposer, from, until, proposers): ParsedPlanFields,
) -> LevyPlanForm<'_> {
    LevyPlanForm {
        title: form.value("title"),
        aim,
        nature,
        spot: form.value("spot"),
        scale: form.value("scale"),
        upkeep: form.value("upkeep"),
        each: form.value("each"),
        each_days: form.value("each_days"),
        others: OTHER_FUNDING_SOURCES.map(|(_, field)| form.value(field)),
        from,
        until,
        keeper: form.value("keeper"),
        checkers: form.value("checkers"),
        proposer,
        proposers,
        lawful: form.has_value("lawful", "1"),
    }
}

fn prefill_from_plan(form: FormState, plan: &LevyPlan) -> FormState {
    let zero_is_empty = |text: String| if text == "0" { String::new() } else { text };
    let yuan = |money: Fen| zero_is_empty(paper::sheet::SheetCell::Money(money.as_i64()).to_string());
    let others = OTHER_FUNDING_SOURCES.into_iter().zip(plan.others);
    others
        .fold(form, |form, ((_, field), amount)| form.with_value(field, yuan(amount)))
        .with_replaced_value("title", &plan.bare_title)
        .with_value("aim", plan.aim.as_str())
        .with_value("nature", plan.nature.as_str())
        .with_replaced_value("spot", &plan.spot)
        .with_replaced_value("scale", &plan.scale)
        .with_replaced_value("upkeep", &plan.upkeep)
        .with_value("each", yuan(plan.rate.each))
        .with_value("each_days", zero_is_empty(plan.rate.days.to_string()))
        .with_value("from", plan.from.to_string())
        .with_value("until", plan.until.to_string())
        .with_replaced_value("keeper", &plan.keeper)
        .with_replaced_value("checkers", &plan.checkers)
        .with_value("proposer", plan.proposer.as_str())
        .with_value("proposers", zero_is_empty(plan.proposers.to_string()))
}

/// Shows the form for a new levy plan, prefilled from the matter and its project (requirement AF2).
pub(super) async fn show_new_plan_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (case, ..) = load_matter_levies(&ctx, &number).await?;
    let id = case.matter.id;
    let projects = ctx.read_transaction(move |tx| Ok(store::build::project::list_by_matter(tx, id)?)).await?;
    let form = FormState::empty(&ctx.app)
        .with_value("place", case.matter.place.to_string())
        .with_value("proposer", "committee");
    let form = match projects.iter().rfind(|project| project.ground.holds()).map(|project| &project.plan) {
        Some(plan) => form
            .with_replaced_value("title", &plan.bare_title)
            .with_value("nature", plan.nature.as_str())
            .with_replaced_value("spot", &plan.spot)
            .with_replaced_value("scale", &plan.scale)
            .with_replaced_value("upkeep", plan.upkeep.clone().unwrap_or_default()),
        None => form.with_replaced_value("title", case.matter.title.clone().unwrap_or_default()),
    };
    build_plan_page(&ctx, &case.ancestors, (format!("/m/{number}/levies"), true), form).await?.render_ok()
}

pub(super) async fn create_levy(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let ((case, _, role), w) = (load_matter_levies(&ctx, &number).await?, ctx.locale());
    let (back, id) = ((format!("/m/{number}/levies"), true), case.matter.id);
    let at = PlaceId::parse(form.value("place")).filter(|at| matter_place_path(&case).contains(at));
    if at.is_none() {
        form.add_error("place", w.t("field-choose"));
    }
    let Some((chosen, at)) = parse_choices(&mut form, &w).zip(at) else {
        return build_plan_page(&ctx, &case.ancestors, back, form).await?.render_unprocessable();
    };
    let (rules, typed) = (ctx.app.rules(ctx.county.id).await?, form.clone());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        Ok(format!(
            "/levies/{}/keep",
            app::cash::levy::operations::create_draft(uow, &rules, (id, at), &build_plan_input(&typed, chosen))?
        ))
    })
    .await;
    form.respond_or_redisplay_form(written, "title", &ctx, |form| build_plan_page(&ctx, &case.ancestors, back, form))
        .await
}

pub(super) async fn show_edit_plan_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_levy(&ctx, &id).await?;
    let back = format!("{}/keep", loaded.href());
    if loaded.levy.state != LevyState::Draft {
        return Ok(redirect_see_other(&back));
    }
    build_plan_page(
        &ctx,
        &loaded.ancestors,
        (back, false),
        FormState::empty(&ctx.app).showing(&prefill_from_plan(FormState::default(), &loaded.levy.plan)),
    )
    .await?
    .render_ok()
}

pub(super) async fn update_plan(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_levy(&ctx, &id).await?;
    let (back, id) = ((format!("{}/keep", loaded.href()), false), loaded.levy.id);
    let Some(chosen) = parse_choices(&mut form, &ctx.locale()) else {
        return build_plan_page(&ctx, &loaded.ancestors, back, form).await?.render_unprocessable();
    };
    let (rules, typed) = (ctx.app.rules(ctx.county.id).await?, form.clone());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let before = uow.get(id)?;
        operations::update_draft(uow, &rules, id, &build_plan_input(&typed, chosen))?;

        typed.read_shown().check(&prefill_from_plan(FormState::default(), &before.plan))?;
        Ok(format!("/levies/{id}/keep"))
    })
    .await;
    form.respond_or_redisplay_form(written, "title", &ctx, |form| build_plan_page(&ctx, &loaded.ancestors, back, form))
        .await
}
