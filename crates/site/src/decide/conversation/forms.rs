//! Making a conversation, answering, adding a statement.

use super::{Loaded, loaded};
use crate::decide::caster::Casting;
use crate::evaluate::{About, days};
use crate::few::{Circle, asking};
use crate::frame::{ErrandGoesOn, Error, Fields, OrRefuse, Page, Result, View, Visit, once, see_other};
use askama::Template;
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use civic::decide::conversation::{self as law, Say, StatementState};
use civic::evaluate::survey::Frame;
use civic::people::standing::Action;
use civic::token::Token;
use store::decide::conversation;
use store::evaluate::survey;
use store::{Quiet, Tx};

/// Statements on one page: few enough to be read.
const PAGE: usize = 6;

#[derive(Template)]
#[template(path = "decide/conversation/new.html")]
struct NewPage {
    circle: Circle,
    v: View,
    f: Fields,
    number: String,
    title: String,
}

async fn new_page(visit: &Visit, about: &About, f: Fields) -> Result<Page<NewPage>> {
    Ok(Page(NewPage {
        circle: Circle::of(visit, about, Action::KeepConversation).await?,
        number: about.number(),
        title: about.title(),
        f,
        v: View::of(visit, &about.line),
    }))
}

/// The form of a new conversation.
pub(super) async fn new_form(visit: Visit, Path(number): Path<String>, asked: Fields) -> Result<Response> {
    let (about, _) = asking(&visit, &number, &asked).await?;
    let f = Fields::empty(&visit.app).with("until", visit.today.plus(10).to_string());
    new_page(&visit, &about, f).await?.ok()
}

/// Makes it.
pub(super) async fn create(visit: Visit, Path(number): Path<String>, mut f: Fields) -> Result<Response> {
    let (about, post) = asking(&visit, &number, &f).await?;
    let circle = crate::few::place(&about);
    let w = visit.w();
    if let Some([until]) = days(&mut f, ["until"], &w) {
        let id = about.matter.id;
        let sent = f.clone();
        let written = once(&visit, post, &f, move |deed| {
            let own = deed.get(id)?;
            let with = (deed.id(), deed.now, deed.today);
            let form = (sent.value("title"), sent.value("statements"), until);
            let (made, statements) = law::make(&own, form, with)?;
            let made = law::Conversation { place: circle, ..made };
            conversation::put(deed, &made, &statements)?;
            deed.moved(own.id)?;
            Ok(format!("/conversations/{}", made.id))
        })
        .await;
        if let Some(done) = f.accepted(written, "statements", &visit)? {
            return Ok(done);
        }
    }
    new_page(&visit, &about, f).await?.again()
}

#[derive(Template)]
#[template(path = "decide/conversation/answer.html")]
struct AnswerPage {
    v: View,
    f: Fields,
    title: String,
    here: String,
    said: String,
    /// Name of the field and the statement.
    statements: Vec<(String, String)>,
    says: Vec<(String, String)>,
    /// Where the other statements are.
    others: Option<String>,
    faults: Vec<String>,
}

/// `from`: the first statement of the page, by its place among those that are shown.
fn answer_page(visit: &Visit, loaded: &Loaded, from: usize, f: Fields) -> Page<AnswerPage> {
    let w = visit.w();
    let shown: Vec<_> = loaded.statements.iter().filter(|one| one.state == StatementState::Shown).collect();
    let some = shown.iter().skip(from).take(PAGE);
    let here = loaded.here();
    Page(AnswerPage {
        title: loaded.one.title.clone(),
        said: w.t3(
            "conversation-progress",
            "from",
            (from + 1).min(shown.len()),
            "to",
            (from + PAGE).min(shown.len()),
            "all",
            shown.len(),
        ),
        statements: some.map(|one| (format!("say-{}", one.position), one.text.clone())).collect(),
        says: Say::ALL.iter().map(|say| (say.as_str().to_owned(), w.token(*say))).collect(),
        others: (from + PAGE < shown.len()).then(|| format!("{here}/answer?from={}", from + PAGE)),
        faults: law::Fault::ALL.iter().map(|fault| w.token(*fault)).collect(),
        here,
        f,
        v: View::of(visit, &loaded.about.line),
    })
}

fn from(f: &Fields) -> usize {
    f.value("from").parse().unwrap_or(0)
}

/// Statements with what the same sign-in said before.
pub(super) async fn answer_form(visit: Visit, Path(id): Path<String>, asked: Fields) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    if loaded.one.takes(visit.today).is_err() {
        return Ok(see_other(&loaded.here()));
    }
    let (who, own) = (visit.resident()?, loaded.one.id);
    let (reader, subject) = (visit.clone(), (own.uuid(), visit.zone.day(loaded.one.created_at)));
    let read = move |tx: &mut Tx<'_>| {
        let reads = Casting::of(tx, &reader, subject, who.uuid())?.reads();
        Ok::<_, Error>(if reads { conversation::answer(tx, own, who)? } else { Vec::new() })
    };
    let said = visit.read(read).await?;
    let f = said
        .iter()
        .fold(Fields::empty(&visit.app), |f, (position, say)| f.with(&format!("say-{position}"), say.as_str()));
    let from = from(&asked);
    answer_page(&visit, &loaded, from, f.with("from", from.to_string())).ok()
}

/// Takes answers. As of a ballot, no row of the form is kept.
pub(super) async fn answer(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    let (today, who, own, from) = (visit.today, visit.resident()?, loaded.one.id, from(&f));
    let shown = loaded.statements.iter().filter(|one| one.state == StatementState::Shown);
    let shown: Vec<i64> = shown.map(|one| one.position).collect();
    let said: Vec<(i64, Say)> = shown
        .iter()
        .filter_map(|position| Some((*position, Say::parse(f.value(&format!("say-{position}")))?)))
        .collect();
    let (many, sender) = (shown.len(), visit.clone());
    let written: Result<()> = visit
        .app
        .db()
        .write(visit.county.id, move |tx| {
            let one = tx.get(own)?;
            let asked = survey::taker(tx, (one.place, Frame::Person), who, today)?.is_some();
            let before = conversation::answer(tx, own, who)?;
            let casting = Casting::of(tx, &sender, (own.uuid(), sender.zone.day(one.created_at)), who.uuid())?;
            // Another sign-in starts from nothing. Otherwise one answer would let it read all the others.
            let kept = if casting.same() { before.as_slice() } else { &[] };
            let all = one.answer(kept, &said, (asked, &shown), today).refuse()?;
            casting.take(tx, &sender, !before.is_empty())?;
            conversation::put_answer(tx, own, who, &all)?;
            Ok::<_, Error>(tx.commit_quiet(Quiet::Secret, ()))
        })
        .await;
    match written {
        Ok(()) if from + PAGE < many => {
            let next = see_other(&format!("{}/answer?from={}", loaded.here(), from + PAGE));
            Ok((axum::Extension(ErrandGoesOn), next).into_response())
        }
        Ok(()) => Ok(see_other(&format!("{}?said=1", loaded.here()))),
        Err(error) => {
            let first = loaded.statements.iter().find(|one| one.state == StatementState::Shown);
            let field = first.map(|one| format!("say-{}", one.position)).unwrap_or_default();
            f.take(error, &field, &visit.w(), &visit.today)?;
            answer_page(&visit, &loaded, from, f).again()
        }
    }
}

/// Somebody adds a statement; the committee looks at it.
pub(super) async fn add(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    let (today, who, own, typed) = (visit.today, visit.resident()?, loaded.one.id, f.value("text").to_owned());
    let written: Result<()> = visit
        .app
        .db()
        .write(visit.county.id, move |tx| {
            let one = tx.get(own)?;
            let asked = survey::taker(tx, (one.place, Frame::Person), who, today)?.is_some();
            let all = i64::try_from(conversation::statements(tx, own)?.len()).unwrap_or(i64::MAX);
            let with = (asked, all, conversation::own(tx, own, who)?);
            let statement = one.add(&typed, with, today).refuse()?;
            conversation::add(tx, own, &statement, Some(who))?;
            Ok::<_, Error>(tx.commit_quiet(Quiet::Secret, ()))
        })
        .await;
    match written {
        Ok(()) => Ok(see_other(&format!("{}?added=1", loaded.here()))),
        Err(error) => {
            f.take(error, "text", &visit.w(), &visit.today)?;
            answer_page(&visit, &loaded, 0, f).again()
        }
    }
}
