//! This module builds the display text for a levy's plan, history and signatures, and for a household's receipts
//! and relief requests.

use app::Locale;
use app::cash::levy::labels::join_list;
use civic::build::workday::Workdays;
use civic::cash::levy::{
    HouseholdSignature, Levy, LevyProposerKind, LevyReliefRequest, MoneyAndDays, OTHER_FUNDING_SOURCES, Receipt,
    ReceiptPayment,
};
use civic::money::Fen;
use civic::steps::Steps;
use civic::time::Day;

fn format_days(w: &Locale, days: Workdays) -> String {
    w.t1("levy-days", "days", days.to_string())
}

/// Formats an amount of money and a number of labour days, omitting either if it is zero.
pub(super) fn format_money_and_days(w: &Locale, owed: MoneyAndDays) -> String {
    let money = (owed.money > Fen::default()).then(|| w.format_money(&owed.money));
    let parts: Vec<String> =
        money.into_iter().chain((owed.days > Workdays::default()).then(|| format_days(w, owed.days))).collect();
    if parts.is_empty() { w.t("levy-none") } else { join_list(w, &parts) }
}

/// A reader multiplies the rate by the heads, so the sum after requests stands apart from that product.
fn describe_money_owed(w: &Locale, levy: &Levy) -> Option<String> {
    let (rate, sums) = (levy.plan.rate, &levy.sums);
    let owed = w.format_money(&sums.owed.money);
    if rate.each == Fen::default() {
        return (sums.owed.money > Fen::default()).then(|| w.t1("levy-only-instead", "all", owed));
    }

    let product = sums.before_reliefs(rate).money;
    let rated =
        w.t3("levy-money-is", "n", sums.payers, "each", w.format_money(&rate.each), "all", w.format_money(&product));
    Some(if product == sums.owed.money { rated } else { w.t2("levy-after-reliefs", "rated", rated, "owed", owed) })
}

fn describe_days_owed(w: &Locale, levy: &Levy) -> Option<String> {
    let (rate, sums) = (levy.plan.rate, &levy.sums);
    if rate.days == Workdays::default() {
        return None;
    }

    let owed = format_days(w, sums.owed.days);
    let product = sums.before_reliefs(rate).days;
    let rated = w.t3("levy-labour-is", "n", sums.labourers, "each", rate.days.to_string(), "all", product.to_string());
    Some(if product == sums.owed.days { rated } else { w.t2("levy-after-reliefs", "rated", rated, "owed", owed) })
}

/// Returns the levy's plan as (label, value) rows, following paper form F10. `place` is the name of the levied village
/// or hamlet.
pub(super) fn list_plan_detail_rows(w: &Locale, levy: &Levy, place: &str) -> Vec<(String, String)> {
    let (plan, sums) = (&levy.plan, &levy.sums);
    let mut facts = vec![
        (w.t("levy-aim"), w.join_list(&[&w.enum_label(plan.aim), &w.enum_label(plan.nature)])),
        (w.t("levy-spot"), plan.spot.clone()),
        (w.t("levy-scale"), plan.scale.clone()),
        (w.t("levy-asked"), w.t2("levy-asked-is", "place", place, "n", sums.households)),
    ];
    facts.extend(describe_money_owed(w, levy).map(|text| (w.t("source-levy"), text)));
    facts.extend(describe_days_owed(w, levy).map(|text| (w.t("source-levy_labour"), text)));
    let others = OTHER_FUNDING_SOURCES.into_iter().zip(plan.others).filter(|(_, amount)| *amount > Fen::default());
    facts.extend(others.map(|((kind, _), amount)| (w.enum_label(kind), w.format_money(&amount))));
    let proposer = match plan.proposer {
        LevyProposerKind::Committee => w.enum_label(plan.proposer),
        other => w.t2("levy-proposers-is", "who", w.enum_label(other), "n", plan.proposers),
    };
    facts.extend([
        (w.t("levy-total"), w.format_money(&plan.total_funding(sums.owed.money))),
        (w.t("levy-exempt"), sums.exempt.map_or_else(|| w.t("levy-exempt-few"), |n| w.t1("levy-exempt-is", "n", n))),
        (
            w.t("levy-period"),
            w.t2("levy-period-is", "from", w.format_full_day(&plan.from), "until", w.format_full_day(&plan.until)),
        ),
        (w.t("levy-upkeep"), plan.upkeep.clone()),
        (w.t("levy-keeper"), plan.keeper.clone()),
        (w.t("levy-checkers"), plan.checkers.clone()),
        (w.t("levy-proposer"), proposer),
    ]);
    facts
}

/// Lists the levy's steps so far as (URL, sentence). The URL may be empty.
pub(super) fn describe_history(w: &Locale, levy: &Levy) -> Vec<(String, String)> {
    let (day, mut steps) = (|day: &Day| w.format_full_day(day), Vec::new());
    if let Some((from, until)) = &levy.posted {
        steps.push((String::new(), w.t2("levy-step-posted", "from", day(from), "until", day(until))));
    }
    if let Some((resolution, on)) = &levy.adopted {
        steps.push((format!("/r/{resolution}"), w.t1("levy-step-adopted", "day", day(on))));
    }
    if let Some((agreed, asked)) = civic::small_counts::publishable_ratio(levy.agreed) {
        steps.push((String::new(), w.t2("levy-step-agreed", "n", agreed, "all", asked)));
    } else if levy.reviewed.is_some() {
        steps.push((String::new(), w.t("levy-step-agreed-enough")));
    }
    if let Some((on, due)) = &levy.reviewed {
        steps.push((String::new(), w.t2("levy-step-reviewed", "day", day(on), "due", day(due))));
    }
    if let Some((on, document)) = &levy.approved {
        steps.push((String::new(), w.t2("levy-step-approved", "day", day(on), "document", document)));
    }
    if let Some((project, on)) = levy.project.zip(levy.started_on) {
        steps.push((format!("/projects/{project}"), w.t1("levy-step-started", "day", day(&on))));
    }
    if let Some(on) = &levy.ended_on {
        steps.push((String::new(), w.join_list(&[&day(on), &w.enum_label(levy.state)])));
    }
    steps
}

/// Describes a household's signature, or says that it has none.
pub(super) fn describe_signature(w: &Locale, signature: Option<&HouseholdSignature>, today: Day) -> String {
    signature.map_or_else(
        || w.t("levy-unsigned"),
        |one| {
            let asker = one.asked_by.as_ref().map(|name| w.t1("levy-asked-by-is", "name", name)).unwrap_or_default();
            w.join_list(&[&w.enum_label(one.opinion), &w.format_day(&one.on, &today), &w.enum_label(one.how), &asker])
        },
    )
}

/// A list item for a receipt or a relief request.
pub(super) struct ReceiptOrReliefView {
    pub id: String,
    pub what: String,
    pub state: String,
    /// URL of the photo, for staff.
    pub photo: Option<String>,
    /// Whether the receipt still awaits confirmation, or the relief request still awaits a decision.
    pub waits: bool,
}

pub(super) fn build_receipt_view(w: &Locale, one: &Receipt, today: Day) -> ReceiptOrReliefView {
    let paper = match &one.paid {
        ReceiptPayment::Money { number, .. } => w.t1("levy-number-is", "number", number),
        ReceiptPayment::Labour { task, .. } => task.clone(),
    };
    ReceiptOrReliefView {
        id: one.id.to_string(),
        what: w.join_list(&[&format_money_and_days(w, one.amounts()), &paper]),
        state: w.join_list(&[
            &w.format_day(&one.on, &today),
            &w.enum_label(one.state),
            one.reason.as_deref().unwrap_or_default(),
        ]),
        photo: one.photo.map(|_| format!("/receipts/{}/photo", one.id)),
        waits: one.allows(civic::cash::levy::ReceiptStep::Confirm),
    }
}

pub(super) fn build_relief_view(w: &Locale, one: &LevyReliefRequest, today: Day) -> ReceiptOrReliefView {
    let instead =
        (one.instead > Fen::default()).then(|| w.t1("levy-instead-is", "money", w.format_money(&one.instead)));
    ReceiptOrReliefView {
        id: one.id.to_string(),
        what: w.join_list(&[
            &w.enum_label(one.kind),
            &format_money_and_days(w, one.less),
            &instead.unwrap_or_default(),
        ]),
        state: w.join_list(&[&w.format_day(&one.asked_on, &today), &w.enum_label(one.state)]),
        photo: one.photo.map(|_| format!("/reliefs/{}/photo", one.id)),
        waits: one.allows(civic::cash::levy::ReliefStep::DecideOrWithdraw),
    }
}
