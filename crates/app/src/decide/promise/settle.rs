//! Settles a matter's other promises when somebody confirms its result, on whichever road.

use crate::Result;
use civic::decide::promise::Promise;
use civic::id::{MatterId, PromiseId};
use civic::record::AuditVerb;
use civic::time::Day;
use store::decide::promise;
use store::lifecycle::matter;
use store::{Tx, UnitOfWork};

pub fn list_promises_to_settle(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Promise>> {
    let living = matter::get_following_merge(tx, matter)?;

    Ok(promise::list_by_matter(tx, living.id)?.into_iter().filter(Promise::can_be_settled_by_result).collect())
}

/// Passes over a ticked promise that belongs to another matter, or that changed since the form was shown.
pub fn settle_promises(
    uow: &mut UnitOfWork<'_, '_>,
    matter: MatterId,
    ticked: &[PromiseId],
    worked_on: Day,
) -> Result<()> {
    if ticked.is_empty() {
        return Ok(());
    }

    for open in list_promises_to_settle(uow.tx, matter)?.iter().filter(|open| ticked.contains(&open.id)) {
        open.settle_by_result(worked_on).map(|kept| uow.update(&kept, AuditVerb::End)).transpose()?;
    }
    Ok(())
}
