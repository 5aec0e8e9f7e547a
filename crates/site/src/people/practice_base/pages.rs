//! The list of bases, and the page of one: what one finds there, which needs it serves, where people met over it.

use crate::frame::{Error, Fields, ItemView, ListFile, Page, Result, View, Visit, cells, cut, list_file, rows_to_read};
use crate::people::place::{Placed, read_at};
use crate::programme::link::{self, LinkView};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{BaseId, OrganisationId, PlaceId};
use civic::people::place::whole_name;
use civic::people::practice_base::PracticeBase;
use civic::people::standing::{Action, Visibility};
use store::Tx;
use store::people::practice_base;

/// Bases on one page.
const LINES_MAX: u32 = 30;

#[derive(Template)]
#[template(path = "people/practice_base/list.html")]
struct ListPage {
    v: View,
    here: String,
    lines: Vec<ItemView>,
    first: Option<String>,
    next: Option<String>,
    new: Option<String>,
}

/// The list.
pub(super) async fn list(visit: Visit, asked: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let after =
        asked.value("after").rsplit_once('~').and_then(|(name, id)| Some((name.to_owned(), BaseId::parse(id)?)));
    let (going_on, file) = (after.is_some(), ListFile::asked(&asked));
    let (line, mut lines) = read_at(&visit, &asked, move |tx, own, _| {
        let after = after.as_ref().map(|(name, id)| (name.as_str(), *id));
        Ok(practice_base::within(tx, own.id, after, rows_to_read(file, LINES_MAX))?)
    })
    .await?;
    let w = visit.w();
    if let Some(file) = file {
        let head = ["list-name", "list-theme", "list-state", "list-place", "list-since"];
        let rows = lines.into_iter().map(|line| {
            let one = line.base;
            cells![one.name, w.token(one.theme), w.token(one.state), line.place_name, one.since]
        });
        return list_file(&w, file, "bases", head, rows).await;
    }
    let at = line.first().map(|p| p.code.to_string()).unwrap_or_default();
    let path: Vec<PlaceId> = line.iter().map(|p| p.id).collect();
    let more = cut(&mut lines, LINES_MAX);
    let here = format!("/bases?at={at}");
    let page = ListPage {
        first: going_on.then(|| here.clone()),
        next: lines.last().filter(|_| more).map(|last| {
            let mark = format!("{}~{}", last.base.name, last.base.id);
            let mark: String = form_urlencoded::byte_serialize(mark.as_bytes()).collect();
            format!("{here}&after={mark}")
        }),
        lines: lines
            .iter()
            .map(|line| ItemView {
                href: format!("/bases/{}", line.base.id),
                name: line.base.name.clone(),
                text: w.list(&[&line.place_name, &w.token(line.base.theme), &w.token(line.base.state)]),
            })
            .collect(),
        new: visit
            .could(Action::KeepOrganisation, &path)
            .then(|| format!("/bases/new?at={at}"))
            .filter(|href| visit.leads_on(href)),
        here,
        v: View::of(&visit, &line),
    };
    Page(page).ok()
}

/// A base with its place.
pub(super) type Loaded = Placed<PracticeBase>;

/// The id in the address; anything else is not there.
pub(super) fn id_of(text: &str) -> Result<BaseId> {
    BaseId::parse(text).ok_or(Error::Hidden)
}

pub(super) fn load(tx: &mut Tx<'_>, id: BaseId) -> Result<Loaded> {
    let one = tx.get(id)?;
    let place = one.place;
    Placed::at(tx, one, place)
}

#[derive(Template)]
#[template(path = "people/practice_base/base.html")]
struct BasePage {
    v: View,
    name: String,
    meta: String,
    stands: String,
    place: String,
    host: (String, String),
    partners: Vec<(String, String)>,
    services: String,
    results: Option<String>,
    served: Vec<LinkView>,
    met: Vec<LinkView>,
    all: String,
    keep: Option<String>,
}

/// The page.
pub(super) async fn show(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let id = id_of(&id)?;
    let (w, today) = (visit.w(), visit.today);
    let words = w.clone();
    let (loaded, host, partners, links) = visit
        .read(move |tx| {
            let loaded = load(tx, id)?;
            let named = |tx: &mut Tx<'_>, id: OrganisationId| {
                tx.get(id).map(|one| (format!("/organisations/{}", one.id), one.name))
            };
            let host = named(tx, loaded.noun.host)?;
            let mut partners = Vec::new();
            for partner in &loaded.noun.partners {
                partners.push(named(tx, *partner)?);
            }
            let links = link::views(tx, &loaded.noun.links, &words, today)?;
            Ok((loaded, host, partners, links))
        })
        .await?;
    let path = loaded.path();
    visit.may(&path, Visibility::Public)?;
    let one = &loaded.noun;
    let (met, served): (Vec<_>, Vec<_>) = links.into_iter().partition(|link| link.met);
    let at = loaded.line.first().map(|p| p.code.to_string()).unwrap_or_default();
    let page = BasePage {
        name: one.name.clone(),
        meta: w.list(&[&w.t("base-is"), &w.token(one.theme)]),
        stands: w.t2("organisation-since", "state", w.token(one.state), "day", w.day(&one.since, &today)),
        place: whole_name(&loaded.line),
        host,
        partners,
        services: one.services.clone(),
        results: one.results.clone(),
        served,
        met,
        all: format!("/bases?at={at}"),
        keep: visit.could(Action::KeepOrganisation, &path).then(|| format!("/bases/{id}/keep")),
        v: loaded.view(&visit),
    };
    Page(page).ok()
}
