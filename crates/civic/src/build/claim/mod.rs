//! Award claims and their payments.
//!
//! A claim freezes the scheme and every input of the award, so that anybody can recalculate it. The claimant cannot
//! approve it. A payment is recorded by the paying office and counts only once somebody of the village confirms seeing
//! it on the organisation's account. **The program never moves money.** A wrong entry is corrected by a further entry,
//! never overwritten.
//!
//! States and what is left out: `docs/reference/awards.md`.

mod payment;
mod settlement;

pub use payment::{
    Payment, PaymentForm, PaymentStep, award_payable_by_today, confirmed_total, create_payment, may_precede_fall,
    undisputed_payments_total, unfunded_cost, used_award_amount,
};
pub use settlement::{RecalculatedAward, Settlement, recalculate_claims, settle_claim};

use crate::build::award::{AwardCalculation, AwardInputs, UnmetCondition, remaining_amount};
use crate::build::contribution::{ReceivingAccountKind, contains_account_like_number};
use crate::build::project::{Project, ProjectState};
use crate::ground::{Ground, GroundRefusal, InForce};
use crate::id::{AccountId, ClaimId, MatterId, PlaceId, ProjectId};
use crate::money::Fen;
use crate::people::second_party::took_part;
use crate::people::standing::StaffRole;
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::refusals;
use crate::rules::award::{AwardRequirement, AwardScheme, can_combine_award_schemes};
use crate::rules::{RuleRef, ValueWithRuleRef};
use crate::steps::Steps;
use crate::str_enum;
use crate::text;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, Waits};
use uuid::Uuid;

/// The maximum length of a single-line field (account name, office, voucher), in characters.
pub const CLAIM_LINE_CHARS_MAX: usize = 60;
/// The maximum length of a reason, in characters.
pub const CLAIM_TEXT_CHARS_MAX: usize = 300;
/// The maximum number of payments per claim.
pub const CLAIM_PAYMENTS_MAX: usize = 30;

str_enum! {
    pub enum ClaimState = "claim-state" {
        /// Submitted by the village.
        Claimed = "claimed",
        /// Endorsed by the township; the county decides.
        Reviewed = "reviewed",
        /// Approved by an office.
        Approved = "approved",
        /// Refused by an office, with a reason.
        Refused = "refused",
    }
    pub enum PaymentKind = "payment" {
        /// Money was paid.
        Paid = "paid",
        /// A refund, or a correction of an earlier payment that was recorded too high.
        Back = "back",
    }
    pub enum PaymentState = "payment-state" {
        /// Recorded by an office, not yet confirmed.
        Entered = "entered",
        /// The village confirmed that the payment arrived in its bank account.
        Confirmed = "confirmed",
        /// The village disputed the entry.
        Refused = "refused",
    }
}

/// The township's review of a claim, before the county decides.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TownshipClaimReview {
    pub by: AccountId,
    pub on: Day,
    pub opinion: Option<String>,
}

/// A village's application for an award.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claim {
    pub id: ClaimId,
    pub project: ProjectId,
    pub matter: MatterId,
    /// The village whose yearly cap the claim counts against.
    pub village: PlaceId,
    /// The scheme, with the digest of its rule pack.
    pub scheme: RuleRef,
    /// The date of the claim. Its calendar year selects the yearly caps.
    pub claimed_on: Day,
    /// The inputs of the calculation, as the books stood on `claimed_on`.
    pub known: AwardInputs,
    pub base: Fen,
    /// The award as it was claimed. It never changes, and no settlement exceeds it.
    pub award: Fen,
    /// The award amount from the latest `Settlement`, if there is one.
    pub settled: Option<Fen>,
    /// Whether the award is based on the budget and must still be settled against the actual cost.
    pub provisional: bool,
    /// The bank account that receives the award, which is never a personal one (Rural Collective Economic Organisations
    /// Law art. 44).
    pub account: ReceivingAccountKind,
    pub account_name: String,
    pub state: ClaimState,
    /// The user account that submitted the claim.
    pub entered_by: Option<AccountId>,
    /// Whether the scheme requires the township's review before the county decides.
    pub township_first: bool,
    pub review: Option<TownshipClaimReview>,
    /// The account and staff role that decided the claim.
    pub decided_by: Option<(AccountId, StaffRole)>,
    pub decided_on: Option<Day>,
    pub reason: Option<String>,
    pub recorded_at: Timestamp,
    pub version: i64,
}

impl HasPersonalData for Claim {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_staff_accounts(
            "claim.entered_by, reviewed_by, decided_by",
            "to keep claim, review and decision apart",
        )]
    }
}

refusals! {
    pub enum ClaimRefusal {
        NoUpkeepScheme => Invalid("upkeep-award-none"),
        /// The project is unpublished.
        Project { state: ProjectState } => Conflict("refusal-claim-project").values(state),
        /// A condition of the scheme does not hold.
        Gap(gap: UnmetCondition) => Conflict(unmet_condition_message_key(gap))
            .values(base = if let UnmetCondition::Base(base) = gap { Some(*base) } else { None }),
        /// The calculated award is zero.
        Nothing => Conflict("refusal-claim-nothing"),
        /// Other money covers the whole cost.
        NoRoom => Conflict("refusal-claim-no-room"),
        /// The project has an award under a scheme that cannot be combined with this one.
        Apart { document: String } => Conflict("refusal-claim-apart").values(document),
        /// Recalculating (settling) the award would change nothing.
        Settled => Conflict("refusal-claim-settled"),
        /// The project already has a claim under this scheme.
        Before { on: Day } => Conflict("refusal-claim-before").values(day = on),
        /// A required choice is missing.
        Choose { field: &'static str } => Invalid("field-choose").field(*field),
        /// The text contains what looks like a bank account or identity card number; those are never stored.
        Number { field: &'static str } => Invalid("refusal-contribution-number").field(*field),
        /// The claim's state does not allow this action.
        State { state: ClaimState } => Conflict("refusal-claim-state").values(state),
        /// The claimant cannot approve the claim.
        ClaimedByYou => Forbidden("refusal-claim-claimed-by-you"),
        /// The township reviewer cannot also decide for the county.
        ReviewedByYou => Forbidden("refusal-claim-reviewed-by-you"),
        /// The township must review the claim first.
        TownshipFirst => Conflict("refusal-claim-township-first"),
        /// Only the county can decide a reviewed claim.
        CountyDecides => Forbidden("refusal-claim-county-decides"),
        /// The input is not an amount above zero.
        Amount => Invalid("refusal-project-amount").field("amount"),
        /// The amount exceeds the rest of the award.
        TooMuch { left: Fen } => Invalid("refusal-claim-too-much").field("amount").values(left),
        /// Together with the project's other paid awards, the amount exceeds the cost minus other money.
        OverCost { left: Fen } => Invalid("refusal-claim-over-cost").field("amount").values(left),
        /// The amount exceeds `due`, the unpaid part of the award that is payable by now.
        NotDue { due: Fen } => Invalid("refusal-claim-not-due").field("amount").values(due),
        /// The returned amount exceeds what was paid.
        NotPaid { paid: Fen } => Invalid("refusal-claim-not-paid").field("amount").values(paid),
        /// The `corrects` field does not refer to a confirmed payment.
        NoEntry => Invalid("refusal-claim-no-entry").field("corrects"),
        /// The day is missing.
        DayMissing => Invalid("field-day-empty").field("day"),
        /// The day is in the future.
        DayToCome => Invalid("refusal-project-day-to-come").field("day"),
        /// The day is before the approval.
        TooEarly { day: Day } => Invalid("refusal-project-too-early").field("day").values(day),
        /// The claim already has the maximum number of payments.
        TooMany { max: i64 } => Invalid("refusal-project-too-many").field("amount").values(max),
        /// The payment is already confirmed or disputed.
        Payment { state: PaymentState } => Conflict("refusal-claim-payment").values(state),
        /// The account that entered the payment cannot confirm it.
        EnteredByYou => Forbidden("refusal-claim-entered-by-you"),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
        Ground(GroundRefusal),
    }
}

fn unmet_condition_message_key(gap: &UnmetCondition) -> &'static str {
    match gap {
        UnmetCondition::Requirement(AwardRequirement::Resolution) => "refusal-claim-resolution",
        UnmetCondition::Requirement(AwardRequirement::Acceptance) => "refusal-claim-acceptance",
        UnmetCondition::Requirement(AwardRequirement::Upkeep) => "refusal-claim-upkeep",
        UnmetCondition::Requirement(AwardRequirement::Diary) => "refusal-claim-diary",
        UnmetCondition::Base(_) => "refusal-claim-base",
        UnmetCondition::SelfRaised => "refusal-claim-self-raised",
        UnmetCondition::Participation => "refusal-claim-participation",
        UnmetCondition::Satisfaction => "refusal-claim-satisfaction",
        UnmetCondition::Threshold => "refusal-claim-threshold",
    }
}

fn validate_single_line(raw: &str, field: &'static str) -> Result<String, ClaimRefusal> {
    let line = text::parse_reference(raw, CLAIM_LINE_CHARS_MAX).map_err(TextFieldError::for_field(field))?;
    if contains_account_like_number(&line) { Err(ClaimRefusal::Number { field }) } else { Ok(line) }
}

/// The input of the claim form. Values that the books contain are not asked for.
#[derive(Clone, Copy, Debug)]
pub struct ClaimForm<'a> {
    pub account: Option<ReceivingAccountKind>,
    pub account_name: &'a str,
}

/// Creates a claim for a calculated award. `before` are the project's earlier claims: each scheme pays only once.
pub fn create_claim(
    (project, village): (&InForce<'_, Project>, PlaceId),
    (scheme, reckoned, known): (&RuleRef, &AwardCalculation, &AwardInputs),
    form: &ClaimForm<'_>,
    before: &[Claim],
    (id, by, now, today): (ClaimId, Option<AccountId>, Timestamp, Day),
) -> Result<Claim, Vec<ClaimRefusal>> {
    let mut faults = ValidationErrors::<ClaimRefusal>::default();
    if !project.is_public() {
        faults.add(ClaimRefusal::Project { state: project.state });
    }
    let same = |one: &&Claim| one.scheme.pack == scheme.pack && one.scheme.id == scheme.id;
    if let Some(one) = before.iter().filter(same).find(|one| one.state != ClaimState::Refused) {
        faults.add(ClaimRefusal::Before { on: one.claimed_on });
    }
    for gap in &reckoned.gaps {
        faults.add(ClaimRefusal::Gap(*gap));
    }
    if reckoned.gaps.is_empty() && reckoned.award <= Fen::default() {
        faults.add(if known.uncovered_cost() == Some(Fen::default()) {
            ClaimRefusal::NoRoom
        } else {
            ClaimRefusal::Nothing
        });
    }
    let account = faults.take_value_or_add_error(form.account.ok_or(ClaimRefusal::Choose { field: "account" }));
    let account_name = faults.take_value_or_add_error(validate_single_line(form.account_name, "account_name"));
    let made = (|| {
        Some(Claim {
            id,
            project: project.id,
            matter: project.matter,
            village,
            scheme: scheme.clone(),
            claimed_on: today,
            known: known.clone(),
            base: reckoned.base,
            award: reckoned.award,
            settled: None,
            provisional: known.cost.is_none(),
            account: account?,
            account_name: account_name?,
            state: ClaimState::Claimed,
            entered_by: by,
            township_first: reckoned.township_first,
            review: None,
            decided_by: None,
            decided_on: None,
            reason: None,
            recorded_at: now,
            version: 1,
        })
    })();
    faults.into_result(made)
}

/// Checks that `scheme` can be combined with the schemes of the project's other claims, given in `before`.
pub fn check_schemes_combinable(
    scheme: &ValueWithRuleRef<AwardScheme>,
    before: &[(Claim, ValueWithRuleRef<AwardScheme>)],
) -> Result<(), ClaimRefusal> {
    // Compare only with other schemes; a second claim under the same scheme is refused with a different error.
    let other = |one: &RuleRef| one.pack != scheme.rule.pack || one.id != scheme.rule.id;
    let apart = before.iter().find(|(one, its)| {
        one.state != ClaimState::Refused && other(&one.scheme) && !can_combine_award_schemes(scheme, its)
    });
    apart.map_or(Ok(()), |(_, its)| Err(ClaimRefusal::Apart { document: its.value.document.clone() }))
}

impl Claim {
    /// The most that may be paid in total: the settled award, or else the claimed one.
    pub fn settled_or_claimed_award(&self) -> Fen {
        self.settled.unwrap_or(self.award)
    }

    /// Claimant, reviewer and decider are three people, even if one of them holds two roles.
    pub fn check_second_person(&self, by: AccountId) -> Result<(), ClaimRefusal> {
        if took_part(by, [self.entered_by]) {
            Err(ClaimRefusal::ClaimedByYou)
        } else if took_part(by, [self.review.as_ref().map(|review| review.by)]) {
            Err(ClaimRefusal::ReviewedByYou)
        } else {
            Ok(())
        }
    }
}

crate::steps! {
    ClaimStep for ClaimOnGround = Claim::on_ground(claim, ground: Ground) -> ClaimRefusal;
    Review(ReviewAward):
        if claim.state != ClaimState::Claimed || !claim.township_first => State { state: claim.state },
        if !ground.holds() => Ground(GroundRefusal::Fallen { state: ground });
    Approve(DecideAward):
        if claim.state != ClaimState::Claimed => State { state: claim.state },
        if claim.township_first => TownshipFirst,
        if !ground.holds() => Ground(GroundRefusal::Fallen { state: ground });
    ApproveReviewed(ApproveAward):
        if claim.state != ClaimState::Reviewed => State { state: claim.state },
        if !ground.holds() => Ground(GroundRefusal::Fallen { state: ground });
    // Either office may refuse without a review.
    Refuse(DecideAward): if claim.state != ClaimState::Claimed => State { state: claim.state };
    RefuseReviewed(ApproveAward): if claim.state != ClaimState::Reviewed => State { state: claim.state };
    // A payment records a transfer that was made, and so needs no ground.
    Settle(DecideAward) | Pay(DecideAward): if claim.state != ClaimState::Approved => State { state: claim.state };
}

impl ClaimOnGround<'_> {
    fn record_decision(
        &self,
        state: ClaimState,
        (by, role): (AccountId, StaffRole),
        reason: Option<String>,
        today: Day,
    ) -> Result<Claim, ClaimRefusal> {
        let is_reviewed = self.claim.state == ClaimState::Reviewed;
        if is_reviewed && role != StaffRole::County {
            return Err(ClaimRefusal::CountyDecides);
        }

        self.check_step(match (state, is_reviewed) {
            (ClaimState::Approved, false) => ClaimStep::Approve,
            (ClaimState::Approved, true) => ClaimStep::ApproveReviewed,
            (_, false) => ClaimStep::Refuse,
            (_, true) => ClaimStep::RefuseReviewed,
        })?;
        self.claim.check_second_person(by)?;

        Ok(Claim { state, decided_by: Some((by, role)), decided_on: Some(today), reason, ..self.claim.clone() })
    }

    /// Records the township's endorsement and passes the claim to the county, if the scheme requires both.
    pub fn record_township_review(&self, by: AccountId, opinion: &str, today: Day) -> Result<Claim, ClaimRefusal> {
        let opinion = text::parse_optional_multiline_text(opinion, CLAIM_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("note"))?;
        self.check_step(ClaimStep::Review)?;
        self.claim.check_second_person(by)?;

        let review = Some(TownshipClaimReview { by, on: today, opinion });
        Ok(Claim { state: ClaimState::Reviewed, review, ..self.claim.clone() })
    }

    /// Approves the award as calculated. `by` must not be the claimant.
    pub fn approve(&self, by: (AccountId, StaffRole), reason: &str, today: Day) -> Result<Claim, ClaimRefusal> {
        let reason = text::parse_optional_multiline_text(reason, CLAIM_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("reason"))?;
        self.record_decision(ClaimState::Approved, by, reason, today)
    }

    /// Refuses the claim with a reason. The award can be claimed again.
    pub fn reject(&self, by: (AccountId, StaffRole), reason: &str, today: Day) -> Result<Claim, ClaimRefusal> {
        let reason =
            text::parse_multiline_text(reason, CLAIM_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("reason"))?;
        self.record_decision(ClaimState::Refused, by, Some(reason), today)
    }
}

impl Waits for Claim {
    /// The claim's project with its ground, and the sum of the claim's undisputed payments.
    type Known = (PendingTaskParent, (Ground, Fen));
    fn waits(&self, (project, (ground, entered)): &Self::Known) -> Vec<PendingTask> {
        let steps = self.on_ground(*ground);
        if steps.allows(ClaimStep::Settle) {
            let duty = |kind| PendingTask::new_staff_task(kind, project.place).with_matter(self.matter);
            let over = remaining_amount(*entered, self.settled_or_claimed_award());
            let mut waits = duty(PendingTaskKind::ClaimSettle).into_vec_if(self.provisional && project.day.is_some());
            waits.extend(
                PendingTask { amount: Some(over), ..duty(PendingTaskKind::AwardReturn) }
                    .into_vec_if(over > Fen::default()),
            );
            return waits;
        }

        // An overturn may be mended by a new vote. A stop is for good, and leaves the office to refuse the claim.
        let has_stopped = *ground == Ground::Stopped;
        let refusals = [
            (ClaimStep::Refuse, PendingTaskKind::ClaimDecide),
            (ClaimStep::RefuseReviewed, PendingTaskKind::ClaimApprove),
        ];
        let approvals = [
            (ClaimStep::Review, PendingTaskKind::ClaimReview),
            (ClaimStep::Approve, PendingTaskKind::ClaimDecide),
            (ClaimStep::ApproveReviewed, PendingTaskKind::ClaimApprove),
        ];
        let next = if has_stopped { steps.find_first_allowed(refusals) } else { steps.find_first_allowed(approvals) };
        let Some(kind) = next else { return Vec::new() };

        let (since, by) =
            self.review.as_ref().map_or((self.claimed_on, self.entered_by), |review| (review.on, Some(review.by)));
        vec![PendingTask {
            amount: Some(self.settled_or_claimed_award()),
            ..PendingTask::new_staff_task(kind, project.place)
                .with_matter(self.matter)
                .with_pending_since_day(since)
                .with_excluded_account(by)
        }]
    }
}

impl Auditable for Claim {
    const NOUN: EntityKind = EntityKind::Claim;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("project", self.project);
        sheet.write_id("matter", self.matter);
        sheet.write_id("village", self.village);
        sheet.write_unsalted_str("scheme", &self.scheme.to_string());
        sheet.write_day("claimed_on", self.claimed_on);
        self.known.write_audit_fields(sheet);
        sheet.write_money("base", self.base);
        sheet.write_money("award", self.award);
        if let Some(settled) = self.settled {
            sheet.write_money("settled", settled);
        }
        if self.provisional {
            sheet.write_unsalted_str("rests_on", "budget");
        }
        sheet.write_enum("account", self.account);
        sheet.write_text_digest("account_name", &self.account_name);
        sheet.write_enum("state", self.state);
        // Log these fields only for claims that the township reviews first, so that older audit log entries still
        // verify.
        if self.township_first {
            sheet.write_unsalted_str("offices", "township_first");
            sheet.write_optional_day("reviewed_on", self.review.as_ref().map(|review| review.on));
            sheet.write_optional_text_digest(
                "review",
                self.review.as_ref().and_then(|review| review.opinion.as_deref()),
            );
        }
        sheet.write_optional_enum("decided_post", self.decided_by.map(|(_, role)| role));
        sheet.write_optional_day("decided_on", self.decided_on);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_timestamp("recorded_at", self.recorded_at);
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["account_name", "reason"])
    }
}

impl Public for Claim {
    fn public(&self) -> Option<SearchListing> {
        Some(
            SearchResultHeading::new(SearchListingKind::Claim, self.claimed_on)
                .into_child_listing(self.project)
                .with_searchable_texts(&self.reason),
        )
    }
}

#[cfg(test)]
mod tests;
