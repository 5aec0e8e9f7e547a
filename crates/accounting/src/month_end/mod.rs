//! Month-end closing. The village's bookkeeper (报账员, `reporter`) reconciles each account (till) with the bank or a
//! cash count, explains every difference, and closes the month. The supervision committee checks the month before
//! its statement is posted (`docs/reference/month-end.md`).

mod agency;
pub mod bank_line;
pub mod comparison;
pub mod difference;
pub mod pairing;
pub mod review;
/// A typed balance replaces the statement, and would take its alarms along.
pub const fn check_alarms_stay(before: usize, after: usize) -> Result<(), MonthEndRefusal> {
    if after < before { Err(MonthEndRefusal::AlarmStays) } else { Ok(()) }
}

/// A statement that replaces another must hold the serial of each line that raised an alarm.
pub fn check_alarmed_lines_return<S: PartialEq>(
    mut alarmed: impl Iterator<Item = S>,
    read: &[S],
) -> Result<(), MonthEndRefusal> {
    if alarmed.all(|serial| read.contains(&serial)) { Ok(()) } else { Err(MonthEndRefusal::AlarmMissing) }
}

#[cfg(test)]
mod tests;

use bank_line::{BankStatementLine, LineMergeCounts};
use civic::build::import::statement::BankStatement;
use civic::cash::agency_list::{AgencyList, AgencyListRefusal};
use civic::cash::cashbook::{Cashbook, SigningWay};
use civic::cash::movement::{
    AccountFundPair, CashCategory, CategoryGroup, DESCRIPTION_CHARS_MAX, MovementCause, MovementCauseKind,
    MovementDraft, validate_public_text_line,
};
use civic::cash::sums::MovementSums;
use civic::cash::till::{CashOrBankKind, Till};
use civic::cash::{CashRefusal, Month};
use civic::hex::encode_hex;
use civic::id::{AccountId, CashbookId, MatterId, MonthEndId, PlaceId, TillId};
use civic::money::Fen;
use civic::people::second_party::took_part;
use civic::people::standing::StaffRole;
use civic::persons::{HasPersonalData, PersonalDataColumns};
use civic::public::{Public, SearchListing};
use civic::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use civic::refusal::{TextFieldError, ValidationErrors};
use civic::steps::Steps;
use civic::time::Day;
use civic::token::StrEnum;
use civic::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use civic::{refusals, str_enum, text};
use comparison::AccountReconciliation;
use difference::{DifferenceKind, ExplainedDifference};
use sha2::{Digest, Sha256};
use uuid::Uuid;

/// A month should be closed by this day of the following month. The 10th comes from one township's guidance; no law
/// sets it.
pub const CLOSING_DEADLINE_DAY_OF_MONTH: u16 = 10;
/// The number of days that the supervision committee has for its check (R-D-7).
pub const SUPERVISION_CHECK_DEADLINE_DAYS: u16 = 5;
/// Maximum number of differences in one month.
pub const DIFFERENCES_PER_MONTH_MAX: usize = 200;
/// Maximum length of the supervision committee's remark, in characters.
pub const CHECK_REMARK_CHARS_MAX: usize = 300;
/// The largest bank fee that can be booked without a bill. Other spending needs a bill's signatures.
pub const BANK_FEE_WITHOUT_BILL_FEN_MAX: Fen = Fen::new(50_000);
/// The categories under which a missing bank line can be booked at the month's end. Gifts, awards and levies are booked
/// through their own pages.
pub const MISSING_BANK_LINE_CATEGORIES: [CashCategory; 6] = [
    CashCategory::Interest,
    CashCategory::BankFee,
    CashCategory::Rent,
    CashCategory::Subsidy,
    CashCategory::Enterprise,
    CashCategory::OtherIncome,
];

str_enum! {
    pub enum MonthEndState = "month-end-state" {
        /// The month still accepts movements.
        Open = "open",
        /// The month's totals are fixed.
        Closed = "closed",
        /// The supervision committee has given its verdict, and the monthly statement is public.
        Checked = "checked",
    }
    /// The supervision committee's verdict on a closed month. Doubts do not block the monthly statement; they are
    /// printed on it.
    pub enum SupervisionVerdict = "month-verdict" {
        /// The book, the bank and the documents agree.
        Agreed = "agreed",
        /// The committee has doubts, which its remark explains.
        Doubted = "doubted",
    }
}

/// A month's totals over all cash and bank accounts: `opening + came - went = closing`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MonthEndTotals {
    /// The previous month's closing balance, plus any opening balances booked in this month.
    pub opening: Fen,
    pub came: Fen,
    pub went: Fen,
    pub closing: Fen,
    /// The number of movements.
    pub movements: i64,
    /// The number, income and spending of the levy receipts, which no public file shows singly. Older months lack it.
    pub withheld: Option<(i64, Fen, Fen)>,
}

impl MonthEndTotals {
    /// Computes the totals from a month's sums and its closing balance.
    pub fn from_sums(sums: &MovementSums, closing: Fen) -> Self {
        let (came, went) =
            (sums.category_group_total(CategoryGroup::Income), sums.category_group_total(CategoryGroup::Spending));
        let opening = Fen::new(closing.as_i64().saturating_sub(came.as_i64()).saturating_add(went.as_i64()));
        let count = |sums: &MovementSums| sums.0.iter().map(|one| one.count).sum();
        let mut private = sums.clone();
        private.0.retain(|one| civic::record::given::is_withheld_cause(one.cause.as_str()));
        let total = |group| private.category_group_total(group);
        let withheld = Some((count(&private), total(CategoryGroup::Income), total(CategoryGroup::Spending)));
        Self { opening, came, went, closing, movements: count(sums), withheld }
    }
}

/// Who closed a month, when, and with which totals.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MonthClosing {
    pub on: Day,
    pub by: Option<AccountId>,
    pub totals: MonthEndTotals,
}

/// The supervision committee's check of a closed month.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SupervisionCheck {
    pub on: Day,
    pub by: Option<AccountId>,
    pub verdict: SupervisionVerdict,
    /// The committee's remark, shown publicly.
    pub remark: Option<String>,
}

/// The bank's figures for one bank account, or the counted cash of a cash box.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AccountStatement {
    pub till: TillId,
    /// The stated closing balance; `None` after importing a bank export without balances.
    pub balance: Option<Fen>,
    /// The month's lines from all imported bank statements, oldest first. Empty if the balance was typed in.
    pub lines: Vec<BankStatementLine>,
}

/// The month-end reconciliation and closing of one cash book.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MonthEnd {
    pub id: MonthEndId,
    pub cashbook: CashbookId,
    pub village: PlaceId,
    pub month: Month,
    pub state: MonthEndState,
    pub closing: Option<MonthClosing>,
    pub check: Option<SupervisionCheck>,
    pub tills: Vec<AccountStatement>,
    pub differences: Vec<ExplainedDifference>,
    pub pairs: Vec<pairing::PairDecision>,
    pub review: Option<review::OfficeReview>,
    /// Only a month whose bills are signed on paper has one.
    pub agency: Option<AgencyList>,
    pub version: i64,
}

refusals! {
    /// Why a month-end operation is refused. `till` is the name of a cash or bank account.
    pub enum MonthEndRefusal {
        Closed => Conflict("refusal-month-closed"),
        /// The month is not over, so it has no closing balance yet.
        NotOver { last: Day } => Conflict("refusal-month-not-over").values(last),
        /// The entered balance is not a valid amount.
        Balance => Invalid("refusal-month-balance").field("balance"),
        /// The operation needs a bank account, but the till is a cash box.
        NoBank => Conflict("refusal-month-no-bank"),
        /// No line of the imported bank statement is dated in this month.
        OtherMonth { from: Day, until: Day } => Invalid("refusal-month-other-month").field("file").values(from, until),
        /// The imported bank statement's balances do not continue those of the earlier imports.
        Apart { day: Day } => Invalid("refusal-month-apart").field("file").values(day),
        /// There are too many lines or differences.
        TooMany { max: usize } => Invalid("refusal-cash-too-many").values(max),
        /// The kind of difference does not fit the kind of account (bank or cash box).
        Kind => Invalid("field-choose").field("kind"),
        /// An account (till) in use has no stated balance.
        Unstated { till: String } => Conflict("refusal-month-unstated").values(till),
        /// The book and the account (till) differ by more than the explained differences.
        Gap { till: String, gap: Fen } => Conflict("refusal-month-gap").values(till, gap),
        /// Some lines appear on one side only and are unexplained.
        Unnamed { till: String, n: usize } => Conflict("refusal-month-unnamed").values(till, n),
        Guessed { till: String, n: usize } => Conflict("refusal-month-guessed").values(till, n),
        NoPair => Invalid("refusal-month-no-pair").field("lines"),
        BothDirections => Invalid("refusal-month-both-directions").field("lines"),
        Unequal { book: Fen, bank: Fen } => Invalid("refusal-month-unequal").field("lines").values(book, bank),
        /// The last digits of the statement's account and of the till.
        OtherAccount { found: String, own: String } => Invalid("refusal-month-other-account").field("file").values(found, own),
        NothingToReview => Conflict("refusal-month-nothing-to-review"),
        /// The item is not one of [`MISSING_BANK_LINE_CATEGORIES`].
        Item => Invalid("field-choose").field("item"),
        /// The amount is too large for a fee.
        Fee => Invalid("refusal-month-fee").field("amount").values(max = BANK_FEE_WITHOUT_BILL_FEN_MAX),
        /// The day lies outside the month.
        Outside { from: Day, until: Day } => Invalid("refusal-month-outside").field("day").values(from, until),
        /// The imported bank statement has no unbooked line of this kind and amount.
        NoLine => Conflict("refusal-month-no-line").field("amount"),
        /// The month is still open, or already checked.
        NotToCheck => Conflict("refusal-month-not-to-check"),
        /// The person checking the month also keeps the cash book or closed the month.
        OwnWork => Forbidden("refusal-month-own-work"),
        /// The financial disclosure is blocked until this month is checked.
        Unchecked { month: Month } => Conflict("refusal-month-unchecked").values(month),
        AlarmStays => Invalid("month-alarm-stays").field("balance"),
        AlarmMissing => Invalid("month-alarm-missing").field("file"),
    } wraps {
        /// The cash book's rules refuse the operation.
        Cash(CashRefusal),
        Agency(AgencyListRefusal),
        /// A text field failed validation.
        Text(TextFieldError),
    }
}

/// Creates the month end for a book's first open month.
pub fn start_month_end(id: MonthEndId, book: &Cashbook) -> MonthEnd {
    MonthEnd {
        id,
        cashbook: book.id,
        village: book.village,
        month: book.first_open_month(),
        state: MonthEndState::Open,
        closing: None,
        check: None,
        tills: Vec::new(),
        differences: Vec::new(),
        pairs: Vec::new(),
        review: None,
        agency: None,
        version: 1,
    }
}

fn parse_amount(typed: &str) -> Result<Fen, CashRefusal> {
    Fen::parse_positive_yuan(typed).ok_or(CashRefusal::Amount)
}

/// Form input that explains a difference.
#[derive(Clone, Debug)]
pub struct DifferenceExplanationForm {
    pub kind: Option<DifferenceKind>,
    pub amount: String,
    pub name: String,
    /// Index in `AccountReconciliation::unmatched`, if the bookkeeper chose an unmatched line.
    pub line: Option<usize>,
}

/// Form input for booking a bank line that the book lacks.
#[derive(Clone, Debug)]
pub struct MissingBankLineForm {
    pub item: Option<CashCategory>,
    pub amount: String,
    pub day: Day,
    pub words: String,
}

civic::steps! {
    MonthEndStep for MonthEnd(end) -> MonthEndRefusal;
    // It covers balances, statements and differences, and closing once they agree.
    Reconcile(KeepCash): if end.state != MonthEndState::Open => Closed;
    Check(CheckAccount): if end.state != MonthEndState::Closed => NotToCheck;
    Disclose(Post): if end.state != MonthEndState::Checked => Unchecked { month: end.month };
    Review(OverseeCash): if !end.awaits_review() => NothingToReview;
}

impl MonthEnd {
    /// The bank's figures or the cash count of an account (till), if any were entered.
    pub fn statement_for_account(&self, till: TillId) -> Option<&AccountStatement> {
        self.tills.iter().find(|one| one.till == till)
    }

    /// The explained differences of an account (till), each with its index in `differences`.
    pub fn differences_for_account(&self, till: TillId) -> impl Iterator<Item = (usize, &ExplainedDifference)> {
        self.differences.iter().enumerate().filter(move |(_, one)| one.till == till)
    }

    fn with_statement(&self, stated: AccountStatement) -> Self {
        let mut next = self.clone();
        next.tills.retain(|one| one.till != stated.till);
        next.tills.push(stated);
        next.tills.sort_by_key(|one| one.till);
        next
    }

    /// Allows the month's last day itself, because people count the cash box that evening.
    pub fn check_takes_balance(&self, today: Day) -> Result<(), MonthEndRefusal> {
        let last = self.month.last_day();
        if today < last { Err(MonthEndRefusal::NotOver { last }) } else { Ok(()) }
    }

    /// Records a typed closing balance or a cash count. It replaces an imported bank statement that has balances of its
    /// own.
    pub fn with_closing_balance(&self, till: TillId, balance: Fen, today: Day) -> Result<Self, MonthEndRefusal> {
        self.check_step(MonthEndStep::Reconcile)?;
        self.check_takes_balance(today)?;

        let mut lines = self.statement_for_account(till).map(|one| one.lines.clone()).unwrap_or_default();
        if lines.iter().any(|line| line.balance.is_some()) {
            lines.clear();
        }
        Ok(self.with_statement(AccountStatement { till, balance: Some(balance), lines }))
    }

    /// Imports a bank statement's lines from the book's first open day to the month's end. If `anew` is set, earlier
    /// imports are dropped.
    pub fn with_bank_export(
        &self,
        (book, till): (&Cashbook, &Till),
        statement: &BankStatement,
        anew: bool,
    ) -> Result<(Self, LineMergeCounts), MonthEndRefusal> {
        self.check_step(MonthEndStep::Reconcile)?;
        if till.kind != CashOrBankKind::Bank {
            return Err(MonthEndRefusal::NoBank);
        }
        if let Some((found, own)) =
            statement.account_digits.clone().zip(till.digits.clone()).filter(|(found, own)| found != own)
        {
            return Err(MonthEndRefusal::OtherAccount { found, own });
        }
        let before = self.statement_for_account(till.id).filter(|_| !anew);
        let old = before.map(|one| one.lines.as_slice()).unwrap_or_default();
        let (lines, merged) =
            bank_line::merge_bank_statement_lines(old, statement, book.first_open_day(), self.month.last_day())?;
        let balance = bank_line::closing_balance(&lines).or(before.and_then(|one| one.balance));
        Ok((self.with_statement(AccountStatement { till: till.id, balance, lines }), merged))
    }

    /// Adds an explained difference. Day and movement come from the unmatched line with the same kind and amount.
    pub fn add_difference(
        &self,
        found: &AccountReconciliation,
        typed: &DifferenceExplanationForm,
    ) -> Result<Self, Vec<MonthEndRefusal>> {
        self.check_step(MonthEndStep::Reconcile).map_err(|refusal| vec![refusal])?;
        let mut faults = ValidationErrors::<MonthEndRefusal>::default();
        if self.differences.len() >= DIFFERENCES_PER_MONTH_MAX {
            faults.add(MonthEndRefusal::TooMany { max: DIFFERENCES_PER_MONTH_MAX });
        }
        let fitting =
            typed.kind.filter(|kind| DifferenceKind::possible_for_account_kind(found.till.kind).contains(kind));
        let kind = faults.take_value_or_add_error(fitting.ok_or(MonthEndRefusal::Kind));
        let amount = faults.take_value_or_add_error(parse_amount(&typed.amount));
        let name =
            faults.take_value_or_add_error(validate_public_text_line(&typed.name, DESCRIPTION_CHARS_MAX, "name"));
        let next = (|| {
            let (kind, amount, name) = (kind?, amount?, name?);
            let chosen = typed.line.and_then(|at| found.unmatched.get(at));
            let line = chosen.into_iter().chain(&found.unmatched).find(|one| one.has_kind_and_amount(kind, amount));
            // A difference keeps its age when its amount or its kind is changed.
            let day = line.map(|one| one.day).or(found.carried_since).unwrap_or(self.month.last_day());
            let movement = line.and_then(|one| one.movement);
            let mut next = self.clone();
            next.differences.push(ExplainedDifference { till: found.till.id, kind, amount, day, movement, name });
            Some(next)
        })();
        faults.into_result(next)
    }

    /// Removes the difference at index `at`.
    pub fn remove_difference(&self, at: usize) -> Result<Self, MonthEndRefusal> {
        self.check_step(MonthEndStep::Reconcile)?;
        let kept = self.differences.iter().enumerate().filter(|(own, _)| *own != at);
        Ok(Self { differences: kept.map(|(_, one)| one.clone()).collect(), ..self.clone() })
    }

    /// Drafts a cash book entry for a bank transaction that the book lacks, and returns the month end without that
    /// difference. `cell` belongs to the organisation's own fund. If a bank statement was imported, the transaction
    /// must be on it.
    pub fn draft_missing_bank_line(
        &self,
        found: &AccountReconciliation,
        cell: AccountFundPair,
        typed: &MissingBankLineForm,
    ) -> Result<(Self, MovementDraft), Vec<MonthEndRefusal>> {
        let one = |refusal| vec![refusal];
        self.check_step(MonthEndStep::Reconcile).map_err(one)?;
        if found.till.kind != CashOrBankKind::Bank {
            return Err(one(MonthEndRefusal::NoBank));
        }
        let mut faults = ValidationErrors::<MonthEndRefusal>::default();
        let item = faults.take_value_or_add_error(
            typed.item.filter(|item| MISSING_BANK_LINE_CATEGORIES.contains(item)).ok_or(MonthEndRefusal::Item),
        );
        let amount = faults.take_value_or_add_error(parse_amount(&typed.amount));
        let words = match typed.words.trim() {
            "" => None,
            words => faults.take_value_or_add_error(validate_public_text_line(words, DESCRIPTION_CHARS_MAX, "words")),
        };
        if Month::from_day(typed.day) != self.month {
            faults.add(MonthEndRefusal::Outside { from: self.month.first_day(), until: self.month.last_day() });
        }
        let (item, amount) = faults.into_result(item.zip(amount))?;
        let cause = MovementCause::without_id(MovementCauseKind::Statement);
        let (kind, draft) = match item {
            CashCategory::BankFee if amount > BANK_FEE_WITHOUT_BILL_FEN_MAX => return Err(one(MonthEndRefusal::Fee)),
            CashCategory::BankFee => {
                (DifferenceKind::OutNotBooked, MovementDraft::new_outgoing(cell, amount, item, cause))
            }
            _ => (DifferenceKind::InNotBooked, MovementDraft::new_incoming(cell, amount, item, cause)),
        };
        let unnamed = found.unmatched.iter().any(|line| line.has_kind_and_amount(kind, amount));
        let named = self.differences_for_account(cell.till).find(|(_, own)| own.kind == kind && own.amount == amount);
        let next = match named {
            Some((at, _)) if !unnamed => self.remove_difference(at).map_err(one)?,
            None if !unnamed && found.matched.is_some() => return Err(one(MonthEndRefusal::NoLine)),
            _ => self.clone(),
        };
        Ok((next, MovementDraft { words, ..draft }))
    }

    /// Lists the reasons why the month cannot close today. `tills` has a comparison for each account of the book.
    pub fn reasons_month_cannot_close(&self, tills: &[AccountReconciliation], today: Day) -> Vec<MonthEndRefusal> {
        if let Err(refusal) = self.check_step(MonthEndStep::Reconcile) {
            return vec![refusal];
        }
        if today <= self.month.last_day() {
            return vec![MonthEndRefusal::NotOver { last: self.month.last_day() }];
        }
        tills.iter().filter_map(AccountReconciliation::reason_month_cannot_close).collect()
    }

    /// Closes the month. Also returns the updated book, which accepts no more movements for that month.
    pub fn close(
        &self,
        book: &Cashbook,
        tills: &[AccountReconciliation],
        closing: MonthClosing,
    ) -> Result<(Self, Cashbook), Vec<MonthEndRefusal>> {
        let obstacles = if self.is_on_paper(book) {
            Vec::from_iter(self.check_agrees_with_list(closing.totals).err())
        } else {
            self.reasons_month_cannot_close(tills, closing.on)
        };
        if !obstacles.is_empty() {
            return Err(obstacles);
        }
        let book = book.close_month(self.month, closing.on).map_err(|refusal| vec![refusal.into()])?;
        Ok((Self { state: MonthEndState::Closed, closing: Some(closing), ..self.clone() }, book))
    }

    /// Neither the book's reporter nor the person who closed the month checks it.
    pub fn check_checker(&self, book: &Cashbook, by: Option<AccountId>) -> Result<(), MonthEndRefusal> {
        let closing = self.closing.filter(|_| self.allows(MonthEndStep::Check)).ok_or(MonthEndRefusal::NotToCheck)?;
        if took_part(by, [closing.by, Some(book.reporter)]) { Err(MonthEndRefusal::OwnWork) } else { Ok(()) }
    }

    /// Records the verdict of the supervision committee. A doubt requires a remark.
    pub fn record_supervision_verdict(
        &self,
        book: &Cashbook,
        mut check: SupervisionCheck,
    ) -> Result<Self, MonthEndRefusal> {
        self.check_checker(book, check.by)?;

        let typed = check.remark.take().unwrap_or_default();
        let remark = match check.verdict {
            SupervisionVerdict::Agreed => text::parse_optional_multiline_text(&typed, CHECK_REMARK_CHARS_MAX),
            SupervisionVerdict::Doubted => text::parse_multiline_text(&typed, CHECK_REMARK_CHARS_MAX).map(Some),
        };
        check.remark = remark.map_err(TextFieldError::for_field("remark"))?;
        // An earlier finding does not answer a new doubt.
        let review = self.review.clone().filter(|_| check.verdict == SupervisionVerdict::Agreed);
        Ok(Self { state: MonthEndState::Checked, check: Some(check), review, ..self.clone() })
    }

    /// A hash of all the accounts' statements and differences.
    fn statements_digest(&self) -> String {
        let mut hash = Sha256::new();
        for one in &self.tills {
            let balance = one.balance.map(|sum| sum.as_i64().to_string()).unwrap_or_default();
            hash.update(format!("{} {balance}\n{}\n", one.till, bank_line::serialise_lines(&one.lines)));
        }
        for one in &self.differences {
            let movement = one.movement.map(|id| id.to_string()).unwrap_or_default();
            hash.update(format!("{} {} {} {} {movement}\n", one.till, one.kind.as_str(), one.amount.as_i64(), one.day));
        }
        encode_hex(&hash.finalize())
    }
}

impl Waits for MonthEnd {
    type Known = Cashbook;

    fn waits(&self, book: &Cashbook) -> Vec<PendingTask> {
        let (month, last) = (self.month.to_string(), self.month.last_day());
        let duty = |kind| {
            PendingTask::new_staff_task(kind, self.village)
                .with_detail(&month)
                .with_visibility(PendingTaskVisibility::Staff)
        };
        let after_month = |kind| {
            duty(kind)
                .with_first_shown_day(last.plus_days(1))
                .with_pending_since_day(last)
                .with_due_day(last.period_end(CLOSING_DEADLINE_DAY_OF_MONTH))
        };
        let is_open = self.allows(MonthEndStep::Reconcile) && book.ended_on.is_none();
        let is_on_paper = book.signing_in(self.month) == SigningWay::Paper;

        let own = match self.closing {
            _ if is_open => after_month(PendingTaskKind::MonthClose).into_vec_if(!is_on_paper || self.awaits_ties()),
            Some(MonthClosing { on, by, .. }) if self.allows(MonthEndStep::Check) => {
                vec![
                    duty(PendingTaskKind::MonthCheck)
                        .with_pending_since_day(on)
                        .with_due_day(on.period_end(SUPERVISION_CHECK_DEADLINE_DAYS))
                        .with_excluded_account(by),
                ]
            }
            _ => Vec::new(),
        };
        let late = own.iter().filter_map(|task| {
            task.escalate_to_township(PendingTaskKind::CashLate, civic::cash::cashbook::LATE_BOOK_GRACE_DAYS)
        });
        let late = late.map(|task| task.with_page(self.cashbook)).collect();

        let list = after_month(PendingTaskKind::MonthList)
            .with_addressee(PendingTaskAddressee::Post(StaffRole::Township))
            .into_vec_if(is_open && is_on_paper && !self.is_list_confirmed());
        [own, late, list, self.list_review_tasks(book.closed <= Some(self.month))].concat()
    }
}

impl Public for MonthEnd {
    const LISTED: bool = false;
    fn public(&self) -> Option<SearchListing> {
        None
    }
}

impl HasPersonalData for MonthEnd {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::for_staff_accounts(
                "month_end.closed_by, checked_by",
                "to say who closed and who checked a month; public",
            ),
            PersonalDataColumns::for_names_in_public_documents(
                "month_end.agency_lines",
                "who was paid, as the agency's list says; staff only",
            ),
        ]
    }
}

impl Auditable for MonthEnd {
    const NOUN: EntityKind = EntityKind::MonthEnd;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("cashbook", self.cashbook);
        sheet.write_id("village", self.village);
        sheet.write_unsalted_str("month", &self.month.to_string());
        sheet.write_enum("state", self.state);
        sheet.write_unsalted_str("tills", &self.statements_digest());
        let names: Vec<&str> = self.differences.iter().map(|one| one.name.as_str()).collect();
        sheet.write_text_digest("differences", &names.join("\n"));
        if let Some(MonthClosing { on, by, totals }) = self.closing {
            sheet.write_day("closed_on", on);
            sheet.write_optional_text_digest("closed_by", by.map(|id| id.to_string()).as_deref());
            sheet.write_money("opening", totals.opening);
            sheet.write_money("came", totals.came);
            sheet.write_money("went", totals.went);
            sheet.write_money("closing", totals.closing);
            sheet.write_int("movements", totals.movements);
            if let Some((count, came, went)) = totals.withheld {
                sheet.write_int("withheld", count);
                sheet.write_money("withheld_came", came);
                sheet.write_money("withheld_went", went);
            }
        }
        if let Some(check) = &self.check {
            sheet.write_day("checked_on", check.on);
            sheet.write_optional_text_digest("checked_by", check.by.map(|id| id.to_string()).as_deref());
            sheet.write_enum("verdict", check.verdict);
            sheet.write_optional_text_digest("remark", check.remark.as_deref());
        }
        if !self.pairs.is_empty() {
            sheet.write_text_digest("pairs", &self.serialise_pairs());
        }
        if let Some(list) = &self.agency {
            sheet.write_money("agency_opening", list.opening);
            sheet.write_text_digest("agency_lines", &list.format_lines());
            sheet.write_optional_day("agency_confirmed_on", list.confirmed_on);
            sheet.write_optional_day("agency_tied_on", list.tied_on);
            sheet.write_money("agency_gap", list.gap);
            if let Some(source) = list.source {
                sheet.write_enum("agency_source", source);
                sheet.write_text_digest("agency_left_out", &list.left_out);
            }
        }
        if let Some(review) = &self.review {
            sheet.write_day("reviewed_on", review.on);
            sheet.write_enum("review_post", review.role);
            sheet.write_text_digest("review", &review.finding);
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        if self.state == MonthEndState::Checked {
            DossierTextVisibility::Texts(&["differences", "remark", "review"])
        } else {
            DossierTextVisibility::Draft
        }
    }
}
