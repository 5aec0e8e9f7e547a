//! Pools of volunteers with the fairest chances that other programs and exhaustive enumeration found for them. The data lie outside the project and are
//! never part of it; where they are absent, this says so.

#![expect(
    clippy::disallowed_methods,
    clippy::indexing_slicing,
    clippy::unwrap_used,
    reason = "what a test reads is there or the test fails; times are printed, never asserted"
)]

#[path = "panels/few.rs"]
mod few;
#[path = "../benches/invented/mod.rs"]
mod invented;
mod table;
#[path = "panels/tables.rs"]
mod tables;

use count::command::{Accept, Command, Draw, Ended, Panel, Verify};
use count::said::Lang;
use count::sortition::{
    Feature, Lottery, Person, Pool, Refused, Rule, alternates, lottery, number_of, remaining, stand_ins, verify,
};
use num_bigint::BigInt;
use num_rational::BigRational;
use num_traits::{ToPrimitive, Zero};
use proptest::prelude::*;
use serde_json::{Value, json};
use std::cell::Cell;
use std::path::{Path, PathBuf};

fn read(path: &Path) -> (Pool, i64) {
    let bytes = |name: &str| std::fs::read(path.join(name)).unwrap();
    let meta: Value = serde_json::from_slice(&bytes("meta.json")).unwrap();
    let homes = (!meta["households"].is_null()).then_some("household");
    let pool = Pool::read(&bytes("categories.csv"), &bytes("respondents.csv"), homes).unwrap();
    (pool, meta["k"].as_i64().unwrap())
}

/// Everything that a lottery promises, from the pool alone.
fn check(pool: &Pool, size: i64, lottery: &Lottery) {
    let whole = |n: usize| BigRational::from_integer(BigInt::from(n));
    let sum = lottery.chances.iter().fold(BigRational::zero(), |sum, one| sum + one);
    assert_eq!(sum, whole(usize::try_from(size).unwrap()), "chances add up to the seats");
    let mut tickets = vec![0_usize; pool.people.len()];
    for panel in &lottery.panels {
        assert_eq!(i64::try_from(panel.len()).unwrap(), size);
        let mut seats = vec![0; pool.features.len()];
        let mut homes: Vec<&str> = Vec::new();
        for (at, person) in panel.iter().map(|at| (*at, &pool.people[*at])) {
            tickets[at] += 1;
            person.features.iter().for_each(|feature| seats[*feature] += 1);
            if !person.home.is_empty() {
                homes.push(&person.home);
            }
        }
        assert!(panel.windows(2).all(|two| two[0] < two[1]), "nobody sits twice");
        for (seats, feature) in seats.iter().zip(&pool.features) {
            assert!((feature.min..=feature.max).contains(seats), "{} has {seats} seats", feature.name);
        }
        let all = homes.len();
        homes.sort_unstable();
        homes.dedup();
        assert_eq!(homes.len(), all, "one of a home");
    }
    for (tickets, chance) in tickets.into_iter().zip(&lottery.chances) {
        let wanted = chance * whole(lottery.panels.len());
        assert!(
            wanted.floor() <= whole(tickets) && whole(tickets) <= wanted.ceil(),
            "{tickets} tickets, wanted {wanted}"
        );
    }
}

#[test]
#[ignore = "slow: compares with reference data"]
fn chances_are_those_of_the_references() {
    let Some(folder) = table::folder("panel") else { return };
    // The larger pools take seconds each.
    let all = table::all();
    let quick = ["adv", "example", "sf_fixture", "opendlp", "village"];
    let mut paths: Vec<PathBuf> = std::fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.extend(std::fs::read_dir(folder.join("adv")).unwrap().map(|entry| entry.unwrap().path()));
    paths.retain(|path| path.join("meta.json").exists());
    paths.sort();
    let mut wrong = Vec::new();
    for path in paths {
        let name = path.file_name().unwrap().to_str().unwrap();
        if !all && !quick.iter().any(|quick| name.starts_with(quick)) {
            continue;
        }
        let (pool, size) = read(&path);
        let began = std::time::Instant::now();
        let found = lottery(&pool, size, Rule::Leximin, 1000);
        let took = began.elapsed();
        let Ok(found) = found else {
            wrong.push(format!("{name}: {found:?} after {took:.1?}"));
            continue;
        };
        check(&pool, size, &found);
        let expected = if name.starts_with("adv") { folder.join("expected/adv") } else { folder.join("expected") };
        let expected = std::fs::read(expected.join(format!("{name}.json"))).unwrap();
        let expected: Value = serde_json::from_slice(&expected).unwrap();
        let mut chances: Vec<f64> = found.chances.iter().map(|chance| chance.to_f64().unwrap()).collect();
        chances.sort_by(f64::total_cmp);
        let theirs = expected["leximin_sorted"].as_array().unwrap();
        assert_eq!(theirs.len(), chances.len(), "{name}");
        let far = theirs.iter().zip(&chances).map(|(a, b)| (a.as_f64().unwrap() - b).abs()).fold(0.0, f64::max);
        table::found("panels", if name.starts_with("adv") { "adv" } else { name }, "chances", far <= 2e-6);
        if far > 2e-6 {
            wrong.push(format!("{name} is off by {far}"));
        }
        eprintln!("{name}: n {} cuts {} off {far:.1e} {took:.2?}", chances.len(), found.certificate.cuts.len());
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Everything that a text of JSON says, with one thing said otherwise: a number one higher or lower, a fraction or an id changed.
fn forged(value: &Value, at: &mut usize, by: i64) -> Value {
    match value {
        Value::Array(all) => all.iter().map(|one| forged(one, at, by)).collect(),
        Value::Object(all) => {
            Value::Object(all.iter().map(|(name, one)| (name.clone(), forged(one, at, by))).collect())
        }
        Value::Number(_) | Value::String(_) => {
            let here = *at == 0;
            *at = at.wrapping_sub(1);
            match value {
                Value::Number(n) if here => json!(n.as_i64().unwrap() + by),
                Value::String(text) if here => json!(format!("{text}{}", by.abs())),
                _ => value.clone(),
            }
        }
        other => other.clone(),
    }
}

/// How many numbers and texts there are.
fn said(value: &Value) -> usize {
    match value {
        Value::Array(all) => all.iter().map(said).sum(),
        Value::Object(all) => all.values().map(said).sum(),
        Value::Number(_) | Value::String(_) => 1,
        _ => 0,
    }
}

/// An invented pool in which quotas promise some people a seat, and no panel has one for them: every third member of a panel of ten left.
fn promising() -> (Pool, i64) {
    few::third_left(&invented::invented(80, 10).unwrap(), 10, 1)
}

#[test]
fn who_fits_in_no_panel_has_no_chance_and_everybody_else_has_one() {
    let (pool, size) = promising();
    let found = lottery(&pool, size, Rule::Leximin, 1000).unwrap();
    check(&pool, size, &found);
    let people = pool.people.len();
    let mut able = vec![false; people];
    for panel in (0..people).flat_map(|a| (a..people).flat_map(move |b| (b..people).map(move |c| [a, b, c]))) {
        if panel[0] < panel[1] && panel[1] < panel[2] && together(&pool, &panel) {
            panel.iter().for_each(|at| able[*at] = true);
        }
    }
    let drawn: Vec<bool> = found.chances.iter().map(|chance| !chance.is_zero()).collect();
    assert_eq!(drawn, able);
    assert!(able.contains(&false));
    assert_eq!(verify(&published(&pool, size, &found).to_string(), &pool).as_deref(), Ok("0"));
    for rule in [Rule::Nash, Rule::Goldilocks] {
        assert_eq!(lottery(&pool, size, rule, 1000).unwrap_err(), Refused::Few);
    }
    // Nobody can say so of somebody who has a seat.
    let mut other = published(&pool, size, &found);
    let weights = &mut other["certificate"]["cuts"][0]["people"];
    let some = able.iter().position(|able| *able).unwrap();
    weights.as_array_mut().unwrap().push(json!({ "id": pool.people[some].id, "value": 1 }));
    assert!(verify(&other.to_string(), &pool).is_err());
}

#[test]
fn older_results_are_recounted_and_their_rounded_chances_are_named() {
    let (pool, size) = promising();
    let quota = |one: &Feature| format!("{},{},{},{}\n", pool.categories[one.category], one.name, one.min, one.max);
    let categories = format!("category,feature,min,max\n{}", pool.features.iter().map(quota).collect::<String>());
    let features =
        |one: &Person| one.features.iter().map(|at| pool.features[*at].name.as_str()).collect::<Vec<_>>().join(",");
    let people: String = pool.people.iter().map(|one| format!("{},{}\n", one.id, features(one))).collect();
    let people = format!("id,{}\n{people}", pool.categories.join(","));
    let files = [("c.csv", categories.as_str()), ("r.csv", &people), ("./c.csv", &categories), ("./r.csv", &people)];
    let made =
        |rounded| run(&Command::Panel(Panel { households: None, rounded, earlier: true, ..panel(size) }), &files).out;
    let codes = |result: &str| {
        let files = [&files[..], &[("r.json", result)]].concat();
        ["verify r.json c.csv r.csv", "recount r.json --inputs ."]
            .map(|words| run(&Command::typed(words.split(' ')).unwrap(), &files).code)
    };
    let rounded = made(true);
    assert_eq!(codes(&made(false)), [0, 0]);
    let first = rounded.replace("\"exact\":false,", "");
    assert_eq!(codes(&first), [1, 0]);
    let verdict = tables::typed("verify r.json c.csv r.csv", &[files[0], files[1], ("r.json", &first)]).out;
    assert!(verdict.contains("outside its quota") && verdict.contains("a draw stands"), "{verdict}");
    // The digest holds the old search to the bytes that it published.
    let digest = "5c736c6375ebc8214556d59be27e99e4436bfc23664b525415f85e4090fde6fe";
    assert_eq!(count::budget::certificate::digest(&first), digest);
    assert_eq!(codes(&rounded.replace("\"exact\":false", "\"exact\":true")), [1, 1]);
}

#[test]
#[ignore = "slow: counts many cases"]
fn every_forged_certificate_is_rejected() {
    let invented = |people, size: u8| (invented::invented(people, size.into()).unwrap(), i64::from(size));
    forge(vec![("promising", promising()), ("40 people", invented(40, 8)), ("60 people", invented(60, 12))]);
}

#[test]
#[ignore = "slow: compares with reference data"]
fn forged_certificates_for_the_pools_of_the_references_are_rejected() {
    let Some(folder) = table::folder("panel") else { return };
    let known = ["sf_fixture_22", "adv/adv_tiny_755", "adv/adv_tiny_1072", "adv/adv_tiny_641", "adv/adv_tiny_1122"];
    forge(known.map(|name| (name, read(&folder.join(name)))).into());
}

/// Changes each published lottery in one place after another and expects the verifier to notice.
fn forge(pools: Vec<(&str, (Pool, i64))>) {
    let (mut forgeries, mut still) = (0, 0);
    for (name, (pool, size)) in pools {
        let found = lottery(&pool, size, Rule::Leximin, 100).unwrap();
        let result = published(&pool, size, &found);
        assert_eq!(verify(&result.to_string(), &pool).as_deref(), Ok(result["minimum"].as_str().unwrap()), "{name}");
        let all = said(&result["certificate"]);
        for (at, by) in (0..all).flat_map(|at| [(at, 1), (at, -1), (at, 7)]) {
            let mut other = result.clone();
            let mut place = at;
            other["certificate"] = forged(&result["certificate"], &mut place, by);
            forgeries += 1;
            // Another number can be another proof of the same bound; then it is none the worse. It never proves another bound.
            still += usize::from(verify(&other.to_string(), &pool).is_ok());
            other["minimum"] = json!("99/100");
            assert!(verify(&other.to_string(), &pool).is_err());
        }
        let rest = ["probabilities", "panels", "size", "minimum"];
        for (part, by) in rest.iter().flat_map(|part| [(part, 1), (part, 5)]) {
            for at in (0..said(&result[part])).step_by(7) {
                let mut other = result.clone();
                let mut place = at;
                other[part] = forged(&result[part], &mut place, by);
                forgeries += 1;
                assert!(verify(&other.to_string(), &pool).is_err(), "{name}: {part} {at}");
            }
        }
    }
    eprintln!("{forgeries} forgeries, of which {still} are proofs as well");
    assert!(forgeries > 1000 && still * 4 < forgeries, "{forgeries} {still}");
}

#[test]
#[ignore = "slow: compares with reference data"]
fn other_ideas_of_fairness_reach_the_values_of_the_references() {
    let Some(folder) = table::folder("panel") else { return };
    // The sum of the logarithms, each chance as a multiple of the mean.
    for (name, expected) in [("opendlp_monitoring_28", -0.494_724_7), ("sf_fixture_22", -4.953_008_7)] {
        let (pool, size) = read(&folder.join(name));
        let found = lottery(&pool, size, Rule::Nash, 1000).unwrap();
        check(&pool, size, &found);
        let mean = size.to_f64().unwrap() / pool.people.len().to_f64().unwrap();
        let sum: f64 = found.chances.iter().map(|chance| (chance.to_f64().unwrap() / mean).ln()).sum();
        eprintln!("{name}: nash {sum}");
        assert!((sum - expected).abs() < 1e-5, "{name}: {sum}");
    }
    let (pool, size) = read(&folder.join("syn_mass_24"));
    let found = lottery(&pool, size, Rule::Goldilocks, 1000).unwrap();
    check(&pool, size, &found);
    let chances = || found.chances.iter().map(|chance| (chance.to_f64().unwrap() * 1000.0).round());
    let ends = (chances().fold(1000.0, f64::min), chances().fold(0.0, f64::max));
    assert_eq!(ends, (212.0, 584.0));
}

/// Whether these people can sit together: all quotas are met, and no two are of one home.
fn together(pool: &Pool, panel: &[usize]) -> bool {
    let people = || panel.iter().map(|at| &pool.people[*at]);
    let seats = |feature: usize| i64::try_from(people().filter(|one| one.features.contains(&feature)).count()).unwrap();
    let mut homes: Vec<&str> = people().map(|one| one.home.as_str()).filter(|home| !home.is_empty()).collect();
    homes.sort_unstable();
    homes.windows(2).all(|two| two[0] != two[1])
        && pool.features.iter().enumerate().all(|(at, one)| (one.min..=one.max).contains(&seats(at)))
}

/// Every panel that there can be, found by looking at all choices of so many people.
fn possible(pool: &Pool, size: i64) -> Vec<Vec<usize>> {
    let chosen = |mask: u32| (0..pool.people.len()).filter(|at| mask >> at & 1 == 1).collect();
    let all = (0_u32..1 << pool.people.len()).filter(|mask| i64::from(mask.count_ones()) == size).map(chosen);
    all.filter(|panel: &Vec<usize>| together(pool, panel)).collect()
}

/// By how much the sum of logarithms of chances could be larger at most, for each person who can have one. No other lottery adds more than its mean of
/// `sum of 1/chance over a panel`, less the number of people, because a logarithm lies below each of its tangents.
fn short_of_nash(panels: &[Vec<usize>], chances: &[f64]) -> f64 {
    let some = chances.iter().filter(|chance| **chance > 0.0).count().to_f64().unwrap();
    panels.iter().map(|panel| panel.iter().map(|at| 1.0 / chances[*at]).sum::<f64>()).fold(0.0, f64::max) / some - 1.0
}

#[test]
#[ignore = "slow: compares with reference data"]
fn other_ideas_of_fairness_are_reached_where_the_references_hide_what_is_possible() {
    let Some(folder) = table::folder("panel") else { return };
    let mut paths: Vec<PathBuf> =
        std::fs::read_dir(folder.join("adv")).unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    let (mut tried, hidden) = (0, Cell::new(0));
    for path in paths {
        let (pool, size) = read(&path);
        let panels = possible(&pool, size);
        let chances = |rule| -> Vec<f64> {
            let found = lottery(&pool, size, rule, 1000).unwrap();
            hidden.set(hidden.get() + found.certificate.cuts.len());
            check(&pool, size, &found);
            found.chances.iter().map(|chance| chance.to_f64().unwrap()).collect()
        };
        let off = short_of_nash(&panels, &chances(Rule::Nash));
        assert!(off < 1e-5, "{}: {off}", path.display());
        // The largest chance and the smallest, each beside the mean, against every mixture of the panels in steps of a hundredth.
        let [a, b, c] = panels.as_slice() else { continue };
        let mean = size.to_f64().unwrap() / pool.people.len().to_f64().unwrap();
        let worth = |chances: &[f64]| {
            let ends = chances
                .iter()
                .filter(|chance| **chance > 0.0)
                .fold((1.0, 0.0), |(low, high), one| (one.min(low), one.max(high)));
            ends.1 / mean + mean / ends.0
        };
        let own = worth(&chances(Rule::Goldilocks));
        for (first, second) in (1_u8..99).flat_map(|first| (1..100 - first).map(move |second| (first, second))) {
            let parts = [(a, first), (b, second), (c, 100 - first - second)];
            let mut mixed = vec![0.0; pool.people.len()];
            parts.iter().for_each(|(panel, part)| panel.iter().for_each(|at| mixed[*at] += f64::from(*part) / 100.0));
            assert!(own < worth(&mixed) + 1e-5, "{}: {own} and {mixed:?}", path.display());
        }
        tried += 1;
    }
    assert!(tried > 3 && hidden.get() > 50, "{tried} {hidden:?}");
}

#[test]
fn the_same_text_gives_the_same_number_in_other_programs() {
    assert_eq!(number_of("00", "福彩3D 2026001 = 123", 1000), 781);
    assert_eq!(number_of("ab", "dice 3 5 1 6 2 2", 1000), 510);
    assert_eq!(number_of("ab", "dice 3 5 1 6 2 2", 7), 6);
}

/// Two women and four men of three hamlets; the men of the first hamlet share a home.
const CATEGORIES: &str =
    "category,feature,min,max\ngender,f,1,1\ngender,m,1,1\nhamlet,a,0,1\nhamlet,b,0,1\nhamlet,c,0,2\n";
const PEOPLE: &str = "id,gender,hamlet,home,phone\n1,f,a,,x\n2,f,b,,x\n3,m,a,h,x\n4,m,a,h,x\n5,m,b,,x\n6,m,c,,x\n";

/// Runs a command on files that are only here.
fn run(command: &Command, files: &[(&str, &str)]) -> Ended {
    let read = |path: &str| {
        let found = files.iter().find(|(name, _)| *name == path);
        found.map(|(_, text)| text.as_bytes().to_vec()).ok_or_else(|| "not there".to_owned())
    };
    command.run(Lang::En, &read)
}

fn panel(size: i64) -> Panel {
    Panel {
        categories: "c.csv".to_owned(),
        respondents: "r.csv".to_owned(),
        size,
        households: Some("home".to_owned()),
        kept: Vec::new(),
        without: Vec::new(),
        rule: "leximin".to_owned(),
        panels: 1000,
        picture: None,
        accept: Accept::default(),
        rounded: false,
        earlier: false,
        json: true,
    }
}

#[test]
fn a_lottery_is_made_drawn_and_checked_by_the_commands() {
    let files = [("c.csv", CATEGORIES), ("r.csv", PEOPLE)];
    let made = run(&Command::Panel(panel(2)), &files);
    assert_eq!((made.code, made.err.as_str()), (0, ""));
    let book: Value = serde_json::from_str(&made.out).unwrap();
    assert_eq!(book["schema"], "wugong.panel/1");
    assert_eq!(book["minimum"], "1/4");
    assert_eq!(book["panels"].as_array().unwrap().len(), 1000);
    assert_eq!(book["input"]["ignored"], json!(["phone"]));
    let draw = |number, source| {
        let (book, none) = ("b.json".to_owned(), Vec::new());
        Command::Draw(Draw {
            book,
            number,
            source,
            gone: none,
            reserve: 0,
            selected: None,
            remaining: None,
            categories: None,
            respondents: None,
            json: true,
        })
    };
    let files = [("c.csv", CATEGORIES), ("r.csv", PEOPLE), ("b.json", made.out.as_str())];
    let drawn: Value = serde_json::from_str(&run(&draw(Some(417), None), &files).out).unwrap();
    let digest = count::budget::certificate::digest(&made.out);
    let said = json!({ "schema": "wugong.draw/1", "book": digest, "number": 417, "source": null, "panel": book["panels"][417] });
    assert_eq!(drawn, said, "docs/formats/draw.md describes it");
    assert_eq!(run(&draw(Some(1000), None), &files).code, 2);
    assert_eq!(run(&draw(None, Some("dice 1 2 3".to_owned())), &files).code, 0);
    let (certificate, input) = ("b.json".to_owned(), "c.csv".to_owned());
    let check = Command::Verify(Verify { certificate, input, respondents: Some("r.csv".to_owned()), json: false });
    let checked = run(&check, &files);
    assert_eq!(checked.code, 0, "{}", checked.out);
    let other = made.out.replace("\"minimum\":\"1/4\"", "\"minimum\":\"1/3\"");
    assert_eq!(run(&check, &[files[0], files[1], ("b.json", &other)]).code, 1);
    let words = run(&Command::Panel(Panel { json: false, ..panel(2) }), &files);
    assert!(words.out.contains("1/4 (25.0%)"), "{}", words.out);
}

#[test]
fn a_seat_that_became_free_is_drawn_again_within_the_quotas() {
    let files = [("c.csv", CATEGORIES), ("r.csv", PEOPLE)];
    let again = Panel { kept: vec!["1".to_owned()], without: vec!["5".to_owned()], ..panel(2) };
    let made = run(&Command::Panel(again), &files);
    let book: Value = serde_json::from_str(&made.out).unwrap();
    // Hamlet a has its seat, and 5 is ill: only the man of hamlet c is left.
    assert_eq!(book["probabilities"]["6"], "1", "{}", made.err);
    let full = run(&Command::Panel(Panel { kept: vec!["1".to_owned()], ..panel(1) }), &files);
    assert_eq!((full.code, full.err.contains("none is free")), (2, true), "{}", full.err);
    let pool = Pool::read(CATEGORIES.as_bytes(), PEOPLE.as_bytes(), Some("home")).unwrap();
    let none =
        |kept: &[&str]| remaining(&pool, &kept.iter().map(ToString::to_string).collect::<Vec<_>>(), &[]).is_none();
    assert!(none(&["1", "2"]), "two women are one too many");
    assert!(none(&["7"]), "nobody is called that");
}

#[test]
fn a_chance_is_explained_by_the_seats_that_press() {
    let categories = "category,feature,min,max\nplace,a,4,5\nplace,b,2,3\n";
    let people: String = (1..=20).map(|id| format!("{id},{}\n", if id <= 17 { "a" } else { "b" })).collect();
    let people = format!("id,place\n{people}");
    let made =
        run(&Command::Panel(Panel { households: None, ..panel(7) }), &[("c.csv", categories), ("r.csv", &people)]);
    let book: Value = serde_json::from_str(&made.out).unwrap();
    // The three of b have two seats and not three, or those of a would have less still. This holds for both chances.
    let because = json!([{ "category": "place", "feature": "b", "end": "fewest", "seats": 2, "people": 3 }]);
    let one = |chance: &str, people: u32| json!({ "chance": chance, "people": people, "because": because });
    assert_eq!(book["explanations"], json!([one("5/17", 17), one("2/3", 3)]));
}

#[test]
fn who_drops_out_is_followed_by_the_next_lists() {
    let pool = Pool::read(CATEGORIES.as_bytes(), PEOPLE.as_bytes(), Some("home")).unwrap();
    let at = |id: &str| pool.people.iter().position(|person| person.id == id).unwrap();
    let panels = [["2", "6"], ["1", "4"], ["5", "6"]].map(|ids| ids.map(at).to_vec());
    let comes = |number, gone: &[&str]| {
        let gone: Vec<usize> = gone.iter().map(|id| at(id)).collect();
        let next = stand_ins(&pool, &panels, number, &gone)?;
        Some(next.into_iter().map(|at| at.map_or("", |at| pool.people[at].id.as_str())).collect::<Vec<_>>())
    };
    // For the woman of b the woman of a, who stands on the next list; then the list after it, and nobody comes twice.
    assert_eq!(comes(0, &["2"]), Some(vec!["1"]));
    assert_eq!(comes(0, &["2", "1"]).unwrap()[0], "1");
    assert!(!comes(0, &["2", "1"]).unwrap().contains(&"2"));
    assert_eq!(comes(0, &["4"]), None, "4 has no seat");
    assert_eq!(comes(3, &[]), None, "there is no such list");
    // The same by the command, which repeats the tables of the book.
    let files = [("c.csv", CATEGORIES), ("r.csv", PEOPLE)];
    let made = run(&Command::Panel(panel(2)), &files).out;
    let book: Value = serde_json::from_str(&made).unwrap();
    let gone = book["panels"][7][0].as_str().unwrap();
    let typed = |more: &[&str]| {
        let words = ["draw", "b.json", "--number=7", "--categories=c.csv", "--respondents=r.csv", "--json"];
        run(
            &Command::typed(words.into_iter().chain(more.iter().copied())).unwrap(),
            &[files[0], files[1], ("b.json", &made)],
        )
    };
    let drawn = typed(&["--gone", gone, "--reserve=2"]);
    let drawn: Value = serde_json::from_str(&drawn.out).unwrap();
    assert_eq!(drawn["panel"], book["panels"][7]);
    let (came, now) = (&drawn["instead"][0], drawn["now"].as_array().unwrap());
    assert_eq!(came["gone"], gone);
    assert!(now.len() == 2 && now.contains(&came["comes"]) && !now.contains(&came["gone"]), "{drawn}");
    let reserve = drawn["reserve"].as_array().unwrap();
    assert!(reserve.len() == 2 && reserve.iter().all(|one| !now.contains(one) && *one != *gone), "{drawn}");
    assert_eq!(typed(&["--gone=nobody"]).code, 2);
}

#[test]
fn a_reserve_has_somebody_for_every_seat() {
    let pool = Pool::read(CATEGORIES.as_bytes(), PEOPLE.as_bytes(), Some("home")).unwrap();
    let reserve = |panel: &[usize], many| -> Vec<&str> {
        alternates(&pool, panel, &[], many).into_iter().map(|at| pool.people[at].id.as_str()).collect()
    };
    // For the woman of b the one of a, for the man of c one of a. The man of b could not sit beside her.
    assert_eq!(reserve(&[1, 5], 2), ["1", "3"]);
    assert_eq!(reserve(&[1, 5], 9), ["1", "3", "4", "5"]);
    // 4 sits in the panel. 3 lives with him and could follow him, but never sit beside him: that is worth least.
    assert_eq!(reserve(&[1, 3], 9), ["6", "1", "5", "3"]);
}

#[test]
fn a_recount_makes_the_same_lottery_and_names_every_difference() {
    let typed = |words: &str, book: &str| {
        let command = Command::typed(words.split(' ')).unwrap();
        run(&command, &[("in/c.csv", CATEGORIES), ("in/r.csv", PEOPLE), ("b.json", book)])
    };
    let ask = "panel --categories in/c.csv --respondents in/r.csv --households home --json --panels 12";
    let recount = |book: &str| typed("recount b.json --inputs in", book);
    for (more, code) in
        [("--size 2", 0), ("--size 2 --kept 1 --without 5", 0), ("--size 2 --rule nash", 0), ("--size 3", 3)]
    {
        let made = typed(&format!("{ask} {more}"), "");
        assert_eq!((made.code, recount(&made.out).code), (code, 0), "{more}: {}", recount(&made.out).out);
    }
    let made = typed(&format!("{ask} --size 2"), "").out;
    let other = recount(&made.replace("\"6\":\"1/4\"", "\"6\":\"1/3\""));
    assert_eq!(
        (other.out.as_str(), other.code),
        ("probabilities.6: published \"1/3\", recounted \"1/4\"\n1 difference.\n", 1)
    );
    assert_eq!(recount(&made.replace("r.csv", "gone.csv")).code, 2);
}

#[test]
fn chances_are_drawn_as_a_picture() {
    let files = [("c.csv", CATEGORIES), ("r.csv", &PEOPLE.replace("6,m,c", "6,m,a"))];
    let ended = run(&Command::Panel(Panel { picture: Some("p.svg".to_owned()), ..panel(2) }), &files);
    let [(path, svg)] = ended.files.as_slice() else { panic!("{ended:?}") };
    assert!(path == "p.svg" && svg.starts_with("<svg ") && svg.ends_with("</svg>\n"));
    // A row for everybody and one for each feature; whoever has the smallest chance is hatched.
    assert_eq!(svg.matches(" people, ").count(), 6, "{svg}");
    assert!(
        svg.contains("6 people, 2 seats") && svg.contains("hamlet b") && svg.contains("fill=\"url(#hatched)\""),
        "{svg}"
    );
}

#[test]
fn quotas_that_cannot_be_met_come_back_with_the_smallest_change() {
    let files = [("c.csv", CATEGORIES), ("r.csv", PEOPLE)];
    let ended = run(&Command::Panel(panel(3)), &files);
    assert_eq!(ended.code, 3);
    let said: Value = serde_json::from_str(&ended.out).unwrap();
    assert_eq!(said["infeasible"], true);
    let change = said["relaxation"].as_array().unwrap();
    assert_eq!((change.len(), &change[0]["max"]), (1, &json!(2)), "{said}");
    // Six people in five homes.
    let said: Value = serde_json::from_str(&run(&Command::Panel(panel(6)), &files).out).unwrap();
    assert_eq!(said["relaxation"], Value::Null);
}

#[test]
fn a_table_with_a_fault_names_its_place() {
    let err =
        |categories: &str, people: &str| run(&Command::Panel(panel(2)), &[("c.csv", categories), ("r.csv", people)]);
    let odd = err(CATEGORIES, &PEOPLE.replace("5,m,b", "5,m,d"));
    assert_eq!(
        (odd.code, odd.err.as_str()),
        (2, "r.csv:6:3: `hamlet` has no feature `d`. Write one of `a`, `b`, `c`, or add it to the quotas\n")
    );
    let odd = err(&CATEGORIES.replace("f,1,1", "f,1,some"), PEOPLE);
    assert_eq!(odd.err, "c.csv:2:4: `some` is no number of seats. Write a whole number, such as 0 or 12\n");
}

/// People with features by number, quotas, and a home for some.
#[derive(Clone, Debug)]
struct Small {
    people: Vec<(Vec<usize>, usize)>,
    quotas: Vec<Vec<(i64, i64)>>,
    size: usize,
}

impl Small {
    fn pool(&self) -> Pool {
        self.listed(&[])
    }

    /// The same people, listed in the order of these numbers.
    fn listed(&self, order: &[u32]) -> Pool {
        let mut categories = "category,feature,min,max\n".to_owned();
        for (at, quotas) in self.quotas.iter().enumerate() {
            for (feature, (min, max)) in quotas.iter().enumerate() {
                categories.push_str(&format!("c{at},f{feature},{min},{max}\n"));
            }
        }
        let heads: Vec<String> = (0..self.quotas.len()).map(|at| format!("c{at}")).collect();
        let mut people = format!("id,{},home\n", heads.join(","));
        let mut rows: Vec<_> = self.people.iter().enumerate().collect();
        rows.sort_by_key(|(at, _)| order.get(*at));
        for (at, (features, home)) in rows {
            let cells: Vec<String> = features.iter().map(|feature| format!("f{feature}")).collect();
            let home = if *home < 3 { format!("h{home}") } else { String::new() };
            people.push_str(&format!("p{at},{},{home}\n", cells.join(",")));
        }
        Pool::read(categories.as_bytes(), people.as_bytes(), Some("home")).unwrap()
    }

    /// Seats of each feature for every choice of so many people from different homes.
    fn choices(&self) -> Vec<Vec<Vec<i64>>> {
        let mut all = Vec::new();
        for mask in 0_u32..1 << self.people.len() {
            let chosen: Vec<&(Vec<usize>, usize)> =
                self.people.iter().enumerate().filter(|(at, _)| (mask >> at) & 1 == 1).map(|(_, one)| one).collect();
            let mut homes: Vec<usize> = chosen.iter().map(|one| one.1).filter(|home| *home < 3).collect();
            homes.sort_unstable();
            if chosen.len() != self.size || homes.windows(2).any(|two| two[0] == two[1]) {
                continue;
            }
            let mut seats: Vec<Vec<i64>> = self.quotas.iter().map(|quotas| vec![0; quotas.len()]).collect();
            chosen.iter().for_each(|one| one.0.iter().enumerate().for_each(|(at, feature)| seats[at][*feature] += 1));
            all.push(seats);
        }
        all
    }

    /// What a change of quotas to these seats costs, times 60.
    fn cost(&self, seats: &[Vec<i64>]) -> i64 {
        let all = self.quotas.iter().flatten().zip(seats.iter().flatten());
        all.map(|((min, max), seats)| {
            let less = (min - seats).max(0);
            less * 60 + if less > 0 { less * 120 / min } else { 0 } + (seats - max).max(0) * 60
        })
        .sum()
    }
}

fn small() -> impl Strategy<Value = Small> {
    (1_usize..=3, 2_usize..=3, 3_usize..=9, 1_usize..=4).prop_flat_map(|(categories, features, people, size)| {
        let person = (prop::collection::vec(0..features, categories), 0_usize..9);
        let most = i64::try_from(size).unwrap();
        let quota = (0..=most, 0..=most).prop_map(|(a, b)| (a.min(b), a.max(b)));
        let quotas = prop::collection::vec(prop::collection::vec(quota, features), categories);
        (prop::collection::vec(person, people), quotas).prop_map(move |(people, quotas)| Small { people, quotas, size })
    })
}

fn published(pool: &Pool, size: i64, found: &Lottery) -> Value {
    let id = |at: &usize| pool.people[*at].id.clone();
    let chances =
        pool.people.iter().zip(&found.chances).map(|(one, chance)| (one.id.clone(), json!(chance.to_string())));
    json!({
        "size": size, "rule": "leximin", "minimum": found.chances.iter().min().unwrap().to_string(),
        "probabilities": chances.collect::<serde_json::Map<_, _>>(),
        "panels": found.panels.iter().map(|panel| panel.iter().map(id).collect()).collect::<Vec<Vec<_>>>(),
        "certificate": found.certificate, "exact": true,
    })
}

/// The same pool, and so many more kinds of people without a seat that all panels are listed.
fn crowded(mut pool: Pool, size: i64) -> Pool {
    let category = pool.categories.len();
    pool.categories.push("z".to_owned());
    let first = pool.features.len();
    let feature = |at: usize| (format!("{at:02}"), if at == 50 { size } else { 0 });
    let features = (0..=50).map(feature).map(|(name, seats)| Feature { category, name, min: seats, max: seats });
    pool.features.extend(features);
    pool.people.iter_mut().for_each(|person| person.features.push(first + 50));
    let features = pool.people[0].features.clone();
    for at in 0..50 {
        let mut features = features.clone();
        features[category] = first + at;
        pool.people.push(Person { id: format!("q{at:02}"), features, home: String::new() });
    }
    pool
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(if std::env::var("COUNT_ALL").is_ok() { 20_000 } else { 600 }))]

    #[test]
    #[ignore = "slow: counts many cases"]
    fn listing_all_panels_finds_the_chances_that_fractions_prove(small in small()) {
        let (pool, size) = (small.pool(), i64::try_from(small.size).unwrap());
        let many = crowded(pool.clone(), size);
        match (lottery(&pool, size, Rule::Leximin, 1000), lottery(&many, size, Rule::Leximin, 1000)) {
            (Ok(exact), Ok(found)) => {
                check(&many, size, &found);
                let checked = verify(&published(&many, size, &found).to_string(), &many);
                prop_assert!(checked.is_ok(), "{:?}", checked);
                for (exact, found) in exact.chances.iter().zip(&found.chances) {
                    let off = (exact - found).to_f64().unwrap().abs();
                    // Where tickets cannot be shared out exactly, chances are those of the tickets.
                    prop_assert!(off < 2.1e-3, "{} {}", exact, found);
                }
            }
            (exact, found) => prop_assert!(matches!(exact, Err(Refused::Infeasible(_))) && matches!(found, Err(Refused::Infeasible(_)))),
        }
    }

    #[test]
    fn small_pools_come_out_as_if_every_panel_had_been_looked_at(small in small()) {
        let pool = small.pool();
        let size = i64::try_from(small.size).unwrap();
        let choices = small.choices();
        let least = choices.iter().map(|seats| small.cost(seats)).min();
        match lottery(&pool, size, Rule::Leximin, 60) {
            Ok(found) => {
                prop_assert_eq!(least, Some(0));
                check(&pool, size, &found);
                let text = published(&pool, size, &found).to_string();
                let checked = verify(&text, &pool);
                prop_assert!(checked.is_ok(), "{:?} {}", checked, text);
            }
            Err(Refused::Infeasible(None)) => prop_assert_eq!(least, None),
            Err(Refused::Infeasible(Some(change))) => {
                prop_assert!(least.is_some_and(|least| least > 0));
                let cost: i64 = pool.features.iter().zip(&change).map(|(old, (min, max))| {
                    (max - old.max) * 60 + if *min < old.min { (old.min - min) * (60 + 120 / old.min) } else { 0 }
                }).sum();
                prop_assert_eq!(Some(cost), least);
            }
            Err(refused) => prop_assert!(false, "{:?}", refused),
        }
    }

    #[test]
    fn the_order_of_volunteers_changes_neither_chances_nor_panels(small in small(), order in prop::collection::vec(any::<u32>(), 9), rule in 0_usize..4) {
        let rule = [Rule::Leximin, Rule::Maximin, Rule::Nash, Rule::Goldilocks][rule];
        let said = |pool: &Pool| {
            let found = lottery(pool, i64::try_from(small.size).unwrap(), rule, 60);
            found.map(|found| (found.chances, found.panels, serde_json::to_string(&found.certificate).unwrap()))
        };
        prop_assert_eq!(said(&small.pool()), said(&small.listed(&order)));
    }

    #[test]
    fn no_other_lottery_has_a_larger_product_of_chances(small in small()) {
        let (pool, size) = (small.pool(), i64::try_from(small.size).unwrap());
        let panels = possible(&pool, size);
        match lottery(&pool, size, Rule::Nash, 60) {
            Ok(found) => {
                check(&pool, size, &found);
                let chances: Vec<f64> = found.chances.iter().map(|chance| chance.to_f64().unwrap()).collect();
                prop_assert!(short_of_nash(&panels, &chances) < 1e-5, "{:?}", chances);
            }
            Err(refused) => prop_assert!(panels.is_empty() && refused != Refused::Unsettled, "{:?}", refused),
        }
    }

    #[test]
    fn whoever_can_take_a_free_seat_has_a_chance_and_nobody_else(small in small(), gone in 0_usize..4) {
        let pool = small.pool();
        let Ok(found) = lottery(&pool, i64::try_from(small.size).unwrap(), Rule::Leximin, 1) else { return Ok(()) };
        let (gone, kept): (Vec<usize>, Vec<usize>) = found.panels[0].iter().partition(|at| **at == found.panels[0][gone % small.size]);
        let ids = |of: &[usize]| of.iter().map(|at| pool.people[*at].id.clone()).collect::<Vec<_>>();
        let outside = (0..pool.people.len()).filter(|at| !found.panels[0].contains(at));
        let able: Vec<usize> = outside.filter(|at| together(&pool, &[kept.as_slice(), &[*at]].concat())).collect();
        let left = remaining(&pool, &ids(&kept), &ids(&gone)).unwrap();
        let drawn = lottery(&left, 1, Rule::Leximin, 60).map_or_else(|_| Vec::new(), |again| {
            let some = left.people.iter().zip(&again.chances).filter(|(_, chance)| !chance.is_zero());
            some.map(|(person, _)| person.id.clone()).collect()
        });
        prop_assert_eq!(drawn, ids(&able));
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(if std::env::var("COUNT_ALL").is_ok() { 2000 } else { 30 }))]

    /// Dozens of volunteers, of whom some share a home: more kinds of people than can be looked through, and quotas that one panel is known to meet.
    #[test]
    fn a_village_whose_volunteers_share_homes_has_a_lottery(
        people in prop::collection::vec((0_usize..2, 0_usize..3, 0_usize..40), 20..64),
        size in 4_usize..14,
        room in 0_i64..2,
    ) {
        let mut homes = Vec::new();
        let mut panel = Vec::new();
        for person in &people {
            if panel.len() < size && !homes.contains(&person.2) {
                homes.push(person.2);
                panel.push(*person);
            }
        }
        let seats = panel.len().to_i64().unwrap();
        let line = |name: String, held: usize| {
            let held = held.to_i64().unwrap();
            format!("{name},{},{}\n", (held - room).max(0), held + room)
        };
        let first = (0..2).map(|one| line(format!("c,c{one}"), panel.iter().filter(|person| person.0 == one).count()));
        let second = (0..3).map(|one| line(format!("d,d{one}"), panel.iter().filter(|person| person.1 == one).count()));
        let quotas: String = std::iter::once("category,feature,min,max\n".to_owned()).chain(first).chain(second).collect();
        let rows = people.iter().enumerate().map(|(at, (c, d, home))| format!("p{at},c{c},d{d},h{home}\n"));
        let list: String = std::iter::once("id,c,d,home\n".to_owned()).chain(rows).collect();
        let pool = Pool::read(quotas.as_bytes(), list.as_bytes(), Some("home")).unwrap();
        let found = lottery(&pool, seats, Rule::Leximin, 1000);
        prop_assert!(found.is_ok(), "{:?}\n{}{}", found.err(), quotas, list);
        let found = found.unwrap();
        check(&pool, seats, &found);
        let checked = verify(&published(&pool, seats, &found).to_string(), &pool);
        prop_assert!(checked.is_ok(), "{:?}\n{}{}", checked, quotas, list);
    }
}

/// Where everybody has the same chance and a thousand panels times that is a whole number, every person has exactly so many seats, and quotas of one seat more
/// or less leave hardly any room. In the last pool some features have exactly one number of seats in every panel.
#[test]
#[ignore = "slow: counts many cases"]
fn narrow_quotas_and_equal_chances_have_their_panels() {
    for people in [250, 500, 4000] {
        let pool = invented::invented(people, 40).unwrap();
        let found = lottery(&pool, 40, Rule::Leximin, 1000).unwrap();
        let chance = BigRational::new(40.into(), people.into());
        assert!(found.chances.iter().all(|one| *one == chance), "{people}");
        let mut seats = vec![0; people];
        for panel in &found.panels {
            panel.iter().for_each(|at| seats[*at] += 1);
            for (at, feature) in pool.features.iter().enumerate() {
                let held = panel.iter().filter(|person| pool.people[**person].features.contains(&at)).count();
                assert!((feature.min..=feature.max).contains(&held.to_i64().unwrap()), "{people}");
            }
        }
        assert!(seats.iter().all(|seats| *seats == 40_000 / people), "{people}");
    }
}
