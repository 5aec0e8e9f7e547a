//! The spreadsheet export of final accounts.

use super::pages::{describe_income_origin, income_label};
use crate::build::comparison::{BudgetLineQuantity, planned_line_quantity};
use app::{Locale, cells};
use civic::build::final_account::FinalAccount;
use civic::build::project::BudgetResourceKind;
use civic::cash::levy::LevyTotals;
use civic::token::StrEnum;
use importers::ledger::final_account::ledger_name_translation_key;
use paper::sheet::SheetCell;

pub(super) const COLUMN_HEADER_KEYS: [&str; 10] = [
    "list-state",
    "list-kind",
    "list-name",
    "acceptance-planned",
    "acceptance-actual",
    "ledger-planned-quantity",
    "ledger-actual-quantity",
    "final-account-voucher",
    "ledger-note",
    "ledger-edition",
];

/// Builds the spreadsheet rows of one final account; `edition` is its 1-based number within the project.
pub(super) fn build_rows(one: &FinalAccount, edition: i64, levy: &LevyTotals, w: &Locale) -> Vec<[SheetCell; 10]> {
    let mut all = Vec::new();
    for &cover in BudgetResourceKind::ALL {
        let mut add = |side: &str,
                       name: String,
                       [before, actual]: [BudgetLineQuantity<'_>; 2],
                       voucher: Option<String>,
                       note: Option<String>| {
            let (state, kind) =
                (w.enum_label(one.state), w.join_list(&[&w.t(ledger_name_translation_key(cover)), &w.t(side)]));
            // Gifts in kind have no amount, so their quantity fills the amount column instead.
            let [planned_words, words] = [before, actual]
                .map(|measure| measure.quantity.filter(|_| cover != BudgetResourceKind::Things).cloned());
            all.push(cells![state, kind, name, before, actual, planned_words, words, voucher, note, edition]);
        };
        for row in one.income.iter().filter(|row| row.kind.provided_resource_kind() == cover) {
            let before = BudgetLineQuantity { quantity: None, amount: row.planned, days: row.planned_days };
            let actual = BudgetLineQuantity { quantity: row.things.as_ref(), amount: row.amount, days: row.days };
            add(
                "final-account-income",
                income_label(row, w),
                [before, actual],
                None,
                describe_income_origin(row, levy, w),
            );
        }
        for line in one.lines.iter().filter(|line| line.planned.cover == cover) {
            let actual = BudgetLineQuantity { quantity: line.quantity.as_ref(), amount: line.amount, days: line.days };
            add(
                "final-account-spent",
                line.planned.name.clone(),
                [planned_line_quantity(&line.planned), actual],
                line.voucher.clone(),
                None,
            );
        }
    }
    all
}
