//! Short rows with a day or a stamp beside them, and the page that shows all rows of a board's part.

use super::head::{Head, Link};
use super::pager::Pager;
use crate::{FormState, ListItemLinkView, PageLayout};
use app::{Locale, Result};
use askama::Template;
use civic::time::Day;

/// A multiple of the cards that stand in one row of a gallery.
const ROWS_PER_PAGE: usize = 12;

#[derive(Clone, Debug)]
pub enum LeafletFace {
    Plain,
    Day { day: Day, month: String },
    Stamp(String),
}

impl LeafletFace {
    pub fn for_day(day: Day, w: &Locale) -> Self {
        Self::Day { day, month: w.t1("place-month", "n", i64::from(day.month())) }
    }
}

#[derive(Clone, Debug)]
pub struct Leaflet {
    pub href: String,
    pub title: String,
    pub face: LeafletFace,
    /// Lines of short facts. Empty facts are left out.
    lines: Vec<Vec<String>>,
}

impl Leaflet {
    pub const fn new(href: String, title: String, face: LeafletFace) -> Self {
        Self { href, title, face, lines: Vec::new() }
    }

    #[must_use]
    pub fn with_line(mut self, facts: impl IntoIterator<Item = String>) -> Self {
        let facts: Vec<_> = facts.into_iter().filter(|fact| !fact.is_empty()).collect();
        self.lines.extend((!facts.is_empty()).then_some(facts));
        self
    }
}

impl From<ListItemLinkView> for Leaflet {
    fn from(item: ListItemLinkView) -> Self {
        Self::new(item.href, item.name, LeafletFace::Plain).with_line([item.text])
    }
}

#[derive(Clone, Debug, Template)]
#[template(path = "pattern/leaflets.html")]
pub struct Leaflets {
    pub rows: Vec<Leaflet>,
}

/// One of the lists behind a board. Its address is the board's, with the query field `list`.
#[derive(Clone, Debug)]
pub struct WholeList {
    board: Link,
    href: String,
    title: String,
    page: u32,
}

#[derive(Template)]
#[template(path = "pattern/whole_list.html")]
pub struct WholeListPage {
    layout: PageLayout,
    head: Head,
    html: String,
    pager: Option<Pager>,
    /// The next page of a list that goes by a cursor.
    next: Option<String>,
}

impl WholeList {
    pub fn format_href(board: &str, list: &str) -> String {
        format!("{board}?list={list}")
    }

    pub fn new(board: Link, list: &str, title: String, asked: &FormState) -> Self {
        Self { href: Self::format_href(&board.href, list), board, title, page: Pager::parse_page(asked.value("page")) }
    }

    /// Takes the rows of the page that was asked for.
    pub fn take_page<T>(&self, rows: impl IntoIterator<Item = T>) -> Vec<T> {
        let pages_before = usize::try_from(self.page - 1).unwrap_or_default();
        rows.into_iter().skip(pages_before * ROWS_PER_PAGE).take(ROWS_PER_PAGE).collect()
    }

    /// `body` shows the rows of `take_page`, out of `total`.
    pub fn into_page(self, layout: PageLayout, body: &impl Template, total: usize) -> Result<WholeListPage> {
        let page_count = u32::try_from(total.div_ceil(ROWS_PER_PAGE)).unwrap_or(u32::MAX);
        let pager =
            Pager::new(&self.href, self.page, page_count, layout.w.t1("whole-list-total", "n", total), &layout.w);

        Ok(WholeListPage { pager: Some(pager), ..self.into_cursor_page(layout, body, None)? })
    }

    pub fn into_leaflets_page(self, layout: PageLayout, rows: Vec<Leaflet>) -> Result<WholeListPage> {
        let total = rows.len();
        let body = Leaflets { rows: self.take_page(rows) };

        self.into_page(layout, &body, total)
    }

    pub fn into_cursor_page(
        self,
        layout: PageLayout,
        body: &impl Template,
        next: Option<String>,
    ) -> Result<WholeListPage> {
        let head = Head { crumbs: vec![self.board], ..Head::new(self.title) };
        Ok(WholeListPage { layout: layout.with_office_style(), head, html: body.render()?, pager: None, next })
    }
}
