//! This module describes the cost thresholds of a project's procedure in localised text.

use crate::Locale;
use civic::money::Fen;
use civic::rules::overlay::format_share;
use civic::rules::thresholds::ProjectCostThresholds;

/// Describes each cost threshold in a phrase, lowest first.
pub fn describe_cost_thresholds(w: &Locale, rule: &ProjectCostThresholds) -> Vec<String> {
    let rung = |sum: Option<Fen>, key: &str| sum.map(|sum| (sum, w.t1(key, "money", w.format_money(&sum))));
    let tender =
        rule.tender.map(|sum| (sum, w.t2("thresholds-say-tender", "money", w.format_money(&sum), "n", rule.offers)));
    let rungs = [
        rung(rule.doorstep, "thresholds-say-doorstep"),
        rung(rule.township, "thresholds-say-township"),
        rung(rule.county, "thresholds-say-county"),
        tender,
    ];
    let mut rungs: Vec<(Fen, String)> = rungs.into_iter().flatten().collect();
    rungs.sort_by_key(|(sum, _)| *sum);
    let retention = rule.retention.map(|share| w.t1("thresholds-say-retention", "share", format_share(share)));
    let together = w.t1("thresholds-say-together", "n", rule.together_days);
    let committee = rung(rule.committee_quarter, "thresholds-say-committee");
    rungs.into_iter().chain(committee).map(|(_, words)| words).chain(retention).chain([together]).collect()
}
