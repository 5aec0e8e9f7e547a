//! What a reader asks of a list: a page, a search or a file. All three and the total come from one function of `store`.

use super::finder::{fold_for_search, parse_search_words};
use super::pager::Pager;
use crate::export::EXPORT_ROWS_MAX;
use crate::{ExportFormat, FormState};
use app::Result;
use app::list_limits::{to_length, truncate_to_page};
use store::Tx;

const ROWS_PER_PAGE: u32 = 20;
/// Counting stops here, so that a county's list costs no more than a township's.
pub(super) const COUNTED_ROWS_MAX: u32 = 1000;
/// A search reads as many rows as a file holds.
pub(super) const SEARCHED_ROWS_MAX: u32 = EXPORT_ROWS_MAX;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowCount {
    Exactly(i64),
    OverLimit,
}

impl RowCount {
    /// `count` comes from a statement that stops just beyond the limit.
    pub fn of_bounded(count: i64) -> Self {
        if count > i64::from(COUNTED_ROWS_MAX) { Self::OverLimit } else { Self::Exactly(count) }
    }

    pub fn of_length(length: usize) -> Self {
        Self::Exactly(i64::try_from(length).unwrap_or(i64::MAX))
    }
}

#[derive(Clone, Debug)]
pub struct ListQuery {
    pub(super) words: String,
    pub(super) file: Option<ExportFormat>,
    page: u32,
    store_searches: bool,
}

/// Where the pages of a list lie.
#[derive(Clone, Copy, Debug)]
pub(super) enum Paging {
    /// A later page goes on from the key of a row.
    ByKey { is_first: bool, has_more: bool },
    /// The list was read whole.
    Numbered { page: u32, page_count: u32 },
}

/// The rows that answer a `ListQuery`.
pub struct FoundRows<R> {
    pub rows: Vec<R>,
    pub(super) query: ListQuery,
    pub(super) total: RowCount,
    /// In the order of the views. Empty during a search, and where counting them all would cost too much.
    pub(super) view_counts: Vec<RowCount>,
    pub(super) paging: Paging,
    /// Whether a search stopped at its limit.
    pub(super) is_search_cut: bool,
}

/// The views of a list, and the one that is open. That one need not be among them.
#[derive(Clone, Copy, Debug)]
pub struct Views<'a, V> {
    pub all: &'a [V],
    pub open: V,
}

impl Views<'static, ()> {
    pub const NONE: Self = Self { all: &[], open: () };
}

/// The text in which a search looks. It holds only clear words that the row shows to this reader.
pub type SearchedText<'a, R> = &'a dyn Fn(&R) -> String;

impl ListQuery {
    pub fn parse(asked: &FormState) -> Self {
        Self {
            words: parse_search_words(asked),
            file: ExportFormat::from_query(asked),
            page: Pager::parse_page(asked.value("page")),
            store_searches: false,
        }
    }

    /// For a list that gives no file. `as=csv` then shows the page.
    #[must_use]
    pub fn without_export(self) -> Self {
        Self { file: None, ..self }
    }

    /// For a list whose own statement looks for the `words`.
    #[must_use]
    pub fn searched_by_store(self) -> Self {
        Self { store_searches: true, ..self }
    }

    /// The page of a list that was read whole, on which the row with this index stands.
    pub fn find_page_of_row(index: usize) -> usize {
        index / to_length(ROWS_PER_PAGE) + 1
    }

    pub fn words(&self) -> &str {
        &self.words
    }

    pub const fn is_export(&self) -> bool {
        self.file.is_some()
    }

    const fn searches_rows(&self) -> bool {
        !self.words.is_empty() && !self.store_searches
    }

    /// Reads the open view from `after` on, and counts every view. `list` takes a view, a cursor and a number of rows.
    pub fn load<V: Copy + PartialEq, C, R>(
        &self,
        tx: &mut Tx<'_>,
        views: Views<'_, V>,
        after: Option<C>,
        searched: SearchedText<'_, R>,
        list: impl Fn(&mut Tx<'_>, V, Option<C>, u32) -> store::Result<Vec<R>>,
    ) -> Result<FoundRows<R>> {
        let found =
            self.load_uncounted(tx, after, searched, |tx, after, rows_max| list(tx, views.open, after, rows_max))?;
        let is_whole = matches!(found.paging, Paging::ByKey { is_first: true, has_more: false });
        if self.is_export() || self.searches_rows() || (is_whole && views.all.is_empty()) {
            return Ok(found);
        }

        // Equal statements are counted once, so the open view costs nothing more.
        let counted = [views.all, &[views.open]].concat();
        let counts = tx.count_lists(&counted, |tx, view| list(tx, *view, None, COUNTED_ROWS_MAX + 1))?;
        let mut counts: Vec<RowCount> = counts.into_iter().map(RowCount::of_bounded).collect();

        let total = counts.pop().unwrap_or(found.total);
        Ok(found.with_counts(total, counts))
    }

    /// Like `load`, for a list whose counts are kept. Go on with `FoundRows::with_counts`.
    pub fn load_uncounted<C, R>(
        &self,
        tx: &mut Tx<'_>,
        after: Option<C>,
        searched: SearchedText<'_, R>,
        list: impl Fn(&mut Tx<'_>, Option<C>, u32) -> store::Result<Vec<R>>,
    ) -> Result<FoundRows<R>> {
        if self.searches_rows() {
            let mut rows = list(tx, None, SEARCHED_ROWS_MAX + 1)?;
            let is_search_cut = truncate_to_page(&mut rows, SEARCHED_ROWS_MAX);
            return Ok(FoundRows { is_search_cut, ..self.select(rows, searched) });
        }

        let is_first = after.is_none();
        let rows_max = if self.is_export() { EXPORT_ROWS_MAX } else { ROWS_PER_PAGE };
        let mut rows = list(tx, after, rows_max + 1)?;
        let has_more = truncate_to_page(&mut rows, rows_max);

        Ok(self.wrap(RowCount::of_length(rows.len()), rows, Paging::ByKey { is_first, has_more }))
    }

    /// Searches and pages a list that was read whole.
    pub fn select<R>(&self, mut rows: Vec<R>, searched: SearchedText<'_, R>) -> FoundRows<R> {
        if self.searches_rows() {
            let words: Vec<String> = self.words.split_whitespace().map(fold_for_search).collect();
            rows.retain(|row| {
                let text = fold_for_search(&searched(row));
                words.iter().all(|word| text.contains(word))
            });
        }

        let total = RowCount::of_length(rows.len());
        let page_length = to_length(ROWS_PER_PAGE);
        let page_count = u32::try_from(rows.len().div_ceil(page_length)).unwrap_or(u32::MAX);
        let page = self.page.min(page_count.max(1));
        if !self.is_export() {
            rows = rows.into_iter().skip(to_length(page - 1) * page_length).take(page_length).collect();
        }

        self.wrap(total, rows, Paging::Numbered { page, page_count })
    }

    fn wrap<R>(&self, total: RowCount, rows: Vec<R>, paging: Paging) -> FoundRows<R> {
        FoundRows { rows, query: self.clone(), total, view_counts: Vec::new(), paging, is_search_cut: false }
    }
}

impl<R> FoundRows<R> {
    /// A search keeps its own total.
    #[must_use]
    pub fn with_counts(self, total: RowCount, view_counts: Vec<RowCount>) -> Self {
        if self.query.searches_rows() { self } else { Self { total, view_counts, ..self } }
    }

    /// Replaces the rows by what the page shows of them.
    pub fn map_rows<S>(self, convert: impl FnOnce(Vec<R>) -> Vec<S>) -> FoundRows<S> {
        let Self { rows, query, total, view_counts, paging, is_search_cut } = self;
        FoundRows { rows: convert(rows), query, total, view_counts, paging, is_search_cut }
    }

    pub const fn is_export(&self) -> bool {
        self.query.is_export()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn select(fields: &[(&str, &str)]) -> FoundRows<String> {
        let pairs = fields.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
        let rows = (1..=45).map(|n| format!("ZX-{n} 路灯")).collect();
        ListQuery::parse(&FormState::from_pairs(pairs.collect())).select(rows, &String::clone)
    }

    #[test]
    fn a_search_wants_every_word_in_any_case_and_width() {
        assert_eq!(select(&[("q", "路灯　ｚｘ－４")]).total, RowCount::Exactly(7));
        assert_eq!(select(&[("q", "路灯 zx-4")]).total, RowCount::Exactly(7));
        assert_eq!(select(&[("q", "路灯 水沟")]).total, RowCount::Exactly(0));
    }

    #[test]
    fn a_search_and_a_row_may_spell_a_word_differently() {
        let count = |words: &str| {
            let query = ListQuery::parse(&FormState::from_pairs(vec![("q".to_owned(), words.to_owned())]));
            query.select(vec!["陈家塆修桥", "陳家灣修橋", "陈家塆修路"], &|row| (*row).to_owned()).total
        };

        assert_eq!(["修橋", "陈家湾 修桥", "陳家垸"].map(count), [2, 2, 3].map(RowCount::Exactly));
    }

    #[test]
    fn a_page_beyond_the_end_shows_the_last_one_and_a_file_has_all() {
        assert_eq!(select(&[("page", "9")]).rows.len(), 5);
        assert_eq!(select(&[("page", "2"), ("as", "csv")]).rows.len(), 45);
    }
}
