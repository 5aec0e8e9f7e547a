//! The sealed record as lines of JSON, to be checked elsewhere (docs/formats/record.md). Every entry has a line. Personal entries and
//! those of other places stand there as digests, and look alike. No salt is in the file.

use super::entry::{Either, Stored, seal_before};
use crate::{Error, Result, Tx, args, sql};
use civic::hex::hex;
use civic::id::{MatterId, PlaceId};
use civic::record::given::{Given, given};
use civic::record::{Entry, Hash, Noun, entry_digest};
use civic::token::Token;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// What the first line of a file calls itself.
pub const FORMAT: &str = "wugong.record.2";
/// The formats that are read. The first has no withheld entries.
pub const FORMATS: [&str; 2] = ["wugong.record.1", FORMAT];
/// Entries read in one unit of work.
pub const PAGE: i64 = 500;

/// Number and seal of the last sealed entry; `None` before the first.
pub fn head(tx: &mut Tx<'_>) -> Result<Option<(i64, Hash)>> {
    let row: Option<(i64, Vec<u8>)> =
        tx.optional(sql!("SELECT seq, hash FROM entry_head WHERE county_id = $1"), &[])?;
    row.map(|(seq, hash)| {
        <[u8; 32]>::try_from(hash).map(|hash| (seq, Hash(hash))).map_err(|_| Error::Corrupt {
            table: "entry_head",
            column: "hash".to_owned(),
            id: tx.county().to_string(),
        })
    })
    .transpose()
}

/// The first line of a file that ends at `head`.
pub fn first_line(county: Uuid, head: Option<(i64, Hash)>) -> String {
    let (count, hash) = head.map_or((0, String::new()), |(seq, hash)| (seq, hash.hex()));
    format!("{{\"count\":{count},\"county\":\"{county}\",\"format\":\"{FORMAT}\",\"head\":\"{hash}\"}}\n")
}

/// The places that an export covers.
#[derive(Clone, Debug)]
pub enum Scope {
    /// All of them.
    County,
    /// The ids of some places, and of those things there that entries name instead of a place.
    Within(BTreeSet<Uuid>),
}

impl Scope {
    /// These places and everything below them.
    pub fn of(tx: &mut Tx<'_>, places: &[PlaceId]) -> Result<Self> {
        if places.contains(&crate::people::place::root(tx)?.id) {
            return Ok(Self::County);
        }
        let mut ids = BTreeSet::new();
        for place in places {
            let found: Vec<(Uuid,)> = tx.all(
                sql!(
                    "WITH covered AS (SELECT p.id FROM place p WHERE p.county_id = $1 AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2))
                     SELECT id FROM covered
                     UNION ALL SELECT m.id FROM meeting m WHERE m.county_id = $1 AND m.place_id IN (SELECT id FROM covered)
                     UNION ALL SELECT c.id FROM cashbook c WHERE c.county_id = $1 AND c.village_id IN (SELECT id FROM covered)
                     UNION ALL SELECT r.id FROM roster r WHERE r.county_id = $1 AND r.place_id IN (SELECT id FROM covered)
                     UNION ALL SELECT a.id FROM announcement a WHERE a.county_id = $1 AND a.place_id IN (SELECT id FROM covered)
                     UNION ALL SELECT g.id FROM programme g WHERE g.county_id = $1 AND g.place_id IN (SELECT id FROM covered)
                     LIMIT 500000"
                ),
                args![*place],
            )?;
            ids.extend(found.into_iter().map(|(id,)| id));
        }
        Ok(Self::Within(ids))
    }

    fn has(&self, id: Uuid) -> bool {
        match self {
            Self::County => true,
            Self::Within(ids) => ids.contains(&id),
        }
    }

    /// Whether it covers an entry that names no matter.
    fn covers(&self, entry: &Entry) -> bool {
        if matches!(entry.noun, Noun::County | Noun::RulePack | Noun::Overlay | Noun::Retirement | Noun::Anchor)
            || self.has(entry.noun_id)
        {
            return true;
        }
        let facts: Json = serde_json::from_str(&entry.facts).unwrap_or_default();
        let fields = ["place", "village", "meeting", "roster", "announcement", "programme", "cashbook"];
        let named = fields.into_iter().find_map(|field| facts.get(field)?.as_str()?.parse::<Uuid>().ok());
        named.is_some_and(|id| self.has(id))
    }
}

/// As [`lines_of`] for the whole county.
pub fn lines(tx: &mut Tx<'_>, after: i64, until: i64) -> Result<(String, i64)> {
    lines_of(tx, &Scope::County, after, until)
}

/// The next lines after the entry `after`, at most [`PAGE`] and none beyond `until`, and the last number. Empty when there are no more.
pub fn lines_of(tx: &mut Tx<'_>, scope: &Scope, after: i64, until: i64) -> Result<(String, i64)> {
    let to = until.min(after.saturating_add(PAGE));
    let entries: Vec<Either> = tx.all(
        sql!(
            "SELECT id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash, NULL
             FROM entry WHERE county_id = $1 AND seq > $2 AND seq <= $3
             UNION ALL SELECT id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash, salts
             FROM attic_entry WHERE county_id = $1 AND seq > $2 AND seq <= $3 ORDER BY seq LIMIT $4"
        ),
        args![after, to, PAGE],
    )?;
    // The matters of the whole page in one statement; an entry names few. Only a public matter comes with its place.
    let mut rows: Vec<(Uuid, MatterId, Option<Uuid>)> = tx.all(
        sql!(
            "SELECT m.entry_id, m.matter_id, t.place_id FROM entry e JOIN entry_matter m ON m.county_id = e.county_id AND m.entry_id = e.id
             LEFT JOIN matter t ON t.county_id = m.county_id AND t.id = m.matter_id AND t.number IS NOT NULL
             WHERE e.county_id = $1 AND e.seq > $2 AND e.seq <= $3
             UNION ALL SELECT e.id, m.matter_id, t.place_id FROM attic_matter m JOIN attic_entry e ON e.county_id = m.county_id AND e.seq = m.seq
             LEFT JOIN matter t ON t.county_id = m.county_id AND t.id = m.matter_id AND t.number IS NOT NULL
             WHERE m.county_id = $1 AND m.seq > $2 AND m.seq <= $3 AND e.seq > $2 AND e.seq <= $3 LIMIT 500000"
        ),
        args![after, to],
    )?;
    rows.sort_unstable();
    let mut matters: BTreeMap<Uuid, Vec<MatterId>> = BTreeMap::new();
    let mut covered = BTreeSet::new();
    for (entry, matter, place) in rows {
        if place.is_some_and(|place| scope.has(place)) {
            covered.insert(entry);
        }
        matters.entry(entry).or_default().push(matter);
    }
    let (mut text, mut last) = (String::new(), after);
    let mut before = seal_before(tx, after.saturating_add(1))?;
    for Either(mut stored) in entries {
        stored.entry.matters = matters.remove(&stored.entry.id.uuid()).unwrap_or_default();
        last = stored.seq.unwrap_or(last);
        let entry = &stored.entry;
        let ours = if entry.matters.is_empty() { scope.covers(entry) } else { covered.contains(&entry.id.uuid()) };
        let whole = ours && given(entry) == Given::Whole;
        text.push_str(&if whole { line(&stored, None) } else { withheld(&stored, before, false) });
        before = stored.seal();
        text.push('\n');
    }
    Ok((text, last))
}

/// A withheld entry: number, seal and digest. A line that stands `alone` also says the seal before it.
pub(super) fn withheld(stored: &Stored, before: Option<Hash>, alone: bool) -> String {
    let field =
        |name: &str, hash: Option<Hash>| hash.map(|hash| format!("\"{name}\":\"{}\",", hash.hex())).unwrap_or_default();
    // The reader cannot check an old seal without its entry, so it is checked here. A line without a kind fails every check.
    let altered =
        stored.is_old() && !stored.is_cleared() && before.and_then(|before| stored.follows(before)) != stored.seal();
    format!(
        "{{{}{}{}{}\"hash_kind\":\"{}\",\"seq\":{},\"withheld\":true}}",
        field("before", before.filter(|_| alone)),
        field("count_of", stored.entry.mark()),
        field("digest", (!stored.is_old()).then(|| entry_digest(stored.turn, &stored.entry.canonical()))),
        field("hash", stored.seal()),
        stored.kind().filter(|_| !altered).map_or("", Token::as_str),
        stored.seq.unwrap_or_default(),
    )
}

/// A sealed entry as [`civic::record::ExportedEntry`] reads it; with `before`, the seal before it, it can stand alone.
pub(super) fn line(stored: &Stored, before: Option<&Hash>) -> String {
    let before = before.map(|hash| format!("\"before\":\"{}\",", hash.hex())).unwrap_or_default();
    let hash = hex(stored.hash.as_deref().unwrap_or_default());
    let kind = stored.kind();
    format!(
        "{{{before}\"entry\":{},\"hash\":\"{hash}\",\"hash_kind\":\"{}\",\"seq\":{},\"turn\":{}}}",
        stored.entry.canonical(),
        kind.map_or("", Token::as_str),
        stored.seq.unwrap_or_default(),
        stored.turn
    )
}
