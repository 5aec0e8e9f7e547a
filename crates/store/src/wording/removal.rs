//! Requests to take published words down. The table does not say who asked.

use crate::kept::{self, Field, Kept, fixed, open};
use crate::record::entry::erase_salts;
use crate::{Deed, FromRow, Reader, Result, Tx, args, sql};
use civic::decide::code::SlipCode;
use civic::id::{AccountId, PlaceId, RemovalId};
use civic::people::place::PlaceCode;
use civic::record::Noun;
use civic::record::Verb;
use civic::time::Timestamp;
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

impl Kept for Removal {
    type Id = RemovalId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("code", |one| one.code.digits().into()),
        fixed("place_id", |one| one.place.into()),
        fixed("office_id", |one| one.office.into()),
        open("words", |one| one.words.as_str().into()),
        open("note", |one| one.note.as_str().into()),
        fixed("due_on", |one| one.due.into()),
        open("state", |one| one.state.as_str().into()),
        open("answer", |one| one.answer.as_deref().into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    /// The salts of its earlier words go.
    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        erase_salts(tx, Noun::Removal, self.id.uuid())?;
        kept::update(tx, self)
    }
}

/// Writes a new request, with the officers who must not see it.
pub fn put(deed: &mut Deed<'_, '_>, one: &Removal, recused: &BTreeSet<AccountId>) -> Result<()> {
    let tx = &mut *deed.tx;
    kept::insert(tx, one, &[])?;
    for account in recused {
        tx.run(
            sql!("INSERT INTO removal_recusal (county_id, removal_id, account_id) VALUES ($1, $2, $3)"),
            args![one.id, *account],
        )?;
    }
    deed.follow(one, Verb::Create)
}

/// The request of a slip.
pub fn by_code(tx: &mut Tx<'_>, code: SlipCode) -> Result<Option<Removal>> {
    tx.optional(sql!(Removal, "SELECT {} FROM removal WHERE county_id = $1 AND code = $2"), args![code.digits()])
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
