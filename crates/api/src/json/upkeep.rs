//! JSON API for a project's milestones, and for a facility's upkeep and booking calendars.

use super::build::read_public_project;
use super::manage::{read_public_facility, roster_summary_to_json};
use super::{format_day, parse_query_param};
use crate::answer::json_response;
use crate::shape::upkeep::{
    Bookable, Headway, Milestone, PlannedInspection, TakenSpan, Upkeep, UpkeepAccount, WorkOrder,
};
use crate::shape::{List, Problem};
use app::Result;
use axum::extract::Path;
use axum::response::Response;
use civic::money::Fen;
use civic::people::standing::Action;
use civic::token::StrEnum;
use store::RowWithExtraColumn;
use store::build::milestone::{self, MilestoneDetails};
use store::manage::{bookable, booking, inspection_plan, roster, upkeep_account, work_order};
use web::parts::upkeep::{AccountingYear, ENDED_WORK_ORDERS_MAX};
use web::{FormState, MenuEntry, RequestContext, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/projects/{id}/milestones", Action::ReadPublic, MenuEntry::Record, milestones)
            .with_page_caching(),
        Route::get("/api/v1/facilities/{number}/upkeep", Action::ReadPublic, MenuEntry::Record, upkeep)
            .with_page_caching(),
        Route::get("/api/v1/facilities/{number}/bookables", Action::ReadPublic, MenuEntry::Record, bookables)
            .with_page_caching(),
    ]
}

fn milestone_to_json(row: MilestoneDetails) -> Milestone {
    let one = row.milestone;
    Milestone {
        photos: one
            .note
            .iter()
            .flat_map(|note| (1..=row.photos).map(move |n| format!("/works/{note}/photo/{n}")))
            .collect(),
        what: one.what,
        state: one.state.as_str().to_owned(),
        planned_on: one.planned_on.to_string(),
        due_on: one.due_on.to_string(),
        reached_on: format_day(one.reached_on),
        checked_on: format_day(one.checked_on),
        remark: one.remark,
        reason: one.reason,
    }
}

/// The milestones of a project, and the rosters of its works.
#[utoipa::path(get, path = "/api/v1/projects/{id}/milestones", params(("id" = String, Path, description = "The id of a project")),
    responses((status = 200, body = Headway), (status = 404, body = Problem)))]
pub(crate) async fn milestones(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let today = ctx.today;
    let (_, (steps, rosters)) = read_public_project(&ctx, &id, move |tx, loaded| {
        Ok((milestone::list_details(tx, loaded.project.id)?, roster::list_by_project(tx, loaded.project.id, today)?))
    })
    .await?;
    let rosters = rosters.into_iter().map(|RowWithExtraColumn(one, _)| roster_summary_to_json(one)).collect();
    json_response(&Headway { milestones: steps.into_iter().map(milestone_to_json).collect(), rosters })
}

/// The inspection plan of a facility, and its work orders and account of one year.
#[utoipa::path(get, path = "/api/v1/facilities/{number}/upkeep", params(
        ("number" = String, Path, description = "The public number of a facility"),
        ("year" = Option<String>, Query, description = "A calendar year; this one without it")),
    responses((status = 200, body = Upkeep), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn upkeep(ctx: RequestContext, Path(number): Path<String>, asked: FormState) -> Result<Response> {
    let year =
        parse_query_param(&asked, "year", AccountingYear::parse)?.unwrap_or(AccountingYear::containing_day(ctx.today));
    let (_, answer) = read_public_facility(&ctx, &number, move |tx, id| {
        let mut orders = work_order::list_open(tx, id)?;
        orders.extend(
            work_order::list_ended(tx, id, year.day_range(), ENDED_WORK_ORDERS_MAX)?
                .into_iter()
                .map(|RowWithExtraColumn(one, _)| one),
        );
        let inspections = inspection_plan::list_active(tx, id)?.into_iter().map(|one| PlannedInspection {
            what: one.what,
            interval: one.interval.as_str().to_owned(),
            due_on: format_day(one.due_on),
            last_on: format_day(one.last_on),
        });
        let orders = orders.into_iter().map(|one| WorkOrder {
            what: one.what,
            state: one.state.as_str().to_owned(),
            ordered_on: one.ordered_on.to_string(),
            due_on: one.due_on.to_string(),
            ended_on: format_day(one.ended_on),
            cost_fen: one.cost.map(Fen::as_i64),
            result: one.result,
        });
        Ok(Upkeep {
            year: year.number(),
            orders_fen: work_order::sum_cost(tx, id, year.day_range())?.as_i64(),
            account: upkeep_account::find_by_facility(tx, id, year.day_range())?.map(|(_, one)| UpkeepAccount {
                carried_fen: one.carried.as_i64(),
                came_fen: one.came.as_i64(),
                spent_fen: one.spent.as_i64(),
                left_fen: one.left.as_i64(),
                spent_elsewhere_fen: one.spent_elsewhere.as_i64(),
            }),
            inspections: inspections.collect(),
            orders: orders.collect(),
        })
    })
    .await?;
    json_response(&answer)
}

/// The rooms and tools of a facility, each with the times at which it is taken.
#[utoipa::path(get, path = "/api/v1/facilities/{number}/bookables",
    params(("number" = String, Path, description = "The public number of a facility")),
    responses((status = 200, body = List<Bookable>), (status = 404, body = Problem)))]
pub(crate) async fn bookables(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let after = ctx.zone.start_of_day(ctx.today);
    let (row, (all, taken)) = read_public_facility(&ctx, &number, move |tx, id| {
        Ok((bookable::list_by_facility(tx, id)?, booking::list_booked_spans(tx, id, after)?))
    })
    .await?;
    let items = all.into_iter().map(|one| Bookable {
        id: one.id.to_string(),
        open: one.accepts_bookings(&row.facility),
        opens_minute: one.offer.opens,
        closes_minute: one.offer.closes,
        taken: taken
            .iter()
            .filter(|(of, ..)| *of == one.id)
            .map(|(_, from, until)| TakenSpan { from: from.millis(), until: until.millis() })
            .collect(),
        name: one.offer.name,
    });
    json_response(&List { items: items.collect(), next: None })
}
