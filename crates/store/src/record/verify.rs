//! Checks the record: the chain of seals, and every fact row against its last entry. It says sealed, waiting or altered, and
//! names the row and the field.

use super::entry::{Stored, last_of};
use super::salts;
use crate::kept::text::Statements;
use crate::kept::{self, Kept, Salts};
use crate::people::county;
use crate::{Db, Error, FromRow, Reader, Result, Tx, args, sql};
use civic::id::CountyId;
use civic::record::anchor::Anchor;
use civic::record::{Entry, Facts, Hash, Noun, Recorded, Shown, entry_digest};
use civic::token::Token;
use serde_json::{Map, Value as Json};
use std::collections::BTreeMap;
use uuid::Uuid;

/// Entries read in one unit of work.
const PAGE: u16 = 500;

/// Something that does not add up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    /// The seal of that number does not follow from the entry and the seal before: an entry was edited, removed or put in.
    Chain {
        /// The number.
        seq: i64,
    },
    /// A number is missing in the chain, or the head does not stand on the last one.
    Gap {
        /// The number that should be there.
        seq: i64,
    },
    /// A row does not say what its last entry says.
    Altered {
        noun: Noun,
        /// Which row.
        id: Uuid,
        /// The id of its last entry.
        entry: Uuid,
        /// The fields that differ.
        fields: Vec<String>,
    },
    /// An entry or a row holds a value that the program itself could not have written.
    Unreadable {
        table: &'static str,
        column: String,
        /// The row.
        id: Uuid,
    },
    /// A row of the search index, the waits, the kept balances or the kept counts is missing, or does not follow from its noun.
    Index {
        table: &'static str,
        /// The id of the noun; for a count, that of its place.
        id: Uuid,
    },
    /// The record speaks of a row that is not there.
    Gone {
        noun: Noun,
        /// Which row.
        id: Uuid,
    },
    /// A row of which the record knows nothing.
    Unrecorded {
        noun: Noun,
        /// Which row.
        id: Uuid,
    },
}

/// What was found.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// Entries whose seal holds.
    pub sealed: i64,
    /// Of these, the old entries from which the upgrade removed a result of too few people.
    pub cleared: i64,
    /// Entries that wait for their seal.
    pub waiting: i64,
    /// Rows that say what their last entry says.
    pub rows: i64,
    /// The last seal.
    pub head: Option<String>,
    /// Everything that does not add up.
    pub problems: Vec<Problem>,
}

/// How the rows of one noun are read again.
pub(crate) struct Check {
    pub(crate) noun: Noun,
    /// The row's facts, with the salts that are still there; `None` when the row is not there.
    pub(crate) again: Again,
    /// The row's texts as they stand, and which of them a dossier shows; `None` when the row is not there.
    pub(crate) texts: Texts,
    /// Ids of rows without any entry, at most a thousand: a statement with the noun as `$2`.
    pub(crate) unrecorded: &'static str,
    /// Rows that stand under other places than their own place does, at most a thousand: id, and whether county, township and village
    /// differ. These columns are no facts, but lists and powers are found by them.
    pub(crate) levels: Option<&'static str>,
}

/// Reads a row and reckons its facts again.
pub(crate) type Again = fn(&mut Tx<'_>, Uuid, Salts<'_>) -> Result<Option<Facts>>;

/// Reads the texts of a row.
pub(crate) type Texts = fn(&mut Tx<'_>, Uuid) -> Result<Option<(Shown, Vec<(&'static str, String)>)>>;

impl Check {
    fn of<K: Kept>() -> Self {
        Self {
            noun: K::NOUN,
            again: |tx, id, salts| {
                found(kept::read::<K>(tx, id.into()))?.map(|one| one.facts_now(tx, salts)).transpose()
            },
            texts: |tx, id| Ok(found(kept::read::<K>(tx, id.into()))?.map(|one| (one.shown(), Entry::texts(&one)))),
            unrecorded: Statements::<K>::UNRECORDED.as_str(),
            levels: K::MISPLACED,
        }
    }

    /// The county is recorded but not kept: its table has no `county_id`.
    fn of_county() -> Self {
        Self {
            noun: Noun::County,
            again: |tx, id, salts| Ok(found(county::get(tx, id.into()))?.map(|one| Entry::facts_again(&one, salts))),
            texts: |tx, id| Ok(found(county::get(tx, id.into()))?.map(|one| (one.shown(), Entry::texts(&one)))),
            unrecorded: county::UNRECORDED,
            levels: None,
        }
    }
}

fn found<T>(read: Result<T>) -> Result<Option<T>> {
    match read {
        Err(Error::Missing) => Ok(None),
        read => read.map(Some),
    }
}

/// The nouns whose rows are compared with their entries, for the test that none is left out.
#[doc(hidden)]
pub fn nouns() -> Vec<Noun> {
    checks().into_iter().map(|check| check.noun).collect()
}

/// Every noun whose rows can be read again.
pub(super) fn checks() -> Vec<Check> {
    kept::nouns::every!(Check::of).into_iter().chain([Check::of_county()]).collect()
}

/// Checks a county. On a running one it may be called at any time: entries written or sealed meanwhile are no problem.
pub fn county(db: &Db, county: CountyId) -> Result<Report> {
    let mut report = without_index(db, county)?;
    // An altered noun would be reported twice.
    if report.problems.is_empty() {
        report.problems = crate::search::verify(db, county)?;
        report
            .problems
            .extend(crate::wait::differing(db, county)?.into_iter().map(|id| Problem::Index { table: "wait", id }));
        report.problems.extend(db.read_now(county, crate::decide::need_count::verify)?);
    }
    Ok(report)
}

/// As [`county`], for a restore: a backup holds neither search index nor waits.
pub fn without_index(db: &Db, county: CountyId) -> Result<Report> {
    let mut report = Report::default();
    let mut hash = Hash::START;
    let mut seq = 0;
    let mut anchor = Anchor::default();
    // Cleared entries for which no anchor has vouched yet.
    let mut cleared = Vec::new();
    let head = loop {
        // The head is read in the same moment as the page that turns out to be the last, so that it is that page's head.
        let (page, head) = db.read_now(county, move |tx| {
            let head = tx.optional(sql!("SELECT seq, hash FROM entry_head WHERE county_id = $1"), &[])?;
            Ok::<(Vec<Found>, Option<(i64, Vec<u8>)>), Error>((sealed_after(tx, seq)?, head))
        })?;
        if page.is_empty() {
            break head;
        }
        for found in page {
            let at = found.seq.unwrap_or_default();
            if at != seq + 1 {
                report.problems.push(Problem::Gap { seq: seq + 1 });
            }
            seq = at;
            let there = found.hash.and_then(|h| <[u8; 32]>::try_from(h).ok()).map(Hash);
            if let Some(old) = found.stored.as_ref().ok().filter(|stored| stored.is_old()) {
                anchor.add(there, old.entry.mark());
            }
            let expected = match &found.stored {
                Ok(stored) if stored.is_cleared() => {
                    anchor.add_cleared(seq, entry_digest(stored.turn, &stored.entry.canonical()));
                    cleared.push(seq);
                    there
                }
                Ok(stored) if stored.entry.noun == Noun::Anchor => {
                    let vouches = !stored.is_old() && stored.entry.facts == anchor.facts();
                    if vouches {
                        report.cleared += i64::try_from(cleared.len()).unwrap_or_default();
                        cleared.clear();
                    }
                    stored.follows(hash).filter(|_| vouches)
                }
                Ok(stored) => stored.follows(hash),
                Err(Error::Corrupt { table, column, .. }) => {
                    let (column, id) = (column.clone(), found.id);
                    report.problems.push(Problem::Unreadable { table, column, id });
                    None
                }
                Err(_) => None,
            };
            if expected.is_some() && expected == there {
                report.sealed += 1;
            } else {
                report.problems.push(Problem::Chain { seq });
            }
            // The walk goes on from the seal that stands there, so that one edit is named once and not ever after.
            hash = there.or(expected).unwrap_or(hash);
        }
    };
    report.problems.extend(cleared.into_iter().map(|seq| Problem::Chain { seq }));
    match head {
        Some((at, sealed)) if at == seq && sealed == hash.0 => report.head = Some(hash.hex()),
        None if seq == 0 => {}
        _ => report.problems.push(Problem::Gap { seq: seq + 1 }),
    }
    report.waiting = db.read_now(county, waiting)?;
    // The walk begins at 1. A number below would hide an entry from it and from sealing, and yet speak for its row as the last one.
    let below: Vec<(i64,)> = db.read_now(county, |tx| {
        tx.all(
            sql!(
                "SELECT seq FROM entry WHERE county_id = $1 AND seq < 1
                 UNION ALL SELECT seq FROM attic_entry WHERE county_id = $1 AND seq < 1 ORDER BY seq LIMIT 1000"
            ),
            &[],
        )
    })?;
    report.problems.extend(below.into_iter().map(|(seq,)| Problem::Chain { seq }));
    for check in checks() {
        rows(db, county, &check, &mut report)?;
    }
    crate::people::roll_import::verify(db, county, &mut report)?;
    // An altered movement would be reported twice.
    if report.problems.is_empty() {
        report.problems = crate::cash::verify::county(db, county)?;
    }
    Ok(report)
}

/// How many entries wait for their seal.
pub fn waiting(tx: &mut Tx<'_>) -> Result<i64> {
    tx.number(sql!("SELECT COUNT(*) FROM entry WHERE county_id = $1 AND seq IS NULL"), &[])
}

/// Compares every row of one noun with its last entry.
fn rows(db: &Db, county: CountyId, check: &Check, report: &mut Report) -> Result<()> {
    let (noun, again, unrecorded) = (check.noun, check.again, check.unrecorded);
    let mut after = Uuid::nil();
    loop {
        let (problems, same, last) = db.read_now(county, move |tx| {
            let last = last_after(tx, noun, after)?;
            let mut problems = Vec::new();
            let mut same = 0;
            for found in &last {
                // An unreadable entry was named on the walk along the chain when it is sealed; here it is named when it waits.
                let stored = match &found.stored {
                    Ok(stored) => stored,
                    Err(Error::Corrupt { table, column, .. }) => {
                        if found.seq.is_none() {
                            problems.push(Problem::Unreadable { table, column: column.clone(), id: found.id });
                        }
                        continue;
                    }
                    Err(error) => return Err(error.clone()),
                };
                let salts = stored.salts(tx)?;
                let salt = |field: &str| salts.iter().find(|(f, _)| f == field).map(|(_, salt)| *salt);
                match again(tx, found.noun_id, &salt) {
                    Ok(None) => problems.push(Problem::Gone { noun, id: found.noun_id }),
                    Ok(Some(facts)) => {
                        let mut fields = differing(&stored.entry.facts, &facts.canonical());
                        fields.retain(|field| field != civic::record::IN_NAME_OF);
                        if fields.is_empty() {
                            same += 1;
                        } else {
                            problems.push(Problem::Altered { noun, id: found.noun_id, entry: found.id, fields });
                        }
                    }
                    Err(Error::Corrupt { table, column, .. }) => {
                        problems.push(Problem::Unreadable { table, column, id: found.noun_id });
                    }
                    Err(error) => return Err(error),
                }
            }
            Ok::<_, Error>((problems, same, last.last().map(|found| found.noun_id)))
        })?;
        report.problems.extend(problems);
        report.rows += same;
        match last {
            Some(id) => after = id,
            None => break,
        }
    }
    if let Some(levels) = check.levels {
        report.problems.extend(db.read_now(county, move |tx| moved(tx, noun, levels))?);
    }
    let stray: Vec<(Uuid,)> = db.read_now(county, move |tx| tx.all(unrecorded, args![noun.as_str()]))?;
    report.problems.extend(stray.into_iter().map(|(id,)| Problem::Unrecorded { noun, id }));
    Ok(())
}

/// The rows of a noun that were put under other places.
fn moved(tx: &mut Tx<'_>, noun: Noun, levels: &'static str) -> Result<Vec<Problem>> {
    let rows: Vec<(Uuid, bool, bool, bool)> = tx.all(levels, &[])?;
    let problem = |(id, root, township, village)| {
        let entry = last_of(tx, noun, id)?.map_or(Uuid::nil(), |last| last.entry.id.uuid());
        let fields = [(root, "root_id"), (township, "township_id"), (village, "village_id")];
        let fields = fields.into_iter().filter(|(differs, _)| *differs).map(|(_, field)| field.to_owned()).collect();
        Ok(Problem::Altered { noun, id, entry, fields })
    };
    rows.into_iter().map(problem).collect()
}

/// The fields in which two canonical texts differ. A text whose salt is gone is missing on the second side and differs: erasing
/// writes an entry of what is left, so that nothing needs an older salt, and a salt that was taken away by hand hides no edit.
pub(super) fn differing(recorded: &str, now: &str) -> Vec<String> {
    let read = |text: &str| serde_json::from_str::<Map<String, Json>>(text).unwrap_or_default();
    let (recorded, now) = (read(recorded), read(now));
    let mut fields: Vec<String> = recorded
        .iter()
        .filter(|(field, value)| now.get(*field) != Some(value))
        .map(|(field, _)| field.clone())
        .collect();
    fields.extend(now.keys().filter(|field| !recorded.contains_key(*field)).cloned());
    fields
}

/// An entry as it was found: what places it, and the rest if it can be read.
pub(super) struct Found {
    seq: Option<i64>,
    hash: Option<Vec<u8>>,
    id: Uuid,
    noun_id: Uuid,
    pub(super) stored: Result<Stored>,
}
impl FromRow for Found {
    const TABLE: &'static str = "entry";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            seq: row.get()?,
            hash: row.get().unwrap_or_default(),
            id: row.get()?,
            noun_id: row.get()?,
            stored: Stored::from_row(row),
        })
    }
}

/// As [`Found`], from the attic: its packed salts follow.
struct InAttic(Found);

impl FromRow for InAttic {
    const TABLE: &'static str = "attic_entry";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let mut found = Found::from_row(row)?;
        found.stored = found.stored.and_then(|mut stored| {
            stored.packed = row.get::<Vec<u8>>().ok().filter(|packed| salts::unpack(packed).is_some());
            if stored.packed.is_some() { Ok(stored) } else { Err(stored.bad_salts()) }
        });
        Ok(Self(found))
    }
}

/// The last entry of a full page. The page says nothing of what comes after it.
fn end(page: &[Found]) -> Option<&Found> {
    page.get(usize::from(PAGE) - 1)
}

/// The next sealed entries of both tables, with their matters. A number that stands in both tables comes twice.
fn sealed_after(tx: &mut Tx<'_>, seq: i64) -> Result<Vec<Found>> {
    let old: Vec<InAttic> = tx.all(
        sql!(
            "SELECT seq, hash, id, noun_id, id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash, salts
             FROM attic_entry WHERE county_id = $1 AND seq > $2 ORDER BY seq LIMIT $3"
        ),
        args![seq, PAGE],
    )?;
    let mut page: Vec<Found> = old.into_iter().map(|InAttic(found)| found).collect();
    let until = end(&page).and_then(|found| found.seq).unwrap_or(i64::MAX);
    let hot: Vec<Found> = tx.all(
        sql!(
            "SELECT seq, hash, id, noun_id, id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash
             FROM entry WHERE county_id = $1 AND seq > $2 AND seq <= $3 ORDER BY seq LIMIT $4"
        ),
        args![seq, until, PAGE],
    )?;
    let until = end(&hot).and_then(|found| found.seq).unwrap_or(until);
    page.retain(|found| found.seq <= Some(until));
    page.extend(hot);
    page.sort_by_key(|found| found.seq);
    for stored in page.iter_mut().filter_map(|found| found.stored.as_mut().ok()) {
        stored.entry.matters = stored.matters(tx)?;
    }
    Ok(page)
}

/// The last entry of each of the next rows of a noun, in the order of their ids.
fn last_after(tx: &mut Tx<'_>, noun: Noun, after: Uuid) -> Result<Vec<Found>> {
    let old: Vec<InAttic> = tx.all(
        sql!(
            "SELECT seq, hash, id, noun_id, id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash, salts FROM attic_entry e
             WHERE county_id = $1 AND noun = $2 AND noun_id > $3 AND turn =
                 (SELECT MAX(turn) FROM attic_entry m WHERE m.county_id = $1 AND m.noun = $2 AND m.noun_id = e.noun_id)
             ORDER BY noun_id LIMIT $4"
        ),
        args![noun.as_str(), after, PAGE],
    )?;
    let old: Vec<Found> = old.into_iter().map(|InAttic(found)| found).collect();
    let until = end(&old).map_or(Uuid::max(), |found| found.noun_id);
    let hot: Vec<Found> = tx.all(
        sql!(
            "SELECT seq, hash, id, noun_id, id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash FROM entry e
             WHERE county_id = $1 AND noun = $2 AND noun_id > $3 AND noun_id <= $4 AND turn =
                 (SELECT MAX(turn) FROM entry m WHERE m.county_id = $1 AND m.noun = $2 AND m.noun_id = e.noun_id)
             ORDER BY noun_id LIMIT $5"
        ),
        args![noun.as_str(), after, until, PAGE],
    )?;
    let until = end(&hot).map_or(until, |found| found.noun_id);
    let mut last: BTreeMap<Uuid, Found> = hot.into_iter().map(|found| (found.noun_id, found)).collect();
    let turn = |found: &Found| found.stored.as_ref().ok().map(|stored| stored.turn);
    for found in old.into_iter().filter(|found| found.noun_id <= until) {
        // After a clock went back, a later turn can have the lower number.
        if last.get(&found.noun_id).is_none_or(|hot| turn(hot).is_some() && turn(hot) < turn(&found)) {
            last.insert(found.noun_id, found);
        }
    }
    Ok(last.into_values().collect())
}
