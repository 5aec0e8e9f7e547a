//! Contributions to a project: money, labour and things. They are always voluntary; a levy is a separate entity with
//! its own safeguards (R-L), and no contribution can become one.
//!
//! The program moves no money. It records what was pledged and what arrived on an organisation's account, with the
//! village's paper receipt. Each entry must be confirmed by a second person who neither gave nor entered it. A giver's
//! name is shown only with, and for the duration of, their consent (Law on Donations art. 22, Charity Law art. 82).
//! Givers are never ranked by what they gave.
//!
//! States and what is left out: `docs/reference/projects.md`.

use super::closing::{ProjectClosingRefusal, check_not_after_project_end};
use super::project::{BudgetResourceKind, Project, ProjectState};
use super::workday::Workdays;
use crate::ground::{GroundRefusal, InForce};
use crate::id::{AccountId, ContributionId, HouseholdId, MatterId, ProjectId, ResidentId};
use crate::money::Fen;
use crate::people::second_party::took_part;
use crate::people::standing::StaffRole;
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::refusals;
use crate::steps::Steps;
use crate::str_enum;
use crate::text;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, PendingTaskVisibility, Waits};
use uuid::Uuid;

/// The maximum length of a single-line field (task, item, quantity, receipt, account), in characters.
pub const GIFT_LINE_CHARS_MAX: usize = 60;
/// The maximum length of a giver's conditions or of a reason, in characters.
pub const GIFT_TEXT_CHARS_MAX: usize = 300;
/// The maximum number of people in one labour contribution.
pub const LABOUR_PEOPLE_MAX: u32 = 500;
/// The largest cash contribution: ten million yuan. More is assumed to be a typo.
pub const CASH_CONTRIBUTION_FEN_MAX: Fen = Fen::new(1_000_000_000);
/// A run of this many digits counts as a bank account or identity card number, and is rejected in every text (limit
/// E8).
const SENSITIVE_NUMBER_DIGITS_MIN: usize = 12;

str_enum! {
    /// The kind of a contribution: money, labour or goods. Each kind has its own ledger.
    pub enum ContributionKind = "gift" {
        Cash = "cash",
        Labour = "labour",
        /// Goods, or the use of land.
        Thing = "thing",
    }
    pub enum ContributionState = "contribution-state" {
        /// Promised by the giver, but not yet received.
        Pledged = "pledged",
        /// Recorded as received by one person, not yet confirmed.
        Entered = "entered",
        /// Confirmed by a second person.
        Confirmed = "confirmed",
        /// The giver withdrew the pledge, or the entry was wrong.
        Withdrawn = "withdrawn",
        /// Money or a lent item was given back to the giver.
        Returned = "returned",
    }
    pub enum GiverKind = "giver" {
        /// A resident in the household register.
        Resident = "resident",
        /// A household in the register.
        Household = "household",
        Organisation = "organisation",
        /// An anonymous giver.
        Unnamed = "unnamed",
    }
    pub enum ContributionChannel = "gift-channel" {
        /// Entered by the giver on this site.
        Web = "web",
        /// Entered by a helper on the giver's behalf.
        Helper = "helper",
        /// Entered by staff from a paper record, a conversation or a phone call.
        Paper = "paper",
    }
    pub enum InKindGiftKind = "thing" {
        /// Stone, brick, trees and the like.
        Material = "material",
        /// Tools and machines.
        Tool = "tool",
        /// The use of land.
        Land = "land",
        Other = "other",
    }
    /// Whether an in-kind contribution is donated or lent.
    pub enum GivenOrLent = "tenure" {
        /// Donated permanently.
        Given = "given",
        /// Lent, and to be returned.
        Lent = "lent",
    }
    /// The kind of bank account that received the money, which is never a personal one (Rural Collective Economic
    /// Organisations Law art. 44).
    pub enum ReceivingAccountKind = "fund-account" {
        /// The village collective's account.
        Collective = "collective",
        /// The account of the township, which keeps the village's books in trust.
        Township = "township",
        /// Another organisation's account.
        Organisation = "organisation",
    }
}

/// What is contributed, with the details of its kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ContributionContent {
    Cash(Fen),
    Labour {
        task: String,
        people: u32,
        /// Total person-days.
        days: Workdays,
    },
    Thing {
        item: String,
        /// The quantity, as free text.
        quantity: String,
        sort: InKindGiftKind,
        tenure: GivenOrLent,
        /// The agreed value of one item; only displayed, never summed.
        worth: Option<Fen>,
        /// The document that records the owner's consent; required for land.
        paper: Option<String>,
    },
}

impl ContributionContent {
    pub const fn kind(&self) -> ContributionKind {
        match self {
            Self::Cash(_) => ContributionKind::Cash,
            Self::Labour { .. } => ContributionKind::Labour,
            Self::Thing { .. } => ContributionKind::Thing,
        }
    }
    /// The kind of budget line that this contribution can be assigned to.
    pub const fn matching_budget_line_kind(&self) -> BudgetResourceKind {
        match self {
            Self::Cash(_) => BudgetResourceKind::Money,
            Self::Labour { .. } => BudgetResourceKind::Labour,
            Self::Thing { .. } => BudgetResourceKind::Things,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Giver {
    /// A resident in the household register.
    Resident(ResidentId),
    /// A household in the register.
    Household(HouseholdId),
    /// An organisation, by its name.
    Organisation(String),
    /// An anonymous giver.
    Unnamed,
}

impl Giver {
    /// The id of the resident or household, if the giver is in the household register.
    pub fn resident_or_household_id(&self) -> Option<Uuid> {
        match self {
            Self::Resident(id) => Some(id.uuid()),
            Self::Household(id) => Some(id.uuid()),
            Self::Organisation(_) | Self::Unnamed => None,
        }
    }
    pub const fn kind(&self) -> GiverKind {
        match self {
            Self::Resident(_) => GiverKind::Resident,
            Self::Household(_) => GiverKind::Household,
            Self::Organisation(_) => GiverKind::Organisation,
            Self::Unnamed => GiverKind::Unnamed,
        }
    }
}

/// A contribution, promised or given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contribution {
    pub id: ContributionId,
    pub project: ProjectId,
    pub matter: MatterId,
    pub contributed: ContributionContent,
    pub giver: Giver,
    /// Whether the giver consents to the name being shown; false by default.
    pub named: bool,
    pub channel: ContributionChannel,
    /// The 1-based number of the budget line that the contribution is for; `None` for the whole project.
    pub line: Option<i64>,
    /// The giver's conditions, in their own words.
    pub conditions: Option<String>,
    /// The date of the pledge.
    pub pledged_on: Option<Day>,
    /// The day on which the money or thing arrived, or the work was done.
    pub given_on: Option<Day>,
    /// The number of the village's paper receipt. Cash contributions only.
    pub receipt: Option<String>,
    /// Kind and name of the receiving account, for money.
    pub account: Option<(ReceivingAccountKind, String)>,
    pub state: ContributionState,
    /// The user account that recorded the pledge or the contribution's arrival.
    pub entered_by: Option<AccountId>,
    /// The account and staff role that confirmed the contribution.
    pub confirmed_by: Option<(AccountId, StaffRole)>,
    pub confirmed_on: Option<Day>,
    /// Why the contribution was withdrawn or returned.
    pub reason: Option<String>,
    /// The day on which the contribution was withdrawn or returned.
    pub ended_on: Option<Day>,
    pub recorded_at: Timestamp,
    pub version: i64,
}

impl HasPersonalData for Contribution {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Contribution,
                "contribution.resident_id",
                RetentionPeriod::Request,
                "to know who gave",
            )
            .visible_to_any_sign_in(),
            PersonalDataColumns::new(
                PersonalDataKind::HouseholdContribution,
                "contribution.household_id",
                RetentionPeriod::Files,
                "to know which household gave",
            )
            .with_erasure_policy(ErasurePolicy::Stays),
            PersonalDataColumns::for_staff_accounts(
                "contribution.entered_by, confirmed_by",
                "to prove that a second person confirmed; a giver's own account is erased with the giver",
            ),
        ]
    }
}

refusals! {
    pub enum ContributionRefusal {
        /// The project does not accept contributions in its current state.
        Project { state: ProjectState } => Conflict("refusal-contribution-project").values(state),
        /// The input is not an amount from one fen to `max`.
        Amount { field: &'static str, max: Fen } => Invalid("refusal-contribution-amount").field(*field).values(max),
        /// A required choice is missing.
        Choose { field: &'static str } => Invalid("field-choose").field(*field),
        /// The input is not a positive number of days, in quarter days.
        Days => Invalid("refusal-project-days").field("days"),
        /// More days than that many people can work in one day.
        DaysOfPeople => Invalid("refusal-contribution-days-of-people").field("days"),
        /// The input is not a number of people from one to `max`.
        People { max: i64 } => Invalid("refusal-contribution-people").field("people").values(max),
        /// The budget line does not exist, or needs another kind of contribution.
        NoLine => Invalid("refusal-contribution-no-line").field("line"),
        /// The giver was not found.
        NoGiver => Invalid("refusal-contribution-no-giver").field("giver"),
        /// Several givers match the name.
        Several => Invalid("refusal-contribution-several").field("giver"),
        /// The text contains what looks like a bank account or identity card number; those are never stored.
        Number { field: &'static str } => Invalid("refusal-contribution-number").field(*field),
        /// Land requires a document with the owner's consent.
        NoPaper => Invalid("refusal-contribution-no-paper").field("paper"),
        /// A day is missing.
        DayMissing => Invalid("field-day-empty").field("day"),
        /// The day is in the future.
        DayToCome => Invalid("refusal-project-day-to-come").field("day"),
        /// The arrival is dated before the pledge.
        BeforePledge { pledged_on: Day } => Invalid("refusal-contribution-before-pledge").field("day").values(day = pledged_on),
        /// The contribution's state does not allow this action.
        State { state: ContributionState } => Conflict("refusal-contribution-state").values(state),
        /// A giver cannot confirm their own contribution.
        Own => Forbidden("refusal-contribution-own"),
        /// The account that entered a contribution cannot also confirm it.
        EnteredByYou => Forbidden("refusal-contribution-entered-by-you"),
        /// Work that was done cannot be given back.
        NotReturned => Conflict("refusal-contribution-not-returned"),
        /// An anonymous giver has no name to show.
        NoName => Invalid("refusal-contribution-no-name").field("named"),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
        /// The contribution is dated after the project ended.
        Closing(ProjectClosingRefusal),
        Ground(GroundRefusal),
    }
}

/// The raw input of a contribution form.
#[derive(Clone, Copy, Debug)]
pub struct ContributionForm<'a> {
    pub kind: ContributionKind,
    /// The amount in yuan, as typed.
    pub amount: &'a str,
    pub task: &'a str,
    /// The number of people; defaults to one.
    pub people: &'a str,
    /// Total person-days.
    pub days: &'a str,
    pub item: &'a str,
    pub quantity: &'a str,
    pub sort: Option<InKindGiftKind>,
    pub tenure: Option<GivenOrLent>,
    /// The value of one item, in yuan.
    pub worth: &'a str,
    /// The document with the owner's consent.
    pub paper: &'a str,
    pub line: Option<i64>,
    pub conditions: &'a str,
}

/// Whether the text contains a run of digits long enough to be a bank account or identity card number, which is never
/// stored (limit E8).
pub(crate) fn contains_account_like_number(line: &str) -> bool {
    let mut run = 0;
    for c in text::to_half_width(line).chars().filter(|c| !matches!(c, ' ' | '-')) {
        run = if c.is_ascii_digit() { run + 1 } else { 0 };
        if run >= SENSITIVE_NUMBER_DIGITS_MIN {
            return true;
        }
    }
    false
}

/// Validates a one-line text, rejecting account-like numbers.
fn validate_single_line(raw: &str, field: &'static str) -> Result<String, ContributionRefusal> {
    let line = text::parse_reference(raw, GIFT_LINE_CHARS_MAX).map_err(TextFieldError::for_field(field))?;
    if contains_account_like_number(&line) {
        return Err(ContributionRefusal::Number { field });
    }
    Ok(line)
}

pub fn parse_contribution_content(
    form: &ContributionForm<'_>,
) -> Result<ContributionContent, Vec<ContributionRefusal>> {
    let mut faults = ValidationErrors::<ContributionRefusal>::default();
    let contributed = match form.kind {
        ContributionKind::Cash => {
            let amount =
                Fen::parse_yuan(form.amount).filter(|one| *one > Fen::default() && *one <= CASH_CONTRIBUTION_FEN_MAX);
            faults
                .take_value_or_add_error(
                    amount.ok_or(ContributionRefusal::Amount { field: "amount", max: CASH_CONTRIBUTION_FEN_MAX }),
                )
                .map(ContributionContent::Cash)
        }
        ContributionKind::Labour => {
            let task = faults.take_value_or_add_error(validate_single_line(form.task, "task"));
            let typed = if form.people.trim().is_empty() { "1" } else { form.people };
            let people = text::parse_count(typed, LABOUR_PEOPLE_MAX).filter(|n| *n > 0);
            let people = faults.take_value_or_add_error(
                people.ok_or(ContributionRefusal::People { max: i64::from(LABOUR_PEOPLE_MAX) }),
            );
            let days = Workdays::parse(form.days).filter(|days| *days > Workdays::default());
            let days = faults.take_value_or_add_error(days.ok_or(ContributionRefusal::Days));
            (|| Some(ContributionContent::Labour { task: task?, people: people?, days: days? }))()
        }
        ContributionKind::Thing => {
            let item = faults.take_value_or_add_error(validate_single_line(form.item, "item"));
            let quantity = faults.take_value_or_add_error(validate_single_line(form.quantity, "quantity"));
            let worth = if form.worth.trim().is_empty() {
                Some(None)
            } else {
                let worth = Fen::parse_yuan(form.worth)
                    .filter(|one| *one > Fen::default() && *one <= CASH_CONTRIBUTION_FEN_MAX);
                faults
                    .take_value_or_add_error(
                        worth.ok_or(ContributionRefusal::Amount { field: "worth", max: CASH_CONTRIBUTION_FEN_MAX }),
                    )
                    .map(Some)
            };
            let paper = if form.paper.trim().is_empty() {
                Some(None)
            } else {
                faults.take_value_or_add_error(validate_single_line(form.paper, "paper")).map(Some)
            };
            (|| {
                Some(ContributionContent::Thing {
                    item: item?,
                    quantity: quantity?,
                    sort: form.sort.unwrap_or(InKindGiftKind::Other),
                    tenure: form.tenure.unwrap_or(GivenOrLent::Given),
                    worth: worth?,
                    paper: paper?,
                })
            })()
        }
    };
    faults.into_result(contributed)
}

/// Who recorded a contribution, how and when.
#[derive(Clone, Copy, Debug)]
pub struct ContributionEntryMetadata {
    pub id: ContributionId,
    pub by: Option<AccountId>,
    pub channel: ContributionChannel,
    /// Today's calendar date, as used for legal purposes.
    pub today: Day,
    pub now: Timestamp,
}

fn check_project_state(project: &Project, states: &[ProjectState]) -> Result<(), ContributionRefusal> {
    if project.is_public() && states.contains(&project.state) {
        Ok(())
    } else {
        Err(ContributionRefusal::Project { state: project.state })
    }
}

fn build_base_contribution(
    project: &Project,
    contributed: Option<ContributionContent>,
    (giver, named): (Giver, bool),
    form: &ContributionForm<'_>,
    with: &ContributionEntryMetadata,
    faults: &mut ValidationErrors<ContributionRefusal>,
) -> Option<Contribution> {
    let conditions = faults.take_value_or_add_error(
        text::parse_optional_multiline_text(form.conditions, GIFT_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("conditions")),
    );
    if let Some(line) = form.line {
        let at = usize::try_from(line).ok().and_then(|n| n.checked_sub(1));
        let meant = at.and_then(|at| project.budget.lines.get(at));
        if meant.is_none_or(|meant| {
            contributed.as_ref().is_some_and(|contributed| meant.cover != contributed.matching_budget_line_kind())
        }) {
            faults.add(ContributionRefusal::NoLine);
        }
    }
    if named && giver == Giver::Unnamed {
        faults.add(ContributionRefusal::NoName);
    }
    Some(Contribution {
        id: with.id,
        project: project.id,
        matter: project.matter,
        contributed: contributed?,
        giver,
        named,
        channel: with.channel,
        line: form.line,
        conditions: conditions?,
        pledged_on: None,
        given_on: None,
        receipt: None,
        account: None,
        state: ContributionState::Pledged,
        entered_by: with.by,
        confirmed_by: None,
        confirmed_on: None,
        reason: None,
        ended_on: None,
        recorded_at: with.now,
        version: 1,
    })
}

/// Creates a pledge: a promise to contribute, which is voluntary and not binding.
pub fn create_pledge(
    project: &InForce<'_, Project>,
    giver: (Giver, bool),
    form: &ContributionForm<'_>,
    with: &ContributionEntryMetadata,
) -> Result<Contribution, Vec<ContributionRefusal>> {
    let mut faults = ValidationErrors::<ContributionRefusal>::default();
    faults.take_value_or_add_error(check_project_state(project, &[ProjectState::Planned, ProjectState::Building]));
    let contributed = faults.take_value_or_add_errors(parse_contribution_content(form));
    let made = build_base_contribution(project, contributed, giver, form, with, &mut faults);
    faults.into_result(made.map(|made| Contribution { pledged_on: Some(with.today), ..made }))
}

/// The form input for a contribution's arrival.
#[derive(Clone, Copy, Debug)]
pub struct ContributionReceivedForm<'a> {
    pub day: Option<Day>,
    /// The receipt number. Cash contributions only.
    pub receipt: &'a str,
    /// The receiving account. Cash contributions only.
    pub account: Option<ReceivingAccountKind>,
    /// The receiving account's name. Cash contributions only.
    pub account_name: &'a str,
    /// The document with the owner's consent; for land.
    pub paper: &'a str,
}

/// Creates a contribution that arrived without a pledge.
pub fn create_received_contribution(
    project: &Project,
    giver: (Giver, bool),
    form: &ContributionForm<'_>,
    arrival: &ContributionReceivedForm<'_>,
    with: &ContributionEntryMetadata,
) -> Result<Contribution, Vec<ContributionRefusal>> {
    use ProjectState::{Accepted, Building, Built, Planned, Stopped};
    let mut faults = ValidationErrors::<ContributionRefusal>::default();
    // Allow finished projects too, because paper records are entered late. The contribution's date is checked instead.
    faults.take_value_or_add_error(check_project_state(project, &[Planned, Building, Built, Accepted, Stopped]));
    faults.take_value_or_add_error(check_not_after_project_end(project, arrival.day));
    let contributed = faults.take_value_or_add_errors(parse_contribution_content(form));
    let made = build_base_contribution(project, contributed, giver, form, with, &mut faults);
    let made = made
        .and_then(|made| faults.take_value_or_add_errors(made.record_pledge_received(arrival, with.by, with.today)));
    faults.into_result(made)
}

/// The second person who confirms a contribution.
#[derive(Clone, Copy, Debug)]
pub struct ContributionConfirmer<'a> {
    pub account: AccountId,
    pub role: StaffRole,
    /// The residents linked to the confirming account.
    pub residents: &'a [ResidentId],
    pub households: &'a [HouseholdId],
}

crate::steps! {
    ContributionStep for Contribution(gift) -> ContributionRefusal;
    Receive(KeepBook) | TakeBack(OwnThings): if gift.state != ContributionState::Pledged => State { state: gift.state };
    Confirm(ConfirmContribution): if gift.state != ContributionState::Entered => State { state: gift.state };
    Strike(KeepBook): if !matches!(gift.state, ContributionState::Pledged | ContributionState::Entered) => State { state: gift.state };
    Return(KeepBook):
        if gift.state != ContributionState::Confirmed || gift.contributed.kind() == ContributionKind::Labour => State { state: gift.state };
}

impl Contribution {
    /// Records the arrival of a pledged contribution, which then awaits a second person's confirmation.
    pub fn record_pledge_received(
        &self,
        form: &ContributionReceivedForm<'_>,
        by: Option<AccountId>,
        today: Day,
    ) -> Result<Self, Vec<ContributionRefusal>> {
        let mut faults = ValidationErrors::<ContributionRefusal>::default();
        faults.take_value_or_add_error(self.check_step(ContributionStep::Receive));
        let day = faults.take_value_or_add_error(form.day.ok_or(ContributionRefusal::DayMissing));
        if let Some(day) = day {
            if day > today {
                faults.add(ContributionRefusal::DayToCome);
            }
            if let Some(pledged_on) = self.pledged_on.filter(|pledged_on| day < *pledged_on) {
                faults.add(ContributionRefusal::BeforePledge { pledged_on });
            }
        }
        let (mut receipt, mut account, mut contributed) = (None, None, self.contributed.clone());
        match &mut contributed {
            ContributionContent::Cash(_) => {
                // The village must give a receipt (Law on Donations art. 16), but not every receipt has a number.
                if !form.receipt.trim().is_empty() {
                    receipt = faults.take_value_or_add_error(validate_single_line(form.receipt, "receipt"));
                }
                let name = faults.take_value_or_add_error(validate_single_line(form.account_name, "account_name"));
                let whose = faults
                    .take_value_or_add_error(form.account.ok_or(ContributionRefusal::Choose { field: "account" }));
                account = whose.zip(name);
            }
            // More than a day and a half per person on one day must be a typo.
            ContributionContent::Labour { people, days, .. } => {
                if *days > Workdays::from_quarter_days(6).times(i64::from(*people)) {
                    faults.add(ContributionRefusal::DaysOfPeople);
                }
            }
            ContributionContent::Thing { sort, paper, .. } => {
                if !form.paper.trim().is_empty() {
                    *paper = faults.take_value_or_add_error(validate_single_line(form.paper, "paper"));
                }
                if *sort == InKindGiftKind::Land && paper.is_none() {
                    faults.add(ContributionRefusal::NoPaper);
                }
            }
        }
        let state = ContributionState::Entered;
        faults.into_result(Some(Self {
            contributed,
            given_on: day,
            receipt,
            account,
            state,
            entered_by: by,
            ..self.clone()
        }))
    }

    /// The second person is not the giver, a member of the giving household, or the account that entered the contribution.
    pub fn check_second_person(
        &self,
        account: AccountId,
        residents: &[ResidentId],
        households: &[HouseholdId],
    ) -> Result<(), ContributionRefusal> {
        match &self.giver {
            Giver::Resident(resident) if residents.contains(resident) => Err(ContributionRefusal::Own),
            Giver::Household(household) if households.contains(household) => Err(ContributionRefusal::Own),
            _ if took_part(account, [self.entered_by]) => Err(ContributionRefusal::EnteredByYou),
            _ => Ok(()),
        }
    }

    pub fn confirm(&self, second: &ContributionConfirmer<'_>, today: Day) -> Result<Self, ContributionRefusal> {
        self.check_step(ContributionStep::Confirm)?;
        self.check_second_person(second.account, second.residents, second.households)?;

        Ok(Self {
            state: ContributionState::Confirmed,
            confirmed_by: Some((second.account, second.role)),
            confirmed_on: Some(today),
            ..self.clone()
        })
    }

    /// The giver withdraws a pledge; no reason is required.
    pub fn withdraw_pledge(&self, today: Day) -> Result<Self, ContributionRefusal> {
        self.check_step(ContributionStep::TakeBack)?;
        Ok(Self { state: ContributionState::Withdrawn, ended_on: Some(today), ..self.clone() })
    }

    /// Cancels a wrong entry or a pledge that will not arrive. Staff must give a reason.
    pub fn cancel_with_reason(&self, reason: &str, today: Day) -> Result<Self, ContributionRefusal> {
        self.check_step(ContributionStep::Strike)?;
        let reason =
            text::parse_multiline_text(reason, GIFT_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("reason"))?;
        Ok(Self { state: ContributionState::Withdrawn, reason: Some(reason), ended_on: Some(today), ..self.clone() })
    }

    /// Records that money or a lent thing was given back.
    pub fn record_return(&self, reason: &str, on: Option<Day>, today: Day) -> Result<Self, Vec<ContributionRefusal>> {
        let mut faults = ValidationErrors::<ContributionRefusal>::default();
        if self.contributed.kind() == ContributionKind::Labour {
            faults.add(ContributionRefusal::NotReturned);
        } else {
            faults.take_value_or_add_error(self.check_step(ContributionStep::Return));
        }
        let reason = faults.take_value_or_add_error(
            text::parse_multiline_text(reason, GIFT_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("reason")),
        );
        let on = faults.take_value_or_add_error(on.ok_or(ContributionRefusal::DayMissing));
        if on.is_some_and(|on| on > today) {
            faults.add(ContributionRefusal::DayToCome);
        }
        faults.into_result(Some(Self { state: ContributionState::Returned, reason, ended_on: on, ..self.clone() }))
    }

    /// Sets whether the giver's name may be shown. Allowed at any time and in any state.
    pub fn with_name_shown(&self, named: bool) -> Result<Self, ContributionRefusal> {
        if named && self.giver == Giver::Unnamed {
            return Err(ContributionRefusal::NoName);
        }
        Ok(Self { named, ..self.clone() })
    }

    /// Returns a copy without the giver's personal data. The contribution itself stays.
    pub fn anonymise(&self) -> Self {
        // An online pledge has the giver's own account in `entered_by` until it arrives, so erase that too.
        let entered_by =
            self.entered_by.filter(|_| self.given_on.is_some() || self.channel != ContributionChannel::Web);
        // List every field instead of using `..`, so that a new field does not compile until it is explicitly erased
        // or kept.
        let kept = self.clone();
        Self {
            giver: Giver::Unnamed,
            named: false,
            conditions: None,
            entered_by,
            id: kept.id,
            project: kept.project,
            matter: kept.matter,
            contributed: kept.contributed,
            channel: kept.channel,
            line: kept.line,
            pledged_on: kept.pledged_on,
            given_on: kept.given_on,
            receipt: kept.receipt,
            account: kept.account,
            state: kept.state,
            confirmed_by: kept.confirmed_by,
            confirmed_on: kept.confirmed_on,
            reason: kept.reason,
            ended_on: kept.ended_on,
            recorded_at: kept.recorded_at,
            version: kept.version,
        }
    }

    /// The day by which lists are sorted: the arrival, or else the pledge. Lists are never sorted by amount.
    pub fn day_for_sorting(&self) -> Option<Day> {
        self.given_on.or(self.pledged_on)
    }
}

/// The totals of one ledger. Totals of different ledgers are never added together.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ContributionTotals {
    pub entries: i64,
    /// The total amount. Cash ledger only.
    pub money: Fen,
    /// The total person-days. Labour ledger only.
    pub days: Workdays,
    /// The number of people, summed over all entries. Labour ledger only.
    pub people: i64,
}

impl Waits for Contribution {
    type Known = PendingTaskParent;
    fn waits(&self, project: &PendingTaskParent) -> Vec<PendingTask> {
        let (amount, about) = match &self.contributed {
            ContributionContent::Cash(amount) => (Some(*amount), self.receipt.as_ref()),
            ContributionContent::Labour { task: what, .. } | ContributionContent::Thing { item: what, .. } => {
                (None, Some(what))
            }
        };
        // The pending task never names the giver. A pledge is not binding, so it creates no task.
        let duty = PendingTask::new_staff_task(PendingTaskKind::GiftConfirm, project.place)
            .with_matter(self.matter)
            .with_visibility(PendingTaskVisibility::Staff)
            .with_detail(about)
            .with_pending_since_day(self.given_on)
            .with_excluded_account(self.entered_by);
        PendingTask { amount, ..duty }.into_vec_if(self.allows(ContributionStep::Confirm))
    }
}

impl Public for Contribution {
    const LISTED: bool = false;
    /// A contribution is publicly listed once it has arrived. It is never indexed for search, because the indexed copy
    /// would outlive the giver's consent.
    fn public(&self) -> Option<SearchListing> {
        matches!(self.state, ContributionState::Entered | ContributionState::Confirmed | ContributionState::Returned)
            .then_some(SearchListing::UNINDEXED)
    }
}

impl Auditable for Contribution {
    const NOUN: EntityKind = EntityKind::Contribution;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("project", self.project);
        sheet.write_id("matter", self.matter);
        sheet.write_enum("gift", self.contributed.kind());
        match &self.contributed {
            ContributionContent::Cash(amount) => sheet.write_money("amount", *amount),
            ContributionContent::Labour { task, people, days } => {
                sheet.write_text_digest("task", task);
                sheet.write_int("people", *people);
                sheet.write_int("quarters", days.to_quarter_days());
            }
            ContributionContent::Thing { item, quantity, sort, tenure, worth, paper } => {
                sheet.write_text_digest("item", item);
                sheet.write_text_digest("quantity", quantity);
                sheet.write_enum("sort", *sort);
                sheet.write_enum("tenure", *tenure);
                sheet.write_optional_money("worth", *worth);
                sheet.write_optional_text_digest("paper", paper.as_deref());
            }
        }
        // Even the giver's id is logged only as a salted hash; otherwise anybody could total one person's gifts from
        // the audit log.
        match &self.giver {
            Giver::Resident(id) => sheet.write_text_digest("giver", &id.to_string()),
            Giver::Household(id) => sheet.write_text_digest("giver", &id.to_string()),
            Giver::Organisation(name) => sheet.write_text_digest("giver", name),
            Giver::Unnamed => {}
        }
        sheet.write_enum("giver_kind", self.giver.kind());
        sheet.write_bool("named", self.named);
        sheet.write_enum("channel", self.channel);
        sheet.write_optional_int("line", self.line);
        sheet.write_optional_text_digest("conditions", self.conditions.as_deref());
        sheet.write_optional_day("pledged_on", self.pledged_on);
        sheet.write_optional_day("given_on", self.given_on);
        sheet.write_optional_text_digest("receipt", self.receipt.as_deref());
        sheet.write_optional_enum("account", self.account.as_ref().map(|(account, _)| *account));
        sheet.write_optional_text_digest("account_name", self.account.as_ref().map(|(_, name)| name.as_str()));
        sheet.write_enum("state", self.state);
        sheet.write_optional_enum("confirmed_post", self.confirmed_by.map(|(_, role)| role));
        sheet.write_optional_day("confirmed_on", self.confirmed_on);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_optional_day("ended_on", self.ended_on);
        sheet.write_timestamp("recorded_at", self.recorded_at);
    }
    fn shown(&self) -> DossierTextVisibility {
        // Givers' names appear on the public list of contributions, but never in an exported file.
        match self.state {
            ContributionState::Confirmed => DossierTextVisibility::Texts(&["task", "item", "quantity"]),
            _ => DossierTextVisibility::Nothing,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::project::tests::{id, planned};
    use super::*;
    use crate::ground::Grounded;
    use crate::lifecycle::matter::tests::day;
    use crate::refusal::Refuse;
    use crate::states;
    use crate::token::StrEnum;

    const FORM: ContributionForm<'static> = ContributionForm {
        kind: ContributionKind::Cash,
        amount: "500",
        task: "",
        people: "",
        days: "",
        item: "",
        quantity: "",
        sort: None,
        tenure: None,
        worth: "",
        paper: "",
        line: None,
        conditions: "",
    };
    const WORK: ContributionForm<'static> =
        ContributionForm { kind: ContributionKind::Labour, task: "搬石料", people: "5", days: "4.5", ..FORM };
    const LAND: ContributionForm<'static> = ContributionForm {
        kind: ContributionKind::Thing,
        item: "路边地",
        quantity: "18平方米",
        sort: Some(InKindGiftKind::Land),
        ..FORM
    };

    fn written() -> ContributionEntryMetadata {
        let (by, today, now) = (Some(id(1)), day("2026-05-02"), Timestamp::from_millis(0));
        ContributionEntryMetadata { id: id(20), by, channel: ContributionChannel::Paper, today, now }
    }
    fn arrival() -> ContributionReceivedForm<'static> {
        ContributionReceivedForm {
            day: Some(day("2026-05-02")),
            receipt: "0012",
            account: Some(ReceivingAccountKind::Collective),
            account_name: "竹溪村经济合作社",
            paper: "",
        }
    }
    fn entered(form: &ContributionForm<'_>, giver: Giver) -> Contribution {
        create_received_contribution(&planned(), (giver, false), form, &arrival(), &written()).unwrap()
    }
    fn at(state: ContributionState) -> Contribution {
        Contribution { state, pledged_on: None, ..entered(&FORM, Giver::Resident(id(7))) }
    }
    fn second<'a>(
        account: u128,
        residents: &'a [ResidentId],
        households: &'a [HouseholdId],
    ) -> ContributionConfirmer<'a> {
        ContributionConfirmer { account: id(account), role: StaffRole::Supervision, residents, households }
    }
    fn fields(refused: &[ContributionRefusal]) -> Vec<&'static str> {
        refused.iter().filter_map(Refuse::field).collect()
    }

    #[test]
    fn a_second_person_confirms_who_neither_gave_nor_entered() {
        let on = day("2026-05-03");
        let one = entered(&FORM, Giver::Resident(id(7)));
        assert_eq!(one.confirm(&second(2, &[id(7)], &[]), on), Err(ContributionRefusal::Own));
        assert_eq!(one.confirm(&second(1, &[], &[]), on), Err(ContributionRefusal::EnteredByYou));
        let confirmed = one.confirm(&second(2, &[id(8)], &[]), on).unwrap();
        assert_eq!(confirmed.confirmed_by, Some((id(2), StaffRole::Supervision)));
        let again = confirmed.confirm(&second(3, &[], &[]), on);
        assert_eq!(again, Err(ContributionRefusal::State { state: ContributionState::Confirmed }));
        // Who lives in the house that gave did not give alone, and still is no second person.
        let household = entered(&FORM, Giver::Household(id(9)));
        assert_eq!(household.confirm(&second(2, &[id(8)], &[id(9)]), on), Err(ContributionRefusal::Own));
        assert!(household.confirm(&second(2, &[id(8)], &[id(10)]), on).is_ok());
    }

    #[test]
    fn money_arrives_on_an_organisations_account_whose_number_is_not_kept() {
        let giver = || (Giver::Unnamed, false);
        let bare = ContributionReceivedForm { receipt: "", account: None, account_name: " ", ..arrival() };
        let refused = create_received_contribution(&planned(), giver(), &FORM, &bare, &written()).unwrap_err();
        assert_eq!(fields(&refused), ["account_name", "account"]);
        for number in ["6222021234567890123", "6222 0212 3456 7890", "６２２２０２１２３４５６７８９０"]
        {
            let form = ContributionReceivedForm { account_name: number, ..arrival() };
            let refused = create_received_contribution(&planned(), giver(), &FORM, &form, &written()).unwrap_err();
            assert_eq!(refused, [ContributionRefusal::Number { field: "account_name" }], "{number}");
        }
        let ahead = ContributionReceivedForm { day: Some(day("2026-05-03")), ..arrival() };
        let refused = create_received_contribution(&planned(), giver(), &FORM, &ahead, &written()).unwrap_err();
        assert_eq!(refused, [ContributionRefusal::DayToCome]);
    }

    #[test]
    fn amounts_that_make_no_sense_are_refused() {
        for amount in ["", "0", "-5", "10000000.01", "12,50", "五六百"] {
            let refused = parse_contribution_content(&ContributionForm { amount, ..FORM }).unwrap_err();
            assert_eq!(fields(&refused), ["amount"], "{amount}");
        }
        assert!(parse_contribution_content(&ContributionForm { amount: "10,000,000", ..FORM }).is_ok());
        for (people, days, field) in
            [("0", "1", "people"), ("501", "1", "people"), ("3", "0", "days"), ("3", "1.1", "days")]
        {
            assert_eq!(
                fields(&parse_contribution_content(&ContributionForm { people, days, ..WORK }).unwrap_err()),
                [field],
                "{people} {days}"
            );
        }
        let much = ContributionForm { people: "2", days: "3.25", ..WORK };
        let refused = create_received_contribution(&planned(), (Giver::Unnamed, false), &much, &arrival(), &written())
            .unwrap_err();
        assert_eq!(refused, [ContributionRefusal::DaysOfPeople]);
        assert!(
            create_received_contribution(
                &planned(),
                (Giver::Unnamed, false),
                &ContributionForm { days: "3", ..much },
                &arrival(),
                &written()
            )
            .is_ok()
        );
    }

    #[test]
    fn land_is_given_by_a_paper_only() {
        let giver = || (Giver::Household(id(9)), false);
        let refused = create_received_contribution(&planned(), giver(), &LAND, &arrival(), &written()).unwrap_err();
        assert_eq!(refused, [ContributionRefusal::NoPaper]);
        let signed = ContributionForm { paper: "2026年4月20日让地同意书", ..LAND };
        assert!(create_received_contribution(&planned(), giver(), &signed, &arrival(), &written()).is_ok());
        // It may be promised before the paper is there, and comes with it.
        let promised = create_pledge(&planned().in_force().unwrap(), giver(), &LAND, &written()).unwrap();
        assert_eq!(
            promised.record_pledge_received(&arrival(), None, day("2026-05-02")).unwrap_err(),
            [ContributionRefusal::NoPaper]
        );
    }

    #[test]
    fn a_gift_is_meant_for_a_line_of_its_own_ledger() {
        // Of the road's lines the first two need money, the third work, the fourth things.
        for (form, line, fits) in
            [(FORM, 1, true), (FORM, 3, false), (WORK, 3, true), (WORK, 1, false), (FORM, 9, false)]
        {
            let form = ContributionForm { line: Some(line), ..form };
            assert_eq!(
                create_pledge(&planned().in_force().unwrap(), (Giver::Unnamed, false), &form, &written()).is_ok(),
                fits,
                "{line}"
            );
        }
        assert!(
            create_pledge(
                &planned().in_force().unwrap(),
                (Giver::Unnamed, false),
                &ContributionForm { line: Some(0), ..FORM },
                &written()
            )
            .is_err()
        );
    }

    #[test]
    fn a_name_is_shown_when_its_owner_says_so_and_can_always_be_taken_back() {
        let given = entered(&FORM, Giver::Resident(id(7)));
        assert!(!given.named);
        for state in ContributionState::ALL {
            let shown = at(*state).with_name_shown(true).unwrap();
            assert!(shown.named && !shown.with_name_shown(false).unwrap().named);
        }
        let nobody =
            create_pledge(&planned().in_force().unwrap(), (Giver::Unnamed, true), &FORM, &written()).unwrap_err();
        assert_eq!(nobody, [ContributionRefusal::NoName]);
        let gone = Contribution { conditions: Some("修到我家门口".into()), ..given }.anonymise();
        assert_eq!((gone.giver, gone.conditions), (Giver::Unnamed, None));
    }

    #[test]
    fn who_gave_stands_in_the_record_under_a_salt_alone() {
        let mut none = |_: &'static str| Some([7; 16]);
        let mut sheet = AuditFieldWriter::new(&mut none);
        entered(&FORM, Giver::Resident(id(0xabcdef))).facts(&mut sheet);
        assert!(!sheet.finish().canonical_json().contains("abcdef"));
    }

    #[test]
    fn a_project_that_is_over_takes_nothing() {
        for state in ProjectState::ALL {
            let project = Project { state: *state, ..planned() };
            let promised = create_pledge(&project.in_force().unwrap(), (Giver::Unnamed, false), &FORM, &written());
            assert_eq!(promised.is_ok(), matches!(state, ProjectState::Planned | ProjectState::Building), "{state:?}");
        }
    }

    #[test]
    fn the_diagram_draws_what_a_contribution_can_do() {
        let on = day("2026-05-03");
        let one = |result: Result<Contribution, ContributionRefusal>| result.map(|one| one.state).map_err(|_| ());
        let all = |result: Result<Contribution, Vec<ContributionRefusal>>| result.map(|one| one.state).map_err(|_| ());
        let steps = states::collect_transitions(
            ContributionState::ALL,
            &[
                &|s| all(at(s).record_pledge_received(&arrival(), None, on)),
                &|s| one(at(s).confirm(&second(2, &[], &[]), on)),
                &|s| one(at(s).withdraw_pledge(on)),
                &|s| one(at(s).cancel_with_reason("记错了", on)),
                &|s| all(at(s).record_return("多收了", Some(on), on)),
            ],
        );
        let first = [ContributionState::Pledged, ContributionState::Entered];
        let page = include_str!("../../../../docs/reference/projects.md");
        states::assert_matches_diagram(page, "contribution", ContributionState::ALL, &first, steps);
    }
}
