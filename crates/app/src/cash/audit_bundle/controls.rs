//! The month ends and contracts of an audit bundle. The bundle's checksums cover them; they have no proof for each row.

use crate::cash::export::labels::CashbookExportLabels;
use crate::{Locale, Result, cells};
use civic::cash::period::Period;
use civic::id::CashbookId;
use civic::money::Fen;
use paper::sheet::SheetCell;
use store::Tx;
use store::cash::month_end;

/// Each file's name and title, and the keys of its columns.
pub(super) const FILES: [(&str, &str, &[&str]); 2] = [
    (
        "month-ends.csv",
        "noun-month_end",
        &[
            "noun-cashbook",
            "audit-bundle-month",
            "heading-noun-till",
            "audit-bundle-what",
            "drafts-day",
            "audit-bundle-amount",
            "audit-bundle-words",
        ],
    ),
    (
        "contracts.csv",
        "audit-bundle-contracts",
        &[
            "noun-cashbook",
            "noun-project",
            "bill-payee",
            "drafts-day",
            "audit-bundle-amount",
            "contract-retention",
            "heading-cash-debts",
        ],
    ),
];

/// A row for each closed balance, stated balance, difference, verdict and finding.
fn list_month_rows(tx: &mut Tx<'_>, labels: &CashbookExportLabels, period: Period) -> Result<Vec<[SheetCell; 7]>> {
    let (w, mut rows) = (&labels.w, Vec::new());
    let months =
        month_end::list_by_book(tx, labels.book_id(), Some(civic::cash::Month::from_day(period.until).next()), 1200)?;
    for listed in months.iter().rev().filter(|one| one.month.last_day() >= period.from) {
        let (end, last) = (tx.get(listed.id)?, listed.month.last_day());
        let mut add = |till: Option<civic::id::TillId>,
                       what: String,
                       day: civic::time::Day,
                       amount: Option<Fen>,
                       words: Option<&String>| {
            rows.push(cells![
                labels.loaded.name(w),
                end.month.to_string(),
                till.map(|id| labels.account_label(id)),
                what,
                day,
                amount,
                words.cloned()
            ]);
        };
        add(
            None,
            w.enum_label(end.state),
            end.closing.map_or(last, |it| it.on),
            end.closing.map(|it| it.totals.closing),
            None,
        );
        end.tills.iter().for_each(|one| add(Some(one.till), w.t("audit-bundle-stated"), last, one.balance, None));
        end.differences
            .iter()
            .for_each(|one| add(Some(one.till), w.enum_label(one.kind), one.day, Some(one.amount), Some(&one.name)));
        end.check.iter().for_each(|one| add(None, w.enum_label(one.verdict), one.on, None, one.remark.as_ref()));
        end.review.iter().for_each(|one| add(None, w.enum_label(one.role), one.on, None, Some(&one.finding)));
    }
    Ok(rows)
}

/// The book's contracts that were signed by the period's end, with the retention that is owed today.
fn list_contract_rows(tx: &mut Tx<'_>, labels: &CashbookExportLabels, period: Period) -> Result<Vec<[SheetCell; 7]>> {
    let (book, mut rows) = (&labels.loaded.book, Vec::new());
    let village = store::people::place::get_answering(tx, book.village)?;
    for project in
        store::build::project::list_by_place(tx, village, None, None, None, 5000)?.into_iter().map(|row| row.project)
    {
        let Some(tender) = store::build::tender::find_by_project(tx, project.id)? else { continue };
        if let Some((contract, offer)) =
            tender.contract.filter(|it| it.signed_on <= period.until).zip(tender.chosen_offer())
            && store::cash::cashbook::find_serving(tx, &project)?.is_none_or(|own| own.id == book.id)
        {
            let (name, owed) = (
                labels.loaded.name(&labels.w),
                Some(store::cash::debt::sum_by_project(tx, project.id)?).filter(|owed| owed.as_i64() > 0),
            );
            rows.push(cells![
                name,
                labels.w.format_title(&project),
                offer.bidder.clone(),
                contract.signed_on,
                contract.sum,
                contract.retention,
                owed
            ]);
        }
    }
    Ok(rows)
}

/// One book's rows for each of `FILES`.
pub(super) fn list_rows(
    tx: &mut Tx<'_>,
    book: CashbookId,
    period: Period,
    w: &Locale,
) -> Result<[Vec<[SheetCell; 7]>; 2]> {
    let labels = CashbookExportLabels::load_for_book(tx, book, w)?;
    Ok([list_month_rows(tx, &labels, period)?, list_contract_rows(tx, &labels, period)?])
}
