//! Exports the hash-chained audit log as JSON Lines, for verification elsewhere (docs/formats/record.md).
//!
//! Every entry has a line. Personal entries and those of other places appear as indistinguishable digests. The file
//! holds no salts.

use super::entry::{LiveOrArchivedRow, StoredEntry, find_previous_seal};
use crate::{Error, Result, Tx, args, sql};
use civic::hex::encode_hex;
use civic::id::{MatterId, PlaceId};
use civic::record::given::{AuditEntryVisibility, classify_entry_visibility};
use civic::record::{AuditEntry, EntityKind, SealHash, entry_digest};
use civic::time::{CountyTimeZone, Day};
use civic::token::StrEnum;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// The format identifier in the header line.
pub const CURRENT_EXPORT_FORMAT: &str = "wugong.record.2";
/// The export formats that can be read. Version 1 has no withheld entries.
pub const SUPPORTED_EXPORT_FORMATS: [&str; 2] = ["wugong.record.1", CURRENT_EXPORT_FORMAT];
/// Number of entries read per transaction.
pub const EXPORT_BATCH_ENTRIES: i64 = 500;

/// Returns the sequence number and hash of the last entry in the hash chain, if any.
pub fn find_chain_head(tx: &mut Tx<'_>) -> Result<Option<(i64, SealHash)>> {
    let row: Option<(i64, Vec<u8>)> =
        tx.fetch_optional(sql!("SELECT seq, hash FROM entry_head WHERE county_id = $1"), &[])?;
    row.map(|row| parse_head(tx, row)).transpose()
}

/// Formats the header line of an export that ends at `head`.
pub fn format_header_line(county: Uuid, head: Option<(i64, SealHash)>) -> String {
    let (count, hash) = head.map_or((0, String::new()), |(seq, hash)| (seq, hash.to_hex()));
    format!(
        "{{\"count\":{count},\"county\":\"{county}\",\"format\":\"{CURRENT_EXPORT_FORMAT}\",\"head\":\"{hash}\"}}\n"
    )
}

/// The places that an export covers.
#[derive(Clone, Debug)]
pub enum ExportScope {
    /// The whole county.
    County,
    /// Only some places. Holds their ids, plus the ids of their entities, since some entries name such an entity
    /// instead of a place.
    Within(BTreeSet<Uuid>),
}

impl ExportScope {
    /// Builds the scope of these places and their descendants.
    pub fn for_places(tx: &mut Tx<'_>, places: &[PlaceId]) -> Result<Self> {
        if places.contains(&crate::people::place::get_root(tx)?.id) {
            return Ok(Self::County);
        }
        let mut ids = BTreeSet::new();
        for place in places {
            let found: Vec<(Uuid,)> = tx.fetch_all(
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

    fn contains(&self, id: Uuid) -> bool {
        match self {
            Self::County => true,
            Self::Within(ids) => ids.contains(&id),
        }
    }

    /// Whether the scope covers an entry that has no matter.
    fn covers_entry_without_matter(&self, entry: &AuditEntry) -> bool {
        if matches!(
            entry.noun,
            EntityKind::County
                | EntityKind::RulePack
                | EntityKind::Overlay
                | EntityKind::Retirement
                | EntityKind::Anchor
                | EntityKind::Restore
        ) || self.contains(entry.noun_id)
        {
            return true;
        }
        let facts: Json = serde_json::from_str(&entry.facts).unwrap_or_default();
        let fields = ["place", "village", "meeting", "roster", "announcement", "programme", "cashbook"];
        let named = fields.into_iter().find_map(|field| facts.get(field)?.as_str()?.parse::<Uuid>().ok());
        named.is_some_and(|id| self.contains(id))
    }
}

/// Like `export_scoped_lines`, for the whole county.
pub fn export_county_lines(tx: &mut Tx<'_>, after: i64, until: i64) -> Result<(String, i64)> {
    export_scoped_lines(tx, &ExportScope::County, after, until)
}

/// Exports up to `EXPORT_BATCH_ENTRIES` entries after number `after` and up to `until`. Returns the lines, empty at the end,
/// and the last number.
pub fn export_scoped_lines(tx: &mut Tx<'_>, scope: &ExportScope, after: i64, until: i64) -> Result<(String, i64)> {
    let to = until.min(after.saturating_add(EXPORT_BATCH_ENTRIES));
    let entries: Vec<LiveOrArchivedRow> = tx.fetch_all(
        sql!(
            "SELECT id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash, NULL, NULL
             FROM entry WHERE county_id = $1 AND seq > $2 AND seq <= $3
             UNION ALL SELECT id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash, salts, packed_facts
             FROM attic_entry WHERE county_id = $1 AND seq > $2 AND seq <= $3 ORDER BY seq LIMIT $4"
        ),
        args![after, to, EXPORT_BATCH_ENTRIES],
    )?;
    // Load the matters of all entries on this page in one statement, since each entry has few. The place is returned
    // only for public matters.
    let mut rows: Vec<(Uuid, MatterId, Option<Uuid>)> = tx.fetch_all(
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
        if place.is_some_and(|place| scope.contains(place)) {
            covered.insert(entry);
        }
        matters.entry(entry).or_default().push(matter);
    }
    let (mut text, mut last) = (String::new(), after);
    let mut before = find_previous_seal(tx, after.saturating_add(1))?;
    for LiveOrArchivedRow(mut stored) in entries {
        stored.entry.matters = matters.remove(&stored.entry.id.uuid()).unwrap_or_default();
        last = stored.seq.unwrap_or(last);
        let entry = &stored.entry;
        let ours = if entry.matters.is_empty() {
            scope.covers_entry_without_matter(entry)
        } else {
            covered.contains(&entry.id.uuid())
        };
        let whole = ours && classify_entry_visibility(entry) == AuditEntryVisibility::Whole;
        text.push_str(&if whole {
            format_entry_line(&stored, None)
        } else {
            format_withheld_line(&stored, before, false)
        });
        before = stored.stored_seal();
        text.push('\n');
    }
    Ok((text, last))
}

/// Formats the export line of a withheld entry: sequence number, chain hash and digest. With `alone`, the line also has
/// the previous entry's hash.
pub(super) fn format_withheld_line(stored: &StoredEntry, before: Option<SealHash>, alone: bool) -> String {
    let field = |name: &str, hash: Option<SealHash>| {
        hash.map(|hash| format!("\"{name}\":\"{}\",", hash.to_hex())).unwrap_or_default()
    };
    // A recipient cannot verify an old-format chain hash without its entry, so verify it here. An altered entry is
    // exported without a hash scheme, which fails every check.
    let altered = stored.has_legacy_seal()
        && !stored.are_fields_removed()
        && before.and_then(|before| stored.expected_seal(before)) != stored.stored_seal();
    format!(
        "{{{}{}{}{}\"hash_kind\":\"{}\",\"seq\":{},\"withheld\":true}}",
        field("before", before.filter(|_| alone)),
        field("count_of", stored.entry.vote_count_marker_hash()),
        field("digest", (!stored.has_legacy_seal()).then(|| entry_digest(stored.turn, &stored.entry.canonical_json()))),
        field("hash", stored.stored_seal()),
        stored.seal_scheme().filter(|_| !altered).map_or("", StrEnum::as_str),
        stored.seq.unwrap_or_default(),
    )
}

/// Formats the export line of a full entry, as `ExportedEntry` parses it. With the previous entry's hash `before`, the
/// line can be verified alone.
pub(super) fn format_entry_line(stored: &StoredEntry, before: Option<&SealHash>) -> String {
    let before = before.map(|hash| format!("\"before\":\"{}\",", hash.to_hex())).unwrap_or_default();
    let hash = encode_hex(stored.hash.as_deref().unwrap_or_default());
    let kind = stored.seal_scheme();
    format!(
        "{{{before}\"entry\":{},\"hash\":\"{hash}\",\"hash_kind\":\"{}\",\"seq\":{},\"turn\":{}}}",
        stored.entry.canonical_json(),
        kind.map_or("", StrEnum::as_str),
        stored.seq.unwrap_or_default(),
        stored.turn
    )
}

/// Finds the number and seal of the last entry dated before the week of `today`. The public sees only this one, because
/// a live number would date each private act, such as an unnamed complaint.
pub fn find_public_chain_head(tx: &mut Tx<'_>, zone: &CountyTimeZone, today: Day) -> Result<Option<(i64, SealHash)>> {
    let monday = today.plus_days(1 - i32::from(today.weekday()));
    // Once the log has closed Sunday, the search need not pass over this week's entries.
    let row: Option<(i64, Vec<u8>)> = tx.fetch_optional(
        sql!(
            "SELECT seq, hash FROM (SELECT seq, hash FROM entry WHERE county_id = $1 AND seq IS NOT NULL AND at < $2
                 AND seq <= COALESCE((SELECT last_seq FROM log_day WHERE county_id = $1 AND day >= $3 ORDER BY day LIMIT 1), $4)
                 ORDER BY seq DESC LIMIT 1) e
             UNION ALL SELECT seq, hash FROM (SELECT seq, hash FROM attic_entry WHERE county_id = $1 ORDER BY seq DESC LIMIT 1) a
             ORDER BY seq DESC LIMIT 1"
        ),
        args![zone.start_of_day(monday), monday.plus_days(-1), i64::MAX],
    )?;
    row.map(|row| parse_head(tx, row)).transpose()
}

fn parse_head(tx: &Tx<'_>, (seq, hash): (i64, Vec<u8>)) -> Result<(i64, SealHash)> {
    <[u8; 32]>::try_from(hash).map(|hash| (seq, SealHash(hash))).map_err(|_| Error::Corrupt {
        table: "entry_head",
        column: "hash".to_owned(),
        id: tx.county().to_string(),
    })
}
