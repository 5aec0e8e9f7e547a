//! The record's tables: entries as they are written, sealed, read back and checked.

pub mod author;
pub mod dossier;
pub mod entry;
pub mod export;
pub mod proof;
pub(crate) mod salts;
pub mod seal;
pub(crate) mod upgrade;
pub mod verify;
