//! Stores promises and their reminder counts, and lists them by matter or by where they were made.

pub mod doubt;
pub mod list;
pub mod source;
pub(crate) mod waits;

use crate::entity::{self, Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::decide::promise::Promise;
use civic::decide::promise::source::PromiseSource;
use civic::id::{MatterId, OrganisationId, ProgrammeId, PromiseId, ResidentId, TaskId};
use civic::record::AuditVerb;
use civic::time::Timestamp;
use civic::token::StrEnum;

entity_table! {
    Promise in "promise", |row, one| {
        id: fixed,
        source: {
            source: mutable as token = one.source.kind().as_str(),
            source_id: mutable = one.source.id(),
        } => PromiseSource::from_parts(source, source_id).ok_or_else(|| row.corrupt_error())?,
        matter: fixed "matter_id",
        place: mutable "place_id",
        role: mutable "post" as token,
        what: mutable,
        who: mutable "who_acts",
        made: mutable "made_on",
        due: mutable "due_on",
        state: mutable as token,
        expected: mutable "expected_on",
        note: mutable,
        photo: mutable "photo_id",
        ended: mutable "ended_on",
        disputed: mutable "disputed_on",
        objector: mutable "objection_need_id",
        lifted: mutable "lifted_on",
        version: fixed,
        organisation: mutable "organisation_id",
        is_private: mutable,
        doubted: mutable "doubted_on",
    }
    // A wrong `shelf` (list section) value would hide a late promise, so such a row counts as corrupt and `verify`
    // reports it.
    then {
        shelf: mutable -> String = list::section_column_value(one),
        day: mutable "shelf_on" -> String = list::sort_day_for_promise(one),
    } => if shelf == list::section_column_value(&one) && day == list::sort_day_for_promise(&one) {
        one
    } else {
        return Err(row.corrupt_error());
    }
}

impl Entity for Promise {
    type Id = PromiseId;
    const BESIDE: &[&str] = entity::TOWNSHIP_AND_VILLAGE_COLUMNS;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = entity::wrong_place_ids_query::<Self>();

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert_with_township_and_village(tx, self, self.place)
    }

    /// Updates the promise. Also deletes the photo that a new report replaces, because no form could reach that file
    /// afterwards.
    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        let before = tx.get(self.id)?;
        entity::update(tx, self)?;

        if before.place != self.place {
            let (township, village) = crate::lifecycle::matter::get_township_and_village(tx, self.place)?;
            tx.execute_one(
                sql!("UPDATE promise SET township_id = $3, village_id = $4 WHERE county_id = $1 AND id = $2"),
                args![self.id, township, village],
            )?;
        }

        let dropped = before.photo.filter(|old| self.photo != Some(*old));
        dropped.map_or(Ok(()), |file| crate::files::delete(tx, file))
    }

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, _: AuditVerb) -> Result<()> {
        if let PromiseSource::Point(point) = self.source {
            crate::wait::refresh_pending_tasks(uow.tx, point)?;
        }
        self.matter.map_or(Ok(()), |matter| waits::refresh_pending_tasks_of_needs(uow.tx, matter))?;
        if let (PromiseSource::Resolution(_), Some(matter)) = (self.source, self.matter) {
            crate::effect::refresh_own_tasks_of_matter(uow.tx, matter)?;
        }

        source::update_source_from_promise(uow, self)
    }
}

/// Lists the promises of a matter and of the matters merged into it, oldest first, including void ones.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Promise>> {
    tx.fetch_by_matter(
        matter_sql!(
            Promise,
            "SELECT {} FROM promise WHERE county_id = $1 AND matter_id = $2 ORDER BY made_on, id LIMIT 500"
        ),
        matter,
        |has| has.promises,
    )
}

pub fn find_by_source(tx: &mut Tx<'_>, source: PromiseSource) -> Result<Option<Promise>> {
    let Some(id) = source.id() else { return Ok(None) };
    tx.fetch_optional(sql!(Promise, "SELECT {} FROM promise WHERE county_id = $1 AND source_id = $2"), args![id])
}

/// Lists the fulfilled promises in matters that a resident raised by name, latest first. Show them to that resident
/// only.
pub fn list_fulfilled_for_resident_matters(tx: &mut Tx<'_>, resident: ResidentId) -> Result<Vec<Promise>> {
    tx.fetch_all(
        sql!(
            Promise,
            "SELECT DISTINCT {p} FROM need n CROSS JOIN matter o CROSS JOIN matter m CROSS JOIN promise p
             WHERE n.county_id = $1 AND n.resident_id = $2 AND o.county_id = n.county_id AND o.id = n.matter_id
                 AND m.county_id = o.county_id AND (m.id = COALESCE(o.merged_into, o.id) OR m.merged_into = COALESCE(o.merged_into, o.id))
                 AND p.county_id = m.county_id AND p.matter_id = m.id AND p.state IN ('done', 'confirmed') AND NOT p.is_private
             ORDER BY p.ended_on DESC, p.id LIMIT 50"
        ),
        args![resident],
    )
}

/// Lists the promises made for a resident's needs, each with its need id: open ones first, then the latest. Covers only
/// needs whose id is `since` or later. Show them to that resident only.
pub fn list_for_resident_needs(
    tx: &mut Tx<'_>,
    resident: ResidentId,
    since: civic::id::NeedId,
) -> Result<Vec<crate::RowWithExtraColumn<Promise, civic::id::NeedId>>> {
    tx.fetch_all(
        sql!(
            Promise,
            "SELECT {p}, n.id FROM need n CROSS JOIN matter o CROSS JOIN matter m CROSS JOIN promise p
             WHERE n.county_id = $1 AND n.resident_id = $2 AND n.id >= $3 AND o.county_id = n.county_id AND o.id = n.matter_id
                 AND m.county_id = o.county_id AND (m.id = COALESCE(o.merged_into, o.id) OR m.merged_into = COALESCE(o.merged_into, o.id))
                 AND p.county_id = m.county_id AND p.matter_id = m.id AND p.state <> 'void' AND COALESCE(p.ended_on, '9999') >= n.raised_on
             ORDER BY COALESCE(p.ended_on, '9999') DESC, p.shelf_on, p.id LIMIT 200"
        ),
        args![resident, since],
    )
}

/// Lists the (task id, promise id) pairs of a programme.
pub fn list_ids_by_programme(tx: &mut Tx<'_>, programme: ProgrammeId) -> Result<Vec<(TaskId, PromiseId)>> {
    tx.fetch_all(
        sql!(
            "SELECT t.id, p.id FROM task t JOIN promise p ON p.county_id = t.county_id AND p.source_id = t.id
             WHERE t.county_id = $1 AND t.programme_id = $2 ORDER BY t.due_on, t.id LIMIT 200"
        ),
        args![programme],
    )
}

/// Adds one to the reminder count. Writes no audit log entry.
pub fn increment_reminders(tx: &mut Tx<'_>, promise: PromiseId) -> Result<()> {
    tx.execute_one(
        sql!(
            "INSERT INTO promise_reminder (county_id, promise_id, reminders) VALUES ($1, $2, 1)
             ON CONFLICT (county_id, promise_id) DO UPDATE SET reminders = promise_reminder.reminders + 1"
        ),
        args![promise],
    )
}

/// The exact number of reminders. Pages must suppress small counts before showing it.
pub fn count_reminders(tx: &mut Tx<'_>, promise: PromiseId) -> Result<i64> {
    tx.fetch_number(
        sql!("SELECT reminders FROM promise_reminder WHERE county_id = $1 AND promise_id = $2"),
        args![promise],
    )
}

/// Lists up to 20 promises that an organisation owes, the open ones first.
pub fn list_by_organisation(tx: &mut Tx<'_>, id: OrganisationId) -> Result<Vec<Promise>> {
    tx.fetch_all(
        sql!(
            Promise,
            "SELECT {} FROM promise WHERE county_id = $1 AND organisation_id = $2 AND state <> 'void' AND NOT is_private
             ORDER BY COALESCE(ended_on, '9999') DESC, id DESC LIMIT 20"
        ),
        args![id],
    )
}
