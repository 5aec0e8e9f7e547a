//! Sets deadlines anew that were reckoned while the clock ran ahead.
//!
//! The record shows which entities were written then, and the names of their columns show which values are deadlines.
//! So a new noun is covered as soon as it calls its deadline `due_on` or `due_at`.

use super::text::EntitySqlStatements;
use super::{Entity, EntityColumn, load_by_id, nouns};
use crate::record::entry;
use crate::{Result, Tx, UnitOfWork, Value, args, sql};
use civic::operating::is_clock_jump;
use civic::record::{AuditVerb, EntityKind};
use civic::time::{CountyTimeZone, Day, Timestamp};
use civic::token::StrEnum;
use uuid::Uuid;

const MINUTE_MS: i64 = 60_000;
const DAY_MS: i64 = 86_400_000;
/// The worker looks as soon as the date changes, when the misdated entries are still the newest.
const NEWEST_ENTRIES_MAX: u32 = 20_000;

/// An entity that was written while the clock ran ahead.
#[derive(Clone, Debug)]
pub struct MisdatedEntity {
    noun: String,
    id: Uuid,
    /// What the clock said at the first such write.
    at: Timestamp,
}

/// A deadline, or an instant that is reckoned with one.
pub(super) const fn is_deadline_column<K>(column: &EntityColumn<K>) -> bool {
    matches!(column.name.as_bytes(), b"due_on" | b"due_at" | b"begun_at" | b"climbs_at" | b"rung_until")
}

pub(super) const fn has_deadline<K: Entity>() -> bool {
    let mut columns = K::FIELDS;
    while let [column, rest @ ..] = columns {
        if is_deadline_column(column) {
            return true;
        }
        columns = rest;
    }
    false
}

/// Lists the entities with a deadline whose entries are dated more than a day after `now`.
pub fn list_misdated_entities(tx: &mut Tx<'_>, now: Timestamp) -> Result<Vec<MisdatedEntity>> {
    let after = now.plus_millis(DAY_MS);
    let mut rows: Vec<(String, Uuid, Timestamp)> = tx.fetch_all(
        sql!(
            "SELECT noun, noun_id, at FROM (
                 SELECT noun, noun_id, at FROM entry WHERE county_id = $1 AND seq IS NOT NULL ORDER BY seq DESC LIMIT $3) sealed
             WHERE at > $2
             UNION ALL SELECT noun, noun_id, at FROM entry WHERE county_id = $1 AND seq IS NULL AND at > $2 LIMIT $3"
        ),
        args![after, NEWEST_ENTRIES_MAX],
    )?;
    rows.sort();
    rows.dedup_by(|later, first| (&later.0, later.1) == (&first.0, first.1));

    let misdated = rows.into_iter().map(|(noun, id, at)| MisdatedEntity { noun, id, at });
    Ok(misdated.filter(|entity| find_resetter(&entity.noun).is_some()).collect())
}

/// Gives the entity the time that it was meant to have, counted from now. Returns whether anything changed.
pub fn reset_deadlines(uow: &mut UnitOfWork<'_, '_>, entity: &MisdatedEntity, zone: &CountyTimeZone) -> Result<bool> {
    find_resetter(&entity.noun).map_or(Ok(false), |reset| reset(uow, entity, zone))
}

type Reset = fn(&mut UnitOfWork<'_, '_>, &MisdatedEntity, &CountyTimeZone) -> Result<bool>;

struct Resetter {
    noun: EntityKind,
    reset: Option<Reset>,
}

impl Resetter {
    fn for_entity<K: Entity>() -> Self {
        let reset: Option<Reset> = if const { has_deadline::<K>() } { Some(reset_columns::<K>) } else { None };
        Self { noun: K::NOUN, reset }
    }
}

fn find_resetter(noun: &str) -> Option<Reset> {
    let all = nouns::every!(Resetter::for_entity);
    all.iter().filter(|resetter| resetter.noun.as_str() == noun).find_map(|resetter| resetter.reset)
}

fn reset_columns<K: Entity>(
    uow: &mut UnitOfWork<'_, '_>,
    entity: &MisdatedEntity,
    zone: &CountyTimeZone,
) -> Result<bool> {
    let before = match load_by_id::<K>(uow.tx, entity.id.into()) {
        Err(crate::Error::Missing) => return Ok(false),
        found => found?,
    };
    let sound = entry::find_last_entry_until(uow.tx, K::NOUN, entity.id, uow.now.plus_millis(DAY_MS))?;
    let sound_facts = sound.map(|stored| stored.entry.facts).unwrap_or_default();

    let wrong_day = zone.local_day_of(entity.at);
    let wrong_ms = entity.at.floor_to_multiple(MINUTE_MS).millis();
    let true_ms = uow.now.floor_to_multiple(MINUTE_MS).millis();
    let today = uow.today;

    // A deadline that stands in the record under a sound clock is right, however far off it is.
    let reset = |value: &Value| match value {
        Value::Int(at) if *at >= wrong_ms && !sound_facts.contains(&at.to_string()) => {
            Value::Int(true_ms + (at - wrong_ms))
        }
        // Short of a jump, today's clock may be the wrong one, and an earlier day would make a desk publicly late.
        Value::Text(text) if is_clock_jump(today, wrong_day) && !sound_facts.contains(text.as_str()) => {
            let day = Day::parse(text).filter(|day| *day >= wrong_day);
            day.map_or_else(|| value.clone(), |day| today.plus_days(wrong_day.days_until(day)).into())
        }
        _ => value.clone(),
    };

    let columns = K::FIELDS.iter().filter(|column| is_deadline_column(column));
    let old: Vec<Value> = columns.map(|column| (column.value)(&before)).collect();
    let new: Vec<Value> = old.iter().map(reset).collect();
    if new == old {
        return Ok(false);
    }

    let values: Vec<Value> = [Value::Id(entity.id)].into_iter().chain(new).collect();
    uow.tx.execute_one(const { EntitySqlStatements::<K>::UPDATE_DEADLINES.as_str() }, &values)?;
    let after = load_by_id::<K>(uow.tx, entity.id.into())?;
    uow.audit_and_cascade_update(&after, AuditVerb::Change)?;
    Ok(true)
}
