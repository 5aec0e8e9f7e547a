//! Names the next step of setting up a new county, township or village.

use app::Result;
use civic::id::PlaceId;
use civic::people::place::{Place, PlaceLevel};
use civic::people::standing::Action;
use store::people::setup::{self, SetupProgress};
use web::{ListItemLinkView, RequestContext};

pub(super) async fn load_progress(ctx: &RequestContext, place: PlaceId) -> Result<SetupProgress> {
    ctx.read_transaction(move |tx| Ok(setup::load_progress(tx, place)?)).await
}

/// The first missing step that the user may take at `place`.
pub(super) async fn find_next_step(ctx: &RequestContext, place: &Place) -> Result<Option<ListItemLinkView>> {
    let level = place.kind.level();
    if level == PlaceLevel::Hamlet || !ctx.is_allowed(Action::ArrangePlaces, &[place.id]) {
        return Ok(None);
    }

    let progress = load_progress(ctx, place.id).await?;
    // A village that has its roll has chosen to do without hamlets.
    let lacks_places = !progress.has_child_places && !progress.has_households;
    let lacks_book = level == PlaceLevel::Village && !progress.has_cashbook && !place.declines_cashbook;
    let start = format!("/p/{}/start", place.code);

    let (href, name, text) = match level {
        _ if lacks_places && lacks_book => (start, "start-title", "setup-start-text"),
        _ if lacks_places => ("/places".to_owned(), "setup-places", "setup-places-text"),
        PlaceLevel::Village if !progress.has_households => {
            (format!("/roll/import?village={}", place.code), "setup-roll", "setup-roll-text")
        }
        _ if lacks_book && (place.phone.is_none() || !progress.has_duty_phone) => {
            (start, "start-title", "setup-phones-text")
        }
        _ if lacks_book => (start, "cash-open", "setup-book-text"),
        PlaceLevel::Village if place.phone.is_none() => {
            ("/places/phone".to_owned(), "office-phone", "office-phone-text")
        }
        _ if !progress.has_duty_phone => ("/duty-phones".to_owned(), "noun-duty_phone", "setup-duty-phone-text"),
        PlaceLevel::Village => (format!("/p/{}/leaflet", place.code), "leaflet-title", "setup-leaflet-text"),
        // Last, because a county may begin with a few villages and leave this step open.
        PlaceLevel::County | PlaceLevel::Township if progress.unstaffed_child_place.is_some() => {
            ("/standings".to_owned(), "setup-staff", "setup-staff-text")
        }
        _ => return Ok(None),
    };

    let w = ctx.locale();
    let text = w.t1(text, "place", progress.unstaffed_child_place.unwrap_or_default());
    Ok(Some(ListItemLinkView { href, name: w.t(name), text }))
}
