//! Names the next step of setting up a new county, township or village.

use app::Result;
use civic::people::place::{Place, PlaceLevel};
use civic::people::standing::Action;
use store::intake::duty_phone;
use store::people::setup;
use web::{ListItemLinkView, RequestContext};

/// The first missing step that the user may take at `place`.
pub(super) async fn find_next_step(ctx: &RequestContext, place: &Place) -> Result<Option<ListItemLinkView>> {
    let id = place.id;
    if place.kind.level() == PlaceLevel::Hamlet || !ctx.is_allowed(Action::ArrangePlaces, &[id]) {
        return Ok(None);
    }
    let (done, duty) = ctx
        .read_transaction(move |tx| {
            Ok((setup::load_progress(tx, id)?, duty_phone::find_by_organisation_or_place(tx, id.uuid())?))
        })
        .await?;
    let (href, name, text) = match place.kind.level() {
        // A village that has its roll has chosen to do without hamlets.
        _ if !done.has_child_places && !done.has_households => {
            ("/places".to_owned(), "setup-places", "setup-places-text")
        }
        PlaceLevel::Village if !done.has_households => {
            (format!("/roll/import?village={}", place.code), "setup-roll", "setup-roll-text")
        }
        PlaceLevel::Village if place.phone.is_none() => {
            ("/places/phone".to_owned(), "office-phone", "office-phone-text")
        }
        _ if duty.is_none_or(|duty| duty.phone.is_none()) => {
            ("/duty-phones".to_owned(), "noun-duty_phone", "setup-duty-phone-text")
        }
        PlaceLevel::Village => (format!("/p/{}/leaflet", place.code), "leaflet-title", "setup-leaflet-text"),
        // Last, because a county may begin with a few villages and leave this step open.
        PlaceLevel::County | PlaceLevel::Township if done.unstaffed_child_place.is_some() => {
            ("/standings".to_owned(), "setup-staff", "setup-staff-text")
        }
        _ => return Ok(None),
    };
    let w = ctx.locale();
    Ok(Some(ListItemLinkView {
        href,
        name: w.t(name),
        text: w.t1(text, "place", done.unstaffed_child_place.unwrap_or_default()),
    }))
}
