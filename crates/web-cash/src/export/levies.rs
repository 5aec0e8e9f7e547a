//! The totals of levies. No export lists households, because it would show who has not paid.

use super::sheets::new_grid_with_header;
use app::cash::export::labels::CashbookExportLabels;
use app::{Result, cells};
use civic::cash::levy::{Levy, MoneyAndDays};
use civic::cash::period::Period;
use paper::sheet::{CellContent, SheetCell, SheetGrid, SumFormula};
use store::Tx;
use store::cash::levy::{self, receipt};
use table::Column;

pub(super) const LEVY_TOTALS_COLUMNS: &[Column<'_>] = &[
    Column::needed(&["一事一议", "Levy"]),
    Column::needed(&["年度", "Year"]),
    Column::needed(&["应筹金额", "Levied"]).once(),
    Column::needed(&["已交金额", "Paid"]).once(),
    Column::optional(&["未交金额", "Open"]).once(),
    Column::optional(&["应出工日", "Days levied"]),
    Column::optional(&["已出工日", "Days done"]),
    Column::optional(&["未出工日", "Days open"]),
];

/// Lists the levies, current and past, whose money goes into this cash book.
fn list_book_levies(tx: &mut Tx<'_>, labels: &CashbookExportLabels) -> Result<Vec<Levy>> {
    let mut all = Vec::new();
    for project in labels.projects.values().filter(|one| one.in_book) {
        all.extend(levy::list_by_project(tx, project.id)?);
    }
    Ok(all)
}

fn push_levy_row(grid: &mut SheetGrid, keys: &[SheetCell], owed: MoneyAndDays, paid: MoneyAndDays) {
    let (at, first) = (grid.next_row_index(), keys.len());
    let open = |column: usize| {
        [CellContent::Sum(SumFormula::from_cells_of_row(at, [column]).minus_cell_range(at..at + 1, column + 1))]
    };
    let (money, days) =
        (cells![owed.money, paid.money].map(CellContent::Value), cells![owed.days, paid.days].map(CellContent::Value));
    grid.push_data_row(
        keys.iter().cloned().map(CellContent::Value).chain(money).chain(open(first)).chain(days).chain(open(first + 3)),
    );
}

pub(super) fn load_totals_grid(tx: &mut Tx<'_>, labels: &CashbookExportLabels, _: Period) -> Result<SheetGrid> {
    let mut grid = new_grid_with_header(labels, "export-levies", None, LEVY_TOTALS_COLUMNS);
    for one in list_book_levies(tx, labels)? {
        let keys = cells![labels.w.format_title(&one), one.plan.from.year().to_string()];
        push_levy_row(&mut grid, &keys, one.sums.owed, receipt::sum_confirmed_money_and_days(tx, one.id)?);
    }
    grid.push_column_totals(&labels.w.t("export-total"), &[2, 3, 4, 5, 6, 7]);
    Ok(grid)
}
