//! The year's report, whose figures open their records.

use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::town::on_both;
use civic::people::standing::StaffRole;

pub fn report_form(who: &Visitor) -> Form {
    who.get("/annual-reports/new").ok().form("/annual-reports/new")
}

pub fn publish(form: &Form) -> Page {
    let draft = form.send().is(303).follow().ok();
    draft.form(&draft.path).send().is(303).follow().ok()
}

#[test]
fn each_figure_opens_its_records_and_a_correction_changes_no_published_number() {
    on_both(|town| {
        let ((parent, branches), anybody) = (crate::organisations_act::eighteen_branches(town), town.visitor());
        let host = town.signed_in(town.term_account(parent));
        for id in branches.iter().cycle().take(72) {
            crate::organisation::activity(&host, &format!("/organisations/{id}"), "service", "").is(303);
        }
        let draft = report_form(&host).set("opening", "一年<&>过去了").send().is(303);
        town.staff(StaffRole::County, town.root).get(draft.location()).is(404);
        let path = publish(&report_form(&host)).says("一年<&>过去了").says("已成立的组织19个").hides("第1分会").path;
        let rows = anybody.get(&path).click("开展活动72次").links("帮着量水沟");
        assert_eq!(rows.len(), 72);
        let word = || anybody.get(&format!("{path}?as=docx")).ok().bytes;
        let first = word();
        host.get(rows[0].trim_end_matches("/details")).form_ending("/strike").set("reason", "记重了").send().is(303);
        town.at("2026-05-02 9:00");
        assert!(first == word());
        assert_eq!(anybody.get(&path).click("开展活动72次").text().matches("现在不算在内").count(), 1);
        for figure in <civic::programme::annual_report::ReportFigure as civic::token::StrEnum>::ALL {
            anybody.get(&format!("{path}/{}", civic::token::StrEnum::as_str(*figure))).ok();
        }
        report_form(&host).send().is(422);
        report_form(&host).set("reason", "更正").set("month", "2026-01").send().is(422).says("不能比它短");
        publish(&report_form(&host).set("reason", "有一次记重了"))
            .says("开展活动71次")
            .click("第1版")
            .says("开展活动72次");
        town.at("2027-04-20 9:00");
        publish(&report_form(&town.staff(StaffRole::County, town.root))).says("开展活动0次（上年同期71）");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn problems_cannot_be_left_out_and_households_are_a_lower_bound() {
    on_both(|town| {
        let (staff, people, number) =
            (committee(town), crate::survey::households(town, 13), town.public_matter(town.hamlet, "西巷排水"));
        town.villager(town.hamlet, town.household(town.hamlet, "北巷1号"), "喻红霞");
        report_form(&staff).set("month", "2025-12").send().is(303).follow().says("没有记录").hides("附件");
        for (name, bad) in [("month", "2026-05"), ("opening", "坏\u{7}字"), ("problems", "喻红霞不肯出工")] {
            report_form(&staff).forge(name, bad).send().is(422);
        }
        let county = town.staff(StaffRole::County, town.root);
        report_form(&county).forge("subject", &town.village.to_string()).send().is(422);
        crate::topic::hold_talk(&staff, &number);
        let tap = |who: &Visitor, back: &str| {
            who.get(&format!("/m/{number}")).form_ending("/we-too").forge("back", back).send().is(303)
        };
        for (back, day) in [("", "2026-04-30 9:00"), ("1", "2026-05-31 9:00")] {
            for who in &people {
                tap(who, back);
            }
            town.at(day);
            crate::proposal::pass_night(town);
        }
        let report = publish(&report_form(&county)).says("到期没办到的承诺1项，如“路要高出门前沟”");
        report.click("参与的至少10户").says("不留名单").hides("柳春");
        assert_eq!(town.verify().problems, []);
    });
}
