//! Renders documents as PDF or as Word files. A document is plain data, a [`PrintableDocument`] of [`DocumentPart`]s.
//!
//! No text is interpreted as markup, so user input is printed as typed. A character that no installed font has becomes a
//! stand-in, and the page names it ([`crate::missing_characters`]).

mod docx;
mod form;
mod official;
mod parts;
mod table;

use crate::layout::PagedDocument;
use crate::missing_characters::add_missing_character_warnings;
use crate::writer::write_pdf;

pub use crate::error::PdfError;
pub use crate::fonts::{Fonts, SYSTEM_FONT_FOLDERS};
pub use docx::render_docx;

/// The size limit for a document's data. A sign-in sheet of ten thousand households stays below it.
pub const DOCUMENT_BYTES_MAX: usize = 2 * 1024 * 1024;

/// The limit on the rows of all tables in a document: about three hundred pages.
pub const TABLE_ROWS_MAX: usize = 10_000;

/// The content of a printable document, on A4 or A6 paper.
#[derive(Clone, Debug, Default)]
pub struct PrintableDocument {
    /// The language tag: `zh-CN` or `en`.
    pub lang: String,
    /// The title in the PDF's metadata, which viewers show in the title bar.
    pub name: String,
    /// The issuing body, printed above the title.
    pub organ: String,
    /// The title in large letters.
    pub title: String,
    /// Subtitle lines, printed under the title.
    pub about: Vec<String>,
    /// The body of the document, from top to bottom.
    pub parts: Vec<DocumentPart>,
    /// Small print at the end that names the document's source.
    pub foot: Vec<String>,
    /// The caption at the place for the official seal; `None` if the document is not sealed.
    pub chop: Option<String>,
    /// The caption and the QR code of a signed receipt, beside the closing lines.
    pub receipt: Option<(String, String)>,
    /// Whether to use smaller type, so that a long text stays on one page.
    pub small: bool,
    /// Whether to use larger type, for posting on a wall.
    pub large: bool,
    /// Whether to use A6 instead of A4, for a small sign on a pole or a street lamp.
    pub a6: bool,
    /// The grey watermark on every page, which says that the document is not genuine. Empty for a real document.
    pub mark: String,
}

impl PrintableDocument {
    /// Every text that can hold somebody's own words.
    pub fn list_texts_mut(&mut self) -> Vec<&mut String> {
        let around = [&mut self.name, &mut self.title].into_iter().chain(&mut self.about).chain(&mut self.foot);
        around.chain(self.parts.iter_mut().flat_map(DocumentPart::list_texts_mut)).collect()
    }

    /// The index after the [`DocumentPart::Closing`], which only an official document has.
    fn find_first_annex(&self) -> Option<usize> {
        self.parts.iter().position(|part| matches!(part, DocumentPart::Closing { .. })).map(|at| at + 1)
    }
}

/// The width and alignment of a table column.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ColumnLayout {
    /// A text column; such columns share the remaining width.
    #[default]
    Text,
    /// A text column with a double share of the width.
    Wide,
    /// A column as wide as its content.
    Narrow,
    /// A right-aligned column as wide as its content.
    Number,
}

/// One part of a document.
#[derive(Clone, Debug)]
pub enum DocumentPart {
    /// A paragraph. Line breaks in it are kept.
    Text {
        text: String,
        /// Whether the text is bold.
        strong: bool,
    },
    /// A section heading. It is never left alone at the bottom of a page.
    Heading { text: String },
    /// A heading of the second level.
    Subheading { text: String },
    /// The office's name and the date below the body, on the right. Annexes follow it.
    Closing { text: String },
    /// Begins an annex of an official document on a new page.
    Annex { label: String, title: String },
    /// A list of labelled values.
    Facts {
        /// Each label with the lines of its value.
        rows: Vec<(String, Vec<String>)>,
    },
    /// A table. Its header row repeats on every page.
    Table {
        /// The caption above the table; empty for none.
        caption: String,
        /// The layout of each column; every row has one cell per column.
        columns: Vec<ColumnLayout>,
        /// The column headers; empty for no header row.
        head: Vec<String>,
        rows: Vec<Vec<String>>,
        /// The totals row; empty for none.
        sum: Vec<String>,
        /// The row height in millimetres, for rows that are filled in by hand; zero to fit the text.
        tall: u32,
    },
    /// A framed box that tells readers what they can do, with a QR code.
    Box {
        heading: String,
        /// The possible actions, one per line.
        lines: Vec<String>,
        /// A note under the lines; empty for none.
        note: String,
        /// The QR code as SVG, from [`paper::qr::render_svg`]; empty for none.
        qr: String,
    },
    /// Empty lines to write on.
    Lines {
        /// The label that says what to write on the lines.
        heading: String,
        count: u32,
    },
    /// An SVG drawing from [`paper::chart`] or [`paper::qr`].
    Picture {
        svg: String,
        /// The alternative text for screen readers.
        alt: String,
        /// The width as a percentage of the page's width.
        width: u32,
    },
    /// A photo with its caption.
    Photo { jpeg: Vec<u8>, caption: String },
    /// Labelled signature lines.
    Signs {
        /// The label of each signature line.
        words: Vec<String>,
    },
}

impl DocumentPart {
    /// A paragraph.
    pub fn paragraph(text: impl Into<String>) -> Self {
        Self::Text { text: text.into(), strong: false }
    }
    /// A paragraph in bold.
    pub fn bold_paragraph(text: impl Into<String>) -> Self {
        Self::Text { text: text.into(), strong: true }
    }
    /// Builds a list of labelled one-line values, leaving out the empty ones.
    pub fn labelled_values(rows: impl IntoIterator<Item = (String, String)>) -> Self {
        let rows = rows.into_iter().filter(|(_, text)| !text.is_empty());
        Self::Facts { rows: rows.map(|(name, text)| (name, vec![text])).collect() }
    }

    fn list_texts_mut(&mut self) -> Vec<&mut String> {
        match self {
            Self::Text { text, .. }
            | Self::Heading { text }
            | Self::Subheading { text }
            | Self::Closing { text }
            | Self::Annex { title: text, .. }
            | Self::Lines { heading: text, .. }
            | Self::Picture { alt: text, .. }
            | Self::Photo { caption: text, .. } => vec![text],
            Self::Facts { rows } => rows.iter_mut().flat_map(|(name, lines)| lines.iter_mut().chain([name])).collect(),
            Self::Table { caption, head, rows, sum, .. } => {
                rows.iter_mut().flatten().chain(head).chain(sum).chain([caption]).collect()
            }
            Self::Box { heading, lines, note, .. } => lines.iter_mut().chain([heading, note]).collect(),
            Self::Signs { words } => words.iter_mut().collect(),
        }
    }

    fn count_rows(&self) -> usize {
        match self {
            Self::Table { rows, .. } => rows.len(),
            Self::Facts { rows } => rows.len(),
            Self::Box { lines, .. } => lines.len(),
            Self::Lines { count, .. } => usize::try_from(*count).unwrap_or(usize::MAX),
            _ => 1,
        }
    }

    fn count_bytes(&self) -> usize {
        match self {
            Self::Text { text, .. }
            | Self::Heading { text }
            | Self::Subheading { text }
            | Self::Closing { text }
            | Self::Annex { title: text, .. }
            | Self::Lines { heading: text, .. } => count_bytes([text]),
            Self::Facts { rows } => rows.iter().map(|(name, lines)| count_bytes(lines.iter().chain([name]))).sum(),
            Self::Table { caption, head, rows, sum, .. } => {
                count_bytes(rows.iter().flatten().chain(head).chain(sum).chain([caption]))
            }
            Self::Box { heading, lines, note, qr } => count_bytes(lines.iter().chain([heading, note, qr])),
            Self::Picture { svg, alt, .. } => count_bytes([svg, alt]),
            Self::Photo { jpeg, caption } => jpeg.len() + count_bytes([caption]),
            Self::Signs { words } => count_bytes(words),
        }
    }
}

/// The total size of the texts in bytes, plus a few bytes per text, because even an empty text takes room on paper.
fn count_bytes<'a>(texts: impl IntoIterator<Item = &'a String>) -> usize {
    texts.into_iter().map(|text| text.len() + 3).sum()
}

/// Reads a JPEG, and gives its size on paper in points.
fn open_photo(jpeg: &[u8]) -> Result<(krilla::image::Image, [f32; 2]), PdfError> {
    const LONGER_SIDE: f32 = 100.0 * crate::layout::POINTS_PER_MM;

    let image = krilla::image::Image::from_jpeg(jpeg.to_vec().into(), true).map_err(PdfError::Broken)?;
    let [width, height] = <[u32; 2]>::from(image.size()).map(az::cast::<u32, f32>);
    Ok((image, [width, height].map(|side| side * LONGER_SIDE / width.max(height))))
}

fn check_size(sheet: &PrintableDocument) -> Result<(), PdfError> {
    let PrintableDocument { name, organ, title, about, parts, foot, chop, mark, .. } = sheet;
    let rows = parts.iter().map(DocumentPart::count_rows).fold(0, usize::saturating_add);
    let around = count_bytes([name, organ, title, mark].into_iter().chain(about).chain(foot).chain(chop));
    if rows > TABLE_ROWS_MAX || around + parts.iter().map(DocumentPart::count_bytes).sum::<usize>() > DOCUMENT_BYTES_MAX
    {
        return Err(PdfError::TooLong);
    }
    Ok(())
}

fn lay_out_document(sheet: &PrintableDocument, fonts: &Fonts) -> Result<PagedDocument, PdfError> {
    check_size(sheet)?;
    let mut document = match sheet.find_first_annex() {
        Some(first_annex) => official::lay_out_official_document(sheet, first_annex, fonts),
        None => form::lay_out_sheet(sheet, fonts),
    }?;
    // The bottom margin holds the page number.
    let in_top_margin = if sheet.a6 { [8.0, 6.0] } else { [20.0, 12.0] };
    add_missing_character_warnings(&mut document, in_top_margin, &sheet.lang, fonts)?;
    Ok(document)
}

/// Renders the document as a PDF file. The same sheet and fonts give the same bytes.
///
/// A long document takes seconds of CPU time, so call this on a blocking thread.
///
/// # Errors
/// [`PdfError::NoFont`] if the fonts have been removed, [`PdfError::TooLong`] beyond [`DOCUMENT_BYTES_MAX`] and
/// [`TABLE_ROWS_MAX`], [`PdfError::Broken`] for an internal error.
pub fn render_sheet_pdf(sheet: &PrintableDocument, fonts: &Fonts) -> Result<Vec<u8>, PdfError> {
    write_pdf(lay_out_document(sheet, fonts)?, &sheet.name, &sheet.lang)
}

#[cfg(test)]
mod tests;
