//! Localised display text for bookable rooms and tools, and for their bookings.

use app::{Locale, Result};
use civic::decide::meeting::format_time_of_day;
use civic::id::ResidentId;
use civic::manage::bookable::BookableResource;
use civic::manage::booking::{Booking, BookingState};
use civic::manage::facility::Facility;
use civic::time::{CountyTimeZone, Timestamp};
use store::manage::booking;
use store::{RowWithExtraColumn, Tx};
use web::{ListItemLinkView, RequestContext};

/// Formats the time of day of a timestamp, such as `9:30`.
pub(super) fn format_time(at: Timestamp, zone: &CountyTimeZone) -> String {
    let (hour, minute) = zone.hour_minute(at);
    format_time_of_day(u16::from(hour.unsigned_abs()) * 60 + u16::from(minute.unsigned_abs()))
}

/// Formats a booking's start and end.
pub(super) fn format_booking_time_range(one: &Booking, ctx: &RequestContext) -> String {
    let (w, zone) = (ctx.locale(), &ctx.zone);
    let whole =
        |at: Timestamp| format!("{} {}", w.format_day(&zone.local_day_of(at), &ctx.today), format_time(at, zone));
    let until = if zone.local_day_of(one.from) == zone.local_day_of(one.until) {
        format_time(one.until, zone)
    } else {
        whole(one.until)
    };
    w.t2("roster-days", "from", whole(one.from), "until", until)
}

pub(super) fn format_opening_hours(one: &BookableResource, w: &Locale) -> String {
    w.t2("roster-days", "from", format_time_of_day(one.offer.opens), "until", format_time_of_day(one.offer.closes))
}

/// Builds the list item of a bookable room or tool, for its facility's page.
pub fn build_bookable_item(one: &BookableResource, facility: &Facility, w: &Locale) -> ListItemLinkView {
    let text = if one.accepts_bookings(facility) { format_opening_hours(one, w) } else { w.t("bookable-shut") };
    ListItemLinkView { href: format!("/bookables/{}", one.id), name: one.offer.name.clone(), text }
}

/// Lists a resident's upcoming bookings for the "my things" page.
pub fn list_own_bookings(tx: &mut Tx<'_>, ctx: &RequestContext, who: ResidentId) -> Result<Vec<ListItemLinkView>> {
    let w = ctx.locale();
    let line = |RowWithExtraColumn(one, name): RowWithExtraColumn<Booking, String>| {
        let text = w.join_list(&[&format_booking_time_range(&one, ctx), &w.enum_label(one.state)]);
        (one.state != BookingState::Returned).then(|| ListItemLinkView {
            href: format!("/bookables/{}", one.bookable),
            name,
            text,
        })
    };
    let mut rows = booking::list_by_resident(tx, who, ctx.now)?;
    web::parts::sign_in_age::retain_rows_of_sign_in(tx, ctx, &mut rows, |row| {
        row.0.helper.is_none().then(|| row.0.id.uuid())
    })?;
    Ok(rows.into_iter().filter_map(line).collect())
}
