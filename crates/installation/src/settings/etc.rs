//! The installed service's files in `/etc`. Commands run from a shell read them too, so that they use the service's
//! database.

use anyhow::{Context, Result};
use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::path::Path;

/// The default settings file.
pub const SETTINGS_PATH: &str = "/etc/wugong/settings.toml";
/// The service's `EnvironmentFile`.
const SECRETS_PATH: &str = "/etc/wugong/secrets";

/// Whether the default settings file applies to a command with this data folder (`None` if it names none). A command
/// run on a copy of the data must reach neither the service's database nor its text message gateway.
pub fn default_settings_apply(data: Option<&Path>) -> bool {
    let path = Path::new(SETTINGS_PATH);
    let Some(data) = data else { return path.try_exists().unwrap_or(true) };
    let theirs = std::fs::read_to_string(path)
        .ok()
        .and_then(|text| super::parse_settings_file(path, &text).ok()?.remove("data"));
    let real = |folder: &Path| folder.canonicalize().unwrap_or_else(|_| folder.to_owned());
    theirs.is_some_and(|theirs| real(Path::new(&theirs)) == real(data))
}

/// Reads the `WUGONG_` variables from the secrets file. The service's own user may lack permission to read the file; it
/// gets them from systemd.
pub fn read_secrets() -> Result<BTreeMap<String, String>> {
    match std::fs::read_to_string(SECRETS_PATH) {
        Ok(text) => Ok(text.lines().filter_map(parse_env_variable_line).collect()),
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::PermissionDenied) => Ok(BTreeMap::new()),
        Err(error) => Err(error).with_context(|| crate::sentence!("command-unreadable", path = SECRETS_PATH)),
    }
}

fn parse_env_variable_line(line: &str) -> Option<(String, String)> {
    let (name, value) = line.split_once('=')?;
    let (name, value) = (name.trim(), value.trim());
    let quoted = ["\"", "'"].into_iter().find_map(|quote| value.strip_prefix(quote)?.strip_suffix(quote));
    name.starts_with("WUGONG_").then(|| (name.to_owned(), quoted.unwrap_or(value).to_owned()))
}
