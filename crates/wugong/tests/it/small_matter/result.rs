//! The result of a finished matter, in the gallery and in the store.

use super::{COUNCIL, MATTER, Road, attach, follow, take_task};
use crate::town::{Town, on_both};
use civic::lifecycle::result::{MatterResult, Verdict};
use civic::money::Fen;
use civic::people::standing::StaffRole;
use store::lifecycle::matter::PlaceListScope;
use store::lifecycle::result::{self, ResultFilter};

const GALLERY: &str = "/p/429990000000/results";

fn list_results(town: &Town) -> Vec<MatterResult> {
    town.read(|tx| result::list(tx, &ResultFilter::new(PlaceListScope::County), 12))
}

fn report_lamps(road: &Road<'_>) {
    let form = attach(take_task(&road.clerk, "/done").form_ending("/done"), "photo", 2);
    assert_eq!(form.value("result_name"), Some(""), "the name is preset with nothing");
    road.send(form, &[("result_name", "六盏<b>路灯")]);
}

#[test]
fn a_job_has_one_result_with_its_name_doer_cost_and_verdict() {
    on_both(|town| {
        let road = Road::begin(town, "discuss");
        road.arrange(COUNCIL);
        road.public(GALLERY).shows("results-none");

        let job = follow(&road.council, &road.council.get("/work/organisation").ok(), "/doorstep/");
        road.report(&road.clerk.get(&job.path).ok(), &[("result_name", "六级石台阶")]);
        assert_eq!(list_results(town)[0].cost, None, "an unpaid bill is no cost");
        road.approve();
        road.send(take_task(&road.supervisor, "-001/check").form_ending("/check"), &[]);
        road.pay();
        road.send(Road::verdict_form(&road.public(&road.slip)).unwrap().pressed("is", "done"), &[]);

        let [result] = list_results(town).try_into().unwrap();
        assert_eq!((result.name(), result.title()), ("六级石台阶", "塘边要修"));
        assert_eq!(
            (result.cost, result.households, result.verdict),
            (Some(Fen::new(250_000)), Some(12), Verdict::Confirmed)
        );
        assert_eq!((result.doers[0].name.as_str(), result.keepers[0].name.as_str()), (COUNCIL, COUNCIL));

        let gallery =
            road.public(GALLERY).says("一起办成1件事").says("12户受益，花费2,500元").says("4月办成").says("原来");
        gallery.click("六级石台阶").ok().says("塘边要修").says("六级石台阶");
        road.public("/f/ZX-2026-002").says("六级石台阶");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_gallery_of_results_is_narrowed_by_place_period_and_words() {
    on_both(|town| {
        let road = Road::begin(town, "do");
        report_lamps(&road);

        for query in ["", "?from=2026-01-01&until=2026-12-31&outcome=done", "?q=%E8%B7%AF%E7%81%AF", "?from=x&after=-1"]
        {
            for code in ["429990000000", "429990101000", "429990101201", "429990101201-H01"] {
                road.public(&format!("/p/{code}/results{query}")).says("六盏<b>路灯").says("共1件");
            }
        }
        for query in [
            "from=2025-01-01&until=2025-12-31",
            "outcome=failed",
            "q=%25",
            "category=care",
            "after=2026-01-01_ZX-2026-001",
        ] {
            road.public(&format!("{GALLERY}?{query}")).hides("六盏").shows("error-missing-title");
        }
    });
}

#[test]
fn a_residents_no_stays_on_the_result_until_a_resident_confirms() {
    on_both(|town| {
        let road = Road::begin(town, "do");
        report_lamps(&road);
        let judge =
            |verdict| road.send(Road::verdict_form(&road.public(&road.slip)).unwrap().pressed("is", verdict), &[]);

        judge("not");
        assert_eq!(list_results(town), []);

        let form = take_task(&road.clerk, "/done").form_ending("/done");
        assert_eq!(form.value("result_name"), None, "the name is asked once");
        road.send(form, &[("note", "又换了一盏")]);
        road.public(GALLERY).says("六盏<b>路灯").shows("caveat-disputed");
        road.public(MATTER).shows("caveat-cause-residents_no").omits("summary-ask");

        judge("done");
        road.public(GALLERY).says("六盏<b>路灯").omits("caveat-disputed");
    });
}

#[test]
fn a_failure_stays_in_the_gallery_with_its_reason() {
    on_both(|town| {
        let road = Road::begin(town, "do");
        road.send(take_task(&road.clerk, "/done").form_ending("/give-up"), &[("reason", "那块地是基本农田")]);

        road.public(GALLERY)
            .says("一起办成0件事")
            .shows("result-outcome-failed")
            .says("那块地是基本农田")
            .says("4月停办");
        road.public(&format!("{GALLERY}?outcome=done")).hides("基本农田");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_matter_that_leaves_public_view_has_no_result() {
    on_both(|town| {
        let road = Road::begin(town, "do");
        report_lamps(&road);
        road.public(GALLERY).says("六盏");

        let township = town.staff(StaffRole::Township, town.township);
        township
            .get(MATTER)
            .ok()
            .open("/m/{number}/private")
            .ok()
            .form_ending("/private")
            .tick("own_affair", "1")
            .send()
            .is(303);

        road.public(GALLERY).hides("六盏").says("共0件");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn verify_finds_a_changed_outcome() {
    on_both(|town| {
        let store_cost = |statement| {
            town.write(move |tx| {
                tx.execute(statement, &[]).map(|_| tx.commit_unaudited(store::UnauditedWriteReason::Index, ()))
            });
        };
        report_lamps(&Road::begin(town, "do"));
        store_cost("UPDATE matter SET cost_fen = 1 WHERE county_id = $1");

        let problems = town.verify().problems;
        assert!(
            matches!(problems[..], [store::record::verify::VerifyProblem::Index { table: "status", .. }]),
            "{problems:?}"
        );
        store_cost("UPDATE matter SET cost_fen = NULL WHERE county_id = $1");
    });
}

#[test]
fn an_answer_that_says_done_names_the_result() {
    on_both(|town| {
        let clerk = town.staff(StaffRole::Committee, town.village);
        town.visitor().get(super::HOME).ok().open("/need").ok().need_form().set("what", "桥头的灯不亮").send().is(303);
        let form = take_task(&clerk, "/needs/5")
            .form_ending("/sort")
            .set("outcome", "do")
            .set("title", "桥头的灯不亮")
            .tick("is_done", "1");

        form.clone().set("result_name", &"灯".repeat(31)).send().is(422).says("30");
        form.set("result_name", "桥头的新路灯").send().is(303);
        assert_eq!(list_results(town)[0].name(), "桥头的新路灯");
    });
}
