//! Reading: pages as a browser of somebody without a session asks for them, against a bare handler of the same web framework that
//! answers the same bytes.

use super::child::Server;
use super::http::{Connection, browse, get};
use super::load::{Rate, keep_busy, on_runtime};
use super::table::{Table, Turn, middle};
use super::{READERS, Times};
use anyhow::{Context, Result, bail, ensure};
use std::net::SocketAddr;
use std::path::Path;
use std::time::Duration;

/// Villages and matters that are looked at to find one that has everything.
const LOOKS_MAX: usize = 60;
/// Matters whose pages are measured together.
const MATTERS_MAX: usize = 12;

/// The pages that are read, found as a reader finds them.
pub struct Pages {
    /// Each with its name: the first page, a list, a matter, a search, the book of a project.
    pub all: Vec<(&'static str, String)>,
    /// Lists over the whole county.
    pub wide: Vec<(&'static str, String)>,
    /// Matters that are shared: one has more to tell than another, and together they are alike in every county.
    pub matters: Vec<String>,
    /// The code of a village where needs can be raised.
    pub village: String,
}

/// One page as a visitor without a session gets it, unpacked.
pub fn page(address: SocketAddr, path: &str) -> Result<String> {
    answer(address, get(path, &address.to_string())).with_context(|| format!("reading {path}"))
}

/// The body of the answer to one request. An error unless its status is 200.
pub fn answer(address: SocketAddr, request: Vec<u8>) -> Result<String> {
    on_runtime(async move {
        let mut connection = Connection::open(address).await?;
        let answer = connection.send(&request).await?;
        ensure!(answer.status == 200, "it answers {}", answer.status);
        Ok(String::from_utf8_lossy(&answer.body()).into_owned())
    })
}

/// What follows `begins` in the links of a page.
fn links<'h>(html: &'h str, begins: &str) -> Vec<&'h str> {
    let begins = format!("href=\"{begins}");
    html.split(begins.as_str()).skip(1).filter_map(|rest| rest.split(['"', '?', '#', '/']).next()).collect()
}

impl Pages {
    /// Walks from the county to a village with public matters, and to a matter for which something is built.
    pub fn find(address: SocketAddr) -> Result<Self> {
        let home = page(address, "/")?;
        let mut found = None;
        let mut looks = 0;
        for township in links(&home, "/p/") {
            let township = page(address, &format!("/p/{township}"))?;
            for village in links(&township, "/p/").into_iter().filter(|code| code.len() == 12 && !code.ends_with("000"))
            {
                let list = format!("/p/{village}/matters");
                for matter in links(&page(address, &list)?, "/m/") {
                    looks += 1;
                    if looks > LOOKS_MAX {
                        bail!("of {LOOKS_MAX} matters none has a project with a book");
                    }
                    let path = format!("/m/{matter}");
                    let shown = page(address, &path)?;
                    let books = links(&shown, "/projects/").into_iter().map(|id| format!("/projects/{id}/book"));
                    if let Some(book) = books.into_iter().find(|book| shown.contains(book.as_str())) {
                        found = Some((village.to_owned(), list, path, book));
                        break;
                    }
                }
                if found.is_some() {
                    break;
                }
            }
            if found.is_some() {
                break;
            }
        }
        let (village, list, matter, book) = found.context("no village has a public matter with a project")?;
        let all = vec![
            ("first page", "/".to_owned()),
            ("list of matters", list),
            ("page of a matter", matter),
            // 路灯, what a village asks for most.
            ("search", "/search?q=%E8%B7%AF%E7%81%AF".to_owned()),
            ("book of a project", book),
        ];
        let county =
            links(&home, "/p/").into_iter().find(|code| code.ends_with("000000")).context("a link to the county")?;
        let wide = vec![
            ("page of a village", format!("/p/{village}")),
            ("matters of the county", format!("/p/{county}/matters")),
            ("those that are posted", format!("/p/{county}/matters?state=posted")),
            ("those that are shared", format!("/p/{county}/stages/share")),
            ("postings of the county", format!("/postings?at={county}")),
            ("meetings of the county", format!("/meetings?at={county}")),
        ];
        let shared = page(address, &format!("/p/{county}/stages/share"))?;
        let matters =
            links(&shared, "/m/").into_iter().take(MATTERS_MAX).map(|number| format!("/m/{number}")).collect();
        Ok(Self { all, wide, matters, village })
    }
}

/// Reads every page against the bare handler and puts the ratios into the table.
pub fn against_bare(
    table: &mut Table,
    server: &Server,
    pages: &Pages,
    goal: f64,
    times: Times,
    folder: &Path,
) -> Result<Vec<Rate>> {
    let mut rates = Vec::new();
    for (name, path) in &pages.all {
        let turn = read(server, path, times, folder).with_context(|| format!("reading {path}"))?;
        table.ratio(name, &turn, goal);
        rates.push(turn.ours);
    }
    Ok(rates)
}

fn read(server: &Server, path: &str, times: Times, folder: &Path) -> Result<Turn> {
    let request = browse(path, &server.address.to_string());
    let (sent, address) = (request.clone(), server.address);
    let answer = on_runtime(async move {
        let mut connection = Connection::open(address).await?;
        let answer = connection.send(&sent).await?;
        ensure!(answer.status == 200, "it answers {}", answer.status);
        Ok(answer.body())
    })?;
    let file = folder.join("page");
    std::fs::write(&file, &answer)?;
    let bare = ["bench", "--bare", &file.display().to_string(), "--listen", "127.0.0.1:0"];
    let baseline = Server::start(&[], &bare, folder)?;
    let length = answer.len();
    let load = |address: SocketAddr, lasts: Duration| {
        let request = request.clone();
        keep_busy(
            address,
            READERS,
            lasts,
            move |_, _| Some(request.clone()),
            // For a moment after a write, and the program writes by itself too, pages are made anew and packed on their way.
            move |answer| answer.status == 200 && (answer.chunked || answer.length() == length),
        )
    };
    // Both are warm before it counts.
    load(server.address, times.lasts / 4)?;
    load(baseline.address, times.lasts / 4)?;
    let mut turns = Vec::new();
    for _ in 0..times.rounds {
        turns.push(Turn { ours: load(server.address, times.lasts)?, baseline: load(baseline.address, times.lasts)? });
    }
    middle(turns).context("no turn was measured")
}
