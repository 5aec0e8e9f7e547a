//! The worker's threads. Each kind of work has its own, so that a slow partner or a long night holds up no sign-in code and no seal.

use super::{Agenda, Last, Steady, Worker};
use crate::messages::Port;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;
use std::time::Duration;
use store::agenda::Work;
use store::{Engine, Listener};

/// How long an idle thread waits before it looks at the clock. The clock of a demo jumps, so no thread sleeps until a due time.
const TICK: Duration = Duration::from_millis(100);
/// Between two analyses, in milliseconds.
const ANALYSIS_MS: u64 = 2_000;

/// A worker at work.
pub struct Running {
    stop: Arc<AtomicBool>,
    threads: Vec<JoinHandle<()>>,
    _listener: Listener,
}

impl Running {
    /// Starts a thread that calls `turn` until the worker stops.
    fn repeat(&mut self, mut turn: impl FnMut() + Send + 'static) {
        let stop = self.stop.clone();
        self.threads.push(std::thread::spawn(move || {
            while !stop.load(Ordering::SeqCst) {
                turn();
            }
        }));
    }

    /// Lets it end the turn that it is in, and waits for that.
    pub fn stop(mut self) {
        self.stop.store(true, Ordering::SeqCst);
        for thread in self.threads.drain(..) {
            let _ = thread.join();
        }
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        self.stop.store(true, Ordering::SeqCst);
    }
}

impl Worker {
    /// Starts the worker's threads.
    pub fn start(self, port: Box<dyn Port>) -> Running {
        #[expect(clippy::disallowed_methods, reason = "it measures pauses; no rule reads it")]
        let began = std::time::Instant::now();
        let steady: Steady = Arc::new(move || u64::try_from(began.elapsed().as_millis()).unwrap_or_default());
        let [mut seals, mut jobs, mut alerts, mut requests] =
            [Work::Seal, Work::Jobs, Work::Alerts, Work::Exchange].map(|work| Agenda::new(&self, work, steady.clone()));
        let growth = self.db().growth_bell();
        let mut running = Running { stop: Arc::default(), threads: Vec::new(), _listener: self.db().listen() };

        let worker = self.clone();
        running.repeat(move || {
            if !worker.next_seal(&mut seals) {
                seals.wait(TICK);
            }
        });
        let worker = self.clone();
        running.repeat(move || {
            if !worker.next_jobs(&mut jobs, &mut alerts, &*port) {
                jobs.wait(TICK);
            }
        });
        let worker = self.clone();
        running.repeat(move || {
            if !worker.next_exchange(&mut requests) {
                requests.wait(TICK);
            }
        });
        // SQLite's statistics are fixed, and do not follow the rows.
        if self.db().engine() == Engine::Postgres {
            let (db, clock, mut rests_until) = (self.db().clone(), steady.clone(), 0);
            running.repeat(move || {
                if clock() >= rests_until && !growth.take().is_empty() {
                    store::analyse(&db);
                    rests_until = clock() + ANALYSIS_MS;
                }
                std::thread::sleep(TICK);
            });
        }
        let (stop, mut last, mut failures, mut rests_until) = (running.stop.clone(), Last::default(), 0_u32, 0);
        running.repeat(move || {
            if steady() >= rests_until {
                match self.rounds(&mut last, &|| stop.load(Ordering::SeqCst)) {
                    Ok(()) => failures = 0,
                    // The database may be away, so each pause is longer, up to half a minute.
                    Err(error) => {
                        failures = failures.saturating_add(1);
                        tracing::error!(%error, failures, "the worker could not do its work");
                        rests_until = steady() + (500_u64 << failures.min(6)).min(30_000);
                    }
                }
            }
            std::thread::sleep(TICK);
        });
        running
    }
}
