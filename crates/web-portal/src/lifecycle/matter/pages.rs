//! The page of a matter.

use super::list::DECIDED_STATES;
use super::next_steps::{self, NextStepsView};
use super::stage_tabs::{StageView, build_stage_views, describe_decision};
use crate::lifecycle::matter::summary::{StageSummary, load_sums, summarise_stages};
use app::lifecycle::matter::page_data::{MatterPageData, StageSelection, load_matter_page_data};
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::final_account::do_all_projects_have_final_account;
use civic::build::project::Project;
use civic::decide::objection::Objection;
use civic::decide::resolution::Resolution;
use civic::intake::need::ReplyDeadlineStatus;
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::{DecisionStageState, Matter};
use civic::lifecycle::status::Phase;
use civic::people::place::format_full_place_name;
use civic::people::responsibility::ResponsibilitySubjectKind;
use civic::people::standing::{Action, Visibility};
use civic::programme::programme::Programme;
use civic::revision::RevisablePageKind;
use civic::stage::{MatterKind, Stage, StageState};
use civic::token::StrEnum;
use web::parts::photo_pair::load_photo_pairs;
use web::parts::revision::{self, HistoryLink};
use web::{FormState, Mark, MenuEntry, Page, PageLayout, RequestContext, Route, redirect_see_other};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/p/{code}/matters", Action::ReadPublic, MenuEntry::Matters, super::list::list_matters)
            .with_page_caching(),
        Route::get("/m/{number}", Action::ReadPublic, MenuEntry::Matters, show_matter)
            .marked(Mark::InlinesStyle)
            .marked(Mark::Showcase)
            .with_page_caching(),
        Route::get("/m/{number}/follow", Action::OwnThings, MenuEntry::Matters, super::follow::show_follow_form),
        Route::post("/m/{number}/follow", Action::OwnThings, super::follow::update_following).no_public_text(),
    ]
}

#[derive(Template)]
#[template(path = "lifecycle/matter/matter.html")]
struct MatterPage {
    history: HistoryLink,
    layout: PageLayout,
    number: String,
    title: String,
    place: String,
    stages: Vec<StageView>,
    /// The names of the past stages that the timeline leaves out.
    omitted_stages: String,
    /// The public projects of an omitted stage, so that their cost stays one tap away.
    omitted_projects: Vec<Project>,
    /// What now exists.
    result_name: Option<String>,
    merged_note: Option<String>,
    kind: String,
    lead: String,
    sums: Option<String>,
    /// For a small matter, this takes the place of the timeline.
    summary: Vec<StageSummary>,
    is_whole: bool,
    tags: String,
    /// The before and after photos, as rendered HTML.
    pictures: Option<String>,
    /// The "we too" support button, as rendered HTML.
    we_too: String,
    programme: Option<Programme>,
    /// The section with the totals of lists pasted from a group chat, as rendered HTML.
    chat: String,
    /// The location map, as rendered HTML.
    map: String,
    has_point: bool,
    steps: NextStepsView,
    next: String,
    owed: Option<(String, String, bool)>,
    /// The responsibility matrix, as rendered HTML.
    matrix: String,
    ideas: String,
    trail: String,
    /// The text of the resolutions in force, or of the latest public answer.
    outcome: Option<String>,
    /// URLs with their labels.
    usual_actions: Vec<(String, String)>,
    other_actions: Vec<(String, String)>,
}

/// Shows a matter's current stages, or with `?all=1` its whole timeline.
async fn show_matter(ctx: RequestContext, Path(number): Path<String>, fields: FormState) -> Result<Response> {
    let is_whole = fields.has_value("all", "1");
    let selection = if is_whole { StageSelection::All } else { StageSelection::Current(ctx.today) };
    let loaded = match load_matter_page_data(&ctx.app, ctx.county.id, &number, selection).await {
        Ok(Ok(loaded)) => loaded,
        Err(error) => return web_intake::need::explain_private_number(&ctx, &number, error).await,
        Ok(Err((merged, survivor))) => {
            ctx.authorise(&[], Visibility::Public)?;
            let (from, to) = (merged.number, survivor.number.ok_or(Error::NotFound)?);
            let from = from.map(|n| n.to_string()).unwrap_or_default();
            let all = if is_whole { "&all=1" } else { "" };
            return Ok(redirect_see_other(&format!("/m/{to}?merged={from}{all}")));
        }
    };
    let path: Vec<_> = loaded.ancestors.iter().map(|p| p.id).collect();
    ctx.authorise(&path, Visibility::Public)?;
    let w = ctx.locale();
    let number = loaded.matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
    let stages = build_stage_views(&ctx, &loaded, selection).await?;
    let owed = loaded
        .needs
        .iter()
        .filter(|n| n.is_open())
        .filter_map(|n| match n.reply_deadline_status(ctx.today) {
            ReplyDeadlineStatus::Left(days) => n.due.as_ref().map(|d| (d.day, w.format_days_left(days), false)),
            ReplyDeadlineStatus::Overdue(days) => n.due.as_ref().map(|d| (d.day, w.t1("days-over", "n", days), true)),
            _ => None,
        })
        .min_by_key(|(day, ..)| *day)
        .map(|(day, left, over)| {
            (loaded.trail.format_deadline_sentence(w.format_day(&day, &ctx.today), &w), left, over)
        });
    let merged_note = PublicNumber::parse(fields.value("merged"))
        .ok()
        .filter(|from| loaded.under.iter().any(|merged| merged.number.as_ref() == Some(from)))
        .map(|from| w.t1("matter-merged-note", "number", from.to_string()));
    let (reader, id, own) = (ctx.clone(), loaded.matter.id, number.clone());
    let has_photos = loaded.has.diary_notes
        || loaded.has.jobs
        || loaded.after.promises.iter().any(|one| one.photo.is_some())
        || loaded.matter.before.or(loaded.matter.after).is_some();
    let shown = Vec::from_iter(has_photos.then(|| loaded.matter.clone()));
    let (waits, pictured) = ctx
        .read_pipelined(move |tx| {
            Ok((next_steps::load_pending_tasks(tx, &reader, id, &own)?, load_photo_pairs(tx, &shown)?))
        })
        .await?;
    let (reader, own, ancestors) = (ctx.clone(), loaded.matter.clone(), loaded.ancestors.clone());
    let we_too = ctx
        .read_transaction(move |tx| web_intake::we_too::render_support_button(tx, &reader, &own, &ancestors))
        .await?;
    let lead = web_intake::matter_details::describe_matter(
        &loaded.matter,
        &loaded.built,
        &loaded.after.promises,
        &w,
        ctx.today,
    );
    let built_at = loaded.managed.facilities.iter().rev().find_map(|one| one.sheet.at);
    // Drawing the map takes a fifth of the page's time, and it lies in a closed fold. So it waits to be asked for.
    let point = loaded.matter.point.or(built_at);
    let map = web::map::figure::render_small_map(&ctx, point.filter(|_| fields.has_value("map", "1"))).await?;
    let matrix = web::parts::responsibility::view::render_matrix_section(
        &ctx,
        (ResponsibilitySubjectKind::Matter, id.uuid()),
        &number,
        &loaded.ancestors,
    )
    .await?;
    let (usual_actions, other_actions) = super::actions::list_actions(&ctx, &loaded, &number).await?;
    let own_page = format!("/m/{number}");
    let programme = match loaded.matter.programme {
        Some(id) => Some(ctx.read_transaction(move |tx| Ok(tx.get(id)?)).await?),
        None => None,
    };
    let omitted: Vec<_> =
        Stage::ALL.iter().filter(|one| !loaded.stages.contains(one)).map(|one| w.enum_label(*one)).collect();
    let page = MatterPage {
        sums: load_sums(&ctx, &loaded).await?,
        summary: summarise_stages(&ctx, &loaded),
        is_whole,
        result_name: loaded.matter.result_name.clone().filter(|_| loaded.matter.is_work_done()),
        omitted_projects: loaded
            .built
            .projects
            .iter()
            .filter(|one| one.is_public() && !loaded.stages.contains(&Stage::Build))
            .cloned()
            .collect(),
        omitted_stages: w.join_names(&omitted),
        programme,
        tags: crate::share_card::render_og_tags(
            &ctx,
            &own_page,
            &own_page,
            loaded.matter.title.as_deref().unwrap_or_default(),
            &lead,
        )?,
        lead,
        pictures: pictured.first().map(|pair| pair.render_html(&w, ctx.today)).transpose()?,
        map,
        has_point: point.is_some(),
        ideas: web_intake::idea::render_matter_ideas(&ctx, &loaded).await?,
        chat: crate::chat_list::render_informal_poll_totals(&ctx, &loaded.matter, &loaded.options, &path).await?,
        steps: NextStepsView::from_pending_tasks(&waits, &number, &ctx),
        history: revision::build_history_link(&ctx, RevisablePageKind::Matter, &number, &path, loaded.has.revisions),
        title: loaded.matter.title.clone().unwrap_or_default(),
        place: format_full_place_name(&loaded.ancestors),
        stages,
        next: w.t(&format!(
            "matter-next-{}",
            choose_next_step_message_key(&loaded.matter, &loaded.built, &loaded.after.objections)
        )),
        kind: w.t1("kind-is", "kind", w.enum_label(loaded.matter.kind)),
        outcome: describe_outcome(&ctx, &loaded).await?,
        usual_actions,
        other_actions,
        merged_note,
        we_too,
        matrix,
        owed,
        trail: loaded.trail.render_html(&w, ctx.today)?,
        number,
        layout: PageLayout::for_place(&ctx, &loaded.ancestors),
    };
    Page(page).render_ok()
}

/// The suffix of the translation key for the "what comes next" text. It follows the furthest open stage, or else the
/// first stage. After construction, the final account comes next until one exists.
fn choose_next_step_message_key(
    matter: &Matter,
    built: &app::build::timeline::BuildStageRecords,
    objections: &[Objection],
) -> &'static str {
    let at_work =
        Stage::STAGES_WITH_ENTRY_CONDITIONS.iter().rev().find(|stage| matter.stages.get(**stage) == StageState::Open);
    let is_settled = !matter.status.phase.is_open() && (matter.status.phase.has_failed() || !matter.is_work_done());

    match at_work {
        _ if !matter.ground.holds() => matter.ground.as_str(),
        _ if is_settled => "nothing",
        None if matter.plan == DecisionStageState::Answered && matter.status.phase == Phase::ToDiscuss => "topic",
        None if matter.plan == DecisionStageState::Answered && matter.status.phase == Phase::ToDecide => "talked",
        _ if matter.stages.share == StageState::Done && matter.kind != MatterKind::Works => "nothing",
        None if matter.plan == DecisionStageState::Disclosed
            && matter.stages.current_stage().is_none()
            && built.distribution.is_some() =>
        {
            "distributing"
        }
        Some(Stage::Build) if built.projects.is_empty() => "doing",
        Some(Stage::Manage) if matter.kind != MatterKind::Works || matter.stages.build != StageState::Done => "keeping",
        Some(stage) => stage.as_str(),
        None if matter.stages.current_stage().is_none() => matter.plan.as_str(),
        None if matter.stages.share == StageState::Done => "nothing",
        None if matter.kind != MatterKind::Works || matter.stages.current_stage() != Some(Stage::Build) => "stage",
        None if do_all_projects_have_final_account(&built.projects, &built.accounts, objections) => "built",
        None => "account",
    }
}

pub(super) async fn load_valid_resolutions(ctx: &RequestContext, loaded: &MatterPageData) -> Result<Vec<Resolution>> {
    let (id, after) = (loaded.matter.id, &loaded.after);
    if loaded.stages.contains(&Stage::Decide) {
        return Ok(civic::decide::resolution::filter_valid_resolutions(&after.resolutions));
    }
    ctx.read_pipelined(move |tx| Ok(store::effect::list_valid_resolutions(tx, id)?)).await
}

async fn describe_outcome(ctx: &RequestContext, loaded: &MatterPageData) -> Result<Option<String>> {
    // Once there are works, the page begins with their progress.
    if loaded.matter.is_small || loaded.built.projects.iter().any(|project| project.is_public()) {
        return Ok(None);
    }
    if DECIDED_STATES.contains(&loaded.matter.plan) {
        return Ok(describe_decision(&load_valid_resolutions(ctx, loaded).await?, &ctx.locale()));
    }
    let answered = loaded.needs.iter().rfind(|need| need.is_public() && !need.is_open() && need.reply.is_some());
    let answered = answered.filter(|_| loaded.matter.plan == DecisionStageState::Answered);

    let w = ctx.locale();
    Ok(answered.map(|need| {
        let reason = need.reason.as_ref().map(|reason| w.t1("matter-reason", "text", reason)).unwrap_or_default();
        w.t1("matter-outcome-answered", "text", need.reply.as_deref().unwrap_or_default()) + &reason
    }))
}
