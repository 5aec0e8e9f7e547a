//! The pages that people open every day: home, a matter, "my things", a slip and the sheet for the board. Today is Sunday 12 April 2026.

use crate::page::{Page, Visitor};
use crate::resolution::committee;
use crate::survey::households;
use crate::town::{Town, on_both};
use crate::{announcement, conversation, manage, need, panel, poll, project, survey, works};

const HOME: &str = "/p/429990101201-H01";
const VOTE: &str = "今年6万元，先办哪几件";

/// The HTML of the section with that id; empty if there is none.
fn section(page: &Page, id: &str) -> String {
    let html = page.html();
    html.split_once(&format!(" id=\"{id}\""))
        .and_then(|(_, rest)| rest.split("</section>").next())
        .unwrap_or_default()
        .to_owned()
}

/// Residents, the number of a matter, and the path of a vote on it.
fn voting(town: &Town) -> (Vec<Visitor>, String, String) {
    let people = households(town, 12);
    let number = town.public_matter(town.hamlet, "塆里的钱怎么花");
    let vote = poll::made(&committee(town), &number);
    (people, number, vote)
}

pub fn water_cut(town: &Town, day: &str) -> Page {
    let form = committee(town).get("/announcements/new").ok().form("/announcements/new").set("at", "429990101201");
    form.set("title", "停水一天").set("plain", "请先接好水。").set("until", "2026-04-30").set("happens", day).send()
}

#[test]
fn every_way_to_take_part_reaches_home_the_matter_and_my_things() {
    on_both(|town| {
        let (people, number, vote) = voting(town);
        let keeper = committee(town);
        let all = [
            vote,
            conversation::made(&keeper, &number),
            panel::made(&keeper, &number),
            survey::made(town, &keeper, &number),
        ];
        for manner in ["lang=zh-CN", "look=elder", "lang=en"] {
            people[0].get(&format!("/set?{manner}"));
            for (path, id) in [("/", "asked"), ("/mine", "asked"), (format!("/m/{number}").as_str(), "next")] {
                let shown = section(&people[0].get(path).ok(), id);
                assert!(all.iter().all(|one| shown.contains(one.as_str())), "{path} with {manner}: {shown}");
            }
        }
        town.visitor().get(HOME).ok().says(VOTE).open("/sign-in").ok();
        town.visitor().get("/p/429990101202").ok().hides(VOTE);
    });
}

#[test]
fn a_vote_is_one_tap_away_and_stops_waiting_for_the_household_that_voted() {
    on_both(|town| {
        let (people, number, vote) = voting(town);
        for (path, words) in [("/".to_owned(), VOTE), (format!("/m/{number}"), "去投票")] {
            assert_eq!(people[0].get(&path).ok().links(words), [format!("{vote}/ballot")]);
        }
        poll::vote(&people[0], &vote, &[1]).is(303);
        people[0].get("/").ok().shows("place-act-none");
        people[0].get(&format!("/m/{number}")).ok().shows("duty-took-part");
        assert!(section(&people[0].get("/mine").ok(), "answered").contains(VOTE));
        people[1].get("/").ok().says(VOTE).omits("place-act-none");
        // The sheet for the board tells nothing about the person who prints it.
        people[0].get("/").menu(&["公开", "通知", "打印这一周"]).ok().says(VOTE).omits("duty-took-part").leads(HOME);
    });
}

#[test]
fn a_late_count_is_owed_in_public() {
    on_both(|town| {
        voting(town);
        town.wait_minutes(40 * 24 * 60);
        let home = town.visitor().get(HOME).ok().shows("place-act-none");
        assert!(section(&home, "owed").contains("已超"));
        home.menu(&["公开", "通知", "打印这一周"]).ok().shows("agenda-owed-label").says("计票");
    });
}

#[test]
fn a_free_turn_is_open_to_all_and_a_taken_turn_is_ones_own() {
    on_both(|town| {
        let people = households(town, 2);
        let (keeper, facility) = manage::old(town);
        let roster = manage::roster(town, &keeper, &facility, "2");
        assert_eq!(
            section(&people[0].get("/").ok().shows("place-act-none"), "open").matches(roster.as_str()).count(),
            1
        );
        people[0].get(&roster).ok().form_ending("/take").send().is(303);
        for path in ["/", "/mine"] {
            people[0].get(path).ok().shows("duty-own-turn");
            people[1].get(path).ok().omits("duty-own-turn");
        }
    });
}

#[test]
fn tomorrows_water_cut_stands_before_newer_announcements() {
    on_both(|town| {
        water_cut(town, "2026-05-01").is(422).says("要在4月12日到4月30日之间").says("请先接好水");
        water_cut(town, "2026-04-13").is(303).follow().ok().says("时间：4月13日（周一）");
        for n in 0..3 {
            town.wait_minutes(1);
            announcement::announce(&committee(town), "429990101201", &format!("电工班{n}"));
        }
        let reader = town.visitor();
        for manner in ["lang=zh-CN", "look=elder"] {
            reader.get(&format!("/set?{manner}"));
            let text = reader.get(HOME).ok().text();
            assert!(["明天", "停水一天", "电工班"].map(|word| text.find(word).unwrap()).is_sorted(), "{text}");
        }
        town.wait_minutes(30);
        water_cut(town, "2026-04-13").is(303);
        let sheet = reader.get(&format!("{HOME}/week")).ok().hides("电工班").text();
        assert_eq!(["4月13日", "停水一天"].map(|words| sheet.matches(words).count()), [1, 2], "{sheet}");
    });
}

#[test]
fn a_question_is_due_before_the_announced_day_also_after_a_correction() {
    on_both(|town| {
        for (happens, due) in [("2026-04-12", "4月12日前"), ("2026-04-15", "4月14日前"), ("2026-04-29", "4月17日前")]
        {
            let page = water_cut(town, happens).is(303).location().to_owned();
            announcement::ask(&town.visitor(), &page, "猪喝什么");
            town.visitor().get(&page).ok().says(due);
        }
        let page = water_cut(town, "2026-04-28").is(303).location().to_owned();
        announcement::ask(&town.visitor(), &page, "几点来水");
        for day in ["2026-04-14", "2026-04-27"] {
            let form = committee(town).get(&format!("{page}/correct")).ok().form_ending("/correct");
            let corrected = form.set("happens", day).set("reason", "水泵到货的日子变了").send().is(303);
            corrected.follow().ok().says("日期原来是4月28日，改成4月14日").says("4月13日前");
        }
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn a_road_under_construction_says_so_everywhere() {
    on_both(|town| {
        let (_, passed, _) = project::building(town);
        let (anybody, matter) = (town.visitor(), format!("/m/{}", passed.number));
        let page = anybody.get(&matter).ok().shows("matter-works-building").says("资金：已落实").omits("postings-over");
        assert!(page.html().contains("<details class=\"fold\">"));
        for end in ["", "/stages/build", "/matters?as=csv"] {
            anybody.get(&format!("{HOME}{end}")).ok().says("办理中（共建）").omits("postings-over");
        }
        town.wait_minutes(300 * 24 * 60);
        anybody.get(&matter).ok().shows("matter-works-late");
    });
}

#[test]
fn home_and_matter_show_a_small_copy_of_the_diarys_photo() {
    on_both(|town| {
        let (_, passed, project) = project::building(town);
        let src = format!("{}/photo/1?size=small", works::laid(town, &project));
        for path in [HOME.to_owned(), format!("/m/{}", passed.number)] {
            assert!(town.visitor().get(&path).ok().says("挖槽").html().contains(&src));
        }
        let photo = town.visitor().get(&src).ok();
        assert_eq!(
            (photo.header("content-type"), photo.header("cache-control")),
            (Some("image/jpeg"), Some("private, no-cache"))
        );
    });
}

#[test]
fn a_slip_repeats_the_first_words_but_none_of_a_complaint() {
    on_both(|town| {
        let form = || need::filled(&town.visitor(), "西巷一下雨就淹，老人小孩都过不去，我家在第三户", "巷口");
        let slip = form().send().is(303).follow().ok().says("“西巷一下雨就淹").hides("第三户");
        slip.open("/s/{code}/slip").ok().says("西巷一下雨就淹").hides("第三户");
        let slip = form().about_staff(town).send().is(303).follow().ok().hides("西巷");
        slip.open("/s/{code}/slip").ok().hides("西巷");
    });
}
