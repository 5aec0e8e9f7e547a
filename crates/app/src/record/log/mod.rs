//! The county's signed public log of days (docs/formats/log.md). Most functions here block.

mod close;
mod days_file;
pub mod proof;
pub mod recover;

use crate::{Error, Result};
use civic::hex::decode_hex_exact;
use civic::id::CountyId;
use civic::time::Day;
use close::compute_new_days;
pub use close::{advance_log, advance_log_within};
pub use days_file::DAYS_FILE_NAME;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, VecDeque};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use store::record::log::{self as rows, LogDay, SealedValue};
use store::{Db, Tx, UnauditedWriteReason};
use transparency::day::Leaf;
use transparency::note::{LOG_KEY, Signer};
use transparency::policy::{Policy, Witness};

/// The causes of two internal errors that an operator can mend. The commands translate them.
pub const CLOCK_JUMPED: &str = "the clock has jumped, so no day is signed; see `wugong doctor`";
pub const FOREIGN_LEAVES: &str = "those leaves have no day in common with this log";

/// Gets an address, or posts a text to it. Returns status and body, or why there is no answer.
pub type LogClient = Arc<dyn Fn(&str, Option<&str>) -> std::result::Result<(u16, String), String> + Send + Sync>;

/// After so many days without a cosignature, pages and `doctor` say so.
pub const WITNESS_SILENCE_DAYS: i32 = 3;

/// The files are read at each use, so a new key or witness needs no restart.
#[derive(Clone, Default)]
pub struct LogSettings {
    pub signing_key_file: Option<PathBuf>,
    pub witness_policy: Option<PathBuf>,
    pub client: Option<LogClient>,
}

pub(super) fn file_error(path: &Path, why: impl std::fmt::Display) -> Error {
    Error::Internal(format!("{}: {why}", path.display()))
}

impl LogSettings {
    /// The newest key first.
    pub fn load_signers(&self, origin: &str) -> Result<Vec<Signer>> {
        let Some(path) = &self.signing_key_file else { return Ok(Vec::new()) };
        let text = std::fs::read_to_string(path).map_err(|error| file_error(path, error))?;
        let all: Option<Vec<Signer>> =
            text.split_whitespace().map(|seed| Signer::new(origin, LOG_KEY, &decode_hex_exact(seed)?)).collect();
        all.filter(|all| !all.is_empty())
            .ok_or_else(|| file_error(path, "each line must be a key of 64 hexadecimal digits"))
    }

    pub fn load_witnesses(&self) -> Result<Vec<Witness>> {
        let Some(path) = &self.witness_policy else { return Ok(Vec::new()) };
        let text = std::fs::read_to_string(path).map_err(|error| file_error(path, error))?;
        Ok(Policy::parse(&text).map_err(|line| file_error(path, format!("line {line} is wrong or missing")))?.witnesses)
    }

    pub(super) fn call(&self, url: &str, body: Option<&str>) -> std::result::Result<(u16, String), String> {
        self.client.as_ref().ok_or("this process calls no other server")?(url, body)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum WitnessProblem {
    NoAnswer(String),
    UnknownOrigin,
    UntrustedKey,
    OtherHistory,
    /// It holds more days than this database.
    Ahead,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WitnessStatus {
    /// The size that it last said it holds.
    pub size: usize,
    pub first_cosigned_on: Option<Day>,
    /// The last day of this database's log that it cosigned.
    pub holds_until: Option<Day>,
    pub problem: Option<WitnessProblem>,
}

impl WitnessStatus {
    pub fn is_overdue(&self, today: Day) -> bool {
        self.holds_until.or(self.first_cosigned_on).is_none_or(|day| day.days_until(today) > WITNESS_SILENCE_DAYS)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogState {
    pub origin: String,
    /// The key that the log began with or last announced.
    pub key: String,
    pub checkpoint: String,
    /// The last checkpoint that every witness cosigned. Proofs use it while one is absent.
    pub witnessed: String,
    /// A restore that the next leaves declare: the last day that still matches, and the day of the restore.
    pub restored: Option<(Day, Day)>,
    /// Whether no day is closed, because somebody may hold later ones.
    pub is_halted: bool,
    /// The days on which an earlier log was given up.
    pub restarts: Vec<Day>,
    /// By verifier key.
    pub witnesses: BTreeMap<String, WitnessStatus>,
}

#[derive(Clone, Debug)]
pub struct PublicLog {
    pub county: CountyId,
    pub state: LogState,
    pub days: Vec<LogDay>,
    stored_state: String,
}

impl PublicLog {
    pub fn load(tx: &mut Tx<'_>) -> Result<Self> {
        let days = rows::list_days(tx)?;
        Self::load_with_days(tx, days)
    }

    /// Has the state, the losses and the last day. Proofs and new checkpoints need `load`.
    pub fn load_summary(tx: &mut Tx<'_>) -> Result<Self> {
        let days = rows::list_restores_and_last_day(tx)?;
        Self::load_with_days(tx, days)
    }

    fn load_with_days(tx: &mut Tx<'_>, days: Vec<LogDay>) -> Result<Self> {
        let (county, stored_state) = (tx.county(), rows::get_state(tx)?);
        let state = if stored_state.is_empty() {
            // Neither part changes when the county moves. It is short, because every receipt's QR code holds it.
            let code = store::people::county::get_current(tx)?.division_code;
            let origin = format!("wugong/{code:.6}/{:08x}", county.uuid().as_u128() & 0xffff_ffff);
            LogState { origin, ..LogState::default() }
        } else {
            serde_json::from_str(&stored_state)
                .map_err(|error| Error::Internal(format!("the state of the log: {error}")))?
        };
        Ok(Self { county, state, days, stored_state })
    }

    /// Stores the state and the days from the position `from` on. From 0, they replace all days. Of two processes, one fails.
    fn save(&mut self, db: &Db, from: usize) -> Result<()> {
        let state = serde_json::to_string(&self.state).map_err(|error| Error::Internal(error.to_string()))?;
        let days = self.days.get(from..).unwrap_or_default().to_vec();
        if state == self.stored_state && days.is_empty() {
            return Ok(());
        }
        let before = std::mem::replace(&mut self.stored_state, state.clone());
        db.write_blocking(self.county, move |tx| {
            rows::replace_state(tx, &before, &state)?;
            if from == 0 {
                rows::delete_days(tx)?;
            }
            days.iter().try_for_each(|day| rows::insert_day(tx, day))?;
            Ok(tx.commit_unaudited(UnauditedWriteReason::Log, ()))
        })
    }

    pub fn list_leaf_texts(&self) -> Vec<String> {
        self.days.iter().map(|day| day.leaf.clone()).collect()
    }

    pub fn list_leaves(&self) -> Vec<Leaf> {
        self.days.iter().filter_map(|day| Leaf::parse(&day.leaf)).collect()
    }

    pub fn get_status(&self, witness: &Witness) -> WitnessStatus {
        self.state.witnesses.get(&witness.key.to_string()).cloned().unwrap_or_default()
    }

    /// The first and last day of each loss, also of one that no leaf declares yet.
    pub fn list_losses(&self) -> Vec<(Day, Day)> {
        transparency::day::list_losses(&self.list_leaves(), self.state.restored)
    }

    /// The number of the last entry in the first `days` days.
    fn count_entries(&self, days: usize) -> i64 {
        self.days.iter().take(days).rev().find_map(|day| day.last_seq).unwrap_or_default()
    }

    pub fn to_exported(&self) -> ExportedLog {
        ExportedLog {
            leaves: self.list_leaf_texts().concat(),
            last_entries: self.days.iter().map(|day| day.last_seq).collect(),
            checkpoints: [self.state.checkpoint.clone(), self.state.witnessed.clone()],
            restored: self.state.restored,
        }
    }
}

/// What an auditor needs to recompute every day.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExportedLog {
    pub leaves: String,
    pub last_entries: Vec<Option<i64>>,
    /// The newest, and the newest that every witness cosigned.
    pub checkpoints: [String; 2],
    pub restored: Option<(Day, Day)>,
}

/// The first line of an export, and the number of its last entry.
pub fn format_export_header(tx: &mut Tx<'_>) -> Result<(String, i64)> {
    let (head, log) = (store::record::export::find_chain_head(tx)?, PublicLog::load(tx)?);
    let mut line = store::record::export::format_header_line(log.county.uuid(), head);
    if !log.days.is_empty() {
        line = format!("{},\"log\":{}}}\n", line.trim_end_matches("}\n"), serde_json::json!(log.to_exported()));
    }
    Ok((line, head.map_or(0, |(seq, _)| seq)))
}

/// Reads sealed entries in order, a page at a time.
pub struct EntryReader<'d> {
    db: &'d Db,
    county: CountyId,
    page: VecDeque<SealedValue>,
    has_ended: bool,
    /// The number and seal of the last entry taken.
    seq: i64,
    seal: [u8; 32],
}

impl<'d> EntryReader<'d> {
    pub fn open(db: &'d Db, county: CountyId, after: i64) -> Result<Self> {
        let seal =
            db.read_blocking(county, move |tx| store::record::entry::find_previous_seal(tx, after.saturating_add(1)))?;
        Ok(Self {
            db,
            county,
            page: VecDeque::new(),
            has_ended: false,
            seq: after,
            seal: seal.map_or([0; 32], |seal| seal.0),
        })
    }

    fn peek(&mut self) -> Result<Option<SealedValue>> {
        if self.page.is_empty() && !self.has_ended {
            let after = self.seq;
            self.page = self.db.read_blocking(self.county, move |tx| rows::list_sealed_values(tx, after))?.into();
            self.has_ended = self.page.is_empty();
        }
        Ok(self.page.front().copied())
    }

    pub fn take_if(&mut self, is_wanted: impl Fn(&SealedValue) -> bool) -> Result<Option<SealedValue>> {
        let next = self.peek()?.filter(is_wanted);
        if let Some(next) = next {
            self.page.pop_front();
            (self.seq, self.seal) = (next.seq, next.seal);
        }
        Ok(next)
    }

    fn take_values_while(&mut self, is_wanted: impl Fn(&SealedValue) -> bool) -> Result<Vec<[u8; 32]>> {
        std::iter::from_fn(|| self.take_if(&is_wanted).transpose()).map(|one| Ok(one?.value)).collect()
    }
}
