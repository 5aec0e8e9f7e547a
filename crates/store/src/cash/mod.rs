//! Storage of the cash book and the entities that write to it. Every movement is booked through the `booking` module.

pub mod audit_bundle;
pub mod balance;
pub mod bill;
mod booking;
pub mod bridge;
pub mod cashbook;
pub mod debt;
pub mod distribution;
pub mod export;
pub mod follow;
mod ground;
pub mod hold;
pub mod holding;
pub mod levy;
pub mod month_end;
pub mod movement;
pub mod planned_refund;
mod project_opening;
pub mod purse;
pub mod report;
pub mod rest;
pub mod sums;
pub mod till;
pub mod unchecked;
pub mod upkeep_award;
pub(crate) mod verify;

pub use booking::{book_voucher, reverse_voucher};

/// The result of a write that the rules of the cash book may refuse. The inner error is the refusal.
pub type BookingResult<T> = crate::Result<Result<T, civic::cash::CashRefusal>>;
