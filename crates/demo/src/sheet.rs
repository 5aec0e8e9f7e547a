//! Generates fake photos of signed sheets: ruled lines, and scribbles in place of signatures. They are encoded like
//! real photos, and are obviously not signed by anybody.

use super::write_queue::WriteQueue;
use anyhow::{Context, Result};
use civic::id::{Entropy, FileId};
use civic::time::Timestamp;
use image::RgbImage;
use paper::picture::{PHOTO_JPEG_QUALITY, Picture, encode_picture};
use std::ops::Range;
use store::files::{FileKind, FileRow, FileStore};

const FAKE_SHEET_COUNT: usize = 3;
const SHEET_WIDTH_PIXELS: usize = 620;
const SHEET_HEIGHT_PIXELS: usize = 877;
/// A receipt is a strip of a sheet, because encoding whole ones took a tenth of the small demo's time.
const RECEIPT_ROWS: Range<usize> = 100..250;

/// A file stored in the file folder, such as a photo of a signed sheet or a voice note.
#[derive(Clone, Debug)]
pub(super) struct StoredMedia {
    kind: FileKind,
    digest: [u8; 32],
    media_type: &'static str,
    bytes_len: i64,
}

impl StoredMedia {
    pub(super) fn from_digest(kind: FileKind, digest: [u8; 32], media_type: &'static str, length: usize) -> Self {
        Self { kind, digest, media_type, bytes_len: i64::try_from(length).unwrap_or(i64::MAX) }
    }

    /// Queues a new file row for this content and returns its id.
    pub(super) fn queue_file_row(&self, book: &mut WriteQueue, at: Timestamp) -> FileId {
        let file = FileRow {
            id: book.new_id(at),
            digest: self.digest,
            media_type: self.media_type.to_owned(),
            bytes_len: self.bytes_len,
            kind: self.kind,
            created_at: at,
        };
        let id = file.id;
        book.queue_unaudited_write(move |tx| store::files::insert(tx, &file));
        id
    }
}

/// Draws the sheets and stores them in the file folder.
pub(super) fn generate_signed_sheet_images(book: &mut WriteQueue, files: &FileStore) -> Result<Vec<StoredMedia>> {
    let mut sheets = Vec::new();
    for _ in 0..FAKE_SHEET_COUNT {
        let picture = draw_fake_sheet(&mut book.draw, 0..SHEET_HEIGHT_PIXELS)?;
        let digest = files.save(&picture.bytes).context("the folder of files")?;
        sheets.push(StoredMedia::from_digest(FileKind::Scan, digest, picture.media_type, picture.bytes.len()));
    }
    Ok(sheets)
}

/// Draws a receipt image for a bill. Each image is unique, because a receipt can be used for only one bill.
pub(super) fn generate_receipt_image(chance: &mut dyn Entropy) -> Result<Vec<u8>> {
    Ok(draw_fake_sheet(chance, RECEIPT_ROWS)?.bytes)
}

/// Draws the pixels of a greyscale sheet, row by row: a frame, ruled lines and two columns of scribbles.
fn draw_fake_sheet_pixels(chance: &mut dyn Entropy) -> Vec<u8> {
    let mut sheet = vec![246_u8; SHEET_WIDTH_PIXELS * SHEET_HEIGHT_PIXELS];
    let mut dot = |x: usize, y: usize, shade: u8| {
        if let Some(pixel) =
            sheet.get_mut(y.saturating_mul(SHEET_WIDTH_PIXELS).saturating_add(x)).filter(|_| x < SHEET_WIDTH_PIXELS)
        {
            *pixel = shade;
        }
    };
    for x in 40..SHEET_WIDTH_PIXELS - 40 {
        for row in 0..=18 {
            dot(x, 120 + row * 38, 150);
        }
    }
    for y in 120..=804 {
        for x in [40, 150, SHEET_WIDTH_PIXELS / 2, SHEET_WIDTH_PIXELS / 2 + 110, SHEET_WIDTH_PIXELS - 41] {
            dot(x, y, 150);
        }
    }
    for row in 0..18 {
        for column in [170, SHEET_WIDTH_PIXELS / 2 + 130] {
            let (mut x, mut y) = (column, 134 + row * 38);
            for _ in 0..90 {
                for (dx, dy) in [(0, 0), (1, 0), (0, 1), (1, 1)] {
                    dot(x + dx, y + dy, 60);
                }
                let turn = chance.below(8);
                x = if turn < 5 { x + 1 } else { x.saturating_sub(1).max(column) };
                y = match turn % 4 {
                    0 => (y + 1).min(148 + row * 38),
                    1 => y.saturating_sub(1).max(126 + row * 38),
                    _ => y,
                };
            }
        }
    }
    sheet
}

fn draw_fake_sheet(chance: &mut dyn Entropy, rows: Range<usize>) -> Result<Picture> {
    let grey = draw_fake_sheet_pixels(chance);
    let shown = grey.get(rows.start * SHEET_WIDTH_PIXELS..rows.end * SHEET_WIDTH_PIXELS).context("rows of a sheet")?;

    // The encoder wants colour, and its own conversion is slow without optimisation.
    let mut pixels = Vec::with_capacity(shown.len() * 3);
    for shade in shown {
        pixels.extend_from_slice(&[*shade; 3]);
    }

    let [width, height] = [SHEET_WIDTH_PIXELS, rows.len()].map(u32::try_from);
    let sheet = RgbImage::from_raw(width?, height?, pixels).context("the size of a sheet")?;
    encode_picture(sheet.into(), PHOTO_JPEG_QUALITY).context("a drawn sheet")
}
