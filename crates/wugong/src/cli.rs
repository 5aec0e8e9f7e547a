//! The commands.

use crate::backup_key::BackupKey;
use crate::days::ClockOffset;
use crate::health;
use crate::progress::{self, run_with_progress_spinner};
use crate::{counting, erase_again, log, owner, serve, verify};
use anyhow::Context;
use app::Locale;
use app::locale::Translations;
use civic::time::{CountyTimeZone, Timestamp};
use clap::{Args, CommandFactory, FromArgMatches, Parser, Subcommand};
use installation::CommandFailure;
use installation::output::say;
use installation::sentence;
use installation::sentence::Sentence;
use installation::settings::{self, Flags, LogFormat, Settings};
use std::ffi::OsString;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use store::Db;
use store::custody::CountyHostingState;
use store::people::county::County;

/// Wugong 五共: a community settles its own matters.
#[derive(Parser, Debug)]
#[command(name = "wugong", version, about, disable_help_subcommand = true, arg_required_else_help = true)]
struct Cli {
    #[command(flatten)]
    flags: Flags,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Serve the pages until told to stop
    Serve {
        /// Bring the database up to date first instead of refusing to start
        #[arg(long)]
        migrate: bool,
        /// Leave jobs and seals to `wugong work` or to other servers of the same database
        #[arg(long)]
        no_worker: bool,
    },
    /// Do jobs and seal the record without serving pages, beside servers of the same database
    Work,
    /// Look whether everything is in order, and say what to do; ends with 1 when something is wrong
    Doctor {
        /// As JSON, for machines
        #[arg(long)]
        json: bool,
        /// The language of the table: zh-CN or en; otherwise that of this machine
        #[arg(long)]
        lang: Option<String>,
    },
    /// Prepare an empty installation, and print the one-time link to its first page
    Setup,
    /// Do the night's work: back up, prune, mirror and check; ends with 1 when something is wrong
    Nightly(crate::prune::Prune),
    /// Do the work of every five minutes: report a stopped server, and send what is new to the mirror
    Copy {
        /// The folder that holds the nights
        folder: PathBuf,
    },
    /// Bring the database up to date with this program
    Migrate,
    /// Counties of this installation
    #[command(subcommand)]
    County(CountyCommand),
    /// Check that nothing of the record was altered; with FILE an exported record, a proof, a dossier or the certificate of a count, anywhere and
    /// without a database
    Verify(verify::command::Verify),
    /// Count votes and lots from files, as the program `count` does: budgets, panels, maps of opinions, plans
    Count {
        #[command(subcommand)]
        command: count::command::Command,
        /// The language of the answer: zh-CN or en; otherwise that of this machine
        #[arg(long)]
        lang: Option<String>,
    },
    /// Count a published result again from its inputs, and name every difference
    Recount(count::command::Recount),
    /// The record
    #[command(subcommand)]
    Record(RecordCommand),
    /// The signed public log of days, and its witnesses
    Log(crate::public_log::Command),
    /// Be the witness of other counties
    #[command(subcommand)]
    Witness(crate::witness::Command),
    /// The keys of backups and of the log
    #[command(subcommand)]
    Keys(crate::keys::Command),
    /// Jobs: how many wait and are done, and which were given up and why
    Jobs {
        /// Which county, by code, name or host; otherwise all
        #[arg(long)]
        county: Option<String>,
    },
    /// Write everything into one archive, while the county runs
    Backup {
        /// A new file, or a folder in which it gets a name of the moment
        target: PathBuf,
        /// Store a night in that folder instead: only the pieces that it does not hold yet
        #[arg(long)]
        pieces: bool,
        /// With --pieces: read and verify unchanged rows and files too, as after a change by hand
        #[arg(long, requires = "pieces")]
        read_all: bool,
    },
    /// The nights that a folder of backups holds as pieces
    #[command(subcommand)]
    Nights(crate::nights::Command),
    /// Delete old archives and nights from a folder of backups; the newest always stays
    PruneBackups(crate::prune::Prune),
    /// Hand everything over before the installation closes: a backup, each county's record, and its public pages as plain files
    Export {
        /// A folder that is not there yet
        folder: PathBuf,
    },
    /// Bring an archive back into an empty folder of data and an empty database of either engine
    Restore(crate::restore::Restore),
    /// After a restore: erase again what persons had erased since the backup was made
    EraseAgain {
        /// The erased.log from before the restore; otherwise that in the folder of data
        file: Option<PathBuf>,
    },
    /// The settings
    Settings {
        /// Each setting with its value and where it came from
        #[arg(long)]
        explain: bool,
    },
    /// Add up the published reports of several counties in one Word file; needs no installation
    SumReports(crate::city_report::SumReports),
    /// Make a county of invented people and serve it on this machine
    Demo(Demo),
    /// Measure reading and writing against a baseline of the same run
    Bench(bench::Bench),
    /// Print how well look-alikes of a need are found, on invented villages
    #[command(hide = true)]
    LookAlikes {
        /// List the reports that were not found
        #[arg(long)]
        misses: bool,
    },
}

#[derive(Subcommand, Debug)]
enum CountyCommand {
    /// Make a county from a file of its places, and print a link for its first officer
    Create(crate::county::Create),
    /// Set the host name under which a county is reached
    Host {
        /// For instance wugong.example.cn
        host: String,
        /// Which county, by code, name or host, when there are several
        #[arg(long)]
        county: Option<String>,
    },
    /// Confirm today's date after the clock has jumped, so that counting, erasing and signing go on
    ConfirmDate {
        /// Today, read from a calendar and not from this machine: 2027-01-02
        day: String,
        /// Which county, by code, name or host, when there are several
        #[arg(long)]
        county: Option<String>,
    },
    /// Set the telephone number that stands on every page and slip
    Phone {
        /// The number; without one, no number stands there
        number: Option<String>,
        /// Which county, by code, name or host, when there are several
        #[arg(long)]
        county: Option<String>,
    },
    /// Print a new link by which somebody with a post sets a password: the way back in when the only officer has lost it
    Link {
        /// What they type to sign in
        login: String,
        /// Make that account, for a county officer of this name; only while the county has none
        #[arg(long, value_name = "NAME")]
        appoint: Option<String>,
        /// Which county, by code, name or host, when there are several
        #[arg(long)]
        county: Option<String>,
    },
    #[command(flatten)]
    Custody(crate::custody::Command),
    /// Remove the second factors and the provider link of a staff account: the way back in when the only officer has lost the phone
    ResetFactors {
        /// What they type to sign in
        login: String,
        /// Which county, by code, name or host, when there are several
        #[arg(long)]
        county: Option<String>,
    },
    #[command(flatten)]
    Many(crate::county::Many),
}

#[derive(Subcommand, Debug)]
enum RecordCommand {
    /// Write the sealed record to a file that `wugong verify FILE` checks
    Export {
        /// Where to; must not be there yet
        file: PathBuf,
        /// Which county, by code, name or host, when there are several
        #[arg(long)]
        county: Option<String>,
    },
    /// Write everything of one matter into an archive that `wugong verify FILE` checks
    Dossier(crate::dossier::Take),
    /// Write the cash books of a place and period into an archive that `wugong verify FILE` checks
    Bundle(crate::audit_bundle::Take),
    /// Move old entries and long closed matters to the attic now, instead of leaving that to the worker; safe while the county runs
    Attic {
        /// Which county, by code, name or host; otherwise all
        #[arg(long)]
        county: Option<String>,
    },
}

/// The demo's own options.
#[derive(Args, Debug)]
pub struct Demo {
    /// The same seed makes the same county
    #[arg(long, default_value_t = 7)]
    pub seed: u64,
    /// The port on 127.0.0.1 (8080 when nothing is said); 0 for a free one
    #[arg(long)]
    pub port: Option<u16>,
    /// How large the county is
    #[arg(long, value_enum, default_value_t)]
    pub size: DemoSize,
    /// At least so many matters, whatever the size
    #[arg(long, hide = true)]
    pub matters: Option<usize>,
    /// So many more matters from the ten years before, as the bench measures them
    #[arg(long, hide = true, default_value_t = 0)]
    pub history: usize,
    /// Make the demo around this time instead of the present, like 2026-11-10T10:00:00+08:00; its clock runs on from there
    #[arg(long, value_name = "TIME", value_parser = crate::demo_server::parse_start_time)]
    pub now: Option<Timestamp>,
    /// Throw the demo that is there away and make a new one
    #[arg(long)]
    pub fresh: bool,
}

/// How large a demo is.
#[derive(clap::ValueEnum, Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum DemoSize {
    /// 8,000 residents and about 400 matters, made in seconds
    Small,
    /// 20,000 residents and about 400 matters
    #[default]
    Usual,
    /// 370,000 residents and 20,000 matters, as in a whole county; takes minutes and some gigabytes
    County,
}

/// Runs the program and says how it ended.
pub fn main(args: impl Iterator<Item = OsString>) -> ExitCode {
    let args: Vec<OsString> = args.collect();
    if let [_, command, pages_max, font_folders @ ..] = args.as_slice()
        && command == paper::scanned_pdf::RENDER_COMMAND
    {
        return crate::render_pdf::render_pages(pages_max, font_folders).map_or(ExitCode::FAILURE, ExitCode::from);
    }

    let matches = crate::help::hide_setting_flags(crate::help::translate_county_create(Cli::command()))
        .try_get_matches_from(&args);
    let cli = match matches.and_then(|matches| Cli::from_arg_matches(&matches)) {
        Ok(cli) => cli,
        Err(error) => {
            if let Some(document) = count::command::usage_document(&args, &error) {
                let _ = std::io::stdout().write_all(document.as_bytes());
            }
            let _ = crate::help::print_usage_error(&error);
            return ExitCode::from(u8::try_from(error.exit_code()).unwrap_or(2));
        }
    };
    match run(cli) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            if !failure.is_reported() {
                let _ = writeln!(std::io::stderr(), "wugong: {}", Sentence::of_error(&failure));
            }
            ExitCode::from(failure.code)
        }
    }
}

impl Command {
    /// Whether it works on the installation's database. The demo and the bench make their own.
    fn uses_installation(&self) -> bool {
        match self {
            Self::Verify(options) => options.file.is_none(),
            Self::Serve { .. }
            | Self::Work
            | Self::Doctor { .. }
            | Self::Migrate
            | Self::Setup
            | Self::Nightly(_)
            | Self::Copy { .. }
            | Self::Log(_)
            | Self::County(_)
            | Self::Record(_)
            | Self::Jobs { .. }
            | Self::Backup { .. }
            | Self::Export { .. }
            | Self::Restore(_)
            | Self::EraseAgain { .. } => true,
            _ => false,
        }
    }
}

/// Names the database on standard error, and sets owner and mode of the files that the command will make.
fn enter(settings: &Settings, command: &Command) {
    let database = installation::database_display_name(settings);
    if settings.log == LogFormat::Json || matches!(command, Command::Serve { .. } | Command::Work) {
        tracing::info!(database, "opening");
    } else {
        let _ = writeln!(std::io::stderr(), "{}", sentence!("command-database", database));
    }
    let adopted = owner::switch_to_folder_owner_user(&settings.data).unwrap_or_else(|error| {
        tracing::warn!(%error, "new files will belong to root, not to the owner of the data folder");
        false
    });
    // A web server must be able to read the public pages of an export or a closing.
    let publishes = matches!(
        command,
        Command::Export { .. } | Command::County(CountyCommand::Custody(crate::custody::Command::Close { .. }))
    );
    if matches!(command, Command::Restore(_)) || (adopted && !publishes) {
        owner::set_private_umask();
    }
}

fn run(cli: Cli) -> Result<(), CommandFailure> {
    if let Command::Doctor { lang: Some(named), .. }
    | Command::Verify(verify::command::Verify { lang: Some(named), .. }) = &cli.command
    {
        settings::set_command_language(Some(named));
    }

    let mut flags = cli.flags;
    if let Command::Demo(options) = &cli.command {
        crate::demo_server::apply_demo_defaults(options, &mut flags);
    }
    let installed = cli.command.uses_installation();
    let writes_keys = matches!(cli.command, Command::Keys(_) | Command::Witness(_));
    let settings = match cli.command {
        // These use the service's backup key, but also run for a user who may not read its settings.
        Command::Nights(_) | Command::PruneBackups(_) => {
            Settings::load(&flags, true).or_else(|_| Settings::load(&flags, false))
        }
        _ => Settings::load(&flags, installed || writes_keys || matches!(cli.command, Command::Settings { .. })),
    };
    let settings = settings.map_err(CommandFailure::from_usage_error)?;
    log::init_logging(&settings, matches!(cli.command, Command::Demo(_)));
    if installed {
        enter(&settings, &cli.command);
        // Each command has its own words and exit code for a data folder that cannot be read.
        installation::set_clock_shift(ClockOffset::read(&settings.data).unwrap_or_default().shift_ms);
    } else if writes_keys && let Err(error) = owner::switch_to_folder_owner_user(&settings.data) {
        tracing::warn!(%error, "new files will belong to root, not to the owner of the data folder");
    }
    // These print as they go, and a line of progress would get in their way.
    if !matches!(cli.command, Command::Serve { .. } | Command::Work | Command::Demo(_) | Command::Bench(_)) {
        progress::enable_progress_if_terminal();
    }
    match cli.command {
        Command::Serve { migrate, no_worker } => {
            let db = serve::open_database_with_current_schema(&settings, migrate)?;
            let counties = installation::list_counties(&db)?;
            let names: Vec<String> = counties.into_iter().map(|county| county.name).collect();
            let names = if names.is_empty() { "no county yet".to_owned() } else { names.join(", ") };
            // In a demo that stands ahead, the true day would be one that is over.
            if ClockOffset::read(&settings.data).context("the days that a demo let pass")? != ClockOffset::default() {
                return Err(CommandFailure::from_usage_error(anyhow::anyhow!(
                    "{} holds a demo in which days were let pass or the date was set; `wugong demo` serves it",
                    settings.data.display()
                )));
            }
            Ok(serve::run_server(&settings, db, None, !no_worker, &|url| format!("Wugong serves {names} at {url}\n"))?)
        }
        Command::Work => {
            let db = serve::open_database_with_current_schema(&settings, false)?;
            Ok(serve::run_worker(&settings, &db)?)
        }
        Command::Doctor { json, lang } => {
            let findings = health::check_health(&settings, installation::now(), health::Occasion::Doctor);
            say(&if json {
                health::format_json(&findings)
            } else {
                health::format_table(&findings, &words(lang.as_deref()))
            })?;
            health::fail_on_errors(&findings)
        }
        Command::Setup => say(&crate::setup::prepare_installation(&settings)?),
        Command::Nightly(prune) => crate::nightly::run_nightly(&settings, &prune),
        Command::Copy { folder } => crate::copies::run_copy(&settings, &folder),
        Command::Migrate => crate::migrate::migrate_database(&settings),
        Command::County(CountyCommand::Create(create)) => {
            say(&run_with_progress_spinner("Importing the places", || {
                crate::county::create_county(&settings, &create)
            })?)
        }
        Command::County(CountyCommand::Host { host, county }) => {
            crate::custody::run_command_on_county(&settings, county.as_deref(), |db, county| {
                crate::county::set_host(db, county, &host)
            })
        }
        Command::County(CountyCommand::ConfirmDate { day, county }) => {
            crate::custody::run_command_on_county(&settings, county.as_deref(), |db, county| {
                crate::county::confirm_date(db, county, &day)
            })
        }
        Command::County(CountyCommand::Phone { number, county }) => {
            crate::custody::run_command_on_county(&settings, county.as_deref(), |db, county| {
                crate::county::set_phone(db, county, number.as_deref())
            })
        }
        Command::County(CountyCommand::Link { login, appoint, county }) => {
            crate::custody::run_command_on_county(&settings, county.as_deref(), |db, county| {
                if let Some(name) = &appoint {
                    crate::county::appoint_missing_officer(db, county, &login, name)?;
                }
                crate::county::issue_password_link(&settings, db, county, &login)
            })
        }
        Command::County(CountyCommand::Custody(command)) => {
            crate::custody::run_county_hosting_command(&settings, &command)
        }
        Command::County(CountyCommand::ResetFactors { login, county }) => {
            crate::custody::run_command_on_county(&settings, county.as_deref(), |db, county| {
                crate::county::reset_second_factors(db, county, &login)
            })
        }
        Command::County(CountyCommand::Many(command)) => command.run(&settings),
        Command::Verify(options) => verify::command::run_verify_command(&settings, &options),
        Command::Keys(command) => say(&crate::keys::run_keys_command(&settings, &command)?),
        Command::Log(command) => crate::public_log::run_log_command(&settings, &command),
        Command::Witness(command) => say(&crate::witness::run_witness_command(&settings, &command)?),
        Command::Record(RecordCommand::Export { file, county }) => export(&settings, &file, county.as_deref()),
        Command::Record(RecordCommand::Attic { county }) => {
            crate::attic::archive_old_audit_log_entries(&settings, county.as_deref())
        }
        Command::Record(RecordCommand::Bundle(take)) => {
            say(&crate::audit_bundle::export_audit_bundle(&settings, &take, &words(take.lang.as_deref()))?)
        }
        Command::Record(RecordCommand::Dossier(dossier)) => {
            say(&crate::dossier::export_dossier(&settings, &dossier, &words(dossier.lang.as_deref()))?)
        }
        Command::Count { command, lang } => counting::run_count_command(&command, lang.as_deref()),
        Command::Recount(recount) => counting::run_count_command(&count::command::Command::Recount(recount), None),
        Command::Jobs { county } => jobs(&settings, county.as_deref()),
        Command::Backup { target, pieces: false, .. } => backup(&settings, &target),
        Command::Backup { target, pieces: true, read_all } => crate::nightly::store_night(&settings, &target, read_all),
        Command::Nights(command) => {
            crate::nights::run_incremental_backup_command(&command, BackupKey::load(&settings)?)
        }
        Command::PruneBackups(prune) => {
            say(&crate::prune::prune_backups(&prune, BackupKey::load(&settings)?, installation::now())?)
        }
        Command::Export { folder } => export_all(&settings, &folder),
        Command::Restore(options) => {
            crate::restore::run_restore_command(&settings, options, || Settings::load(&flags, true))
        }
        Command::EraseAgain { file } => {
            let db = serve::open_database_with_current_schema(&settings, false)?;
            installation::list_counties_or_fail_if_none(&db)?;
            let path = file.unwrap_or_else(|| settings.data.join(erase_again::ERASURE_LOG_FILE_NAME));
            let done = erase_again::replay_erasures(&db, &path)?;
            say(&done.describe())
        }
        Command::Settings { explain } => {
            if explain {
                say(&settings.describe_with_sources())
            } else {
                for setting in settings::ALL {
                    say(&format!("{} (--{}): {}\n", setting.name, setting.name.replace('_', "-"), setting.meaning))?;
                }
                say(&format!("\n{}", settings::SETTING_FLAGS_HELP_NOTE))?;
                say("\n`wugong settings --explain` says what each is now and where that came from.\n")
            }
        }
        Command::Demo(options) => crate::demo_server::run_demo(&settings, &options),
        Command::SumReports(command) => say(&crate::city_report::write_city_report(
            &command,
            civic::time::CountyTimeZone::china().local_day_of(installation::now()),
        )?),
        Command::Bench(bench) => bench::run_bench(&settings, &bench),
        Command::LookAlikes { misses } => say(&bench::look_alikes::format_report(misses)),
    }
}

pub(crate) fn words(named: Option<&str>) -> Locale {
    Locale::new(Translations::load(), settings::select_language(named))
}

/// The county that is named, or every one.
pub(crate) fn one_or_all(db: &Db, named: Option<&str>) -> Result<Vec<County>, CommandFailure> {
    Ok(match named {
        Some(_) => vec![installation::select_county(db, named)?],
        None => installation::list_counties_or_fail_if_none(db)?,
    })
}

/// Jobs given up that are listed; the rest is in the number.
const GIVEN_UP_MAX: u32 = 100;

fn jobs(settings: &Settings, named: Option<&str>) -> Result<(), CommandFailure> {
    let db = serve::open_database_with_current_schema(settings, false)?;
    for county in one_or_all(&db, named)? {
        let counts = db.read_blocking(county.id, store::jobs::count_by_state)?;
        let line: Vec<String> = counts.iter().map(|(state, n)| format!("{n} {state}")).collect();
        let line = if line.is_empty() { "no jobs".to_owned() } else { line.join(", ") };
        say(&format!("{}: {line}\n", county.name))?;
        let zone = CountyTimeZone::from_name(&county.zone).unwrap_or_else(CountyTimeZone::china);
        for job in db.read_blocking(county.id, |tx| store::jobs::list_failed(tx, true, GIVEN_UP_MAX))? {
            let (day, why) = (zone.local_day_of(job.created_at), job.problem.unwrap_or_default());
            say(&format!("  {day} {} {}: {why}\n", job.kind, job.id))?;
        }
    }
    Ok(())
}

fn export_all(settings: &Settings, folder: &Path) -> Result<(), CommandFailure> {
    if folder.symlink_metadata().is_ok() {
        return Err(CommandFailure::from_usage_error(anyhow::anyhow!(
            "{} is there already; nothing is overwritten",
            folder.display()
        )));
    }
    let db = serve::open_database_with_current_schema(settings, false)?;
    let counties = installation::list_counties_or_fail_if_none(&db)?;
    let app = serve::build_app(settings, &db, None, settings.base_url.clone().unwrap_or_default())?;
    crate::work::Worker::new(app.clone()).seal_all_pending_audit_entries()?;
    installation::create_private_folder(folder)?;
    // A missing photo must not keep the rest back; the command still ends with the backup's failure.
    let backed_up = backup(settings, &folder.join("backup.zip"));
    for county in counties {
        let code = &county.division_code;
        export(settings, &folder.join(format!("record-{code}.jsonl")), Some(code))?;
        if matches!(
            crate::custody::read_county_hosting_state(&db, county.id)?,
            CountyHostingState::Moved | CountyHostingState::Closed
        ) {
            say(&format!("{} has moved or closed, so it has no public pages here.\n", county.name))?;
            continue;
        }
        let pages = folder.join(format!("public-{code}"));
        // One log line for each copied page would bury what the command says.
        let silent = tracing::subscriber::NoSubscriber::default();
        let files = tracing::subscriber::with_default(silent, || {
            crate::public_copy::write_static_site_copy(&app, &county, &pages)
        })?;
        say(&format!(
            "{files} public pages and files of {} are in {}; open index.html.\n",
            county.name,
            pages.display()
        ))?;
    }
    say("This export is for the office that takes over the data. Only the public-* folders may be published.\n")?;
    backed_up
}

fn backup(settings: &Settings, target: &Path) -> Result<(), CommandFailure> {
    crate::custody::county_archive::back_up_singly_if_node_is_away(settings, target)?;
    let made = crate::backup::create_backup(settings, target, installation::now())?;
    say(&crate::backup::format_report(&made))?;
    crate::backup_key::check_and_note_backup(settings, &made.path)?;
    crate::backup::fail_on_missing_files(settings, &made)
}

pub(crate) fn export(settings: &Settings, path: &Path, county: Option<&str>) -> Result<(), CommandFailure> {
    let db = serve::open_database_with_current_schema(settings, false)?;
    let county = installation::select_county(&db, county)?;
    let (header, until) =
        db.read_blocking(county.id, app::record::log::format_export_header).map_err(crate::public_log::to_failure)?;
    let file = std::fs::File::create_new(path)
        .map_err(|error| anyhow::anyhow!("{} cannot be written: {error}", path.display()))?;
    let mut out = std::io::BufWriter::new(file);
    out.write_all(header.as_bytes())?;
    let mut after = 0;
    loop {
        let (lines, last) =
            db.read_blocking(county.id, move |tx| store::record::export::export_county_lines(tx, after, until))?;
        if lines.is_empty() {
            break;
        }
        out.write_all(lines.as_bytes())?;
        after = last;
    }
    out.into_inner().map_err(std::io::IntoInnerError::into_error)?.sync_all()?;
    say(&format!("{until} entries of {} are in {}.\n", county.name, path.display()))?;
    match db.read_blocking(county.id, store::record::verify::count_unsealed)? {
        0 => Ok(()),
        n => {
            say(&format!("{n} more wait for their seal and are not in it; a running server seals them in a moment.\n"))
        }
    }
}
