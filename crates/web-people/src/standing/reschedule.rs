//! Moves or cancels appointments and ends of office whose day has not come, such as an election typed a year late.

use super::{LISTED_APPOINTMENTS_MAX, load_authorised_place, rerender_with_errors, respond_or_rerender, seats};
use crate::scheduled::read_rescheduling;
use app::{OrRefuse, Result};
use axum::response::Response;
use civic::id::AccountId;
use civic::people::hand_over::{HandOver, HandOverKind, HandOverPapers, HandOverProgress};
use civic::people::place::Place;
use civic::people::scheduled::{RescheduledPeriod, Rescheduling, ReschedulingRefusal};
use civic::people::standing::{Appointment, StaffRole, can_grant_role, validate_new_appointment};
use civic::record::AuditVerb;
use store::UnitOfWork;
use store::people::{hand_over, standing};
use web::{FormState, RequestContext, idempotent_write};

pub(super) const FORM_ID_PREFIX: &str = "scheduled";

/// Nobody decides how long she stays in office herself.
pub(super) fn may_reschedule(post: &Appointment, (account, giver): (AccountId, StaffRole)) -> bool {
    can_grant_role(giver, post.role) && post.account != account
}

#[derive(Default)]
struct RescheduledPosts {
    is_any: bool,
    /// The names of the committee's members among them.
    members: Vec<String>,
    /// Whether a member's change stays on its day, because it was not ticked.
    leaves_member: bool,
}

fn reschedule_posts(
    uow: &mut UnitOfWork<'_, '_>,
    place: &Place,
    (change, form): (Rescheduling, &FormState),
    officer: (AccountId, StaffRole),
) -> Result<RescheduledPosts> {
    let (mut done, mut moved) = (RescheduledPosts::default(), Vec::new());

    for held in standing::list_with_holders(uow.tx, place.id, uow.today, LISTED_APPOINTMENTS_MAX)? {
        let post = held.standing;
        let (outcome, is_member) = (change.apply((post.from, post.until)), post.role == StaffRole::Committee);
        if outcome == Ok(RescheduledPeriod::Untouched) {
            continue;
        }
        if !may_reschedule(&post, officer) || !form.has_value("entry", &post.id.to_string()) {
            done.leaves_member |= is_member;
            continue;
        }

        done.is_any = true;
        done.members.extend(held.name.clone().filter(|_| is_member));
        if let RescheduledPeriod::Moved((from, until)) = outcome.refuse()? {
            moved.push((uow.update(&Appointment { from, until, ..post }, AuditVerb::Correct)?, held.name));
        } else {
            uow.strike(&post)?;
        }
    }

    // Posts can clash only once all of them have moved.
    for (post, name) in moved {
        let mut others = standing::list_all_by_account(uow.tx, post.account)?;
        others.retain(|other| other.id != post.id);
        validate_new_appointment(post, &name.unwrap_or_default(), place.kind.level(), officer.1, &others).refuse()?;
    }

    Ok(done)
}

fn reschedule_hand_over(uow: &mut UnitOfWork<'_, '_>, village: &Place, change: Rescheduling) -> Result<()> {
    let is_affected = |listed: &HandOver| {
        (listed.kind, listed.progress) == (HandOverKind::Committee, HandOverProgress::Listed)
            && (listed.place, listed.papers.day) == (village.id, change.day)
    };

    for listed in hand_over::list_by_place(uow.tx, village.id)?.into_iter().filter(is_affected) {
        if let Some(day) = change.new_day {
            let papers = HandOverPapers { day, ..listed.papers.clone() };
            uow.update(&HandOver { papers, ..listed }, AuditVerb::Correct)?;
        } else {
            uow.strike(&listed)?;
        }
    }
    Ok(())
}

pub(super) async fn reschedule_appointments(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let seat = load_authorised_place(&ctx, form.value("at")).await?;
    if form.all_values("entry").next().is_none() {
        form.add_error("entry", ctx.locale().t("field-choose"));
    }
    let Some(change) = read_rescheduling(&ctx, &mut form)? else {
        return rerender_with_errors(&ctx, &seat, FORM_ID_PREFIX, form);
    };

    let (place, officer, sent) = (seat.own.clone(), (ctx.account()?, seat.giver), form.clone());
    let written = idempotent_write(&ctx, Some(seat.giver), &form, move |uow| {
        let done = reschedule_posts(uow, &place, (change, &sent), officer)?;
        if !done.is_any {
            return Err(ReschedulingRefusal::Gone).refuse();
        }

        let is_whole_committee = !done.members.is_empty() && !done.leaves_member;
        seats::reschedule_seats(uow, place.id, change, (!is_whole_committee).then_some(&done.members))?;
        if is_whole_committee {
            reschedule_hand_over(uow, &place, change)?;
        }
        Ok(format!("/standings?at={}&done=1", place.code))
    })
    .await;
    respond_or_rerender(&ctx, &seat, FORM_ID_PREFIX, form, written, "new_day")
}
