//! Queries for residents' requests (needs) and the answers to them: complaints, dangers, ideas, referrals, follow-ups
//! and Open311.

pub mod answer;
pub mod complaint;
pub mod danger;
pub mod duty_phone;
pub mod escalation;
pub mod follow_up;
pub mod heard;
pub mod idea;
pub mod need;
pub(crate) mod need_count;
pub mod open311;
pub mod private_answer;
pub mod proposal;
pub mod referral;
pub mod remit;
pub mod we_too;
