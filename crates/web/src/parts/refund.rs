//! What a refund brings about: shown before anybody signs, and carried out when the money leaves.

use super::award::figures::{load_award_calculation_data, load_figures_after_refund};
use super::award::settle::recalculate_project_claims;
use super::notification::{notify_household_phones, notify_once_per_day};
use super::project::{ProjectData, load_project_data};
use crate::RequestContext;
use app::{Locale, Result};
use civic::build::award::remaining_amount;
use civic::build::claim::undisputed_payments_total;
use civic::build::contribution::Giver;
use civic::cash::bill::Bill;
use civic::cash::movement::CashCategory;
use civic::cash::planned_refund::{PlannedRefund, RefundedMoney};
use civic::id::ContributionId;
use civic::money::Fen;
use civic::people::notification::ActionOnBehalfKind;
use civic::rules::Rules;
use store::build::{claim, final_account};
use store::{Tx, UnitOfWork};

struct AwardChange {
    before: Fen,
    after: Fen,
    /// What was paid above `after`.
    overpaid: Fen,
}

pub struct RefundEffects {
    refund: PlannedRefund,
    awards: Vec<AwardChange>,
    outdates_account: bool,
}

fn list_award_changes(
    tx: &mut Tx<'_>,
    project: &ProjectData,
    rules: &Rules,
    refund: &PlannedRefund,
) -> Result<Vec<AwardChange>> {
    // After an overturn an award stays as it is until the new vote.
    if project.project.ground.is_overturned() || claim::list_by_project(tx, refund.project)?.is_empty() {
        return Ok(Vec::new());
    }

    let today = load_award_calculation_data(tx, project, rules, None)?;
    let afterwards = load_figures_after_refund(tx, project, rules, refund)?;
    let payments = claim::list_project_payments(tx, refund.project)?;

    let changes = today.active_claims().filter_map(|(claim, _, before)| {
        let after = afterwards.recalculation_for_claim(claim.id).filter(|after| after.award != before.award)?.award;
        let paid: Vec<_> = payments.iter().filter(|payment| payment.claim == claim.id).cloned().collect();
        let overpaid = remaining_amount(undisputed_payments_total(&paid), after);

        Some(AwardChange { before: before.award, after, overpaid })
    });
    Ok(changes.collect())
}

impl RefundEffects {
    pub fn load(tx: &mut Tx<'_>, rules: &Rules, refund: PlannedRefund) -> Result<Self> {
        let project = load_project_data(tx, refund.project)?;
        let is_gift = matches!(refund.money, RefundedMoney::Gift { .. });

        Ok(Self {
            awards: list_award_changes(tx, &project, rules, &refund)?,
            outdates_account: is_gift && final_account::find_closure(tx, refund.project)?.is_some(),
            refund,
        })
    }

    pub fn describe(&self, locale: &Locale) -> Vec<String> {
        let name_sum =
            |key: &str, sum: Fen| (sum > Fen::default()).then(|| locale.t1(key, "money", locale.format_money(&sum)));

        let mut sentences = Vec::from_iter(name_sum("bill-refund-from-village", self.refund.village_share()));
        for award in &self.awards {
            let [before, after] = [award.before, award.after].map(|sum| locale.format_money(&sum));
            sentences.push(locale.t2("bill-refund-award", "before", before, "money", after));
            sentences.extend(name_sum("bill-refund-award-back", award.overpaid));
        }
        sentences.extend(self.outdates_account.then(|| locale.t("bill-refund-outdates-account")));
        sentences
    }

    /// Call this once the refund is booked, so that the claim and its tasks say what the signers read.
    pub fn settle_awards(&self, uow: &mut UnitOfWork<'_, '_>, rules: &Rules) -> Result<()> {
        if !self.awards.is_empty() {
            recalculate_project_claims(uow, rules, self.refund.project)?;
        }
        Ok(())
    }
}

/// Tells a giver that money is booked as given back, because only the giver knows whether it came.
pub fn notify_giver(tx: &mut Tx<'_>, ctx: &RequestContext, giver: &Giver) -> Result<()> {
    let deed = ActionOnBehalfKind::GiftRefunded;
    match giver {
        Giver::Resident(resident) => notify_once_per_day(tx, ctx, *resident, deed, &ctx.path).map(drop),
        Giver::Household(household) => notify_household_phones(tx, ctx, *household, deed),
        _ => Ok(()),
    }
}

/// Tells every giver whom a paid bill refunds.
pub fn notify_givers_of_bill(tx: &mut Tx<'_>, ctx: &RequestContext, bill: &Bill) -> Result<()> {
    for line in bill.refunds.iter().filter(|_| bill.says.item == CashCategory::Gift) {
        let gift = tx.get(ContributionId::from(line.source))?;
        notify_giver(tx, ctx, &gift.giver)?;
    }
    Ok(())
}
