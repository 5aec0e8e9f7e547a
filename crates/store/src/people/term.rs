//! Storage of terms: the periods in which an account acts for an organisation.

use super::erasure;
use crate::entity::{Entity, entity_table};
use crate::wait::{self, LoadWaitContext};
use crate::{FromRow, Result, RowReader, RowWithExtraColumn, Tx, UnitOfWork, args, sql};
use civic::id::{AccountId, OrganisationId, PlaceId, TermId};
use civic::people::organisation::Organisation;
use civic::people::term::TermOfOffice;
use civic::record::AuditVerb;
use civic::time::{Day, Timestamp};
use civic::wait::PendingTaskParent;

entity_table! {
    TermOfOffice in "term", |row, one| {
        id: fixed,
        organisation: fixed "organisation_id",
        place: fixed "place_id",
        account: fixed "account_id",
        from: fixed "from_day",
        until: mutable "until_day",
        closed: mutable,
        version: fixed,
    }
}

impl Entity for TermOfOffice {
    type Id = TermId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    /// When a term is closed, closes its account too, which erases the holder's name, password and sessions.
    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, _: AuditVerb) -> Result<()> {
        refresh_term_expiry_reminder(uow.tx, self.organisation)?;

        if self.closed {
            erasure::close_account(uow, self.account)?;
        }
        Ok(())
    }
}

impl LoadWaitContext<TermOfOffice> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &TermOfOffice) -> Result<Self> {
        tx.fetch_one(
            sql!(
                "SELECT g.place_id, g.name, CAST(NULL AS TEXT), NOT EXISTS (SELECT 1 FROM term t
                     WHERE t.county_id = $1 AND t.organisation_id = $2 AND NOT t.closed AND (t.until_day, t.id) > ($3, $4))
                 FROM organisation g WHERE g.county_id = $1 AND g.id = $2"
            ),
            args![one.organisation, one.until, one.id],
        )
    }
}

/// Recomputes the expiry reminder for an organisation's last term.
pub(crate) fn refresh_term_expiry_reminder(tx: &mut Tx<'_>, organisation: OrganisationId) -> Result<()> {
    let open = sql!("SELECT id FROM term WHERE county_id = $1 AND organisation_id = $2 AND NOT closed LIMIT 100");
    wait::refresh_child_pending_tasks::<TermOfOffice>(tx, open, organisation)
}

/// Ends all terms of a dissolved organisation.
pub(crate) fn end_all_terms(uow: &mut UnitOfWork<'_, '_>, organisation: OrganisationId) -> Result<()> {
    for one in list_by_organisation(uow.tx, organisation)? {
        if let Ok(ended) = one.end_before_day(uow.today, uow.today) {
            uow.update(&ended, AuditVerb::End)?;
        }
    }
    Ok(())
}

/// The organisation for which an account acts on `day`. An account has at most one term.
pub fn find_organisation_of_account(tx: &mut Tx<'_>, account: AccountId, day: Day) -> Result<Option<Organisation>> {
    tx.fetch_optional(
        sql!(
            Organisation,
            "SELECT {o} FROM term t JOIN organisation o ON o.county_id = t.county_id AND o.id = t.organisation_id
             WHERE t.county_id = $1 AND t.account_id = $2 AND t.from_day <= $3 AND t.until_day >= $3 AND o.state <> 'dissolved' LIMIT 1"
        ),
        args![account, day],
    )
}

/// Lists the accounts, excluding closed ones, that act for an organisation on `day`.
pub fn list_active_accounts(tx: &mut Tx<'_>, organisation: OrganisationId, day: Day) -> Result<Vec<AccountId>> {
    let rows: Vec<(AccountId,)> = tx.fetch_all(
        sql!(
            "SELECT t.account_id FROM term t JOIN account a ON a.county_id = t.county_id AND a.id = t.account_id
                 JOIN organisation o ON o.county_id = t.county_id AND o.id = t.organisation_id
             WHERE t.county_id = $1 AND t.organisation_id = $2 AND t.from_day <= $3 AND t.until_day >= $3
                 AND a.state = 'active' AND o.state <> 'dissolved' ORDER BY t.until_day, t.id LIMIT 100"
        ),
        args![organisation, day],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

/// Finds the term that an account was created for, whether past, current or future.
pub fn find_by_account(tx: &mut Tx<'_>, account: AccountId) -> Result<Option<TermOfOffice>> {
    tx.fetch_optional(
        sql!(TermOfOffice, "SELECT {} FROM term WHERE county_id = $1 AND account_id = $2 LIMIT 1"),
        args![account],
    )
}

/// Up to 60 terms of an organisation: the open ones, then the latest closed ones.
pub fn list_by_organisation(tx: &mut Tx<'_>, organisation: OrganisationId) -> Result<Vec<TermOfOffice>> {
    tx.fetch_all(
        sql!(TermOfOffice, "SELECT {} FROM term WHERE county_id = $1 AND organisation_id = $2 ORDER BY closed, until_day DESC, id LIMIT 60"),
        args![organisation],
    )
}

/// A term with its account's details. The name is erased when the term closes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TermWithHolder {
    pub term: TermOfOffice,
    pub name: Option<String>,
    pub login: Option<String>,
    pub password_set: bool,
}

impl FromRow for TermWithHolder {
    const TABLE: &'static str = "term";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { term: TermOfOffice::from_row(row)?, name: row.get()?, login: row.get()?, password_set: row.get()? })
    }
}

/// Like `list_by_organisation`, with the account details.
pub fn list_with_holders(tx: &mut Tx<'_>, organisation: OrganisationId) -> Result<Vec<TermWithHolder>> {
    tx.fetch_all(
        sql!(
            TermOfOffice,
            "SELECT {t}, a.name, a.login, a.password IS NOT NULL FROM term t CROSS JOIN account a
             WHERE t.county_id = $1 AND t.organisation_id = $2 AND a.county_id = $1 AND a.id = t.account_id
             ORDER BY t.closed, t.until_day DESC, t.id LIMIT 60"
        ),
        args![organisation],
    )
}

/// Lists the terms at a place and its children that are not over, each with whether its password link still works.
pub fn list_open_at_and_below(
    tx: &mut Tx<'_>,
    place: PlaceId,
    today: Day,
    now: Timestamp,
) -> Result<Vec<RowWithExtraColumn<TermWithHolder, bool>>> {
    tx.fetch_whole(
        sql!(
            TermOfOffice,
            "SELECT {t}, a.name, a.login, a.password IS NOT NULL,
                 EXISTS (SELECT 1 FROM password_link k WHERE k.county_id = $1 AND k.account_id = a.id AND NOT k.used AND k.until_at > $4)
             FROM place p CROSS JOIN organisation o CROSS JOIN term t CROSS JOIN account a
             WHERE p.county_id = $1 AND (p.id = $2 OR p.parent_id = $2) AND o.county_id = $1 AND o.place_id = p.id
                 AND t.county_id = $1 AND t.organisation_id = o.id AND NOT t.closed AND t.until_day >= $3
                 AND a.county_id = $1 AND a.id = t.account_id AND a.state = 'active'
             ORDER BY t.id LIMIT 100000"
        ),
        args![place, today, now],
    )
}
