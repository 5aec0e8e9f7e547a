//! A relief: a household's request to owe less, or to pay money in place of labour (form F12). It stores a kind, never
//! a free-text reason.

use super::{HouseholdLevyDue, Levy, LevyRefusal, LevyState, MoneyAndDays};
use crate::decide::meeting::{Meeting, MeetingKind, MeetingState};
use crate::decide::motion::{Motion, MotionState};
use crate::id::{DueId, FileId, LevyId, MatterId, MeetingId, PlaceId, ReliefId};
use crate::money::Fen;
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::rules::levy::LevyTerms;
use crate::steps::Steps;
use crate::str_enum;
use crate::time::Day;
use crate::token::StrEnum;
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, PendingTaskVisibility, Waits};
use uuid::Uuid;

str_enum! {
    pub enum LevyReliefKind = "levy-relief" {
        /// A reduction of the money owed (R-L-10).
        Money = "money",
        /// A reduction of the labour owed (R-L-10).
        Labour = "labour",
        /// Money in place of labour (R-L-13).
        Instead = "instead",
    }
    pub enum ReliefState = "levy-relief-state" {
        /// Awaits a meeting's decision.
        Asked = "asked",
        Granted = "granted",
        Refused = "refused",
        /// Withdrawn by the household, or because the levy ended.
        Withdrawn = "withdrawn",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LevyReliefRequest {
    pub id: ReliefId,
    pub levy: LevyId,
    pub matter: MatterId,
    pub due: DueId,
    pub kind: LevyReliefKind,
    /// The money or days to waive.
    pub less: MoneyAndDays,
    /// The money owed in place of labour, at the county's published price of a workday for that year.
    pub instead: Fen,
    /// The household's written request, if staff entered it.
    pub photo: Option<FileId>,
    pub asked_on: Day,
    pub state: ReliefState,
    pub meeting: Option<MeetingId>,
    pub version: i64,
}

const LEVY_STATES_ALLOWING_RELIEF: [LevyState; 5] =
    [LevyState::Posted, LevyState::Adopted, LevyState::Reviewed, LevyState::Approved, LevyState::Collecting];

crate::steps! {
    ReliefStep for LevyReliefRequest(request) -> LevyRefusal;
    DecideOrWithdraw(KeepLevy): if request.state != ReliefState::Asked => Settled;
}

impl LevyReliefRequest {
    /// Validates and creates a request. `before` holds the household's earlier requests, `paid` is the sum of its
    /// receipts, and `own` is true if a household member submitted it.
    pub fn new_request(
        (levy, due, before, paid): (&Levy, &HouseholdLevyDue, &[Self], MoneyAndDays),
        (kind, typed): (LevyReliefKind, &str),
        (own, photo): (bool, Option<FileId>),
        terms: &LevyTerms,
        (id, today): (ReliefId, Day),
    ) -> Result<Self, LevyRefusal> {
        levy.check_state(&LEVY_STATES_ALLOWING_RELIEF)?;
        if before.len() >= 20 || before.iter().any(|one| one.kind == kind && one.state == ReliefState::Asked) {
            return Err(LevyRefusal::AskedBefore);
        }
        let less = MoneyAndDays::parse(typed, kind != LevyReliefKind::Money)?;
        let open = due.max_reduction(levy, paid);
        if less.money > open.money {
            return Err(LevyRefusal::ReliefMoneyOver { open: open.money });
        }
        if less.days > open.days {
            return Err(LevyRefusal::ReliefDaysOver { open: open.days.to_string() });
        }

        let mut instead = Fen::default();
        if kind == LevyReliefKind::Instead {
            let year = levy.plan.from.year();
            let price = terms.workday_price(year).ok_or(LevyRefusal::NoPrice { year })?;
            // Staff need a photo of the household's written request, because nobody may be forced to pay money in
            // place of labour (Agriculture Law art. 73).
            if !own && photo.is_none() {
                return Err(LevyRefusal::NoRequest);
            }
            instead = Fen::new(price.as_i64().saturating_mul(less.days.to_quarter_days()) / 4);
        }
        Ok(Self {
            id,
            levy: levy.id,
            matter: levy.matter,
            due: due.id,
            kind,
            less,
            instead,
            photo,
            asked_on: today,
            state: ReliefState::Asked,
            meeting: None,
            version: 1,
        })
    }

    /// Whether the meeting can have decided the request. `path` is the levy's place and its ancestors.
    pub fn may_be_decided_by(&self, meeting: &Meeting, motions: &[Motion], path: &[PlaceId]) -> bool {
        let has_voted = motions.iter().any(|motion| motion.state == MotionState::Counted);
        let has_decided = meeting.state == MeetingState::Closed || (meeting.state == MeetingState::Open && has_voted);

        has_decided
            && meeting.held_on >= Some(self.asked_on)
            && matches!(meeting.sort, MeetingKind::Formal { .. })
            && path.contains(&meeting.place)
    }

    /// Records a meeting's decision, and returns the request and the updated due. `path` is the levy's place and its
    /// ancestors.
    pub fn record_decision(
        &self,
        (levy, due, paid): (&Levy, &HouseholdLevyDue, MoneyAndDays),
        (meeting, motions, path): (&Meeting, &[Motion], &[PlaceId]),
        granted: bool,
    ) -> Result<(Self, HouseholdLevyDue), LevyRefusal> {
        levy.check_state(&LEVY_STATES_ALLOWING_RELIEF)?;
        let settled = self.withdraw()?;
        if !self.may_be_decided_by(meeting, motions, path) {
            return Err(LevyRefusal::Meeting);
        }
        let mut due = due.clone();
        if granted {
            self.less.check_within_outstanding(due.max_reduction(levy, paid)).map_err(|_| LevyRefusal::BelowPaid)?;
            due.less = due.less.plus(self.less);
            due.instead = due.instead.plus(self.instead);
        }
        let state = if granted { ReliefState::Granted } else { ReliefState::Refused };
        Ok((Self { state, meeting: Some(meeting.id), ..settled }, due))
    }

    /// Withdraws a pending request.
    pub fn withdraw(&self) -> Result<Self, LevyRefusal> {
        self.check_step(ReliefStep::DecideOrWithdraw)?;
        Ok(Self { state: ReliefState::Withdrawn, ..self.clone() })
    }
}

impl HouseholdLevyDue {
    /// The most that a request can waive. Excludes what is already paid and money owed in place of days.
    fn max_reduction(&self, levy: &Levy, paid: MoneyAndDays) -> MoneyAndDays {
        let spoken_for = MoneyAndDays { money: paid.money.max(self.instead), days: paid.days };
        self.total_owed(levy.plan.rate).saturating_minus(spoken_for)
    }
}

impl Waits for LevyReliefRequest {
    type Known = PendingTaskParent;
    fn waits(&self, levy: &PendingTaskParent) -> Vec<PendingTask> {
        let wait = PendingTask::new_staff_task(PendingTaskKind::LevyRelief, levy.place)
            .with_matter(self.matter)
            .with_page(self.levy);
        wait.with_visibility(PendingTaskVisibility::Committee)
            .with_pending_since_day(self.asked_on)
            .into_vec_if(self.allows(ReliefStep::DecideOrWithdraw))
    }
}

impl Auditable for LevyReliefRequest {
    const NOUN: EntityKind = EntityKind::Relief;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("levy", self.levy);
        let (fen, quarters) = (self.less.money.as_i64(), self.less.days.to_quarter_days());
        let photo = self.photo.map(|id| id.to_string()).unwrap_or_default();
        sheet.write_text_digest(
            "request",
            &format!("{} {} {fen} {quarters} {} {photo}", self.due, self.kind.as_str(), self.instead.as_i64()),
        );
        sheet.write_day("asked_on", self.asked_on);
        sheet.write_enum("state", self.state);
        sheet.write_optional_id("meeting", self.meeting);
    }
}
