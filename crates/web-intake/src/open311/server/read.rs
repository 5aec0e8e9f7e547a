//! The Open311 queries. With an API key, a list holds that partner's tickets; without one, the public matters.

use super::ApiCall;
use super::catalogue::parse_service_code;
use super::document::{DocumentNode, Open311Document, leaf_field};
use super::view::ServiceRequestView;
use app::{Error, OrRefuse, Result};
use civic::id::{InboundRequestId, OrganisationId};
use civic::intake::open311::{EXTERNAL_ID_CHARS_MAX, Open311Refusal, QueryWindow};
use civic::lifecycle::code::PublicNumber;
use civic::text;
use civic::time::{Day, Timestamp};
use store::Tx;
use store::intake::open311::inbound;
use store::intake::open311::listed::{self, ServiceRequestRange, ServiceRequestRow};
use store::lifecycle::matter;
use uuid::Uuid;

/// Maximum number of requests in one response, as in the specification.
const RESPONSE_REQUESTS_MAX: usize = 1000;
const SCAN_BATCH_ROWS: u32 = 500;
const QUERY_IDS_MAX: usize = 100;

impl ApiCall {
    fn partner_organisation_id(&self) -> Option<OrganisationId> {
        self.partner.as_ref().map(|one| one.organisation)
    }

    /// The values of a parameter, which may be repeated and may hold commas.
    fn param_values<'c>(&'c self, name: &'c str) -> impl Iterator<Item = &'c str> {
        self.fields.all_values(name).flat_map(|value| value.split(',')).map(str::trim).filter(|value| !value.is_empty())
    }

    fn parse_date_range(&self) -> Result<QueryWindow> {
        let (start, end) = (self.fields.value("start_date"), self.fields.value("end_date"));
        QueryWindow::parse(start, end, self.ctx.now, &self.ctx.zone).refuse()
    }
}

/// Finds the partner's ticket or the public matter with this id, following a merge.
fn find_request_row(
    tx: &mut Tx<'_>,
    partner: Option<OrganisationId>,
    id: &str,
    today: Day,
) -> Result<Option<ServiceRequestRow>> {
    if let Some((partner, id)) = partner.zip(InboundRequestId::parse(id)) {
        return Ok(listed::find_by_ticket(tx, partner, id, today)?);
    }
    let Ok(number) = PublicNumber::parse(id) else { return Ok(None) };
    match matter::get_by_number(tx, &number) {
        Ok(one) => Ok(listed::find_by_matter(tx, one.merge_target_or_own_id(), today)?),
        Err(store::Error::Missing) => Ok(None),
        Err(error) => Err(error.into()),
    }
}

async fn list_requests_by_ids(call: &ApiCall, ids: Vec<String>) -> Result<Vec<ServiceRequestView>> {
    if ids.len() > QUERY_IDS_MAX {
        return Err(Error::refused(&Open311Refusal::TooManyIds));
    }
    let (partner, today) = (call.partner_organisation_id(), call.ctx.today);
    let rows: Vec<Option<ServiceRequestRow>> = call
        .ctx
        .read_transaction(move |tx| ids.iter().map(|id| find_request_row(tx, partner, id, today)).collect())
        .await?;
    Ok(rows.iter().flatten().filter_map(|one| ServiceRequestView::from_row(one, &call.ctx)).collect())
}

/// Lists the service requests accepted by `wanted`, most recently changed first. The time windows `changed` and
/// `raised` only narrow the database scan.
async fn search_requests(
    call: &ApiCall,
    changed: (Timestamp, Timestamp),
    raised: (Day, Day),
    wanted: impl Fn(&ServiceRequestView) -> bool,
) -> Result<Vec<ServiceRequestView>> {
    let (partner, from) = (call.partner_organisation_id(), (changed.1, Uuid::max()));
    let mut range = ServiceRequestRange { partner, changed_from: changed.0, from, raised, rows_max: SCAN_BATCH_ROWS };
    let mut found = Vec::new();
    loop {
        let rows = call.ctx.read_transaction(move |tx| Ok(listed::list_in_range(tx, &range)?)).await?;
        // Each batch starts with the last row of the previous batch, so skip that row.
        let fresh = rows.iter().filter(|one| one.id != range.from.1);
        found.extend(fresh.filter_map(|one| ServiceRequestView::from_row(one, &call.ctx)).filter(&wanted));
        match rows.last().filter(|last| last.id != range.from.1 && found.len() < RESPONSE_REQUESTS_MAX) {
            Some(last) if u32::try_from(rows.len()) == Ok(SCAN_BATCH_ROWS) => range.from = (last.changed, last.id),
            _ => break,
        }
    }
    found.truncate(RESPONSE_REQUESTS_MAX);
    Ok(found)
}

fn parse_request_ids(call: &ApiCall) -> Vec<String> {
    call.param_values("service_request_id").map(str::to_owned).collect()
}

async fn list_filtered_requests(call: &ApiCall) -> Result<Vec<ServiceRequestView>> {
    let (window, zone) = (call.parse_date_range()?, &call.ctx.zone);
    let codes = call.param_values("service_code").map(parse_service_code).collect::<Result<Vec<_>>>()?;
    let is_open = |word: &str| match word.to_ascii_lowercase().as_str() {
        "open" => Ok(true),
        "closed" => Ok(false),
        _ => Err(Error::refused(&Open311Refusal::Status)),
    };
    let states = call.param_values("status").map(is_open).collect::<Result<Vec<_>>>()?;
    let days = (zone.local_day_of(window.start), zone.local_day_of(window.end));
    // A public matter has only a date, so it matches if the query window overlaps that day.
    let start = if call.partner.is_some() { window.start } else { zone.start_of_day(days.0) };
    let wanted = |one: &ServiceRequestView| {
        (start..=window.end).contains(&one.requested)
            && (codes.is_empty() || codes.contains(&one.category))
            && (states.is_empty() || states.contains(&one.open))
    };
    search_requests(call, (zone.start_of_day(days.0.plus_days(-1)), Timestamp::from_millis(i64::MAX)), days, wanted)
        .await
}

pub(super) async fn list_requests(call: &ApiCall) -> Result<Open311Document> {
    let (ids, w) = (parse_request_ids(call), call.ctx.locale());
    let found =
        if ids.is_empty() { list_filtered_requests(call).await? } else { list_requests_by_ids(call, ids).await? };
    Ok(Open311Document::from_requests(found.into_iter().map(|one| one.into_request_node(&w)).collect()))
}

pub(super) async fn get_request(call: &ApiCall) -> Result<Open311Document> {
    let one = list_requests_by_ids(call, vec![call.name.clone()]).await?.pop().ok_or(Error::NotFound)?;
    Ok(Open311Document::from_requests(vec![one.into_request_node(&call.ctx.locale())]))
}

/// Resolves an Open311 token to a request id. Every service is real-time, so no token is ever issued; a partner's
/// external id or a request's own id is accepted instead.
pub(super) async fn resolve_token_to_request_id(call: &ApiCall) -> Result<Open311Document> {
    let token = text::parse_reference(&call.name, EXTERNAL_ID_CHARS_MAX).map_err(|_| Error::NotFound)?;
    let (partner, external) = (call.partner_organisation_id(), token.clone());
    let ticket = call
        .ctx
        .read_transaction(move |tx| {
            Ok(partner.map(|partner| inbound::find_by_external_id(tx, partner, &external)).transpose()?.flatten())
        })
        .await?;
    let id = match ticket {
        Some(ticket) => ticket.id.to_string(),
        None => list_requests_by_ids(call, vec![token.clone()]).await?.pop().ok_or(Error::NotFound)?.id,
    };
    Ok(Open311Document::from_requests(vec![DocumentNode::Fields(vec![
        leaf_field("service_request_id", id),
        leaf_field("token", token),
    ])]))
}

pub(super) async fn list_updates(call: &ApiCall) -> Result<Open311Document> {
    let (window, ids, today) = (call.parse_date_range()?, parse_request_ids(call), call.ctx.today);
    let wanted = |one: &ServiceRequestView| (window.start..=window.end).contains(&one.updated);
    let found = if ids.is_empty() {
        search_requests(call, (window.start, window.end), (today.plus_years(-100), today.plus_days(1)), wanted).await?
    } else {
        list_requests_by_ids(call, ids).await?.into_iter().filter(wanted).collect()
    };
    Ok(Open311Document::from_updates(found.into_iter().map(ServiceRequestView::into_update_node).collect()))
}
