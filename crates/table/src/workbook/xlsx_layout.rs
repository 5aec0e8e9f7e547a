//! Reads from the XML of an `.xlsx` workbook what calamine does not report: hidden rows and columns, struck text, colours,
//! comments, and the zeros that a number format adds (`007`). Merged areas are read in the same pass.

use super::grid::Layout;
use super::package::{Package, read_attribute, read_number_attribute};
use super::styles::Styles;
use crate::{Area, Error};
use quick_xml::events::{BytesStart, Event};
use std::collections::{BTreeMap, BTreeSet};

/// Parses a cell name such as `C12` into its row and column.
fn parse_cell_name(name: &str) -> Option<(usize, usize)> {
    let (letters, row) =
        name.split_at(name.find(|c: char| !c.is_ascii_uppercase()).filter(|length| (1..=3).contains(length))?);
    Some((row.parse().ok()?, letters.bytes().fold(0, |column, letter| 26 * column + usize::from(letter - b'A') + 1)))
}

fn parse_merged_area(element: &BytesStart<'_>) -> Option<Area> {
    let range = read_attribute(element, "ref")?;
    let (first, last) = range.split_once(':')?;
    let ((top, left), (bottom, right)) = (parse_cell_name(first)?, parse_cell_name(last)?);
    Some(Area { top, left, bottom, right })
}

fn is_switched_on(element: &BytesStart<'_>) -> bool {
    !matches!(read_attribute(element, "val").as_deref(), Some("0" | "false"))
}

/// Follows the runs of rich text, and returns whether this event is text of a struck run.
fn track_struck_run(event: &Event<'_>, in_struck_run: &mut bool) -> bool {
    match event {
        Event::Start(element) | Event::Empty(element) if element.local_name().as_ref() == "strike" => {
            *in_struck_run = is_switched_on(element);
        }
        Event::End(element) if matches!(element.local_name().as_ref(), "r" | "font") => *in_struck_run = false,
        Event::Text(text) => return *in_struck_run && !text.trim().is_empty(),
        Event::GeneralRef(_) | Event::CData(_) => return *in_struck_run,
        _ => {}
    }
    false
}

/// The indexes of the shared strings with a struck run. Refuses more than `max` strings, also if they are only
/// declared, because calamine reserves memory for that many.
pub(super) fn find_struck_strings(package: &mut Package<'_>, max: usize) -> Result<BTreeSet<usize>, Error> {
    let (mut struck, mut count, mut claimed, mut in_struck_run) = (BTreeSet::new(), 0_usize, 0, false);
    package.visit_events("sharedstrings.xml", &mut |event| {
        if track_struck_run(event, &mut in_struck_run) {
            struck.extend(count.checked_sub(1));
        }
        if let Event::Start(element) | Event::Empty(element) = event {
            count += usize::from(element.local_name().as_ref() == "si");
            claimed = claimed.max(read_number_attribute(element, "uniqueCount").unwrap_or(0));
        }
    })?;
    if claimed.max(count) > max { Err(Error::TooLarge) } else { Ok(struck) }
}

/// The path of each sheet, by the sheet's name.
pub(super) fn read_sheet_paths(package: &mut Package<'_>) -> Result<BTreeMap<String, String>, Error> {
    let (mut targets, mut paths) = (package.read_relationships("workbook.xml.rels")?, BTreeMap::new());
    package.visit_elements("workbook.xml", &mut |tag, element| {
        if tag == "sheet" {
            let path = read_attribute(element, "id").and_then(|id| targets.remove(&id));
            paths.extend(read_attribute(element, "name").zip(path));
        }
    })?;
    Ok(paths)
}

/// Black, white and grey are no colours, and neither are the first two of a theme or the palette's defaults.
fn is_colour(element: &BytesStart<'_>) -> bool {
    if let Some(rgb) = read_attribute(element, "rgb") {
        let channel = |from_end: usize| rgb.get(rgb.len().checked_sub(from_end)?..)?.get(..2);
        return channel(2) != channel(4) || channel(4) != channel(6);
    }

    let is_from_theme = read_number_attribute(element, "theme").is_some_and(|theme| theme > 1);
    is_from_theme || read_number_attribute(element, "indexed").is_some_and(|index| matches!(index, 2..=7 | 10..=62))
}

/// The comments of the sheet at this path, each row's joined and cut short.
pub(super) fn read_comments(
    package: &mut Package<'_>,
    sheet_path: &str,
    rows_max: usize,
) -> Result<BTreeMap<usize, String>, Error> {
    const COMMENT_BYTES_MAX: usize = 600;

    let file_name = sheet_path.rsplit('/').next().unwrap_or_default();
    let targets = package.read_relationships(&format!("{file_name}.rels"))?;
    let mut comments: BTreeMap<usize, String> = BTreeMap::new();
    let mut row = None;

    for path in targets.values().filter(|path| path.contains("comment") && !path.contains("threaded")) {
        package.visit_events(path, &mut |event| match event {
            Event::Start(element) if element.local_name().as_ref() == "comment" => {
                row = read_attribute(element, "ref").and_then(|name| parse_cell_name(&name)).map(|(row, _)| row);
            }
            Event::End(element) if element.local_name().as_ref() == "comment" => row = None,
            Event::Text(text) if comments.len() < rows_max && !text.trim().is_empty() => {
                let comment = row.map(|row| comments.entry(row).or_default());
                if let Some(comment) = comment.filter(|comment| comment.len() < COMMENT_BYTES_MAX) {
                    comment.extend(text.trim().chars().take(COMMENT_BYTES_MAX).chain([' ']));
                }
            }
            _ => {}
        })?;
    }
    Ok(comments)
}

pub(super) fn read_styles(package: &mut Package<'_>) -> Result<Styles, Error> {
    let mut styles = Styles::default();
    let mut section = String::new();
    let mut coloured_fonts = BTreeSet::new();
    let mut coloured_fills = BTreeSet::new();
    let mut fill_count = 0_usize;

    package.visit_elements("styles.xml", &mut |tag, element| {
        let number = |name| read_number_attribute(element, name).unwrap_or(0);
        match (section.as_str(), tag) {
            (_, "numFmts" | "fonts" | "fills" | "borders" | "cellXfs" | "cellStyleXfs" | "dxfs") => {
                tag.clone_into(&mut section)
            }
            ("numFmts", "numFmt") => {
                styles.add_format(number("numFmtId"), &read_attribute(element, "formatCode").unwrap_or_default())
            }
            ("fonts", "font") => styles.struck_fonts.push(false),
            ("fonts", "strike") => {
                if let Some(struck) = styles.struck_fonts.last_mut() {
                    *struck = is_switched_on(element);
                }
            }
            ("fonts", "color") if is_colour(element) => coloured_fonts.extend(styles.struck_fonts.len().checked_sub(1)),
            ("fills", "fill") => fill_count += 1,
            ("fills", "fgColor") if is_colour(element) => coloured_fills.extend(fill_count.checked_sub(1)),
            ("cellXfs", "xf") => {
                styles.add_style(number("fontId"), number("numFmtId"));
                if coloured_fonts.contains(&number("fontId")) || coloured_fills.contains(&number("fillId")) {
                    styles.colour_last_style();
                }
            }
            _ => {}
        }
    })?;
    Ok(styles)
}

/// The layout of the sheet at this path.
pub(super) fn read_layout(
    package: &mut Package<'_>,
    path: &str,
    struck_strings: &BTreeSet<usize>,
) -> Result<Layout, Error> {
    if !package.has_part(path) {
        return Err(Error::Broken);
    }
    let (mut layout, mut row, mut column) = (Layout::default(), 0_usize, 0);
    let (mut is_shared, mut in_struck_run) = (false, false);
    let hidden = |element: &BytesStart<'_>, size| {
        matches!(read_attribute(element, "hidden").as_deref(), Some("1" | "true"))
            || read_number_attribute(element, size) == Some(0)
    };
    package.visit_events(path, &mut |event| {
        let names_struck_string = is_shared
            && matches!(event, Event::Text(text) if text.trim().parse().is_ok_and(|at| struck_strings.contains(&at)));
        if track_struck_run(event, &mut in_struck_run) || names_struck_string {
            layout.struck_cells.insert((row, column));
        }
        let (Event::Start(element) | Event::Empty(element)) = event else { return };
        let number = |name| read_number_attribute(element, name);
        match element.local_name().as_ref() {
            "row" => {
                (row, column) = (number("r").unwrap_or(row.saturating_add(1)), 0);
                layout.hidden_rows.extend(hidden(element, "ht").then_some(row..=row));
            }
            "c" => {
                column =
                    read_attribute(element, "r").and_then(|name| parse_cell_name(&name)).map_or(column + 1, |at| at.1);
                is_shared = !struck_strings.is_empty() && read_attribute(element, "t").as_deref() == Some("s");
            }
            "col" if hidden(element, "width") => {
                layout.hidden_columns.extend(number("min").zip(number("max")).map(|(min, max)| min..=max))
            }
            "mergeCell" => layout.merged.extend(parse_merged_area(element)),
            "v" => {}
            _ => is_shared = false,
        }
    })?;
    Ok(layout)
}
