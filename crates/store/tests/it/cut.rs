//! A machine that vanishes or hangs loses its write lock within half a minute, and slow honest work survives the same limits.
//! The limits are the real ones, so all cases wait side by side.

use crate::ground::{Server, on_postgres};
use civic::id::CountyId;
use std::process::Command;
use std::sync::mpsc::channel;
use std::thread::{scope, sleep};
use std::time::{Duration, Instant};
use store::copy::{self, TableSchema};
use store::{Db, DbOptions, Error, Result, Tx, UnauditedWriteReason, Value};
use uuid::Uuid;

/// Longer than every limit of a writing session.
const LONG: Duration = Duration::from_secs(22);
/// Set for the test's copy of itself. It names the network namespace of the original.
const OUTSIDE: &str = "WUGONG_TEST_OUTER_NETWORK";

fn write(url: &str, county: u128, work: impl Fn(&mut Tx<'_>) -> Result<()> + Send + 'static) -> Result<()> {
    let db = Db::open(&DbOptions { url: url.to_owned(), threads: 1 })?;
    db.write_blocking(CountyId::from(Uuid::from_u128(county)), move |tx| {
        work(tx).map(|()| tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
    })
}

fn long_statement(tx: &mut Tx<'_>) -> Result<()> {
    tx.execute("SELECT pg_sleep(22), CAST($1 AS UUID)", &[]).map(drop)
}

fn stall(_: &mut Tx<'_>) -> Result<()> {
    sleep(LONG);
    Ok(())
}

/// Begins a write and returns when it holds the county's lock.
fn hold(url: &str, county: u128, work: fn(&mut Tx<'_>) -> Result<()>) -> std::thread::JoinHandle<Result<()>> {
    let (url, (tell, begun)) = (url.to_owned(), channel());
    let thread = std::thread::spawn(move || {
        write(&url, county, move |tx| {
            let _ = tell.send(());
            work(tx)
        })
    });
    begun.recv().unwrap();
    thread
}

fn network() -> String {
    std::fs::read_link("/proc/self/ns/net").unwrap().display().to_string()
}

/// Runs in a network namespace of its own. The surviving server reaches the database by its Unix socket.
fn cut_the_network() {
    let link = |state: &str| {
        let done =
            Command::new("ip").env("PATH", "/usr/sbin:/sbin:/usr/bin:/bin").args(["link", "set", "lo", state]).status();
        assert!(done.expect("ip is missing: apt-get install iproute2").success());
    };
    link("up");
    let server = Server::start();
    let socket = server.socket();
    let _between_statements = hold(&server.url, 1, stall);
    let in_a_statement = hold(&server.url, 2, long_statement);
    sleep(Duration::from_millis(300));
    link("down");
    let began = Instant::now();
    for county in [1, 2] {
        assert_eq!(write(&socket, county, |_| Ok(())), Ok(()));
        // Sooner than the idle limit and the statement's end, so the keep-alives did it.
        assert!((3..19).contains(&began.elapsed().as_secs()), "{county}: {:?}", began.elapsed());
    }
    assert!(in_a_statement.join().unwrap().is_err());
    // It notices as soon as the server does, and then tries to connect four times for five seconds.
    assert!(began.elapsed() < Duration::from_secs(60), "the program notices the cut too");
}

fn in_a_namespace() {
    // The first way needs no root. PostgreSQL refuses the id 0, so the user takes another and keeps the namespace's capabilities.
    let ways = [&["--user", "--map-user=65534", "--map-group=65534", "--keep-caps", "--net"][..], &["--net"]];
    let works = |way: &&[&str]| {
        Command::new("unshare").args(*way).arg("true").output().is_ok_and(|ended| ended.status.success())
    };
    let Some(way) = ways.into_iter().find(works) else {
        return eprintln!("the network was not cut: this machine allows no network namespace");
    };
    let own = std::env::current_exe().unwrap();
    let ended = Command::new("unshare")
        .args(way)
        .arg(own)
        .args(["--include-ignored", "cut::a_lost_writer"])
        .env(OUTSIDE, network())
        .output()
        .unwrap();
    let said = String::from_utf8_lossy(&ended.stdout);
    assert!(ended.status.success() && said.contains("1 passed"), "{said}{}", String::from_utf8_lossy(&ended.stderr));
}

/// A backup's disk that stalls at the first row of one table.
struct SlowDisk(Option<&'static str>);

impl copy::RowSink for SlowDisk {
    fn begin(&mut self, _: &TableSchema) -> std::io::Result<()> {
        Ok(())
    }
    fn row(&mut self, table: &TableSchema, _: &[Value]) -> std::io::Result<()> {
        if self.0.take_if(|name| *name == table.name).is_some() {
            sleep(LONG);
        }
        Ok(())
    }
    fn end(&mut self, _: &TableSchema, _: u64) -> std::io::Result<()> {
        Ok(())
    }
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn a_lost_writer_frees_its_county_and_slow_work_survives() {
    if std::env::var(OUTSIDE).is_ok_and(|outer| outer != network()) {
        return cut_the_network();
    }
    let ground = on_postgres();
    let url = &format!("postgres://wugong@127.0.0.1:{}", ground.postgres.as_ref().unwrap().rsplit_once(':').unwrap().1);
    // More than the network's buffers hold.
    let fill = "INSERT INTO job SELECT id, gen_random_uuid(), 'x', repeat('x', 1000000), 'done', 0, 0, 0, NULL, 0 FROM county, generate_series(1, 30)";
    crate::ground::postgres(url).batch_execute(fill).unwrap();
    scope(|all| {
        all.spawn(in_a_namespace);
        for table in ["county", "job"] {
            all.spawn(move || assert!(copy::export_all(url, &mut SlowDisk(Some(table))).unwrap().rows > 30));
        }
        // As a migration does.
        all.spawn(|| assert_eq!(write(url, 1, long_statement), Ok(())));
        // As `verify` does.
        all.spawn(|| assert_eq!(ground.db.read_blocking(ground.county, stall), Ok(())));
        let hung = hold(url, 2, stall);
        assert_eq!(write(url, 2, |_| Ok(())), Ok(()));
        assert_eq!(hung.join().unwrap(), Err(Error::Busy), "the database ended the hung write");
    });
}
