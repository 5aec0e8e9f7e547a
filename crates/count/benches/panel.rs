//! How long lotteries take: `cargo bench -p count --bench panel`. Each makes leximin chances with their certificate and 1,000 numbered panels. Known
//! pools come from `WUGONG_TEST_REFERENCES`; where they are absent, only invented ones are drawn from. Ratios decide whether it passes; times and memory stand
//! beside their goals.
//!
//! Where `WUGONG_BENCH_PYTHON` names a Python with the package `sortition-algorithms` (`./x bench count` does), that makes a lottery of each pool in the
//! same run, by maximin and, with Gurobi, by leximin. It is stopped after twenty seconds.

mod invented;
mod measure;

use count::sortition::{Lottery, Pool, Refused, Rule, lottery, remaining};
use invented::invented;
use measure::{Row, memory, reference, time};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

/// What the hardest pool may take.
const GOAL: Duration = Duration::from_secs(30);
/// Stands beside a redraw that ended with neither a lottery nor a proof.
const UNSETTLED: &str = ": no lottery found";

fn draw(name: &str, pool: &Pool, size: i64) -> (Duration, Option<Lottery>) {
    // Asked before, so that what follows is only about this pool.
    let _ = memory();
    let (took, found) = time(1, || lottery(pool, size, Rule::Leximin, 1000).ok());
    let (people, sign) = (pool.people.len(), if found.is_some() { "" } else { "no panels" });
    println!("{name:<28}{people:>7} people {size:>4} seats {:>9.3} s {:>9} {sign}", took.as_secs_f64(), memory());
    (took, found)
}

/// A pool with its seats, and the column of its households.
fn read(folder: &Path) -> Option<(Pool, i64, Option<&'static str>)> {
    let file = |name: &str| std::fs::read(folder.join(name)).ok();
    let meta: serde_json::Value = serde_json::from_slice(&file("meta.json")?).ok()?;
    let homes = meta.get("households").is_some_and(|homes| !homes.is_null()).then_some("household");
    let pool = Pool::read(&file("categories.csv")?, &file("respondents.csv")?, homes).ok()?;
    Some((pool, meta.get("k")?.as_i64()?, homes))
}

/// How long it takes until the seats that a third of the first panel leaves, one of every three, have a new lottery, or it is said why not.
fn after_a_third_left(pool: &Pool, found: &Lottery) -> Option<(Duration, &'static str)> {
    let panel: Vec<&str> =
        found.panels.first()?.iter().filter_map(|at| Some(pool.people.get(*at)?.id.as_str())).collect();
    let (mut out, mut kept) = (Vec::new(), Vec::new());
    for (at, id) in panel.iter().enumerate() {
        if at % 3 == 2 { &mut out } else { &mut kept }.push((*id).to_owned());
    }
    let seats = i64::try_from(out.len()).ok()?;
    let left = remaining(pool, &kept, &out)?;
    let (took, done) = time(1, || lottery(&left, seats, Rule::Leximin, 1000));
    let why = match done {
        Ok(_) => "",
        Err(Refused::Infeasible(_)) => ": the quotas leave no room",
        Err(Refused::Few | Refused::Tickets | Refused::Unsettled) => UNSETTLED,
    };
    Some((took, why))
}

/// Whether a known pool is drawn from in time, and sooner than by the other program.
fn known(folder: &Path) -> Option<(Duration, bool)> {
    let (pool, size, homes) = read(folder)?;
    let (took, found) = draw(folder.file_name()?.to_str()?, &pool, size);
    let mut good = found.is_some() && took <= GOAL;
    if let Some((again, why)) = found.as_ref().and_then(|found| after_a_third_left(&pool, found)) {
        println!("    after a third of a panel left, its seats anew: {:.3} s (goal: 10){why}", again.as_secs_f64());
        good &= why != UNSETTLED;
    }
    let input = folder.file_name()?.to_str()?;
    let ask = |rule: &str, peer: &str| {
        let asked = serde_json::json!({ "folder": folder, "size": size, "households": homes, "rule": rule });
        let told = reference("panel.py", &asked.to_string())?;
        Row { part: "panel", input, task: "leximin lottery", own: took, peer, same: None }.record(&told);
        Some(told)
    };
    if let Some(told) = ask("leximin", "sortition-algorithms with Gurobi") {
        println!("    sortition-algorithms, leximin with Gurobi: {told}");
    }
    if let Some(told) = ask("maximin", "sortition-algorithms, only maximin") {
        let theirs = told.get("seconds").and_then(serde_json::Value::as_f64).unwrap_or(0.0);
        let times = theirs / took.as_secs_f64();
        let stopped = told.get("stopped").is_some_and(|stopped| stopped == true);
        let more = if stopped { "more than " } else { "" };
        println!("    sortition-algorithms, maximin: {more}{theirs:.1} s, {times:.0} times as long; at least 1");
        good &= times >= 1.0;
    }
    Some((took, good))
}

fn main() -> ExitCode {
    let entries = measure::find_reference_data("panel").and_then(|folder| std::fs::read_dir(folder).ok());
    let folders = entries.into_iter().flatten().filter_map(|entry| Some(entry.ok()?.path()));
    let mut folders: Vec<PathBuf> = folders.filter(|path| path.join("meta.json").exists()).collect();
    folders.sort();
    if folders.is_empty() {
        println!("there are no known pools");
    }
    let done: Vec<(Duration, bool)> = folders.iter().filter_map(|folder| known(folder)).collect();
    let mut times: Vec<Duration> = done.iter().map(|(took, _)| *took).collect();
    times.sort_unstable();
    if let (Some(middle), Some(longest)) = (times.get(times.len() / 2), times.last()) {
        println!(
            "in the middle {:.2} s (goal: 0.5), at most {:.1} s (goal: 30)",
            middle.as_secs_f64(),
            longest.as_secs_f64()
        );
    }
    println!("invented pools, people doubled four times:");
    for people in [250, 500, 1000, 2000, 4000] {
        if let Some(pool) = invented(people, 40) {
            draw("  invented", &pool, 40);
        }
    }
    if done.iter().all(|(_, good)| *good) { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}
