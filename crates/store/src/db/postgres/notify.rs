//! Hints between processes, by `NOTIFY`.
//!
//! A transaction that notifies holds one lock of the whole server while it commits. So no write notifies. One thread gathers the hints of
//! committed writes, and sends them in transactions of their own that do not wait for the disk.

use super::Address;
use crate::db::QUEUE_MAX;
use crate::db::hints::{Hints, stopped};
use crate::{Error, Result};
use civic::id::CountyId;
use crossbeam_channel::{Receiver, Sender};
use postgres::fallible_iterator::FallibleIterator;
use std::collections::BTreeMap;
use std::time::Duration;

const LISTEN: &str = "LISTEN wugong_work";
/// The payload is words of the form `COUNTY:FLAGS`.
const NOTIFY: &str = "SELECT pg_notify('wugong_work', $1)";
/// A word takes 40 bytes at most, and a payload must stay under 8,000.
const WORDS_MAX: usize = 150;
/// Between two batches of one process.
const PAUSE: Duration = Duration::from_millis(50);
/// How long an ending process waits for its last hints to leave.
const FLUSH_MAX: Duration = Duration::from_secs(1);

enum Order {
    Hint(CountyId, u8),
    /// Answered by dropping it, once the hints before it have left.
    Flush(Sender<()>),
}

/// Sends hints. It connects with the first one.
pub(in crate::db) struct Notifier(Sender<Order>);

impl Notifier {
    pub(in crate::db) fn start(url: String) -> Self {
        let (order, orders) = crossbeam_channel::bounded(QUEUE_MAX);
        std::thread::spawn(move || thread(&url, &orders));
        Self(order)
    }

    /// Never waits. A hint that finds no room is lost.
    pub(in crate::db) fn send(&self, county: CountyId, flags: u8) {
        let _ = self.0.try_send(Order::Hint(county, flags));
    }

    pub(in crate::db) fn flush(&self) {
        let (done, ended) = crossbeam_channel::bounded(0);
        if self.0.try_send(Order::Flush(done)).is_ok() {
            let _ = ended.recv_timeout(FLUSH_MAX);
        }
    }
}

fn thread(url: &str, orders: &Receiver<Order>) {
    let (mut address, mut client) = (None, None);
    while let Ok(first) = orders.recv() {
        let mut batch: BTreeMap<CountyId, u8> = BTreeMap::new();
        let mut waiting = Vec::new();
        for order in std::iter::once(first).chain(orders.try_iter().take(QUEUE_MAX)) {
            match order {
                Order::Hint(county, flags) => *batch.entry(county).or_default() |= flags,
                Order::Flush(done) => waiting.push(done),
            }
        }
        let words: Vec<String> = batch.iter().map(|(county, flags)| format!("{}:{flags}", county.uuid())).collect();
        if !words.is_empty()
            && let Ok(address) = address.get_or_insert_with(|| Address::parse(url))
            // The first try may be the one that finds an idle connection dead.
            && let Err(error) = send(address, &mut client, &words).or_else(|_| send(address, &mut client, &words))
        {
            tracing::debug!(%error, "hints were lost; the workers find the work at their next survey");
        }
        drop(waiting);
        std::thread::sleep(PAUSE);
    }
}

/// Keeps the connection only if it worked.
fn send(address: &Address, kept: &mut Option<postgres::Client>, words: &[String]) -> Result<()> {
    let mut client = match kept.take() {
        Some(client) => client,
        None => {
            let mut client = address.connect()?;
            client.batch_execute("SET synchronous_commit = off").map_err(|e| Error::postgres(&e))?;
            client
        }
    };
    for some in words.chunks(WORDS_MAX) {
        client.execute(NOTIFY, &[&some.join(" ")]).map_err(|e| Error::postgres(&e))?;
    }
    *kept = Some(client);
    Ok(())
}

/// Rings the bells for what other processes send, until the connection ends or the listener is dropped.
pub(in crate::db) fn listen(address: &Address, hints: &Hints, stop: &Receiver<()>) -> Result<()> {
    let mut client = address.connect()?;
    client.batch_execute(LISTEN).map_err(|e| Error::postgres(&e))?;
    // The server keeps nothing for a session that was not listening.
    hints.ring(None, u8::MAX);
    while !client.is_closed() && !stopped(stop, Duration::ZERO) {
        let next = client.notifications().timeout_iter(Duration::from_millis(500)).next();
        let Some(notification) = next.map_err(|e| Error::postgres(&e))? else { continue };
        for (county, flags) in notification.payload().split(' ').filter_map(|word| word.split_once(':')) {
            if let (Ok(county), Ok(flags)) = (uuid::Uuid::parse_str(county), flags.parse::<u8>()) {
                hints.ring(Some(CountyId::from(county)), flags);
            }
        }
    }
    Ok(())
}
