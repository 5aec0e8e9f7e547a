//! Two years of a county that has only its places, rolls and accounts. Everybody starts at a menu or a desk.

use crate::field_survey::opened;
use crate::page::{Form, Page, Visitor};
use crate::town::{Town, on_both};
use crate::wind_up::take_task;
use civic::id::{OrganisationId, PlaceId};
use civic::people::organisation::OrganisationKind;
use civic::people::standing::StaffRole::{Committee, County, Facilitator, Township};
use serde_json::json;
use wugong::city_report::{SumReports, write_city_report};

const CITY_PLAN: &str = "工作任务,牵头单位,完成时限,方案名称,方案口号,方案目标,方案文号
建好18个分会,各县知联会,6月底前,同心行动,一起办,把小事办好,江办1号
举办骨干培训,各县知联会,二季度
开展大调研,各镇,5月底前
开展综合评选,领导小组,年底前
常开屋场会,官桥镇,长期坚持
建成实践基地,各县知联会,11月底前";

fn home(who: &Visitor) -> Page {
    let page = who.get("/work");
    if page.status == 303 { page.follow() } else { page }.ok()
}

fn programmes(town: &Town) -> Page {
    let page = home(&town.staff(County, town.root)).menu(&["概况", "活动"]);
    if page.status == 303 { page.follow() } else { page }.ok()
}

fn desk(town: &Town, of: OrganisationId) -> Page {
    home(&town.signed_in(town.term_account(of)))
}

/// Ticks the suggestions that lead to pages of one kind.
#[track_caller]
fn show(task: &Page, kind: &str, way: &str) {
    let html = task.html();
    let fitting = html.split_once("可能相关的记录").unwrap().1.split("</fieldset>").next().unwrap();
    let blank = task.form_ending("/show");
    let boxes = blank.boxes().into_iter().filter(|(_, href)| href.starts_with(kind) && fitting.contains(href));

    boxes.fold(blank.clone(), |form, (name, href)| form.tick(name, href)).set("way", way).send().is(303);
}

fn settle(town: &Town, at: PlaceId, lane: &str, households: usize) {
    for n in 0..households {
        town.villager(at, town.household(at, &format!("{lane}{n}号")), "葛秋");
    }
}

/// Sends what a phone gathered at every door of the page.
fn visit_all(page: &Page, remark: &str) -> Form {
    let blank = page.form_ending("/visit");
    let n = blank.boxes().len();
    let sums = json!({"sheets": n, "counters": {"q3": {"valid": n, "boxes": [n, 0]}}, "not_asked": {}, "invalid": {}, "remarks": [[3, remark]]});

    blank
        .boxes()
        .iter()
        .fold(blank.clone(), |form, (name, id)| form.tick(name, id))
        .add_by_script("batch", &json!({"fieldwork": {}, "sums": sums}).to_string())
}

fn take_in_the_citys_plan(town: &Town, association: OrganisationId, group: OrganisationId) {
    let upload = || programmes(town).open("/programmes/new").open("/programmes/import").form("/programmes/import");
    upload().upload("file", "a.pdf", "application/pdf", b"%PDF-1.4\n%%EOF").send().is(422).says("PDF");

    let asked = upload()
        .upload("file", "plan.csv", "text/csv", CITY_PLAN.as_bytes())
        .send()
        .says("没有“各县知联会”")
        .form("/programmes/import");
    let questions: Vec<_> = asked.picked().into_iter().filter(|name| name.starts_with("ask-row-")).collect();
    assert_eq!(questions.len(), 1);

    let draft =
        asked.clone().set(questions[0], &association.to_string()).send().ok().says("各乡镇").form("/programmes/new");
    programmes(town).hides("同心行动");
    draft.clone().set("due-0", "尽快").send().is(422).says("建好18个分会");

    let page = draft.send().is(303).follow().shows("task-standing").says("6月30日");
    crate::responsibility::assign(&town.staff(County, town.root), &page.path, "lead", group).is(303);
}

fn found_and_train(town: &Town, association: OrganisationId, group: OrganisationId) -> OrganisationId {
    let rows: Vec<_> = (1..=18).map(|n| format!("第{n}分会,官桥镇,县知联会,2026年3月1日")).collect();
    let table = format!("名称,乡镇,总会,成立时间\n{}", rows.join("\n"));
    crate::organisations_act::confirm(&crate::organisations_act::import(
        &town.staff(County, town.root),
        "/organisations/import",
        &table,
    ))
    .is(303);
    show(&desk(town, association).click("建好18个分会"), "/organisations/", "whole");

    let hold = |host, kind, purpose| {
        let form = desk(town, host)
            .open("/organisations/{id}/activity")
            .form_ending("/activity")
            .set("kind", kind)
            .set("purpose", purpose);
        form.set("open_to", "invited").set("people", "80").set("organisations", "19").send().is(303).follow()
    };
    hold(group, "training", "骨干培训班");
    show(&desk(town, association).click("举办骨干培训"), "/activities/", "whole");

    let branch = town.read(move |tx| store::people::organisation::list_by_parent(tx, association))[0].organisation.id;
    hold(branch, "fellowship", "春季联谊").open("/organisations/{id}").says("运行中");
    branch
}

fn survey_three_villages(town: &Town, group: OrganisationId, branch: OrganisationId) {
    let third = town.put_place("429990101203", "陆水村", "LS", Some(town.township));
    for (at, lane, n) in [(town.hamlet, "南巷", 12), (town.village_2, "北巷", 11), (third, "东巷", 4)] {
        settle(town, at, lane, n);
    }
    opened(town, desk(town, group).open("/surveys/new").open("/surveys/new").form("/surveys/new"));

    let own = take_task(&town.staff(Committee, town.village), "survey_collect").says("南巷").hides("北巷");
    let next_door = take_task(&town.staff(Facilitator, town.village_2), "survey_collect").hides("南巷");
    own.form_ending("/visit")
        .forge("household", next_door.form_ending("/visit").boxes()[0].1)
        .set("outcome", "refused")
        .send()
        .is(422);

    let form = own.form_ending("/visit");
    let rest = form.clone().tick("household", form.boxes()[0].1).set("outcome", "handed_out").send().is(303).follow();
    let paper = |page: &Page| page.open("/surveys/{id}/paper").form_ending("/paper").set("pick-3", "1").send();
    paper(&next_door).is(422).says("多了1份");
    paper(&own).is(303);
    visit_all(&rest, "桥头的路灯不亮").send().is(303);
    visit_all(&next_door, "巷子里该装照明了").send().is(303);

    let visitor = town.signed_in(town.term_account(branch));
    visitor.get(&own.path).is(403);
    let form = take_task(&town.staff(Township, town.township), "survey_collect")
        .click("陆水村")
        .says("东巷")
        .click("赶集")
        .open("/surveys/{id}/collectors")
        .form_ending("/collectors");
    let form = form.tick("organisations", &branch.to_string()).set("place", &third.to_string());
    form.send().is(422);
    form.set("basis", "方案第三条").send().is(303);
    visit_all(&home(&visitor).click("赶集").says("东巷"), "想通公交").send().is(303);

    town.at("2026-04-27 9:00");
    desk(town, group).click("赶集").form_ending("/close").send().is(303);
    town.signed_in(town.term_account(branch)).get(&own.path).is(303).follow().hides("东巷").says("方案第三条");

    let words = desk(town, group).click("赶集").says("竹溪村：桥头").says("梨园村：巷子").hides("陆水村：");
    let words =
        words.form_ending("/words").set("summary", "夜里没有照明").set("outcome", "need").send().is(303).follow();
    let form = words.form_ending("/words").set("summary", "要班车");
    form.clone().set("outcome", "need").send().is(422).shows("survey-village-unknown");
    form.set("outcome", "reason").set("reason", "桥限重").send().is(303);
    for village in [town.village, town.village_2] {
        home(&town.staff(Committee, village)).says("夜里没有照明");
    }
    home(&town.staff(Committee, third)).hides("夜里没有照明");

    let township = take_task(&town.staff(Township, town.township), "task_join");
    assert_eq!(township.form_ending("/show").values("way"), ["part"]);
    show(&take_task(&town.staff(County, town.root), "task_do").says("开展大调研"), "/surveys/", "whole");
}

fn select_a_feature(town: &Town, group: OrganisationId, matter: &str) {
    let form = desk(town, group)
        .open("/surveys/new")
        .open("/surveys/new?template=selection")
        .form("/surveys/new")
        .set("title", "一村一特色评选")
        .set("level", "village");
    let form =
        form.set("bar", "70").set("criteria", "实惠 60\n长久 40").set("paper_judges", "甲镇代表\n乙镇代表\n丙镇代表");
    let round = form.set("entries_until", "2026-04-28").set("until", "2026-04-30").send().is(303).follow();

    crate::judging::add_picture(town, matter);
    let entry = take_task(&town.staff(Committee, town.village), "selection_enter").form_ending("/entry");
    entry
        .clone()
        .tick("evidence", &entry.first("evidence"))
        .set("name", "井台夜话")
        .set("description", "大家商量着办")
        .send()
        .is(303);

    town.at("2026-04-29 9:00");
    let host = town.signed_in(town.term_account(group));
    for _ in 0..3 {
        let sheet = host.get(&format!("{}/score", round.path)).choose("survey-score-open");
        crate::judging::marked(town, sheet.form_ending("/score"), "9").send().is(303);
    }

    town.at("2026-05-01 9:00");
    let counted = desk(town, group).open("/surveys/{id}/keep").form_ending("/close").send().is(303).follow();
    counted.form_ending("/post").set("reason-0", "人人说得上话").send().is(303);

    town.at("2026-05-20 9:00");
    desk(town, group).open("/surveys/{id}/keep").form_ending("/confirm").send().is(303);
    show(&desk(town, group).click("开展综合评选"), "/surveys/", "whole");
}

#[test]
fn the_citys_programme_ends_in_a_report_and_goes_on_next_year() {
    on_both(|town| {
        let association = town.put_organisation(OrganisationKind::Intellectuals, "县知联会", town.root);
        let group = town.put_organisation(OrganisationKind::LeadingGroup, "领导小组", town.root);

        take_in_the_citys_plan(town, association, group);
        let branch = found_and_train(town, association, group);
        let number = town.public_matter(town.hamlet, "西巷的排水沟堵了");
        crate::topic::hold_talk(&town.staff(Committee, town.village), &number);
        show(&take_task(&town.staff(Township, town.township), "task_do"), "/meetings/", "part");
        programmes(town)
            .open("/programmes/{id}/matters")
            .form_ending("/matters")
            .tick("ticked", &number)
            .send()
            .is(303);

        survey_three_villages(town, group, branch);
        select_a_feature(town, group, &number);
        assert_eq!(town.verify().problems, []);

        town.at("2027-01-10 9:00");
        let old = programmes(town).says("同心行动");
        let close = || old.open("/programmes/{id}/keep").form_ending("/close").set("outcome", "基地没建成").send();
        close().is(422).shows("programme-continue");

        // The file and the button give the same draft.
        let export = town.visitor().get(&format!("{}?as=xlsx", old.path)).ok().bytes;
        let upload = programmes(town).choose("programme-new").open("/programmes/import").form("/programmes/import");
        let read_back =
            upload.upload("file", "tasks.xlsx", "application/zip", &export).send().ok().form("/programmes/new");
        let draft = old.open("/programmes/new?follows").form("/programmes/new");
        for name in ["name", "goals", "from", "tasks", "follows", "skip"] {
            assert_eq!(read_back.value(name), draft.value(name), "{name}");
        }

        draft
            .send()
            .is(303)
            .follow()
            .open("/programmes/{id}")
            .says("2027年11月")
            .says("常开屋场会")
            .says("领导小组")
            .hides("开展大调研");
        close().is(303).follow().open("/programmes/{id}").shows("task-unfinished");
        let tasks = std::collections::BTreeSet::from_iter(desk(town, association).links("建成实践基地"));
        assert_eq!(tasks.len(), 1, "{tasks:?}");

        let form = programmes(town).menu(&["概况", "年度总结"]).open("/annual-reports/new").form("/annual-reports/new");
        let report = crate::annual_report::publish(&form);
        let text = crate::annual_report::read_word(&report.open("/annual-reports/{id}?as=docx").bytes);
        for told in [
            "任务已办结5项",
            "已建立分会18个，其中1个开展了活动",
            "分会开展活动1次",
            "收回问卷27份",
            "27份答卷中",
            "以屋场会等形式议事1场",
            "竹溪村“井台夜话”获评村级特色。做法是：大家商量着办。评审认为，人人说得上话。",
            "“要班车”已向群众作出说明，“夜里没有照明”还没有受理",
            "至少有1条反映超过30天",
        ] {
            assert!(text.contains(told), "{told}: {}", report.text());
        }
        assert!(!text.contains("反映较多"), "each subject came up once: {text}");
        report.choose("annual-figure-late_promises").says("建成实践基地").hides("18个分会");

        // The county held the selection, and the township's report and the city's file have its winner.
        let township =
            crate::annual_report::publish(&crate::annual_report::report_form(&town.staff(Township, town.township)));
        township.says("“井台夜话”获评村级特色");
        let sum = SumReports {
            name: "江临市".to_owned(),
            out: town.data.join("city.docx"),
            files: vec![town.data.join("county.xlsx")],
            lang: "zh-CN".to_owned(),
        };
        std::fs::write(&sum.files[0], report.open("/annual-reports/{id}?as=xlsx").ok().bytes).unwrap();
        write_city_report(&sum, town.today()).unwrap();
        assert!(crate::annual_report::read_word(&std::fs::read(&sum.out).unwrap()).contains("竹溪村“井台夜话”"));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_collector_neither_silences_a_household_nor_traces_its_remark() {
    on_both(|town| {
        let resident = crate::survey::households(town, 12).remove(0);
        settle(town, town.village_2, "北巷", 11);
        let survey = opened(town, crate::field_survey::paste_form(&town.staff(County, town.root)));
        visit_all(&take_task(&town.staff(Committee, town.village), "survey_collect"), "路灯不亮").send().is(303);

        resident.get(&format!("{survey}/answer")).is(303).follow().form_ending("/dispute").send().is(303);
        let last = resident.get(&format!("{survey}/answer")).form_ending("/answer").set("pick-1", "2").send();
        let answer = last.form_ending("/answer").set("pick-3", "2").set("text-4", "想通公交");
        answer.send().is(303);
        assert_ne!(answer.send().status, 303);

        town.at("2026-04-27 9:00");
        let county = town.staff(County, town.root);
        crate::field_survey::host_form(&county, &survey, "/close").send().is(303).follow().shows("survey-disputed");
        county.get(&format!("{survey}/words")).says("竹溪村：路灯").says("想通公交").hides("竹溪村：想通");
    });
}
