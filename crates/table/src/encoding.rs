//! Detects a file's encoding and decodes it.

use crate::Error;
use encoding_rs::{Encoding, GB18030, UTF_8, UTF_16BE, UTF_16LE};
use std::borrow::Cow;

/// The text of a file in UTF-8, UTF-16 or GB 18030, with or without a byte order mark. UTF-8 is not copied.
///
/// # Errors
/// [`Error::Encoding`], with the first line that cannot be read.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, Error> {
    let known = Encoding::for_bom(bytes).or_else(|| Some((detect_bomless_utf16(bytes)?, 0)));
    let (encoding, mark) = known.unwrap_or((UTF_8, 0));
    let body = bytes.get(mark..).unwrap_or_default();
    let text = encoding.decode_without_bom_handling_and_without_replacement(body);
    text.or_else(|| known.is_none().then(|| decode_gb18030(body))?).ok_or_else(|| {
        let (lossy, _) = encoding.decode_without_bom_handling(body);
        Error::Encoding { line: 1 + lossy.chars().take_while(|c| *c != '\u{fffd}').filter(|c| *c == '\n').count() }
    })
}

/// Detects UTF-16 without a byte order mark: each separator and line end then has a zero byte on the same side.
fn detect_bomless_utf16(bytes: &[u8]) -> Option<&'static Encoding> {
    let start = bytes.get(..4096).unwrap_or(bytes);
    let is_sign = |byte: &u8| b"\t\n\r,;".contains(byte);
    let pairs = || start.as_chunks::<2>().0.iter();
    let little = pairs().filter(|[low, high]| is_sign(low) && *high == 0).count();
    let big = pairs().filter(|[high, low]| is_sign(low) && *high == 0).count();
    // Require the zero byte beside more than a third of the separators, because a stray zero byte in another encoding
    // is next to only a few.
    let most = 3 * little.max(big) > start.iter().filter(|byte| is_sign(byte)).count();
    (most && bytes.len().is_multiple_of(2)).then_some(if little >= big { UTF_16LE } else { UTF_16BE })
}

/// Decodes the bytes as GB 18030. Almost any bytes are valid in it, so this returns `None` for what looks like damaged
/// UTF-8 or a Western code page.
fn decode_gb18030(bytes: &[u8]) -> Option<Cow<'_, str>> {
    let bytes = bytes.strip_prefix(b"\x84\x31\x95\x33").unwrap_or(bytes);
    let high = bytes.iter().filter(|byte| !byte.is_ascii()).count();
    let invalid: usize = bytes.utf8_chunks().map(|chunk| chunk.invalid().len()).sum();
    let lone = bytes.split(u8::is_ascii).filter(|run| run.len() == 1).count();
    if 10 * invalid < high || 2 * lone > high {
        return None;
    }
    GB18030.decode_without_bom_handling_and_without_replacement(bytes)
}
