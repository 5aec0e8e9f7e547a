//! What an organisation did counts for tasks, for coverage and on the boards, whatever kind of record shows it.

use crate::organisation::{activity, association, move_on};
use crate::organisations_act::chamber;
use crate::page::{Page, Visitor};
use crate::programme::{programme, task_form};
use crate::resolution::committee;
use crate::resource::{introduce, offer, want};
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;

/// Adds a task, and returns the address of its form for evidence.
fn add_task(county: &Visitor, programme: &str, owner: &str, goal: &str) -> String {
    task_form(county, programme, owner)
        .set("goal", goal)
        .send()
        .is(303)
        .follow()
        .links("添加佐证记录")
        .into_iter()
        .max()
        .unwrap()
}

fn finish(county: &Visitor, task: &str, evidence: &str) -> Page {
    county.get(task).ok().form_ending("/show").set("way", "whole").set("evidence", evidence).send()
}

fn list_suggestions(task: &Page) -> String {
    task.html().split_once("可能相关的记录").unwrap().1.split("</fieldset>").next().unwrap().to_owned()
}

fn join_village(county: &Visitor, programme: &str) {
    county.get(&format!("{programme}/keep")).form_ending("/join").tick("at", "429990101201").send().is(303);
}

/// Holds a talk at which the organisation promises something, and keeps the promise.
fn talk_and_keep(account: &Visitor, name: &str, what: &str) {
    let form = account.get("/talks/new?at=429990101201-H01").ok().form("/talks/new").set("talk_form", "yard");
    form.set("point_0", what).pick_like("taken_by_0", name).set("due_on_0", "2026-04-20").send().is(303);

    account.get("/work/organisation").click(what).form_ending("/done").set("note", "办好了").send().is(303);
}

/// Follows every figure of a board to its list, and returns the figures.
fn check_figures(town: &Town, board: &str) -> Vec<usize> {
    let html = town.visitor().get(board).ok().html();
    let starts = html.match_indices("\" data-n=\"").map(|(at, mark)| (&html[..at], &html[at + mark.len()..]));

    let check = |(before, after): (&str, &str)| {
        let figure: usize = after.split('"').next().unwrap().parse().unwrap();
        let mut page = town.visitor().get(before.rsplit('"').next().unwrap()).ok();
        let mut rows = page.html().matches(" data-row").count();
        while page.html().contains("rel=\"next\"") {
            page = page.open("/organisations/{id}?page=2").ok();
            rows += page.html().matches(" data-row").count();
        }

        assert_eq!(rows, figure, "{}", page.path);
        figure
    };
    starts.map(check).collect()
}

#[test]
fn a_published_report_and_a_match_finish_their_tasks() {
    on_both(|town| {
        let (county, page) = programme(town);
        let (id, account) = chamber(town);
        let owner = format!("/organisations/{id}");

        let reporting = add_task(&county, &page, &owner, "报送年度工作总结");
        let draft = crate::annual_report::report_form(&account).send().is(303);
        finish(&county, &reporting, draft.location()).is(422).shows("link-unknown");
        let report = crate::annual_report::publish(&crate::annual_report::report_form(&account));
        assert!(list_suggestions(&county.get(&reporting)).contains(&report.path));
        finish(&county, &reporting, &report.path).is(303).follow().says("已完成").click("官桥镇商会2026年").ok();

        let staff = committee(town);
        town.public_matter(town.hamlet, "橘子卖不掉");
        offer(&account, "buyer", "1").send().is(303);
        let wanted = want(&staff, "matter", "buyer", "1");
        let matching = add_task(&county, &page, &owner, "牵线搭桥");
        finish(&county, &matching, &wanted).is(422).shows("link-unknown");

        introduce(&staff, &wanted, "1").is(303);
        account.get("/offers/own").form("/offers/own").press("answer", "yes").is(303);
        let suggested = list_suggestions(&county.get(&matching));
        assert!(suggested.contains("/offers/") && !suggested.contains("/organisations/"), "{suggested}");
        finish(&county, &matching, &wanted).is(303).follow().omits("task-state-open");

        assert_eq!(check_figures(town, &page), [0, 0, 1, 0, 2]);
        town.visitor().get(&format!("{page}?list=match")).open("/offers/{id}").ok();
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn work_in_a_joined_village_counts_without_a_form() {
    on_both(|town| {
        let (county, page) = programme(town);
        let (id, _) = chamber(town);
        let task = add_task(&county, &page, &format!("/organisations/{id}"), "办好实事");
        let inside = town.public_matter(town.hamlet, "清塘");
        let outside = town.public_matter(town.village_2, "修桥");
        let show =
            |number: &str| county.get(&task).form_ending("/show").set("way", "part").set("evidence", number).send();

        show(&inside).is(422).shows("task-evidence-unrelated");
        join_village(&county, &page);
        show(&outside).is(422).shows("task-evidence-unrelated");
        county.get(&task).says("清塘").hides("修桥");
        show(&inside).is(303);
        town.visitor().get(&page).open("/programmes/{id}/matters").says("清塘").hides("修桥");
    });
}

#[test]
fn a_task_is_done_on_the_day_of_its_evidence() {
    on_both(|town| {
        let (county, page) = programme(town);
        let (id, account) = chamber(town);
        let owner = format!("/organisations/{id}");
        let task = add_task(&county, &page, &owner, "帮着量水沟");
        let held = activity(&account, &owner, "service", "").is(303).follow().links("帮着量水沟").remove(0);

        town.at("2026-08-20 9:00");
        town.visitor().get(&page).says("已超51天");
        finish(&town.staff(StaffRole::County, town.root), &task, &held).is(303).follow().says("已完成，4月12日");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn talks_and_kept_promises_make_a_branch_active_in_coverage_and_in_the_net() {
    on_both(|town| {
        let (_, whole, branch) = association(town);
        let (county, page) = programme(town);
        let id = civic::id::OrganisationId::parse(branch.rsplit('/').next().unwrap()).unwrap();
        let account = town.signed_in(town.term_account(id));
        let knot = |state: &str| town.visitor().get(&page).html().contains(&format!("竹溪村知联会分会：{state}"));

        talk_and_keep(&account, "知联会", "借一台抽水机");
        town.visitor().get("/coverage?at=429990101201").says("1个里有0个");
        assert!(knot("已成立"));

        talk_and_keep(&account, "知联会", "请农技员来");
        town.visitor().get("/coverage?at=429990101201").says("1个里有1个");
        assert!(knot("经常活动"));

        for _ in 0..13 {
            activity(&account, &branch, "service", "").is(303);
        }
        task_form(&county, &page, &whole).set("stage", "evaluate").send().is(303);
        assert!(town.visitor().get(&page).html().contains("<use href=\"#s-evaluate\"/></svg><a"));
        assert_eq!(check_figures(town, &page), [1, 2, 0, 0, 1]);
        assert_eq!(check_figures(town, &whole), [1, 2, 0, 0, 17]);
        assert_eq!(check_figures(town, &branch), [13, 2, 0, 0, 17]);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_empty_programme_has_no_empty_parts_and_an_unknown_list_is_not_found() {
    on_both(|town| {
        let (county, page) = programme(town);

        assert_eq!(town.visitor().get("/programmes?skip=1").location(), page);
        let shown = town.visitor().get(&page).ok().omits("task-new");
        assert_eq!(shown.says("房前屋后的事大家办").html().matches("part-head").count(), 1);
        for action in ["工作方案", "责任分工", "添加任务", "撰写年度总结", "续办下一期", "添加参加单位", "新建活动"]
        {
            county.get(&page).click(action).ok();
        }

        town.visitor().get(&format!("{page}?list=nothing")).is(404);
        town.visitor().get(&format!("{page}?list=talk&page=99999999999")).ok();
    });
}

#[test]
fn a_branch_with_a_base_is_dissolved_only_by_handing_over_and_its_parent_is_the_default() {
    on_both(|town| {
        let (staff, base) = crate::practice_base::base(town);
        let branch = town.visitor().get(&base).links("竹溪村知联会分会").remove(0);

        let keep = staff.get(&format!("{branch}/keep")).ok();
        assert!(!keep.form_ending("/move").values("state").contains(&"dissolved"));
        move_on(&staff, &branch, "dissolved", "2026-04-12").is(422).shows("refusal-organisation-work-is-open");

        keep.open("/organisations/{id}/hand-over")
            .form_ending("/hand-over")
            .set("day", "2026-04-12")
            .set("document", "理事会决议")
            .send()
            .is(303);
        town.visitor().get(&branch).shows("organisation-state-dissolved");
        town.visitor().get(&base).click("嘉禾县知联会").says("柳塆实践创新基地");
        assert_eq!(town.verify().problems, []);
    });
}
