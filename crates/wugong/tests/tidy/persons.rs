//! The list of `civic::persons` agrees with the schema and with `docs/reference/retention.md`.

use crate::retention::{PATH, rows};
use crate::sql::{Table, with_added};
use crate::{finds, none, tree};
use civic::persons::{ErasurePolicy, MyDataPageVisibility, PersonalDataColumns, PersonalDataKind};
use civic::token::StrEnum;
use std::collections::BTreeSet;
use store::persons::{all_person_referencing_columns, distinct_data_kinds};

const PERSONS: [&str; 3] = ["resident", "household", "account"];
/// A column `<role>_id` names a person, whatever the document claims.
const ROLES: &str = "resident household account author helper staff taker unit voter writer whom";
/// Columns with ids of things, which neither a foreign key nor the name of a table gives away.
const THINGS: &str = "statement.difference_id \
    township_id village_id root_id became_id parent_id within_id print_place_id audio_id scan_id same_as_id count_id \
                      photo_id before_photo_id before_need_id objection_need_id message_id invitation_id caster.subject_id bill.subject_id form_key.form \
                      search_text.row_id wait.origin_id taken_back.page_id taken_back.keeper_id";

/// An id counts as a person's until the schema, [`THINGS`] or the document's table "without personal data" says otherwise.
fn unlisted(tables: &[Table], listed: &BTreeSet<String>, markdown: &str) -> Vec<String> {
    let rows = rows(markdown);
    let mut found = Vec::new();
    for table in tables {
        for (name, definition) in &table.columns {
            let column = format!("{}.{name}", table.name);
            let key = format!(" {name}) REFERENCES ");
            let stem = if name == "id" { Some(table.name.as_str()) } else { name.strip_suffix("_id") };
            let target = table.constraints.iter().find_map(|one| one.split_once(&key)?.1.split(' ').next());
            let target = target.or(stem.filter(|stem| tables.iter().any(|one| one.name == *stem)));
            let role = stem
                .and_then(|stem| stem.rsplit('_').next())
                .is_some_and(|last| ROLES.split(' ').any(|role| role == last));
            let thing = THINGS.split(' ').any(|one| one == name || one == column)
                || rows.get(&column).is_some_and(|cells| cells.len() == 1);
            let person =
                target.map_or(role || (definition.starts_with("UUID") && !thing), |target| PERSONS.contains(&target));
            if person && !listed.contains(&column) {
                found.push(format!("{column}: can name a person, but no persons() mentions it"));
            }
        }
    }
    found
}

#[cfg(test)]
fn generated() -> String {
    let words = tree::text("crates/app/words/en/people/persons.ftl").unwrap();
    let row = |one: &PersonalDataColumns| {
        let (key, days) = one.until.translation_key_and_days();
        let until = words.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(" = ")).unwrap();
        let until = until.replace("{ $days }", &days.unwrap_or_default().to_string());
        let erasure = match one.erasure {
            ErasurePolicy::OnRequest => "goes",
            ErasurePolicy::WithName => "goes with the name",
            ErasurePolicy::WithAccount => "goes with the account",
            ErasurePolicy::Emptied => "the bare id stays",
            ErasurePolicy::Stays => "stays",
        };
        let sight = match one.sight {
            MyDataPageVisibility::OlderSignIn => "an older sign-in",
            MyDataPageVisibility::AnySignIn => "any sign-in",
            MyDataPageVisibility::Described => "described only",
        };
        format!("| `{}` | {} | {until} | {erasure} | {sight} |\n", one.fields.replace(", ", "`, `"), one.purpose)
    };
    let lines: BTreeSet<String> = all_person_referencing_columns().iter().map(row).collect();
    lines.into_iter().collect()
}

#[test]
fn every_column_that_names_a_person_is_in_the_list() {
    let migrations = tree::texts(&["sql"]).filter(|(file, _)| file.in_any(&["crates/store/schema/"]));
    let tables: Vec<Table> = migrations.flat_map(|(_, text)| with_added(text)).collect();
    assert!(tables.len() > 100, "the schema was not found");
    none(&unlisted(&tables, &rows(&generated()).into_keys().collect(), tree::text(PATH).unwrap()));
}

#[test]
fn a_person_is_found_by_key_by_name_or_as_an_unexplained_id() {
    let sql = "CREATE TABLE loan (id UUID, lender UUID, old_resident_id TEXT, surety UUID, tool UUID, voter_id UUID, village_id UUID,
               FOREIGN KEY (county_id, lender) REFERENCES household (county_id, id));";
    let claims = "| `loan.lender`, `old_resident_id`, `tool` | a thing |";
    let found = unlisted(&with_added(sql), &BTreeSet::from(["loan.voter_id".to_owned()]), claims);
    finds(&found, &["loan.lender", "loan.old_resident_id", "loan.surety"]);
}

#[test]
fn each_kind_of_data_is_mentioned_and_has_one_set_of_terms() {
    let kinds = distinct_data_kinds();
    assert_eq!(kinds.iter().map(|one| one.holding).collect::<Vec<_>>(), PersonalDataKind::ALL);
    for one in all_person_referencing_columns() {
        let first = kinds.iter().find(|kind| kind.holding == one.holding).unwrap();
        assert_eq!(one, PersonalDataColumns { fields: one.fields, purpose: one.purpose, ..*first });
    }
}

#[test]
#[expect(clippy::disallowed_methods, reason = "it follows the switch of the snapshot tests")]
fn the_document_holds_the_list() {
    const RULE: &str = "|---|---|---|---|---|\n";
    let document = tree::text(PATH).unwrap();
    let (head, rest) = document.split_once(RULE).unwrap();
    let wanted = format!("{head}{RULE}{}{}", generated(), &rest[rest.find("\n## ").unwrap()..]);
    if std::env::var("INSTA_UPDATE").is_ok_and(|how| how == "always") {
        std::fs::write(tree::root().join(PATH), wanted).unwrap();
    } else {
        assert!(document == wanted, "{PATH} is out of date; run this test with INSTA_UPDATE=always");
    }
}
