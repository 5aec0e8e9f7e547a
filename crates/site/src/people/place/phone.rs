//! A village's own telephone number. Its committee, its township or the county enters it.

use super::arrange::{Above, above};
use super::asked_or_own;
use crate::frame::{Error, Fields, ItemView, OrRefuse, Page, Result, Route, View, Visit, once};
use askama::Template;
use axum::response::Response;
use civic::people::place::{Level, Place};
use civic::people::standing::Action;
use civic::record::Verb;

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/places/phone", Action::ArrangePlaces, ask),
        Route::post("/places/phone", Action::ArrangePlaces, set),
    ]
}

#[derive(Template)]
#[template(path = "people/place/phone.html")]
struct PhonePage {
    v: View,
    f: Fields,
    code: String,
    /// A village gets the form. A township or the county gets the places below.
    village: bool,
    below: Vec<ItemView>,
    done: bool,
}

fn page(visit: &Visit, at: &Above, f: Fields, done: bool) -> Page<PhonePage> {
    let none = if at.own.kind.level() == Level::Township { visit.w().t("office-phone-none") } else { String::new() };
    let item = |one: &Place| ItemView {
        href: format!("/places/phone?at={}", one.code),
        name: one.name.clone(),
        text: one.phone.clone().unwrap_or_else(|| none.clone()),
    };
    let below = at.below.iter().filter(|one| one.holds_on(visit.today)).map(item).collect();
    Page(PhonePage {
        v: View::of(visit, &at.line),
        f,
        code: at.own.code.to_string(),
        village: at.own.kind.level() == Level::Village,
        below,
        done,
    })
}

async fn ask(visit: Visit, asked: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let at = above(&visit, &asked_or_own(&visit, Action::ArrangePlaces, &asked).await?).await?;
    let f = Fields::empty(&visit.app).with("office", at.own.phone.clone().unwrap_or_default());
    page(&visit, &at, f, asked.is("done", "1")).ok()
}

async fn set(visit: Visit, mut f: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let at = above(&visit, f.value("at")).await?;
    if at.own.kind.level() != Level::Village {
        return Err(Error::Hidden);
    }
    let (id, typed) = (at.own.id, f.value("office").to_owned());
    let written = once(&visit, Some(at.post), &f, move |deed| {
        let after = deed.get(id)?.with_phone(&typed).refuse()?;
        deed.change(&after, Verb::Change)?;
        Ok(format!("/places/phone?at={}&done=1", after.code))
    })
    .await;
    match f.accepted(written, "office", &visit)? {
        Some(done) => Ok(done),
        None => page(&visit, &at, f, false).again(),
    }
}
