//! The X25519 key under which backups are `age` files.

use age::secrecy::ExposeSecret;
use age::stream::{StreamReader, StreamWriter};
use age::x25519::Identity;
use anyhow::{Context, Result, bail};
use civic::people::sign_in::{CodeHashingKey, hmac_length_prefixed_parts};
use civic::record::sha256_concat;
use installation::sentence;
use installation::settings::Settings;
use std::fs::File;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

/// The file in the data folder that names the newest encrypted backup.
const NEWEST_FILE_NAME: &str = "newest-backup";

#[derive(Clone)]
pub struct BackupKey {
    identity: Identity,
    naming_key: [u8; 32],
}

impl BackupKey {
    /// Takes a file of `age-keygen`, or the key as somebody types it from paper.
    pub fn parse(text: &str) -> Option<Self> {
        let typed: String =
            text.lines().filter(|line| !line.starts_with('#')).flat_map(str::split_whitespace).collect();
        let typed = typed.trim_start_matches('\u{feff}').to_uppercase();
        Some(Self { identity: typed.parse().ok()?, naming_key: sha256_concat(&[typed.as_bytes()]).0 })
    }

    #[expect(deprecated, reason = "Debian's `age` knows no post-quantum keys, and must open our backups")]
    pub fn generate_text() -> String {
        format!("{}\n", Identity::generate().to_string().expose_secret())
    }

    pub fn load(settings: &Settings) -> Result<Option<Self>> {
        let Some(path) = &settings.backup_key_file else { return Ok(None) };
        let text = match std::fs::read_to_string(path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound && !settings.needs_backup_key => return Ok(None),
            read => read.with_context(|| sentence!("command-key-unreadable", path = path.display()))?,
        };
        Self::parse(&text).map(Some).with_context(|| sentence!("command-key-broken", path = path.display()))
    }

    /// Like `load`, but an installation that encrypted before does not go back to plain backups unnoticed.
    pub fn load_for_writing(settings: &Settings) -> Result<Option<Self>> {
        let key = Self::load(settings)?;
        if key.is_none() && find_newest_backup(settings).is_some() {
            bail!(sentence!("command-key-gone", path = settings.data.join(NEWEST_FILE_NAME).display()));
        }
        Ok(key)
    }

    pub(crate) fn to_secret_text(&self) -> String {
        self.identity.to_string().expose_secret().to_owned()
    }

    /// The key in groups, for paper.
    pub(crate) fn to_printed_text(&self) -> String {
        let letters: Vec<char> = self.to_secret_text().chars().collect();
        let groups = letters.chunks(16).take(1).chain(letters.get(16..).unwrap_or_default().chunks(6));

        groups.map(String::from_iter).collect::<Vec<_>>().join(" ")
    }

    pub(crate) fn note_confirmed(&self, key_file: &Path) -> io::Result<()> {
        app::record::witness::replace_private_file(
            &key_file.with_extension("confirmed"),
            self.to_recipient().as_bytes(),
        )
    }

    pub fn to_recipient(&self) -> String {
        self.identity.to_public().to_string()
    }

    /// Whether the operator has typed this very key back from paper.
    pub fn is_confirmed(&self, settings: &Settings) -> bool {
        let noted = settings
            .backup_key_file
            .as_ref()
            .and_then(|path| std::fs::read_to_string(path.with_extension("confirmed")).ok());
        noted.is_some_and(|noted| noted.trim() == self.to_recipient())
    }

    /// A plain digest as a piece's name would let a thief confirm a guessed row.
    pub fn name_piece(&self, digest: &[u8; 32]) -> [u8; 32] {
        hmac_length_prefixed_parts(&CodeHashingKey(self.naming_key), "wugong.piece.2", &[digest])
    }

    pub fn wrap_output<W: Write>(&self, output: W) -> io::Result<StreamWriter<W>> {
        let recipient: &dyn age::Recipient = &self.identity.to_public();
        age::Encryptor::with_recipients([recipient].into_iter()).map_err(io::Error::other)?.wrap_output(output)
    }
}

pub fn is_encrypted_file(path: &Path) -> bool {
    let mut start = [0; 19];
    File::open(path).and_then(|mut file| file.read_exact(&mut start)).is_ok() && &start == b"age-encryption.org/"
}

/// The error continues a sentence that names the file.
pub fn open_encrypted(file: File, key: Option<&BackupKey>) -> io::Result<StreamReader<io::BufReader<File>>> {
    let identity: &dyn age::Identity = &key.ok_or_else(|| io::Error::other(sentence!("command-needs-key")))?.identity;
    age::Decryptor::new_buffered(io::BufReader::new(file))
        .and_then(|file| file.decrypt([identity].into_iter()))
        .map_err(|error| match error {
            age::DecryptError::NoMatchingKeys => io::Error::other(sentence!("command-needs-other-key")),
            _ => io::Error::new(io::ErrorKind::InvalidData, sentence!("command-file-damaged")),
        })
}

pub fn find_newest_backup(settings: &Settings) -> Option<PathBuf> {
    std::fs::read_to_string(settings.data.join(NEWEST_FILE_NAME)).ok().map(PathBuf::from)
}

/// Opens a backup's table of contents with the key as it is on the disk now.
pub fn check_backup_opens(settings: &Settings, path: &Path) -> Result<()> {
    let key = BackupKey::load(settings)?;
    let opened = if crate::nights::is_incremental_backup_index(path).unwrap_or(false) {
        crate::nights::open_night_contents(path, key)
            .map(drop)
            .map_err(|failure| sentence::Sentence::of_error(&failure).into())
    } else {
        crate::archive::BackupReader::open_with_key(path, key.as_ref()).map(drop)
    };
    opened.with_context(|| sentence!("command-newest-closed"))
}

/// Checks a backup that was just written, and notes it for `doctor`. Does nothing without a key.
pub(crate) fn check_and_note_backup(settings: &Settings, path: &Path) -> Result<()> {
    let Some(key) = BackupKey::load(settings)? else { return Ok(()) };
    check_backup_opens(settings, path)?;
    if settings.data.is_dir() {
        std::fs::write(
            settings.data.join(NEWEST_FILE_NAME),
            std::path::absolute(path)?.as_os_str().as_encoded_bytes(),
        )?;
    }
    if !key.is_confirmed(settings) {
        eprintln!("wugong: {}", sentence!("command-keys-unconfirmed"));
    }
    Ok(())
}
