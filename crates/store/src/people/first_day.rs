//! A person's first day on the roll. It says who counts at a meeting that is entered afterwards.

use super::{departure, membership, second_party};
use crate::{Error, Result, Tx, UnitOfWork, args, sql};
use civic::id::{PlaceId, ResidentId};
use civic::people::departure::DepartureKind;
use civic::people::membership::{MembershipRefusal, find_earliest_membership};
use civic::record::AuditVerb;
use civic::time::Day;

type FirstDayResult = Result<std::result::Result<(), MembershipRefusal>>;

/// Once a village has counted its people for a meeting, it cannot add any to the past on its own word.
pub fn needs_second_party(tx: &mut Tx<'_>, place: PlaceId, today: Day) -> Result<bool> {
    let counted: Option<(uuid::Uuid,)> = tx.fetch_optional(
        sql!(
            "SELECT m.id FROM place p JOIN meeting m ON m.county_id = $1 AND m.village_id = p.village_id AND m.held_on IS NOT NULL
             JOIN roll r ON r.county_id = $1 AND r.meeting_id = m.id WHERE p.county_id = $1 AND p.id = $2 LIMIT 1"
        ),
        args![place],
    )?;
    Ok(counted.is_some() && second_party::find_office_above(tx, place, today)?.is_some())
}

/// Saves the day that the village typed, or asks the second party for it.
pub fn set_or_request(uow: &mut UnitOfWork<'_, '_>, who: ResidentId, day: Day) -> FirstDayResult {
    let memberships = membership::list_by_resident(uow.tx, who)?;
    let first = find_earliest_membership(&memberships).ok_or(Error::Missing)?;
    if day >= first.from || !needs_second_party(uow.tx, first.place, uow.today)? {
        return set(uow, who, day);
    }

    // A person has one entry on the second party's list.
    let earlier = departure::find(uow.tx, who)?.filter(|entry| entry.kind != DepartureKind::EarlierStart);
    if earlier.is_some_and(|entry| !entry.is_confirmed || entry.allows_erasure()) {
        return Ok(Err(MembershipRefusal::OtherEntryWaits));
    }

    departure::open(uow, first, DepartureKind::EarlierStart, day)?;
    departure::record_step(uow, who, AuditVerb::Change).map(Ok)
}

pub(super) fn set(uow: &mut UnitOfWork<'_, '_>, who: ResidentId, day: Day) -> FirstDayResult {
    let memberships = membership::list_by_resident(uow.tx, who)?;
    let first = match find_earliest_membership(&memberships).ok_or(Error::Missing)?.correct_start_date(day, uow.today) {
        Ok(first) => first,
        Err(refusal) => return Ok(Err(refusal)),
    };
    uow.update(&first, AuditVerb::Correct)?;

    if let Some(home) = first.household
        && let Some(older) = uow.get(home)?.backdate_start(day)
    {
        uow.update(&older, AuditVerb::Correct)?;
    }
    Ok(Ok(()))
}
