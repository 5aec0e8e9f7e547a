//! `wugong record attic`: archives old audit log entries in one run, which the background worker otherwise does in many
//! small batches.

use crate::cli::one_or_all;
use crate::{custody, serve};
use installation::CommandFailure;
use installation::output::say;
use installation::settings::Settings;
use store::custody::CountyHostingState;

/// Archives the audit log entries that are old enough, in the named county or in all, and prints the counts. Skips
/// counties that accept no writes.
pub(crate) fn archive_old_audit_log_entries(settings: &Settings, named: Option<&str>) -> Result<(), CommandFailure> {
    let db = serve::open_database_with_current_schema(settings, false)?;
    for county in one_or_all(&db, named)? {
        let name = &county.name;
        if custody::read_county_hosting_state(&db, county.id)? != CountyHostingState::Open {
            say(&format!("{name} is paused, has moved or has closed, so nothing went to its attic.\n"))?;
            continue;
        }
        let moved = store::attic::archive_all_due(&db, county.id, installation::now())?;
        say(&format!("{name}: {} entries and {} closed matters went to the attic.\n", moved.entries, moved.matters))?;
    }
    if db.engine() == store::Engine::Postgres {
        return Ok(());
    }
    // Rewriting the file takes minutes, in which no server could write.
    let Some(_lock) = store::migrate::ServerOrMigrationLock::try_exclusive(&db) else {
        return say(
            "A server is running, so the file keeps its size. Run this again while it is stopped to give free space back.\n",
        );
    };
    say(&match crate::progress::run_with_progress_spinner("Giving free space back", || db.vacuum_sqlite_file()) {
        Ok(()) => "The file's free space is given back.\n".to_owned(),
        Err(error) => format!("The file keeps its size: {error}. Shrinking it needs room for two copies.\n"),
    })
}
