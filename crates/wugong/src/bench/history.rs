//! The pages and writes of the bench in the large county with ten years of history, on each engine.

use super::child::{Server, processor_time};
use super::county::{self, mebibytes};
use super::curve::Asked;
use super::load::{keep_busy, moment, steady, whole};
use super::pages::Pages;
use super::table::Table;
use super::{Bench, Part, READERS, Times, demo, read_goal, serve, signed, write};
use crate::{installation, machine};
use anyhow::{Context, Result, ensure};
use civic::decide::code::PublicNumber;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::time::Duration;
use store::decide::matter;
use store::people::place;
use store::{Db, Error, Options};

/// The goals: milliseconds for 99 of 100 answers, and MB of the server.
const P99_MS: f64 = 25.0;
const MEMORY_MB: f64 = 200.0;
/// The tables that are named.
const TABLES: u32 = 10;
/// The file that says how many older matters a folder holds.
const MARK: &str = "history";
/// How long the worker's first round may take.
const PATIENCE: Duration = Duration::from_secs(600);
/// The numbers of rounds begin here, above those of the other loads, so that no cache knows their addresses.
const ROUND: usize = 1_000_000;

/// What a run over the history asks for.
#[derive(clap::Args, Debug)]
pub struct History {
    /// Measure only pages and writes, in the large county with so many more matters from its ten years before
    #[arg(long, value_name = "MATTERS", value_parser = clap::value_parser!(u32).range(100..=5_000_000))]
    pub history: Option<u32>,
    /// Keep the county with its history in this folder, or use the one that lies there
    #[arg(long, value_name = "FOLDER", requires = "history")]
    pub history_folder: Option<PathBuf>,
    /// Measure the history on this engine alone
    #[arg(long, value_enum, value_name = "ENGINE", requires = "history")]
    pub history_engine: Option<Engine>,
    /// A PostgreSQL database that keeps the history; without it, the first one of --postgres
    #[arg(long, value_name = "URL", requires = "history_folder")]
    pub history_postgres: Option<String>,
}

/// An engine that holds a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Engine {
    Sqlite,
    Postgres,
}

/// An error if the other options do not go with a history.
pub(super) fn check(bench: &Bench) -> Result<()> {
    let fits = bench.only.iter().all(|part| matches!(part, Part::Pages | Part::Writes | Part::Backup));
    ensure!(bench.past.history.is_none() || fits, "with --history, --only takes `pages`, `writes` or `backup`");
    ensure!(bench.past.history.is_some() || !bench.only.contains(&Part::Backup), "--only backup needs --history");
    let wanted = bench.past.history_engine == Some(Engine::Postgres) || bench.past.history_postgres.is_some();
    ensure!(!wanted || !bench.postgres.is_empty(), "a history on PostgreSQL needs the two databases of --postgres");
    Ok(())
}

/// One engine's run.
struct Run {
    matters: u32,
    times: Times,
    reads: bool,
    writes: bool,
    backup: bool,
    /// The folder of the county, and one that the bench deletes afterwards.
    place: PathBuf,
    scratch: PathBuf,
    database: String,
    /// An empty database for the small county.
    small: String,
    /// The database is a file that is kept, so the writes go into a copy.
    copied: bool,
}

/// Measures on each engine that is asked for and has a database.
pub(super) fn measure(table: &mut Table, bench: &Bench, matters: u32, times: Times, folder: &Path) {
    let (past, asked) = (&bench.past, |part: Part| bench.only.is_empty() || bench.only.contains(&part));
    for (engine, name) in [(Engine::Sqlite, "SQLite"), (Engine::Postgres, "PostgreSQL")] {
        if past.history_engine.is_some_and(|only| only != engine) {
            continue;
        }
        table.part(&format!("A county of 370,000 residents with {matters} older matters on {name}"));
        let (place, scratch) = (past.history_folder.as_deref().unwrap_or(folder).join(name), folder.join("scratch"));
        let file = |path: PathBuf| path.display().to_string();
        let (database, small) = match (engine, bench.postgres.as_slice()) {
            (Engine::Sqlite, _) => (file(place.join("wugong.db")), file(scratch.join("small").join("wugong.db"))),
            (Engine::Postgres, [own, small]) => (past.history_postgres.as_ref().unwrap_or(own).clone(), small.clone()),
            (Engine::Postgres, _) => {
                table.note("not run: --postgres names no database");
                continue;
            }
        };
        let (reads, writes, backup) = (asked(Part::Pages), asked(Part::Writes), asked(Part::Backup));
        let copied = (writes || backup) && engine == Engine::Sqlite && past.history_folder.is_some();
        let run = Run { matters, times, reads, writes, backup, place, scratch, database, small, copied };
        let done = run.all(table);
        table.ended(&format!("the history on {name}"), done);
        let _ = std::fs::remove_dir_all(&run.scratch);
    }
}

impl Run {
    fn all(&self, table: &mut Table) -> Result<()> {
        std::fs::create_dir_all(&self.scratch)?;
        self.make(table)?;
        let more = more_pages(&self.database)?;
        table.row("the largest tables", &["rows".to_owned(), "bytes".to_owned()], "indexes included");
        for one in store::about::largest(&self.database, TABLES)? {
            table.row(&one.table, &[one.rows.to_string(), one.bytes.to_string()], "");
        }
        let database = if self.copied { self.copy()? } else { self.database.clone() };

        let began = moment();
        let server = serve(&self.place, &database)?;
        county::once(&server, "/")?;
        table.beside("start to the first answer", began.elapsed().as_secs_f64(), "s", 1.0);
        let spent = rest(&server)?.as_secs_f64();
        table.note(&format!("the start and the worker's first round took {spent:.1} s of the server's processor time"));

        let pages = Pages::find(server.address)?;
        if self.reads {
            let done = self.read(table, &server, &database, &pages, more);
            table.ended("the pages over the history", done);
        }
        self.write(table, server, &database, &pages.village)
    }

    /// Makes the county unless it is there.
    fn make(&self, table: &mut Table) -> Result<()> {
        let (matters, began) = (self.matters.to_string(), moment());
        claim(&self.place, &matters)?;
        table.note(&format!("it is made unless it is there; {} shows how far it is", self.place.join("log").display()));
        let server = demo(&[], &["--size", "county", "--history", &matters], &self.place, &self.database)?;
        table.beside("made or found", began.elapsed().as_secs_f64(), "s", 300.0);
        rest(&server)?;
        server.stop()
    }

    /// Copies the database file, which nobody has open.
    fn copy(&self) -> Result<String> {
        let copy = self.scratch.join("wugong.db").display().to_string();
        for end in ["", "-wal"] {
            let from = format!("{}{end}", self.database);
            if Path::new(&from).exists() {
                std::fs::copy(&from, format!("{copy}{end}")).with_context(|| format!("copying {from} to {copy}"))?;
            }
        }
        Ok(copy)
    }

    fn read(&self, table: &mut Table, server: &Server, database: &str, pages: &Pages, more: Vec<Asked>) -> Result<()> {
        county::cached(table, server, pages, read_goal(database), self.times, &self.scratch)?;
        signed::against_public(table, server, database, pages, self.times)?;
        let public = pages.all.iter().chain(&pages.wide).cloned();
        let public = public.map(|(name, path)| Asked { name, paths: vec![path], session: None });
        let all: Vec<Asked> = public.chain(more).chain(signed::sessions(database, &BEHIND)?).collect();
        uncached(table, server, all, self.times)?;
        memory(table, server, "memory with all pages made anew")
    }

    fn write(&self, table: &mut Table, server: Server, database: &str, village: &str) -> Result<()> {
        if self.writes {
            write::against_small(table, &server, village, (&self.scratch.join("small"), &self.small), self.times)?;
            memory(table, &server, "memory after the writes")?;
        }
        if self.backup {
            let done = county::backup(table, &server, village, (&self.place, &self.scratch), database);
            table.ended("the backup of the history", done);
            memory(table, &server, "memory after the backup")?;
        }
        if !self.writes {
            return Ok(());
        }
        write::before_statements(table, server, village, database, self.times)?;
        if database.starts_with("postgres") { Ok(()) } else { write::syncs(table, &self.place, village, database) }
    }
}

/// Pages behind a sign-in: those of the other parts, and two that count a place's needs.
const BEHIND: [signed::Page; 7] = {
    let [county, township, village, home, mine] = signed::PAGES;
    let needs = ("needs of a village", "demo-committee", "/needs");
    [county, township, village, home, mine, needs, ("what the county heard", "demo-county", "/heard")]
};

/// Marks a folder for a history of that size. An error if it holds another one.
fn claim(place: &Path, matters: &str) -> Result<()> {
    let (mark, name) = (place.join(MARK), place.display());
    std::fs::create_dir_all(place).with_context(|| format!("the folder {name} cannot be made"))?;
    match std::fs::read_to_string(&mark) {
        Ok(kept) => {
            let kept = kept.trim();
            ensure!(kept == matters, "{name} holds {kept} older matters: say --history {kept}, or name another folder");
            Ok(())
        }
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(std::fs::write(&mark, matters)?),
        Err(error) => Err(error).with_context(|| format!("{} cannot be read", mark.display())),
    }
}

/// Waits until the server has had nothing to do for some seconds, and answers its processor time so far.
fn rest(server: &Server) -> Result<Duration> {
    let (began, mut before) = (moment(), processor_time(server.id())?);
    loop {
        std::thread::sleep(Duration::from_secs(3));
        let now = processor_time(server.id())?;
        if now.saturating_sub(before) < Duration::from_millis(60) {
            return Ok(now);
        }
        ensure!(began.elapsed() < PATIENCE, "the worker is still busy after {} s", PATIENCE.as_secs());
        before = now;
    }
}

fn memory(table: &mut Table, server: &Server, what: &str) -> Result<()> {
    let bytes = machine::memory_of(server.id()).context("the memory of the server")?;
    table.beside(what, mebibytes(bytes), "MB", MEMORY_MB);
    Ok(())
}

/// Public pages that reach into the history: each village's first matter of the past years, and the county's registers.
fn more_pages(database: &str) -> Result<Vec<Asked>> {
    let db = Db::open(&Options { url: database.to_owned(), threads: 1 })?;
    let county = installation::county(&db, None)?;
    let today = site::App::zone(&county).day(installation::now());
    let (code, old) = db.read_now(county.id, move |tx| {
        let (root, mut old) = (place::root(tx)?, Vec::new());
        let villages = place::villages(tx, root.id, today, "", 200)?;
        for abbreviation in villages.into_iter().filter_map(|village| village.abbreviation) {
            for back in 2..=10 {
                let number = PublicNumber { abbreviation: abbreviation.clone(), year: today.year() - back, serial: 1 };
                match matter::by_number(tx, &number) {
                    Ok(_) => old.push(format!("/m/{number}")),
                    Err(Error::Missing) => {}
                    Err(error) => return Err(error),
                }
            }
        }
        Ok::<_, Error>((root.code.to_string(), old))
    })?;
    ensure!(!old.is_empty(), "the database holds a county without a history: name an empty one");
    let page = |name, path: String| Asked { name, paths: vec![path], session: None };
    Ok(vec![
        Asked { name: "pages of old matters", paths: old, session: None },
        page("overview of the county", format!("/p/{code}/overview")),
        page("promises of the county", format!("/promises?at={code}")),
        page("resolutions of the county", format!("/resolutions?at={code}")),
        page("projects of the county", format!("/projects?at={code}")),
        page("the record", "/record".to_owned()),
    ])
}

/// Prints the p99 of each page for one reader, the slowest first, and then that of all pages in turn at half of their full load.
fn uncached(table: &mut Table, server: &Server, all: Vec<Asked>, times: Times) -> Result<()> {
    let (address, mut timed) = (server.address, Vec::new());
    for page in all {
        let asked = page.clone();
        let next = move |_, turn| Some(asked.uncached(address, ROUND, turn));
        match keep_busy(address, 1, times.lasts, next, |answer| answer.status == 200) {
            Ok(rate) => timed.push((page, rate)),
            Err(error) => table.ended(page.name, Err(error.context(page.name))),
        }
    }
    ensure!(!timed.is_empty(), "no page answered");
    timed.sort_by(|(_, a), (_, b)| b.millis(99).total_cmp(&a.millis(99)));
    table.note("99 of 100 for one reader, not cached, the slowest first (in brackets the median):");
    for (page, rate) in &timed {
        table.beside(&format!("{} ({:.1} ms)", page.name, rate.millis(50)), rate.millis(99), "ms", P99_MS);
    }
    let pages: Vec<Asked> = timed.into_iter().map(|(page, _)| page).collect();
    let mixed = move |round: usize, person: usize, turn: usize| {
        let page = pages.get((person + turn) % pages.len());
        page.map(|page| page.uncached(address, round + person, turn)).unwrap_or_default()
    };
    let first = mixed.clone();
    let next = move |person, turn| Some(first(2 * ROUND, person, turn));
    let full = keep_busy(address, READERS, times.lasts * 2, next, |answer| answer.status == 200)?;
    let half = (full.per_second() / 2.0).max(whole(READERS) / times.lasts.as_secs_f64() / 4.0);
    let rate = steady(address, READERS, half, times.lasts * 4, move |person, turn| mixed(3 * ROUND, person, turn))?;
    table.beside(&format!("99 of 100, all of them in turn ({half:.0}/s)"), rate.millis(99), "ms", P99_MS);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_kept_folder_is_used_again_only_for_the_same_size() {
        let place = std::env::temp_dir().join(format!("wugong-history-{}", std::process::id()));
        let _ = std::fs::remove_dir_all(&place);
        claim(&place, "400").unwrap();
        let refused = claim(&place, "500").unwrap_err().to_string();
        assert!(refused.contains("say --history 400"), "{refused}");
        claim(&place, "400").unwrap();
        std::fs::remove_dir_all(&place).unwrap();
    }
}
