//! A primary and its synchronous standby, both in the program's address.

use crate::kill::{Program, Server, verifies};
use crate::program::{Place, free_address};
use bench::http::{Connection, build_form_post_request};
use bench::province::counties::{self, AcknowledgedNeed};
use civic::id::CountyId;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Barrier, Mutex};
use std::time::{Duration, Instant};
use store::form_key::{self, IdempotencyKeyStatus};
use store::{Db, DbOptions, UnauditedWriteReason};
use uuid::Uuid;

const COUNTIES: usize = 3;
const PEOPLE: usize = 12;
const THREADS: usize = 3;
/// Only what never happens takes this long.
const PATIENCE: Duration = Duration::from_secs(120);

/// Waits until `done` says so.
pub fn until(what: &str, mut done: impl FnMut() -> bool) {
    let began = Instant::now();
    while !done() {
        assert!(began.elapsed() < PATIENCE, "never: {what}");
        std::thread::sleep(Duration::from_millis(20));
    }
}

/// `127.0.0.1:port`.
fn host(server: &Server) -> &str {
    server.url.split(['@', '/']).nth(3).unwrap()
}

fn both(first: &Server, second: &Server) -> String {
    format!("postgres://wugong@{},{}/postgres?target_session_attrs=read-write", host(first), host(second))
}

fn open(url: &str, threads: usize) -> Db {
    Db::open(&DbOptions { url: url.to_owned(), threads }).unwrap()
}

#[derive(Default)]
struct Outside {
    slips: Mutex<Vec<AcknowledgedNeed>>,
    /// Needs that were acknowledged, for each person.
    acknowledged: [AtomicUsize; PEOPLE],
    /// People who were told to try again.
    refused: [AtomicBool; PEOPLE],
    stop: AtomicBool,
}

/// Sends needs, and each form again until it is acknowledged. The program must answer every request, with a slip or with "try again".
async fn person(address: SocketAddr, number: usize, outside: Arc<Outside>) {
    let county = number % COUNTIES;
    let (host, village) = (counties::county_host(county), counties::village_code(county, 0, number));
    let mut connection = Connection::open(address).await.unwrap();
    let mut turn = 0_u64;
    while !outside.stop.load(Ordering::SeqCst) {
        turn += 1;
        let form = Uuid::from_u64_pair(number as u64 + 1, turn).to_string();
        let what = format!("一下雨，{number}号门前的巷子就淹，第{turn}回说了");
        let fields = [
            ("form", form.as_str()),
            ("for", ""),
            ("at", &village),
            ("what", &what),
            ("where", "村口"),
            ("reply", "slip"),
        ];
        let request =
            build_form_post_request("/need", &host, &format!("10.{number}.{}.{}", turn / 250, turn % 250), &fields);
        let slip = loop {
            let answer = connection.send(&request).await.unwrap();
            if answer.status == 303 {
                break AcknowledgedNeed::from_location_header(answer.header("location").unwrap(), county, &what)
                    .unwrap();
            }
            assert_eq!(answer.status, 503, "{}", String::from_utf8_lossy(&answer.body()));
            outside.refused[number].store(true, Ordering::SeqCst);
            // An answer that came early may have closed its connection.
            tokio::time::sleep(Duration::from_millis(30)).await;
            connection = Connection::open(address).await.unwrap();
        };
        outside.slips.lock().unwrap().push(slip);
        outside.acknowledged[number].fetch_add(1, Ordering::SeqCst);
    }
}

#[test]
#[ignore = "outage: disturbs running servers"]
fn a_lost_primary_and_a_promoted_standby_keep_every_acknowledged_need_once() {
    let (place, primary) = (Place::new(), Server::start());
    let (db, mut slips) = (open(&primary.url, 1), Vec::new());
    store::migrate::migrate(&db, None, installation::now()).unwrap();
    let all: Vec<_> =
        (0..COUNTIES).map(|number| counties::create_county(&db, number, 1, &mut slips).unwrap()).collect();
    drop(db);
    let standby = primary.standby();
    // The standby comes first, so that the program has to pass it by.
    let database = both(&standby, &primary);
    let mut program = Program { data: place.0.clone(), database, address: free_address(), child: None };
    program.start();
    let doctor = || String::from_utf8(program.command(&["doctor"]).output().unwrap().stdout).unwrap();
    let said = doctor();
    assert!(said.contains(&format!("{} takes writes and waits for a standby", host(&primary))), "{said}");
    assert!(said.contains(&format!("{} answers and is read-only", host(&standby))), "{said}");

    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap();
    let outside = Arc::new(Outside { slips: Mutex::new(slips), ..Outside::default() });
    let people: Vec<_> =
        (0..PEOPLE).map(|number| runtime.spawn(person(program.address, number, outside.clone()))).collect();
    let everybody = |what: &str, done: &dyn Fn(usize) -> bool| {
        until(what, || {
            assert!(people.iter().all(|person| !person.is_finished()), "somebody gave up\n{}", program.log());
            (0..PEOPLE).all(done)
        });
    };
    let count = |number: usize| outside.acknowledged[number].load(Ordering::SeqCst);
    everybody("needs on the primary", &|number| count(number) >= 4);
    outside.refused.iter().for_each(|refused| refused.store(false, Ordering::SeqCst));
    primary.control("kill9");
    everybody("the page that says to try again", &|number| outside.refused[number].load(Ordering::SeqCst));
    let before: Vec<usize> = (0..PEOPLE).map(count).collect();
    standby.control("promote");
    everybody("needs on the promoted standby", &|number| count(number) >= before[number] + 4);
    outside.stop.store(true, Ordering::SeqCst);
    for person in people {
        runtime.block_on(person).unwrap();
    }

    let db = open(&program.database, 1);
    installation::unlock_database(&db, &program.data.join("secret"));
    assert_eq!(counties::count_need_mismatches(&db, &all, 1, &outside.slips.lock().unwrap()).unwrap(), 0);
    until("the worker seals again", || {
        all.iter().all(|county| !db.read_blocking(county.id, store::record::seal::has_unsealed_entries).unwrap())
    });
    verifies(&program);
    let said = doctor();
    assert!(said.contains(&format!("{} takes writes and waits for no standby", host(&standby))), "{said}");
    assert!(said.contains(&format!("{}: ", host(&primary))), "{said}");
    assert!(program.child.as_mut().unwrap().try_wait().unwrap().is_none(), "the program never ended");
}

/// A write as a form does it. Answers whether it was new.
fn press(db: &Db, county: CountyId, form: u128) -> store::Result<bool> {
    db.write_blocking(county, move |tx| {
        let fresh = form_key::get_idempotency_key_status(tx, "me", Uuid::from_u128(form), [1; 32])?
            == IdempotencyKeyStatus::Fresh;
        if fresh {
            form_key::insert_response(tx, "me", Uuid::from_u128(form), [1; 32], "/there", installation::now())?;
        }
        Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, fresh))
    })
}

/// Reads a form's key on all connections of the pool at once.
fn every_thread_finds(db: &Db, county: CountyId, form: u128) -> bool {
    let together = Arc::new(Barrier::new(THREADS));
    let (found, answers) = std::sync::mpsc::channel();
    for _ in 0..THREADS {
        let (db, together, found) = (db.clone(), together.clone(), found.clone());
        std::thread::spawn(move || {
            let read = db.read_blocking(county, move |tx| {
                together.wait();
                form_key::find_stored_response(tx, "me", Uuid::from_u128(form))
            });
            let _ = found.send(read);
        });
    }
    (0..THREADS).all(|_| answers.recv_timeout(PATIENCE).unwrap().unwrap().is_some())
}

#[test]
#[ignore = "outage: disturbs running servers"]
fn a_form_sent_again_waits_for_the_standby_and_a_primary_that_turns_read_only_is_left() {
    let primary = Server::start();
    let db = open(&primary.url, 1);
    store::migrate::migrate(&db, None, installation::now()).unwrap();
    let county = counties::create_county(&db, 0, 1, &mut Vec::new()).unwrap().id;
    let standby = primary.standby();
    let db = open(&both(&primary, &standby), THREADS);
    let mut admin = postgres::Client::connect(&primary.url, postgres::NoTls).unwrap();
    let waiting = "SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND application_name LIKE 'wugong %'";
    let spawn = || {
        let db = db.clone();
        std::thread::spawn(move || press(&db, county, 1))
    };

    // Its wait for the standby is ended, so the first press stands on the primary alone.
    standby.control("halt");
    let first = spawn();
    until("the first press waits", || admin.execute(waiting, &[]).unwrap() == 1);
    admin.batch_execute(&format!("SELECT pg_terminate_backend(pid, 60000) FROM ({waiting}) AS waiting")).unwrap();
    assert_eq!(first.join().unwrap(), Err(store::Error::Busy));
    let second = spawn();
    until("the second press waits", || {
        assert!(!second.is_finished(), "it was acknowledged without the standby");
        admin.execute(waiting, &[]).unwrap() == 1
    });
    standby.control("again");
    assert_eq!(second.join().unwrap(), Ok(false));

    assert!(every_thread_finds(&db, county, 1));
    admin.batch_execute("ALTER SYSTEM SET default_transaction_read_only = on").unwrap();
    admin.batch_execute("SELECT pg_reload_conf()").unwrap();
    // The server's processes take the new setting up one after the other.
    let mut form = 1;
    until("the primary refuses writes", || {
        (0..12).all(|_| {
            form += 1;
            press(&db, county, form) == Err(store::Error::Busy)
        })
    });
    assert!(every_thread_finds(&db, county, 1), "reading goes on while no server takes writes");
    standby.control("promote");
    assert_eq!(press(&db, county, 0), Ok(true));
    assert!(every_thread_finds(&db, county, 0), "no thread reads from the old primary");
}
