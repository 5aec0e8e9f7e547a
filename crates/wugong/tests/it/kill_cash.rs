//! The program is killed without a warning while 64 people book into one purse and approve, return, pay, take back and withdraw
//! its bills. Before each of the first kills, some of them begin a wave of `cash_contest`. Every acknowledged form has its one effect,
//! no other has any, and the invariants of the cash book hold.

use crate::cash_contest::{Contest, Course, WAVES, Who};
use crate::cash_history::{self, History, Step};
use crate::cash_rows::Rows;
use crate::kill::{Program, Server, verifies};
use crate::lot::{Lot, seeds};
use crate::town::{SECRET, Town};
use bench::http::{Connection, build_form_post_request};
use civic::cash::movement::{AccountFundPair, CashCategory, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::purse::FundPurpose;
use civic::cash::till::{self, CashOrBankKind};
use civic::id::{BillId, Entropy, MovementId, TillId};
use civic::money::Fen;
use civic::record::AuditVerb;
use civic::time::CountyTimeZone;
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use store::cash::purse;
use store::{Db, DbOptions, Tx};
use uuid::Uuid;

const PEOPLE: u32 = 64;
/// The fewest people who take part in a wave. The others go on with their bills.
const CONTENDERS: usize = 24;
/// The fen with which the book opens. They cover fewer bills than people approve at once.
const OPENING: i64 = 1200;
/// The steps that people try on a bill, by its place among the bills. The last is for those that the approver wrote.
const COURSES: [&[Step]; 5] = [
    &[Step::Approve, Step::Pay, Step::TakeBack, Step::Pay],
    &[Step::Approve, Step::Withdraw],
    &[Step::Approve, Step::Pay, Step::TakeBack, Step::Withdraw],
    &[Step::Return, Step::Approve, Step::Pay],
    &[Step::Approve, Step::Pay],
];
/// How long anything may take to come back. Only a program that never does gets there.
const PATIENCE: Duration = Duration::from_secs(120);

/// The book, and what the people outside know.
struct Outside {
    contest: Contest,
    address: SocketAddr,
    tills: [TillId; 2],
    bills: Vec<BillId>,
    day: String,
    /// The cookie and the forms' token of each [`Who`].
    sessions: [(String, String); 4],
    /// The amount in fen of each acknowledged movement that was typed today, and whether it was income.
    acknowledged: Mutex<BTreeMap<MovementId, (i64, bool)>>,
    /// The acknowledged steps of bills.
    steps: Mutex<Vec<(BillId, Step)>>,
    /// The courses of the wave that nobody has begun, and the number of those that have not ended.
    courses: Mutex<Vec<Course>>,
    unfinished: AtomicUsize,
    /// Set from a kill to the end of its wave. Everybody else waits then, which keeps the test short.
    catching_up: AtomicBool,
    stop: AtomicBool,
}

fn read<T: Send + 'static>(url: &str, f: impl Fn(&mut Tx<'_>) -> store::Result<T> + Send + 'static) -> T {
    let db = Db::open(&DbOptions { url: url.to_owned(), threads: 1 }).unwrap();
    db.read_blocking(installation::select_county(&db, None).unwrap().id, f).unwrap()
}

/// Gives the contest's book a cash box, own money and 64 bills that wait for the keeper. The program then takes the town's data over.
fn prepared(mut town: Town, lot: &mut Lot) -> (Program, Outside) {
    let now = installation::now();
    let (contest, visitors) = Contest::laid(&town, now, lot);
    assert!(town.now() == now, "the machine's clock stands before the days on which the road is built");
    let (cash, folder) = (contest.cash, town.app.setup().files.clone());
    let (cash_box, bills) = town.deed(move |deed| {
        let cash_box = till::open_till((deed.new_id(), cash.id), CashOrBankKind::CashBox, ("钱箱", ""), &[]).unwrap();
        deed.insert(&cash_box, AuditVerb::Create)?;
        let own =
            AccountFundPair { till: cash.bank, purse: purse::get_or_create_fund(deed, cash.id, FundPurpose::Own)?.id };
        let line = MovementDraft::new_incoming(
            own,
            Fen::new(OPENING),
            CashCategory::Opening,
            MovementCause::without_id(MovementCauseKind::Opening),
        );
        let voucher = Voucher::from_single_movement(cash.id, deed.today, line);
        store::cash::book_voucher(deed, &voucher)?.unwrap();
        Ok((cash_box.id, cash_history::checked(deed, &folder, (cash.id, cash.reporter), 64)?))
    });
    let (data, address) = (std::mem::take(&mut town.data), crate::program::free_address());
    std::fs::write(data.join("secret"), SECRET).unwrap();
    let outside = Outside {
        contest,
        address,
        tills: [cash.bank, cash_box],
        bills,
        day: town.today().to_string(),
        sessions: visitors.map(|who| (who.cookie(web::SESSION_COOKIE).unwrap(), who.csrf())),
        acknowledged: Mutex::default(),
        steps: Mutex::default(),
        courses: Mutex::default(),
        unfinished: AtomicUsize::new(0),
        catching_up: AtomicBool::new(false),
        stop: AtomicBool::new(false),
    };
    (Program { data, database: town.url.clone(), address, child: None }, outside)
}

impl Outside {
    /// Sends a form again until it is answered. Answers the status, with the address of a redirect or else the page.
    async fn send(
        &self,
        connection: &mut Option<Connection>,
        by: Who,
        path: &str,
        fields: &[(&str, &str)],
    ) -> (u16, String) {
        let request =
            String::from_utf8(build_form_post_request(path, &self.address.to_string(), "10.0.0.1", fields)).unwrap();
        let cookie = format!("\r\ncookie: {}={}\r\n", web::SESSION_COOKIE, self.sessions[by as usize].0);
        let (request, began) = (request.replacen("\r\n", &cookie, 1).into_bytes(), Instant::now());
        loop {
            assert!(began.elapsed() < PATIENCE, "{path} is never answered");
            if connection.is_none() {
                *connection = Connection::open(self.address).await.ok();
            }
            if let Some(open) = connection.as_mut() {
                let answer = open.send(&request).await.ok().map(|answer| match answer.header("location") {
                    Some(to) => (answer.status, to.to_owned()),
                    None => (answer.status, String::from_utf8_lossy(&answer.body()).into_owned()),
                });
                match answer {
                    Some((503, _)) => {}
                    Some(answer) => return answer,
                    None => *connection = None,
                }
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    /// Sends courses of the wave while any are left.
    async fn contend(&self, connection: &mut Option<Connection>) {
        loop {
            let course = self.courses.lock().unwrap().pop();
            match course {
                Some(course) => {
                    for sent in &course {
                        let key = installation::OsEntropy.key().to_string();
                        let fields = sent.fields(&key, &self.sessions[sent.by as usize].1);
                        let (status, page) = self.send(connection, sent.by, &sent.path, &fields).await;
                        self.contest.note(sent, status, &page);
                    }
                    self.unfinished.fetch_sub(1, Ordering::SeqCst);
                }
                None if self.catching_up.load(Ordering::SeqCst) => tokio::time::sleep(Duration::from_millis(20)).await,
                None => return,
            }
        }
    }
}

/// One person books income or draws cash, then tries two steps of a bill, and in between takes part in a wave.
/// Two people race through the same bills, and pay from different tills.
async fn person(number: u32, outside: Arc<Outside>) {
    let (enter, [bank, cash_box]) =
        (format!("{}/enter", outside.contest.cash.path()), outside.tills.map(|id| id.to_string()));
    let (pair, till) = (usize::try_from(number / 2).unwrap(), outside.tills[usize::from(number.is_multiple_of(2))]);
    let mut course = Vec::new();
    for at in [pair, pair + 32] {
        course.extend(COURSES[at % 5].iter().map(|step| (outside.bills[at], *step)));
    }
    let (mut course, mut connection) = (course.into_iter().cycle(), None);
    for turn in (1_u32..).take_while(|_| !outside.stop.load(Ordering::SeqCst)) {
        outside.contend(&mut connection).await;
        // People draw more than comes in, so the bank is often too short.
        let income = (number + turn).is_multiple_of(2);
        let fen = i64::from((number * 7 + turn * 13) % if income { 50 } else { 99 } + 1);
        let form = Uuid::from_u64_pair(u64::from(number) + 1, turn.into()).to_string();
        let step = if turn % 3 == 1 { None } else { course.next() };
        let (path, own) = match step {
            Some((bill, step)) => step.form(bill, till, &outside.day),
            None => {
                let fields = vec![
                    ("kind", if income { "in" } else { "tills" }.to_owned()),
                    ("item", "interest".to_owned()),
                    ("purse", "own".to_owned()),
                    ("till", bank.clone()),
                    ("to", cash_box.clone()),
                    ("amount", format!("0.{fen:02}")),
                    ("day", outside.day.clone()),
                ];
                (enter.clone(), fields)
            }
        };
        let mut fields = vec![("form", form.as_str()), ("csrf", outside.sessions[Who::Keeper as usize].1.as_str())];
        fields.extend(own.iter().map(|(name, value)| (*name, value.as_str())));
        let (status, said) = outside.send(&mut connection, Who::Keeper, &path, &fields).await;
        match status {
            303 if step.is_some() => outside.steps.lock().unwrap().extend(step),
            303 => {
                let id = said.split(['/', '?']).find_map(MovementId::parse).unwrap();
                assert!(outside.acknowledged.lock().unwrap().insert(id, (fen, income)).is_none());
            }
            422 if step.is_some() || !income => {}
            _ => panic!("{status}: {said}"),
        }
    }
}

fn under_load(town: Town, mut kill: impl FnMut(&mut Program, usize)) {
    let seed = seeds(&[installation::OsEntropy.below(u64::MAX)]).0[0];
    eprintln!("WUGONG_TEST_SEED={seed}");
    let mut lot = Lot::new(seed);
    let (mut program, outside) = prepared(town, &mut lot);
    let (outside, url, log) = (Arc::new(outside), program.database.clone(), program.data.join("log"));
    let book = outside.contest.cash.id;
    let history = || read(&url, move |tx| History::read(tx, book));
    program.start();
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
    let people: Vec<_> = (0..PEOPLE).map(|n| runtime.spawn(person(n, outside.clone()))).collect();
    let count = || {
        let typed = outside.acknowledged.lock().unwrap().len();
        let steps = outside.steps.lock().unwrap().len();
        typed + steps + outside.contest.answered()
    };
    let reached = |step: &Step| outside.steps.lock().unwrap().iter().any(|(_, done)| done == step);
    let until = |done: &dyn Fn() -> bool| {
        let began = Instant::now();
        while !done() {
            let goes_on = began.elapsed() < PATIENCE && people.iter().all(|one| !one.is_finished());
            assert!(goes_on, "{}", std::fs::read_to_string(&log).unwrap_or_default());
            std::thread::sleep(Duration::from_millis(5));
        }
    };
    let mut kills = 0;
    let mut round = |wave: Vec<Course>| {
        // The last wave waits until every kind of step was taken.
        until(&|| kills + 1 != WAVES || Step::ALL.iter().all(reached));
        let before = count();
        outside.unfinished.store(wave.len(), Ordering::SeqCst);
        *outside.courses.lock().unwrap() = wave;
        until(&|| count() >= before + 64);
        std::thread::sleep(Duration::from_millis(installation::OsEntropy.below(120)));
        kill(&mut program, kills);
        kills += 1;
        outside.catching_up.store(true, Ordering::SeqCst);
        until(&|| outside.unfinished.load(Ordering::SeqCst) == 0);
        outside.catching_up.store(false, Ordering::SeqCst);
        history().is_sound();
    };
    let rows = || (read(&url, Rows::read), CountyTimeZone::china().local_day_of(installation::now()));
    outside.contest.run(&mut lot, CONTENDERS, rows, &mut round);
    let (after_waves, _) = rows();
    let rounds = std::env::var("WUGONG_TEST_KILLS").ok().map_or(WAVES, |text| text.parse().unwrap());
    for _ in WAVES..rounds {
        round(Vec::new());
    }
    outside.stop.store(true, Ordering::SeqCst);
    runtime.block_on(async {
        for person in people {
            person.await.unwrap();
        }
    });
    program.kill();

    let history = history();
    let typed = history
        .journal
        .iter()
        .filter(|one| one.cause.kind == MovementCauseKind::Typed && one.day.to_string() == outside.day);
    let kept: BTreeMap<_, _> = typed.map(|one| (one.id, (one.amount.as_i64(), one.from.is_none()))).collect();
    assert_eq!(kept, *outside.acknowledged.lock().unwrap());
    history.is_sound();
    history.has_only(&outside.steps.lock().unwrap());
    rows().0.keep_the_limits(&after_waves);
    verifies(&program);
    println!("{} forms answered, {kills} kills", count());
}

#[test]
#[ignore = "outage: disturbs running servers"]
fn a_program_killed_while_64_people_book_keeps_every_acknowledged_movement_once() {
    under_load(Town::on_sqlite(), |program, _| {
        program.kill();
        program.start();
    });
}

#[test]
#[ignore = "outage: disturbs running servers"]
fn a_program_and_its_postgresql_killed_in_turns_keep_every_acknowledged_movement_once() {
    let server = Server::start();
    under_load(Town::on_own_postgres(&server.url), |program, round| {
        if round % 2 == 0 {
            program.kill();
            program.start();
        } else {
            server.control("kill9");
            server.control("again");
        }
    });
}
