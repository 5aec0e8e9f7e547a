//! The Python package and the binary `count` answer the same bytes, because both hand a command line to the same code.
//!
//! `crates/count/python/tests/alone/test_same_as_binary.py` compares their answers for every command. This rule keeps them from growing apart.

use crate::tree;
use crate::{finds, none};

const DOORS: [&str; 2] = ["crates/count/bin/count.rs", "crates/count/python/src/lib.rs"];

/// A door may name the command line's types, and nothing that counts or writes a document.
fn breaches(path: &str, text: &str) -> Vec<String> {
    let code = || (1..).zip(text.lines()).filter(|(_, line)| !line.trim_start().starts_with("//"));
    let own = |line: &str| line.replace("count::command::", "").contains("count::") || line.contains("format!");
    let mut found: Vec<String> = code()
        .filter(|(_, line)| own(line))
        .map(|(at, _)| format!("{path}:{at}: makes an answer of its own, which the other door would lack"))
        .collect();
    if !code().any(|(_, line)| line.contains("machine::main(")) {
        found.push(format!("{path}: does not run bin/machine.rs"));
    }
    found
}

#[test]
fn the_package_and_the_binary_answer_with_the_same_code() {
    let text = |path| tree::text(path).expect("the file is there");
    none(&DOORS.into_iter().flat_map(|path| breaches(path, text(path))).collect::<Vec<_>>());
    assert!(text(DOORS[1]).contains("#[path = \"../../bin/machine.rs\"]"), "the package has no machine of its own");
    assert!(text("crates/count/python/tests/alone/test_same_as_binary.py").contains("result.json, expected.stdout"));
}

#[test]
fn a_door_that_counts_by_itself_is_found() {
    let sample = "use count::command::Line;\n// count::budget\nlet all = count::budget::greedy();\n";
    finds(&breaches("a.rs", sample), &["a.rs:3: makes an answer", "a.rs: does not run"]);
}
