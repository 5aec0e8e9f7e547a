//! Measures the copies between nights in a county with history: their processor time, and what they cost its writers.

use super::child::{ServerProcess, read_cpu_time_of_ended_children, wait_until_idle};
use super::load::run_saturating_load;
use super::pages::BenchPages;
use super::table::{BaselineComparison, BenchReport, pick_median};
use super::write::{build_need_request, send_needs};
use super::{LoadDurationAndRounds, start_server_for_existing_county};
use anyhow::{Context, Result, anyhow, ensure};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

const GROWTH_MAX: f64 = 2.0;
const WRITE_RATIO_MIN: f64 = 0.9;
const NEEDS_BEFORE_A_COPY: usize = 10;

/// A running county. Its folder also takes the key, the nights and the mirror.
pub(super) struct MirroredCounty<'a> {
    folder: &'a Path,
    database: &'a str,
    server: ServerProcess,
    village: String,
}

impl<'a> MirroredCounty<'a> {
    pub(super) fn start(folder: &'a Path, database: &'a str) -> Result<Self> {
        let server = start_server_for_existing_county(folder, database)?;
        wait_until_idle(&server)?;
        let village = BenchPages::discover(server.address)?.village;
        let county = Self { folder, database, server, village };

        std::fs::create_dir_all(county.locate_backups())?;
        std::fs::create_dir_all(folder.join("mirror"))?;
        if !folder.join("backup.key").exists() {
            county.run(&["keys", "create"])?;
        }

        county.run(&["backup", "--pieces", &county.locate_backups().display().to_string()])?;
        county.copy()?;
        Ok(county)
    }

    fn locate_backups(&self) -> PathBuf {
        self.folder.join("backups")
    }

    /// Runs as low as the installed unit does.
    fn run(&self, arguments: &[&str]) -> Result<()> {
        let mut command = Command::new("nice");
        command.args(["-n", "15"]).arg(std::env::current_exe()?).args(arguments).args(["--database", self.database]);
        for (flag, name) in [("--data", "data"), ("--backup-key-file", "backup.key"), ("--backup-mirror", "mirror")] {
            command.arg(flag).arg(self.folder.join(name));
        }

        let ended = command.output()?;
        ensure!(ended.status.success(), "{arguments:?} failed: {}", String::from_utf8_lossy(&ended.stderr));
        Ok(())
    }

    fn copy(&self) -> Result<()> {
        self.run(&["copy", &self.locate_backups().display().to_string()])
    }

    /// Returns the processor seconds of the copy, with those of rsync on both sides.
    fn time_copy_after_needs(&self, round: usize) -> Result<f64> {
        let host = self.server.address.to_string();
        let village = self.village.clone();
        let next =
            move |_, turn| (turn < NEEDS_BEFORE_A_COPY).then(|| build_need_request(&host, &village, 100 + round, turn));
        run_saturating_load(self.server.address, 1, Duration::MAX, next, |answer| answer.status == 303)?;
        wait_until_idle(&self.server)?;

        let before = read_cpu_time_of_ended_children()?;
        self.copy()?;
        Ok(read_cpu_time_of_ended_children()?.saturating_sub(before).as_secs_f64())
    }

    /// Copies follow each other without a pause here, which is far harder than one in five minutes.
    fn compare_writes(&self, times: LoadDurationAndRounds, sent: &mut usize) -> Result<BaselineComparison> {
        let baseline = send_needs(&self.server, &self.village, times, sent)?;
        let is_over = AtomicBool::new(false);

        std::thread::scope(|scope| {
            let copying = scope.spawn(|| {
                while !is_over.load(Ordering::Relaxed) {
                    self.copy()?;
                }
                anyhow::Ok(())
            });
            let ours = send_needs(&self.server, &self.village, times, sent);

            is_over.store(true, Ordering::Relaxed);
            copying.join().map_err(|_| anyhow!("the copies stopped"))??;
            Ok(BaselineComparison { ours: ours?, baseline })
        })
    }
}

pub(super) fn measure_copies(
    table: &mut BenchReport,
    large: &MirroredCounty<'_>,
    small: &MirroredCounty<'_>,
    times: LoadDurationAndRounds,
) -> Result<()> {
    let rounds = 0..usize::try_from(times.rounds)?;
    let time_both = |round| anyhow::Ok((large.time_copy_after_needs(round)?, small.time_copy_after_needs(round)?));
    let turns = rounds.clone().map(time_both).collect::<Result<_>>()?;

    let (seconds, baseline) = super::province::median_by(turns, |(large, small)| large / small);
    let shown = format!("{seconds:.2} s of {baseline:.2} s = {:.2}", seconds / baseline);
    table.report_value_against_limit("a copy after ten needs", seconds / baseline, &shown, GROWTH_MAX);

    let mut sent = 0;
    let turns = rounds.map(|_| large.compare_writes(times, &mut sent)).collect::<Result<_>>()?;
    let median = pick_median(turns).context("no turn was measured")?;
    table.report_ratio_against_goal("needs while copies run", &median, WRITE_RATIO_MIN);
    Ok(())
}
