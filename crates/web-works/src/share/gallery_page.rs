//! The one page of the galleries of results, cases and brands.

use app::Locale;
use askama::Template;
use civic::lifecycle::matter::Category;
use civic::people::place::Place;
use civic::token::StrEnum;
use web::pattern::{Address, Chip, Diptych, Figure, Finder, Gallery, Head, Link, Pager, parse_search_words};
use web::{FormState, PageLayout};

/// One statement of each kind loads this many results and photos.
pub const CARDS_PER_PAGE: u32 = 12;

/// The query fields that results and cases share.
#[derive(Clone, Debug)]
pub struct GalleryQuery {
    pub words: String,
    pub category: Option<Category>,
}

impl GalleryQuery {
    pub fn parse(asked: &FormState) -> Self {
        Self { words: parse_search_words(asked), category: Category::parse(asked.value("category")) }
    }

    pub fn add_to(&self, address: &Address) -> Address {
        address.with("q", &self.words).with_token("category", self.category)
    }

    pub fn build_finder(here: &Address, views: Vec<Chip>, w: &Locale) -> Finder {
        let mut finder = Finder::new(views, w).with_search(here, w.t("results-search-hint"));
        finder.add_filter(here, "category", w.t("column-kind"), w.enum_select_options(Category::ALL));
        finder
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GalleryView {
    Results,
    Failures,
    Cases,
    Brands,
}

/// The chips that lead from one gallery of a place to the others. `results` keeps the filters of the gallery of results.
pub fn list_view_chips(
    place: &Place,
    results: Option<&Address>,
    current: Option<GalleryView>,
    w: &Locale,
) -> Vec<Chip> {
    let results = results.cloned().unwrap_or_else(|| Address::new(format!("/p/{}/results", place.code)));
    let views = [
        (GalleryView::Results, results.with("outcome", "").href(), "cases-any"),
        (GalleryView::Failures, results.with("outcome", "failed").href(), "results-failures"),
        (GalleryView::Cases, format!("/cases?at={}", place.code), "results-cases"),
        (GalleryView::Brands, format!("/brands?at={}", place.code), "brands-title"),
    ];

    views
        .into_iter()
        .map(|(view, href, key)| Chip::Link { link: Link::new(href, w.t(key)), is_current: current == Some(view) })
        .collect()
}

/// One case, large, above the gallery.
pub struct Feature {
    pub photos: Diptych,
    pub facts: Vec<String>,
    pub link: Link,
    pub line: String,
    pub figures: Vec<Figure>,
}

#[derive(Template)]
#[template(path = "share/gallery.html")]
pub struct GalleryPage {
    pub layout: PageLayout,
    pub head: Head,
    pub feature: Option<Feature>,
    pub finder: Finder,
    pub gallery: Gallery,
    pub empty_text: String,
    pub pager: Pager,
}
