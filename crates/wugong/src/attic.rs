//! `wugong record attic`: moves at once what the worker would move in many small batches.

use crate::cli::{one_or_all, say};
use crate::settings::Settings;
use crate::{Failure, custody, installation, serve};
use store::custody::State;

/// Moves what is due in the named county or in all, and prints the counts of each. It passes over a county that takes no writes.
pub(crate) fn run(settings: &Settings, named: Option<&str>) -> Result<(), Failure> {
    let db = serve::ready(settings, false)?;
    for county in one_or_all(&db, named)? {
        let name = &county.name;
        if custody::state(&db, county.id)? != State::Open {
            say(&format!("{name} is paused, has moved or has closed, so nothing went to its attic.\n"))?;
            continue;
        }
        let moved = store::attic::all(&db, county.id, installation::now())?;
        say(&format!("{name}: {} entries and {} closed matters went to the attic.\n", moved.entries, moved.matters))?;
    }
    Ok(())
}
