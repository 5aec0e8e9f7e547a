//! Writing: needs sent by many people over HTTP, each answered when it is on the disk, against the same statements through the same
//! driver, as many to a commit and no HTTP.

use super::child::Server;
use super::http::post;
use super::load::{Rate, keep_busy};
use super::pages::Pages;
use super::table::{Table, Turn, middle};
use super::{COUNTY_GOAL, SMALL, Times, WRITE_GOAL, WRITERS, demo, need};
use anyhow::{Context, Result, bail};
use civic::id::Chance;
use civic::people::place::PlaceCode;
use std::path::Path;
use std::time::Duration;
use uuid::Uuid;

/// A need as somebody without a session sends it. Each comes from an address of its own, since one may only send a few an hour.
pub fn request(host: &str, village: &str, person: usize, turn: usize) -> Vec<u8> {
    let form = Uuid::from_bytes(crate::installation::Unforeseen.salt()).to_string();
    let what = need::what(person, turn);
    let client = format!("10.{}.{}.{}", person % 250, turn / 250 % 250, turn % 250);
    let fields =
        [("form", form.as_str()), ("for", ""), ("at", village), ("what", &what), ("where", "村口"), ("reply", "slip")];
    post("/need", host, &client, &fields)
}

/// Needs over HTTP against their statements alone, in a database of their own that holds the same county.
pub fn against_statements(table: &mut Table, server: &Server, village: &str, alone: &str, times: Times) -> Result<()> {
    let code = PlaceCode::parse(village).context("a village has a code")?;
    let (mut sent, mut turns) = (0, Vec::new());
    for _ in 0..times.rounds {
        let ours = send(server, village, times, &mut sent)?;
        turns.push(Turn { ours, baseline: need::alone(alone, code, WRITERS, times.lasts)? });
    }
    table.ratio("needs acknowledged", &middle(turns).context("no turn was measured")?, WRITE_GOAL);
    Ok(())
}

/// As [`against_statements`], for a county that is too large to make twice. The statements run in its own database once the server has ended.
pub fn before_statements(table: &mut Table, server: Server, village: &str, database: &str, times: Times) -> Result<()> {
    let code = PlaceCode::parse(village).context("a village has a code")?;
    let (mut sent, mut rates, mut turns) = (0, Vec::new(), Vec::new());
    for _ in 0..times.rounds {
        rates.push(send(&server, village, times, &mut sent)?);
    }
    drop(server);
    for ours in rates {
        turns.push(Turn { ours, baseline: need::alone(database, code, WRITERS, times.lasts)? });
    }
    let turn = middle(turns).context("no turn was measured")?;
    table.ratio("needs acknowledged", &turn, WRITE_GOAL);
    table.note(&format!("99 of 100 of these needs were answered within {:.0} ms", turn.ours.millis(99)));
    Ok(())
}

/// Needs in a large county against needs in the small one, which is made in `folder`. Both get the same words.
pub fn against_small(
    table: &mut Table,
    server: &Server,
    village: &str,
    (folder, database): (&Path, &str),
    times: Times,
) -> Result<()> {
    let small = demo(&[], &SMALL, folder, database)?;
    let small_village = Pages::find(small.address)?.village;
    let (mut sent, mut turns) = (0, Vec::new());
    for _ in 0..times.rounds {
        let ours = send(server, village, times, &mut sent)?;
        turns.push(Turn { ours, baseline: send(&small, &small_village, times, &mut sent)? });
    }
    table.ratio("needs, against the small county", &middle(turns).context("no turn was measured")?, COUNTY_GOAL);
    Ok(())
}

/// Sends needs for one turn. `sent` counts all so far, so that no two are the same.
fn send(server: &Server, village: &str, times: Times, sent: &mut usize) -> Result<Rate> {
    let (host, village, from) = (server.address.to_string(), village.to_owned(), *sent);
    let next = move |person, turn| Some(request(&host, &village, person, from + turn));
    let rate = keep_busy(server.address, WRITERS, times.lasts, next, |answer| answer.status == 303)?;
    *sent += rate.answers;
    Ok(rate)
}

/// Needs that one person sends while the server is traced.
const TRACED: usize = 40;

/// Counts syncs before answers: one person sends needs one after the other, so each answer must have had a sync since the answer
/// before it. A missing tracer is said.
pub fn syncs(table: &mut Table, folder: &Path, village: &str, database: &str) -> Result<()> {
    let trace = folder.join("trace");
    let path = trace.display().to_string();
    let calls = "trace=fdatasync,fsync,write,writev,sendto,sendmsg";
    let tracer = ["strace", "-f", "-qq", "-s", "12", "-e", calls, "-o", &path];
    let Ok(server) = demo(&tracer, &[], folder, database) else {
        table.note("answers before their sync: not counted, strace is not to be had here");
        return Ok(());
    };
    let host = server.address.to_string();
    let village = village.to_owned();
    let next = move |_, turn| (turn < TRACED).then(|| request(&host, &village, 249, turn));
    let rate = keep_busy(server.address, 1, Duration::from_secs(600), next, |answer| answer.status == 303)?;
    drop(server);
    let found = answers_without_sync(&std::fs::read_to_string(&trace)?);
    if found.answers < rate.answers {
        bail!("the trace shows {} answers of {}", found.answers, rate.answers);
    }
    let text = format!("{} of {}, {} syncs", found.bare, found.answers, found.syncs);
    table.at_most("answers before their sync", super::load::whole(found.bare), &text, 0.0);
    Ok(())
}

/// What a trace shows.
#[derive(Debug, Default, PartialEq, Eq)]
struct Trace {
    syncs: usize,
    answers: usize,
    bare: usize,
}

/// Reads a trace: `fdatasync(...)` that has come back, and writes to a socket that begin an answer of 303.
fn answers_without_sync(trace: &str) -> Trace {
    let mut found = Trace::default();
    let mut synced = false;
    for line in trace.lines() {
        let call = line.trim_start_matches(|c: char| c.is_ascii_digit() || c == ' ');
        let sync = call.starts_with("fdatasync(") || call.starts_with("fsync(");
        // A call that another thread interrupts in the trace stands in two lines, and has come back with the second.
        let back = call.starts_with("<... fdatasync resumed") || call.starts_with("<... fsync resumed");
        if (sync && !call.contains("unfinished") || back) && call.ends_with("= 0") {
            found.syncs += 1;
            synced = true;
        }
        if call.contains("\"HTTP/1.1 303") || call.contains("\"HTTP/1.1 30\"") {
            found.answers += 1;
            found.bare += usize::from(!synced);
            synced = false;
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_answer_without_a_sync_of_its_own_is_found_in_a_trace() {
        let trace = "101 fdatasync(9) = 0\n102 writev(12, [{iov_base=\"HTTP/1.1 303\"..., iov_len=300}], 1) = 300\n\
                     101 fdatasync(9 <unfinished ...>\n102 sendto(13, \"HTTP/1.1 200\"..., 9, 0, NULL, 0) = 9\n\
                     101 <... fdatasync resumed>) = 0\n102 sendto(12, \"HTTP/1.1 303\"..., 300, 0, NULL, 0) = 300\n\
                     101 fdatasync(9) = -1 EIO (Input/output error)\n102 sendto(12, \"HTTP/1.1 303\"..., 300, 0, NULL, 0) = 300\n";
        assert_eq!(answers_without_sync(trace), Trace { syncs: 2, answers: 3, bare: 1 });
    }
}
