//! Organisations: committees, councils, associations and their branches.

use crate::RowWithExtraColumn;
use crate::entity::{Entity, entity_table};
use crate::record::packed_facts::FactsRow;
use crate::{Error, FromRow, Result, RowReader, Tx, args, sql, wait};
use civic::id::{OrganisationId, PlaceId};
use civic::people::activity::Activity;
use civic::people::organisation::{Organisation, OrganisationKind, OrganisationState};
use civic::people::place::shorten_place_name;
use civic::time::Day;
use civic::token::StrEnum;

entity_table! {
    Organisation in "organisation", |row, one| {
        id: fixed,
        kind: mutable as token,
        name: mutable,
        place: mutable "place_id",
        parent: mutable "parent_id",
        branch: mutable,
        contact: mutable,
        state: mutable as token,
        since: mutable,
        version: fixed,
        document: mutable,
    }
}

impl Entity for Organisation {
    type Id = OrganisationId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut crate::UnitOfWork<'_, '_>, verb: civic::record::AuditVerb) -> Result<()> {
        super::term::refresh_term_expiry_reminder(uow.tx, self.id)?;
        let vacant =
            sql!("SELECT id FROM responsibility WHERE county_id = $1 AND organisation_id = $2 AND vacant LIMIT 10000");
        wait::refresh_child_pending_tasks::<civic::people::responsibility::Responsibility>(uow.tx, vacant, self.id)?;
        wait::refresh_child_pending_tasks::<Activity>(
            uow.tx,
            sql!(
                "SELECT id FROM activity WHERE county_id = $1 AND organisation_id = $2 AND state = 'planned' LIMIT 10000"
            ),
            self.id,
        )?;

        // A correction may have taken the tick away.
        if self.branch || verb == civic::record::AuditVerb::Correct {
            crate::programme::work_plan::refresh_tasks_for_each(uow.tx)?;
        }

        if self.state == OrganisationState::Dissolved {
            super::term::end_all_terms(uow, self.id)?;
            super::responsibility::vacate_responsibilities(uow, self.id)?;
            crate::intake::referral::return_office_tickets_to_committees(uow, self.id)
        } else {
            Ok(())
        }
    }
}

/// The organisations of a place that are not dissolved, by name, after `after` (name and id).
pub fn list_by_place(
    tx: &mut Tx<'_>,
    place: PlaceId,
    after: Option<(&str, OrganisationId)>,
    rows_max: u32,
) -> Result<Vec<Organisation>> {
    let (name, id) = after.map_or(("", uuid::Uuid::nil()), |(name, id)| (name, id.uuid()));
    tx.fetch_all(
        sql!(Organisation, "SELECT {} FROM organisation WHERE county_id = $1 AND place_id = $2 AND state <> 'dissolved' AND (name, id) > ($3, $4)
             ORDER BY name, id LIMIT $5"
        ),
        args![place, name, id, rows_max],
    )
}

/// An organisation with its place's name and code, for the register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedOrganisation {
    pub organisation: Organisation,
    pub place_name: String,
    pub place_code: String,
    pub official_place_name: String,
}

impl FromRow for ListedOrganisation {
    const TABLE: &'static str = "organisation";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let official: String;
        let organisation = Organisation::from_row(row)?;
        Ok(Self {
            organisation,
            place_name: {
                official = row.get()?;
                shorten_place_name(&official)
            },
            official_place_name: official,
            place_code: row.get()?,
        })
    }
}

/// Pagination cursor: place code, name and id of the last row.
pub type OrganisationCursor<'a> = (&'a str, &'a str, OrganisationId);

/// Lists the organisations of a place and its descendants, by place and name. `kind` and `state` are optional filters.
/// Without `state`, dissolved ones are omitted.
pub fn list(
    tx: &mut Tx<'_>,
    place: PlaceId,
    kind: Option<OrganisationKind>,
    state: Option<OrganisationState>,
    after: Option<OrganisationCursor<'_>>,
    rows_max: u32,
) -> Result<Vec<ListedOrganisation>> {
    let (code, name, id) = after.map_or(("", "", uuid::Uuid::nil()), |(code, name, id)| (code, name, id.uuid()));
    tx.fetch_all(
        sql!(Organisation, "SELECT {o}, p.name, p.code FROM organisation o JOIN place p ON p.county_id = o.county_id AND p.id = o.place_id
             WHERE o.county_id = $1 AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2 OR p.root_id = $2)
                 AND (CAST($3 AS TEXT) = '' OR o.kind = CAST($3 AS TEXT))
                 AND ((CAST($4 AS TEXT) = '' AND o.state <> 'dissolved') OR o.state = CAST($4 AS TEXT))
                 AND (p.code, o.name, o.id) > ($5, $6, $7)
             ORDER BY p.code, o.name, o.id LIMIT $8"
        ),
        args![
            place,
            kind.map(StrEnum::as_str).unwrap_or_default(),
            state.map(StrEnum::as_str).unwrap_or_default(),
            code,
            name,
            id,
            rows_max
        ],
    )
}

#[derive(Clone, Debug)]
pub struct PlacedAssociation {
    pub listed: ListedOrganisation,
    /// The child of the asked place in which it is seated. `None` at that place itself.
    pub below: Option<PlaceId>,
}

impl FromRow for PlacedAssociation {
    const TABLE: &'static str = "organisation";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { listed: ListedOrganisation::from_row(row)?, below: row.get()? })
    }
}

/// Lists the undissolved associations and branches of a county or a township, in the order of their places' codes.
pub fn list_associations(tx: &mut Tx<'_>, within: PlaceId) -> Result<Vec<PlacedAssociation>> {
    tx.fetch_whole(
        sql!(
            Organisation,
            "SELECT {o}, p.name, p.code, CASE WHEN p.township_id = $2 THEN p.village_id ELSE p.township_id END
             FROM organisation o JOIN place p ON p.county_id = o.county_id AND p.id = o.place_id
             WHERE o.county_id = $1 AND o.kind IN ('chamber', 'intellectuals', 'new_strata', 'worthies') AND o.state <> 'dissolved'
                 AND $2 IN (p.id, p.township_id, p.root_id)
             ORDER BY p.code, o.name, o.id LIMIT 20000"
        ),
        args![within],
    )
}

/// Lists the branches and other children of an organisation, by name.
pub fn list_by_parent(tx: &mut Tx<'_>, parent: OrganisationId) -> Result<Vec<ListedOrganisation>> {
    tx.fetch_all(
        sql!(Organisation, "SELECT {o}, p.name, p.code FROM organisation o JOIN place p ON p.county_id = o.county_id AND p.id = o.place_id
             WHERE o.county_id = $1 AND o.parent_id = $2 ORDER BY o.name, o.id LIMIT 500"
        ),
        args![parent],
    )
}

/// Lists the associations that are not branches themselves, and so can have branches.
pub fn list_top_level_associations(tx: &mut Tx<'_>) -> Result<Vec<Organisation>> {
    tx.fetch_all(
        sql!(Organisation, "SELECT {} FROM organisation WHERE county_id = $1 AND NOT branch AND kind IN ('chamber', 'intellectuals', 'new_strata', 'worthies')
                 AND state <> 'dissolved' ORDER BY name, id LIMIT 200"
        ),
        &[],
    )
}

/// A state change of an association, read from the audit log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OrganisationStateChange {
    pub organisation: OrganisationId,
    pub state: OrganisationState,
    pub since: Day,
}

/// Lists the full state history of the associations at a place and below. Reads the audit log, which is tamper-evident.
pub fn list_state_history(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<OrganisationStateChange>> {
    let entries = tx.fetch_all(
        sql!(
            "SELECT e.facts, NULL, e.noun_id AS noun_id, e.turn AS turn
             FROM place p CROSS JOIN organisation o CROSS JOIN entry e
             WHERE p.county_id = $1 AND o.county_id = $1 AND o.place_id = p.id AND e.county_id = $1 AND e.noun = 'organisation' AND e.noun_id = o.id
                 AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2 OR p.root_id = $2)
                 AND o.kind IN ('chamber', 'intellectuals', 'new_strata', 'worthies')
             UNION ALL SELECT e.facts, e.packed_facts, e.noun_id, e.turn
             FROM place p CROSS JOIN organisation o CROSS JOIN attic_entry e
             WHERE p.county_id = $1 AND o.county_id = $1 AND o.place_id = p.id AND e.county_id = $1 AND e.noun = 'organisation' AND e.noun_id = o.id
                 AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2 OR p.root_id = $2)
                 AND o.kind IN ('chamber', 'intellectuals', 'new_strata', 'worthies')
             ORDER BY noun_id, turn LIMIT 20000"
        ),
        args![place],
    )?;
    let read = |RowWithExtraColumn(FactsRow(facts), organisation): RowWithExtraColumn<_, OrganisationId>| {
        let corrupt =
            |column: &str| Error::Corrupt { table: "entry", column: column.to_owned(), id: organisation.to_string() };
        let facts: serde_json::Value = serde_json::from_str(&facts).map_err(|_| corrupt("facts"))?;
        let word = |field: &str| facts.get(field).and_then(serde_json::Value::as_str);
        let state = word("state").and_then(OrganisationState::parse).ok_or_else(|| corrupt("facts"))?;
        let since = word("since").and_then(Day::parse).ok_or_else(|| corrupt("facts"))?;
        Ok(OrganisationStateChange { organisation, state, since })
    };
    entries.into_iter().map(read).collect()
}

/// Lists id and name of these organisations, by name.
pub fn list_names(tx: &mut Tx<'_>, ids: &[OrganisationId]) -> Result<Vec<(OrganisationId, String)>> {
    let (Some(first), Some(last)) = (ids.iter().min(), ids.iter().max()) else { return Ok(Vec::new()) };
    let mut all: Vec<(OrganisationId, String)> = tx.fetch_all(
        sql!("SELECT id, name FROM organisation WHERE county_id = $1 AND id >= $2 AND id <= $3 ORDER BY name, id LIMIT 20000"),
        args![*first, *last],
    )?;
    all.retain(|(id, _)| ids.contains(id));
    Ok(all)
}

pub(crate) fn mark_active(uow: &mut crate::UnitOfWork<'_, '_>, id: OrganisationId) -> Result<()> {
    let one = uow.get(id)?;
    uow.follow(&one, Organisation::mark_active).map(drop)
}
