//! Topics: the committee prepares a public matter for a meeting by writing a discussion topic and its options, and
//! recording the preparatory steps that the rules require.

mod comparison;
mod ending;
mod pages;

pub(crate) use pages::describe_missing_step;
pub use pages::routes;
