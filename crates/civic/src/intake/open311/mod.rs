//! Open311 GeoReport v2: service requests that come from a partner's system, and needs and faults that go to one.
//!
//! The format: `docs/formats/open311.md`. The reasons: `docs/reference/routing.md`.

pub mod inbound;
pub mod locate;
pub mod outbound;
pub mod partner;

use crate::lifecycle::matter::Category;
use crate::refusal::TextFieldError;
use crate::time::{CountyTimeZone, Day, Timestamp};
use crate::token::StrEnum;
use crate::{refusals, text};

/// The longest description that the specification allows, in characters.
pub const REQUEST_DESCRIPTION_CHARS_MAX: usize = 4000;
/// Maximum length of an id, token or service code from another system, in characters.
pub const EXTERNAL_ID_CHARS_MAX: usize = 100;
const MILLIS_PER_DAY: i64 = 86_400_000;
/// The longest date range of a query that the Open311 specification allows.
const QUERY_SPAN_MAX_MS: i64 = 90 * MILLIS_PER_DAY;

refusals! {
    /// Why an API call is refused. Field names are the specification's parameters.
    pub enum Open311Refusal {
        /// The key is missing, wrong or revoked.
        Key => Forbidden("refusal-open311-key").field("api_key"),
        /// There is no such service.
        Code => Hidden("refusal-open311-code").field("service_code"),
        /// The request has no point, address or place.
        NoLocation => Invalid("refusal-open311-no-location").field("address_string"),
        /// Latitude or longitude is missing or out of range.
        Point => Invalid("refusal-open311-point").field("lat"),
        /// No village or hamlet was found.
        Place => Invalid("refusal-open311-place").field("attribute[place]"),
        /// A date is not in the W3C format.
        Date => Invalid("refusal-open311-date").field("start_date, end_date"),
        /// The dates are in the wrong order or more than 90 days apart.
        Span => Invalid("refusal-open311-span").field("start_date, end_date"),
        /// The status is unknown.
        Status => Invalid("refusal-open311-status").field("status"),
        /// The query names too many ids.
        TooManyIds => Invalid("refusal-open311-too-many-ids").field("service_request_id"),
        /// The service request accepts no more updates.
        NoMoreUpdates => Conflict("refusal-open311-no-more-updates").field("service_request_id"),
    } wraps {
        /// A text is missing or invalid.
        Text(TextFieldError),
    }
}

/// The categories offered as Open311 services. `Affairs` (the committee's own work) is excluded, because a complaint
/// must not reach the people that it is about.
pub fn list_service_categories() -> impl Iterator<Item = Category> {
    Category::ALL.iter().copied().filter(|one| *one != Category::Affairs)
}

/// The service under which a matter with these categories is listed.
pub fn choose_service_category(categories: &[Category]) -> Category {
    list_service_categories().find(|one| categories.contains(one)).unwrap_or(Category::Other)
}

/// The status of a request in another system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RemoteStatus {
    Open,
    /// The request was resolved; `closed` in the Open311 specification.
    Closed,
    Fixed,
    /// The office declined to act on the request.
    Declined,
    /// The other system ended the request without an answer, because another body is responsible or it is a duplicate.
    Returned,
}

impl RemoteStatus {
    /// Parses the specification's two statuses and FixMyStreet's additional ones, ignoring case.
    pub fn parse(word: &str) -> Option<Self> {
        Some(match word.trim().to_ascii_lowercase().replace(' ', "_").as_str() {
            "open" | "reopen" | "investigating" | "in_progress" | "planned" | "action_scheduled" | "for_triage" => {
                Self::Open
            }
            "closed" => Self::Closed,
            "fixed" => Self::Fixed,
            "no_further_action" => Self::Declined,
            "not_councils_responsibility" | "duplicate" | "internal_referral" | "cancelled" => Self::Returned,
            _ => return None,
        })
    }
}

/// Formats a timestamp in the W3C format, in whole seconds: `2026-04-12T01:30:00Z`.
pub fn format_w3c_time(at: Timestamp) -> String {
    format!("{:.0}", jiff::Timestamp::from_millisecond(at.millis()).unwrap_or(jiff::Timestamp::UNIX_EPOCH))
}

/// Parses a W3C timestamp. The plus of an offset may arrive as a space, because clients forget to escape it.
pub fn parse_w3c_time(typed: &str) -> Option<Timestamp> {
    let at: jiff::Timestamp = typed.trim().replace(' ', "+").parse().ok()?;
    // Reject years outside this range, because they would not sort correctly among stored dates.
    Some(Timestamp::from_millis(at.as_millisecond())).filter(|at| (0..7_000_000_000_000).contains(&at.millis()))
}

/// The time range of a query, inclusive at both ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QueryWindow {
    pub start: Timestamp,
    pub end: Timestamp,
}

impl QueryWindow {
    /// Parses `start_date` and `end_date`. A missing one defaults to 90 days from the other, or from `now`. A date
    /// without a time covers the whole day.
    pub fn parse(start: &str, end: &str, now: Timestamp, zone: &CountyTimeZone) -> Result<Self, Open311Refusal> {
        let read = |typed: &str, of_day: &dyn Fn(Day) -> Timestamp| match typed.trim() {
            "" => Ok(None),
            typed => {
                parse_w3c_time(typed).or_else(|| Day::parse(typed).map(of_day)).map(Some).ok_or(Open311Refusal::Date)
            }
        };
        let (start, end) =
            (read(start, &|day| zone.start_of_day(day))?, read(end, &|day| zone.end_of_day(day).plus_millis(-1))?);
        let end = end.unwrap_or_else(|| start.map_or(now, |start| start.plus_millis(QUERY_SPAN_MAX_MS)));
        let start = start.unwrap_or_else(|| end.plus_millis(-QUERY_SPAN_MAX_MS));
        if !(0..=QUERY_SPAN_MAX_MS).contains(&end.millis().saturating_sub(start.millis())) {
            return Err(Open311Refusal::Span);
        }
        // Responses give whole seconds, so include all of the last second.
        Ok(Self { start, end: end.floor_to_multiple(1000).plus_millis(999) })
    }
}

/// Makes another system's text pass form validation: removes unprintable characters and truncates it to `max`
/// characters.
pub fn sanitise_text(raw: &str, max: usize) -> String {
    let printable = |c: &char| text::parse_multiline_text(&format!("a{c}a"), 9).is_ok();
    let kept: String = raw.trim().chars().take(REQUEST_DESCRIPTION_CHARS_MAX).filter(printable).collect();
    let kept = text::parse_multiline_text(&kept, usize::MAX).unwrap_or_default();
    if kept.chars().count() <= max { kept } else { kept.chars().take(max.saturating_sub(1)).chain(['…']).collect() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_two_dates_of_the_specification_are_one_instant() {
        let at = parse_w3c_time("1994-11-05T08:15:30-05:00").unwrap();
        assert_eq!(format_w3c_time(at.plus_millis(999)), "1994-11-05T13:15:30Z");
        assert_eq!(parse_w3c_time("1994-11-05T21:15:30 08:00"), Some(at));
        assert_eq!((parse_w3c_time("1994-11-05T13:15:30"), parse_w3c_time("9999-01-01T00:00:00Z")), (None, None));
    }

    #[test]
    fn a_window_spans_ninety_days_at_most() {
        let now = parse_w3c_time("2026-04-12T00:00:00Z").unwrap();
        let window = |start, end| {
            QueryWindow::parse(start, end, now, &CountyTimeZone::china())
                .map(|one| [one.start, one.end].map(format_w3c_time))
        };
        assert_eq!(window("", "").unwrap(), ["2026-01-12T00:00:00Z", "2026-04-12T00:00:00Z"]);
        assert_eq!(window("2026-04-01", "2026-04-01").unwrap(), ["2026-03-31T16:00:00Z", "2026-04-01T15:59:59Z"]);
        assert!(window("2026-01-12T00:00:00Z", "2026-04-12T00:00:00Z").is_ok());
        assert_eq!(window("2026-01-12T00:00:00Z", "2026-04-12T00:00:01Z"), Err(Open311Refusal::Span));
        assert_eq!(window("2026-04-02", "2026-04-01"), Err(Open311Refusal::Span));
        assert_eq!(window("yesterday", ""), Err(Open311Refusal::Date));
    }

    #[test]
    fn a_foreign_text_is_made_to_fit() {
        assert_eq!(sanitise_text(" 修\u{0}好\u{202e}了\r\n谢谢 ", 9), "修好了\n谢谢");
        assert_eq!(sanitise_text("一二三四", 3), "一二…");
    }
}
