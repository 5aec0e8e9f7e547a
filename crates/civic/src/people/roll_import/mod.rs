//! The plan of an import into a village's household register, and the rows that it writes. The crate `importers` reads the table.

mod applying;
pub mod balance;
pub mod plan;

use crate::people::household::Household;
use crate::people::membership::{Membership, MembershipKind};
use crate::people::place::Place;
use crate::people::resident::Resident;
use crate::str_enum;

pub use applying::{
    ImportedRowDigest, ResidentRegisterChanges, ResidentRegisterImport, build_changes_from_import_plan,
    digest_all_rows, digest_row,
};
pub use plan::{BackdateOptions, HouseholdMove, HouseholdRef, NewHousehold, NewPerson, ResidentRegisterImportPlan};

str_enum! {
    /// How much of the household register the imported table covers.
    pub enum ImportScope = "roll-extent" {
        /// The whole register: people missing from the table are removed.
        Whole = "whole",
        /// The whole register of the hamlets that the table names. The other hamlets stay as they are.
        Hamlets = "hamlets",
        /// Additions only: people missing from the table stay.
        Additions = "additions",
    }
}

/// A person currently in the household register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RegisteredResident {
    pub resident: Resident,
    pub membership: Membership,
}

#[derive(Clone, Copy, Debug)]
pub struct CurrentResidentRegister<'a> {
    /// The village or community.
    pub village: &'a Place,
    pub hamlets: &'a [Place],
    /// The existing households.
    pub households: &'a [Household],
    /// The people currently in the household register: the villagers of a village or the residents of a community
    /// (`membership_kind_for_village`).
    pub people: &'a [RegisteredResident],
}

/// Returns the membership kind that this village's or community's household register lists.
pub fn membership_kind_for_village(village: &Place) -> MembershipKind {
    use crate::people::place::PlaceKind;
    match village.kind {
        PlaceKind::Community => MembershipKind::Resident,
        _ => MembershipKind::Villager,
    }
}
