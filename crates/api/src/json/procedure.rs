//! JSON API for a project's approval procedure (appraisals and tenders), and for small jobs done without a project
//! (doorstep jobs).

use super::{
    PAGE_ITEMS_MAX, api_url, format_day, innermost_place_id, parse_query_param, read_rows_for_requested_place,
    render_json_page,
};
use crate::answer::json_response;
use crate::shape::procedure::{Appraisal, Contract, Doorstep, Offer, Procedure, Tender};
use crate::shape::{List, Problem};
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::build::doorstep as doorstep_law;
use civic::build::procedure::{appraisal, tender};
use civic::id::DoorstepId;
use civic::money::Fen;
use civic::people::standing::{Action, Visibility};
use civic::token::StrEnum;
use store::RowWithExtraColumn;
use web::parts::doorstep::load_household_works;
use web::parts::procedure::load_procedure_data;
use web::parts::project::parse_project_id;
use web::{FormState, MenuEntry, RequestContext, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/projects/{id}/procedure", Action::ReadPublic, MenuEntry::Record, procedure)
            .with_page_caching(),
        Route::get("/api/v1/doorstep", Action::ReadPublic, MenuEntry::Record, doorstep_jobs).with_page_caching(),
        Route::get("/api/v1/doorstep/{id}", Action::ReadPublic, MenuEntry::Record, doorstep_job).with_page_caching(),
    ]
}

fn appraisal_to_json(one: appraisal::Appraisal) -> Appraisal {
    Appraisal {
        sum_fen: one.sum.as_i64(),
        state: one.state.as_str().to_owned(),
        asked_on: one.asked_on.to_string(),
        reason: one.reason,
        township_on: format_day(one.township.as_ref().map(|said| said.on)),
        township_opinion: one.township.and_then(|said| said.text),
        county_on: format_day(one.county.as_ref().map(|said| said.on)),
        county_opinion: one.county.and_then(|said| said.text),
    }
}

fn tender_to_json(one: tender::Tender) -> Tender {
    let offer = |one: tender::Offer| Offer {
        bidder: one.bidder,
        price_fen: one.price.as_i64(),
        days: one.days,
        warranty_months: one.warranty,
        struck: one.struck,
    };
    Tender {
        state: one.state.as_str().to_owned(),
        least: one.least,
        fewer: one.fewer,
        offers: if one.disclosed { one.offers.into_iter().map(offer).collect() } else { Vec::new() },
        chosen: one.choice.as_ref().map(|choice| choice.offer),
        reason: one.choice.map(|choice| choice.reason),
        contract: one.contract.map(|signed| Contract {
            sum_fen: signed.sum.as_i64(),
            signed_on: signed.signed_on.to_string(),
            from: signed.from.to_string(),
            until: signed.until.to_string(),
            retention_fen: signed.retention.as_i64(),
            retention_months: signed.months,
        }),
    }
}

/// The limit, the approvals and the tender of a project.
#[utoipa::path(get, path = "/api/v1/projects/{id}/procedure", params(("id" = String, Path, description = "The id of a project")),
    responses((status = 200, body = Procedure), (status = 404, body = Problem)))]
pub(crate) async fn procedure(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let known = load_procedure_data(&ctx, parse_project_id(&id)?).await?;
    ctx.authorise(&known.loaded.place_path(), Visibility::Public)?;
    if known.loaded.visibility() != Visibility::Public {
        return Err(Error::NotFound);
    }
    let one = known.procedure;
    json_response(&Procedure {
        limit_fen: one.limit.map(|limit| limit.most.as_i64()),
        basis: one.limit.map(|limit| limit.basis.as_str().to_owned()),
        others_fen: one.other_projects_budget_total().as_i64(),
        alike: known
            .split
            .iter()
            .flat_map(|split| &split.parts)
            .map(|part| api_url("projects", part.project.id))
            .collect(),
        appraisals: one.appraisals.into_iter().map(appraisal_to_json).collect(),
        tender: one.tender.map(tender_to_json),
    })
}

fn household_works_to_json(one: doorstep_law::HouseholdWorksJob, place: String) -> Doorstep {
    Doorstep {
        id: one.id.to_string(),
        href: api_url("doorstep", one.id),
        place,
        title: one.title,
        spot: one.spot,
        state: one.state.as_str().to_owned(),
        estimate_fen: one.estimate.as_i64(),
        cost_fen: one.cost.map(Fen::as_i64),
        opened_on: one.opened_on.to_string(),
        ended_on: format_day(one.ended_on),
        note: one.note,
        opinion: one.opinion,
        before: one.before.map(|_| format!("/doorstep/{}/photo/1", one.id)),
        after: one.after.map(|_| format!("/doorstep/{}/photo/2", one.id)),
        talk: one.talk.map(|talk| api_url("meetings", talk)),
    }
}

/// The doorstep jobs of a place and what lies below it, the latest first.
#[utoipa::path(get, path = "/api/v1/doorstep", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Doorstep>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn doorstep_jobs(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after = parse_query_param(&asked, "after", DoorstepId::parse)?;
    let rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        Ok(store::build::doorstep::list_by_place(tx, innermost_place_id(ancestors)?, after, PAGE_ITEMS_MAX + 1)?)
    })
    .await?;
    let mark = |last: &RowWithExtraColumn<doorstep_law::HouseholdWorksJob, String>| last.0.id.to_string();
    render_json_page((&ctx, &asked, &["at"]), rows, mark, |RowWithExtraColumn(one, place)| {
        Some(household_works_to_json(one, place))
    })
}

/// One doorstep job.
#[utoipa::path(get, path = "/api/v1/doorstep/{id}", params(("id" = String, Path, description = "The id of a doorstep job")),
    responses((status = 200, body = Doorstep), (status = 404, body = Problem)))]
pub(crate) async fn doorstep_job(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let loaded = ctx.read_transaction(move |tx| load_household_works(tx, &id)).await?;
    ctx.authorise(&loaded.place_path(), Visibility::Public)?;
    json_response(&household_works_to_json(
        loaded.job,
        loaded.ancestors.first().map(|place| place.official_name().to_owned()).unwrap_or_default(),
    ))
}
