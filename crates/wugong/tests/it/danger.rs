//! A danger reaches a duty phone at once, stands on top of every list, and climbs by the hour.

use crate::need::{code_of, filled, row};
use crate::need_work::page_of;
use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::id::{JobId, OrganisationId};
use civic::intake::need::Need;
use civic::lifecycle::matter::Category;
use civic::people::standing::StaffRole;
use civic::token::StrEnum;
use std::sync::Mutex;
use store::messages::TextMessage;
use wugong::messages::{MessageTransport, SendFailure};
use wugong::work::Worker;

const PAGE: &str = "/danger?at=429990101201-H01";
const WORDS: &str = "电线掉在葛家屋后冒火花";
const POWER: &str = "13900000001";
pub const VILLAGE: &str = "13900000002";
pub const TOWNSHIP: &str = "13900000003";
pub const COUNTY: &str = "13900000004";

#[derive(Default)]
struct Gateway {
    got: Mutex<Vec<TextMessage>>,
    broken: bool,
}

impl MessageTransport for Gateway {
    fn send(&self, _: JobId, message: &TextMessage) -> Result<(), SendFailure> {
        self.got.lock().unwrap().push(message.clone());
        if self.broken { Err("out of order".to_owned().into()) } else { Ok(()) }
    }
}

/// The messages of one look of the worker.
fn sent(town: &Town) -> Vec<TextMessage> {
    let gateway = Gateway::default();
    Worker::new(town.app.clone()).run_due_jobs(&gateway).unwrap();
    gateway.got.into_inner().unwrap()
}

pub fn alerted(town: &Town) -> Vec<String> {
    let mut phones: Vec<String> = sent(town).into_iter().map(|one| one.to).collect();
    phones.sort();
    phones
}

fn duty(who: &Visitor, phone: &str) -> Form {
    who.get("/duty-phones").ok().form("/duty-phones").set("phone", phone)
}

fn power(town: &Town) -> (OrganisationId, Visitor) {
    let ((id, who), place) = (town.office("供电所", town.township), town.township);
    town.deed(move |deed| store::intake::remit::upsert_routing_rule(deed, place, Category::Light, Some(id)));
    (id, who)
}

pub fn desks(town: &Town) {
    duty(&committee(town), VILLAGE).send().is(303);
    duty(&town.staff(StaffRole::Township, town.township), TOWNSHIP).send().is(303);
    duty(&town.staff(StaffRole::County, town.root), COUNTY).send().is(303);
}

pub fn wire(town: &Town, who: &Visitor) -> Need {
    row(
        town,
        code_of(
            &crate::need::named(who.get(PAGE).ok().form("/danger"))
                .set("hazard", "wire")
                .set("what", WORDS)
                .send()
                .is(303),
        ),
    )
}

fn slip(town: &Town, need: &Need) -> Page {
    town.visitor().get(&format!("/s/{}", need.code.to_digit_string())).ok()
}

fn open(who: &Visitor, need: &Need) -> Page {
    who.get(&format!("/referrals/{}", need.id)).ok()
}

#[test]
fn a_live_wire_reaches_the_power_stations_duty_phone_within_a_minute_and_is_closed_in_its_name() {
    on_both(|town| {
        town.at("2026-04-13 2:30");
        let (_, office) = power(town);
        duty(&office, "139 0000 0001").tick("public", "1").send().is(303);
        desks(town);
        let page = town.visitor().get("/p/429990101201-H01").open("/danger").ok().says("2小时内").hides(VILLAGE);
        for number in ["110", "119", "120", POWER] {
            assert!(page.html().contains(&format!("href=\"tel:{number}\"")), "{number}");
        }
        page.form("/danger").send().is(422);
        // Messages that were queued earlier fill more than one look of the worker.
        let (now, chance) = (town.now(), town.chance());
        town.write(move |tx| {
            let earlier = TextMessage { at_once: true, ..crate::work::plain("13900009999", "别的事") };
            for _ in 0..30 {
                store::messages::enqueue(tx, &earlier, now.plus_seconds(-60), &mut chance.clone())?;
            }
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Job, ()))
        });
        let need = wire(town, &town.visitor());
        slip(town, &need).says("给供电所的短信还没发出去").says("供电所应在4月13日4:30前答复").says("还有2小时");

        let got = sent(town);
        let alert = got[..2].iter().find(|one| one.to == POWER).unwrap();
        assert!(got[..2].iter().any(|one| one.to == VILLAGE) && got[2..].iter().all(|one| !one.is_danger_alert()));
        assert!(alert.text.contains("柳塆有人报危险：电线") && !alert.text.contains("葛家"), "{}", alert.text);
        slip(town, &need).says("4月13日2:30，给供电所的值班电话发了短信").hides("还有5天").hides(VILLAGE);

        town.wait_minutes(40);
        let link = &alert.parameters["to"];
        assert_eq!(
            office.get("/dangers").ok().says("还有1小时20分").links("电线"),
            [&link[link.find("/referrals").unwrap()..]]
        );
        let form = open(&office, &need).says(WORDS).form_ending("/answer");
        form.set("adoption", "adopted").set("reply", "线接好了。").send().is(303);
        slip(town, &need).says("供电所答复了").says("线接好了").shows("danger-not-removed").omits("danger-ended");
        office.get("/dangers").ok().shows("danger-not-removed");
        let form = open(&office, &need).says(WORDS).form_ending("/progress");
        form.clone().press("step", "repaired").is(422).shows("referral-repaired-how");
        form.upload("work_photo", "a.jpg", "image/jpeg", &crate::resolution::photo(1))
            .press("step", "repaired")
            .is(303);
        let ended = slip(town, &need).says("供电所说修好了").says("办结时间：4月13日3:10");
        town.visitor().get(ended.links("").iter().find(|href| href.contains("/photo")).unwrap()).ok();
        office.get("/dangers").ok().says("暂无险情");
        town.wait_minutes(300);
        assert!(sent(town).iter().all(|one| !one.is_danger_alert()));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_danger_stands_on_top_of_every_list_and_climbs_when_its_hours_run_out() {
    on_both(|town| {
        town.at("2026-04-13 9:00");
        desks(town);
        let resident = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "南巷1号"), "葛长山"));
        let need = wire(town, &resident);
        filled(&resident, "村规字太密", "").send().is(303);
        assert_eq!(alerted(town), [VILLAGE]);
        let township = town.staff(StaffRole::Township, town.township);
        let lists = [
            (committee(town), "/work"),
            (committee(town), "/needs"),
            (town.staff(StaffRole::County, town.root), "/work"),
        ];
        for (who, list) in &lists {
            let html = who.get(list).ok().says("电线，竹溪村，柳塆").says("还有2小时").html();
            assert!(
                html.find("id=\"dangers\"").unwrap()
                    < html.find("id=\"today\"").or(html.find("class=\"views\"")).unwrap(),
                "{list}"
            );
        }
        township.get("/work").hides(WORDS).open("/referrals/{id}").ok().says(WORDS).hides("葛长山");
        town.staff(StaffRole::Committee, town.village_2).get("/work").ok().omits("dangers-now");
        let mine = resident.get("/mine").ok().says("还有2小时").text();
        assert!(mine.find("电线掉在").unwrap() < mine.find("村规字太密").unwrap());

        town.wait_minutes(119);
        assert_eq!(alerted(town), [""; 0]);
        town.wait_minutes(1);
        let late = sent(town);
        assert_eq!((late.len(), late[0].to.as_str(), late[0].kind.as_str()), (1, TOWNSHIP, "danger.late"));
        town.wait_minutes(119);
        assert_eq!(alerted(town), [""; 0]);
        slip(town, &need).says("报到乡镇").says("已超1小时59分");
        town.wait_minutes(1);
        assert_eq!(alerted(town), [COUNTY]);
        town.wait_minutes(240);
        assert_eq!(alerted(town), [""; 0]);
        crate::need_work::promise_work(&committee(town), &need, "电线掉落", "", "围起来了。").is(303);
        committee(town).get("/work").ok().shows("danger-not-removed");
        page_of(&committee(town), &need)
            .ok()
            .form_ending("/progress")
            .set("note", "接好了")
            .press("step", "repaired")
            .is(303);
        committee(town).get("/work").ok().omits("dangers-now");
    });
}

#[test]
fn a_danger_wakes_the_worker_and_climbs_by_its_time() {
    on_both(|town| {
        desks(town);
        let mut threads = crate::wake::Threads::new(town);
        wire(town, &town.visitor());
        assert_eq!(threads.run(), [VILLAGE]);
        town.wait_minutes(119);
        assert!(threads.run().is_empty());
        town.wait_minutes(1);
        assert_eq!(threads.run(), [TOWNSHIP]);
        // The next worker knows the time from its survey alone.
        let mut threads = crate::wake::Threads::new(town);
        town.wait_minutes(120);
        assert_eq!(threads.run(), [COUNTY]);
    });
}

#[test]
fn the_slip_tells_the_truth_about_missing_phones_and_gateways() {
    on_both(|town| {
        power(town);
        let nobody = wire(town, &town.visitor());
        slip(town, &nobody).says("供电所没留值班电话").says("村委会没留值班电话").says("县里没留值班电话");
        duty(&town.staff(StaffRole::Township, town.township), TOWNSHIP).send().is(303);

        let tried = wire(town, &town.visitor());
        Worker::new(town.app.clone()).run_due_jobs(&wugong::messages::FileTransport::new(&town.data)).unwrap();
        slip(town, &tried).says("本站没接通短信，乡镇收不到短信").omits("danger-alert-sent").hides("县里没留");

        let (lost, broken) = (wire(town, &town.visitor()), Gateway { broken: true, ..Gateway::default() });
        for _ in 0..store::messages::SEND_ATTEMPTS_MAX {
            Worker::new(town.app.clone()).run_due_jobs(&broken).unwrap();
            town.wait_minutes(1);
        }
        assert_eq!(broken.got.into_inner().unwrap().len(), 64);
        slip(town, &lost).says("给乡镇的短信没发成").omits("danger-alert-sent");
        town.staff(StaffRole::County, town.root).get("/operator").ok().shows("operator-instead-danger");
    });
}

#[test]
fn a_prankster_neither_runs_up_the_bill_nor_silences_a_real_danger() {
    on_both(|town| {
        duty(&committee(town), VILLAGE).send().is(303);
        let prank = |_| {
            wire(town, &town.visitor());
            sent(town).len()
        };
        assert_eq!((0..13).map(prank).sum::<usize>(), 10);
        let real = wire(town, &town.visitor());
        town.wait_minutes(14);
        assert_eq!(alerted(town), [""; 0]);
        slip(town, &real).shows("danger-alert-waiting");
        town.wait_minutes(1);
        let got = sent(town);
        assert_eq!((got.len(), got[0].parameters["n"].as_str()), (1, "4"));
        slip(town, &real).says("给村委会的值班电话发了短信");
        assert_eq!(committee(town).get("/work").ok().links("电线，").len(), 14, "the desk cuts no danger off");
        let first = committee(town).get("/work?tab=soon").ok();
        assert_eq!(committee(town).get("/work?next=1").location(), first.links("电线，")[0]);
        assert_eq!((first.links("电线，").len(), first.open("/dangers").ok().links("电线，").len()), (5, 9));
    });
}

#[test]
fn a_handler_marks_a_need_hands_it_on_and_finds_it_false() {
    on_both(|town| {
        let (_, office) = power(town);
        let (water, station) = town.office("水管站", town.township);
        duty(&office, POWER).send().is(303);
        duty(&station, COUNTY).send().is(303);
        let need = row(town, code_of(&filled(&town.visitor(), WORDS, "").send().is(303)));
        let form = page_of(&committee(town), &need).click("变更险情认定").ok().form_ending("/danger");
        form.send().is(422);
        form.set("hazard", "wire").send().is(303);
        assert_eq!(alerted(town), [POWER]);

        town.wait_minutes(30);
        let stale = open(&office, &need).form_ending("/danger");
        let hand = open(&office, &need).form_ending("/hand-on");
        hand.set("office", &water.to_string()).set("why", "是泵房的线").send().is(303);
        assert_eq!(alerted(town), [COUNTY]);
        stale.send().is(403);
        slip(town, &need).says("水管站应在").says("还有1小时30分");
        office.get("/dangers").ok().says("暂无险情");

        open(&station, &need).form_ending("/danger").send().is(303);
        slip(town, &need).says("水管站认为没有危险").says("还有5天");
        assert_eq!(row(town, need.code).due, need.due);
        town.wait_minutes(120);
        assert_eq!(alerted(town), [""; 0]);
        open(&committee(town), &need).form_ending("/danger").set("hazard", "water").send().is(303);
        assert_eq!(alerted(town), [COUNTY]);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_danger_that_its_raiser_marks_again_is_lowered_only_by_the_level_above() {
    on_both(|town| {
        let need = wire(town, &town.visitor());
        let levels = [committee(town), town.staff(StaffRole::Township, town.township)];

        for level in &levels {
            let left_open = open(level, &need).form_ending("/danger");
            open(level, &need).form_ending("/danger").send().is(303);
            let lowered = slip(town, &need).says("认为没有危险").shows("danger-still-there");
            assert!(!lowered.html().contains("/danger?at="));
            lowered.form_ending("/danger").send().is(303).follow().omits("danger-lowered").shows("hazard-wire");

            open(level, &need).shows("refusal-danger-marked-again").offers_no("/danger");
            left_open.send().shows("refusal-danger-marked-again");
        }

        open(&town.staff(StaffRole::County, town.root), &need).form_ending("/danger").send().is(303);
        slip(town, &need).says("认为没有危险");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_answered_need_is_not_offered_as_a_danger() {
    on_both(|town| {
        let (who, need) = (committee(town), wire(town, &town.visitor()));
        open(&who, &need).form_ending("/danger").send().is(303);
        let left_open = open(&who, &need).form_ending("/danger").set("hazard", "wire");

        crate::need_work::promise_work(&who, &need, "电线松了", "电线松了", "接好了。").is(303);

        let township = town.staff(StaffRole::Township, town.township);
        for reader in [&who, &township] {
            open(reader, &need).offers_no("/danger");
        }
        left_open.send().is(409).shows("refusal-referral-closed");
    });
}

#[test]
fn a_withdrawn_danger_alerts_nobody() {
    on_both(|town| {
        desks(town);
        let need = wire(town, &town.visitor());
        slip(town, &need).form_ending("/withdraw").tick("sure", "1").send().is(303);
        town.wait_minutes(180);
        assert_eq!(alerted(town), [""; 0]);
        slip(town, &need).says("给村委会的短信不用发了");
    });
}

#[test]
fn a_danger_that_is_not_mended_alerts_again() {
    on_both(|town| {
        let need = wire(town, &town.visitor());
        crate::follow_up::done(town, need.code);
        town.at("2026-04-27 9:00");
        duty(&committee(town), VILLAGE).send().is(303);
        Worker::new(town.app.clone()).send_follow_up_questions().unwrap();
        slip(town, &need).form_ending("/mended").press("is", "not").is(303);
        assert_eq!(alerted(town), [VILLAGE]);
        slip(town, &need).says("村委会应在4月27日11:00前答复");
    });
}

#[test]
fn a_fault_can_be_a_danger_with_the_hours_of_a_rule() {
    on_both(|town| {
        let (keeper, facility) = crate::manage::old(town);
        duty(&keeper, VILLAGE).send().is(303);
        let form = town.staff(StaffRole::County, town.root).get("/overlays/clocks").ok().form("/overlays/clocks");
        let form = form.set("source", "县办发〔2026〕3号");
        form.clone().set("danger", "73").send().is(422);
        form.clone().set("danger", "1").send().ok().says("1小时内").form(&form.action).press("step", "adopt").is(303);
        let form = town.visitor().get(&format!("{facility}/report")).ok().form_ending("/report");
        let report = form.set("hazard", "collapse").set("words", "路塌了半边").send().is(303);
        assert_eq!(alerted(town), [VILLAGE]);
        report.follow().ok().says("险情：要塌、塌了").says("还有1小时");
        town.staff(StaffRole::Township, town.township).get("/dangers").open("/referrals/{id}").ok().says("路塌了半边");
        keeper.get("/work").open("/faults/{id}").ok().form_ending("/mend").set("answer", "填好了。").send().is(303);
        report.follow().ok().shows("danger-ended");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_duty_phone_is_set_by_its_body_and_by_those_above() {
    on_both(|town| {
        let (id, office) = power(town);
        let own = format!("/duty-phones?at=429990101000&office={id}");
        let township = town.staff(StaffRole::Township, town.township);
        let list = township.get("/work").menu(&["设置", "联系方式", "值班电话"]).ok();
        list.open("/duty-phones?office").ok().form("/duty-phones").set("phone", POWER).send().is(303);
        list.choose("demo-text-village")
            .ok()
            .form("/duty-phones")
            .set("phone", VILLAGE)
            .tick("public", "1")
            .send()
            .is(303);
        town.visitor().get(PAGE).ok().says(VILLAGE).hides(POWER);
        committee(town).get(&own).is(403);
        town.office("水管站", town.township).1.get(&own).is(403);
        town.staff(StaffRole::Committee, town.village_2).get("/duty-phones?at=429990101201").is(403);
        duty(&office, "0715-6320000").send().is(422).shows("refusal-duty-phone");
        office.get("/duty-phones").ok().says(POWER);
        duty(&office, "").send().is(303).follow().ok().says("尚未设置");
        assert_eq!(town.tables_with(POWER), [""; 0]);
        assert_eq!(town.verify().problems, []);
    });
}

fn merge(town: &Town, need: &Need, into: &str) {
    page_of(&committee(town), need).ok().form_ending("/merge").set("number", into).send().is(303);
}

#[test]
fn a_merged_danger_keeps_its_office_and_its_rung_and_alerts_nobody_twice() {
    on_both(|town| {
        let (_, office) = power(town);
        duty(&office, POWER).send().is(303);
        desks(town);
        let need = wire(town, &town.visitor());
        assert_eq!(alerted(town), [POWER, VILLAGE]);
        town.wait_minutes(121);
        assert_eq!(alerted(town), [TOWNSHIP]);
        merge(town, &need, &town.public_matter(town.hamlet, "电线掉在路上"));
        assert_eq!(alerted(town), [""; 0]);
        open(&office, &need);
        let about = store::intake::referral::TicketId::Need(need.id);
        let ticket = town.read(move |tx| store::intake::referral::load_ticket(tx, about));
        assert_eq!(ticket.escalation_level(), civic::intake::complaint::GovernmentLevel::Township);
    });
}

#[test]
fn a_danger_follows_a_second_merge_to_the_survivors_office() {
    on_both(|town| {
        let ((_, first), (other, second)) = (power(town), town.office("电信局", town.township));
        duty(&first, POWER).send().is(303);
        duty(&second, COUNTY).send().is(303);
        let public = |title: &str| {
            let need = row(town, code_of(&filled(&town.visitor(), "线的事", "").send()));
            crate::need_work::sort(&committee(town), &need, title).is(303);
            let matter = need.matter;
            (need, town.read(move |tx| tx.get(matter)).number.unwrap().to_string())
        };
        let ((middle, near), (last, far), danger) =
            (public("电线低垂"), public("网线低垂"), wire(town, &town.visitor()));
        let about = store::intake::referral::TicketId::Need(last.id);
        let by = civic::intake::referral::HandlingParty::COMMITTEE;
        town.deed(move |deed| store::intake::referral::forward_ticket(deed, about, by, Some(other), "")).unwrap();
        merge(town, &danger, &near);
        assert_eq!(alerted(town), [POWER]);
        merge(town, &middle, &far);
        assert_eq!(alerted(town), [COUNTY]);
    });
}

#[test]
fn a_wire_on_a_facility_alerts_the_power_station() {
    on_both(|town| {
        let ((_, office), (_, facility)) = (power(town), crate::manage::old(town));
        duty(&office, POWER).send().is(303);
        let ((roads, _), place) = (town.office("养护站", town.township), town.township);
        for category in Category::ALL.iter().copied().filter(|one| *one != Category::Light) {
            town.deed(move |deed| store::intake::remit::upsert_routing_rule(deed, place, category, Some(roads)));
        }
        let form = town.visitor().get(&format!("{facility}/report")).ok().form_ending("/report");
        form.set("words", WORDS).set("hazard", "wire").send().is(303);
        assert_eq!(alerted(town), [POWER]);
    });
}

#[test]
fn no_mobile_number_is_kept_for_an_association() {
    on_both(|town| {
        let id = town.put_organisation(civic::people::organisation::OrganisationKind::Chamber, "商会", town.village);
        let page = committee(town).get(&format!("/duty-phones?at=429990101201&office={id}")).ok();
        page.form("/duty-phones").set("phone", POWER).send().is(422).shows("duty-phone-not-kept");
    });
}

#[test]
fn an_office_that_is_on_its_way_neither_ends_a_danger_nor_stops_its_climb() {
    on_both(|town| {
        town.at("2026-04-13 9:00");
        desks(town);
        let (_, office) = power(town);
        let need = wire(town, &town.visitor());
        assert_eq!(office.get("/work").follow().ok().html().matches(&need.id.to_string()).count(), 1);
        open(&office, &need).form_ending("/progress").press("step", "received").is(303);
        open(&office, &need).form_ending("/progress").set("note", "半小时到").press("step", "on_the_way").is(303);
        slip(town, &need).says("供电所收到了").shows("referral-say-on_the_way").says("半小时到").says("还有2小时");
        town.wait_minutes(121);
        assert!(alerted(town).contains(&TOWNSHIP.to_owned()));
        open(&office, &need).form_ending("/progress").set("note", "接好了").press("step", "repaired").is(303);
        office.get("/dangers").ok().says("暂无险情");
        assert!(!row(town, need.code).is_open());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_number_that_keeps_failing_wakes_only_the_next_level() {
    struct VillageAway(Gateway);
    impl MessageTransport for VillageAway {
        fn send(&self, id: JobId, message: &TextMessage) -> Result<(), SendFailure> {
            if message.to == VILLAGE { Err("busy".to_owned().into()) } else { self.0.send(id, message) }
        }
    }

    on_both(|town| {
        desks(town);
        wire(town, &town.visitor());
        let gateway = VillageAway(Gateway::default());
        for _ in 0..4 {
            Worker::new(town.app.clone()).run_due_jobs(&gateway).unwrap();
            town.wait_minutes(1);
        }

        let reached: Vec<_> = gateway.0.got.into_inner().unwrap().into_iter().map(|message| message.to).collect();
        assert_eq!(reached, [TOWNSHIP]);
        assert_eq!(alerted(town), [VILLAGE]);
    });
}

#[test]
fn a_page_that_fails_to_take_a_danger_says_so_and_gives_the_numbers() {
    on_both(|town| {
        let who = committee(town);
        for path in ["/danger", "/need"] {
            let page = who.post(path, &[("csrf", "stale"), ("what", WORDS)]).is(403).shows("error-nobody-told");
            assert_eq!(page.links("119"), ["tel:119"]);
        }
        who.get("/nowhere").is(404).omits("error-nobody-told");
    });
}
