//! This module translates and formats the program's text in Chinese and English, from Fluent files. User-written
//! text is never translated.

use super::opaque_arc::OpaqueArc;
use civic::money::Fen;
use civic::people::vocabulary::Vocabulary;
use civic::refusal::{RefusalMessageValue, Refuse};
use civic::rules::BilingualText;
use civic::time::{CountyTimeZone, Day, Timestamp};
use civic::title::{Title, Titled};
use civic::token::StrEnum;
use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};
use std::borrow::Cow;
use std::sync::LazyLock;
use std::sync::{Arc, Mutex, OnceLock};
use unic_langid::LanguageIdentifier;

#[derive(rust_embed::RustEmbed)]
#[folder = "words/"]
#[include = "*.ftl"]
struct EmbeddedFluentFiles;

/// A user interface language.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Lang {
    /// Simplified Chinese; the default.
    #[default]
    Zh,
    En,
}

impl Lang {
    /// The tag in `<html lang>` and in the cookie.
    pub const fn tag(self) -> &'static str {
        match self {
            Self::Zh => "zh-CN",
            Self::En => "en",
        }
    }
    /// The other language.
    pub const fn other_language(self) -> Self {
        match self {
            Self::Zh => Self::En,
            Self::En => Self::Zh,
        }
    }
    /// Parses a language tag.
    pub fn parse(tag: &str) -> Option<Self> {
        match tag {
            "zh-CN" => Some(Self::Zh),
            "en" => Some(Self::En),
            _ => None,
        }
    }
}

pub type TranslationBundle = FluentBundle<Arc<FluentResource>>;

/// The Fluent bundles of both languages.
pub struct Translations {
    zh: LanguageBundles,
    en: LanguageBundles,
}

/// One bundle for each vocabulary, built at its first use. They share their sentences.
struct LanguageBundles {
    resources: Vec<Arc<FluentResource>>,
    bundles: [OnceLock<TranslationBundle>; 4],
}

fn reword<const IS_COMMUNITY: bool, const IS_SUBDISTRICT: bool>(text: &str) -> Cow<'_, str> {
    Vocabulary { is_community: IS_COMMUNITY, is_subdistrict: IS_SUBDISTRICT }.reword(text)
}

type Rewording = fn(&str) -> Cow<'_, str>;

/// Whether a key names a village's own body or kind, which a former village's records still show.
fn names_rural_thing(key: &str) -> bool {
    key.contains("villagers_") || key == "place-kind-village"
}

impl Translations {
    /// Returns the translations from the embedded files, which are parsed once.
    pub fn load() -> OpaqueArc<Self> {
        static ALL: LazyLock<OpaqueArc<Translations>> =
            LazyLock::new(|| OpaqueArc::new(Translations { zh: load_language(Lang::Zh), en: load_language(Lang::En) }));
        ALL.clone()
    }
    /// Whether a translation key exists in `lang`. Used by the test that compares the keys of both languages.
    pub fn has_key(&self, lang: Lang, key: &str) -> bool {
        self.bundle(lang, Vocabulary::default()).has_message(key)
    }
    fn bundle(&self, lang: Lang, vocabulary: Vocabulary) -> &TranslationBundle {
        let LanguageBundles { resources, bundles: [village, community, subdistrict, both] } =
            if lang == Lang::Zh { &self.zh } else { &self.en };

        match (vocabulary.is_community, vocabulary.is_subdistrict) {
            (false, false) => village.get_or_init(|| build_bundle(lang, resources, None)),
            (true, false) => community.get_or_init(|| build_bundle(lang, resources, Some(reword::<true, false>))),
            (false, true) => subdistrict.get_or_init(|| build_bundle(lang, resources, Some(reword::<false, true>))),
            (true, true) => both.get_or_init(|| build_bundle(lang, resources, Some(reword::<true, true>))),
        }
    }
}

fn build_bundle(lang: Lang, resources: &[Arc<FluentResource>], rewording: Option<Rewording>) -> TranslationBundle {
    let id: LanguageIdentifier = lang.tag().parse().unwrap_or_default();
    let mut bundle = TranslationBundle::new_concurrent(vec![id]);
    // Unicode isolation marks around arguments are needed only where writing directions mix.
    bundle.set_use_isolating(false);
    // Fluent applies it to a sentence's own text, and never to an argument.
    bundle.set_transform(rewording);

    for resource in resources {
        if let Err(errors) = bundle.add_resource(resource.clone()) {
            tracing::error!(?errors, "a words file repeats keys");
        }
    }
    bundle
}

fn load_language(lang: Lang) -> LanguageBundles {
    let mut resources = Vec::new();
    let mut names: Vec<String> =
        EmbeddedFluentFiles::iter().map(|n| n.to_string()).filter(|n| n.starts_with(lang.tag())).collect();
    names.sort();
    for name in names {
        let text =
            EmbeddedFluentFiles::get(&name).map(|f| String::from_utf8_lossy(&f.data).into_owned()).unwrap_or_default();
        let resource = FluentResource::try_new(text).unwrap_or_else(|(resource, errors)| {
            tracing::error!(file = name, ?errors, "a words file has errors");
            resource
        });
        resources.push(Arc::new(resource));
    }
    LanguageBundles { resources, bundles: Default::default() }
}

/// An argument of a translated message.
#[derive(Clone, Debug)]
pub enum MessageArg {
    /// A number, which selects the singular or plural form in English.
    Int(i64),
    Text(String),
}
impl From<usize> for MessageArg {
    fn from(n: usize) -> Self {
        Self::Int(i64::try_from(n).unwrap_or(i64::MAX))
    }
}
impl From<&usize> for MessageArg {
    fn from(n: &usize) -> Self {
        Self::from(*n)
    }
}
impl From<&str> for MessageArg {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}
impl From<&&str> for MessageArg {
    fn from(text: &&str) -> Self {
        Self::Text((*text).to_owned())
    }
}
impl From<&&String> for MessageArg {
    fn from(text: &&String) -> Self {
        Self::Text((*text).clone())
    }
}
impl From<String> for MessageArg {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}
impl From<&String> for MessageArg {
    fn from(text: &String) -> Self {
        Self::Text(text.clone())
    }
}

/// Translates and formats text in one language.
#[derive(Clone)]
pub struct Locale {
    pub words: OpaqueArc<Translations>,
    pub lang: Lang,
    /// Clones share it, because a request learns its place only after it has handed out its locale.
    vocabulary: Arc<Mutex<Vocabulary>>,
}

impl Locale {
    pub fn new(words: OpaqueArc<Translations>, lang: Lang) -> Self {
        Self { words, lang, vocabulary: Arc::default() }
    }

    pub fn vocabulary(&self) -> Vocabulary {
        self.vocabulary.lock().map(|own| *own).unwrap_or_default()
    }

    pub fn set_vocabulary(&self, vocabulary: Vocabulary) {
        if let Ok(mut own) = self.vocabulary.lock() {
            *own = vocabulary;
        }
    }

    /// For what was released or registered in a village's terms.
    #[must_use]
    pub fn with_released_terms(&self) -> Self {
        Self::new(self.words.clone(), self.lang)
    }

    #[must_use]
    pub fn with_language(&self, lang: Lang) -> Self {
        Self { lang, ..self.clone() }
    }

    /// The locale of the other language.
    #[must_use]
    pub fn other_language_locale(&self) -> Self {
        self.with_language(self.lang.other_language())
    }

    /// Translates a key.
    pub fn t(&self, key: &str) -> String {
        self.translate_with_args(key, &[])
    }
    /// Translates a key, if it exists.
    pub fn try_translate(&self, key: &str) -> Option<String> {
        self.words.has_key(self.lang, key).then(|| self.t(key))
    }
    /// Translates a key with one argument.
    pub fn t1(&self, key: &str, name: &str, value: impl Into<MessageArg>) -> String {
        self.translate_with_args(key, &[(name, value.into())])
    }
    /// Translates a key with two arguments.
    pub fn t2(&self, key: &str, n1: &str, v1: impl Into<MessageArg>, n2: &str, v2: impl Into<MessageArg>) -> String {
        self.translate_with_args(key, &[(n1, v1.into()), (n2, v2.into())])
    }
    /// Translates a key with three arguments.
    #[expect(clippy::too_many_arguments, reason = "name and value in turn read best in a template")]
    pub fn t3(
        &self,
        key: &str,
        n1: &str,
        v1: impl Into<MessageArg>,
        n2: &str,
        v2: impl Into<MessageArg>,
        n3: &str,
        v3: impl Into<MessageArg>,
    ) -> String {
        self.translate_with_args(key, &[(n1, v1.into()), (n2, v2.into()), (n3, v3.into())])
    }
    /// Joins the non-empty parts with the language's comma.
    pub fn join_list(&self, parts: &[&str]) -> String {
        let comma = match self.lang {
            Lang::Zh => "，",
            Lang::En => ", ",
        };
        let parts: Vec<&str> = parts.iter().copied().filter(|part| !part.is_empty()).collect();
        parts.join(comma)
    }
    /// Joins names. Chinese has a comma of its own for that.
    pub fn join_names(&self, names: &[impl AsRef<str>]) -> String {
        let names: Vec<&str> = names.iter().map(AsRef::as_ref).filter(|name| !name.is_empty()).collect();
        names.join(if self.lang == Lang::Zh { "、" } else { ", " })
    }

    /// Returns a rule pack's bilingual label in this locale's language.
    pub fn bilingual_label_text<'l>(&self, label: &'l BilingualText) -> &'l str {
        match self.lang {
            Lang::Zh => &label.zh,
            Lang::En => &label.en,
        }
    }

    pub fn cite_source<'s>(&self, source: &'s BilingualText) -> &'s str {
        self.vocabulary().cite(self.bilingual_label_text(source))
    }

    /// The translated name of an enum value.
    pub fn enum_label(&self, token: impl StrEnum) -> String {
        self.t(&token.key())
    }

    /// The one place that prints the title of a thing that can be overturned or stopped.
    pub fn format_title(&self, thing: &impl Titled) -> String {
        let Title { bare, ground } = thing.to_title();
        if ground.holds() {
            return bare;
        }
        self.t2("title-with-ground", "title", bare.trim_end_matches(['。', '.']), "ground", self.enum_label(ground))
    }

    pub fn name_subject(&self, subject: Option<civic::synonyms::Subject>) -> String {
        subject.map_or_else(
            || self.t("subject-none"),
            |one| if self.lang == Lang::Zh { one.chinese_name() } else { one.key() }.to_owned(),
        )
    }

    /// Returns select options for these enum values, as (value, label).
    pub fn enum_select_options<T: StrEnum>(&self, all: &[T]) -> Vec<(String, String)> {
        all.iter().map(|one| (one.as_str().to_owned(), self.enum_label(*one))).collect()
    }
    /// Translates a key with arguments. A missing key is logged and shown as is; a test keeps that from happening.
    pub fn translate_with_args(&self, key: &str, values: &[(&str, MessageArg)]) -> String {
        let vocabulary = Some(self.vocabulary()).filter(|own| !(own.is_community && names_rural_thing(key)));
        let bundle = self.words.bundle(self.lang, vocabulary.unwrap_or_default());
        let Some(pattern) = bundle.get_message(key).and_then(|m| m.value()) else {
            tracing::error!(key, lang = self.lang.tag(), "a word is missing");
            return key.to_owned();
        };
        let mut args = FluentArgs::new();
        for (name, value) in values {
            match value {
                MessageArg::Int(n) => args.set(*name, FluentValue::from(*n)),
                MessageArg::Text(text) => args.set(*name, FluentValue::from(text.as_str())),
            }
        }
        let mut errors = Vec::new();
        let text = bundle.format_pattern(pattern, Some(&args), &mut errors).into_owned();
        if !errors.is_empty() {
            tracing::error!(key, ?errors, "a sentence lacks a value");
        }
        text
    }

    /// Formats a day, such as 4月12日, with the year if it is not `today`'s.
    pub fn format_day(&self, day: &Day, today: &Day) -> String {
        match (self.lang, day.year() == today.year()) {
            (Lang::Zh, true) => format!("{}月{}日", day.month(), day.day()),
            (Lang::Zh, false) => format!("{}年{}月{}日", day.year(), day.month(), day.day()),
            (Lang::En, true) => format!("{} {}", day.day(), english_month_name(*day)),
            (Lang::En, false) => format!("{} {} {}", day.day(), english_month_name(*day), day.year()),
        }
    }
    /// Formats the last day of a period, with its year unless the whole period lies in this one.
    pub fn format_last_day(&self, first: &Day, last: &Day, today: &Day) -> String {
        if first.year() == last.year() { self.format_day(last, today) } else { self.format_full_day(last) }
    }

    /// Says how far a deadline is. Today is not counted, and negative `days` are overdue.
    pub fn format_days_left(&self, days: i32) -> String {
        match days {
            0 => self.t("need-clock-today"),
            ..0 => self.t1("days-over", "n", -days),
            _ => self.t1("days-left", "n", days),
        }
    }
    /// Formats a day with its year, for documents.
    pub fn format_full_day(&self, day: &Day) -> String {
        match self.lang {
            Lang::Zh => format!("{}年{}月{}日", day.year(), day.month(), day.day()),
            Lang::En => format!("{} {} {}", day.day(), english_month_name(*day), day.year()),
        }
    }
    /// Formats the months from one day to another, such as 2026年10月到12月, or a single month.
    pub fn format_month_range(&self, from: &Day, until: &Day) -> String {
        let (one_year, one_month) = (from.year() == until.year(), from.month() == until.month());
        match (self.lang, one_year, one_month) {
            (Lang::Zh, true, true) => format!("{}年{}月", from.year(), from.month()),
            (Lang::Zh, true, false) => format!("{}年{}月到{}月", from.year(), from.month(), until.month()),
            (Lang::Zh, false, _) => {
                format!("{}年{}月到{}年{}月", from.year(), from.month(), until.year(), until.month())
            }
            (Lang::En, true, true) => format!("{} {}", english_month_name(*from), from.year()),
            (Lang::En, true, false) => {
                format!("{} to {} {}", english_month_name(*from), english_month_name(*until), from.year())
            }
            (Lang::En, false, _) => {
                format!(
                    "{} {} to {} {}",
                    english_month_name(*from),
                    from.year(),
                    english_month_name(*until),
                    until.year()
                )
            }
        }
    }
    /// The day of the week.
    pub fn weekday(&self, day: &Day) -> String {
        let names = match self.lang {
            Lang::Zh => ["周一", "周二", "周三", "周四", "周五", "周六", "周日"],
            Lang::En => ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"],
        };
        let at = usize::try_from(day.weekday() - 1).unwrap_or(0);
        names.get(at).copied().unwrap_or_default().to_owned()
    }
    /// Formats a timestamp as day and time.
    pub fn format_timestamp(&self, at: &Timestamp, zone: &CountyTimeZone, today: &Day) -> String {
        let (hour, minute) = zone.hour_minute(*at);
        let day = self.format_day(&zone.local_day_of(*at), today);
        match self.lang {
            Lang::Zh => format!("{day}{hour}:{minute:02}"),
            Lang::En => format!("{day}, {hour}:{minute:02}"),
        }
    }
    /// Formats an amount with its unit.
    pub fn format_money(&self, money: &Fen) -> String {
        match self.lang {
            Lang::Zh => format!("{money}元"),
            Lang::En => format!("{money} yuan"),
        }
    }
    /// Translates a refusal into its message. Every refusal that a page shows passes here, so the event tells its kind.
    pub fn refusal_message(&self, refusal: &dyn Refuse, today: &Day) -> String {
        let key = refusal.key();
        let values = refusal.values();
        tracing::trace!(target: crate::error::REFUSAL_LOG_TARGET, kind = ?refusal.kind(), key);

        let has_other_year = values
            .iter()
            .any(|(_, value)| matches!(value, RefusalMessageValue::Day(day) if day.year() != today.year()));
        let values: Vec<(&str, MessageArg)> = values
            .iter()
            .map(|(name, value)| {
                let arg = match value {
                    RefusalMessageValue::Int(n) => MessageArg::Int(*n),
                    RefusalMessageValue::Day(day) if has_other_year => MessageArg::Text(self.format_full_day(day)),
                    RefusalMessageValue::Day(day) => MessageArg::Text(self.format_day(day, today)),
                    RefusalMessageValue::Money(money) => MessageArg::Text(self.format_money(money)),
                    RefusalMessageValue::Word(key) => MessageArg::Text(self.t(key)),
                    RefusalMessageValue::Text(text) => MessageArg::Text(text.clone()),
                    RefusalMessageValue::Label(label) => MessageArg::Text(self.bilingual_label_text(label).to_owned()),
                };
                (*name, arg)
            })
            .collect();
        self.translate_with_args(key, &values)
    }
}

fn english_month_name(day: Day) -> &'static str {
    const NAMES: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    usize::try_from(day.month() - 1).ok().and_then(|at| NAMES.get(at)).copied().unwrap_or_default()
}

macro_rules! args {
    ($($type:ty),*) => {$(
        impl From<$type> for MessageArg { fn from(n: $type) -> Self { Self::Int(i64::from(n)) } }
        impl From<&$type> for MessageArg { fn from(n: &$type) -> Self { Self::Int(i64::from(*n)) } }
    )*};
}
args!(i64, i32, u32, u16, u8);
