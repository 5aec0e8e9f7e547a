//! Storage for the "manage together" stage: facilities, conventions, rosters and inspection notes.

pub mod bookable;
pub mod booking;
pub mod convention;
pub mod facility;
pub mod inspection;
pub mod inspection_plan;
pub mod keeper;
pub mod roster;
pub mod upkeep_account;
pub mod work_order;
