//! Reads from the record who wrote something.

use super::salts;
use crate::{Result, Tx, args, sql};
use civic::id::{OrganisationId, ProjectId, WorksId};
use civic::record::{IN_NAME_OF, Noun};
use civic::token::Token;
use std::collections::BTreeMap;
use uuid::Uuid;

pub(super) fn in_name_of(facts: &str) -> Option<OrganisationId> {
    let facts: serde_json::Value = serde_json::from_str(facts).ok()?;
    OrganisationId::parse(facts.get(IN_NAME_OF)?.as_str()?)
}

/// The name of the organisation that made the last write in a post; `None` if staff made it.
pub fn last(tx: &mut Tx<'_>, noun: Noun, id: Uuid) -> Result<Option<String>> {
    let facts: Option<(String,)> = tx.optional(
        sql!(
            "SELECT facts, turn FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 AND post IS NOT NULL
             UNION ALL SELECT facts, turn FROM attic_entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 AND post IS NOT NULL
             ORDER BY turn DESC LIMIT 1"
        ),
        args![noun.as_str(), id],
    )?;
    facts.and_then(|(facts,)| in_name_of(&facts)).map(|id| Ok(tx.get(id)?.name)).transpose()
}

/// One write in a post: the post's word, the commitment to the account, and its salt.
pub(crate) type Signed = (String, Vec<u8>, [u8; 16]);

/// The first 200 writes of a noun that an account made in a post, without erasures.
pub(crate) fn signed(tx: &mut Tx<'_>, noun: Noun, id: Uuid) -> Result<Vec<Signed>> {
    let rows = tx.all::<(String, Vec<u8>, Vec<u8>, bool)>(
        sql!(
            "SELECT e.post, e.actor, s.salt, FALSE, e.turn AS turn FROM entry e JOIN entry_salt s ON s.county_id = e.county_id AND s.entry_id = e.id
             WHERE e.county_id = $1 AND e.noun = $2 AND e.noun_id = $3 AND e.verb <> 'erase' AND e.post IS NOT NULL AND s.field = 'actor'
             UNION ALL SELECT post, actor, salts, TRUE, turn FROM attic_entry
             WHERE county_id = $1 AND noun = $2 AND noun_id = $3 AND verb <> 'erase' AND post IS NOT NULL AND actor IS NOT NULL
             ORDER BY turn LIMIT 200"
        ),
        args![noun.as_str(), id],
    )?;
    let signed = rows.into_iter().filter_map(|(post, actor, bytes, packed)| {
        let salt = if packed {
            salts::unpack(&bytes)?.into_iter().find(|(field, _)| field == salts::ACTOR)?.1
        } else {
            <[u8; 16]>::try_from(bytes).unwrap_or_default()
        };
        Some((post, actor, salt))
    });
    Ok(signed.collect())
}

/// The organisations that wrote some of a project's diary notes from `oldest` to `newest`.
pub fn of_diary(
    tx: &mut Tx<'_>,
    project: ProjectId,
    (oldest, newest): (WorksId, WorksId),
) -> Result<BTreeMap<WorksId, String>> {
    // With a bare `w.id`, SQLite carries the range over to the entries, and reads those of all projects once for each note.
    let rows: Vec<(WorksId, String)> = tx.all(
        sql!(
            "SELECT w.id, e.facts FROM works w CROSS JOIN attic_entry e
             WHERE w.county_id = $1 AND w.project_id = $2 AND w.id >= $3 AND w.id <= $4
                 AND e.county_id = $1 AND e.noun = 'works' AND e.noun_id = COALESCE(w.id, w.id) AND e.post = 'organisation'
             UNION ALL SELECT w.id, e.facts FROM works w CROSS JOIN entry e
             WHERE w.county_id = $1 AND w.project_id = $2 AND w.id >= $3 AND w.id <= $4
                 AND e.county_id = $1 AND e.noun = 'works' AND e.noun_id = COALESCE(w.id, w.id) AND e.post = 'organisation' LIMIT 10000"
        ),
        args![project, oldest, newest],
    )?;
    let (mut names, mut authors) = (BTreeMap::<OrganisationId, String>::new(), BTreeMap::new());
    for (note, id) in rows.into_iter().filter_map(|(note, facts)| Some((note, in_name_of(&facts)?))) {
        let name = names.get(&id).cloned().map_or_else(|| tx.get(id).map(|one| one.name), Ok)?;
        names.insert(id, name.clone());
        authors.insert(note, name);
    }
    Ok(authors)
}
