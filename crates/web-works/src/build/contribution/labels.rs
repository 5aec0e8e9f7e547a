//! Localised text for contributions. A giver is named only as long as they consent.

use app::Locale;
use civic::build::contribution::{Contribution, ContributionContent, ContributionState, GivenOrLent};
use store::build::contribution::ContributionWithDonorName;

pub(crate) use app::cash::names::public_giver_label;

/// The giver as shown to the bookkeepers, who also see hidden names.
pub(super) fn staff_giver_label(shown: &ContributionWithDonorName, w: &Locale) -> String {
    let kind = w.enum_label(shown.contribution.giver.kind());
    let hidden = if shown.contribution.named { String::new() } else { w.t("gift-not-named") };
    match &shown.name {
        Some(name) => w.join_list(&[name, &hidden]),
        None => kind,
    }
}

/// The amount, in the unit of its ledger.
pub fn format_amount(contributed: &ContributionContent, w: &Locale) -> String {
    match contributed {
        ContributionContent::Cash(amount) => w.format_money(amount),
        ContributionContent::Labour { days, .. } => w.t1("project-days", "days", days.to_string()),
        ContributionContent::Thing { quantity, .. } => quantity.clone(),
    }
}

/// A one-line summary, for the giver's own data.
pub fn describe_contribution(one: &Contribution, w: &Locale) -> String {
    w.join_list(&[
        &describe_contributed_item(&one.contributed, w),
        &format_amount(&one.contributed, w),
        &w.enum_label(one.state),
        &format_entry_footnote(one, w),
    ])
}

/// Describes what was contributed: a label for money, or else the task or item.
pub fn describe_contributed_item(contributed: &ContributionContent, w: &Locale) -> String {
    match contributed {
        ContributionContent::Cash(_) => w.t("gift-cash"),
        ContributionContent::Labour { task, .. } => task.clone(),
        ContributionContent::Thing { item, .. } => item.clone(),
    }
}

/// Formats the note below a contribution: number of people, whether it is given or lent, value, consent document and
/// status.
pub(super) fn format_entry_footnote(one: &Contribution, w: &Locale) -> String {
    let mut parts = Vec::new();
    if let ContributionContent::Labour { people, .. } = &one.contributed
        && *people > 1
    {
        parts.push(w.t1("gift-people", "n", *people));
    }
    if let ContributionContent::Thing { tenure, worth, paper, .. } = &one.contributed {
        let back = one.state == ContributionState::Returned;
        parts.push(if back && *tenure == GivenOrLent::Lent { w.t("gift-given-back") } else { w.enum_label(*tenure) });
        if let Some(worth) = worth {
            parts.push(w.t1("gift-worth-is", "money", w.format_money(worth)));
        }
        if paper.is_some() {
            parts.push(w.t("gift-has-paper"));
        }
    }
    match one.state {
        ContributionState::Entered => parts.push(w.t("gift-waits")),
        ContributionState::Returned if matches!(one.contributed, ContributionContent::Cash(_)) => {
            parts.push(w.t("gift-money-returned"))
        }
        _ => {}
    }
    let parts: Vec<&str> = parts.iter().map(String::as_str).collect();
    w.join_list(&parts)
}

/// The staff role that confirmed the contribution, and the day.
pub(super) fn format_confirmed_by(one: &Contribution, w: &Locale) -> String {
    match (&one.confirmed_by, one.confirmed_on) {
        (Some((_, role)), Some(day)) => w.join_list(&[&w.enum_label(*role), &day.to_string()]),
        _ => String::new(),
    }
}
