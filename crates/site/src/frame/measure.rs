//! What this process counts of its own work: requests by route template, how long they took, kept pages. Templates only, never a
//! path: a slip's code or a one-time link stands in it.

use civic::id::CountyId;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, RwLock};

/// The upper bounds of the times that are told apart, in milliseconds; beyond the last is one more.
pub const BOUNDS_MS: [u64; 11] = [1, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 10_000];
/// From here on a request is slow.
pub const SLOW_MS: u64 = 250;

#[derive(Default)]
struct Cell {
    /// Names the route in the counts of counties.
    number: usize,
    classes: [AtomicU64; 5],
    times: [AtomicU64; 12],
    micros: AtomicU64,
}

/// What was counted of one route since the process began.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OfRoute {
    /// GET or POST.
    pub method: String,
    /// Its template; `-` for a path that is none of ours.
    pub route: String,
    /// Answers by the first digit of their status, from 1 to 5.
    pub classes: [u64; 5],
    /// Answers by time: within each of [`BOUNDS_MS`], and beyond.
    pub times: [u64; 12],
    /// All times together, in microseconds.
    pub micros: u64,
}

/// What one county's page says of a route. It has no histogram, because there can be thousands of counties.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// Answers altogether.
    pub count: u64,
    /// Answers that took longer than [`SLOW_MS`].
    pub slow: u64,
    /// Answers with a status of 500 or more.
    pub broken: u64,
    micros: u64,
}

impl Tally {
    /// The mean time in milliseconds.
    pub fn mean_ms(&self) -> u64 {
        self.micros / 1000 / self.count.max(1)
    }
}

/// The counters of one county.
#[derive(Default)]
struct OfCounty {
    classes: [u64; 5],
    routes: BTreeMap<usize, Tally>,
    kept: u64,
    fresh: u64,
}

/// What the machine has left, as it was noted last: room on the disk (free, whole) and the memory of this process, in bytes.
#[derive(Clone, Copy, Default)]
struct Machine {
    room: Option<(u64, u64)>,
    memory: Option<u64>,
}

/// The counts of this process.
#[derive(Default)]
pub struct Measures {
    routes: RwLock<BTreeMap<(String, String), Arc<Cell>>>,
    counties: Mutex<BTreeMap<CountyId, OfCounty>>,
    kept: AtomicU64,
    fresh: AtomicU64,
    machine: RwLock<Machine>,
}

impl Measures {
    /// Notes an answer, and its county if the request reached one.
    pub fn note(&self, county: Option<CountyId>, method: &str, route: &str, status: u16, micros: u64) {
        let key = (method.to_owned(), route.to_owned());
        let known = self.routes.read().ok().and_then(|routes| routes.get(&key).cloned());
        let cell = match known {
            Some(cell) => cell,
            // There are as many as the site has routes.
            None => match self.routes.write() {
                Ok(mut routes) => {
                    let number = routes.len();
                    routes.entry(key).or_insert_with(|| Arc::new(Cell { number, ..Cell::default() })).clone()
                }
                Err(_) => return,
            },
        };
        let class = usize::from((status / 100).clamp(1, 5)) - 1;
        let time = BOUNDS_MS.iter().position(|bound| micros <= bound * 1000).unwrap_or(BOUNDS_MS.len());
        for counter in cell.classes.get(class).into_iter().chain(cell.times.get(time)) {
            counter.fetch_add(1, Ordering::Relaxed);
        }
        cell.micros.fetch_add(micros, Ordering::Relaxed);
        if let Some(county) = county
            && let Ok(mut counties) = self.counties.lock()
        {
            let own = counties.entry(county).or_default();
            if let Some(n) = own.classes.get_mut(class) {
                *n += 1;
            }
            let tally = own.routes.entry(cell.number).or_default();
            tally.count += 1;
            tally.slow += u64::from(micros > SLOW_MS * 1000);
            tally.broken += u64::from(status >= 500);
            tally.micros = tally.micros.saturating_add(micros);
        }
    }

    /// The answers of each county that was asked, by the first digit of their status, from 1 to 5.
    pub fn counties(&self) -> BTreeMap<CountyId, [u64; 5]> {
        let Ok(counties) = self.counties.lock() else { return BTreeMap::new() };
        counties.iter().map(|(county, own)| (*county, own.classes)).collect()
    }

    /// The routes that were asked for in one county, each as `GET /p/{code}`.
    pub fn routes_of(&self, county: CountyId) -> Vec<(String, Tally)> {
        let own = self.counties.lock().ok().and_then(|counties| Some(counties.get(&county)?.routes.clone()));
        let (Some(own), Ok(routes)) = (own, self.routes.read()) else { return Vec::new() };
        routes
            .iter()
            .filter_map(|((method, route), cell)| {
                own.get(&cell.number).map(|tally| (format!("{method} {route}"), *tally))
            })
            .collect()
    }

    /// As [`Measures::pages`], of one county.
    pub fn pages_of(&self, county: CountyId) -> (u64, u64) {
        let Ok(counties) = self.counties.lock() else { return (0, 0) };
        counties.get(&county).map_or((0, 0), |own| (own.kept, own.fresh))
    }

    /// Notes that a public page was asked for that may be kept, and whether it was there.
    pub(super) fn page(&self, county: CountyId, kept: bool) {
        if kept { &self.kept } else { &self.fresh }.fetch_add(1, Ordering::Relaxed);
        if let Ok(mut counties) = self.counties.lock() {
            let own = counties.entry(county).or_default();
            own.kept += u64::from(kept);
            own.fresh += u64::from(!kept);
        }
    }

    /// Pages given out as they were kept, and pages made anew that may be kept.
    pub fn pages(&self) -> (u64, u64) {
        (self.kept.load(Ordering::Relaxed), self.fresh.load(Ordering::Relaxed))
    }

    /// Notes what the machine has left: room on the disk (free, whole) and the memory of this process, in bytes. The binary looks.
    pub fn machine(&self, room: Option<(u64, u64)>, memory: Option<u64>) {
        if let Ok(mut machine) = self.machine.write() {
            *machine = Machine { room, memory };
        }
    }

    /// Free and whole room on the disk of the folder of data, in bytes, as it was noted last.
    pub fn room(&self) -> Option<(u64, u64)> {
        self.machine.read().ok()?.room
    }

    /// The memory of this process, in bytes, as it was noted last.
    pub fn memory(&self) -> Option<u64> {
        self.machine.read().ok()?.memory
    }

    /// Every route that was asked for, in order.
    pub fn routes(&self) -> Vec<OfRoute> {
        let Ok(routes) = self.routes.read() else { return Vec::new() };
        let read = |counter: &AtomicU64| counter.load(Ordering::Relaxed);
        let of = |((method, route), cell): (&(String, String), &Arc<Cell>)| OfRoute {
            method: method.clone(),
            route: route.clone(),
            classes: cell.classes.each_ref().map(read),
            times: cell.times.each_ref().map(read),
            micros: read(&cell.micros),
        };
        routes.iter().map(of).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_at_its_bound_counts_within_it_and_beyond_the_last_is_one_more() {
        let (measures, county) = (Measures::default(), CountyId::from(uuid::Uuid::nil()));
        for micros in [0, 1000, 1001, 250_000, 250_001, 10_000_000, 10_000_001] {
            measures.note(Some(county), "GET", "/m/{number}", 200, micros);
        }
        measures.note(None, "GET", "-", 404, 5);
        measures.note(None, "GET", "-", 999, 5);
        let routes = measures.routes();
        assert_eq!(routes.len(), 2);
        let of = &routes[1];
        assert_eq!(of.times, [2, 1, 0, 0, 0, 0, 1, 1, 0, 0, 1, 1]);
        assert_eq!(of.classes, [0, 7, 0, 0, 0]);
        let own = measures.routes_of(county);
        assert_eq!((own.len(), own[0].0.as_str(), own[0].1.count, own[0].1.slow), (1, "GET /m/{number}", 7, 3));
        assert_eq!(routes[0].classes, [0, 0, 0, 1, 1]);
    }
}
