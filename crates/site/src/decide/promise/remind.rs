//! "Remind them". The database gets one number for a promise; only this process knows who pressed today (docs/decisions/0170-promises.md).

use super::page::{circle, load};
use crate::frame::{Error, Fields, OrRefuse, Result, Visit, see_other};
use axum::extract::Path;
use axum::response::Response;
use civic::id::{CountyId, PromiseId};
use civic::people::standing::Visibility;
use civic::time::Day;
use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasher, Hash, RandomState};
use std::sync::{Mutex, PoisonError};
use store::Quiet;
use store::decide::promise;

/// The most marks of one county and day: about ten megabytes.
const MARKS_MAX: usize = 500_000;

/// The marks of one day, under a random key that is written nowhere.
#[derive(Default)]
struct Marks {
    key: RandomState,
    set: HashSet<u64>,
}

/// Marks of today's reminders. They stay in memory, because the key's holder could match stored marks against the roll.
#[derive(Default)]
pub(crate) struct Reminded(Mutex<HashMap<(CountyId, Day), Marks>>);

impl Reminded {
    /// Calls `f` with today's marks and the mark of `subject`. It drops the marks of earlier days.
    fn with<T>(&self, visit: &Visit, subject: impl Hash, f: impl FnOnce(&mut HashSet<u64>, u64) -> T) -> T {
        let mut days = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        days.retain(|(county, day), _| *county != visit.county.id || *day >= visit.today);
        let marks = days.entry((visit.county.id, visit.today)).or_default();
        let mark = marks.key.hash_one(subject);
        f(&mut marks.set, mark)
    }

    /// Sets a mark and answers whether it is new.
    fn mark(&self, visit: &Visit, subject: impl Hash) -> Result<bool> {
        self.with(
            visit,
            subject,
            |set, mark| if set.len() < MARKS_MAX { Ok(set.insert(mark)) } else { Err(Error::TooMany) },
        )
    }

    /// Whether the reader pressed today in this session. Pages ask nothing else, because the committee can issue a card for any resident.
    pub(super) fn in_session(&self, visit: &Visit, promise: PromiseId) -> bool {
        self.with(visit, (promise, visit.resident().ok(), visit.session_token()), |set, mark| set.contains(&mark))
    }
}

/// Counts a resident once a day. A second press gets the same answer. It keeps no form key, because that row would hold the day.
pub(super) async fn press(visit: Visit, Path(id): Path<String>, _: Fields) -> Result<Response> {
    let placed = load(&visit, &id).await?;
    visit.may(&[circle(&placed)], Visibility::Public)?;
    let (id, resident) = (placed.noun.id, visit.own_resident()?.ok_or(Error::Forbidden)?);
    placed.noun.takes_reminder(visit.today).refuse()?;
    let reminded = visit.app.reminded();
    if reminded.mark(&visit, (id, resident))? {
        let counted = visit.deed(None, Quiet::Secret, move |deed| Ok(promise::remind(deed.tx, id)?)).await;
        if counted.is_err() {
            reminded.with(&visit, (id, resident), |set, mark| set.remove(&mark));
        }
        counted?;
    }
    reminded.mark(&visit, (id, Some(resident), visit.session_token()))?;
    Ok(see_other(&format!("/promises/{id}")))
}
