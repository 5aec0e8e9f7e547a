//! A danger is an urgent resident's report (need) or facility fault, with a deadline counted in hours. The staff on
//! duty get an SMS about it. See `docs/reference/routing.md`.

use crate::decide::convocation::write_rule_audit_field;
use crate::id::{DangerId, MatterId, OrganisationId, PlaceId};
use crate::intake::complaint::GovernmentLevel;
use crate::intake::need::Need;
use crate::intake::referral::{HandlingParty, TicketId};
use crate::lifecycle::matter::Category;
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::rules::{RuleRef, ValueWithRuleRef};
use crate::text::parse_optional_multiline_text;
use crate::time::Timestamp;
use crate::wait::never_waits;
use crate::{refusals, str_enum};
use uuid::Uuid;

/// The number of hours allowed for answering a danger report if no `danger` rule is in force. No law sets it.
pub const DEFAULT_DANGER_DEADLINE_HOURS: u16 = 2;
/// The longest deadline for answering a danger report that a rule may set, in hours.
pub const DANGER_DEADLINE_HOURS_MAX: u16 = 72;
/// How many messages one phone gets in 24 hours before it is throttled.
pub const DAILY_ALERTS_PER_PHONE_MAX: i64 = 10;
/// After this many messages in 24 hours in one county, every phone gets at most one an hour.
pub const DAILY_ALERTS_PER_COUNTY_MAX: i64 = 500;
/// The pause before a failed alert's first repeat. It doubles with each failure, up to `REPEAT_PAUSE_SECONDS_MAX`.
const FIRST_REPEAT_PAUSE_SECONDS: i64 = 10;
const REPEAT_PAUSE_SECONDS_MAX: i64 = 15 * 60;
const MILLIS_PER_MINUTE: i64 = 60_000;

str_enum! {
    pub enum HazardKind = "hazard" {
        /// A fallen or live wire.
        Wire = "wire",
        /// Gas or fire.
        Fire = "fire",
        /// A flood or a burst main.
        Water = "water",
        /// A collapsing wall, house or slope.
        Collapse = "collapse",
        /// A dangerous road or bridge.
        Road = "road",
        /// Anything else.
        Other = "other",
    }
    pub enum DangerState = "danger-state" {
        /// The danger has not been removed. An answer stops its deadline, but leaves it open.
        Open = "open",
        /// The danger was removed, or its report was withdrawn or made a private case.
        Ended = "ended",
        /// Staff found no danger, so the report continues as an ordinary need or fault.
        Lowered = "lowered",
    }
    /// Delivery status of the SMS to one body.
    pub enum AlertState = "alert-state" {
        /// Not sent yet.
        Waiting = "waiting",
        /// Accepted by the SMS gateway. Whether it was read is unknown.
        Sent = "sent",
        /// Not delivered. A later alert repeats it while the danger is unanswered.
        Failed = "failed",
        /// The carrier may have it, but never reported its delivery.
        NotKnown = "not_known",
        /// No SMS gateway is configured, so the message was written to a file.
        NoGateway = "no_gateway",
        /// The body has no duty phone.
        NoPhone = "no_phone",
        /// The danger ended before the message was sent.
        Dropped = "dropped",
    }
}

impl HazardKind {
    /// The routing-table category that selects the responsible office.
    pub const fn routing_category(self) -> Category {
        match self {
            Self::Wire => Category::Light,
            Self::Water => Category::Water,
            Self::Road => Category::Road,
            Self::Fire | Self::Collapse | Self::Other => Category::Safety,
        }
    }
}

/// How far the need or fault behind a danger has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TicketProgress {
    Unanswered,
    Answered,
    /// Repaired, dismissed, withdrawn or made a private case.
    Settled,
}

/// The deadline and escalation state of a dangerous need or fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Danger {
    pub id: DangerId,
    pub subject: TicketId,
    pub place: PlaceId,
    pub hazard: HazardKind,
    pub state: DangerState,
    /// When the deadline started to run, rounded to the minute.
    pub begun: Timestamp,
    pub due: Timestamp,
    /// The rule that set the deadline; `None` if `DEFAULT_DANGER_DEADLINE_HOURS` applied.
    pub rule: Option<RuleRef>,
    /// The responsible office; `None` means the committee.
    pub organisation: Option<OrganisationId>,
    /// The highest level to which the danger has been escalated.
    pub rung: GovernmentLevel,
    /// The time of the next escalation; `None` once it has reached the county or ended.
    pub climbs: Option<Timestamp>,
    /// When the deadline stopped. In an open danger, the time of the answer.
    pub ended: Option<Timestamp>,
    /// The body that decided that this was not a danger. It stays if the raiser marks the danger again.
    pub lowered_by: Option<HandlingParty>,
    pub version: i64,
}

refusals! {
    /// Why a need or fault cannot be marked or unmarked as a danger.
    #[derive(Copy)]
    pub enum DangerRefusal {
        /// The need or fault is answered or withdrawn.
        Closed => Conflict("refusal-referral-closed"),
        /// The need or fault is already an open danger.
        Already => Conflict("refusal-danger-already"),
        /// The need or fault is not an open danger.
        NotOpen => Conflict("refusal-danger-not-open"),
        MarkedAgain => Conflict("refusal-danger-marked-again"),
    }
}

impl Danger {
    /// Creates an open danger whose deadline starts at `now`. `hours` is the deadline rule in force, if there is one.
    pub fn new(
        id: DangerId,
        subject: TicketId,
        place: PlaceId,
        hazard: HazardKind,
        hours: Option<ValueWithRuleRef<u16>>,
        now: Timestamp,
    ) -> Self {
        let begun = now.floor_to_multiple(MILLIS_PER_MINUTE);
        let due = begun
            .plus_seconds(3600 * i64::from(hours.as_ref().map_or(DEFAULT_DANGER_DEADLINE_HOURS, |ruled| ruled.value)));
        Self {
            id,
            subject,
            place,
            hazard,
            state: DangerState::Open,
            begun,
            due,
            rule: hours.map(|ruled| ruled.rule),
            organisation: None,
            rung: GovernmentLevel::Village,
            climbs: Some(due),
            ended: None,
            lowered_by: None,
            version: 1,
        }
    }

    pub fn is_open(&self) -> bool {
        self.state == DangerState::Open
    }

    /// Whole minutes until the deadline; negative once it has passed.
    pub fn minutes_left(&self, now: Timestamp) -> i64 {
        self.due.millis().saturating_sub(now.floor_to_multiple(MILLIS_PER_MINUTE).millis()) / MILLIS_PER_MINUTE
    }

    /// Whether an undelivered alert is still tried: until the answer, or until a day after the county's turn came.
    pub fn needs_alert(&self, now: Timestamp) -> bool {
        self.ended.is_none() && now < self.next_deadline(self.due).plus_seconds(86_400)
    }

    /// Returns `now` plus the time that was originally allowed for an answer.
    fn next_deadline(&self, now: Timestamp) -> Timestamp {
        now.floor_to_multiple(MILLIS_PER_MINUTE).plus_millis(self.due.millis().saturating_sub(self.begun.millis()))
    }

    /// Updates the danger after its need or fault changed. `office` is the responsible office. The deadline restarts if the
    /// resident reports that the problem is not fixed.
    pub fn sync_with_ticket(&self, progress: TicketProgress, office: Option<OrganisationId>, now: Timestamp) -> Self {
        match (self.state, progress, self.ended) {
            (DangerState::Open, TicketProgress::Settled, _) => self.end_with_state(DangerState::Ended, now),
            (DangerState::Open, TicketProgress::Answered, None) => self.end_with_state(DangerState::Open, now),
            (DangerState::Open, TicketProgress::Answered, Some(_))
            | (DangerState::Open, TicketProgress::Unanswered, None) => Self { organisation: office, ..self.clone() },
            (DangerState::Open | DangerState::Ended, TicketProgress::Unanswered, _) => Self {
                state: DangerState::Open,
                begun: now.floor_to_multiple(MILLIS_PER_MINUTE),
                due: self.next_deadline(now),
                organisation: office,
                rung: GovernmentLevel::Village,
                climbs: Some(self.next_deadline(now)),
                ended: None,
                ..self.clone()
            },
            (DangerState::Ended | DangerState::Lowered, ..) => self.clone(),
        }
    }

    /// The danger of a complaint or a dispute alerts only the desk that may read it. No office gets it, and it never climbs.
    pub fn confine_to(&self, desk: GovernmentLevel) -> Self {
        Self { organisation: None, rung: desk, climbs: None, ..self.clone() }
    }

    /// Follows a private need to its desk, and ends with its answer. Sorting a public danger as a dispute also ends it.
    pub fn sync_with_private_need(&self, need: &Need, now: Timestamp) -> Self {
        let stays = need.is_complaint() || *self == self.confine_to(need.desk);
        if self.is_open() && need.is_open() && stays {
            self.confine_to(need.desk)
        } else {
            self.sync_with_ticket(TicketProgress::Settled, None, now)
        }
    }

    fn end_with_state(&self, state: DangerState, now: Timestamp) -> Self {
        Self { state, climbs: None, ended: Some(now.floor_to_multiple(MILLIS_PER_MINUTE)), ..self.clone() }
    }

    pub fn find_lowering_body(&self) -> Option<HandlingParty> {
        self.lowered_by.filter(|_| self.state == DangerState::Lowered)
    }

    /// Once the raiser has contradicted a body, only a level above it decides. Nobody stands above the county.
    pub fn check_may_be_lowered_by(&self, by: HandlingParty) -> Result<(), DangerRefusal> {
        if !self.is_open() {
            return Err(DangerRefusal::NotOpen);
        }

        let level_of = |party: HandlingParty| party.government_level().unwrap_or(GovernmentLevel::Village);
        let is_above = |earlier| level_of(by) > level_of(earlier) || level_of(by) == GovernmentLevel::County;
        if self.lowered_by.is_none_or(is_above) { Ok(()) } else { Err(DangerRefusal::MarkedAgain) }
    }

    /// Records that the body `by` decided that this is not a danger.
    pub fn mark_not_dangerous(&self, by: HandlingParty, now: Timestamp) -> Result<Self, DangerRefusal> {
        self.check_may_be_lowered_by(by)?;
        Ok(Self { lowered_by: Some(by), ..self.end_with_state(DangerState::Lowered, now) })
    }

    /// Records an escalation to the level `rung`. The township gets the same number of hours before the county is
    /// alerted.
    pub fn escalate(&self, rung: GovernmentLevel, now: Timestamp) -> Self {
        Self { rung, climbs: (rung != GovernmentLevel::County).then(|| self.next_deadline(now)), ..self.clone() }
    }
}

/// When a body is alerted again, after so many of its alerts about one danger have failed.
pub fn schedule_alert_repeat(failures: i64, now: Timestamp) -> Timestamp {
    now.plus_seconds((FIRST_REPEAT_PAUSE_SECONDS << (failures - 1).clamp(0, 10)).min(REPEAT_PAUSE_SECONDS_MAX))
}

/// What can be stored of a text that a form would refuse: its beginning, without unprintable characters.
pub fn salvage_text(typed: &str, chars_max: usize) -> String {
    let is_printable = |c: &char| parse_optional_multiline_text(&format!("a{c}"), usize::MAX).is_ok();
    let mut kept: String = typed.trim().chars().filter(is_printable).take(chars_max).collect();

    // Normalising can lengthen a text.
    while parse_optional_multiline_text(&kept, chars_max).is_err() && kept.pop().is_some() {}
    kept
}

/// Counts of the alert messages queued in the last 24 hours, for throttling.
#[derive(Clone, Copy, Debug, Default)]
pub struct RecentAlertCounts {
    pub to_phone: i64,
    pub in_county: i64,
    /// When the latest message to the phone was queued.
    pub last: Option<Timestamp>,
}

impl RecentAlertCounts {
    /// When the phone's throttling ends; `None` if a message may be sent at once. Alerts held back meanwhile are
    /// combined into one message, never dropped.
    pub fn throttled_until(self, now: Timestamp) -> Option<Timestamp> {
        let minutes = match (self.in_county >= DAILY_ALERTS_PER_COUNTY_MAX, self.to_phone >= DAILY_ALERTS_PER_PHONE_MAX)
        {
            (true, _) => 60,
            (false, true) => 15,
            (false, false) => return None,
        };
        self.last.map(|last| last.plus_millis(minutes * MILLIS_PER_MINUTE)).filter(|end| now < *end)
    }
}

/// The alert messages of the last 24 hours, as they bear on a phone's next one.
#[derive(Clone, Copy, Debug, Default)]
pub struct AlertTraffic {
    pub all: RecentAlertCounts,
    /// Without the messages that only repeated an alert.
    pub first_alerts: RecentAlertCounts,
    /// How many to this phone a carrier has taken.
    pub accepted: i64,
}

impl AlertTraffic {
    /// When the phone's next message may leave; `None` means at once. Repeats never delay a first alert, and leave it
    /// half of the carrier's `daily_limit` for one number.
    pub fn held_until(self, has_first_alert: bool, daily_limit: Option<i64>, now: Timestamp) -> Option<Timestamp> {
        if has_first_alert {
            self.first_alerts.throttled_until(now)
        } else if daily_limit.is_some_and(|limit| self.accepted >= limit / 2) {
            Some(now.plus_seconds(REPEAT_PAUSE_SECONDS_MAX))
        } else {
            self.all.throttled_until(now)
        }
    }
}

// A danger has no pending task of its own; that belongs to the need or fault. Pending tasks are counted in days, so
// the worker polls `climbs` (the next escalation time) directly.
never_waits!(Danger);

impl Auditable for Danger {
    const NOUN: EntityKind = EntityKind::Danger;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_text_digest("subject", &self.subject.uuid().to_string());
        sheet.write_id("place", self.place);
        sheet.write_enum("hazard", self.hazard);
        sheet.write_enum("state", self.state);
        sheet.write_timestamp("begun", self.begun);
        sheet.write_timestamp("due", self.due);
        write_rule_audit_field(sheet, "rule", self.rule.as_ref());
        sheet.write_optional_id("organisation", self.organisation);
        sheet.write_enum("rung", self.rung);
        sheet.write_optional_timestamp("climbs", self.climbs);
        sheet.write_optional_timestamp("ended", self.ended);
        sheet.write_optional_enum("lowered_desk", self.lowered_by.and_then(HandlingParty::government_level));
        sheet.write_optional_id("lowered_organisation", self.lowered_by.and_then(HandlingParty::organisation));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn minute(n: i64) -> Timestamp {
        Timestamp::from_millis(n * MILLIS_PER_MINUTE)
    }

    #[test]
    fn a_phone_that_is_alerted_every_minute_gets_about_a_hundred_messages_a_day() {
        let mut traffic = RecentAlertCounts::default();
        for now in (0..24 * 60).map(minute) {
            match traffic.throttled_until(now) {
                Some(end) => assert!(end <= now.plus_seconds(15 * 60)),
                None => traffic = RecentAlertCounts { to_phone: traffic.to_phone + 1, in_county: 0, last: Some(now) },
            }
        }
        assert_eq!(traffic.to_phone, 105);
    }

    #[test]
    fn repeats_neither_delay_a_new_danger_nor_use_up_the_carriers_limit() {
        let all = RecentAlertCounts { to_phone: 30, in_county: 30, last: Some(minute(0)) };
        let first_alerts = RecentAlertCounts { to_phone: 1, in_county: 1, ..all };
        let traffic = AlertTraffic { all, first_alerts, accepted: 25 };

        assert_eq!(traffic.held_until(true, Some(50), minute(1)), None);
        assert_eq!(traffic.held_until(false, None, minute(1)), Some(minute(15)));
        assert_eq!(traffic.held_until(false, Some(50), minute(20)), Some(minute(35)));
        assert_eq!(AlertTraffic { accepted: 24, ..traffic }.held_until(false, Some(50), minute(20)), None);
    }

    #[test]
    fn a_flood_elsewhere_does_not_hold_the_first_message_to_a_phone() {
        let quiet = RecentAlertCounts { in_county: DAILY_ALERTS_PER_COUNTY_MAX, ..RecentAlertCounts::default() };
        assert_eq!(quiet.throttled_until(minute(1)), None);
        let once = RecentAlertCounts { to_phone: 1, last: Some(minute(0)), ..quiet };
        assert_eq!((once.throttled_until(minute(59)), once.throttled_until(minute(60))), (Some(minute(60)), None));
        assert_eq!(
            RecentAlertCounts { in_county: DAILY_ALERTS_PER_COUNTY_MAX - 1, ..once }.throttled_until(minute(1)),
            None
        );
    }
}
