//! A gallery: the result first, and the earlier picture small in a corner.

use super::head::Tag;
use app::Locale;
use askama::Template;

#[derive(Clone, Debug)]
pub enum CardFace {
    Photo {
        src: String,
        /// The picture in the corner.
        before: Option<String>,
    },
    /// Without a photograph: public words, and what they are.
    Words { quote: String, caption: String, is_unmade: bool },
}

#[derive(Clone, Debug)]
pub struct Card {
    pub href: String,
    pub title: String,
    pub face: CardFace,
    pub tag: Option<Tag>,
    /// One sentence under the title.
    pub line: Option<String>,
    pub facts: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GallerySize {
    Large,
    /// Two in a row on a phone, four on a desk.
    Small,
}

#[derive(Clone, Debug, Template)]
#[template(path = "pattern/gallery.html")]
pub struct Gallery {
    cards: Vec<Card>,
    is_small: bool,
    before_label: String,
}

impl Gallery {
    pub fn new(cards: Vec<Card>, size: GallerySize, w: &Locale) -> Self {
        Self { cards, is_small: size == GallerySize::Small, before_label: w.t("gallery-before") }
    }

    pub const fn is_empty(&self) -> bool {
        self.cards.is_empty()
    }
}

/// The pictures before and after, side by side. One of them can be missing.
#[derive(Clone, Debug, Template)]
#[template(path = "pattern/diptych.html")]
pub struct Diptych {
    pub before: Option<String>,
    pub after: Option<String>,
    /// What the pictures show.
    pub subject: String,
    pub before_label: String,
    pub after_label: String,
}

/// The foot of a list: its total, and its pages around the current one.
#[derive(Clone, Debug, Template)]
#[template(path = "pattern/pager.html")]
pub struct Pager {
    total: String,
    /// The address of the list, ready for a further query field.
    base: String,
    current: u32,
    last: u32,
    label: String,
    next_label: String,
}

impl Pager {
    /// How many pages are offered on each side of the current one.
    const REACH: u32 = 2;

    /// Reads the query field `page`, which counts from 1.
    pub fn parse_page(text: &str) -> u32 {
        text.parse().ok().filter(|page| (1..=100_000).contains(page)).unwrap_or(1)
    }

    pub fn new(href: &str, current: u32, page_count: u32, total: String, w: &Locale) -> Self {
        let base = format!("{href}{}", if href.contains('?') { '&' } else { '?' });
        Self { total, base, current, last: page_count, label: w.t("pager-label"), next_label: w.t("pager-next") }
    }

    /// Always with the first page, as the way back from a page that does not exist.
    fn list_pages(&self) -> Vec<u32> {
        let near = self.current.saturating_sub(Self::REACH).max(2)..=self.last.min(self.current + Self::REACH);
        std::iter::once(1).chain(near).collect()
    }
}
