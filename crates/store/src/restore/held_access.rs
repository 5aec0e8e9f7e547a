//! The cards and accounts that stay out after a restore, until the level above has checked them.

use super::read_all_pages;
use crate::people::place;
use crate::{Db, FromRow, Result, RowReader, Tx, UnauditedWriteReason, UnitOfWork, args, sql};
use civic::id::{AccountId, CountyId, PlaceId, ResidentId};
use civic::people::held_access::{AccessGrant, AccessKey, CountyAccess};
use civic::record::AuditVerb;
use civic::time::Day;
use std::collections::BTreeSet;
use uuid::Uuid;

/// Each reads key, holder, and whether the key opens on the day `$4`.
const KEY_STATEMENTS: [&str; 3] = [
    sql!(
        "SELECT id, resident_id, state = 'issued' AND until_on >= $4 FROM card
         WHERE county_id = $1 AND id >= $2 AND (id, resident_id) > ($2, $3) ORDER BY id LIMIT 5000"
    ),
    sql!(
        "SELECT l.account_id, l.resident_id, a.state = 'active' AND l.from_day <= $4 AND COALESCE(l.until_day, $4) >= $4
         FROM account_resident l JOIN account a ON a.county_id = l.county_id AND a.id = l.account_id
         WHERE l.county_id = $1 AND (l.account_id, l.resident_id) > ($2, $3) ORDER BY l.account_id, l.resident_id LIMIT 5000"
    ),
    sql!(
        "SELECT id, id, state <> 'closed' AND created_on <= $4 FROM account
         WHERE county_id = $1 AND id >= $2 AND (id, id) > ($2, $3) ORDER BY id LIMIT 5000"
    ),
];

/// Each reads `GrantRow`s for the day `$3`.
const GRANT_STATEMENTS: [&str; 3] = [
    sql!(
        "SELECT resident_id, id, place_id, CAST(NULL AS TEXT), from_day <= $3 AND COALESCE(until_day, $3) >= $3 FROM membership
         WHERE county_id = $1 AND id > $2 ORDER BY id LIMIT 5000"
    ),
    sql!(
        "SELECT account_id, id, place_id, post, from_day <= $3 AND COALESCE(until_day, $3) >= $3 FROM standing
         WHERE county_id = $1 AND id > $2 ORDER BY id LIMIT 5000"
    ),
    sql!(
        "SELECT t.account_id, t.id, t.place_id, CAST('organisation' AS TEXT),
             t.from_day <= $3 AND t.until_day >= $3 AND o.state <> 'dissolved'
         FROM term t JOIN organisation o ON o.county_id = t.county_id AND o.id = t.organisation_id
         WHERE t.county_id = $1 AND t.id > $2 ORDER BY t.id LIMIT 5000"
    ),
];

#[derive(Clone)]
struct GrantRow {
    holder: Uuid,
    grant: AccessGrant,
}

impl FromRow for GrantRow {
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            holder: row.get()?,
            grant: AccessGrant { id: row.get()?, place: row.get()?, post: row.get()?, is_open: row.get()? },
        })
    }
}

fn load_access(db: &Db, county: CountyId, day: Day) -> Result<CountyAccess> {
    let mut access = CountyAccess::default();

    for statement in KEY_STATEMENTS {
        let keys = read_all_pages(db, county, move |tx, last: Option<&(Uuid, Uuid, bool)>| {
            let (key, holder, _) = last.copied().unwrap_or_default();
            tx.fetch_all(statement, args![key, holder, day])
        })?;
        access.keys.extend(keys.into_iter().map(|(key, holder, is_open)| (AccessKey { holder, key }, is_open)));
    }

    for statement in GRANT_STATEMENTS {
        let grants = read_all_pages(db, county, move |tx, last: Option<&GrantRow>| {
            tx.fetch_all(statement, args![last.map_or(Uuid::nil(), |row| row.grant.id), day])
        })?;
        for GrantRow { holder, grant } in grants {
            access.grants_by_holder.entry(holder).or_default().push(grant);
        }
    }

    let places = read_all_pages(db, county, |tx, last: Option<&(PlaceId, Option<PlaceId>, Option<PlaceId>)>| {
        tx.fetch_all(
            sql!("SELECT id, became_id, village_id FROM place WHERE county_id = $1 AND id > $2 ORDER BY id LIMIT 5000"),
            args![last.map_or(Uuid::nil(), |(id, ..)| id.uuid())],
        )
    })?;
    for (id, successor, village) in places {
        access.successors.extend(successor.map(|successor| (id, successor)));
        access.villages.extend(village.map(|village| (id, village)));
    }

    Ok(access)
}

fn list_all_held(db: &Db, county: CountyId) -> Result<Vec<AccessKey>> {
    let rows = read_all_pages(db, county, |tx, last: Option<&(Uuid, Uuid)>| {
        let (holder, key) = last.copied().unwrap_or_default();
        tx.fetch_all(
            sql!(
                "SELECT holder_id, key_id FROM held_access WHERE county_id = $1 AND (holder_id, key_id) > ($2, $3)
                 ORDER BY holder_id, key_id LIMIT 5000"
            ),
            args![holder, key],
        )
    })?;

    Ok(rows.into_iter().map(|(holder, key)| AccessKey { holder, key }).collect())
}

/// Replaces the restored county's holds, and returns the number of their holders.
pub(super) fn hold_ended_access(later: &Db, restored: &Db, county: CountyId, today: Day) -> Result<usize> {
    // Access whose last day is today has ended too.
    let tomorrow = today.plus_days(1);
    let mut later_access = load_access(later, county, tomorrow)?;
    later_access.keys.extend(list_all_held(later, county)?.into_iter().map(|key| (key, false)));

    let held = load_access(restored, county, tomorrow)?.list_ended_since(&later_access);
    let holders = held.iter().map(|hold| hold.key.holder).collect::<BTreeSet<_>>().len();

    restored.write_blocking(county, move |tx| {
        let root = place::get_root(tx)?.id;
        tx.execute(sql!("DELETE FROM held_access WHERE county_id = $1"), &[])?;

        for hold in &held {
            tx.execute(
                sql!("INSERT INTO held_access (county_id, holder_id, key_id, place_id) VALUES ($1, $2, $3, $4)"),
                args![hold.key.holder, hold.key.key, hold.place.unwrap_or(root)],
            )?;
        }
        Ok(tx.commit_unaudited(UnauditedWriteReason::Custody, holders))
    })
}

/// The residents for whom a card or an account stays out, and the account itself if it stays out as a whole.
pub fn list_holders(tx: &mut Tx<'_>, key: Uuid) -> Result<Vec<Uuid>> {
    let rows: Vec<(Uuid,)> = tx.fetch_all(
        sql!("SELECT holder_id FROM held_access WHERE county_id = $1 AND key_id = $2 LIMIT 200"),
        args![key],
    )?;
    Ok(rows.into_iter().map(|(holder,)| holder).collect())
}

pub struct HeldPerson {
    pub holder: Uuid,
    pub name: Option<String>,
    pub place_name: String,
    /// `None` for a post above the village.
    pub village: Option<PlaceId>,
}

impl FromRow for HeldPerson {
    const TABLE: &'static str = "held_access";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { holder: row.get()?, name: row.get()?, place_name: row.get()?, village: row.get()? })
    }
}

/// Lists those below a township, or all of the county. An erased resident or a closed account needs no decision.
pub fn list_below(tx: &mut Tx<'_>, above: PlaceId, after: Uuid, rows_max: u32) -> Result<Vec<HeldPerson>> {
    tx.fetch_all(
        sql!(
            "SELECT DISTINCT h.holder_id, COALESCE(r.name, a.name), COALESCE(v.name, p.name), p.village_id
             FROM held_access h JOIN place p ON p.county_id = h.county_id AND p.id = h.place_id
             LEFT JOIN place v ON v.county_id = p.county_id AND v.id = p.village_id
             LEFT JOIN resident r ON r.county_id = h.county_id AND r.id = h.holder_id
             LEFT JOIN account a ON a.county_id = h.county_id AND a.id = h.holder_id
             WHERE h.county_id = $1 AND h.holder_id > $3
                 AND (p.root_id = $2 OR (p.township_id = $2 AND p.village_id IS NOT NULL))
                 AND (r.name IS NOT NULL OR a.state <> 'closed')
             ORDER BY h.holder_id LIMIT $4"
        ),
        args![above, after, rows_max],
    )
}

/// Lets all keys of a holder in again.
pub fn release(uow: &mut UnitOfWork<'_, '_>, holder: Uuid) -> Result<()> {
    uow.tx.execute(sql!("DELETE FROM held_access WHERE county_id = $1 AND holder_id = $2"), args![holder])?;

    if let Some(resident) = uow.tx.find(ResidentId::from(holder))? {
        return uow.update(&resident, AuditVerb::Activate).map(drop);
    }
    let account = uow.get(AccountId::from(holder))?;
    uow.update(&account, AuditVerb::Activate).map(drop)
}
