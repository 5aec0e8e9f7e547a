//! Collects a project's figures for its award from the books and documents, so that known values are never typed in.

use crate::parts::project::ProjectData;
use civic::build::acceptance::{Acceptance, AcceptanceState};
use civic::build::award::{AwardInputs, NonAwardFunding, list_non_award_income, remaining_amount};
use civic::build::claim::{Claim, RecalculatedAward, recalculate_claims};
use civic::build::contribution::ReceivingAccountKind;
use civic::build::final_account::{ConfirmedProjectTotals, FinalAccount, FinalAccountState, IncomeLine};
use civic::build::project::{FundingSourceKind, Project, ProjectState};
use civic::build::workday::Workdays;
use civic::cash::movement::CategoryGroup;
use civic::cash::planned_refund::PlannedRefund;
use civic::cash::purse::FundKind;
use civic::id::{ClaimId, PlaceId};
use civic::money::{Fen, sum_amounts};
use civic::people::place::find_village;
use civic::rules::award::{AwardCalculationBase, AwardRequirement, AwardScheme};
use civic::rules::{RuleContent, Rules, ValueWithRuleRef};
use civic::time::Day;
use store::Tx;
use store::build::{acceptance, claim, final_account};
use store::cash::{cashbook, planned_refund};
use store::people::household;

/// Limits a manually entered project cost to the documented cost. With a cash book, that is the booked spending plus
/// the gifts that are not in the book.
fn cap_to_documented_cost(
    tx: &mut Tx<'_>,
    one: &Project,
    (books, claims): (&ConfirmedProjectTotals, &[Claim]),
    typed: Fen,
    refund: Option<&PlannedRefund>,
) -> store::Result<Fen> {
    if cashbook::find_serving(tx, one)?.is_none()
        || claims.iter().any(|it| it.account == ReceivingAccountKind::Organisation)
    {
        return Ok(typed);
    }
    let sums = planned_refund::sum_movements_after(tx, one.id, refund)?;
    let outside = remaining_amount(
        sum_amounts([books.residents, books.organisations]),
        sums.income_of_fund_kind(FundKind::Gifts),
    );
    let owed = store::cash::debt::sum_by_project(tx, one.id)?;
    Ok(typed.min(sum_amounts([sums.category_group_total(CategoryGroup::Spending), outside, owed])))
}

/// The village whose yearly award cap a claim counts against. For a project above village level, the project's own
/// place.
pub fn village_for_yearly_claim_cap(loaded: &ProjectData) -> PlaceId {
    find_village(&loaded.ancestors).map_or(loaded.project.place, |place| place.id)
}

/// Whether the award calculation takes residents' contributions from the recorded figures. Until the works end these
/// are incomplete, so the planned figures are used.
pub const fn uses_recorded_contributions(state: ProjectState) -> bool {
    matches!(state, ProjectState::Built | ProjectState::Accepted | ProjectState::Stopped)
}

/// The schemes in force on the day the project's plan was published, so that the terms cannot be changed afterwards.
pub fn applicable_schemes(rules: &Rules, loaded: &ProjectData, today: Day) -> Vec<ValueWithRuleRef<AwardScheme>> {
    rules
        .rules_in_force_at(&loaded.place_path(), loaded.project.published_on.unwrap_or(today))
        .award_schemes()
        .into_iter()
        .filter(|one| one.value.base != AwardCalculationBase::UpkeepCost)
        .collect()
}

fn last_passed_acceptance(found: &[Acceptance]) -> Option<&Acceptance> {
    found.iter().rev().find(|one| one.state == AcceptanceState::Confirmed && one.passed_on.is_some())
}

/// A claim's scheme; `None` if that version is not available any more.
pub fn find_claim_scheme(rules: &Rules, claim: &Claim) -> Option<AwardScheme> {
    rules.find_rule(&claim.scheme).and_then(|(_, rule)| match &rule.value {
        RuleContent::AwardScheme(scheme) => Some(scheme.as_ref().clone()),
        _ => None,
    })
}

/// A project's current figures for its awards.
pub struct AwardCalculationData {
    /// The award inputs that are the same for every scheme. `inputs_for_scheme` adds the rest.
    pub known: AwardInputs,
    pub books: ConfirmedProjectTotals,
    /// The project's sources of money other than awards.
    pub sources: Vec<IncomeLine>,
    /// Whether the cost comes from a final account.
    pub accounted: bool,
    /// The claims with their schemes, oldest first.
    pub claims: Vec<(Claim, ValueWithRuleRef<AwardScheme>)>,
    afresh: Vec<Option<RecalculatedAward>>,
}

impl AwardCalculationData {
    /// The claims that were not refused, each with its scheme and today's calculation.
    pub fn active_claims(&self) -> impl Iterator<Item = (&Claim, &ValueWithRuleRef<AwardScheme>, &RecalculatedAward)> {
        self.claims.iter().zip(&self.afresh).filter_map(|((claim, scheme), now)| Some((claim, scheme, now.as_ref()?)))
    }
    /// Today's calculation of one claim.
    pub fn recalculation_for_claim(&self, id: ClaimId) -> Option<&RecalculatedAward> {
        self.active_claims().find(|(claim, ..)| claim.id == id).map(|(.., now)| now)
    }
    /// The sum of the awards of all active claims.
    pub fn total_awards(&self) -> Fen {
        sum_amounts(self.active_claims().map(|(.., now)| now.award))
    }
    /// Builds the inputs for a new claim under one scheme, including the household register's counts, the yearly caps
    /// and the active awards.
    pub fn inputs_for_scheme(
        &self,
        tx: &mut Tx<'_>,
        loaded: &ProjectData,
        ruled: &ValueWithRuleRef<AwardScheme>,
        today: Day,
    ) -> store::Result<AwardInputs> {
        let scheme = &ruled.value;
        let mut known = self.known.clone();
        known.others = known.others.map(|others| NonAwardFunding { awards: self.total_awards(), ..others });
        if scheme.cap_village_year.is_some() || scheme.budget_year.is_some() {
            (known.village_has, known.all_have) =
                claim::sum_yearly_awards(tx, &ruled.rule, village_for_yearly_claim_cap(loaded), today.year())?;
        }
        let by_head = matches!(scheme.base, AwardCalculationBase::PerCapita | AwardCalculationBase::PerHousehold);
        if let Some(place) = loaded.ancestors.first().filter(|_| by_head) {
            let (households, people) = household::count_place_households_and_people(tx, place, today)?;
            let count = |n: i64| u32::try_from(n).ok().filter(|n| *n > 0);
            if scheme.base == AwardCalculationBase::PerCapita {
                known.people = count(people);
            } else {
                known.households = count(households);
            }
        }
        Ok(known)
    }
}

/// Loads the figures. `account` replaces the posted final account, to preview the effect of posting it.
pub fn load_award_calculation_data(
    tx: &mut Tx<'_>,
    loaded: &ProjectData,
    rules: &Rules,
    account: Option<&FinalAccount>,
) -> store::Result<AwardCalculationData> {
    load_figures(tx, loaded, rules, account, None)
}

/// Loads the figures as they will be once `refund` is paid.
pub fn load_figures_after_refund(
    tx: &mut Tx<'_>,
    loaded: &ProjectData,
    rules: &Rules,
    refund: &PlannedRefund,
) -> store::Result<AwardCalculationData> {
    load_figures(tx, loaded, rules, None, Some(refund))
}

fn load_figures(
    tx: &mut Tx<'_>,
    loaded: &ProjectData,
    rules: &Rules,
    account: Option<&FinalAccount>,
    refund: Option<&PlannedRefund>,
) -> store::Result<AwardCalculationData> {
    let one = &loaded.project;
    let books = final_account::load_totals_after_refund(tx, one.id, refund)?;
    let asked = account.is_none() && one.state == ProjectState::Accepted;
    let accounts = if asked { final_account::list_by_project(tx, one.id)? } else { Vec::new() };
    // A disputed final account stays in use until a new one is posted, so that the award does not revert in the
    // meantime.
    let holds = |one: &&FinalAccount| matches!(one.state, FinalAccountState::Checked | FinalAccountState::Disputed);
    let posted = account.or_else(|| accounts.iter().rfind(holds));
    let (cash, labour) = if uses_recorded_contributions(one.state) {
        (books.residents, books.days)
    } else {
        let of = |kind: FundingSourceKind| one.budget.sources.iter().filter(move |source| source.kind == kind);
        let cash = of(FundingSourceKind::ResidentCash).filter_map(|source| source.amount);
        let labour = of(FundingSourceKind::ResidentLabour).filter_map(|source| source.days);
        (cash.fold(Fen::default(), |all, one| all.plus(one)), labour.fold(Workdays::default(), Workdays::plus))
    };
    // A final account gives the cost in place of the acceptance's lines.
    let found = if posted.is_some() {
        acceptance::list_verdicts(tx, one.id)
    } else {
        acceptance::list_without_papers(tx, one.id)
    }?;
    let last = last_passed_acceptance(&found);
    let mut there = Vec::new();
    let cause = loaded.cause.as_ref().filter(|_| !loaded.is_cause_overturned);
    let (has_diary, turnout) = claim::load_diary_and_turnout(tx, one.id)?;
    there.extend(cause.map(|_| AwardRequirement::Resolution));
    if one.state == ProjectState::Accepted {
        there.push(AwardRequirement::Acceptance);
    }
    if one.plan.upkeep.is_some() {
        there.push(AwardRequirement::Upkeep);
    }
    if has_diary {
        there.push(AwardRequirement::Diary);
    }
    let claims = claim::list_by_project(tx, one.id)?;
    let cost = match posted {
        Some(account) if books.cash.is_none() => {
            Some(cap_to_documented_cost(tx, one, (&books, &claims), account.total_spent(), refund)?)
        }
        Some(account) => Some(account.total_spent()),
        // An abandoned project has no final account, so its cost is its cash book spending.
        None if one.state == ProjectState::Stopped => {
            Some(books.cash.as_ref().map(|cash| cash.spent).unwrap_or_default())
        }
        None => last.map(Acceptance::actual_cost),
    };
    let sources = list_non_award_income(&one.budget, &books, posted, !uses_recorded_contributions(one.state));
    let known = AwardInputs {
        cash,
        labour,
        cost,
        planned: one.budget.total_money(),
        levy: (books.levy != civic::cash::levy::LevyTotals::default()).then(|| {
            match uses_recorded_contributions(one.state) {
                true => (books.levy.paid, books.levy.days_done),
                false => (books.levy.levied, books.levy.days_levied),
            }
        }),
        others: Some(NonAwardFunding {
            money: sum_amounts(sources.iter().filter_map(|row| row.amount)),
            awards: Fen::default(),
        }),
        came: turnout,
        content: last.and_then(|one| one.public_satisfaction_counts()),
        there,
        ..AwardInputs::default()
    };
    let with_scheme = |claim: Claim| {
        // If the scheme is no longer available, treat the claim as a flat amount, still capped by the cost.
        let value = find_claim_scheme(rules, &claim).unwrap_or_else(|| AwardScheme {
            amount: Some(claim.award),
            ..AwardScheme::new_without_conditions(AwardCalculationBase::Flat, claim.scheme.id.clone())
        });
        let rule = claim.scheme.clone();
        (claim, ValueWithRuleRef { value, rule })
    };
    let claims: Vec<_> = claims.into_iter().map(with_scheme).collect();
    Ok(AwardCalculationData {
        afresh: recalculate_claims(&claims, &known),
        known,
        books,
        sources,
        accounted: posted.is_some(),
        claims,
    })
}
