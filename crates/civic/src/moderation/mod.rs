//! Moderation of public texts: a check before publication, the clearance of its alarms, and removal afterwards.
//!
//! Reasons and limits: `docs/reference/public-texts.md`.

mod bare;
mod check;
pub mod clearance;
mod numbers;
pub mod removal;
pub mod speaker;
#[cfg(test)]
mod tests;

pub(crate) use bare::simplify_char;
pub use bare::{normalise_for_matching, normalise_letters, split_sentences};
pub use check::{
    HarmKind, KnownResidents, ModerationFinding, find_hardship_in_title, find_harmful_content, mask_harmful_content,
    may_concern_collection, suggest_harmless_text,
};
pub use numbers::find_mobile_numbers;
