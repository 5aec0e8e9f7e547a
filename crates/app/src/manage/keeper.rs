//! Names a facility's keeper for every page.

use crate::people::name_office;
use crate::{App, Locale, Result};
use civic::manage::facility::Facility;
use civic::time::Day;
use store::Tx;
use store::manage::keeper::{self, Keepers};
use store::people::county::County;
use uuid::Uuid;

pub fn format_keeper(keepers: &Keepers, facility: &Facility, today: Day, w: &Locale) -> String {
    keepers.find_name(facility, today).map_or_else(|| name_office(w), str::to_owned)
}

pub fn load_keeper_name(tx: &mut Tx<'_>, facility: &Facility, today: Day, w: &Locale) -> Result<String> {
    Ok(format_keeper(&Keepers::load(tx, [facility])?, facility, today, w))
}

/// Runs once after an upgrade. Blocking and idempotent.
pub fn upgrade_keepers(app: &App, county: &County) -> Result<()> {
    let mut next = Some(Uuid::nil());
    while let Some(after) = next {
        next = app.write_as_system(county, move |uow| Ok(keeper::upgrade_typed_keepers(uow, after)?))?;
    }
    Ok(())
}
