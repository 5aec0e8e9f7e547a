//! Finds the village or hamlet for a need: the likely one, or a page to choose from.

use super::context::PICKER_PLACES_MAX;
use super::opinion::NeedFormVariant;
use super::raiser::{NeedReporter, choose_form_title_key};
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::id::PlaceId;
use civic::people::place::{Place, PlaceCode, PlaceLevel};
use civic::people::standing::{Action, Visibility};
use store::people::place;
use web::parts::need::is_village_or_hamlet_code;
use web::{Page, PageLayout, RequestContext};

/// Guesses the place from the resident's home, the user's first appointment, or the `place` cookie.
pub(super) async fn guess_place(ctx: &RequestContext, raiser: &NeedReporter) -> Result<Option<PlaceCode>> {
    let known = raiser.resident().and_then(|resident| resident.home.first().copied());
    let post = ctx.signed.as_ref().and_then(|s| s.standings.first()).map(|s| s.place);
    let cookie = ctx.cookie("place").and_then(PlaceCode::parse);
    let today = ctx.today;
    ctx.read_transaction(move |tx| {
        for place in [known, post].into_iter().flatten() {
            let code = tx.get(place)?.code;
            if is_village_or_hamlet_code(&code) {
                return Ok(Some(code));
            }
        }
        let code = cookie.filter(is_village_or_hamlet_code).and_then(|code| place::get_by_code(tx, code, today).ok());
        Ok(code.map(|place| place.code))
    })
    .await
}

struct PlaceLink {
    href: String,
    name: String,
}

#[derive(Template)]
#[template(path = "intake/need/choose.html")]
struct PlacePickerPage {
    layout: PageLayout,
    title: String,
    whole: Option<PlaceLink>,
    places: Vec<PlaceLink>,
    up: Option<PlaceLink>,
}

/// Shows one level of the picker that leads down to a village or hamlet.
pub(super) async fn show_place_picker(
    ctx: &RequestContext,
    raiser: &NeedReporter,
    under: Option<PlaceCode>,
    help: bool,
    kind: &NeedFormVariant,
) -> Result<Response> {
    let today = ctx.today;
    let (ancestors, places) = ctx
        .read_transaction(move |tx| {
            let own = match under.and_then(|code| place::get_by_code(tx, code, today).ok()) {
                Some(place) if place.kind.level() != PlaceLevel::Hamlet => place,
                _ => place::get_root(tx)?,
            };
            let places = place::list_children(tx, own.id, today, "", PICKER_PLACES_MAX)?;
            Ok((place::ancestors(tx, own.id)?, places))
        })
        .await?;
    if help {
        ctx.authorise_at_any_place()?;
    } else {
        ctx.authorise(&[], Visibility::Public)?;
    }
    let (base, query) = (raiser.form_path(), kind.query_suffix());
    let view = |place: &Place, key: &str| PlaceLink {
        href: format!("{base}?{key}={}{query}", place.code),
        name: place.name.clone(),
    };
    let own = ancestors.first().ok_or(Error::NotFound)?;
    let w = ctx.locale();
    // Offer a helper only the places where they may raise a need.
    let above: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    let open = |place: &Place| {
        let path: Vec<PlaceId> = [place.id].into_iter().chain(above.iter().copied()).collect();
        !help
            || ctx.principal().standings.is_empty()
            || !is_village_or_hamlet_code(&place.code)
            || ctx.is_allowed(Action::HelpRaise, &path)
    };
    let page = PlacePickerPage {
        title: w.t(choose_form_title_key(raiser, kind)),
        whole: (is_village_or_hamlet_code(&own.code) && open(own)).then(|| PlaceLink {
            href: format!("{base}?at={}{query}", own.code),
            name: w.t1("need-whole-village", "name", &own.name),
        }),
        places: places
            .iter()
            .filter(|p| open(p))
            .map(|p| view(p, if is_village_or_hamlet_code(&p.code) { "at" } else { "under" }))
            .collect(),
        up: ancestors.get(1).map(|place| view(place, "under")),
        layout: PageLayout::for_place(ctx, &ancestors),
    };
    Page(page).render_ok()
}
