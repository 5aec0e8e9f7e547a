//! Bills (报账单): an invoice or receipt (the "paper"), four signatures, the reserved and paid money, and the handover
//! to the township's accounting agency.
//!
//! The program pays nothing. It records who signed and what the bank did. States: `docs/reference/bills.md`.

mod copied;
mod limits;
mod outside;
mod overrun;
mod payees;
mod paying;
mod refiling;
mod refund;
mod review;
mod signing;
#[cfg(test)]
mod tests;
mod writing;

pub use limits::{ResolutionCover, SpendingLimits};
pub use overrun::{ContractOverrun, ContractPaymentContext, compute_owed_retention, sum_approved_to, sum_reserved};
pub use paying::{BillPayment, BillPaymentForm};
pub use refiling::is_refiling;
pub use refund::{RefundLine, format_refund_lines, parse_refund_lines};
pub use review::RequiredReview;
pub use signing::{Signature, Signer};
pub use writing::{BillForm, BillInvoiceDetails, NewBillContext, PossibleDuplicateBills, create_bill};

use crate::id::{BillId, CashbookId, FacilityId, FileId, HoldId, MatterId, PlaceId, ProjectId, ResolutionId};
use crate::money::Fen;
use crate::people::standing::{Action, StaffRole};
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::public::{Public, SearchListing};
use crate::public::{SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::TextFieldError;
use crate::rules::RuleRef;
use crate::rules::spending::{BillSigningOrder, ReviewingBody};
use crate::steps::Steps;
use crate::time::{Day, Timestamp};
use crate::token::StrEnum;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, STEP_IN_DAYS, Waits};
use crate::{refusals, str_enum};
use uuid::Uuid;

/// The maximum length of a purpose, payee, name or number, in characters.
pub const BILL_LINE_CHARS_MAX: usize = 60;
/// The maximum length of a reason, in characters.
pub const BILL_REASON_CHARS_MAX: usize = 300;
/// The maximum number of photos and files per bill.
pub const BILL_ATTACHMENTS_MAX: usize = 12;
/// The maximum number of notes per bill. A bill at this limit can still be withdrawn.
pub const BILL_HISTORY_ENTRIES_MAX: usize = 100;
/// The maximum number of bills in one batch (bundle) handed to the township's accounting agency.
pub const BILLS_PER_BUNDLE_MAX: usize = 30;

str_enum! {
    pub enum BillState = "bill-state" {
        /// Awaiting a signature.
        Signing = "signing",
        /// Returned by a signer; the village corrects or withdraws it.
        Returned = "returned",
        /// All required signatures are given, and the money is reserved.
        Approved = "approved",
        /// The bill has been paid.
        Paid = "paid",
        /// Handed to the township's accounting agency.
        Handed = "handed",
        /// The accounting agency, or the supervision committee after the payment, asks for more information.
        SentBack = "sent_back",
        /// Booked by the accounting agency.
        Taken = "taken",
        /// Withdrawn before payment.
        Withdrawn = "withdrawn",
    }
    /// The role in which a person signs a bill.
    pub enum SignerRole = "bill-role" {
        /// The person who made the purchase and writes the bill (经手人).
        Handler = "handler",
        /// The person who saw the goods or the work (证明人).
        Witness = "witness",
        /// A member of the supervision committee.
        Checker = "checker",
        /// The person who approves the payment (审批人).
        Approver = "approver",
    }
    /// Which approvals are needed before the payment.
    pub enum ApprovalPath = "bill-way" {
        /// The bill needs all four signatures, and the agreement of the bodies that its amount requires.
        Full = "full",
        /// The hamlet has agreed to the spending, so the four signatures are enough. Supervision signs last, when it
        /// looks at the job.
        Short = "short",
        /// Copied from the agency's list. It was signed on paper, and we know no signer.
        Agency = "agency",
    }
    /// What a bill can pay for, other than a project.
    pub enum BillSubjectKind = "bill-subject" {
        /// A small job approved at an informal meeting (doorstep job).
        Job = "job",
        /// A work order of a facility.
        WorkOrder = "work_order",
        /// Its lines are paid in batches, on the pages of the distribution.
        Distribution = "distribution",
        /// What a project left of a levy, of gifts or of a subsidy. The id is the project's.
        Refund = "refund",
        /// One gift that goes back whole.
        GiftReturn = "gift_return",
    }
    /// The kind of event in a bill's history.
    pub enum BillHistoryEntryKind = "bill-note" {
        /// A reviewing body agreed to the bill.
        Agreed = "agreed",
        /// The committee asked the township to approve.
        Referred = "referred",
        /// Written after the ground of its project fell, or between two contracts.
        Late = "late",
        /// A signer returned the bill.
        Returned = "returned",
        /// The bill was rewritten, which voids earlier agreements.
        Rewritten = "rewritten",
        /// The payment was reversed.
        TakenBack = "taken_back",
        /// The accounting agency or the supervision committee sent the paid bill back with a query.
        SentBack = "sent_back",
        /// The village answered the query on a sent-back bill.
        Answered = "answered",
        /// The bill was withdrawn.
        Withdrawn = "withdrawn",
        /// An outsider returned a withdrawn bill with the same paper.
        ReturnedBefore = "returned_before",
        /// No supervisor may sign, so the township checks.
        CheckReferred = "check_referred",
        /// Another body's yes was noted after supervision had signed.
        Unseen = "unseen",
        /// The paid job was queried or dropped.
        Doubted = "doubted",
        /// Somebody outside the committee ended the doubt.
        Settled = "settled",
        /// A copied line breaks a spending limit.
        OverLimit = "over_limit",
        /// The agency reversed the payment, or a part of it.
        RedInk = "red_ink",
        /// Why a gift goes back.
        Reason = "reason",
    }
}

impl SignerRole {
    /// The permission required to sign in this role.
    pub const fn required_permission(self) -> Action {
        match self {
            Self::Handler => Action::WriteBill,
            Self::Witness => Action::WitnessBill,
            Self::Checker => Action::CheckBill,
            Self::Approver => Action::ApproveBill,
        }
    }
}

/// A photo or file of a bill's invoice or receipt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BillAttachment {
    pub file: FileId,
    /// SHA-256 of the stored bytes.
    pub digest: [u8; 32],
}

/// An immutable event in a bill's history. Only staff may read its text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BillHistoryEntry {
    pub kind: BillHistoryEntryKind,
    /// The reviewing body that agreed, for a note of the kind `Agreed`.
    pub body: Option<ReviewingBody>,
    pub on: Day,
    /// The author's staff role.
    pub role: StaffRole,
    /// A reason, an answer, or a reference to the minutes of an agreement.
    pub words: Option<String>,
}

/// A bill. List queries leave `papers` and `notes` empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bill {
    pub id: BillId,
    pub cashbook: CashbookId,
    /// The place that owns the bill's cash book.
    pub place: PlaceId,
    /// The bill's 1-based number in the cash book.
    pub number: i64,
    pub matter: Option<MatterId>,
    pub project: Option<ProjectId>,
    pub facility: Option<FacilityId>,
    pub subject: Option<(BillSubjectKind, Uuid)>,
    pub way: ApprovalPath,
    pub says: BillInvoiceDetails,
    pub resolution: Option<ResolutionId>,
    /// The order of signatures in force when the bill was written.
    pub order: BillSigningOrder,
    /// The rule under which the bill was approved; `None` before approval, or if the county has none.
    pub rule: Option<RuleRef>,
    /// The amount that determined which reviews were required: this bill plus the payee's related bills.
    pub together: Option<Fen>,
    pub handler: Signature,
    pub witness: Option<Signature>,
    pub checker: Option<Signature>,
    pub approver: Option<Signature>,
    /// The reservation (hold) of the bill's money, while the bill is approved.
    pub hold: Option<HoldId>,
    pub paid: Option<BillPayment>,
    /// The number of the batch (bundle) in which the bill was last sent to the accounting agency.
    pub bundle: Option<i64>,
    /// The voucher number under which the township's accounting agency booked the bill.
    pub voucher: Option<String>,
    pub state: BillState,
    /// The date of the bill's last state change.
    pub moved_on: Day,
    pub created_at: Timestamp,
    pub version: i64,
    pub refunds: Vec<RefundLine>,
    pub papers: Vec<BillAttachment>,
    pub notes: Vec<BillHistoryEntry>,
}

refusals! {
    pub enum BillRefusal {
        /// The bill's state does not allow this action.
        State { state: BillState } => Conflict("refusal-bill-state").values(state),
        /// The signer typed a reason for returning the bill but pressed the sign button.
        Undecided => Invalid("refusal-bill-undecided").field("reason"),
        /// The input is not an amount above zero.
        Amount => Invalid("refusal-bill-amount").field("amount"),
        /// The invoice's total is invalid, or less than the part that this bill pays.
        Whole => Invalid("refusal-bill-whole").field("whole"),
        /// Exactly one payee must be given: a firm or a private person.
        Payee => Invalid("refusal-bill-payee").field("payee"),
        /// The day is missing or in the future.
        Day => Invalid("refusal-bill-day").field("day"),
        /// The day is before that of the preceding step.
        Early { day: Day } => Invalid("refusal-bill-early").field("day").values(day),
        /// The invoice is dated in a closed month, and the `late` checkbox was not ticked.
        Closed { day: Day } => Invalid("refusal-bill-closed").field("late").values(day),
        /// No fund (purse) was chosen, or it is earmarked for something else.
        Purse => Invalid("refusal-bill-purse").field("purse"),
        /// The fund (purse) has too little unreserved money.
        Short { free: Fen } => Invalid("refusal-bill-short").field("amount").values(free),
        /// No spending category was chosen.
        Item => Invalid("refusal-bill-item").field("item"),
        /// The budget has no such line.
        Line => Invalid("refusal-bill-line").field("line"),
        /// The bills of a job or a work order would exceed its limit.
        Limit { left: Fen } => Invalid("refusal-bill-limit").field("amount").values(left),
        /// The project or job does not currently accept bills.
        NotOpen => Conflict("refusal-bill-not-open"),
        /// The bill has no attached invoice or receipt, or too many.
        Papers => Invalid("refusal-bill-papers").field("photos").values(max = BILL_ATTACHMENTS_MAX),
        /// The same file is attached to another bill.
        SameFile { number: i64, place: String } => Invalid("refusal-bill-same-file").field("photos").values(number, place),
        /// Another bill has the same receipt number.
        SameReceipt { number: i64, place: String } => Invalid("refusal-bill-same-receipt").field("receipt").values(number, place),
        /// The bills that pay parts of one invoice would exceed its total.
        Parts { left: Fen } => Invalid("refusal-bill-parts").field("amount").values(left),
        /// Another bill has the same payee, day and amount, and the `another` checkbox was not ticked.
        SameBill { number: i64 } => Invalid("refusal-bill-same-bill").field("another").values(number),
        /// Another role must sign first.
        Turn { role: SignerRole } => Conflict("refusal-bill-turn").values(role),
        /// The bill was rewritten after the signer opened it.
        Changed => Conflict("refusal-bill-changed"),
        /// The signer has signed in another role.
        Twice { role: SignerRole } => Forbidden("refusal-bill-twice").values(role),
        NotedWitness => Forbidden("refusal-bill-noted-witness"),
        /// The payee is the signer, or a member of the signer's household.
        Own => Forbidden("refusal-bill-own"),
        /// The witness who signed the invoice is also the handler or the payee.
        Witness => Invalid("refusal-bill-witness").field("witness"),
        /// A body whose agreement is required for a bill of this amount has not agreed.
        Body { body: ReviewingBody, sum: Fen } => Conflict("refusal-bill-body").values(body, sum),
        /// A bill of this amount requires a valid resolution.
        Resolution { sum: Fen } => Conflict("refusal-bill-resolution").values(sum),
        ResolutionNotInForce => Conflict("refusal-bill-resolution-not-in-force"),
        /// Other bills and projects have used up the resolution's sum.
        HeldByTownship => Conflict("refusal-bill-held"),
        Late => Conflict("refusal-bill-late"),
        AboveSettled { left: Fen } => Invalid("refusal-bill-above-settled").field("amount").values(left),
        /// It was unpaid in a restored backup, and may have been paid since.
        BankUnchecked => Conflict("refusal-bill-bank-unchecked"),
        JobDoubted => Conflict("refusal-bill-job-doubted"),
        ResolutionUsed { left: Fen } => Conflict("refusal-bill-resolution-used").values(left),
        ReservedForContractor { left: Fen } => Invalid("refusal-bill-reserved-for-contractor").field("amount").values(left),
        NeedsProject { sum: Fen } => Invalid("refusal-bill-needs-project").field("amount").values(sum),
        /// A person's name is not published, so this would hide the firm.
        FirmAsPerson => Invalid("refusal-bill-firm-as-person").field("payee"),
        NeedsDecidedSum { sum: Fen } => Conflict("refusal-bill-needs-decided-sum").values(sum),
        DecidedByOtherBody => Conflict("refusal-bill-other-body"),
        ResolutionDoubtful => Conflict("refusal-bill-resolution-doubtful"),
        NeedsTownship { sum: Fen } => Conflict("refusal-bill-needs-township").values(sum),
        /// The village's works outside projects pass a threshold together.
        WorksAddUp { sum: Fen } => Conflict("refusal-bill-works-add-up").values(sum),
        ReturnedBefore => Conflict("refusal-bill-returned-before"),
        Referred => Conflict("refusal-bill-referred"),
        Unseen => Conflict("refusal-bill-unseen"),
        SupervisionChecks => Forbidden("refusal-bill-supervision-checks"),
        /// The payee stands for several people, so nobody can tell who may sign.
        Unlisted => Invalid("refusal-bill-unlisted").field("payees"),
        PayeeLine { line: usize, max: usize } => Invalid("refusal-bill-payee-line").field("payees").values(line, max),
        PayeeSum { sum: Fen } => Invalid("refusal-bill-payee-sum").field("payees").values(sum),
        /// The lines of a refund are paid together.
        InFull { approved: Fen } => Invalid("refusal-bill-in-full").field("amount").values(approved),
        RefundPending { number: i64 } => Conflict("refusal-bill-refund-pending").values(number),
        RefundOutdated => Conflict("refusal-bill-refund-outdated"),
        NoWitness => Invalid("refusal-bill-no-witness").field("witness"),
        /// The form selects none of the bodies whose agreement is missing.
        NoBody => Invalid("refusal-bill-no-body").field("body"),
        /// The payment exceeds the approved amount.
        Above { approved: Fen } => Invalid("refusal-bill-above").field("amount").values(approved),
        /// Amounts of `from` or more must be paid by bank transfer, not in cash.
        TransferOnly { from: Fen } => Invalid("refusal-bill-cash").field("till").values(from),
        /// The supervision committee has not checked the bill.
        Unchecked { number: i64 } => Conflict("refusal-bill-unchecked").values(number),
        /// The bill already has `BILL_HISTORY_ENTRIES_MAX` notes.
        Full => Conflict("refusal-bill-full"),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
        /// The cash book rejects the booking.
        Cash(super::CashRefusal),
    }
}

impl Bill {
    /// Whether the bill is public, which it is once approved. Attachments, reasons and a private payee stay visible to
    /// staff only.
    pub const fn is_public(&self) -> bool {
        match self.state {
            BillState::Signing | BillState::Returned => false,
            BillState::Withdrawn => self.approver.is_some(),
            _ => true,
        }
    }

    /// The amount paid, or else the amount requested. Zero once the bill is withdrawn.
    pub fn paid_or_requested_amount(&self) -> Fen {
        match (&self.paid, self.state) {
            (_, BillState::Withdrawn) => Fen::default(),
            (Some(paid), _) => paid.amount,
            (None, _) => self.says.amount,
        }
    }

    pub const fn is_payout(&self) -> bool {
        matches!(self.subject, Some((BillSubjectKind::Distribution, _)))
    }

    fn check_state(&self, states: &[BillState]) -> Result<(), BillRefusal> {
        if states.contains(&self.state) { Ok(()) } else { Err(BillRefusal::State { state: self.state }) }
    }

    /// Moves the bill to `state` and adds a note. `words` come from the form field `reason`.
    fn transition_with_note(
        &self,
        state: BillState,
        kind: BillHistoryEntryKind,
        words: &str,
        (role, on): (StaffRole, Day),
    ) -> Result<Self, BillRefusal> {
        if self.notes.len() >= BILL_HISTORY_ENTRIES_MAX
            && !matches!(kind, BillHistoryEntryKind::Withdrawn | BillHistoryEntryKind::Settled)
        {
            return Err(BillRefusal::Full);
        }
        let words = Some(
            crate::text::parse_multiline_text(words, BILL_REASON_CHARS_MAX)
                .map_err(TextFieldError::for_field("reason"))?,
        );
        let mut next = Self { state, moved_on: on, ..self.clone() };
        next.notes.push(BillHistoryEntry { kind, body: None, on, role, words });
        Ok(next)
    }

    /// Withdraws an unpaid bill. The caller must release its reserved money (hold).
    pub fn withdraw(&self, reason: &str, by: (StaffRole, Day)) -> Result<Self, BillRefusal> {
        self.check_step(BillStep::Withdraw)?;
        Ok(Self {
            hold: None,
            ..self.transition_with_note(BillState::Withdrawn, BillHistoryEntryKind::Withdrawn, reason, by)?
        })
    }
}

impl HasPersonalData for Bill {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::for_staff_accounts(
                "bill.handler_id, witness_id, checker_id, approver_id",
                "to make sure that four people sign",
            ),
            PersonalDataColumns::for_names_in_public_documents(
                "bill.handler, witness, checker, approver",
                "who signed for a payment; public",
            ),
            PersonalDataColumns::for_names_in_public_documents(
                "bill.payee, payees",
                "the person who was paid; staff only",
            ),
        ]
    }
}

impl Public for Bill {
    fn public(&self) -> Option<SearchListing> {
        let heading = SearchResultHeading::new(SearchListingKind::Bill, self.says.dated)
            .with_title(&self.says.purpose)
            .with_place(self.place);
        let listing =
            heading.into_root_listing().with_searchable_texts((!self.says.personal).then_some(&self.says.payee));
        self.is_public().then(|| listing.unindexed_unless(self.state != BillState::Withdrawn))
    }
}

crate::steps! {
    BillStep for Bill(bill) -> BillRefusal;
    Witness(WitnessBill): if bill.next_signer_role() != Some(SignerRole::Witness) => State { state: bill.state };
    Check(CheckBill): if bill.next_signer_role() != Some(SignerRole::Checker) => State { state: bill.state };
    Approve(ApproveBill): if bill.next_signer_role() != Some(SignerRole::Approver) => State { state: bill.state };
    Correct(WriteBill):
        if !matches!(bill.state, BillState::Signing | BillState::Returned) || bill.has_own_list() => State { state: bill.state };
    Withdraw(WriteBill):
        if !matches!(bill.state, BillState::Signing | BillState::Returned | BillState::Approved) => State { state: bill.state };
    Answer(WriteBill): if bill.state != BillState::SentBack => State { state: bill.state };
    // Earlier releases approved a small job's bill without supervision.
    Pay(KeepCash):
        if bill.state != BillState::Approved || bill.is_payout() => State { state: bill.state },
        if bill.checker.is_none() => State { state: BillState::Signing };
    Settle(SettleDispute): if bill.find_open_doubt().is_none() => State { state: bill.state };
    TakeBack(KeepCash): if !matches!(bill.state, BillState::Paid | BillState::SentBack) || bill.has_own_list() => State { state: bill.state };
    Hand(KeepCash): if bill.state != BillState::Paid || bill.checker.is_none() => State { state: bill.state };
    Take(TakeBill): if bill.state != BillState::Handed => State { state: bill.state };
    Refer(ApproveBill) needs Approve: if bill.is_referred_to_township() => State { state: bill.state };
}

impl Waits for Bill {
    type Known = ();
    fn waits(&self, (): &()) -> Vec<PendingTask> {
        let doubt = self.find_open_doubt().map(|note| {
            self.build_task(PendingTaskKind::BillDoubt)
                .with_pending_since_day(note.on)
                .with_due_day(note.on.plus_days(STEP_IN_DAYS))
        });

        doubt.into_iter().chain(self.find_next_task()).collect()
    }
}

impl Bill {
    fn build_task(&self, kind: PendingTaskKind) -> PendingTask {
        let task = PendingTask::new_staff_task(kind, self.place)
            .with_visibility(PendingTaskVisibility::Staff)
            .with_matter(self.matter)
            .with_title(&self.says.purpose);

        PendingTask { amount: Some(self.paid_or_requested_amount()), ..task }
    }

    pub fn find_next_task(&self) -> Option<PendingTask> {
        let next = self.find_first_allowed([
            (BillStep::Answer, PendingTaskKind::BillMend),
            (BillStep::Pay, PendingTaskKind::BillPay),
            (BillStep::Take, PendingTaskKind::BillTake),
            (BillStep::Witness, PendingTaskKind::BillWitness),
            (BillStep::Check, PendingTaskKind::BillCheck),
            (BillStep::Hand, PendingTaskKind::BillHand),
            (BillStep::Approve, PendingTaskKind::BillApprove),
        ]);
        let kind = match next {
            _ if self.state == BillState::Returned => PendingTaskKind::BillMend,
            // A payout is paid through its dividend.
            _ if self.state == BillState::Approved && self.is_payout() => PendingTaskKind::BillPay,
            next => next?,
        };

        // Exclude the witness from checking their own bill. A pending task can exclude only one account, and of the
        // earlier signers only the witness can also be a checker.
        let barred = match kind {
            PendingTaskKind::BillWitness | PendingTaskKind::BillApprove => self.handler.account,
            PendingTaskKind::BillCheck => self.witness.as_ref().and_then(|one| one.account),
            _ => None,
        };
        let task = self.build_task(kind).with_pending_since_day(self.moved_on).with_excluded_account(barred);

        let is_referred = match kind {
            PendingTaskKind::BillApprove => self.is_referred_to_township(),
            PendingTaskKind::BillCheck => self.is_checked_by_township(),
            _ => false,
        };
        Some(if is_referred { task.with_addressee(PendingTaskAddressee::Post(StaffRole::Township)) } else { task })
    }
}

impl Auditable for Bill {
    const NOUN: EntityKind = EntityKind::Bill;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn shown(&self) -> DossierTextVisibility {
        if self.is_public() { DossierTextVisibility::Texts(&["purpose"]) } else { DossierTextVisibility::Draft }
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        let (says, paid) = (&self.says, self.paid.as_ref());
        sheet.write_id("cashbook", self.cashbook);
        sheet.write_id("place", self.place);
        sheet.write_int("number", self.number);
        sheet.write_optional_id("project", self.project);
        sheet.write_optional_id("facility", self.facility);
        sheet.write_optional_unsalted_str(
            "subject",
            self.subject.map(|(kind, id)| format!("{}/{id}", kind.as_str())).as_deref(),
        );
        sheet.write_enum("way", self.way);
        sheet.write_text_digest("purpose", &says.purpose);
        sheet.write_text_digest("payee", &says.payee);
        sheet.write_bool("personal", says.personal);
        sheet.write_money("amount", says.amount);
        sheet.write_optional_money("whole", says.whole);
        sheet.write_day("dated", says.dated);
        sheet.write_optional_text_digest("receipt", says.receipt.as_deref());
        sheet.write_id("purse", says.purse);
        sheet.write_enum("item", says.item);
        sheet.write_optional_text_digest("line", says.line.as_deref());
        sheet.write_optional_id("resolution", self.resolution);
        sheet.write_enum("order", self.order);
        sheet.write_optional_unsalted_str("rule", self.rule.as_ref().map(RuleRef::to_string).as_deref());
        sheet.write_optional_money("together", self.together);
        for role in SignerRole::ALL {
            let line = |one: &Signature| {
                format!("{} {} {}", one.on, one.account.map(|id| id.uuid()).unwrap_or_default(), one.name)
            };
            sheet.write_optional_text_digest(role.as_str(), self.signature(*role).map(line).as_deref());
        }
        sheet.write_optional_id("hold", self.hold);
        sheet.write_optional_money("paid", paid.map(|one| one.amount));
        sheet.write_optional_day("paid_on", paid.map(|one| one.on));
        sheet.write_optional_id("till", paid.map(|one| one.till));
        sheet.write_optional_id("movement", paid.map(|one| one.movement));
        sheet.write_optional_text_digest("reference", paid.and_then(|one| one.reference.as_deref()));
        sheet.write_optional_int("bundle", self.bundle);
        sheet.write_optional_text_digest("voucher", self.voucher.as_deref());
        sheet.write_enum("state", self.state);
        sheet.write_day("moved_on", self.moved_on);
        let papers: Vec<String> = self.papers.iter().map(|one| crate::hex::encode_hex(&one.digest)).collect();
        // Do not name this field `papers`: the archive export would read it as a list of file ids.
        sheet.write_unsalted_str("paper_digests", &papers.join(","));
        let note = |one: &BillHistoryEntry| {
            let (body, words) = (one.body.map_or("", StrEnum::as_str), one.words.as_deref().unwrap_or_default());
            format!("{} {} {} {body} {words}", one.on, one.role.as_str(), one.kind.as_str())
        };
        sheet.write_text_digest("notes", &self.notes.iter().map(note).collect::<Vec<_>>().join("\u{1}"));
        if !says.payees.is_empty() {
            sheet.write_text_digest("payees", &says.payees);
        }
        if !self.refunds.is_empty() {
            sheet.write_text_digest("refunds", &format_refund_lines(&self.refunds));
        }
    }
}
