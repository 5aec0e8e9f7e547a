//! The load of a province: twelve people at a fixed pace, so that every size of the installation gets the same requests.

use super::counties::{Slip, VILLAGES, host, village};
use crate::bench::http::{Connection, browse};
use crate::bench::load::{moment, on_runtime, whole};
use crate::bench::{need, write};
use anyhow::{Context, Result, bail};
use std::net::SocketAddr;
use std::time::{Duration, Instant};

/// Between two requests of one person.
const PAUSE: Duration = Duration::from_millis(100);
/// Requests of a turn: one need and four pages.
const REQUESTS: u32 = 5;
/// How often one request may be answered with "busy".
const BUSY_MAX: usize = 50;

/// What one round came to.
#[derive(Default)]
pub struct Came {
    /// Milliseconds to the answer of each need.
    pub needs: Vec<f64>,
    /// The same of each page.
    pub pages: Vec<f64>,
    pub slips: Vec<Slip>,
    /// Requests that were answered with "busy" and sent again.
    pub again: usize,
}

struct Person {
    connection: Connection,
    /// When the next request is sent. A late one is sent at once, and none is left out.
    due: Instant,
    came: Came,
}

impl Person {
    /// Sends a request until it gets that status. Answers its `location` and the milliseconds that all tries took.
    async fn ask(&mut self, request: &[u8], status: u16) -> Result<(String, f64)> {
        tokio::time::sleep_until(self.due.into()).await;
        self.due += PAUSE;
        let sent = moment();
        for _ in 0..BUSY_MAX {
            let answer = self.connection.send(request).await?;
            if answer.status == status {
                let location = answer.header("location").unwrap_or_default().to_owned();
                return Ok((location, sent.elapsed().as_secs_f64() * 1000.0));
            }
            if answer.status != 503 {
                bail!("an answer of {} came instead of {status}", answer.status);
            }
            self.came.again += 1;
            tokio::time::sleep(PAUSE).await;
        }
        bail!("the server stays busy")
    }

    /// Sends a need and reads four pages. No two turns of one person have the same `turn`.
    async fn turn(&mut self, county: usize, village: &str, person: usize, turn: usize) -> Result<()> {
        let host = host(county);
        let (location, took) = self.ask(&write::request(&host, village, person, turn), 303).await?;
        let slip = Slip::at(&location, county, &need::what(person, turn)).context("a need led to no slip")?;
        self.came.needs.push(took);
        let paths =
            [format!("/s/{}", slip.code), "/".to_owned(), format!("/p/{village}"), format!("/p/{village}/matters")];
        for path in paths {
            // With an address of its own, so that no cache answers it.
            let request = browse(&format!("{path}?cold={person}.{turn}"), &host);
            let (_, took) = self.ask(&request, 200).await?;
            self.came.pages.push(took);
        }
        self.came.slips.push(slip);
        Ok(())
    }
}

/// Sends one round to the first so many counties. Each person has a village of their own in the township of that step.
pub fn send(address: SocketAddr, counties: usize, step: usize, round: usize, lasts: Duration) -> Result<Came> {
    let turns = usize::try_from(lasts.as_millis() / (PAUSE * REQUESTS).as_millis())?;
    on_runtime(async move {
        let began = moment();
        let tasks: Vec<_> = (0..VILLAGES)
            .map(|number| {
                tokio::spawn(async move {
                    let due = began + (PAUSE * REQUESTS).mul_f64(whole(number) / whole(VILLAGES));
                    let mut person =
                        Person { connection: Connection::open(address).await?, due, came: Came::default() };
                    let county = number % counties;
                    let place = village(county, step, number);
                    for turn in round * turns..(round + 1) * turns {
                        person.turn(county, &place, step * VILLAGES + number, turn + 1).await?;
                    }
                    Ok::<Came, anyhow::Error>(person.came)
                })
            })
            .collect();
        let mut all = Came::default();
        for task in tasks {
            let came = task.await??;
            all.needs.extend(came.needs);
            all.pages.extend(came.pages);
            all.slips.extend(came.slips);
            all.again += came.again;
        }
        Ok(all)
    })
}
