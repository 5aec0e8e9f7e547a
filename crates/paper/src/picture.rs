//! Re-encodes uploaded photos of places and signed sheets, keeping only their pixels.

use std::io::Cursor;
use std::panic::{AssertUnwindSafe, catch_unwind};

use az::SaturatingAs;
use image::codecs::jpeg::{JpegDecoder, JpegEncoder};
use image::codecs::png::PngDecoder;
use image::codecs::webp::WebPDecoder;
use image::imageops::FilterType;
use image::metadata::Orientation;
use image::{DynamicImage, GenericImageView, ImageDecoder, ImageFormat, Limits};

use crate::{PaperError, read};

/// The size limit for an uploaded photo. Current phones write 3-8 MB per photo.
pub const UPLOAD_BYTES_MAX: usize = 12 * 1024 * 1024;

/// The most pixels that a header may claim; checked before allocation, because a few kilobytes can claim gigapixels.
pub const PIXELS_MAX: u64 = 40_000_000;

/// The area of a stored photo. A whole handwritten page stays readable at this size.
/// `frontend/src/photo/read.ts` repeats this limit and the next three.
const PHOTO_AREA_PIXELS: u64 = 1600 * 1200;

/// A long picture gets more area to keep this width, at which the small print of a phone's screen is readable.
const READABLE_SIDE_PIXELS: u64 = 720;

/// The area that no stored picture exceeds.
pub const AREA_PIXELS_MAX: u64 = 10_000_000;

/// The longest side that the browsers of phones can draw.
pub const SIDE_PIXELS_MAX: u32 = 16_384;

/// The quality of stored photos, from 1 to 100.
pub const PHOTO_JPEG_QUALITY: u8 = 82;

/// An image file without metadata.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Picture {
    pub bytes: Vec<u8>,
    /// `image/jpeg`, or `image/png` if the picture has transparent parts.
    pub media_type: &'static str,
    /// The width in pixels, at most [`SIDE_PIXELS_MAX`].
    pub width: u32,
    /// The height in pixels, at most [`SIDE_PIXELS_MAX`].
    pub height: u32,
}

/// Decodes a JPEG, PNG or WebP file (detected by content; the first frame of an animation), applies its orientation
/// tag, scales it down by area and re-encodes it. All metadata is dropped: place, time, device, thumbnail, colour
/// profile.
///
/// A phone photo takes about half a second and 120 MB, the largest picture twice that: call it on a blocking thread,
/// with limited concurrency.
///
/// # Errors
/// `TooLarge` above `UPLOAD_BYTES_MAX`, `NotAPicture` for any other format, `TooManyPixels` above `PIXELS_MAX`,
/// `Broken` if it cannot be fully decoded.
pub fn reencode_photo(bytes: &[u8]) -> Result<Picture, PaperError> {
    guard_decoder(bytes, reencode_without_panic_guard)
}

/// Like [`reencode_photo`], for a picture inside a document. The document names its format, and says how it is turned.
pub(crate) fn reencode_embedded_picture(bytes: &[u8]) -> Result<Vec<u8>, PaperError> {
    guard_decoder(bytes, |bytes| {
        let (image, _) = decode_and_shrink(bytes)?;
        let format = image::guess_format(bytes).map_err(|_| PaperError::NotAPicture)?;
        if format == ImageFormat::Jpeg {
            return Ok(encode_picture(image, PHOTO_JPEG_QUALITY)?.bytes);
        }

        let pixels: DynamicImage =
            if image.color().has_alpha() { image.into_rgba8().into() } else { image.into_rgb8().into() };
        let mut encoded = Cursor::new(Vec::new());
        pixels.write_to(&mut encoded, format).map_err(|_| PaperError::Broken)?;

        Ok(encoded.into_inner())
    })
}

fn guard_decoder<T>(bytes: &[u8], reencode: fn(&[u8]) -> Result<T, PaperError>) -> Result<T, PaperError> {
    if bytes.len() > UPLOAD_BYTES_MAX {
        return Err(PaperError::TooLarge { max: UPLOAD_BYTES_MAX });
    }
    // A decoder panic on a hostile file must fail this upload, not the worker.
    catch_unwind(AssertUnwindSafe(|| reencode(bytes))).unwrap_or(Err(PaperError::Broken))
}

fn reencode_without_panic_guard(bytes: &[u8]) -> Result<Picture, PaperError> {
    let (mut image, orientation) = decode_and_shrink(bytes)?;
    image.apply_orientation(orientation);

    encode_picture(image, PHOTO_JPEG_QUALITY)
}

fn decode_and_shrink(bytes: &[u8]) -> Result<(DynamicImage, Orientation), PaperError> {
    let whole = match image::guess_format(bytes) {
        Ok(ImageFormat::Jpeg) => {
            // The decoder fills a truncated file with grey; a signature sheet must not silently lose its lower half.
            check_jpeg_complete(bytes)?;
            decode_image(JpegDecoder::new(Cursor::new(bytes)))
        }
        Ok(ImageFormat::Png) => decode_image(PngDecoder::with_limits(Cursor::new(bytes), decoder_limits())),
        Ok(ImageFormat::WebP) => decode_image(WebPDecoder::new(Cursor::new(bytes))),
        _ => return Err(PaperError::NotAPicture),
    };
    let (mut image, orientation) = whole?;
    let (width, height) = fit_size(image.dimensions(), PHOTO_AREA_PIXELS, READABLE_SIDE_PIXELS);
    if (width, height) != image.dimensions() {
        // The finer filter takes 16 bytes for each pixel of the old width and the new height.
        image = if u64::from(image.width()) * u64::from(height) > AREA_PIXELS_MAX {
            image.thumbnail_exact(width, height)
        } else {
            image.resize_exact(width, height, FilterType::Triangle)
        };
    }
    Ok((image, orientation))
}

/// Shrinks a size to `area`, or less far if its shorter side would fall below `short_side_min`. The rounding leaves a
/// fitted size as it is, so that the server does not blur what the browser has shrunk.
fn fit_size((width, height): (u32, u32), area: u64, short_side_min: u64) -> (u32, u32) {
    let (long, short) = (u64::from(width.max(height).max(1)), u64::from(width.min(height).max(1)));
    let long_side_at = |area: u64| (area.saturating_mul(long) / short).isqrt();
    let wanted = long_side_at(area).max((short_side_min * long).div_ceil(short));
    let fitted = wanted.min(long_side_at(AREA_PIXELS_MAX)).min(SIDE_PIXELS_MAX.into()).min(long);
    let scale = |side: u32| (u64::from(side) * fitted / long).max(1).saturating_as();
    (scale(width), scale(height))
}

/// Makes a small JPEG preview of a picture from [`reencode_photo`], with the area of a 4:3 photo that is `side` pixels wide.
/// Lowers the quality, then the size, until the file fits into `bytes_max` or `side` is down to 64 pixels.
///
/// # Errors
/// [`PaperError::Broken`] if the picture cannot be decoded.
pub fn make_preview(recoded: &[u8], mut side: u32, bytes_max: usize) -> Result<Picture, PaperError> {
    let image = image::load_from_memory(recoded).map_err(|_| PaperError::Broken)?;
    loop {
        let (width, height) = fit_size(image.dimensions(), u64::from(side).pow(2) / 4 * 3, 0);
        let small = image.thumbnail_exact(width, height).into_rgb8();
        for quality in [55, 35] {
            let picture = encode_picture(small.clone().into(), quality)?;
            if picture.bytes.len() <= bytes_max || side <= 64 {
                return Ok(picture);
            }
        }
        side -= side / 5;
    }
}

fn decoder_limits() -> Limits {
    let mut limits = Limits::default();
    limits.max_alloc = Some(PIXELS_MAX * 8);
    limits
}

pub(crate) fn decode_image(
    decoder: image::ImageResult<impl ImageDecoder>,
) -> Result<(DynamicImage, Orientation), PaperError> {
    let mut decoder = decoder.map_err(|_| PaperError::Broken)?;
    let (width, height) = decoder.dimensions();
    if width == 0 || height == 0 {
        return Err(PaperError::Broken);
    }
    if u64::from(width) * u64::from(height) > PIXELS_MAX {
        return Err(PaperError::TooManyPixels { max: PIXELS_MAX });
    }
    // A damaged orientation tag is no reason to refuse a photo that can be seen.
    let orientation = decoder.orientation().unwrap_or(Orientation::NoTransforms);
    let image = DynamicImage::from_decoder(decoder).map_err(|_| PaperError::Broken)?;
    Ok((image, orientation))
}

/// A JPEG file, or a PNG file if some pixel is transparent.
///
/// # Errors
/// [`PaperError::Broken`] if the encoder refuses the size.
pub fn encode_picture(image: DynamicImage, quality: u8) -> Result<Picture, PaperError> {
    let (width, height) = (image.width(), image.height());
    let mut bytes = Vec::new();
    let see_through = image.color().has_alpha() && image.to_rgba8().pixels().any(|pixel| pixel.0[3] < 255);
    let media_type = if see_through {
        // Convert to eight bits per channel, which is all that screens show; sixteen would double the file size.
        DynamicImage::from(image.into_rgba8())
            .write_to(&mut Cursor::new(&mut bytes), ImageFormat::Png)
            .map_err(|_| PaperError::Broken)?;
        "image/png"
    } else {
        let encoder = JpegEncoder::new_with_quality(&mut bytes, quality);
        DynamicImage::from(image.into_rgb8()).write_with_encoder(encoder).map_err(|_| PaperError::Broken)?;
        "image/jpeg"
    };
    Ok(Picture { bytes, media_type, width, height })
}

/// Checks that the JPEG segments reach an end marker. Trailing data (phones append videos there) is ignored.
///
/// # Errors
/// [`PaperError::Broken`] if they do not.
pub fn check_jpeg_complete(bytes: &[u8]) -> Result<(), PaperError> {
    let mut at = 2;
    loop {
        let [mark, kind] = read::read_byte_array_at(bytes, at)?;
        match (mark, kind) {
            (0xFF, 0xD9) => return Ok(()),
            // Skip fill bytes, and JPEG markers that have no length field.
            (0xFF, 0xFF) => at += 1,
            (0xFF, 0x01 | 0xD0..=0xD8) => at += 2,
            (0xFF, _) => {
                let length = u16::from_be_bytes(read::read_byte_array_at(bytes, at + 2)?);
                if length < 2 {
                    return Err(PaperError::Broken);
                }
                at = read::checked_end_offset(at + 2, usize::from(length), bytes.len())?;
                if kind == 0xDA {
                    // Entropy-coded data runs until the next marker. A literal FF is written FF 00, and D0 to D7 are
                    // restart markers.
                    let coded = bytes.get(at..).ok_or(PaperError::Broken)?;
                    let next = coded.windows(2).position(|pair| matches!(pair, [0xFF, 0x01..=0xCF | 0xD8..=0xFE]));
                    at += next.ok_or(PaperError::Broken)?;
                }
            }
            _ => return Err(PaperError::Broken),
        }
    }
}

#[cfg(test)]
mod tests {
    use image::{ExtendedColorType, ImageEncoder, Rgb, RgbImage, Rgba, RgbaImage};
    use proptest::prelude::*;

    use super::*;

    const SECRET: &[u8] = b"29 58 12 N 113 54 37 E";

    /// Red above, blue below, as a JPEG whose EXIF holds an orientation, a maker's note and a place.
    fn photo(width: u32, height: u32, orientation: u16) -> Vec<u8> {
        let pixels =
            RgbImage::from_fn(
                width,
                height,
                |_, y| if y < height / 2 { Rgb([220, 20, 20]) } else { Rgb([20, 20, 220]) },
            );
        let mut out = Vec::new();
        let mut encoder = JpegEncoder::new_with_quality(&mut out, 90);
        encoder.set_exif_metadata(exif(orientation)).unwrap();
        encoder.write_image(&pixels, width, height, ExtendedColorType::Rgb8).unwrap();
        assert!(holds(&out, SECRET), "the test's own photo must carry a place");
        out
    }

    /// A TIFF block, high byte first: orientation (0x0112), maker's name (0x010F), pointer to a GPS block (0x8825).
    fn exif(orientation: u16) -> Vec<u8> {
        let mut out = b"MM\0\x2A\0\0\0\x08\0\x03".to_vec();
        let length = u32::try_from(SECRET.len()).unwrap();
        let text_at = 10_u32 + 3 * 12 + 4;
        out.extend([1, 0x0F, 0, 2]);
        out.extend(length.to_be_bytes());
        out.extend(text_at.to_be_bytes());
        out.extend([1, 0x12, 0, 3, 0, 0, 0, 1]);
        out.extend(orientation.to_be_bytes());
        out.extend([0, 0]);
        out.extend([0x88, 0x25, 0, 4, 0, 0, 0, 1]);
        out.extend((text_at + length).to_be_bytes());
        out.extend([0; 4]);
        out.extend(SECRET);
        // The GPS block: one entry, latitude reference "N".
        out.extend([0, 1, 0, 1, 0, 2, 0, 0, 0, 2, b'N', 0, 0, 0, 0, 0, 0, 0]);
        out
    }

    fn holds(bytes: &[u8], needle: &[u8]) -> bool {
        bytes.windows(needle.len()).any(|window| window == needle)
    }

    fn png(image: &RgbaImage) -> Vec<u8> {
        let mut out = Vec::new();
        image.write_to(&mut Cursor::new(&mut out), ImageFormat::Png).unwrap();
        out
    }

    fn pixel(picture: &Picture, x: u32, y: u32) -> [u8; 4] {
        image::load_from_memory(&picture.bytes).unwrap().to_rgba8().get_pixel(x, y).0
    }

    #[test]
    fn place_and_device_do_not_go_across() {
        let clean = reencode_photo(&photo(64, 48, 1)).unwrap();
        assert_eq!((clean.media_type, clean.width, clean.height), ("image/jpeg", 64, 48));
        assert!(!holds(&clean.bytes, SECRET) && !holds(&clean.bytes, b"Exif") && !holds(&clean.bytes, b"MM\0\x2A"));
        assert!(pixel(&clean, 30, 5)[0] > 180 && pixel(&clean, 30, 40)[2] > 180);
    }

    #[test]
    fn a_photo_taken_sideways_stands_upright() {
        // Six: the right side of the sensor was up, so what is above becomes right.
        let upright = reencode_photo(&photo(64, 48, 6)).unwrap();
        assert_eq!((upright.width, upright.height), (48, 64));
        assert!(pixel(&upright, 40, 30)[0] > 180, "red, once above, is now right");
        assert!(pixel(&upright, 5, 30)[2] > 180, "blue, once below, is now left");
    }

    #[test]
    fn a_long_screenshot_keeps_a_readable_width() {
        for (size, fitted) in [
            ((4032, 3024), (1600, 1200)),
            ((1170, 15_000), (720, 9231)),
            ((9000, 600), (9000, 600)),
            ((1080, 30_000), (589, 16_384)),
            ((1, 100_000), (1, 16_384)),
        ] {
            assert_eq!([size, fitted].map(|size| fit_size(size, PHOTO_AREA_PIXELS, READABLE_SIDE_PIXELS)), [fitted; 2]);
        }
        let stored = reencode_photo(&photo(200, 2400, 1)).unwrap();
        let preview = make_preview(&stored.bytes, 560, 28 * 1024).unwrap();
        assert_eq!((stored.width, preview.width, preview.height), (200, 140, 1680));
    }

    #[test]
    fn a_large_photo_is_scaled_by_area_and_a_small_one_is_left() {
        let large = reencode_photo(&photo(3200, 1000, 6)).unwrap();
        assert_eq!((large.width, large.height), (774, 2478));
        let small = reencode_photo(&photo(20, 10, 1)).unwrap();
        assert_eq!((small.width, small.height), (20, 10));
    }

    #[test]
    fn a_see_through_picture_stays_a_png_and_an_opaque_one_becomes_a_jpeg() {
        let clear = RgbaImage::from_fn(30, 30, |x, _| Rgba([10, 200, 10, if x < 15 { 0 } else { 255 }]));
        let kept = reencode_photo(&png(&clear)).unwrap();
        assert_eq!(kept.media_type, "image/png");
        assert_eq!(pixel(&kept, 2, 2)[3], 0);
        let opaque = reencode_photo(&png(&RgbaImage::from_pixel(30, 30, Rgba([10, 200, 10, 255])))).unwrap();
        assert_eq!(opaque.media_type, "image/jpeg");
    }

    #[test]
    fn a_webp_is_taken_in_and_a_gif_is_not() {
        let mut webp = Vec::new();
        RgbImage::from_pixel(40, 20, Rgb([200, 30, 30]))
            .write_to(&mut Cursor::new(&mut webp), ImageFormat::WebP)
            .unwrap();
        let taken = reencode_photo(&webp).unwrap();
        assert_eq!((taken.media_type, taken.width), ("image/jpeg", 40));
        assert_eq!(reencode_photo(b"GIF89a\x01\0\x01\0\0\0\0;"), Err(PaperError::NotAPicture));
    }

    #[test]
    fn text_in_a_png_does_not_go_across() {
        let mut tagged = png(&RgbaImage::from_pixel(8, 8, Rgba([1, 2, 3, 0])));
        // A text chunk goes right after the header chunk, which ends at byte 33.
        let body = [b"tEXtComment\0".as_slice(), SECRET].concat();
        let length = u32::try_from(body.len() - 4).unwrap().to_be_bytes();
        let sum = crc(&body).to_be_bytes();
        tagged.splice(33..33, [length.as_slice(), &body, &sum].concat());
        assert!(holds(&tagged, SECRET));
        let clean = reencode_photo(&tagged).unwrap();
        assert_eq!(clean.media_type, "image/png");
        assert!(!holds(&clean.bytes, SECRET));
    }

    fn crc(bytes: &[u8]) -> u32 {
        !bytes.iter().fold(!0_u32, |sum, &byte| {
            (0..8).fold(sum ^ u32::from(byte), |sum, _| if sum & 1 == 1 { (sum >> 1) ^ 0xEDB8_8320 } else { sum >> 1 })
        })
    }

    #[test]
    fn a_bomb_is_refused_by_its_header() {
        // 50,000 x 50,000 pixels claimed in 33 bytes and a few more.
        let mut bomb = png(&RgbaImage::new(1, 1));
        bomb[16..20].copy_from_slice(&50_000_u32.to_be_bytes());
        bomb[20..24].copy_from_slice(&50_000_u32.to_be_bytes());
        let sum = crc(&bomb[12..29]).to_be_bytes();
        bomb[29..33].copy_from_slice(&sum);
        assert_eq!(reencode_photo(&bomb), Err(PaperError::TooManyPixels { max: PIXELS_MAX }));

        let mut jpeg = photo(16, 16, 1);
        let frame = jpeg.windows(2).position(|pair| pair == [0xFF, 0xC0]).unwrap();
        jpeg[frame + 5..frame + 9].copy_from_slice(&[0xFF, 0xFF, 0xFF, 0xFF]);
        assert_eq!(reencode_photo(&jpeg), Err(PaperError::TooManyPixels { max: PIXELS_MAX }));
    }

    #[test]
    fn a_cut_file_is_refused_wherever_it_is_cut() {
        let whole = photo(64, 48, 1);
        for cut in (12..whole.len()).step_by(37) {
            assert_eq!(reencode_photo(&whole[..cut]), Err(PaperError::Broken), "cut at {cut} of {}", whole.len());
        }
        let sharp = png(&RgbaImage::from_fn(64, 64, |x, y| {
            Rgba([x.wrapping_mul(37).to_le_bytes()[0], y.wrapping_mul(91).to_le_bytes()[0], 7, 200])
        }));
        for cut in (40..sharp.len() - 16).step_by(41) {
            assert_eq!(reencode_photo(&sharp[..cut]), Err(PaperError::Broken), "cut at {cut} of {}", sharp.len());
        }
    }

    #[test]
    fn a_film_hung_behind_a_photo_does_not_go_across() {
        let mut moving = photo(64, 48, 1);
        moving.extend(b"ftypmp42 and a film");
        assert!(!holds(&reencode_photo(&moving).unwrap().bytes, b"ftypmp42"));
    }

    #[test]
    fn text_and_too_large_files_are_refused() {
        for other in [b"".as_slice(), b"hello", b"<svg xmlns='http://www.w3.org/2000/svg'/>", b"%PDF-1.7"] {
            assert_eq!(reencode_photo(other), Err(PaperError::NotAPicture));
        }
        let mut large = photo(16, 16, 1);
        large.resize(UPLOAD_BYTES_MAX + 1, 0);
        assert_eq!(reencode_photo(&large), Err(PaperError::TooLarge { max: UPLOAD_BYTES_MAX }));
    }

    proptest! {
        #[test]
        fn arbitrary_bytes_after_a_known_beginning_never_panic(
            start in prop::sample::select(vec![
                b"\xFF\xD8\xFF".as_slice(), b"\x89PNG\r\n\x1A\n", b"RIFF\x40\0\0\0WEBPVP8 ", b"RIFF\x40\0\0\0WEBPVP8L", b"",
            ]),
            rest in prop::collection::vec(any::<u8>(), 0..600),
        ) {
            let _ = reencode_without_panic_guard(&[start, &rest].concat());
        }

        #[test]
        fn a_photo_with_some_bytes_changed_never_panics(changes in prop::collection::vec((any::<u16>(), any::<u8>()), 1..8)) {
            let mut bytes = photo(32, 24, 3);
            for (at, value) in changes {
                let at = usize::from(at) % bytes.len();
                bytes[at] = value;
            }
            let _ = reencode_without_panic_guard(&bytes);
        }
    }
}
