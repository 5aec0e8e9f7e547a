//! Printed notes. The supervision committee or the township delivers them, so the person who acted cannot hold one back.

use super::sentence;
use crate::frame::{Error, Fields, Page, Result, View, Visit, see_other};
use askama::Template;
use axum::response::Response;
use civic::people::standing::{Action, posts};
use store::people::notification::{self, Waiting};
use store::{Quiet, Tx};

/// Notes of one post on a page. The next ones come when these are delivered.
const NOTES_MAX: u32 = 50;

struct NoteView {
    id: String,
    whom: String,
    sentence: String,
}

#[derive(Template)]
#[template(path = "people/notification/list.html")]
struct ListPage {
    v: View,
    f: Fields,
    notes: Vec<NoteView>,
}

#[derive(Template)]
#[template(path = "people/notification/print.html")]
struct PrintPage {
    v: View,
    notes: Vec<NoteView>,
}

/// The notes that the visitor may deliver.
fn waiting(tx: &mut Tx<'_>, visit: &Visit) -> Result<Vec<Waiting>> {
    let mut all = Vec::new();
    for standing in visit.asker().standings.iter().filter(|one| posts(Action::DeliverNotifications).contains(&one.post))
    {
        all.extend(notification::waiting(tx, standing.place, standing.account, NOTES_MAX)?);
    }
    all.sort_by_key(|one| (one.home.clone(), one.told.done_on, one.told.id));
    all.dedup_by_key(|one| one.told.id);
    Ok(all)
}

async fn notes(visit: &Visit) -> Result<Vec<NoteView>> {
    visit.may_anywhere()?;
    let (own, w) = (visit.clone(), visit.w());
    let all = visit.read(move |tx| waiting(tx, &own)).await?;
    visit.opened(all.iter().map(|one| one.resident.uuid()));
    let view = |one: &Waiting| NoteView {
        id: one.told.id.to_string(),
        whom: w.list(&[&one.name, one.home.as_deref().unwrap_or_default()]),
        sentence: sentence(&w, &one.told),
    };
    Ok(all.iter().map(view).collect())
}

pub(super) async fn list(visit: Visit) -> Result<Response> {
    let notes = notes(&visit).await?;
    Page(ListPage { v: View::new(&visit), f: Fields::empty(&visit.app), notes }).ok()
}

pub(super) async fn print(visit: Visit) -> Result<Response> {
    let notes = notes(&visit).await?;
    Page(PrintPage { v: View::new(&visit).sheet("sheet"), notes }).ok()
}

/// Takes the ticked notes off the list.
pub(super) async fn delivered(visit: Visit, mut f: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    if f.value("note").is_empty() {
        f.wrong("note", visit.w().t("field-choose"));
        let notes = notes(&visit).await?;
        return Page(ListPage { v: View::new(&visit), f, notes }).again();
    }
    let own = visit.clone();
    let write = move |tx: &mut Tx<'_>| {
        for one in waiting(tx, &own)?.iter().filter(|one| f.is("note", &one.told.id.to_string())) {
            notification::delivered(tx, one.told.id)?;
        }
        Ok::<_, Error>(tx.commit_quiet(Quiet::Notification, ()))
    };
    visit.app.db().write(visit.county.id, write).await?;
    Ok(see_other("/notifications"))
}
