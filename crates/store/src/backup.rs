//! The log of completed backups, for the installation's operator.

use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::Id;
use civic::time::Timestamp;

/// Marker type for backup ids.
#[derive(Debug)]
pub enum BackupIdMarker {}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backup {
    pub id: Id<BackupIdMarker>,
    /// The time of the snapshot.
    pub at: Timestamp,
    /// The length of the archive in bytes.
    pub bytes_len: i64,
    /// Number of files that rows reference but that could not be read.
    pub files_missing: i64,
    /// Number of the county's hash-chained audit log entries in the backup.
    pub sealed: i64,
}

impl FromRow for Backup {
    const TABLE: &'static str = "backup";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            at: row.get()?,
            bytes_len: row.get()?,
            files_missing: row.get()?,
            sealed: row.get()?,
        })
    }
}

pub fn insert(tx: &mut Tx<'_>, backup: &Backup) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO backup (county_id, id, at, bytes_len, files_missing, sealed) VALUES ($1, $2, $3, $4, $5, $6)"
        ),
        args![backup.id, backup.at, backup.bytes_len, backup.files_missing, backup.sealed],
    )?;
    Ok(())
}

/// The last backups, newest first, at most `rows_max`.
pub fn list_latest(tx: &mut Tx<'_>, rows_max: u32) -> Result<Vec<Backup>> {
    tx.fetch_all(
        sql!(
            "SELECT id, at, bytes_len, files_missing, sealed FROM backup WHERE county_id = $1 ORDER BY at DESC, id DESC LIMIT $2"
        ),
        args![rows_max],
    )
}

/// Deletes the log rows of backups made before `before`.
pub fn delete_before(tx: &mut Tx<'_>, before: Timestamp) -> Result<u64> {
    tx.execute(sql!("DELETE FROM backup WHERE county_id = $1 AND at < $2"), args![before])
}

/// Stamps tables and key ranges before a night reads them. An existing stamp stays, because older nights rely on it.
pub fn insert_stamps(tx: &mut Tx<'_>, names: &[String], stamp: uuid::Uuid) -> Result<()> {
    names.iter().try_for_each(|name| {
        tx.execute_deferred(
            sql!("INSERT INTO backup_stamp (county_id, name, stamp) VALUES ($1, $2, $3) ON CONFLICT (county_id, name) DO NOTHING"),
            args![name.as_str(), stamp],
        )
    })
}
