//! Stores the hosts of informal meetings (talks), and queries those that have not ended. Host rows are private and
//! write no audit log entry.

use crate::{Result, Tx, args, sql};
use civic::decide::meeting::Meeting;
use civic::decide::talk::{HOST_ACCESS_DAYS, InformalMeetingHost};
use civic::id::{MeetingId, OrganisationId, PlaceId, ResidentId};
use civic::time::Day;
use uuid::Uuid;

/// Records who may manage an informal meeting held on `day`.
pub fn insert_host(tx: &mut Tx<'_>, talk: MeetingId, host: InformalMeetingHost, day: Day) -> Result<()> {
    let (resident, organisation) = match host {
        InformalMeetingHost::Resident(id) => (Some(id), None),
        InformalMeetingHost::Organisation(id) => (None, Some(id)),
    };
    tx.execute_one(
        sql!("INSERT INTO talk_host (county_id, meeting_id, resident_id, organisation_id, until_on) VALUES ($1, $2, $3, $4, $5)"),
        args![talk, resident, organisation, day.plus_days(HOST_ACCESS_DAYS)],
    )
}

/// Updates the host's access period after the informal meeting was moved to `day`. Does nothing without a host.
pub fn update_host_expiry(tx: &mut Tx<'_>, talk: MeetingId, day: Day) -> Result<()> {
    let statement = sql!("UPDATE talk_host SET until_on = $3 WHERE county_id = $1 AND meeting_id = $2");
    tx.execute(statement, args![talk, day.plus_days(HOST_ACCESS_DAYS)]).map(drop)
}

/// The host of an informal meeting; `None` if staff called it or the host's access has expired.
pub fn find_host(tx: &mut Tx<'_>, talk: MeetingId, today: Day) -> Result<Option<InformalMeetingHost>> {
    let row: Option<(Option<ResidentId>, Option<OrganisationId>)> = tx.fetch_optional(
        sql!("SELECT resident_id, organisation_id FROM talk_host WHERE county_id = $1 AND meeting_id = $2 AND until_on >= $3"),
        args![talk, today],
    )?;
    Ok(row.and_then(|(resident, organisation)| {
        resident.map(InformalMeetingHost::Resident).or(organisation.map(InformalMeetingHost::Organisation))
    }))
}

pub fn count_hosted_meetings(tx: &mut Tx<'_>, resident: ResidentId, today: Day) -> Result<i64> {
    tx.fetch_number(
        sql!("SELECT COUNT(*) FROM talk_host WHERE county_id = $1 AND resident_id = $2 AND until_on >= $3"),
        args![resident, today],
    )
}

pub fn delete_expired_hosts(tx: &mut Tx<'_>, today: Day) -> Result<u64> {
    tx.execute(sql!("DELETE FROM talk_host WHERE county_id = $1 AND until_on < $2"), args![today])
}

/// Lists up to 100 informal meetings whose day has passed and that nobody ended, after the cursor `after`.
pub fn list_past_meetings_not_ended(
    tx: &mut Tx<'_>,
    today: Day,
    after: Option<(Day, MeetingId)>,
) -> Result<Vec<Meeting>> {
    let (day, id) = after.map_or((String::new(), Uuid::nil()), |(day, id)| (day.to_string(), id.uuid()));
    tx.fetch_all(
        sql!(
            Meeting,
            "SELECT {} FROM meeting WHERE county_id = $1 AND form IS NOT NULL AND state IN ('convened', 'open')
                 AND held_on < $2 AND (held_on, id) > ($3, $4) ORDER BY held_on, id LIMIT 100"
        ),
        args![today, day, id],
    )
}

/// The four venues most recently used by `place`, which lies in `village`.
pub fn list_recent_venues(tx: &mut Tx<'_>, village: PlaceId, place: PlaceId) -> Result<Vec<String>> {
    // `state || ''` stops the planner from choosing the county-wide state index over the village index.
    let rows: Vec<(String,)> = tx.fetch_all(
        sql!(
            "SELECT venue FROM meeting WHERE county_id = $1 AND village_id = $2 AND place_id = $3 AND held_on IS NOT NULL
                 AND venue IS NOT NULL AND state || '' = 'closed' GROUP BY venue ORDER BY MAX(held_on) DESC, MAX(created_at) DESC LIMIT 4"
        ),
        args![village, place],
    )?;
    Ok(rows.into_iter().map(|(venue,)| venue).collect())
}

/// How many households a village, or one hamlet in it, has today.
pub fn count_households(tx: &mut Tx<'_>, village: PlaceId, place: PlaceId, today: Day) -> Result<i64> {
    tx.fetch_number(
        sql!(
            "SELECT COUNT(*) FROM household WHERE county_id = $1 AND village_id = $2 AND $3 IN (place_id, village_id)
                 AND COALESCE(until_day, $4) >= $4"
        ),
        args![village, place, today],
    )
}

/// Loads a meeting for display. What a late phone sent may contradict "all agreed", so that flag is off until a person has
/// looked. Do not write the result back.
pub fn get_with_undisputed_agreement(tx: &mut Tx<'_>, id: MeetingId) -> Result<civic::decide::meeting::Meeting> {
    let mut meeting = tx.get(id)?;
    let kits = super::kit::list_by_meeting(tx, id)?;
    meeting.agreed &= !kits.iter().any(civic::decide::kit::OfflineKit::has_pending_offline_events);
    Ok(meeting)
}

/// Lists the ten latest talks that an organisation called.
pub fn list_by_organisation(tx: &mut Tx<'_>, id: OrganisationId) -> Result<Vec<Meeting>> {
    tx.fetch_all(
        sql!(Meeting, "SELECT {} FROM meeting WHERE county_id = $1 AND organisation_id = $2 ORDER BY id DESC LIMIT 10"),
        args![id],
    )
}

/// Lists the names that a village's staff gave to its talks, the last used first.
pub fn list_form_names(tx: &mut Tx<'_>, village: PlaceId) -> Result<Vec<String>> {
    let rows: Vec<(String,)> = tx.fetch_all(
        sql!(
            "SELECT form_name FROM meeting WHERE county_id = $1 AND village_id = $2 AND held_on IS NOT NULL AND organisation_id IS NULL
               AND form_name IS NOT NULL AND caller IS NULL
               AND panel_id IS NULL AND state <> 'cancelled'
             GROUP BY form_name ORDER BY MAX(created_at) DESC LIMIT 8"
        ),
        args![village],
    )?;
    Ok(rows.into_iter().map(|(name,)| name).collect())
}

/// Whether a public meeting in the village of `place` has this venue.
pub fn is_known_venue(tx: &mut Tx<'_>, place: PlaceId, venue: &str) -> Result<bool> {
    let (_, village) = crate::lifecycle::matter::get_township_and_village(tx, place)?;
    let sql = sql!(
        "SELECT COUNT(*) FROM meeting WHERE county_id = $1 AND village_id = $2 AND held_on IS NOT NULL
             AND venue = $3 AND state <> 'draft'"
    );
    Ok(tx.fetch_number(sql, args![village.unwrap_or(place), venue])? > 0)
}
