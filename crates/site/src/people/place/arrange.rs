//! The places below one's own: added, named and ended. A village knows its hamlets; what has an official code is the county's.

use super::{asked_or_own, import, reached_above};
use crate::frame::{Error, Fields, OrRefuse, Page, Result, Route, View, Visit, once};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::PlaceId;
use civic::people::place::{Abbreviation, Left, Level, Naming, Place, PlaceCode};
use civic::people::standing::{Action, Post, Visibility, arranges};
use civic::record::Verb;
use store::people::{household, place, standing};
use store::{Tx, people::standing::Held};

/// The routes of places below one's own.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/places", Action::ArrangePlaces, list),
        Route::post("/places", Action::ArrangePlaces, found),
        Route::get("/places/import", Action::ArrangePlaces, import::ask),
        Route::post("/places/import", Action::ArrangePlaces, import::preview).with_table(),
        Route::post("/places/import/take", Action::ArrangePlaces, import::take).with_table(),
        Route::post("/places/{place}/name", Action::ArrangePlaces, rename),
        Route::post("/places/{place}/end", Action::ArrangePlaces, end),
    ]
}

/// A place whose places below the reader arranges or looks at.
#[derive(Clone)]
pub(super) struct Above {
    pub(super) line: Vec<Place>,
    pub(super) own: Place,
    pub(super) post: Post,
    /// All that lie or ever lay directly under it.
    pub(super) below: Vec<Place>,
}

impl Above {
    /// How deep those below lie; none below a hamlet.
    fn level(&self) -> Option<Level> {
        match self.own.kind.level() {
            Level::County => Some(Level::Township),
            Level::Township => Some(Level::Village),
            Level::Village => Some(Level::Hamlet),
            Level::Hamlet => None,
        }
    }
    fn arranges(&self) -> bool {
        self.level().is_some_and(|level| arranges(self.post, level))
    }
    /// The page after something was done.
    fn done(&self) -> String {
        format!("/places?at={}&done=1", self.own.code)
    }
}

pub(super) async fn above(visit: &Visit, code: &str) -> Result<Above> {
    let (code, today) = (PlaceCode::parse(code).ok_or(Error::Hidden)?, visit.today);
    let (line, below) = visit
        .read(move |tx| {
            let own = place::by_code(tx, code, today)?;
            Ok((place::line(tx, own.id)?, place::ever_below(tx, own.id)?))
        })
        .await?;
    let path: Vec<PlaceId> = line.iter().map(|p| p.id).collect();
    let post = visit.may(&path, Visibility::Draft)?.ok_or(Error::Forbidden)?;
    let own = line.first().cloned().ok_or(Error::Hidden)?;
    Ok(Above { line, own, post, below })
}

struct BelowView {
    id: String,
    /// The first half of the ids in the form that ends it.
    end: String,
    name: String,
    code: String,
    letters: String,
    /// The places below it, where there can be any.
    href: Option<String>,
}

#[derive(Template)]
#[template(path = "people/place/arrange.html")]
struct ArrangePage {
    v: View,
    /// The fields of every form of the page but the one that came back.
    fresh: Fields,
    /// The form that came back with faults, by the first half of the ids of its fields.
    back: Option<(String, Fields)>,
    code: String,
    name: String,
    above: Vec<(String, String)>,
    below: Vec<BelowView>,
    arranges: bool,
    /// Whether those below have official codes.
    official: bool,
    done: bool,
}

impl ArrangePage {
    /// The fields of a form: as they were sent, for the one that came back.
    fn of(&self, form: &str) -> Fields {
        self.back.as_ref().filter(|(name, _)| name == form).map_or(&self.fresh, |(_, sent)| sent).clone()
    }
    /// Those of the form that names a place: what it is called now, until something else was typed.
    fn naming(&self, one: &BelowView) -> Fields {
        match self.came(&one.id) {
            true => self.of(&one.id),
            false => self.fresh.clone().with("name", one.name.as_str()).with("letters", one.letters.as_str()),
        }
    }
    /// Whether that form came back.
    fn came(&self, form: &str) -> bool {
        self.back.as_ref().is_some_and(|(name, _)| name == form)
    }
    /// What a place can become: one beside it, or nothing of its own.
    fn others(&self, id: &str) -> Vec<(String, String)> {
        let beside = self.below.iter().filter(|one| one.id != id).map(|one| (one.id.clone(), one.name.clone()));
        std::iter::once((String::new(), self.v.t("places-became-none"))).chain(beside).collect()
    }
}

fn page(visit: &Visit, above: &Above, back: Option<(String, Fields)>, done: bool) -> ArrangePage {
    let href = |p: &Place| format!("/places?at={}", p.code);
    let deeper = !matches!(above.level(), None | Some(Level::Hamlet));
    let view = |p: &Place| BelowView {
        id: p.id.to_string(),
        end: format!("{END}{}", p.id),
        name: p.name.clone(),
        code: p.code.to_string(),
        letters: p.abbreviation.as_ref().map(ToString::to_string).unwrap_or_default(),
        href: deeper.then(|| href(p)),
    };
    ArrangePage {
        v: View::of(visit, &above.line),
        fresh: Fields::empty(&visit.app),
        back,
        code: above.own.code.to_string(),
        name: above.own.name.clone(),
        above: reached_above(visit, Action::ArrangePlaces, &above.line)
            .into_iter()
            .map(|p| (href(p), p.name.clone()))
            .collect(),
        below: above.below.iter().filter(|p| p.holds_on(visit.today)).map(view).collect(),
        arranges: above.arranges(),
        official: deeper,
        done,
    }
}

async fn list(visit: Visit, fields: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let code = asked_or_own(&visit, Action::ArrangePlaces, &fields).await?;
    let above = above(&visit, &code).await?;
    Page(page(&visit, &above, None, fields.is("done", "1"))).ok()
}

/// What was typed of a name, with whoever has its letters already.
fn naming<'t>(tx: &mut Tx<'_>, name: &'t str, letters: &'t str) -> Result<Naming<'t>> {
    let lettered = match Abbreviation::parse(letters) {
        Some(letters) => place::lettered(tx, &letters)?,
        None => None,
    };
    Ok(Naming { name, letters, lettered })
}

/// The answer of a form, or the page again with what is wrong in it.
fn answer(visit: &Visit, above: &Above, form: &str, mut fields: Fields, done: Result<Response>) -> Result<Response> {
    let fallback = if form.starts_with(END) { "became" } else { "name" };
    match done {
        Ok(done) => Ok(done),
        Err(error) => {
            fields.take(error, fallback, &visit.w(), &visit.today)?;
            Page(page(visit, above, Some((form.to_owned(), fields)), false)).again()
        }
    }
}

/// The first half of the ids in the form that adds a place, and how it begins in those that end one.
const ADD: &str = "f";
const END: &str = "end-";

async fn found(visit: Visit, fields: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let above = above(&visit, fields.value("at")).await?;
    if !above.arranges() {
        return Err(Error::Forbidden);
    }
    let [name, letters, code] = ["name", "letters", "code"].map(|name| fields.value(name).to_owned());
    let there = above.clone();
    let done = once(&visit, Some(above.post), &fields, move |deed| {
        // Read anew: two who add a hamlet at once get two codes.
        let below = place::ever_below(deed.tx, there.own.id)?;
        let new = there.own.founded_below(deed.id(), naming(deed.tx, &name, &letters)?, &code, &below, deed.today)?;
        deed.put(&new, Verb::Create)?;
        Ok(there.done())
    })
    .await;
    answer(&visit, &above, ADD, fields, done)
}

/// The place that an address names, under the one above it, where the reader arranges it.
async fn one_below(visit: &Visit, id: &str) -> Result<(Above, PlaceId)> {
    let id = PlaceId::parse(id).ok_or(Error::Hidden)?;
    let read = move |tx: &mut Tx<'_>| {
        let parent = tx.get(id)?.parent.ok_or(Error::Hidden)?;
        Ok::<_, Error>(tx.get(parent)?.code.to_string())
    };
    let above = above(visit, &visit.read(read).await?).await?;
    if above.arranges() { Ok((above, id)) } else { Err(Error::Forbidden) }
}

async fn rename(visit: Visit, Path(id): Path<String>, fields: Fields) -> Result<Response> {
    let (above, id) = one_below(&visit, &id).await?;
    let [name, letters] = ["name", "letters"].map(|name| fields.value(name).to_owned());
    let there = above.clone();
    let done = once(&visit, Some(above.post), &fields, move |deed| {
        let named = naming(deed.tx, &name, &letters)?;
        let after = deed.get(id)?.renamed(named, &there.below, deed.today)?;
        deed.change(&after, Verb::Change)?;
        Ok(there.done())
    })
    .await;
    answer(&visit, &above, &id.to_string(), fields, done)
}

/// Ends a place with this day, once nobody lives there and nobody has a post there.
async fn end(visit: Visit, Path(id): Path<String>, fields: Fields) -> Result<Response> {
    let (above, id) = one_below(&visit, &id).await?;
    let became = match fields.value("became") {
        "" => None,
        other => Some(above.below.iter().find(|p| p.id.to_string() == other).ok_or(Error::Malformed)?.id),
    };
    let there = above.clone();
    let done = once(&visit, Some(above.post), &fields, move |deed| {
        let held = |one: &Held| one.standing.until.is_none_or(|until| deed.today < until);
        let left = Left {
            places: count(place::children(deed.tx, id, deed.today, "", 100)?.len()),
            households: household::count_at(deed.tx, id, deed.today)?,
            posts: count(standing::held_at(deed.tx, id, deed.today, 100)?.iter().filter(|one| held(one)).count()),
        };
        let after = deed.get(id)?.end(deed.today, became, left).refuse()?;
        deed.change(&after, Verb::End)?;
        Ok(there.done())
    })
    .await;
    answer(&visit, &above, &format!("{END}{id}"), fields, done)
}

fn count(n: usize) -> i64 {
    i64::try_from(n).unwrap_or(i64::MAX)
}
