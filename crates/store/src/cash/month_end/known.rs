//! Loads what a book holds already, for the lines of the agency's list that may be the same, or pay or reverse it.

use super::{list_by_book, list_movements, load_opening};
use crate::cash::bill;
use crate::{Result, RowWithExtraColumn, Tx, args, sql};
use accounting::month_end::MonthEnd;
use civic::cash::agency_list::{AgencyLine, AgencyList, EarlierEntry, KnownEntries, LINES_MAX, LineLink};
use civic::cash::bill::{Bill, BillState};
use civic::cash::movement::{Movement, MovementCauseKind};
use civic::money::Fen;
use uuid::Uuid;

/// How far back red ink finds its line.
const EARLIER_MONTHS: u32 = 12;
const BILLS_PER_STATE_MAX: u32 = 200;

fn list_bills(tx: &mut Tx<'_>, end: &MonthEnd, states: [BillState; 3]) -> Result<Vec<Bill>> {
    let mut bills = Vec::new();
    for state in states {
        bills.extend(bill::list_by_state(tx, end.cashbook, state, BILLS_PER_STATE_MAX)?);
    }

    // Refunds and dividends have their own lists, and are paid on their own pages.
    bills.retain(|bill| !bill.has_own_list() && bill.says.dated <= end.month.last_day());
    Ok(bills)
}

fn list_earlier_entries(tx: &mut Tx<'_>, end: &MonthEnd) -> Result<Vec<EarlierEntry>> {
    let months = list_by_book(tx, end.cashbook, Some(end.month), EARLIER_MONTHS)?;
    let Some(first_month) = months.last().map(|earliest| earliest.month) else { return Ok(Vec::new()) };
    let rows_max = EARLIER_MONTHS.saturating_mul(u32::try_from(LINES_MAX).unwrap_or(u32::MAX));

    let rows: Vec<RowWithExtraColumn<Movement, Option<Fen>>> = tx.fetch_all(
        sql!(
            Movement,
            "SELECT {m}, (SELECT CAST(SUM(c.amount_fen) AS BIGINT) FROM movement c
                     WHERE c.county_id = $1 AND c.corrects_id = m.id AND c.item <> 'transfer'
                         AND (c.month < $4 OR c.cause <> 'agency')
                         AND NOT EXISTS (SELECT 1 FROM movement b WHERE b.county_id = $1 AND b.reverses_id = c.id))
             FROM movement m WHERE m.county_id = $1 AND m.cashbook_id = $2 AND m.month >= $3 AND m.month < $4
                 AND m.corrects_id IS NULL AND m.reverses_id IS NULL
                 AND m.item NOT IN ('opening', 'transfer', 'gift', 'levy', 'award', 'dividend')
                 AND NOT EXISTS (SELECT 1 FROM movement r WHERE r.county_id = $1 AND r.reverses_id = m.id)
             ORDER BY m.month DESC, m.number DESC LIMIT $5"
        ),
        args![end.cashbook, first_month, end.month, rows_max],
    )?;
    let movements: Vec<(Movement, Fen)> = rows
        .into_iter()
        .rev()
        .map(|RowWithExtraColumn(movement, returned)| (movement, returned.unwrap_or_default()))
        .collect();

    let paid = movements.iter().filter(|(movement, _)| movement.cause.kind == MovementCauseKind::Bill);
    let bill_ids: Vec<Uuid> = paid.filter_map(|(movement, _)| movement.cause.id).collect();
    let bills = bill::list_by_ids(tx, &bill_ids)?;

    let lists: Vec<AgencyList> = months.into_iter().filter_map(|earlier| earlier.agency).collect();
    Ok(EarlierEntry::gather(movements, &bills, &lists))
}

fn list_linked_bills(tx: &mut Tx<'_>, list: &AgencyList) -> Result<Vec<Bill>> {
    let find_bill = |link| match link {
        Some(LineLink::PaysBill(id) | LineLink::BookedLate(id)) => Some(id.uuid()),
        _ => None,
    };
    let ids: Vec<Uuid> = list.lines.iter().filter_map(|line| find_bill(line.link)).collect();

    bill::list_by_ids(tx, &ids)
}

/// Earlier months are read only if a line may reverse. A closed month's checkers see the bills that its lines name.
pub fn load_known_entries(tx: &mut Tx<'_>, end: &MonthEnd, list: &AgencyList) -> Result<KnownEntries> {
    let (unpaid, mut unbooked) = if end.closing.is_some() {
        let linked = list_linked_bills(tx, list)?;
        (linked.clone(), linked)
    } else {
        (
            list_bills(tx, end, [BillState::Approved, BillState::Signing, BillState::Returned])?,
            list_bills(tx, end, [BillState::Paid, BillState::Handed, BillState::SentBack])?,
        )
    };
    unbooked.retain(|bill| bill.paid.as_ref().is_some_and(|paid| paid.on < end.month.first_day()));

    let may_reverse = list.lines.iter().any(AgencyLine::may_reverse);
    let movements = list_movements(tx, end)?;
    let vouchers = movements.chunk_by(|one, next| one.voucher == next.voucher);
    Ok(KnownEntries {
        opening: load_opening(tx, end)?,
        booked: vouchers.filter(|voucher| !civic::cash::bill::is_refiling(voucher)).flatten().cloned().collect(),
        earlier: if may_reverse { list_earlier_entries(tx, end)? } else { Vec::new() },
        unpaid,
        unbooked,
    })
}
