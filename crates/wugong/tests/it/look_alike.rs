//! Look-alikes by meaning and by place, and the search that shares their words.

use crate::need::{code_of, filled, row};
use crate::need_work::page_of;
use crate::page::Page;
use crate::resolution::{committee, photo};
use crate::town::{Town, on_both};
use bench::look_alikes::{HELD_OUT_CASES, SuggestionAccuracyCounts, TUNING_CASES};

fn typing(town: &Town, what: &str) -> Page {
    town.visitor().call("/needs/alike", &[("at", "429990101201-H01"), ("what", what)]).ok()
}

#[test]
fn nine_of_ten_paraphrases_are_found_and_three_of_four_suggestions_are_right() {
    let (tuned, unseen) = (
        SuggestionAccuracyCounts::evaluate_test_cases(TUNING_CASES),
        SuggestionAccuracyCounts::evaluate_test_cases(HELD_OUT_CASES),
    );
    assert!(
        tuned.known > 800 && tuned.recall() >= 0.9 && tuned.precision() >= 0.75,
        "{}",
        bench::look_alikes::format_report(true)
    );
    assert!(
        unseen.known > 250 && unseen.recall() >= 0.8 && unseen.precision() >= 0.7,
        "{}",
        bench::look_alikes::format_report(false)
    );
}

#[test]
fn other_words_find_a_matter_of_the_own_village_only() {
    on_both(|town| {
        let rail = town.public_matter(town.hamlet, "塘边护栏断裂");
        let lamp = town.public_matter(town.village, "三组路灯维修");
        let elsewhere = town.public_matter(town.village_2, "小桥护栏断裂");
        typing(town, "栏杆断了一截").says(&rail).hides(&lamp).hides(&elsewhere);
        typing(town, "柳塆三队晚上黑黢黢的").says(&lamp).hides(&rail);
        for other in ["八组的灯不亮", "想办书法班", "", "'%_\"*", &"栏".repeat(5000)] {
            assert_eq!(typing(town, other).text(), "", "{other}");
        }
    });
}

#[test]
fn an_old_matter_is_found_behind_many_newer_ones_with_the_same_statements() {
    on_both(|town| {
        let old = town.public_matter(town.hamlet, "小学门口路灯不亮");
        let ask = || town.statements(|| typing(town, "学校的灯不亮了").says(&old)).1;
        ask();
        let alone = ask();
        town.wait_minutes(60);
        for n in 1..=70 {
            town.public_matter(town.hamlet, &format!("{n}组路灯维修"));
        }
        ask();
        assert_eq!(ask(), alone);
    });
}

#[test]
fn a_rail_photographed_by_three_people_becomes_one_matter_with_three_answers() {
    on_both(|town| {
        let chair = committee(town);
        let report = |what: &str, phone: &str, point: &str| {
            let form = filled(&town.visitor(), what, "").tick("show_media", "1").upload(
                "photo",
                "a.jpg",
                "image/jpeg",
                &photo(10),
            );
            let form = form.set_by_script("map_point", point).set("reply", "sms").set("phone", phone);
            row(town, code_of(&form.send().is(303)))
        };
        let first = report("塘边的护栏断了", "13900000001", "113.9123, 29.97");
        crate::need_work::promise_work(&chair, &first, "塘边护栏断裂", "护栏断了一截。", "周五换新栏杆。").is(303);
        // Everybody finds the matter by its point only after a handler has published that.
        let pointing =
            || town.visitor().call("/needs/alike", &[("at", "429990101201"), ("map_point", "113.9125,29.97")]).ok();
        pointing().hides("塘边护栏断裂");
        // One says it in other words. The other sends only a photo, twenty metres from the first.
        let others = [report("栏杆缺了一块", "13900000002", ""), report("", "13900000003", "113.9125, 29.97")];
        for need in &others {
            let merge = page_of(&chair, need).ok().says("塘边护栏断裂").form_ending("/merge");
            let number = merge.values("into")[0].to_owned();
            merge.set("into", &number).send().is(303);
        }
        chair
            .get(&format!("/needs/{}/publish", first.id))
            .form_ending("/publish")
            .tick("show_point", "1")
            .send()
            .is(303);
        pointing().says("塘边护栏断裂");

        let told: Vec<_> = town.messages().into_iter().filter(|one| one.text.contains("周五换新栏杆")).collect();
        let phones: std::collections::BTreeSet<_> = told.iter().map(|one| one.to.as_str()).collect();
        assert_eq!(phones, ["13900000001", "13900000002", "13900000003"].into());
        for need in others.iter().chain([&first]) {
            town.visitor()
                .get(&format!("/s/{}", need.code.to_digit_string()))
                .ok()
                .says("周五换新栏杆")
                .says("塘边护栏断裂");
        }
        assert_eq!(town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM look_alike WHERE county_id = $1", &[])), 1);
    });
}

#[test]
fn the_search_knows_the_same_words_and_widens_up_to_the_township() {
    on_both(|town| {
        town.public_matter(town.hamlet, "西巷雨天积水");
        town.public_matter(town.hamlet_2, "广场公厕维修");
        town.public_matter(town.village_2, "小桥护栏更换");
        let search = |words: &str| {
            let q: String = words.bytes().map(|byte| format!("%{byte:02X}")).collect();
            town.visitor().get(&format!("/search?at=429990101201-H01&q={q}")).ok()
        };
        search("淹").says("西巷雨天积水").omits("error-missing-title");
        search("厕所").says("广场公厕维修").says("柳塆没有找到，下面是在竹溪村找到的");
        search("栏杆").says("小桥护栏更换").says("下面是在官桥镇找到的");
        search("戏台").says("没有找到“戏台”").omits("search-widened");
    });
}
