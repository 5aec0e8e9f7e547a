//! Every page of a place or of a matter that names the matter prints its status and caveat beside it.

use crate::crawl::ROUTES;
use crate::page::Visitor;
use civic::lifecycle::status::MatterStatus;
use civic::programme::measure::Measure;
use civic::token::StrEnum;

/// How many characters may lie between a title and its status.
const REACH: usize = 300;

/// Pages whose rows are other records, which have their own states and name the matter only as what they belong to.
const PAGES_OF_OTHER_RECORDS: &[&str] = &["/m/{number}/levies", "/m/{number}/prepare", "/m/{number}/reach"];

/// The addresses of all routes that need no other record than the village and the matter. A form is no surface.
fn list_addresses(village: &str, number: &str, title: &str) -> Vec<(&'static str, String)> {
    let is_form = |path: &str| ROUTES.iter().any(|route| route.path == path && route.method != "GET");
    let routes = ROUTES.iter().filter(|route| route.method == "GET" && !is_form(route.path)).map(|route| route.path);
    let query =
        form_urlencoded::Serializer::new(String::new()).append_pair("at", village).append_pair("q", title).finish();

    let mut addresses = Vec::new();
    for route in routes.filter(|route| *route != "/set" && !PAGES_OF_OTHER_RECORDS.contains(route)) {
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

/// The text of a page's content without the trail above its heading.
fn read_content(html: &str) -> String {
    let content = html.split_once("<main").map_or(html, |(_, content)| content);
    let content = match content.split_once("<p class=\"crumbs\">") {
        Some((before, trail)) => format!("{before}{}", trail.split_once("</p>").unwrap().1),
        None => content.to_owned(),
    };
    testkit::html::extract_text(&content)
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
    let mut silent = std::collections::BTreeSet::new();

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

#[test]
#[ignore = "ci: generates the demo"]
fn no_stage_holds_half_of_the_demos_matters_in_hand() {
    let (town, county) = crate::demo::shared();
    let sql = "SELECT COUNT(*) FROM matter WHERE county_id = $1 AND open_stage IS NOT NULL GROUP BY open_stage";
    let counts: Vec<(i64,)> = town.db.read_blocking(county, move |tx| tx.fetch_all(sql, &[])).unwrap();

    let all: i64 = counts.iter().map(|(count,)| count).sum();
    assert!(counts.len() == 5 && counts.iter().all(|(count,)| 2 * count < all), "{counts:?}");
}
