//! A gallery: the result first, and the earlier picture small in a corner.

use super::head::{Link, Tag};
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

#[derive(Clone, Debug)]
struct PageLink {
    link: Link,
    is_current: bool,
}

/// The foot of a list: its total, and the links to its other pages.
#[derive(Clone, Debug, Template)]
#[template(path = "pattern/pager.html")]
pub struct Pager {
    total: String,
    pages: Vec<PageLink>,
    next: Option<Link>,
    label: String,
}

impl Pager {
    /// How many pages are offered on each side of the current one.
    const REACH: u32 = 2;

    /// Reads the query field `page`, which counts from 1.
    pub fn parse_page(text: &str) -> u32 {
        text.parse().ok().filter(|page| (1..=100_000).contains(page)).unwrap_or(1)
    }

    /// Numbered pages, for a list that is loaded whole. The first page is always offered.
    pub fn new(href: &str, current: u32, page_count: u32, total: String, w: &Locale) -> Self {
        let href_of = |page: u32| format!("{href}{}page={page}", if href.contains('?') { '&' } else { '?' });
        let near = current.saturating_sub(Self::REACH).max(2)..=page_count.min(current + Self::REACH);
        let first = (page_count > 1 || current > 1).then_some(1);

        let pages = first
            .into_iter()
            .chain(near)
            .map(|page| PageLink { link: Link::new(href_of(page), page.to_string()), is_current: page == current });
        Self {
            pages: pages.collect(),
            ..Self::by_key(None, (current < page_count).then(|| href_of(current + 1)), total, w)
        }
    }

    /// For a list that grows with the years. It goes on from the key of its last row, so a late page costs no more than the first.
    pub fn by_key(first: Option<String>, next: Option<String>, total: String, w: &Locale) -> Self {
        Self {
            total,
            pages: first
                .into_iter()
                .map(|href| PageLink { link: Link::new(href, w.t("pager-first")), is_current: false })
                .collect(),
            next: next.map(|href| Link::new(href, w.t("pager-next"))),
            label: w.t("pager-label"),
        }
    }
}
