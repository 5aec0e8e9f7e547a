//! The gallery of published cases, and its export.

use super::gallery_page::{CARDS_PER_PAGE, GalleryPage, GalleryQuery, GalleryView, list_view_chips};
use app::list_limits::{to_length, truncate_to_page};
use app::{Error, Locale, Result};
use axum::response::Response;
use civic::id::{CaseId, MatterId};
use civic::people::place::{Place, PlaceCode};
use civic::people::standing::Visibility;
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::lifecycle::matter::{self, PlaceListScope};
use store::lifecycle::result;
use store::people::place;
use store::share::case::{self, ListedCaseStudy};
use web::parts::photo_pair::load_photo_pairs;
use web::parts::result::{build_card, build_face, shorten_line};
use web::pattern::{Address, Card, Fold, Gallery, GallerySize, Head, Link, Pager};
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, export_list, query_row_limit};

const EXPORT_HEADINGS: [&str; 6] =
    ["list-number", "list-title", "list-place", "heading-case-result", "heading-case-failed", "heading-case-contact"];

struct LoadedCases {
    ancestors: Vec<Place>,
    total: i64,
    rows: Vec<ListedCaseStudy>,
    cards: Vec<Card>,
}

fn load_case_cards(tx: &mut Tx<'_>, rows: &[ListedCaseStudy], w: &Locale, today: Day) -> Result<Vec<Card>> {
    let ids: Vec<MatterId> = rows.iter().map(|row| row.case.matter).collect();
    let results = result::load_by_ids(tx, &ids)?;
    let matters = matter::list_by_ids(tx, &ids)?;
    let pairs = load_photo_pairs(tx, &matters)?;

    let build = |row: &ListedCaseStudy| {
        let id = row.case.matter;
        let story = &row.case.story;
        let photos = pairs.iter().find(|pair| pair.matter == id);
        let title = matters.iter().find(|matter| matter.id == id).and_then(|matter| matter.title.as_deref());

        // A matter can be open again after its case was written.
        let own = Card {
            href: format!("/cases/{}", row.case.id),
            title: story.title.clone(),
            face: build_face(title.unwrap_or(&story.title), photos, false, w),
            tag: None,
            line: Some(shorten_line(&story.result)),
            facts: vec![row.place_name.clone()],
        };
        results.iter().find(|result| result.matter.id == id).map_or(own, |result| build_card(result, photos, w, today))
    };
    Ok(rows.iter().map(build).collect())
}

fn find_scope(ancestors: &[Place]) -> PlaceListScope {
    match PlaceListScope::from_ancestors(ancestors) {
        PlaceListScope::Near(hamlet, _) => PlaceListScope::Village(hamlet),
        within => within,
    }
}

pub(super) async fn list_case_studies(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let query = GalleryQuery::parse(&asked);
    let code = PlaceCode::parse(asked.value("at"));
    let before = CaseId::parse(asked.value("before"));
    let file = ExportFormat::from_query(&asked);

    let today = ctx.today;
    let w = ctx.locale();
    let LoadedCases { ancestors, total, mut rows, cards } = {
        let w = w.clone();
        let query = query.clone();
        ctx.read_transaction(move |tx| {
            let ancestors = match code {
                Some(code) => place::get_with_ancestors_by_code(tx, code, today)?,
                None => vec![place::get_root(tx)?],
            };
            let category = query.category.map(StrEnum::as_str);
            let within = find_scope(&ancestors);
            let total = case::count_published_case_studies(tx, within, category, &query.words)?;

            let rows_max = query_row_limit(file, CARDS_PER_PAGE);
            let rows = case::search_published_case_studies(tx, within, category, &query.words, before, rows_max)?;
            let shown = rows.chunks(to_length(CARDS_PER_PAGE)).next().filter(|_| file.is_none()).unwrap_or_default();
            let cards = load_case_cards(tx, shown, &w, today)?;
            Ok(LoadedCases { ancestors, total, rows, cards })
        })
        .await?
    };

    if let Some(file) = file {
        let rows = rows.into_iter().map(|row| {
            let story = row.case.story;
            [row.number, story.title, row.place_name, story.result, story.failed, story.contact]
        });
        return export_list(&w, file, "cases", EXPORT_HEADINGS, rows).await;
    }

    let own = ancestors.first().ok_or(Error::NotFound)?;
    let here = query.add_to(&Address::new("/cases").with("at", own.code));
    let exports = [("xlsx", "list-xlsx"), ("csv", "list-csv")]
        .map(|(kind, key)| Link::new(here.with("as", kind).href(), w.t(key)));
    let link_to = |place: &Place| Link::new(here.with("at", place.code).href(), &place.name);

    let has_more = truncate_to_page(&mut rows, CARDS_PER_PAGE);
    let next = rows.last().filter(|_| has_more).map(|last| here.with("before", last.case.id).href());

    Page(GalleryPage {
        layout: PageLayout::for_place(&ctx, &ancestors).with_office_style(),
        head: Head {
            is_display: true,
            crumbs: ancestors.iter().skip(1).rev().map(link_to).collect(),
            location: Some(own.name.clone()),
            facts: vec![w.t("cases-intro")],
            folds: Vec::from_iter((total > 0).then(|| Fold { label: w.t("list-files"), links: exports.to_vec() })),
            ..Head::new(w.t("cases-title"))
        },
        feature: None,
        finder: GalleryQuery::build_finder(&here, list_view_chips(own, None, Some(GalleryView::Cases), &w), &w),
        gallery: Gallery::new(cards, GallerySize::Large, &w),
        empty_text: w.t("cases-none"),
        pager: Pager::by_key(before.map(|_| here.href()), next, w.t1("cases-total", "n", total), &w),
    })
    .render_ok()
}
