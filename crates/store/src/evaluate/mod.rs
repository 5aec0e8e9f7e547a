//! What those concerned say of a matter, and what is put right because of it.

pub mod rectification;
pub mod survey;
