//! A jump of the clock ends and deletes nothing until somebody confirms the date.

use crate::need::{code_of, filled, row};
use crate::page::Visitor;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;
use civic::time::Day;
use wugong::work::{LogSchedule, Worker};

#[test]
fn a_year_ahead_counts_nothing_until_the_operator_confirms_the_date() {
    on_both(|town| {
        crate::survey::settle(town, 12);
        let survey = crate::survey::made(town, &committee(town), &town.public_matter(town.hamlet, "修沟"));
        let id = civic::id::SurveyId::parse(survey.rsplit('/').next().unwrap()).unwrap();
        let is_counted = || town.read(move |tx| tx.get(id)).outcome.is_some();

        // Unlike a demo, a real county skips no days on purpose.
        let app = town.app_with(|setup| setup.passage = None);
        let work_at = |moment| {
            town.at(moment);
            Worker::new(app.clone()).seal_entries_and_run_periodic_work(&mut Default::default()).unwrap();
            let officer = Visitor::new(site::build_router(app.clone()), town.runtime.clone(), crate::town::HOST);
            officer.set_cookie(
                web::SESSION_COOKIE,
                &town.staff(StaffRole::County, town.root).cookie(web::SESSION_COOKIE).unwrap(),
            );
            officer
        };

        work_at("2026-04-12 10:00");
        work_at("2027-04-12 10:00").get("/work").ok().shows("work-kind-operating_mend");
        work_at("2026-04-13 10:00").get("/work").ok().omits("work-kind-operating_mend");
        let form = work_at("2027-04-13 10:00").get("/operator").ok().form("/operator/mended");
        form.clone().set("day", "2026-04-13").send().is(422).says("不一样");
        assert!(!is_counted());

        form.set("day", "2027-04-13").send().is(303);
        work_at("2027-04-13 10:20");
        assert!(is_counted());
        assert_eq!(town.verify().problems, []);
    });
}

/// Starts the worker of a real county at that moment. Unlike a demo, it skips no days on purpose.
fn start_worker_at(town: &Town, moment: &str) {
    town.at(moment);
    let worker = Worker::new(town.app_with(|setup| setup.passage = None));
    worker.seal_entries_and_run_periodic_work(&mut Default::default()).unwrap();
}

#[test]
fn a_server_may_be_off_for_fifteen_days_on_sqlite() {
    let town = Town::on_sqlite();
    let has_fault_at = |moment| {
        start_worker_at(&town, moment);
        !town.read(store::operating::list_faults).is_empty()
    };
    assert_eq!(["2026-04-12", "2026-04-27", "2026-05-13"].map(has_fault_at), [false, false, true]);
}

#[test]
fn deadlines_from_a_clock_that_ran_a_year_ahead_are_set_anew_once() {
    on_both(|town| {
        let send_need = |what| code_of(&filled(&town.visitor(), what, "西巷").send().is(303));
        let due = |code| row(town, code).due.unwrap().day;
        crate::danger::desks(town);
        start_worker_at(town, "2026-04-13 10:00");
        let sound = send_need("路灯不亮");
        let sound_due = due(sound);

        start_worker_at(town, "2027-04-12 10:00");
        let danger = crate::danger::wire(town, &town.visitor());
        let misdated = send_need("沟堵了");
        let days = town.today().days_until(due(misdated));

        for (moment, left) in [("2026-04-13 11:00", "还有2小时"), ("2026-04-13 11:40", "还有1小时20分")] {
            start_worker_at(town, moment);
            town.visitor().get(&format!("/s/{}", danger.code.to_digit_string())).ok().says(left);
            assert_eq!((due(sound), due(misdated)), (sound_due, town.today().plus_days(days)));
        }
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_clock_that_is_some_days_behind_shortens_no_deadline_on_sqlite() {
    let town = Town::on_sqlite();
    start_worker_at(&town, "2026-04-20");
    let code = code_of(&filled(&town.visitor(), "路灯不亮", "西巷").send().is(303));
    let due = row(&town, code).due;

    start_worker_at(&town, "2026-04-14");
    assert_eq!(row(&town, code).due, due);
}

#[test]
fn without_a_witness_the_worker_signs_one_day_beyond_the_time_that_has_passed_on_sqlite() {
    const HOUR_MS: u64 = 3_600_000;
    let town = Town::on_sqlite();
    std::fs::write(town.data.join("signing.key"), "07".repeat(32)).unwrap();
    let worker = Worker::new(town.app_with(|setup| {
        setup.passage = None;
        setup.log.signing_key_file = Some(town.data.join("signing.key"));
    }));
    let last_signed = |schedule: &mut LogSchedule, moment: &str, hours: u64| {
        town.at(moment);
        town.seal();
        worker.advance_due_logs(schedule, hours * HOUR_MS, &|| false);
        town.read(store::record::log::list_restores_and_last_day).last().unwrap().day.to_string()
    };

    let mut running = LogSchedule::default();
    assert_eq!(last_signed(&mut running, "2026-04-13 0:10", 0), "2026-04-12");
    assert_eq!(last_signed(&mut running, "2026-04-14 0:10", 24), "2026-04-13");

    // It starts again with the clock seven days ahead.
    let mut restarted = LogSchedule::default();
    assert_eq!(last_signed(&mut restarted, "2026-04-21 9:00", 0), "2026-04-14");
    assert_eq!(last_signed(&mut restarted, "2026-04-22 8:00", 23), "2026-04-14");
    assert_eq!(last_signed(&mut restarted, "2026-04-22 10:00", 25), "2026-04-15");

    // Nobody corrects the date, so the machine was only off.
    assert_eq!(last_signed(&mut restarted, "2026-05-06 10:00", 15 * 24 + 1), "2026-05-05");
}

#[test]
fn a_start_in_2023_names_the_clock_on_sqlite() {
    let refusal =
        installation::packs::load_all_rule_packs(None, Day::new(2023, 1, 1).unwrap()).unwrap_err().to_string();
    assert!(refusal.contains("时钟是2023-01-01") && refusal.contains("Set the clock"), "{refusal}");
}
