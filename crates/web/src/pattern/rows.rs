//! The rows and small tables inside a page. Templates call them through `pattern/rows.html`.

use crate::PageLayout;
use askama::Template;
use std::fmt::Display;

#[derive(Template)]
#[template(path = "pattern/row_parts.html", block = "row")]
pub struct Row {
    title: String,
    note: String,
    href: String,
}

impl Row {
    /// `note` and `href` may be empty.
    pub fn new(title: impl Display, note: impl Display, href: impl Display) -> Self {
        Self { title: title.to_string(), note: note.to_string(), href: href.to_string() }
    }
}

/// A table with a name and figures in each row. It prints its own beginning.
#[derive(Template)]
#[template(path = "pattern/row_parts.html", block = "ledger")]
pub struct Ledger {
    caption: String,
    is_caption_hidden: bool,
    is_elder: bool,
    /// The first stands over the names.
    headings: Vec<String>,
}

impl Ledger {
    pub fn new(layout: &PageLayout, caption: impl Display) -> Self {
        Self { caption: caption.to_string(), is_caption_hidden: false, is_elder: layout.elder, headings: Vec::new() }
    }

    /// For a table under a title that says the same.
    #[must_use]
    pub fn untitled(self) -> Self {
        Self { is_caption_hidden: true, ..self }
    }

    #[must_use]
    pub fn headings(mut self, headings: impl IntoIterator<Item = impl Display>) -> Self {
        self.headings.extend(headings.into_iter().map(|heading| heading.to_string()));
        self
    }

    /// Whether a phone shows each row as a block.
    const fn is_too_wide(&self) -> bool {
        self.headings.len() > if self.is_elder { 2 } else { 3 }
    }

    pub fn row(&self, name: impl Display) -> LedgerRow<'_> {
        LedgerRow { ledger: self, name: name.to_string(), note: String::new(), is_sum: false, cells: Vec::new() }
    }

    pub fn sum(&self, name: impl Display) -> LedgerRow<'_> {
        LedgerRow { is_sum: true, ..self.row(name) }
    }
}

#[derive(Template)]
#[template(path = "pattern/row_parts.html", block = "ledger_row")]
pub struct LedgerRow<'a> {
    ledger: &'a Ledger,
    name: String,
    note: String,
    is_sum: bool,
    cells: Vec<String>,
}

impl LedgerRow<'_> {
    #[must_use]
    pub fn note(self, note: impl Display) -> Self {
        Self { note: note.to_string(), ..self }
    }

    #[must_use]
    pub fn cell(self, figure: impl Display) -> Self {
        self.cells([figure])
    }

    #[must_use]
    pub fn cells(mut self, figures: impl IntoIterator<Item = impl Display>) -> Self {
        self.cells.extend(figures.into_iter().map(|figure| figure.to_string()));
        self
    }
}
