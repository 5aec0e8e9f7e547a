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
        let way = call.first("how").replace("household", "person");
        let meeting = crate::meeting::address(&call.set("how", &way).send().is(303));

        let freeze = clerk.get(&format!("{meeting}/freeze")).ok().says("孙有才（北巷3号）");
        freeze.shows("roll-left-out-not-listed").form_ending("/freeze").send().is(303);
        clerk.get(&format!("{meeting}/sheet")).ok().says("张伟（北巷1号）").says("张伟（北巷2号）");
    });
}
