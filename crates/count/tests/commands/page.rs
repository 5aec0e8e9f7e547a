//! `count page`. The browser's engine is held to this one through `frontend/test/counts.json`.

use super::{TWO, documents, typed};
use count::command::Command;
use count::said::Lang;
use serde_json::{Value, json};
use std::collections::BTreeSet;

const QUOTAS: &str = "category,feature,min,max\ngender,f,1,1\ngender,m,1,1\n";
const PEOPLE: &str =
    "id,gender,home\n<b>1,f,Elm Road 7\n2,f,Elm Road 7\n3,m,Elm Road 7\n4,m,Mill Lane\n5,m,\n6,m,\n7,f,\n";

fn example() -> String {
    std::fs::read_to_string(documents().join("example.pb")).unwrap()
}

/// The page of a count with these options.
fn page(file: &str, options: &str, more: &str) -> String {
    let result = typed(&format!("budget x.pb --json{options}"), &[("x.pb", file)]);
    assert_eq!(result.code, 0, "{}", result.err);
    let ended = typed(&format!("page r.json{more}"), &[("r.json", &result.out), ("./x.pb", file)]);
    assert_eq!(ended.code, 0, "{}", ended.err);
    ended.out
}

fn block(page: &str, id: &str) -> Option<Value> {
    let (_, rest) = page.split_once(&format!("<script type=\"application/json\" id=\"{id}\">"))?;
    Some(serde_json::from_str(rest.split_once("</script>").unwrap().0).unwrap())
}

#[test]
fn the_page_of_the_released_example_explains_every_project_in_both_languages() {
    let read = |path: &str| std::fs::read(documents().join(path)).map_err(|error| error.to_string());
    let command = Command::typed(["page", "example.json", "-o", "out.html"]).unwrap();
    for (lang, sentences) in [
        (Lang::En, ["<html lang=\"en\">", "Who paid: 6 supporters, 4,000 each.", "which is less than it costs"]),
        (Lang::Zh, ["<html lang=\"zh-CN\">", "谁付的：6人，每人4,000。", "不够它的费用"]),
    ] {
        let ended = command.run(lang, &read);
        let [(path, page)] = ended.files.as_slice() else { panic!("{}", ended.err) };
        assert_eq!((path.as_str(), page.matches("<li><h3>").count()), ("out.html", 5));
        assert!(sentences.iter().all(|one| page.contains(one)), "{page}");
        assert!(["http:", "https:", " src=", "url(", "@import"].iter().all(|outside| !page.contains(outside)));
    }
}

#[test]
fn names_stay_text() {
    let file = example()
        .replace("Basketball court", "</script><img src=x><!--")
        .replace("(invented)", "</title><i>")
        .replace("well", "<u>");
    let page = page(&file, "", "");
    assert!(["<img", "<!--", "<i>", "<u>"].iter().all(|markup| !page.contains(markup)));
    assert_eq!(page.matches("</script>").count(), 3);
    assert_eq!(block(&page, "election").unwrap()["names"][2], "</script><img src=x><!-- (court)");
}

#[test]
fn nothing_on_the_page_depends_on_who_voted_or_when() {
    let file = example();
    let (head, votes) = file.split_once("voter_id;vote\n").unwrap();
    let renamed = votes.lines().rev().map(|line| format!("villager{line};71\n"));
    let other = format!("{head}voter_id;vote;age\n{}", renamed.collect::<String>());
    let without_digest = |file: &str| page(file, "", "").replace(&count::budget::certificate::digest(file), "");
    assert_eq!(without_digest(&file), without_digest(&other));
}

#[test]
fn a_page_without_ballots_gives_no_amounts_of_small_groups() {
    let closed = page(&example(), "", " --no-ballots");
    assert!(block(&closed, "election").is_none() && !closed.contains("id=\"recount-go\""));
    assert!(
        closed.contains("6 supporters, 4,000 each")
            && !closed.contains("4 supporters")
            && !closed.contains("3 supporters")
    );
    for rule in ["equal-shares", "ees", "bos", "phragmen", "maximin-support"] {
        let few = page(TWO, &format!(" --rule {rule}"), "");
        assert!(
            block(&few, "election").is_none() && !few.contains("Who paid") && few.contains("fewer than 10 ballots"),
            "{rule}"
        );
    }
}

#[test]
fn no_page_is_written_for_what_is_no_true_result() {
    let file = example();
    let result = typed("budget x.pb --json", &[("x.pb", &file)]).out;
    let forged = result.replace("\"payers\": 6", "\"payers\": 7");
    let circle = json!({ "schema": "wugong.budget/1", "command": ["page", "r.json"] }).to_string();
    for (words, result, code, advice) in [
        ("", forged.as_str(), 1, "No page was written"),
        ("", "{}", 2, "count budget --json"),
        ("", "META", 2, "count budget --json"),
        ("", &circle, 2, "count budget --json"),
        (" --inputs elsewhere", &result, 2, "--inputs DIR"),
        (" --number 3", &result, 2, "Leave them out"),
        (" -o r.json", &result, 2, "overwrite"),
        (" -o x.pb", &result, 2, "overwrite"),
    ] {
        let ended = typed(&format!("page r.json{words}"), &[("r.json", result), ("./x.pb", &file)]);
        assert!(
            ended.code == code && ended.err.contains(advice) && ended.out.is_empty() && ended.files.is_empty(),
            "{words}: {ended:?}"
        );
    }
    assert!(
        typed("recount r.json --inputs .", &[("r.json", &circle), ("./r.json", &circle)])
            .err
            .contains("counts nothing")
    );
}

#[test]
fn the_page_of_a_panel_draws_as_the_command_does_and_names_no_home() {
    let tables = [("c.csv", QUOTAS), ("p.csv", PEOPLE), ("./c.csv", QUOTAS), ("./p.csv", PEOPLE)];
    let book =
        typed("panel --categories c.csv --respondents p.csv --size 2 --households home --panels 60 --json", &tables)
            .out;
    let ask = |words: &str, book: &str| typed(words, &[&tables[..], &[("b.json", book)]].concat());
    let drawn: Value = serde_json::from_str(&ask("draw b.json --source dice --json", &book).out).unwrap();
    let page = ask("page b.json --source dice", &book).out;
    assert!(
        page.contains(&format!("List {} was drawn", drawn["number"])) && page.contains(drawn["book"].as_str().unwrap())
    );
    assert!(
        page.contains("no lottery can raise the smallest chance above 25.0%") && page.contains("the proof holds"),
        "{page}"
    );
    assert!(!page.contains("Elm Road") && !page.contains("<b>1"));
    assert_eq!(ask("page b.json --number 60", &book).code, 2);
    assert_eq!(ask("page b.json", &book.replace("\"bound\":\"1/4\"", "\"bound\":\"1/3\"")).code, 1);
    let plain = typed("panel --categories c.csv --respondents p.csv --size 2 --panels 60 --json", &tables).out;
    assert!(ask("page b.json", &plain).out.contains("The quotas behind this"));
    let inflated = ask(
        "page b.json",
        &plain.replace("\"people\":4}", "\"people\":999}").replace("\"people\":3}", "\"people\":999}"),
    );
    assert!(inflated.code == 0 && !inflated.out.contains("999 volunteered"));
    assert!(typed("page b.json -o /x/b.json", &[("b.json", &book), ("/x/b.json", &book)]).err.contains("overwrite"));
    let alone = typed("page b.json", &[("b.json", &book)]);
    assert!(
        alone.out.contains("are unverified")
            && !alone.out.contains("the proof holds")
            && alone.err.contains("--inputs")
    );
}

#[test]
fn a_proof_with_unequal_weights_is_given_as_a_sum() {
    // Two of four seats go to the east, which has only one old volunteer. So the eight young people of the west share one seat.
    let quotas = "category,feature,min,max\nage,young,0,2\nage,old,0,4\nside,east,2,4\nside,west,0,4\n";
    let kinds = [("young,west", 8), ("young,east", 4), ("old,east", 1), ("old,west", 2)];
    let rows = kinds
        .iter()
        .flat_map(|(kind, many)| std::iter::repeat_n(kind, *many))
        .zip(1..)
        .map(|(kind, id)| format!("{id},{kind}\n"));
    let people = format!("id,age,side\n{}", rows.collect::<String>());
    let book = typed(
        "panel --categories c.csv --respondents p.csv --size 4 --panels 8 --json",
        &[("c.csv", quotas), ("p.csv", &people)],
    )
    .out;
    let page = typed("page b.json", &[("b.json", &book), ("./c.csv", quotas), ("./p.csv", &people)]).out;
    assert!(page.contains("Give each volunteer a weight") && page.contains("(0 + 1) ÷ 8 = 12.5%"), "{page}");
}

/// A small election with many ties, and options for it. The seed fixes both.
fn generated(seed: u64) -> (String, String) {
    let mut dice = seed;
    let mut below = |n: usize| {
        dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(dice >> 33).unwrap() % n
    };
    let (projects, kind, cents) =
        (2 + below(6), ["approval", "cumulative", "ordinal"][below(3)], ["", "", ".5"][below(3)]);
    let mut file = format!(
        "META\nkey;value\nbudget;{}\nvote_type;{kind}\nmin_project_score_threshold;3\nPROJECTS\nproject_id;cost\n",
        10 + below(200)
    );
    for at in 0..projects {
        file += &format!("{};{}{cents}\n", 7 + at, 12 * below(7));
    }
    file += if kind == "cumulative" { "VOTES\nvoter_id;vote;points\n" } else { "VOTES\nvoter_id;vote\n" };
    for voter in 0..10 + below(5) {
        let first = below(projects).min(below(projects));
        let named: Vec<String> =
            (0..1 + below(projects.min(3))).map(|at| (7 + (first + at) % projects).to_string()).collect();
        let points: Vec<String> = named.iter().map(|_| below(4).to_string()).collect();
        let points = if kind == "cumulative" { format!(";{}", points.join(",")) } else { String::new() };
        file += &format!("{voter};{}{points}\n", named.join(","));
    }
    let rules = [
        "equal-shares",
        "equal-shares",
        "ees",
        "bos",
        "phragmen",
        "maximin-support",
        "greedy",
        "greedy-no-skip",
        "greedy-threshold",
    ];
    let rule = below(rules.len());
    let choices: [(&str, &[&str]); 9] = [
        ("complete", if rule < 4 { &["none", "addu", "add1", "add1u", "add1-greedy"] } else { &["none", "addu"] }),
        ("utility", &["cost", "cardinality", "score", "score-times-cost", "borda0", "borda1"]),
        ("start", &["exact", "floor"]),
        // `bos` never overspends, so the other values can make it try a million endowments.
        ("stop", if rules[rule] == "bos" { &["exhaustive"] } else { &["exhaustive", "overspend"] }),
        ("pool", if rules[rule] == "bos" { &["supported"] } else { &["supported", "all"] }),
        ("step", &["1", "3"]),
        ("zero-points", &["ignore", "support"]),
        ("unvoted", &["skip", "buy"]),
        ("ties", &["min-cost,max-votes,refuse", "max-cost,id", "max-votes,lot:7"]),
    ];
    let options = choices.map(|(name, values)| format!(" --{name}={}", values[below(values.len())])).concat();
    (file, format!(" --rule={}{options}", rules[rule]))
}

#[test]
fn the_browser_is_tested_against_what_this_program_counts() {
    let (mut lines, mut kinds) = (Vec::new(), BTreeSet::new());
    for (file, options) in (0..360).map(generated) {
        let counted = typed(&format!("budget x.pb --json{options}"), &[("x.pb", &file)]);
        // A tie that needs a lot leaves no result.
        if counted.code == 3 {
            continue;
        }
        let mut data = block(&page(&file, &options, ""), "election").unwrap();
        let result: Value = serde_json::from_str(&counted.out).unwrap();
        kinds.insert(format!("{} {}", result["rule"], result["complete"]));
        data["payers"] =
            result["rounds"].as_array().unwrap().iter().filter_map(|round| round.get("payers").cloned()).collect();
        data.as_object_mut().unwrap().retain(|name, _| !["names", "sha256", "limits", "runs"].contains(&name.as_str()));
        data.sort_all_objects();
        lines.push(data.to_string());
    }
    assert_eq!(kinds.len(), 3 * 5 + 5 * 2, "every rule with each of its completions");
    let out = format!("[\n{}\n]\n", lines.join(",\n"));
    let path = documents().join("../../frontend/test/counts.json");
    #[expect(clippy::disallowed_methods, reason = "the file is written only when it is asked for")]
    if std::env::var_os("WUGONG_TEST_WRITE").is_some() {
        std::fs::write(&path, &out).unwrap();
    }
    let kept = std::fs::read_to_string(&path).unwrap_or_default();
    assert!(kept == out, "{} is old: WUGONG_TEST_WRITE=1 cargo test -p count --test commands", path.display());
}
