//! Different pages give the same day, sum and responsible body for the same thing.

use crate::page::Visitor;
use crate::resolution::committee;
use crate::town::on_both;
use app::Lang;
use std::collections::BTreeSet;

const HOME: &str = "/p/429990101201-H01";
const DAY: &str = r"\d+月\d+日";
const BODY: &str = "理事会|村委会|网格员";

/// What matches `pattern` in the page's smallest block that has both `subject` and a match.
fn read_facts(who: &Visitor, path: &str, subject: &str, pattern: &str) -> BTreeSet<String> {
    let (page, pattern) = (who.get(path).ok(), regex::Regex::new(pattern).unwrap());
    let (html, tags) = (page.html(), regex::Regex::new("<[^>]*>").unwrap());
    let elements = ["p", "li", "tr", "section", "main"]
        .map(|tag| regex::Regex::new(&format!(r"(?s)<{tag}[ >].*?</{tag}>")).unwrap());
    let blocks = elements
        .iter()
        .flat_map(|one| one.find_iter(&html))
        .map(|found| tags.replace_all(found.as_str(), " ").into_owned());
    let block = blocks.filter(|text| text.contains(subject) && pattern.is_match(text)).min_by_key(String::len);
    let block = block.unwrap_or_else(|| panic!("{path} gives no {pattern} for {subject}: {}", page.text()));
    pattern.find_iter(&block).map(|found| found.as_str().to_owned()).collect()
}

#[track_caller]
fn assert_same(who: &Visitor, paths: &[&str], subject: &str, pattern: &str, wanted: &[&str]) {
    for path in paths {
        assert_eq!(Vec::from_iter(read_facts(who, path, subject, pattern)), wanted, "{path}");
    }
}

#[test]
fn a_turn_has_the_same_days_at_home_under_mine_and_on_its_roster() {
    on_both(|town| {
        let roster = crate::manage::roster(town, &committee(town), &crate::manage::old(town).1, "2");
        let own = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "南巷9号"), "喻红霞"));
        own.get(&roster).ok().form_ending("/take").send().is(303);
        let days = read_facts(&own, HOME, "轮到您", DAY);
        assert!(days.contains("4月13日"), "{days:?}");
        assert_eq!(read_facts(&own, "/mine", "扫路", DAY), days);
        assert_eq!(read_facts(&own, &roster, "喻红霞", DAY), days);
    });
}

#[test]
fn a_late_promise_has_one_body_and_one_day_on_page_wall_and_loudspeaker() {
    on_both(|town| {
        let clerk = committee(town);
        town.put_organisation(civic::people::organisation::OrganisationKind::VillagersCouncil, "理事会", town.hamlet);
        let (talk, _) = crate::talk::called(town, &clerk);
        let form = clerk.get(&format!("{talk}/note")).ok().form_ending("/point").set("point", "先拉道绳子");
        form.set("kind", "promise").set("taken_by", "理事会").set("due_on", "2026-04-18").send().is(303);
        town.at("2026-04-25 9:00");
        wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
        let paths = ["/promises?at=429990101201-H01", &talk, &format!("{HOME}/week"), &format!("{HOME}/week/loud")];
        assert_same(&town.visitor(), &paths, "先拉道绳子", BODY, &["理事会"]);
        town.visitor().get(&format!("{HOME}/week/loud")).ok().says("承办：理事会。期限：4月18日");
        for path in paths {
            assert!(read_facts(&town.visitor(), path, "先拉道绳子", DAY).contains("4月18日"), "{path}");
        }
    });
}

#[test]
fn works_have_one_cost_and_one_last_day_on_their_page_their_matter_and_its_tab() {
    on_both(|town| {
        let (_, passed, project) = crate::project::building(town);
        let id = crate::cash::project_id(&project);
        let (stored, w) = (town.read(move |tx| tx.get(id)), town.app.locale(Lang::Zh));
        let (until, cost) = (
            w.format_day(&stored.plan.until, &town.today()),
            w.format_money(&stored.budget.funding_status().money_needed),
        );
        let matter = format!("/m/{}", passed.number);
        assert_same(&town.visitor(), &[&matter], "把工程做完", DAY, &[&until]);
        for path in [&project, &matter, &format!("{matter}/stages/build")] {
            town.visitor().get(path).ok().says(&until).says(&cost);
        }
    });
}
