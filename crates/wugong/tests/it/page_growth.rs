//! Anybody can raise needs, so a page should not cost more because many are open. The cost is SQLite's count of instructions.

use crate::crawl::{follow_links, route_of};
use crate::town::Town;
use civic::people::standing::StaffRole;
use std::collections::BTreeSet;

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
    let count_steps = |visitor: &crate::page::Visitor, path: &str| {
        let before = town.db.sqlite_step_count();
        (visitor.get(path), town.db.sqlite_step_count() - before)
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
