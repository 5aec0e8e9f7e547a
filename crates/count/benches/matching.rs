//! How long plans between offers and needs take: `cargo bench -p count --bench matching`. Without the known lists of `WUGONG_TEST_REFERENCES`, only
//! invented ones are matched. Ratios decide whether it passes; times and memory stand beside them.
//!
//! Where `WUGONG_BENCH_PYTHON` names a Python with the package `ortools` (`./x bench count` does), that finds a flow for each list in the same run, and both
//! have to cost the same.

mod measure;

use count::matching::{Aim, Matching, read_plain, read_turns_json, solve};
use measure::{Row, memory, reference, time};
use std::process::ExitCode;

/// How many times as long as OR-tools a plan may take, for every list.
const RATIO: f64 = 1.0;

/// Whether a list is matched as well and as fast as by the other program.
fn list(name: &str, text: &str) -> bool {
    let Ok(market) = read_plain(text.as_bytes()) else { return false };
    let _ = memory();
    let (offers, needs, edges) = (market.offers.len(), market.needs.len(), market.edges.len());
    let (took, done) = time(5, || Matching::new(market.clone(), Aim::Fair).map(|plan| plan.objective(Aim::Fair)));
    let (own, seconds) = (done.unwrap_or(0), took.as_secs_f64());
    println!(
        "{name:<12}{offers:>6} offers {needs:>6} needs {edges:>8} edges {:>9.1} ms {:>9}",
        seconds * 1000.0,
        memory()
    );
    let Some(told) = reference("matching.py", text) else { return true };
    let theirs = told.get("seconds").and_then(serde_json::Value::as_f64).unwrap_or(0.0);
    let same = told.get("cost").and_then(serde_json::Value::as_i64).map(i128::from) == Some(own);
    let input = format!("{}, {edges} edges", name.trim());
    Row { part: "matching", input: &input, task: "fair plan", own: took, peer: "OR-tools", same: Some(same) }
        .record(&told);
    let cost = if same { "the same cost" } else { "ANOTHER COST" };
    println!(
        "    OR-tools: {:.1} ms, {cost}; here it takes {:.2} times as long, at most {RATIO}",
        theirs * 1000.0,
        seconds / theirs
    );
    same && seconds <= theirs * RATIO
}

/// The shape of an invented list. Amounts are drawn from the slices. Wanted amounts divide 24, because the other program needs whole worths.
#[derive(Clone, Copy)]
struct Shape {
    offers: usize,
    needs: usize,
    /// The needs that each offer suits, and whether they lie near it on a ring.
    pairs: usize,
    near: bool,
    /// The number of different penalties.
    penalties: usize,
    units: &'static [i64],
    wanted: &'static [i64],
    weights: &'static [i64],
}

/// Nearly every need lacks something.
const SCARCE: Shape = Shape {
    offers: 5_000,
    needs: 2_500,
    pairs: 12,
    near: true,
    penalties: 1000,
    units: &[1, 2, 3, 4],
    wanted: &[1, 2, 3, 4, 6, 8, 12],
    weights: &[1, 2, 3],
};

const SHAPES: [(&str, Shape); 11] = [
    ("scattered", Shape { near: false, ..SCARCE }),
    ("no penalties", Shape { penalties: 1, ..SCARCE }),
    ("3 penalties", Shape { penalties: 3, ..SCARCE }),
    ("sparse", Shape { pairs: 3, ..SCARCE }),
    ("dense", Shape { offers: 1_000, needs: 500, pairs: 100, near: false, ..SCARCE }),
    ("very scarce", Shape { needs: 10_000, ..SCARCE }),
    ("balanced", Shape { needs: 2_430, ..SCARCE }),
    ("plenty", Shape { needs: 2_000, ..SCARCE }),
    ("equal needs", Shape { units: &[2], wanted: &[4], weights: &[1], ..SCARCE }),
    ("one to one", Shape { needs: 5_000, near: false, units: &[1], wanted: &[1], weights: &[1], ..SCARCE }),
    ("large needs", Shape { offers: 2_000, needs: 1_000, near: false, units: &[6, 12], wanted: &[24], ..SCARCE }),
];

/// A list as plain numbers, always the same one for a shape.
fn invented(Shape { offers, needs, pairs, near, penalties, units, wanted, weights }: Shape) -> String {
    let mut dice = 2026_u64;
    let mut below = |n: usize| {
        dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(dice >> 33).unwrap_or(0) % n
    };
    let mut line = |many: usize, amounts: &[i64]| {
        let amount = |_| amounts.get(below(amounts.len())).map(ToString::to_string).unwrap_or_default();
        (0..many).map(amount).collect::<Vec<_>>().join(" ")
    };
    let (units, wanted, weights) = (line(offers, units), line(needs, wanted), line(needs, weights));
    let mut text = format!("{offers} {needs} {}\n{units}\n{wanted}\n{weights}\n", offers * pairs);
    for offer in 0..offers {
        for step in 0..pairs {
            let need = if near { (offer * needs / offers + step * (1 + below(20))) % needs } else { below(needs) };
            text.push_str(&format!("{offer} {need} {} {}\n", 1 + below(4), below(penalties)));
        }
    }
    text
}

fn main() -> ExitCode {
    let mut good = true;
    let folder = measure::find_reference_data("matching");
    if let Some(folder) = &folder {
        for name in ["small", "medium", "large"] {
            match std::fs::read_to_string(folder.join(format!("{name}.txt"))) {
                Ok(text) => good &= list(name, &text),
                Err(_) => println!("there is no list `{name}` in {}", folder.display()),
            }
        }
    }

    println!("invented lists:");
    for offers in [1_250, 2_500, 5_000, 10_000, 20_000] {
        good &= list("scarce", &invented(Shape { offers, needs: offers / 2, ..SCARCE }));
    }
    for (name, shape) in SHAPES {
        good &= list(name, &invented(shape));
    }
    for name in ["village", "street", "town"] {
        let file = folder.as_ref().and_then(|folder| std::fs::read(folder.join(format!("roster_{name}.json"))).ok());
        if let Some(turns) = file.and_then(|file| read_turns_json(&file).ok()) {
            let (took, done) = time(3, || solve(&turns.roster));
            let proved = if done.bound == done.cost { "proved best" } else { "not proved" };
            println!("roster {name:<12}{:>9.1} ms {:>9}   {proved}   1000 ms", took.as_secs_f64() * 1000.0, memory());
            good &= done.bound == done.cost;
        }
    }
    if good { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}
