//! Announcing something, correcting it, ending it before its last day.

use super::pages::{Loaded, id_of, load};
use crate::frame::{Fields, OrRefuse, Page, Result, View, Visit, once, see_other};
use crate::people::place::{entered, own_places};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::place::PlaceCode;
use civic::people::standing::{Visibility, speaks_for};
use civic::programme::announcement::{self as law, Announced, Correct, PLAIN_MAX};
use civic::record::Verb;
use store::people::place;
use store::programme::{disclosure, question};

/// For how many days something is announced, where nobody says otherwise.
const DAYS: i32 = 15;
/// Questions whose last day one correction brings forward.
const QUESTIONS_MAX: u32 = 1000;

#[derive(Template)]
#[template(path = "programme/announcement/new.html")]
struct NewPage {
    v: View,
    f: Fields,
    places: Vec<(String, String)>,
    plain_max: usize,
}

async fn new_page(visit: &Visit, f: Fields) -> Result<Page<NewPage>> {
    // The places in whose name the reader speaks.
    let places = own_places(visit, |place, post| speaks_for(place.kind.level()) == Some(post)).await?;
    let places = places.iter().map(|place| (place.code.to_string(), place.name.clone())).collect();
    Ok(Page(NewPage { v: View::new(visit), f, places, plain_max: PLAIN_MAX }))
}

/// The form.
pub(super) async fn new_form(visit: Visit) -> Result<Response> {
    visit.may_anywhere()?;
    let f = Fields::empty(&visit.app).with("until", visit.today.plus(DAYS).to_string());
    new_page(&visit, f).await?.ok()
}

/// Announces.
pub(super) async fn new(visit: Visit, mut f: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let w = visit.w();
    let chosen = match PlaceCode::parse(f.value("at")) {
        Some(code) => {
            let today = visit.today;
            let found = visit
                .read(move |tx| {
                    let own = place::by_code(tx, code, today)?;
                    let path = place::path(tx, own.id)?;
                    Ok((own, path))
                })
                .await?;
            visit.may(&found.1, Visibility::Public)?;
            Some(found.0)
        }
        None => {
            f.wrong("at", w.t("field-choose"));
            None
        }
    };
    let (happens, until) = (f.day_or_none("happens", &w), f.day("until", &w));
    // Everything that is wrong is said at once, also where no place was chosen yet.
    if let (Some(place), Some(happens), Some(until)) = (chosen, happens, until) {
        let level = place.kind.level();
        let holds = |s: &&civic::people::standing::Standing| s.place == place.id && Some(s.post) == speaks_for(level);
        let post = visit.asker().standings.iter().find(holds).map(|s| s.post);
        let said = Announced {
            place: place.id,
            level,
            post,
            title: f.value("title").to_owned(),
            plain: f.value("plain").to_owned(),
            original: f.value("original").to_owned(),
            document: f.value("document").to_owned(),
            until,
            happens,
        };
        let written = once(&visit, post, &f, move |deed| {
            let id = deed.id();
            let made = law::announce(id, &said, deed.today, deed.now)?;
            deed.put(&made, Verb::Create)?;
            Ok(format!("/announcements/{id}"))
        })
        .await;
        if let Some(done) = f.accepted(written, "plain", &visit)? {
            return Ok(done);
        }
    }
    new_page(&visit, f).await?.again()
}

#[derive(Template)]
#[template(path = "programme/announcement/correct.html")]
struct CorrectPage {
    v: View,
    f: Fields,
    about: String,
    action: String,
    back: String,
    plain_max: usize,
}

fn correct_page(visit: &Visit, loaded: &Loaded, f: Fields) -> Page<CorrectPage> {
    let id = loaded.noun.id;
    Page(CorrectPage {
        about: loaded.noun.title.clone(),
        action: format!("/announcements/{id}/correct"),
        back: format!("/announcements/{id}"),
        plain_max: PLAIN_MAX,
        f,
        v: loaded.view(visit),
    })
}

/// The form for a correction: what it says stands in it already.
pub(super) async fn correct_form(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = entered(&visit, id_of(&id)?, load).await?;
    if !loaded.noun.holds_on(visit.today) {
        return Ok(see_other(&format!("/announcements/{id}")));
    }
    let one = &loaded.noun;
    let f = Fields::empty(&visit.app).with("plain", one.plain.as_str()).with("until", one.until.to_string());
    let f = f.with("happens", one.happens.map(|day| day.to_string()).unwrap_or_default());
    correct_page(&visit, &loaded, f).ok()
}

/// Corrects it; what it said stays readable.
pub(super) async fn correct(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, post) = entered(&visit, id_of(&id)?, load).await?;
    let w = visit.w();
    // A form without the field keeps the day.
    let sent = f.all("happens").next().is_some();
    let happens = if sent { f.day_or_none("happens", &w) } else { Some(loaded.noun.happens) };
    if let (Some(happens), Some(until)) = (happens, f.day("until", &w)) {
        let typed =
            Correct { plain: f.value("plain").to_owned(), until, happens, reason: f.value("reason").to_owned() };
        let id = loaded.noun.id;
        let written = once(&visit, post, &f, move |deed| {
            let old = deed.get(id)?;
            let (next, correction) = old.correct(&typed, deed.id(), deed.today, deed.now)?;
            if let Some(disclosed) = disclosure::by_announcement(deed.tx, id)? {
                disclosed.hangs_to(next.until).refuse()?;
            }
            deed.change(&next, Verb::Correct)?;
            deed.put(&correction, Verb::Create)?;
            for asked in question::of_announcement(deed.tx, id, None, QUESTIONS_MAX)? {
                if let Some(sooner) = asked.hastened(&next, deed.today) {
                    deed.change(&sooner, Verb::Change)?;
                }
            }
            Ok(format!("/announcements/{id}"))
        })
        .await;
        if let Some(done) = f.accepted(written, "plain", &visit)? {
            return Ok(done);
        }
    }
    correct_page(&visit, &loaded, f).again()
}

#[derive(Template)]
#[template(path = "programme/announcement/end.html")]
struct EndPage {
    v: View,
    f: Fields,
    about: String,
    action: String,
    back: String,
}

fn end_page(visit: &Visit, loaded: &Loaded, f: Fields) -> Page<EndPage> {
    let id = loaded.noun.id;
    Page(EndPage {
        about: loaded.noun.title.clone(),
        action: format!("/announcements/{id}/end"),
        back: format!("/announcements/{id}"),
        f,
        v: loaded.view(visit),
    })
}

/// The form for an early end.
pub(super) async fn end_form(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = entered(&visit, id_of(&id)?, load).await?;
    if !loaded.noun.holds_on(visit.today) {
        return Ok(see_other(&format!("/announcements/{id}")));
    }
    let f = Fields::empty(&visit.app);
    end_page(&visit, &loaded, f).ok()
}

/// Ends it before its last day.
pub(super) async fn end(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, post) = entered(&visit, id_of(&id)?, load).await?;
    let (id, reason) = (loaded.noun.id, f.value("reason").to_owned());
    let written = once(&visit, post, &f, move |deed| {
        let ended = deed.get(id)?.end(&reason, deed.today).refuse()?;
        if let Some(disclosed) = disclosure::by_announcement(deed.tx, id)? {
            // On the day on which it ends it hangs no full day.
            disclosed.hangs_to(deed.today.plus(-1)).refuse()?;
        }
        deed.change(&ended, Verb::End)?;
        Ok(format!("/announcements/{id}"))
    })
    .await;
    if let Some(done) = f.accepted(written, "reason", &visit)? {
        return Ok(done);
    }
    end_page(&visit, &loaded, f).again()
}
