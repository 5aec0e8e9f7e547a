//! A project's figures for its awards. The pages of awards and the bill of a refund both need them.

pub mod figures;
pub mod settle;
