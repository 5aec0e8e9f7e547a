//! The command `count opinion`, as it is typed.

use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

/// A conversation of 90 people of two minds.
fn folder(name: &str) -> PathBuf {
    crowd(name, 90)
}

fn crowd(name: &str, people: u64) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::create_dir_all(&folder).unwrap();
    let mut votes = "timestamp,datetime,comment-id,voter-id,vote\n".to_owned();
    let mut comments = "timestamp,datetime,comment-id,author-id,agrees,disagrees,moderated,comment-body\n".to_owned();
    for statement in 0..24 {
        let out = if statement == 23 { -1 } else { 1 };
        comments.push_str(&format!("1,x,{statement},0,0,0,{out},\"Nr. {statement}, he said\"\n"));
        for person in 0..people {
            let mixed = (person * 1000 + statement).wrapping_mul(0x9E37_79B9_7F4A_7C15);
            let drawn = (mixed ^ mixed >> 29).wrapping_mul(0xBF58_476D_1CE4_E5B9) >> 40 & 15;
            let yes = statement > 15 || (person % 2 == 0) == (statement % 2 == 0);
            if drawn > 3 {
                let vote = if (drawn == 4) == yes { -1 } else { 1 };
                votes.push_str(&format!("{},x,{statement},{person},{vote}\n", person + statement));
            }
        }
    }
    std::fs::write(folder.join("votes.csv"), votes).unwrap();
    std::fs::write(folder.join("comments.csv"), comments).unwrap();
    folder
}

fn count(folder: &Path, more: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_count"));
    command.args(["--lang", "en", "opinion"]).arg(folder).args(more).output().unwrap()
}

fn json(folder: &Path, more: &[&str]) -> Value {
    let output = count(folder, &[&["--json"], more].concat());
    assert_eq!(output.status.code(), Some(0), "{}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).unwrap()
}

fn keys(value: &Value, names: &[&str]) {
    names.iter().for_each(|name| assert!(!value[name].is_null(), "no {name}"));
}

#[test]
fn the_map_is_printed_with_all_that_it_found() {
    let folder = folder("map");
    let answer = json(&folder, &[]);
    keys(&answer, &["k", "evidence", "groups", "common_ground", "divisive", "representative", "bridging", "slate"]);
    assert_eq!((answer["schema"].as_str(), answer["k"].as_u64()), (Some("wugong.opinion/1"), Some(2)));
    assert!(answer["evidence"]["z"].as_f64().unwrap() > 3.0);
    let common = answer["common_ground"].as_array().unwrap();
    assert!(common.len() >= 5, "{common:?}");
    for one in common {
        let least = one["by_group"].as_array().unwrap().iter().map(|group| group["lower_bound"].as_f64().unwrap());
        assert_eq!(least.fold(1.0, f64::min), one["lower_bound"].as_f64().unwrap());
        // The parting ones come first, and the last was moderated out.
        assert!((16..23).contains(&one["statement"].as_u64().unwrap()));
    }
    let picture = |folder: &Path| {
        let file = folder.join("map.svg");
        // One of an earlier run is none of this one.
        let _ = std::fs::remove_file(&file);
        let ended = count(folder, &["--picture", file.to_str().unwrap()]);
        assert_eq!(ended.status.code(), Some(0));
        (std::fs::read_to_string(file).unwrap_or_default(), String::from_utf8(ended.stderr).unwrap())
    };
    let (drawn, _) = picture(&folder);
    let fields: Vec<u32> =
        drawn.split("<title>").skip(2).map(|field| field.split('<').next().unwrap().parse().unwrap()).collect();
    assert!(drawn.contains(">B</text>") && fields.len() > 3 && fields.iter().all(|people| *people >= 10), "{drawn}");
    let (nothing, why) = picture(&crowd("few", 29));
    assert!(nothing.is_empty() && why.contains("fewer than 30 people"), "{why}");
    assert_eq!(count(&folder, &["--engine", "classic", "--picture", "x.svg"]).status.code(), Some(2));
    let table = String::from_utf8(count(&folder, &[]).stdout).unwrap();
    assert!(table.contains("There are 2 groups") && table.contains("Nr. 16, he said"), "{table}");
}

#[test]
fn the_classic_map_has_every_field_of_its_schema() {
    let folder = folder("classic");
    let answer = json(&folder, &["--engine", "classic"]);
    keys(
        &answer,
        &["statement_ids", "participant_ids", "mean", "components", "positions", "extremity", "clustered_ids"],
    );
    keys(&answer, &["k", "silhouettes", "groups", "group_votes", "group_informed_consensus", "priority"]);
    keys(&answer, &["representative", "consensus"]);
    // What it printed can be handed in again as given groups.
    std::fs::write(folder.join("groups.json"), answer.to_string()).unwrap();
    let again = json(&folder, &["--engine", "classic", "--groups", folder.join("groups.json").to_str().unwrap()]);
    for name in ["groups", "group_votes", "priority", "representative", "consensus"] {
        assert_eq!(answer[name], again[name]);
    }
    let given = json(&folder, &["--groups", folder.join("groups.json").to_str().unwrap()]);
    assert_eq!(given["k"], answer["k"]);
    let shown = json(&folder, &["--engine", "classic", "--k-anonymity", "10"]);
    assert_eq!(shown["positions"].as_array().map(Vec::len), Some(0));
    assert!(shown["groups"].as_array().unwrap().iter().all(|group| group["members"].as_array().unwrap().is_empty()));
}

#[test]
#[ignore = "long: needs taskset"]
fn any_order_of_votes_and_any_number_of_threads_give_the_same_bytes() {
    // Enough votes to be dealt out among threads.
    let folder = crowd("threads", 2500);
    let own = count(&folder, &["--json"]).stdout;
    let votes = std::fs::read_to_string(folder.join("votes.csv")).unwrap();
    let mut rows: Vec<&str> = votes.lines().collect();
    rows[1..].reverse();
    std::fs::write(folder.join("votes.csv"), rows.join("\n")).unwrap();
    assert!(count(&folder, &["--json"]).stdout == own && !own.is_empty());
    // On one processor there is one thread.
    let mut alone = Command::new("taskset");
    alone.args(["-c", "0", env!("CARGO_BIN_EXE_count"), "opinion"]).arg(&folder).arg("--json");
    match alone.output() {
        Ok(alone) if alone.status.success() => assert!(alone.stdout == own),
        _ => eprintln!("SKIPPED: no program can be held on one processor here"),
    }
}

#[test]
fn a_published_map_is_counted_again_from_its_votes() {
    let folder = folder("recount");
    let (groups, published) = (folder.join("groups.json"), folder.join("published.json"));
    let (groups, published) = (groups.to_str().unwrap(), published.to_str().unwrap());
    let recount = |result: &str| {
        std::fs::write(published, result).unwrap();
        let mut command = Command::new(env!("CARGO_BIN_EXE_count"));
        let ended = command.args(["--lang", "en", "recount", published, "--inputs"]).arg(&folder).output().unwrap();
        (ended.status.code(), String::from_utf8(ended.stdout).unwrap())
    };
    let classic = json(&folder, &["--engine", "classic"]);
    std::fs::write(groups, classic.to_string()).unwrap();
    for more in [
        &["--k-anonymity", "10"][..],
        &["--groups", groups],
        &["--engine", "classic"],
        &["--engine", "classic", "--exclude-fold", "2"],
    ] {
        let result = json(&folder, more).to_string();
        assert_eq!(recount(&result), (Some(0), "The recount comes to the same.\n".to_owned()), "{more:?}");
    }
    let mut changed = classic.clone();
    changed["groups"][0]["size"] = 7.into();
    changed["group_votes"][3]["agree"] = 1000.into();
    let (code, said) = recount(&changed.to_string());
    assert!(code == Some(1) && said.ends_with("\n2 differences.\n"), "{said}");
    for place in ["groups[0].size: published 7, ", "group_votes[3].agree: published 1000, "] {
        assert!(said.contains(place), "{said}");
    }
    let votes = std::fs::read_to_string(folder.join("votes.csv")).unwrap();
    std::fs::write(folder.join("votes.csv"), votes + "900,x,0,4711,1\n").unwrap();
    let (code, said) = recount(&classic.to_string());
    assert!(code == Some(1) && said.contains("input.participants: published 90, recounted 91\n"), "{said}");
    std::fs::remove_file(folder.join("votes.csv")).unwrap();
    assert_eq!(recount(&classic.to_string()).0, Some(2), "without votes nothing is counted");
    assert_eq!(recount("{\"engine\":\"map\"}").0, Some(2));
}

#[test]
fn votes_that_are_held_back_are_foretold() {
    let folder = folder("predict");
    std::fs::write(folder.join("cells.csv"), "participant,statement\n0,0\n1,0\n0,1\n1,1\n").unwrap();
    let (cells, out) = (folder.join("cells.csv"), folder.join("out.csv"));
    for engine in ["map", "classic"] {
        let more = ["--engine", engine, "--exclude-fold", "3", "--predict", cells.to_str().unwrap()];
        let output = count(&folder, &[&more[..], &["--predict-out", out.to_str().unwrap()]].concat());
        assert_eq!(output.status.code(), Some(0));
        let text = std::fs::read_to_string(&out).unwrap();
        let rows: Vec<f64> = text.lines().skip(1).map(|row| row.split(',').nth(2).unwrap().parse().unwrap()).collect();
        assert!(rows[0] > rows[1] && rows[2] < rows[3], "{text}");
        assert_eq!(String::from_utf8(count(&folder, &more).stdout).unwrap(), text);
    }
}

#[test]
fn what_cannot_be_read_is_named_with_its_place() {
    let folder = folder("wrong");
    std::fs::write(folder.join("votes.csv"), "timestamp,comment-id,voter-id,vote\n1,2,3,1\n1,2,4,7\n").unwrap();
    let output = count(&folder, &[]);
    let said = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(2));
    assert!(said.contains("votes.csv:3:4: `7`"), "{said}");
    assert_eq!(count(&folder.join("nowhere"), &[]).status.code(), Some(2));
    assert_eq!(count(&folder, &["--exclude-fold", "10"]).status.code(), Some(2));
}
