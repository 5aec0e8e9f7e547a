//! The glossary leads from a table to its type, wherever the one name does not give the other.

use crate::{finds, none, tree};

const GLOSSARY: &str = "docs/reference/words.md";
const HEADING: &str = "\n## Types named unlike their tables\n";

/// The table and the type of each `entity_table!`.
fn list_entities(source: &str) -> impl Iterator<Item = (&str, &str)> {
    let declarations = source.split("entity_table! {").skip(1).map(str::trim_start);

    // The macro's own documentation holds an example.
    declarations.filter(|rest| !rest.starts_with("///")).map(|rest| {
        let (name, rest) = rest.split_once(" in \"").expect("a declaration begins with its type");
        let (table, _) = rest.split_once('"').expect("the table's name ends");
        (table, name)
    })
}

fn find_breaches(section: &str, entities: &[(&str, &str)]) -> Vec<String> {
    let unlike = entities.iter().filter(|(table, name)| !table.replace('_', "").eq_ignore_ascii_case(name));
    let wanted: Vec<String> = unlike.map(|(table, name)| format!("| `{table}` | `{name}` |")).collect();
    let rows: Vec<String> = section.lines().filter(|line| line.starts_with("| `")).map(str::to_owned).collect();

    let missing = wanted.iter().filter(|row| !rows.contains(row)).map(|row| format!("add {row} to {GLOSSARY}"));
    let stale = rows.iter().filter(|row| !wanted.contains(row)).map(|row| format!("remove {row} from {GLOSSARY}"));
    missing.chain(stale).collect()
}

#[test]
fn every_type_named_unlike_its_table_is_in_the_glossary() {
    let sources = tree::texts(&["rs"]).filter(|(file, _)| file.in_any(&["crates/store/src/"]));
    let entities: Vec<_> = sources.flat_map(|(_, source)| list_entities(source)).collect();

    let glossary = tree::text(GLOSSARY).expect("the glossary is there");
    let (_, rest) = glossary.split_once(HEADING).expect("the glossary has a section for types");
    let section = rest.split("\n## ").next().unwrap_or_default();

    none(&find_breaches(section, &entities));
}

#[test]
fn a_missing_and_a_stale_type_are_found() {
    let source = r#"entity_table! { WorkOrder in "work_order" } entity_table! { StrawPoll in "sounding" }"#;
    let entities: Vec<_> = list_entities(source).collect();

    none(&find_breaches("| `sounding` | `StrawPoll` |", &entities));
    finds(
        &find_breaches("| `sounding` | `Poll` |", &entities),
        &["add | `sounding` | `StrawPoll`", "remove | `sounding`"],
    );
}
