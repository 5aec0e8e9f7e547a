//! The changes that an import would make to the household register, as previewed before they are confirmed.

use crate::id::{HouseholdId, MembershipId, PlaceId, ResidentId};
use crate::people::table::RowError;
use crate::time::Day;
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

/// Refers to an existing or a planned household in an import plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum HouseholdRef {
    /// An existing household.
    Known(HouseholdId),
    /// A new household, by its index in [`ResidentRegisterImportPlan::households`].
    New(usize),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewHousehold {
    pub place: PlaceId,
    pub label: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewPerson {
    /// The person's row number in the imported table.
    pub row: usize,
    pub place: PlaceId,
    pub household: HouseholdRef,
    pub name: String,
    /// The day of coming of age.
    pub adult_from: Day,
    /// The first day in the household register; `None` means the day of the import.
    pub since: Option<Day>,
}

/// A person who moved to another household.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HouseholdMove {
    /// The person's row number in the imported table.
    pub row: usize,
    pub resident: ResidentId,
    /// The membership that ends.
    pub membership: MembershipId,
    pub place: PlaceId,
    pub household: HouseholdRef,
}

/// What the clerk says about a row whose name is on the roll.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NameAnswer {
    Bearer(MembershipId),
    /// The person has another row.
    Repeated,
    Namesake,
}

/// A row that shares nothing but its name with somebody on the roll.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnownName {
    pub row: usize,
    pub name: String,
    /// Where the table puts her.
    pub place: PlaceId,
    pub label: String,
    /// Those of this name who have no row of their own.
    pub bearers: Vec<MembershipId>,
    /// Whether "the same person" would not say who.
    pub is_ambiguous: bool,
    pub answer: Option<NameAnswer>,
}

#[derive(Clone, Debug, Default)]
pub struct NameAnswers {
    /// One answer for every row that has none of its own.
    pub are_all_same: Option<bool>,
    pub by_row: BTreeMap<usize, NameAnswer>,
}

impl NameAnswers {
    pub fn find(&self, known_name: &KnownName) -> Option<NameAnswer> {
        let common = match self.are_all_same {
            Some(true) if !known_name.is_ambiguous => {
                Some(known_name.bearers.first().map_or(NameAnswer::Repeated, |bearer| NameAnswer::Bearer(*bearer)))
            }
            Some(false) => Some(NameAnswer::Namesake),
            _ => None,
        };
        self.by_row.get(&known_name.row).copied().or(common)
    }
}

/// The changes that importing the table would make.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ResidentRegisterImportPlan {
    pub households: Vec<NewHousehold>,
    pub people: Vec<NewPerson>,
    /// People who moved to another household.
    pub moves: Vec<HouseholdMove>,
    /// People whose day of coming of age is corrected.
    pub corrections: Vec<(ResidentId, Day)>,
    /// Memberships that began earlier than currently stored, each with its corrected first day.
    pub backdated: BTreeMap<MembershipId, Day>,
    /// People to remove from the household register.
    pub ended: Vec<(ResidentId, MembershipId)>,
    /// The hamlets that have no row in the table, each with the number of its people that the import would remove
    /// (`ended`).
    pub left_out: BTreeMap<PlaceId, usize>,
    /// Households left without members, in ascending order.
    pub emptied: Vec<HouseholdId>,
    /// Households with a new label or hamlet, in an order in which each label is free.
    pub relabelled: Vec<(HouseholdId, String)>,
    /// The new hamlets among them. Such a household keeps its id, and with it its shares and dues.
    pub relocated: BTreeMap<HouseholdId, PlaceId>,
    /// Those without an answer change nothing, and saving waits for them.
    pub known_names: Vec<KnownName>,
    /// Number of rows that change nothing.
    pub unchanged: usize,
    /// Number of rows skipped because they are children.
    pub children: usize,
    /// Warnings to review before confirming. They do not block the import.
    pub notes: Vec<RowError>,
}

/// Inputs for backdating the memberships of imported people.
#[derive(Clone, Debug, Default)]
pub struct BackdateOptions {
    /// The first day in the household register, for rows that give none.
    pub day: Option<Day>,
    /// People who had another membership before their current one. Backdating the current one would count them twice.
    pub moved: BTreeSet<ResidentId>,
    /// The import then backdates nobody. Each earlier day is asked for on the person's page.
    pub needs_second_party: bool,
}

impl ResidentRegisterImportPlan {
    /// Whether applying the plan would change nothing.
    pub fn is_empty(&self) -> bool {
        self.households.is_empty()
            && self.people.is_empty()
            && self.moves.is_empty()
            && self.corrections.is_empty()
            && self.backdated.is_empty()
            && self.ended.is_empty()
            && self.relabelled.is_empty()
    }

    pub fn awaits_answers(&self) -> bool {
        self.known_names.iter().any(|known_name| known_name.answer.is_none())
    }

    /// Hashes all planned changes. The confirmation form sends the digest back, and if the household register has
    /// changed in between, the new plan is shown instead of applied.
    pub fn digest(&self) -> [u8; 32] {
        let mut text = String::from("wugong.roll.1\n");
        let household = |household: HouseholdRef| match household {
            HouseholdRef::Known(id) => id.to_string(),
            HouseholdRef::New(index) => format!("new {index}"),
        };
        for new in &self.households {
            let _ = writeln!(text, "household\t{}\t{}", new.place, new.label);
        }
        for new in &self.people {
            let _ =
                writeln!(text, "person\t{}\t{}\t{}\t{}", new.place, household(new.household), new.name, new.adult_from);
            if let Some(day) = new.since {
                let _ = writeln!(text, "since\t{day}");
            }
        }
        for (membership, day) in &self.backdated {
            let _ = writeln!(text, "backdate\t{membership}\t{day}");
        }
        for moved in &self.moves {
            let _ = writeln!(text, "move\t{}\t{}\t{}", moved.membership, moved.place, household(moved.household));
        }
        for (resident, day) in &self.corrections {
            let _ = writeln!(text, "correct\t{resident}\t{day}");
        }
        for (_, membership) in &self.ended {
            let _ = writeln!(text, "end\t{membership}");
        }
        for household in &self.emptied {
            let _ = writeln!(text, "empty\t{household}");
        }
        for (household, label) in &self.relabelled {
            let _ = writeln!(text, "label\t{household}\t{label}");
        }
        for (household, place) in &self.relocated {
            let _ = writeln!(text, "relocate\t{household}\t{place}");
        }
        Sha256::digest(text.as_bytes()).into()
    }
}
