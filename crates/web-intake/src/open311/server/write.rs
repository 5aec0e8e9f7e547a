//! Handles a partner's new requests and their updates. The caller's name, phone, email, device, account and media are
//! never read.

use super::ApiCall;
use super::catalogue::parse_service_code;
use super::document::{DocumentNode, Open311Document, leaf_field};
use app::intake::open311::settle::apply_partner_closing_note;
use app::{Error, OrRefuse, Result};
use civic::id::OutboundRequestId;
use civic::intake::open311::inbound::TicketSubmission;
use civic::intake::open311::outbound::OutboundState;
use civic::intake::open311::partner::Partner;
use civic::intake::open311::{EXTERNAL_ID_CHARS_MAX, Open311Refusal, REQUEST_DESCRIPTION_CHARS_MAX, RemoteStatus};
use civic::intake::referral::{HandlingParty, TicketId};
use civic::people::standing::StaffRole;
use civic::point::GeoPoint;
use civic::record::AuditVerb;
use civic::refusal::TextFieldError;
use civic::text;
use store::intake::open311::{inbound, outbound};
use store::intake::referral;
use store::{UnauditedWriteReason, UnitOfWork, limit};
use web::FormState;

/// Maximum writes from one partner per `RATE_WINDOW_MS`.
const WRITES_PER_WINDOW_MAX: i64 = 600;
const RATE_WINDOW_MS: i64 = 10 * 60_000;

fn require_partner(call: &ApiCall) -> Result<Partner> {
    call.partner.clone().ok_or_else(|| Error::refused(&Open311Refusal::Key))
}

/// Runs a write as the partner, subject to its rate limit.
async fn write_as_partner<T, F>(call: &ApiCall, partner: &Partner, f: F) -> Result<T>
where
    F: Fn(&mut UnitOfWork<'_, '_>) -> Result<T> + Send + 'static,
    T: Send + 'static,
{
    let subject = call.ctx.hashed_rate_limit_key("partner", &partner.id.to_string());
    let counted = move |uow: &mut UnitOfWork<'_, '_>| {
        if limit::try_consume_attempt(uow.tx, &subject, uow.now, RATE_WINDOW_MS, WRITES_PER_WINDOW_MAX)? {
            f(uow)
        } else {
            Err(Error::TooMany)
        }
    };
    call.ctx.write_transaction(Some(StaffRole::Organisation), UnauditedWriteReason::Limit, counted).await
}

/// Returns whether coordinates were sent, and the map point if it lies inside the country.
fn parse_coordinates(form: &FormState) -> Result<(bool, Option<GeoPoint>)> {
    let (lat, long) = (form.value("lat").trim(), form.value("long").trim());
    if lat.is_empty() && long.is_empty() {
        return Ok((false, None));
    }
    let degrees = |typed: &str, max: f64| typed.parse::<f64>().ok().filter(|degrees| degrees.abs() <= max);
    let (lat, long) =
        degrees(lat, 90.0).zip(degrees(long, 180.0)).ok_or_else(|| Error::refused(&Open311Refusal::Point))?;
    Ok((true, GeoPoint::parse(&format!("{long:.6},{lat:.6}"))))
}

pub(super) async fn create_request(call: &ApiCall) -> Result<Open311Document> {
    let (partner, form, w) = (require_partner(call)?, &call.fields, call.ctx.locale());
    let code = text::parse_line(form.value("service_code"), EXTERNAL_ID_CHARS_MAX)
        .map_err(TextFieldError::for_field("service_code"))
        .refuse()?;
    let (category, (pointed, point)) = (parse_service_code(&code)?, parse_coordinates(form)?);
    let given = |name: &str| Some(form.value(name).trim().to_owned()).filter(|value| !value.is_empty());
    if !pointed && ["address_string", "address_id", "attribute[place]"].into_iter().all(|name| given(name).is_none()) {
        return Err(Error::refused(&Open311Refusal::NoLocation));
    }
    let ticket = TicketSubmission {
        category,
        description: given("description").unwrap_or_else(|| w.enum_label(category)),
        address: form.value("address_string").to_owned(),
        place: form.value("attribute[place]").to_owned(),
        address_id: form.value("address_id").to_owned(),
        point,
        external_id: given("attribute[external_id]").or_else(|| given("attribute[fixmystreet_id]")),
    };
    let (rules, sender) = (call.ctx.app.rules(call.ctx.county.id).await?, partner.clone());
    let (id, due) = write_as_partner(call, &partner, move |uow| {
        let request = inbound::accept_ticket(uow, &sender, &ticket, &rules)?.refuse()?;
        let need = uow.get(request.need)?;
        Ok((request.id, need.due.as_ref().filter(|_| need.is_open() && !need.is_confidential()).map(|due| due.day)))
    })
    .await?;
    Ok(Open311Document::from_requests(vec![DocumentNode::Fields(vec![
        leaf_field("service_request_id", id.to_string()),
        leaf_field("service_notice", due.map(|day| w.t1("open311-due", "day", w.format_full_day(&day)))),
        leaf_field("account_id", serde_json::Value::Null),
    ])]))
}

/// Handles an update from a partner. Either the partner adds to a ticket that it sent us, or it closes a request that
/// we sent it, identified by the external id.
pub(super) async fn post_update(call: &ApiCall) -> Result<Open311Document> {
    let (partner, form, app) = (require_partner(call)?, &call.fields, call.ctx.app.clone());
    let id = text::parse_reference(form.value("service_request_id"), EXTERNAL_ID_CHARS_MAX)
        .map_err(TextFieldError::for_field("service_request_id"))
        .refuse()?;
    let status = RemoteStatus::parse(form.value("status")).ok_or_else(|| Error::refused(&Open311Refusal::Status))?;
    let own_id = if form.value("update_id").is_empty() { form.value("update_id_ext") } else { form.value("update_id") };
    let external = text::parse_optional_reference(own_id, EXTERNAL_ID_CHARS_MAX)
        .map_err(TextFieldError::for_field("update_id"))
        .refuse()?;
    let note = text::parse_optional_multiline_text(form.value("description"), REQUEST_DESCRIPTION_CHARS_MAX)
        .map_err(TextFieldError::for_field("description"))
        .refuse()?;
    let (rules, office) = (app.rules(call.ctx.county.id).await?, partner.organisation);
    let update_id = write_as_partner(call, &partner, move |uow| {
        let words = note.as_deref().unwrap_or_default();
        if let Some(request) = inbound::find_by_id(uow.tx, office, &id)? {
            let about = TicketId::Need(request.need);
            let repeated = external.is_some()
                && inbound::list_notes(uow.tx, request.id)?.iter().any(|one| one.external_id == external);
            // A ticket may have been referred back to the partner that sent it. That partner then answers it like any
            // other office.
            if !repeated && referral::load_ticket(uow.tx, about)?.can_be_handled_by(HandlingParty::Organisation(office))
            {
                apply_partner_closing_note(uow, &app, (about, office), status, words)?;
                if status != RemoteStatus::Open {
                    return Ok(format!("{id}_closed"));
                }
            }
            let kept = inbound::apply_partner_update(uow, &request, (external.clone(), note.clone()), status, &rules)?
                .refuse()?;
            return Ok(kept.to_string());
        }
        let sent = OutboundRequestId::parse(&id).map(|id| outbound::find_by_id(uow.tx, id)).transpose()?.flatten();
        let sent = sent.filter(|one| one.organisation == office).ok_or(Error::NotFound)?;
        if status == RemoteStatus::Open {
            return Ok(format!("{id}_open"));
        }
        if sent.needs_sending_or_polling() {
            uow.update(&sent.transition_to(OutboundState::Closed, uow.now, uow.today), AuditVerb::Close)?;
            apply_partner_closing_note(uow, &app, (sent.about, office), status, words)?;
        }
        Ok(format!("{id}_closed"))
    })
    .await?;
    Ok(Open311Document::from_updates(vec![DocumentNode::Fields(vec![leaf_field("update_id", update_id)])]))
}
