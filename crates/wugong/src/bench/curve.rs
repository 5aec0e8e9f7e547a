//! The CPU time of uncached pages, in counties with more and more matters.

use super::child::{Server, processor_time};
use super::http::{Connection, browse, get, signed};
use super::load::{on_runtime, whole};
use super::pages::{Pages, answer};
use super::table::Table;
use super::{demo, serve};
use anyhow::{Context, Result, ensure};
use std::net::SocketAddr;
use std::path::Path;

/// Matters of the counties. All have as many residents.
const SIZES: [usize; 5] = [1_000, 2_500, 5_000, 10_000, 20_000];
/// How much more a page may cost in the largest county than in the smallest.
const GROWN_MAX: f64 = 1.5;
/// Requests of one round, and rounds. The cheapest round counts, because other work on the machine only adds to it.
const REQUESTS: usize = 60;
const ROUNDS: usize = 5;

/// One kind of page.
#[derive(Clone)]
pub struct Asked {
    pub name: &'static str,
    /// Requests take these in turn.
    pub paths: Vec<String>,
    /// The token of the reader's session.
    pub session: Option<String>,
}

impl Asked {
    /// A request with an address of its own, so that no cache answers it.
    pub fn uncached(&self, address: SocketAddr, round: usize, turn: usize) -> Vec<u8> {
        let path = self.paths.get(turn % self.paths.len().max(1)).map_or("/", String::as_str);
        let sign = if path.contains('?') { '&' } else { '?' };
        signed(browse(&format!("{path}{sign}cold={round}.{turn}"), &address.to_string()), self.session.as_deref())
    }

    /// The mean length of its pages, in bytes.
    fn length(&self, address: SocketAddr) -> Result<f64> {
        let mut length = 0;
        for path in &self.paths {
            length += answer(address, signed(get(path, &address.to_string()), self.session.as_deref()))?.len();
        }
        Ok(whole(length) / whole(self.paths.len()))
    }

    /// The server's CPU milliseconds for 10 kB of it. Pages count by length, because a list is full only in a large county.
    fn cost(&self, server: &Server, round: usize) -> Result<f64> {
        let (address, length) = (server.address, self.length(server.address)?);
        let requests: Vec<Vec<u8>> = (0..REQUESTS).map(|turn| self.uncached(address, round, turn)).collect();
        let before = processor_time(server.id())?;
        on_runtime(async move {
            let mut connection = Connection::open(address).await?;
            for request in requests {
                let status = connection.send(&request).await?.status;
                ensure!(status == 200, "it answers {status}");
            }
            Ok(())
        })?;
        let millis = processor_time(server.id())?.saturating_sub(before).as_secs_f64() * 1000.0;
        Ok(millis / whole(REQUESTS) / (length / 10_000.0))
    }
}

/// Measures public pages in counties of [`SIZES`].
pub fn public(table: &mut Table, folder: &Path) -> Result<()> {
    table.part("CPU milliseconds for 10 kB of uncached pages, by the matters of the county (SQLite)");
    let mut counties = Vec::new();
    for matters in SIZES {
        let place = folder.join(matters.to_string());
        let database = place.join("wugong.db").display().to_string();
        demo(&[], &["--matters", &matters.to_string()], &place, &database)?.stop()?;
        let server = serve(&place, &database)?;
        let found = Pages::find(server.address)?;
        let pages = found.all.into_iter().chain(found.wide).map(|(name, path)| {
            let paths = if path.starts_with("/m/") { found.matters.clone() } else { vec![path] };
            Asked { name, paths, session: None }
        });
        counties.push((server, pages.collect()));
    }
    compare(table, &SIZES, &counties)
}

/// Prints one row for each kind of page. The counties take turns, because the machine's speed varies.
pub fn compare(table: &mut Table, sizes: &[usize], counties: &[(Server, Vec<Asked>)]) -> Result<()> {
    table.row("", &sizes.iter().map(ToString::to_string).collect::<Vec<_>>(), "last / first");
    for (at, Asked { name, .. }) in counties.iter().take(1).flat_map(|(_, pages)| pages).enumerate() {
        let mut least = vec![f64::INFINITY; counties.len()];
        for round in 0..=ROUNDS {
            for ((server, pages), least) in counties.iter().zip(&mut least) {
                let page = pages.get(at).context("every county has the same pages")?;
                let cost = page.cost(server, round).with_context(|| format!("asking for {name}"))?;
                // The first round warms.
                *least = if round == 0 { *least } else { least.min(cost) };
            }
        }
        table.flat(name, &least, GROWN_MAX);
    }
    Ok(())
}
