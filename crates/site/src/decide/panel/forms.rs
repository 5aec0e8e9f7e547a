//! Making a panel, saying yes, stepping back.

use super::keep::drop_out;
use super::{loaded, reader};
use crate::evaluate::{About, about, days};
use crate::frame::{Error, Fields, OrRefuse, Page, Result, View, Visit, once, see_other};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::panel::{self as law, PanelForm, PanelRefusal, PanelState, SEATS};
use civic::evaluate::survey::Frame;
use civic::record::{Actor, Verb};
use store::decide::panel;
use store::evaluate::survey;
use store::{Quiet, Tx};

#[derive(Template)]
#[template(path = "decide/panel/new.html")]
struct NewPage {
    v: View,
    f: Fields,
    number: String,
    title: String,
}

fn new_page(visit: &Visit, about: &About, f: Fields) -> Page<NewPage> {
    Page(NewPage { number: about.number(), title: about.title(), f, v: View::of(visit, &about.line) })
}

/// The form of a new panel.
pub(super) async fn new_form(visit: Visit, Path(number): Path<String>) -> Result<Response> {
    let (about, _) = about(&visit, &number).await?;
    let f = Fields::empty(&visit.app)
        .with("seats", "9")
        .with("until", visit.today.plus(10).to_string())
        .with("draw_on", visit.today.plus(15).to_string())
        .with("draw_by", visit.w().t("panel-draw-usual"));
    new_page(&visit, &about, f).ok()
}

/// Makes it.
pub(super) async fn create(visit: Visit, Path(number): Path<String>, mut f: Fields) -> Result<Response> {
    let (about, post) = about(&visit, &number).await?;
    let w = visit.w();
    let (seats, given) = (f.count("seats", SEATS.1.into(), &w), days(&mut f, ["until", "draw_on"], &w));
    if let (Some(seats), Some([until, draw_on])) = (seats, given) {
        let id = about.matter.id;
        let (sent, seats) = (f.clone(), u16::try_from(seats).unwrap_or(u16::MAX));
        let written = once(&visit, post, &f, move |deed| {
            let own = deed.get(id)?;
            let (title, task, draw_by) = (sent.value("title"), sent.value("task"), sent.value("draw_by"));
            let form = PanelForm { title, task, seats, until, draw_on, draw_by };
            let with = (deed.id(), deed.now, deed.today);
            let made = law::make(&own, &form, with)?;
            deed.put(&made, Verb::Create)?;
            deed.moved(own.id)?;
            Ok(format!("/panels/{}", made.id))
        })
        .await;
        if let Some(done) = f.accepted(written, "until", &visit)? {
            return Ok(done);
        }
    }
    new_page(&visit, &about, f).again()
}

/// Says yes. Who sits on a panel is known to the committee alone, so no entry says who said yes.
pub(super) async fn join(visit: Visit, Path(id): Path<String>, _: Fields) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    let (own, today, who) = (loaded.panel.id, visit.today, reader(&visit).ok_or(Error::Forbidden)?);
    let act = move |tx: &mut Tx<'_>| {
        let one = tx.get(own)?;
        let asked = survey::taker(tx, (one.place, Frame::Person), who, today)?.is_some();
        // A second tap on the button says nothing new.
        match one.join((asked, panel::volunteer(tx, own, who)?.is_some()), today) {
            Err(PanelRefusal::Joined) => {}
            may => {
                may.refuse()?;
                panel::join(tx, own, who)?;
            }
        }
        Ok::<_, Error>(tx.commit_quiet(Quiet::Turn, ()))
    };
    visit.app.db().write(visit.county.id, act).await?;
    Ok(see_other(&format!("{}?done=join", loaded.here())))
}

/// Steps back; nobody asks why. Before the lists are made nothing stays of it; after the draw the next one has the seat, and no entry says whose words
/// it was.
pub(super) async fn leave(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    let (own, today, who) = (loaded.panel.id, visit.today, reader(&visit).ok_or(Error::Forbidden)?);
    if loaded.panel.state == PanelState::Drawn {
        return once(&visit, None, &f, move |deed| {
            let number = panel::volunteer(deed.tx, own, who)?.and_then(|one| one.number).unwrap_or(0);
            deed.actor = Actor::NOBODY;
            drop_out(deed, own, number)?;
            Ok(format!("/panels/{own}?done=leave"))
        })
        .await;
    }
    let act = move |tx: &mut Tx<'_>| {
        let one = tx.get(own)?;
        one.leave(today).refuse()?;
        panel::leave(tx, own, who)?;
        Ok::<_, Error>(tx.commit_quiet(Quiet::Turn, ()))
    };
    visit.app.db().write(visit.county.id, act).await?;
    Ok(see_other(&format!("{}?done=leave", loaded.here())))
}
