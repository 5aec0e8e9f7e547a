//! Takes a danger without the parts of its form that are wrong, and tells the slip which they were.
//!
//! Every field is optional unless its form says otherwise, so a new field cannot come to refuse a danger.

use crate::map::picker::read_picked_point;
use crate::parts::voice_note::{StoredVoiceNote, store_voice_note_from_form};
use crate::{FormState, RequestContext, StoredPhoto, save_photos};
use app::{Error, Locale, Result};
use civic::intake::danger::salvage_text;
use civic::point::GeoPoint;
use civic::text::parse_optional_multiline_text;
use std::collections::BTreeSet;

const QUERY_NAME: &str = "left_out";

/// The photo, the recording and the point of a report.
#[derive(Default)]
pub struct ReportAttachments {
    pub photo: Option<StoredPhoto>,
    pub voice: Option<StoredVoiceNote>,
    pub point: Option<GeoPoint>,
    /// The fields that failed for another cause than their content, such as a limit or the disk.
    failures: Vec<(String, Error)>,
}

impl ReportAttachments {
    /// Wrong content becomes an error of its field. Call `require_all` or `LeftOutParts::waive_errors` afterwards.
    pub async fn read(ctx: &RequestContext, form: &mut FormState) -> Self {
        let failures = form.remove_cut_uploads().into_iter().map(|field| (field, Error::TooLarge)).collect();
        let mut read = Self { failures, ..Self::default() };

        read.photo = read.note_failure("photo", save_photos(ctx, form, "photo", (0, 1)).await.map(|mut all| all.pop()));
        read.voice = read.note_failure("say", store_voice_note_from_form(ctx, form).await);
        read.point = read.note_failure("map", read_picked_point(ctx, form).await);
        read
    }

    fn note_failure<T>(&mut self, field: &str, read: Result<Option<T>>) -> Option<T> {
        read.unwrap_or_else(|error| {
            self.failures.push((field.to_owned(), error));
            None
        })
    }

    /// For a report that is no danger.
    pub fn require_all(&mut self) -> Result<()> {
        self.failures.drain(..).next().map_or(Ok(()), |(_, error)| Err(error))
    }

    pub const fn has_photo_or_voice(&self) -> bool {
        self.photo.is_some() || self.voice.is_some()
    }
}

/// The names of the fields that a danger was taken without, wholly or in part.
#[derive(Clone, Debug, Default)]
pub struct LeftOutParts(BTreeSet<String>);

impl LeftOutParts {
    /// Turns every error of the form and of its attachments into a part that is left out.
    pub fn waive_errors(&mut self, form: &mut FormState, attachments: &ReportAttachments) {
        self.0.extend(form.remove_errors());

        for (field, error) in &attachments.failures {
            tracing::warn!(?error, "a danger is taken without an attachment");
            self.add(field);
        }
    }

    pub fn add(&mut self, field: &str) {
        self.0.insert(field.to_owned());
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The text of a field, or as much of it as can be stored.
    pub fn fit_text(&mut self, form: &FormState, field: &str, chars_max: usize) -> String {
        let typed = form.value(field);
        if parse_optional_multiline_text(typed, chars_max).is_ok() {
            return typed.to_owned();
        }

        self.add(field);
        salvage_text(typed, chars_max)
    }

    /// What to append to the query of the slip's address.
    pub fn to_query(&self) -> String {
        self.0.iter().map(|field| format!("&{QUERY_NAME}={}", name_part(field))).collect()
    }
}

/// A report must say something, so a danger that has nothing left says that. The desk then learns that something was sent.
pub fn fill_missing_words(
    words: String,
    attachments: &ReportAttachments,
    left_out: &LeftOutParts,
    w: &Locale,
) -> String {
    let is_empty = parse_optional_multiline_text(&words, usize::MAX) == Ok(None);
    if !is_empty || attachments.has_photo_or_voice() {
        return words;
    }

    let has_lost_file = left_out.0.contains("photo") || left_out.0.contains("say");
    w.t(if has_lost_file { "danger-only-lost-file" } else { "danger-no-words" })
}

/// Chooses only the wording. A part keeps its name, so that a slip can pass its own query through here.
fn name_part(field: &str) -> &'static str {
    match field {
        "photo" => "photo",
        "say" => "say",
        "map" => "map",
        "what" | "words" | "where" => "words",
        "phone" => "phone",
        "name" | "who" => "name",
        _ => "other",
    }
}

/// The sentence for the slip whose address is being served.
pub fn describe_left_out_parts(ctx: &RequestContext) -> Option<String> {
    let w = ctx.locale();
    let pairs = form_urlencoded::parse(ctx.here.split_once('?')?.1.as_bytes());
    let parts: BTreeSet<_> = pairs.filter(|(name, _)| name == QUERY_NAME).map(|(_, field)| name_part(&field)).collect();

    let sentences: Vec<String> = parts.iter().map(|part| w.t(&format!("danger-left-out-{part}"))).collect();
    (!sentences.is_empty()).then(|| w.t1("danger-left-out", "parts", sentences.join(" ")))
}
