//! The slips of neighbours who said "not yet". A row holds a code, and nothing about who has it.

use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::id::{Id, PromiseId};
use civic::lifecycle::code::ReceiptCode;

#[derive(Clone, Copy, Debug)]
pub struct DoubtSlip {
    pub promise: PromiseId,
    pub is_standing: bool,
}

fn encrypt_code(tx: &mut Tx<'_>, code: ReceiptCode) -> Result<String> {
    tx.encrypt("promise_doubt", None, &code.to_digit_string())
}

pub fn insert_slip(uow: &mut UnitOfWork<'_, '_>, promise: PromiseId) -> Result<ReceiptCode> {
    let code = crate::intake::need::generate_unused_receipt_code(uow.tx, uow.chance)?;
    let id: Id<()> = Id::generate(uow.now, uow.chance);
    let stored = encrypt_code(uow.tx, code)?;

    uow.tx.execute_one(
        sql!("INSERT INTO promise_doubt (county_id, id, promise_id, code, is_standing) VALUES ($1, $2, $3, $4, TRUE)"),
        args![id.uuid(), promise, stored],
    )?;
    Ok(code)
}

pub fn find_slip(tx: &mut Tx<'_>, code: ReceiptCode) -> Result<Option<DoubtSlip>> {
    let stored = encrypt_code(tx, code)?;
    let row: Option<(PromiseId, bool)> = tx.fetch_optional(
        sql!("SELECT promise_id, is_standing FROM promise_doubt WHERE county_id = $1 AND code = $2"),
        args![stored],
    )?;
    Ok(row.map(|(promise, is_standing)| DoubtSlip { promise, is_standing }))
}

pub fn count_standing(tx: &mut Tx<'_>, promise: PromiseId) -> Result<i64> {
    tx.fetch_number(
        sql!("SELECT COUNT(*) FROM promise_doubt WHERE county_id = $1 AND promise_id = $2 AND is_standing"),
        args![promise],
    )
}

pub fn end_slip(tx: &mut Tx<'_>, code: ReceiptCode) -> Result<()> {
    let stored = encrypt_code(tx, code)?;
    tx.execute_one(
        sql!("UPDATE promise_doubt SET is_standing = FALSE WHERE county_id = $1 AND code = $2"),
        args![stored],
    )
}

pub fn end_all_slips(tx: &mut Tx<'_>, promise: PromiseId) -> Result<()> {
    let sql = sql!("UPDATE promise_doubt SET is_standing = FALSE WHERE county_id = $1 AND promise_id = $2");
    tx.execute(sql, args![promise]).map(drop)
}
