//! Saves states while stories run. It works only in the process that `state::replay` starts.

use super::index::Start;
use super::state::{self, State};
use crate::crawl::route_of;
use crate::page::{Form, Page};
use crate::town::Scene;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{LazyLock, Mutex};

/// Names a file with the starts to save. Without any, the recorder chooses candidates for a new index.
pub const WANTED_VARIABLE: &str = "WUGONG_SIMULATOR_WANTED";
/// Some candidates turn out to need a mock or a forged field, or to break a rule on purpose.
const CANDIDATES_PER_ROUTE: usize = 5;

static WANTED: LazyLock<Option<BTreeSet<Start>>> = LazyLock::new(|| {
    Some(serde_json::from_slice(&std::fs::read(std::env::var_os(WANTED_VARIABLE)?).unwrap()).unwrap())
});
static CANDIDATES: Mutex<BTreeMap<&'static str, Vec<(i64, Start)>>> = Mutex::new(BTreeMap::new());

thread_local! {
    /// Each story has a thread of its own.
    static SENT: RefCell<BTreeMap<&'static str, usize>> = RefCell::default();
}

pub fn is_recording() -> bool {
    WANTED.is_some()
}

pub fn record(form: &Form, send: impl FnOnce() -> Page) -> Page {
    let thread = std::thread::current();
    let story = thread.name().filter(|name| name.contains("::"));
    let (Some(wanted), Some(scene), Some(story)) = (&*WANTED, &form.visitor().scene, story) else { return send() };
    let Some(route) = route_of("POST", &form.action) else { return send() };

    let step = SENT.with_borrow_mut(|sent| *sent.entry(route.path).and_modify(|count| *count += 1).or_insert(1));
    let start = Start { route: route.path.to_owned(), story: story.to_owned(), step };
    if wanted.is_empty() {
        return consider(route.path, start, scene, form, send);
    }

    if wanted.contains(&start) {
        State::capture(scene, form).unwrap().save(&start);
    }
    send()
}

/// The more kinds of thing a state holds, the more changes can happen to it.
pub fn count_nouns(scene: &Scene) -> i64 {
    let sql = "SELECT COUNT(DISTINCT noun) FROM entry WHERE county_id = $1";
    scene.app.db().read_blocking(scene.county, |tx| tx.fetch_number(sql, &[])).unwrap_or(0)
}

/// Keeps the richest states of a route, each from another story. States with as many nouns mostly come from one shared beginning.
fn rank(mut candidates: Vec<(i64, Start)>) -> Vec<(i64, Start)> {
    candidates.sort_by_key(|(nouns, start)| (-nouns, start.clone()));

    let mut stories = BTreeSet::new();
    candidates.retain(|(_, start)| stories.insert(start.story.clone()));
    candidates.dedup_by_key(|(nouns, _)| *nouns);
    candidates.truncate(CANDIDATES_PER_ROUTE);
    candidates
}

fn consider(route: &'static str, start: Start, scene: &Scene, form: &Form, send: impl FnOnce() -> Page) -> Page {
    let candidate = (count_nouns(scene), start);
    let rivals = CANDIDATES.lock().unwrap().get(route).cloned().unwrap_or_default();
    let is_promising = rank([rivals, vec![candidate.clone()]].concat()).contains(&candidate);
    let before = is_promising.then(|| State::capture(scene, form)).flatten();

    let answer = send();
    let Some(before) = before.filter(|_| super::run::is_taken(&answer)) else { return answer };
    before.save(&candidate.1);

    let mut all = CANDIDATES.lock().unwrap();
    let seen = [all.remove(route).unwrap_or_default(), vec![candidate]].concat();
    let kept = rank(seen.clone());
    seen.iter().filter(|candidate| !kept.contains(candidate)).for_each(|(_, start)| state::forget(start));
    all.insert(route, kept);
    answer
}
