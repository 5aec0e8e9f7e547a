//! Requests to take published words down. The table does not say who asked.

use crate::record::entry::erase_salts;
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::decide::code::SlipCode;
use civic::id::{AccountId, PlaceId, RemovalId};
use civic::people::place::PlaceCode;
use civic::record::Noun;
use civic::token::Token;
use civic::wording::removal::Removal;
use std::collections::BTreeSet;

impl FromRow for Removal {
    const TABLE: &'static str = "removal";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let (id, code) = (row.get()?, row.get::<String>()?);
        Ok(Self {
            id,
            code: SlipCode::parse(&code).map_err(|_| row.corrupt())?,
            place: row.get()?,
            office: row.get()?,
            words: row.get()?,
            note: row.get()?,
            due: row.get()?,
            state: row.token()?,
            answer: row.get()?,
            version: row.get()?,
        })
    }
}

/// Writes a new request, with the officers who must not see it.
pub fn put(tx: &mut Tx<'_>, one: &Removal, recused: &BTreeSet<AccountId>) -> Result<()> {
    tx.run(
        sql!(
            "INSERT INTO removal (county_id, id, code, place_id, office_id, words, note, due_on, state, version)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)"
        ),
        args![
            one.id,
            one.code.digits(),
            one.place,
            one.office,
            &one.words,
            &one.note,
            one.due,
            one.state.as_str(),
            one.version
        ],
    )?;
    for account in recused {
        tx.run(
            sql!("INSERT INTO removal_recusal (county_id, removal_id, account_id) VALUES ($1, $2, $3)"),
            args![one.id, *account],
        )?;
    }
    Ok(())
}

/// Writes an answered request over the version that was read. The salts of its earlier words go.
pub fn answer(tx: &mut Tx<'_>, one: &Removal) -> Result<()> {
    erase_salts(tx, Noun::Removal, one.id.uuid())?;
    tx.change(
        sql!(
            "UPDATE removal SET words = $3, note = $4, state = $5, answer = $6, version = version + 1
             WHERE county_id = $1 AND id = $2 AND version = $7"
        ),
        args![one.id, &one.words, &one.note, one.state.as_str(), one.answer.as_deref(), one.version],
    )
}

/// A request by its id.
pub fn get(tx: &mut Tx<'_>, id: RemovalId) -> Result<Removal> {
    tx.one(
        sql!("SELECT id, code, place_id, office_id, words, note, due_on, state, answer, version FROM removal WHERE county_id = $1 AND id = $2"),
        args![id],
    )
}

/// The request of a slip.
pub fn by_code(tx: &mut Tx<'_>, code: SlipCode) -> Result<Option<Removal>> {
    tx.optional(
        sql!("SELECT id, code, place_id, office_id, words, note, due_on, state, answer, version FROM removal WHERE county_id = $1 AND code = $2"),
        args![code.digits()],
    )
}

/// Whether an account must not see a request.
pub fn recused(tx: &mut Tx<'_>, id: RemovalId, account: AccountId) -> Result<bool> {
    let n = tx.number(
        sql!("SELECT COUNT(*) FROM removal_recusal WHERE county_id = $1 AND removal_id = $2 AND account_id = $3"),
        args![id, account],
    )?;
    Ok(n > 0)
}

/// The place that has or last had a code.
pub fn place_of(tx: &mut Tx<'_>, code: PlaceCode) -> Result<PlaceId> {
    let (id,) = tx.one(
        sql!("SELECT id FROM place WHERE county_id = $1 AND code = $2 ORDER BY valid_from DESC LIMIT 1"),
        args![code.to_string()],
    )?;
    Ok(id)
}
