//! Who has something of a matter, what others learn from it, and thanks.

pub mod benefit;
pub mod case;
pub mod honour;
pub mod honour_pause;
