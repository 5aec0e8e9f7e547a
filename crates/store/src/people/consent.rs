//! Consents, with the sentence that was agreed to.

use crate::kept::{self, Field, Kept, fixed, open};
use crate::{Deed, FromRow, Reader, Result, Tx, args, sql};
use civic::id::{AccountId, ConsentId, NeedId, ResidentId};
use civic::people::consent::{Consent, ConsentKind};
use civic::record::Verb;
use civic::token::Token;

impl FromRow for Consent {
    const TABLE: &'static str = "consent";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            kind: row.token()?,
            resident: row.get()?,
            need: row.get()?,
            helper: row.get()?,
            way: row.token()?,
            errand: row.token_or_none()?,
            lasting: row.get()?,
            given: row.get()?,
            withdrawn: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Consent {
    type Id = ConsentId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("kind", |one| one.kind.as_str().into()),
        open("resident_id", |one| one.resident.into()),
        fixed("need_id", |one| one.need.into()),
        fixed("helper_id", |one| one.helper.into()),
        fixed("way", |one| one.way.as_str().into()),
        fixed("errand", |one| one.errand.map(Token::as_str).into()),
        fixed("lasting", |one| one.lasting.into()),
        fixed("given_at", |one| one.given.into()),
        open("withdrawn_at", |one| one.withdrawn.into()),
        fixed("version", |one| one.version.into()),
    ];
    const BESIDE: &[&str] = &["wording"];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// Writes a new consent. `wording` is the sentence that stood beside the box.
pub fn put(deed: &mut Deed<'_, '_>, consent: &Consent, wording: &str) -> Result<()> {
    let tx = &mut *deed.tx;
    kept::insert(tx, consent, args![wording])?;
    deed.follow(consent, Verb::Create)
}

/// The consents for errands that a resident gave a helper and did not withdraw, newest first.
pub fn between(tx: &mut Tx<'_>, helper: AccountId, resident: ResidentId) -> Result<Vec<Consent>> {
    tx.all(
        sql!(Consent, "SELECT {} FROM consent
             WHERE county_id = $1 AND helper_id = $2 AND resident_id = $3 AND errand IS NOT NULL AND withdrawn_at IS NULL AND kind = $4
             ORDER BY given_at DESC, id DESC LIMIT 50"
        ),
        args![helper, resident, ConsentKind::HelperActs.as_str()],
    )
}

/// The consents given for one need.
pub fn of_need(tx: &mut Tx<'_>, need: NeedId) -> Result<Vec<Consent>> {
    tx.all(
        sql!(Consent, "SELECT {} FROM consent WHERE county_id = $1 AND need_id = $2 ORDER BY given_at, id LIMIT 50"),
        args![need],
    )
}

/// A consent as the person who gave it sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Given {
    pub consent: Consent,
    /// The sentence that was agreed to.
    pub wording: String,
    pub helper_name: Option<String>,
}

impl FromRow for Given {
    const TABLE: &'static str = "consent";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { consent: Consent::from_row(row)?, wording: row.get()?, helper_name: row.get()? })
    }
}

/// Everything that a resident agreed to, newest first.
pub fn of_resident(tx: &mut Tx<'_>, resident: ResidentId) -> Result<Vec<Given>> {
    tx.all(
        sql!(Consent, "SELECT {c}, c.wording, a.name FROM consent c LEFT JOIN account a ON a.county_id = c.county_id AND a.id = c.helper_id
             WHERE c.county_id = $1 AND c.resident_id = $2 ORDER BY c.given_at DESC, c.id DESC LIMIT 200"
        ),
        args![resident],
    )
}
