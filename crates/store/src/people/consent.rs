//! Storage of consents, each with the sentence that the person agreed to.

use crate::entity::{self, Entity, entity_table};
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use civic::id::{AccountId, ConsentId, NeedId, ResidentId};
use civic::people::account::AccountState;
use civic::people::consent::{Consent, ConsentKind};
use civic::record::AuditVerb;
use civic::token::StrEnum;

entity_table! {
    Consent in "consent", |row, one| {
        id: fixed,
        kind: fixed as token,
        resident: mutable "resident_id",
        need: fixed "need_id",
        helper: fixed "helper_id",
        way: fixed as token,
        errand: fixed as token_or_none,
        lasting: fixed,
        given: fixed "given_at",
        withdrawn: mutable "withdrawn_at",
        version: fixed,
    }
}

impl Entity for Consent {
    type Id = ConsentId;
    const BESIDE: &[&str] = &["wording"];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    /// An account that was made only for a relative is closed with its last consent, which erases the number.
    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, verb: AuditVerb) -> Result<()> {
        let Some(helper) = self.helper.filter(|_| verb == AuditVerb::End && self.names_relative()) else {
            return Ok(());
        };
        let is_unused = uow.get(helper)?.state == AccountState::Active
            && list_by_relative(uow.tx, helper)?.is_empty()
            && super::account::list_links_by_account(uow.tx, helper)?.is_empty();
        if is_unused { super::erasure::close_account(uow, helper) } else { Ok(()) }
    }
}

/// Inserts a consent. `wording` is the sentence shown beside the checkbox.
pub fn insert(uow: &mut UnitOfWork<'_, '_>, consent: &Consent, wording: &str) -> Result<()> {
    let tx = &mut *uow.tx;
    entity::insert(tx, consent, args![wording])?;
    uow.audit_and_cascade_update(consent, AuditVerb::Create)
}

/// Lists the consents by which a resident lets a helper act in their name, newest first, without withdrawn ones.
pub fn list_delegated_task_consents(tx: &mut Tx<'_>, helper: AccountId, resident: ResidentId) -> Result<Vec<Consent>> {
    tx.fetch_all(
        sql!(Consent, "SELECT {} FROM consent
             WHERE county_id = $1 AND helper_id = $2 AND resident_id = $3 AND errand IS NOT NULL AND withdrawn_at IS NULL AND kind = $4
             ORDER BY given_at DESC, id DESC LIMIT 50"
        ),
        args![helper, resident, ConsentKind::HelperActs.as_str()],
    )
}

/// The valid consents by which residents named this account as their relative.
pub fn list_by_relative(tx: &mut Tx<'_>, relative: AccountId) -> Result<Vec<Consent>> {
    tx.fetch_all(
        sql!(
            Consent,
            "SELECT {} FROM consent WHERE county_id = $1 AND helper_id = $2 AND way = 'site' AND errand IS NOT NULL
                 AND withdrawn_at IS NULL ORDER BY resident_id LIMIT 50"
        ),
        args![relative],
    )
}

pub fn list_by_need(tx: &mut Tx<'_>, need: NeedId) -> Result<Vec<Consent>> {
    tx.fetch_all(
        sql!(Consent, "SELECT {} FROM consent WHERE county_id = $1 AND need_id = $2 ORDER BY given_at, id LIMIT 50"),
        args![need],
    )
}

/// A consent with the details shown to the person who gave it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsentDetails {
    pub consent: Consent,
    /// The sentence that was agreed to.
    pub wording: String,
    pub helper_name: Option<String>,
}

impl FromRow for ConsentDetails {
    const TABLE: &'static str = "consent";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { consent: Consent::from_row(row)?, wording: row.get()?, helper_name: row.get()? })
    }
}

/// Lists all consents of a resident, newest first.
pub fn list_by_resident(tx: &mut Tx<'_>, resident: ResidentId) -> Result<Vec<ConsentDetails>> {
    tx.fetch_all(
        sql!(
            Consent,
            "SELECT {c}, c.wording, CASE WHEN c.way <> 'site' THEN a.name END
             FROM consent c LEFT JOIN account a ON a.county_id = c.county_id AND a.id = c.helper_id
             WHERE c.county_id = $1 AND c.resident_id = $2 ORDER BY c.given_at DESC, c.id DESC LIMIT 200"
        ),
        args![resident],
    )
}
