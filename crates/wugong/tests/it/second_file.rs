//! A second table about the people of a roll, and the way back from an import.

use crate::meeting;
use crate::page::{Page, Visitor};
use crate::people_roll::import;
use crate::people_tables::take;
use crate::step::{assert_closed, assert_round_trip, find_latest};
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;

const LIST: &str = "/roll?village=429990101201";
const FIRST: &str = "塆,户主,姓名,年龄\n柳塆,麦冬青,麦冬青,66\n柳塆,麦冬青,蒲小满,64\n\
    石埠,荆白露,荆白露,52\n石埠,荆白露,荆谷雨,25\n石埠,竹寒露,竹寒露,80\n";
const BY_NUMBER: &str =
    "户号,姓名,年龄\n71,麦冬青,66\n71,蒲小满,64\n72,荆白露,52\n72,荆谷雨,25\n72,芦秋分,27\n73,竹寒露,80\n";

fn settle(town: &Town) -> Visitor {
    let clerk = town.staff(StaffRole::Committee, town.village);
    take(import(&clerk, FIRST, "whole")).says("在册3户，5人");
    clerk
}

fn answer_same(preview: &Page) -> Page {
    preview.form("/roll/import").set("same", "yes").send()
}

#[test]
fn a_second_file_shows_its_balance_and_waits_for_a_lone_name() {
    on_both(|town| {
        let clerk = settle(town);

        let preview = import(&clerk, BY_NUMBER, "additions").ok().says("第7行：竹寒露").offers_no("/roll/import/take");
        let unanswered = [("village", "429990101201"), ("extent", "additions"), ("table", BY_NUMBER)];
        clerk.force("/roll/import/take", &unanswered).is(422).shows("import-names-unanswered");

        let answered = answer_same(&preview).ok().says("石埠 2 2 3 4").says("合计 3 3 5 6").says("改户名 3");
        take(answered).says("在册3户，6人");
        import(&clerk, BY_NUMBER, "whole").ok().shows("import-empty");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_file_of_the_roll_has_only_the_households_that_the_list_shows() {
    on_both(|town| {
        let clerk = settle(town);
        let file = clerk.get(&format!("{LIST}&hamlet={}", town.hamlet)).ok().open("/roll?as=csv").ok().html();
        assert!(file.contains("蒲小满") && !file.contains("荆白露"), "{file}");
    });
}

#[test]
fn a_move_on_the_day_of_the_first_import_leaves_nobody_in_two_households() {
    on_both(|town| {
        let clerk = settle(town);
        let moved = "塆,户主,姓名,年龄\n石埠,荆谷雨,荆谷雨,25\n";

        assert_round_trip(town, &clerk, || {
            take(answer_same(&import(&clerk, moved, "additions"))).says("在册4户，5人");
        });
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_household_that_moves_to_another_hamlet_stays_the_same_household() {
    on_both(|town| {
        settle(town);
        town.at("2026-05-01 10:00");
        let clerk = town.staff(StaffRole::Committee, town.village);
        let moved = FIRST.replace("柳塆", "石埠");

        assert_round_trip(town, &clerk, || {
            let preview = import(&clerk, &moved, "whole").ok().says("石埠 2 3 3 5").shows("import-relocated");
            take(preview.omits("import-emptied")).says("在册3户，5人");
            assert_eq!(town.verify().problems, []);
        });
    });
}

#[test]
fn an_import_is_taken_back_whole() {
    on_both(|town| {
        let clerk = town.staff(StaffRole::Committee, town.village);
        assert_round_trip(town, &clerk, || drop(take(import(&clerk, FIRST, "whole")).shows("revision-taken-back")));
        take(import(&clerk, FIRST, "whole"));

        // One leaves, one moves, one becomes a minor, one comes, and a label changes.
        let changed = "塆,户主,姓名,年龄\n柳塆,蒲小满,蒲小满,64\n柳塆,蒲小满,麦冬青,66\n柳塆,蒲小满,竹寒露,80\n\
            柳塆,蒲小满,麦幼苗,3\n石埠,荆白露,荆白露,16\n石埠,荆白露,芦秋分,27\n";
        town.at("2026-05-01 10:00");
        let clerk = town.staff(StaffRole::Committee, town.village);
        assert_round_trip(town, &clerk, || {
            let preview = answer_same(&import(&clerk, changed, "whole"));
            take(preview.says("失去表决权的人 2").says("石埠 荆白露：荆白露")).says("在册2户，5人");
            clerk.get(&find_latest(&clerk)).ok().hides("麦幼苗");
        });
        clerk.get(LIST).says("在册3户，5人");
    });
}

#[test]
fn a_meetings_roll_ends_the_way_back_even_of_a_new_label() {
    on_both(|town| {
        let (clerk, number) = meeting::topic(town);
        take(import(&clerk, FIRST, "additions"));
        take(import(&clerk, "户号,姓名,年龄\n71,麦冬青,66\n71,蒲小满,64\n", "additions"));
        let step = find_latest(&clerk);

        clerk.get(&step).ok().form(&step);
        meeting::call_for_the_next_days(&clerk, &number);
        assert_closed(&clerk, &step, "不能撤回");
    });
}

#[test]
fn an_import_stays_once_something_rests_on_it() {
    let acts: [fn(&Town, &Visitor); 3] = [
        |_, clerk| {
            drop(clerk.get(LIST).click("竹寒露").open("/roll/person/{resident}").form_ending("/card").send().ok())
        },
        |_, clerk| {
            let person = clerk.get(LIST).click("竹寒露").open("/roll/person/{resident}");
            person.form_ending("/correct").set("name", "竹寒路").send().is(303);
        },
        |_, clerk| drop(take(import(clerk, "塆,户主,姓名,年龄\n柳塆,芦秋分,芦秋分,27\n", "additions"))),
    ];
    for act in acts {
        let town = &Town::on_sqlite();
        let clerk = settle(town);
        let step = find_latest(&clerk);

        act(town, &clerk);
        assert_closed(&clerk, &step, "不能撤回");
    }
}
