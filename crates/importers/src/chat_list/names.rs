//! Matches a chat list entry against the resident register. A match is certain only if a complete name or address fits
//! exactly one resident.

use super::said::{CHINESE_NUMERALS, CHINESE_QUANTITY_UNITS};
use crate::compile_pattern;
use civic::id::HouseholdId;
use civic::people::resident::RegisteredAdult;
use civic::text::is_chinese_char;
use regex::Regex;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::LazyLock;

/// Maximum length of a name or address to search for, in characters.
const SEARCHED_NAME_CHARS_MAX: usize = 24;
/// Maximum number of residents suggested for one entry.
const SUGGESTED_RESIDENTS_MAX: usize = 8;

/// Matches text that may directly follow a name without being part of it.
static TEXT_AFTER_NAME_PATTERN: LazyLock<Regex> = LazyLock::new(|| {
    compile_pattern(&format!(
        "^(?:[家户捐不没]|全家|一家|夫妻|同意|赞成|支持|反对|弃权|参加|报名|请假|收到|自愿|认捐|出[工力资钱]|[来去]不了|\
         [{CHINESE_NUMERALS}半]+[人口位元天工组号{CHINESE_QUANTITY_UNITS}]|[{CHINESE_NUMERALS}][百千万佰仟])"
    ))
});
/// Matches text after a name which shows that the entry is about a relative, or written for somebody else.
static RELATIVE_OR_PROXY_PATTERN: LazyLock<Regex> = LazyLock::new(|| {
    compile_pattern(
        "^[ (,-]*[家的之]?(?:老婆|老公|老伴|媳妇|爱人|妻|丈夫|女儿|女婿|闺女|家属|[儿妈爸父母爷奶婆哥姐弟妹孙嫂代替])",
    )
});
static HOUSEHOLD_SUFFIX_PATTERN: LazyLock<Regex> = LazyLock::new(|| compile_pattern("^ ?(?:[家户]|全家|一家|夫妻)"));

type ResidentPositionsByName = BTreeMap<String, Vec<usize>>;

/// A search index of the residents that a list may name.
pub struct ResidentNameIndex<'a> {
    pub(super) people: &'a [RegisteredAdult],
    names: ResidentPositionsByName,
    labels: ResidentPositionsByName,
    /// Fuzzy keys: given names, phonetic spellings, and names with one wildcard character.
    near: ResidentPositionsByName,
    sound: fn(&str) -> String,
}

/// The residents that an entry may refer to.
#[derive(Debug, Default)]
pub(super) struct NameMatch {
    /// Indexes of the candidate residents. If `sure` is true, the first candidate is the author.
    pub people: Vec<usize>,
    pub sure: bool,
    /// The entry refers to a household rather than one person.
    pub whole: bool,
    /// The text before and after the first matched name, with matched names and addresses removed.
    pub before: String,
    pub after: String,
}

/// The characters of an entry, without whitespace.
struct EntryChars {
    chars: Vec<char>,
    /// For each character, whether whitespace preceded it.
    gaps: Vec<bool>,
    /// For each character, whether it is part of a matched name or address.
    used: Vec<bool>,
}

/// A run of characters in a chat entry that matches an indexed name or address.
struct MatchedSpan {
    at: usize,
    people: Vec<usize>,
    clean: bool,
}

fn is_same_char_class(one: char, other: char) -> bool {
    (is_chinese_char(one) && is_chinese_char(other))
        || (one.is_ascii_digit() && other.is_ascii_digit())
        || (one.is_ascii_alphabetic() && other.is_ascii_alphabetic())
}

/// Yields the name with each character in turn replaced by `*`. Yields nothing for names of fewer than three
/// characters.
fn single_char_wildcard_variants(name: &[char]) -> impl Iterator<Item = String> {
    let form = |open| name.iter().enumerate().map(|(at, c)| if at == open { '*' } else { *c }).collect();
    (0..name.len()).filter(|_| name.len() > 2).map(form)
}

impl EntryChars {
    fn from_text(text: &str) -> Self {
        let (mut chars, mut gaps) = (Vec::new(), Vec::new());
        for word in text.split_whitespace() {
            for (at, c) in table::plain(word).chars().enumerate() {
                chars.push(c);
                gaps.push(at == 0);
            }
        }
        Self { used: vec![false; chars.len()], chars, gaps }
    }

    fn has_gap_before(&self, at: usize) -> bool {
        self.gaps.get(at) == Some(&true)
    }

    fn is_char_matched(&self, at: usize) -> bool {
        self.used.get(at) == Some(&true)
    }

    /// The characters on both sides of a position.
    fn chars_around(&self, at: usize) -> Option<(char, char)> {
        Some((*self.chars.get(at.checked_sub(1)?)?, *self.chars.get(at)?))
    }

    /// Whether there is a clear word boundary before this position.
    fn is_word_boundary(&self, at: usize) -> bool {
        self.has_gap_before(at) || self.chars_around(at).is_none_or(|(one, other)| !is_same_char_class(one, other))
    }

    /// Returns the text in `range`, with matched names and addresses replaced by a space.
    fn unmatched_text(&self, range: Range<usize>) -> String {
        let mut text = String::new();
        for (at, c) in self.chars.iter().enumerate().take(range.end).skip(range.start) {
            if (self.has_gap_before(at) || self.is_char_matched(at)) && !text.ends_with(' ') {
                text.push(' ');
            }
            text.extend((!self.is_char_matched(at)).then_some(*c));
        }
        text
    }

    /// Whether a range is a whole word rather than part of a longer name.
    fn is_whole_word(&self, range: Range<usize>, home: &str) -> bool {
        let (before, after) = (self.unmatched_text(0..range.start), self.unmatched_text(range.end..self.chars.len()));
        let begins = self.is_word_boundary(range.start)
            || before.ends_with([' ', '组', '号', '栋', '幢', '楼', '队', '社', '室', '村'])
            || before.ends_with("我是")
            || (!home.is_empty() && before.ends_with(home));
        // A two-character name needs a clear end, because it could be the start of a different three-character name.
        let ends = self.is_word_boundary(range.end)
            || self.is_char_matched(range.end)
            || TEXT_AFTER_NAME_PATTERN.is_match(&after)
            || (range.len() > 2 && after.starts_with(['来', '到', '去', '出']));
        // Allow spaces inside a name only between all its characters, as offices often write it. A single space within
        // three characters may separate two words.
        let inner = || {
            (range.start + 1..range.end)
                .filter(|at| self.chars_around(*at).is_some_and(|(a, b)| is_chinese_char(a) && is_chinese_char(b)))
        };
        begins && ends && (inner().all(|at| self.has_gap_before(at)) || !inner().any(|at| self.has_gap_before(at)))
    }

    /// Finds the spans that match keys of `index`, and marks their characters as used.
    fn find_and_mark_name_matches(
        &mut self,
        index: &ResidentPositionsByName,
        people: &[RegisteredAdult],
    ) -> Vec<MatchedSpan> {
        let (mut spans, mut start) = (Vec::new(), 0);
        while start < self.chars.len() {
            let (mut word, mut hits) = (String::new(), Vec::new());
            for (at, c) in self.chars.iter().enumerate().skip(start).take(SEARCHED_NAME_CHARS_MAX) {
                let digits = self.chars_around(at).is_some_and(|(a, b)| a.is_ascii_digit() && b.is_ascii_digit());
                if self.is_char_matched(at) || (digits && ((at == start) != self.has_gap_before(at))) {
                    break;
                }
                word.push(*c);
                let cuts_number = !self.is_word_boundary(at + 1) && !is_chinese_char(*c);
                if let Some(found) = index.get(&word).filter(|_| !cuts_number) {
                    let mut homes = found.iter().filter_map(|one| people.get(*one)).take(SUGGESTED_RESIDENTS_MAX);
                    hits.push((at + 1, found, homes.any(|one| self.is_whole_word(start..at + 1, &one.home))));
                }
            }
            let Some(((end, longest, alone), shorter)) = hits.split_last() else {
                start += 1;
                continue;
            };
            let clean = *alone && !shorter.iter().any(|(.., alone)| *alone);
            let others = shorter.iter().filter(|_| !clean).flat_map(|(_, found, _)| found.iter());
            spans.push(MatchedSpan { at: start, people: longest.iter().chain(others).copied().collect(), clean });
            self.used.iter_mut().take(*end).skip(start).for_each(|used| *used = true);
            start = *end;
        }
        spans
    }
}

impl<'a> ResidentNameIndex<'a> {
    /// Builds the name index of the residents. `sound` transliterates a name into Latin letters; phonetic matches are
    /// only suggested, never accepted automatically.
    pub fn new(people: &'a [RegisteredAdult], sound: fn(&str) -> String) -> Self {
        let (mut names, mut labels, mut near) =
            (ResidentPositionsByName::new(), ResidentPositionsByName::new(), ResidentPositionsByName::new());
        for (at, one) in people.iter().enumerate() {
            let (name, label) = (table::plain(&one.name), table::plain(&one.label));
            let chars: Vec<char> = name.chars().collect();
            let given = chars.get(1..).filter(|given| given.len() > 1).map(|given| given.iter().collect::<String>());
            for form in
                single_char_wildcard_variants(&chars).chain(given).chain([sound(&name)]).filter(|form| !form.is_empty())
            {
                near.entry(form).or_default().push(at);
            }
            names.entry(name).or_default().push(at);
            // Do not index a household label that is only digits: in a chat entry, a bare number is more often an
            // amount than an address.
            if !label.chars().all(|c| c.is_ascii_digit()) {
                labels.entry(label).or_default().push(at);
            }
        }
        Self { people, names, labels, near, sound }
    }

    fn household_of_person_at(&self, at: usize) -> Option<HouseholdId> {
        self.people.get(at)?.household
    }

    fn are_in_same_household(&self, people: &[usize]) -> bool {
        let first = people.first().and_then(|at| self.household_of_person_at(*at));
        first.is_some() && people.iter().all(|at| self.household_of_person_at(*at) == first)
    }

    /// People whose name sounds the same, differs in one character, or ends in a word of the entry.
    fn find_fuzzy_matches(&self, text: &str) -> Vec<usize> {
        let words = || text.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty());
        let mut forms: Vec<String> = words().chain([text]).map(self.sound).collect();
        for word in words() {
            let chars: Vec<char> = word.chars().collect();
            forms.extend([2, 3].into_iter().map(|n| (self.sound)(&word.chars().take(n).collect::<String>())));
            forms.extend([3, 4].into_iter().flat_map(|n| chars.windows(n)).flat_map(single_char_wildcard_variants));
            forms.extend(chars.windows(2).map(|pair| pair.iter().collect::<String>()));
        }
        forms
            .iter()
            .filter_map(|form| self.near.get(form))
            .flat_map(|found| found.iter().take(SUGGESTED_RESIDENTS_MAX))
            .copied()
            .collect()
    }

    /// Finds the residents that an entry names. When counting by person, a household match is never certain.
    pub(super) fn match_entry(&self, text: &str, by_household: bool) -> NameMatch {
        let mut letters = EntryChars::from_text(text);
        let named = letters.find_and_mark_name_matches(&self.names, self.people);
        let labelled = letters.find_and_mark_name_matches(&self.labels, self.people);
        let at = named.first().or(labelled.first()).map_or(0, |span| span.at);
        let (before, after) = (letters.unmatched_text(0..at), letters.unmatched_text(at..letters.chars.len()));
        let relative = !named.is_empty()
            && (RELATIVE_OR_PROXY_PATTERN.is_match(&after) || before.trim_end().ends_with(['代', '替']));
        let all =
            |spans: &[MatchedSpan]| spans.iter().flat_map(|span| span.people.iter().copied()).collect::<Vec<usize>>();
        let (mut people, housed) = (all(&named), all(&labelled));
        let mut sure = !relative && named.iter().all(|span| span.clean);
        let mut whole = relative || (!named.is_empty() && HOUSEHOLD_SUFFIX_PATTERN.is_match(&after));
        if people.is_empty() {
            whole = !housed.is_empty();
            sure = labelled.iter().all(|span| span.clean) && self.are_in_same_household(&housed);
            people = if whole { housed } else { self.find_fuzzy_matches(&after) };
        } else {
            if !housed.is_empty() {
                // The address distinguishes people with the same name. If the address belongs to somebody else, the
                // match is uncertain.
                let both: Vec<usize> = people.iter().copied().filter(|one| housed.contains(one)).collect();
                sure &= !both.is_empty();
                if both.is_empty() {
                    people.extend(housed);
                } else if named.len() == 1 && labelled.iter().all(|span| span.clean) {
                    people = both;
                }
            }
            let several = people.iter().any(|one| Some(one) != people.first());
            let couple = named.len() > 1
                && named.iter().all(|span| span.people.len() == 1)
                && self.are_in_same_household(&people);
            sure &= !several || couple;
            whole |= several && couple;
        }
        let mut seen = BTreeSet::new();
        people.retain(|one| seen.insert(*one));
        people.truncate(SUGGESTED_RESIDENTS_MAX);
        NameMatch { people, sure: sure && (by_household || !whole), whole: whole && by_household, before, after }
    }
}
