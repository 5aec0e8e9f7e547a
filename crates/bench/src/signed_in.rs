//! Benchmarks pages behind a sign-in. They are never cached, so their baseline is uncached public pages.

use super::child::ServerProcess;
use super::curve::{BenchmarkPageGroup, compare_county_sizes};
use super::load::run_saturating_load;
use super::pages::BenchPages;
use super::table::{BaselineComparison, BenchReport, pick_median};
use super::{LoadDurationAndRounds, READER_CONNECTIONS, need, start_demo_server, start_server_without_worker};
use anyhow::{Context, Result};
use civic::people::sign_in::SessionLifetime;
use std::path::Path;
use store::people::account;

/// A page to request: its name, the demo login that requests it, and its path.
pub type SignedInPage = (&'static str, &'static str, &'static str);

/// The signed-in pages that every benchmark requests.
pub const STANDARD_SIGNED_IN_PAGES: [SignedInPage; 5] = [
    ("work list of the county", "demo-county", "/work"),
    ("work list of a township", "demo-township", "/work"),
    ("work list of a village", "demo-committee", "/work"),
    ("home of a resident", "demo-resident", "/"),
    ("my things", "demo-resident", "/mine"),
];
/// Matters per test county. The demo generates the first size; each further matter is an untriaged need, which adds a
/// row to the work lists.
const MATTER_COUNTS: [usize; 3] = [1_000, 20_000, 400_000];
/// Minimum throughput relative to the public pages.
const SIGNED_IN_TO_PUBLIC_RATE_RATIO_MIN: f64 = 0.5;

fn create_sessions_for_default_pages(database: &str) -> Result<Vec<BenchmarkPageGroup>> {
    create_sessions_for_pages(database, &STANDARD_SIGNED_IN_PAGES)
}

/// Creates a session for each page's demo role.
pub fn create_sessions_for_pages(database: &str, pages: &'static [SignedInPage]) -> Result<Vec<BenchmarkPageGroup>> {
    let db = crate::open_database(database, 1)?;
    let signed = installation::write_as_operator(&db, &installation::select_county(&db, None)?, move |uow| {
        let roles = account::list_demo_roles(uow.tx, uow.today)?;
        let sign_in = |(name, role, path): (_, &str, &str)| {
            let id = roles.iter().find(|one| one.role == role).ok_or(store::Error::Missing)?.account;
            let resident = account::list_links_by_account(uow.tx, id)?.first().map(|link| link.resident);
            let token = web::begin_session(uow.tx, id, resident, SessionLifetime::Long, uow.now, uow.chance)?;
            Ok(BenchmarkPageGroup { name, paths: vec![path.to_owned()], session: Some(token) })
        };
        pages.iter().copied().map(sign_in).collect()
    });
    signed.context("signing in")
}

/// Compares each page's throughput with that of a mix of public pages. Also prints the throughput of the county's list
/// of matters.
pub fn compare_with_public_pages(
    table: &mut BenchReport,
    server: &ServerProcess,
    database: &str,
    public: &BenchPages,
    times: LoadDurationAndRounds,
) -> Result<()> {
    table.print_note("behind a sign-in, against the public pages above, not cached:");
    let (address, mut loads) = (server.address, 0);
    let mut load = |page: BenchmarkPageGroup| {
        loads += 1;
        let next = move |person, turn| Some(page.uncached_request(address, loads * READER_CONNECTIONS + person, turn));
        run_saturating_load(address, READER_CONNECTIONS, times.lasts, next, |answer| answer.status == 200)
    };
    let anybody = |paths| BenchmarkPageGroup { name: "", paths, session: None };
    let (name, list) = public.wide.get(1).context("the matters of the county")?;
    let public = anybody(public.all.iter().map(|(_, path)| path.clone()).collect());
    for page in create_sessions_for_default_pages(database)? {
        let mut turns = Vec::new();
        for _ in 0..times.rounds {
            turns.push(BaselineComparison { ours: load(page.clone())?, baseline: load(public.clone())? });
        }
        table.report_ratio_against_goal(
            page.name,
            &pick_median(turns).context("no turn was measured")?,
            SIGNED_IN_TO_PUBLIC_RATE_RATIO_MIN,
        );
    }
    table
        .print_note(&format!("{name}, not cached: {:.0}/s", load(anybody(vec![list.clone()]))?.responses_per_second()));
    Ok(())
}

/// Measures each page's cost in a county of each size in `MATTER_COUNTS`.
pub fn measure_cost_by_county_size(table: &mut BenchReport, folder: &Path) -> Result<()> {
    table.begin_section("CPU milliseconds for 10 kB of pages behind a sign-in, by the matters of the county (SQLite)");
    let (mut counties, [generated, ..]) = (Vec::new(), MATTER_COUNTS);
    for matters in MATTER_COUNTS {
        let place = folder.join(matters.to_string());
        let database = place.join("wugong.db").display().to_string();
        start_demo_server(&[], &["--matters", &generated.to_string()], &place, &database)?.stop()?;
        need::insert_many_needs(&database, matters - generated)?;
        let pages = create_sessions_for_default_pages(&database)?;
        counties.push((start_server_without_worker(&place, &database)?, pages));
    }
    compare_county_sizes(table, &MATTER_COUNTS, &counties)
}
