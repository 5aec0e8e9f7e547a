//! This module holds the retention of personal data, the expiry of terms of office, and the protocol code for sign-in.

pub mod deed;
pub mod hand_over;
pub mod retention;
pub mod sign_in;
mod term;

/// The stored name of a place's own office.
const OFFICE_NAME: &str = "村委会";

/// The name under which a place's own office stands among the organisations.
pub fn name_office(w: &crate::Locale) -> String {
    w.vocabulary().reword(OFFICE_NAME).into_owned()
}
