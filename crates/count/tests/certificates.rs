//! Changed certificates that two checkers have to judge alike: the one in this crate, and the one for browsers, which was written from the
//! format's document alone (`frontend/src/recount/budget.ts`). Each is held against one file, this one here and the other one by `npm test` in `web`.
#![allow(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    clippy::panic,
    reason = "tests stop where something is not as it must be"
)]

use count::budget::{certificate, pabulib, verify};
use count::command::{Command, Ended};
use count::said::Lang;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use std::ops::Range;
use std::path::Path;

/// Numbers that look like chance and are always the same.
struct Dice(u64);

impl Dice {
    fn below(&mut self, n: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from((self.0 >> 33) % u64::try_from(n).unwrap()).unwrap()
    }
    fn of<'a, T>(&mut self, all: &'a [T]) -> &'a T {
        &all[self.below(all.len())]
    }
}

/// Every utility, rule and way to go on, each with the kind of ballots that it needs.
const WAYS: [&str; 20] = [
    "approval",
    "approval --ties max-cost,id",
    "approval --utility cardinality",
    "approval --utility cardinality --complete add1-greedy --pool all",
    "approval --complete none",
    "approval --complete none --utility cardinality",
    "approval --complete addu --ties max-votes,id",
    "approval --complete add1 --start floor --stop overspend",
    "approval --complete add1 --stop overspend --step 3",
    "approval --complete add1 --pool all --step 7",
    "approval --rule greedy",
    "approval --rule greedy --utility cardinality --ties id",
    "scoring --utility score",
    "scoring --utility score --complete add1-greedy --zero-points support",
    "scoring --utility score-times-cost --ties max-votes,min-cost,lot:7",
    "scoring --zero-points support",
    "scoring --rule greedy --utility score",
    "ordinal --utility borda0",
    "ordinal --utility borda1 --complete add1 --pool all",
    "ordinal --rule greedy --utility borda1",
];

/// A small file with much of what the format allows: cents, free projects, quotes, repeats, empty ballots, lines that end in two ways.
fn ballots(dice: &mut Dice, kind: &str) -> String {
    let ids = ["a", "10", "9", "b c", "路灯", "\"x;y\""];
    let cents = dice.below(3) == 0;
    let amount = |dice: &mut Dice, most: usize| {
        let whole = dice.below(most);
        if cents { format!("{whole}.{:02}", dice.below(100)) } else { whole.to_string() }
    };
    let mut lines = vec!["META".to_owned(), "key;value".to_owned(), format!("vote_type;{kind}")];
    lines.push(format!("budget;{}", amount(dice, 40)));
    lines.extend(["PROJECTS".to_owned(), "project_id;name;cost".to_owned()]);
    for id in ids {
        // One in eight costs nothing.
        let cost = if dice.below(8) == 0 { "0".to_owned() } else { amount(dice, 15) };
        lines.push(format!("{id};;{cost}"));
    }
    lines.extend(["VOTES".to_owned(), "voter_id;vote;points".to_owned()]);
    for voter in 0..4 + dice.below(9) {
        let named: Vec<&str> = (0..dice.below(6)).map(|_| *dice.of(&ids[..5])).collect();
        let points: Vec<String> = named.iter().map(|_| dice.below(5).to_string()).collect();
        let points = if kind == "scoring" { points.join(",") } else { String::new() };
        lines.push(format!("{voter};{};{points}", named.join(",")));
    }
    lines.join(if dice.below(2) == 0 { "\n" } else { "\r\n" }) + "\n"
}

/// The certificate of what `count budget` says.
fn certified(file: &str, way: &str) -> String {
    let decided = if way.contains("--ties") { "" } else { " --ties min-cost,max-votes,lot:2026-12-18" };
    let words = format!("budget file.pb --json --accept budget-zero {way}{decided}");
    let asked = Command::typed(words.split_whitespace()).unwrap();
    let Ended { out, err, code, .. } = asked.run(Lang::En, &|_| Ok(file.as_bytes().to_vec()));
    assert_eq!(code, 0, "{words}: {err}\n{file}");
    #[derive(serde::Deserialize)]
    struct Carries {
        certificate: Box<serde_json::value::RawValue>,
    }
    serde_json::from_str::<Carries>(&out).unwrap().certificate.get().to_owned()
}

/// Where numbers and texts stand, the texts with their quotes; and where things in braces do, those inside others too.
fn tokens(text: &str) -> (Vec<Range<usize>>, Vec<Range<usize>>) {
    let (mut words, mut things, mut open, mut at) = (Vec::new(), Vec::new(), Vec::new(), 0);
    let bytes = text.as_bytes();
    while at < bytes.len() {
        let begin = at;
        at += 1;
        match bytes[begin] {
            b'"' => {
                while bytes[at] != b'"' {
                    at += if bytes[at] == b'\\' { 2 } else { 1 };
                }
                at += 1;
                words.push(begin..at);
            }
            b'0'..=b'9' => {
                while bytes[at].is_ascii_digit() {
                    at += 1;
                }
                words.push(begin..at);
            }
            b'{' => open.push(begin),
            b'}' => things.push(open.pop().unwrap()..at),
            _ => {}
        }
    }
    things.pop();
    (words, things)
}

/// One change: which part of the text is replaced by what.
fn change(dice: &mut Dice, text: &str) -> (Range<usize>, String) {
    let (words, things) = tokens(text);
    let word = dice.of(&words).clone();
    let said = &text[word.clone()];
    let known = [
        "exhaustive",
        "overspend",
        "supported",
        "all",
        "exact",
        "floor",
        "votes",
        "utility",
        "support",
        "ignore",
        "cost",
        "cardinality",
        "score",
        "borda0",
        "borda1",
        "id",
        "min-cost",
        "max-cost",
        "max-votes",
        "refuse",
        "lot:1",
        "0",
        "1/2",
    ];
    match dice.below(10) {
        0..=2 if !said.starts_with('"') => {
            let n: i64 = said.parse().unwrap();
            (word, (n + [-1, 1, 1000][dice.below(3)]).to_string())
        }
        0..=2 => (word, format!("\"{}\"", dice.of(&known))),
        3 | 4 => (word, text[dice.of(&words).clone()].to_owned()),
        // A thing goes, comes twice, or changes places with what follows it.
        5..=7 if !things.is_empty() => {
            let thing = dice.of(&things).clone();
            let said = &text[thing.clone()];
            match (dice.below(3), things.iter().find(|next| next.start == thing.end + 1)) {
                (0, _) => (thing, format!("{said},{said}")),
                (1, Some(next)) => (thing.start..next.end, format!("{},{said}", &text[next.clone()])),
                // With the comma before it, and its name where it has one.
                _ => {
                    let before = &text[..thing.start];
                    let from =
                        if before.ends_with(':') { before.rfind(',') } else { before.strip_suffix(',').map(str::len) };
                    (from.unwrap_or(thing.start)..thing.end, String::new())
                }
            }
        }
        // A fraction that could be written shorter, a space, another letter.
        8 if said.contains('/') => {
            let double = |part: &str| part.trim_matches('"').parse::<u128>().map_or(0, |n| n * 2);
            let (a, b) = said.split_once('/').unwrap();
            (word, format!("\"{}/{}\"", double(a), double(b)))
        }
        8 => (word.end..word.end, " ".to_owned()),
        _ => (text.len()..text.len(), "\n".to_owned()),
    }
}

/// The text with a change in it; where it is `sealed`, its digest is reckoned anew, so that only what it says can give it away.
fn changed(text: &str, (at, by): &(Range<usize>, String), sealed: bool) -> String {
    let mut text = text.to_owned();
    text.replace_range(at.clone(), by);
    let digest = text.len() - 66;
    if sealed && text.is_char_boundary(digest) {
        text.truncate(digest);
        text += &(certificate::hex(&Sha256::digest(format!("{text}\"}}"))) + "\"}");
    }
    text
}

#[test]
fn both_checkers_judge_a_thousand_changed_certificates_alike() {
    let mut dice = Dice(2026);
    let mut all = Vec::new();
    for way in WAYS.iter().chain(&WAYS) {
        let file = ballots(&mut dice, way.split(' ').next().unwrap());
        let text = certified(&file, way.split_once(' ').map_or("", |(_, way)| way));
        all.push((file, text));
    }
    let judge = |(file, _): &(String, String), text: &str| {
        verify(text, file.as_bytes(), &pabulib::read(file.as_bytes()).unwrap().election).is_ok()
    };
    let (mut rows, mut good) = (Vec::new(), 0);
    for one in &all {
        assert!(judge(one, &one.1), "{}\n{}", one.0, one.1);
    }
    for n in 0..1000 {
        let of = n % all.len();
        let change = change(&mut dice, &all[of].1);
        let sealed = dice.below(8) > 0 && change.0.end < all[of].1.len() - 66;
        let text = changed(&all[of].1, &change, sealed);
        let holds = judge(&all[of], &text);
        // What is still good says the same, ends with a line, or says something else that is true as well.
        good += usize::from(holds);
        rows.push(json!([of, change.0.start, change.0.end, change.1, sealed, holds]).to_string());
    }
    let files: Vec<String> = all.iter().map(|(file, text)| json!([file, text]).to_string()).collect();
    let out = format!("{{\"files\":[\n{}\n],\"changes\":[\n{}\n]}}\n", files.join(",\n"), rows.join(",\n"));
    assert!(serde_json::from_str::<Value>(&out).is_ok());
    assert!((20..300).contains(&good), "{good} of 1000 hold");
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../frontend/test/certificates.json");
    #[expect(clippy::disallowed_methods, reason = "the file is written only when it is asked for")]
    if std::env::var_os("WUGONG_TEST_WRITE").is_some() {
        std::fs::write(&path, &out).unwrap();
    }
    let kept = std::fs::read_to_string(&path).unwrap_or_default();
    assert!(kept == out, "{} is old: WUGONG_TEST_WRITE=1 cargo test -p count --test certificates", path.display());
}
