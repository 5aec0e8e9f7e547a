//! The distribution of one year's proceeds, from the agency's result to the township's filing.

use super::SharingRefusal;
use super::holding::Holding;
use super::payout::{LineState, PayoutLine};
use super::plan::{Plan, PlanTerms, YearResult};
use civic::decide::resolution::{PaymentVerdict, Resolution};
use civic::ground::{Basis, Ground, Grounded, InForce};
use civic::id::{BillId, CashbookId, DistributionId, MatterId, PlaceId, ResolutionId};
use civic::money::sum_amounts;
use civic::people::standing::StaffRole;
use civic::rules::DecisionBody;
use civic::steps::Steps;
use civic::time::Day;
use civic::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};

civic::str_enum! {
    pub enum DistributionState = "distribution-state" {
        Draft = "draft",
        /// The supervision committee has checked the plan.
        Checked = "checked",
        Shown = "shown",
        /// The members agreed, and the money is set apart.
        Resolved = "resolved",
        Filed = "filed",
        Paying = "paying",
        /// Every line is paid.
        Closed = "closed",
        Withdrawn = "withdrawn",
    }
}
use DistributionState as State;

/// No rule gives a figure. After these days a step is late, and the level above sees it.
const STEP_DAYS: u16 = 15;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Distribution {
    pub id: DistributionId,
    pub cashbook: CashbookId,
    pub village: PlaceId,
    pub matter: MatterId,
    pub year: i64,
    pub state: State,
    pub moved_on: Day,
    pub result: Option<YearResult>,
    pub plan: Option<Plan>,
    /// One value, because they change a batch at a time. A line's number is its position from 1.
    pub lines: Vec<PayoutLine>,
    /// The day it was shown, and the first day on which it may be decided.
    pub shown: Option<(Day, Day)>,
    pub resolution: Option<ResolutionId>,
    pub filed_on: Option<Day>,
    pub bill: Option<BillId>,
    /// Why it was sent back or withdrawn.
    pub reason: Option<String>,
    pub version: i64,
    pub ground: Ground,
}

impl Distribution {
    pub const fn new(
        id: DistributionId,
        book: &civic::cash::cashbook::Cashbook,
        matter: MatterId,
        year: i64,
        today: Day,
    ) -> Self {
        Self {
            id,
            cashbook: book.id,
            village: book.village,
            matter,
            year,
            state: State::Draft,
            moved_on: today,
            result: None,
            plan: None,
            lines: Vec::new(),
            shown: None,
            resolution: None,
            filed_on: None,
            bill: None,
            reason: None,
            version: 1,
            ground: Ground::Holds,
        }
    }

    pub const fn is_public(&self) -> bool {
        self.shown.is_some()
    }

    pub const fn is_undecided(&self) -> bool {
        matches!(self.state, State::Draft | State::Checked | State::Shown)
    }

    fn move_to(self, state: State, step: DistributionStep, today: Day) -> Result<Self, SharingRefusal> {
        self.check_step(step)?;
        Ok(Self { state, moved_on: today, ..self })
    }

    /// A changed figure needs a new check, and its own days on show.
    fn restart(self, today: Day) -> Result<Self, SharingRefusal> {
        Ok(Self { shown: None, reason: None, ..self.move_to(State::Draft, DistributionStep::Result, today)? })
    }

    pub fn record_result(self, result: YearResult, today: Day) -> Result<Self, SharingRefusal> {
        Ok(Self { result: Some(result), plan: None, lines: Vec::new(), ..self.restart(today)? })
    }

    /// `holdings` are those of the key day. `percent` is the least reserve of the county's rule.
    pub fn record_plan(
        self,
        terms: PlanTerms,
        holdings: Vec<Holding>,
        percent: u16,
        today: Day,
    ) -> Result<Self, SharingRefusal> {
        if terms.reserve_rate < 100 * i64::from(percent) {
            return Err(SharingRefusal::LowReserve { percent });
        }
        let (plan, lines) = Plan::compute(&self.result.ok_or(SharingRefusal::NoResult)?, terms, holdings)?;
        if self.is_undecided() && self.reason.is_none() && self.plan.as_ref() == Some(&plan) && self.lines == lines {
            return Ok(self);
        }
        Ok(Self { plan: Some(plan), lines, ..self.restart(today)? })
    }

    pub fn awaits_check(&self) -> bool {
        self.state == State::Draft && self.plan.is_some() && self.reason.is_none()
    }

    /// With a reason, the plan goes back to the board.
    pub fn record_check(self, reason: Option<String>, today: Day) -> Result<Self, SharingRefusal> {
        let moved =
            self.move_to(if reason.is_some() { State::Draft } else { State::Checked }, DistributionStep::Check, today)?;
        Ok(Self { reason, ..moved })
    }

    pub fn show(self, days: u16, today: Day) -> Result<Self, SharingRefusal> {
        Ok(Self {
            shown: Some((today, today.plus_days(days.into()))),
            ..self.move_to(State::Shown, DistributionStep::Show, today)?
        })
    }

    pub fn check_may_decide(&self, body: DecisionBody, day: Day) -> Result<&Plan, SharingRefusal> {
        let (plan, (_, first)) = self.plan.as_ref().zip(self.shown).ok_or(SharingRefusal::NotShown)?;
        if body != DecisionBody::CollectiveAssembly
            && (body != DecisionBody::CollectiveReps || plan.terms.charter.is_none())
        {
            return Err(SharingRefusal::Body);
        }
        if day < first { Err(SharingRefusal::TooEarly { day: first }) } else { Ok(plan) }
    }

    /// The caller has checked the resolution's words.
    /// `members` could vote at the meeting. Fewer than there are holdings cannot be all of them.
    pub fn adopt(
        self,
        resolution: &InForce<'_, Resolution>,
        (body, members): (DecisionBody, i64),
        holdings: i64,
        today: Day,
    ) -> Result<Self, SharingRefusal> {
        let plan = self.check_may_decide(body, resolution.resolved_on)?;

        if let Some(other) = resolution
            .sum
            .filter(|sum| ![plan.total, plan.terms.amount, sum_amounts([plan.total, plan.reserve])].contains(sum))
        {
            return Err(SharingRefusal::OtherSum { sum: plan.total, other });
        }
        if body == DecisionBody::CollectiveAssembly && members < holdings {
            return Err(SharingRefusal::FewMembers { members, holdings });
        }
        Ok(Self { resolution: Some(resolution.id), ..self.move_to(State::Resolved, DistributionStep::Adopt, today)? })
    }

    pub fn file(self, today: Day) -> Result<Self, SharingRefusal> {
        Ok(Self { filed_on: Some(today), ..self.move_to(State::Filed, DistributionStep::File, today)? })
    }

    /// A batch that came back whole has paid nobody.
    pub fn is_decided_and_unpaid(&self) -> bool {
        matches!(self.state, State::Resolved | State::Filed | State::Paying)
            && self.lines.iter().all(PayoutLine::is_open)
    }

    pub fn withdraw(self, reason: String, role: StaffRole, today: Day) -> Result<Self, SharingRefusal> {
        let step = if role == StaffRole::Township { DistributionStep::Annul } else { DistributionStep::Withdraw };
        Ok(Self { reason: Some(reason), ..self.move_to(State::Withdrawn, step, today)? })
    }
}

impl Grounded for Distribution {
    fn rests_on(&self) -> Basis {
        Basis { resolution: self.resolution, project: None }
    }

    fn ground(&self) -> Ground {
        self.ground
    }
}

impl Distribution {
    /// After an overturn, only a dividend that has begun can go on, and only once the township says so.
    pub fn check_may_pay(&self, verdict: Option<PaymentVerdict>) -> Result<(), SharingRefusal> {
        match verdict {
            _ if self.state == State::Withdrawn => Err(SharingRefusal::NoResolution),
            _ if self.ground.holds() => Ok(()),
            _ if self.is_decided_and_unpaid() => Err(SharingRefusal::NoResolution),
            Some(PaymentVerdict::Pay) => Ok(()),
            _ => Err(SharingRefusal::AwaitsRuling),
        }
    }
}

civic::steps! {
    DistributionStep for Distribution(dividend) -> SharingRefusal;
    // The board cannot take back what the members decided, and nobody can once money has left.
    Annul(TakeBill): if !dividend.is_decided_and_unpaid() => State { state: dividend.state };
    Result(TakeBill) | Withdraw(KeepCash): if !dividend.is_undecided() => State { state: dividend.state };
    Plan(KeepCash) needs Result: if dividend.result.is_none() => NoResult;
    Check(CheckAccount): if !dividend.awaits_check() => State { state: dividend.state };
    Show(KeepCash): if dividend.state != State::Checked => State { state: dividend.state };
    Adopt(KeepCash): if dividend.state != State::Shown => State { state: dividend.state };
    File(TakeBill): if dividend.state != State::Resolved || !dividend.ground.holds() => State { state: dividend.state };
    Bill(KeepCash): if dividend.state != State::Filed || !dividend.ground.holds() => State { state: dividend.state };
    Send(KeepCash): if !dividend.lines.iter().any(PayoutLine::is_open) => State { state: dividend.state };
    Answer(KeepCash) | Dispute(TakeBill): if !matches!(dividend.state, State::Paying | State::Closed) => State { state: dividend.state };
    NameHeir(TakeBill) needs Send:
        if dividend.filed_on.is_none() || !matches!(dividend.state, State::Filed | State::Paying) => State { state: dividend.state };
}

impl Waits for Distribution {
    /// Whether an unpaid line can pass to an heir.
    type Known = bool;

    fn waits(&self, has_heir: &bool) -> Vec<PendingTask> {
        let is_overturned = !self.ground.holds() && self.is_decided_and_unpaid();
        let next = self.find_first_allowed([
            (DistributionStep::Check, PendingTaskKind::DistributionCheck),
            (DistributionStep::Plan, PendingTaskKind::DistributionPlan),
            (DistributionStep::Adopt, PendingTaskKind::DistributionPlan),
            (DistributionStep::Result, PendingTaskKind::DistributionResult),
            (DistributionStep::File, PendingTaskKind::DistributionFile),
            (DistributionStep::Bill, PendingTaskKind::DistributionPay),
            (DistributionStep::Answer, PendingTaskKind::DistributionPay),
        ]);
        let kind = match next {
            _ if is_overturned => PendingTaskKind::DistributionDispute,
            Some(kind) if self.state != State::Closed => kind,
            _ => return Vec::new(),
        };

        let has_open_lines = kind == PendingTaskKind::DistributionPay && self.lines.iter().any(PayoutLine::is_open);
        let amount = has_open_lines.then(|| self.sum_lines(PayoutLine::is_open));
        let duty = PendingTask { amount, ..PendingTask::new_staff_task(kind, self.village) }
            .with_pending_since_day(self.moved_on);
        let duty = if self.is_public() { duty } else { duty.with_visibility(PendingTaskVisibility::Staff) };
        // A meeting and a member who cannot be reached take their own time.
        let due = self.moved_on.period_end(STEP_DAYS);
        let awaits_booking = self.lines.iter().any(|line| matches!(line.state, LineState::Sent | LineState::Missing));
        let duty = if matches!(self.state, State::Shown | State::Paying) && !awaits_booking {
            duty
        } else {
            duty.with_due_day(due)
        };
        let is_disputed = self.lines.iter().any(|line| matches!(line.state, LineState::Disputed | LineState::Missing));
        let dispute = (is_disputed && !is_overturned).then(|| {
            PendingTask::new_staff_task(PendingTaskKind::DistributionDispute, self.village)
                .with_visibility(PendingTaskVisibility::Staff)
                .with_pending_since_day(self.moved_on)
                .with_due_day(due)
        });
        let heir = has_heir.then(|| {
            PendingTask::new_staff_task(PendingTaskKind::DistributionHeir, self.village)
                .with_visibility(PendingTaskVisibility::Staff)
        });
        let invite = |(_, until)| {
            PendingTask::new_participation_opportunity(
                PendingTaskKind::DistributionRead,
                PendingTaskAddressee::Everybody,
                self.village,
                until,
            )
        };
        [duty]
            .into_iter()
            .chain(dispute)
            .chain(heir)
            .chain(self.shown.filter(|_| self.state == State::Shown).map(invite))
            .map(|task| task.with_matter(self.matter))
            .collect()
    }
}

/// Only a past year is shared, and in order: an earlier year's rest is part of the later year's figures.
pub fn check_year(year: i64, earlier: &[Distribution], today: Day) -> Result<(), SharingRefusal> {
    let is_in_the_way =
        |other: &Distribution| other.state != State::Withdrawn && (other.year >= year || other.is_undecided());
    if (2000..today.year().into()).contains(&year) && !earlier.iter().any(is_in_the_way) {
        Ok(())
    } else {
        Err(SharingRefusal::Year)
    }
}
