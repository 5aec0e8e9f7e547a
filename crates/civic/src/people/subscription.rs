//! The schedule of the weekly message that a household can subscribe to (`docs/reference/work-lists.md`).

use crate::time::{CountyTimeZone, Day, Timestamp};

const FRIDAY_WEEKDAY_NUMBER: i8 = 5;

/// Returns the first Friday after `today`. All households share the same send day, so unsubscribing and resubscribing
/// cannot trigger a second message.
pub fn next_weekly_message_day(today: Day) -> Day {
    today.plus_days(i32::from((FRIDAY_WEEKDAY_NUMBER - today.weekday() - 1).rem_euclid(7)) + 1)
}

/// Whether weekly messages are sent at `now`: 9:00 to 18:00 on Friday, and on the weekend for any backlog.
pub fn is_weekly_message_sending_time(now: Timestamp, zone: &CountyTimeZone) -> bool {
    zone.local_day_of(now).weekday() >= FRIDAY_WEEKDAY_NUMBER && (9..18).contains(&zone.hour_minute(now).0)
}
