//! Measures the year's report of a county with history against the small county's.

use super::child::ServerProcess;
use super::county::to_mebibytes;
use super::http::{Connection, add_session_cookie, build_form_post_request, build_get_request};
use super::load::{block_on_runtime, instant_now};
use super::pages::fetch_body;
use super::signed_in::create_sessions_for_pages;
use super::table::BenchReport;
use anyhow::{Context, Result};
use installation::machine::read_resident_memory;
use std::net::SocketAddr;
use std::time::Duration;

const SECONDS_MAX: f64 = 5.0;
const FORM_PATH: &str = "/annual-reports/new";

/// The values that follow the field `name` in a page, beginning with its own.
pub fn list_values_after<'h>(html: &'h str, name: &str) -> impl Iterator<Item = &'h str> + use<'h> {
    let rest = html.split_once(&format!("name=\"{name}\"")).map_or("", |(_, rest)| rest);
    rest.split("value=\"").skip(1).filter_map(|rest| rest.split('"').next()).filter(|value| !value.is_empty())
}

/// Counts and downloads the report on the last whole year. It stays a draft, so a kept county can be measured again.
fn write_report(address: SocketAddr, session: Option<&str>) -> Result<()> {
    let host = address.to_string();
    let get = |path: &str| fetch_body(address, add_session_cookie(build_get_request(path, &host), session));
    let send_form = |path: &str| {
        let html = get(path)?;
        let mut fields = ["csrf", "form", "subject"]
            .map(|name| (name, list_values_after(&html, name).next().unwrap_or_default()))
            .to_vec();
        let december = list_values_after(&html, "month").skip(1).find(|month| month.ends_with("-12"));
        fields.push(("month", december.unwrap_or_default()));
        let request = add_session_cookie(build_form_post_request(path, &host, "192.0.2.1", &fields), session);
        block_on_runtime(async move {
            let mut connection = Connection::open(address).await?;
            let answer = connection.send(&request).await?;
            answer.header("location").map(str::to_owned).with_context(|| format!("the form answers {}", answer.status))
        })
    };
    let report = send_form(FORM_PATH)?;
    ["", "?as=docx", "?as=pdf"].iter().try_for_each(|format| get(&format!("{report}{format}")).map(drop))
}

/// Returns the seconds of one report, and by how many mebibytes the server grew at most.
fn measure_report(server: &ServerProcess, database: &str) -> Result<(f64, f64)> {
    let session = create_sessions_for_pages(database, &[("report", "demo-county", FORM_PATH)])?
        .pop()
        .and_then(|page| page.session);
    let read_memory = || read_resident_memory(server.pid()).context("the memory of the server");
    let (address, before, began) = (server.address, read_memory()?, instant_now());
    let (client, mut peak) = (std::thread::spawn(move || write_report(address, session.as_deref())), before);
    while !client.is_finished() {
        std::thread::sleep(Duration::from_millis(5));
        peak = peak.max(read_memory()?);
    }
    client.join().ok().context("the client panicked")??;
    Ok((began.elapsed().as_secs_f64(), to_mebibytes(peak - before)))
}

/// Each pair is an idle server that has served no report yet, and its database.
pub(super) fn compare_with_small_county(
    table: &mut BenchReport,
    large: (&ServerProcess, &str),
    small: (&ServerProcess, &str),
) -> Result<()> {
    let ((seconds, grown), (small_seconds, small_grown)) =
        (measure_report(large.0, large.1)?, measure_report(small.0, small.1)?);
    table.report_value_against_limit(
        "the year's report",
        seconds,
        &format!("{seconds:.2} s; small county {small_seconds:.2} s"),
        SECONDS_MAX,
    );
    // The memory needs no goal: each annex ends at 200 rows, which bounds it.
    table.report_figure("its memory, against the small county", &format!("{grown:.1} MB of {small_grown:.1} MB"));
    Ok(())
}
