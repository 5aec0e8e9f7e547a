//! Follows an account's running balance through its rows. A row is a movement if the balance says so, whatever its words are.

use super::rows::{JournalRow, Label};
use super::{FailedReading, Stop};
use civic::money::{Fen, sum_amounts};
use civic::people::table::RowError;
use std::collections::BTreeSet;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RowKind {
    Movement,
    Total,
    /// It has amounts but no day, and leaves the balance unchanged. A person must say that it is a total.
    Unlabelled,
    Balance,
    Text,
}

pub(super) struct Account<'r> {
    /// From the oldest.
    pub rows: Vec<(&'r JournalRow, RowKind)>,
    /// The balance before the first row.
    pub opening: Fen,
    /// The numbers of the movements after the last balance or total.
    pub unproved: BTreeSet<usize>,
}

#[derive(Default)]
struct BalanceWalk<'r> {
    rows: Vec<(&'r JournalRow, RowKind)>,
    opening: Option<Fen>,
    /// The sum of the movements so far.
    moved: Fen,
    has_moved: bool,
    unproved: BTreeSet<usize>,
    faults: Vec<RowError>,
    /// Totals and balances that do not fit where they stand, with the balance there. They may speak of the file's end.
    misplaced: Vec<(&'r JournalRow, Option<Fen>)>,
    /// Every balance that a row of the account can rightly repeat out of place.
    repeatable: BTreeSet<Fen>,
}

fn subtract(minuend: Fen, subtrahend: Fen) -> Fen {
    Fen::new(minuend.as_i64().saturating_sub(subtrahend.as_i64()))
}

fn classify(row: &JournalRow, before: Option<Fen>) -> RowKind {
    let change = row.balance.zip(before).map(|(after, before)| subtract(after, before));
    let moves_balance = row.net() != Fen::default() && change == Some(row.net());

    // Equal sides leave the balance unchanged too, but such a movement has words.
    let looks_like_total =
        change == Some(Fen::default()) && !row.has_own_day && (row.net() != Fen::default() || row.words.is_empty());

    match row.label {
        _ if moves_balance => RowKind::Movement,
        _ if !row.has_figures() => RowKind::Text,
        Some((Label::Balance, _)) => RowKind::Balance,
        Some(_) => RowKind::Total,
        None if !row.has_amounts() => RowKind::Balance,
        None if looks_like_total => RowKind::Unlabelled,
        None => RowKind::Movement,
    }
}

fn describe_misfit(row: &JournalRow, expected: Fen) -> RowError {
    let is_opposite =
        row.net() != Fen::default() && row.balance == Some(subtract(subtract(expected, row.net()), row.net()));
    let key = if is_opposite { "agency-row-opposite" } else { "agency-row-balance" };

    RowError::new(row.number, 0, key, &expected.to_string())
}

impl<'r> BalanceWalk<'r> {
    fn find_balance(&self) -> Option<Fen> {
        self.opening.map(|opening| opening.plus(self.moved))
    }

    fn take_row(&mut self, row: &'r JournalRow, is_newest_first: bool) {
        let kind = classify(row, self.find_balance());
        self.rows.push((row, kind));

        if kind == RowKind::Movement {
            (self.moved, self.has_moved) = (self.moved.plus(row.net()), true);
            self.unproved.insert(row.number);
        } else if kind == RowKind::Total && row.has_amounts() && !matches!(row.label, Some((Label::RunningTotal, _))) {
            self.unproved.clear();
        }

        let Some(stated) = row.balance else { return };
        let expected = self.find_balance();

        // A total that heads the rows gives their last balance. Above or below rows that run backwards, it gives either end.
        let is_in_place = match (kind, &row.label) {
            (RowKind::Movement, _) => true,
            _ if is_newest_first => false,
            (_, Some((Label::Total | Label::MonthTotal, _))) => self.has_moved,
            _ => true,
        };

        if expected == Some(stated) || (expected.is_none() && is_in_place) {
            self.opening = Some(subtract(stated, self.moved));
            self.unproved.clear();
        } else if let Some(expected) = expected.filter(|_| kind == RowKind::Movement) {
            // Going on from the stated balance counts one wrong row once, and not again for each row after it.
            self.faults.push(describe_misfit(row, expected));
            self.opening = Some(subtract(stated, self.moved));
        } else {
            self.misplaced.push((row, expected.filter(|_| is_in_place)));
        }

        self.repeatable.extend(self.find_balance().filter(|_| is_newest_first));
    }
}

/// `accounts` hold their rows from the oldest. Each is proved alone.
pub(super) fn follow_balances<'r>(
    accounts: Vec<Vec<&'r JournalRow>>,
    is_newest_first: bool,
) -> Result<Vec<Account<'r>>, FailedReading> {
    let mut walks: Vec<BalanceWalk<'_>> = Vec::new();
    for rows in accounts {
        // An idle account has only its balance, and runs neither way.
        let runs_backwards = is_newest_first && rows.iter().any(|row| row.has_amounts());

        let mut walk = BalanceWalk::default();
        rows.into_iter().for_each(|row| walk.take_row(row, runs_backwards));
        walks.push(walk);
    }

    let whole_closing = sum_amounts(walks.iter().filter_map(BalanceWalk::find_balance));
    let has_several = walks.len() > 1;
    let mut faults = Vec::new();

    for walk in &mut walks {
        let Some(closing) = walk.find_balance() else {
            let last = walk.rows.iter().filter(|(row, _)| row.has_figures()).map(|(row, _)| row.number).max();
            faults.push(RowError::new(last.unwrap_or_default(), 0, "agency-row-no-balance", ""));
            continue;
        };
        walk.repeatable.extend([Some(closing), walk.opening.filter(|_| is_newest_first)].into_iter().flatten());

        for (row, expected) in &walk.misplaced {
            let fits = |stated: Fen| {
                (has_several && stated == whole_closing) || (expected.is_none() && walk.repeatable.contains(&stated))
            };
            if !row.balance.is_some_and(fits) {
                let expected = expected.unwrap_or(closing).to_string();
                walk.faults.push(RowError::new(row.number, 0, "agency-row-balance", &expected));
            }
        }

        let oldest = walk.rows.first().map_or(0, |(row, _)| row.number);
        walk.faults.sort_by_key(|fault| fault.row.abs_diff(oldest));
        faults.append(&mut walk.faults);
    }

    if let Some(first) = faults.first() {
        return Err((faults.len(), Stop::Fault(first.clone())));
    }

    let into_account = |walk: BalanceWalk<'r>| Account {
        rows: walk.rows,
        opening: walk.opening.unwrap_or_default(),
        unproved: walk.unproved,
    };
    Ok(walks.into_iter().map(into_account).collect())
}
