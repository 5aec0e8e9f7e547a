//! This module holds the shared loading, writes and texts for a village's money: cash books, bills, levies and
//! month-end closing.

pub mod audit_bundle;
pub mod bill;
pub mod cashbook;
pub mod export;
pub mod household_payouts;
pub mod levy;
pub mod load;
pub mod month_end;
pub mod names;
pub mod payout;
pub mod sharing;
pub mod sharing_motion;
pub mod sharing_timeline;
pub mod slots;
