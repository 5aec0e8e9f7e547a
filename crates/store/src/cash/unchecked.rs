//! Typed movements that wait for a second person: they lift an earmark, state what a project paid before the book,
//! move money to another bank account, or reverse income of a closed month or after more than a day.

use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::cash::cashbook::Cashbook;
use civic::cash::movement::Movement;
use civic::id::CashbookId;
use civic::record::AuditVerb;

/// Lists the first five from a number on. The next ones show once these are confirmed.
fn list_from_number(tx: &mut Tx<'_>, book: CashbookId, first: i64) -> Result<Vec<Movement>> {
    tx.fetch_all(
        sql!(Movement, "SELECT {m} FROM movement m CROSS JOIN purse p WHERE m.county_id = $1 AND m.cashbook_id = $2 AND m.number >= $3
             AND m.cause IN ('typed', 'opening', 'correction', 'statement', 'refund') AND p.county_id = $1 AND p.id = m.from_purse_id
             AND CASE WHEN m.cause = 'opening' AND m.cause_id IS NOT NULL THEN m.project_id IS NOT NULL AND m.reverses_id IS NULL
                 AND NOT EXISTS (SELECT 1 FROM movement r WHERE r.county_id = $1 AND r.reverses_id = m.id)
             ELSE p.kind <> 'own' AND (m.reverses_id IS NOT NULL OR m.cause = 'correction')
                     OR m.to_purse_id IS NULL AND EXISTS (SELECT 1 FROM movement o WHERE o.county_id = $1 AND o.id = m.reverses_id
                         AND (o.month < m.month OR o.recorded_at + 86400000 < m.recorded_at))
             OR 2 = (SELECT COUNT(*) FROM till t WHERE t.county_id = $1 AND t.id IN (m.from_till_id, m.to_till_id) AND t.kind = 'bank') END
             ORDER BY m.number LIMIT 5"),
        args![book, first],
    )
}

pub fn list_by_book(tx: &mut Tx<'_>, book: &Cashbook) -> Result<Vec<Movement>> {
    book.unchecked.map_or(Ok(Vec::new()), |(first, _)| list_from_number(tx, book.id, first))
}

/// Gives the supervision committee its task, if one of these new movements needs it.
pub fn note_booked(uow: &mut UnitOfWork<'_, '_>, booked: &[Movement]) -> Result<()> {
    let Some(first) = booked.first() else { return Ok(()) };
    let book = uow.get(first.cashbook)?;
    if book.unchecked.is_none()
        && let Some(one) = list_from_number(uow.tx, book.id, first.number)?.first()
    {
        uow.update(&Cashbook { unchecked: Some((one.number, uow.today)), ..book }, AuditVerb::Change)?;
    } else if book.unchecked.is_some() && list_by_book(uow.tx, &book)?.is_empty() {
        // A corrected opening voucher can leave nothing to check.
        uow.update(&Cashbook { unchecked: None, ..book }, AuditVerb::Change)?;
    }
    Ok(())
}

/// The book once a second person has seen all up to the number `last`; `None` if that one is not listed.
pub fn confirm_through(tx: &mut Tx<'_>, book: Cashbook, last: i64) -> Result<Option<Cashbook>> {
    if list_by_book(tx, &book)?.iter().all(|one| one.number != last) {
        return Ok(None);
    }
    let next = list_from_number(tx, book.id, last + 1)?.first().map(|one| one.number);
    Ok(Some(Cashbook { unchecked: next.zip(book.unchecked.map(|(_, since)| since)), ..book }))
}
