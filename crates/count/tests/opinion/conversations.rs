//! Real conversations with the maps that other programs drew of them: Polis itself, red-dwarf 0.4.0, and an independent reckoning. The sign of an axis
//! means nothing, so each is turned to fit.

use super::{folder, open, real, small, table};
use count::opinion::{
    Classic, Direction, Group, Point, Tally, Vote, Votes, alike, consensus, informed_consensus, priority,
    representative,
};
use serde_json::Value;
use std::collections::{BTreeMap, HashSet};
use std::path::{Path, PathBuf};

fn json(path: &Path) -> Value {
    serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap()
}

fn sorted(folder: &Path) -> Vec<PathBuf> {
    let mut all: Vec<PathBuf> = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    all.sort();
    all
}

fn name(path: &Path) -> String {
    path.file_stem().unwrap().to_str().unwrap().to_owned()
}

/// Votes of a fixture: person, statement and vote in each line.
fn fixture(folder: &Path, moderated: bool) -> Votes {
    let read = |name: &str| std::fs::read_to_string(folder.join(name)).unwrap();
    let out = read("mod_out.txt").lines().filter(|_| moderated).map(|line| line.trim().parse().unwrap()).collect();
    let cast = read("votes.tsv");
    let cast = cast.lines().map(|line| {
        let cells: Vec<i64> = line.split_whitespace().map(|cell| cell.parse().unwrap()).collect();
        (u32::try_from(cells[0]).unwrap(), u32::try_from(cells[1]).unwrap(), Vote::of(cells[2]).unwrap())
    });
    Votes::new(cast, &out)
}

fn floats(value: &Value) -> Vec<f64> {
    value.as_array().unwrap().iter().map(|value| value.as_f64().unwrap_or(0.0)).collect()
}

fn ids(value: &Value) -> Vec<u32> {
    value.as_array().unwrap().iter().map(id).collect()
}

fn id(value: &Value) -> u32 {
    u32::try_from(value.as_u64().unwrap()).unwrap()
}

fn column<const N: usize>(points: &[[f64; N]], axis: usize) -> Vec<f64> {
    points.iter().map(|point| point[axis]).collect()
}

/// 1 or -1: what turns the second list towards the first.
fn turn(own: &[f64], other: &[f64]) -> f64 {
    own.iter().zip(other).map(|(a, b)| a * b).sum::<f64>().signum()
}

/// The largest difference, the second list turned.
fn off(own: &[f64], other: &[f64], by: f64) -> f64 {
    assert_eq!(own.len(), other.len());
    own.iter().zip(other).map(|(a, b)| (a - b * by).abs()).fold(0.0, f64::max)
}

fn place(votes: &Votes, person: u32) -> usize {
    votes.people().binary_search(&person).unwrap()
}

#[test]
#[ignore = "slow: compares with reference data"]
fn the_maps_of_polis_are_drawn_again_as_the_references_say() {
    let Some(folder) = folder() else { return };
    for path in sorted(&folder.join("expected/clojure-blobs")) {
        // It lacks votes that the program had.
        if name(&path).starts_with("rd-50ptpt") {
            continue;
        }
        let (votes, blob) = (fixture(&path, true), json(&path.join("expected.json")));
        let map = Classic::new(&votes, None);
        let (pca, base) = (&blob["pca"], &blob["base-clusters"]);
        let tids = ids(&blob["tids"]);
        assert_eq!(tids, votes.statements().iter().map(|one| one.id).collect::<Vec<_>>());
        // Polis keeps agree as -1.
        let mut worst = off(&map.components.mean, &floats(&pca["center"]), -1.0);
        worst = worst.max(off(&map.extremity, &floats(&pca["comment-extremity"]), 1.0));
        for (axis, key) in ["x", "y"].into_iter().enumerate() {
            let (own, theirs) = (column(&map.components.axes, axis), floats(&pca["comps"][axis]));
            let by = turn(&own, &theirs);
            worst = worst.max(off(&own, &theirs, by));
            for (members, at) in base["members"].as_array().unwrap().iter().zip(floats(&base[key])) {
                if let [person] = ids(members)[..] {
                    worst = worst.max((map.positions[place(&votes, person)][axis] + by * at).abs());
                }
            }
        }
        eprintln!("{}: off by at most {worst:.1e}", name(&path));
        table::found("opinion", &name(&path), "map of Polis", worst < 1e-8);
        assert!(worst < 1e-8, "{}", name(&path));
    }
}

/// Votes of all groups but one, by statement.
fn together(groups: &[Vec<Tally>], but: usize) -> Vec<Tally> {
    let mut sums = vec![Tally::default(); groups[0].len()];
    for (_, tallies) in groups.iter().enumerate().filter(|(group, _)| *group != but) {
        for (sum, one) in sums.iter_mut().zip(tallies) {
            (sum.agree, sum.disagree, sum.seen) =
                (sum.agree + one.agree, sum.disagree + one.disagree, sum.seen + one.seen);
        }
    }
    sums
}

/// Counts, products, priorities and lists of a blob, its groups taken as given; says what differs.
fn lists(votes: &Votes, blob: &Value) -> Vec<String> {
    let members = |group: &Value| {
        let bases = group["members"].as_array().unwrap().iter();
        let at =
            |base: &Value| blob["base-clusters"]["id"].as_array().unwrap().iter().position(|id| id == base).unwrap();
        let mut members: Vec<u32> = bases
            .flat_map(|base| ids(&blob["base-clusters"]["members"][at(base)]))
            .map(|person| u32::try_from(place(votes, person)).unwrap())
            .collect();
        members.sort_unstable();
        members
    };
    let given = blob["group-clusters"].as_array().unwrap();
    let groups: Vec<Group> =
        given.iter().map(|group| Group { name: group["id"].to_string(), members: members(group) }).collect();
    let map = Classic::new(votes, Some(groups.clone()));
    let tallies = map.tallies(votes);
    let mut wrong = Vec::new();
    let near = |own: f64, theirs: f64| (own - theirs).abs() <= 1e-12 * theirs.abs().max(1.0);
    let meta: HashSet<u32> = ids(&blob["meta-tids"]).into_iter().collect();
    let all = |but: usize| together(&tallies, but);
    let extremity = floats(&blob["pca"]["comment-extremity"]);
    let everybody = all(usize::MAX);
    let priorities = blob["comment-priorities"].as_object().unwrap();
    // All 49: the mark of a fault in the program that wrote it.
    let faulty = priorities.values().all(|value| value.as_f64() == Some(49.0));
    for (at, statement) in votes.statements().iter().enumerate() {
        let key = statement.id.to_string();
        for (group, tallies) in groups.iter().zip(&tallies) {
            let theirs = &blob["group-votes"][&group.name]["votes"][&key];
            if [tallies[at].agree, tallies[at].disagree, tallies[at].seen] != ["A", "D", "S"].map(|of| id(&theirs[of]))
            {
                wrong.push(format!("votes of {} on {key}", group.name));
            }
        }
        if !near(informed_consensus(&tallies, at), blob["group-aware-consensus"][&key].as_f64().unwrap()) {
            wrong.push(format!("product of {key}"));
        }
        let own = if meta.contains(&statement.id) { 49.0 } else { priority(everybody[at], extremity[at]) };
        if !faulty && !near(own, priorities[&key].as_f64().unwrap()) {
            wrong.push(format!("priority of {key}: {own} and not {}", priorities[&key]));
        }
    }
    for (at, group) in groups.iter().enumerate() {
        let own = representative(votes.statements(), &tallies[at], &all(at));
        let own: Vec<(u32, &str)> =
            own.iter().map(|one| (votes.statements()[one.statement].id, one.direction.name())).collect();
        let theirs = blob["repness"][&group.name].as_array().unwrap();
        let theirs: Vec<(u32, &str)> =
            theirs.iter().map(|one| (id(&one["tid"]), one["repful-for"].as_str().unwrap())).collect();
        if own != theirs {
            wrong.push(format!("what stands for {}: {own:?} and not {theirs:?}", group.name));
        }
    }
    for direction in [Direction::Agree, Direction::Disagree] {
        let own = consensus(votes.statements(), &votes.tallies(), direction);
        let own: Vec<u32> = own.into_iter().map(|at| votes.statements()[at].id).collect();
        let theirs: Vec<u32> =
            blob["consensus"][direction.name()].as_array().unwrap().iter().map(|one| id(&one["tid"])).collect();
        if own != theirs {
            wrong.push(format!("consensus {}: {own:?} and not {theirs:?}", direction.name()));
        }
    }
    wrong
}

#[test]
#[ignore = "slow: compares with reference data"]
fn counts_and_lists_are_those_of_the_references() {
    let Some(folder) = folder() else { return };
    let mut wrong = Vec::new();
    for path in sorted(&folder.join("expected/clojure-blobs")) {
        let found = lists(&fixture(&path, true), &json(&path.join("expected.json")));
        table::found("opinion", &name(&path), "its counts and lists", found.is_empty());
        wrong.extend(found.into_iter().map(|what| format!("{}: {what}", name(&path))));
    }
    assert!(wrong.is_empty(), "{} differ:\n{}", wrong.len(), wrong.join("\n"));
}

/// Compares groups, components and positions with an independent reckoning from the same start.
fn cold(votes: &Votes, expected: &Value, what: &str) -> Vec<String> {
    let map = Classic::new(votes, None);
    let mut wrong = Vec::new();
    let met = votes.met();
    let people: Vec<u32> = met.iter().map(|at| votes.people()[usize::try_from(*at).unwrap()]).collect();
    if people != ids(&expected["pids"]) {
        wrong.push(format!("{what}: order of people"));
    }
    let bases: Vec<u64> = map.bases.iter().map(|bases| u64::try_from(bases.len()).unwrap()).collect();
    if Some(bases.clone())
        != expected["base_sizes"].as_array().map(|all| all.iter().filter_map(Value::as_u64).collect())
    {
        wrong.push(format!("{what}: clusters {bases:?} and not {}", expected["base_sizes"]));
    }
    let sizes: Vec<usize> = map.groups.iter().map(|group| group.members.len()).collect();
    if sizes != ids(&expected["sizes"]).iter().map(|size| usize::try_from(*size).unwrap()).collect::<Vec<_>>() {
        wrong.push(format!("{what}: groups {sizes:?} and not {}", expected["sizes"]));
    }
    if off(&map.silhouettes, &floats(&expected["silhouettes"]), 1.0) > 1e-8 {
        wrong.push(format!("{what}: silhouettes {:?} and not {}", map.silhouettes, expected["silhouettes"]));
    }
    for (axis, key) in ["x", "y"].into_iter().enumerate() {
        let (own, theirs) = (column(&map.components.axes, axis), floats(&expected["comps"][axis]));
        let by = turn(&own, &theirs);
        let own_positions: Vec<f64> = met.iter().map(|at| map.positions[usize::try_from(*at).unwrap()][axis]).collect();
        let worst = off(&own, &theirs, by).max(off(&own_positions, &floats(&expected[key]), by));
        if worst > 1e-7 {
            wrong.push(format!("{what}: axis {axis} is off by {worst:.1e}"));
        }
    }
    let mut group = BTreeMap::new();
    for (at, one) in map.groups.iter().enumerate() {
        group.extend(one.members.iter().map(|person| (*person, i64::try_from(at).unwrap())));
    }
    let theirs = expected["group"].as_array().unwrap();
    let moved = met
        .iter()
        .zip(theirs)
        .filter(|(at, theirs)| group.get(at).copied().unwrap_or(-1) != theirs.as_i64().unwrap_or(-1));
    let moved = moved.count();
    if moved > 0 {
        wrong.push(format!("{what}: {moved} people stand in another group"));
    }
    wrong
}

#[test]
#[ignore = "slow: compares with reference data"]
fn the_same_order_gives_the_groups_of_the_references() {
    let Some(folder) = folder() else { return };
    let mut wrong = Vec::new();
    let mut groups = |votes: &Votes, expected: &Path, name: &str| {
        let found = cold(votes, &json(expected), name);
        table::found("opinion", name, "groups", found.is_empty());
        wrong.extend(found);
    };
    for path in sorted(&folder.join("expected/clojure-blobs")) {
        groups(&fixture(&path, true), &path.join("classic_cold_start.json"), &name(&path));
    }
    for path in sorted(&folder.join("expected/classic-proto")) {
        let name = path.file_name().unwrap().to_str().unwrap().trim_end_matches(".json").to_owned();
        groups(&open(&folder, &name).votes(), &path, &name);
    }
    // Published by the makers of Polis: 50 and 17 clusters, and without moderation 81 and 19.
    let bases = |name: &str, moderated| {
        let map = Classic::new(&fixture(&folder.join("expected/clojure-blobs").join(name), moderated), None);
        let mut sizes: Vec<usize> = map.bases.iter().map(Vec::len).collect();
        sizes.sort_unstable();
        sizes
    };
    assert_eq!(bases("clj-vw", true), [17, 50]);
    assert_eq!(bases("clj-biodiversity", false), [19, 81]);
    assert!(wrong.is_empty(), "{} differ:\n{}", wrong.len(), wrong.join("\n"));
}

/// Groups as red-dwarf forms them: people, not clusters of them, gather around centres, which begin at the first `k` different positions from left to right.
fn gathered(points: &[Point], k: usize) -> Vec<u32> {
    let mut centres = points.to_vec();
    centres.sort_by(|a, b| a[0].total_cmp(&b[0]).then(a[1].total_cmp(&b[1])));
    centres.dedup();
    centres.truncate(k);
    loop {
        let far = |a: &Point, b: &Point| (a[0] - b[0]).powi(2) + (a[1] - b[1]).powi(2);
        let nearest =
            |point: &Point| (0..k).min_by(|a, b| far(&centres[*a], point).total_cmp(&far(&centres[*b], point)));
        let of: Vec<usize> = points.iter().map(|point| nearest(point).unwrap()).collect();
        let middle = |group: usize| {
            let own: Vec<&Point> =
                points.iter().zip(&of).filter(|(_, of)| **of == group).map(|(point, _)| point).collect();
            [0, 1].map(|axis| own.iter().map(|point| point[axis]).sum::<f64>() / real(own.len()))
        };
        let now: Vec<Point> = (0..k).map(middle).collect();
        if now == centres {
            return of.into_iter().map(small).collect();
        }
        centres = now;
    }
}

/// What red-dwarf says of a conversation, part by part, with how far ours is off and how far it may be.
fn dwarf(votes: &Votes, expected: &Value) -> Vec<(&'static str, f64, f64)> {
    let (people, statements) = (&expected["participants"], &expected["statements"]);
    assert_eq!(
        (votes.people(), votes.len()),
        (ids(&people["ids"]).as_slice(), usize::try_from(id(&expected["distinct_votes"])).unwrap())
    );
    let group = |of: &Value| of.as_u64().map(|group| usize::try_from(group).unwrap());
    let theirs: Vec<Option<usize>> = people["group"].as_array().unwrap().iter().map(group).collect();
    let inside: Vec<usize> = (0..theirs.len()).filter(|at| theirs[*at].is_some()).collect();
    let k = usize::try_from(id(&expected["k"])).unwrap();
    let members = |group| inside.iter().filter(|at| theirs[**at] == Some(group)).map(|at| small(*at)).collect();
    let groups = (0..k).map(|group| Group { name: group.to_string(), members: members(group) }).collect();
    let map = Classic::new(votes, Some(groups));

    // Above 500 people it draws its components at random, and is near only.
    let exact = votes.people().len() <= 500;
    let limit = |small: f64, large: f64| if exact { small } else { large };
    let mut axes = off(&map.components.mean, &floats(&expected["pca"]["center"]), 1.0);
    let mut positions: f64 = 0.0;
    for (axis, key) in ["x", "y"].into_iter().enumerate() {
        let (own, theirs) = (column(&map.components.axes, axis), floats(&expected["pca"]["comps"][axis]));
        let by = turn(&own, &theirs);
        axes = axes.max(off(&own, &theirs, by));
        positions = positions.max(off(&column(&map.positions, axis), &floats(&people[key]), by));
    }

    let tallies = map.tallies(votes);
    let everybody = together(&tallies, usize::MAX);
    let extremity = floats(&statements["extremity"]);
    let priority: Vec<f64> = everybody.iter().zip(&extremity).map(|(tally, far)| priority(*tally, *far)).collect();
    let informed: Vec<f64> = (0..extremity.len()).map(|at| informed_consensus(&tallies, at)).collect();
    let differ = |same: bool| f64::from(u8::from(!same));
    let counts = tallies.iter().enumerate().all(|(group, tallies)| {
        let theirs = &expected["group_stats"][group.to_string()];
        let column = |of: fn(&Tally) -> u32| tallies.iter().map(of).collect::<Vec<u32>>();
        column(|one| one.agree) == ids(&theirs["na"])
            && column(|one| one.disagree) == ids(&theirs["nd"])
            && column(|one| one.seen) == ids(&theirs["ns"])
    });
    let said = |at: usize| votes.statements()[at].id;
    let stands = tallies.iter().enumerate().all(|(group, own)| {
        let own = representative(votes.statements(), own, &together(&tallies, group));
        let theirs = expected["repness"][group.to_string()].as_array().unwrap();
        let theirs = theirs.iter().map(|one| (id(&one["tid"]), one["repful-for"].as_str().unwrap()));
        own.iter().map(|one| (said(one.statement), one.direction.name())).eq(theirs)
    });
    // Where two statements are answered equally often in the same way, its sorting decides which of them stands first.
    let all = votes.tallies();
    let agreed = [Direction::Agree, Direction::Disagree].into_iter().all(|direction| {
        let own = consensus(votes.statements(), &all, direction);
        let given = |at: usize| if direction == Direction::Agree { all[at].agree } else { all[at].disagree };
        let theirs = expected["consensus"][direction.name()].as_array().unwrap();
        own.len() == theirs.len()
            && own.iter().zip(theirs).all(|(at, one)| {
                said(*at) == id(&one["tid"])
                    || (given(*at), all[*at].seen) == (id(&one["n-success"]), id(&one["n-trials"]))
            })
    });
    let points: Vec<Point> = inside.iter().map(|at| map.positions[*at]).collect();
    let theirs: Vec<u32> = inside.iter().map(|at| small(theirs[*at].unwrap())).collect();
    vec![
        ("axes", axes, limit(1e-7, 2e-4)),
        ("positions", positions, limit(1e-5, 2e-3)),
        ("extremity", off(&map.extremity, &extremity, 1.0), limit(1e-5, 2e-3)),
        ("counts of groups", differ(counts), 0.5),
        ("products", off(&informed, &floats(&statements["gac_agree"]), 1.0), 1e-9),
        ("priority", off(&priority, &floats(&statements["priority"]), 1.0), 1e-6),
        ("what stands for groups", differ(stands), 0.5),
        ("consensus", differ(agreed), 0.5),
        ("groups", 1.0 - alike(&gathered(&points, k), &theirs), 0.01),
    ]
}

#[test]
#[ignore = "slow: compares with reference data"]
fn everything_else_is_as_red_dwarf_says_in_the_references() {
    let Some(folder) = folder() else { return };
    let mut wrong = Vec::new();
    for path in sorted(&folder.join("expected/red-dwarf-0.4.0")) {
        let name = path.file_name().unwrap().to_str().unwrap().trim_end_matches(".json").to_owned();
        let (votes, expected) = (open(&folder, &name).votes(), json(&path));
        for (what, off, limit) in dwarf(&votes, &expected) {
            eprintln!("{name}: {what} off by {off:.1e}");
            table::found("opinion", &name, "red-dwarf", off < limit);
            if off >= limit {
                wrong.push(format!("{name}: {what} off by {off:.1e}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
