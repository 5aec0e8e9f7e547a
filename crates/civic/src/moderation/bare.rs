//! Normalises text for the moderation check: splits it into sentences and drops the spaces and marks that could break
//! up a word.

use crate::text::is_invisible;
use std::collections::BTreeMap;
use std::ops::{Range, RangeInclusive};
use std::sync::LazyLock;
use unicode_normalization::UnicodeNormalization;

/// The punctuation that ends a sentence.
pub(super) const SENTENCE_END_CHARS: [char; 8] = ['。', '！', '？', '；', '!', '?', ';', '\n'];

/// Most of any text. They are letters with one form and no case, so they need no lookup in Unicode's tables.
const COMMON_IDEOGRAPHS: RangeInclusive<char> = '\u{4e00}'..='\u{9fff}';

/// The few traditional characters that `normalise_letters` simplifies. The next constant lists their simplified forms.
/// Stored digests of removed sentences depend on both, so they must not change.
const TRADITIONAL_CHARS: &str = "罰錢繳費點單報評補貼紅發給斷電黨團員訪殘貧沒塊蓋證開張陳劉楊黃趙吳長國";
const SIMPLIFIED_CHARS: &str = "罚钱缴费点单报评补贴红发给断电党团员访残贫没块盖证开张陈刘杨黄赵吴长国";

/// The byte ranges of a text's sentences, each with its closing punctuation and without surrounding whitespace.
pub(super) fn sentence_spans(text: &str) -> Vec<Range<usize>> {
    let mut end = 0;
    let span = |piece: &str| {
        end += piece.len();
        let start = end - piece.trim_start().len();
        start..start + piece.trim().len()
    };
    text.split_inclusive(SENTENCE_END_CHARS).map(span).filter(|span| !span.is_empty()).collect()
}

pub fn split_sentences(text: &str) -> impl Iterator<Item = &str> {
    sentence_spans(text).into_iter().filter_map(move |span| text.get(span))
}

/// The normalised letters and digits of a text. Different spellings of the same words give the same result.
pub fn normalise_letters(text: &str) -> String {
    normalise_text(text, |c| {
        TRADITIONAL_CHARS.find(c).and_then(|at| SIMPLIFIED_CHARS.get(at..)?.chars().next()).unwrap_or(c)
    })
}

/// Like `normalise_letters`, but simplifies every traditional character, so that a pattern needs only one spelling.
pub fn normalise_for_matching(text: &str) -> String {
    normalise_text(text, simplify_char)
}

fn normalise_text(text: &str, simplify: fn(char) -> char) -> String {
    let mut letters = String::with_capacity(text.len());
    text.chars().for_each(|typed| push_normalised_char(&mut letters, typed, false, simplify));
    letters
}

fn push_normalised_char(text: &mut String, typed: char, pauses: bool, simplify: fn(char) -> char) {
    if COMMON_IDEOGRAPHS.contains(&typed) {
        text.push(simplify(typed));
    } else if !is_invisible(typed) {
        for c in std::iter::once(typed).nfkc().flat_map(char::to_lowercase) {
            if c.is_alphanumeric() {
                text.push(simplify(c));
            } else if pauses && matches!(c, ',' | ':' | '、') {
                text.push(',');
            }
        }
    }
}

pub(crate) fn simplify_char(c: char) -> char {
    // Indexed by the position in `COMMON_IDEOGRAPHS`, because a desk looks up thousands of characters.
    static SIMPLIFIED: LazyLock<Vec<char>> = LazyLock::new(|| {
        let lines = include_str!("traditional.txt").lines().filter(|line| !line.starts_with('#'));
        let pairs: BTreeMap<_, _> = lines
            .flat_map(str::split_whitespace)
            .filter_map(|pair| pair.chars().next().zip(pair.chars().last()))
            .collect();
        COMMON_IDEOGRAPHS.map(|c| pairs.get(&c).copied().unwrap_or(c)).collect()
    });
    let at = u32::from(c).checked_sub(u32::from(*COMMON_IDEOGRAPHS.start()));
    at.and_then(|at| SIMPLIFIED.get(usize::try_from(at).ok()?).copied()).unwrap_or(c)
}

/// Normalised letters and digits, with a map back to the original text.
pub(super) struct NormalisedText {
    pub(super) text: String,
    /// For each byte of `text`, the byte range of the original character.
    from: Vec<Range<usize>>,
}

impl NormalisedText {
    /// Normalises the text `typed`. If `pauses` is set, every comma and colon is kept as `,`.
    pub(super) fn from_text(typed: &str, pauses: bool) -> Self {
        let mut bare = Self { text: String::new(), from: Vec::new() };
        for (at, own) in typed.char_indices() {
            push_normalised_char(&mut bare.text, own, pauses, simplify_char);
            bare.from.resize(bare.text.len(), at..at + own.len_utf8());
        }
        bare
    }

    /// Maps a range of `text` back to the original text.
    pub(super) fn original_range(&self, part: Range<usize>) -> Range<usize> {
        let from = self.from.get(part).unwrap_or_default();
        from.first().map_or(0, |first| first.start)..from.last().map_or(0, |last| last.end)
    }
}

/// Replaces ranges of a text. Where ranges overlap, the earliest wins, and then the longest.
pub(super) fn replace_ranges(text: &str, mut parts: Vec<(Range<usize>, String)>) -> String {
    parts.sort_by_key(|(span, _)| (span.start, std::cmp::Reverse(span.end)));
    let (mut out, mut done) = (String::new(), 0);
    for (span, with) in parts {
        if let Some(between) = text.get(done..span.start) {
            out.extend([between, &with]);
        }
        done = done.max(span.end);
    }
    out + text.get(done..).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_matching_simplifies_every_character() {
        assert_eq!(normalise_for_matching(TRADITIONAL_CHARS), SIMPLIFIED_CHARS);
        assert_eq!([normalise_for_matching("觸 電Ａ"), normalise_letters("觸 電Ａ")], ["触电a", "觸电a"]);
    }

    #[test]
    fn unicode_leaves_the_common_ideographs_as_they_are() {
        assert!(
            COMMON_IDEOGRAPHS
                .nfkc()
                .flat_map(char::to_lowercase)
                .filter(|c| c.is_alphanumeric() && !is_invisible(*c))
                .eq(COMMON_IDEOGRAPHS)
        );
    }
}
