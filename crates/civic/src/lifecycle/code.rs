//! The two codes of a need: the secret lookup code on the resident's receipt (slip), and the public number, which is
//! easy to read aloud.

use crate::id::Entropy;
use crate::people::place::PlaceAbbreviation;
use crate::refusals;
use crate::text;
use std::fmt;

refusals! {
    /// Why a typed code is invalid.
    #[derive(Copy)]
    pub enum CodeRefusal {
        /// The receipt (slip) code contains characters other than digits.
        NotDigits => Invalid("refusal-code-not-digits").field("code"),
        /// Too few or too many digits.
        Length { typed: usize } => Invalid("refusal-code-length").field("code").values(typed, needed = ReceiptCode::DIGIT_COUNT),
        /// The check digit does not match: a digit is wrong or two are swapped.
        Check => Invalid("refusal-code-check").field("code"),
        /// Not a valid public number.
        Number => Invalid("refusal-code-number").field("code"),
    }
}

/// The secret lookup code on a resident's receipt (slip): 11 random digits and a check digit, shown as `1234 5678
/// 9012`. Its holder can see the state and answer of one need. Receipts may be printed in advance.
///
/// The check digit is Verhoeff's (J. Verhoeff, *Error Detecting Decimal Codes*, Mathematical Centre Tracts 29,
/// Amsterdam 1969). It detects every single wrong digit and every swap of adjacent digits, the usual errors in
/// dictation. It is computed in the symmetry group of a pentagon, so no lookup table is needed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ReceiptCode(u64);

impl ReceiptCode {
    pub const DIGIT_COUNT: u32 = 12;
    /// The number of possible receipt (slip) codes.
    pub const POSSIBLE_CODE_COUNT: u64 = 100_000_000_000;

    /// Generates a random code. The store retries in the rare case of a collision.
    pub fn generate(chance: &mut (impl Entropy + ?Sized)) -> Self {
        Self::with_check_digit(chance.below(Self::POSSIBLE_CODE_COUNT))
    }

    fn with_check_digit(payload: u64) -> Self {
        // Shift the payload left by one digit; the check digit is the inverse of the resulting checksum.
        let shifted = payload.saturating_mul(10);
        Self(shifted + verhoeff_inverse(compute_verhoeff_checksum(shifted, Self::DIGIT_COUNT)))
    }

    /// Parses a typed code. Accepts full-width digits, and spaces, dashes or dots anywhere.
    pub fn parse(typed: &str) -> Result<Self, CodeRefusal> {
        let bare: String = text::to_half_width(typed).chars().filter(|c| !is_separator(*c)).collect();
        if !bare.chars().all(|c| c.is_ascii_digit()) {
            return Err(CodeRefusal::NotDigits);
        }
        let length = CodeRefusal::Length { typed: bare.len() };
        if u32::try_from(bare.len()) != Ok(Self::DIGIT_COUNT) {
            return Err(length);
        }
        let code = bare.parse().map_err(|_| length)?;
        if compute_verhoeff_checksum(code, Self::DIGIT_COUNT) == 0 { Ok(Self(code)) } else { Err(CodeRefusal::Check) }
    }

    /// The 12 digits without separators, as stored in the database.
    pub fn to_digit_string(self) -> String {
        format!("{:012}", self.0)
    }
}

impl fmt::Display for ReceiptCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:04} {:04} {:04}", self.0 / 100_000_000, self.0 / 10_000 % 10_000, self.0 % 10_000)
    }
}

impl fmt::Debug for ReceiptCode {
    /// Hides the digits, so that the secret code cannot leak into logs.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SlipCode(..)")
    }
}

/// Whitespace, dashes and dots, including their Unicode variants.
fn is_separator(c: char) -> bool {
    c.is_whitespace() || matches!(c, '-' | '_' | '.' | '·' | '・' | '\u{2010}'..='\u{2015}' | '−' | '﹣')
}

/// The product of two digits in the dihedral group of order 10: 0-4 are rotations, 5-9 reflections.
const fn verhoeff_multiply(a: u64, b: u64) -> u64 {
    let turn = if a < 5 { a + b % 5 } else { 5 + a % 5 - b % 5 } % 5;
    if (a < 5) == (b < 5) { turn } else { turn + 5 }
}

/// The inverse of `a` in the dihedral group: the digit whose `verhoeff_multiply` with `a` is 0.
const fn verhoeff_inverse(a: u64) -> u64 {
    if a < 5 { (5 - a) % 5 } else { a }
}

/// Verhoeff's permutation, which makes the order of the digits matter.
const fn verhoeff_permute(a: u64) -> u64 {
    match a {
        0 => 1,
        1 => 5,
        2 => 7,
        3 => 6,
        4 => 2,
        5 => 8,
        6 => 3,
        7 => 0,
        8 => 9,
        _ => 4,
    }
}

/// The Verhoeff checksum of the last `digits` digits; 0 if the check digit is correct. Leading zeros count, because the
/// permutation maps 0 to another digit.
fn compute_verhoeff_checksum(code: u64, digits: u32) -> u64 {
    let mut rest = code;
    let mut sum = 0;
    for place in 0..digits {
        // Apply the permutation once per digit position; it repeats after eight applications.
        let digit = (0..place % 8).fold(rest % 10, |digit, _| verhoeff_permute(digit));
        sum = verhoeff_multiply(sum, digit);
        rest /= 10;
    }
    sum
}

/// The public number of a matter: the place's abbreviation, the year, and a serial of at least three digits:
/// `ZX-2026-017`. Serials may have gaps, and a number is never reassigned.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PublicNumber {
    /// The abbreviation of the place that triaged the need.
    pub abbreviation: PlaceAbbreviation,
    /// The year in which the need was triaged.
    pub year: i16,
    /// Starts at 1 for each place and year.
    pub serial: u32,
}

impl PublicNumber {
    pub const SERIAL_MAX: u32 = 999_999;

    /// How many serials a restore skips, because the lost time may have given them out.
    ///
    /// A lost machine remembers no earlier restore of the same backup. So the skip grows with the backup's age, and a
    /// second restore lands beyond the first. The root keeps it short: 321 after five minutes, 3,909 after a day.
    pub fn count_skipped_serials(backup_age_seconds: i64) -> i64 {
        const FIVE_YEARS: i64 = 5 * 366 * 86_400;
        100 + 13 * backup_age_seconds.clamp(0, FIVE_YEARS).isqrt()
    }

    /// Parses a typed number. Accepts lower case, full-width characters, missing dashes and a serial without leading
    /// zeros.
    pub fn parse(typed: &str) -> Result<Self, CodeRefusal> {
        let bare: String = text::to_half_width(typed).chars().filter(|c| !is_separator(*c)).collect();
        let letters = bare.find(|c: char| c.is_ascii_digit()).ok_or(CodeRefusal::Number)?;
        let (letters, digits) = bare.split_at(letters);
        let abbreviation = PlaceAbbreviation::parse(letters).ok_or(CodeRefusal::Number)?;
        if !digits.bytes().all(|b| b.is_ascii_digit()) || !(5..=10).contains(&digits.len()) {
            return Err(CodeRefusal::Number);
        }
        let (year, serial) = digits.split_at(4);
        let year = year.parse().map_err(|_| CodeRefusal::Number)?;
        let serial = serial.parse().map_err(|_| CodeRefusal::Number)?;
        if !(2000..2200).contains(&year) || !(1..=Self::SERIAL_MAX).contains(&serial) {
            return Err(CodeRefusal::Number);
        }
        Ok(Self { abbreviation, year, serial })
    }
}

impl fmt::Display for PublicNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{:04}-{:03}", self.abbreviation, self.year, self.serial)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn the_check_digit_is_that_of_the_published_example() {
        // Verhoeff's scheme gives 3 as the check digit of 236.
        assert_eq!(verhoeff_inverse(compute_verhoeff_checksum(2360, 4)), 3);
        assert_eq!(compute_verhoeff_checksum(2363, 4), 0);
    }

    #[test]
    fn the_digits_form_a_group() {
        for a in 0..10 {
            assert_eq!(verhoeff_multiply(a, 0), a);
            assert_eq!(verhoeff_multiply(0, a), a);
            assert_eq!(verhoeff_multiply(a, verhoeff_inverse(a)), 0);
            for b in 0..10 {
                assert!(verhoeff_multiply(a, b) < 10);
                for c in 0..10 {
                    assert_eq!(
                        verhoeff_multiply(verhoeff_multiply(a, b), c),
                        verhoeff_multiply(a, verhoeff_multiply(b, c)),
                        "{a} {b} {c}"
                    );
                }
            }
        }
    }

    #[test]
    fn every_swap_of_neighbours_is_found_at_every_place() {
        // In a group, what stands around two neighbours cannot hide their swap, so looking at the pair alone is exhaustive.
        let at = |digit: u64, place: u32| (0..place).fold(digit, |digit, _| verhoeff_permute(digit));
        for place in 0..8 {
            for a in 0..10 {
                for b in (0..10).filter(|b| *b != a) {
                    let straight = verhoeff_multiply(at(a, place), at(b, place + 1));
                    let swapped = verhoeff_multiply(at(b, place), at(a, place + 1));
                    assert_ne!(straight, swapped, "{a}{b} at {place}");
                }
            }
        }
        assert!((0..10).all(|digit| at(digit, 8) == digit));
    }

    proptest! {
        #[test]
        fn a_code_is_read_back_and_every_slip_of_the_tongue_is_found(payload in 0..ReceiptCode::POSSIBLE_CODE_COUNT) {
            let code = ReceiptCode::with_check_digit(payload);
            prop_assert_eq!(ReceiptCode::parse(&code.to_digit_string()), Ok(code));
            prop_assert_eq!(ReceiptCode::parse(&code.to_string()), Ok(code));
            let digits = code.to_digit_string().into_bytes();
            for place in 0..digits.len() {
                for other in b'0'..=b'9' {
                    let mut wrong = digits.clone();
                    wrong[place] = other;
                    let read = ReceiptCode::parse(std::str::from_utf8(&wrong).unwrap());
                    prop_assert_eq!(read.is_ok(), other == digits[place]);
                }
                if place + 1 < digits.len() {
                    let mut wrong = digits.clone();
                    wrong.swap(place, place + 1);
                    let read = ReceiptCode::parse(std::str::from_utf8(&wrong).unwrap());
                    prop_assert_eq!(read.is_ok(), digits[place] == digits[place + 1]);
                }
            }
        }

        #[test]
        fn a_public_number_is_read_back(year in 2000_i16..2200, serial in 1..=PublicNumber::SERIAL_MAX) {
            let number = PublicNumber { abbreviation: PlaceAbbreviation::parse("ZX").unwrap(), year, serial };
            prop_assert_eq!(PublicNumber::parse(&number.to_string()), Ok(number));
        }

        #[test]
        fn nothing_that_is_typed_breaks_the_reading(typed in ".*") {
            let _ = ReceiptCode::parse(&typed);
            let _ = PublicNumber::parse(&typed);
        }
    }

    #[test]
    fn a_code_is_read_as_people_type_it() {
        let code = ReceiptCode::with_check_digit(12_345_678_901);
        let digits = code.to_digit_string();
        let (a, b, c) = (&digits[..4], &digits[4..8], &digits[8..]);
        for typed in
            [format!("{a}-{b}-{c}"), format!("　{a} {b}　{c} "), format!("{a}—{b}－{c}"), format!("{a}.{b}·{c}\n")]
        {
            assert_eq!(ReceiptCode::parse(&typed), Ok(code), "{typed}");
        }
        let wide: String = digits.chars().map(|c| char::from_u32(u32::from(c) + 0xfee0).unwrap()).collect();
        assert_eq!(ReceiptCode::parse(&wide), Ok(code));
        assert_eq!(ReceiptCode::parse("1234"), Err(CodeRefusal::Length { typed: 4 }));
        assert_eq!(ReceiptCode::parse(""), Err(CodeRefusal::Length { typed: 0 }));
        assert_eq!(ReceiptCode::parse("1234 5678 901二"), Err(CodeRefusal::NotDigits));
        assert_eq!(format!("{code:?}"), "SlipCode(..)");
    }

    #[test]
    fn a_public_number_is_read_as_people_type_it() {
        let number = PublicNumber::parse("ZX-2026-017").unwrap();
        assert_eq!(number.to_string(), "ZX-2026-017");
        for typed in ["zx2026017", "ＺＸ－２０２６－０１７", "ZX 2026 17", " zx-2026-17\n"] {
            assert_eq!(PublicNumber::parse(typed).as_ref(), Ok(&number), "{typed}");
        }
        for typed in [
            "",
            "ZX",
            "2026-017",
            "ZX-1926-017",
            "ZX-2026-000",
            "ZX-2026",
            "ZX-2026-1234567",
            "竹溪-2026-017",
            "Z-2026-1",
        ] {
            assert_eq!(PublicNumber::parse(typed), Err(CodeRefusal::Number), "{typed}");
        }
        let large = PublicNumber { serial: 1234, ..number };
        assert_eq!(large.to_string(), "ZX-2026-1234");
    }
}
