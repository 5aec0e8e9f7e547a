//! Storage of volunteer rosters, their shifts and sign-ups. A sign-up writes no audit log entry, so that withdrawing
//! leaves no trace.

use crate::encrypted::Binding;
use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{FromRow, Result, RowReader, RowWithExtraColumn, Tx, UnitOfWork, args, jobs, sql, wait};
use civic::build::project::Project;
use civic::id::{Entropy, FacilityId, JobId, MatterId, PlaceId, ProjectId, ResidentId, RosterId, SignUpId, SlotId};
use civic::manage::roster::{Roster, RosterShift, RosterSite, SignUp};
use civic::record::AuditVerb;
use civic::time::{Day, Timestamp};
use serde_json::json;

entity_table! {
    Roster in "roster", |row, one| {
        id: fixed,
        site: {
            facility_id: fixed = one.site.facility(),
            project_id: fixed = one.site.project(),
        } => match (facility_id, project_id) {
            (Some(id), None) => RosterSite::Facility(id),
            (None, Some(id)) => RosterSite::Project(id),
            _ => return Err(row.corrupt_error()),
        },
        matter: fixed "matter_id",
        place: fixed "place_id",
        title: fixed,
        care: fixed,
        state: mutable as token,
        version: fixed,
    }
}

impl Entity for Roster {
    type Id = RosterId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, _: AuditVerb) -> Result<()> {
        wait::refresh_child_pending_tasks::<RosterShift>(
            uow.tx,
            sql!("SELECT id FROM roster_slot WHERE county_id = $1 AND roster_id = $2 LIMIT 10000"),
            self.id,
        )
    }
}

entity_table! {
    RosterShift in "roster_slot", |row, one| {
        id: fixed,
        roster: fixed "roster_id",
        matter: fixed "matter_id",
        from: fixed "from_on",
        until: fixed "until_on",
        task: fixed,
        people: fixed as int,
        state: mutable as token,
        version: fixed,
    }
}

impl Entity for RosterShift {
    type Id = SlotId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

impl FromRow for SignUp {
    const TABLE: &'static str = "sign_up";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            slot: row.get()?,
            resident: row.get()?,
            helper: row.get()?,
            show_name: row.get()?,
            offered: row.get()?,
            remind: row.get()?,
            until: row.get()?,
        })
    }
}

/// The rosters of a facility, latest first.
pub fn list_by_facility(tx: &mut Tx<'_>, facility: FacilityId) -> Result<Vec<Roster>> {
    tx.fetch_all(
        sql!(Roster, "SELECT {} FROM roster WHERE county_id = $1 AND facility_id = $2 ORDER BY id DESC LIMIT 20"),
        args![facility],
    )
}

/// Lists a project's rosters, newest first, each with the number of vacancies in its open shifts from the day `from`
/// on.
pub fn list_by_project(tx: &mut Tx<'_>, project: ProjectId, from: Day) -> Result<Vec<RowWithExtraColumn<Roster, i64>>> {
    tx.fetch_all(
        sql!(
            Roster,
            "SELECT {r}, (SELECT COALESCE(CAST(SUM(s.people - (SELECT COUNT(*) FROM sign_up u WHERE u.county_id = $1 AND u.slot_id = s.id))
                 AS BIGINT), 0) FROM roster_slot s WHERE s.county_id = $1 AND s.roster_id = r.id AND s.until_on >= $3 AND s.state = 'open')
             FROM roster r WHERE r.county_id = $1 AND r.project_id = $2 ORDER BY r.id DESC LIMIT 100"
        ),
        args![project, from],
    )
}

/// Closes the rosters of a project whose works are over or whose ground has fallen, and cancels their future shifts.
pub(crate) fn close_for_ended_project(uow: &mut UnitOfWork<'_, '_>, project: &Project) -> Result<()> {
    if project.takes_help() || !project.is_public() {
        return Ok(());
    }
    let today = uow.today;
    for RowWithExtraColumn(one, _) in list_by_project(uow.tx, project.id, today)? {
        for off in
            list_shifts(uow.tx, one.id, today.plus_days(1), 500)?.iter().filter_map(|slot| slot.cancel(today).ok())
        {
            uow.update(&off, AuditVerb::Cancel)?;
        }
        if let Ok(closed) = one.close() {
            uow.update(&closed, AuditVerb::Close)?;
        }
    }
    Ok(())
}

/// Lists a resident's shifts on a roster that have begun by `today`, latest first. Show them only to that resident.
pub fn list_started_shifts_of_resident(
    tx: &mut Tx<'_>,
    roster: RosterId,
    resident: ResidentId,
    today: Day,
) -> Result<Vec<RosterShift>> {
    tx.fetch_all(
        sql!(
            RosterShift,
            "SELECT {t} FROM sign_up s JOIN roster_slot t ON t.county_id = s.county_id AND t.id = s.slot_id
             WHERE s.county_id = $1 AND s.resident_id = $3 AND t.roster_id = $2 AND t.from_on <= $4 AND t.state = 'open'
             ORDER BY t.from_on DESC, t.id LIMIT 120"
        ),
        args![roster, resident, today],
    )
}

/// Counts the vacancies in the open shifts of a facility's rosters from the day `from` on. Rosters without vacancies
/// are omitted.
pub fn count_vacancies(tx: &mut Tx<'_>, facility: FacilityId, from: Day) -> Result<Vec<(RosterId, i64)>> {
    tx.fetch_all(
        sql!(
            "SELECT r.id, CAST(SUM(s.people - (SELECT COUNT(*) FROM sign_up u WHERE u.county_id = $1 AND u.slot_id = s.id)) AS BIGINT)
             FROM roster r JOIN roster_slot s ON s.county_id = r.county_id AND s.roster_id = r.id
             WHERE r.county_id = $1 AND r.facility_id = $2 AND s.until_on >= $3 AND s.state = 'open'
                 AND s.people > (SELECT COUNT(*) FROM sign_up u WHERE u.county_id = $1 AND u.slot_id = s.id)
             GROUP BY r.id LIMIT 20"
        ),
        args![facility, from],
    )
}

/// Lists the open rosters at a place that have vacant shifts from the day `from` on, each with its title and the number
/// of vacancies. `place` is a hamlet, or the village itself for the whole village.
pub fn list_rosters_with_vacancies(
    tx: &mut Tx<'_>,
    village: PlaceId,
    place: PlaceId,
    from: Day,
    rows_max: u32,
) -> Result<Vec<(RosterId, String, i64)>> {
    tx.fetch_all(
        sql!(
            "SELECT r.id, r.title, (SELECT CAST(SUM(s.people - (SELECT COUNT(*) FROM sign_up u
                         WHERE u.county_id = $1 AND u.slot_id = s.id)) AS BIGINT) FROM roster_slot s
                     WHERE s.county_id = $1 AND s.roster_id = r.id AND s.until_on >= $4 AND s.state = 'open')
             FROM roster r WHERE r.county_id = $1 AND r.state = 'open' AND r.facility_id IN
                     (SELECT f.id FROM facility f WHERE f.county_id = $1 AND f.place_id IN
                         (SELECT p.id FROM place p WHERE p.county_id = $1 AND p.village_id = $2 AND (p.id = $3 OR $3 = $2)))
                 AND EXISTS (SELECT 1 FROM roster_slot s
                     WHERE s.county_id = $1 AND s.roster_id = r.id AND s.until_on >= $4 AND s.state = 'open'
                         AND s.people > (SELECT COUNT(*) FROM sign_up u WHERE u.county_id = $1 AND u.slot_id = s.id))
             ORDER BY r.title, r.id LIMIT $5"
        ),
        args![village, place, from, rows_max],
    )
}

/// Lists the rosters for the facilities of a matter and its merged matters, oldest first.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Roster>> {
    tx.fetch_by_matter(
        matter_sql!(
            Roster,
            "SELECT {r} FROM facility f
                 JOIN roster r ON r.county_id = f.county_id AND r.facility_id = f.id
             WHERE f.county_id = $1 AND f.matter_id = $2 ORDER BY r.id LIMIT 50"
        ),
        matter,
        |has| has.facilities,
    )
}

/// Lists a roster's shifts that end on `from` or later, by date.
pub fn list_shifts(tx: &mut Tx<'_>, roster: RosterId, from: Day, rows_max: u32) -> Result<Vec<RosterShift>> {
    tx.fetch_all(
        sql!(RosterShift, "SELECT {} FROM roster_slot WHERE county_id = $1 AND roster_id = $2 AND until_on >= $3 ORDER BY until_on, id LIMIT $4"
        ),
        args![roster, from, rows_max],
    )
}

/// Lists a shift's sign-ups, oldest first.
pub fn list_sign_ups(tx: &mut Tx<'_>, slot: SlotId) -> Result<Vec<SignUp>> {
    tx.fetch_all(
        sql!(
            "SELECT id, slot_id, resident_id, helper_id, show_name, offered, remind, until_on FROM sign_up
             WHERE county_id = $1 AND slot_id = $2 ORDER BY id LIMIT 100"
        ),
        args![slot],
    )
}

/// A sign-up with the resident's name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedSignUp {
    pub sign_up: SignUp,
    /// The resident's name; empty if it was erased.
    pub name: String,
}

impl FromRow for NamedSignUp {
    const TABLE: &'static str = "sign_up";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { sign_up: SignUp::from_row(row)?, name: row.get_name()?.into() })
    }
}

/// Lists the sign-ups for a roster's shifts that end on `from` or later.
pub fn list_named_sign_ups(tx: &mut Tx<'_>, roster: RosterId, from: Day) -> Result<Vec<NamedSignUp>> {
    tx.fetch_all(
        sql!(
            "SELECT s.id, s.slot_id, s.resident_id, s.helper_id, s.show_name, s.offered, s.remind, s.until_on, r.name
             FROM roster_slot t JOIN sign_up s ON s.county_id = t.county_id AND s.slot_id = t.id
                 JOIN resident r ON r.county_id = s.county_id AND r.id = s.resident_id
             WHERE t.county_id = $1 AND t.roster_id = $2 AND t.until_on >= $3 ORDER BY s.id LIMIT 6000"
        ),
        args![roster, from],
    )
}

/// One of a resident's own shifts, for their personal data page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResidentShift {
    pub roster: RosterId,
    /// The roster's title.
    pub title: String,
    pub task: String,
    pub from: Day,
    pub until: Day,
    /// False if the shift was cancelled.
    pub holds: bool,
    /// Whether the shift is part of a project's construction work and can still be recorded as a labour contribution.
    pub works: bool,
}

impl FromRow for ResidentShift {
    const TABLE: &'static str = "sign_up";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            roster: row.get()?,
            title: row.get()?,
            task: row.get()?,
            from: row.get()?,
            until: row.get()?,
            holds: row.get()?,
            works: row.get()?,
        })
    }
}

/// Lists a resident's own shifts, by date.
pub fn list_shifts_by_resident(tx: &mut Tx<'_>, resident: ResidentId) -> Result<Vec<ResidentShift>> {
    tx.fetch_all(
        sql!(
            "SELECT r.id, r.title, t.task, t.from_on, t.until_on, t.state = 'open', r.project_id IS NOT NULL AND NOT EXISTS
                 (SELECT 1 FROM contribution c WHERE c.county_id = $1 AND c.resident_id = $2 AND c.project_id = r.project_id
                     AND c.given_on = t.from_on AND c.task = t.task AND c.state <> 'withdrawn')
             FROM sign_up s JOIN roster_slot t ON t.county_id = s.county_id AND t.id = s.slot_id
                 JOIN roster r ON r.county_id = t.county_id AND r.id = t.roster_id
             WHERE s.county_id = $1 AND s.resident_id = $2 ORDER BY t.from_on, t.id LIMIT 500"
        ),
        args![resident],
    )
}

/// Inserts a sign-up and increments the slot's version, so that one of two concurrent sign-ups for the last vacancy
/// fails at any database isolation level.
pub fn insert_sign_up_with_version_check(tx: &mut Tx<'_>, slot: &RosterShift, one: &SignUp) -> Result<()> {
    tx.execute_one(
        sql!("UPDATE roster_slot SET version = version + 1 WHERE county_id = $1 AND id = $2 AND version = $3"),
        args![slot.id, slot.version],
    )?;
    insert_sign_up(tx, one)
}

/// Inserts a sign-up without checking for concurrent ones.
pub fn insert_sign_up(tx: &mut Tx<'_>, one: &SignUp) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO sign_up (county_id, id, slot_id, resident_id, helper_id, show_name, offered, remind, until_on)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)"
        ),
        args![one.id, one.slot, one.resident, one.helper, one.show_name, one.offered, one.remind, one.until],
    )?;
    Ok(())
}

/// Saves whether a sign-up is offered for takeover; `Error::Clash` if it was deleted.
pub fn update_takeover_offer(tx: &mut Tx<'_>, one: &SignUp) -> Result<()> {
    tx.execute_one(sql!("UPDATE sign_up SET offered = $3 WHERE county_id = $1 AND id = $2"), args![one.id, one.offered])
}

/// Deletes a sign-up without a trace; `Error::Clash` if it is already gone.
pub fn delete_sign_up(tx: &mut Tx<'_>, id: SignUpId) -> Result<()> {
    let deleted =
        tx.revoke_rows(sql!("DELETE FROM sign_up WHERE county_id = $1 AND id = $2 RETURNING id"), args![id])?;
    if deleted == 1 { Ok(()) } else { Err(crate::Error::Clash) }
}

/// Frees the turns of somebody who has left the roll, unless they are over.
pub(crate) fn free_turns(tx: &mut Tx<'_>, resident: ResidentId, today: Day) -> Result<()> {
    let sql = sql!("DELETE FROM sign_up WHERE county_id = $1 AND resident_id = $2 AND until_on >= $3");
    tx.execute(sql, args![resident, today]).map(drop)
}

/// Deletes all sign-ups of a resident who asked to be erased.
pub fn erase_by_resident(tx: &mut Tx<'_>, resident: ResidentId) -> Result<()> {
    tx.execute(sql!("DELETE FROM sign_up WHERE county_id = $1 AND resident_id = $2"), args![resident])?;
    Ok(())
}

/// Deletes up to `rows_max` sign-ups for shifts that ended before `before`.
pub fn delete_expired_sign_ups(tx: &mut Tx<'_>, before: Day, rows_max: u32) -> Result<u64> {
    tx.execute(
        sql!(
            "DELETE FROM sign_up WHERE county_id = $1 AND id IN
             (SELECT id FROM sign_up WHERE county_id = $1 AND until_on < $2 ORDER BY until_on LIMIT $3)"
        ),
        args![before, rows_max],
    )
}

/// The job kind of a shift reminder. The payload is only the sign-up's id, so nobody is reminded after a withdrawal.
pub const SHIFT_REMINDER_JOB_KIND: &str = "roster.remind";

pub fn enqueue_reminder(
    tx: &mut Tx<'_>,
    one: &SignUp,
    due: Timestamp,
    now: Timestamp,
    chance: &mut dyn Entropy,
) -> Result<JobId> {
    jobs::enqueue(tx, SHIFT_REMINDER_JOB_KIND, &json!({ "sign_up": one.id.to_string() }).to_string(), due, now, chance)
}

/// The content and recipient of a shift reminder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShiftReminder {
    pub phone: String,
    pub task: String,
    /// The first day of the shift.
    pub from: Day,
    pub spot: String,
}

impl FromRow for ShiftReminder {
    const TABLE: &'static str = "sign_up";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        row.begin_entity("account");
        Ok(Self { phone: row.get_private(Binding::Table)?, task: row.get()?, from: row.get()?, spot: row.get()? })
    }
}

/// Loads the shift reminder for a job payload and clears the sign-up's reminder flag, so that nobody is reminded twice.
///
/// `None` if the sign-up is gone, there is no phone number, or the shift was cancelled or has already begun (the worker
/// was down the evening before).
pub fn claim_shift_reminder(tx: &mut Tx<'_>, payload: &str, today: Day) -> Result<Option<ShiftReminder>> {
    parse_sign_up_id(payload).map_or(Ok(None), |id| claim_reminder_by_sign_up(tx, id, today))
}

/// Whether the reminder flag of the sign-up in a job payload is already cleared.
pub fn is_reminder_claimed(tx: &mut Tx<'_>, payload: &str) -> Result<bool> {
    let Some(id) = parse_sign_up_id(payload) else { return Ok(false) };
    Ok(tx.fetch_number(
        sql!("SELECT COUNT(*) FROM sign_up WHERE county_id = $1 AND id = $2 AND NOT remind"),
        args![id],
    )? > 0)
}

fn parse_sign_up_id(payload: &str) -> Option<SignUpId> {
    let json: serde_json::Value = serde_json::from_str(payload).ok()?;
    SignUpId::parse(json.get("sign_up")?.as_str()?)
}

/// Like `claim_shift_reminder`, by the id of the sign-up.
pub fn claim_reminder_by_sign_up(tx: &mut Tx<'_>, id: SignUpId, today: Day) -> Result<Option<ShiftReminder>> {
    let found: Option<ShiftReminder> = tx.fetch_optional(
        sql!(
            "SELECT a.phone, t.task, t.from_on, COALESCE(f.spot, p.spot)
             FROM sign_up s JOIN roster_slot t ON t.county_id = s.county_id AND t.id = s.slot_id
                 JOIN roster r ON r.county_id = t.county_id AND r.id = t.roster_id
                 LEFT JOIN facility f ON f.county_id = r.county_id AND f.id = r.facility_id
                 LEFT JOIN project p ON p.county_id = r.county_id AND p.id = r.project_id
                 JOIN account_resident l ON l.county_id = s.county_id AND l.resident_id = s.resident_id
                     AND l.from_day <= $3 AND (l.until_day IS NULL OR l.until_day >= $3)
                 JOIN account a ON a.county_id = l.county_id AND a.id = l.account_id
             WHERE s.county_id = $1 AND s.id = $2 AND s.remind AND t.state = 'open' AND t.from_on >= $3 AND a.state = 'active' AND a.phone IS NOT NULL
             ORDER BY l.from_day, a.id LIMIT 1"
        ),
        args![id, today],
    )?;
    tx.execute(sql!("UPDATE sign_up SET remind = FALSE WHERE county_id = $1 AND id = $2"), args![id])?;
    Ok(found)
}
