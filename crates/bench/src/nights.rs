//! Measures a night without changes in a county with history, against a small county with 1,000 old matters.

use super::load::instant_now;
use super::table::BenchReport;
use anyhow::{Result, ensure};
use std::path::Path;
use std::process::Command;

const GROWTH_MAX: f64 = 1.5;

/// A county's folder and its database.
type Installation<'a> = (&'a Path, &'a str);

/// Returns the seconds of the whole command.
fn time_night((folder, database): Installation<'_>, into: &Path) -> Result<f64> {
    std::fs::create_dir_all(into)?;
    let (mut command, began) = (Command::new(std::env::current_exe()?), instant_now());
    let made = command
        .args(["backup", "--pieces", "--database", database, "--data"])
        .arg(folder.join("data"))
        .arg(into)
        .output()?;
    ensure!(made.status.success(), "the backup failed: {}", String::from_utf8_lossy(&made.stderr));
    Ok(began.elapsed().as_secs_f64())
}

/// The database of `small` is empty, and its folder takes the nights of both.
pub(super) fn compare_with_short_history(
    table: &mut BenchReport,
    large: Installation<'_>,
    small: Installation<'_>,
    rounds: u64,
) -> Result<()> {
    super::start_demo_server(&[], &["--size", "small", "--history", "1000"], small.0, small.1)?.stop()?;
    let time_both =
        || anyhow::Ok((time_night(large, &small.0.join("large"))?, time_night(small, &small.0.join("small"))?));
    let (first, small_first) = time_both()?;
    table.print_note(&format!("the first night took {first:.1} s, and {small_first:.1} s with 1,000 old matters"));
    let turns = (0..rounds).map(|_| time_both()).collect::<Result<_>>()?;
    let (seconds, baseline) = super::province::median_by(turns, |(large, small)| large / small);
    let shown = format!("{seconds:.2} s of {baseline:.2} s = {:.2}", seconds / baseline);
    table.report_value_against_limit("a night without changes", seconds / baseline, &shown, GROWTH_MAX);
    Ok(())
}
