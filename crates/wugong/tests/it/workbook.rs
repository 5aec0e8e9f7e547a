//! Reads exported workbooks with calamine alone, so that none of our code judges the type of a cell.

use calamine::{Data, Reader as _, Xlsx};

/// The cells of the first sheet. It fails if the sheet has a formula, or a day that is written as text.
pub fn cells(bytes: &[u8]) -> Vec<Vec<Data>> {
    let mut book: Xlsx<_> = Xlsx::new(std::io::Cursor::new(bytes)).unwrap();
    let name = book.sheet_names().remove(0);
    assert_eq!(book.worksheet_formula(&name).unwrap().used_cells().count(), 0);
    let rows: Vec<Vec<Data>> = book.worksheet_range(&name).unwrap().rows().map(<[Data]>::to_vec).collect();
    for cell in rows.iter().skip(1).flatten() {
        assert!(
            !matches!(cell, Data::String(text) if civic::time::Day::parse(text).is_some()),
            "{name}: {cell} is text"
        );
    }
    rows
}

/// The same as text.
pub fn rows(bytes: &[u8]) -> Vec<Vec<String>> {
    let text = |cell: &Data| match cell {
        Data::DateTime(at) => {
            let (year, month, day, ..) = at.to_ymd_hms_milli();
            format!("{year}-{month:02}-{day:02}")
        }
        other => other.to_string(),
    };
    cells(bytes).iter().map(|row| row.iter().map(text).collect()).collect()
}

/// The result of `=SUM()` over the column with this header: text counts as nothing.
pub fn sum(bytes: &[u8], header: &str) -> String {
    let at = rows(bytes)[0].iter().position(|name| name == header).unwrap();
    cells(bytes).iter().map(|row| if let Data::Float(n) = row[at] { n } else { 0.0 }).sum::<f64>().to_string()
}
