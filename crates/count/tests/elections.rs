//! Real elections with the results that other programs and the towns themselves published: sets, order, endowment and exact prices.
//! The data lie outside the project and are never part of it; where they are absent, this says so.
#![allow(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    clippy::panic,
    clippy::disallowed_methods,
    reason = "tests stop where something is not as it must be"
)]

mod table;

use count::budget::{
    Add1, Arithmetic, Completed, Election, EqualShares, Key, Payment, Pool, Start, Stop, Support, Ties, Utility,
    ZeroPoints, endowment, greedy, greedy_among, greedy_no_skip, maximin_support, pabulib, phragmen, reaching,
};
use num_bigint::BigInt;
use num_rational::BigRational;
use num_traits::ToPrimitive;
use serde_json::Value;
use std::path::PathBuf;

fn whole(n: i64) -> BigRational {
    BigRational::from_integer(BigInt::from(n))
}

fn size(n: usize) -> u64 {
    u64::try_from(n).unwrap()
}

/// What a count says, as the references write it.
#[derive(Debug, PartialEq, Eq)]
struct Said {
    order: Vec<String>,
    endowment: Option<BigRational>,
    runs: Option<u64>,
    prices: Option<Vec<String>>,
}

fn utility(name: &str) -> Utility {
    match name {
        "cost" => Utility::Cost,
        "card" => Utility::Cardinality,
        "score" => Utility::Score,
        "borda" => Utility::Borda0,
        "borda1" => Utility::Borda1,
        other => panic!("no utility {other}"),
    }
}

/// What a tool for towns says (equalshares.net): `js:add1u:floats` and the like. Its numbers have 15 digits.
fn town_tool(election: &Election, id: &str) -> Said {
    let ties = &Ties::new(election, vec![Key::MinCost, Key::MaxVotes, Key::Refuse]);
    let support = &Support::new(election, Utility::Cost, ZeroPoints::Ignore);
    let (arithmetic, payment) = (Arithmetic::Exact, Payment::InProportion);
    let method = EqualShares { election, support, ties, arithmetic, payment };
    let unit = whole(election.scale);
    let complete = id.split(':').nth(1).unwrap();
    if complete == "none" {
        let shares = method.run(&endowment(election, Start::Exact)).unwrap();
        let order = ids(election, &shares.bought());
        return Said { order, endowment: Some(&shares.endowment / unit), runs: None, prices: None };
    }
    let done = method.add1(Add1 { start: Start::Floor, step: 1, stop: Stop::Exhaustive(Pool::All) }).unwrap();
    let mut chosen = done.shares.bought();
    if complete == "add1u" {
        chosen = greedy(election, support, &chosen, ties).unwrap().chosen;
    }
    let endowment = Some(&done.shares.endowment / unit);
    Said { order: ids(election, &chosen), endowment, runs: None, prices: None }
}

fn ids(election: &Election, chosen: &[usize]) -> Vec<String> {
    chosen.iter().map(|at| election.projects[*at].id.clone()).collect()
}

/// Counts what a reference's id asks for.
fn count(election: &Election, id: &str) -> Said {
    let parts: Vec<&str> = id.split('+').collect();
    let (rule, kind) = parts[0].split_once(':').unwrap_or((parts[0], "cost"));
    let id_of = |at: &usize| election.projects[*at].id.clone();
    let ties = Ties::new(election, vec![Key::Id]);
    let arithmetic = if parts.contains(&"float") { Arithmetic::Float } else { Arithmetic::Exact };
    let said = |done: Completed, more: &[usize]| {
        let bought = done.shares.rounds.iter().map(|round| round.project);
        Said {
            order: bought.chain(more.iter().copied()).map(|at| id_of(&at)).collect(),
            endowment: Some(&done.shares.endowment / whole(election.scale)),
            runs: Some(u64::from(done.runs)),
            // With cost as worth a price is money for money; else it is money, here in whole units.
            prices: (arithmetic == Arithmetic::Exact).then(|| {
                done.shares
                    .rounds
                    .iter()
                    .map(|round| match kind {
                        "cost" => round.price.to_string(),
                        _ => (&round.price / whole(election.scale)).to_string(),
                    })
                    .collect()
            }),
        }
    };
    match rule {
        "js" => town_tool(election, id),
        "mes" => {
            let support = &Support::new(election, utility(kind), ZeroPoints::Support);
            let method = EqualShares { election, support, ties: &ties, arithmetic, payment: Payment::InProportion };
            if !parts.contains(&"add1") {
                let shares = method.run(&endowment(election, Start::Exact)).unwrap();
                return said(Completed { shares, runs: 1, counted: 1, ties: 0, over: None }, &[]);
            }
            let how = Add1 { start: Start::Exact, step: 1, stop: Stop::Exhaustive(Pool::Supported) };
            let done = method.add1(how).unwrap();
            let chosen = done.shares.bought();
            if parts.contains(&"u") {
                let all = greedy(election, support, &chosen, &ties).unwrap();
                return said(done, &all.chosen[chosen.len()..]);
            }
            said(done, &[])
        }
        "greedy" => {
            let support = Support::new(election, utility(kind), ZeroPoints::Support);
            let done = greedy(election, &support, &[], &ties).unwrap();
            Said { order: done.chosen.iter().map(id_of).collect(), endowment: None, runs: None, prices: None }
        }
        "phragmen" | "maximin" => {
            let support = Support::new(election, Utility::Cardinality, ZeroPoints::Support);
            let rule = if rule == "phragmen" { phragmen } else { maximin_support };
            let bought = rule(election, &support, &ties).unwrap();
            let order = bought.iter().map(|one| id_of(&one.project)).collect();
            Said { order, endowment: None, runs: None, prices: None }
        }
        _ => panic!("no rule {rule}"),
    }
}

/// What a reference's result has that ours has not.
fn off(mut said: Said, result: &Value, id: &str) -> Vec<String> {
    let mut order: Vec<&str> =
        result["selected_in_order"].as_array().unwrap().iter().map(|id| id.as_str().unwrap()).collect();
    if id.starts_with("phragmen") || id.starts_with("maximin") {
        // The reference gives the chosen ones by their ids, or found the order with rounded numbers.
        order.sort_unstable();
        said.order.sort_unstable();
    }
    let mut off = Vec::new();
    if said.order != order {
        off.push(format!("chosen {:?}\n      and not {order:?}", said.order));
    }
    // Where the last step cost too much, the reference names the endowment of that step, and not of the one that counts.
    if let (Some(own), Some(theirs)) = (&said.endowment, result["endowment"].as_str())
        && ![own, &(own + whole(1))].iter().any(|own| {
            let rounded = || theirs.parse::<f64>().is_ok_and(|n| (n / own.to_f64().unwrap() - 1.0).abs() < 1e-14);
            own.to_string() == theirs || (id.starts_with("js") && rounded())
        })
    {
        off.push(format!("endowment {own} and not {theirs}"));
    }
    if let (Some(own), Some(theirs)) = (said.runs, result["mes_runs"].as_u64())
        && own != theirs
    {
        off.push(format!("{own} runs and not {theirs}"));
    }
    if let (Some(own), Some(theirs)) = (&said.prices, result["rho_exact"].as_array()) {
        for (own, theirs) in own.iter().zip(theirs) {
            if Some(own.as_str()) != theirs[1].as_str() {
                off.push(format!("the price of {} is {own} and not {}", theirs[0], theirs[1]));
                break;
            }
        }
    }
    off
}

/// What a town announced, which is a set, against what we say. One town gave more until the next step would have cost too much.
fn official(election: &Election, outcome: &Value) -> Vec<String> {
    let rule = outcome["reproduced_by"]["rule"].as_str().unwrap();
    let stop = if rule.contains("WITHOUT") { Stop::Overspend } else { Stop::Exhaustive(Pool::Supported) };
    let ties = &Ties::new(election, vec![Key::MinCost, Key::MaxVotes, Key::Refuse]);
    let support = &Support::new(election, Utility::Cost, ZeroPoints::Ignore);
    let (arithmetic, payment) = (Arithmetic::Exact, Payment::InProportion);
    let method = EqualShares { election, support, ties, arithmetic, payment };
    let done = method.add1(Add1 { start: Start::Floor, step: 1, stop }).unwrap();
    let mut own = ids(election, &done.shares.bought());
    let mut theirs: Vec<&str> = outcome["winners"].as_array().unwrap().iter().map(|id| id.as_str().unwrap()).collect();
    own.sort_unstable();
    theirs.sort_unstable();
    if own == theirs { Vec::new() } else { vec![format!("chosen {own:?}\n      and not {theirs:?}")] }
}

/// The column of a reference in the table of the documents.
fn kind(id: &str) -> &'static str {
    match id.split([':', '+']).next().unwrap() {
        "mes" if id.contains("add1") => "Add1",
        "mes" => "one run",
        "greedy" => "greedy",
        "phragmen" => "Phragmén",
        "maximin" => "maximin support",
        "js" => "equalshares.net",
        "official" => "the town",
        other => panic!("no kind {other}"),
    }
}

/// What towns with greedy rules chose, as their files say, against what we say. Where voters gave places, the towns made points of them, each its own way.
fn announced(file: &pabulib::File) -> Option<Vec<String>> {
    let rule = file.said("rule")?;
    let utility = match file.said("vote_type")? {
        "approval" | "choose-1" => Utility::Cost,
        "cumulative" => Utility::ScoreTimesCost,
        _ => return None,
    };
    let (_, cells) = file.more.iter().find(|(name, _)| name == "selected")?;
    let election = &file.election;
    let support = &Support::new(election, utility, ZeroPoints::Ignore);
    let ties = &Ties::new(election, vec![Key::MinCost, Key::Id]);
    let done = match rule {
        "greedy" => greedy(election, support, &[], ties),
        "greedy-no-skip" => greedy_no_skip(election, support, ties),
        "greedy-threshold" => greedy_among(election, support, &reaching(election, file.threshold().unwrap()), ties),
        _ => return None,
    };
    let mut own = done.unwrap().chosen;
    own.sort_unstable();
    let theirs: Vec<usize> = (0..cells.len()).filter(|at| cells[*at] == "1").collect();
    Some(if own == theirs { Vec::new() } else { vec![format!("chosen {own:?}\n      and not {theirs:?}")] })
}

#[test]
#[ignore = "slow: compares with reference data"]
fn real_elections_come_out_as_the_references_say() {
    let Some(folder) = table::folder("budget") else { return };
    let mut files: Vec<PathBuf> =
        std::fs::read_dir(folder.join("expected")).unwrap().map(|entry| entry.unwrap().path()).collect();
    files.sort();
    let (mut same, mut wrong) = (0, Vec::new());
    for path in files {
        let expected: Value = serde_json::from_slice(&std::fs::read(&path).unwrap()).unwrap();
        let name = expected["file"].as_str().unwrap();
        let read = pabulib::read(&std::fs::read(folder.join(name)).unwrap());
        let file = read.unwrap_or_else(|fault| panic!("{name}:{fault}"));
        let election = &file.election;
        assert_eq!(Some(election.voters), expected["num_votes"].as_i64(), "{name}");
        assert_eq!(Some(size(election.projects.len())), expected["num_projects"].as_u64(), "{name}");
        let mut found = |id: &str, off: Vec<String>| {
            table::found("budget", name.trim_end_matches(".pb"), kind(id), off.is_empty());
            if off.is_empty() {
                same += 1;
            } else {
                wrong.push(format!("{name} {id}: {}", off.join("; ")));
            }
        };
        for result in expected["results"].as_array().unwrap() {
            let id = result["id"].as_str().unwrap();
            let began = std::time::Instant::now();
            found(id, off(count(election, id), result, id));
            if began.elapsed().as_millis() > 100 {
                eprintln!("{name} {id} {:?}", began.elapsed());
            }
        }
        if let Some(outcome) = expected.get("official_outcome") {
            found("official", official(election, outcome));
        }
        if let Some(off) = announced(&file) {
            found("official", off);
        }
    }
    eprintln!("{same} results are the same, {} are not", wrong.len());
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "slow: compares with reference data"]
fn no_election_of_the_references_is_refused_for_a_flaw() {
    let Some(folder) = table::folder("budget") else { return };
    let paths = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    for path in paths.filter(|path| path.extension().is_some_and(|ending| ending == "pb")) {
        let (_, flaws) = count::budget::pabulib::read_checked(&std::fs::read(&path).unwrap()).unwrap();
        assert_eq!(flaws, [], "{}", path.display());
    }
}
