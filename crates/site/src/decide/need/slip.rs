//! What who holds a slip sees and may do, and the way there by typing its code.

use super::alike::{Alike, living_by_number};
use crate::build::chain::{self, Built};
use crate::decide::complaint::pass::{self, DeskView};
use crate::decide::complaint::{hand_over, held, office};
use crate::decide::matter::present;
use crate::decide::promise::{self, PromiseView};
use crate::decide::referral::Trail;
use crate::frame::{Error, Fields, OrRefuse, Page, Result, View, Visit, W, once, see_other};
use crate::people::place::brand;
use askama::Template;
use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::Response;
use civic::decide::answer::Answer;
use civic::decide::code::{CodeRefusal, PublicNumber, SlipCode};
use civic::decide::matter::Matter;
use civic::decide::need::{Clock, Door, Need, NeedState};
use civic::decide::promise::Promise;
use civic::people::place::{Level, Place};
use civic::people::standing::Visibility;
use civic::record::Verb;
use civic::rules::{RuleRef, Rules};
use civic::text::plain_digits;
use civic::time::Day;
use store::decide::{answer, matter, need};
use store::manage::inspection;
use store::people::erasure;
use store::people::place;
use store::programme::question;
use store::{Quiet, Tx, limit};

/// Codes without a need behind them that one address may try within [`WINDOW_MS`]; afterwards it waits. With eleven random digits a
/// code is not guessed at this pace.
const MISSES_MAX: i64 = 30;
const WINDOW_MS: i64 = 10 * 60_000;

/// A need by its slip, with what stands around it.
struct Loaded {
    receipt_only: bool,
    trail: Trail,
    need: Need,
    /// The matter that goes on.
    living: Matter,
    built: Built,
    promised: Vec<Promise>,
    line: Vec<Place>,
    answer: Option<Answer>,
    same: Option<Matter>,
    alikes: Vec<Matter>,
}

fn misses(visit: &Visit) -> String {
    visit.subject("slip", &visit.client)
}

/// What a slip's code opens: slips of needs, of questions about announcements and of notes about facilities look alike.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Whose {
    Need,
    Question,
    Note,
    Removal,
}

/// What is behind a code; `None` when there is nothing, which is counted against the address. Looked up and counted in one unit: many
/// guesses at once are not told more than the same ones in a row.
pub(crate) async fn whose(visit: &Visit, code: SlipCode) -> Result<Option<Whose>> {
    let (subject, now) = (misses(visit), visit.now);
    visit
        .app
        .db()
        .write(visit.county.id, move |tx| {
            // Whoever has guessed wrong too often is not told either when a guess is right.
            if limit::used(tx, &subject, now, WINDOW_MS)? >= MISSES_MAX {
                return Err(Error::TooMany);
            }
            match need::by_code(tx, code) {
                Ok(_) => return Ok(tx.commit_quiet(Quiet::Nothing, Some(Whose::Need))),
                Err(store::Error::Missing) => {}
                Err(error) => return Err(error.into()),
            }
            match question::by_code(tx, code) {
                Ok(_) => return Ok(tx.commit_quiet(Quiet::Nothing, Some(Whose::Question))),
                Err(store::Error::Missing) => {}
                Err(error) => return Err(error.into()),
            }
            if store::wording::removal::by_code(tx, code)?.is_some() {
                return Ok(tx.commit_quiet(Quiet::Nothing, Some(Whose::Removal)));
            }
            match inspection::by_code(tx, code) {
                Ok(_) => Ok(tx.commit_quiet(Quiet::Nothing, Some(Whose::Note))),
                Err(store::Error::Missing) => {
                    limit::take(tx, &subject, now, WINDOW_MS, MISSES_MAX)?;
                    Ok(tx.commit_quiet(Quiet::Limit, None))
                }
                Err(error) => Err(error.into()),
            }
        })
        .await
}

/// The need behind a code; `None` when there is none.
async fn load(visit: &Visit, code: SlipCode, alikes: Vec<PublicNumber>) -> Result<Option<Loaded>> {
    if whose(visit, code).await? != Some(Whose::Need) {
        return Ok(None);
    }
    let own = visit.clone();
    let loaded = visit
        .read(move |tx| {
            let need = need::by_code(tx, code)?;
            let living = matter::living(tx, need.matter)?;
            let line = place::line(tx, need.place)?;
            let built = chain::brief(tx, living.id)?;
            let promised = store::decide::promise::of_matter(tx, living.id)?;
            let answer = answer::of_need(tx, need.id)?;
            let same = match need.same_as {
                Some(id) => Some(tx.get(id)?),
                None => None,
            };
            let mut like = Vec::new();
            if need.state == NeedState::Raised && same.is_none() && !need.is_complaint() {
                for number in &alikes {
                    like.extend(living_by_number(tx, number)?);
                }
            }
            Ok(Loaded {
                receipt_only: receipt_only(tx, &own, &need)?,
                trail: Trail::of_need(tx, &need, &living)?,
                need,
                living,
                built,
                promised,
                line,
                answer,
                same,
                alikes: like,
            })
        })
        .await?;
    Ok(Some(loaded))
}

/// The clock of a need in words: by when, how long still, and whether the day is past.
#[derive(Clone, Debug)]
pub(crate) struct ClockView {
    pub(crate) text: String,
    pub(crate) left: String,
    pub(crate) over: bool,
}

impl ClockView {
    /// Names the office that holds the need, if one does.
    pub(super) fn at_office(self, need: &Need, trail: &Trail, w: &W, today: Day) -> Self {
        match trail.office().and(need.due.as_ref()) {
            Some(due) => Self { text: trail.owed(w.day(&due.day, &today), w), ..self },
            None => self,
        }
    }
}

/// The sentence that says which desk owes the answer by that day.
fn owed(need: &Need, day: String, w: &W) -> String {
    if need.is_complaint() {
        w.t2("complaint-due", "desk", w.token(need.desk), "day", day)
    } else {
        w.t1("place-answer-due", "day", day)
    }
}

/// Whether the code opens nothing for this reader ([`Need::slip_is_receipt`]). The author, signed in, still sees everything.
fn receipt_only(tx: &mut Tx<'_>, visit: &Visit, need: &Need) -> Result<bool> {
    match &visit.signed {
        Some(signed) if need.slip_is_receipt() => Ok(!crate::decide::complaint::author::is(tx, signed, need)?),
        _ => Ok(need.slip_is_receipt()),
    }
}

/// The code of a slip with which the reader may change its need.
async fn in_hand(visit: &Visit, typed: &str) -> Result<SlipCode> {
    let code = SlipCode::parse(typed).map_err(|_| Error::Hidden)?;
    visit.may(&[], Visibility::Public)?;
    (whose(visit, code).await? == Some(Whose::Need)).then_some(code).ok_or(Error::Hidden)
}

/// The need behind such a code, read inside the write that changes it.
fn to_change(tx: &mut Tx<'_>, visit: &Visit, code: SlipCode) -> Result<Need> {
    let need = need::by_code(tx, code)?;
    if receipt_only(tx, visit, &need)? { Err(Error::Forbidden) } else { Ok(need) }
}

pub(crate) fn clock_view(need: &Need, w: &W, today: Day) -> Option<ClockView> {
    let due = need.due.as_ref()?;
    let (left, over) = match need.clock(today) {
        Clock::Left(0) => (w.t("need-clock-today"), false),
        Clock::Left(days) => (w.t1("days-left", "n", days), false),
        Clock::Overdue(days) => (w.t1("days-over", "n", days), true),
        Clock::None | Clock::Answered(_) | Clock::Withdrawn => return None,
    };
    let text = owed(need, w.day(&due.day, &today), w);
    Some(ClockView { text, left, over })
}

/// The rule by which an answer is owed, with its source.
pub(super) fn rule_view(need: &Need, rules: &Rules, w: &W) -> Option<String> {
    let cited = rules.cite(&RuleRef::parse(&need.due.as_ref()?.rule)?)?;
    let (pack, source) = (w.label(&cited.pack), w.label(&cited.source));
    let rule = w.t3("need-rule", "pack", pack, "version", cited.version, "source", source);
    Some(may_move(rule, rules.provisional(need.due.as_ref()?.day), w))
}

/// A sentence about a deadline, with another where the days off of its year are not announced yet.
pub(super) fn may_move(text: String, moves: bool, w: &W) -> String {
    if moves { format!("{text}{}", w.t("day-may-move")) } else { text }
}

/// An answer as its raiser reads it.
pub(crate) struct AnswerView {
    pub(crate) day: String,
    pub(crate) reply: String,
    pub(crate) adoption: Option<String>,
    pub(crate) reason: Option<String>,
    pub(crate) brought: Option<String>,
}

pub(crate) fn answer_view(need: &Need, answer: Option<&Answer>, w: &W, today: Day) -> Option<AnswerView> {
    let day = need.answered?;
    let brought = answer.and_then(|one| {
        let day = one.day?;
        Some(w.t2("need-brought", "how", w.token(one.state), "day", w.day(&day, &today)))
    });
    Some(AnswerView {
        day: w.day(&day, &today),
        reply: need.reply.clone().unwrap_or_default(),
        adoption: need.adoption.map(|adoption| w.token(adoption)),
        reason: need.reason.clone(),
        brought,
    })
}

/// The public matter behind a slip.
struct MatterView {
    href: String,
    number: String,
    title: String,
    state: String,
}

#[derive(Template)]
#[template(path = "decide/need/slip.html")]
struct SlipPage {
    v: View,
    sent: bool,
    /// Whether a photo came. The slip does not show it, because a stranger may find the slip.
    pictured: bool,
    words: Option<String>,
    note: Option<String>,
    code: String,
    digits: String,
    qr: String,
    raised: String,
    state: String,
    text: String,
    clock: Option<ClockView>,
    trail: String,
    rule: Option<String>,
    answer: Option<AnswerView>,
    matter: Option<MatterView>,
    same: Option<String>,
    alikes: Vec<Alike>,
    form: Fields,
    /// The values of the forms that take it back or pass it up.
    back: Fields,
    withdraws: bool,
    follow_up: String,
    /// HTML: the clock of a danger, and the links of an idea.
    danger: String,
    idea: String,
    promises: Vec<PromiseView>,
    href: String,
    desks: Vec<DeskView>,
    handed: Option<String>,
    /// The complaint's own page, for an officer to whom the author brings the slip.
    case: Option<String>,
}

pub(super) async fn show(visit: Visit, Path(code): Path<String>, fields: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    match SlipCode::parse(&code) {
        Err(refusal) => not_found(&visit, &code, &visit.w().refusal(&refusal, &visit.today)),
        Ok(code) => page(&visit, code, &fields, None).await,
    }
}

async fn page(visit: &Visit, code: SlipCode, fields: &Fields, back: Option<Fields>) -> Result<Response> {
    let w = visit.w();
    let alikes: Vec<PublicNumber> = fields
        .value("alike")
        .split(',')
        .filter_map(|number| PublicNumber::parse(number).ok())
        .take(civic::decide::look_alike::SHOWN_MAX)
        .collect();
    let Some(loaded) = load(visit, code, alikes).await? else {
        return not_found(visit, &code.to_string(), &w.t("need-code-unknown"));
    };
    let rules = visit.app.rules(visit.county.id).await?;
    let today = visit.today;
    let Loaded { trail, need, living, built, promised, line, answer, same, alikes, receipt_only } = loaded;
    let seen = need.by_slip(&living, today);
    let matter = seen.matter.and_then(|matter| {
        let number = matter.number.as_ref()?.to_string();
        Some(MatterView {
            href: format!("/m/{number}"),
            title: matter.title.clone().unwrap_or_default(),
            state: present::sentence(matter, &built, &promised, &w, today),
            number,
        })
    });
    let note = [
        ("sent", if need.door == Door::Idea { "idea-sent" } else { "need-sent" }),
        ("same", "need-same-noted"),
        ("gone", "need-withdrawn"),
        ("passed", "needs-done-passed"),
    ]
    .into_iter()
    .find(|(word, _)| fields.is(word, "1"))
    .map(|(_, key)| w.t(key));
    let open = !receipt_only;
    let raised = open && need.state == NeedState::Raised;
    let (id, own) = (need.id, visit.clone());
    let case = if need.is_complaint() { visit.read(move |tx| held(tx, &own, id)).await? } else { None };
    let text = if !open {
        w.t1("complaint-slip-receipt", "office", office(need.desk, &line, &w))
    } else if need.is_complaint() && need.is_open() {
        w.t1("complaint-slip-waits", "office", office(need.desk, &line, &w))
    } else if let Some(lies) = trail.lies(&w) {
        lies
    } else if need.door == Door::Idea && need.is_open() && !need.is_private() {
        w.t(&format!("idea-slip-{}", civic::token::Token::as_str(need.state)))
    } else {
        w.t(&format!("need-slip-{}", civic::token::Token::as_str(need.state)))
    };
    let follow_up = crate::decide::follow_up::on_slip(visit, civic::decide::referral::About::Need(id)).await?;
    let danger = crate::decide::danger::Clock::on_slip(visit, civic::decide::referral::About::Need(id)).await?;
    let promises = promise::on_slip(visit, code).await?;
    // A stranger who finds a slip learns the village, but not the hamlet or the spot.
    let status = if back.is_some() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    let page = SlipPage {
        pictured: need.photo.is_some() && !need.is_private(),
        danger: if need.is_private() { String::new() } else { danger.html(visit)? },
        idea: crate::decide::idea::of_need(visit, &need, false).await?,
        sent: fields.is("sent", "1"),
        note,
        words: need.first_words(),
        qr: qr(visit, code, &w)?,
        digits: code.digits(),
        code: code.to_string(),
        raised: w.day(&need.raised, &today),
        state: w.token(if open { need.state } else { NeedState::Raised }),
        text,
        clock: clock_view(&need, &w, today)
            .filter(|_| open && !danger.runs())
            .map(|clock| clock.at_office(&need, &trail, &w, today)),
        trail: trail.html(&w, today)?,
        rule: rule_view(&need, &rules, &w).filter(|_| need.is_open()),
        answer: answer_view(&need, answer.as_ref(), &w, today).filter(|_| open),
        handed: hand_over::said(&need, &w, today).filter(|_| open),
        desks: pass::choices(if open { need.desks_above() } else { &[] }, &line, &w),
        href: format!("/s/{}", code.digits()),
        case: case.map(|need| format!("/complaints/{}", need.id)),
        withdraws: raised,
        follow_up,
        promises,
        matter,
        same: same.and_then(|matter| matter.title).filter(|_| raised),
        alikes: alikes.iter().filter_map(|matter| Alike::new(matter, &w, false)).collect(),
        form: Fields::empty(&visit.app),
        back: back.unwrap_or_else(|| Fields::empty(&visit.app)),
        v: frame(visit, &need, &line),
    };
    Page(page).with_status(status)
}

/// The places from the village up.
fn village_of(line: &[Place]) -> &[Place] {
    let at = line.iter().position(|place| place.kind.level() != Level::Hamlet).unwrap_or_default();
    line.get(at..).unwrap_or_default()
}

fn qr(visit: &Visit, code: SlipCode, w: &W) -> Result<String> {
    let to = visit.address(&format!("/s/{}", code.digits()));
    paper::qr::svg(&to, &w.t("need-qr")).map_err(|e| Error::Broken(e.to_string()))
}

#[derive(Template)]
#[template(path = "decide/need/paper.html")]
struct PaperPage {
    v: View,
    back: String,
    code: String,
    qr: String,
    village: String,
    words: Option<String>,
    raised: String,
    due: Option<String>,
    how: String,
}

/// The frame of a slip. A complaint's slip gives the county's number, because a call to the village would give its author away.
fn frame(visit: &Visit, need: &Need, line: &[Place]) -> View {
    let v = View::of(visit, village_of(line));
    if need.is_complaint() { View { phone: visit.county.phone.clone(), ..v } } else { v }
}

/// The slip on paper: a receipt on whatever paper is in the printer.
pub(super) async fn paper(visit: Visit, Path(code): Path<String>) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let code = SlipCode::parse(&code).map_err(|_| Error::Hidden)?;
    let Some(Loaded { need, line, .. }) = load(&visit, code, Vec::new()).await? else { return Err(Error::Hidden) };
    let w = visit.w();
    let brand = brand(village_of(&line));
    let base = visit.address("");
    let (site, office) = (base.split_once("://").map_or(base.as_str(), |(_, rest)| rest), office(need.desk, &line, &w));
    let how = if need.slip_is_receipt() {
        w.t1("complaint-slip-receipt", "office", office)
    } else if need.is_complaint() {
        w.t2("complaint-slip-how", "site", site, "office", office)
    } else {
        w.t1("need-slip-how", "site", site)
    };
    let v = frame(&visit, &need, &line).sheet("sheet ticket");
    let page = PaperPage {
        back: format!("/s/{}", code.digits()),
        qr: qr(&visit, code, &w)?,
        code: code.to_string(),
        village: brand.name.clone(),
        raised: w.full_day(&need.raised),
        due: need.due.as_ref().map(|due| owed(&need, w.full_day(&due.day), &w)),
        how,
        words: need.first_words(),
        v,
    };
    Page(page).ok()
}

/// Notes that the raiser takes it for the same thing as a public matter.
pub(super) async fn same(visit: Visit, Path(code): Path<String>, fields: Fields) -> Result<Response> {
    let code = in_hand(&visit, &code).await?;
    let Ok(number) = PublicNumber::parse(fields.value("same")) else {
        return Ok(see_other(&format!("/s/{}", code.digits())));
    };
    once(&visit.nobody(), None, &fields, move |deed| {
        let old = to_change(deed.tx, &visit, code)?;
        let other = living_by_number(deed.tx, &number)?.ok_or(Error::Hidden)?;
        let said = old.taken_for(&other).refuse()?;
        deed.change(&said, Verb::Change)?;
        Ok(format!("/s/{}?same=1", code.digits()))
    })
    .await
}

/// Passes a need to the township or the county, at the wish of its author.
pub(super) async fn pass_up(visit: Visit, Path(code): Path<String>, mut fields: Fields) -> Result<Response> {
    let code = in_hand(&visit, &code).await?;
    let Some(to) = fields.token("desk", &visit.w()) else {
        return page(&visit, code, &Fields::default(), Some(fields)).await;
    };
    let rules = visit.app.rules(visit.county.id).await?;
    once(&visit.nobody(), None, &fields, move |deed| {
        let old = to_change(deed.tx, &visit, code)?;
        pass::write(deed, &rules, &old, to)?;
        Ok(format!("/s/{}?passed=1", code.digits()))
    })
    .await
}

/// Takes a need back that nobody has looked at.
pub(super) async fn withdraw(visit: Visit, Path(code): Path<String>, fields: Fields) -> Result<Response> {
    let code = in_hand(&visit, &code).await?;
    if !fields.is("sure", "1") {
        let mut f = fields.clone();
        f.wrong("sure", visit.w().t("need-withdraw-unsure"));
        return page(&visit, code, &Fields::default(), Some(f)).await;
    }
    once(&visit.nobody(), None, &fields, move |deed| {
        let old = to_change(deed.tx, &visit, code)?;
        old.withdrawn().refuse()?;
        erasure::need(deed, &old)?;
        Ok(format!("/s/{}?gone=1", code.digits()))
    })
    .await
}

#[derive(Template)]
#[template(path = "decide/need/look-up.html")]
struct LookUpPage {
    v: View,
    f: Fields,
}

pub(super) async fn look_up(visit: Visit) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    Page(LookUpPage { v: View::new(&visit), f: Fields::empty(&visit.app) }).ok()
}

fn not_found(visit: &Visit, code: &str, sentence: &str) -> Result<Response> {
    let mut f = Fields::empty(&visit.app).with("code", code);
    f.wrong("code", sentence.to_owned());
    Page(LookUpPage { v: View::new(visit), f }).with_status(StatusCode::NOT_FOUND)
}

/// Finds what was typed: a slip's code or a public number. Sent by POST, so that no code stands in an address that a proxy notes.
pub(super) async fn look(visit: Visit, fields: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let (w, today) = (visit.w(), visit.today);
    let typed = fields.value("code");
    let sentence = if plain_digits(typed).chars().any(|c| c.is_ascii_alphabetic()) {
        match PublicNumber::parse(typed) {
            Err(refusal) => w.refusal(&refusal, &today),
            Ok(number) => {
                let asked = number.clone();
                let found = visit.read(move |tx| living_by_number(tx, &asked)).await?;
                if found.is_some() {
                    return Ok(see_other(&format!("/m/{number}")));
                }
                // Facilities have numbers of the same series.
                let asked = number.clone();
                let there = visit.read(move |tx| match store::manage::facility::by_number(tx, &asked) {
                    Ok(_) => Ok(true),
                    Err(store::Error::Missing) => Ok(false),
                    Err(error) => Err(Error::from(error)),
                });
                if there.await? {
                    return Ok(see_other(&format!("/f/{number}")));
                }
                w.t("need-number-unknown")
            }
        }
    } else {
        match SlipCode::parse(typed) {
            Ok(code) => match whose(&visit, code).await? {
                Some(Whose::Question) => return Ok(see_other(&format!("/q/{}", code.digits()))),
                Some(Whose::Need) => return Ok(see_other(&format!("/s/{}", code.digits()))),
                Some(Whose::Note) => return Ok(see_other(&format!("/reports/{}", code.digits()))),
                Some(Whose::Removal) => return Ok(see_other(&format!("/removal/{}", code.digits()))),
                None => w.t("need-code-unknown"),
            },
            Err(CodeRefusal::Length { typed: 0 }) => w.t("field-empty"),
            Err(refusal) => w.refusal(&refusal, &today),
        }
    };
    let mut f = fields.clone();
    f.wrong("code", sentence);
    Page(LookUpPage { v: View::new(&visit), f }).again()
}
