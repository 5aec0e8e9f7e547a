//! The one reader of tables: workbooks, Word documents, delimited files and pasted text. It is pure and has no sentences for people:
//! each caller words the errors. `docs/formats/tables.md` lists what it accepts.
//!
//! 1. [`Book::read`] turns bytes into [`Sheet`]s, and [`Book::choose`] picks one. [`Sheet::to_text`] gives text that a person can correct.
//! 2. [`Table::read`] (text) or [`Table::find`] (a sheet) finds the header and separates data from titles, totals and signatures.
//! 3. [`plain`], [`number`], [`money`], [`days`], [`digits`] and [`date`] read single cells. [`group`] joins equal faults.
//!
//! Callers with very large files use [`decode`], [`Header`] and [`Records`], which copy nothing.
//!
//! ```
//! use table::{Column, Limits, Table};
//! const COLUMNS: &[Column] = &[Column::needed(&["姓名", "name"]), Column::needed(&["金额", "amount"]).once()];
//! let table = Table::read("捐款名单\n金额（万元）;姓 名\n4.4;葛长山\n4.4;合计\n", COLUMNS, Limits::OFFICE).unwrap();
//! let cell = table.cell(&table.rows[0], 1).unwrap();
//! let fen = |text: &str| table::money(text, table.unit(1)).ok();
//! assert_eq!((cell.name().as_str(), fen(cell.text)), ("A3", Some(4_400_000)));
//! assert_eq!(table.check_sum(1, fen), None);
//! ```

mod blocks;
mod date;
mod encoding;
mod faults;
mod footer;
mod formula;
mod header;
mod layout;
mod lookup;
mod mapping;
mod names;
mod number;
mod numerals;
mod records;
mod sheet;
mod table;
mod workbook;

pub use blocks::{ColumnMarks, PlainRows};
pub use date::{Date, DateError, date, date_range};
pub use encoding::{decode, decode_as, guess_encoding};
pub use faults::{Error, cell_name, column_name, group, list_row_ranges, row_ranges};
pub use footer::{Mismatch, Total, is_author_label};
pub use formula::{is_formula, marked, unmarked};
pub use header::{Column, HEADER_ROWS_MAX, Header, Kind};
pub use layout::JoinedSheets;
pub use lookup::Lookup;
pub use mapping::{ColumnGuess, IGNORED_MARK};
pub use names::{header_name, is_invisible, narrow, plain, visible};
pub use number::{Number, NumberError, days, digits, foreign_number, money, number, quantity, whole};
pub use records::{Records, SEPARATORS, quoted, separator};
pub use sheet::{Area, Book, Limits, Row, Sheet, rows_to_text};
pub use table::{Cell, Table};
pub use workbook::is_workbook;
