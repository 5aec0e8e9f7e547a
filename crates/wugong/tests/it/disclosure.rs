//! The affairs of a village are disclosed in their time: the program opens the sheet, the committee reads it over and hangs it out, and
//! everybody sees what is owed.

use crate::contribution::entered;
use crate::project::building;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::id::{DisclosureId, PlaceId};
use civic::people::standing::StaffRole;
use civic::programme::disclosure::{DisclosureKind, ReportingPeriod, create_outstanding_disclosure};
use civic::record::AuditVerb;
use civic::time::Day;
use store::programme::disclosure;
use wugong::work::Worker;

/// A sheet of the first quarter that a village owes; the path of its form.
pub fn owed(town: &Town, village: PlaceId) -> String {
    let day = |text| Day::parse(text).unwrap();
    let period = ReportingPeriod { from: day("2026-01-01"), until: day("2026-03-31"), due: day("2026-06-30") };
    let rules = town.runtime.block_on(town.app.rules(town.county)).unwrap();
    let rule = rules.rules_in_force_at(&[village], town.today()).disclosure_intervals().unwrap().rule;
    let id: DisclosureId = town.id();
    let one = create_outstanding_disclosure(id, village, DisclosureKind::General, period, rule, town.now());
    town.deed(move |deed| deed.insert(&one, AuditVerb::Open));
    format!("/disclosures/{id}/hang-out")
}

#[test]
fn the_program_opens_the_sheet_of_a_quarter_and_the_committee_hangs_it_out() {
    on_both(|town| {
        let anybody = town.visitor();
        let list = "/disclosures?at=429990101201";
        let worker = Worker::new(town.app.clone());
        for village in [town.village, town.village_2] {
            town.staff_account(StaffRole::Committee, village);
        }
        town.at("2026-06-30 23:50");
        assert_eq!(worker.create_due_disclosures().unwrap(), 0);
        anybody.get(list).ok().shows("disclosures-none");
        town.at("2026-07-01 0:10");
        // Both villages, once.
        assert_eq!((worker.create_due_disclosures().unwrap(), worker.create_due_disclosures().unwrap()), (2, 0));
        let page = anybody.get(list).ok().says("2026年4月到6月村务公开").says("9月30日 待公开");
        assert!(page.links("2026年4月到6月村务公开").is_empty(), "who may not write it is not led to the form");
        let owed = anybody
            .get("/disclosures")
            .ok()
            .shows("demo-text-village")
            .says("梨园村")
            .open("/disclosures?as=csv")
            .ok()
            .html();
        assert!(owed.lines().count() == 3 && owed.contains("竹溪村") && owed.contains("梨园村"), "{owed}");

        let committee = committee(town);
        let work = committee.get("/work?tab=all").ok().shows("work-kind-disclose_general");
        let form = work.open("/disclosures/{id}/hang-out").ok().says("最迟9月30日公开").form_ending("/hang-out");
        assert!(form.value("plain").unwrap().contains("没有新定下的事"), "{:?}", form.value("plain"));
        assert_eq!(form.value("until"), Some("2026-07-16"), "fifteen full days");
        let form = form.set("original", "上面拨的防汛款3,000元，买了水泵。");
        let short = form.clone().set("until", "2026-07-15").send().is(422).says("至少要贴到7月16日");
        assert_eq!(short.form_ending("/hang-out").value("original"), form.value("original"), "nothing typed is lost");
        let sheet = form.send().is(303).location().to_owned();
        anybody.get(&sheet).ok().says("至少张贴到7月16日").says("买了水泵").shows("disclosure-says-ask");
        anybody.get(&format!("{sheet}/print")).ok().says("买了水泵");
        anybody.get(list).ok().says("7月1日公开").click("2026年4月到6月村务公开").ok();
        committee.get("/work?tab=all").ok().hides("最迟9月30日");
        // Who comes again is led to what hangs.
        let id = town.read(|tx| disclosure::list(tx, store::lifecycle::matter::PlaceListScope::County, None, 9));
        let done = id.iter().find(|line| line.village_name == "竹溪村").unwrap().disclosure.id;
        assert_eq!(committee.get(&format!("/disclosures/{done}/hang-out")).is(303).location(), sheet);

        // It can be corrected, and neither ended nor cut short before its time.
        let page = committee.get(&sheet).ok();
        assert!(page.links("提前撤销").is_empty());
        let end = committee.get(&format!("{sheet}/end")).ok().form_ending("/end").set("reason", "贴错了");
        end.send().is(422).says("公示期满");
        let correct = committee.get(&format!("{sheet}/correct")).ok().form_ending("/correct").set("reason", "写错了");
        correct.clone().set("until", "2026-07-10").send().is(422).says("公示期满");
        correct.set("plain", "防汛款是3,000元。").send().is(303);
        anybody.get(&sheet).ok().says("至少张贴到7月16日");
        town.at("2027-07-17 9:00");
        self::committee(town).get(&format!("{sheet}/correct")).is(303);
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn a_month_in_which_money_came_in_is_told_in_the_next_and_a_late_sheet_is_seen_as_late() {
    on_both(|town| {
        let (who, passed, project) = building(town);
        let contribution = entered(&who, &project, "3,000");
        let worker = Worker::new(town.app.clone());
        town.at("2026-06-01 8:00");
        assert_eq!(worker.create_due_disclosures().unwrap(), 0, "nobody else has seen the money yet");
        let second = town.staff(StaffRole::Supervision, town.village);
        second.get(&contribution).ok().form_ending("/confirm").send().is(303);
        assert_eq!((worker.create_due_disclosures().unwrap(), worker.create_due_disclosures().unwrap()), (1, 0));
        let list = "/disclosures?at=429990101201";
        town.visitor().get(list).ok().says("2026年5月财务公开").says("6月30日 待公开").omits("days-over");
        town.at("2026-07-02 8:00");
        town.visitor().get(list).ok().says("已超2天");
        let form = who.get(list).ok().click("2026年5月财务公开").ok().form_ending("/hang-out");
        let details = form.value("original").unwrap().to_owned();
        assert!(details.contains(&passed.number) && details.contains("钱3,000元"), "{details}");
        form.send().is(303);
        town.visitor().get(list).ok().says("7月2日公开，晚于期限").omits("days-over");
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn a_book_that_came_later_holds_the_sheet_back_once_it_has_a_checked_month() {
    on_both(|town| {
        let (who, _, project) = building(town);
        crate::contribution::confirm(
            &town.staff(StaffRole::Supervision, town.village),
            &entered(&who, &project, "3,000"),
        );
        town.at("2026-06-01 8:00");
        Worker::new(town.app.clone()).create_due_disclosures().unwrap();

        town.at("2026-06-02 8:00");
        let cash = crate::cash::opened_on(town, "100", Day::parse("2026-04-01").unwrap());
        let open = || committee(town).get("/disclosures?at=429990101201").click("2026年5月财务公开").ok();
        let early = open().form_ending("/hang-out");
        crate::month_end::closed(town, cash, true);
        crate::hand_over::form(town, town.village, town.village_2).send().is(303);

        let successor = town.staff(StaffRole::Committee, town.village_2);
        successor.get(&early.action).ok().shows("refusal-month-unchecked");
        successor
            .force(&early.action, &[("plain", "没有收支。"), ("until", "2026-06-30")])
            .is(422)
            .shows("refusal-month-unchecked");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn corrected_details_keep_the_old_figure_and_are_posted_for_a_new_period() {
    on_both(|town| {
        let draft = owed(town, town.village);
        let form = committee(town).get(&draft).ok().form_ending("/hang-out");
        let sheet = form.set("original", "修水沟花了47000元。").send().is(303).location().to_owned();
        let correct = |details: &str| {
            let form = committee(town)
                .get(&sheet)
                .ok()
                .open("/announcements/{id}/correct")
                .ok()
                .shows("disclosure-details-correct-hint")
                .form_ending("/correct");
            form.set("original", details).set("reason", "金额写错了").send()
        };

        town.at("2026-04-20 9:00");
        correct("修水沟花了47000元。").is(422);
        let page = correct("修水沟花了4700元。").is(303).follow().ok();
        page.says("修水沟花了4700元").says("47000").says("金额写错了").says("至少张贴到5月5日");
        town.visitor().get(&format!("{sheet}/print")).ok().says("4700元").hides("47000");

        // A mistake can also be found after the sheet has come down.
        town.at("2026-06-01 9:00");
        correct("修水沟花了4070元。").is(303).follow().ok().says("至少张贴到6月16日");
        assert_eq!(town.verify().problems, []);
    });
}
