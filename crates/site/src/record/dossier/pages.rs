//! The page on which a dossier is taken, and the archive itself.

use super::{entry, finish, index, make};
use crate::frame::{Error, Fields, Page, Result, Route, View, Visit, once, see_other};
use askama::Template;
use axum::extract::Path;
use axum::http::{HeaderValue, header};
use axum::response::{IntoResponse, Response};
use civic::decide::code::PublicNumber;
use civic::decide::matter::Matter;
use civic::id::{DossierId, PlaceId};
use civic::people::place::{Place, whole_name};
use civic::people::standing::{Action, Post, Visibility};
use civic::record::dossier::{Dossier, DossierRefusal, Shows};
use store::decide::matter;
use store::people::place;
use store::record::dossier;

/// Dossiers of a matter that its page lists.
const TAKEN_MAX: u32 = 20;
/// How long an archive lies here, in days; files that no row names are swept after seven.
const KEPT_DAYS: i32 = 6;

/// The routes of dossiers.
pub(in crate::record) fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/dossier", Action::ReadRecord, show),
        Route::post("/m/{number}/dossier", Action::ReadRecord, take),
        Route::get("/dossiers/{id}", Action::ReadRecord, download),
    ]
}

/// One that was taken.
struct TakenView {
    when: String,
    say: String,
    /// Number and seal of its entry, the seal in groups of eight.
    seal: Option<(i64, Vec<String>)>,
    href: Option<String>,
}

#[derive(Template)]
#[template(path = "record/dossier/dossier.html")]
struct DossierPage {
    v: View,
    f: Fields,
    number: String,
    title: String,
    place: String,
    action: String,
    /// Whether the reader may have signed papers in it.
    papers: bool,
    taken: Vec<TakenView>,
}

/// The signed papers that the reader may see on their own pages too; an archive holds no others.
fn papers(visit: &Visit, path: &[PlaceId]) -> Vec<Shows> {
    let may = |shows: &Shows| shows.asks().is_some_and(|action| visit.could(action, path));
    [Shows::Minutes, Shows::Acceptance].into_iter().filter(may).collect()
}

/// The matter and its place with those above; a merged one leads on to the one that goes on.
async fn entered(visit: &Visit, number: &str) -> Result<(Matter, Vec<Place>, Option<Post>)> {
    let number = PublicNumber::parse(number).map_err(|_| Error::Hidden)?;
    let (own, line) = visit
        .read(move |tx| {
            let own = matter::by_number(tx, &number)?;
            let line = place::line(tx, own.place)?;
            Ok((own, line))
        })
        .await?;
    let path: Vec<PlaceId> = line.iter().map(|place| place.id).collect();
    let post = visit.may(&path, Visibility::Public)?;
    Ok((own, line, post))
}

async fn show(visit: Visit, Path(number): Path<String>) -> Result<Response> {
    let f = Fields::empty(&visit.app);
    page(&visit, &number, f).await
}

async fn page(visit: &Visit, number: &str, f: Fields) -> Result<Response> {
    let (own, line, _) = entered(visit, number).await?;
    if let Some(survivor) = own.merged_into {
        let survivor = visit.read(move |tx| Ok(tx.get(survivor)?));
        let number = survivor.await?.number.ok_or(Error::Hidden)?;
        return Ok(see_other(&format!("/m/{number}/dossier")));
    }
    let id = own.id;
    let taken = visit.read(move |tx| Ok(dossier::of_matter(tx, id, TAKEN_MAX)?));
    let taken = taken.await?;
    let w = visit.w();
    let path: Vec<PlaceId> = line.iter().map(|place| place.id).collect();
    let papers = !papers(visit, &path).is_empty();
    let again = !f.errors().is_empty();
    let page = DossierPage {
        title: own.title.clone().unwrap_or_default(),
        place: whole_name(&line),
        action: format!("/m/{number}/dossier"),
        number: number.to_owned(),
        taken: taken
            .into_iter()
            .map(|(one, seal)| {
                let who = one.post.map_or_else(|| w.t("dossier-by-machine"), |post| w.token(post));
                let here = one.taken_on.plus(KEPT_DAYS) >= visit.today && open_here(&one, papers);
                TakenView {
                    when: w.day(&one.taken_on, &visit.today),
                    say: w.t2(
                        if one.papers { "dossier-taken-papers" } else { "dossier-taken" },
                        "who",
                        who,
                        "n",
                        one.entries,
                    ),
                    seal: seal.map(|(seq, hash)| (seq, crate::record::groups(hash))),
                    href: here.then(|| format!("/dossiers/{}", one.id)),
                }
            })
            .collect(),
        papers,
        f,
        v: View::of(visit, &line),
    };
    if again { Page(page).again() } else { Page(page).ok() }
}

/// Whether an archive may be saved here. What was put together at the machine with signed papers has all of them, and goes to whom it was
/// made for.
fn open_here(own: &Dossier, papers: bool) -> bool {
    !own.papers || (papers && own.post.is_some())
}

/// Puts the archive together and leads back to where it can be saved.
async fn take(visit: Visit, Path(number): Path<String>, mut fields: Fields) -> Result<Response> {
    let (own, line, post) = entered(&visit, &number).await?;
    let path: Vec<PlaceId> = line.iter().map(|place| place.id).collect();
    let papers = if fields.is("papers", "yes") { papers(&visit, &path) } else { Vec::new() };
    let shown = own.number.clone().ok_or(Error::Hidden)?;
    let done = async {
        let made = make(&visit.app, &visit.county, &shown, (post, &papers), &visit.w()).await?;

        let to = format!("/m/{shown}/dossier#taken");
        once(&visit, post, &fields, move |deed| entry(deed, &made).map(|()| to.clone())).await
    };
    match done.await {
        Ok(response) => Ok(response),
        Err(error) => {
            fields.take(error, "papers", &visit.w(), &visit.today)?;
            page(&visit, &number, fields).await
        }
    }
}

/// The archive. Whoever opens signed papers in it is noted as on every page that shows names.
async fn download(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let id = DossierId::parse(&id).ok_or(Error::Hidden)?;
    let (own, number, path, old) = visit
        .read(move |tx| {
            let own = tx.get(id)?;
            let matter = tx.get(own.matter)?;
            let path = place::path(tx, matter.place)?;
            Ok((own, matter.number.ok_or(Error::Hidden)?, path, dossier::is_old(tx, id)?))
        })
        .await?;
    visit.may(&path, Visibility::Public)?;
    if !open_here(&own, !papers(&visit, &path).is_empty()) {
        return Err(Error::Forbidden);
    }
    if old {
        return Err(Error::refused(&DossierRefusal::Gone));
    }
    if !own.papers {
        visit.opened([]);
    }
    let bytes = finish(&visit.app, &visit.county, &own).await?;
    let name = format!("attachment; filename=\"{}.zip\"", index::name(&number.to_string(), own.taken_on));
    let name = HeaderValue::try_from(name).unwrap_or_else(|_| HeaderValue::from_static("attachment"));
    let headers =
        [(header::CONTENT_TYPE, HeaderValue::from_static("application/zip")), (header::CONTENT_DISPOSITION, name)];
    Ok((headers, bytes).into_response())
}
