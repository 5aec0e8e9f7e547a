//! A fresh, migrated database with one county on each engine, and servers of a test's own.

use civic::id::{CountyId, Entropy};
use civic::record::Actor;
use civic::time::{CountyTimeZone, Timestamp};
use std::path::PathBuf;
use std::process::Command;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{LazyLock, OnceLock};
use store::people::county::{self, County};
use store::{Db, DbOptions, Tx, UnitOfWork, WriteOutcome};
use testkit::engine::{Engine, list_engines};

/// Predictable bytes.
pub struct Seeded(u64);
impl Entropy for Seeded {
    fn fill(&mut self, bytes: &mut [u8]) {
        for byte in bytes {
            self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            *byte = (self.0 >> 33).to_le_bytes()[0];
        }
    }
    fn serial(&mut self) -> u64 {
        store::serial::PROCESS_ID_COUNTER.next()
    }
}
/// The same bytes without serial numbers.
struct Uncounted(Seeded);
impl Entropy for Uncounted {
    fn fill(&mut self, bytes: &mut [u8]) {
        self.0.fill(bytes);
    }
}
pub fn chance(seed: u64) -> Seeded {
    Seeded(seed)
}

pub const NOW: Timestamp = Timestamp::from_millis(1_780_000_000_000);

/// A deed of nobody at [`NOW`].
pub fn deed<T>(
    tx: &mut Tx<'_>,
    f: impl FnOnce(&mut UnitOfWork<'_, '_>) -> store::Result<T>,
) -> store::Result<WriteOutcome<T>> {
    let mut chance = chance(1_000_003 * NEXT.fetch_add(1, Ordering::SeqCst));
    let mut deed =
        UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, NOW, CountyTimeZone::china().local_day_of(NOW), &mut chance);
    let value = f(&mut deed)?;
    deed.finish(value)
}

/// One database for one test.
pub struct Ground {
    pub db: Db,
    pub county: CountyId,
    pub name: &'static str,
    /// The file, on SQLite.
    pub sqlite: Option<PathBuf>,
    /// The address, on PostgreSQL.
    pub postgres: Option<String>,
}

impl Drop for Ground {
    fn drop(&mut self) {
        if let Some(path) = &self.sqlite {
            remove_sqlite_files(path);
        }
        if let Some(url) = &self.postgres {
            let (server, name) = url.rsplit_once('/').unwrap();
            // A server of a test's own may be gone already, with everything in it.
            if let Ok(mut client) = postgres::Client::connect(&format!("{server}/postgres"), postgres::NoTls) {
                let _ = client.batch_execute(&format!("DROP DATABASE {name} WITH (FORCE)"));
            }
        }
    }
}

fn remove_sqlite_files(path: &std::path::Path) {
    for tail in ["", "-wal", "-shm", "-servers"] {
        let _ = std::fs::remove_file(format!("{}{tail}", path.display()));
    }
}

static NEXT: AtomicU64 = AtomicU64::new(0);

/// A name that no other test of this machine uses now.
pub fn unique() -> String {
    format!("{}_{}", std::process::id(), NEXT.fetch_add(1, Ordering::SeqCst))
}

fn variable(name: &str) -> String {
    std::env::var(name).unwrap_or_else(|_| panic!("{name} is not set: run ./x test --all WORD"))
}

/// A fresh database on each engine.
pub fn grounds() -> Vec<Ground> {
    let open = |engine: &Engine| match engine {
        Engine::Sqlite => on_sqlite(),
        Engine::Postgres => on_postgres(),
    };
    list_engines().iter().map(open).collect()
}

pub fn on_sqlite() -> Ground {
    // Migrating takes longer than most tests, so they copy a migrated file.
    static MIGRATED: LazyLock<Vec<u8>> = LazyLock::new(|| {
        let path = std::env::temp_dir().join(format!("wugong-store-{}.db", unique()));
        let db = Db::open(&DbOptions { url: path.display().to_string(), threads: 1 }).unwrap();
        store::migrate::migrate(&db, None, NOW).unwrap();
        rusqlite::Connection::open(&path)
            .unwrap()
            .query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(()))
            .unwrap();
        let bytes = std::fs::read(&path).unwrap();
        remove_sqlite_files(&path);
        bytes
    });
    let path = std::env::temp_dir().join(format!("wugong-store-{}.db", unique()));
    std::fs::write(&path, &*MIGRATED).unwrap();
    ground(Db::open(&DbOptions { url: path.display().to_string(), threads: 3 }).unwrap(), "sqlite", Some(path), None)
}

pub fn on_postgres() -> Ground {
    let server = testkit::engine::postgres_server();
    // Bringing an empty database up to date takes several times as long as copying one.
    static MODEL: OnceLock<String> = OnceLock::new();
    let model = MODEL.get_or_init(|| {
        let url = database(&server);
        let db = Db::open(&DbOptions { url: url.clone(), threads: 1 }).unwrap();
        store::migrate::migrate(&db, None, NOW).unwrap();
        url.rsplit_once('/').unwrap().1.to_owned()
    });
    on(created(&server, &format!("TEMPLATE {model}")), 4)
}

/// A fresh database on that server.
pub fn on_server(server: &str, threads: usize) -> Ground {
    on(database(server), threads)
}

fn on(url: String, threads: usize) -> Ground {
    ground(Db::open(&DbOptions { url: url.clone(), threads }).unwrap(), "postgres", None, Some(url))
}

/// Makes an empty database on a server and answers its address.
pub fn database(server: &str) -> String {
    created(server, "")
}

fn created(server: &str, how: &str) -> String {
    let name = format!("store_{}", unique());
    postgres(server).batch_execute(&format!("CREATE DATABASE {name} {how}")).unwrap();
    format!("{}/{name}", server.rsplit_once('/').unwrap().0)
}

/// A connection of the test's own.
pub fn postgres(url: &str) -> postgres::Client {
    postgres::Client::connect(url, postgres::NoTls).unwrap()
}

fn ground(db: Db, name: &'static str, sqlite: Option<PathBuf>, postgres: Option<String>) -> Ground {
    store::migrate::migrate(&db, None, NOW).unwrap();
    // The same on both engines: the order of search hits depends on it.
    let county = CountyId::generate(NOW, &mut Uncounted(chance(1)));
    db.write_blocking(county, move |tx| {
        let row = County {
            id: county,
            name: "嘉禾县".into(),
            division_code: "429990000000".into(),
            zone: "Asia/Shanghai".into(),
            host: None,
            phone: None,
            demo: true,
            created_at: NOW,
        };
        deed(tx, |deed| county::insert(deed, &row))
    })
    .unwrap();
    Ground { db, county, name, sqlite, postgres }
}

/// A PostgreSQL server of a test's own, which it may kill.
pub struct Server {
    folder: PathBuf,
    pub url: String,
}

impl Server {
    pub fn start() -> Self {
        let folder = PathBuf::from(variable("WUGONG_TEST_DIR")).join(format!("store_{}", unique()));
        let url = control("start", &folder);
        Self { folder, url }
    }
    /// Its address without the network.
    pub fn socket(&self) -> String {
        control("socket", &self.folder)
    }
    pub fn kill(&self) {
        control("kill9", &self.folder);
    }
    pub fn again(&self) {
        assert_eq!(control("again", &self.folder), self.url);
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        control("stop", &self.folder);
    }
}

fn control(command: &str, folder: &std::path::Path) -> String {
    let output = Command::new(variable("WUGONG_TEST_PG_CTL")).arg(command).arg(folder).output().unwrap();
    assert!(output.status.success(), "{command}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap().trim().to_owned()
}
