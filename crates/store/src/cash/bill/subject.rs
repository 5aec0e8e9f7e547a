//! Loads the small jobs and work orders that bills pay for.

use crate::{Result, Tx};
use civic::cash::bill::{BillSubjectKind, NewBillContext};
use uuid::Uuid;

/// Extends `base` with the data needed to write a bill for a small job or work order; `Error::Missing` unless that is
/// in the same village as `base`.
pub(super) fn load_job_or_work_order_context(
    tx: &mut Tx<'_>,
    subject: BillSubjectKind,
    id: Uuid,
    base: NewBillContext,
) -> Result<NewBillContext> {
    match subject {
        BillSubjectKind::Distribution | BillSubjectKind::Refund | BillSubjectKind::GiftReturn => {
            Err(crate::Error::Missing)
        }
        BillSubjectKind::Job => crate::build::doorstep::load_bill_context(tx, id.into(), base),
        BillSubjectKind::WorkOrder => crate::manage::work_order::load_bill_context(tx, id.into(), base),
    }
}
