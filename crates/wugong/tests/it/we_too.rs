//! "We too": one tap, counted by household, shown from five on.

use crate::harm_helper::{help, person};
use crate::need::{code_of, filled, row};
use crate::need_work::page_of;
use crate::page::Visitor;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;
use wugong::work::Worker;

pub fn tap(who: &Visitor, matter: &str) {
    who.get(matter).ok().form_ending("/we-too").send().is(303);
}

fn neighbours(town: &Town, names: std::ops::Range<u32>) -> Vec<Visitor> {
    names.map(|n| town.resident(person(town, &format!("柳{n}")))).collect()
}

fn matter(town: &Town) -> String {
    format!("/m/{}", town.public_matter(town.hamlet, "塘边护栏断裂"))
}

#[test]
fn households_count_once_and_show_from_five_on() {
    on_both(|town| {
        let (page, stranger) = (matter(town), town.visitor());
        let before = stranger.get(&page).ok().text();
        let home = town.household(town.hamlet, "南巷2号");
        for name in ["柳南二", "柳南三"] {
            tap(&town.resident(town.villager(town.hamlet, home, name)), &page);
        }
        let others = neighbours(town, 0..4);
        others[..3].iter().for_each(|who| tap(who, &page));
        assert_eq!(stranger.get(&page).ok().text(), before, "five residents of four households");
        tap(&others[3], &page);
        stranger.get(&page).says("有5户说");
        others[3]
            .get("/mine")
            .ok()
            .click("塘边护栏断裂")
            .says("您点过")
            .form_ending("/we-too")
            .press("back", "1")
            .is(303);
        assert_eq!(stranger.get(&page).ok().text(), before);
        others[3].get("/mine").hides("塘边护栏断裂");
        town.wait_minutes(60 * 24 * 731);
        Worker::new(town.app.clone()).delete_expired_rows_and_files().unwrap();
        assert_eq!(town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM we_too WHERE county_id = $1", &[])), 0);
    });
}

#[test]
fn taps_follow_a_merge_and_a_household_on_both_sides_counts_once() {
    on_both(|town| {
        let (chair, survivor) = (committee(town), matter(town));
        let need = row(town, code_of(&filled(&town.visitor(), "栏杆断了", "").send()));
        crate::need_work::sort(&chair, &need, "栏杆断了").is(303);
        let other = page_of(&chair, &need).links("栏杆断了").into_iter().find(|to| to.starts_with("/m/")).unwrap();
        let all = neighbours(town, 0..5);
        all[..3].iter().for_each(|who| tap(who, &survivor));
        all[2..].iter().for_each(|who| tap(who, &other));
        page_of(&chair, &need).form_ending("/merge").set("number", &survivor[3..]).send().is(303);
        town.visitor().get(&survivor).says("有5户说");
        all[4].get("/mine").says("塘边护栏断裂");
    });
}

#[test]
fn a_card_that_staff_issue_later_neither_sees_nor_removes_a_tap() {
    on_both(|town| {
        let (page, she) = (matter(town), person(town, "葛春兰"));
        let own = town.resident(she);
        tap(&own, &page);
        town.wait_minutes(5);
        let chair = town.visitor();
        chair.get("/sign-in?by=card").form("/sign-in/card").set("card", &town.card(she)).send().is(303);
        chair.get("/mine").ok().hides("塘边护栏断裂");
        chair.get(&page).omits("we-too-said").form_ending("/we-too").smuggle("back", "1").send().is(303);
        own.get(&page).says("您点过");
    });
}

#[test]
fn a_helper_taps_with_consent_and_a_visitor_gets_a_slip() {
    on_both(|town| {
        let (page, she) = (matter(town), person(town, "葛春兰"));
        let (own, helper) = (town.resident(she), town.staff(StaffRole::Facilitator, town.village));
        helper.get(&page).ok().omits("we-too");
        help(&helper, she, "speak");
        tap(&helper, &page);
        own.get("/mine").shows("notification-deed-speak").says("塘边护栏断裂");
        let form = town.visitor().get(&page).open("/m/{number}/we-too").ok().open("/need").ok().need_form();
        form.send().is(303).follow().says("您说和这件是同一回事：塘边护栏断裂");
    });
}
