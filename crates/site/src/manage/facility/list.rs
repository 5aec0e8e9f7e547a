//! The register of a place: what there is, in which state, who looks after it.

use crate::frame::{Fields, ListFile, Page, Result, View, Visit, cut, list_file, rows_to_read};
use crate::people::place::{brand, read_at};
use askama::Template;
use axum::response::Response;
use civic::id::FacilityId;
use civic::manage::facility::{FacilityKind, FacilityState};
use civic::people::standing::{Action, Visibility};
use civic::token::Token;
use store::manage::facility;

/// Facilities on one page.
const LINES_MAX: u32 = 30;

struct LineView {
    href: String,
    name: String,
    note: String,
    wait: bool,
}

#[derive(Template)]
#[template(path = "manage/facility/list.html")]
struct ListPage {
    v: View,
    at: String,
    kind: String,
    kinds: Vec<(String, String)>,
    state: String,
    states: Vec<(String, String)>,
    here: String,
    lines: Vec<LineView>,
    enter: Option<String>,
    after: Option<String>,
    first: Option<String>,
}

/// The facilities of a place and everything below.
pub(super) async fn list(visit: Visit, fields: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let kind = FacilityKind::parse(fields.value("kind"));
    let state = FacilityState::parse(fields.value("state"));
    let after = FacilityId::parse(fields.value("after"));
    let file = ListFile::asked(&fields);
    let (line, mut rows) = read_at(&visit, &fields, move |tx, own, _| {
        Ok(facility::list(tx, own.id, kind, state, after, rows_to_read(file, LINES_MAX))?)
    })
    .await?;
    let w = visit.w();
    if let Some(file) = file {
        let head = ["list-number", "list-name", "list-kind", "list-state", "list-place", "list-kept"];
        let rows = rows.into_iter().map(|line| {
            let one = line.facility;
            let (kind, state) = (w.token(one.sheet.kind), w.token(one.state));
            [one.number.to_string(), one.sheet.name, kind, state, line.place_name, one.sheet.manager]
        });
        return list_file(&w, file, "facilities", head, rows).await;
    }
    let brand = brand(&line);
    let path: Vec<_> = line.iter().map(|place| place.id).collect();
    let at = brand.href.trim_start_matches("/p/").to_owned();
    let more = cut(&mut rows, LINES_MAX);
    let kind = kind.map(Token::as_str).unwrap_or_default().to_owned();
    let state = state.map(Token::as_str).unwrap_or_default().to_owned();
    let here = format!("/facilities?at={at}&kind={kind}&state={state}");
    let page = ListPage {
        here: here.clone(),
        kinds: FacilityKind::ALL.iter().map(|one| (one.as_str().to_owned(), w.token(*one))).collect(),
        states: FacilityState::ALL.iter().map(|one| (one.as_str().to_owned(), w.token(*one))).collect(),
        after: rows.last().filter(|_| more).map(|last| format!("{here}&after={}", last.facility.id)),
        first: after.map(|_| here.clone()),
        lines: rows
            .iter()
            .map(|line| {
                let one = &line.facility;
                let state = w.token(one.state);
                let kept = w.t1("facility-kept-by", "who", &one.sheet.manager);
                let number = one.number.to_string();
                LineView {
                    href: format!("/f/{number}"),
                    name: one.sheet.name.clone(),
                    note: w.list(&[&number, &state, &line.place_name, &kept]),
                    wait: one.state == FacilityState::Faulty,
                }
            })
            .collect(),
        enter: visit
            .could(Action::KeepFacility, &path)
            .then(|| format!("{}/facility", brand.href))
            .filter(|href| visit.leads_on(href)),
        kind,
        state,
        at,
        v: View::new(&visit).under(&brand),
    };
    Page(page).ok()
}
