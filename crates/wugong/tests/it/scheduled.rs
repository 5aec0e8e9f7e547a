//! A day on the roll or for a post is moved or cancelled until it comes.

use crate::page::Form;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole::{Committee, Township};

fn open_posts(town: &Town) -> crate::page::Page {
    town.staff(Township, town.township).get("/standings?at=429990101201").ok()
}

fn elect(town: &Town, day: &str) -> Form {
    let is_change = |form: &Form| form.action == "/standings/change" && form.value("post") == Some("committee");
    let form = open_posts(town).forms().into_iter().find(is_change).unwrap();

    form.set("from", day).set("document", "选举结果公告").set("people", "孙梅").send().is(303);
    open_posts(town).form("/standings/scheduled")
}

#[test]
fn an_election_that_was_typed_a_year_late_is_moved_or_cancelled() {
    on_both(|town| {
        let clerk = town.staff_account(Committee, town.village);
        let read_last_day = || town.read(move |tx| store::people::standing::list_all_by_account(tx, clerk))[0].until;
        let count_hand_overs =
            || town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM hand_over WHERE county_id = $1", &[]));

        elect(town, "2027-04-20").press("step", "cancel").is(303);
        open_posts(town).hides("孙梅").offers_no("/scheduled");
        assert_eq!((read_last_day(), count_hand_overs(), town.verify().problems), (None, 0, vec![]));

        let wrong = elect(town, "2027-04-20");
        wrong.clone().set("new_day", "2026-04-20").send().is(303);
        assert_eq!(read_last_day().unwrap().to_string(), "2026-04-19");
        wrong.in_second_tab(town).press("step", "cancel").is(422).shows("refusal-scheduled-gone");

        town.at("2026-04-20 9:00");
        open_posts(town).says("孙梅").offers_no("/scheduled");
        assert_eq!((count_hand_overs(), town.verify().problems), (1, vec![]));
    });
}

#[test]
fn an_unticked_post_keeps_its_day_and_a_misspelt_name_is_corrected() {
    on_both(|town| {
        town.staff_account(Committee, town.village);
        let form = elect(town, "2026-06-01");
        let newcomer = form.values("entry")[0].to_owned();
        form.untick("entry", &newcomer).press("step", "cancel").is(303);
        assert_eq!(open_posts(town).form("/standings/scheduled").values("entry"), [newcomer]);

        let name = open_posts(town).click("孙梅").ok().form_ending("/name");
        name.set("name", "孙美").send().is(303);
        open_posts(town).says("孙美").hides("孙梅");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_move_in_2072_is_moved_or_cancelled() {
    on_both(|town| {
        let home = town.household(town.hamlet, "1号");
        let person = town.villager(town.hamlet, home, "柳建平");
        let page = || committee(town).get(&format!("/roll/person/{person}")).ok();
        let list_periods = || {
            let all = town.read(move |tx| store::people::membership::list_by_resident(tx, person));
            Vec::from_iter(all.iter().map(|held| (held.household == Some(home), held.until.map(|day| day.to_string()))))
        };
        let split_off = || {
            let form = page().form_ending("/move").set("place", &town.hamlet.to_string()).set("to", "1号附1");
            form.tick("new_household", "1").set("day", "2072-01-11").send().is(303);
            page().form_ending("/scheduled")
        };

        split_off().press("step", "cancel").is(303);
        assert_eq!((list_periods(), town.verify().problems), (vec![(true, None)], vec![]));

        split_off().set("new_day", "2026-01-11").send().is(422).shows("refusal-scheduled-past");
        page().form_ending("/scheduled").set("new_day", "2026-04-13").send().is(303);
        assert_eq!(list_periods(), [(false, None), (true, Some("2026-04-12".to_owned()))]);

        town.at("2026-04-13 9:00");
        committee(town).get("/roll?village=429990101201").ok().says("1号附1");
        assert_eq!(town.verify().problems, []);
    });
}
