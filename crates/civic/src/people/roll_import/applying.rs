//! Turns a confirmed import of the household register into database rows and audit log entries.

use super::{
    CurrentResidentRegister, HouseholdRef, ImportScope, ResidentRegisterImportPlan, membership_kind_for_village,
};
use crate::hex::encode_hex;
use crate::id::{Entropy, HouseholdId, MatterId, MembershipId, PlaceId, ResidentId, RollImportId};
use crate::people::household::Household;
use crate::people::membership::{Membership, MembershipBasis};
use crate::people::resident::Resident;
use crate::persons::{HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditEntry, AuditFieldWriter, Auditable, EntityKind};
use crate::time::{Day, Timestamp};
use crate::token::StrEnum;
use crate::wait::never_waits;
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// A completed import of the household register. It gets one audit log entry, with counts and a digest instead of
/// names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResidentRegisterImport {
    pub id: RollImportId,
    pub place: PlaceId,
    /// The day on which the import takes effect.
    pub day: Day,
    pub extent: ImportScope,
    /// Number of new households.
    pub households: u32,
    /// Number of new people.
    pub people: u32,
    pub moved: u32,
    /// Number of corrected days of coming of age.
    pub corrected: u32,
    /// Number of people removed from the household register.
    pub ended: u32,
    /// The hash of the planned changes ([`Plan::digest`]), in lower-case hexadecimal.
    pub digest: String,
    /// The combined digest (`digest_all_rows`) of the imported rows.
    pub rows_digest: String,
}

impl HasPersonalData for ResidentRegisterImport {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Record,
                "roll_import_row.noun_id",
                RetentionPeriod::Files,
                "to prove what an import wrote",
            )
            .shown_as_description_only(),
        ]
    }
}

/// A database row created by an import. It has no audit log entry of its own: its digest is part of the import's entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportedRowDigest {
    pub noun: EntityKind,
    /// Id of the imported entity.
    pub noun_id: Uuid,
    /// The random salt of `digest`; erased with the person's data.
    pub salt: [u8; 16],
    /// The salted SHA-256 of the row's content, computed by `digest_row`.
    pub digest: [u8; 32],
}

/// Computes the digest that ties a row to its import: SHA-256 of a fixed tag, the salt, and the row's entity type, id
/// and audit log fields. The fields are canonical JSON, with texts hashed with the same salt.
pub fn digest_row<R: Auditable>(row: &R, salt: &[u8; 16]) -> [u8; 32] {
    let facts = AuditEntry::recompute_audit_fields(row, &|_| Some(*salt)).canonical_json();
    let mut hasher = Sha256::new();
    hasher.update(b"wugong.roll-row.1\0");
    hasher.update(salt);
    hasher.update(R::NOUN.as_str().as_bytes());
    hasher.update(row.noun_id().as_bytes());
    hasher.update(facts.as_bytes());
    hasher.finalize().into()
}

/// The digest of all rows of an import, whatever their order: SHA-256 in lower-case hexadecimal.
pub fn digest_all_rows(rows: &[(EntityKind, Uuid, [u8; 32])]) -> String {
    let mut rows = rows.to_vec();
    rows.sort_unstable_by_key(|(noun, id, _)| (noun.as_str(), *id));
    let mut hasher = Sha256::new();
    hasher.update(b"wugong.roll-rows.1\0");
    for (noun, id, digest) in rows {
        hasher.update(noun.as_str().as_bytes());
        hasher.update(id.as_bytes());
        hasher.update(digest);
    }
    encode_hex(&hasher.finalize())
}

/// The database rows to write when an import plan is applied. Existing rows keep the version number that was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResidentRegisterChanges {
    pub import: ResidentRegisterImport,
    pub households_new: Vec<Household>,
    pub households_ended: Vec<Household>,
    pub residents_new: Vec<Resident>,
    /// Residents with a corrected day of coming of age.
    pub residents_changed: Vec<Resident>,
    pub memberships_ended: Vec<Membership>,
    pub memberships_new: Vec<Membership>,
    /// Those with an earlier first day, or moved on their first day.
    pub memberships_corrected: Vec<Membership>,
    /// With a new label, a new hamlet or an earlier start, in the order of writing.
    pub households_changed: Vec<Household>,
    /// Digests of all new rows.
    pub rows: Vec<ImportedRowDigest>,
}

/// Turns an import plan into database rows. A new person's membership starts on the day given in the table, or else
/// `today`. Ended memberships end on the day before `today`, so that nobody counts twice on one day.
pub fn build_changes_from_import_plan(
    plan: &ResidentRegisterImportPlan,
    roll: &CurrentResidentRegister<'_>,
    extent: ImportScope,
    today: Day,
    now: Timestamp,
    chance: &mut dyn Entropy,
) -> ResidentRegisterChanges {
    let many = |n: usize| u32::try_from(n).unwrap_or(u32::MAX);
    let import = ResidentRegisterImport {
        id: RollImportId::generate(now, chance),
        place: roll.village.id,
        day: today,
        extent,
        households: many(plan.households.len()),
        people: many(plan.people.len()),
        moved: many(plan.moves.len()),
        corrected: many(plan.corrections.len()),
        ended: many(plan.ended.len()),
        digest: encode_hex(&plan.digest()),
        rows_digest: String::new(),
    };
    let mut memberships_corrected: Vec<Membership> = roll
        .people
        .iter()
        .filter_map(|listed| {
            Some(Membership { from: *plan.backdated.get(&listed.membership.id)?, ..listed.membership.clone() })
        })
        .collect();
    // A household must start no later than the first day of its earliest member.
    let mut first_days: BTreeMap<HouseholdRef, Day> = BTreeMap::new();
    let known = memberships_corrected.iter().filter_map(|one| Some((HouseholdRef::Known(one.household?), one.from)));
    for (household, day) in plan.people.iter().filter_map(|new| Some((new.household, new.since?))).chain(known) {
        first_days.entry(household).and_modify(|first| *first = day.min(*first)).or_insert(day);
    }
    let households_new: Vec<Household> = plan
        .households
        .iter()
        .enumerate()
        .map(|(index, new)| Household {
            id: HouseholdId::generate(now, chance),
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

    // A membership cannot end before its first day. One that began today changes its household, or she would be in both.
    let entered_today: BTreeMap<MembershipId, &Membership> = roll
        .people
        .iter()
        .map(|listed| (listed.membership.id, &listed.membership))
        .filter(|(id, membership)| membership.from >= today && !plan.backdated.contains_key(id))
        .collect();
    let (corrections, moves): (Vec<_>, Vec<_>) =
        plan.moves.iter().partition(|moved| entered_today.contains_key(&moved.membership));
    memberships_corrected.extend(corrections.into_iter().filter_map(|moved| {
        let entry = (*entered_today.get(&moved.membership)?).clone();
        Some(Membership { place: moved.place, household: household_id(moved.household), ..entry })
    }));

    let yesterday = |from: Day| Some(today.plus_days(-1).max(from));
    let ending: BTreeSet<MembershipId> = plan
        .ended
        .iter()
        .map(|(_, membership)| *membership)
        .chain(moves.iter().map(|moved| moved.membership))
        .collect();
    let memberships_ended = roll
        .people
        .iter()
        .filter(|listed| ending.contains(&listed.membership.id))
        .map(|listed| Membership { until: yesterday(listed.membership.from), ..listed.membership.clone() })
        .collect();
    let mut residents_new = Vec::new();
    let mut memberships_new = Vec::new();
    let mut begin = |resident, place, household, from, chance: &mut dyn Entropy| {
        memberships_new.push(Membership {
            id: MembershipId::generate(now, chance),
            resident,
            kind: membership_kind_for_village(roll.village),
            place,
            household: household_id(household),
            area_cm2: None,
            from,
            until: None,
            basis: MembershipBasis::Register,
            represents: Vec::new(),
            version: 1,
        });
    };
    for new in &plan.people {
        let id = ResidentId::generate(now, chance);
        residents_new.push(Resident { id, name: new.name.clone(), adult_from: new.adult_from, version: 1 });
        begin(id, new.place, new.household, new.since.unwrap_or(today), chance);
    }
    for moved in moves {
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
        rows.push(build_imported_row_digest(new, chance));
    }
    for new in &residents_new {
        rows.push(build_imported_row_digest(new, chance));
    }
    for new in &memberships_new {
        rows.push(build_imported_row_digest(new, chance));
    }
    let digests: Vec<_> = rows.iter().map(|row| (row.noun, row.noun_id, row.digest)).collect();
    ResidentRegisterChanges {
        import: ResidentRegisterImport { rows_digest: digest_all_rows(&digests), ..import },
        households_new,
        households_ended,
        residents_new,
        residents_changed,
        memberships_ended,
        memberships_new,
        memberships_corrected,
        households_changed: list_changed_households(plan, roll, &first_days),
        rows,
    }
}

fn list_changed_households(
    plan: &ResidentRegisterImportPlan,
    roll: &CurrentResidentRegister<'_>,
    first_days: &BTreeMap<HouseholdRef, Day>,
) -> Vec<Household> {
    let backdate = |home: &Household| home.backdate_start(*first_days.get(&HouseholdRef::Known(home.id))?);
    let mut others: BTreeMap<HouseholdId, &Household> = roll.households.iter().map(|home| (home.id, home)).collect();

    let mut changed = Vec::new();
    for (id, label) in &plan.relabelled {
        let Some(home) = others.remove(id) else { continue };
        let place = *plan.relocated.get(id).unwrap_or(&home.place);
        changed.push(Household { place, label: label.clone(), ..backdate(home).unwrap_or_else(|| home.clone()) });
    }

    changed.extend(others.into_values().filter_map(backdate));
    changed
}

fn build_imported_row_digest<R: Auditable>(row: &R, chance: &mut dyn Entropy) -> ImportedRowDigest {
    let salt = chance.salt();
    ImportedRowDigest { noun: R::NOUN, noun_id: row.noun_id(), salt, digest: digest_row(row, &salt) }
}

never_waits!(ResidentRegisterImport);

impl Auditable for ResidentRegisterImport {
    const NOUN: EntityKind = EntityKind::RollImport;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_day("day", self.day);
        sheet.write_unsalted_str("extent", self.extent.as_str());
        sheet.write_int("households", self.households);
        sheet.write_int("people", self.people);
        sheet.write_int("moved", self.moved);
        sheet.write_int("corrected", self.corrected);
        sheet.write_int("ended", self.ended);
        // Store this digest salted, because the register of a small village could be guessed from an unsalted one.
        sheet.write_text_digest("digest", &self.digest);
        // This digest needs no salt: each row's own salt already hides its content.
        sheet.write_unsalted_str("rows_digest", &self.rows_digest);
    }
}
