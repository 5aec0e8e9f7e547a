//! A pasted questionnaire from its preview to the needs that its remarks become.

use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::survey::{households, ids, sums};
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;
use count::command::Command;
use serde_json::json;

const TEXT: &str = "赶集\n1. 常去吗？\n○常去 ○不去（跳至第3题）\n2. 一月几回？[数字题]\n3. 路面满意吗？\n○满意 ○不满意\n4. 还想说什么？";

pub fn paste_form(host: &Visitor) -> Form {
    host.get("/surveys/new").ok().open("/surveys/new?template=field").ok().form("/surveys/new")
}

pub fn drafted(form: Form) -> String {
    form.set("text", TEXT).send().is(303).location().trim_end_matches("/keep").to_owned()
}

pub fn host_form(host: &Visitor, survey: &str, end: &str) -> Form {
    host.get(&format!("{survey}/keep")).ok().form_ending(end)
}

/// Asks everybody from today on.
pub fn opened(town: &Town, form: Form) -> String {
    let plan = host_form(&form.visitor().clone(), &drafted(form), "/open");
    plan.set("coverage", "all").set("from", &town.today().to_string()).send().is(303).location().to_owned()
}

fn last_page(who: &Visitor, survey: &str, goes: &str) -> Page {
    who.get(&format!("{survey}/answer")).ok().form_ending("/answer").set("pick-1", goes).send().ok()
}

fn answer(who: &Visitor, survey: &str, pick: &str, words: &str) {
    last_page(who, survey, "2").form_ending("/answer").set("pick-3", pick).set("text-4", words).send().is(303);
}

/// Repeats a count from the public files.
pub fn recount(who: &Visitor, survey: &str, result: &str) {
    let read = |path: &str| {
        Ok(who.get(&format!("{survey}?file={}", path.trim_start_matches("./").trim_end_matches(".json"))).ok().bytes)
    };
    let ended = Command::typed(["recount", result, "--inputs", "."]).unwrap().run(count::said::Lang::En, &read);
    assert_eq!(ended.code, 0, "{ended:?}");
}

#[test]
fn only_drawn_households_answer_and_each_once() {
    on_both(|town| {
        let (host, people) = (town.staff(StaffRole::Township, town.township), households(town, 24));
        paste_form(&host).send().is(422).shows("survey-paste-empty");
        paste_form(&host)
            .upload("file", "a.docx", "application/zip", b"PK\x03\x04")
            .send()
            .is(422)
            .shows("survey-file-other");
        let survey = drafted(paste_form(&host));
        committee(town).get(&survey).is(404);
        let (edit, plan) = (|| host_form(&host, &survey, "/questions"), || host_form(&host, &survey, "/open"));
        let early = plan().set("coverage", "all");
        edit()
            .set("text", &TEXT.replace("第3题", "第1题"))
            .send()
            .is(303)
            .follow()
            .says("第3行")
            .shows("survey-finding-bad_jump");
        early.send().is(422).shows("refusal-survey-faulty");
        edit().set("text", TEXT).send().is(303);
        let (late, plan) = (edit(), plan().set("coverage", "sample").set("lot_method", "当众掷骰子"));
        plan.clone().set("size", "25").send().is(422).says("一共24户");
        plan.set("size", "16").send().is(303);
        late.send().shows("refusal-survey-opened");
        committee(town).get(&format!("{survey}/keep")).is(403);

        town.at("2026-04-13 9:00");
        host.get("/work").says("赶集");
        let again = host_form(&host, &survey, "/draw").set("lot_text", "654321");
        host_form(&host, &survey, "/draw").set("lot_text", "123456").send().is(303).follow().hides("南巷");
        again.send().is(422).shows("refusal-survey-drawn");
        recount(&town.visitor(), &survey, "drawn.json");
        let (drawn, others): (Vec<_>, Vec<_>) =
            people.iter().partition(|who| who.get(&survey).text().contains("抽到了您家"));
        assert_eq!(drawn.len(), 16);
        others[0].get(&format!("{survey}/answer")).is(303).follow().shows("survey-own-left-out").open("/need").ok();
        others[0]
            .post(&format!("{survey}/answer"), &[("csrf", &others[0].csrf()), ("pick-1", "1")])
            .is(422)
            .shows("refusal-survey-not-asked");

        last_page(drawn[0], &survey, "2").hides("一月几回");
        let last = last_page(drawn[0], &survey, "1").form_ending("/answer").set("text-2", "４").set("pick-3", "2");
        last.clone().set("text-2", "四五").send().is(422).shows("survey-answer-integer");
        last.clone().forge("pick-1", "9").send().is(422).shows("survey-answer-option");
        last.clone().forge("pick-1", "2").send().is(422).says("第2题不用答");
        assert_eq!(sums(town, &survey).sheets, 0);
        last.send().is(303);
        last.send().is(422).shows("refusal-survey-answered");
        drawn[1..10].iter().for_each(|who| answer(who, &survey, "1", ""));

        let visit = || {
            let form = host.get(&format!("{survey}/visit")).ok().form_ending("/visit");
            let first = form.boxes()[0].1.to_owned();
            form.tick("household", &first)
        };
        let paper = || host.get(&format!("{survey}/paper")).ok().form_ending("/paper").set("pick-3", "1").send();
        visit().set("outcome", "handed_out").send().is(303);
        paper().is(303);
        paper().is(422).says("多了1份");
        visit().set("outcome", "vanished").send().is(303);
        let batch = |n| {
            json!({"fieldwork": {}, "sums": {"sheets": 1, "counters": {"q3": {"valid": n, "boxes": [n, 0]}},
                "not_asked": {}, "invalid": {}, "remarks": []}})
            .to_string()
        };
        visit().add_by_script("batch", &batch(2)).send().is(422).says("对不上");
        let at_door = visit().add_by_script("batch", &batch(1));
        at_door.send().is(303);
        at_door.send().is(303);

        town.at("2026-04-27 9:00");
        host_form(&host, &survey, "/close")
            .send()
            .is(303)
            .follow()
            .says("答这题的12份里有11份")
            .says("每100户里大约92户")
            .says("纸质1份，上门1份")
            .says("其中1户已经没有了");
        recount(&town.visitor(), &survey, "result.json");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn after_the_count_nothing_holds_a_finer_sum_and_words_go_after_ninety_days() {
    on_both(|town| {
        let (host, people) = (committee(town), households(town, 20));
        let others: Vec<_> = (0..20)
            .map(|n| town.villager(town.hamlet_2, town.household(town.hamlet_2, &format!("北巷{n}号")), "葛秋"))
            .collect();
        let survey = opened(town, paste_form(&host));
        let words = ["桥头的路灯坏了三个多月没有人修", "路灯坏了", "想通公交", "卖树的钱哪去了，乱收钱"];
        for (n, who) in people[..17].iter().enumerate() {
            answer(who, &survey, "1", words.get(n).unwrap_or(&""));
        }
        host.get(&format!("{survey}/keep")).says("尚无住户受访");
        others[..3].iter().for_each(|who| answer(&town.resident(*who), &survey, "2", ""));
        let finer = ["[17,0]", "[0,3]", "[0,17]"];
        assert!(finer.iter().all(|sum| town.tables_with(sum) == ["survey_tally.sums"]));

        town.at("2026-04-27 9:00");
        host_form(&host, &survey, "/close").send().is(303).follow().says("20份里有17份").hides("路灯");
        let mut copies = crate::harm_few::backup(town);
        copies.extend(
            ["?file=input", "?file=result", "?as=csv"]
                .map(|end| (end.to_owned(), host.get(&format!("{survey}{end}")).ok().html())),
        );
        assert!(copies.values().filter(|text| text.contains("[17,3]")).count() > 1);
        assert!(
            finer.iter().all(|sum| town.tables_with(sum).is_empty() && copies.values().all(|text| !text.contains(sum)))
        );
        assert!(ids(town, "SELECT taker_id FROM survey_part WHERE county_id = $1").is_empty());

        let supervisor = town.staff(StaffRole::Supervision, town.village);
        let group = |who: &Visitor, summary, outcome| {
            who.get(&format!("{survey}/words"))
                .ok()
                .form_ending("/words")
                .set("summary", summary)
                .set("outcome", outcome)
                .send()
        };
        host.get("/work?kind=survey_words").says("赶集");
        host.get(&format!("{survey}/words")).hides("乱收钱");
        group(&host, words[0], "need").is(422).says("不要照抄");
        group(&host, "夜里没有照明", "need").is(303);
        group(&host, "要班车", "matter").is(422).says("没有这个编号");
        group(&host, "要班车", "reason").is(422).form_ending("/words").set("reason", "桥限重").send().is(303);
        host.get("/work?kind=survey_words").hides("赶集");
        group(&supervisor, "收费没有依据", "need").is(303);
        let again = supervisor.get(&format!("{survey}/words")).says("重新处理").form_ending("/words");
        again
            .clone()
            .tick("remark", &again.first("remark"))
            .set("summary", "没有认真办")
            .set("outcome", "need")
            .send()
            .is(303);
        host.get("/work").says("夜里没有照明").hides("收费");
        town.visitor().get(&survey).says("夜里没有照明").says("桥限重").hides("收费").hides("2条");

        let copy = host.get(&survey).click("再次调查").form("/surveys/new").send().is(303).follow();
        let next = copy
            .form_ending("/open")
            .set("coverage", "all")
            .set("from", "2026-04-27")
            .send()
            .is(303)
            .location()
            .to_owned();
        people[..10].iter().for_each(|who| answer(who, &next, "1", ""));
        opened(town, paste_form(&host));
        host_form(&host, &drafted(paste_form(&host)), "/open").set("coverage", "all").send().is(422).says("本季度");
        town.at("2026-07-25 9:00");
        host_form(&committee(town), &next, "/close").send().is(303).follow().says("是20份里17份，说不准");
        wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
        assert!(words.iter().all(|text| town.tables_with(text).is_empty()));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_acceptance_takes_its_satisfaction_from_an_associations_counted_survey() {
    on_both(|town| {
        let (staff, _, number, project) = crate::acceptance::finished(town);
        let ((_, host), people) = (crate::organisations_act::chamber(town), households(town, 11));
        let survey = opened(town, paste_form(&host).set("matter", &number));
        host.get(&format!("{survey}/visit")).is(303).follow().hides("南巷");
        town.staff(StaffRole::Township, town.township)
            .get(&survey)
            .says("官桥镇商会")
            .form_ending("/confirm")
            .send()
            .is(303);
        host.get(&format!("{survey}/visit?area=0")).ok().says("南巷");
        town.office("水管站", town.township).1.get(&format!("{survey}/visit")).is(403);
        people.iter().enumerate().for_each(|(n, who)| answer(who, &survey, if n < 8 { "1" } else { "2" }, ""));
        town.at("2026-07-07 9:00");
        host_form(&host, &survey, "/close").send().is(303);
        let form = crate::acceptance::said(crate::acceptance::form(&staff, &project));
        let source = form.first("survey");
        let form = form.set("survey", &source).set("verdict", "pass");
        form.send().is(422).shows("acceptance-opinion-both");
        form.set("content", "").set("asked", "").send().is(303).follow().says("来自已统计的问卷：“路面满意吗？”");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_danger_in_a_remark_reaches_the_desk() {
    on_both(|town| {
        let (host, people) = (town.staff(StaffRole::Committee, town.village), households(town, 11));
        let survey = opened(town, paste_form(&host));
        for who in &people {
            let warned =
                last_page(who, &survey, "2").form_ending("/answer").set("text-4", "屋后山体裂了口子").send().is(422);
            warned.shows("survey-danger-now").form_ending("/answer").send().is(303);
        }
        town.at("2026-04-27 9:00");
        host_form(&host, &survey, "/close").send().is(303);
        let form = host.get(&format!("{survey}/words")).form_ending("/words").set("summary", "后山环境");
        form.clone().set("outcome", "reason").set("reason", "没有钱").send().is(422).shows("survey-remark-danger");
        form.clone().set("outcome", "need").send().is(422).says("写进来");
        form.set("outcome", "need").set("summary", "后山山体裂开").send().is(303);
        host.get("/work").says("后山山体裂开");
    });
}

#[test]
fn the_office_counts_the_survey_of_a_dissolved_association() {
    on_both(|town| {
        let (id, host) = crate::organisations_act::chamber(town);
        households(town, 11);
        let survey = opened(town, paste_form(&host));
        let office = town.staff(StaffRole::Township, town.township);
        crate::organisation::move_on(&office, &format!("/organisations/{id}"), "dissolved", "2026-04-12").is(303);

        town.at("2026-07-07 9:00");
        let office = town.staff(StaffRole::Township, town.township);
        crate::wind_up::take_task(&office, "survey_count");
        host_form(&office, &survey, "/close").send().is(303);
    });
}

#[test]
fn a_survey_goes_to_chosen_villages_and_names_only_those_that_answered() {
    on_both(|town| {
        let silent = town.put_place("429990101203", "陆水村", "LS", Some(town.township));
        let left_out = town.put_place("429990101204", "石鼓村", "SG", Some(town.township));
        let settle = |at, lane: &str| -> Vec<Visitor> {
            let move_in = |n| town.resident(town.villager(at, town.household(at, &format!("{lane}{n}号")), "葛秋"));
            (0..20).map(move_in).collect()
        };
        let [first, second, _, unasked] =
            [(town.hamlet, "南巷"), (town.village_2, "北巷"), (silent, "东巷"), (left_out, "西巷")]
                .map(|(at, lane)| settle(at, lane));

        let county = town.staff(StaffRole::County, town.root);
        let survey = drafted(paste_form(&county));
        let plan = host_form(&county, &survey, "/open").set("coverage", "all").set("from", &town.today().to_string());
        let plan =
            [town.village, town.village_2, silent].iter().fold(plan, |plan, id| plan.tick("villages", &id.to_string()));
        plan.send().is(303).follow().says("竹溪村、梨园村、陆水村").says("60户");

        town.visitor().get("/p/429990101203").ok().says("赶集");
        town.visitor().get("/p/429990101204").ok().hides("赶集");
        unasked[0].get(&format!("{survey}/answer")).is(303);
        first[..12].iter().chain(&second[..10]).for_each(|who| answer(who, &survey, "1", ""));
        town.at("2026-04-27 9:00");
        host_form(&town.staff(StaffRole::County, town.root), &survey, "/close").send().is(303);

        town.visitor().get(&survey).ok().says("竹溪村：").says("梨园村：").hides("陆水村：");
        recount(&town.visitor(), &survey, "result.json");
        assert_eq!(town.verify().problems, []);
    });
}
