//! Sums up the runs, and shrinks the first example of each fault.

use super::acts;
use super::desk::DutyOutcome;
use super::index;
use super::plan::{Plan, Step};
use super::run::{Fault, Log, Run};
use super::way_back::WayBackOutcome;
use crate::lot::cut_down;
use std::collections::{BTreeMap, BTreeSet};

pub fn play(plan: &Plan) -> Log {
    let mut run = Run::open(&plan.start);
    plan.steps.iter().for_each(|step| run.take(step));
    run.log
}

/// Returns the fault with the fewest steps that still meet it, as a story.
pub fn shrink(kind: &str, fault: &Fault, plan: &Plan) -> String {
    let last_step = fault.step;
    let meets = |steps: &[Step]| {
        let log = play(&Plan { start: plan.start.clone(), steps: steps.to_vec() });
        log.faults.contains_key(kind).then_some(log)
    };

    // Most faults need only the changes and the last step, and such a run is quick.
    let whole = plan.steps[..=last_step].to_vec();
    let is_central = |(at, step): &(usize, Step)| *at == last_step || step.act == "form" || acts::is_change(&step.act);
    let central: Vec<_> = whole.iter().cloned().enumerate().filter(is_central).map(|(_, step)| step).collect();
    let Some(log) = meets(&central).or_else(|| meets(&whole)) else {
        return format!("{kind}\n  {}\n  It did not happen again in: {plan}\n", fault.detail);
    };

    let (_, log) = cut_down(log.steps.clone(), log, meets);
    tell(kind, &Plan { start: plan.start.clone(), steps: log.steps.clone() }, &log)
}

pub fn tell(kind: &str, plan: &Plan, log: &Log) -> String {
    let opening = format!("The story {} is about to send {}.", plan.start.story, plan.start.route);
    let ending = [format!("Then {}", log.faults[kind].detail), format!("For found.txt: {plan}\n")];

    [&[kind.to_owned(), opening], &log.story[..], &ending].concat().join("\n  ")
}

#[derive(Default)]
pub struct Report {
    runs: usize,
    worked_off: usize,
    requests: usize,
    changes: BTreeMap<&'static str, usize>,
    passed: BTreeSet<&'static str>,
    obstacles: BTreeMap<String, String>,
    /// The best outcome of each kind of duty.
    duties: BTreeMap<String, DutyOutcome>,
    /// The best outcome of each route that staff sent.
    ways_back: BTreeMap<String, WayBackOutcome>,
    /// The routes whose forms were seen to edit.
    pub edits: BTreeSet<String>,
    pub faults: BTreeSet<String>,
}

impl Report {
    pub fn print_ways_back(&self) {
        for (route, outcome) in &self.ways_back {
            println!("{route}: {outcome:?}");
        }

        let taken_back = self.ways_back.values().filter(|outcome| **outcome == WayBackOutcome::TakenBack).count();
        println!("took back {taken_back} of the {} routes that staff sent", self.ways_back.len());
    }

    /// Returns the kinds of fault that are new.
    pub fn add(&mut self, route: &str, log: &Log) -> Vec<String> {
        self.runs += 1;
        self.edits.extend(log.is_edit.then(|| route.to_owned()));
        if let Some(outcome) = &log.way_back {
            let best = self.ways_back.entry(route.to_owned()).or_insert_with(|| outcome.clone());
            *best = outcome.min(best).clone();
        }
        self.worked_off += usize::from(log.are_desks_worked_off);
        self.requests += log.requests;
        self.passed.extend(&log.passed);
        self.obstacles.extend(
            log.obstacle.iter().map(|obstacle| (route.to_owned(), format!("after {:?}: {obstacle}", log.changes))),
        );

        for change in &log.changes {
            *self.changes.entry(change).or_default() += 1;
        }
        for (kind, outcome) in &log.duties {
            let best = self.duties.entry(kind.clone()).or_insert(DutyOutcome::Stuck);
            *best = outcome.clone().min(best.clone());
        }
        log.faults.keys().filter(|kind| self.faults.insert((*kind).clone())).cloned().collect()
    }

    pub fn has_passed(&self, route: &str) -> bool {
        self.passed.contains(route)
    }

    pub fn print(&self, routes: &[&str]) {
        println!("{} runs, {} requests, changes {:?}", self.runs, self.requests, self.changes);
        println!("{} runs worked off all desks", self.worked_off);

        let unended: Vec<_> = self.duties.iter().filter(|(_, best)| **best != DutyOutcome::Ended).collect();
        println!(
            "ended {} of the {} kinds of duty that it met, but not:",
            self.duties.len() - unended.len(),
            self.duties.len()
        );
        unended.iter().for_each(|(kind, best)| println!("  {kind}: {best:?}"));

        let missed: Vec<_> = routes.iter().filter(|route| !self.has_passed(route)).collect();
        println!(
            "got through {} of {} writing routes after a change, but not through:",
            routes.len() - missed.len(),
            routes.len()
        );
        for route in missed {
            let obstacle = self.obstacles.get(*route).map(String::as_str);
            println!("  {route}: {}", index::find_reason(route).or(obstacle).unwrap_or("no run in this time"));
        }
    }
}
