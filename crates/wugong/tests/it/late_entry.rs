//! An event counts by its own day, not by the day of typing.

use crate::acceptance::finished;
use crate::award::accepted;
use crate::contribution::{confirm, paper, receipted};
use crate::page::{Form, Visitor};
use crate::town::on_both;
use crate::{account, meeting};
use civic::people::standing::StaffRole;

fn cash(who: &Visitor, project: &str) -> Form {
    receipted(paper(who, project, "cash")).set("amount", "900").set("day", "2026-06-22")
}

#[test]
fn what_came_before_the_acceptance_is_entered_until_the_final_account_is_posted() {
    on_both(|town| {
        let (who, supervision, _, project) = finished(town);
        accepted(&who, &supervision, &project, "147100.50");
        town.at("2026-07-05 9:00");
        let forms = |day: &str| {
            [
                cash(&who, &project),
                paper(&who, &project, "labour").set("task", "挖沟").set("days", "1"),
                paper(&who, &project, "thing").set("item", "石板").set("quantity", "8块"),
                who.get(&format!("{project}/works/new")).form_ending("/works/new").set("progress", "扫尾"),
            ]
            .map(|form| form.set("day", day))
        };
        for form in forms("2026-06-23") {
            form.send().is(422).says("6月22日已经结束");
        }
        for sent in &forms("2026-06-22").map(|form| form.send().is(303))[..3] {
            confirm(&supervision, sent.location());
        }
        let opened_earlier = forms("2026-06-21");
        account::form(&who, &project).send().is(303);
        supervision
            .get(&format!("{project}/account"))
            .form_ending("/check")
            .send()
            .follow()
            .says("石板8块")
            .omits("refusal-closing-overtaken");
        for form in opened_earlier {
            form.send().is(422).shows("refusal-closing-posted");
        }
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_account_is_not_posted_over_unconfirmed_or_later_entries() {
    on_both(|town| {
        let (who, supervision, _, project) = finished(town);
        accepted(&who, &supervision, &project, "147100.50");
        let page = || supervision.get(&format!("{project}/account")).ok();
        account::form(&who, &project).set("rest_use", "村集体补").send().is(303);
        let check = page().form_ending("/check");
        let late = cash(&who, &project).send().is(303);
        who.get(&format!("{project}/account/new")).says("还有1笔");
        page().says("还有1笔").shows("final-account-blocked");
        check.send().is(422).says("还有1笔");
        confirm(&supervision, late.location());
        check.send().is(422).shows("refusal-closing-overtaken");
        page().form_ending("/refuse").set("opinion", "少算一笔").send().is(303);
        account::form(&who, &project).send().is(303);
        page().form_ending("/check").send().follow().omits("refusal-closing-overtaken");
        // Money can still go back. The posted account and its sheet then say that they are out of date.
        who.get(late.location()).form_ending("/return").set("reason", "多收了").send().is(303);
        let shown = town.visitor().get(&page().path).shows("refusal-closing-overtaken");
        town.visitor().get(&shown.links("打印决算表")[0]).shows("refusal-closing-overtaken");
    });
}

#[test]
fn a_promise_on_paper_and_its_giver_count_by_the_day_of_the_promise() {
    on_both(|town| {
        let giver = town.villager(town.hamlet, town.household(town.hamlet, "北巷9号"), "石秋生");
        let (who, _, project) = crate::project::building(town);
        meeting::leaves(town, giver, "2026-05-03");
        let form = cash(&who, &project).set("stage", "pledged").set("giver_kind", "resident").set("giver", "石秋生");
        let promised = form.set("day", "2026-05-01").send().is(303).follow();
        receipted(promised.form_ending("/receive")).set("day", "2026-05-02").send().is(303);
    });
}

const ROLL: &str = "塆,户,姓名,成年,在册日期\n柳塆,北巷1号,葛北一,是,\n柳塆,北巷2号,葛北二,是,";

fn import(who: &Visitor, table: &str, since: &str) -> Form {
    who.get("/roll/import?village=429990101201").form("/roll/import").set("table", table).set("since", since)
}

fn take(form: &Form) {
    form.send().ok().form("/roll/import/take").send().is(303);
}

#[test]
fn a_meeting_before_the_import_finds_its_people_and_its_frozen_roll_stays() {
    on_both(|town| {
        let (who, number) = meeting::topic(town);
        take(&import(&who, ROLL, ""));
        let called = meeting::call_form(&who, &number, "2026-04-01", "2026-04-05").tick("on_paper", "1").send().is(303);
        called.follow().shows("refusal-roll-later");
        import(&who, ROLL, "2027-01-01").send().is(422).shows("refusal-membership-since");
        import(&who, &format!("{ROLL}2027-01-01"), "").send().is(422).says("第3行第5列");
        take(&import(&who, &format!("{ROLL}2026-04-06\n柳塆,北巷3号,葛北三,是,"), "2026-04-05"));
        who.get(&format!("{}/freeze", crate::meeting::address(&called)))
            .says("2户")
            .form_ending("/freeze")
            .send()
            .is(303);

        let home = || who.get("/roll?village=429990101201").click("北巷2号");
        let since = home().says("2026年4月6日").click("葛北二").form_ending("/since");
        since.clone().set("since", "2027-01-01").send().is(422).shows("refusal-membership-since");
        since.set("since", "2025-03-01").send().is(303);
        home().says("2025年3月1日").hides("2026年4月6日");
        who.get(&format!("{}/sign-in", meeting::address(&called))).ok().says("北巷3号").hides("北巷2号");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_import_does_not_date_a_person_back_into_two_households() {
    on_both(|town| {
        let who = town.staff(StaffRole::Committee, town.village);
        let moved = ROLL.replace("北巷2号", "北巷1号");
        take(&import(&who, ROLL, "2026-01-01"));
        take(&import(&who, &moved, "").set("extent", "whole").send().form("/roll/import").set("same", "yes"));
        import(&who, &moved, "2026-01-01").send().ok().says("葛北二换过户").omits("import-backdated");
    });
}
