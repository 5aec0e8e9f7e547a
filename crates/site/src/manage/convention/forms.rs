//! The forms of a convention: a draft, its coming into force, its end.

use super::pages::{Found, found, meeting_words};
use crate::frame::{Error, Fields, OrRefuse, Page, Result, View, Visit, once, see_other};
use crate::manage::facility::{Loaded, entered};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::{Meeting, MeetingState};
use civic::id::{ConventionId, MeetingId};
use civic::manage::convention::{self as law, Convention, ConventionForm, ConventionState, Terms};
use civic::manage::facility::FacilityState;
use civic::record::Verb;
use store::decide::meeting;
use store::manage::convention;

#[derive(Template)]
#[template(path = "manage/convention/form.html")]
struct FormPage {
    v: View,
    f: Fields,
    about: String,
    back: String,
    action: String,
    meetings: Vec<(String, String)>,
    /// Whether it takes the place of another one.
    replaces: bool,
    /// The way into force of a draft that was kept.
    force: Option<String>,
}

/// The meetings of the facility's matter that were held.
async fn held(visit: &Visit, loaded: &Loaded) -> Result<Vec<Meeting>> {
    let Some(id) = loaded.matter.as_ref().map(|one| one.id) else { return Ok(Vec::new()) };
    let all = visit.read(move |tx| Ok(meeting::of_matter(tx, id)?)).await?;
    Ok(all.into_iter().filter(|one| one.state == MeetingState::Closed).collect())
}

async fn form_page(visit: &Visit, loaded: &Loaded, f: Fields, draft: Option<&Convention>) -> Result<Page<FormPage>> {
    let meetings = held(visit, loaded).await?;
    let w = visit.w();
    let mut choices = vec![("none".to_owned(), w.t("convention-no-meeting"))];
    choices.extend(meetings.iter().rev().map(|one| (one.id.to_string(), meeting_words(one, &w, visit.today))));
    Ok(Page(FormPage {
        about: loaded.about(&w),
        back: loaded.href(),
        action: match draft {
            Some(one) => format!("/conventions/{}/edit", one.id),
            None => format!("{}/convention", loaded.href()),
        },
        meetings: choices,
        replaces: draft.is_none() && !f.value("replaces").is_empty(),
        force: draft.map(|one| format!("/conventions/{}/force", one.id)),
        f,
        v: loaded.view(visit),
    }))
}

fn filled(f: Fields, terms: &Terms) -> Fields {
    f.with("parties", &terms.parties)
        .with("area", &terms.area)
        .with("what", &terms.what)
        .with("how_often", &terms.how_often)
        .with("money", &terms.money)
        .with("trouble", &terms.trouble)
        .with("from", terms.from.to_string())
        .with("until", terms.until.map(|day| day.to_string()).unwrap_or_default())
        .with("village_rules", if terms.village_rules { "1" } else { "" })
        .with("filing", terms.filing.clone().unwrap_or_default())
        .with("meeting", terms.meeting.map_or("none".to_owned(), |id| id.to_string()))
        .with("agreed_by", terms.agreed_by.clone().unwrap_or_default())
}

/// Reads what is agreed; what is wrong stands beside its field.
async fn terms(visit: &Visit, loaded: &Loaded, f: &mut Fields) -> Result<Option<Terms>> {
    let (w, today) = (visit.w(), visit.today);
    let (from, until) = (f.day_or_none("from", &w).flatten(), f.day_or_none("until", &w).flatten());
    let chosen = MeetingId::parse(f.value("meeting"));
    let meetings = held(visit, loaded).await?;
    let meeting = meetings.iter().find(|one| Some(one.id) == chosen);
    if chosen.is_some() && meeting.is_none() {
        f.wrong("meeting", w.t("field-choose"));
    }
    let form = ConventionForm {
        parties: f.value("parties"),
        area: f.value("area"),
        what: f.value("what"),
        how_often: f.value("how_often"),
        money: f.value("money"),
        trouble: f.value("trouble"),
        from,
        until,
        village_rules: f.is("village_rules", "1"),
        filing: f.value("filing"),
        meeting,
        agreed_by: f.value("agreed_by"),
    };
    // A meeting over a matter that was merged into this one is one of this one's.
    let own = meeting.and_then(|one| one.matters.first().copied()).or(loaded.matter.as_ref().map(|one| one.id));
    match law::read(&form, own) {
        Ok(terms) => Ok(Some(terms).filter(|_| f.ok())),
        Err(faults) => {
            for fault in &faults {
                // A day that cannot be read has its sentence already.
                let said = civic::refusal::Refuse::field(fault).is_some_and(|field| f.err(field).is_some());
                if !said {
                    f.refuse(fault, "what", &w, &today);
                }
            }
            Ok(None)
        }
    }
}

/// The form for a new one, or for one that takes the place of another.
pub(super) async fn new_form(visit: Visit, Path(number): Path<String>, asked: Fields) -> Result<Response> {
    let (loaded, _) = entered(&visit, &number).await?;
    if loaded.facility.state == FacilityState::Removed {
        return Ok(see_other(&loaded.href()));
    }
    let mut f = Fields::empty(&visit.app);
    match ConventionId::parse(asked.value("replaces")) {
        Some(id) => {
            let before = visit.read(move |tx| Ok(tx.get(id)?)).await?;
            if before.facility != loaded.facility.id {
                return Err(Error::Hidden);
            }
            f = filled(f.with("replaces", id.to_string()), &before.terms);
        }
        None => {
            let sheet = &loaded.facility.sheet;
            f = f.with("parties", &sheet.user).with("area", &sheet.spot).with("what", &sheet.standard);
            f = f.with("from", visit.today.to_string()).with("meeting", "none");
        }
    }
    form_page(&visit, &loaded, f, None).await?.ok()
}

/// Writes the draft.
pub(super) async fn create(visit: Visit, Path(number): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, post) = entered(&visit, &number).await?;
    let again = |f| form_page(&visit, &loaded, f, None);
    let Some(terms) = terms(&visit, &loaded, &mut f).await? else { return again(f).await?.again() };
    let id = loaded.facility.id;
    let replaces = ConventionId::parse(f.value("replaces"));
    let reason = f.value("reason").to_owned();
    let written = once(&visit, post, &f, move |deed| {
        let about = deed.get(id)?;
        let before = replaces.map(|id| deed.get(id)).transpose()?;
        let before = before.as_ref().map(|one| (one, reason.as_str()));
        let made = law::draft(&about, terms.clone(), before, (deed.id(), deed.now)).refuse()?;
        deed.put(&made, Verb::Create)?;
        Ok(format!("/conventions/{}/edit?kept=1", made.id))
    })
    .await;
    f.or_again(written, "what", &visit, again).await
}

/// The form of a draft.
pub(super) async fn edit_form(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (found, _) = found(&visit, &id).await?;
    if found.one.state != ConventionState::Draft {
        return Ok(see_other(&format!("/conventions/{}", found.one.id)));
    }
    let f = filled(Fields::empty(&visit.app), &found.one.terms);
    form_page(&visit, &found.loaded, f, Some(&found.one)).await?.ok()
}

/// Writes the draft anew.
pub(super) async fn edit(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (found, post) = found(&visit, &id).await?;
    let again = |f| form_page(&visit, &found.loaded, f, Some(&found.one));
    let Some(terms) = terms(&visit, &found.loaded, &mut f).await? else { return again(f).await?.again() };
    let id = found.one.id;
    let written = once(&visit, post, &f, move |deed| {
        let edited = deed.get(id)?.edited(terms.clone()).refuse()?;
        deed.change(&edited, Verb::Change)?;
        Ok(format!("/conventions/{id}/edit?kept=1"))
    })
    .await;
    f.or_again(written, "what", &visit, again).await
}

/// Puts a draft in force, and ends the one whose place it takes.
pub(super) async fn force(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (found, post) = found(&visit, &id).await?;
    let id = found.one.id;
    let written = once(&visit, post, &f, move |deed| {
        let draft = deed.get(id)?;
        let adopted = draft.terms.meeting.map(|id| deed.get(id)).transpose()?;
        let standing = convention::of_facility(deed.tx, draft.facility)?;
        let made = draft.put_in_force(adopted.as_ref(), &standing, deed.today)?;
        if let Some(before) = standing.iter().find(|one| made.replaces == Some(one.id)) {
            deed.change(&before.replaced(&made, deed.today).refuse()?, Verb::End)?;
        }
        deed.change(&made, Verb::Activate)?;
        if let Some(id) = made.matter {
            deed.moved(id)?;
        }
        Ok(format!("/conventions/{id}"))
    })
    .await;
    if let Some(done) = f.accepted(written, "meeting", &visit)? {
        return Ok(done);
    }
    let mut shown = filled(Fields::empty(&visit.app), &found.one.terms);
    for (name, text) in f.errors() {
        shown.wrong(name, text.clone());
    }
    form_page(&visit, &found.loaded, shown, Some(&found.one)).await?.again()
}

#[derive(Template)]
#[template(path = "manage/convention/end.html")]
struct EndPage {
    v: View,
    f: Fields,
    about: String,
    back: String,
    action: String,
    area: String,
}

fn end_page(visit: &Visit, found: &Found, f: Fields) -> Page<EndPage> {
    let id = found.one.id;
    Page(EndPage {
        about: found.loaded.about(&visit.w()),
        back: format!("/conventions/{id}"),
        action: format!("/conventions/{id}/end"),
        area: found.one.terms.area.clone(),
        f,
        v: found.loaded.view(visit),
    })
}

/// The form that ends one.
pub(super) async fn end_form(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (found, _) = found(&visit, &id).await?;
    if found.one.state != ConventionState::InForce {
        return Ok(see_other(&format!("/conventions/{id}")));
    }
    end_page(&visit, &found, Fields::empty(&visit.app)).ok()
}

/// Ends one, with the reason.
pub(super) async fn end(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let (found, post) = found(&visit, &id).await?;
    let id = found.one.id;
    let reason = f.value("reason").to_owned();
    let written = once(&visit, post, &f, move |deed| {
        let ended = deed.get(id)?.ended(&reason, deed.today).refuse()?;
        deed.change(&ended, Verb::End)?;
        Ok(format!("/conventions/{id}"))
    })
    .await;
    f.or_again(written, "reason", &visit, async |f| Ok(end_page(&visit, &found, f))).await
}
