//! Short runs from the states of the stories: something changes, the story's form is sent, and all desks are worked off.
//!
//! `docs/developing/simulator.md` says what must hold, and how to read a failure.

mod actors;
mod acts;
mod agreement;
mod answers;
mod changes;
mod desk;
mod duties;
mod edits;
mod filler;
mod forbidden;
mod index;
mod invitations;
mod offers;
mod plan;
pub mod recorder;
mod report;
mod rules;
mod run;
mod self_serving;
mod state;
mod way_back;

use index::{Entry, Start};
use plan::{Plan, Step, draw};
use report::Report;
use run::Run;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

/// CI runs one route in so many. A route's name decides, so new routes and pages move no other.
const SAMPLE_DIVISOR: u64 = 10;
const SHRUNK_PER_FAMILY_MAX: usize = 8;

fn count_cores() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

/// The store takes only statements that live for ever.
fn intern(sql: &str) -> &'static str {
    static STATEMENTS: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
    let mut known = STATEMENTS.lock().unwrap();
    if !known.contains(sql) {
        known.insert(sql.to_owned().leak());
    }
    known.get(sql).unwrap()
}

/// Calls `work` with 0, 1, 2 and so on, on every core, until it returns `None`.
fn share_out(work: impl Fn(usize) -> Option<()> + Sync) {
    let next = AtomicUsize::new(0);
    std::thread::scope(|scope| {
        for _ in 0..count_cores() {
            scope.spawn(|| while work(next.fetch_add(1, Ordering::SeqCst)).is_some() {});
        }
    });
}

/// Makes one run, and prints each fault that is new.
fn simulate(start: &Start, play: fn(&mut Run, u64), seed: u64, report: &Mutex<Report>) {
    let mut run = Run::open(start);
    play(&mut run, seed);

    let plan = Plan { start: start.clone(), steps: run.log.steps.clone() };
    let new_faults = report.lock().unwrap().add(&start.route, &run.log);
    for kind in new_faults {
        // One cause can show on a hundred pages.
        let family = kind.split(": /").next().unwrap();
        let fault = &run.log.faults[&kind];
        if report.lock().unwrap().faults.iter().filter(|known| known.split(": /").next() == Some(family)).count()
            > SHRUNK_PER_FAMILY_MAX
        {
            println!("FAULT {kind}\n  {}\n", fault.detail);
        } else {
            println!("FAULT {}", report::shrink(&kind, fault, &plan));
        }
    }
}

fn conclude(report: Mutex<Report>, routes: &[&str]) -> Report {
    let report = report.into_inner().unwrap();
    report.print(routes);
    assert!(report.faults.is_empty(), "the stories of these faults stand above: {:#?}", report.faults);
    report
}

#[test]
#[ignore = "long: replays many stories"]
fn a_fixed_sample_and_all_found_failures_run_clean() {
    let lines = include_str!("found.txt").lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let found: Vec<_> = lines.map(|line| Plan::parse(line).expect(line)).collect();

    let mut routes = index::list_writing_routes();
    routes.retain(|route| draw(0, route).is_multiple_of(SAMPLE_DIVISOR));
    let starts: Vec<_> = routes.iter().filter_map(|route| Some(&index::list_entries(route).pop()?.start)).collect();
    state::replay(found.iter().map(|plan| &plan.start).chain(starts.iter().copied()));

    let report = Mutex::new(Report::default());
    for plan in &found {
        let log = report::play(plan);
        // The other steps may be a form or a row that the mend has taken away.
        let changes = plan.steps.iter().filter(|step| acts::is_change(&step.act)).count();
        assert_eq!(log.changes.len(), changes, "a change no longer happens in {plan}");

        for kind in report.lock().unwrap().add(&plan.start.route, &log) {
            println!("FAULT {}", report::tell(&kind, plan, &log));
        }
    }
    for start in starts {
        simulate(start, acts::play_drawn, draw(1, &start.route), &report);
        simulate(start, self_serving::play, draw(1, &start.route), &report);
        simulate(start, way_back::play, 0, &report);
        simulate(start, edits::play, 0, &report);
    }

    let report = conclude(report, &routes);
    assert!(routes.iter().filter(|route| report.has_passed(route)).count() * 2 > routes.len(), "it reaches too little");
}

/// Reads an option of `./x simulate`.
fn read_option(name: &str) -> Option<String> {
    std::env::var(format!("WUGONG_SIMULATOR_{name}")).ok().filter(|value| !value.is_empty())
}

fn list_chosen_routes() -> Vec<&'static str> {
    let mut routes = index::list_writing_routes();
    routes.retain(|route| read_option("ROUTES").is_none_or(|parts| parts.split(',').any(|part| route.contains(part))));
    routes
}

#[test]
#[ignore = "simulate: ./x simulate --minutes N"]
fn fresh_runs_find_no_fault() {
    let minutes: f64 = read_option("MINUTES").map_or(10.0, |minutes| minutes.parse().unwrap());
    let seed = crate::lot::seeds(&[1]).0[0];

    let routes = list_chosen_routes();
    let mut states: Vec<_> =
        routes.iter().map(|route| index::list_entries(route)).filter(|entries| !entries.is_empty()).collect();
    states.sort_by_key(|entries| draw(seed, &entries[0].start.route));
    state::replay(states.iter().flatten().map(|entry| &entry.start));

    println!("seed {seed}");
    let play = if read_option("SELF_SERVING").is_some() { self_serving::play } else { acts::play_drawn };
    let end = Instant::now() + Duration::from_secs_f64(minutes * 60.0);
    let report = Mutex::new(Report::default());
    share_out(|nth| {
        let entries = &states[nth % states.len()];
        let round = nth / states.len();
        let first = usize::try_from(draw(seed + 1, &entries[0].start.route)).unwrap();
        let start = &entries[(first + round) % entries.len()].start;

        (Instant::now() < end).then(|| simulate(start, play, draw(seed, &format!("{round} {}", start.route)), &report))
    });
    conclude(report, &routes);
}

#[test]
#[ignore = "simulate: ./x simulate --way-back"]
fn every_recorded_form_is_taken_back_or_final() {
    let routes = list_chosen_routes();
    let starts: Vec<_> = routes.iter().flat_map(|route| index::list_entries(route)).map(|entry| &entry.start).collect();
    state::replay(starts.iter().copied());

    let report = Mutex::new(Report::default());
    share_out(|nth| starts.get(nth).map(|start| simulate(start, way_back::play, 0, &report)));

    report.lock().unwrap().print_ways_back();
    conclude(report, &[]);
}

#[test]
#[ignore = "simulate: ./x simulate --edits"]
fn every_recorded_edit_keeps_other_work() {
    let routes = list_chosen_routes();
    let starts: Vec<_> = routes.iter().flat_map(|route| index::list_entries(route)).map(|entry| &entry.start).collect();
    state::replay(starts.iter().copied());

    let report = Mutex::new(Report::default());
    share_out(|nth| starts.get(nth).map(|start| simulate(start, edits::play, 0, &report)));

    println!("forms that edit: {:?}", report.lock().unwrap().edits);
    conclude(report, &[]);
}

#[test]
#[ignore = "simulate: ./x simulate --plan LINE"]
fn one_plan_runs_clean() {
    let plan = Plan::parse(&read_option("PLAN").unwrap()).expect("a line of found.txt");
    state::replay([&plan.start]);

    let log = report::play(&plan);
    println!("{}\n{:?}", log.story.join("\n"), log.duties);
    log.faults.keys().for_each(|kind| println!("FAULT {}", report::tell(kind, &plan, &log)));
    assert!(log.faults.is_empty());
}

/// Keeps the richest states in which the form gets through again, and in which the story has broken no rule on purpose.
#[test]
#[ignore = "simulate: ./x simulate --index"]
fn the_index_is_written() {
    state::record_candidates();
    let mut candidates = BTreeMap::<String, Vec<state::Request>>::new();
    for request in state::list_cached() {
        candidates.entry(request.start.as_ref().unwrap().route.clone()).or_default().push(request);
    }

    let is_sound = |start: &Start| {
        let mut run = Run::open(start);
        run.take(&Step { act: "check".to_owned(), seed: 0 });
        let broken: Vec<_> = run.log.faults.keys().cloned().collect();

        run.take(&Step { act: "form".to_owned(), seed: 0 });
        let problems = Vec::from_iter(broken.into_iter().chain(run.log.obstacle));
        problems.iter().inspect(|problem| println!("left out {} in {}: {problem}", start.route, start.story)).count()
            == 0
    };

    let unread = Mutex::new(candidates);
    let entries = Mutex::new(Vec::new());
    share_out(|_| {
        let (_, mut requests) = unread.lock().unwrap().pop_first()?;
        requests.sort_by_key(|request| (-request.nouns, request.start.clone()));

        let mut kept = Vec::new();
        for request in requests {
            let start = request.start.unwrap();
            if kept.len() < index::STATES_PER_ROUTE && is_sound(&start) {
                let page = offers::name_route("GET", &request.page).to_owned();
                kept.push(Entry { start, page, typed: request.forms.last().unwrap().answers.to_portable() });
            } else {
                state::forget(&start);
            }
        }
        entries.lock().unwrap().extend(kept);
        Some(())
    });

    let mut entries = entries.into_inner().unwrap();
    entries.sort_by_key(|entry| entry.start.route.clone());
    index::save(&entries);
}
