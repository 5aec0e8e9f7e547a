//! Reads a night for a restore. For one county, it searches for that county's pieces and leaves the others unread.

use super::folder::{DamagedBackupError, IncrementalBackupFolder};
use super::night::IncrementalBackupContents;
use super::tier::{BackupChunkRef, parse_line_with_insert_position};
use crate::archive::{ManifestFileEntry, decode_row, table_archive_entry_name};
use anyhow::{Context, Result, bail};
use store::Value;
use store::copy::county::county_column_index;
use store::copy::{RowCallback, TableSchema};
use uuid::Uuid;

/// Holds the folder's shared lock, so no prune deletes a piece meanwhile.
pub(crate) struct NightReader {
    pub(super) folder: IncrementalBackupFolder,
    pub(super) contents: IncrementalBackupContents,
}

impl NightReader {
    pub(crate) fn read_part(&self, part: &ManifestFileEntry, take: &mut dyn FnMut(&[u8]) -> Result<()>) -> Result<()> {
        self.contents.read_part(&self.folder, part, take).map_err(|error| self.add_advice(error))
    }

    pub(crate) fn read_county_rows(&self, table: &TableSchema, county: Uuid, take: RowCallback<'_>) -> Result<()> {
        let tiers = self
            .contents
            .tiers
            .get(&table_archive_entry_name(&table.name))
            .with_context(|| format!("the table {} has no pieces", table.name))?;
        for (depth, pieces) in tiers.iter().enumerate() {
            let read = |piece: &BackupChunkRef| self.decode_piece(table, depth, piece);
            visit_rows_with_key(pieces, county, &read, &mut |row| Ok(take(&row)?))
                .map_err(|error| self.add_advice(error))?;
        }
        Ok(())
    }

    /// Each row with its county. A line carries one position for each tier below its own.
    fn decode_piece(
        &self,
        table: &TableSchema,
        depth: usize,
        piece: &BackupChunkRef,
    ) -> Result<Vec<(Uuid, Vec<Value>)>> {
        let bytes = self.folder.read_chunk(piece.piece)?;
        let decode = |line| {
            let row = decode_row(
                (0..depth).try_fold(line, |line, _| Some(parse_line_with_insert_position(line)?.2))?,
                table,
            )?;
            let Value::Id(county) = *row.get(county_column_index(table)?)? else { return None };
            Some((county, row))
        };
        match bytes.split_inclusive(|byte| *byte == b'\n').map(decode).collect::<Option<Vec<_>>>() {
            Some(rows) if !rows.is_empty() && rows.is_sorted_by_key(|(county, _)| *county) => Ok(rows),
            _ => bail!("the piece {} holds no sorted rows of {}", piece.piece, table.name),
        }
    }

    fn add_advice(&self, error: anyhow::Error) -> anyhow::Error {
        error
            .downcast::<DamagedBackupError>()
            .map_or_else(|other| other, |damaged| super::report_damage(&self.folder, &damaged))
    }
}

/// A binary search over pieces whose rows are sorted by key. An unreadable piece fails it only if its readable
/// neighbours leave open whether it holds the key.
fn visit_rows_with_key<P, K: Ord + Copy, R>(
    pieces: &[P],
    key: K,
    read: &impl Fn(&P) -> Result<Vec<(K, R)>>,
    take: &mut impl FnMut(R) -> Result<()>,
) -> Result<()> {
    let mut outcome = Ok(());
    for (at, piece) in pieces.iter().enumerate().cycle().skip(pieces.len() / 2).take(pieces.len()) {
        let rows = match read(piece) {
            Ok(rows) => rows,
            Err(error) => {
                outcome = Err(error);
                continue;
            }
        };
        let before = pieces.get(..at).filter(|_| rows.first().is_some_and(|(first, _)| *first >= key));
        let after = pieces.get(at + 1..).filter(|_| rows.last().is_some_and(|(last, _)| *last <= key));
        visit_rows_with_key(before.unwrap_or_default(), key, read, take)?;
        rows.into_iter().filter(|(own, _)| *own == key).try_for_each(|(_, row)| take(row))?;
        return visit_rows_with_key(after.unwrap_or_default(), key, read, take);
    }
    outcome
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_county_gets_all_its_rows_or_an_error_and_reads_few_pieces_of_others() {
        let rows: Vec<(usize, usize)> = (0..200).map(|n| (n / 10, n)).collect();
        let pieces: Vec<_> = rows.chunks(4).enumerate().collect();
        for (county, damaged) in (0..20).flat_map(|county| (0..50).map(move |damaged| (county, damaged))) {
            let (reads, mut found) = (std::cell::Cell::new(0), Vec::new());
            let read = |(at, rows): &(usize, &[(usize, usize)])| {
                reads.set(reads.get() + 1);
                (*at != damaged).then(|| rows.to_vec()).context("damaged")
            };
            let outcome = visit_rows_with_key(&pieces, county, &read, &mut |row| {
                found.push(row);
                Ok(())
            });
            let borders_county = damaged * 4 <= county * 10 + 10 && county * 10 <= damaged * 4 + 4;
            assert_eq!(outcome.is_err(), borders_county, "{county} {damaged}");
            assert!(borders_county || found == (county * 10..county * 10 + 10).collect::<Vec<_>>());
            assert!(reads.get() <= 15, "{reads:?}");
        }
    }
}
