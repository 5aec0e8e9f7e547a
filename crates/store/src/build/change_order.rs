//! Orders that changed the budget of a published plan.

use super::project::budget;
use crate::kept::{Field, Kept, fixed};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::build::project::{Budget, ChangeOrder};
use civic::id::{ChangeOrderId, MatterId, ProjectId};

impl FromRow for ChangeOrder {
    const TABLE: &'static str = "change_order";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            project: row.get()?,
            matter: row.get()?,
            edition: row.get()?,
            reason: row.get()?,
            approved_by: row.get()?,
            approved_on: row.get()?,
            // Both editions stand in their own tables; [`whole`] puts them in.
            before: Budget::default(),
            after: Budget::default(),
            until_before: row.get()?,
            until_after: row.get()?,
            recorded_at: row.get()?,
        })
    }
}

impl Kept for ChangeOrder {
    type Id = ChangeOrderId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("project_id", |one| one.project.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("edition", |one| one.edition.into()),
        fixed("reason", |one| one.reason.as_str().into()),
        fixed("approved_by", |one| one.approved_by.as_str().into()),
        fixed("approved_on", |one| one.approved_on.into()),
        fixed("until_before_on", |one| one.until_before.into()),
        fixed("until_after_on", |one| one.until_after.into()),
        fixed("recorded_at", |one| one.recorded_at.into()),
    ];

    fn whole(self, tx: &mut Tx<'_>) -> Result<Self> {
        whole(tx, self)
    }
}

fn whole(tx: &mut Tx<'_>, read: ChangeOrder) -> Result<ChangeOrder> {
    let before = budget(tx, read.project, read.edition - 1)?;
    let after = budget(tx, read.project, read.edition)?;
    Ok(ChangeOrder { before, after, ..read })
}

/// The orders of a project in their order, each with the budget before and after it.
pub fn of_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<ChangeOrder>> {
    let read: Vec<ChangeOrder> = tx.all(
        sql!(
            ChangeOrder,
            "SELECT {} FROM change_order WHERE county_id = $1 AND project_id = $2 ORDER BY edition LIMIT 50"
        ),
        args![project],
    )?;
    read.into_iter().map(|one| whole(tx, one)).collect()
}

/// The orders of every project of a matter and of those merged into it, without their budgets: for its chain.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<ChangeOrder>> {
    tx.all(
        sql!(
            ChangeOrder,
            "SELECT {o} FROM change_order o JOIN matter m ON m.county_id = o.county_id AND m.id = o.matter_id
             WHERE o.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) ORDER BY o.id LIMIT 200"
        ),
        args![matter],
    )
}
