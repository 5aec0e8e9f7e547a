//! Every figure of every board opens a list with exactly that count.

use crate::crawl::route_of;
use crate::page::{Page, Visitor};
use crate::town::Town;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use testkit::html::{Tag, Token, tokenize};

/// Boards are many more than the pages of one kind that a crawl samples.
const BOARDS_PER_ROUTE_MAX: usize = 12;

pub fn list_tags(page: &Page) -> Vec<Tag> {
    let opening = |token| if let Token::Open(tag) = token { Some(tag) } else { None };
    tokenize(&page.html()).into_iter().filter_map(opening).collect()
}

/// The address and the number of each figure that opens a list.
pub fn list_figures(page: &Page) -> Vec<(String, i64)> {
    let read = |tag: &Tag| Some((tag.attribute("href")?.to_owned(), tag.attribute("data-n")?.parse().unwrap()));
    list_tags(page).iter().filter_map(read).collect()
}

/// Adds up the rows on all pages of a list.
pub fn add_up_rows(who: &Visitor, href: &str) -> i64 {
    let mut sum = 0;
    let mut next = Some(href.to_owned());

    while let Some(href) = next {
        let page = who.get(&href);
        let page = if page.status.is_redirection() { page.follow() } else { page };
        let tags = list_tags(&page.ok());

        let amounts = tags.iter().filter_map(|tag| tag.attribute("data-row"));
        sum += amounts.map(|amount| if amount.is_empty() { 1 } else { amount.parse::<i64>().unwrap() }).sum::<i64>();
        let link = tags.iter().find(|tag| tag.attribute("rel") == Some("next"));
        next = link.and_then(|tag| tag.attribute("href")).map(str::to_owned);
    }
    sum
}

/// Compares each figure of a page with its list.
pub fn check_figures(who: &Visitor, page: &Page) {
    for (href, count) in list_figures(page) {
        assert_eq!(add_up_rows(who, &href), count, "{} leads to {href}", page.path);
    }
}

/// Crawls the site, and follows every figure of every page that has one. Returns how many figures above zero each route showed.
fn follow_all_figures(who: &Visitor) -> BTreeMap<&'static str, usize> {
    let seeds = ["/".to_owned(), "/p/429921000000".to_owned()];
    let crawled = crate::crawl::everything(who, &seeds, &[]);
    let with_figures = crawled.into_iter().filter(|seen| seen.body.contains(" data-n=\""));
    let mut pending: VecDeque<String> = with_figures.map(|seen| seen.path).collect();
    let routes: BTreeSet<_> = pending.iter().map(|path| route_of("GET", path).unwrap().path).collect();

    let mut known: BTreeSet<String> = pending.iter().cloned().collect();
    let mut sums = BTreeMap::new();
    let mut shown = BTreeMap::new();
    let mut added = BTreeMap::<_, usize>::new();
    while let Some(path) = pending.pop_front() {
        let page = who.get(&path);
        for (href, count) in list_figures(&page) {
            let sum = *sums.entry(href.clone()).or_insert_with(|| add_up_rows(who, &href));
            assert_eq!(sum, count, "{path} leads to {href}");
            *shown.entry(route_of("GET", &path).unwrap().path).or_default() += usize::from(count > 0);
        }

        for link in page.links("").into_iter().filter(|link| link.starts_with('/') && !link.contains("as=")) {
            let Some(route) = route_of("GET", &link).filter(|route| routes.contains(route.path)) else { continue };
            let added = added.entry((route.path, link.matches('=').count())).or_default();
            if *added < BOARDS_PER_ROUTE_MAX && known.insert(link.clone()) {
                *added += 1;
                pending.push_back(link);
            }
        }
    }
    shown
}

/// `prepare` runs once the officer has signed in.
fn check_all_boards(town: &Town, prepare: impl Fn()) {
    let visitor = town.visitor().at_host("demo.test");
    let officer = town.visitor().at_host("demo.test");
    officer.get("/demo").ok().form("/demo").press("role", "demo-county").is(303);
    prepare();

    for who in [visitor, officer] {
        let shown = follow_all_figures(&who);
        println!("{}: {shown:?}", town.engine);
        // The crawl finds boards by itself. This only shows that it did not stop early.
        for route in ["/p/{code}", "/p/{code}/overview", "/programmes/{id}", "/organisations/{id}"] {
            assert!(shown.get(route).is_some_and(|figures| *figures > 3), "{route}: {shown:?}");
        }
    }
}

#[test]
#[ignore = "long: generates the demo"]
fn every_figure_of_every_board_opens_a_list_with_its_count() {
    // No worker has counted here, so the boards count for themselves.
    check_all_boards(crate::demo::shared().0, || {});
}

#[test]
#[ignore = "long: generates the demo"]
fn every_figure_that_the_worker_counted_opens_a_list_with_its_count() {
    let town = crate::demo::serve_own(Town::on_sqlite());
    check_all_boards(&town, || assert!(crate::overview::refresh(&town) > 0));
}
