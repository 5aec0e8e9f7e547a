//! The office decides a request: it finds the words among the published texts, ticks sentences, and answers.

use crate::frame::{Error, Fields, Once, OrRefuse, Page, Result, View, Visit, once};
use crate::people::place::Placed;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{PlaceId, RemovalId};
use civic::people::standing::{Post, Visibility};
use civic::record::{Entry, Noun, Verb};
use civic::wording::removal::{REMOVED, Removal, RemovalRefusal, TEXT_MAX, holds, mark, sought};
use civic::wording::sentences;
use std::collections::BTreeSet;
use store::people::erasure::{self, Deed};
use store::wording::{published, removal};
use store::{Tx, jobs};

/// Sentences on one page: fewer than a form may have fields.
const SENTENCES_MAX: usize = 300;

async fn load(visit: &Visit, id: &str) -> Result<(Placed<Removal>, Option<Post>)> {
    let (id, account) = (RemovalId::parse(id).ok_or(Error::Hidden)?, visit.account()?);
    let read = move |tx: &mut Tx<'_>| {
        let one = removal::get(tx, id)?;
        let place = one.place;
        if removal::recused(tx, id, account)? { Err(Error::Hidden) } else { Placed::at(tx, one, place) }
    };
    let loaded = visit.app.db().read(visit.county.id, read).await?;
    let path = loaded.path();
    let post = visit.may(&path, Visibility::Draft)?;
    if path.last() == Some(&loaded.noun.office) && post != Some(Post::County) {
        return Err(Error::Hidden);
    }
    Ok((loaded, post))
}

struct SentenceView {
    mark: String,
    text: String,
    of: String,
    on: bool,
}

#[derive(Template)]
#[template(path = "wording/decision.html")]
struct DecisionPage {
    v: View,
    f: Fields,
    one: Removal,
    state: String,
    found: Vec<SentenceView>,
    /// Whether more was found than is shown.
    more: bool,
}

/// `first`: the sentences that hold the words are ticked; otherwise those that the officer ticked.
async fn page(visit: &Visit, loaded: Placed<Removal>, f: Fields, first: bool) -> Result<Page<DecisionPage>> {
    let (v, w, one) = (loaded.view(visit), visit.w(), loaded.noun);
    let further: String = f.value("q").chars().take(TEXT_MAX).collect();
    let words = sought(&format!("{}\n{further}", one.words));
    let (place, asked) = (one.place, words.clone());
    let texts = match one.answer {
        None => visit.app.db().read(visit.county.id, move |tx| published::find(tx, place, &asked)).await?,
        Some(_) => Vec::new(),
    };
    let (mut found, mut seen) = (Vec::new(), BTreeSet::from([mark(one.id, REMOVED), mark(one.id, "")]));
    for text in &texts {
        for sentence in sentences(&text.text) {
            let mark = mark(one.id, sentence);
            if seen.insert(mark.clone()) {
                let on = if first { holds(sentence, &words) } else { f.is("sentence", &mark) };
                found.push(SentenceView { mark, text: sentence.to_owned(), of: w.token(text.noun), on });
            }
        }
    }
    let more = found.len() > SENTENCES_MAX || texts.len() >= published::FOUND_MAX;
    if more {
        found.sort_by_key(|sentence| !sentence.on);
        found.truncate(SENTENCES_MAX);
    }
    Ok(Page(DecisionPage { v, f, state: w.token(one.state), one, found, more }))
}

/// The request with the sentences that were found.
pub(super) async fn show(visit: Visit, Path(id): Path<String>, asked: Fields) -> Result<Response> {
    let (loaded, _) = load(&visit, &id).await?;
    page(&visit, loaded, Fields::empty(&visit.app).with("q", asked.value("q")), true).await?.ok()
}

/// Grants or refuses.
pub(super) async fn decide(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, post) = load(&visit, &id).await?;
    let (id, own, granted, answer) =
        (loaded.noun.id, visit.clone(), f.is("outcome", "granted"), f.value("answer").to_owned());
    let marks: Vec<String> = f.all("sentence").map(str::to_owned).collect();
    let written = once(&visit, &f, move |tx| {
        let (actor, now, mut chance) = (own.actor(post), own.now, own.app.chance());
        let one = removal::get(tx, id)?.answered(granted, &answer).refuse()?;
        removal::answer(tx, &one)?;
        let mut entries = Vec::new();
        if granted {
            entries = remove(tx, one.place, id, &marks, &mut Deed { today: own.today, now, actor, chance: &mut chance })?;
            if entries.is_empty() {
                return Err(Error::refused(&RemovalRefusal::Nothing));
            }
            // A restored backup must not bring the sentences back.
            let note = serde_json::json!({
                "accounts": [], "at": now.millis(), "place": one.place.to_string(), "removal": id.to_string(), "sentences": marks,
            });
            jobs::put(tx, erasure::JOB, &note.to_string(), now, now, &mut chance)?;
        }
        entries.push(Entry::of(&one, Verb::Answer, actor, now, &mut chance));
        Ok(Once { entries, to: format!("/removals/{id}") })
    })
    .await;
    match written {
        Err(error) => f.take(error, "answer", &visit.w(), &visit.today)?,
        done => return done,
    }
    page(&visit, loaded, f, false).await?.again()
}

/// Removes the marked sentences at a place, also from the files of counted votes. Answers the entries to commit.
pub fn remove(
    tx: &mut Tx<'_>,
    place: PlaceId,
    id: RemovalId,
    marks: &[String],
    deed: &mut Deed<'_>,
) -> store::Result<Vec<Entry>> {
    let mut entries = published::remove(tx, place, id, marks, deed)?;
    for entry in entries.iter_mut().filter(|entry| entry.noun == Noun::Poll) {
        let poll = crate::decide::poll::reworded(tx, entry.noun_id.into())?;
        *entry = Entry::of(&poll, Verb::Erase, deed.actor, deed.now, deed.chance);
    }
    Ok(entries)
}
