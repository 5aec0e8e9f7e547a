//! Notices that a function or the installation ends, and when each function was last used.

use crate::record::verify::Check;
use crate::{FromRow, Reader, Result, Tx, Value, args, check, sql};
use civic::id::RetirementId;
use civic::retirement::{Function, Retirement};
use civic::time::{Day, Timestamp};
use civic::token::Token;

impl FromRow for Retirement {
    const TABLE: &'static str = "retirement";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            place: row.get()?,
            function: row.token()?,
            reason: row.get()?,
            alternative: row.get()?,
            announced_on: row.get()?,
            until: row.get()?,
            called_off_on: row.get()?,
            version: row.get()?,
        })
    }
}

/// How `verify` reads the rows again.
pub(crate) fn checks() -> Vec<Check> {
    vec![check!(Retirement, get, "retirement")]
}

/// Writes a new notice.
pub fn put(tx: &mut Tx<'_>, one: &Retirement) -> Result<()> {
    tx.run(
        sql!(
            "INSERT INTO retirement (county_id, id, place_id, kind, reason, alternative,
                 announced_on, until_on, called_off_on, version)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)"
        ),
        args![
            one.id,
            one.place,
            one.function.as_str(),
            one.reason.as_str(),
            one.alternative.as_str(),
            one.announced_on,
            one.until,
            one.called_off_on,
            one.version
        ],
    )?;
    Ok(())
}

/// Writes a notice that was called off over the version that was read.
pub fn change(tx: &mut Tx<'_>, one: &Retirement) -> Result<()> {
    tx.change(
        sql!("UPDATE retirement SET called_off_on = $3, version = version + 1 WHERE county_id = $1 AND id = $2 AND version = $4"),
        args![one.id, one.called_off_on, one.version],
    )
}

/// A notice by its id.
pub fn get(tx: &mut Tx<'_>, id: RetirementId) -> Result<Retirement> {
    tx.one(
        sql!(
            "SELECT id, place_id, kind, reason, alternative, announced_on, until_on, called_off_on, version FROM retirement
             WHERE county_id = $1 AND id = $2"
        ),
        args![id],
    )
}

/// The notices that were not called off: at most one for each function.
pub fn standing(tx: &mut Tx<'_>) -> Result<Vec<Retirement>> {
    tx.all(
        sql!(
            "SELECT id, place_id, kind, reason, alternative, announced_on, until_on, called_off_on, version FROM retirement
             WHERE county_id = $1 AND called_off_on IS NULL ORDER BY until_on, id LIMIT 50"
        ),
        &[],
    )
}

/// The notices that were called off on or after a day, the latest first.
pub fn called_off(tx: &mut Tx<'_>, since: Day) -> Result<Vec<Retirement>> {
    tx.all(
        sql!(
            "SELECT id, place_id, kind, reason, alternative, announced_on, until_on, called_off_on, version FROM retirement
             WHERE county_id = $1 AND called_off_on >= $2 ORDER BY called_off_on DESC, id DESC LIMIT 50"
        ),
        args![since],
    )
}

/// When somebody in a post last wrote something of each function that was ever used. It is read from the record: no visit and no person is
/// counted for it.
pub fn last_used(tx: &mut Tx<'_>) -> Result<Vec<(Function, Timestamp)>> {
    let rows: Vec<(String, Timestamp)> = tx.all(
        sql!(
            "SELECT noun, MAX(at) FROM entry
             WHERE county_id = $1 AND noun IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11) AND post IS NOT NULL GROUP BY noun LIMIT 10"
        ),
        &Function::ALL.iter().flat_map(|one| one.nouns()).map(|noun| Value::from(noun.as_str())).collect::<Vec<_>>(),
    )?;
    let last = |function: &Function| {
        let own = rows.iter().filter(|(word, _)| function.nouns().iter().any(|noun| noun.as_str() == word));
        Some((*function, own.map(|(_, at)| *at).max()?))
    };
    Ok(Function::ALL.iter().filter_map(last).collect())
}
