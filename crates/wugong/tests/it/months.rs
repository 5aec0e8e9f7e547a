//! Two years of one village. What has to happen on a day happens on that day, once, whatever happens to the program and to its clock:
//! it is started anew, its worker sleeps for weeks, somebody puts the clock back.
//!
//! Every day that is expected is reckoned here, from the sentences of the rules and a calendar that is counted out by hand, and never
//! asked of the program. Time jumps from one interesting moment to the next. `WUGONG_TEST_SEED=17 ./x test --all two_years` lives other
//! years.

use crate::lot::{Lot, cut_down, fresh, said, seeds};
use crate::meeting::{call_form, lane};
use crate::need::{code_of, filled, row};
use crate::page::Visitor;
use crate::promise;
use crate::resolution::{committee, object, post};
use crate::town::Town;
use civic::id::{HouseholdId, JobId, ResidentId};
use civic::lifecycle::work::PendingTaskKind;
use civic::rules::DecisionBody;
use civic::time::Timestamp;
use std::collections::BTreeMap;
use std::panic::AssertUnwindSafe;
use std::sync::{Arc, Mutex};
use store::lifecycle::work::{TaskListQuery, TaskListSortOrder, TaskListTab};
use store::messages::TextMessage;
use store::{Tx, args};
use uuid::Uuid;
use wugong::messages::MessageTransport;
use wugong::work::{JobOutcomeCounts, PeriodicWorkLastRunTimes, Worker};

/// A statement in which `whole` stands for the hot entries and those in the attic.
macro_rules! whole {
    ($sql:literal) => {
        concat!(
            "WITH whole AS (SELECT seq, at, turn, verb, noun, noun_id, post FROM entry WHERE county_id = $1
             UNION ALL SELECT seq, at, turn, verb, noun, noun_id, post FROM attic_entry WHERE county_id = $1) ",
            $sql
        )
    };
}

const SEEDS: [u64; 1] = [2];
/// Steps of a plan: two years, one every ten days.
const STEPS: usize = 73;
const MINUTE: i64 = 60_000;
const DAY: i64 = 24 * 60 * MINUTE;

// ---- a calendar counted out by hand ----

/// Days off by the notices for 2026 and by the lunar calendar for 2027, first and last.
const OFF: [(&str, &str); 13] = [
    ("2026-01-01", "2026-01-03"),
    ("2026-02-15", "2026-02-23"),
    ("2026-04-04", "2026-04-06"),
    ("2026-05-01", "2026-05-05"),
    ("2026-06-19", "2026-06-21"),
    ("2026-09-25", "2026-09-27"),
    ("2026-10-01", "2026-10-07"),
    ("2027-01-01", "2027-01-01"),
    ("2027-02-05", "2027-02-08"),
    ("2027-04-05", "2027-04-05"),
    ("2027-05-01", "2027-05-02"),
    ("2027-06-09", "2027-06-09"),
    ("2027-10-01", "2027-10-03"),
];
/// Mid-Autumn of 2027 is a single Wednesday.
const MOON: &str = "2027-09-15";
/// The last day of each quarter, and the day after it.
const QUARTERS: [(&str, &str); 8] = [
    ("2026-06-30", "2026-07-01"),
    ("2026-09-30", "2026-10-01"),
    ("2026-12-31", "2027-01-01"),
    ("2027-03-31", "2027-04-01"),
    ("2027-06-30", "2027-07-01"),
    ("2027-09-30", "2027-10-01"),
    ("2027-12-31", "2028-01-01"),
    ("2028-03-31", "2028-04-01"),
];
/// Weekends on which people work instead.
const WORKED: [&str; 6] = ["2026-01-04", "2026-02-14", "2026-02-28", "2026-05-09", "2026-09-20", "2026-10-10"];

/// Every day from 1 January 2026, a Thursday, to the end of 2029. A day is its place in this list.
struct Almanac(Vec<String>);

impl Almanac {
    fn new() -> Self {
        let mut days = Vec::new();
        for year in 2026..2030 {
            for (month, length) in
                (1..).zip([31, if year == 2028 { 29 } else { 28 }, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31])
            {
                days.extend((1..=length).map(|day| format!("{year}-{month:02}-{day:02}")));
            }
        }
        Self(days)
    }
    fn text(&self, day: usize) -> &str {
        &self.0[day]
    }
    fn place(&self, text: &str) -> usize {
        self.0.iter().position(|day| day == text).unwrap()
    }
    /// Whether people work. No notice names the days off from 2028 on.
    fn works(&self, day: usize) -> bool {
        let text = self.text(day);
        let off = if text >= "2028" {
            text.ends_with("-01-01")
        } else {
            text == MOON || OFF.iter().any(|(first, last)| *first <= text && text <= *last)
        };
        // The first day of the list is a Thursday, so that the third and fourth of each seven are a weekend.
        WORKED.contains(&text) || (!off && !matches!(day % 7, 2 | 3))
    }
    /// Five days for an answer; where the last one is a day off, the next on which people work.
    fn answer(&self, day: usize) -> usize {
        (day + 5..).find(|day| self.works(*day)).unwrap()
    }
    /// The first instant of a day, in China.
    fn start(&self, day: usize) -> i64 {
        1_767_196_800_000 + i64::try_from(day).unwrap() * DAY
    }
    fn day(&self, at: i64) -> usize {
        usize::try_from((at - self.start(0)).div_euclid(DAY)).unwrap()
    }
}

// ---- what is expected ----

type Times = Arc<dyn Fn(&mut Tx<'_>) -> store::Result<i64> + Send + Sync>;

/// How often something happened.
enum Seen {
    Rows(Times),
    /// Messages to that number.
    Messages(String),
}

/// Something that happens once: not before `from`, and at `at` at the latest, as soon as a worker is awake.
struct Expectation {
    what: String,
    from: i64,
    at: i64,
    /// It is of no use any more afterwards and does not happen then.
    until: i64,
    /// Whether it has had its time, and whether anybody was awake in it.
    met: Option<bool>,
    seen: Seen,
}

/// A page that lets people do something to the end of a day.
struct Door {
    what: String,
    first: usize,
    last: usize,
    open: Box<dyn Fn(&Town) -> bool>,
}

/// Keeps to whom messages went.
#[derive(Clone, Default)]
struct Sent(Arc<Mutex<Vec<String>>>);

impl MessageTransport for Sent {
    fn send(&self, _: JobId, message: &TextMessage) -> Result<(), wugong::messages::SendFailure> {
        self.0.lock().unwrap().push(message.to.clone());
        Ok(())
    }
}

// ---- a life ----

#[derive(Clone, Copy, Debug)]
enum Deed {
    /// Somebody raises a need.
    Raise,
    /// The committee answers the oldest one.
    Answer,
    /// A resolution is hung out.
    HangOut,
    /// Somebody objects to the newest posting, on its last day or earlier.
    Object,
    /// The oldest objection is answered.
    Settle,
    /// A meeting is called, a day too early first.
    Call,
    /// People are asked whether they are content; counted by the committee or by nobody.
    Ask { counted: bool },
    /// Somebody is thanked, and agrees or not.
    Thank { agrees: bool },
    /// Somebody takes a turn in a week and wants to be reminded.
    Turn,
    /// Somebody reports a facility broken.
    Report,
    /// Somebody leaves the village, in so many days.
    Leave { ahead: usize },
    /// Somebody of seventeen comes to the village.
    Young,
    /// Somebody asks for a code by telephone.
    Code,
    /// The committee looks at somebody's page.
    Open,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Trouble {
    None,
    /// The program is started anew.
    Restart,
    /// No worker runs until the next step.
    Asleep,
    /// The clock goes back by so many minutes.
    Back(i64),
}

#[derive(Clone, Copy, Debug)]
struct Step {
    days: i64,
    minute: i64,
    trouble: Trouble,
    deed: Deed,
}

fn plan(seed: u64) -> Vec<Step> {
    let mut lot = Lot::new(seed);
    let small = |lot: &mut Lot, n: usize| i64::try_from(lot.below(n)).unwrap();
    (0..STEPS)
        .map(|n| {
            let trouble = match lot.below(100) {
                0..12 => Trouble::Restart,
                12..24 => Trouble::Asleep,
                24..34 => Trouble::Back(1 + small(&mut lot, 20 * 60)),
                _ => Trouble::None,
            };
            // Each thing comes up again and again, and chance says between what.
            let deed = match (n + lot.below(3)) % 17 {
                0 | 5 => Deed::Raise,
                1 => Deed::Answer,
                2 | 9 => Deed::HangOut,
                3 | 10 => Deed::Object,
                4 => Deed::Settle,
                6 => Deed::Call,
                7 => Deed::Ask { counted: lot.percent(50) },
                8 => Deed::Thank { agrees: lot.percent(50) },
                11 => Deed::Turn,
                12 => Deed::Report,
                13 => Deed::Leave { ahead: lot.below(20) },
                14 => Deed::Young,
                15 => Deed::Code,
                _ => Deed::Open,
            };
            Step { days: 1 + small(&mut lot, 19), minute: small(&mut lot, 24 * 60), trouble, deed }
        })
        .collect()
}

struct Village {
    town: Town,
    almanac: Almanac,
    worker: Worker,
    last: PeriodicWorkLastRunTimes,
    awake: bool,
    sent: Sent,
    expectations: Vec<Expectation>,
    doors: Vec<Door>,
    /// What is owed an answer, and by which day.
    owed: BTreeMap<Uuid, usize>,
    /// Needs, postings and objections that wait for somebody.
    raised: Vec<civic::lifecycle::code::ReceiptCode>,
    hanging: Vec<Hanging>,
    objections: Vec<(Uuid, usize)>,
    promises: Vec<Promised>,
    /// How many surveys began in a quarter.
    asked: BTreeMap<String, usize>,
    facility: String,
    people: Vec<(HouseholdId, ResidentId)>,
    names: usize,
}

/// A promise of an answer or a resolution.
struct Promised {
    page: String,
    /// The raiser's slip, until the raiser has said "not yet" once.
    slip: Option<civic::lifecycle::code::ReceiptCode>,
    due: usize,
    kept: bool,
}

struct Hanging {
    posting: String,
    until: usize,
    /// The expectation that its matter stands disclosed.
    expectation: usize,
    objections: usize,
}

impl Village {
    fn new(town: Town) -> Self {
        let people = lane(&town, 3);
        let (_, facility) = crate::manage::old(&town);
        Self {
            almanac: Almanac::new(),
            worker: Worker::new(town.app.clone()),
            last: PeriodicWorkLastRunTimes::default(),
            awake: true,
            sent: Sent::default(),
            expectations: Vec::new(),
            doors: Vec::new(),
            owed: BTreeMap::new(),
            raised: Vec::new(),
            hanging: Vec::new(),
            objections: Vec::new(),
            promises: Vec::new(),
            asked: BTreeMap::new(),
            facility,
            people,
            names: 0,
            town,
        }
    }

    /// The affairs of every quarter that ends within the years are owed from the day after it, one sheet each.
    fn quarters(&mut self) {
        let village = self.town.village;
        for (until, next) in QUARTERS {
            let day = self.almanac.place(next);
            self.on(&format!("the affairs until {until} are owed"), day, move |tx| {
                let rows = "SELECT COUNT(*) FROM disclosure WHERE county_id = $1 AND village_id = $2 AND kind = 'general' AND until_on = $3";
                tx.fetch_number(rows, args![village, until])
            });
        }
    }

    fn now(&self) -> i64 {
        self.town.now().millis()
    }
    fn today(&self) -> usize {
        self.almanac.day(self.now())
    }
    fn text(&self, day: usize) -> String {
        self.almanac.text(day).to_owned()
    }

    /// Something that happens on a day, as soon as it has begun.
    fn on(
        &mut self,
        what: &str,
        day: usize,
        times: impl Fn(&mut Tx<'_>) -> store::Result<i64> + Send + Sync + 'static,
    ) {
        let at = self.almanac.start(day);
        self.within(what, (at, at), times);
    }
    fn within(
        &mut self,
        what: &str,
        (from, at): (i64, i64),
        times: impl Fn(&mut Tx<'_>) -> store::Result<i64> + Send + Sync + 'static,
    ) {
        let what = format!("{what} (begun on {})", self.text(self.today()));
        let seen = Seen::Rows(Arc::new(times));
        self.expectations.push(Expectation { what, from, at, until: i64::MAX, met: None, seen });
    }

    // ---- time ----

    /// Goes on to an instant and looks at each moment on the way at which something has to happen: shortly before, and shortly after.
    fn go_to(&mut self, end: i64) {
        loop {
            let now = self.now();
            let edges = self.expectations.iter().filter(|expectation| expectation.met.is_none());
            let edges = edges.flat_map(|expectation| [expectation.from - 5 * MINUTE, expectation.at + 15 * MINUTE]);
            let doors = self.doors.iter().flat_map(|door| {
                let over = self.almanac.start(door.last + 1);
                [over - 5 * MINUTE, over + 15 * MINUTE]
            });
            let next = edges.chain(doors).filter(|at| (now + 1..end).contains(at)).min().unwrap_or(end);
            self.town.put_clock(Timestamp::from_millis(next));
            self.look();
            if next == end {
                return;
            }
        }
    }

    /// The worker has its turn if it is awake; then everything is as it must be at this moment.
    fn look(&mut self) {
        let (now, today) = (self.now(), self.today());
        if self.awake {
            self.worker.seal_entries_and_run_periodic_work(&mut self.last).unwrap();
            while self.worker.run_due_jobs(&self.sent).unwrap() != JobOutcomeCounts::default() {}
            for expectation in
                self.expectations.iter_mut().filter(|expectation| expectation.met.is_none() && expectation.at <= now)
            {
                // At night a message waits for the morning, unless it would expire first.
                let night = !(7 * 60 + 15..21 * 60).contains(&(now / MINUTE + 8 * 60).rem_euclid(24 * 60));
                if night && matches!(expectation.seen, Seen::Messages(_)) && expectation.until - now > 3 * 60 * MINUTE {
                    continue;
                }
                expectation.met = Some(now < expectation.until);
            }
        }
        let times: Vec<(usize, Times)> = self
            .expectations
            .iter()
            .enumerate()
            .filter_map(|(at, expectation)| match &expectation.seen {
                Seen::Rows(times) => Some((at, times.clone())),
                Seen::Messages(_) => None,
            })
            .collect();
        let rows = self.town.read(move |tx| times.iter().map(|(at, times)| Ok((*at, times(tx)?))).collect());
        let mut rows: BTreeMap<usize, i64> = rows;
        for (at, expectation) in self.expectations.iter_mut().enumerate() {
            let seen = match &expectation.seen {
                Seen::Rows(_) => rows.remove(&at).unwrap(),
                Seen::Messages(to) => {
                    let sent = self.sent.0.lock().unwrap();
                    i64::try_from(sent.iter().filter(|number| *number == to).count()).unwrap()
                }
            };
            let may = match expectation.met {
                Some(in_time) => i64::from(in_time)..=i64::from(in_time),
                None if expectation.from <= now => 0..=1,
                None => 0..=0,
            };
            let (hour, minute) =
                ((now.div_euclid(60 * MINUTE) + 8).rem_euclid(24), now.div_euclid(MINUTE).rem_euclid(60));
            let moment = format!("{} {hour:02}:{minute:02}", self.almanac.text(today));
            assert!(may.contains(&seen), "{moment}: {} happened {seen} times, not {may:?}", expectation.what);
            // What happened stays so, also when the clock goes back.
            if seen == 1 {
                expectation.met = Some(true);
            }
        }
        for door in self.doors.iter().filter(|door| today.abs_diff(door.last) <= 1) {
            let open = (door.open)(&self.town);
            assert_eq!(
                open,
                (door.first..=door.last).contains(&today),
                "{}: {} to the end of {}",
                self.text(today),
                door.what,
                self.text(door.last)
            );
        }
        self.what_is_late_shows(today);
        if !self.promises.is_empty() {
            let late = self.town.visitor().get("/api/v1/promises?part=late").ok().html();
            for one in &self.promises {
                assert_eq!(
                    late.contains(&one.page),
                    !one.kept && one.due < today,
                    "{}: promised by {}",
                    self.text(today),
                    self.text(one.due)
                );
            }
        }
    }

    /// Notes the newest promise. It is in time to the end of its day.
    fn promised(&mut self, slip: Option<civic::lifecycle::code::ReceiptCode>, due: usize) {
        let page = promise::newest(&self.town);
        self.promises.push(Promised { page: page.clone(), slip, due, kept: false });
        let open = Box::new(move |town: &Town| !town.visitor().get(&page).ok().text().contains("已超"));
        self.doors.push(Door { what: "a promise is in time".to_owned(), first: 0, last: due, open });
    }

    /// A resident reminds of the oldest promise that is days late, and the committee calls it done. A raiser puts it back once.
    fn keep_a_promise(&mut self) {
        let (today, town) = (self.today(), &self.town);
        let Some(one) = self.promises.iter_mut().find(|one| !one.kept && one.due + 3 < today) else { return };
        town.resident(self.people[0].1).get(&one.page).ok().form_ending("/remind").send().is(303);
        promise::done(&committee(town), &one.page).send().is(303);
        one.kept = one.slip.is_none();
        if let Some(code) = one.slip.take() {
            promise::judge(town, code, &one.page, "not").says("村民说还没好");
        }
    }

    /// The list of work shows as late what is owed an answer since yesterday or longer, and nothing else.
    fn what_is_late_shows(&self, today: usize) {
        let asked = TaskListQuery {
            reader: None,
            place: self.town.read(store::people::place::get_root),
            today: self.town.today(),
            kinds: Vec::new(),
            said: String::new(),
            tab: TaskListTab::Over,
            sort: TaskListSortOrder::Due,
            posts: vec![civic::people::standing::StaffRole::Committee],
            only_mine: false,
            after: None,
            rows_max: 500,
        };
        let lines = self.town.read(move |tx| store::lifecycle::work::list(tx, &asked));
        let mut shown: Vec<Uuid> = lines
            .iter()
            .map(|line| &line.wait)
            .filter(|line| line.kind.owes_an_answer() && line.kind != PendingTaskKind::QuestionAnswer)
            .map(|line| line.of)
            .collect();
        let mut late: Vec<Uuid> = self.owed.iter().filter(|(_, due)| **due < today).map(|(id, _)| *id).collect();
        shown.sort_unstable();
        late.sort_unstable();
        assert_eq!(shown, late, "{}: what is late", self.text(today));
    }

    fn step(&mut self, step: Step) {
        match step.trouble {
            Trouble::Restart => {
                self.town.restart();
                self.worker = Worker::new(self.town.app.clone());
                self.last = PeriodicWorkLastRunTimes::default();
            }
            Trouble::Asleep => self.awake = false,
            Trouble::Back(minutes) => {
                self.town.wait_minutes(-minutes);
                self.look();
            }
            Trouble::None => {}
        }
        self.go_to(self.almanac.start(self.today()) + step.days * DAY + step.minute * MINUTE);
        self.awake = true;
        self.keep_a_promise();
        self.deed(step.deed);
        self.look();
    }

    // ---- deeds, each with what has to follow ----

    fn deed(&mut self, deed: Deed) {
        let today = self.today();
        let who = committee(&self.town);
        match deed {
            Deed::Raise => {
                let form = filled(&self.town.visitor(), "一下雨巷子就淹", "西巷口");
                let fields = vec![("form".to_owned(), form.value("form").unwrap().to_owned())];
                let key = web::derive_idempotency_key("/need", &web::FormState::from_pairs(fields)).unwrap();
                let code = code_of(&form.send().is(303));
                let need = row(&self.town, code);
                let due = self.almanac.answer(today);
                assert_eq!(
                    need.due.unwrap().day.to_string(),
                    self.text(due),
                    "an answer to what came on {}",
                    self.text(today)
                );
                self.owed.insert(need.id.uuid(), due);
                self.raised.push(code);
                // What a form was answered with is kept ninety days, and goes with the day after.
                let from = self.now() + 90 * DAY;
                let at = self.almanac.start(self.almanac.day(from) + 1);
                self.within("the key of a form goes", (from, at), move |tx| {
                    Ok(1 - tx
                        .fetch_number("SELECT COUNT(*) FROM form_key WHERE county_id = $1 AND form = $2", args![key])?)
                });
            }
            Deed::Answer if !self.raised.is_empty() => {
                let need = row(&self.town, self.raised.remove(0));
                crate::need_work::sort(&who, &need, "西巷排水").is(303);
                promise::answer(&self.town, need.code, self.almanac.text(today + 7)).send().is(303);
                self.promised(Some(need.code), today + 7);
                self.owed.remove(&need.id.uuid());
            }
            Deed::HangOut => self.hang_out(&who, today),
            Deed::Object => {
                let Some(at) = self.hanging.iter().rposition(|hanging| today <= hanging.until) else { return };
                let sent = object(&self.town.visitor(), &self.hanging[at].posting, "水往后墙排").is(303);
                drop(sent);
                let newest = "SELECT id FROM objection WHERE county_id = $1 ORDER BY recorded_at DESC, id DESC LIMIT 1";
                let (id,): (Uuid,) = self.town.read(move |tx| tx.fetch_one(newest, &[]));
                assert!(!self.owed.contains_key(&id));
                self.owed.insert(id, self.almanac.answer(today));
                self.objections.push((id, at));
                self.hanging[at].objections += 1;
                // Nothing stands disclosed over the head of somebody.
                let expectation = &mut self.expectations[self.hanging[at].expectation];
                (expectation.from, expectation.at) = (i64::MAX / 2, i64::MAX / 2);
            }
            Deed::Settle if !self.objections.is_empty() => {
                let (id, at) = self.objections.remove(0);
                let form = who.get(&format!("/objections/{id}")).ok().form(&format!("/objections/{id}"));
                form.set("outcome", "stays").set("answer", "加了暗沟").send().is(303);
                self.owed.remove(&id);
                self.hanging[at].objections -= 1;
                if self.hanging[at].objections == 0 {
                    let (over, now) = (self.almanac.start(self.hanging[at].until + 1), self.now());
                    let expectation = &mut self.expectations[self.hanging[at].expectation];
                    expectation.from = over.max(now);
                    expectation.at = if over > now { over } else { now + 10 * MINUTE };
                }
            }
            Deed::Call => {
                let number = self.town.public_matter(self.town.hamlet, "塘边没有护栏");
                crate::topic::make_topic(&who, &number);
                // Three full days between notice and meeting: of the county's own rule for a group; ten by law for an assembly.
                for (mode, days) in [("group_meeting.household", 3), ("villagers_assembly.household", 10)] {
                    let call = |on| {
                        call_form(&who, &number, self.almanac.text(today), self.almanac.text(on)).set("mode", mode)
                    };
                    call(today + days).send().is(422).says("天");
                    call(today + days + 1).send().is(303);
                }
            }
            Deed::Ask { counted } => self.ask(&who, today, counted),
            Deed::Thank { agrees } => {
                let passed = self.town.passed(DecisionBody::GroupMeeting, self.almanac.text(today), 35);
                crate::survey::waive(&self.town, &passed.number, "share", &["acceptance", "account"]);
                let at = crate::honour::asked(&self.town, &who, &passed.number);
                let id = Uuid::try_parse(at.rsplit('/').next().unwrap()).unwrap();
                // Sixty days for a yes, a year after it.
                let last = if agrees {
                    let page = who.get(&format!("/m/{}/honour", passed.number)).ok();
                    page.form(&format!("{at}/agreed")).set("day", self.almanac.text(today)).send().is(303);
                    today + 365
                } else {
                    today + 60
                };
                self.on("thanks go", last + 1, erased("honour", id));
                self.on("the name of who was thanked goes", last + 1, move |tx| {
                    let kept = "SELECT COUNT(*) FROM honour WHERE county_id = $1 AND id = $2 AND name IS NOT NULL";
                    Ok(1 - tx.fetch_number(kept, args![id])?)
                });
            }
            Deed::Turn => self.turn(&who, today),
            Deed::Report => {
                crate::manage::report(&self.town.visitor(), &self.facility, "盖板断了");
                let newest =
                    "SELECT id FROM inspection WHERE county_id = $1 ORDER BY recorded_at DESC, id DESC LIMIT 1";
                let (id,): (Uuid,) = self.town.read(move |tx| tx.fetch_one(newest, &[]));
                self.owed.insert(id, self.almanac.answer(today));
            }
            Deed::Leave { ahead } => {
                let (household, resident) = self.newcomer();
                let page = who.get(&format!("/roll/person/{resident}")).ok();
                page.form_ending("/leave")
                    .set("why", "moved")
                    .set("until", self.almanac.text(today + ahead))
                    .send()
                    .is(303);
                crate::departure::decide_departures(&self.town, "confirm");

                // Thirty days after the last one, and with the name the label of a house in which nobody is left.
                let gone = today + ahead + 30 + 1;
                self.on("the name of who left goes", gone, move |tx| {
                    let kept = "SELECT COUNT(*) FROM resident WHERE county_id = $1 AND id = $2 AND name IS NOT NULL";
                    Ok(1 - tx.fetch_number(kept, args![resident])?)
                });
                self.on("who left is erased", gone, erased("resident", resident.uuid()));
                self.on("the label of an empty house goes", gone, move |tx| {
                    let gone = "SELECT COUNT(*) FROM household WHERE county_id = $1 AND id = $2 AND label = '-'";
                    tx.fetch_number(gone, args![household])
                });
            }
            Deed::Young => {
                let home = self.people[0].0;
                self.names += 1;
                let adult = today + 5 + self.names;
                let form = who.get(&format!("/roll/household/{home}")).ok().form_ending("/person");
                let form = form.set("name", &format!("葛小{}", self.names)).set("adult", "from");
                form.set("adult_from", self.almanac.text(adult)).set("from", self.almanac.text(today)).send().is(303);
                let newest = "SELECT id FROM resident WHERE county_id = $1 ORDER BY id DESC LIMIT 1";
                let (id,): (Uuid,) = self.town.read(move |tx| tx.fetch_one(newest, &[]));
                // A year later nobody needs to know on which day that was.
                let text = self.almanac.text(adult);
                let year: usize = text[..4].parse().unwrap();
                let past = self.almanac.place(&format!("{}{}", year + 1, text[4..].replace("-02-29", "-02-28"))) + 1;
                self.on("the day of coming of age goes", past, move |tx| {
                    let gone = "SELECT COUNT(*) FROM resident WHERE county_id = $1 AND id = $2 AND adult_from < '1970'";
                    tx.fetch_number(gone, args![id])
                });
            }
            Deed::Code => {
                self.names += 1;
                let phone = format!("1370000{:04}", self.names);
                let page = self.town.visitor().get("/sign-in").ok();
                page.form("/sign-in/phone").set("phone", &phone).send().ok();
                let now = self.now();
                let what = format!("a code is sent to {phone}");
                let seen = Seen::Messages(phone.clone());
                self.expectations.push(Expectation {
                    what,
                    from: now,
                    at: now,
                    until: now + 10 * MINUTE,
                    met: None,
                    seen,
                });
                let from = now + 10 * MINUTE;
                let at = self.almanac.start(self.almanac.day(from) + 1);
                self.within("a number to which a code was sent goes", (from, at), move |tx| {
                    let kept = "SELECT COUNT(*) FROM phone_code WHERE county_id = $1 AND phone = $2";
                    let stored = tx.encrypt("phone_code", None, &phone)?;
                    Ok(1 - tx.fetch_number(kept, args![stored])?)
                });
            }
            Deed::Open => {
                let (_, resident) = self.newcomer();
                who.get(&format!("/roll/person/{resident}")).ok();
                self.town.runtime.block_on(app::access_log::flush_access_log(&self.town.app));
                self.on("the note of who looked goes", today + 400 + 1, move |tx| {
                    let kept = "SELECT COUNT(*) FROM opening WHERE county_id = $1 AND subject_id = $2";
                    Ok(1 - tx.fetch_number(kept, args![resident])?)
                });
            }
            Deed::Answer | Deed::Settle => {}
        }
    }

    /// Somebody new in a house of their own.
    fn newcomer(&mut self) -> (HouseholdId, ResidentId) {
        self.names += 1;
        let household = self.town.household(self.town.hamlet, &format!("新巷{}号", self.names));
        (household, self.town.villager(self.town.hamlet, household, &format!("柳新{}", self.names)))
    }

    fn hang_out(&mut self, who: &Visitor, today: usize) {
        let passed = self.town.passed(DecisionBody::GroupMeeting, self.almanac.text(today), 35);
        let form = who.get(&format!("/m/{}/resolve", passed.number)).ok().form_ending("/resolve");
        let resolution = form.set("who_acts", "村委会").set("deadline", self.almanac.text(today + 30)).send().is(303);
        self.promised(None, today + 30);
        let resolution = resolution.location().split('?').next().unwrap().to_owned();
        let posting = post(who, &resolution, self.almanac.text(today));
        // Fifteen full days; the day on which it is hung out is none of them.
        let until = today + 15;
        let path = format!("{posting}/object");
        let open = move |town: &Town| town.visitor().get(&path).ok().forms().iter().any(|form| form.action == path);
        self.doors.push(Door {
            what: "objections are taken".to_owned(),
            first: today,
            last: until,
            open: Box::new(open),
        });
        self.hanging.push(Hanging { posting, until, expectation: self.expectations.len(), objections: 0 });
        let matter = passed.matter;
        let count_moves = move |tx: &mut store::Tx<'_>| {
            let moved = whole!(
                "SELECT COUNT(*) FROM whole WHERE noun = 'matter' AND noun_id = $2 AND verb = 'change' AND post IS NULL"
            );
            tx.fetch_number(moved, args![matter])
        };
        // The fixture's meeting has moved it once, also without a post.
        let earlier = self.town.read(count_moves);
        self.on("a matter stands disclosed", until + 1, move |tx| Ok(count_moves(tx)? - earlier));
    }

    fn ask(&mut self, who: &Visitor, today: usize, counted: bool) {
        let passed = self.town.passed(DecisionBody::GroupMeeting, self.almanac.text(today), 35);
        crate::survey::waive(&self.town, &passed.number, "evaluate", &["acceptance"]);
        let form = who.get(&format!("/m/{}/survey", passed.number)).ok().form_ending("/survey");
        let until = today + 10;
        let form =
            form.set("agreed_by", "柳塆塆会").set("agreed_on", self.almanac.text(today)).set("frame", "household");
        let form = form.set("from", self.almanac.text(today)).set("until", self.almanac.text(until));
        // Three a quarter and no more, by the county's own rule.
        let text = self.almanac.text(today);
        let month: usize = text[5..7].parse().unwrap();
        let asked = self.asked.entry(format!("{} {}", &text[..4], (month - 1) / 3)).or_default();
        if *asked >= 3 {
            form.send().is(422);
            return;
        }
        *asked += 1;
        let survey = form.send().is(303).location().to_owned();
        let id = Uuid::try_parse(survey.rsplit('/').next().unwrap()).unwrap();
        // Of fewer than ten nothing is kept. These ten are single sheets, as the released programs stored them.
        let more = [(); 10].map(|()| Uuid::new_v4());
        self.town.write(move |tx| {
            let picks = "4".repeat(tx.get(civic::id::SurveyId::from(id))?.count_rated_items());
            for sheet in more {
                tx.execute(
                    "INSERT INTO survey_choice (county_id, id, survey_id, picks) VALUES ($1, $2, $3, $4)",
                    args![sheet, id, picks.as_str()],
                )?;
            }
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Secret, ()))
        });
        let resident = self.people[1].1;
        let own = self.town.resident(resident);
        let path = format!("{survey}/answer");
        own.get(&path).ok().form_ending("/answer").set("pick-1", "4").send().is(303);
        let page = survey.clone();
        let open = move |town: &Town| !town.visitor().get(&page).ok().links("").iter().all(|to| *to != path);
        self.doors.push(Door { what: "answers are taken".to_owned(), first: today, last: until, open: Box::new(open) });
        if counted {
            // The committee counts on the day after the last.
            let close = [("csrf", who.csrf()), ("form", self.town.id::<()>().to_string())];
            let close = close.each_ref().map(|(name, value)| (*name, value.as_str()));
            who.post(&format!("{survey}/close"), &close).is(422);
            self.go_to(self.almanac.start(until + 1) + 9 * 60 * MINUTE);
            committee(&self.town).get(&format!("{survey}/keep")).ok().form_ending("/close").send().is(303);
            // What was counted stays counted, even when the clock goes back to its last day.
            self.doors.pop();
        }
        self.on("the single answers of a survey go", until + 90, erased("survey", id));
        self.on("the rows of who answered go", until + 90, move |tx| {
            let kept = "SELECT COUNT(*) FROM survey_part WHERE county_id = $1 AND survey_id = $2";
            Ok(i64::from(tx.fetch_number(kept, args![id])? == 0))
        });
        // Nobody's answer is lost, whether somebody counted or not.
        self.on("a survey is counted when its answers go, if not before", until + 90, move |tx| {
            let counted =
                "SELECT COUNT(*) FROM survey WHERE county_id = $1 AND id = $2 AND state = 'cleared' AND answered = 11";
            tx.fetch_number(counted, args![id])
        });
    }

    fn turn(&mut self, who: &Visitor, today: usize) {
        let (_, resident) = self.newcomer();
        let phone = format!("1360000{:04}", self.names);
        let account = self.town.phone(&phone, &[resident]);
        let page = crate::manage::roster(&self.town, who, &self.facility, "2");
        // Weeks that begin tomorrow: the second one.
        let (from, until) = (today + 1 + 7, today + 1 + 13);
        let own = self.town.session(account, Some(resident));
        let takes: Vec<_> =
            own.get(&page).ok().forms().into_iter().filter(|form| form.action.ends_with("/take")).collect();
        takes[1].clone().tick("remind", "1").send().is(303);
        let evening = self.almanac.start(from - 1) + 18 * 60 * MINUTE;
        let seen = Seen::Messages(phone);
        let what = format!("a reminder of a turn from {}", self.text(from));
        let until_at = self.almanac.start(from + 1);
        self.expectations.push(Expectation { what, from: evening, at: evening, until: until_at, met: None, seen });
        self.on("who had a turn is forgotten", until + 90 + 1, move |tx| {
            let kept = "SELECT COUNT(*) FROM sign_up WHERE county_id = $1 AND resident_id = $2";
            Ok(1 - tx.fetch_number(kept, args![resident])?)
        });
    }
}

/// How often something was erased, by the record.
fn erased(noun: &'static str, id: Uuid) -> impl Fn(&mut Tx<'_>) -> store::Result<i64> + Send + Sync + 'static {
    move |tx| {
        let erased = whole!("SELECT COUNT(*) FROM whole WHERE noun = $2 AND noun_id = $3 AND verb = 'erase'");
        tx.fetch_number(erased, args![noun, id])
    }
}

/// Lives a plan. Answers the village as it is then.
fn live(town: Town, plan: &[Step]) -> Village {
    let mut village = Village::new(town);
    village.quarters();
    for step in plan {
        village.step(*step);
    }
    // Whatever is still to come within the two years.
    village.go_to(village.almanac.start(village.almanac.place("2028-04-12")).max(village.now() + DAY));
    village
}

/// Time in the record never runs backwards, although the machine's clock did.
fn record_goes_on(town: &Town) {
    let report = town.verify();
    assert_eq!((report.problems.len(), report.waiting), (0, 0), "{:?}", report.problems);
    let back = whole!("SELECT COUNT(*) FROM whole e JOIN whole n ON n.seq = e.seq + 1 WHERE n.at < e.at");
    assert_eq!(town.read(move |tx| tx.fetch_number(back, &[])), 0, "an entry is older than the one before it");
    let turns = whole!(
        "SELECT COUNT(*) FROM whole e JOIN whole n ON n.noun = e.noun AND n.noun_id = e.noun_id AND n.turn = e.turn + 1 WHERE n.seq < e.seq"
    );
    assert_eq!(town.read(move |tx| tx.fetch_number(turns, &[])), 0, "a later turn stands before an earlier one");
}

fn two_years(engine: &str) {
    for seed in seeds(&SEEDS).0 {
        let town = fresh(engine);
        let run = |town: Town, plan: &[Step]| {
            let lived = std::panic::catch_unwind(AssertUnwindSafe(|| {
                let village = live(town, plan);
                record_goes_on(&village.town);
                let kept = village.expectations.iter().filter(|expectation| expectation.met == Some(true)).count();
                eprintln!(
                    "seed {seed} on {engine}: {kept} of {} expectations had their day",
                    village.expectations.len()
                );
                // Years in which nothing falls due would prove nothing.
                assert!(plan.len() < STEPS || kept > 60, "{kept}");
                assert!(plan.len() < STEPS || village.promises.iter().any(|one| one.kept));
            }));
            lived.err().map(|what| said(what.as_ref()))
        };
        let plan = plan(seed);
        if let Some(failed) = run(town, &plan) {
            let (left, why) = cut_down(plan, failed, |fewer| run(fresh(engine), fewer));
            panic!("seed {seed} on {engine}:\n{left:#?}\n\n{why}");
        }
    }
}

#[test]
#[ignore = "ci: simulates many steps"]
fn two_years_of_a_village_keep_every_day_once_on_sqlite() {
    two_years("sqlite");
}

#[test]
#[ignore = "long: simulates many steps"]
fn two_years_of_a_village_keep_every_day_once_on_postgresql() {
    two_years("postgres");
}

#[test]
fn the_calendar_of_this_test_counts_as_people_do() {
    let almanac = Almanac::new();
    let answer = |day: &str| almanac.text(almanac.answer(almanac.place(day))).to_owned();
    assert_eq!(almanac.0.len(), 365 + 365 + 366 + 365);
    // Sunday 12 April; 17 April is a Friday. 27 April and five days fall into the holiday.
    assert_eq!((answer("2026-04-12"), answer("2026-04-27")), ("2026-04-17".into(), "2026-05-06".into()));
    // Saturday 9 May is worked.
    assert_eq!(answer("2026-05-04"), "2026-05-09");
    assert_eq!(answer("2027-12-28"), "2028-01-03", "a year without a notice has its weekends");
}
