//! Compares the imported rows with the current household register and plans the changes.

use super::age::{AgeInfo, scrub_to_adulthood};
use super::columns::RESIDENT_REGISTER_COLUMNS;
use super::labels::assign_labels;
use super::matching::{Identity, TableHousehold, match_with_roll};
use super::reading::{PersonRow, parse_person_rows};
use civic::id::{HouseholdId, MembershipId, PlaceId};
use civic::people::resident::{Resident, coarsen_adulthood_date, placeholder_adulthood_date};
use civic::people::roll_import::plan::{
    BackdateOptions, HouseholdMove, HouseholdRef, NameAnswers, NewHousehold, NewPerson, ResidentRegisterImportPlan,
};
use civic::people::roll_import::{CurrentResidentRegister, ImportScope, RegisteredResident};
use civic::people::table::{self, RowError};
use civic::time::Day;
use std::collections::{BTreeMap, BTreeSet};

/// What the clerk says about her table.
#[derive(Clone, Debug)]
pub struct ImportChoices {
    pub extent: ImportScope,
    /// A table can make a start date earlier, never later.
    pub since: BackdateOptions,
    pub answers: NameAnswers,
}

/// Like `plan_chosen_import`, with no answers and no earlier start.
pub fn plan_import(
    source: &str,
    roll: &CurrentResidentRegister<'_>,
    extent: ImportScope,
    today: Day,
) -> Result<ResidentRegisterImportPlan, Vec<RowError>> {
    let choices = ImportChoices { extent, since: BackdateOptions::default(), answers: NameAnswers::default() };
    plan_chosen_import(source, roll, &choices, today)
}

/// Parses a table and plans its import on `today`. Errors give row and column.
pub fn plan_chosen_import(
    source: &str,
    roll: &CurrentResidentRegister<'_>,
    choices: &ImportChoices,
    today: Day,
) -> Result<ResidentRegisterImportPlan, Vec<RowError>> {
    let mut table = table::parse_table(source, RESIDENT_REGISTER_COLUMNS)?;
    scrub_to_adulthood(&mut table, today);

    let mut plan = ResidentRegisterImportPlan::default();
    let rows = parse_person_rows(&table, roll, today, &mut plan.notes)?;

    let named: BTreeSet<PlaceId> = rows.iter().map(|row| row.place).collect();
    let is_expected = |listed: &RegisteredResident| match choices.extent {
        ImportScope::Whole => true,
        ImportScope::Hamlets => named.contains(&listed.membership.place),
        ImportScope::Additions => false,
    };
    let matches = match_with_roll(&rows, roll, &choices.answers, &is_expected);

    let mut planner = Planner { plan, since: &choices.since, has_noted_second_party: false, today };
    let mut homes = BTreeMap::new();
    for household in &matches.households {
        let home = planner.find_or_add_home(household, &matches.identities, roll.village.id);
        homes.extend(household.rows.iter().map(|at| (*at, home)));
    }
    for ((row, identity), home) in rows.iter().zip(&matches.identities).zip(homes.values()) {
        planner.add_row(row, *identity, *home);
    }

    let mut plan = planner.plan;
    let missing = roll.people.iter().filter(|listed| !matches.accounted_for.contains(&listed.membership.id));
    let met: BTreeSet<PlaceId> = homes.values().map(|home| home.place).collect();
    for listed in missing.filter(|listed| is_expected(listed)) {
        plan.ended.push((listed.resident.id, listed.membership.id));
        if !met.contains(&listed.membership.place) {
            *plan.left_out.entry(listed.membership.place).or_default() += 1;
        }
    }

    drop_empty_households(&mut plan);
    plan.emptied = find_emptied_households(&plan, roll);
    let wishes = matches.households.into_iter().filter_map(|household| Some((household.known?, household.label)));
    assign_labels(&mut plan, roll, wishes.collect());
    plan.known_names = matches.known_names;
    Ok(plan)
}

/// Where the people of a table's household will live.
#[derive(Clone, Copy)]
struct Home {
    place: PlaceId,
    household: HouseholdRef,
    is_relocated: bool,
}

impl Home {
    fn already_holds(self, listed: &RegisteredResident) -> bool {
        !self.is_relocated && listed.membership.household.map(HouseholdRef::Known) == Some(self.household)
    }
}

struct Planner<'c> {
    plan: ResidentRegisterImportPlan,
    since: &'c BackdateOptions,
    has_noted_second_party: bool,
    today: Day,
}

impl Planner<'_> {
    fn find_or_add_home(
        &mut self,
        household: &TableHousehold<'_>,
        identities: &[Identity<'_>],
        village: PlaceId,
    ) -> Home {
        if let Some(known) = household.known {
            let place = if household.place == village { known.place } else { household.place };
            let is_relocated = place != known.place;
            if is_relocated {
                self.plan.relocated.insert(known.id, place);
            }
            return Home { place, household: HouseholdRef::Known(known.id), is_relocated };
        }

        // A table that names no hamlet takes nobody out of hers.
        let former_place = household.rows.iter().find_map(|at| match identities.get(*at)? {
            Identity::Known(listed) => Some(listed.membership.place),
            Identity::New | Identity::Held => None,
        });
        let place = former_place.filter(|_| household.place == village).unwrap_or(household.place);

        self.plan.households.push(NewHousehold { place, label: household.label.clone() });
        Home { place, household: HouseholdRef::New(self.plan.households.len() - 1), is_relocated: false }
    }

    fn add_row(&mut self, row: &PersonRow, identity: Identity<'_>, home: Home) {
        match identity {
            Identity::Known(listed) if home.already_holds(listed) => self.keep(row, listed),
            Identity::Known(listed) => self.move_to(row, listed, home),
            Identity::New => self.add_person(row, home),
            Identity::Held => {}
        }
    }

    fn correct_age(&mut self, row: &PersonRow, resident: &Resident) -> bool {
        let corrected = find_age_correction(row, resident, self.today, &mut self.plan.notes);
        self.plan.corrections.extend(corrected.map(|adult_from| (resident.id, adult_from)));
        corrected.is_some()
    }

    fn choose_day_before(&mut self, row: &PersonRow, present_start: Day) -> Option<Day> {
        let earlier = row.since.or(self.since.day).filter(|day| *day < present_start)?;
        if !self.since.needs_second_party {
            return Some(earlier);
        }

        if !self.has_noted_second_party {
            self.has_noted_second_party = true;
            self.plan.notes.push(RowError::new(row.row, 0, "row-note-since-needs-second-party", &row.name));
        }
        None
    }

    fn keep(&mut self, row: &PersonRow, listed: &RegisteredResident) {
        let earlier = self.choose_day_before(row, listed.membership.from);
        if earlier.is_some() && self.since.moved.contains(&listed.resident.id) {
            self.plan.notes.push(RowError::new(row.row, 0, "row-note-since-moved", &row.name));
        } else if let Some(day) = earlier {
            self.plan.backdated.insert(listed.membership.id, day);
        }

        if !self.correct_age(row, &listed.resident) && !self.plan.backdated.contains_key(&listed.membership.id) {
            self.plan.unchanged += 1;
        }
    }

    fn move_to(&mut self, row: &PersonRow, listed: &RegisteredResident, home: Home) {
        self.correct_age(row, &listed.resident);
        if row.since.or(self.since.day).is_some() {
            self.plan.notes.push(RowError::new(row.row, 0, "row-note-since-moved", &row.name));
        }

        self.plan.moves.push(HouseholdMove {
            row: row.row,
            resident: listed.resident.id,
            membership: listed.membership.id,
            place: home.place,
            household: home.household,
        });
    }

    fn add_person(&mut self, row: &PersonRow, home: Home) {
        let Some(adult_from) = derive_adulthood_date(row.age, self.today).filter(|_| row.is_old_enough) else {
            self.plan.children += 1;
            return;
        };

        warn_if_coming_of_age_this_year(row, self.today, &mut self.plan.notes);
        let since = self.choose_day_before(row, self.today);
        self.plan.people.push(NewPerson {
            row: row.row,
            place: home.place,
            household: home.household,
            name: row.name.clone(),
            adult_from: coarsen_adulthood_date(adult_from, self.today),
            since,
        });
    }
}

pub(super) fn derive_adulthood_date(age: AgeInfo, today: Day) -> Option<Day> {
    match age {
        AgeInfo::From(day) | AgeInfo::Between(_, day) => Some(day),
        AgeInfo::Adult => Some(placeholder_adulthood_date().unwrap_or(today)),
        AgeInfo::Minor => None,
    }
}

/// Returns the row's day of coming of age if it differs from the stored one.
fn find_age_correction(row: &PersonRow, resident: &Resident, today: Day, notes: &mut Vec<RowError>) -> Option<Day> {
    let right = match row.age {
        AgeInfo::From(day) => coarsen_adulthood_date(day, today),
        // The stored day lies within the row's range of possible days and is more exact, so keep it.
        AgeInfo::Between(first, last) if (first..=last).contains(&resident.adult_from) => return None,
        AgeInfo::Between(_, day) => {
            warn_if_coming_of_age_this_year(row, today, notes);
            coarsen_adulthood_date(day, today)
        }
        AgeInfo::Adult if resident.is_adult_on(today) => return None,
        AgeInfo::Adult => placeholder_adulthood_date()?,
        AgeInfo::Minor => {
            if resident.is_adult_on(today) {
                notes.push(RowError::new(row.row, 0, "row-note-adult-on-roll", &row.name));
            }
            return None;
        }
    };
    (right != coarsen_adulthood_date(resident.adult_from, today)).then_some(right)
}

/// Adds a warning that asks for the exact birthday of a person who may come of age this year.
fn warn_if_coming_of_age_this_year(row: &PersonRow, today: Day, notes: &mut Vec<RowError>) {
    if let AgeInfo::Between(first, last) = row.age
        && today < last
        && first.plus_days(-1).year() <= today.year()
    {
        notes.push(RowError::new(row.row, 0, "row-note-adult-this-year", &row.name));
    }
}

/// Removes new households that are empty because all their members are children.
fn drop_empty_households(plan: &mut ResidentRegisterImportPlan) {
    let used: BTreeSet<usize> = plan
        .people
        .iter()
        .map(|person| person.household)
        .chain(plan.moves.iter().map(|moved| moved.household))
        .filter_map(|household| match household {
            HouseholdRef::New(index) => Some(index),
            HouseholdRef::Known(_) => None,
        })
        .collect();
    let places: BTreeMap<usize, usize> = used.iter().enumerate().map(|(new, old)| (*old, new)).collect();
    let mut index = 0;
    plan.households.retain(|_| {
        index += 1;
        used.contains(&(index - 1))
    });
    let again = |household: &mut HouseholdRef| {
        if let HouseholdRef::New(index) = household
            && let Some(new) = places.get(index)
        {
            *index = *new;
        }
    };
    plan.people.iter_mut().for_each(|person| again(&mut person.household));
    plan.moves.iter_mut().for_each(|moved| again(&mut moved.household));
}

/// Finds the households that lose their last member. Those that were already empty stay, since they may be awaiting
/// members.
fn find_emptied_households(plan: &ResidentRegisterImportPlan, roll: &CurrentResidentRegister<'_>) -> Vec<HouseholdId> {
    let leaving: BTreeSet<MembershipId> = plan
        .ended
        .iter()
        .map(|(_, membership)| *membership)
        .chain(plan.moves.iter().map(|moved| moved.membership))
        .collect();
    let (gone, stays): (Vec<&RegisteredResident>, Vec<&RegisteredResident>) =
        roll.people.iter().partition(|listed| leaving.contains(&listed.membership.id));
    let kept: BTreeSet<HouseholdId> = stays
        .iter()
        .filter_map(|listed| listed.membership.household)
        .chain(
            plan.people.iter().map(|person| person.household).chain(plan.moves.iter().map(|m| m.household)).filter_map(
                |household| match household {
                    HouseholdRef::Known(id) => Some(id),
                    HouseholdRef::New(_) => None,
                },
            ),
        )
        .collect();
    let lost: BTreeSet<HouseholdId> = gone.iter().filter_map(|listed| listed.membership.household).collect();
    lost.difference(&kept).copied().collect()
}
