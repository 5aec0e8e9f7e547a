//! The search box and the chips above a list or a gallery.

use super::address::Address;
use super::head::{Fold, Link};
use crate::FormState;
use app::Locale;
use askama::Template;

const SEARCH_TEXT_CHARS_MAX: usize = 40;

/// Reads the query field `q`.
pub fn parse_search_words(asked: &FormState) -> String {
    asked.value("q").trim().chars().filter(|c| !c.is_control()).take(SEARCH_TEXT_CHARS_MAX).collect()
}

/// The form in which a search and a row are compared. Spellings fold as in the site's search.
pub fn fold_for_search(text: &str) -> String {
    civic::spelling::fold_spelling(&table::plain(text))
}

#[derive(Clone, Debug)]
pub enum Chip {
    /// Leads to another list or view.
    Link { link: Link, is_current: bool },
    /// Leads to a list of this many rows.
    Counted(Link, usize),
    /// A filter that is set. Its link lifts it.
    Set(Link),
    /// A filter that is not set, with its choices. Crawlers skip them, because the list has all their rows.
    Filter(Fold),
    /// Leads to one of several other lists, such as those of the places below.
    Choices(Fold),
}

#[derive(Clone, Debug, Template)]
#[template(path = "pattern/finder.html")]
pub struct Finder {
    /// Where the search box sends to, and what it searches.
    search: Option<(Address, String)>,
    pub chips: Vec<Chip>,
    search_label: String,
    lift_label: String,
}

impl Finder {
    pub fn new(chips: Vec<Chip>, w: &Locale) -> Self {
        Self { search: None, chips, search_label: w.t("finder-search"), lift_label: w.t("finder-lift") }
    }

    #[must_use]
    pub fn with_search(self, here: &Address, hint: String) -> Self {
        Self { search: Some((here.clone(), hint)), ..self }
    }

    /// Adds the chip of the query field `field`. `choices` are its values with their labels.
    pub fn add_filter(&mut self, here: &Address, field: &str, label: String, choices: Vec<(String, String)>) {
        let link_to = |value: &str, text: String| Link::new(here.with(field, value).href(), text);

        self.chips.push(match choices.iter().find(|(value, _)| value == here.value(field)) {
            Some((_, text)) => Chip::Set(link_to("", text.clone())),
            None => Chip::Filter(Fold {
                label,
                links: choices.into_iter().map(|(value, text)| link_to(&value, text)).collect(),
            }),
        });
    }
}
