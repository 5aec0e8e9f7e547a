//! Storage of imports of the household register. One audit log entry covers a whole import, with a digest for each row.

use super::{household, place, resident};
use crate::entity::{self, Entity, entity_table};
use crate::record::verify::{VerifyProblem, VerifyReport};
use crate::{Db, Error, FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use civic::id::{CountyId, HouseholdId, MembershipId, PlaceId, ResidentId, RollImportId};
use civic::people::household::Household;
use civic::people::place::Place;
use civic::people::roll_import::{
    self, BackdateOptions, CurrentResidentRegister, RegisteredResident, ResidentRegisterChanges, ResidentRegisterImport,
};
use civic::people::table::IMPORT_ROWS_MAX;
use civic::record::AuditVerb;
use civic::record::EntityKind;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeSet;
use uuid::Uuid;

/// Number of rows read per statement.
const READ_BATCH_ROWS: u32 = 1000;

entity_table! {
    ResidentRegisterImport in "roll_import", |row, one| {
        id: fixed,
        place: fixed "place_id",
        day: fixed,
        extent: fixed as token,
        households: fixed as int,
        people: fixed as int,
        moved: fixed as int,
        corrected: fixed as int,
        ended: fixed as int,
        digest: fixed,
        rows_digest: fixed,
    }
}

impl Entity for ResidentRegisterImport {
    type Id = RollImportId;
}

/// A village's whole household register on one day, in memory.
#[derive(Clone, Debug)]
pub struct ResidentRegisterSnapshot {
    village: Place,
    hamlets: Vec<Place>,
    households: Vec<Household>,
    people: Vec<RegisteredResident>,
    moved: BTreeSet<ResidentId>,
    needs_second_party: bool,
}

impl ResidentRegisterSnapshot {
    /// Builds the options for backdating imported people's memberships: to the start day in their table row, or else to
    /// `day`.
    pub fn backdate_options(&self, day: Option<Day>) -> BackdateOptions {
        BackdateOptions { day, moved: self.moved.clone(), needs_second_party: self.needs_second_party }
    }

    /// Leaves only these households, and their people.
    pub fn keep_households(&mut self, kept: &BTreeSet<HouseholdId>) {
        self.households.retain(|household| kept.contains(&household.id));
        self.people.retain(|listed| listed.membership.household.is_some_and(|id| kept.contains(&id)));
    }

    /// Borrows the snapshot as the type that `civic` takes.
    pub fn as_current_register(&self) -> CurrentResidentRegister<'_> {
        CurrentResidentRegister {
            village: &self.village,
            hamlets: &self.hamlets,
            households: &self.households,
            people: &self.people,
        }
    }
}

/// Loads a village's household register for comparison with an imported table. A village has a few thousand people;
/// loading stops at twice the import row limit.
pub fn load_snapshot(tx: &mut Tx<'_>, village: PlaceId, day: Day) -> Result<ResidentRegisterSnapshot> {
    let village = tx.get(village)?;
    let hamlets = place::list_children(tx, village.id, day, "", 500)?;
    let mut households: Vec<Household> = Vec::new();
    loop {
        let page = household::list_by_village(tx, village.id, households.last().map(|h| h.id), READ_BATCH_ROWS)?;
        let full = page.len() >= usize::try_from(READ_BATCH_ROWS).unwrap_or(0);
        households.extend(page);
        if !full || households.len() > 2 * IMPORT_ROWS_MAX {
            break;
        }
    }
    let kind = roll_import::membership_kind_for_village(&village);
    let mut people: Vec<RegisteredResident> = Vec::new();
    loop {
        let after = people.last().map(|listed| listed.membership.id);
        let page = resident::list_in_resident_register(tx, village.id, kind, day, after, READ_BATCH_ROWS)?;
        let full = page.len() >= usize::try_from(READ_BATCH_ROWS).unwrap_or(0);
        people.extend(page.into_iter().map(|m| RegisteredResident { resident: m.resident, membership: m.membership }));
        if !full || people.len() > 2 * IMPORT_ROWS_MAX {
            break;
        }
    }
    let moved: Vec<(ResidentId,)> = tx.fetch_all(
        sql!(
            "SELECT m.resident_id FROM place p JOIN membership m ON m.county_id = p.county_id AND m.place_id = p.id
                 JOIN membership o ON o.county_id = m.county_id AND o.resident_id = m.resident_id AND o.kind = m.kind AND o.id <> m.id
             WHERE p.county_id = $1 AND p.village_id = $2 AND m.kind = $3 AND o.until_day <= m.from_day LIMIT 100000"
        ),
        args![village.id, kind.as_str()],
    )?;
    Ok(ResidentRegisterSnapshot {
        needs_second_party: super::first_day::needs_second_party(tx, village.id, day)?,
        village,
        hamlets,
        households,
        people,
        moved: moved.into_iter().map(|(id,)| id).collect(),
    })
}

/// Writes all changes of an import. A single audit entry covers all new rows by their digests; each changed row gets
/// its own entry.
pub fn save_changes(uow: &mut UnitOfWork<'_, '_>, changes: &ResidentRegisterChanges) -> Result<()> {
    let import = &changes.import;
    rely_on_last_import(uow.tx, import.place)?;
    uow.tx.note_roll_import();
    uow.insert(import, AuditVerb::Import)?;
    // End memberships and households first, to free the households' labels for new ones.
    for ended in &changes.memberships_ended {
        uow.update(ended, AuditVerb::End)?;
    }
    for ended in &changes.households_ended {
        uow.update(ended, AuditVerb::End)?;
    }
    for right in &changes.residents_changed {
        super::departure::correct_resident(uow, right)?.map_err(|_| Error::Clash)?;
    }
    for changed in &changes.households_changed {
        uow.update(changed, AuditVerb::Correct)?;
    }
    for new in &changes.households_new {
        entity::insert(uow.tx, new, args![import.place])?;
    }
    for new in &changes.residents_new {
        new.put(uow.tx, uow.now)?;
    }
    for corrected in &changes.memberships_corrected {
        uow.update(corrected, AuditVerb::Correct)?;
    }
    for new in &changes.memberships_new {
        new.put(uow.tx, uow.now)?;
    }
    for row in &changes.rows {
        uow.tx.execute(
            sql!(
                "INSERT INTO roll_import_row (county_id, import_id, noun, noun_id, salt, digest) VALUES ($1, $2, $3, $4, $5, $6)"
            ),
            args![import.id, row.noun.as_str(), row.noun_id, row.salt, row.digest],
        )?;
    }
    Ok(())
}

/// Ends the way back of the last import into the roll of the village in which `place` lies.
pub(crate) fn rely_on_last_import(tx: &mut Tx<'_>, place: PlaceId) -> Result<()> {
    let last: Option<(Uuid,)> = tx.fetch_optional(
        sql!(
            "SELECT id FROM roll_import WHERE county_id = $1
                 AND place_id = (SELECT village_id FROM place WHERE county_id = $1 AND id = $2) ORDER BY id DESC LIMIT 1"
        ),
        args![place],
    )?;

    if let Some((id,)) = last {
        tx.note_reliance(id);
    }
    Ok(())
}

/// The imports of a village, newest first.
pub fn list_by_village(tx: &mut Tx<'_>, village: PlaceId, rows_max: u32) -> Result<Vec<ResidentRegisterImport>> {
    tx.fetch_all(
        sql!(
            ResidentRegisterImport,
            "SELECT {} FROM roll_import WHERE county_id = $1 AND place_id = $2 ORDER BY id DESC LIMIT $3"
        ),
        args![village, rows_max],
    )
}

/// Deletes an imported row's salt, so that its digest reveals nothing.
pub(super) fn erase_salt(tx: &mut Tx<'_>, noun: EntityKind, noun_id: Uuid) -> Result<u64> {
    tx.execute(
        sql!("UPDATE roll_import_row SET salt = NULL WHERE county_id = $1 AND noun = $2 AND noun_id = $3"),
        args![noun.as_str(), noun_id],
    )
}

struct StoredImportRow {
    noun: EntityKind,
    noun_id: Uuid,
    salt: Option<Vec<u8>>,
    digest: [u8; 32],
    /// Whether the imported row has since got its own audit log entry, which supersedes its import digest.
    own: bool,
}
impl FromRow for StoredImportRow {
    const TABLE: &'static str = "roll_import_row";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            noun: row.get_enum()?,
            noun_id: row.get()?,
            salt: row.get()?,
            digest: row.get_byte_array()?,
            own: row.get::<i64>()? > 0,
        })
    }
}

/// Verifies imported rows that have not changed since: each against its digest, and an import's digests against its
/// audit log entry.
pub(crate) fn verify_imports(db: &Db, county: CountyId, report: &mut VerifyReport) -> Result<()> {
    let mut after = Uuid::nil();
    loop {
        let imports: Vec<ResidentRegisterImport> = db.read_blocking(county, move |tx| {
            tx.fetch_all(
                sql!(
                    ResidentRegisterImport,
                    "SELECT {} FROM roll_import WHERE county_id = $1 AND id > $2 ORDER BY id LIMIT 50"
                ),
                args![after],
            )
        })?;
        let Some(last) = imports.last() else { return Ok(()) };
        after = last.id.uuid();
        for import in imports {
            let (problems, same) = db.read_blocking(county, move |tx| verify_one_import(tx, &import))?;
            report.problems.extend(problems);
            report.rows += same;
        }
    }
}

fn verify_one_import(tx: &mut Tx<'_>, import: &ResidentRegisterImport) -> Result<(Vec<VerifyProblem>, i64)> {
    let entry = crate::record::entry::find_last_entry(tx, EntityKind::RollImport, import.id.uuid())?
        .map_or_else(Uuid::nil, |stored| stored.entry.id.uuid());
    let mut rows = Vec::new();
    let mut problems = Vec::new();
    let mut same = 0;
    let (mut noun, mut noun_id) = (String::new(), Uuid::nil());
    loop {
        let page: Vec<StoredImportRow> = tx.fetch_all(
            sql!(
                "SELECT i.noun, i.noun_id, i.salt, i.digest,
                     (SELECT COUNT(*) FROM entry e WHERE e.county_id = $1 AND e.noun = i.noun AND e.noun_id = i.noun_id)
                     + (SELECT COUNT(*) FROM attic_entry a WHERE a.county_id = $1 AND a.noun = i.noun AND a.noun_id = i.noun_id)
                 FROM roll_import_row i WHERE i.county_id = $1 AND i.import_id = $2 AND (i.noun, i.noun_id) > ($3, $4)
                 ORDER BY i.noun, i.noun_id LIMIT $5"
            ),
            args![import.id, noun.as_str(), noun_id, READ_BATCH_ROWS],
        )?;
        let Some(last) = page.last() else { break };
        noun = last.noun.as_str().to_owned();
        noun_id = last.noun_id;
        for kept in page {
            rows.push((kept.noun, kept.noun_id, kept.digest));
            let salt = kept.salt.and_then(|salt| <[u8; 16]>::try_from(salt).ok());
            let (Some(salt), false) = (salt, kept.own) else { continue };
            match recompute_row_digest(tx, kept.noun, kept.noun_id, &salt) {
                Ok(found) if found == kept.digest => same += 1,
                Ok(_) => problems.push(VerifyProblem::Altered {
                    noun: kept.noun,
                    id: kept.noun_id,
                    entry,
                    fields: vec!["digest".to_owned()],
                }),
                Err(Error::Missing) => problems.push(VerifyProblem::Gone { noun: kept.noun, id: kept.noun_id }),
                Err(Error::Corrupt { table, column, .. }) => {
                    problems.push(VerifyProblem::Unreadable { table, column, id: kept.noun_id });
                }
                Err(error) => return Err(error),
            }
        }
    }
    if roll_import::digest_all_rows(&rows) != import.rows_digest {
        let fields = vec!["rows_digest".to_owned()];
        problems.push(VerifyProblem::Altered { noun: EntityKind::RollImport, id: import.id.uuid(), entry, fields });
    }
    Ok((problems, same))
}

fn recompute_row_digest(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid, salt: &[u8; 16]) -> Result<[u8; 32]> {
    match noun {
        EntityKind::Household => Ok(roll_import::digest_row(&tx.get(HouseholdId::from(id))?, salt)),
        EntityKind::Resident => Ok(roll_import::digest_row(&tx.get(ResidentId::from(id))?, salt)),
        EntityKind::Membership => Ok(roll_import::digest_row(&tx.get(MembershipId::from(id))?, salt)),
        _ => Err(Error::Missing),
    }
}
