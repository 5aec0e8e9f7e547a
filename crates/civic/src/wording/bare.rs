//! A text as the check reads it: sentence by sentence, without the spaces and marks that can pull a word apart.

use crate::text::unseen;
use std::ops::Range;
use unicode_normalization::UnicodeNormalization;

/// The signs that end a sentence.
pub(super) const ENDS: [char; 8] = ['。', '！', '？', '；', '!', '?', ';', '\n'];

/// Traditional forms of the characters that the patterns and common names use, and their simplified forms in the same order.
const TRADITIONAL: &str = "罰錢繳費點單報評補貼紅發給斷電黨團員訪殘貧沒塊蓋證開張陳劉楊黃趙吳長國";
const SIMPLIFIED: &str = "罚钱缴费点单报评补贴红发给断电党团员访残贫没块盖证开张陈刘杨黄赵吴长国";

/// Where the sentences of a text stand, each with its closing sign and without white space round it.
pub(super) fn spans(text: &str) -> Vec<Range<usize>> {
    let mut end = 0;
    let span = |piece: &str| {
        end += piece.len();
        let start = end - piece.trim_start().len();
        start..start + piece.trim().len()
    };
    text.split_inclusive(ENDS).map(span).filter(|span| !span.is_empty()).collect()
}

/// The sentences of a text.
pub fn sentences(text: &str) -> impl Iterator<Item = &str> {
    spans(text).into_iter().filter_map(move |span| text.get(span))
}

/// The letters and digits of a text in their plain form. Two spellings of the same words have the same letters.
pub fn letters(text: &str) -> String {
    Bare::of(text, false).text
}

/// Plain letters and digits, and the way back to what was typed.
pub(super) struct Bare {
    pub(super) text: String,
    /// For each byte of `text`, the typed character that it came from.
    from: Vec<Range<usize>>,
}

impl Bare {
    /// With `pauses`, every comma and colon stays as `,`.
    pub(super) fn of(typed: &str, pauses: bool) -> Self {
        let mut bare = Self { text: String::new(), from: Vec::new() };
        for (at, own) in typed.char_indices().filter(|(_, c)| !unseen(*c)) {
            for c in std::iter::once(own).nfkc().flat_map(char::to_lowercase) {
                if c.is_alphanumeric() {
                    let simple = TRADITIONAL.find(c).and_then(|at| SIMPLIFIED.get(at..)?.chars().next());
                    bare.text.push(simple.unwrap_or(c));
                } else if pauses && matches!(c, ',' | ':' | '、') {
                    bare.text.push(',');
                }
                bare.from.resize(bare.text.len(), at..at + own.len_utf8());
            }
        }
        bare
    }

    /// Where a part of `text` stands in what was typed.
    pub(super) fn typed(&self, part: Range<usize>) -> Range<usize> {
        let from = self.from.get(part).unwrap_or_default();
        from.first().map_or(0, |first| first.start)..from.last().map_or(0, |last| last.end)
    }
}

/// A text with parts replaced. Of parts that overlap, the first and longest counts.
pub(super) fn replaced(text: &str, mut parts: Vec<(Range<usize>, String)>) -> String {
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
