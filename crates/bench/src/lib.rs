//! This crate implements `wugong bench`, which measures reads, durable writes, cash books, startup, memory and
//! backup against their goals, from one county to a province (`docs/reference/measurements.md`). Rates are ratios
//! to a baseline of the same run, since absolute times depend mostly on the machine. The crate may depend on
//! `installation`, `web`, `app` and the crates below them, but not on `wugong`.

mod annual_report;
mod book;
pub mod child;
mod copies;
mod county;
mod curve;
mod distribution;
mod history;
pub mod http;
pub mod load;
mod log;
pub mod look_alikes;
pub mod need;
mod nights;
mod pages;
mod postgres_processes;
pub mod province;
mod released;
mod signed_in;
mod survey;
mod table;
mod write;
mod year;

use anyhow::Result;
use child::ServerProcess;
use installation::CommandFailure;
use installation::output::say;
use installation::settings::Settings;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;
use table::BenchReport;

const READER_CONNECTIONS: usize = 16;
/// The number of concurrent clients that submit needs; also the baseline's needs per commit.
const CONCURRENT_WRITERS: usize = 64;
/// The minimum write rate, as a fraction of the rate without HTTP.
const HTTP_TO_DIRECT_WRITE_RATIO_MIN: f64 = 0.5;
/// The minimum write rate of the large county, as a fraction of the small county's.
const LARGE_TO_SMALL_WRITE_RATIO_MIN: f64 = 0.5;

/// The minimum read rate, as a fraction of a bare handler's. It is lower on PostgreSQL, where each cached page must
/// check the database for changes.
fn min_read_ratio_to_baseline(database: &str) -> f64 {
    if database.starts_with("postgres") { 0.35 } else { 0.5 }
}

/// Arguments for the demo county of the read and write benchmarks.
const SMALL_DEMO_ARGS: [&str; 2] = ["--size", "small"];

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
    /// An earlier build of this program: compare the processor time of a matter's page and a need, and nothing else
    #[arg(long, value_name = "PROGRAM", conflicts_with_all = ["only", "history"])]
    pub released: Option<PathBuf>,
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
    /// A survey's answers, from 100 to 100,000 of them
    Survey,
    /// Closing a day of 100,000 entries in the public log
    Log,
    /// The cost of a county among 1, 10 and 100
    Province,
    /// With --history only: a backup while people write
    Backup,
    /// With --history only: the year's report
    Report,
    /// With --history and no other part: a night without changes
    Nights,
    /// With --history and no other part: the copies between nights; it adds needs to a kept county
    Copies,
}

/// How long each load runs, and how many times it alternates with its baseline.
#[derive(Clone, Copy, Debug)]
struct LoadDurationAndRounds {
    lasts: Duration,
    rounds: u64,
}

/// Runs `wugong bench`. Fails if a goal is missed, so that scripts can detect it.
pub fn run_bench(settings: &Settings, bench: &Bench) -> Result<(), CommandFailure> {
    if let Some(file) = &bench.bare {
        return Ok(serve_baseline(settings.listen, file)?);
    }
    bench.province.check_county_counts().map_err(CommandFailure::from_usage_error)?;
    history::check_history_options(bench).map_err(CommandFailure::from_usage_error)?;
    let folder = std::env::temp_dir().join(format!("wugong-bench-{}", std::process::id()));
    std::fs::create_dir_all(&folder)?;
    let result = run_selected_benchmarks(bench, &folder);
    let _ = std::fs::remove_dir_all(&folder);
    match result?.as_slice() {
        [] => Ok(()),
        missed => Err(anyhow::anyhow!("{} goals were missed", missed.len()).into()),
    }
}

/// Runs the baseline server, whose only handler returns the bytes of a file.
fn serve_baseline(listen: SocketAddr, file: &Path) -> Result<()> {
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

/// Runs the selected parts and returns the missed goals.
fn run_selected_benchmarks(bench: &Bench, folder: &Path) -> Result<Vec<String>> {
    let times = LoadDurationAndRounds { lasts: Duration::from_secs(bench.seconds), rounds: bench.rounds };
    let asked = |part: Part| bench.only.is_empty() || bench.only.contains(&part);
    let cores = std::thread::available_parallelism().map_or(0, usize::from);
    let mut table = BenchReport::default();
    table.print_note(&format!(
        "Each load lasts {} s and takes turns with its baseline {} times; the middle ratio counts. {cores} cores, shared with the \
         load itself.",
        bench.seconds, bench.rounds
    ));
    table.begin_section("The program");
    let bytes = usize::try_from(std::fs::metadata(std::env::current_exe()?)?.len())?;
    table.report_figure("its file", &format!("{:.1} million bytes", load::count_to_f64(bytes) / 1e6));
    if let Some(matters) = bench.past.history {
        history::run_history_benchmark(&mut table, bench, matters, times, folder);
        return Ok(table.finish());
    }
    let file = |name: &str| folder.join(name).display().to_string();
    let mut databases = vec![("SQLite", file("wugong.db"), file("alone.db"))];
    if let [pages, alone] = bench.postgres.as_slice() {
        databases.push(("PostgreSQL", pages.clone(), alone.clone()));
    }
    if let Some(program) = &bench.released {
        for (engine, ours, theirs) in &databases {
            table.begin_section(&format!("Processor time against the earlier program on {engine}"));
            let done =
                released::compare_cpu_time(&mut table, program, times.rounds, &folder.join(engine), [ours, theirs]);
            table.end_section(engine, done);
        }
        return Ok(table.finish());
    }
    for (engine, _, alone) in databases.iter().filter(|_| asked(Part::Book)) {
        table.begin_section(&format!("The cash book on {engine}"));
        let done = measure_cash_book(&mut table, times, bench.movements, &folder.join(engine).join("alone"), alone);
        table.end_section(&format!("the cash book on {engine}"), done);
    }
    databases.retain(|_| asked(Part::Pages) || asked(Part::Writes));
    for (engine, database, alone) in databases {
        table.begin_section(&format!("The demo county on {engine}"));
        let place = folder.join(engine);
        let parts = (asked(Part::Pages), asked(Part::Writes));
        let done = measure_small_county(&mut table, parts, times, &place, (&database, &alone));
        table.end_section(engine, done);
    }
    if asked(Part::County) {
        let done = county::measure_large_county(&mut table, times, &folder.join("county"));
        table.end_section("the large county", done);
        let _ = std::fs::remove_dir_all(folder.join("county"));
    }
    if asked(Part::Curve) {
        let done = curve::measure_public_pages(&mut table, &folder.join("curve"));
        table.end_section("the curve", done);
        let _ = std::fs::remove_dir_all(folder.join("curve"));
    }
    if asked(Part::Signed) {
        let done = signed_in::measure_cost_by_county_size(&mut table, &folder.join("signed"));
        table.end_section("pages behind a sign-in", done);
    }
    if asked(Part::Log) {
        let done = log::measure_closing(&mut table, &folder.join("log"));
        table.end_section("the public log", done);
    }
    if asked(Part::Survey) {
        let done = survey::measure_answers(&mut table, times, &folder.join("survey"));
        table.end_section("a survey's answers", done);
    }
    if asked(Part::Province) {
        province::run_province_benchmark(&mut table, &bench.province, times, &folder.join("province"));
    }
    Ok(table.finish())
}

/// Measures the cash book in a demo county without a running server.
fn measure_cash_book(
    table: &mut BenchReport,
    times: LoadDurationAndRounds,
    movements: u32,
    place: &Path,
    database: &str,
) -> Result<()> {
    drop(start_demo_server(&[], &SMALL_DEMO_ARGS, place, database)?);
    // Use as many database threads as a real server. With only one, writes that wait for PostgreSQL would not be
    // batched.
    let db = open_database(database, 4)?;
    // Measure the year of bookkeeping first, because the baseline of `measure_single_fund_contention` leaves a cash book that fails
    // verification.
    if db.engine() == store::Engine::Sqlite {
        let done = year::measure_year_end_steps(table, &db, place, usize::try_from(movements)?);
        table.end_section("the county's year", done);
    }
    book::measure_single_fund_contention(table, &db, times)?;
    distribution::measure_distribution(table, &db)
}

/// Measures reads, writes or both in the demo county.
fn measure_small_county(
    table: &mut BenchReport,
    (reads, writes): (bool, bool),
    times: LoadDurationAndRounds,
    place: &Path,
    (database, alone): (&str, &str),
) -> Result<()> {
    let server = start_demo_server(&[], &SMALL_DEMO_ARGS, place, database)?;
    // The worker's first round can change the home page.
    child::wait_until_idle(&server)?;
    let found = pages::BenchPages::discover(server.address)?;
    if reads {
        pages::compare_pages_with_baseline_server(
            table,
            &server,
            &found,
            min_read_ratio_to_baseline(database),
            times,
            place,
        )?;
        pages::measure_pages_beside_writers(table, &server, &found, times, place)?;
    }
    if writes {
        // Give the baseline a copy of the county in its own database, so that the server's reads and audit log hashing
        // do not interfere.
        drop(start_demo_server(&[], &SMALL_DEMO_ARGS, &place.join("alone"), alone)?);
        write::compare_http_with_direct_sql(table, &server, &found.village, alone, times)?;
        drop(server);
        if !database.starts_with("postgres") {
            write::check_fsync_before_response(table, place, &found.village, database)?;
        }
    }
    Ok(())
}

/// Starts the demo county in a child process with production settings. `before` is a wrapper command.
fn start_demo_server(before: &[&str], options: &[&str], folder: &Path, database: &str) -> Result<ServerProcess> {
    start_server(before, &[["demo", "--port", "0"].as_slice(), options].concat(), folder, database)
}

/// Serves an existing county in a child process.
fn start_server_for_existing_county(folder: &Path, database: &str) -> Result<ServerProcess> {
    start_server(&[], &["serve", "--listen", "127.0.0.1:0"], folder, database)
}

/// The worker's first rounds over a new county would count as the processor time of its pages.
fn start_server_without_worker(folder: &Path, database: &str) -> Result<ServerProcess> {
    start_server(&[], &["serve", "--listen", "127.0.0.1:0", "--no-worker"], folder, database)
}

/// The counties of the bench share a secret, so that a baseline can write beside its server. Their people are invented.
static SECRET: std::sync::Mutex<[u8; 32]> = std::sync::Mutex::new([7; 32]);

fn lock_secret() -> std::sync::MutexGuard<'static, [u8; 32]> {
    SECRET.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
}

fn open_database(url: &str, threads: usize) -> Result<store::Db> {
    let db = store::Db::open(&store::DbOptions { url: url.to_owned(), threads })?;
    db.set_secret(*lock_secret());
    Ok(db)
}

fn start_server(before: &[&str], arguments: &[&str], folder: &Path, database: &str) -> Result<ServerProcess> {
    start_server_of(&std::env::current_exe()?, before, arguments, folder, database)
}

fn start_server_of(
    program: &Path,
    before: &[&str],
    arguments: &[&str],
    folder: &Path,
    database: &str,
) -> Result<ServerProcess> {
    std::fs::create_dir_all(folder)?;
    let data = folder.join("data").display().to_string();
    installation::read_or_create_key_file(&Path::new(&data).join("secret"), lock_secret().as_slice())?;
    let settings = ["--data", &data, "--database", database, "--behind-proxy", "true", "--log", "json"];
    ServerProcess::start_program(program, before, &[arguments, &settings].concat(), folder)
}
