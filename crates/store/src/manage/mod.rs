//! Manage together: facilities, conventions, rosters and notes of what somebody saw.

pub mod convention;
pub mod facility;
pub mod inspection;
pub mod roster;
