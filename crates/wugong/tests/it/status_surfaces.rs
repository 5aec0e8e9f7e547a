//! Every page of a place or of a matter that names the matter prints its status and caveat beside it.

use crate::crawl::{self, ROUTES};
use crate::page::Visitor;
use civic::lifecycle::status::MatterStatus;
use civic::programme::measure::Measure;
use civic::token::StrEnum;
use std::collections::{BTreeMap, BTreeSet};

/// How many characters may lie between a title and its status.
const REACH: usize = 300;

/// The addresses of all routes that need no other record than the village and the matter. A form is no surface.
fn list_addresses(village: &str, number: &str, title: &str) -> Vec<(&'static str, String)> {
    let is_form = |path: &str| ROUTES.iter().any(|route| route.path == path && route.method != "GET");
    let routes = ROUTES.iter().filter(|route| route.method == "GET" && !is_form(route.path)).map(|route| route.path);
    let query =
        form_urlencoded::Serializer::new(String::new()).append_pair("at", village).append_pair("q", title).finish();

    let mut addresses = Vec::new();
    for route in routes.filter(|route| *route != "/set") {
        let path = route.replace("/p/{code}", &format!("/p/{village}")).replace("/m/{number}", &format!("/m/{number}"));
        let measures = Measure::ALL.iter().filter(|measure| measure.lists_matters());
        let mut paths: Vec<_> = measures.map(|measure| path.replace("{measure}", measure.as_str())).collect();

        paths.dedup();
        addresses.extend(
            paths.into_iter().filter(|path| !path.contains('{')).map(|path| (route, format!("{path}?{query}"))),
        );
    }
    addresses
}

fn read_content(html: &str) -> String {
    testkit::html::extract_text(html.split_once("<main").map_or(html, |(_, content)| content))
}

fn stands_beside(text: &str, title: &str, status: &str) -> bool {
    text.match_indices(title).any(|(at, _)| {
        let (before, after) = text.split_at(at);
        let start = before.char_indices().nth_back(REACH).map_or(0, |(start, _)| start);
        let end = after.char_indices().nth(REACH).map_or(after.len(), |(end, _)| end);
        text[start..at + end].contains(status)
    })
}

#[track_caller]
pub fn check_surfaces(readers: &[Visitor], village: &str, number: &str, title: &str, status: &str) {
    let link = format!("/m/{number}\"");
    let mut printed = 0;
    let mut silent = BTreeSet::new();

    for (route, address) in list_addresses(village, number, title) {
        for reader in readers {
            let page = reader.get(&address);
            let is_html = page.header("content-type").is_some_and(|kind| kind.starts_with("text/html"));
            if !page.status.is_success() || !is_html {
                continue;
            }

            let html = page.html();
            let text = read_content(&html);
            let names_it = text.contains(title) && (route == "/m/{number}" || html.contains(&link));
            if names_it && stands_beside(&text, title, status) {
                printed += 1;
            } else if names_it {
                silent.insert(route);
            }
        }
    }

    assert!(silent.is_empty(), "{number} without {status}: {silent:?}");
    assert!(printed >= 3, "{number} stands on {printed} pages");
}

#[test]
#[ignore = "ci: generates the demo"]
fn in_the_demo_every_surface_prints_the_status() {
    let (town, county) = crate::demo::shared();
    let sql = "SELECT MIN(m.number), m.phase || ',' || COALESCE(m.caveat, '') || ',' || COALESCE(m.open_stage, '') FROM matter m
        WHERE m.county_id = $1 AND m.number IS NOT NULL AND m.merged_into IS NULL GROUP BY 2";
    let samples: Vec<(String, String)> = town.db.read_blocking(county, move |tx| tx.fetch_all(sql, &[])).unwrap();
    assert!(samples.len() > 10);

    for (number, tokens) in samples {
        let sql = "SELECT m.title, v.code FROM matter m JOIN place v ON v.county_id = $1 AND v.id = m.village_id WHERE m.county_id = $1 AND m.number = $2";
        let asked = number.clone();
        let (title, village): (String, String) =
            town.db.read_blocking(county, move |tx| tx.fetch_one(sql, store::args![asked.as_str()])).unwrap();

        let status = app::lifecycle::matter::format_status(
            MatterStatus::parse(&tokens).unwrap(),
            &town.app.locale(app::Lang::Zh),
        );
        check_surfaces(&[town.visitor().at_host("demo.test")], &village, &number, &title, &status);
    }
}

/// The number in the address of each link to a matter, and the link's text.
fn list_matter_links(html: &str) -> Vec<(&str, String)> {
    let read = |link| {
        let (number, rest) = str::split_once(link, '"')?;
        let text = rest.split_once('>')?.1.split_once("</a>")?.0;
        Some((number, testkit::html::extract_text(text)))
    };
    html.split("href=\"/m/").skip(1).filter_map(read).collect()
}

#[test]
#[ignore = "ci: generates the demo"]
fn in_the_demo_no_link_names_a_matter_without_its_status() {
    let (town, county) = crate::demo::shared();
    let sql =
        "SELECT number, title, phase || ',' || COALESCE(caveat, '') || ',' || COALESCE(open_stage, '') FROM matter
        WHERE county_id = $1 AND number IS NOT NULL AND merged_into IS NULL";
    let matters: Vec<(String, String, String)> =
        town.db.read_blocking(county, move |tx| tx.fetch_all(sql, &[])).unwrap();
    let w = town.app.locale(app::Lang::Zh);

    let clerk = town.visitor().at_host("demo.test");
    clerk.get("/demo").ok().form("/demo").press("role", "demo-committee").is(303);
    let pages = crawl::everything(&clerk, &["/work".to_owned()], &["路"]);

    let (mut printed, mut silent) = (BTreeSet::new(), BTreeMap::new());
    for page in &pages {
        let text = read_content(&page.body);
        for (number, label) in list_matter_links(&page.body) {
            let Some((_, title, tokens)) = matters.iter().find(|matter| matter.0 == number) else { continue };
            let Some(name) = [title.as_str(), number].into_iter().find(|name| label.contains(name)) else { continue };

            let status = app::lifecycle::matter::format_status(MatterStatus::parse(tokens).unwrap(), &w);
            if stands_beside(&text, name, &status) {
                printed.insert(page.route);
            } else {
                silent.insert(page.route, label);
            }
        }
    }

    assert!(silent.is_empty(), "{silent:#?}");
    assert!(printed.len() > 30, "{printed:?}");
}

#[test]
#[ignore = "ci: generates the demo"]
fn no_stage_holds_half_of_the_demos_matters_in_hand() {
    let (town, county) = crate::demo::shared();
    let sql = "SELECT COUNT(*) FROM matter WHERE county_id = $1 AND open_stage IS NOT NULL GROUP BY open_stage";
    let counts: Vec<(i64,)> = town.db.read_blocking(county, move |tx| tx.fetch_all(sql, &[])).unwrap();

    let all: i64 = counts.iter().map(|(count,)| count).sum();
    assert!(counts.len() == 5 && counts.iter().all(|(count,)| 2 * count < all), "{counts:?}");
}
