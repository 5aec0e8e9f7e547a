//! Evaluate together: what those concerned say of a thing, without names, and what is put right because of it.

pub mod rectification;
pub mod survey;
