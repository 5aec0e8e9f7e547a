//! Telephone and identity numbers, written in digits or in Chinese numerals.

use super::bare::{Bare, sentences};
use regex::RegexSet;
use std::ops::Range;
use std::sync::LazyLock;

/// What kind of number was found.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Shape {
    Mobile,
    Landline,
    Identity,
}

const SHAPES: [(Shape, &str); 3] = [
    (Shape::Mobile, "^(86)?1[3-9][0-9]{9}$"),
    (Shape::Landline, "^0[1-9][0-9]{9,10}$"),
    // GB 11643: six digits of the place, eight of the day, three of order, one check sign.
    (Shape::Identity, "^[1-8][0-9]{5}(19|20)[0-9]{2}(0[1-9]|1[0-2])[0-3][0-9]{4}[0-9x]$"),
];
static SET: LazyLock<RegexSet> = LazyLock::new(|| RegexSet::new(SHAPES.map(|(_, shape)| shape)).unwrap_or_default());

const NUMERALS: [&str; 11] =
    ["0零〇o", "1一幺壹", "2二两贰", "3三叁", "4四肆", "5五伍", "6六陆", "7七柒", "8八捌", "9九玖", "x"];

fn digit(c: char) -> Option<char> {
    NUMERALS.iter().find(|forms| forms.contains(c))?.chars().next()
}

/// The numbers of a sentence: shape, digits, and where they stand in the bare text.
pub(super) fn find(bare: &Bare) -> Vec<(Shape, String, Range<usize>)> {
    // A number neither begins nor ends inside an unbroken run of digits: a long voucher number holds no telephone number.
    let inside = |at: usize| {
        let pair = bare.text.get(at.saturating_sub(1)..=at).unwrap_or_default();
        pair.len() == 2
            && pair.bytes().all(|byte| byte.is_ascii_digit())
            && bare.typed(at - 1..at).end == bare.typed(at..at + 1).start
    };
    let (mut found, mut done) = (Vec::new(), 0);
    for (start, _) in bare.text.char_indices() {
        if start < done || inside(start) {
            continue;
        }
        let (mut digits, mut end) = (String::new(), start);
        for c in bare.text.get(start..).unwrap_or_default().chars().take(18) {
            let Some(plain) = digit(c) else { break };
            digits.push(plain);
            end += c.len_utf8();
            if digits.len() >= 11
                && !inside(end)
                && let Some((shape, _)) = SET.matches(&digits).iter().next().and_then(|n| SHAPES.get(n))
            {
                found.push((*shape, digits.strip_prefix("86").unwrap_or(&digits).to_owned(), start..end));
                done = end;
                break;
            }
        }
    }
    found
}

/// The mobile numbers in a text, as eleven digits each.
pub fn mobiles(text: &str) -> Vec<String> {
    let found = sentences(text).flat_map(|sentence| find(&Bare::of(sentence, true)));
    found.filter(|(shape, ..)| *shape == Shape::Mobile).map(|(_, digits, _)| digits).collect()
}
