//! Inputs as people save them, inputs that contradict themselves, and ties that decide nothing.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests stop where something is not as it must be")]

#[path = "saved/checks.rs"]
mod checks;

use count::command::{Command, Ended};
use count::opinion::polis::{Export, downloaded};
use count::said::Lang;
use proptest::prelude::*;
use serde_json::{Value, json};
use std::collections::BTreeSet;

const BALLOTS: &str = "META\nkey;value\nnum_projects;3\nnum_votes;4\nbudget;15000\nvote_type;approval\nPROJECTS\nproject_id;cost;votes;name\n\
                       1;11500;3;井盖\n2;800;2;路灯\n3;6000;1;石凳\nVOTES\nvoter_id;vote\n7;1,2\n8;1,2\n9;1\n10;3\n";
const QUOTAS: &str = "category;feature;min;max\n性别;女;1;1\n性别;男;1;1\n";
const PEOPLE: &str = "id;性别;home\na;女;西巷1号\nb;男;西巷1号\nc;男;西巷2号\nd;女;西巷3号\ne;女;\n";
const PANEL: &str = "panel --categories c.csv --respondents r.csv --size 2 --panels 12 --households home";
const VOTES: &str =
    "timestamp;comment-id;voter-id;vote\n1770000001;0;1;1\n1770000002;0;2;1\n1770000003;1;1;-1\n1770000004;1;2;-1\n";
const COMMENTS: &str = "timestamp;comment-id;author-id;agrees;disagrees;moderated;comment-body\n1770000000;0;1;2;0;1;修路\n1770000000;1;1;0;2;1;砍树\n";
const MATRIX: &str = "participant;group-id;0;1\n1;;1;-1\n2;;1;-1\n";
const FILES: [(&str, &str); 8] = [
    ("x.pb", BALLOTS),
    ("c.csv", QUOTAS),
    ("r.csv", PEOPLE),
    ("votes.csv", VOTES),
    ("comments.csv", COMMENTS),
    ("m/participant-votes.csv", MATRIX),
    ("o.csv", "类别;名称;什么;几份\n出力;葛春;电工,瓦工;2\n需要;路灯;电工;1\n"),
    ("t.csv", "姓名;钥匙;周一 早;周二 早\n葛春;有;可;1\n柳兰;;可;\n"),
];

/// Runs a command on the sample files, of which some are replaced.
fn typed(words: &str, own: &[(&str, &[u8])]) -> Ended {
    let read = |path: &str| {
        let mut all = own.iter().copied().chain(FILES.map(|(name, text)| (name, text.as_bytes())));
        all.find(|(name, _)| *name == path.trim_start_matches("./"))
            .map(|(_, bytes)| bytes.to_vec())
            .ok_or_else(String::new)
    };
    Command::typed(words.split(' ')).unwrap().run(Lang::En, &read)
}

/// A sample saved again in the ways of spreadsheets and of Windows.
fn forms(text: &str) -> Vec<Vec<u8>> {
    let quoted = text.lines().map(|line| format!("\"{}\"\n", line.replace(';', "\",\""))).collect();
    let texts = [
        quoted,
        text.replace(';', "\t"),
        text.replace(';', "; "),
        text.replace('\n', "\r"),
        text.replace('\n', ";;\r\n;;\r\n"),
        format!("\u{feff}sep=;\n{text}"),
        format!("2026年 柳塆\n\n{text}合计\n填表人：葛春\n"),
    ];
    let mut book = rust_xlsxwriter::Workbook::new();
    book.add_worksheet().write_row_matrix(1, 0, text.lines().map(|line| line.split(';'))).unwrap();
    let utf16 = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let others = [utf16, encoding_rs::GB18030.encode(text).0.into_owned(), book.save_to_buffer().unwrap()];
    texts.into_iter().map(String::into_bytes).chain(others).collect()
}

#[test]
fn every_entrance_reads_every_form() {
    let commands = [
        "budget x.pb",
        PANEL,
        PANEL,
        "opinion . --json",
        "opinion . --json",
        "opinion m --json",
        "match o.csv",
        "roster t.csv",
    ];
    for (words, (name, text)) in commands.into_iter().zip(FILES) {
        let clean = typed(words, &[]);
        assert_eq!(clean.code, 0, "{}", clean.err);
        for (at, form) in forms(text).iter().enumerate() {
            assert_eq!(typed(words, &[(name, form)]), clean, "{name}, form {at}");
        }
    }
    for text in [
        BALLOTS.replace("15000", "15,000").replace("11500", "11,500"),
        BALLOTS.replace('\n', ",,\n"),
        BALLOTS.replace("15000", "1.5万元"),
    ] {
        assert_eq!(typed("budget x.pb", &[("x.pb", text.as_bytes())]), typed("budget x.pb", &[]), "{text}");
    }
}

#[test]
fn a_contradiction_is_refused_until_it_is_accepted_by_name() {
    let ballots = |from, to| ("budget x.pb", "x.pb", BALLOTS.replace(from, to));
    let people = |from, to| (PANEL, "r.csv", PEOPLE.replace(from, to));
    let comments = |text| ("opinion .", "comments.csv", text);
    for (flaws, (words, name, text)) in [
        ("voter-twice", ballots("9;1", " ７;1")),
        ("num-votes,project-votes", ballots("10;3\n", "")),
        ("num-projects", ballots("projects;3", "projects;4")),
        ("vote-type", ballots("approval", "aproval")),
        ("budget-zero", ballots("15000", "0")),
        ("decimal-point", ballots("11500", "11.500")),
        ("meta-twice", ballots("15000", "15000\nbudget;900")),
        ("extra-cells", ballots("10;3", "10;3;2")),
        ("similar-ids", people("e;女", "Ａ;女")),
        ("similar-homes", people("西巷2号", "西巷 １号")),
        ("lost-digits", people("西巷2号", "4.29921E+11")),
        ("total", people("e;女;", "合计5人")),
        ("opposite-votes", comments(COMMENTS.replace("2;0;1;修", "0;2;1;修").replace("0;2;1;砍", "2;0;1;砍"))),
        ("votes-missing", comments(COMMENTS.replace(";2;", ";9;"))),
        ("statement-twice", comments(COMMENTS.repeat(2))),
        ("voter-twice", ("opinion m", "m/participant-votes.csv", MATRIX.repeat(2))),
    ] {
        let run = |more: &str| typed(&format!("{words} --json --accept {more}"), &[(name, text.as_bytes())]);
        let (refused, accepted) = (run("other"), run(flaws));
        assert!(
            refused.code == 2
                && refused.out.contains("wugong.error/1")
                && refused.err.contains(&format!("--accept {flaws} ")),
            "{flaws}: {refused:?}"
        );
        assert!(
            accepted.code == 0 && accepted.out.contains(&format!("--accept={flaws}")) && accepted.err.contains(name),
            "{flaws}: {accepted:?}"
        );
        assert!(!accepted.out.contains(&i64::MAX.to_string()));
    }
}

#[test]
fn a_published_result_of_a_flawed_file_still_verifies_and_the_flaw_is_named() {
    let text = BALLOTS.replace("9;1", "7;1");
    let result = typed("budget x.pb --json --accept voter-twice", &[("x.pb", text.as_bytes())]).out;
    let older = result.replace(",\n    \"--accept=voter-twice\"", "");
    assert_ne!(older, result);
    for words in ["verify r.json x.pb", "recount r.json --inputs ."] {
        let ended = typed(words, &[("x.pb", text.as_bytes()), ("r.json", older.as_bytes())]);
        assert_eq!(
            (ended.code, ended.err.as_str()),
            (0, "x.pb:16: voter 7 stands here twice, also in line 14 [voter-twice]\n")
        );
    }
}

#[test]
fn polis_downloads_keep_their_names_and_count_seconds() {
    let names = [
        "2026-05-01-0930-7abc-participant-votes.csv",
        "2026-05-01-0931-7abc-votes.csv",
        "1-comments.csv",
        "2-comments.csv",
    ];
    let found = |path| downloaded(path, |_| names.map(str::to_owned).to_vec());
    assert_eq!(found("in/votes.csv"), format!("in/{}", names[1]));
    assert_eq!(found("in/comments.csv"), "in/comments.csv", "two downloads are not guessed between");
    let mut export = Export::default();
    export.read_votes(VOTES.replace("002;", "002.25;").as_bytes()).unwrap();
    assert_eq!((export.cast[0].at, export.cast[1].at), (1_770_000_001_000, 1_770_000_002_250));
    let matrix = MATRIX.replace("id;0;1", "id;0.0;１");
    assert_eq!(
        typed("opinion m --json", &[("m/participant-votes.csv", matrix.as_bytes())]),
        typed("opinion m --json", &[])
    );
}

/// An election in which project `at` has the id `ids[at]`. Each ballot is a set of bits.
fn election(budget: usize, costs: &[usize], ballots: &[usize], ids: &[usize]) -> String {
    let projects: String = ids.iter().zip(costs).map(|(id, cost)| format!("{id};{cost}\n")).collect();
    let named = |bits: usize| {
        (0..costs.len()).filter(|at| (bits >> at) & 1 == 1).map(|at| ids[at].to_string()).collect::<Vec<_>>().join(",")
    };
    let votes: String = ballots.iter().enumerate().map(|(voter, bits)| format!("{voter};{}\n", named(*bits))).collect();
    format!("META\nkey;value\nbudget;{budget}\nPROJECTS\nproject_id;cost\n{projects}VOTES\nvoter_id;vote\n{votes}")
}

#[test]
fn many_equal_projects_that_all_win_need_no_lot() {
    let (costs, ids): (Vec<usize>, Vec<usize>) = ([vec![10; 12], vec![100]].concat(), (0..13).collect());
    for ballots in [vec![0xfff; 6], (0..12).map(|at| 1 << at).collect()] {
        let text = election(120, &costs, &ballots, &ids);
        let result = typed("budget x.pb --json", &[("x.pb", text.as_bytes())]).out;
        assert_eq!(serde_json::from_str::<Value>(&result).unwrap()["total_cost"], json!(120));
        for words in ["verify r.json x.pb", "recount r.json --inputs ."] {
            assert_eq!(typed(words, &[("x.pb", text.as_bytes()), ("r.json", result.as_bytes())]).code, 0);
        }
        assert_eq!(typed("budget x.pb", &[("x.pb", election(119, &costs, &ballots, &ids).as_bytes())]).code, 3);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(60) })]

    /// Renaming the projects in all 24 ways and deciding by id gives the result of every possible lot.
    #[test]
    fn a_lot_is_asked_for_exactly_where_it_can_change_the_result(
        budget in 2..10_usize,
        costs in prop::collection::vec(2..4_usize, 4),
        ballots in prop::collection::vec(1..16_usize, 1..5),
        rule in prop::sample::select(vec!["equal-shares", "equal-shares --complete none", "greedy", "greedy-no-skip", "phragmen"]),
    ) {
        let chosen = |ids: &[usize], last: &str| {
            let text = election(budget, &costs, &ballots, ids);
            let ended = typed(&format!("budget x.pb --json --rule {rule} --ties min-cost,{last}"), &[("x.pb", text.as_bytes())]);
            let result: Value = serde_json::from_str(&ended.out).unwrap();
            result["selected"].as_array().map(|all| ids.iter().map(|id| all.contains(&json!(id.to_string()))).collect::<Vec<_>>())
        };
        let orders = (0..256).map(|n| [n & 3, (n >> 2) & 3, (n >> 4) & 3, n >> 6]).filter(|ids| BTreeSet::from(*ids).len() == 4);
        let mut results: BTreeSet<_> = orders.map(|ids| chosen(&ids, "id").unwrap()).collect();
        prop_assert_eq!(chosen(&[0, 1, 2, 3], "refuse"), results.pop_first().filter(|_| results.is_empty()));
    }
}
