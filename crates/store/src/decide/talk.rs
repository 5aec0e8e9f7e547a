//! Talks that still run, and their hosts. A host's row is private and makes no entry.

use crate::{Result, Tx, args, sql};
use civic::decide::meeting::Meeting;
use civic::decide::talk::{HOST_DAYS, Host};
use civic::id::{MeetingId, OrganisationId, PlaceId, ResidentId};
use civic::time::Day;
use uuid::Uuid;

/// Notes who may keep a talk that is held on `day`.
pub fn put_host(tx: &mut Tx<'_>, talk: MeetingId, host: Host, day: Day) -> Result<()> {
    let (resident, organisation) = match host {
        Host::Resident(id) => (Some(id), None),
        Host::Organisation(id) => (None, Some(id)),
    };
    tx.change(
        sql!("INSERT INTO talk_host (county_id, meeting_id, resident_id, organisation_id, until_on) VALUES ($1, $2, $3, $4, $5)"),
        args![talk, resident, organisation, day.plus(HOST_DAYS)],
    )
}

/// Lets the host, if there is one, keep a talk that moved to `day`.
pub fn move_host(tx: &mut Tx<'_>, talk: MeetingId, day: Day) -> Result<()> {
    let statement = sql!("UPDATE talk_host SET until_on = $3 WHERE county_id = $1 AND meeting_id = $2");
    tx.run(statement, args![talk, day.plus(HOST_DAYS)]).map(drop)
}

/// The host of a talk; `None` if a post called it, or once the host is forgotten.
pub fn host(tx: &mut Tx<'_>, talk: MeetingId, today: Day) -> Result<Option<Host>> {
    let row: Option<(Option<ResidentId>, Option<OrganisationId>)> = tx.optional(
        sql!("SELECT resident_id, organisation_id FROM talk_host WHERE county_id = $1 AND meeting_id = $2 AND until_on >= $3"),
        args![talk, today],
    )?;
    Ok(row.and_then(|(resident, organisation)| resident.map(Host::Resident).or(organisation.map(Host::Organisation))))
}

/// How many talks a resident hosts.
pub fn hosted(tx: &mut Tx<'_>, resident: ResidentId, today: Day) -> Result<i64> {
    tx.number(
        sql!("SELECT COUNT(*) FROM talk_host WHERE county_id = $1 AND resident_id = $2 AND until_on >= $3"),
        args![resident, today],
    )
}

/// Forgets the hosts whose time is over.
pub fn forget(tx: &mut Tx<'_>, today: Day) -> Result<u64> {
    tx.run(sql!("DELETE FROM talk_host WHERE county_id = $1 AND until_on < $2"), args![today])
}

/// Up to 100 talks whose day is over and that nobody ended, behind the day and id `after`.
pub fn unended(tx: &mut Tx<'_>, today: Day, after: Option<(Day, MeetingId)>) -> Result<Vec<Meeting>> {
    let (day, id) = after.map_or((String::new(), Uuid::nil()), |(day, id)| (day.to_string(), id.uuid()));
    tx.all(
        sql!(
            Meeting,
            "SELECT {} FROM meeting WHERE county_id = $1 AND form IS NOT NULL AND state IN ('convened', 'open')
                 AND held_on < $2 AND (held_on, id) > ($3, $4) ORDER BY held_on, id LIMIT 100"
        ),
        args![today, day, id],
    )
}

/// The four venues at which a place of that village met last.
pub fn venues(tx: &mut Tx<'_>, village: PlaceId, place: PlaceId) -> Result<Vec<String>> {
    // The state is an expression, so that the village's index leads and not the county's index of states.
    let rows: Vec<(String,)> = tx.all(
        sql!(
            "SELECT venue FROM meeting WHERE county_id = $1 AND village_id = $2 AND place_id = $3 AND held_on IS NOT NULL
                 AND venue IS NOT NULL AND state || '' = 'closed' GROUP BY venue ORDER BY MAX(held_on) DESC, MAX(created_at) DESC LIMIT 4"
        ),
        args![village, place],
    )?;
    Ok(rows.into_iter().map(|(venue,)| venue).collect())
}

/// How many households a village, or one hamlet in it, has today.
pub fn households(tx: &mut Tx<'_>, village: PlaceId, place: PlaceId, today: Day) -> Result<i64> {
    tx.number(
        sql!(
            "SELECT COUNT(*) FROM household WHERE county_id = $1 AND village_id = $2 AND $3 IN (place_id, village_id)
                 AND COALESCE(until_day, $4) >= $4"
        ),
        args![village, place, today],
    )
}
