//! Queries for the county's routing table, which says which office handles each category of need at a place.

use crate::entity::{Entity, entity_table};
use crate::people::place;
use crate::people::place::shorten_names;
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::id::{OrganisationId, PlaceId, RemitId};
use civic::intake::remit::{self as law, RoutingRule};
use civic::lifecycle::matter::Category;
use civic::people::organisation::Organisation;
use civic::record::AuditVerb;
use civic::token::StrEnum;

entity_table! {
    RoutingRule in "remit", |row, one| {
        id: fixed,
        place: fixed "place_id",
        category: fixed as token,
        organisation: mutable "organisation_id",
        since: mutable,
        ended: mutable,
        version: fixed,
    }
}

impl Entity for RoutingRule {
    type Id = RemitId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// Lists the active routing table rows of the places in `path`, except those of dissolved offices.
pub fn list_routing_rules_for_places(tx: &mut Tx<'_>, path: &[PlaceId]) -> Result<Vec<RoutingRule>> {
    tx.fetch_all(
        sql!(RoutingRule, "SELECT {r} FROM remit r WHERE r.county_id = $1 AND r.place_id IN ($2, $3, $4, $5) AND NOT r.ended
             AND NOT EXISTS (SELECT 1 FROM organisation o WHERE o.county_id = $1 AND o.id = r.organisation_id AND o.state = 'dissolved') LIMIT 200"),
        &crate::pad_id_list::<4>(path),
    )
}

/// The office responsible for a category at a place; `None` is the committee.
pub fn find_responsible_office(tx: &mut Tx<'_>, category: Category, place: PlaceId) -> Result<Option<Organisation>> {
    let path = place::ancestor_ids(tx, place)?;
    let rows = list_routing_rules_for_places(tx, &path)?;
    law::find_nearest_routing_rule(&rows, category, &path)
        .and_then(|row| row.organisation)
        .map(|id| tx.get(id))
        .transpose()
}

/// Lists the organisations to which a place's tickets can be referred, ordered by name: those of the place and its
/// ancestors, and those that the routing table names for it.
pub fn list_referable_offices(tx: &mut Tx<'_>, path: &[PlaceId]) -> Result<Vec<Organisation>> {
    tx.fetch_all(
        sql!(Organisation, "SELECT {} FROM organisation WHERE county_id = $1 AND id IN (
                 SELECT o.id FROM organisation o WHERE o.county_id = $1 AND o.place_id IN ($2, $3, $4, $5)
                 UNION ALL SELECT r.organisation_id FROM remit r WHERE r.county_id = $1 AND r.place_id IN ($2, $3, $4, $5) AND NOT r.ended)
             AND state <> 'dissolved' AND kind NOT IN ('villagers_committee', 'residents_committee') ORDER BY name, id LIMIT 300"),
        &crate::pad_id_list::<4>(path),
    )
}

/// Lists up to 100 routing table rows that name an organisation, as category, place name and place code, ordered by
/// place.
pub fn list_by_organisation(tx: &mut Tx<'_>, organisation: OrganisationId) -> Result<Vec<(Category, String, String)>> {
    let rows: Vec<(String, String, String)> = tx.fetch_all(
        sql!(
            "SELECT r.category, p.name, p.code FROM remit r CROSS JOIN place p WHERE r.county_id = $1 AND r.organisation_id = $2
                 AND NOT r.ended AND p.county_id = $1 AND p.id = r.place_id ORDER BY p.code, r.category LIMIT 100"
        ),
        args![organisation],
    )?;
    Ok(shorten_names(
        rows.into_iter().filter_map(|(category, name, code)| Some((Category::parse(&category)?, name, code))).collect(),
        |row| &mut row.1,
    ))
}

fn find_routing_rule(tx: &mut Tx<'_>, place: PlaceId, category: Category) -> Result<Option<RoutingRule>> {
    tx.fetch_optional(
        sql!(RoutingRule, "SELECT {} FROM remit WHERE county_id = $1 AND place_id = $2 AND category = $3"),
        args![place, category.as_str()],
    )
}

/// Sets the office for a category at a place; `None` means the committee.
pub fn upsert_routing_rule(
    uow: &mut UnitOfWork<'_, '_>,
    place: PlaceId,
    category: Category,
    organisation: Option<OrganisationId>,
) -> Result<()> {
    let new =
        RoutingRule { id: uow.new_id(), place, category, organisation, since: uow.today, ended: false, version: 1 };
    match find_routing_rule(uow.tx, place, category)? {
        Some(old) => uow.update(&RoutingRule { id: old.id, version: old.version, ..new }, AuditVerb::Change).map(drop),
        None => uow.insert(&new, AuditVerb::Create),
    }
}

/// Ends a place's own routing table row for a category, so that the parent place's row applies again. Returns whether
/// there was one.
pub fn end_own_routing_rule(uow: &mut UnitOfWork<'_, '_>, place: PlaceId, category: Category) -> Result<bool> {
    let Some(old) = find_routing_rule(uow.tx, place, category)?.filter(|old| !old.ended) else { return Ok(false) };
    uow.update(&RoutingRule { ended: true, since: uow.today, ..old }, AuditVerb::End).map(|_| true)
}
