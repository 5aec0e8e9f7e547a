//! The final account of a project: income and spending, line by line.
//!
//! Money, labour and things are three ledgers that are never added together. Confirmed gifts and received awards come
//! from the books and are not typed again. A member of the supervision committee checks the account; from that day it
//! is posted for the period required for village affairs (Organic Law of Villagers' Committees art. 35). A wrong
//! account is replaced by a new one and stays readable.
//!
//! States and what is left out: `docs/reference/projects.md`.

use super::project::{Budget, BudgetLine, BudgetResourceKind, FundingSourceKind, Project, ProjectState};
use super::sealed_amount;
use super::spending::ProjectCashTotals;
use super::workday::Workdays;
use crate::build::project::ProjectStep;
use crate::decide::objection::{Objection, ObjectionState, ObjectionTarget, ObjectionWindow};
use crate::decide::posting::compute_objection_deadline;
use crate::decide::resolution::Resolution;
use crate::id::{AccountId, FinalAccountId, MatterId, ProjectId, ResolutionId};
use crate::money::Fen;
use crate::people::second_party::took_part;
use crate::people::standing::StaffRole;
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::refusals;
use crate::rules::{RuleRef, RuleRefusal, RulesInForce};
use crate::steps::Steps;
use crate::str_enum;
use crate::text;
use crate::time::{Day, Timestamp};
use crate::token::StrEnum;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskParent, Waits};
use std::fmt::Write;
use uuid::Uuid;

/// The maximum length of a single-line field (quantity, voucher), in characters.
pub const ACCOUNT_LINE_CHARS_MAX: usize = 120;
/// The maximum length of a reason or of the surplus explanation, in characters.
pub const ACCOUNT_TEXT_CHARS_MAX: usize = 500;
/// The maximum number of gifts in kind that are listed individually.
pub const LISTED_GIFTS_IN_KIND_MAX: usize = 20;

str_enum! {
    pub enum FinalAccountState = "final-account-state" {
        /// Entered by the committee, not yet checked.
        Entered = "entered",
        /// Approved by the supervision committee, and posted.
        Checked = "checked",
        /// Rejected by the supervision committee.
        Refused = "refused",
        /// An upheld objection showed the account to be wrong; a new one is required.
        Disputed = "disputed",
        /// Replaced by a later account.
        Replaced = "replaced",
    }
}

/// A budget line with its actual spending.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SpendingLine {
    pub planned: BudgetLine,
    /// The actual quantity, as free text.
    pub quantity: Option<String>,
    /// The money spent, for a budget line paid in money.
    pub amount: Option<Fen>,
    /// The days worked, for a budget line provided as labour.
    pub days: Option<Workdays>,
    /// The voucher numbers.
    pub voucher: Option<String>,
}

/// Planned and actual income from one source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IncomeLine {
    pub kind: FundingSourceKind,
    /// The provider of the funding, as named in the budget.
    pub whose: Option<String>,
    /// The money that was planned.
    pub planned: Option<Fen>,
    pub planned_days: Option<Workdays>,
    /// The money received.
    pub amount: Option<Fen>,
    /// The days that were worked.
    pub days: Option<Workdays>,
    /// The goods received, as free text.
    pub things: Option<String>,
    /// Whether the figure comes from confirmed entries in the books rather than being typed.
    pub from_books: bool,
}

/// A project's totals from its books; only confirmed entries count.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ConfirmedProjectTotals {
    /// Cash from residents, households and anonymous givers.
    pub residents: Fen,
    /// Cash given by organisations.
    pub organisations: Fen,
    /// Confirmed award payments.
    pub awards: Fen,
    /// The cash book's totals, if it holds the project's money. In that case no amounts are entered by hand.
    pub cash: Option<ProjectCashTotals>,
    /// The person-days of contributed labour.
    pub days: Workdays,
    /// Gifts in kind, each as text.
    pub things: Vec<String>,
    /// The sums of the project's levies.
    pub levy: crate::cash::levy::LevyTotals,
}

impl ConfirmedProjectTotals {
    /// The surplus that an account would state today; negative for a deficit. `None` if some figures must be typed.
    pub fn find_booked_rest(&self, budget: &Budget) -> Option<Fen> {
        let (by_line, other_lines) = self.cash.as_ref()?.spending_per_budget_line(budget);
        let spent = sum_amounts(by_line.iter().chain(other_lines.iter().map(|line| &line.amount)));
        let came = sum_amounts(build_income_lines(budget, self).iter().map(|line| &line.amount));

        Some(Fen::new(came.as_i64().saturating_sub(spent.as_i64())))
    }

    /// Finished works can cost nothing, with lent machines and given stone. More often their bills are still missing.
    pub fn lacks_spending_of(&self, project: &Project) -> bool {
        project.state != ProjectState::Stopped
            && project.budget.total_money() > Fen::default()
            && self.cash.as_ref().is_some_and(|cash| cash.spent <= Fen::default())
    }
}

/// A project's final statement of income and spending. Its figures never change once entered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FinalAccount {
    pub id: FinalAccountId,
    pub project: ProjectId,
    pub matter: MatterId,
    pub income: Vec<IncomeLine>,
    /// Spending, in the order of the budget.
    pub lines: Vec<SpendingLine>,
    /// How a surplus is used, who covers a deficit, or why the works cost nothing.
    pub rest_use: Option<String>,
    /// The resolution on the use of the surplus.
    pub resolution: Option<ResolutionId>,
    /// How and when the givers agreed to another use of leftover gifts.
    pub givers: Option<String>,
    pub state: FinalAccountState,
    /// The user account that entered the final account.
    pub entered_by: Option<AccountId>,
    pub checked_by: Option<(AccountId, StaffRole)>,
    /// The supervision committee's opinion, or its reason for rejecting.
    pub opinion: Option<String>,
    /// The first day of the public notice.
    pub posted_on: Option<Day>,
    /// The last day of the required public notice period.
    pub posted_until: Option<Day>,
    /// The rule that sets the posting period.
    pub posting_rule: Option<RuleRef>,
    /// The last day for objections, until 24:00.
    pub objections_until: Option<Day>,
    /// The rule that sets the objection period, if there is one.
    pub objection_rule: Option<RuleRef>,
    pub recorded_at: Timestamp,
    pub version: i64,
}

impl HasPersonalData for FinalAccount {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_staff_accounts(
            "final_account.entered_by, checked_by",
            "to make sure that a second person checks",
        )]
    }
}

refusals! {
    pub enum FinalAccountRefusal {
        /// The project is neither accepted nor stopped.
        Project { state: ProjectState } => Conflict("refusal-final-account-project").values(state),
        /// Another final account of the project is still waiting for the supervision committee's check.
        Waiting => Conflict("refusal-final-account-waiting"),
        /// The figure of spending line `n` is missing or invalid.
        Spent { n: i64 } => Invalid("refusal-final-account-spent").field("lines").values(n),
        /// Spending line `n` has no voucher.
        NoVoucher { n: i64 } => Invalid("refusal-final-account-no-voucher").field("lines").values(n),
        /// The figure of income line `n` is missing or invalid.
        Came { n: i64 } => Invalid("refusal-final-account-came").field("income").values(n),
        /// There is a surplus, and its use is not stated.
        LeftOver { money: Fen } => Invalid("refusal-final-account-left-over").field("rest_use").values(money),
        /// There is a deficit, and who covers it is not stated.
        Short { money: Fen } => Invalid("refusal-final-account-short").field("rest_use").values(money),
        /// A surplus neither goes back nor has a resolution on its use.
        NoResolution => Invalid("refusal-final-account-no-resolution").field("resolution"),
        /// Gifts are left over, and the account does not say that the givers agreed to their new use.
        Givers { money: Fen } => Invalid("refusal-final-account-givers").field("givers").values(money),
        EarlierResolution => Invalid("refusal-final-account-earlier-resolution").field("resolution"),
        GiversNotAsked => Invalid("refusal-final-account-givers-not-asked").field("givers_agreed"),
        /// The field for the givers' consent is filled in, although their money goes back.
        GiversOnReturn => Invalid("refusal-final-account-givers-on-return").field("givers"),
        /// The budget needed money, the cash book has no spending, and the account does not say why.
        NoSpending => Invalid("refusal-final-account-no-spending").field("rest_use"),
        /// The account's state does not allow this action.
        State { state: FinalAccountState } => Conflict("refusal-final-account-state").values(state),
        /// The officer who entered the final account cannot check it.
        EnteredByYou => Forbidden("refusal-final-account-entered-by-you"),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
        /// No rule sets the posting period.
        Rule(RuleRefusal),
    }
}

fn sum_amounts<'a>(amounts: impl Iterator<Item = &'a Option<Fen>>) -> Fen {
    crate::money::sum_amounts(amounts.flatten().copied())
}

/// Builds the income lines: first those from the books, then each other source of the budget, whose amount must still
/// be typed.
pub fn build_income_lines(budget: &Budget, books: &ConfirmedProjectTotals) -> Vec<IncomeLine> {
    use FundingSourceKind::{Donation, FiscalAward, InKind, Levy, LevyLabour, ResidentCash, ResidentLabour};
    let of = |kind: FundingSourceKind| budget.sources.iter().filter(move |one| one.kind == kind);
    let blank = |kind: FundingSourceKind, from_books: bool| IncomeLine {
        kind,
        whose: None,
        planned: None,
        planned_days: None,
        amount: None,
        days: None,
        things: None,
        from_books,
    };
    let mut rows = Vec::new();
    for (kind, came) in [
        (Levy, books.levy.paid),
        (ResidentCash, books.residents),
        (Donation, books.organisations),
        (FiscalAward, books.awards),
    ] {
        let planned = sum_amounts(of(kind).map(|one| &one.amount));
        if of(kind).next().is_some() || came != Fen::default() {
            rows.push(IncomeLine { planned: Some(planned), amount: Some(came), ..blank(kind, true) });
        }
    }
    for one in &budget.sources {
        if !matches!(one.kind, ResidentCash | Donation | FiscalAward | ResidentLabour | InKind | Levy | LevyLabour) {
            rows.push(IncomeLine { whose: one.whose.clone(), planned: one.amount, ..blank(one.kind, false) });
        }
    }
    for (kind, done) in [(LevyLabour, books.levy.days_done), (ResidentLabour, books.days)] {
        let planned = of(kind).filter_map(|one| one.days).fold(Workdays::default(), Workdays::plus);
        if of(kind).next().is_some() || done > Workdays::default() {
            rows.push(IncomeLine { planned_days: Some(planned), days: Some(done), ..blank(kind, true) });
        }
    }
    if of(InKind).next().is_some() || !books.things.is_empty() {
        let named =
            books.things.iter().take(LISTED_GIFTS_IN_KIND_MAX).map(String::as_str).collect::<Vec<_>>().join("；");
        let whose = of(InKind).find_map(|one| one.things.clone());
        rows.push(IncomeLine { whose, things: Some(named).filter(|named| !named.is_empty()), ..blank(InKind, true) });
    }
    if let Some(cash) = &books.cash {
        cash.fill_income_lines(&mut rows);
    }
    rows
}

/// The form input for one budget line.
#[derive(Clone, Copy, Debug, Default)]
pub struct SpendingLineForm<'a> {
    /// The actual quantity, as free text.
    pub quantity: &'a str,
    /// The amount in yuan, or in days for a labour line.
    pub amount: &'a str,
    /// The voucher numbers, for a budget line paid in money.
    pub voucher: &'a str,
}

#[derive(Clone, Debug)]
pub struct FinalAccountForm<'a> {
    /// The amount in yuan for each row of `build_income_lines`; ignored for rows taken from the books.
    pub income: Vec<&'a str>,
    /// One entry per budget line.
    pub lines: Vec<SpendingLineForm<'a>>,
    /// How a surplus is used or who covers a deficit.
    pub rest_use: &'a str,
    /// Whether the committee chose to give a surplus back to its sources.
    pub returns_rest: bool,
}

/// Validates the form and creates a final account. `decided` is the resolution chosen for the surplus; `before` are the
/// project's earlier accounts.
pub fn create_account(
    project: &Project,
    books: &ConfirmedProjectTotals,
    form: &FinalAccountForm<'_>,
    decided: Option<&Resolution>,
    before: &[FinalAccount],
    (id, by, now): (FinalAccountId, Option<AccountId>, Timestamp),
) -> Result<FinalAccount, Vec<FinalAccountRefusal>> {
    let mut faults = ValidationErrors::<FinalAccountRefusal>::default();
    let is_stopped = project.state == ProjectState::Stopped;
    if !project.allows(ProjectStep::Account) {
        faults.add(FinalAccountRefusal::Project { state: project.state });
    }
    if before.iter().any(|one| one.allows(FinalAccountStep::CheckOrRefuse)) {
        faults.add(FinalAccountRefusal::Waiting);
    }
    let mut came = build_income_lines(&project.budget, books);
    for (at, (n, row)) in (1_i64..).zip(came.iter_mut()).enumerate() {
        if row.from_books {
            continue;
        }
        let typed = form.income.get(at).copied().unwrap_or_default();
        row.amount = faults.take_value_or_add_error(Fen::parse_yuan(typed).ok_or(FinalAccountRefusal::Came { n }));
    }

    let (booked, unassigned) =
        books.cash.as_ref().map(|cash| cash.spending_per_budget_line(&project.budget)).unwrap_or_default();
    let mut lines = Vec::new();
    for (at, (n, planned)) in (1_i64..).zip(&project.budget.lines).enumerate() {
        let typed = form.lines.get(at).copied().unwrap_or_default();
        let quantity = faults.take_value_or_add_error(
            text::parse_optional_line(typed.quantity, ACCOUNT_LINE_CHARS_MAX)
                .map_err(TextFieldError::for_field("lines")),
        );
        let voucher = faults.take_value_or_add_error(
            text::parse_optional_reference(typed.voucher, ACCOUNT_LINE_CHARS_MAX)
                .map_err(TextFieldError::for_field("lines")),
        );
        let number = match planned.cover {
            BudgetResourceKind::Money => {
                let booked = booked.get(at).copied().flatten();
                booked.or_else(|| Fen::parse_yuan(typed.amount)).map(|amount| (Some(amount), None))
            }
            BudgetResourceKind::Labour => Workdays::parse(typed.amount).map(|days| (None, Some(days))),
            // Gifts in kind have no price, only a quantity as text.
            BudgetResourceKind::Things => typed.amount.trim().is_empty().then_some((None, None)),
        };
        let number = faults.take_value_or_add_error(number.ok_or(FinalAccountRefusal::Spent { n }));
        if let (Some((Some(amount), _)), Some(None)) = (number, &voucher)
            && amount > Fen::default()
            && books.cash.is_none()
        {
            faults.add(FinalAccountRefusal::NoVoucher { n });
        }
        if let (Some(quantity), Some(voucher), Some((amount, days))) = (quantity, voucher, number) {
            lines.push(SpendingLine { planned: planned.clone(), quantity, amount, days, voucher });
        }
    }
    let rest_use = faults.take_value_or_add_error(
        text::parse_optional_multiline_text(form.rest_use, ACCOUNT_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("rest_use")),
    );
    let has_spent_nothing = books.lacks_spending_of(project);
    if has_spent_nothing && rest_use == Some(None) {
        faults.add(FinalAccountRefusal::NoSpending);
    }

    let whole =
        lines.len() == project.budget.lines.len() && came.iter().all(|one| one.from_books || one.amount.is_some());
    lines.extend(unassigned);
    let rest = sum_amounts(came.iter().map(|one| &one.amount)).as_i64()
        - sum_amounts(lines.iter().map(|one| &one.amount)).as_i64();
    let decided = decided.filter(|one| one.ground.holds());
    let precedes_stop =
        |one: &Resolution| Some(one.id) == project.resolution || Some(one.resolved_on) < project.ended_on;
    if is_stopped && rest > 0 && decided.is_some_and(precedes_stop) {
        faults.add(FinalAccountRefusal::EarlierResolution);
    }

    // Award money in a surplus must be returned, because an award may not exceed the cost minus other money. The
    // village decides only on the rest of the surplus.
    let own = if rest > 0 { rest.saturating_sub(books.awards.as_i64()).max(0) } else { rest };
    // Giving money back needs no vote, and without a book the account says how it is done. After a stop that is the
    // rule, unless words that the book does not need may mean another use.
    let goes_back_unasked = is_stopped && (books.cash.is_none() || rest_use == Some(None));
    let goes_back = rest > 0 && decided.is_none() && (form.returns_rest || goes_back_unasked);
    if whole && own != 0 && !(goes_back && books.cash.is_some()) {
        let money = Fen::new(own.abs());
        if rest_use == Some(None) {
            faults.add(if rest > 0 {
                FinalAccountRefusal::LeftOver { money }
            } else {
                FinalAccountRefusal::Short { money }
            });
        }
        if rest > 0 && decided.is_none() && !goes_back {
            faults.add(FinalAccountRefusal::NoResolution);
        }
    }
    let made = (|| {
        Some(FinalAccount {
            id,
            project: project.id,
            matter: project.matter,
            income: came,
            lines,
            rest_use: rest_use?.filter(|_| rest != 0 || has_spent_nothing),
            resolution: decided.filter(|_| rest > 0).map(|one| one.id),
            givers: None,
            state: FinalAccountState::Entered,
            entered_by: by,
            checked_by: None,
            opinion: None,
            posted_on: None,
            posted_until: None,
            posting_rule: None,
            objections_until: None,
            objection_rule: None,
            recorded_at: now,
            version: 1,
        })
    })();
    faults.into_result(made)
}

crate::steps! {
    FinalAccountStep for FinalAccount(account) -> FinalAccountRefusal;
    CheckOrRefuse(CheckAccount): if account.state != FinalAccountState::Entered => State { state: account.state };
    Object(ReadPublic) | Replace(CheckAccount):
        if !matches!(account.state, FinalAccountState::Checked | FinalAccountState::Disputed) => State { state: account.state };
    Dispute(AnswerObjection): if account.state != FinalAccountState::Checked => State { state: account.state };
}

impl FinalAccount {
    pub fn total_income(&self) -> Fen {
        sum_amounts(self.income.iter().map(|one| &one.amount))
    }
    pub fn total_spent(&self) -> Fen {
        sum_amounts(self.lines.iter().map(|one| &one.amount))
    }
    /// The surplus; negative for a deficit.
    pub fn surplus_or_deficit(&self) -> Fen {
        Fen::new(self.total_income().as_i64().saturating_sub(self.total_spent().as_i64()))
    }
    /// The part of the surplus that is award money, which goes back to the office that paid it.
    pub fn surplus_from_awards(&self) -> Fen {
        let awards = self.income.iter().filter(|row| row.kind == FundingSourceKind::FiscalAward);
        sum_amounts(awards.map(|row| &row.amount)).min(self.surplus_or_deficit()).max(Fen::default())
    }
    /// Whether the village's part of the surplus goes back to where it came from.
    pub fn returns_rest(&self) -> bool {
        self.resolution.is_none() && self.surplus_or_deficit() > self.surplus_from_awards()
    }
    /// Adds the givers' consent to a new use of leftover gifts. It is required if the cash book shows gifts in the
    /// surplus (Law on Donations for Public Welfare art. 18).
    pub fn with_givers_consent(
        self,
        consent: &str,
        books: &ConfirmedProjectTotals,
    ) -> Result<Self, FinalAccountRefusal> {
        let givers = text::parse_optional_multiline_text(consent, ACCOUNT_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("givers"))?;
        let surplus = super::award::remaining_amount(self.surplus_or_deficit(), self.surplus_from_awards());
        let money = books.cash.as_ref().map(|cash| cash.gifts_left.min(surplus)).unwrap_or_default();
        // A stored consent would release the gifts, whatever its words say.
        if self.returns_rest() {
            return if givers.is_none() { Ok(self) } else { Err(FinalAccountRefusal::GiversOnReturn) };
        }
        if givers.is_none() && money > Fen::default() {
            return Err(FinalAccountRefusal::Givers { money });
        }
        Ok(Self { givers: givers.filter(|_| surplus > Fen::default()), ..self })
    }
    /// Words cannot be checked, so whoever keeps leftover gifts also vouches that every giver agreed.
    pub fn check_givers_agreed(&self, is_vouched: bool) -> Result<(), FinalAccountRefusal> {
        if self.givers.is_some() && !is_vouched {
            return Err(FinalAccountRefusal::GiversNotAsked);
        }
        Ok(())
    }

    /// Whether leftover gifts may stay with the village. An older account of accepted works does not note the consent.
    /// After a stop the givers first have their days to object.
    pub fn releases_gifts(&self, project: &Project, today: Day) -> bool {
        let has_consent = self.givers.is_some() && Some(today) > self.objections_until.max(self.posted_until);
        let is_kept_after_acceptance = project.state == ProjectState::Accepted && !self.returns_rest();

        self.state == FinalAccountState::Checked && (has_consent || is_kept_after_acceptance)
    }

    pub fn check_reviewable_by(&self, by: AccountId) -> Result<(), FinalAccountRefusal> {
        self.check_step(FinalAccountStep::CheckOrRefuse)?;
        if took_part(by, [self.entered_by]) { Err(FinalAccountRefusal::EnteredByYou) } else { Ok(()) }
    }
    /// Records the supervision committee's approval, and posts the account from today for the period that the rules
    /// require.
    pub fn approve_and_publish(
        &self,
        (by, role): (AccountId, StaffRole),
        opinion: &str,
        rules: &RulesInForce<'_>,
        today: Day,
    ) -> Result<Self, FinalAccountRefusal> {
        let opinion = text::parse_optional_multiline_text(opinion, ACCOUNT_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("opinion"))?;
        self.check_reviewable_by(by)?;
        let (days, window) = (rules.decision_posting_days()?, rules.objection_window());
        let until = today.period_end(days.value);
        Ok(Self {
            state: FinalAccountState::Checked,
            checked_by: Some((by, role)),
            opinion,
            posted_on: Some(today),
            posted_until: Some(until),
            posting_rule: Some(days.rule),
            objections_until: Some(compute_objection_deadline(
                today,
                until,
                window.as_ref().map(|window| window.value),
            )),
            objection_rule: window.map(|window| window.rule),
            ..self.clone()
        })
    }
    /// Records the supervision committee's rejection, with its reason.
    pub fn reject(&self, (by, role): (AccountId, StaffRole), reason: &str) -> Result<Self, FinalAccountRefusal> {
        let reason =
            text::parse_multiline_text(reason, ACCOUNT_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("opinion"))?;
        self.check_reviewable_by(by)?;
        Ok(Self {
            state: FinalAccountState::Refused,
            checked_by: Some((by, role)),
            opinion: Some(reason),
            ..self.clone()
        })
    }
    /// The posting period in which objections are accepted; `None` before the account is checked.
    /// An account without `objections_until` accepts them as long as it is posted.
    pub fn objection_period(&self) -> Option<ObjectionWindow> {
        let (posted_on, until) = self.posted_on.zip(self.objections_until.or(self.posted_until))?;
        Some(ObjectionWindow {
            what: ObjectionTarget::FinalAccount(self.id),
            matter: Some(self.matter),
            posted_on,
            until,
        })
    }
    /// Marks the account as wrong after an upheld objection. The project has no valid account until a new one is
    /// checked.
    pub fn mark_disputed(&self) -> Result<Self, FinalAccountRefusal> {
        self.check_step(FinalAccountStep::Dispute)?;
        Ok(Self { state: FinalAccountState::Disputed, ..self.clone() })
    }
    /// Marks the account as replaced by a later checked one. It stays readable.
    pub fn mark_replaced(&self) -> Result<Self, FinalAccountRefusal> {
        self.check_step(FinalAccountStep::Replace)?;
        Ok(Self { state: FinalAccountState::Replaced, ..self.clone() })
    }
    fn format_spending_lines(&self) -> String {
        let mut out = String::new();
        for one in &self.lines {
            let amounts = sealed_amount::format_columns(one.amount, one.days);
            let planned = sealed_amount::format_pair(one.planned.amount, one.planned.days);
            let text = |text: &Option<String>| text.clone().unwrap_or_default();
            let was = text(&one.planned.quantity);
            let quantity = text(&one.quantity);
            let voucher = text(&one.voucher);
            let name = &one.planned.name;
            let cover = one.planned.cover.as_str();
            let _ = writeln!(out, "{name}\t{cover}\t{was}\t{planned}\t{quantity}\t{amounts}\t{voucher}");
        }
        out
    }
    fn format_income_lines(&self) -> String {
        let mut out = String::new();
        for one in &self.income {
            let planned = sealed_amount::format_pair(one.planned, one.planned_days);
            let came = sealed_amount::format_pair(one.amount, one.days);
            let text = |text: &Option<String>| text.clone().unwrap_or_default();
            let whose = text(&one.whose);
            let things = text(&one.things);
            let _ = writeln!(out, "{}\t{whose}\t{planned}\t{came}\t{things}\t{}", one.kind.as_str(), one.from_books);
        }
        out
    }
}

/// Whether every published project that was not stopped has a posted final account without open objections. False if
/// there is no such project.
pub fn do_all_projects_have_final_account(
    projects: &[Project],
    accounts: &[FinalAccount],
    objections: &[Objection],
) -> bool {
    let mut standing = projects.iter().filter(|one| one.is_public() && one.state != ProjectState::Stopped).peekable();
    let asked = |account: &FinalAccount| {
        let of = ObjectionTarget::FinalAccount(account.id);
        objections.iter().any(|one| one.against == of && one.state == ObjectionState::Waiting)
    };
    let posted = |project: &Project| {
        let mut own = accounts.iter().filter(|one| one.project == project.id);
        own.any(|one| one.state == FinalAccountState::Checked && !asked(one))
    };
    standing.peek().is_some() && standing.all(posted)
}

impl Waits for FinalAccount {
    /// The final account's project. It counts as open only while none of its final accounts awaits a check.
    type Known = PendingTaskParent;
    fn waits(&self, project: &PendingTaskParent) -> Vec<PendingTask> {
        let duty =
            |kind| PendingTask::new_staff_task(kind, project.place).with_matter(self.matter).with_page(self.project);
        match self.state {
            _ if self.allows(FinalAccountStep::CheckOrRefuse) => {
                vec![
                    duty(PendingTaskKind::AccountCheck)
                        .with_pending_since_day(project.day)
                        .with_excluded_account(self.entered_by),
                ]
            }
            FinalAccountState::Checked => Vec::from_iter(self.objection_period().map(|hanging| {
                PendingTask::new_participation_opportunity(
                    PendingTaskKind::AccountObject,
                    PendingTaskAddressee::Everybody,
                    project.place,
                    hanging.until,
                )
                .with_matter(self.matter)
                .with_page(self.project)
            })),
            FinalAccountState::Disputed => {
                duty(PendingTaskKind::AccountAnew).with_pending_since_day(self.posted_on).into_vec_if(project.open)
            }
            _ => Vec::new(),
        }
    }
}

impl Auditable for FinalAccount {
    const NOUN: EntityKind = EntityKind::FinalAccount;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("project", self.project);
        sheet.write_id("matter", self.matter);
        sheet.write_text_digest("income", &self.format_income_lines());
        sheet.write_text_digest("lines", &self.format_spending_lines());
        sheet.write_money("came", self.total_income());
        sheet.write_money("spent", self.total_spent());
        sheet.write_optional_text_digest("rest_use", self.rest_use.as_deref());
        sheet.write_optional_id("resolution", self.resolution);
        if let Some(givers) = &self.givers {
            sheet.write_text_digest("givers", givers);
        }
        sheet.write_enum("state", self.state);
        sheet.write_optional_enum("checked_post", self.checked_by.map(|(_, role)| role));
        sheet.write_optional_text_digest("opinion", self.opinion.as_deref());
        sheet.write_optional_day("posted_on", self.posted_on);
        sheet.write_optional_day("posted_until", self.posted_until);
        sheet.write_optional_unsalted_str(
            "posting_rule",
            self.posting_rule.as_ref().map(ToString::to_string).as_deref(),
        );
        // Omitted if unset, so that the audit entries of older accounts still verify.
        if let Some(until) = self.objections_until {
            sheet.write_day("objections_until", until);
            sheet.write_optional_unsalted_str(
                "objection_rule",
                self.objection_rule.as_ref().map(ToString::to_string).as_deref(),
            );
        }
        sheet.write_timestamp("recorded_at", self.recorded_at);
    }
    fn shown(&self) -> DossierTextVisibility {
        // An unchecked account is visible only to the staff who manage it.
        match self.state {
            FinalAccountState::Entered => DossierTextVisibility::Draft,
            _ => DossierTextVisibility::Texts(&["income", "lines", "rest_use", "givers", "opinion"]),
        }
    }
}

impl Public for FinalAccount {
    fn public(&self) -> Option<SearchListing> {
        let Some(day) = self.posted_on.filter(|_| self.state != FinalAccountState::Replaced) else {
            return (self.state != FinalAccountState::Entered).then_some(SearchListing::UNINDEXED);
        };
        let lines = self.lines.iter().map(|line| &line.planned.name);
        Some(
            SearchResultHeading::new(SearchListingKind::FinalAccount, day)
                .into_child_listing(self.project)
                .with_searchable_texts(lines)
                .with_searchable_texts(&self.rest_use),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::super::project::tests::{id, planned};
    use super::*;
    use crate::decide::trial;
    use crate::lifecycle::matter::tests::day;
    use crate::states;
    use proptest::prelude::*;

    fn yuan(yuan: i64) -> Fen {
        Fen::new(yuan * 100)
    }
    fn accepted() -> Project {
        Project { state: ProjectState::Accepted, published_on: Some(day("2026-05-01")), ..planned() }
    }
    fn books() -> ConfirmedProjectTotals {
        ConfirmedProjectTotals {
            levy: crate::cash::levy::LevyTotals::default(),
            residents: yuan(75_000),
            awards: yuan(75_000),
            days: Workdays::from_quarter_days(58),
            things: vec!["石料22方".to_owned()],
            ..ConfirmedProjectTotals::default()
        }
    }
    fn form() -> FinalAccountForm<'static> {
        let lines = [("", "118000", "票1-4"), ("360米", "30000", "票5"), ("", "14.5", ""), ("22方", "", "")];
        FinalAccountForm {
            income: Vec::new(),
            lines: lines.map(|(quantity, amount, voucher)| SpendingLineForm { quantity, amount, voucher }).to_vec(),
            rest_use: "留作清沟的钱",
            returns_rest: false,
        }
    }
    fn made(
        project: &Project,
        books: &ConfirmedProjectTotals,
        form: &FinalAccountForm<'_>,
        before: &[FinalAccount],
    ) -> Result<FinalAccount, Vec<FinalAccountRefusal>> {
        let decided = trial::sample_resolution();
        create_account(project, books, form, Some(&decided), before, (id(60), Some(id(7)), Timestamp::from_millis(0)))
    }
    fn entered() -> FinalAccount {
        made(&accepted(), &books(), &form(), &[]).unwrap()
    }
    fn at(state: FinalAccountState) -> FinalAccount {
        FinalAccount { state, ..entered() }
    }
    fn second() -> (AccountId, StaffRole) {
        (id(8), StaffRole::Supervision)
    }

    #[test]
    fn what_the_books_know_is_not_typed_and_the_three_ledgers_are_never_added() {
        let one = entered();
        assert_eq!(
            (one.total_income(), one.total_spent(), one.surplus_or_deficit()),
            (yuan(150_000), yuan(148_000), yuan(2_000))
        );
        assert_eq!(sum_amounts(one.lines.iter().map(|line| &line.planned.amount)), yuan(150_000));
        let row = |kind| one.income.iter().find(|row| row.kind == kind).unwrap();
        assert_eq!(row(FundingSourceKind::ResidentLabour).days, Some(Workdays::from_quarter_days(58)));
        assert_eq!(row(FundingSourceKind::ResidentLabour).amount, None);
        assert_eq!(row(FundingSourceKind::InKind).things.as_deref(), Some("石料22方"));
        assert!(one.income.iter().all(|row| row.from_books));
    }

    #[test]
    fn what_is_left_over_says_its_use_and_the_resolution_and_what_is_missing_who_pays() {
        let silent = FinalAccountForm { rest_use: " ", ..form() };
        // The surplus is award money here, so it goes back without a resolution.
        assert_eq!(made(&accepted(), &books(), &silent, &[]).unwrap().surplus_from_awards(), yuan(2_000));
        let given = ConfirmedProjectTotals { residents: yuan(150_000), awards: Fen::default(), ..books() };
        let left = FinalAccountRefusal::LeftOver { money: yuan(2_000) };
        assert_eq!(made(&accepted(), &given, &silent, &[]).unwrap_err(), [left]);
        let undecided =
            create_account(&accepted(), &given, &form(), None, &[], (id(60), None, Timestamp::from_millis(0)));
        assert_eq!(undecided.unwrap_err(), [FinalAccountRefusal::NoResolution]);
        let poor = ConfirmedProjectTotals { awards: yuan(70_000), ..books() };
        let short = FinalAccountRefusal::Short { money: yuan(3_000) };
        assert_eq!(made(&accepted(), &poor, &silent, &[]).unwrap_err(), [short]);
        let paid = made(&accepted(), &poor, &form(), &[]).unwrap();
        assert_eq!((paid.surplus_or_deficit(), paid.resolution), (yuan(-3_000), None));
        // Where both are the same nothing is said.
        let even = ConfirmedProjectTotals { awards: yuan(73_000), ..books() };
        let even = made(&accepted(), &even, &form(), &[]).unwrap();
        assert_eq!((even.rest_use, even.resolution), (None, None));
    }

    #[test]
    fn with_a_cash_book_no_money_is_typed_and_gifts_that_are_left_need_the_givers() {
        let project = accepted();
        let by_line = vec![(Some(project.budget.lines[0].name.clone()), yuan(60_000)), (None, yuan(10_000))];
        let cash =
            ProjectCashTotals { spent: yuan(70_000), by_line, gifts_left: yuan(5_000), ..ProjectCashTotals::default() };
        let with = |cash| ConfirmedProjectTotals { awards: Fen::default(), cash: Some(cash), ..books() };
        let kept = with(cash.clone());
        // Shenjiadian settled at 70,000 yuan. The form's typed amounts do not count.
        let one = made(&project, &kept, &form(), &[]).unwrap();
        let amounts: Vec<_> = one.lines.iter().filter_map(|line| line.amount).collect();
        assert_eq!((amounts, one.surplus_or_deficit()), (vec![yuan(60_000), yuan(0), yuan(10_000)], yuan(5_000)));
        assert_eq!(
            one.clone().with_givers_consent(" ", &kept),
            Err(FinalAccountRefusal::Givers { money: yuan(5_000) })
        );
        assert!(one.clone().with_givers_consent("7月2日逐户问过", &kept).unwrap().givers.is_some());
        let later = with(ProjectCashTotals { spent: yuan(70_001), ..cash.clone() });
        assert!(super::super::closing::list_final_account_mismatches(&one, &project, &kept, 0).is_empty());
        assert_eq!(super::super::closing::list_final_account_mismatches(&one, &project, &later, 0).len(), 1);
        let helped = made(&project, &with(ProjectCashTotals { own: yuan(300), ..cash }), &form(), &[]).unwrap();
        assert_eq!(helped.total_income(), yuan(75_300));
        let unspent = with(ProjectCashTotals::default());
        let unexplained = made(&project, &unspent, &FinalAccountForm { rest_use: "", ..form() }, &[]).unwrap_err();
        assert!(unexplained.contains(&FinalAccountRefusal::NoSpending));
        assert_eq!(made(&project, &unspent, &form(), &[]).unwrap().total_spent(), Fen::default());
    }

    #[test]
    fn gifts_that_go_back_after_the_acceptance_need_neither_resolution_nor_consent_and_are_not_released() {
        let cash = ProjectCashTotals { spent: yuan(61_000), gifts_left: yuan(14_000), ..ProjectCashTotals::default() };
        let books = ConfirmedProjectTotals { awards: Fen::default(), cash: Some(cash), ..books() };
        let enter = |returns_rest| {
            let form = FinalAccountForm { rest_use: "退给各户", returns_rest, ..form() };
            create_account(&accepted(), &books, &form, None, &[], (id(60), None, Timestamp::from_millis(0)))
        };
        assert_eq!(enter(false).unwrap_err(), [FinalAccountRefusal::NoResolution]);

        let account = enter(true).unwrap();
        assert_eq!(account.clone().with_givers_consent("没人同意", &books), Err(FinalAccountRefusal::GiversOnReturn));

        let checked =
            FinalAccount { state: FinalAccountState::Checked, ..account.with_givers_consent("", &books).unwrap() };
        assert!(checked.returns_rest() && !checked.releases_gifts(&accepted(), day("2027-01-01")));
    }

    #[test]
    fn every_line_has_its_number_and_money_its_voucher() {
        let mut bad = form();
        bad.lines = vec![SpendingLineForm { amount: "118000", ..SpendingLineForm::default() }];
        let refused = made(&accepted(), &books(), &bad, &[]).unwrap_err();
        let spent = |n| FinalAccountRefusal::Spent { n };
        assert_eq!(refused, [FinalAccountRefusal::NoVoucher { n: 1 }, spent(2), spent(3)]);
        let mut project = accepted();
        let form_of = super::super::project::FundingSourceForm {
            kind: FundingSourceKind::Collective,
            whose: "村集体",
            amount: "1740",
            document: "",
        };
        project.budget.sources.push(super::super::project::parse_funding_source(&form_of).unwrap());
        let refused = made(&project, &books(), &form(), &[]).unwrap_err();
        assert_eq!(refused, [FinalAccountRefusal::Came { n: 3 }], "what no book holds is typed");
        let typed = FinalAccountForm { income: vec!["", "", "1740"], ..form() };
        assert_eq!(made(&project, &books(), &typed, &[]).unwrap().total_income(), yuan(151_740));
    }

    #[test]
    fn an_account_follows_the_acceptance_and_one_waits_at_a_time() {
        for state in ProjectState::ALL {
            let project = Project { state: *state, ..accepted() };
            let taken = made(&project, &books(), &form(), &[]).is_ok();
            assert_eq!(taken, *state == ProjectState::Accepted, "{state:?}");
        }
        assert_eq!(made(&accepted(), &books(), &form(), &[entered()]).unwrap_err(), [FinalAccountRefusal::Waiting]);
    }

    #[test]
    fn another_person_checks_it_and_it_hangs_out_for_the_days_of_the_rule() {
        let rules = trial::national_rules_on("2026-07-10");
        let own = entered().approve_and_publish((id(7), StaffRole::Supervision), "", &rules, day("2026-07-10"));
        assert_eq!(own.unwrap_err(), FinalAccountRefusal::EnteredByYou);
        let one = entered().approve_and_publish(second(), "和票据一致", &rules, day("2026-07-10")).unwrap();
        // Fifteen days begin after the day on which it was hung.
        assert_eq!(one.posted_until, Some(day("2026-07-25")));
        assert!(do_all_projects_have_final_account(&[accepted()], std::slice::from_ref(&one), &[]));
        assert!(
            !do_all_projects_have_final_account(&[accepted()], &[entered()], &[])
                && !do_all_projects_have_final_account(&[], &[one], &[])
        );
    }

    #[test]
    fn an_account_holds_once_every_objection_to_it_is_answered_and_not_when_one_was_right() {
        use crate::decide::objection::{
            ObjectionChannel, ObjectionInput, ObjectionOutcome, answer_objection, create_objection,
        };
        let (hung, came) = (day("2026-07-10"), day("2026-07-12"));
        let one = entered().approve_and_publish(second(), "", &trial::demo_rules_on("2026-07-10"), hung).unwrap();
        let said = |on| ObjectionInput {
            audio: None,
            resident: None,
            channel: ObjectionChannel::Paper,
            received_on: on,
            text: "少了3方石料".into(),
        };
        let hanging = one.objection_period().unwrap();
        assert_eq!((hanging.posted_on, hanging.until), (hung, day("2026-07-25")));
        assert!(entered().objection_period().is_none(), "nobody objects to what only one person wrote");
        let made = |on| {
            create_objection(
                hanging,
                said(on),
                &trial::demo_rules_on("2026-07-10"),
                day("2026-08-01"),
                id(70),
                Timestamp::from_millis(0),
            )
        };
        assert!(
            made(day("2026-07-25")).is_ok() && made(day("2026-07-26")).is_err() && made(day("2026-07-09")).is_err()
        );
        let waiting = made(came).unwrap();
        let holds = |account: &FinalAccount, objection| {
            do_all_projects_have_final_account(&[accepted()], std::slice::from_ref(account), &[objection])
        };
        assert!(!holds(&one, waiting.clone()));
        let answered = answer_objection(&waiting, "石料在票5里".into(), ObjectionOutcome::Stays, came, came).unwrap();
        assert!(holds(&one, answered.clone()));
        assert!(!holds(&one.mark_disputed().unwrap(), answered));
        // One from before objections had a day of their own takes them as long as it hangs.
        assert_eq!(FinalAccount { objections_until: None, ..one }.objection_period(), Some(hanging));
    }

    proptest! {
        #[test]
        fn what_is_left_over_is_what_came_less_what_was_spent(
            residents in 0_i64..1_000_000_000, awards in 0_i64..1_000_000_000, spent in 0_i64..1_000_000_000,
        ) {
            let books = ConfirmedProjectTotals { residents: Fen::new(residents), awards: Fen::new(awards), ..books() };
            let typed = format!("{}.{:02}", spent / 100, spent % 100);
            let mut form = form();
            form.lines[0].amount = &typed;
            let one = made(&accepted(), &books, &form, &[]).unwrap();
            prop_assert_eq!(one.surplus_or_deficit().as_i64(), residents + awards - spent - 3_000_000);
            prop_assert_eq!(one.rest_use.is_some(), one.surplus_or_deficit().as_i64() != 0);
        }
    }

    #[test]
    fn the_diagram_draws_what_a_final_account_can_do() {
        let page = include_str!("../../../../docs/reference/projects.md");
        let today = day("2026-07-10");
        let rules = trial::national_rules_on("2026-07-10");
        let steps = states::collect_transitions(
            FinalAccountState::ALL,
            &[
                &|s| at(s).approve_and_publish(second(), "", &rules, today).map(|one| one.state),
                &|s| at(s).reject(second(), "少一张票").map(|one| one.state),
                &|s| at(s).mark_disputed().map(|one| one.state),
                &|s| at(s).mark_replaced().map(|one| one.state),
            ],
        );
        states::assert_matches_diagram(
            page,
            "final_account",
            FinalAccountState::ALL,
            &[FinalAccountState::Entered],
            steps,
        );
    }
}
