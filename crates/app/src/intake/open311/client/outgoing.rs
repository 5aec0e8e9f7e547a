//! The content of a request sent to a partner's Open311 server. It contains none of the resident's text, location, map
//! point or photo, because they could not be erased from another system (limit E11). Instead it links to the page where
//! the office can read them after signing in.

use crate::{App, Lang, Result};
use civic::intake::open311::outbound::OutboundRequest;
use civic::intake::referral::{Ticket, TicketId};
use civic::intake::remit::routing_category_for_facility;
use civic::lifecycle::matter::Category;
use civic::people::place::{find_village, format_full_place_name};
use civic::point::GeoPoint;
use store::Tx;
use store::lifecycle::matter;
use store::people::place;

/// The form parameters that create a service request on a partner's Open311 server.
pub(super) struct OutgoingRequest {
    pub(super) category: Category,
    pub(super) description: String,
    pub(super) address: String,
    pub(super) point: Option<GeoPoint>,
    /// The URL of the public picture; empty if there is none.
    pub(super) media: String,
}

pub(super) fn build_outgoing_request(
    tx: &mut Tx<'_>,
    app: &App,
    request: &OutboundRequest,
    ticket: &Ticket,
) -> Result<OutgoingRequest> {
    let (zh, ancestors) = (app.locale(Lang::Zh), place::ancestors(tx, ticket.place)?);
    let base = app.absolute_url_for_tx_county(tx, "")?;
    let (mut lines, mut place, mut media) = (Vec::new(), format_full_place_name(&ancestors), String::new());
    if let Some(danger) =
        store::intake::danger::find_by_need_or_fault(tx, request.about.uuid())?.filter(|one| one.is_open())
    {
        lines.extend([zh.t("open311-out-danger"), zh.enum_label(danger.hazard)]);
    }
    let (category, point, again) = match request.about {
        TicketId::Need(id) => {
            let need = tx.get(id)?;
            let living = matter::get_following_merge(tx, need.matter)?;
            let category = living.categories.first().copied().or(need.category).unwrap_or(Category::Other);
            match living.number.as_ref().filter(|_| need.is_public()) {
                Some(number) => {
                    lines.extend(living.title.iter().chain(&need.public_text).cloned());
                    if living.before.is_some() {
                        media = format!("{base}/m/{number}/photo/1");
                    }
                }
                None => lines.push(zh.t2("open311-out-unsorted", "place", &place, "what", zh.enum_label(category))),
            }
            (category, living.point, need.is_reopened())
        }
        TicketId::Fault(id) => {
            let fault = tx.get(id)?;
            let facility = tx.get(fault.facility)?;
            lines.push(zh.t2("open311-out-fault", "name", &facility.sheet.name, "number", facility.number.to_string()));
            place = format!("{place} {}", facility.sheet.spot);
            (routing_category_for_facility(facility.sheet.kind), facility.sheet.at, fault.is_fault_reopened())
        }
    };
    lines.extend(again.then(|| zh.t("open311-out-again")));
    let reason = ticket.last.as_ref().filter(|step| step.public).and_then(|step| step.reason.as_ref());
    lines.extend(reason.map(|text| zh.t1("matter-reason", "text", text)));
    lines.extend(ticket.due.map(|day| zh.t1("open311-due", "day", zh.format_full_day(&day))));
    let phone = find_village(&ancestors).and_then(|village| village.phone.as_ref());
    lines.extend(phone.map(|phone| zh.t1("open311-out-phone", "phone", phone)));
    lines.push(zh.t1("open311-out-page", "url", format!("{base}/referrals/{}", request.about.uuid())));
    lines.push(zh.t1("open311-number", "id", request.id.to_string()));
    Ok(OutgoingRequest { category, description: lines.join("\n"), address: place, point, media })
}
