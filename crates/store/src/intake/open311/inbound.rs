//! Stores the tickets that Open311 partners send as needs, and their updates as notes.

use super::outbound;
use crate::entity::{self, Entity, entity_table};
use crate::intake::{need, referral, remit};
use crate::lifecycle::matter;
use crate::people::place;
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::id::{InboundRequestId, NeedId, OrganisationId, OutboundRequestId, PlaceId, RequestNoteId};
use civic::intake::need::{Need, NeedState, NewNeedInput, ReplyDeadline, SubmissionChannel};
use civic::intake::open311::inbound::{
    self as law, InboundRequest, NOTES_PER_REQUEST_MAX, RequestNote, TicketSubmission,
};
use civic::intake::open311::locate::{self, LANDMARK_RADIUS_MICRODEGREES};
use civic::intake::open311::partner::Partner;
use civic::intake::open311::{Open311Refusal, RemoteStatus};
use civic::intake::referral::TicketId;
use civic::people::place::PlaceCode;
use civic::point::GeoPoint;
use civic::record::AuditVerb;
use civic::rules::Rules;
use civic::time::{Day, Timestamp};

entity_table! {
    InboundRequest in "inbound_request", |row, one| {
        id: fixed,
        organisation: fixed "organisation_id",
        need: fixed "need_id",
        external_id: fixed,
        category: fixed as token,
        located: fixed,
        at: fixed,
    }
}

impl Entity for InboundRequest {
    type Id = InboundRequestId;
    const BESIDE: &[&str] = &["changed_at", "changes", "withheld"];

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert(tx, self, args![self.at, 0_i64, false])
    }
}

entity_table! {
    RequestNote in "request_note", |row, one| {
        id: fixed,
        request: fixed "inbound_request_id",
        external_id: fixed,
        text: mutable,
        day: fixed,
    }
}

impl Entity for RequestNote {
    type Id = RequestNoteId;
}

/// Finds the partner's ticket from which a need was created.
pub fn find_by_need(tx: &mut Tx<'_>, need: NeedId) -> Result<Option<InboundRequest>> {
    tx.fetch_optional(
        sql!(InboundRequest, "SELECT {} FROM inbound_request WHERE county_id = $1 AND need_id = $2"),
        args![need],
    )
}

/// Finds a partner's ticket by our id.
pub fn find_by_id(tx: &mut Tx<'_>, organisation: OrganisationId, id: &str) -> Result<Option<InboundRequest>> {
    let Some(id) = InboundRequestId::parse(id) else { return Ok(None) };
    let found: Option<InboundRequest> = tx.fetch_optional(
        sql!(InboundRequest, "SELECT {} FROM inbound_request WHERE county_id = $1 AND id = $2"),
        args![id],
    )?;
    Ok(found.filter(|one| one.organisation == organisation))
}

/// Finds a partner's ticket by the partner's id.
pub fn find_by_external_id(tx: &mut Tx<'_>, organisation: OrganisationId, id: &str) -> Result<Option<InboundRequest>> {
    tx.fetch_optional(
        sql!(
            InboundRequest,
            "SELECT {} FROM inbound_request WHERE county_id = $1 AND organisation_id = $2 AND external_id = $3 LIMIT 1"
        ),
        args![organisation, id],
    )
}

/// The notes of a ticket, oldest first.
pub fn list_notes(tx: &mut Tx<'_>, request: InboundRequestId) -> Result<Vec<RequestNote>> {
    tx.fetch_all(
        sql!(
            RequestNote,
            "SELECT {} FROM request_note WHERE county_id = $1 AND inbound_request_id = $2 ORDER BY id LIMIT 100"
        ),
        args![request],
    )
}

/// Finds a ticket's place, and whether it came from the ticket rather than the fallback. Tries the place attribute,
/// address id, address, map point and fallback village, in that order.
fn resolve_ticket_place(
    tx: &mut Tx<'_>,
    partner: &Partner,
    ticket: &TicketSubmission,
    today: Day,
) -> Result<Option<(PlaceId, bool)>> {
    let mut places = place::list_all_including_ended(tx)?;
    places.retain(|one| one.is_valid_on(today));
    let fits = |id: &PlaceId| places.iter().any(|one| one.id == *id && locate::is_village_or_hamlet(one));
    let coded = |code: &str| {
        let code = PlaceCode::parse(code)?;
        places.iter().find(|one| one.code == code).map(|one| one.id).filter(fits)
    };
    if !ticket.place.trim().is_empty() {
        return Ok(coded(&ticket.place).map(|id| (id, true)));
    }
    let mut found = coded(&ticket.address_id).or_else(|| locate::find_place_in_address(&ticket.address, &places));
    if let (None, Some(point)) = (found, ticket.point) {
        let near: Vec<(PlaceId, i64, i64)> = tx.fetch_all(
            sql!(
                "SELECT place_id, lon, lat FROM facility WHERE county_id = $1 AND lon BETWEEN $2 AND $3 AND lat BETWEEN $4 AND $5 LIMIT 2000"
            ),
            args![
                point.lon - 2 * LANDMARK_RADIUS_MICRODEGREES,
                point.lon + 2 * LANDMARK_RADIUS_MICRODEGREES,
                point.lat - LANDMARK_RADIUS_MICRODEGREES,
                point.lat + LANDMARK_RADIUS_MICRODEGREES
            ],
        )?;
        let landmarks = near.into_iter().filter(|(id, ..)| fits(id)).map(|(id, lon, lat)| (id, GeoPoint { lon, lat }));
        found = locate::find_nearest_place(point, landmarks);
    }
    Ok(found.map(|id| (id, true)).or_else(|| partner.fallback.filter(fits).map(|id| (id, false))))
}

/// Raises a need for a ticket and routes it to its office. A repeated external id returns the existing ticket. An inner
/// `Err` means that nothing was written.
pub fn accept_ticket(
    uow: &mut UnitOfWork<'_, '_>,
    partner: &Partner,
    ticket: &TicketSubmission,
    rules: &Rules,
) -> Result<std::result::Result<InboundRequest, Open311Refusal>> {
    let ticket = match ticket.validate() {
        Ok(ticket) => ticket,
        Err(refusal) => return Ok(Err(refusal)),
    };
    if let Some(id) = &ticket.external_id
        && let Some(known) = find_by_external_id(uow.tx, partner.organisation, id)?
    {
        return Ok(Ok(known));
    }
    let Some((place, located)) = resolve_ticket_place(uow.tx, partner, &ticket, uow.today)? else {
        return Ok(Err(Open311Refusal::Place));
    };
    let (what, spot, rest) = ticket.split_into_text_location_note();
    let intake = NewNeedInput {
        category: Some(ticket.category),
        point: ticket.point,
        spot: &spot,
        via: SubmissionChannel::Partner,
        ..NewNeedInput::new(place, &what)
    };
    let (need, due) = (uow.new_id(), ReplyDeadline::from_rules(rules, &place::ancestor_ids(uow.tx, place)?, uow.today));
    // The texts are already validated and truncated, so a refusal here is a bug.
    need::insert_with_matter(uow, need, &intake, due)?
        .map_err(|faults| crate::Error::Engine { code: "open311".to_owned(), message: format!("{faults:?}") })?;
    let request = InboundRequest {
        id: uow.new_id(),
        organisation: partner.organisation,
        need,
        external_id: ticket.external_id,
        category: ticket.category,
        located,
        at: uow.now,
    };
    uow.insert(&request, AuditVerb::Create)?;
    if rest.is_some() {
        let note = RequestNote { id: uow.new_id(), request: request.id, external_id: None, text: rest, day: uow.today };
        uow.insert(&note, AuditVerb::Create)?;
    }
    // To avoid loops, the committee keeps a ticket that would be routed back to its sender, or that is one of our own
    // outbound requests.
    let echo = match request.external_id.as_deref().and_then(OutboundRequestId::parse) {
        Some(id) => outbound::find_by_id(uow.tx, id)?.is_some(),
        None => false,
    };
    let office = remit::find_responsible_office(uow.tx, ticket.category, place)?;
    if located && !echo && office.is_some_and(|office| office.id != partner.organisation) {
        referral::route_to_office(uow, TicketId::Need(need), ticket.category)?;
    }
    Ok(Ok(request))
}

/// Stores a partner's update and returns its id. The status "open" reopens an answered need; any other status withdraws
/// an untriaged need. A repeated `external_id` returns the existing update. An inner `Err` means that nothing was
/// written.
pub fn apply_partner_update(
    uow: &mut UnitOfWork<'_, '_>,
    request: &InboundRequest,
    (external_id, text): (Option<String>, Option<String>),
    status: RemoteStatus,
    rules: &Rules,
) -> Result<std::result::Result<RequestNoteId, Open311Refusal>> {
    let (earlier, need) = (list_notes(uow.tx, request.id)?, uow.get(request.need)?);
    if let Some(known) = earlier.iter().find(|one| external_id.is_some() && one.external_id == external_id) {
        return Ok(Ok(known.id));
    }
    let reopens = status == RemoteStatus::Open && !need.is_open();
    if earlier.len() >= NOTES_PER_REQUEST_MAX
        || need.is_confidential()
        || (reopens && !law::can_partner_reopen(&need, uow.today))
    {
        return Ok(Err(Open311Refusal::NoMoreUpdates));
    }
    let text = text.filter(|_| need.state != NeedState::Withdrawn);
    let note = RequestNote { id: uow.new_id(), request: request.id, external_id, text, day: uow.today };
    uow.insert(&note, AuditVerb::Create)?;
    if reopens {
        let due = ReplyDeadline::from_rules(rules, &place::ancestor_ids(uow.tx, need.place)?, uow.today);
        let living = matter::get_following_merge(uow.tx, need.matter)?.id;
        uow.update(&need.reopen_after_no(living, due, uow.today), AuditVerb::Object)?;
        outbound::enqueue_request(uow, TicketId::Need(need.id))?;
    } else if status != RemoteStatus::Open
        && need.state == NeedState::Raised
        && need.door != civic::intake::need::NeedEntryPoint::Danger
    {
        // Withdraw the need by erasing it. A danger never gets here: it stays until somebody has looked at it.
        need::erase_personal_data(uow, &need)?;
    }
    Ok(Ok(note.id))
}

/// Marks the ticket as changed, and erases its notes when the need's text is erased.
pub(crate) fn sync_ticket_with_need(uow: &mut UnitOfWork<'_, '_>, need: &Need, verb: AuditVerb) -> Result<()> {
    if need.via != SubmissionChannel::Partner || verb == AuditVerb::Create {
        return Ok(());
    }
    uow.tx.execute(
        sql!(
            "UPDATE inbound_request SET changed_at = $3, changes = changes + 1, withheld = $4
             WHERE county_id = $1 AND need_id = $2 AND NOT withheld"
        ),
        args![need.id, uow.now, need.is_confidential()],
    )?;
    if verb == AuditVerb::Erase
        && need.what.is_none()
        && let Some(request) = find_by_need(uow.tx, need.id)?
    {
        for note in list_notes(uow.tx, request.id)?.into_iter().filter(|note| note.text.is_some()) {
            // Lists every field instead of using `..`, so that adding a field fails to compile until somebody decides
            // whether to erase it.
            let gone = RequestNote {
                text: None,
                id: note.id,
                request: note.request,
                external_id: note.external_id,
                day: note.day,
            };
            uow.save_with_erased_fields(&gone, &["text"])?;
        }
    }
    Ok(())
}
