//! Promises: four sources make them, the post calls them done, raisers judge them, and residents remind.

use crate::need::{code_of, filled, row};
use crate::need_work::page_of;
use crate::page::{Form, Page, Visitor};
use crate::resolution::{committee, object, photo, resolved_and_posted};
use crate::town::{Town, on_both};
use civic::id::ResidentId;
use civic::lifecycle::code::ReceiptCode;
use civic::people::standing::StaffRole;
use uuid::Uuid;

const LIST: &str = "/promises?at=429990101201";
const HOME: &str = "/p/429990101201-H01";
const TITLE: &str = "巷口的坑";
const GRAVEL: &str = "明天拉两车碎石垫上。";

/// The page of the newest promise.
pub fn newest(town: &Town) -> String {
    let (id,): (Uuid,) =
        town.read(|tx| tx.fetch_one("SELECT id FROM promise WHERE county_id = $1 ORDER BY id DESC LIMIT 1", &[]));
    format!("/promises/{id}")
}

/// The form that calls a promise done, with a sentence.
pub fn done(who: &Visitor, promise: &str) -> Form {
    who.get(&format!("{promise}/done")).ok().form_ending("/done").set("note", "碎石垫好了")
}

/// The holder of a slip answers `done` or `not`.
pub fn judge(town: &Town, code: ReceiptCode, promise: &str, is: &str) -> Page {
    town.visitor()
        .get(&format!("/s/{}", code.to_digit_string()))
        .ok()
        .form_ending(promise)
        .press("is", is)
        .is(303)
        .follow()
        .ok()
}

/// The form that answers a sorted need with a promise.
pub fn answer(town: &Town, code: ReceiptCode, due: &str) -> Form {
    let form = page_of(&committee(town), &row(town, code)).ok().form_ending("/answer");
    form.set("outcome", "do").set("reply", GRAVEL).set("due", due)
}

/// A promise with a day for the answer "let us discuss it", as earlier releases stored it.
pub fn store_yes(town: &Town, slip: &str, due: &str) {
    let need = row(town, ReceiptCode::parse(slip.split('?').next().unwrap()).unwrap());
    let due = civic::time::Day::parse(due).unwrap();

    town.deed(move |deed| {
        let matter = deed.get(need.matter)?;
        let terms = civic::decide::promise::source::PromiseTerms::from_need_answer(
            &need,
            &matter,
            None,
            Some(due),
            need.raised,
        );
        let promise = terms.unwrap().to_promise(deed.new_id()).unwrap();
        deed.insert(&promise, civic::record::AuditVerb::Create)
    });
}

/// The slip of a public need that waits for its answer.
pub fn raised(town: &Town, raiser: &Visitor) -> ReceiptCode {
    let code = code_of(&filled(raiser, "巷口有个大坑", "西巷口").send().is(303));
    crate::need_work::sort(&committee(town), &row(town, code), "巷口的坑").is(303);
    code
}

/// Gravel by tomorrow; the raiser's slip and the promise's page.
fn gravel(town: &Town, raiser: &Visitor) -> (ReceiptCode, String) {
    let code = raised(town, raiser);
    answer(town, code, &town.today().plus_days(1).to_string()).send().is(303);
    (code, newest(town))
}

/// A promise that was called done; the raiser's slip and the promise's page.
pub fn asking(town: &Town, raiser: &Visitor) -> (ReceiptCode, String) {
    let (code, promise) = gravel(town, raiser);
    done(&committee(town), &promise).send().is(303);
    (code, promise)
}

/// The page of a promise that is late today, because its raiser put it back.
pub fn late(town: &Town) -> String {
    let (code, promise) = asking(town, &town.visitor());
    judge(town, code, &promise, "not");
    promise
}

fn neighbour(town: &Town, name: &str) -> ResidentId {
    town.villager(town.hamlet, town.household(town.hamlet, name), name)
}

fn api(town: &Town, path: &str) -> serde_json::Value {
    serde_json::from_slice(&town.visitor().get(&format!("/api/v1{path}")).ok().bytes).unwrap()
}

fn count(town: &Town, sql: &'static str) -> i64 {
    town.read(move |tx| tx.fetch_number(sql, &[]))
}

/// How often these words stand in the late work of the committee and of the township.
fn late_work(town: &Town, words: &str) -> [usize; 2] {
    [committee(town), town.staff(StaffRole::Township, town.township)].map(|who| {
        let page = who.get("/work?tab=over").ok().html();
        page.split("<li").flat_map(|part| part.split("<tr")).filter(|line| line.contains(words)).count()
    })
}

fn cannot_confirm(who: &Visitor, code: ReceiptCode, promise: &str) {
    let form =
        who.get(&format!("/s/{}", code.to_digit_string())).ok().shows("refusal-promise-own-work").form_ending(promise);
    assert_eq!(form.buttons(), [("is", "not")]);
    let key = form.value("form").unwrap();
    who.post(&form.action, &[("csrf", &who.csrf()), ("form", key), ("is", "done")]).is(403);
}

fn verifies(town: &Town) {
    let report = town.verify();
    assert!(report.problems.is_empty(), "{:?}", report.problems);
}

#[test]
fn the_holder_of_a_slip_is_asked_and_not_yet_puts_the_promise_back() {
    on_both(|town| {
        let (anybody, who) = (town.visitor(), committee(town));
        let (code, promise) = gravel(town, &anybody);
        anybody.get(&format!("/s/{}", code.to_digit_string())).ok().says("期限：4月13日").omits("promise-ask");
        done(&who, &promise).set("note", "").send().is(422).shows("refusal-promise-nothing-shown");
        let stale = done(&who, &promise);
        done(&who, &promise).send().is(303).follow().ok().says("4月12日报告完成").omits("promise-ask");
        stale.send().is(422).shows("refusal-promise-not-open");
        judge(town, code, &promise, "not").shows("promise-disputed");
        anybody.get(LIST).ok().says("超期 1");
        who.get("/work").ok().says(TITLE).hides(GRAVEL);
        assert_eq!(late_work(town, TITLE), [0, 0], "the promised day has not passed");
        done(&who, &promise).set("note", "").upload("photo", "a.jpg", "image/jpeg", &photo(3)).send().is(303);
        anybody.get(&format!("{promise}/photo")).ok();
        judge(town, code, &promise, "done").shows("promise-state-confirmed").click("巷口的坑").ok().says("村民已确认");
        anybody.get(LIST).ok().says("完成 1").open("/promises?as=csv").ok().says(TITLE).hides(GRAVEL);
        town.at("2026-06-12 9:00");
        anybody.get(&format!("/s/{}", code.to_digit_string())).ok().omits("promise-verdict-not");
        verifies(town);
    });
}

#[test]
fn only_a_raiser_judges_and_the_verdict_names_nobody() {
    on_both(|town| {
        let [she, other] = ["李秀英", "王桂兰"].map(|name| town.resident(neighbour(town, name)));
        // Neighbours also judge a small job, so this promise is none.
        let code = raised(town, &she);
        answer(town, code, "").set("outcome", "discuss").send().is(303);
        store_yes(town, &code.to_digit_string(), "2026-04-13");
        let promise = newest(town);
        done(&committee(town), &promise).send().is(303);
        let key = Uuid::from_u128(7).to_string();
        let forged =
            |who: &Visitor, path: String| who.post(&path, &[("csrf", &who.csrf()), ("form", &key), ("is", "done")]);
        for stranger in [&other, &committee(town)] {
            stranger.get(HOME).ok().omits("work-kind-promise_judge");
            stranger.get(LIST).ok().omits("promise-ask");
            forged(stranger, format!("{promise}/verdict")).is(403);
        }
        forged(&other, format!("/s/{}{promise}", raised(town, &other).to_digit_string())).is(404);
        assert!(she.get(HOME).ok().shows("work-kind-promise_judge").html().contains(&promise));
        verifies(town);
        she.get(LIST).ok().shows("promise-ask").form_ending("/verdict").press("is", "done").is(303);
        she.get(HOME).ok().omits("work-kind-promise_judge");
        she.get(&promise).ok().form_ending("/verdict").press("is", "not").is(303);
        committee(town).get(&promise).ok().shows("promise-disputed").hides("李秀英");
        assert_eq!(
            count(
                town,
                "SELECT COUNT(*) FROM entry WHERE county_id = $1 AND noun = 'promise' AND verb <> 'create' AND actor IS NULL"
            ),
            2
        );
    });
}

#[test]
fn a_slip_that_staff_typed_says_not_yet_but_cannot_confirm() {
    on_both(|town| {
        let who = committee(town);
        let form = who
            .get("/need/help?at=429990101201-H01&door=need")
            .ok()
            .need_form()
            .set("what", "巷口有个大坑")
            .set("where", "西巷口");
        let code = code_of(&form.set("name", "葛婆婆").tick("helped", "1").send().is(303));
        crate::need_work::sort(&who, &row(town, code), "巷口的坑").is(303);
        answer(town, code, "2026-04-13").send().is(303);
        let promise = newest(town);
        done(&who, &promise).send().is(303);
        cannot_confirm(&town.visitor(), code, &promise);
        // The slip also lets its holder erase the helper from the need.
        let need = row(town, code);
        town.deed(move |deed| store::people::erasure::erase_need(deed, &need));
        cannot_confirm(&town.visitor(), code, &promise);
        judge(town, code, &promise, "not").shows("promise-disputed");
    });
}

#[test]
fn the_committee_cannot_confirm_with_a_residents_slip() {
    on_both(|town| {
        let (code, promise) = asking(town, &town.visitor());
        cannot_confirm(&committee(town), code, &promise);
        assert_eq!(api(town, &promise)["state"], "done");
    });
}

#[test]
fn works_that_an_older_release_finished_get_no_promise() {
    on_both(|town| {
        let (who, supervision, _, project) = crate::acceptance::finished(town);
        crate::acceptance::said(crate::acceptance::form(&who, &project)).set("verdict", "pass").send().is(303);
        supervision.get(&format!("{project}/acceptance")).ok().form_ending("/confirm").send().is(303);
        town.deed(|deed| {
            // An older release made no promise. The upgrade's job runs, and later a take-down rewrites the resolution.
            deed.tx.execute_one("DELETE FROM promise WHERE county_id = $1", &[])?;
            store::decide::promise::source::backfill_missing_promises(deed, Uuid::nil())?;
            let (id,): (civic::id::ResolutionId,) =
                deed.tx.fetch_one("SELECT id FROM resolution WHERE county_id = $1", &[])?;
            let resolution = deed.get(id)?;
            deed.save_erased_entity(&resolution)
        });
        town.visitor().get(LIST).ok().shows("promises-none");
    });
}

#[test]
fn a_private_need_a_refusal_and_a_wrong_day_make_no_promise() {
    on_both(|town| {
        let code = raised(town, &town.visitor());
        for due in ["明天", "2026-04-11", "2062-04-13"] {
            assert_eq!(answer(town, code, due).send().is(422).form_ending("/answer").value("reply"), Some(GRAVEL));
        }
        answer(town, code, "2026-04-13")
            .set("outcome", "refused")
            .set("reply", "没有钱")
            .send()
            .is(422)
            .shows("refusal-promise-not-adopted");
        answer(town, code, "").send().is(303);
        let (who, need) =
            (committee(town), row(town, code_of(&filled(&town.visitor(), "隔壁占了檐沟", "东头").send())));
        crate::need_work::handing_over(&who, &need, "mediation", "调解委员会").send().is(303);
        let form = page_of(&who, &need).ok().omits("promise-answer-day").form_ending("/answer");
        form.set("reply", "周五调解").smuggle("due", "2026-04-17").send().is(303);
        town.visitor().get(LIST).ok().says("在办 1").hides("调解");
    });
}

#[test]
fn a_reminder_counts_once_a_day_and_leaves_only_a_number() {
    on_both(|town| {
        let (_, promise) = gravel(town, &town.visitor());
        let people = ["甲一", "乙二", "丙三", "丁四", "戊五"].map(|name| neighbour(town, name));
        let press = |who: &Visitor| who.insist(LIST, &format!("{promise}/remind"), &[]);
        let counted = || count(town, "SELECT reminders FROM promise_reminder WHERE county_id = $1");
        press(&town.resident(people[0])).is(409);
        town.at("2026-04-14 9:00");
        let (she, card, township) =
            (town.resident(people[0]), town.resident(people[0]), town.staff(StaffRole::Township, town.township));
        let traces = "SELECT (SELECT COUNT(*) FROM entry WHERE county_id = $1) + (SELECT COUNT(*) FROM form_key WHERE county_id = $1)
            + (SELECT COUNT(*) FROM rate_limit WHERE county_id = $1)";
        let before = count(town, traces);
        she.get(LIST).ok().form_ending("/remind").send().is(303).follow().ok().shows("promise-reminded");
        // Another sign-in in her name learns nothing, and counts nothing.
        card.get(LIST)
            .ok()
            .omits("promise-reminded")
            .form_ending("/remind")
            .send()
            .is(303)
            .follow()
            .ok()
            .shows("promise-reminded");
        assert_eq!((counted(), count(town, traces)), (1, before));
        press(&township).is(403);
        township.get("/promises?at=429990101000").ok().shows("demo-text-village").says("已超1天").says("不到5次");
        assert!(api(town, &promise)["reminders"].is_null());
        town.at("2026-04-15 0:05");
        for one in people {
            press(&town.resident(one)).is(303);
        }
        assert_eq!((counted(), api(town, &promise)["reminders"].as_i64()), (6, Some(5)));
        town.visitor().get("/promises").ok().says("至少5次");
    });
}

#[test]
fn a_later_day_hides_nothing_and_the_quarter_lists_what_was_not_kept() {
    on_both(|town| {
        let who = committee(town);
        let [late, dropped, kept] = [(); 3].map(|()| gravel(town, &town.visitor()).1);
        let form = who.get(&format!("{late}/done")).ok().form_ending("/later").set("why", "石场停工");
        form.clone().set("due", "2026-04-13").send().is(422).says("日期要在2026年4月14日");
        form.set("due", "2026-08-01").send().is(303);
        who.get(&format!("{dropped}/done")).ok().form_ending("/give-up").set("reason", "没有钱").send().is(303);
        done(&who, &kept).send().is(303);
        town.at("2026-07-01 9:00");
        town.visitor().get(LIST).ok().says("超期 1").says("预计8月1日完成").says("没有钱");
        wugong::work::Worker::new(town.app.clone()).create_due_disclosures().unwrap();
        let sheet = committee(town)
            .get("/disclosures?at=429990101201")
            .ok()
            .click("4月到6月村务公开")
            .ok()
            .form_ending("/hang-out");
        sheet
            .send()
            .is(303)
            .follow()
            .ok()
            .says("有3件，做到了1件")
            .shows("disclosure-promise-late")
            .shows("promise-state-given_up");
    });
}

#[test]
fn a_resolution_that_does_not_hold_is_not_owed() {
    for recount in [true, false] {
        on_both(|town| {
            let (who, passed, resolution, posting) = resolved_and_posted(town);
            who.get(&resolution).ok().says("期限：6月30日").open("/promises/{id}/done").ok();
            if recount {
                town.recounted(&passed, 19, "有几只手数了两遍");
            } else {
                object(&town.visitor(), &posting, "没有通知东头的人").is(303);
                let page = who.get(&posting).ok().open("/objections/{id}").ok();
                page.form(&page.path).set("outcome", "to_meeting").set("answer", "再开一次会。").send().is(303);
            }
            who.get(&resolution).ok().shows("promise-state-void").omits("promise-report");
            verifies(town);
        });
    }
}

#[test]
fn accepted_works_keep_the_promise_of_their_resolution() {
    on_both(|town| {
        let (who, supervision, _, project) = crate::acceptance::finished(town);
        crate::acceptance::said(crate::acceptance::form(&who, &project)).set("verdict", "pass").send().is(303);
        assert_eq!(api(town, &newest(town))["state"], "open");
        assert!(!who.get("/work?tab=all").ok().html().contains(&newest(town)), "the works have their own line");
        supervision.get(&format!("{project}/acceptance")).ok().form_ending("/confirm").send().is(303);
        assert_eq!(api(town, &newest(town))["state"], "done");
        verifies(town);
    });
}

#[test]
fn a_point_and_its_promise_follow_each_other() {
    on_both(|town| {
        let keeper = town.staff(StaffRole::Facilitator, town.village);
        let talk = |title| crate::topic::hold_talk(&committee(town), &town.public_matter(town.hamlet, title));
        for (title, outcome, state) in [("西巷", "adopted", "done"), ("东巷", "not_adopted", "void")] {
            let form =
                keeper.get(&talk(title)).ok().forms().into_iter().find(|form| form.action.contains("/point/")).unwrap();
            form.set("outcome", outcome).set("reason", "量过了").send().is(303);
            assert_eq!(api(town, &newest(town))["state"], state);
        }
        let page = talk("南巷");
        town.at("2026-04-21 9:00");
        assert_eq!(late_work(town, "路要高出门前沟"), [1, 1]);
        done(&town.staff(StaffRole::Facilitator, town.village), &newest(town)).send().is(303);
        town.visitor().get(&page).ok().says("碎石垫好了");
        for (at, old, new) in [(&page, "碎石垫好了", "河沙垫好了"), (&newest(town), "河沙垫好了", "砖渣垫好了")]
        {
            crate::revision::edit(&committee(town), at, old, new).send().is(303);
            for copy in [&page, &newest(town)] {
                town.visitor().get(copy).ok().says(new).hides(old);
            }
        }
        assert_eq!(
            api(town, "/promises")["items"].as_array().unwrap().len(),
            3,
            "a point that nobody took is no promise"
        );
        verifies(town);
    });
}

#[test]
fn the_village_calls_its_task_done_and_the_office_that_set_it_is_asked() {
    on_both(|town| {
        let ((county, page), who) = (crate::programme::programme(town), committee(town));
        let owner = crate::organisation::enter(&who, "429990101201", "villagers_committee", "竹溪村村民委员会");
        crate::programme::task_form(&county, &page, &owner).set("funding", "县财政局").send().is(303);
        let promise = newest(town);
        county.get(&format!("{promise}/done")).is(403);
        who.get(&format!("{promise}/done")).ok().shows("task-evidence-first").omits("promise-note");
        let show = who.get(&format!("{promise}/done")).open("/tasks/{id}").ok().form_ending("/show");
        show.set("way", "part").set("evidence", &town.public_matter(town.hamlet, "装路灯")).send().is(303);
        done(&who, &promise).send().is(303).follow().ok().omits("promise-ask");
        county
            .get(&page)
            .ok()
            .says("已完成")
            .open("/programmes/{id}")
            .open("/promises/{id}")
            .ok()
            .form_ending("/verdict")
            .press("is", "not")
            .is(303);
        town.at("2026-07-01 9:00");
        assert_eq!(late_work(town, "每个乡镇办出一个样子"), [1, 1]);
        verifies(town);
        let county = town.staff(StaffRole::County, town.root);
        let show = county.get(&page).open("/programmes/{id}").open("/tasks/{id}").ok().form_ending("/show");
        let asked =
            show.set("way", "whole").set("evidence", &town.public_matter(town.hamlet, "巷子排水")).send().is(422);
        asked.form_ending("/show").tick("fits", "1").send().is(303);
        assert_eq!(api(town, &promise)["state"], "done");
        verifies(town);
    });
}

#[test]
fn a_second_report_deletes_the_photo_of_the_first() {
    on_both(|town| {
        let (code, promise) = gravel(town, &town.visitor());
        for n in [3, 4] {
            done(&committee(town), &promise).upload("photo", "a.jpg", "image/jpeg", &photo(n)).send().is(303);
            assert_eq!(count(town, "SELECT COUNT(*) FROM file WHERE county_id = $1"), 1);
            judge(town, code, &promise, "not");
        }
        verifies(town);
    });
}

#[test]
fn a_long_list_goes_on_without_a_gap() {
    on_both(|town| {
        let (county, page) = crate::programme::programme(town);
        let owner = crate::organisation::enter(&county, "429990000000", "office", "县共缔办");
        for n in 0..52 {
            let due = if n < 8 { "2026-04-01" } else { "2026-06-30" };
            crate::programme::task_form(&county, &page, &owner)
                .set("goal", &format!("任务{n}号"))
                .set("due", due)
                .send()
                .is(303);
        }
        let first = town.visitor().get("/promises").ok().says("超期 8").says("任务7号").says("任务8号");
        first.open("/promises?part=late").ok().says("任务7号").hides("任务8号");
        assert_eq!(crate::overview_figures::add_up_rows(&town.visitor(), "/promises"), 52);
        let next = api(town, "/promises")["next"].as_str().unwrap().replace("/api/v1", "");
        assert_eq!(api(town, &next)["items"][0]["what"], "任务50号");
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn a_dossier_holds_the_promise_and_its_photo_but_not_the_moment_of_a_verdict() {
    on_both(|town| {
        let (code, promise) = gravel(town, &town.visitor());
        done(&committee(town), &promise).upload("photo", "a.jpg", "image/jpeg", &photo(3)).send().is(303);
        let number = api(town, &promise)["matter"].as_str().unwrap().to_owned();
        let take = || {
            let path = crate::dossier::taken(town, &town.staff(StaffRole::Auditor, town.root), &number);
            let ended = crate::program::Place::new().run(&["verify", path.to_str().unwrap()]);
            assert_eq!(ended.code, 0, "{ended:?}");
            let parts = crate::dossier::parts(&path);
            parts
                .iter()
                .map(|(name, bytes)| format!("{name}{}", String::from_utf8_lossy(bytes)))
                .collect::<Vec<_>>()
                .concat()
        };
        let all = take();
        assert!(all.contains("碎石垫好了") && all.contains(".jpg"));
        judge(town, code, &promise, "done");
        let all = take();
        assert!(all.contains("村民已确认") && !all.contains(r#""verb":"confirm""#));
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn an_upgrade_makes_the_promises_of_open_resolutions_points_and_tasks() {
    crate::trouble::on_empty("promises", |engine, place, url| {
        let backup = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/release-0124/backup.zip");
        assert_eq!(place.run(&["restore", backup, "--database", url]).code, 0);
        let server = place.serve(&["serve", "--database", url]);
        let whole = || {
            std::thread::sleep(std::time::Duration::from_millis(200));
            let (_, body) = server.get("/api/v1/promises");
            ["resolution", "point", "task"].iter().all(|source| body.contains(&format!(r#""source":"{source}""#)))
        };
        assert!((0..150).any(|_| whole()), "{engine}: {:?}", server.get("/api/v1/promises"));
        let ended = place.run(&["verify", "--database", url]);
        assert_eq!(ended.code, 0, "{ended:?}");
    });
}

#[test]
fn a_matter_that_was_given_up_done_or_refused_does_not_merge() {
    on_both(|town| {
        let (who, success) = (committee(town), town.public_matter(town.hamlet, "修好的路"));

        for (what, ending) in [("水沟堵了", "given up"), ("路灯不亮", "done"), ("想要篮球场", "refused")] {
            let code = code_of(&filled(&town.visitor(), what, "西巷口").send().is(303));
            crate::need_work::sort(&who, &row(town, code), what).is(303);
            let page = || page_of(&who, &row(town, code)).ok();
            let left_open = page().form_ending("/merge").set("number", &success);

            if ending == "refused" {
                page().form_ending("/answer").set("outcome", "refused").set("reply", "没有地方。").send().is(303);
            } else {
                answer(town, code, &town.today().plus_days(1).to_string()).send().is(303);
                let reports = who.get(&format!("{}/done", newest(town))).ok();
                let form = match ending {
                    "done" => reports.form_ending("/done").set("note", "换好了"),
                    _ => reports.form_ending("/give-up").set("reason", "没有钱"),
                };
                form.send().is(303);
            }

            page().offers_no("/merge");
            left_open.send().shows("refusal-matter-ended");
        }
    });
}
