//! What a book owes to contractors. It follows from contracts and bills, and is never stored.

use super::bill;
use crate::build::tender;
use crate::{Result, Tx, args, sql};
use civic::build::award::remaining_amount;
use civic::build::procedure::tender::Tender;
use civic::build::project::ProjectState;
use civic::cash::bill::compute_owed_retention;
use civic::cash::cashbook::Cashbook;
use civic::id::ProjectId;
use civic::money::{Fen, sum_amounts};
use civic::time::Day;
use civic::title::{Title, Titled};

#[derive(Clone, Debug)]
pub struct ContractDebt {
    pub project: ProjectId,
    pub title: Title,
    pub contractor: String,
    pub amount: Fen,
    pub due: Day,
    pub is_retention: bool,
}

fn find_retention(tx: &mut Tx<'_>, one: &Tender) -> Result<Option<ContractDebt>> {
    let Some((contract, offer)) = one.contract.filter(|it| it.retention > Fen::default()).zip(one.chosen_offer())
    else {
        return Ok(None);
    };
    let project = tx.get(one.project)?;
    let Some(due) =
        project.ended_on.filter(|_| project.state == ProjectState::Accepted).map(|day| contract.retention_due_day(day))
    else {
        return Ok(None);
    };
    let amount = compute_owed_retention(&contract, &offer.bidder, due, &bill::list_by_project(tx, project.id)?);
    Ok((amount > Fen::default()).then(|| ContractDebt {
        project: project.id,
        title: project.to_title(),
        contractor: offer.bidder.clone(),
        amount,
        due,
        is_retention: true,
    }))
}

fn list_by_tender(tx: &mut Tx<'_>, one: &Tender) -> Result<Vec<ContractDebt>> {
    let mut debts = Vec::new();
    for claim in one.list_claims() {
        let Some(due) = claim.ended_on else { continue };
        let own =
            bill::list_by_project(tx, one.project)?.into_iter().filter(|bill| bill.pays_contractor(claim.contractor));
        let amount = remaining_amount(claim.sum, sum_amounts(own.filter_map(|bill| Some(bill.paid?.amount))));

        // Without a book the program never learns of a payment.
        let project = tx.get(one.project)?;
        if amount > Fen::default() && super::cashbook::find_serving(tx, &project)?.is_some() {
            debts.push(ContractDebt {
                project: project.id,
                title: project.to_title(),
                contractor: claim.contractor.to_owned(),
                amount,
                due,
                is_retention: false,
            });
        }
    }
    debts.extend(find_retention(tx, one)?);
    Ok(debts)
}

fn list_by_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<ContractDebt>> {
    tender::find_by_project(tx, project)?.map_or(Ok(Vec::new()), |one| list_by_tender(tx, &one))
}

pub fn sum_by_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<Fen> {
    Ok(sum_amounts(list_by_project(tx, project)?.iter().map(|one| one.amount)))
}

/// Each debt has its pending task, so settled contracts are not read.
pub fn list_by_book(tx: &mut Tx<'_>, book: &Cashbook) -> Result<Vec<ContractDebt>> {
    let projects: Vec<(ProjectId,)> = tx.fetch_all(
        sql!(
            "SELECT j.id FROM place p CROSS JOIN project j CROSS JOIN tender t
             WHERE p.county_id = $1 AND p.village_id = (SELECT o.village_id FROM place o WHERE o.county_id = $1 AND o.id = $2)
             AND j.county_id = $1 AND j.place_id = p.id
             AND t.county_id = $1 AND t.project_id = j.id AND EXISTS (SELECT 1 FROM wait w WHERE w.county_id = $1 AND w.noun_id = t.id)
             AND EXISTS (SELECT 1 FROM bill b WHERE b.county_id = $1 AND b.project_id = j.id AND b.cashbook_id = $3) ORDER BY j.id LIMIT 100"
        ),
        args![book.village, book.id],
    )?;
    Ok(projects.into_iter().map(|(id,)| list_by_project(tx, id)).collect::<Result<Vec<_>>>()?.concat())
}

impl crate::wait::LoadWaitContext<Tender> for Option<(Fen, Day)> {
    fn load(tx: &mut Tx<'_>, one: &Tender) -> Result<Self> {
        Ok(list_by_tender(tx, one)?.first().map(|debt| (debt.amount, debt.due)))
    }
}
