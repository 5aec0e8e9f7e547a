//! Errands: tasks that a helper may do in a resident's name. An action that belongs to no errand cannot be done for
//! another person.

use super::notification::ActionOnBehalfKind;
use super::standing::Action;
use crate::str_enum;

/// Maximum validity of a consent for a single errand, in seconds.
pub const SINGLE_TASK_CONSENT_VALID_SECONDS: i64 = 3_600;

str_enum! {
    /// What a resident asks a helper to do.
    pub enum DelegatedTask = "errand" {
        /// Raise a need, object, ask a question or report a fault.
        Speak = "speak",
        /// Take or leave a turn on a roster, or a booking.
        Turn = "turn",
        /// Pledge a contribution.
        Pledge = "pledge",
        /// Join or leave a panel.
        Panel = "panel",
        /// Cast a ballot in a priority vote.
        Ballot = "ballot",
        /// Take part in a conversation.
        Conversation = "conversation",
        /// Answer a survey.
        Survey = "survey",
        /// Start or stop the household's weekly message.
        Subscription = "subscription",
        /// Write a visit note.
        VisitNote = "visit_note",
    }
}

impl DelegatedTask {
    /// The errand that an action belongs to.
    pub const fn from_action(action: Action) -> Option<Self> {
        Some(match action {
            Action::RaiseNeed | Action::HelpRaise | Action::Object | Action::AskQuestion | Action::ReportFault => {
                Self::Speak
            }
            Action::SignUp => Self::Turn,
            Action::SayWeToo => Self::Speak,
            Action::NoteVisit => Self::VisitNote,
            Action::Contribute => Self::Pledge,
            Action::JoinPanel => Self::Panel,
            Action::CastBallot => Self::Ballot,
            Action::JoinConversation => Self::Conversation,
            Action::AnswerSurvey => Self::Survey,
            Action::Subscribe => Self::Subscription,
            _ => return None,
        })
    }

    /// Whether a consent that lasts until withdrawn may cover this errand. Votes and contributions need a new consent
    /// each time.
    pub const fn allows_lasting_consent(self) -> bool {
        matches!(self, Self::Speak | Self::Turn)
    }

    /// Whether the helper must not learn the outcome, because even an error would reveal that the resident has already
    /// taken part.
    pub const fn must_hide_prior_participation(self) -> bool {
        matches!(self, Self::Ballot | Self::Conversation | Self::Survey)
    }

    /// The kind of notification that the resident receives after the errand.
    pub const fn notification_kind(self) -> ActionOnBehalfKind {
        match self {
            // Report a visit note as `Speak`: the person who delivers a printed notification must not learn that the
            // note exists.
            Self::Speak | Self::VisitNote => ActionOnBehalfKind::Speak,
            Self::Turn => ActionOnBehalfKind::Turn,
            Self::Pledge => ActionOnBehalfKind::Contribution,
            Self::Panel => ActionOnBehalfKind::Panel,
            Self::Ballot => ActionOnBehalfKind::Ballot,
            Self::Conversation => ActionOnBehalfKind::Conversation,
            Self::Survey => ActionOnBehalfKind::Survey,
            Self::Subscription => ActionOnBehalfKind::Subscription,
        }
    }
}
