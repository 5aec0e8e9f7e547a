//! A handler reads input. What depends on a state, a person or a law is a refusal of a pure crate, with its true kind.

use crate::tree;
use crate::{finds, none};

const CALL: &str = "Error::invalid(";

/// `sentences` is the text of `input.ftl`.
fn breaches(path: &str, text: &str, sentences: &str) -> Vec<String> {
    let is_input = |rest: &str| {
        let key = rest.trim_start().strip_prefix('"').and_then(|rest| rest.split('"').next());
        key.is_some_and(|key| sentences.contains(&format!("\n{key} =")))
    };

    text.match_indices(CALL)
        .filter(|(at, _)| !is_input(&text[at + CALL.len()..]))
        .map(|(at, _)| {
            format!(
                "{path}:{}: names no sentence of input.ftl; a rule belongs in a pure crate",
                text[..=at].lines().count()
            )
        })
        .collect()
}

#[test]
fn handlers_refuse_only_input_by_themselves() {
    let sentences = tree::text("crates/app/words/zh-CN/input.ftl").expect("the file is there");
    let sources = tree::texts(&["rs"]).filter(|(file, _)| file.path.contains("/src/"));

    none(&sources.flat_map(|(file, text)| breaches(&file.path, text, sentences)).collect::<Vec<_>>());
}

#[test]
fn a_rule_in_a_handler_is_found() {
    let sample =
        "Error::invalid(\"field-choose\", None)\nError::invalid(\"committee-only\", None)\nError::invalid(key, None)\n";
    finds(&breaches("a.rs", sample, "# Input\nfield-choose = Choose.\n"), &["a.rs:2: names no", "a.rs:3: names no"]);
}
