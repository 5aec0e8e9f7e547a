//! What anybody can check.

use serde::Serialize;
use utoipa::ToSchema;

/// How far the record is sealed. Whoever keeps the last seal can show later that nothing before it was altered.
#[derive(Serialize, ToSchema)]
pub struct RecordHead {
    /// How many entries were sealed before Monday of this week.
    pub sealed: i64,
    /// Always 0, because a live number would date private acts.
    pub waiting: i64,
    /// The last seal, 64 hexadecimal digits; missing before the first.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seal: Option<String>,
}
