//! Queries for lists of bills. Attachments and notes are not loaded.

use crate::people::place::shorten_names;
use crate::{Result, RowWithExtraColumn, Tx, args, sql};
use civic::build::doorstep::HouseholdWorksJob;
use civic::build::project::Project;
use civic::cash::bill::{Bill, BillAttachment, BillInvoiceDetails, BillState, PossibleDuplicateBills};
use civic::id::{CashbookId, FacilityId, PlaceId, ProjectId};
use civic::money::Fen;
use civic::token::StrEnum;
use uuid::Uuid;

/// Lists a book's bills by number, starting after `after`.
pub fn list_page(tx: &mut Tx<'_>, book: CashbookId, after: i64, rows_max: u32) -> Result<Vec<Bill>> {
    tx.fetch_all(
        sql!(
            Bill,
            "SELECT {} FROM bill WHERE county_id = $1 AND cashbook_id = $2 AND number > $3 ORDER BY number LIMIT $4"
        ),
        args![book, after, rows_max],
    )
}

/// Lists a book's bills, newest first, starting below the number `before`. Without `all`, only the public ones.
pub fn list_latest(
    tx: &mut Tx<'_>,
    book: CashbookId,
    all: bool,
    state: Option<BillState>,
    before: Option<i64>,
    rows_max: u32,
) -> Result<Vec<Bill>> {
    tx.fetch_all(
        sql!(
            Bill,
            "SELECT {} FROM bill WHERE county_id = $1 AND cashbook_id = $2 AND number < $3
                 AND ($4 OR approver IS NOT NULL AND state NOT IN ('signing', 'returned'))
                 AND (CAST($6 AS TEXT) IS NULL OR state = CAST($6 AS TEXT))
             ORDER BY number DESC LIMIT $5"
        ),
        args![book, before.unwrap_or(i64::MAX), all, rows_max, state.map(StrEnum::as_str)],
    )
}

/// The oldest bills of a book in one state.
pub fn list_by_state(tx: &mut Tx<'_>, book: CashbookId, state: BillState, rows_max: u32) -> Result<Vec<Bill>> {
    tx.fetch_all(
        sql!(
            Bill,
            "SELECT {} FROM bill WHERE county_id = $1 AND cashbook_id = $2 AND state = $3 ORDER BY number LIMIT $4"
        ),
        args![book, state.as_str(), rows_max],
    )
}

/// Lists the first 1,000 bills of a project, including withdrawn ones.
pub fn list_by_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Bill>> {
    tx.fetch_whole(
        sql!(Bill, "SELECT {} FROM bill WHERE county_id = $1 AND project_id = $2 ORDER BY number LIMIT 10000"),
        args![project],
    )
}

/// Lists the first 1,000 bills of a facility, including withdrawn ones.
pub fn list_by_facility(tx: &mut Tx<'_>, facility: FacilityId) -> Result<Vec<Bill>> {
    tx.fetch_all(
        sql!(Bill, "SELECT {} FROM bill WHERE county_id = $1 AND facility_id = $2 ORDER BY number LIMIT 1000"),
        args![facility],
    )
}

/// Lists the first 1,000 bills of a doorstep job or a work order, including withdrawn ones.
pub fn list_by_job_or_work_order(tx: &mut Tx<'_>, subject: Uuid) -> Result<Vec<Bill>> {
    tx.fetch_whole(
        sql!(Bill, "SELECT {} FROM bill WHERE county_id = $1 AND subject_id = $2 ORDER BY number LIMIT 10000"),
        args![subject],
    )
}

/// Loads the bills with these ids, using one query per 25 ids.
pub fn list_by_ids(tx: &mut Tx<'_>, ids: &[Uuid]) -> Result<Vec<Bill>> {
    let mut bills = Vec::new();
    for some in ids.chunks(25) {
        bills.extend(tx.fetch_all::<Bill>(
            sql!(
                Bill,
                "SELECT {} FROM bill WHERE county_id = $1 AND id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14,
                     $15, $16, $17, $18, $19, $20, $21, $22, $23, $24, $25, $26) ORDER BY id LIMIT 25"
            ),
            &crate::pad_id_list::<25>(some),
        )?);
    }
    Ok(bills)
}

/// The money that a project's bills paid, by the name of the budget line.
pub fn sum_paid_by_budget_line(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<(Option<String>, Fen)>> {
    tx.fetch_whole(
        sql!(
            "SELECT line, CAST(SUM(paid_fen) AS BIGINT) FROM bill WHERE county_id = $1 AND project_id = $2 AND paid_fen IS NOT NULL
             GROUP BY line ORDER BY MIN(number) LIMIT 10000"
        ),
        args![project],
    )
}

/// The number of a project's bills that are neither paid nor withdrawn.
pub fn count_unpaid(tx: &mut Tx<'_>, project: ProjectId) -> Result<i64> {
    tx.fetch_number(
        sql!("SELECT COUNT(*) FROM bill WHERE county_id = $1 AND project_id = $2 AND state IN ('signing', 'returned', 'approved')"),
        args![project],
    )
}

/// Lists the bills of one bundle: a batch handed to the township's accounting agency. A bill handed over several times
/// belongs to its latest bundle.
pub fn list_by_handover_batch(tx: &mut Tx<'_>, book: CashbookId, bundle: i64) -> Result<Vec<Bill>> {
    tx.fetch_all(
        sql!(
            Bill,
            "SELECT {} FROM bill WHERE county_id = $1 AND cashbook_id = $2 AND bundle = $3 ORDER BY number LIMIT 100"
        ),
        args![book, bundle],
    )
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HandoverBatchSummary {
    pub number: i64,
    pub bills: i64,
    /// The number of the bundle's bills that the accounting agency has booked.
    pub taken: i64,
    pub paid: Fen,
}

/// Lists a cash book's newest bundles of bills handed to the accounting agency.
pub fn list_handover_batches(tx: &mut Tx<'_>, book: CashbookId, rows_max: u32) -> Result<Vec<HandoverBatchSummary>> {
    let rows: Vec<(i64, i64, i64, Fen)> = tx.fetch_all(
        sql!(
            "SELECT bundle, COUNT(*), COUNT(voucher), COALESCE(CAST(SUM(paid_fen) AS BIGINT), 0) FROM bill
             WHERE county_id = $1 AND cashbook_id = $2 AND bundle > 0 GROUP BY bundle ORDER BY bundle DESC LIMIT $3"
        ),
        args![book, rows_max],
    )?;
    Ok(rows
        .into_iter()
        .map(|(number, bills, taken, paid)| HandoverBatchSummary { number, bills, taken, paid })
        .collect())
}

/// Lists a village's newest 500 bills for the payee, from both of its cash books, excluding withdrawn ones.
pub(super) fn list_by_payee(tx: &mut Tx<'_>, place: PlaceId, says: &BillInvoiceDetails) -> Result<Vec<Bill>> {
    tx.fetch_whole(
        sql!(
            Bill,
            "SELECT {} FROM bill WHERE county_id = $1 AND place_id = $2 AND payee_key = $3 AND state <> 'withdrawn'
             ORDER BY dated_on DESC, id DESC LIMIT 10000"
        ),
        args![place, says.payee_fingerprint()],
    )
}

/// Like `list_by_payee`, with the bills of the same purpose.
pub(super) fn list_by_payee_or_purpose(
    tx: &mut Tx<'_>,
    place: PlaceId,
    says: &BillInvoiceDetails,
) -> Result<Vec<Bill>> {
    tx.fetch_whole(
        sql!(
            Bill,
            "SELECT {} FROM bill WHERE county_id = $1 AND place_id = $2 AND (payee_key = $3 OR purpose = $4) AND state <> 'withdrawn'
             ORDER BY dated_on DESC, id DESC LIMIT 10000"
        ),
        args![place, says.payee_fingerprint(), says.purpose.as_str()],
    )
}

/// Lists the county's bills that have any of these files attached.
pub(super) fn list_by_attachments(tx: &mut Tx<'_>, papers: &[BillAttachment]) -> Result<Vec<(Bill, String)>> {
    let mut found = Vec::new();
    for paper in papers {
        let rows: Vec<RowWithExtraColumn<Bill, String>> = tx.fetch_all(
            sql!(
                Bill,
                "SELECT {b}, l.name FROM file f CROSS JOIN bill_paper p CROSS JOIN bill b CROSS JOIN place l
                 WHERE f.county_id = $1 AND f.digest = $2 AND p.county_id = $1 AND p.file_id = f.id AND b.county_id = $1
                     AND b.id = p.bill_id AND b.state <> 'withdrawn' AND l.county_id = $1 AND l.id = b.place_id
                 ORDER BY b.created_at, b.number LIMIT 200"
            ),
            args![paper.digest],
        )?;
        found.extend(rows.into_iter().map(|RowWithExtraColumn(bill, place)| (bill, place)));
    }
    Ok(shorten_names(found, |row| &mut row.1))
}

/// Loads the possible duplicates of a bill that is being written.
pub(super) fn load_possible_duplicates(
    tx: &mut Tx<'_>,
    place: PlaceId,
    says: &BillInvoiceDetails,
    papers: &[BillAttachment],
) -> Result<PossibleDuplicateBills> {
    let of_receipt: Vec<RowWithExtraColumn<Bill, String>> = tx.fetch_all(
        sql!(
            Bill,
            "SELECT {b}, l.name FROM bill b JOIN place l ON l.county_id = $1 AND l.id = b.place_id
             WHERE b.county_id = $1 AND b.receipt_key = $2 AND b.state <> 'withdrawn' ORDER BY b.created_at, b.number LIMIT 200"
        ),
        args![says.receipt_fingerprint(place)],
    )?;
    let mut of_day = list_by_payee(tx, place, says)?;
    of_day.retain(|other| other.says.dated == says.dated);
    let of_receipt = of_receipt
        .into_iter()
        .map(|RowWithExtraColumn(bill, place)| (bill, civic::people::place::shorten_place_name(&place)))
        .collect();
    Ok(PossibleDuplicateBills { of_file: list_by_attachments(tx, papers)?, of_receipt, of_day })
}

/// The numbers of the book's other bills whose payment has the same bank reference.
pub fn list_numbers_with_same_reference(tx: &mut Tx<'_>, bill: &Bill) -> Result<Vec<i64>> {
    let Some(reference) = bill.paid.as_ref().and_then(|paid| paid.reference.as_deref()) else { return Ok(Vec::new()) };

    let numbers: Vec<(i64,)> = tx.fetch_all(
        sql!(
            "SELECT number FROM bill WHERE county_id = $1 AND cashbook_id = $2 AND number <> $3
             AND UPPER(reference) = UPPER(CAST($4 AS TEXT)) ORDER BY number LIMIT 10"
        ),
        args![bill.cashbook, bill.number, reference],
    )?;
    Ok(numbers.into_iter().map(|(number,)| number).collect())
}

/// Lists the bills of a book that were paid in a month and approved only after their payment.
pub fn list_paid_before_approval(tx: &mut Tx<'_>, end: &accounting::month_end::MonthEnd) -> Result<Vec<Bill>> {
    tx.fetch_all(
        sql!(
            Bill,
            "SELECT {} FROM bill WHERE county_id = $1 AND place_id = $2 AND approved_on > $4 AND cashbook_id = $3
             AND paid_on BETWEEN $4 AND $5 AND paid_on < approved_on ORDER BY approved_on, number LIMIT 200"
        ),
        args![end.village, end.cashbook, end.month.first_day(), end.month.last_day()],
    )
}

pub fn list_by_works(tx: &mut Tx<'_>, jobs: &[HouseholdWorksJob], projects: &[Project]) -> Result<Vec<Bill>> {
    let mut bills = Vec::new();
    for job in jobs {
        bills.extend(list_by_job_or_work_order(tx, job.id.uuid())?);
    }
    for project in projects {
        bills.extend(list_by_project(tx, project.id)?);
    }
    Ok(bills)
}
