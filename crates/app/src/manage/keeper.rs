//! Carries out a hand-over of a facility that was arranged for a later day.

use crate::{App, Result};
use store::manage::keeper;
use store::people::county::County;

/// Returns how many facilities got their new keeper's name.
pub fn name_new_keepers(app: &App, county: &County) -> Result<usize> {
    let today = App::county_time_zone(county).local_day_of(app.now());
    let facilities = app.db().read_blocking(county.id, move |tx| keeper::list_handed_over(tx, today))?;

    let mut renamed = 0;
    for id in facilities {
        renamed += usize::from(app.try_periodic_job_step(county, move |uow| Ok(keeper::update_keeper_name(uow, id)?))?);
    }
    Ok(renamed)
}
