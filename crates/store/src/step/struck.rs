//! The ids and numbers that went with a step that was taken back.

use crate::{Result, Tx, args, sql};
use civic::id::{CashbookId, RevisionId};
use civic::revision::Revision;
use uuid::Uuid;

pub(super) struct StruckRow {
    pub(super) address: String,
    /// A bill's book, and its number there.
    pub(super) bill: Option<(Uuid, i64)>,
}

pub(super) fn insert(tx: &mut Tx<'_>, revision: RevisionId, rows: impl Iterator<Item = StruckRow>) -> Result<()> {
    for (position, row) in (0_i64..).zip(rows) {
        let (book, number) = row.bill.unzip();
        tx.execute(
            sql!("INSERT INTO struck (county_id, revision_id, position, address, cashbook_id, bill_number) VALUES ($1, $2, $3, $4, $5, $6)"),
            args![revision, position, row.address, book, number],
        )?;
    }
    Ok(())
}

/// The revision that struck the thing with this id or public number.
pub fn find_revision(tx: &mut Tx<'_>, address: &str) -> Result<Option<Revision>> {
    tx.fetch_optional(
        sql!(
            Revision,
            "SELECT {r} FROM struck s JOIN revision r ON r.county_id = s.county_id AND r.id = s.revision_id
             WHERE s.county_id = $1 AND s.address = $2 LIMIT 1"
        ),
        args![address],
    )
}

pub(crate) fn get_last_bill_number(tx: &mut Tx<'_>, book: CashbookId) -> Result<i64> {
    tx.fetch_number(
        sql!(
            "SELECT bill_number FROM struck WHERE county_id = $1 AND cashbook_id = $2 ORDER BY bill_number DESC LIMIT 1"
        ),
        args![book],
    )
}
