//! Finds out what a restore takes back, where a later state of the county survives.

use super::{check_schema_known, migrate_with_archive_secret, remove_database, temp_path_for};
use crate::nights;
use anyhow::{Result, anyhow};
use app::App;
use installation::sentence;
use installation::sentence::Sentence;
use installation::settings::Settings;
use std::path::{Path, PathBuf};
use store::people::county::County;
use store::{Db, DbOptions};

/// Writes the desks' lists and the holds into `restored`, and returns what the command says about them.
pub(crate) fn compare_county(later: &Db, restored: &Db, county: &County) -> Result<String> {
    crate::custody::seal_pending_entries(later, county.id)?;
    let zone = App::county_time_zone(county);
    let today = zone.local_day_of(installation::now());
    let found = store::restore::compare_with_later_record(later, restored, county.id, &zone, today)?;

    Ok(sentence!("restore-compared", name = &county.name, things = found.listed_things, persons = found.held_persons)
        .to_line())
}

/// The newest night beside `file`, unless that is `file` itself.
fn find_newer_night(file: &Path) -> Option<PathBuf> {
    let newest = nights::find_newest_night(&nights::find_backup_folder(file)?).ok()?;
    (newest.canonicalize().ok()? != file.canonicalize().ok()?).then_some(newest)
}

/// An operator takes an older backup when the newest has a fault. So a newer night that cannot be read stops nothing.
pub(super) fn compare_with_newer_night(
    settings: &Settings,
    (file, made_at): (&Path, i64),
    restored: &Db,
    counties: &[County],
) -> String {
    let unlisted = sentence!("restore-no-later-record").to_line();
    let Some(night) = find_newer_night(file) else { return unlisted };

    let scratch = temp_path_for(&settings.data.join("later.db"));
    remove_database(&scratch);
    let compared = load_night(settings, &night, made_at, &scratch).and_then(|later| {
        let Some(later) = later else { return Ok(unlisted.clone()) };
        let known = installation::list_counties(&later)?;
        let mut said = String::new();

        for county in counties.iter().filter(|county| known.iter().any(|other| other.id == county.id)) {
            store::search::rebuild_index(&later, county.id)?;
            store::wait::rebuild_pending_tasks(&later, county.id)?;
            said += &compare_county(&later, restored, county)?;
        }
        Ok(said)
    });
    remove_database(&scratch);

    compared.unwrap_or_else(|error| {
        sentence!("restore-later-unreadable", path = night.display(), error = Sentence::of_error(&error)).to_line()
            + &unlisted
    })
}

/// `None` if the night is not later than the restored backup.
fn load_night(settings: &Settings, night: &Path, after: i64, scratch: &Path) -> Result<Option<Db>> {
    let mut reader = nights::open_backup_reader(settings, night).map_err(|failure| anyhow!("{failure}"))?;
    if reader.manifest.made_at <= after {
        return Ok(None);
    }
    check_schema_known(&reader.manifest)?;

    let db = Db::open(&DbOptions { url: scratch.display().to_string(), threads: 2 })?.to_operator_handle();
    let numbers: Vec<i64> = reader.manifest.schema.iter().map(|(number, _)| *number).collect();
    store::migrate::apply_selected_migrations(&db, &numbers, installation::now())?;
    store::copy::import_all(db.url(), &mut reader)?;
    migrate_with_archive_secret(&db, &settings.secret_file, &mut reader)?;

    Ok(Some(db))
}
