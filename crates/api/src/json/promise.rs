//! JSON API for promises.

use super::{
    PAGE_ITEMS_MAX, api_url, format_day, parse_enum_param, parse_query_param, read_rows_for_requested_place,
    render_public_rows_as_json_page,
};
use crate::answer::json_response;
use crate::shape::promise::Promise;
use crate::shape::{List, Problem};
use app::Result;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::promise as law;
use civic::people::standing::{Action, Visibility};
use civic::time::Day;
use civic::token::StrEnum;
use store::RowWithExtraColumn;
use store::decide::promise::list::{self, ListedPromise, PromiseCursor, PromiseListSection};
use store::lifecycle::matter::PlaceListScope;
use web::parts::promise::load_authorised_promise;
use web::{FormState, MenuEntry, RequestContext, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/promises", Action::ReadPublic, MenuEntry::Record, promises).with_page_caching(),
        Route::get("/api/v1/promises/{id}", Action::ReadPublic, MenuEntry::Record, one_promise).with_page_caching(),
    ]
}

fn promise_to_json(row: ListedPromise, today: Day) -> Promise {
    let one = row.promise;
    Promise {
        id: one.id.to_string(),
        source: one.source.kind().as_str().to_owned(),
        matter: row.number,
        place: row.official_place_name,
        post: one.role.as_str().to_owned(),
        made_on: one.made.to_string(),
        due_on: format_day(one.due),
        expected_on: format_day(one.expected),
        state: one.state.as_str().to_owned(),
        late: one.is_late(today),
        disputed_on: format_day(
            one.disputed.filter(|_| one.has_standing_no()).or(one.doubted.filter(|_| one.is_doubted())),
        ),
        ended_on: format_day(one.ended),
        photo: one.photo.map(|_| format!("/promises/{}/photo", one.id)),
        reminders: law::public_reminder_count(row.reminders),
        href: api_url("promises", one.id),
        who_acts: one.who,
        what: one.what,
        note: one.note,
    }
}

/// The promises of a place: the late ones, then the coming, the kept and the dropped ones.
#[utoipa::path(get, path = "/api/v1/promises", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("part" = Option<String>, Query, description = "Only `late`, `coming`, `kept` or `dropped` ones"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Promise>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn promises(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (only, today) = (parse_enum_param::<PromiseListSection>(&asked, "part")?, ctx.today);
    let after = parse_query_param(&asked, "after", |text| {
        text.split_once('.').and_then(|(part, mark)| PromiseListSection::parse(part).zip(PromiseCursor::parse(mark)))
    })?;
    let rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        let (first, mark) = after.clone().unzip();
        let mut rows = Vec::new();
        for &part in PromiseListSection::ALL
            .iter()
            .filter(|part| first <= Some(**part) && only.is_none_or(|only| only == **part))
        {
            let found = list::list_page(
                tx,
                PlaceListScope::from_ancestors(ancestors),
                part,
                today,
                mark.clone().filter(|_| first == Some(part)),
                PAGE_ITEMS_MAX + 1,
            )?;
            rows.extend(found.into_iter().map(|row| RowWithExtraColumn(row, part)));
        }
        Ok(rows)
    })
    .await?;
    let mark = |RowWithExtraColumn(last, part): &RowWithExtraColumn<ListedPromise, PromiseListSection>| {
        format!("{}.{}", part.as_str(), PromiseCursor::from_last_promise(&last.promise))
    };
    render_public_rows_as_json_page((&ctx, &asked, &["at", "part"]), rows, mark, |RowWithExtraColumn(row, _)| {
        promise_to_json(row, today)
    })
}

/// One promise.
#[utoipa::path(get, path = "/api/v1/promises/{id}", params(("id" = String, Path, description = "The id of a promise")),
    responses((status = 200, body = Promise), (status = 404, body = Problem)))]
pub(crate) async fn one_promise(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = load_authorised_promise(&ctx, &id).await?.noun.id;
    let row = ctx.read_transaction(move |tx| Ok(list::get_listed_promise(tx, id)?)).await?;
    json_response(&promise_to_json(row, ctx.today))
}
