//! No file breaks a reader. What they must bear stands in `fuzz/readers.rs`, so that a fuzzer looks for the same; here it is tried with samples of which
//! some bytes are replaced by others that mean something, and with any bytes.
#![allow(clippy::unwrap_used, reason = "tests stop where something is not as it must be")]

#[path = "../fuzz/readers.rs"]
mod readers;

use count::command::Command;
use count::said::Lang;
use proptest::prelude::*;
use readers::{CATEGORIES, ELECTION, OFFERS, PEOPLE, TURNS};
use std::sync::OnceLock;

type Reader = fn(&[u8]);

/// What readers trip over.
const PARTS: &[&str] = &[
    "",
    ";",
    ",",
    "\"",
    "\n",
    "\r\n",
    "\n\n",
    " ",
    "0",
    "-1",
    "999999999999999999999",
    "4294967296",
    "1.5",
    ".",
    "META\n",
    "PROJECTS\n",
    "VOTES\n",
    "\u{feff}",
    "é",
    "要几人",
    "{",
    "}",
    "[",
    "null",
    "/",
    "1/0",
];

fn bent(sample: &str, changes: &[(usize, usize)]) -> Vec<u8> {
    let mut bytes = sample.as_bytes().to_vec();
    for (at, what) in changes {
        let at = at % (bytes.len() + 1);
        let until = (at + what % 3).min(bytes.len());
        bytes.splice(at..until, PARTS.iter().cycle().nth(what % PARTS.len()).unwrap().bytes());
    }
    bytes
}

/// A result of each kind.
fn results() -> &'static [String] {
    static ALL: OnceLock<Vec<String>> = OnceLock::new();
    ALL.get_or_init(|| {
        let files = [
            ("x.pb", ELECTION),
            ("c.csv", CATEGORIES),
            ("r.csv", PEOPLE),
            ("turns.csv", TURNS),
            ("offers.csv", OFFERS),
        ];
        let read = |path: &str| {
            let found = files.iter().find(|(name, _)| *name == path);
            found.map(|(_, text)| text.as_bytes().to_vec()).ok_or_else(|| "it is not there".to_owned())
        };
        let result = |words: &str| {
            let ended = Command::typed(words.split(' ')).unwrap().run(Lang::En, &read);
            assert_eq!((ended.code, ended.err.as_str()), (0, ""), "{words}");
            ended.out
        };
        let lottery = "panel --categories c.csv --respondents r.csv --size 2 --households home --panels 8 --json";
        ["budget x.pb --json", lottery, "match offers.csv --json", "roster turns.csv --json"].map(result).to_vec()
    })
}

#[test]
fn what_was_published_is_recounted_to_the_same() {
    for result in results() {
        let read = |path: &str| match path {
            "r.json" => Ok(result.clone().into_bytes()),
            "in/x.pb" => Ok(ELECTION.into()),
            "in/c.csv" => Ok(CATEGORIES.into()),
            "in/r.csv" => Ok(PEOPLE.into()),
            "in/turns.csv" => Ok(TURNS.into()),
            "in/offers.csv" => Ok(OFFERS.into()),
            _ => Err("it is not there".to_owned()),
        };
        let ended = Command::typed(["recount", "r.json", "--inputs", "in/"]).unwrap().run(Lang::En, &read);
        assert_eq!((ended.out.as_str(), ended.code), ("The recount comes to the same.\n", 0), "{}", ended.err);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 2_000, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    #[ignore = "slow: counts many cases"]
    fn no_file_breaks_its_reader(
        changes in prop::collection::vec((0_usize..400, 0_usize..999), 1..6),
        any in prop::collection::vec(any::<u8>(), 0..200),
    ) {
        let polis = ["timestamp,datetime,comment-id,voter-id,vote\n5,x,1,2,-1\n6,x,1,3,1\n",
            "timestamp,datetime,comment-id,author-id,agrees,disagrees,moderated,comment-body\n5,x,1,2,0,0,1,\"a, b\"\n",
            "participant,group-id,n-comments,n-votes,n-agree,n-disagree,0,1\n4,0,1,2,1,1,1,-1\n", "topic,\"a\"\nurl,b\n"];
        let pool = format!("{CATEGORIES}\n{PEOPLE}");
        let turns = r#"{"P":2,"D":1,"S":1,"avail":[[[1]],[[1]]],"pref":[[[0]],[[2]]],"key":[1,0],"dem":[[1]],"wk":[5,5],"maxrun":4,"done":[0,1]}"#;
        let groups = [r#"{"groups":[{"id":0,"members":[2]},{"id":"B","members":[3]}]}"#, r#"[{"id":"A","members":[2,3]}]"#, "[[2],[3]]",
            r#"{"A":[2],"B":[3]}"#];
        let samples: [(Reader, &[&str]); 6] = [
            (readers::pabulib, &[ELECTION]),
            (readers::polis, &polis),
            (readers::pool, &[&pool]),
            (readers::offers, &[OFFERS, "2 2 3\n1 1\n1 2\n1 1\n0 0 1 5\n1 0 1 0\n1 1 1 7\n"]),
            (readers::turns, &[TURNS, turns]),
            (readers::groups, &groups),
        ];
        for (reader, samples) in samples {
            samples.iter().for_each(|sample| reader(&bent(sample, &changes)));
            reader(&any);
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 500, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    #[ignore = "slow: counts many cases"]
    fn no_result_breaks_a_recount(changes in prop::collection::vec((0_usize..4000, 0_usize..999), 1..4)) {
        for result in results() {
            let bent = bent(result, &changes);
            readers::certificates(&bent);
            readers::results(&bent);
        }
    }
}
