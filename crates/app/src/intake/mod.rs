//! This module holds the shared logic and background jobs for needs, complaints, dangers, referrals, follow-ups and
//! Open311.

pub mod comeback;
pub mod complaint;
pub mod danger;
pub mod deadline;
pub mod follow_up;
pub mod need;
pub mod open311;
pub mod outcome;
pub mod proposal;
pub mod referral;
