//! How long maps of opinions take: `cargo bench -p count --bench opinion`. Without the real conversation of `WUGONG_TEST_REFERENCES`,
//! only invented ones are mapped. Processor time is measured, of all threads together, since it is the same on a busy machine; the clock stands beside
//! it. Memory and the ratio decide whether it passes; times stand beside their goals.
//!
//! Where `WUGONG_BENCH_PYTHON` names a Python with the package `red-dwarf` (`./x bench count` does), both map the same conversation in the same run.

mod measure;

use count::opinion::polis::Export;
use count::opinion::{
    Classic, Direction, Live, Map, Plane, Tally, Vote, Votes, consensus, informed_consensus, priority, representative,
};
use measure::{Row, busy};
use std::path::Path;
use std::process::{Command, ExitCode};
use std::time::Duration;

/// How many times faster than red-dwarf the classic map has to be.
const TIMES: f64 = 30.0;
/// The most memory in MiB for the largest real conversation, and for a million people.
const MIB: [u64; 2] = [30, 300];
/// What is quick is done again until so much processor time has gone by, since the system counts it in hundredths of a second.
const ENOUGH: Duration = Duration::from_millis(1000);

/// How long something takes.
struct Took {
    processor: Duration,
    clock: Duration,
}

#[expect(clippy::disallowed_methods, reason = "a bench measures")]
fn time<T>(runs_max: u32, mut what: impl FnMut() -> T) -> (Took, T) {
    let (clock, processor) = (std::time::Instant::now(), busy());
    let mut runs = 1;
    let mut made = what();
    while runs < runs_max && busy() - processor < ENOUGH {
        made = what();
        runs += 1;
    }
    (Took { processor: (busy() - processor) / runs, clock: clock.elapsed() / runs }, made)
}

/// The most memory that this program has held so far, in MiB.
fn memory() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    line.and_then(|line| line.split_whitespace().next()).and_then(|n| n.parse().ok()).unwrap_or(0_u64).div_ceil(1024)
}

fn row(what: &str, took: &Took, goal: &str) {
    let [processor, clock] = [took.processor, took.clock].map(|took| took.as_secs_f64() * 1000.0);
    println!("{what:<64}{processor:>9.1} ms {clock:>9.1} ms {:>5} MiB   {goal}", memory());
}

/// Votes by people of five kinds, always the same ones; each has voted on 3 % of the statements.
fn invented(people: u32, statements: u32) -> impl Iterator<Item = (u32, u32, Vote)> {
    let mix = |x: u64| {
        let x = (x ^ x >> 30).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        let x = (x ^ x >> 27).wrapping_mul(0x94D0_49BB_1331_11EB);
        x ^ x >> 31
    };
    (0..people).flat_map(move |person| {
        (0..statements).filter_map(move |statement| {
            let drawn = mix((u64::from(person) << 32) + u64::from(statement) + 1);
            if drawn & 1023 >= 30 {
                return None;
            }
            let yes = mix((u64::from(person % 5) << 40) + u64::from(statement)) & 3 > 0;
            let vote = match (drawn >> 10 & 15, yes) {
                (0, _) => Vote::Pass,
                (1..4, true) | (4.., false) => Vote::Disagree,
                _ => Vote::Agree,
            };
            Some((person, statement, vote))
        })
    })
}

/// Everything that red-dwarf says of a conversation, from its votes as they were read; answers how many statements it lists.
fn classic(export: &Export) -> usize {
    let votes = export.votes();
    let map = Classic::new(&votes, None);
    let tallies = map.tallies(&votes);
    let others = |but: usize| -> Vec<Tally> {
        let mut sums = vec![Tally::default(); votes.statements().len()];
        for (_, tallies) in tallies.iter().enumerate().filter(|(at, _)| *at != but) {
            sums.iter_mut().zip(tallies).for_each(|(sum, tally)| *sum = sum.with(*tally));
        }
        sums
    };
    let urgent = others(usize::MAX).into_iter().zip(&map.extremity).map(|(tally, far)| priority(tally, *far));
    let together = (0..votes.statements().len()).map(|at| informed_consensus(&tallies, at));
    std::hint::black_box((urgent.sum::<f64>(), together.sum::<f64>()));
    let own = |(at, tallies): (usize, &Vec<Tally>)| representative(votes.statements(), tallies, &others(at)).len();
    let everybody = votes.tallies();
    let agreed = |direction| consensus(votes.statements(), &everybody, direction).len();
    tallies.iter().enumerate().map(own).sum::<usize>() + agreed(Direction::Agree) + agreed(Direction::Disagree)
}

/// How much longer red-dwarf takes than we did; the answer is whether that is enough.
#[expect(clippy::disallowed_methods, reason = "which Python has the package only the caller knows")]
fn reference(folder: &Path, own: Duration) -> bool {
    let Some(python) = std::env::var_os("WUGONG_BENCH_PYTHON") else { return true };
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("benches/opinion.py");
    // One thread for each of the two, so that none waits for another.
    let mut command = Command::new(python);
    command.env("OPENBLAS_NUM_THREADS", "1").env("OMP_NUM_THREADS", "1").arg(script).arg(folder);
    let out = command.output().ok().and_then(|out| serde_json::from_slice::<serde_json::Value>(&out.stdout).ok());
    let input = folder.file_name().unwrap_or_default().to_string_lossy();
    let row = Row { part: "opinion", input: &input, task: "classic map", own, peer: "red-dwarf", same: None };
    row.record(out.as_ref().unwrap_or(&serde_json::Value::Null));
    let number = |name: &str| out.as_ref()?.get(name)?.as_f64();
    let (Some(seconds), Some(mib)) = (number("seconds"), number("mib")) else {
        println!("red-dwarf could not be run");
        return false;
    };
    let times = seconds / own.as_secs_f64();
    println!("  red-dwarf takes {seconds:.2} s and {mib:.0} MiB: {times:.0} times as long; at least {TIMES:.0}");
    times >= TIMES
}

/// The largest real conversation; whether it is mapped well enough.
fn real(folder: &Path) -> Option<bool> {
    let file = |name: &str| std::fs::read(folder.join(name)).ok();
    let (comments, matrix) = (file("comments.csv")?, file("participants-votes.csv")?);
    let read = || {
        let mut export = Export::default();
        export.read_comments(&comments).ok()?;
        export.read_matrix(&matrix).ok()?;
        Some(export)
    };
    let (took, export) = time(50, read);
    let export = export?;
    let votes = export.votes();
    row(&format!("{} people x {} statements: read", votes.people().len(), votes.statements().len()), &took, "");
    let (took, _) = time(100, || classic(&export));
    row("  classic map with groups and lists", &took, "30 MiB");
    let (few, own) = (memory() <= MIB[0], took.processor);
    let inside = votes.moderated();
    let (took, _) = time(50, || Plane::new(&inside));
    row("  everybody's place by the model, cold", &took, "100 ms");
    let (took, map) = time(1, || Map::new(&inside, 0, None));
    row("  map with the question how many groups there are", &took, "");
    let mut live = Live::new(&inside, &map);
    let people = || inside.people().iter().take(1000);
    let (took, _) =
        time(200, || people().filter(|person| live.vote(**person, 7, Some(Vote::Agree)).group.is_some()).count());
    row("  a thousand votes, each to its own place", &took, "50 ms");
    Some(few && reference(folder, own))
}

fn main() -> ExitCode {
    println!("{:<64}{:>12} {:>12} {:>9}   goal", "", "processor", "clock", "memory");
    let folder = measure::find_reference_data("opinion/american-assembly.bowling-green");
    let enough = folder.as_deref().and_then(real).unwrap_or_else(|| {
        println!("no real conversation was mapped");
        true
    });

    // Four doublings, and how much each costs.
    let mut before: Option<[Duration; 3]> = None;
    for people in [62_500, 125_000, 250_000, 500_000, 1_000_000] {
        let last = people == 1_000_000;
        let goal = |goal: &'static str| if last { goal } else { "" };
        let (took, votes) = time(1, || Votes::new(invented(people, 1000), &Default::default()));
        row(&format!("{people} people x 1,000 statements: invent {} votes", votes.len()), &took, "");
        let (cold, map) = time(1, || Map::plain(&votes, 5));
        row("  map, cold", &cold, goal("15 s"));
        let (warm, _) = time(if last { 1 } else { 5 }, || map.again(&votes));
        row("  map, warm", &warm, goal("2 s"));
        let (table, _) = time(1, || map.table(&votes));
        row("  votes by group and statement", &table, goal("300 MiB"));
        let now = [cold, warm, table].map(|took| took.processor);
        if let Some(before) = before.replace(now) {
            let [cold, warm, table] = [0, 1, 2]
                .map(|at| now.get(at).zip(before.get(at)).map_or(0.0, |(a, b)| a.as_secs_f64() / b.as_secs_f64()));
            println!("  twice as many people take {cold:.1}, {warm:.1} and {table:.1} times as long");
        }
    }
    if enough && memory() <= MIB[1] { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}
