//! The map of a place, with its public matters and facilities as numbered pins and as a list.

use crate::lifecycle::matter::build_matter_rows;
use app::list_limits::truncate_to_page;
use app::{Error, Result};
use askama::Template;
use atlas::{MapPoint, Viewport};
use axum::extract::Path;
use axum::response::Response;
use civic::people::place::PlaceCode;
use civic::people::standing::{Action, Visibility};
use civic::point::GeoPoint;
use store::map;
use store::people::place;
use web::map::figure::{BaseMap, MapOverlay, Pin};
use web::map::viewport::{self, PAN_AND_ZOOM_BUTTONS, project_point, viewport_corners};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext};

pub(super) const MAP_SIZE_PIXELS: MapPoint = [360.0, 360.0];
/// Byte budget for the map's SVG paths. With this and the limits below, the whole page stays under 14 KiB compressed.
pub(super) const MAP_SVG_PATH_BYTES_MAX: usize = 9000;
const PINNED_MATTERS_MAX: u32 = 20;
const PINNED_FACILITIES_MAX: u32 = 12;
const LISTED_PLACES_MAX: u32 = 100;
const TITLE_CHARS_MAX: usize = 28;
/// Items closer than this many pixels share a pin, so that a finger can hit each pin.
const PIN_DISTANCE_PIXELS_MIN: f64 = 34.0;

#[derive(Template)]
#[template(path = "map/map.html")]
struct MapPage {
    layout: PageLayout,
    title: String,
    at: String,
    svg: String,
    credit: String,
    view: String,
    moves: Vec<(&'static str, String)>,
    /// The items of each pin.
    lists: Vec<Vec<ListItemLinkView>>,
    more: bool,
    /// Whether the county has uploaded no map layer.
    bare: bool,
    keeps: bool,
    places: Vec<(String, String)>,
}

fn shorten_title(title: &str) -> String {
    civic::text::truncate(title, TITLE_CHARS_MAX)
}

/// Groups items into pins, numbered from north to south. The `bool` of an item is true for a facility.
fn group_into_pins(
    window: &Viewport,
    things: Vec<(GeoPoint, bool, ListItemLinkView)>,
) -> (Vec<Pin>, Vec<Vec<ListItemLinkView>>) {
    let mut groups: Vec<(MapPoint, bool, Vec<ListItemLinkView>)> = Vec::new();
    for (point, facility, item) in things {
        let at = window.map_point_to_pixel(project_point(point));
        match groups.iter_mut().find(|(other, ..)| (other[0] - at[0]).hypot(other[1] - at[1]) < PIN_DISTANCE_PIXELS_MIN)
        {
            Some((_, square, items)) => {
                *square &= facility;
                items.push(item);
            }
            None => groups.push((at, facility, vec![item])),
        }
    }
    groups.sort_by(|one, other| one.0[1].total_cmp(&other.0[1]));
    let pin = |(number, (at, square, items)): (usize, (MapPoint, bool, Vec<ListItemLinkView>))| {
        let href = if let [only] = items.as_slice() { only.href.clone() } else { format!("#pin-{number}") };
        (Pin { at, number, href, square }, items)
    };
    (1..).zip(groups).map(pin).unzip()
}

pub(super) async fn show_map(ctx: RequestContext, Path(code): Path<String>, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (code, today) = (PlaceCode::parse(&code).ok_or(Error::NotFound)?, ctx.today);
    let chosen = Viewport::parse(asked.value("view"), MAP_SIZE_PIXELS)
        .map(|window| viewport::apply_pan_or_zoom(window, asked.value("go")));
    let read = ctx.read_transaction(move |tx| {
        let (ancestors, layers) = (place::get_with_ancestors_by_code(tx, code, today)?, map::list_active_layers(tx)?);
        let own = ancestors.first().cloned().ok_or(store::Error::Missing)?;
        let window = if chosen.is_some() {
            chosen
        } else {
            viewport::find_viewport_for_place(tx, &ancestors, &layers, MAP_SIZE_PIXELS)?
        };
        let (mut base, mut matters, mut facilities) = (None, Vec::new(), Vec::new());
        if let Some(window) = window {
            base = Some(BaseMap::load(tx, &layers, window)?);
            matters = map::list_matters_in_bounds(
                tx,
                viewport::map_content_place_id(&ancestors),
                viewport_corners(&window),
                PINNED_MATTERS_MAX + 1,
            )?;
            facilities = map::list_facilities_in_bounds(
                tx,
                viewport::map_content_place_id(&ancestors),
                viewport_corners(&window),
                PINNED_FACILITIES_MAX + 1,
            )?;
        }
        let below = place::list_children(tx, own.id, today, "", LISTED_PLACES_MAX)?;
        Ok((own, ancestors, below, base, matters, facilities, layers.is_empty()))
    });
    let (own, ancestors, below, base, mut matters, mut facilities, bare) = read.await?;
    let w = ctx.locale();
    let more =
        truncate_to_page(&mut matters, PINNED_MATTERS_MAX) | truncate_to_page(&mut facilities, PINNED_FACILITIES_MAX);
    let mut things = Vec::new();
    for (row, view) in matters.iter().zip(build_matter_rows(&matters, &ctx)) {
        let item = ListItemLinkView {
            href: view.href,
            name: shorten_title(&view.title),
            text: w.join_list(&[&view.state, &view.place]),
        };
        things.extend(row.matter.point.map(|point| (point, false, item)));
    }
    for one in &facilities {
        let text = w.join_list(&[&w.enum_label(one.sheet.kind), &w.enum_label(one.state)]);
        let item = ListItemLinkView { href: format!("/f/{}", one.number), name: shorten_title(&one.sheet.name), text };
        things.extend(one.sheet.at.map(|point| (point, true, item)));
    }
    let (pins, lists) = base.as_ref().map(|base| group_into_pins(&base.window, things)).unwrap_or_default();
    let marks = MapOverlay { own: Some(own.id), pins: &pins, point: None };
    let page = MapPage {
        title: w.t1("map-title", "place", &own.name),
        at: code.to_string(),
        svg: base
            .as_ref()
            .map(|base| base.render_svg(&ctx, &marks, MAP_SVG_PATH_BYTES_MAX))
            .transpose()?
            .unwrap_or_default(),
        credit: base.as_ref().map(BaseMap::attribution).unwrap_or_default(),
        view: base.map(|base| base.window.to_string()).unwrap_or_default(),
        moves: PAN_AND_ZOOM_BUTTONS.iter().map(|(word, ..)| (*word, w.t(&format!("map-go-{word}")))).collect(),
        lists,
        more,
        bare,
        keeps: ancestors.last().is_some_and(|root| ctx.is_allowed(Action::KeepLayers, &[root.id])),
        places: ancestors.iter().skip(1).chain(&below).map(|one| (one.code.to_string(), one.name.clone())).collect(),
        layout: PageLayout::for_place(&ctx, &ancestors),
    };
    Page(page).render_ok()
}
