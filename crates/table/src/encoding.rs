//! Turns a file's bytes into text.

use crate::Error;
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::Encoding;
use std::borrow::Cow;

/// The detector scores each byte for 27 encodings, which would cost more than reading the rest of a large file.
const SAMPLE_BYTES: usize = 8 * 1024;

/// A byte order mark decides, and otherwise `chardetng`, as for a file from China. The bytes may end inside a character.
pub fn guess_encoding(bytes: &[u8]) -> &'static Encoding {
    if let Some((encoding, _)) = Encoding::for_bom(bytes) {
        return encoding;
    }

    let sample = bytes.get(..Encoding::ascii_valid_up_to(bytes) + SAMPLE_BYTES).unwrap_or(bytes);
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(sample, false);
    detector.guess(Some(b"cn"), Utf8Detection::Allow)
}

/// The text of a file. UTF-8 is not copied.
///
/// # Errors
/// [`Error::Encoding`], with the first line that is malformed.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, Error> {
    decode_as(guess_encoding(bytes), bytes)
}

/// [`decode`] for a caller that also names the encoding.
///
/// # Errors
/// [`Error::Encoding`], with the first line that is malformed.
pub fn decode_as<'b>(encoding: &'static Encoding, bytes: &'b [u8]) -> Result<Cow<'b, str>, Error> {
    let (text, is_malformed) = encoding.decode_with_bom_removal(bytes);
    if is_malformed {
        let line_ends = text.chars().take_while(|c| *c != char::REPLACEMENT_CHARACTER).filter(|c| *c == '\n');
        return Err(Error::Encoding { line: 1 + line_ends.count() });
    }

    Ok(text)
}
