//! Compares the totals of a journal with the movements that are read into the month.

use super::balances::RowKind;
use super::days::{DatedAccount, quote_day};
use super::rows::{JournalRow, Label};
use super::{JournalTarget, Stop};
use civic::cash::Month;
use civic::money::{Fen, sum_amounts};
use civic::people::table::RowError;
use civic::time::Day;
use std::collections::BTreeMap;

type Movement<'r> = (Day, &'r JournalRow);

/// Income and spending.
fn add_up<'m>(movements: impl IntoIterator<Item = &'m Movement<'m>>) -> [Fen; 2] {
    let add = |[came, went]: [Fen; 2], (_, row): &Movement<'_>| [came.plus(row.came()), went.plus(row.went())];
    movements.into_iter().fold([Fen::default(); 2], add)
}

/// An empty cell states nothing, and the income may include the balance that was brought forward.
fn agrees(total: &JournalRow, [came, went]: [Fen; 2], brought_forward: &[Fen]) -> bool {
    let [came_cells, went_cells] = &total.sides;
    let mut incomes = brought_forward.iter().map(|opening| opening.plus(came)).chain([came]);

    (came_cells.is_empty() || incomes.any(|income| income == total.came()))
        && (went_cells.is_empty() || went == total.went())
}

/// The movements that a total may cover. All are in the file's order.
struct Coverage<'m> {
    /// Those of its account.
    all: &'m [Movement<'m>],
    above: &'m [Movement<'m>],
    /// Those since the last total of the same name. A total that heads the account covers all.
    section: &'m [Movement<'m>],
    /// Those of every account.
    file: &'m [Movement<'m>],
}

impl Coverage<'_> {
    fn list_month_sums(&self) -> Vec<[Fen; 2]> {
        let neighbours = [self.above.last(), self.all.get(self.above.len())];
        let months = neighbours.into_iter().flatten().map(|(day, _)| Month::from_day(*day));

        let add_month = |month| {
            [self.all, self.file].map(|rows| add_up(rows.iter().filter(|(day, _)| Month::from_day(*day) == month)))
        };
        months.flat_map(add_month).collect()
    }

    fn list_other_sums(&self) -> [[Fen; 2]; 5] {
        let last_day = self.above.last().map(|(day, _)| *day);
        let of_last_day = add_up(self.above.iter().filter(|(day, _)| Some(*day) == last_day));

        [add_up(self.section), add_up(self.above), add_up(self.all), add_up(self.file), of_last_day]
    }

    fn check(&self, total: &JournalRow, openings: &[Fen], month: Month) -> Result<(), Stop> {
        let (inside, outside): (Vec<Movement<'_>>, Vec<Movement<'_>>) =
            self.section.iter().partition(|(day, _)| Month::from_day(*day) == month);
        if inside.is_empty() {
            return Ok(());
        }

        let is_monthly = matches!(total.label, Some((Label::MonthTotal, _)));
        let mut sums = self.list_month_sums();
        sums.extend(self.list_other_sums().into_iter().filter(|_| !is_monthly));
        if sums.into_iter().any(|sums| agrees(total, sums, openings)) {
            return Ok(());
        }

        // The agency counts these rows in one month, although their dates say otherwise.
        if agrees(total, add_up(self.section), openings) {
            return Err(match inside.first().filter(|_| inside.len() < outside.len()) {
                Some((_, row)) => Stop::Fault(quote_day(row, "agency-row-among-others")),
                None => {
                    Stop::Strays(outside.iter().map(|(_, row)| quote_day(row, "agency-ask-counted")).collect(), false)
                }
            });
        }

        let [came, went] = add_up(if is_monthly { inside.as_slice() } else { self.section });
        let (key, sum) = if agrees(total, [came, total.went()], openings) {
            ("agency-row-total-went", went)
        } else {
            ("agency-row-total-came", came)
        };
        Err(Stop::Fault(RowError::new(total.number, 0, key, &sum.to_string())))
    }
}

fn check_account_totals(dated: &DatedAccount<'_>, file: &[Movement<'_>], target: &JournalTarget) -> Result<(), Stop> {
    let earlier = dated.movements.iter().filter(|(day, _)| *day < target.month().first_day());
    let openings =
        [dated.account.opening, sum_amounts(earlier.map(|(_, row)| row.net()).chain([dated.account.opening]))];

    let mut all = dated.movements.clone();
    all.sort_by_key(|(_, row)| row.number);

    let totals = dated.account.rows.iter().filter(|(_, kind)| *kind == RowKind::Total);
    let mut totals: Vec<&JournalRow> = totals.map(|(row, _)| *row).collect();
    totals.sort_by_key(|row| row.number);

    let mut section_starts: BTreeMap<&str, usize> = BTreeMap::new();
    for total in totals {
        let Some((Label::MonthTotal | Label::Total, name)) = &total.label else { continue };

        let end = all.partition_point(|(_, row)| row.number < total.number);
        let start = section_starts.insert(name, end).unwrap_or_default();
        let above = all.get(..end).unwrap_or_default();
        let section = if above.is_empty() { &all } else { above.get(start..).unwrap_or_default() };

        Coverage { all: &all, above, section, file }.check(total, &openings, target.month())?;
    }
    Ok(())
}

/// Totals of other months are not checked, because nothing of them is stored.
pub(super) fn check_totals(accounts: &[DatedAccount<'_>], target: &JournalTarget) -> Result<(), Stop> {
    let rows = accounts.iter().flat_map(|dated| &dated.account.rows);
    let unlabelled = rows.filter(|(_, kind)| *kind == RowKind::Unlabelled);
    let unlabelled: Vec<RowError> =
        unlabelled.map(|(row, _)| RowError::new(row.number, 0, "agency-ask-total", "")).collect();
    if !unlabelled.is_empty() {
        return Err(Stop::Unlabelled(unlabelled));
    }

    let file: Vec<Movement<'_>> = accounts.iter().flat_map(|dated| &dated.movements).copied().collect();
    accounts.iter().try_for_each(|dated| check_account_totals(dated, &file, target))
}
