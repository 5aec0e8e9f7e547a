//! iCalendar feeds (RFC 5545) for the meetings of a place and the shifts (turns) of a roster. A shift's event gives the
//! task and the number of people still missing, never who signed up.

use super::answer::response_with_etag;
use app::{Error, Locale, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::MeetingState;
use civic::id::{MeetingId, PlaceId, RosterId};
use civic::manage::roster::ShiftState;
use civic::people::place::PlaceCode;
use civic::people::standing::{Action, Visibility};
use civic::public::filter_public_entities;
use civic::time::{Day, Timestamp};
use store::decide::meeting::{self, ListedMeeting, UpcomingOrPastFilter};
use store::lifecycle::matter::PlaceListScope;
use store::manage::roster;
use store::people::place;
use web::{MenuEntry, RequestContext, Route};

/// Maximum rows per calendar query: upcoming meetings, past meetings, or roster shifts.
const CALENDAR_EVENTS_PER_QUERY_MAX: u32 = 200;
/// The longest line of a calendar, in bytes, without its break (RFC 5545, 3.1).
const LINE_BYTES_MAX: usize = 75;
/// Assumed duration of a meeting. A notice gives no end time, and calendars draw an event without one as a thin line.
const ASSUMED_MEETING_SECONDS: i64 = 2 * 60 * 60;
/// A calendar must hold at least one component (RFC 5545, 3.6). A calendar without events holds this time zone, which
/// no client displays.
const PLACEHOLDER_TIMEZONE: &str = "BEGIN:VTIMEZONE\r\nTZID:UTC\r\nBEGIN:STANDARD\r\nDTSTART:19700101T000000\r\n\
                         TZOFFSETFROM:+0000\r\nTZOFFSETTO:+0000\r\nEND:STANDARD\r\nEND:VTIMEZONE\r\n";

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/p/{code}/meetings.ics", Action::ReadPublic, MenuEntry::Meetings, download_place_meeting_calendar)
            .with_page_caching(),
        Route::get("/meetings/{id}/calendar.ics", Action::ReadPublic, MenuEntry::Meetings, download_meeting_calendar)
            .with_page_caching(),
        Route::get("/rosters/{id}/turns.ics", Action::ReadPublic, MenuEntry::Facilities, download_roster_calendar)
            .with_page_caching(),
    ]
}

fn escape_text(raw: &str) -> String {
    raw.replace('\\', "\\\\").replace(';', "\\;").replace(',', "\\,").replace("\r\n", "\\n").replace('\n', "\\n")
}

/// Appends a content line, folded at `LINE_BYTES_MAX` and never inside a character.
fn push_folded_line(out: &mut String, name: &str, value: &str) {
    let whole = format!("{name}:{value}");
    let mut left = LINE_BYTES_MAX;
    for c in whole.chars().filter(|c| !c.is_control()) {
        if c.len_utf8() > left {
            out.push_str("\r\n ");
            left = LINE_BYTES_MAX - 1;
        }
        out.push(c);
        left -= c.len_utf8();
    }
    out.push_str("\r\n");
}

/// A range of whole days, or a start time in UTC.
enum EventTime {
    On(Day, Day),
    At(Timestamp),
}

struct CalendarEvent {
    id: String,
    /// The event's revision number, which grows with every change. Calendar clients keep the copy with the highest
    /// number.
    version: i64,
    /// The base of the event's `DTSTAMP`. One second is added for each version, so that two changes never share a
    /// stamp.
    stamped_from: Timestamp,
    begins: EventTime,
    title: String,
    location: String,
    about: String,
    href: String,
    cancelled: bool,
}

fn render_calendar(ctx: &RequestContext, name: &str, events: &[CalendarEvent]) -> Response {
    let host = ctx.absolute_url_for("").split("://").nth(1).unwrap_or("wugong").to_owned();
    let compact = |at: Timestamp| {
        let text: String = at.to_rfc3339().split(['.', 'Z']).next().unwrap_or_default().replace(['-', ':'], "");
        format!("{text}Z")
    };
    let compact_day = |day: Day| day.to_string().replace('-', "");
    let mut out = String::new();
    push_folded_line(&mut out, "BEGIN", "VCALENDAR");
    push_folded_line(&mut out, "VERSION", "2.0");
    push_folded_line(&mut out, "PRODID", "-//Wugong//Wugong 1//ZH");
    push_folded_line(&mut out, "METHOD", "PUBLISH");
    push_folded_line(&mut out, "X-WR-CALNAME", &escape_text(name));
    if events.is_empty() {
        out.push_str(PLACEHOLDER_TIMEZONE);
    }
    for event in events {
        push_folded_line(&mut out, "BEGIN", "VEVENT");
        push_folded_line(&mut out, "UID", &format!("{}@{host}", event.id));
        push_folded_line(&mut out, "SEQUENCE", &event.version.to_string());
        push_folded_line(&mut out, "DTSTAMP", &compact(event.stamped_from.plus_seconds(event.version)));
        match &event.begins {
            EventTime::On(from, until) => {
                push_folded_line(&mut out, "DTSTART;VALUE=DATE", &compact_day(*from));
                // `DTEND` is exclusive, so it is the day after the last one.
                push_folded_line(&mut out, "DTEND;VALUE=DATE", &compact_day(until.plus_days(1)));
            }
            EventTime::At(at) => {
                push_folded_line(&mut out, "DTSTART", &compact(*at));
                push_folded_line(&mut out, "DTEND", &compact(at.plus_seconds(ASSUMED_MEETING_SECONDS)));
            }
        }
        push_folded_line(&mut out, "SUMMARY", &escape_text(&event.title));
        if !event.location.is_empty() {
            push_folded_line(&mut out, "LOCATION", &escape_text(&event.location));
        }
        if !event.about.is_empty() {
            push_folded_line(&mut out, "DESCRIPTION", &escape_text(&event.about));
        }
        push_folded_line(&mut out, "URL", &event.href);
        push_folded_line(&mut out, "STATUS", if event.cancelled { "CANCELLED" } else { "CONFIRMED" });
        push_folded_line(&mut out, "END", "VEVENT");
    }
    push_folded_line(&mut out, "END", "VCALENDAR");
    response_with_etag("text/calendar; charset=utf-8", out.into_bytes())
}

/// Converts a meeting to an event. Returns `None` if the meeting has no date yet.
fn build_meeting_event(ctx: &RequestContext, w: &Locale, row: ListedMeeting) -> Option<CalendarEvent> {
    let own = row.meeting;
    let day = own.held_on?;
    let begins = match own.minute {
        Some(minute) => {
            let part = |n: u16| i8::try_from(n).unwrap_or_default();
            EventTime::At(ctx.zone.instant_at(day, part(minute / 60), part(minute % 60)))
        }
        None => EventTime::On(day, day),
    };
    Some(CalendarEvent {
        id: own.id.to_string(),
        version: own.version,
        stamped_from: own.created_at,
        begins,
        title: own.title.or(row.matter_title).unwrap_or_else(|| w.t("calendar-meeting")),
        location: w.join_list(&[&row.place_name, own.venue.as_deref().unwrap_or_default()]),
        about: w.enum_label(own.state),
        href: ctx.absolute_url_for(&format!("/meetings/{}", own.id)),
        cancelled: matches!(own.state, MeetingState::Cancelled | MeetingState::Postponed)
            || (own.state == MeetingState::FailedNotice && own.opened_at.is_none()),
    })
}

/// Serves one meeting for import into a personal calendar. The event has the same UID as in the place's feed, so a
/// calendar with both shows it once, and a change of date moves it.
async fn download_meeting_calendar(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = MeetingId::parse(&id).ok_or(Error::NotFound)?;
    let (row, path) = ctx
        .read_transaction(move |tx| {
            let meeting = tx.get(id)?;
            let ancestors = place::ancestors(tx, meeting.place)?;
            let matter_title = meeting::list_agenda_matters(tx, id)?.into_iter().find_map(|matter| matter.title);
            let place_name = ancestors.first().map(|place| place.name.clone()).unwrap_or_default();
            let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
            Ok((ListedMeeting { meeting, official_place_name: place_name.clone(), place_name, matter_title }, path))
        })
        .await?;
    // An unannounced meeting has no firm date, so it counts as a draft.
    let told = row.meeting.state != MeetingState::Draft && row.meeting.held_on.is_some();
    ctx.authorise(&path, if told { Visibility::Public } else { Visibility::Draft })?;
    let w = ctx.locale();
    let events: Vec<CalendarEvent> = build_meeting_event(&ctx, &w, row).into_iter().collect();
    let name = events.first().map_or_else(|| w.t("calendar-meeting"), |event| event.title.clone());
    Ok(render_calendar(&ctx, &name, &events))
}

/// Serves the upcoming and past meetings of a place and its descendants.
async fn download_place_meeting_calendar(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = PlaceCode::parse(&code).ok_or(Error::NotFound)?;
    let today = ctx.today;
    let (name, rows) = ctx
        .read_transaction(move |tx| {
            let (own, ancestors) = place::get_place_and_ancestors(tx, code, today)?;
            let within = PlaceListScope::from_ancestors(&ancestors);
            let mut rows = meeting::list_announced(
                tx,
                within,
                UpcomingOrPastFilter::ToCome(today),
                None,
                CALENDAR_EVENTS_PER_QUERY_MAX,
            )?;
            rows.extend(meeting::list_announced(
                tx,
                within,
                UpcomingOrPastFilter::Past(today),
                None,
                CALENDAR_EVENTS_PER_QUERY_MAX,
            )?);
            Ok((own.name, filter_public_entities(rows)))
        })
        .await?;
    let w = ctx.locale();
    let events: Vec<CalendarEvent> = rows.into_iter().filter_map(|row| build_meeting_event(&ctx, &w, row)).collect();
    Ok(render_calendar(&ctx, &w.t1("calendar-meetings", "place", name), &events))
}

/// Serves the calendar of a roster's shifts from today on.
async fn download_roster_calendar(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = RosterId::parse(&id).ok_or(Error::NotFound)?;
    let today = ctx.today;
    let (one, own, path, slots) = ctx
        .read_transaction(move |tx| {
            let one = tx.get(id)?;
            let own = web::parts::roster::RosterContext::load(tx, one.site)?;
            let path: Vec<PlaceId> = place::ancestor_ids(tx, one.place)?;
            let taken = roster::list_named_sign_ups(tx, id, today)?;
            let slots: Vec<_> = roster::list_shifts(tx, id, today, CALENDAR_EVENTS_PER_QUERY_MAX)?
                .into_iter()
                .map(|slot| {
                    let taken = taken.iter().filter(|one| one.sign_up.slot == slot.id).count();
                    (slot, taken)
                })
                .collect();
            Ok((one, own, path, slots))
        })
        .await?;
    ctx.authorise(&path, Visibility::Public)?;
    let w = ctx.locale();
    let events: Vec<CalendarEvent> = slots
        .into_iter()
        .map(|(slot, taken)| {
            let missing = i64::from(slot.people).saturating_sub(i64::try_from(taken).unwrap_or(i64::MAX)).max(0);
            CalendarEvent {
                id: slot.id.to_string(),
                version: slot.version,
                // A sign-up changes a shift's text but not its version, so advance `DTSTAMP` each day to make clients
                // update it.
                stamped_from: ctx.zone.start_of_day(today),
                begins: EventTime::On(slot.from, slot.until),
                title: slot.task,
                location: own.spot.clone(),
                about: w.t2("calendar-turn", "n", i64::from(slot.people), "missing", missing),
                href: ctx.absolute_url_for(&format!("/rosters/{id}")),
                cancelled: slot.state == ShiftState::CalledOff,
            }
        })
        .collect();
    Ok(render_calendar(&ctx, &one.title, &events))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_line_is_broken_between_characters_and_a_text_has_no_marks_of_its_own() {
        let mut out = String::new();
        push_folded_line(&mut out, "SUMMARY", &escape_text(&"修路，排水;a,b\\c\n".repeat(9)));
        assert!(out.ends_with("\r\n"));
        let lines: Vec<&str> = out.trim_end().split("\r\n").collect();
        assert!(lines.len() > 1 && lines.iter().all(|line| line.len() <= LINE_BYTES_MAX), "{lines:?}");
        assert!(lines.iter().skip(1).all(|line| line.starts_with(' ')));
        let joined: String = lines.iter().enumerate().map(|(n, line)| if n == 0 { line } else { &line[1..] }).collect();
        assert_eq!(joined, format!("SUMMARY:{}", "修路，排水\\;a\\,b\\\\c\\n".repeat(9)));
    }
}
