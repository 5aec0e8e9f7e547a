//! Finds and masks the identity numbers of GB 11643: six digits of place, the birth date, three digits and a check character.

use super::is_invisible;
use crate::time::Day;
use std::ops::Range;

const LENGTH: usize = 18;
/// People part a number after its place, and after the year, month or day of birth.
const GAPS_AFTER: [usize; 4] = [6, 10, 12, 14];
const BIRTH_YEARS: Range<u32> = 1900..2100;
/// The check character X stands for ten.
const TEN: u32 = 10;
/// The shortest id or digest in hexadecimal.
const DIGEST_CHARS_MIN: usize = 32;

fn read_digit(character: char) -> Option<u32> {
    match character {
        '0'..='9' => character.to_digit(10),
        '０'..='９' => Some(u32::from(character) - u32::from('０')),
        // A speech recogniser writes digits as words.
        '零' | '〇' => Some(0),
        '一' | '幺' => Some(1),
        '二' => Some(2),
        '三' => Some(3),
        '四' => Some(4),
        '五' => Some(5),
        '六' => Some(6),
        '七' => Some(7),
        '八' => Some(8),
        '九' => Some(9),
        _ => None,
    }
}

/// A numeral in words does not lengthen a number, as in "…0021一直没到账".
const fn is_figure(character: char) -> bool {
    matches!(character, '0'..='9' | '０'..='９')
}

fn is_gap(character: char) -> bool {
    matches!(character, '-' | '－') || (is_invisible(character) && !matches!(character, '\n' | '\r' | '\t'))
}

fn is_valid(digits: &[u32; LENGTH]) -> bool {
    let read = |places: Range<usize>| digits.get(places).unwrap_or_default().iter().fold(0, |sum, d| sum * 10 + d);
    let year = Some(read(6..10)).filter(|year| BIRTH_YEARS.contains(year));
    let birthday = || Day::new(year?.try_into().ok()?, read(10..12).try_into().ok()?, read(12..14).try_into().ok()?);

    // ISO 7064, MOD 11-2.
    let remainder = digits.iter().fold(0, |sum, digit| (sum * 2 + digit) % 11);

    read(0..1) != 0 && remainder == 1 && birthday().is_some()
}

/// The length in bytes of the number with which `text` begins.
fn measure_number(text: &str) -> Option<usize> {
    let mut rest = text;
    let mut digits = [0; LENGTH];

    for (place, digit) in digits.iter_mut().enumerate() {
        if GAPS_AFTER.contains(&place) {
            rest = rest.strip_prefix(is_gap).unwrap_or(rest);
        }

        let character = rest.chars().next()?;
        let is_ten = place == LENGTH - 1 && matches!(character, 'X' | 'x' | 'Ｘ' | 'ｘ' | '×');
        *digit = if is_ten { TEN } else { read_digit(character)? };
        rest = rest.strip_prefix(character)?;
    }

    let has_ended = digits.last() == Some(&TEN) || !rest.starts_with(is_figure);
    (has_ended && is_valid(&digits)).then_some(text.len() - rest.len())
}

/// An id or a digest can hold such a run of digits by chance.
fn is_inside_digest(before: &str, from_number: &str) -> bool {
    let is_hex = |character: &char| matches!(character, '0'..='9' | 'a'..='f' | '-');
    let head = before.chars().rev().take_while(is_hex).take(DIGEST_CHARS_MIN);
    let token: String = head.chain(from_number.chars().take_while(is_hex).take(2 * DIGEST_CHARS_MIN)).collect();

    token.len() >= DIGEST_CHARS_MIN && token.contains(char::is_alphabetic)
}

/// Each number with a valid birth date and check character, as it is written, and the byte at which it begins.
pub fn find_identity_numbers(text: &str) -> Vec<(usize, &str)> {
    let mut found = Vec::new();
    let mut follows_figure = false;
    let mut searched = 0;

    for (at, character) in text.char_indices() {
        if !follows_figure
            && at >= searched
            && read_digit(character).is_some()
            && let Some((before, rest)) = text.split_at_checked(at)
            && let Some(number) = measure_number(rest).and_then(|length| rest.get(..length))
            && !is_inside_digest(before, rest)
        {
            found.push((at, number));
            searched = at + number.len();
        }
        follows_figure = is_figure(character) && at + character.len_utf8() != searched;
    }
    found
}

/// Puts a star for each character of a number, so that the text keeps its count of characters.
pub fn mask_identity_numbers(text: &str) -> String {
    mask_identity_numbers_except(text, &[])
}

/// `references` only look like identity numbers.
pub fn mask_identity_numbers_except(text: &str, references: &[String]) -> String {
    let mut masked = String::with_capacity(text.len());
    let mut copied = 0;

    for (at, number) in find_identity_numbers(text) {
        if !references.iter().any(|reference| reference == number) {
            masked.push_str(text.get(copied..at).unwrap_or_default());
            masked.extend(number.chars().map(|_| '*'));
            copied = at + number.len();
        }
    }
    masked + text.get(copied..).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_valid_number_is_masked_however_it_is_written() {
        for number in [
            "11010519491231002X",
            "11010519491231002x",
            "440524198001010013",
            "110105 19491231 002X",
            "110105-1949-12-31-002X",
            "１１０１０５１９４９１２３１００２Ｘ",
            "幺幺零幺零五一九四九一二三一零零二X",
        ] {
            let stars = "*".repeat(number.chars().count());
            for (before, after) in [("", ""), ("身份证", "一直没到账"), ("1.ID", "，电话13900000001")] {
                assert_eq!(mask_identity_numbers(&[before, number, after].concat()), [before, &stars, after].concat());
            }
        }
    }

    #[test]
    fn other_long_numbers_stay() {
        for text in [
            // A wrong check character, 30 February, and the year 1880.
            "110105194912310021",
            "110105194902300020",
            "440524188001010014",
            "911010519491231002X",
            "4405241980010100135",
            "ab440524198001010013cd0123456789abcdef",
            "440524\n19800101\n0013",
        ] {
            assert_eq!(mask_identity_numbers(text), text);
        }
    }

    #[test]
    fn a_reference_stays_beside_a_masked_number() {
        let masked =
            mask_identity_numbers_except("440524198001010013、11010519491231002X", &["440524198001010013".into()]);
        assert_eq!(masked, "440524198001010013、******************");
    }
}
