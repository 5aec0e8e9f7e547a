//! A resident says something in a hurry. No preset and no slow office turns it against them.

use crate::need::{code_of, filled, row};
use crate::need_work::page_of;
use crate::page::Visitor;
use crate::resolution::{committee, photo};
use crate::town::{Town, on_both};
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::{NameDisclosure, Need, NeedEntryPoint};
use civic::people::standing::StaffRole;
use civic::point::GeoPoint;
use civic::record::AuditVerb;

const HAMLET: &str = "429990101201-H01";
const ACCUSATION: &str = "村主任把修路的钱拿去给她侄子了";
const WIRE: &str = "电线断了掉在路上，冒火花";

fn resident(town: &Town) -> Visitor {
    town.resident(town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "柳建平"))
}

/// Sends a form without the question about its concern, as it waits on a phone since an earlier release.
fn send_waiting_form(town: &Town, what: &str, more: &[(&str, &str)]) -> Need {
    let key = town.id::<()>().to_string();
    let fields = [("form", key.as_str()), ("at", HAMLET), ("what", what), ("asks", "prompts"), ("desk", "village")];

    let outbox = town.visitor().with_header("x-outbox", "1;");
    outbox.call("/need", &[&fields, more].concat());
    let sql = "SELECT id FROM need WHERE county_id = $1 ORDER BY id DESC LIMIT 1";
    town.read(move |tx| tx.fetch_one::<(civic::id::NeedId,)>(sql, &[]).and_then(|(id,)| tx.get(id)))
}

#[test]
fn no_form_presets_a_reader_a_name_or_a_consent() {
    on_both(|town| {
        committee(town);
        let first = resident(town).get("/need").ok();
        for page in [first.clone(), first.open("/need?door=idea").ok()] {
            let form = page.form("/need").set("what", "路灯不亮");
            assert_eq!(["concern", "who", "show_media"].map(|name| form.value(name)), [None; 3]);
            let form = form.set("concern", "ordinary");
            form.send().is(422).says("请选择一项");
            assert_eq!(row(town, code_of(&form.set("who", "anonymous").send().is(303))).resident, None);
        }
        assert_eq!(first.open("/danger").ok().form("/danger").value("who"), None);
    });
}

#[test]
fn the_accused_never_handles_an_accusation() {
    on_both(|town| {
        let (he, chair) = (resident(town), committee(town));
        let need = row(town, code_of(&filled(&he, ACCUSATION, "").about_staff(town).send().is(303)));
        page_of(&chair, &need).is(404);

        let kept = row(town, code_of(&filled(&he, "村主任说的话不算数", "").send().is(303)));
        assert!(
            page_of(&chair, &kept).ok().says("涉及您本人").forms().iter().all(|form| !form.action.ends_with("/sort"))
        );

        // Every account of this town is called 柳村官.
        let need = row(town, code_of(&filled(&he, "柳村官占了我家的地", "").send().is(303)));
        let page = page_of(&chair, &need).ok().says("涉及您本人");
        assert!(page.forms().iter().all(|form| !form.action.ends_with("/sort")));
        let (key, csrf) = (town.id::<()>().to_string(), chair.csrf());
        let fields = [("form", key.as_str()), ("csrf", &csrf), ("sorting", "mediation"), ("referred_to", "我")];
        chair.post(&format!("/needs/{}/hand-over", need.id), &fields).is(403);
        page.form_ending("/pass").set("desk", "township").send().is(303);
    });
}

#[test]
fn a_sender_who_cannot_be_asked_gets_the_safest_answer() {
    on_both(|town| {
        let need =
            send_waiting_form(town, ACCUSATION, &[("name", "柳建平"), ("reply", "sms"), ("phone", "13900001234")]);
        assert_eq!(
            (need.desk, need.who, need.name, need.phone),
            (GovernmentLevel::Township, NameDisclosure::Anonymous, None, None)
        );

        town.wait_minutes(1);
        assert_eq!(send_waiting_form(town, "镇长收了钱", &[("reply", "slip")]).desk, GovernmentLevel::County);
        town.wait_minutes(1);
        assert_eq!(send_waiting_form(town, WIRE, &[("reply", "slip")]).door, NeedEntryPoint::Danger);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_need_that_is_called_a_danger_starts_the_dangers_clock() {
    on_both(|town| {
        committee(town);
        let sent = filled(&town.visitor(), WIRE, "").set("concern", "danger").send().is(303);
        assert_eq!(row(town, code_of(&sent)).door, NeedEntryPoint::Danger);
        sent.follow().ok().says("小时");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_paper_note_keeps_the_days_before_it_was_typed() {
    on_both(|town| {
        let helper = town.staff(StaffRole::Facilitator, town.village);
        let send = |what, raised| {
            let form = helper.get(&format!("/need/help?at={HAMLET}&door=need")).ok().need_form();
            row(town, code_of(&form.set("what", what).set("raised", raised).tick("helped", "1").send().is(303))).due
        };
        let typed_at_once = send("路灯不亮", "");
        town.at("2026-04-19 9:00");
        assert_eq!(send("沟堵了", "2026-04-12"), typed_at_once);
    });
}

#[test]
fn only_the_raiser_allows_a_photo_to_be_published_and_takes_it_down_by_the_slip() {
    on_both(|town| {
        let who = committee(town);
        let raise = |what: &str, allowed: bool| {
            let form = filled(&town.visitor(), what, "").upload("photo", "a.jpg", "image/jpeg", &photo(10));
            let one = row(town, code_of(&if allowed { form.tick("show_media", "1") } else { form }.send().is(303)));
            let one = Need { point: GeoPoint::parse("113.912345, 29.970678"), ..one };
            let one = town.deed(move |deed| deed.update(&one, AuditVerb::Change));
            crate::need_work::take_up(&who, &one, what, "有味道。").is(303);
            let publish = format!("/needs/{}/publish", one.id);
            let status = who.insist(&publish, &publish, &[("show_photo", "1"), ("show_point", "1")]).status.as_u16();
            (status, one.matter, town.visitor().get(&format!("/s/{}", one.code.to_digit_string())).ok())
        };
        let shown =
            |id| town.read(move |tx| tx.get::<civic::id::MatterId>(id).map(|one| (one.before.is_some(), one.point)));
        let (status, matter, slip) = raise("隔壁养猪", false);
        assert_eq!((status, shown(matter)), (422, (false, None)));
        slip.shows("need-media-private");
        let (status, matter, slip) = raise("塘边堆粪", true);
        assert_eq!((status, shown(matter)), (303, (true, GeoPoint::parse("113.912, 29.971"))));
        let programme =
            Some(crate::programme::programme(town).1.rsplit('/').next().unwrap().parse::<uuid::Uuid>().unwrap().into());
        let mut linked = town.read(move |tx| tx.get(matter));
        linked.programme = programme;
        town.deed(move |deed| deed.update(&linked, AuditVerb::Change));
        slip.shows("need-media-public")
            .form_ending("/unpublish")
            .send()
            .is(303)
            .follow()
            .ok()
            .shows("need-media-private");
        assert_eq!(town.read(move |tx| tx.get(matter)).programme, programme);
        assert_eq!(shown(matter), (false, None));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_unnamed_complaint_moves_no_public_number() {
    on_both(|town| {
        town.seal();
        town.at("2026-04-14 9:00");
        let seen = || ["/record", "/api/v1/record"].map(|path| town.visitor().get(path).ok().html());
        let before = seen();
        filled(&town.visitor(), ACCUSATION, "").about_staff(town).send().is(303);
        assert_eq!(seen(), before);
        town.seal();
        assert_eq!(seen(), before);
        town.at("2026-04-20 9:00");
        assert_ne!(seen()[1], before[1]);
    });
}

#[test]
fn a_name_as_it_sounds_counts_and_an_officer_never_reads_a_complaint_that_names_him() {
    on_both(|town| {
        committee(town);
        let waited = send_waiting_form(town, "柳村关占了我家的地", &[("reply", "slip")]);
        assert_eq!(waited.desk, GovernmentLevel::Township);

        let officer = town.staff(StaffRole::Township, town.township);
        let named = row(town, code_of(&filled(&town.visitor(), "柳村官收礼", "").about_staff(town).send().is(303)));
        let page =
            officer.get(&format!("/complaints/{}", named.id)).ok().shows("refusal-need-handler-named").hides("收礼");
        assert!(page.forms().iter().all(|form| !form.action.ends_with("/answer")));
        page.form_ending("/pass");
        town.wait_minutes(1);
        let by_title = send_waiting_form(town, "柳主任拿了两条烟", &[("reply", "slip")]);
        officer.get(&format!("/complaints/{}", by_title.id)).hides("两条烟");
        let (key, csrf) = (town.id::<()>().to_string(), officer.csrf());
        officer
            .post(&format!("/complaints/{}/answer", named.id), &[("form", &key), ("csrf", &csrf), ("reply", "没有")])
            .is(403);
    });
}

#[test]
fn a_fault_report_an_objection_and_a_question_that_name_staff_stop_once_and_offer_the_township() {
    on_both(|town| {
        let (chair, _, _, posting) = crate::resolution::resolved_and_posted(town);
        let notice = chair
            .get("/announcements/new")
            .ok()
            .form("/announcements/new")
            .set("title", "通知")
            .set("plain", "周六清沟。")
            .send()
            .is(303);
        let notice = notice.location().split('?').next().unwrap();
        let pages = [
            (format!("{}/report", crate::manage::old(town).1), "words"),
            (format!("{posting}/object"), "text"),
            (format!("{notice}/ask"), "text"),
        ];
        for (n, (path, field)) in pages.iter().enumerate() {
            let words = format!("柳主任收了{n}条烟");
            let stopped = town.visitor().get(path).ok().form(path).set(field, &words).send().is(422).says("交给乡镇");
            let mut upward = stopped.form(path).pressed("forward", field);
            upward.action = "/need".to_owned();
            let complaint = row(town, code_of(&upward.send().is(303)));
            assert_eq!((complaint.is_complaint(), complaint.name, complaint.what), (true, None, Some(words)));
            stopped.form(path).send().is(303);
        }
    });
}

#[test]
fn an_answer_does_not_end_words_of_danger_unasked() {
    on_both(|town| {
        let sent = filled(&town.visitor(), WIRE, "").send().is(303);
        let (staff, need) = (town.staff(StaffRole::Committee, town.village), row(town, code_of(&sent)));
        let form = crate::need_work::outcome_form(&staff, &need)
            .set("title", "电线冒火")
            .set("outcome", "do")
            .set("reply", "下个月去修");
        form.send().is(422).shows("needs-danger-unsettled");
        form.set("due", "2026-04-20").send().is(303);
        staff.get("/work").ok().says("电线冒火");
    });
}
