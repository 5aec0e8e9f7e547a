//! What a clerk or an office meets around the roll and the posts: namesakes, deaths, splits and transfers.

use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;

#[test]
fn a_roll_of_persons_names_who_is_left_out_and_tells_namesakes_apart() {
    on_both(|town| {
        let people = [("北巷1号", "张伟"), ("北巷2号", "张伟"), ("北巷3号", "孙有才")]
            .map(|(label, name)| town.villager(town.hamlet, town.household(town.hamlet, label), name));
        crate::meeting::leaves(town, people[2], "2026-04-01");

        let (clerk, number) = crate::meeting::topic(town);
        let call = crate::meeting::call_form(&clerk, &number, "2026-04-12", "2026-04-25");
        let meeting = crate::meeting::address(&call.set("mode", "group_meeting.person").send().is(303));

        let freeze = clerk.get(&format!("{meeting}/freeze")).ok().says("孙有才（北巷3号）");
        freeze.shows("roll-left-out-not-listed").form_ending("/freeze").send().is(303);
        clerk.get(&format!("{meeting}/sign-in")).ok().says("张伟（北巷1号）").says("张伟（北巷2号）");
    });
}

fn open_person(town: &Town, person: civic::id::ResidentId) -> crate::page::Page {
    town.staff(StaffRole::Committee, town.village).get(&format!("/roll/person/{person}")).ok()
}

fn open_roll(town: &Town) -> crate::page::Page {
    town.staff(StaffRole::Committee, town.village).get("/roll").follow().ok()
}

#[test]
fn a_death_leaves_the_totals_on_its_day_and_comes_back_with_its_household() {
    on_both(|town| {
        let [alone, _] =
            ["孙有才", "周秀英"].map(|name| town.villager(town.hamlet, town.household(town.hamlet, name), name));

        open_person(town, alone).form_ending("/leave").set("why", "died").send().is(303);
        open_roll(town).says("在册1户，1人").hides("孙有才");

        open_person(town, alone).form_ending("/stay").send().is(303);
        open_roll(town).says("在册2户，2人");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_split_makes_its_household_and_a_second_entry_of_the_person_is_asked_about() {
    on_both(|town| {
        let parents = town.household(town.hamlet, "北巷1号");
        let [_, son] = ["陈老根", "陈建国"].map(|name| town.villager(town.hamlet, parents, name));

        let split =
            open_person(town, son).form_ending("/move").set("place", &town.hamlet.to_string()).set("to", "北巷9号");
        let refused = split.send().is(422).shows("roll-move-none");
        assert_eq!(refused.html().matches("\" open>").count(), 1);

        refused.form_ending("/move").tick("new_household", "1").send().is(303);
        let again = open_roll(town).says("在册2户，2人").click("北巷1号").form_ending("/person").set("name", "陈建国");

        let asked = again.send().is(422).shows("refusal-resident-namesake-elsewhere");
        asked.form_ending("/person").tick("namesake", "1").send().is(303);
        open_roll(town).says("在册2户，3人");
    });
}

#[test]
fn a_clerk_who_changes_township_is_found_and_managed_by_the_new_one() {
    on_both(|town| {
        let other_township = town.put_place("429990102000", "白沙乡", "BS", Some(town.root));
        town.put_place("429990102201", "沙洲村", "SZ", Some(other_township));
        let [old, new] = [town.township, other_township].map(|place| town.staff(StaffRole::Township, place));
        let appoint = |officer: &crate::page::Visitor, village: &str, from: &str| {
            let form =
                officer.get(&format!("/standings?at={village}")).ok().form("/standings").set("post", "committee");
            form.set("name", "林小梅")
                .set("login", "linxm")
                .set("from", from)
                .set("document", "任职通知")
                .send()
                .is(303)
        };

        appoint(&old, "429990101201", "2026-01-01");
        old.get("/standings?at=429990101201").ok().form_ending("/end").set("until", "2026-03-31").send().is(303);
        let account = appoint(&new, "429990102201", "2026-04-01").follow().ok();
        assert_eq!(account.form_ending("/link").send().ok().links("/staff-link/").len(), 1);

        let search = town.staff(StaffRole::County, town.root).get("/standings?q=小梅").ok();
        search.click("林小梅").ok().says("沙洲村");
        old.get("/standings?q=小梅").ok().hides("林小梅");
    });
}
