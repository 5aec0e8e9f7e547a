//! What anybody notes at a facility, and the slip of who noted it.

use crate::decide::danger::{Clock, hazards};
use crate::decide::need::{Whose, voice, whose};
use crate::decide::referral::Trail;
use crate::frame::{Error, Fields, OrRefuse, Page, Result, View, Visit, once, photos};
use crate::manage::facility::{Loaded, entered, load};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::code::SlipCode;
use civic::decide::danger::Hazard;
use civic::manage::facility::FacilityState;
use civic::manage::inspection::{self as law, Finding, NoteForm, TEXT_MAX};
use civic::people::standing::Visibility;
use civic::record::{Actor, Verb};
use civic::token::Token;
use store::decide::matter;
use store::decide::referral::{About, dispatch};
use store::files::FileKind;
use store::limit;
use store::manage::inspection;

/// Notes from one address or account in an hour.
const TRIES_MAX: i64 = 20;
const HOUR_MS: i64 = 3_600_000;

#[derive(Template)]
#[template(path = "manage/inspection/report.html")]
struct ReportPage {
    v: View,
    f: Fields,
    about: String,
    back: String,
    action: String,
    findings: Vec<(String, String)>,
    hazards: Vec<(String, String)>,
    /// Whether somebody is signed in who can say who it is; a helper's person is named anyway.
    names: bool,
    helped: Option<String>,
    gone: bool,
    max: usize,
}

fn page(visit: &Visit, loaded: &Loaded, f: Fields) -> Page<ReportPage> {
    let w = visit.w();
    let resident = visit.signed.as_ref().and_then(|signed| signed.resident.as_ref());
    Page(ReportPage {
        about: loaded.about(&w),
        back: loaded.href(),
        action: format!("{}/report", loaded.href()),
        findings: Finding::ALL.iter().map(|one| (one.as_str().to_owned(), w.token(*one))).collect(),
        hazards: hazards(&w, Some("danger-fault-none")),
        names: resident.is_some_and(|one| one.own),
        helped: resident.filter(|one| !one.own).and_then(|one| one.name.clone()),
        gone: loaded.facility.state == FacilityState::Removed,
        max: TEXT_MAX,
        f,
        v: loaded.view(visit),
    })
}

/// The form. Nobody needs to be signed in or to say who they are.
pub(super) async fn form(visit: Visit, Path(number): Path<String>) -> Result<Response> {
    let (loaded, _) = entered(&visit, &number).await?;
    let f = Fields::empty(&visit.app).with("finding", Finding::Defect.as_str());
    page(&visit, &loaded, crate::map::near(f, loaded.facility.sheet.at)).ok()
}

/// Takes a note.
pub(super) async fn send(visit: Visit, Path(number): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, _) = entered(&visit, &number).await?;
    let (hazard, zone) = (Hazard::parse(f.value("hazard")), visit.zone.clone());
    let finding = if hazard.is_some() { Some(Finding::Defect) } else { f.token::<Finding>("finding", &visit.w()) };
    let photos = photos(&visit, &mut f, "photo", (0, 1)).await?;
    let spoken = voice::of_form(&visit, &mut f).await?;
    let point = crate::map::picked(&visit, &mut f).await?;
    let Some(finding) = finding.filter(|_| f.ok()) else { return page(&visit, &loaded, f).again() };
    let signed = visit.signed.as_ref().and_then(|signed| Some((signed.account, signed.resident.as_ref()?)));
    // Store the reporter only with consent, or if a helper enters the report. A helper's acts are always attributed.
    let (resident, helper) = match signed {
        Some((account, one)) if !one.own => (Some(one.id), Some(account)),
        Some((_, one)) if f.is("named", "1") => (Some(one.id), None),
        _ => (None, None),
    };
    let rules = visit.app.rules(visit.county.id).await?;
    let (id, path) = (loaded.facility.id, loaded.path());
    let words = f.value("words").to_owned();
    // A row that joins an account with a slip would say who stayed unnamed.
    let keyed = if resident.is_some() { visit.clone() } else { visit.nobody() };
    let limited = visit.limited("report");
    let written = once(&keyed, None, &f, move |deed| {
        if let Some(subject) = &limited
            && !limit::take(deed.tx, subject, deed.now, HOUR_MS, TRIES_MAX)?
        {
            return Err(Error::TooMany);
        }
        let about = deed.get(id)?;
        let photo =
            photos.first().map(|photo| photo.put(deed.tx, FileKind::Photo, deed.now, deed.chance)).transpose()?;
        let audio = spoken.as_ref().map(|kept| kept.put(deed)).transpose()?;
        let form = NoteForm { finding, words: &words, photo, audio, point, resident, helper };
        let code = inspection::fresh_code(deed.tx, deed.chance)?;
        let with = (deed.id(), code, deed.today, deed.now);
        let (note, after) = law::note(&about, &form, &rules.on(&path, deed.today), with).refuse()?;
        deed.put(&note, Verb::Create)?;
        // A wire on a road is the power station's business.
        let telling = hazard.filter(|one| *one != civic::decide::danger::Hazard::Other).map(|one| one.category());
        dispatch(deed, About::Fault(note.id), telling.unwrap_or(civic::decide::remit::category_of(about.sheet.kind)))?;
        if let Some(hazard) = hazard {
            deed.actor = Actor::NOBODY;
            store::decide::danger::mark(deed, About::Fault(note.id), hazard, &rules, &zone)?.refuse()?;
        }
        if after != about {
            deed.actor = Actor::NOBODY;
            deed.change(&after, Verb::Change)?;
        }
        if let Some(id) = about.matter {
            matter::moved_by_resident(deed.tx, id, deed.now)?;
        }
        Ok(format!("/reports/{}?sent=1", code.digits()))
    })
    .await;
    f.or_again(written, "words", &visit, async |f| Ok(page(&visit, &loaded, f))).await
}

#[derive(Template)]
#[template(path = "manage/inspection/slip.html")]
struct SlipPage {
    v: View,
    sent: bool,
    follow_up: String,
    danger: String,
    code: String,
    qr: String,
    trail: String,
    state: String,
    about: String,
    href: String,
    words: Option<String>,
    due: Option<String>,
    left: Option<(String, bool)>,
    answer: Option<String>,
}

/// What who holds a slip sees.
pub(super) async fn slip(visit: Visit, Path(code): Path<String>, asked: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let code = SlipCode::parse(&code).map_err(|_| Error::Hidden)?;
    if whose(&visit, code).await? != Some(Whose::Note) {
        return Err(Error::Hidden);
    }
    let read = visit.read(move |tx| {
        let note = inspection::by_code(tx, code)?;
        Ok((load(tx, note.facility)?, Trail::of_fault(tx, &note)?, note))
    });
    let (loaded, trail, note) = read.await?;
    let (w, today) = (visit.w(), visit.today);
    let to = visit.address(&format!("/reports/{}", code.digits()));
    let qr = paper::qr::svg(&to, &w.t("inspection-qr")).map_err(|error| Error::Broken(error.to_string()))?;
    let danger = Clock::on_slip(&visit, About::Fault(note.id)).await?;
    let due = note.due_on.filter(|_| note.is_open() && !danger.runs());
    let over = note.overdue(today);
    let follow_up = crate::decide::follow_up::on_slip(&visit, civic::decide::referral::About::Fault(note.id)).await?;
    let page = SlipPage {
        follow_up,
        danger: danger.html(&visit)?,
        sent: asked.is("sent", "1"),
        code: code.to_string(),
        qr,
        trail: trail.html(&w, today)?,
        state: w.t(&format!("inspection-slip-{}", note.state.as_str())),
        about: loaded.about(&w),
        href: loaded.href(),
        words: note.words.clone().or_else(|| note.audio.map(|_| w.t("need-spoken"))),
        due: due.map(|due| w.t1("inspection-due", "day", w.day(&due, &today))),
        left: due.map(|due| (w.t1(if over { "days-over" } else { "days-left" }, "n", today.until(due).abs()), over)),
        answer: note.answer.clone(),
        v: loaded.view(&visit),
    };
    Page(page).ok()
}
