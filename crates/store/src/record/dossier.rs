//! Dossiers: what belongs to one matter, read in one moment, and that it was taken.

use super::entry::{Either, ListedEntry, Stored, last_of, seal_before};
use super::export::{line, withheld};
use super::verify::{self};
use crate::files::{self, File};
use crate::kept::{Field, Kept, fixed};
use crate::{Error, FromRow, Reader, Result, Tx, args, sql};
use civic::hex::hex;
use civic::id::{DossierId, FileId, MatterId};
use civic::people::standing::Post;
use civic::record::dossier::{Dossier, FILE_FACTS, Shows};
use civic::record::given::{Given, given};
use civic::record::{Hash, Noun, Shown};
use civic::rules::RuleRef;
use civic::token::Token;
use serde_json::{Map, Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use uuid::Uuid;

/// Entries read in one statement.
const PAGE: u16 = 500;

/// A photo or a paper of the matter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Named {
    /// Its row.
    pub file: File,
    pub shows: Shows,
}

/// Everything of a matter that can be checked.
#[derive(Clone, Debug, Default)]
pub struct Collected {
    /// Its entries, a line each ([`civic::record::ExportedEntry`]).
    pub record: String,
    pub entries: i64,
    /// Those that are not withheld, for people, with their numbers.
    pub lines: Vec<(i64, ListedEntry)>,
    /// The organisation that wrote an entry, by the entry's number.
    pub authors: BTreeMap<i64, String>,
    /// Everything that they are about, a line each: facts as they stand in the tables, and of the texts that are shown text and salt.
    pub things: String,
    /// The same texts for people: of what, which field, the text.
    pub texts: Vec<(Noun, Uuid, String, String)>,
    /// Photos and papers.
    pub files: Vec<Named>,
    /// The rules by which something was decided.
    pub rules: BTreeSet<RuleRef>,
}

/// How many entries name one of these matters.
pub fn count(tx: &mut Tx<'_>, matters: &[MatterId]) -> Result<i64> {
    let mut all = 0;
    for matter in matters {
        all += tx.number(
            sql!(
                "SELECT COUNT(*) + (SELECT COUNT(*) FROM attic_matter WHERE county_id = $1 AND matter_id = $2)
                 FROM entry_matter WHERE county_id = $1 AND matter_id = $2"
            ),
            args![*matter],
        )?;
    }
    Ok(all)
}

/// The ids of the entries that name one of these matters.
fn entries(tx: &mut Tx<'_>, matters: &[MatterId]) -> Result<BTreeMap<Uuid, Stored>> {
    let mut found = BTreeMap::new();
    for matter in matters {
        let mut after = Uuid::nil();
        loop {
            let page: Vec<Either> = tx.all(
                sql!(
                    "SELECT e.id AS id, e.at, e.turn, e.verb, e.noun, e.noun_id, e.post, e.actor, e.facts, e.seq, e.hash_kind, e.hash, NULL
                     FROM entry_matter m JOIN entry e ON e.county_id = m.county_id AND e.id = m.entry_id
                     WHERE m.county_id = $1 AND m.matter_id = $2 AND m.entry_id > $3
                     UNION ALL SELECT e.id, e.at, e.turn, e.verb, e.noun, e.noun_id, e.post, e.actor, e.facts, e.seq, e.hash_kind, e.hash, e.salts
                     FROM attic_matter m JOIN attic_entry e ON e.county_id = m.county_id AND e.seq = m.seq
                     WHERE m.county_id = $1 AND m.matter_id = $2 AND e.id > $3 ORDER BY id LIMIT $4"
                ),
                args![*matter, after, PAGE],
            )?;
            let next = page.get(usize::from(PAGE) - 1).map(|Either(last)| last.entry.id.uuid());
            found.extend(page.into_iter().map(|Either(stored)| (stored.entry.id.uuid(), stored)));
            let Some(next) = next else { break };
            after = next;
        }
    }
    Ok(found)
}

/// Reads everything of these matters: one and those that were merged into it. `None` while an entry of theirs waits for its seal.
pub fn collect(tx: &mut Tx<'_>, matters: &[MatterId]) -> Result<Option<Collected>> {
    let mut entries = entries(tx, matters)?;
    entries.retain(|_, stored| given(&stored.entry) != Given::Apart);
    let mut collected = Collected::default();
    // What was taken out of the matter later (a meeting that was called about something else) has its last word elsewhere.
    let whole = entries.values().filter(|one| given(&one.entry) == Given::Whole);
    let about: BTreeSet<(Noun, Uuid)> = whole.map(|one| (one.entry.noun, one.entry.noun_id)).collect();
    let mut last = BTreeMap::new();
    for (noun, id) in &about {
        let Some(stored) = last_of(tx, *noun, *id)? else { continue };
        if given(&stored.entry) != Given::Whole {
            let thing = json!({ "id": id.to_string(), "noun": noun.as_str(), "withheld": true });
            let _ = writeln!(collected.things, "{thing}");
            continue;
        }
        last.insert((*noun, *id), stored.clone());
        entries.entry(stored.entry.id.uuid()).or_insert(stored);
    }
    let mut entries: Vec<Stored> = entries.into_values().collect();
    if entries.iter().any(|stored| stored.seq.is_none()) {
        return Ok(None);
    }
    entries.sort_by_key(|stored| stored.seq);
    collected.entries = i64::try_from(entries.len()).unwrap_or(i64::MAX);
    for mut stored in entries {
        stored.entry.matters = stored.matters(tx)?;
        let (seq, entry) = (stored.seq.unwrap_or_default(), &stored.entry);
        let before = before(tx, seq)?;
        if given(entry) != Given::Whole {
            let _ = writeln!(collected.record, "{}", withheld(&stored, Some(before), true));
            continue;
        }
        if let Some(author) = super::author::in_name_of(&entry.facts) {
            collected.authors.insert(seq, tx.get(author)?.name);
        }
        let (id, at, verb) = (entry.id, entry.at, entry.verb);
        collected
            .lines
            .push((seq, ListedEntry { id, at, verb, noun: entry.noun, noun_id: entry.noun_id, post: entry.post }));
        collected.record.push_str(&line(&stored, Some(&before)));
        collected.record.push('\n');
    }
    things(tx, &last, &mut collected)?;
    Ok(Some(collected))
}

/// The seal before the entry of that number.
fn before(tx: &mut Tx<'_>, seq: i64) -> Result<Hash> {
    let hash = seal_before(tx, seq)?;
    hash.ok_or_else(|| Error::Corrupt { table: "entry", column: "hash".to_owned(), id: (seq - 1).to_string() })
}

/// Reads every thing again as `verify` does, with its texts.
fn things(tx: &mut Tx<'_>, last: &BTreeMap<(Noun, Uuid), Stored>, collected: &mut Collected) -> Result<()> {
    let checks = verify::checks();
    let mut read = Vec::new();
    let mut drafts: BTreeSet<String> = BTreeSet::new();
    for ((noun, id), stored) in last {
        let sealed: Map<String, Json> = serde_json::from_str(&stored.entry.facts).unwrap_or_default();
        cited(&sealed, collected);
        let Some(check) = checks.iter().find(|check| check.noun == *noun) else { continue };
        let salts = stored.salts(tx)?;
        let salt = |field: &str| salts.iter().find(|(known, _)| known == field).map(|(_, salt)| *salt);
        let Some(facts) = (check.again)(tx, *id, &salt)? else { continue };
        let facts: Map<String, Json> = serde_json::from_str(&facts.canonical()).unwrap_or_default();
        let Some((shown, texts)) = (check.texts)(tx, *id)? else { continue };
        if shown == Shown::Draft {
            drafts.insert(id.to_string());
        }
        let texts: Vec<_> = texts.into_iter().filter_map(|(field, text)| Some((field, text, salt(field)?))).collect();
        read.push((*noun, *id, shown, facts, texts));
    }
    for (noun, id, shown, mut facts, texts) in read {
        // What hangs on a draft is one.
        let hangs = facts.values().filter_map(Json::as_str).any(|word| drafts.contains(word));
        let open = match shown {
            Shown::Texts(fields) if !hangs => fields,
            _ => &[],
        };
        let mut told = Map::new();
        for (field, text, salt) in texts.into_iter().filter(|(field, ..)| open.contains(field)) {
            facts.remove(field);
            told.insert(field.to_owned(), json!({ "salt": hex(&salt), "text": text }));
            collected.texts.push((noun, id, field.to_owned(), text));
        }
        for (field, shows) in FILE_FACTS {
            let ids = facts.get(*field).and_then(Json::as_str).unwrap_or_default().split_whitespace();
            for id in ids.filter_map(FileId::parse) {
                match files::get(tx, id) {
                    Ok(file) => collected.files.push(Named { file, shows: *shows }),
                    // Whoever checks the archive is told that it speaks of a file that is not there.
                    Err(Error::Missing) => {}
                    Err(error) => return Err(error),
                }
            }
        }
        let thing = json!({ "facts": facts, "id": id.to_string(), "noun": noun.as_str(), "texts": told });
        let _ = writeln!(collected.things, "{thing}");
    }
    Ok(())
}

/// Notes the rules that some facts name.
fn cited(facts: &Map<String, Json>, collected: &mut Collected) {
    collected.rules.extend(facts.values().filter_map(Json::as_str).filter_map(RuleRef::parse));
}

impl FromRow for Dossier {
    const TABLE: &'static str = "dossier";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            matter: row.get()?,
            entries: row.get()?,
            sums: row.bytes()?,
            body: row.bytes()?,
            papers: row.get()?,
            post: row.token_or_none::<Post>()?,
            taken_on: row.get()?,
            recorded_at: row.get()?,
        })
    }
}

impl Kept for Dossier {
    type Id = DossierId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("entries", |one| one.entries.into()),
        fixed("sums_digest", |one| one.sums.into()),
        fixed("body_digest", |one| one.body.into()),
        fixed("papers", |one| one.papers.into()),
        fixed("post", |one| one.post.map(Token::as_str).into()),
        fixed("taken_on", |one| one.taken_on.into()),
        fixed("recorded_at", |one| one.recorded_at.into()),
    ];
}

/// Number and seal of an entry.
pub type Seal = (i64, Hash);

/// The dossiers that were taken of a matter, latest first, each with number and seal of its entry once it has them.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId, rows_max: u32) -> Result<Vec<(Dossier, Option<Seal>)>> {
    let rows: Vec<Dossier> = tx.all(
        sql!(Dossier, "SELECT {} FROM dossier WHERE county_id = $1 AND matter_id = $2 ORDER BY id DESC LIMIT $3"),
        args![matter, rows_max],
    )?;
    rows.into_iter().map(|row| Ok((row.clone(), sealed(tx, row.id)?.map(|(seal, _)| seal)))).collect()
}

/// Whether a dossier was taken before entries were withheld. Its archive says who came, so it is not given out again.
pub fn is_old(tx: &mut Tx<'_>, id: DossierId) -> Result<bool> {
    Ok(last_of(tx, Noun::Dossier, id.uuid())?.is_some_and(|stored| stored.is_old()))
}

/// Number and seal of the entry of a dossier, and its line; `None` while it waits for its seal.
pub fn sealed(tx: &mut Tx<'_>, id: DossierId) -> Result<Option<((i64, Hash), String)>> {
    let Some(mut stored) = last_of(tx, Noun::Dossier, id.uuid())? else { return Err(Error::Missing) };
    let hash = stored.hash.as_ref().and_then(|hash| <[u8; 32]>::try_from(hash.as_slice()).ok()).map(Hash);
    let (Some(seq), Some(hash)) = (stored.seq, hash) else { return Ok(None) };
    stored.entry.matters = stored.matters(tx)?;
    let before = before(tx, seq)?;
    Ok(Some(((seq, hash), line(&stored, Some(&before)))))
}
