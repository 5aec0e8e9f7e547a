//! Faults that only a county's operator can mend, and the rule for trusting the clock.

use crate::str_enum;
use crate::time::Day;

/// A server may be off from the Spring Festival to the Lantern Festival.
const CLOCK_JUMP_DAYS_MAX: i32 = 15;
const DAY_MS: u64 = 86_400_000;

str_enum! {
    pub enum OperatedPart = "operated-part" {
        Clock = "clock",
        /// The account with a carrier or a gateway.
        Messages = "messages",
        Wechat = "wechat",
        /// A finding of the health check, which alone clears it.
        Health = "health",
    }
}

impl OperatedPart {
    /// The check under which the list of health shows this part's faults.
    pub fn find_check(self) -> Option<crate::health::Check> {
        match self {
            Self::Clock => Some(crate::health::Check::Clock),
            Self::Messages => Some(crate::health::Check::Carrier),
            Self::Wechat => Some(crate::health::Check::Wechat),
            Self::Health => None,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperatingFault {
    pub part: OperatedPart,
    /// The one template that is refused, or the check that fails. Otherwise empty.
    pub template: String,
    /// It holds no number, message or secret.
    pub problem: String,
    pub since: Day,
}

pub fn is_clock_jump(trusted: Day, today: Day) -> bool {
    !(-CLOCK_JUMP_DAYS_MAX..=CLOCK_JUMP_DAYS_MAX).contains(&trusted.days_until(today))
}

/// How far a process knows that time has come, without the wall clock. A signed day can never be taken back, so this
/// bounds the days that it signs unless a witness tells the time. `steady_ms` is always a monotonic time.
#[derive(Clone, Copy, Debug, Default)]
pub struct ElapsedDays {
    /// A day that had begun at that monotonic time.
    anchor: Option<(Day, u64)>,
    /// Since when the wall clock has been further on.
    doubted_since_ms: Option<u64>,
}

impl ElapsedDays {
    /// Returns `today`, or the earlier day that lies one beyond the time that has passed. `first_open` is the first day
    /// that is not signed.
    pub fn bound_today(&mut self, first_open: Day, today: Day, steady_ms: u64) -> Day {
        let days_since = |ms: u64| i32::try_from(steady_ms.saturating_sub(ms) / DAY_MS).unwrap_or(i32::MAX);
        let bound_from = |(day, ms): (Day, u64)| day.plus_days(days_since(ms).saturating_add(1));

        // The gate lets no larger jump through unconfirmed. And a witness or the operator may have signed further.
        let begun = first_open.max(today.plus_days(-CLOCK_JUMP_DAYS_MAX));
        let anchor = self.anchor.filter(|anchor| bound_from(*anchor) >= begun).unwrap_or((begun, steady_ms));
        self.anchor = Some(anchor);
        if today <= bound_from(anchor) {
            self.doubted_since_ms = None;
            return today;
        }

        // Nothing measures the time during which the machine was off. A date that nobody corrects for so long is true.
        if days_since(*self.doubted_since_ms.get_or_insert(steady_ms)) >= CLOCK_JUMP_DAYS_MAX {
            *self = Self { anchor: Some((today, steady_ms)), doubted_since_ms: None };
            return today;
        }
        bound_from(anchor)
    }
}

/// The body that runs the site, and answers for personal data there.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Operator {
    pub name: String,
    pub contact: String,
}
