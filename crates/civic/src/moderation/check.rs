//! The moderation check for all public texts (limits E1, E3, E8, E9). Its patterns are in `patterns.toml`.

use super::bare::{NormalisedText, normalise_for_matching, replace_ranges, sentence_spans};
use super::numbers::{self, PersonalNumberKind};
use crate::id::ResidentId;
use crate::people::resident::extract_surname;
use crate::str_enum;
use crate::token::StrEnum;
use regex::Regex;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::LazyLock;

str_enum! {
    /// The ways in which a published sentence can harm somebody.
    pub enum HarmKind = "harm" {
        /// Contains a name from the household register.
        Name = "name",
        /// Contains a private telephone number.
        Phone = "phone",
        /// Contains an identity number.
        Identity = "identity",
        /// Says that somebody has not paid.
        Debt = "debt",
        /// Reveals somebody's faith or descent.
        Faith = "faith",
        /// Reveals somebody's politics, petitions or trouble with the law.
        Politics = "politics",
        /// Reveals somebody's health.
        Health = "health",
        /// Reveals that somebody lives on welfare.
        Hardship = "hardship",
        /// Imposes a fine for a breach.
        Fine = "fine",
        /// Cuts off a benefit or a service.
        Cut = "cut",
        /// Shames people in public.
        Shame = "shame",
        /// Deducts points or ranks people.
        Score = "score",
        /// Holds relatives responsible.
        Kin = "kin",
        /// Forces people to work or give.
        Force = "force",
        /// Is doubtful as a whole, as when it speaks of signing while a levy runs. No word list finds every pillory.
        Collection = "collection",
    }
}

impl HarmKind {
    /// Whether the harm is a penalty. Consent never makes a penalty lawful.
    pub const fn is_penalty(self) -> bool {
        matches!(self, Self::Fine | Self::Cut | Self::Shame | Self::Score | Self::Kin | Self::Force)
    }

    /// The clauses that the refusal cites.
    pub const fn legal_basis(self) -> &'static str {
        match self {
            Self::Name | Self::Phone | Self::Debt | Self::Collection => "《个人信息保护法》第二十五条",
            Self::Identity | Self::Faith | Self::Politics | Self::Health | Self::Hardship => {
                "《个人信息保护法》第二十五条、第二十八条"
            }
            Self::Fine | Self::Cut => "《行政处罚法》第十六条、第十七条；《村民委员会组织法》第三十一条",
            Self::Shame => "《民法典》第一千零二十四条、第一千零三十二条；《村民委员会组织法》第三十一条",
            Self::Score | Self::Kin => "《村民委员会组织法》第三十一条",
            Self::Force => "《志愿服务条例》第二十五条；《农业法》第六十七条",
        }
    }
}

/// The residents' names and phone numbers that the check looks for. Empty by default.
#[derive(Clone, Debug, Default)]
pub struct KnownResidents {
    names: Vec<(ResidentId, String)>,
    /// Names without their surname. Many are everyday words, so they count only in a sentence that blames.
    given_names: Vec<String>,
    phones: Vec<String>,
}

impl KnownResidents {
    /// Keeps the names from the household register `roll` that occur in `text`. `phones` are residents' sign-in
    /// numbers.
    pub fn for_text(text: &str, roll: &[(ResidentId, String)], phones: Vec<String>) -> Self {
        let text = normalise_for_matching(text);
        let names: Vec<_> = roll.iter().map(|(id, name)| (*id, normalise_for_matching(name))).collect();
        let occurs = |name: &String| name.chars().count() > 1 && text.contains(name);
        let given = names.iter().filter_map(|(_, name)| name.strip_prefix(&extract_surname(name)).map(str::to_owned));
        Self {
            given_names: given.filter(occurs).collect(),
            names: names.into_iter().filter(|(_, name)| occurs(name)).collect(),
            phones,
        }
    }

    /// Somebody who holds a post is no private person, and may be criticised by name.
    pub fn without_office_holders(mut self, holders: &[String]) -> Self {
        let holders: Vec<String> = holders.iter().map(|name| normalise_for_matching(name)).collect();
        self.names.retain(|(_, name)| !holders.contains(name));
        self.given_names.retain(|given| !holders.iter().any(|name| name.ends_with(given)));
        self
    }

    fn is_given_name_used(&self, sentence: &str) -> bool {
        let follows = |rest: &str| {
            rest.chars().next().is_none_or(|c| "家户屋两哥姐叔婶伯嫂爹娘婆爷奶没不还至一到就,和跟去前把".contains(c))
        };
        self.given_names.iter().any(|name| sentence.split(name.as_str()).skip(1).any(follows))
    }
}

/// One finding of the moderation check: a harm and where it occurs in the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ModerationFinding {
    pub harm: HarmKind,
    /// The named person, for `HarmKind::Name`.
    pub resident: Option<ResidentId>,
    /// Byte range of the sentence in the text.
    pub sentence: Range<usize>,
    /// Byte range of the matched words in the text.
    pub words: Range<usize>,
}

/// What a sentence must contain, besides the match, for a moderation pattern to raise an alarm.
#[derive(Clone, Copy, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "lowercase")]
enum PatternContextRequirement {
    Nothing,
    Person,
    Breach,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PatternsToml {
    parts: BTreeMap<String, String>,
    cues: BTreeMap<String, Vec<String>>,
    rule: Vec<PatternRuleToml>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PatternRuleToml {
    harm: String,
    needs: PatternContextRequirement,
    words: Vec<String>,
}

struct ModerationPatterns {
    person: Regex,
    subject: Regex,
    breach: Regex,
    denied: Regex,
    insisted: Regex,
    listed: Regex,
    rejected: Regex,
    reported: Regex,
    adopted: Regex,
    collection: Regex,
    hardship: Regex,
    office: Regex,
    rules: Vec<(HarmKind, PatternContextRequirement, Regex)>,
}

// The pattern file is embedded at compile time. This module's tests fail if it cannot be parsed.
static PATTERNS: LazyLock<Option<ModerationPatterns>> = LazyLock::new(|| {
    let source: PatternsToml = toml::from_str(include_str!("patterns.toml")).ok()?;
    let any = |words: &[String]| {
        let filled = |all: String, (name, part): (&String, &String)| all.replace(&format!("<{name}>"), part);
        Regex::new(&source.parts.iter().fold(words.join("|"), filled)).ok()
    };
    let cue = |name: &str| any(source.cues.get(name)?);
    let rules = source.rule.iter().map(|rule| Some((HarmKind::parse(&rule.harm)?, rule.needs, any(&rule.words)?)));
    Some(ModerationPatterns {
        person: cue("person")?,
        subject: cue("subject")?,
        breach: cue("breach")?,
        denied: cue("denied")?,
        insisted: cue("insisted")?,
        listed: cue("listed")?,
        rejected: cue("rejected")?,
        reported: cue("reported")?,
        adopted: cue("adopted")?,
        collection: cue("collection")?,
        hardship: cue("hardship")?,
        office: cue("office")?,
        rules: rules.collect::<Option<_>>()?,
    })
});

/// Finds everything in a text that could harm somebody once it is public, sentence by sentence.
pub fn find_harmful_content(text: &str, known: &KnownResidents) -> Vec<ModerationFinding> {
    let mut alarms = Vec::new();
    for sentence in sentence_spans(text) {
        let typed = text.get(sentence.clone()).unwrap_or_default();
        let bare = NormalisedText::from_text(typed, true);
        let mut add = |harm, resident, words: Range<usize>| {
            let words = sentence.start + words.start..sentence.start + words.end;
            alarms.push(ModerationFinding { harm, resident, sentence: sentence.clone(), words });
        };
        let names = find_resident_names(typed, &bare, known);
        let named = !names.is_empty();
        for (resident, words) in names {
            add(HarmKind::Name, Some(resident), words);
        }
        for (harm, words) in PATTERNS.iter().flat_map(|patterns| patterns.find_harms(&bare, named, known)) {
            add(harm, None, bare.original_range(words));
        }
    }
    alarms
}

/// Whether a text speaks of signing, paying or taking sides, or calls a resident by their given name.
pub fn may_concern_collection(text: &str, known: &KnownResidents) -> bool {
    let bare = NormalisedText::from_text(text, true).text;
    known.is_given_name_used(&bare) || PATTERNS.as_ref().is_some_and(|patterns| patterns.collection.is_match(&bare))
}

/// Finds the sentences of a title or a result that speak of hardship. Neighbours know whose roof was mended, so no name is needed.
pub fn find_hardship_in_title(title: &str) -> Vec<ModerationFinding> {
    let find = |sentence: Range<usize>| {
        let bare = NormalisedText::from_text(title.get(sentence.clone())?, true);
        let words = bare.original_range(PATTERNS.as_ref()?.hardship.find(&bare.text)?.range());
        let words = sentence.start + words.start..sentence.start + words.end;

        Some(ModerationFinding { harm: HarmKind::Hardship, resident: None, sentence, words })
    };

    sentence_spans(title).into_iter().filter_map(find).collect()
}

fn find_resident_names(typed: &str, bare: &NormalisedText, known: &KnownResidents) -> Vec<(ResidentId, Range<usize>)> {
    let joined = NormalisedText::from_text(typed, false);
    let mut found = Vec::new();
    for (id, name) in &known.names {
        // A two-character name can match across a comma by chance, so only longer names are matched with commas
        // ignored.
        let within = if name.chars().count() > 2 { &joined } else { bare };
        found.extend(
            within.text.match_indices(name.as_str()).map(|(at, _)| (*id, within.original_range(at..at + name.len()))),
        );
    }
    // Drop a name match that lies inside a longer matched name, because the text refers to the person with the longer
    // name.
    let inner = |own: &Range<usize>| found.iter().any(|(_, o)| o != own && o.start <= own.start && own.end <= o.end);
    found.iter().filter(|(_, own)| !inner(own)).cloned().collect()
}

impl ModerationPatterns {
    fn find_harms(&self, bare: &NormalisedText, named: bool, known: &KnownResidents) -> Vec<(HarmKind, Range<usize>)> {
        let text = bare.text.as_str();
        let before = |at: usize| text.get(text.floor_char_boundary(at.saturating_sub(150))..at).unwrap_or_default();
        let person = named || self.person.is_match(text) || known.is_given_name_used(text);
        let listed = !known.names.is_empty() && self.listed.is_match(text);
        let mut found = Vec::new();
        for (shape, digits, words) in numbers::find_phone_and_id_numbers(bare) {
            let office = self.office.is_match(before(words.start)) && !known.phones.contains(&digits);
            match shape {
                PersonalNumberKind::Identity => found.push((HarmKind::Identity, words)),
                PersonalNumberKind::Mobile if !office => found.push((HarmKind::Phone, words)),
                PersonalNumberKind::Landline if named && !office => found.push((HarmKind::Phone, words)),
                PersonalNumberKind::Mobile | PersonalNumberKind::Landline => {}
            }
        }
        for (harm, needs, words) in &self.rules {
            let counts = |hit: &regex::Match<'_>| {
                let before = before(hit.start());
                let after = text.get(hit.end()..text.floor_char_boundary(hit.end() + 150)).unwrap_or_default();
                let denied = self.denied.is_match(before) && !self.insisted.is_match(before);
                let reported = self.reported.is_match(before) && !self.adopted.is_match(after);
                // Blame on a person stays blame, also when it is reported or denied.
                let promise = harm.is_penalty()
                    && *needs != PatternContextRequirement::Person
                    && (denied || (!person && (reported || self.rejected.is_match(after))));
                // A masked name (surname + 某) is allowed in a sentence about a payment (limit E9). In a sentence
                // about faith or health, even a surname reveals too much.
                let somebody = person
                    || if text.contains('某') {
                        !matches!(harm, HarmKind::Debt | HarmKind::Shame)
                    } else {
                        self.subject.is_match(before)
                    };
                !promise
                    && match needs {
                        PatternContextRequirement::Nothing => true,
                        PatternContextRequirement::Person => somebody || (listed && *harm == HarmKind::Debt),
                        PatternContextRequirement::Breach => self.breach.is_match(before),
                    }
            };
            if !found.iter().any(|(other, _)| other == harm) {
                found.extend(words.find_iter(text).find(counts).map(|hit| (*harm, hit.range())));
            }
        }
        found
    }
}

/// Masks the alarms in a text: a name becomes 柳某, a number becomes stars, and a sentence that is still harmful is
/// dropped.
pub fn mask_harmful_content(text: &str, alarms: &[ModerationFinding]) -> String {
    let mut parts = Vec::new();
    for own in alarms.chunk_by(|a, b| a.sentence == b.sentence) {
        let Some(span) = own.first().map(|alarm| alarm.sentence.clone()) else { continue };
        let mask = |alarm: &ModerationFinding| {
            let with = match alarm.harm {
                HarmKind::Name => {
                    format!("{}某", extract_surname(&normalise_for_matching(text.get(alarm.words.clone())?)))
                }
                HarmKind::Phone | HarmKind::Identity => "****".to_owned(),
                _ => return None,
            };
            Some((alarm.words.start - span.start..alarm.words.end - span.start, with))
        };
        let mended = replace_ranges(text.get(span.clone()).unwrap_or_default(), own.iter().filter_map(mask).collect());
        let harms = find_harmful_content(&mended, &KnownResidents::default())
            .iter()
            .any(|left| own.iter().any(|one| one.harm == left.harm));
        // Without a name to mask, whatever pointed at the person is still there, though only the roll shows it.
        let blames = own.iter().all(|one| one.harm != HarmKind::Name)
            && own.iter().any(|one| !matches!(one.harm, HarmKind::Phone | HarmKind::Identity));
        parts.push((span, if harms || blames { String::new() } else { mended }));
    }
    replace_ranges(text, parts).trim().to_owned()
}

/// Masks a text until `check` finds nothing in it. `None` if nothing of it is left.
pub fn suggest_harmless_text(text: &str, check: impl Fn(&str) -> Vec<ModerationFinding>) -> Option<String> {
    // Names and numbers go first, then the sentences that they leave harmful. The last round confirms.
    const ROUNDS_MAX: usize = 4;

    let mut suggestion = text.to_owned();
    for _ in 0..ROUNDS_MAX {
        let alarms = check(&suggestion);
        if alarms.is_empty() {
            return Some(suggestion).filter(|suggestion| !suggestion.is_empty());
        }
        suggestion = mask_harmful_content(&suggestion, &alarms);
    }
    None
}
