//! The processor time of a PostgreSQL server on this machine, from Linux's `/proc`.

use crate::bench::child::processor_time;
use anyhow::{Context, Result};
use std::time::Duration;
use store::about::Backend;

/// A tick of `/proc/PID/stat`.
const TICK_MS: u64 = 10;

/// The parent, and the time of the children that have ended: fields 4, 16 and 17 of `/proc/PID/stat` (proc(5)).
fn parse(stat: &str) -> Option<(u32, Duration)> {
    // The second field is the name in brackets, which may hold spaces and brackets.
    let fields: Vec<&str> = stat.rsplit_once(')')?.1.split_whitespace().collect();
    let number = |field: usize| fields.get(field - 3)?.parse::<u64>().ok();
    Some((u32::try_from(number(4)?).ok()?, Duration::from_millis((number(16)? + number(17)?) * TICK_MS)))
}

fn stat(process: u32) -> Option<(u32, Duration)> {
    parse(&std::fs::read_to_string(format!("/proc/{process}/stat")).ok()?)
}

/// The parent of all processes of the backend's server. `None` if this machine has no such backend.
pub fn postmaster(backend: &Backend) -> Option<u32> {
    let process = u32::try_from(backend.process).ok()?;
    let title = std::fs::read_to_string(format!("/proc/{process}/cmdline")).ok()?;
    let ours = title.starts_with("postgres:") && title.contains(&format!(" {} ", backend.database));
    stat(process).filter(|_| ours).map(|(parent, _)| parent)
}

/// The time of that process and of all its children so far, those that have ended included.
pub fn time(postmaster: u32) -> Result<Duration> {
    let (_, ended) = stat(postmaster).context("the database server has ended")?;
    let all = std::fs::read_dir("/proc")?.filter_map(|entry| entry.ok()?.file_name().to_str()?.parse::<u32>().ok());
    let children = all.filter(|process| stat(*process).is_some_and(|(parent, _)| parent == postmaster));
    let living: Duration = children.filter_map(|process| processor_time(process).ok()).sum();
    Ok(processor_time(postmaster)? + ended + living)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_parent_and_the_time_of_ended_children_are_read_past_any_name() {
        let stat = "17248 (a) b (c) S 17126 17248 17248 0 -1 4194368 500 0 0 0 7 9 30 12 20 0 1 0 52591";
        assert_eq!(parse(stat), Some((17_126, Duration::from_millis(420))));
        assert_eq!(parse("17248 (postgres) S 17126"), None);
    }
}
