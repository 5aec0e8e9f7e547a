//! Puts a step's rows back, and derives anew what follows from them. No cascade runs, because its writes are among the copies.

use super::journal::{Copies, EntityRef};
use super::rows::{WrittenRow, compute_digest, load_written_rows};
use super::struck::{self, StruckRow};
use super::table::get_table;
use crate::entity::{self, Entity, nouns};
use crate::{Error, Result, Tx, UnitOfWork, args, search, sql, wait};
use civic::id::{MatterId, ResidentId, StepId};
use civic::record::AuditVerb;
use civic::revision::Revision;
use civic::revision::step::{Step, StepRefusal};
use civic::time::Day;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

type EntityWrite = fn(&mut UnitOfWork<'_, '_>, Uuid) -> Result<()>;

/// Call it before the row is deleted.
fn record_striking<K: Entity>(uow: &mut UnitOfWork<'_, '_>, struck: &K) -> Result<()> {
    wait::delete_pending_tasks(uow.tx, struck.noun_id())?;
    search::remove_entity_from_search_index(uow.tx, K::NOUN, struck.noun_id())?;
    uow.write_audit_entry(struck, AuditVerb::Strike)
}

impl UnitOfWork<'_, '_> {
    /// Deletes a row that never took effect, and that nothing refers to. Its record entries stay.
    pub fn strike<K: Entity>(&mut self, struck: &K) -> Result<()> {
        record_striking(self, struck)?;
        get_table(K::TABLE)?.put_row(self.tx, &vec![Some(struck.noun_id().to_string())], None)?;
        struck.cascade(self, AuditVerb::Strike)
    }
}

/// The parts of taking back that need the entity's type.
struct EntityWriter {
    table: &'static str,
    strike: EntityWrite,
    record: EntityWrite,
    derive_duties: EntityWrite,
}

impl EntityWriter {
    fn for_entity<K: Entity>() -> Self {
        Self {
            table: K::TABLE,
            strike: |uow, id| {
                let struck: K = entity::load_by_id(uow.tx, id.into())?;
                record_striking(uow, &struck)
            },
            record: |uow, id| {
                let restored: K = entity::load_by_id(uow.tx, id.into())?;
                search::sync_entity_to_search_index(uow.tx, &restored, false)?;
                uow.write_audit_entry(&restored, AuditVerb::Undo)
            },
            derive_duties: |uow, id| {
                let dependant: K = entity::load_by_id(uow.tx, id.into())?;
                wait::replace_pending_tasks(uow.tx, &dependant)
            },
        }
    }

    fn get(entity: &EntityRef) -> Result<Self> {
        nouns::every!(Self::for_entity).into_iter().find(|writer| writer.table == entity.table).ok_or(Error::Missing)
    }
}

pub struct TakenBack {
    /// The residents who had been told of the step.
    pub told: Vec<ResidentId>,
    pub(super) named: BTreeSet<Uuid>,
    /// The things that the step wrote, and their matters.
    pub(super) watched: BTreeSet<Uuid>,
}

pub(super) fn get_copies(tx: &mut Tx<'_>, id: StepId) -> Result<Copies> {
    let (stored,): (String,) =
        tx.fetch_one(sql!("SELECT copies FROM step WHERE county_id = $1 AND id = $2"), args![id])?;
    super::decrypt_json(tx, id, stored)
}

/// `made_on` is the step's day. A duty that was late before it is late again afterwards.
pub fn find_obstacle(tx: &mut Tx<'_>, step: &Step, made_on: Day, today: Day) -> Result<Option<StepRefusal>> {
    let copies = get_copies(tx, step.id)?;
    if compute_digest(&load_written_rows(tx, &copies)?) != copies.digest {
        return Ok(Some(StepRefusal::Closed));
    }

    for entity in &copies.entities {
        let late = tx.fetch_number(
            sql!("SELECT COUNT(*) FROM wait WHERE county_id = $1 AND noun_id = $2 AND post IS NOT NULL AND due_on >= $3 AND due_on < $4"),
            args![entity.id, made_on, today],
        )?;
        if late > 0 {
            return Ok(Some(StepRefusal::Late));
        }
    }

    for job in &copies.announcements {
        if !crate::messages::is_unsent(tx, (*job).into())? {
            return Ok(Some(StepRefusal::Announced));
        }
    }
    Ok(None)
}

fn put_rows_back(tx: &mut Tx<'_>, copies: &Copies, rows: &[WrittenRow<'_>]) -> Result<()> {
    let versions: BTreeMap<_, _> =
        rows.iter().filter_map(|row| Some(((row.table.name, row.key), row.find_raised_version()?))).collect();

    for change in copies.changes.iter().rev() {
        let table = get_table(&change.table)?;
        let mut row = change.before.clone();
        if let Some(cell) = row.as_mut().and_then(|row| row.get_mut(table.find_position("version")?)) {
            *cell = versions.get(&(table.name, &change.key)).map(ToString::to_string).or(cell.take());
        }
        table.put_row(tx, &change.key, row.as_ref())?;
    }

    copies.counts.iter().try_for_each(|count| get_table(&count.table)?.subtract(tx, &count.key, count.added))
}

/// The first public matter that the step's entries named, and that is still there.
fn find_public_matter(uow: &mut UnitOfWork<'_, '_>) -> Result<Option<MatterId>> {
    for id in uow.stale_statuses.clone() {
        if uow.get(id)?.is_public() {
            return Ok(Some(id));
        }
    }
    Ok(None)
}

/// Call `find_obstacle` first. `revision` tells of it in the history, and gets the step's matter.
pub fn take_back(uow: &mut UnitOfWork<'_, '_>, step: &Step, revision: Revision) -> Result<TakenBack> {
    let copies = get_copies(uow.tx, step.id)?;
    let rows = load_written_rows(uow.tx, &copies)?;
    let made: BTreeSet<_> = rows.iter().filter(|row| row.before.is_none()).filter_map(find_entity).collect();
    let (struck, restored): (Vec<_>, Vec<_>) = copies.entities.iter().partition(|entity| made.contains(entity));

    for entity in struck.iter().rev() {
        (EntityWriter::get(entity)?.strike)(uow, entity.id)?;
        uow.tx
            .execute(sql!("DELETE FROM matter_follower WHERE county_id = $1 AND matter_id = $2"), args![entity.id])?;
        uow.tx.execute(sql!("DELETE FROM we_too WHERE county_id = $1 AND matter_id = $2"), args![entity.id])?;
    }
    put_rows_back(uow.tx, &copies, &rows)?;

    for entity in &restored {
        (EntityWriter::get(entity)?.record)(uow, entity.id)?;
    }
    for entity in restored.into_iter().chain(&copies.dependants).filter(|entity| !made.contains(entity)) {
        (EntityWriter::get(entity)?.derive_duties)(uow, entity.id)?;
    }
    for entity in &struck {
        uow.stale_stages.remove(&entity.id.into());
        uow.stale_statuses.remove(&entity.id.into());
    }

    for job in &copies.jobs {
        uow.tx.execute(
            sql!(
                "DELETE FROM job WHERE county_id = $1 AND id = $2 AND state = 'waiting' AND (attempts = 0 OR kind = $3)"
            ),
            args![*job, crate::messages::SEND_JOB_KIND],
        )?;
    }
    copies.text_mark.map(|mark| crate::form_key::delete_sent_text(uow.tx, mark)).transpose()?;
    copies.upload_kind.map(|digest| crate::upload_choice::delete_answers(uow.tx, digest)).transpose()?;
    uow.tx.execute_one(sql!("DELETE FROM step WHERE county_id = $1 AND id = $2"), args![step.id])?;

    let revision = Revision { matter: find_public_matter(uow)?, ..revision };
    uow.insert(&revision, AuditVerb::Create)?;
    struck::insert(uow.tx, revision.id, rows.iter().flat_map(list_struck))?;

    Ok(TakenBack {
        told: copies.told.iter().map(|id| (*id).into()).collect(),
        named: rows.iter().flat_map(WrittenRow::list_ids).map(|(_, id)| id).collect(),
        watched: rows.iter().flat_map(WrittenRow::list_watched_ids).collect(),
    })
}

fn find_entity(row: &WrittenRow<'_>) -> Option<EntityRef> {
    let id = Uuid::try_parse(row.table.find_cell(row.now.as_ref()?, "id")?).ok()?;
    Some(EntityRef { table: row.table.name.to_owned(), id })
}

/// The addresses that the row no longer answers: its id if it is new, and a number that the step gave it.
fn list_struck(row: &WrittenRow<'_>) -> Vec<StruckRow> {
    let find_new = |column: &str| {
        let now = row.table.find_cell(row.now.as_ref()?, column)?;
        (row.before.and_then(|before| row.table.find_cell(before, column)) != Some(now)).then_some(now)
    };
    let find_new_id = |column: &str| Uuid::try_parse(find_new(column)?).ok();

    let number = find_new("number");
    let bill = find_new_id("cashbook_id").zip(number.and_then(|number| number.parse().ok()));
    let id = find_new_id("id").map(|id| StruckRow { address: id.to_string(), bill });
    let public_number = number.filter(|_| bill.is_none()).map(|number| StruckRow { address: number.to_owned(), bill });

    id.into_iter().chain(public_number).collect()
}
