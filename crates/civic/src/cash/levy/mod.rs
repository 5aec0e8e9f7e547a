//! Levies of money and labour (一事一议筹资筹劳). A plan is posted publicly, signed by households, adopted by a meeting
//! and approved by the county before anybody owes anything. Gifts are a separate entity and never become a
//! levy.
//!
//! States and omissions: `docs/reference/levies.md`.

mod due;
mod plan;
mod receipt;
mod refusal;
mod relief;
mod steps;
#[cfg(test)]
mod tests;

pub use due::{
    DueTotals, HouseholdLevyDue, HouseholdLevyOpinion, HouseholdMember, HouseholdSignature, LevyExemptionCode,
    LevyRate, MoneyAndDays, SignatureSource, check_yearly_caps_per_person, share_of_surplus,
};
pub use plan::{
    LevyPlan, LevyPlanForm, LevyProposerKind, LevyPurpose, OTHER_FUNDING_SOURCES, VillageHeadcount, parse_levy_plan,
};
pub use receipt::{
    RECEIPT_NUMBER_CHARS_MAX, Receipt, ReceiptForm, ReceiptPayment, ReceiptState, ReceiptStep,
    normalise_receipt_number, sum_receipts,
};
pub use refusal::LevyRefusal;
pub use relief::{LevyReliefKind, LevyReliefRequest, ReliefState, ReliefStep};
pub use steps::{AdoptionVote, require_levy_terms};

use crate::build::workday::Workdays;
use crate::decide::convocation::write_rule_audit_field;
use crate::decide::objection::{ObjectionTarget, ObjectionWindow};
use crate::ground::Ground;
use crate::id::{LevyId, MatterId, PlaceId, ProjectId, ResolutionId};
use crate::money::{Fen, sum_amounts};

use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::rules::RuleRef;
use crate::steps::Steps;
use crate::str_enum;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use uuid::Uuid;

/// Maximum length of a single-line field, in characters.
pub const LEVY_LINE_CHARS_MAX: usize = 120;
/// Maximum length of a multi-line field, in characters.
pub const LEVY_TEXT_CHARS_MAX: usize = 1_000;
/// Maximum number of households in one levy.
pub const LEVY_HOUSEHOLDS_MAX: usize = 5_000;
/// Maximum number of levies in one matter.
pub const LEVIES_PER_MATTER_MAX: usize = 20;

str_enum! {
    pub enum LevyState = "levy-state" {
        /// The committee writes or amends the plan.
        Draft = "draft",
        /// The plan is posted publicly, and households sign.
        Posted = "posted",
        /// Adopted by a meeting; awaits the township's review.
        Adopted = "adopted",
        /// Reviewed by the township; the county must now decide within its deadline.
        Reviewed = "reviewed",
        /// Approved by the county.
        Approved = "approved",
        /// Households owe their dues, and receipts are entered.
        Collecting = "collecting",
        /// Collection is over. Nothing more is owed.
        Closed = "closed",
        /// Withdrawn or refused before anybody owed anything.
        Ended = "ended",
    }
    /// The use of a levy's surplus money.
    pub enum SurplusUse = "levy-rest" {
        /// Refunded to the households in proportion to what each paid.
        Back = "back",
        /// Added to the village's own money for public works and upkeep.
        Village = "village",
    }
}

/// The sums of all levies of a project. Workdays are never counted as money.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LevyTotals {
    /// The money owed by all households, after exemptions.
    pub levied: Fen,
    /// Sum of receipts confirmed by two people, minus any surplus that left the project.
    pub paid: Fen,
    /// The surplus that went back to the households.
    pub returned: Fen,
    /// The surplus that went to the village's own money.
    pub left_to_village: Fen,
    pub days_levied: Workdays,
    pub days_done: Workdays,
}

/// A meeting's decision on how to use a levy's surplus.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SurplusDecision {
    pub use_of: SurplusUse,
    pub amount: Fen,
    pub resolution: ResolutionId,
}

/// A compulsory contribution of money or labour from households. This record is public; all data about a household is
/// in a `Due`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Levy {
    pub id: LevyId,
    pub matter: MatterId,
    /// The village or hamlet whose households must contribute.
    pub place: PlaceId,
    pub plan: LevyPlan,
    pub sums: DueTotals,
    /// The changes to the levied sum caused by reliefs and exemptions after collection began: one signed amount per
    /// day, oldest first.
    pub changes: Vec<(Day, Fen)>,
    pub state: LevyState,
    /// The county rule against which the plan was last validated.
    pub rule: RuleRef,
    /// The first and last day of the plan's latest public notice.
    pub posted: Option<(Day, Day)>,
    /// The resolution that adopted the levy, and the meeting's date.
    pub adopted: Option<(ResolutionId, Day)>,
    /// The number of households that signed in agreement, and the number eligible; `(0, 0)` if too few to publish.
    pub agreed: (i64, i64),
    /// The day of the township's check, and the last day for the county's answer.
    pub reviewed: Option<(Day, Day)>,
    /// The day and the document of the county's approval.
    pub approved: Option<(Day, String)>,
    /// The funded project; set when collection starts.
    pub project: Option<ProjectId>,
    pub started_on: Option<Day>,
    /// The day on which the levy was closed, withdrawn or refused.
    pub ended_on: Option<Day>,
    /// Reason for the last amendment, or for ending the levy.
    pub reason: Option<String>,
    pub rest: Option<SurplusDecision>,
    pub created_at: Timestamp,
    pub version: i64,
    pub ground: Ground,
}

impl Levy {
    /// Whether everybody may read the levy. A plan that was posted once stays public while it is amended.
    pub const fn is_public(&self) -> bool {
        self.posted.is_some()
    }

    /// Whether the levy is neither closed nor ended.
    pub const fn is_in_progress(&self) -> bool {
        !matches!(self.state, LevyState::Closed | LevyState::Ended)
    }

    /// Returns the period in which residents may object to the plan.
    pub fn objection_period(&self) -> Option<ObjectionWindow> {
        let (posted_on, until) = self.posted?;
        Some(ObjectionWindow { what: ObjectionTarget::Levy(self.id), matter: Some(self.matter), posted_on, until })
    }

    /// Replaces the levy's totals. During collection the change is also recorded with today's date, because the
    /// accounting agency has already booked the earlier total.
    #[must_use]
    pub fn with_due_totals(&self, sums: DueTotals, today: Day) -> Self {
        let mut next = Self { sums, ..self.clone() };
        if self.started_on.is_some() {
            let earlier = next.changes.pop_if(|(day, _)| *day == today).map_or(0, |(_, money)| money.as_i64());
            let fen = earlier.saturating_add(sums.owed.money.as_i64()).saturating_sub(self.sums.owed.money.as_i64());
            next.changes.extend((fen != 0).then_some((today, Fen::new(fen))));
        }
        next
    }

    /// The first day of collection, and the money that was owed when it began.
    pub fn collection_start_day_and_amount(&self) -> Option<(Day, Fen)> {
        let changed = sum_amounts(self.changes.iter().map(|(_, money)| *money));
        Some((self.started_on?, Fen::new(self.sums.owed.money.as_i64().saturating_sub(changed.as_i64()))))
    }

    /// Serialises `changes` for the audit log and the database: one line of day and fen for each.
    pub fn serialise_amount_changes(&self) -> String {
        let lines: Vec<String> = self.changes.iter().map(|(day, money)| format!("{day} {}", money.as_i64())).collect();
        lines.join("\n")
    }

    /// Parses the output of `serialise_amount_changes`; `None` if a line is malformed.
    pub fn parse_amount_changes(text: &str) -> Option<Vec<(Day, Fen)>> {
        let change = |line: &str| {
            let (day, fen) = line.split_once(' ')?;
            Some((Day::parse(day)?, Fen::new(fen.parse().ok()?)))
        };
        text.lines().map(change).collect()
    }

    /// Refuses unless the levy is in one of `states`.
    pub fn check_state(&self, states: &[LevyState]) -> Result<(), LevyRefusal> {
        if states.contains(&self.state) { Ok(()) } else { Err(LevyRefusal::State { state: self.state }) }
    }
}

impl HasPersonalData for Levy {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_names_in_public_documents(
            "levy.keeper, checkers",
            "who keeps and who checks the money of a levy; public",
        )]
    }
}

crate::steps! {
    LevyStep for Levy(levy) -> LevyRefusal;
    Amend(KeepLevy) | Adopt(KeepLevy): if levy.state != LevyState::Posted => State { state: levy.state };
    Review(ReviewLevy): if levy.state != LevyState::Adopted || !levy.ground.holds() => State { state: levy.state };
    Approve(ApproveLevy): if levy.state != LevyState::Reviewed || !levy.ground.holds() => State { state: levy.state };
    Start(KeepLevy): if levy.state != LevyState::Approved || !levy.ground.holds() => State { state: levy.state };
    Collect(KeepLevy): if levy.state != LevyState::Collecting || !levy.ground.holds() => State { state: levy.state };
    Close(KeepLevy): if levy.state != LevyState::Collecting => State { state: levy.state };
    End(KeepLevy): if matches!(levy.state, LevyState::Collecting | LevyState::Closed | LevyState::Ended) => State { state: levy.state };
    Settle(KeepLevy): if levy.state != LevyState::Closed => State { state: levy.state };
}

impl Waits for Levy {
    type Known = ();
    /// Lists the levy's pending tasks. None names a household, because the program never sends payment reminders (limit
    /// E3).
    fn waits(&self, (): &()) -> Vec<PendingTask> {
        let duty = |kind| PendingTask::new_staff_task(kind, self.place).with_matter(self.matter);
        let notice = || {
            PendingTask::new_participation_opportunity(
                PendingTaskKind::LevyHalted,
                PendingTaskAddressee::Everybody,
                self.place,
                self.plan.until,
            )
            .with_matter(self.matter)
        };
        match (self.state, self.posted) {
            _ if self.is_halted() && self.allows(LevyStep::Close) => vec![duty(PendingTaskKind::LevyClose), notice()],
            _ if self.is_halted() => vec![duty(PendingTaskKind::LevyClose)],
            (LevyState::Closed, _) if self.ground == Ground::Stopped => vec![notice()],
            (LevyState::Draft, _) => {
                vec![duty(PendingTaskKind::LevyPost).with_visibility(PendingTaskVisibility::Committee)]
            }
            (_, Some((from, until))) if self.allows(LevyStep::Adopt) => vec![
                PendingTask::new_participation_opportunity(
                    PendingTaskKind::LevySign,
                    PendingTaskAddressee::Everybody,
                    self.place,
                    until,
                )
                .with_matter(self.matter),
                duty(PendingTaskKind::LevyAdopt).with_pending_since_day(from).with_first_shown_day(until.plus_days(1)),
            ],
            _ if self.allows(LevyStep::Review) => {
                vec![duty(PendingTaskKind::LevyReview).with_pending_since_day(self.adopted.map(|(_, on)| on))]
            }
            _ if self.allows(LevyStep::Approve) => {
                let (on, due) = self.reviewed.unzip();
                vec![duty(PendingTaskKind::LevyApprove).with_pending_since_day(on).with_due_day(due)]
            }
            _ if self.allows(LevyStep::Start) => {
                vec![duty(PendingTaskKind::LevyStart).with_pending_since_day(self.approved.as_ref().map(|(on, _)| *on))]
            }
            _ if self.allows(LevyStep::Close) => {
                vec![duty(PendingTaskKind::LevyClose).with_first_shown_day(self.plan.until.plus_days(1))]
            }
            _ => Vec::new(),
        }
    }
}

impl Auditable for Levy {
    const NOUN: EntityKind = EntityKind::Levy;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("matter", self.matter);
        sheet.write_id("place", self.place);
        self.plan.write_audit_fields(sheet);
        sheet.write_int("households", self.sums.households);
        sheet.write_int("payers", self.sums.payers);
        sheet.write_int("labourers", self.sums.labourers);
        sheet.write_optional_int("exempt", self.sums.exempt);
        sheet.write_money("money", self.sums.owed.money);
        sheet.write_int("quarters", self.sums.owed.days.to_quarter_days());
        if !self.changes.is_empty() {
            sheet.write_text_digest("changes", &self.serialise_amount_changes());
        }
        sheet.write_enum("state", self.state);
        write_rule_audit_field(sheet, "rule", Some(&self.rule));
        sheet.write_optional_day("posted_on", self.posted.map(|(from, _)| from));
        sheet.write_optional_day("posted_until", self.posted.map(|(_, until)| until));
        sheet.write_optional_id("resolution", self.adopted.map(|(id, _)| id));
        sheet.write_optional_day("adopted_on", self.adopted.map(|(_, on)| on));
        sheet.write_int("agreed", self.agreed.0);
        sheet.write_int("asked", self.agreed.1);
        sheet.write_optional_day("reviewed_on", self.reviewed.map(|(on, _)| on));
        sheet.write_optional_day("answer_by", self.reviewed.map(|(_, due)| due));
        sheet.write_optional_day("approved_on", self.approved.as_ref().map(|(on, _)| *on));
        sheet.write_optional_text_digest("document", self.approved.as_ref().map(|(_, document)| document.as_str()));
        sheet.write_optional_id("project", self.project);
        sheet.write_optional_day("started_on", self.started_on);
        sheet.write_optional_day("ended_on", self.ended_on);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_optional_enum("rest_use", self.rest.map(|rest| rest.use_of));
        sheet.write_optional_money("rest", self.rest.map(|rest| rest.amount));
        sheet.write_optional_id("rest_resolution", self.rest.map(|rest| rest.resolution));
        sheet.write_timestamp("created_at", self.created_at);
    }
    fn shown(&self) -> DossierTextVisibility {
        if self.is_public() {
            DossierTextVisibility::Texts(&[
                "title", "spot", "scale", "upkeep", "keeper", "checkers", "document", "reason",
            ])
        } else {
            DossierTextVisibility::Draft
        }
    }
}

impl Public for Levy {
    fn public(&self) -> Option<SearchListing> {
        self.is_public()
            .then(|| SearchListing::new_part_of_parent(self.matter).with_searchable_texts([&self.plan.bare_title]))
    }
}
