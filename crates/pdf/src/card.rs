//! Renders a card for sharing in chat groups: one JPEG with a photo, a few lines of text and a QR code. One point of
//! its layout is one pixel.

use crate::error::PdfError;
use crate::fonts::{Fonts, is_private_use};
use crate::layout::{LayoutBlock, PageItemContent};
use crate::text::{TextStyle, TypesetLine, Typesetter};
use az::{Az, SaturatingAs};
use image::imageops::{FilterType, replace};
use image::{Rgb, RgbImage};
use skrifa::outline::OutlinePen;
use tiny_skia::{FillRule, Mask, PathBuilder, Transform};

/// The width of a card, in pixels. The height depends on the text.
pub const CARD_WIDTH_PIXELS: u32 = 720;
const TOP_BAR_HEIGHT: u32 = 12;
const PHOTO_HEIGHT: u32 = 440;
/// The height of the footer, which is also the space for the QR code. A URL with an id still gets six pixels per
/// module.
const FOOTER_HEIGHT: u32 = 320;
const CARD_MARGIN: f32 = 40.0;
const CARD_LINES_MAX: usize = 6;
const TEXT_CHARS_MAX: usize = 160;
const JPEG_QUALITY: u8 = 75;
const INDIGO_COLOUR: Rgb<u8> = Rgb([0x22, 0x44, 0x70]);

/// The content of a share card. At most six lines are drawn, and at most 160 characters of each text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Card {
    pub title: String,
    pub lines: Vec<String>,
    /// The name of the place, shown beside the QR code.
    pub from: String,
    /// A line of small text under the place name.
    pub note: String,
    /// The URL that the QR code encodes.
    pub to: String,
}

struct GlyphOutline(PathBuilder);

impl OutlinePen for GlyphOutline {
    fn move_to(&mut self, x: f32, y: f32) {
        self.0.move_to(x, y);
    }
    fn line_to(&mut self, x: f32, y: f32) {
        self.0.line_to(x, y);
    }
    fn quad_to(&mut self, x1: f32, y1: f32, x: f32, y: f32) {
        self.0.quad_to(x1, y1, x, y);
    }
    fn curve_to(&mut self, x1: f32, y1: f32, x2: f32, y2: f32, x: f32, y: f32) {
        self.0.cubic_to(x1, y1, x2, y2, x, y);
    }
    fn close(&mut self) {
        self.0.close();
    }
}

fn rasterise_text_line(ink: &mut Mask, line: &TypesetLine, mut x: f32, baseline: f32) {
    let size = line.style.size;
    for run in &line.runs {
        for glyph in &run.glyphs {
            let (id, mut outline) = (glyph.glyph_id.to_u32(), GlyphOutline(PathBuilder::new()));
            run.font.draw_glyph(id, size, &mut outline);
            // A name needs its stand-in, but an emoji is better left out.
            let is_missing_symbol = |c: char| line.missing.contains(&c) && !c.is_alphabetic() && !is_private_use(c);
            let text = run.text.get(glyph.text_range.clone()).unwrap_or_default();
            if let Some(path) = outline.0.finish().filter(|_| !text.starts_with(is_missing_symbol)) {
                let (x, y) = (x + glyph.x_offset * size, baseline - glyph.y_offset * size);
                ink.fill_path(&path, FillRule::Winding, true, Transform::from_row(1.0, 0.0, 0.0, -1.0, x, y));
            }
            x += glyph.x_advance * size;
        }
    }
}

fn lay_out_card_text(card: &Card, typesetter: &Typesetter<'_>) -> LayoutBlock {
    let set = |text: &str, style: TextStyle, width: f32| {
        let short = text.chars().take(TEXT_CHARS_MAX).collect::<String>().replace('\n', " ");
        LayoutBlock::from_lines(typesetter.typeset_lines(&short, TextStyle { leading: 0.65, ..style }, width), None)
    };
    let (body, width, foot_height) =
        (TextStyle::new(32.0), CARD_WIDTH_PIXELS.az::<f32>() - 2.0 * CARD_MARGIN, FOOTER_HEIGHT.az::<f32>());
    let (section_gap, paragraph_gap) = (body.size, 0.95 * body.size);
    let mut words = set(&card.title, TextStyle::new(48.0).bold(), width);
    for (at, line) in card.lines.iter().take(CARD_LINES_MAX).enumerate() {
        words.append_block_below(if at == 0 { section_gap } else { paragraph_gap }, set(line, body, width));
    }
    // The footer text may extend into the QR code's empty margin.
    let beside_code = width - foot_height + 24.0;
    let mut foot = set(&card.from, body.bold(), beside_code);
    foot.append_block_below(paragraph_gap, set(&card.note, TextStyle::new(26.0), beside_code));
    let foot_top = CARD_MARGIN + words.height + section_gap;
    let mut whole = LayoutBlock::default();
    whole.place_block(CARD_MARGIN, CARD_MARGIN, words);
    whole.place_block(CARD_MARGIN, foot_top + ((foot_height - foot.height) / 2.0).max(0.0), foot);
    // The QR code is placed relative to the bottom edge, so an overlong footer must not make the card taller.
    LayoutBlock { height: foot_top + foot_height, ..whole }
}

fn draw_card_text(card: &Card, fonts: &Fonts) -> Result<RgbImage, PdfError> {
    let words = lay_out_card_text(card, &Typesetter::new(fonts, "zh-CN")?);
    let height = words.height.saturating_as();
    let mut ink = Mask::new(CARD_WIDTH_PIXELS, height).ok_or_else(|| PdfError::from_rendering_cause("no height"))?;
    for item in &words.items {
        if let PageItemContent::Text(line) = &item.content {
            rasterise_text_line(&mut ink, line, item.x, item.y + item.height);
        }
    }
    let pixels = ink.data().iter().flat_map(|cover| [u8::MAX - cover; 3]).collect();
    RgbImage::from_raw(CARD_WIDTH_PIXELS, height, pixels).ok_or_else(|| PdfError::from_rendering_cause("no pixels"))
}

/// Renders the card as a JPEG file. `photo` must come from [`paper::picture::reencode_photo`]. Call it on a blocking thread.
///
/// # Errors
/// [`PdfError::Broken`] if the photo cannot be decoded, or the URL is empty or too long for a QR code.
pub fn render_jpeg(card: &Card, photo: Option<&[u8]>, fonts: &Fonts) -> Result<Vec<u8>, PdfError> {
    let words = draw_card_text(card, fonts)?;
    let top = TOP_BAR_HEIGHT + photo.map_or(0, |_| PHOTO_HEIGHT);
    let height = top + words.height();
    let mut whole = RgbImage::from_pixel(CARD_WIDTH_PIXELS, height, INDIGO_COLOUR);
    if let Some(bytes) = photo {
        let photo = image::load_from_memory(bytes).map_err(PdfError::from_rendering_cause)?;
        // Crop first: scaling a very narrow photo to this width would take gigabytes.
        let wide = photo.width().min(photo.height() * CARD_WIDTH_PIXELS / PHOTO_HEIGHT);
        let high = (wide * PHOTO_HEIGHT / CARD_WIDTH_PIXELS).max(1);
        let middle = photo.crop_imm((photo.width() - wide) / 2, (photo.height() - high) / 2, wide, high);
        replace(
            &mut whole,
            &middle.resize_exact(CARD_WIDTH_PIXELS, PHOTO_HEIGHT, FilterType::Triangle).into_rgb8(),
            0,
            TOP_BAR_HEIGHT.into(),
        );
    }
    replace(&mut whole, &words, 0, top.into());
    let foot = i64::from(height) - i64::from(FOOTER_HEIGHT);
    replace(&mut whole, &RgbImage::from_pixel(CARD_WIDTH_PIXELS, 1, INDIGO_COLOUR), 0, foot - 1);
    let code = paper::qr::render_bitmap(&card.to, FOOTER_HEIGHT).map_err(PdfError::from_rendering_cause)?;
    let margin = i64::from((FOOTER_HEIGHT - code.width()) / 2);
    replace(&mut whole, &code, i64::from(CARD_WIDTH_PIXELS - FOOTER_HEIGHT) + margin, foot + margin);
    Ok(paper::picture::encode_picture(whole.into(), JPEG_QUALITY).map_err(PdfError::from_rendering_cause)?.bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[ignore = "ci: needs fonts"]
    fn a_scanner_reads_the_code_after_a_chat_program_shrank_the_card() {
        let fonts =
            Fonts::find_in_folders_cached(&crate::fonts::SYSTEM_FONT_FOLDERS.map(std::path::PathBuf::from)).unwrap();
        let to = "https://county.example/m/ZX-2026-003".to_owned();
        let card = Card { title: "西巷的路 #panic() 🙂".to_owned(), to, ..Card::default() };
        let narrow = paper::picture::encode_picture(RgbImage::new(1, 1600).into(), JPEG_QUALITY).unwrap().bytes;
        for photo in [None, Some(narrow.as_slice())] {
            let small =
                paper::picture::make_preview(&render_jpeg(&card, photo, &fonts).unwrap(), 600, usize::MAX).unwrap();
            let grey = image::load_from_memory(&small.bytes).unwrap().into_luma8();
            let [wide, high] = [grey.width(), grey.height()].map(|side| usize::try_from(side).unwrap());
            let mut scan = rqrr::PreparedImage::prepare_from_greyscale(wide, high, |x, y| grey.as_raw()[y * wide + x]);
            assert_eq!(scan.detect_grids()[0].decode().unwrap().1, card.to);
        }
    }
}
