//! The second person's page: one alarm, the whole text round it, an outcome and a reason.

use crate::frame::{App, Error, Fields, Once, OrRefuse, Page, Result, View, Visit, once};
use crate::people::place::Placed;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{AccountId, ClearanceId};
use civic::people::standing::{Post, Visibility};
use civic::record::{Actor, Entry, Verb};
use civic::token::Token;
use civic::wording::clearance::{Clearance, ClearanceState, HeldText, KEPT_DAYS};
use store::Tx;
use store::people::county::County;
use store::people::erasure::Deed;
use store::people::resident;
use store::wording::clearance;

/// The clearance, its text, and the name that it is about.
type Loaded = Placed<(Clearance, HeldText, Option<String>)>;

async fn load(visit: &Visit, id: &str) -> Result<(Loaded, (AccountId, Post))> {
    let id = ClearanceId::parse(id).ok_or(Error::Hidden)?;
    let read = move |tx: &mut Tx<'_>| {
        let one = clearance::get(tx, id)?;
        let held = clearance::held(tx, one.held.ok_or(Error::Hidden)?)?;
        let name = one.resident.map(|who| resident::get(tx, who)).transpose()?.map(|who| who.name);
        let place = one.place;
        Placed::at(tx, (one, held, name), place)
    };
    let loaded = visit.app.db().read(visit.county.id, read).await?;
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
        let (id, held, reason, own) =
            (loaded.noun.0.id, loaded.noun.1.clone(), f.value("reason").to_owned(), visit.clone());
        let written = once(&visit, &f, move |tx| {
            let settled = clearance::get(tx, id)?.settled(&held, by, state, &reason).refuse()?;
            clearance::change(tx, &settled)?;
            let entry = Entry::of(&settled, Verb::Confirm, own.actor(Some(by.1)), own.now, &mut own.app.chance());
            Ok(Once { entries: vec![entry], to: format!("/clearances/{id}") })
        })
        .await;
        match written {
            Err(error) => f.take(error, "outcome", &w, &visit.today)?,
            done => return done,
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
        let own = app.clone();
        gone += usize::from(app.step(county.id, move |tx| {
            // Another worker may have been faster.
            clearance::held(tx, id)?;
            Ok(clearance::erase(tx, id, &mut Deed { today, now, actor: Actor::NOBODY, chance: &mut own.chance() })?)
        })?);
    }
    Ok(gone)
}
