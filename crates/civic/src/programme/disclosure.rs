//! Disclosure of a village's affairs: what was decided, came in and was spent in a period, hung out for everybody in its time
//! (R-D-1 to R-D-4).
//!
//! The worker opens a sheet on the first day after a period, the committee writes it and hangs it out as an announcement, so that people
//! can ask about it. What is owed and not there is seen by everybody.

use super::announcement::Announcement;
use crate::decide::convocation::rule_word;
use crate::id::{AnnouncementId, DisclosureId, MatterId, PlaceId};
use crate::public::{Listing, Public};
use crate::record::{Noun, Recorded, Sheet};
use crate::refusals;
use crate::rules::{RuleRef, Ruled};
use crate::time::{Day, Timestamp};
use crate::tokens;
use crate::wait::{Wait, Waits, WorkKind};
use uuid::Uuid;

/// How many months back sheets are opened that nobody opened in time, because the program did not run.
pub const BACK_MONTHS: u16 = 12;

tokens! {
    /// What is disclosed.
    pub enum DisclosureKind = "disclosure" {
        /// Affairs of the village: decisions, works, what became of what people asked for.
        General = "general",
        /// Money, for a time in which any moved.
        Finance = "finance",
    }
    /// Where a sheet stands. Whether it is late is computed from the day, never stored.
    pub enum DisclosureState = "disclosure-state" {
        /// It is owed.
        Owed = "owed",
        /// It was hung out.
        Disclosed = "disclosed",
    }
}

/// The affairs of one village in one period.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Disclosure {
    pub id: DisclosureId,
    pub village: PlaceId,
    /// What is disclosed.
    pub kind: DisclosureKind,
    /// The period that it tells of.
    pub period: Period,
    /// The rule that asks for it.
    pub rule: RuleRef,
    pub state: DisclosureState,
    /// The announcement by which it was hung out.
    pub announcement: Option<AnnouncementId>,
    pub disclosed: Option<Day>,
    /// It hangs to the end of this day at least.
    pub hangs_until: Option<Day>,
    /// The rule that says for how long.
    pub posting_rule: Option<RuleRef>,
    pub opened_at: Timestamp,
    pub version: i64,
}

/// Months that are over, and the last day on which their sheet is in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Period {
    /// The first day.
    pub from: Day,
    /// The last day.
    pub until: Day,
    /// The last day on which its sheet is in time: the law says "at least once in so many months", so it is the last day of the next
    /// period.
    pub due: Day,
}

impl Period {
    /// Whether a day lies in it.
    pub fn has(self, day: Day) -> bool {
        (self.from..=self.until).contains(&day)
    }
}

/// The periods of `months` each that are over on `today` and ended on `since` or later, the oldest first; never further back than
/// [`BACK_MONTHS`]. They are counted from January: three months are a quarter.
pub fn ended(months: u16, since: Day, today: Day) -> Vec<Period> {
    let months = months.clamp(1, BACK_MONTHS);
    let begun = |day: Day| {
        let into = (i32::from(day.year()) * 12 + i32::from(day.month()) - 1).rem_euclid(i32::from(months));
        let first = day.plus(1 - i32::from(day.day()));
        // The first of a month, so many months earlier.
        (0..into).fold(first, |first, _| {
            let before = first.plus(-1);
            before.plus(1 - i32::from(before.day()))
        })
    };
    let mut next = begun(today);
    let mut periods = Vec::new();
    for _ in 0..BACK_MONTHS / months {
        let until = next.plus(-1);
        if until < since {
            break;
        }
        let from = begun(until);
        periods.push(Period { from, until, due: next.plus_months(months).plus(-1) });
        next = from;
    }
    periods.reverse();
    periods
}

refusals! {
    /// Why a sheet is not hung out, or not taken down.
    #[derive(Copy)]
    pub enum DisclosureRefusal {
        /// It hangs already.
        Disclosed { on: Day } => Conflict("refusal-disclosure-disclosed").values(day = on),
        /// It would come down too early.
        /// `until`: it hangs to the end of this day at least.
        TooShort { until: Day } => Invalid("refusal-disclosure-too-short").field("until").values(until),
        /// It cannot be ended before its time: a wrong one is corrected.
        Hangs { until: Day } => Conflict("refusal-disclosure-hangs").values(until),
    }
}

/// Opens the sheet of a period that is over.
pub fn open(
    id: DisclosureId,
    village: PlaceId,
    kind: DisclosureKind,
    period: Period,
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
    /// Hangs it out as that announcement. `days` are the full days for which the law lets it hang. A late one is taken too; that it was
    /// late is seen.
    pub fn disclose(&self, by: &Announcement, days: Ruled<u16>) -> Result<Self, DisclosureRefusal> {
        if let Some(on) = self.disclosed {
            return Err(DisclosureRefusal::Disclosed { on });
        }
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

    /// Refuses an announcement that would no longer hang to the end of the last day that the law asks for. `last` is the last full day on
    /// which it would.
    pub fn hangs_to(&self, last: Day) -> Result<(), DisclosureRefusal> {
        match self.hangs_until {
            Some(until) if last < until => Err(DisclosureRefusal::Hangs { until }),
            _ => Ok(()),
        }
    }

    /// Whether its last day is over and it does not hang on `today`.
    pub fn late(&self, today: Day) -> bool {
        self.state == DisclosureState::Owed && self.period.due < today
    }
    /// Whether it was hung out after its last day.
    pub fn came_late(&self) -> bool {
        self.disclosed.is_some_and(|on| on > self.period.due)
    }
}

impl Waits for Disclosure {
    type Known = ();
    fn waits(&self, (): &()) -> Vec<Wait> {
        let kind = match self.kind {
            DisclosureKind::General => WorkKind::DiscloseGeneral,
            DisclosureKind::Finance => WorkKind::DiscloseFinance,
        };
        Wait::duty(kind, self.village)
            .by(self.period.due)
            .since(self.period.until)
            .when(self.state == DisclosureState::Owed)
    }
}

impl Public for Disclosure {
    const LISTED: bool = false;
    /// The search finds its announcement.
    fn public(&self) -> Option<Listing> {
        Some(Listing::ON_RECORD)
    }
}

impl Recorded for Disclosure {
    const NOUN: Noun = Noun::Disclosure;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut Sheet<'_>) {
        sheet.id("village", self.village);
        sheet.token("kind", self.kind);
        sheet.day("from", self.period.from);
        sheet.day("until", self.period.until);
        sheet.day("due", self.period.due);
        rule_word(sheet, "rule", Some(&self.rule));
        sheet.token("state", self.state);
        sheet.id_or_none("announcement", self.announcement);
        sheet.day_or_none("disclosed", self.disclosed);
        sheet.day_or_none("hangs_until", self.hangs_until);
        rule_word(sheet, "posting_rule", self.posting_rule.as_ref());
        sheet.at("opened_at", self.opened_at);
    }
}

#[cfg(test)]
mod tests {
    use super::super::announcement::tests::{announced, day, now};
    use super::*;
    use crate::rules::{NATIONAL_2026, Pack, Rules};
    use crate::states;
    use crate::token::Token;

    fn rules() -> Rules {
        Rules::new(vec![Pack::parse(NATIONAL_2026).unwrap()], Vec::new()).unwrap()
    }
    fn owed() -> Disclosure {
        let (rules, village) = (rules(), announced().place);
        let force = rules.on(&[village], day("2026-04-01"));
        let asked = force.disclosure().unwrap();
        let period = ended(asked.value.general_months, day("2026-01-01"), day("2026-04-01"))[0];
        open(DisclosureId::from(Uuid::from_u128(7)), village, DisclosureKind::General, period, asked.rule, now())
    }
    fn hung(until: &str) -> Result<Disclosure, DisclosureRefusal> {
        let rules = rules();
        let days = rules.on(&[announced().place], day("2026-04-12")).posting().unwrap();
        owed().disclose(&Announcement { until: day(until), ..announced() }, days)
    }
    fn said(months: u16, since: &str, today: &str) -> Vec<String> {
        let periods = ended(months, day(since), day(today));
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
        assert_eq!(one.hangs_to(day("2026-04-26")), Err(DisclosureRefusal::Hangs { until: day("2026-04-27") }));
        assert_eq!(one.hangs_to(day("2026-04-27")), Ok(()));
        assert_eq!(owed().hangs_to(day("2026-04-01")), Ok(()));
    }

    #[test]
    fn a_late_sheet_is_taken_and_stays_late() {
        let late = Disclosure { period: Period { due: day("2026-04-11"), ..owed().period }, ..owed() };
        assert!(late.late(day("2026-04-12")) && !late.late(day("2026-04-11")));
        let days = rules().on(&[], day("2026-04-12")).posting().unwrap();
        let one = late.disclose(&Announcement { until: day("2026-05-01"), ..announced() }, days.clone()).unwrap();
        assert!(one.came_late() && !one.late(day("2026-04-12")) && !hung("2026-05-01").unwrap().came_late());
        let again = one.disclose(&Announcement { until: day("2026-05-01"), ..announced() }, days);
        assert_eq!(again, Err(DisclosureRefusal::Disclosed { on: day("2026-04-12") }));
    }

    #[test]
    fn the_diagram_draws_what_a_disclosure_can_do() {
        let at = |state| match state {
            DisclosureState::Owed => owed(),
            DisclosureState::Disclosed => hung("2026-05-01").unwrap(),
        };
        let days = rules().on(&[], day("2026-04-12")).posting().unwrap();
        let by = Announcement { until: day("2026-05-01"), ..announced() };
        let steps = states::steps(DisclosureState::ALL, &[&|s| at(s).disclose(&by, days.clone()).map(|one| one.state)]);
        let page = include_str!("../../../../docs/states/disclosure.md");
        states::same(page, 0, DisclosureState::ALL, &[DisclosureState::Owed], steps);
    }
}
