//! Reads what an ended project has cost and what it still holds.

use super::{bill, cashbook, debt, levy, sums};
use crate::build::{claim, final_account, tender};
use crate::{Result, RowWithExtraColumn, Tx, args, sql, wait};
use civic::build::award::remaining_amount;
use civic::build::claim::confirmed_total;
use civic::build::closing::ProjectClosingRefusal;
use civic::build::contribution::{Contribution, ContributionContent};
use civic::build::final_account::{FinalAccount, FinalAccountState};
use civic::build::project::{Project, ProjectState, ProjectWaitContext};
use civic::cash::bill::Bill;
use civic::cash::movement::{CashCategory, CategoryGroup};
use civic::cash::purse::{FundKind, Purse};
use civic::cash::rest::{RestRefusal, RestShare, check_no_share_returned, check_whole_return, share_gifts};
use civic::id::{CashbookId, PlaceId, ProjectId};
use civic::money::{Fen, sum_amounts};
use std::collections::BTreeMap;
use uuid::Uuid;

/// The project's purses, each with its balance.
pub fn list_purses(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<RowWithExtraColumn<Purse, Fen>>> {
    tx.fetch_whole(
        sql!(
            Purse,
            "SELECT {u}, (SELECT COALESCE(CAST(SUM(c.change_fen) AS BIGINT), 0) FROM cash_cell c
                 WHERE c.county_id = $1 AND c.cashbook_id = u.cashbook_id AND c.purse_id = u.id)
             FROM purse u WHERE u.county_id = $1 AND u.subject = $2 ORDER BY u.id LIMIT 100"
        ),
        args![project],
    )
}

/// The confirmed gifts of money that went to the village's accounts.
fn list_gifts(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<(Uuid, Fen)>> {
    tx.fetch_whole(
        sql!(
            "SELECT id, amount_fen FROM contribution WHERE county_id = $1 AND project_id = $2
             AND kind = 'cash' AND state = 'confirmed' AND account_kind <> 'organisation' ORDER BY id LIMIT 100000"
        ),
        args![project],
    )
}

/// What each gift has got back of the project's rest.
pub fn sum_returned_by_gift(tx: &mut Tx<'_>, project: ProjectId) -> Result<BTreeMap<Uuid, Fen>> {
    let returned: Vec<(Uuid, Fen)> = tx.fetch_whole(
        sql!(
            "SELECT cause_id, CAST(SUM(amount_fen) AS BIGINT) FROM movement WHERE county_id = $1 AND project_id = $2
             AND cause = 'rest_returned' AND item = 'gift' GROUP BY cause_id LIMIT 100000"
        ),
        args![project],
    )?;
    Ok(returned.into_iter().collect())
}

/// A levy and an award go back on their own pages.
pub fn list_shares(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<RestShare>> {
    let mut shares = Vec::new();
    for RowWithExtraColumn(purse, amount) in list_purses(tx, project)? {
        match purse.earmark.kind() {
            _ if amount == Fen::default() => {}
            FundKind::Public => {
                shares.push(RestShare { source: purse.id.uuid(), purse: purse.id, item: CashCategory::Subsidy, amount })
            }
            FundKind::Gifts => {
                let gifts = list_gifts(tx, project)?;
                let returned = sum_returned_by_gift(tx, project)?;
                shares.extend(share_gifts(&sums::sum_by_project(tx, project)?, purse.id, &gifts, &returned));
            }
            _ => {}
        }
    }
    Ok(shares)
}

pub fn find_return_obstacle(tx: &mut Tx<'_>, project: &Project, gift: &Contribution) -> Result<Option<RestRefusal>> {
    if !matches!(gift.contributed, ContributionContent::Cash(_)) {
        return Ok(None);
    }

    let returned = sum_returned_by_gift(tx, project.id)?.remove(&gift.id.uuid()).unwrap_or_default();
    let obstacle = check_no_share_returned(returned).err();
    if obstacle.is_some() || project.state != ProjectState::Stopped {
        return Ok(obstacle);
    }
    Ok(check_whole_return(&sums::sum_by_project(tx, project.id)?).err())
}

/// The levy of stopped works must end and go back first, because its refund would outdate the account.
pub fn find_account_obstacle(tx: &mut Tx<'_>, project: &Project) -> Result<Option<ProjectClosingRefusal>> {
    Ok(if project.state == ProjectState::Stopped { levy::list_closing_blockers(tx, project.id)?.pop() } else { None })
}

/// Gifts and subsidies go back only after a checked account, and once all debts are paid.
pub fn check_account_stands(tx: &mut Tx<'_>, project: ProjectId) -> Result<std::result::Result<(), RestRefusal>> {
    let is_settled = final_account::find_closure(tx, project)?.is_some()
        && bill::count_unpaid(tx, project)? == 0
        && debt::sum_by_project(tx, project)? == Fen::default();

    Ok(if is_settled { Ok(()) } else { Err(RestRefusal::NoAccount) })
}

/// What offices have paid above the awards. Taking it back is their task.
fn sum_overpaid_awards(tx: &mut Tx<'_>, project: ProjectId) -> Result<Fen> {
    let mut overpaid = Vec::new();
    for claim in claim::list_by_project(tx, project)? {
        overpaid.push(remaining_amount(
            confirmed_total(&claim::list_payments(tx, claim.id)?),
            claim.settled_or_claimed_award(),
        ));
    }

    Ok(sum_amounts(overpaid))
}

/// Gifts that stopped works must return, but that the village's book has not taken in yet.
pub struct UnbookedRest {
    pub book: CashbookId,
    pub amount: Fen,
    /// What the checked account states.
    pub spent: Fen,
}

pub fn find_unbooked_rest(tx: &mut Tx<'_>, project: &Project) -> Result<Option<UnbookedRest>> {
    if project.state != ProjectState::Stopped || cashbook::find_serving(tx, project)?.is_some() {
        return Ok(None);
    }
    let Some(book) = super::follow::find_default_book(tx, project)? else { return Ok(None) };
    let accounts = final_account::list_by_project(tx, project.id)?;
    let Some(account) = accounts.iter().find(|one| one.state == FinalAccountState::Checked && one.givers.is_none())
    else {
        return Ok(None);
    };

    let amount = account
        .surplus_or_deficit()
        .min(sum_amounts(list_gifts(tx, project.id)?.into_iter().map(|(_, amount)| amount)));
    Ok((amount > Fen::default()).then(|| UnbookedRest { book: book.id, amount, spent: account.total_spent() }))
}

/// A new book, or a merger, lets the stopped works of a village return their gifts.
pub(crate) fn refresh_stopped_works(tx: &mut Tx<'_>, village: PlaceId) -> Result<()> {
    let stopped = sql!(
        "SELECT p.id FROM place l CROSS JOIN project p WHERE l.county_id = $1 AND l.village_id = $2
         AND p.county_id = $1 AND p.place_id = l.id AND p.state || '' = 'stopped' LIMIT 1000"
    );
    wait::refresh_child_pending_tasks::<Project>(tx, stopped, village)
}

pub(crate) fn load_wind_up(tx: &mut Tx<'_>, project: &Project) -> Result<ProjectWaitContext> {
    let (accounts, checked, has_money): (i64, i64, bool) = tx.fetch_one(sql!("SELECT COUNT(*), COUNT(CASE WHEN state = 'checked' THEN 1 END),
                 EXISTS (SELECT 1 FROM movement WHERE county_id = $1 AND project_id = $2)
                     OR EXISTS (SELECT 1 FROM contribution WHERE county_id = $1 AND project_id = $2 AND kind = 'cash' AND state = 'confirmed')
             FROM final_account WHERE county_id = $1 AND project_id = $2 AND state <> 'refused'"), args![project.id])?;

    // A refund's bill has its own task.
    let is_refunding = has_money && !bill::list_unpaid_refunds(tx, project.id.uuid())?.is_empty();
    if is_refunding {
        return Ok(ProjectWaitContext { taken_up: true, rest: Fen::default() });
    }

    if checked == 0 {
        // An unpaid bill has its own task, and no account passes before it.
        let has_bills = bill::count_unpaid(tx, project.id)? > 0;
        let obstacle = find_account_obstacle(tx, project)?;
        let is_levy_open = obstacle == Some(ProjectClosingRefusal::LevyOpen);
        let taken_up = accounts > 0 || (project.begun_on.is_none() && !has_money) || has_bills || is_levy_open;
        let rest = match obstacle {
            Some(ProjectClosingRefusal::LevyRest { money }) if !has_bills => money,
            _ => Fen::default(),
        };
        return Ok(ProjectWaitContext { taken_up, rest });
    }

    if let Some(unbooked) = find_unbooked_rest(tx, project)? {
        return Ok(ProjectWaitContext { taken_up: true, rest: unbooked.amount });
    }

    let held = sum_amounts(list_purses(tx, project.id)?.iter().map(|row| row.1));
    let may_go_back = held > Fen::default() && check_account_stands(tx, project.id)?.is_ok();
    let rest = if may_go_back { remaining_amount(held, sum_overpaid_awards(tx, project.id)?) } else { Fen::default() };

    Ok(ProjectWaitContext { taken_up: true, rest })
}

pub(crate) fn refresh_wind_up(tx: &mut Tx<'_>, project: &Project) -> Result<()> {
    if project.has_ended() { wait::replace_pending_tasks(tx, project) } else { Ok(()) }
}

pub(crate) fn refresh_wind_up_by_id(tx: &mut Tx<'_>, id: ProjectId) -> Result<()> {
    let project = crate::build::project::get_without_budget(tx, id)?;
    refresh_wind_up(tx, &project)
}

/// Sums payments, open bills and contract debts. A project without a cash book uses its checked final account.
pub(crate) fn find_cost_of_stopped(tx: &mut Tx<'_>, project: &Project) -> Result<Option<Fen>> {
    if cashbook::find_serving(tx, project)?.is_none() {
        let accounts = final_account::list_by_project(tx, project.id)?;
        return Ok(accounts.iter().find(|one| one.state == FinalAccountState::Checked).map(FinalAccount::total_spent));
    }

    let bills = bill::list_by_project(tx, project.id)?;
    let spent = sums::sum_by_project(tx, project.id)?.category_group_total(CategoryGroup::Spending);
    let billed =
        sum_amounts(bills.iter().filter(|one| one.paid.is_none()).map(Bill::paid_or_requested_amount).chain([spent]));
    let contracted =
        tender::find_by_project(tx, project.id)?.map(|one| civic::cash::bill::sum_reserved(&bills, &one.list_claims()));
    Ok(Some(billed.max(contracted.unwrap_or_default())))
}
