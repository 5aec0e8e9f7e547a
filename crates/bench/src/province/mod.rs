//! Measures how the cost per county grows with the number of counties: one installation grows step by step and gets the
//! same load at each step.

mod cache;
mod clients;
pub mod counties;

use super::child::{ServerProcess, read_cpu_time};
use super::load::{count_to_f64, instant_now};
use super::postgres_processes;
use super::table::BenchReport;
use super::{LoadDurationAndRounds, start_server};
use anyhow::{Context, Result, ensure};
use counties::{AcknowledgedNeed, VILLAGES_PER_TOWNSHIP};
use std::path::Path;
use std::process::Command;
use std::time::Duration;
use store::people::county::County;
use store::{Db, UnauditedWriteReason};

/// Maximum ratio of the load's cost at the last step to its cost at the first.
const LOAD_COST_GROWTH_RATIO_MAX: f64 = 1.25;
const COORDINATOR_SHARE_MAX: f64 = 0.05;
/// The maximum number of sizes in `--counties`. Each size (step) uses its own township in every county.
const INSTALLATION_SIZES_MAX: usize = 10;
/// How long the background worker may take to add the new audit log entries to the hash chain.
const AUDIT_LOG_SEAL_TIMEOUT: Duration = Duration::from_secs(300);

/// What the part `province` asks for.
#[derive(clap::Args, Debug)]
pub struct Province {
    /// The numbers of counties in the part `province`, rising
    #[arg(long, value_delimiter = ',', default_value = "1,10,100", value_parser = clap::value_parser!(u16).range(1..=5_000))]
    pub counties: Vec<u16>,
    /// An empty PostgreSQL database for the part `province`
    #[arg(long, value_name = "URL")]
    pub province_postgres: Option<String>,
    /// An empty database of a Citus cluster for the part `province`; the bench leaves its counties there
    #[arg(long, value_name = "URL", env = "WUGONG_TEST_CITUS", hide_env_values = true)]
    pub province_citus: Option<String>,
}

impl Province {
    /// Fails unless `--counties` is a rising list of valid length.
    pub(super) fn check_county_counts(&self) -> Result<()> {
        ensure!(
            (2..=INSTALLATION_SIZES_MAX).contains(&self.counties.len()) && self.counties.is_sorted_by(|a, b| a < b),
            "--counties takes 2 to {INSTALLATION_SIZES_MAX} rising numbers, such as 1,10,100"
        );
        Ok(())
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum DatabaseEngine {
    Sqlite,
    Postgres,
    Citus,
}

/// CPU time of this program and of the database, in milliseconds. `database` is 0 if the database is embedded or cannot
/// be observed.
#[derive(Clone, Copy, Default)]
struct CpuMillis {
    program: f64,
    database: f64,
}

impl CpuMillis {
    fn total(self) -> f64 {
        self.program + self.database
    }
}

struct InstallationSizeResult {
    counties: usize,
    /// CPU time per request.
    busy: CpuMillis,
    /// The same for each database server, over all rounds. The coordinator comes first.
    nodes: Vec<f64>,
    /// CPU time per idle second.
    idle: CpuMillis,
    /// Median latency of submitting a need, in milliseconds; `page` is the same for a page.
    need: f64,
    page: f64,
}

/// Measures on each engine that has a database, and reports the others as skipped.
pub(super) fn run_province_benchmark(
    table: &mut BenchReport,
    asked: &Province,
    times: LoadDurationAndRounds,
    folder: &Path,
) {
    let file = folder.join("SQLite").join("wugong.db").display().to_string();
    let mut plain = None;
    for (engine, name, database, lacks) in [
        (DatabaseEngine::Sqlite, "SQLite", Some(&file), ""),
        (DatabaseEngine::Postgres, "PostgreSQL", asked.province_postgres.as_ref(), "--province-postgres"),
        (DatabaseEngine::Citus, "Citus", asked.province_citus.as_ref(), "WUGONG_TEST_CITUS"),
    ] {
        table.begin_section(&format!("A province on {name}"));
        let Some(database) = database.filter(|database| !database.is_empty()) else {
            table.print_note(&format!("not run: {lacks} names no database"));
            continue;
        };
        let done =
            measure_database_engine(table, engine, database, &asked.counties, times, &folder.join(name)).map(|steps| {
                match engine {
                    DatabaseEngine::Sqlite => {}
                    DatabaseEngine::Postgres => plain = Some(steps),
                    DatabaseEngine::Citus => print_citus_comparison(table, &steps, plain.as_deref()),
                }
            });
        table.end_section(&format!("a province on {name}"), done);
    }
}

/// Opens an empty database and runs `wugong migrate` on it. Fails without changing anything if it has a county or an
/// older schema.
pub fn prepare_database(database: &str, folder: &Path) -> Result<Db> {
    std::fs::create_dir_all(folder)?;
    let db = crate::open_database(database, 1)?;
    let waiting = store::migrate::list_pending(&db)?.len();
    let empty =
        waiting == store::migrate::migration_count() || (waiting == 0 && installation::list_counties(&db)?.is_empty());
    ensure!(empty, "the database is in use, and the bench changes nothing there; name an empty one");
    let mut migrate = Command::new(std::env::current_exe()?);
    let made = migrate.args(["migrate", "--database", database, "--data"]).arg(folder.join("data")).output()?;
    ensure!(made.status.success(), "wugong migrate failed: {}", String::from_utf8_lossy(&made.stderr));
    // A new handle knows the nodes at once.
    crate::open_database(database, 1)
}

/// The PID of each node's postmaster, the coordinator first. Empty unless all run on this machine.
fn find_local_postmasters(engine: DatabaseEngine, database: &str, workers: &[store::ClusterNode]) -> Vec<u32> {
    let nodes = std::iter::once(None).chain(workers.iter().map(Some)).filter(|_| engine != DatabaseEngine::Sqlite);
    let find =
        |node| store::about::with_backend_process(database, node, postgres_processes::find_postmaster).ok().flatten();
    nodes.map(find).collect::<Option<_>>().unwrap_or_default()
}

/// An installation under measurement.
struct RunningInstallation {
    db: Db,
    server: ServerProcess,
    postmasters: Vec<u32>,
    counties: Vec<County>,
    /// Every need that was acknowledged.
    slips: Vec<AcknowledgedNeed>,
    /// Number of requests retried after a 503.
    again: usize,
}

/// Measures one engine at each size, and prints its rows.
fn measure_database_engine(
    table: &mut BenchReport,
    engine: DatabaseEngine,
    database: &str,
    sizes: &[u16],
    times: LoadDurationAndRounds,
    folder: &Path,
) -> Result<Vec<InstallationSizeResult>> {
    ensure!(
        engine != DatabaseEngine::Citus || store::about::with_backend_process(database, None, |backend| backend.citus)?,
        "the database lacks Citus; run CREATE EXTENSION citus there and add the workers"
    );
    let db = prepare_database(database, folder)?;
    let postmasters = find_local_postmasters(engine, database, &db.list_cluster_nodes());
    let mut slips = Vec::new();
    let counties = vec![counties::create_county(&db, 0, sizes.len(), &mut slips)?];
    let metrics = std::net::TcpListener::bind("127.0.0.2:0")?.local_addr()?;
    let mut running = RunningInstallation {
        server: start_server(
            &[],
            &["serve", "--listen", "127.0.0.1:0", "--metrics-listen", &metrics.to_string()],
            folder,
            database,
        )?,
        db,
        postmasters,
        counties,
        slips,
        again: 0,
    };
    let mut steps = Vec::new();
    for (step, size) in sizes.iter().enumerate() {
        for number in running.counties.len()..usize::from(*size) {
            running.counties.push(counties::create_county(&running.db, number, sizes.len(), &mut running.slips)?);
        }
        steps.push(running.measure_installation_size(step, times).with_context(|| format!("with {size} counties"))?);
    }
    print_results_per_size(table, &steps, engine, !running.postmasters.is_empty());
    let wrong = counties::count_need_mismatches(&running.db, &running.counties, sizes.len(), &running.slips)?;
    table.report_value_against_limit(
        "needs lost, doubled or misplaced",
        count_to_f64(wrong),
        &format!("{wrong} of {}", running.slips.len()),
        0.0,
    );
    table.print_note(&format!("{} requests were answered with \"busy\" and sent again", running.again));
    // A SQLite file holds one county.
    if engine != DatabaseEngine::Sqlite {
        cache::measure_pages_beside_writes(table, running.server.address, metrics)?;
    }
    Ok(steps)
}

impl RunningInstallation {
    /// Runs the load on the villages of the given step, then measures the idle CPU cost.
    fn measure_installation_size(
        &mut self,
        step: usize,
        times: LoadDurationAndRounds,
    ) -> Result<InstallationSizeResult> {
        self.wait_until_audit_log_sealed()?;
        // Round 0 is a warm-up, and gives the query planner rows to analyse.
        self.send_load_round(step, 0, times.lasts)?;
        let first = self.counties.first().context("there is no county")?.id;
        self.db.write_blocking(first, |tx| {
            tx.analyse_tables().map(|()| tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
        })?;
        self.wait_until_audit_log_sealed()?;
        let (mut busy, mut needs, mut pages) = (Vec::new(), Vec::<f64>::new(), Vec::<f64>::new());
        let nodes_before = self.read_node_millis()?;
        for round in 1..=usize::try_from(times.rounds)? {
            let before = self.cpu_used()?;
            let came = self.send_load_round(step, round, times.lasts)?;
            busy.push(self.cpu_since(before, count_to_f64(came.needs.len() + came.pages.len()))?);
            needs.extend(came.needs);
            pages.extend(came.pages);
        }
        let requests = count_to_f64(needs.len() + pages.len());
        let nodes =
            self.read_node_millis()?.iter().zip(nodes_before).map(|(now, before)| (now - before) / requests).collect();
        self.wait_until_audit_log_sealed()?;
        let mut idle = Vec::new();
        for _ in 0..times.rounds {
            let (before, began) = (self.cpu_used()?, instant_now());
            std::thread::sleep(times.lasts);
            idle.push(self.cpu_since(before, began.elapsed().as_secs_f64())?);
        }
        Ok(InstallationSizeResult {
            counties: self.counties.len(),
            nodes,
            busy: median_by(busy, CpuMillis::total),
            idle: median_by(idle, CpuMillis::total),
            need: median_by(needs, |millis| millis),
            page: median_by(pages, |millis| millis),
        })
    }

    fn send_load_round(&mut self, step: usize, round: usize, lasts: Duration) -> Result<clients::RoundStats> {
        let mut came = clients::run_load_round(
            self.server.address,
            self.counties.len().min(VILLAGES_PER_TOWNSHIP),
            step,
            round,
            lasts,
        )?;
        self.slips.append(&mut came.slips);
        self.again += came.again;
        Ok(came)
    }

    /// Waits until the background worker has hash-chained every county's audit log, so that no measurement includes the
    /// cost of earlier writes.
    fn wait_until_audit_log_sealed(&self) -> Result<()> {
        let began = instant_now();
        for county in &self.counties {
            while self.db.read_blocking(county.id, store::record::seal::has_unsealed_entries)? {
                ensure!(began.elapsed() < AUDIT_LOG_SEAL_TIMEOUT, "the worker does not seal {}", county.name);
                std::thread::sleep(Duration::from_millis(100));
            }
        }
        Ok(())
    }

    fn read_node_millis(&self) -> Result<Vec<f64>> {
        self.postmasters
            .iter()
            .map(|pid| Ok(postgres_processes::total_cpu_time(*pid)?.as_secs_f64() * 1000.0))
            .collect()
    }

    fn cpu_used(&self) -> Result<CpuMillis> {
        Ok(CpuMillis {
            program: read_cpu_time(self.server.pid())?.as_secs_f64() * 1000.0,
            database: self.read_node_millis()?.iter().sum(),
        })
    }

    /// The CPU time since `before`, divided by `units`.
    fn cpu_since(&self, before: CpuMillis, units: f64) -> Result<CpuMillis> {
        let now = self.cpu_used()?;
        Ok(CpuMillis {
            program: (now.program - before.program).max(0.0) / units,
            database: (now.database - before.database).max(0.0) / units,
        })
    }
}

pub(crate) fn median_by<T: Copy + Default>(mut all: Vec<T>, by: impl Fn(T) -> f64) -> T {
    all.sort_by(|a, b| by(*a).total_cmp(&by(*b)));
    all.get(all.len() / 2).copied().unwrap_or_default()
}

fn print_number_row(table: &mut BenchReport, what: &str, numbers: impl Iterator<Item = f64>) {
    table.print_row(what, &numbers.map(|number| format!("{number:.2}")).collect::<Vec<_>>(), "");
}

/// Prints the results for each installation size. `seen` is whether they include the database server's CPU time.
fn print_results_per_size(
    table: &mut BenchReport,
    steps: &[InstallationSizeResult],
    engine: DatabaseEngine,
    seen: bool,
) {
    let each = || steps.iter();
    table.print_row("counties", &each().map(|step| step.counties.to_string()).collect::<Vec<_>>(), "last / first");
    print_number_row(table, "ms to answer a need", each().map(|step| step.need));
    print_number_row(table, "ms to answer a page", each().map(|step| step.page));
    print_number_row(table, "CPU ms a request, program", each().map(|step| step.busy.program));
    if seen {
        print_number_row(table, "CPU ms a request, database", each().map(|step| step.busy.database));
    }
    if seen || engine == DatabaseEngine::Sqlite {
        table.report_growth_against_limit(
            "CPU ms a request",
            &each().map(|step| step.busy.total()).collect::<Vec<_>>(),
            LOAD_COST_GROWTH_RATIO_MAX,
        );
    } else {
        table.print_note("the database's processor time cannot be seen from here, so the time to an answer decides");
        table.report_growth_against_limit(
            "ms to answer both",
            &each().map(|step| step.need + step.page).collect::<Vec<_>>(),
            LOAD_COST_GROWTH_RATIO_MAX,
        );
    }
    print_number_row(table, "idle CPU ms/s, program", each().map(|step| step.idle.program));
    if seen {
        print_number_row(table, "idle CPU ms/s, database", each().map(|step| step.idle.database));
    }
    print_number_row(
        table,
        "idle CPU ms/s, each county",
        each().map(|step| step.idle.total() / count_to_f64(step.counties)),
    );
}

/// Prints the time of each node, and the cluster's figures as multiples of a single server's.
fn print_citus_comparison(
    table: &mut BenchReport,
    citus: &[InstallationSizeResult],
    plain: Option<&[InstallationSizeResult]>,
) {
    let nodes = citus.last().map_or(&[][..], |step| &step.nodes);
    for at in 0..nodes.len() {
        let what =
            if at == 0 { "CPU ms a request, coordinator".to_owned() } else { format!("CPU ms a request, worker {at}") };
        print_number_row(table, &what, citus.iter().filter_map(|step| step.nodes.get(at).copied()));
    }
    if let Some((coordinator, workers)) = nodes.split_first() {
        let workers: f64 = workers.iter().sum();
        let share = coordinator / (coordinator + workers);
        table.report_value_against_limit(
            "the coordinator's share",
            share,
            &format!("{:.1} % of all nodes", share * 100.0),
            COORDINATOR_SHARE_MAX,
        );
        if let Some(alone) = plain.and_then(|steps| steps.last()?.nodes.first()) {
            table.print_note(&format!(
                "Citus beats one plain server from {:.0} workers of its size",
                (workers / alone).floor() + 1.0
            ));
        }
    }
    let Some(plain) = plain else { return table.print_note("not compared: plain PostgreSQL was not measured") };
    let pairs = || citus.iter().zip(plain);
    table.print_note("as multiples of plain PostgreSQL in this run:");
    print_number_row(table, "ms to answer a need", pairs().map(|(citus, plain)| citus.need / plain.need));
    print_number_row(table, "ms to answer a page", pairs().map(|(citus, plain)| citus.page / plain.page));
    print_number_row(
        table,
        "CPU ms a request, program",
        pairs().map(|(citus, plain)| citus.busy.program / plain.busy.program),
    );
}
