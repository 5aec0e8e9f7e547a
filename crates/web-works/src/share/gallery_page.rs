//! The one page of the galleries of results, cases and brands.

use app::Locale;
use askama::Template;
use civic::lifecycle::matter::Category;
use civic::people::place::Place;
use civic::token::StrEnum;
use web::pattern::{Diptych, Figure, Fold, Gallery, Head, Link, Pager};
use web::{FormState, PageLayout};

/// One statement of each kind loads this many results and photos.
pub const CARDS_PER_PAGE: u32 = 12;
const SEARCH_TEXT_CHARS_MAX: usize = 40;

/// A gallery's address with its query fields, from which the chips derive theirs.
#[derive(Clone, Debug)]
pub struct GalleryAddress {
    path: String,
    fields: Vec<(&'static str, String)>,
}

impl GalleryAddress {
    pub fn new(path: impl Into<String>) -> Self {
        Self { path: path.into(), fields: Vec::new() }
    }

    /// An empty value removes the field.
    #[must_use]
    pub fn with(&self, name: &'static str, value: &str) -> Self {
        let others = self.fields.iter().filter(|(other, _)| *other != name).cloned();
        let own = (!value.is_empty()).then(|| (name, value.to_owned()));
        Self { path: self.path.clone(), fields: others.chain(own).collect() }
    }

    #[must_use]
    pub fn with_path(&self, path: String) -> Self {
        Self { path, fields: self.fields.clone() }
    }

    fn words(&self) -> &str {
        self.fields.iter().find(|(name, _)| *name == "q").map_or("", |(_, words)| words)
    }

    pub fn href(&self) -> String {
        let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(&self.fields).finish();
        if query.is_empty() { self.path.clone() } else { format!("{}?{query}", self.path) }
    }
}

/// The query fields that results and cases share.
#[derive(Clone, Debug)]
pub struct GalleryQuery {
    pub words: String,
    pub category: Option<Category>,
}

impl GalleryQuery {
    pub fn parse(asked: &FormState) -> Self {
        Self {
            words: asked.value("q").trim().chars().filter(|c| !c.is_control()).take(SEARCH_TEXT_CHARS_MAX).collect(),
            category: Category::parse(asked.value("category")),
        }
    }

    pub fn add_to(&self, address: &GalleryAddress) -> GalleryAddress {
        address.with("q", &self.words).with("category", self.category.map(StrEnum::as_str).unwrap_or_default())
    }

    /// The fold is named after the chosen category.
    pub fn build_category_fold(&self, here: &GalleryAddress, w: &Locale) -> Fold {
        let any = self.category.map(|_| Link::new(here.with("category", "").href(), w.t("cases-any")));
        let each = Category::ALL
            .iter()
            .map(|category| Link::new(here.with("category", category.as_str()).href(), w.enum_label(*category)));

        Fold {
            label: self.category.map_or_else(|| w.t("cases-category"), |category| w.enum_label(category)),
            links: any.into_iter().chain(each).collect(),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GalleryView {
    Results,
    Failures,
    Cases,
    Brands,
}

pub struct Chip {
    pub link: Link,
    pub is_set: bool,
}

/// The chips that lead from one gallery of a place to the others. `results` keeps the filters of the gallery of results.
pub fn list_view_chips(
    place: &Place,
    results: Option<&GalleryAddress>,
    current: Option<GalleryView>,
    w: &Locale,
) -> Vec<Chip> {
    let results = results.cloned().unwrap_or_else(|| GalleryAddress::new(format!("/p/{}/results", place.code)));
    let views = [
        (GalleryView::Results, results.with("outcome", "").href(), "cases-any"),
        (GalleryView::Failures, results.with("outcome", "failed").href(), "results-failures"),
        (GalleryView::Cases, format!("/cases?at={}", place.code), "results-cases"),
        (GalleryView::Brands, format!("/brands?at={}", place.code), "brands-title"),
    ];

    views
        .into_iter()
        .map(|(view, href, key)| Chip { link: Link::new(href, w.t(key)), is_set: current == Some(view) })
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
    /// The address that a search narrows.
    pub search: Option<GalleryAddress>,
    pub chips: Vec<Chip>,
    pub filters: Vec<Fold>,
    pub gallery: Gallery,
    pub empty_text: String,
    pub pager: Pager,
}
