//! Reads one month out of the journal of the township's agency. The file's own balances and totals must prove the lines.
//!
//! 1. `rows` reads the cells of each row.
//! 2. `balances` follows each account's balance, which tells a movement from a total or a balance brought forward.
//! 3. `days` dates the movements, and stops at one that stands among another month's.
//! 4. `totals` compares the file's totals with the month's movements.

mod balances;
mod columns;
mod days;
mod lost_zeros;
mod rows;
#[cfg(test)]
mod tests;
mod title;
mod totals;

pub use columns::AGENCY_COLUMNS;

use balances::{Account, RowKind, follow_balances};
use civic::build::import::BilingualLabelLookup;
use civic::cash::Month;
use civic::cash::agency_list::{AgencyLine, LINES_MAX};
use civic::money::{Fen, sum_amounts};
use civic::people::table::RowError;
use civic::people::table_review::TableReview;
use civic::time::Day;
use days::{DatedAccount, StrayAnswer, date_movements};
use rows::JournalRow;
use std::collections::{BTreeMap, BTreeSet};
use table::Table;

/// The month that is to be read, and what the book knows about it.
#[derive(Clone, Debug)]
pub struct JournalTarget {
    /// The book's first day in that month.
    pub from: Day,
    pub today: Day,
    /// The book's balance before that day. It only chooses between readings that the file itself allows.
    pub opening: Fen,
    /// The lines that the month before has copied.
    pub previous_lines: Vec<AgencyLine>,
    pub village: String,
}

impl JournalTarget {
    fn month(&self) -> Month {
        Month::from_day(self.from)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LeftOutReason {
    Earlier,
    Later,
    Total,
    /// It only states a balance.
    Balance,
    /// It has no figure.
    Text,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeftOutRows {
    pub numbers: BTreeSet<usize>,
    /// The sums of the movements among them.
    pub came: Fen,
    pub went: Fen,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JournalMonth {
    /// Of all accounts together.
    pub opening: Fen,
    pub lines: Vec<AgencyLine>,
    pub left_out: BTreeMap<LeftOutReason, LeftOutRows>,
}

/// Why a reading ends without a month.
#[derive(Clone, Debug)]
enum Stop {
    Fault(RowError),
    /// No balance follows this row. Read the other way, the file may prove it.
    Unproved(RowError),
    /// Rows whose date may be mistyped. With `true`, the date may also be right.
    Strays(Vec<RowError>, bool),
    /// Rows that look like totals, but do not say so.
    Unlabelled(Vec<RowError>),
}

/// A stop, and how many balances did not fit. The reading with the fewest is the one that the file means.
type FailedReading = (usize, Stop);

#[derive(Clone, Copy)]
struct Reading {
    has_several_accounts: bool,
    is_newest_first: bool,
}

fn split_accounts(rows: &[JournalRow], reading: Reading) -> Vec<Vec<&JournalRow>> {
    let key =
        |row: &&JournalRow| (row.lane, if reading.has_several_accounts { row.account.clone() } else { String::new() });

    let mut accounts = table::group(rows, key);
    accounts.retain(|rows| rows.iter().any(|row| row.has_figures()));
    if reading.is_newest_first {
        accounts.iter_mut().for_each(|rows| rows.reverse());
    }
    accounts
}

fn cut_month(accounts: &[DatedAccount<'_>], rows: &[JournalRow], target: &JournalTarget) -> Result<JournalMonth, Stop> {
    let mut opening = sum_amounts(accounts.iter().map(|dated| dated.account.opening));
    let mut lines: Vec<(usize, AgencyLine)> = Vec::new();
    let mut left_out: BTreeMap<LeftOutReason, LeftOutRows> = BTreeMap::new();

    for (day, row) in accounts.iter().flat_map(|dated| &dated.movements) {
        let reason = match *day {
            day if day < target.from => LeftOutReason::Earlier,
            day if day > target.month().last_day() => LeftOutReason::Later,
            day => {
                lines.extend(row.list_lines(day).map(|line| (row.number, line)));
                continue;
            }
        };

        let others = left_out.entry(reason).or_default();
        others.numbers.insert(row.number);
        (others.came, others.went) = (others.came.plus(row.came()), others.went.plus(row.went()));
        if reason == LeftOutReason::Earlier {
            opening = opening.plus(row.net());
        }
    }

    // A row can be a movement in one account's columns, and only repeat the balance in the other's.
    let mut named: BTreeSet<usize> =
        accounts.iter().flat_map(|dated| &dated.movements).map(|(_, row)| row.number).collect();
    let kinds = accounts.iter().flat_map(|dated| &dated.account.rows).filter_map(|(row, kind)| match kind {
        RowKind::Total | RowKind::Unlabelled => Some((row.number, LeftOutReason::Total)),
        RowKind::Balance => Some((row.number, LeftOutReason::Balance)),
        RowKind::Movement | RowKind::Text => None,
    });
    for (number, reason) in kinds.chain(rows.iter().map(|row| (row.number, LeftOutReason::Text))) {
        if named.insert(number) {
            left_out.entry(reason).or_default().numbers.insert(number);
        }
    }

    let month = JournalMonth { opening, lines: lines.iter().map(|(_, line)| line.clone()).collect(), left_out };
    let closing = sum_amounts(month.lines.iter().map(|line| line.amount).chain([opening]));
    let stop = |row, key, found: String| Err(Stop::Fault(RowError::new(row, 0, key, &found)));

    match (lines.last(), lines.get(LINES_MAX)) {
        (None, _) => stop(1, "agency-row-other-month", target.month().to_string()),
        (_, Some((row, _))) => stop(*row, "agency-row-too-many", LINES_MAX.to_string()),
        (Some((row, _)), _) if opening.min(closing) < Fen::default() => {
            stop(*row, "agency-row-negative", opening.min(closing).to_string())
        }
        _ => Ok(month),
    }
}

fn read_month_as(
    rows: &[JournalRow],
    reading: Reading,
    target: &JournalTarget,
    answers: &BTreeMap<usize, StrayAnswer>,
) -> Result<JournalMonth, FailedReading> {
    let accounts: Vec<Account<'_>> = follow_balances(split_accounts(rows, reading), reading.is_newest_first)?;

    let cut = || {
        let dated = accounts.iter().map(|account| date_movements(account, target, answers));
        let dated = dated.collect::<Result<Vec<_>, _>>()?;

        totals::check_totals(&dated, target)?;
        days::check_earlier_days_are_booked(&dated, target, answers)?;
        cut_month(&dated, rows, target)
    };
    cut().map_err(|stop| (usize::from(matches!(stop, Stop::Unproved(_))), stop))
}

/// The balances decide whether the file holds one account or several, and which way its rows run.
fn read_month(
    rows: &[JournalRow],
    target: &JournalTarget,
    answers: &BTreeMap<usize, StrayAnswer>,
) -> Result<JournalMonth, Stop> {
    let seems_newest_first = days::are_days_falling(rows);
    let read = |has_several_accounts, is_reversed: bool| {
        let is_newest_first = seems_newest_first != is_reversed;
        read_month_as(rows, Reading { has_several_accounts, is_newest_first }, target, answers)
    };

    let rank = |outcome: &Result<JournalMonth, FailedReading>| match outcome {
        Ok(month) if month.opening == target.opening => (0, 0),
        // Where the balances fit either way, the plainer reading counts, even if it doubts a row.
        Ok(_) | Err((0, _)) => (1, 0),
        Err((misfits, _)) => (2, *misfits),
    };
    let others = [(true, false), (false, true), (true, true)].into_iter().map(|(several, back)| read(several, back));
    let best = others.fold(read(false, false), |best, next| std::cmp::min_by_key(best, next, rank));

    best.map_err(|(_, stop)| stop)
}

/// Returns whether every row has its answer.
fn ask_about_strays(
    review: &mut TableReview,
    strays: Vec<RowError>,
    may_be_right: bool,
    answers: &mut BTreeMap<usize, StrayAnswer>,
) -> bool {
    let options = [("move", "agency-answer-move"), ("stay", "agency-answer-stay")];
    let options: Vec<_> = options.into_iter().take(1 + usize::from(may_be_right)).collect();
    let mut is_answered = true;

    for stray in strays {
        let (row, subject) = (stray.row, format!("{} {}", stray.row, stray.found));
        let answer = review.ask_plainly(("ask-row-", &subject), stray, &options);
        let answer = answer.map(|answer| if answer == "move" { StrayAnswer::Move } else { StrayAnswer::Stay });

        // An answer that changes nothing must not be asked for forever.
        is_answered &= answer.is_some_and(|answer| answers.insert(row, answer) != Some(answer));
    }
    is_answered
}

/// Returns whether every row has its answer, and is left out.
fn ask_about_unlabelled(review: &mut TableReview, totals: Vec<RowError>) -> bool {
    let mut is_answered = true;

    for total in totals {
        let row = total.row;
        match review.ask_plainly(("ask-row-", ""), total, &[("skip", "agency-answer-total")]) {
            Some(_) => is_answered &= review.skipped_rows.insert(row),
            None => is_answered = false,
        }
    }
    is_answered
}

fn read_answered_month(
    table: &Table,
    review: &mut TableReview,
    words: BilingualLabelLookup<'_>,
    target: &JournalTarget,
) -> Result<JournalMonth, Vec<RowError>> {
    let mut rows = rows::read_rows(table, &review.skipped_rows, words)?;

    // Lists that stand side by side are read one after the other, so their balances belong around both.
    if !review.sources.is_empty() {
        rows.sort_by_key(JournalRow::rank_around_lists);
    }

    let mut answers = BTreeMap::new();
    loop {
        let (is_answered, doubted) = match read_month(&rows, target, &answers) {
            Ok(month) => return Ok(month),
            Err(Stop::Fault(fault) | Stop::Unproved(fault)) => (false, vec![fault]),
            Err(Stop::Strays(strays, may_be_right)) => {
                (ask_about_strays(review, strays.clone(), may_be_right, &mut answers), strays)
            }
            Err(Stop::Unlabelled(totals)) => (ask_about_unlabelled(review, totals.clone()), totals),
        };
        if !is_answered {
            return Err(doubted);
        }

        rows.retain(|row| !review.skipped_rows.contains(&row.number));
    }
}

/// Reads the target's month, and asks through `review` about the rows that a person must judge.
///
/// # Errors
/// Unreadable cells, or the row at which the proof fails. While a question is open, they are the rows that it is about.
pub fn read_journal(
    table: &Table,
    review: &mut TableReview,
    words: BilingualLabelLookup<'_>,
    target: &JournalTarget,
) -> Result<JournalMonth, Vec<RowError>> {
    title::ask_about_title(table, review, target);
    let table = lost_zeros::ask_about_lost_zeros(table, review, target);

    let read = read_answered_month(&table, review, words, target);
    let find_own_row = |number: usize| review.sources.get(&number).copied().unwrap_or(number);
    let mut month = read.map_err(|faults| {
        faults.into_iter().map(|fault| RowError { row: find_own_row(fault.row), ..fault }).collect::<Vec<_>>()
    })?;

    for rows in month.left_out.values_mut() {
        rows.numbers = rows.numbers.iter().copied().map(find_own_row).collect();
    }
    Ok(month)
}
