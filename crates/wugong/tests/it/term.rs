//! Organisations get accounts for a term, and act in their own name.

use crate::office::CLERK;
use crate::organisation::{enter, move_on};
use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;
use wugong::work::Worker;

const VILLAGE: &str = "429990101201";
const PASSWORD: &str = "shui guan zhan 8 hao men";
/// The link of the reminder in a work list.
const REMINDER: &str = "水管站";

fn giving(staff: &Visitor, organisation: &str) -> Form {
    staff.get(organisation).ok().open("/organisations/{id}/terms").ok().form_ending("/terms")
}

/// The page of a new term that ends on `until`.
fn given(staff: &Visitor, organisation: &str, until: &str) -> Page {
    giving(staff, organisation).set("name", CLERK).set("until", until).send().is(303).follow().ok()
}

/// Opens the term's one-time link and sets a password. Answers the browser and the page on which it lands.
fn opened(town: &Town, term: &Page) -> (Visitor, Page) {
    let html = term.form_ending("/link").send().ok().html();
    let link: String = html[html.find("/staff-link/").unwrap()..].chars().take_while(|c| *c != '"').collect();
    let who = town.visitor();
    let form = who.get(&link).ok().form(&link).set("password", PASSWORD).set("again", PASSWORD);
    let landed = form.send().is(303).follow().is(303).follow().ok();
    assert_ne!(town.visitor().get(&link).status.as_u16(), 200, "a link opens once");
    (who, landed)
}

fn sweep_on(town: &Town, day: &str) {
    town.at(&format!("2026-{day} 8:00"));
    Worker::new(town.app.clone()).delete_expired_rows_and_files().unwrap();
}

fn rows(town: &Town, sql: &'static str) -> i64 {
    town.read(move |tx| tx.fetch_number(sql, &[]))
}

#[test]
fn every_kind_of_organisation_is_registered_and_gets_a_term() {
    on_both(|town| {
        let staff = committee(town);
        for kind in ["office", "school", "utility", "villagers_council", "volunteer_team", "firm"] {
            let term = given(&staff, &enter(&staff, VILLAGE, kind, kind), "2027-04-01").says(CLERK).says("用户名：dw");
            opened(town, &term).1.says(&format!("您代表{kind}办事"));
        }
        // The name of a person who acts for an association would say something about that person.
        let form = giving(&staff, &enter(&staff, VILLAGE, "intellectuals", "知联会"));
        assert!(!form.asks().contains(&"name"));
        let term = form.smuggle("name", "葛长山").send().is(303).follow().ok().hides("葛长山");
        opened(town, &term).1.says("您代表知联会办事").shows("work-none");
        assert_eq!(rows(town, "SELECT COUNT(*) FROM account WHERE county_id = $1 AND name = '葛长山'"), 0);
    });
}

#[test]
fn a_term_is_prolonged_reminded_of_and_closed_with_its_sessions() {
    on_both(|town| {
        let (staff, work) = (committee(town), "/work?tab=all");
        let station = enter(&staff, VILLAGE, "utility", "水管站");
        giving(&staff, &station).send().is(422).says("请填写这一项");
        giving(&staff, &station).set("name", CLERK).set("until", "2040-01-01").send().is(422).says("2031年");
        let term = given(&staff, &station, "2026-05-01");
        let (clerk, list) = opened(town, &term);
        list.shows("office-term-ends");
        staff.get(work).ok().click(REMINDER).ok().says("有效期至");
        clerk.post("/mine/erase", &[("csrf", &clerk.csrf())]).is(409);

        let longer = given(&staff, &station, "2026-09-01");
        staff.get(work).ok().hides(REMINDER);
        longer.form_ending("/end").send().is(303).follow().ok().shows("term-done-ended");
        staff.get(work).ok().says(REMINDER);
        term.form_ending("/until").set("until", "2026-04-01").send().is(422);
        term.form_ending("/until").set("until", "2026-05-20").send().is(303);
        staff.get(work).ok().hides(REMINDER);

        let named = "SELECT COUNT(*) FROM term t JOIN account a ON a.county_id = t.county_id AND a.id = t.account_id
            WHERE t.county_id = $1 AND a.name IS NOT NULL";
        let sessions =
            "SELECT COUNT(*) FROM term t JOIN session s ON s.county_id = t.county_id AND s.account_id = t.account_id
            WHERE t.county_id = $1";
        sweep_on(town, "05-20");
        committee(town).get(work).ok().says(REMINDER);
        let sql = "SELECT account_id FROM term WHERE county_id = $1 AND NOT closed";
        let account = crate::survey::ids(town, sql)[0].into();
        town.at("2026-05-20 23:59");
        let clerk = town.signed_in(account);
        clerk.get("/work/organisation").ok();
        town.wait_minutes(2);
        clerk.get("/work/organisation").is(403);
        assert_eq!((rows(town, named), rows(town, sessions)), (1, 1));
        Worker::new(town.app.clone()).delete_expired_rows_and_files().unwrap();
        assert_eq!((rows(town, named), rows(town, sessions)), (0, 0));
        committee(town).get(&format!("{station}/terms")).ok().shows("terms-none").hides(CLERK);
    });
}

#[test]
fn a_successor_acts_from_the_day_of_the_hand_over() {
    on_both(|town| {
        let staff = committee(town);
        let station = enter(&staff, VILLAGE, "utility", "水管站");
        let term = given(&staff, &station, "2027-04-01");
        opened(town, &term);
        let hand = || term.form_ending("/hand-over").set("name", "柳接班");
        let refused = hand().set("from", "2026-04-01").send().is(422);
        assert_eq!(refused.form_ending("/hand-over").value("name"), Some("柳接班"));
        hand().set("from", "2026-04-13").send().is(303).follow().ok().says("柳接班");
        town.at("2026-04-12 23:50");
        let ids = crate::survey::ids(town, "SELECT account_id FROM term WHERE county_id = $1 ORDER BY from_day");
        let [old, new] = [ids[0], ids[1]].map(|id| town.signed_in(id.into()));
        new.get("/work").is(303).follow().ok().shows("term-mine-outside");
        let acts = || [&old, &new].map(|who| who.get("/work/organisation").status.as_u16());
        assert_eq!(acts(), [200, 403]);
        town.wait_minutes(15);
        assert_eq!(acts(), [403, 200]);

        move_on(&committee(town), &station, "dissolved", "2026-04-13").is(303);
        assert!(new.get("/mine").is(303).location().starts_with("/sign-in"));
        assert_eq!(rows(town, "SELECT COUNT(*) FROM term WHERE county_id = $1 AND NOT closed"), 0);
    });
}

#[test]
fn the_account_of_a_term_takes_no_post() {
    on_both(|town| {
        let (id, _) = town.office("水管站", town.village);
        let account = town.read(move |tx| {
            let term = store::people::term::list_by_organisation(tx, id)?.remove(0);
            tx.get(term.account)
        });
        let county = town.staff(StaffRole::County, town.root);
        let form = county.get(&format!("/standings?at={VILLAGE}")).ok().form("/standings").set("post", "committee");
        form.set("name", CLERK).set("login", &account.login.unwrap()).set("document", "选举公告").send().is(422);
        county.get(&format!("/standings/account/{}", account.id)).is(404);
    });
}

#[test]
fn an_organisation_keeps_its_contact_activities_and_tasks_in_its_own_name() {
    on_both(|town| {
        let (id, clerk) = town.office("水管站", town.township);
        let page = format!("/organisations/{id}");
        let contact = clerk.get("/work").follow().ok().open("/mine/contact").ok().form("/mine/contact");
        contact.clone().set("contact", &"长".repeat(61)).send().is(422);
        contact.set("contact", "0715-6321111").send().is(303);
        crate::organisation::activity(&clerk, &page, "service", "").is(303);
        town.visitor().get(&page).ok().says("0715-6321111").says("帮着量水沟").hides(CLERK);

        let (county, programme) = crate::programme::programme(town);
        crate::programme::task_form(&county, &programme, &page).send().is(303);
        let show = clerk.get("/work").follow().ok().click("每个乡镇办出一个样子").ok().form_ending("/show");
        let activity = town.visitor().get(&page).links("帮着量水沟").remove(0);
        show.set("way", "part").set("evidence", &activity).send().is(303);
        let promise = crate::promise::newest(town);
        town.office("供电所", town.township).1.get(&format!("{promise}/done")).is(403);
        crate::promise::done(&clerk, &promise).set("note", "三个村都办了").send().is(303);
        town.visitor().get(&promise).ok().says("由水管站填写").hides(CLERK);
        clerk.get("/work").follow().ok().shows("work-none");

        let sql = "SELECT noun, facts FROM entry WHERE county_id = $1 AND post = 'organisation'";
        let entries = town.read(move |tx| tx.fetch_all::<(String, String)>(sql, &[]));
        assert_eq!(entries.len(), 5, "contact, activity, evidence, promise and task: {entries:?}");
        assert!(entries.iter().all(|(_, facts)| facts.contains(&format!("\"in_name_of\":\"{id}\""))));
    });
}

#[test]
fn the_list_of_an_organisation_is_paged_by_deadline() {
    on_both(|town| {
        let (id, clerk) = town.office("水管站", town.township);
        let (county, programme) = crate::programme::programme(town);
        for day in (1..=21).rev() {
            let form = crate::programme::task_form(&county, &programme, &id.to_string());
            form.set("goal", &format!("第{day}段管道")).set("due", &format!("2026-06-{day:02}")).send().is(303);
        }
        let first = clerk.get("/work/organisation").ok().says("第20段").hides("第21段");
        first.open("/work/organisation?after").ok().says("第21段").hides("第20段");
    });
}

#[test]
fn a_place_lists_posts_and_offices_and_no_person() {
    on_both(|town| {
        let (station, _) = town.office("水管站", town.township);
        town.put_organisation(civic::people::organisation::OrganisationKind::School, "邻村小学", town.village_2);
        let place = town.township;
        town.deed(move |deed| {
            store::intake::remit::upsert_routing_rule(
                deed,
                place,
                civic::lifecycle::matter::Category::Water,
                Some(station),
            )
        });
        let read = || town.visitor().get("/p/429990101201-H01").ok().menu(&["说事", "找谁"]).ok();
        read().hides("竹溪村网格员");
        let helper = town.staff_account(StaffRole::Facilitator, town.village);
        let name = town.read(move |tx| tx.get(helper)).name.unwrap();
        let page = read().says("竹溪村网格员").says("竹溪村村委会").says("负责：用水").hides("邻村小学");
        assert_eq!(page.hides(CLERK).hides(&name).html().matches("tel:0715-6320000").count(), 1);
    });
}
