//! Residents' own proposals and petitions (`docs/reference/proposals.md`).

mod page;
mod review;
mod send;
mod signatures;
mod slip;
mod take_up;

use app::{Error, Result};
use civic::id::IdeaId;
use civic::intake::idea::IdeaLinks;
use civic::intake::proposal::Proposal;
use civic::people::opening::AccessedDataKind;
use civic::people::standing::{Action, StaffRole};
use civic::record::EntityKind;
use store::Tx;
use web::parts::place::{EntityWithPlace, load_authorised_entity};
use web::{MenuEntry, RequestContext, Route, StoredText, Texts, WayBack};

pub(crate) use slip::render_proposal_state;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/ideas/new", Action::SayWeToo, MenuEntry::Needs, send::show_form),
        Route::post("/ideas/new", Action::SayWeToo, send::submit_proposal).no_public_text(),
        Route::get("/ideas/{id}", Action::ReadPublic, MenuEntry::Needs, page::show_proposal),
        Route::post("/ideas/{id}/support", Action::SayWeToo, page::give_or_withdraw_support).no_public_text(),
        Route::get("/ideas/{id}/review", Action::ClearText, MenuEntry::Needs, review::show_form),
        Route::post("/ideas/{id}/review", Action::ClearText, review::review_proposal)
            .texts(Texts::stored(StoredText::Draft(EntityKind::Idea))),
        Route::get("/ideas/{id}/signatures", Action::HandleComplaints, MenuEntry::Needs, signatures::list_signers)
            .always_logged(AccessedDataKind::Roll),
        Route::post("/ideas/{id}/signatures", Action::HandleComplaints, signatures::confirm_signatures)
            .way_back(WayBack::Final("way-back-own"))
            .no_public_text(),
        Route::get("/ideas/{id}/option", Action::PrepareTopic, MenuEntry::Needs, take_up::show_form),
        Route::post("/ideas/{id}/option", Action::PrepareTopic, take_up::take_up_proposal)
            .texts(Texts::public("title words benefits pays upkeep feasibility").in_templates("intake/proposal/")),
        Route::post("/s/{code}/appeal", Action::RaiseNeed, slip::appeal_to_county).no_public_text(),
    ]
}

type PlacedProposal = EntityWithPlace<(IdeaLinks, Proposal)>;

fn load_proposal(tx: &mut Tx<'_>, id: IdeaId) -> Result<PlacedProposal> {
    let idea = tx.get(id)?;
    let one = idea.proposal.clone().ok_or(Error::NotFound)?;
    let at = one.place;
    EntityWithPlace::load(tx, (idea, one), at)
}

fn load_shown_proposal(tx: &mut Tx<'_>, id: IdeaId) -> Result<PlacedProposal> {
    Some(load_proposal(tx, id)?).filter(|loaded| loaded.noun.1.is_shown()).ok_or(Error::NotFound)
}

async fn load_authorised_proposal(ctx: &RequestContext, id: &str) -> Result<(PlacedProposal, Option<StaffRole>)> {
    load_authorised_entity(ctx, IdeaId::parse(id).ok_or(Error::NotFound)?, load_shown_proposal).await
}
