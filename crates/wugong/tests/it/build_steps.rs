//! Pages offer, and desks ask for, only the steps that the works and their money allow now.

use crate::acceptance::{self, finished};
use crate::page::Page;
use crate::town::on_both;
use crate::wind_up::{Works, list_tasks, take_task, uphold};
use crate::{cash, contribution};
use civic::cash::purse::FundPurpose;
use civic::people::standing::StaffRole;

pub fn offers(page: &Page, end: &str) -> bool {
    page.forms().iter().any(|form| form.action.ends_with(end))
}

#[test]
fn works_that_spent_nothing_get_their_account_with_a_reason_and_then_take_no_gift() {
    on_both(|town| {
        cash::opened(town, "1000");
        let (clerk, supervision, _, project) = finished(town);
        let free = acceptance::said(acceptance::form(&clerk, &project)).set("amount-1", "0").set("amount-2", "0");
        free.set("verdict", "pass").send().is(303);
        take_task(&supervision, "acceptance_confirm").form_ending("/confirm").send().is(303);
        let gift = contribution::receipted(contribution::paper(&clerk, &project, "cash")).set("amount", "5");

        let account =
            take_task(&clerk, "account_write").shows("final-account-why-no-spending").form_ending("/account/new");
        account.send().is(422).shows("refusal-final-account-no-spending");
        account.set("rest_use", "机器是借的，石料是捐的").send().is(303);
        take_task(&supervision, "account_check").form_ending("/check").send().is(303);
        town.visitor().get(&format!("{project}/account")).says("机器是借的，石料是捐的");
        assert!(list_tasks(&clerk, "account_write").is_empty());

        clerk.get(&format!("{project}/gifts/new")).is(303).follow().shows("refusal-closing-posted").hides("/gifts/new");
        gift.send().is(422).shows("refusal-closing-posted");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_acceptance_is_not_offered_to_its_author_and_its_defects_wait_for_its_confirmation() {
    on_both(|town| {
        let (clerk, supervision, _, project) = finished(town);
        let officer = town.staff(StaffRole::Township, town.township);
        let enter = || {
            acceptance::with_a_defect(acceptance::said(acceptance::form(&officer, &project))).send().is(303).follow()
        };

        let page = enter().shows("refusal-acceptance-entered-by-you").hides("/acceptance/new");
        assert!(!offers(&page, "/confirm") && !offers(&page, "/refuse"));
        take_task(&supervision, "acceptance_confirm").form_ending("/refuse").set("reason", "数不对").send().is(303);
        assert!(list_tasks(&clerk, "defect_mend").is_empty());

        enter();
        take_task(&supervision, "acceptance_confirm").form_ending("/confirm").send().is(303);
        take_task(&clerk, "defect_mend").form_ending("/mended").send().is(303);
        assert!(list_tasks(&clerk, "defect_mend").is_empty());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn stopped_works_ask_for_their_rest_and_their_account_only_after_the_levy_has_closed() {
    on_both(|town| {
        crate::levy::confirm_caps(town);
        crate::meeting::lane(town, 3);
        let works = Works::plan(town);
        let levy = works.collect_levy();
        works.cash.put_in(town, FundPurpose::Levy(cash::project_id(&works.path)), "30");
        works.stop();
        let count_tasks = || ["rest_return", "account_write"].map(|kind| list_tasks(&works.clerk, kind).len());

        assert_eq!(count_tasks(), [0, 0]);
        let page = works.clerk.get(&format!("{}/account/new", works.path)).shows("refusal-closing-levy-open");
        assert!(!offers(&page, "/account/new"));

        crate::levy::form_of(take_task(&works.clerk, "levy_close"), "close").send().is(303);
        assert_eq!(count_tasks(), [1, 0]);
        let refund = crate::levy::keep(&works.clerk, &levy, "rest").set("use", "back").send().is(303);
        assert_eq!(count_tasks(), [0, 0]);
        crate::bill::pay_refund(town, &refund);
        assert_eq!(count_tasks(), [0, 1]);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn no_office_approves_a_budget_whose_resolution_fell() {
    on_both(|town| {
        crate::procedure::adopt(town, &[("township", "50000")]);
        let works = Works::plan(town);
        let review = take_task(&works.township, "project_review").form_ending("/review");
        uphold(town, &works.posting);

        assert!(!offers(
            &works.township.get(&format!("{}/procedure", works.path)).shows("ground-overturned"),
            "/review"
        ));
        review.press("verdict", "agree").is(422);
    });
}
