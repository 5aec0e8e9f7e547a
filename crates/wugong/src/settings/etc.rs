//! The installed service's files. A command in a shell reads them too, so that it works on the service's database.

use anyhow::{Context, Result};
use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::path::Path;

/// The default settings file.
pub const SETTINGS: &str = "/etc/wugong/settings.toml";
/// The service's `EnvironmentFile`.
const SECRETS: &str = "/etc/wugong/secrets";

/// Whether the default file applies to a command that names this data folder, or none. A command on a copy of the data must reach
/// neither the service's database nor its gateway.
pub fn applies(data: Option<&Path>) -> bool {
    let path = Path::new(SETTINGS);
    let Some(data) = data else { return path.try_exists().unwrap_or(true) };
    let theirs = std::fs::read_to_string(path).ok().and_then(|text| super::keys(path, &text).ok()?.remove("data"));
    let real = |folder: &Path| folder.canonicalize().unwrap_or_else(|_| folder.to_owned());
    theirs.is_some_and(|theirs| real(Path::new(&theirs)) == real(data))
}

/// The `WUGONG_` variables of the secrets file. The service's own user may not read the file and gets them from systemd.
pub fn secrets() -> Result<BTreeMap<String, String>> {
    match std::fs::read_to_string(SECRETS) {
        Ok(text) => Ok(text.lines().filter_map(variable).collect()),
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::PermissionDenied) => Ok(BTreeMap::new()),
        Err(error) => Err(error).with_context(|| format!("{SECRETS} cannot be read")),
    }
}

fn variable(line: &str) -> Option<(String, String)> {
    let (name, value) = line.split_once('=')?;
    let (name, value) = (name.trim(), value.trim());
    let quoted = ["\"", "'"].into_iter().find_map(|quote| value.strip_prefix(quote)?.strip_suffix(quote));
    name.starts_with("WUGONG_").then(|| (name.to_owned(), quoted.unwrap_or(value).to_owned()))
}
