//! The roll of a village as a table: typed, pasted from a spreadsheet or read from a file. It is read whole, compared with who is on
//! the roll already, and shown as a plan before anything is taken in; with one fault in it nothing is.
//!
//! Of a birthday, an age or an identity number only the day of coming of age is kept. Nobody below 14 is taken in
//! (Personal Information Protection Law art. 28, 31).

mod age;
mod applying;
mod columns;
mod grouping;
mod planning;
mod reading;

pub use age::scrub;
pub use applying::{Changes, ImportRow, RollImport, carry_out, row_digest, rows_digest};
pub use columns::COLUMNS;
pub use planning::{HouseholdRef, Move, NewHousehold, NewPerson, Plan, Since, plan, plan_since};
pub use reading::{RollLine, lines};

use crate::people::household::Household;
use crate::people::membership::{Membership, MembershipKind};
use crate::people::place::Place;
use crate::people::resident::Resident;
use crate::tokens;

tokens! {
    /// What the table is.
    pub enum Extent = "roll-extent" {
        /// The whole roll: who is not in it has left.
        Whole = "whole",
        /// The whole roll of the hamlets that the table names. The other hamlets stay as they are.
        Hamlets = "hamlets",
        /// Additions: who is not in it stays.
        Additions = "additions",
    }
}

/// Somebody who is on the roll now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listed {
    pub resident: Resident,
    pub membership: Membership,
}

/// The roll as it is.
#[derive(Clone, Copy, Debug)]
pub struct Roll<'a> {
    /// The village or community.
    pub village: &'a Place,
    pub hamlets: &'a [Place],
    /// Its households that exist.
    pub households: &'a [Household],
    /// Who is on it, as what a roll of this place lists ([`kind`]).
    pub people: &'a [Listed],
}

/// As what a roll of that place lists people.
pub fn kind(village: &Place) -> MembershipKind {
    use crate::people::place::PlaceKind;
    match village.kind {
        PlaceKind::Community => MembershipKind::Resident,
        _ => MembershipKind::Villager,
    }
}

#[cfg(test)]
mod tests;
