//! Loads a bill's context: its book and project, its spending rule, its payee's other bills, and its signer's
//! household.

use super::{lists, subject};
use crate::build::{change_order, procedure, project, tender};
use crate::cash::{balance, cashbook, purse};
use crate::decide::resolution;
use crate::lifecycle::matter::{self, PlaceListScope};
use crate::people::{account, membership, place, resident};
use crate::{Error, Result, Tx, args, sql};
use civic::build::procedure::ProjectProcedureContext;
use civic::build::project::{BudgetResourceKind, Project, ProjectState};
use civic::cash::bill::{
    ApprovalPath, Bill, BillRefusal, BillSubjectKind, ContractOverrun, ContractPaymentContext, NewBillContext,
    RequiredReview, ResolutionCover, Signer, SpendingLimits,
};
use civic::cash::movement::CashCategory;
use civic::cash::purse::FundPurpose;
use civic::decide::resolution::{PaymentVerdict, Resolution};
use civic::ground::Ground;
use civic::id::{AccountId, CashbookId, DoorstepId, PlaceId, ProjectId};
use civic::money::sum_amounts;
use civic::rules::spending::SpendingRule;
use civic::rules::{DecisionBody, RuleContent, RuleRef, Rules};
use civic::time::Day;
use civic::title::{Title, Titled};
use uuid::Uuid;

/// The number of a village's newest resolutions that a bill without a matter can cite.
const CITABLE_RESOLUTIONS_MAX: u32 = 40;

/// The purpose that a bill is charged to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BillChargeTarget {
    /// The organisation's general running costs.
    Book,
    /// A published project.
    Project(ProjectId),
    /// A doorstep job or a work order.
    Subject(BillSubjectKind, Uuid),
}

impl BillChargeTarget {
    pub fn from_bill(bill: &Bill) -> Self {
        bill.subject.map(|(kind, id)| Self::Subject(kind, id)).or(bill.project.map(Self::Project)).unwrap_or(Self::Book)
    }
}

/// Loads the data needed to write a new bill; `Error::Missing` if the project or job in `about` does not belong to the
/// cash book.
pub fn load_new_bill_context(tx: &mut Tx<'_>, book: CashbookId, about: BillChargeTarget) -> Result<NewBillContext> {
    let choices = load_bill_form_choices(tx, book, about)?;
    let BillChargeTarget::Project(id) = about else { return Ok(choices) };
    let project = tx.get(id)?;
    let steps = load_procedure(tx, &project)?;
    // The book's spending also knows refunds, and what was paid before the project came into the book.
    let spent =
        crate::cash::sums::sum_by_project(tx, id)?.category_group_total(civic::cash::movement::CategoryGroup::Spending);
    let billed = sum_amounts(
        lists::list_by_project(tx, id)?
            .iter()
            .filter(|one| one.paid.is_none())
            .map(Bill::paid_or_requested_amount)
            .chain([spent]),
    );
    Ok(NewBillContext { left: Some(steps.remaining_billable_amount(&project, billed)), ..choices })
}

fn load_procedure(tx: &mut Tx<'_>, project: &Project) -> Result<ProjectProcedureContext> {
    let living = matter::get_following_merge(tx, project.matter)?.id;
    procedure::load_project_procedure(tx, living, Some(project.id))
}

/// Like `load_new_bill_context`, for showing a form. It skips the limit of a project's sum.
pub fn load_bill_form_choices(tx: &mut Tx<'_>, book: CashbookId, about: BillChargeTarget) -> Result<NewBillContext> {
    let book = tx.get(book)?;
    let base = NewBillContext {
        cashbook: book.id,
        place: book.village,
        closed: book.closed.map(|month| month.last_day()),
        purses: Vec::new(),
        title: None,
        open: true,
        matter: None,
        project: None,
        facility: None,
        item: None,
        lines: Vec::new(),
        resolution: None,
        subject: None,
        way: ApprovalPath::Full,
        left: None,
    };
    let mut ground = match about {
        BillChargeTarget::Book => base,
        BillChargeTarget::Subject(kind, id) => {
            subject::load_job_or_work_order_context(tx, kind, id, NewBillContext { subject: Some((kind, id)), ..base })?
        }
        BillChargeTarget::Project(id) => {
            let project = tx.get(id)?;
            if project.state == ProjectState::Draft || !cashbook::serves(tx, &book, &project)? {
                return Err(Error::Missing);
            }
            let title = Some(project.to_title());

            // Begun works take bills whatever their procedure says, which saves its statements.
            let open = project.begun_on.is_some() || load_procedure(tx, &project)?.accepts_bills(&project);
            let lines = project.budget.lines.into_iter().filter(|line| line.cover == BudgetResourceKind::Money);
            NewBillContext {
                title,
                matter: Some(project.matter),
                project: Some(id),
                item: Some(CashCategory::Works),
                lines: lines.map(|line| line.name).collect(),
                resolution: project.resolution,
                open,
                ..base
            }
        }
    };
    let is_committees_job =
        matches!(about, BillChargeTarget::Subject(BillSubjectKind::Job, _)) && ground.way == ApprovalPath::Full;
    // Earmarked money pays only for its own project or facility.
    let pays = |earmark: FundPurpose| match (earmark.project(), earmark.facility()) {
        _ if is_committees_job => earmark == FundPurpose::Own,
        (Some(project), _) => ground.project == Some(project),
        (_, Some(facility)) => ground.facility == Some(facility) || about == BillChargeTarget::Book,
        (None, None) if earmark == FundPurpose::Distribution => false,
        (None, None) => earmark != FundPurpose::Held || about == BillChargeTarget::Book,
    };
    let balances = balance::load_current_balances(tx, book.id)?;
    let mut purses = purse::list_by_book(tx, book.id)?;
    purses.retain(|one| pays(one.purse.earmark));
    ground.purses = purses.iter().map(|one| (one.purse.id, balances.unreserved_amount(one.purse.id))).collect();
    Ok(ground)
}

/// The spending rule that applies to a bill, and the review that it requires.
#[derive(Clone, Debug)]
pub struct BillReviewRequirements {
    pub spending: SpendingRule,
    /// `None` where the county has adopted no rule.
    pub rule: Option<RuleRef>,
    pub review: RequiredReview,
    /// The payee's other bills whose amounts are added to this one to decide which approvals it needs.
    pub others: Vec<Bill>,
    /// Whether the bill cites a resolution that is valid today.
    pub resolved: bool,
    pub resolution_text: Option<Title>,
    pub project_title: Option<Title>,
    /// The amount by which the bill exceeds the project's contract, if it pays the contractor.
    pub overrun: Option<ContractOverrun>,
    /// Without limits once the approver has signed.
    pub limits: SpendingLimits,
    pub stop: Option<BillRefusal>,
    /// That of the bill's project.
    pub ground: Ground,
}

/// The spending rule in force at a place.
pub(super) fn load_rule_in_force(
    tx: &mut Tx<'_>,
    rules: &Rules,
    at: PlaceId,
    today: Day,
) -> Result<(SpendingRule, Option<RuleRef>)> {
    let ruled = rules.rules_in_force_at(&place::ancestor_ids(tx, at)?, today).spending_rule();
    Ok(ruled.map(|ruled| (ruled.value, Some(ruled.rule))).unwrap_or_default())
}

/// Loads a bill's spending rule: today's rule for an unapproved bill, or else the rule under which it was approved.
pub(super) fn load_rule_for_bill(
    tx: &mut Tx<'_>,
    rules: &Rules,
    bill: &Bill,
    today: Day,
) -> Result<(SpendingRule, Option<RuleRef>)> {
    Ok(match (&bill.approver, bill.rule.as_ref().and_then(|rule| rules.find_rule(rule))) {
        (None, _) => load_rule_in_force(tx, rules, bill.place, today)?,
        (Some(_), found) => match found.map(|(_, rule)| &rule.value) {
            Some(RuleContent::Spending(spending)) => (spending.as_ref().clone(), bill.rule.clone()),
            _ => (SpendingRule::default(), bill.rule.clone()),
        },
    })
}

pub fn load_requirements(tx: &mut Tx<'_>, rules: &Rules, bill: &Bill, today: Day) -> Result<BillReviewRequirements> {
    let (spending, rule) = load_rule_for_bill(tx, rules, bill, today)?;
    let list = if bill.is_unplanned_works() { lists::list_by_payee_or_purpose } else { lists::list_by_payee };
    let mut others = list(tx, bill.place, &bill.says)?;
    others.retain(|other| !bill.is_refund() && bill.is_summed_with_for_approval(other, &spending));
    let cited = bill.resolution.map(|id| resolution::get_for_citation(tx, id)).transpose()?;
    let resolution_text = cited.as_ref().map(Titled::to_title);
    let project = bill.project.map(|id| project::get_without_budget(tx, id)).transpose()?;
    let ground = project.as_ref().map_or(Ground::Holds, |one| one.ground);
    // What a project owed before its resolution fell stays payable.
    let is_earlier_debt = |one: &Resolution| !one.ground.holds() && bill.project.is_some() && !bill.is_late();
    let resolved =
        cited.as_ref().is_some_and(|one| is_in_effect(one, today) || is_earlier_debt(one) || bill.is_refund());
    let overrun = find_contract_overrun(tx, bill, today)?;
    let mut review = bill.required_review(&spending, &others);
    // No smaller body needs to agree to what all members decided.
    review.band.bodies.retain(|_| !bill.has_own_list());
    review.band.resolution &= !bill.is_refund();
    review.split &= !bill.is_refund();

    let mut limits = SpendingLimits::default();
    // The members decided a dividend to the fen, and a refund is owed.
    if bill.approver.is_none() && !bill.has_own_list() {
        limits = super::limits::load_spending_limits(tx, rules, bill, today)?;
        let needs_resolution =
            review.band.resolution || (bill.project.is_none() && bill.find_passed_thresholds(&limits).is_some());
        if let Some(resolution) = cited.filter(|_| needs_resolution) {
            limits.cover = judge_cover(tx, bill, &resolution, limits.resolution_left.is_some())?;
        }
    }

    Ok(BillReviewRequirements {
        resolution_text,
        project_title: project.map(|one| one.to_title()),
        ground,
        stop: find_payment_stop(tx, bill)?,
        limits,
        review,
        spending,
        rule,
        others,
        resolved,
        overrun,
    })
}

/// Why an unpaid bill can be neither approved nor paid for now.
pub(super) fn find_payment_stop(tx: &mut Tx<'_>, bill: &Bill) -> Result<Option<BillRefusal>> {
    if bill.paid.is_some() {
        return Ok(None);
    }

    let project = bill.project.map(|id| project::get_without_budget(tx, id)).transpose()?;
    if let Some(id) = project.filter(|one| !one.ground.holds()).and_then(|one| one.resolution)
        && resolution::get_for_citation(tx, id)?.payment_verdict() == Some(PaymentVerdict::Hold)
    {
        return Ok(Some(BillRefusal::HeldByTownship));
    }

    Ok(match bill.subject {
        Some((BillSubjectKind::Job, id)) => {
            tx.get(DoorstepId::from(id))?.is_doubted().then_some(BillRefusal::JobDoubted)
        }
        _ => None,
    })
}

pub fn judge_cover(tx: &mut Tx<'_>, bill: &Bill, resolution: &Resolution, names_sum: bool) -> Result<ResolutionCover> {
    let Some(body) = tx.get(resolution.meeting)?.sort.deciding_body() else { return Ok(ResolutionCover::Doubtful) };
    // A merged village has several collectives, and none spends for another.
    if matches!(body, DecisionBody::CollectiveAssembly | DecisionBody::CollectiveReps) && resolution.place != bill.place
    {
        return Ok(ResolutionCover::OtherBody);
    }

    let purse = tx.get(bill.says.purse)?;

    Ok(ResolutionCover::judge(body, names_sum, tx.get(purse.cashbook)?.body, purse.earmark))
}

fn find_contract_overrun(tx: &mut Tx<'_>, bill: &Bill, today: Day) -> Result<Option<ContractOverrun>> {
    let Some(id) = bill.project else { return Ok(None) };
    let Some(tender) = tender::find_by_project(tx, id)? else { return Ok(None) };
    let (Some(contract), Some(winner)) = (tender.contract, tender.chosen_offer()) else { return Ok(None) };
    let project = project::get_without_budget(tx, id)?;
    let orders = change_order::list_by_project(tx, id)?;
    let orders: Vec<_> =
        orders.iter().map(|one| (one.approved_on, one.before.total_money(), one.after.total_money())).collect();
    let accepted_on = project.ended_on.filter(|_| project.state == ProjectState::Accepted);
    let with = ContractPaymentContext { contract, contractor: &winner.bidder, orders: &orders, accepted_on };
    Ok(bill.contract_overrun(&lists::list_by_project(tx, id)?, &with, today))
}

fn is_in_effect(resolution: &Resolution, today: Day) -> bool {
    resolution.ground.holds() && resolution.effective_on <= today
}

/// Lists the resolutions that a bill may cite: its matter's, or its village's newest if the bill has no matter.
pub fn list_citable_resolutions(tx: &mut Tx<'_>, bill: &Bill, today: Day) -> Result<Vec<Resolution>> {
    let mut all = match bill.matter {
        Some(matter) => crate::effect::list_valid_resolutions(tx, matter)?,
        None => {
            let village = crate::people::place::get_answering(tx, bill.place)?;
            let listed =
                resolution::list_by_place(tx, PlaceListScope::Village(village), None, CITABLE_RESOLUTIONS_MAX)?;
            listed.into_iter().map(|one| one.resolution).collect()
        }
    };
    // These are about a dividend.
    let barred: Vec<(civic::id::ResolutionId,)> = tx.fetch_whole(
        sql!(
            "SELECT r.id FROM distribution d CROSS JOIN resolution r
             WHERE d.county_id = $1 AND d.place_id = $2 AND r.county_id = $1 AND r.matter_id = d.matter_id LIMIT 2000"
        ),
        args![bill.place],
    )?;
    all.retain(|one| is_in_effect(one, today) && !barred.contains(&(one.id,)));
    Ok(all)
}

/// Loads the staff member who signs a bill, with their household. A staff account is rarely linked to the household
/// register, so the household is also looked up by name.
pub fn load_signer(tx: &mut Tx<'_>, id: AccountId, village: PlaceId, today: Day) -> Result<Signer> {
    let name = tx.get(id)?.name.unwrap_or_default();
    let village = crate::people::place::get_answering(tx, village)?;
    let mut selves = resident::list_ids_by_name(tx, village, today, &name)?;
    selves.extend(account::list_linked_residents(tx, id, today)?.into_iter().map(|(resident, _)| resident));
    let mut homes = Vec::new();
    for resident in selves {
        let memberships = membership::list_by_resident(tx, resident)?;
        homes.extend(memberships.into_iter().filter(|one| one.is_valid_on(today)).filter_map(|one| one.household));
    }
    homes.sort_unstable();
    homes.dedup();
    let mut household = Vec::new();
    for home in homes {
        let members = resident::list_by_household(tx, home)?.into_iter();
        household.extend(members.filter(|one| one.membership.is_valid_on(today)).map(|one| one.resident.name));
    }
    Ok(Signer { account: id, name, household })
}
