//! The archive of one county. It has the format of every backup, as if the county were alone in an installation with a new secret. That
//! secret opens the county's key and nothing else (decision 0452).

use crate::backup::{self, Made};
use crate::days::Days;
use crate::installation::{self, Unforeseen};
use crate::settings::Settings;
use crate::{Failure, erase_again};
use anyhow::{Context, Result, anyhow};
use civic::id::{Chance, CountyId};
use civic::rules::{Pack, PackSort};
use site::frame::wrap_key;
use std::path::Path;
use store::Db;
use store::people::county::County;

/// What a backup takes instead of the installation's own.
pub(crate) struct Excerpt {
    pub(crate) county: CountyId,
    /// The county's key, wrapped with the secret among the parts.
    pub(crate) wrapped_key: [u8; 32],
    /// Name and bytes of each part below `beside/` and `rules/`.
    pub(crate) parts: Vec<(String, Vec<u8>)>,
}

/// The installation's secret. A new one would give the county a key that opens nothing, so a missing one is an error.
pub(super) fn secret(settings: &Settings) -> Result<[u8; 32], Failure> {
    if !settings.secret_file.exists() {
        return Err(Failure::usage(anyhow!(
            "there is no secret at {}. Name the servers' own with --data or --secret-file; if no server ever ran, start one first",
            settings.secret_file.display()
        )));
    }
    Ok(installation::secret(&settings.secret_file)?)
}

/// The lines of an `erased.log`, without those of other counties and those about custodies. A line that names no county stays, so
/// that its reader reports it.
pub(super) fn erasures(log: &[u8], county: CountyId) -> Vec<String> {
    let text = String::from_utf8_lossy(log);
    let foreign = |line: &str| line.split(' ').next().and_then(CountyId::parse).is_some_and(|id| id != county);
    text.lines()
        .filter(|line| !line.trim().is_empty() && !foreign(line) && !super::changes::is_one(line))
        .map(str::to_owned)
        .collect()
}

/// Writes the county's archive into a new file or, with a name of the moment, into a folder.
pub(super) fn write(settings: &Settings, db: &Db, county: &County, target: &Path) -> Result<Made, Failure> {
    let (id, now) = (county.id, installation::now());
    let key = super::key(settings, db, id)?;
    let own: [u8; 32] = Unforeseen.token();
    let mut parts = vec![(format!("beside/{}", backup::SECRET), own.to_vec())];
    if let Some(log) = backup::there(&settings.data.join(erase_again::NAME))? {
        let lines = erasures(&log, id).into_iter().filter(|line| line.starts_with(&id.to_string()));
        let text: String = lines.map(|line| line + "\n").collect();
        parts.push((format!("beside/{}", erase_again::NAME), text.into_bytes()));
    }
    if let Some(days) = backup::there(&settings.data.join(Days::NAME))? {
        parts.push((format!("beside/{}", Days::NAME), days));
    }
    let activations = db.read_now(id, store::rules::all)?;
    for path in backup::packs(settings.rules.as_deref())? {
        let text = std::fs::read_to_string(&path).with_context(|| path.display().to_string())?;
        let pack = Pack::parse(&text).with_context(|| format!("rule pack {}", path.display()))?;
        if pack.sort == PackSort::National
            || activations.iter().any(|one| one.pack == pack.name && one.version == pack.version)
        {
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            parts.push((format!("rules/{name}"), text.into_bytes()));
        }
    }
    let excerpt = Excerpt { county: id, wrapped_key: wrap_key(&own, id, key.0), parts };
    // Not `wugong-*`: `prune-backups` would take it for the newest backup of the installation.
    let name = backup::name_of(now).replacen("wugong", &format!("county-{}", county.division_code), 1);
    let path = if target.is_dir() { target.join(name) } else { target.to_owned() };
    Ok(backup::make(settings, &path, now, Some(&excerpt))?)
}
