//! How long the counting of budgets takes: `cargo bench -p count --bench budget`. Without the real elections of `WUGONG_TEST_REFERENCES`,
//! only invented ones are counted. Ratios decide whether it passes; times and memory stand beside their goals.
//!
//! Where `WUGONG_BENCH_PYTHON` names a Python with the peers (`./x bench count` does), they count the same elections in the same run.
//! That takes some minutes, nearly all of them theirs. `-- pabumeasures` runs only the comparisons whose peer or election has that word in its name.

#[path = "budget/peers.rs"]
mod peers;

mod measure;

use count::budget::certificate::{Certificate, Terms};
use count::budget::{
    Add1, Arithmetic, Ballots, Election, EqualShares, Key, Payment, Pool, Project, Start, Stop, Support, Ties, Utility,
    ZeroPoints, endowment, pabulib, passed_over, verify,
};
use std::path::Path;
use std::process::ExitCode;
use std::time::Duration;

/// At most so much slower than rounded counting may exact counting be.
const RATIO: f64 = 3.0;

/// The middle of some runs, so that one that was disturbed does not count.
#[expect(clippy::disallowed_methods, reason = "a bench measures")]
fn time(runs: usize, mut what: impl FnMut()) -> Duration {
    let mut times: Vec<Duration> = (0..runs)
        .map(|_| {
            let began = std::time::Instant::now();
            what();
            began.elapsed()
        })
        .collect();
    times.sort_unstable();
    times.get(runs / 2).copied().unwrap_or_default()
}

fn row(what: &str, took: Duration, goal: &str) {
    println!("{what:<52}{:>10.2} ms   {goal}", took.as_secs_f64() * 1000.0);
}

/// Equal shares with cost as worth, and ties decided by id.
fn with<T>(election: &Election, arithmetic: Arithmetic, count: impl FnOnce(&EqualShares<'_>) -> T) -> T {
    let support = &Support::new(election, Utility::Cost, ZeroPoints::Ignore);
    let ties = &Ties::new(election, vec![Key::Id]);
    count(&EqualShares { election, support, ties, arithmetic, payment: Payment::InProportion })
}

const ADD1: Add1 = Add1 { start: Start::Exact, step: 1, stop: Stop::Exhaustive(Pool::Supported) };

/// One run in both ways; answers how much longer the exact one takes.
fn both(name: &str, election: &Election, goal: &str) -> f64 {
    let share = endowment(election, Start::Exact);
    let run = |arithmetic| with(election, arithmetic, |method| time(15, || drop(method.run(&share))));
    let (exact, float) = (run(Arithmetic::Exact), run(Arithmetic::Float));
    row(&format!("{name}: one run, exact"), exact, goal);
    row(&format!("{name}: one run, rounded"), float, "");
    exact.as_secs_f64() / float.as_secs_f64()
}

/// An election with so many ballots of up to 8 of 300 projects, always the same one.
fn invented(voters: usize) -> Election {
    let mut dice = 2026_u64;
    let mut below = |n: u64| {
        dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (dice >> 33) % n
    };
    let mut ballots = Ballots::new(false);
    for _ in 0..voters {
        let named = 1 + below(8);
        // The first projects are named more often than the last.
        let project = |_| usize::try_from(below(300).min(below(300))).unwrap_or(0);
        let named: Vec<(usize, i64)> = (0..named).map(project).map(|at| (at, 1)).collect();
        ballots.add(named);
    }
    let cost = |at: u32| Project { id: at.to_string(), name: String::new(), cost: i64::from(at % 37 + 3) * 1000 };
    ballots.election((0..300).map(cost).collect(), 2_000_000, 1)
}

/// The most memory that this program has had so far, in MiB, where the system says so.
fn memory() -> String {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line =
        status.lines().find_map(|line| line.strip_prefix("VmHWM:")?.trim().strip_suffix(" kB")?.parse::<u64>().ok());
    line.map_or_else(|| "-".to_owned(), |kib| format!("{} MiB", kib / 1024))
}

fn real(folder: &Path) -> Option<f64> {
    let bytes = std::fs::read(folder.join("Poland_Lodz_2022.pb")).ok()?;
    let election = pabulib::read(&bytes).ok()?.election;
    let parse = time(15, || drop(pabulib::read(&bytes)));
    let size = f64::from(u32::try_from(bytes.len()).ok()?) / 1e6;
    row(&format!("Łódź: read {size:.1} MB, {:.0} MB/s", size / parse.as_secs_f64()), parse, "200 MB/s");
    let ratio = both("Łódź", &election, "2 ms");
    let exact =
        |election: &Election, runs| with(election, Arithmetic::Exact, |method| time(runs, || drop(method.add1(ADD1))));
    let add1 = exact(&election, 3);
    row("Łódź: Add1, exact", add1, "200 ms");
    println!("{:<52}{:>13}   40 MiB", "Łódź: memory so far", memory());
    with(&election, Arithmetic::Exact, |method| {
        let done = method.add1(ADD1).ok()?;
        let terms = Terms { input: &bytes, utility: Utility::Cost, zero: ZeroPoints::Ignore, keys: &[Key::Id] };
        let text = Certificate::of_shares(method, terms, (&done, Some(ADD1)), None).text();
        let size = f64::from(u32::try_from(text.len()).ok()?) / 1e6;
        println!("{:<52}{size:>10.2} MB   1 MB", "Łódź: size of the certificate");
        row("Łódź: check the certificate", time(5, || drop(verify(&text, &bytes, &election))), "20 ms");
        let chosen = done.shares.bought();
        row(
            "Łódź: whether a group was passed over",
            time(5, || {
                let _ = std::hint::black_box(passed_over(&election, method.support, &chosen));
            }),
            "20 ms",
        );
        row("Łódź: why each project lost", time(5, || drop(method.explain(&done.shares, Utility::Cost))), "1000 ms");
        Some(())
    })?;
    let veszprem = pabulib::read(&std::fs::read(folder.join("Hungary_Veszprem_2025.pb")).ok()?).ok()?.election;
    row("Veszprém: Add1, exact", exact(&veszprem, 5), "100 ms");
    let budapest = pabulib::read(&std::fs::read(folder.join("Hungary_Budapest_2024.pb")).ok()?).ok()?.election;
    row("Budapest 2024: Add1, exact", exact(&budapest, 1), "10000 ms");
    Some(ratio)
}

fn main() -> ExitCode {
    let folder = measure::find_reference_data("budget");
    let keeps_up_with_peers = |only: &[String]| folder.as_deref().is_none_or(|folder| peers::compare(folder, only));

    let only: Vec<String> = std::env::args().skip(1).filter(|word| !word.starts_with('-')).collect();
    if !only.is_empty() {
        return ExitCode::from(u8::from(!keeps_up_with_peers(&only)));
    }

    let mut ratios: Vec<f64> = folder.as_deref().and_then(real).into_iter().collect();
    let enough = keeps_up_with_peers(&[]);
    for thousands in [62, 125, 250, 500, 1000] {
        let election = invented(thousands * 1000);
        let name = format!("{thousands},000 ballots, 300 projects");
        ratios.push(both(&name, &election, if thousands == 1000 { "300 ms" } else { "" }));
    }
    println!("{:<52}{:>13}", "memory in the end", memory());
    let worst = ratios.iter().copied().fold(0.0, f64::max);
    println!("exact counting takes at most {worst:.1} times as long as rounded counting; {RATIO} may be");
    if worst <= RATIO && enough { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}
