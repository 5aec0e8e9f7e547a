//! Promises.

use serde::Serialize;
use utoipa::ToSchema;

/// Something that a post owes the residents.
#[derive(Serialize, ToSchema)]
pub struct Promise {
    /// A stable UUID.
    pub id: String,
    /// Where it was made: `resolution`, `answer`, `point` or `task`.
    pub source: String,
    /// The public number of its matter.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub matter: Option<String>,
    /// The name of its village, or of the township or county that owes it.
    pub place: String,
    /// The post that owes it.
    pub post: String,
    /// The body that its source names.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub who_acts: Option<String>,
    /// The promised thing. For an answer's promise it is the matter's title.
    pub what: String,
    /// The day on which it was made.
    pub made_on: String,
    /// The promised day.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub due_on: Option<String>,
    /// The later day that the post announced.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expected_on: Option<String>,
    /// `open`, `done`, `confirmed`, `given_up` or `void`.
    pub state: String,
    /// Whether it is open after its day, or after a raiser said "not yet".
    pub late: bool,
    /// The day of a resident's "not yet", until she or the level above lifts it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub disputed_on: Option<String>,
    /// The day on which it was called done, given up or voided.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended_on: Option<String>,
    /// The post's last sentence about it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// The path of its photo.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub photo: Option<String>,
    /// How often residents reminded the post, rounded down to fives; missing from one to four.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reminders: Option<i64>,
    /// Where it stands by itself.
    pub href: String,
}
