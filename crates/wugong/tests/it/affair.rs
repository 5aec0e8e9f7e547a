//! The law follows the answer to "What is to be decided?", in whatever words a matter or a motion is put.

use crate::bodies::{count, people};
use crate::competence::{authorise, call, hold, refused, resolve, topic};
use crate::kit::Phone;
use crate::meeting::{address, motion_form, open_call};
use crate::page::{Form, Page, Visitor};
use crate::town::{Town, on_both};
use civic::people::membership::MembershipKind;
use civic::people::standing::StaffRole;
use serde_json::json;

const BY_HOUSEHOLD: &str = "group_meeting.household";
const BY_PERSON: &str = "group_meeting.person";
const LEASE: &str = "把本组门口塘包给外村人养鱼二十年，每年交租金八千元";
const OTHER_LEASE: &str = "后山让老板种三十年茶，他每年给组里两万";

fn ask(committee: &Visitor, number: &str) -> Page {
    committee.get(&format!("/meetings/new?matter={number}")).ok()
}

/// A hamlet of so many households, its committee and one topic.
fn begin(town: &Town, households: usize, title: &str) -> (Visitor, String) {
    people(town, town.hamlet, MembershipKind::Villager, households);
    let committee = town.staff(StaffRole::Committee, town.village);
    let number = topic(town, &committee, town.hamlet, title);
    (committee, number)
}

fn word_motion(committee: &Visitor, meeting: &str, affair: &str, text: &str) -> Form {
    motion_form(committee, meeting, affair).set("text", text).set("ballot_mode", "hands")
}

#[test]
fn seventeen_of_48_cannot_lease_the_pond_in_any_words() {
    on_both(|town| {
        let (committee, number) = begin(town, 48, "门口塘包给人养鱼");
        let question = ask(&committee, &number).offers_no("/meetings/new").form_ending("/body");
        assert_eq!(question.value("affair"), None);
        question.send().is(422).shows("field-choose");

        let question = question.set("affair", "hamlet_property");
        refused(question.send(), &["请填写理由"]);
        let offered = question.set("reason", "塘是本组的").send().is(303).follow().ok().form("/meetings/new");
        assert_eq!(offered.values("mode"), [BY_PERSON]);

        let call_for = |day: &str| call(&committee, &number, BY_PERSON, "2026-04-12", day);
        refused(call_for("2026-04-18").send(), &["4月23日"]);
        let meeting = hold(town, &committee, call_for("2026-04-23"), 32);
        town.visitor().get(&format!("{meeting}/notice")).ok().shows("affair-hamlet_property");

        word_motion(&committee, &meeting, "hamlet_property", LEASE).send().is(303);
        count(&committee, &meeting, [17, 15, 0]).send().is(303);
        committee.get(&format!("{meeting}/motions")).ok().shows("outcome-not_passed");

        count(&committee, &meeting, [32, 0, 0]).set("reason", "重新举手").send().is(303);
        let resolution = resolve(&committee, &number).is(303).follow().ok().shows("affair-hamlet_property");
        let post = resolution.open("/r/{id}/post").ok().form_ending("/post").set("hangs_at", "村务公开栏");
        post.send().is(303);
        committee.get(&resolution.path).open("/postings/{id}/print").ok().shows("affair-hamlet_property");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_meeting_about_a_drain_takes_no_lease_as_a_motion_or_as_an_amendment() {
    on_both(|town| {
        let (committee, number) = begin(town, 6, "西巷的沟");
        let meeting = hold(town, &committee, call(&committee, &number, BY_HOUSEHOLD, "2026-04-12", "2026-04-23"), 4);

        let unanswered = committee.get(&format!("{meeting}/motions")).ok().form_ending("/motions");
        assert_eq!(unanswered.value("affair"), Some(""));
        unanswered.set("text", LEASE).send().is(422).shows("field-choose");

        for text in [LEASE, OTHER_LEASE] {
            refused(word_motion(&committee, &meeting, "hamlet_property", text).send(), &["要一人一票"]);
        }
        refused(word_motion(&committee, &meeting, "collective_property", LEASE).send(), &["村民小组会议不能定"]);
        refused(word_motion(&committee, &meeting, "rules", "全村红白事从简").send(), &["要由村民会议定"]);

        let page = word_motion(&committee, &meeting, "other", "每户轮流清沟").send().is(303).follow().ok();
        let amendment = page.form_ending("/amend").set("text", OTHER_LEASE);
        amendment.send().is(422).shows("field-choose");
        refused(amendment.set("affair", "hamlet_property").send(), &["要一人一票"]);

        count(&committee, &meeting, [3, 1, 0]).send().is(303);
        resolve(&committee, &number).is(303).follow().ok().shows("affair-other");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_later_lease_gets_its_own_majority_where_the_meeting_fits_it() {
    on_both(|town| {
        let (committee, number) = begin(town, 6, "西巷的沟");
        let meeting = hold(town, &committee, call(&committee, &number, BY_PERSON, "2026-04-12", "2026-04-23"), 4);

        let page = word_motion(&committee, &meeting, "construction", "修沟").send().is(303).follow().ok();
        let amendment = page.form_ending("/amend").set("text", OTHER_LEASE).set("affair", "hamlet_property");
        amendment.send().is(422).shows("refusal-motion-amends-affair");
        page.form_ending("/withdraw").send().is(303);

        word_motion(&committee, &meeting, "hamlet_property", OTHER_LEASE).send().is(303);
        count(&committee, &meeting, [3, 1, 0]).send().is(303);
        committee.get(&format!("{meeting}/motions")).ok().shows("outcome-not_passed").says("R-VG-2-decision");
    });
}

#[test]
fn a_meeting_from_paper_is_asked_too() {
    on_both(|town| {
        let (committee, number) = begin(town, 6, "后山给人种茶");
        let other = topic(town, &committee, town.hamlet, "西巷的沟");
        let mut unasked = call(&committee, &other, BY_HOUSEHOLD, "2026-04-01", "2026-04-06").tick("on_paper", "1");
        unasked.action = format!("/meetings/new?matter={number}");
        refused(unasked.send(), &["还没有填写", &number]);

        let question = ask(&committee, &number).form_ending("/body").set("affair", "hamlet_property");
        question.set("reason", "山是本组的").send().is(303);
        let enter =
            |notice_on: &str| call(&committee, &number, BY_PERSON, notice_on, "2026-04-06").tick("on_paper", "1");
        enter("2026-04-01").send().is(422).says("要隔满10天");

        let meeting = address(&enter("2026-03-20").send().is(303));
        town.visitor().get(&format!("{meeting}/notice")).ok().shows("affair-hamlet_property");
    });
}

#[test]
fn representatives_whose_authorisation_has_ended_can_still_be_entered_from_paper() {
    on_both(|town| {
        let committee = town.staff(StaffRole::Committee, town.village);
        let number = topic(town, &committee, town.village, "全村的路灯");
        let representatives = "villagers_rep_meeting.person";
        let offered = || open_call(&committee, &number).form("/meetings/new");
        assert!(!offered().values("mode").contains(&representatives));

        authorise(&committee, &["construction"], "2026-01-10", "2026-04-08").is(303);
        let form = offered().set("mode", representatives).set("venue", "村部").set("notice_on", "2026-04-01");
        refused(form.clone().set("held_on", "2026-04-20").send(), &["没有村民会议"]);
        form.set("held_on", "2026-04-06").tick("on_paper", "1").send().is(303);
    });
}

#[test]
fn a_notice_names_each_answer_where_they_differ() {
    on_both(|town| {
        let (committee, drain) = begin(town, 6, "西巷的沟");
        let feast = topic(town, &committee, town.hamlet, "重阳节聚餐");
        ask(&committee, &feast).form_ending("/body").set("affair", "other").send().is(303);

        let both = format!("{drain}&matter={feast}");
        let meeting = address(&call(&committee, &both, BY_HOUSEHOLD, "2026-04-12", "2026-04-20").send().is(303));
        let notice = town.visitor().get(&format!("{meeting}/notice")).ok();
        notice.says("西巷的沟：规划和建设").says("重阳节聚餐：其他公共事务");
    });
}

#[test]
fn a_lease_word_waits_for_a_public_reason_if_the_answer_names_no_property() {
    on_both(|town| {
        let (committee, number) = begin(town, 6, "西巷的沟");
        let meeting = hold(town, &committee, call(&committee, &number, BY_HOUSEHOLD, "2026-04-12", "2026-04-16"), 4);
        let contract = || word_motion(&committee, &meeting, "construction", "修沟的活承包给老葛").send();
        refused(contract(), &["承包", "写明理由"]);

        let answers = committee.get(&format!("/m/{number}/body")).ok().form_ending("/body");
        answers.set("reason", "包的是工程，不是财产").send().is(303);
        contract().is(303);
    });
}

#[test]
fn a_kit_asks_its_motions_and_one_from_an_earlier_release_still_enters() {
    on_both(|town| {
        let (committee, number) = begin(town, 6, "西巷的沟");
        let called = call(&committee, &number, BY_HOUSEHOLD, "2026-04-12", "2026-04-16").send().is(303);
        let meeting = address(&called);

        town.at("2026-04-16 19:30");
        let mut phone = Phone::takes(town, &committee, &meeting, 0);
        let matter = phone.pack["matters"][0]["id"].as_str().unwrap().to_owned();
        let barred = &phone.pack["barred"][&matter];
        assert!(barred["hamlet_property"].as_str().unwrap().contains("要一人一票"));
        assert!(barred["construction"].is_null() && barred["other"].is_null());

        let motion = |key: u128, text: &str, affair: Option<&str>| {
            let key = uuid::Uuid::from_u128(key).to_string();
            json!({ "what": "motion", "motion": key, "text": text, "matter": matter, "mode": "hands", "affair": affair })
        };
        phone.notes(json!({ "what": "open", "chair": "葛家老大", "recorder": "柳会计" })).marks(0..4);
        phone.notes(motion(1, "修沟的活承包给老葛", None)).notes(motion(2, LEASE, Some("hamlet_property")));
        phone.counts(3, 1).ends("close").sends();

        let refusal = crate::kit::join(&committee, &meeting).form_ending("/join").send().says("要一人一票");
        let form = refusal.omits("refusal-body-owner-unasked").form_ending("/join");
        let (name, key) = form.boxes().into_iter().find(|(_, key)| key.contains("not-by-household")).unwrap();
        form.clone().tick(name, key).set("reason", "另开会再议").send().is(303);
        town.visitor().get(&meeting).ok().says("承包给老葛").hides("门口塘");
    });
}
