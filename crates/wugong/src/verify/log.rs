//! Checks a record against what was kept outside it: a noted seal, the signed days, a witness's keys and leaves.

use crate::public_log::to_failure;
use anyhow::{Context, Result, anyhow};
use app::Locale;
use app::record::log::{EntryReader, ExportedLog, PublicLog};
use civic::hex::decode_hex_exact;
use civic::id::CountyId;
use civic::time::{CountyTimeZone, Day, Timestamp};
use clap::Args;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use store::Db;
use transparency::Hash;
use transparency::day::{DayChecker, Leaf, format_leaves, list_losses, parse_leaves};
use transparency::note::Checkpoint;
use transparency::policy::Policy;

#[derive(Args, Debug, Default)]
pub struct TrustOptions {
    /// With a record: a seal that somebody noted; it must still stand at that number
    #[arg(long, value_name = "NUMBER:HASH", value_parser = parse_seal, conflicts_with = "inputs")]
    pub seal: Vec<(i64, Hash)>,
    /// The keys to trust, as the witness publishes them at /witness/policy
    #[arg(long, value_name = "POLICY", value_parser = read_policy, conflicts_with = "inputs")]
    pub trust: Option<Box<Policy>>,
    /// With a record: the list of days from the witness, or one that you kept
    #[arg(long, value_name = "FILE", value_parser = read_leaves, conflicts_with = "inputs")]
    pub leaves: Option<Box<[Leaf]>>,
    /// With a dossier, an audit bundle or a receipt: its proof
    #[arg(long, value_name = "FILE", requires_all = ["file", "trust"])]
    pub proof: Option<PathBuf>,
}

fn parse_seal(text: &str) -> Result<(i64, Hash)> {
    let text = text.replace(char::is_whitespace, "").replace(',', "").to_lowercase();
    text.split_once([':', '：'])
        .and_then(|(number, hash)| Some((number.parse().ok().filter(|number| *number > 0)?, decode_hex_exact(hash)?)))
        .context("expected the number of entries, a colon, and all 64 digits of the seal")
}

fn read_policy(path: &str) -> Result<Box<Policy>> {
    Policy::parse(&std::fs::read_to_string(path)?)
        .map(Box::new)
        .map_err(|line| anyhow!("line {line} of this policy is wrong or missing"))
}

fn read_leaves(path: &str) -> Result<Box<[Leaf]>> {
    let leaves = parse_leaves(&std::fs::read_to_string(path)?.replace('\r', "")).filter(|leaves| !leaves.is_empty());
    Ok(leaves.context("this is no list of days that follow each other")?.into())
}

/// Sentences for the terminal, and whether one of them is a fault.
#[derive(Clone, Debug, Default)]
pub struct Findings {
    pub lines: Vec<String>,
    pub has_fault: bool,
}

impl Findings {
    pub fn add_fault(&mut self, line: String) {
        self.lines.push(line);
        self.has_fault = true;
    }

    pub fn check_signatures(&mut self, checkpoint: &Checkpoint, last_day: Day, policy: &Policy, w: &Locale) {
        if !policy.is_signed_by_log(&checkpoint.origin, &checkpoint.note) {
            return self.add_fault(w.t("verify-unknown-key"));
        }
        self.lines.push(w.t2("verify-signed", "origin", &checkpoint.origin, "day", last_day.to_string()));
        let Some(witnesses) = policy.check_quorum(&checkpoint.note) else {
            return self.add_fault(w.t("verify-no-quorum"));
        };
        self.lines.extend(witnesses.is_empty().then(|| w.t("verify-no-witness")));
        for (name, seconds) in witnesses {
            let at = Timestamp::from_millis(0).plus_seconds(u32::try_from(seconds).unwrap_or(u32::MAX).into());
            self.lines.push(w.t2(
                "verify-cosigned",
                "name",
                name,
                "day",
                CountyTimeZone::china().local_day_of(at).to_string(),
            ));
        }
    }
}

struct RecordChecker<'o> {
    options: &'o TrustOptions,
    log: ExportedLog,
    leaves: Vec<Leaf>,
    days: DayChecker,
    found_seals: Vec<(i64, Hash)>,
}

impl<'o> RecordChecker<'o> {
    fn new(options: &'o TrustOptions, log: ExportedLog) -> Self {
        let leaves = parse_leaves(&log.leaves).unwrap_or_default();
        // A loss that no leaf declares yet rests on the operator's word, which a checker with a policy does not take.
        let pending = log.restored.filter(|_| options.trust.is_none() && options.leaves.is_none());
        let days = DayChecker::new(&leaves, &log.last_entries, |day| pending.is_some_and(|(whole, _)| whole < day));
        Self { options, log, leaves, days, found_seals: Vec::new() }
    }

    fn add_entry(&mut self, seq: i64, value: Hash, seal: Hash) {
        self.days.add_entry(seq, value, seal);
        self.found_seals.extend(self.options.seal.iter().filter(|noted| **noted == (seq, seal)));
    }

    fn finish(self, w: &Locale) -> Findings {
        let (Self { options, log, leaves, days, found_seals }, mut found) = (self, Findings::default());
        let dated = |key: &str, day: Day| w.t1(key, "day", day.to_string());
        for noted in &options.seal {
            if found_seals.contains(noted) {
                found.lines.push(w.t1("verify-seal-found", "n", noted.0));
            } else {
                found.add_fault(w.t1("verify-seal-missing", "n", noted.0));
            }
        }
        let (texts, kept) = (format_leaves(&leaves), options.leaves.as_deref().unwrap_or_default());
        let checkpoints: Vec<Checkpoint> = log.checkpoints.iter().filter_map(|note| Checkpoint::parse(note)).collect();
        if texts.concat() != log.leaves || checkpoints.iter().any(|one| !one.matches_leaves(&texts)) {
            found.add_fault(w.t("verify-log-altered"));
        }
        let Some(last) = leaves.last() else {
            if options.trust.is_some() || !kept.is_empty() {
                found.add_fault(w.t("verify-log-missing"));
            }
            return found;
        };
        for (from, until) in list_losses(&leaves, log.restored) {
            found.lines.push(w.t2("record-loss", "from", from.to_string(), "until", until.to_string()));
        }
        let differing = kept.iter().zip(&leaves).find(|(kept, own)| kept != own).map(|(kept, _)| kept.day);
        match days.find_first_altered_day().into_iter().chain(differing).min() {
            Some(day) => found.add_fault(dated("verify-day-altered", day)),
            None => {
                found.lines.push(dated("verify-days-whole", last.day));
                found.lines.extend(kept.last().map(|kept| dated("verify-leaves-same", kept.day.min(last.day))));
            }
        }
        if let Some(later) = kept.get(leaves.len()) {
            found.lines.push(dated("verify-leaves-later", later.day));
        }
        match &options.trust {
            Some(policy) => {
                let best =
                    checkpoints.iter().find(|one| policy.check_quorum(&one.note).is_some()).or(checkpoints.first());
                match best.and_then(|best| Some((best, leaves.get(best.size.checked_sub(1)?)?))) {
                    // A loss counts only if a witness has seen its declaration.
                    Some((best, leaf))
                        if !leaves.iter().skip(best.size).any(|later| later.declares_loss_of(leaf.day)) =>
                    {
                        found.check_signatures(best, leaf.day, policy, w);
                    }
                    _ => found.add_fault(w.t("verify-no-quorum")),
                }
            }
            None => found.lines.extend(kept.is_empty().then(|| w.t("verify-log-untrusted"))),
        }
        found
    }
}

pub fn check_database(db: &Db, county: CountyId, options: &TrustOptions, w: &Locale) -> Result<Findings> {
    let check = || {
        let mut checker = RecordChecker::new(options, db.read_blocking(county, PublicLog::load)?.to_exported());
        let mut entries = EntryReader::open(db, county, 0)?;
        while let Some(one) = entries.take_if(|_| true)? {
            checker.add_entry(one.seq, one.value, one.seal);
        }
        Ok(checker.finish(w))
    };
    check().map_err(to_failure)
}

pub fn check_export(
    path: &Path,
    options: &TrustOptions,
    w: &Locale,
) -> Result<(super::AuditLogExportReport, Findings)> {
    let (mut reader, mut first) = (BufReader::new(std::fs::File::open(path)?), String::new());
    reader.read_line(&mut first)?;
    let log = serde_json::from_str::<serde_json::Value>(&first)
        .unwrap_or_default()
        .get_mut("log")
        .map(|log| serde_json::from_value(log.take()));
    let mut checker =
        RecordChecker::new(options, log.transpose().context("the log in line 1 does not read")?.unwrap_or_default());
    let report = super::verify_export_and_visit_entries(std::io::Read::chain(first.as_bytes(), reader), |line| {
        let [value, seal] = [line.log_value(), line.hash].map(|hash| hash.map_or([0; 32], |hash| hash.0));
        checker.add_entry(line.seq, value, seal);
    })?;
    Ok((report, checker.finish(w)))
}
