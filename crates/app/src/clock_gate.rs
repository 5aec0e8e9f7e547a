//! The gate before all work that the date triggers and nobody can undo: counting, cancelling, erasing and signing days.
//!
//! After a jump of the clock, that work waits until the operator or a witness's time confirms the date.

use crate::{App, Error, Result};
use civic::operating::{OperatedPart, OperatingFault, is_clock_jump};
use civic::time::Day;
use store::entity::deadlines;
use store::people::county::County;
use store::{UnauditedWriteReason, UnitOfWork, operating};

/// Today without the days that a demo has skipped on purpose.
pub fn read_machine_day(app: &App, county: &County) -> Day {
    let skipped = app.setup().passage.as_ref().map_or(0, |passage| passage.days());
    App::county_time_zone(county).local_day_of(app.now().plus_seconds(-86_400 * i64::from(skipped)))
}

/// Returns whether the work may run. It notes today as trusted, or else gives the county a task.
pub fn pass_clock_gate(app: &App, county: &County, is_witnessed: bool) -> Result<bool> {
    let today = read_machine_day(app, county);

    app.db().write_blocking(county.id, move |tx| {
        let jumped_from =
            operating::find_trusted_day(tx)?.filter(|trusted| !is_witnessed && is_clock_jump(*trusted, today));
        match jumped_from {
            None => operating::trust_day(tx, today)?,
            Some(trusted) => {
                let problem = format!("{trusted} → {today}");
                tracing::error!(
                    problem,
                    "the clock has jumped, so nothing is counted, erased or signed; see `wugong doctor`"
                );
                operating::record_fault(
                    tx,
                    &OperatingFault { part: OperatedPart::Clock, template: String::new(), problem, since: today },
                )?;
            }
        }

        Ok(tx.commit_unaudited(UnauditedWriteReason::Job, jumped_from.is_none()))
    })
}

/// Sets anew the deadlines that were reckoned while the clock ran ahead, and returns how many things it changed. Call
/// it only on a day that has passed the gate.
pub fn reset_misdated_deadlines(app: &App, county: &County) -> Result<usize> {
    let now = app.now();
    let misdated = app.db().read_blocking(county.id, move |tx| deadlines::list_misdated_entities(tx, now))?;

    let mut changed = 0;
    for entity in misdated {
        let zone = App::county_time_zone(county);
        let write = move |uow: &mut UnitOfWork<'_, '_>| {
            // An error takes the write back, which must not end without an entry.
            if deadlines::reset_deadlines(uow, &entity, &zone)? { Ok(()) } else { Err(Error::NotFound) }
        };
        match app.write_as_system(county, write) {
            Ok(()) => changed += 1,
            Err(Error::NotFound) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(changed)
}
