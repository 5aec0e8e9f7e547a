//! Two people have the same form open. `./x simulate --edits` tries every form that edits; these stories read what comes back.

use crate::annual_report::report_form;
use crate::page::{Form, Visitor};
use crate::town::on_both;
use civic::people::standing::StaffRole;

fn open_edit_form(who: &Visitor, page: &str) -> Form {
    who.get(&format!("{page}/edit")).ok().form_ending("/edit")
}

#[test]
fn a_stale_form_comes_back_with_the_typed_input_and_todays_values() {
    on_both(|town| {
        let (clerk, facility) = crate::manage::old(town);
        let stale = open_edit_form(&clerk, &facility);
        let first = open_edit_form(&clerk, &facility).set("spot", "祠堂后面").set("standard", "每周扫一次");
        first.set("kind", "venue").send().is(303);

        let typed = stale.set("standard", "每月扫一次").set("user", "东巷各户").set("kind", "other");
        let back = typed.send().is(422).shows("error-changed-text").says("刚被改为：每周扫一次");
        town.visitor().get(&facility).ok().says("每周扫一次").hides("东巷各户");

        let again = back.shows("field-current-choice").form_ending("/edit");
        let values = ["spot", "standard", "user", "kind"].map(|name| again.value(name).unwrap());
        assert_eq!(values, ["祠堂后面", "每月扫一次", "东巷各户", "other"]);

        again.send().is(303).follow().ok().says("祠堂后面").says("每月扫一次").says("东巷各户");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn other_work_on_the_same_record_lets_a_form_through() {
    on_both(|town| {
        let (clerk, facility) = crate::manage::old(town);
        let form = open_edit_form(&clerk, &facility);

        crate::manage::report(&town.visitor(), &facility, "路面裂了一道缝");
        clerk.get(&format!("{facility}/edit")).form_ending("/close").set("reason", "先封两天").send().is(303);

        form.set("spot", "祠堂后面").send().is(303).follow().ok().says("祠堂后面").says("先封两天");
    });
}

#[test]
fn nobody_publishes_a_text_that_she_never_saw() {
    on_both(|town| {
        let county = town.staff(StaffRole::County, town.root);
        let draft = report_form(&county).set("opening", "第一稿的开头").send().is(303).follow().ok();
        report_form(&county).set("opening", "第二稿的开头").send().is(303);

        let back = draft.form(&draft.path).send().is(422).shows("error-changed-text").says("第二稿的开头");
        town.visitor().get(&draft.path).is(404);

        back.form(&draft.path).send().is(303);
        town.visitor().get(&draft.path).ok().says("第二稿的开头");
    });
}

#[test]
fn a_convention_comes_into_force_only_as_it_was_read() {
    on_both(|town| {
        let (clerk, facility) = crate::manage::old(town);
        let draft = crate::manage::draft(&clerk, &facility);
        let stale = clerk.get(&draft).ok().form_ending("/force");
        clerk.get(&draft).form_ending("/edit").set("how_often", "每天一次").send().is(303);

        let back = stale.send().is(422).says("刚被改为：每天一次");
        assert_eq!(back.form_ending("/edit").value("parties"), Some("西巷12户"));
        back.form_ending("/force").send().is(303).follow().ok().says("每天一次");
    });
}

#[test]
fn a_form_for_one_year_keeps_the_draft_of_another() {
    on_both(|town| {
        let county = town.staff(StaffRole::County, town.root);
        let blank = report_form(&county);
        report_form(&county).set("month", "2025-12").set("opening", "去年的开头").send().is(303);

        let back = blank.set("month", "2025-11").send().is(422).form("/annual-reports/new");
        assert_eq!(back.value("opening"), Some("去年的开头"));
        back.send().is(303).follow().ok().says("去年的开头");
    });
}

#[test]
fn evidence_that_arrived_meanwhile_stays_with_the_task() {
    on_both(|town| {
        let (county, programme) = crate::programme::programme(town);
        let owner = crate::organisation::enter(
            &crate::resolution::committee(town),
            "429990101201",
            "villagers_committee",
            "竹溪村村民委员会",
        );
        let assigned = crate::programme::task_form(&county, &programme, &owner).set("funding", "县财政局").send();
        let task = assigned.is(303).follow().links("添加佐证记录").remove(0);

        let show = || county.get(&task).ok().form_ending("/show").set("way", "part");
        let [drain, lamp] = ["柳塆巷子排水", "柳塆路灯"].map(|title| town.public_matter(town.hamlet, title));

        let stale = show();
        show().set("evidence", &drain).send().is(303);

        stale.set("evidence", &lamp).send().is(422).says(&format!("刚被改为：{drain}"));
        assert_eq!(show().value("evidence"), Some(drain.as_str()));
    });
}

#[test]
fn a_talk_keeps_its_day_and_hour_when_only_its_venue_changes() {
    on_both(|town| {
        let clerk = town.staff(StaffRole::Facilitator, town.village);
        let day = town.today().plus_days(4).to_string();
        let called =
            crate::talk::call_form(&clerk, "at=429990101201-H01").set("held_on", &day).set("time", "09:00").send();
        let page = format!("{}/call", called.is(303).location().split('?').next().unwrap());

        clerk.get(&page).ok().form(&page).set("venue", "晒谷场").send().is(303);

        let form = clerk.get(&page).ok().form(&page);
        assert_eq!(["held_on", "time", "venue"].map(|name| form.value(name).unwrap()), [&day, "09:00", "晒谷场"]);
    });
}

#[test]
fn a_refused_form_leaves_the_other_forms_of_its_page_filled() {
    on_both(|town| {
        let clerk = crate::resolution::committee(town);
        let household = town.household(town.hamlet, "北巷1号");
        let person = town.villager(town.hamlet, household, "喻红霞");

        let page = clerk.get(&format!("/roll/person/{person}")).ok();
        let refused = page.form_ending("/move").set("to", "没有这一户").send().is(422);
        assert_eq!(refused.form_ending("/correct").content(), page.form_ending("/correct").content());

        let page = clerk.get(&format!("/roll/household/{household}")).ok();
        let refused = page.form_ending("/person").send().is(422);
        refused.form_ending("/label").send().is(303).follow().ok().says("北巷1号");
    });
}

#[test]
fn a_refused_organisation_keeps_its_choice_of_places() {
    on_both(|town| {
        let form = town.staff(StaffRole::County, town.root).get("/organisations/new").ok().form("/organisations/new");
        let refused = form.clone().set("at", "429990101000").send().is(422);

        assert_eq!(refused.form("/organisations/new").values("at"), form.values("at"));
    });
}
