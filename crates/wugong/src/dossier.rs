//! `wugong record dossier`: exports one matter as a verifiable archive (dossier), for the operator.

use crate::serve;
use anyhow::{Context, anyhow};
use app::{Error, Locale};
use civic::lifecycle::code::PublicNumber;
use civic::record::dossier::AttachmentKind;
use clap::Args;
use installation::CommandFailure;
use installation::settings::Settings;
use std::io::Write;
use std::path::PathBuf;

/// What `wugong record dossier` asks for.
#[derive(Args, Debug)]
pub struct Take {
    /// The public number of the matter, for instance ZX-2026-017
    pub number: String,
    /// Where to; must not be there yet
    pub file: PathBuf,
    /// Put in the signed papers of meetings and acceptances: names and signatures stand on them
    #[arg(long)]
    pub papers: bool,
    /// Which county, by code, name or host, when there are several
    #[arg(long)]
    pub county: Option<String>,
    /// The language of the page inside: zh-CN or en; otherwise that of this machine
    #[arg(long)]
    pub lang: Option<String>,
}

/// Builds the archive, records that in the audit log, writes the file, and returns a summary.
pub fn export_dossier(settings: &Settings, take: &Take, w: &Locale) -> Result<String, CommandFailure> {
    let number = PublicNumber::parse(&take.number)
        .map_err(|_| CommandFailure::from_usage_error(anyhow!("{} is no public number of a matter", take.number)))?;
    if take.file.symlink_metadata().is_ok() {
        return Err(CommandFailure::from_usage_error(anyhow!(
            "{} is there already; nothing is overwritten",
            take.file.display()
        )));
    }
    let db = serve::open_database_with_current_schema(settings, false)?;
    let county = installation::select_county(&db, take.county.as_deref())?;
    let app = serve::build_app(settings, &db, None, settings.base_url.clone().unwrap_or_default())?;
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build()?;
    let said = |error: Error| match error {
        Error::Store(store::Error::Missing) | Error::NotFound => anyhow!("{} has no matter {number}", county.name),
        Error::Store(error) => error.into(),
        Error::Refused(no) => {
            anyhow!(w.refusal_message(&*no, &app::App::county_time_zone(&county).local_day_of(app.now())))
        }
        other => anyhow!("{other:?}"),
    };
    let papers: &[AttachmentKind] =
        if take.papers { &[AttachmentKind::Minutes, AttachmentKind::Acceptance] } else { &[] };
    let made = runtime
        .block_on(app::record::dossier::make::build_dossier(&app, &county, &number, (None, papers), w))
        .map_err(said)?;
    let dossier = made.dossier.clone();
    app.write_as_system(&county, move |uow| app::record::dossier::make::save_dossier_with_audit_entry(uow, &made))
        .map_err(said)?;
    let bytes =
        runtime.block_on(app::record::dossier::make::seal_and_read_archive(&app, &county, &dossier)).map_err(said)?;
    let full = || format!("{} cannot be written", take.file.display());
    let mut file = std::fs::File::create_new(&take.file).with_context(full)?;
    file.write_all(&bytes).and_then(|()| file.sync_all()).with_context(full)?;
    Ok(format!("{} entries of {number} are in {}.\n", dossier.entries, take.file.display()))
}
