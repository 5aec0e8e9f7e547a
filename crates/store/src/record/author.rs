//! Reads from the audit log who made a write.

use super::packed_facts::FactsRow;
use super::salts;
use crate::RowWithExtraColumn;
use crate::{Result, Tx, args, sql};
use civic::id::{MembershipId, OrganisationId, ProjectId, WorksId};
use civic::record::{ACTING_ORGANISATION_FIELD, EntityKind};
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeMap;
use uuid::Uuid;

pub(super) fn parse_author_organisation(facts: &str) -> Option<OrganisationId> {
    let facts: serde_json::Value = serde_json::from_str(facts).ok()?;
    OrganisationId::parse(facts.get(ACTING_ORGANISATION_FIELD)?.as_str()?)
}

/// Returns the name of the organisation that last wrote the entity, or `None` if staff did. Only writes made in a staff
/// or organisation role count.
pub fn find_last_writing_organisation(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid) -> Result<Option<String>> {
    let facts: Option<FactsRow> = tx.fetch_optional(
        sql!(
            "SELECT facts, NULL, turn FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 AND post IS NOT NULL
             UNION ALL SELECT facts, packed_facts, turn FROM attic_entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 AND post IS NOT NULL
             ORDER BY turn DESC LIMIT 1"
        ),
        args![noun.as_str(), id],
    )?;
    facts.and_then(|FactsRow(facts)| parse_author_organisation(&facts)).map(|id| Ok(tx.get(id)?.name)).transpose()
}

/// The last organisation that wrote the entity, whoever wrote it since.
pub(crate) fn find_keeping_organisation(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid) -> Result<Option<OrganisationId>> {
    let facts: Option<FactsRow> = tx.fetch_optional(
        sql!(
            "SELECT facts, NULL, turn FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 AND post = 'organisation'
             UNION ALL SELECT facts, packed_facts, turn FROM attic_entry
             WHERE county_id = $1 AND noun = $2 AND noun_id = $3 AND post = 'organisation' ORDER BY turn DESC LIMIT 1"
        ),
        args![noun.as_str(), id],
    )?;
    Ok(facts.and_then(|FactsRow(facts)| parse_author_organisation(&facts)))
}

/// A write by staff: the role, the salted hash of the account, and its salt.
pub(crate) type StaffWrite = (String, Vec<u8>, [u8; 16]);

/// Lists the first 200 writes of an entity that were made in a staff role, excluding erasures.
pub(crate) fn list_staff_writes(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid) -> Result<Vec<StaffWrite>> {
    let rows = tx.fetch_all::<(String, Vec<u8>, Vec<u8>, bool)>(
        sql!(
            "SELECT e.post, e.actor, s.salt, FALSE, e.turn AS turn FROM entry e JOIN entry_salt s ON s.county_id = e.county_id AND s.entry_id = e.id
             WHERE e.county_id = $1 AND e.noun = $2 AND e.noun_id = $3 AND e.verb <> 'erase' AND e.post IS NOT NULL AND s.field = 'actor'
             UNION ALL SELECT post, actor, salts, TRUE, turn FROM attic_entry
             WHERE county_id = $1 AND noun = $2 AND noun_id = $3 AND verb <> 'erase' AND post IS NOT NULL AND actor IS NOT NULL
             ORDER BY turn LIMIT 200"
        ),
        args![noun.as_str(), id],
    )?;
    let signed = rows.into_iter().filter_map(|(role, actor, bytes, packed)| {
        let salt = if packed {
            salts::unpack_salts(&bytes)?.into_iter().find(|(field, _)| field == salts::ACTOR_SALT_FIELD)?.1
        } else {
            <[u8; 16]>::try_from(bytes).unwrap_or_default()
        };
        Some((role, actor, salt))
    });
    Ok(signed.collect())
}

/// Maps each of a project's diary notes from `oldest` to `newest` to the organisation that wrote it. Other notes are
/// omitted.
pub fn map_diary_notes_to_organisations(
    tx: &mut Tx<'_>,
    project: ProjectId,
    (oldest, newest): (WorksId, WorksId),
) -> Result<BTreeMap<WorksId, String>> {
    // With a bare `w.id`, SQLite pushes the range condition down to the entries, and scans the entries of all projects
    // once per note.
    let rows: Vec<RowWithExtraColumn<FactsRow, WorksId>> = tx.fetch_all(
        sql!(
            "SELECT e.facts, e.packed_facts, w.id FROM works w CROSS JOIN attic_entry e
             WHERE w.county_id = $1 AND w.project_id = $2 AND w.id >= $3 AND w.id <= $4
                 AND e.county_id = $1 AND e.noun = 'works' AND e.noun_id = COALESCE(w.id, w.id) AND e.post = 'organisation'
             UNION ALL SELECT e.facts, NULL, w.id FROM works w CROSS JOIN entry e
             WHERE w.county_id = $1 AND w.project_id = $2 AND w.id >= $3 AND w.id <= $4
                 AND e.county_id = $1 AND e.noun = 'works' AND e.noun_id = COALESCE(w.id, w.id) AND e.post = 'organisation' LIMIT 10000"
        ),
        args![project, oldest, newest],
    )?;
    let (mut names, mut authors) = (BTreeMap::<OrganisationId, String>::new(), BTreeMap::new());
    for (note, id) in rows
        .into_iter()
        .filter_map(|RowWithExtraColumn(FactsRow(facts), note)| Some((note, parse_author_organisation(&facts)?)))
    {
        let name = names.get(&id).cloned().map_or_else(|| tx.get(id).map(|one| one.name), Ok)?;
        names.insert(id, name.clone());
        authors.insert(note, name);
    }
    Ok(authors)
}

/// The last day that a membership had before it was ended early.
pub(crate) fn find_term_before_end(tx: &mut Tx<'_>, id: MembershipId) -> Result<Option<Day>> {
    let row: Option<FactsRow> = tx.fetch_optional(sql!("SELECT facts, NULL, turn FROM entry WHERE county_id = $1
             AND noun = 'membership' AND noun_id = $2 AND verb <> 'end'
             UNION ALL SELECT facts, packed_facts, turn FROM attic_entry WHERE county_id = $1 AND noun = 'membership' AND noun_id = $2 AND verb <> 'end'
             ORDER BY turn DESC LIMIT 1"), args![id])?;

    let facts = row.and_then(|FactsRow(facts)| serde_json::from_str::<serde_json::Value>(&facts).ok());
    Ok(facts.and_then(|facts| Day::parse(facts.get("until")?.as_str()?)))
}
