//! This module builds the spreadsheet row of a movement (cash book entry) for the journal export.

use super::labels::CashbookExportLabels;
use crate::cells;
use civic::cash::movement::Movement;
use importers::ledger::journal::{self as law, COL_BALANCE};
use paper::sheet::SheetCell;

/// A movement's cells in the order of `COLUMNS`, without the balance.
pub fn build_row(one: &Movement, labels: &CashbookExportLabels) -> [SheetCell; COL_BALANCE] {
    let w = &labels.w;
    let [came, went, moved] =
        law::movement_amounts(one).map(|amount| Some(amount).filter(|amount| amount.as_i64() != 0));
    let [[till, purse], [to_till, to_purse]] =
        law::movement_accounts_and_funds(one).map(|cell| labels.account_and_fund_labels(cell));
    let cause = w.enum_label(one.cause.kind);
    let cause = if one.reverses.is_some() { w.t1("export-reversed", "cause", cause) } else { cause };
    let (words, reference, project) = (one.words.clone(), one.reference.clone(), labels.project_title(one.project));
    let words = words.or_else(|| one.cause.is_project_opening().then(|| crate::cash::names::movement_title(w, one)));
    cells![
        one.number,
        one.day,
        words,
        w.enum_label(one.item),
        came,
        went,
        moved,
        till,
        purse,
        to_till,
        to_purse,
        reference,
        project,
        cause
    ]
}
