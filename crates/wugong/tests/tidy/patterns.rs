//! Lists, tables and lists of facts come from `web::pattern`, so that one change reaches every page.

use crate::{finds, none, tree};

const ELEMENTS: [&str; 4] = ["<ul", "<ol", "<dl", "<table"];
const OWN: &str = "{#- Own markup: ";
const OWN_THROUGHOUT: &str = "{#- Own markup throughout: ";

/// A sheet for the printer is drawn to the millimetre.
fn is_print_sheet(text: &str) -> bool {
    text.lines().any(|line| {
        line.contains("block main_class") && ["a4", "receipt", "size"].iter().any(|class| line.contains(class))
    })
}

fn breaches(path: &str, text: &str) -> Vec<String> {
    if path.contains("/templates/pattern/") || is_print_sheet(text) || text.contains(OWN_THROUGHOUT) {
        return Vec::new();
    }

    let lines: Vec<&str> = text.lines().map(str::trim_start).collect();
    let opens = |line: &str| ELEMENTS.iter().any(|element| line.starts_with(element));
    let lacks_reason = |at: &usize| opens(lines[*at]) && !(*at > 0 && lines[at - 1].starts_with(OWN));
    let describe = |at: usize| format!("{path}:{}: use `pattern/rows.html`, or write `{OWN}why #}}` above it", at + 1);
    (0..lines.len()).filter(lacks_reason).map(describe).collect()
}

#[test]
fn no_template_writes_its_own_list_without_a_reason() {
    let templates = tree::texts(&["html"]).filter(|(file, _)| tree::template_name(&file.path).is_some());
    none(&templates.flat_map(|(file, text)| breaches(&file.path, text)).collect::<Vec<_>>());
}

#[test]
fn a_list_without_a_reason_is_found() {
    let sample = "<ul>\n</ul>\n  {#- Own markup: a drawing. #}\n  <table>\n  <dl class=\"facts\">";
    finds(&breaches("a.html", sample), &["a.html:1", "a.html:5"]);
}
