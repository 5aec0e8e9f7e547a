//! Rosters, their turns, and who took one. A turn taken makes no entry, so that stepping back leaves nothing behind.

use crate::kept::{Field, Kept, fixed, open};
use crate::{Beside, Deed, Error, FromRow, Reader, Result, Tx, args, jobs, sql, wait};
use civic::build::project::Project;
use civic::id::{Chance, FacilityId, JobId, MatterId, PlaceId, ProjectId, ResidentId, RosterId, SignUpId, SlotId};
use civic::manage::roster::{Roster, SignUp, Site, Slot};
use civic::record::Verb;
use civic::time::{Day, Timestamp};
use civic::token::Token;
use serde_json::json;

impl FromRow for Roster {
    const TABLE: &'static str = "roster";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            site: match (row.get::<Option<FacilityId>>()?, row.get::<Option<ProjectId>>()?) {
                (Some(id), None) => Site::Facility(id),
                (None, Some(id)) => Site::Project(id),
                _ => return Err(row.corrupt()),
            },
            matter: row.get()?,
            place: row.get()?,
            title: row.get()?,
            care: row.get()?,
            state: row.token()?,
            version: row.get()?,
        })
    }
}

impl Kept for Roster {
    type Id = RosterId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("facility_id", |one| one.site.facility().into()),
        fixed("project_id", |one| one.site.project().into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("place_id", |one| one.place.into()),
        fixed("title", |one| one.title.as_str().into()),
        fixed("care", |one| one.care.as_deref().into()),
        open("state", |one| one.state.as_str().into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn touch(&self, tx: &mut Tx<'_>) -> Result<()> {
        wait::again_all::<Slot>(
            tx,
            sql!("SELECT id FROM roster_slot WHERE county_id = $1 AND roster_id = $2 LIMIT 10000"),
            self.id,
        )
    }
}

impl FromRow for Slot {
    const TABLE: &'static str = "roster_slot";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            roster: row.get()?,
            matter: row.get()?,
            from: row.get()?,
            until: row.get()?,
            task: row.get()?,
            people: row.int()?,
            state: row.token()?,
            version: row.get()?,
        })
    }
}

impl Kept for Slot {
    type Id = SlotId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("roster_id", |one| one.roster.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("from_on", |one| one.from.into()),
        fixed("until_on", |one| one.until.into()),
        fixed("task", |one| one.task.as_str().into()),
        fixed("people", |one| one.people.into()),
        open("state", |one| one.state.as_str().into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

impl FromRow for SignUp {
    const TABLE: &'static str = "sign_up";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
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
pub fn of_facility(tx: &mut Tx<'_>, facility: FacilityId) -> Result<Vec<Roster>> {
    tx.all(
        sql!(Roster, "SELECT {} FROM roster WHERE county_id = $1 AND facility_id = $2 ORDER BY id DESC LIMIT 20"),
        args![facility],
    )
}

/// The rosters of a project, latest first. Beside each stands how many people its open turns from `from` on still lack.
pub fn of_project(tx: &mut Tx<'_>, project: ProjectId, from: Day) -> Result<Vec<Beside<Roster, i64>>> {
    tx.all(
        sql!(
            Roster,
            "SELECT {r}, (SELECT COALESCE(CAST(SUM(s.people - (SELECT COUNT(*) FROM sign_up u WHERE u.county_id = $1 AND u.slot_id = s.id))
                 AS BIGINT), 0) FROM roster_slot s WHERE s.county_id = $1 AND s.roster_id = r.id AND s.until_on >= $3 AND s.state = 'open')
             FROM roster r WHERE r.county_id = $1 AND r.project_id = $2 ORDER BY r.id DESC LIMIT 100"
        ),
        args![project, from],
    )
}

/// Closes the rosters of a project whose works are over, and calls off their later turns.
pub(crate) fn follow_project(deed: &mut Deed<'_, '_>, project: &Project) -> Result<()> {
    if project.is_at_work() || !project.is_public() {
        return Ok(());
    }
    let today = deed.today;
    for Beside(one, _) in of_project(deed.tx, project.id, today)? {
        for off in slots(deed.tx, one.id, today.plus(1), 500)?.iter().filter_map(|slot| slot.called_off(today).ok()) {
            deed.change(&off, Verb::Cancel)?;
        }
        if let Ok(closed) = one.closed() {
            deed.change(&closed, Verb::Close)?;
        }
    }
    Ok(())
}

/// The turns of a roster that a resident took and that have begun by `today`, latest first. Show them to that resident only.
pub fn begun(tx: &mut Tx<'_>, roster: RosterId, resident: ResidentId, today: Day) -> Result<Vec<Slot>> {
    tx.all(
        sql!(
            Slot,
            "SELECT {t} FROM sign_up s JOIN roster_slot t ON t.county_id = s.county_id AND t.id = s.slot_id
             WHERE s.county_id = $1 AND s.resident_id = $3 AND t.roster_id = $2 AND t.from_on <= $4 AND t.state = 'open'
             ORDER BY t.from_on DESC, t.id LIMIT 120"
        ),
        args![roster, resident, today],
    )
}

/// How many people the open turns of a facility's rosters still lack, from `from` on. A roster that lacks nobody is missing.
pub fn lacking(tx: &mut Tx<'_>, facility: FacilityId, from: Day) -> Result<Vec<(RosterId, i64)>> {
    tx.all(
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

/// Open rosters at a place of a village whose turns from `from` on still lack somebody: each with its title and how many people are missing.
/// `place` is a hamlet, or the village itself and means all of it.
pub fn lacking_near(
    tx: &mut Tx<'_>,
    village: PlaceId,
    place: PlaceId,
    from: Day,
    rows_max: u32,
) -> Result<Vec<(RosterId, String, i64)>> {
    tx.all(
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

/// The rosters of the facilities of a matter and of those merged into it, oldest first.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Roster>> {
    tx.all(
        sql!(
            Roster,
            "SELECT {r} FROM matter m JOIN facility f ON f.county_id = m.county_id AND f.matter_id = m.id
                 JOIN roster r ON r.county_id = f.county_id AND r.facility_id = f.id
             WHERE m.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) ORDER BY r.id LIMIT 50"
        ),
        args![matter],
    )
}

/// The turns of a roster that end on `from` or later, in the order of their days.
pub fn slots(tx: &mut Tx<'_>, roster: RosterId, from: Day, rows_max: u32) -> Result<Vec<Slot>> {
    tx.all(
        sql!(Slot, "SELECT {} FROM roster_slot WHERE county_id = $1 AND roster_id = $2 AND until_on >= $3 ORDER BY until_on, id LIMIT $4"
        ),
        args![roster, from, rows_max],
    )
}

/// Who has a turn, in the order in which they took it.
pub fn taken(tx: &mut Tx<'_>, slot: SlotId) -> Result<Vec<SignUp>> {
    tx.all(
        sql!(
            "SELECT id, slot_id, resident_id, helper_id, show_name, offered, remind, until_on FROM sign_up
             WHERE county_id = $1 AND slot_id = $2 ORDER BY id LIMIT 100"
        ),
        args![slot],
    )
}

/// A turn taken, with the name of who took it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Named {
    /// Who took which turn.
    pub sign_up: SignUp,
    /// The person's name; empty once it was erased.
    pub name: String,
}

impl FromRow for Named {
    const TABLE: &'static str = "sign_up";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { sign_up: SignUp::from_row(row)?, name: row.get()? })
    }
}

/// Who has the turns of a roster that end on `from` or later.
pub fn taken_of(tx: &mut Tx<'_>, roster: RosterId, from: Day) -> Result<Vec<Named>> {
    tx.all(
        sql!(
            "SELECT s.id, s.slot_id, s.resident_id, s.helper_id, s.show_name, s.offered, s.remind, s.until_on, r.name
             FROM roster_slot t JOIN sign_up s ON s.county_id = t.county_id AND s.slot_id = t.id
                 JOIN resident r ON r.county_id = s.county_id AND r.id = s.resident_id
             WHERE t.county_id = $1 AND t.roster_id = $2 AND t.until_on >= $3 ORDER BY s.id LIMIT 6000"
        ),
        args![roster, from],
    )
}

/// One of a person's own turns, for what that person sees of their own data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwnTurn {
    /// The turn's roster.
    pub roster: RosterId,
    /// What the roster is about.
    pub title: String,
    /// What is to be done.
    pub task: String,
    /// Its first day.
    pub from: Day,
    /// Its last day.
    pub until: Day,
    /// False once the turn was called off.
    pub holds: bool,
    /// Whether it is a task of works, whose day can still become a gift.
    pub works: bool,
}

impl FromRow for OwnTurn {
    const TABLE: &'static str = "sign_up";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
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

/// A person's own turns, by their days.
pub fn of_resident(tx: &mut Tx<'_>, resident: ResidentId) -> Result<Vec<OwnTurn>> {
    tx.all(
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

/// Writes that somebody took a turn. The turn's version is compared and raised: two who take the last place at once are told apart also
/// where the database would let both pass.
pub fn sign_up(tx: &mut Tx<'_>, slot: &Slot, one: &SignUp) -> Result<()> {
    tx.change(
        sql!("UPDATE roster_slot SET version = version + 1 WHERE county_id = $1 AND id = $2 AND version = $3"),
        args![slot.id, slot.version],
    )?;
    put_sign_up(tx, one)
}

/// Writes that somebody took a turn, without asking whether others did so just now.
pub fn put_sign_up(tx: &mut Tx<'_>, one: &SignUp) -> Result<()> {
    tx.run(
        sql!(
            "INSERT INTO sign_up (county_id, id, slot_id, resident_id, helper_id, show_name, offered, remind, until_on)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)"
        ),
        args![one.id, one.slot, one.resident, one.helper, one.show_name, one.offered, one.remind, one.until],
    )?;
    Ok(())
}

/// Notes whether a turn is offered; [`Error::Clash`] when it is not there any more.
pub fn offer(tx: &mut Tx<'_>, one: &SignUp) -> Result<()> {
    tx.change(sql!("UPDATE sign_up SET offered = $3 WHERE county_id = $1 AND id = $2"), args![one.id, one.offered])
}

/// Takes somebody off a turn. Nothing of it stays. [`Error::Clash`] when it is not there any more.
pub fn step_back(tx: &mut Tx<'_>, id: SignUpId) -> Result<()> {
    match tx.run(sql!("DELETE FROM sign_up WHERE county_id = $1 AND id = $2"), args![id])? {
        1 => Ok(()),
        _ => Err(Error::Clash),
    }
}

/// Takes a person off every turn, on that person's wish to be erased.
pub fn erase(tx: &mut Tx<'_>, resident: ResidentId) -> Result<()> {
    tx.run(sql!("DELETE FROM sign_up WHERE county_id = $1 AND resident_id = $2"), args![resident])?;
    Ok(())
}

/// Forgets who had the turns that ended before `before`, at most `rows_max` at a time.
pub fn forget(tx: &mut Tx<'_>, before: Day, rows_max: u32) -> Result<u64> {
    tx.run(
        sql!(
            "DELETE FROM sign_up WHERE county_id = $1 AND id IN
             (SELECT id FROM sign_up WHERE county_id = $1 AND until_on < $2 ORDER BY until_on LIMIT $3)"
        ),
        args![before, rows_max],
    )
}

/// The kind of the job that reminds somebody who asked for it. Its payload is the id of the sign-up and nothing else: when the person
/// stepped back meanwhile, there is nobody to remind.
pub const REMIND: &str = "roster.remind";

/// Queues the reminder of a turn.
pub fn put_reminder(
    tx: &mut Tx<'_>,
    one: &SignUp,
    due: Timestamp,
    now: Timestamp,
    chance: &mut dyn Chance,
) -> Result<JobId> {
    jobs::put(tx, REMIND, &json!({ "sign_up": one.id.to_string() }).to_string(), due, now, chance)
}

/// What a reminder says, and to which number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reminder {
    /// The number.
    pub phone: String,
    /// What is to be done.
    pub task: String,
    /// On which day it begins.
    pub from: Day,
    pub spot: String,
}

impl FromRow for Reminder {
    const TABLE: &'static str = "sign_up";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { phone: row.get()?, task: row.get()?, from: row.get()?, spot: row.get()? })
    }
}

/// Whom to remind of what by the payload of the job, and takes the wish off so that nobody is reminded twice. `None` when there is
/// nobody any more, no telephone, the turn fell out, or it has begun: the worker was away the evening before.
pub fn take_reminder(tx: &mut Tx<'_>, payload: &str, today: Day) -> Result<Option<Reminder>> {
    sign_up_of(payload).map_or(Ok(None), |id| take_wish(tx, id, today))
}

/// Whether the wish behind the payload of a job was taken off already.
pub fn reminder_is_taken(tx: &mut Tx<'_>, payload: &str) -> Result<bool> {
    let Some(id) = sign_up_of(payload) else { return Ok(false) };
    Ok(tx.number(sql!("SELECT COUNT(*) FROM sign_up WHERE county_id = $1 AND id = $2 AND NOT remind"), args![id])? > 0)
}

fn sign_up_of(payload: &str) -> Option<SignUpId> {
    let json: serde_json::Value = serde_json::from_str(payload).ok()?;
    SignUpId::parse(json.get("sign_up")?.as_str()?)
}

/// As [`take_reminder`], by the id of the sign-up.
pub fn take_wish(tx: &mut Tx<'_>, id: SignUpId, today: Day) -> Result<Option<Reminder>> {
    let found: Option<Reminder> = tx.optional(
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
    tx.run(sql!("UPDATE sign_up SET remind = FALSE WHERE county_id = $1 AND id = $2"), args![id])?;
    Ok(found)
}
