//! Whatever the layout of its journals, a quarter is published as it happened. `WUGONG_TEST_SEED=17,18` draws other quarters.

use super::invented::{Event, JOBS, MONTHS, Quarter};
use super::layout::{JournalFile, Layout, format_yuan};
use super::*;
use crate::lot::{Lot, seeds};
use civic::id::DoorstepId;
use civic::record::AuditVerb;
use regex::Regex;
use std::collections::BTreeMap;

fn lay_job(town: &Town, title: &'static str) -> String {
    let job = crate::doorstep::laid(town, &crate::doorstep::held(&committee(town)));
    let id = DoorstepId::parse(job.trim_start_matches("/doorstep/")).unwrap();

    town.deed(move |deed| {
        let mut job = deed.get(id)?;
        title.clone_into(&mut job.title);
        deed.update(&job, AuditVerb::Change)
    });
    job
}

fn approve_bill(town: &Town, cash: Cash, purpose: &str, fen: i64) {
    let form = crate::bill::form(town, &committee(town), cash.id, "", &format_yuan(fen)).set("purpose", purpose);
    let form = form.set("payee", &format!("{purpose}砂石场")).set("purse", &crate::bill::own(town, cash).to_string());

    crate::bill::sign(town, &crate::bill::sent(&form.set("witness", "任师傅")));
}

/// A mistyped date must stop the upload at its row, and nothing else may.
fn upload_file(town: &Town, month: &str, file: &JournalFile) {
    let form = township(town).get(&format!("{month}/list")).form_ending("/list");
    let mut page = form.upload("file", file.name, "application/octet-stream", &file.bytes).send();
    if file.name.ends_with(".xlsx") {
        page = page.form_ending("/list").set("sheet", "all").send();
    }

    if let Some(row) = file.stray_row {
        page = answer_questions(&page.is(422).says(&format!("第{row}行的日期")), "move");
    }
    page.is(303);
}

/// The clerk keeps every preset, and says the truth where the form asks.
fn answer_line(form: Form, number: usize, fieldset: &str, event: &Event) -> Form {
    let [link_field, item_field] = ["link", "item"].map(|name| format!("{name}-{number}"));
    let is_open =
        |form: &Form, field: &str| !form.values(field).is_empty() && form.value(field).unwrap_or_default().is_empty();

    let form = match event.reverses.as_ref().or(event.pays_bill.then_some(&event.mark)) {
        _ if !is_open(&form, &link_field) => form,
        None => form.set(&link_field, "separate"),
        Some(mark) => {
            let option =
                Regex::new(&format!(r#"value="((?:line|earlier|bill):[^"]*)"[^>]*>(?:<span>)?[^<]*{mark}"#)).unwrap();
            form.set(
                &link_field,
                &option.captures(fieldset).unwrap_or_else(|| panic!("{mark} is not offered: {fieldset}"))[1],
            )
        }
    };

    let needs_category = event.reverses.is_none() && !event.pays_bill && event.job.is_none();
    if needs_category && is_open(&form, &item_field) { form.set(&item_field, event.item) } else { form }
}

fn tie_lines(town: &Town, month: &str, events: &[&Event]) {
    let page = committee(town).get(month).ok();
    let html = page.html();
    let mut form = page.form_ending("/ties");

    let fieldsets: Vec<&str> =
        html.split("<fieldset>").skip(1).filter(|part| part.contains(r#"<b class="nb">"#)).collect();
    assert_eq!(fieldsets.len(), events.len());

    for (number, fieldset) in (1..).zip(fieldsets) {
        let (title, amount) = fieldset.split_once("</legend>").unwrap().0.split_once("<b ").unwrap();
        let side = |event: &Event| {
            if event.fen < 0 {
                "冲销"
            } else if event.is_income {
                "收入"
            } else {
                "支出"
            }
        };

        let event =
            events.iter().find(|event| title.contains(&event.mark) && amount.contains(side(event))).expect(title);
        form = answer_line(form, number, fieldset, event);
    }
    form.send().is(303);
}

fn compare_sheet(town: &Town, sheet: &Page, quarter: &Quarter, month: usize) {
    let json = town.visitor().get(&format!("/api/v1{}", sheet.path)).ok().html();
    let sheet: serde_json::Value = serde_json::from_str(&json).unwrap();

    let totals =
        ["came_fen", "went_fen", "closing_fen"].map(|name| sheet["month_end"]["totals"][name].as_i64().unwrap());
    assert_eq!(totals, quarter.sum_month(month));

    let mut sums: BTreeMap<String, i64> = BTreeMap::new();
    for line in sheet["lines"].as_array().unwrap() {
        *sums.entry(line["item"].as_str().unwrap().to_owned()).or_default() += line["amount_fen"].as_i64().unwrap();
    }
    sums.retain(|_, sum| *sum != 0);
    assert_eq!(sums, quarter.sum_by_category(month));
}

fn play_quarter(town: &Town, seed: u64) {
    eprintln!("WUGONG_TEST_SEED={seed}");
    let lot = &mut Lot::new(seed);
    let quarter = Quarter::invent(lot);

    let cash = open_before_switch(town);
    let jobs = JOBS.map(|title| lay_job(town, title));
    quarter.open_bills.iter().for_each(|(purpose, fen)| approve_bill(town, cash, purpose, *fen));
    town.at("2026-05-04 9:00");
    crate::month_end::closed(town, cash, true);

    for month in MONTHS {
        town.at(&format!("2026-{:02}-28 9:00", month + 1));
        let path = open_month(town, cash);

        // Each upload replaces the one before it, so a month tries several layouts.
        for _ in 0..3 {
            let layout = Layout::draw(lot);
            let file = layout.write(lot, &quarter, month);
            eprintln!("{layout:?}\n{}", file.text);
            upload_file(town, &path, &file);

            let list = town.read(move |tx| store::cash::month_end::list_by_book(tx, cash.id, None, 1)).remove(0).agency;
            let list = list.unwrap();
            let balances = [list.opening, list.closing()].map(Fen::as_i64);
            assert_eq!(balances, [month - 1, month].map(|ended| quarter.sum_month(ended)[2]));
        }

        tie_lines(town, &path, &quarter.events.iter().filter(|event| event.month == month).collect::<Vec<_>>());
        compare_sheet(town, &check(town), &quarter, month);

        for (position, job) in jobs.iter().enumerate() {
            assert_eq!(sum_paid_for_job(town, job).as_i64(), quarter.sum_job(position, month), "{job}");
        }
        assert_eq!(cash.balances(town).total().as_i64(), quarter.sum_month(month)[2]);
    }

    assert_eq!(list_tasks(&committee(town), "bill_pay").len(), 1, "only the bill that nobody paid stays open");
    assert!(list_tasks(&township(town), "month_gap").is_empty());
    assert_eq!(town.verify().problems, []);
}

#[test]
fn an_invented_quarter_is_published_as_it_happened() {
    on_both(|town| play_quarter(town, 1));
}

#[test]
fn invented_quarters_in_many_layouts_are_published_as_they_happened_on_sqlite() {
    for seed in seeds(&[2, 3, 4, 5]).0 {
        play_quarter(&Town::on_sqlite(), seed);
    }
}
