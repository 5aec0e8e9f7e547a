//! Pages behind a sign-in. No cache holds them, so their baseline is public pages that are not cached either.

use super::child::Server;
use super::curve::{Asked, compare};
use super::load::keep_busy;
use super::pages::Pages;
use super::table::{Table, Turn, middle};
use super::{READERS, Times, demo, need, start};
use crate::installation;
use anyhow::{Context, Result};
use civic::people::sign_in::Lasting;
use std::path::Path;
use store::people::account;
use store::{Db, Options};

/// Name, role of the demo, and path.
pub type Page = (&'static str, &'static str, &'static str);

/// The pages that every part reads.
pub const PAGES: [Page; 5] = [
    ("work list of the county", "demo-county", "/work"),
    ("work list of a township", "demo-township", "/work"),
    ("work list of a village", "demo-committee", "/work"),
    ("home of a resident", "demo-resident", "/"),
    ("my things", "demo-resident", "/mine"),
];
/// The demo generates the first size. Each further matter is a need that nobody has sorted, so it adds a line to the work lists.
const SIZES: [usize; 3] = [1_000, 20_000, 400_000];
/// The least part of the public pages' rate.
const GOAL: f64 = 0.5;

/// Signs in for each of [`PAGES`].
fn pages(database: &str) -> Result<Vec<Asked>> {
    sessions(database, &PAGES)
}

/// Signs in for each of these pages.
pub fn sessions(database: &str, pages: &'static [Page]) -> Result<Vec<Asked>> {
    let db = Db::open(&Options { url: database.to_owned(), threads: 1 })?;
    let signed = installation::deed(&db, &installation::county(&db, None)?, move |deed| {
        let roles = account::demo_roles(deed.tx, deed.today)?;
        let sign_in = |(name, role, path): (_, &str, &str)| {
            let id = roles.iter().find(|one| one.role == role).ok_or(store::Error::Missing)?.account;
            let resident = account::links(deed.tx, id)?.first().map(|link| link.resident);
            let token = site::frame::begin_session(deed.tx, id, resident, Lasting::Long, deed.now, deed.chance)?;
            Ok(Asked { name, paths: vec![path.to_owned()], session: Some(token) })
        };
        pages.iter().copied().map(sign_in).collect()
    });
    signed.context("signing in")
}

/// Compares each page's rate with that of the public pages, asked in turn. It also prints the rate of the county's list of matters.
pub fn against_public(table: &mut Table, server: &Server, database: &str, public: &Pages, times: Times) -> Result<()> {
    table.note("behind a sign-in, against the public pages above, not cached:");
    let (address, mut loads) = (server.address, 0);
    let mut load = |page: Asked| {
        loads += 1;
        let next = move |person, turn| Some(page.uncached(address, loads * READERS + person, turn));
        keep_busy(address, READERS, times.lasts, next, |answer| answer.status == 200)
    };
    let anybody = |paths| Asked { name: "", paths, session: None };
    let (name, list) = public.wide.get(1).context("the matters of the county")?;
    let public = anybody(public.all.iter().map(|(_, path)| path.clone()).collect());
    for page in pages(database)? {
        let mut turns = Vec::new();
        for _ in 0..times.rounds {
            turns.push(Turn { ours: load(page.clone())?, baseline: load(public.clone())? });
        }
        table.ratio(page.name, &middle(turns).context("no turn was measured")?, GOAL);
    }
    table.note(&format!("{name}, not cached: {:.0}/s", load(anybody(vec![list.clone()]))?.per_second()));
    Ok(())
}

/// Measures the cost of each page in counties of [`SIZES`].
pub fn curve(table: &mut Table, folder: &Path) -> Result<()> {
    table.part("CPU milliseconds for 10 kB of pages behind a sign-in, by the matters of the county (SQLite)");
    let (mut counties, [generated, ..]) = (Vec::new(), SIZES);
    for matters in SIZES {
        let place = folder.join(matters.to_string());
        let database = place.join("wugong.db").display().to_string();
        demo(&[], &["--matters", &generated.to_string()], &place, &database)?.stop()?;
        need::pile_up(&database, matters - generated)?;
        let pages = pages(&database)?;
        // A worker would seal the new entries, and its CPU time would count as that of the pages.
        counties.push((start(&[], &["serve", "--listen", "127.0.0.1:0", "--no-worker"], &place, &database)?, pages));
    }
    compare(table, &SIZES, &counties)
}
