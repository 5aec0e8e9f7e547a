//! Questions about an announcement or a line of a cash book: asked here, written down by a helper, answered in public; and the slip of who asked.

use super::subject::{self, Subject, addressed};
use crate::decide::need::{Whose, voice, whose};
use crate::decide::transcript;
use crate::frame::{Error, Fields, OrRefuse, Page, Result, View, Visit, once};
use crate::people::place::Placed;
use askama::Template;
use axum::extract::Path;
use axum::http::HeaderMap;
use axum::response::Response;
use civic::decide::code::SlipCode;
use civic::id::QuestionId;
use civic::people::standing::{Post, Visibility};
use civic::programme::question::{
    self as law, ANSWER_MAX, About, Asked, QUESTION_MAX, Question, QuestionChannel, QuestionState,
};
use civic::record::{Actor, Verb};
use civic::rules::Rules;
use civic::token::Token;
use store::people::erasure;
use store::people::place;
use store::programme::question;
use store::{Deed, Tx, limit};

/// Questions from one address or account in an hour.
const TRIES_MAX: i64 = 20;
const HOUR_MS: i64 = 3_600_000;

type Loaded = Placed<Subject>;

/// The subject of an address, for whoever may ask about it.
async fn entered(visit: &Visit, id: &str) -> Result<Loaded> {
    let loaded = addressed(visit, id).await?;
    visit.may(&loaded.path(), Visibility::Public)?;
    Ok(loaded)
}

#[derive(Template)]
#[template(path = "programme/announcement/ask.html")]
struct AskPage {
    v: View,
    f: Fields,
    about: String,
    plain: String,
    action: String,
    back: String,
    due: Option<String>,
    helped: bool,
    max: usize,
}

/// Whether a helper acts for a resident just now.
fn helped(visit: &Visit) -> bool {
    visit.signed.as_deref().and_then(|s| s.resident.as_ref()).is_some_and(|resident| !resident.own)
}

async fn ask_page(visit: &Visit, loaded: &Loaded, f: Fields) -> Result<Page<AskPage>> {
    let rules = visit.app.rules(visit.county.id).await?;
    let w = visit.w();
    let owed = loaded.noun.due(&rules.on(&loaded.path(), visit.today), visit.today);
    let one = &loaded.noun;
    Ok(Page(AskPage {
        about: one.title.clone(),
        plain: one.plain.clone(),
        action: format!("{}/ask", one.own),
        back: one.href.clone(),
        due: owed.map(|due| w.t1("question-due", "day", w.day(&due, &visit.today))),
        helped: helped(visit),
        max: QUESTION_MAX,
        f,
        v: loaded.view(visit),
    }))
}

/// The form. Nobody needs to be signed in or to say who they are.
pub(super) async fn ask_form(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let loaded = entered(&visit, &id).await?;
    ask_page(&visit, &loaded, Fields::empty(&visit.app)).await?.ok()
}

/// Writes a question and answers its code.
fn take(deed: &mut Deed<'_, '_>, rules: &Rules, about: About, asked: &Asked) -> Result<SlipCode> {
    let code = question::fresh_code(deed.tx, deed.chance)?;
    let made = match about {
        About::Announcement(id) => {
            let about = deed.get(id)?;
            let path = place::path(deed.tx, about.place)?;
            law::ask(&about, asked, &rules.on(&path, asked.received), code, deed.id(), deed.today, deed.now)?
        }
        About::Line(id, village) => {
            let (movement, path) = (deed.get(id)?, place::path(deed.tx, village)?);
            let force = rules.on(&path, asked.received);
            law::ask_at_line((&movement, village), asked, &force, (code, deed.id()), deed.today, deed.now)?
        }
    };
    deed.put(&made, Verb::Create)?;
    Ok(code)
}

/// Takes a question on the site. Who asked is kept nowhere: neither in the row, nor in the record, nor beside the form's key.
pub(super) async fn ask(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let loaded = entered(&visit, &id).await?;
    let spoken = voice::of_form(&visit, &mut f).await?;
    if !f.ok() {
        return ask_page(&visit, &loaded, f).await?.again();
    }
    let (channel, actor) = if helped(&visit) {
        // What a helper does is written down as a helper's act.
        (QuestionChannel::Helper, visit.actor(None))
    } else {
        (QuestionChannel::Web, Actor::NOBODY)
    };
    let (text, phone) = (f.value("text").to_owned(), f.value("phone").to_owned());
    let asked = Asked { channel, received: visit.today, text, audio: None, phone };
    let rules = visit.app.rules(visit.county.id).await?;
    let (own, id) = (visit.clone(), loaded.noun.about);
    let written = once(&visit.nobody(), None, &f, move |deed| {
        if let Some(subject) = own.limited("ask")
            && !limit::take(deed.tx, &subject, deed.now, HOUR_MS, TRIES_MAX)?
        {
            return Err(Error::TooMany);
        }
        deed.actor = actor;
        let audio = spoken.as_ref().map(|kept| kept.put(deed)).transpose()?;
        let code = take(deed, &rules, id, &Asked { audio, ..asked.clone() })?;
        Ok(format!("/q/{}?sent=1", code.digits()))
    })
    .await;
    f.or_again(written, "text", &visit, |f| ask_page(&visit, &loaded, f)).await
}

#[derive(Template)]
#[template(path = "programme/announcement/ask-for.html")]
struct AskForPage {
    v: View,
    f: Fields,
    about: String,
    action: String,
    back: String,
    channels: Vec<(String, String)>,
    max: usize,
}

/// A subject for whoever writes a question down: a question at the door may be about what the county announced, so that a post
/// anywhere is enough.
async fn anywhere(visit: &Visit, id: &str) -> Result<(Loaded, Option<Post>)> {
    let post = visit.may_anywhere()?;
    Ok((addressed(visit, id).await?, post))
}

fn ask_for_page(visit: &Visit, loaded: &Loaded, f: Fields) -> Page<AskForPage> {
    let w = visit.w();
    let channels = [QuestionChannel::Said, QuestionChannel::Phone, QuestionChannel::Paper];
    let one = &loaded.noun;
    Page(AskForPage {
        about: one.title.clone(),
        action: format!("{}/ask-for", one.own),
        back: one.href.clone(),
        channels: channels.iter().map(|c| (c.as_str().to_owned(), w.token(*c))).collect(),
        max: QUESTION_MAX,
        f,
        v: loaded.view(visit),
    })
}

/// The form for a question that came by telephone, on paper or by word of mouth.
pub(super) async fn ask_for_form(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = anywhere(&visit, &id).await?;
    let f = Fields::empty(&visit.app).with("received", visit.today.to_string());
    ask_for_page(&visit, &loaded, f).ok()
}

/// Enters such a question with the true day on which it came.
pub(super) async fn ask_for(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, post) = anywhere(&visit, &id).await?;
    let w = visit.w();
    let received = f.day("received", &w);
    let channel = f.token::<QuestionChannel>("channel", &w);
    if channel.is_some_and(|c| matches!(c, QuestionChannel::Web | QuestionChannel::Helper)) {
        f.wrong("channel", w.t("field-choose"));
    }
    if let (Some(received), Some(channel), true) = (received, channel, f.ok()) {
        let (text, phone) = (f.value("text").to_owned(), f.value("phone").to_owned());
        let asked = Asked { channel, received, text, audio: None, phone };
        let rules = visit.app.rules(visit.county.id).await?;
        let id = loaded.noun.about;
        let written = once(&visit, post, &f, move |deed| {
            let code = take(deed, &rules, id, &asked)?;
            Ok(format!("/q/{}?sent=1", code.digits()))
        })
        .await;
        if let Some(done) = f.accepted(written, "text", &visit)? {
            return Ok(done);
        }
    }
    ask_for_page(&visit, &loaded, f).again()
}

#[derive(Template)]
#[template(path = "programme/announcement/answer.html")]
struct AnswerPage {
    v: View,
    f: Fields,
    about: String,
    action: String,
    back: String,
    text: String,
    spoken: bool,
    came: String,
    due: Option<String>,
    left: Option<String>,
    over: bool,
    waits: bool,
    /// The number to call back, and the form that says it was done.
    phone: Option<String>,
    tell: Option<String>,
    answer: Option<String>,
    question_max: usize,
    answer_max: usize,
}

struct Answering {
    question: Question,
    loaded: Loaded,
    post: Option<Post>,
}

async fn answering(visit: &Visit, id: &str) -> Result<Answering> {
    let (w, id) = (visit.w(), QuestionId::parse(id).ok_or(Error::Hidden)?);
    let (question, loaded) = visit
        .read(move |tx| {
            let question = tx.get(id)?;
            let loaded = subject::load(tx, &w, question.about)?;
            Ok((question, loaded))
        })
        .await?;
    // That there is a question everybody knows; its words and a number to call back are for those who answer.
    let post = visit.may(&loaded.path(), Visibility::Public)?;
    Ok(Answering { question, loaded, post })
}

fn answer_page(visit: &Visit, answering: &Answering, f: Fields) -> Page<AnswerPage> {
    let (w, today) = (visit.w(), visit.today);
    let one = &answering.question;
    let over = one.overdue(today);
    let waits = one.state == QuestionState::Waiting;
    let due = one.due.filter(|_| waits);
    Page(AnswerPage {
        about: answering.loaded.noun.title.clone(),
        action: format!("/questions/{}", one.id),
        back: answering.loaded.noun.href.clone(),
        text: one.text.clone(),
        spoken: one.audio.is_some(),
        came: w.list(&[&w.t1("question-came", "day", w.day(&one.received, &today)), &w.token(one.channel)]),
        due: due.map(|due| w.t1("question-owed-by", "day", w.day(&due, &today))),
        left: due.map(|due| w.t1(if over { "days-over" } else { "days-left" }, "n", today.until(due).abs())),
        over,
        waits,
        phone: one.phone.clone().filter(|_| one.state == QuestionState::Answered),
        tell: (one.state == QuestionState::Answered && one.phone.is_some())
            .then(|| format!("/questions/{}/told", one.id)),
        answer: one.answer.clone(),
        question_max: QUESTION_MAX,
        answer_max: ANSWER_MAX,
        f,
        v: answering.loaded.view(visit),
    })
}

/// The words of who asked, for those who answer, and the form for the answer.
pub(super) async fn answer_form(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let answering = answering(&visit, &id).await?;
    // Asked without a name: counted, and on nobody's list.
    visit.opened([answering.question.id.uuid()]);
    let f = Fields::empty(&visit.app).with("public_text", answering.question.text.as_str());
    answer_page(&visit, &answering, f).ok()
}

/// Its voice note, for those who answer.
pub(super) async fn listen(visit: Visit, Path(id): Path<String>, headers: HeaderMap) -> Result<Response> {
    let answering = answering(&visit, &id).await?;
    visit.opened([answering.question.id.uuid()]);
    voice::serve(&visit, answering.question.audio, &headers).await
}

/// Writes down the words of its voice note.
pub(super) async fn transcribe(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let answering = answering(&visit, &id).await?;
    let id = answering.question.id;
    transcript::save(&visit, answering.post, f, format!("/questions/{id}"), move |deed, heard| {
        let one = deed.get(id)?;
        let text = civic::transcript::add(&one.text, one.audio, heard, QUESTION_MAX).refuse()?;
        deed.change(&Question { text, ..one }, Verb::Change)?;
        Ok(())
    })
    .await
}

/// Answers in public.
pub(super) async fn answer(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let answering = answering(&visit, &id).await?;
    let (id, about) = (answering.question.id, answering.loaded.noun.href.clone());
    let (public_text, answer) = (f.value("public_text").to_owned(), f.value("answer").to_owned());
    let calls_back = answering.question.phone.is_some();
    let written = once(&visit, answering.post, &f, move |deed| {
        let waiting = deed.get(id)?;
        let answered = waiting.answer(&public_text, &answer, deed.today)?;
        deed.change(&answered, Verb::Answer)?;
        let to = if calls_back { format!("/questions/{id}") } else { format!("{about}#q-{}", id.alias()) };
        Ok(to)
    })
    .await;
    if let Some(done) = f.accepted(written, "answer", &visit)? {
        return Ok(done);
    }
    answer_page(&visit, &answering, f).again()
}

/// Notes that the answer was told by telephone; the number goes.
pub(super) async fn told(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let answering = answering(&visit, &id).await?;
    let (id, about) = (answering.question.id, answering.loaded.noun.href.clone());
    once(&visit, answering.post, &f, move |deed| {
        let told = deed.get(id)?.told(deed.today).refuse()?;
        deed.change(&told, Verb::Deliver)?;
        Ok(format!("{about}#q-{}", id.alias()))
    })
    .await
}

/// The question of a slip; a code that opens none is counted against the address.
async fn held(visit: &Visit, code: &str) -> Result<(Question, Loaded)> {
    visit.may(&[], Visibility::Public)?;
    let code = SlipCode::parse(code).map_err(|_| Error::Hidden)?;
    if whose(visit, code).await? != Some(Whose::Question) {
        return Err(Error::Hidden);
    }
    let w = visit.w();
    let read = move |tx: &mut Tx<'_>| {
        let question = question::by_code(tx, code)?;
        let loaded = subject::load(tx, &w, question.about)?;
        Ok::<_, Error>((question, loaded))
    };
    visit.read(read).await
}

#[derive(Template)]
#[template(path = "programme/announcement/slip.html")]
struct SlipPage {
    v: View,
    f: Fields,
    sent: bool,
    code: String,
    digits: String,
    qr: String,
    state: String,
    about: String,
    about_href: String,
    text: Option<String>,
    due: Option<String>,
    left: Option<String>,
    over: bool,
    answer: Option<String>,
    answered: Option<String>,
    waits: bool,
}

fn slip_page(visit: &Visit, question: &Question, loaded: &Loaded, sent: bool, f: Fields) -> Result<Page<SlipPage>> {
    let (w, today) = (visit.w(), visit.today);
    let to = visit.address(&format!("/q/{}", question.code.digits()));
    let qr = paper::qr::svg(&to, &w.t("question-qr")).map_err(|error| Error::Broken(error.to_string()))?;
    let waits = question.state == QuestionState::Waiting;
    let over = question.overdue(today);
    let due = question.due.filter(|_| waits);
    Ok(Page(SlipPage {
        sent,
        code: question.code.to_string(),
        digits: question.code.digits(),
        qr,
        state: w.token(question.state),
        about: loaded.noun.title.clone(),
        about_href: format!("{}#q-{}", loaded.noun.href, question.id.alias()),
        text: Some(question.text.clone())
            .filter(|text| !text.is_empty())
            .or_else(|| question.audio.map(|_| w.t("need-spoken"))),
        due: due.map(|due| w.t1("question-owed-by", "day", w.day(&due, &today))),
        left: due.map(|due| w.t1(if over { "days-over" } else { "days-left" }, "n", today.until(due).abs())),
        over,
        answer: question.answer.clone(),
        answered: question.answered.map(|on| w.t1("question-answer-on", "day", w.day(&on, &today))),
        waits,
        f,
        v: loaded.view(visit),
    }))
}

/// What who holds a slip sees.
pub(super) async fn slip(visit: Visit, Path(code): Path<String>, asked: Fields) -> Result<Response> {
    let (question, loaded) = held(&visit, &code).await?;
    slip_page(&visit, &question, &loaded, asked.is("sent", "1"), Fields::empty(&visit.app))?.ok()
}

/// Takes a question back that nobody has answered: its words go.
pub(super) async fn withdraw(visit: Visit, Path(code): Path<String>, mut f: Fields) -> Result<Response> {
    let (question, loaded) = held(&visit, &code).await?;
    let w = visit.w();
    if !f.is("sure", "1") {
        f.wrong("sure", w.t("question-withdraw-unsure"));
        return slip_page(&visit, &question, &loaded, false, f)?.again();
    }
    let (id, digits) = (question.id, question.code.digits());
    once(&visit.nobody(), None, &f, move |deed| {
        let old = deed.get(id)?;
        old.withdrawn().refuse()?;
        // The slip is enough; the record names nobody.
        erasure::question(deed, &old)?;
        Ok(format!("/q/{digits}"))
    })
    .await
}
