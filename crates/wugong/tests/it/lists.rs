//! Every list's total is the number of its rows over all pages, and of the rows in its file.

use crate::crawl;
use crate::overview_figures::{add_up_rows, list_tags};
use crate::page::{Page, Visitor};
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;
use std::collections::BTreeSet;

/// `None` for a page that is no list, and for a total beyond the limit.
fn read_total(page: &Page) -> Option<i64> {
    list_tags(page).iter().find_map(|tag| tag.attribute("data-total"))?.parse().ok()
}

/// The address and the count of each view.
fn list_views(page: &Page) -> Vec<(String, i64)> {
    let html = page.html();
    let Some((_, rest)) = html.split_once("<nav class=\"views\"") else { return Vec::new() };
    let read = |link: &str| {
        let href = testkit::html::find_links(link, "").pop()?;
        Some((href, link.split_once("<b>")?.1.split_once("</b>")?.0.parse().ok()?))
    };
    rest.split_once("</nav>").unwrap().0.split_inclusive("</a>").filter_map(read).collect()
}

fn count_exported_rows(who: &Visitor, href: &str) -> i64 {
    let file = who.get(href).ok().bytes;
    csv::Reader::from_reader(file.as_slice()).records().count().try_into().unwrap()
}

fn check_list(who: &Visitor, href: &str) -> i64 {
    let page = who.get(href).ok();
    let total = read_total(&page).unwrap_or_else(|| panic!("{href} has no total"));
    assert_eq!(add_up_rows(who, href), total, "the rows of {href}");

    // The roll lists households, and its file has a row for each person.
    if let Some(file) = page.links("").iter().find(|link| link.ends_with("as=csv") && !link.starts_with("/roll?")) {
        assert_eq!(count_exported_rows(who, file), total, "{file}");
    }
    total
}

/// Checks each list that the visitor can reach, with all its views. Returns the routes of those that have rows.
fn check_all_lists(who: &Visitor, seeds: &[&str]) -> BTreeSet<&'static str> {
    let seeds: Vec<String> = seeds.iter().map(|seed| (*seed).to_owned()).collect();
    let is_first_page = |path: &str| !["after=", "before=", "page="].iter().any(|field| path.contains(field));
    let mut checked = BTreeSet::new();
    let mut routes = BTreeSet::new();

    for seen in crawl::everything(who, &seeds, &["路"]) {
        let is_list = seen.body.contains(" data-total=\"") && !seen.body.contains(" data-total=\"\"");
        if !is_list || !is_first_page(&seen.path) {
            continue;
        }

        for (href, count) in
            list_views(&who.get(&seen.path)).into_iter().filter(|(href, _)| checked.insert(href.clone()))
        {
            assert_eq!(check_list(who, &href), count, "{} leads to {href}", seen.path);
        }
        if check_list(who, &seen.path) > 0 {
            routes.insert(seen.route);
        }
    }
    routes
}

#[test]
#[ignore = "ci: generates the demo"]
fn every_list_of_the_demo_has_the_rows_and_the_file_of_its_total() {
    // The roles share most lists, and a crawl takes minutes. So each crawls one engine.
    let mut routes = BTreeSet::new();
    for (town, role) in crate::demo::shared_on_every_engine().zip(["demo-county", "demo-committee"]) {
        let who = town.visitor().at_host("demo.test");
        who.get("/demo").ok().form("/demo").press("role", role).is(303);
        routes.extend(check_all_lists(&who, &["/work"]));
    }

    // The crawl finds lists by itself. This only shows that it did not stop early.
    assert!(routes.len() >= 18, "{routes:?}");
}

fn raise_needs(town: &Town, count: usize) {
    let village = town.village;
    town.deed(move |uow| {
        (0..count).try_for_each(|n| bench::need::insert_need(uow, village, &format!("第{n}盏路灯不亮")).map(drop))
    });
}

#[test]
fn pages_searches_and_files_of_a_long_list_agree() {
    on_both(|town| {
        for n in 0..45 {
            town.public_matter(town.village, &format!("{}{n}", if n % 2 == 0 { "修路灯" } else { "清水沟" }));
            town.household(town.hamlet, &format!("北巷{n}号"));
        }
        let clerk = town.staff(StaffRole::Committee, town.village);
        let village = town.village;
        let code = town.read(move |tx| tx.get(village)).code;

        assert_eq!(check_list(&clerk, &format!("/p/{code}/matters")), 45);
        assert_eq!(check_list(&clerk, &format!("/p/{code}/matters?q=%E8%B7%AF%E7%81%AF")), 23);
        assert_eq!(check_list(&clerk, &format!("/roll?village={code}")), 45);
    });
}

#[test]
fn a_search_takes_traditional_characters_and_survives_a_change_of_hamlet() {
    on_both(|town| {
        town.public_matter(town.village, "晒场围墙");
        town.villager(town.hamlet, town.household(town.hamlet, "桥头1号"), "龙云");
        let clerk = town.staff(StaffRole::Committee, town.village);

        clerk.get("/p/429990101201/matters?q=圍牆").ok().says("晒场围墙");
        for words in ["橋頭", "龍雲"] {
            clerk.get(&format!("/roll?village=429990101201&q={words}")).ok().says("桥头1号");
        }

        let hamlets = clerk.get("/needs?q=ditch").ok().links("柳塆");
        assert!(!hamlets.is_empty() && hamlets.iter().all(|href| href.contains("q=ditch")), "{hamlets:?}");
    });
}

#[test]
fn a_search_does_not_read_a_residents_own_words() {
    let town = Town::on_sqlite();
    raise_needs(&town, 3);

    let list = town.staff(StaffRole::Committee, town.village).get("/needs").ok().says("路灯不亮");
    assert_eq!(read_total(&list), Some(3));
    assert_eq!(read_total(&list.form("/needs").set("q", "路灯").send().ok()), Some(0));
}

#[test]
fn a_total_that_is_not_kept_stops_at_its_limit_and_says_so() {
    let town = Town::on_sqlite();
    for n in 0..1001 {
        town.household(town.hamlet, &format!("北巷{n}号"));
    }

    let list = town.staff(StaffRole::Committee, town.village).get("/roll").follow().ok().says("超过1000条");
    assert_eq!(read_total(&list), None);
}
