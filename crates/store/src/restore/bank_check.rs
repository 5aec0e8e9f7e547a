//! What was unpaid in a backup may have been paid since. It is not paid again before somebody has looked at the bank.

use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::cash::bill::{Bill, BillRefusal};
use civic::record::AuditVerb;
use uuid::Uuid;

/// Also covers what still lacks a signature or a vote, because the lost days may have brought those too.
pub fn require_for_all_unpaid(tx: &mut Tx<'_>) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO bank_check (county_id, id) SELECT county_id, id FROM bill
             WHERE county_id = $1 AND state IN ('signing', 'returned', 'approved') ON CONFLICT DO NOTHING"
        ),
        &[],
    )?;
    tx.execute(
        sql!(
            "INSERT INTO bank_check (county_id, id) SELECT county_id, id FROM distribution
             WHERE county_id = $1 AND state NOT IN ('closed', 'withdrawn') ON CONFLICT DO NOTHING"
        ),
        &[],
    )?;
    Ok(())
}

/// A payout's bill can be written anew, so its distribution carries the mark.
fn find_marked_id(bill: &Bill) -> Uuid {
    bill.subject.filter(|_| bill.is_payout()).map_or(bill.id.uuid(), |(_, distribution)| distribution)
}

/// The refusal of any payment of this bill, while the check is due.
pub fn find_refusal(tx: &mut Tx<'_>, bill: &Bill) -> Result<Option<BillRefusal>> {
    let marks = sql!("SELECT COUNT(*) FROM bank_check WHERE county_id = $1 AND id = $2");
    Ok((tx.fetch_number(marks, args![find_marked_id(bill)])? > 0).then_some(BillRefusal::BankUnchecked))
}

/// The bill's entry keeps which post looked, and when.
pub fn record_check(uow: &mut UnitOfWork<'_, '_>, bill: &Bill) -> Result<Bill> {
    uow.tx.execute_one(sql!("DELETE FROM bank_check WHERE county_id = $1 AND id = $2"), args![find_marked_id(bill)])?;
    uow.update(bill, AuditVerb::Change)
}
