//! Calendars (iCalendar, RFC 5545): meetings of a place, turns of a roster. A turn says what is to be done and how many are missing, never
//! who comes.

use super::answer::marked;
use crate::frame::{Error, Result, Route, Visit, W};
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::MeetingState;
use civic::id::{MeetingId, PlaceId, RosterId};
use civic::manage::roster::SlotState;
use civic::people::place::PlaceCode;
use civic::people::standing::{Action, Visibility};
use civic::public::published;
use civic::time::{Day, Timestamp};
use store::decide::matter::Within;
use store::decide::meeting::{self, ListedMeeting, When};
use store::manage::roster;
use store::people::place;

/// Meetings to come, and past ones, of a calendar; turns of a roster.
const EVENTS_MAX: u32 = 200;
/// The longest line of a calendar, in bytes, without its break (RFC 5545, 3.1).
const LINE_BYTES_MAX: usize = 75;
/// A notice names no end, but calendars draw an event without one as a thin line.
const MEETING_SECONDS: i64 = 2 * 60 * 60;
/// A calendar must hold a component (RFC 5545, 3.6). One without events holds this time zone, which no program shows.
const NO_EVENTS: &str = "BEGIN:VTIMEZONE\r\nTZID:UTC\r\nBEGIN:STANDARD\r\nDTSTART:19700101T000000\r\n\
                         TZOFFSETFROM:+0000\r\nTZOFFSETTO:+0000\r\nEND:STANDARD\r\nEND:VTIMEZONE\r\n";

/// The routes.
pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/p/{code}/meetings.ics", Action::ReadPublic, meetings).kept(),
        Route::get("/meetings/{id}/calendar.ics", Action::ReadPublic, one_meeting).kept(),
        Route::get("/rosters/{id}/turns.ics", Action::ReadPublic, turns).kept(),
    ]
}

/// A text within a calendar.
fn text(raw: &str) -> String {
    raw.replace('\\', "\\\\").replace(';', "\\;").replace(',', "\\,").replace("\r\n", "\\n").replace('\n', "\\n")
}

/// A line, broken where it is too long, never within a character.
fn line(out: &mut String, name: &str, value: &str) {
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

/// A day, or a moment in UTC.
enum Begins {
    On(Day, Day),
    At(Timestamp),
}

struct Event {
    id: String,
    /// Grows with every change. A calendar keeps the copy with the highest one.
    version: i64,
    /// `DTSTAMP` is this moment plus one second for each version, so that two changes never share a stamp.
    stamped_from: Timestamp,
    begins: Begins,
    title: String,
    location: String,
    about: String,
    href: String,
    cancelled: bool,
}

fn calendar(visit: &Visit, name: &str, events: &[Event]) -> Response {
    let host = visit.address("").split("://").nth(1).unwrap_or("wugong").to_owned();
    let compact = |at: Timestamp| {
        let text: String = at.rfc3339().split(['.', 'Z']).next().unwrap_or_default().replace(['-', ':'], "");
        format!("{text}Z")
    };
    let compact_day = |day: Day| day.to_string().replace('-', "");
    let mut out = String::new();
    line(&mut out, "BEGIN", "VCALENDAR");
    line(&mut out, "VERSION", "2.0");
    line(&mut out, "PRODID", "-//Wugong//Wugong 1//ZH");
    line(&mut out, "METHOD", "PUBLISH");
    line(&mut out, "X-WR-CALNAME", &text(name));
    if events.is_empty() {
        out.push_str(NO_EVENTS);
    }
    for event in events {
        line(&mut out, "BEGIN", "VEVENT");
        line(&mut out, "UID", &format!("{}@{host}", event.id));
        line(&mut out, "SEQUENCE", &event.version.to_string());
        line(&mut out, "DTSTAMP", &compact(event.stamped_from.plus_seconds(event.version)));
        match &event.begins {
            Begins::On(from, until) => {
                line(&mut out, "DTSTART;VALUE=DATE", &compact_day(*from));
                // The end of a day is the next one's beginning.
                line(&mut out, "DTEND;VALUE=DATE", &compact_day(until.plus(1)));
            }
            Begins::At(at) => {
                line(&mut out, "DTSTART", &compact(*at));
                line(&mut out, "DTEND", &compact(at.plus_seconds(MEETING_SECONDS)));
            }
        }
        line(&mut out, "SUMMARY", &text(&event.title));
        if !event.location.is_empty() {
            line(&mut out, "LOCATION", &text(&event.location));
        }
        if !event.about.is_empty() {
            line(&mut out, "DESCRIPTION", &text(&event.about));
        }
        line(&mut out, "URL", &event.href);
        line(&mut out, "STATUS", if event.cancelled { "CANCELLED" } else { "CONFIRMED" });
        line(&mut out, "END", "VEVENT");
    }
    line(&mut out, "END", "VCALENDAR");
    marked("text/calendar; charset=utf-8", out.into_bytes())
}

/// A meeting as an event; none while it has no day.
fn meeting_event(visit: &Visit, w: &W, row: ListedMeeting) -> Option<Event> {
    let own = row.meeting;
    let day = own.held_on?;
    let begins = match own.minute {
        Some(minute) => {
            let part = |n: u16| i8::try_from(n).unwrap_or_default();
            Begins::At(visit.zone.at(day, part(minute / 60), part(minute % 60)))
        }
        None => Begins::On(day, day),
    };
    Some(Event {
        id: own.id.to_string(),
        version: own.version,
        stamped_from: own.created_at,
        begins,
        title: own.title.or(row.matter_title).unwrap_or_else(|| w.t("calendar-meeting")),
        location: w.list(&[&row.place_name, own.venue.as_deref().unwrap_or_default()]),
        about: w.token(own.state),
        href: visit.address(&format!("/meetings/{}", own.id)),
        cancelled: matches!(own.state, MeetingState::Cancelled | MeetingState::Postponed)
            || (own.state == MeetingState::FailedNotice && own.opened_at.is_none()),
    })
}

/// One meeting, to be put into one's own calendar. The event has the same id as in the calendar of its place, so that a calendar that has
/// both shows it once, and a new day moves it.
async fn one_meeting(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let id = MeetingId::parse(&id).ok_or(Error::Hidden)?;
    let (row, path) = visit
        .read(move |tx| {
            let meeting = tx.get(id)?;
            let line = place::line(tx, meeting.place)?;
            let matter_title = meeting::matters_of(tx, id)?.into_iter().find_map(|matter| matter.title);
            let place_name = line.first().map(|place| place.name.clone()).unwrap_or_default();
            let path: Vec<PlaceId> = line.iter().map(|place| place.id).collect();
            Ok((ListedMeeting { meeting, place_name, matter_title }, path))
        })
        .await?;
    // A meeting of which nobody was told has no day that holds.
    let told = row.meeting.state != MeetingState::Draft && row.meeting.held_on.is_some();
    visit.may(&path, if told { Visibility::Public } else { Visibility::Draft })?;
    let w = visit.w();
    let events: Vec<Event> = meeting_event(&visit, &w, row).into_iter().collect();
    let name = events.first().map_or_else(|| w.t("calendar-meeting"), |event| event.title.clone());
    Ok(calendar(&visit, &name, &events))
}

/// Meetings of a place and what lies below it: those to come, and those that were.
async fn meetings(visit: Visit, Path(code): Path<String>) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let code = PlaceCode::parse(&code).ok_or(Error::Hidden)?;
    let today = visit.today;
    let (name, rows) = visit
        .read(move |tx| {
            let own = place::by_code(tx, code, today)?;
            let within = Within::of(&place::line(tx, own.id)?);
            let mut rows = meeting::list(tx, within, When::ToCome(today), None, EVENTS_MAX)?;
            rows.extend(meeting::list(tx, within, When::Past(today), None, EVENTS_MAX)?);
            Ok((own.name, published(rows)))
        })
        .await?;
    let w = visit.w();
    let events: Vec<Event> = rows.into_iter().filter_map(|row| meeting_event(&visit, &w, row)).collect();
    Ok(calendar(&visit, &w.t1("calendar-meetings", "place", name), &events))
}

/// The turns of a roster from today on.
async fn turns(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let id = RosterId::parse(&id).ok_or(Error::Hidden)?;
    let today = visit.today;
    let (one, own, path, slots) = visit
        .read(move |tx| {
            let one = tx.get(id)?;
            let own = crate::manage::roster::Ground::load(tx, one.site)?;
            let path: Vec<PlaceId> = place::path(tx, one.place)?;
            let taken = roster::taken_of(tx, id, today)?;
            let slots: Vec<_> = roster::slots(tx, id, today, EVENTS_MAX)?
                .into_iter()
                .map(|slot| {
                    let taken = taken.iter().filter(|one| one.sign_up.slot == slot.id).count();
                    (slot, taken)
                })
                .collect();
            Ok((one, own, path, slots))
        })
        .await?;
    visit.may(&path, Visibility::Public)?;
    let w = visit.w();
    let events: Vec<Event> = slots
        .into_iter()
        .map(|(slot, taken)| {
            let missing = i64::from(slot.people).saturating_sub(i64::try_from(taken).unwrap_or(i64::MAX)).max(0);
            Event {
                id: slot.id.to_string(),
                version: slot.version,
                // Taking a turn changes its text but not its version, so the stamp also moves each day.
                stamped_from: visit.zone.start(today),
                begins: Begins::On(slot.from, slot.until),
                title: slot.task,
                location: own.spot.clone(),
                about: w.t2("calendar-turn", "n", i64::from(slot.people), "missing", missing),
                href: visit.address(&format!("/rosters/{id}")),
                cancelled: slot.state == SlotState::CalledOff,
            }
        })
        .collect();
    Ok(calendar(&visit, &one.title, &events))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_line_is_broken_between_characters_and_a_text_has_no_marks_of_its_own() {
        let mut out = String::new();
        line(&mut out, "SUMMARY", &text(&"修路，排水;a,b\\c\n".repeat(9)));
        assert!(out.ends_with("\r\n"));
        let lines: Vec<&str> = out.trim_end().split("\r\n").collect();
        assert!(lines.len() > 1 && lines.iter().all(|line| line.len() <= LINE_BYTES_MAX), "{lines:?}");
        assert!(lines.iter().skip(1).all(|line| line.starts_with(' ')));
        let joined: String = lines.iter().enumerate().map(|(n, line)| if n == 0 { line } else { &line[1..] }).collect();
        assert_eq!(joined, format!("SUMMARY:{}", "修路，排水\\;a\\,b\\\\c\\n".repeat(9)));
    }
}
