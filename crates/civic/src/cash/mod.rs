//! A village's money: the cash book and the entities that write to it. The program never makes payments
//! (`docs/reference/cash.md`).

pub mod agency_list;
pub mod audit_bundle;
pub mod balance;
pub mod bill;
pub mod booking;
pub mod bridge;
mod calendar_month;
pub mod cashbook;
pub mod day_price;
pub mod follow;
pub mod hold;
pub mod levy;
pub mod movement;
pub mod period;
pub mod planned_refund;
pub mod purse;
mod refusal;
pub mod report;
pub mod rest;
pub mod sample;
pub mod serving;
pub mod sums;
#[cfg(test)]
mod tests;
pub mod till;
pub mod typed;

pub use calendar_month::Month;
pub use refusal::CashRefusal;
