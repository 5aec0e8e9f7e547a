//! This module describes award formulas, unmet conditions and the state of a claim in localised text.

use app::Locale;
use civic::build::award::{AwardCalculation, AwardInputs, AwardLimit, UnmetCondition, calculate_award};
use civic::build::claim::Claim;
use civic::money::Fen;
use civic::rules::ThresholdFraction;
use civic::rules::award::{AwardCalculationBase, AwardScheme};
use civic::rules::overlay::format_share;

/// The formula with its numbers filled in, line by line.
pub(super) fn describe_formula(
    w: &Locale,
    scheme: &AwardScheme,
    known: &AwardInputs,
    reckoned: &AwardCalculation,
) -> Vec<String> {
    let on_budget =
        scheme.base == AwardCalculationBase::ApprovedCost && known.cost.is_none() && reckoned.base.as_i64() > 0;
    let base = if on_budget { w.t("award-cost-budget") } else { w.enum_label(scheme.base) };
    let mut lines = vec![w.t2("award-base-is", "base", base, "money", w.format_money(&reckoned.base))];
    let heads = match scheme.base {
        AwardCalculationBase::PerCapita => known.people.map(|n| ("award-people-times", n)),
        AwardCalculationBase::PerHousehold => known.households.map(|n| ("award-households-times", n)),
        _ => None,
    };
    lines.extend(heads.zip(scheme.amount).map(|((key, n), each)| w.t2(key, "n", n, "money", w.format_money(&each))));
    lines.extend(
        reckoned
            .gaps
            .contains(&UnmetCondition::Threshold)
            .then(|| describe_unmet_condition(w, scheme, UnmetCondition::Threshold)),
    );
    if reckoned.labour.as_i64() > 0 {
        lines.push(w.t1("award-labour-is", "money", w.format_money(&reckoned.labour)));
    }
    lines.extend(reckoned.steps.iter().map(|step| match step.tier.rate {
        ThresholdFraction { num, den, .. } if num == den => {
            w.t1("award-step-whole", "part", w.format_money(&step.part))
        }
        rate => w.t2("award-step", "part", w.format_money(&step.part), "rate", format_share(rate)),
    }));
    lines.push(w.t1("award-sum", "money", w.format_money(&reckoned.before_limits)));
    lines.extend(reckoned.limits.iter().map(|limit| match limit {
        AwardLimit::Project(cap) => w.t1("award-cap-project", "money", w.format_money(cap)),
        // If none of the village's yearly cap has been used yet, show the cap itself instead of "the remainder".
        AwardLimit::Village(left) if scheme.cap_village_year == Some(*left) => {
            w.t1("award-cap-village", "money", w.format_money(left))
        }
        AwardLimit::Village(left) => w.t1("award-left-village", "money", w.format_money(left)),
        AwardLimit::Budget(left) if scheme.budget_year == Some(*left) => {
            w.t1("award-budget", "money", w.format_money(left))
        }
        AwardLimit::Budget(left) => w.t1("award-left-budget", "money", w.format_money(left)),
        AwardLimit::Room(room) => {
            let others = known.others.unwrap_or_default();
            let key = if known.cost.is_some() { "award-room" } else { "award-room-budget" };
            let (cost, other) =
                (known.cost.unwrap_or(known.planned), civic::money::sum_amounts([others.money, others.awards]));
            w.t3(key, "cost", w.format_money(&cost), "other", w.format_money(&other), "money", w.format_money(room))
        }
    }));
    if !reckoned.limits.is_empty() {
        let limits = reckoned.limits.iter().map(|limit| w.format_money(&limit.max_amount()));
        let numbers: Vec<String> = std::iter::once(w.format_money(&reckoned.before_limits)).chain(limits).collect();
        let numbers: Vec<&str> = numbers.iter().map(String::as_str).collect();
        lines.push(w.t2("award-least", "numbers", w.join_list(&numbers), "money", w.format_money(&reckoned.award)));
    }
    lines
}

/// Formats the formula of a recalculated claim. The last lines give the unmet conditions, or the cap at the claimed
/// amount.
pub(super) fn describe_recalculated_formula(
    w: &Locale,
    scheme: &AwardScheme,
    known: &AwardInputs,
    claimed: Fen,
) -> Vec<String> {
    let reckoned = calculate_award(scheme, known);
    let mut lines = describe_formula(w, scheme, known, &reckoned);
    lines.extend(
        reckoned.gaps.iter().map(|one| w.t1("award-failed", "condition", describe_unmet_condition(w, scheme, *one))),
    );
    if reckoned.gaps.is_empty() && reckoned.award > claimed {
        lines.push(w.t1("award-as-claimed", "money", w.format_money(&claimed)));
    }
    lines
}

pub(super) fn describe_unmet_condition(w: &Locale, scheme: &AwardScheme, gap: UnmetCondition) -> String {
    let of = |fraction: Option<ThresholdFraction>| fraction.map(format_share).unwrap_or_default();
    match gap {
        UnmetCondition::Requirement(one) => w.enum_label(one),
        UnmetCondition::Base(base) => w.t1("award-gap-base", "base", w.enum_label(base)),
        UnmetCondition::SelfRaised => w.t1("award-min-own", "share", of(scheme.min_self_raised)),
        UnmetCondition::Participation => w.t1("award-min-came", "share", of(scheme.min_participation)),
        UnmetCondition::Threshold => {
            w.t1("award-min-base", "money", w.format_money(&scheme.min_base.unwrap_or_default()))
        }
        UnmetCondition::Satisfaction => {
            // Survey results with too few answers are not stored, for privacy. So that minimum number of answers
            // applies even if the scheme accepts fewer.
            let asked = scheme.min_satisfaction.map(|one| i64::from(one.asked)).unwrap_or_default();
            let asked = asked.max(civic::small_counts::PublishedCountKind::Answers.min_group_size());
            let share = of(scheme.min_satisfaction.map(|one| one.share));
            w.t2("award-min-content", "share", share, "asked", asked)
        }
    }
}

/// The claimed amount and the claim's state.
pub(super) fn describe_claim_state(w: &Locale, claim: &Claim) -> String {
    let (money, state) = (w.format_money(&claim.award), w.enum_label(claim.state));
    match claim.settled.filter(|settled| *settled != claim.award) {
        Some(settled) => {
            let key = if claim.provisional { "claim-head-recalculated" } else { "claim-head-settled" };
            w.t3(key, "money", money, "state", state, "settled", w.format_money(&settled))
        }
        None => w.t2("claim-head", "money", money, "state", state),
    }
}
