//! JSON API for the conditions for moving a matter to its next stage (gates), and for the waivers of those conditions.

use super::{
    PAGE_ITEMS_MAX, api_url, innermost_place_id, parse_enum_param, parse_query_param, read_rows_for_requested_place,
    render_public_rows_as_json_page,
};
use crate::answer::json_response;
use crate::shape::stage::{Condition, Gate, Waiver};
use crate::shape::{List, Problem};
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::WaiverId;
use civic::lifecycle::code::PublicNumber;
use civic::people::standing::{Action, Visibility};
use civic::stage::{ConditionStatus, Stage, StageCondition as Law, evaluate_entry_conditions};
use civic::time::Day;
use civic::token::StrEnum;
use store::effect::load_matter_progress;
use store::lifecycle::matter;
use store::people::place;
use store::stage::{self, WaiverFilter, WaiverListRow};
use web::{FormState, MenuEntry, RequestContext, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/matters/{number}/gates", Action::ReadPublic, MenuEntry::Record, gates).with_page_caching(),
        Route::get("/api/v1/waivers", Action::ReadPublic, MenuEntry::Record, waivers).with_page_caching(),
    ]
}

/// What must hold before each stage of a matter opens, and whether it does today.
#[utoipa::path(get, path = "/api/v1/matters/{number}/gates",
    params(("number" = String, Path, description = "The public number of a matter")),
    responses((status = 200, body = List<Gate>), (status = 404, body = Problem)))]
pub(crate) async fn gates(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let number = PublicNumber::parse(&number).map_err(|_| Error::NotFound)?;
    let today = ctx.today;
    let (own, path, met, waivers) = ctx
        .read_transaction(move |tx| {
            let own = matter::get_by_number(tx, &number)?;
            let (path, met) =
                (place::ancestor_ids(tx, own.place)?, load_matter_progress(tx, own.id)?.met_conditions(&own, today));
            let waivers = stage::list_waivers_by_matter(tx, own.id)?;
            Ok((own, path, met, waivers))
        })
        .await?;
    ctx.authorise(&path, Visibility::Public)?;
    let condition = |(condition, passed): (Law, ConditionStatus<'_>)| Condition {
        condition: condition.as_str().to_owned(),
        state: match passed {
            ConditionStatus::Holds => "holds".to_owned(),
            ConditionStatus::Waived(_) => "waived".to_owned(),
            ConditionStatus::Missing => "missing".to_owned(),
        },
    };
    let gates = Stage::STAGES_WITH_ENTRY_CONDITIONS.iter().map(|stage| Gate {
        stage: stage.as_str().to_owned(),
        state: own.stages.get(*stage).as_str().to_owned(),
        conditions: evaluate_entry_conditions(own.kind, *stage, &met, &waivers).into_iter().map(condition).collect(),
    });
    json_response(&List { items: gates.collect(), next: None })
}

fn stage_waiver_to_json(line: WaiverListRow) -> Waiver {
    let one = line.waiver;
    Waiver {
        id: one.id.to_string(),
        href: api_url("matters", &line.number),
        matter: line.number,
        title: line.title,
        place: line.official_place_name,
        stage: one.stage.as_str().to_owned(),
        condition: one.condition.as_str().to_owned(),
        name: one.name,
        post: one.role.as_str().to_owned(),
        reason: one.reason,
        day: one.waived_on.to_string(),
    }
}

/// Every condition that an office let pass at a place and below, the latest first.
#[utoipa::path(get, path = "/api/v1/waivers", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("condition" = Option<String>, Query, description = "Only this condition"),
        ("from" = Option<String>, Query, description = "From this day on"),
        ("until" = Option<String>, Query, description = "Until this day"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Waiver>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn waivers(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let condition = parse_enum_param::<Law>(&asked, "condition")?;
    let (from, until) =
        (parse_query_param(&asked, "from", Day::parse)?, parse_query_param(&asked, "until", Day::parse)?);
    let before = parse_query_param(&asked, "after", WaiverId::parse)?;
    let rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        let asked = WaiverFilter { place: innermost_place_id(ancestors)?, condition, from, until, before };
        Ok(stage::list_waivers(tx, &asked, PAGE_ITEMS_MAX + 1)?)
    })
    .await?;
    let names = ["at", "condition", "from", "until"];
    render_public_rows_as_json_page(
        (&ctx, &asked, &names),
        rows,
        |last| last.waiver.id.to_string(),
        stage_waiver_to_json,
    )
}
