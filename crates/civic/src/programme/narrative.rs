//! What a report tells, as it stood on the day of its count.
//!
//! The program's own sentences never change afterwards. Every typed text within them is a gap, which a quote fills.
//! So a removal, a matter that leaves public view and a withdrawn name reach the report, and nothing else does.

use crate::id::{BaseId, MatterId, PlaceId, SurveyId};
use crate::lifecycle::matter::Category;
use crate::moderation::split_sentences;
use std::collections::BTreeMap;
use std::fmt;

/// More paragraphs would make the report longer than local documents may be.
pub const TOLD_MAX: usize = 40;
/// A quote ends with the last whole sentence within this length.
const QUOTE_CHARS_MAX: usize = 200;
/// Typed text never holds a control character.
const GAP_MARK: char = '\u{2}';

/// Something that the office has ticked, and that gets a paragraph.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReportItem {
    Result(MatterId),
    Base(BaseId),
    Brand(SurveyId, PlaceId),
}

impl fmt::Display for ReportItem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Result(matter) => write!(f, "result:{matter}"),
            Self::Base(base) => write!(f, "base:{base}"),
            Self::Brand(survey, place) => write!(f, "brand:{survey}:{place}"),
        }
    }
}

impl ReportItem {
    pub fn parse(text: &str) -> Option<Self> {
        match *text.split(':').collect::<Vec<_>>() {
            ["result", matter] => MatterId::parse(matter).map(Self::Result),
            ["base", base] => BaseId::parse(base).map(Self::Base),
            ["brand", survey, place] => Some(Self::Brand(SurveyId::parse(survey)?, PlaceId::parse(place)?)),
            _ => None,
        }
    }

    pub fn join(all: &[Self]) -> String {
        all.iter().map(ToString::to_string).collect::<Vec<_>>().join(",")
    }

    pub fn parse_list(text: &str) -> Option<Vec<Self>> {
        text.split_terminator(',').map(Self::parse).collect()
    }
}

/// What the preset knows of a result, base or brand. It knows no amount, so it cannot order by one.
#[derive(Clone, Copy, Debug)]
pub struct Candidate {
    pub told: ReportItem,
    pub area: PlaceId,
    pub category: Option<Category>,
    /// How many of the facts that a paragraph tells are on record.
    pub facts: usize,
}

/// Picks those with the fullest records, and spreads them over areas and categories. Of equals the earlier one wins.
pub fn choose_preset(mut left: Vec<Candidate>, wanted: usize) -> Vec<ReportItem> {
    let mut chosen: Vec<Candidate> = Vec::new();

    while chosen.len() < wanted {
        let count_lack = |next: &Candidate| {
            let same_area = chosen.iter().filter(|earlier| earlier.area == next.area).count();
            let same_category = chosen.iter().filter(|earlier| earlier.category == next.category).count();
            same_area + same_category + usize::from(u8::MAX).saturating_sub(next.facts)
        };
        let Some((best, _)) = left.iter().enumerate().min_by_key(|(_, next)| count_lack(next)) else { break };
        chosen.push(left.remove(best));
    }
    chosen.into_iter().map(|candidate| candidate.told).collect()
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quote {
    /// The place of the record that holds the original.
    pub place: PlaceId,
    /// The quote goes if this matter leaves public view.
    pub matter: Option<MatterId>,
    /// Empty after its giver withdrew the name.
    pub text: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Narrative {
    /// The JSON of `app::programme::narrative::Wording`, for each language.
    pub wording: String,
    /// By position. Those of a matter that left public view are missing.
    pub quotes: BTreeMap<i64, Quote>,
}

/// Whole sentences, because a removal knows a sentence by all its letters.
fn take_first_sentences(text: &str) -> &str {
    let mut end = 0;
    for sentence in split_sentences(text) {
        let next = text.get(end..).and_then(|rest| rest.find(sentence)).map_or(end, |at| end + at + sentence.len());
        if end > 0 && text.get(..next).is_some_and(|head| head.chars().count() > QUOTE_CHARS_MAX) {
            break;
        }
        end = next;
    }
    text.get(..end).unwrap_or(text)
}

/// Puts typed lines on one line, without the mark at their end.
fn run_lines_together(text: &str) -> String {
    let mut joined = String::new();
    for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
        match joined.chars().next_back() {
            Some(last) if last.is_ascii() => joined.push(' '),
            Some(last) if last.is_alphanumeric() => joined.push('；'),
            _ => {}
        }
        joined.push_str(line);
    }
    joined.trim_end_matches(['。', '.', '；', ';', '，', '！', '？', '?', '!']).to_owned()
}

impl Narrative {
    /// Keeps a copy of `text`, and returns the gap that stands for it.
    pub fn quote(&mut self, place: PlaceId, matter: Option<MatterId>, text: &str) -> String {
        let quote = Quote { place, matter, text: take_first_sentences(text).to_owned() };
        if quote.text.is_empty() {
            return String::new();
        }

        let known = self.quotes.iter().find(|(_, kept)| **kept == quote).map(|(position, _)| *position);
        let position = known.unwrap_or_else(|| self.quotes.last_key_value().map_or(0, |(last, _)| last + 1));
        self.quotes.insert(position, quote);
        format!("{GAP_MARK}{position}{GAP_MARK}")
    }

    /// Fills the gaps. `None` if the text tells of a matter that has left public view.
    pub fn fill(&self, text: &str, unnamed: &str) -> Option<String> {
        let mut filled = String::new();
        for (at, piece) in text.split(GAP_MARK).enumerate() {
            if at.is_multiple_of(2) {
                filled.push_str(piece);
                continue;
            }

            let quote = self.quotes.get(&piece.parse().ok()?)?;
            let own = if quote.text.is_empty() { unnamed.to_owned() } else { run_lines_together(&quote.text) };
            let is_within_marks = filled.ends_with('“');
            filled.push_str(&if is_within_marks { own.replace('“', "‘").replace('”', "’") } else { own });
        }
        Some(filled)
    }

    pub(super) fn to_audit_text(&self) -> String {
        let quotes = self.quotes.iter().map(|(position, quote)| format!("{GAP_MARK}{position} {}", quote.text));
        [self.wording.clone()].into_iter().chain(quotes).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use uuid::Uuid;

    fn id<T: From<Uuid>>(n: u128) -> T {
        Uuid::from_u128(n).into()
    }

    #[test]
    fn a_quote_ends_with_a_whole_sentence_and_leaves_with_its_source() {
        let mut narrative = Narrative::default();
        let gap = narrative.quote(id(1), None, &format!("救活了三十棵树\n十棵没救活。\n{}。", "长".repeat(200)));
        let sentence = format!("成效：{gap}。");
        assert_eq!(narrative.fill(&sentence, "").unwrap(), "成效：救活了三十棵树；十棵没救活。");

        narrative.quotes.values_mut().for_each(|quote| quote.text.clear());
        assert_eq!(narrative.fill(&gap, "热心单位").unwrap(), "热心单位");

        narrative.quotes.clear();
        assert_eq!(narrative.fill(&sentence, ""), None);
    }

    #[test]
    fn the_preset_takes_full_records_and_spreads_over_areas() {
        let candidate =
            |n, area, facts| Candidate { told: ReportItem::Result(id(n)), area: id(area), category: None, facts };
        let all = vec![candidate(1, 1, 1), candidate(2, 1, 5), candidate(3, 1, 5), candidate(4, 2, 5)];

        assert_eq!(choose_preset(all, 2), [ReportItem::Result(id(2)), ReportItem::Result(id(4))]);
    }
}
