//! Reads one county's page while nobody writes, while another county does, and while the same one does.

use super::counties::{county_host, village_code};
use crate::http::{Connection, build_compressed_get_request, build_get_request};
use crate::load::{block_on_runtime, instant_now};
use crate::pages::fetch_body;
use crate::table::BenchReport;
use anyhow::{Context, Result, ensure};
use std::net::SocketAddr;

const READS: usize = 50;
/// Above the numbers of the load's people, so that no need repeats one of theirs.
const FIRST_PERSON: usize = 150;

fn count_cache_hits(metrics: SocketAddr) -> Result<f64> {
    let text = fetch_body(metrics, build_get_request("/metrics", "localhost"))?;
    text.lines()
        .find_map(|line| line.strip_prefix("wugong_pages_total{from=\"kept\"} ")?.parse().ok())
        .context("the metrics lack the cache")
}

/// Before each read, `writer` takes a need. Returns the median milliseconds of a read.
fn read_page(address: SocketAddr, reads: usize, writer: Option<usize>) -> Result<f64> {
    block_on_runtime(async move {
        let (mut connection, mut millis) = (Connection::open(address).await?, Vec::new());
        let page = build_compressed_get_request(&format!("/p/{}", village_code(0, 0, 0)), &county_host(0));
        for turn in 0..reads {
            if let Some(county) = writer {
                let need = crate::write::build_need_request(
                    &county_host(county),
                    &village_code(county, 0, 1),
                    FIRST_PERSON + county,
                    turn,
                );
                ensure!(connection.send(&need).await?.status == 303, "a need was refused");
            }
            let began = instant_now();
            ensure!(connection.send(&page).await?.status == 200, "the page was refused");
            millis.push(began.elapsed().as_secs_f64() * 1000.0);
        }
        Ok(super::median_by(millis, |millis| millis))
    })
}

pub(super) fn measure_pages_beside_writes(
    table: &mut BenchReport,
    address: SocketAddr,
    metrics: SocketAddr,
) -> Result<()> {
    read_page(address, 1, None)?;
    table.print_row("a village's page", &["from cache".to_owned(), "median ms".to_owned()], "");
    let mut measure = |what: &str, writer: Option<usize>| -> Result<f64> {
        let (before, millis) = (count_cache_hits(metrics)?, read_page(address, READS, writer)?);
        let hits = count_cache_hits(metrics)? - before;
        table.print_row(what, &[format!("{hits} of {READS}"), format!("{millis:.2}")], "");
        Ok(hits)
    };
    let lost = measure("while nobody writes", None)? - measure("while another county writes", Some(1))?;
    measure("while its county writes", Some(0))?;
    table.report_value_against_limit("hits lost to another county", lost, &format!("{lost} of {READS}"), 0.0);
    Ok(())
}
