//! Compares the processor time of a request with an earlier build's. That build generates both counties, so they are equal.

use super::child::{ServerProcess, read_cpu_time, wait_until_idle};
use super::curve::BenchmarkPageGroup;
use super::load::{count_to_f64, run_saturating_load};
use super::pages::{BenchPages, list_matter_paths};
use super::postgres_processes::{find_postmaster, total_cpu_time};
use super::table::BenchReport;
use super::write::build_need_request;
use super::{READER_CONNECTIONS, SMALL_DEMO_ARGS, start_server_of};
use anyhow::{Context, Result, ensure};
use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

const REQUESTS_PER_CONNECTION: usize = 50;

/// Milliseconds of program and database for one request, with the background work that it causes.
fn measure_cpu_time(
    server: &ServerProcess,
    postmaster: Option<u32>,
    status: u16,
    build_request: impl Fn(SocketAddr, usize, usize) -> Vec<u8> + Clone + Send + Sync + 'static,
) -> Result<f64> {
    let read_total = || -> Result<Duration> {
        Ok(read_cpu_time(server.pid())? + postmaster.map(total_cpu_time).transpose()?.unwrap_or_default())
    };
    let (before, address) = (read_total()?, server.address);
    let next = move |person, turn| (turn < REQUESTS_PER_CONNECTION).then(|| build_request(address, person, turn));
    let load =
        run_saturating_load(address, READER_CONNECTIONS, Duration::MAX, next, move |answer| answer.status == status)?;
    wait_until_idle(server)?;
    Ok(read_total()?.saturating_sub(before).as_secs_f64() * 1000.0 / count_to_f64(load.answers))
}

/// Both databases must be empty, and on one server.
pub(super) fn compare_cpu_time(
    table: &mut BenchReport,
    earlier: &Path,
    rounds: u64,
    folder: &Path,
    [our_url, their_url]: [&str; 2],
) -> Result<()> {
    let start = |program: &Path, name: &str, url: &str| -> Result<ServerProcess> {
        let (folder, demo) = (folder.join(name), [["demo", "--port", "0"].as_slice(), &SMALL_DEMO_ARGS].concat());
        start_server_of(earlier, &[], &demo, &folder, url)?.stop()?;
        let migrated =
            Command::new(program).args(["migrate", "--database", url, "--data"]).arg(folder.join("data")).output()?;
        ensure!(migrated.status.success(), "migrate failed: {}", String::from_utf8_lossy(&migrated.stderr));
        let server = start_server_of(program, &[], &["serve", "--listen", "127.0.0.1:0"], &folder, url)?;
        wait_until_idle(&server).map(|_| server)
    };
    let (theirs, ours) = (start(earlier, "earlier", their_url)?, start(&std::env::current_exe()?, "own", our_url)?);
    let find = || {
        store::about::with_backend_process(our_url, None, find_postmaster)?
            .context("PostgreSQL must run on this machine")
    };
    let postmaster = our_url.starts_with("postgres").then(find).transpose()?;
    let mut compare = |what: &str, measure: &dyn Fn(&ServerProcess, usize) -> Result<f64>| -> Result<()> {
        let measure_both = |round| Ok((measure(&ours, round)?, measure(&theirs, round)?));
        // The first round only prepares statements and fills caches.
        let mut pairs = (0..=usize::try_from(rounds)?).map(measure_both).collect::<Result<Vec<_>>>()?.split_off(1);
        pairs.sort_by(|a, b| (a.0 / a.1).total_cmp(&(b.0 / b.1)));
        let (now, then) = pairs.get(pairs.len() / 2).context("no round was measured")?;
        table.report_figure(what, &format!("{now:.2} of {then:.2} ms = {:.2}", now / then));
        Ok(())
    };
    let BenchPages { matters, village, county, .. } = BenchPages::discover(ours.address)?;
    // A page's cost depends on the stages that it shows. Builds that always show all of them ignore the query.
    let whole = matters.iter().map(|path| format!("{path}?all=1")).collect();
    for (name, paths) in [
        ("a matter in its first stage, uncached", list_matter_paths(ours.address, &county, "stages/decide")?),
        ("a matter being built, uncached", list_matter_paths(ours.address, &county, "stages/build")?),
        ("a matter in its last stage, uncached", matters),
        ("the same with its whole history", whole),
    ] {
        let pages = BenchmarkPageGroup { name, paths, session: None };
        compare(pages.name, &|server, round| {
            let pages = pages.clone();
            measure_cpu_time(server, postmaster, 200, move |address, person, turn| {
                pages.uncached_request(address, round * READER_CONNECTIONS + person, turn)
            })
        })?;
    }
    compare("a need", &|server, round| {
        let village = village.clone();
        measure_cpu_time(server, postmaster, 303, move |address, person, turn| {
            build_need_request(&address.to_string(), &village, person, round * REQUESTS_PER_CONNECTION + turn)
        })
    })
}
