//! Dates the movements of an account. The month's movements must stand together, or a mistyped date would drop one.

use super::balances::{Account, RowKind};
use super::rows::{JournalRow, Label};
use super::{JournalTarget, Stop};
use civic::cash::Month;
use civic::cash::agency_list::AgencyLine;
use civic::money::{Fen, sum_amounts};
use civic::people::table::RowError;
use civic::time::Day;
use std::collections::BTreeMap;
use std::ops::Range;

/// A movement this far from the month, and next to one of its rows, has a mistyped year.
const NEIGHBOUR_DAYS_MAX: i32 = 300;
/// So many vouchers of other months can be booked late, between the month's own.
const LATE_ROWS_MAX: usize = 10;

/// A journal of one year often leaves the year out, and one of one month also the month.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct WrittenDay {
    year: Option<i16>,
    month: Option<i8>,
    day: i8,
}

/// What a person says about a row whose date is doubted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StrayAnswer {
    /// It belongs to the month that is read.
    Move,
    /// Its date is right.
    Stay,
}

pub(super) struct DatedAccount<'a> {
    pub account: &'a Account<'a>,
    /// From the oldest.
    pub movements: Vec<(Day, &'a JournalRow)>,
}

impl WrittenDay {
    /// `month` is the last filled cell of a column of months, which may also give the year.
    pub(super) fn parse(text: &str, month: &str) -> Option<Self> {
        let parse_number =
            |text: &str| table::narrow(text).trim_end_matches(['月', '份', '日', '号']).parse::<i8>().ok();

        if let Some(day) = parse_number(text).filter(|day| (1..=31).contains(day)) {
            return Some(match (parse_number(month), table::date_range(month)) {
                (None, Ok((first, _))) => Self { year: Some(first.year), month: Some(first.month), day },
                (month, _) => Self { year: None, month, day },
            });
        }

        // Ledgers shorten the year, and put it first.
        if let Ok(date) = table::date(text).or_else(|_| table::date(&format!("20{text}"))) {
            return Some(Self { year: Some(date.year), month: Some(date.month), day: date.day });
        }

        // A leap year has every day.
        let date = ['年', '-', '/', '.'].into_iter().find_map(|sign| table::date(&format!("2000{sign}{text}")).ok())?;
        Some(Self { year: None, month: Some(date.month), day: date.day })
    }

    fn is_in(self, month: Month) -> bool {
        self.year.is_none_or(|year| year == month.year()) && self.month.is_none_or(|number| number == month.number())
    }

    /// A day without a year lies before the month's rows or after them, as `is_after` says. Without such rows it is past.
    fn complete(self, target: &JournalTarget, is_after: Option<bool>) -> Option<Day> {
        let (year, wanted) = (target.month().year(), target.month().number());
        let month = self.month.unwrap_or(wanted);

        let year = self.year.unwrap_or(match is_after {
            Some(true) if month < wanted => year + 1,
            Some(false) if month > wanted => year - 1,
            None if (year, month) > (target.today.year(), target.today.month()) => year - 1,
            _ => year,
        });
        Day::new(year, month, self.day)
    }
}

impl std::fmt::Display for WrittenDay {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if let Some(year) = self.year {
            write!(formatter, "{year}-")?;
        }
        if let Some(month) = self.month {
            write!(formatter, "{month:02}-")?;
        }
        write!(formatter, "{:02}", self.day)
    }
}

/// Only chooses the reading that is tried first.
pub(super) fn are_days_falling(rows: &[JournalRow]) -> bool {
    let dated = rows.iter().filter(|row| row.has_own_day && row.label.is_none());
    let days: Vec<WrittenDay> = dated.filter_map(|row| row.day.as_ref().ok().copied()).collect();

    let steps = || days.iter().zip(days.iter().skip(1));
    steps().filter(|(above, below)| above > below).count() > steps().filter(|(above, below)| above < below).count()
}

pub(super) fn quote_day(row: &JournalRow, key: &'static str) -> RowError {
    RowError::new(row.number, 0, key, &row.day.as_ref().map(ToString::to_string).unwrap_or_default())
}

/// The day in the target's month on which a row is booked that was dated wrongly.
fn move_into_month(day: Day, target: &JournalTarget) -> Day {
    let month = target.month();
    let in_right_year = Day::new(month.year(), day.month(), day.day()).filter(|day| Month::from_day(*day) == month);

    in_right_year.unwrap_or(day).clamp(target.from, month.last_day())
}

/// The run of movements that most likely is the month's. One of the month's outweighs two that are not.
fn find_month_run(is_in_month: &[bool]) -> Range<usize> {
    let (mut best, mut best_weight) = (0..0, 0);
    let (mut start, mut weight) = (0, 0);

    for (position, is_in_month) in is_in_month.iter().enumerate() {
        weight += if *is_in_month { 2 } else { -1 };
        if weight < 0 {
            (start, weight) = (position + 1, 0);
        } else if *is_in_month && weight >= best_weight {
            (best, best_weight) = (start..position + 1, weight);
        }
    }
    best
}

/// Words do not count, because a payment that recurs has the same ones every month.
fn is_copied_before(day: Day, row: &JournalRow, target: &JournalTarget) -> bool {
    let is_copied = |line: AgencyLine| {
        target.previous_lines.iter().any(|copied| (copied.day, copied.amount) == (line.day, line.amount))
    };
    row.list_lines(day).all(is_copied)
}

/// From the month's first row to its last, unless the rows between them are many, or the book has them already.
fn find_month_span(movements: &[(Day, &JournalRow)], target: &JournalTarget) -> Range<usize> {
    let is_in_month: Vec<bool> = movements.iter().map(|(day, _)| Month::from_day(*day) == target.month()).collect();
    let first = is_in_month.iter().position(|is_in_month| *is_in_month).unwrap_or_default();
    let span = first..is_in_month.iter().rposition(|is_in_month| *is_in_month).map_or(0, |last| last + 1);

    let between = movements.get(span.clone()).unwrap_or_default().iter();
    let late: Vec<_> = between.filter(|(day, _)| Month::from_day(*day) != target.month()).collect();
    let may_be_late = late.len() <= LATE_ROWS_MAX && late.iter().all(|(day, row)| !is_copied_before(*day, row, target));

    if may_be_late { span } else { find_month_run(&is_in_month) }
}

/// The first row after the month may be its last one, mistyped. That is unlikely if the month's total stands above it,
/// or if later rows follow it in order.
fn find_doubtful_follower<'r>(
    account: &Account<'_>,
    movements: &[(Day, &'r JournalRow)],
    target: &JournalTarget,
) -> Option<&'r JournalRow> {
    let position = movements.iter().position(|(day, _)| *day > target.month().last_day())?;
    let (day, row) = movements.get(position)?;
    let is_followed = movements.get(position + 1).is_some_and(|(next_day, _)| next_day >= day);

    let last_own =
        movements.get(..position)?.last().filter(|(day, _)| *day >= target.from).map(|(_, last)| last.number);
    let is_closed = last_own.is_some_and(|last| {
        let between = last.min(row.number)..last.max(row.number);
        let is_month_total = |total: &JournalRow| matches!(total.label, Some((Label::MonthTotal, _)));
        account.rows.iter().any(|(total, _)| is_month_total(total) && between.contains(&total.number))
    });

    (!is_followed && !is_closed).then_some(row)
}

fn check_month_stands_together(
    account: &Account<'_>,
    movements: &[(Day, &JournalRow)],
    target: &JournalTarget,
    answers: &BTreeMap<usize, StrayAnswer>,
) -> Result<(), Stop> {
    let month = target.month();
    let run = find_month_span(movements, target);
    let follower = find_doubtful_follower(account, movements, target).map(|row| row.number);
    let (mut enclosed, mut bordering) = (Vec::new(), Vec::new());

    for (position, (day, row)) in movements.iter().enumerate() {
        let is_neighbour = !run.is_empty() && (position + 1 == run.start || position == run.end);
        let is_far = day.days_until(target.from).abs() > NEIGHBOUR_DAYS_MAX;
        let is_on_wrong_side = if *day < target.from { position >= run.end } else { position < run.start };

        if Month::from_day(*day) == month {
            if !run.contains(&position) {
                return Err(Stop::Fault(quote_day(row, "agency-row-among-others")));
            }
        } else if run.contains(&position) || (!run.is_empty() && is_on_wrong_side) {
            enclosed.push(quote_day(row, "agency-ask-enclosed"));
        } else if answers.contains_key(&row.number) {
            continue;
        } else if *day > target.today || (is_neighbour && is_far) {
            bordering.push(quote_day(row, "agency-ask-far"));
        } else if follower == Some(row.number) {
            bordering.push(quote_day(row, "agency-ask-follower"));
        }
    }

    match (enclosed.is_empty(), bordering.is_empty()) {
        (false, _) => Err(Stop::Strays(enclosed, false)),
        (_, false) => Err(Stop::Strays(bordering, true)),
        _ => Ok(()),
    }
}

pub(super) fn date_movements<'a>(
    account: &'a Account<'a>,
    target: &JournalTarget,
    answers: &BTreeMap<usize, StrayAnswer>,
) -> Result<DatedAccount<'a>, Stop> {
    let rows = account.rows.iter().filter(|(_, kind)| *kind == RowKind::Movement);
    let written = rows.map(|(row, _)| Ok((row.day.clone().map_err(Stop::Fault)?, *row)));
    let written: Vec<(WrittenDay, &JournalRow)> = written.collect::<Result<_, Stop>>()?;

    let is_in_month: Vec<bool> = written.iter().map(|(day, _)| day.is_in(target.month())).collect();
    let run = find_month_run(&is_in_month);

    let mut movements = Vec::new();
    for (position, (day, row)) in written.into_iter().enumerate() {
        let is_after = (!run.is_empty()).then_some(position > run.start);
        let day =
            day.complete(target, is_after).ok_or_else(|| Stop::Fault(quote_day(row, "agency-row-no-such-day")))?;
        let day = if answers.get(&row.number) == Some(&StrayAnswer::Move) { move_into_month(day, target) } else { day };

        if day <= target.month().last_day() && account.unproved.contains(&row.number) {
            return Err(Stop::Unproved(RowError::new(row.number, 0, "agency-row-no-balance", "")));
        }
        movements.push((day, row));
    }

    check_month_stands_together(account, &movements, target, answers)?;
    Ok(DatedAccount { account, movements })
}

/// How many of the last `earlier` movements the book never got. `opening` is the file's balance after them.
fn count_unbooked(earlier: &[(Day, &JournalRow)], opening: Fen, target: &JournalTarget) -> usize {
    if opening == target.opening {
        // A row with equal sides leaves no trace in the balance, so the month before must have its lines.
        let is_missing =
            |(day, row): &(Day, &JournalRow)| row.net() == Fen::default() && !is_copied_before(*day, row, target);
        return usize::from(earlier.last().is_some_and(is_missing));
    }

    let mut balance = target.opening;
    let last_missing = earlier.iter().rev().position(|(_, row)| {
        balance = balance.plus(row.net());
        balance == opening
    });
    let count = last_missing.map_or(0, |last| last + 1);

    // Another account's last row may have the same amount by chance.
    let is_copied = earlier.iter().rev().take(count).any(|(day, row)| is_copied_before(*day, row, target));
    if is_copied { 0 } else { count }
}

/// Doubts the last movements before the month if the book never got them.
pub(super) fn check_earlier_days_are_booked(
    accounts: &[DatedAccount<'_>],
    target: &JournalTarget,
    answers: &BTreeMap<usize, StrayAnswer>,
) -> Result<(), Stop> {
    let earlier: Vec<Vec<(Day, &JournalRow)>> = accounts
        .iter()
        .map(|dated| dated.movements.iter().copied().filter(|(day, _)| *day < target.from).collect())
        .collect();

    let moved = earlier.iter().flatten().map(|(_, row)| row.net());
    let opening = sum_amounts(moved.chain(accounts.iter().map(|dated| dated.account.opening)));

    let missing = earlier.iter().flat_map(|rows| rows.iter().rev().take(count_unbooked(rows, opening, target)));
    let open = missing.filter(|(_, row)| !answers.contains_key(&row.number));
    let strays: Vec<RowError> = open.map(|(_, row)| quote_day(row, "agency-ask-unbooked")).collect();

    if strays.is_empty() { Ok(()) } else { Err(Stop::Strays(strays, true)) }
}
