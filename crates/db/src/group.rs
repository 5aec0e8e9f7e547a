//! Group commit: runs several write units in one transaction, so that a refused unit does not affect the others.
//!
//! A savepoint costs a copy of each changed page on SQLite and two round trips on PostgreSQL. Most refusals come before
//! the first write and need no savepoint. So a group starts without savepoints, and restarts with them if a unit is
//! refused after writing.

use super::QueuedUnitOfWork;
use std::collections::VecDeque;

/// Maximum number of write units in one transaction. With more, the first units would wait too long for their result.
pub(super) const WRITES_PER_TRANSACTION_MAX: usize = 64;
/// A unit of work that ran more statements than this is too costly to rerun, so the units after it get savepoints.
const RERUN_STATEMENTS_MAX: u64 = 1000;

/// The outcome of running one unit of work once.
pub(super) struct UnitOfWorkOutcome {
    /// Whether the unit's writes should be committed.
    pub keep: bool,
    /// Whether the unit may have changed the transaction.
    pub changed: bool,
    pub statements: u64,
}

/// An open write transaction of one engine.
pub(super) trait OpenTransaction {
    /// The error returned when the transaction cannot continue.
    type Lost;
    /// The SQL statement that begins the write transaction.
    const BEGIN: &'static str;
    /// Whether the group should use savepoints from its start.
    fn expects_refusal(&self) -> bool {
        false
    }
    /// Runs a statement that controls the transaction.
    fn step(&mut self, sql: &str) -> Result<(), Self::Lost>;
    fn run(&mut self, unit: &mut QueuedUnitOfWork) -> Result<UnitOfWorkOutcome, Self::Lost>;
}

/// Runs the units of `group`, plus those that `more` yields meanwhile. Returns whether there is anything to commit. A
/// successful unit runs at most twice, and a refused one is not repeated.
pub(super) fn run_write_batch<O: OpenTransaction>(
    open: &mut O,
    group: &mut Vec<QueuedUnitOfWork>,
    more: &mut dyn FnMut() -> Option<QueuedUnitOfWork>,
) -> Result<bool, O::Lost> {
    // Indices into the group: the next new unit, the units whose writes are in effect, and the units whose writes were
    // rolled back.
    let (mut next, mut kept, mut again) = (0, VecDeque::new(), VecDeque::new());
    let mut careful = open.expects_refusal();
    loop {
        let at = again.pop_front().unwrap_or(next);
        next = next.max(at + 1);
        if at == group.len() && at < WRITES_PER_TRANSACTION_MAX {
            group.extend(more());
        }
        let Some(unit) = group.get_mut(at) else { return Ok(!kept.is_empty()) };
        let saved = careful && !kept.is_empty();
        if saved {
            open.step("SAVEPOINT unit")?;
        }
        let ran = open.run(unit)?;
        let spoilt = ran.changed && !ran.keep;
        if saved {
            if spoilt {
                open.step("ROLLBACK TO unit")?;
            }
            open.step("RELEASE unit")?;
        } else if spoilt {
            open.step("ROLLBACK")?;
            open.step(O::BEGIN)?;
            careful |= !kept.is_empty();
            again.append(&mut kept);
        }
        kept.extend(ran.keep.then_some(at));
        careful |= ran.statements > RERUN_STATEMENTS_MAX;
    }
}
