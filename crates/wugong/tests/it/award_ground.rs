//! An award rests on its project's ground, whatever its scheme asks.

use crate::award::paying;
use crate::build_steps::offers;
use crate::town::{Town, on_both};
use crate::wind_up::{Works, list_tasks, take_task, uphold};
use crate::{overlay, resolution};
use civic::people::standing::StaffRole;

fn claim_by(works: &Works<'_>, scheme: &str) -> String {
    let links = works.clerk.get(&format!("{}/award", works.path)).ok().links("按这个办法申报");
    let form = works.clerk.get(links.iter().find(|link| link.contains(scheme)).unwrap()).ok().form_ending("/claim");
    crate::bill::sent(&form.set("account", "collective").set("account_name", "竹溪村集体"))
}

/// A later meeting passes the road again, and the project cites it.
fn vote_again(town: &Town, works: &Works<'_>) {
    town.at("2026-04-25 21:00");
    let clerk = resolution::committee(town);
    let later = resolution::resolve(&clerk, &town.passed_again(&works.passed, town.today(), crate::passed::MOTION));
    resolution::post(&clerk, &later, "2026-04-25");

    let state = clerk.get(&format!("{}/state", works.path)).ok();
    state.form_ending("/resolution").set("resolution", &later[3..]).send().is(303);
}

fn waits_for_a_new_vote(town: &Town, scheme: &str) {
    let works = Works::plan(town);
    let claim = claim_by(&works, scheme);
    let approval = take_task(&works.township, "claim_decide").form_ending("/approve");
    uphold(town, &works.posting);

    let page = works.township.get(&claim).ok().shows("project-overturned");
    assert!(!offers(&page, "/approve") && offers(&page, "/refuse"));
    page.omits("award-min-came");
    assert!(list_tasks(&works.township, "claim_decide").is_empty());
    approval.send().is(422).says("决议已失效，不能");
    assert_eq!(town.verify().problems, []);

    vote_again(town, &works);
    let township = town.staff(StaffRole::Township, town.township);
    take_task(&township, "claim_decide")
        .omits("resolution-overturned")
        .form_ending("/approve")
        .send()
        .is(303)
        .follow()
        .shows("claim-state-approved")
        .omits("claim-head-settled")
        .omits("claim-head-recalculated");
    assert_eq!(town.verify().problems, []);
}

#[test]
fn a_claim_waits_for_a_new_vote_although_its_scheme_asks_for_no_resolution() {
    on_both(|town| {
        overlay::adopt(&overlay::form(
            town,
            "/overlays/award",
            &[("scheme", "巷道奖补"), ("rate", "50"), ("approval", "either")],
        ));
        waits_for_a_new_vote(town, "form-award");
    });
}

#[test]
fn a_claim_waits_for_a_new_vote_and_blames_no_turnout() {
    on_both(|town| waits_for_a_new_vote(town, "X-award"));
}

#[test]
fn a_claim_form_that_was_open_during_the_overturn_is_refused() {
    on_both(|town| {
        overlay::adopt(&overlay::form(
            town,
            "/overlays/award",
            &[("scheme", "巷道奖补"), ("rate", "50"), ("approval", "either")],
        ));
        let works = Works::plan(town);
        let links = works.clerk.get(&format!("{}/award", works.path)).links("按这个办法申报");
        let form =
            works.clerk.get(links.iter().find(|link| link.contains("form-award")).unwrap()).form_ending("/claim");
        uphold(town, &works.posting);

        form.set("account", "collective").set("account_name", "竹溪村集体").send().is(422).says("决议已失效，不能");
        let project = crate::cash::project_id(&works.path);
        assert!(town.read(move |tx| store::build::claim::list_by_project(tx, project)).is_empty());
    });
}

#[test]
fn an_advance_that_left_before_the_stop_is_recorded_and_asked_back() {
    on_both(|town| {
        let works = Works::plan(town);
        let claim = claim_by(&works, "X-award");
        works.township.get(&claim).form_ending("/approve").send().is(303);
        works.begin();
        works.stop();

        town.at("2026-05-07 9:00");
        let township = town.staff(StaffRole::Township, town.township);
        let payment = paying(&township, &claim, "1000");
        payment.send().is(422);
        payment.set("day", "2026-05-06").send().is(303).follow().says("多拨了1,000元");
        take_task(&township, "award_return");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_advance_can_be_recorded_after_an_overturn() {
    on_both(|town| {
        let fields = [("scheme", "巷道奖补"), ("rate", "50"), ("approval", "either")];
        overlay::adopt(&overlay::form(town, "/overlays/award", &fields).tick("needs-resolution", "1"));
        let works = Works::plan(town);
        let claim = claim_by(&works, "form-award");
        works.township.get(&claim).form_ending("/approve").send().is(303);
        uphold(town, &works.posting);

        works.township.get(&format!("{claim}/pay")).shows("payment-overturned");
        paying(&works.township, &claim, "1000").send().is(303).follow().shows("payment-state-entered");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_stop_leaves_the_office_to_refuse_a_waiting_claim() {
    on_both(|town| {
        let works = Works::plan(town);
        claim_by(&works, "X-award");
        works.stop();

        let page = take_task(&works.township, "claim_decide").says("工程已停建，不能");
        assert!(!offers(&page, "/approve"));
        page.form_ending("/refuse").set("reason", "工程停了").send().is(303);
        assert!(list_tasks(&works.township, "claim_decide").is_empty());
    });
}
