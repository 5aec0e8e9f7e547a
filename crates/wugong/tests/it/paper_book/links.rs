//! Lines that reverse another, pay a bill from before the switch, or resemble what the book has.

use super::*;
use crate::bill;
use civic::cash::bill::BillState;

/// Closes April, in which bills were signed here, and returns the address of May.
fn switch_to_may(town: &Town, cash: Cash) -> String {
    town.at("2026-05-04 9:00");
    crate::month_end::closed(town, cash, true);
    open_month(town, cash)
}

#[test]
fn red_ink_leaves_a_job_with_its_net_cost_and_raises_no_inquiry() {
    on_both(|town| {
        let (_, month) = open_on_paper(town);
        let job = crate::doorstep::laid(town, &crate::doorstep::held(&committee(town)));

        town.at("2026-05-04 9:00");
        let rows = "4月20日,记1,补台阶水泥款,,9500,90500\n4月21日,记2,冲销补台阶水泥款,,-9500,100000\n\
                    4月21日,记3,补台阶水泥款,,950,99050\n";
        upload(&township(town), &month, rows).is(303);
        tie(town).send().is(303);

        assert_eq!(sum_paid_for_job(town, &job), yuan("950"));
        for page in [check(town), town.visitor().get(&job)] {
            page.says("950元").hides("9,500").omits("agency-marked");
        }
        assert!(list_tasks(&township(town), "bill_doubt").is_empty());
    });
}

#[test]
fn red_ink_of_a_later_month_lowers_the_bill_and_frees_the_jobs_limit() {
    on_both(|town| {
        let (cash, april) = open_on_paper(town);
        let job = crate::doorstep::laid(town, &crate::doorstep::held(&committee(town)));
        let book_month = |month: &str, rows| {
            upload(&township(town), month, rows).is(303);
            tie(town).send().is(303);
            check(town)
        };

        town.at("2026-05-04 9:00");
        let first = book_month(&april, "4月20日,记1,补台阶水泥款,,1200,98800\n4月21日,记2,鱼塘租金,700,,99500\n");

        town.at("2026-06-04 9:00");
        let rows = "5月6日,记1,冲销补台阶水泥款,,-500,100000\n5月7日,记2,补台阶砂石款,,600,99400\n\
                    5月8日,记3,冲销鱼塘租金,-700,,98700\n";
        book_month(&open_month(town, cash), rows)
            .shows("agency-reversal")
            .shows("month-corrects")
            .omits("agency-marked");
        assert_eq!(sum_paid_for_job(town, &job), yuan("1300"));
        town.visitor().get(&first.path).shows("month-corrected");

        town.at("2026-07-04 9:00");
        book_month(&open_month(town, cash), "6月6日,记1,冲销补台阶水泥款,,-700,99400\n");
        assert_eq!(sum_paid_for_job(town, &job), yuan("600"));
        town.visitor().get(&job).shows("bill-copied-reversed");

        assert_eq!(cash.balances(town).total(), yuan("99400"));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_bill_from_before_the_switch_is_offered_to_its_line_and_booked_once() {
    on_both(|town| {
        let cash = open_before_switch(town);
        let approved = bill::approved(town, cash.id, "", bill::own(town, cash), "740");
        let unsigned = bill::id_of(&bill::written(town, cash, "", "官桥五金店", "260"));
        let may = switch_to_may(town, cash);

        town.at("2026-06-04 9:00");
        upload(&township(town), &may, "5月6日,记1,付石料款,,740,99260\n5月7日,记2,付官桥五金店,,250,99010\n").is(303);
        committee(town).get(&may).shows("agency-link-bill").says("石矶砂石场");
        tie(town).send().is(422).shows("agency-fault-unanswered");
        link(link(tie(town), 1, "bill"), 2, "bill").send().is(303);

        let [approved, unsigned] = [approved, unsigned].map(|id| town.read(move |tx| tx.get(id)));
        assert_eq!((approved.state, approved.paid.unwrap().amount), (BillState::Taken, yuan("740")));
        assert_eq!(unsigned.state, BillState::Withdrawn);
        assert_eq!(cash.free(town, FundPurpose::Own), yuan("99010"));

        // The first line's words name neither that bill's purpose nor its payee.
        let checked = town.staff(StaffRole::Supervision, town.village).get(&may);
        checked.shows("agency-doubt-linked").says("请细看“付石料款”").hides("请细看“付官桥五金店”");

        assert!(list_tasks(&committee(town), "bill_pay").is_empty());
        check(town).says("990元").omits("agency-difference");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_job_owes_no_bill_once_its_book_has_begun_to_copy_the_journal() {
    on_both(|town| {
        let cash = open_before_switch(town);
        crate::doorstep::laid(town, &crate::doorstep::held(&committee(town)));
        assert_eq!(list_tasks(&committee(town), "doorstep_bill").len(), 1);

        switch_to_may(town, cash);
        assert!(list_tasks(&committee(town), "doorstep_bill").is_empty());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_bill_that_is_paid_by_hand_after_the_ties_is_asked_about_before_the_month_closes() {
    on_both(|town| {
        let cash = open_before_switch(town);
        let approved = app::cash::bill::bill_url(bill::approved(town, cash.id, "", bill::own(town, cash), "740"));
        let may = switch_to_may(town, cash);

        town.at("2026-06-04 9:00");
        upload(&committee(town), &may, "5月6日,记1,招待客商,,740,99260\n").is(303);
        link(tie(town), 1, "bill").send().is(303);

        let payment = bill::step(&committee(town), &approved, "pay").set("reference", "ZZ1");
        payment.set("day", "2026-05-06").send().is(303);
        fill_totals(town, "740", "99260").send().is(303).follow().shows("agency-partly-tied");

        committee(town).get(&may).shows("agency-link-booked").says("碎石").says("招待客商");
        link(tie(town), 1, "separate").set("item-1", "receptions").tick("copy-1", "招待客商").send().is(303);

        check(town).says("招待客商").shows("agency-difference");
        assert_eq!(cash.balances(town).total(), yuan("99260"));
        take_task(&township(town), "month_gap").says("差了740元");
    });
}

#[test]
fn a_bill_that_was_paid_before_the_switch_and_reaches_the_agency_later_is_published_once() {
    on_both(|town| {
        let cash = open_before_switch(town);
        let paid = bill::paid(town, cash.id, "", bill::own(town, cash), "740");
        let may = switch_to_may(town, cash);

        town.at("2026-06-04 9:00");
        upload(&committee(town), &may, "5月6日,记1,付碎石款,,740,99260\n5月7日,记2,电费,,60,99200\n").is(303);
        link(tie(town), 1, "late").send().is(303).follow().omits("agency-ask-title");
        fill_totals(town, "800", "99200").send().is(303);

        check(town).says("用了60元").hides("碎石").omits("agency-opening-changed");
        assert_eq!(town.read(move |tx| tx.get(paid)).state, BillState::Taken);
        assert!(list_tasks(&township(town), "month_gap").is_empty());
        assert_eq!(town.verify().problems, []);
    });
}
