//! Finds the people and households of a table on the roll.
//!
//! A person is known by her name together with her household's label, or with another name of her household.
//! A name alone is a doubt, which only the clerk's answer settles.

use super::reading::PersonRow;
use civic::id::{HouseholdId, MembershipId, PlaceId};
use civic::people::household::{Household, is_bare_number};
use civic::people::roll_import::plan::{KnownName, NameAnswer, NameAnswers};
use civic::people::roll_import::{CurrentResidentRegister, RegisteredResident};
use civic::text::plain;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// A name with more bearers tells nothing, and comparing them all would grow with their square.
const BEARERS_MAX: usize = 20;
const NAMES_OF_PROOF: usize = 2;

/// What a row turned out to be.
#[derive(Clone, Copy, Debug)]
pub(super) enum Identity<'r> {
    Known(&'r RegisteredResident),
    New,
    /// It repeats a person of another row, or awaits an answer. It changes nothing.
    Held,
}

pub(super) struct TableHousehold<'r> {
    pub place: PlaceId,
    pub label: String,
    /// Indexes of the table's rows.
    pub rows: Vec<usize>,
    pub known: Option<&'r Household>,
}

pub(super) struct Matches<'r> {
    pub households: Vec<TableHousehold<'r>>,
    /// One for each row.
    pub identities: Vec<Identity<'r>>,
    pub known_names: Vec<KnownName>,
    /// Those who have a row, or may have one once it is answered.
    pub accounted_for: BTreeSet<MembershipId>,
}

struct Matcher<'r, 't> {
    rows: &'t [PersonRow],
    village: PlaceId,
    homes: BTreeMap<HouseholdId, &'r Household>,
    by_label: BTreeMap<String, Vec<&'r Household>>,
    by_name: BTreeMap<String, Vec<&'r RegisteredResident>>,
    members: BTreeMap<HouseholdId, Vec<&'r RegisteredResident>>,
    households: Vec<TableHousehold<'r>>,
    claimed: BTreeSet<HouseholdId>,
    people: Vec<Option<&'r RegisteredResident>>,
    found: BTreeSet<MembershipId>,
}

/// The fields compare in the order in which they prove that two households are one.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Claim {
    has_other_label: bool,
    shared_names: Reverse<usize>,
    has_other_spelling: bool,
    is_elsewhere: bool,
    table_household: usize,
    known: HouseholdId,
}

impl<'r, 't> Matcher<'r, 't> {
    fn new(rows: &'t [PersonRow], roll: &CurrentResidentRegister<'r>) -> Self {
        let homes: BTreeMap<_, _> =
            roll.households.iter().filter(|home| home.until.is_none()).map(|home| (home.id, home)).collect();
        let mut by_label: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for home in homes.values() {
            by_label.entry(plain(&home.label)).or_default().push(*home);
        }

        let mut by_name: BTreeMap<_, Vec<_>> = BTreeMap::new();
        let mut members: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for listed in roll.people {
            by_name.entry(plain(&listed.resident.name)).or_default().push(listed);
            if let Some(home) = listed.membership.household {
                members.entry(home).or_default().push(listed);
            }
        }

        let gather = |same: Vec<(usize, &PersonRow)>| {
            let (_, first) = same.first()?;
            let rows = same.iter().map(|(at, _)| *at).collect();
            Some(TableHousehold { place: first.place, label: first.label.clone(), rows, known: None })
        };
        let groups = table::group(rows.iter().enumerate(), |(_, row)| (row.place, row.label.clone()));

        Self {
            rows,
            village: roll.village.id,
            homes,
            by_label,
            by_name,
            members,
            households: groups.into_iter().filter_map(gather).collect(),
            claimed: BTreeSet::new(),
            people: vec![None; rows.len()],
            found: BTreeSet::new(),
        }
    }

    /// A household without a hamlet can be one of any hamlet.
    fn may_lie_in(&self, household: &TableHousehold<'_>, known: &Household) -> bool {
        household.place == known.place || household.place == self.village
    }

    /// The rows that are nobody yet, with their plain names.
    fn list_open_rows(&self, household: &TableHousehold<'_>) -> Vec<(usize, String)> {
        let is_open = |at: &&usize| matches!(self.people.get(**at), Some(None));
        household.rows.iter().filter(is_open).filter_map(|at| Some((*at, plain(&self.rows.get(*at)?.name)))).collect()
    }

    fn list_free_bearers(&self, name: &str) -> impl Iterator<Item = &'r RegisteredResident> {
        let bearers = self.by_name.get(name).into_iter().flatten().copied();
        bearers.filter(|listed| !self.found.contains(&listed.membership.id))
    }

    /// Counts, for each known household, the open names that stand in it too.
    fn count_shared_names(&self, household: &TableHousehold<'_>) -> BTreeMap<HouseholdId, usize> {
        let names: BTreeSet<String> = self.list_open_rows(household).into_iter().map(|(_, name)| name).collect();
        let is_telling = |name: &&String| self.by_name.get(*name).is_some_and(|all| all.len() <= BEARERS_MAX);

        let mut counts = BTreeMap::new();
        for name in names.iter().filter(is_telling) {
            let homes: BTreeSet<_> =
                self.list_free_bearers(name).filter_map(|listed| listed.membership.household).collect();
            homes.into_iter().for_each(|home| *counts.entry(home).or_default() += 1);
        }

        for known in self.by_label.get(&plain(&household.label)).into_iter().flatten() {
            let members = self.members.get(&known.id).into_iter().flatten();
            let is_shared = |listed: &&&RegisteredResident| {
                !self.found.contains(&listed.membership.id) && names.contains(&plain(&listed.resident.name))
            };
            counts.insert(known.id, members.filter(is_shared).count());
        }
        counts
    }

    fn weigh_claim(
        &self,
        at: usize,
        household: &TableHousehold<'_>,
        known: &Household,
        shared: usize,
    ) -> Option<Claim> {
        let has_label = plain(&known.label) == plain(&household.label);
        let smaller = household.rows.len().min(self.members.get(&known.id).map_or(0, Vec::len));
        let is_proven = if has_label { shared > 0 } else { shared >= NAMES_OF_PROOF && shared * 2 >= smaller };

        (is_proven && self.may_lie_in(household, known)).then(|| Claim {
            has_other_label: !has_label,
            shared_names: Reverse(shared),
            has_other_spelling: known.label != household.label,
            is_elsewhere: known.place != household.place,
            table_household: at,
            known: known.id,
        })
    }

    fn claim(&mut self, at: usize, known: HouseholdId) -> bool {
        let Some(household) = self.households.get_mut(at).filter(|household| household.known.is_none()) else {
            return false;
        };
        if self.claimed.insert(known) {
            household.known = self.homes.get(&known).copied();
        }
        household.known.is_some()
    }

    fn identify(&mut self, row: usize, listed: &'r RegisteredResident) {
        if let Some(slot @ None) = self.people.get_mut(row)
            && self.found.insert(listed.membership.id)
        {
            *slot = Some(listed);
        }
    }

    /// Finds a table's household's open rows among the members of `known`.
    fn identify_members(&mut self, at: usize, known: HouseholdId) {
        let open = self.households.get(at).map(|household| self.list_open_rows(household)).unwrap_or_default();
        let mut members: BTreeMap<String, Vec<&RegisteredResident>> = BTreeMap::new();
        for listed in self.members.get(&known).into_iter().flatten() {
            members.entry(plain(&listed.resident.name)).or_default().push(listed);
        }

        for (row, name) in open {
            let written = self.rows.get(row).map(|row| &row.name);
            let free =
                members.get(&name).into_iter().flatten().filter(|listed| !self.found.contains(&listed.membership.id));
            if let Some(listed) = free.min_by_key(|listed| Some(&listed.resident.name) != written) {
                self.identify(row, listed);
            }
        }
    }

    fn match_households(&mut self) {
        let mut claims = Vec::new();
        for (at, household) in self.households.iter().enumerate() {
            let weigh = |(known, shared)| self.weigh_claim(at, household, self.homes.get(&known)?, shared);
            claims.extend(self.count_shared_names(household).into_iter().filter_map(weigh));
        }

        claims.sort_unstable();
        for claim in claims {
            if self.claim(claim.table_household, claim.known) {
                self.identify_members(claim.table_household, claim.known);
            }
        }
    }

    /// Two names that leave a household together are those people.
    fn match_companions(&mut self) {
        for at in 0..self.households.len() {
            let counts = self.households.get(at).map(|household| self.count_shared_names(household));
            for (known, _) in counts.into_iter().flatten().filter(|(_, shared)| *shared >= NAMES_OF_PROOF) {
                self.identify_members(at, known);
            }
        }
    }

    fn list_known_names(&self) -> Vec<(usize, KnownName)> {
        let open: Vec<_> = self.households.iter().flat_map(|household| self.list_open_rows(household)).collect();
        let mut row_counts: BTreeMap<&str, usize> = BTreeMap::new();
        open.iter().for_each(|(_, name)| *row_counts.entry(name).or_default() += 1);

        let describe = |(at, name): &(usize, String)| {
            let row = self.rows.get(*at).filter(|row| row.is_old_enough && self.by_name.contains_key(name))?;
            let bearers: Vec<_> =
                self.list_free_bearers(name).take(BEARERS_MAX).map(|listed| listed.membership.id).collect();
            let known_name = KnownName {
                row: row.row,
                name: row.name.clone(),
                place: row.place,
                label: row.label.clone(),
                is_ambiguous: bearers.len() > 1 || (bearers.len() == 1 && row_counts.get(name.as_str()) > Some(&1)),
                bearers,
                answer: None,
            };
            Some((*at, known_name))
        };
        open.iter().filter_map(describe).collect()
    }

    /// An answer that names a person whom another row has taken counts as none.
    fn apply_answer(&mut self, at: usize, known_name: &mut KnownName, answers: &NameAnswers) {
        let answer = answers.find(known_name);
        if let Some(NameAnswer::Bearer(id)) = answer {
            let bearer = self.list_free_bearers(&plain(&known_name.name)).find(|listed| listed.membership.id == id);
            let Some(bearer) = bearer else { return };
            self.identify(at, bearer);
        }
        known_name.answer = answer;
    }

    /// Somebody can join a household that the table names by its head or address. A number may be another office's.
    fn weigh_label(&self, known: &Household) -> usize {
        let mut members = self.members.get(&known.id).into_iter().flatten();
        let is_inhabited = members.any(|listed| !self.found.contains(&listed.membership.id));
        if is_inhabited && !is_bare_number(&known.label) { usize::MAX } else { 0 }
    }

    /// A family that shares only a label with a household would get that household's shares, or lose its own vote.
    fn may_join_by_label(
        &self,
        household: &TableHousehold<'_>,
        known: &Household,
        leaves: &dyn Fn(&RegisteredResident) -> bool,
    ) -> bool {
        let mut rows = household.rows.iter().filter_map(|at| self.rows.get(*at));
        let has_other_head = rows.any(|row| row.is_head && plain(&row.name) != plain(&known.label));
        let is_number_reused = is_bare_number(&known.label) && self.is_vacated(known, leaves);

        !self.members.contains_key(&known.id) || !(has_other_head || is_number_reused)
    }

    /// A household follows its people into another hamlet only if none of them stays behind.
    fn is_vacated(&self, known: &Household, leaves: &dyn Fn(&RegisteredResident) -> bool) -> bool {
        let mut members = self.members.get(&known.id).into_iter().flatten();
        members.all(|listed| self.found.contains(&listed.membership.id) || leaves(listed))
    }

    /// A household that is left is the one from which most people came with it, or else the one with its label.
    fn match_remaining_households(&mut self, leaves: &dyn Fn(&RegisteredResident) -> bool) {
        let mut claims = Vec::new();
        for (at, household) in self.households.iter().enumerate().filter(|(_, household)| household.known.is_none()) {
            let people = household.rows.iter().filter_map(|row| self.people.get(*row)?.as_ref());
            for same in table::group(people.filter_map(|listed| listed.membership.household), |home| *home) {
                let known = same.first().and_then(|home| self.homes.get(home));
                let has_most = |known: &&&Household| same.len() * 2 > self.members.get(&known.id).map_or(0, Vec::len);
                let may_follow =
                    |known: &&&Household| self.may_lie_in(household, known) || self.is_vacated(known, leaves);
                let known = known.filter(has_most).filter(may_follow);
                claims.extend(known.map(|known| (Reverse(same.len()), at, known.id)));
            }

            let labelled = self.by_label.get(&plain(&household.label)).into_iter().flatten();
            let labelled = labelled.filter(|known| known.place == household.place && known.label == household.label);
            let labelled = labelled.filter(|known| self.may_join_by_label(household, known, leaves));
            claims.extend(labelled.map(|known| (Reverse(self.weigh_label(known)), at, known.id)));
        }

        claims.sort_unstable();
        for (_, at, known) in claims {
            self.claim(at, known);
        }
    }
}

/// `is_expected` says of a person whether she leaves the roll if the table lacks her.
pub(super) fn match_with_roll<'r>(
    rows: &[PersonRow],
    roll: &CurrentResidentRegister<'r>,
    answers: &NameAnswers,
    is_expected: &dyn Fn(&RegisteredResident) -> bool,
) -> Matches<'r> {
    let mut matcher = Matcher::new(rows, roll);
    matcher.match_households();
    matcher.match_companions();

    let mut known_names = matcher.list_known_names();
    for (at, known_name) in &mut known_names {
        matcher.apply_answer(*at, known_name, answers);
    }

    let unanswered = known_names.iter().filter(|(_, known_name)| known_name.answer.is_none());
    let in_doubt: BTreeSet<MembershipId> = unanswered.flat_map(|(_, known_name)| known_name.bearers.clone()).collect();
    matcher.match_remaining_households(&|listed| is_expected(listed) && !in_doubt.contains(&listed.membership.id));

    let is_held = |known_name: &KnownName| matches!(known_name.answer, None | Some(NameAnswer::Repeated));
    let held: BTreeSet<usize> = known_names.iter().filter(|(_, name)| is_held(name)).map(|(at, _)| *at).collect();
    let identify = |(at, listed): (usize, &Option<&'r RegisteredResident>)| match listed {
        Some(listed) => Identity::Known(listed),
        None if held.contains(&at) => Identity::Held,
        None => Identity::New,
    };

    let mut known_names: Vec<KnownName> = known_names.into_iter().map(|(_, known_name)| known_name).collect();
    known_names.sort_by_key(|known_name| known_name.row);
    let mut accounted_for = matcher.found;
    accounted_for.extend(in_doubt);

    let identities = matcher.people.iter().enumerate().map(identify).collect();
    Matches { households: matcher.households, identities, known_names, accounted_for }
}
