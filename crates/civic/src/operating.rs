//! Faults that only a county's operator can mend, and the rule for trusting the clock.

use crate::str_enum;
use crate::time::Day;

/// A server may be off over the Spring Festival.
const CLOCK_JUMP_DAYS_MAX: i32 = 7;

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

/// The body that runs the site, and answers for personal data there.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Operator {
    pub name: String,
    pub contact: String,
}
