//! Compares the rows with the present roll and plans the changes.

use super::age::{Age, scrub};
use super::columns::COLUMNS;
use super::reading::{Row, read};
use super::{Extent, Listed, Roll};
use crate::id::{HouseholdId, MembershipId, PlaceId, ResidentId};
use crate::people::resident::{Resident, long_adult, old_enough, rounded};
use crate::people::table::{self, RowError};
use crate::text::plain;
use crate::time::Day;
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

/// A household of the plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum HouseholdRef {
    /// One that exists.
    Known(HouseholdId),
    /// A new one, by its index in [`Plan::households`].
    New(usize),
}

/// A household that is new.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewHousehold {
    pub place: PlaceId,
    /// How it is called.
    pub label: String,
}

/// Somebody who is new.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewPerson {
    /// The row of the table.
    pub row: usize,
    pub place: PlaceId,
    /// With which household.
    pub household: HouseholdRef,
    pub name: String,
    /// The day of coming of age.
    pub adult_from: Day,
    /// The first day on the roll; the day of the import if `None`.
    pub since: Option<Day>,
}

/// Somebody who went to another household.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Move {
    /// The row of the table.
    pub row: usize,
    pub resident: ResidentId,
    /// The membership that ends.
    pub membership: MembershipId,
    pub place: PlaceId,
    pub household: HouseholdRef,
}

/// What taking the table in would do.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Plan {
    pub households: Vec<NewHousehold>,
    pub people: Vec<NewPerson>,
    /// People who went to another household.
    pub moves: Vec<Move>,
    /// People whose day of coming of age is put right.
    pub corrections: Vec<(ResidentId, Day)>,
    /// Memberships that began earlier than the roll says, with their first day.
    pub backdated: BTreeMap<MembershipId, Day>,
    /// People who are not on it any more.
    pub ended: Vec<(ResidentId, MembershipId)>,
    /// The hamlets without any row in the table, with how many of their people are in `ended`.
    pub left_out: BTreeMap<PlaceId, usize>,
    /// Households to which nobody belongs any more, in ascending order.
    pub emptied: Vec<HouseholdId>,
    /// How many rows say what is known already.
    pub unchanged: usize,
    /// How many rows are of children, who are not taken in.
    pub children: usize,
    /// What somebody should look at before saying yes; nothing stands in the way.
    pub notes: Vec<RowError>,
}

/// The facts by which an import dates its people back.
#[derive(Clone, Debug, Default)]
pub struct Since {
    /// The first day on the roll, for rows that name none.
    pub day: Option<Day>,
    /// People who had another membership before their present one. Dating that back would count them twice.
    pub moved: BTreeSet<ResidentId>,
}

/// Reads a table and says what taking it in on `today` would do. Errors name row and column.
pub fn plan(source: &str, roll: &Roll<'_>, extent: Extent, today: Day) -> Result<Plan, Vec<RowError>> {
    plan_since(source, roll, extent, &Since::default(), today)
}

/// As [`plan`], for a roll with a past. A table can make a first day earlier, never later.
pub fn plan_since(
    source: &str,
    roll: &Roll<'_>,
    extent: Extent,
    since: &Since,
    today: Day,
) -> Result<Plan, Vec<RowError>> {
    let mut table = table::read(source, COLUMNS)?;
    scrub(&mut table, today);
    let mut notes = Vec::new();
    let rows = read(&table, roll, today, &mut notes)?;
    let mut plan = compare(rows, roll, extent, since, today);
    plan.notes.splice(..0, notes);
    Ok(plan)
}

fn compare(rows: Vec<Row>, roll: &Roll<'_>, extent: Extent, since: &Since, today: Day) -> Plan {
    let mut plan = Plan::default();
    let covered: BTreeSet<PlaceId> = rows.iter().map(|row| row.place).collect();
    // Whether the table would list this person, had nothing changed.
    let expected = |listed: &Listed| match extent {
        Extent::Whole => true,
        Extent::Hamlets => covered.contains(&listed.membership.place),
        Extent::Additions => false,
    };
    let labels: BTreeMap<(PlaceId, &str), HouseholdId> = roll
        .households
        .iter()
        .filter(|household| household.until.is_none())
        .map(|household| ((household.place, household.label.as_str()), household.id))
        .collect();
    // Who is on the roll, by household and name; and those not found in the table so far.
    let mut known: BTreeMap<(Option<HouseholdId>, &str), Vec<&Listed>> = BTreeMap::new();
    for listed in roll.people {
        known.entry((listed.membership.household, listed.resident.name.as_str())).or_default().push(listed);
    }
    let mut news: BTreeMap<(PlaceId, String), usize> = BTreeMap::new();
    let mut found: BTreeSet<MembershipId> = BTreeSet::new();
    let mut open: Vec<(Row, HouseholdRef)> = Vec::new();
    for row in rows {
        let household = match labels.get(&(row.place, row.label.as_str())) {
            Some(id) => HouseholdRef::Known(*id),
            None => {
                let index = *news.entry((row.place, row.label.clone())).or_insert_with(|| {
                    plan.households.push(NewHousehold { place: row.place, label: row.label.clone() });
                    plan.households.len() - 1
                });
                HouseholdRef::New(index)
            }
        };
        let listed = match household {
            HouseholdRef::Known(id) => known
                .get(&(Some(id), row.name.as_str()))
                .and_then(|same| same.iter().find(|listed| !found.contains(&listed.membership.id)))
                .copied(),
            HouseholdRef::New(_) => None,
        };
        match listed {
            Some(listed) => {
                found.insert(listed.membership.id);
                let earlier = row.since.or(since.day).filter(|day| *day < listed.membership.from);
                if earlier.is_some() && since.moved.contains(&listed.resident.id) {
                    plan.notes.push(RowError::new(row.row, 0, "row-note-since-moved", &row.name));
                } else if let Some(day) = earlier {
                    plan.backdated.insert(listed.membership.id, day);
                }
                match corrected(&row, &listed.resident, today, &mut plan.notes) {
                    Some(adult_from) => plan.corrections.push((listed.resident.id, adult_from)),
                    None if plan.backdated.contains_key(&listed.membership.id) => {}
                    None => plan.unchanged += 1,
                }
            }
            None => open.push((row, household)),
        }
    }
    let missing: Vec<&Listed> = roll.people.iter().filter(|listed| !found.contains(&listed.membership.id)).collect();
    let mut names: BTreeMap<String, usize> = BTreeMap::new();
    for (row, _) in &open {
        *names.entry(plain(&row.name)).or_default() += 1;
    }
    let mut namesakes: BTreeMap<String, Vec<&Listed>> = BTreeMap::new();
    for listed in &missing {
        namesakes.entry(plain(&listed.resident.name)).or_default().push(listed);
    }
    for (row, household) in open {
        let name = plain(&row.name);
        match (namesakes.get(&name).map(Vec::as_slice), names.get(&name)) {
            // The one who is missing in the old household and the one who is new in another are the same person.
            (Some([listed]), Some(1)) if expected(listed) => {
                found.insert(listed.membership.id);
                if let Some(adult_from) = corrected(&row, &listed.resident, today, &mut plan.notes) {
                    plan.corrections.push((listed.resident.id, adult_from));
                }
                if row.since.or(since.day).is_some() {
                    plan.notes.push(RowError::new(row.row, 0, "row-note-since-moved", &row.name));
                }
                plan.moves.push(Move {
                    row: row.row,
                    resident: listed.resident.id,
                    membership: listed.membership.id,
                    place: row.place,
                    household,
                });
                continue;
            }
            (None, _) => {}
            // Nobody can tell whether this is the same person; somebody should look.
            _ => plan.notes.push(RowError::new(row.row, 0, "row-note-namesake", &row.name)),
        }
        match adult_from(row.age, today) {
            Some(adult_from) if old_enough(adult_from, today).is_ok() => {
                note_year(&row, today, &mut plan.notes);
                plan.people.push(NewPerson {
                    row: row.row,
                    place: row.place,
                    household,
                    name: row.name,
                    adult_from: rounded(adult_from, today),
                    since: row.since.or(since.day),
                });
            }
            _ => plan.children += 1,
        }
    }
    for listed in missing.iter().filter(|listed| expected(listed) && !found.contains(&listed.membership.id)) {
        plan.ended.push((listed.resident.id, listed.membership.id));
        if !covered.contains(&listed.membership.place) {
            *plan.left_out.entry(listed.membership.place).or_default() += 1;
        }
    }
    drop_unused(&mut plan);
    plan.emptied = emptied(&plan, roll);
    plan
}

pub(super) fn adult_from(age: Age, today: Day) -> Option<Day> {
    match age {
        Age::From(day) | Age::Between(_, day) => Some(day),
        Age::Adult => Some(long_adult().unwrap_or(today)),
        Age::Minor => None,
    }
}

/// The day of coming of age that the row puts right, if it says another than is known.
fn corrected(row: &Row, resident: &Resident, today: Day, notes: &mut Vec<RowError>) -> Option<Day> {
    let right = match row.age {
        Age::From(day) => rounded(day, today),
        // The stored day is more exact than a span.
        Age::Between(first, last) if (first..=last).contains(&resident.adult_from) => return None,
        Age::Between(_, day) => {
            note_year(row, today, notes);
            rounded(day, today)
        }
        Age::Adult if resident.adult_on(today) => return None,
        Age::Adult => long_adult()?,
        Age::Minor => {
            if resident.adult_on(today) {
                notes.push(RowError::new(row.row, 0, "row-note-adult-on-roll", &row.name));
            }
            return None;
        }
    };
    (right != rounded(resident.adult_from, today)).then_some(right)
}

/// Asks for the exact day of a person who may come of age this year.
fn note_year(row: &Row, today: Day, notes: &mut Vec<RowError>) {
    if let Age::Between(first, last) = row.age
        && today < last
        && first.plus(-1).year() <= today.year()
    {
        notes.push(RowError::new(row.row, 0, "row-note-adult-this-year", &row.name));
    }
}

/// Takes out new households in which there is nobody, since all of them are children.
fn drop_unused(plan: &mut Plan) {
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

/// The households that lose their last person. One that was empty before is left alone: it may wait for somebody.
fn emptied(plan: &Plan, roll: &Roll<'_>) -> Vec<HouseholdId> {
    let leaving: BTreeSet<MembershipId> = plan
        .ended
        .iter()
        .map(|(_, membership)| *membership)
        .chain(plan.moves.iter().map(|moved| moved.membership))
        .collect();
    let (gone, stays): (Vec<&Listed>, Vec<&Listed>) =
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

impl Plan {
    /// Whether taking it in would change nothing.
    pub fn is_empty(&self) -> bool {
        self.households.is_empty()
            && self.people.is_empty()
            && self.moves.is_empty()
            && self.corrections.is_empty()
            && self.backdated.is_empty()
            && self.ended.is_empty()
    }

    /// A digest of everything that the plan would do. Whoever says yes sends it back: when the roll changed in between, the plan is
    /// another one and is shown again.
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
        Sha256::digest(text.as_bytes()).into()
    }
}
