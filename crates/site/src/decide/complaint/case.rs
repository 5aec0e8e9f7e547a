//! One complaint before the officers of its desk.

use super::pass::{self, DeskView};
use super::{hand_over, office, sits_at};
use crate::decide::need::{AnswerView, ClockView, answer_view, brought, clock_view, told, voice};
use crate::frame::{Error, Fields, Lang, OrRefuse, Page, Result, View, Visit, once, private_photo};
use crate::message::{ANSWER_LINK, ANSWER_OFFICE};
use askama::Template;
use axum::extract::Path;
use axum::http::HeaderMap;
use axum::response::Response;
use civic::decide::answer::{Answer, ReplyChannel, prepare};
use civic::decide::complaint::answer as answered;
use civic::decide::need::{Need, NeedState};
use civic::id::NeedId;
use civic::people::place::{Place, whole_name};
use civic::record::Verb;
use store::Deed;
use store::decide::{answer, complaint};
use store::messages::Message;
use store::people::place;
use store::{Tx, files, messages};

/// The complaint, if it lies at the reader's desk and cannot be about the reader.
pub(crate) fn held(tx: &mut Tx<'_>, visit: &Visit, id: NeedId) -> Result<Option<Need>> {
    let Ok(reader) = visit.account() else { return Ok(None) };
    let line = complaint::known(tx, reader, visit.today, id)?;
    Ok(line.filter(|line| line.need.is_complaint() && sits_at(visit, line.need.desk, &line.path)).map(|line| line.need))
}

/// Asks for the post before anything is read, so that a refusal does not tell whether the case exists.
fn enter(visit: &Visit, id: &str) -> Result<NeedId> {
    visit.account()?;
    visit.may_anywhere().map_err(|_| Error::Hidden)?;
    NeedId::parse(id).ok_or(Error::Hidden)
}

struct Loaded {
    need: Need,
    line: Vec<Place>,
    answer: Option<Answer>,
    /// Whether browsers play its voice note, if it has one.
    plays: Option<bool>,
    /// HTML.
    map: String,
}

async fn load(visit: &Visit, id: &str) -> Result<Loaded> {
    let (id, own) = (enter(visit, id)?, visit.clone());
    visit.opened([id.uuid()]);
    let read = move |tx: &mut Tx<'_>| {
        let need = held(tx, &own, id)?.ok_or(Error::Hidden)?;
        let file = need.audio.map(|audio| files::get(tx, audio)).transpose()?;
        Ok::<_, Error>(Loaded {
            line: place::line(tx, need.place)?,
            answer: answer::of_need(tx, id)?,
            plays: file.map(|file| voice::plays(&file.media_type)),
            need,
            map: String::new(),
        })
    };
    let loaded = visit.read(read).await?;
    Ok(Loaded { map: crate::map::small(visit, loaded.need.point).await?, ..loaded })
}

#[derive(Template)]
#[template(path = "decide/complaint/case.html")]
struct CasePage {
    v: View,
    /// The forms of the page share no field, so one set of values serves them all.
    f: Fields,
    note: Option<String>,
    href: String,
    state: String,
    clock: Option<ClockView>,
    what: Option<String>,
    pictured: bool,
    map: String,
    plays: Option<bool>,
    facts: Vec<(String, String)>,
    answer: Option<AnswerView>,
    phone: Option<String>,
    waits: bool,
    withdrawn: bool,
    handed: Option<String>,
    prints: bool,
    ways: Vec<(String, String)>,
    desks: Vec<DeskView>,
}

fn page(visit: &Visit, loaded: &Loaded, f: Fields, note: Option<String>) -> Page<CasePage> {
    let (w, today, need) = (visit.w(), visit.today, &loaded.need);
    let facts = [
        ("needs-spot", need.spot.clone()),
        ("needs-place", Some(whole_name(&loaded.line))),
        ("needs-who", Some(need.name.clone().unwrap_or_else(|| w.token(need.who)))),
        ("needs-raised", Some(w.list(&[&w.day(&need.raised, &today), &w.token(need.via)]))),
        ("needs-helper", need.slip_is_receipt().then(|| w.t("complaint-helped"))),
        ("needs-channel", Some(w.token(need.reply_channel))),
        ("complaint-passed-on", need.passed.map(|day| w.day(&day, &today))),
        ("complaint-earlier-answer", need.reply.clone().filter(|_| need.is_open())),
    ];
    Page(CasePage {
        f,
        note,
        href: format!("/complaints/{}", need.id),
        state: w.token(need.state),
        clock: clock_view(need, &w, today),
        what: need.what.clone(),
        plays: loaded.plays,
        pictured: need.photo.is_some(),
        map: loaded.map.clone(),
        facts: facts.into_iter().filter_map(|(key, value)| Some((w.t(key), value?))).collect(),
        answer: answer_view(need, loaded.answer.as_ref(), &w, today),
        phone: loaded.answer.as_ref().and_then(|one| one.number_to_call(need)).map(str::to_owned),
        waits: need.is_open(),
        withdrawn: need.state == NeedState::Withdrawn,
        handed: hand_over::said(need, &w, today),
        prints: need.handed.is_some(),
        ways: hand_over::ways(&w),
        desks: pass::choices(need.desks_above(), &loaded.line, &w),
        v: View::new(visit),
    })
}

pub(super) async fn show(visit: Visit, Path(id): Path<String>, fields: Fields) -> Result<Response> {
    let loaded = load(&visit, &id).await?;
    let done = ["handed", "answered", "arrived"].into_iter().find(|word| fields.is("done", word));
    let note = done.map(|word| visit.w().t(&format!("needs-done-{word}")));
    page(&visit, &loaded, Fields::empty(&visit.app), note).ok()
}

pub(super) async fn listen(visit: Visit, Path(id): Path<String>, headers: HeaderMap) -> Result<Response> {
    let loaded = load(&visit, &id).await?;
    voice::serve(&visit, loaded.need.audio, &headers).await
}

pub(super) async fn photo(visit: Visit, Path(id): Path<String>, asked: Fields) -> Result<Response> {
    let loaded = load(&visit, &id).await?;
    private_photo(&visit, loaded.need.photo, &asked).await
}

pub(super) async fn note(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let Loaded { need, line, .. } = load(&visit, &id).await?;
    hand_over::note(&visit, &need, &line, format!("/complaints/{}", need.id))
}

/// Runs one form of the page. The guard stands inside the write, since the case may move up at any moment.
async fn act<F>(visit: &Visit, typed_id: &str, mut fields: Fields, write: F) -> Result<Response>
where
    F: Fn(&mut Deed<'_, '_>, &Visit, &Need, &Fields) -> Result<String> + Send + 'static,
{
    let (id, own, typed) = (enter(visit, typed_id)?, visit.clone(), fields.clone());
    let done = once(visit, None, &fields, move |deed| {
        let need = held(deed.tx, &own, id)?.ok_or(Error::Hidden)?;
        deed.actor.post = Some(need.desk.post());
        write(deed, &own, &need, &typed)
    })
    .await;
    match done {
        Err(error) if error.status().as_u16() == 422 => fields.take(error, "reply", &visit.w(), &visit.today)?,
        done => return done,
    }
    page(visit, &load(visit, typed_id).await?, fields, None).again()
}

pub(super) async fn hand(visit: Visit, Path(id): Path<String>, fields: Fields) -> Result<Response> {
    act(&visit, &id, fields, |deed, visit, need, typed| {
        hand_over::write(deed, visit, need, typed)?;
        Ok(format!("/complaints/{}?done=handed", need.id))
    })
    .await
}

pub(super) async fn pass_up(visit: Visit, Path(id): Path<String>, fields: Fields) -> Result<Response> {
    let rules = visit.app.rules(visit.county.id).await?;
    act(&visit, &id, fields, move |deed, _, need, typed| {
        pass::write(deed, &rules, need, pass::chosen(typed)?)?;
        Ok("/complaints?done=passed".to_owned())
    })
    .await
}

/// The text message says only that there is an answer: other people read a phone too.
fn message(visit: &Visit, need: &Need, phone: &str, line: &[Place]) -> Message {
    let w = visit.app.words(Lang::Zh);
    if need.slip_is_receipt() {
        return ANSWER_OFFICE.fill(&w, phone, [&office(need.desk, line, &w)]);
    }
    ANSWER_LINK.fill(&w, phone, [&visit.address(&format!("/s/{}", need.code.digits()))])
}

pub(super) async fn reply(visit: Visit, Path(id): Path<String>, fields: Fields) -> Result<Response> {
    act(&visit, &id, fields, |deed, visit, old, typed| {
        let before = deed.get(old.matter)?;
        let (new, after) = answered(old, &before, typed.value("reply"), visit.account()?, deed.today)
            .map_err(|faults| told(&faults))?;
        deed.change(&new, Verb::Answer)?;
        if after != before {
            deed.change(&after, Verb::Answer)?;
        }
        let one = prepare(deed.id(), &new).refuse()?;
        // A need has one answer on its way. This one replaces that of the desk below.
        let one = answer::put_or_renew(deed, one)?;
        if let (ReplyChannel::Sms, Some(phone)) = (one.channel, &new.phone) {
            let text = message(visit, &new, phone, &place::line(deed.tx, new.place)?);
            messages::send(deed.tx, &Message { answer: Some(one.id), ..text }, deed.now, deed.chance)?;
        }
        Ok(format!("/complaints/{}?done=answered", new.id))
    })
    .await
}

/// Notes that the officer told the answer today. The telephone number is erased.
pub(super) async fn arrive(visit: Visit, Path(id): Path<String>, fields: Fields) -> Result<Response> {
    act(&visit, &id, fields, |deed, visit, need, _| {
        let one = answer::of_need(deed.tx, need.id)?.filter(|_| !need.is_open()).ok_or(Error::Hidden)?;
        brought(deed, &one, false, visit.account()?, deed.today)?;
        Ok(format!("/complaints/{}?done=arrived", need.id))
    })
    .await
}
