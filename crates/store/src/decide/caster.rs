//! The sign-in behind a ballot or the answers of a conversation. `subject` is the id of the vote or the conversation.

use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::decide::caster::Caster;
use civic::id::ResidentId;
use civic::token::Token;
use uuid::Uuid;

impl FromRow for Caster {
    const TABLE: &'static str = "caster";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { resident: row.get()?, mark: row.bytes()?, way: row.token()?, phone: row.get()? })
    }
}

/// The sign-in that gave a voter's choice, if it is known.
pub fn get(tx: &mut Tx<'_>, subject: Uuid, voter: Uuid) -> Result<Option<Caster>> {
    tx.optional(
        sql!("SELECT resident_id, mark, way, phone_account_id FROM caster WHERE county_id = $1 AND subject_id = $2 AND voter_id = $3"),
        args![subject, voter],
    )
}

/// Notes it in place of the one before.
pub fn put(tx: &mut Tx<'_>, subject: Uuid, voter: Uuid, one: &Caster) -> Result<()> {
    remove(tx, subject, voter)?;
    tx.run(
        sql!(
            "INSERT INTO caster (county_id, subject_id, voter_id, resident_id, mark, way, phone_account_id)
             VALUES ($1, $2, $3, $4, $5, $6, $7)"
        ),
        args![subject, voter, one.resident, one.mark, one.way.as_str(), one.phone],
    )?;
    Ok(())
}

/// Forgets it.
pub fn remove(tx: &mut Tx<'_>, subject: Uuid, voter: Uuid) -> Result<()> {
    tx.run(
        sql!("DELETE FROM caster WHERE county_id = $1 AND subject_id = $2 AND voter_id = $3"),
        args![subject, voter],
    )?;
    Ok(())
}

/// Forgets all sign-ins of a vote or a conversation.
pub fn part(tx: &mut Tx<'_>, subject: Uuid) -> Result<()> {
    tx.run(sql!("DELETE FROM caster WHERE county_id = $1 AND subject_id = $2"), args![subject])?;
    Ok(())
}

/// The running votes and conversations in which a resident's sign-in is noted, each with the mark of that sign-in.
pub fn of_resident(tx: &mut Tx<'_>, resident: ResidentId, rows_max: u32) -> Result<Vec<(Uuid, Vec<u8>)>> {
    tx.all(
        sql!("SELECT subject_id, mark FROM caster WHERE county_id = $1 AND resident_id = $2 LIMIT $3"),
        args![resident, rows_max],
    )
}

/// Forgets the sign-ins of a resident. The choices still count.
pub fn erase(tx: &mut Tx<'_>, resident: ResidentId) -> Result<()> {
    tx.run(sql!("DELETE FROM caster WHERE county_id = $1 AND resident_id = $2"), args![resident])?;
    Ok(())
}
