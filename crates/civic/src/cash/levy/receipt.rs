//! Receipts for the money or labour that a household gave to a levy (R-L-16, form F15). The official paper receipt is
//! the proof. The program stores its number and photo, and prints no receipt of its own.

use super::{HouseholdLevyDue, LEVY_LINE_CHARS_MAX, Levy, LevyRefusal, LevyState, MoneyAndDays};
use crate::build::workday::Workdays;
use crate::ground::InForce;
use crate::id::{AccountId, DueId, FileId, LevyId, MatterId, ReceiptId, TillId};
use crate::money::Fen;
use crate::people::second_party::took_part;
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::steps::Steps;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, PendingTaskVisibility, Waits};
use crate::{str_enum, text};
use uuid::Uuid;

/// Maximum length of a receipt number, in characters.
pub const RECEIPT_NUMBER_CHARS_MAX: usize = 30;
/// Maximum number of receipts of one household in one levy.
const HOUSEHOLD_RECEIPTS_MAX: usize = 200;

str_enum! {
    pub enum ReceiptState = "levy-receipt" {
        /// Awaits confirmation by the supervision committee.
        Entered = "entered",
        /// Confirmed by a second person. The money is in the levy's fund (purse).
        Confirmed = "confirmed",
        /// Entered by mistake; excluded from all sums.
        Void = "void",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReceiptPayment {
    /// Money, with the official receipt number and the account (till) that received it.
    Money { amount: Fen, number: String, till: TillId },
    /// Days of work on a task.
    Labour { days: Workdays, task: String },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Receipt {
    pub id: ReceiptId,
    pub levy: LevyId,
    pub matter: MatterId,
    pub due: DueId,
    pub paid: ReceiptPayment,
    pub on: Day,
    pub photo: Option<FileId>,
    pub state: ReceiptState,
    pub entered_by: AccountId,
    pub checked_by: Option<AccountId>,
    /// The reason for voiding the receipt.
    pub reason: Option<String>,
    pub version: i64,
}

/// The form input for a receipt. It is a money receipt if `till` is set, and a labour receipt otherwise.
#[derive(Clone, Copy, Debug)]
pub struct ReceiptForm<'a> {
    /// The amount as typed, in yuan or days.
    pub amount: &'a str,
    pub till: Option<TillId>,
    pub number: &'a str,
    pub task: &'a str,
    pub on: Day,
    pub photo: Option<FileId>,
}

/// The sum of the receipts that are not void.
pub fn sum_receipts(receipts: &[Receipt]) -> MoneyAndDays {
    let counted = receipts.iter().filter(|one| one.state != ReceiptState::Void);
    counted.fold(MoneyAndDays::default(), |all, one| all.plus(one.amounts()))
}

/// Normalises a receipt number: `No. ００１２` and `no.0012` both become `0012`.
pub fn normalise_receipt_number(typed: &str) -> Result<String, TextFieldError> {
    let plain: String = text::to_half_width(typed).to_uppercase().split_whitespace().collect();
    let bare = ["NO.", "NO:", "NO：", "NO", "№"].iter().find_map(|mark| plain.strip_prefix(mark)).unwrap_or(&plain);
    text::parse_reference(bare, RECEIPT_NUMBER_CHARS_MAX).map_err(TextFieldError::for_field("number"))
}

crate::steps! {
    ReceiptStep for Receipt(receipt) -> LevyRefusal;
    Confirm(CheckLevy) | Strike(KeepLevy): if receipt.state != ReceiptState::Entered => Settled;
    // Only the supervision committee may void a confirmed receipt.
    Void(CheckLevy): if receipt.state == ReceiptState::Void => Settled;
}

impl Receipt {
    /// Validates and creates a receipt. `before` holds the household's earlier receipts.
    pub fn from_form(
        (levy, due, before): (&InForce<'_, Levy>, &HouseholdLevyDue, &[Self]),
        form: &ReceiptForm<'_>,
        (id, by, today): (ReceiptId, AccountId, Day),
    ) -> Result<Self, Vec<LevyRefusal>> {
        levy.check_step(super::LevyStep::Collect).map_err(|refusal| vec![refusal])?;
        let mut faults = ValidationErrors::<LevyRefusal>::default();
        // Reject dates before the county's approval or the plan's period, which could fall under another year's cap.
        let from = levy.approved.as_ref().map_or(today, |(on, _)| *on).max(levy.plan.from);
        if form.on < from || form.on > today {
            faults.add(LevyRefusal::Day { from, until: today });
        }
        let open = if before.len() < HOUSEHOLD_RECEIPTS_MAX {
            due.total_owed(levy.plan.rate).saturating_minus(sum_receipts(before))
        } else {
            MoneyAndDays::default()
        };
        let given = MoneyAndDays::parse(form.amount, form.till.is_none())
            .and_then(|given| given.check_within_outstanding(open).map(|()| given));
        let given = faults.take_value_or_add_error(given).unwrap_or_default();
        let paid = match form.till {
            Some(till) => {
                faults.take_value_or_add_error(form.photo.ok_or(LevyRefusal::NoPhoto));
                faults
                    .take_value_or_add_error(normalise_receipt_number(form.number))
                    .map(|number| ReceiptPayment::Money { amount: given.money, number, till })
            }
            None => {
                let task = faults.take_value_or_add_error(
                    text::parse_line(form.task, LEVY_LINE_CHARS_MAX).map_err(TextFieldError::for_field("task")),
                );
                task.map(|task| ReceiptPayment::Labour { days: given.days, task })
            }
        };
        faults.into_result(paid.map(|paid| Self {
            id,
            levy: levy.id,
            matter: levy.matter,
            due: due.id,
            paid,
            on: form.on,
            photo: form.photo,
            state: ReceiptState::Entered,
            entered_by: by,
            checked_by: None,
            reason: None,
            version: 1,
        }))
    }

    pub fn amounts(&self) -> MoneyAndDays {
        match self.paid {
            ReceiptPayment::Money { amount, .. } => MoneyAndDays { money: amount, ..MoneyAndDays::default() },
            ReceiptPayment::Labour { days, .. } => MoneyAndDays { days, ..MoneyAndDays::default() },
        }
    }

    /// The number of the official paper receipt; `None` for labour.
    pub fn number(&self) -> Option<&str> {
        match &self.paid {
            ReceiptPayment::Money { number, .. } => Some(number),
            ReceiptPayment::Labour { .. } => None,
        }
    }

    /// Records that a second person has verified the paper receipt or the work done (R-L-17).
    pub fn confirm(&self, by: AccountId) -> Result<Self, LevyRefusal> {
        self.check_step(ReceiptStep::Confirm)?;
        if took_part(by, [Some(self.entered_by)]) {
            return Err(LevyRefusal::EnteredByYou);
        }
        Ok(Self { state: ReceiptState::Confirmed, checked_by: Some(by), ..self.clone() })
    }

    /// Voids a wrong receipt during collection. Its number can then be reused.
    pub fn mark_void(&self, levy: &Levy, reason: &str) -> Result<Self, LevyRefusal> {
        levy.check_state(&[LevyState::Collecting])?;
        self.check_step(ReceiptStep::Void)?;
        let reason = text::parse_line(reason, LEVY_LINE_CHARS_MAX).map_err(TextFieldError::for_field("reason"))?;
        Ok(Self { state: ReceiptState::Void, reason: Some(reason), ..self.clone() })
    }
}

impl HasPersonalData for Receipt {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_staff_accounts(
            "receipt.entered_by, checked_by",
            "to make sure that a second person confirms",
        )]
    }
}

impl Waits for Receipt {
    type Known = PendingTaskParent;
    fn waits(&self, levy: &PendingTaskParent) -> Vec<PendingTask> {
        let wait = PendingTask::new_staff_task(PendingTaskKind::LevyCheck, levy.place)
            .with_matter(self.matter)
            .with_page(self.levy)
            .with_pending_since_day(self.on);
        let wait =
            wait.with_detail(self.number().map(str::to_owned).as_ref()).with_excluded_account(Some(self.entered_by));
        wait.with_visibility(PendingTaskVisibility::Staff).into_vec_if(self.allows(ReceiptStep::Confirm))
    }
}

impl Auditable for Receipt {
    const NOUN: EntityKind = EntityKind::Receipt;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("levy", self.levy);
        let photo = self.photo.map(|id| id.to_string()).unwrap_or_default();
        let paper = match &self.paid {
            ReceiptPayment::Money { number, till, .. } => format!("{number} {till}"),
            ReceiptPayment::Labour { task, .. } => task.clone(),
        };
        let checked = self.checked_by.map(|id| id.to_string()).unwrap_or_default();
        sheet.write_text_digest("paper", &format!("{} {paper} {photo} {} {checked}", self.due, self.entered_by));
        sheet.write_money("amount", self.amounts().money);
        sheet.write_int("quarters", self.amounts().days.to_quarter_days());
        sheet.write_day("on", self.on);
        sheet.write_enum("state", self.state);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
    }
}
