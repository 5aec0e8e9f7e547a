//! Ledgers as tables for spreadsheets. New columns go to the right of the released ones.

use super::words::{checked, giver, giver_for_keepers, note, what};
use crate::frame::{IntoCell, ListFile, Result, W, cells, list_file, whole_file};
use axum::response::Response;
use civic::build::contribution::{Contributed, ContributionKind, ContributionState};
use civic::token::Token;
use paper::sheet::Cell;
use store::build::contribution::Shown;

fn measure(given: &Contributed) -> Cell {
    match given {
        Contributed::Cash(amount) => (*amount).into_cell(),
        Contributed::Labour { days, .. } => (*days).into_cell(),
        Contributed::Thing { quantity, .. } => quantity.clone().into_cell(),
    }
}

fn people(given: &Contributed) -> Option<u32> {
    if let Contributed::Labour { people, .. } = given { Some(*people) } else { None }
}

/// One ledger, with names as on the public page. Only a `keeper` gets receipt numbers, because a receipt's stub names the giver.
pub(super) async fn ledger(
    w: &W,
    file: ListFile,
    kind: ContributionKind,
    rows: &[Shown],
    keeper: bool,
) -> Result<Response> {
    let [cash, labour, thing] =
        [ContributionKind::Cash, ContributionKind::Labour, ContributionKind::Thing].map(|one| one == kind);
    let (what_key, n_key) = (format!("book-what-{}", kind.as_str()), format!("book-n-{}", kind.as_str()));
    let columns = [
        ("book-day", true),
        ("ledger-who", true),
        (what_key.as_str(), !cash),
        (n_key.as_str(), true),
        ("ledger-note", true),
        ("ledger-checked", true),
        ("list-state", true),
        ("ledger-counted", !thing),
        ("ledger-giver-kind", true),
        ("gift-people-n", labour),
        ("gift-sort", thing),
        ("gift-tenure", thing),
        ("gift-receipt", cash && keeper),
    ];
    let row = |shown: &Shown| -> Vec<Cell> {
        let (one, given) = (&shown.contribution, &shown.contribution.contributed);
        let counted = (one.state == ContributionState::Confirmed).then(|| measure(given));
        let (sort, tenure) = match given {
            Contributed::Thing { sort, tenure, .. } => (w.token(*sort), w.token(*tenure)),
            _ => (String::new(), String::new()),
        };
        let all = cells![
            one.day(),
            giver(shown, w),
            what(given, w),
            measure(given),
            note(one, w),
            checked(one, w),
            w.token(one.state),
            counted,
            w.token(one.giver.kind()),
            people(given),
            sort,
            tenure,
            one.receipt.clone(),
        ];
        all.into_iter().zip(columns).filter_map(|(cell, (_, used))| used.then_some(cell)).collect()
    };
    let head: Vec<String> = columns.iter().filter(|(_, used)| *used).map(|(key, _)| w.t(key)).collect();
    let rows: Vec<Vec<Cell>> = rows.iter().map(row).collect();
    whole_file(file, kind.as_str(), head, rows).await
}

/// The keepers' list of pledges and unconfirmed entries.
pub(super) async fn waiting(w: &W, file: ListFile, rows: &[Shown]) -> Result<Response> {
    let head = [
        "list-day",
        "list-what",
        "list-amount",
        "ledger-who",
        "list-state",
        "ledger-which",
        "gift-people-n",
        "gift-receipt",
    ];
    let row = |shown: &Shown| {
        let (one, given) = (&shown.contribution, &shown.contribution.contributed);
        let (who, state, kind) = (giver_for_keepers(shown, w), w.token(one.state), w.token(given.kind()));
        cells![one.day(), what(given, w), measure(given), who, state, kind, people(given), one.receipt.clone()]
    };
    let rows: Vec<[Cell; 8]> = rows.iter().map(row).collect();
    list_file(w, file, "gifts", head, rows).await
}
