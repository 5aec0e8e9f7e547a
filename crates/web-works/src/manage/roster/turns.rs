//! Handlers for signing up for a roster shift (turn), taking one over, offering it and withdrawing. The resident does
//! this, or a helper with their consent. None of it writes an audit entry.

use super::pages::{current_resident_id, load_roster_data, parse_roster_id, render_roster_with_error};
use app::{Error, Lang, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::{AccountId, PlaceId, ResidentId, SignUpId, SlotId};
use civic::manage::roster::{self as law, RosterShift, RosterVolunteer, SignUp};
use civic::people::place::find_village;
use civic::people::standing::Visibility;
use civic::time::{CountyTimeZone, Timestamp};
use store::manage::roster;
use store::{Tx, UnauditedWriteReason, limit};
use web::parts::sign_in_age::check_sign_in_may_change;
use web::{FormState, RequestContext, idempotent_unaudited_write};

/// Rate limit: maximum number of sign-ups, offers and withdrawals by one account per day.
const ROSTER_CHANGES_PER_DAY_MAX: i64 = 60;
const DAY_MS: i64 = 86_400_000;
/// The hour, on the day before a shift, at which a requested reminder is sent.
const REMINDER_HOUR_OF_DAY: i8 = 18;

/// An owned copy of the volunteer's data, for a transaction closure that may be retried.
#[derive(Clone)]
struct VolunteerInput {
    resident: ResidentId,
    home: Vec<PlaceId>,
    helper: Option<AccountId>,
    show_name: bool,
    remind: bool,
}

impl VolunteerInput {
    fn from_request(ctx: &RequestContext, form: &FormState) -> Result<Self> {
        let signed = ctx.signed.as_ref().ok_or(Error::SignIn)?;
        // Staff who act for no resident can neither sign up nor sign anybody else up.
        let resident = signed.resident.as_ref().ok_or(law::RosterRefusal::NoResident).refuse()?;
        Ok(Self {
            resident: resident.id,
            home: resident.home.clone(),
            helper: (!resident.own).then_some(signed.account),
            show_name: form.has_value("show_name", "1"),
            remind: form.has_value("remind", "1"),
        })
    }
    fn as_volunteer(&self) -> RosterVolunteer<'_> {
        let Self { resident, home, helper, show_name, remind } = self;
        RosterVolunteer { resident: *resident, home, helper: *helper, show_name: *show_name, remind: *remind }
    }
}

/// Returns when to send the reminder for a shift; `None` if that time has passed.
fn reminder_time(slot: &RosterShift, zone: &CountyTimeZone, now: Timestamp) -> Option<Timestamp> {
    let at = zone.instant_at(slot.from.plus_days(-1), REMINDER_HOUR_OF_DAY, 0);
    (at > now).then_some(at)
}

/// Runs `step` on a shift in a transaction. A refusal is shown on the roster's page.
async fn apply_shift_change<F>(
    ctx: &RequestContext,
    (id, slot): (&str, &str),
    mut form: FormState,
    done: &'static str,
    step: F,
) -> Result<Response>
where
    F: Fn(&mut Tx<'_>, &law::Roster, &RosterShift, &[SignUp], PlaceId) -> Result<()> + Send + 'static,
{
    let id = parse_roster_id(id)?;
    let slot = SlotId::parse(slot).ok_or(Error::NotFound)?;
    let (today, now) = (ctx.today, ctx.now);
    let found = ctx.read_transaction(move |tx| load_roster_data(tx, id, today)).await?;
    ctx.authorise(&found.loaded.place_path(), Visibility::Public)?;
    // Only residents of the site's village may sign up. For a site above village level, its own place is used instead.
    let near = find_village(&found.loaded.ancestors).or(found.loaded.ancestors.first());
    let village = near.map(|place| place.id).ok_or(Error::NotFound)?;
    let subject = ctx.account().map(|account| ctx.hashed_rate_limit_key("turn", &account.to_string()))?;
    let written = idempotent_unaudited_write(ctx, &form, UnauditedWriteReason::Turn, move |tx| {
        if !limit::try_consume_attempt(tx, &subject, now, DAY_MS, ROSTER_CHANGES_PER_DAY_MAX)? {
            return Err(Error::TooMany);
        }
        let roster = tx.get(id)?;
        let slot = tx.get(slot)?;
        if slot.roster != id {
            return Err(Error::NotFound);
        }
        let taken = roster::list_sign_ups(tx, slot.id)?;
        step(tx, &roster, &slot, &taken, village)?;
        Ok(format!("/rosters/{id}?done={done}#slot-{}", slot.id))
    })
    .await;
    match written {
        Err(error) => {
            let status = error.status();
            form.attach_refusal_or_propagate(error, "slots", &ctx.locale(), &ctx.today)?;
            render_roster_with_error(ctx, id, form, status).await
        }
        done => done,
    }
}

pub(super) async fn sign_up_for_turn(
    ctx: RequestContext,
    Path((id, slot)): Path<(String, String)>,
    form: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let who = VolunteerInput::from_request(&ctx, &form)?;
    let (app, now, today, zone) = (ctx.app.clone(), ctx.now, ctx.today, ctx.zone.clone());
    apply_shift_change(&ctx, (&id, &slot), form, "taken", move |tx, roster, slot, taken, village| {
        let mut chance = app.entropy();
        let with = (SignUpId::generate(now, &mut chance), today);
        let one = law::sign_up_for_shift((roster, slot), taken, &who.as_volunteer(), village, with).refuse()?;
        roster::insert_sign_up_with_version_check(tx, slot, &one)?;
        if let Some(at) = reminder_time(slot, &zone, now).filter(|_| one.remind) {
            roster::enqueue_reminder(tx, &one, at, now, &mut chance)?;
        }
        Ok(())
    })
    .await
}

/// Takes over a shift that another volunteer has offered.
pub(super) async fn take_over_turn(
    ctx: RequestContext,
    Path((id, slot)): Path<(String, String)>,
    form: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let who = VolunteerInput::from_request(&ctx, &form)?;
    let (app, now, today, zone) = (ctx.app.clone(), ctx.now, ctx.today, ctx.zone.clone());
    apply_shift_change(&ctx, (&id, &slot), form, "taken", move |tx, roster, slot, taken, village| {
        let mut chance = app.entropy();
        let with = (SignUpId::generate(now, &mut chance), today);
        let (off, on) = law::take_over_shift((roster, slot), taken, &who.as_volunteer(), village, with).refuse()?;
        if let Some(wish) = roster::claim_reminder_by_sign_up(tx, off.id, today)? {
            let w = app.locale(Lang::Zh);
            let message = app::message::SHIFT_TAKEN_OVER.build_message(
                &w,
                &wish.phone,
                [&w.format_day(&wish.from, &today), &wish.task],
            );
            store::messages::enqueue(tx, &message, now, &mut chance)?;
        }
        roster::delete_sign_up(tx, off.id)?;
        roster::insert_sign_up_with_version_check(tx, slot, &on)?;
        if let Some(at) = reminder_time(slot, &zone, now).filter(|_| on.remind) {
            roster::enqueue_reminder(tx, &on, at, now, &mut chance)?;
        }
        Ok(())
    })
    .await
}

/// Offers the user's own shift for others to take over, or withdraws the offer.
pub(super) async fn set_shift_offered_to_others(
    ctx: RequestContext,
    Path((id, slot)): Path<(String, String)>,
    form: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let me = current_resident_id(&ctx).ok_or(law::RosterRefusal::NoResident).refuse()?;
    let offered = !form.has_value("keep", "1");
    let writer = ctx.clone();
    apply_shift_change(&ctx, (&id, &slot), form, if offered { "offered" } else { "kept" }, move |tx, _, _, taken, _| {
        let own = law::find_own_sign_up(taken, me).refuse()?;
        if own.helper.is_none() {
            check_sign_in_may_change(tx, &writer, own.id.uuid())?;
        }
        roster::update_takeover_offer(tx, &own.with_offered_for_takeover(offered))?;
        Ok(())
    })
    .await
}

/// Withdraws the user from a shift, at any time and without a reason.
pub(super) async fn withdraw_from_shift(
    ctx: RequestContext,
    Path((id, slot)): Path<(String, String)>,
    form: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let me = current_resident_id(&ctx).ok_or(law::RosterRefusal::NoResident).refuse()?;
    let writer = ctx.clone();
    apply_shift_change(&ctx, (&id, &slot), form, "left", move |tx, _, _, taken, _| {
        let own = law::find_own_sign_up(taken, me).refuse()?;
        // Any sign-in may leave a turn that a helper entered (limit E13).
        if own.helper.is_none() {
            check_sign_in_may_change(tx, &writer, own.id.uuid())?;
        }
        roster::delete_sign_up(tx, own.id)?;
        Ok(())
    })
    .await
}
