//! Receipts for levied money and labour.

use crate::entity::{Entity, entity_table};
use crate::wait::LoadWaitContext;
use crate::{Result, RowWithExtraColumn, Tx, args, sql};
use civic::build::workday::Workdays;
use civic::cash::levy::{MoneyAndDays, Receipt, ReceiptPayment};
use civic::id::{DueId, FileId, HouseholdId, LevyId, PlaceId, ReceiptId, TillId};
use civic::money::Fen;
use civic::time::Day;
use civic::wait::PendingTaskParent;

entity_table! {
    Receipt in "receipt", |row, one| {
        id: fixed,
        levy: fixed "levy_id",
        matter: fixed "matter_id",
        due: fixed "due_id",
        paid: {
            money: fixed "amount_fen" = one.amounts().money,
            quarters: fixed = one.amounts().days.to_quarter_days(),
            number: fixed = one.number(),
            till_id: fixed = to_account_and_task_columns(&one.paid).0,
            task: fixed = to_account_and_task_columns(&one.paid).1,
        } => match (MoneyAndDays { money, days: Workdays::from_quarter_days(quarters) }, number, till_id, task) {
            (given, Some(number), Some(till), None) => ReceiptPayment::Money { amount: given.money, number, till },
            (given, None, None, Some(task)) => ReceiptPayment::Labour { days: given.days, task },
            _ => return Err(row.corrupt_error()),
        },
        on: fixed "given_on",
        photo: fixed "photo_id",
        state: mutable as token,
        entered_by: fixed,
        checked_by: mutable,
        reason: mutable,
        version: fixed,
    }
}

/// Splits a payment into two columns: the account for money, and the task for labour. Exactly one is set.
fn to_account_and_task_columns(paid: &ReceiptPayment) -> (Option<TillId>, Option<&String>) {
    match paid {
        ReceiptPayment::Money { till, .. } => (Some(*till), None),
        ReceiptPayment::Labour { task, .. } => (None, Some(task)),
    }
}

impl Entity for Receipt {
    type Id = ReceiptId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

impl LoadWaitContext<Receipt> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Receipt) -> Result<Self> {
        super::load_pending_task_parent(tx, one.levy)
    }
}

/// Lists the receipts of one household's due, oldest first.
pub fn list_by_household_due(tx: &mut Tx<'_>, due: DueId) -> Result<Vec<Receipt>> {
    tx.fetch_whole(
        sql!(Receipt, "SELECT {} FROM receipt WHERE county_id = $1 AND due_id = $2 ORDER BY id LIMIT 10000"),
        args![due],
    )
}

/// Lists the oldest unconfirmed receipts of a levy, each with its household's label.
pub fn list_unconfirmed(
    tx: &mut Tx<'_>,
    levy: LevyId,
    rows_max: u32,
) -> Result<Vec<RowWithExtraColumn<Receipt, String>>> {
    tx.fetch_all(
        sql!(
            Receipt,
            "SELECT {r}, h.label FROM receipt r JOIN due d ON d.county_id = r.county_id AND d.id = r.due_id
             JOIN household h ON h.county_id = d.county_id AND h.id = d.household_id
             WHERE r.county_id = $1 AND r.levy_id = $2 AND r.state = 'entered' ORDER BY r.id LIMIT $3"
        ),
        args![levy, rows_max],
    )
}

/// Searches a levy's confirmed receipts by receipt number or household label, newest first, each with its household's
/// label.
pub fn search_confirmed(
    tx: &mut Tx<'_>,
    levy: LevyId,
    (number, label): (&str, &str),
    rows_max: u32,
) -> Result<Vec<RowWithExtraColumn<Receipt, String>>> {
    tx.fetch_all(
        sql!(
            Receipt,
            "SELECT {r}, h.label FROM receipt r JOIN due d ON d.county_id = r.county_id AND d.id = r.due_id
             JOIN household h ON h.county_id = d.county_id AND h.id = d.household_id
             WHERE r.county_id = $1 AND r.levy_id = $2 AND r.state = 'confirmed' AND (r.number = $3 OR h.label = $5)
             ORDER BY r.id DESC LIMIT $4"
        ),
        args![levy, number, rows_max, label],
    )
}

pub fn count_unconfirmed(tx: &mut Tx<'_>, levy: LevyId) -> Result<i64> {
    tx.fetch_number(
        sql!("SELECT COUNT(*) FROM receipt WHERE county_id = $1 AND levy_id = $2 AND state = 'entered'"),
        args![levy],
    )
}

/// The money and the days on a levy's confirmed receipts.
pub fn sum_confirmed_money_and_days(tx: &mut Tx<'_>, levy: LevyId) -> Result<MoneyAndDays> {
    let (money, quarters): (Fen, i64) = tx.fetch_one(
        sql!(
            "SELECT COALESCE(CAST(SUM(amount_fen) AS BIGINT), 0), COALESCE(CAST(SUM(quarters) AS BIGINT), 0) FROM receipt
             WHERE county_id = $1 AND levy_id = $2 AND state = 'confirmed'"
        ),
        args![levy],
    )?;
    Ok(MoneyAndDays { money, days: Workdays::from_quarter_days(quarters) })
}

/// Sums the confirmed money of a project's levies, as (households with lower ids, this household, all households).
pub fn sum_for_refund_share(
    tx: &mut Tx<'_>,
    project: civic::id::ProjectId,
    household: HouseholdId,
) -> Result<(Fen, Fen, Fen)> {
    tx.fetch_one(
        sql!(
            "SELECT COALESCE(CAST(SUM(CASE WHEN d.household_id < $3 THEN r.amount_fen ELSE 0 END) AS BIGINT), 0),
                 COALESCE(CAST(SUM(CASE WHEN d.household_id = $3 THEN r.amount_fen ELSE 0 END) AS BIGINT), 0),
                 COALESCE(CAST(SUM(r.amount_fen) AS BIGINT), 0)
             FROM levy l JOIN receipt r ON r.county_id = l.county_id AND r.levy_id = l.id AND r.state = 'confirmed'
             JOIN due d ON d.county_id = r.county_id AND d.id = r.due_id WHERE l.county_id = $1 AND l.project_id = $2"
        ),
        args![project, household],
    )
}

/// Finds the day of a non-void receipt with this number in any levy of the village.
pub fn find_day_by_receipt_number(tx: &mut Tx<'_>, village: PlaceId, number: &str) -> Result<Option<Day>> {
    let found: Option<(Day,)> = tx.fetch_optional(
        sql!(
            "SELECT r.given_on FROM receipt r JOIN levy l ON l.county_id = r.county_id AND l.id = r.levy_id
             JOIN place p ON p.county_id = l.county_id AND p.id = l.place_id
             WHERE r.county_id = $1 AND r.number = $3 AND r.state <> 'void' AND (p.id = $2 OR p.village_id = $2) LIMIT 1"
        ),
        args![village, number],
    )?;
    Ok(found.map(|(day,)| day))
}

/// Finds the number and day of a non-void money receipt whose photo has the same content as `photo`.
pub fn find_by_photo(tx: &mut Tx<'_>, photo: FileId) -> Result<Option<(String, Day)>> {
    tx.fetch_optional(
        sql!(
            "SELECT r.number, r.given_on FROM file f JOIN file o ON o.county_id = f.county_id AND o.digest = f.digest
             JOIN receipt r ON r.county_id = o.county_id AND r.photo_id = o.id
             WHERE f.county_id = $1 AND f.id = $2 AND r.number IS NOT NULL AND r.state <> 'void' LIMIT 1"
        ),
        args![photo],
    )
}

pub struct HouseholdPayment {
    pub household: HouseholdId,
    pub label: String,
    pub paid: Fen,
}

/// What each household has paid to a project's levies, in the order in which `sum_for_refund_share` adds them up.
pub fn list_paid_by_household(tx: &mut Tx<'_>, project: civic::id::ProjectId) -> Result<Vec<HouseholdPayment>> {
    let rows: Vec<(HouseholdId, String, Fen)> = tx.fetch_whole(
        sql!(
            "SELECT h.id, h.label, CAST(SUM(r.amount_fen) AS BIGINT)
             FROM levy l JOIN receipt r ON r.county_id = l.county_id AND r.levy_id = l.id AND r.state = 'confirmed'
             JOIN due d ON d.county_id = r.county_id AND d.id = r.due_id
             JOIN household h ON h.county_id = d.county_id AND h.id = d.household_id
             WHERE l.county_id = $1 AND l.project_id = $2 GROUP BY h.id, h.label ORDER BY h.id LIMIT 20000"
        ),
        args![project],
    )?;
    Ok(rows.into_iter().map(|(household, label, paid)| HouseholdPayment { household, label, paid }).collect())
}
