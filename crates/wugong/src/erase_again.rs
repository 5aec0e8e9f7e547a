//! `erased.log` lists by id the erasures, and some acts that ended access or publicity. It outlives the database, so a restore can repeat them.

use crate::custody::changes;
use anyhow::{Context, Result, anyhow};
use civic::id::CountyId;
use installation::CommandFailure;
use installation::sentence;
use std::collections::BTreeMap;
use std::io::Write;
use std::path::Path;
use store::revocation::{self, RevocationNote};
use store::{Db, UnauditedWriteReason};

pub const ERASURE_LOG_FILE_NAME: &str = "erased.log";
const NOTES_PER_TRANSACTION: usize = 200;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ErasureReplayCounts {
    /// The number of persons, accounts, needs and questions that were erased again.
    pub erased: usize,
    /// The number of those that needed no action: already erased, or created after the backup.
    pub left: usize,
    /// The other grants that ended again, by table.
    pub revoked: BTreeMap<String, usize>,
}

impl ErasureReplayCounts {
    fn add(&mut self, note: &RevocationNote, changed: usize) {
        match note.table() {
            None => {
                self.erased += changed;
                self.left += note.count_targets() - changed;
            }
            Some(_) if changed == 0 => {}
            Some(table) => *self.revoked.entry(table.to_owned()).or_default() += changed,
        }
    }

    pub(crate) fn describe(&self) -> String {
        sentence!("restore-erased", erased = self.erased, left = self.left).to_line() + &self.describe_revoked()
    }

    pub(crate) fn describe_revoked(&self) -> String {
        if self.revoked.is_empty() {
            return String::new();
        }

        sentence!("restore-revoked", n = self.revoked.values().sum::<usize>()).to_line()
    }
}

pub(crate) fn append_to_log(data: &Path, lines: &str) -> std::io::Result<()> {
    let mut file = std::fs::OpenOptions::new().create(true).append(true).open(data.join(ERASURE_LOG_FILE_NAME))?;
    let length = file.metadata()?.len();

    // Half a line from a full disk would make the whole log unreadable.
    file.write_all(lines.as_bytes()).inspect_err(|_| drop(file.set_len(length)))?;
    file.sync_all()
}

pub(crate) fn format_lines(county: CountyId, notes: &[RevocationNote]) -> String {
    notes.iter().map(|note| format!("{county} {}\n", note.to_line())).collect()
}

/// Appends the county's new notes. A duplicate line does no harm.
pub(crate) fn log_revocations(db: &Db, county: CountyId, data: &Path) -> Result<()> {
    loop {
        let notes = db.read_blocking(county, revocation::list_unlogged)?;
        if notes.is_empty() {
            return Ok(());
        }

        append_to_log(data, &format_lines(county, &notes)).context(ERASURE_LOG_FILE_NAME)?;
        db.write_blocking(county, move |tx| {
            notes.iter().try_for_each(|note| revocation::mark_logged(tx, note))?;
            Ok::<_, store::Error>(tx.commit_unaudited(UnauditedWriteReason::Job, ()))
        })?;
    }
}

/// Repeats each act in the file. Idempotent. Lines about a county's hosting state are skipped, because an old or
/// foreign log must not stop a running county.
pub fn replay_erasures(db: &Db, path: &Path) -> Result<ErasureReplayCounts, CommandFailure> {
    let counties = installation::list_counties(db)?;
    let mut done = ErasureReplayCounts::default();

    for (id, notes) in read_notes(path).map_err(CommandFailure::from_usage_error)? {
        let Some(county) = counties.iter().find(|one| one.id == id) else {
            notes.iter().for_each(|note| done.add(note, 0));
            continue;
        };

        for batch in notes.chunks(NOTES_PER_TRANSACTION) {
            let own = batch.to_vec();
            let changed = installation::write_as_operator(&db.to_operator_handle(), county, move |uow| {
                let changed = own.iter().map(|note| note.repeat(uow)).collect::<store::Result<Vec<_>>>()?;
                app::moderation::decision::regenerate_changed_polls(uow, 0).map(|()| changed)
            })?;
            batch.iter().zip(changed).for_each(|(note, changed)| done.add(note, changed));
        }
    }

    Ok(done)
}

fn read_notes(path: &Path) -> Result<BTreeMap<CountyId, Vec<RevocationNote>>> {
    let source =
        std::fs::read_to_string(path).with_context(|| sentence!("restore-unreadable", path = path.display()))?;
    let mut notes = BTreeMap::<_, Vec<_>>::new();

    for (n, line) in
        (1..).zip(source.lines()).filter(|(_, line)| !line.trim().is_empty() && !changes::is_hosting_state_line(line))
    {
        let (county, note) = line
            .split_once(' ')
            .and_then(|(county, note)| CountyId::parse(county).zip(RevocationNote::parse(note)))
            .ok_or_else(|| anyhow!(sentence!("restore-log-line", n, path = path.display())))?;
        notes.entry(county).or_default().push(note);
    }

    Ok(notes)
}
