//! The page of a stage at a place: in each of the five there is something for residents to do, and its way leads to the very form.

use crate::page::{Page, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::rules::DecisionBody;

/// Somebody of 柳塆 with a telephone.
fn neighbour(town: &Town) -> Visitor {
    let household = town.household(town.hamlet, "南巷1号");
    town.resident(town.villager(town.hamlet, household, "柳春生"))
}

/// What a stage's page at 竹溪村 shows somebody.
fn stage(who: &Visitor, stage: &str) -> Page {
    who.get(&format!("/p/429990101201/stages/{stage}")).ok()
}

#[test]
fn in_the_first_stage_anybody_says_what_troubles_them() {
    on_both(|town| {
        crate::resolution::committee(town);
        let form = stage(&town.visitor(), "decide").open("/need").ok().need_form();
        form.set("what", "路灯不亮").set("where", "村口").send().is(303);
    });
}

#[test]
fn in_the_second_a_neighbour_promises_something_to_what_is_being_built() {
    on_both(|town| {
        crate::resolution::committee(town);
        stage(&town.visitor(), "build").open("/need").ok().need_form();
        let (_, _, project) = crate::project::building(town);
        let kinds = stage(&neighbour(town), "build").click("为“西巷水泥路”出钱出力").ok();
        kinds.open("/projects/{id}/pledge?kind=cash").ok().form_ending("/pledge").set("amount", "300").send().is(303);
        town.visitor().get(&format!("{project}/book")).ok().says("已认捐未到位的有1笔（300元）");
    });
}

#[test]
fn in_the_third_anybody_says_what_is_broken_and_a_neighbour_takes_a_turn() {
    on_both(|town| {
        crate::resolution::committee(town);
        stage(&town.visitor(), "manage").open("/need").ok().need_form();
        let (keeper, facility) = crate::manage::old(town);
        let report = stage(&town.visitor(), "manage").click("报修：西巷水泥路").ok().form_ending("/report");
        report.set("finding", "defect").set("words", "盖板断了").send().is(303);
        let roster = crate::manage::roster(town, &keeper, &facility, "1");
        let turns = stage(&neighbour(town), "manage").click("西巷扫路还差3个人").ok();
        turns.form_ending("/take").send().is(303);
        stage(&town.visitor(), "manage").says("西巷扫路还差2个人");
        // What takes nobody any more leads nowhere.
        keeper.get(&roster).ok().form_ending("/close").send().is(303);
        stage(&town.visitor(), "manage").omits("roster-what-hint");
    });
}

#[test]
fn in_the_fourth_a_neighbour_answers_what_is_asked_and_an_opinion_waits_for_no_question() {
    on_both(|town| {
        stage(&town.visitor(), "evaluate").open("/need").ok().need_form();
        let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let own = neighbour(town);
        crate::survey::made(town, &committee(town), &passed.number);
        let mut form = stage(&own, "evaluate")
            .click("说说满意不满意：西巷水泥路")
            .ok()
            .open("/surveys/{id}/answer")
            .ok()
            .form_ending("/answer");
        for n in 1..=4 {
            form = form.set(&format!("pick-{n}"), "5");
        }
        form.send().is(303);
    });
}

#[test]
fn in_the_fifth_anybody_says_whom_it_helped_and_who_is_thanked_says_yes() {
    on_both(|town| {
        let form = stage(&town.visitor(), "share").open("/need").ok().need_form();
        assert_eq!(form.value("as"), Some("opinion"));
        form.set("concern", "ordinary")
            .set("what", "东头三户也用上了，没有写")
            .set("where", "西巷水泥路")
            .send()
            .is(303);

        let (passed, who) = (town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35), committee(town));
        let own = neighbour(town);
        crate::survey::waive(town, &passed.number, "share", &["acceptance", "account"]);
        let at = format!("/m/{}/honour", passed.number);
        let thanks = who.get(&at).ok().form(&at).set("whom", "resident").set("name", "柳春生");
        thanks.set("words", "连着三天帮着抬石头").send().is(303);
        stage(&own, "share").open("/mine/honours").ok().form_ending("/agree").send().is(303);
    });
}
