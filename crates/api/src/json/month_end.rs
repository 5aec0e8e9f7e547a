//! JSON API for the month-end closings of a cash book, their monthly statements, and questions about movements.

use super::programme::question_to_json;
use super::{PAGE_ITEMS_MAX, api_url, parse_query_param, render_json_page};
use crate::answer::json_response;
use crate::shape::month_end::{
    MonthCorrection, MonthDifference, MonthEnd, MonthLine, MonthPurse, MonthSheet, MonthTotals,
};
use crate::shape::programme::Question;
use crate::shape::{List, Problem};
use accounting::month_end::{self as law, MonthEndState};
use app::cash::month_end::sheet;
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::cash::Month;
use civic::id::{MonthEndId, MovementId};
use civic::people::standing::{Action, Visibility};
use civic::token::StrEnum;
use store::cash::month_end;
use store::cash::month_end::sheet::{CorrectionRow, MonthlyReportLine};
use store::programme::question;
use web::parts::cashbook::load_authorised_cashbook;
use web::{FormState, MenuEntry, RequestContext, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/cashbooks/{id}/months", Action::ReadPublic, MenuEntry::Record, months).with_page_caching(),
        Route::get("/api/v1/month-ends/{id}/sheet", Action::ReadPublic, MenuEntry::Record, one_sheet)
            .with_page_caching(),
        Route::get("/api/v1/movements/{id}/questions", Action::ReadPublic, MenuEntry::Record, line_questions)
            .with_page_caching(),
    ]
}

fn month_end_to_json(end: &law::MonthEnd) -> MonthEnd {
    MonthEnd {
        id: end.id.to_string(),
        month: end.month.to_string(),
        state: end.state.as_str().to_owned(),
        totals: end.closing.map(|it| MonthTotals {
            closed_on: it.on.to_string(),
            opening_fen: it.totals.opening.as_i64(),
            came_fen: it.totals.came.as_i64(),
            went_fen: it.totals.went.as_i64(),
            closing_fen: it.totals.closing.as_i64(),
        }),
        copied: end.agency.is_some().then_some(true),
        uploaded_by: end.find_list_source().map(|source| source.as_str().to_owned()),
        checked_on: end.check.as_ref().map(|check| check.on.to_string()),
        verdict: end.check.as_ref().map(|check| check.verdict.as_str().to_owned()),
        remark: end.check.as_ref().and_then(|check| check.remark.clone()),
        sheet: end.check.as_ref().map(|_| format!("{}/sheet", api_url("month-ends", end.id))),
    }
}

fn statement_line_to_json(line: &MonthlyReportLine) -> MonthLine {
    let one = &line.movement;
    MonthLine {
        item: one.item.as_str().to_owned(),
        side: one.item.category_group().as_str().to_owned(),
        amount_fen: line.amount.as_i64(),
        count: line.summed.unwrap_or(1),
        purse: one.from.or(one.to).map(|cell| cell.purse.to_string()).unwrap_or_default(),
        words: one.words.clone().filter(|_| line.summed.is_none()),
        movement: line.summed.is_none().then(|| api_url("movements", one.id)),
        questions: format!("{}/questions", api_url("movements", one.id)),
    }
}

fn correction_to_json(one: &CorrectionRow) -> MonthCorrection {
    MonthCorrection {
        of_month: one.old_month.to_string(),
        in_month: Month::from_day(one.movement.day).to_string(),
        movement: (!one.movement.is_household_levy_movement()).then(|| api_url("movements", one.movement.id)),
    }
}

/// The months of a cash book, the latest first.
#[utoipa::path(get, path = "/api/v1/cashbooks/{id}/months", params(
        ("id" = String, Path, description = "The id of a cash book"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<MonthEnd>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn months(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let book = load_authorised_cashbook(&ctx, &id).await?.0.book.id;
    let before = parse_query_param(&asked, "after", Month::parse)?;
    let rows =
        ctx.read_transaction(move |tx| Ok(month_end::list_by_book(tx, book, before, PAGE_ITEMS_MAX + 1)?)).await?;
    render_json_page((&ctx, &asked, &[]), rows, |last| last.month.to_string(), |end| Some(month_end_to_json(&end)))
}

/// The sheet of a month that the supervision committee has checked.
#[utoipa::path(get, path = "/api/v1/month-ends/{id}/sheet", params(
        ("id" = String, Path, description = "The id of a month end"),
        ("after" = Option<String>, Query, description = "Where the lines begin: taken from `next`")),
    responses((status = 200, body = MonthSheet), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn one_sheet(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let id = MonthEndId::parse(&id).ok_or(Error::NotFound)?;
    let after = parse_query_param(&asked, "after", |text| text.parse::<i64>().ok())?.unwrap_or(0);
    let sheet = ctx.read_transaction(move |tx| sheet::load_monthly_statement(tx, id, after, PAGE_ITEMS_MAX)).await?;
    if sheet.end.state != MonthEndState::Checked {
        return Err(Error::NotFound);
    }
    let purses = sheet.purses.iter().filter(|(_, sum)| sum.as_i64() != 0);
    let differences = sheet.end.differences.iter().map(|one| MonthDifference {
        kind: one.kind.as_str().to_owned(),
        amount_fen: one.movement.is_none_or(|id| !sheet.withheld.contains(&id)).then_some(one.amount.as_i64()),
        name: one.name.clone(),
    });
    json_response(&MonthSheet {
        month_end: month_end_to_json(&sheet.end),
        cashbook: api_url("cashbooks", sheet.end.cashbook),
        lines: sheet.lines.iter().map(statement_line_to_json).collect(),
        next: sheet.next.map(|after| format!("{}/sheet?after={after}", api_url("month-ends", id))),
        purses: purses
            .map(|(named, sum)| MonthPurse { id: named.purse.id.to_string(), balance_fen: sum.as_i64() })
            .collect(),
        differences: differences.collect(),
        corrections: sheet.corrections.iter().map(correction_to_json).collect(),
    })
}

/// The latest questions about a movement and their answers, the latest first.
#[utoipa::path(get, path = "/api/v1/movements/{id}/questions",
    params(("id" = String, Path, description = "The id of a movement")),
    responses((status = 200, body = List<Question>), (status = 404, body = Problem)))]
pub(crate) async fn line_questions(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let id = MovementId::parse(&id).ok_or(Error::NotFound)?;
    let rows = ctx
        .read_transaction(move |tx| {
            tx.get(id)?;
            Ok(question::list_by_movement(tx, id, PAGE_ITEMS_MAX)?)
        })
        .await?;
    json_response(&List { items: rows.into_iter().map(question_to_json).collect::<Vec<_>>(), next: None })
}
