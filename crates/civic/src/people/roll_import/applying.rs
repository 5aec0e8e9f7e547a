//! Turns an accepted plan into rows to store and entries for the record.

use super::{Extent, HouseholdRef, Plan, Roll, kind};
use crate::hex::hex;
use crate::id::{Chance, HouseholdId, MatterId, MembershipId, PlaceId, ResidentId, RollImportId};
use crate::people::household::Household;
use crate::people::membership::{Basis, Membership};
use crate::people::resident::Resident;
use crate::persons::{Holding, Mention, Persons, Until};
use crate::record::{Entry, Noun, Recorded, Sheet};
use crate::time::{Day, Timestamp};
use crate::token::Token;
use crate::wait::never_waits;
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// A roll that was taken in: one entry in the record, with how many and a digest instead of who.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RollImport {
    pub id: RollImportId,
    /// The village or community.
    pub place: PlaceId,
    /// The day from which it counts.
    pub day: Day,
    /// Whole or additions.
    pub extent: Extent,
    /// How many households came.
    pub households: u32,
    /// How many people came.
    pub people: u32,
    pub moved: u32,
    /// How many days of coming of age were put right.
    pub corrected: u32,
    /// How many left.
    pub ended: u32,
    /// [`Plan::digest`] in lower-case hexadecimal.
    pub digest: String,
    /// [`rows_digest`] of the rows that came with it.
    pub rows_digest: String,
}

impl Persons for RollImport {
    fn persons() -> Vec<Mention> {
        vec![
            Mention::new(Holding::Record, "roll_import_row.noun_id", Until::Files, "to prove what an import wrote")
                .described(),
        ]
    }
}

/// A row that came with an import and has no entry of its own: what the record knows of it is its digest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportRow {
    pub noun: Noun,
    /// Which row.
    pub noun_id: Uuid,
    /// The salt; erased with the person's data.
    pub salt: [u8; 16],
    /// [`row_digest`].
    pub digest: [u8; 32],
}

/// The digest by which a row stands with the import that brought it: SHA-256 of tag, salt, noun, id and its facts as canonical JSON,
/// in which texts are salted alike.
pub fn row_digest<R: Recorded>(row: &R, salt: &[u8; 16]) -> [u8; 32] {
    let facts = Entry::facts_again(row, &|_| Some(*salt)).canonical();
    let mut hasher = Sha256::new();
    hasher.update(b"wugong.roll-row.1\0");
    hasher.update(salt);
    hasher.update(R::NOUN.as_str().as_bytes());
    hasher.update(row.noun_id().as_bytes());
    hasher.update(facts.as_bytes());
    hasher.finalize().into()
}

/// The digest of all rows of an import, whatever their order: SHA-256 in lower-case hexadecimal.
pub fn rows_digest(rows: &[(Noun, Uuid, [u8; 32])]) -> String {
    let mut rows = rows.to_vec();
    rows.sort_unstable_by_key(|(noun, id, _)| (noun.as_str(), *id));
    let mut hasher = Sha256::new();
    hasher.update(b"wugong.roll-rows.1\0");
    for (noun, id, digest) in rows {
        hasher.update(noun.as_str().as_bytes());
        hasher.update(id.as_bytes());
        hasher.update(digest);
    }
    hex(&hasher.finalize())
}

/// The rows that taking a plan in writes. Existing rows keep the version that was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Changes {
    /// The import itself.
    pub import: RollImport,
    pub households_new: Vec<Household>,
    /// Households that end.
    pub households_ended: Vec<Household>,
    pub residents_new: Vec<Resident>,
    /// Residents put right.
    pub residents_changed: Vec<Resident>,
    /// Memberships that end.
    pub memberships_ended: Vec<Membership>,
    pub memberships_new: Vec<Membership>,
    pub memberships_backdated: Vec<Membership>,
    pub households_backdated: Vec<Household>,
    /// The new rows again, by their digests.
    pub rows: Vec<ImportRow>,
}

/// Turns a plan into rows. New people count from their own first day, or from `today`.
/// Memberships end with the day before `today`, so that nobody counts twice on a day.
pub fn carry_out(
    plan: &Plan,
    roll: &Roll<'_>,
    extent: Extent,
    today: Day,
    now: Timestamp,
    chance: &mut dyn Chance,
) -> Changes {
    let many = |n: usize| u32::try_from(n).unwrap_or(u32::MAX);
    let import = RollImport {
        id: RollImportId::fresh(now, chance),
        place: roll.village.id,
        day: today,
        extent,
        households: many(plan.households.len()),
        people: many(plan.people.len()),
        moved: many(plan.moves.len()),
        corrected: many(plan.corrections.len()),
        ended: many(plan.ended.len()),
        digest: hex(&plan.digest()),
        rows_digest: String::new(),
    };
    let memberships_backdated: Vec<Membership> = roll
        .people
        .iter()
        .filter_map(|listed| {
            Some(Membership { from: *plan.backdated.get(&listed.membership.id)?, ..listed.membership.clone() })
        })
        .collect();
    // A household is at least as old as its first member.
    let mut first_days: BTreeMap<HouseholdRef, Day> = BTreeMap::new();
    let known = memberships_backdated.iter().filter_map(|one| Some((HouseholdRef::Known(one.household?), one.from)));
    for (household, day) in plan.people.iter().filter_map(|new| Some((new.household, new.since?))).chain(known) {
        first_days.entry(household).and_modify(|first| *first = day.min(*first)).or_insert(day);
    }
    let households_backdated = roll
        .households
        .iter()
        .filter_map(|one| one.backdated(*first_days.get(&HouseholdRef::Known(one.id))?))
        .collect();
    let households_new: Vec<Household> = plan
        .households
        .iter()
        .enumerate()
        .map(|(index, new)| Household {
            id: HouseholdId::fresh(now, chance),
            place: new.place,
            label: new.label.clone(),
            from: first_days.get(&HouseholdRef::New(index)).copied().unwrap_or(today),
            until: None,
            version: 1,
        })
        .collect();
    let household_id = |household: HouseholdRef| match household {
        HouseholdRef::Known(id) => Some(id),
        HouseholdRef::New(index) => households_new.get(index).map(|household| household.id),
    };
    // Whoever began today and ends today counted on no day.
    let yesterday = |from: Day| Some(today.plus(-1).max(from));
    let ending: BTreeSet<MembershipId> = plan
        .ended
        .iter()
        .map(|(_, membership)| *membership)
        .chain(plan.moves.iter().map(|moved| moved.membership))
        .collect();
    let memberships_ended = roll
        .people
        .iter()
        .filter(|listed| ending.contains(&listed.membership.id))
        .map(|listed| Membership { until: yesterday(listed.membership.from), ..listed.membership.clone() })
        .collect();
    let mut residents_new = Vec::new();
    let mut memberships_new = Vec::new();
    let mut begin = |resident, place, household, from, chance: &mut dyn Chance| {
        memberships_new.push(Membership {
            id: MembershipId::fresh(now, chance),
            resident,
            kind: kind(roll.village),
            place,
            household: household_id(household),
            area_cm2: None,
            from,
            until: None,
            basis: Basis::Register,
            represents: Vec::new(),
            version: 1,
        });
    };
    for new in &plan.people {
        let id = ResidentId::fresh(now, chance);
        residents_new.push(Resident { id, name: new.name.clone(), adult_from: new.adult_from, version: 1 });
        begin(id, new.place, new.household, new.since.unwrap_or(today), chance);
    }
    for moved in &plan.moves {
        begin(moved.resident, moved.place, moved.household, today, chance);
    }
    let right: BTreeMap<ResidentId, Day> = plan.corrections.iter().copied().collect();
    let residents_changed = roll
        .people
        .iter()
        .filter_map(|listed| {
            right.get(&listed.resident.id).map(|day| Resident { adult_from: *day, ..listed.resident.clone() })
        })
        .collect();
    let households_ended = roll
        .households
        .iter()
        .filter(|household| plan.emptied.binary_search(&household.id).is_ok())
        .map(|household| Household { until: yesterday(household.from), ..household.clone() })
        .collect();
    let mut rows = Vec::new();
    for new in &households_new {
        rows.push(import_row(new, chance));
    }
    for new in &residents_new {
        rows.push(import_row(new, chance));
    }
    for new in &memberships_new {
        rows.push(import_row(new, chance));
    }
    let digests: Vec<_> = rows.iter().map(|row| (row.noun, row.noun_id, row.digest)).collect();
    Changes {
        import: RollImport { rows_digest: rows_digest(&digests), ..import },
        households_new,
        households_ended,
        residents_new,
        residents_changed,
        memberships_ended,
        memberships_new,
        memberships_backdated,
        households_backdated,
        rows,
    }
}

fn import_row<R: Recorded>(row: &R, chance: &mut dyn Chance) -> ImportRow {
    let salt = chance.salt();
    ImportRow { noun: R::NOUN, noun_id: row.noun_id(), salt, digest: row_digest(row, &salt) }
}

never_waits!(RollImport);

impl Recorded for RollImport {
    const NOUN: Noun = Noun::RollImport;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut Sheet<'_>) {
        sheet.id("place", self.place);
        sheet.day("day", self.day);
        sheet.word("extent", self.extent.as_str());
        sheet.int("households", self.households);
        sheet.int("people", self.people);
        sheet.int("moved", self.moved);
        sheet.int("corrected", self.corrected);
        sheet.int("ended", self.ended);
        // Salted: the roll of a small village could be guessed from its bare digest.
        sheet.text("digest", &self.digest);
        // Bare: each row's own salt hides what it says.
        sheet.word("rows_digest", &self.rows_digest);
    }
}
