//! `count sample`, `count survey` and `count scores`.
#![cfg(test)]

#[expect(dead_code, reason = "these comparisons have no table in the documents")]
mod table;

use count::command::{Command, Ended};
use count::said::Lang;
use count::survey::{sample, shares};
use proptest::prelude::*;
use serde_json::{Value, json};

fn run(words: &str, input: &Value, result: &Value) -> Ended {
    let read = |path: &str| Ok(if path.ends_with("result.json") { result } else { input }.to_string().into_bytes());
    Command::typed(words.split(' ')).unwrap().run(Lang::En, &read)
}

fn count(command: &str, input: &Value) -> Value {
    serde_json::from_str(&run(&format!("{command} in.json --json"), input, &Value::Null).out).unwrap()
}

fn example(command: &str) -> Value {
    let page = include_str!("../../../docs/formats/surveys.md");
    let section = page.split(&format!("## `count {command}`")).nth(1).unwrap();
    serde_json::from_str(section.split("```").nth(1).unwrap().trim_start_matches("json")).unwrap()
}

fn changed(mut value: Value, pointer: &str, to: Value) -> Value {
    *value.pointer_mut(pointer).unwrap() = to;
    value
}

fn remove_other_fields(value: &mut Value) {
    if let Value::Object(fields) = value {
        fields.retain(|name, _| {
            !["schema", "command", "r_survey", "r_mean", "key_of_area_01_number_1"].contains(&name.as_str())
        });
        fields.values_mut().for_each(remove_other_fields);
    }
}

#[test]
#[ignore = "slow: compares with reference data"]
fn every_field_equals_the_references() {
    let Some(folder) = table::folder("survey") else { return };
    let read = |name: String| serde_json::from_slice::<Value>(&std::fs::read(folder.join(name)).unwrap()).unwrap();
    for (command, cases) in [
        ("sample", "01-draw"),
        ("survey", "02-simple 03-uneven 04-small 05-everybody 06-few-answer"),
        ("scores", "07-jury 08-tie"),
    ] {
        for case in cases.split(' ') {
            let mut both = [count(command, &read(format!("{case}.json"))), read(format!("{case}.expected.json"))];
            both.iter_mut().for_each(remove_other_fields);
            assert_eq!(both[0], both[1], "{case}");
        }
    }
}

#[test]
fn a_recount_names_a_figure_that_the_input_does_not_give() {
    for (command, pointer, figure) in [
        ("sample", "/areas/0/size", json!(30)),
        ("survey", "/questions/lamps/shares/favourable/bounds", json!([48, 68])),
        ("scores", "/entries/A/score", json!("76")),
    ] {
        let (input, result) = (example(command), count(command, &example(command)));
        assert_eq!(result.pointer(pointer), Some(&figure));
        assert_eq!(run("recount result.json --inputs .", &input, &result).code, 0);
        let found = run("recount result.json --inputs .", &input, &changed(result, pointer, json!(99)));
        assert!(found.code == 1 && found.out.contains("published 99"), "{found:?}");
    }
}

#[test]
fn an_input_that_contradicts_itself_is_refused_with_its_cause() {
    for (command, pointer, to, cause) in [
        ("sample", "/size", json!(201), "201 of 200"),
        ("sample", "/places/1/code", json!("01"), "occurs twice"),
        ("sample", "/text", json!(" "), "public text"),
        ("survey", "/areas/0/sheets", json!(51), "51 sheets exceed"),
        ("survey", "/areas/0/sheets", json!(39), "cannot hold 40"),
        ("survey", "/questions/0/favourable", json!([4]), "options 1 to 3"),
        ("survey", "/questions/0/sums", json!([]), "one row"),
        ("scores", "/weights/0", json!(59), "add up to 99"),
        ("scores", "/sheets/A/j1/0", json!(11), "not to 11"),
        ("scores", "/sheets/A/j1", json!([5]), "give 2 marks"),
    ] {
        let refusal = count(command, &changed(example(command), pointer, to));
        assert!(refusal["code"] == 2 && refusal["error"].as_str().unwrap().contains(cause), "{refusal}");
    }
}

#[test]
fn a_missing_mark_is_not_zero() {
    assert_eq!(
        count("scores", &changed(example("scores"), "/sheets/A/j1/0", Value::Null))["entries"]["A"]["outcome"],
        "not-judged"
    );
}

#[test]
fn a_small_place_is_asked_whole() {
    assert_eq!([0, 60, 400].map(sample::suggest_size), [0, 60, 112]);
}

proptest! {
    #[test]
    fn sizes_add_up_and_fit_their_areas(households in prop::collection::vec(0..200_u32, 1..9), size in 1..400_u32) {
        let places: Vec<_> = households.iter().enumerate().map(|(at, n)| sample::PlaceSize { code: at.to_string(), households: *n }).collect();
        match sample::plan_areas(&places, size) {
            Ok(areas) => prop_assert!(areas.iter().map(|one| one.size).sum::<u32>() == size && areas.iter().all(|one| one.size <= one.households)),
            Err(_) => prop_assert!(size > households.iter().sum()),
        }
    }

    #[test]
    fn joined_sums_give_the_same_shares_and_hold_no_small_row(rows in prop::collection::vec([0..12_u32, 0..12_u32], 1..6)) {
        let area = |(at, row): (usize, &[u32; 2])| json!({ "area": at.to_string(), "households": 90, "asked": 22, "sheets": row[0] + row[1] });
        let areas: Vec<_> = rows.iter().enumerate().map(area).collect();
        let input = json!({ "asked": "sample", "areas": areas, "questions": [{ "name": "q", "favourable": [2], "sums": rows }] });
        let (joined, _) = shares::join_small_areas(&serde_json::from_value(input.clone()).unwrap()).unwrap();
        prop_assert!(joined.questions[0].list_valid().iter().all(|n| *n >= 10));
        prop_assert_eq!(&count("survey", &input)["questions"], &count("survey", &json!(joined))["questions"]);
    }
}
