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
/// A board counts them only until the worker has caught up, and no worker runs here. The list behind its figure counts them too.
const GROWING_ROUTES: [&str; 5] =
    ["/needs", "/needs/sort", "/p/{code}/figures/{measure}", "/p/{code}/overview", "/places/{place}/end"];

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
/// The same, for a query that searches once for each of its rows.
const STEPS_NOISE_SHARE: u64 = 25;

/// The pages that show the county or a township, whoever opens them.
const COUNTY_PAGES: &[(&str, &str)] = &[
    ("/annual-reports/{id}/{figure}", "the records behind a figure of the county's report"),
    ("/api/v1/cases", "the county's library of cases, which a place only filters"),
    ("/api/v1/record", "the head of the county's record"),
    ("/bases/new", "any organisation of the county can host a base"),
    ("/bases/{id}/keep", "any organisation of the county can host a base"),
    ("/cases", "the county's library of cases, which a place only filters"),
    ("/complaints", "the desk of a township or the county"),
    ("/coverage", "the coverage of the county by its associations"),
    ("/open311/v2/{file}", "the county's public requests"),
    ("/operator", "the last use of each function in the county"),
    ("/operator/retirements", "the last use of each function in the county"),
    ("/organisations/new", "it offers the county's associations as parents"),
    ("/partners", "any office of the county can be connected"),
    ("/programmes/{id}", "a programme's board"),
    ("/programmes/{id}/task", "any organisation of the programme's place can own a task"),
    ("/record", "the head of the county's record"),
    ("/record/export", "a file of the whole record"),
    ("/standings/links", "the staff of a whole township"),
    ("/tasks/{id}", "it offers what the task's organisations did anywhere"),
];

/// The queries of a village's page that may read rows of other villages: a part of the text, and the reason.
const WIDE_QUERIES: &[(&str, &str)] = &[
    ("FROM claim WHERE county_id = $1 AND scheme_pack", "a scheme's yearly budget is the county's"),
    ("FROM upkeep_award WHERE county_id = $1 AND year", "the yearly budget for upkeep is the county's"),
    ("FROM resource r JOIN place p", "offers and wants are shown to the whole township"),
    ("FROM resource WHERE county_id = $1 AND until_on", "a panel bars every organisation with a running offer"),
    ("FROM place p CROSS JOIN project j", "a township's projects, to which an offer can go"),
    ("SELECT DISTINCT x.area, ", "the areas of a survey that asks the whole county"),
    ("FROM tick_sheet WHERE", "the first request prints the sheets that the second one finds"),
    ("a.channel = n.reply_channel", "undelivered answers are fewer in a county than needs in a village"),
    ("d.state = 'open' AND (d.due_at", "an index holds the few open dangers alone"),
    ("m.outcome = 'failed' AND p.county_id", "an index holds the few failed matters alone"),
    (
        "FROM poll p WHERE p.county_id = $1 AND p.state = 'open'",
        "her own data asks each open poll and conversation for her ballot",
    ),
    ("($9 OR n.id = $7)", "a complaint is found among the county's complaints of its day"),
    ("WITH doer AS (SELECT o.id, ", "an association works in any village, so its deeds start from the register"),
    ("$2 IN (w.place_id, w.village_id, w.whom_id)", "a hand-over or merger reads the open duties once"),
    ("SELECT DISTINCT t.id, ''", "a removal is rare, and most tables of text have no index of places"),
    ("n.door = 'idea' AND n.matter_id < $3", "from the places, the county's list of ideas would read every matter"),
    ("FROM waiver w JOIN matter m", "from the places, the county's list of the few waivers would read every matter"),
    ("(NOT $10 OR m.id IN (SELECT c.matter_id", "the filter for results with a case lists the county's few cases once"),
    (
        "shelf IN ('open', 'private') AND shelf_on <= $4",
        "from the places, the county's board would read every old promise",
    ),
];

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

fn assert_no_growth(before: &[Cost], after: &[Cost]) {
    let mut faults = BTreeMap::new();
    for (before, after) in before.iter().zip(after) {
        let Cost { route, path, status, .. } = before;
        let [few, many] = [before, after].map(|cost| cost.steps_by_query.values().sum::<u64>());
        println!("{route} {status} {few} {many} {path}");
        if COUNTY_PAGES.iter().any(|(known, _)| known == route) {
            continue;
        }

        if *status != after.status {
            faults.insert((*route, String::new()), format!("{path}: status {status} -> {}", after.status));
        }
        for (&sql, few) in &before.steps_by_query {
            let many = after.steps_by_query.get(sql).unwrap_or(few);
            let sql = sql.split_whitespace().collect::<Vec<_>>().join(" ");
            let has_grown = *many > few + STEPS_NOISE_MAX + few / STEPS_NOISE_SHARE;
            if has_grown && !WIDE_QUERIES.iter().any(|(part, _)| sql.contains(part)) {
                faults.insert((*route, sql), format!("{path}: {few} -> {many} instructions"));
            }
        }
    }

    let lines: Vec<_> =
        faults.iter().map(|((route, sql), change)| format!("{route} grows at {change}\n    {sql}")).collect();
    assert!(lines.is_empty(), "{}", lines.join("\n"));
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
        .map(|way| {
            way.who.set_cookie("place", &code);
            (way.who, with_parameter(&way.path, "at", &code))
        })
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
    assert_no_growth(&before, &after);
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
    assert_no_growth(&before, &after);
    assert_eq!(before.map(|cost| cost.status), [303, 303]);
}

#[test]
#[ignore = "long: generates the demo"]
fn no_page_of_the_demos_village_grows_with_the_other_villages() {
    let town = crate::demo::serve_own(Town::on_sqlite());

    let visitor = town.visitor().at_host("demo.test");
    visitor.get("/demo").ok().form("/demo").press("role", "demo-committee").is(303);
    let mut seen = follow_links(|path| visitor.get(path), &["/", "/work"].map(str::to_owned), &[]);

    let others = OtherVillages::found(&town, 2);
    let above = others.list_names_above_villages();
    seen.retain(|page| !above.iter().any(|name| page.path.contains(name.as_str())));
    seen.retain(|page| COUNTY_PAGES.iter().all(|(route, _)| *route != page.route));
    let pages: Vec<_> = seen.into_iter().map(|page| (visitor.clone(), page.path)).collect();

    let before = measure_pages(&town, &pages, "1");
    others.fill();
    let after = measure_pages(&town, &pages, "2");

    assert!(before.iter().any(|cost| cost.route == "/ideas/{id}"));
    assert_no_growth(&before, &after);
}
