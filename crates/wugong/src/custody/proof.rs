//! Checks that an archive holds all data of a county that has moved or closed. `wugong county forget` deletes nothing
//! without such an archive.

use super::{changes, import};
use crate::archive::BackupReader;
use crate::{backup, restore};
use anyhow::anyhow;
use installation::CommandFailure;
use installation::settings::Settings;
use std::io::ErrorKind;
use std::path::Path;
use store::Db;
use store::custody::CountyHostingStatus;
use store::files::FileStore;
use store::people::county::County;

/// Fails unless the archive proves that the county's data is preserved.
pub(super) fn check_archive_complete(
    settings: &Settings,
    db: &Db,
    county: &County,
    custody: &CountyHostingStatus,
    archive: &Path,
) -> Result<(), CommandFailure> {
    let refused = |why: String| -> Result<(), CommandFailure> {
        let remedy = "Name the archive of the move or the closing, or write a new one with `wugong county backup` and hand that over";
        Err(CommandFailure::from_usage_error(anyhow!("{} {why}. {remedy}", archive.display())))
    };
    if crate::nights::is_incremental_backup_index(archive)? {
        return refused("is a night, and a prune will delete it".to_owned());
    }
    let mut reader = import::open_archive(settings, archive)?;
    crate::progress::run_with_progress_spinner("Checking the archive", || reader.verify_parts())
        .map_err(CommandFailure::invalid_backup)?;
    let manifest = reader.manifest;
    let stopped = match changes::find_time_writes_stopped(settings, custody)? {
        Some(stopped) => stopped,
        None => {
            // The log has no line for the move, so only an archive made from now on is known to be recent enough.
            let now = installation::now().millis();
            changes::log_county_moved_or_closed(settings, db, county.id, Some(now))?;
            now
        }
    };
    // Check the archive's time too. Comparing audit log hashes is not enough, because a secret ballot creates no audit
    // log entry.
    if manifest.made_at < stopped {
        return refused(format!("was made before the writes of {} are known to have stopped", county.name));
    }
    let head = db.read_blocking(county.id, store::record::export::find_chain_head)?;
    if !restore::audit_log_head_matches_manifest(&manifest, &county.id.to_string(), head) {
        return refused(format!("does not hold {} up to its last seal", county.name));
    }
    let folder = FileStore::from_path(&settings.data.join("files"));
    // `ErrorKind::Other` means a damaged file, which no archive would include. A file that this user may not read can
    // still be intact.
    let is_here = |digest: &[u8; 32]| {
        !folder.read(digest).is_err_and(|error| matches!(error.kind(), ErrorKind::NotFound | ErrorKind::Other))
    };
    match manifest.missing.iter().filter_map(|name| backup::parse_digest(name)).filter(is_here).count() {
        0 => Ok(()),
        files => refused(format!("lacks {files} files that are here, and their only copies would be deleted")),
    }
}

/// The files that the archive `target` lacks. `None` unless it is this county's own archive, was made after the
/// county's writes stopped, and lacks some.
pub(super) fn find_missing_files(
    settings: &Settings,
    target: &Path,
    county: &County,
    stopped: i64,
) -> Option<Vec<String>> {
    if !target.symlink_metadata().ok()?.is_file() {
        return None;
    }
    let manifest =
        BackupReader::open_with_key(target, crate::backup_key::BackupKey::load(settings).ok()?.as_ref()).ok()?.manifest;
    let own = matches!(manifest.counties.as_slice(), [only] if only.id == county.id.to_string());
    (own && manifest.made_at >= stopped && !manifest.missing.is_empty()).then_some(manifest.missing)
}
