//! The archive of one county. It has the usual backup format, as if the county were alone in an installation with a new
//! secret. That secret unlocks only the county's key (decision 0450).

use crate::backup::{self, BackupSummary};
use crate::days::DemoClock;
use crate::erase_again;
use anyhow::{Context, Result, anyhow};
use civic::id::{CountyId, Entropy};
use civic::rules::{Pack, PackCategory};
use installation::settings::Settings;
use installation::{CommandFailure, OsEntropy};
use std::path::Path;
use store::Db;
use store::cipher::wrap_or_unwrap_county_key;
use store::people::county::County;

/// The county-specific data that a backup uses instead of the installation's.
pub(crate) struct SingleCountyBackupData {
    pub(crate) county: CountyId,
    /// The county's key, wrapped with the secret that is stored in `parts`.
    pub(crate) wrapped_key: [u8; 32],
    /// Name and bytes of each part below `beside/` and `rules/`.
    pub(crate) parts: Vec<(String, Vec<u8>)>,
}

/// Reads the installation's secret. A missing one is an error, because a new secret would give the county a useless
/// key.
pub(super) fn read_existing_secret(settings: &Settings) -> Result<[u8; 32], CommandFailure> {
    if !settings.secret_file.exists() {
        return Err(CommandFailure::from_usage_error(anyhow!(installation::sentence!(
            "restore-no-secret",
            path = settings.secret_file.display()
        ))));
    }
    Ok(installation::load_or_create_secret(&settings.secret_file)?)
}

/// Filters an `erased.log` down to one county's erasures, without the lines about hosting state. A line that names no
/// county is kept, so that the parser reports it.
pub(super) fn filter_erasure_lines(log: &[u8], county: CountyId) -> Vec<String> {
    let text = String::from_utf8_lossy(log);
    let foreign = |line: &str| line.split(' ').next().and_then(CountyId::parse).is_some_and(|id| id != county);
    text.lines()
        .filter(|line| !line.trim().is_empty() && !foreign(line) && !super::changes::is_hosting_state_line(line))
        .map(str::to_owned)
        .collect()
}

/// Writes the county's archive to a new file, or into a folder under a timestamped name.
pub(super) fn write_county_archive(
    settings: &Settings,
    db: &Db,
    county: &County,
    target: &Path,
) -> Result<BackupSummary, CommandFailure> {
    let (id, now) = (county.id, installation::now());
    let key = super::load_county_key(settings, db, id)?;
    let own: [u8; 32] = OsEntropy.token();
    let mut parts = vec![(format!("beside/{}", backup::SECRET_PART_NAME), own.to_vec())];
    if let Some(log) = backup::read_if_exists(&settings.data.join(erase_again::ERASURE_LOG_FILE_NAME))? {
        let lines = filter_erasure_lines(&log, id).into_iter().filter(|line| line.starts_with(&id.to_string()));
        let text: String = lines.map(|line| line + "\n").collect();
        parts.push((format!("beside/{}", erase_again::ERASURE_LOG_FILE_NAME), text.into_bytes()));
    }
    if let Some(days) = backup::read_if_exists(&settings.data.join(DemoClock::OFFSET_FILE_NAME))? {
        parts.push((format!("beside/{}", DemoClock::OFFSET_FILE_NAME), days));
    }
    let activations = db.read_blocking(id, store::rules::list_activations)?;
    for path in backup::list_rule_packs(settings.rules.as_deref())? {
        let text = std::fs::read_to_string(&path).with_context(|| path.display().to_string())?;
        let pack = Pack::parse(&text).with_context(|| format!("rule pack {}", path.display()))?;
        if pack.sort == PackCategory::National
            || activations.iter().any(|one| one.pack == pack.name && one.version == pack.version)
        {
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            parts.push((format!("rules/{name}"), text.into_bytes()));
        }
    }
    let excerpt = SingleCountyBackupData { county: id, wrapped_key: wrap_or_unwrap_county_key(&own, id, key.0), parts };
    // The name must not match `wugong-*`, or `prune-backups` would mistake the file for the installation's newest
    // backup.
    let name =
        backup::archive_file_name(settings, now)?.replacen("wugong", &format!("county-{}", county.division_code), 1);
    let path = if target.is_dir() { target.join(name) } else { target.to_owned() };
    Ok(backup::create_archive(settings, &path, now, Some(&excerpt))?)
}

/// While a Citus node is away, writes an archive of each other county into the backup's folder, and fails. A backup that
/// lacked counties would look whole, and a prune would then delete their last one.
pub(crate) fn back_up_singly_if_node_is_away(settings: &Settings, target: &Path) -> Result<(), CommandFailure> {
    // The backup itself reports every other fault.
    let is_postgres = installation::configured_engine(settings) == store::Engine::Postgres;
    let Some(Ok(db)) = is_postgres.then(|| installation::connect_to_database(settings)) else { return Ok(()) };
    let Some(node) = db.list_cluster_nodes().into_iter().find(|node| node.access == store::NodeAccess::Away) else {
        return Ok(());
    };
    let mut faults = format!("the node {} is away, so there is no backup of the whole installation", node.name);
    if !target.is_dir() {
        return Err(anyhow!("{faults}. Name a folder to get an archive of each county that can be reached").into());
    }
    for county in installation::list_counties(&db)? {
        match write_county_archive(settings, &db, &county, target)
            .and_then(|made| super::print_archive_summary(&made, ""))
        {
            Ok(()) => {}
            Err(failure) => {
                faults += &format!("\n{} {} has no whole archive: {failure}", county.division_code, county.name)
            }
        }
    }
    Err(anyhow!("{faults}\nNo prune deletes the archives county-*. Delete them after the next whole backup").into())
}
