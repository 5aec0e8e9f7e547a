//! Tables as people save them.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests stop where something is not as it must be")]

mod cells;
mod damage;
mod encodings;
mod exports;
mod forms;
mod structure;
mod word;
mod workbooks;

use table::{Book, Column, Limits, Table};

const COLUMNS: &[Column] = &[
    Column::needed(&["姓名", "name"]),
    Column::optional(&["户号", "户主姓名", "户主"]),
    Column::needed(&["金额", "amount"]).once(),
];

/// Each row as its number and its wanted cells.
fn rows(table: &Table) -> Vec<(usize, [&str; 3])> {
    table.rows.iter().map(|row| (row.number, [0, 1, 2].map(|wanted| table.text(row, wanted)))).collect()
}

fn of_file(bytes: &[u8]) -> Table {
    Table::find(&Book::read(bytes, Limits::OFFICE).unwrap().sheets[0], COLUMNS).unwrap()
}
