//! The part of migration 0140 that SQL cannot do. It removes results of too few people from old rows and entries, records these rows
//! anew, and writes the anchor (docs/decisions/0140-withheld-entries.md).
//!
//! It touches only what verifies. A row or an entry that somebody altered stays as it is, so `verify` still names it.

use super::entry::{Stored, last_of, seal_before};
use super::verify::{Check, Found, checks, differing};
use crate::evaluate::survey;
use crate::{Db, Done, Error, Quiet, Result, Tx, args, sql};
use civic::id::{BenefitId, CountyId, MatterId, SurveyId};
use civic::record::anchor::{Anchor, CLEARED, derived_id, derived_salt};
use civic::record::given::{holds_bare_digest, holds_few};
use civic::record::{Entry, Fact, Hash, HashKind, Noun, Salt, Verb, count_mark, entry_digest};
use civic::time::Timestamp;
use civic::token::Token;
use std::collections::BTreeMap;
use uuid::Uuid;

/// Rows read in one statement.
const PAGE: i64 = 2000;

/// The nouns that may have to be recorded anew.
const NOUNS: [Noun; 8] = [
    Noun::Survey,
    Noun::Poll,
    Noun::Conversation,
    Noun::Rectification,
    Noun::Acceptance,
    Noun::Claim,
    Noun::Benefit,
    Noun::Motion,
];

/// The digest of what remains of each cleared entry, by number.
type Cleared = BTreeMap<i64, Hash>;

/// Whether the record begins with a seal of the old kind and has no anchor. Nothing goes to the attic meanwhile.
pub(crate) fn is_due(tx: &mut Tx<'_>) -> Result<bool> {
    let first: Option<(Option<String>,)> =
        tx.optional(sql!("SELECT hash_kind FROM entry WHERE county_id = $1 AND seq > 0 ORDER BY seq LIMIT 1"), &[])?;
    let county = tx.county().uuid();
    Ok(first.and_then(|(kind,)| kind).as_deref() == Some(HashKind::Sha256.as_str())
        && last_of(tx, Noun::Anchor, county)?.is_none())
}

/// The counties whose record waits for the upgrade.
pub(crate) fn waiting(db: &Db) -> Result<Vec<CountyId>> {
    let mut due = Vec::new();
    for county in db.shared_now(false, crate::people::county::ids)? {
        if db.read_now(county, is_due)? {
            due.push(county);
        }
    }
    Ok(due)
}

/// Upgrades each county in one unit of work. It reads rows with today's statements, so it runs after all migrations.
pub(crate) fn run(db: &Db, now: Timestamp) -> Result<()> {
    let due = waiting(db)?;
    for county in &due {
        db.write_now(*county, move |tx| upgrade(tx, now))?;
        loop {
            match db.write_now(*county, super::seal::waiting) {
                // A clash means that another process seals, or that the head is damaged, which `verify` reports.
                Ok(0) | Err(Error::Clash) => break,
                Ok(_) => {}
                Err(error) => return Err(error),
            }
        }
    }
    if !due.is_empty()
        && let Err(error) = db.compact()
    {
        tracing::warn!(%error, "the database file was not written anew; its free pages may still hold removed data");
    }
    Ok(())
}

fn upgrade(tx: &mut Tx<'_>, now: Timestamp) -> Result<Done<()>> {
    if !is_due(tx)? {
        return Ok(tx.commit_quiet(Quiet::Nothing, ()));
    }
    let (mut entries, mut cleared) = (Vec::new(), Cleared::new());
    for check in checks().iter().filter(|check| NOUNS.contains(&check.noun)) {
        let mut after = Uuid::nil();
        loop {
            let ids: Vec<(Uuid,)> = tx.all(
                sql!("SELECT DISTINCT noun_id FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id > $3 ORDER BY noun_id LIMIT $4"),
                args![check.noun.as_str(), after, PAGE],
            )?;
            let Some((last,)) = ids.last() else { break };
            after = *last;
            for (id,) in ids {
                match mend(tx, check, id, now, &mut cleared) {
                    Ok(entry) => entries.extend(entry),
                    Err(Error::Corrupt { .. } | Error::Missing) => {}
                    Err(error) => return Err(error),
                }
            }
        }
    }
    let mut anchor = old_seals(tx)?;
    for (seq, digest) in cleared {
        anchor.add_cleared(seq, digest);
    }
    entries.push(anchor.entry(tx.county(), now));
    // These entries have derived ids and salts, so that every copy of a database upgrades alike. A deed would draw fresh ones.
    entries.iter().try_for_each(|entry| super::entry::put(tx, entry)).map(Done)
}

/// Mends one row and its entries where they need it, and answers the entry that records the row anew.
fn mend(tx: &mut Tx<'_>, check: &Check, id: Uuid, now: Timestamp, cleared: &mut Cleared) -> Result<Option<Entry>> {
    let found: Vec<Found> = tx.all(
        sql!(
            "SELECT seq, hash, id, noun_id, id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash FROM entry
             WHERE county_id = $1 AND noun = $2 AND noun_id = $3 ORDER BY turn LIMIT 100000"
        ),
        args![check.noun.as_str(), id],
    )?;
    let mut history = found.into_iter().map(|found| found.stored).collect::<Result<Vec<Stored>>>()?;
    // The small counts of a benefit are salted, but a backup holds the salts.
    let small = check.noun == Noun::Benefit && tx.get(BenefitId::from(id))?.has_few();
    // The entries before the count of a small vote say how many sheets were typed in.
    let vote = check.noun == Noun::Poll && history.iter().any(|stored| holds_few(&stored.entry));
    let few = |stored: &Stored| small || (vote && stored.turn > 1) || holds_few(&stored.entry);
    if !history.iter().any(|stored| few(stored) || holds_bare_digest(&stored.entry)) {
        return Ok(None);
    }
    for stored in &mut history {
        stored.entry.matters = stored.matters(tx)?;
        if let Some(seq) = stored.seq
            && seal_before(tx, seq)?.and_then(|before| stored.follows(before)) != stored.seal()
        {
            return Ok(None);
        }
    }
    let newest = history.last().ok_or(Error::Missing)?;
    let (last, salts) = (newest.entry.clone(), newest.salts(tx)?);
    let salt = |field: &str| salts.iter().find(|(known, _)| known == field).map(|(_, salt)| *salt);
    let row = (check.again)(tx, id, &salt)?.ok_or(Error::Missing)?;
    // Today's program records a zero or nothing in these fields where too few took part.
    let blanked = |field: &String| {
        let blank = match row.get(field) {
            Some(Fact::Word(word)) => word.is_empty(),
            other => matches!(other, None | Some(Fact::None | Fact::Int(0))),
        };
        blank && holds_few(&last) && ["sheets", "ballots", "file"].contains(&field.as_str())
    };
    if !differing(&last.facts, &row.canonical()).iter().all(blanked) {
        return Ok(None);
    }
    if small || holds_few(&last) {
        forget(tx, check.noun, id)?;
    }
    for stored in history.into_iter().filter(few) {
        clear(tx, stored, cleared)?;
    }
    // New salts: with the old digests, the removed facts could be found by trying them against the old seal.
    let seed: Vec<u8> = last.canonical().bytes().chain(salts.iter().flat_map(|(_, salt)| *salt)).collect();
    let facts = (check.again)(tx, id, &|field| Some(derived_salt(&seed, field)))?.ok_or(Error::Missing)?;
    let texts = facts.iter().filter(|(_, fact)| matches!(fact, Fact::Text(_)));
    Ok(Some(Entry {
        id: derived_id(&seed),
        at: now,
        verb: Verb::Change,
        post: None,
        actor: None,
        salts: texts.map(|(field, _)| Salt { field, salt: derived_salt(&seed, field) }).collect(),
        facts: facts.canonical(),
        ..last
    }))
}

/// Removes the result of too few people from a row. An earlier migration did that for priority votes.
fn forget(tx: &mut Tx<'_>, noun: Noun, id: Uuid) -> Result<()> {
    let statement = match noun {
        Noun::Survey => {
            let one = tx.get(SurveyId::from(id))?.without_few();
            crate::kept::update(tx, &one)?;
            return survey::forget_few(tx, &one);
        }
        Noun::Benefit => {
            let one = tx.get(BenefitId::from(id))?.without_few();
            return tx.change(
                sql!("UPDATE benefit SET elderly = $3, children = $4, disabled = $5, gave_nothing = $6 WHERE county_id = $1 AND id = $2"),
                args![id, one.elderly, one.children, one.disabled, one.gave_nothing],
            );
        }
        Noun::Conversation => sql!("UPDATE conversation SET people = 0 WHERE county_id = $1 AND id = $2"),
        Noun::Rectification => sql!("UPDATE rectification SET content = 0, asked = 0 WHERE county_id = $1 AND id = $2"),
        Noun::Acceptance => sql!("UPDATE acceptance SET content = 0, asked = 0 WHERE county_id = $1 AND id = $2"),
        Noun::Claim => sql!("UPDATE claim SET content = NULL, asked = NULL WHERE county_id = $1 AND id = $2"),
        _ => return Ok(()),
    };
    tx.change(statement, args![id])
}

/// Removes the facts and the salts of an entry. Its salted texts go with them, so nobody can try facts against its seal.
fn clear(tx: &mut Tx<'_>, stored: Stored, cleared: &mut Cleared) -> Result<()> {
    let entry = Entry { facts: CLEARED.to_owned(), ..stored.entry };
    tx.change(sql!("UPDATE entry SET facts = $3 WHERE county_id = $1 AND id = $2"), args![entry.id, CLEARED])?;
    tx.run(
        sql!("DELETE FROM entry_salt WHERE county_id = $1 AND entry_id = $2 AND field <> 'actor'"),
        args![entry.id],
    )?;
    cleared.extend(stored.seq.map(|seq| (seq, entry_digest(stored.turn, &entry.canonical()))));
    Ok(())
}

/// Sums up every seal of the old kind.
fn old_seals(tx: &mut Tx<'_>) -> Result<Anchor> {
    let (mut anchor, mut after) = (Anchor::default(), 0_i64);
    loop {
        let page = tx.all::<(i64, Option<Vec<u8>>, String, Option<MatterId>)>(
            sql!(
                "SELECT e.seq, e.hash, e.noun, m.matter_id FROM entry e
                 LEFT JOIN entry_matter m ON m.county_id = e.county_id AND m.entry_id = e.id AND e.noun = 'count'
                 WHERE e.county_id = $1 AND e.seq > $2 AND e.hash_kind = $3 ORDER BY e.seq LIMIT $4"
            ),
            args![after, HashKind::Sha256.as_str(), PAGE],
        )?;
        if page.is_empty() {
            return Ok(anchor);
        }
        for (seq, hash, noun, matter) in page {
            anchor.add(hash.and_then(|hash| hash.try_into().ok()).map(Hash), count_mark(&noun, matter));
            after = seq;
        }
    }
}
