//! One work has one promise and one status, and every page prints that status.

use crate::need_work::{outcome_form, page_of, take_up, taking_up};
use crate::page::{Page, Visitor};
use crate::town::{Town, on_both};
use civic::intake::need::Need;
use civic::people::organisation::OrganisationKind;
use civic::people::standing::StaffRole;
use store::UnauditedWriteReason;
use uuid::Uuid;

const VILLAGE: &str = "/p/429990101201";
const MATTER: &str = "/m/ZX-2026-001";

/// Statements that find a matter whose status and waits disagree. The demo and every run of the simulator must have none.
pub const CONTRADICTIONS: [(&str, &str); 2] = [
    ("an open status has no wait",
        "SELECT m.id FROM matter m WHERE m.county_id = $1 AND m.merged_into IS NULL AND m.phase NOT IN ('completed', 'declined', 'stopped')
             AND NOT EXISTS (SELECT 1 FROM wait w JOIN matter o ON o.county_id = $1 AND o.id = w.matter_id WHERE m.id IN (o.id, o.merged_into))
             AND NOT EXISTS (SELECT 1 FROM wait w JOIN need n ON n.county_id = $1 AND n.id = w.noun_id WHERE n.matter_id = m.id)"),
    ("an ended status owes an answer or work",
        "SELECT m.id FROM matter m JOIN matter o ON o.county_id = $1 AND m.id IN (o.id, o.merged_into) JOIN wait w ON w.matter_id = o.id
         WHERE m.county_id = $1 AND m.merged_into IS NULL AND m.phase IN ('completed', 'declined', 'stopped')
             AND (w.kind IN ('need_sort', 'doorstep_do', 'project_begin', 'project_finish', 'matter_talk', 'matter_arrange', 'matter_decide', 'matter_build')
                 OR (w.kind = 'need_answer' AND w.noun_id IN (SELECT id FROM need WHERE m.ended_on IS NULL OR raised_on > m.ended_on))
                 OR (w.kind = 'promise_keep' AND w.noun_id IN (SELECT id FROM promise WHERE source IN ('answer', 'job', 'resolution'))))"),
];

#[test]
#[ignore = "ci: generates the demo"]
fn in_the_demo_an_open_status_waits_and_an_ended_one_owes_nothing() {
    let (town, county) = crate::demo::shared();

    for (fault, sql) in CONTRADICTIONS {
        let found: Vec<(Uuid,)> = town.db.read_blocking(county, move |tx| tx.fetch_all(sql, &[])).unwrap();
        assert_eq!(found, [], "{fault}");
    }
}

pub fn raise(town: &Town, words: &str) -> Need {
    let form = town.visitor().get("/need?at=429990101201-H01").ok().need_form();
    crate::need::row(town, crate::need::code_of(&form.set("what", words).send().is(303)))
}

pub fn slip(town: &Town, need: &Need) -> Page {
    town.visitor().get(&format!("/s/{}", need.code.to_digit_string())).ok()
}

pub fn promise(clerk: &Visitor, need: &Need, title: &str, due: &str) {
    taking_up(clerk, need, title, title).set("outcome", "do").set("due", due).send().is(303);
}

fn arrange(clerk: &Visitor, title: &str, due: &str) -> crate::page::Form {
    let form = clerk.get(&format!("{MATTER}/job")).ok().form_ending("/job");
    form.set("title", title).set("doer", "村委会").set("due", due).set("estimate", "0")
}

/// The source, state and day of each promise.
fn list_promises(town: &Town) -> Vec<String> {
    let sql =
        "SELECT source || ' ' || state || ' ' || COALESCE(due_on, '-') FROM promise WHERE county_id = $1 ORDER BY 1";
    town.read(move |tx| tx.fetch_all::<(String,)>(sql, &[])).into_iter().map(|(promise,)| promise).collect()
}

pub fn open_report(town: &Town, who: &Visitor) -> Page {
    let sql = "SELECT id FROM promise WHERE county_id = $1 AND state <> 'void' ORDER BY source DESC LIMIT 1";
    let (id,): (Uuid,) = town.read(move |tx| tx.fetch_one(sql, &[]));
    who.get(&format!("/promises/{}/done", civic::id::PromiseId::from(id))).ok()
}

#[track_caller]
fn expect_everywhere(town: &Town, clerk: &Visitor, need: &Need, status: &str, token: &str) {
    for path in [MATTER, &format!("{MATTER}/card"), &format!("{VILLAGE}/matters"), &format!("{VILLAGE}/matters?as=csv")]
    {
        town.visitor().get(path).ok().says(status);
    }
    slip(town, need).says(status);
    page_of(clerk, need).ok().says(status);

    for path in ["/api/v1/matters", "/api/v1/matters/ZX-2026-001"] {
        town.visitor().get(path).ok().says(&format!("\"status\":\"{token}\""));
    }
    assert_eq!(town.verify().problems, []);
}

#[test]
fn a_job_takes_over_a_dated_yes_and_one_stop_ends_both() {
    on_both(|town| {
        let (clerk, need) = (town.staff(StaffRole::Committee, town.village), raise(town, "塘边的沟堵了"));
        slip(town, &need).shows("status-new");

        promise(&clerk, &need, "塘边的沟堵了", "2026-04-20");
        arrange(&clerk, "清沟", "2026-04-30").send().is(303);
        assert_eq!(list_promises(town), ["job open 2026-04-20"]);
        expect_everywhere(town, &clerk, &need, "办理中（共建）", "in_progress");
        crate::status_surfaces::check_surfaces(
            &[town.visitor(), clerk.clone()],
            "429990101201",
            "ZX-2026-001",
            "塘边的沟堵了",
            "办理中（共建）",
        );
        town.visitor().get(MATTER).says("完成时限：4月20日");
        let desk = clerk.get("/work").ok().says("办理中（共建）");
        assert_eq!(desk.text().matches("办理中（共建）").count(), 1, "one work has one row");

        open_report(town, &clerk).form_ending("/give-up").set("reason", "沟要随路一起改").send().is(303);
        expect_everywhere(town, &clerk, &need, "已终止", "stopped");
        slip(town, &need).says("沟要随路一起改");

        town.at("2026-05-05 9:00");
        town.staff(StaffRole::Committee, town.village).get("/work?tab=all").ok().hides("塘边的沟堵了");
    });
}

#[test]
fn a_job_that_is_only_a_part_leaves_the_yes_open() {
    on_both(|town| {
        let (clerk, need) = (town.staff(StaffRole::Committee, town.village), raise(town, "塘边的沟堵了"));
        promise(&clerk, &need, "塘边的沟堵了", "2026-04-20");
        arrange(&clerk, "先清沟口", "2026-04-15").tick("is_part", "1").send().is(303);
        assert_eq!(list_promises(town), ["answer open 2026-04-20", "job open 2026-04-15"]);

        open_report(town, &clerk).form_ending("/give-up").set("reason", "沟口不用清").send().is(303);
        expect_everywhere(town, &clerk, &need, "办理中（共建）", "in_progress");
    });
}

#[test]
fn the_upgrade_joins_a_stored_yes_and_its_job() {
    on_both(|town| {
        let (clerk, need) = (town.staff(StaffRole::Committee, town.village), raise(town, "塘边的沟堵了"));
        promise(&clerk, &need, "塘边的沟堵了", "2026-04-20");
        arrange(&clerk, "清沟", "2026-04-30").tick("is_part", "1").send().is(303);

        // The migration leaves every matter with the default status, and asks for a rebuild and for this job.
        town.write(|tx| {
            tx.execute("UPDATE matter SET phase = 'new', open_stage = NULL WHERE county_id = $1", &[])?;
            tx.execute("DELETE FROM status_count WHERE county_id = $1 AND n = 0", &[])?;
            tx.execute("UPDATE status_count SET phase = 'new', open_stage = '' WHERE county_id = $1", &[])?;
            Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
        });
        store::wait::rebuild_pending_tasks(&town.db, town.county).unwrap();
        let county = installation::select_county(&town.db, None).unwrap();
        app::decide::promise::backfill_promises(&town.app, &county).unwrap();

        assert_eq!(list_promises(town), ["answer void 2026-04-20", "job open 2026-04-20"]);
        expect_everywhere(town, &clerk, &need, "办理中（共建）", "in_progress");
        town.visitor().get(&format!("{VILLAGE}/matters?state=building")).ok().says("塘边的沟堵了");
    });
}

#[test]
fn merged_matters_keep_one_promise_with_the_earlier_day() {
    on_both(|town| {
        let clerk = town.staff(StaffRole::Committee, town.village);
        let (first, second) = (raise(town, "塘边的沟堵了"), raise(town, "沟里的水不走"));
        promise(&clerk, &first, "塘边的沟堵了", "2026-04-30");
        promise(&clerk, &second, "沟里的水不走", "2026-04-20");

        page_of(&clerk, &second).ok().form_ending("/merge").set("number", "ZX-2026-001").send().is(303);
        assert_eq!(list_promises(town), ["answer open 2026-04-20", "answer void 2026-04-20"]);
        expect_everywhere(town, &clerk, &second, "办理中（共建）", "in_progress");
    });
}

#[test]
fn a_need_that_is_merged_in_on_the_day_of_completion_opens_the_matter_again() {
    on_both(|town| {
        let (clerk, first) = (town.staff(StaffRole::Committee, town.village), raise(town, "塘边的沟堵了"));
        promise(&clerk, &first, "塘边的沟堵了", "2026-04-20");
        open_report(town, &clerk).form_ending("/done").set("note", "清过了").send().is(303);

        let second = raise(town, "沟里的水还是不走");
        page_of(&clerk, &second).ok().form_ending("/merge").set("number", "ZX-2026-001").send().is(303);
        slip(town, &second).shows("status-in_progress").shows("caveat-raised_again").omits("need-slip-done");
    });
}

#[test]
fn a_residents_no_stands_beside_the_status_everywhere() {
    on_both(|town| {
        let (clerk, need) = (town.staff(StaffRole::Committee, town.village), raise(town, "塘边的沟堵了"));
        promise(&clerk, &need, "塘边的沟堵了", "2026-04-20");
        let report = || open_report(town, &clerk).form_ending("/done").set("note", "清过了").send().is(303);

        report();
        expect_everywhere(town, &clerk, &need, "已办结", "completed");

        let question = slip(town, &need).forms().into_iter().find(|form| form.values("is").contains(&"not"));
        question.unwrap().press("is", "not").is(303);
        expect_everywhere(town, &clerk, &need, "办理中（共建），有异议", "in_progress");

        report();
        expect_everywhere(town, &clerk, &need, "已办结，有异议", "completed");
        crate::status_surfaces::check_surfaces(
            &[town.visitor(), clerk.clone()],
            "429990101201",
            "ZX-2026-001",
            "塘边的沟堵了",
            "已办结，有异议",
        );
        town.visitor().get("/api/v1/matters").says("\"caveat\":\"disputed\"");
    });
}

#[test]
fn a_discussion_promises_only_a_talk_and_can_end_without_work() {
    on_both(|town| {
        let (clerk, need) = (town.staff(StaffRole::Committee, town.village), raise(town, "塘要不要包出去"));
        let dated = taking_up(&clerk, &need, "塘怎么管", "塘怎么管").set("due", "2026-04-20").send();
        dated.is(422).shows("refusal-promise-only-discussed");

        take_up(&clerk, &need, "塘怎么管", "塘怎么管").is(303);
        assert!(list_promises(town).is_empty());
        expect_everywhere(town, &clerk, &need, "办理中（共谋）", "in_progress");
        town.visitor().get(MATTER).shows("adoption-discussed").omits("adoption-adopted");
        clerk.get("/work").ok().shows("work-kind-matter_talk");

        let ending = clerk.get(MATTER).ok().open("/m/{number}/end").ok().form_ending("/end");
        ending.set("reason", "大家都不想包").send().is(303).follow().says("大家都不想包");
        expect_everywhere(town, &clerk, &need, "已终止", "stopped");
        slip(town, &need).says("大家都不想包").omits("follow-up-offer-text");
        clerk.get("/work").ok().omits("work-kind-matter_talk");
    });
}

#[test]
fn a_need_that_was_passed_on_stays_open_and_is_never_late() {
    on_both(|town| {
        let (clerk, need) = (town.staff(StaffRole::Committee, town.village), raise(town, "水压太小"));
        page_of(&clerk, &need).ok().form_ending("/pass-on").set("referred_to", "镇水厂").send().is(303);

        crate::proposal::pass_night(town);
        town.at("2026-07-01 9:00");
        let clerk = town.staff(StaffRole::Committee, town.village);
        slip(town, &need).shows("status-referred").says("镇水厂").omits("days-over");
        clerk.get("/work?tab=all").ok().shows("status-referred");
        assert_eq!(crate::need::row(town, need.code).due, None);

        outcome_form(&clerk, &need).set("outcome", "answered").set("reply", "水厂换了泵").send().is(303);
        slip(town, &need).shows("status-completed").says("水厂换了泵");
    });
}

#[test]
fn a_changed_keeper_gets_the_faults() {
    on_both(|town| {
        town.put_organisation(OrganisationKind::VillagersCouncil, "柳塆理事会", town.hamlet);
        let (clerk, facility) = crate::manage::old(town);
        let name_keeper = |keeper: &str| {
            clerk.get(&format!("{facility}/edit")).ok().form_ending("/edit").set("manager", keeper).send().is(303);
        };
        let report = |words| town.visitor().get(&crate::manage::report(&town.visitor(), &facility, words)).ok();

        name_keeper("柳塆理事会");
        report("盖板松了").says("柳塆理事会");

        name_keeper("村委会");
        report("路面裂了").hides("柳塆理事会");
    });
}

#[test]
fn a_hand_over_renames_the_keeper_on_its_day_without_the_worker() {
    on_both(|town| {
        let council = town.put_organisation(OrganisationKind::VillagersCouncil, "柳塆理事会", town.hamlet);
        let (clerk, facility) = crate::manage::old(town);
        let number = facility.trim_start_matches("/f/");
        let pages = [format!("{facility}/plate"), "/facilities".to_owned(), format!("/api/v1/facilities/{number}")];

        let form = clerk.get(&format!("/matrix/facility/{number}")).ok().form_ending(number);
        form.set("role", "do").set("office", &council.to_string()).set("day", "2026-05-01").send().is(303);
        for page in &pages {
            town.visitor().get(page).ok().says("村委会").hides("柳塆理事会");
        }

        town.at("2026-05-01 9:00");
        for page in &pages {
            town.visitor().get(page).ok().says("柳塆理事会");
        }
    });
}

#[test]
fn the_upgrade_gives_the_faults_to_a_keeper_that_was_only_typed() {
    on_both(|town| {
        town.put_organisation(OrganisationKind::VillagersCouncil, "柳塆理事会", town.hamlet);
        let (_, facility) = crate::manage::old(town);
        let id =
            civic::id::FacilityId::from(crate::survey::ids(town, "SELECT id FROM facility WHERE county_id = $1")[0]);
        town.deed(move |uow| {
            let mut stored = uow.get(id)?;
            stored.sheet.typed_keeper = "柳塆理事会".to_owned();
            uow.update(&stored, civic::record::AuditVerb::Change).map(drop)
        });

        let county = installation::select_county(&town.db, None).unwrap();
        app::manage::keeper::upgrade_keepers(&town.app, &county).unwrap();

        assert_eq!(town.read(move |tx| tx.get(id)).sheet.typed_keeper, "");
        town.visitor().get(&format!("{facility}/plate")).ok().says("柳塆理事会");
        town.visitor().get(&crate::manage::report(&town.visitor(), &facility, "盖板松了")).ok().says("柳塆理事会");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_faults_slip_tells_its_answers_apart() {
    on_both(|town| {
        let (office, _) = town.office("养护站", town.township);
        crate::referral::assign(town, town.township, civic::lifecycle::matter::Category::Road, office);
        let (clerk, facility) = crate::manage::old(town);
        let slip = crate::manage::report(&town.visitor(), &facility, "井盖坏了");
        let fault = crate::manage::fault(&clerk, &facility);
        let open_form = |end| clerk.get(&fault).ok().form_ending(end);

        open_form("/answer").set("answer", "周三来换。").set("promised", "2026-04-15").send().is(303);
        open_form("/answer").set("answer", "改到周五。").set("promised", "2026-04-17").send().is(303);
        open_form("/mend").set("answer", "换好了。").send().is(303);
        town.visitor().get(&slip).ok().says("村委会答复了").says("村委会更新了处理安排").says("村委会报告已修好");
    });
}

#[test]
fn a_cancelled_work_order_reopens_its_fault() {
    on_both(|town| {
        let (clerk, facility) = crate::manage::old(town);
        let slip = crate::manage::report(&town.visitor(), &facility, "井盖坏了");
        let fault = clerk.get(&crate::manage::fault(&clerk, &facility)).ok();
        let order = crate::upkeep::ordered(town, &clerk, &fault.choose("work-order-give").path, "换井盖");
        town.visitor().get(&slip).ok().shows("work-order-answer");

        clerk.get(&order).ok().form_ending("/cancel").set("reason", "师傅不来了").send().is(303);
        for path in [&slip, &facility] {
            town.visitor().get(path).ok().omits("work-order-answer");
        }
        clerk.get("/work?tab=all").ok().shows("work-kind-fault_mend").omits("work-order-answer");
    });
}

#[test]
fn a_need_that_was_never_answered_ends_with_its_work() {
    on_both(|town| {
        let (clerk, need) = (town.staff(StaffRole::Committee, town.village), raise(town, "塘边的沟堵了"));
        crate::need_work::sort(&clerk, &need, "塘边的沟堵了").is(303);
        arrange(&clerk, "清沟", "2026-04-30").send().is(303);
        open_report(town, &clerk).form_ending("/done").set("note", "清过了").send().is(303);

        expect_everywhere(town, &clerk, &need, "已办结", "completed");
        slip(town, &need).shows("need-work-completed");
        assert_eq!(crate::wind_up::list_tasks(&clerk, "need_answer").len(), 0);
    });
}

#[test]
fn a_stop_is_no_refusal_and_its_answer_outlives_a_merge() {
    on_both(|town| {
        let (clerk, need) = (town.staff(StaffRole::Committee, town.village), raise(town, "塘边的沟堵了"));
        crate::need_work::sort(&clerk, &need, "塘边的沟堵了").is(303);
        arrange(&clerk, "清沟", "2026-04-30").send().is(303);
        open_report(town, &clerk).form_ending("/give-up").set("reason", "挖机进不去").send().is(303);
        slip(town, &need).shows("need-work-stopped").omits("adoption-not_adopted");

        let matter = need.matter;
        let number = town.read(move |tx| tx.get(matter)).number.unwrap().to_string();
        page_of(&clerk, &raise(town, "沟里的水不走")).form_ending("/merge").set("number", &number).send().is(303);
        slip(town, &need).shows("need-work-stopped");
    });
}

#[test]
fn a_disputed_work_is_not_merged_into_a_completed_one() {
    on_both(|town| {
        let clerk = town.staff(StaffRole::Committee, town.village);
        let (first, second) = (raise(town, "塘边的沟堵了"), raise(town, "沟里的水不走"));
        for (need, title) in [(&first, "塘边的沟堵了"), (&second, "沟里的水不走")] {
            promise(&clerk, need, title, "2026-04-20");
            let id = need.matter;
            let promise = town.read(move |tx| store::decide::promise::list_by_matter(tx, id)).remove(0);
            clerk
                .get(&format!("/promises/{}/done", promise.id))
                .form_ending("/done")
                .set("note", "清过了")
                .send()
                .is(303);
        }

        let question = slip(town, &second).forms().into_iter().find(|form| form.values("is").contains(&"not"));
        question.unwrap().press("is", "not").is(303);
        let merge = page_of(&clerk, &second).ok().form_ending("/merge").set("number", "ZX-2026-001");
        merge.send().shows("refusal-matter-disputed");
    });
}
