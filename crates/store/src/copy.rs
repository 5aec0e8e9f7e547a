//! Backup and restore: the functions of `db::copy`, applied to every table but those in `SKIPPED_TABLES`.

pub mod secret_answers;

pub use db::copy::ranges::{ALWAYS_READ_TABLES, KeyRange};
pub use db::copy::{
    ColumnType, CopyError, CopyResult, ExportSummary, RowCallback, RowSink, RowSource, TableSchema,
    list_applied_migrations,
};

/// Tables that are not copied, each with the reason. A table that is derived from others belongs here, with a line in
/// `restore` that rebuilds it.
pub const SKIPPED_TABLES: &[(&str, &str)] = &[
    ("schema_version", "migrations write it"),
    ("county_version", "the next write makes a new one"),
    ("backup_stamp", "it vouches for the rows of one database"),
    ("diagnosis", "it describes one machine"),
    ("session", "one that ended since must not live again; everybody signs in anew"),
    ("phone_code", "a code that was used since must not open again"),
    ("wait", "it is derived again from the nouns"),
    ("pile_photo", "a backup would outlive it; the paper is photographed again"),
    ("pile_cut", "as `pile_photo`"),
    ("step", "a backup would outlive its copies; a restored step is final"),
    ("step_name", "as `step`"),
    ("rate_limit", "it counts the last hour"),
    ("listing", "`search::fill` derives it from the nouns"),
    ("look_alike", "as `listing`"),
    ("look_alike_word", "as `listing`"),
    ("search_text", "it is made again from the rows that it was taken from"),
];

/// Exports every row from one snapshot; see `db::copy::export_all`.
pub fn export_all(url: &str, sink: &mut dyn RowSink) -> CopyResult<ExportSummary> {
    db::copy::export_all(url, SKIPPED_TABLES, sink)
}

/// The names of the stamps that each county lacks; see `db::copy::ranges::list_missing_stamps`.
pub fn list_missing_stamps(url: &str) -> CopyResult<db::copy::ranges::StampNamesByCounty> {
    db::copy::ranges::list_missing_stamps(url, SKIPPED_TABLES)
}

/// Returns the name of a table that already has rows; `None` if the database is empty.
pub fn find_non_empty_table(url: &str) -> CopyResult<Option<String>> {
    db::copy::find_table_with_rows(url, SKIPPED_TABLES)
}

/// Empties every copied table in one transaction, to undo a failed restore.
pub fn clear_all_tables(url: &str) -> CopyResult<()> {
    db::copy::clear_all_tables(url, SKIPPED_TABLES)
}

/// Imports every row of `source` into an empty database; see `db::copy::import_all`.
pub fn import_all(url: &str, source: &mut dyn RowSource) -> CopyResult<u64> {
    db::copy::import_all(url, SKIPPED_TABLES, source)
}

/// Backup and restore of a single county.
pub mod county {
    pub use db::copy::county::{county_column_index, remove_county, replace_county};

    use super::{CopyResult, ExportSummary, RowSink, SKIPPED_TABLES};
    use civic::id::CountyId;

    /// Like `export_all`, for one county; see `db::copy::county::export_county`.
    pub fn export_county(
        url: &str,
        county: CountyId,
        wrapped_key: [u8; 32],
        sink: &mut dyn RowSink,
    ) -> CopyResult<ExportSummary> {
        db::copy::county::export_county(url, SKIPPED_TABLES, county, wrapped_key, sink)
    }
}
