//! Visit notes (谈心): a few sentences that a resident asked a visiting staff member to remember, kept until a day that
//! the resident chose.
//!
//! Only the resident and the author can read a note. A note is not an `Entity`, because its audit log entry would
//! outlive it. See `docs/reference/privacy.md`.

use crate::id::{AccountId, PlaceId, ResidentId, VisitNoteId};
use crate::moderation::{HarmKind, KnownResidents, find_harmful_content, split_sentences};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::time::Day;
use crate::{refusals, text};

/// The longest note, in characters.
pub const NOTE_CHARS_MAX: usize = 300;
/// The retention that the form suggests.
pub const DEFAULT_RETENTION_DAYS: i32 = 30;
/// Maximum number of days for which a visit note is kept.
pub const RETENTION_DAYS_MAX: i32 = 180;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VisitNote {
    pub id: VisitNoteId,
    pub resident: ResidentId,
    /// Where the resident lives. The author can read the note only while appointed there.
    pub place: PlaceId,
    pub author: AccountId,
    pub words: String,
    pub noted: Day,
    /// The last day on which the note can be read.
    pub until: Day,
}

refusals! {
    #[derive(Copy)]
    pub enum VisitNoteRefusal {
        /// The resident has not confirmed hearing the note's text and agreeing to it.
        NotAgreed => Invalid("refusal-visit-note-not-agreed").field("agreed"),
        /// The last day is past or too far ahead.
        LastDay { from: Day, until: Day } => Invalid("refusal-visit-note-day").field("until").values(from, until),
        /// The text reveals a person's faith, descent, politics or identity number (limits E1 and E8).
        Marks => Invalid("refusal-visit-note-marks").field("words"),
    } wraps {
        Text(TextFieldError),
    }
}

impl VisitNote {
    /// Returns the normalised note, or all validation errors. `agreed` means that the resident heard the text and
    /// consented.
    pub fn validate(&self, agreed: bool) -> Result<Self, Vec<VisitNoteRefusal>> {
        let mut faults = ValidationErrors::<VisitNoteRefusal>::default();
        let words = faults.take_value_or_add_error(
            text::parse_multiline_text(&self.words, NOTE_CHARS_MAX).map_err(TextFieldError::for_field("words")),
        );
        // The moderation check only flags sentences that mention a person. Every sentence of a note is about the
        // resident, so prepend 他 ("he").
        let about = |sentence| find_harmful_content(&format!("他{sentence}"), &KnownResidents::default());
        let alarms: Vec<_> = split_sentences(words.as_deref().unwrap_or_default()).flat_map(about).collect();
        if alarms.iter().any(|alarm| matches!(alarm.harm, HarmKind::Faith | HarmKind::Politics | HarmKind::Identity)) {
            faults.add(VisitNoteRefusal::Marks);
        }
        let (from, until) = (self.noted, self.noted.plus_days(RETENTION_DAYS_MAX));
        if !(from..=until).contains(&self.until) {
            faults.add(VisitNoteRefusal::LastDay { from, until });
        }
        if !agreed {
            faults.add(VisitNoteRefusal::NotAgreed);
        }
        faults.into_result(words.map(|words| Self { words, ..self.clone() }))
    }
}
