//! The optima that other programs found. The data lie outside the project and are never part of it; where they are absent, this says so.

use super::table;
use count::matching::{Aim, Matching, read_plain, read_turns_json, solve};
use serde_json::Value;
use std::path::PathBuf;

/// The folder and what is expected of its files.
fn expected() -> Option<(PathBuf, Value)> {
    let folder = table::folder("matching")?;
    let expected = std::fs::read(folder.join("expected.json")).unwrap();
    Some((folder, serde_json::from_slice(&expected).unwrap()))
}

#[test]
#[ignore = "slow: compares with reference data"]
fn flows_cost_what_the_references_cost() {
    let Some((folder, expected)) = expected() else { return };
    for (name, costs) in expected["flows"].as_object().unwrap() {
        let market = read_plain(&std::fs::read(folder.join(format!("{name}.txt"))).unwrap()).unwrap();
        for (aim, key, column) in [(Aim::Fair, "fair", "fair"), (Aim::FillOnly, "fill_only", "most units")] {
            let own = Matching::new(market.clone(), aim).unwrap().objective(aim);
            let theirs = costs[key].as_i64().map(i128::from);
            table::found("matching", name, column, Some(own) == theirs);
            assert_eq!(Some(own), theirs, "{name} {key}");
        }
    }
}

#[test]
#[ignore = "slow: compares with reference data"]
fn rosters_cost_what_the_references_cost_and_are_proved_best() {
    let Some((folder, expected)) = expected() else { return };
    for (name, cost) in expected["rosters"].as_object().unwrap() {
        let file = std::fs::read(folder.join(format!("roster_{name}.json"))).unwrap();
        let turns = read_turns_json(&file).unwrap();
        let done = solve(&turns.roster);
        table::found("matching", &format!("roster_{name}"), "roster", Some(done.cost) == cost.as_i64());
        assert_eq!((Some(done.cost), done.bound), (cost.as_i64(), done.cost), "{name}");
        assert_eq!(turns.roster.cost(&done.duties), Some(done.cost), "{name}");
    }
}
