//! A page must not cost more because many needs are open, or because the other villages have more. The cost is SQLite's count of instructions.

use crate::crawl::{ROUTES, follow_links, route_of};
use crate::matrix::{Scene, ways};
use crate::other_villages::OtherVillages;
use crate::page::{Page, Visitor};
use crate::town::Town;
use civic::people::standing::StaffRole;
use std::collections::{BTreeMap, BTreeSet};

/// More than any page reads.
const NEEDS_PER_STEP: usize = 300;

/// These sort or count a place's open needs. An index in their order would slow down the writing of every need.
/// A board counts them only until the worker has caught up, and no worker runs here.
const GROWING_ROUTES: [&str; 4] = ["/needs", "/needs/sort", "/p/{code}/overview", "/places/{place}/end"];

#[test]
fn pages_cost_the_same_with_twice_the_open_needs_on_sqlite() {
    let town = Town::on_sqlite();
    let village = town.village;
    let raise_needs = || {
        town.deed(move |uow| {
            (0..NEEDS_PER_STEP)
                .try_for_each(|n| bench::need::insert_need(uow, village, &format!("第{n}盏路灯不亮")).map(drop))
        })
    };
    let count_steps = |visitor: &Visitor, path: &str| {
        let (page, steps) = town.db.count_sqlite_steps(|| visitor.get(path));
        (page, steps.values().sum::<u64>())
    };
    raise_needs();
    let mut pages = Vec::new();
    let staff = [
        (StaffRole::Committee, village),
        (StaffRole::Supervision, village),
        (StaffRole::Township, town.township),
        (StaffRole::County, town.root),
    ]
    .map(|(post, place)| town.staff(post, place));
    for visitor in &staff {
        let get = |path: &str| {
            let (page, steps) = count_steps(visitor, path);
            // A download grows with its rows.
            if page.header("content-disposition").is_none() {
                pages.push((visitor, path.to_owned(), steps));
            }
            page
        };
        follow_links(get, &["/", "/work", "/work?section=money"].map(str::to_owned), &[]);
    }

    raise_needs();
    pages.retain(|(visitor, path, before)| count_steps(visitor, path).1 >= before + NEEDS_PER_STEP as u64);
    let growing: BTreeSet<_> = pages.iter().map(|(_, path, _)| route_of("GET", path).unwrap().path).collect();
    assert_eq!(growing, GROWING_ROUTES.into());
}

/// A search through an index ends a few instructions later when other rows follow. Reading the copies of one row costs more.
const STEPS_NOISE_MAX: u64 = 30;

/// The routes that may grow with the other villages, each with its reason.
const COUNTY_PAGES: &[(&str, &str)] = &[];

/// The routes that grow only among the demo's fuller records.
const COUNTY_PAGES_OF_THE_DEMO: &[(&str, &str)] = &[];

struct Cost {
    route: &'static str,
    path: String,
    status: u16,
    steps_by_query: BTreeMap<&'static str, u64>,
}

fn measure(town: &Town, method: &str, path: &str, ask: impl FnOnce() -> Page) -> Cost {
    let (page, steps_by_query) = town.db.count_sqlite_steps(ask);
    let route = route_of(method, path).unwrap().path;
    Cost { route, path: path.to_owned(), status: page.status.as_u16(), steps_by_query }
}

fn with_parameter(path: &str, name: &str, value: &str) -> String {
    let is_set = path.split(['?', '&']).skip(1).any(|pair| pair.split('=').next() == Some(name));
    if is_set { path.to_owned() } else { format!("{path}{}{name}={value}", if path.contains('?') { '&' } else { '?' }) }
}

/// The round in the address keeps the page cache from answering.
fn measure_pages(town: &Town, pages: &[(Visitor, String)], round: &str) -> Vec<Cost> {
    town.wait_minutes(2);
    let measure_page = |(visitor, path): &(Visitor, String)| {
        measure(town, "GET", path, || visitor.get(&with_parameter(path, "round", round)))
    };
    pages.iter().map(measure_page).collect()
}

/// Describes each query that grew, by route.
fn find_growth(before: &[Cost], after: &[Cost]) -> BTreeMap<&'static str, BTreeMap<&'static str, String>> {
    let mut growth = BTreeMap::<_, BTreeMap<_, _>>::new();
    for (before, after) in before.iter().zip(after) {
        let path = &before.path;
        if before.status != after.status {
            growth
                .entry(before.route)
                .or_default()
                .insert("", format!("{path}: status {} -> {}", before.status, after.status));
        }
        for (&sql, few) in &before.steps_by_query {
            if let Some(many) = after.steps_by_query.get(sql).filter(|many| **many > few + STEPS_NOISE_MAX) {
                growth.entry(before.route).or_default().insert(sql, format!("{path}: {few} -> {many} instructions"));
            }
        }
    }
    growth
}

fn assert_only_excused_growth(
    before: &[Cost],
    after: &[Cost],
    excused: &[(&str, &str)],
    also_excused: &[(&str, &str)],
) {
    for (before, after) in before.iter().zip(after) {
        let [few, many] = [before, after].map(|cost| cost.steps_by_query.values().sum::<u64>());
        println!("{} {} {few} {many} {}", before.route, before.status, before.path);
    }

    let mut growth = find_growth(before, after);
    let mut faults = Vec::new();
    for (route, _) in excused {
        if growth.remove(*route).is_none() {
            faults.push(format!("{route} needs no excuse"));
        }
    }
    growth.retain(|route, _| also_excused.iter().all(|(known, _)| known != route));

    for (route, queries) in growth {
        for (sql, change) in queries {
            faults.push(format!(
                "{route} grows at {change}\n    {}",
                sql.split_whitespace().collect::<Vec<_>>().join(" ")
            ));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// Saving a poll and sending a proposal count the village's roll while all other writes wait.
fn measure_counting_writes(town: &Town, title: &str) -> [Cost; 2] {
    let committee = town.staff(StaffRole::Committee, town.village);
    let number = town.public_matter(town.village, title);
    let poll_path = format!("/m/{number}/poll");
    let poll = committee.get(&poll_path).ok().form_ending("/poll").set("title", title).set("budget", "60000");
    let poll = poll
        .set("options", "路灯，12000\n护栏，15000\n公厕，54000")
        .set("decided_by", "塆会")
        .set("frame", "household");

    let author = town.resident(town.villager(town.hamlet, town.household(town.hamlet, title), "闵冬生"));
    let proposal = crate::proposal::proposal_form(&author, "", title);

    [measure(town, "POST", &poll_path, || poll.send()), measure(town, "POST", "/ideas/new", || proposal.send())]
}

#[test]
fn no_page_of_a_village_grows_with_the_other_villages_on_sqlite() {
    let town = Town::on_sqlite();
    let scene = Scene::make(&town);
    let village = town.village;
    let code = town.read(move |tx| tx.get(village)).code.to_string();
    let pages: Vec<_> = ways(&town, &scene)
        .into_iter()
        .filter(|way| way.get)
        .map(|way| (way.who, with_parameter(&way.path, "at", &code)))
        .collect();

    let others = OtherVillages::found(&town, 12);
    let before = measure_pages(&town, &pages, "1");
    others.fill();
    let after = measure_pages(&town, &pages, "2");

    let measured: BTreeSet<_> = before.iter().map(|cost| cost.route).collect();
    let missed: Vec<_> = ROUTES
        .iter()
        .filter(|route| route.method == "GET" && !measured.contains(route.path))
        .map(|route| route.path)
        .collect();
    assert_only_excused_growth(&before, &after, COUNTY_PAGES, &[]);
    assert_eq!(missed, [""; 0]);
}

#[test]
fn writes_that_count_the_roll_do_not_grow_with_the_other_villages_on_sqlite() {
    let town = Town::on_sqlite();
    for n in 0..50 {
        town.villager(town.hamlet, town.household(town.hamlet, &format!("北巷{n}号")), "柳北一");
    }

    let others = OtherVillages::found(&town, 12);
    let before = measure_counting_writes(&town, "修路灯");
    others.fill();
    let mut after = measure_counting_writes(&town, "清水塘");

    // The village itself has gained a household, a matter and a proposal.
    for steps in after.iter_mut().flat_map(|cost| cost.steps_by_query.values_mut()) {
        *steps = steps.saturating_sub(200);
    }
    assert_only_excused_growth(&before, &after, &[], &[]);
    assert_eq!(before.map(|cost| cost.status), [303, 303]);
}

#[test]
#[ignore = "ci: generates the demo"]
fn no_page_of_the_demos_village_grows_with_the_other_villages() {
    let town = crate::demo::serve_own(Town::on_sqlite());
    let others = OtherVillages::found(&town, 2);
    let above = others.list_names_above_villages();

    let mut pages = Vec::new();
    for role in ["demo-resident", "demo-committee"] {
        let visitor = town.visitor().at_host("demo.test");
        visitor.get("/demo").ok().form("/demo").press("role", role).is(303);
        let seen = follow_links(|path| visitor.get(path), &["/", "/work", "/mine"].map(str::to_owned), &[]);
        let is_of_village = |path: &String| !above.iter().any(|name| path.contains(name.as_str()));
        pages.extend(seen.into_iter().map(|page| page.path).filter(is_of_village).map(|path| (visitor.clone(), path)));
    }

    let before = measure_pages(&town, &pages, "1");
    others.fill();
    let after = measure_pages(&town, &pages, "2");

    assert!(before.iter().any(|cost| cost.route == "/ideas/{id}"));
    assert_only_excused_growth(&before, &after, COUNTY_PAGES_OF_THE_DEMO, COUNTY_PAGES);
}
