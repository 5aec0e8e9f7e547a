//! This module sends lists as CSV or workbook downloads.

use super::form_state::FormState;
use super::layout::download_response;
use app::blocking::run_blocking;
use app::export::IntoCell;
use app::list_limits::truncate_to_page;
use app::{Error, Locale, Result};
use axum::response::Response;
use civic::people::table::marked;
use paper::sheet::{self, SheetCell, SheetGrid};

pub(crate) const WORKBOOK_MEDIA_TYPE: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/// Maximum number of rows in one file; a page has far fewer. A longer list is exported place by place.
pub const EXPORT_ROWS_MAX: u32 = 5000;

/// The file format of an exported list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExportFormat {
    Csv,
    Workbook,
}

impl ExportFormat {
    /// Reads the format from `as=csv` or `as=xlsx`; `None` for any other value.
    pub fn from_query(asked: &FormState) -> Option<Self> {
        match (asked.has_value("as", "csv"), asked.has_value("as", "xlsx")) {
            (true, _) => Some(Self::Csv),
            (_, true) => Some(Self::Workbook),
            _ => None,
        }
    }
}

/// Returns how many rows to query for a page of `page` rows, or for an export. This is one more than the limit, to
/// detect whether more rows follow.
pub fn query_row_limit(file: Option<ExportFormat>, page: u32) -> u32 {
    file.map_or(page, |_| EXPORT_ROWS_MAX).saturating_add(1)
}

/// Exports a list with the same rows that its pages show. `name` is plain ASCII without an extension; `head` holds the
/// translation keys of the column headers. If the rows exceed the limit, the last line says so.
pub async fn export_list<C: IntoCell, const N: usize>(
    w: &Locale,
    kind: ExportFormat,
    name: &str,
    head: [&str; N],
    rows: impl IntoIterator<Item = [C; N]>,
) -> Result<Response> {
    let mut rows: Vec<Vec<SheetCell>> = rows.into_iter().map(|row| row.map(C::into_cell).into()).collect();
    if truncate_to_page(&mut rows, EXPORT_ROWS_MAX) {
        let mut last = vec![w.t1("list-cut", "n", EXPORT_ROWS_MAX).into_cell()];
        last.resize(N, SheetCell::Text(String::new()));
        rows.push(last);
    }
    export_whole_table(kind, name, head.map(|key| w.t(key)).into(), rows).await
}

/// Exports a whole table, in either format, without a row limit. No cell is evaluated as a formula.
pub async fn export_whole_table(
    kind: ExportFormat,
    name: &str,
    head: Vec<String>,
    rows: Vec<Vec<SheetCell>>,
) -> Result<Response> {
    match kind {
        ExportFormat::Csv => export_csv(&format!("{name}.csv"), &head, &rows),
        ExportFormat::Workbook => {
            let title = name.to_owned();
            let write = move || {
                sheet::write_table_workbook(&title, &head, &rows).map_err(|error| Error::Internal(error.to_string()))
            };
            let bytes = run_blocking(write).await?;
            Ok(download_response(&format!("{name}.xlsx"), WORKBOOK_MEDIA_TYPE, bytes))
        }
    }
}

/// Exports sheets with titles and formulas as a workbook. CSV gets the header and values of the first sheet.
pub async fn export_sheets_with_formulas(kind: ExportFormat, name: &str, grids: Vec<SheetGrid>) -> Result<Response> {
    if let (ExportFormat::Csv, Some(first)) = (kind, grids.first()) {
        return export_csv(&format!("{name}.csv"), first.header(), &first.all_row_values());
    }
    let bytes =
        run_blocking(move || sheet::write_grid_workbook(&grids).map_err(|error| Error::Internal(error.to_string())))
            .await?;
    Ok(download_response(&format!("{name}.xlsx"), WORKBOOK_MEDIA_TYPE, bytes))
}

/// Exports a table as CSV with a byte order mark, so that office spreadsheets read it as UTF-8.
fn export_csv(name: &str, head: &[String], rows: &[Vec<SheetCell>]) -> Result<Response> {
    let mut writer = csv::Writer::from_writer(vec![0xef, 0xbb, 0xbf]);
    let broken = |e: csv::Error| Error::Internal(e.to_string());
    writer.write_record(head).map_err(broken)?;
    for row in rows {
        let written =
            row.iter().map(|cell| if let SheetCell::Text(text) = cell { marked(text) } else { cell.to_string() });
        writer.write_record(written).map_err(broken)?;
    }
    let bytes = writer.into_inner().map_err(|e| Error::Internal(e.to_string()))?;
    Ok(download_response(name, "text/csv; charset=utf-8", bytes))
}
