//! How many statements a page may run. The matrix checks every route for every role.

use crate::page::Page;
use crate::town::Town;

/// The goal for every page. Home, matter and desk should take 12.
const STATEMENTS_MAX: u64 = 20;

/// The pages that miss the goal, each with its count in the matrix's scene. Only lower these numbers.
const OVER_THE_GOAL: &[(&str, u64)] = &[
    ("/", 20),
    ("/api/v1/matters/{number}", 29),
    ("/cashbooks/{id}", 23),
    ("/claims/{id}", 27),
    ("/claims/{id}/pay", 26),
    ("/final-accounts/{id}/print", 22),
    ("/m/{number}", 38),
    ("/m/{number}/feed.atom", 28),
    ("/m/{number}/stages/{stage}", 38),
    ("/meetings/new", 22),
    ("/meetings/{id}/minutes", 21),
    ("/mine", 27),
    ("/mine/data", 50),
    ("/mine/export", 50),
    ("/p/{code}", 14),
    ("/projects/{id}", 39),
    ("/projects/{id}/account", 30),
    ("/projects/{id}/account/new", 23),
    ("/projects/{id}/award", 27),
    ("/projects/{id}/bridge", 26),
    ("/projects/{id}/edit", 23),
    ("/projects/{id}/procedure", 21),
    ("/removals/{id}", 90),
    ("/work", 16),
];

/// These pages count a guess of a code, wait for a drawing or stream a file between two reads.
const READ_TWICE: [&str; 8] = [
    "/reports/{code}",
    "/polls/{id}/sheet",
    "/surveys/{id}/sheet",
    "/s/{code}",
    "/s/{code}/slip",
    "/record/export",
    "/removal/{code}",
    "/q/{code}",
];

/// Asks for a page, and says by how much it exceeds its limits.
pub fn measure_page(town: &Town, route: &str, ask: impl Fn() -> Page) -> (Page, Option<String>) {
    let statements_max =
        OVER_THE_GOAL.iter().find(|(known, _)| *known == route).map_or(STATEMENTS_MAX, |(_, count)| *count);
    let measure = || {
        let before = town.db.read_transaction_count();
        let (page, statements) = town.statements(&ask);
        let reads = town.db.read_transaction_count() - before;
        let is_over = statements > statements_max || reads > 1 + u64::from(READ_TWICE.contains(&route));
        (page, is_over.then(|| format!("{route}: {statements} statements in {reads} transactions")))
    };
    // The first request may also have refilled a cache of the process, or renewed its session.
    let (page, excess) = measure();
    (page, excess.and_then(|_| measure().1))
}

#[test]
fn a_need_takes_few_round_trips() {
    let Some(town) = Town::on_postgres() else { return };
    // Each connection first prepares its statements, so the lowest count is the lasting one.
    let counts = (0..24).map(|n| {
        let form = crate::need::filled(&town.visitor(), &format!("第{n}盏路灯不亮"), "村口");
        let before = town.db.round_trip_count();
        form.send().is(303);
        town.db.round_trip_count() - before
    });
    assert_eq!(counts.min(), Some(12));
}
