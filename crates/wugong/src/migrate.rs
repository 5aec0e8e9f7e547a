//! `wugong migrate`: brings the schema up to date, and encrypts what an older release stored in clear.

use crate::messages::FileTransport;
use crate::progress::run_with_progress_spinner;
use anyhow::{Context, Result};
use installation::output::say;
use installation::sentence;
use installation::settings::Settings;
use installation::{CommandFailure, check_secret_fits, read_secret};
use std::io::Write;
use store::Db;

/// Checks the secret first: a failure after the schema has changed would leave a database that neither program serves.
pub(crate) fn apply_migrations(settings: &Settings, db: &Db, secret: Option<[u8; 32]>) -> Result<usize> {
    if (1..store::migrate::migration_count()).contains(&store::migrate::list_pending(db)?.len()) {
        check_secret_fits(settings, secret).with_context(|| sentence!("command-unchanged"))?;

        // Releases up to schema 0492 wrote telephone numbers and slip codes into this file.
        let messages = settings.data.join(FileTransport::MESSAGES_FILE_NAME);
        if messages.exists() {
            std::fs::remove_file(&messages).with_context(|| messages.display().to_string())?;
        }
    }
    Ok(store::migrate::migrate(db, secret, installation::now())?)
}

/// Nothing in a database without encryption tells the right secret from a wrong one, and the first one binds it for good.
/// So with two candidates, encrypting is left to the first server.
fn choose_first_secret(settings: &Settings, has_pending: bool) -> Option<[u8; 32]> {
    let (named, usual) = (settings.secret_file.display(), settings.data.join("secret"));
    let (secret, note) = match (read_secret(&settings.secret_file), read_secret(&usual)) {
        (Some(one), Some(other)) if one != other => {
            (None, sentence!("command-two-secrets", named, usual = usual.display()))
        }
        (Some(one), _) => (Some(one), sentence!("command-keep-secret", named)),
        (None, _) if has_pending => (None, sentence!("command-lost-secret", named)),
        (None, _) => return None,
    };
    let _ = writeln!(std::io::stderr(), "{note}");
    secret
}

pub(crate) fn migrate_database(settings: &Settings) -> Result<(), CommandFailure> {
    // Scripts prepare a new database with `migrate`. Without a name it is more likely a shell in the wrong folder.
    let named = settings.has_explicit_database();
    let db =
        if named { installation::open_database(settings)? } else { installation::open_existing_database(settings)? };
    let pending = store::migrate::list_pending(&db)?.len();
    let has_counties = pending < store::migrate::migration_count()
        && !db.run_on_shared_tables_blocking(false, store::people::county::list_ids)?.is_empty();
    let is_node_away = has_counties && installation::has_unreachable_county(&db)?;
    let is_in_clear = has_counties && check_secret_fits(settings, None).is_ok();
    let secret = match (is_in_clear, is_node_away) {
        // The absent counties may be encrypted under another secret, so none may bind the rest.
        (true, true) => None,
        (true, false) => choose_first_secret(settings, pending > 0),
        (false, _) => read_secret(&settings.secret_file),
    };
    let applied = run_with_progress_spinner(&sentence!("command-migrating").to_string(), || {
        apply_migrations(settings, &db, secret)
    })?;
    if secret.is_some() {
        run_with_progress_spinner(&sentence!("command-encrypting").to_string(), || {
            installation::encrypt_older_rows(&db)
        })
        .map_err(|error| installation::explain_secret_error(error, &settings.secret_file))?;
    } else if has_counties && (is_node_away || !is_in_clear) && read_secret(&settings.secret_file).is_none() {
        let cause = installation::describe_unusable_secret(&settings.secret_file);
        let _ = writeln!(std::io::stderr(), "{}", sentence!("command-note-secret", cause));
    }
    if is_node_away {
        let _ = writeln!(std::io::stderr(), "{}", sentence!("command-note-node"));
    }
    run_with_progress_spinner(&sentence!("command-analysing").to_string(), || store::refresh_planner_statistics(&db));
    say(&match (applied, pending) {
        (0, 0) => sentence!("command-migrated-none").to_line(),
        (0 | 1, _) => sentence!("command-migrated-one").to_line(),
        _ => sentence!("command-migrated", applied).to_line(),
    })?;
    if !named {
        installation::list_counties_or_fail_if_none(&db)?;
    } else if !has_counties {
        let _ = writeln!(
            std::io::stderr(),
            "{}",
            sentence!("command-note", note = installation::describe_missing_county())
        );
    }
    Ok(())
}
