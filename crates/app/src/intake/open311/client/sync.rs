//! The worker's Open311 job: posts new requests, polls open ones, and recalls those for which the partner is not
//! responsible any more.

use super::outgoing::{OutgoingRequest, build_outgoing_request};
use super::records::XmlRecord;
use super::{CallFailure, Open311Client};
use crate::intake::open311::settle::apply_partner_closing_note;
use crate::percent::percent_encode;
use crate::{App, Error, Lang, Result};
use civic::id::OutboundRequestId;
use civic::intake::open311::outbound::{EndpointProblem, OutboundRequest, OutboundState, POLL_INTERVAL_MS, RetryState};
use civic::intake::open311::partner::Endpoint;
use civic::intake::open311::{RemoteStatus, format_w3c_time, parse_w3c_time};
use civic::intake::referral::HandlingParty;
use civic::point::format_degrees;
use civic::record::AuditVerb;
use civic::time::Timestamp;
use store::UnitOfWork;
use store::intake::open311::{outbound, partner};
use store::intake::referral;
use store::people::county::County;

const REQUEST_XML_TAGS: (&str, &str) = ("service_requests", "request");
const UPDATE_XML_TAGS: (&str, &str) = ("service_request_updates", "request_update");
/// The attributes by which a server recognises a repeated request.
const EXTERNAL_ID_ATTRIBUTES: [&str; 2] = ["external_id", "fixmystreet_id"];
/// Maximum attempts to notify a partner that a request has ended.
const CLOSE_AT_PARTNER_ATTEMPTS_MAX: i64 = 5;
const MILLIS_PER_DAY: i64 = 86_400_000;

struct RequestClaimedForSync {
    request: OutboundRequest,
    endpoint: Option<Endpoint>,
    /// The request's content; `None` once the partner is no longer responsible for the answer.
    outgoing: Option<OutgoingRequest>,
}

#[derive(Clone)]
enum SyncAttemptOutcome {
    Nothing,
    /// The request reached a new state; also holds the token or id that the partner assigned.
    Moved(OutboundState, Option<String>),
    Closed(RemoteStatus, String),
}

type SyncAttemptResult = std::result::Result<SyncAttemptOutcome, CallFailure>;

/// Processes up to ten due requests and returns how many. It blocks. Several workers may run it concurrently.
pub fn sync_due_requests(app: &App, county: &County) -> Result<usize> {
    let now = app.now();
    let mut tried = 0;
    for id in app.db().read_blocking(county.id, move |tx| outbound::list_due(tx, now))?.iter().map(|one| one.id) {
        let own = app.clone();
        let Some(work) = app.write_as_system(county, move |uow| claim_request_for_sync(uow, &own, id))? else {
            continue;
        };
        let heard = run_sync_attempt(app, county, &work);
        let silent = matches!(&heard, Err(CallFailure { problem: EndpointProblem::Unreachable, .. }));
        if let Err(failure) = &heard {
            tracing::warn!(request = %id, problem = ?failure.problem, "an Open311 endpoint failed");
        }
        let (own, address) = (app.clone(), work.endpoint.map(|one| one.address));
        match app.write_as_system(county, move |uow| save_sync_outcome(uow, &own, id, address.clone(), heard.clone())) {
            Err(Error::Refused(_) | Error::Faults(_)) => {
                let own = app.clone();
                app.write_as_system(county, move |uow| {
                    save_sync_outcome(uow, &own, id, None, Err(EndpointProblem::NotTaken.into()))
                })?;
            }
            kept => kept?,
        }
        tried += 1;
        // Stop the batch if a server did not respond: each further call could cost a full timeout and delay the
        // worker's shutdown.
        if silent {
            break;
        }
    }
    Ok(tried)
}

fn claim_request_for_sync(
    uow: &mut UnitOfWork<'_, '_>,
    app: &App,
    id: OutboundRequestId,
) -> Result<Option<RequestClaimedForSync>> {
    let request = uow.get(id)?;
    let Some(attempt) = request.attempt.claim_if_due(uow.now) else { return Ok(None) };
    outbound::update_retry_state(uow.tx, &request, attempt.clone())?;
    let ticket = referral::load_ticket(uow.tx, request.about)?;
    let held = ticket.can_be_handled_by(HandlingParty::Organisation(request.organisation));
    Ok(Some(RequestClaimedForSync {
        endpoint: partner::find_endpoint(uow.tx, request.organisation)?,
        outgoing: held.then(|| build_outgoing_request(uow.tx, app, &request, &ticket)).transpose()?,
        request: OutboundRequest { attempt, ..request },
    }))
}

fn save_sync_outcome(
    uow: &mut UnitOfWork<'_, '_>,
    app: &App,
    id: OutboundRequestId,
    address: Option<String>,
    heard: SyncAttemptResult,
) -> Result<()> {
    let (request, now, today) = (uow.get(id)?, uow.now, uow.today);
    // Save nothing if the partner closed the request while our call was running.
    if !request.needs_sending_or_polling() {
        return Ok(());
    }
    match heard {
        Err(CallFailure { problem, detail }) => {
            outbound::update_retry_state(uow.tx, &request, request.attempt.record_failure(problem, detail, now))?
        }
        Ok(SyncAttemptOutcome::Nothing) => outbound::update_retry_state(
            uow.tx,
            &request,
            RetryState::reset(now, Some(now.plus_millis(POLL_INTERVAL_MS))),
        )?,
        Ok(SyncAttemptOutcome::Moved(state, reference)) => {
            let moved = request.transition_to(state, now, today);
            let moved = if reference.is_some() { OutboundRequest { address, reference, ..moved } } else { moved };
            uow.update(&moved, if moved.needs_sending_or_polling() { AuditVerb::Deliver } else { AuditVerb::End })?;
        }
        Ok(SyncAttemptOutcome::Closed(status, note)) => {
            uow.update(&request.transition_to(OutboundState::Closed, now, today), AuditVerb::Close)?;
            apply_partner_closing_note(uow, app, (request.about, request.organisation), status, &note)?;
        }
    }
    Ok(())
}

fn run_sync_attempt(app: &App, county: &County, work: &RequestClaimedForSync) -> SyncAttemptResult {
    let (request, ended) = (&work.request, SyncAttemptOutcome::Moved(OutboundState::Ended, None));
    let Some(endpoint) = &work.endpoint else { return Ok(ended) };
    let client = || Open311Client::new(app, county.id, endpoint);
    let reference = request.reference.as_deref().filter(|_| request.address.as_ref() == Some(&endpoint.address));
    let Some(outgoing) = &work.outgoing else {
        let Some(id) = reference.filter(|_| endpoint.updates && request.state == OutboundState::Sent) else {
            return Ok(ended);
        };
        return match client().and_then(|client| close_request_at_partner(&client, app, request, id)) {
            Err(failure) if request.attempt.tries < CLOSE_AT_PARTNER_ATTEMPTS_MAX => Err(failure),
            _ => Ok(ended),
        };
    };
    match (request.state, reference) {
        (OutboundState::Waiting, _) => post_request(&client()?, request, outgoing, app.now()),
        (OutboundState::Accepted, Some(token)) => {
            let found =
                client()?.fetch_records(false, &format!("tokens/{}", percent_encode(token)), &[], REQUEST_XML_TAGS)?;
            let id = found.first().and_then(|one| one.parse_id_field("service_request_id"));
            Ok(id.map_or(SyncAttemptOutcome::Nothing, |id| SyncAttemptOutcome::Moved(OutboundState::Sent, Some(id))))
        }
        (OutboundState::Sent, Some(id)) => poll_status(&client()?, id, request.attempt.heard, app.now()),
        // Stop tracking the request: the endpoint's address changed, and at the new address its id may belong to a
        // different request.
        (OutboundState::Accepted | OutboundState::Sent, None) => {
            Ok(SyncAttemptOutcome::Moved(OutboundState::Untracked, None))
        }
        _ => Ok(SyncAttemptOutcome::Nothing),
    }
}

/// The date range of a query, starting a day before `since`. The margins allow for clock skew.
fn build_date_range(since: Timestamp, now: Timestamp) -> (String, String) {
    (
        format_w3c_time(since.plus_millis(-MILLIS_PER_DAY).max(now.plus_millis(-89 * MILLIS_PER_DAY))),
        format_w3c_time(now.plus_seconds(3600)),
    )
}

fn parse_post_response(answer: Option<&XmlRecord>) -> SyncAttemptOutcome {
    let of = |name, state| Some(SyncAttemptOutcome::Moved(state, Some(answer?.parse_id_field(name)?)));
    of("service_request_id", OutboundState::Sent)
        .or_else(|| of("token", OutboundState::Accepted))
        .unwrap_or(SyncAttemptOutcome::Moved(OutboundState::Untracked, None))
}

fn post_request(
    client: &Open311Client<'_>,
    request: &OutboundRequest,
    outgoing: &OutgoingRequest,
    now: Timestamp,
) -> SyncAttemptResult {
    let offer = client.endpoint.service_for_category(outgoing.category).ok_or(EndpointProblem::NoCode)?;
    let own = request.id.to_string();
    // Strict servers refuse an attribute that their service definition does not list.
    let attributes = if offer.metadata {
        client.fetch_records(
            false,
            &format!("services/{}", percent_encode(&offer.code)),
            &[],
            ("service_definition", "attribute"),
        )?
    } else {
        Vec::new()
    };
    let external =
        attributes.iter().map(|one| one.child_text("code")).find(|code| EXTERNAL_ID_ATTRIBUTES.contains(code));
    // An earlier POST may have arrived although its response was lost. The description contains our id, so look for it
    // in the server's list.
    if request.attempt.tries > 1 && external != Some("external_id") {
        let (start, end) = build_date_range(request.attempt.heard, now);
        let query = [("service_code", offer.code.as_str()), ("start_date", &start), ("end_date", &end)];
        match client.fetch_records(false, "requests", &query, REQUEST_XML_TAGS) {
            Ok(listed) => {
                if let Some(ours) = listed.iter().find(|one| one.child_text("description").contains(&own)) {
                    return Ok(parse_post_response(Some(ours)));
                }
            }
            Err(failure) if failure.problem == EndpointProblem::Unreachable => return Err(failure),
            // If the server does not support listing requests, post the request anyway.
            Err(_) => {}
        }
    }
    let attribute = external.map(|code| format!("attribute[{code}]"));
    let (lat, long) = outgoing.point.map(|at| (format_degrees(at.lat), format_degrees(at.lon))).unwrap_or_default();
    let mut form = vec![
        ("service_code", offer.code.as_str()),
        ("description", &outgoing.description),
        ("address_string", &outgoing.address),
        ("lat", &lat),
        ("long", &long),
        ("media_url", &outgoing.media),
    ];
    form.extend(attribute.as_deref().map(|name| (name, own.as_str())));
    Ok(parse_post_response(client.fetch_records(true, "requests", &form, REQUEST_XML_TAGS)?.first()))
}

/// Polls a request's status. Also queries the updates, if supported, unless the request is open or has a closing note.
fn poll_status(client: &Open311Client<'_>, id: &str, since: Timestamp, now: Timestamp) -> SyncAttemptResult {
    let read = |one: &XmlRecord, note: &str| {
        Some((RemoteStatus::parse(one.child_text("status"))?, one.child_text(note).to_owned()))
    };
    let own = client.fetch_records(false, &format!("requests/{}", percent_encode(id)), &[], REQUEST_XML_TAGS).and_then(
        |found| {
            let ours = found.iter().find(|one| one.child_text("service_request_id") == id);
            ours.and_then(|one| read(one, "status_notes")).ok_or_else(|| EndpointProblem::Unreadable.into())
        },
    );
    let settled = match &own {
        Ok((status, note)) => *status == RemoteStatus::Open || !note.is_empty(),
        Err(failure) => failure.problem == EndpointProblem::Unreachable,
    };
    let (status, note) = if client.endpoint.updates && !settled {
        let (start, end) = build_date_range(since, now);
        let listed = client.fetch_records(
            false,
            "servicerequestupdates",
            &[("start_date", &start), ("end_date", &end)],
            UPDATE_XML_TAGS,
        )?;
        let ours = listed.iter().filter(|one| one.child_text("service_request_id") == id);
        let last = ours
            .max_by_key(|one| parse_w3c_time(one.child_text("updated_datetime")))
            .and_then(|one| read(one, "description"));
        last.filter(|(status, _)| *status != RemoteStatus::Open)
            .or(own.ok())
            .unwrap_or((RemoteStatus::Open, String::new()))
    } else {
        own?
    };
    Ok(if status == RemoteStatus::Open {
        SyncAttemptOutcome::Nothing
    } else {
        SyncAttemptOutcome::Closed(status, note)
    })
}

/// Closes the request in the partner's system. The closing note gives no reason, because the resident's request may
/// have been reclassified as a dispute.
fn close_request_at_partner(
    client: &Open311Client<'_>,
    app: &App,
    request: &OutboundRequest,
    id: &str,
) -> std::result::Result<(), CallFailure> {
    let (own, at, note) =
        (request.id.to_string(), format_w3c_time(app.now()), app.locale(Lang::Zh).t("open311-out-recall"));
    let form = [
        ("service_request_id", id),
        ("update_id", &own),
        ("updated_datetime", &at),
        ("status", "CLOSED"),
        ("description", &note),
    ];
    client.fetch_records(true, "servicerequestupdates", &form, UPDATE_XML_TAGS).map(drop)
}
