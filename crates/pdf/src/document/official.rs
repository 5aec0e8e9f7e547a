//! The page of GB/T 9704-2012: its margins, type sizes, indents and page numbers. The typeface is the installed one.

use super::DocumentPart;
use super::PrintableDocument;
use super::form::{DocumentLayoutBuilder, with_space_above};
use crate::error::PdfError;
use crate::fonts::Fonts;
use crate::layout::{A4_SIZE, LayoutBlock, POINTS_PER_MM, PagedDocument, paginate_blocks};
use crate::tags::StructureTags;
use crate::text::{Align, TextStyle, Typesetter};
use krilla::tagging::Tag;
use std::num::NonZeroU16;

/// 22 lines fill the text area.
const LINE_PITCH: f32 = 225.0 * POINTS_PER_MM / 22.0;

fn indent_part(part: &DocumentPart) -> DocumentPart {
    let mut part = part.clone();
    if let DocumentPart::Text { text, .. } | DocumentPart::Heading { text } | DocumentPart::Subheading { text } =
        &mut part
    {
        *text = text.lines().map(|line| format!("\u{3000}\u{3000}{line}")).collect::<Vec<_>>().join("\n");
    }
    part
}

pub(super) fn lay_out_official_document(
    sheet: &PrintableDocument,
    first_annex: usize,
    fonts: &Fonts,
) -> Result<PagedDocument, PdfError> {
    let [left, top, width, height, above_number] = [28.0, 37.0, 156.0, 225.0, 5.0].map(|mm| mm * POINTS_PER_MM);
    // The tracking fits 28 characters into a line.
    let (typesetter, body) =
        (Typesetter::new(fonts, &sheet.lang)?, TextStyle { tracking: -0.014, ..TextStyle::new(16.0) });
    let gap = LINE_PITCH - typesetter.measure_empty_line_height(body);
    let mut form = DocumentLayoutBuilder {
        typesetter,
        tags: StructureTags::default(),
        body: TextStyle { leading: gap / body.size, ..body },
        width,
        height,
    };
    let mut blocks = vec![form.lay_out_text(
        &sheet.title,
        TextStyle::new(22.0).bold().with_alignment(Align::Centre),
        width,
        Tag::Hn(NonZeroU16::MIN, Some(sheet.title.clone())),
    )];
    blocks.extend(form.lay_out_paragraph(&sheet.about.join("\n"), form.body.with_alignment(Align::Centre)));
    let mut pages = Vec::new();
    for (at, part) in sheet.parts.iter().enumerate() {
        if at == first_annex || matches!(part, DocumentPart::Annex { .. }) {
            pages.extend(paginate_blocks(std::mem::take(&mut blocks), height));
            form.body = TextStyle::new(10.5);
        }
        // The signature shares its page with the list of annexes and the last lines of the body.
        blocks
            .iter_mut()
            .rev()
            .take(if at + 1 == first_annex { 8 } else { 0 })
            .for_each(|line| line.keep_with_next = true);
        let empty_line = if at == 0 || at + 1 == first_annex { LINE_PITCH } else { 0.0 };
        blocks.extend(with_space_above(gap + empty_line, form.lay_out_part(&indent_part(part))?));
    }
    if let Some(last) = blocks.last_mut() {
        last.keep_with_next = true;
    }
    blocks.extend(form.lay_out_closing_lines(sheet));
    pages.extend(paginate_blocks(blocks, height));
    let watermark = form.lay_out_watermark(sheet, A4_SIZE);
    for (number, items) in (1_u32..).zip(&mut pages) {
        let style = TextStyle::new(14.0).with_alignment(if number % 2 == 1 { Align::Right } else { Align::Left });
        let mut page = LayoutBlock::default();
        page.place_block(left, top, LayoutBlock { items: std::mem::take(items), ..LayoutBlock::default() });
        page.place_block(
            left + style.size,
            top + height + above_number,
            LayoutBlock::from_lines(
                form.typesetter.typeset_lines(&format!("— {number} —"), style, width - 2.0 * style.size),
                None,
            ),
        );
        page.items.extend(watermark.clone());
        *items = page.items;
    }
    Ok(PagedDocument { size: A4_SIZE, pages, tags: form.tags })
}
