//! What is typed: tables, exit codes, splitting by category, and recounting what was published.
#![allow(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    clippy::panic,
    reason = "tests stop where something is not as it must be"
)]

#[path = "commands/line.rs"]
mod line;
#[path = "commands/page.rs"]
mod page;
#[path = "commands/phragmen.rs"]
mod phragmen;
#[path = "commands/rules.rs"]
mod rules;

use count::budget::{Comparison, Support, Utility, ZeroPoints, compare, pabulib};
use count::command::{Command, Ended};
use count::said::Lang;
use serde_json::json;
use std::path::{Path, PathBuf};

/// Types a command on a machine that has these files.
fn typed(words: &str, files: &[(&str, &str)]) -> Ended {
    let asked = Command::typed(words.split(' ')).unwrap();
    let read = |path: &str| {
        let found = files.iter().find(|(name, _)| *name == path);
        found.map(|(_, text)| text.as_bytes().to_vec()).ok_or_else(|| format!("no {path}"))
    };
    asked.run(Lang::En, &read)
}

const TWO: &str =
    "META\nkey;value\nbudget;9\nPROJECTS\nproject_id;cost\na;5\nb;4\nVOTES\nvoter_id;vote\n1;a\n2;a,b\n3;a,b\n";

fn documents() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/formats")
}

#[test]
fn what_cannot_be_read_is_named_with_its_place() {
    let Ended { err, code, .. } = typed("budget x.pb", &[("x.pb", &TWO.replace("a;5", "a;five"))]);
    assert_eq!((err.as_str(), code), ("x.pb:6:2: `five` is no cost\n", 2));
    assert_eq!(typed("budget y.pb", &[]).code, 2);
    assert_eq!(typed("budget x.pb --rule greedy --complete add1", &[("x.pb", TWO)]).code, 2);
}

#[test]
fn a_tie_that_nothing_decides_is_no_result() {
    let even = TWO.replace("b;4", "b;5").replace("1;a\n", "1;a,b\n");
    let Ended { out, err, code, .. } = typed("budget x.pb --json", &[("x.pb", &even)]);
    assert_eq!(code, 3);
    assert!(out.contains(r#""undecided":["a","b"]"#), "{out}");
    assert!(err.contains("a, b stand equal"), "{err}");
    assert_eq!(typed("budget x.pb --ties min-cost,lot:2026-12-18", &[("x.pb", &even)]).code, 0);
}

#[test]
fn of_each_tie_it_is_said_whether_it_mattered() {
    let file = |budget| {
        format!(
            "META\nkey;value\nbudget;{budget}\nPROJECTS\nproject_id;cost\na;5\nb;5\nc;5\nVOTES\nvoter_id;vote\n1;a\n2;b\n3;c\n"
        )
    };
    for (budget, selected, mattered) in
        [(5, json!(["a"]), json!([0])), (10, json!(["a", "b"]), json!([0, 1])), (15, json!(["a", "b", "c"]), json!([]))]
    {
        for rule in ["equal-shares", "greedy", "phragmen", "maximin-support"] {
            if rule == "phragmen" && budget == 10 {
                continue;
            }
            let said = counted(&format!("--ties id --rule {rule}"), &file(budget));
            assert_eq!((&said["selected"], &said["ties_that_mattered"]), (&selected, &mattered), "{rule} {budget}");
        }
    }
    let words = |budget| typed("budget x.pb --ties id --rule greedy", &[("x.pb", &file(budget))]).out;
    assert!(words(5).contains("By id, a came first. With another one first, others could have been chosen."));
    assert!(words(15).contains("By id, a came first. Whichever came first, the same would have been chosen."));
}

#[test]
fn a_recount_names_every_difference() {
    let published = typed("budget folder/x.pb --json --utility cardinality", &[("folder/x.pb", TWO)]).out;
    let recount = |result: &str, ballots: &str| {
        typed("recount result.json --inputs in", &[("result.json", result), ("in/x.pb", ballots)])
    };
    let same = recount(&published, TWO);
    assert_eq!((same.out.as_str(), same.code), ("The recount comes to the same.\n", 0));
    let mut older: serde_json::Value = serde_json::from_str(&published).unwrap();
    assert!(older.as_object_mut().unwrap().remove("beside_most_votes").is_some());
    assert_eq!(recount(&older.to_string(), TWO).code, 0, "an older program said less");
    let other = recount(&published.replace(r#""total_cost": 9"#, r#""total_cost": 8"#), TWO);
    assert_eq!((other.out.as_str(), other.code), ("total_cost: published 8, recounted 9\n1 difference.\n", 1));
    let one_more = format!("{TWO}4;b\n");
    let other = recount(&published, &one_more);
    assert!(other.out.contains("input.voters: published 3, recounted 4\n") && other.code == 1, "{}", other.out);
    assert_eq!(typed("recount result.json --inputs in", &[("result.json", &published)]).code, 2);
}

#[test]
fn a_result_cannot_lead_a_recount_out_of_its_folder() {
    let ask = |words: &str| {
        let result = format!(r#"{{"command":[{words}]}}"#);
        typed("recount result.json --inputs in", &[("result.json", &result), ("in/../x.pb", TWO), ("x.pb", TWO)])
    };
    for words in [r#""budget","../x.pb""#, r#""recount","result.json","--inputs=in""#, r#""budget""#, ""] {
        let ended = ask(words);
        assert_eq!((ended.code, ended.files.len()), (2, 0), "{words}: {ended:?}");
    }
}

#[test]
fn each_category_with_a_budget_is_an_election_of_its_own() {
    let file = "META\nkey;value\nbudget;30\nvote_type;ordinal\ncategories;green,our youth\nbudget_per_category;10,20.5\nPROJECTS\n\
                project_id;cost;category;name\na;5;green;\nb;15;our youth;\"x;y\"\nc;8;green;\nVOTES\nvoter_id;vote\n1;b,c,a\n2;b\n3;\n4;c,a\n";
    let Ended { out, files, code, .. } = typed("split t.pb", &[("t.pb", file)]);
    assert_eq!(code, 0);
    assert!(out.contains("20.5         1        2  t.our_youth.pb"), "{out}");
    let [green, youth] = files.as_slice() else { panic!("{files:?}") };
    assert_eq!(green.0, "t.green.pb");
    let green = pabulib::read(green.1.as_bytes()).unwrap();
    // Both ranked c before a, so they are equal here.
    let [ballot] = green.election.ballots.as_slice() else { panic!("{green:?}") };
    assert_eq!((ballot.many, green.election.voters, green.election.budget), (2, 2, 10));
    assert_eq!(ballot.marks.iter().map(|mark| mark.place()).collect::<Vec<_>>(), [1, 0]);
    assert_eq!(pabulib::read(youth.1.as_bytes()).unwrap().election.projects[0].name, "x;y");
    let lost = typed("split t.pb", &[("t.pb", &file.replace("c;8;green", "c;8;blue"))]);
    assert_eq!((lost.err.as_str(), lost.code), ("t.pb: there is no budget for `blue`, to which c belongs\n", 2));
    assert_eq!(typed("split x.pb", &[("x.pb", TWO)]).code, 2);
}

#[test]
fn each_neighbourhood_with_a_budget_is_an_election_of_its_own() {
    let file = "META\nkey;value\nbudget;30\nneighborhoods;east,west\nbudget_per_neighborhood;10,20\nPROJECTS\nproject_id;cost;neighborhood\n\
                a;5;east\nb;15;west\nVOTES\nvoter_id;vote\n1;a,b\n2;b\n";
    let Ended { files, code, .. } = typed("split t.pb --by neighborhood", &[("t.pb", file)]);
    let found: Vec<_> =
        files.iter().map(|(path, text)| (path.as_str(), pabulib::read(text.as_bytes()).unwrap().election)).collect();
    let [("t.east.pb", east), ("t.west.pb", west)] = found.as_slice() else { panic!("{code} {files:?}") };
    assert_eq!((east.projects[0].id.as_str(), east.budget, east.voters), ("a", 10, 1));
    assert_eq!((west.projects[0].id.as_str(), west.budget, west.voters), ("b", 20, 2));
    assert_eq!(typed("split t.pb", &[("t.pb", file)]).code, 2, "it has no categories");
}

/// What `budget x.pb --json` says with these words, ballots in `x.pb`.
fn counted(words: &str, ballots: &str) -> serde_json::Value {
    let Ended { out, err, code, .. } = typed(&format!("budget x.pb --json {words}"), &[("x.pb", ballots)]);
    assert_eq!(code, 0, "{words}: {err}");
    serde_json::from_str(&out).unwrap()
}

#[test]
fn who_pays_alike_cannot_lean_on_who_has_more() {
    // Everybody has 4. Three pay 3 each for a. For b, 1 has 1 left and 4 has 4: that is 5 together, but not half of 5 each.
    let ballots =
        "META\nkey;value\nbudget;16\nPROJECTS\nproject_id;cost\na;9\nb;5\nVOTES\nvoter_id;vote\n1;a,b\n2;a\n3;a\n4;b\n";
    assert_eq!(counted("--complete none", ballots)["selected"], json!(["a", "b"]));
    let alike = counted("--complete none --rule ees", ballots);
    assert_eq!(alike["selected"], json!(["a"]));
    assert_eq!((&alike["rounds"][0]["price"], &alike["rounds"][0]["payers"]), (&json!("1/3"), &json!(3)));
    assert_eq!(alike["losers"][0]["why"], "short", "there is room for b");
    // With 1 more for everybody, 4 can pay for b alone.
    let more = counted("--rule ees --complete add1", ballots);
    assert_eq!((&more["selected"], &more["endowment"]), (&json!(["a", "b"]), &json!("5")));
}

#[test]
fn who_cannot_pay_all_may_overspend_within_the_budget() {
    // Everybody has 256. Four hold half of what the hall costs, at 1/8 of its worth each. That over the half is 1/4, which is the price, and once more 1/2:
    // less than 1, at which one voter pays for the well.
    let ballots = "META\nkey;value\nbudget;2048\nPROJECTS\nproject_id;cost\nhall;2048\nwell;128\nVOTES\nvoter_id;vote\n\
                   1;hall\n2;hall\n3;hall\n4;hall\n5;well\n6;\n7;\n8;\n";
    assert_eq!(counted("--complete none", ballots)["selected"], json!(["well"]));
    let over = counted("--rule bos", ballots);
    assert_eq!((&over["selected"], &over["rounds"][0]["price"]), (&json!(["hall"]), &json!("1/4")));
    assert_eq!((&over["losers"][0]["why"], &over["certificate"]), (&json!("room"), &json!(null)));
}

#[test]
fn every_other_rule_gives_a_third_of_the_voters_something_but_most_votes_first_does_not() {
    let ballots = "META\nkey;value\nbudget;62\nPROJECTS\nproject_id;cost\na;30\nb;31\nc;20\nVOTES\nvoter_id;vote\n\
                   1;a,b\n2;a,b\n3;a,b\n4;a,b\n5;c\n6;c\n";
    // Money comes to all at the same speed: a has its 30 when each was given 7.5, c when it is 10, and then b no longer fits. The most that anybody bears is
    // the same: 30/4 with a, then 20/2 with c, and 61/4 with b instead.
    for words in ["--rule phragmen", "--rule maximin-support", "--rule equal-shares", "--arithmetic float"] {
        let fair = counted(words, ballots);
        assert_eq!((&fair["selected"], &fair["passed_over"]), (&json!(["a", "c"]), &json!(null)), "{words}");
        assert_eq!((&fair["losers"][0]["project"], &fair["total_cost"]), (&json!("b"), &json!(50)), "{words}");
        assert_eq!(fair["certificate"].is_null(), words != "--rule equal-shares", "{words}");
    }
    let said = typed("budget x.pb", &[("x.pb", ballots)]).out;
    assert!(said.contains("towns that compare in the end would take the usual result"), "four have less: {said}");
    // b comes second and ends it where it does not fit.
    let dearer = ballots.replace("b;31", "b;33");
    let ended = counted("--rule greedy-no-skip", &dearer);
    assert_eq!((&ended["selected"], &ended["losers"][1]["why"]), (&json!(["a"]), &json!("ended")));
    assert_eq!(counted("--rule greedy-no-skip --complete addu", &dearer)["selected"], json!(["a", "c"]));
    assert_eq!(counted("--rule greedy", &dearer)["selected"], json!(["a", "c"]));
    // Where a town asks for three votes, c is out. A file that asks for none is refused.
    let asks = dearer.replace("budget;62", "budget;62\nmin_project_score_threshold;3");
    let three = counted("--rule greedy-threshold", &asks);
    assert_eq!((&three["selected"], &three["losers"][1]["why"]), (&json!(["a"]), &json!("few")), "{three}");
    assert_eq!(typed("budget x.pb --rule greedy-threshold", &[("x.pb", &dearer)]).code, 2);
    let usual = counted("--rule greedy", ballots);
    assert_eq!(
        (&usual["selected"], &usual["passed_over"]),
        (&json!(["a", "b"]), &json!({ "project": "c", "voters": 2 }))
    );
    let said = typed("budget x.pb --rule greedy", &[("x.pb", ballots)]).out;
    assert!(said.contains("2 people all want c, their part of the money pays for it"), "{said}");
}

#[test]
fn who_paid_for_what_is_drawn() {
    // With 4 for everybody, three pay 5/3 for a and two of them 2 for b.
    let Ended { files, code, .. } = typed("budget x.pb --picture paid.svg", &[("x.pb", TWO)]);
    let [(path, svg)] = files.as_slice() else { panic!("{code} {files:?}") };
    assert!(path == "paid.svg" && svg.starts_with("<svg ") && svg.ends_with("</svg>\n"));
    for said in ["5, paid by 3", "4, paid by 2", "(at most 2.00)"] {
        assert!(svg.contains(said), "{said}: {svg}");
    }
    for rule in ["greedy", "phragmen", "ees", "bos"] {
        let none = typed(&format!("budget x.pb --rule {rule} --picture paid.svg"), &[("x.pb", TWO)]);
        assert_eq!((none.code, none.files.len()), (2, 0), "{rule}");
    }
}

#[test]
fn two_results_are_compared_by_what_voters_have_of_them() {
    let election = pabulib::read(TWO.as_bytes()).unwrap().election;
    let support = Support::new(&election, Utility::Cost, ZeroPoints::Ignore);
    let found = compare(&support, &[0], &[1]);
    assert_eq!(found, Comparison { first: 1, second: 0, first_any: 3, second_any: 2 });
}

/// The file and result that the documents show, and their certificate as the page about it prints it.
#[test]
fn the_example_in_the_documents_is_what_the_program_says() {
    let read = |name: &str| std::fs::read_to_string(documents().join(name)).unwrap_or_default();
    let ballots = read("example.pb");
    let asked = typed("budget example.pb --json", &[("example.pb", &ballots)]);
    assert_eq!(asked.code, 0, "{}", asked.err);
    #[derive(serde::Deserialize)]
    struct Carries {
        certificate: Box<serde_json::value::RawValue>,
    }
    let certificate = serde_json::from_str::<Carries>(&asked.out).unwrap().certificate;
    let (begin, end) = ("<!-- example: begin -->\n", "<!-- example: end -->");
    let page = read("budget-certificate.md");
    let (before, rest) = page.split_once(begin).unwrap();
    let after = rest.split_once(end).unwrap().1;
    let page_now = format!("{before}{begin}```json\n{certificate}\n```\n{end}{after}");
    #[expect(clippy::disallowed_methods, reason = "the files are written only when it is asked for")]
    if std::env::var_os("WUGONG_TEST_WRITE").is_some() {
        std::fs::write(documents().join("example.json"), &asked.out).unwrap();
        std::fs::write(documents().join("budget-certificate.md"), &page_now).unwrap();
    }
    assert!(
        read("example.json") == asked.out && read("budget-certificate.md") == page_now,
        "WUGONG_TEST_WRITE=1 writes it anew"
    );
    let files = [("docs/formats/example.json", asked.out.as_str()), ("docs/formats/example.pb", &ballots)];
    assert_eq!(typed("recount docs/formats/example.json --inputs docs/formats", &files).code, 0);
    let verify = |files: &[(&str, &str)]| typed("verify docs/formats/example.json docs/formats/example.pb", files);
    assert_eq!(verify(&files).code, 0);
    // The certificate is untouched, and the result says something else.
    let forged = asked.out.replacen("\"court\"", "\"bridge\"", 1);
    let found = verify(&[(files[0].0, &forged), files[1]]);
    assert_eq!((found.out.as_str(), found.code), ("the result names other projects than its certificate\n", 1));
}
