//! `wugong demo`: a county of invented people on this machine, for trying everything out.

use crate::cli::{Demo, DemoSize};
use crate::days::Days;
use crate::demo::{self, Size, Tour};
use crate::installation;
use crate::settings::{Flags, Settings};
use crate::{Failure, backup, serve};
use anyhow::{Context, anyhow};
use civic::decide::code::{PublicNumber, SlipCode};
use civic::time::{Timestamp, Zone};
use site::frame::Passage;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use store::files::Folder;
use store::people::county::County;
use store::{Db, copy};

/// The folder of the demo when nothing else is said.
const FOLDER: &str = "demo-data";
/// Where it listens when nothing else is said.
const PORT: u16 = 8080;
/// Stands in the folder of data while a demo is made: a demo without its end is no county that one could try out.
const UNFINISHED: &str = "demo-unfinished";
/// What a visitor looks for first, kept for the next start: the public number of the flooded lane, and below it a slip a line.
const TOUR: &str = "demo-tour";
/// After so many days a demo is said to be old: by then every answer that was due is late.
const STALE_DAYS: i32 = 4;

/// The demo's own defaults: a folder of its own, so that it never touches a real county, and an address on this machine alone.
pub(crate) fn prepare(options: &Demo, flags: &mut Flags) {
    flags.data.get_or_insert_with(|| FOLDER.to_owned());
    if options.port.is_some() || flags.listen.is_none() {
        flags.listen = Some(format!("127.0.0.1:{}", options.port.unwrap_or(PORT)));
    }
}

/// Makes the demo county unless it is there, and serves it.
pub(crate) fn run(settings: &Settings, options: &Demo) -> Result<(), Failure> {
    if !settings.listen.ip().is_loopback() {
        // Whoever reaches it can be anybody in it.
        return Err(Failure::usage(anyhow!("a demo listens on this machine only (127.0.0.1)")));
    }
    let unfinished = settings.data.join(UNFINISHED);
    if options.fresh || unfinished.exists() {
        if !options.fresh {
            eprintln!("The last demo was not made to its end; it is thrown away.");
        }
        throw_away(settings)?;
    }
    let db = serve::ready(settings, true)?;
    let counties = installation::counties(&db)?;
    only_demos(settings, &counties)?;
    if counties.is_empty() {
        make(&db, settings, options, installation::now())?;
        db.settle()?;
        #[cfg(unix)]
        start_again();
    }
    let county = installation::county(&db, None)?;
    let passage = Arc::new(Days::open(&settings.data).context("the days that this demo let pass")?);
    let days = demo::made_days_ago(county.created_at, installation::now());
    if days >= STALE_DAYS {
        eprintln!("This demo was made {days} days ago. `wugong demo --fresh` makes a new one around today.");
    }
    if passage.days() > 0 {
        let today = Zone::china().day(passage.now());
        eprintln!("In this demo {} days were let pass: it stands at {today}.", passage.days());
    }
    let tour = std::fs::read_to_string(settings.data.join(TOUR)).ok().and_then(|text| kept(&text));
    Ok(serve::serve(settings, db, Some(passage), true, &|url| greeting(&county.name, url, tour.as_ref()))?)
}

/// Replaces this process by a fresh one with the same id, which finds the county and serves it. The allocator would keep the memory that
/// making the county took. If the replacement fails, this process serves.
#[cfg(unix)]
fn start_again() {
    use std::os::unix::process::CommandExt;
    let arguments = std::env::args_os().skip(1).filter(|argument| argument != "--fresh");
    // A build may have replaced the program's file meanwhile. Linux still offers the running one.
    let program = std::env::current_exe().ok().filter(|path| path.exists());
    let program = program.unwrap_or_else(|| PathBuf::from("/proc/self/exe"));
    let error = std::process::Command::new(program).args(arguments).exec();
    tracing::warn!(%error, "the demo keeps the memory that making it took");
}

/// Makes the county of that seed, and says what is being made.
fn make(db: &Db, settings: &Settings, options: &Demo, now: Timestamp) -> anyhow::Result<()> {
    eprintln!("Making the demo county (seed {}) ...", options.seed);
    let files = Folder::open(&settings.data.join("files")).context("the folder of files")?;
    let mut size = match options.size {
        DemoSize::Small => Size::SMALL,
        DemoSize::Usual => Size::USUAL,
        DemoSize::County => Size::COUNTY,
    };
    size.matters = options.matters.unwrap_or(size.matters);
    size.history = options.history;
    let unfinished = settings.data.join(UNFINISHED);
    std::fs::File::create(&unfinished).with_context(|| format!("{} cannot be written", unfinished.display()))?;
    backup::sync_folder(&unfinished)?;
    let seconds = || installation::now().millis().saturating_sub(now.millis()) / 1000;
    let mut progress = |line: &str| eprintln!("  {:>4} s  {line}", seconds());
    let made = demo::generate(db, &files, options.seed, now, size, &mut progress)?;
    std::fs::write(settings.data.join(TOUR), written(&made.tour)).context("the tour cannot be kept")?;
    gone(std::fs::remove_file(&unfinished), &unfinished)?;
    eprintln!("{made}");
    eprintln!("It took {} s.", seconds());
    Ok(())
}

fn written(tour: &Tour) -> String {
    let slips: String = tour.slips.iter().map(|slip| format!("\n{slip}")).collect();
    format!("{}{slips}", tour.number)
}

fn kept(text: &str) -> Option<Tour> {
    let mut lines = text.lines();
    let number = PublicNumber::parse(lines.next()?).ok()?;
    Some(Tour { number, slips: lines.filter_map(|line| SlipCode::parse(line).ok()).collect() })
}

/// Takes away what a demo made, and nothing else: a database that holds a real county stays as it is.
fn throw_away(settings: &Settings) -> Result<(), Failure> {
    let data = &settings.data;
    let file = installation::file_of(settings);
    let used = file.as_ref().is_none_or(|path| path.exists())
        && !copy::schema(&settings.database).context("the database")?.is_empty();
    if used {
        only_demos(settings, &installation::counties(&installation::open(settings)?)?)?;
    }
    match file {
        Some(path) => {
            for end in ["", "-wal", "-shm"] {
                let path = PathBuf::from(format!("{}{end}", path.display()));
                gone(std::fs::remove_file(&path), &path)?;
            }
        }
        None if used => copy::clear(&settings.database).context("the database cannot be emptied")?,
        None => {}
    }
    for name in ["secret", Days::NAME, crate::messages::File::NAME, UNFINISHED, TOUR] {
        gone(std::fs::remove_file(data.join(name)), &data.join(name))?;
    }
    Ok(gone(std::fs::remove_dir_all(data.join("files")), &data.join("files"))?)
}

/// A demo has nothing to do where real people are.
fn only_demos(settings: &Settings, counties: &[County]) -> Result<(), Failure> {
    match counties.iter().all(|county| county.demo) {
        true => Ok(()),
        false => {
            Err(Failure::usage(anyhow!("{} holds a real county; a demo needs a folder of its own", settings.database)))
        }
    }
}

fn gone(removed: std::io::Result<()>, path: &Path) -> anyhow::Result<()> {
    match removed {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
            Err(error).with_context(|| format!("{} cannot be taken away", path.display()))
        }
        _ => Ok(()),
    }
}

/// What the terminal says once the demo answers.
fn greeting(county: &str, url: &str, tour: Option<&Tour>) -> String {
    let mut text = String::new();
    let _ = writeln!(text, "\n{county} is served at {url}\n");
    let _ =
        writeln!(text, "  {url}/demo          try it as somebody: a resident, a helper, the committee, an auditor;");
    let _ = writeln!(text, "                                 and let days pass, for notices and postings");
    let _ = writeln!(
        text,
        "                                 it also leads to this evening's yard meeting, which you can hold"
    );
    if let Some(tour) = tour {
        let _ = writeln!(text, "  {url}/m/{}   a flooded lane, from the first word to the resolution", tour.number);
    }
    if let Some(slip) = tour.and_then(|tour| tour.slips.first()) {
        let _ = writeln!(text, "  {url}/look-up       with its slip: {slip}");
    }
    let _ = writeln!(text, "  {url}/record        how anybody checks the record");
    let _ = writeln!(text, "  {url}/rules         the rules in force, with their sources");
    let _ = writeln!(text, "\nEverybody in it is invented. Stop it with Ctrl-C.");
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_terminal_says_where_to_begin() {
        let slips = vec![SlipCode::fresh(&mut installation::Unforeseen)];
        let tour = Tour { number: PublicNumber::parse("ZX-2026-001").unwrap(), slips: slips.clone() };
        // The next start knows it as well.
        let tour = kept(&written(&tour)).unwrap();
        assert_eq!(tour.slips, slips);
        let said = greeting("青渡县", "http://127.0.0.1:7", Some(&tour));
        for page in ["", "/demo ", "/m/ZX-2026-001 ", "/record ", "/rules "] {
            assert!(said.contains(&format!("http://127.0.0.1:7{page}")), "{page}: {said}");
        }
    }
}
