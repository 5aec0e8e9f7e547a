//! Storage for the "build together" stage: projects and residents' contributions.

pub mod acceptance;
pub mod appraisal;
pub mod change_order;
pub mod claim;
pub mod contribution;
pub mod doorstep;
pub mod final_account;
pub mod givers;
pub mod milestone;
pub mod procedure;
pub mod project;
pub mod resource;
pub mod settlement;
pub mod tender;
pub mod works;
