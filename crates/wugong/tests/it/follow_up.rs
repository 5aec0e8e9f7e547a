//! "Is it mended?": asked once on each channel, and a no puts the work back.

use crate::harm_helper::person;
use crate::harm_quiet_hours::sent_at;
use crate::need::{code_of, filled, row};
use crate::need_work::{answer, page_of};
use crate::page::{Form, Page};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use crate::{manage, promise};
use app::intake::referral::answer::answer_need_and_notify;
use civic::intake::need::{AdoptionDecision, AnswerForm};
use civic::intake::referral::{HandlingParty, TicketId};
use civic::lifecycle::code::ReceiptCode;
use civic::people::standing::StaffRole;
use store::intake::referral;
use wugong::work::Worker;

const PHONE: &str = "13900004321";
const ASKS: &str = "现在好了吗";

fn lamp(town: &Town) -> Form {
    filled(&town.visitor(), "路灯不亮", "村口")
}

fn slip(town: &Town, code: ReceiptCode) -> Page {
    town.visitor().get(&format!("/s/{}", code.to_digit_string())).ok()
}

fn sorted(town: &Town, form: Form) -> ReceiptCode {
    let code = code_of(&form.send().is(303));
    crate::need_work::sort(&committee(town), &row(town, code), "村口的路灯").is(303);
    code
}

/// Answers as a partner's system does: the work is done, so there is no promise.
pub fn done(town: &Town, code: ReceiptCode) -> ReceiptCode {
    let app = town.app.clone();
    let id = row(town, code).id;
    let form = AnswerForm { reply: "灯泡换了。", adoption: Some(AdoptionDecision::Adopted), reason: "" };
    town.deed(move |deed| Ok(answer_need_and_notify(deed, &app, HandlingParty::COMMITTEE, id, &form).unwrap()));
    code
}

/// Runs the night's sweep twice, and returns the questions that left in the morning.
fn asked_on(town: &Town, day: &str) -> Vec<String> {
    town.at(&format!("{day} 0:10"));
    for _ in 0..2 {
        Worker::new(town.app.clone()).send_follow_up_questions().unwrap();
    }
    assert_eq!(sent_at(town, &format!("{day} 0:11")), [""; 0], "quiet hours");
    sent_at(town, &format!("{day} 8:00")).into_iter().filter(|text| text.contains(ASKS)).collect()
}

/// Pages with the forms of an open question. The clock is left as it was.
pub fn asking(town: &Town) -> Vec<Page> {
    let now = town.now();
    let codes = [0; 2].map(|_| done(town, sorted(town, lamp(town).set("name", "葛婆婆").set("reply", "printed_list"))));
    town.wait_minutes(14 * 24 * 60);
    Worker::new(town.app.clone()).send_follow_up_questions().unwrap();
    town.put_clock(now);
    vec![slip(town, codes[1]), committee(town).get("/follow-ups").ok()]
}

#[test]
fn a_number_outlives_the_answer_only_by_consent_and_gets_one_question() {
    on_both(|town| {
        let [agreed, silent, withdrew] = [PHONE, "13900004322", "13900004323"]
            .map(|phone| sorted(town, lamp(town).set("reply", "sms").set("phone", phone)));
        for code in [agreed, withdrew] {
            slip(town, code)
                .shows("follow-up-kept")
                .form_ending("/ask-me")
                .send()
                .is(303)
                .follow()
                .shows("follow-up-agreed")
                .hides("1390000432");
        }
        slip(town, withdrew).form_ending("/ask-me").press("stop", "1").is(303);
        for code in [agreed, silent, withdrew] {
            done(town, code);
        }
        assert_eq!(sent_at(town, "2026-04-13 9:00").len(), 3);
        assert_eq!([PHONE, "13900004322", "13900004323"].map(|phone| town.tables_with(phone).len()), [1, 0, 0]);
        assert!(asked_on(town, "2026-04-25").is_empty());
        slip(town, agreed).hides(ASKS);
        let sent = asked_on(town, "2026-04-26");
        assert!(
            sent.len() == 1 && sent[0].contains(&agreed.to_digit_string()) && !sent[0].contains("路灯"),
            "{sent:?}"
        );
        assert!(town.tables_with(PHONE).is_empty() && asked_on(town, "2026-04-27").is_empty());
        slip(town, silent)
            .form_ending("/mended")
            .press("is", "done")
            .is(303)
            .follow()
            .shows("follow-up-thanks")
            .hides(ASKS);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_no_puts_the_need_back_before_its_office_and_nobody_asks_again() {
    on_both(|town| {
        let own = town.resident(person(town, "李秀英"));
        let code = sorted(town, filled(&own, "路灯不亮", "村口"));
        let (office, about) = (town.office("供电所", town.township).0, TicketId::Need(row(town, code).id));
        town.deed(move |deed| {
            Ok(referral::forward_ticket(deed, about, HandlingParty::COMMITTEE, Some(office), "")?.unwrap())
        });
        own.get("/mine").ok().says("在供电所那里，待答复");
        done(town, code);
        own.get("/mine").ok().says("灯泡换了");
        asked_on(town, "2026-04-26");
        own.get("/").ok().shows("work-kind-follow_up_answer");
        let stale = slip(town, code).form_ending("/mended");
        own.get("/mine")
            .click(ASKS)
            .ok()
            .form_ending("/mended")
            .press("is", "not")
            .is(303)
            .follow()
            .shows("follow-up-put-back");
        stale.press("is", "done").is(409);
        own.get("/mine").ok().shows("caveat-raised_again").says("在供电所那里").hides(ASKS);
        assert!(row(town, code).due.unwrap().day > town.today());
        page_of(&committee(town), &row(town, code)).ok().shows("follow-up-is-back");
        answer(&committee(town), &row(town, code), "线也换了。").is(303);
        asked_on(town, "2026-05-11");
        slip(town, code).says("线也换了").hides(ASKS);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_committee_carries_or_calls_and_its_yes_does_not_silence_the_raiser() {
    on_both(|town| {
        let carried = done(town, sorted(town, lamp(town).set("name", "葛婆婆").set("reply", "printed_list")));
        town.at("2026-04-13 9:00");
        let called = done(town, sorted(town, lamp(town).set("reply", "phone").set("phone", PHONE)));
        slip(town, called).shows("follow-up-offer-call").form_ending("/ask-me").send().is(303);
        assert!(asked_on(town, "2026-04-27").is_empty());
        town.staff(StaffRole::Township, town.township).get("/work?tab=all").ok().omits("follow-up-title");
        let who = committee(town);
        who.get("/work").ok().shows("follow-up-title");
        who.get("/follow-ups").ok().says("葛婆婆").says(PHONE).form("/follow-ups").press("is", "done").is(303);
        who.get("/follow-ups")
            .hides("葛婆婆")
            .form("/follow-ups")
            .press("is", "not")
            .is(303)
            .follow()
            .shows("follow-up-none");
        assert!(row(town, called).is_open() && !row(town, carried).is_open());
        slip(town, carried).says(ASKS);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_promise_is_followed_up_from_the_day_it_is_kept_and_a_mere_plan_is_not() {
    on_both(|town| {
        let promised = promise::raised(town, &town.visitor());
        let planned = code_of(&lamp(town).send().is(303));
        crate::need_work::sort_as(&committee(town), &row(town, planned), "村口的路灯", "self_governance").is(303);
        for code in [promised, planned] {
            slip(town, code).form_ending("/ask-me").set("phone", "139").send().is(422).says("11位");
            slip(town, code).form_ending("/ask-me").set("phone", PHONE).send().is(303);
        }
        promise::answer(town, promised, "2026-05-01").send().is(303);
        done(town, planned);
        assert!(asked_on(town, "2026-05-01").is_empty());
        promise::done(&committee(town), &promise::newest(town)).send().is(303);
        assert_eq!(asked_on(town, "2026-05-15").len(), 1);
        slip(town, promised).hides(ASKS).shows("promise-ask");
        asked_on(town, "2027-04-13");
        assert!(town.tables_with(PHONE).is_empty(), "a number waits a year at most");
    });
}

#[test]
fn a_fault_that_is_not_mended_opens_again() {
    on_both(|town| {
        let ((who, facility), she) = (manage::old(town), person(town, "李秀英"));
        let own = town.resident(she);
        let form = own.get(&format!("{facility}/report")).ok().form_ending("/report");
        form.set("finding", "defect").set("words", "盖板松了").tick("named", "1").send().is(303);
        let fault = manage::fault(&who, &facility);
        who.get(&fault)
            .form_ending("/mend")
            .set("answer", "垫稳了")
            .set("day", &town.today().to_string())
            .send()
            .is(303);
        own.get("/mine").says("盖板松了").shows("inspection-state-mended");
        town.visitor().get("/p/429990101201/week/loud").ok().shows("inspection-state-mended").hides("盖板松了");
        asked_on(town, &town.today().plus_days(14).to_string());
        own.get("/mine").click(ASKS).form_ending("/mended").press("is", "not").is(303).follow().says("待答复");
        committee(town).get(&fault).ok().shows("follow-up-is-back").form_ending("/mend");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_mended_fault_can_be_disputed_at_once_without_the_worker() {
    on_both(|town| {
        let (clerk, facility) = manage::old(town);
        let slip = manage::report(&town.visitor(), &facility, "盖板松了");
        town.visitor().get(&slip).ok().offers_no("/mended");

        let fault = manage::fault(&clerk, &facility);
        clerk.get(&fault).form_ending("/mend").set("answer", "垫稳了").send().is(303);
        town.visitor().get(&slip).ok().form_ending("/mended").press("is", "not").is(303);

        clerk.get(&fault).ok().shows("follow-up-is-back");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn erasure_takes_the_number_and_the_question_along() {
    on_both(|town| {
        let own = town.resident(person(town, "李秀英"));
        let [asked, waiting] = ["路灯不亮", "灯杆歪了"].map(|what| sorted(town, filled(&own, what, "村口")));
        slip(town, waiting).form_ending("/ask-me").set("phone", PHONE).send().is(303);
        done(town, asked);
        asked_on(town, "2026-04-26");
        own.get("/messages").form("/messages").set("phone", PHONE).send().is(303);
        own.get("/mine/erase").form("/mine/erase").set("what", "all").tick("sure", "1").send().is(303);
        assert_eq!(town.tables_with(PHONE), [""; 0]);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_office_owes_its_yes_until_it_is_done() {
    on_both(|town| {
        let code = sorted(town, lamp(town));
        let id = row(town, code).id;
        let (office, officer) = town.office("供电所", town.township);
        town.deed(move |deed| {
            Ok(referral::forward_ticket(deed, TicketId::Need(id), HandlingParty::COMMITTEE, Some(office), "")?.unwrap())
        });
        officer
            .get(&format!("/referrals/{id}"))
            .form_ending("/answer")
            .set("adoption", "adopted")
            .set("reply", "来换灯泡")
            .send()
            .is(303);
        slip(town, code).omits("status-completed");

        let report = officer.get("/work/organisation").ok().links("").into_iter().find(|link| link.ends_with("/done"));
        officer
            .get(&report.unwrap())
            .ok()
            .form_ending("/done")
            .upload("photo", "a.jpg", "image/jpeg", &crate::resolution::photo(1))
            .send()
            .is(303);
        slip(town, code).shows("need-slip-done");
        assert_eq!(town.verify().problems, []);
    });
}
