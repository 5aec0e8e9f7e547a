//! Validates user text: stored as typed (Unicode NFC), bounded in length, without characters that hide or reorder text.
//! Identity numbers are masked, except in a reference.

mod identity;

pub use identity::{find_identity_numbers, mask_identity_numbers, mask_identity_numbers_except};
pub use table::plain;
use unicode_normalization::UnicodeNormalization;

/// Why a text is invalid. The form shows the message beside the field and keeps the input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextError {
    /// A required text is empty.
    Empty,
    TooLong {
        /// The maximum length, in characters.
        max: usize,
    },
    /// The text has an unprintable character: NUL, a control character or a Unicode tag character.
    Control,
    /// An invisible right-to-left override, which can disguise a text.
    Direction,
}

/// Validates and trims a single-line text of at most `max` characters. Line breaks become spaces.
pub fn parse_line(raw: &str, max: usize) -> Result<String, TextError> {
    parse_reference(raw, max).map(|line| mask_identity_numbers(&line))
}

/// Like `parse_line`, for a number that somebody else gave out, such as a bank or a shop. Nothing in it is masked.
pub fn parse_reference(raw: &str, max: usize) -> Result<String, TextError> {
    let text: String = raw
        .chars()
        .filter(|c| !is_harmless_bidi_mark(*c))
        .map(|c| {
            if matches!(c, '\n' | '\r' | '\t' | LINE_SEPARATOR | PARAGRAPH_SEPARATOR | SOFT_LINE_BREAK) {
                ' '
            } else {
                c
            }
        })
        .collect();
    check_text_chars_and_length(text.trim(), max)
}

/// Validates and trims a multi-line text of at most `max` characters. Line endings are normalised to LF.
pub fn parse_multiline_text(raw: &str, max: usize) -> Result<String, TextError> {
    let text = raw
        .replace(is_harmless_bidi_mark, "")
        .replace("\r\n", "\n")
        .replace(['\r', LINE_SEPARATOR, PARAGRAPH_SEPARATOR, SOFT_LINE_BREAK], "\n");
    check_text_chars_and_length(text.trim(), max).map(|text| mask_identity_numbers(&text))
}

/// Like `parse_line`, but empty input gives `None`.
pub fn parse_optional_line(raw: &str, max: usize) -> Result<Option<String>, TextError> {
    none_if_empty(parse_line(raw, max))
}

/// Like `parse_reference`, but empty input gives `None`.
pub fn parse_optional_reference(raw: &str, max: usize) -> Result<Option<String>, TextError> {
    none_if_empty(parse_reference(raw, max))
}

/// Like `parse_multiline_text`, but empty input gives `None`.
pub fn parse_optional_multiline_text(raw: &str, max: usize) -> Result<Option<String>, TextError> {
    none_if_empty(parse_multiline_text(raw, max))
}

fn none_if_empty(result: Result<String, TextError>) -> Result<Option<String>, TextError> {
    match result {
        Ok(text) => Ok(Some(text)),
        Err(TextError::Empty) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Unicode's line and paragraph separators, at which browsers do not break.
const LINE_SEPARATOR: char = '\u{2028}';
const PARAGRAPH_SEPARATOR: char = '\u{2029}';
/// What Word copies for Shift+Enter.
const SOFT_LINE_BREAK: char = '\u{b}';

/// Direction marks that address books and chat programs put around copied text. They cannot reverse its letters, so
/// they are dropped rather than rejected.
fn is_harmless_bidi_mark(c: char) -> bool {
    matches!(c, '\u{200e}' | '\u{200f}' | '\u{061c}' | '\u{202a}'..='\u{202d}' | '\u{2066}'..='\u{2069}')
}

/// Whether a character is invisible on its own: whitespace, joiners, fillers, variation selectors.
pub fn is_invisible(c: char) -> bool {
    c.is_whitespace()
        || is_harmless_bidi_mark(c)
        || matches!(
            c,
            '\u{ad}'
                | '\u{34f}'
                | '\u{115f}'
                | '\u{1160}'
                | '\u{17b4}'
                | '\u{17b5}'
                | '\u{180b}'..='\u{180f}'
                | '\u{200b}'..='\u{200d}'
                | '\u{2060}'..='\u{2065}'
                | '\u{2800}'
                | '\u{3164}'
                | '\u{fe00}'..='\u{fe0f}'
                | '\u{feff}'
                | '\u{ffa0}'
                | '\u{e0100}'..='\u{e01ef}'
        )
}

fn check_text_chars_and_length(text: &str, max: usize) -> Result<String, TextError> {
    let text: String = text.nfc().collect();
    if text.chars().all(is_invisible) {
        return Err(TextError::Empty);
    }
    for c in text.chars() {
        match c {
            '\n' | '\t' => {}
            '\u{202e}' => return Err(TextError::Direction),
            '\u{e0000}'..='\u{e007f}' => return Err(TextError::Control),
            c if c.is_control() => return Err(TextError::Control),
            _ => {}
        }
    }
    if text.chars().count() > max {
        return Err(TextError::TooLong { max });
    }
    Ok(text)
}

/// Converts full-width digits, letters and signs (as Chinese keyboards type them) to ASCII and drops invisible
/// characters. Every parser of a number or code starts with this.
pub fn to_half_width(raw: &str) -> String {
    raw.chars()
        .filter(|c| c.is_whitespace() || !is_invisible(*c))
        .map(|c| match u32::from(c) {
            wide @ 0xff01..=0xff5e => char::from_u32(wide - 0xfee0).unwrap_or(c),
            0xa0 | 0x2000..=0x200a | 0x202f | 0x205f | 0x3000 => ' ',
            0x2010..=0x2013 | 0x2212 => '-',
            _ => c,
        })
        .collect()
}

/// Whether two names or addresses look the same, ignoring spaces, width, case and invisible characters.
pub fn looks_same(one: &str, other: &str) -> bool {
    plain(one) == plain(other)
}

/// Whether a character is a Chinese character.
pub fn is_chinese_char(c: char) -> bool {
    matches!(c, '\u{3400}'..='\u{9fff}' | '\u{20000}'..='\u{3ffff}')
}

/// Normalises a name for storage: removes zero-width spaces, and the spaces with which offices pad a Chinese name.
pub fn strip_name_padding(name: &str) -> String {
    let mut kept = String::new();
    for word in name.replace(['\u{200b}', '\u{2060}', '\u{feff}'], "").split_whitespace() {
        let joined = kept.is_empty() || (kept.ends_with(is_chinese_char) && word.starts_with(is_chinese_char));
        kept.extend([if joined { "" } else { " " }, word]);
    }
    kept
}

/// Parses a whole number from `0` to `max`, as people type it: `1,200`, `４８`, `十二`, `两天`, `46户`.
pub fn parse_count(raw: &str, max: u32) -> Option<u32> {
    let seen = table::narrow(raw);
    let bare = seen.trim_end_matches(['个', '人', '户', '票', '天', '次', '份', '位', '名']);
    u32::try_from(table::whole(bare).ok()?).ok().filter(|n| *n <= max)
}

/// Parses a mainland mobile number into 11 digits that begin with 1. Spaces, dashes, brackets and the country code are
/// dropped.
pub fn parse_phone(raw: &str) -> Option<String> {
    let digits: String =
        to_half_width(raw).chars().filter(|c| !c.is_whitespace() && !matches!(c, '-' | '(' | ')')).collect();
    let digits = ["+86", "0086", "86"].iter().find_map(|country| digits.strip_prefix(country)).unwrap_or(&digits);
    (digits.len() == 11 && digits.starts_with('1') && digits.bytes().all(|b| b.is_ascii_digit()))
        .then(|| digits.to_owned())
}

/// Shortens `text` to at most `max` characters and an ellipsis. Never cuts a number, because 30… is not 3000.
pub fn truncate(text: &str, max: usize) -> String {
    let Some((at, next)) = text.char_indices().nth(max) else { return text.to_owned() };
    let is_in_number = |c: char| c.is_numeric() || ".,零一二两三四五六七八九十百千万亿".contains(c);
    let start = text.get(..at).unwrap_or_default();
    let whole = start.trim_end_matches(|c| is_in_number(next) && is_in_number(c));
    format!("{}…", if whole.is_empty() { start } else { whole })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortened_text_holds_a_number_whole_or_not_at_all() {
        for sum in ["3000", "3.5万", "1,200", "两千五"] {
            let (text, end) = (format!("集体出{sum}元"), 3 + sum.chars().count());
            assert!((3..end).all(|max| truncate(&text, max) == "集体出…"));
            assert_eq!((truncate(&text, end), truncate(&text, end + 1)), (format!("集体出{sum}…"), text));
        }
    }

    #[test]
    fn a_text_that_hides_or_turns_characters_is_not_taken() {
        assert_eq!(parse_line("巷\u{0}子", 10), Err(TextError::Control));
        assert_eq!(parse_line("巷\u{202e}子", 10), Err(TextError::Direction));
        assert_eq!(parse_line("   ", 10), Err(TextError::Empty));
        assert_eq!(parse_line("一二三四", 3), Err(TextError::TooLong { max: 3 }));
        assert_eq!(parse_line("  巷口\n淹水 ", 10), Ok("巷口 淹水".to_owned()));
        assert_eq!(parse_multiline_text("巷口\r\n淹水😀", 10), Ok("巷口\n淹水😀".to_owned()));
    }

    #[test]
    fn a_text_of_nothing_that_is_seen_is_empty() {
        for unseen in ["\u{200b}", " \u{feff}\u{2060} ", "\u{3164}", "\u{2800}\u{fe0f}", "\u{ad}\u{200d}"] {
            assert_eq!(parse_line(unseen, 10), Err(TextError::Empty), "{unseen:?}");
            assert_eq!(parse_optional_multiline_text(unseen, 10), Ok(None), "{unseen:?}");
        }
        // An emoji of several, and a sign with its variant, are seen.
        assert_eq!(parse_line("👨\u{200d}🌾", 10), Ok("👨\u{200d}🌾".to_owned()));
        assert_eq!(parse_line("❤\u{fe0f}", 10), Ok("❤\u{fe0f}".to_owned()));
    }

    #[test]
    fn a_text_that_hides_another_one_is_not_taken() {
        // Letters of the tag block are not shown and can be read by a program.
        assert_eq!(parse_line("修路\u{e0061}\u{e0062}", 10), Err(TextError::Control));
    }

    #[test]
    fn a_line_is_one_line_whatever_breaks_it() {
        assert_eq!(parse_line("巷口\u{2028}淹水", 10), Ok("巷口 淹水".to_owned()));
        assert_eq!(parse_multiline_text("巷口\u{2029}淹水", 10), Ok("巷口\n淹水".to_owned()));
    }

    #[test]
    fn only_a_reference_keeps_what_may_be_a_persons_number() {
        let (number, stars) = ("11010519491231002X", Ok("*".repeat(18)));
        assert_eq!([parse_line(number, 18), parse_multiline_text(number, 18)], [stars.clone(), stars]);
        assert_eq!(parse_optional_reference(number, 18), Ok(Some(number.to_owned())));
    }

    #[test]
    fn full_width_digits_are_digits() {
        assert_eq!(parse_count("４８", 100), Some(48));
        assert_eq!(parse_count("101", 100), None);
        assert_eq!(parse_count("-1", 100), None);
        assert_eq!(parse_phone("１３９ 0000-1234"), Some("13900001234".to_owned()));
        assert_eq!(parse_phone("12345"), None);
    }

    #[test]
    fn letters_written_in_two_ways_are_kept_in_one() {
        assert_eq!(parse_line("e\u{301}", 10), Ok("é".to_owned()));
    }
}
