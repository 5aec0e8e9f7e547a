//! The households and people of each hamlet before and after an import. A clerk knows these figures, so they check
//! the reading as a balance checks a bank's statement.

use super::{CurrentResidentRegister, ResidentRegisterImportPlan};
use crate::id::{MembershipId, PlaceId, ResidentId};
use crate::time::Day;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Figure {
    pub before: usize,
    pub after: usize,
}

impl Figure {
    fn count_known(&mut self, stays: bool) {
        self.before += 1;
        self.after += usize::from(stays);
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PlaceBalance {
    pub households: Figure,
    pub people: Figure,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RollBalance {
    pub by_place: BTreeMap<PlaceId, PlaceBalance>,
    pub total: PlaceBalance,
    /// Adults who leave the roll, or whom the table makes minors.
    pub lost_votes: usize,
}

impl RollBalance {
    fn count(&mut self, place: PlaceId, add: impl Fn(&mut PlaceBalance)) {
        add(self.by_place.entry(place).or_default());
        add(&mut self.total);
    }

    pub fn draw_up(plan: &ResidentRegisterImportPlan, roll: &CurrentResidentRegister<'_>, today: Day) -> Self {
        let mut balance = Self::default();
        for home in roll.households.iter().filter(|home| home.until.is_none()) {
            let stays = plan.emptied.binary_search(&home.id).is_err() && !plan.relocated.contains_key(&home.id);
            balance.count(home.place, |place| place.households.count_known(stays));
        }
        for arrival in plan.households.iter().map(|new| new.place).chain(plan.relocated.values().copied()) {
            balance.count(arrival, |place| place.households.after += 1);
        }

        let ended: BTreeSet<MembershipId> = plan.ended.iter().map(|(_, membership)| *membership).collect();
        let moved: BTreeSet<MembershipId> = plan.moves.iter().map(|moved| moved.membership).collect();
        let made_minor: BTreeSet<ResidentId> =
            plan.corrections.iter().filter(|(_, adult_from)| *adult_from > today).map(|(id, _)| *id).collect();
        for listed in roll.people {
            let leaves = ended.contains(&listed.membership.id);
            let stays = !leaves && !moved.contains(&listed.membership.id);
            balance.count(listed.membership.place, |place| place.people.count_known(stays));

            let has_no_vote = leaves || made_minor.contains(&listed.resident.id);
            balance.lost_votes += usize::from(has_no_vote && listed.resident.is_adult_on(today));
        }

        for arrival in plan.people.iter().map(|new| new.place).chain(plan.moves.iter().map(|moved| moved.place)) {
            balance.count(arrival, |place| place.people.after += 1);
        }
        balance
    }
}
