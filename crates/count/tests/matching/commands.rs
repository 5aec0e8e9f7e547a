//! `count match` and `count roster`, as they are typed.

use count::command::{Command, Ended};
use count::said::Lang;
use serde_json::Value;

const HELP: &str = "\
类别,名称,什么,几份,时间,地点,不搭
出力,王秀英,电工,2,周六 周日,河东 河西,
出力,李建国,木工,1,周日,河东,修桌椅
出力,张桂兰,做饭,1,周六,河东,
需要,换路灯,电工,1,周六,河西,
需要,查线路,电工,2,周日,河东,
需要,修桌椅,木工,1,周日,河东,
";

const TURNS: &str = "\
name,key,D1 early,D1 late,D2 early,D2 late
wanted,,1,1,1,2
ann,yes,0,0,0,0
ben,,1,0,0,
cat,yes,,0,2,0
";

fn run(words: &[&str]) -> Ended {
    let typed = Command::typed(words.iter().copied()).unwrap_or_else(|error| panic!("{error}"));
    typed.run(Lang::En, &|path| match path.trim_start_matches("in/") {
        "help.csv" => Ok(HELP.as_bytes().to_vec()),
        "turned.csv" => {
            let mut rows: Vec<&str> = HELP.lines().collect();
            rows[1..].reverse();
            Ok(rows.join("\r\n").into_bytes())
        }
        "turns.csv" => Ok(TURNS.as_bytes().to_vec()),
        "plain.txt" => Ok(b"2 2 3\n1 1\n1 2\n1 1\n0 0 1 5\n1 0 1 0\n1 1 1 7\n".to_vec()),
        "tied.txt" => Ok(b"2 3 6\n1 1\n1 1 1\n1 1 1\n0 0 1 1\n0 1 1 0\n0 2 1 1\n1 0 1 1\n1 1 1 2\n1 2 1 2\n".to_vec()),
        "scarce.csv" => {
            Ok("kind,name,what,units\noffer,chamber,excavator,4\nneed,road,excavator,6\nneed,pond,excavator,2\n".into())
        }
        "wrong.txt" => Ok(b"1 1 1\n1\n1\n1\n0 5 1 1\n".to_vec()),
        "wrong.csv" => Ok("kind,name,what,units\noffer,ann,cook,many\n".into()),
        "wrong.json" => Ok(b"{\"P\": 1,\n \"D\": }".to_vec()),
        other if other.starts_with('{') => Ok(other.as_bytes().to_vec()),
        _ => Err("it is not there".to_owned()),
    })
}

fn json(words: &[&str]) -> Value {
    let ended = run(&[words, &["--json"]].concat());
    assert_eq!((ended.code, ended.err.as_str()), (0, ""));
    serde_json::from_str(&ended.out).unwrap()
}

#[test]
fn offers_go_to_needs_by_name() {
    let answer = json(&["match", "help.csv"]);
    assert_eq!(answer["schema"], "wugong.matching/1");
    let flows = answer["flows"].as_array().unwrap();
    let served = |need: &str| {
        flows.iter().filter(|flow| flow["need"] == need).map(|flow| flow["units"].as_i64().unwrap()).sum::<i64>()
    };
    assert_eq!((served("换路灯"), served("查线路"), served("修桌椅")), (1, 1, 0));
    let why = |why: &str| answer["reasons"].as_array().unwrap().iter().find(|reason| reason["why"] == why).cloned();
    assert_eq!(why("nobody").unwrap()["need"], "修桌椅");
    assert_eq!(why("no-need").unwrap()["left"], 1);
    assert_eq!(why("matched").unwrap()["otherwise"]["unfair"].as_i64().map(|worse| worse > 0), Some(true));
}

#[test]
fn the_order_in_which_offers_and_needs_came_in_decides_nothing() {
    let [one, other] = ["help.csv", "turned.csv"].map(|file| json(&["match", file]));
    assert_eq!((&one["flows"], &one["reasons"]), (&other["flows"], &other["reasons"]));
}

#[test]
fn plain_numbers_keep_their_numbers() {
    let answer = json(&["match", "plain.txt"]);
    assert_eq!(
        answer["flows"],
        serde_json::json!([{"offer": 0, "need": 0, "units": 1}, {"offer": 1, "need": 1, "units": 1}])
    );
    assert_eq!((&answer["penalty"], &answer["unfairness"]), (&12.into(), &"1/2".into()));
    let fill = json(&["match", "plain.txt", "--objective", "fill-only"]);
    assert_eq!(fill["objective"], -20_000_000 + 12);
}

#[test]
fn a_pair_that_said_no_is_left_out_and_the_rest_is_matched_anew() {
    let answer = json(&["match", "plain.txt", "--refused", "0", "0", "--why", "1", "0"]);
    assert_eq!(answer["flows"], serde_json::json!([{"offer": 1, "need": 1, "units": 1}]));
    let asked = &answer["reasons"][0];
    assert_eq!((&asked["why"], &asked["units"], &asked["less"]), (&"asked".into(), &0.into(), &Value::Null));
    // The larger need has nothing yet, so that its first unit counts more.
    assert!(asked["more"]["unfair"].as_i64() > Some(0));
    assert_eq!(run(&["match", "plain.txt", "--refused", "7", "0"]).code, 2);
}

#[test]
fn a_roster_is_printed_with_its_proof_and_swaps() {
    let answer = json(&["roster", "turns.csv", "--swap", "ann", "D1", "early"]);
    assert_eq!((&answer["proven"], &answer["objective"]), (&true.into(), &answer["bound"]));
    assert!(!answer["assignments"].as_array().unwrap().is_empty());
    // It stands by itself: read again, it costs the same.
    let text = serde_json::to_string(&answer).unwrap();
    let again = json(&["roster", "turns.csv", "--from", &text]);
    assert_eq!(again["objective"], answer["objective"]);
    let broken = r#"{"assignments": [{"person": "ben", "day": "D2", "shift": "late"}]}"#;
    let ended = run(&["roster", "turns.csv", "--from", broken]);
    assert_eq!(ended.code, 1);
    assert!(ended.out.contains("ben cannot have D2 late: away or exempt"), "{}", ended.out);
}

#[test]
fn a_recount_follows_what_was_typed_and_names_every_difference() {
    let plan =
        ["match", "in/plain.txt", "--even", "--refused", "0", "0", "--why", "1", "0", "--objective", "fill-only"];
    let turns = ["roster", "in/turns.csv", "--running", "2", "--swap", "ann", "D1", "early"];
    for (words, sign) in [(&plan[..], "\"filled\": 1"), (&turns[..], "\"running\": 2")] {
        let published = run(&[words, &["--json"]].concat()).out;
        let recount = |published: &str| run(&["recount", published, "--inputs", "in"]);
        assert_eq!(recount(&published).code, 0, "{}", recount(&published).out);
        assert!(published.contains(sign), "{published}");
        let other = recount(&published.replacen(sign, &sign.replace(": ", ": 9"), 1));
        assert!(other.code == 1 && other.out.ends_with("1 difference.\n"), "{}", other.out);
    }
    let gone = json(&["match", "plain.txt"]).to_string().replace("plain.txt", "gone.txt");
    assert_eq!(run(&["recount", &gone, "--inputs", "in"]).code, 2);
}

#[test]
fn a_released_result_recounts_although_another_reason_is_equally_good() {
    let released = include_str!("tied-673d950.json");
    assert_eq!(run(&["recount", released, "--inputs", "in"]).code, 0);
    let (old, new) = (serde_json::from_str::<Value>(released).unwrap(), json(&["match", "tied.txt"]));
    assert!(old["flows"] == new["flows"] && old["reasons"] != new["reasons"]);
}

#[test]
fn no_need_is_its_own_source_and_an_older_result_that_said_so_recounts() {
    let road = &json(&["match", "scarce.csv"])["reasons"][3];
    assert_eq!([&road["need"], &road["from"]], ["road", "pond"]);
    assert_eq!(run(&["recount", include_str!("own-source.json"), "--inputs", "in"]).code, 0);
}

#[test]
fn tables_are_for_people() {
    let offers = run(&["match", "help.csv"]).out;
    assert!(offers.contains("no offer goes with it") && offers.contains("王秀英"), "{offers}");
    let turns = run(&["roster", "turns.csv"]).out;
    assert!(turns.contains("No roster is better"), "{turns}");
}

#[test]
fn what_cannot_be_read_is_named_with_its_place() {
    let cases: [(&[&str], &str); 5] = [
        (&["match", "wrong.txt"], "wrong.txt:5:2: there is no need 5\n"),
        (&["match", "wrong.csv"], "wrong.csv:2:4: `many` is no whole number\n"),
        (&["match", "none.csv"], "none.csv cannot be read: it is not there\n"),
        (&["roster", "wrong.json"], "wrong.json:2:7: expected value at line 2 column 7\n"),
        (&["roster", "wrong.csv"], "wrong.csv:2:1: `offer` is not yes, 0 to 3 or empty\n"),
    ];
    for (words, err) in cases {
        assert_eq!(run(words), Ended { err: err.to_owned(), code: 2, ..Ended::default() }, "{words:?}");
    }
}
