//! Recognises the format of a workbook and calls its reader.
//!
//! A file from outside may be damaged or may unpack to more than the machine has. No reader allocates a size that a file only claims:
//! each hands its cells one by one to a [`grid::Grid`], which holds them to the limits.

mod binary;
mod compound;
mod docx;
mod entities;
mod grid;
mod html;
mod html_styles;
mod markup;
mod ods;
mod package;
mod spreadsheet_ml;
mod styles;
mod values;
mod xls;
mod xls_strings;
mod xlsb;
mod xlsx;
mod xlsx_layout;

use crate::{Book, Error, Limits, decode};
use grid::Grid;
use markup::{Token, Tokens};
use package::Package;

enum Container {
    Zip,
    Compound,
    /// The records of an `.xls` sheet without a compound file around them, as simple exporters write them.
    BareRecords,
    Markup,
}

fn detect_container(bytes: &[u8]) -> Option<Container> {
    match bytes {
        [b'P', b'K', 3, 4, ..] => Some(Container::Zip),
        [0xd0, 0xcf, 0x11, 0xe0, ..] => Some(Container::Compound),
        [9, 0 | 2 | 4 | 8, 4 | 6 | 8 | 16, 0, ..] => Some(Container::BareRecords),
        _ => markup::starts_with_tag(bytes).then_some(Container::Markup),
    }
}

/// Whether a file starts like a workbook, a Word document or a web page, and so is no delimited text.
pub fn is_workbook(bytes: &[u8]) -> bool {
    detect_container(bytes).is_some()
}

pub(crate) fn read_workbook(bytes: &[u8], limits: Limits) -> Result<Book, Error> {
    // A damaged file may make a library panic.
    std::panic::catch_unwind(|| read_sheets(bytes, limits)).unwrap_or(Err(Error::Broken))
}

fn read_sheets(bytes: &[u8], limits: Limits) -> Result<Book, Error> {
    let mut grid = Grid::new(limits);
    match detect_container(bytes).ok_or(Error::Broken)? {
        Container::Zip => match Package::open(bytes, limits)? {
            package if package.has_part("meta-inf/manifest.xml") => ods::read_ods(package, &mut grid),
            package if package.has_part("workbook.bin") => xlsb::read_xlsb(package, &mut grid),
            package if package.has_part(docx::DOCUMENT_PART) => docx::read_docx(package, &mut grid),
            package => xlsx::read_xlsx(bytes, package, &mut grid),
        },
        Container::Compound => xls::read_xls(&compound::extract_workbook_stream(bytes)?, &mut grid),
        Container::BareRecords => xls::read_xls(bytes, &mut grid),
        Container::Markup => read_markup(&decode(bytes)?, &mut grid),
    }?;
    grid.into_book()
}

fn read_markup(text: &str, grid: &mut Grid) -> Result<(), Error> {
    match Tokens::new(text).find(|token| matches!(token, Token::Open(_))) {
        Some(Token::Open(root)) if root.name == "workbook" => spreadsheet_ml::read_spreadsheet_ml(text, grid),
        Some(Token::Open(root)) if root.name == "document" => ods::read_documents(&[text], grid),
        _ => html::read_html(text, grid),
    }
}
