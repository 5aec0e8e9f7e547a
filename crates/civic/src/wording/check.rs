//! The one check of public texts (limits E1, E3, E8, E9). Its patterns stand in `patterns.toml`.

use super::bare::{Bare, letters, replaced, spans};
use super::numbers::{self, Shape};
use crate::id::ResidentId;
use crate::people::resident::surname;
use crate::token::Token;
use crate::tokens;
use regex::Regex;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::LazyLock;

tokens! {
    /// How a sentence can harm somebody.
    pub enum Harm = "harm" {
        /// It holds a name on the roll.
        Name = "name",
        /// It holds a private telephone number.
        Phone = "phone",
        /// It holds an identity number.
        Identity = "identity",
        /// It says that somebody has not paid.
        Debt = "debt",
        /// It tells somebody's faith or descent.
        Faith = "faith",
        /// It tells somebody's politics, petitions or trouble with the law.
        Politics = "politics",
        /// It tells somebody's health.
        Health = "health",
        /// It tells that somebody lives on assistance.
        Hardship = "hardship",
        /// It makes people pay for a breach.
        Fine = "fine",
        /// It cuts a benefit or a service.
        Cut = "cut",
        /// It shames people in public.
        Shame = "shame",
        /// It takes points away or ranks people.
        Score = "score",
        /// It makes relatives answer.
        Kin = "kin",
        /// It forces people to work or give.
        Force = "force",
    }
}

impl Harm {
    /// Whether it is a penalty. Nobody's yes makes a penalty lawful.
    pub const fn is_penalty(self) -> bool {
        matches!(self, Self::Fine | Self::Cut | Self::Shame | Self::Score | Self::Kin | Self::Force)
    }

    /// The law that forbids it, as it is shown.
    pub const fn law(self) -> &'static str {
        match self {
            Self::Name | Self::Phone | Self::Debt => "《个人信息保护法》第二十五条",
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

/// What the check knows of the people of a place. The default knows nobody.
#[derive(Clone, Debug, Default)]
pub struct Known {
    names: Vec<(ResidentId, String)>,
    phones: Vec<String>,
}

impl Known {
    /// Keeps the names of `roll` that occur in `text`. `phones` are numbers with which residents sign in.
    pub fn within(text: &str, roll: &[(ResidentId, String)], phones: Vec<String>) -> Self {
        let text = letters(text);
        let names = roll.iter().map(|(id, name)| (*id, letters(name)));
        Self { names: names.filter(|(_, name)| name.chars().count() > 1 && text.contains(name)).collect(), phones }
    }
}

/// One thing that the check found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Alarm {
    /// Its kind.
    pub harm: Harm,
    /// The person, for a name.
    pub resident: Option<ResidentId>,
    /// Where the sentence stands in the text, in bytes.
    pub sentence: Range<usize>,
    /// Where the words stand in the text, in bytes.
    pub words: Range<usize>,
}

/// What else a sentence must hold for a pattern to count.
#[derive(Clone, Copy, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "lowercase")]
enum Needs {
    Nothing,
    Person,
    Breach,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Source {
    parts: BTreeMap<String, String>,
    cues: BTreeMap<String, Vec<String>>,
    rule: Vec<SourceRule>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SourceRule {
    harm: String,
    needs: Needs,
    words: Vec<String>,
}

struct Patterns {
    person: Regex,
    subject: Regex,
    breach: Regex,
    denied: Regex,
    insisted: Regex,
    office: Regex,
    rules: Vec<(Harm, Needs, Regex)>,
}

// The file is part of the program. The tests of this module fail when it cannot be read.
static PATTERNS: LazyLock<Option<Patterns>> = LazyLock::new(|| {
    let source: Source = toml::from_str(include_str!("patterns.toml")).ok()?;
    let any = |words: &[String]| {
        let filled = |all: String, (name, part): (&String, &String)| all.replace(&format!("<{name}>"), part);
        Regex::new(&source.parts.iter().fold(words.join("|"), filled)).ok()
    };
    let cue = |name: &str| any(source.cues.get(name)?);
    let rules = source.rule.iter().map(|rule| Some((Harm::parse(&rule.harm)?, rule.needs, any(&rule.words)?)));
    Some(Patterns {
        person: cue("person")?,
        subject: cue("subject")?,
        breach: cue("breach")?,
        denied: cue("denied")?,
        insisted: cue("insisted")?,
        office: cue("office")?,
        rules: rules.collect::<Option<_>>()?,
    })
});

/// Everything in a text that could harm somebody once it is public, sentence by sentence.
pub fn check(text: &str, known: &Known) -> Vec<Alarm> {
    let mut alarms = Vec::new();
    for sentence in spans(text) {
        let typed = text.get(sentence.clone()).unwrap_or_default();
        let bare = Bare::of(typed, true);
        let mut add = |harm, resident, words: Range<usize>| {
            let words = sentence.start + words.start..sentence.start + words.end;
            alarms.push(Alarm { harm, resident, sentence: sentence.clone(), words });
        };
        let names = names(typed, &bare, known);
        let named = !names.is_empty();
        for (resident, words) in names {
            add(Harm::Name, Some(resident), words);
        }
        for (harm, words) in PATTERNS.iter().flat_map(|patterns| patterns.find(&bare, named, known)) {
            add(harm, None, bare.typed(words));
        }
    }
    alarms
}

fn names(typed: &str, bare: &Bare, known: &Known) -> Vec<(ResidentId, Range<usize>)> {
    let joined = Bare::of(typed, false);
    let mut found = Vec::new();
    for (id, name) in &known.names {
        // Two characters meet across a comma by chance; three do not.
        let within = if name.chars().count() > 2 { &joined } else { bare };
        found.extend(within.text.match_indices(name.as_str()).map(|(at, _)| (*id, within.typed(at..at + name.len()))));
    }
    // A short name inside a longer one belongs to somebody else.
    let inner = |own: &Range<usize>| found.iter().any(|(_, o)| o != own && o.start <= own.start && own.end <= o.end);
    found.iter().filter(|(_, own)| !inner(own)).cloned().collect()
}

impl Patterns {
    fn find(&self, bare: &Bare, named: bool, known: &Known) -> Vec<(Harm, Range<usize>)> {
        let text = bare.text.as_str();
        let before = |at: usize| text.get(text.floor_char_boundary(at.saturating_sub(150))..at).unwrap_or_default();
        let person = named || self.person.is_match(text);
        let mut found = Vec::new();
        for (shape, digits, words) in numbers::find(bare) {
            let office = self.office.is_match(before(words.start)) && !known.phones.contains(&digits);
            match shape {
                Shape::Identity => found.push((Harm::Identity, words)),
                Shape::Mobile if !office => found.push((Harm::Phone, words)),
                Shape::Landline if named && !office => found.push((Harm::Phone, words)),
                Shape::Mobile | Shape::Landline => {}
            }
        }
        for (harm, needs, words) in &self.rules {
            let counts = |hit: &regex::Match<'_>| {
                let before = before(hit.start());
                let promise = harm.is_penalty() && self.denied.is_match(before) && !self.insisted.is_match(before);
                // A masked name may stand beside a payment (limit E9). Beside faith or health a surname still says too much.
                let somebody =
                    person || if text.contains('某') { *harm != Harm::Debt } else { self.subject.is_match(before) };
                !promise
                    && match needs {
                        Needs::Nothing => true,
                        Needs::Person => somebody,
                        Needs::Breach => self.breach.is_match(before),
                    }
            };
            if !found.iter().any(|(other, _)| other == harm) {
                found.extend(words.find_iter(text).find(counts).map(|hit| (*harm, hit.range())));
            }
        }
        found
    }
}

/// The text with these alarms mended: a name becomes 柳某, a number becomes stars, and a sentence that still harms is left out.
pub fn masked(text: &str, alarms: &[Alarm]) -> String {
    let mut parts = Vec::new();
    for own in alarms.chunk_by(|a, b| a.sentence == b.sentence) {
        let Some(span) = own.first().map(|alarm| alarm.sentence.clone()) else { continue };
        let mask = |alarm: &Alarm| {
            let with = match alarm.harm {
                Harm::Name => format!("{}某", surname(&letters(text.get(alarm.words.clone())?))),
                Harm::Phone | Harm::Identity => "****".to_owned(),
                _ => return None,
            };
            Some((alarm.words.start - span.start..alarm.words.end - span.start, with))
        };
        let mended = replaced(text.get(span.clone()).unwrap_or_default(), own.iter().filter_map(mask).collect());
        let harms = check(&mended, &Known::default()).iter().any(|left| own.iter().any(|one| one.harm == left.harm));
        parts.push((span, if harms { String::new() } else { mended }));
    }
    replaced(text, parts).trim().to_owned()
}
