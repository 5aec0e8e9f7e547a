//! The JSON API under `/api/v1`, one file per stage of a matter. It serves only what anonymous visitors see, even to a
//! user who may read drafts in HTML. A list runs a fixed number of SQL statements, whatever its length.

pub(super) mod bill;
pub(super) mod build;
pub(super) mod cash;
pub(super) mod decide;
pub(super) mod evaluate;
pub(super) mod manage;
pub(super) mod meeting;
pub(super) mod month_end;
pub(super) mod people;
pub(super) mod procedure;
pub(super) mod programme;
pub(super) mod promise;
pub(super) mod public;
pub(super) mod record;
pub(super) mod responsibility;
pub(super) mod share;
pub(super) mod stage;
pub(super) mod upkeep;

use super::answer::json_response;
use super::describe;
use super::shape::{Link, List};
use app::list_limits::truncate_to_page;
use app::{Error, Result};
use axum::response::Response;
use civic::id::{MatterId, PlaceId};
use civic::people::place::{Place, PlaceCode};
use civic::people::standing::{Action, Visibility};
use civic::programme::evidence::EvidenceLink;
use civic::public::{Public, filter_public_entities};
use civic::time::{Day, Timestamp};
use civic::token::StrEnum;
use serde::Serialize;
use std::fmt::Display;
use store::Tx;
use store::lifecycle::matter;
use store::people::place;
use store::programme::evidence::ResolvedEvidence;
use web::{FormState, MenuEntry, RequestContext, Route};

/// Page size of a list.
const PAGE_ITEMS_MAX: u32 = 50;

pub(super) fn routes() -> Vec<Route> {
    let mut routes = vec![
        Route::get("/api/v1/openapi.json", Action::ReadPublic, MenuEntry::Record, show_openapi).with_page_caching(),
    ];
    routes.extend(people::routes());
    routes.extend(responsibility::routes());
    routes.extend(decide::routes());
    routes.extend(meeting::routes());
    routes.extend(promise::routes());
    routes.extend(stage::routes());
    routes.extend(build::routes());
    routes.extend(bill::routes());
    routes.extend(cash::routes());
    routes.extend(procedure::routes());
    routes.extend(manage::routes());
    routes.extend(upkeep::routes());
    routes.extend(evaluate::routes());
    routes.extend(share::routes());
    routes.extend(programme::routes());
    routes.extend(month_end::routes());
    routes.extend(public::routes());
    routes.extend(record::routes());
    routes
}

/// Serves the OpenAPI 3.1 document.
async fn show_openapi(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    json_response(&describe::build_openapi())
}

/// Loads the place named by `?at=` (default: the county) and its ancestors, innermost first. An invalid code is the
/// client's mistake and is reported as `Error::Malformed`.
fn load_requested_place_ancestry(tx: &mut Tx<'_>, asked: Option<&str>, today: Day) -> Result<Vec<Place>> {
    Ok(match asked {
        None => vec![place::get_root(tx)?],
        Some(code) => place::get_with_ancestors_by_code(tx, PlaceCode::parse(code).ok_or(Error::Malformed)?, today)?,
    })
}

/// Returns the id of the first (innermost) place of an ancestor list.
fn innermost_place_id(ancestors: &[Place]) -> Result<PlaceId> {
    ancestors.first().map(|own| own.id).ok_or(Error::NotFound)
}

/// Reads the rows of a list. `read` receives the requested place and its ancestors, innermost first.
async fn read_rows_for_requested_place<T, F>(ctx: &RequestContext, asked: &FormState, read: F) -> Result<T>
where
    T: Send + 'static,
    F: Fn(&mut Tx<'_>, &[Place]) -> Result<T> + Send + 'static,
{
    let (code, today) = (find_query_param(asked, "at"), ctx.today);
    ctx.read_transaction(move |tx| {
        let ancestors = load_requested_place_ancestry(tx, code.as_deref(), today)?;
        read(tx, &ancestors)
    })
    .await
}

/// Returns a query parameter, or `None` if it is missing or empty.
fn find_query_param(asked: &FormState, name: &str) -> Option<String> {
    Some(asked.value(name).to_owned()).filter(|text| !text.is_empty())
}

/// Parses an optional query parameter. An invalid value is an error and is not ignored.
pub(super) fn parse_query_param<T>(
    asked: &FormState,
    name: &str,
    parse: impl Fn(&str) -> Option<T>,
) -> Result<Option<T>> {
    find_query_param(asked, name).map(|text| parse(&text).ok_or(Error::Malformed)).transpose()
}

/// Parses an optional query parameter as a `StrEnum`.
fn parse_enum_param<T: StrEnum>(asked: &FormState, name: &str) -> Result<Option<T>> {
    parse_query_param(asked, name, T::parse)
}

/// Parses a boolean query parameter, which must be absent or `1`.
fn parse_flag_param(asked: &FormState, name: &str) -> Result<bool> {
    Ok(parse_query_param(asked, name, |text| (text == "1").then_some(()))?.is_some())
}

/// Parses a `day.id` pagination cursor.
fn parse_day_cursor<T>(text: &str, id: impl Fn(&str) -> Option<T>) -> Option<(Day, T)> {
    let (day, rest) = text.split_once('.')?;
    Some((Day::parse(day)?, id(rest)?))
}

/// Formats the cursor of the page after `last`. Matters are ordered by their latest activity.
pub(super) fn format_matter_cursor(last: &matter::ListedMatter) -> String {
    format!("{}.{}", last.moved_at.millis(), last.matter.id.public_alias())
}

/// Inverse of `format_matter_cursor`.
pub(super) fn parse_matter_cursor(text: &str) -> Option<(Timestamp, MatterId)> {
    let (at, id) = text.split_once('.')?;
    Some((Timestamp::from_millis(at.parse().ok()?), MatterId::parse(id)?))
}

/// Like `render_page`, but omits the entities whose `public()` returns `None`. The SQL query selects and orders the
/// rows.
fn render_public_rows_as_json_page<R: Public, T: Serialize>(
    request: (&RequestContext, &FormState, &[&str]),
    rows: Vec<R>,
    mark: impl Fn(&R) -> String,
    shape: impl Fn(R) -> T,
) -> Result<Response> {
    render_json_page(request, rows, mark, |row| row.public().map(|_| shape(row)))
}

/// Renders one page from `rows`, which were read with a limit one above the page size. `mark` gives a row's cursor, and
/// `names` lists the query parameters to carry over to the next page.
fn render_json_page<R, T: Serialize>(
    (ctx, asked, names): (&RequestContext, &FormState, &[&str]),
    mut rows: Vec<R>,
    mark: impl Fn(&R) -> String,
    shape: impl Fn(R) -> Option<T>,
) -> Result<Response> {
    let more = truncate_to_page(&mut rows, PAGE_ITEMS_MAX);
    let last = rows.last().filter(|_| more).map(mark);
    let items = rows.into_iter().filter_map(shape).collect();
    json_response(&List { items, next: last.map(|after| next_page_url(ctx, asked, names, &after)) })
}

/// Renders the public entities of a list that is too short for pagination.
fn render_unpaged_list<R: Public, T: Serialize>(rows: Vec<R>, shape: impl Fn(R) -> T) -> Result<Response> {
    json_response(&List { items: filter_public_entities(rows).into_iter().map(shape).collect(), next: None })
}

/// Builds the URL of the next page: the same query with a new cursor.
pub(super) fn next_page_url(ctx: &RequestContext, asked: &FormState, names: &[&str], after: &str) -> String {
    let mut query = form_urlencoded::Serializer::new(String::new());
    for name in names {
        if let Some(text) = find_query_param(asked, name) {
            query.append_pair(name, &text);
        }
    }
    query.append_pair("after", after);
    format!("{}?{}", ctx.path, query.finish())
}

fn api_url(kind: &str, id: impl Display) -> String {
    format!("/api/v1/{kind}/{id}")
}

fn format_day(day: Option<Day>) -> Option<String> {
    day.map(|day| day.to_string())
}

/// Converts the evidence references in `wanted` to API links by looking them up in `known`. Omits evidence that is not
/// public.
fn resolve_evidence_links(known: &[ResolvedEvidence], wanted: &[EvidenceLink]) -> Vec<Link> {
    let found = wanted.iter().filter_map(|to| known.iter().find(|one| one.to == *to));
    found
        .map(|one| Link {
            title: one.title.bare.clone(),
            href: match one.to {
                EvidenceLink::Matter(_) => {
                    api_url("matters", one.matter.as_ref().map(|(number, ..)| number.as_str()).unwrap_or_default())
                }
                EvidenceLink::Meeting(id) => api_url("meetings", id),
                EvidenceLink::Posting(id) => api_url("postings", id),
                EvidenceLink::Activity(id) => format!("/activities/{id}/details"),
                EvidenceLink::Base(id) => api_url("bases", id),
                EvidenceLink::Case(id) => api_url("cases", id),
                EvidenceLink::Deed(..) => one.deed.as_ref().map(app::people::deed::format_href).unwrap_or_default(),
                EvidenceLink::Listed(..) => {
                    one.hit.as_ref().map(web::parts::search_hit::build_href).unwrap_or_default()
                }
            },
        })
        .collect()
}
