//! Rust does not promise to keep the output of `Debug`, so the crates that write the record's facts never format with it.

use crate::public::before_tests;
use crate::text::{self, Kind};
use crate::{finds, none, tree};

const SEALING: [&str; 5] = [
    "crates/accounting/src/",
    "crates/civic/src/",
    "crates/primitives/src/",
    "crates/surveys/src/",
    "crates/transparency/src/",
];

fn breaches(path: &str, source: &str) -> Vec<String> {
    text::rust(before_tests(source))
        .iter()
        .filter(|piece| matches!(piece.kind, Kind::Literal) && piece.text.contains("?}"))
        .map(|piece| format!("{path}:{}: write the bytes explicitly; another compiler may print others", piece.line))
        .collect()
}

#[test]
fn nothing_that_may_be_sealed_is_formatted_with_debug() {
    // `states.rs` is compiled only for tests.
    let is_test = |path: &str| path.contains("tests") || path == "crates/civic/src/states.rs";
    let sources = tree::texts(&["rs"]).filter(|(file, _)| file.in_any(&SEALING) && !is_test(&file.path));
    none(&sources.flat_map(|(file, source)| breaches(&file.path, source)).collect::<Vec<_>>());
}

#[test]
fn a_debug_placeholder_is_found() {
    finds(&breaches("a.rs", "// {:?}\nformat!(\"{fen}\");\nformat!(\"{fen:?}\");"), &["a.rs:3: write the bytes"]);
}
