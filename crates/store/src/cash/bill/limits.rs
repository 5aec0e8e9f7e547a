//! Loads what a bill's resolution and the county's thresholds leave for it.

use crate::build::{procedure, tender};
use crate::lifecycle::matter;
use crate::people::{place, second_party};
use crate::{Result, Tx, args, sql};
use civic::build::award::remaining_amount;
use civic::build::procedure::is_budget_committed;
use civic::build::project::ProjectState;
use civic::cash::Month;
use civic::cash::bill::{Bill, SpendingLimits, sum_approved_to, sum_reserved};
use civic::cash::purse::FundPurpose;
use civic::id::ProjectId;
use civic::money::{Fen, sum_amounts};
use civic::rules::Rules;
use civic::rules::thresholds::ProjectCostThresholds;
use civic::time::Day;

/// A matter's resolutions share one sum, as they do for its projects. `None` if nothing names or implies a sum.
pub(super) fn load_resolution_left(tx: &mut Tx<'_>, bill: &Bill) -> Result<Option<Fen>> {
    let Some(resolution) = bill.resolution.map(|id| crate::decide::resolution::get_for_citation(tx, id)).transpose()?
    else {
        return Ok(None);
    };
    let about = matter::get_following_merge(tx, resolution.matter)?.id;
    let rounds = crate::decide::competence::list_by_matter(tx, about)?;
    if rounds.last().is_some_and(|last| last.answers.affair == civic::rules::DecisionSubject::Distribution) {
        return Ok(Some(Fen::default()));
    }
    let steps = procedure::load_project_procedure(tx, about, None)?;
    let Some(most) = steps.limit.map(|limit| limit.most).or(resolution.sum) else { return Ok(None) };
    let billed: Vec<(Option<ProjectId>, Fen)> = tx.fetch_whole(
        sql!(
            "SELECT b.project_id, CAST(SUM(COALESCE(b.paid_fen, b.amount_fen)) AS BIGINT) FROM matter m CROSS JOIN resolution r CROSS JOIN bill b
             WHERE m.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) AND r.county_id = $1 AND r.matter_id = m.id
             AND b.county_id = $1 AND b.resolution_id = r.id AND b.id <> $3 AND b.approver IS NOT NULL AND b.state NOT IN ('withdrawn', 'returned')
             AND b.refunds = ''
             GROUP BY b.project_id LIMIT 10000"
        ),
        args![about, bill.id],
    )?;
    // Other projects keep their budgets. A budget from before the limits may lie above the sum, and stays payable.
    let others = steps
        .others
        .iter()
        .filter(|one| is_budget_committed(one) && one.state != ProjectState::Stopped && Some(one.id) != bill.project);
    let kept = others.map(|one| {
        remaining_amount(
            one.budget.total_money(),
            sum_amounts(billed.iter().filter(|(id, _)| *id == Some(one.id)).map(|(_, sum)| *sum)),
        )
    });
    Ok(Some(remaining_amount(
        most.max(steps.other_projects_budget_total()),
        sum_amounts(billed.iter().map(|(_, sum)| *sum).chain(kept)),
    )))
}

fn load_project_limits(tx: &mut Tx<'_>, bill: &Bill) -> Result<SpendingLimits> {
    let Some(id) = bill.project else { return Ok(SpendingLimits::default()) };
    let project = tx.get(id)?;
    let mut limits = SpendingLimits { is_interrupted: !project.ground.holds(), ..SpendingLimits::default() };
    let Some(tender) = tender::find_by_project(tx, id)? else { return Ok(limits) };

    let list_others = |tx: &mut Tx<'_>| {
        super::list_by_project(tx, id).map(|all| Vec::from_iter(all.into_iter().filter(|one| one.id != bill.id)))
    };
    let claims = tender.list_claims();
    match claims.iter().find(|claim| bill.pays_contractor(claim.contractor)) {
        Some(claim) if claim.ended_on.is_some() => {
            limits.left_of_settlement =
                Some(remaining_amount(claim.sum, sum_approved_to(claim.contractor, &list_others(tx)?)));
        }
        None if !claims.is_empty() => {
            let matter = matter::get_following_merge(tx, project.matter)?.id;
            let reserved = sum_reserved(&list_others(tx)?, &claims);
            limits.left_beside_contract = Some(
                procedure::load_project_procedure(tx, matter, Some(id))?.remaining_billable_amount(&project, reserved),
            );
            limits.is_interrupted |= tender.contract.is_none();
        }
        _ => {}
    }
    Ok(limits)
}

pub(super) fn load_spending_limits(tx: &mut Tx<'_>, rules: &Rules, bill: &Bill, today: Day) -> Result<SpendingLimits> {
    let path = place::ancestor_ids(tx, bill.place)?;
    let in_force = rules.rules_in_force_at(&path, today);
    let limits = SpendingLimits {
        resolution_left: load_resolution_left(tx, bill)?,
        thresholds: in_force.works_thresholds().map(|it| it.value),
        ..load_project_limits(tx, bill)?
    };
    let Some(thresholds) = limits.thresholds else { return Ok(limits) };
    if let Some(id) = bill.project {
        let approved =
            super::list_by_project(tx, id)?.into_iter().filter(|one| one.id != bill.id && one.approver.is_some());
        return Ok(SpendingLimits {
            related: sum_amounts(approved.map(|one| one.paid_or_requested_amount())),
            budget: tx.get(id)?.budget.total_money(),
            ..limits
        });
    }
    // Running costs recur, so they add up over the spending rule's shorter time. An invoice's date is typed, so the day of approval counts.
    let days = if bill.is_unplanned_works() {
        thresholds.together_days
    } else {
        in_force.spending_rule().map(|it| it.value).unwrap_or_default().together_days
    };
    let wage_month = bill.says.find_wage_month();
    let sums: Option<(Fen, Fen)> = tx.fetch_optional(
        sql!(
            "SELECT COALESCE(CAST(SUM(amount_fen) AS BIGINT), 0),
                 COALESCE(CAST(SUM(CASE WHEN item <> 'held_paid_out' AND (NOT personal OR payee_key = $5) THEN amount_fen END) AS BIGINT), 0)
             FROM bill WHERE county_id = $1 AND place_id = $2 AND approved_on >= $3 AND id <> $4
             AND project_id IS NULL AND state NOT IN ('withdrawn', 'returned')
             AND (payee_key = $5 OR purpose = $6 OR resolution_id = $7 OR subject_id = $8 OR facility_id = $9)
             AND dated_on >= COALESCE($10, dated_on) AND dated_on <= COALESCE($11, dated_on)"
        ),
        args![bill.place, today.plus_days(-i32::from(days)), bill.id, bill.says.payee_fingerprint(),
            bill.says.purpose.as_str(), bill.resolution, bill.subject.map(|(_, id)| id), bill.facility,
            wage_month.map(Month::first_day), wage_month.map(Month::last_day)],
    )?;
    let (related, related_purchases) = sums.unwrap_or_default();
    let is_land_compensation = bill.says.personal && tx.get(bill.says.purse)?.earmark == FundPurpose::Land;
    let village_works = find_village_works(tx, bill, &thresholds, today)?;
    Ok(SpendingLimits { related, related_purchases, is_land_compensation, village_works, ..limits })
}

fn find_village_works(tx: &mut Tx<'_>, bill: &Bill, rule: &ProjectCostThresholds, today: Day) -> Result<Option<Fen>> {
    if !bill.is_unplanned_works() {
        return Ok(None);
    }

    let approved: Vec<Bill> = tx.fetch_whole(
        sql!(
            Bill,
            "SELECT {} FROM bill WHERE county_id = $1 AND place_id = $2 AND approved_on >= $3 AND id <> $4
             AND project_id IS NULL AND state NOT IN ('withdrawn', 'returned') LIMIT 10000"
        ),
        args![bill.place, today.plus_days(-i32::from(rule.together_days)), bill.id],
    )?;

    match bill.find_works_past_threshold(&approved, rule) {
        Some(sum) if second_party::has_township(tx, bill.place, today)? => Ok(Some(sum)),
        _ => Ok(None),
    }
}
