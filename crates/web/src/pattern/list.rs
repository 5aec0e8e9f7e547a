//! A list: counted views, search, chips, a table and its total. The same columns give its file.

use super::address::Address;
use super::column::{Cell, Column};
use super::finder::{Chip, Finder};
use super::head::{Fold, Head, Link};
use super::list_query::{COUNTED_ROWS_MAX, FoundRows, Paging, RowCount, SEARCHED_ROWS_MAX};
use super::pager::Pager;
use super::register::{Register, ShownColumn};
use crate::export::{EXPORT_ROWS_MAX, export_whole_table};
use crate::{ExportFormat, Page, PageLayout, RequestContext};
use app::export::IntoCell;
use app::{Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::people::place::{Place, PlaceLevel, find_village};
use civic::token::StrEnum;
use paper::sheet::SheetCell;

/// More than any place has below it.
const CHILD_PLACES_MAX: u32 = 500;

struct ViewLink {
    value: String,
    link: Link,
    count: Option<String>,
    is_open: bool,
    /// Crawlers skip it.
    is_empty: bool,
}

struct ExportedColumn {
    heading: String,
    cells: Vec<SheetCell>,
}

pub struct List<R> {
    found: FoundRows<R>,
    pub page: ListFrame,
}

/// All of a list that does not depend on the type of its rows, so that it is compiled once.
pub struct ListFrame {
    ctx: RequestContext,
    w: Locale,
    here: Address,
    next: Option<Address>,
    pub head: Head,
    views: Vec<ViewLink>,
    pub finder: Finder,
    shown: Vec<ShownColumn>,
    exported: Vec<ExportedColumn>,
    /// The name of its file, in plain ASCII. `None` for a list that gives none.
    pub file_name: Option<String>,
    empty_text: String,
    /// Says what a search looks in, when it finds nothing.
    not_found_text: String,
    /// The first step, for an empty list.
    pub first_step: Option<Link>,
    /// What has just been done.
    pub note: Option<String>,
    pub html_above: String,
    pub html_below: String,
}

#[derive(Template)]
#[template(path = "pattern/list.html")]
pub struct ListPage {
    layout: PageLayout,
    frame: ListFrame,
    register: Option<Register>,
    total: RowCount,
    pager: Pager,
    is_search: bool,
    /// Says where a search stopped.
    limit_text: Option<String>,
}

/// The keys of a list's words.
#[derive(Clone, Copy, Debug)]
pub struct ListWords {
    /// What the search box looks for.
    pub search_hint: &'static str,
    pub empty: &'static str,
}

impl<R> List<R> {
    /// `here` has the list's filters, and neither its search nor its page.
    pub fn new(ctx: &RequestContext, head: Head, here: &Address, words: ListWords, found: FoundRows<R>) -> Self {
        let page = ListFrame::new(ctx, head, here.with("q", &found.query.words), words);
        Self { found, page }
    }

    pub fn rows(&self) -> &[R] {
        &self.found.rows
    }

    /// `continue_after` adds the query fields with which the list goes on after a row.
    pub fn set_cursor(&mut self, continue_after: impl FnOnce(&Address, &R) -> Address) {
        self.page.next = self.found.rows.last().map(|last| continue_after(&self.page.here, last));
    }

    /// `views` are the values of the query field with their labels, in the order in which they were counted.
    pub fn set_views(&mut self, field: &str, views: Vec<(String, String)>) {
        self.page.set_views(field, views, &self.found.view_counts);
    }

    /// Like `set_views`, where the views are the values of an enum. `None` stands for all of them.
    pub fn set_token_views<T: StrEnum>(&mut self, field: &str, views: &[Option<T>]) {
        let w = &self.page.w;
        let describe = |view: &Option<T>| match *view {
            Some(token) => (token.as_str().to_owned(), w.enum_label(token)),
            None => (String::new(), w.t("filter-all")),
        };
        self.set_views(field, views.iter().map(describe).collect());
    }

    pub fn add_column<C: Into<Cell>>(&mut self, column: Column, cell_of: impl Fn(&R) -> C) {
        let is_export = self.found.is_export();
        let mut cells = self.found.rows.iter().map(|row| cell_of(row).into());
        self.page.add_column(column, is_export, &mut cells);
    }

    /// Adds the column of what the reader can do with a row.
    pub fn add_buttons(&mut self, render: impl Fn(&R) -> askama::Result<String>) -> Result<()> {
        if !self.found.is_export() {
            let buttons = self.found.rows.iter().map(render).collect::<askama::Result<Vec<_>>>()?;
            self.page.add_column(Column::BUTTONS, false, &mut buttons.iter().map(|html| Cell::buttons(html)));
        }
        Ok(())
    }

    /// Answers with the file or the page, whichever was asked for.
    pub async fn respond(self, layout: PageLayout) -> Result<Response> {
        let found = self.found.map_rows(|_| Vec::new());
        match found.query.file {
            Some(format) => self.page.export(format, &found).await,
            None => Page(self.page.into_page(layout, &found)).render_ok(),
        }
    }

    pub fn into_page(self, layout: PageLayout) -> ListPage {
        self.page.into_page(layout, &self.found.map_rows(|_| Vec::new()))
    }
}

impl ListFrame {
    fn new(ctx: &RequestContext, head: Head, here: Address, words: ListWords) -> Self {
        let w = ctx.locale();
        Self {
            finder: Finder::new(Vec::new(), &w).with_search(&here, w.t(words.search_hint)),
            empty_text: w.t(words.empty),
            not_found_text: w.t1("list-not-found", "what", w.t(words.search_hint)),
            ctx: ctx.clone(),
            w,
            here,
            next: None,
            head,
            views: Vec::new(),
            shown: Vec::new(),
            exported: Vec::new(),
            file_name: None,
            first_step: None,
            note: None,
            html_above: String::new(),
            html_below: String::new(),
        }
    }

    fn set_views(&mut self, field: &str, views: Vec<(String, String)>, counts: &[RowCount]) {
        let format_count = |count: &RowCount| match count {
            RowCount::Exactly(n) => n.to_string(),
            RowCount::OverLimit => format!("{COUNTED_ROWS_MAX}+"),
        };
        let build = |(at, (value, label)): (usize, (String, String))| ViewLink {
            is_open: self.here.value(field) == value,
            link: Link::new(self.here.with(field, &value).href(), label),
            value,
            count: counts.get(at).map(format_count),
            is_empty: counts.get(at) == Some(&RowCount::Exactly(0)),
        };
        self.views = views.into_iter().enumerate().map(build).collect();
    }

    /// For a view that holds less than its usual label says.
    pub fn rename_view(&mut self, value: &str, label_key: &str) {
        if let Some(view) = self.views.iter_mut().find(|view| view.value == value) {
            view.link.text = self.w.t(label_key);
        }
    }

    fn add_column(&mut self, column: Column, is_export: bool, cells: &mut dyn Iterator<Item = Cell>) {
        if is_export {
            if let Some(key) = column.exported {
                let cells = cells.map(IntoCell::into_cell).collect();
                self.exported.push(ExportedColumn { heading: self.w.t(key), cells });
            }
        } else if let Some((placement, key)) = column.shown {
            let heading = if key.is_empty() { String::new() } else { self.w.t(key) };
            let cells = cells.map(|cell| cell.into_look(&self.w, self.ctx.today)).collect();
            self.shown.push(ShownColumn { placement, heading, cells });
        }
    }

    /// Forms stand under the list. One that was refused stands above it, where its errors are seen.
    pub fn place_form(&mut self, html: String, is_refused: bool) {
        if is_refused { self.html_above = html } else { self.html_below = html }
    }

    /// Adds the chip of a query field. `choices` are its values with their labels.
    pub fn add_filter(&mut self, field: &str, label_key: &str, choices: Vec<(String, String)>) {
        self.finder.add_filter(&self.here, field, self.w.t(label_key), choices);
    }

    /// Adds a chip whose `choices` set a query field that always has a value. The search and the filters stay.
    pub fn add_choices(&mut self, field: &str, label: String, choices: impl Iterator<Item = (String, String)>) {
        let links = choices.map(|(value, text)| Link::new(self.here.with(field, value).href(), text)).collect();
        self.finder.chips.push(Chip::Choices(Fold { label, links }));
    }

    /// Adds the chips that lead to the place above and to those below. `ancestors` begins with the list's place.
    pub async fn add_places(&mut self, ancestors: &[Place], move_to: fn(&Address, &Place) -> Address) -> Result<()> {
        let Some(own) = ancestors.first() else { return Ok(()) };
        let link_to = |place: &Place, text: &str| Link::new(move_to(&self.here, place).href(), text);
        self.finder.chips.extend(ancestors.get(1).map(|above| Chip::Set(link_to(above, &own.name))));

        let label_key = match own.kind.level() {
            PlaceLevel::County => "finder-townships",
            PlaceLevel::Township => "finder-villages",
            PlaceLevel::Village => "finder-hamlets",
            PlaceLevel::Hamlet => return Ok(()),
        };
        let id = own.id;
        let today = self.ctx.today;
        let read =
            move |tx: &mut store::Tx<'_>| Ok(store::people::place::list_children(tx, id, today, "", CHILD_PLACES_MAX)?);
        let below = self.ctx.read_transaction(read).await?;

        let links = below.iter().map(|place| link_to(place, &place.name)).collect();
        self.finder.chips.push(Chip::Choices(Fold { label: self.w.t(label_key), links }));
        Ok(())
    }

    /// Like `add_places`, for a list that shows a hamlet the rows of its whole village.
    pub async fn add_places_down_to_villages(
        &mut self,
        ancestors: &[Place],
        move_to: fn(&Address, &Place) -> Address,
    ) -> Result<()> {
        let hamlets = ancestors.iter().take_while(|place| place.kind.level() == PlaceLevel::Hamlet).count();
        let (_, from_village) = ancestors.split_at(hamlets);
        self.add_places(from_village, move_to).await?;

        if find_village(ancestors).is_some() {
            self.finder.chips.pop();
        }
        Ok(())
    }

    async fn export(self, format: ExportFormat, found: &FoundRows<()>) -> Result<Response> {
        let headings: Vec<String> = self.exported.iter().map(|column| column.heading.clone()).collect();
        let mut columns: Vec<_> = self.exported.into_iter().map(|column| column.cells.into_iter()).collect();
        let take_row =
            || columns.iter_mut().map(Iterator::next).collect::<Option<Vec<_>>>().filter(|row| !row.is_empty());
        let mut rows: Vec<Vec<SheetCell>> = std::iter::from_fn(take_row).collect();

        let cut_text = match found.paging {
            Paging::ByKey { has_more: true, .. } => Some(self.w.t1("list-cut", "n", EXPORT_ROWS_MAX)),
            _ => describe_search_limit(found, &self.w),
        };
        if let Some(text) = cut_text {
            let mut last = vec![text.into_cell()];
            last.resize(headings.len(), SheetCell::Text(String::new()));
            rows.push(last);
        }

        export_whole_table(format, &self.file_name.unwrap_or_default(), headings, rows).await
    }

    fn build_pager(&self, found: &FoundRows<()>) -> Pager {
        let total = match found.total {
            RowCount::Exactly(n) => self.w.t1("list-total", "n", n),
            RowCount::OverLimit => self.w.t1("list-total-over", "n", COUNTED_ROWS_MAX),
        };

        match found.paging {
            Paging::Numbered { page, page_count } => Pager::new(&self.here.href(), page, page_count, total, &self.w),
            Paging::ByKey { is_first, has_more } => {
                let next = self.next.as_ref().filter(|_| has_more).map(Address::href);
                Pager::by_key((!is_first).then(|| self.here.href()), next, total, &self.w)
            }
        }
    }

    fn into_page(mut self, layout: PageLayout, found: &FoundRows<()>) -> ListPage {
        let register = Register::new(self.head.title.clone(), std::mem::take(&mut self.shown));

        let is_search = !found.query.words.is_empty();
        if is_search {
            // Such a count does not follow the search.
            self.finder.chips.retain(|chip| !matches!(chip, Chip::Counted(..)));
        }

        // The list's own sentence would be false while another view has rows.
        if found.view_counts.iter().any(|count| *count != RowCount::Exactly(0)) {
            self.empty_text = self.w.t("list-view-empty");
        }

        self.head.add_menu_links(&layout);
        if self.file_name.is_some() && register.is_some() {
            self.head.add_exports(&self.here, &self.w);
        }

        ListPage {
            layout: layout.with_office_style(),
            pager: self.build_pager(found),
            limit_text: describe_search_limit(found, &self.w),
            is_search,
            total: found.total,
            register,
            frame: self,
        }
    }
}

fn describe_search_limit(found: &FoundRows<()>, w: &Locale) -> Option<String> {
    found.is_search_cut.then(|| w.t1("list-search-cut", "n", SEARCHED_ROWS_MAX))
}

/// For `add_places`, where the query field `at` names the place.
pub fn move_to_place(here: &Address, place: &Place) -> Address {
    here.with("at", place.code)
}

impl ListPage {
    fn needs_seals(&self) -> bool {
        self.register.as_ref().is_some_and(Register::has_faces)
    }
}
