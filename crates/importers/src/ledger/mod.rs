//! Tables of a project's money and work, and cash journals. `docs/formats/ledgers.md` lists their columns.

pub mod agency_list;
pub mod budget;
pub mod changes;
pub mod final_account;
pub mod gift_plan;
pub mod gifts;
pub mod journal;
pub mod vouchers;
