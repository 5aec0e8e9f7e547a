//! `wugong keys`: the key of the backups, and the key that signs the log.

use crate::backup_key::{BackupKey, find_newest_backup};
use anyhow::{Context, Result};
use app::record::witness::replace_private_file;
use civic::hex::encode_hex;
use civic::id::Entropy;
use clap::Subcommand;
use installation::sentence;
use installation::settings::Settings;
use installation::{CommandFailure, OsEntropy, read_or_create_key_file};
use std::path::Path;

#[derive(Subcommand, Debug)]
pub enum Command {
    /// Make the backup key; from then on backups are encrypted
    Create,
    /// Print the backup key as a sheet for the county's safe
    Print,
    /// Type the backup key from that sheet, to show that it is right; on a new machine this installs it
    Confirm,
    /// Add a new key for signing the log; the next leaf announces it
    Rotate,
}

fn generate_signing_key_line() -> Vec<u8> {
    (encode_hex(&OsEntropy.token()) + "\n").into()
}

pub(crate) fn create_signing_key(settings: &Settings) -> Result<Vec<u8>> {
    read_or_create_key_file(&settings.signing_key_file, &generate_signing_key_line())
}

pub(crate) fn is_in_data_folder(settings: &Settings, path: &Path) -> bool {
    std::path::absolute(path)
        .is_ok_and(|path| std::path::absolute(&settings.data).is_ok_and(|data| path.starts_with(data)))
}

pub fn run_keys_command(settings: &Settings, command: &Command) -> Result<String, CommandFailure> {
    let usage = |why: sentence::Sentence| CommandFailure::from_usage_error(why.into());
    let path = settings.backup_key_file.as_ref().filter(|path| path.exists() || !is_in_data_folder(settings, path));
    let path = path.ok_or_else(|| usage(sentence!("command-keys-folder")));
    let load = || BackupKey::load(settings)?.with_context(|| sentence!("command-keys-none"));
    match command {
        Command::Create => {
            let path = path?;
            if path.exists() {
                return Ok(sentence!("command-keys-exist", path = path.display()).to_line());
            }
            if !settings.needs_backup_key && find_newest_backup(settings).is_some() {
                eprintln!("wugong: {}", sentence!("command-keys-earlier"));
            }
            read_or_create_key_file(path, BackupKey::generate_text().as_bytes())?;
            Ok(sentence!("command-keys-made", path = path.display()).to_line())
        }
        Command::Print => Ok(format!("{}\n\n{}\n", sentence!("command-keys-sheet"), load()?.to_printed_text())),
        Command::Confirm => {
            let path = path?;
            eprintln!("{}", sentence!("command-keys-type"));
            let line = std::io::stdin()
                .lines()
                .map_while(Result::ok)
                .find(|line| !line.trim().is_empty() && !line.starts_with('#'));
            let typed =
                line.as_deref().and_then(BackupKey::parse).ok_or_else(|| usage(sentence!("command-keys-mistyped")))?;
            read_or_create_key_file(path, format!("{}\n", typed.to_secret_text()).as_bytes())?;
            if load()?.to_recipient() != typed.to_recipient() {
                return Err(usage(sentence!("command-keys-other", path = path.display())));
            }
            typed.note_confirmed(path)?;
            Ok(sentence!("command-keys-confirmed").to_line())
        }
        Command::Rotate => {
            let path = &settings.signing_key_file;
            let older = std::fs::read(path).with_context(|| sentence!("command-unreadable", path = path.display()))?;
            replace_private_file(path, &[generate_signing_key_line(), older].concat())?;
            Ok(sentence!("command-keys-rotated", path = path.display()).to_line())
        }
    }
}
