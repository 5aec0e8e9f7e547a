//! The register of shares.

use crate::entity::{Entity, entity_table};
use crate::people::place::shorten_names;
use crate::{Result, Tx, UnitOfWork, args, sql};
use accounting::sharing::holding::{Certificate, Holding, HouseholdMember, to_certificate_key};
use accounting::sharing::register_import::{RegisterChanges, RollEntry};
use civic::id::{CashbookId, HoldingId, HouseholdId, PlaceId, ResidentId};
use civic::record::AuditVerb;
use civic::time::Day;
use std::collections::BTreeMap;

entity_table! {
    Holding in "holding", |row, one| {
        id: fixed,
        cashbook: fixed "cashbook_id",
        certificate: {
            number: fixed = one.certificate.number.as_str(),
            holder: fixed = one.certificate.holder.as_str(),
            members: fixed = one.certificate.members,
            shares: fixed = one.certificate.shares,
            is_collective: fixed = one.certificate.is_collective,
        } => Certificate { number, holder, members, shares, is_collective },
        household: mutable "household_id",
        from: fixed "from_day",
        ground: fixed,
        ended: {
            ended_on: mutable -> Option<Day> = one.ended.as_ref().map(|(day, _)| *day),
            end_ground: mutable = one.ended.as_ref().map(|(_, ground)| ground.as_str()),
        } => ended_on.zip(end_ground),
        version: fixed,
        changed_on: mutable,
    }
}

impl Entity for Holding {
    type Id = HoldingId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// Lists a book's holdings in the order of their certificates: those of one day, or all that ever were.
pub fn list_by_book(tx: &mut Tx<'_>, book: CashbookId, day: Option<Day>) -> Result<Vec<Holding>> {
    let mut all: Vec<Holding> = tx.fetch_whole(
        sql!(Holding, "SELECT {} FROM holding WHERE county_id = $1 AND cashbook_id = $2
             AND (CAST($3 AS TEXT) IS NULL OR (from_day <= $3 AND (ended_on IS NULL OR ended_on > $3))) ORDER BY from_day, id LIMIT 200000"),
        args![book, day],
    )?;
    all.sort_by(|a, b| to_certificate_key(&a.certificate.number).cmp(&to_certificate_key(&b.certificate.number)));
    Ok(all)
}

/// Counts today's holdings and their shares, and finds the day of the register's last change.
pub fn summarise(tx: &mut Tx<'_>, book: CashbookId) -> Result<(i64, i64, Option<Day>)> {
    tx.fetch_one(
        sql!("SELECT COUNT(*) - COUNT(ended_on), COALESCE(CAST(SUM(CASE WHEN ended_on IS NULL THEN shares END) AS BIGINT), 0),
             MAX(COALESCE(ended_on, from_day)) FROM holding WHERE county_id = $1 AND cashbook_id = $2"),
        args![book],
    )
}

/// Lists the holdings of the resident's household, ended ones too.
pub fn list_by_resident(tx: &mut Tx<'_>, resident: ResidentId, today: Day) -> Result<Vec<Holding>> {
    tx.fetch_all(
        sql!(Holding, "SELECT {} FROM holding WHERE county_id = $1 AND household_id IN (SELECT m.household_id FROM membership m WHERE m.county_id = $1
             AND m.resident_id = $2 AND m.from_day <= $3 AND COALESCE(m.until_day, $3) >= $3) ORDER BY from_day DESC LIMIT 100"),
        args![resident, today],
    )
}

pub fn list_roll(tx: &mut Tx<'_>, village: PlaceId, today: Day) -> Result<Vec<RollEntry>> {
    tx.fetch_whole(
        sql!("SELECT r.name, p.name, h.id, h.label FROM household h CROSS JOIN place p CROSS JOIN membership m CROSS JOIN resident r
             WHERE h.county_id = $1 AND h.village_id = (SELECT o.village_id FROM place o WHERE o.county_id = $1 AND o.id = $2)
             AND SUBSTR(p.code, 1, 12) = (SELECT o.code FROM place o WHERE o.county_id = $1 AND o.id = $2)
             AND p.county_id = $1 AND p.id = h.place_id AND m.county_id = $1 AND m.household_id = h.id
             AND m.kind IN ('villager', 'resident') AND COALESCE(m.until_day, $3) >= $3
             AND r.county_id = $1 AND r.id = m.resident_id AND r.name IS NOT NULL LIMIT 200000"),
        args![village, today],
    ).map(|rows: Vec<RollEntry>| shorten_names(rows, |row| &mut row.1))
}

/// Lists the present and former members of each household that has a holding in the book.
pub fn list_household_members(
    tx: &mut Tx<'_>,
    book: CashbookId,
    today: Day,
) -> Result<BTreeMap<HouseholdId, Vec<HouseholdMember>>> {
    let rows: Vec<(HouseholdId, Option<String>, bool)> = tx.fetch_whole(
        sql!("SELECT m.household_id, r.name, EXISTS (SELECT 1 FROM membership o WHERE o.county_id = $1 AND o.resident_id = r.id
                 AND (o.until_day IS NULL OR o.until_day > $3))
             FROM holding h CROSS JOIN membership m CROSS JOIN resident r WHERE h.county_id = $1 AND h.cashbook_id = $2
             AND m.county_id = $1 AND m.household_id = h.household_id AND r.county_id = $1 AND r.id = m.resident_id LIMIT 1000000"),
        args![book, today],
    )?;

    let mut households: BTreeMap<HouseholdId, Vec<HouseholdMember>> = BTreeMap::new();
    for (household, name, is_on_roll) in rows {
        households.entry(household).or_default().push(HouseholdMember { name, is_on_roll });
    }
    Ok(households)
}

/// Applies the changes from the day `from`, on the resolution or paper `ground`.
pub fn save_changes(
    uow: &mut UnitOfWork<'_, '_>,
    cashbook: CashbookId,
    changes: RegisterChanges,
    (from, ground): (Day, &str),
) -> Result<()> {
    let changed_on = summarise(uow.tx, cashbook)?.2.map(|_| uow.today);
    for old in changes.ended {
        uow.update(&Holding { ended: Some((from, ground.to_owned())), changed_on, ..old }, AuditVerb::End)?;
    }
    for (certificate, household) in changes.begun {
        let new = Holding {
            id: uow.new_id(),
            cashbook,
            certificate,
            household,
            from,
            ground: ground.to_owned(),
            ended: None,
            changed_on,
            version: 1,
        };
        uow.insert(&new, AuditVerb::Create)?;
    }
    changes.relinked.iter().try_for_each(|one| uow.update(one, AuditVerb::Change).map(drop))?;

    let village = uow.get(cashbook)?.village;
    super::distribution::list_by_village(uow.tx, village)?
        .iter()
        .try_for_each(|distribution| crate::wait::replace_pending_tasks(uow.tx, distribution))
}

/// Counts the certificates whose change was typed since a day, and finds the last such day.
pub fn count_changes(tx: &mut Tx<'_>, book: CashbookId, since: Day) -> Result<(i64, Option<Day>)> {
    tx.fetch_one(
        sql!("SELECT COUNT(DISTINCT number), MAX(changed_on) FROM holding WHERE county_id = $1 AND cashbook_id = $2 AND changed_on >= $3"),
        args![book, since],
    )
}
