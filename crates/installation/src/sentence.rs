//! What a command says, in both languages. The terminal gets its own, and the list of health keeps both.

use app::locale::{MessageArg, Translations};
use app::{Lang, Locale};
use civic::health::ToBilingualText;
use civic::rules::BilingualText;
use serde::{Deserialize, Serialize};
use std::cell::Cell;
use std::fmt;
use std::io::{self, ErrorKind};

thread_local! {
    /// An error shows its causes only through `Display`, which takes no language.
    static DISPLAYED_LANGUAGE: Cell<Option<Lang>> = const { Cell::new(None) };
}

/// Translates a key into both languages. Arguments are named as in `format!`.
#[macro_export]
macro_rules! text {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    ($key:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $crate::sentence::translate($key, &[$(
            (stringify!($name), $crate::sentence::render_in_both_languages(&$crate::text!(@value $name $($value)?)))
        ),*])
    };
}

/// Like [`text!`], but gives a [`Sentence`].
#[macro_export]
macro_rules! sentence {
    ($($key_and_values:tt)*) => { $crate::sentence::Sentence::from($crate::text!($($key_and_values)*)) };
}

/// It prints in the terminal's language, and keeps both as an error or as the context of one.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Sentence {
    Translated(BilingualText),
    /// Released programs stored only English.
    Plain(String),
}

impl Sentence {
    /// The error with its causes.
    pub fn of_error(error: &impl fmt::Display) -> Self {
        render_in_both_languages(&format_args!("{error:#}")).into()
    }

    /// As `thing: cause`.
    pub fn about(thing: impl fmt::Display, error: &impl fmt::Display) -> Self {
        Self::of_error(&format_args!("{thing}: {error}"))
    }

    pub fn to_line(&self) -> String {
        format!("{self}\n")
    }
}

impl From<BilingualText> for Sentence {
    fn from(text: BilingualText) -> Self {
        Self::Translated(text)
    }
}

impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match (self, DISPLAYED_LANGUAGE.get().unwrap_or_else(terminal_language)) {
            (Self::Translated(text), Lang::Zh) => &text.zh,
            (Self::Translated(text), Lang::En) => &text.en,
            (Self::Plain(text), _) => text,
        })
    }
}

impl std::error::Error for Sentence {}

pub fn terminal_language() -> Lang {
    crate::settings::select_language(None)
}

pub fn translate(key: &str, values: &[(&str, BilingualText)]) -> BilingualText {
    let [zh, en] = [Lang::Zh, Lang::En].map(|lang| {
        let w = Locale::new(Translations::load(), lang);
        let values: Vec<_> =
            values.iter().map(|(name, value)| (*name, MessageArg::from(w.bilingual_label_text(value)))).collect();
        w.translate_with_args(key, &values)
    });

    BilingualText { zh, en }
}

/// Each [`Sentence`] within the value comes in both languages, and so do the errors of the system and the database.
pub fn render_in_both_languages(value: &(impl ToBilingualText + ?Sized)) -> BilingualText {
    let [chinese, english] = [Lang::Zh, Lang::En].map(|lang| {
        let outer = DISPLAYED_LANGUAGE.replace(Some(lang));
        let text = value.to_bilingual_text();
        DISPLAYED_LANGUAGE.set(outer);
        text
    });

    BilingualText { zh: translate_causes(chinese.zh), en: english.en }
}

/// These errors reach us as English text, wherever they arose.
fn translate_causes(text: String) -> String {
    let numbers = text.split("(os error ").skip(1).filter_map(|rest| rest.split_once(')')?.0.parse().ok());
    let of_system = numbers.map(|number| {
        let error = io::Error::from_raw_os_error(number);
        (error.to_string(), find_system_error_key(error.kind()), number)
    });
    let of_database = [(store::Error::Busy, "cause-database-busy"), (store::Error::Full, "cause-disk-full")]
        .map(|(error, key)| (error.to_string(), key, 0));

    let found = of_system.chain(of_database).filter(|(english, ..)| text.contains(english));
    found.fold(text.clone(), |text, (english, key, number)| {
        text.replace(&english, &Locale::new(Translations::load(), Lang::Zh).t1(key, "number", number.to_string()))
    })
}

fn find_system_error_key(kind: ErrorKind) -> &'static str {
    match kind {
        ErrorKind::NotFound => "cause-not-found",
        ErrorKind::PermissionDenied => "cause-denied",
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded => "cause-disk-full",
        ErrorKind::ReadOnlyFilesystem => "cause-read-only",
        ErrorKind::IsADirectory | ErrorKind::NotADirectory => "cause-file-or-folder",
        ErrorKind::ConnectionRefused
        | ErrorKind::ConnectionReset
        | ErrorKind::HostUnreachable
        | ErrorKind::NetworkUnreachable
        | ErrorKind::TimedOut => "cause-no-connection",
        _ => "cause-system",
    }
}
