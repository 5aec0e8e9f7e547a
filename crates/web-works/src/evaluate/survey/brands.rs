//! 一镇一品牌、一村一特色 on the pages of places. They stand in code order or take turns, so that no page ranks them (limit AF7).

use crate::share::gallery_page::{CARDS_PER_PAGE, GalleryPage, GalleryView, list_view_chips};
use app::list_limits::to_length;
use app::{Error, Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::lifecycle::matter::Matter;
use civic::people::place::{Place, PlaceLevel};
use civic::people::standing::Visibility;
use civic::time::Day;
use store::Tx;
use store::evaluate::survey;
use store::evaluate::survey::Brand;
use surveys::survey::SurveyTemplate;
use web::parts::photo_pair::PhotoPair;
use web::parts::place::read_at_requested_place;
use web::parts::result::load_brand_cards;
use web::pattern::{Address, Finder, Gallery, GallerySize, Head, Pager};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext};

/// How many brands and how many features a place's page shows.
const SHOWN_MAX: [usize; 2] = [3, 3];

#[derive(Template)]
#[template(path = "evaluate/survey/brands.html")]
struct BrandsSection {
    w: Locale,
    /// Each with its picture.
    brands: Vec<(ListItemLinkView, Option<String>)>,
    links: Vec<(String, String)>,
    is_region: bool,
}

fn build_link(one: &Brand, w: &Locale) -> ListItemLinkView {
    ListItemLinkView {
        href: format!("/surveys/{}?entry={}", one.survey, one.place_code),
        name: w.t2("survey-labelled", "label", &one.place_name, "text", &one.name),
        text: w.t(if one.is_village { "brands-villages" } else { "brands-townships" }),
    }
}

/// The brands that a place's page shows today, and its running selection.
pub struct PlaceBrands {
    shown: Vec<Brand>,
    /// A brand's picture is a public photo of its first matter.
    pub matters: Vec<Matter>,
    links: Vec<(String, String)>,
    is_region: bool,
}

impl PlaceBrands {
    /// `pairs` holds the photos of `self.matters`.
    pub fn render_html(self, pairs: &[PhotoPair], w: &Locale) -> Result<String> {
        let find_picture = |one: &Brand| {
            Some(pairs.iter().find(|pair| one.evidence.first() == Some(&pair.matter))?.newest_src()?.to_owned())
        };
        let brands = self.shown.iter().map(|one| (build_link(one, w), find_picture(one))).collect();
        Ok(BrandsSection { w: w.clone(), brands, links: self.links, is_region: self.is_region }.render()?)
    }
}

pub fn load_place_brands(tx: &mut Tx<'_>, own: &Place, w: &Locale, today: Day) -> Result<PlaceBrands> {
    let (all, is_region) =
        (survey::list_brands(tx, own.id)?, matches!(own.kind.level(), PlaceLevel::County | PlaceLevel::Township));
    let (turn, mut shown) = (usize::try_from(own.valid_from.days_until(today)).unwrap_or(0), Vec::new());
    for (is_village, most) in [false, true].into_iter().zip(SHOWN_MAX) {
        let level: Vec<&Brand> = all.iter().filter(|one| one.is_village == is_village).collect();
        shown.extend(
            level.iter().enumerate().filter(|(at, _)| (at + turn * most) % level.len() < most).map(|(_, one)| *one),
        );
    }
    let matters = store::lifecycle::matter::list_by_ids(
        tx,
        &shown.iter().filter_map(|one| one.evidence.first().copied()).collect::<Vec<_>>(),
    )?;
    let rounds = if is_region { survey::list_by_template(tx, own.id, SurveyTemplate::Selection)? } else { Vec::new() };
    let running =
        rounds.into_iter().filter(|one| today <= one.objection_period().map_or(one.until, |it| it.until)).take(2);
    let mut links: Vec<_> = running
        .map(|one| (format!("/surveys/{}", one.id), w.t1("brands-running", "title", one.title.unwrap_or_default())))
        .collect();
    links.extend((is_region && !all.is_empty()).then(|| (format!("/brands?at={}", own.code), w.t("brands-all"))));
    Ok(PlaceBrands { shown: shown.into_iter().cloned().collect(), matters, links, is_region })
}

pub(super) async fn list_brands(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let page = Pager::parse_page(asked.value("page"));
    let w = ctx.locale();

    let reader = w.clone();
    let (ancestors, (total, cards)) = read_at_requested_place(&ctx, &asked, move |tx, own, _| {
        let brands = survey::list_brands(tx, own.id)?;
        let shown = brands.chunks(to_length(CARDS_PER_PAGE)).nth(to_length(page) - 1).unwrap_or_default();
        let total = u32::try_from(brands.len()).unwrap_or(u32::MAX);
        Ok((total, load_brand_cards(tx, shown, &reader)?))
    })
    .await?;
    let own = ancestors.first().ok_or(Error::NotFound)?;
    let here = Address::new("/brands").with("at", own.code);
    if page > total.div_ceil(CARDS_PER_PAGE).max(1) {
        return Ok(web::redirect_see_other(&here.href()));
    }

    Page(GalleryPage {
        layout: PageLayout::for_place(&ctx, &ancestors).with_office_style(),
        head: Head { is_display: true, facts: vec![w.t("brands-order")], ..Head::new(w.t("brands-title")) },
        feature: None,
        finder: Finder::new(list_view_chips(own, None, Some(GalleryView::Brands), &w), &w),
        gallery: Gallery::new(cards, GallerySize::Small, &w),
        empty_text: w.t("brands-none"),
        pager: Pager::new(
            &here.href(),
            page,
            total.div_ceil(CARDS_PER_PAGE),
            w.t1("brands-total", "n", i64::from(total)),
            &w,
        ),
    })
    .render_ok()
}
