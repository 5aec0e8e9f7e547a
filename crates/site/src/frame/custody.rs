//! What a county's custody does to the site: the key that it brought along, the pause, and the answer after it has left (decision 0450).

use super::app::{App, ONLY_MS, county_secret};
use super::cookie::cookie;
use super::words::Lang;
use axum::http::{HeaderMap, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use civic::id::CountyId;
use civic::people::sign_in::{Secret, keyed};
use civic::time::Timestamp;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{PoisonError, RwLock};
use store::Tx;
use store::custody::{self, Custody, State};
use store::people::county::{self, County};

/// Wraps a county's key with an installation's secret, or unwraps it: the second call undoes the first.
pub fn wrap_key(secret: &[u8; 32], county: CountyId, mut key: [u8; 32]) -> [u8; 32] {
    let mask = keyed(&Secret(*secret), "wugong.county-wrap.1", &[county.uuid().as_bytes()]);
    for (byte, mask) in key.iter_mut().zip(mask) {
        *byte ^= mask;
    }
    key
}

/// The key of a county: the one that it brought along, or else the one that follows from the installation's secret.
pub fn county_key(secret: &[u8; 32], county: CountyId, wrapped: Option<[u8; 32]>) -> Secret {
    wrapped.map_or_else(|| county_secret(secret, county), |wrapped| Secret(wrap_key(secret, county, wrapped)))
}

/// Counties and custodies of one moment, so that nobody meets a county without its key.
pub(super) fn with_counties(tx: &mut Tx<'_>) -> store::Result<(Vec<County>, Vec<Custody>)> {
    Ok((county::all(tx)?, custody::all(tx)?))
}

/// The custodies that go with the counties which requests know.
#[derive(Default)]
struct Seen {
    at: Option<Timestamp>,
    all: BTreeMap<CountyId, Custody>,
}

/// What this process knows of custodies.
#[derive(Default)]
pub(super) struct Custodies {
    seen: RwLock<Seen>,
    /// Wrapped keys. The worker brings them up to date too.
    keys: RwLock<BTreeMap<CountyId, [u8; 32]>>,
}

fn by_county(all: Vec<Custody>) -> BTreeMap<CountyId, Custody> {
    all.into_iter().map(|one| (one.county, one)).collect()
}

impl Custodies {
    pub(super) fn wrapped_key(&self, county: CountyId) -> Option<[u8; 32]> {
        self.keys.read().unwrap_or_else(PoisonError::into_inner).get(&county).copied()
    }

    fn learn_keys(&self, all: &[Custody]) {
        let mut keys = self.keys.write().unwrap_or_else(PoisonError::into_inner);
        keys.extend(all.iter().filter_map(|one| Some((one.county, one.wrapped_key?))));
    }

    /// Whether the county takes forms and sessions.
    pub(super) fn is_open(&self, county: CountyId) -> bool {
        let seen = self.seen.read().unwrap_or_else(PoisonError::into_inner);
        seen.all.get(&county).is_none_or(|one| one.state == State::Open)
    }

    /// A pause is looked at anew with each request, so that it ends together with its command.
    pub(super) fn fresh(&self, county: CountyId, now: Timestamp) -> bool {
        let seen = self.seen.read().unwrap_or_else(PoisonError::into_inner);
        let settled = |one: &Custody| matches!(one.state, State::Open | State::Closed) || one.address.is_some();
        seen.all.get(&county).is_none_or(settled)
            && seen.at.is_some_and(|at| now.millis().saturating_sub(at.millis()).abs() < ONLY_MS)
    }

    /// Whether what this process remembers of the counties still holds. While the database is away, it does.
    pub(super) async fn unchanged(&self, app: &App, county: CountyId, now: Timestamp) -> bool {
        if self.fresh(county, now) {
            return true;
        }
        let Ok(all) = app.db().shared(custody::all).await else { return true };
        let mut seen = self.seen.write().unwrap_or_else(PoisonError::into_inner);
        let same = seen.all == by_county(all);
        if same {
            seen.at = Some(now);
        }
        same
    }

    /// Takes the custodies that were read at `now`, and drops the rules and notices of the counties whose custody changed.
    pub(super) fn keep(&self, app: &App, now: Timestamp, all: Vec<Custody>) {
        self.learn_keys(&all);
        let mut seen = self.seen.write().unwrap_or_else(PoisonError::into_inner);
        for changed in all.iter().filter(|one| seen.all.get(&one.county) != Some(*one)) {
            app.forget_rules(changed.county);
            app.notices().forget(changed.county);
        }
        *seen = Seen { at: Some(now), all: by_county(all) };
    }
}

impl App {
    /// The counties that a worker works for: those that are not paused, moved or closed. It blocks, and it learns their keys.
    pub fn open_counties(&self) -> store::Result<Vec<County>> {
        let (mut counties, all) = self.db().shared_now(false, with_counties)?;
        self.custodies().learn_keys(&all);
        let stopped: BTreeSet<CountyId> =
            all.iter().filter(|one| one.state != State::Open).map(|one| one.county).collect();
        counties.retain(|county| !stopped.contains(&county.id));
        Ok(counties)
    }

    /// One county as [`Self::open_counties`] would list it. `None` also for a county that has been forgotten.
    pub fn open_county(&self, id: CountyId) -> store::Result<Option<County>> {
        let (county, custody) = match self.db().read_now(id, |tx| Ok((county::own(tx)?, custody::get(tx)?))) {
            Err(store::Error::Missing) => return Ok(None),
            read => read?,
        };
        self.custodies().learn_keys(std::slice::from_ref(&custody));
        Ok((custody.state == State::Open).then_some(county))
    }
}

/// The answer for a county that has moved or closed. `county` is the one that answers under `host`; a forgotten one has only its custody.
pub(super) fn gone(app: &App, county: Option<&County>, host: &str, headers: &HeaderMap, uri: &Uri) -> Option<Response> {
    let seen = app.custodies().seen.read().unwrap_or_else(PoisonError::into_inner);
    let custody = match county {
        Some(county) => seen.all.get(&county.id)?,
        None => {
            let name = host.rsplit_once(':').map_or(host, |(name, _)| name);
            let left = || seen.all.values().filter(|one| matches!(one.state, State::Moved | State::Closed));
            let named = left().find(|one| one.host.as_deref().is_some_and(|own| own.eq_ignore_ascii_case(name)));
            // A county without a host name answered under every name.
            named.or_else(|| left().find(|one| one.host.is_none()))?
        }
    };
    // Nobody may keep either answer: the county can come back.
    let unkept = (header::CACHE_CONTROL, "no-store".to_owned());
    match (custody.state, &custody.address) {
        (State::Moved, Some(address)) => {
            let here =
                uri.path_and_query().map(|here| here.as_str()).filter(|here| here.starts_with('/')).unwrap_or("/");
            let to = (header::LOCATION, format!("{address}{here}"));
            Some((StatusCode::PERMANENT_REDIRECT, [to, unkept]).into_response())
        }
        (State::Closed, _) => {
            let w = app.words(cookie(headers, "lang").and_then(Lang::parse).unwrap_or_default());
            let text = format!("{}\n{}\n", w.t("custody-closed"), custody.note.as_deref().unwrap_or_default());
            Some((StatusCode::GONE, [unkept], text).into_response())
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wrapped_key_opens_only_with_its_secret_and_county() {
        let [one, other] = [1, 2].map(|n| CountyId::from(uuid::Uuid::from_u128(n)));
        let key = county_key(&[1; 32], one, None).0;
        let wrapped = wrap_key(&[2; 32], one, key);
        assert_ne!(wrapped, key);
        assert_eq!(county_key(&[2; 32], one, Some(wrapped)).0, key);
        assert_ne!(county_key(&[3; 32], one, Some(wrapped)).0, key);
        assert_ne!(county_key(&[2; 32], other, Some(wrapped)).0, key);
    }
}
