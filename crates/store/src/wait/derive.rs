//! Derives an entity's pending tasks, the rows of the `wait` table.

use super::{LoadWaitContext, MAX_DATE_SENTINEL, MIN_DATE_SENTINEL};
use crate::entity::{self, Entity};
use crate::people::place::{PlaceLineage, get_lineage};
use crate::{EntityKey, Result, Tx, Value, args, sql};
use civic::id::PlaceId;
use civic::people::standing::StaffRole;
use civic::time::Day;
use civic::token::StrEnum;
use civic::wait::{PendingTask, PendingTaskAddressee, PendingTaskVisibility};
use uuid::Uuid;

/// Maximum number of successor links that are followed from a dissolved place.
const SUCCESSOR_DEPTH_MAX: usize = 16;

impl PlaceLineage {
    pub(crate) fn resolve_successor_place(mut self, tx: &mut Tx<'_>) -> Result<Self> {
        for _ in 0..SUCCESSOR_DEPTH_MAX {
            let Some(next) = self.successor else { break };
            self = get_lineage(tx, next)?;
        }
        Ok(self)
    }

    const fn office_role(self) -> StaffRole {
        match (self.village, self.township) {
            (Some(_), _) => StaffRole::Committee,
            (None, Some(_)) => StaffRole::Township,
            (None, None) => StaffRole::County,
        }
    }
}

/// The values of the columns that say who a pending task is for: `role` (staff role) and `whom_id`.
fn addressee_columns(wait: &PendingTask, own: PlaceLineage, filed: PlaceId) -> (Option<StaffRole>, Option<Uuid>) {
    match wait.whom {
        PendingTaskAddressee::Post(role) => (Some(role), None),
        PendingTaskAddressee::Office => (Some(own.office_role()), None),
        PendingTaskAddressee::Organisation(id) => (Some(own.office_role()), Some(id.uuid())),
        PendingTaskAddressee::Account(id) => (Some(own.office_role()), Some(id.uuid())),
        PendingTaskAddressee::Person(id) => (None, Some(id.uuid())),
        PendingTaskAddressee::Household(id) => (None, Some(id.uuid())),
        PendingTaskAddressee::Everybody => (None, Some(filed.uuid())),
        PendingTaskAddressee::Program => (None, None),
    }
}

/// The `wait` table rows that an entity should have, with values in the table's column order.
pub(super) fn derive_pending_task_rows<K: Entity>(tx: &mut Tx<'_>, one: &K) -> Result<Vec<Vec<Value>>> {
    let known = K::Known::load(tx, one)?;
    build_rows(tx, one, &known)
}

fn build_rows<K: Entity>(tx: &mut Tx<'_>, one: &K, known: &K::Known) -> Result<Vec<Vec<Value>>> {
    let day = |day: Option<Day>, none: &str| day.map_or_else(|| none.to_owned(), |day| day.to_string());
    let mut rows = Vec::new();
    for (nth, wait) in (0_i64..).zip(one.waits(known)) {
        let mut own = get_lineage(tx, wait.place)?;

        let filed = match wait.audience {
            PendingTaskVisibility::Public | PendingTaskVisibility::Staff => own.resolve_successor_place(tx)?,
            // A private task never climbs to the office above a dissolved place.
            PendingTaskVisibility::Committee => own,
            PendingTaskVisibility::Addressee => {
                own.place = own.village.unwrap_or(own.place);
                own
            }
        };
        let (role, whom) = addressee_columns(&wait, own, filed.place);
        let row: &[Value] = args![
            one.noun_id(),
            nth,
            K::NOUN.as_str(),
            wait.kind.as_str(),
            wait.kind.effect_on_matter().as_str(),
            wait.audience.as_str(),
            role.map(StrEnum::as_str),
            whom,
            wait.barred,
            own.place,
            filed.place,
            filed.township,
            filed.village,
            wait.matter,
            wait.page.unwrap_or(one.noun_id()),
            wait.title,
            wait.about,
            wait.amount,
            wait.urgent,
            wait.since,
            day(wait.from, MIN_DATE_SENTINEL),
            day(wait.due, MAX_DATE_SENTINEL),
            day(wait.until, MAX_DATE_SENTINEL)
        ];
        rows.push(row.to_vec());
    }
    Ok(rows)
}

/// Inserts the pending tasks of a new entity. It avoids a DELETE, so that concurrent new entities do not conflict on
/// PostgreSQL.
pub(crate) fn insert_pending_tasks<K: Entity>(tx: &mut Tx<'_>, one: &K) -> Result<()> {
    let known = K::Known::load_for_new(tx, one)?;
    let rows = build_rows(tx, one, &known)?;
    insert_rows(tx, &rows)
}

pub(super) fn insert_rows(tx: &mut Tx<'_>, rows: &[Vec<Value>]) -> Result<()> {
    for row in rows {
        tx.execute_one(
            sql!(
                "INSERT INTO wait (county_id, noun_id, nth, noun, kind, bearing, audience, post, whom_id, barred_id, origin_id, place_id, township_id,
                     village_id, matter_id, page_id, title, about, amount_fen, urgent, since_on, from_on, due_on, until_on)
                 VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21, $22, $23, $24)"
            ),
            row,
        )?;
    }
    Ok(())
}

pub(crate) fn delete_pending_tasks(tx: &mut Tx<'_>, id: Uuid) -> Result<()> {
    tx.execute(sql!("DELETE FROM wait WHERE county_id = $1 AND noun_id = $2"), args![id]).map(drop)
}

pub(crate) fn replace_pending_tasks<K: Entity>(tx: &mut Tx<'_>, one: &K) -> Result<()> {
    if K::NEVER {
        return Ok(());
    }

    tx.note_dependant(one);
    delete_pending_tasks(tx, one.noun_id())?;
    let rows = derive_pending_task_rows(tx, one)?;
    insert_rows(tx, &rows)
}

/// Recomputes an entity's pending tasks. Call it after writing any row that the entity's `LoadWaitContext` reads.
pub(crate) fn refresh_pending_tasks<I: EntityKey>(tx: &mut Tx<'_>, id: I) -> Result<()> {
    let one = tx.get(id)?;
    replace_pending_tasks(tx, &one)
}

/// Calls `refresh_waits` for each `K` whose id the statement `ids` returns for `parent`.
pub(crate) fn refresh_child_pending_tasks<K: Entity>(
    tx: &mut Tx<'_>,
    ids: &'static str,
    parent: impl Into<Value>,
) -> Result<()> {
    for (id,) in tx.fetch_all::<(Uuid,)>(ids, &[parent.into()])? {
        let one = entity::load_by_id::<K>(tx, id.into())?;
        replace_pending_tasks(tx, &one)?;
    }
    Ok(())
}
