//! Read benchmark: anonymous page requests, compared with a bare handler of the same web framework that returns the
//! same bytes.

use super::child::ServerProcess;
use super::http::{Connection, build_compressed_get_request, build_get_request};
use super::load::{LoadStats, block_on_runtime, run_saturating_load};
use super::table::{BaselineComparison, BenchReport, pick_median};
use super::write::build_need_request;
use super::{CONCURRENT_WRITERS, LoadDurationAndRounds, READER_CONNECTIONS};
use anyhow::{Context, Result, bail, ensure};
use std::net::SocketAddr;
use std::path::Path;
use std::sync::mpsc;
use std::time::Duration;

/// Maximum number of matters whose pages are measured together.
const MEASURED_MATTERS_MAX: usize = 12;

const NEEDS_PER_SECOND: u32 = 10;
/// New needs change the counts on a page, and so its length.
const CHANGED_BYTES_MAX: usize = 200;

/// The pages to measure, discovered by following links.
pub struct BenchPages {
    /// Name and path of each measured page: the home page, a list, a matter, a search and a project's list of
    /// contributions.
    pub all: Vec<(&'static str, String)>,
    /// Name and path of each county-wide list page.
    pub wide: Vec<(&'static str, String)>,
    /// Paths of matters in the "share" stage. Their pages differ in size, but as a set they are comparable across
    /// counties.
    pub matters: Vec<String>,
    /// The code of a village where needs can be raised.
    pub village: String,
    pub county: String,
}

/// Fetches a page anonymously, uncompressed.
pub fn fetch_page(address: SocketAddr, path: &str) -> Result<String> {
    fetch_body(address, build_get_request(path, &address.to_string())).with_context(|| format!("reading {path}"))
}

/// Sends one request and returns the body. Fails unless the status is 200.
pub fn fetch_body(address: SocketAddr, request: Vec<u8>) -> Result<String> {
    block_on_runtime(async move {
        let mut connection = Connection::open(address).await?;
        let answer = connection.send(&request).await?;
        ensure!(answer.status == 200, "it answers {}", answer.status);
        Ok(String::from_utf8_lossy(&answer.body()).into_owned())
    })
}

/// For each link on a page that starts with `begins`, the path segment that follows that prefix.
fn extract_link_segments<'h>(html: &'h str, begins: &str) -> Vec<&'h str> {
    let begins = format!("href=\"{begins}");
    html.split(begins.as_str()).skip(1).filter_map(|rest| rest.split(['"', '?', '#', '/']).next()).collect()
}

/// Returns the code of the first village whose matter links a project's book, and the paths of list, matter and book.
fn find_matter_with_book(address: SocketAddr, home: &str) -> Result<[String; 4]> {
    for township in extract_link_segments(home, "/p/") {
        let township = fetch_page(address, &format!("/p/{township}"))?;
        let places = extract_link_segments(&township, "/p/");
        for village in places.into_iter().filter(|code| code.len() == 12 && !code.ends_with("000")) {
            let list = format!("/p/{village}/matters");
            for matter in extract_link_segments(&fetch_page(address, &list)?, "/m/") {
                let path = format!("/m/{matter}");
                let shown = fetch_page(address, &path)?;
                let mut books =
                    extract_link_segments(&shown, "/projects/").into_iter().map(|id| format!("/projects/{id}/book"));
                if let Some(book) = books.find(|book| shown.contains(book.as_str())) {
                    return Ok([village.to_owned(), list, path, book]);
                }
            }
        }
    }
    bail!("no village lists a matter that links a project's book")
}

impl BenchPages {
    /// Crawls from the county to a village with public matters, and to a matter with a project.
    pub fn discover(address: SocketAddr) -> Result<Self> {
        let home = fetch_page(address, "/")?;
        let [village, list, matter, book] = find_matter_with_book(address, &home)?;
        let all = vec![
            ("first page", "/".to_owned()),
            ("list of matters", list),
            ("page of a matter", matter),
            // The query is 路灯 (street lamp), the most common request in villages.
            ("search", "/search?q=%E8%B7%AF%E7%81%AF".to_owned()),
            ("book of a project", book),
        ];
        let county = extract_link_segments(&home, "/p/")
            .into_iter()
            .find(|code| code.ends_with("000000"))
            .context("a link to the county")?;
        let wide = vec![
            ("page of a village", format!("/p/{village}")),
            ("matters of the county", format!("/p/{county}/matters")),
            ("those that are posted", format!("/p/{county}/matters?state=posted")),
            ("those that are shared", format!("/p/{county}/stages/share")),
            ("postings of the county", format!("/postings?at={county}")),
            ("meetings of the county", format!("/meetings?at={county}")),
        ];
        let matters = list_matter_paths(address, county, "matters?state=finished")?;
        Ok(Self { all, wide, matters, village, county: county.to_owned() })
    }
}

/// `list` is the end of the address of one of the county's lists.
pub fn list_matter_paths(address: SocketAddr, county: &str, list: &str) -> Result<Vec<String>> {
    let list = fetch_page(address, &format!("/p/{county}/{list}"))?;
    Ok(extract_link_segments(&list, "/m/")
        .into_iter()
        .take(MEASURED_MATTERS_MAX)
        .map(|number| format!("/m/{number}"))
        .collect())
}

/// Compares every page's throughput with the bare handler's and reports the ratios.
pub fn compare_pages_with_baseline_server(
    table: &mut BenchReport,
    server: &ServerProcess,
    pages: &BenchPages,
    goal: f64,
    times: LoadDurationAndRounds,
    folder: &Path,
) -> Result<Vec<LoadStats>> {
    let mut rates = Vec::new();
    for (name, path) in &pages.all {
        let turn = measure_page(server, path, 0, times, folder).with_context(|| format!("reading {path}"))?;
        table.report_ratio_against_goal(name, &turn, goal);
        rates.push(turn.ours);
    }
    Ok(rates)
}

/// Sends needs at a fixed pace until `stop` closes.
fn send_paced_needs(address: SocketAddr, village: &str, stop: &mpsc::Receiver<()>) -> Result<()> {
    block_on_runtime(async move {
        let (mut connection, mut pace) =
            (Connection::open(address).await?, tokio::time::interval(Duration::from_secs(1) / NEEDS_PER_SECOND));
        for turn in (0..).take_while(|_| stop.try_recv() == Err(mpsc::TryRecvError::Empty)) {
            pace.tick().await;
            // The load of writes uses the persons below this number.
            let need = build_need_request(&address.to_string(), village, CONCURRENT_WRITERS, turn);
            ensure!(connection.send(&need).await?.status == 303, "a need was refused");
        }
        Ok(())
    })
}

/// Measures the pages again while their county takes needs, each of which empties its cache.
pub fn measure_pages_beside_writers(
    table: &mut BenchReport,
    server: &ServerProcess,
    pages: &BenchPages,
    times: LoadDurationAndRounds,
    folder: &Path,
) -> Result<()> {
    table.print_row(
        &format!("beside {NEEDS_PER_SECOND} needs a second"),
        &["pages/s", "bare/s", "ratio", "p99 ms"].map(str::to_owned),
        "",
    );
    let ((running, stop), address, village) = (mpsc::channel(), server.address, pages.village.clone());
    let writer = std::thread::spawn(move || send_paced_needs(address, &village, &stop));
    for (name, path) in &pages.all {
        let turn =
            measure_page(server, path, CHANGED_BYTES_MAX, times, folder).with_context(|| format!("reading {path}"))?;
        let [ours, bare] = [&turn.ours, &turn.baseline].map(|load| format!("{:.0}", load.responses_per_second()));
        table.print_row(
            name,
            &[ours, bare, format!("{:.2}", turn.throughput_ratio()), format!("{:.1}", turn.ours.percentile_ms(99))],
            "",
        );
    }
    drop(running);
    writer.join().ok().context("the writer panicked")?
}

fn measure_page(
    server: &ServerProcess,
    path: &str,
    changed_bytes_max: usize,
    times: LoadDurationAndRounds,
    folder: &Path,
) -> Result<BaselineComparison> {
    let request = build_compressed_get_request(path, &server.address.to_string());
    let (sent, address) = (request.clone(), server.address);
    let answer = block_on_runtime(async move {
        let mut connection = Connection::open(address).await?;
        let answer = connection.send(&sent).await?;
        ensure!(answer.status == 200, "it answers {}", answer.status);
        Ok(answer.body())
    })?;
    let file = folder.join("page");
    std::fs::write(&file, &answer)?;
    let bare = ["bench", "--bare", &file.display().to_string(), "--listen", "127.0.0.1:0"];
    let baseline = ServerProcess::start(&[], &bare, folder)?;
    let length = answer.len();
    let load = |address: SocketAddr, lasts: Duration| {
        let request = request.clone();
        run_saturating_load(
            address,
            READER_CONNECTIONS,
            lasts,
            move |_, _| Some(request.clone()),
            // Also accept chunked responses: shortly after any write, including the background worker's, pages are
            // rendered afresh and compressed on the fly.
            move |answer| {
                answer.status == 200 && (answer.chunked || answer.length().abs_diff(length) <= changed_bytes_max)
            },
        )
    };
    // Warm up both servers.
    load(server.address, times.lasts / 4)?;
    load(baseline.address, times.lasts / 4)?;
    let mut turns = Vec::new();
    for _ in 0..times.rounds {
        turns.push(BaselineComparison {
            ours: load(server.address, times.lasts)?,
            baseline: load(baseline.address, times.lasts)?,
        });
    }
    pick_median(turns).context("no turn was measured")
}
