//! Needs and faults find their office, are answered or handed on there, and climb when they are late.

use crate::need::{code_of, filled, row};
use crate::need_work::page_of;
use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::id::{FileId, NeedId, OrganisationId, PlaceId};
use civic::intake::need::{NameDisclosure, Need, NeedEntryPoint, NewNeedInput, ReplyDeadline};
use civic::lifecycle::matter::Category;
use civic::people::organisation::{OrganisationKind, OrganisationState};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::Rules;
use store::files::{self, FileRow};
use store::intake::referral::{self, TicketId};
use store::intake::{need, remit};
use wugong::work::Worker;

const WORDS: &str = "我屋里三天没来水";
const NAME: &str = "葛春兰";

/// A danger with the voice of `spoken` and the photo of a fault. It has climbed to the county.
pub fn at_county(town: &Town, spoken: NeedId) -> NeedId {
    let (id, place) = (town.id(), town.hamlet);
    town.put_organisation(OrganisationKind::Office, "应急站", town.township);
    town.deed(move |deed| {
        let sql = "SELECT photo_id FROM inspection WHERE county_id = $1 AND photo_id IS NOT NULL LIMIT 1";
        let originals = [deed.get(spoken)?.audio.unwrap(), deed.tx.fetch_one::<(FileId,)>(sql, &[])?.0];
        let copies: [FileId; 2] = [deed.new_id(), deed.new_id()];
        for (original, id) in originals.into_iter().zip(copies) {
            let copy = FileRow { id, ..files::get(deed.tx, original)? };
            files::insert(deed.tx, &copy)?;
        }
        let intake = NewNeedInput {
            door: NeedEntryPoint::Danger,
            audio: Some(copies[0]),
            photo: Some(copies[1]),
            ..NewNeedInput::new(place, "")
        };
        need::insert_with_matter(deed, id, &intake, None)?.unwrap();
        for _ in 0..2 {
            let ticket = referral::load_ticket(deed.tx, TicketId::Need(id))?;
            referral::escalate_ticket(deed, &ticket, &Rules::default())?;
        }
        Ok(id)
    })
}

pub fn assign(town: &Town, place: PlaceId, category: Category, office: OrganisationId) {
    town.deed(move |deed| remit::upsert_routing_rule(deed, place, category, Some(office)));
}

fn station(town: &Town) -> (OrganisationId, Visitor) {
    let (id, who) = town.office("水管站", town.township);
    assign(town, town.township, Category::Water, id);
    (id, who)
}

/// A named need about water, due on 17 April.
fn raised(town: &Town, door: NeedEntryPoint) -> Need {
    let (id, place) = (town.id(), town.hamlet);
    town.deed(move |deed| {
        let intake = NewNeedInput {
            door,
            category: Some(Category::Water),
            who: NameDisclosure::Named,
            name: NAME,
            spot: "坡上",
            ..NewNeedInput::new(place, WORDS)
        };
        let due = ReplyDeadline { day: deed.today.plus_days(5), rule: "test".to_owned() };
        Ok(need::insert_with_matter(deed, id, &intake, Some(due))?.unwrap())
    })
}

/// A public need that the committee handed to the office for water, and its number.
fn referred(town: &Town) -> (Need, String) {
    let (need, clerk) = (raised(town, NeedEntryPoint::Need), committee(town));
    crate::need_work::sort(&clerk, &need, "坡上停水").is(303);
    let form = open(&clerk, &need).form_ending("/hand-on");
    let office =
        town.read(|tx| tx.fetch_one::<(uuid::Uuid,)>("SELECT organisation_id FROM remit WHERE county_id = $1", &[])).0;
    form.set("office", &office.to_string()).send().is(303);
    let matter = need.matter;
    (need, town.read(move |tx| tx.get(matter)).number.unwrap().to_string())
}

fn open(who: &Visitor, need: &Need) -> Page {
    who.get(&format!("/referrals/{}", need.id))
}

fn slip(town: &Town, need: &Need) -> Page {
    town.visitor().get(&format!("/s/{}", need.code.to_digit_string())).ok()
}

fn reply(page: &Page) -> Form {
    page.form_ending("/answer").set("adoption", "adopted").set("reply", "水泵换好了。")
}

fn climbs_on(town: &Town, day: &str) -> usize {
    town.at(&format!("2026-{day} 8:00"));
    Worker::new(town.app.clone()).escalate_overdue_needs_and_faults().unwrap()
}

fn api(town: &Town, number: &str) -> serde_json::Value {
    serde_json::from_slice(&town.visitor().get(&format!("/api/v1/matters/{number}")).ok().bytes).unwrap()
}

fn dissolve(town: &Town, id: OrganisationId) {
    town.deed(move |deed| {
        let gone = deed.get(id)?.transition_to(OrganisationState::Dissolved, deed.today, deed.today).unwrap();
        deed.update(&gone, AuditVerb::Change)
    });
}

#[test]
fn the_county_edits_the_table_and_the_nearest_row_wins() {
    on_both(|town| {
        let bureau = town.put_organisation(OrganisationKind::Office, "水利局", town.root).to_string();
        let near = town.put_organisation(OrganisationKind::Office, "水管站", town.township).to_string();
        let county = town.staff(StaffRole::County, town.root);
        let form = |page: &str| county.get(page).ok().form("/remits").set("category", "water");
        let village = "/remits?at=429990101201";
        let read = || town.visitor().get("/remits?at=429990101201-H01").ok().omits("remits-edit");
        read().hides("用水：");
        form("/remits").set("office", &bureau).send().is(303);
        read().says("用水：水利局");
        form(village).send().is(422);
        form(village).set("office", "above").send().is(422).shows("refusal-remit-no-own-row");
        for (office, shown) in
            [(near.as_str(), "用水：水管站"), ("committee", "用水：村委会"), ("above", "用水：水利局")]
        {
            form(village).set("office", office).send().is(303);
            read().says(shown);
        }
    });
}

#[test]
fn an_office_answers_every_raiser_in_its_own_name_and_learns_no_name() {
    on_both(|town| {
        let (_, office) = station(town);
        let unsorted = raised(town, NeedEntryPoint::Need);
        open(&office, &unsorted).is(404);
        let (first, number) = referred(town);
        let form = filled(&town.visitor(), "龙头不出水", "坡上").set("reply", "sms").set("phone", "13900001234");
        let second = row(town, code_of(&form.send().is(303)));
        page_of(&committee(town), &second).form_ending("/merge").set("number", &number).send().is(303);
        slip(town, &second).says("水管站应在4月17日前答复");
        town.visitor().get("/p/429990101201").ok().says("承办：水管站。期限：4月17日");
        assert_eq!(api(town, &number)["lies_with"], "水管站");
        open(&office, &second).ok().hides("13900001234").hides("龙头不出水");
        open(&town.office("供电所", town.township).1, &first).is(404);

        let page = page_of(&office, &first).is(303).follow().ok().says("坡上停水").hides(WORDS).hides("葛");
        reply(&page).set("adoption", "not_adopted").send().is(422).says("水泵换好了");
        let form = reply(&page).upload("photo", "pump.jpg", "image/jpeg", &crate::resolution::photo(5));
        form.send().is(303).follow().ok().omits("referral-spot");
        form.send().is(303);
        for need in [&first, &second] {
            slip(town, need).says("水泵换好了").says("水管站答复了");
        }
        assert!(town.messages().last().unwrap().text.starts_with("水管站"));
        town.visitor()
            .get(&format!("/m/{number}"))
            .shows("status-completed")
            .open("/m/{number}")
            .ok()
            .says("水管站答复2户")
            .omits("place-answer-due");
        let matter = first.matter;
        assert!(town.read(move |tx| tx.get(matter)).after.is_some());
    });
}

#[test]
fn a_need_is_handed_on_and_back_with_a_reason_under_the_same_clock() {
    on_both(|town| {
        let ((_, water), (to, power)) = (station(town), town.office("供电所", town.township));
        let (need, number) = referred(town);
        water.get("/work/organisation").ok().says("坡上停水");
        let stale = reply(&open(&water, &need));
        let form = open(&water, &need).ok().form_ending("/hand-on").set("office", &to.to_string());
        form.send().is(422);
        form.set("why", "是泵房断了电").send().is(303).follow().ok().shows("referral-not-yours");
        stale.send().is(403);
        water.get("/work/organisation").ok().hides("坡上停水");
        power.get("/work/organisation").ok().says("坡上停水");
        let matter = town.visitor().get(&format!("/m/{number}")).ok();
        matter.says("水管站转给供电所").says("是泵房断了电").says("供电所应在4月17日前答复");
        open(&power, &need).form_ending("/hand-on").set("office", "committee").set("why", "线是村里的").send().is(303);
        slip(town, &need).says("供电所转给村委会").says("村委会应在4月17日前答复");
        assert_eq!(api(town, &number)["referrals"][2]["reason"], "线是村里的");
    });
}

#[test]
fn an_office_that_keeps_silent_is_seen_climbing() {
    on_both(|town| {
        station(town);
        let (need, number) = referred(town);
        let list = |who: &Visitor| who.get("/work?tab=all&kind=step_in").ok();
        assert_eq!(climbs_on(town, "04-17"), 0);
        page_of(&town.staff(StaffRole::Township, town.township), &need)
            .is(303)
            .follow()
            .ok()
            .shows("referral-not-yours");
        assert_eq!((climbs_on(town, "04-18"), climbs_on(town, "04-18")), (1, 0));
        slip(town, &need).says("水管站到期没办，报到乡镇");
        let township = town.staff(StaffRole::Township, town.township);
        assert!(list(&township).says("坡上停水").html().contains(&format!("/referrals/{}", need.id)));
        township.get("/work/digest").form("/work/digest").set("phone", "13900005678").send().is(303);
        Worker::new(town.app.clone()).queue_digests().unwrap();
        assert_eq!(town.messages().last().unwrap().to, "13900005678");

        assert_eq!((climbs_on(town, "04-23"), climbs_on(town, "04-24"), climbs_on(town, "05-24")), (0, 1, 0));
        town.visitor().get(&format!("/m/{number}")).ok().says("已经报到县里");
        assert_eq!(api(town, &number)["climbed_to"], "county");
        let county = town.staff(StaffRole::County, town.root);
        reply(&open(&county, &need).ok().hides("葛")).send().is(303);
        slip(town, &need).says("县里答复了").omits("referral-above");
        list(&county).hides("坡上停水");
    });
}

#[test]
fn a_silent_committee_climbs_too_and_the_township_reassigns() {
    on_both(|town| {
        let (to, _) = station(town);
        let need = raised(town, NeedEntryPoint::Need);
        open(&town.staff(StaffRole::Township, town.township), &need).ok().hides(WORDS).hides("坡上");
        assert_eq!(climbs_on(town, "04-18"), 1);
        open(&town.staff(StaffRole::County, town.root), &need).ok().hides(WORDS);
        let page =
            page_of(&town.staff(StaffRole::Township, town.township), &need).follow().ok().says(WORDS).hides("葛");
        page.form_ending("/hand-on").set("office", &to.to_string()).set("why", "她屋里等着用").send().is(303);
        slip(town, &need).says("乡镇转给水管站").says("她屋里等着用").says("已超1天");
        crate::need_work::take_up(&committee(town), &need, "坡上停水", "坡上几户停水。").is(303);
        slip(town, &need).click("坡上停水").ok().says("乡镇转给水管站").hides("她屋里");
        let id = need.id;
        town.deed(move |deed| deed.get(id).and_then(|one| need::erase_personal_data(deed, &one)));
        slip(town, &need).hides("她屋里");
    });
}

#[test]
fn a_rule_written_by_form_sets_the_time_of_a_rung() {
    on_both(|town| {
        town.staff_account(StaffRole::Township, town.township);
        raised(town, NeedEntryPoint::Need);
        let form = town.staff(StaffRole::County, town.root).get("/overlays/clocks").ok().form("/overlays/clocks");
        let form = form.set("escalation", "2").set("escalation-unit", "plain").set("source", "县办发〔2026〕3号");
        form.send().ok().form(&form.action).press("step", "adopt").is(303);
        assert_eq!((climbs_on(town, "04-18"), climbs_on(town, "04-20"), climbs_on(town, "04-21")), (1, 0, 1));
    });
}

#[test]
fn an_office_closes_an_unsorted_danger_and_nothing_is_published() {
    on_both(|town| {
        let (_, office) = station(town);
        let need = raised(town, NeedEntryPoint::Danger);
        let id = need.id;
        town.deed(move |deed| referral::route_to_office(deed, TicketId::Need(id), Category::Water)).unwrap();
        let tasks = "SELECT COUNT(*) FROM wait WHERE county_id = $1 AND noun_id = $2 AND kind = 'need_answer'";
        assert_eq!(town.read(move |tx| tx.fetch_number(tasks, store::args![id])), 1, "the office has its task");
        reply(&open(&office, &need).ok().says(WORDS).hides("葛")).send().is(303).follow().ok().hides(WORDS);
        slip(town, &need).says("水管站答复了").says("水泵换好了");
        assert!(!row(town, need.code).is_public());
        open(&town.staff(StaffRole::Township, town.township), &need).ok().hides("水泵换好了");
    });
}

#[test]
fn complaints_and_disputes_reach_no_office_and_never_climb() {
    on_both(|town| {
        let (_, office) = station(town);
        let dispute = raised(town, NeedEntryPoint::Danger);
        let id = dispute.id;
        town.deed(move |deed| referral::route_to_office(deed, TicketId::Need(id), Category::Water)).unwrap();
        crate::need_work::handing_over(&committee(town), &dispute, "mediation", "调解委员会").send().is(303);
        for need in [dispute, crate::harm_complaint::at_township(town)] {
            for who in [&office, &town.staff(StaffRole::County, town.root)] {
                open(who, &need).is(404);
            }
            slip(town, &need).hides("水管站");
        }
        assert_eq!(climbs_on(town, "05-18"), 0);
    });
}

#[test]
fn a_typed_name_replaces_the_preset_office() {
    on_both(|town| {
        let (_, office) = station(town);
        let need = raised(town, NeedEntryPoint::Need);
        page_of(&committee(town), &need).form_ending("/pass-on").set("referred_to", "市水务集团").send().is(303);
        slip(town, &need).says("转给了市水务集团").omits("place-answer-due");
        open(&office, &need).is(404);
    });
}

#[test]
fn an_empty_or_dissolved_office_loses_nothing() {
    on_both(|town| {
        let empty = town.put_organisation(OrganisationKind::Office, "水利局", town.root);
        assign(town, town.root, Category::Water, empty);
        let ((need, _), (answered, number)) = (referred(town), referred(town));
        crate::need_work::answer(&committee(town), &answered, "打电话问了，明天来修。").is(303);
        committee(town).get("/work?tab=soon").ok().says("坡上停水").says("水利局");
        assert_eq!(climbs_on(town, "04-18"), 1);
        slip(town, &need).says("水利局到期没办，报到县里");
        dissolve(town, empty);
        slip(town, &need).says("水利局撤销了").says("村委会应在4月17日前答复");
        let later = raised(town, NeedEntryPoint::Need);
        slip(town, &later).hides("水利局");
        page_of(&committee(town), &later)
            .form_ending("/merge")
            .set("number", &number)
            .untick("share_answer", "1")
            .send()
            .is(303);
        slip(town, &later).shows("place-answer-due");
    });
}

#[test]
fn a_fault_goes_to_its_office_and_a_missed_repair_climbs() {
    on_both(|town| {
        let (id, office) = town.office("养护站", town.township);
        assign(town, town.township, Category::Road, id);
        let (keeper, facility) = crate::manage::old(town);
        let report = crate::manage::report(&town.visitor(), &facility, "路面塌了一块");
        town.visitor().get(&report).ok().says("按分工交给养护站");
        let fault = crate::manage::fault(&keeper, &facility);
        let form = office.get(&fault).is(303).follow().ok().says("路面塌了一块").form_ending("/answer");
        let form = form.set("outcome", "answered").set("answer", "下周来补。");
        form.send().is(422).says("下周来补");
        form.set("promised", "2026-04-22").send().is(303);
        assert_eq!((climbs_on(town, "04-22"), climbs_on(town, "04-23")), (0, 1));
        let page = town.staff(StaffRole::Township, town.township).get(&fault).is(303).follow().ok();
        page.form_ending("/answer").set("outcome", "mended").set("answer", "补好了。").send().is(303);
        town.visitor().get(&report).ok().says("修好了").says("养护站答复了").says("乡镇报告已修好");
    });
}

#[test]
fn a_guessed_office_is_only_a_hint_until_a_person_chooses_it() {
    on_both(|town| {
        let (id, office) = station(town);
        let need = raised(town, NeedEntryPoint::Need);
        slip(town, &need).hides("水管站");
        page_of(&committee(town), &need).says("可能由水管站负责");

        let form = page_of(&committee(town), &need).choose("referral-hand").ok().form_ending("/hand-on");
        form.send().is(422);
        open(&office, &need).is(404);

        form.set("office", &id.to_string()).set("why", "水管归他们管").send().is(303);
        town.visitor().get("/m/ZX-2026-001").is(404);
        slip(town, &need).says("水管站应在");
    });
}
