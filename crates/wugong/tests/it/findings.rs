//! Open differences, a mixed panel's advice, and the hamlets that were not heard.

use crate::meeting::open_call;
use crate::page::{Form, Page, Visitor};
use crate::proposal::pass_night;
use crate::resolution::committee;
use crate::survey::{households, settle};
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;
use civic::rules::DecisionBody;

pub fn sitting(who: &Visitor, panel: &str) -> Form {
    let form = who.get(&format!("{panel}/advice")).ok().form_ending("/advice").set("villagers", "3");
    form.set("point_0", "沟上加盖板")
        .set("advice_0", "common")
        .set("point_1", "分两年修")
        .set("advice_1", "difference")
        .tick("agreed", "1")
}

fn answer(town: &Town, number: &str, way: &str) -> Form {
    let page: Page = committee(town).get(&format!("/m/{number}/findings")).ok().open("/m/{number}/findings/{id}").ok();
    page.form(&page.path).set("way", way)
}

#[test]
fn each_open_difference_gets_an_owner_or_a_reason() {
    on_both(|town| {
        let (number, staff, people) =
            (town.public_matter(town.hamlet, "西巷排水"), committee(town), households(town, 12));
        let one = crate::conversation::made(&staff, &number);
        for (n, who) in people.iter().enumerate() {
            crate::conversation::say(who, &one, if n < 7 { "aaa" } else { "add" }).is(303);
        }
        town.at("2026-04-20 9:00");
        let page = people[0].get(&format!("{one}/answer"));
        assert!(page.text().find("晚上施工不好") < page.text().find("水沟要先修"));
        page.shows("refusal-conversation-too-late").offers_no("/statement");
        people[0]
            .force(&format!("{one}/statement"), &[("text", "再想想")])
            .is(422)
            .shows("refusal-conversation-too-late");
        town.at("2026-04-22 9:00");
        pass_night(town);
        staff.get("/work?kind=finding_answer").says("西巷排水");
        answer(town, &number, "reason").send().is(422);
        answer(town, &number, "reason").set("reason", "等预算出来").send().is(303);
        let sheet = answer(town, &number, "promise")
            .set("what", "请人量一次")
            .set("taken_by", "村委会")
            .set("due", "2026-05-10")
            .send()
            .is(303)
            .follow();
        sheet
            .says("先放着，以后再商量。等预算出来")
            .omits("refusal-answer-none-yet")
            .click("请人量一次")
            .ok()
            .says("5月10日");
        staff.get("/work?kind=finding_answer").hides("西巷排水");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn drawn_villagers_outnumber_the_delegates_and_the_committee_must_answer_them() {
    on_both(|town| {
        let (number, staff, people) =
            (town.public_matter(town.hamlet, "西巷排水"), committee(town), households(town, 4));
        let bodies = ["党支部", "新联会", "知联会", "施工队"].map(|name| town.office(name, town.village).0.to_string());
        crate::responsibility::assign(&staff, &format!("/m/{number}"), "do", &bodies[3]).is(303);
        let form = || {
            staff
                .get(&format!("/m/{number}/panel"))
                .hides("施工队")
                .form_ending("/panel")
                .set("title", "说事小组")
                .set("task", "看水沟")
                .set("seats", "3")
        };
        let with = |form: Form, n: usize| bodies[..n].iter().fold(form, |form, id| form.tick("delegates", id));
        with(form(), 3).send().is(422).shows("refusal-panel-outnumbered");
        with(form(), 3).set("seats", "7").send().is(303);
        form().forge("delegates", &bodies[3]).send().is(422);
        let panel = with(form(), 2).send().is(303).location().to_owned();
        let desk = |id: &str| {
            town.signed_in(town.term_account(civic::id::OrganisationId::parse(id).unwrap()))
                .get("/work/organisation")
                .ok()
        };
        desk(&bodies[1]).shows("work-kind-panel_seat").click("说事小组").ok();
        desk(&bodies[3]).hides("说事小组");

        for who in &people[..3] {
            who.get(&panel).says("新联会").form_ending("/join").send().is(303);
        }
        sitting(&town.staff(StaffRole::Facilitator, town.village), &panel).send().is(422);
        town.at("2026-04-23 9:00");
        staff.get(&format!("{panel}/keep")).form_ending("/lists").send().is(303);
        town.at("2026-04-27 9:00");
        staff.get(&format!("{panel}/keep")).form_ending("/draw").set("number", "123").send().is(303);
        let facilitator = town.staff(StaffRole::Facilitator, town.village);
        facilitator.get("/work?kind=panel_sit").says("说事小组");
        people[0].get("/").shows("work-kind-panel_sit");
        for outsider in [&staff, &people[3]] {
            outsider.get(&format!("{panel}/advice")).is(403);
        }
        let drawn = crate::survey::ids(town, "SELECT id FROM resident WHERE county_id = $1 AND name = '柳春3'")[0];
        crate::harm_do::sign_in_by_card(town, &town.card(drawn.into())).get(&format!("{panel}/advice")).is(422);
        let form = with(sitting(&people[0], &panel), 2);
        form.clone().set("villagers", "2").send().is(422).shows("refusal-panel-outnumbered");
        form.clone().untick("agreed", "1").send().is(422).shows("panel-read-back-first");
        let talk = form.send().is(303).follow().open("/talks/{id}").says("抽中的村民到了3人").path;
        staff.get(&format!("{talk}/note")).is(403);
        people[0].get("/").omits("work-kind-panel_sit");
        let object =
            people[1].get(&format!("{panel}/advice")).forms().into_iter().find(|form| form.action.contains("/advice/"));
        object.unwrap().send().is(303).follow().omits("panel-advice-common");
        staff.get("/work?kind=finding_answer").says("沟上加盖板");
        open_call(&staff, &number).says("沟上加盖板");
        answer(town, &number, "promise").set("taken_by", "村委会").set("due", "2026-05-20").send().is(303);
        answer(town, &number, "reason")
            .set("reason", "钱够一次修完")
            .send()
            .is(303)
            .follow()
            .says("期限：5月20日")
            .says("钱够一次修完");
        staff.get("/work?kind=finding_answer").hides("西巷排水");

        let report =
            staff.get("/work?tab=all&kind=point_settle").says("沟上加盖板").open("/meetings/{id}").follow().ok();
        report.form_ending("/done").set("note", "盖板装好了").send().is(303);
        staff.get("/work?tab=all&kind=point_settle").hides("沟上加盖板");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_hamlet_is_heard_by_a_fifth_of_its_households_or_by_a_talk() {
    on_both(|town| {
        let (people, staff, [number, other]) = (
            households(town, 12),
            committee(town),
            ["修桥", "装灯"].map(|title| town.public_matter(town.village, title)),
        );
        settle(town, 48);
        let reach = |number: &str| town.visitor().get(&format!("/m/{number}/reach")).ok();
        let tap = |who: &Visitor| drop(who.get(&format!("/m/{number}")).form_ending("/we-too").send().is(303));
        let untouched = reach(&number).says("柳塆，未征求").text();
        people[..11].iter().for_each(tap);
        pass_night(town);
        tap(&people[11]);
        assert_eq!(reach(&number).text(), untouched);
        pass_night(town);
        reach(&number).says("柳塆，已征求");
        open_call(&staff, &other).says("还没听到这些塆组的意见：柳塆");
        crate::topic::hold_talk(&staff, &format!("{other}&at=429990101201-H01"));
        reach(&other).says("柳塆，已征求");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_resolution_shows_only_the_advice_that_was_accepted() {
    on_both(|town| {
        town.at("2026-04-12 21:00");
        let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let path = crate::topic::hold_talk(&committee(town), &passed.number);
        let talk = path.rsplit('/').next().and_then(civic::id::MeetingId::parse).unwrap();
        town.deed(move |uow| {
            for mut point in store::decide::point::list_by_meeting(uow.tx, talk)? {
                point.advice = Some(civic::decide::point::PanelAdvice::CommonGround);
                uow.update(&point, civic::record::AuditVerb::Change)?;
            }
            Ok(())
        });

        let resolution = crate::resolution::resolve(&committee(town), &passed);
        committee(town).get(&resolution).says("路要高出门前沟").shows("finding-advice-adopted").hides("两边栽树");
    });
}
