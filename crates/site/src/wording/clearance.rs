//! The second person's page: one alarm, the whole text round it, an outcome and a reason.

use crate::frame::{App, Error, Fields, OrRefuse, Page, Result, View, Visit, once};
use crate::people::place::Placed;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{AccountId, ClearanceId};
use civic::people::standing::{Post, Visibility};
use civic::record::Verb;
use civic::token::Token;
use civic::wording::clearance::{Clearance, ClearanceState, HeldText, KEPT_DAYS};
use store::Tx;
use store::people::county::County;
use store::wording::clearance;

/// The clearance, its text, and the name that it is about.
type Loaded = Placed<(Clearance, HeldText, Option<String>)>;

async fn load(visit: &Visit, id: &str) -> Result<(Loaded, (AccountId, Post))> {
    let id = ClearanceId::parse(id).ok_or(Error::Hidden)?;
    let read = move |tx: &mut Tx<'_>| {
        let one = tx.get(id)?;
        let held = clearance::held(tx, one.held.ok_or(Error::Hidden)?)?;
        let name = one.resident.map(|who| tx.get(who)).transpose()?.map(|who| who.name);
        let place = one.place;
        Placed::at(tx, (one, held, name), place)
    };
    let loaded = visit.read(read).await?;
    let post = visit.may(&loaded.path(), Visibility::Draft)?.ok_or(Error::Forbidden)?;
    Ok((loaded, (visit.account()?, post)))
}

#[derive(Template)]
#[template(path = "wording/clearance.html")]
struct ClearancePage {
    v: View,
    f: Fields,
    one: Clearance,
    why: String,
    text: String,
    outcomes: Vec<(String, String)>,
    /// Why the reader cannot settle it.
    closed: Option<String>,
}

fn page(visit: &Visit, loaded: Loaded, by: (AccountId, Post), f: Fields) -> Page<ClearancePage> {
    let (v, w) = (loaded.view(visit), visit.w());
    let (one, held, name) = loaded.noun;
    Page(ClearancePage {
        why: w.list(&[name.as_deref().unwrap_or_default(), &w.token(one.harm), one.harm.law()]),
        outcomes: one.outcomes().iter().map(|state| (state.as_str().to_owned(), w.token(*state))).collect(),
        closed: one.open_to(&held, by).err().map(|refusal| w.refusal(&refusal, &visit.today)),
        text: held.text,
        one,
        f,
        v,
    })
}

/// The alarm with its form.
pub(super) async fn show(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, by) = load(&visit, &id).await?;
    page(&visit, loaded, by, Fields::empty(&visit.app)).ok()
}

/// Settles it.
pub(super) async fn settle(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, by) = load(&visit, &id).await?;
    let w = visit.w();
    if let Some(state) = f.token::<ClearanceState>("outcome", &w) {
        let (id, held, reason) = (loaded.noun.0.id, loaded.noun.1.clone(), f.value("reason").to_owned());
        let written = once(&visit, Some(by.1), &f, move |deed| {
            let settled = deed.get(id)?.settled(&held, by, state, &reason).refuse()?;
            deed.change(&settled, Verb::Confirm)?;
            Ok(format!("/clearances/{id}"))
        })
        .await;
        if let Some(done) = f.accepted(written, "outcome", &visit)? {
            return Ok(done);
        }
    }
    page(&visit, loaded, by, f).again()
}

/// Erases held texts whose time is over. Says how many.
pub fn sweep(app: &App, county: &County) -> Result<usize> {
    let now = app.now();
    let today = App::zone(county).day(now);
    let mut gone = 0;
    for (id,) in app.db().read_now(county.id, move |tx| clearance::held_before(tx, today.plus(-KEPT_DAYS)))? {
        gone += usize::from(app.step(county, move |deed| {
            // Another worker may have been faster.
            clearance::held(deed.tx, id)?;
            Ok(clearance::erase(deed, id)?)
        })?);
    }
    Ok(gone)
}
