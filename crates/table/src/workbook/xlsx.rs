//! Reads the cells of `.xlsx` workbooks with calamine, one by one.

use super::grid::Grid;
use super::package::Package;
use super::values::format_cell;
use super::xlsx_layout::{find_struck_strings, read_comments, read_layout, read_sheet_paths, read_styles};
use crate::Error;
use calamine::{Reader as _, SheetType, SheetVisible, Xlsx};
use std::io::Cursor;

pub(super) fn read_xlsx(bytes: &[u8], mut package: Package<'_>, grid: &mut Grid) -> Result<(), Error> {
    let broken = |_| Error::Broken;
    let count_from_one = |at: u32| usize::try_from(at).unwrap_or(usize::MAX).saturating_add(1);
    let struck_strings = find_struck_strings(&mut package, grid.room.cells)?;
    let (paths, styles) = (read_sheet_paths(&mut package)?, read_styles(&mut package)?);
    let mut file: Xlsx<_> = Xlsx::new(Cursor::new(bytes)).map_err(broken)?;
    let listed: Vec<_> =
        file.sheets_metadata().iter().filter(|sheet| sheet.typ == SheetType::WorkSheet).cloned().collect();
    for about in listed {
        grid.start_sheet(&about.name, about.visible != SheetVisible::Visible)?;
        let path = paths.get(&about.name).ok_or(Error::Broken)?;
        grid.layout = read_layout(&mut package, path, &struck_strings)?;
        grid.layout.comments = read_comments(&mut package, path, grid.room.rows)?;

        let mut reader = file.worksheet_cells_reader(&about.name).map_err(broken)?;
        while !grid.ignores_cells()
            && let Some((cell, style)) = reader.next_cell_with_style_id().map_err(broken)?
        {
            let (row, column) = cell.get_position();
            let is_coloured = styles.is_coloured(style);
            let style = styles.get(style);
            let text = format_cell(cell.get_value(), style.format);
            grid.add_cell((count_from_one(row), count_from_one(column)), &text, style.is_struck)?;
            if is_coloured && !text.is_empty() {
                grid.layout.coloured_rows.insert(count_from_one(row));
            }
        }
    }
    Ok(())
}
