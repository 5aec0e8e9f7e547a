//! Processor time and memory of a piece of work, and what a program in Python says of the same.
#![allow(dead_code, reason = "each bench uses a part of this module")]

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

/// The processor time of this thread so far. On a busy machine the clock on the wall says little; where the system does not tell, it has to do.
#[expect(clippy::disallowed_methods, reason = "a bench measures")]
fn so_far() -> Duration {
    static BEGAN: std::sync::LazyLock<std::time::Instant> = std::sync::LazyLock::new(std::time::Instant::now);
    // The system brings its sum up to date when it is asked who is next.
    std::thread::yield_now();
    let told = std::fs::read_to_string("/proc/thread-self/schedstat").ok();
    let nanos = told.and_then(|told| told.split(' ').next()?.parse().ok());
    nanos.map_or_else(|| BEGAN.elapsed(), Duration::from_nanos)
}

/// The middle of some runs, so that one that was disturbed does not count, and what the work came to.
pub fn time<T>(runs: usize, mut what: impl FnMut() -> T) -> (Duration, T) {
    let mut run = || {
        let began = so_far();
        let made = what();
        (so_far() - began, made)
    };
    let mut all: Vec<(Duration, T)> = (0..runs).map(|_| run()).collect();
    all.sort_by_key(|(took, _)| *took);
    all.swap_remove(runs / 2)
}

/// The processor time of this program so far, where the system says so.
pub fn busy() -> Duration {
    let stat = std::fs::read_to_string("/proc/self/stat").unwrap_or_default();
    // The name of the program may hold anything; after it 11 fields come first.
    let fields = stat.rsplit(") ").next().unwrap_or_default().split(' ').skip(11).take(2);
    Duration::from_millis(fields.filter_map(|field| field.parse::<u64>().ok()).sum::<u64>() * 10)
}

/// The mean processor time of all threads, over as many runs as take half a second: the system counts it in hundredths.
#[expect(clippy::disallowed_methods, reason = "a bench measures")]
pub fn mean<T>(mut what: impl FnMut() -> T) -> (Duration, T) {
    let (clock, began) = (std::time::Instant::now(), busy());
    let (mut made, mut runs) = (what(), 1);
    // Asking the system costs more than a small count, so the runs double between two looks.
    let took = || if busy().is_zero() { clock.elapsed() } else { busy().saturating_sub(began) };
    while took() < Duration::from_millis(500) {
        for _ in 0..runs {
            made = std::hint::black_box(what());
        }
        runs *= 2;
    }
    (took() / runs, made)
}

/// One comparison with a peer, for the table that `peers.py` makes.
pub struct Row<'a> {
    /// `budget`, `opinion`, `panel` or `matching`.
    pub part: &'a str,
    pub input: &'a str,
    pub task: &'a str,
    /// Our processor time.
    pub own: Duration,
    pub peer: &'a str,
    /// Whether both came to the same result, where that can be compared.
    pub same: Option<bool>,
}

impl Row<'_> {
    /// Appends the row to the file that `WUGONG_BENCH_ROWS` names. `told` is the peer's answer: `seconds` and maybe `stopped`, or `missing`, or `refused`.
    #[expect(clippy::disallowed_methods, reason = "only the caller knows where the rows of one run go")]
    pub fn record(&self, told: &serde_json::Value) {
        let Some(path) = std::env::var_os("WUGONG_BENCH_ROWS") else { return };
        let Self { part, input, task, own, peer, same } = self;
        let row = serde_json::json!({
            "part": part, "input": input, "task": task, "own": own.as_secs_f64(), "peer": peer, "same": same,
            "seconds": told.get("seconds"), "stopped": told.get("stopped"), "missing": told.get("missing"), "refused": told.get("refused"),
        });
        let file = std::fs::OpenOptions::new().create(true).append(true).open(path);
        if let Err(why) = file.and_then(|mut file| std::io::Write::write_all(&mut file, format!("{row}\n").as_bytes()))
        {
            println!("the row for {peer} cannot be written: {why}");
        }
    }
}

/// The most memory that this process has had since it was last asked, in MiB, where the system says so.
pub fn memory() -> String {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:")?.trim().strip_suffix(" kB"));
    let kib = line.and_then(|kib| kib.parse::<u64>().ok());
    // From here on the most counts anew.
    let _ = std::fs::write("/proc/self/clear_refs", "5");
    kib.map_or_else(|| "-".to_owned(), |kib| format!("{} MiB", kib / 1024))
}

/// What a script beside the benches answers to a text, as JSON, where `WUGONG_BENCH_PYTHON` names a Python.
#[expect(clippy::disallowed_methods, reason = "which Python has the packages only the caller knows")]
pub fn reference(script: &str, input: &str) -> Option<serde_json::Value> {
    let python = std::env::var_os("WUGONG_BENCH_PYTHON")?;
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("benches").join(script);
    let mut asked = Command::new(python).arg(script).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().ok()?;
    std::io::Write::write_all(&mut asked.stdin.take()?, input.as_bytes()).ok()?;
    let told = serde_json::from_slice(&asked.wait_with_output().ok()?.stdout);
    Some(told.unwrap_or(serde_json::Value::Null))
}

/// One part of the reference data, which are not in this repository. Says so where it is missing.
#[expect(clippy::disallowed_methods, reason = "only the caller knows where the data lie")]
pub fn find_reference_data(part: &str) -> Option<PathBuf> {
    let folder = std::env::var_os("WUGONG_TEST_REFERENCES").map(|all| Path::new(&all).join(part));
    let folder = folder.filter(|folder| folder.is_dir());

    if folder.is_none() {
        println!("real inputs are left out: WUGONG_TEST_REFERENCES names no folder that holds `{part}`");
    }
    folder
}
