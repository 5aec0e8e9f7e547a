//! Offers and wants (牵线搭桥, `docs/reference/offers.md`).

mod board;
mod introduce;
mod own;
mod post;

use app::{Error, Locale, Result};
use axum::response::Response;
use civic::build::resource::ResourceSide;
use civic::id::{ResidentId, ResourceId};
use civic::people::place::Place;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::retirement::RetirableFeature;
use store::UnitOfWork;
use store::build::resource::ListedResource;
use store::people::place;
use web::{FormState, MenuEntry, RequestContext, Route, Texts, idempotent_write};

pub(super) use board::list_project_wants;

const OFFER_TEXTS: Texts = Texts::public("description").in_templates("build/resource/post");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/offers", Action::ReadPublic, MenuEntry::Offers, board::show_board),
        Route::get("/offers/new", Action::Contribute, MenuEntry::Offers, post::show_offer_form),
        Route::post("/offers/new", Action::Contribute, post::post_offer).texts(OFFER_TEXTS),
        Route::get("/offers/own", Action::Contribute, MenuEntry::Offers, own::list_own_offers),
        Route::post("/offers/own", Action::Contribute, own::answer_or_withdraw).no_public_text(),
        Route::get("/offers/want", Action::PlanProject, MenuEntry::Offers, post::show_want_form),
        Route::post("/offers/want", Action::PlanProject, post::post_want)
            .texts(OFFER_TEXTS)
            .retires_with(RetirableFeature::Installation),
        Route::get("/offers/{id}", Action::ReadPublic, MenuEntry::Offers, introduce::show_resource),
        Route::post("/offers/{id}", Action::PlanProject, introduce::act_on_want).no_public_text(),
    ]
}

/// The township of a place with these ancestors, or the county for the county.
fn find_area(ancestors: &[Place]) -> Result<&Place> {
    ancestors.iter().rev().nth(1).or(ancestors.last()).ok_or(Error::NotFound)
}

/// Says who offers or what wants. A resident has no name here, and no place below the township.
fn describe_party(listed: &ListedResource, w: &Locale) -> String {
    match (&listed.title, listed.one.side) {
        (Some(title), ResourceSide::Offer) => w.format_title(title),
        (Some(title), ResourceSide::Want) => w.join_list(&[&listed.place_name, &w.format_title(title)]),
        (None, _) => w.t1("offer-by-resident", "place", &listed.place_name),
    }
}

/// The user's place with its ancestors, and the resident if it is no organisation that offers.
async fn load_offerer(ctx: &RequestContext) -> Result<(Vec<Place>, Option<ResidentId>)> {
    ctx.authorise(&[], Visibility::Public)?;
    let (home, resident) = match ctx.acting_organisation() {
        Some(own) => (own.place, None),
        None => (*ctx.principal().home.first().ok_or(Error::Forbidden)?, Some(ctx.require_acting_resident_id()?)),
    };
    Ok((ctx.read_transaction(move |tx| Ok(place::ancestors(tx, home)?)).await?, resident))
}

/// Writes in an organisation's name. A resident's entry has no account, because it would outlive the offer.
async fn write_as_offerer(
    ctx: &RequestContext,
    form: &FormState,
    write: impl Fn(&mut UnitOfWork<'_, '_>) -> Result<String> + Send + 'static,
) -> Result<Response> {
    match ctx.acting_organisation() {
        Some(_) => idempotent_write(ctx, Some(StaffRole::Organisation), form, write).await,
        None => idempotent_write(&ctx.to_anonymous(), None, form, write).await,
    }
}

/// `None` unless a helper acts.
fn compute_helper_digest(ctx: &RequestContext, offer: ResourceId) -> Option<String> {
    ctx.signed.as_ref()?.helped.as_ref()?;
    web::parts::caster::compute_login_fingerprint(ctx, offer.uuid()).ok().map(|digest| civic::hex::encode_hex(&digest))
}
