//! 身边的变化: the gallery of a place's finished matters. Failures stand in it too (limit AF12).

use super::gallery_page::{CARDS_PER_PAGE, Feature, GalleryPage, GalleryQuery, GalleryView, list_view_chips};
use app::list_limits::truncate_to_page;
use app::{Error, Locale, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::lifecycle::result::{MatterResult, Outcome};
use civic::people::place::{Place, PlaceCode, PlaceLevel};
use civic::people::standing::{Action, Visibility};
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::lifecycle::matter::PlaceListScope;
use store::lifecycle::result::{self, ResultFilter, ResultKey};
use store::people::place;
use web::parts::photo_pair::load_photo_pairs;
use web::parts::result::{build_diptych, list_key_figures, load_cards, name_place, shorten_line};
use web::pattern::{Address, Card, Chip, Fold, Gallery, GallerySize, Head, Link, Pager};
use web::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route};

const CHILD_PLACES_MAX: u32 = 200;

pub(super) fn routes() -> Vec<Route> {
    vec![Route::get("/p/{code}/results", Action::ReadPublic, MenuEntry::Cases, show_results).with_page_caching()]
}

struct LoadedResults {
    ancestors: Vec<Place>,
    children: Vec<Place>,
    /// Both counts ignore the filter of the outcome.
    done: i64,
    failed: i64,
    cards: Vec<Card>,
    next_key: Option<String>,
    feature: Option<Feature>,
}

/// The latest cases with both pictures take turns by day, so that no village is singled out (limit AF7).
fn load_feature(tx: &mut Tx<'_>, filter: &ResultFilter, w: &Locale, today: Day) -> Result<Option<Feature>> {
    let with_case = ResultFilter { outcome: Some(Outcome::Done), has_case: true, ..filter.clone() };
    let results = result::list(tx, &with_case, CARDS_PER_PAGE)?;
    let matters: Vec<Matter> = results.iter().map(|result| result.matter.clone()).collect();
    let pairs = load_photo_pairs(tx, &matters)?;

    let undisputed = results.iter().filter(|result| result.matter.status.caveat.is_none());
    let features = undisputed.filter_map(|result| {
        let case = result.case.as_ref()?;
        let pair = pairs
            .iter()
            .find(|pair| pair.matter == result.matter.id && pair.before_src().and(pair.after_src()).is_some())?;

        Some(Feature {
            photos: build_diptych(pair, &case.title, w),
            facts: vec![w.t("results-feature"), name_place(result, w)],
            link: Link::new(format!("/cases/{}", case.id), &case.title),
            line: shorten_line(&case.result),
            figures: list_key_figures(result, w),
        })
    });

    let features: Vec<Feature> = features.collect();
    let day_number =
        usize::try_from(civic::programme::annual_report::first_day_of_year(today).days_until(today)).unwrap_or(0);
    let turn = day_number.checked_rem(features.len());
    Ok(turn.and_then(|turn| features.into_iter().nth(turn)))
}

fn format_key(last: &MatterResult) -> String {
    format!("{}_{}", last.ended_on, last.number())
}

fn parse_key(text: &str) -> Option<ResultKey> {
    let (day, number) = text.split_once('_')?;
    Some(ResultKey { ended_on: Day::parse(day)?, number: PublicNumber::parse(number).ok()? })
}

fn describe_period(period: Option<(Day, Day)>, w: &Locale) -> Option<String> {
    let (from, until) = period?;
    let is_whole_year = Day::new(from.year(), 1, 1) == Some(from) && Day::new(from.year(), 12, 31) == Some(until);
    Some(if is_whole_year {
        w.t1("results-year", "year", from.year().to_string())
    } else {
        w.format_month_range(&from, &until)
    })
}

async fn show_results(ctx: RequestContext, Path(code): Path<String>, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = PlaceCode::parse(&code).ok_or(Error::NotFound)?;
    let query = GalleryQuery::parse(&asked);
    let period =
        Day::parse(asked.value("from")).zip(Day::parse(asked.value("until"))).filter(|(from, until)| from <= until);
    let outcome = Outcome::parse(asked.value("outcome"));
    let after = parse_key(asked.value("after"));
    let is_first_page = after.is_none();
    let is_first_view =
        is_first_page && query.words.is_empty() && query.category.is_none() && outcome != Some(Outcome::Failed);

    let today = ctx.today;
    let w = ctx.locale();
    let loaded = {
        let w = w.clone();
        let query = query.clone();
        ctx.read_transaction(move |tx| {
            let (own, ancestors) = place::get_place_and_ancestors(tx, code, today)?;
            let has_children = own.kind.level() <= PlaceLevel::Township;
            let filter = ResultFilter {
                period,
                category: query.category,
                words: query.words.clone(),
                ..ResultFilter::new(PlaceListScope::from_ancestors(&ancestors))
            };
            let with_outcome = |outcome| ResultFilter { outcome, ..filter.clone() };

            let mut ids = result::list_ids(tx, &with_outcome(outcome), after.as_ref(), CARDS_PER_PAGE + 1)?;
            let has_more = truncate_to_page(&mut ids, CARDS_PER_PAGE);
            let results = result::load_by_ids(tx, &ids)?;

            Ok(LoadedResults {
                children: if has_children {
                    place::list_children(tx, own.id, today, "", CHILD_PLACES_MAX)?
                } else {
                    Vec::new()
                },
                done: result::count(tx, &with_outcome(Some(Outcome::Done)))?,
                failed: result::count(tx, &with_outcome(Some(Outcome::Failed)))?,
                next_key: results.last().filter(|_| has_more).map(format_key),
                cards: load_cards(tx, &results, &w, today)?,
                feature: if is_first_view && !results.is_empty() {
                    load_feature(tx, &filter, &w, today)?
                } else {
                    None
                },
                ancestors,
            })
        })
        .await?
    };
    let own = loaded.ancestors.first().ok_or(Error::NotFound)?;

    let path_of = |place: &Place| format!("/p/{}/results", place.code);
    let [from, until] = period.map_or_else(Default::default, |(from, until)| [from.to_string(), until.to_string()]);
    let here = Address::new(path_of(own)).with("from", &from).with("until", &until);
    let here = query.add_to(&here).with("outcome", outcome.map(StrEnum::as_str).unwrap_or_default());
    let link_to = |place: &Place| Link::new(here.with_path(path_of(place)).href(), &place.name);

    let (total, view) = match outcome {
        None => (loaded.done + loaded.failed, Some(GalleryView::Results)),
        Some(Outcome::Done) => (loaded.done, None),
        Some(Outcome::Failed) => (loaded.failed, Some(GalleryView::Failures)),
    };
    let counts = [
        Some(w.t1("results-done-count", "n", loaded.done)),
        (loaded.failed > 0).then(|| w.t1("results-failed-count", "n", loaded.failed)),
    ];
    let places = Fold {
        label: w.t(if own.kind.level() == PlaceLevel::County { "results-townships" } else { "results-villages" }),
        links: loaded.children.iter().map(link_to).collect(),
    };
    let next = loaded.next_key.map(|key| here.with("after", &key).href());
    let is_filtered = period.is_some() || !is_first_view;

    let mut finder = GalleryQuery::build_finder(&here, list_view_chips(own, Some(&here), view, &w), &w);
    finder.chips.push(Chip::Choices(places));

    Page(GalleryPage {
        layout: PageLayout::for_place(&ctx, &loaded.ancestors).with_office_style(),
        head: Head {
            is_display: true,
            crumbs: loaded.ancestors.iter().skip(1).rev().map(link_to).collect(),
            location: Some(own.name.clone()),
            facts: describe_period(period, &w).into_iter().chain(counts.into_iter().flatten()).collect(),
            ..Head::new(w.t("results-title"))
        },
        feature: loaded.feature,
        finder,
        gallery: Gallery::new(loaded.cards, GallerySize::Large, &w),
        empty_text: w.t(if is_filtered { "cases-none" } else { "results-none" }),
        pager: Pager::by_key((!is_first_page).then(|| here.href()), next, w.t1("results-total", "n", total), &w),
    })
    .render_ok()
}
