//! Notifications tell a resident what someone else did in their name. They give the day, the actor and the kind of
//! action, never the content.

use crate::id::{AccountId, PlaceId, ResidentId};
use crate::str_enum;
use crate::time::Day;
use uuid::Uuid;

pub const NOTIFICATION_RETENTION_DAYS: i32 = 180;
/// For this many days after staff attach a phone number, notifications are also printed, because the phone may not be
/// the resident's.
pub const PRINT_AFTER_NEW_PHONE_DAYS: i32 = 30;

str_enum! {
    /// The kind of action done in a resident's name.
    pub enum ActionOnBehalfKind = "notification-deed" {
        /// Something was submitted in the resident's name.
        Speak = "speak",
        /// A roster shift was taken, offered to others or given up.
        Turn = "turn",
        /// A contribution was recorded.
        Contribution = "gift",
        GiftStruck = "gift_struck",
        /// Money was booked as given back to its giver.
        GiftRefunded = "gift_refunded",
        /// Staff took back a step of which the resident had been told.
        TakenBack = "taken_back",
        /// A panel was joined or left.
        Panel = "panel",
        /// Consent to a public honour was recorded.
        Honour = "honour",
        /// A ballot was cast.
        Ballot = "ballot",
        /// A conversation was answered.
        Conversation = "conversation",
        /// A survey was answered.
        Survey = "survey",
        /// The weekly message was started, changed or stopped.
        Subscription = "subscription",
        /// A helper sent a ballot or an answer that was refused.
        Tried = "tried",
        /// A ballot or an answer was changed or withdrawn from an account other than the one that submitted it.
        Replaced = "replaced",
        /// A paper ballot was recorded as handed out.
        Paper = "paper",
        /// An organiser asks to replace a phone ballot with a paper one.
        PaperAsked = "paper_asked",
        /// An organiser tried to hand out a paper ballot. The earlier ballot remains valid.
        PaperRefused = "paper_refused",
        /// A paper questionnaire was recorded.
        Questionnaire = "questionnaire",
        /// An organiser tried to record a paper questionnaire. The earlier answer remains valid.
        QuestionnaireRefused = "questionnaire_refused",
        /// A consent that lasts until withdrawn was recorded.
        Consent = "consent",
        /// A relative was named as helper.
        Relative = "relative",
        /// A sign-in card was issued.
        Card = "card",
        /// Somebody signed in or acted with the card of a resident who has a phone.
        CardUsed = "card_used",
        /// A housemate's card acted where a household counts once.
        HouseholdCardUsed = "household_card_used",
        /// A survey's visitor marked the household as done.
        SurveyVisit = "survey_visit",
        /// Staff entered or removed the household's paper signature on a levy.
        LevySignature = "levy_signature",
        /// Another member's sign-in signed a levy for the household.
        LevySignedOnline = "levy_signed_online",
        /// The resident was taken off the roll, or moved to another household.
        RollChanged = "roll_changed",
        RollCorrected = "roll_corrected",
        /// The keeper of a meeting noted that the resident agreed to be named as host or volunteer.
        Named = "named",
        /// The township detached a phone that was reported lost.
        PhoneLost = "phone_lost",
        /// A phone number was linked to the resident for signing in.
        Phone = "phone",
        /// The person's data was erased.
        Erased = "erased",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notification {
    /// An id that contains no timestamp.
    pub id: Uuid,
    /// The resident in whose name the action was done.
    pub resident: ResidentId,
    pub deed: ActionOnBehalfKind,
    /// The staff member who acted.
    pub staff: Option<AccountId>,
    pub done_on: Day,
    /// The village where this notification still has to be printed and delivered.
    pub print_at: Option<PlaceId>,
}
