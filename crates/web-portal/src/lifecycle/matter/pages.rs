//! The list of matters, and the page of a single matter.

use super::next_steps::{self, NextStepsView};
use super::stage_tabs::{StageView, build_stage_views, describe_decision};
use crate::lifecycle::matter::summary::{StageSummary, load_sums, summarise_stages};
use app::lifecycle::matter::page_data::{MatterPageData, StageSelection, load_matter_page_data};
use app::list_limits::truncate_to_page;
use app::{Error, Result, cells};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::final_account::do_all_projects_have_final_account;
use civic::build::project::Project;
use civic::decide::objection::Objection;
use civic::decide::resolution::Resolution;
use civic::id::MatterId;
use civic::intake::need::ReplyDeadlineStatus;
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::{Category, DISCUSSION_STATES, DecisionStageState, Matter};
use civic::people::place::{Place, PlaceCode, PlaceLevel, format_full_place_name};
use civic::people::responsibility::ResponsibilitySubjectKind;
use civic::people::standing::{Action, Visibility};
use civic::programme::measure::Measure;
use civic::programme::programme::Programme;
use civic::revision::RevisablePageKind;
use civic::stage::{MatterKind, Stage, StageState};
use civic::time::Timestamp;
use civic::token::StrEnum;
use store::lifecycle::matter::{self, PlaceListScope, ProgressFilter};
use store::people::place;
use web::parts::photo_pair::load_photo_pairs;
use web::parts::place::build_place_header;
use web::parts::revision::{self, HistoryLink};
use web::pattern::Link;
use web::{
    ExportFormat, FormState, Mark, MenuEntry, Page, PageLayout, RequestContext, Route, export_list, query_row_limit,
    redirect_see_other,
};

const MATTER_ROWS_PER_PAGE: u32 = 20;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/p/{code}/matters", Action::ReadPublic, MenuEntry::Matters, list_matters).with_page_caching(),
        Route::get("/m/{number}", Action::ReadPublic, MenuEntry::Matters, show_matter)
            .marked(Mark::InlinesStyle)
            .marked(Mark::Showcase)
            .with_page_caching(),
        Route::get("/m/{number}/follow", Action::OwnThings, MenuEntry::Matters, super::follow::show_follow_form),
        Route::post("/m/{number}/follow", Action::OwnThings, super::follow::update_following).no_public_text(),
    ]
}

#[derive(Clone, Debug)]
pub struct MatterRowView {
    pub href: String,
    pub title: String,
    pub number: String,
    /// The localised state.
    pub state: String,
    pub place: String,
    /// The formatted day of the last activity.
    pub moved: String,
}

pub fn build_matter_rows(lines: &[matter::ListedMatter], ctx: &RequestContext) -> Vec<MatterRowView> {
    let w = ctx.locale();
    lines
        .iter()
        .map(|line| {
            let number = line.matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
            MatterRowView {
                href: format!("/m/{number}"),
                title: line.matter.title.clone().unwrap_or_default(),
                number,
                state: app::lifecycle::matter::format_state_label(
                    line.matter.plan,
                    line.matter.stages,
                    line.matter.ground,
                    &w,
                ),
                place: line.place_name.clone(),
                moved: w.format_day(&ctx.zone.local_day_of(line.moved_at), &ctx.today),
            }
        })
        .collect()
}

/// Exports a list of matters as a downloadable file.
pub async fn export_matter_list(
    ctx: &RequestContext,
    file: ExportFormat,
    lines: Vec<matter::ListedMatter>,
) -> Result<Response> {
    let w = ctx.locale();
    let head = ["list-number", "list-title", "list-state", "list-place", "list-moved"];
    let rows = lines.into_iter().map(|line| {
        let state =
            app::lifecycle::matter::format_state_label(line.matter.plan, line.matter.stages, line.matter.ground, &w);
        let number = line.matter.number.map(|number| number.to_string());
        cells![number, line.matter.title, state, line.place_name, ctx.zone.local_day_of(line.moved_at)]
    });
    export_list(&w, file, "matters", head, rows).await
}

#[derive(Template)]
#[template(path = "lifecycle/matter/list.html")]
struct MatterListPage {
    layout: PageLayout,
    action: String,
    here: String,
    state: String,
    states: Vec<(String, String)>,
    category: String,
    categories: Vec<(String, String)>,
    raise: String,
    lines: Vec<MatterRowView>,
    /// The late matters among the open ones, with their number.
    late: Option<(Link, usize)>,
    after: Option<String>,
    first: Option<String>,
}

/// The open matters, together and by stage. Their tokens are values of the `state` filter.
const OPEN_MEASURES: [Measure; 6] = [
    Measure::OpenMatters,
    Measure::Deciding,
    Measure::Building,
    Measure::Managing,
    Measure::Evaluating,
    Measure::Sharing,
];

/// The value of the `state` filter that lists the matters of a measure.
pub(crate) fn find_state_filter_of_measure(measure: Measure) -> Option<&'static str> {
    match measure {
        Measure::PublicMatters => Some(""),
        Measure::FinishedMatters => Some("finished"),
        _ => OPEN_MEASURES.contains(&measure).then(|| measure.as_str()),
    }
}

fn parse_open_measure(word: &str) -> Option<Measure> {
    Measure::parse(word).filter(|measure| OPEN_MEASURES.contains(measure))
}

/// The link to the late matters among those of an open measure. A hamlet has no such count.
async fn link_late_matters(ctx: &RequestContext, own: &Place, measure: Measure) -> Result<Option<(Link, usize)>> {
    if own.kind.level() == PlaceLevel::Hamlet {
        return Ok(None);
    }

    let within = own.id;
    let level = own.kind.level();
    let today = ctx.today;
    let stage = measure.counted_stage();
    let late = ctx.read_transaction(move |tx| Ok(store::wait::list_late_matters(tx, within, level, today)?)).await?;
    let count = late.iter().filter(|matter| stage.is_none() || matter.position.open_stage() == stage).count();

    let href = format!("/p/{}/figures/late_matters?stage={}", own.code, stage.map(StrEnum::as_str).unwrap_or_default());
    Ok((count > 0).then(|| (Link::new(href, ctx.locale().t1("place-late", "n", count)), count)))
}

pub(crate) const DECIDED_STATES: [DecisionStageState; 3] =
    [DecisionStageState::Decided, DecisionStageState::Posted, DecisionStageState::Disclosed];

/// The groups of matters (finished, under discussion, decided) that a place's home page counts, each with its value for
/// the `state` filter.
const STATE_FILTER_GROUPS: [(&str, &[DecisionStageState]); 3] =
    [("finished", &[]), ("talking", &DISCUSSION_STATES), ("settled", &DECIDED_STATES)];

/// Parses the `state` filter into its canonical value and the states that it selects. No states means no filter.
fn parse_state_filter(word: &str) -> (String, Vec<DecisionStageState>) {
    if let Some((word, states)) = STATE_FILTER_GROUPS.iter().find(|(half, _)| *half == word) {
        return ((*word).to_owned(), states.to_vec());
    }
    if parse_open_measure(word).is_some() {
        return (word.to_owned(), Vec::new());
    }
    let one = DecisionStageState::parse(word).filter(|state| *state != DecisionStageState::Raised);
    (one.map(StrEnum::as_str).unwrap_or_default().to_owned(), one.into_iter().collect())
}

fn build_progress_filter<'a>(word: &str, plans: &'a [DecisionStageState]) -> ProgressFilter<'a> {
    match word {
        "talking" => ProgressFilter::Discussed,
        "finished" => ProgressFilter::Finished,
        _ if plans.is_empty() => {
            parse_open_measure(word).and_then(ProgressFilter::of_measure).unwrap_or(ProgressFilter::Anywhere)
        }
        _ => ProgressFilter::Plans(plans),
    }
}

/// Lists a place's matters, paginated and filtered by state and category.
async fn list_matters(ctx: RequestContext, Path(code): Path<String>, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = PlaceCode::parse(&code).ok_or(Error::NotFound)?;
    let (state, plans) = parse_state_filter(fields.value("state"));
    let word = state.clone();
    let category = Category::parse(fields.value("category"));
    let after = fields
        .value("after")
        .split_once('.')
        .and_then(|(at, id)| Some((Timestamp::from_millis(at.parse().ok()?), MatterId::parse(id)?)));
    let (today, file) = (ctx.today, ExportFormat::from_query(&fields));
    let rows_max = query_row_limit(file, MATTER_ROWS_PER_PAGE);
    let (ancestors, mut rows) = ctx
        .read_transaction(move |tx| {
            let ancestors = place::get_with_ancestors_by_code(tx, code, today)?;
            let rows = matter::list_public(
                tx,
                PlaceListScope::from_ancestors(&ancestors),
                build_progress_filter(&word, &plans),
                category,
                after,
                rows_max,
            )?;
            Ok((ancestors, rows))
        })
        .await?;
    if let Some(file) = file {
        return export_matter_list(&ctx, file, rows).await;
    }
    let w = ctx.locale();
    let brand = build_place_header(&ancestors);
    let action = format!("{}/matters", brand.href);
    let category = category.map(StrEnum::as_str).unwrap_or_default();
    let here = format!("{action}?state={state}&category={category}");
    let more = truncate_to_page(&mut rows, MATTER_ROWS_PER_PAGE);
    let next = rows
        .last()
        .filter(|_| more)
        .map(|last| format!("{here}&after={}.{}", last.moved_at.millis(), last.matter.id.public_alias()));
    let halves = STATE_FILTER_GROUPS.iter().map(|(half, _)| ((*half).to_owned(), w.t(&format!("place-{half}"))));
    let single = DecisionStageState::ALL.iter().filter(|s| **s != DecisionStageState::Raised);
    let open = w.enum_select_options(&OPEN_MEASURES).into_iter();
    let states = open.chain(halves).chain(single.map(|s| (s.as_str().to_owned(), w.enum_label(*s)))).collect();
    let late = match parse_open_measure(&state).filter(|_| category.is_empty()).zip(ancestors.first()) {
        Some((measure, own)) => link_late_matters(&ctx, own, measure).await?,
        None => None,
    };
    let page = MatterListPage {
        lines: build_matter_rows(&rows, &ctx),
        late,
        first: after.map(|_| here.clone()),
        here,
        after: next,
        raise: format!("/need?at={}", brand.href.trim_start_matches("/p/")),
        category: category.to_owned(),
        categories: Category::ALL.iter().map(|c| (c.as_str().to_owned(), w.enum_label(*c))).collect(),
        states,
        state,
        action,
        layout: PageLayout::new(&ctx).with_place_header_and_phone(&brand),
    };
    Page(page).render_ok()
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
    let lead = web_intake::matter_status::describe_matter_state(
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
            if loaded.matter.ground.holds() {
                choose_next_step_message_key(&loaded.matter, &loaded.built, &loaded.after.objections)
            } else {
                loaded.matter.ground.as_str()
            }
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
    match at_work {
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
