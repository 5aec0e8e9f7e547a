//! `docs/reference/limits.md` has a row for every limit, names only tests that exist, and lists every sender of messages with its purpose.

use crate::{finds, none, tree};

fn document() -> &'static str {
    tree::text("docs/reference/limits.md").expect("docs/reference/limits.md is there")
}

fn breaches(document: &str, limits: &[String], is_test: impl Fn(&str) -> bool) -> Vec<String> {
    let mut found = Vec::new();
    for limit in limits {
        let row = document.lines().find(|line| line.starts_with(&format!("| {limit} |")));
        let guard = row.and_then(|row| row.split('|').nth(3)).unwrap_or_default();
        let tests: Vec<&str> = guard.split('`').skip(1).step_by(2).collect();
        if tests.is_empty() && !guard.contains("no test") {
            found.push(format!("{limit}: needs a row that names a test or says \"no test\""));
        }
        found
            .extend(tests.iter().filter(|name| !is_test(name)).map(|name| format!("{limit}: there is no test {name}")));
    }
    found
}

#[test]
fn every_limit_names_tests_that_exist() {
    let limits: Vec<String> = (1..=15).flat_map(|n| [format!("E{n}"), format!("AF{n}")]).collect();
    let tests: Vec<&str> = tree::texts(&["rs"])
        .flat_map(|(_, text)| text.split("#[test]").skip(1))
        .filter_map(|rest| rest.split_once("fn ")?.1.split('(').next())
        .collect();
    none(&breaches(document(), &limits, |name| tests.contains(&name)));
}

#[test]
fn a_missing_limit_and_a_missing_test_are_found() {
    let sample = "| E1 | a | `here`, `gone` |\n| E2 | b | no test |\n| E3 | c | trust us |\n";
    let limits = ["E1", "E2", "E3", "E4"].map(str::to_owned);
    finds(&breaches(sample, &limits, |name| name == "here"), &["E1: there is no test gone", "E3: needs", "E4: needs"]);
}

#[test]
fn every_sender_of_messages_has_a_stated_purpose() {
    let mut senders: Vec<&str> = tree::texts(&["rs"])
        .filter(|(file, text)| {
            file.path.contains("/src/") && ["messages::enqueue", "channel.send("].iter().any(|call| text.contains(call))
        })
        .map(|(file, _)| file.path.as_str())
        .collect();
    let mut listed: Vec<&str> =
        document().lines().filter_map(|line| line.strip_prefix("| `")?.split('`').next()).collect();
    senders.sort_unstable();
    listed.sort_unstable();
    assert_eq!(senders, listed, "docs/reference/limits.md lists each sender with the form that names its purpose");
}
