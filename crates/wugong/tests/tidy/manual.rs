//! The manual quotes buttons and labels in 「」. Each must be a text of the program, with … for a value.

use crate::{none, tree};
use std::collections::BTreeSet;

fn replace_placeholders(message: &str) -> String {
    message.split(['{', '}']).step_by(2).collect::<Vec<_>>().join("…")
}

#[test]
fn the_manual_quotes_only_the_programs_words() {
    let chinese = tree::texts(&["ftl"]).filter(|(file, _)| file.path.contains("/zh-CN/"));
    let messages = chinese.flat_map(|(_, text)| text.lines()).filter_map(|line| line.split_once(" = "));
    let known: BTreeSet<String> = messages.map(|(_, message)| replace_placeholders(message)).collect();
    let (mut unknown, mut quotes) = (Vec::new(), 0);
    for (file, text) in tree::texts(&["md"]).filter(|(file, _)| file.path.starts_with("docs/manual/")) {
        for quote in text.split(['「', '」']).skip(1).step_by(2) {
            quotes += 1;
            if !known.contains(quote) {
                unknown.push(format!("{}: {quote}", file.path));
            }
        }
    }
    assert!(quotes > 100);
    none(&unknown);
}

#[test]
fn no_manual_page_has_more_than_five_steps() {
    let is_step = |line: &str| line.trim_start().split_once(". ").is_some_and(|(n, _)| n.parse::<u32>().is_ok());
    for (file, text) in tree::texts(&["md"]).filter(|(file, _)| file.path.starts_with("docs/manual/")) {
        let steps = text.lines().filter(|line| is_step(line)).count();
        assert!(steps <= 5, "{}: {steps} numbered steps", file.path);
    }
}
