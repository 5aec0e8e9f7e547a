//! What a county costs among many: one installation grows step by step, and meets the same load at each step.

pub mod counties;
mod people;
mod processes;

use super::child::{Server, processor_time};
use super::load::{moment, whole};
use super::table::Table;
use super::{Times, serve};
use crate::installation;
use anyhow::{Context, Result, ensure};
use counties::{Slip, VILLAGES};
use std::path::Path;
use std::process::Command;
use std::time::Duration;
use store::people::county::County;
use store::{Db, Options, Quiet};

/// How much more the load may cost at the last step than at the first.
const GROWN_MAX: f64 = 1.25;
/// Each step has a township of its own in every county.
const STEPS_MAX: usize = 10;
/// How long the worker may take to seal what was written.
const PATIENCE: Duration = Duration::from_secs(300);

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
    /// An error unless the numbers of counties make a curve.
    pub(super) fn check(&self) -> Result<()> {
        ensure!(
            (2..=STEPS_MAX).contains(&self.counties.len()) && self.counties.is_sorted_by(|a, b| a < b),
            "--counties takes 2 to {STEPS_MAX} rising numbers, such as 1,10,100"
        );
        Ok(())
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Engine {
    Sqlite,
    Postgres,
    Citus,
}

/// Processor milliseconds. The database has 0 where it runs inside the program or cannot be seen.
#[derive(Clone, Copy, Default)]
struct Spent {
    program: f64,
    database: f64,
}

impl Spent {
    fn both(self) -> f64 {
        self.program + self.database
    }
}

/// What one step came to.
struct Step {
    counties: usize,
    /// For one request.
    busy: Spent,
    /// For one second.
    idle: Spent,
    /// The median milliseconds to the answer of a need, and of a page.
    need: f64,
    page: f64,
}

/// Measures on each engine that has a database, and names the others.
pub(super) fn measure(table: &mut Table, asked: &Province, times: Times, folder: &Path) {
    let file = folder.join("SQLite").join("wugong.db").display().to_string();
    let mut plain = None;
    for (engine, name, database, lacks) in [
        (Engine::Sqlite, "SQLite", Some(&file), ""),
        (Engine::Postgres, "PostgreSQL", asked.province_postgres.as_ref(), "--province-postgres"),
        (Engine::Citus, "Citus", asked.province_citus.as_ref(), "WUGONG_TEST_CITUS"),
    ] {
        table.part(&format!("A province on {name}"));
        let Some(database) = database.filter(|database| !database.is_empty()) else {
            table.note(&format!("not run: {lacks} names no database"));
            continue;
        };
        let done =
            grow(table, engine, database, &asked.counties, times, &folder.join(name)).map(|steps| match engine {
                Engine::Sqlite => {}
                Engine::Postgres => plain = Some(steps),
                Engine::Citus => compare(table, &steps, plain.as_deref()),
            });
        table.ended(&format!("a province on {name}"), done);
    }
}

/// Opens a database that holds nothing of this program yet, with the schema that `wugong migrate` gives it.
/// An error for a database with a county or an older schema, which stays as it is.
pub fn prepare(database: &str, folder: &Path) -> Result<Db> {
    std::fs::create_dir_all(folder)?;
    let db = Db::open(&Options { url: database.to_owned(), threads: 1 })?;
    let waiting = store::migrate::waiting(&db)?.len();
    let empty = waiting == store::migrate::total() || (waiting == 0 && installation::counties(&db)?.is_empty());
    ensure!(empty, "the database is in use, and the bench changes nothing there; name an empty one");
    let mut migrate = Command::new(std::env::current_exe()?);
    let made = migrate.args(["migrate", "--database", database, "--data"]).arg(folder.join("data")).output()?;
    ensure!(made.status.success(), "wugong migrate failed: {}", String::from_utf8_lossy(&made.stderr));
    Ok(db)
}

/// The first process of the database server, where the bench can see all of them.
fn postmaster(engine: Engine, database: &str) -> Result<Option<u32>> {
    if engine == Engine::Sqlite {
        return Ok(None);
    }
    let (citus, found) = store::about::backend(database, |backend| (backend.citus, processes::postmaster(backend)))?;
    ensure!(
        citus || engine != Engine::Citus,
        "the database lacks Citus; run CREATE EXTENSION citus there and add the workers"
    );
    // The workers of a cluster are other servers.
    Ok(found.filter(|_| !citus))
}

/// An installation under measurement.
struct Running {
    db: Db,
    server: Server,
    postmaster: Option<u32>,
    counties: Vec<County>,
    /// Every need that was acknowledged.
    slips: Vec<Slip>,
    /// Requests that were answered with "busy" and sent again.
    again: usize,
}

/// Measures one engine at each size, and prints its rows.
fn grow(
    table: &mut Table,
    engine: Engine,
    database: &str,
    sizes: &[u16],
    times: Times,
    folder: &Path,
) -> Result<Vec<Step>> {
    let postmaster = postmaster(engine, database)?;
    let db = prepare(database, folder)?;
    let mut slips = Vec::new();
    let counties = vec![counties::found(&db, 0, sizes.len(), &mut slips)?];
    let mut running = Running { server: serve(folder, database)?, db, postmaster, counties, slips, again: 0 };
    let mut steps = Vec::new();
    for (step, size) in sizes.iter().enumerate() {
        for number in running.counties.len()..usize::from(*size) {
            running.counties.push(counties::found(&running.db, number, sizes.len(), &mut running.slips)?);
        }
        steps.push(running.step(step, times).with_context(|| format!("with {size} counties"))?);
    }
    print(table, &steps, engine, postmaster.is_some());
    let wrong = counties::wrong(&running.db, &running.counties, sizes.len(), &running.slips)?;
    table.at_most(
        "needs lost, doubled or misplaced",
        whole(wrong),
        &format!("{wrong} of {}", running.slips.len()),
        0.0,
    );
    table.note(&format!("{} requests were answered with \"busy\" and sent again", running.again));
    Ok(steps)
}

impl Running {
    /// Loads the villages of that step, and then rests.
    fn step(&mut self, step: usize, times: Times) -> Result<Step> {
        self.sealed()?;
        // The first round warms, and gives the planner rows to look at.
        self.load(step, 0, times.lasts)?;
        let first = self.counties.first().context("there is no county")?.id;
        self.db.write_now(first, |tx| tx.learn().map(|()| tx.commit_quiet(Quiet::Nothing, ())))?;
        self.sealed()?;
        let (mut busy, mut needs, mut pages) = (Vec::new(), Vec::<f64>::new(), Vec::<f64>::new());
        for round in 1..=usize::try_from(times.rounds)? {
            let before = self.spent()?;
            let came = self.load(step, round, times.lasts)?;
            busy.push(self.since(before, whole(came.needs.len() + came.pages.len()))?);
            needs.extend(came.needs);
            pages.extend(came.pages);
        }
        self.sealed()?;
        let mut idle = Vec::new();
        for _ in 0..times.rounds {
            let (before, began) = (self.spent()?, moment());
            std::thread::sleep(times.lasts);
            idle.push(self.since(before, began.elapsed().as_secs_f64())?);
        }
        Ok(Step {
            counties: self.counties.len(),
            busy: median(busy, Spent::both),
            idle: median(idle, Spent::both),
            need: median(needs, |millis| millis),
            page: median(pages, |millis| millis),
        })
    }

    fn load(&mut self, step: usize, round: usize, lasts: Duration) -> Result<people::Came> {
        let mut came = people::send(self.server.address, self.counties.len().min(VILLAGES), step, round, lasts)?;
        self.slips.append(&mut came.slips);
        self.again += came.again;
        Ok(came)
    }

    /// Waits until the server's worker has sealed every county, so that no measurement pays for what came before it.
    fn sealed(&self) -> Result<()> {
        let began = moment();
        for county in &self.counties {
            while self.db.read_now(county.id, store::record::seal::any)? {
                ensure!(began.elapsed() < PATIENCE, "the worker does not seal {}", county.name);
                std::thread::sleep(Duration::from_millis(100));
            }
        }
        Ok(())
    }

    fn spent(&self) -> Result<Spent> {
        let millis = |time: Duration| time.as_secs_f64() * 1000.0;
        let database = self.postmaster.map(processes::time).transpose()?.map_or(0.0, millis);
        Ok(Spent { program: millis(processor_time(self.server.id())?), database })
    }

    /// The processor time since `before`, divided by `units`.
    fn since(&self, before: Spent, units: f64) -> Result<Spent> {
        let now = self.spent()?;
        Ok(Spent {
            program: (now.program - before.program).max(0.0) / units,
            database: (now.database - before.database).max(0.0) / units,
        })
    }
}

fn median<T: Copy + Default>(mut all: Vec<T>, by: impl Fn(T) -> f64) -> T {
    all.sort_by(|a, b| by(*a).total_cmp(&by(*b)));
    all.get(all.len() / 2).copied().unwrap_or_default()
}

fn row(table: &mut Table, what: &str, numbers: impl Iterator<Item = f64>) {
    table.row(what, &numbers.map(|number| format!("{number:.2}")).collect::<Vec<_>>(), "");
}

/// `seen` says whether the steps hold the processor time of a database server.
fn print(table: &mut Table, steps: &[Step], engine: Engine, seen: bool) {
    let each = || steps.iter();
    table.row("counties", &each().map(|step| step.counties.to_string()).collect::<Vec<_>>(), "last / first");
    row(table, "ms to answer a need", each().map(|step| step.need));
    row(table, "ms to answer a page", each().map(|step| step.page));
    row(table, "CPU ms a request, program", each().map(|step| step.busy.program));
    if seen {
        row(table, "CPU ms a request, database", each().map(|step| step.busy.database));
    }
    if seen || engine == Engine::Sqlite {
        table.flat("CPU ms a request", &each().map(|step| step.busy.both()).collect::<Vec<_>>(), GROWN_MAX);
    } else {
        table.note("the database's processor time cannot be seen from here, so the time to an answer decides");
        table.flat("ms to answer both", &each().map(|step| step.need + step.page).collect::<Vec<_>>(), GROWN_MAX);
    }
    row(table, "idle CPU ms/s, program", each().map(|step| step.idle.program));
    if seen {
        row(table, "idle CPU ms/s, database", each().map(|step| step.idle.database));
    }
    row(table, "idle CPU ms/s, each county", each().map(|step| step.idle.both() / whole(step.counties)));
}

/// Prints the figures of a cluster as multiples of those of one server. They decide nothing: the cluster has other machines.
fn compare(table: &mut Table, citus: &[Step], plain: Option<&[Step]>) {
    let Some(plain) = plain else { return table.note("not compared: plain PostgreSQL was not measured") };
    let pairs = || citus.iter().zip(plain);
    table.note("as multiples of plain PostgreSQL in this run:");
    row(table, "ms to answer a need", pairs().map(|(citus, plain)| citus.need / plain.need));
    row(table, "ms to answer a page", pairs().map(|(citus, plain)| citus.page / plain.page));
    row(table, "CPU ms a request, program", pairs().map(|(citus, plain)| citus.busy.program / plain.busy.program));
}
