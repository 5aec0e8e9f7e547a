//! The staff lists of needs to handle, with overdue ones first.

use super::slip::{DeadlineView, build_deadline_view};
use app::list_limits::truncate_to_page;
use app::{Error, Locale, Result, cells};
use askama::Template;
use axum::response::Response;
use civic::id::{NeedId, PlaceId};
use civic::intake::need::{NeedEntryPoint, NeedState, TriageDecision};
use civic::people::place::{Place, PlaceCode, PlaceLevel};
use civic::people::standing::{Action, Visibility, roles_permitted_for_action};
use civic::time::Day;
use civic::token::StrEnum;
use paper::sheet::SheetCell;
use store::intake::need::{self, ListedNeed, NeedFilter, NeedStateCount};
use store::people::place;
use web::parts::place::build_place_header;
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, export_list, query_row_limit};

const NEEDS_PER_PAGE: u32 = 50;
const PLACE_OPTIONS_MAX: u32 = 200;
/// Maximum length of a text excerpt in the list, in characters.
const EXCERPT_LENGTH_MAX: usize = 40;

/// The place whose needs a staff member is listing, with what that user may see.
pub(super) struct NeedListContext {
    pub(super) ancestors: Vec<Place>,
    pub(super) path: Vec<PlaceId>,
    /// Whether private needs are shown; only the committee sees them.
    pub(super) private: bool,
    /// The places to choose from: code and name.
    pub(super) places: Vec<(String, String)>,
}

/// Loads the requested place, or that of the user's first appointment, and authorises access.
pub(super) async fn load_list_context(ctx: &RequestContext, typed: &str) -> Result<NeedListContext> {
    ctx.authorise_at_any_place()?;
    let asked = PlaceCode::parse(typed);
    let standings = ctx.principal().standings;
    let reads =
        standings.iter().filter(|s| roles_permitted_for_action(Action::ReadNeeds).contains(&s.role)).map(|s| s.place);
    let own: Vec<PlaceId> = reads.collect();
    let first = own.first().copied();
    let today = ctx.today;
    let (ancestors, places) = ctx
        .read_transaction(move |tx| {
            let chosen = match (asked, first) {
                (Some(code), _) => place::get_by_code(tx, code, today)?.id,
                (None, Some(first)) => first,
                (None, None) => return Err(Error::NotFound),
            };
            let mut places = Vec::new();
            for id in &own {
                places.push(tx.get(*id)?);
                places.extend(place::list_children(tx, *id, today, "", PLACE_OPTIONS_MAX)?);
            }
            Ok((place::ancestors(tx, chosen)?, places))
        })
        .await?;
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    ctx.authorise(&path, Visibility::Draft)?;
    let mut places: Vec<(String, String)> = places.iter().map(|p| (p.code.to_string(), p.name.clone())).collect();
    places.dedup();

    let private = ctx.is_allowed(Action::HandleNeeds, &path) && !ctx.is_desk_only();
    Ok(NeedListContext { private, ancestors, path, places })
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum NeedListTab {
    Open,
    Raised,
    Taken,
    Answered,
    Withdrawn,
}

const NEED_LIST_TABS: [NeedListTab; 5] =
    [NeedListTab::Open, NeedListTab::Raised, NeedListTab::Taken, NeedListTab::Answered, NeedListTab::Withdrawn];

impl NeedListTab {
    const fn as_str(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Raised => "raised",
            Self::Taken => "taken",
            Self::Answered => "answered",
            Self::Withdrawn => "withdrawn",
        }
    }
    const fn included_need_states(self) -> &'static [NeedState] {
        match self {
            Self::Open => &[NeedState::Raised, NeedState::Sorted, NeedState::Merged],
            Self::Raised => &[NeedState::Raised],
            Self::Taken => &[NeedState::Sorted, NeedState::Merged],
            Self::Answered => &[NeedState::Answered],
            Self::Withdrawn => &[NeedState::Withdrawn],
        }
    }
    const fn is_open(self) -> bool {
        !matches!(self, Self::Answered | Self::Withdrawn)
    }
    fn parse_or_default(word: &str) -> Self {
        NEED_LIST_TABS.into_iter().find(|tab| tab.as_str() == word).unwrap_or(Self::Open)
    }
}

struct TabView {
    href: String,
    text: String,
    n: i64,
    here: bool,
}

struct NeedRowView {
    href: String,
    title: String,
    clock: Option<DeadlineView>,
    /// The deadline, or the day on which the need ended.
    day: String,
    number: String,
    place: String,
    state: String,
    raised: String,
}

#[derive(Template)]
#[template(path = "intake/need/list.html")]
struct NeedListPage {
    layout: PageLayout,
    passed: bool,
    /// The banner of open dangers, as rendered HTML.
    dangers: String,
    place: String,
    tab: &'static str,
    tabs: Vec<TabView>,
    over: i64,
    places: Vec<(String, String)>,
    sortings: Vec<(String, String)>,
    sorting: String,
    rows: Vec<NeedRowView>,
    /// The list's own URL, which is also the base of its CSV and workbook downloads.
    here: String,
    first: Option<String>,
    next: Option<String>,
    answers: String,
    help: Option<String>,
}

/// A need's public title, or else the start of the resident's text.
pub(super) fn format_list_title(line: &ListedNeed, w: &Locale) -> String {
    line.title.clone().unwrap_or_else(|| match &line.need.what {
        Some(what) => {
            let short: String = what.chars().take(EXCERPT_LENGTH_MAX).collect();
            if short.len() < what.len() { format!("{short}…") } else { short }
        }
        None if line.need.audio.is_some() => w.t("need-spoken"),
        None if line.need.photo.is_some() => w.t("need-pictured"),
        None => w.t("need-gone"),
    })
}

fn build_row_view(line: &ListedNeed, w: &Locale, today: Day) -> NeedRowView {
    let need = &line.need;
    let clock = build_deadline_view(need, w, today);
    let ended = need.answered.or(need.sorted).unwrap_or(need.raised);
    let day = need.due.as_ref().map(|due| due.day).filter(|_| clock.is_some());
    NeedRowView {
        href: format!("/needs/{}", need.id),
        title: format_list_title(line, w),
        day: match day {
            Some(day) => w.format_day(&day, &today),
            None if need.is_open() => String::new(),
            None => w.format_day(&ended, &today),
        },
        clock,
        number: line.number.clone().unwrap_or_default(),
        place: line.place_name.clone(),
        state: match need.sorting {
            Some(sorting) => w.join_list(&[&w.enum_label(need.state), &w.enum_label(sorting)]),
            None if need.door == NeedEntryPoint::Need => w.enum_label(need.state),
            None => w.join_list(&[&w.enum_label(need.door), &w.enum_label(need.state)]),
        },
        raised: w.join_list(&[&w.format_day(&need.raised, &today), &super::name_channel(need, w)]),
    }
}

pub(super) async fn list_needs(ctx: RequestContext, fields: FormState) -> Result<Response> {
    let ground = load_list_context(&ctx, fields.value("v")).await?;
    let tab = NeedListTab::parse_or_default(fields.value("tab"));
    let sorting = TriageDecision::parse(fields.value("sorting")).filter(|s| s.is_public() || ground.private);
    let after = NeedId::parse(fields.value("after"));
    let file = ExportFormat::from_query(&fields);
    let own = ground.ancestors.first().ok_or(Error::NotFound)?;
    let (place, code, private, today) = (own.id, own.code, ground.private, ctx.today);
    let rows_max = query_row_limit(file, NEEDS_PER_PAGE);
    let (mut lines, tally) = ctx
        .read_transaction(move |tx| {
            let which = NeedFilter { place, states: tab.included_need_states(), sorting, private };
            let lines = if tab.is_open() {
                let after = match after {
                    Some(id) => Some(need::get_excluding_complaints(tx, id)?),
                    None => None,
                };
                need::list_open(tx, &which, after.as_ref(), rows_max)?
            } else {
                need::list_ended(tx, &which, after, rows_max)?
            };
            Ok((lines, need::count_by_state(tx, place, private, today)?))
        })
        .await?;
    let w = ctx.locale();
    if let Some(file) = file {
        ctx.set_access_log_subjects([]);
        return export_list(
            &w,
            file,
            "needs",
            EXPORT_COLUMNS,
            lines.iter().map(|line| build_export_row(line, &w, today)),
        )
        .await;
    }
    let link = |tab: NeedListTab, after: &str| {
        let sorting = sorting.map(StrEnum::as_str).unwrap_or_default();
        format!("/needs?v={code}&tab={}&sorting={sorting}{after}", tab.as_str())
    };
    let more = truncate_to_page(&mut lines, NEEDS_PER_PAGE);
    ctx.set_access_log_subjects(lines.iter().map(|line| line.need.id.uuid()));
    let next = lines.last().filter(|_| more).map(|last| link(tab, &format!("&after={}", last.need.id)));
    let brand = build_place_header(&ground.ancestors);
    let option = |value: &str, text: String| (value.to_owned(), text);
    let mut sortings = vec![option("", w.t("filter-all"))];
    let shown = TriageDecision::ALL.iter().filter(|s| s.is_public() || private);
    sortings.extend(shown.map(|s| option(s.as_str(), w.enum_label(*s))));
    let page = NeedListPage {
        dangers: web::parts::danger::list::render_danger_banner(&ctx, &ground.ancestors).await?,
        passed: fields.has_value("done", "passed"),
        place: code.to_string(),
        tab: tab.as_str(),
        tabs: NEED_LIST_TABS
            .into_iter()
            .map(|one| TabView {
                href: link(one, ""),
                text: w.t(&format!("needs-tab-{}", one.as_str())),
                n: sum_need_counts_for_states(&tally, one.included_need_states(), |t| t.all),
                here: one == tab,
            })
            .collect(),
        over: sum_need_counts_for_states(&tally, NeedListTab::Open.included_need_states(), |t| t.overdue),
        places: ground.places,
        sortings,
        sorting: sorting.map(StrEnum::as_str).unwrap_or_default().to_owned(),
        rows: lines.iter().map(|line| build_row_view(line, &w, today)).collect(),
        here: link(tab, ""),
        first: after.map(|_| link(tab, "")),
        next,
        answers: format!("/needs/answers?v={code}"),
        help: ctx.is_allowed(Action::HelpRaise, &ground.path).then(|| match code.level() {
            PlaceLevel::Village | PlaceLevel::Hamlet => format!("/need/help?at={code}"),
            _ => format!("/need/help?under={code}"),
        }),
        layout: PageLayout::new(&ctx).with_compact_table_style().with_place_header_and_phone(&brand),
    };
    Page(page).render_ok()
}

fn sum_need_counts_for_states(
    tally: &[NeedStateCount],
    states: &[NeedState],
    what: impl Fn(&NeedStateCount) -> i64,
) -> i64 {
    tally.iter().filter(|t| states.contains(&t.state)).map(what).sum()
}

/// The columns of the export, which contains nothing confidential.
const EXPORT_COLUMNS: [&str; 11] = [
    "list-number",
    "list-title",
    "list-place",
    "needs-csv-raised",
    "needs-csv-via",
    "needs-csv-due",
    "needs-csv-over",
    "list-state",
    "needs-csv-sorting",
    "needs-csv-answered",
    "needs-csv-adoption",
];

fn build_export_row(line: &ListedNeed, w: &Locale, today: Day) -> [SheetCell; EXPORT_COLUMNS.len()] {
    let need = &line.need;
    let over = need.due.as_ref().filter(|due| need.is_open() && due.day < today).map(|due| due.day.days_until(today));
    cells![
        line.number.clone(),
        line.title.clone(),
        line.place_name.clone(),
        need.raised,
        w.enum_label(need.via),
        need.due.as_ref().map(|due| due.day),
        over,
        w.enum_label(need.state),
        need.sorting.map(|sorting| w.enum_label(sorting)),
        need.answered,
        need.adoption.map(|adoption| w.enum_label(adoption))
    ]
}
