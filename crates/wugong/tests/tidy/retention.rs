//! Every column that can hold something of a person says for what and until when (个保法 art. 19: the shortest time needed).
//!
//! `docs/reference/retention.md` has two tables written by hand, after the one that `persons.rs` generates.
//! The first lists personal columns: `table.column | purpose | kept until`. The second lists
//! columns that could hold something of a person and do not: `table.column | why not`.
//!
//! A list of forbidden names misses `stars` and `stance`, so this guard asks for the meaning. These need a row, whatever their type:
//! - every column of a table about a person. A new one needs it in the first table;
//! - every new column of any other table.
//!
//! An older column of another table needs a row if it holds text or bytes that the program does not write itself.

use std::collections::{BTreeMap, BTreeSet};

use crate::sql::{Table, with_added};
use crate::tree;
use crate::{finds, none};

/// Last words of columns that hold what the program itself writes: enums, days, digests, ids of rules, codes.
const MECHANICAL: &str = "abbreviation adoption channel code day digest field from hash host id kind mode noun on pack piece \
                          plan post pressing rule salt sorting stage state type until verb via zone";

pub const PATH: &str = "docs/reference/retention.md";

/// Columns of later migrations are new.
const RELEASED: u32 = 124;

/// Tables of persons. A table with a column `<one of these>_id` is about a person too.
const PERSONS: &str = "account helper household phone_code question resident subject taker unit voter writer";

/// Rows of the Markdown tables whose first cell is `table.column` or `table.column, other, ..`: each column with the other cells.
pub fn rows(markdown: &str) -> BTreeMap<String, Vec<String>> {
    let mut rows = BTreeMap::new();
    for line in markdown.lines().filter_map(|line| line.trim().strip_prefix('|')) {
        let mut cells: Vec<String> =
            line.trim_end_matches('|').split('|').map(|cell| cell.trim().replace('`', "")).collect();
        let first = cells.remove(0);
        let Some((table, columns)) = first.split_once('.').filter(|(table, _)| !table.contains(' ')) else { continue };
        rows.extend(columns.split(", ").map(|column| (format!("{table}.{column}"), cells.clone())));
    }
    rows
}

fn is_free_text(name: &str, definition: &str) -> bool {
    let text = ["TEXT", "BYTEA"].iter().any(|kind| definition.to_ascii_uppercase().starts_with(kind));
    let last = name.rsplit('_').next().unwrap_or(name);
    text && !MECHANICAL.split(' ').any(|word| word == last)
}

fn is_about_a_person(table: &Table) -> bool {
    let person = |word: &str| PERSONS.split(' ').any(|one| one == word);
    person(&table.name) || table.columns.iter().any(|(name, _)| name.strip_suffix("_id").is_some_and(person))
}

/// `migrations`: the number and the text of each.
fn breaches(migrations: &[(u32, &str)], markdown: &str) -> Vec<String> {
    let rows = rows(markdown);
    let tables: Vec<(bool, Table)> = migrations
        .iter()
        .flat_map(|(number, sql)| with_added(sql).into_iter().map(|table| (*number > RELEASED, table)))
        .filter(|(_, table)| !crate::sql::is_dropped(table))
        .collect();
    let personal: BTreeSet<&String> =
        tables.iter().filter(|(_, table)| is_about_a_person(table)).map(|(_, table)| &table.name).collect();
    let mut known = Vec::new();
    let mut found = Vec::new();
    for (new, table) in &tables {
        let personal = personal.contains(&table.name);
        for (name, definition) in &table.columns {
            let column = format!("{}.{name}", table.name);
            match rows.get(&column) {
                None if ["county_id", "id", "version"].contains(&name.as_str()) => {}
                None if *new || personal || is_free_text(name, definition) => found.push(format!(
                    "{column}: no row in {PATH} says for what it is kept and until when, or why it is nobody's"
                )),
                Some(cells) if *new && personal && cells.len() < 2 => {
                    found.push(format!(
                        "{column}: is about a person, so its row belongs into the first table of {PATH}"
                    ));
                }
                _ => {}
            }
            known.push(column);
        }
    }
    for (column, cells) in &rows {
        if !known.contains(column) {
            found.push(format!("{column}: stands in {PATH} but in no migration"));
        }
        if cells.iter().any(String::is_empty) || cells.is_empty() {
            found.push(format!("{column}: has an empty cell in {PATH}"));
        }
    }
    found
}

#[test]
fn every_personal_column_states_its_retention() {
    let number = |path: &str| path.strip_prefix("crates/store/schema/")?.split('_').next()?.parse().ok();
    let migrations: Vec<(u32, &str)> =
        tree::texts(&["sql"]).filter_map(|(file, text)| Some((number(&file.path)?, text))).collect();
    none(&breaches(&migrations, tree::text(PATH).expect("docs/reference/retention.md is there")));
}

#[test]
fn a_personal_column_without_retention_is_found() {
    let sql = "CREATE TABLE resident (county_id UUID, id UUID, given_name TEXT, phone TEXT, named_at BIGINT, adult_from TEXT, state TEXT,
               moved_on TEXT, PRIMARY KEY (county_id, id));
               ALTER TABLE resident ADD COLUMN nickname TEXT;";
    let table = "| column | purpose | kept until |\n|---|---|---|\n| `resident.given_name`, `state`, `moved_on` | to know who it is | the person leaves |\n\
                 | resident.adult_from | may take part | |\n| resident.gone | x | y |\n";
    finds(
        &breaches(&[(1, sql)], table),
        &[
            "resident.phone: no row",
            "resident.named_at: no row",
            "resident.nickname: no row",
            "resident.adult_from: has an empty cell",
            "resident.gone: stands in docs/reference/retention.md but in no migration",
        ],
    );
}

#[test]
fn a_new_column_with_an_honest_name_is_found_whatever_its_type() {
    let old =
        (1, "CREATE TABLE seat (county_id UUID, resident_id UUID); CREATE TABLE place (county_id UUID, id UUID);");
    let known = "| `seat.resident_id` | who sits there | the meeting ends |\n";
    for name in [
        "党员",
        "信仰",
        "low_income",
        "absent_count",
        "stars",
        "last_login",
        "stance",
        "remark",
        "cert_no",
        "mood_kind",
    ] {
        for kind in ["TEXT", "BIGINT", "BOOLEAN", "UUID", "DOUBLE PRECISION"] {
            let added = |table: &str, markdown: &str| {
                breaches(&[old, (RELEASED + 1, &format!("ALTER TABLE {table} ADD COLUMN {name} {kind};"))], markdown)
            };
            for table in ["resident", "seat", "place"] {
                finds(&added(table, known), &[&format!("{table}.{name}: no row")]);
            }
            finds(
                &added("seat", &format!("{known}| `seat.{name}` | an enum |")),
                &[&format!("seat.{name}: is about a person")],
            );
        }
    }
}

/// Labels of fields into which somebody writes who a person is or how to reach one.
const OF_A_PERSON: &[&str] = &[
    "certify-photo",
    "count-scrutineer",
    "count-teller",
    "data-name-new",
    "gift-giver-name",
    "honour-name",
    "motion-mover",
    "motion-seconder",
    "need-name",
    "need-phone",
    "project-safety",
    "question-phone",
    "register-name",
    "roll-name",
    "room-chair",
    "room-recorder",
    "sign-in-phone",
    "standing-name",
    "talk-kept-by-field",
    "waiver-name",
];

/// What says on a page for what that is asked and how long it is kept.
const SAYS_WHY: &[&str] = &["::kept(layout,", "-names-kept\")", "honour-note\")", "waiver-note\")", "-phone-kept\")"];

/// Forms that ask for something of a person and do not say for what and until when (个保法 art. 17).
fn silent_forms<'a>(templates: impl Iterator<Item = (&'a str, &'a str)>) -> Vec<String> {
    let mut found = Vec::new();
    for (path, text) in templates {
        let asked =
            OF_A_PERSON.iter().find(|label| text.contains("<form") && text.contains(&format!("layout.t(\"{label}\")")));
        if let Some(label) = asked
            && !SAYS_WHY.iter().any(|says| text.contains(says))
        {
            found.push(format!("{path}: asks for {label} and says neither for what nor until when it is kept"));
        }
    }
    found
}

#[test]
fn a_form_that_asks_for_something_of_a_person_says_for_what_and_until_when() {
    let templates: Vec<(&str, &str)> = tree::texts(&["html"]).map(|(file, text)| (file.path.as_str(), text)).collect();
    for label in OF_A_PERSON {
        assert!(
            templates.iter().any(|(_, text)| text.contains(&format!("layout.t(\"{label}\")"))),
            "no page asks for {label}"
        );
    }
    none(&silent_forms(templates.into_iter()));
}

#[test]
fn a_form_that_says_nothing_is_found() {
    let asks = r#"<form>{{ field::text(form, "chair", layout.t("room-chair"), need = true) }}"#;
    let says = format!("{asks}<p>{{{{ layout.t(\"room-names-kept\") }}}}</p>");
    finds(&silent_forms([("a.html", asks), ("b.html", says.as_str())].into_iter()), &["a.html: asks for room-chair"]);
}
