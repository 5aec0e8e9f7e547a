//! Calculates a government award in place of subsidy (以奖代补) from a dated scheme, keeping every intermediate number
//! for display.
//!
//! `award = floor(min(sum of the tiers of the base amount, cap per project, rest of the village's yearly cap, rest of
//! the scheme's budget, cost - other money))`, in whole fen and exact fractions. The program calculates and records; it
//! never moves money.

mod others;
mod outlook;

pub use others::{NonAwardFunding, list_non_award_income, sum_available_money};
pub use outlook::{FundingForecast, calculate_funding_forecast};

use super::workday::Workdays;
use crate::money::{Fen, sum_amounts};
use crate::record::AuditFieldWriter;
use crate::rules::award::{AwardCalculationBase, AwardRateTier, AwardRequirement, AwardScheme};
use crate::token::StrEnum;

/// The figures of a project from which its award is calculated.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AwardInputs {
    /// The cash that residents contributed.
    pub cash: Fen,
    /// The days of labour that residents contributed.
    pub labour: Workdays,
    /// The actual cost from the posted final account, or else from the acceptance; `None` before either exists.
    pub cost: Option<Fen>,
    /// The total of the budget.
    pub planned: Fen,
    /// The number of residents registered at the project's place, if the scheme pays per person.
    pub people: Option<u32>,
    /// The number of households registered at the project's place, if the scheme pays per household.
    pub households: Option<u32>,
    /// The money and the days that the project's levies raised, if it has any.
    pub levy: Option<(Fen, Workdays)>,
    /// The project's funding from other sources. `None` in older claims, made before awards were limited by the cost.
    pub others: Option<NonAwardFunding>,
    /// How many attended the deciding meeting, and how many were eligible to attend.
    pub came: Option<(i64, i64)>,
    /// How many residents were satisfied, and how many were asked.
    pub content: Option<(u32, u32)>,
    /// The requirements that the project meets.
    pub there: Vec<AwardRequirement>,
    /// The village's awards from this scheme so far this year.
    pub village_has: Fen,
    /// All awards from this scheme so far this year.
    pub all_have: Fen,
}

impl AwardInputs {
    /// The cost that no other funding covers, which caps the award. Uses the budget until the actual cost is known.
    pub fn uncovered_cost(&self) -> Option<Fen> {
        let cost = self.cost.unwrap_or(self.planned);
        self.others.map(|others| remaining_amount(remaining_amount(cost, others.money), others.awards))
    }
    /// Writes these numbers into an audit entry. Numbers that older claims lack are written only if they have a value.
    pub(crate) fn write_audit_fields(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_money("cash", self.cash);
        sheet.write_int("quarters", self.labour.to_quarter_days());
        sheet.write_optional_money("cost", self.cost);
        sheet.write_money("planned", self.planned);
        sheet.write_optional_int("people", self.people);
        sheet.write_optional_int("came", self.came.map(|(came, _)| came));
        sheet.write_optional_int("roll", self.came.map(|(_, roll)| roll));
        sheet.write_optional_int("content", self.content.map(|(content, _)| content));
        sheet.write_optional_int("asked", self.content.map(|(_, asked)| asked));
        sheet.write_unsalted_str("there", &self.encode_requirements());
        sheet.write_money("village_has", self.village_has);
        sheet.write_money("all_have", self.all_have);
        if let Some(households) = self.households {
            sheet.write_int("households", households);
        }
        if let Some((money, days)) = self.levy {
            sheet.write_money("levy", money);
            sheet.write_int("levy_quarters", days.to_quarter_days());
        }
        if let Some(others) = self.others {
            sheet.write_money("other_money", others.money);
            sheet.write_money("other_awards", others.awards);
        }
    }
    /// The met requirements as space-separated text for the audit log, e.g. `resolution acceptance`.
    pub fn encode_requirements(&self) -> String {
        self.there.iter().map(|one| one.as_str()).collect::<Vec<_>>().join(" ")
    }
    /// Parses the output of `encode_requirements`; `None` if a requirement is unknown.
    pub fn parse_requirements(words: &str) -> Option<Vec<AwardRequirement>> {
        words.split_whitespace().map(AwardRequirement::parse).collect()
    }
}

/// A condition of a scheme that the project does not meet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnmetCondition {
    /// A requirement of the scheme is not met.
    Requirement(AwardRequirement),
    /// The base amount from which the award is calculated cannot be determined.
    Base(AwardCalculationBase),
    /// Residents contributed too little themselves.
    SelfRaised,
    /// Too few attended the deciding meeting.
    Participation,
    /// Too few were satisfied, or too few were asked.
    Satisfaction,
    /// The amount from which the award is calculated is below the scheme's minimum.
    Threshold,
}

impl UnmetCondition {
    /// Whether the condition can only be met by carrying out the works.
    pub const fn requires_finished_works(self) -> bool {
        matches!(self, Self::Requirement(AwardRequirement::Acceptance | AwardRequirement::Diary) | Self::Satisfaction)
    }
}

/// An upper limit on an award.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AwardLimit {
    /// The scheme's cap per project.
    Project(Fen),
    /// The rest of the village's yearly cap.
    Village(Fen),
    /// The rest of the scheme's budget.
    Budget(Fen),
    /// The cost that no other funding covers.
    Room(Fen),
}

impl AwardLimit {
    pub const fn max_amount(self) -> Fen {
        match self {
            Self::Project(most) | Self::Village(most) | Self::Budget(most) | Self::Room(most) => most,
        }
    }
}

/// A rate tier of the award scheme, and the part of the base amount that falls into it. Nothing is rounded before the
/// tiers are summed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BaseAmountInTier {
    pub tier: AwardRateTier,
    /// The part of the base amount that falls into this rate tier.
    pub part: Fen,
}

/// An award with its intermediate results.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AwardCalculation {
    pub base: Fen,
    /// The part of the award's base amount that comes from labour, converted to money.
    pub labour: Fen,
    /// Each rate tier with its part of the base amount; empty if the scheme pays the whole base amount.
    pub steps: Vec<BaseAmountInTier>,
    /// The sum of the tiers, rounded down to whole fen.
    pub before_limits: Fen,
    /// The upper limits that apply under the scheme.
    pub limits: Vec<AwardLimit>,
    pub award: Fen,
    /// The conditions that the project must still meet to claim.
    pub gaps: Vec<UnmetCondition>,
    /// For an award paid in advance, the conditions that must be met by the time it is settled.
    pub later: Vec<UnmetCondition>,
    /// Whether the township reviews a claim before the county decides.
    pub township_first: bool,
}

fn saturating_fen(n: i128) -> Fen {
    Fen::new(i64::try_from(n).unwrap_or(i64::MAX))
}

/// `whole` minus `taken`, but never below zero.
pub const fn remaining_amount(whole: Fen, taken: Fen) -> Fen {
    let rest = whole.as_i64().saturating_sub(taken.as_i64());
    Fen::new(if rest < 0 { 0 } else { rest })
}

/// The value of labour at the scheme's day price; zero if the scheme has none.
fn value_labour_in_money(scheme: &AwardScheme, days: Workdays) -> Fen {
    let price = scheme.labour_day.unwrap_or_default();
    saturating_fen(i128::from(price.as_i64()) * i128::from(days.to_quarter_days()) / 4)
}

fn portion_in_tier(tier: &AwardRateTier, base: Fen) -> Fen {
    let top = tier.to.map_or(base, |to| to.min(base));
    Fen::new(top.as_i64().saturating_sub(tier.from.as_i64()).max(0))
}

/// Sums the tiers, rounding down to whole fen only once, at the end.
fn sum_tier_awards(steps: &[BaseAmountInTier], base: Fen) -> Fen {
    if steps.is_empty() {
        return base;
    }
    // A rule pack has at most six tiers, with denominators up to 1000 and rates up to 10, so everything fits into 128
    // bits.
    let bottom: i128 = steps.iter().map(|step| i128::from(step.tier.rate.den)).product();
    let top: i128 = steps
        .iter()
        .map(|step| {
            let rate = step.tier.rate;
            i128::from(step.part.as_i64()) * i128::from(rate.num) * (bottom / i128::from(rate.den.max(1)))
        })
        .sum();
    saturating_fen(top / bottom.max(1))
}

pub fn calculate_award(scheme: &AwardScheme, known: &AwardInputs) -> AwardCalculation {
    let mut gaps = Vec::new();
    let advance = known.cost.is_none() && known.others.is_some() && scheme.pays_in_advance();
    let (levied, levied_days) = known.levy.unwrap_or_default();
    let own_priced = value_labour_in_money(scheme, known.labour.plus(levied_days));
    let own = sum_amounts([known.cash, levied, own_priced]);
    let priced = if scheme.base == AwardCalculationBase::LevyTotal {
        value_labour_in_money(scheme, levied_days)
    } else {
        own_priced
    };
    let each = |heads: Option<u32>| {
        scheme.amount.zip(heads).map(|(each, heads)| saturating_fen(i128::from(each.as_i64()) * i128::from(heads)))
    };
    let base = match scheme.base {
        AwardCalculationBase::SelfRaised => (own > Fen::default()).then_some(own),
        AwardCalculationBase::ApprovedCost => {
            known.cost.or(advance.then_some(known.planned)).map(|cost| cost.min(known.planned))
        }
        AwardCalculationBase::LevyTotal => known.levy.map(|_| sum_amounts([levied, priced])),
        AwardCalculationBase::PerCapita => each(known.people),
        AwardCalculationBase::PerHousehold => each(known.households),
        AwardCalculationBase::Flat => scheme.amount,
        AwardCalculationBase::UpkeepCost => known.cost,
    };
    let below = base.zip(scheme.min_base).is_some_and(|(base, least)| base < least);
    gaps.extend(base.is_none().then_some(UnmetCondition::Base(scheme.base)));
    gaps.extend(below.then_some(UnmetCondition::Threshold));
    let base = base.unwrap_or_default();
    let counted = if below { Fen::default() } else { base };
    let steps: Vec<BaseAmountInTier> = scheme
        .tiers
        .iter()
        .map(|tier| BaseAmountInTier { tier: *tier, part: portion_in_tier(tier, counted) })
        .collect();
    let before_limits = sum_tier_awards(&steps, counted);
    let mut limits = Vec::new();
    limits.extend(scheme.cap_project.map(AwardLimit::Project));
    limits.extend(scheme.cap_village_year.map(|cap| AwardLimit::Village(remaining_amount(cap, known.village_has))));
    limits.extend(scheme.budget_year.map(|cap| AwardLimit::Budget(remaining_amount(cap, known.all_have))));
    // Cap the award at the cost that no other funding covers. The value of labour raises the base amount but never
    // this cap, because it is not real money.
    limits.extend(known.uncovered_cost().map(AwardLimit::Room));
    let award = limits.iter().fold(before_limits, |award, limit| award.min(limit.max_amount()));
    let missing = scheme.requires.iter().filter(|one| !known.there.contains(one));
    gaps.extend(missing.map(|one| UnmetCondition::Requirement(*one)));
    if scheme
        .min_self_raised
        .is_some_and(|share| !share.is_met(own.as_i64(), known.cost.unwrap_or(known.planned).as_i64()))
    {
        gaps.push(UnmetCondition::SelfRaised);
    }
    if scheme.min_participation.is_some_and(|share| known.came.is_none_or(|(came, roll)| !share.is_met(came, roll))) {
        gaps.push(UnmetCondition::Participation);
    }
    let content = |need: crate::rules::award::SatisfactionThreshold| {
        let enough =
            |(content, asked): (u32, u32)| asked >= need.asked && need.share.is_met(content.into(), asked.into());
        known.content.is_some_and(enough)
    };
    if scheme.min_satisfaction.is_some_and(|need| !content(need)) {
        gaps.push(UnmetCondition::Satisfaction);
    }
    let township_first = scheme.township_first;
    let (later, gaps) = gaps.into_iter().partition(|gap| advance && gap.requires_finished_works());
    AwardCalculation { base, labour: priced, steps, before_limits, limits, award, gaps, later, township_first }
}

/// Splits an award into its instalments and the retained amount. They add up exactly: the rounding remainder goes into
/// the last instalment.
pub fn split_into_instalments(scheme: &AwardScheme, award: Fen) -> (Vec<Fen>, Fen) {
    let part = |share: crate::rules::ThresholdFraction| {
        saturating_fen(i128::from(award.as_i64()) * i128::from(share.num) / i128::from(share.den.max(1)))
    };
    let held = scheme.retention.map(|one| part(one.share)).unwrap_or_default();
    let mut parts: Vec<Fen> = scheme.instalments.iter().map(|one| part(one.share)).collect();
    let paid: i64 = parts.iter().map(|one| one.as_i64()).sum();
    let over = award.as_i64() - held.as_i64() - paid;
    match parts.last_mut() {
        Some(last) => *last = Fen::new(last.as_i64() + over),
        None => parts.push(Fen::new(over)),
    }
    (parts, held)
}

#[cfg(test)]
pub(crate) mod tests;
