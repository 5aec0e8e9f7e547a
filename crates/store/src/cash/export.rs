//! Queries used only by exports: by day instead of by month, and across all cash books of a place.

use super::balance;
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::build::project::ProjectState;
use civic::build::workday::Workdays;
use civic::cash::Month;
use civic::cash::balance::Balances;
use civic::cash::movement::{AccountFundPair, CashCategory, CategoryGroup, Movement};
use civic::cash::period::Period;
use civic::id::{CashbookId, PlaceId, ProjectId, PurseId, TillId};
use civic::money::Fen;
use civic::time::Day;

/// Lists the cash books of a place, its descendants and the villages that joined it, ordered by village code.
pub fn list_book_ids(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<CashbookId>> {
    let rows: Vec<(CashbookId,)> = tx.fetch_whole(
        sql!(
            "SELECT c.id FROM place l JOIN cashbook c ON c.county_id = l.county_id AND c.village_id = l.id
             WHERE l.county_id = $1 AND (l.id = $2 OR l.village_id = $2 OR l.township_id = $2 OR l.root_id = $2)
             ORDER BY l.code, c.id LIMIT 20000"
        ),
        args![place],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

/// Lists the movements of a period by number, starting after `after`.
pub fn list_movements(
    tx: &mut Tx<'_>,
    book: CashbookId,
    period: Period,
    after: i64,
    rows_max: u32,
) -> Result<Vec<Movement>> {
    tx.fetch_all(
        sql!(
            Movement,
            "SELECT {} FROM movement WHERE county_id = $1 AND cashbook_id = $2 AND number > $3
             AND moved_on >= $4 AND moved_on <= $5 ORDER BY number LIMIT $6"
        ),
        args![book, after, period.from, period.until, rows_max],
    )
}

/// Loads the balances at the end of a day, ignoring reserved money.
pub fn load_balances(tx: &mut Tx<'_>, book: CashbookId, day: Day) -> Result<Balances> {
    type Ends = (Option<TillId>, Option<PurseId>, Option<TillId>, Option<PurseId>, Fen);
    let month = Month::from_day(day);
    let mut balances = balance::load_at_month_end(tx, book, month.previous())?;
    let rows: Vec<Ends> = tx.fetch_whole(
        sql!(
            "SELECT from_till_id, from_purse_id, to_till_id, to_purse_id, CAST(SUM(amount_fen) AS BIGINT) FROM movement
             WHERE county_id = $1 AND cashbook_id = $2 AND month = $3 AND moved_on <= $4
             GROUP BY from_till_id, from_purse_id, to_till_id, to_purse_id LIMIT 100000"
        ),
        args![book, month, day],
    )?;
    for (from_till, from_purse, to_till, to_purse, sum) in rows {
        for (end, fen) in [(from_till.zip(from_purse), -sum.as_i64()), (to_till.zip(to_purse), sum.as_i64())] {
            if let Some((till, purse)) = end {
                balances.add_balance_change(AccountFundPair { till, purse }, month, Fen::new(fen));
            }
        }
    }
    Ok(balances)
}

/// The net income of one cash book category in one month: money in minus money out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MonthSum {
    pub month: Month,
    pub item: CashCategory,
    pub net: Fen,
}

impl FromRow for MonthSum {
    const TABLE: &'static str = "movement";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { month: row.get()?, item: row.get_enum()?, net: row.get()? })
    }
}

/// Sums the movements of every month that overlaps the period, excluding transfers.
pub fn sum_by_month(tx: &mut Tx<'_>, book: CashbookId, period: Period) -> Result<Vec<MonthSum>> {
    tx.fetch_whole(
        sql!(
            "SELECT month, item, CAST(SUM(CASE WHEN to_till_id IS NULL THEN -amount_fen ELSE amount_fen END) AS BIGINT) FROM movement
             WHERE county_id = $1 AND cashbook_id = $2 AND month >= $3 AND month <= $4 AND item <> 'transfer'
             GROUP BY month, item ORDER BY month LIMIT 50000"
        ),
        args![book, Month::from_day(period.from), Month::from_day(period.until)],
    )
}

/// The data of a published project that exports need.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExportProject {
    pub id: ProjectId,
    pub title: String,
    /// The day of the project's acceptance inspection.
    pub accepted_on: Option<Day>,
    /// Whether the project became a facility.
    pub is_asset: bool,
    /// The confirmed days of donated labour.
    pub days: Workdays,
    /// Whether the cash book has a fund or a transaction for the project.
    pub in_book: bool,
}

impl FromRow for ExportProject {
    const TABLE: &'static str = "project";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let (id, title, state): (_, _, ProjectState) = (row.get()?, row.get()?, row.get_enum()?);
        let (ended_on, facilities, quarters, in_book): (Option<Day>, i64, i64, i64) =
            (row.get()?, row.get()?, row.get()?, row.get()?);
        let accepted_on = ended_on.filter(|_| state == ProjectState::Accepted);
        Ok(Self {
            id,
            title,
            accepted_on,
            is_asset: facilities > 0,
            days: Workdays::from_quarter_days(quarters),
            in_book: in_book > 0,
        })
    }
}

/// The published projects of a book's village and its hamlets, oldest first.
pub fn list_projects(tx: &mut Tx<'_>, book: CashbookId, village: PlaceId) -> Result<Vec<ExportProject>> {
    tx.fetch_whole(
        sql!(
            "SELECT p.id, p.title, p.state, p.ended_on,
                 (SELECT COUNT(*) FROM facility f WHERE f.county_id = $1 AND f.project_id = p.id),
                 (SELECT COALESCE(CAST(SUM(g.quarters) AS BIGINT), 0) FROM contribution g
                  WHERE g.county_id = $1 AND g.project_id = p.id AND g.kind = 'labour' AND g.state = 'confirmed'),
                 CAST(CASE WHEN EXISTS (SELECT 1 FROM purse u WHERE u.county_id = $1 AND u.subject = p.id AND u.cashbook_id = $2)
                     OR (SELECT m.cashbook_id FROM movement m WHERE m.county_id = $1 AND m.project_id = p.id ORDER BY m.number LIMIT 1) = $2
                     THEN 1 ELSE 0 END AS BIGINT)
             FROM place l JOIN project p ON p.county_id = l.county_id AND p.place_id = l.id
             WHERE l.county_id = $1 AND l.village_id = (SELECT o.village_id FROM place o WHERE o.county_id = $1 AND o.id = $3)
             AND p.published_on IS NOT NULL ORDER BY p.id LIMIT 5000"
        ),
        args![book, village],
    )
}

/// The money of one facility in one year.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FacilityYearTotals {
    pub number: String,
    pub name: String,
    pub year: String,
    /// The net change of the facility's fund, excluding spending.
    pub came: Fen,
    /// Spending from the facility's own fund.
    pub spent: Fen,
    /// Spending on the facility from other funds.
    pub spent_elsewhere: Fen,
}

/// Lists the yearly totals of every facility with movements in the book, ordered by facility number and year.
pub fn list_facility_yearly_totals(tx: &mut Tx<'_>, book: CashbookId) -> Result<Vec<FacilityYearTotals>> {
    struct Row(String, String, String, CashCategory, Fen, Fen);
    impl FromRow for Row {
        const TABLE: &'static str = "movement";
        fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
            Ok(Self(row.get()?, row.get()?, row.get()?, row.get_enum()?, row.get()?, row.get()?))
        }
    }
    let rows: Vec<Row> = tx.fetch_all(
        sql!(
            "SELECT f.number, f.name, SUBSTR(m.month, 1, 4), m.item,
                 CAST(SUM(CASE WHEN m.to_purse_id = u.id THEN m.amount_fen ELSE 0 END
                     - CASE WHEN m.from_purse_id = u.id THEN m.amount_fen ELSE 0 END) AS BIGINT),
                 CAST(SUM(CASE WHEN m.to_till_id IS NULL THEN -m.amount_fen ELSE m.amount_fen END) AS BIGINT)
             FROM movement m JOIN facility f ON f.county_id = m.county_id AND f.id = m.facility_id
                 LEFT JOIN purse u ON u.county_id = m.county_id AND u.cashbook_id = m.cashbook_id AND u.kind = 'upkeep' AND u.subject = f.id
             WHERE m.county_id = $1 AND m.cashbook_id = $2
             GROUP BY f.number, f.name, SUBSTR(m.month, 1, 4), m.item ORDER BY 1, 3 LIMIT 100000"
        ),
        args![book],
    )?;
    let years = rows.chunk_by(|a, b| (&a.0, &a.2) == (&b.0, &b.2)).filter_map(|items| {
        let Row(number, name, year, ..) = items.first()?;
        let sum = |spending: bool, of: fn(&Row) -> i64| {
            let own = items.iter().filter(|row| (row.3.category_group() == CategoryGroup::Spending) == spending);
            Fen::new(own.map(of).fold(0, i64::saturating_add))
        };
        Some(FacilityYearTotals {
            number: number.clone(),
            name: name.clone(),
            year: year.clone(),
            came: sum(false, |row| row.4.as_i64()),
            spent: sum(true, |row| -row.4.as_i64()),
            spent_elsewhere: sum(true, |row| row.4.as_i64().saturating_sub(row.5.as_i64())),
        })
    });
    Ok(years.collect())
}
