//! Highlights query words in a text, and cuts a snippet around the first match.

use civic::spelling::fold_spelling;
use store::search::cut::is_chinese_char;

/// A span of text that is either highlighted or not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextSpan {
    /// The original, unnormalised text.
    pub text: String,
    /// Whether the span matches a query word.
    pub hit: bool,
}

/// Length of a search result snippet, in characters.
const SNIPPET_CHARS: usize = 90;
/// Characters of context before the first match.
const CHARS_BEFORE_MATCH: usize = 20;

/// For each character, whether it is part of a match. `words` must be normalised.
fn mark_matches(chars: &[char], words: &[String]) -> Vec<bool> {
    // Normalising may turn one character into several; `from` maps each back to its original index.
    let mut flat: Vec<char> = Vec::new();
    let mut from: Vec<usize> = Vec::new();
    for (at, c) in chars.iter().enumerate() {
        for c in fold_spelling(&c.to_string()).chars() {
            flat.push(c);
            from.push(at);
        }
    }
    let mut lit = vec![false; chars.len()];
    for word in words {
        let word: Vec<char> = word.chars().collect();
        // Alphabetic words match only as whole words: "do" does not match inside "window".
        let whole = word.iter().all(|c| !is_chinese_char(*c));
        let letter = |at: Option<usize>| {
            at.and_then(|at| flat.get(at)).is_some_and(|c| c.is_alphanumeric() && !is_chinese_char(*c)) && whole
        };
        for (at, found) in flat.windows(word.len().max(1)).enumerate() {
            if found == word.as_slice() && !letter(at.checked_sub(1)) && !letter(at.checked_add(word.len())) {
                for place in from.iter().skip(at).take(word.len()) {
                    if let Some(one) = lit.get_mut(*place) {
                        *one = true;
                    }
                }
            }
        }
    }
    lit
}

/// Splits the whole text into matching and non-matching spans.
pub fn highlight_text(text: &str, words: &[String]) -> Vec<TextSpan> {
    let chars: Vec<char> = text.chars().collect();
    let lit = mark_matches(&chars, words);
    group_into_spans(chars.into_iter().zip(lit))
}

/// A highlighted snippet around the first match, or the text's beginning if nothing matches.
pub fn highlight_snippet(text: &str, words: &[String]) -> Vec<TextSpan> {
    let chars: Vec<char> = text.split_whitespace().collect::<Vec<_>>().join(" ").chars().collect();
    let lit = mark_matches(&chars, words);
    let first = lit.iter().position(|hit| *hit).unwrap_or_default();
    let begin = if chars.len() <= SNIPPET_CHARS {
        0
    } else {
        first.saturating_sub(CHARS_BEFORE_MATCH).min(chars.len() - SNIPPET_CHARS)
    };
    let more = chars.len() > begin + SNIPPET_CHARS;
    let mut pieces = group_into_spans(chars.into_iter().zip(lit).skip(begin).take(SNIPPET_CHARS));
    let dots = || TextSpan { text: "…".to_owned(), hit: false };
    if begin > 0 {
        pieces.insert(0, dots());
    }
    if more {
        pieces.push(dots());
    }
    pieces
}

fn group_into_spans(chars: impl Iterator<Item = (char, bool)>) -> Vec<TextSpan> {
    let mut pieces: Vec<TextSpan> = Vec::new();
    for (c, hit) in chars {
        match pieces.last_mut() {
            Some(last) if last.hit == hit => last.text.push(c),
            _ => pieces.push(TextSpan { text: c.to_string(), hit }),
        }
    }
    pieces
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(pieces: &[TextSpan]) -> String {
        pieces.iter().map(|p| if p.hit { format!("[{}]", p.text) } else { p.text.clone() }).collect()
    }
    fn words(list: &[&str]) -> Vec<String> {
        list.iter().map(|word| (*word).to_owned()).collect()
    }

    #[test]
    fn words_are_lit_as_they_were_written() {
        assert_eq!(shown(&highlight_text("村口路灯坏了", &words(&["路灯", "村口"]))), "[村口路灯]坏了");
        assert_eq!(
            shown(&highlight_text("ＷｉＦｉ 与 wifi5 do window", &words(&["wifi", "do"]))),
            "[ＷｉＦｉ] 与 wifi5 [do] window"
        );
        assert_eq!(shown(&highlight_text("3㎞的路", &words(&["km"]))), "3㎞的路", "it is 3km, one word");
        assert_eq!(shown(&highlight_text("㎞的路", &words(&["km"]))), "[㎞]的路");
        assert_eq!(shown(&highlight_text("ZX-2026-017", &words(&["zx", "2026", "017"]))), "[ZX]-[2026]-[017]");
        assert_eq!(shown(&highlight_text("", &words(&["路"]))), "");
        assert_eq!(shown(&highlight_text("路", &[])), "路");
    }

    #[test]
    fn of_a_long_text_the_part_round_the_first_word_is_shown() {
        let long = format!("{}路灯{}", "东".repeat(200), "西".repeat(200));
        let cut = highlight_snippet(&long, &words(&["路灯"]));
        assert_eq!(shown(&cut), format!("…{}[路灯]{}…", "东".repeat(20), "西".repeat(68)));
        assert_eq!(shown(&highlight_snippet(&long, &words(&["桥"]))), format!("{}…", "东".repeat(90)));
        let end = highlight_snippet(&format!("{}路灯", "东".repeat(200)), &words(&["路灯"]));
        assert_eq!(shown(&end), format!("…{}[路灯]", "东".repeat(88)));
        assert_eq!(shown(&highlight_snippet("一\n 二\t三", &[])), "一 二 三");
        assert_eq!(highlight_snippet("短", &[])[0].text, "短");
    }
}
