//! JSON API for facilities, their upkeep agreements (conventions) and rosters. A roster gives the number of people
//! missing, never who signed up.

use super::responsibility::responsibility_matrix_url;
use super::{
    PAGE_ITEMS_MAX, api_url, format_day, innermost_place_id, parse_query_param, read_rows_for_requested_place,
    render_public_rows_as_json_page, render_unpaged_list,
};
use crate::answer::json_response;
use crate::shape::manage::{Convention, Facility, Roster, RosterLine, Turn};
use crate::shape::{List, Problem};
use app::manage::keeper::format_keeper;
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::{FacilityId, PlaceId, RosterId};
use civic::lifecycle::code::PublicNumber;
use civic::manage::convention::UpkeepAgreement as Agreed;
use civic::manage::roster::{Roster as Opened, RosterShift};
use civic::money::Fen;
use civic::people::responsibility::ResponsibilitySubjectKind;
use civic::people::standing::{Action, Visibility};
use civic::token::StrEnum;
use store::Tx;
use store::manage::keeper::Keepers;
use store::manage::{convention, facility, roster};
use store::people::place;
use web::{FormState, MenuEntry, RequestContext, Route};

/// Maximum number of roster shifts (turns) in one response. No roster has more upcoming shifts.
const SHIFTS_PER_RESPONSE_MAX: u32 = 120;

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/facilities", Action::ReadPublic, MenuEntry::Record, facilities).with_page_caching(),
        Route::get("/api/v1/facilities/{number}", Action::ReadPublic, MenuEntry::Record, one_facility)
            .with_page_caching(),
        Route::get("/api/v1/facilities/{number}/conventions", Action::ReadPublic, MenuEntry::Record, conventions)
            .with_page_caching(),
        Route::get("/api/v1/facilities/{number}/rosters", Action::ReadPublic, MenuEntry::Record, rosters)
            .with_page_caching(),
        Route::get("/api/v1/rosters/{id}", Action::ReadPublic, MenuEntry::Record, one_roster).with_page_caching(),
    ]
}

fn facility_to_json(ctx: &RequestContext, keepers: &Keepers, row: facility::ListedFacility) -> Facility {
    let manager = format_keeper(keepers, &row.facility, ctx.today, &ctx.locale());
    let (one, own) = (row.facility.clone(), row.facility.sheet);
    let address = api_url("facilities", &one.number);
    Facility {
        number: one.number.to_string(),
        name: own.name,
        kind: own.kind.as_str().to_owned(),
        place: row.official_place_name,
        spot: own.spot,
        owner: own.owner,
        manager,
        upkeep: own.mode.as_str().to_owned(),
        yearly_fen: own.yearly_cost.map(Fen::as_i64),
        state: one.state.as_str().to_owned(),
        conventions: format!("{address}/conventions"),
        rosters: format!("{address}/rosters"),
        care: format!("{address}/upkeep"),
        bookables: format!("{address}/bookables"),
        matrix: responsibility_matrix_url(ResponsibilitySubjectKind::Facility, &one.number.to_string()),
        href: address,
    }
}

/// The register of facilities of a place and what lies below it, the latest first.
#[utoipa::path(get, path = "/api/v1/facilities", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Facility>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn facilities(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after = parse_query_param(&asked, "after", FacilityId::parse)?;
    let (keepers, rows) = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        let rows = facility::list_by_place(tx, innermost_place_id(ancestors)?, None, None, after, PAGE_ITEMS_MAX + 1)?;
        Ok((Keepers::load(tx, rows.iter().map(|row| &row.facility))?, rows))
    })
    .await?;
    let mark = |last: &facility::ListedFacility| last.facility.id.to_string();
    render_public_rows_as_json_page((&ctx, &asked, &["at"]), rows, mark, |row| facility_to_json(&ctx, &keepers, row))
}

/// Loads a facility by the public number from the URL, and runs `read` in the same transaction.
pub(super) async fn read_public_facility<T, F>(
    ctx: &RequestContext,
    number: &str,
    read: F,
) -> Result<(facility::ListedFacility, T)>
where
    T: Send + 'static,
    F: Fn(&mut Tx<'_>, FacilityId) -> store::Result<T> + Send + 'static,
{
    let number = PublicNumber::parse(number).map_err(|_| Error::NotFound)?;
    let (row, path, found) = ctx
        .read_transaction(move |tx| {
            let facility = facility::get_by_number(tx, &number)?;
            let ancestors = place::ancestors(tx, facility.place)?;
            let place_name = ancestors.first().map(|place| place.official_name().to_owned()).unwrap_or_default();
            let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
            let found = read(tx, facility.id)?;
            Ok((
                facility::ListedFacility { facility, official_place_name: place_name.clone(), place_name },
                path,
                found,
            ))
        })
        .await?;
    ctx.authorise(&path, Visibility::Public)?;
    Ok((row, found))
}

/// A facility.
#[utoipa::path(get, path = "/api/v1/facilities/{number}",
    params(("number" = String, Path, description = "The public number of a facility")),
    responses((status = 200, body = Facility), (status = 404, body = Problem)))]
pub(crate) async fn one_facility(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let load_keepers = |tx: &mut Tx<'_>, id: FacilityId| tx.get(id).and_then(|facility| Keepers::load(tx, [&facility]));
    let (row, keepers) = read_public_facility(&ctx, &number, load_keepers).await?;
    json_response(&facility_to_json(&ctx, &keepers, row))
}

fn upkeep_agreement_to_json(one: Agreed) -> Convention {
    let terms = one.terms;
    Convention {
        id: one.id.to_string(),
        state: one.state.as_str().to_owned(),
        parties: terms.parties,
        area: terms.area,
        what: terms.what,
        how_often: terms.how_often,
        money: terms.money,
        trouble: terms.trouble,
        from: terms.from.to_string(),
        until: format_day(terms.until),
        meeting: terms.meeting.map(|meeting| api_url("meetings", meeting)),
        agreed_by: terms.agreed_by,
        filing: terms.filing,
        replaces: one.replaces.map(|before| before.to_string()),
        reason: one.reason,
        ended_on: format_day(one.ended_on),
        ended_because: one.ended_because,
    }
}

/// The upkeep conventions of a facility, the latest first. Drafts are not among them.
#[utoipa::path(get, path = "/api/v1/facilities/{number}/conventions",
    params(("number" = String, Path, description = "The public number of a facility")),
    responses((status = 200, body = List<Convention>), (status = 404, body = Problem)))]
pub(crate) async fn conventions(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (_, all) = read_public_facility(&ctx, &number, convention::list_by_facility).await?;
    render_unpaged_list(all, upkeep_agreement_to_json)
}

pub(super) fn roster_summary_to_json(one: Opened) -> RosterLine {
    RosterLine {
        id: one.id.to_string(),
        title: one.title,
        care: one.care,
        state: one.state.as_str().to_owned(),
        href: api_url("rosters", one.id),
    }
}

/// The rosters of a facility, the latest first.
#[utoipa::path(get, path = "/api/v1/facilities/{number}/rosters",
    params(("number" = String, Path, description = "The public number of a facility")),
    responses((status = 200, body = List<RosterLine>), (status = 404, body = Problem)))]
pub(crate) async fn rosters(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (_, all) = read_public_facility(&ctx, &number, roster::list_by_facility).await?;
    render_unpaged_list(all, roster_summary_to_json)
}

fn roster_shift_to_json(slot: RosterShift, taken: usize) -> Turn {
    Turn {
        from: slot.from.to_string(),
        until: slot.until.to_string(),
        task: slot.task,
        people: slot.people,
        missing: slot.people.saturating_sub(u32::try_from(taken).unwrap_or(u32::MAX)),
        state: slot.state.as_str().to_owned(),
    }
}

/// A roster with its turns from today on: what is to be done and how many are missing.
#[utoipa::path(get, path = "/api/v1/rosters/{id}", params(("id" = String, Path, description = "The id of a roster")),
    responses((status = 200, body = Roster), (status = 404, body = Problem)))]
pub(crate) async fn one_roster(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = RosterId::parse(&id).ok_or(Error::NotFound)?;
    let today = ctx.today;
    let (one, number, path, turns) = ctx
        .read_transaction(move |tx| {
            let one = tx.get(id)?;
            let number = one.site.facility().map(|id| tx.get(id)).transpose()?.map(|facility| facility.number);
            let path = place::ancestor_ids(tx, one.place)?;
            // Who has a turn does not leave this closure; only how many do.
            let taken = roster::list_named_sign_ups(tx, id, today)?;
            let turn = |slot: RosterShift| {
                let there = taken.iter().filter(|one| one.sign_up.slot == slot.id).count();
                roster_shift_to_json(slot, there)
            };
            let turns: Vec<Turn> =
                roster::list_shifts(tx, id, today, SHIFTS_PER_RESPONSE_MAX)?.into_iter().map(turn).collect();
            Ok((one, number, path, turns))
        })
        .await?;
    ctx.authorise(&path, Visibility::Public)?;
    let (facility, project) =
        (number.map(|number| api_url("facilities", number)), one.site.project().map(|id| api_url("projects", id)));
    json_response(&Roster { line: roster_summary_to_json(one), facility, project, turns })
}
