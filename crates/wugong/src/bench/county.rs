//! A county as large as one of China: its pages, how soon it answers, what it holds of the memory, and a backup while people write.

use super::child::Server;
use super::http::{Connection, browse};
use super::load::{keep_busy, moment, on_runtime, steady, whole};
use super::pages::{Pages, against_bare};
use super::table::Table;
use super::write::request;
use super::{READERS, Times, demo, read_goal, serve};
use crate::machine;
use anyhow::{Context, Result, ensure};
use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

/// People who send needs while a backup is made.
const WRITERS: usize = 8;

/// Bytes in mebibytes.
pub fn mebibytes(bytes: u64) -> f64 {
    u32::try_from(bytes / 1024).map_or(f64::INFINITY, |kibibytes| f64::from(kibibytes) / 1024.0)
}

/// A file in mebibytes.
fn size(path: &Path) -> Result<f64> {
    Ok(mebibytes(std::fs::metadata(path)?.len()))
}

/// Measures the large county.
pub fn large(table: &mut Table, times: Times, folder: &Path) -> Result<()> {
    table.part("A county of 370,000 residents and 20,000 matters (SQLite)");
    let database = folder.join("wugong.db").display().to_string();
    let began = moment();
    demo(&[], &["--size", "county"], folder, &database)?.stop()?;
    table.beside("made", began.elapsed().as_secs_f64(), "s", 120.0);
    table.note(&format!("its database has {:.0} MB", size(Path::new(&database))?));

    let began = moment();
    let server = serve(folder, &database)?;
    once(&server, "/")?;
    table.beside("start to the first answer", began.elapsed().as_secs_f64(), "s", 1.0);

    let pages = Pages::find(server.address)?;
    cached(table, &server, &pages, read_goal(&database), times, folder)?;

    super::signed::against_public(table, &server, &database, &pages, times)?;

    let small = folder.join("small");
    let small_database = small.join("wugong.db").display().to_string();
    super::write::against_small(table, &server, &pages.village, (&small, &small_database), times)?;
    backup(table, &server, &pages.village, (folder, folder), &database)?;
    let memory = machine::memory_of(server.id()).context("the memory of the server")?;
    table.beside("memory after all this", mebibytes(memory), "MB", 200.0);
    Ok(())
}

/// Reads the pages against the bare handler, and then all of them in turn at half of that load.
pub fn cached(table: &mut Table, server: &Server, pages: &Pages, goal: f64, times: Times, folder: &Path) -> Result<()> {
    let rates = against_bare(table, server, pages, goal, times, folder)?;
    // As many of each as went through while nothing else was asked, halved.
    let each: f64 = rates.iter().map(|rate| 1.0 / rate.per_second()).sum();
    let half = whole(rates.len()) / each / 2.0;
    let host = server.address.to_string();
    let requests: Vec<Vec<u8>> = pages.all.iter().map(|(_, path)| browse(path, &host)).collect();
    let mixed =
        move |person: usize, turn: usize| requests.get((person + turn) % requests.len()).cloned().unwrap_or_default();
    let rate = steady(server.address, READERS, half, times.lasts * 2, mixed)?;
    table.beside(&format!("99 of 100 at half of that load ({half:.0}/s)"), rate.millis(99), "ms", 25.0);
    Ok(())
}

/// Asks for one page. An error unless its status is 200.
pub fn once(server: &Server, path: &str) -> Result<()> {
    let (address, request) = (server.address, browse(path, &server.address.to_string()));
    on_runtime(async move {
        let mut connection = Connection::open(address).await?;
        let status = connection.send(&request).await?.status;
        ensure!(status == 200, "it answers {status}");
        Ok(())
    })
}

/// Makes a backup of the county in `folder`, `into` a folder, while people send needs. None of them may be refused.
pub fn backup(
    table: &mut Table,
    server: &Server,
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
            (!ended.load(Ordering::SeqCst)).then(|| request(&host, &village, person + 100, turn))
        };
        keep_busy(address, WRITERS, Duration::MAX, next, move |answer| {
            refused.fetch_add(usize::from(answer.status != 303), Ordering::SeqCst);
            true
        })
    });
    let began = moment();
    let made = Command::new(std::env::current_exe()?)
        .args(["backup", &target.display().to_string(), "--database", database, "--data", &data.display().to_string()])
        .output();
    let took = began.elapsed().as_secs_f64();
    over.store(true, Ordering::SeqCst);
    let written = writers.join().map_err(|_| anyhow::anyhow!("the writers stopped"))??;
    let made = made?;
    ensure!(made.status.success(), "the backup failed: {}", String::from_utf8_lossy(&made.stderr));
    let failed = whole(failed.load(Ordering::SeqCst));
    table.note(&format!(
        "a backup of {:.0} MB took {took:.0} s while {} needs were sent, {:.0} a second",
        size(&target)?,
        written.answers,
        written.per_second()
    ));
    table.at_most("writes that failed meanwhile", failed, &format!("{failed:.0}"), 0.0);
    Ok(())
}
