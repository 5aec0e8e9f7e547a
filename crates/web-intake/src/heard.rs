//! Shows staff the counts of one year's reports, by category and place. Every number shown is a sum of the same fixed
//! groups, none of which is small, so subtracting two numbers cannot reveal a small count.

use app::{Error, Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::id::PlaceId;
use civic::intake::need::NeedEntryPoint;
use civic::lifecycle::matter::Category;
use civic::people::place::PlaceLevel;
use civic::people::standing::{Action, Visibility};
use civic::small_counts::{self, PublishedCountKind};
use civic::synonyms::Subject;
use civic::time::Day;
use std::collections::BTreeMap;
use store::intake::heard::{self, NeedCountRow};
use store::intake::private_answer;
use store::people::place;
use web::parts::place::parse_place_code_param;
use web::{FormState, Mark, MenuEntry, Page, PageLayout, RequestContext, Route};

pub fn routes() -> Vec<Route> {
    vec![Route::get("/heard", Action::ReadWork, MenuEntry::Needs, show_need_counts).marked(Mark::FirstPage)]
}

type PlaceCodeAndName = (String, String);
type CountsByPlace = BTreeMap<PlaceCodeAndName, i64>;

/// One category of report, with the places whose count is large enough to show.
struct NeedCategoryCountsView {
    name: String,
    total: i64,
    places: Vec<(PlaceCodeAndName, i64)>,
    /// The combined count of the places whose own counts are too small to show.
    rest: Option<i64>,
}

fn pool_small_village_counts(name: &str, villages: &CountsByPlace) -> NeedCategoryCountsView {
    let pooled = small_counts::pool_small_counts(&villages.values().copied().collect::<Vec<_>>());
    let places = villages.keys().cloned().zip(&pooled.cells).filter_map(|(place, n)| Some((place, (*n)?))).collect();
    NeedCategoryCountsView { name: name.to_owned(), total: pooled.visible_total(), places, rest: pooled.rest }
}

/// Builds a category's counts per township, using the total shown on each township's own page. The small counts that
/// those pages omit are combined into one number.
fn pool_small_township_counts(
    name: &str,
    townships: &BTreeMap<PlaceCodeAndName, CountsByPlace>,
) -> NeedCategoryCountsView {
    let (mut places, mut left_out) = (Vec::new(), Vec::new());
    for (township, villages) in townships {
        let shown = pool_small_village_counts(name, villages).total;
        places.extend((shown > 0).then(|| (township.clone(), shown)));
        left_out.extend(Some(villages.values().sum::<i64>() - shown).filter(|n| *n > 0));
    }
    let rest = small_counts::pool_small_counts(&left_out).rest;
    NeedCategoryCountsView {
        name: name.to_owned(),
        total: places.iter().map(|(_, n)| *n).chain(rest).sum(),
        places,
        rest,
    }
}

/// Builds a view for each category that has a count to show, most frequent first. Places are ordered by code (limit
/// AF7).
fn build_category_count_views(rows: Vec<NeedCountRow>, level: PlaceLevel, w: &Locale) -> Vec<NeedCategoryCountsView> {
    let mut all: BTreeMap<String, BTreeMap<PlaceCodeAndName, CountsByPlace>> = BTreeMap::new();
    for row in rows {
        let kind = match row.door {
            NeedEntryPoint::Need => w.enum_label(row.category),
            NeedEntryPoint::Idea => w.t("heard-ideas"),
            NeedEntryPoint::Danger => w.enum_label(row.door),
        };
        *all.entry(kind).or_default().entry(row.township).or_default().entry(row.village).or_default() += row.n;
    }
    let view = |(name, townships): (&String, &BTreeMap<PlaceCodeAndName, CountsByPlace>)| match level {
        PlaceLevel::County => Some(pool_small_township_counts(name, townships)),
        _ => townships.values().next().map(|villages| pool_small_village_counts(name, villages)),
    };
    let mut kinds: Vec<NeedCategoryCountsView> = all.iter().filter_map(view).filter(|kind| kind.total > 0).collect();
    kinds.sort_by_key(|kind| std::cmp::Reverse(kind.total));
    kinds
}

#[derive(Template)]
#[template(path = "intake/heard.html")]
struct NeedCountsPage {
    layout: PageLayout,
    title: String,
    code: String,
    year: i16,
    years: [i16; 2],
    least: i64,
    by_place: bool,
    kinds: Vec<NeedCategoryCountsView>,
    /// The lines under each category, if the reader asked for subjects.
    subjects: Option<BTreeMap<String, Vec<String>>>,
}

async fn list_subjects(ctx: &RequestContext, within: PlaceId, year: i16) -> Result<BTreeMap<String, Vec<String>>> {
    let w = ctx.locale();
    let (from, until) = Day::new(year, 1, 1).zip(Day::new(year, 12, 31)).ok_or(Error::NotFound)?;
    let counts = ctx.read_transaction(move |tx| Ok(heard::count_subjects(tx, within.uuid(), from, until)?)).await?;

    let mut counts: Vec<_> =
        counts.into_iter().filter(|(_, count)| small_counts::publishable_group_size(count.raised).is_some()).collect();
    counts.sort_by_key(|(_, count)| std::cmp::Reverse(count.raised));

    let mut lines = BTreeMap::<_, Vec<_>>::new();
    for (subject, count) in counts {
        let category = subject.and_then(Subject::category).unwrap_or(Category::Other);
        let line = w.t3("heard-subject-row", "what", w.name_subject(subject), "n", count.raised, "done", count.done);
        lines.entry(w.enum_label(category)).or_default().push(line);
    }

    // A private answer has no title, so its category is all that is known of its subject.
    let private =
        ctx.read_transaction(move |tx| Ok(private_answer::count_by_category(tx, within, from, until)?)).await?;
    for (category, n) in private.into_iter().filter(|(_, n)| small_counts::publishable_group_size(*n).is_some()) {
        lines.entry(w.enum_label(category)).or_default().push(w.t2(
            "heard-row",
            "what",
            w.t("needs-private-title"),
            "n",
            n,
        ));
    }
    Ok(lines)
}

async fn show_need_counts(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let (code, today) = (parse_place_code_param(&asked)?, ctx.today);
    let first = ctx.principal().standings.first().map(|one| one.place).ok_or(Error::Forbidden)?;
    let mut ancestors = ctx
        .read_transaction(move |tx| {
            Ok(match code {
                Some(code) => place::get_with_ancestors_by_code(tx, code, today)?,
                None => place::ancestors(tx, first)?,
            })
        })
        .await?;
    ctx.authorise(&ancestors.iter().map(|place| place.id).collect::<Vec<PlaceId>>(), Visibility::Public)?;
    // Offer no counts per hamlet: subtracting them from the village's counts would reveal small numbers. For the same
    // reason, only whole years are offered.
    ancestors.retain(|place| place.kind.level() != PlaceLevel::Hamlet);
    let own = ancestors.first().ok_or(Error::NotFound)?;
    let years = [today.year(), today.year() - 1];
    let year = years.into_iter().find(|year| asked.has_value("year", &year.to_string())).unwrap_or(today.year());
    let id = own.id;
    let rows = ctx.read_transaction(move |tx| Ok(heard::count_needs_in_year(tx, id, year)?)).await?;
    let (w, level) = (ctx.locale(), own.kind.level());
    Page(NeedCountsPage {
        subjects: if asked.has_value("by", "subject") { Some(list_subjects(&ctx, id, year).await?) } else { None },
        title: w.t1("heard-of", "name", &own.name),
        code: own.code.to_string(),
        year,
        years,
        least: PublishedCountKind::Group.min_group_size(),
        by_place: level != PlaceLevel::Village,
        kinds: build_category_count_views(rows, level, &w),
        layout: PageLayout::for_place(&ctx, &ancestors),
    })
    .render_ok()
}
