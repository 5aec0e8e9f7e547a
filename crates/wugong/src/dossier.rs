//! `wugong record dossier`: the archive of one matter, for whoever keeps the machine.

use crate::settings::Settings;
use crate::{Failure, installation, serve};
use anyhow::{Context, anyhow};
use civic::decide::code::PublicNumber;
use civic::record::dossier::Shows;
use clap::Args;
use site::frame::{Error, W};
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

/// Puts the archive together, writes that it was taken, and says what there is now.
pub fn run(settings: &Settings, take: &Take, w: &W) -> Result<String, Failure> {
    let number = PublicNumber::parse(&take.number)
        .map_err(|_| Failure::usage(anyhow!("{} is no public number of a matter", take.number)))?;
    if take.file.symlink_metadata().is_ok() {
        return Err(Failure::usage(anyhow!("{} is there already; nothing is overwritten", take.file.display())));
    }
    let db = serve::ready(settings, false)?;
    let county = installation::county(&db, take.county.as_deref())?;
    let app = serve::assemble(settings, &db, None, settings.base_url.clone().unwrap_or_default())?;
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build()?;
    let said = |error: Error| match error {
        Error::Store(store::Error::Missing) | Error::Hidden => anyhow!("{} has no matter {number}", county.name),
        Error::Store(error) => error.into(),
        Error::Refused(no) => anyhow!(w.filled(no.key, &no.values, &site::App::zone(&county).day(app.now()))),
        other => anyhow!("{other:?}"),
    };
    let papers: &[Shows] = if take.papers { &[Shows::Minutes, Shows::Acceptance] } else { &[] };
    let made =
        runtime.block_on(site::record::dossier::make(&app, &county, &number, (None, papers), w)).map_err(said)?;
    let dossier = made.dossier.clone();
    app.deed(&county, move |deed| site::record::dossier::entry(deed, &made)).map_err(said)?;
    let bytes = runtime.block_on(site::record::dossier::finish(&app, &county, &dossier)).map_err(said)?;
    let full = || format!("{} cannot be written", take.file.display());
    let mut file = std::fs::File::create_new(&take.file).with_context(full)?;
    file.write_all(&bytes).and_then(|()| file.sync_all()).with_context(full)?;
    Ok(format!("{} entries of {number} are in {}.\n", dossier.entries, take.file.display()))
}
