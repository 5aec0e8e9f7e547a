//! Reads a facility's income and spending from the cash book.

use crate::cash::{balance, cashbook, purse, sums};
use crate::{Result, Tx, args, sql};
use civic::cash::Month;
use civic::cash::movement::Movement;
use civic::cash::purse::FundPurpose;
use civic::id::{CashbookId, FacilityId};
use civic::manage::upkeep_account::YearlyUpkeepStatement;
use civic::time::Day;

/// Returns a facility's cash book id and its statement of income and spending for the months from `from` to `until`.
/// `None` if the village keeps no cash book.
pub fn find_by_facility(
    tx: &mut Tx<'_>,
    id: FacilityId,
    (from, until): (Day, Day),
) -> Result<Option<(CashbookId, YearlyUpkeepStatement)>> {
    let facility = tx.get(id)?;
    let Some(book) = cashbook::find_serving(tx, &facility)? else { return Ok(None) };
    let (from, until, own) = (
        Month::from_day(from),
        Month::from_day(until),
        purse::find_fund_by_earmark(tx, book.id, FundPurpose::Upkeep(id))?,
    );
    let (before, after) =
        (balance::load_at_month_end(tx, book.id, from.previous())?, balance::load_at_month_end(tx, book.id, until)?);
    let (carried, left) = own.map(|own| (before.fund_balance(own.id), after.fund_balance(own.id))).unwrap_or_default();
    Ok(Some((
        book.id,
        YearlyUpkeepStatement::from_balances(carried, left, &sums::sum_by_facility(tx, id, from, until)?),
    )))
}

/// Lists a facility's movements in the months from `from` to `until`, newest first.
pub fn list_movements(
    tx: &mut Tx<'_>,
    id: FacilityId,
    (from, until): (Day, Day),
    rows_max: u32,
) -> Result<Vec<Movement>> {
    tx.fetch_all(
        sql!(
            Movement,
            "SELECT {} FROM movement WHERE county_id = $1 AND facility_id = $2 AND month >= $3 AND month <= $4 ORDER BY number DESC LIMIT $5"
        ),
        args![id, Month::from_day(from), Month::from_day(until), rows_max],
    )
}
