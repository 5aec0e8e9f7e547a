//! No link is made from `base_url`: it names one county, and every other county's links would lead there.

use crate::{finds, none, tree};

/// The files that put a county's host name into `base_url`.
const OWN: &[&str] = &["crates/app/src/address.rs", "crates/web/src/own_origin.rs"];

fn breaches(path: &str, text: &str) -> Vec<String> {
    if !tree::is_in_site(path) || OWN.contains(&path) {
        return Vec::new();
    }
    // All counties have one scheme, so anybody may ask for that.
    let reads = |line: &str| line.replace(".base_url.starts_with(", "").contains(".base_url");
    let lines = (1..).zip(text.lines()).filter(|(_, line)| reads(line));
    lines.map(|(number, _)| format!("{path}:{number}: make links with `absolute_url_for`")).collect()
}

#[test]
fn every_link_begins_with_the_address_of_its_county() {
    none(&tree::texts(&["rs"]).flat_map(|(file, text)| breaches(&file.path, text)).collect::<Vec<_>>());
}

#[test]
fn a_link_from_the_address_of_the_installation_is_found() {
    let text = "let tls = setup.base_url.starts_with(\"https\");\nlet link = setup.base_url.clone();";
    finds(&breaches("crates/site/src/a.rs", text), &["crates/site/src/a.rs:2:"]);
}
