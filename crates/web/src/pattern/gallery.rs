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
