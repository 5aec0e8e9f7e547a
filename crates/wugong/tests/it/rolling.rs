//! An upgrade without stopping, while people send needs to both programs.
//!
//! The program before is the binary. The program after runs in this process: the same site and worker, with further migrations of the
//! test's own. So the test does not depend on the last real migration. Unlike a real newer program, it also serves before they run.

use crate::kill::{Outside, Program, Server, every_acknowledged_need_is_there_once, person, verifies};
use crate::program::free_address;
use crate::standby::until;
use app::App;
use bench::http::{Connection, build_get_request};
use civic::id::CountyId;
use installation::now;
use installation::settings::{Flags, Settings};
use std::net::SocketAddr;
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use store::migrate::{self, Migration, ServerOrMigrationLock};
use store::{Db, Error, UnauditedWriteReason};
use tokio::runtime::Runtime;
use tokio::task::JoinHandle;
use wugong::work::{Worker, WorkerHandle};

/// People on each side.
const PEOPLE: usize = 6;
/// Needs that each side must acknowledge between two steps of the upgrade.
const BETWEEN: usize = 2 * PEOPLE;

const LATER: [Migration; 5] = [
    Migration {
        number: 9001,
        name: "9001_need",
        text: "-- Only adds.\nALTER TABLE need ADD COLUMN later BIGINT NOT NULL DEFAULT 0;",
    },
    Migration { number: 9002, name: "9002_entry", text: "-- Only adds.\nALTER TABLE entry ADD COLUMN later TEXT;" },
    Migration { number: 9003, name: "9003_wait", text: "-- Only adds.\nALTER TABLE wait ADD COLUMN later TEXT;" },
    Migration {
        number: 9004,
        name: "9004_index",
        text: "-- Only adds.\nCREATE INDEX need_later ON need (county_id, later);",
    },
    Migration {
        number: 9005,
        name: "9005_table",
        text:
            "-- Only adds.\nCREATE TABLE later (county_id UUID NOT NULL, id UUID NOT NULL, PRIMARY KEY (county_id, id),
                   FOREIGN KEY (county_id, id) REFERENCES need (county_id, id));",
    },
];
const STOPS: Migration =
    Migration { number: 9006, name: "9006_stops", text: "-- Stop all servers: a table goes.\nDROP TABLE later;" };

fn runtime() -> Runtime {
    tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap()
}

/// The program after, put together as `wugong serve` does it.
struct After {
    runtime: Runtime,
    app: App,
    worker: WorkerHandle,
    _presence: ServerOrMigrationLock,
}

impl After {
    fn start(settings: &Settings, db: &Db, address: SocketAddr) -> Self {
        let presence = migrate::acquire_server_presence_lock(db).unwrap();
        let app = wugong::serve::build_app(settings, db, None, format!("http://{address}")).unwrap();
        let worker = Worker::new(app.clone()).start(wugong::messages::build_transport(settings));
        let after = Self { runtime: runtime(), app, worker, _presence: presence };
        after.listen(address);
        after
    }

    fn listen(&self, address: SocketAddr) {
        let listener = self.runtime.block_on(tokio::net::TcpListener::bind(address)).unwrap();
        let pages = site::build_router(self.app.clone()).into_make_service_with_connect_info::<SocketAddr>();
        self.runtime.spawn(async move { axum::serve(listener, pages).await });
    }

    fn stop(self) {
        drop(self.runtime);
        self.worker.stop();
    }
}

/// The program after writes into what it added: it takes up the needs that it has not seen yet, and says how many.
fn take_up(db: &Db, county: CountyId) -> u64 {
    let written = db.write_blocking(county, |tx| {
        tx.execute(
            "INSERT INTO later (county_id, id) SELECT county_id, id FROM need WHERE county_id = $1 AND later = 0",
            &[],
        )?;
        let rows = tx.execute("UPDATE need SET later = 1 WHERE county_id = $1 AND later = 0", &[])?;
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, rows))
    });
    written.unwrap()
}

/// The people who send needs to one address. Any answer but "saved" or "try again" fails the test.
struct Side {
    address: SocketAddr,
    outside: Arc<Outside>,
    people: Vec<JoinHandle<()>>,
}

impl Side {
    fn start(load: &Runtime, address: SocketAddr, numbers: Range<usize>) -> Self {
        let outside = Arc::new(Outside::default());
        let people = numbers.map(|number| load.spawn(person(address, number, outside.clone()))).collect();
        Self { address, outside, people }
    }

    /// Waits until further needs are acknowledged, and answers the path of a slip among them.
    fn new_slip(&self) -> String {
        let known = self.outside.acknowledged.lock().unwrap().clone();
        until("further needs are acknowledged", || {
            assert!(self.people.iter().all(|person| !person.is_finished()), "somebody gave up at {}", self.address);
            self.outside.count.load(Ordering::SeqCst) >= known.len() + BETWEEN
        });
        let all = self.outside.acknowledged.lock().unwrap();
        let (_, to) = all.iter().find(|(form, _)| !known.contains_key(*form)).unwrap();
        to.split('?').next().unwrap().to_owned()
    }

    fn shows(&self, load: &Runtime, slip: &str) {
        let (status, page) = load.block_on(async {
            let mut connection = Connection::open(self.address).await.unwrap();
            let answer = connection.send(&build_get_request(slip, &self.address.to_string())).await.unwrap();
            (answer.status, String::from_utf8(answer.body()).unwrap())
        });
        assert!(status == 200 && page.contains(&format!("{slip}/slip")), "{slip} at {}: {page}", self.address);
    }

    /// Lets each person finish the form that is under way.
    fn stop(self, load: &Runtime) -> Arc<Outside> {
        self.outside.stop.store(true, Ordering::SeqCst);
        for person in self.people {
            load.block_on(person).unwrap();
        }
        self.outside
    }
}

/// Ends the server as its service manager does.
fn terminate(program: &mut Program) {
    let child = program.child.as_mut().unwrap();
    assert!(std::process::Command::new("kill").args(["-TERM", &child.id().to_string()]).status().unwrap().success());
    until("the program before ends", || child.try_wait().unwrap().is_some());
    assert!(child.wait().unwrap().success(), "{}", program.log());
    program.child = None;
}

fn upgraded_under_load(mut before: Program) {
    let flags = Flags {
        data: Some(before.data.display().to_string()),
        database: Some(before.database.clone()),
        behind_proxy: Some("true".to_owned()),
        ..Flags::default()
    };
    let settings = Settings::from_sources(&flags, &Default::default(), None).unwrap();
    let (db, address) = (installation::open_database(&settings).unwrap(), free_address());
    let county = installation::select_county(&db, None).unwrap().id;
    let after = After::start(&settings, &db, address);
    before.start();
    let load = runtime();
    let (old, new) = (Side::start(&load, before.address, 0..PEOPLE), Side::start(&load, address, PEOPLE..2 * PEOPLE));
    let both_serve = || {
        new.shows(&load, &old.new_slip());
        old.shows(&load, &new.new_slip());
    };
    both_serve();

    let with_stop = [LATER.as_slice(), &[STOPS]].concat();
    let refused = migrate::migrate_with_extra_migrations(&db, None, &with_stop, now()).unwrap_err().to_string();
    assert!(refused.contains("9006_stops") && refused.contains("Stop all servers"), "{refused}");
    // One at a time, so that both programs meet each schema with statements that they prepared under the one before.
    for known in 1..=LATER.len() {
        assert_eq!(migrate::migrate_with_extra_migrations(&db, None, &LATER[..known], now()), Ok(1));
        both_serve();
    }
    let taken = take_up(&db, county);
    assert!(taken > 0);

    // The program before backs up what it does not know, and starts again on the newer schema.
    let archive = before.data.join("by-the-program-before.zip");
    let saved = before.command(&["backup", archive.to_str().unwrap()]).output().unwrap();
    assert!(saved.status.success(), "{}", String::from_utf8_lossy(&saved.stderr));
    before.kill();
    before.start();
    both_serve();

    // The program after takes over the address, as a proxy would arrange it. Forms that got no answer come to it again.
    terminate(&mut before);
    after.listen(before.address);
    both_serve();
    let (all, more) = (old.stop(&load), new.stop(&load));
    all.acknowledged.lock().unwrap().append(&mut more.acknowledged.lock().unwrap());
    until("the worker of the program after seals", || {
        !db.read_blocking(county, store::record::seal::has_unsealed_entries).unwrap()
    });
    after.stop();

    every_acknowledged_need_is_there_once(&before, &all);
    assert_eq!(taken + take_up(&db, county), all.acknowledged.lock().unwrap().len() as u64);
    verifies(&before);
    let manifest = wugong::archive::BackupReader::open(&archive).unwrap().manifest;
    assert_eq!(manifest.schema.last().unwrap().1, "9005_table");
    assert_eq!(manifest.tables.iter().find(|table| table.name == "later").unwrap().rows, taken);

    // No server runs any more.
    assert_eq!(migrate::migrate_with_extra_migrations(&db, None, &with_stop, now()), Ok(1));
    let refused = before.command(&["serve"]).output().unwrap();
    assert_eq!(refused.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("newer program"));
}

#[test]
#[ignore = "outage: disturbs running servers"]
fn the_programs_before_and_after_a_migration_write_at_once_on_sqlite() {
    upgraded_under_load(Program::install("rolling-sqlite", None));
}

#[test]
#[ignore = "outage: disturbs running servers"]
fn the_programs_before_and_after_a_migration_write_at_once_on_postgresql() {
    let server = Server::start();
    upgraded_under_load(Program::install("rolling-postgres", Some(server.url.clone())));
}
