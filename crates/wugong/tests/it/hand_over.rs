//! Places, organisations and committees end, and their successors go on with the work.

use crate::page::{Form, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use crate::wind_up::{Works, list_tasks, take_task};
use crate::{bill, bodies, cash, levy, need, organisation};
use civic::cash::cashbook::LegalBody;
use civic::cash::purse::FundPurpose;
use civic::id::PlaceId;
use civic::people::membership::MembershipKind;
use civic::people::standing::StaffRole::{self, Committee, County, Supervision, Township};
use civic::record::AuditVerb;
use civic::token::StrEnum;

pub fn form(town: &Town, from: PlaceId, to: PlaceId) -> Form {
    let form = town.staff(County, town.root).get(&format!("/places/{from}/end")).ok().form_ending("/end");
    let form =
        form.set("became", &to.to_string()).set("day", &town.today().to_string()).set("document", "嘉政〔2026〕9号");
    if form.asks().contains(&"consent") { form.set("consent", "两村4月1日的村民会议") } else { form }
}

fn count_members(town: &Town, place: PlaceId, kind: MembershipKind) -> usize {
    town.read(move |tx| store::people::membership::list_by_kind(tx, place, kind, 100)).len()
}

fn named(town: &Town, name: &str, post: StaffRole, place: PlaceId) -> Visitor {
    let id = town.id();
    let row = civic::people::account::create_staff_account(id, post.as_str(), name, place, town.today()).unwrap();
    town.deed(move |deed| deed.insert(&row, AuditVerb::Create));
    town.appoint(id, post, place);
    town.signed_in(id)
}

#[test]
fn two_villages_merge_with_their_matters_a_levy_and_two_books() {
    on_both(|town| {
        levy::confirm_caps(town);
        let resident = town.resident(crate::meeting::lane(town, 3)[0].1);
        let works = Works::plan(town);
        let levy = works.collect_levy();
        let owed = bill::sent(&works.bill("150"));
        crate::promise::asking(town, &resident);
        let whole = town.public_matter(town.village, "全村的路灯");
        town.put_place("429990101202-H01", "柳塆", "", Some(town.village_2));
        bodies::people(town, town.village, MembershipKind::Collective, 2);

        let into = town.village_2;
        let reporter = town.staff_account(Committee, into);
        let clerk = town.signed_in(reporter);
        let other = town.deed(move |uow| {
            Ok(store::cash::cashbook::open(
                uow,
                into,
                LegalBody::Committee,
                reporter,
                uow.today,
                ("梨园的账户", "1234"),
            )?
            .unwrap()
            .0
            .id)
        });
        let villagers = count_members(town, town.village, MembershipKind::Villager);
        town.seal();
        town.at("2026-04-15 9:00");

        let merger = form(town, town.village, into);
        (*merger.page).clone().says("200,300元").says(&works.number);
        merger.clone().set("consent", "").send().is(422);
        merger.send().is(303).follow().shows("succession-list").says("嘉政〔2026〕9号").says("200,300元");
        assert_eq!(town.verify().problems, []);

        for code in ["429990101201", "429990101202"] {
            town.visitor().get(&format!("/p/{code}")).ok().says("梨园村");
            town.visitor().get(&format!("/p/{code}/matters")).ok().says(&works.number).says(&whole);
            town.visitor().get(&format!("/levies?at={code}")).ok().shows("levy-state-collecting");
        }
        town.visitor().get("/p/429990101201-H01").ok().says("竹溪村柳塆");
        resident.get(&format!("/mine{levy}")).ok().says("15元");
        assert_eq!(count_members(town, into, MembershipKind::Villager), villagers);
        assert_eq!([town.village, into].map(|at| count_members(town, at, MembershipKind::Collective)), [2, 0]);

        works.clerk.get(&format!("{levy}/keep")).is(403);
        // The fixture's need has an owner without an account.
        for row in list_tasks(&clerk, "").into_iter().filter(|row| !row.contains("/needs/")) {
            let page = clerk.get(&testkit::html::find_links(&row, "")[0]);
            assert!(page.status.as_u16() < 400, "{row}");
        }
        take_task(&clerk, "reporter_name")
            .form_ending("/reporter")
            .set("reporter", &reporter.to_string())
            .send()
            .is(303);
        assert!(list_tasks(&clerk, "reporter_name").is_empty());

        town.visitor().get("/cashbooks?at=429990101202").ok().shows("demo-text-village").says("梨园村");
        clerk.get(&format!("/cashbooks/{other}/keep")).ok().hides("西巷水泥路");
        let answers = clerk.get(&format!("/m/{whole}/body")).form_ending("/body").set("affair", "collective_property");
        answers.set("levy", "0").set("reason", "是集体的").send().is(303).follow().says("竹溪村的成员大会");

        let supervision = town.staff(Supervision, into);
        bill::step(&supervision, &owed, "check").send().is(303);
        bill::step(&town.staff(Committee, into), &owed, "approve").send().is(303);
        bill::step(&clerk, &owed, "pay").set("reference", "0415").send().is(303);
        let gift =
            crate::contribution::receipted(crate::contribution::paper(&clerk, &works.path, "cash")).set("amount", "7");
        crate::contribution::confirm(&supervision, gift.send().is(303).location());

        assert_eq!(works.cash.balances(town).total(), cash::yuan("200157"));
        assert_eq!(
            town.read(move |tx| store::cash::balance::load_current_balances(tx, other)).total(),
            cash::yuan("0")
        );
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_hamlet_moves_with_its_households_and_matters_but_not_during_a_meeting() {
    on_both(|town| {
        let person = town.villager(town.hamlet, town.household(town.hamlet, "1号"), "柳建平");
        town.household(town.hamlet_2, "1号");
        let number = town.public_matter(town.hamlet, "装路灯");
        let (talk, _) = crate::talk::called(town, &committee(town));

        form(town, town.hamlet, town.hamlet_2).send().is(422).shows("refusal-succession-vote");
        committee(town).get(&format!("{talk}/end")).form_ending("/end").set("kept_by", "柳网格").send().is(303);
        form(town, town.hamlet, town.hamlet_2).send().is(303).follow().says("户册：1户");

        town.visitor().get("/p/429990101201-H02/matters").says(&number);
        committee(town).get(&format!("/roll/person/{person}")).says("石埠").says("柳塆1号");
        committee(town).get(&format!("/talks/call?matter={number}")).ok().says("石埠");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_village_changes_its_township_and_becomes_a_community() {
    on_both(|town| {
        let other = town.put_place("429990102000", "河西镇", "HX", Some(town.root));
        let works = Works::plan(town);
        let villagers = count_members(town, town.village, MembershipKind::Villager);

        form(town, town.village, other).send().is(303);
        town.visitor().get("/p/429990102000/matters").says(&works.number);
        town.visitor().get("/p/429990101000/matters").hides(&works.number);
        works.township.get("/places?at=429990101201").is(404);
        town.staff(Township, other).get("/places?at=429990101201").ok();

        form(town, town.village, town.village).send().is(303);
        assert_eq!(count_members(town, town.village, MembershipKind::Resident), villagers);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn no_hand_over_brings_a_complaint_to_whom_it_names() {
    on_both(|town| {
        let other = town.put_place("429990102000", "河西镇", "HX", Some(town.root));
        let neighbour = named(town, "万有财", Committee, town.village_2);
        let officer = named(town, "钱得贵", Township, other);
        let raise = |form: Form| need::row(town, need::code_of(&form.send().is(303))).id;
        let first = raise(need::filled(&town.visitor(), "万有财把沙石拉回了自己家", ""));
        let second = raise(need::filled(&town.visitor(), "钱得贵收了好处", "").about_staff(town));

        form(town, town.village, town.village_2).send().is(303);
        neighbour.get(&format!("/needs/{first}")).is(404);
        neighbour.get("/work?tab=all").hides("沙石");
        town.staff(Township, town.township).get(&format!("/complaints/{first}")).ok();

        form(town, town.village_2, other).send().is(303);
        officer.get(&format!("/complaints/{second}")).is(404);
        town.staff(County, town.root).get(&format!("/complaints/{second}")).ok();
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_upgrade_gives_a_village_that_ended_earlier_to_its_successor() {
    on_both(|town| {
        let number = town.public_matter(town.village_2, "装路灯");
        let (old, into) = (town.village_2, town.village);
        town.deed(move |uow| {
            uow.tx.execute(
                "UPDATE place SET valid_until = $4, became_id = $3 WHERE county_id = $1 AND id = $2",
                store::args![old, into, uow.today],
            )?;
            let ended = uow.get(old)?;
            uow.write_audit_entry(&ended, AuditVerb::End)
        });

        store::wait::rebuild_pending_tasks(&town.db, town.county).unwrap();
        committee(town).get(&format!("/m/{number}/prepare")).ok();
        town.visitor().get("/p/429990101201/matters").says(&number);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_new_committee_confirms_the_list_and_an_empty_post_is_the_townships_duty() {
    on_both(|town| {
        let cash = cash::opened(town, "83000");
        let old = committee(town);
        town.staff(Supervision, town.village);
        let township = town.staff(Township, town.township);
        let forms = || township.get("/standings?at=429990101201").forms().into_iter();

        let change =
            forms().find(|form| form.action == "/standings/change" && form.value("post") == Some("committee")).unwrap();
        change.set("from", "2026-04-20").set("document", "选举结果公告").set("people", "孙梅").send().is(303);
        assert!(list_tasks(&old, "hand_over_sign").is_empty());

        town.at("2026-04-20 9:00");
        let new = committee(town);
        let stale = take_task(&new, "hand_over_sign").says("83,000元").form("/hand-overs");
        cash.pay(town, FundPurpose::Own, "1000");
        stale.send().is(422).shows("error-changed-text").form("/hand-overs").set("remark", "少一把钥匙").send().is(303);
        cash.pay(town, FundPurpose::Own, "1000");
        take_task(&township, "hand_over_sign")
            .says("82,000元")
            .says("少一把钥匙")
            .form("/hand-overs")
            .send()
            .is(303)
            .follow()
            .says("已移交");
        assert!(!list_tasks(&new, "reporter_name")[0].contains("不公开的一件"));

        assert!(list_tasks(&township, "post_fill").is_empty());
        for id in crate::survey::ids(town, "SELECT id FROM standing WHERE county_id = $1 AND post = 'supervision'") {
            forms()
                .find(|form| form.action == format!("/standings/{id}/end"))
                .unwrap()
                .set("until", "2026-04-20")
                .send()
                .is(303);
        }
        town.at("2026-04-21 9:00");
        take_task(&township, "post_fill");
        town.staff(Supervision, town.village);
        assert!(list_tasks(&township, "post_fill").is_empty());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_organisation_hands_over_its_base_and_its_task() {
    on_both(|town| {
        let (clerk, base) = crate::practice_base::base(town);
        let ids = |sql| format!("/organisations/{}", crate::survey::ids(town, sql)[0]);
        let branch = ids("SELECT id FROM organisation WHERE county_id = $1 AND branch");
        let whole = ids("SELECT parent_id FROM organisation WHERE county_id = $1 AND branch");
        let (county, programme) = crate::programme::programme(town);
        crate::programme::task_form(&county, &programme, &whole).send().is(303);

        for (who, old, at, name) in
            [(&county, &whole, "429990000000", "新知联会"), (&clerk, &branch, "429990101201", "村里的联谊会")]
        {
            let new = organisation::enter(who, at, "intellectuals", name);
            organisation::move_on(who, &new, "established", "2026-04-12").is(303);
            let form = who.get(&format!("{old}/keep")).open("/organisations/{id}/hand-over").form_ending("/hand-over");
            form.set("became", new.rsplit('/').next().unwrap())
                .set("day", "2026-04-12")
                .set("document", "会员大会决议")
                .send()
                .is(303);
        }

        town.visitor().get(&programme).says("新知联会");
        town.visitor().get(&branch).says("新知联会").shows("organisation-to-dissolved");
        town.visitor().get(&base).says("村里的联谊会");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_facility_gives_the_successors_committee_as_the_one_to_call() {
    on_both(|town| {
        let new =
            crate::manage::told(committee(town).get("/p/429990101201-H01/facility").ok().form_ending("/facility"));
        let sent = new.set("contact", "找竹溪村委会").set("without", "1998年修的，那时没有项目").send().is(303);

        form(town, town.village, town.village_2).send().is(303);

        town.visitor().get(sent.location()).ok().says("找梨园村村委会").says("竹溪村集体");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_open_need_names_no_member_who_has_left_office() {
    on_both(|town| {
        let old = named(town, "柳旧任", Committee, town.village);
        let raised = need::row(town, need::code_of(&need::filled(&town.visitor(), "西巷口积水", "西巷").send()));
        crate::need_work::sort(&old, &raised, "西巷口积水").is(303);
        crate::need_work::page_of(&committee(town), &raised).ok().says("柳旧任");

        let forms = town.staff(Township, town.township).get("/standings?at=429990101201").forms();
        let change = forms
            .into_iter()
            .find(|form| form.action == "/standings/change" && form.value("post") == Some("committee"));
        change.unwrap().set("from", "2026-04-20").set("document", "选举结果公告").set("people", "孙梅").send().is(303);

        town.at("2026-04-20 9:00");
        crate::need_work::page_of(&committee(town), &raised).ok().hides("柳旧任");
    });
}

fn open_change_of_committee(town: &Town) -> Form {
    let forms = town.staff(Township, town.township).get("/standings?at=429990101201").forms();
    let is_change = |form: &Form| form.action == "/standings/change" && form.value("post") == Some("committee");

    forms.into_iter().find(is_change).unwrap().set("from", "2026-04-20").set("document", "选举结果公告")
}

#[test]
fn a_seat_that_came_with_a_post_ends_with_it() {
    on_both(|town| {
        for name in ["何春", "陈建国", "周桂兰", "刘强"] {
            town.villager(town.hamlet, town.household(town.hamlet, name), name);
        }

        // 陈建国 sits on the committee without an account.
        open_change_of_committee(town).set("from", "2026-04-12").set("people", "何春\n周桂兰").send().is(303);
        let clerk = committee(town);
        for (basis, people) in [("office", "何春\n陈建国\n周桂兰"), ("elected", "刘强")] {
            let form = clerk.get("/roll/members?village=429990101201&as=representative").ok().form("/roll/members");
            form.set("basis", basis).set("people", people).set("from", "2026-04-12").send().is(303);
        }

        let village = town.village;
        let list_seated = |day: &str| {
            let seats = town.read(move |tx| {
                store::people::membership::list_by_kind(tx, village, MembershipKind::Representative, 9)
            });
            let day = civic::time::Day::parse(day).unwrap();
            let seated = seats.into_iter().filter(|seat| seat.membership.is_valid_on(day));
            seated.filter_map(|seat| seat.name).collect::<std::collections::BTreeSet<_>>()
        };
        let posts = town.read(move |tx| {
            store::people::standing::list_with_holders(tx, village, civic::time::Day::parse("2026-04-12").unwrap(), 9)
        });
        let stayer = posts.iter().find(|post| post.name.as_deref() == Some("周桂兰")).unwrap().standing.id;

        open_change_of_committee(town).tick("stays", &stayer.to_string()).set("people", "孙梅").send().is(303);
        assert_eq!(list_seated("2026-04-19").len(), 4);
        assert_eq!(list_seated("2026-04-20"), ["周桂兰", "刘强"].map(String::from).into());

        let page = town.staff(Township, town.township).get("/standings?at=429990101201");
        page.form(&format!("/standings/{stayer}/end")).set("until", "2026-05-31").send().is(303);
        assert_eq!(list_seated("2026-06-01"), ["刘强".to_owned()].into());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_new_committee_names_its_duty_phone_and_until_then_the_township_is_alerted_too() {
    use crate::danger::{TOWNSHIP, VILLAGE, alerted, desks, wire};
    const NEW_CLERK: &str = "13900000009";

    on_both(|town| {
        let report_danger = || {
            wire(town, &town.visitor());
            alerted(town)
        };
        desks(town);
        open_change_of_committee(town).set("people", "孙梅").send().is(303);

        town.at("2026-04-20 9:00");
        assert_eq!(report_danger(), [VILLAGE, TOWNSHIP]);

        let sheet = take_task(&committee(town), "hand_over_sign").says(VILLAGE).form("/hand-overs");
        sheet.send().is(422).shows("refusal-duty-phone-not-named");
        sheet.clone().set("phone", "0715-6300000").send().is(422).shows("refusal-duty-phone");
        sheet.set("phone", NEW_CLERK).send().is(303);

        assert_eq!(report_danger(), [NEW_CLERK]);
        assert_eq!(town.verify().problems, []);
    });
}
