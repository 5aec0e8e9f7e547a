//! This process's metrics: requests by route template, their latency, and cache hits. Only templates are recorded,
//! never paths, which may contain a receipt's secret lookup code or a one-time link.

use civic::id::CountyId;
use civic::time::Timestamp;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicI64, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, RwLock};

/// Upper bounds of the latency histogram's buckets, in milliseconds. One more bucket holds the rest.
pub const LATENCY_BUCKET_BOUNDS_MS: [u64; 11] = [1, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 10_000];
/// A request that takes longer than this counts as slow.
pub const SLOW_REQUEST_MS: u64 = 250;

#[derive(Default)]
struct RouteCounters {
    /// The route's key in the per-county counters.
    number: usize,
    classes: [AtomicU64; 5],
    times: [AtomicU64; 12],
    micros: AtomicU64,
}

/// The metrics of one route since the process started.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RouteMetrics {
    /// GET or POST.
    pub method: String,
    /// The route template; `-` for an unknown path.
    pub route: String,
    /// Response counts by status class, 1xx to 5xx.
    pub classes: [u64; 5],
    /// Response counts by latency: one per bound of `LATENCY_BUCKET_BOUNDS_MS`, and one beyond.
    pub times: [u64; 12],
    /// Total latency, in microseconds.
    pub micros: u64,
}

/// The metrics of one route in one county. There is no histogram, because there can be thousands of counties.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CountyRouteMetrics {
    /// Total number of responses.
    pub count: u64,
    /// Number of responses slower than `SLOW_REQUEST_MS`.
    pub slow: u64,
    /// Number of responses with a status of 500 or more.
    pub broken: u64,
    micros: u64,
}

impl CountyRouteMetrics {
    /// The mean time in milliseconds.
    pub fn mean_latency_ms(&self) -> u64 {
        self.micros / 1000 / self.count.max(1)
    }
}

/// The counters of one county.
#[derive(Default)]
struct CountyCounters {
    classes: [u64; 5],
    routes: BTreeMap<usize, CountyRouteMetrics>,
    kept: u64,
    fresh: u64,
}

/// The last recorded disk space (free, total) and process memory, in bytes.
#[derive(Clone, Copy, Default)]
struct MachineStats {
    room: Option<(u64, u64)>,
    memory: Option<u64>,
}

/// So many forms in a row that fail on our side are a fault, whatever the error.
const FAILED_WRITES_MAX: u64 = 3;
/// At night no success may come for hours. The probe goes on watching then.
const FAILED_WRITES_MEMORY_MS: i64 = 10 * 60_000;

/// What the server last saw of its own machine. Pages read it from here, so that a visitor's request causes no probe.
#[derive(Default)]
pub struct MachineWatch {
    /// Whether the last probe of a write failed.
    pub is_unwritable: AtomicBool,
    /// Whether a request met a full disk since that probe. A small write that still fits disproves nothing.
    pub met_full_disk: AtomicBool,
    failed_writes: AtomicU64,
    last_failed_write_ms: AtomicI64,
    /// The time of the newest state that the mirror holds, in milliseconds. Zero without copies.
    pub mirrored_at: AtomicI64,
}

impl MachineWatch {
    pub fn note_saved_form(&self) {
        self.failed_writes.store(0, Ordering::Relaxed);
    }

    pub fn note_failed_form(&self, now: Timestamp) {
        self.last_failed_write_ms.store(now.millis(), Ordering::Relaxed);
        self.failed_writes.fetch_add(1, Ordering::Relaxed);
    }

    pub fn are_forms_failing(&self, now: Timestamp) -> bool {
        let since_last_ms = now.millis().saturating_sub(self.last_failed_write_ms.load(Ordering::Relaxed));
        self.failed_writes.load(Ordering::Relaxed) >= FAILED_WRITES_MAX && since_last_ms < FAILED_WRITES_MEMORY_MS
    }

    pub fn can_save(&self, now: Timestamp) -> bool {
        let is_down = self.is_unwritable.load(Ordering::Relaxed) || self.met_full_disk.load(Ordering::Relaxed);
        !is_down && !self.are_forms_failing(now)
    }

    pub fn find_mirrored_time(&self) -> Option<Timestamp> {
        Some(self.mirrored_at.load(Ordering::Relaxed)).filter(|at| *at != 0).map(Timestamp::from_millis)
    }
}

/// The metrics of this process.
#[derive(Default)]
pub struct Metrics {
    pub client_spread: ClientSpread,
    pub machine_watch: MachineWatch,
    routes: RwLock<BTreeMap<(String, String), Arc<RouteCounters>>>,
    counties: Mutex<BTreeMap<CountyId, CountyCounters>>,
    kept: AtomicU64,
    fresh: AtomicU64,
    machine: RwLock<MachineStats>,
}

impl Metrics {
    /// Records a response, and its county if the request resolved to one.
    pub fn record_response(&self, county: Option<CountyId>, method: &str, route: &str, status: u16, micros: u64) {
        let key = (method.to_owned(), route.to_owned());
        let known = self.routes.read().ok().and_then(|routes| routes.get(&key).cloned());
        let cell = match known {
            Some(cell) => cell,
            // Add the route on its first request. The map cannot grow beyond the number of the site's routes.
            None => match self.routes.write() {
                Ok(mut routes) => {
                    let number = routes.len();
                    routes
                        .entry(key)
                        .or_insert_with(|| Arc::new(RouteCounters { number, ..RouteCounters::default() }))
                        .clone()
                }
                Err(_) => return,
            },
        };
        let class = usize::from((status / 100).clamp(1, 5)) - 1;
        let time = LATENCY_BUCKET_BOUNDS_MS
            .iter()
            .position(|bound| micros <= bound * 1000)
            .unwrap_or(LATENCY_BUCKET_BOUNDS_MS.len());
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
            tally.slow += u64::from(micros > SLOW_REQUEST_MS * 1000);
            tally.broken += u64::from(status >= 500);
            tally.micros = tally.micros.saturating_add(micros);
        }
    }

    /// Response counts by status class (1xx to 5xx) for each county that had requests.
    pub fn status_counts_by_county(&self) -> BTreeMap<CountyId, [u64; 5]> {
        let Ok(counties) = self.counties.lock() else { return BTreeMap::new() };
        counties.iter().map(|(county, own)| (*county, own.classes)).collect()
    }

    /// The metrics of each route requested in one county, labelled like `GET /p/{code}`.
    pub fn county_route_metrics(&self, county: CountyId) -> Vec<(String, CountyRouteMetrics)> {
        let own = self.counties.lock().ok().and_then(|counties| Some(counties.get(&county)?.routes.clone()));
        let (Some(own), Ok(routes)) = (own, self.routes.read()) else { return Vec::new() };
        routes
            .iter()
            .filter_map(|((method, route), cell)| {
                own.get(&cell.number).map(|tally| (format!("{method} {route}"), *tally))
            })
            .collect()
    }

    /// Like `cache_hits_and_misses`, for one county.
    pub fn county_cache_hits_and_misses(&self, county: CountyId) -> (u64, u64) {
        let Ok(counties) = self.counties.lock() else { return (0, 0) };
        counties.get(&county).map_or((0, 0), |own| (own.kept, own.fresh))
    }

    /// Records a cache hit or miss for a cacheable public page.
    pub fn record_cache_lookup(&self, county: CountyId, kept: bool) {
        if kept { &self.kept } else { &self.fresh }.fetch_add(1, Ordering::Relaxed);
        if let Ok(mut counties) = self.counties.lock() {
            let own = counties.entry(county).or_default();
            own.kept += u64::from(kept);
            own.fresh += u64::from(!kept);
        }
    }

    /// The numbers of cache (hits, misses).
    pub fn cache_hits_and_misses(&self) -> (u64, u64) {
        (self.kept.load(Ordering::Relaxed), self.fresh.load(Ordering::Relaxed))
    }

    /// Records disk space (free, total) and process memory, in bytes. The binary measures them.
    pub fn record_machine_stats(&self, room: Option<(u64, u64)>, memory: Option<u64>) {
        if let Ok(mut machine) = self.machine.write() {
            *machine = MachineStats { room, memory };
        }
    }

    /// The last recorded (free, total) space on the data folder's disk, in bytes.
    pub fn disk_space(&self) -> Option<(u64, u64)> {
        self.machine.read().ok()?.room
    }

    /// The last recorded memory of this process, in bytes.
    pub fn memory_bytes(&self) -> Option<u64> {
        self.machine.read().ok()?.memory
    }

    /// The metrics of every requested route, sorted.
    pub fn routes(&self) -> Vec<RouteMetrics> {
        let Ok(routes) = self.routes.read() else { return Vec::new() };
        let read = |counter: &AtomicU64| counter.load(Ordering::Relaxed);
        let of = |((method, route), cell): (&(String, String), &Arc<RouteCounters>)| RouteMetrics {
            method: method.clone(),
            route: route.clone(),
            classes: cell.classes.each_ref().map(read),
            times: cell.times.each_ref().map(read),
            micros: read(&cell.micros),
        };
        routes.iter().map(of).collect()
    }
}

/// Notices a second proxy that hides all clients. It keeps one address group, in memory.
#[derive(Default)]
pub struct ClientSpread(Mutex<ClientRun>);

#[derive(Default)]
struct ClientRun {
    group: String,
    requests: u32,
    has_seen_other: bool,
}

impl ClientSpread {
    const REQUESTS_AFTER_START: u32 = 30;
    /// A proxy can be added while the server runs, but one busy clerk must not look like one.
    const REQUESTS_IN_A_ROW: u32 = 2_000;

    pub fn record_request(&self, group: &str) {
        let Ok(mut run) = self.0.lock() else { return };
        if run.group != group {
            *run = ClientRun { group: group.to_owned(), requests: 0, has_seen_other: run.requests > 0 };
        }
        run.requests = run.requests.saturating_add(1);
    }

    pub fn is_one_address(&self) -> bool {
        self.0.lock().is_ok_and(|run| {
            run.requests >= if run.has_seen_other { Self::REQUESTS_IN_A_ROW } else { Self::REQUESTS_AFTER_START }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_at_its_bound_counts_within_it_and_beyond_the_last_is_one_more() {
        let (measures, county) = (Metrics::default(), CountyId::from(uuid::Uuid::nil()));
        for micros in [0, 1000, 1001, 250_000, 250_001, 10_000_000, 10_000_001] {
            measures.record_response(Some(county), "GET", "/m/{number}", 200, micros);
        }
        measures.record_response(None, "GET", "-", 404, 5);
        measures.record_response(None, "GET", "-", 999, 5);
        let routes = measures.routes();
        assert_eq!(routes.len(), 2);
        let of = &routes[1];
        assert_eq!(of.times, [2, 1, 0, 0, 0, 0, 1, 1, 0, 0, 1, 1]);
        assert_eq!(of.classes, [0, 7, 0, 0, 0]);
        let own = measures.county_route_metrics(county);
        assert_eq!((own.len(), own[0].0.as_str(), own[0].1.count, own[0].1.slow), (1, "GET /m/{number}", 7, 3));
        assert_eq!(routes[0].classes, [0, 0, 0, 1, 1]);
    }
}
