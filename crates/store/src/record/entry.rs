//! Entries: written with their noun, read back for timelines and for checking. A reader looks in `entry` and in the [`crate::attic`].

pub use super::salts::{Salts, erase_salt, erase_salts};

use super::salts;
use crate::{Error, FromRow, Reader, Result, Tx, args, sql};
use civic::id::{EntryId, MatterId};
use civic::people::standing::Post;
use civic::record::anchor::CLEARED;
use civic::record::{Entry, Hash, HashKind, Noun, Verb, not_before, seal};
use civic::time::Timestamp;
use civic::token::Token;
use uuid::Uuid;

/// Writes one entry. Its turn is the next one of its noun: two writers of the same noun at the same instant cannot both have
/// it, and the second one is answered with a clash or run again.
pub(crate) fn put(tx: &mut Tx<'_>, entry: &Entry) -> Result<()> {
    let lasts: Vec<(i64, Timestamp)> = tx.all(
        sql!(
            "SELECT turn, at FROM (SELECT turn, at FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 ORDER BY turn DESC LIMIT 1) h
             UNION ALL
             SELECT turn, at FROM (SELECT turn, at FROM attic_entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 ORDER BY turn DESC LIMIT 1) a"
        ),
        args![entry.noun.as_str(), entry.noun_id],
    )?;
    let last = lasts.into_iter().max();
    let (turn, at) = last.map_or((1, entry.at), |(turn, last)| (turn + 1, not_before(last, entry.at)));
    tx.run(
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
            entry.post.map(Token::as_str),
            entry.actor.map(|a| a.to_vec()),
            entry.facts.as_str(),
        ],
    )?;
    for matter in &entry.matters {
        tx.run(
            sql!("INSERT INTO entry_matter (county_id, matter_id, entry_id) VALUES ($1, $2, $3)"),
            args![*matter, entry.id],
        )?;
    }
    for salt in &entry.salts {
        tx.run(
            sql!("INSERT INTO entry_salt (county_id, entry_id, field, salt) VALUES ($1, $2, $3, $4)"),
            args![entry.id, salt.field, salt.salt],
        )?;
    }
    Ok(())
}

/// An entry as it lies in the table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stored {
    /// The entry, without its matters and salts.
    pub entry: Entry,
    /// Which write of its noun it is, from 1.
    pub turn: i64,
    /// Its number once sealed.
    pub seq: Option<i64>,
    /// By which hash it was sealed.
    pub hash_kind: Option<String>,
    /// Its seal.
    pub hash: Option<Vec<u8>>,
    /// Its salts, if it lies in the attic.
    pub(super) packed: Option<Vec<u8>>,
}

impl Stored {
    /// Its salts that are still there. Ask in the transaction that read the entry: afterwards it may have moved.
    pub fn salts(&self, tx: &mut Tx<'_>) -> Result<Salts> {
        let Some(packed) = &self.packed else { return salts::of_hot(tx, self.entry.id) };
        salts::unpack(packed).ok_or_else(|| self.bad_salts())
    }

    pub(super) fn bad_salts(&self) -> Error {
        Error::Corrupt { table: "attic_entry", column: "salts".to_owned(), id: self.entry.id.to_string() }
    }

    /// Its matters, in order. Ask in the transaction that read the entry.
    pub fn matters(&self, tx: &mut Tx<'_>) -> Result<Vec<MatterId>> {
        let rows: Vec<(MatterId,)> = if self.packed.is_some() {
            tx.all(
                sql!(
                    "SELECT matter_id FROM attic_matter WHERE county_id = $1 AND seq = $2 ORDER BY matter_id LIMIT 1000"
                ),
                args![self.seq],
            )
        } else {
            tx.all(
                sql!("SELECT matter_id FROM entry_matter WHERE county_id = $1 AND entry_id = $2 ORDER BY matter_id LIMIT 1000"),
                args![self.entry.id],
            )
        }?;
        Ok(rows.into_iter().map(|(id,)| id).collect())
    }

    /// How it was sealed.
    pub fn kind(&self) -> Option<HashKind> {
        self.hash_kind.as_deref().and_then(HashKind::parse)
    }

    /// Whether it has a seal of the old kind.
    pub fn is_old(&self) -> bool {
        self.kind() == Some(HashKind::Sha256)
    }

    /// Whether its facts were removed after it was sealed. Only the anchor can vouch for it then.
    pub(super) fn is_cleared(&self) -> bool {
        self.is_old() && self.entry.facts == CLEARED
    }

    /// The seal that stands with it.
    pub(crate) fn seal(&self) -> Option<Hash> {
        self.hash.as_deref().and_then(|hash| hash.try_into().ok()).map(Hash)
    }

    /// The seal that follows from it after `before`. Its matters must have been read.
    pub(super) fn follows(&self, before: Hash) -> Option<Hash> {
        Some(seal(self.kind()?, before, self.seq?, self.turn, &self.entry.canonical(), self.entry.mark()))
    }
}

/// The seal before the entry of that number; `None` in a damaged record.
pub(super) fn seal_before(tx: &mut Tx<'_>, seq: i64) -> Result<Option<Hash>> {
    if seq <= 1 {
        return Ok(Some(Hash::START));
    }
    let row: Option<(Vec<u8>,)> = tx.optional(
        sql!(
            "SELECT hash FROM entry WHERE county_id = $1 AND seq = $2 AND hash IS NOT NULL
             UNION ALL SELECT hash FROM attic_entry WHERE county_id = $1 AND seq = $2 AND hash IS NOT NULL LIMIT 1"
        ),
        args![seq - 1],
    )?;
    Ok(row.and_then(|(hash,)| <[u8; 32]>::try_from(hash).ok()).map(Hash))
}

impl FromRow for Stored {
    const TABLE: &'static str = "entry";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let id = row.get()?;
        let at = row.get()?;
        let turn = row.get()?;
        let verb = row.token::<Verb>()?;
        let noun = row.token::<Noun>()?;
        let noun_id: Uuid = row.get()?;
        let post = row.token_or_none::<Post>()?;
        let actor: Option<Vec<u8>> = row.get()?;
        let actor = actor.map(|a| <[u8; 32]>::try_from(a).map_err(|_| row.corrupt())).transpose()?;
        let facts = row.get()?;
        let entry = Entry { id, at, verb, noun, noun_id, post, actor, matters: Vec::new(), facts, salts: Vec::new() };
        Ok(Self { entry, turn, seq: row.get()?, hash_kind: row.get()?, hash: row.get()?, packed: None })
    }
}

/// An entry of either table. After its own columns come its packed salts, or NULL for a hot one.
pub(super) struct Either(pub(super) Stored);

impl FromRow for Either {
    const TABLE: &'static str = "entry";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let mut stored = Stored::from_row(row)?;
        stored.packed = row.get()?;
        Ok(Self(stored))
    }
}

/// One line of a matter's timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedEntry {
    pub id: EntryId,
    pub at: Timestamp,
    /// What was done.
    pub verb: Verb,
    pub noun: Noun,
    pub noun_id: Uuid,
    pub post: Option<Post>,
}

impl FromRow for ListedEntry {
    const TABLE: &'static str = "entry";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            at: row.get()?,
            verb: row.token()?,
            noun: row.token()?,
            noun_id: row.get()?,
            post: row.token_or_none()?,
        })
    }
}

/// The entries of a matter in the order in which they happened, after `after`, at most `rows_max`.
pub fn of_matter(
    tx: &mut Tx<'_>,
    matter: MatterId,
    after: Option<(Timestamp, EntryId)>,
    rows_max: u32,
) -> Result<Vec<ListedEntry>> {
    let (at, id) = after.map_or((-1, Uuid::nil()), |(at, id)| (at.millis(), id.uuid()));
    tx.all(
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

/// When the entry that was sealed last was written; `None` before the first.
pub fn last_sealed(tx: &mut Tx<'_>) -> Result<Option<Timestamp>> {
    let Some((seq, _)) = super::export::head(tx)? else { return Ok(None) };
    let at: Option<(Timestamp,)> =
        tx.optional(sql!("SELECT at FROM entry WHERE county_id = $1 AND seq = $2 LIMIT 1"), args![seq])?;
    Ok(at.map(|(at,)| at))
}

/// The number of entries that are dated after `after` and up to `until`, and the latest of their times. It reads the whole record.
pub fn dated(tx: &mut Tx<'_>, after: Timestamp, until: Timestamp) -> Result<(i64, Option<Timestamp>)> {
    tx.one(
        sql!(
            "SELECT COUNT(*), MAX(at) FROM (SELECT at FROM entry WHERE county_id = $1 AND at > $2 AND at <= $3
                 UNION ALL SELECT at FROM attic_entry WHERE county_id = $1 AND at > $2 AND at <= $3) e"
        ),
        args![after, until],
    )
}

/// When the oldest entry was written that waits for its seal.
pub fn unsealed_since(tx: &mut Tx<'_>) -> Result<Option<Timestamp>> {
    let at: Option<(Timestamp,)> =
        tx.optional(sql!("SELECT at FROM entry WHERE county_id = $1 AND seq IS NULL ORDER BY at LIMIT 1"), &[])?;
    Ok(at.map(|(at,)| at))
}

/// The last entry of a noun.
pub fn last_of(tx: &mut Tx<'_>, noun: Noun, noun_id: Uuid) -> Result<Option<Stored>> {
    let lasts: Vec<Either> = tx.all(
        sql!(
            "SELECT id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash, NULL FROM (
                 SELECT * FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 ORDER BY turn DESC LIMIT 1) h
             UNION ALL SELECT id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash, salts FROM (
                 SELECT * FROM attic_entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 ORDER BY turn DESC LIMIT 1) a"
        ),
        args![noun.as_str(), noun_id],
    )?;
    Ok(lasts.into_iter().map(|Either(stored)| stored).max_by_key(|stored| stored.turn))
}
