//! Ends the seats in the representatives' meeting that came with a post on the committee.
//!
//! A seat belongs to a person on the roll and a post to an account, so only the name joins the two.

use super::LISTED_APPOINTMENTS_MAX;
use app::Result;
use civic::id::PlaceId;
use civic::people::membership::{Membership, MembershipBasis, MembershipKind};
use civic::people::representative::{REPRESENTATIVES_MAX, end_seat_with_post};
use civic::people::scheduled::Rescheduling;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::text::looks_same;
use civic::time::Day;
use store::UnitOfWork;
use store::people::{membership, standing};

/// Call it after the posts are written. Ends the seats of all who are not on the committee after `last_day`, or only
/// that of the `leaver`.
pub(super) fn end_seats_without_post(
    uow: &mut UnitOfWork<'_, '_>,
    village: PlaceId,
    last_day: Day,
    leaver: Option<&str>,
) -> Result<()> {
    let members: Vec<String> = standing::list_with_holders(uow.tx, village, last_day, LISTED_APPOINTMENTS_MAX)?
        .into_iter()
        .filter(|held| held.standing.role == StaffRole::Committee)
        .filter(|held| held.standing.until.is_none_or(|until| last_day < until))
        .filter_map(|held| held.name)
        .collect();

    let seats_max = u32::try_from(REPRESENTATIVES_MAX).unwrap_or(u32::MAX);
    for seat in membership::list_by_kind(uow.tx, village, MembershipKind::Representative, seats_max)? {
        let is_held_by = |name: &str| seat.name.as_deref().is_some_and(|holder| looks_same(holder, name));
        let has_lost_post = leaver.is_none_or(is_held_by) && !members.iter().any(|member| is_held_by(member));

        if let Some(ended) = end_seat_with_post(&seat.membership, last_day).filter(|_| has_lost_post) {
            uow.update(&ended, AuditVerb::End)?;
        }
    }
    Ok(())
}

/// Moves the end of the seats that were to end with the posts: all, or only those of the `holders`.
pub(super) fn reschedule_seats(
    uow: &mut UnitOfWork<'_, '_>,
    village: PlaceId,
    change: Rescheduling,
    holders: Option<&[String]>,
) -> Result<()> {
    let seats_max = u32::try_from(REPRESENTATIVES_MAX).unwrap_or(u32::MAX);

    for named in membership::list_by_kind(uow.tx, village, MembershipKind::Representative, seats_max)? {
        let is_held_by = |name: &String| named.name.as_deref().is_some_and(|holder| looks_same(holder, name));
        let is_chosen = holders.is_none_or(|names| names.iter().any(is_held_by));

        let seat = named.membership;
        if is_chosen && seat.basis == MembershipBasis::Office && seat.until == Some(change.day.plus_days(-1)) {
            let until = change.new_day.map(|day| day.plus_days(-1).max(seat.from));
            uow.update(&Membership { until, ..seat }, AuditVerb::Correct)?;
        }
    }
    Ok(())
}
