//! Benchmarks pages and writes in the large county with ten years of history, on each engine.

use super::child::{ServerProcess, wait_until_idle};
use super::copies::MirroredCounty;
use super::county::{self, to_mebibytes};
use super::curve::BenchmarkPageGroup;
use super::load::{count_to_f64, instant_now, run_fixed_rate_load, run_saturating_load};
use super::pages::BenchPages;
use super::table::BenchReport;
use super::{
    Bench, LoadDurationAndRounds, Part, READER_CONNECTIONS, min_read_ratio_to_baseline, signed_in, start_demo_server,
    start_server_for_existing_county, write,
};
use anyhow::{Context, Result, ensure};
use civic::lifecycle::code::PublicNumber;
use installation::machine;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use store::Error;
use store::lifecycle::matter;
use store::people::place;

/// Target for the p99 latency.
const P99_GOAL_MS: f64 = 25.0;
const MEMORY_GOAL_MB: f64 = 200.0;
/// How many of the largest database tables are listed.
const LARGEST_TABLES_LISTED: u32 = 10;
/// The file that records how many older matters a folder holds.
const HISTORY_MARKER_FILE: &str = "history";
/// The first round number of this benchmark. It is higher than those of the other loads, so that the generated URLs are
/// not already cached.
const FIRST_ROUND_NUMBER: usize = 1_000_000;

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

/// Fails if the other options are incompatible with `--history`.
pub(super) fn check_history_options(bench: &Bench) -> Result<()> {
    let runs_alone = |part: &Part| matches!(part, Part::Nights | Part::Copies);
    let is_alone = bench.past.history.is_some() && matches!(bench.only.as_slice(), [part] if runs_alone(part));
    ensure!(
        is_alone || !bench.only.iter().any(runs_alone),
        "--only nights needs --history, and no other part; so does --only copies"
    );
    let fits = is_alone
        || bench.only.iter().all(|part| matches!(part, Part::Pages | Part::Writes | Part::Backup | Part::Report));
    ensure!(
        bench.past.history.is_none() || fits,
        "with --history, --only takes `pages`, `report`, `writes` or `backup`"
    );
    ensure!(bench.past.history.is_some() || !bench.only.contains(&Part::Backup), "--only backup needs --history");
    ensure!(bench.past.history.is_some() || !bench.only.contains(&Part::Report), "--only report needs --history");
    let wanted = bench.past.history_engine == Some(Engine::Postgres) || bench.past.history_postgres.is_some();
    ensure!(!wanted || !bench.postgres.is_empty(), "a history on PostgreSQL needs the two databases of --postgres");
    Ok(())
}

/// The settings of a run on one engine.
struct HistoryBenchmark {
    matters: u32,
    times: LoadDurationAndRounds,
    parts: Vec<Part>,
    /// The county's folder. `scratch` is a folder that the bench deletes afterwards.
    place: PathBuf,
    scratch: PathBuf,
    database: String,
    /// The URL of an empty database for the small county that writes are compared with.
    small: String,
    /// Whether the write benchmark runs on a copy of the database, which is the case for a file that later runs reuse.
    copied: bool,
}

/// Measures on each requested engine that has a database.
pub(super) fn run_history_benchmark(
    table: &mut BenchReport,
    bench: &Bench,
    matters: u32,
    times: LoadDurationAndRounds,
    folder: &Path,
) {
    let (past, asked) = (&bench.past, |part: Part| bench.only.is_empty() || bench.only.contains(&part));
    for (engine, name) in [(Engine::Sqlite, "SQLite"), (Engine::Postgres, "PostgreSQL")] {
        if past.history_engine.is_some_and(|only| only != engine) {
            continue;
        }
        table.begin_section(&format!("A county of 370,000 residents with {matters} older matters on {name}"));
        let (place, scratch) = (past.history_folder.as_deref().unwrap_or(folder).join(name), folder.join("scratch"));
        let file = |path: PathBuf| path.display().to_string();
        let (database, small) = match (engine, bench.postgres.as_slice()) {
            (Engine::Sqlite, _) => (file(place.join("wugong.db")), file(scratch.join("small").join("wugong.db"))),
            (Engine::Postgres, [own, small]) => (past.history_postgres.as_ref().unwrap_or(own).clone(), small.clone()),
            (Engine::Postgres, _) => {
                table.print_note("not run: --postgres names no database");
                continue;
            }
        };
        let parts =
            [Part::Pages, Part::Report, Part::Writes, Part::Backup].into_iter().filter(|part| asked(*part)).collect();
        let copied =
            (asked(Part::Writes) || asked(Part::Backup)) && engine == Engine::Sqlite && past.history_folder.is_some();
        let run = HistoryBenchmark { matters, times, parts, place, scratch, database, small, copied };
        let done = match bench.only.as_slice() {
            [Part::Nights] => run.measure_nights(table),
            [Part::Copies] => run.measure_copies(table),
            _ => run.run_all_measurements(table),
        };
        table.end_section(&format!("the history on {name}"), done);
        let _ = std::fs::remove_dir_all(&run.scratch);
    }
}

impl HistoryBenchmark {
    fn run_all_measurements(&self, table: &mut BenchReport) -> Result<()> {
        std::fs::create_dir_all(&self.scratch)?;
        self.generate_county_if_missing(table)?;
        let more = list_history_pages(&self.database)?;
        table.print_row("the largest tables", &["rows".to_owned(), "bytes".to_owned()], "indexes included");
        for one in store::about::list_largest_tables(&self.database, LARGEST_TABLES_LISTED)? {
            table.print_row(&one.table, &[one.rows.to_string(), one.bytes.to_string()], "");
        }
        let database = if self.copied { self.copy_database()? } else { self.database.clone() };

        if self.parts.contains(&Part::Report) {
            let done = self.measure_annual_report(table, &database);
            table.end_section("the year's report", done);
        }
        let began = instant_now();
        let server = start_server_for_existing_county(&self.place, &database)?;
        county::check_page_ok(&server, "/")?;
        table.report_informational_value("start to the first answer", began.elapsed().as_secs_f64(), "s", 1.0);
        let spent = wait_until_idle(&server)?.as_secs_f64();
        table.print_note(&format!(
            "the start and the worker's first round took {spent:.1} s of the server's processor time"
        ));

        let pages = BenchPages::discover(server.address)?;
        if self.parts.contains(&Part::Pages) {
            let done = self.measure_reads(table, &server, &database, &pages, more);
            table.end_section("the pages over the history", done);
        }
        self.measure_writes(table, server, &database, &pages.village)
    }

    fn measure_nights(&self, table: &mut BenchReport) -> Result<()> {
        self.generate_county_if_missing(table)?;
        let small = self.scratch.join("small");
        super::nights::compare_with_short_history(
            table,
            (&self.place, &self.database),
            (&small, &self.small),
            self.times.rounds,
        )
    }

    fn measure_copies(&self, table: &mut BenchReport) -> Result<()> {
        self.generate_county_if_missing(table)?;
        let folder = self.scratch.join("small");
        start_demo_server(&[], &super::SMALL_DEMO_ARGS, &folder, &self.small)?.stop()?;

        let large = MirroredCounty::start(&self.place, &self.database)?;
        let small = MirroredCounty::start(&folder, &self.small)?;
        super::copies::measure_copies(table, &large, &small, self.times)
    }

    /// Generates the benchmark county unless it already exists.
    fn generate_county_if_missing(&self, table: &mut BenchReport) -> Result<()> {
        let (matters, began) = (self.matters.to_string(), instant_now());
        mark_folder_with_history_size(&self.place, &matters)?;
        // A county that `wugong demo` made, or that was restored here, brings its own secret.
        if let Ok(own) = std::fs::read(self.place.join("data").join("secret")) {
            *super::lock_secret() = own.try_into().ok().context("the kept secret must have 32 bytes")?;
        }
        table.print_note(&format!(
            "it is made unless it is there; {} shows how far it is",
            self.place.join("log").display()
        ));
        let server = start_demo_server(&[], &["--size", "county", "--history", &matters], &self.place, &self.database)?;
        table.report_figure("made or found", &format!("{:.1} s", began.elapsed().as_secs_f64()));
        wait_until_idle(&server)?;
        server.stop()
    }

    /// Copies the database file, which must not be open.
    fn copy_database(&self) -> Result<String> {
        let copy = self.scratch.join("wugong.db").display().to_string();
        for end in ["", "-wal"] {
            let from = format!("{}{end}", self.database);
            if Path::new(&from).exists() {
                std::fs::copy(&from, format!("{copy}{end}")).with_context(|| format!("copying {from} to {copy}"))?;
            }
        }
        Ok(copy)
    }

    /// Both servers start afresh, so that neither reuses memory from generating its county.
    fn measure_annual_report(&self, table: &mut BenchReport, database: &str) -> Result<()> {
        let folder = self.scratch.join("small");
        start_demo_server(&[], &super::SMALL_DEMO_ARGS, &folder, &self.small)?.stop()?;
        let (large, small) = (
            start_server_for_existing_county(&self.place, database)?,
            start_server_for_existing_county(&folder, &self.small)?,
        );
        wait_until_idle(&large)?;
        wait_until_idle(&small)?;
        super::annual_report::compare_with_small_county(table, (&large, database), (&small, &self.small))?;
        large.stop().and(small.stop())
    }

    fn measure_reads(
        &self,
        table: &mut BenchReport,
        server: &ServerProcess,
        database: &str,
        pages: &BenchPages,
        more: Vec<BenchmarkPageGroup>,
    ) -> Result<()> {
        county::measure_cached_page_performance(
            table,
            server,
            pages,
            min_read_ratio_to_baseline(database),
            self.times,
            &self.scratch,
        )?;
        signed_in::compare_with_public_pages(table, server, database, pages, self.times)?;
        let public = pages.all.iter().chain(&pages.wide).cloned();
        let public = public.map(|(name, path)| BenchmarkPageGroup { name, paths: vec![path], session: None });
        let all: Vec<BenchmarkPageGroup> =
            public.chain(more).chain(signed_in::create_sessions_for_pages(database, &SIGNED_IN_PAGES)?).collect();
        measure_uncached_pages(table, server, all, self.times)?;
        report_memory(table, server, "memory with all pages made anew")
    }

    fn measure_writes(
        &self,
        table: &mut BenchReport,
        server: ServerProcess,
        database: &str,
        village: &str,
    ) -> Result<()> {
        if self.parts.contains(&Part::Writes) {
            write::compare_with_small_county(
                table,
                &server,
                village,
                (&self.scratch.join("small"), &self.small),
                self.times,
            )?;
            report_memory(table, &server, "memory after the writes")?;
        }
        if self.parts.contains(&Part::Backup) {
            let done = county::measure_backup(table, &server, village, (&self.place, &self.scratch), database);
            table.end_section("the backup of the history", done);
            report_memory(table, &server, "memory after the backup")?;
        }
        if !self.parts.contains(&Part::Writes) {
            return Ok(());
        }
        write::compare_with_sql_in_same_database(table, server, village, database, self.times)?;
        if database.starts_with("postgres") {
            Ok(())
        } else {
            write::check_fsync_before_response(table, &self.place, village, database)
        }
    }
}

/// Pages behind a sign-in: the standard ones, plus two that count a place's needs.
const SIGNED_IN_PAGES: [signed_in::SignedInPage; 7] = {
    let [county, township, village, home, mine] = signed_in::STANDARD_SIGNED_IN_PAGES;
    let needs = ("needs of a village", "demo-committee", "/needs");
    [county, township, village, home, mine, needs, ("what the county heard", "demo-county", "/heard")]
};

/// Records in the folder how many older matters its database holds. Fails if the folder is already marked with a
/// different number.
fn mark_folder_with_history_size(place: &Path, matters: &str) -> Result<()> {
    let (mark, name) = (place.join(HISTORY_MARKER_FILE), place.display());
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

fn report_memory(table: &mut BenchReport, server: &ServerProcess, what: &str) -> Result<()> {
    let bytes = machine::read_resident_memory(server.pid()).context("the memory of the server")?;
    table.report_informational_value(what, to_mebibytes(bytes), "MB", MEMORY_GOAL_MB);
    Ok(())
}

/// Lists public pages that read old data: each village's first matter of the past years, and the county's registers.
fn list_history_pages(database: &str) -> Result<Vec<BenchmarkPageGroup>> {
    let db = crate::open_database(database, 1)?;
    let county = installation::select_county(&db, None)?;
    let today = app::App::county_time_zone(&county).local_day_of(installation::now());
    let (code, old) = db.read_blocking(county.id, move |tx| {
        let (root, mut old) = (place::get_root(tx)?, Vec::new());
        let villages = place::list_villages(tx, root.id, today, "", 200)?;
        for abbreviation in villages.into_iter().filter_map(|village| village.abbreviation) {
            for back in 2..=10 {
                let number = PublicNumber { abbreviation: abbreviation.clone(), year: today.year() - back, serial: 1 };
                match matter::get_by_number(tx, &number) {
                    Ok(_) => old.push(format!("/m/{number}")),
                    Err(Error::Missing) => {}
                    Err(error) => return Err(error),
                }
            }
        }
        Ok::<_, Error>((root.code.to_string(), old))
    })?;
    ensure!(!old.is_empty(), "the database holds a county without a history: name an empty one");
    let page = |name, path: String| BenchmarkPageGroup { name, paths: vec![path], session: None };
    Ok(vec![
        BenchmarkPageGroup { name: "pages of old matters", paths: old, session: None },
        page("overview of the county", format!("/p/{code}/overview")),
        page("promises of the county", format!("/promises?at={code}")),
        page("resolutions of the county", format!("/resolutions?at={code}")),
        page("projects of the county", format!("/projects?at={code}")),
        page("the record", "/record".to_owned()),
        // 噪音 is rare and has many synonyms. 答复 is common, but in no title.
        page("search for a rare word", "/search?q=%E5%99%AA%E9%9F%B3".to_owned()),
        page("search for a word of no title", "/search?q=%E7%AD%94%E5%A4%8D".to_owned()),
    ])
}

/// Prints each page's p99 for a single client, slowest first, then the p99 of a mix of all pages at half the peak load.
fn measure_uncached_pages(
    table: &mut BenchReport,
    server: &ServerProcess,
    all: Vec<BenchmarkPageGroup>,
    times: LoadDurationAndRounds,
) -> Result<()> {
    let (address, mut timed) = (server.address, Vec::new());
    for page in all {
        let asked = page.clone();
        let next = move |_, turn| Some(asked.uncached_request(address, FIRST_ROUND_NUMBER, turn));
        match run_saturating_load(address, 1, times.lasts, next, |answer| answer.status == 200) {
            Ok(rate) => timed.push((page, rate)),
            Err(error) => table.end_section(page.name, Err(error.context(page.name))),
        }
    }
    ensure!(!timed.is_empty(), "no page answered");
    timed.sort_by(|(_, a), (_, b)| b.percentile_ms(99).total_cmp(&a.percentile_ms(99)));
    table.print_note("99 of 100 for one reader, not cached, the slowest first (in brackets the median):");
    for (page, rate) in &timed {
        table.report_informational_value(
            &format!("{} ({:.1} ms)", page.name, rate.percentile_ms(50)),
            rate.percentile_ms(99),
            "ms",
            P99_GOAL_MS,
        );
    }
    let pages: Vec<BenchmarkPageGroup> = timed.into_iter().map(|(page, _)| page).collect();
    let mixed = move |round: usize, person: usize, turn: usize| {
        let page = pages.get((person + turn) % pages.len());
        page.map(|page| page.uncached_request(address, round + person, turn)).unwrap_or_default()
    };
    let first = mixed.clone();
    let next = move |person, turn| Some(first(2 * FIRST_ROUND_NUMBER, person, turn));
    let full = run_saturating_load(address, READER_CONNECTIONS, times.lasts * 2, next, |answer| answer.status == 200)?;
    let half =
        (full.responses_per_second() / 2.0).max(count_to_f64(READER_CONNECTIONS) / times.lasts.as_secs_f64() / 4.0);
    let rate = run_fixed_rate_load(address, READER_CONNECTIONS, half, times.lasts * 4, move |person, turn| {
        mixed(3 * FIRST_ROUND_NUMBER, person, turn)
    })?;
    table.report_informational_value(
        &format!("99 of 100, all of them in turn ({half:.0}/s)"),
        rate.percentile_ms(99),
        "ms",
        P99_GOAL_MS,
    );
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_kept_folder_is_used_again_only_for_the_same_size() {
        let place = std::env::temp_dir().join(format!("wugong-history-{}", std::process::id()));
        let _ = std::fs::remove_dir_all(&place);
        mark_folder_with_history_size(&place, "400").unwrap();
        let refused = mark_folder_with_history_size(&place, "500").unwrap_err().to_string();
        assert!(refused.contains("say --history 400"), "{refused}");
        mark_folder_with_history_size(&place, "400").unwrap();
        std::fs::remove_dir_all(&place).unwrap();
    }
}
