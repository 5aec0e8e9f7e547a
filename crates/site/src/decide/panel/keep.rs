//! What the keeper of a panel does: notes who said yes by word of mouth, publishes the lists, draws the number, tells those who were drawn.

use super::lottery::{self, Book};
use super::{Loaded, loaded};
use crate::frame::{App, Error, Fields, OrRefuse, Page, Result, View, Visit, offload, once};
use crate::people::find::{self, FoundView};
use crate::people::notification::tell;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::panel::{Booked, Change, Panel, PanelRefusal, PanelState};
use civic::evaluate::survey::Frame;
use civic::hex::hex;
use civic::id::{PanelId, PlaceId, ResidentId};
use civic::people::notification::Occasion;
use civic::record::Verb;
use sha2::{Digest, Sha256};
use std::collections::HashMap;
use store::Deed;
use store::decide::{matter, panel};
use store::evaluate::survey;
use store::people::county::County;
use store::people::place;

/// Parts of a place whose names are read.
const PARTS_MAX: u32 = 2_000;

#[derive(Template)]
#[template(path = "decide/panel/keep.html")]
struct KeepPage {
    v: View,
    f: Fields,
    title: String,
    here: String,
    said: String,
    people: i64,
    open: bool,
    lists: bool,
    put_off: bool,
    draw: bool,
    asked: String,
    searched: bool,
    found: Vec<FoundView>,
    /// Who was drawn, by name, for whoever tells them.
    drawn: Vec<(i64, String, String)>,
    /// The same to choose from, as number and name.
    seated: Vec<(String, String)>,
    done: bool,
}

async fn keep_page(visit: &Visit, loaded: &Loaded, asked: &str, f: Fields) -> Result<Page<KeepPage>> {
    let one = &loaded.panel;
    let (id, at, today, state) = (one.id, one.place, visit.today, one.state);
    let text = find::typed(asked);
    let searched = !text.is_empty();
    let ticket = one.drawn.map(|(ticket, _)| ticket);
    let (people, found, named, book) = visit
        .read(move |tx| {
            let found = find::people(tx, at, today, &text)?;
            let (mut named, mut book) = (Vec::new(), None);
            if state == PanelState::Drawn {
                (named, book) = (panel::named(tx, id)?, panel::file(tx, id)?);
            }
            Ok((panel::people(tx, id)?, found, named, book))
        })
        .await?;
    let list = match (ticket, &book) {
        (Some(ticket), Some([_, _, book])) => one.seated(&Book::read(book)?.list(ticket)),
        _ => Vec::new(),
    };
    let w = visit.w();
    let drawn: Vec<_> = named.into_iter().filter(|(number, ..)| list.contains(number)).collect();
    visit.opened(found.iter().map(|one| one.id).chain(drawn.iter().map(|(_, who, ..)| *who)).map(|id| id.uuid()));
    let erased = |name: Option<String>| name.unwrap_or_else(|| w.t("meeting-name-erased"));
    let drawn: Vec<_> = drawn.into_iter().map(|(number, _, name, home)| (number, erased(name), home)).collect();
    let running = one.state == PanelState::Open;
    Ok(Page(KeepPage {
        title: one.title.clone(),
        here: loaded.here(),
        said: super::pages::said(one, &w, today),
        people: one.booked.as_ref().map_or(people, |booked| booked.people),
        open: one.takes(today).is_ok(),
        lists: running && today > one.until && today < one.draw_on,
        put_off: running,
        draw: one.state == PanelState::Booked && today >= one.draw_on,
        asked: asked.to_owned(),
        searched,
        found: found.into_iter().map(FoundView::from).collect(),
        seated: drawn.iter().map(|(number, name, _)| (number.to_string(), name.clone())).collect(),
        drawn,
        done: f.is("done", "1"),
        f,
        v: View::of(visit, &loaded.about.line),
    }))
}

/// The page of whoever keeps it.
pub(super) async fn form(visit: Visit, Path(id): Path<String>, asked: Fields) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    let (until, draw_on) = (loaded.panel.until.to_string(), loaded.panel.draw_on.to_string());
    let f = Fields::empty(&visit.app).with("done", asked.value("done")).with("until", until).with("draw_on", draw_on);
    keep_page(&visit, &loaded, asked.value("q"), f).await?.ok()
}

/// The answer, or the page again with what is wrong beside its field.
async fn answered(
    visit: &Visit,
    loaded: &Loaded,
    f: Fields,
    (written, field): (Result<Response>, &str),
) -> Result<Response> {
    f.or_again(written, field, visit, |f| keep_page(visit, loaded, "", f)).await
}

/// Notes that somebody said yes by telephone, on paper or at the door.
pub(super) async fn volunteer(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let (loaded, post) = loaded(&visit, &id).await?;
    let own = loaded.panel.id;
    let keeper = visit.clone();
    let who = ResidentId::parse(f.value("resident")).ok_or(Error::Malformed)?;
    let written = once(&visit, post, &f, move |deed| {
        let one = deed.get(own)?;
        let asked = survey::taker(deed.tx, (one.place, Frame::Person), who, deed.today)?.is_some();
        one.join((asked, panel::volunteer(deed.tx, own, who)?.is_some()), deed.today).refuse()?;
        panel::join(deed.tx, own, who)?;
        tell(deed.tx, &keeper, who, Occasion::Panel)?;
        // The entry says that somebody was noted, and not whom.
        deed.change(&one, Verb::Change)?;
        Ok(format!("/panels/{own}/keep?done=1"))
    })
    .await;
    answered(&visit, &loaded, f, (written, "resident")).await
}

/// Waits longer for people.
pub(super) async fn put_off(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, post) = loaded(&visit, &id).await?;
    let w = visit.w();
    let Some([until, draw_on]) = crate::evaluate::days(&mut f, ["until", "draw_on"], &w) else {
        return keep_page(&visit, &loaded, "", f).await?.again();
    };
    let own = loaded.panel.id;
    let written = once(&visit, post, &f, move |deed| {
        let later = deed.get(own)?.put_off(until, draw_on, deed.today).refuse()?;
        deed.change(&later, Verb::Postpone)?;
        Ok(format!("/panels/{own}/keep?done=1"))
    })
    .await;
    answered(&visit, &loaded, f, (written, "until")).await
}

/// Makes the numbered lists and publishes them.
pub(super) async fn lists(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let (loaded, post) = loaded(&visit, &id).await?;
    let today = visit.today;
    let (one, own) = (loaded.panel.clone(), loaded.panel.id);
    let read = one.clone();
    let (candidates, adults, names) = visit
        .read(move |tx| {
            let mut names: HashMap<PlaceId, String> = HashMap::new();
            let home = tx.get(read.place)?;
            names.insert(home.id, home.name);
            names.extend(place::children(tx, read.place, today, "", PARTS_MAX)?.into_iter().map(|p| (p.id, p.name)));
            let adults = panel::adults(tx, read.place, today)?;
            Ok((panel::candidates(tx, &read, today)?, adults, names))
        })
        .await?;
    let people = i64::try_from(candidates.len()).unwrap_or(i64::MAX);
    let written = match one.bookable(people, today) {
        Err(refusal) => Err(Error::refused(&refusal)),
        Ok(()) => {
            let (made, own_app) = (one.clone(), visit.app.clone());
            let count = move || {
                let name = |id: PlaceId| names.get(&id).cloned().unwrap_or_else(|| id.to_string());
                lottery::make(&made, candidates, &adults, &name, &mut own_app.chance())
            };
            match offload(count).await? {
                // Enough people and too few households, for instance.
                None => Err(Error::refused(&PanelRefusal::TooFew { people, seats: one.seats })),
                Some(made) => {
                    once(&visit, post, &f, move |deed| {
                        let [categories, respondents, book] = &made.files;
                        let digest = hex(&Sha256::digest(book.as_bytes()));
                        let booked = Booked { people, book: digest, relaxed: made.relaxed, on: deed.today };
                        let booked = one.booked(booked).refuse()?;
                        deed.change(&booked, Verb::Post)?;
                        panel::number(deed.tx, own, &made.numbers)?;
                        panel::put_file(deed.tx, own, [categories, respondents, book])?;
                        Ok(format!("/panels/{own}"))
                    })
                    .await
                }
            }
        }
    };
    answered(&visit, &loaded, f, (written, "until")).await
}

/// Writes down the number that was drawn.
pub(super) async fn draw(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let (loaded, post) = loaded(&visit, &id).await?;
    let own = loaded.panel.id;
    let typed = f.value("number").to_owned();
    let written = once(&visit, post, &f, move |deed| {
        let drawn = deed.get(own)?.drawn(&typed, deed.today).refuse()?;
        deed.change(&drawn, Verb::Close)?;
        let living = matter::living(deed.tx, drawn.matter)?.id;
        deed.moved(living)?;
        Ok(format!("/panels/{own}"))
    })
    .await;
    answered(&visit, &loaded, f, (written, "number")).await
}

/// A member drops out, and the next by the lists has the seat.
pub(super) fn drop_out(deed: &mut Deed<'_, '_>, id: PanelId, gone: i64) -> Result<()> {
    let one = deed.get(id)?;
    let (Some(files), Some((ticket, _))) = (panel::file(deed.tx, id)?, one.drawn) else {
        return Err(Error::refused(&PanelRefusal::State { state: one.state }));
    };
    let list = Book::read(&files[2])?.list(ticket);
    // Whether the person has a seat at all comes first: the count knows no plain word for it.
    one.changed(&list, Change { gone, comes: None, on: deed.today }).refuse()?;
    let changed =
        one.changed(&list, Change { gone, comes: lottery::next(&one, &files, gone)?, on: deed.today }).refuse()?;
    deed.change(&changed, Verb::Change)?;
    Ok(())
}

/// Notes that a member said they cannot come.
pub(super) async fn gone(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, post) = loaded(&visit, &id).await?;
    if !f.is("asked", "1") {
        f.wrong("asked", visit.w().t("panel-gone-ask"));
        return keep_page(&visit, &loaded, "", f).await?.again();
    }
    let own = loaded.panel.id;
    let keeper = visit.clone();
    let number = f.value("gone").parse().unwrap_or(0);
    let written = once(&visit, post, &f, move |deed| {
        drop_out(deed, own, number)?;
        if let Some((_, member, ..)) = panel::named(deed.tx, own)?.iter().find(|(listed, ..)| *listed == number) {
            tell(deed.tx, &keeper, *member, Occasion::Panel)?;
        }
        Ok(format!("/panels/{own}/keep?done=1"))
    })
    .await;
    answered(&visit, &loaded, f, (written, "gone")).await
}

/// Deletes who said yes to panels whose list was drawn long ago; says of how many.
pub fn sweep(app: &App, county: &County) -> Result<usize> {
    let mut cleared = 0;
    for id in crate::wait::to_sweep::<Panel>(app, county)? {
        let gone = app.step(county, move |deed| {
            let clear = deed.get(id)?.cleared(deed.today).refuse()?;
            deed.change(&clear, Verb::Erase)?;
            panel::clear(deed.tx, id)?;
            Ok(())
        })?;
        cleared += usize::from(gone);
    }
    Ok(cleared)
}
