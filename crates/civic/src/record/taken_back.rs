//! Decides which desks hear of a thing that a restore took back, and how much of it (docs/operating/moving-a-county.md).

use super::given::{AuditEntryVisibility, classify_entry_visibility};
use super::{AuditEntry, EntityKind};
use crate::money::Fen;
use crate::people::place::PlaceLevel;
use crate::people::standing::{Action, StaffRole, roles_permitted_for_action};
use serde_json::Value as Json;
use std::collections::BTreeSet;

pub const TAKEN_BACK_RETENTION_DAYS: i32 = 90;

/// The parts of a desk's list, in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TakenBackSection {
    /// What had been withdrawn or corrected, and everybody sees again. It also tops the desk.
    PublicAgain,
    Money,
    Public,
    /// Links to persons, for the posts that read the roll by name.
    Roll,
    /// Only counted by kind: no day, no link, and no place below the desk's own.
    Withheld,
}

impl TakenBackSection {
    pub const ALL: [Self; 5] = [Self::PublicAgain, Self::Money, Self::Public, Self::Roll, Self::Withheld];

    /// The stored number, which sorts the list.
    pub const fn rank(self) -> i64 {
        match self {
            Self::PublicAgain => -1,
            Self::Money => 0,
            Self::Public => 1,
            Self::Roll => 2,
            Self::Withheld => 3,
        }
    }

    pub fn from_rank(rank: i64) -> Option<Self> {
        Self::ALL.into_iter().find(|section| section.rank() == rank)
    }
}

/// What a lost entry may tell a desk. An entry that exports withhold has none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpenFacts {
    pub is_money: bool,
    pub amount: Option<Fen>,
}

impl OpenFacts {
    pub fn from_entry(entry: &AuditEntry) -> Option<Self> {
        if classify_entry_visibility(entry) != AuditEntryVisibility::Whole {
            return None;
        }

        let facts: Json = serde_json::from_str(&entry.facts).unwrap_or_default();
        let amount = facts.get("amount").and_then(Json::as_i64).map(Fen::new);

        Some(Self { is_money: amount.is_some() || facts.get("cashbook").is_some(), amount })
    }
}

/// A thing with entries that the backup lacks.
#[derive(Clone, Debug)]
pub struct ChangedThing {
    pub open_facts: Option<OpenFacts>,
    /// The posts that ever wrote it, and those on whose desk it waited.
    pub keepers: BTreeSet<StaffRole>,
    /// The office above the village that holds its matter as a complaint or a private case.
    pub complaint_desk: Option<StaffRole>,
    /// The office of its place.
    pub office: StaffRole,
    pub noun: EntityKind,
    pub is_public_again: bool,
}

impl ChangedThing {
    pub fn list_desks(&self) -> Vec<(StaffRole, TakenBackSection)> {
        let mut desks = self.list_desks_for_lost_steps();

        // Everybody sees it, so it is named even if its entries are withheld.
        if self.is_public_again {
            let organisation = self.keepers.get(&StaffRole::Organisation).copied();
            let posts = self.list_staff_or_office().into_iter().chain(organisation);

            desks.retain(|(_, section)| *section != TakenBackSection::Public);
            desks.extend(posts.map(|post| (post, TakenBackSection::PublicAgain)));
        }
        desks
    }

    fn list_staff(&self) -> Vec<StaffRole> {
        self.keepers.iter().copied().filter(|post| *post != StaffRole::Organisation).collect()
    }

    fn list_staff_or_office(&self) -> Vec<StaffRole> {
        let staff = self.list_staff();
        if staff.is_empty() { vec![self.office] } else { staff }
    }

    /// A withheld thing that no post ever kept is a resident's own, and stands on no list.
    fn list_desks_for_lost_steps(&self) -> Vec<(StaffRole, TakenBackSection)> {
        if let Some(facts) = self.open_facts {
            let section = if facts.is_money { TakenBackSection::Money } else { TakenBackSection::Public };
            return self.list_staff_or_office().into_iter().map(|post| (post, section)).collect();
        }

        // A helper in the village may have typed the complaint, and must not hear of its later steps.
        if let Some(desk) = self.complaint_desk {
            return vec![(desk, TakenBackSection::Withheld)];
        }

        let is_on_roll = matches!(self.noun, EntityKind::Resident | EntityKind::Membership);
        let choose_section = |post| {
            if is_on_roll && roles_permitted_for_action(Action::ReadRoll).contains(&post) {
                TakenBackSection::Roll
            } else {
                TakenBackSection::Withheld
            }
        };
        self.list_staff().into_iter().map(|post| (post, choose_section(post))).collect()
    }
}

/// The level at which a post's withheld things are counted.
pub const fn counting_level(post: StaffRole) -> PlaceLevel {
    match post {
        StaffRole::County | StaffRole::Auditor => PlaceLevel::County,
        StaffRole::Township => PlaceLevel::Township,
        _ => PlaceLevel::Village,
    }
}
