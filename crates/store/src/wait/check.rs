//! Compares the `wait` table with the pending tasks derived from the entities. `verify` reports the differences, and
//! `rebuild_pending_tasks` repairs them.

use super::derive;
use crate::entity::{self, Entity, RawRow};
use crate::{Db, Error, Result, Tx, UnauditedWriteReason, Value, args, sql};
use civic::id::{CountyId, PlaceId};
use civic::record::EntityKind;
use civic::token::StrEnum;
use std::collections::BTreeSet;
use uuid::Uuid;

const ENTITIES_PER_TRANSACTION: u32 = 500;

/// Type-erased access to one stored entity type.
#[derive(Clone, Copy)]
struct PendingTaskEntityType {
    noun: EntityKind,
    never: bool,
    ids: fn(&mut Tx<'_>, Uuid, u32) -> Result<Vec<Uuid>>,
    rows: fn(&mut Tx<'_>, Uuid) -> Result<Vec<Vec<Value>>>,
}

impl PendingTaskEntityType {
    fn for_entity<K: Entity>() -> Self {
        Self {
            noun: K::NOUN,
            never: K::NEVER,
            ids: entity::list_ids::<K>,
            rows: |tx, id| {
                entity::load_by_id::<K>(tx, id.into()).and_then(|one| derive::derive_pending_task_rows(tx, &one))
            },
        }
    }

    fn all() -> impl Iterator<Item = Self> {
        entity::nouns::every!(PendingTaskEntityType::for_entity).into_iter().filter(|source| !source.never)
    }
}

/// Derives the `wait` rows that an entity should have. A missing or corrupt entity has none; `verify` reports it
/// elsewhere.
fn derive_expected_pending_task_rows(tx: &mut Tx<'_>, noun: Option<EntityKind>, id: Uuid) -> Result<Vec<Vec<Value>>> {
    match PendingTaskEntityType::all().find(|source| Some(source.noun) == noun).map(|source| (source.rows)(tx, id)) {
        None | Some(Err(Error::Missing | Error::Corrupt { .. })) => Ok(Vec::new()),
        Some(rows) => rows,
    }
}

fn has_wrong_pending_task_rows(tx: &mut Tx<'_>, noun: Option<EntityKind>, id: Uuid) -> Result<bool> {
    let held: Vec<RawRow> = tx.fetch_all(
        sql!(
            "SELECT noun_id, nth, noun, kind, bearing, audience, post, whom_id, barred_id, origin_id, place_id, township_id, village_id,
                 matter_id, page_id, title, about, amount_fen, urgent, since_on, from_on, due_on, until_on
             FROM wait WHERE county_id = $1 AND noun_id = $2 ORDER BY nth LIMIT 1000"
        ),
        args![id],
    )?;
    let held = held.into_iter().map(|RawRow(row)| row);
    Ok(held.ne(derive_expected_pending_task_rows(tx, noun, id)?
        .into_iter()
        .map(|row| row.into_iter().map(Value::normalise_to_sqlite_types).collect::<Vec<_>>())))
}

/// One batch of the ids of `source`. Without a source it reads the `wait` table itself, to find orphaned rows.
fn list_id_batch(
    tx: &mut Tx<'_>,
    source: Option<PendingTaskEntityType>,
    after: Uuid,
) -> Result<Vec<(Option<EntityKind>, Uuid)>> {
    if let Some(source) = source {
        return Ok((source.ids)(tx, after, ENTITIES_PER_TRANSACTION)?
            .into_iter()
            .map(|id| (Some(source.noun), id))
            .collect());
    }
    let rows: Vec<(String, Uuid)> = tx.fetch_all(
        sql!("SELECT noun, noun_id FROM wait WHERE county_id = $1 AND noun_id > $2 ORDER BY noun_id LIMIT $3"),
        args![after, ENTITIES_PER_TRANSACTION],
    )?;
    Ok(rows.into_iter().map(|(noun, id)| (EntityKind::parse(&noun), id)).collect())
}

/// Calls `found` with each batch of entities whose stored pending tasks differ from the derived ones.
fn scan_for_differences(
    db: &Db,
    county: CountyId,
    mut found: impl FnMut(Vec<(Option<EntityKind>, Uuid)>) -> Result<()>,
) -> Result<()> {
    for source in [None].into_iter().chain(PendingTaskEntityType::all().map(Some)) {
        let mut next = Some(Uuid::nil());
        while let Some(after) = next {
            let (last, wrong) = db.read_blocking(county, move |tx| {
                let mut batch = list_id_batch(tx, source, after)?;
                batch.dedup_by_key(|(_, id)| *id);
                let wrong = tx.map_pipelined(&batch, |tx, &(noun, id)| {
                    Ok(has_wrong_pending_task_rows(tx, noun, id)?.then_some((noun, id)))
                })?;
                Ok::<_, Error>((batch.last().map(|(_, id)| *id), Vec::from_iter(wrong.into_iter().flatten())))
            })?;
            next = last;
            if !wrong.is_empty() {
                found(wrong)?;
            }
        }
    }
    Ok(())
}

/// The ids of the entities whose rows in the `wait` table are missing, wrong or orphaned.
pub(crate) fn list_inconsistent_ids(db: &Db, county: CountyId) -> Result<BTreeSet<Uuid>> {
    let mut ids = BTreeSet::new();
    scan_for_differences(db, county, |wrong| {
        ids.extend(wrong.into_iter().map(|(_, id)| id));
        Ok(())
    })?;
    Ok(ids)
}

/// Brings a county's pending tasks up to date in batches. Idempotent, and safe to run while a server is running.
pub fn rebuild_pending_tasks(db: &Db, county: CountyId) -> Result<()> {
    crate::people::refile::refile_ended_villages(db, county)?;
    crate::ground::rebuild_grounds(db, county)?;
    crate::lifecycle::status::rebuild_statuses(db, county)?;

    scan_for_differences(db, county, |wrong| {
        db.write_blocking(county, move |tx| {
            for (noun, id) in &wrong {
                derive_anew(tx, *noun, *id)?;
            }
            Ok(tx.commit_unaudited(UnauditedWriteReason::Index, ()))
        })
    })?;
    db.write_blocking(county, |tx| {
        tx.execute(sql!("DELETE FROM wait_unfilled WHERE county_id = $1"), &[])?;
        Ok(tx.commit_unaudited(UnauditedWriteReason::Index, ()))
    })
}

/// The counties for which a migration has requested `rebuild_pending_tasks`.
pub(crate) fn list_counties_to_rebuild(db: &Db) -> Result<Vec<CountyId>> {
    let mut due = Vec::new();
    for county in db.run_on_shared_tables_blocking(false, crate::people::county::list_ids)? {
        if db.is_county_reachable(county)
            && db.read_blocking(county, |tx| {
                tx.fetch_number(sql!("SELECT COUNT(*) FROM wait_unfilled WHERE county_id = $1"), &[])
            })? > 0
        {
            due.push(county);
        }
    }
    Ok(due)
}

fn derive_anew(tx: &mut Tx<'_>, noun: Option<EntityKind>, id: Uuid) -> Result<()> {
    derive::delete_pending_tasks(tx, id)?;

    let rows = derive_expected_pending_task_rows(tx, noun, id)?;
    derive::insert_rows(tx, &rows)
}

/// Files the tasks of a place anew, after it ended or moved.
pub(crate) fn refresh_tasks_of_place(tx: &mut Tx<'_>, place: PlaceId) -> Result<()> {
    let rows: Vec<(String, Uuid)> = tx.fetch_whole(
        sql!(
            "SELECT DISTINCT noun, noun_id FROM wait WHERE county_id = $1
             AND $2 IN (place_id, village_id) LIMIT 1000000"
        ),
        args![place],
    )?;
    rows.into_iter().try_for_each(|(noun, id)| derive_anew(tx, EntityKind::parse(&noun), id))
}
