//! How many statements a page may run. The matrix checks every route for every role.

use crate::page::Page;
use crate::town::Town;

/// The goal for every page. Home, matter and desk should take 12.
const STATEMENTS_MAX: u64 = 20;

/// Those three, with their counts in the matrix's scene. The county's home misses the goal. Only lower these numbers.
const OWN_LIMITS: &[(&str, u64)] = &[("/", 16), ("/m/{number}", 12), ("/p/{code}", 12), ("/work", 11)];

/// These pages count a guess of a code or stream a file between two reads.
const READ_TWICE: [&str; 6] =
    ["/reports/{code}", "/s/{code}", "/s/{code}/slip", "/record/export", "/removal/{code}", "/q/{code}"];

/// Asks for a page, and says by how much it exceeds its limits.
pub fn measure_page(town: &Town, route: &str, ask: impl Fn() -> Page) -> (Page, Option<String>) {
    let statements_max =
        OWN_LIMITS.iter().find(|(known, _)| *known == route).map_or(STATEMENTS_MAX, |(_, count)| *count);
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
