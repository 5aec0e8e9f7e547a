//! A form whose time is over says so when it is opened, not after it was filled in.

use crate::page::{Page, Visitor};
use crate::resolution::{committee, post, resolve};
use crate::survey::households;
use crate::town::on_both;
use crate::{conversation, manage, panel, poll, survey};
use civic::rules::DecisionBody;

const DAY_MINUTES: i64 = 24 * 60;

fn opened(who: &Visitor, path: &str) -> Page {
    let page = who.get(path);
    if page.status == 303 { page.follow().ok() } else { page.ok() }
}

fn has_form(page: &Page) -> bool {
    page.html().split_once("<main").unwrap().1.split_once("</main>").unwrap().0.contains("method=\"post\"")
}

#[test]
fn no_form_of_residents_opens_after_its_last_day() {
    on_both(|town| {
        households(town, 12);
        let person = town.villager(town.hamlet, town.household(town.hamlet, "北巷1号"), "葛长山");
        let (keeper, facility) = manage::old(town);
        let number = town.public_matter(town.hamlet, "塆里的水塘");
        let resolution = resolve(&keeper, &town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35));
        let doors = [
            (format!("{}/ballot", poll::made(&keeper, &number)), "等待计票"),
            (format!("{}/answer", conversation::made(&keeper, &number)), "等待计票"),
            (format!("{}/answer", survey::made(town, &keeper, &number)), "等待计票"),
            (panel::made(&keeper, &number), "正等着抽签"),
            (format!("{}/object", post(&keeper, &resolution, "2026-04-12")), "说一件事"),
            (manage::roster(town, &keeper, &facility, "2"), "没有"),
        ];
        let reader = town.resident(person);
        for (path, _) in &doors {
            assert!(has_form(&opened(&reader, path)), "{path}");
        }
        town.wait_minutes(100 * DAY_MINUTES);
        let reader = town.resident(person);
        for (path, words) in &doors {
            assert!(!has_form(&opened(&reader, path).says(words).omits("poll-before")), "{path}");
        }
    });
}

#[test]
fn a_counted_vote_opens_its_result() {
    on_both(|town| {
        let people = households(town, 12);
        let vote = poll::counted(town, &committee(town), &town.public_matter(town.hamlet, "剩的钱"));
        assert_eq!(people[0].get(&format!("{vote}/ballot")).is(303).location(), vote);
        people[0].get(&format!("{vote}?voted=1")).ok().says("路灯").omits("poll-thanks").omits("poll-before");
    });
}

#[test]
fn no_form_of_upkeep_opens_for_something_that_ended() {
    on_both(|town| {
        let (keeper, facility) = manage::old(town);
        let roster = manage::roster(town, &keeper, &facility, "2");
        let doors = [(&roster, "slots"), (&facility, "roster"), (&facility, "convention"), (&facility, "edit")];
        for (page, form) in doors {
            assert!(has_form(&keeper.get(&format!("{page}/{form}")).ok()), "{form}");
        }
        keeper.get(&roster).ok().form_ending("/close").send().is(303);
        keeper.get(&format!("{facility}/edit")).ok().form_ending("/remove").set("reason", "拆了").send().is(303);
        for (page, form) in doors {
            assert_eq!(keeper.get(&format!("{page}/{form}")).is(303).location(), page.as_str());
        }
    });
}
