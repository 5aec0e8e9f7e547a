//! A tender: several offers for one project, a reasoned choice, and the contract.
//!
//! The offers are not public before the choice, so that no bidder can undercut another by reading the page. States: `docs/reference/procedure.md`.

use super::PROCEDURE_TEXT_CHARS_MAX;
use crate::build::award::remaining_amount;
use crate::build::project::{Project, ProjectState};
use crate::cash::bill::Bill;
use crate::ground::Ground;
use crate::id::{MatterId, ProjectId, TenderId};
use crate::money::{Fen, sum_amounts};
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::rules::thresholds::ProjectCostThresholds;
use crate::rules::{RuleRef, ValueWithRuleRef};
use crate::steps::Steps;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// The maximum number of offers per tender, including cancelled ones.
pub const OFFERS_MAX: usize = 20;
/// The maximum length of a bidder's or an organisation's name, in characters.
pub const BIDDER_NAME_CHARS_MAX: usize = 60;
/// The maximum length of a note on an offer, in characters.
pub const OFFER_NOTE_CHARS_MAX: usize = 200;
/// The longest duration of works in an offer, in days.
pub const WORKS_DURATION_DAYS_MAX: u32 = 1_096;
/// The longest warranty or retention, in months.
pub const WARRANTY_MONTHS_MAX: u32 = 120;

str_enum! {
    pub enum TenderState = "tender-state" {
        /// Offers are being collected.
        Open = "open",
        /// One offer was chosen.
        Chosen = "chosen",
        /// The contract is signed.
        Signed = "signed",
    }
}

/// A bidder's offer. Its position in the tender never changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The name of the bidding firm, team or craftsman.
    pub bidder: String,
    pub price: Fen,
    /// Duration of the works in days.
    pub days: u32,
    /// Months of warranty.
    pub warranty: u32,
    pub received_on: Day,
    pub note: Option<String>,
    /// The reason why the offer was cancelled (struck), if it was.
    pub struck: Option<String>,
    /// If its contract was ended early: the day, and all that the contractor has earned.
    pub settled: Option<(Day, Fen)>,
}

/// The choice of an offer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OfferChoice {
    /// The 1-based position of the chosen offer.
    pub offer: u32,
    /// The organisation that made the choice.
    pub by: String,
    pub on: Day,
    pub reason: String,
}

/// The contract with the chosen bidder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Contract {
    pub sum: Fen,
    pub signed_on: Day,
    pub from: Day,
    pub until: Day,
    /// The part of the sum that is held back after the acceptance; it may be zero.
    pub retention: Fen,
    /// The retention period, in months.
    pub months: u32,
}

/// What a contractor can ask in all, under a running or an ended contract.
#[derive(Clone, Copy, Debug)]
pub struct ContractorClaim<'a> {
    pub contractor: &'a str,
    pub sum: Fen,
    pub ended_on: Option<Day>,
}

/// The tender of a project.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tender {
    pub id: TenderId,
    pub project: ProjectId,
    pub matter: MatterId,
    /// The minimum number of offers required before one can be chosen.
    pub least: u16,
    pub rule: RuleRef,
    pub opened_on: Day,
    pub state: TenderState,
    pub offers: Vec<Offer>,
    /// The township's reason for allowing fewer offers.
    pub fewer: Option<String>,
    /// Whether the offers are public, which they become when one is chosen. They stay public if the choice is undone.
    pub disclosed: bool,
    pub choice: Option<OfferChoice>,
    pub contract: Option<Contract>,
    pub version: i64,
}

impl HasPersonalData for Tender {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_names_in_public_documents(
            "tender_offer.bidder",
            "who made an offer; public after the choice",
        )]
    }
}

refusals! {
    pub enum TenderRefusal {
        /// The tender's state does not allow this action.
        State { state: TenderState } => Conflict("refusal-tender-state").values(state),
        /// The project was abandoned.
        Over => Conflict("refusal-procedure-over"),
        Overturned => Conflict("project-overturned"),
        Settlement { least: Fen, most: Fen } => Invalid("refusal-tender-settlement").field("earned").values(least, most),
        /// The field is not a valid amount, or is zero where that is not allowed.
        Amount { field: &'static str } => Invalid("refusal-project-amount").field(*field),
        /// The field is not a whole number from `least` to `max`.
        Number { field: &'static str, least: u32, max: u32 } => Invalid("refusal-tender-number").field(*field).values(least, max),
        /// The day is missing.
        DayMissing { field: &'static str } => Invalid("field-day-empty").field(*field),
        /// The day is in the future.
        DayToCome { field: &'static str } => Invalid("refusal-project-day-to-come").field(*field),
        /// The day is before that of the preceding step.
        TooEarly { field: &'static str, day: Day } => Invalid("refusal-project-too-early").field(*field).values(day),
        /// This bidder already has a valid offer.
        Twice => Invalid("refusal-tender-twice").field("bidder"),
        /// The tender already has `OFFERS_MAX` offers.
        Full => Conflict("refusal-tender-full").field("bidder").values(max = OFFERS_MAX),
        /// The field does not refer to a valid offer.
        NoOffer { field: &'static str } => Invalid("field-choose").field(*field),
        /// There are too few valid offers.
        Few { n: usize, least: u16, rule: RuleRef } => Conflict("refusal-tender-few").field("offer").values(n, least).rule(rule),
        /// Permission to choose among fewer offers is not needed: there are enough valid offers, or it was already
        /// given.
        Enough => Conflict("refusal-tender-enough").field("fewer"),
        /// The price is above the budget.
        AboveBudget { field: &'static str, most: Fen } => Invalid("refusal-tender-above-budget").field(*field).values(most),
        /// The contract sum exceeds the chosen offer.
        AboveOffer { most: Fen } => Invalid("refusal-tender-above-offer").field("contract_sum").values(most),
        /// The amount held back from the contractor exceeds what the rule allows, or the whole contract sum.
        Retention { most: Fen } => Invalid("refusal-tender-retention").field("retention").values(most),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
    }
}

#[derive(Clone, Copy, Debug)]
pub struct OfferForm<'a> {
    pub bidder: &'a str,
    pub price: &'a str,
    pub days: &'a str,
    /// The warranty period in months; empty means no warranty.
    pub warranty: &'a str,
    pub received_on: Option<Day>,
    pub note: &'a str,
}

#[derive(Clone, Copy, Debug)]
pub struct ChooseOfferForm<'a> {
    /// The 1-based position of the chosen offer.
    pub offer: &'a str,
    pub by: &'a str,
    pub on: Option<Day>,
    pub reason: &'a str,
}

#[derive(Clone, Copy, Debug)]
pub struct ContractForm<'a> {
    pub sum: &'a str,
    pub signed_on: Option<Day>,
    pub from: Option<Day>,
    pub until: Option<Day>,
    /// The amount held back from the contractor after acceptance, in yuan; empty means none.
    pub retention: &'a str,
    pub months: &'a str,
}

fn parse_amount(field: &'static str, typed: &str) -> Result<Fen, TenderRefusal> {
    Fen::parse_positive_yuan(typed).ok_or(TenderRefusal::Amount { field })
}

/// Parses a whole number from `least` to `max`. An empty field counts as zero.
fn parse_number(field: &'static str, typed: &str, least: u32, max: u32) -> Result<u32, TenderRefusal> {
    let read = if typed.trim().is_empty() { Some(0) } else { text::parse_count(typed, max) };
    read.filter(|n| *n >= least).ok_or(TenderRefusal::Number { field, least, max })
}

/// Requires a date between `earliest` and `latest`, inclusive.
fn require_day_between(
    field: &'static str,
    day: Option<Day>,
    earliest: Option<Day>,
    latest: Option<Day>,
) -> Result<Day, TenderRefusal> {
    let on = day.ok_or(TenderRefusal::DayMissing { field })?;
    match earliest {
        Some(day) if on < day => Err(TenderRefusal::TooEarly { field, day }),
        _ if latest.is_some_and(|latest| on > latest) => Err(TenderRefusal::DayToCome { field }),
        _ => Ok(on),
    }
}

impl Contract {
    /// The day on which the amount held back from the contractor is due, for works accepted on `accepted`.
    pub fn retention_due_day(&self, accepted: Day) -> Day {
        accepted.plus_months(u16::try_from(self.months).unwrap_or(u16::MAX))
    }
}

crate::steps! {
    TenderStep for TenderOfProject = Tender::in_works(tender, ground: Ground, may_choose: bool, is_finished: bool) -> TenderRefusal;
    Offer(PlanProject) needs Strike: if tender.state != TenderState::Open => State { state: tender.state };
    Strike(PlanProject):
        if tender.state == TenderState::Signed => State { state: tender.state },
        if ground.is_overturned() => Overturned,
        if !may_choose => Over;
    AllowFewer(ReviewProject) needs Offer: if !tender.needs_more_offers() => Enough;
    Choose(PlanProject) needs Offer:
        if tender.needs_more_offers() => Few { n: tender.valid_offers().count(), least: tender.least, rule: tender.rule.clone() },
        if tender.valid_offers().next().is_none() => NoOffer { field: "offer" };
    Sign(PlanProject) needs Strike: if tender.state != TenderState::Chosen => State { state: tender.state };
    // Finished works keep their contract, and with it the retention.
    End(PlanProject): if is_finished || tender.state != TenderState::Signed => State { state: tender.state };
}

impl Tender {
    /// Opens a tender without offers.
    pub fn open(id: TenderId, project: &Project, least: ValueWithRuleRef<u16>, today: Day) -> Self {
        Self {
            id,
            project: project.id,
            matter: project.matter,
            least: least.value,
            rule: least.rule,
            opened_on: today,
            state: TenderState::Open,
            offers: Vec::new(),
            fewer: None,
            disclosed: false,
            choice: None,
            contract: None,
            version: 1,
        }
    }

    /// The offers that were not cancelled, each with its position.
    pub fn valid_offers(&self) -> impl Iterator<Item = (u32, &Offer)> {
        (1..).zip(&self.offers).filter(|(_, one)| one.struck.is_none())
    }

    /// Whether more offers are needed before a choice.
    pub fn needs_more_offers(&self) -> bool {
        self.fewer.is_none() && self.valid_offers().count() < usize::from(self.least)
    }

    /// The chosen offer.
    pub fn chosen_offer(&self) -> Option<&Offer> {
        let choice = self.choice.as_ref()?;
        self.valid_offers().find(|(n, _)| *n == choice.offer).map(|(_, one)| one)
    }

    /// Works that have begun choose again only after a contract has ended.
    pub fn of_project(&self, project: &Project) -> TenderOfProject<'_> {
        let may_choose = project.takes_help()
            && (project.state == ProjectState::Planned || self.offers.iter().any(|one| one.settled.is_some()));
        self.in_works(project.ground, may_choose, matches!(project.state, ProjectState::Built | ProjectState::Accepted))
    }

    /// The running contract comes first.
    pub fn list_claims(&self) -> Vec<ContractorClaim<'_>> {
        let running = self.chosen_offer().zip(self.contract).map(|(one, contract)| ContractorClaim {
            contractor: &one.bidder,
            sum: contract.sum,
            ended_on: None,
        });
        let ended = self.offers.iter().filter_map(|one| {
            one.settled.map(|(on, sum)| ContractorClaim { contractor: &one.bidder, sum, ended_on: Some(on) })
        });
        running.into_iter().chain(ended).collect()
    }

    /// What earlier contracts leave of the budget.
    fn budget_left(&self, project: &Project) -> Fen {
        remaining_amount(project.budget.total_money(), sum_amounts(self.list_claims().iter().map(|one| one.sum)))
    }

    /// Ends the contract early and opens the choice again. `earned` includes what `bills` have paid already.
    pub fn end_contract(
        &self,
        project: &Project,
        bills: &[Bill],
        earned: &str,
        reason: &str,
        today: Day,
    ) -> Result<Self, TenderRefusal> {
        let running =
            self.contract.zip(self.chosen_offer()).filter(|_| self.of_project(project).allows(TenderStep::End));
        let (contract, chosen) = running.ok_or(TenderRefusal::State { state: self.state })?;

        let least = crate::cash::bill::sum_approved_to(&chosen.bidder, bills);
        let most = contract.sum.max(least);
        let earned = Fen::parse_yuan(earned)
            .filter(|sum| (least..=most).contains(sum))
            .ok_or(TenderRefusal::Settlement { least, most })?;
        let reason =
            text::parse_line(reason, OFFER_NOTE_CHARS_MAX).map_err(TextFieldError::for_field("struck_because"))?;

        let ended = Offer { struck: Some(reason), settled: Some((today, earned)), ..chosen.clone() };
        let offers = self.offers.iter().map(|one| if one == chosen { ended.clone() } else { one.clone() }).collect();
        Ok(Self { state: TenderState::Open, choice: None, contract: None, offers, ..self.clone() })
    }

    fn find_offer(&self, field: &'static str, typed: &str) -> Result<(u32, &Offer), TenderRefusal> {
        self.valid_offers().find(|(n, _)| n.to_string() == typed).ok_or(TenderRefusal::NoOffer { field })
    }

    pub fn add_offer(&self, project: &Project, form: &OfferForm<'_>, today: Day) -> Result<Self, Vec<TenderRefusal>> {
        self.of_project(project).check_step(TenderStep::Offer).map_err(|refusal| vec![refusal])?;
        let mut faults = ValidationErrors::<TenderRefusal>::default();
        let bidder = faults.take_value_or_add_error(
            text::parse_line(form.bidder, BIDDER_NAME_CHARS_MAX).map_err(TextFieldError::for_field("bidder")),
        );
        if self.offers.len() >= OFFERS_MAX {
            faults.add(TenderRefusal::Full);
        } else if self.valid_offers().any(|(_, one)| table::plain(&one.bidder) == table::plain(form.bidder)) {
            faults.add(TenderRefusal::Twice);
        }
        let price = faults.take_value_or_add_error(parse_amount("price", form.price));
        let days = faults.take_value_or_add_error(parse_number("days", form.days, 1, WORKS_DURATION_DAYS_MAX));
        let warranty = faults.take_value_or_add_error(parse_number("warranty", form.warranty, 0, WARRANTY_MONTHS_MAX));
        let received_on =
            faults.take_value_or_add_error(require_day_between("received_on", form.received_on, None, Some(today)));
        let note = faults.take_value_or_add_error(
            text::parse_optional_line(form.note, OFFER_NOTE_CHARS_MAX).map_err(TextFieldError::for_field("note")),
        );
        let offer = (|| {
            let (price, days, warranty) = (price?, days?, warranty?);
            Some(Offer {
                bidder: bidder?,
                price,
                days,
                warranty,
                received_on: received_on?,
                note: note?,
                struck: None,
                settled: None,
            })
        })();
        let offers = self.offers.iter().cloned().chain([faults.into_result(offer)?]).collect();
        Ok(Self { offers, ..self.clone() })
    }

    /// Cancels an offer that was mistyped or withdrawn; it stays readable. Cancelling the chosen offer reopens the
    /// tender.
    pub fn cancel_offer(&self, project: &Project, position: &str, reason: &str) -> Result<Self, TenderRefusal> {
        self.of_project(project).check_step(TenderStep::Strike)?;
        let (position, _) = self.find_offer("struck", position)?;
        let reason =
            text::parse_line(reason, OFFER_NOTE_CHARS_MAX).map_err(TextFieldError::for_field("struck_because"))?;
        // Once an offer is chosen, the other offers cannot be cancelled, because they document the comparison.
        if self.choice.as_ref().is_some_and(|choice| choice.offer != position) {
            return Err(TenderRefusal::State { state: self.state });
        }
        let mut after = Self { state: TenderState::Open, choice: None, ..self.clone() };
        for (_, one) in (1..).zip(&mut after.offers).filter(|(n, _)| *n == position) {
            one.struck = Some(reason.clone());
        }
        Ok(after)
    }

    /// The township allows a choice among fewer offers, with a public reason.
    pub fn allow_fewer_offers(&self, project: &Project, reason: &str) -> Result<Self, TenderRefusal> {
        self.of_project(project).check_step(TenderStep::Offer)?;
        self.of_project(project).check_step(TenderStep::AllowFewer)?;
        let reason =
            text::parse_multiline_text(reason, PROCEDURE_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("fewer"))?;
        Ok(Self { fewer: Some(reason), ..self.clone() })
    }

    /// Chooses an offer. It need not be the cheapest, but it must fit into the budget.
    pub fn choose_offer(
        &self,
        project: &Project,
        form: &ChooseOfferForm<'_>,
        today: Day,
    ) -> Result<Self, Vec<TenderRefusal>> {
        self.of_project(project).check_step(TenderStep::Offer).map_err(|refusal| vec![refusal])?;
        let mut faults = ValidationErrors::<TenderRefusal>::default();
        if let Err(few @ TenderRefusal::Few { .. }) = self.of_project(project).check_step(TenderStep::Choose) {
            faults.add(few);
        }
        let offer = faults.take_value_or_add_error(self.find_offer("offer", form.offer));
        let most = self.budget_left(project);
        if offer.is_some_and(|(_, one)| one.price > most) {
            faults.add(TenderRefusal::AboveBudget { field: "offer", most });
        }
        let by = faults.take_value_or_add_error(
            text::parse_line(form.by, BIDDER_NAME_CHARS_MAX).map_err(TextFieldError::for_field("chosen_by")),
        );
        let last = self.valid_offers().map(|(_, one)| one.received_on).max();
        let on = faults.take_value_or_add_error(require_day_between("chosen_on", form.on, last, Some(today)));
        let reason = faults.take_value_or_add_error(
            text::parse_multiline_text(form.reason, PROCEDURE_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("why")),
        );
        let choice = (|| Some(OfferChoice { offer: offer?.0, by: by?, on: on?, reason: reason? }))();
        Ok(Self {
            state: TenderState::Chosen,
            disclosed: true,
            choice: Some(faults.into_result(choice)?),
            ..self.clone()
        })
    }

    /// Enters the signed contract. `approved` is the day of the offices' approval, if the project needs one.
    pub fn record_contract(
        &self,
        project: &Project,
        form: &ContractForm<'_>,
        (rule, approved): (Option<&ProjectCostThresholds>, Option<Day>),
        today: Day,
    ) -> Result<Self, Vec<TenderRefusal>> {
        self.of_project(project).check_step(TenderStep::Sign).map_err(|refusal| vec![refusal])?;
        self.with_contract(project, form, (rule, approved), today)
    }

    /// Checks `right` as if it had been entered in the first place.
    pub fn correct_contract(
        &self,
        project: &Project,
        right: Contract,
        rule: Option<&ProjectCostThresholds>,
        today: Day,
    ) -> Result<Self, Vec<TenderRefusal>> {
        let form = ContractForm {
            sum: &right.sum.to_string(),
            signed_on: Some(right.signed_on),
            from: Some(right.from),
            until: Some(right.until),
            retention: &right.retention.to_string(),
            months: &right.months.to_string(),
        };
        Self { contract: None, ..self.clone() }.with_contract(project, &form, (rule, None), today)
    }

    fn with_contract(
        &self,
        project: &Project,
        form: &ContractForm<'_>,
        (rule, approved): (Option<&ProjectCostThresholds>, Option<Day>),
        today: Day,
    ) -> Result<Self, Vec<TenderRefusal>> {
        let mut faults = ValidationErrors::<TenderRefusal>::default();
        let sum = faults.take_value_or_add_error(parse_amount("contract_sum", form.sum));
        let (offered, budget) =
            (self.chosen_offer().map(|one| one.price).unwrap_or_default(), self.budget_left(project));
        if sum.is_some_and(|sum| sum > offered) {
            faults.add(TenderRefusal::AboveOffer { most: offered });
        } else if sum.is_some_and(|sum| sum > budget) {
            faults.add(TenderRefusal::AboveBudget { field: "contract_sum", most: budget });
        }
        let earliest = self.choice.as_ref().map(|choice| choice.on).max(approved);
        let signed_on =
            faults.take_value_or_add_error(require_day_between("signed_on", form.signed_on, earliest, Some(today)));
        let from = faults.take_value_or_add_error(require_day_between("from", form.from, signed_on, None));
        let until = faults.take_value_or_add_error(require_day_between("until", form.until, from, None));
        let typed = if form.retention.trim().is_empty() { "0" } else { form.retention };
        let retention =
            faults.take_value_or_add_error(Fen::parse_yuan(typed).ok_or(TenderRefusal::Amount { field: "retention" }));
        if let (Some(sum), Some(retention)) = (sum, retention) {
            let share = rule.and_then(|rule| rule.retention);
            let most = share.map_or(sum, |share| Fen::new(sum.as_i64() * i64::from(share.num) / i64::from(share.den)));
            if retention > most {
                faults.add(TenderRefusal::Retention { most });
            }
        }
        let held = retention.is_some_and(|held| held > Fen::default());
        let months =
            faults.take_value_or_add_error(parse_number("months", form.months, u32::from(held), WARRANTY_MONTHS_MAX));
        let contract = (|| {
            let (sum, retention, months) = (sum?, retention?, months?);
            Some(Contract { sum, signed_on: signed_on?, from: from?, until: until?, retention, months })
        })();
        Ok(Self { state: TenderState::Signed, contract: Some(faults.into_result(contract)?), ..self.clone() })
    }

    fn format_offers(&self) -> String {
        let line = |one: &Offer| {
            let Offer { bidder, price, days, warranty, received_on, note, struck, settled } = one;
            let settled = settled.map(|(on, sum)| format!("\t{on}\t{}", sum.as_i64())).unwrap_or_default();
            let (note, struck) = (note.as_deref().unwrap_or_default(), struck.as_deref().unwrap_or_default());
            format!("{bidder}\t{}\t{days}\t{warranty}\t{received_on}\t{note}\t{struck}{settled}\n", price.as_i64())
        };
        self.offers.iter().map(line).collect()
    }
}

impl Waits for Tender {
    /// The tender's project, which counts as open while it is planned or being built, and what is owed with its day.
    /// The project's day is that of its stop. The flag says that an office has yet to answer an appraisal.
    type Known = (PendingTaskParent, (Option<(Fen, Day)>, bool));
    fn waits(&self, (project, (debt, awaits_appraisal)): &Self::Known) -> Vec<PendingTask> {
        let duty = |kind| {
            PendingTask::new_staff_task(kind, project.place)
                .with_matter(self.matter)
                .with_page(self.project)
                .with_title(project.title.as_ref())
        };
        let since = self.choice.as_ref().map_or(self.opened_on, |choice| choice.on);
        let next = self.in_works(Ground::Holds, project.open, false).find_first_allowed([
            (TenderStep::Offer, Some((PendingTaskKind::TenderChoose, since))),
            (TenderStep::Sign, (!awaits_appraisal).then_some((PendingTaskKind::TenderSign, since))),
            (TenderStep::End, project.day.map(|stopped_on| (PendingTaskKind::ContractEnd, stopped_on))),
        ]);
        let mut waits = Vec::from_iter(next.flatten().map(|(kind, since)| duty(kind).with_pending_since_day(since)));

        let kind = if self.offers.iter().any(|one| one.settled.is_some()) {
            PendingTaskKind::ContractPay
        } else {
            PendingTaskKind::RetentionPay
        };
        waits.extend(debt.map(|(amount, due)| PendingTask { amount: Some(amount), ..duty(kind).with_due_day(due) }));
        waits
    }
}

impl Auditable for Tender {
    const NOUN: EntityKind = EntityKind::Tender;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("project", self.project);
        sheet.write_id("matter", self.matter);
        sheet.write_int("least", self.least);
        sheet.write_unsalted_str("rule", &self.rule.to_string());
        sheet.write_day("opened_on", self.opened_on);
        sheet.write_enum("state", self.state);
        // Log the offers as a salted hash, so that the audit log does not reveal the prices before one is chosen.
        sheet.write_text_digest("offers", &self.format_offers());
        sheet.write_optional_text_digest("fewer", self.fewer.as_deref());
        sheet.write_bool("disclosed", self.disclosed);
        if let Some(choice) = &self.choice {
            sheet.write_int("chosen", choice.offer);
            sheet.write_text_digest("chosen_by", &choice.by);
            sheet.write_day("chosen_on", choice.on);
            sheet.write_text_digest("reason", &choice.reason);
        }
        if let Some(contract) = &self.contract {
            sheet.write_money("sum", contract.sum);
            sheet.write_day("signed_on", contract.signed_on);
            sheet.write_day("from", contract.from);
            sheet.write_day("until", contract.until);
            sheet.write_money("retention", contract.retention);
            sheet.write_int("months", contract.months);
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(if self.disclosed {
            &["offers", "fewer", "chosen_by", "reason"]
        } else {
            &["fewer"]
        })
    }
}

impl Public for Tender {
    fn public(&self) -> Option<SearchListing> {
        Some(
            SearchListing::new_part_of_parent(self.project)
                .with_searchable_texts(&self.fewer)
                .with_searchable_texts(self.choice.iter().map(|choice| &choice.reason)),
        )
    }
}
