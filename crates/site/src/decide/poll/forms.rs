//! Making a vote.

use crate::evaluate::{About, days};
use crate::few::{Circle, asking};
use crate::frame::{Error, Fields, Page, Result, View, Visit, once};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::poll::{self as law, PollForm, PollOption, PollRefusal, Typed};
use civic::evaluate::survey::Frame;
use civic::people::standing::Action;
use civic::record::Verb;
use civic::token::Token;
use store::Tx;
use store::decide::matter;
use store::evaluate::survey;

#[derive(Template)]
#[template(path = "decide/poll/new.html")]
struct NewPage {
    circle: Circle,
    v: View,
    f: Fields,
    number: String,
    title: String,
    frames: Vec<(String, String)>,
}

async fn new_page(visit: &Visit, about: &About, f: Fields) -> Result<Page<NewPage>> {
    let w = visit.w();
    Ok(Page(NewPage {
        circle: Circle::of(visit, about, Action::KeepPoll).await?,
        number: about.number(),
        title: about.title(),
        frames: Frame::ALL.iter().map(|one| (one.as_str().to_owned(), w.token(*one))).collect(),
        f,
        v: View::of(visit, &about.line),
    }))
}

/// The form of a new vote.
pub(super) async fn new_form(visit: Visit, Path(number): Path<String>, asked: Fields) -> Result<Response> {
    let (about, _) = asking(&visit, &number, &asked).await?;
    let f = Fields::empty(&visit.app)
        .with("frame", Frame::Household.as_str())
        .with("from", visit.today.to_string())
        .with("until", visit.today.plus(10).to_string());
    new_page(&visit, &about, f).await?.ok()
}

/// What can be ticked, with the titles of matters in the place of their numbers.
fn named(tx: &mut Tx<'_>, typed: &[Typed]) -> Result<Vec<PollOption>> {
    let one = |typed: &Typed| match typed {
        Typed::New(option) => Ok(option.clone()),
        Typed::Of(number, cost, note) => {
            let own = match matter::by_number(tx, number) {
                Err(store::Error::Missing) => {
                    let number = number.to_string();
                    return Err(Error::refused(&PollRefusal::NoSuchMatter { number }));
                }
                found => found?,
            };
            let title: String = own.title.unwrap_or_default().chars().take(law::NAME_MAX).collect();
            Ok(PollOption { name: title, cost: *cost, note: note.clone(), matter: Some(own.id) })
        }
    };
    typed.iter().map(one).collect()
}

/// Makes it.
pub(super) async fn create(visit: Visit, Path(number): Path<String>, mut f: Fields) -> Result<Response> {
    let (about, post) = asking(&visit, &number, &f).await?;
    let circle = crate::few::place(&about);
    let w = visit.w();
    let (frame, given) = (f.token::<Frame>("frame", &w), days(&mut f, ["from", "until"], &w));
    let typed = law::typed(f.value("options"));
    if let Err(refusal) = &typed {
        f.refuse(refusal, "options", &w, &visit.today);
    }
    if let (Some(frame), Some([from, until]), Ok(typed)) = (frame, given, typed) {
        let id = about.matter.id;
        let sent = f.clone();
        let written = once(&visit, post, &f, move |deed| {
            let own = deed.get(id)?;
            let form = PollForm {
                title: sent.value("title"),
                budget: sent.value("budget"),
                frame,
                decided_by: sent.value("decided_by"),
                from,
                until,
            };
            let invited = survey::invited(deed.tx, circle, frame, deed.today)?;
            let with = (deed.id(), deed.now, deed.today);
            let made = law::make(&own, &form, named(deed.tx, &typed)?, invited, with)?;
            let made = law::Poll { place: circle, ..made };
            deed.put(&made, Verb::Create)?;
            deed.moved(own.id)?;
            Ok(format!("/polls/{}", made.id))
        })
        .await;
        if let Some(done) = f.accepted(written, "options", &visit)? {
            return Ok(done);
        }
    }
    new_page(&visit, &about, f).await?.again()
}
