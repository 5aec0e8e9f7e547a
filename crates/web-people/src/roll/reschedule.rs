//! Moves or cancels a person's coming move, departure or first day on the roll.

use super::person::{load_authorised_person, render_person_page_with_errors, success_url, write_or_rerender};
use crate::scheduled::read_rescheduling;
use app::{OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::{HouseholdId, ResidentId};
use civic::people::household::Household;
use civic::people::membership::{Membership, MembershipRefusal, validate_new_membership};
use civic::people::scheduled::{RescheduledPeriod, Rescheduling, ReschedulingRefusal};
use civic::record::AuditVerb;
use std::collections::BTreeSet;
use store::UnitOfWork;
use store::people::{departure, membership};
use web::{FormState, RequestContext};

/// A household that began or ended with the change must cover its members' days. Without members it goes.
fn reschedule_household(uow: &mut UnitOfWork<'_, '_>, id: HouseholdId, change: Rescheduling) -> Result<()> {
    let home = uow.get(id)?;
    let has_members = membership::count_household_members_after_day(uow.tx, id, uow.today)? > 0;

    match change.apply((home.from, home.until)).refuse()? {
        RescheduledPeriod::Dropped if !has_members => uow.strike(&home)?,
        RescheduledPeriod::Moved((from, until)) => {
            let has_others_after = |day| membership::count_household_members_after_day(uow.tx, id, day);
            let is_empty_then = until.map(has_others_after).transpose()? == Some(0);
            let until = if is_empty_then || until.is_none() { until } else { home.until };
            uow.update(&Household { from: from.min(home.from), until, ..home }, AuditVerb::Correct)?;
        }
        RescheduledPeriod::Dropped | RescheduledPeriod::Untouched => {}
    }
    Ok(())
}

fn reschedule_memberships(uow: &mut UnitOfWork<'_, '_>, id: ResidentId, change: Rescheduling) -> Result<()> {
    if change.new_day.is_some_and(|day| day < uow.today) {
        return Err(ReschedulingRefusal::Past).refuse();
    }
    if departure::find(uow.tx, id)?.is_some() {
        return Err(MembershipRefusal::OtherEntryWaits).refuse();
    }

    let mut changed = Vec::new();
    for held in membership::list_by_resident(uow.tx, id)? {
        match change.apply((held.from, held.until)).refuse()? {
            RescheduledPeriod::Untouched => continue,
            RescheduledPeriod::Dropped => uow.strike(&held)?,
            RescheduledPeriod::Moved((from, until)) => {
                uow.update(&Membership { from, until, ..held.clone() }, AuditVerb::Correct)?;
            }
        }
        changed.push(held);
    }

    let all = membership::list_by_resident(uow.tx, id)?;
    if changed.is_empty() || all.is_empty() {
        return Err(if all.is_empty() { ReschedulingRefusal::OnlyEntry } else { ReschedulingRefusal::Gone }).refuse();
    }
    for moved in all.iter().filter(|held| changed.iter().any(|before| before.id == held.id)) {
        let others: Vec<_> = all.iter().filter(|other| other.id != moved.id).cloned().collect();
        validate_new_membership(moved.clone(), &others).refuse()?;
    }

    let homes: BTreeSet<_> = changed.iter().filter_map(|held| held.household).collect();
    homes.into_iter().try_for_each(|home| reschedule_household(uow, home, change))
}

pub(super) async fn reschedule_person(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (person, role) = load_authorised_person(&ctx, &id).await?;
    let Some(change) = read_rescheduling(&ctx, &mut form)? else {
        return render_person_page_with_errors(&ctx, &person, form);
    };

    let id = person.resident.id;
    write_or_rerender(&ctx, role, &person, form, "new_day", move |uow| {
        reschedule_memberships(uow, id, change)?;
        Ok(success_url(id, "correct"))
    })
    .await
}
