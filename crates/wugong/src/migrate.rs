//! `wugong migrate`: brings the schema up to date, and encrypts what an older release stored in clear.

use crate::progress::run_with_progress_spinner;
use anyhow::{Context, Result, ensure};
use installation::output::say;
use installation::settings::Settings;
use installation::{CommandFailure, check_secret_fits, read_secret};
use std::io::Write;

/// Nothing in a database without encryption tells the right secret from a wrong one, and the first one binds it for good.
fn check_secret_is_unambiguous(settings: &Settings, named: Option<[u8; 32]>) -> Result<()> {
    let usual = settings.data.join("secret");
    ensure!(
        read_secret(&usual).zip(named).is_none_or(|(usual, named)| usual == named),
        "{} and {} hold different secrets, so nothing was changed. Move the one away that the servers do not use",
        settings.secret_file.display(),
        usual.display()
    );
    Ok(())
}

pub(crate) fn migrate_database(settings: &Settings) -> Result<(), CommandFailure> {
    // Scripts prepare a new database with `migrate`. Without a name it is more likely a shell in the wrong folder.
    let named = settings.has_explicit_database();
    let db =
        if named { installation::open_database(settings)? } else { installation::open_existing_database(settings)? };
    let (pending, secret) = (store::migrate::list_pending(&db)?.len(), read_secret(&settings.secret_file));
    let has_counties = pending < store::migrate::migration_count()
        && !db.run_on_shared_tables_blocking(false, store::people::county::list_ids)?.is_empty();
    let is_in_clear = has_counties && check_secret_fits(settings, None).is_ok();
    if is_in_clear {
        check_secret_is_unambiguous(settings, secret)?;
    } else if has_counties && pending > 0 {
        // A failure after the schema has changed would leave a database that neither program serves.
        check_secret_fits(settings, secret).context("nothing was changed")?;
    }
    let applied =
        run_with_progress_spinner("Applying migrations", || store::migrate::migrate(&db, secret, installation::now()))?;
    if is_in_clear && (pending > 0 || secret.is_some()) {
        let note = match secret {
            Some(_) => "keep it, because no server starts without it",
            None => "it is missing: put it back, or the first server makes a new one",
        };
        let _ = writeln!(
            std::io::stderr(),
            "Private columns depend on the secret {}; {note}.",
            settings.secret_file.display()
        );
    }
    if settings.secret_file.exists() {
        run_with_progress_spinner("Encrypting private columns", || installation::encrypt_older_rows(&db))?;
    }
    run_with_progress_spinner("Updating the database's statistics", || store::refresh_planner_statistics(&db));
    say(&match (applied, pending) {
        (0, 0) => "The database was up to date already.\n".to_owned(),
        (0 | 1, _) => "The database was brought up to date (1 step).\n".to_owned(),
        _ => format!("The database was brought up to date ({applied} steps).\n"),
    })?;
    if !named {
        installation::list_counties_or_fail_if_none(&db)?;
    } else if !has_counties {
        let _ = writeln!(std::io::stderr(), "Note: {}", installation::NO_COUNTY_MESSAGE);
    }
    Ok(())
}
