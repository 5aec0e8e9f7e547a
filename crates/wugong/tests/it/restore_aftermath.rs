//! A restore gives open votes their lost days back, and tells the keepers what everybody sees again.

use crate::page::Visitor;
use crate::program::Place;
use crate::public_log::ends;
use crate::resolution::committee;
use crate::revocation::run_in;
use crate::survey::households;
use crate::taken_back::declare_restore;
use crate::town::{Town, on_both, on_both_unshared};
use crate::{conversation, poll, survey};
use civic::people::standing::StaffRole;
use civic::rules::DecisionBody;

const LOSS: &str = "可能丢了";

#[test]
fn a_vote_and_a_conversation_that_lost_their_last_day_reopen_and_their_results_say_so() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "今年的钱先办哪几件");
        let voters = households(town, 2);
        let counted = poll::counted(town, &committee(town), &number);
        let vote = poll::made(&committee(town), &number);
        let talk = conversation::made(&committee(town), &number);
        poll::vote(&voters[0], &vote, &[1]).is(303);

        town.at("2026-04-24 9:00");
        town.visitor().get(&vote).ok().omits("poll-vote");
        declare_restore(town, &town.db, 4 * 86_400);
        wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();

        for page in [&vote, &talk] {
            town.visitor().get(page).ok().says("2026年4月20日起").says("延长到2026年4月27日").says("请再来一次");
        }
        town.visitor().get(&counted).ok().hides(LOSS);
        poll::vote(&voters[1], &vote, &[2]).is(303);
        conversation::say(&voters[1], &talk, "aapd").is(303);

        town.at("2026-06-01 9:00");
        wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
        for page in [&vote, &talk] {
            town.visitor().get(page).ok().says(LOSS).omits("restore-answer-again");
        }
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_survey_is_extended_and_keeps_the_plan_that_it_published() {
    on_both(|town| {
        let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let homes = households(town, 12);
        let page = survey::made(town, &committee(town), &passed.number);
        let load_plan = || town.visitor().get(&format!("{page}?file=plan")).ok().html();
        let plan = load_plan();

        let id = civic::id::SurveyId::parse(page.rsplit('/').next().unwrap()).unwrap();
        let planned = town.read(move |tx| tx.get(id));
        town.at(&format!("{} 9:00", planned.until.plus_days(1)));
        declare_restore(town, &town.db, 86_400);

        homes[0].get(&page).ok().says(LOSS).says("请再来一次");
        survey::answer(&homes[0], &page, [5; 4]).is(303);
        assert_eq!(load_plan(), plan);
        assert_eq!(town.read(move |tx| tx.get(id)).delete_on, planned.delete_on.plus_days(4));

        town.at(&format!("{} 9:00", planned.until.plus_days(5)));
        committee(town).get(&format!("{page}/keep")).ok().form_ending("/close").send().is(303);
        town.visitor().get(&page).ok().says(LOSS).omits("restore-answer-again");
        assert_eq!(town.verify().problems, []);
    });
}

/// The links in the section on top of a desk.
fn list_public_again(desk: &Visitor, path: &str) -> Vec<String> {
    let html = desk.get(path).ok().html();
    let section =
        html.split_once("id=\"public-again\"").map_or("", |(_, rest)| rest.split("</section>").next().unwrap());

    let mut links: Vec<_> =
        section.split("href=\"").skip(1).map(|rest| rest.split('"').next().unwrap().to_owned()).collect();
    links.sort();
    links
}

fn set_point(clerk: &Visitor, page: &str, numbers: &str) {
    let form = clerk.get(&format!("{page}/point")).ok().form_ending("/point");
    form.set("numbers", numbers).set("datum", "wgs84").send().is(303);
}

fn set_village_phone(clerk: &Visitor, number: &str) {
    clerk.get("/places/phone").form("/places/phone").set("office", number).send().is(303);
}

fn set_contact(office: &Visitor, contact: &str) {
    office.get("/mine/contact").ok().form("/mine/contact").set("contact", contact).send().is(303);
}

fn restore_county(town: &Town, archive: &str, safety: &str) {
    ends(run_in(town, &["county", "restore", archive, "--safety", safety]), 0, "");
    town.put_clock(installation::now().plus_seconds(120));
}

#[test]
#[ignore = "ci: starts the program"]
fn what_a_restore_made_public_again_tops_its_keepers_desk_until_it_is_withdrawn() {
    on_both_unshared(|town| {
        let (_, _, project) = crate::project::building(town);
        let [wrong, located] =
            ["巷口的灯不亮", "塘边缺护栏"].map(|title| format!("/m/{}", town.public_matter(town.hamlet, title)));
        let giver = town.villager(town.hamlet, town.household(town.hamlet, "东巷3号"), "陈秀英");
        let account = town.phone("13977000001", &[giver]);
        let sign_in_giver = || town.session(account, Some(giver));
        let pledge = sign_in_giver().get(&format!("{project}/pledge?kind=cash")).ok().form_ending("/pledge");
        pledge.set("amount", "300").send().is(303);
        let [power, water] = ["供电所", "水管站"].map(|name| town.office(name, town.township).0);

        town.put_clock(installation::now());
        let clerk = town.staff_account(StaffRole::Committee, town.village);
        let neighbour = town.staff_account(StaffRole::Committee, town.village_2);
        let [electrician, plumber] = [power, water].map(|office| town.term_account(office));
        set_point(&town.signed_in(clerk), &wrong, "113.915, 29.9725");
        set_village_phone(&town.signed_in(clerk), "0715-6300000");

        let place = Place::new();
        let archive = place.file("backup.zip");
        town.seal();
        ends(run_in(town, &["backup", &archive]), 0, "");

        set_point(&town.signed_in(clerk), &wrong, "113.925, 29.9825");
        set_point(&town.signed_in(clerk), &located, "113.935, 29.9825");
        set_village_phone(&town.signed_in(clerk), "0715-6311111");
        set_contact(&town.signed_in(electrician), "供电所营业厅");
        sign_in_giver().get("/mine/gifts").ok().form_ending("/take-back").send().is(303);
        restore_county(town, &archive, &place.file("first.zip"));

        // The matter that only lost its point shows nothing that was withdrawn.
        let desk = town.signed_in(clerk);
        assert_eq!(list_public_again(&desk, "/work"), [wrong.as_str(), "/p/429990101201"]);
        desk.get("/work").says("巷口的灯不亮").shows("public-part-point").shows("public-part-contact");
        assert_eq!(list_public_again(&town.signed_in(neighbour), "/work"), [""; 0]);

        let office = town.signed_in(electrician);
        assert_eq!(list_public_again(&office, "/work/organisation"), [format!("/organisations/{power}")]);
        assert_eq!(list_public_again(&town.signed_in(plumber), "/work/organisation"), [""; 0]);

        let list = desk.get("/taken-back").ok().hides("陈秀英");
        assert_eq!(list.links("300元"), [project.as_str()]);

        // Another change leaves the point on the desk.
        set_village_phone(&desk, "0715-6311111");
        set_point(&desk, &wrong, "113.915, 29.9725");
        set_contact(&office, "供电所营业厅");
        assert_eq!(list_public_again(&desk, "/work"), [wrong.as_str()]);
        assert_eq!(list_public_again(&office, "/work/organisation"), [""; 0]);
        desk.get("/taken-back").shows("public-again-mended");
        assert_eq!(town.verify().problems, []);
    });
}
