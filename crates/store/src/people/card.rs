//! Cards with a printed sign-in code.

use crate::kept::{Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::id::{AccountId, CardId, ResidentId};
use civic::people::card::Card;
use civic::token::Token;

impl FromRow for Card {
    const TABLE: &'static str = "card";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            resident: row.get()?,
            account: row.get()?,
            hash: row.bytes()?,
            state: row.token()?,
            issued: row.get()?,
            until: row.get()?,
            used: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Card {
    type Id = CardId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("resident_id", |one| one.resident.into()),
        open("account_id", |one| one.account.into()),
        fixed("hash", |one| one.hash.into()),
        open("state", |one| one.state.as_str().into()),
        fixed("issued_on", |one| one.issued.into()),
        fixed("until_on", |one| one.until.into()),
        open("used_on", |one| one.used.into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// The card of a code, by the code's keyed hash.
pub fn by_hash(tx: &mut Tx<'_>, hash: [u8; 32]) -> Result<Option<Card>> {
    tx.optional(sql!(Card, "SELECT {} FROM card WHERE county_id = $1 AND hash = $2 LIMIT 1"), args![hash])
}

/// The cards of a resident, newest first.
pub fn of_resident(tx: &mut Tx<'_>, resident: ResidentId) -> Result<Vec<Card>> {
    tx.all(
        sql!(Card, "SELECT {} FROM card
             WHERE county_id = $1 AND resident_id = $2 ORDER BY issued_on DESC, state <> 'issued', state = 'replaced', id DESC LIMIT 200"
        ),
        args![resident],
    )
}

/// The account that an earlier card of a resident opened and that is still in use.
pub fn account_of(tx: &mut Tx<'_>, resident: ResidentId) -> Result<Option<AccountId>> {
    let row: Option<(AccountId,)> = tx.optional(
        sql!(
            "SELECT a.id FROM account_resident l JOIN account a ON a.county_id = l.county_id AND a.id = l.account_id
             WHERE l.county_id = $1 AND l.resident_id = $2 AND l.until_day IS NULL AND a.kind = 'card' AND a.state = 'active'
             ORDER BY a.id LIMIT 1"
        ),
        args![resident],
    )?;
    Ok(row.map(|(id,)| id))
}
