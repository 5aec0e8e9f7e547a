//! Disclosures: a village's periodic public report of decisions, income and spending (R-D-1 to R-D-4).
//!
//! The background worker creates an empty disclosure on the first day after each period. The committee writes it and
//! posts it as an announcement, so that people can ask about it. Everybody can see which disclosures are missing.

use super::announcement::Announcement;
use crate::decide::convocation::write_rule_audit_field;
use crate::id::{AnnouncementId, DisclosureId, MatterId, PlaceId};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusals;
use crate::rules::{RuleRef, ValueWithRuleRef};
use crate::steps::Steps;
use crate::str_enum;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskKind, Waits};
use uuid::Uuid;

/// After downtime, the background worker creates missed disclosures up to this many months back.
pub const BACKFILL_MONTHS_MAX: u16 = 12;

str_enum! {
    pub enum DisclosureKind = "disclosure" {
        /// General affairs: decisions, works and the outcomes of residents' requests.
        General = "general",
        /// Finances, for a period that had income or spending.
        Finance = "finance",
    }
    /// The state of a disclosure. There is no "late" state, because lateness is computed from the date.
    pub enum DisclosureState = "disclosure-state" {
        /// Not yet posted.
        Owed = "owed",
        /// Posted.
        Disclosed = "disclosed",
    }
}

/// A village's public report for one period.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Disclosure {
    pub id: DisclosureId,
    pub village: PlaceId,
    pub kind: DisclosureKind,
    pub period: ReportingPeriod,
    /// The rule that requires the disclosure.
    pub rule: RuleRef,
    pub state: DisclosureState,
    /// The announcement that posted the disclosure.
    pub announcement: Option<AnnouncementId>,
    pub disclosed: Option<Day>,
    /// The disclosure must stay posted until the end of this day.
    pub hangs_until: Option<Day>,
    /// The rule that sets the posting duration.
    pub posting_rule: Option<RuleRef>,
    pub opened_at: Timestamp,
    pub version: i64,
}

/// A completed reporting period and its deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReportingPeriod {
    pub from: Day,
    pub until: Day,
    /// The deadline. The law says "at least once in so many months", so it is the last day of the next period.
    pub due: Day,
}

impl ReportingPeriod {
    pub fn contains(self, day: Day) -> bool {
        (self.from..=self.until).contains(&day)
    }
}

/// Lists the completed periods of `months` months that ended on `since` or later, oldest first and at most
/// `BACKFILL_MONTHS_MAX` back. Periods are aligned to January, so three months make a quarter.
pub fn list_ended_periods(months: u16, since: Day, today: Day) -> Vec<ReportingPeriod> {
    let months = months.clamp(1, BACKFILL_MONTHS_MAX);
    let begun = |day: Day| {
        let into = (i32::from(day.year()) * 12 + i32::from(day.month()) - 1).rem_euclid(i32::from(months));
        let first = day.plus_days(1 - i32::from(day.day()));
        // Step back `into` months, to the first day of the period.
        (0..into).fold(first, |first, _| {
            let before = first.plus_days(-1);
            before.plus_days(1 - i32::from(before.day()))
        })
    };
    let mut next = begun(today);
    let mut periods = Vec::new();
    for _ in 0..BACKFILL_MONTHS_MAX / months {
        let until = next.plus_days(-1);
        if until < since {
            break;
        }
        let from = begun(until);
        periods.push(ReportingPeriod { from, until, due: next.plus_months(months).plus_days(-1) });
        next = from;
    }
    periods.reverse();
    periods
}

refusals! {
    #[derive(Copy)]
    pub enum DisclosureRefusal {
        /// The disclosure is already posted.
        Disclosed { on: Day } => Conflict("refusal-disclosure-disclosed").values(day = on),
        /// The announcement would end too early. It must stay posted through `until`.
        TooShort { until: Day } => Invalid("refusal-disclosure-too-short").field("until").values(until),
        /// A disclosure cannot be taken down early. A wrong one is corrected instead.
        Hangs { until: Day } => Conflict("refusal-disclosure-hangs").values(until),
    }
}

crate::steps! {
    DisclosureStep for Disclosure(disclosure) -> DisclosureRefusal;
    Post(Post): if disclosure.state != DisclosureState::Owed => Disclosed { on: disclosure.disclosed.unwrap_or(disclosure.period.due) };
}

/// Creates the outstanding disclosure for a completed period.
pub fn create_outstanding_disclosure(
    id: DisclosureId,
    village: PlaceId,
    kind: DisclosureKind,
    period: ReportingPeriod,
    rule: RuleRef,
    now: Timestamp,
) -> Disclosure {
    Disclosure {
        id,
        village,
        kind,
        period,
        rule,
        state: DisclosureState::Owed,
        announcement: None,
        disclosed: None,
        hangs_until: None,
        posting_rule: None,
        opened_at: now,
        version: 1,
    }
}

impl Disclosure {
    /// Marks the disclosure as posted through the announcement `by`. `days` is the legal minimum number of full days
    /// that it must stay posted. A late disclosure is accepted and shown as late.
    pub fn publish_as_announcement(
        &self,
        by: &Announcement,
        days: ValueWithRuleRef<u16>,
    ) -> Result<Self, DisclosureRefusal> {
        self.check_step(DisclosureStep::Post)?;
        let until = by.published.period_end(days.value);
        if by.until < until {
            return Err(DisclosureRefusal::TooShort { until });
        }
        Ok(Self {
            state: DisclosureState::Disclosed,
            announcement: Some(by.id),
            disclosed: Some(by.published),
            hangs_until: Some(until),
            posting_rule: Some(days.rule),
            ..self.clone()
        })
    }

    /// Residents must have the whole period to read corrected details.
    pub fn post_again(&self, days: ValueWithRuleRef<u16>, today: Day) -> Self {
        Self {
            hangs_until: self.hangs_until.max(Some(today.period_end(days.value))),
            posting_rule: Some(days.rule),
            ..self.clone()
        }
    }

    /// Checks that an announcement whose last full day is `last` stays posted as long as the law requires.
    pub fn check_minimum_display_period(&self, last: Day) -> Result<(), DisclosureRefusal> {
        match self.hangs_until {
            Some(until) if last < until => Err(DisclosureRefusal::Hangs { until }),
            _ => Ok(()),
        }
    }

    /// Whether the deadline has passed without a posting.
    pub fn is_overdue(&self, today: Day) -> bool {
        self.state == DisclosureState::Owed && self.period.due < today
    }
    /// Whether the disclosure was posted after its deadline.
    pub fn was_posted_late(&self) -> bool {
        self.disclosed.is_some_and(|on| on > self.period.due)
    }
}

impl Waits for Disclosure {
    /// Whether a month that it covers is unchecked. Closing and checking that month are tasks of their own.
    type Known = bool;
    fn waits(&self, awaits_month: &bool) -> Vec<PendingTask> {
        let kind = match self.kind {
            DisclosureKind::General => PendingTaskKind::DiscloseGeneral,
            DisclosureKind::Finance => PendingTaskKind::DiscloseFinance,
        };
        PendingTask::new_staff_task(kind, self.village)
            .with_due_day(self.period.due)
            .with_pending_since_day(self.period.until)
            .into_vec_if(self.allows(DisclosureStep::Post) && !awaits_month)
    }
}

impl Public for Disclosure {
    const LISTED: bool = false;
    /// A disclosure is not indexed for search, because search finds its announcement instead.
    fn public(&self) -> Option<SearchListing> {
        Some(SearchListing::UNINDEXED)
    }
}

impl Auditable for Disclosure {
    const NOUN: EntityKind = EntityKind::Disclosure;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("village", self.village);
        sheet.write_enum("kind", self.kind);
        sheet.write_day("from", self.period.from);
        sheet.write_day("until", self.period.until);
        sheet.write_day("due", self.period.due);
        write_rule_audit_field(sheet, "rule", Some(&self.rule));
        sheet.write_enum("state", self.state);
        sheet.write_optional_id("announcement", self.announcement);
        sheet.write_optional_day("disclosed", self.disclosed);
        sheet.write_optional_day("hangs_until", self.hangs_until);
        write_rule_audit_field(sheet, "posting_rule", self.posting_rule.as_ref());
        sheet.write_timestamp("opened_at", self.opened_at);
    }
}

#[cfg(test)]
mod tests {
    use super::super::announcement::tests::{announced, day, now};
    use super::*;
    use crate::rules::{NATIONAL_2026_TOML, Pack, Rules};
    use crate::states;
    use crate::token::StrEnum;

    fn rules() -> Rules {
        Rules::new(vec![Pack::parse(NATIONAL_2026_TOML).unwrap()], Vec::new()).unwrap()
    }
    fn owed() -> Disclosure {
        let (rules, village) = (rules(), announced().place);
        let force = rules.rules_in_force_at(&[village], day("2026-04-01"));
        let asked = force.disclosure_intervals().unwrap();
        let period = list_ended_periods(asked.value.general_months, day("2026-01-01"), day("2026-04-01"))[0];
        create_outstanding_disclosure(
            DisclosureId::from(Uuid::from_u128(7)),
            village,
            DisclosureKind::General,
            period,
            asked.rule,
            now(),
        )
    }
    fn hung(until: &str) -> Result<Disclosure, DisclosureRefusal> {
        let rules = rules();
        let days = rules.rules_in_force_at(&[announced().place], day("2026-04-12")).decision_posting_days().unwrap();
        owed().publish_as_announcement(&Announcement { until: day(until), ..announced() }, days)
    }
    fn said(months: u16, since: &str, today: &str) -> Vec<String> {
        let periods = list_ended_periods(months, day(since), day(today));
        periods.iter().map(|one| format!("{} {} {}", one.from, one.until, one.due)).collect()
    }

    #[test]
    fn a_quarter_is_owed_from_the_day_after_it_to_the_end_of_the_next() {
        assert_eq!(said(3, "2026-01-10", "2026-03-31"), [""; 0]);
        assert_eq!(said(3, "2026-01-10", "2026-04-01"), ["2026-01-01 2026-03-31 2026-06-30"]);
        assert_eq!(said(3, "2026-04-01", "2026-06-30"), [""; 0], "the county was not here before April");
        assert_eq!(said(3, "2026-03-31", "2026-06-30"), ["2026-01-01 2026-03-31 2026-06-30"]);
        assert_eq!(
            said(3, "2026-01-10", "2027-01-01"),
            [
                "2026-01-01 2026-03-31 2026-06-30",
                "2026-04-01 2026-06-30 2026-09-30",
                "2026-07-01 2026-09-30 2026-12-31",
                "2026-10-01 2026-12-31 2027-03-31"
            ]
        );
    }

    #[test]
    fn a_month_is_owed_by_the_end_of_the_next_and_none_is_older_than_a_year() {
        assert_eq!(said(1, "2028-01-31", "2028-02-29"), ["2028-01-01 2028-01-31 2028-02-29"]);
        let months = said(1, "2020-01-01", "2027-01-15");
        assert_eq!((months.len(), months[0].as_str()), (12, "2026-01-01 2026-01-31 2026-02-28"));
        assert_eq!(said(0, "2026-12-01", "2027-01-01").len(), 1, "a rule of no months is one of a month");
    }

    #[test]
    fn a_sheet_hangs_fifteen_full_days_and_nobody_takes_it_down_before() {
        assert_eq!(hung("2026-04-26").unwrap_err(), DisclosureRefusal::TooShort { until: day("2026-04-27") });
        let one = hung("2026-04-27").unwrap();
        assert_eq!(
            one.check_minimum_display_period(day("2026-04-26")),
            Err(DisclosureRefusal::Hangs { until: day("2026-04-27") })
        );
        assert_eq!(one.check_minimum_display_period(day("2026-04-27")), Ok(()));
        assert_eq!(owed().check_minimum_display_period(day("2026-04-01")), Ok(()));
    }

    #[test]
    fn a_late_sheet_is_taken_and_stays_late() {
        let late = Disclosure { period: ReportingPeriod { due: day("2026-04-11"), ..owed().period }, ..owed() };
        assert!(late.is_overdue(day("2026-04-12")) && !late.is_overdue(day("2026-04-11")));
        let days = rules().rules_in_force_at(&[], day("2026-04-12")).decision_posting_days().unwrap();
        let one = late
            .publish_as_announcement(&Announcement { until: day("2026-05-01"), ..announced() }, days.clone())
            .unwrap();
        assert!(
            one.was_posted_late()
                && !one.is_overdue(day("2026-04-12"))
                && !hung("2026-05-01").unwrap().was_posted_late()
        );
        let again = one.publish_as_announcement(&Announcement { until: day("2026-05-01"), ..announced() }, days);
        assert_eq!(again, Err(DisclosureRefusal::Disclosed { on: day("2026-04-12") }));
    }

    #[test]
    fn the_diagram_draws_what_a_disclosure_can_do() {
        let at = |state| match state {
            DisclosureState::Owed => owed(),
            DisclosureState::Disclosed => hung("2026-05-01").unwrap(),
        };
        let days = rules().rules_in_force_at(&[], day("2026-04-12")).decision_posting_days().unwrap();
        let by = Announcement { until: day("2026-05-01"), ..announced() };
        let steps = states::collect_transitions(
            DisclosureState::ALL,
            &[&|s| at(s).publish_as_announcement(&by, days.clone()).map(|one| one.state)],
        );
        let page = include_str!("../../../../docs/reference/postings.md");
        states::assert_matches_diagram(page, "disclosure", DisclosureState::ALL, &[DisclosureState::Owed], steps);
    }
}
