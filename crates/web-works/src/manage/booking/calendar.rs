//! The calendar page of a bookable room or tool, with the resident's own bookings.

use super::labels::{format_booking_time_range, format_opening_hours, format_time};
use crate::manage::facility::load_authorised_with_facility;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{BookableId, BookingId, ResidentId};
use civic::manage::bookable::BookableResource;
use civic::manage::booking::{
    self as law, ADVANCE_BOOKING_DAYS_MAX, BOOKING_RETENTION_DAYS, Booking, BookingForm, BookingRefusal, BookingState,
};
use civic::people::place::find_village;
use civic::people::standing::{Action, StaffRole};
use civic::time::{Day, Timestamp};
use store::manage::booking;
use store::{RowWithExtraColumn, Tx, UnauditedWriteReason, limit};
use web::parts::facility::FacilityData;
use web::parts::matrix_permissions;
use web::parts::meeting::parse_time_of_day;
use web::parts::sign_in_age::{check_sign_in_may_change, check_sign_in_may_change_setting, retain_rows_of_sign_in};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_unaudited_write};

/// Days on one page of the calendar.
const DAYS_PER_PAGE: i32 = 14;
/// Rate limit: maximum number of bookings by one account per day.
const BOOKINGS_PER_DAY_MAX: i64 = 60;
const DAY_MS: i64 = 86_400_000;

pub(super) async fn load_authorised_bookable_resource(
    ctx: &RequestContext,
    id: &str,
) -> Result<(BookableResource, FacilityData, Option<StaffRole>)> {
    load_authorised_with_facility(ctx, BookableId::parse(id).ok_or(Error::NotFound)?, |one: &BookableResource| {
        one.facility
    })
    .await
}

/// Lists the bookings of a room or tool that end after the time `after`, without the residents' names.
pub(super) fn list_upcoming_bookings(tx: &mut Tx<'_>, id: BookableId, after: Timestamp) -> Result<Vec<Booking>> {
    Ok(booking::list_upcoming_or_key_not_returned(tx, id, after)?
        .into_iter()
        .map(|RowWithExtraColumn(one, _)| one)
        .collect())
}

/// Parses a time field as a minute of the day. Attaches an error to the field if it is invalid.
pub(super) fn parse_time_field(form: &mut FormState, name: &str, ctx: &RequestContext) -> Option<u16> {
    let read = parse_time_of_day(form.value(name));
    if read.is_none() {
        form.add_error(name, ctx.locale().t("booking-no-time"));
    }
    read
}

fn current_resident_id(ctx: &RequestContext) -> Option<ResidentId> {
    ctx.signed.as_ref().and_then(|signed| signed.resident.as_ref()).map(|resident| resident.id)
}

async fn can_maintain_facility(ctx: &RequestContext, loaded: &FacilityData) -> Result<bool> {
    Ok(ctx.is_allowed(Action::KeepFacility, &loaded.place_path())
        || matrix_permissions::has_responsibility_role(
            ctx,
            loaded.facility.id.uuid(),
            matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES,
        )
        .await?)
}

struct CalendarDayView {
    day: Day,
    when: String,
    /// The booked times; empty for a free day.
    taken: String,
}

fn build_day_view(day: Day, all: &[Booking], ctx: &RequestContext) -> CalendarDayView {
    let (w, zone) = (ctx.locale(), &ctx.zone);
    let (start, end) = (zone.start_of_day(day), zone.end_of_day(day));
    let part = |one: &Booking| match (one.from <= start, end <= one.until) {
        (true, true) => w.t("booking-all-day"),
        (true, false) => w.t1("booking-before", "time", format_time(one.until, zone)),
        (false, true) => w.t1("booking-after", "time", format_time(one.from, zone)),
        (false, false) => {
            w.t2("roster-days", "from", format_time(one.from, zone), "until", format_time(one.until, zone))
        }
    };
    let parts: Vec<String> = all.iter().filter(|one| one.overlaps(start, end)).map(part).collect();
    let taken = w.join_list(&parts.iter().map(String::as_str).collect::<Vec<_>>());
    CalendarDayView { day, when: w.join_list(&[&w.format_day(&day, &day), &w.weekday(&day)]), taken }
}

struct OwnBookingView {
    id: BookingId,
    text: String,
    withdraws: bool,
}

#[derive(Template)]
#[template(path = "manage/booking/calendar.html")]
struct CalendarPage {
    layout: PageLayout,
    form: FormState,
    note: Option<String>,
    about: String,
    href: String,
    here: String,
    name: String,
    facts: Vec<(String, String)>,
    open: bool,
    own: Vec<OwnBookingView>,
    days: Vec<CalendarDayView>,
    earlier: Option<String>,
    later: Option<String>,
    books: bool,
    keeps: bool,
    sign_in: Option<String>,
    kept: String,
}

async fn build_calendar_page(
    ctx: &RequestContext,
    one: &BookableResource,
    loaded: &FacilityData,
    form: FormState,
    asked: &FormState,
) -> Result<Page<CalendarPage>> {
    let (w, today, id, me) = (ctx.locale(), ctx.today, one.id, current_resident_id(ctx));
    let after = ctx.zone.start_of_day(today);
    let reader = ctx.clone();
    let read = ctx.read_transaction(move |tx| {
        let all = list_upcoming_bookings(tx, id, after)?;
        let mut mine = all.clone();
        mine.retain(|one| me.is_some() && one.resident == me && one.state != BookingState::Returned);
        retain_rows_of_sign_in(tx, &reader, &mut mine, |one| one.helper.is_none().then(|| one.id.uuid()))?;
        Ok((all, mine))
    });
    let (all, mine) = read.await?;
    // Show the two weeks that contain the chosen day, so that a refused form shows the conflicting booking.
    let ahead = Day::parse(form.value("day")).map_or(0, |day| today.days_until(day)).clamp(0, ADVANCE_BOOKING_DAYS_MAX)
        / DAYS_PER_PAGE
        * DAYS_PER_PAGE;
    let here = format!("/bookables/{id}");
    let turn = |days: i32| {
        (0..=ADVANCE_BOOKING_DAYS_MAX).contains(&days).then(|| format!("{here}?day={}#days", today.plus_days(days)))
    };
    let own: Vec<OwnBookingView> = mine
        .iter()
        .map(|one| OwnBookingView {
            id: one.id,
            text: w.join_list(&[
                &format_booking_time_range(one, ctx),
                one.purpose.as_deref().unwrap_or_default(),
                &w.enum_label(one.state),
            ]),
            withdraws: one.check_can_withdraw().is_ok(),
        })
        .collect();
    let away =
        if all.iter().any(|one| one.state == BookingState::KeyOut) { w.t("booking-key-away") } else { String::new() };
    let mut facts = vec![
        (w.t("bookable-hours"), format_opening_hours(one, &w)),
        (w.t("bookable-keeper"), w.join_list(&[&one.offer.keeper, &away])),
        (w.t("bookable-contact"), one.offer.contact.clone()),
    ];
    facts.extend(one.offer.rules.clone().map(|rules| (w.t("bookable-rules"), rules)));
    let (keeps, open) = (can_maintain_facility(ctx, loaded).await?, one.accepts_bookings(&loaded.facility));
    Ok(Page(CalendarPage {
        note: match asked.value("done") {
            "booked" if keeps || !own.is_empty() => Some(w.t("booking-done")),
            "left" => Some(w.t("roster-done-left")),
            _ => None,
        },
        about: loaded.caption(&w),
        href: loaded.href(),
        name: one.offer.name.clone(),
        facts,
        open,
        own,
        days: (ahead..(ahead + DAYS_PER_PAGE).min(ADVANCE_BOOKING_DAYS_MAX + 1))
            .map(|n| build_day_view(today.plus_days(n), &all, ctx))
            .collect(),
        earlier: turn(ahead - DAYS_PER_PAGE),
        later: turn(ahead + DAYS_PER_PAGE),
        books: open && (me.is_some() || keeps),
        keeps,
        sign_in: (open && ctx.signed.is_none()).then(|| format!("/sign-in?back=%2Fbookables%2F{id}")),
        kept: w.t1("booking-kept", "days", BOOKING_RETENTION_DAYS),
        here,
        form,
        layout: loaded.page_layout(ctx),
    }))
}

pub(super) async fn show_calendar(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (one, loaded, _) = load_authorised_bookable_resource(&ctx, &id).await?;
    let day = Day::parse(asked.value("day")).unwrap_or(ctx.today);
    build_calendar_page(&ctx, &one, &loaded, FormState::empty(&ctx.app).with_value("day", day.to_string()), &asked)
        .await?
        .render_ok()
}

pub(super) async fn create_booking(ctx: RequestContext, Path(id): Path<String>, mut f: FormState) -> Result<Response> {
    let ((one, loaded, _), w, none) =
        (load_authorised_bookable_resource(&ctx, &id).await?, ctx.locale(), FormState::default());
    let account = ctx.account()?;
    // Only residents of the facility's village may book. For a facility above village level, its own place is used
    // instead.
    let near = find_village(&loaded.ancestors).or(loaded.ancestors.first()).map(|place| place.id);
    let neighbour = ctx.signed.as_deref().and_then(|signed| signed.resident.as_ref());
    let (resident, helper) = match neighbour.filter(|one| near.is_some_and(|near| one.home.contains(&near))) {
        Some(one) => (Some(one.id), (!one.own).then_some(account)),
        None if can_maintain_facility(&ctx, &loaded).await? => (None, None),
        None => return Err(BookingRefusal::NoResident).refuse(),
    };
    let read = (
        f.parse_day("day", &w),
        f.parse_optional_day("last", &w),
        parse_time_field(&mut f, "from", &ctx),
        parse_time_field(&mut f, "until", &ctx),
    );
    let (Some(day), Some(last), Some(from), Some(until)) = read else {
        return build_calendar_page(&ctx, &one, &loaded, f, &none).await?.render_unprocessable();
    };
    let (id, purpose, subject) =
        (one.id, f.value("purpose").to_owned(), ctx.hashed_rate_limit_key("booking", &account.to_string()));
    let (app, now, zone) = (ctx.app.clone(), ctx.now, ctx.zone.clone());
    let written = idempotent_unaudited_write(&ctx, &f, UnauditedWriteReason::Booking, move |tx| {
        if !limit::try_consume_attempt(tx, &subject, now, DAY_MS, BOOKINGS_PER_DAY_MAX)? {
            return Err(Error::TooMany);
        }
        let bookable = tx.get(id)?;
        let (facility, coming) =
            (tx.get(bookable.facility)?, list_upcoming_bookings(tx, id, law::earliest_allowed_start(now))?);
        let form =
            BookingForm { from: (day, from), until: (last.unwrap_or(day), until), purpose: &purpose, resident, helper };
        let with = (BookingId::generate(now, &mut app.entropy()), now, &zone);
        booking::insert(tx, &bookable, &law::create_booking((&facility, &bookable), &form, &coming, with).refuse()?)?;
        Ok(format!("/bookables/{id}?day={day}&done=booked"))
    })
    .await;
    f.respond_or_redisplay_form(written, "day", &ctx, |f| build_calendar_page(&ctx, &one, &loaded, f, &none)).await
}

/// Deletes the user's own booking, at any time and without a reason.
pub(super) async fn withdraw_booking(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let id = load_authorised_bookable_resource(&ctx, &id).await?.0.id;
    let me = current_resident_id(&ctx).ok_or(BookingRefusal::NoResident).refuse()?;
    let (own, after) =
        (BookingId::parse(form.value("booking")).ok_or(Error::Malformed)?, ctx.zone.start_of_day(ctx.today));
    let writer = ctx.clone();
    idempotent_unaudited_write(&ctx, &form, UnauditedWriteReason::Booking, move |tx| {
        let one =
            list_upcoming_bookings(tx, id, after)?.into_iter().find(|one| one.id == own && one.resident == Some(me));
        let one = one.ok_or(Error::NotFound)?;
        one.check_can_withdraw().refuse()?;
        if one.helper.is_none() {
            check_sign_in_may_change(tx, &writer, own.uuid())?;
        } else {
            check_sign_in_may_change_setting(tx, &writer)?;
        }
        booking::delete(tx, own)?;
        Ok(format!("/bookables/{id}?done=left"))
    })
    .await
}
