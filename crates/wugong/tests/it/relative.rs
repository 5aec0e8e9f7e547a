//! A relative who lives elsewhere helps a resident, and follows a matter by message.

use crate::need::{code_of, filled, row};
use crate::town::on_both;

const MOTHER: &str = "13977001234";
const SON: &str = "13977005678";
const PAGE: &str = "/mine/relatives";

#[test]
fn a_son_speaks_for_his_mother_and_nothing_else_until_she_ends_it() {
    on_both(|town| {
        let id = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "喻红霞");
        let mother = town.session(town.phone(MOTHER, &[id]), Some(id));
        filled(&mother, "屋后的沟堵了", "").send().is(303);
        let form = mother.get("/mine").open("/mine/relatives").ok().form(PAGE).set("phone", SON);
        form.send().is(422);
        form.clone().forge("errand", "ballot").send().is(422);
        form.tick("errand", "speak").send().is(303).follow().says("139 **** 5678");
        let find_account = || town.read(|tx| store::people::account::find_by_phone(tx, SON));
        let son = town.session(find_account().unwrap().id, None);
        let press = |who: &crate::page::Visitor, name| {
            let form = who.get(PAGE).ok().forms().remove(0);
            form.clone().press(name, form.buttons()[0].1).is(303);
        };
        press(&son, "act");
        son.get("/mine").ok().hides("沟堵了");
        for path in ["/mine/data", "/mine/levies", "/messages", "/helper", &format!("/helper/{id}"), PAGE] {
            assert!(son.get(path).status.is_client_error(), "{path}");
        }
        let form = son.get("/need?door=need").follow().ok().need_form().set("who", "named").set("what", "路灯不亮");
        let need = row(town, code_of(&form.smuggle("raised", "2026-04-01").send().is(303)));
        assert_eq!((need.resident, need.raised), (Some(id), town.today()));
        assert!(town.messages().iter().any(|one| one.to == MOTHER && one.text.contains("尾号5678")));
        son.get("/mine").ok().click("路灯不亮").ok().says(&need.code.to_string());
        press(&mother, "end");
        assert_eq!(find_account(), None);
        son.get("/need/help?door=need").is(303);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_follower_gets_one_message_when_the_matter_moves_and_none_after_stopping() {
    on_both(|town| {
        let code = crate::promise::raised(town, &town.visitor());
        let son = town.session(town.phone(SON, &[]), None);
        let page = son.get("/p/429990101201/matters").click("巷口的坑").open("/m/{number}/follow").ok();
        page.form_ending("/follow").send().is(303);
        son.get("/mine").ok().says("巷口的坑");
        let count_on = |moment| {
            town.at(moment);
            wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
            town.messages().iter().filter(|one| one.to == SON && one.text.contains("巷口的坑")).count()
        };
        assert_eq!(count_on("2026-04-13 9:00"), 0);
        crate::promise::answer(town, code, "2026-04-20").send().is(303);
        assert_eq!(["2026-04-14 9:00", "2026-04-14 10:00", "2026-04-15 9:00"].map(count_on), [1, 1, 1]);
        town.visitor().get("/stop").form("/stop").set("phone", SON).send().is(303);
        crate::promise::done(&crate::resolution::committee(town), &crate::promise::newest(town)).send().is(303);
        assert_eq!(count_on("2026-04-16 9:00"), 1);
    });
}

#[test]
fn a_relative_cannot_leave_her_own_turn_and_a_card_cannot_dismiss_him() {
    on_both(|town| {
        let roster = crate::manage::roster(town, &crate::resolution::committee(town), &crate::manage::old(town).1, "2");
        let id = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "喻红霞");
        let mother = town.session(town.phone(MOTHER, &[id]), Some(id));
        mother.get(&roster).ok().form_ending("/take").send().is(303);
        mother.get(PAGE).form(PAGE).set("phone", SON).tick("errand", "turn").send().is(303);
        let son = town.session(town.read(|tx| store::people::account::find_by_phone(tx, SON)).unwrap().id, None);
        let form = son.get(PAGE).form(PAGE);
        form.clone().press("act", form.buttons()[0].1).is(303);
        son.get(&roster).ok().form(&mother.get(&roster).form_ending("/leave").action).send().is(422);
        son.get(&roster).ok().form_ending("/take").send().is(303);
        let card = town.visitor();
        card.get("/sign-in?by=card").form("/sign-in/card").set("card", &town.card(id)).send().is(303);
        card.get(PAGE).ok().hides("5678");
        let form = card.get("/mine/data").ok().form("/mine/consent");
        form.clone().press("consent", form.buttons()[0].1).is(422);
    });
}

#[test]
fn a_relative_confirms_the_result_unless_he_holds_a_post_in_the_village() {
    for holds_post in [false, true] {
        on_both(|town| {
            let id = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "喻红霞");
            let mother = town.session(town.phone(MOTHER, &[id]), Some(id));
            mother.get(PAGE).form(PAGE).set("phone", SON).tick("errand", "speak").send().is(303);
            let account = town.read(|tx| store::people::account::find_by_phone(tx, SON)).unwrap().id;
            let son = town.session(account, None);
            let form = son.get(PAGE).form(PAGE);
            form.clone().press("act", form.buttons()[0].1).is(303);

            let form = son.get("/need?door=need").follow().ok().need_form().set("who", "named");
            let code = code_of(&form.set("what", "巷口有个坑").send().is(303));
            let clerk = crate::resolution::committee(town);
            let form = crate::need_work::page_of(&clerk, &row(town, code)).form_ending("/sort");
            form.set("outcome", "do").set("title", "巷口的坑").tick("is_done", "1").send().is(303);
            if holds_post {
                town.appoint(account, civic::people::standing::StaffRole::Supervision, town.village);
            }

            let promise = crate::promise::newest(town);
            let slip = son.get(&format!("/s/{}", code.to_digit_string())).ok();
            let verdict = slip.form_ending(&promise).insist("is", "done").send();
            assert_eq!(verdict.status == 303, !holds_post, "{}", verdict.text());
            assert_eq!(town.visitor().get(&promise).ok().text().contains("村民已确认"), !holds_post);
        });
    }
}
