//! `wugong demo`: a county of invented people on this machine, for trying everything out.

use crate::cli::{Demo, DemoSize};
use crate::days::{ClockOffset, DemoClock};
use crate::{backup, serve};
use anyhow::{Context, anyhow};
use app::state::DemoTimeSkip;
use civic::lifecycle::code::{PublicNumber, ReceiptCode};
use civic::time::{CountyTimeZone, Timestamp};
use demo::{DemoCountySize, DemoTour};
use installation::CommandFailure;
use installation::settings::{Flags, Settings};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use store::files::FileStore;
use store::people::county::County;
use store::{Db, copy};

const DEFAULT_FOLDER: &str = "demo-data";
const DEFAULT_PORT: u16 = 8080;
/// Marker file in the data folder while a demo is being generated, because a partial demo is unusable.
const UNFINISHED_DEMO_MARKER_FILE: &str = "demo-unfinished";
/// The file that keeps the showcase matter's identifiers for the next start: its public number, then one receipt lookup
/// code per line.
const TOUR_FILE: &str = "demo-tour";
/// After this many days a demo is reported as stale: by then every answer that was due is overdue.
const DEMO_STALE_DAYS: i32 = 4;

/// Applies the demo's defaults: its own folder, so that it never touches a real county, and a loopback address.
pub(crate) fn apply_demo_defaults(options: &Demo, flags: &mut Flags) {
    flags.data.get_or_insert_with(|| DEFAULT_FOLDER.to_owned());
    if options.port.is_some() || flags.listen.is_none() {
        flags.listen = Some(format!("127.0.0.1:{}", options.port.unwrap_or(DEFAULT_PORT)));
    }
}

/// Reads `--now`. A time that cannot work is refused here, before `--fresh` has discarded anything.
pub(crate) fn parse_start_time(typed: &str) -> anyhow::Result<Timestamp> {
    let start = civic::intake::open311::parse_w3c_time(typed)
        .context("give an existing day from 2026 to 2190 with time and offset, like 2026-11-10T10:00:00+08:00")?;
    demo::check_start_time(start)?;
    Ok(start)
}

/// Generates the demo county unless it exists, and serves it.
pub(crate) fn run_demo(settings: &Settings, options: &Demo) -> Result<(), CommandFailure> {
    if !settings.listen.ip().is_loopback() {
        // Refuse any address but loopback, because anybody who can reach a demo can sign in as any of its users.
        return Err(CommandFailure::from_usage_error(anyhow!("a demo listens on this machine only (127.0.0.1)")));
    }
    let policy = settings.data.join(crate::witness::DEMO_POLICY_FILE_NAME);
    if settings.data.join(app::record::witness::WITNESS_FOLDER_NAME).exists() && !policy.exists() {
        return Err(CommandFailure::from_usage_error(anyhow!(
            "{} holds a real witness; a demo needs a folder of its own",
            settings.data.display()
        )));
    }
    let unfinished = settings.data.join(UNFINISHED_DEMO_MARKER_FILE);
    if options.fresh || unfinished.exists() {
        if !options.fresh {
            eprintln!("The last demo was not made to its end; it is thrown away.");
        }
        discard_demo(settings)?;
    }
    let db = serve::open_database_with_current_schema(settings, true)?;
    let counties = installation::list_counties(&db)?;
    check_no_real_counties(settings, &counties)?;
    if counties.is_empty() {
        db.set_secret(installation::load_or_create_secret(&settings.secret_file)?);
        generate_county(&db, settings, options)?;
        db.checkpoint_sqlite_wal()?;
        #[cfg(unix)]
        reexec_process();
    }

    let offset = ClockOffset::read(&settings.data)?;
    if options.now.is_some() && options.now != offset.start {
        return Err(CommandFailure::from_usage_error(anyhow!(
            "{} holds a demo that was made around another time. Add --fresh to replace it, or leave out --now",
            settings.data.display()
        )));
    }
    installation::set_clock_shift(offset.shift_ms);

    let county = installation::select_county(&db, None)?;
    let passage = Arc::new(DemoClock::open(&settings.data).context("the days that this demo let pass")?);
    let days = demo::demo_county_age_in_days(county.created_at, installation::now());
    if days >= DEMO_STALE_DAYS {
        eprintln!("This demo was made {days} days ago. `wugong demo --fresh` makes a new one around today.");
    }
    let today = CountyTimeZone::china().local_day_of(passage.now());
    if passage.days() > 0 {
        eprintln!("In this demo {} days were let pass: it stands at {today}.", passage.days());
    } else if offset.start.is_some() {
        eprintln!("This demo has its own clock: today is {today} here.");
    }

    let tour = std::fs::read_to_string(settings.data.join(TOUR_FILE)).ok().and_then(|text| parse_tour(&text));
    if settings.witness_policy.is_none() {
        std::fs::write(policy, "quorum none\n")?;
    }
    Ok(serve::run_server(settings, db, Some(passage), true, &|url| {
        format_startup_message(&county.name, url, tour.as_ref())
    })?)
}

/// Re-executes this program in the same process, which then finds the county and serves it. Otherwise the allocator
/// would keep the memory used for generating. If the exec fails, this process serves.
#[cfg(unix)]
fn reexec_process() {
    use std::os::unix::process::CommandExt;
    let arguments = std::env::args_os().skip(1).filter(|argument| argument != "--fresh");
    // A build may have replaced the program's file meanwhile. Linux still provides the running one.
    let program = std::env::current_exe().ok().filter(|path| path.exists());
    let program = program.unwrap_or_else(|| PathBuf::from("/proc/self/exe"));
    let error = std::process::Command::new(program).args(arguments).exec();
    tracing::warn!(%error, "the demo keeps the memory that making it took");
}

/// Generates the county for the given seed, printing progress.
fn generate_county(db: &Db, settings: &Settings, options: &Demo) -> anyhow::Result<()> {
    eprintln!("Making the demo county (seed {}) ...", options.seed);
    let files = FileStore::open(&settings.data.join("files")).context("the folder of files")?;
    let mut size = match options.size {
        DemoSize::Small => DemoCountySize::MINIMAL,
        DemoSize::Usual => DemoCountySize::REALISTIC_VILLAGES,
        DemoSize::County => DemoCountySize::FULL_SIZE_COUNTY,
    };
    size.matters = options.matters.unwrap_or(size.matters);
    size.history = options.history;
    let unfinished = settings.data.join(UNFINISHED_DEMO_MARKER_FILE);
    std::fs::File::create(&unfinished).with_context(|| format!("{} cannot be written", unfinished.display()))?;
    backup::sync_folder(&unfinished)?;

    let offset = ClockOffset::starting_at(options.now);
    if offset.start.is_some() {
        offset.save(&settings.data).context("the demo's date cannot be kept")?;
    }
    installation::set_clock_shift(offset.shift_ms);
    let now = options.now.unwrap_or_else(installation::now);

    let seconds = || installation::now().millis().saturating_sub(now.millis()) / 1000;
    let mut progress = |line: &str| eprintln!("  {:>4} s  {line}", seconds());
    let made = demo::generate_demo_county(db, &files, options.seed, now, size, &mut progress)?;
    std::fs::write(settings.data.join(TOUR_FILE), format_tour(&made.tour)).context("the tour cannot be kept")?;
    ignore_not_found(std::fs::remove_file(&unfinished), &unfinished)?;
    eprintln!("{made}");
    eprintln!("It took {} s.", seconds());
    Ok(())
}

fn format_tour(tour: &DemoTour) -> String {
    let slips: String = tour.slips.iter().map(|slip| format!("\n{slip}")).collect();
    format!("{}{slips}", tour.number)
}

fn parse_tour(text: &str) -> Option<DemoTour> {
    let mut lines = text.lines();
    let number = PublicNumber::parse(lines.next()?).ok()?;
    Some(DemoTour { number, slips: lines.filter_map(|line| ReceiptCode::parse(line).ok()).collect() })
}

/// Deletes what a demo created, and nothing else. A database that holds a real county is left unchanged.
fn discard_demo(settings: &Settings) -> Result<(), CommandFailure> {
    let data = &settings.data;
    let file = installation::sqlite_path(settings);
    let used = file.as_ref().is_none_or(|path| path.exists())
        && !copy::list_applied_migrations(&settings.database).context("the database")?.is_empty();
    if used {
        check_no_real_counties(settings, &installation::list_counties(&installation::open_database(settings)?)?)?;
    }
    match file {
        Some(path) => {
            for end in ["", "-wal", "-shm"] {
                let path = PathBuf::from(format!("{}{end}", path.display()));
                ignore_not_found(std::fs::remove_file(&path), &path)?;
            }
        }
        None if used => copy::clear_all_tables(&settings.database).context("the database cannot be emptied")?,
        None => {}
    }
    for name in [
        "secret",
        "signing.key",
        app::record::log::DAYS_FILE_NAME,
        crate::witness::DEMO_POLICY_FILE_NAME,
        DemoClock::OFFSET_FILE_NAME,
        crate::messages::FileTransport::MESSAGES_FILE_NAME,
        UNFINISHED_DEMO_MARKER_FILE,
        TOUR_FILE,
    ] {
        ignore_not_found(std::fs::remove_file(data.join(name)), &data.join(name))?;
    }
    let witness = data.join(app::record::witness::WITNESS_FOLDER_NAME);
    ignore_not_found(std::fs::remove_dir_all(&witness), &witness)?;
    Ok(ignore_not_found(std::fs::remove_dir_all(data.join("files")), &data.join("files"))?)
}

/// Fails if the database holds a real county.
fn check_no_real_counties(settings: &Settings, counties: &[County]) -> Result<(), CommandFailure> {
    match counties.iter().all(|county| county.demo) {
        true => Ok(()),
        false => Err(CommandFailure::from_usage_error(anyhow!(
            "{} holds a real county; a demo needs a folder of its own",
            settings.database
        ))),
    }
}

fn ignore_not_found(removed: std::io::Result<()>, path: &Path) -> anyhow::Result<()> {
    match removed {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
            Err(error).with_context(|| format!("{} cannot be taken away", path.display()))
        }
        _ => Ok(()),
    }
}

/// The message printed once the demo is being served.
fn format_startup_message(county: &str, url: &str, tour: Option<&DemoTour>) -> String {
    let mut text = String::new();
    let _ = writeln!(text, "\n{county} is served at {url}\n");
    let _ = writeln!(text, "  {url}/demo          start here: a pond got its railing");
    for line in [
        "decide    a resident spoke up, and a yard meeting agreed",
        "build     the council built it, and supervisors checked the bill",
        "manage    the council looks after it",
        "evaluate  the resident said that it is really done",
        "share     everybody sees pictures, cost and who benefits",
        "Then take the ten-minute tour, or try any role and let days pass;",
    ] {
        let _ = writeln!(text, "{:33}{line}", "");
    }
    let _ = writeln!(
        text,
        "                                 it also leads to this evening's yard meeting, which you can hold"
    );
    let _ = writeln!(text, "  {url}/demo?to=board the county's year: associations, results and the report");
    if let Some(tour) = tour {
        let _ = writeln!(text, "  {url}/m/{}   a flooded lane, from the first word to the resolution", tour.number);
    }
    if let Some(slip) = tour.and_then(|tour| tour.slips.first()) {
        let _ = writeln!(text, "  {url}/look-up       with its slip: {slip}");
    }
    let _ = writeln!(text, "  {url}/record        how anybody checks the record");
    let _ =
        writeln!(text, "  {url}/witness       what the city holds; the second QR code of a posted sheet leads there");
    let _ = writeln!(text, "  {url}/rules         the rules in force, with their sources");
    let _ = writeln!(text, "\nEverybody in it is invented. Stop it with Ctrl-C.");
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_start_needs_an_offset_and_a_day_for_which_there_are_rules() {
        assert_eq!(parse_start_time("2026-04-07T00:00:00+08:00").unwrap().to_rfc3339(), "2026-04-06T16:00:00.000Z");
        for (typed, cause) in [
            ("2026-11-10", "with time and offset"),
            ("2027-02-29T10:00:00Z", "an existing day"),
            ("2026-04-06T23:59:00+08:00", "from 2026-04-07 on"),
            ("2300-01-01T10:00:00+08:00", "to 2190"),
        ] {
            assert!(parse_start_time(typed).unwrap_err().to_string().contains(cause), "{typed}");
        }
    }

    #[test]
    fn the_terminal_says_where_to_begin() {
        let slips = vec![ReceiptCode::generate(&mut installation::OsEntropy)];
        let tour = DemoTour { number: PublicNumber::parse("ZX-2026-001").unwrap(), slips: slips.clone() };
        // The next start knows it as well.
        let tour = parse_tour(&format_tour(&tour)).unwrap();
        assert_eq!(tour.slips, slips);
        let said = format_startup_message("青渡县", "http://127.0.0.1:7", Some(&tour));
        for page in ["", "/demo ", "/m/ZX-2026-001 ", "/record ", "/rules "] {
            assert!(said.contains(&format!("http://127.0.0.1:7{page}")), "{page}: {said}");
        }
    }
}
