//! The pages of a PDF as the renderer's process hands them over: each a JPEG file behind its length (docs/reference/photos-and-maps.md).

use crate::PaperError;
use crate::picture::{AREA_PIXELS_MAX, SIDE_PIXELS_MAX, encode_picture};
use az::SaturatingAs;

/// The program's first argument that makes it a renderer. The most pages and the folders of fonts follow.
pub const RENDER_COMMAND: &str = "render-pdf";
pub const TOO_MANY_PAGES_EXIT_CODE: u8 = 10;
pub const LOCKED_EXIT_CODE: u8 = 11;
pub const DAMAGED_EXIT_CODE: u8 = 12;
pub const NO_FONT_EXIT_CODE: u8 = 13;

/// Pixels for each point. A4 gets 200 dots an inch, and a long page keeps a readable width.
pub fn choose_scale(width: f32, height: f32) -> f32 {
    let at_area = |pixels: f32| (pixels / (width * height)).sqrt();
    let readable = (1000.0 / width.min(height)).min(at_area(az::cast(AREA_PIXELS_MAX)));

    at_area(4_000_000.0).max(readable).min(az::cast::<_, f32>(SIDE_PIXELS_MAX) / width.max(height)).min(8.0)
}

/// # Errors
/// [`PaperError::Broken`] for a page without an area.
pub fn encode_page(width: u16, height: u16, rgba: Vec<u8>) -> Result<Vec<u8>, PaperError> {
    let image = image::RgbaImage::from_raw(width.into(), height.into(), rgba).ok_or(PaperError::Broken)?;
    let file = encode_picture(image.into(), 92)?.bytes;

    Ok([&file.len().saturating_as::<u32>().to_be_bytes()[..], &file].concat())
}

pub fn split_pages(mut output: &[u8]) -> impl Iterator<Item = &[u8]> {
    std::iter::from_fn(move || {
        let (length, rest) = output.split_first_chunk()?;
        let (page, rest) = rest.split_at_checked(u32::from_be_bytes(*length).saturating_as())?;
        output = rest;
        Some(page)
    })
}
