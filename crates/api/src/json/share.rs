//! JSON API for the case library.

use super::{
    PAGE_ITEMS_MAX, api_url, find_query_param, format_day, parse_enum_param, parse_query_param,
    read_rows_for_requested_place, render_public_rows_as_json_page,
};
use crate::answer::json_response;
use crate::shape::share::Case;
use crate::shape::{List, Problem};
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::{CaseId, PlaceId};
use civic::lifecycle::matter::Category;
use civic::people::standing::{Action, Visibility};
use civic::text;
use civic::token::StrEnum;
use store::lifecycle::matter::{self, PlaceListScope};
use store::people::place;
use store::share::case;
use web::{FormState, MenuEntry, RequestContext, Route};

/// Maximum length of the search text.
const SEARCH_QUERY_CHARS_MAX: usize = 40;

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/cases", Action::ReadPublic, MenuEntry::Record, cases).with_page_caching(),
        Route::get("/api/v1/cases/{id}", Action::ReadPublic, MenuEntry::Record, one_case).with_page_caching(),
    ]
}

fn case_study_to_json(row: case::ListedCaseStudy) -> Case {
    let (one, story) = (row.case.clone(), row.case.story);
    Case {
        id: one.id.to_string(),
        matter: row.number,
        place: row.official_place_name,
        title: story.title,
        problem: story.problem,
        process: story.process,
        money: story.money,
        result: story.result,
        failed: story.failed,
        contact: story.contact,
        edition: one.edition,
        state: one.state.as_str().to_owned(),
        published_on: format_day(one.published_on),
        href: api_url("cases", one.id),
        reason: one.reason,
    }
}

/// The library of cases, the latest first.
#[utoipa::path(get, path = "/api/v1/cases", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("category" = Option<String>, Query, description = "What they are about"),
        ("q" = Option<String>, Query, description = "Words in them"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Case>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn cases(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let category = parse_enum_param::<Category>(&asked, "category")?;
    let after = parse_query_param(&asked, "after", CaseId::parse)?;
    let words = text::parse_optional_line(&find_query_param(&asked, "q").unwrap_or_default(), SEARCH_QUERY_CHARS_MAX);
    let words = words.map_err(|_| Error::Malformed)?.unwrap_or_default();
    let rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        let category = category.map(StrEnum::as_str);
        Ok(case::search_published_case_studies(
            tx,
            PlaceListScope::from_ancestors(ancestors),
            category,
            &words,
            after,
            PAGE_ITEMS_MAX + 1,
        )?)
    })
    .await?;
    let mark = |last: &case::ListedCaseStudy| last.case.id.to_string();
    render_public_rows_as_json_page((&ctx, &asked, &["at", "category", "q"]), rows, mark, case_study_to_json)
}

/// One edition of a case. One that a later edition corrected can still be read.
#[utoipa::path(get, path = "/api/v1/cases/{id}", params(("id" = String, Path, description = "The id of an edition of a case")),
    responses((status = 200, body = Case), (status = 404, body = Problem)))]
pub(crate) async fn one_case(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = CaseId::parse(&id).ok_or(Error::NotFound)?;
    let (row, path) = ctx
        .read_transaction(move |tx| {
            let one = tx.get(id)?;
            let about = matter::get_following_merge(tx, one.matter)?;
            let ancestors = place::ancestors(tx, about.place)?;
            let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
            let row = case::ListedCaseStudy {
                case: one,
                number: about.number.as_ref().map(ToString::to_string).unwrap_or_default(),
                official_place_name: ancestors
                    .first()
                    .map(|place| place.official_name().to_owned())
                    .unwrap_or_default(),
                place_name: String::new(),
            };
            Ok((row, path))
        })
        .await?;
    ctx.authorise(&path, Visibility::Public)?;
    if !row.case.is_public() {
        return Err(Error::NotFound);
    }
    json_response(&case_study_to_json(row))
}
