//! Reads the CPU time of a local PostgreSQL server from Linux's `/proc`.

use crate::child::read_cpu_time;
use anyhow::{Context, Result};
use std::time::Duration;
use store::about::BackendProcess;

/// Length of a clock tick in `/proc/PID/stat`.
const CLOCK_TICK_MS: u64 = 10;

/// Parses the parent PID and the CPU time of exited children: fields 4, 16 and 17 of `/proc/PID/stat` (proc(5)).
fn parse_proc_stat(stat: &str) -> Option<(u32, Duration)> {
    // The second field is the name in parentheses, which may itself contain spaces and parentheses.
    let fields: Vec<&str> = stat.rsplit_once(')')?.1.split_whitespace().collect();
    let number = |field: usize| fields.get(field - 3)?.parse::<u64>().ok();
    Some((u32::try_from(number(4)?).ok()?, Duration::from_millis((number(16)? + number(17)?) * CLOCK_TICK_MS)))
}

fn read_proc_stat(process: u32) -> Option<(u32, Duration)> {
    parse_proc_stat(&std::fs::read_to_string(format!("/proc/{process}/stat")).ok()?)
}

/// The PID of the postmaster that owns `backend`. `None` if the backend does not run on this machine.
pub fn find_postmaster(backend: &BackendProcess) -> Option<u32> {
    let process = u32::try_from(backend.process).ok()?;
    let title = std::fs::read_to_string(format!("/proc/{process}/cmdline")).ok()?;
    let ours = title.starts_with("postgres:") && title.contains(&format!(" {} ", backend.database));
    read_proc_stat(process).filter(|_| ours).map(|(parent, _)| parent)
}

/// The CPU time so far of the postmaster and all its children, including those that have exited.
pub fn total_cpu_time(postmaster: u32) -> Result<Duration> {
    let (_, ended) = read_proc_stat(postmaster).context("the database server has ended")?;
    let all = std::fs::read_dir("/proc")?.filter_map(|entry| entry.ok()?.file_name().to_str()?.parse::<u32>().ok());
    let children = all.filter(|process| read_proc_stat(*process).is_some_and(|(parent, _)| parent == postmaster));
    let living: Duration = children.filter_map(|process| read_cpu_time(process).ok()).sum();
    Ok(read_cpu_time(postmaster)? + ended + living)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_parent_and_the_time_of_ended_children_are_read_past_any_name() {
        let stat = "17248 (a) b (c) S 17126 17248 17248 0 -1 4194368 500 0 0 0 7 9 30 12 20 0 1 0 52591";
        assert_eq!(parse_proc_stat(stat), Some((17_126, Duration::from_millis(420))));
        assert_eq!(parse_proc_stat("17248 (postgres) S 17126"), None);
    }
}
