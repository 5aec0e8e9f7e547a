//! The author says what a need is, and no page promises a reader who is not there.

use crate::danger::{COUNTY, TOWNSHIP, VILLAGE, alerted, desks};
use crate::need::{code_of, filled, row, sound};
use crate::page::Visitor;
use crate::resolution::committee;
use crate::town::on_both;
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::Need;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use wugong::work::Worker;

const FORM: &str = "/need?at=429990101201-H01";

#[test]
fn the_form_asks_once_and_the_answer_alone_decides_also_for_a_recording() {
    on_both(|town| {
        desks(town);
        let blank = || town.visitor().get(FORM).ok().form("/need");
        assert_eq!(blank().value("concern"), None);
        let asked = blank().upload("say", "a.wav", "audio/wav", &sound()).send().is(422);
        assert!(asked.html().contains("<b>这是哪一类事？</b> 请选择一项"));

        let sent = asked.form("/need").set("concern", "danger").send().is(303);
        assert!(row(town, code_of(&sent)).audio.is_some());
        assert_eq!(alerted(town), [VILLAGE]);
        let signed_in = crate::survey::households(town, 1).remove(0);
        signed_in.get(FORM).form("/need").set("what", "救命").set("concern", "danger").send().is(303);
        assert_eq!(alerted(town), [VILLAGE]);

        for (concern, words, desk) in [
            ("staff", "他说我再往上反映就把我娘的低保拿掉", GovernmentLevel::Township),
            ("township_staff", "他收了两条烟", GovernmentLevel::County),
            ("ordinary", "村主任家门口的电线杆倒了", GovernmentLevel::Village),
        ] {
            assert_eq!(
                row(town, code_of(&blank().set("what", words).set("concern", concern).send().is(303))).desk,
                desk
            );
        }
        assert_eq!(alerted(town), [""; 0]);
    });
}

#[test]
fn a_danger_does_not_wait_for_a_wrong_phone_number_or_name() {
    on_both(|town| {
        desks(town);
        let form = filled(&town.visitor(), "有人落水了", "")
            .set("reply", "phone")
            .set("phone", "139")
            .set("name", &"柳".repeat(50));

        form.clone().set("concern", "ordinary").send().is(422);
        form.set("concern", "danger").send().is(303);
        assert_eq!(alerted(town), [VILLAGE]);
    });
}

#[test]
fn a_slip_raises_a_danger_and_that_of_a_complaint_reaches_only_its_desk() {
    on_both(|town| {
        desks(town);
        let slip = |concern| {
            filled(&town.visitor(), &format!("他带人堵在门口{concern}"), "")
                .set("concern", concern)
                .send()
                .follow()
                .ok()
        };

        let complaint = slip("staff").says("119").form_ending("/danger").send().is(303).follow().ok().says("乡镇应在");
        assert_eq!(alerted(town), [TOWNSHIP]);
        town.wait_minutes(600);
        assert_eq!(alerted(town), [""; 0]);
        committee(town).get("/dangers").ok().says("暂无险情");
        town.staff(StaffRole::Township, town.township).get("/work").shows("complaint-danger-title");
        town.staff(StaffRole::Township, town.township).get("/work?next=1").follow().ok().shows("complaint-is-danger");

        complaint.form_ending("/pass").set("desk", "county").send().is(303);
        assert_eq!(alerted(town), [COUNTY]);
        slip("ordinary").form_ending("/danger").send().is(303);
        assert_eq!(alerted(town), [VILLAGE]);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn nobody_is_promised_who_is_not_there() {
    on_both(|town| {
        let anybody = town.visitor();
        anybody.get(FORM).ok().says("还没有开通").says("0715-6300000").says("119").omits_label("need-send");
        filled(&anybody, "沟堵了", "").send().follow().says("还没有开通").omits("need-slip-raised");

        let head = town.staff_account(StaffRole::Committee, town.village);
        town.appoint(head, StaffRole::County, town.root);
        let complaint = filled(&anybody, "他把沙石拉回了家", "").set("concern", "staff");
        complaint.send().is(422).says("12388");
        assert_eq!(town.tables_with("沙石"), [""; 0]);
        let today = town.today();
        assert_eq!(
            town.read(move |tx| store::people::presence::list_villages_without_complaint_reader(tx, today)),
            ["竹溪村"]
        );

        town.staff_account(StaffRole::County, town.root);
        assert_eq!(row(town, code_of(&complaint.send().is(303))).desk, GovernmentLevel::County);
    });
}

#[test]
fn the_desk_joins_all_posts_and_an_early_need_gets_its_deadline() {
    on_both(|town| {
        let clerk = town.staff_account(StaffRole::Committee, town.village_2);
        town.appoint(clerk, StaffRole::Committee, town.village);
        let need = row(town, code_of(&filled(&town.visitor(), "沟堵了", "").send()));
        crate::danger::wire(town, &town.visitor());
        town.signed_in(clerk).get("/work").ok().says("沟堵了").shows("dangers-now");

        let early = Need { due: None, ..need.clone() };
        town.deed(move |deed| deed.update(&early, AuditVerb::Change));
        Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
        assert_eq!(row(town, need.code).due, need.due);
    });
}

#[test]
fn without_a_carrier_no_page_offers_a_code() {
    on_both(|town| {
        let app = town.app_with(|setup| (setup.demo, setup.has_gateway) = (false, false));
        let anybody = Visitor::new(site::build_router(app), town.runtime.clone(), crate::town::HOST);

        let page = anybody.get("/sign-in").ok().omits("texts-absent");
        assert!(!page.html().contains("by=phone"));
        anybody.get("/sign-in?by=phone").shows("texts-absent").omits("sign-in-send").form("/sign-in/card");

        let refused = page.form("/sign-in/card").set("card", "1").send().is(422);
        assert!(!refused.html().contains("by=phone"));
        assert!(!filled(&anybody, "沟堵了", "").values("reply").contains(&"sms"));

        let slip = format!("/s/{}", code_of(&filled(&anybody, "沟堵了", "村口").send()).to_digit_string());
        anybody.get(&slip).ok().omits("follow-up-offer-text");
        town.visitor().get(&slip).ok().shows("follow-up-offer-text");
    });
}

#[test]
fn an_unnamed_slip_stays_on_the_phone_only_if_its_author_says_so() {
    on_both(|town| {
        let anybody = town.visitor();
        let slip = filled(&anybody, "沟堵了", "").send().follow();
        anybody.get("/look-up").ok().hides("4月12日存的");

        let kept = slip.form("/look-up").send().is(303).follow();
        kept.click("4月12日存的").ok().says("沟堵了");
        town.visitor().get("/look-up").hides("4月12日存的");
        kept.forms().iter().find(|form| form.value("keep").is_some()).unwrap().send().follow().hides("4月12日存的");
    });
}

#[test]
fn a_text_that_is_too_long_comes_back_and_words_line_break_is_taken() {
    on_both(|town| {
        let long: String = (0..20_000).filter_map(|n| char::from_u32(0x4e00 + n)).collect();
        let refused = filled(&town.visitor(), "", "").set("what", &long).send().is(422);
        assert_eq!(refused.form("/need").value("what"), Some(long.as_str()));

        let sent = filled(&town.visitor(), "沟堵了\u{b}很臭", "").send().is(303);
        assert_eq!(row(town, code_of(&sent)).what.as_deref(), Some("沟堵了\n很臭"));
    });
}
