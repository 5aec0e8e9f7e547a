//! Whether an archive holds all that a county left here. `forget` deletes nothing without one.

use super::{arrive, changes};
use crate::archive::Reader;
use crate::settings::Settings;
use crate::{Failure, backup, installation, restore};
use anyhow::anyhow;
use std::io::ErrorKind;
use std::path::Path;
use store::Db;
use store::custody::Custody;
use store::files::Folder;
use store::people::county::County;

/// Refuses an archive that does not prove that the county's data is kept.
pub(super) fn check(
    settings: &Settings,
    db: &Db,
    county: &County,
    custody: &Custody,
    archive: &Path,
) -> Result<(), Failure> {
    let refused = |why: String| -> Result<(), Failure> {
        let remedy = "Name the archive of the move or the closing, or write a new one with `wugong county backup` and hand that over";
        Err(Failure::usage(anyhow!("{} {why}. {remedy}", archive.display())))
    };
    if crate::nights::is_night(archive)? {
        return refused("is a night, and a prune will delete it".to_owned());
    }
    let manifest = arrive::open(settings, archive)?.manifest;
    let stopped = match changes::stopped(settings, custody)? {
        Some(stopped) => stopped,
        None => {
            // This log lacks the move. Only an archive from now on is known to be late enough.
            let now = installation::now().millis();
            changes::note_left(settings, db, county.id, Some(now))?;
            now
        }
    };
    // The seal does not show this: a secret ballot makes no entry.
    if manifest.made_at < stopped {
        return refused(format!("was made before the writes of {} are known to have stopped", county.name));
    }
    let head = db.read_now(county.id, store::record::export::head)?;
    if !restore::as_promised(&manifest, &county.id.to_string(), head) {
        return refused(format!("does not hold {} up to its last seal", county.name));
    }
    let folder = Folder::at(&settings.data.join("files"));
    // `Other` is a damaged file, which no archive would take. One that this user may not read can still be whole.
    let is_here = |digest: &[u8; 32]| {
        !folder.read(digest).is_err_and(|error| matches!(error.kind(), ErrorKind::NotFound | ErrorKind::Other))
    };
    match manifest.missing.iter().filter_map(|name| backup::digest_of(name)).filter(is_here).count() {
        0 => Ok(()),
        files => refused(format!("lacks {files} files that are here, and their only copies would be deleted")),
    }
}

/// The files that `target` lacks, if it is this county's own archive since its writes stopped and lacks any.
pub(super) fn lacking(target: &Path, county: &County, stopped: i64) -> Option<Vec<String>> {
    if !target.symlink_metadata().ok()?.is_file() {
        return None;
    }
    let manifest = Reader::open(target).ok()?.manifest;
    let own = matches!(manifest.counties.as_slice(), [only] if only.id == county.id.to_string());
    (own && manifest.made_at >= stopped && !manifest.missing.is_empty()).then_some(manifest.missing)
}
