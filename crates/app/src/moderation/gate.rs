//! This module defines the data of a form that moderation blocked: its public texts and what the moderation warnings
//! (alarms) are about.

use super::forms::FieldVisibility;
use civic::id::{PlaceId, ResidentId};
use civic::moderation::clearance::ClearanceState;
use civic::moderation::{HarmKind, ModerationFinding};

/// One text that a submitted form would publish.
#[derive(Clone, Debug)]
pub struct PublicFormText {
    /// The form field; `None` for a stored text that the form publishes.
    pub field: Option<String>,
    pub text: String,
    pub alarms: Vec<ModerationFinding>,
    pub reach: FieldVisibility,
    /// A wording of the field that the check lets pass.
    pub suggestion: Option<String>,
    /// The field of the Word file that holds the text.
    pub file_field: Option<String>,
}

impl PublicFormText {
    pub fn new(field: Option<String>, text: &str, reach: FieldVisibility) -> Self {
        // A handler may ignore a field, so its control characters may not have been rejected.
        let text = text.replace("\r\n", "\n").replace('\0', "");
        Self { field, text, alarms: Vec::new(), reach, suggestion: None, file_field: None }
    }
}

/// What a moderation warning is about: the sentence, the kind of harm, and the resident concerned, if any.
pub type ModerationClearanceKey = (String, HarmKind, Option<ResidentId>);

#[derive(Clone, Debug)]
pub struct FormBlockedByModeration {
    /// The form's texts that have unresolved moderation warnings.
    pub parts: Vec<PublicFormText>,
    /// All public text of the form.
    pub text: String,
    /// The moderation warnings that need a second person's approval (clearance), each with the clearance's initial
    /// state.
    pub open: Vec<(ModerationClearanceKey, ClearanceState)>,
    /// The place whose staff can be asked to approve the flagged texts; `None` if approval cannot be requested.
    pub place: Option<PlaceId>,
}
