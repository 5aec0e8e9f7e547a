//! Benchmarks a county of realistic size: page throughput, start-up time, memory, and a backup under write load.

use super::child::{ServerProcess, wait_until_idle};
use super::http::{Connection, build_compressed_get_request};
use super::load::{block_on_runtime, count_to_f64, instant_now, run_fixed_rate_load, run_saturating_load};
use super::pages::{BenchPages, compare_pages_with_baseline_server};
use super::table::BenchReport;
use super::write::build_need_request;
use super::{
    LoadDurationAndRounds, READER_CONNECTIONS, min_read_ratio_to_baseline, start_demo_server,
    start_server_for_existing_county,
};
use anyhow::{Context, Result, ensure};
use installation::machine;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

/// Concurrent clients that submit needs during a backup.
const WRITERS_DURING_BACKUP: usize = 8;

pub fn to_mebibytes(bytes: u64) -> f64 {
    u32::try_from(bytes / 1024).map_or(f64::INFINITY, |kibibytes| f64::from(kibibytes) / 1024.0)
}

fn file_size_mebibytes(path: &Path) -> Result<f64> {
    Ok(to_mebibytes(std::fs::metadata(path)?.len()))
}

pub fn measure_large_county(table: &mut BenchReport, times: LoadDurationAndRounds, folder: &Path) -> Result<()> {
    table.begin_section("A county of 370,000 residents and 20,000 matters (SQLite)");
    let database = folder.join("wugong.db").display().to_string();
    let began = instant_now();
    start_demo_server(&[], &["--size", "county"], folder, &database)?.stop()?;
    table.report_figure("made", &format!("{:.1} s", began.elapsed().as_secs_f64()));
    table.print_note(&format!("its database has {:.0} MB", file_size_mebibytes(Path::new(&database))?));

    let began = instant_now();
    let server = start_server_for_existing_county(folder, &database)?;
    check_page_ok(&server, "/")?;
    table.report_informational_value("start to the first answer", began.elapsed().as_secs_f64(), "s", 1.0);

    // The worker's first round would share the cores with the first page.
    wait_until_idle(&server)?;
    let pages = BenchPages::discover(server.address)?;
    measure_cached_page_performance(table, &server, &pages, min_read_ratio_to_baseline(&database), times, folder)?;

    super::signed_in::compare_with_public_pages(table, &server, &database, &pages, times)?;

    let small = folder.join("small");
    let small_database = small.join("wugong.db").display().to_string();
    super::write::compare_with_small_county(table, &server, &pages.village, (&small, &small_database), times)?;
    measure_backup(table, &server, &pages.village, (folder, folder), &database)?;
    let memory = machine::read_resident_memory(server.pid()).context("the memory of the server")?;
    table.report_informational_value("memory after all this", to_mebibytes(memory), "MB", 200.0);
    Ok(())
}

/// Compares each cached page with the bare handler, then measures latency for a mix of the pages at half the peak load.
pub fn measure_cached_page_performance(
    table: &mut BenchReport,
    server: &ServerProcess,
    pages: &BenchPages,
    goal: f64,
    times: LoadDurationAndRounds,
    folder: &Path,
) -> Result<()> {
    let rates = compare_pages_with_baseline_server(table, server, pages, goal, times, folder)?;
    // Compute the peak rate of an even mix of the pages; the load then runs at half of it.
    let each: f64 = rates.iter().map(|rate| 1.0 / rate.responses_per_second()).sum();
    let half = count_to_f64(rates.len()) / each / 2.0;
    let host = server.address.to_string();
    let requests: Vec<Vec<u8>> = pages.all.iter().map(|(_, path)| build_compressed_get_request(path, &host)).collect();
    let mixed =
        move |person: usize, turn: usize| requests.get((person + turn) % requests.len()).cloned().unwrap_or_default();
    let rate = run_fixed_rate_load(server.address, READER_CONNECTIONS, half, times.lasts * 2, mixed)?;
    table.report_informational_value(
        &format!("99 of 100 at half of that load ({half:.0}/s)"),
        rate.percentile_ms(99),
        "ms",
        25.0,
    );
    Ok(())
}

/// Requests one page. Fails unless the status is 200.
pub fn check_page_ok(server: &ServerProcess, path: &str) -> Result<()> {
    let (address, request) = (server.address, build_compressed_get_request(path, &server.address.to_string()));
    block_on_runtime(async move {
        let mut connection = Connection::open(address).await?;
        let status = connection.send(&request).await?.status;
        ensure!(status == 200, "it answers {status}");
        Ok(())
    })
}

/// Backs up the county in `folder` to the folder `into` while clients submit needs. No write may fail.
pub fn measure_backup(
    table: &mut BenchReport,
    server: &ServerProcess,
    village: &str,
    (folder, into): (&Path, &Path),
    database: &str,
) -> Result<()> {
    let target = into.join("backup.zip");
    let data = folder.join("data");
    let over = Arc::new(AtomicBool::new(false));
    let (address, village, ended) = (server.address, village.to_owned(), over.clone());
    let failed = Arc::new(std::sync::atomic::AtomicUsize::new(0));
    let refused = failed.clone();
    let writers = std::thread::spawn(move || {
        let host = address.to_string();
        let next = move |person: usize, turn: usize| {
            (!ended.load(Ordering::SeqCst)).then(|| build_need_request(&host, &village, person + 100, turn))
        };
        run_saturating_load(address, WRITERS_DURING_BACKUP, Duration::MAX, next, move |answer| {
            refused.fetch_add(usize::from(answer.status != 303), Ordering::SeqCst);
            true
        })
    });
    let began = instant_now();
    let made = Command::new(std::env::current_exe()?)
        .args(["backup", &target.display().to_string(), "--database", database, "--data", &data.display().to_string()])
        .output();
    let took = began.elapsed().as_secs_f64();
    over.store(true, Ordering::SeqCst);
    let written = writers.join().map_err(|_| anyhow::anyhow!("the writers stopped"))??;
    let made = made?;
    ensure!(made.status.success(), "the backup failed: {}", String::from_utf8_lossy(&made.stderr));
    let failed = count_to_f64(failed.load(Ordering::SeqCst));
    table.print_note(&format!(
        "a backup of {:.0} MB took {took:.0} s while {} needs were sent, {:.0} a second",
        file_size_mebibytes(&target)?,
        written.answers,
        written.responses_per_second()
    ));
    table.report_value_against_limit("writes that failed meanwhile", failed, &format!("{failed:.0}"), 0.0);
    Ok(())
}
