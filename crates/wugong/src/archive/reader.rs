//! Reads a backup from a zip archive or straight from a night's pieces, and checks each part against the manifest.

use super::{
    BACKUP_FORMAT_ID, MANIFEST_NAME, MANIFEST_OR_ROW_BYTES_MAX, Manifest, ManifestFileEntry, decode_row,
    table_archive_entry_name,
};
use crate::backup_key::{BackupKey, is_encrypted_file, open_encrypted};
use crate::nights::NightReader;
use anyhow::{Context, Result, bail};
use civic::hex::encode_hex;
use installation::sentence;
use sha2::{Digest, Sha256};
use std::collections::HashMap;
use std::fs::File;
use std::io::{BufRead, BufReader, Read, Seek};
use std::path::Path;
use store::Value;
use store::copy::county::county_column_index;
use store::copy::{CopyError, CopyResult, RowCallback, RowSource, TableSchema};
use uuid::Uuid;
use zip::ZipArchive;

trait ArchiveInput: Read + Seek + Send {}
impl<T: Read + Seek + Send> ArchiveInput for T {}

enum BackupSource {
    Zip(ZipArchive<Box<dyn ArchiveInput>>),
    Night(Box<NightReader>),
}

pub struct BackupReader {
    source: BackupSource,
    /// The position of each part in the manifest, by name.
    positions: HashMap<String, usize>,
    pub manifest: Manifest,
}

impl BackupReader {
    /// Opens an archive and reads its manifest. Errors say what is wrong with the file.
    pub fn open(path: &Path) -> Result<Self> {
        Self::open_with_key(path, None)
    }

    /// Like `open`, also for an encrypted archive.
    pub fn open_with_key(path: &Path, key: Option<&BackupKey>) -> Result<Self> {
        let unopened = || sentence!("archive-unopened", path = path.display());
        let (file, is_encrypted) = (File::open(path).with_context(unopened)?, is_encrypted_file(path));
        let begins_as_one = is_encrypted || crate::verify::dossier::is_zip_archive(path)?;
        let input: Box<dyn ArchiveInput> = if is_encrypted {
            Box::new(open_encrypted(file, key).with_context(unopened)?)
        } else {
            Box::new(BufReader::with_capacity(1 << 18, file))
        };
        let zip = ZipArchive::new(input);
        let mut zip = match zip {
            Ok(zip) => zip,
            Err(_) if begins_as_one => bail!(sentence!("archive-cut", path = path.display())),
            Err(_) => bail!(sentence!("archive-foreign", path = path.display())),
        };
        let text = {
            let part = zip.by_name(MANIFEST_NAME);
            let Ok(part) = part else { bail!(sentence!("archive-no-manifest", path = path.display())) };
            let mut text = Vec::new();
            part.take(MANIFEST_OR_ROW_BYTES_MAX)
                .read_to_end(&mut text)
                .with_context(|| sentence!("archive-manifest-damaged"))?;
            text
        };
        let head: serde_json::Value =
            serde_json::from_slice(&text).with_context(|| sentence!("archive-manifest-text"))?;
        match head.get("format").and_then(serde_json::Value::as_str) {
            Some(BACKUP_FORMAT_ID) => {}
            Some(other) if other.starts_with("wugong.backup.") => {
                bail!(sentence!("archive-newer-format", other, own = BACKUP_FORMAT_ID))
            }
            _ => bail!(sentence!("archive-foreign", path = path.display())),
        }
        let manifest: Manifest = serde_json::from_value(head).with_context(|| sentence!("archive-manifest-unread"))?;
        Ok(Self::new(BackupSource::Zip(zip), manifest))
    }

    pub(crate) fn from_night(night: NightReader, manifest: Manifest) -> Self {
        Self::new(BackupSource::Night(Box::new(night)), manifest)
    }

    fn new(source: BackupSource, manifest: Manifest) -> Self {
        Self {
            source,
            positions: manifest.parts.iter().enumerate().map(|(at, part)| (part.name.clone(), at)).collect(),
            manifest,
        }
    }

    /// Passes a part to `take`, a table line by line. After an error the caller must discard what it received.
    fn stream_part(&mut self, name: &str, take: &mut dyn FnMut(&[u8]) -> Result<()>) -> Result<()> {
        let part = self
            .positions
            .get(name)
            .and_then(|at| self.manifest.parts.get(*at))
            .with_context(|| sentence!("archive-part-missing", name))?;
        match &mut self.source {
            BackupSource::Zip(zip) => stream_zip_part(zip, part, take),
            BackupSource::Night(night) => night.read_part(part, take),
        }
    }

    /// Passes one county's rows to `take`, in no set order.
    pub(crate) fn read_county_rows(
        &mut self,
        table: &TableSchema,
        county: Uuid,
        take: RowCallback<'_>,
    ) -> CopyResult<()> {
        let Some(column) = county_column_index(table) else { return Ok(()) };
        match &self.source {
            BackupSource::Night(night) => night.read_county_rows(table, county, take).map_err(to_copy_error),
            BackupSource::Zip(_) => self
                .rows(table, &mut |row| if row.get(column) == Some(&Value::Id(county)) { take(row) } else { Ok(()) }),
        }
    }

    /// Reads every part and compares it with the manifest. Errors name the part.
    pub fn verify_parts(&mut self) -> Result<()> {
        self.verify_parts_outside(&[])
    }

    /// Like `verify_parts`, but leaves the parts below `folders` to be checked when they are read.
    pub(crate) fn verify_parts_outside(&mut self, folders: &[&str]) -> Result<()> {
        if let BackupSource::Zip(zip) = &self.source
            && zip.len() != self.manifest.parts.len() + 1
        {
            bail!(sentence!("archive-part-count", found = zip.len(), listed = self.manifest.parts.len() + 1));
        }
        for name in self.list_folder("") {
            if !is_safe_part_name(&name) {
                bail!(sentence!("archive-part-foreign", name));
            }
            if !folders.iter().any(|folder| name.starts_with(folder)) {
                self.stream_part(&name, &mut |_| Ok(()))?;
            }
        }
        for table in &self.manifest.tables {
            if !self.manifest.parts.iter().any(|part| part.name == table.archive_entry_name()) {
                bail!(sentence!("archive-table-missing", name = &table.name));
            }
        }
        Ok(())
    }

    /// The names of the parts below a folder, without that folder.
    pub fn list_folder(&self, folder: &str) -> Vec<String> {
        let names = self.manifest.parts.iter().filter_map(|part| part.name.strip_prefix(folder));
        names.map(str::to_owned).collect()
    }

    /// The bytes of a part.
    pub fn read_part(&mut self, name: &str) -> Result<Vec<u8>> {
        let mut bytes = Vec::new();
        self.stream_part(name, &mut |more| {
            bytes.extend_from_slice(more);
            anyhow::ensure!(
                u64::try_from(bytes.len())? <= MANIFEST_OR_ROW_BYTES_MAX,
                sentence!("archive-part-large", name).to_string()
            );
            Ok(())
        })?;
        Ok(bytes)
    }
}

/// Whether a part name is allowed; rules out path traversal.
pub(super) fn is_safe_part_name(name: &str) -> bool {
    let plain = |text: &str| {
        !text.is_empty()
            && !text.starts_with('.')
            && text.chars().all(|c| c.is_alphanumeric() || matches!(c, '_' | '-' | '.'))
    };
    let mut steps = name.split('/');
    matches!(steps.next(), Some("tables" | "files" | "beside" | "rules"))
        && steps.clone().count() <= 2
        && steps.all(plain)
}

/// Whatever goes wrong outside the database is the backup's fault.
fn to_copy_error(error: anyhow::Error) -> CopyError {
    error.downcast().unwrap_or_else(|error| CopyError::Unfit(format!("{error:#}")))
}

impl RowSource for BackupReader {
    fn tables(&self) -> Vec<TableSchema> {
        self.manifest.tables.iter().filter_map(|table| table.to_table_schema().ok()).collect()
    }

    fn rows(&mut self, table: &TableSchema, take: RowCallback<'_>) -> CopyResult<()> {
        let (name, mut rows) = (table_archive_entry_name(&table.name), 0);
        self.stream_part(&name, &mut |line| {
            rows += 1;
            Ok(take(&decode_row(line, table).with_context(|| sentence!("archive-line-wrong", rows, name = &name))?)?)
        })
        .map_err(to_copy_error)?;
        match self.manifest.tables.iter().find(|one| one.name == table.name && one.rows != rows) {
            Some(one) => {
                Err(CopyError::Unfit(sentence!("archive-row-count", name, rows, listed = one.rows).to_string()))
            }
            None => Ok(()),
        }
    }
}

fn stream_zip_part(
    zip: &mut ZipArchive<Box<dyn ArchiveInput>>,
    part: &ManifestFileEntry,
    take: &mut dyn FnMut(&[u8]) -> Result<()>,
) -> Result<()> {
    let Ok(found) = zip.by_name(&part.name) else { bail!(sentence!("archive-part-missing", name = &part.name)) };
    let mut lines = BufReader::with_capacity(1 << 18, found.take(part.bytes.saturating_add(1)));
    let (mut hash, mut line) = (Sha256::new(), Vec::new());
    while lines
        .by_ref()
        .take(MANIFEST_OR_ROW_BYTES_MAX)
        .read_until(b'\n', &mut line)
        .with_context(|| sentence!("archive-part-damaged", name = &part.name))?
        > 0
    {
        hash.update(&line);
        take(&line)?;
        line.clear();
    }
    if lines.get_ref().limit() != 1 || encode_hex(&hash.finalize()) != part.sha256 {
        bail!(sentence!("archive-part-altered", name = &part.name));
    }
    Ok(())
}
