//! Cash movements. A movement takes whole fen from one cell (an account and fund pair) to another, or between a cell
//! and the outside. Nothing else changes a balance. Movements are immutable: an opposite movement reverses one, and a
//! later movement corrects one.

use super::CashRefusal;
use crate::build::contribution::contains_account_like_number;
use crate::id::{AccountId, CashbookId, FacilityId, HoldId, Id, MatterId, MovementId, ProjectId, PurseId, TillId};
use crate::money::Fen;
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::TextFieldError;
use crate::str_enum;
use crate::text;
use crate::time::{Day, Timestamp};
use crate::wait::never_waits;
use uuid::Uuid;

/// Maximum length of a movement's public description, in characters.
pub const DESCRIPTION_CHARS_MAX: usize = 120;
/// The maximum length of a bank reference or receipt number, in characters.
pub const REFERENCE_CHARS_MAX: usize = 60;
/// Maximum number of movements in one voucher.
pub const VOUCHER_LINES_MAX: usize = 500;

str_enum! {
    /// The income or spending category under which the village's public financial report lists a cash book entry.
    pub enum CashCategory = "cash-item" {
        /// The opening balance of the cash book.
        Opening = "opening",
        /// Rent and contracts.
        Rent = "rent",
        /// Income of the collective's enterprises.
        Enterprise = "enterprise",
        /// Public subsidies other than awards.
        Subsidy = "subsidy",
        Gift = "gift",
        Award = "award",
        Levy = "levy",
        Interest = "interest",
        OtherIncome = "other_income",
        /// Received as a deposit, or to pass on. Neither belongs to the village.
        Deposit = "deposit",
        HeldForOthers = "held_for_others",
        LandCompensation = "land_compensation",
        /// Works of a project.
        Works = "works",
        /// Upkeep of a facility.
        Upkeep = "upkeep",
        /// Pay and allowances.
        Pay = "pay",
        Meetings = "meetings",
        /// Telephone, post and stationery.
        Office = "office",
        /// Water and power.
        Utilities = "utilities",
        Receptions = "receptions",
        /// Compensation for lost working time.
        LostTime = "lost_time",
        /// Public services and welfare.
        Welfare = "welfare",
        BankFee = "bank_fee",
        OtherSpending = "other_spending",
        /// A deposit goes back, or held money goes on to its owner.
        HeldPaidOut = "held_paid_out",
        /// Paid to members by their shares.
        Dividend = "dividend",
        /// An internal transfer within the cash book.
        Transfer = "transfer",
    }
    /// The total to which a category contributes: opening balance, income, spending or transfers.
    pub enum CategoryGroup = "cash-side" {
        /// The opening balance.
        Opening = "opening",
        Income = "income",
        Spending = "spending",
        /// Transfers inside the book.
        Transfer = "transfer",
    }
    /// The direction of a movement.
    pub enum MovementDirection = "cash-flow" {
        /// Money enters the cash book.
        In = "in",
        /// Money leaves the cash book.
        Out = "out",
        /// From one account (till) to another, within one fund (purse).
        BetweenTills = "between_tills",
        /// From one fund (purse) to another, within one account (till).
        BetweenPurses = "between_purses",
    }
    /// The kind of event that caused a movement or a reservation (hold).
    pub enum MovementCauseKind = "cash-cause" {
        /// A confirmed gift of money. The cause's id is a contribution id.
        Gift = "gift",
        /// A returned gift. The cause's id is a contribution id.
        GiftReturned = "gift_returned",
        /// What ended works left of a gift or a subsidy. The cause's id is that of the gift, or of the subsidy's purse.
        RestReturned = "rest_returned",
        /// A government award that arrived. The cause's id is a payment id.
        AwardPayment = "award_payment",
        /// A government award that was taken back. The cause's id is a payment id.
        AwardTakenBack = "award_taken_back",
        Bill = "bill",
        /// A household's payment of a levy.
        LevyReceipt = "levy_receipt",
        /// The surplus of a levy, refunded or carried over.
        LevyRest = "levy_rest",
        /// The organisation's own money, advanced until an award arrives.
        Bridge = "bridge",
        /// An advance repaid from the award.
        BridgeRepaid = "bridge_repaid",
        /// Money set aside for a facility, or a fee for its use.
        Upkeep = "upkeep",
        /// A line of the bank's statement, such as interest or a fee.
        Statement = "statement",
        /// The agency's list has it, or differs by it from what the book had.
        Agency = "agency",
        Opening = "opening",
        /// Entered by hand by the committee.
        Typed = "typed",
        /// A payee gave back part of the payment that it references.
        Refund = "refund",
        /// The members' resolution set money apart for the reserve and for themselves.
        Distribution = "distribution",
        /// A late correction of the movement that it references.
        Correction = "correction",
    }
}

impl CashCategory {
    /// The total (opening, income, spending or transfer) to which this category contributes.
    pub const fn category_group(self) -> CategoryGroup {
        match self {
            Self::Opening => CategoryGroup::Opening,
            Self::Rent
            | Self::Enterprise
            | Self::Subsidy
            | Self::Gift
            | Self::Award
            | Self::Levy
            | Self::Interest
            | Self::Deposit
            | Self::HeldForOthers
            | Self::LandCompensation
            | Self::OtherIncome => CategoryGroup::Income,
            Self::Works
            | Self::Upkeep
            | Self::Pay
            | Self::Meetings
            | Self::Office
            | Self::Utilities
            | Self::Receptions
            | Self::LostTime
            | Self::Welfare
            | Self::BankFee
            | Self::HeldPaidOut
            | Self::Dividend
            | Self::OtherSpending => CategoryGroup::Spending,
            Self::Transfer => CategoryGroup::Transfer,
        }
    }

    /// Returns the amount as it counts in this category's total: negative if the money flows the opposite way, as a
    /// refund does.
    pub const fn signed_amount(self, amount: Fen, leaves: bool) -> Fen {
        match (self.category_group(), leaves) {
            (CategoryGroup::Opening | CategoryGroup::Income, true) | (CategoryGroup::Spending, false) => {
                Fen::new(amount.as_i64().saturating_neg())
            }
            _ => amount,
        }
    }
}

/// A pair of a cash or bank account (till) and a fund (purse). Balances are kept per pair.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AccountFundPair {
    pub till: TillId,
    pub purse: PurseId,
}

/// The event that caused a movement or a reservation (hold). `id` refers to another entity and has no foreign key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MovementCause {
    pub kind: MovementCauseKind,
    pub id: Option<Uuid>,
}

impl MovementCause {
    /// Creates a cause that refers to an entity.
    pub const fn with_id<T>(kind: MovementCauseKind, id: Id<T>) -> Self {
        Self { kind, id: Some(id.uuid()) }
    }
    pub const fn without_id(kind: MovementCauseKind) -> Self {
        Self { kind, id: None }
    }
    /// Whether the movement has no source record, such as a bill or a gift, that depends on it. Only then may the
    /// committee reverse it by hand.
    pub const fn is_manually_reversible(self) -> bool {
        matches!(
            self.kind,
            MovementCauseKind::Typed
                | MovementCauseKind::Correction
                | MovementCauseKind::Statement
                | MovementCauseKind::Refund
        ) || matches!((self.kind, self.id), (MovementCauseKind::Opening, None))
    }

    /// Whether the movement brings an older project into the book. The id is then the project's.
    pub const fn is_project_opening(self) -> bool {
        matches!((self.kind, self.id), (MovementCauseKind::Opening, Some(_)))
    }

    pub(super) fn write_audit_fields(self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_enum("cause", self.kind);
        let Some(id) = self.id.map(|id| id.to_string()) else { return };
        // A levy receipt's id can be traced to a household, so log it only as a salted hash.
        if matches!(self.kind, MovementCauseKind::LevyReceipt | MovementCauseKind::LevyRest) {
            sheet.write_text_digest("cause_id", &id);
        } else {
            sheet.write_unsalted_str("cause_id", &id);
        }
    }
}

/// A movement that is not booked yet. `from` is `None` for money entering the book, and `to` for money leaving it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MovementDraft {
    pub amount: Fen,
    pub from: Option<AccountFundPair>,
    pub to: Option<AccountFundPair>,
    pub item: CashCategory,
    pub cause: MovementCause,
    /// The related project; if `None`, it is taken from the movement's funds (purses).
    pub project: Option<ProjectId>,
    /// The related facility; if `None`, it is taken from the movement's funds (purses).
    pub facility: Option<FacilityId>,
    /// Public description. Must not name a payer or a giver.
    pub words: Option<String>,
    /// The bank's reference or the number of a receipt. It is not public.
    pub reference: Option<String>,
    /// The earlier movement that this one corrects.
    pub corrects: Option<MovementId>,
    /// The movement that this one reverses; set by `Movement::draft_reversal`.
    pub reverses: Option<MovementId>,
}

impl MovementDraft {
    pub(crate) const fn with_source_and_target(
        from: Option<AccountFundPair>,
        to: Option<AccountFundPair>,
        amount: Fen,
        item: CashCategory,
        cause: MovementCause,
    ) -> Self {
        Self {
            amount,
            from,
            to,
            item,
            cause,
            project: None,
            facility: None,
            words: None,
            reference: None,
            corrects: None,
            reverses: None,
        }
    }
    /// Drafts a movement of money into the cash book.
    pub const fn new_incoming(to: AccountFundPair, amount: Fen, item: CashCategory, cause: MovementCause) -> Self {
        Self::with_source_and_target(None, Some(to), amount, item, cause)
    }
    /// Drafts a movement of money out of the cash book.
    pub const fn new_outgoing(from: AccountFundPair, amount: Fen, item: CashCategory, cause: MovementCause) -> Self {
        Self::with_source_and_target(Some(from), None, amount, item, cause)
    }
    /// Drafts a transfer that changes the account (till) or the fund (purse), but not both.
    pub const fn new_transfer(from: AccountFundPair, to: AccountFundPair, amount: Fen, cause: MovementCause) -> Self {
        Self::with_source_and_target(Some(from), Some(to), amount, CashCategory::Transfer, cause)
    }
}

/// Movements of one day that are booked together or not at all.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Voucher {
    pub cashbook: CashbookId,
    pub day: Day,
    /// The movements to book: 1 to `VOUCHER_LINES_MAX`. They are applied in order, and none may overdraw a balance.
    pub lines: Vec<MovementDraft>,
    /// The reservation (hold) that these lines pay out.
    pub hold: Option<HoldId>,
}

impl Voucher {
    pub fn from_single_movement(cashbook: CashbookId, day: Day, line: MovementDraft) -> Self {
        Self { cashbook, day, lines: vec![line], hold: None }
    }
}

/// A booked movement. [`MovementDraft`] explains the fields that both have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Movement {
    pub id: MovementId,
    pub cashbook: CashbookId,
    /// Sequence number in the book, from 1 and without gaps.
    pub number: i64,
    /// The number of the first movement in the same voucher.
    pub voucher: i64,
    pub day: Day,
    pub amount: Fen,
    pub from: Option<AccountFundPair>,
    pub to: Option<AccountFundPair>,
    pub item: CashCategory,
    pub cause: MovementCause,
    pub project: Option<ProjectId>,
    pub facility: Option<FacilityId>,
    /// The matter that the movement's project belongs to.
    pub matter: Option<MatterId>,
    pub words: Option<String>,
    pub reference: Option<String>,
    pub corrects: Option<MovementId>,
    /// The movement that this one reverses. Both have the same cause and item.
    pub reverses: Option<MovementId>,
    pub entered_by: Option<AccountId>,
    pub recorded_at: Timestamp,
}

impl Movement {
    pub fn direction(&self) -> MovementDirection {
        match (self.from, self.to) {
            (None, _) => MovementDirection::In,
            (_, None) => MovementDirection::Out,
            (Some(from), Some(to)) if from.purse == to.purse => MovementDirection::BetweenTills,
            _ => MovementDirection::BetweenPurses,
        }
    }

    /// The signed amount that the movement adds to its category's total.
    pub const fn signed_amount_in_category(&self) -> Fen {
        self.item.signed_amount(self.amount, self.to.is_none())
    }

    /// The signed amount by which the movement changes the balance of an account (till).
    pub fn account_balance_change(&self, till: TillId) -> Fen {
        let at = |end: Option<AccountFundPair>| {
            if end.is_some_and(|cell| cell.till == till) { self.amount.as_i64() } else { 0 }
        };
        Fen::new(at(self.to) - at(self.from))
    }

    /// Whether this is one household's levy payment or refund. The amount may reveal the household's size or exemption,
    /// so the public sees only sums of such movements.
    pub fn is_household_levy_movement(&self) -> bool {
        matches!(self.cause.kind, MovementCauseKind::LevyReceipt | MovementCauseKind::LevyRest)
            && self.item != CashCategory::Transfer
    }

    /// Returns the draft that reverses this movement.
    pub fn draft_reversal(&self) -> MovementDraft {
        MovementDraft {
            project: self.project,
            facility: self.facility,
            reverses: Some(self.id),
            ..MovementDraft::with_source_and_target(self.to, self.from, self.amount, self.item, self.cause)
        }
    }
}

/// Validates one line of public text. Refuses a bank account or identity card number (limit E8).
pub fn validate_public_text_line(raw: &str, max: usize, field: &'static str) -> Result<String, CashRefusal> {
    let line = text::parse_line(raw, max).map_err(TextFieldError::for_field(field))?;
    if contains_account_like_number(&line) { Err(CashRefusal::Number { field }) } else { Ok(line) }
}

never_waits!(Movement);

impl HasPersonalData for Movement {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_staff_accounts("movement.entered_by", "to say who booked money")]
    }
}

impl Auditable for Movement {
    const NOUN: EntityKind = EntityKind::Movement;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("cashbook", self.cashbook);
        sheet.write_int("number", self.number);
        sheet.write_int("voucher", self.voucher);
        sheet.write_day("day", self.day);
        sheet.write_money("amount", self.amount);
        sheet.write_enum("item", self.item);
        self.cause.write_audit_fields(sheet);
        // Leave empty fields out of the audit log entry to save space, because a county books many movements.
        let ids = [
            ("from_till", self.from.map(|cell| cell.till.uuid())),
            ("from_purse", self.from.map(|cell| cell.purse.uuid())),
            ("to_till", self.to.map(|cell| cell.till.uuid())),
            ("to_purse", self.to.map(|cell| cell.purse.uuid())),
            ("project", self.project.map(Id::uuid)),
            ("facility", self.facility.map(Id::uuid)),
            ("corrects", self.corrects.map(Id::uuid)),
            ("reverses", self.reverses.map(Id::uuid)),
        ];
        for (field, id) in ids {
            if let Some(id) = id {
                sheet.write_unsalted_str(field, &id.to_string());
            }
        }
        for (field, text) in [("words", &self.words), ("reference", &self.reference)] {
            if let Some(text) = text {
                sheet.write_text_digest(field, text);
            }
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["words"])
    }
}
