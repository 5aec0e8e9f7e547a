//! A stage's tab: what happened in it, its entry conditions, and the form to waive one.

use super::timeline::{entry_conditions_href, state_css_class};
use crate::lifecycle::matter::stage_tabs::{StageView, build_stage_views, describe_decision};
use crate::lifecycle::matter::summary::summarise_stages;
use app::lifecycle::matter::page_data::{StageSelection, load_matter_page_data};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::project::ProjectState;
use civic::decide::promise::PromiseStep;
use civic::decide::resolution::Resolution;
use civic::id::PlaceId;
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::people::place::{Place, format_full_place_name};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::stage::{
    self as law, ChangeKindRefusal, ConditionStatus, MatterKind, MatterProgress, Stage, StageCondition,
    StageConditionWaiver, StageState, StageStep, WaiverForm,
};
use civic::steps::Steps;
use civic::token::StrEnum;
use store::build::project;
use store::decide::resolution;
use store::effect::load_matter_progress;
use store::lifecycle::matter;
use store::lifecycle::matter_parts::{find_parts, load_if};
use store::people::place;
use store::{Tx, stage as waivers};
use web::{FormState, Mark, MenuEntry, Page, PageLayout, RequestContext, Route, Texts, idempotent_write};
use web_intake::matter_details::describe_matter;
use web_intake::need::matter_kind_options;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/stages/{stage}", Action::ReadPublic, MenuEntry::Matters, show_stage_entry_conditions)
            .marked(Mark::Showcase),
        Route::post("/m/{number}/stages/{stage}/waive", Action::Waive, waive_condition)
            .texts(Texts::public("reason").signed("name").in_templates("stage/gate")),
        Route::post("/m/{number}/stages/{stage}/kind", Action::ChangeKind, change_matter_kind).no_public_text(),
    ]
}

struct StageEntryData {
    matter: Matter,
    ancestors: Vec<Place>,
    progress: MatterProgress,
    /// All resolutions of the matter, including those no longer in effect.
    resolutions: Vec<Resolution>,
    waivers: Vec<StageConditionWaiver>,
}

impl StageEntryData {
    fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }
}

fn load_stage_entry_data(tx: &mut Tx<'_>, number: &PublicNumber) -> Result<StageEntryData> {
    let matter = matter::get_by_number(tx, number)?;
    let ancestors = place::ancestors(tx, matter.place)?;
    let (progress, resolutions) = (load_matter_progress(tx, matter.id)?, resolution::list_by_matter(tx, matter.id)?);
    let waivers = load_if(find_parts(tx, matter.id)?.waivers, || waivers::list_waivers_by_matter(tx, matter.id))?;
    Ok(StageEntryData { matter, ancestors, progress, resolutions, waivers })
}

/// Loads the matter, parses the stage, and authorises the route's action at the matter's place.
async fn load_authorised_stage_entry(
    ctx: &RequestContext,
    number: &str,
    stage: &str,
) -> Result<(StageEntryData, Stage, Option<StaffRole>)> {
    let number = PublicNumber::parse(number).map_err(|_| Error::NotFound)?;
    let stage = Stage::parse(stage).ok_or(Error::NotFound)?;
    let loaded = ctx.read_transaction(move |tx| load_stage_entry_data(tx, &number)).await?;
    let role = ctx.authorise(&loaded.place_path(), Visibility::Public)?;
    Ok((loaded, stage, role))
}

/// Only a stage with entry conditions takes forms.
fn require_gate(stage: &str) -> Result<&str> {
    let has_gate = Stage::parse(stage).is_some_and(|stage| Stage::STAGES_WITH_ENTRY_CONDITIONS.contains(&stage));
    has_gate.then_some(stage).ok_or(Error::NotFound)
}

struct EntryConditionView {
    say: String,
    missing: bool,
    note: String,
}

#[derive(Template)]
#[template(path = "stage/gate.html")]
struct StageEntryConditionsPage {
    layout: PageLayout,
    form: FormState,
    number: String,
    title: String,
    place: String,
    stage: &'static str,
    name: String,
    state: &'static str,
    state_words: String,
    stages: Vec<StageView>,
    /// What was decided, or how the running stage stands.
    lead: Option<String>,
    conditions: Vec<EntryConditionView>,
    /// The missing conditions, as options of the waiver form.
    waivable: Vec<(String, String)>,
    waive: Option<String>,
    is_small: bool,
    /// Whether missing conditions block opening the stage.
    missing: bool,
    kind: String,
    /// The conditions that end the stage.
    ends: Vec<String>,
    /// The kinds of matter that the user may change this matter to, as select options.
    kinds: Vec<(String, String)>,
    /// Whether some changes of the matter's kind can be made only by the township.
    ask_township: bool,
    /// URL and label of each form with which a missing condition can be met.
    ways: Vec<(String, String)>,
}

/// Links to the forms with which the user can meet a missing condition.
fn build_action_links(
    ctx: &RequestContext,
    loaded: &StageEntryData,
    met: &[StageCondition],
    number: &str,
    shown: Stage,
) -> Vec<(String, String)> {
    let (w, path, own) = (ctx.locale(), loaded.place_path(), &loaded.matter);
    let at = |tail: &str| format!("/m/{number}/{tail}");
    let owed = loaded
        .progress
        .resolution_promises()
        .filter(|one| one.on(ctx.today).allows(PromiseStep::MarkDone))
        .min_by_key(|one| !one.is_open())
        .map(|one| format!("/promises/{}/done", one.id));
    let survey = loaded.progress.surveys.is_empty().then(|| at("survey"));
    let all = [
        (StageCondition::Promises, Stage::Build, Action::OpenStage, owed, "gate-way-promise"),
        (StageCondition::Keeper, Stage::Manage, Action::KeepFacility, Some(at("facility")), "gate-way-keeper"),
        (StageCondition::Survey, Stage::Evaluate, Action::KeepSurvey, survey, "survey-make"),
        (StageCondition::Case, Stage::Share, Action::WriteCase, Some(at("case")), "case-write"),
    ];
    let mut ways = Vec::new();
    for (condition, stage, action, href, key) in all {
        let missing = (own.kind.uses_condition(condition) || (own.kind == MatterKind::Works && stage == Stage::Manage))
            && (!own.is_small || stage == shown)
            && !met.contains(&condition)
            && (own.check_stage_open(stage).is_ok() || own.open_stage(stage, met, &loaded.waivers).is_ok());
        ways.extend(
            href.filter(|href| missing && ctx.is_allowed(action, &path) && ctx.is_link_target_active(href))
                .map(|href| (href, w.t(key))),
        );
    }
    let lacks_project = !own.is_small
        && own.kind == MatterKind::Works
        && loaded.progress.projects.iter().all(|one| one.state == ProjectState::Stopped)
        && !loaded.resolutions.is_empty();
    if lacks_project && ctx.is_allowed(Action::PlanProject, &path) && ctx.is_link_target_active(&at("job")) {
        ways.push((at("job"), w.t("job-begin")));
    }
    ways
}

async fn show_stage_entry_conditions(
    ctx: RequestContext,
    Path((number, stage)): Path<(String, String)>,
) -> Result<Response> {
    let name = ctx.signed.as_ref().and_then(|signed| signed.shown_name.clone());
    let form = FormState::empty(&ctx.app).with_value("name", name.unwrap_or_default());
    render_stage_entry_page(&ctx, &number, &stage, form).await
}

async fn render_stage_entry_page(ctx: &RequestContext, number: &str, stage: &str, form: FormState) -> Result<Response> {
    let (loaded, stage, _) = load_authorised_stage_entry(ctx, number, stage).await?;
    let w = ctx.locale();
    let number = loaded.matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
    let (kind, met) = (loaded.matter.kind, loaded.progress.met_conditions(&loaded.matter, ctx.today));
    let gate = law::evaluate_entry_conditions(kind, stage, &met, &loaded.waivers);
    let state = loaded.matter.stages.get(stage);
    let ahead = state == StageState::Ahead;
    let missing: Vec<StageCondition> = gate
        .iter()
        .filter(|(_, passed)| *passed == ConditionStatus::Missing)
        .map(|(condition, _)| *condition)
        .collect();
    let conditions = gate
        .iter()
        .map(|(condition, passed)| EntryConditionView {
            say: w.enum_label(*condition),
            missing: *passed == ConditionStatus::Missing,
            note: match passed {
                ConditionStatus::Holds => w.t("condition-holds"),
                ConditionStatus::Missing => match loaded.progress.first_day_after_trial_period(&loaded.matter) {
                    Some(from) if *condition == StageCondition::Tried => {
                        w.t1("condition-from", "day", w.format_day(&from, &ctx.today))
                    }
                    _ => w.t("condition-missing"),
                },
                ConditionStatus::Waived(waiver) => {
                    let day = w.format_day(&waiver.waived_on, &ctx.today);
                    w.t3("condition-waived", "day", day, "who", &waiver.name, "reason", &waiver.reason)
                }
            },
        })
        .collect();
    let path = loaded.place_path();
    let here = entry_conditions_href(&number, stage);
    let again = !form.errors().is_empty();
    let by = if ctx.is_allowed(Action::Waive, &path) { StaffRole::Township } else { StaffRole::Committee };
    let changes = ctx.is_allowed(Action::ChangeKind, &path);
    let changed = |to: MatterKind| loaded.matter.change_kind(to, by, &loaded.resolutions, &loaded.progress.projects);
    let mut kinds = matter_kind_options(&w);
    kinds.retain(|(word, _)| changes && MatterKind::parse(word).is_some_and(|to| changed(to).is_ok()));
    let Ok(history) = load_matter_page_data(&ctx.app, ctx.county.id, &number, StageSelection::Only(stage)).await?
    else {
        // The matter's own page leads on to the one that it was merged into.
        return Ok(web::redirect_see_other(&format!("/m/{number}")));
    };
    let page = StageEntryConditionsPage {
        stages: build_stage_views(ctx, &history, StageSelection::Only(stage)).await?,
        lead: match stage {
            _ if loaded.matter.is_small => {
                summarise_stages(ctx, &history).into_iter().find(|one| one.stage == stage).map(|one| one.text)
            }
            Stage::Decide => describe_decision(&loaded.progress.resolutions, &w),
            _ => (loaded.matter.stages.current_stage() == Some(stage))
                .then(|| describe_matter(&history.matter, &history.built, &history.after.promises, &w, ctx.today)),
        },
        kind: w.t1("kind-is", "kind", w.enum_label(kind)),
        ends: kind.ending_conditions(stage).unwrap_or_default().iter().map(|one| w.enum_label(*one)).collect(),
        kinds,
        ways: build_action_links(ctx, &loaded, &met, &number, stage),
        ask_township: changes && MatterKind::ALL.iter().any(|to| changed(*to) == Err(ChangeKindRefusal::Decided)),
        title: loaded.matter.title.clone().unwrap_or_default(),
        place: format_full_place_name(&loaded.ancestors),
        stage: stage.as_str(),
        name: w.enum_label(stage),
        state: state_css_class(state),
        state_words: w.enum_label(state),
        waivable: missing.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        waive: (!missing.is_empty() && ctx.may_take(&loaded.matter.in_stage(stage), StageStep::Waive, &path))
            .then(|| format!("{here}/waive")),
        is_small: loaded.matter.is_small,
        missing: ahead && !missing.is_empty(),
        conditions,
        number,
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors).with_matter(&loaded.matter),
    };
    if again { Page(page).render_unprocessable() } else { Page(page).render_ok() }
}

async fn waive_condition(
    ctx: RequestContext,
    Path((number, stage)): Path<(String, String)>,
    mut fields: FormState,
) -> Result<Response> {
    let (loaded, at, role) = load_authorised_stage_entry(&ctx, &number, require_gate(&stage)?).await?;
    let w = ctx.locale();
    let Some(condition) = fields.parse_enum::<StageCondition>("condition", &w) else {
        return render_stage_entry_page(&ctx, &number, &stage, fields).await;
    };
    let role = role.ok_or(Error::NotFound)?;
    let id = loaded.matter.id;
    let to = entry_conditions_href(&number, at);
    let typed = fields.clone();
    let done = idempotent_write(&ctx, Some(role), &fields, move |uow| {
        let own = uow.get(id)?;
        let (met, before) = (
            load_matter_progress(uow.tx, id)?.met_conditions(&own, uow.today),
            waivers::list_waivers_by_matter(uow.tx, id)?,
        );
        let form = WaiverForm { stage: at, condition, name: typed.value("name"), reason: typed.value("reason") };
        let with = (uow.new_id(), role, uow.now, uow.today);
        let waiver = law::waive_condition(&own, &form, &met, &before, with)?;
        uow.insert(&waiver, AuditVerb::Waive)?;
        uow.touch_matter_last_activity(id)?;
        Ok(to.clone())
    })
    .await;
    match fields.catch_refusal_as_field_error(done, "condition", &ctx)? {
        Some(done) => Ok(done),
        None => render_stage_entry_page(&ctx, &number, &stage, fields).await,
    }
}

/// Corrects the kind of the matter.
async fn change_matter_kind(
    ctx: RequestContext,
    Path((number, stage)): Path<(String, String)>,
    mut fields: FormState,
) -> Result<Response> {
    let (loaded, _, role) = load_authorised_stage_entry(&ctx, &number, require_gate(&stage)?).await?;
    if let Some(kind) = fields.parse_enum::<MatterKind>("kind", &ctx.locale()) {
        let (id, by, to) =
            (loaded.matter.id, role.ok_or(Error::NotFound)?, entry_conditions_href(&number, Stage::Build));
        let done = idempotent_write(&ctx, role, &fields, move |uow| {
            let (resolutions, projects) =
                (resolution::list_by_matter(uow.tx, id)?, project::list_by_matter(uow.tx, id)?);
            let changed = uow.get(id)?.change_kind(kind, by, &resolutions, &projects).refuse()?;
            uow.update(&changed, AuditVerb::Sort)?;
            Ok(to.clone())
        })
        .await;
        if let Some(done) = fields.catch_refusal_as_field_error(done, "kind", &ctx)? {
            return Ok(done);
        }
    }
    render_stage_entry_page(&ctx, &number, &stage, fields).await
}
