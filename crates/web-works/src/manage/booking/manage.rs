//! The facility manager's list of bookings, for recording when the door key is handed over and returned. The committee
//! sees names; an organisation sees times only.

use super::calendar::{list_upcoming_bookings, load_authorised_bookable_resource};
use super::labels::format_booking_time_range;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::BookingId;
use civic::manage::bookable::BookableResource;
use civic::manage::booking::{Booking, BookingState};
use civic::people::standing::Action;
use store::manage::booking;
use store::{RowWithExtraColumn, UnauditedWriteReason};
use web::parts::facility::FacilityData;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_unaudited_write};

struct BookingView {
    /// An opaque alias of the booking's id. The real id would reveal when the booking was made.
    key: String,
    /// The row's form state, with its own idempotency key so that several rows of one page can be submitted.
    form: FormState,
    when: String,
    text: String,
    /// Whether the return of the door key is overdue.
    late: bool,
    /// The value and label of each button.
    steps: Vec<(&'static str, String)>,
}

#[derive(Template)]
#[template(path = "manage/booking/keep.html")]
struct ManageBookingsPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    href: String,
    bookings: Vec<BookingView>,
}

fn public_booking_id(id: BookingId) -> String {
    id.public_alias().to_string()
}

async fn build_manage_page(
    ctx: &RequestContext,
    one: &BookableResource,
    loaded: &FacilityData,
    form: FormState,
) -> Result<Page<ManageBookingsPage>> {
    let (w, id, after, path) = (ctx.locale(), one.id, ctx.zone.start_of_day(ctx.today), loaded.place_path());
    let mut rows =
        ctx.read_transaction(move |tx| Ok(booking::list_upcoming_or_key_not_returned(tx, id, after)?)).await?;
    // Hide past bookings whose door key was never collected, so that the list does not reveal who failed to come.
    rows.retain(|RowWithExtraColumn(one, _)| {
        one.state == BookingState::KeyOut || (one.state == BookingState::Booked && ctx.now < one.until)
    });
    let reads = ctx.is_allowed(Action::KeepFacility, &path);
    ctx.log_staff_access_to_names(
        Action::KeepFacility,
        &path,
        rows.iter().filter_map(|RowWithExtraColumn(one, _)| Some(one.resident?.uuid())),
    );
    let view = |RowWithExtraColumn(one, name): &RowWithExtraColumn<Booking, Option<String>>| {
        let who = match name {
            None => w.t("booking-by-keepers"),
            Some(name) if reads => name.clone(),
            Some(_) => w.t("roster-somebody"),
        };
        let purpose = one.purpose.as_deref().filter(|_| reads).unwrap_or_default();
        let out = one.state == BookingState::KeyOut;
        BookingView {
            key: public_booking_id(one.id),
            form: FormState::empty(&ctx.app),
            when: format_booking_time_range(one, ctx),
            text: w.join_list(&[&who, purpose, &w.enum_label(one.state)]),
            late: out && one.until < ctx.now,
            steps: if out {
                vec![("back", w.t("booking-back"))]
            } else {
                vec![("out", w.t("booking-out")), ("off", w.t("booking-off"))]
            },
        }
    };
    Ok(Page(ManageBookingsPage {
        about: one.offer.name.clone(),
        href: format!("/bookables/{id}"),
        bookings: rows.iter().map(view).collect(),
        form,
        layout: loaded.page_layout(ctx),
    }))
}

pub(super) async fn list_bookings(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (one, loaded, _) = load_authorised_bookable_resource(&ctx, &id).await?;
    build_manage_page(&ctx, &one, &loaded, FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn update_booking_state(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (one, loaded, _) = load_authorised_bookable_resource(&ctx, &id).await?;
    let (id, now, after, typed) = (one.id, ctx.now, ctx.zone.start_of_day(ctx.today), form.clone());
    let written = idempotent_unaudited_write(&ctx, &form, UnauditedWriteReason::Booking, move |tx| {
        let all = list_upcoming_bookings(tx, id, after)?;
        let before =
            all.iter().find(|one| public_booking_id(one.id) == typed.value("booking")).ok_or(Error::Malformed)?;
        let after = match typed.value("is") {
            "out" => before.hand_over_key(all.iter().any(|one| one.state == BookingState::KeyOut)),
            "back" => before.return_key(now),
            "off" => before.cancel_by_keeper(),
            _ => return Err(Error::Malformed),
        };
        booking::update_state(tx, before, &after.refuse()?)?;
        Ok(format!("/bookables/{id}/keep"))
    })
    .await;
    form.respond_or_redisplay_form(written, "bookings", &ctx, |form| build_manage_page(&ctx, &one, &loaded, form)).await
}
