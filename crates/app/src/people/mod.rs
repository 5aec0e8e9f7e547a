//! This module holds the retention of personal data, the expiry of terms of office, and the protocol code for sign-in.

pub mod deed;
pub mod hand_over;
pub mod retention;
pub mod sign_in;
mod term;
