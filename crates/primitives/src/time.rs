//! Timestamps (milliseconds UTC) and calendar dates in the county's time zone, with the legal rules for counting days.
//!
//! A period of *n* days starts on the day after the event and ends at 24:00 of its *n*-th day (Civil Code art. 201,
//! 203). With "*n* days' notice", the act may take place on day *n* + 1 after the notice at the earliest.

use std::fmt;

const HOUR_MS: i64 = 3_600_000;
const DAY_MS: i64 = 24 * HOUR_MS;
/// China's UTC offset. Timestamps are rounded to midnight in China, because a UTC date next to a local date would
/// reveal whether something happened before or after 8:00.
const CHINA_OFFSET_MS: i64 = 8 * HOUR_MS;

/// An instant: milliseconds since 1970-01-01 UTC.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timestamp(i64);

impl Timestamp {
    pub const fn from_millis(millis: i64) -> Self {
        Self(millis)
    }
    /// Milliseconds since 1970-01-01 UTC.
    pub const fn millis(self) -> i64 {
        self.0
    }
    /// The instant `millis` later (or earlier, when negative).
    pub const fn plus_millis(self, millis: i64) -> Self {
        Self(self.0.saturating_add(millis))
    }
    /// Formats as RFC 3339: `2026-04-12T01:30:00.000Z`.
    pub fn to_rfc3339(self) -> String {
        let at = jiff::Timestamp::from_millisecond(self.0).unwrap_or(jiff::Timestamp::UNIX_EPOCH);
        format!("{at:.3}")
    }
    /// Rounds down to a multiple of `span_ms`, counted from midnight in China. `span_ms` must be above zero.
    pub const fn floor_to_multiple(self, span_ms: i64) -> Self {
        self.plus_millis(-self.0.saturating_add(CHINA_OFFSET_MS).rem_euclid(span_ms))
    }
    /// Rounds down to the hour, so that a stored time cannot be correlated with another.
    pub const fn floor_to_hour(self) -> Self {
        self.floor_to_multiple(HOUR_MS)
    }
    /// Rounds down to the day in China, so that a stored time cannot be correlated with another.
    pub const fn floor_to_day(self) -> Self {
        self.floor_to_multiple(DAY_MS)
    }
    /// Days since 1970-01-01 in China.
    pub const fn days_since_epoch_in_china(self) -> i64 {
        self.0.saturating_add(CHINA_OFFSET_MS).div_euclid(DAY_MS)
    }
    pub const fn plus_seconds(self, seconds: i64) -> Self {
        self.plus_millis(seconds.saturating_mul(1000))
    }
}

/// A calendar date in the county's time zone, as used for legal deadlines. Stored and logged as `YYYY-MM-DD`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Day(jiff::civil::Date);

/// The supported date range. A date outside it is taken for a typing error.
const EARLIEST_DAY: Day = Day(jiff::civil::date(1900, 1, 1));
const LATEST_DAY: Day = Day(jiff::civil::date(2199, 12, 31));

impl serde::Serialize for Day {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> serde::Deserialize<'de> for Day {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Self::parse(&String::deserialize(deserializer)?).ok_or_else(|| serde::de::Error::custom("expected a day"))
    }
}

impl Day {
    /// The day, or `None` when there is no such date or the year is outside 1900..=2199.
    pub fn new(year: i16, month: i8, day: i8) -> Option<Self> {
        jiff::civil::Date::new(year, month, day).ok().map(Self).filter(|d| (EARLIEST_DAY..=LATEST_DAY).contains(d))
    }
    /// Reads `2026-04-12`, also with full-width digits, `/` or `.` between the parts, or `2026年4月12日`.
    pub fn parse(text: &str) -> Option<Self> {
        // Every stored day is read here, and is already in the plain form.
        let is_plain = text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'-');
        let text: std::borrow::Cow<'_, str> = if is_plain {
            text.into()
        } else {
            crate::text::to_half_width(text.trim()).replace(['/', '.', '年', '月'], "-").replace('日', "").into()
        };
        let mut parts = text.split('-').map(str::trim);
        let (year, month, day) = (parts.next()?, parts.next()?, parts.next()?);
        if parts.next().is_some() || year.len() != 4 {
            return None;
        }
        Self::new(year.parse().ok()?, month.parse().ok()?, day.parse().ok()?)
    }
    pub fn year(self) -> i16 {
        self.0.year()
    }
    /// The month, 1 to 12.
    pub fn month(self) -> i8 {
        self.0.month()
    }
    /// The day of the month, 1 to 31.
    pub fn day(self) -> i8 {
        self.0.day()
    }
    /// The day of the week, 1 for Monday to 7 for Sunday.
    pub fn weekday(self) -> i8 {
        self.0.weekday().to_monday_one_offset()
    }
    /// Adds `days`, which may be negative. Clamps to the supported range, so that a stored day can always be parsed
    /// again.
    pub fn plus_days(self, days: i32) -> Self {
        let end = if days < 0 { EARLIEST_DAY } else { LATEST_DAY };
        let span = jiff::Span::new().try_days(days).ok();
        span.and_then(|span| self.0.checked_add(span).ok())
            .map_or(end, |date| Self(date).clamp(EARLIEST_DAY, LATEST_DAY))
    }
    /// Days from `self` to `other`; negative when `other` is earlier.
    pub fn days_until(self, other: Self) -> i32 {
        self.0.until(other.0).map_or(0, |span| span.get_days())
    }
    /// Adds `years`; 29 February becomes 28 February. Clamps to the supported range.
    pub fn plus_years(self, years: i16) -> Self {
        let end = if years < 0 { EARLIEST_DAY } else { LATEST_DAY };
        let span = jiff::Span::new().try_years(years).ok();
        span.and_then(|span| self.0.checked_add(span).ok())
            .map_or(end, |date| Self(date).clamp(EARLIEST_DAY, LATEST_DAY))
    }
    /// Adds `months`, using the last day of a shorter month. Clamps to the supported range.
    pub fn plus_months(self, months: u16) -> Self {
        let span = jiff::Span::new().try_months(i32::from(months)).ok();
        span.and_then(|span| self.0.checked_add(span).ok())
            .map_or(LATEST_DAY, |date| Self(date).clamp(EARLIEST_DAY, LATEST_DAY))
    }
    /// The last day of a period of `days` days that begins after the event on `self`.
    pub fn period_end(self, days: u16) -> Self {
        self.plus_days(i32::from(days))
    }
    /// The earliest day for an act that requires `days` days of notice, if notice is given on `self`.
    pub fn earliest_day_after_notice(self, days: u16) -> Self {
        self.plus_days(i32::from(days)).plus_days(1)
    }
}

impl fmt::Display for Day {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:04}-{:02}-{:02}", self.0.year(), self.0.month(), self.0.day())
    }
}
impl fmt::Debug for Day {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// The county's time zone, which converts timestamps to calendar dates.
#[derive(Clone, Debug)]
pub struct CountyTimeZone(jiff::tz::TimeZone);

impl CountyTimeZone {
    /// The zone of that IANA name, for instance `Asia/Shanghai`.
    pub fn from_name(name: &str) -> Option<Self> {
        jiff::tz::TimeZone::get(name).ok().map(Self)
    }
    /// China Standard Time, a fixed eight hours east.
    pub fn china() -> Self {
        Self(jiff::tz::TimeZone::fixed(jiff::tz::offset(8)))
    }
    /// The local calendar date of the timestamp `at`.
    pub fn local_day_of(&self, at: Timestamp) -> Day {
        Day(self.to_local(at).date())
    }
    /// The local hour and minute of the timestamp `at`.
    pub fn hour_minute(&self, at: Timestamp) -> (i8, i8) {
        let local = self.to_local(at);
        (local.hour(), local.minute())
    }
    /// The first instant of `day` (0:00).
    pub fn start_of_day(&self, day: Day) -> Timestamp {
        self.instant_at(day, 0, 0)
    }
    /// The instant at which `day` is over (24:00, the first instant of the next day).
    pub fn end_of_day(&self, day: Day) -> Timestamp {
        self.start_of_day(day.plus_days(1))
    }
    /// The instant of `hour:minute` on `day`.
    pub fn instant_at(&self, day: Day, hour: i8, minute: i8) -> Timestamp {
        let time = day.0.at(hour.clamp(0, 23), minute.clamp(0, 59), 0, 0);
        Timestamp(self.0.to_ambiguous_timestamp(time).compatible().map_or(0, |t| t.as_millisecond()))
    }
    fn to_local(&self, at: Timestamp) -> jiff::civil::DateTime {
        let at = jiff::Timestamp::from_millisecond(at.0).unwrap_or(jiff::Timestamp::UNIX_EPOCH);
        self.0.to_datetime(at)
    }
}

/// Returns the first and the last day of the quarter that contains `day`.
pub fn quarter_bounds(day: Day) -> (Day, Day) {
    let first_month = day.month() - (day.month() - 1) % 3;
    let first = Day::new(day.year(), first_month, 1).unwrap_or(day);
    let next = first.plus_days(93);
    let end = Day::new(next.year(), next.month(), 1).map_or(next, |after| after.plus_days(-1));
    (first, end)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }

    #[test]
    fn a_period_starts_on_the_day_after_the_event_and_ends_at_the_end_of_its_last_day() {
        assert_eq!(day("2026-04-13").period_end(15), day("2026-04-28"));
        let zone = CountyTimeZone::china();
        assert_eq!(zone.end_of_day(day("2026-04-28")), zone.start_of_day(day("2026-04-29")));
    }

    #[test]
    fn ten_days_before_means_the_eleventh_day_after_the_notice() {
        assert_eq!(day("2026-04-01").earliest_day_after_notice(10), day("2026-04-12"));
    }

    #[test]
    fn a_day_in_the_county_begins_eight_hours_before_the_day_in_utc() {
        let zone = CountyTimeZone::from_name("Asia/Shanghai").unwrap();
        let at = zone.instant_at(day("2026-01-01"), 0, 30);
        assert_eq!(at.millis(), 1_767_198_600_000);
        assert_eq!(zone.local_day_of(at), day("2026-01-01"));
        assert_eq!(zone.hour_minute(at), (0, 30));
    }

    #[test]
    fn a_day_stays_at_the_ends_of_the_calendar_and_can_be_read_again() {
        let (first, last) = (day("1900-01-01"), day("2199-12-31"));
        assert_eq!(last.period_end(15), last);
        assert_eq!(first.plus_days(-1), first);
        assert_eq!(last.plus_years(18), last);
        for days in [i32::MIN, -8_000_000, 8_000_000, i32::MAX] {
            assert_eq!(day("2026-04-05").plus_days(days), if days < 0 { first } else { last }, "{days}");
        }
    }

    #[test]
    fn days_are_read_as_people_write_them() {
        for text in ["2026-4-5", "2026/04/05", "２０２６－４－５", "2026年4月5日", " 2026.4.5 "] {
            assert_eq!(Day::parse(text), Some(day("2026-04-05")), "{text}");
        }
        for text in ["", "2026-02-30", "26-4-5", "2026-13-01", "0001-01-01", "2026-4-5-6", "明天"] {
            assert_eq!(Day::parse(text), None, "{text}");
        }
    }
}
