//! Measures how the CPU time of uncached pages grows with the number of matters.

use super::child::{ServerProcess, read_cpu_time};
use super::http::{Connection, add_session_cookie, build_compressed_get_request, build_get_request};
use super::load::{block_on_runtime, count_to_f64};
use super::pages::{BenchPages, fetch_body};
use super::table::BenchReport;
use super::{start_demo_server, start_server_without_worker};
use anyhow::{Context, Result, ensure};
use std::net::SocketAddr;
use std::path::Path;

/// Number of matters in each test county. All have the same number of residents.
const MATTER_COUNTS: [usize; 5] = [1_000, 2_500, 5_000, 10_000, 20_000];
/// Maximum ratio of a page's cost in the largest county to its cost in the smallest.
const PAGE_COST_GROWTH_RATIO_MAX: f64 = 1.5;
/// The requests per round. Only the cheapest round counts, because other work on the machine can only add cost.
const REQUESTS_PER_ROUND: usize = 60;
const MEASUREMENT_ROUNDS: usize = 5;

/// One kind of page to request.
#[derive(Clone)]
pub struct BenchmarkPageGroup {
    pub name: &'static str,
    /// Requests cycle through these paths.
    pub paths: Vec<String>,
    /// The session token, for pages behind a sign-in.
    pub session: Option<String>,
}

impl BenchmarkPageGroup {
    /// Builds a request with a unique URL, so that it bypasses the cache.
    pub fn uncached_request(&self, address: SocketAddr, round: usize, turn: usize) -> Vec<u8> {
        let path = self.paths.get(turn % self.paths.len().max(1)).map_or("/", String::as_str);
        let sign = if path.contains('?') { '&' } else { '?' };
        add_session_cookie(
            build_compressed_get_request(&format!("{path}{sign}cold={round}.{turn}"), &address.to_string()),
            self.session.as_deref(),
        )
    }

    /// The mean size of this target's pages, in bytes.
    fn mean_page_bytes(&self, address: SocketAddr) -> Result<f64> {
        let mut length = 0;
        for path in &self.paths {
            length += fetch_body(
                address,
                add_session_cookie(build_get_request(path, &address.to_string()), self.session.as_deref()),
            )?
            .len();
        }
        Ok(count_to_f64(length) / count_to_f64(self.paths.len()))
    }

    /// The server's CPU milliseconds per 10 kB of page. Normalised by page size, because list pages are shorter in a
    /// small county.
    fn measure_cpu_cost(&self, server: &ServerProcess, round: usize) -> Result<f64> {
        let (address, length) = (server.address, self.mean_page_bytes(server.address)?);
        let requests: Vec<Vec<u8>> =
            (0..REQUESTS_PER_ROUND).map(|turn| self.uncached_request(address, round, turn)).collect();
        let before = read_cpu_time(server.pid())?;
        block_on_runtime(async move {
            let mut connection = Connection::open(address).await?;
            for request in requests {
                let status = connection.send(&request).await?.status;
                ensure!(status == 200, "it answers {status}");
            }
            Ok(())
        })?;
        let millis = read_cpu_time(server.pid())?.saturating_sub(before).as_secs_f64() * 1000.0;
        Ok(millis / count_to_f64(REQUESTS_PER_ROUND) / (length / 10_000.0))
    }
}

/// Measures public pages in a county of each size in `MATTER_COUNTS`.
pub fn measure_public_pages(table: &mut BenchReport, folder: &Path) -> Result<()> {
    table.begin_section("CPU milliseconds for 10 kB of uncached pages, by the matters of the county (SQLite)");
    let mut counties = Vec::new();
    for matters in MATTER_COUNTS {
        let place = folder.join(matters.to_string());
        let database = place.join("wugong.db").display().to_string();
        start_demo_server(&[], &["--matters", &matters.to_string()], &place, &database)?.stop()?;

        let server = start_server_without_worker(&place, &database)?;
        let found = BenchPages::discover(server.address)?;
        let pages = found.all.into_iter().chain(found.wide).map(|(name, path)| {
            let paths = if path.starts_with("/m/") { found.matters.clone() } else { vec![path] };
            BenchmarkPageGroup { name, paths, session: None }
        });
        counties.push((server, pages.collect()));
    }
    compare_county_sizes(table, &MATTER_COUNTS, &counties)
}

/// Prints one row for each kind of page. The counties are measured alternately, because the machine's speed varies.
pub fn compare_county_sizes(
    table: &mut BenchReport,
    sizes: &[usize],
    counties: &[(ServerProcess, Vec<BenchmarkPageGroup>)],
) -> Result<()> {
    table.print_row("", &sizes.iter().map(ToString::to_string).collect::<Vec<_>>(), "last / first");
    for (at, BenchmarkPageGroup { name, .. }) in counties.iter().take(1).flat_map(|(_, pages)| pages).enumerate() {
        let mut least = vec![f64::INFINITY; counties.len()];
        for round in 0..=MEASUREMENT_ROUNDS {
            for ((server, pages), least) in counties.iter().zip(&mut least) {
                let page = pages.get(at).context("every county has the same pages")?;
                let cost = page.measure_cpu_cost(server, round).with_context(|| format!("asking for {name}"))?;
                // Round 0 is a warm-up.
                *least = if round == 0 { *least } else { least.min(cost) };
            }
        }
        table.report_growth_against_limit(name, &least, PAGE_COST_GROWTH_RATIO_MAX);
    }
    Ok(())
}
