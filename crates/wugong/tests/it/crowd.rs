//! A crowd: residents, helpers and officers who write, press again, come late and try what is not theirs, several at the same moment
//! and in an order drawn by lot. Whatever they do, what must always hold holds.
//!
//! A run follows a plan: rounds of deeds drawn from a seed, the deeds of one round done at once. When something does not hold, the
//! plan is cut down as long as it still fails, and seed and deeds are printed;
//! `WUGONG_TEST_SEED=17 ./x test --all a_crowd` draws that plan again (several seeds: `17,18`). Which of two deeds of one moment
//! comes first is the machine's to say, so a failure of that kind may need several runs.

mod later;

use crate::lot::{Lot, cut_down, fresh, said, seeds};
use crate::meeting::{address, call_form, lane};
use crate::need::{code_of, filled, row};
use crate::page::{Form, Page, Visitor};
use crate::resolution::photo;
use crate::room::{come, count_form};
use crate::town::Town;
use civic::decide::resolution::ResolutionState;
use civic::id::{MatterId, NeedId, ResolutionId};
use civic::lifecycle::matter::DecisionStageState;
use civic::people::standing::StaffRole;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::panic::AssertUnwindSafe;
use std::sync::Mutex;
use store::intake::need;
use uuid::Uuid;

/// The seeds that are drawn when none is named.
const SEEDS: [u64; 2] = [3, 5];
/// Rounds of a plan.
const ROUNDS: usize = 110;

const HAMLET: &str = "429990101201-H01";

/// Who takes part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part {
    Visitor,
    Resident,
    Facilitator,
    Committee,
    Supervision,
    Township,
}

/// Everybody of a run: two officers of one committee are the likeliest to get into each other's way.
const PARTS: [Part; 7] = [
    Part::Visitor,
    Part::Resident,
    Part::Facilitator,
    Part::Committee,
    Part::Committee,
    Part::Supervision,
    Part::Township,
];

/// What somebody does.
#[derive(Clone, Copy, Debug)]
enum What {
    /// Opens a page, fills in one of its forms and sends it.
    Write,
    /// Opens a page and leaves its form for later.
    Leave,
    /// Sends what was left.
    Late,
    /// Sends a form again.
    Again,
    /// Sends a form again with other words in it: the phone went back.
    Otherwise,
    /// Presses twice at the same moment.
    Twice,
    /// Asks for what is somebody else's to do.
    Forbidden,
}

#[derive(Clone, Copy, Debug)]
struct Deed {
    who: usize,
    what: What,
    lot: u64,
}

/// How the clock moves before a round.
#[derive(Clone, Copy, Debug)]
enum Clock {
    Minutes(i64),
    Days(i64),
    /// To the evening of the next meeting that was called.
    Meeting,
}

#[derive(Clone, Debug)]
struct Round {
    clock: Clock,
    /// Whether the worker seals and lets what hung long enough stand disclosed.
    worker: bool,
    deeds: Vec<Deed>,
}

fn plan(seed: u64) -> Vec<Round> {
    let mut lot = Lot::new(seed);
    let mut rounds = Vec::new();
    // Rounds that are still left of the evening of a meeting.
    let mut evening = 0;
    for n in 0..ROUNDS {
        let clock = match lot.below(100) {
            _ if evening > 0 => Clock::Minutes(i64::try_from(lot.below(8)).unwrap()),
            0..60 => Clock::Minutes(i64::try_from(lot.below(90)).unwrap()),
            60..70 => Clock::Days(1),
            // Late in a run, so that there is something that hangs.
            70..75 if n > ROUNDS / 2 => Clock::Days(16),
            _ => Clock::Meeting,
        };
        evening = if matches!(clock, Clock::Meeting) { 9 } else { usize::saturating_sub(evening, 1) };
        let deeds = (0..1 + lot.below(4))
            .map(|_| {
                let what = match lot.below(100) {
                    0..68 => What::Write,
                    68..73 => What::Leave,
                    73..78 => What::Late,
                    78..84 => What::Again,
                    84..88 => What::Otherwise,
                    88..94 => What::Twice,
                    _ => What::Forbidden,
                };
                // The committee has most to do.
                let who = if lot.percent(55) { 3 + lot.below(2) } else { lot.below(PARTS.len()) };
                Deed { who, what, lot: lot.seed() }
            })
            .collect();
        rounds.push(Round { clock, worker: lot.percent(15), deeds });
    }
    rounds
}

struct Person {
    part: Part,
    visitor: Visitor,
    /// Forms that were sent, as they were sent.
    sent: Mutex<Vec<Form>>,
    /// Forms that were filled in and left.
    left: Mutex<Vec<Form>>,
}

struct Crowd<'t> {
    town: &'t Town,
    people: Vec<Person>,
    /// The forms that were taken, by their key at their path.
    taken: Mutex<BTreeMap<Uuid, Taken>>,
    told: Mutex<Vec<String>>,
    /// The keys and the rows of before anything was drawn.
    before: (Vec<(Uuid,)>, Vec<i64>),
    /// What the ground holds of what never is: it was laid past the pages, to begin further on.
    laid: Vec<i64>,
}

/// A form that was answered with "done".
#[derive(Clone)]
struct Taken {
    action: String,
    content: String,
    /// Where it led.
    to: String,
}

/// A meeting: its id, its state, whether it is a talk, whether it has a roll, its day.
type Held = (Uuid, String, bool, bool, Option<String>);

/// What there is, for somebody who looks for something to do.
#[derive(Default)]
struct There {
    needs: Vec<(Uuid, String, String)>,
    matters: Vec<(String, String)>,
    meetings: Vec<Held>,
    today: String,
    resolutions: Vec<(Uuid,)>,
    postings: Vec<(Uuid,)>,
    objections: Vec<(Uuid, String)>,
}

impl<'t> Crowd<'t> {
    fn new(town: &'t Town) -> Self {
        let neighbours = lane(town, 4);
        later::lay(town);
        let people = PARTS
            .iter()
            .map(|part| {
                let visitor = match part {
                    Part::Visitor => town.visitor(),
                    Part::Resident => town.resident(neighbours[0].1),
                    Part::Facilitator => town.staff(StaffRole::Facilitator, town.village),
                    Part::Committee => town.staff(StaffRole::Committee, town.village),
                    Part::Supervision => town.staff(StaffRole::Supervision, town.village),
                    Part::Township => town.staff(StaffRole::Township, town.township),
                };
                Person { part: *part, visitor, sent: Mutex::default(), left: Mutex::default() }
            })
            .collect();
        let mut crowd = Self {
            town,
            people,
            taken: Mutex::default(),
            told: Mutex::default(),
            before: (Vec::new(), Vec::new()),
            laid: Vec::new(),
        };
        crowd.begin();
        crowd.laid = crowd.never();
        crowd.before = (crowd.keys(), effects().map(|(_, sql)| crowd.rows(sql)).collect());
        crowd
    }

    /// What there is when a run begins, so that every part of the chain is within reach: a resolution that hangs out, a vote that
    /// passed, and a meeting to come.
    fn begin(&self) {
        let (anybody, committee) = (&self.people[0].visitor, &self.people[3].visitor);
        let numbers = ["西巷一下雨就淹", "塘边护栏不够", "村口路灯不亮"].map(|what| {
            let need = row(self.town, code_of(&filled(anybody, what, "西巷口").send().is(303)));
            crate::need_work::sort(committee, &need, what).is(303);
            let number = self.town.read(move |tx| tx.get(need.matter)).number.unwrap().to_string();
            crate::topic::make_topic(committee, &number);
            number
        });
        let called = |number: &str| {
            let (today, held_on) = (self.town.today(), self.town.today().plus_days(4));
            let called = call_form(committee, number, &today.to_string(), &held_on.to_string()).send().is(303);
            address(&called)
        };
        let meetings = [&numbers[0], &numbers[1]].map(|number| called(number));
        self.town.at(&format!("{} 19:30", self.town.today().plus_days(4)));
        for meeting in &meetings {
            let room = format!("{meeting}/roll");
            let open = committee.get(&room).ok().form_ending("/open");
            open.set("chair", "葛家老大").set("recorder", "柳会计").send().is(303);
            come(committee, meeting, 4);
            crate::room::motion(committee, meeting);
            count_form(committee, meeting, ["3", "1", "0"]).send().is(303);
            committee.get(&room).ok().form_ending("/close").send().is(303);
        }
        let form = committee.get(&format!("/m/{}/resolve", numbers[0])).ok().form_ending("/resolve");
        let made = form.set("who_acts", "村委会").send().is(303);
        let resolution = made.location().split('?').next().unwrap().to_owned();
        crate::resolution::post(committee, &resolution, &self.town.today().to_string());
        called(&numbers[2]);
    }

    fn keys(&self) -> Vec<(Uuid,)> {
        // What finds a text that is sent again is kept beside the keys of forms and is none of them.
        self.town.read(|tx| tx.fetch_all("SELECT form FROM form_key WHERE county_id = $1 AND owner <> 'told'", &[]))
    }
    fn rows(&self, sql: &'static str) -> i64 {
        self.town.read(move |tx| tx.fetch_number(sql, &[]))
    }

    fn there(&self) -> There {
        let today = self.town.today().to_string();
        self.town.read(move |tx| {
            Ok(There {
                today: today.clone(),
                needs: tx.fetch_all("SELECT id, code, state FROM need WHERE county_id = $1 ORDER BY id", &[])?
                    .into_iter()
                    .map(|(id, code, state)| (id, tx.decrypt("need", None, code).unwrap(), state))
                    .collect(),
                matters: tx.fetch_all(
                    "SELECT number, plan FROM matter WHERE county_id = $1 AND number IS NOT NULL AND merged_into IS NULL ORDER BY id",
                    &[],
                )?,
                meetings: tx.fetch_all(
                    "SELECT id, state, body IS NULL, roll_id IS NOT NULL, held_on FROM meeting WHERE county_id = $1 ORDER BY id",
                    &[],
                )?,
                resolutions: tx.fetch_all("SELECT id FROM resolution WHERE county_id = $1 ORDER BY id", &[])?,
                postings: tx.fetch_all("SELECT id FROM posting WHERE county_id = $1 ORDER BY id", &[])?,
                objections: tx.fetch_all("SELECT id, state FROM objection WHERE county_id = $1 ORDER BY id", &[])?,
            })
        })
    }

    /// A page on which somebody of that part may find something to do.
    fn page(&self, part: Part, lot: &mut Lot) -> Option<String> {
        if lot.percent(50) {
            return later::page(self.town, part, lot);
        }
        let there = self.there();
        let raise = format!("/need?at={HAMLET}&door=need");
        let posting = |lot: &mut Lot, end: &str| lot.pick(&there.postings).map(|p| format!("/postings/{}/{end}", p.0));
        match part {
            Part::Visitor | Part::Resident => match lot.below(100) {
                0..45 => Some(raise),
                45..70 => lot.pick(&there.needs).map(|need| format!("/s/{}", need.1)),
                _ => posting(lot, "object").or(Some(raise)),
            },
            Part::Supervision => posting(lot, "object-for").or_else(|| Some("/needs".to_owned())),
            Part::Township => Some(lot.word(&["/needs", "/work", "/standings", "/"]).to_owned()),
            Part::Facilitator => match lot.below(100) {
                0..35 => Some(format!("/need/help?at={HAMLET}&door=need")),
                35..50 => lot.pick(&there.matters).map(|m| format!("/talks/new?matter={}", m.0)),
                _ => self.meeting_page(&there, lot),
            },
            Part::Committee => match lot.below(100) {
                0..25 => {
                    let waiting: Vec<_> =
                        there.needs.iter().filter(|n| n.2 != "answered" && n.2 != "withdrawn").collect();
                    lot.pick(&waiting).map(|need| format!("/needs/{}", need.0))
                }
                25..28 => Some("/needs/answers".to_owned()),
                28..58 => {
                    let far = |m: &&(String, String)| !matches!(m.1.as_str(), "sorted" | "answered");
                    let far: Vec<_> = there.matters.iter().filter(far).collect();
                    let all: Vec<_> = there.matters.iter().collect();
                    let among = if far.is_empty() || lot.percent(35) { &all } else { &far };
                    let (number, plan) = lot.pick(among)?;
                    let page = match plan.as_str() {
                        "topic" if lot.percent(30) => format!("/m/{number}/prepare"),
                        "topic" => format!("/meetings/new?matter={number}"),
                        "deliberated" if lot.percent(85) => format!("/m/{number}/resolve"),
                        "deliberated" => format!("/meetings/new?matter={number}"),
                        "decided" | "posted" | "disclosed" => return self.after(&there, lot),
                        _ => format!("/m/{number}/prepare"),
                    };
                    Some(page)
                }
                _ => self.meeting_page(&there, lot),
            },
        }
    }

    fn after(&self, there: &There, lot: &mut Lot) -> Option<String> {
        let waiting: Vec<_> = there.objections.iter().filter(|o| o.1 == "waiting").collect();
        match lot.below(100) {
            0..35 => lot.pick(&waiting).map(|o| format!("/objections/{}", o.0)),
            35..70 => lot.pick(&there.resolutions).map(|r| format!("/r/{}/post", r.0)),
            70..80 => lot.pick(&there.resolutions).map(|r| format!("/r/{}/certify", r.0)),
            _ => lot.pick(&there.postings).map(|p| format!("/postings/{}/correct", p.0)),
        }
    }

    fn meeting_page(&self, there: &There, lot: &mut Lot) -> Option<String> {
        let tonight = |m: &&Held| match m.1.as_str() {
            "open" => !m.2,
            "convened" => m.3 && m.4.as_ref() == Some(&there.today),
            _ => false,
        };
        let tonight: Vec<_> = there.meetings.iter().filter(tonight).collect();
        let going: Vec<_> = there.meetings.iter().filter(|m| m.1 != "cancelled" && (!m.2 || lot.percent(20))).collect();
        let among = if tonight.is_empty() || lot.percent(15) { &going } else { &tonight };
        let (id, state, talk, frozen, _) = lot.pick(among)?;
        let end = match state.as_str() {
            _ if *talk => return Some(format!("/talks/{id}")),
            "draft" | "postponed" => "/call",
            "convened" if !frozen => "/freeze",
            "convened" if lot.percent(90) => "/roll",
            "convened" => lot.word(&["/off", "/freeze"]),
            "failed_quorum" | "failed_notice" => "",
            _ => lot.word(&["/roll", "/motions"]),
        };
        Some(format!("/meetings/{id}{end}"))
    }

    /// One of the forms of a page, filled in.
    fn form(&self, page: &Page, lot: &mut Lot) -> Option<Form> {
        let mut forms: Vec<Form> = page.forms().into_iter().filter(|f| f.writes() && is_own(&f.action)).collect();
        let ends = |form: &Form, end: &str| form.action.ends_with(end);
        // A need that is passed up leaves the village, and the crowd needs most of them. Most matters must stay works, too.
        if lot.percent(90) {
            forms.retain(|f| !ends(f, "/pass") && !ends(f, "/kind"));
        }
        if forms.iter().any(|f| ends(f, "/attend")) && lot.percent(85) {
            forms.retain(|f| ends(f, "/attend"));
        } else if forms.iter().any(|f| ends(f, "/count")) && lot.percent(80) {
            forms.retain(|f| ends(f, "/count"));
        } else if forms.iter().any(|f| ends(f, "/sort")) && lot.percent(80) {
            forms.retain(|f| ends(f, "/sort"));
        }
        let form = lot.pick(&forms)?.clone();
        let form = fill(form, lot, &self.there(), &self.town.today().to_string(), &|n| {
            self.town.today().plus_days(n).to_string()
        });
        Some(form)
    }

    /// Sends a form and holds the answer against what is known of its key: the same again is answered as before, other words under
    /// it are never taken.
    fn send(&self, who: &Person, form: &Form) -> Result<(), String> {
        let key = form.value("form").map(|key| {
            let fields = web::FormState::from_pairs(vec![("form".to_owned(), key.to_owned())]);
            web::derive_idempotency_key(form.action.split('?').next().unwrap(), &fields).unwrap()
        });
        let content = form.content();
        let before = key.and_then(|key| self.taken.lock().unwrap().get(&key).cloned());
        let page = form.send();
        let status = page.status.as_u16();
        self.tell(format!("{:?} sends {}: {status}", who.part, form.action));
        if status >= 500 {
            return Err(format!("{} answers {status}\n{}", form.action, page.text()));
        }
        if later::leaves_no_trace(&form.action) {
            return Ok(());
        }
        if before.is_some_and(|before| before.content == content) && status != 303 {
            return Err(format!("{}, taken before, is answered {status} when it comes again", form.action));
        }
        if let (303, Some(key)) = (status, key) {
            let now = Taken { action: form.action.clone(), content, to: page.location().to_owned() };
            let mut taken = self.taken.lock().unwrap();
            let first = taken.entry(key).or_insert_with(|| now.clone());
            if first.content != now.content {
                return Err(format!("{} was taken again with other words", form.action));
            }
            if first.to != now.to {
                return Err(format!("{} led to {} and, sent again, to {}", form.action, first.to, now.to));
            }
        }
        Ok(())
    }

    fn tell(&self, words: String) {
        self.told.lock().unwrap().push(words);
    }

    fn do_it(&self, deed: Deed) -> Result<(), String> {
        let who = &self.people[deed.who];
        let mut lot = Lot::new(deed.lot);
        match deed.what {
            What::Write | What::Leave | What::Twice => {
                let Some(at) = self.page(who.part, &mut lot) else { return Ok(()) };
                let page = who.visitor.get(&at);
                if page.status.as_u16() >= 500 {
                    return Err(format!("{at} answers {}", page.status));
                }
                let Some(form) = self.form(&page, &mut lot) else { return Ok(()) };
                match deed.what {
                    What::Leave => who.left.lock().unwrap().push(form),
                    What::Twice => self.twice(who, form)?,
                    _ => {
                        self.send(who, &form)?;
                        who.sent.lock().unwrap().push(form);
                    }
                }
            }
            What::Late => {
                let left = who.left.lock().unwrap().pop();
                if let Some(form) = left {
                    self.send(who, &form)?;
                    who.sent.lock().unwrap().push(form);
                }
            }
            What::Again | What::Otherwise => {
                let Some(form) = lot.pick(&who.sent.lock().unwrap()).cloned() else { return Ok(()) };
                if matches!(deed.what, What::Again) {
                    self.send(who, &form)?;
                } else if let Some(name) = lot.pick(&form.typed()).map(|name| (*name).to_owned()) {
                    let other = form.set(&name, "后来想起来的话");
                    self.send(who, &other)?;
                    who.sent.lock().unwrap().push(other);
                }
            }
            What::Forbidden => self.forbidden(who, &mut lot)?,
        }
        Ok(())
    }

    fn twice(&self, who: &Person, form: Form) -> Result<(), String> {
        let answers: Vec<_> = std::thread::scope(|scope| {
            let threads: Vec<_> = (0..2).map(|_| scope.spawn(|| self.send(who, &form))).collect();
            threads.into_iter().map(|thread| thread.join().unwrap()).collect()
        });
        who.sent.lock().unwrap().push(form);
        answers.into_iter().collect()
    }

    fn forbidden(&self, who: &Person, lot: &mut Lot) -> Result<(), String> {
        if matches!(who.part, Part::Committee | Part::Facilitator) {
            return Ok(());
        }
        let there = self.there();
        let mut paths = Vec::new();
        for (id, ..) in &there.needs {
            paths.extend(["sort", "merge", "answer", "arrived"].map(|end| format!("/needs/{id}/{end}")));
        }
        for (number, _) in &there.matters {
            paths.extend(["topic", "option", "step", "resolve"].map(|end| format!("/m/{number}/{end}")));
        }
        for (id, _, talk, ..) in &there.meetings {
            if !talk {
                let ends = ["call", "freeze", "off", "open", "attend", "motions", "close", "reconvene"];
                paths.extend(ends.map(|end| format!("/meetings/{id}/{end}")));
            }
        }
        for (id,) in &there.postings {
            paths.push(format!("/postings/{id}/correct"));
        }
        let Some(path) = lot.pick(&paths) else { return Ok(()) };
        let (key, csrf) = (self.town.id::<()>().to_string(), who.visitor.csrf());
        let fields = [
            ("form", key.as_str()),
            ("csrf", &csrf),
            ("outcome", "do"),
            ("title", "不该有的"),
            ("public_text", "不该有的"),
            ("category", "drainage"),
            ("reply", "不该有的"),
            ("way", "cancel"),
            ("reason", "不该有的"),
            ("chair", "不该有的"),
            ("recorder", "不该有的"),
        ];
        let status = who.visitor.call(path, &fields).status.as_u16();
        self.tell(format!("{:?} tries {path}: {status}", who.part));
        if matches!(status, 401 | 403 | 404) {
            Ok(())
        } else {
            Err(format!("{:?} is let in at {path}: {status}", who.part))
        }
    }

    fn move_clock(&self, clock: Clock) {
        match clock {
            Clock::Minutes(n) => self.town.wait_minutes(n),
            Clock::Days(n) => self.town.wait_minutes(n * 24 * 60),
            Clock::Meeting => {
                let today = self.town.today();
                let next: Option<(String,)> = self.town.read(move |tx| {
                    tx.fetch_optional(
                        "SELECT held_on FROM meeting WHERE county_id = $1 AND state = 'convened' AND held_on > $2
                         AND roll_id IS NOT NULL ORDER BY held_on LIMIT 1",
                        store::args![today],
                    )
                });
                if let Some((day,)) = next {
                    self.town.at(&format!("{day} 19:30"));
                }
            }
        }
    }

    fn run(&self, rounds: &[Round]) -> Result<(), String> {
        for (n, round) in rounds.iter().enumerate() {
            self.move_clock(round.clock);
            self.tell(format!("-- round {n}, {}", self.town.today()));
            let gate = std::sync::Barrier::new(round.deeds.len());
            let done: Vec<Result<(), String>> = std::thread::scope(|scope| {
                let threads: Vec<_> = round
                    .deeds
                    .iter()
                    .map(|deed| {
                        let gate = &gate;
                        scope.spawn(move || {
                            gate.wait();
                            self.do_it(*deed)
                        })
                    })
                    .collect();
                threads
                    .into_iter()
                    .map(|thread| thread.join().unwrap_or_else(|what| Err(said(what.as_ref()))))
                    .collect()
            });
            done.into_iter().collect::<Result<(), String>>()?;
            if round.worker {
                self.town.seal();
                wugong::work::Worker::new(self.town.app.clone())
                    .run_end_of_day_transitions()
                    .map_err(|e| format!("{e:#}"))?;
            }
            if n % 20 == 19 {
                self.holds()?;
            }
        }
        self.holds()?;
        self.is_found_again()?;
        let report = self.town.verify();
        if report.problems.is_empty() && report.waiting == 0 {
            Ok(())
        } else {
            Err(format!("the record does not hold: {report:?}"))
        }
    }

    /// How often each of what never is, is there.
    fn never(&self) -> Vec<i64> {
        let today = self.town.today().to_string();
        self.town.read(move |tx| {
            let all = NEVER.iter().chain(later::NEVER).map(|(_, sql)| {
                if sql.contains("$2") {
                    tx.fetch_number(sql, store::args![today.as_str()])
                } else {
                    tx.fetch_number(sql, &[])
                }
            });
            all.collect()
        })
    }

    /// What must hold at every moment.
    fn holds(&self) -> Result<(), String> {
        let mut wrong = String::new();
        for (((what, _), n), laid) in NEVER.iter().chain(later::NEVER).zip(self.never()).zip(&self.laid) {
            if n != *laid {
                let _ = writeln!(wrong, "{} times {what}", n - laid);
            }
        }
        if !wrong.is_empty() {
            return Err(wrong);
        }
        self.every_form_had_its_one_effect()?;
        self.chains_are_whole()
    }

    /// Each form that was answered with "done" is kept once and did its work once, and nothing was done without such an answer.
    fn every_form_had_its_one_effect(&self) -> Result<(), String> {
        let mut kept = self.keys();
        kept.retain(|key| !self.before.0.contains(key));
        let taken = self.taken.lock().unwrap();
        if kept.len() != taken.len() || kept.iter().any(|(key,)| !taken.contains_key(key)) {
            return Err(format!("{} forms were taken, {} keys are kept", taken.len(), kept.len()));
        }
        for ((ends, sql), before) in effects().zip(&self.before.1) {
            let forms = taken.values().filter(|form| ends.iter().any(|end| fits(&form.action, end))).count();
            let rows = self.rows(sql) - before;
            if i64::try_from(forms).unwrap() != rows {
                return Err(format!("{forms} forms for {ends:?} were taken, {rows} rows came of it"));
            }
        }
        Ok(())
    }

    /// Every need leads to a matter that goes on and knows of it; every resolution leads back to its motion, its count, its meeting
    /// and a first need.
    fn chains_are_whole(&self) -> Result<(), String> {
        self.town.read(|tx| {
            let needs: Vec<(Uuid,)> = tx.fetch_all("SELECT id FROM need WHERE county_id = $1", &[])?;
            let mut of_matter: BTreeMap<MatterId, Vec<NeedId>> = BTreeMap::new();
            for (id,) in &needs {
                let one = tx.get(NeedId::from(*id))?;
                let living = tx.get(one.matter)?.merge_target_or_own_id();
                if tx.get(living)?.merged_into.is_some() {
                    return Ok(Err(format!("need {id} leads to a matter that was merged itself")));
                }
                let known = match of_matter.get(&living) {
                    Some(known) => known,
                    None => {
                        let known = need::list_by_matter(tx, living)?.into_iter().map(|n| n.id).collect();
                        of_matter.entry(living).or_insert(known)
                    }
                };
                if !known.contains(&one.id) {
                    return Ok(Err(format!("need {id} is not found from its matter")));
                }
            }
            let resolutions: Vec<(Uuid,)> = tx.fetch_all("SELECT id FROM resolution WHERE county_id = $1", &[])?;
            for (id,) in resolutions {
                let one = tx.get(ResolutionId::from(id))?;
                let put = tx.get(one.motion)?;
                let count = tx.get(one.count)?;
                let held = tx.get(one.meeting)?;
                let own = tx.get(one.matter)?;
                let living = tx.get(own.merge_target_or_own_id())?;
                // Once a recount voids what was disclosed, its matter is a topic again.
                let least = if one.state == ResolutionState::Void {
                    DecisionStageState::Topic
                } else {
                    DecisionStageState::Deliberated
                };
                let links = [
                    ("the motion to its meeting", put.meeting == held.id),
                    ("the count to its motion", count.motion == put.id),
                    ("the motion to its matter", put.matter == own.id),
                    ("the meeting to its matter", held.matters.contains(&own.id)),
                    ("the matter to a first need", !need::list_by_matter(tx, living.id)?.is_empty()),
                    ("the matter to what was said of it", living.plan >= least),
                ];
                if let Some((broken, _)) = links.iter().find(|(_, whole)| !whole) {
                    return Ok(Err(format!(
                        "from resolution {id} one does not come from {broken} ({:?})",
                        living.plan
                    )));
                }
            }
            Ok(Ok(()))
        })
    }

    /// With every slip, number and address that was handed out one still arrives.
    fn is_found_again(&self) -> Result<(), String> {
        let there = self.there();
        let anybody = self.town.visitor();
        let mut paths: Vec<String> = there.needs.iter().map(|n| format!("/s/{}", n.1)).collect();
        paths.extend(there.matters.iter().map(|m| format!("/m/{}", m.0)));
        paths.extend(there.resolutions.iter().map(|r| format!("/r/{}", r.0)));
        paths.extend(there.postings.iter().map(|p| format!("/postings/{}", p.0)));
        for path in paths {
            let page = anybody.get(&path);
            if page.status.as_u16() != 200 {
                return Err(format!("{path} answers {}", page.status));
            }
        }
        Ok(())
    }
}

/// Forms of the frame and of signing in are no part of this.
fn is_own(action: &str) -> bool {
    !["/sign-out", "/set", "/helper", "/look-up", "/standings", "/sign-in", "/demo", "/password", "/factors"]
        .iter()
        .any(|other| action.starts_with(other))
}

/// Whether a path is of that form: `*` stands for one part.
fn fits(path: &str, form: &str) -> bool {
    let (path, form) = (path.split('?').next().unwrap().split('/'), form.split('/'));
    path.clone().count() == form.clone().count() && path.zip(form).all(|(a, b)| b == "*" || a == b)
}

fn fill(mut form: Form, lot: &mut Lot, there: &There, today: &str, day: &dyn Fn(i32) -> String) -> Form {
    let own = |names: Vec<&str>| names.into_iter().map(str::to_owned).collect::<Vec<String>>();
    let later = later::is_later(&form.action);
    for name in own(form.picked()) {
        let values = own(form.values(&name));
        let wanted = match name.as_str() {
            _ if later => later::picked(&name, lot),
            "mode" => "group_meeting.household",
            "convener" => "villagers_committee",
            "item" => "general",
            "ballot_mode" => "hands",
            "desk" => "village",
            "kind" => "works",
            "place" if form.action.ends_with("/sort") => values[0].as_str(),
            "reply" => lot.word(&["slip", "slip", "slip", "phone"]),
            _ => "",
        };
        let chosen = if values.iter().any(|v| v == wanted) && lot.percent(95) {
            wanted.to_owned()
        } else {
            lot.pick(&values).cloned().unwrap_or_default()
        };
        form = form.set(&name, &chosen);
    }
    for (name, value) in form.boxes().into_iter().map(|(n, v)| (n.to_owned(), v.to_owned())).collect::<Vec<_>>() {
        let odds = match name.as_str() {
            _ if later => 20,
            "helped" | "sure" | "one" => 95,
            // `EFFECTS` expects one step for each form.
            "also" => 0,
            "category" => 20,
            "on_paper" | "short" | "on_paper_ballots" | "mandate" => 4,
            "channels" | "also_told" => 90,
            _ => 30,
        };
        form = if lot.percent(odds) { form.tick(&name, &value) } else { form.untick(&name, &value) };
    }
    let talk = form.action.starts_with("/talks");
    for name in own(form.typed()) {
        if later {
            if let Some(value) = later::typed(&form, &name, lot, day) {
                form = form.set(&name, &value);
            }
            continue;
        }
        let standing = form.value(&name).unwrap_or_default().to_owned();
        let number;
        let value = match name.as_str() {
            "what" | "text" | "public_text" if standing.is_empty() => {
                lot.word(&["一下雨巷子就淹", "路灯不亮", "沟堵了😟", "垃圾没人收", "井水发黄"])
            }
            "where" => lot.word(&["西巷口", "塘边"]),
            "phone" => "13900001234",
            "cost" => lot.word(&["3000", "１５０，０００"]),
            "held_on" if talk => today,
            "held_on" => {
                number = day(4 + i32::try_from(lot.below(3)).unwrap());
                &number
            }
            "notice_on" | "posted_on" | "received_on" | "on" | "day" | "raised" | "handed" | "answered_on" => today,
            "due_on" | "due_on_0" => {
                number = day(5);
                &number
            }
            "minute" => "19:30",
            "in_favour" if form.action.ends_with("/count") => lot.word(&["2", "２", "3", "1"]),
            "against" | "abstained" => lot.word(&["0", "0", "1"]),
            "eligible" => "10",
            "present" => "9",
            "in_favour" => "8",
            "affected_households" => "１２",
            "number" => {
                number = lot.pick(&there.matters).map(|m| m.0.clone()).unwrap_or_default();
                &number
            }
            "point_0" | "point" => "路要高出门前沟",
            "taken_by" | "taken_by_0" => lot.word(&["村委会", ""]),
            "invalid" | "deadline" | "effective_on" | "petition_by" | "petition_asked" | "petition_of"
            | "ad_hoc_reason" | "mover" | "seconder" | "document" => "",
            _ if name.ends_with("_1") || name.ends_with("_2") => "",
            _ if standing.is_empty() => lot.word(&["好的，照办。", "村里商量过了"]),
            // A text that stands there already is sometimes changed a little.
            _ if lot.percent(30) => {
                number = format!("{standing}。");
                &number
            }
            _ => continue,
        };
        form = form.set(&name, value);
    }
    if form.action.ends_with("/certify") {
        form = form.upload("photo", "a.jpg", "image/jpeg", &photo(u8::try_from(lot.below(200)).unwrap()));
    }
    form = later::with_papers(form, lot);
    // Now and then one thing is wrong.
    if lot.percent(10)
        && let Some(name) = lot.pick(&form.typed()).map(|name| (*name).to_owned())
    {
        let long = "长".repeat(2500);
        let wrong = ["", "\u{0}", long.as_str(), "\u{202e}abc", "１２３", "2026-02-30", "-5", "😀"];
        form = form.set(&name, wrong[lot.below(wrong.len())]);
    }
    let buttons = own(form.buttons().into_iter().map(|(n, _)| n).collect());
    if !buttons.is_empty() {
        let all: Vec<(String, String)> =
            form.buttons().into_iter().map(|(n, v)| (n.to_owned(), v.to_owned())).collect();
        let (name, value) = all[lot.below(all.len())].clone();
        form = form.pressed(&name, &value);
    }
    form
}

/// What never is, each counted.
const NEVER: &[(&str, &str)] = &[
    (
        "the matters of a place are counted wrongly",
        "SELECT COUNT(*) FROM (
             SELECT c.within_id FROM (
                 SELECT within_id, whole, plan, build, manage, evaluate, share, phase, open_stage, n FROM status_count WHERE county_id = $1
                 UNION ALL
                 SELECT county_id, TRUE, plan, build, manage, evaluate, share, phase, COALESCE(open_stage, ''), -1 FROM matter
                 WHERE county_id = $1 AND number IS NOT NULL AND merged_into IS NULL
                 UNION ALL
                 SELECT township_id, TRUE, plan, build, manage, evaluate, share, phase, COALESCE(open_stage, ''), -1 FROM matter
                 WHERE county_id = $1 AND number IS NOT NULL AND merged_into IS NULL AND township_id IS NOT NULL
                 UNION ALL
                 SELECT village_id, TRUE, plan, build, manage, evaluate, share, phase, COALESCE(open_stage, ''), -1 FROM matter
                 WHERE county_id = $1 AND number IS NOT NULL AND merged_into IS NULL AND village_id IS NOT NULL
                 UNION ALL
                 SELECT place_id, FALSE, plan, build, manage, evaluate, share, phase, COALESCE(open_stage, ''), -1 FROM matter
                 WHERE county_id = $1 AND number IS NOT NULL AND merged_into IS NULL
             ) AS c
             GROUP BY c.within_id, c.whole, c.plan, c.build, c.manage, c.evaluate, c.share, c.phase, c.open_stage HAVING SUM(c.n) <> 0
         ) AS wrong",
    ),
    (
        "a topic of a matter that nobody may know of",
        "SELECT COUNT(*) FROM topic t JOIN matter m ON m.county_id = t.county_id AND m.id = t.matter_id
         WHERE t.county_id = $1 AND m.number IS NULL",
    ),
    (
        "a topic without the need that it comes from",
        "SELECT COUNT(*) FROM topic WHERE county_id = $1 AND need_id IS NULL",
    ),
    (
        "a meeting that went on without a roll or without a call in time",
        "SELECT COUNT(*) FROM meeting m
         WHERE m.county_id = $1 AND m.body IS NOT NULL AND m.state IN ('open', 'closed', 'failed_quorum')
         AND (m.roll_id IS NULL OR NOT EXISTS (SELECT 1 FROM convocation c WHERE c.county_id = m.county_id
              AND c.meeting_id = m.id AND c.in_time AND c.held_on = m.held_on AND c.held_on >= c.earliest_on))",
    ),
    (
        "a roll whose size is not the number of its rows",
        "SELECT COUNT(*) FROM roll r WHERE r.county_id = $1
         AND r.units <> (SELECT COUNT(*) FROM roll_row w WHERE w.county_id = r.county_id AND w.roll_id = r.id)",
    ),
    (
        "more hands than people",
        "SELECT COUNT(*) FROM motion_count WHERE county_id = $1
         AND (in_favour + against + abstained + invalid > there_units OR there_units > came_units OR came_units > roll_units)",
    ),
    (
        "a motion that passed with too few hands or too few people",
        "SELECT COUNT(*) FROM motion_count WHERE county_id = $1 AND outcome = 'passed'
         AND (in_favour < needed_in_favour OR came_units < needed_units)",
    ),
    (
        "a motion counted where nobody met",
        "SELECT COUNT(*) FROM motion o JOIN meeting m ON m.county_id = o.county_id AND m.id = o.meeting_id
         WHERE o.county_id = $1 AND o.state = 'counted' AND m.state NOT IN ('open', 'closed', 'failed_quorum')",
    ),
    (
        "a resolution that stands without a motion that passed at its last count",
        "SELECT COUNT(*) FROM resolution r WHERE r.county_id = $1 AND r.state <> 'void'
         AND NOT EXISTS (SELECT 1 FROM motion o JOIN motion_count c ON c.county_id = o.county_id AND c.id = o.count_id
             WHERE o.county_id = r.county_id AND o.id = r.motion_id AND o.matter_id = r.matter_id
             AND o.meeting_id = r.meeting_id AND o.state = 'counted' AND c.outcome = 'passed')",
    ),
    (
        "a resolution of a meeting that did not go its regular way",
        "SELECT COUNT(*) FROM resolution r JOIN meeting m ON m.county_id = r.county_id AND m.id = r.meeting_id
         WHERE r.county_id = $1 AND m.state NOT IN ('open', 'closed')",
    ),
    (
        "a certified resolution without its paper",
        "SELECT COUNT(*) FROM resolution WHERE county_id = $1 AND (state = 'certified') <> (scan_id IS NOT NULL) AND state <> 'void'",
    ),
    (
        "a sheet taken down before its days were over, or days yet to come",
        "SELECT COUNT(*) FROM posting WHERE county_id = $1
         AND (taken_down_on <= until_on OR taken_down_on > $2 OR (state = 'taken_down') <> (taken_down_on IS NOT NULL))",
    ),
    (
        "an objection taken outside its days",
        "SELECT COUNT(*) FROM objection o JOIN posting p ON p.county_id = o.county_id AND p.id = o.posting_id
         WHERE o.county_id = $1 AND (o.received_on < p.posted_on OR o.received_on > p.objections_until_on)",
    ),
    // Staff may enter a timely paper after the matter stands disclosed.
    (
        "a matter that stands disclosed before its days were over or over the head of somebody",
        "SELECT COUNT(*) FROM matter m WHERE m.county_id = $1 AND m.plan = 'disclosed'
         AND (NOT EXISTS (SELECT 1 FROM posting p JOIN resolution r ON r.county_id = p.county_id AND r.id = p.resolution_id
                  JOIN matter o ON o.county_id = p.county_id AND o.id = p.matter_id
                  WHERE p.county_id = m.county_id AND (o.id = m.id OR o.merged_into = m.id)
                  AND p.until_on < $2 AND r.state <> 'void')
              OR EXISTS (SELECT 1 FROM objection j JOIN matter o ON o.county_id = j.county_id AND o.id = j.matter_id
                  WHERE j.county_id = m.county_id AND (o.id = m.id OR o.merged_into = m.id) AND j.state = 'waiting'
                  AND j.channel = 'web'))",
    ),
    (
        "a matter that hangs out without a sheet",
        "SELECT COUNT(*) FROM matter m WHERE m.county_id = $1 AND m.plan = 'posted'
         AND NOT EXISTS (SELECT 1 FROM posting p JOIN matter o ON o.county_id = p.county_id AND o.id = p.matter_id
             WHERE p.county_id = m.county_id AND (o.id = m.id OR o.merged_into = m.id))",
    ),
    (
        "a matter decided without a resolution",
        "SELECT COUNT(*) FROM matter m WHERE m.county_id = $1 AND m.plan IN ('decided', 'posted', 'disclosed')
         AND NOT EXISTS (SELECT 1 FROM resolution r JOIN matter o ON o.county_id = r.county_id AND o.id = r.matter_id
             WHERE r.county_id = m.county_id AND (o.id = m.id OR o.merged_into = m.id) AND r.state <> 'void')",
    ),
    (
        "a matter that people are said to have met over and did not",
        "SELECT COUNT(*) FROM matter m WHERE m.county_id = $1 AND m.plan = 'deliberated'
         AND NOT EXISTS (SELECT 1 FROM meeting_matter x JOIN meeting h ON h.county_id = x.county_id AND h.id = x.meeting_id
             JOIN matter o ON o.county_id = x.county_id AND o.id = x.matter_id
             WHERE x.county_id = m.county_id AND (o.id = m.id OR o.merged_into = m.id) AND h.state IN ('open', 'closed'))",
    ),
    (
        "a matter called a topic without one",
        "SELECT COUNT(*) FROM matter m WHERE m.county_id = $1 AND m.plan = 'topic'
         AND NOT EXISTS (SELECT 1 FROM topic t JOIN matter o ON o.county_id = t.county_id AND o.id = t.matter_id
             WHERE t.county_id = m.county_id AND (o.id = m.id OR o.merged_into = m.id))",
    ),
    (
        "a matter called answered without an answer",
        "SELECT COUNT(*) FROM matter m WHERE m.county_id = $1 AND m.plan = 'answered'
         AND NOT EXISTS (SELECT 1 FROM need n JOIN matter o ON o.county_id = n.county_id AND o.id = n.matter_id
             WHERE n.county_id = m.county_id AND (o.id = m.id OR o.merged_into = m.id) AND n.answered_on IS NOT NULL)",
    ),
    (
        "a matter merged into one that was merged itself",
        "SELECT COUNT(*) FROM matter m JOIN matter s ON s.county_id = m.county_id AND s.id = m.merged_into
         WHERE m.county_id = $1 AND s.merged_into IS NOT NULL",
    ),
    (
        "an answer that nobody is told of, or news without an answer",
        "SELECT COUNT(*) FROM need n WHERE n.county_id = $1 AND n.passed_on IS NULL AND (n.answered_on IS NOT NULL)
         <> EXISTS (SELECT 1 FROM answer a WHERE a.county_id = n.county_id AND a.need_id = n.id)",
    ),
    (
        "a turn of the record that is missing",
        "SELECT COUNT(*) FROM (SELECT noun_id FROM entry WHERE county_id = $1 GROUP BY noun, noun_id
         HAVING MAX(turn) <> COUNT(*)) t",
    ),
    (
        "a deed of the committee by somebody else",
        "SELECT COUNT(*) FROM entry WHERE county_id = $1 AND (post IS NULL OR post <> 'committee')
         AND (noun IN ('topic', 'option', 'prior_step', 'convocation', 'roll', 'resolution', 'posting', 'correction')
              AND verb IN ('create', 'convene', 'freeze', 'resolve', 'post', 'correct')
              OR noun = 'need' AND verb IN ('sort', 'merge', 'answer'))",
    ),
];

/// Forms of which each makes one row, and the rows.
const EFFECTS: &[(&[&str], &str)] = &[
    (&["/need", "/need/help"], "SELECT COUNT(*) FROM need WHERE county_id = $1"),
    (&["/postings/*/object", "/postings/*/object-for"], "SELECT COUNT(*) FROM objection WHERE county_id = $1"),
    (&["/m/*/option"], "SELECT COUNT(*) FROM topic_option WHERE county_id = $1"),
    (&["/m/*/step"], "SELECT COUNT(*) FROM prior_step WHERE county_id = $1"),
    (&["/m/*/resolve"], "SELECT COUNT(*) FROM resolution WHERE county_id = $1"),
    (&["/r/*/post"], "SELECT COUNT(*) FROM posting WHERE county_id = $1"),
    (&["/postings/*/correct"], "SELECT COUNT(*) FROM posting_correction WHERE county_id = $1"),
    (&["/meetings/new", "/meetings/*/call"], "SELECT COUNT(*) FROM convocation WHERE county_id = $1"),
    (
        &["/meetings/*/reconvene"],
        "SELECT COUNT(*) FROM meeting WHERE county_id = $1 AND reconvened_from_id IS NOT NULL",
    ),
    (&["/meetings/*/motions", "/meetings/*/motion/*/amend"], "SELECT COUNT(*) FROM motion WHERE county_id = $1"),
    (&["/meetings/*/motion/*/count"], "SELECT COUNT(*) FROM motion_count WHERE county_id = $1"),
    (&["/talks/new"], "SELECT COUNT(*) FROM meeting WHERE county_id = $1 AND body IS NULL"),
];

/// Those of every stage.
fn effects() -> impl Iterator<Item = &'static (&'static [&'static str], &'static str)> {
    EFFECTS.iter().chain(later::EFFECTS)
}

/// How far a run came, so that a plan in which nothing happens is found.
struct Reached {
    told: Vec<String>,
    plans: Vec<(String,)>,
}

fn run(town: &Town, rounds: &[Round]) -> Result<Reached, (String, Vec<String>)> {
    let crowd = Crowd::new(town);
    let ended = std::panic::catch_unwind(AssertUnwindSafe(|| crowd.run(rounds)));
    let told = std::mem::take(&mut *crowd.told.lock().unwrap_or_else(std::sync::PoisonError::into_inner));
    match ended.unwrap_or_else(|what| Err(said(what.as_ref()))) {
        Ok(()) => {
            let plans = town.read(|tx| tx.fetch_all("SELECT DISTINCT plan FROM matter WHERE county_id = $1", &[]));
            Ok(Reached { told, plans })
        }
        Err(why) => Err((why, told)),
    }
}

fn crowds(engine: &str) {
    let (seeds, named) = seeds(&SEEDS);
    let mut taken = 0;
    for seed in seeds {
        let town = fresh(engine);
        let rounds = plan(seed);
        match run(&town, &rounds) {
            Ok(reached) => {
                let done = reached.told.iter().filter(|told| told.ends_with(": 303")).count();
                eprintln!("seed {seed} on {engine}: {done} of {} deeds taken, {:?}", reached.told.len(), reached.plans);
                taken += done;
            }
            Err(failed) => {
                drop(town);
                let (left, (why, told)) = cut_down(rounds, failed, |fewer| run(&fresh(engine), fewer).err());
                let left = left.len();
                panic!("seed {seed} on {engine}, cut down to {left} rounds:\n{}\n\n{why}", told.join("\n"));
            }
        }
    }
    // A crowd of which nothing is taken would prove nothing.
    assert!(named || taken > 100, "{taken} forms were taken");
}

#[test]
#[ignore = "ci: simulates many steps"]
fn a_crowd_leaves_no_state_without_its_gate_and_no_second_effect_on_sqlite() {
    crowds("sqlite");
}

#[test]
#[ignore = "ci: simulates many steps"]
fn a_crowd_leaves_no_state_without_its_gate_and_no_second_effect_on_postgresql() {
    crowds("postgres");
}
