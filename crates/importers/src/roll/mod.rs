//! Reads a village's household register and compares it with the stored one. A single error rejects the whole table.
//!
//! From a birthday, age or identity number, only the day of coming of age is kept. Nobody under 14 is imported
//! (Personal Information Protection Law art. 28, 31).

pub mod age;
pub mod columns;
mod flats;
mod grouping;
pub mod guess;
mod households;
mod keys;
mod labels;
mod matching;
mod names;
pub mod planning;
pub mod reading;
pub mod review;
mod spelling;
mod subheadings;
mod unused;

#[cfg(test)]
mod tests;
