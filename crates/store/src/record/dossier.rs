//! Collects a matter's data for a dossier (a verifiable archive) in one snapshot, and stores the metadata of created
//! dossiers.

use super::entry::{ListedEntry, LiveOrArchivedRow, StoredEntry, find_last_entry, find_previous_seal};
use super::export::{format_entry_line, format_withheld_line};
use super::verify::{self};
use crate::entity::{Entity, entity_table};
use crate::files::{self, FileRow};
use crate::{Error, Result, Tx, args, sql};
use civic::hex::encode_hex;
use civic::id::{DossierId, FileId, MatterId};
use civic::record::dossier::{AttachmentKind, Dossier, FILE_REFERENCE_FIELDS};
use civic::record::given::{AuditEntryVisibility, classify_entry_visibility};
use civic::record::{DossierTextVisibility, EntityKind, SealHash};
use civic::rules::RuleRef;
use civic::token::StrEnum;
use serde_json::{Map, Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use uuid::Uuid;

const ENTRIES_PER_STATEMENT: u16 = 500;

/// A photo or scanned document that belongs to the matter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DossierAttachment {
    pub file: FileRow,
    pub shows: AttachmentKind,
}

/// All verifiable data of a matter.
#[derive(Clone, Debug, Default)]
pub struct DossierContents {
    /// The audit log entries, one `ExportedEntry` per line.
    pub record: String,
    pub entries: i64,
    /// The entries that are not withheld, with their sequence numbers, for the index page.
    pub lines: Vec<(i64, ListedEntry)>,
    /// The organisation that wrote an entry, by the entry's number.
    pub authors: BTreeMap<i64, String>,
    /// The entities, one per line: their current audit log field values, plus the content and salt of each text that
    /// the dossier shows.
    pub things: String,
    /// The shown texts for the index page: entity type, id, field and text.
    pub texts: Vec<(EntityKind, Uuid, String, String)>,
    /// Photos and papers.
    pub files: Vec<DossierAttachment>,
    /// The cited rules.
    pub rules: BTreeSet<RuleRef>,
}

pub fn count_entries(tx: &mut Tx<'_>, matters: &[MatterId]) -> Result<i64> {
    let mut all = 0;
    for matter in matters {
        all += tx.fetch_number(
            sql!(
                "SELECT COUNT(*) + (SELECT COUNT(*) FROM attic_matter WHERE county_id = $1 AND matter_id = $2)
                 FROM entry_matter WHERE county_id = $1 AND matter_id = $2"
            ),
            args![*matter],
        )?;
    }
    Ok(all)
}

/// Loads the entries of these matters, by id.
fn load_entries(tx: &mut Tx<'_>, matters: &[MatterId]) -> Result<BTreeMap<Uuid, StoredEntry>> {
    let mut found = BTreeMap::new();
    for matter in matters {
        let mut after = Uuid::nil();
        loop {
            let page: Vec<LiveOrArchivedRow> = tx.fetch_all(
                sql!(
                    "SELECT e.id AS id, e.at, e.turn, e.verb, e.noun, e.noun_id, e.post, e.actor, e.facts, e.seq, e.hash_kind, e.hash, NULL, NULL
                     FROM entry_matter m JOIN entry e ON e.county_id = m.county_id AND e.id = m.entry_id
                     WHERE m.county_id = $1 AND m.matter_id = $2 AND m.entry_id > $3
                     UNION ALL SELECT e.id, e.at, e.turn, e.verb, e.noun, e.noun_id, e.post, e.actor, e.facts, e.seq, e.hash_kind, e.hash,
                         e.salts, e.packed_facts
                     FROM attic_matter m JOIN attic_entry e ON e.county_id = m.county_id AND e.seq = m.seq
                     WHERE m.county_id = $1 AND m.matter_id = $2 AND e.id > $3 ORDER BY id LIMIT $4"
                ),
                args![*matter, after, ENTRIES_PER_STATEMENT],
            )?;
            let next =
                page.get(usize::from(ENTRIES_PER_STATEMENT) - 1).map(|LiveOrArchivedRow(last)| last.entry.id.uuid());
            found.extend(page.into_iter().map(|LiveOrArchivedRow(stored)| (stored.entry.id.uuid(), stored)));
            let Some(next) = next else { break };
            after = next;
        }
    }
    Ok(found)
}

/// Collects the data of a matter and those merged into it. Returns `None` while any of their audit log entries is not
/// yet in the hash chain.
pub fn collect_dossier_contents(tx: &mut Tx<'_>, matters: &[MatterId]) -> Result<Option<DossierContents>> {
    let mut entries = load_entries(tx, matters)?;
    entries.retain(|_, stored| classify_entry_visibility(&stored.entry) != AuditEntryVisibility::Apart);
    let mut collected = DossierContents::default();
    // Look up each entity's last entry separately: an entity that later left the matter (such as a meeting convened
    // about something else) has it under another matter.
    let whole = entries.values().filter(|one| classify_entry_visibility(&one.entry) == AuditEntryVisibility::Whole);
    let about: BTreeSet<(EntityKind, Uuid)> = whole.map(|one| (one.entry.noun, one.entry.noun_id)).collect();
    let mut last = BTreeMap::new();
    for (noun, id) in &about {
        let Some(stored) = find_last_entry(tx, *noun, *id)? else { continue };
        if classify_entry_visibility(&stored.entry) != AuditEntryVisibility::Whole {
            let thing = json!({ "id": id.to_string(), "noun": noun.as_str(), "withheld": true });
            let _ = writeln!(collected.things, "{thing}");
            continue;
        }
        last.insert((*noun, *id), stored.clone());
        entries.entry(stored.entry.id.uuid()).or_insert(stored);
    }
    let mut entries: Vec<StoredEntry> = entries.into_values().collect();
    if entries.iter().any(|stored| stored.seq.is_none()) {
        return Ok(None);
    }
    entries.sort_by_key(|stored| stored.seq);
    collected.entries = i64::try_from(entries.len()).unwrap_or(i64::MAX);
    for mut stored in entries {
        stored.entry.matters = stored.load_matters(tx)?;
        let (seq, entry) = (stored.seq.unwrap_or_default(), &stored.entry);
        let before = get_previous_seal(tx, seq)?;
        if classify_entry_visibility(entry) != AuditEntryVisibility::Whole {
            let _ = writeln!(collected.record, "{}", format_withheld_line(&stored, Some(before), true));
            continue;
        }
        if let Some(author) = super::author::parse_author_organisation(&entry.facts) {
            collected.authors.insert(seq, tx.get(author)?.name);
        }
        let (id, at, verb) = (entry.id, entry.at, entry.verb);
        collected
            .lines
            .push((seq, ListedEntry { id, at, verb, noun: entry.noun, noun_id: entry.noun_id, role: entry.role }));
        collected.record.push_str(&format_entry_line(&stored, Some(&before)));
        collected.record.push('\n');
    }
    collect_entities(tx, &last, &mut collected)?;
    Ok(Some(collected))
}

/// Loads the chain hash of the entry before number `seq`. Fails if it is missing.
fn get_previous_seal(tx: &mut Tx<'_>, seq: i64) -> Result<SealHash> {
    let hash = find_previous_seal(tx, seq)?;
    hash.ok_or_else(|| Error::Corrupt { table: "entry", column: "hash".to_owned(), id: (seq - 1).to_string() })
}

/// Re-reads each entity as `verify` does, and adds it with its texts and files.
fn collect_entities(
    tx: &mut Tx<'_>,
    last: &BTreeMap<(EntityKind, Uuid), StoredEntry>,
    collected: &mut DossierContents,
) -> Result<()> {
    let checks = verify::all_verifiers();
    let mut read = Vec::new();
    let mut drafts: BTreeSet<String> = BTreeSet::new();
    for ((noun, id), stored) in last {
        let sealed: Map<String, Json> = serde_json::from_str(&stored.entry.facts).unwrap_or_default();
        collect_cited_rules(&sealed, collected);
        let Some(check) = checks.iter().find(|check| check.noun == *noun) else { continue };
        let salts = stored.load_remaining_salts(tx)?;
        let salt = |field: &str| salts.iter().find(|(known, _)| known == field).map(|(_, salt)| *salt);
        let Some(facts) = (check.again)(tx, *id, &salt)? else { continue };
        let facts: Map<String, Json> = serde_json::from_str(&facts.canonical_json()).unwrap_or_default();
        let Some((shown, texts)) = (check.texts)(tx, *id)? else { continue };
        if shown == DossierTextVisibility::Draft {
            drafts.insert(id.to_string());
        }
        let texts: Vec<_> = texts.into_iter().filter_map(|(field, text)| Some((field, text, salt(field)?))).collect();
        read.push((*noun, *id, shown, facts, texts));
    }
    for (noun, id, shown, mut facts, texts) in read {
        // An entity that refers to a draft is treated as a draft.
        let hangs = facts.values().filter_map(Json::as_str).any(|word| drafts.contains(word));
        let open = match shown {
            DossierTextVisibility::Texts(fields) if !hangs => fields,
            _ => &[],
        };
        let mut told = Map::new();
        for (field, text, salt) in texts.into_iter().filter(|(field, ..)| open.contains(field)) {
            facts.remove(field);
            told.insert(field.to_owned(), json!({ "salt": encode_hex(&salt), "text": text }));
            collected.texts.push((noun, id, field.to_owned(), text));
        }
        for (field, shows) in FILE_REFERENCE_FIELDS {
            let ids = facts.get(*field).and_then(Json::as_str).unwrap_or_default().split_whitespace();
            for id in ids.filter_map(FileId::parse) {
                match files::get(tx, id) {
                    Ok(file) => collected.files.push(DossierAttachment { file, shows: *shows }),
                    // Skip a missing file here; verifying the archive reports it.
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

/// Adds to `collected` the rules that an entity's audit log fields (`facts`) cite.
fn collect_cited_rules(facts: &Map<String, Json>, collected: &mut DossierContents) {
    collected.rules.extend(facts.values().filter_map(Json::as_str).filter_map(RuleRef::parse));
}

entity_table! {
    Dossier in "dossier", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        entries: fixed,
        sums: fixed "sums_digest" as bytes,
        body: fixed "body_digest" as bytes,
        papers: fixed,
        role: fixed "post" as token_or_none,
        taken_on: fixed,
        recorded_at: fixed,
    }
}

impl Entity for Dossier {
    type Id = DossierId;
}

/// An audit log entry's sequence number and chain hash.
pub type NumberedSeal = (i64, SealHash);

/// Lists a matter's dossiers, newest first, each with the number and hash of its audit log entry once that is in the
/// hash chain.
pub fn list_by_matter(
    tx: &mut Tx<'_>,
    matter: MatterId,
    rows_max: u32,
) -> Result<Vec<(Dossier, Option<NumberedSeal>)>> {
    let rows: Vec<Dossier> = tx.fetch_all(
        sql!(Dossier, "SELECT {} FROM dossier WHERE county_id = $1 AND matter_id = $2 ORDER BY id DESC LIMIT $3"),
        args![matter, rows_max],
    )?;
    rows.into_iter()
        .map(|row| Ok((row.clone(), find_seal_and_export_line(tx, row.id)?.map(|(seal, _)| seal))))
        .collect()
}

/// Whether a dossier has the old format, in which no entries are withheld. Such an archive reveals who attended
/// meetings, so it is not served again.
pub fn is_legacy_format(tx: &mut Tx<'_>, id: DossierId) -> Result<bool> {
    Ok(find_last_entry(tx, EntityKind::Dossier, id.uuid())?.is_some_and(|stored| stored.has_legacy_seal()))
}

/// Returns the number, chain hash and export line of a dossier's audit log entry, or `None` while that is not yet in
/// the hash chain.
pub fn find_seal_and_export_line(tx: &mut Tx<'_>, id: DossierId) -> Result<Option<((i64, SealHash), String)>> {
    let Some(mut stored) = find_last_entry(tx, EntityKind::Dossier, id.uuid())? else { return Err(Error::Missing) };
    let hash = stored.hash.as_ref().and_then(|hash| <[u8; 32]>::try_from(hash.as_slice()).ok()).map(SealHash);
    let (Some(seq), Some(hash)) = (stored.seq, hash) else { return Ok(None) };
    stored.entry.matters = stored.load_matters(tx)?;
    let before = get_previous_seal(tx, seq)?;
    Ok(Some(((seq, hash), format_entry_line(&stored, Some(&before)))))
}
