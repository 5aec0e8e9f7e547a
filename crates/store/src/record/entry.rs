//! Audit log entries: written with their entity, and read for timelines and verification. Reads cover both `entry` and
//! the archive (`crate::attic`).

pub use super::salts::{EntrySalts, erase_field_salt, erase_salts};

use super::salts;
use crate::{Error, FromRow, Result, RowReader, Tx, args, sql};
use civic::id::{EntryId, MatterId};
use civic::people::standing::StaffRole;
use civic::record::anchor::CLEARED_FACTS_JSON;
use civic::record::{AuditEntry, AuditVerb, EntityKind, SealHash, SealScheme, compute_seal, monotonic_timestamp};
use civic::time::Timestamp;
use civic::token::StrEnum;
use uuid::Uuid;

/// The number and the time of the last write to an entity.
pub fn find_last_write(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid) -> Result<Option<(i64, Timestamp)>> {
    let lasts: Vec<(i64, Timestamp)> = tx.fetch_all(
        sql!(
            "SELECT turn, at FROM (SELECT turn, at FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 ORDER BY turn DESC LIMIT 1) h
             UNION ALL
             SELECT turn, at FROM (SELECT turn, at FROM attic_entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 ORDER BY turn DESC LIMIT 1) a"
        ),
        args![noun.as_str(), id],
    )?;
    Ok(lasts.into_iter().max())
}

/// A write to an entity, without its author.
#[derive(Clone, Debug)]
pub struct EntityWrite {
    pub at: Timestamp,
    pub verb: AuditVerb,
    pub role: Option<StaffRole>,
    /// Canonical JSON.
    pub facts: String,
}

impl FromRow for EntityWrite {
    const TABLE: &'static str = "entry";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let _turn: i64 = row.get()?;
        let write = Self { at: row.get()?, verb: row.get_enum()?, role: row.get_enum_or_none()?, facts: row.get()? };
        Ok(Self { facts: super::packed_facts::read_packed_facts(row, write.facts.clone())?, ..write })
    }
}

/// The latest writes to an entity, newest first.
pub fn list_latest_writes(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid, rows_max: u32) -> Result<Vec<EntityWrite>> {
    tx.fetch_all(
        sql!(
            "SELECT turn, at, verb, post, facts, NULL FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3
             UNION ALL SELECT turn, at, verb, post, facts, packed_facts FROM attic_entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3
             ORDER BY turn DESC LIMIT $4"
        ),
        args![noun.as_str(), id, rows_max],
    )
}

/// When a step on this entity was last taken back.
pub fn find_last_undo(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid) -> Result<Option<Timestamp>> {
    let lasts: Vec<(Option<Timestamp>,)> = tx.fetch_all(
        sql!(
            "SELECT MAX(at) FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 AND verb = 'undo'
             UNION ALL SELECT MAX(at) FROM attic_entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 AND verb = 'undo' LIMIT 2"
        ),
        args![noun.as_str(), id],
    )?;
    Ok(lasts.into_iter().filter_map(|(at,)| at).max())
}

/// Inserts an audit log entry, numbered as the next write to its entity. Two concurrent writers cannot get the same
/// number, so the second gets a conflict or is retried.
pub(crate) fn insert(tx: &mut Tx<'_>, entry: &AuditEntry) -> Result<()> {
    let last = find_last_write(tx, entry.noun, entry.noun_id)?;
    let (turn, at) = last.map_or((1, entry.at), |(turn, last)| (turn + 1, monotonic_timestamp(last, entry.at)));
    insert_as_turn(tx, entry, turn, at)
}

/// Takes the locks that every write needs, and adds no row.
pub fn probe_insert(tx: &mut Tx<'_>) -> Result<()> {
    let statement = sql!(
        "INSERT INTO entry (county_id, id, at, turn, verb, noun, noun_id, post, actor, facts)
         SELECT county_id, id, at, turn, verb, noun, noun_id, post, actor, facts FROM entry WHERE county_id = $1 AND id = $2"
    );
    tx.execute(statement, args![uuid::Uuid::nil()]).map(drop)
}

pub(crate) fn insert_as_turn(tx: &mut Tx<'_>, entry: &AuditEntry, turn: i64, at: Timestamp) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO entry (county_id, id, at, turn, verb, noun, noun_id, post, actor, facts)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)"
        ),
        args![
            entry.id,
            at,
            turn,
            entry.verb.as_str(),
            entry.noun.as_str(),
            entry.noun_id,
            entry.role.map(StrEnum::as_str),
            entry.actor.map(|a| a.to_vec()),
            entry.facts.as_str(),
        ],
    )?;
    for matter in &entry.matters {
        tx.execute(
            sql!("INSERT INTO entry_matter (county_id, matter_id, entry_id) VALUES ($1, $2, $3)"),
            args![*matter, entry.id],
        )?;
    }
    for salt in &entry.salts {
        let (field, salt) = salts::mask_salt(tx, entry.noun, entry.id, salt.field, salt.salt);
        tx.execute(
            sql!("INSERT INTO entry_salt (county_id, entry_id, field, salt) VALUES ($1, $2, $3, $4)"),
            args![entry.id, field, salt],
        )?;
    }
    Ok(())
}

/// An entry as stored in the database.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredEntry {
    /// The entry, without its matters and salts.
    pub entry: AuditEntry,
    /// The position of this write among all writes to the same entity, from 1.
    pub turn: i64,
    /// The sequence number, once the entry is in the hash chain.
    pub seq: Option<i64>,
    /// The scheme by which the entry's chain hash was computed.
    pub hash_kind: Option<String>,
    pub hash: Option<Vec<u8>>,
    /// The packed salts, if the entry is archived.
    pub(super) packed: Option<Vec<u8>>,
}

impl StoredEntry {
    /// Loads the entry's salts that have not been erased. Call it in the transaction that read the entry, because the
    /// entry may be archived afterwards.
    pub fn load_remaining_salts(&self, tx: &mut Tx<'_>) -> Result<EntrySalts> {
        let stored = match &self.packed {
            None => salts::load_unarchived_salts(tx, self.entry.id)?,
            Some(packed) => salts::unpack_salts(packed).ok_or_else(|| self.corrupt_salts_error())?,
        };
        salts::unmask_salts(tx, self.entry.id, stored)
    }

    pub(super) fn corrupt_salts_error(&self) -> Error {
        Error::Corrupt { table: "attic_entry", column: "salts".to_owned(), id: self.entry.id.to_string() }
    }

    /// Loads the entry's matters, in order. Call it in the transaction that read the entry.
    pub fn load_matters(&self, tx: &mut Tx<'_>) -> Result<Vec<MatterId>> {
        let rows: Vec<(MatterId,)> = if self.packed.is_some() {
            tx.fetch_all(
                sql!(
                    "SELECT matter_id FROM attic_matter WHERE county_id = $1 AND seq = $2 ORDER BY matter_id LIMIT 1000"
                ),
                args![self.seq],
            )
        } else {
            tx.fetch_all(
                sql!("SELECT matter_id FROM entry_matter WHERE county_id = $1 AND entry_id = $2 ORDER BY matter_id LIMIT 1000"),
                args![self.entry.id],
            )
        }?;
        Ok(rows.into_iter().map(|(id,)| id).collect())
    }

    pub fn seal_scheme(&self) -> Option<SealScheme> {
        self.hash_kind.as_deref().and_then(SealScheme::parse)
    }

    pub fn has_legacy_seal(&self) -> bool {
        self.seal_scheme() == Some(SealScheme::Sha256)
    }

    /// Whether the entry's fields were removed after it was hashed. Such an entry can be verified only through the
    /// anchor entry, which holds its digest.
    pub(super) fn are_fields_removed(&self) -> bool {
        self.has_legacy_seal() && self.entry.facts == CLEARED_FACTS_JSON
    }

    pub(crate) fn stored_seal(&self) -> Option<SealHash> {
        self.hash.as_deref().and_then(|hash| hash.try_into().ok()).map(SealHash)
    }

    /// Recomputes the entry's chain hash from its content and the previous entry's hash. The entry's matters must be
    /// loaded.
    pub(super) fn expected_seal(&self, before: SealHash) -> Option<SealHash> {
        Some(compute_seal(
            self.seal_scheme()?,
            before,
            self.seq?,
            self.turn,
            &self.entry.canonical_json(),
            self.entry.vote_count_marker_hash(),
        ))
    }
}

/// Returns the chain hash of the entry before number `seq`, or `None` if the log is damaged.
pub fn find_previous_seal(tx: &mut Tx<'_>, seq: i64) -> Result<Option<SealHash>> {
    if seq <= 1 {
        return Ok(Some(SealHash::GENESIS_HASH));
    }
    let row: Option<(Vec<u8>,)> = tx.fetch_optional(
        sql!(
            "SELECT hash FROM entry WHERE county_id = $1 AND seq = $2 AND hash IS NOT NULL
             UNION ALL SELECT hash FROM attic_entry WHERE county_id = $1 AND seq = $2 AND hash IS NOT NULL LIMIT 1"
        ),
        args![seq - 1],
    )?;
    Ok(row.and_then(|(hash,)| <[u8; 32]>::try_from(hash).ok()).map(SealHash))
}

impl FromRow for StoredEntry {
    const TABLE: &'static str = "entry";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let id = row.get()?;
        let at = row.get()?;
        let turn = row.get()?;
        let verb = row.get_enum::<AuditVerb>()?;
        let noun = row.get_enum::<EntityKind>()?;
        let noun_id: Uuid = row.get()?;
        let role = row.get_enum_or_none::<StaffRole>()?;
        let actor: Option<Vec<u8>> = row.get()?;
        let actor = actor.map(|a| <[u8; 32]>::try_from(a).map_err(|_| row.corrupt_error())).transpose()?;
        let facts = row.get()?;
        let entry =
            AuditEntry { id, at, verb, noun, noun_id, role, actor, matters: Vec::new(), facts, salts: Vec::new() };
        Ok(Self { entry, turn, seq: row.get()?, hash_kind: row.get()?, hash: row.get()?, packed: None })
    }
}

/// An entry from the live table or the archive. The last columns hold the packed salts and facts, or NULL for a live entry.
pub(crate) struct LiveOrArchivedRow(pub(crate) StoredEntry);

impl FromRow for LiveOrArchivedRow {
    const TABLE: &'static str = "entry";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let mut stored = StoredEntry::from_row(row)?;
        stored.packed = row.get()?;
        stored.entry.facts = super::packed_facts::read_packed_facts(row, stored.entry.facts)?;
        Ok(Self(stored))
    }
}

/// One line of a matter's timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedEntry {
    pub id: EntryId,
    pub at: Timestamp,
    pub verb: AuditVerb,
    pub noun: EntityKind,
    pub noun_id: Uuid,
    pub role: Option<StaffRole>,
}

impl FromRow for ListedEntry {
    const TABLE: &'static str = "entry";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            at: row.get()?,
            verb: row.get_enum()?,
            noun: row.get_enum()?,
            noun_id: row.get()?,
            role: row.get_enum_or_none()?,
        })
    }
}

/// Lists a matter's entries in chronological order, after the cursor `after`.
pub fn list_by_matter(
    tx: &mut Tx<'_>,
    matter: MatterId,
    after: Option<(Timestamp, EntryId)>,
    rows_max: u32,
) -> Result<Vec<ListedEntry>> {
    let (at, id) = after.map_or((-1, Uuid::nil()), |(at, id)| (at.millis(), id.uuid()));
    tx.fetch_all(
        sql!(
            "SELECT e.id AS id, e.at AS at, e.verb, e.noun, e.noun_id, e.post
             FROM entry_matter m JOIN entry e ON e.county_id = m.county_id AND e.id = m.entry_id
             WHERE m.county_id = $1 AND m.matter_id = $2 AND (e.at, e.id) > ($3, $4)
             UNION ALL SELECT e.id, e.at, e.verb, e.noun, e.noun_id, e.post
             FROM attic_matter m JOIN attic_entry e ON e.county_id = m.county_id AND e.seq = m.seq
             WHERE m.county_id = $1 AND m.matter_id = $2 AND (e.at, e.id) > ($3, $4)
             ORDER BY at, id LIMIT $5"
        ),
        args![matter, at, id, rows_max],
    )
}

/// Returns the timestamp of the last entry in the hash chain, if any.
pub fn find_last_sealed_time(tx: &mut Tx<'_>) -> Result<Option<Timestamp>> {
    let Some((seq, _)) = super::export::find_chain_head(tx)? else { return Ok(None) };
    let at: Option<(Timestamp,)> =
        tx.fetch_optional(sql!("SELECT at FROM entry WHERE county_id = $1 AND seq = $2 LIMIT 1"), args![seq])?;
    Ok(at.map(|(at,)| at))
}

/// Returns the number of entries dated after `after` and up to `until`, and their latest timestamp. Scans the whole
/// log.
pub fn count_in_time_range(tx: &mut Tx<'_>, after: Timestamp, until: Timestamp) -> Result<(i64, Option<Timestamp>)> {
    tx.fetch_one(
        sql!(
            "SELECT COUNT(*), MAX(at) FROM (SELECT at FROM entry WHERE county_id = $1 AND at > $2 AND at <= $3
                 UNION ALL SELECT at FROM attic_entry WHERE county_id = $1 AND at > $2 AND at <= $3) e"
        ),
        args![after, until],
    )
}

/// Returns the timestamp of the oldest entry that is not yet in the hash chain, if any.
pub fn find_oldest_unsealed_time(tx: &mut Tx<'_>) -> Result<Option<Timestamp>> {
    let at: Option<(Timestamp,)> =
        tx.fetch_optional(sql!("SELECT at FROM entry WHERE county_id = $1 AND seq IS NULL ORDER BY at LIMIT 1"), &[])?;
    Ok(at.map(|(at,)| at))
}

pub fn find_last_entry(tx: &mut Tx<'_>, noun: EntityKind, noun_id: Uuid) -> Result<Option<StoredEntry>> {
    find_last_entry_until(tx, noun, noun_id, Timestamp::from_millis(i64::MAX))
}

/// The entity's last entry that is not dated after `until`.
pub(crate) fn find_last_entry_until(
    tx: &mut Tx<'_>,
    noun: EntityKind,
    noun_id: Uuid,
    until: Timestamp,
) -> Result<Option<StoredEntry>> {
    let lasts: Vec<LiveOrArchivedRow> = tx.fetch_all(
        sql!(
            "SELECT id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash, NULL, NULL FROM (
                 SELECT * FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 AND at <= $4 ORDER BY turn DESC LIMIT 1) h
             UNION ALL SELECT id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash, salts, packed_facts FROM (
                 SELECT * FROM attic_entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 AND at <= $4 ORDER BY turn DESC LIMIT 1) a"
        ),
        args![noun.as_str(), noun_id, until],
    )?;
    Ok(lasts.into_iter().map(|LiveOrArchivedRow(stored)| stored).max_by_key(|stored| stored.turn))
}
