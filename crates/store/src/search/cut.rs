//! Word segmentation for the search index, needed because Chinese has no spaces.
//!
//! A text is indexed under every dictionary word that occurs anywhere in it and under each of its characters; a query
//! is segmented once, in reading order. So a word is found however its neighbours would be segmented: 巷口 (lane
//! entrance) finds 西巷口 (west lane entrance). Words that the dictionary lacks are found by their characters.

use civic::spelling::fold_spelling;
use civic::synonyms::{is_ambiguous_word, synonym_groups};
use jieba_rs::Jieba;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

/// Maximum word length in characters. Longer words are truncated, in both texts and queries.
const WORD_CHARS_MAX: usize = 40;
/// Maximum number of words in a query. More would not improve the results.
pub const QUERY_WORDS_MAX: usize = 12;

/// The Jieba word segmenter. Loaded on first use, which takes a tenth of a second.
static WORD_SEGMENTER: LazyLock<Jieba> = LazyLock::new(Jieba::new);

/// Whether `c` is a Chinese character.
pub fn is_chinese_char(c: char) -> bool {
    matches!(u32::from(c), 0x3007 | 0x3400..=0x4dbf | 0x4e00..=0x9fff | 0xf900..=0xfaff | 0x2_0000..=0x3_ffff)
}

/// A run of Chinese characters, or of other letters and digits.
enum SameScriptSegment<'t> {
    Han(&'t str),
    Other(&'t str),
}

/// Splits a normalised text into runs, dropping punctuation and spaces.
fn split_by_script(folded: &str) -> Vec<SameScriptSegment<'_>> {
    let sort = |c: char| if is_chinese_char(c) { 2 } else { u8::from(c.is_alphanumeric()) };
    let mut found = Vec::new();
    let mut begin: Option<(usize, u8)> = None;
    let ends = folded.char_indices().map(|(at, c)| (at, sort(c))).chain([(folded.len(), 0)]);
    for (at, now) in ends {
        if let Some((from, sort)) = begin
            && sort != now
        {
            let run = folded.get(from..at).unwrap_or_default();
            found.push(if sort == 2 { SameScriptSegment::Han(run) } else { SameScriptSegment::Other(run) });
            begin = None;
        }
        if begin.is_none() && now > 0 {
            begin = Some((at, now));
        }
    }
    found
}

fn truncate_word(word: &str) -> String {
    word.chars().take(WORD_CHARS_MAX).collect()
}

/// The words under which a text is indexed.
pub fn tokenise_text(text: &str) -> BTreeSet<String> {
    let mut words = BTreeSet::new();
    for run in split_by_script(&fold_spelling(text)) {
        match run {
            SameScriptSegment::Han(run) => {
                words.extend(WORD_SEGMENTER.cut_all(run).into_iter().map(|token| token.word.to_owned()));
                words.extend(run.chars().map(String::from));
            }
            SameScriptSegment::Other(run) => drop(words.insert(truncate_word(run))),
        }
    }
    words
}

/// The distinct words of a query in order, at most `QUERY_WORDS_MAX`.
pub fn tokenise_query(text: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    for run in split_by_script(&fold_spelling(text)) {
        let cut = match run {
            // Do not guess words outside the dictionary, because the guess would differ inside a longer text.
            SameScriptSegment::Han(run) => {
                WORD_SEGMENTER.cut(run, false).into_iter().map(|token| token.word.to_owned()).collect()
            }
            SameScriptSegment::Other(run) => vec![truncate_word(run)],
        };
        for word in cut {
            if words.len() < QUERY_WORDS_MAX && !words.contains(&word) {
                words.push(word);
            }
        }
    }
    words
}

/// Maps each everyday word to the synonyms that a search also tries.
///
/// Two kinds of synonym are excluded: words that the dictionary lacks, which would match by their scattered characters,
/// and ambiguous words, since 路 (road) would match every 路灯 (street lamp).
static SYNONYMS: LazyLock<BTreeMap<&'static str, BTreeSet<&'static str>>> = LazyLock::new(|| {
    let found = |word: &&str| tokenise_query(word) == [*word] && (word.chars().count() > 1 || !is_ambiguous_word(word));
    let mut all: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for group in synonym_groups() {
        let others: Vec<&str> = group.iter().copied().filter(found).collect();
        for word in group {
            all.entry(word).or_default().extend(&others);
        }
    }
    all
});

/// A query word followed by its synonyms.
pub fn expand_synonyms(word: &str) -> Vec<&str> {
    let others = SYNONYMS.get(word).into_iter().flatten().copied().filter(|other| *other != word);
    std::iter::once(word).chain(others.map(|other| -> &str { other })).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn a_question_is_cut_as_one_reads_it() {
        assert_eq!(tokenise_query("村口路灯坏了"), ["村口", "路灯", "坏", "了"]);
        assert_eq!(tokenise_query("ZX-2026-017"), ["zx", "2026", "017"]);
        assert_eq!(tokenise_query("ＷiFi，２０２６ 年"), ["wifi", "2026", "年"]);
        assert_eq!(tokenise_query("路灯 路灯"), ["路灯"]);
        assert_eq!(tokenise_query("\"路灯\" AND (NOT*) OR -': ^ \u{e000} \u{0}"), ["路灯", "and", "not", "or"]);
        assert!(tokenise_query("  ，。！\"'*()").is_empty());
        assert_eq!(tokenise_query(&"字 词 很 多 的 一 个 问 题 没 有 完 了".repeat(9)).len(), QUERY_WORDS_MAX);
    }

    #[test]
    fn a_text_is_found_by_every_word_in_it_however_it_is_cut() {
        let words = tokenise_text("西巷口下雨积水，Wi-Fi 2026");
        for word in ["巷口", "下雨", "积水", "水", "wi", "fi", "2026"] {
            let asked = tokenise_query(word);
            assert!(asked.iter().all(|part| words.contains(part)), "{word}: {asked:?} in {words:?}");
        }
        assert!(!words.contains("2026年"));
        assert!(tokenise_text("").is_empty());
    }

    #[test]
    fn everyday_words_find_each_other_but_not_the_inside_of_other_words() {
        for (one, other) in [("护栏", "栏杆"), ("淹", "积水"), ("厕所", "公厕"), ("老人", "老年人"), ("停水", "自来水")]
        {
            assert!(expand_synonyms(one).contains(&other) && expand_synonyms(other).contains(&one), "{one} {other}");
        }
        assert!(!expand_synonyms("道路").contains(&"路") && !expand_synonyms("路灯").contains(&"路等"));
        assert_eq!(expand_synonyms("书法"), ["书法"]);
    }

    proptest! {
        #[test]
        fn whatever_stands_in_a_text_is_found_by_it(
            text_of in "[村口路灯坏了西巷下雨积水道修渠桥栏杆老人活动中心广场停车位a-c1-3，。 ]{0,40}", from in 0_usize..40, len in 1_usize..9
        ) {
            let chars: Vec<char> = text_of.chars().collect();
            let from = from.min(chars.len());
            let part: String = chars[from..(from + len).min(chars.len())].iter().collect();
            // A run of letters is one word; half of it is another.
            prop_assume!(!part.chars().any(|c| c.is_ascii_alphanumeric()));
            let words = tokenise_text(&text_of);
            for word in tokenise_query(&part) {
                prop_assert!(words.contains(&word), "{word} of {part} in {text_of}");
            }
        }
    }
}
