//! Reads the tables of a Word document, each as one sheet. It reads what the page shows once all tracked changes are accepted.

use super::grid::Grid;
use super::markup::{Tag, Token, Tokens};
use super::package::Package;
use crate::names::trim_invisible;
use crate::{Area, Error};
use std::collections::{BTreeMap, BTreeSet};

pub(super) const DOCUMENT_PART: &str = "word/document.xml";
const SHEET_NAME_CHARS_MAX: usize = 30;

/// Deleted text, former formats, the format of a paragraph's mark, phonetic guides, and drawings with paragraphs of their own.
const SKIPPED_ELEMENTS: [&str; 12] = [
    "del",
    "movefrom",
    "rprchange",
    "tcprchange",
    "trprchange",
    "ppr",
    "rt",
    "drawing",
    "pict",
    "object",
    "alternatecontent",
    "txbxcontent",
];

/// The text of a paragraph, or of all paragraphs of a cell.
#[derive(Default)]
struct ShownText {
    text: String,
    has_struck_run: bool,
}

impl ShownText {
    /// Appends the paragraph that has just opened.
    fn read_paragraph(&mut self, tokens: &mut Tokens<'_>) {
        let is_on = |tag: &Tag<'_>| !matches!(tag.get("val").as_deref(), Some("0" | "false" | "off"));
        let mut is_struck = false;
        let mut is_hidden = false;
        let mut in_text = false;
        self.text.extend((!self.text.is_empty()).then_some('\n'));

        while let Some(token) = tokens.next() {
            match token {
                Token::Open(tag) => match tag.name.as_str() {
                    name if SKIPPED_ELEMENTS.contains(&name) => tokens.skip_element(name),
                    "r" => (is_struck, is_hidden) = (false, false),
                    "strike" | "dstrike" => is_struck |= is_on(&tag),
                    "vanish" => is_hidden = is_on(&tag),
                    "t" => in_text = true,
                    "br" | "cr" => self.text.push('\n'),
                    "tab" => self.text.push(' '),
                    "nobreakhyphen" => self.text.push('-'),
                    _ => {}
                },
                Token::Text(more) if in_text && !is_hidden => {
                    self.has_struck_run |= is_struck && !trim_invisible(&more).is_empty();
                    self.text.push_str(&more);
                }
                Token::Close(name) if name == "t" => in_text = false,
                Token::Close(name) if name == "p" => break,
                _ => {}
            }
        }
    }
}

struct TableCell {
    shown: ShownText,
    columns: usize,
    /// Whether it is the lower part of a cell that spans several rows.
    continues_above: bool,
}

/// Reads the cell that has just opened. A table inside it gives its text, line by line.
fn read_cell(tokens: &mut Tokens<'_>) -> TableCell {
    let mut cell = TableCell { shown: ShownText::default(), columns: 1, continues_above: false };
    let mut depth = 1_usize;

    while depth > 0
        && let Some(token) = tokens.next()
    {
        match token {
            Token::Open(tag) => match tag.name.as_str() {
                name if SKIPPED_ELEMENTS.contains(&name) => tokens.skip_element(name),
                "p" => cell.shown.read_paragraph(tokens),
                "tc" => depth += 1,
                "gridspan" if depth == 1 => cell.columns = tag.get_count("val").unwrap_or(1),
                "vmerge" if depth == 1 => cell.continues_above = tag.get("val").as_deref() != Some("restart"),
                _ => {}
            },
            Token::Close(name) if name == "tc" => depth -= 1,
            _ => {}
        }
    }
    cell
}

fn read_table(tokens: &mut Tokens<'_>, grid: &mut Grid) -> Result<(), Error> {
    // The latest cell that began in each column. Word does not say beforehand how many rows it will span.
    let mut open_areas = BTreeMap::<usize, Area>::new();
    let is_merged = |area: &Area| area.bottom > area.top || area.right > area.left;
    let mut row = 0;
    let mut column = 1;

    while let Some(token) = tokens.next() {
        match token {
            Token::Open(tag) => match tag.name.as_str() {
                name if SKIPPED_ELEMENTS.contains(&name) => tokens.skip_element(name),
                "tr" => (row, column) = (row + 1, 1),
                "gridbefore" => column += tag.get_count("val").unwrap_or(0),
                "tc" => {
                    let cell = read_cell(tokens);
                    // An empty cell is remembered too, so it counts against the limit.
                    grid.room.deduct_cells_and_bytes(0, size_of::<Area>())?;

                    match open_areas.get_mut(&column).filter(|area| cell.continues_above && area.bottom + 1 == row) {
                        Some(area) => area.bottom = row,
                        None => {
                            let area = Area { top: row, left: column, bottom: row, right: column + cell.columns - 1 };
                            grid.layout.merged.extend(open_areas.insert(column, area).filter(is_merged));
                            grid.add_cell((row, column), &cell.shown.text, cell.shown.has_struck_run)?;
                        }
                    }
                    column += cell.columns;
                }
                _ => {}
            },
            Token::Close(name) if name == "tbl" => break,
            _ => {}
        }
    }

    grid.layout.merged.extend(open_areas.into_values().filter(is_merged));
    grid.layout.merged.sort_by_key(|area| (area.top, area.left));
    Ok(())
}

/// A sheet is named after the last line above its table, such as 附件2 任务清单, or else by its number.
pub(super) fn read_docx(mut package: Package<'_>, grid: &mut Grid) -> Result<(), Error> {
    let document = String::from_utf8(package.read_part(DOCUMENT_PART)?).map_err(|_| Error::Broken)?;
    let mut tokens = Tokens::new(&document);
    let mut caption = String::new();
    let mut names = BTreeSet::new();

    while let Some(token) = tokens.next() {
        match token {
            Token::Open(tag) if tag.name == "p" => {
                let mut paragraph = ShownText::default();
                paragraph.read_paragraph(&mut tokens);
                if let Some(line) = paragraph.text.lines().map(trim_invisible).rfind(|line| !line.is_empty()) {
                    caption = line.chars().take(SHEET_NAME_CHARS_MAX).collect();
                }
            }
            Token::Open(tag) if tag.name == "tbl" => {
                let mut name = std::mem::take(&mut caption);
                if name.is_empty() || names.contains(&name) {
                    name = format!("{name}({})", names.len() + 1);
                }

                grid.start_sheet(&name, false)?;
                names.insert(name);
                read_table(&mut tokens, grid)?;
            }
            Token::Close(name) if name == "body" => return Ok(()),
            _ => {}
        }
    }
    Err(Error::Broken)
}
