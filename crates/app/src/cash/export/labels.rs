//! The names of a cash book's accounts (tills), funds (purses) and projects in one language.

use crate::cash::load::{CashbookWithPlace, load_cashbook_with_place};
use crate::cash::names::{account_display_name, fund_table_name};
use crate::{Locale, Result};
use civic::cash::movement::AccountFundPair;
use civic::cash::period::Period;
use civic::cash::till::Till;
use civic::id::{CashbookId, ProjectId, PurseId, TillId};
use std::collections::BTreeMap;
use store::Tx;
use store::cash::{export, purse, till};

/// A cash book with its accounts (tills), funds (purses) and projects, for labelling exports.
pub struct CashbookExportLabels {
    pub w: Locale,
    pub loaded: CashbookWithPlace,
    pub tills: BTreeMap<TillId, Till>,
    pub purses: BTreeMap<PurseId, purse::FundWithTitle>,
    pub projects: BTreeMap<ProjectId, export::ExportProject>,
}

impl CashbookExportLabels {
    pub fn load_for_book(tx: &mut Tx<'_>, book: CashbookId, w: &Locale) -> Result<Self> {
        let loaded = load_cashbook_with_place(tx, book)?;
        Ok(Self {
            w: w.clone(),
            tills: till::list_by_book(tx, book)?.into_iter().map(|one| (one.id, one)).collect(),
            purses: purse::list_by_book(tx, book)?.into_iter().map(|one| (one.purse.id, one)).collect(),
            projects: export::list_projects(tx, book, loaded.book.village)?
                .into_iter()
                .map(|one| (one.id, one))
                .collect(),
            loaded,
        })
    }

    pub fn book_id(&self) -> CashbookId {
        self.loaded.book.id
    }

    pub fn account_label(&self, id: TillId) -> String {
        self.tills.get(&id).map(|one| account_display_name(&self.w, one)).unwrap_or_default()
    }

    pub fn fund_label(&self, id: PurseId) -> String {
        self.purses.get(&id).map(|one| fund_table_name(&self.w, one)).unwrap_or_default()
    }

    /// The names of a cell's account (till) and fund (purse); both empty for `None`.
    pub fn account_and_fund_labels(&self, cell: Option<AccountFundPair>) -> [String; 2] {
        cell.map(|cell| [self.account_label(cell.till), self.fund_label(cell.purse)]).unwrap_or_default()
    }

    pub fn project_title(&self, id: Option<ProjectId>) -> String {
        id.and_then(|id| self.projects.get(&id)).map(|one| one.title.clone()).unwrap_or_default()
    }

    /// A sheet's title lines: the book and the table named by `key`, then the period if there is one.
    pub fn sheet_title_lines(&self, key: &str, period: Option<Period>) -> Vec<String> {
        let title = self.w.join_list(&[&self.loaded.name(&self.w), &self.w.t(key)]);
        [title].into_iter().chain(period.map(|period| super::format_period(period, &self.w))).collect()
    }
}
