//! Takedown requests: a person asks for published text to be removed, and the township or county office above the
//! text's author decides.

use super::bare::{SENTENCE_END_CHARS, normalise_letters, replace_ranges, sentence_spans, split_sentences};
use crate::hex::encode_hex;
use crate::id::{MatterId, PlaceId, RemovalId};
use crate::lifecycle::code::ReceiptCode;
use crate::people::standing::StaffRole;
use crate::persons::{HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditFieldWriter, Auditable, EntityKind, text_digest};
use crate::refusal::TextFieldError;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// Days within which the office must answer. After that the county sees the request too. This deadline is set by the
/// program, not by law.
pub const REMOVAL_ANSWER_DEADLINE_DAYS: i32 = 5;
/// Maximum length of a request or its answer, in characters.
pub const REMOVAL_TEXT_CHARS_MAX: usize = 300;
/// The placeholder for a removed sentence.
pub const REMOVED_SENTENCE_PLACEHOLDER: &str = "（此句已撤下）";
/// A removed sentence with at least this many letters is also removed where a longer sentence quotes it.
const QUOTED_SENTENCE_LETTERS_MIN: usize = 8;

str_enum! {
    pub enum TakedownRequestState = "removal-state" {
        /// The office has not answered.
        Waiting = "waiting",
        /// Sentences were removed.
        Granted = "granted",
        /// The text stays, and the answer says why.
        Refused = "refused",
    }
}

/// A request to take published text down. The requester is not stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TakedownRequest {
    pub id: RemovalId,
    pub code: ReceiptCode,
    /// The village, township or county whose texts contain the words.
    pub place: PlaceId,
    /// The township or county that decides.
    pub office: PlaceId,
    /// The name or words that the requester objects to; empty once answered.
    pub words: String,
    /// Where the words appear and why they are harmful; empty once answered.
    pub note: String,
    /// The last day for the answer.
    pub due: Day,
    pub state: TakedownRequestState,
    /// The office's answer, shown to whoever holds the receipt code.
    pub answer: Option<String>,
    pub version: i64,
}

impl HasPersonalData for TakedownRequest {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Slip,
                "removal.words",
                RetentionPeriod::Request,
                "to find a published name; the words go with the answer",
            )
            .shown_as_description_only(),
            PersonalDataColumns::for_staff_accounts(
                "removal_recusal.account_id",
                "to hide a request from an officer who had a hand in the text",
            ),
        ]
    }
}

refusals! {
    /// Why an answer to a request is rejected.
    #[derive(Copy)]
    pub enum TakedownRefusal {
        /// The request was granted, but no published sentence was selected.
        Nothing => Invalid("refusal-removal-nothing"),
        /// The request is already answered.
        Answered => Conflict("refusal-removal-answered"),
    } wraps {
        Text(TextFieldError) where _ => field(None),
    }
}

impl TakedownRequest {
    /// Records the office's answer, and erases the request's words and note, which have served their purpose.
    pub fn record_answer(&self, granted: bool, answer: &str) -> Result<Self, TakedownRefusal> {
        if self.state != TakedownRequestState::Waiting {
            return Err(TakedownRefusal::Answered);
        }
        let answer = text::parse_multiline_text(answer, REMOVAL_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("answer"))
            .map_err(TakedownRefusal::Text)?;
        let state = if granted { TakedownRequestState::Granted } else { TakedownRequestState::Refused };
        Ok(Self { state, answer: Some(answer), words: String::new(), note: String::new(), ..self.clone() })
    }
}

/// The search terms of a request: the normalised letters of each sentence. Single letters are dropped, because they
/// would match everything.
pub fn build_search_terms(words: &str) -> Vec<String> {
    split_sentences(words).map(normalise_letters).filter(|one| one.chars().count() > 1).collect()
}

/// Whether a text contains any of the search terms.
pub fn contains_any_term(text: &str, sought: &[String]) -> bool {
    let text = normalise_letters(text);
    sought.iter().any(|words| text.contains(words))
}

/// A digest that identifies a sentence without revealing its words. Used in the office's decision form, and in the log
/// of removals that is replayed after a backup is restored.
pub fn sentence_digest(removal: RemovalId, sentence: &str) -> String {
    encode_hex(&text_digest(removal.uuid().as_bytes(), &normalise_letters(sentence))).chars().take(16).collect()
}

/// Replaces each sentence whose normalised letters are in `gone` with the placeholder, keeping line breaks. Returns
/// `None` if no sentence matches.
pub fn redact_sentences(text: &str, gone: &[String]) -> Option<String> {
    let part = |span: std::ops::Range<usize>| {
        let sentence = text.get(span.clone())?.trim_end_matches(SENTENCE_END_CHARS);
        let own = normalise_letters(sentence);
        let goes = gone
            .iter()
            .any(|one| *one == own || (one.chars().count() >= QUOTED_SENTENCE_LETTERS_MIN && own.contains(one)));
        (goes && sentence != REMOVED_SENTENCE_PLACEHOLDER)
            .then(|| (span.start..span.start + sentence.len(), REMOVED_SENTENCE_PLACEHOLDER.to_owned()))
    };
    let parts: Vec<_> = sentence_spans(text).into_iter().filter_map(part).collect();
    (!parts.is_empty()).then(|| replace_ranges(text, parts))
}

impl Waits for TakedownRequest {
    /// Whether the deciding office is the county.
    type Known = bool;
    fn waits(&self, by_county: &bool) -> Vec<PendingTask> {
        let role = if *by_county { StaffRole::County } else { StaffRole::Township };
        PendingTask::new_staff_task(PendingTaskKind::RemovalDecide, self.place)
            .with_addressee(PendingTaskAddressee::Post(role))
            .with_visibility(PendingTaskVisibility::Addressee)
            .with_due_day(self.due)
            .into_vec_if(self.state == TakedownRequestState::Waiting)
    }
}

impl Auditable for TakedownRequest {
    const NOUN: EntityKind = EntityKind::Removal;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        // The audit log stores the places as a salted hash, so that its readers cannot learn whose text was reported.
        sheet.write_text_digest("about", &format!("{} {}", self.place, self.office));
        sheet.write_text_digest("words", &self.words);
        sheet.write_text_digest("note", &self.note);
        sheet.write_day("due", self.due);
        sheet.write_enum("state", self.state);
        sheet.write_optional_text_digest("answer", self.answer.as_deref());
    }
}
