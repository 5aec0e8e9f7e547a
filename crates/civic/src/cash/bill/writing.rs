//! Creating and rewriting a bill, with checks against paying one invoice twice.

use super::payees::{format_payees, is_firm_name, is_group_name, is_name, parse_payees};
use super::{
    ApprovalPath, BILL_ATTACHMENTS_MAX, BILL_HISTORY_ENTRIES_MAX, BILL_LINE_CHARS_MAX, Bill, BillAttachment,
    BillHistoryEntry, BillHistoryEntryKind, BillRefusal, BillState, BillStep, BillSubjectKind, Signature, Signer,
};
use crate::cash::movement::{CashCategory, CategoryGroup, validate_public_text_line};
use crate::id::{BillId, CashbookId, FacilityId, MatterId, PlaceId, ProjectId, PurseId, ResolutionId};
use crate::money::Fen;
use crate::people::standing::StaffRole;
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::rules::spending::BillSigningOrder;
use crate::text;
use crate::time::{Day, Timestamp};
use crate::title::Title;
use sha2::{Digest, Sha256};
use uuid::Uuid;

/// An invoice number of at least this length is unique nationwide. An electronic invoice has 20 digits.
const UNIQUE_INVOICE_NUMBER_CHARS_MIN: usize = 16;

/// The details of a bill's invoice or receipt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BillInvoiceDetails {
    pub purpose: String,
    pub payee: String,
    /// Whether the payee is a private person, whose name only staff may see.
    pub personal: bool,
    /// The amount requested; always above zero.
    pub amount: Fen,
    /// The invoice's total, if this bill pays only a part of it: an instalment, or the share of one fund (purse).
    pub whole: Option<Fen>,
    /// The date on the invoice or receipt.
    pub dated: Day,
    /// The invoice or receipt number.
    pub receipt: Option<String>,
    pub purse: PurseId,
    /// The spending category under which the village's public financial report lists the bill.
    pub item: CashCategory,
    /// The name of a line of the project's budget.
    pub line: Option<String>,
    /// A line with name and amount for each of several private payees, or empty.
    pub payees: String,
}

/// Normalises a number or a name to its letters and digits, in one case and width.
pub(super) fn normalise_for_comparison(typed: &str) -> String {
    text::to_half_width(typed).chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

impl BillInvoiceDetails {
    /// The payee's name for public display; `None` for a private person.
    pub fn public_payee(&self) -> Option<&str> {
        (!self.personal).then_some(self.payee.as_str())
    }

    /// A hash that is equal for different spellings of one payee.
    pub fn payee_fingerprint(&self) -> [u8; 32] {
        Sha256::digest(normalise_for_comparison(&self.payee)).into()
    }

    /// A hash that is equal for two bills with the same receipt. Every shop has a receipt 001, so a short number is
    /// combined with its payee and village.
    pub fn receipt_fingerprint(&self, place: PlaceId) -> Option<[u8; 32]> {
        let typed = normalise_for_comparison(self.receipt.as_deref()?);
        let number = typed.strip_prefix("no").unwrap_or(&typed);
        let key = match number.len() {
            0 => return None,
            UNIQUE_INVOICE_NUMBER_CHARS_MIN.. => number.to_owned(),
            _ => format!("{place} {} {}", normalise_for_comparison(&self.payee), number.trim_start_matches('0')),
        };
        Some(Sha256::digest(key).into())
    }
}

/// The raw input of the bill form.
#[derive(Clone, Debug, Default)]
pub struct BillForm {
    pub purpose: String,
    /// The name of a firm or shop. Exactly one of `payee` and `person` must be filled.
    pub payee: String,
    pub person: String,
    /// The amount in yuan, as typed.
    pub amount: String,
    /// The invoice's total in yuan; empty unless the bill pays only a part of it.
    pub whole: String,
    pub day: Option<Day>,
    pub receipt: String,
    pub purse: Option<PurseId>,
    pub item: Option<CashCategory>,
    pub line: String,
    /// The name of a witness who signed the paper invoice; empty if the witness signs online.
    pub witness: String,
    /// Whether the handler confirms entering an invoice dated in a closed month.
    pub late: bool,
    /// Whether the handler confirms that this is not a duplicate of a bill with the same payee, day and amount.
    pub another: bool,
    /// Takes the place of `payee` and `person`.
    pub payees: String,
}

/// The context of a new bill: its cash book, and the project, job or work order that it pays for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewBillContext {
    pub cashbook: CashbookId,
    pub place: PlaceId,
    /// The last day of the last closed month.
    pub closed: Option<Day>,
    /// The funds (purses) that may pay the bill, each with its unreserved money.
    pub purses: Vec<(PurseId, Fen)>,
    /// The title of the project, job or work order.
    pub title: Option<Title>,
    /// Whether that project, job or work order accepts bills.
    pub open: bool,
    pub matter: Option<MatterId>,
    pub project: Option<ProjectId>,
    pub facility: Option<FacilityId>,
    /// The spending category, if the bill's subject determines it.
    pub item: Option<CashCategory>,
    /// The names of the project's budget lines that are paid in money.
    pub lines: Vec<String>,
    pub resolution: Option<ResolutionId>,
    pub subject: Option<(BillSubjectKind, Uuid)>,
    pub way: ApprovalPath,
    /// The maximum that further bills for the same subject may request in total.
    pub left: Option<Fen>,
}

/// Other bills that may be duplicates, excluding withdrawn ones. `of_file` and `of_receipt` include each bill's place
/// name.
#[derive(Clone, Debug, Default)]
pub struct PossibleDuplicateBills {
    /// Other bills that have the same file attached, each with its place name.
    pub of_file: Vec<(Bill, String)>,
    /// Bills with the same `receipt_key`.
    pub of_receipt: Vec<(Bill, String)>,
    /// The village's bills with the same payee and invoice date.
    pub of_day: Vec<Bill>,
}

fn parse_optional_name(typed: &str, field: &'static str) -> Result<Option<String>, crate::cash::CashRefusal> {
    (!typed.trim().is_empty()).then(|| validate_public_text_line(typed, BILL_LINE_CHARS_MAX, field)).transpose()
}

impl BillForm {
    /// Returns the payee, whether it is private, and the list if there are several.
    fn parse_payee(&self, item: Option<CashCategory>) -> Result<(String, bool, String), BillRefusal> {
        let (listed, is_wage) =
            (parse_payees(&self.payees)?, matches!(item, Some(CashCategory::Pay | CashCategory::LostTime)));
        let (sum, total) = (
            crate::money::sum_amounts(listed.iter().map(|(_, amount)| *amount)),
            Fen::parse_yuan(&self.whole).or(Fen::parse_yuan(&self.amount)),
        );
        match (
            parse_optional_name(&self.payee, "payee")?,
            parse_optional_name(&self.person, "person")?,
            listed.as_slice(),
        ) {
            (Some(firm), None, []) if (is_wage && is_group_name(&firm)) || firm.contains("干部") => {
                Err(BillRefusal::Unlisted)
            }
            (None, Some(person), []) if is_group_name(&person) => Err(BillRefusal::Unlisted),
            (None, person, listed)
                if person.iter().chain(listed.iter().map(|(name, _)| name)).any(|name| is_firm_name(name)) =>
            {
                Err(BillRefusal::FirmAsPerson)
            }
            (Some(firm), None, []) => Ok((firm, false, String::new())),
            (None, Some(person), []) => Ok((person, true, String::new())),
            (None, None, [_, ..]) if total.is_some_and(|total| total != sum) => Err(BillRefusal::PayeeSum { sum }),
            (None, None, [(only, _)]) => Ok((only.clone(), true, String::new())),
            (None, None, [(first, _), ..]) => {
                Ok((format!("{first}等{}人", listed.len()), true, format_payees(&listed)))
            }
            _ => Err(BillRefusal::Payee),
        }
    }

    /// Validates the form's fields without comparing against other bills. The result is used to look up the
    /// `PossibleDuplicateBills` for `create_bill`.
    pub fn validate(&self, ground: &NewBillContext, today: Day) -> Result<BillInvoiceDetails, Vec<BillRefusal>> {
        let mut faults = ValidationErrors::<BillRefusal>::default();
        let purpose =
            faults.take_value_or_add_error(validate_public_text_line(&self.purpose, BILL_LINE_CHARS_MAX, "purpose"));
        let payee = faults.take_value_or_add_error(self.parse_payee(ground.item.or(self.item)));
        let amount = faults.take_value_or_add_error(Fen::parse_positive_yuan(&self.amount).ok_or(BillRefusal::Amount));
        let whole = Fen::parse_yuan(&self.whole).filter(|whole| amount.is_none_or(|part| part <= *whole));
        if whole.is_none() && !self.whole.trim().is_empty() {
            faults.add(BillRefusal::Whole);
        }
        let dated = faults.take_value_or_add_error(self.day.filter(|day| *day <= today).ok_or(BillRefusal::Day));
        if let Some(day) = ground.closed.filter(|closed| !self.late && dated.is_some_and(|dated| dated <= *closed)) {
            faults.add(BillRefusal::Closed { day });
        }
        let receipt = faults.take_value_or_add_error(
            text::parse_optional_reference(&self.receipt, BILL_LINE_CHARS_MAX)
                .map_err(TextFieldError::for_field("receipt")),
        );
        let purse = faults.take_value_or_add_error(
            ground.purses.iter().find(|(id, _)| Some(*id) == self.purse).ok_or(BillRefusal::Purse),
        );
        if let Some(&(_, free)) = purse.filter(|(_, free)| amount.is_some_and(|amount| amount > *free)) {
            faults.add(BillRefusal::Short { free });
        }
        if let Some(left) = ground.left.filter(|left| amount.is_some_and(|amount| amount > *left)) {
            faults.add(BillRefusal::Limit { left });
        }
        let item = faults.take_value_or_add_error(
            ground
                .item
                .or(self.item)
                .filter(|item| item.category_group() == CategoryGroup::Spending)
                .ok_or(BillRefusal::Item),
        );
        let budget_line = ground.lines.iter().find(|name| **name == self.line).cloned();
        if budget_line.is_none() && !self.line.is_empty() {
            faults.add(BillRefusal::Line);
        }
        if faults
            .take_value_or_add_error(parse_optional_name(&self.witness, "witness"))
            .flatten()
            .is_some_and(|name| !is_name(&name))
        {
            faults.add(BillRefusal::NoWitness);
        }
        if !ground.open {
            faults.add(BillRefusal::NotOpen);
        }
        let says = (|| {
            let (payee, personal, payees) = payee?;
            Some(BillInvoiceDetails {
                purpose: purpose?,
                payee,
                personal,
                amount: amount?,
                whole: whole.filter(|whole| Some(*whole) != amount),
                dated: dated?,
                receipt: receipt?,
                purse: purse?.0,
                item: item?,
                line: budget_line,
                payees,
            })
        })();
        faults.into_result(says)
    }
}

impl PossibleDuplicateBills {
    /// Lists conflicts with bills for the same invoice. Sharing an invoice is allowed only if all its bills declare
    /// themselves parts of one total and stay within it.
    pub fn list_conflicts(&self, says: &BillInvoiceDetails, own: BillId, another: bool) -> Vec<BillRefusal> {
        let mut faults = Vec::new();
        let is_part = |other: &Bill| says.whole == Some(other.says.whole.unwrap_or(other.says.amount));
        let stranger = |(other, _): &&(Bill, String)| other.id != own && !is_part(other);
        if let Some((other, place)) = self.of_file.iter().find(stranger) {
            faults.push(BillRefusal::SameFile { number: other.number, place: place.clone() });
        }
        if let Some((other, place)) = self.of_receipt.iter().find(stranger) {
            faults.push(BillRefusal::SameReceipt { number: other.number, place: place.clone() });
        }
        let same_paper = self.of_file.iter().chain(&self.of_receipt).map(|(other, _)| other);
        // Compare by payee and day only if one of the two invoices has no number; two numbers already tell them apart.
        let unnumbered = self.of_day.iter().filter(|other| other.says.receipt.is_none() || says.receipt.is_none());
        let mut parts: Vec<&Bill> =
            same_paper.chain(unnumbered.clone()).filter(|other| other.id != own && is_part(other)).collect();
        parts.sort_by_key(|other| other.id);
        parts.dedup_by_key(|other| other.id);
        let used = parts.iter().fold(0_i64, |sum, other| sum.saturating_add(other.paid_or_requested_amount().as_i64()));
        let left = says.whole.map(|whole| Fen::new(whole.as_i64().saturating_sub(used).max(0)));
        faults.extend(left.filter(|left| says.amount > *left).map(|left| BillRefusal::Parts { left }));
        let mut alike =
            unnumbered.filter(|other| other.id != own && !is_part(other) && other.says.amount == says.amount);
        if let Some(other) = alike.next().filter(|_| faults.is_empty() && !another) {
            faults.push(BillRefusal::SameBill { number: other.number });
        }
        faults
    }
}

/// Creates a bill with the handler's signature. `says` is the result of `BillForm::validate` on `form`.
pub fn create_bill(
    (form, says, papers): (&BillForm, BillInvoiceDetails, Vec<BillAttachment>),
    (ground, twins, order): (&NewBillContext, &PossibleDuplicateBills, BillSigningOrder),
    handler: &Signer,
    (id, number, now, today): (BillId, i64, Timestamp, Day),
) -> Result<Bill, Vec<BillRefusal>> {
    let mut faults = twins.list_conflicts(&says, id, form.another);
    if matches!(says.item, CashCategory::Pay | CashCategory::Welfare | CashCategory::OtherSpending)
        && ["分红", "收益分配", "股利", "股息"].iter().any(|word| says.purpose.contains(word))
    {
        faults.push(crate::cash::CashRefusal::DividendApart.into());
    }
    let has_own_list = ground.subject.is_some_and(|(kind, _)| kind.has_own_list());
    if (papers.is_empty() && !has_own_list) || papers.len() > BILL_ATTACHMENTS_MAX {
        faults.push(BillRefusal::Papers);
    }
    let witness = text::parse_optional_line(&form.witness, BILL_LINE_CHARS_MAX).ok().flatten();
    // A title or a remark such as （代） makes nobody a second person.
    let typed = form.witness.trim();
    let mut names = typed.split(['(', '（', ')', '）']).chain([typed, typed.trim_end_matches(['代', '签'])]);
    let has_title = typed.chars().count() > 4 && handler.name.chars().count() > 1 && typed.contains(&handler.name);
    if has_title
        || names.any(|name| !name.is_empty() && (text::looks_same(name, &handler.name) || says.is_payable_to(name)))
    {
        faults.push(BillRefusal::Witness);
    }
    if !faults.is_empty() {
        return Err(faults);
    }

    let witness = witness.map(|name| Signature { account: None, name, on: today });
    let blank = start_bill(ground, says, handler.to_signature(today), (id, number, now, today));
    Ok(Bill { order, witness, papers, ..blank })
}

pub(super) fn start_bill(
    ground: &NewBillContext,
    says: BillInvoiceDetails,
    handler: Signature,
    (id, number, now, today): (BillId, i64, Timestamp, Day),
) -> Bill {
    Bill {
        id,
        cashbook: ground.cashbook,
        place: ground.place,
        number,
        matter: ground.matter,
        project: ground.project,
        facility: ground.facility,
        subject: ground.subject,
        way: ground.way,
        says,
        resolution: ground.resolution,
        order: BillSigningOrder::CheckFirst,
        rule: None,
        together: None,
        handler,
        witness: None,
        checker: None,
        approver: None,
        hold: None,
        paid: None,
        bundle: None,
        voucher: None,
        state: BillState::Signing,
        moved_on: today,
        created_at: now,
        version: 1,
        refunds: Vec::new(),
        papers: Vec::new(),
        notes: Vec::new(),
    }
}

impl Bill {
    /// Replaces an unapproved bill with `fresh`, which `create_bill` made with the same id and number. All signers must
    /// sign again.
    pub fn replace_with_revision(&self, fresh: Self, role: StaffRole) -> Result<Self, BillRefusal> {
        self.check_step(BillStep::Correct)?;
        if self.notes.len() >= BILL_HISTORY_ENTRIES_MAX {
            return Err(BillRefusal::Full);
        }
        let mut notes = self.notes.clone();
        notes.push(BillHistoryEntry {
            kind: BillHistoryEntryKind::Rewritten,
            body: None,
            on: fresh.moved_on,
            role,
            words: None,
        });
        notes.extend(fresh.notes.iter().cloned());
        Ok(Self { notes, created_at: self.created_at, version: self.version, ..fresh })
    }
}
