//! Storage of accounts and their links to residents.

use crate::encrypted::Binding;
use crate::entity::{self, Entity, entity_table};
use crate::people::place::shorten_names;
use crate::{FromRow, Result, RowReader, RowWithExtraColumn, Tx, UnitOfWork, Value, args, sql};
use civic::id::{AccountId, PlaceId, ResidentId};
use civic::people::account::{Account, AccountKind, AccountResidentLink};
use civic::record::AuditVerb;
use civic::time::{Day, Timestamp};
use civic::token::StrEnum;

entity_table! {
    Account in "account", |row, one| {
        id: fixed,
        kind: fixed as token,
        login: mutable,
        name: mutable,
        phone: mutable as searchable_private,
        password: mutable,
        place: mutable "place_id",
        state: mutable as token,
        created: fixed "created_on",
        closed: mutable "closed_on",
        version: fixed,
    }
}

impl Entity for Account {
    type Id = AccountId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        // Quiet hours belong to the phone number, so delete them whenever the account has no number left.
        if self.phone.is_none() {
            super::quiet_hours::delete(tx, self.id)?;
        }
        if self.closed.is_some() {
            super::wechat_link::delete(tx, self.id)?;
            super::follower::delete_by_account(tx, self.id)?;
            crate::wait::digest::delete_phone(tx, self.id)?;
        }
        entity::update(tx, self)
    }

    /// When a staff account is closed, ends its credentials and deletes their keys.
    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, _: AuditVerb) -> Result<()> {
        if self.closed.is_some() && self.kind == AccountKind::Staff {
            super::credential::end_all_credentials(uow, self.id, false)?;
        }
        Ok(())
    }

    fn private_binding(&self, column: &str) -> Option<Binding> {
        (column == "phone").then_some(Binding::Table)
    }
}

impl FromRow for AccountResidentLink {
    const TABLE: &'static str = "account_resident";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { account: row.get()?, resident: row.get()?, from: row.get()?, until: row.get()?, version: row.get()? })
    }
}

pub fn find_by_phone(tx: &mut Tx<'_>, phone: &str) -> Result<Option<Account>> {
    let phone = tx.encrypt("account", None, phone)?;
    tx.fetch_optional(sql!(Account, "SELECT {} FROM account WHERE county_id = $1 AND phone = $2 LIMIT 1"), args![phone])
}

/// Finds a staff account by its normalised user name (see `parse_staff_user_name`).
pub fn find_by_login(tx: &mut Tx<'_>, login: &str) -> Result<Option<Account>> {
    tx.fetch_optional(sql!(Account, "SELECT {} FROM account WHERE county_id = $1 AND login = $2 LIMIT 1"), args![login])
}

/// Links a resident to an account, renewing an earlier link if there is one.
pub fn upsert_resident_link(tx: &mut Tx<'_>, link: &AccountResidentLink) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO account_resident (county_id, account_id, resident_id, from_day, until_day, version)
             VALUES ($1, $2, $3, $4, $5, $6)
             ON CONFLICT (county_id, account_id, resident_id) DO UPDATE SET
                 from_day = excluded.from_day, until_day = excluded.until_day, version = account_resident.version + 1"
        ),
        args![link.account, link.resident, link.from, link.until, link.version],
    )?;
    Ok(())
}

/// Updates a link's last day, with an optimistic version check.
pub fn update_resident_link(tx: &mut Tx<'_>, link: &AccountResidentLink) -> Result<()> {
    if let Some(on) = link.until {
        let note = serde_json::json!({
            "for": link.resident.to_string(), "id": link.account.to_string(), "on": on, "revoked": "account_resident",
        });
        crate::revocation::insert(tx, note)?;
    }

    tx.execute_one(
        sql!(
            "UPDATE account_resident SET until_day = $4, version = version + 1
             WHERE county_id = $1 AND account_id = $2 AND resident_id = $3 AND version = $5"
        ),
        args![link.account, link.resident, link.until, link.version],
    )
}

/// Lists an account's links to residents, including ended links.
pub fn list_links_by_account(tx: &mut Tx<'_>, account: AccountId) -> Result<Vec<AccountResidentLink>> {
    tx.fetch_all(
        sql!(
            "SELECT account_id, resident_id, from_day, until_day, version FROM account_resident
             WHERE county_id = $1 AND account_id = $2 ORDER BY from_day, resident_id LIMIT 200"
        ),
        args![account],
    )
}

/// Lists a resident's links to accounts, including ended links.
pub fn list_links_by_resident(tx: &mut Tx<'_>, resident: ResidentId) -> Result<Vec<AccountResidentLink>> {
    tx.fetch_all(
        sql!(
            "SELECT account_id, resident_id, from_day, until_day, version FROM account_resident
             WHERE county_id = $1 AND resident_id = $2 ORDER BY from_day, account_id LIMIT 200"
        ),
        args![resident],
    )
}

/// Lists the residents linked to an account on `day`, by name, for the choice after sign-in.
pub fn list_linked_residents(tx: &mut Tx<'_>, account: AccountId, day: Day) -> Result<Vec<(ResidentId, String)>> {
    tx.fetch_all(
        sql!(
            "SELECT r.id, r.name FROM account_resident l
             JOIN resident r ON r.county_id = l.county_id AND r.id = l.resident_id
             WHERE l.county_id = $1 AND l.account_id = $2 AND l.from_day <= $3 AND (l.until_day IS NULL OR l.until_day >= $3)
                 AND r.name IS NOT NULL
             ORDER BY r.name, r.id LIMIT 50"
        ),
        args![account, day],
    )
}

/// Lists the accounts linked to a resident on `day`.
pub fn list_by_resident(tx: &mut Tx<'_>, resident: ResidentId, day: Day) -> Result<Vec<Account>> {
    tx.fetch_all(
        sql!(Account, "SELECT {a} FROM account_resident l JOIN account a ON a.county_id = l.county_id AND a.id = l.account_id
             WHERE l.county_id = $1 AND l.resident_id = $2 AND l.from_day <= $3 AND (l.until_day IS NULL OR l.until_day >= $3)
             ORDER BY a.id LIMIT 50"
        ),
        args![resident, day],
    )
}

/// Lists the unconfirmed self-registrations of a village and its hamlets, oldest first, after the cursor `after`.
pub fn list_unconfirmed_registrations(
    tx: &mut Tx<'_>,
    village: PlaceId,
    after: Option<AccountId>,
    rows_max: u32,
) -> Result<Vec<(Account, String)>> {
    let rows: Vec<RowWithExtraColumn<Account, String>> = tx.fetch_all(
        sql!(
            Account,
            "SELECT {a}, p.name
             FROM place p CROSS JOIN account a
             WHERE p.county_id = $1 AND a.county_id = $1 AND a.place_id = p.id AND a.state = 'waiting' AND p.village_id = $2 AND a.id > $3
             ORDER BY a.id LIMIT $4"
        ),
        args![village, after.map_or_else(uuid::Uuid::nil, AccountId::uuid), rows_max],
    )?;
    Ok(shorten_names(rows.into_iter().map(|row| (row.0, row.1)).collect(), |row| &mut row.1))
}

/// The user names of the demo county's accounts, one per role that a visitor can try. Resident accounts have one too,
/// but it cannot be used to sign in.
pub const DEMO_LOGINS: [&str; 12] = [
    "demo-resident",
    "demo-elder",
    "demo-facilitator",
    "demo-committee",
    "demo-supervision",
    "demo-township",
    "demo-county",
    "demo-auditor",
    "demo-office",
    "demo-association",
    "demo-leading-group",
    "demo-branch",
];

/// A role that a visitor of the demo can try.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DemoRole {
    /// The role's user name, one of [`DEMO_LOGINS`].
    pub role: &'static str,
    pub account: AccountId,
    pub kind: AccountKind,
    /// The place of the appointment, or else of the account.
    pub place_name: String,
    pub name: String,
}

/// Lists the demo roles in the order of `DEMO_LOGINS`. Empty if the county is not a demo.
pub fn list_demo_roles(tx: &mut Tx<'_>, day: Day) -> Result<Vec<DemoRole>> {
    let mut args = vec![Value::from(day.to_string())];
    args.extend(DEMO_LOGINS.map(|role| Value::from(role.to_owned())));
    let rows: Vec<(String, AccountId, String, String, Option<String>)> = tx.fetch_all(
        sql!(
            "SELECT a.login, a.id, a.kind, p.name, COALESCE((SELECT MIN(r.name) FROM account_resident l
                     JOIN resident r ON r.county_id = l.county_id AND r.id = l.resident_id
                     WHERE l.county_id = $1 AND l.account_id = a.id AND l.from_day <= $2 AND (l.until_day IS NULL OR l.until_day >= $2)),
                 a.name)
             FROM account a JOIN place p ON p.county_id = a.county_id AND p.id = COALESCE(
                 (SELECT s.place_id FROM standing s WHERE s.county_id = $1 AND s.account_id = a.id AND s.from_day <= $2
                     AND (s.until_day IS NULL OR s.until_day >= $2) ORDER BY s.from_day, s.id LIMIT 1), a.place_id)
             WHERE a.county_id = $1 AND a.state = 'active' AND a.login IN ($3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14) LIMIT 12"
        ),
        &args,
    )?;
    let found = |role: &'static str| {
        let (_, account, kind, place_name, name) = rows.iter().find(|row| row.0 == role)?;
        let (kind, place_name) = (AccountKind::parse(kind)?, civic::people::place::shorten_place_name(place_name));
        Some(DemoRole { role, account: *account, kind, place_name, name: name.clone().unwrap_or_default() })
    };
    Ok(DEMO_LOGINS.into_iter().filter_map(found).collect())
}

/// Finds the day since which a resident has had a phone, if they have one now.
pub fn find_first_day_with_phone(tx: &mut Tx<'_>, resident: ResidentId) -> Result<Option<Day>> {
    let (day, current): (Option<Day>, i64) = tx.fetch_one(
        sql!(
            "SELECT MIN(l.from_day), COUNT(CASE WHEN l.until_day IS NULL THEN 1 END)
             FROM account_resident l JOIN account a ON a.county_id = l.county_id AND a.id = l.account_id
             WHERE l.county_id = $1 AND l.resident_id = $2 AND a.kind = 'phone'"
        ),
        args![resident],
    )?;
    Ok(day.filter(|_| current > 0))
}
