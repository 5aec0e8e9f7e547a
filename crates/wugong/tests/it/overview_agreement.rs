//! Board, wall, table, file, list and report give one number for one figure, whether or not the worker runs.

use crate::annual_report::{publish, report_form};
use crate::need_work::{outcome_form, taking_up};
use crate::overview::{read_figure, refresh};
use crate::overview_figures::{add_up_rows, check_figures, list_figures};
use crate::page::Visitor;
use crate::status::{open_report, promise, raise, slip};
use crate::town::{Town, on_both};
use civic::id::PlaceId;
use civic::overview::{EXPORTED_MEASURES, LATE_RECORD_MEASURES, TABLE_MEASURES};
use civic::people::standing::StaffRole;
use civic::programme::measure::Measure;
use civic::token::StrEnum;
use std::collections::BTreeMap;

const COUNTY: &str = "/p/429990000000";
const BOARD: &str = "/p/429990000000/overview";

pub fn publish_need(town: &Town, code: &str, village: PlaceId, title: &str) {
    let clerk = town.staff(StaffRole::Committee, village);
    let form = town.visitor().get(&format!("/need?at={code}")).ok().need_form();
    let need = crate::need::row(town, crate::need::code_of(&form.set("what", title).send().is(303)));
    taking_up(&clerk, &need, title, title).send().is(303);
}

fn clerk(town: &Town) -> Visitor {
    town.staff(StaffRole::Committee, town.village)
}

fn answer_privately(town: &Town, words: &str) {
    let need = raise(town, words);
    outcome_form(&clerk(town), &need).set("outcome", "answered").set("reply", "到村委会填表").send().is(303);
}

fn read_csv(who: &Visitor, path: &str) -> Vec<Vec<String>> {
    who.get(path).ok().html().lines().map(|line| line.split(',').map(str::to_owned).collect()).collect()
}

/// In the measure's stored unit.
fn parse_cell(measure: Measure, cell: &str) -> i64 {
    let hundredths = civic::money::Fen::parse_yuan(cell).unwrap().as_i64();
    hundredths / importers::report_file::hundredths_per_unit(measure)
}

/// Compares every figure of a county's running year. `reported` has the figures of a report up to today.
fn check_agreement(anybody: &Visitor, county: &str, year: i16, reported: &BTreeMap<String, i64>) {
    let board = format!("{county}/overview?year={year}");
    for view in ["", "&view=wall", "&view=places"] {
        check_figures(anybody, &anybody.get(&format!("{board}{view}")).ok());
    }

    let listed = |measure: Measure| add_up_rows(anybody, &format!("{county}/figures/{}", measure.as_str()));
    let table = read_csv(anybody, &format!("{board}&view=places&as=csv"));
    for (measure, cell) in TABLE_MEASURES.into_iter().chain([Measure::OpenMatters]).zip(&table.last().unwrap()[1..]) {
        assert_eq!(parse_cell(measure, cell), listed(measure), "the table's file: {measure:?}");
    }

    let export = read_csv(anybody, &format!("{board}&as=csv"));
    let with_list =
        |measure: &Measure| !matches!(measure, Measure::Duties | Measure::LateDuties) && !measure.is_private();
    for ((measure, _), cell) in
        EXPORTED_MEASURES.into_iter().zip(&export[1][3..]).filter(|((measure, _), _)| with_list(measure))
    {
        assert_eq!(parse_cell(measure, cell), listed(measure), "the export: {measure:?}");
    }

    let on_board = EXPORTED_MEASURES
        .map(|(measure, _)| measure)
        .into_iter()
        .chain(LATE_RECORD_MEASURES)
        .chain([Measure::Branches]);
    for measure in on_board.filter(|measure| !measure.is_state_of_today()) {
        assert_eq!(reported[measure.as_str()], listed(measure), "the report: {measure:?}");
    }
}

fn publish_report(town: &Town) -> BTreeMap<String, i64> {
    let month = civic::overview::format_month_key(town.today());
    let report = publish(&report_form(&town.staff(StaffRole::County, town.root)).set("month", &month));
    let json: serde_json::Value =
        serde_json::from_str(&town.visitor().get(&format!("/api/v1{}", report.path)).ok().html()).unwrap();

    let read = |figure: &serde_json::Value| {
        (figure["measure"].as_str().unwrap().to_owned(), figure["value"].as_i64().unwrap())
    };
    json["figures"].as_array().unwrap().iter().map(read).collect()
}

#[test]
fn every_figure_agrees_in_mid_month_right_after_a_write_with_the_worker_stopped() {
    on_both(|town| {
        town.staff_account(StaffRole::Committee, town.village);
        let mended = raise(town, "塘边的沟堵了");
        promise(&clerk(town), &mended, "塘边的沟堵了", "2026-04-20");
        open_report(town, &clerk(town)).form_ending("/done").set("note", "清过了").send().is(303);
        refresh(town);

        let question = slip(town, &mended).forms().into_iter().find(|form| form.values("is").contains(&"not"));
        question.unwrap().press("is", "done").is(303);
        promise(&clerk(town), &raise(town, "村口的灯不亮"), "村口的灯不亮", "2026-04-20");
        (1..=5).for_each(|n| answer_privately(town, &format!("第{n}户问养老保险")));

        let (committee, supervision, _, project) = crate::acceptance::finished(town);
        let gift = crate::contribution::entered(&committee, &project, "750");
        supervision.get(&gift).ok().form_ending("/confirm").send().is(303);
        town.at("2026-07-15 10:00");

        let reported = publish_report(town);
        assert_eq!([reported["needs"], reported["confirmed_results"], reported["given_money"]], [8, 1, 75_000]);
        assert!(reported["late_promises"] > 0);
        assert_eq!(read_figure(&town.visitor(), BOARD, "late_promises"), Some(reported["late_promises"]));
        town.visitor().get("/promises?at=429990000000").ok().says(&format!("超期 {}", reported["late_promises"]));
        check_agreement(&town.visitor(), COUNTY, 2026, &reported);

        refresh(town);
        check_agreement(&town.visitor(), COUNTY, 2026, &reported);
    });
}

#[test]
fn the_public_counts_private_needs_only_from_five_on() {
    on_both(|town| {
        let count = |who: &Visitor| read_figure(who, "/p/429990101201/overview", "figures/needs").unwrap();
        publish_need(town, "429990101201", town.village, "塘怎么管");
        (1..=4).for_each(|n| answer_privately(town, &format!("第{n}户问养老保险")));
        assert_eq!([count(&town.visitor()), count(&clerk(town))], [1, 5]);

        answer_privately(town, "想申请低保");
        assert_eq!([count(&town.visitor()), count(&clerk(town))], [6, 6]);

        // Neither a day nor a hamlet narrows them down, and no list has them.
        for path in
            ["/p/429990101201/figures/needs?from=2026-04-12&until=2026-04-12", "/p/429990101201-H01/figures/needs"]
        {
            assert!(add_up_rows(&town.visitor(), path) <= 1, "{path}");
        }
        assert_eq!(add_up_rows(&town.visitor(), "/p/429990101201/figures/private_needs"), 0);
    });
}

#[test]
fn the_year_before_ends_on_the_same_day() {
    on_both(|town| {
        publish_need(town, "429990101201", town.village, "塘怎么管");
        town.at("2026-04-25 9:00");
        publish_need(town, "429990101201", town.village, "路怎么修");

        for (moment, words) in [("2027-04-20 9:00", "上年同期1件"), ("2027-04-25 9:00", "上年同期2件")] {
            town.at(moment);
            town.visitor().get(BOARD).ok().says(words);
            refresh(town);
            town.visitor().get(BOARD).ok().says(words);
        }
    });
}

#[test]
fn a_result_on_the_committees_word_alone_is_not_confirmed() {
    on_both(|town| {
        town.staff_account(StaffRole::Committee, town.village);
        crate::survey::settle(town, 12);
        let need = raise(town, "塘边的沟堵了");
        promise(&clerk(town), &need, "塘边的沟堵了", "2026-04-20");

        let report = open_report(town, &clerk(town)).form_ending("/done").set("note", "清过了");
        report.clone().set("beneficiaries", "5000户").send().is(422).says("户册上的12户");
        report.set("beneficiaries", "塘边12户").send().is(303);

        let board = town.visitor().get(BOARD).ok().says("其中群众或监督确认0件");
        assert!(list_figures(&board).iter().any(|(href, count)| href.contains("outcome=done") && *count == 1));
    });
}
