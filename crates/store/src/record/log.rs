//! Storage of the public log of days, and the entries that its days and proofs are made from.

use super::entry::{StoredEntry, find_last_entry};
use super::verify::{all_verifiers, load_sealed_page};
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::cash::Month;
use civic::id::CashbookId;
use civic::record::{DossierTextVisibility, EntityKind, SealHash, entry_digest};
use civic::time::{Day, Timestamp};
use uuid::Uuid;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogDay {
    pub day: Day,
    /// `None` for a day that a restore lost.
    pub last_seq: Option<i64>,
    pub leaf: String,
}

impl FromRow for LogDay {
    const TABLE: &'static str = "log_day";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { day: row.get()?, last_seq: row.get()?, leaf: row.get()? })
    }
}

pub fn list_days(tx: &mut Tx<'_>) -> Result<Vec<LogDay>> {
    tx.fetch_all(sql!("SELECT day, last_seq, leaf FROM log_day WHERE county_id = $1 ORDER BY day LIMIT 100000"), &[])
}

/// The days whose leaf tells of a restore, and the last day.
pub fn list_restores_and_last_day(tx: &mut Tx<'_>) -> Result<Vec<LogDay>> {
    tx.fetch_all(
        sql!(
            "SELECT day, last_seq, leaf FROM log_day WHERE county_id = $1
             AND (leaf LIKE '%restored %' OR day = (SELECT MAX(day) FROM log_day WHERE county_id = $1)) ORDER BY day LIMIT 100000"
        ),
        &[],
    )
}

pub fn insert_day(tx: &mut Tx<'_>, one: &LogDay) -> Result<()> {
    tx.execute_one(
        sql!("INSERT INTO log_day (county_id, day, last_seq, leaf) VALUES ($1, $2, $3, $4)"),
        args![one.day, one.last_seq, &one.leaf],
    )
}

pub fn delete_days(tx: &mut Tx<'_>) -> Result<u64> {
    tx.execute(sql!("DELETE FROM log_day WHERE county_id = $1"), &[])
}

/// Empty before the first checkpoint.
pub fn get_state(tx: &mut Tx<'_>) -> Result<String> {
    let row: Option<(String,)> = tx.fetch_optional(sql!("SELECT state FROM log_state WHERE county_id = $1"), &[])?;
    Ok(row.unwrap_or_default().0)
}

/// `Error::Clash` unless the stored state is still `before`.
pub fn replace_state(tx: &mut Tx<'_>, before: &str, state: &str) -> Result<()> {
    tx.execute_one(
        sql!(
            "INSERT INTO log_state (county_id, state) VALUES ($1, $2)
             ON CONFLICT (county_id) DO UPDATE SET state = excluded.state WHERE log_state.state = $3"
        ),
        args![state, before],
    )
}

/// What a day's tree needs of a sealed entry. An unreadable entry has zeros, so its day does not match.
#[derive(Clone, Copy, Debug)]
pub struct SealedValue {
    pub seq: i64,
    pub at: Timestamp,
    pub value: [u8; 32],
    pub seal: [u8; 32],
}

impl StoredEntry {
    /// The entry's matters must be loaded.
    pub fn to_sealed_value(&self) -> Option<SealedValue> {
        let SealHash(seal) = self.stored_seal()?;
        let value = if self.has_legacy_seal() { seal } else { entry_digest(self.turn, &self.entry.canonical_json()).0 };
        Some(SealedValue { seq: self.seq?, at: self.entry.at, value, seal })
    }

    /// The current texts of the entry's row that anybody may read, as field, text and salt.
    pub fn load_public_texts(&self, tx: &mut Tx<'_>) -> Result<Vec<(&'static str, String, [u8; 16])>> {
        let Some(check) = all_verifiers().into_iter().find(|one| one.noun == self.entry.noun) else {
            return Ok(Vec::new());
        };
        let (shown, texts) = match (check.texts)(tx, self.entry.noun_id)? {
            Some((DossierTextVisibility::Texts(shown), texts)) => (shown, texts),
            Some((_, texts)) if self.entry.noun == EntityKind::Place => (["name"].as_slice(), texts),
            _ => return Ok(Vec::new()),
        };
        let salts = self.load_remaining_salts(tx)?;
        let with_salt = |(field, text)| Some((field, text, salts.iter().find(|(known, _)| known == field)?.1));
        Ok(texts.into_iter().filter(|(field, _)| shown.contains(field)).filter_map(with_salt).collect())
    }
}

/// One page of the entries after the number `after`.
pub fn list_sealed_values(tx: &mut Tx<'_>, after: i64) -> Result<Vec<SealedValue>> {
    let unreadable = |seq| SealedValue { seq, at: Timestamp::from_millis(0), value: [0; 32], seal: [0; 32] };
    let page = load_sealed_page(tx, after)?.into_iter();
    Ok(page
        .filter_map(|row| row.stored.ok().and_then(|one| one.to_sealed_value()).or(row.seq.map(unreadable)))
        .collect())
}

pub fn find_entry_by_number(tx: &mut Tx<'_>, seq: i64) -> Result<Option<StoredEntry>> {
    Ok(load_sealed_page(tx, seq.saturating_sub(1))?
        .into_iter()
        .find(|row| row.seq == Some(seq))
        .and_then(|row| row.stored.ok()))
}

/// An entity's last entry with its matters, or its last one up to the number `until`.
pub fn find_entry(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid, until: Option<i64>) -> Result<Option<StoredEntry>> {
    let Some(mut last) = find_last_entry(tx, noun, id)? else { return Ok(None) };
    if until.is_none_or(|until| last.seq.is_some_and(|seq| seq <= until)) {
        last.entry.matters = last.load_matters(tx)?;
        return Ok(Some(last));
    }
    let earlier = list_entry_numbers(tx, noun, id)?.into_iter().rfind(|seq| Some(*seq) <= until);
    earlier.map_or(Ok(None), |seq| find_entry_by_number(tx, seq))
}

/// The numbers of an entity's sealed entries, oldest first.
pub fn list_entry_numbers(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid) -> Result<Vec<i64>> {
    let rows: Vec<(i64, Option<i64>)> = tx.fetch_all(
        sql!(
            "SELECT turn, seq FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3
             UNION ALL SELECT turn, seq FROM attic_entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 ORDER BY turn LIMIT 10000"
        ),
        args![civic::token::StrEnum::as_str(noun), id],
    )?;
    Ok(rows.into_iter().filter_map(|(_, seq)| seq).collect())
}

pub fn list_movements_of_month(tx: &mut Tx<'_>, book: CashbookId, month: Month) -> Result<Vec<(Uuid,)>> {
    tx.fetch_all(
        sql!("SELECT id FROM movement WHERE county_id = $1 AND cashbook_id = $2 AND month = $3 ORDER BY number LIMIT 100000"),
        args![book, month],
    )
}
