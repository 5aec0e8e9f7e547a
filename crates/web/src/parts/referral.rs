//! This module loads a ticket (a need or a fault) and redirects the office that handles it to the referral page.

use crate::{RequestContext, redirect_see_other};
use app::{Error, Result};
use axum::response::Response;
use civic::id::PlaceId;
use civic::intake::complaint::GovernmentLevel;
use civic::intake::referral::Ticket;
use civic::people::standing::Action;
use store::Tx;
use store::intake::referral::{self, TicketId};
use store::people::place;
use uuid::Uuid;

/// Loads the ticket with this id, and its place path, innermost first.
pub fn load_ticket_and_path(tx: &mut Tx<'_>, id: Uuid) -> Result<(TicketId, Ticket, Vec<PlaceId>)> {
    let about = referral::resolve_ticket_id(tx, id)?;
    let ticket = referral::load_ticket(tx, about)?;
    let path = place::ancestor_ids(tx, ticket.place)?;
    Ok((about, ticket, path))
}

/// Redirects a user from an office or a higher level, who was denied the committee's page of a need or fault, to its
/// referral page. Other users get the error `refused`.
pub async fn redirect_office_user_to_referral(ctx: &RequestContext, id: &str, refused: Error) -> Result<Response> {
    let Ok(id) = Uuid::parse_str(id) else { return Err(refused) };
    let Ok((_, ticket, path)) = ctx.read_transaction(move |tx| load_ticket_and_path(tx, id)).await else {
        return Err(refused);
    };
    let has_left_village = ticket.last.is_some() || ticket.lowest_desk != GovernmentLevel::Village;
    let above = (ticket.public || ticket.danger || has_left_village) && ctx.is_allowed(Action::StepIn, &path);
    if above || ticket.organisation().is_some_and(|office| ctx.is_acting_for_organisation(office)) {
        return Ok(redirect_see_other(&format!("/referrals/{id}")));
    }
    Err(refused)
}
