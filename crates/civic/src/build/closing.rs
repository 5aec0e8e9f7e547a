//! Rules for closing a project's books: late entries, and final accounts that later entries have made outdated
//! (docs/reference/projects.md).

use super::final_account::{ConfirmedProjectTotals, FinalAccount, FinalAccountState, IncomeLine, build_income_lines};
use super::project::Project;
use crate::refusals;
use crate::time::Day;

refusals! {
    #[derive(Copy)]
    pub enum ProjectClosingRefusal {
        /// The entry is dated after the project was accepted or abandoned.
        AfterEnd { day: Day } => Invalid("refusal-closing-after-end").field("day").values(day),
        /// The books are closed because a final account has been published.
        Posted => Conflict("refusal-closing-posted").field("day"),
        /// `n` entries await confirmation by a second person.
        Unconfirmed { n: i64 } => Conflict("refusal-closing-unconfirmed").values(n),
        /// `n` bills are neither paid nor withdrawn.
        Unpaid { n: i64 } => Conflict("refusal-closing-unpaid").values(n),
        /// The books changed after the final account was drafted.
        Overtaken => Conflict("refusal-closing-overtaken"),
        /// Stopped works still have a contract, or owe on one.
        ContractOpen => Conflict("refusal-closing-contract-open"),
        /// A levy of the project is still being collected.
        LevyOpen => Conflict("refusal-closing-levy-open"),
        /// Money is left in the levy's fund (purse), and no meeting has decided how to use it.
        LevyRest { money: crate::money::Fen } => Conflict("refusal-closing-levy-rest").values(money),
    }
}

/// Rejects an event dated after the project's last day. The day of data entry does not matter.
pub fn check_not_after_project_end(project: &Project, on: Option<Day>) -> Result<(), ProjectClosingRefusal> {
    match project.ended_on {
        Some(day) if on > Some(day) => Err(ProjectClosingRefusal::AfterEnd { day }),
        _ => Ok(()),
    }
}

/// Rejects new entries while a published final account is in effect. An upheld objection reopens the books.
pub fn check_no_final_account_published(accounts: &[FinalAccount]) -> Result<(), ProjectClosingRefusal> {
    if accounts.iter().any(|one| one.state == FinalAccountState::Checked) {
        Err(ProjectClosingRefusal::Posted)
    } else {
        Ok(())
    }
}

/// Lists why a final account does not match the books. It can be posted only if the list is empty.
pub fn list_final_account_mismatches(
    account: &FinalAccount,
    project: &Project,
    books: &ConfirmedProjectTotals,
    unconfirmed: i64,
) -> Vec<ProjectClosingRefusal> {
    let booked = |rows: &[IncomeLine]| {
        let rows = rows.iter().filter(|row| row.from_books);
        let figures = rows
            .map(|row| (row.kind, (row.amount.unwrap_or_default(), row.days.unwrap_or_default(), row.things.clone())));
        figures.filter(|(_, came)| *came != Default::default()).collect::<Vec<_>>()
    };
    let waiting = (unconfirmed > 0).then_some(ProjectClosingRefusal::Unconfirmed { n: unconfirmed });
    let overtaken = booked(&account.income) != booked(&build_income_lines(&project.budget, books))
        || books.cash.as_ref().is_some_and(|cash| {
            // Accounts from before schema 0458 leave out what is owed.
            ![cash.spent, crate::money::sum_amounts([cash.spent, cash.owed])].contains(&account.total_spent())
        });
    waiting.into_iter().chain(overtaken.then_some(ProjectClosingRefusal::Overtaken)).collect()
}
