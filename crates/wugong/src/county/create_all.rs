//! `wugong county create-all`: creates the counties of a list, each in its own transaction (docs/operating/counties.md).

use super::table_of_counties::{self, CountyListSource, CountyToCreate, ValidatedCountyList};
use super::{build_password_link_url, insert_county_with_officer, wait_for_county_cache_expiry};
use crate::serve;
use anyhow::{Context, anyhow, bail};
use clap::Args;
use installation::new_county::{NewCounty, prepare_county};
use installation::settings::Settings;
use installation::{CommandFailure, OsEntropy};
use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};
use store::people::county::County;
use store::{Db, Engine};

/// What `wugong county create-all` asks for.
#[derive(Args, Debug)]
pub struct CreateAll {
    /// A workbook or CSV file with the columns code, name, address, places, officer (and, where wanted, telephone, login, zone, sheet)
    list: PathBuf,
    /// Add the first links to this file, which only its owner can read; otherwise they go to standard output
    #[arg(long, value_name = "FILE")]
    links: Option<PathBuf>,
    /// Check the list and make nothing
    #[arg(long)]
    check: bool,
    /// The sheet to read, if several sheets of the workbook hold counties
    #[arg(long, value_name = "NAME")]
    sheet: Option<String>,
    /// Read the files even if a workbook has hidden rows (which are included) or hidden sheets (which are not)
    #[arg(long)]
    accept_hidden: bool,
}

impl CreateAll {
    /// Validates the whole list, then creates the missing counties. Standard output gets only the links.
    pub(super) fn run(&self, settings: &Settings) -> Result<(), CommandFailure> {
        let counties = list_existing_counties(settings)?;
        let source =
            CountyListSource { path: &self.list, sheet: self.sheet.as_deref(), accept_hidden: self.accept_hidden };
        let ValidatedCountyList { missing, there } =
            table_of_counties::validate_county_list(settings, &source, &counties)
                .map_err(CommandFailure::from_usage_error)?;
        if missing.is_empty() {
            print_note_to_stderr(&format!(
                "Nothing is missing: all {there} counties of the list are there.\n{LOST_LINK_HINT}"
            ));
            return Ok(());
        }
        if counties.len() + missing.len() > 1 && installation::configured_engine(settings) == Engine::Sqlite {
            return Err(CommandFailure::from_usage_error(anyhow!(
                "a SQLite file holds one county; several need PostgreSQL"
            )));
        }
        if let Some(nameless) = counties.iter().find(|county| county.host.is_none()) {
            let name = &nameless.name;
            return Err(CommandFailure::from_usage_error(anyhow!(
                "{name} has no address yet; set it first with `wugong county address`"
            )));
        }
        if self.check {
            print_note_to_stderr(&format!(
                "The list has no fault: {} to make, {there} there already. Nothing was made.",
                missing.len()
            ));
            return Ok(());
        }
        let mut file =
            self.links.as_deref().map(open_private_file).transpose().map_err(CommandFailure::from_usage_error)?;
        let db = serve::open_database_with_current_schema(settings, true)?;
        wait_for_county_cache_expiry(&counties);
        for (number, one) in (1..).zip(&missing) {
            let name = &one.create.name;
            let label = format!("Importing county {number} of {}", missing.len());
            let line = crate::progress::run_with_progress_spinner(&label, || create_listed_county(settings, &db, one))
                .inspect_err(|_| {
                    print_note_to_stderr(&format!(
                        "Stopped at {name}. Run the same command again to make what is missing."
                    ));
                })?;
            let written = match &mut file {
                Some(file) => file.write_all(line.as_bytes()).and_then(|()| file.sync_data()),
                // Write directly to standard output: unlike other output, a password link that cannot be written is an
                // error.
                None => std::io::stdout().write_all(line.as_bytes()).and_then(|()| std::io::stdout().flush()),
            };
            written.with_context(|| format!("{name} is made, but its link could not be written. {LOST_LINK_HINT}"))?;
            print_note_to_stderr(&format!("{name} is made, with {} places.", one.places.len()));
        }
        store::refresh_planner_statistics(&db);
        print_note_to_stderr(&format!(
            "{} made, {there} there already. Each link works once, for seven days, and opens a county officer's account: hand it over yourself.",
            missing.len()
        ));
        if there > 0 {
            print_note_to_stderr(LOST_LINK_HINT);
        }
        Ok(())
    }
}

const LOST_LINK_HINT: &str = "If a county lacks its first link, run `wugong county link LOGIN --county CODE`";

fn print_note_to_stderr(text: &str) {
    let _ = writeln!(std::io::stderr(), "{text}");
}

/// The existing counties; none if the database does not exist yet. An invalid list must not leave a new database
/// behind.
fn list_existing_counties(settings: &Settings) -> Result<Vec<County>, CommandFailure> {
    let db = match installation::open_existing_database(settings) {
        // Exit code 4 means that the database is missing or has no schema, so there are no counties yet.
        Err(failure) if failure.code == 4 => return Ok(Vec::new()),
        other => other?,
    };
    let waiting = store::migrate::list_pending(&db)?;
    if !waiting.is_empty() {
        return Err(CommandFailure::pending_migrations(&waiting));
    }
    Ok(installation::list_counties(&db)?)
}

/// Opens an owner-only file for appending, so that a second run keeps the links of the first.
fn open_private_file(path: &Path) -> anyhow::Result<File> {
    let mut options = File::options();
    options.append(true).create(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let file = options.open(path).with_context(|| format!("{} cannot be written; nothing was made", path.display()))?;
    let found = file.metadata()?;
    #[cfg(unix)]
    let private = std::os::unix::fs::MetadataExt::mode(&found) & 0o077 == 0;
    #[cfg(not(unix))]
    let private = true;
    if !private || !found.is_file() {
        bail!(
            "{} is no file that only its owner can read; name a new file, or chmod 600. Nothing was made",
            path.display()
        );
    }
    Ok(file)
}

/// Creates one county and returns its output line: code, name, login and link, separated by tabs.
fn create_listed_county(settings: &Settings, db: &Db, one: &CountyToCreate) -> Result<String, CommandFailure> {
    let (create, now) = (&one.create, installation::now());
    let (phone, host) = (create.phone.as_deref(), create.host.as_deref());
    let new = NewCounty { name: &create.name, code: &create.code, zone: &create.zone, phone, host, demo: false };
    let founding = prepare_county(&new, &one.places, now, &mut OsEntropy)?;
    let name = founding.county.name.clone();
    let token = insert_county_with_officer(db, founding, create, now)?;
    Ok(format!("{}\t{name}\t{}\t{}\n", create.code, create.login, build_password_link_url(settings, host, &token)))
}
