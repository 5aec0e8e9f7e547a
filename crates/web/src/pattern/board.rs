//! A board: a band with a few figures, then parts of fixed length.

use super::head::{Head, Link};
use crate::PageLayout;
use app::Result;
use askama::Template;

#[derive(Clone, Debug, Default, Template)]
#[template(path = "pattern/figure.html")]
pub struct Figure {
    pub label: String,
    /// The number as it is shown.
    pub value: String,
    pub unit: String,
    /// The list behind the figure, or its definition.
    pub href: Option<String>,
    /// What the rows of the list at `href` add up to. `None` if `href` is no list.
    pub listed: Option<i64>,
    /// A second line, such as last year's figure.
    pub note: Option<String>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PartWidth {
    #[default]
    Whole,
    Half,
    Third,
    /// The whole width on a desk, and the side column on a wall.
    Results,
}

#[derive(Clone, Debug, Default)]
pub struct Part {
    id: &'static str,
    title: String,
    note: Option<String>,
    /// A note that leads to a list, with the number of its rows.
    counted_note: Option<(Link, i64)>,
    link: Option<Link>,
    listed: Option<i64>,
    /// The word for it among the links under the band.
    jump: Option<String>,
    width: PartWidth,
    html: String,
}

impl Part {
    pub fn new(id: &'static str, title: impl Into<String>, body: &impl Template) -> Result<Self> {
        Ok(Self { id, title: title.into(), html: body.render()?, ..Self::default() })
    }

    #[must_use]
    pub fn with_note(self, note: impl Into<String>) -> Self {
        Self { note: Some(note.into()), ..self }
    }

    #[must_use]
    pub fn with_counted_note(self, link: Link, listed: i64) -> Self {
        Self { counted_note: Some((link, listed)), ..self }
    }

    #[must_use]
    pub fn with_link(self, link: Link) -> Self {
        Self { link: Some(link), ..self }
    }

    /// A link whose text says how many rows its list has.
    #[must_use]
    pub fn with_counted_link(self, link: Link, listed: i64) -> Self {
        Self { link: Some(link), listed: Some(listed), ..self }
    }

    #[must_use]
    pub fn with_jump(self, word: impl Into<String>) -> Self {
        Self { jump: Some(word.into()), ..self }
    }

    #[must_use]
    pub fn with_width(self, width: PartWidth) -> Self {
        Self { width, ..self }
    }

    const fn class(&self) -> Option<&'static str> {
        match self.width {
            PartWidth::Whole => None,
            PartWidth::Half => Some("half"),
            PartWidth::Third => Some("third"),
            PartWidth::Results => Some("results"),
        }
    }
}

#[derive(Clone, Debug, Default, Template)]
#[template(path = "pattern/board.html")]
pub struct Board {
    pub head: Head,
    pub figures: Vec<Figure>,
    /// What a screen reader calls the links to the parts.
    pub jump_label: String,
    /// The caller leaves out a part that would be empty.
    pub parts: Vec<Part>,
}

impl Board {
    fn has_jumps(&self) -> bool {
        self.parts.iter().filter(|part| part.jump.is_some()).count() > 1
    }
}

/// A page that is one board. Its layout needs `with_office_style`.
#[derive(Template)]
#[template(path = "pattern/board_page.html")]
pub struct BoardPage {
    pub layout: PageLayout,
    pub board: Board,
}
