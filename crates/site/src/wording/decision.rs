//! The office decides a request: it finds the words among the published texts, ticks sentences, and answers.

use crate::frame::{Error, Fields, OrRefuse, Page, Result, View, Visit, once};
use crate::people::place::Placed;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{PlaceId, RemovalId};
use civic::people::standing::{Post, Visibility};
use civic::record::{Noun, Verb};
use civic::wording::removal::{REMOVED, Removal, RemovalRefusal, TEXT_MAX, holds, mark, sought};
use civic::wording::sentences;
use std::collections::BTreeSet;
use store::people::erasure;
use store::wording::{published, removal};
use store::{Deed, Tx, jobs};

/// Sentences on one page: fewer than a form may have fields.
const SENTENCES_MAX: usize = 300;

async fn load(visit: &Visit, id: &str) -> Result<(Placed<Removal>, Option<Post>)> {
    let (id, account) = (RemovalId::parse(id).ok_or(Error::Hidden)?, visit.account()?);
    let read = move |tx: &mut Tx<'_>| {
        let one = tx.get(id)?;
        let place = one.place;
        if removal::recused(tx, id, account)? { Err(Error::Hidden) } else { Placed::at(tx, one, place) }
    };
    let loaded = visit.read(read).await?;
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
        None => visit.read(move |tx| Ok(published::find(tx, place, &asked)?)).await?,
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
pub(super) async fn decide(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let (loaded, post) = load(&visit, &id).await?;
    let (id, granted, answer) = (loaded.noun.id, f.is("outcome", "granted"), f.value("answer").to_owned());
    let marks: Vec<String> = f.all("sentence").map(str::to_owned).collect();
    let written = once(&visit, post, &f, move |deed| {
        let one = deed.get(id)?.answered(granted, &answer).refuse()?;
        deed.change(&one, Verb::Answer)?;
        if granted {
            let before = deed.written().len();
            remove(deed, one.place, id, &marks)?;
            if deed.written().len() == before {
                return Err(Error::refused(&RemovalRefusal::Nothing));
            }
            // A restored backup must not bring the sentences back.
            let note = serde_json::json!({
                "accounts": [], "at": deed.now.millis(),
                "place": one.place.to_string(), "removal": id.to_string(), "sentences": marks,
            });
            jobs::put(deed.tx, erasure::JOB, &note.to_string(), deed.now, deed.now, deed.chance)?;
        }
        Ok(format!("/removals/{id}"))
    })
    .await;
    f.or_again(written, "answer", &visit, |f| page(&visit, loaded, f, false)).await
}

/// Removes the marked sentences at a place, also from the files of counted votes.
pub fn remove(deed: &mut Deed<'_, '_>, place: PlaceId, id: RemovalId, marks: &[String]) -> store::Result<()> {
    let before = deed.written().len();
    published::remove(deed, place, id, marks)?;
    let polls: Vec<_> = deed.written().iter().skip(before).filter(|(noun, ..)| *noun == Noun::Poll).copied().collect();
    for (.., poll) in polls {
        crate::decide::poll::reworded(deed, poll.into())?;
    }
    Ok(())
}
