//! `wugong bench`: what is promised of speed and size, measured, each figure beside its goal (`docs/measurements.md`). Rates are ratios to
//! a baseline of the same run, since an absolute time says more about the machine and its other work than about the program;
//! times and sizes are printed all the same.
//!
//! - Reading: pages without a session, over 16 open connections, against a bare handler of the same web framework that answers the
//!   same bytes.
//! - Writing: needs sent by 64 people over HTTP, each answered when it is on the disk, against the same statements through the same
//!   driver, 64 needs a commit and no HTTP. Where strace is to be had: no need is answered before a sync that came after it.
//! - A county of 370,000 residents: the same pages, needs against the small county's, and start, memory, backup.
//! - The cash book: durable movements out of one purse, and a county's year that closes, exports and verifies.
//! - The cost of an uncached page: a public one from 1,000 to 20,000 matters, one behind a sign-in up to 400,000.
//! - A province: the same load in an installation of 1, 10 and 100 counties, and what idle counties cost.
//! - With `--history`, in place of these: the pages and writes in the large county with ten years behind it.

mod book;
pub mod child;
mod county;
mod curve;
mod history;
pub mod http;
pub mod load;
mod need;
mod pages;
pub mod province;
mod signed;
mod table;
mod write;
mod year;

use crate::Failure;
use crate::cli::say;
use crate::settings::Settings;
use anyhow::Result;
use child::Server;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;
use table::Table;

/// Connections of readers.
const READERS: usize = 16;
/// People who send needs, and needs of a commit of the baseline.
const WRITERS: usize = 64;
/// The least part of the rate without HTTP.
const WRITE_GOAL: f64 = 0.5;
/// The least part of the small county's rate of needs that the large one reaches.
const COUNTY_GOAL: f64 = 0.5;

/// The least part of a bare handler's rate. On PostgreSQL each kept page asks the server whether anything has changed.
fn read_goal(database: &str) -> f64 {
    if database.starts_with("postgres") { 0.35 } else { 0.5 }
}

/// The demo county that is read and written into.
const SMALL: [&str; 2] = ["--size", "small"];

/// What `wugong bench` asks for.
#[derive(clap::Args, Debug)]
pub struct Bench {
    /// How long each load lasts, in seconds
    #[arg(long, default_value_t = 2, value_parser = clap::value_parser!(u64).range(1..=600))]
    pub seconds: u64,
    /// How often each load and its baseline take turns; the middle one counts
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=99))]
    pub rounds: u64,
    /// Only this part; may be given more than once
    #[arg(long, value_enum)]
    pub only: Vec<Part>,
    /// Two empty PostgreSQL databases, to measure there too: one for the pages, one for the baseline
    #[arg(long, num_args = 2, value_name = "URL")]
    pub postgres: Vec<String>,
    /// The movements of the county's year in the part `book`
    #[arg(long, default_value_t = 1_000_000, value_parser = clap::value_parser!(u32).range(1_000..=100_000_000))]
    pub movements: u32,
    #[command(flatten)]
    pub province: province::Province,
    #[command(flatten)]
    pub past: history::History,
    /// Answer every request with this file and measure nothing: the baseline's own process
    #[arg(long, value_name = "FILE", hide = true)]
    pub bare: Option<PathBuf>,
}

/// A part of the measurements.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Part {
    /// Reading the demo county
    Pages,
    /// Writing into it
    Writes,
    /// A county of 370,000 residents
    County,
    /// What a page costs from 1,000 to 20,000 matters
    Curve,
    /// The cost of pages behind a sign-in from 1,000 to 400,000 matters
    Signed,
    /// The cash book: one hot purse, and a county's year
    Book,
    /// The cost of a county among 1, 10 and 100
    Province,
    /// With --history only: a backup while people write
    Backup,
}

/// How long a load lasts, and how often it takes turns with its baseline.
#[derive(Clone, Copy, Debug)]
struct Times {
    lasts: Duration,
    rounds: u64,
}

/// Runs the bench. An error when a goal is missed, so that a script notices.
pub fn run(settings: &Settings, bench: &Bench) -> Result<(), Failure> {
    if let Some(file) = &bench.bare {
        return Ok(bare(settings.listen, file)?);
    }
    bench.province.check().map_err(Failure::usage)?;
    history::check(bench).map_err(Failure::usage)?;
    let folder = std::env::temp_dir().join(format!("wugong-bench-{}", std::process::id()));
    std::fs::create_dir_all(&folder)?;
    let result = measure(bench, &folder);
    let _ = std::fs::remove_dir_all(&folder);
    match result?.as_slice() {
        [] => Ok(()),
        missed => Err(anyhow::anyhow!("{} goals were missed", missed.len()).into()),
    }
}

/// The baseline's own process: a handler that answers the bytes of a file and does nothing else.
fn bare(listen: SocketAddr, file: &Path) -> Result<()> {
    let bytes = axum::body::Bytes::from(std::fs::read(file)?);
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
    runtime.block_on(async move {
        let listener = tokio::net::TcpListener::bind(listen).await?;
        say(&format!("The bare handler is served at http://{}\n", listener.local_addr()?)).ok();
        let handler = move || {
            let bytes = bytes.clone();
            async move { ([("content-type", "text/html; charset=utf-8")], bytes) }
        };
        axum::serve(listener, axum::Router::new().fallback(handler)).await?;
        Ok(())
    })
}

/// Measures what is asked for and names the goals that were missed.
fn measure(bench: &Bench, folder: &Path) -> Result<Vec<String>> {
    let times = Times { lasts: Duration::from_secs(bench.seconds), rounds: bench.rounds };
    let asked = |part: Part| bench.only.is_empty() || bench.only.contains(&part);
    let cores = std::thread::available_parallelism().map_or(0, usize::from);
    let mut table = Table::default();
    table.note(&format!(
        "Each load lasts {} s and takes turns with its baseline {} times; the middle ratio counts. {cores} cores, shared with the \
         load itself.",
        bench.seconds, bench.rounds
    ));
    table.part("The program");
    let bytes = usize::try_from(std::fs::metadata(std::env::current_exe()?)?.len())?;
    table.beside("its file", load::whole(bytes) / 1e6, "million bytes", 60.0);
    if let Some(matters) = bench.past.history {
        history::measure(&mut table, bench, matters, times, folder);
        return Ok(table.end());
    }
    let file = |name: &str| folder.join(name).display().to_string();
    let mut databases = vec![("SQLite", file("wugong.db"), file("alone.db"))];
    if let [pages, alone] = bench.postgres.as_slice() {
        databases.push(("PostgreSQL", pages.clone(), alone.clone()));
    }
    for (engine, _, alone) in databases.iter().filter(|_| asked(Part::Book)) {
        table.part(&format!("The cash book on {engine}"));
        let done = cash(&mut table, times, bench.movements, &folder.join(engine).join("alone"), alone);
        table.ended(&format!("the cash book on {engine}"), done);
    }
    databases.retain(|_| asked(Part::Pages) || asked(Part::Writes));
    for (engine, database, alone) in databases {
        table.part(&format!("The demo county on {engine}"));
        let place = folder.join(engine);
        let parts = (asked(Part::Pages), asked(Part::Writes));
        let done = small(&mut table, parts, times, &place, (&database, &alone));
        table.ended(engine, done);
    }
    if asked(Part::County) {
        let done = county::large(&mut table, times, &folder.join("county"));
        table.ended("the large county", done);
        let _ = std::fs::remove_dir_all(folder.join("county"));
    }
    if asked(Part::Curve) {
        let done = curve::public(&mut table, &folder.join("curve"));
        table.ended("the curve", done);
        let _ = std::fs::remove_dir_all(folder.join("curve"));
    }
    if asked(Part::Signed) {
        let done = signed::curve(&mut table, &folder.join("signed"));
        table.ended("pages behind a sign-in", done);
    }
    if asked(Part::Province) {
        province::measure(&mut table, &bench.province, times, &folder.join("province"));
    }
    Ok(table.end())
}

/// Books into a demo county that no server works on.
fn cash(table: &mut Table, times: Times, movements: u32, place: &Path, database: &str) -> Result<()> {
    drop(demo(&[], &SMALL, place, database)?);
    // As many threads as a server has. With one, nobody would gather the writes that wait for PostgreSQL.
    let db = store::Db::open(&store::Options { url: database.to_owned(), threads: 4 })?;
    // The year comes first, because the baseline of the hot purse leaves a book that does not verify.
    if db.engine() == store::Engine::Sqlite {
        let done = year::measure(table, &db, place, usize::try_from(movements)?);
        table.ended("the county's year", done);
    }
    book::hot_purse(table, &db, times)
}

/// Reads the demo county, writes into it, or both.
fn small(
    table: &mut Table,
    (reads, writes): (bool, bool),
    times: Times,
    place: &Path,
    (database, alone): (&str, &str),
) -> Result<()> {
    let server = demo(&[], &SMALL, place, database)?;
    let found = pages::Pages::find(server.address)?;
    if reads {
        pages::against_bare(table, &server, &found, read_goal(database), times, place)?;
    }
    if writes {
        // The baseline gets the same county in a database of its own, so that nobody seals or reads beside it.
        drop(demo(&[], &SMALL, &place.join("alone"), alone)?);
        write::against_statements(table, &server, &found.village, alone, times)?;
        drop(server);
        if !database.starts_with("postgres") {
            write::syncs(table, place, &found.village, database)?;
        }
    }
    Ok(())
}

/// The demo county, served by a process of its own under the settings of a real one. `before` is a program that starts it.
fn demo(before: &[&str], options: &[&str], folder: &Path, database: &str) -> Result<Server> {
    start(before, &[["demo", "--port", "0"].as_slice(), options].concat(), folder, database)
}

/// A county that is there, served by a process of its own.
fn serve(folder: &Path, database: &str) -> Result<Server> {
    start(&[], &["serve", "--listen", "127.0.0.1:0"], folder, database)
}

fn start(before: &[&str], arguments: &[&str], folder: &Path, database: &str) -> Result<Server> {
    std::fs::create_dir_all(folder)?;
    let data = folder.join("data").display().to_string();
    let settings = ["--data", &data, "--database", database, "--behind-proxy", "true", "--log", "json"];
    Server::start(before, &[arguments, &settings].concat(), folder)
}
