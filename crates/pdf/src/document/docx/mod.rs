//! Writes a document as a Word file in the page layout of GB/T 9704-2012. Lengths are twips, a twentieth of a point.

mod package;

use super::{ColumnLayout, DocumentPart, PdfError, PrintableDocument, check_size};
use az::SaturatingAs;
use image::{GrayImage, ImageFormat, Luma};
use std::io::Cursor;
use svgtypes::{SimplePathSegment, SimplifyingPathParser};

/// 156 mm.
const TEXT_WIDTH: usize = 8845;
const QR_MODULE_PIXELS: u32 = 8;
const WRITING_LINE: &str = "________________";

fn format_paragraphs(style: &str, text: &str) -> String {
    let format_line = |line: &str| {
        // XML forbids these two, and Word then refuses the whole file.
        let line = paper::escape_xml(line).replace(['\u{fffe}', '\u{ffff}'], " ");
        // Without the hint, Word sets Chinese quotation marks and dashes in the Western font.
        let is_chinese = line.contains(|character| ('\u{3000}'..='\u{9fff}').contains(&character));
        let hint = if is_chinese { r#"<w:rPr><w:rFonts w:hint="eastAsia"/></w:rPr>"# } else { "" };

        format!(
            r#"<w:p><w:pPr><w:pStyle w:val="{style}"/></w:pPr><w:r>{hint}<w:t xml:space="preserve">{line}</w:t></w:r></w:p>"#
        )
    };
    text.lines().map(format_line).collect()
}

fn format_table<'a>(columns: &[ColumnLayout], head: &'a [String], rows: impl Iterator<Item = &'a [String]>) -> String {
    let share = |column: &ColumnLayout| match column {
        ColumnLayout::Wide => 4,
        ColumnLayout::Text => 2,
        ColumnLayout::Narrow | ColumnLayout::Number => 1,
    };
    let width = |column: &ColumnLayout| TEXT_WIDTH * share(column) / columns.iter().map(share).sum::<usize>();
    let format_cell = |(text, column): (&String, &ColumnLayout)| {
        // A cell must hold a paragraph.
        let text = format_paragraphs("TableText", if text.is_empty() { "\n" } else { text });
        format!(r#"<w:tc><w:tcPr><w:tcW w:w="{}" w:type="dxa"/></w:tcPr>{text}</w:tc>"#, width(column))
    };
    let format_row = |(at, row): (usize, &[String])| {
        let properties = if at == 0 {
            "<w:trPr><w:tblHeader/></w:trPr>"
        } else if head.is_empty() {
            ""
        } else {
            "<w:trPr><w:cantSplit/></w:trPr>"
        };
        format!("<w:tr>{properties}{}</w:tr>", row.iter().zip(columns).map(format_cell).collect::<String>())
    };
    let rows: String =
        [head].into_iter().chain(rows).enumerate().filter(|(_, row)| !row.is_empty()).map(format_row).collect();
    if rows.is_empty() {
        return rows;
    }
    let format_column = |column: &ColumnLayout| format!(r#"<w:gridCol w:w="{}"/>"#, width(column));
    let grid: String = columns.iter().map(format_column).collect();
    // Without a paragraph between them, Word joins two tables.
    let gap = format_paragraphs("TableText", "\n");
    let properties = format!(r#"<w:tblStyle w:val="TableGrid"/><w:tblW w:w="{TEXT_WIDTH}" w:type="dxa"/>"#);
    format!("<w:tbl><w:tblPr>{properties}</w:tblPr><w:tblGrid>{grid}</w:tblGrid>{rows}</w:tbl>{gap}")
}

/// Converts the horizontal strokes of [`paper::qr::render_svg`], because older versions of Word show no SVG.
fn convert_qr_to_png(svg: &str) -> Option<Vec<u8>> {
    let tree = roxmltree::Document::parse(svg).ok()?;
    let find = |name: &str| tree.descendants().find_map(|node| node.attribute(name));
    let side = u32::from(find("width")?.parse::<u8>().ok()?);
    let (mut modules, mut from) = (GrayImage::from_pixel(side, side, Luma([255])), 0);
    for segment in SimplifyingPathParser::from(find("d")?) {
        match segment.ok()? {
            SimplePathSegment::MoveTo { x, .. } => from = x.saturating_as(),
            SimplePathSegment::LineTo { x, y } => {
                for column in from..x.saturating_as() {
                    *modules.get_pixel_mut_checked(column, y.saturating_as())? = Luma([0]);
                }
            }
            _ => return None,
        }
    }
    let (pixels, mut png) = (side * QR_MODULE_PIXELS, Cursor::new(Vec::new()));
    let enlarged =
        GrayImage::from_fn(pixels, pixels, |x, y| *modules.get_pixel(x / QR_MODULE_PIXELS, y / QR_MODULE_PIXELS));
    enlarged.write_to(&mut png, ImageFormat::Png).ok()?;
    Some(png.into_inner())
}

fn format_picture(number: usize, points: [f32; 2]) -> String {
    const EMUS_PER_POINT: f32 = 12_700.0;
    let [width, height] = points.map(|side| format!("{:.0}", side * EMUS_PER_POINT));

    include_str!("picture.xml")
        .replace("{n}", &number.to_string())
        .replace("{width}", &width)
        .replace("{height}", &height)
}

fn format_part(part: &DocumentPart, images: &mut Vec<Vec<u8>>) -> Result<String, PdfError> {
    let (heading, body) =
        (|text: &str| format_paragraphs("Heading1", text), |text: &str| format_paragraphs("BodyText", text));
    Ok(match part {
        DocumentPart::Text { text, strong: true } => format_paragraphs("StrongText", text),
        DocumentPart::Text { text, .. } | DocumentPart::Picture { alt: text, .. } => body(text),
        DocumentPart::Heading { text } => heading(text),
        DocumentPart::Subheading { text } => format_paragraphs("Heading2", text),
        DocumentPart::Annex { label, title } => {
            heading(label)
                .replace("</w:pPr>", r#"<w:pageBreakBefore/><w:ind w:firstLineChars="0" w:firstLine="0"/></w:pPr>"#)
                + &format_paragraphs("Title", &format!("\n{title}"))
        }
        DocumentPart::Closing { text } => format_paragraphs("Signature", &format!("\n{text}")),
        DocumentPart::Facts { rows } => {
            let rows: Vec<_> = rows.iter().map(|(label, lines)| vec![label.clone(), lines.join("\n")]).collect();
            format_table(&[ColumnLayout::Narrow, ColumnLayout::Wide], &[], rows.iter().map(Vec::as_slice))
        }
        DocumentPart::Table { caption, columns, head, rows, sum, .. } => {
            heading(caption) + &format_table(columns, head, rows.iter().chain([sum]).map(Vec::as_slice))
        }
        DocumentPart::Box { heading: title, lines, note, qr } => {
            let mut xml = heading(title) + &body(&lines.join("\n")) + &body(note);
            if !qr.is_empty() {
                images.push(convert_qr_to_png(qr).ok_or_else(|| PdfError::from_rendering_cause("not a QR code"))?);
                xml += &format_picture(images.len(), [30.0 * crate::layout::POINTS_PER_MM; 2]);
            }
            xml
        }
        DocumentPart::Photo { jpeg, caption } => {
            images.push(jpeg.clone());
            format_picture(images.len(), super::open_photo(jpeg)?.1).replace("<w:pPr>", "<w:pPr><w:keepNext/>")
                + &format_paragraphs("TableText", caption).replace("</w:pPr>", r#"<w:jc w:val="center"/></w:pPr>"#)
        }
        DocumentPart::Lines { heading: title, count } => {
            heading(title) + &body(&WRITING_LINE.repeat(3)).repeat((*count).saturating_as())
        }
        DocumentPart::Signs { words } => {
            words.iter().map(|label| format_paragraphs("Signature", &format!("{label} {WRITING_LINE}"))).collect()
        }
    })
}

/// Renders the document as a `.docx` file on A4. It names its fonts and embeds none. A chart gives only its alternative text.
///
/// # Errors
/// [`PdfError::TooLong`] beyond the limits of a PDF, [`PdfError::Broken`] for an internal error.
pub fn render_docx(sheet: &PrintableDocument) -> Result<Vec<u8>, PdfError> {
    check_size(sheet)?;
    let mut body = format_paragraphs("Subtitle", &sheet.organ) + &format_paragraphs("Title", &sheet.title);
    body.extend(sheet.about.iter().map(|line| format_paragraphs("Subtitle", line)));
    let mut images = Vec::new();
    for (at, part) in sheet.parts.iter().enumerate() {
        let xml = format_part(part, &mut images)?;
        // The signature shares its page with the list of annexes and the last paragraph of the body.
        let is_on_last_page = sheet.find_first_annex().is_some_and(|first| at < first && first <= at + 3);
        body += &if is_on_last_page { xml.replace("</w:pPr>", "<w:keepNext/></w:pPr>") } else { xml };
    }
    body.extend(sheet.chop.iter().map(|line| format_paragraphs("Signature", line)));
    body.extend(sheet.foot.iter().map(|line| format_paragraphs("TableText", line)));
    if let Some((heading, qr)) = sheet.receipt.clone() {
        body += &format_part(&DocumentPart::Box { heading, lines: Vec::new(), note: String::new(), qr }, &mut images)?;
    }
    package::write_package(&body, &format_paragraphs("TableText", &sheet.mark), &images)
        .map_err(PdfError::from_rendering_cause)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_picture_of_a_qr_code_scans() {
        let png = convert_qr_to_png(&paper::qr::render_svg("https://example.org/m/1", "").unwrap()).unwrap();
        let grey = image::load_from_memory(&png).unwrap().to_luma8();
        let side = grey.width().saturating_as();
        let mut scan = rqrr::PreparedImage::prepare_from_greyscale(side, side, |x, y| grey.as_raw()[y * side + x]);
        assert_eq!(scan.detect_grids()[0].decode().unwrap().1, "https://example.org/m/1");
    }

    #[test]
    fn typed_text_stays_text_and_only_the_header_row_repeats() {
        let (head, row) = (["</w:t>&\u{ffff}\u{0}".to_owned()], [String::new()]);
        let xml =
            format!("<a xmlns:w='w'>{}</a>", format_table(&[ColumnLayout::Text], &head, [row.as_slice()].into_iter()));
        let tree = roxmltree::Document::parse(&xml).unwrap();
        assert_eq!(tree.descendants().find_map(|node| node.text()), Some("</w:t>&  "));
        assert_eq!(
            ["tr", "tblHeader", "p"].map(|tag| tree.descendants().filter(|node| node.has_tag_name(tag)).count()),
            [2, 1, 3]
        );
    }
}
