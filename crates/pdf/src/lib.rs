//! PDF documents and share cards from plain data, in the fonts of the machine (docs/developing/pages.md).
//!
//! [`document`] flows parts over pages, [`drawn`] puts everything at a given place, and [`card`] draws a JPEG. None of them reads a
//! clock, so the same data and fonts give the same bytes.
//!
//! `text` turns strings into lines of glyphs, `layout` stacks them into pages, and `writer` hands the pages to krilla. Inside the crate
//! lengths are points from the top left corner, and colours are greys from 0 (black) to 255.

pub mod card;
pub mod document;
pub mod drawn;
mod error;
mod fonts;
mod layout;
pub mod missing_characters;
mod svg;
mod tags;
mod text;
mod writer;
