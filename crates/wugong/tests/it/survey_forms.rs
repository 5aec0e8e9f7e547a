//! Questionnaires against reference results: three invented cases and ten public XLSForms.

use crate::town::Town;
use civic::token::StrEnum;
use serde_json::{Value, json};
use surveys::answer::{AnswerState, RawAnswer};
use surveys::import::{FindingKind as K, asks_forbidden_data, parse_pasted_text, read_xlsform, write_xlsform};

fn read(name: &str) -> Option<Vec<u8>> {
    let Ok(folder) = std::env::var("WUGONG_TEST_REFERENCES") else {
        eprintln!("SKIPPED: WUGONG_TEST_REFERENCES is not set");
        return None;
    };
    Some(std::fs::read(format!("{folder}/survey/{name}")).unwrap())
}

fn read_json(name: &str) -> Option<Value> {
    read(name).map(|bytes| serde_json::from_slice(&bytes).unwrap())
}

fn sheets(name: &str) -> Vec<table::Sheet> {
    table::Book::read(&read(name).unwrap(), table::Limits::OFFICE).unwrap().sheets
}

#[test]
fn branches_faults_and_pasted_text_equal_the_references() {
    let Some(expected) = read_json("09-branches.expected.json") else { return };
    let form = read_xlsform(&sheets("09-branches.xlsx"), asks_forbidden_data).questionnaire;
    let pages: Vec<Vec<_>> = form
        .split_into_pages()
        .into_iter()
        .map(|page| form.questions[page].iter().map(|one| &one.name).collect())
        .collect();
    assert_eq!(json!(pages), expected["pages_without_script"]);
    assert_eq!(read_xlsform(&write_xlsform("问卷", "form", &form), asks_forbidden_data).questionnaire, form);
    for (n, paper) in read_json("09-branches.json").unwrap()["paper_sheets"].as_array().unwrap().iter().enumerate() {
        let raw = form.questions.iter().map(|one| {
            let typed = paper[&one.name].as_str().unwrap_or_default();
            let ticks = typed.split(' ').filter_map(|name| one.choices.iter().position(|it| it.name == name)).collect();
            RawAnswer { ticks, text: if one.choices.is_empty() { typed } else { "" }.to_owned() }
        });
        for (one, answer) in form.questions.iter().zip(form.clean_sheet(&raw.collect::<Vec<_>>())) {
            let state = match answer.state {
                AnswerState::NotAsked => "(not asked)",
                AnswerState::Blank => "(blank)",
                AnswerState::Invalid(_) => "(invalid)",
                AnswerState::Valid { .. } => paper[&one.name].as_str().unwrap(),
            };
            assert_eq!(state, expected["sheets"][n][&one.name], "sheet {n}, {}", one.name);
        }
    }

    let found = read_xlsform(&sheets("10-faults.xlsx"), asks_forbidden_data).findings;
    let found = found.iter().map(|one| {
        json!({"sheet": "survey", "row": one.row, "name": one.name.split([' ', ':', ';']).next(),
        "finding": one.kind.as_str().replace('_', "-")})
    });
    assert_eq!(found.collect::<Value>(), read_json("10-faults.expected.json").unwrap()["findings"]);

    let pasted = parse_pasted_text(&String::from_utf8(read("11-pasted.txt").unwrap()).unwrap());
    let all = &pasted.questionnaire.questions;
    let questions = all.iter().enumerate().map(|(at, one)| {
        let unless = one.relevant.as_ref().map(|it| {
            let source = it.list_sources().pop_first().unwrap();
            let skips = all[source].choices.iter().find(|option| !it.holds(&vec![option.name.clone(); at], None)).unwrap();
            json!({ &all[source].number: skips.label.as_str() })
        });
        let mut fields = json!({
            "number": one.number, "type": one.kind, "label": one.label.as_str(), "options": one.list_box_labels(at), "heading": one.heading.0.first(),
            "most": one.find_limits(at).1.map(|n| n / surveys::condition::UNIT), "unless": unless,
            "words_for": one.choices.iter().find(|it| it.opens_words).map(|it| it.label.as_str()),
        });
        fields.as_object_mut().unwrap().retain(|_, value| !value.is_null() && *value != json!([]));
        fields
    });
    let findings: Value = pasted
        .findings
        .iter()
        .map(|one| json!({"line": one.row, "finding": one.kind.as_str().replace('_', "-")}))
        .collect();
    assert_eq!(
        json!({"title": pasted.title, "questions": questions.collect::<Value>(), "findings": findings}),
        read_json("11-pasted.expected.json").unwrap()
    );
}

#[test]
fn each_public_form_gets_a_preview_and_keeps_what_the_references_keep_on_sqlite() {
    let Some(expected) = read_json("forms/expected.json") else { return };
    let town = Town::on_sqlite();
    let (host, mut wrong) = (crate::resolution::committee(&town), Vec::new());
    for (name, expected) in expected.as_object().unwrap() {
        let path = format!("forms/{name}");
        // The references count before the check for forbidden questions.
        let form = read_xlsform(&sheets(&path), |_| false);
        let rows = |kind| form.findings.iter().filter(|one| one.kind == kind).map(|one| one.row).collect::<Value>();
        for (field, ours) in [
            ("kept", json!(form.questionnaire.count_questions())),
            ("rows_that_identify", rows(K::Identifies)),
            ("rows_that_lose_a_check", rows(K::LostCheck)),
        ] {
            wrong.extend((ours != expected[field]).then(|| format!("{name} {field}: {ours}, not {}", expected[field])));
        }
        let preview = crate::field_survey::paste_form(&host)
            .upload("file", name, "application/zip", &read(&path).unwrap())
            .send()
            .is(303)
            .follow()
            .ok()
            .text();
        let survey = sheets(&path).into_iter().find(|it| it.name == "survey").unwrap();
        let column = survey.rows[0].cells.iter().position(|head| head == "name").unwrap();
        for row in
            survey.rows.iter().filter(|row| expected["rows_left_out"].as_array().unwrap().contains(&json!(row.number)))
        {
            wrong.extend(
                (!preview.contains(row.get(column))).then(|| format!("{name}: row {} is not listed", row.number)),
            );
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
