//! Stores change orders, which change the budget of a published plan.

use super::project::load_budgets_by_edition;
use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter_parts::{load_if, matter_sql};
use crate::{Result, Tx, args, sql};
use civic::build::project::{Budget, ChangeOrder};
use civic::id::{ChangeOrderId, MatterId, ProjectId};
use std::collections::BTreeMap;

entity_table! {
    ChangeOrder in "change_order", |row, one| {
        id: fixed,
        project: fixed "project_id",
        matter: fixed "matter_id",
        edition: fixed,
        reason: fixed,
        approved_by: fixed,
        approved_on: fixed,
        // The old and new budgets are stored in separate tables; `attach_budgets` fills them in.
        before: {} => Budget::default(),
        after: {} => Budget::default(),
        until_before: fixed "until_before_on",
        until_after: fixed "until_after_on",
        recorded_at: fixed,
    }
}

impl Entity for ChangeOrder {
    type Id = ChangeOrderId;

    fn load_children(self, tx: &mut Tx<'_>) -> Result<Self> {
        Ok(attach_budgets(&load_budgets_by_edition(tx, self.project)?, self))
    }
}

fn attach_budgets(budgets: &BTreeMap<i64, Budget>, order: ChangeOrder) -> ChangeOrder {
    let [before, after] =
        [order.edition - 1, order.edition].map(|edition| budgets.get(&edition).cloned().unwrap_or_default());
    ChangeOrder { before, after, ..order }
}

/// Lists a project's change orders by edition, each with the budget before and after it.
pub fn list_by_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<ChangeOrder>> {
    let read: Vec<ChangeOrder> = tx.fetch_all(
        sql!(
            ChangeOrder,
            "SELECT {} FROM change_order WHERE county_id = $1 AND project_id = $2 ORDER BY edition LIMIT 50"
        ),
        args![project],
    )?;
    let budgets = load_if(!read.is_empty(), || load_budgets_by_edition(tx, project))?;
    Ok(read.into_iter().map(|one| attach_budgets(&budgets, one)).collect())
}

/// Lists the change orders of a matter and of the matters merged into it, without their budgets, for the timeline.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<ChangeOrder>> {
    tx.fetch_by_matter(
        matter_sql!(
            ChangeOrder,
            "SELECT {} FROM change_order WHERE county_id = $1 AND matter_id = $2 ORDER BY id LIMIT 200"
        ),
        matter,
        |has| has.projects,
    )
}
