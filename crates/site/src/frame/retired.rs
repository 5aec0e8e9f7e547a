//! What a retirement does to the site: a line above every page, and closed doors at the forms that begin something new.

use super::app::{App, ONLY_MS};
use super::error::{OrRefuse, Result};
use super::visit::Visit;
use civic::id::CountyId;
use civic::retirement::{Function, Retirement, may_begin};
use civic::time::Timestamp;
use std::collections::HashMap;
use std::sync::{Arc, RwLock};

/// The routes that begin something new, each with the function whose retirement closes it. Every other route stays open.
pub const BEGINNINGS: &[(&str, Function)] = &[
    ("/m/{number}/poll", Function::Poll),
    ("/m/{number}/conversation", Function::Conversation),
    ("/m/{number}/panel", Function::Panel),
    ("/f/{number}/roster", Function::Roster),
    ("/rosters/{id}/slots", Function::Roster),
    ("/projects/{id}/roster", Function::Roster),
    ("/f/{number}/bookable", Function::Installation),
    (HONOUR, Function::Honour),
    ("/bases/new", Function::PracticeBase),
    ("/programmes/new", Function::Programme),
    ("/programmes/{id}/join", Function::Programme),
    ("/programmes/{id}/task", Function::Programme),
    ("/meetings/new", Function::Installation),
    ("/m/{number}/topic", Function::Installation),
    ("/m/{number}/project", Function::Installation),
    ("/talks/{id}/doorstep", Function::Installation),
    ("/m/{number}/survey", Function::Installation),
    ("/p/{code}/facility", Function::Installation),
    ("/p/{code}/cashbook", Function::Installation),
    ("/f/{number}/convention", Function::Installation),
    ("/announcements/new", Function::Installation),
    ("/organisations/new", Function::Installation),
    ("/organisations/{id}/activity", Function::Installation),
    ("/roll/import", Function::Installation),
    ("/roll/import/take", Function::Installation),
];

/// This page stays readable: on it the committee takes thanks down for a person who has no phone.
const HONOUR: &str = "/m/{number}/honour";

/// The function that a route begins.
pub(super) fn begun_by(route: &str, writes: bool) -> Option<Function> {
    BEGINNINGS.iter().find(|(path, _)| *path == route && (writes || route != HONOUR)).map(|(_, function)| *function)
}

/// Refuses a retired function. It asks the database, so that every server process decides alike.
pub(super) async fn guard(visit: &Visit, function: Function) -> Result<()> {
    let standing = visit.read(|tx| Ok(store::retirement::standing(tx)?)).await?;
    may_begin(function, &standing, visit.today).refuse()
}

/// The notices of one county that were not called off.
pub(super) type Standing = Arc<[Retirement]>;

/// The standing notices of each county and when they were read. Every page shows them, so they are kept for a few seconds.
#[derive(Default)]
pub(crate) struct Notices(RwLock<HashMap<CountyId, (Timestamp, Standing)>>);

impl Notices {
    /// The notices of a county, unless it is time to read them again.
    pub(super) fn known(&self, county: CountyId, now: Timestamp) -> Option<Standing> {
        let all = self.0.read().ok()?;
        let (at, known) = all.get(&county)?;
        (now.millis().saturating_sub(at.millis()).abs() < ONLY_MS).then(|| known.clone())
    }

    /// The notices of a county. While the database is away, the last known ones.
    pub(super) async fn of(&self, app: &App, county: CountyId, now: Timestamp) -> Standing {
        if let Some(known) = self.known(county, now) {
            return known;
        }
        let known = self.0.read().ok().and_then(|all| Some(all.get(&county)?.1.clone())).unwrap_or_default();
        // Other requests use what is known while this one reads.
        self.keep(county, now, &known);
        let read = app.db().read(county, store::retirement::standing).await.map_or(known, Standing::from);
        self.keep(county, now, &read);
        read
    }

    fn keep(&self, county: CountyId, now: Timestamp, standing: &Standing) {
        if let Ok(mut all) = self.0.write() {
            all.insert(county, (now, standing.clone()));
        }
    }

    /// Reads a county's notices again at the next request.
    pub(crate) fn forget(&self, county: CountyId) {
        if let Ok(mut all) = self.0.write() {
            all.remove(&county);
        }
    }
}

/// Whether an address, with or without a query, belongs to a route.
pub fn of_route(route: &str, address: &str) -> bool {
    let path = address.split(['?', '#']).next().unwrap_or_default();
    route.split('/').count() == path.split('/').count()
        && route.split('/').zip(path.split('/')).all(|(part, own)| part.starts_with('{') || part == own)
}

impl Visit {
    /// Whether something new of a function can begin; for showing a button, not for guarding.
    pub fn runs(&self, function: Function) -> bool {
        may_begin(function, &self.notices, self.today).is_ok()
    }

    /// Whether a link leads to a page that no retirement has closed.
    pub fn leads_on(&self, href: &str) -> bool {
        let route = BEGINNINGS.iter().find(|(route, _)| of_route(route, href));
        route.and_then(|(route, _)| begun_by(route, false)).is_none_or(|function| self.runs(function))
    }

    /// The line above every page: for functions during their notice, for the installation from the notice on.
    pub(super) fn retirement_line(&self) -> Option<String> {
        let lines: Vec<String> = self
            .notices
            .iter()
            .filter(|one| one.function == Function::Installation || !one.in_effect(self.today))
            .map(|one| crate::retirement::headline(one, &self.w(), self.today))
            .collect();
        (!lines.is_empty()).then(|| lines.join(" "))
    }
}
