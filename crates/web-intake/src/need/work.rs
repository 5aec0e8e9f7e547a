//! The staff lists of needs to handle, with overdue ones first.

use super::slip::build_deadline_view;
use app::lifecycle::matter::format_status;
use app::{Error, Locale, Result};
use axum::response::Response;
use civic::id::{NeedId, PlaceId};
use civic::intake::need::{NeedEntryPoint, NeedState, TriageDecision};
use civic::people::place::{Place, PlaceCode, PlaceLevel};
use civic::people::standing::{Action, Visibility, roles_permitted_for_action};
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::intake::need::{self, ListedNeed, NeedFilter, NeedStateCount};
use store::people::place;
use web::pattern::{
    Address, Cell, Column, FoundRows, Head, Link, List, ListQuery, ListWords, RowCount, Tag, TagKind, Views,
};
use web::{FormState, PageLayout, RequestContext};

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

const WORDS: ListWords = ListWords { search_hint: "finder-by-public-title", empty: "needs-none" };

fn sum_counts(tally: &[NeedStateCount], tab: NeedListTab, count_of: fn(&NeedStateCount) -> i64) -> i64 {
    tally.iter().filter(|count| tab.included_need_states().contains(&count.state)).map(count_of).sum()
}

/// Reads a tab, and counts the overdue needs of the place.
fn load_needs(
    tx: &mut Tx<'_>,
    query: &ListQuery,
    filter: &NeedFilter<'_>,
    tab: NeedListTab,
    after: Option<NeedId>,
    today: Day,
) -> Result<(FoundRows<ListedNeed>, i64)> {
    // A resident's own words are never searched.
    let searched =
        |row: &ListedNeed| [&row.number, &row.title].map(|text| text.as_deref().unwrap_or_default()).join(" ");
    let list = |tx: &mut Tx<'_>, after: Option<NeedId>, rows_max| {
        if !tab.is_open() {
            return need::list_ended(tx, filter, after, rows_max);
        }
        let last = after.map(|id| need::get_excluding_complaints(tx, id)).transpose()?;
        need::list_open(tx, filter, last.as_ref(), rows_max)
    };

    let tally = need::count_by_state(tx, filter.place, filter.private, today)?;
    let count = |tab| RowCount::Exactly(sum_counts(&tally, tab, |count| count.all));
    let found = match filter.sorting {
        Some(_) => {
            query.load(tx, Views::NONE, after, &searched, |tx, (), after, rows_max| list(tx, after, rows_max))?
        }
        None => {
            query.load_uncounted(tx, after, &searched, list)?.with_counts(count(tab), NEED_LIST_TABS.map(count).into())
        }
    };
    Ok((found, sum_counts(&tally, NeedListTab::Open, |count| count.overdue)))
}

fn build_head(ctx: &RequestContext, ground: &NeedListContext, code: PlaceCode, overdue: i64) -> Head {
    let w = ctx.locale();
    let field = if matches!(code.level(), PlaceLevel::Village | PlaceLevel::Hamlet) { "at" } else { "under" };
    let help = Link::new(format!("/need/help?{field}={code}"), w.t("need-help-title"));

    let mut head = Head::new(w.t("nav-needs"));
    head.tag = (overdue > 0).then(|| Tag::new(w.t1("needs-over", "n", overdue), TagKind::Late));
    head.action = ctx.is_allowed(Action::HelpRaise, &ground.path).then_some(help);
    head.add_more([Link::new(format!("/needs/answers?v={code}"), w.t("needs-answers"))], &w);
    head
}

/// The file contains nothing confidential.
fn add_columns(list: &mut List<ListedNeed>, w: &Locale, today: Day) {
    let due_of = |row: &ListedNeed| row.need.due.as_ref().map(|due| due.day);

    list.add_column(Column::SUBTITLE.exported_as("list-number"), |row| row.number.clone());
    list.add_column(Column::title("needs-title").exported_as("list-title"), |row| {
        Cell::new(row.title.as_ref()).shown_as(format_list_title(row, w)).linked(format!("/needs/{}", row.need.id))
    });
    list.add_column(Column::fact("column-place").exported_as("list-place"), |row| row.place_name.clone());
    list.add_column(Column::fact("column-raised").exported_as("needs-csv-raised"), |row| row.need.raised);
    list.add_column(Column::SUBTITLE.exported_as("needs-csv-via"), |row| {
        Cell::new(w.enum_label(row.need.via)).shown_as(super::name_channel(&row.need, w))
    });
    list.add_column(Column::state("column-due").exported_as("needs-csv-due"), |row| match due_of(row) {
        Some(due) if build_deadline_view(&row.need, w, today).is_some() => Cell::deadline(due, w, today),
        due => Cell::new(due).shown_as(""),
    });
    list.add_column(Column::exported("needs-csv-over"), |row| {
        due_of(row).filter(|due| row.need.is_open() && *due < today).map(|due| due.days_until(today))
    });
    list.add_column(Column::fact("column-state").exported_as("list-state"), |row| format_status(row.status, w));
    list.add_column(Column::SUBTITLE.exported_as("needs-csv-sorting"), |ListedNeed { need, .. }| match need.sorting {
        None if need.door != NeedEntryPoint::Need => Cell::default().shown_as(w.enum_label(need.door)),
        sorting => Cell::new(sorting.map(|sorting| w.enum_label(sorting))),
    });
    list.add_column(Column::fact("column-answered").exported_as("needs-csv-answered"), |row| row.need.answered);
    list.add_column(Column::exported("needs-csv-adoption"), |row| app::intake::need::format_adoption(&row.need, w));
}

pub(super) async fn list_needs(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let ground = load_list_context(&ctx, asked.value("v")).await?;
    let own = ground.ancestors.first().ok_or(Error::NotFound)?;
    let private = ground.private;
    let tab = NeedListTab::parse_or_default(asked.value("tab"));
    let sorting = TriageDecision::parse(asked.value("sorting")).filter(|sorting| sorting.is_public() || private);
    let after = NeedId::parse(asked.value("after"));
    // Whoever finds the phone must not leaf through the village's past.
    if !tab.is_open() || !web::pattern::parse_search_words(&asked).is_empty() {
        ctx.require_password()?;
    }

    let today = ctx.today;
    let query = ListQuery::parse(&asked);
    let filter = NeedFilter { place: own.id, states: tab.included_need_states(), sorting, private };
    let (found, overdue) = ctx.read_transaction(move |tx| load_needs(tx, &query, &filter, tab, after, today)).await?;
    ctx.set_access_log_subjects(found.rows.iter().filter(|_| !found.is_export()).map(|row| row.need.id.uuid()));

    let w = ctx.locale();
    let here = Address::new("/needs").with("v", own.code).with("tab", tab.as_str()).with_token("sorting", sorting);
    let mut list = List::new(&ctx, build_head(&ctx, &ground, own.code, overdue), &here, WORDS, found);
    list.set_views(
        "tab",
        NEED_LIST_TABS.map(|tab| (tab.as_str().to_owned(), w.t(&format!("needs-tab-{}", tab.as_str())))).into(),
    );
    list.set_cursor(|here, last| here.with("after", last.need.id));
    list.page.file_name = Some("needs".to_owned());
    list.page.note = asked.has_value("done", "passed").then(|| w.t("needs-done-passed"));
    list.page.html_above = web::parts::danger::list::render_danger_banner(&ctx, &ground.ancestors).await?;

    let places = ground.places.iter().map(|(code, name)| (code.to_string(), name.clone()));
    let sortings: Vec<TriageDecision> =
        TriageDecision::ALL.iter().copied().filter(|sorting| sorting.is_public() || private).collect();
    list.page.add_choices("v", own.name.clone(), places);
    list.page.add_filter("sorting", "column-way", w.enum_select_options(&sortings));

    add_columns(&mut list, &w, today);
    list.respond(PageLayout::for_place(&ctx, &ground.ancestors)).await
}
