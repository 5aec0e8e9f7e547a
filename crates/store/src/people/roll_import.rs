//! Rolls taken in as a whole: everything that came with one stands under one entry, each row by its digest.

use super::{household, place, resident};
use crate::kept::{self, Field, Kept, fixed};
use crate::record::verify::{Problem, Report};
use crate::{Db, Deed, Error, FromRow, Reader, Result, Tx, args, sql};
use civic::id::{CountyId, HouseholdId, MembershipId, PlaceId, ResidentId, RollImportId};
use civic::people::household::Household;
use civic::people::place::Place;
use civic::people::roll_import::{self, Changes, Listed, Roll, RollImport, Since};
use civic::people::table::ROWS_MAX;
use civic::record::Noun;
use civic::record::Verb;
use civic::time::Day;
use civic::token::Token;
use std::collections::BTreeSet;
use uuid::Uuid;

/// Rows read in one statement.
const PAGE: u32 = 1000;

impl FromRow for RollImport {
    const TABLE: &'static str = "roll_import";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            place: row.get()?,
            day: row.get()?,
            extent: row.token()?,
            households: row.int()?,
            people: row.int()?,
            moved: row.int()?,
            corrected: row.int()?,
            ended: row.int()?,
            digest: row.get()?,
            rows_digest: row.get()?,
        })
    }
}

impl Kept for RollImport {
    type Id = RollImportId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("place_id", |one| one.place.into()),
        fixed("day", |one| one.day.into()),
        fixed("extent", |one| one.extent.as_str().into()),
        fixed("households", |one| one.households.into()),
        fixed("people", |one| one.people.into()),
        fixed("moved", |one| one.moved.into()),
        fixed("corrected", |one| one.corrected.into()),
        fixed("ended", |one| one.ended.into()),
        fixed("digest", |one| one.digest.as_str().into()),
        fixed("rows_digest", |one| one.rows_digest.as_str().into()),
    ];
}

/// The roll of a village as it is on a day, held whole.
#[derive(Clone, Debug)]
pub struct Held {
    village: Place,
    hamlets: Vec<Place>,
    households: Vec<Household>,
    people: Vec<Listed>,
    moved: BTreeSet<ResidentId>,
}

impl Held {
    /// The facts for dating people back to `day`, or to the days in their rows.
    pub fn since(&self, day: Option<Day>) -> Since {
        Since { day, moved: self.moved.clone() }
    }

    /// As `civic` takes it.
    pub fn roll(&self) -> Roll<'_> {
        Roll { village: &self.village, hamlets: &self.hamlets, households: &self.households, people: &self.people }
    }
}

/// Loads the roll of a village, to compare a table with it. A village has a few thousand people; twice the rows that a table may
/// have are the bound.
pub fn load(tx: &mut Tx<'_>, village: PlaceId, day: Day) -> Result<Held> {
    let village = tx.get(village)?;
    let hamlets = place::children(tx, village.id, day, "", 500)?;
    let mut households: Vec<Household> = Vec::new();
    loop {
        let page = household::of_village(tx, village.id, households.last().map(|h| h.id), PAGE)?;
        let full = page.len() >= usize::try_from(PAGE).unwrap_or(0);
        households.extend(page);
        if !full || households.len() > 2 * ROWS_MAX {
            break;
        }
    }
    let kind = roll_import::kind(&village);
    let mut people: Vec<Listed> = Vec::new();
    loop {
        let after = people.last().map(|listed| listed.membership.id);
        let page = resident::on_roll(tx, village.id, kind, day, after, PAGE)?;
        let full = page.len() >= usize::try_from(PAGE).unwrap_or(0);
        people.extend(page.into_iter().map(|m| Listed { resident: m.resident, membership: m.membership }));
        if !full || people.len() > 2 * ROWS_MAX {
            break;
        }
    }
    let moved: Vec<(ResidentId,)> = tx.all(
        sql!(
            "SELECT m.resident_id FROM place p JOIN membership m ON m.county_id = p.county_id AND m.place_id = p.id
                 JOIN membership o ON o.county_id = m.county_id AND o.resident_id = m.resident_id AND o.kind = m.kind AND o.id <> m.id
             WHERE p.county_id = $1 AND p.village_id = $2 AND m.kind = $3 AND o.until_day <= m.from_day LIMIT 100000"
        ),
        args![village.id, kind.as_str()],
    )?;
    Ok(Held { village, hamlets, households, people, moved: moved.into_iter().map(|(id,)| id).collect() })
}

/// Writes everything that an import changes. One entry covers all new rows by their digests. Each changed row gets an entry of its own.
pub fn put(deed: &mut Deed<'_, '_>, changes: &Changes) -> Result<()> {
    let import = &changes.import;
    deed.put(import, Verb::Import)?;
    // A household that ends first makes room for one of the same label.
    for ended in &changes.memberships_ended {
        deed.change(ended, Verb::End)?;
    }
    for ended in &changes.households_ended {
        deed.change(ended, Verb::End)?;
    }
    for right in &changes.residents_changed {
        deed.change(right, Verb::Correct)?;
    }
    for earlier in &changes.households_backdated {
        deed.change(earlier, Verb::Correct)?;
    }
    for earlier in &changes.memberships_backdated {
        deed.change(earlier, Verb::Correct)?;
    }
    for new in &changes.households_new {
        kept::insert(deed.tx, new, args![import.place])?;
    }
    for new in &changes.residents_new {
        new.put(deed.tx, deed.now)?;
    }
    for new in &changes.memberships_new {
        new.put(deed.tx, deed.now)?;
    }
    for row in &changes.rows {
        deed.tx.run(
            sql!(
                "INSERT INTO roll_import_row (county_id, import_id, noun, noun_id, salt, digest) VALUES ($1, $2, $3, $4, $5, $6)"
            ),
            args![import.id, row.noun.as_str(), row.noun_id, row.salt, row.digest],
        )?;
    }
    Ok(())
}

/// The imports of a village, newest first.
pub fn of_village(tx: &mut Tx<'_>, village: PlaceId, rows_max: u32) -> Result<Vec<RollImport>> {
    tx.all(
        sql!(RollImport, "SELECT {} FROM roll_import WHERE county_id = $1 AND place_id = $2 ORDER BY id DESC LIMIT $3"),
        args![village, rows_max],
    )
}

/// Deletes the salt of a row that came with an import: its digest says nothing any more.
pub(super) fn erase_salt(tx: &mut Tx<'_>, noun: Noun, noun_id: Uuid) -> Result<u64> {
    tx.run(
        sql!("UPDATE roll_import_row SET salt = NULL WHERE county_id = $1 AND noun = $2 AND noun_id = $3"),
        args![noun.as_str(), noun_id],
    )
}

struct Imported {
    noun: Noun,
    noun_id: Uuid,
    salt: Option<Vec<u8>>,
    digest: [u8; 32],
    /// Whether the row has an entry of its own by now, which then speaks for it.
    own: bool,
}
impl FromRow for Imported {
    const TABLE: &'static str = "roll_import_row";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            noun: row.token()?,
            noun_id: row.get()?,
            salt: row.get()?,
            digest: row.bytes()?,
            own: row.get::<i64>()? > 0,
        })
    }
}

/// Checks the rows that came with imports and were not changed since: each against its digest, and all digests of one import
/// against the entry of that import.
pub(crate) fn verify(db: &Db, county: CountyId, report: &mut Report) -> Result<()> {
    let mut after = Uuid::nil();
    loop {
        let imports: Vec<RollImport> = db.read_now(county, move |tx| {
            tx.all(
                sql!(RollImport, "SELECT {} FROM roll_import WHERE county_id = $1 AND id > $2 ORDER BY id LIMIT 50"),
                args![after],
            )
        })?;
        let Some(last) = imports.last() else { return Ok(()) };
        after = last.id.uuid();
        for import in imports {
            let (problems, same) = db.read_now(county, move |tx| check(tx, &import))?;
            report.problems.extend(problems);
            report.rows += same;
        }
    }
}

fn check(tx: &mut Tx<'_>, import: &RollImport) -> Result<(Vec<Problem>, i64)> {
    let entry = crate::record::entry::last_of(tx, Noun::RollImport, import.id.uuid())?
        .map_or_else(Uuid::nil, |stored| stored.entry.id.uuid());
    let mut rows = Vec::new();
    let mut problems = Vec::new();
    let mut same = 0;
    let (mut noun, mut noun_id) = (String::new(), Uuid::nil());
    loop {
        let page: Vec<Imported> = tx.all(
            sql!(
                "SELECT i.noun, i.noun_id, i.salt, i.digest,
                     (SELECT COUNT(*) FROM entry e WHERE e.county_id = $1 AND e.noun = i.noun AND e.noun_id = i.noun_id)
                     + (SELECT COUNT(*) FROM attic_entry a WHERE a.county_id = $1 AND a.noun = i.noun AND a.noun_id = i.noun_id)
                 FROM roll_import_row i WHERE i.county_id = $1 AND i.import_id = $2 AND (i.noun, i.noun_id) > ($3, $4)
                 ORDER BY i.noun, i.noun_id LIMIT $5"
            ),
            args![import.id, noun.as_str(), noun_id, PAGE],
        )?;
        let Some(last) = page.last() else { break };
        noun = last.noun.as_str().to_owned();
        noun_id = last.noun_id;
        for kept in page {
            rows.push((kept.noun, kept.noun_id, kept.digest));
            let salt = kept.salt.and_then(|salt| <[u8; 16]>::try_from(salt).ok());
            let (Some(salt), false) = (salt, kept.own) else { continue };
            match again(tx, kept.noun, kept.noun_id, &salt) {
                Ok(found) if found == kept.digest => same += 1,
                Ok(_) => problems.push(Problem::Altered {
                    noun: kept.noun,
                    id: kept.noun_id,
                    entry,
                    fields: vec!["digest".to_owned()],
                }),
                Err(Error::Missing) => problems.push(Problem::Gone { noun: kept.noun, id: kept.noun_id }),
                Err(Error::Corrupt { table, column, .. }) => {
                    problems.push(Problem::Unreadable { table, column, id: kept.noun_id });
                }
                Err(error) => return Err(error),
            }
        }
    }
    if roll_import::rows_digest(&rows) != import.rows_digest {
        let fields = vec!["rows_digest".to_owned()];
        problems.push(Problem::Altered { noun: Noun::RollImport, id: import.id.uuid(), entry, fields });
    }
    Ok((problems, same))
}

fn again(tx: &mut Tx<'_>, noun: Noun, id: Uuid, salt: &[u8; 16]) -> Result<[u8; 32]> {
    match noun {
        Noun::Household => Ok(roll_import::row_digest(&tx.get(HouseholdId::from(id))?, salt)),
        Noun::Resident => Ok(roll_import::row_digest(&tx.get(ResidentId::from(id))?, salt)),
        Noun::Membership => Ok(roll_import::row_digest(&tx.get(MembershipId::from(id))?, salt)),
        _ => Err(Error::Missing),
    }
}
