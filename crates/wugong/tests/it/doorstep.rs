//! The short way: from a yard's yes to a photo afterwards, public at once, and closed without the county's cap.

use crate::page::{Form, Page, Visitor};
use crate::procedure::{adopt, made_up};
use crate::resolution::{committee, photo};
use crate::town::{Town, on_both};
use civic::build::doorstep::{HouseholdWorksJob, HouseholdWorksState};
use civic::id::MeetingId;
use civic::money::Fen;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;

const LIST: &str = "/doorstep?at=429990101201";

/// A talk of today that is over; the path of its page.
pub fn held(who: &Visitor) -> String {
    let form = who.get("/talks/new?at=429990101201-H01").ok().form("/talks/new");
    let sent = form
        .set("kept_by", "小熊")
        .set("talk_form", "evening")
        .set("point_0", "塘边的台阶松了，大家说补一补")
        .send()
        .is(303);
    sent.location().split('?').next().unwrap().to_owned()
}

pub fn agree(who: &Visitor, talk: &str) {
    who.get(&format!("{talk}/end")).ok().form_ending("/end").press("agreed", "1").is(303);
}

pub fn opening(who: &Visitor, talk: &str, title: &str, estimate: &str) -> Form {
    let form = who.get(&format!("{talk}/doorstep")).ok().form_ending("/doorstep");
    form.set("title", title).set("spot", "塘边").set("doer", "村委会").set("estimate", estimate)
}

fn report(who: &Visitor, job: &str) -> Form {
    who.get(job).ok().form_ending("/done")
}

/// A finished job with both photos on any talk, without a rule; the path of its page.
pub fn laid(town: &Town, talk: &str) -> String {
    let (id, talk) = (town.id(), MeetingId::parse(talk.trim_start_matches("/talks/")).unwrap());
    town.deed(move |deed| {
        let job = HouseholdWorksJob {
            id,
            place: deed.get(talk)?.place,
            talk: Some(talk),
            matter: None,
            title: "补台阶".into(),
            spot: "塘边".into(),
            doer: "理事会".into(),
            organisation: None,
            estimate: Fen::new(120_000),
            cap: Fen::new(300_000),
            rule: made_up(),
            opened_on: deed.today,
            due: deed.today,
            state: HouseholdWorksState::Agreed,
            before: None,
            after: None,
            ended_on: None,
            cost: None,
            note: None,
            looked_on: None,
            opinion: None,
            version: 1,
        };
        deed.insert(&job, AuditVerb::Create)
    });
    let job = format!("/doorstep/{id}");
    let form = report(&committee(town), &job).upload("before", "a.jpg", "image/jpeg", &photo(11));
    form.upload("after", "b.jpg", "image/jpeg", &photo(12)).send().is(303);
    job
}

/// Pages that hold every form of a doorstep job.
pub fn every_form(town: &Town) -> Vec<Page> {
    adopt(town, &[("doorstep", "3000")]);
    let who = committee(town);
    let talk = held(&who);
    agree(&who, &talk);
    let open = opening(&who, &talk, "清沟", "300").send().is(303);
    let supervision = town.staff(StaffRole::Supervision, town.village);
    vec![
        who.get(&format!("{talk}/doorstep")).ok(),
        who.get(open.location()).ok(),
        supervision.get(&laid(town, &talk)).ok(),
    ]
}

#[test]
fn a_step_is_mended_within_days_of_the_yards_yes() {
    on_both(|town| {
        let (who, anybody) = (committee(town), town.visitor());
        let talk = held(&who);
        anybody.get(LIST).ok().shows("refusal-doorstep-closed");
        who.get(&format!("{talk}/doorstep")).ok().shows("refusal-doorstep-closed");
        adopt(town, &[("doorstep", "3000")]);
        who.get(&format!("{talk}/doorstep")).ok().shows("refusal-doorstep-no-yes");
        agree(&who, &talk);
        who.get(&talk).ok().open("/talks/{id}/doorstep").ok().says("塘边的台阶松了");

        let dear = opening(&who, &talk, "补台阶", "3000.01").upload("before", "a.jpg", "image/jpeg", &photo(3));
        let again = dear.send().is(422).says("门口小事最多3,000元").form_ending("/doorstep").set("estimate", "一千二");
        let job = again.send().is(303).location().to_owned();
        assert_eq!(again.send().is(303).location(), job);
        anybody.get(LIST).ok().click("补台阶").ok().says("办理中").says("1,200元").omits("procedure-split-title");
        anybody.get(&format!("{job}/photo/1")).ok();
        anybody.get(&format!("{job}/photo/2")).is(404);
        anybody.get("/search?q=台阶").ok().says("补台阶");

        town.at("2026-04-15 17:00");
        let (who, supervision) = (committee(town), town.staff(StaffRole::Supervision, town.village));
        report(&who, &job).send().is(422).shows("refusal-doorstep-no-photo");
        let done = report(&who, &job).upload("after", "b.jpg", "image/jpeg", &photo(4));
        done.clone().set("cost", "1320.01").send().is(422).says("最多是1,320元");
        done.set("cost", "1180").send().is(303);
        supervision.get("/work").ok().shows("work-kind-doorstep_look");
        let look = || supervision.get(&job).ok().form_ending("/look");
        look().press("verdict", "query").is(422);
        look().set("opinion", "最下面一级还松").press("verdict", "query").is(303);
        report(&who, &job).set("note", "重新坐了浆").send().is(303);
        look().press("verdict", "agree").is(303);
        anybody.get(&job).ok().shows("doorstep-state-checked").says("1,180元").says("重新坐了浆");

        // A second job at the same spot takes both above the cap.
        let second = opening(&who, &talk, "塘边栏杆", "2000").send().is(303).location().to_owned();
        anybody.get(&job).ok().says("合起来是3,200元，超过了3,000元");
        who.get(&second).ok().form_ending("/drop").set("reason", "并到明年的项目里").send().is(303);
        anybody.get(&job).ok().omits("doorstep-split");

        // With a cash book, the one bill says the cost.
        let cash = crate::cash::opened(town, "5000");
        let purse = cash.put_in(town, civic::cash::purse::FundPurpose::Own, "100").to.unwrap().purse;
        let third = opening(&who, &talk, "换灯", "300").set("spot", "晒场").send().is(303).location().to_owned();
        assert_eq!(report(&who, &third).value("cost"), None);
        let bill = who
            .get(&third)
            .ok()
            .open("/cashbooks/{id}/bills/new")
            .ok()
            .forms()
            .into_iter()
            .find(|form| form.value("amount").is_some());
        bill.unwrap().set("amount", "330.01").send().is(422).says("330元");
        let paid = crate::bill::paid(town, cash.id, &third.replace("/doorstep/", "job="), purse, "330");
        let paid = town.read(move |tx| tx.get(paid));
        assert!(paid.paid.is_some() && paid.way == civic::cash::bill::ApprovalPath::Short && paid.checker.is_some());
        anybody.get(&third).ok().says("实际支出 330元");
        who.get(&third).ok().omits("bill-new");
        assert_eq!(town.verify().problems, []);
    });
}
