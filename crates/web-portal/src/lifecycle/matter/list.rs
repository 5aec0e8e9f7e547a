//! The list of a place's matters.

use app::lifecycle::matter::format_status;
use app::{Error, Locale, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::MatterId;
use civic::lifecycle::matter::{Category, DISCUSSION_STATES, DecisionStageState, Matter};
use civic::people::place::{Place, PlaceCode, PlaceLevel};
use civic::people::standing::Visibility;
use civic::programme::measure::Measure;
use civic::stage::{Stage, StageState};
use civic::time::Timestamp;
use civic::token::StrEnum;
use store::Tx;
use store::lifecycle::matter::{self, ListedMatter, PlaceListScope, ProgressFilter};
use store::lifecycle::matter_counts::count_by_state;
use store::people::place;
use web::parts::photo_pair::{choose_face, load_photo_pairs};
use web::pattern::{Address, Cell, Chip, Column, FoundRows, Head, Link, List, ListQuery, ListWords, RowCount, Views};
use web::{FormState, PageLayout, RequestContext};

const WORDS: ListWords = ListWords { search_hint: "finder-by-title-or-number", empty: "matter-list-none" };

#[derive(Clone, Debug)]
pub struct MatterRowView {
    pub href: String,
    pub title: String,
    /// The localised state.
    pub state: String,
    pub place: String,
    /// The formatted day of the last activity.
    pub moved: String,
}

pub fn build_matter_rows(lines: &[ListedMatter], ctx: &RequestContext) -> Vec<MatterRowView> {
    let w = ctx.locale();
    lines
        .iter()
        .map(|line| {
            let number = line.matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
            MatterRowView {
                href: format!("/m/{number}"),
                title: line.matter.title.clone().unwrap_or_default(),
                state: format_status(line.matter.status, &w),
                place: line.place_name.clone(),
                moved: w.format_day(&ctx.zone.local_day_of(line.moved_at), &ctx.today),
            }
        })
        .collect()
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
async fn link_late_matters(ctx: &RequestContext, own: &Place, measure: Measure) -> Result<Option<Chip>> {
    if own.kind.level() == PlaceLevel::Hamlet {
        return Ok(None);
    }

    let within = own.id;
    let level = own.kind.level();
    let today = ctx.today;
    let stage = measure.counted_stage();
    let late = ctx.read_transaction(move |tx| Ok(store::wait::list_late_matters(tx, within, level, today)?)).await?;
    let count = late.iter().filter(|matter| stage.is_none() || matter.status.stage == stage).count();

    let href = format!("/p/{}/figures/late_matters?stage={}", own.code, stage.map(StrEnum::as_str).unwrap_or_default());
    Ok((count > 0).then(|| Chip::Counted(Link::new(href, ctx.locale().t1("place-late", "n", count)), count)))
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

/// The values of the `state` filter that are views, with their labels.
fn list_views(w: &Locale) -> Vec<(String, String)> {
    let name =
        |measure: Measure| measure.counted_stage().map_or_else(|| w.t("matter-list-open"), |stage| w.enum_label(stage));
    let open = OPEN_MEASURES.map(|measure| (measure.as_str().to_owned(), name(measure)));

    [(String::new(), w.t("filter-all"))]
        .into_iter()
        .chain(open)
        .chain([("finished".to_owned(), w.t("place-finished"))])
        .collect()
}

/// The label of a value of the `state` filter that is no view. Home pages link to these.
fn name_other_state(state: &str, w: &Locale) -> Option<String> {
    match state {
        "talking" | "settled" => Some(w.t(&format!("place-{state}"))),
        _ => DecisionStageState::parse(state).map(|state| w.enum_label(state)),
    }
}

fn format_number(matter: &Matter) -> String {
    matter.number.as_ref().map(ToString::to_string).unwrap_or_default()
}

fn list_stage_states(matter: &Matter) -> Vec<(Stage, StageState)> {
    let is_decided = matter.stages.current_stage().is_some() || DECIDED_STATES.contains(&matter.plan);
    let state_of = |stage| match stage {
        Stage::Decide if is_decided => StageState::Done,
        Stage::Decide if DISCUSSION_STATES.contains(&matter.plan) => StageState::Open,
        Stage::Decide => StageState::Ahead,
        _ => matter.stages.get(stage),
    };
    Stage::ALL.iter().map(|stage| (*stage, state_of(*stage))).collect()
}

#[derive(Clone)]
struct MatterFilter {
    state: String,
    plans: Vec<DecisionStageState>,
    category: Option<Category>,
    after: Option<(Timestamp, MatterId)>,
}

fn load_matters(
    tx: &mut Tx<'_>,
    query: &ListQuery,
    filter: &MatterFilter,
    within: PlaceListScope,
    views: &[String],
) -> Result<FoundRows<ListedMatter>> {
    let progress = build_progress_filter(&filter.state, &filter.plans);
    let searched = |row: &ListedMatter| {
        format!("{} {}", format_number(&row.matter), row.matter.title.as_deref().unwrap_or_default())
    };
    let list =
        |tx: &mut Tx<'_>, after, rows_max| matter::list_public(tx, within, progress, filter.category, after, rows_max);

    // No count is kept by category.
    if filter.category.is_some() {
        return query
            .load(tx, Views::NONE, filter.after, &searched, |tx, (), after, rows_max| list(tx, after, rows_max));
    }

    let counts = count_by_state(tx, within)?;
    let count = |progress| RowCount::Exactly(counts.count_matching(progress));
    let view_counts = views.iter().map(|view| count(build_progress_filter(view, &[]))).collect();
    Ok(query.load_uncounted(tx, filter.after, &searched, list)?.with_counts(count(progress), view_counts))
}

/// Builds the list for the place of `code`. `state` is a value of the `state` filter.
pub(crate) async fn build_matter_list(
    ctx: &RequestContext,
    code: &str,
    state: &str,
    asked: &FormState,
) -> Result<(Vec<Place>, List<ListedMatter>)> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = PlaceCode::parse(code).ok_or(Error::NotFound)?;
    let (state, plans) = parse_state_filter(state);
    let category = Category::parse(asked.value("category"));
    let cursor = asked.value("after").split_once('.');
    let after = cursor.and_then(|(at, id)| Some((Timestamp::from_millis(at.parse().ok()?), MatterId::parse(id)?)));

    let w = ctx.locale();
    let today = ctx.today;
    let query = ListQuery::parse(asked);
    let filter = MatterFilter { state: state.clone(), plans, category, after };
    let views: Vec<String> = list_views(&w).into_iter().map(|(value, _)| value).collect();
    let (ancestors, found, photos) = ctx
        .read_transaction(move |tx| {
            let ancestors = place::get_with_ancestors_by_code(tx, code, today)?;
            let found = load_matters(tx, &query, &filter, PlaceListScope::from_ancestors(&ancestors), &views)?;
            let shown: Vec<Matter> =
                found.rows.iter().filter(|_| !found.is_export()).map(|row| row.matter.clone()).collect();
            let photos = load_photo_pairs(tx, &shown)?;
            Ok((ancestors, found, photos))
        })
        .await?;

    let here = Address::new(format!("/p/{code}/matters")).with("state", &state).with_token("category", category);
    let mut list = List::new(ctx, Head::new(w.t("matter-list-title")), &here, WORDS, found);
    list.set_views("state", list_views(&w));
    list.set_cursor(|here, last| {
        here.with("after", format!("{}.{}", last.moved_at.millis(), last.matter.id.public_alias()))
    });
    list.page.file_name = Some("matters".to_owned());
    list.page.first_step = Some(Link::new(format!("/need?at={code}"), w.t("place-raise")));

    list.page.add_places(&ancestors, |here, place| here.with_path(format!("/p/{}/matters", place.code))).await?;
    list.page.add_filter("category", "column-kind", w.enum_select_options(Category::ALL));
    if let Some(label) = name_other_state(&state, &w) {
        list.page.add_filter("state", "column-progress", vec![(state.clone(), label)]);
    }
    if let Some((measure, own)) = parse_open_measure(&state).filter(|_| category.is_none()).zip(ancestors.first()) {
        list.page.finder.chips.extend(link_late_matters(ctx, own, measure).await?);
    }

    list.add_column(Column::SUBTITLE.exported_as("list-number"), |row| format_number(&row.matter));
    list.add_column(Column::title("column-matter").exported_as("list-title"), |ListedMatter { matter, .. }| {
        let face = choose_face(&photos, matter.id, matter.stages.current_stage().unwrap_or(Stage::Decide));
        Cell::new(matter.title.as_ref()).linked(format!("/m/{}", format_number(matter))).with_face(face)
    });
    list.add_column(Column::state("column-progress").exported_as("list-state"), |ListedMatter { matter, .. }| {
        Cell::new(format_status(matter.status, &w)).with_track(list_stage_states(matter))
    });
    list.add_column(Column::fact("column-place").exported_as("list-place"), |row| row.place_name.clone());
    list.add_column(Column::fact("column-updated").exported_as("list-moved"), |row| {
        ctx.zone.local_day_of(row.moved_at)
    });
    Ok((ancestors, list))
}

pub(super) async fn list_matters(ctx: RequestContext, Path(code): Path<String>, asked: FormState) -> Result<Response> {
    let (ancestors, list) = build_matter_list(&ctx, &code, asked.value("state"), &asked).await?;
    list.respond(PageLayout::for_place(&ctx, &ancestors)).await
}

/// The value of the `state` filter that lists the open matters of a stage.
pub(crate) fn find_state_filter_of_stage(stage: Stage) -> &'static str {
    OPEN_MEASURES.iter().find(|measure| measure.counted_stage() == Some(stage)).map_or("", |measure| measure.as_str())
}
