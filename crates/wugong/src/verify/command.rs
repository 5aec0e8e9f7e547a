//! `wugong verify`: chooses the check that fits the file, or checks the database.

use super::log::{self, Findings, TrustOptions};
use super::proof;
use crate::progress::run_with_progress_spinner;
use crate::{cli, counting, serve, verify};
use app::Locale;
use clap::Args;
use installation::CommandFailure;
use installation::output::say;
use installation::sentence;
use installation::settings::Settings;
use std::path::{Path, PathBuf};

#[derive(Args, Debug)]
pub struct Verify {
    /// An exported record, a proof file, a receipt's address, a dossier, an audit bundle or a certificate
    pub file: Option<PathBuf>,
    /// With a certificate: the file that was counted; for a lottery the categories and the volunteers
    #[arg(num_args = 0..=2)]
    inputs: Vec<PathBuf>,
    /// With a dossier or an audit bundle: an exported record in which its seal is looked for
    #[arg(long, value_name = "FILE", requires = "file")]
    record: Option<PathBuf>,
    /// With an audit bundle: draw a sample of its rows from this public seed
    #[arg(long, requires = "file")]
    seed: Option<String>,
    /// Rows that the sample takes from each list
    #[arg(long, value_name = "ROWS", requires = "seed", default_value_t = 25)]
    sample: u32,
    /// Which county, by code, name or host, when there are several
    #[arg(long)]
    county: Option<String>,
    /// The language of the answer: zh-CN or en; otherwise that of this machine
    #[arg(long)]
    pub lang: Option<String>,
    #[command(flatten)]
    outside: TrustOptions,
}

fn fail_unless(is_whole: bool) -> Result<(), CommandFailure> {
    if is_whole { Ok(()) } else { Err(CommandFailure::altered_audit_log()) }
}

fn print_findings(found: anyhow::Result<Findings>) -> Result<(), CommandFailure> {
    let found = found.map_err(CommandFailure::invalid_backup)?;
    say(&(found.lines.join("\n") + "\n"))?;
    fail_unless(!found.has_fault)
}

pub fn run_verify_command(settings: &Settings, options: &Verify) -> Result<(), CommandFailure> {
    let Verify { file, inputs, record, seed, sample, county, lang, outside } = options;
    let (words, record, proof) = (cli::words(lang.as_deref()), record.as_deref(), outside.proof.as_deref());
    let Some(file) = file else { return verify_database(settings, county.as_deref(), outside, &words) };
    if !inputs.is_empty() {
        return counting::run_count_command(&counting::build_verify_command(file, inputs), lang.as_deref());
    }
    // An option that is ignored would read as a check that passed.
    let usage = |why: sentence::Sentence| Err(CommandFailure::from_usage_error(why.into()));
    let (text, is_archive) =
        (proof::read_proof_or_receipt(file)?, verify::dossier::is_zip_archive(file).unwrap_or(false));
    if (text.is_some() || is_archive) && (!outside.seal.is_empty() || outside.leaves.is_some()) {
        return usage(sentence!("command-verify-seal"));
    }
    match (text, &outside.trust) {
        (Some(text), Some(policy)) => {
            return print_findings(proof::check_proof_or_receipt(&text, proof, policy, &words));
        }
        (Some(_), None) => {
            return usage(sentence!("command-verify-trust"));
        }
        (None, Some(_)) if is_archive != proof.is_some() && file.exists() => {
            return usage(sentence!("command-verify-proof"));
        }
        (None, _) => {}
    }
    let sample = seed.as_deref().map(|seed| (seed, *sample));
    match run_with_progress_spinner(&sentence!("command-checking-file").to_string(), || {
        crate::audit_bundle::verify_bundle(file, record, sample, &words)
    })? {
        Some((said, whole)) => say(&said).and_then(|()| fail_unless(whole))?,
        None => verify_file(file, record, outside, &words)?,
    }
    proof
        .zip(outside.trust.as_deref())
        .map_or(Ok(()), |(proof, policy)| print_findings(proof::check_archive_proof(file, proof, policy, &words)))
}

fn verify_database(
    settings: &Settings,
    county: Option<&str>,
    outside: &TrustOptions,
    words: &Locale,
) -> Result<(), CommandFailure> {
    let db = serve::open_database_with_current_schema(settings, false)?;
    if !outside.seal.is_empty() || outside.leaves.is_some() {
        installation::select_county(&db, county)?;
    }
    let mut whole = true;
    let (reachable, away): (Vec<_>, Vec<_>) =
        cli::one_or_all(&db, county)?.into_iter().partition(|one| db.is_county_reachable(one.id));
    for county in reachable {
        let label = sentence!("command-verifying", code = county.division_code).to_string();
        let report = run_with_progress_spinner(&label, || store::record::verify::verify_county(&db, county.id))?;
        let more = run_with_progress_spinner(&sentence!("command-recomputing").to_string(), || {
            log::check_database(&db, county.id, outside, words)
        })?;
        say(&verify::format_database_report(&county.name, &report, &more, words))?;
        whole &= report.problems.is_empty() && !more.has_fault;
    }
    fail_unless(whole)?;
    if away.is_empty() {
        return Ok(());
    }
    let names: Vec<_> = away.into_iter().map(|one| one.name).collect();
    Err(anyhow::anyhow!(sentence!("command-verify-away", names = names.join(", "))).into())
}

/// Checks a file of the record or a dossier; the latter also against a file of the record.
fn verify_file(file: &Path, record: Option<&Path>, trust: &TrustOptions, words: &Locale) -> Result<(), CommandFailure> {
    let open = |path: &Path| {
        let opened = std::fs::File::open(path);
        opened
            .map(std::io::BufReader::new)
            .map_err(|error| anyhow::anyhow!(sentence!("command-unopened", path = path.display(), error)))
    };
    open(file)?;
    if !verify::dossier::is_zip_archive(file)? {
        if record.is_some() {
            return Err(CommandFailure::from_usage_error(anyhow::anyhow!(sentence!(
                "command-verify-record",
                path = file.display()
            ))));
        }
        let (report, more) = log::check_export(file, trust, words).map_err(CommandFailure::invalid_backup)?;
        say(&verify::format_file_report(&report, &more, words))?;
        return fail_unless(report.is_intact() && !more.has_fault);
    }
    let found = verify::dossier::verify_dossier_file(file).map_err(CommandFailure::invalid_backup)?;
    say(&verify::dossier::format_report(&found, words))?;
    let mut whole = found.is_intact();
    match record {
        Some(path) => {
            let (report, against) =
                verify::dossier::compare_with_audit_log(&found, open(path)?).map_err(CommandFailure::invalid_backup)?;
            say(&verify::format_file_report(&report, &Default::default(), words))?;
            say(&verify::dossier::format_comparison(&found, &against, words))?;
            whole &= report.is_intact() && matches!(against, verify::dossier::DossierAuditLogComparison::Same { .. });
        }
        None if whole && trust.proof.is_none() => say(&format!("{}\n", words.t("verify-dossier-compare")))?,
        None => {}
    }
    fail_unless(whole)
}
