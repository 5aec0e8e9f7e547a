//! The worker wakes for work, and an idle one costs the same with any number of counties. Stories move both of its clocks by hand.

use crate::town::{Town, on_both_unshared};
use civic::id::{CountyId, JobId};
use civic::people::place::{Place, PlaceAbbreviation, PlaceCode};
use civic::record::{Actor, AuditVerb};
use civic::time::{Day, Timestamp};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use store::agenda::BackgroundWork;
use store::messages::TextMessage;
use store::people::county::County;
use store::{Db, DbOptions, Error, UnauditedWriteReason, UnitOfWork};
use wugong::messages::{MessageTransport, SendFailure};
use wugong::work::{MonotonicClock, PENDING_WORK_SCAN_INTERVAL_MS, PeriodicWorkLastRunTimes, WorkSchedule, Worker};

#[derive(Default)]
struct Phones(Mutex<Vec<String>>);

impl MessageTransport for Phones {
    fn send(&self, _: JobId, message: &TextMessage) -> Result<(), SendFailure> {
        self.0.lock().unwrap().push(message.to.clone());
        Ok(())
    }
}

/// What the worker's threads do, on the story's own thread.
pub struct Threads {
    worker: Worker,
    seals: WorkSchedule,
    jobs: WorkSchedule,
    alerts: WorkSchedule,
    requests: WorkSchedule,
    last: PeriodicWorkLastRunTimes,
    steady: Arc<AtomicU64>,
    phones: Phones,
}

impl Threads {
    /// A worker that has made its first surveys.
    pub fn new(town: &Town) -> Self {
        let (worker, steady) = (Worker::new(town.app.clone()), Arc::new(AtomicU64::new(0)));
        let shared = steady.clone();
        let clock: MonotonicClock = Arc::new(move || shared.load(Ordering::SeqCst));
        let [seals, jobs, alerts, requests] =
            [BackgroundWork::Seal, BackgroundWork::Jobs, BackgroundWork::Alerts, BackgroundWork::Exchange]
                .map(|work| WorkSchedule::new(&worker, work, clock.clone()));
        let mut threads = Self {
            worker,
            seals,
            jobs,
            alerts,
            requests,
            last: PeriodicWorkLastRunTimes::default(),
            steady,
            phones: Phones::default(),
        };
        threads.run();
        threads
    }

    /// Does all that is due, and answers the phones that got a message.
    pub fn run(&mut self) -> Vec<String> {
        while self.worker.run_next_county_jobs(&mut self.jobs, &mut self.alerts, &self.phones) {}
        while self.worker.sync_next_county_open311(&mut self.requests) {}
        while self.worker.seal_next_county_audit_entries(&mut self.seals) {}
        std::mem::take(&mut *self.phones.0.lock().unwrap())
    }

    /// Moves the steady clock, which times pauses and surveys.
    pub fn pass(&self, millis: u64) {
        self.steady.fetch_add(millis, Ordering::SeqCst);
    }

    /// The statements of so many times ten minutes.
    fn idle(&mut self, town: &Town, times: u32) -> u64 {
        let before = town.db.statement_count();
        for _ in 0..times {
            town.wait_minutes(10);
            self.pass(600_000);
            self.run();
            self.worker.run_due_periodic_work(&mut self.last, &|| false).unwrap();
        }
        town.db.statement_count() - before
    }
}

/// One more county, with the code `4298NN000000` and the host `cN.test`.
pub fn county(town: &Town, n: u32) -> CountyId {
    let (id, now, today, chance): (CountyId, _, _, _) = (town.id(), town.now(), town.today(), town.chance());
    let row = County {
        id,
        name: "云渡县".to_owned(),
        division_code: format!("4298{n:02}000000"),
        zone: "Asia/Shanghai".to_owned(),
        host: Some(format!("c{n}.test")),
        phone: None,
        demo: true,
        created_at: now,
    };
    let code = PlaceCode::parse(&row.division_code).unwrap();
    let root = Place {
        id: town.id(),
        kind: code.inferred_kind(),
        code,
        name: row.name.clone(),
        abbreviation: PlaceAbbreviation::parse("YD"),
        parent: None,
        valid_from: Day::new(2020, 1, 1).unwrap(),
        valid_until: None,
        became: None,
        listed_name: None,
        phone: None,
        declines_cashbook: false,
        version: 1,
    };
    let made: Result<(), Error> = town.db.write_blocking(id, move |tx| {
        let mut chance = chance.clone();
        let mut deed = UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, now, today, &mut chance);
        store::people::county::insert(&mut deed, &row)?;
        deed.insert(&root, AuditVerb::Create)?;
        deed.finish(())
    });
    made.unwrap();
    id
}

/// Queues a message through `db`.
pub fn queue(town: &Town, db: &Db, county: CountyId, to: &'static str, due: Timestamp) {
    let (now, chance) = (town.now(), town.chance());
    db.write_blocking(county, move |tx| {
        store::messages::enqueue_at(tx, &crate::work::plain(to, "明天修路。"), due, now, &mut chance.clone())?;
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Job, ()))
    })
    .unwrap();
}

/// The database as another process has it.
fn other_process(town: &Town) -> Db {
    Db::open(&DbOptions { url: town.url.clone(), threads: 1 }).unwrap()
}

const PHONE: &str = "13900001234";
const OTHER: &str = "13900005678";

#[test]
fn an_idle_worker_runs_as_many_statements_for_nine_counties_as_for_one() {
    on_both_unshared(|town| {
        let mut threads = Threads::new(town);
        threads.idle(town, 3);
        let one = threads.idle(town, 6);
        for n in 1..=8 {
            let id = county(town, n);
            queue(town, &town.db, id, PHONE, town.now().plus_seconds(86_400));
        }
        assert!(threads.idle(town, 3) > one, "new counties get their rounds");
        assert_eq!(threads.idle(town, 6), one);
        assert_eq!(town.statements(|| threads.run()).1, 0, "between surveys it asks nothing");

        town.public_matter(town.hamlet, "西巷积水");
        assert!(threads.idle(town, 6) > one + 10, "a deed brings a round");
        assert_eq!(town.read(store::record::verify::count_unsealed), 0);
        assert_eq!(threads.idle(town, 6), one);
    });
}

#[test]
fn a_commit_wakes_the_worker_and_later_work_waits_for_its_time_without_a_statement() {
    on_both_unshared(|town| {
        let mut threads = Threads::new(town);
        queue(town, &town.db, town.county, OTHER, town.now().plus_seconds(120));
        queue(town, &town.db, town.county, PHONE, town.now());
        town.public_matter(town.hamlet, "西巷积水");
        threads.pass(1_000);
        assert_eq!(threads.run(), [PHONE]);
        assert_eq!(town.read(store::record::verify::count_unsealed), 0);
        town.wait_minutes(1);
        assert_eq!(town.statements(|| threads.run()), (Vec::new(), 0));
        town.wait_minutes(1);
        assert_eq!(threads.run(), [OTHER]);
    });
}

#[test]
fn a_survey_finds_a_lost_hint_in_a_new_county_and_the_job_of_a_dead_worker() {
    on_both_unshared(|town| {
        let mut threads = Threads::new(town);
        let (id, silent, now) = (county(town, 1), other_process(town), town.now());
        queue(town, &silent, id, PHONE, now);
        queue(town, &silent, town.county, OTHER, now);
        let claimed = silent.write_blocking(town.county, move |tx| {
            let job = store::jobs::list_due(tx, now, 1)?.remove(0);
            let claimed = store::jobs::try_claim(tx, &job, now)?;
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Job, claimed))
        });
        assert!(claimed.unwrap());
        assert!(threads.run().is_empty());
        threads.pass(PENDING_WORK_SCAN_INTERVAL_MS);
        assert_eq!(threads.run(), [PHONE]);
        town.wait_minutes(1);
        assert_eq!(threads.run(), [OTHER]);
    });
}

/// The steady clock stands still, so only a hint can bring the message.
fn hinted(threads: &mut Threads) -> Vec<String> {
    for _ in 0..600 {
        let sent = threads.run();
        if !sent.is_empty() {
            return sent;
        }
        threads.jobs.wait_for_hint(Duration::from_millis(100));
    }
    Vec::new()
}

#[test]
fn another_process_wakes_the_worker_and_so_does_a_connection_that_comes_back() {
    on_both_unshared(|town| {
        let mut threads = Threads::new(town);
        let _listener = town.db.listen_for_hints();
        // The listener rings once when it stands.
        threads.jobs.wait_for_hint(Duration::from_secs(60));
        threads.run();
        let command = other_process(town);
        command.start_sending_hints();
        queue(town, &command, town.county, PHONE, town.now());
        drop(command);
        assert_eq!(hinted(&mut threads), [PHONE]);

        if town.engine == "postgres" {
            let mut client = postgres::Client::connect(&town.url, postgres::NoTls).unwrap();
            queue(town, &other_process(town), town.county, OTHER, town.now());
            let end = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND query LIKE 'LISTEN%'";
            assert_eq!(client.query(end, &[]).unwrap().len(), 1);
            assert_eq!(hinted(&mut threads), [OTHER]);
        }
    });
}

#[test]
fn a_busy_county_takes_turns_with_the_others() {
    on_both_unshared(|town| {
        let quiet = county(town, 1);
        let mut threads = Threads::new(town);
        for _ in 0..45 {
            queue(town, &town.db, town.county, PHONE, town.now());
        }
        assert!(threads.worker.run_next_county_jobs(&mut threads.jobs, &mut threads.alerts, &threads.phones));
        queue(town, &town.db, quiet, OTHER, town.now());
        let sent = threads.run();
        assert_eq!((sent.len(), sent.iter().position(|to| to == OTHER)), (46, Some(20)));
    });
}
