//! This module holds the shared writes, periodic jobs and timeline events of a matter's decision stage.

pub mod competence;
pub mod conversation;
pub mod kit;
pub mod meeting;
pub mod objection;
pub mod panel;
pub mod poll;
pub mod posting;
pub mod promise;
pub mod reach;
pub mod resolution;
pub mod talk;
pub mod topic;
