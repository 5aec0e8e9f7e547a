//! How many statements a page may run. The matrix checks every route for every role, and a crawl checks the demo's fuller records.

use crate::page::{Page, Visitor};
use crate::town::Town;
use std::collections::BTreeMap;

/// A guard against growth, for every page without a limit of its own.
const STATEMENTS_MAX: u64 = 20;

/// Home, report, matter, motions and desk, with their counts in the matrix's scene. Only lower these numbers.
/// An open meeting's page of motions runs the checks of a new motion, to say beforehand why none can be put.
const OWN_LIMITS: &[(&str, u64)] = &[
    ("/", 16),
    ("/annual-reports/{id}", 23),
    ("/m/{number}", 12),
    ("/m/{number}/case", 21),
    ("/meetings/{id}/motions", 27),
    ("/p/{code}", 12),
    ("/work", 11),
];

/// The pages that take more in the demo. Only lower these numbers.
/// A record spends one statement on its next step, and one on its history.
const DEMO_LIMITS: &[(&str, u64)] = &[
    ("/", 17),
    ("/annual-reports/{id}", 13),
    ("/api/v1/matters/{number}", 45),
    ("/bills/{id}", 25),
    ("/claims/{id}", 21),
    ("/f/{number}", 22),
    ("/m/{number}", 32),
    ("/m/{number}/case", 15),
    ("/m/{number}/feed.atom", 45),
    ("/m/{number}/stages/{stage}", 34),
    ("/m/{number}?all=1", 49),
    ("/m/{number}?map=1", 34),
    ("/meetings/{id}/motions", 27),
    ("/needs/{id}", 22),
    // One statement for each kind of work that passes to the successor.
    ("/organisations/{id}/hand-over", 27),
    ("/p/{code}", 17),
    // Boards of up to six parts, each of a fixed length.
    ("/p/{code}/overview", 23),
    ("/programmes/{id}", 26),
    ("/projects/{id}", 22),
    ("/projects/{id}/account", 21),
    ("/projects/{id}/award", 21),
    ("/r/{id}", 22),
    ("/s/{code}", 22),
    ("/tasks/{id}", 21),
];

/// The export streams its file. The others check their code in a write, so that parallel guesses cannot outrun the limit.
const READ_TWICE: [&str; 7] = [
    "/doubts/{code}",
    "/reports/{code}",
    "/s/{code}",
    "/s/{code}/slip",
    "/record/export",
    "/removal/{code}",
    "/q/{code}",
];

/// Asks for a page, and says by how much it exceeds its limits.
pub fn measure_page(town: &Town, route: &str, ask: impl Fn() -> Page) -> (Page, Option<String>) {
    let statements_max =
        OWN_LIMITS.iter().find(|(known, _)| *known == route).map_or(STATEMENTS_MAX, |(_, count)| *count);
    // Without fonts a sheet or card searches for them at each request, which ends its transaction.
    let searches_fonts = !crate::town::has_fonts() && ["/sheet", "/card.jpg"].iter().any(|end| route.ends_with(end));
    let measure = || {
        let before = town.db.read_transaction_count();
        let (page, statements) = town.statements(&ask);
        let reads = town.db.read_transaction_count() - before;
        let is_over =
            statements > statements_max || reads > 1 + u64::from(READ_TWICE.contains(&route) || searches_fonts);
        (page, is_over.then(|| format!("{route}: {statements} statements in {reads} transactions")))
    };
    // The first request may also have refilled a cache of the process, or renewed its session.
    let (page, excess) = measure();
    (page, excess.and_then(|_| measure().1))
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn a_need_takes_few_round_trips() {
    let town = Town::on_postgres();
    // Each connection first prepares its statements, so the lowest count is the lasting one.
    let counts = (0..24).map(|n| {
        let form = crate::need::filled(&town.visitor(), &format!("第{n}盏路灯不亮"), "村口");
        let before = town.db.round_trip_count();
        form.send().is(303);
        town.db.round_trip_count() - before
    });
    assert_eq!(counts.min(), Some(12));
}

#[test]
#[ignore = "long: generates the demo"]
fn the_demos_pages_keep_their_statement_counts() {
    let (town, county) = crate::demo::shared();
    // Other tests read this county at the same time, so this one counts on a connection of its own.
    let db = store::Db::open(&store::DbOptions { url: town.url.clone(), threads: 1 }).unwrap();
    let router = site::build_router(town.app_with(|setup| setup.db = db.clone()));
    let sql = "SELECT number FROM matter WHERE county_id = $1 AND plan IN ('posted', 'disclosed') ORDER BY number";
    // The crawl follows only a few links of a kind, so it could miss the fullest records.
    let mut seeds = vec!["/".to_owned(), "/p/429921000000".to_owned()];
    for (number,) in db.read_blocking(county, move |tx| tx.fetch_all::<(String,)>(sql, &[])).unwrap() {
        seeds.extend(
            ["/m/{}", "/m/{}?all=1", "/m/{}/stages/decide", "/m/{}/feed.atom", "/api/v1/matters/{}"]
                .map(|path| path.replace("{}", &number)),
        );
    }
    for (sql, paths) in [
        ("SELECT id FROM project WHERE county_id = $1 ORDER BY id", ["/projects/{}", "/projects/{}/bridge"]),
        (
            "SELECT id FROM bill WHERE county_id = $1 AND approver IS NULL ORDER BY id",
            ["/bills/{}", "/bills/{}/correct"],
        ),
        ("SELECT id FROM month_end WHERE county_id = $1 ORDER BY id", ["/month-ends/{}", "/month-ends/{}/print"]),
        (
            "SELECT id FROM posting WHERE county_id = $1 AND state = 'up' ORDER BY id",
            ["/postings/{}", "/postings/{}/print"],
        ),
    ] {
        for (id,) in db.read_blocking(county, move |tx| tx.fetch_all::<(uuid::Uuid,)>(sql, &[])).unwrap() {
            seeds.extend(paths.map(|path| path.replace("{}", &id.to_string())));
        }
    }
    let mut highest = BTreeMap::<String, u64>::new();
    for role in ["demo-resident", "demo-committee", "demo-county"] {
        let visitor = Visitor::new(router.clone(), town.runtime.clone(), "demo.test");
        visitor.get("/demo").ok().form("/demo").press("role", role).is(303);
        let count = |path: &str| {
            let before = db.statement_count();
            (visitor.get(path), db.statement_count() - before)
        };
        let get = |path: &str| {
            let route = crate::crawl::route_of("GET", path).unwrap().path;
            let goal = if OWN_LIMITS.iter().any(|(known, _)| *known == route) { 12 } else { STATEMENTS_MAX };
            let (page, first) = count(path);
            // A download grows with its rows. The first request may also have filled a cache of the process.
            let is_over = first > goal && page.header("content-disposition").is_none();
            if let Some(second) = is_over.then(|| count(path).1).filter(|second| *second > goal) {
                let known = highest
                    .entry(
                        route.to_owned()
                            + ["?all=1", "?map=1"].into_iter().find(|query| path.ends_with(query)).unwrap_or_default(),
                    )
                    .or_default();
                *known = second.max(*known);
            }
            page
        };
        crate::crawl::follow_links(get, &seeds, &[]);
    }
    assert_eq!(highest.iter().map(|(route, count)| (route.as_str(), *count)).collect::<Vec<_>>(), DEMO_LIMITS);
}

/// PostgreSQL plans the first five runs of a statement. After that it keeps one plan, unless that looks costlier.
#[test]
#[ignore = "ci: generates the demo"]
fn postgresql_keeps_the_plans_for_lists_of_ids() {
    for town in crate::demo::shared_on_every_engine().filter(|town| town.engine == "postgres") {
        let db = store::Db::open(&store::DbOptions { url: town.url.clone(), threads: 1 }).unwrap();
        db.run_on_shared_tables_blocking(false, |tx| tx.execute("SET plan_cache_mode = auto", &[])).unwrap();
        let router = site::build_router(town.app_with(|setup| setup.db = db.clone()));
        let visitor = Visitor::new(router, town.runtime.clone(), "demo.test");
        for path in ["/m/BG-2026-001", "/p/429921101201", "/p/429921000000"] {
            (0..7).for_each(|n| drop(visitor.get(&format!("{path}?n={n}")).ok()));
        }
        let sql = "SELECT statement, custom_plans FROM pg_prepared_statements WHERE statement LIKE '% IN ($2, $3, $4%' AND custom_plans > 0";
        let plans = db.run_on_shared_tables_blocking(false, move |tx| tx.fetch_all::<(String, i64)>(sql, &[])).unwrap();
        assert!(plans.len() > 3 && plans.iter().all(|(_, planned)| *planned <= 5), "{plans:#?}");
    }
}
