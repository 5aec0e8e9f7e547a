//! PostgreSQL: a bounded pool of threads with a connection each. Writes of one county that wait together are one transaction, as
//! on SQLite; a transaction that met a conflict is run again, and the threads find their way back by themselves when the server
//! was away.

#![expect(clippy::disallowed_types, reason = "this is the one place that opens connections")]

mod commit;
mod hosts;
pub(super) mod limits;
pub(super) mod notify;
mod stamps;

use super::group::{self, GROUP_MAX, Open, Ran};
use super::{Counters, QUEUE_MAX, Unit};
use crate::tx::Conn;
use crate::{Error, Result, Tx};
use crossbeam_channel::Receiver;
use postgres::config::{Host, SslMode, TargetSessionAttrs};
pub(super) use stamps::Stamps;
use std::collections::{HashMap, VecDeque};
use std::hash::{BuildHasher, RandomState};
use std::path::Path;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio_postgres_rustls::MakeRustlsConnect;
use uuid::Uuid;

/// Runs of one unit before it answers [`Error::Busy`].
const TRIES_MAX: u32 = 5;
/// The same while they all fit into [`QUICK`]. In a new database all counties share the few pages of each index, and conflict often.
const QUICK_TRIES_MAX: u32 = 32;
const QUICK: Duration = Duration::from_secs(6);
/// Runs of a group as a whole. After them each of its units runs alone, so that one that never succeeds harms no other.
const GROUP_TRIES_MAX: u32 = 2;

/// Writes of one county, in the order in which they came.
type Line = VecDeque<Unit>;

/// Takes writes from the front of a line, one for each item that is asked for. It drops those whose callers have left.
fn awaited(line: &mut Line) -> impl Iterator<Item = Unit> {
    std::iter::from_fn(move || line.pop_front()).filter(|unit| !unit.abandoned())
}

/// What the threads of one pool share.
struct Pool {
    address: Arc<Address>,
    counters: Arc<Counters>,
    /// The last try to connect failed. Units that come now get one try instead of all, so that callers are told soon.
    away: AtomicBool,
    /// How often a write found its server read-only and another one writable. Older connections are then made anew, also for reads.
    moves: AtomicU64,
    /// The writes that wait, by county. A county stands here while one of the threads works its line off.
    lines: Mutex<HashMap<Option<Uuid>, Line>>,
}

/// Opens the first connection and starts the threads.
pub(super) fn start(url: &str, threads: usize, queue: &Receiver<Unit>, counters: &Arc<Counters>) -> Result<Stamps> {
    let address = Arc::new(Address::parse(url)?);
    // The first connection is made here, so that a wrong address is told at the start and not at the first page.
    let mut client = address.connect()?;
    fits(&mut client)?;
    let mut first = Some(client);
    let pool = Pool {
        address: address.clone(),
        counters: counters.clone(),
        away: AtomicBool::new(false),
        moves: AtomicU64::new(0),
        lines: Mutex::new(HashMap::new()),
    };
    let pool = Arc::new(pool);
    for _ in 0..threads {
        let (pool, queue, client) = (pool.clone(), queue.clone(), first.take());
        std::thread::spawn(move || thread(&pool, client, &queue));
    }
    Ok(Stamps::new(address))
}

/// One thread's connection.
struct Connection {
    client: Option<postgres::Client>,
    statements: HashMap<&'static str, postgres::Statement>,
    /// The county whose writes this connection holds back elsewhere.
    held: Option<i64>,
    server: hosts::Known,
}

fn thread(pool: &Pool, client: Option<postgres::Client>, queue: &Receiver<Unit>) {
    let mut connection = Connection { client, statements: HashMap::new(), held: None, server: hosts::Known::default() };
    while let Ok(unit) = queue.recv() {
        if unit.abandoned() {
            continue;
        }
        if unit.writes {
            let county = unit.county;
            if pool.stand_in_line(unit) {
                pool.work_off(&mut connection, county);
            }
        } else {
            pool.alone(&mut connection, unit);
        }
    }
}

impl Pool {
    fn lines(&self) -> MutexGuard<'_, HashMap<Option<Uuid>, Line>> {
        self.lines.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Puts a write into its county's line. `true` when nobody works that line off yet: the caller does.
    fn stand_in_line(&self, unit: Unit) -> bool {
        let mut lines = self.lines();
        match lines.get_mut(&unit.county) {
            None => {
                lines.insert(unit.county, Line::from([unit]));
                true
            }
            Some(line) if line.len() >= QUEUE_MAX => {
                drop(lines);
                unit.answer(Err(Error::Busy));
                false
            }
            Some(line) => {
                line.push_back(unit);
                false
            }
        }
    }

    /// The next writes of a county whose callers still wait; without any its line is closed.
    fn next_group(&self, county: Option<Uuid>) -> Vec<Unit> {
        let mut lines = self.lines();
        let group: Vec<Unit> = lines.get_mut(&county).into_iter().flat_map(awaited).take(GROUP_MAX).collect();
        if group.is_empty() {
            lines.remove(&county);
        }
        group
    }

    /// The next write of a county whose caller still waits. The line stays open.
    fn next(&self, county: Option<Uuid>) -> Option<Unit> {
        awaited(self.lines().get_mut(&county)?).next()
    }

    /// Runs a unit in a transaction of its own, and answers it.
    fn alone(&self, connection: &mut Connection, unit: Unit) {
        let mut group = vec![unit];
        let outcome = several_tries(self, connection, &mut group, &mut || None);
        self.answer(group, outcome);
    }

    fn answer(&self, group: Vec<Unit>, outcome: std::result::Result<(), Failed>) {
        if group.iter().any(|unit| unit.writes) {
            self.counters.generation.fetch_add(1, Ordering::SeqCst);
        }
        let outcome = outcome.map_err(Error::from);
        for unit in group {
            unit.answer(outcome.clone());
        }
    }

    fn work_off(&self, connection: &mut Connection, county: Option<Uuid>) {
        loop {
            let mut group = self.next_group(county);
            if group.is_empty() {
                break;
            }
            match several_tries(self, connection, &mut group, &mut || self.next(county)) {
                Err(Failed::Nothing) if group.len() > 1 && !self.away.load(Ordering::SeqCst) => {
                    group.into_iter().for_each(|unit| self.alone(connection, unit));
                }
                outcome => self.answer(group, outcome),
            }
            connection.let_go();
        }
    }
}

impl Connection {
    /// Lets the writes of other server processes go on. One county's writes run one after the other in all processes together: two
    /// at once would meet in the same pages of an index and throw each other back for nothing.
    fn let_go(&mut self) {
        if let (Some(key), Some(client)) = (self.held.take(), self.client.as_mut())
            && client.execute(limits::UNLOCK, &[&key]).is_err()
        {
            // What the connection holds ends with it.
            self.client = None;
        }
    }
}

/// Why units have no outcome of their own.
enum Failed {
    /// Nothing of them was kept; they can run again.
    Nothing,
    /// It is not known whether they were kept.
    Unknown(Error),
}

impl From<Failed> for Error {
    fn from(failed: Failed) -> Self {
        match failed {
            Failed::Nothing => Self::Busy,
            Failed::Unknown(error) => error,
        }
    }
}

/// Runs units in one transaction, and again after a conflict. The writes that `more` brings meanwhile join them.
fn several_tries(
    pool: &Pool,
    connection: &mut Connection,
    units: &mut Vec<Unit>,
    more: &mut dyn FnMut() -> Option<Unit>,
) -> std::result::Result<(), Failed> {
    let away_before = pool.away.load(Ordering::SeqCst);
    #[expect(clippy::disallowed_methods, reason = "it bounds a wait; no rule reads it")]
    let began = std::time::Instant::now();
    for attempt in 0..QUICK_TRIES_MAX {
        let late = attempt >= TRIES_MAX && (began.elapsed() >= QUICK || connection.client.is_none());
        if late || (units.len() > 1 && attempt >= GROUP_TRIES_MAX) {
            break;
        }
        let moves = pool.moves.load(Ordering::SeqCst);
        if connection.client.as_ref().is_none_or(postgres::Client::is_closed) || connection.server.moves != moves {
            connection.server.moves = moves;
            connection.statements.clear();
            connection.held = None;
            connection.client = reconnected(pool);
        }
        if connection.client.is_none() {
            if away_before {
                return Err(Failed::Nothing);
            }
            std::thread::sleep(Duration::from_millis(100 << attempt.min(TRIES_MAX - 1)));
            continue;
        }
        match one_try(connection, units, more, &pool.counters) {
            Ok(()) => return Ok(()),
            Err(Failed::Nothing) => {
                units.iter_mut().for_each(|unit| unit.forget());
                if std::mem::take(&mut connection.server.read_only) {
                    // While no server takes writes, the connections stay and go on reading.
                    pool.address.connect().map_err(|_| Failed::Nothing)?;
                    pool.moves.fetch_add(1, Ordering::SeqCst);
                }
                std::thread::sleep(pause(attempt));
            }
            // The commit was sent and its answer did not come: it may have happened. Running it again could do it twice, so
            // the caller is told; its form key makes the next try safe.
            Err(unknown) => return Err(unknown),
        }
    }
    Err(Failed::Nothing)
}

/// The pause after a lost try: up to 2 ms at first, and up to 256 ms at last. It is random, so that two writers do not meet again.
fn pause(attempt: u32) -> Duration {
    Duration::from_micros(RandomState::new().hash_one(attempt) % (2_000 << attempt.min(7)))
}

fn reconnected(pool: &Pool) -> Option<postgres::Client> {
    match pool.address.connect() {
        Ok(client) => {
            if pool.away.swap(false, Ordering::SeqCst) {
                tracing::info!("the database is back");
            }
            Some(client)
        }
        Err(error) => {
            if !pool.away.swap(true, Ordering::SeqCst) {
                tracing::warn!("the database is away: {error}");
            }
            None
        }
    }
}

/// The open transaction of one connection.
struct Running<'c> {
    client: &'c mut postgres::Client,
    statements: &'c mut HashMap<&'static str, postgres::Statement>,
    counters: &'c Counters,
    /// The county is paused, moved or closed.
    fence: bool,
}

impl Open for Running<'_> {
    type Lost = Failed;
    const BEGIN: &'static str = "BEGIN ISOLATION LEVEL SERIALIZABLE";

    fn step(&mut self, sql: &str) -> std::result::Result<(), Failed> {
        self.client.batch_execute(sql).map_err(|_| Failed::Nothing)
    }

    fn run(&mut self, unit: &mut Unit) -> std::result::Result<Ran, Failed> {
        if self.fence && unit.fenced {
            return Ok(unit.refuse(Error::Busy));
        }
        let mut tx = Tx::new(Conn::Postgres(self.client, self.statements), unit.county, unit.writes);
        let ran = unit.run(&mut tx, self.counters);
        if !ran.keep && tx.retry { Err(Failed::Nothing) } else { Ok(ran) }
    }
}

fn one_try(
    connection: &mut Connection,
    units: &mut Vec<Unit>,
    more: &mut dyn FnMut() -> Option<Unit>,
    counters: &Counters,
) -> std::result::Result<(), Failed> {
    let Connection { client: Some(client), statements, held, server } = connection else { return Err(Failed::Nothing) };
    let writes = units.first().is_some_and(|unit| unit.writes);
    let again = |_: postgres::Error| Failed::Nothing;
    if writes && held.is_none() {
        let key = key(units.first().and_then(|unit| unit.county));
        // Before the transaction begins: it must see what the one before it wrote.
        let Some(locked) = client.query_opt(limits::LOCK, &[&key]).map_err(again)? else {
            server.read_only = true;
            return Err(Failed::Nothing);
        };
        *held = Some(key);
        server.mirrored = locked.try_get(2).map_err(again)?;
    }
    let fence = match units.first().and_then(|unit| unit.county) {
        Some(county) if writes => super::fence::on_postgres(client, statements, county).map_err(again)?,
        _ => false,
    };
    client.batch_execute(if writes { Running::BEGIN } else { limits::BEGIN_READ }).map_err(again)?;
    let mut open = Running { client, statements, counters, fence };
    let ran = match units.as_mut_slice() {
        [read] if !writes => open.run(read).map(|ran| ran.keep),
        _ => group::run(&mut open, units, more),
    };
    // Where the rollback fails too, the connection broke, and has kept nothing either.
    let keep = ran.inspect_err(|_| drop(client.batch_execute("ROLLBACK")))?;
    if !keep {
        // A connection that broke before the commit was sent has kept nothing.
        return client.batch_execute("ROLLBACK").map_err(again);
    }
    if writes {
        counters.commits.fetch_add(1, Ordering::SeqCst);
    }
    commit::run(client, writes, server.mirrored)
}

/// Whether a fresh run of the whole transaction can succeed: lost against another one, in a ring of waiters, no room for
/// its locks, waited too long.
pub(crate) fn conflict(state: &postgres::error::SqlState) -> bool {
    matches!(state.code(), "40001" | "40P01" | "53200" | "55P03")
}

/// The number under which a county's writes wait for each other; what belongs to no county has one of its own.
pub(super) fn key(county: Option<Uuid>) -> i64 {
    i64::from_be_bytes(county.map_or(*b"wugong\0\0", |county| {
        let [a, b, c, d, e, f, g, h, ..] = county.into_bytes();
        let [.., i, j, k, l, m, n, o, p] = county.into_bytes();
        [a ^ i, b ^ j, c ^ k, d ^ l, e ^ m, f ^ n, g ^ o, h ^ p]
    }))
}

/// Where the server is and how it is spoken to.
pub(super) struct Address {
    config: tokio_postgres::Config,
    tls: Option<MakeRustlsConnect>,
}

impl Address {
    /// Every host that the driver may connect to over the network.
    pub(super) fn hosts(&self) -> Vec<String> {
        let named = self.config.get_hosts().iter().filter_map(|host| match host {
            postgres::config::Host::Tcp(name) => Some(name.clone()),
            #[cfg(unix)]
            postgres::config::Host::Unix(_) => None,
        });
        named.chain(self.config.get_hostaddrs().iter().map(ToString::to_string)).collect()
    }

    /// Reads `postgres://...`. `sslmode` and `sslrootcert` are read here: the driver knows neither the checking modes nor the file.
    pub(super) fn parse(url: &str) -> Result<Self> {
        let (base, query) = url.split_once('?').unwrap_or((url, ""));
        let (mut mode, mut root, mut rest) = ("disable", None, Vec::new());
        for pair in query.split('&').filter(|pair| !pair.is_empty()) {
            match pair.split_once('=') {
                Some(("sslmode", value)) => mode = value,
                Some(("sslrootcert", value)) => root = Some(unescaped(value)),
                _ => rest.push(pair),
            }
        }
        let bare = if rest.is_empty() { base.to_owned() } else { format!("{base}?{}", rest.join("&")) };
        let mut config: tokio_postgres::Config = bare.parse().map_err(|e| Error::postgres(&e))?;
        config
            .connect_timeout(Duration::from_secs(5))
            // A server that vanished without a word is noticed in seconds and not in the system's quarter of an hour.
            .tcp_user_timeout(Duration::from_secs(10))
            .keepalives_idle(Duration::from_secs(5))
            .keepalives_interval(Duration::from_secs(2))
            .keepalives_retries(3)
            // Of several hosts the one that takes writes; one that only follows is as good as none.
            .target_session_attrs(TargetSessionAttrs::ReadWrite)
            // With the version, because the bare name tells a migration that commit 673d950 is connected.
            .application_name(concat!("wugong ", env!("CARGO_PKG_VERSION")));
        let tls = match mode {
            "disable" => {
                if config.get_hosts().iter().any(elsewhere) {
                    tracing::warn!("the way to the database is not encrypted; add sslmode=verify-full to its address");
                }
                config.ssl_mode(SslMode::Disable);
                None
            }
            "require" | "verify-full" => {
                config.ssl_mode(SslMode::Require);
                Some(tls(root.as_deref())?)
            }
            other => {
                return Err(wrong(&format!("sslmode={other} is not known here: disable, require or verify-full")));
            }
        };
        Ok(Self { config, tls })
    }

    pub(super) fn connect(&self) -> Result<postgres::Client> {
        let mut config = postgres::Config::from(self.config.clone());
        config.notice_callback(commit::hear);
        let connected = match &self.tls {
            None => config.connect(postgres::NoTls),
            Some(tls) => config.connect(tls.clone()),
        };
        let mut client = connected.map_err(|e| Error::postgres(&e))?;
        client.batch_execute(limits::SESSION).map_err(|e| Error::postgres(&e))?;
        if let Err(error) = client.batch_execute(limits::WATCH) {
            tracing::debug!(%error, "the database cannot watch its clients during a statement");
        }
        Ok(client)
    }
}

/// Whether the database compares texts as SQLite does, byte by byte: pages are cut at texts, so both engines must agree on
/// their order, and an order of the system's can change under an index when the system is updated.
fn fits(client: &mut postgres::Client) -> Result<()> {
    // Asked first and alone: an older server does not know all of what is asked next.
    let version: i64 = client
        .query_one("SELECT current_setting('server_version_num')::BIGINT", &[])
        .and_then(|row| row.try_get(0))
        .map_err(|e| Error::postgres(&e))?;
    if version < 150_000 {
        return Err(wrong(&format!("PostgreSQL 15 or newer is needed, this is {}", version / 10_000)));
    }
    let row = client
        .query_one(
            "SELECT pg_encoding_to_char(encoding)::TEXT, datlocprovider::TEXT, datcollate::TEXT, datname::TEXT
             FROM pg_database WHERE datname = current_database()",
            &[],
        )
        .map_err(|e| Error::postgres(&e))?;
    let text = |at: usize| row.try_get::<_, String>(at).map_err(|e| Error::postgres(&e));
    let (encoding, provider, collation, name) = (text(0)?, text(1)?, text(2)?, text(3)?);
    let bytewise = match provider.as_str() {
        "c" => matches!(collation.as_str(), "C" | "POSIX" | "C.UTF-8" | "C.utf8"),
        // The provider that came with PostgreSQL 17; each of its collations compares byte by byte.
        "b" => true,
        _ => false,
    };
    if encoding != "UTF8" || !bytewise {
        return Err(wrong(&format!(
            "the database {name} is {encoding} and sorts by {collation}. Make it anew: CREATE DATABASE {name} \
             TEMPLATE template0 ENCODING 'UTF8' LOCALE 'C.UTF-8'"
        )));
    }
    Ok(())
}

/// Is this host another machine?
fn elsewhere(host: &Host) -> bool {
    match host {
        Host::Tcp(name) => {
            name != "localhost" && !name.parse::<std::net::IpAddr>().is_ok_and(|address| address.is_loopback())
        }
        Host::Unix(_) => false,
    }
}

/// Encryption with the server's certificate checked: against the file of roots when one is named, else against the public ones.
fn tls(root: Option<&str>) -> Result<MakeRustlsConnect> {
    use rustls::pki_types::pem::PemObject;
    let mut roots = rustls::RootCertStore::empty();
    match root {
        None => roots.extend(webpki_roots::TLS_SERVER_ROOTS.iter().cloned()),
        Some(file) => {
            let unreadable = |e: &dyn std::fmt::Display| wrong(&format!("sslrootcert {file}: {e}"));
            let found =
                rustls::pki_types::CertificateDer::pem_file_iter(Path::new(file)).map_err(|e| unreadable(&e))?;
            for certificate in found {
                roots.add(certificate.map_err(|e| unreadable(&e))?).map_err(|e| unreadable(&e))?;
            }
            if roots.is_empty() {
                return Err(unreadable(&"no certificate stands in it"));
            }
        }
    }
    // The provider is named, since a process-wide default would be a setting that nobody sees.
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let config = rustls::ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .map_err(|e| wrong(&e.to_string()))?
        .with_root_certificates(roots)
        .with_no_client_auth();
    Ok(MakeRustlsConnect::new(config))
}

fn wrong(message: &str) -> Error {
    Error::Engine { code: "address".to_owned(), message: format!("the database's address: {message}") }
}

/// `%20` and its like in a file's name.
fn unescaped(text: &str) -> String {
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.as_bytes();
    while let Some((first, after)) = rest.split_first() {
        let hex = (*first == b'%')
            .then(|| after.get(..2))
            .flatten()
            .and_then(|two| std::str::from_utf8(two).ok())
            .and_then(|two| u8::from_str_radix(two, 16).ok());
        bytes.push(hex.unwrap_or(*first));
        rest = if hex.is_some() { after.get(2..).unwrap_or_default() } else { after };
    }
    String::from_utf8_lossy(&bytes).into_owned()
}
