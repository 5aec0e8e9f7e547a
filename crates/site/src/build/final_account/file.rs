//! Final accounts as a table for spreadsheets.

use super::pages::income_name;
use crate::build::beside::{Measure, planned};
use crate::frame::{W, cells};
use civic::build::final_account::FinalAccount;
use civic::build::import::final_account::ledger_key;
use civic::build::project::Cover;
use civic::token::Token;
use paper::sheet::Cell;

pub(super) const HEAD: [&str; 10] = [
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

/// The rows of the project's account number `edition`, counted from 1.
pub(super) fn rows(one: &FinalAccount, edition: i64, w: &W) -> Vec<[Cell; 10]> {
    let mut all = Vec::new();
    for &cover in Cover::ALL {
        let mut add = |side: &str,
                       name: String,
                       [before, actual]: [Measure<'_>; 2],
                       voucher: Option<String>,
                       note: Option<String>| {
            let (state, kind) = (w.token(one.state), w.list(&[&w.t(ledger_key(cover)), &w.t(side)]));
            // Things have no number, so their quantity stands in its place.
            let [planned_words, words] =
                [before, actual].map(|measure| measure.quantity.filter(|_| cover != Cover::Things).cloned());
            all.push(cells![state, kind, name, before, actual, planned_words, words, voucher, note, edition]);
        };
        for row in one.income.iter().filter(|row| row.kind.gives() == cover) {
            let before = Measure { quantity: None, amount: row.planned, days: row.planned_days };
            let actual = Measure { quantity: row.things.as_ref(), amount: row.amount, days: row.days };
            add(
                "final-account-income",
                income_name(row, w),
                [before, actual],
                None,
                row.from_books.then(|| w.t("final-account-from-books")),
            );
        }
        for line in one.lines.iter().filter(|line| line.planned.cover == cover) {
            let actual = Measure { quantity: line.quantity.as_ref(), amount: line.amount, days: line.days };
            add(
                "final-account-spent",
                line.planned.name.clone(),
                [planned(&line.planned), actual],
                line.voucher.clone(),
                None,
            );
        }
    }
    all
}
