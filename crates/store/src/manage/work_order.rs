//! Work orders of facilities.

use crate::entity::{Entity, entity_table};
use crate::wait::LoadWaitContext;
use crate::{Result, RowWithExtraColumn, Tx, args, sql};
use civic::cash::bill::{Bill, NewBillContext};
use civic::cash::movement::CashCategory;
use civic::id::{FacilityId, WorkOrderId};
use civic::manage::work_order::{WorkOrder, WorkOrderStep};
use civic::money::Fen;
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::time::Day;
use civic::title::Title;
use civic::wait::PendingTaskParent;

entity_table! {
    WorkOrder in "work_order", |row, one| {
        id: fixed,
        facility: fixed "facility_id",
        matter: fixed "matter_id",
        place: fixed "place_id",
        fault: fixed "inspection_id",
        what: fixed,
        doer: fixed,
        ordered_on: fixed,
        due_on: fixed,
        state: mutable as token,
        ended_on: mutable,
        cost: mutable "cost_fen",
        result: mutable,
        version: fixed,
    }
}

impl Entity for WorkOrder {
    type Id = WorkOrderId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut crate::UnitOfWork<'_, '_>, verb: AuditVerb) -> Result<()> {
        let Some(id) = self.fault.filter(|_| verb == AuditVerb::Cancel) else { return Ok(()) };
        let fault = uow.get(id)?;

        uow.follow(&fault, |fault| fault.withdraw_answer(&self.what)).map(drop)
    }
}

impl LoadWaitContext<WorkOrder> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &WorkOrder) -> Result<Self> {
        tx.fetch_one(
            sql!(
                "SELECT f.place_id, f.name, CAST(NULL AS TEXT), f.state <> 'removed' AND NOT EXISTS
                     (SELECT 1 FROM inspection i WHERE i.county_id = $1 AND i.id = $3 AND i.state IN ('open', 'answered'))
                 FROM facility f WHERE f.county_id = $1 AND f.id = $2"
            ),
            args![one.facility, one.fault],
        )
    }
}

/// Recomputes the pending tasks of a facility's open orders.
pub(super) fn refresh_pending_tasks(tx: &mut Tx<'_>, facility: FacilityId) -> Result<()> {
    let ids =
        sql!("SELECT id FROM work_order WHERE county_id = $1 AND facility_id = $2 AND ended_on IS NULL LIMIT 100");
    crate::wait::refresh_child_pending_tasks::<WorkOrder>(tx, ids, facility)
}

/// The open orders of a facility, oldest first.
pub fn list_open(tx: &mut Tx<'_>, facility: FacilityId) -> Result<Vec<WorkOrder>> {
    tx.fetch_all(
        sql!(WorkOrder, "SELECT {} FROM work_order WHERE county_id = $1 AND facility_id = $2 AND ended_on IS NULL ORDER BY id LIMIT 100"),
        args![facility],
    )
}

/// Lists the work orders that ended between `from` and `until`, newest first, each with whether its fault was reopened
/// because the reporter said it was not fixed.
pub fn list_ended(
    tx: &mut Tx<'_>,
    facility: FacilityId,
    (from, until): (Day, Day),
    rows_max: u32,
) -> Result<Vec<RowWithExtraColumn<WorkOrder, bool>>> {
    tx.fetch_all(
        sql!(
            WorkOrder,
            "SELECT {o}, o.state = 'done' AND EXISTS (SELECT 1 FROM inspection i WHERE i.county_id = $1 AND i.id = o.inspection_id
                 AND i.settled_on IS NULL)
             FROM work_order o WHERE o.county_id = $1 AND o.facility_id = $2 AND o.ended_on >= $3 AND o.ended_on <= $4
             ORDER BY o.ended_on DESC, o.id DESC LIMIT $5"
        ),
        args![facility, from, until, rows_max],
    )
}

/// Sums the cost of the jobs done from `from` to `until`.
pub fn sum_cost(tx: &mut Tx<'_>, facility: FacilityId, (from, until): (Day, Day)) -> Result<Fen> {
    let sum = sql!(
        "SELECT COALESCE(CAST(SUM(cost_fen) AS BIGINT), 0) FROM work_order
         WHERE county_id = $1 AND facility_id = $2 AND ended_on >= $3 AND ended_on <= $4"
    );
    tx.fetch_number(sum, args![facility, from, until]).map(Fen::new)
}

/// Extends `base` with the data needed to write a bill for a work order. `Error::Missing` unless the facility's money
/// is in the cash book of `base`.
pub(crate) fn load_bill_context(tx: &mut Tx<'_>, id: WorkOrderId, base: NewBillContext) -> Result<NewBillContext> {
    let one = tx.get(id)?;
    let facility = tx.get(one.facility)?;
    let book = tx.get(base.cashbook)?;
    if !crate::cash::cashbook::serves(tx, &book, &facility)? {
        return Err(crate::Error::Missing);
    }
    let bills = crate::cash::bill::list_by_job_or_work_order(tx, id.uuid())?;
    Ok(NewBillContext {
        open: one.allows(WorkOrderStep::Bill),
        left: Some(one.unbilled_cost(bills.iter().map(Bill::paid_or_requested_amount))),
        title: Some(Title::without_ground(one.what)),
        facility: Some(one.facility),
        item: Some(CashCategory::Upkeep),
        ..base
    })
}
