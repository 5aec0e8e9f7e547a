//! Payments of an approved claim: the amount due, the entry by the paying office, and the confirmation by the village.

use super::{
    CLAIM_PAYMENTS_MAX, CLAIM_TEXT_CHARS_MAX, Claim, ClaimRefusal, ClaimStep, PaymentKind, PaymentState,
    validate_single_line,
};
use crate::build::award::{AwardInputs, NonAwardFunding, split_into_instalments};
use crate::build::project::Project;
use crate::ground::Ground;
use crate::id::{AccountId, ClaimId, MatterId, PaymentId, ProjectId};
use crate::money::Fen;
use crate::people::second_party::took_part;
use crate::people::standing::StaffRole;
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::rules::award::{AwardScheme, InstalmentPaymentTrigger};
use crate::steps::Steps;
use crate::text;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, Waits};
use uuid::Uuid;

/// A record of award money paid or returned. Its figures never change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Payment {
    pub id: PaymentId,
    pub claim: ClaimId,
    pub project: ProjectId,
    pub matter: MatterId,
    /// Position among the claim's payments, from 1.
    pub position: i64,
    pub kind: PaymentKind,
    /// Always above zero.
    pub amount: Fen,
    /// The day on which the money was paid or returned.
    pub paid_on: Day,
    pub office: String,
    /// The number of the voucher.
    pub voucher: String,
    /// The `position` of the corrected payment; only for `PaymentKind::Back`.
    pub corrects: Option<i64>,
    /// Why the money was returned or the entry corrected; set only for `PaymentKind::Back`.
    pub reason: Option<String>,
    pub state: PaymentState,
    /// The account that entered the payment.
    pub entered_by: Option<AccountId>,
    /// The account and staff role that confirmed or disputed the payment.
    pub judged_by: Option<(AccountId, StaffRole)>,
    pub judged_on: Option<Day>,
    /// Why the village disputed the payment.
    pub refused_because: Option<String>,
    pub recorded_at: Timestamp,
    pub version: i64,
}

impl HasPersonalData for Payment {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_staff_accounts(
            "payment.entered_by, judged_by",
            "to make sure that a second person confirms",
        )]
    }
}

/// Sums payments minus refunds, over the entries for which `counts` returns true.
fn sum_payments_minus_refunds(payments: &[Payment], counts: impl Fn(&Payment) -> bool) -> Fen {
    let signed = payments.iter().filter(|one| counts(one)).map(|one| match one.kind {
        PaymentKind::Paid => one.amount.as_i64(),
        PaymentKind::Back => one.amount.as_i64().saturating_neg(),
    });
    Fen::new(signed.fold(0_i64, i64::saturating_add))
}

/// The net sum of the confirmed payments: the money that the project has received.
pub fn confirmed_total(payments: &[Payment]) -> Fen {
    sum_payments_minus_refunds(payments, |one| one.state == PaymentState::Confirmed)
}

/// The net sum of all undisputed payments, including unconfirmed ones.
pub fn undisputed_payments_total(payments: &[Payment]) -> Fen {
    sum_payments_minus_refunds(payments, |one| one.state != PaymentState::Refused)
}

/// The part of an award that is used up. A refund frees its amount only once confirmed, because the village may still
/// dispute it.
pub fn used_award_amount(payments: &[Payment]) -> Fen {
    sum_payments_minus_refunds(payments, |one| match one.kind {
        PaymentKind::Paid => one.state != PaymentState::Refused,
        PaymentKind::Back => one.state == PaymentState::Confirmed,
    })
}

/// The part of a project's cost that neither other money nor paid awards cover. `payments` are the payments of all its
/// claims. Returns `None` if the current inputs `now` have no figure for other money.
pub fn unfunded_cost(now: &AwardInputs, payments: &[Payment]) -> Option<Fen> {
    let others = now.others.map(|others| NonAwardFunding { awards: used_award_amount(payments), ..others });
    AwardInputs { others, ..now.clone() }.uncovered_cost()
}

/// The part of an approved award that is payable by `today`: the instalments whose trigger has occurred, plus the
/// retained amount once the retention period after acceptance is over. `began` and `accepted` are the project's dates.
pub fn award_payable_by_today(
    scheme: &AwardScheme,
    award: Fen,
    began: Option<Day>,
    accepted: Option<Day>,
    today: Day,
) -> Fen {
    let (parts, held) = split_into_instalments(scheme, award);
    let come = |trigger: InstalmentPaymentTrigger| match trigger {
        InstalmentPaymentTrigger::Approval => true,
        InstalmentPaymentTrigger::Begin => began.is_some(),
        InstalmentPaymentTrigger::Acceptance => accepted.is_some(),
    };
    // A scheme without instalments pays on approval, except for the amount retained until after acceptance.
    let triggers =
        scheme.instalments.iter().map(|one| one.trigger).chain(std::iter::repeat(InstalmentPaymentTrigger::Approval));
    let now: i64 = parts.iter().zip(triggers).filter(|(_, trigger)| come(*trigger)).map(|(one, _)| one.as_i64()).sum();
    let over = match (scheme.retention, accepted) {
        (None, _) => true,
        (Some(held), Some(day)) => day.plus_months(held.months) <= today,
        (Some(_), None) => false,
    };
    Fen::new(if over { now.saturating_add(held.as_i64()) } else { now })
}

#[derive(Clone, Copy, Debug)]
pub struct PaymentForm<'a> {
    pub kind: PaymentKind,
    /// The amount in yuan, as typed.
    pub amount: &'a str,
    pub day: Option<Day>,
    pub office: &'a str,
    /// The number of the voucher.
    pub voucher: &'a str,
    /// The `position` of the corrected payment.
    pub corrects: Option<i64>,
    pub reason: &'a str,
}

/// Whether a transfer of `paid_on` may have left before the project's ground fell. The fall must not keep it out of the books.
pub fn may_precede_fall(project: &Project, paid_on: Option<Day>) -> bool {
    match project.ground {
        Ground::Holds => false,
        Ground::Overturned => true,
        Ground::Stopped => paid_on <= project.ended_on,
    }
}

/// Creates a payment, or a return that corrects an earlier one. `due` is the total payable by now (`award_payable_by_today`);
/// `before` are the claim's earlier payments.
pub fn create_payment(
    claim: &Claim,
    form: &PaymentForm<'_>,
    before: &[Payment],
    due: Fen,
    (id, by, now, today): (PaymentId, Option<AccountId>, Timestamp, Day),
) -> Result<Payment, Vec<ClaimRefusal>> {
    let mut faults = ValidationErrors::<ClaimRefusal>::default();
    faults.take_value_or_add_error(claim.on_ground(Ground::Holds).check_step(ClaimStep::Pay));
    if before.len() >= CLAIM_PAYMENTS_MAX {
        faults.add(ClaimRefusal::TooMany { max: i64::try_from(CLAIM_PAYMENTS_MAX).unwrap_or(i64::MAX) });
    }
    let amount = Fen::parse_positive_yuan(form.amount);
    let amount = faults.take_value_or_add_error(amount.ok_or(ClaimRefusal::Amount));
    let has = used_award_amount(before);
    if let Some(amount) = amount {
        match form.kind {
            PaymentKind::Paid => {
                let left = |of: Fen| Fen::new(of.as_i64().saturating_sub(has.as_i64()).max(0));
                if amount > left(claim.settled_or_claimed_award()) {
                    faults.add(ClaimRefusal::TooMuch { left: left(claim.settled_or_claimed_award()) });
                } else if amount > left(due) {
                    faults.add(ClaimRefusal::NotDue { due: left(due) });
                }
            }
            PaymentKind::Back => {
                let of = |one: &&Payment| {
                    Some(one.position) == form.corrects
                        && one.kind == PaymentKind::Paid
                        && one.state == PaymentState::Confirmed
                };
                match before.iter().find(of) {
                    None => faults.add(ClaimRefusal::NoEntry),
                    Some(one) => {
                        let back = sum_payments_minus_refunds(before, |other| {
                            other.corrects == Some(one.position) && other.state != PaymentState::Refused
                        });
                        // The refund `back` is negative, so adding it lowers the amount paid.
                        let paid = Fen::new(one.amount.as_i64().saturating_add(back.as_i64()));
                        if amount > paid {
                            faults.add(ClaimRefusal::NotPaid { paid });
                        }
                    }
                }
            }
        }
    }
    let paid_on = faults.take_value_or_add_error(form.day.ok_or(ClaimRefusal::DayMissing));
    if let Some(on) = paid_on {
        if on > today {
            faults.add(ClaimRefusal::DayToCome);
        }
        if let Some(day) = claim.decided_on.filter(|day| on < *day) {
            faults.add(ClaimRefusal::TooEarly { day });
        }
    }
    let office = faults.take_value_or_add_error(validate_single_line(form.office, "office"));
    let voucher = faults.take_value_or_add_error(validate_single_line(form.voucher, "voucher"));
    let (corrects, reason) = match form.kind {
        PaymentKind::Paid => (None, Some(None)),
        PaymentKind::Back => (
            form.corrects,
            faults
                .take_value_or_add_error(
                    text::parse_multiline_text(form.reason, CLAIM_TEXT_CHARS_MAX)
                        .map_err(TextFieldError::for_field("reason")),
                )
                .map(Some),
        ),
    };
    let made = (|| {
        Some(Payment {
            id,
            claim: claim.id,
            project: claim.project,
            matter: claim.matter,
            position: before.iter().map(|one| one.position).max().unwrap_or(0).saturating_add(1),
            kind: form.kind,
            amount: amount?,
            paid_on: paid_on?,
            office: office?,
            voucher: voucher?,
            corrects,
            reason: reason?,
            state: PaymentState::Entered,
            entered_by: by,
            judged_by: None,
            judged_on: None,
            refused_because: None,
            recorded_at: now,
            version: 1,
        })
    })();
    faults.into_result(made)
}

crate::steps! {
    PaymentStep for Payment(payment) -> ClaimRefusal;
    ConfirmOrDispute(ConfirmAward): if payment.state != PaymentState::Entered => Payment { state: payment.state };
}

impl Payment {
    /// Rejects a new payment above `unfunded_cost`. This is needed although the recalculated awards together fit the
    /// cost, because another claim may have been overpaid and not yet refunded.
    pub fn check_within_unfunded_cost(&self, now: &AwardInputs, payments: &[Payment]) -> Result<(), ClaimRefusal> {
        match unfunded_cost(now, payments) {
            Some(left) if self.kind == PaymentKind::Paid && self.amount > left => Err(ClaimRefusal::OverCost { left }),
            _ => Ok(()),
        }
    }
    fn record_confirmation_or_dispute(
        &self,
        state: PaymentState,
        (by, role): (AccountId, StaffRole),
        refused_because: Option<String>,
        today: Day,
    ) -> Result<Self, ClaimRefusal> {
        self.check_step(PaymentStep::ConfirmOrDispute)?;
        if took_part(by, [self.entered_by]) {
            return Err(ClaimRefusal::EnteredByYou);
        }
        Ok(Self { state, judged_by: Some((by, role)), judged_on: Some(today), refused_because, ..self.clone() })
    }
    /// Confirms that the village saw the payment on its account.
    pub fn confirm(&self, by: (AccountId, StaffRole), today: Day) -> Result<Self, ClaimRefusal> {
        self.record_confirmation_or_dispute(PaymentState::Confirmed, by, None, today)
    }
    /// Records that the village disputes the payment.
    pub fn dispute(&self, by: (AccountId, StaffRole), reason: &str, today: Day) -> Result<Self, ClaimRefusal> {
        let reason =
            text::parse_multiline_text(reason, CLAIM_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("because"))?;
        self.record_confirmation_or_dispute(PaymentState::Refused, by, Some(reason), today)
    }
}

impl Waits for Payment {
    type Known = PendingTaskParent;
    fn waits(&self, project: &PendingTaskParent) -> Vec<PendingTask> {
        let duty = PendingTask::new_staff_task(PendingTaskKind::PaymentConfirm, project.place)
            .with_matter(self.matter)
            .with_page(self.claim)
            .with_pending_since_day(self.paid_on)
            .with_excluded_account(self.entered_by);
        PendingTask { amount: Some(self.amount), ..duty }.into_vec_if(self.allows(PaymentStep::ConfirmOrDispute))
    }
}

impl Auditable for Payment {
    const NOUN: EntityKind = EntityKind::Payment;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("claim", self.claim);
        sheet.write_id("project", self.project);
        sheet.write_id("matter", self.matter);
        sheet.write_int("position", self.position);
        sheet.write_enum("kind", self.kind);
        sheet.write_money("amount", self.amount);
        sheet.write_day("paid_on", self.paid_on);
        sheet.write_text_digest("office", &self.office);
        sheet.write_text_digest("voucher", &self.voucher);
        sheet.write_optional_int("corrects", self.corrects);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_enum("state", self.state);
        sheet.write_optional_enum("judged_post", self.judged_by.map(|(_, role)| role));
        sheet.write_optional_day("judged_on", self.judged_on);
        sheet.write_optional_text_digest("refused_because", self.refused_because.as_deref());
        sheet.write_timestamp("recorded_at", self.recorded_at);
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["office", "voucher", "reason", "refused_because"])
    }
}

impl Public for Payment {
    fn public(&self) -> Option<SearchListing> {
        (self.state == PaymentState::Confirmed).then(|| {
            SearchListing::new_part_of_parent(self.claim)
                .with_searchable_texts([&self.office])
                .with_searchable_texts(&self.reason)
        })
    }
}
