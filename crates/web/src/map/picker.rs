//! A map picker for any form. Render `{{ map::picker(v, f) }}` from `map/parts.html`, and call `read_picked_point` when
//! the form arrives.
//!
//! Without JavaScript, every click in the picker submits the form: `read_picked_point` applies the click and marks the
//! form as unfinished, so it is redisplayed with all its input. With JavaScript, only the picker's fields are sent, to
//! `render_picker_fragment`.

use super::figure::{BaseMap, MapOverlay};
use super::viewport::{self, PAN_AND_ZOOM_BUTTONS, project_point, viewport_around_point};
use crate::{FormState, Page, RequestContext};
use app::{Locale, Result};
use askama::Template;
use atlas::{MapPoint, Viewport, round_to_i64};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use civic::people::place::PlaceCode;
use civic::people::standing::Visibility;
use civic::point::GeoPoint;
use store::map;
use store::people::place;

/// The picker's size in CSS pixels. The style sheet fixes the same size, because browsers report taps in CSS pixels. It
/// fits a 320-pixel screen.
const PICKER_SIZE_PIXELS: MapPoint = [288.0, 320.0];
const PICKER_SVG_PATH_BYTES_MAX: usize = 4500;
/// Below this zoom a finger covers more than 100 metres, so a tap also zooms in.
const PRECISE_TAP_ZOOM_MIN: i64 = 16;
/// A picked point more than this many metres outside the county's map layers is refused, because it would only reveal
/// where a migrant worker lives.
const DISTANCE_OUTSIDE_COUNTY_METRES_MAX: f64 = 100_000.0;

/// The state of the map picker after a click. The default is closed.
#[derive(Clone, Debug, Default)]
pub struct MapPicker {
    pub open: bool,
    /// Whether the form was submitted by a click in the picker. If so, the picker gets the focus on the redisplayed
    /// page.
    pub pressed: bool,
    pub point: Option<GeoPoint>,
    /// The map's viewport, encoded for a hidden field. Empty, like `svg`, if there is nothing to draw.
    pub view: String,
    pub svg: String,
    pub credit: String,
    pub moves: Vec<(&'static str, String)>,
    tiles: bool,
}

/// Makes the picker of a new form open around a point instead of showing the whole place.
pub fn open_picker_near(form: FormState, at: Option<GeoPoint>) -> FormState {
    form.with_value("map_near", at.map(|at| at.to_string()).unwrap_or_default())
}

/// Returns the pixel that was tapped on the map. Activating the map by keyboard reports (0, 0), which is treated as the
/// centre.
fn read_tapped_pixel(form: &FormState) -> Option<MapPoint> {
    let number = |name: &str, max: f64| form.value(name).parse::<f64>().ok().filter(|n| (0.0..=max).contains(n));
    let at = [number("map_tap.x", PICKER_SIZE_PIXELS[0])?, number("map_tap.y", PICKER_SIZE_PIXELS[1])?];
    Some(if at == [0.0, 0.0] { PICKER_SIZE_PIXELS.map(|side| side / 2.0) } else { at })
}

/// Returns the point picked in a form, if any, and attaches any error to the picker.
///
/// After a click in the picker, `FormState::is_valid` is false and later errors are dropped: redisplay the form, as for
/// any error. Call this after `save_photos`, so that a refused photo is still reported.
pub async fn read_picked_point(ctx: &RequestContext, form: &mut FormState) -> Result<Option<GeoPoint>> {
    let (go, tap, w) = (form.value("map_go").to_owned(), read_tapped_pixel(form), ctx.locale());
    let pressed = !go.is_empty() || !form.value("map_tap.x").is_empty();
    let mut window = Viewport::parse(form.value("map_view"), PICKER_SIZE_PIXELS).filter(|_| go != "here");
    let mut written = if go == "clear" { "" } else { form.value("map_point").trim() }.to_owned();
    if let (Some(shown), Some(pixel)) = (window, tap) {
        let at = shown.pixel_to_map_point(pixel);
        written = viewport::unproject_point(at).to_string();
        window = Some(if shown.zoom() < PRECISE_TAP_ZOOM_MIN {
            shown.pan_and_zoom(at, (PRECISE_TAP_ZOOM_MIN - shown.zoom()).min(3))
        } else {
            shown
        });
    }
    if !pressed && written.is_empty() && window.is_none() {
        return Ok(None);
    }
    let (given, near) = (GeoPoint::parse(&written), GeoPoint::parse(form.value("map_near")));
    let (code, today) = (PlaceCode::parse(form.value("map_at")), ctx.today);
    let read = ctx.read_transaction(move |tx| {
        let layers = map::list_active_layers(tx)?;
        let reach = viewport::layer_bounds(&layers)
            .map(|bounds| atlas::widen_bounds(bounds, DISTANCE_OUTSIDE_COUNTY_METRES_MAX));
        let point = given.filter(|at| {
            let [x, y] = project_point(*at).map(round_to_i64);
            reach.is_none_or(|[left, top, right, bottom]| (left..=right).contains(&x) && (top..=bottom).contains(&y))
        });
        let mut window = window
            .or(point.or(near).map(|at| viewport_around_point(at, PICKER_SIZE_PIXELS)))
            .map(|own| viewport::apply_pan_or_zoom(own, &go));
        if window.is_none() {
            let ancestors = match code {
                Some(code) => place::get_with_ancestors_by_code(tx, code, today)?,
                None => vec![place::get_root(tx)?],
            };
            window = viewport::find_viewport_for_place(tx, &ancestors, &layers, PICKER_SIZE_PIXELS)?;
        }
        Ok((point, window.map(|window| BaseMap::load(tx, &layers, window)?.with_facility_landmarks(tx)).transpose()?))
    });
    let (point, base) = read.await?;
    if point.is_none() && !written.is_empty() {
        form.add_error("map", w.t("map-pick-far"));
    }
    let mut picker = MapPicker { open: true, pressed, point, ..MapPicker::default() };
    if let Some(base) = base {
        picker.svg = base.render_svg(ctx, &MapOverlay { point, ..MapOverlay::default() }, PICKER_SVG_PATH_BYTES_MAX)?;
        (picker.view, picker.credit, picker.tiles) = (base.window.to_string(), base.attribution(), base.has_tiles());
        picker.moves = PAN_AND_ZOOM_BUTTONS.iter().map(|(word, ..)| (*word, w.t(&format!("map-go-{word}")))).collect();
    }
    form.picker = picker;
    Ok(point)
}

#[derive(Template)]
#[template(path = "map/fragment.html")]
struct PickerFragment {
    w: Locale,
    form: FormState,
}

/// Renders the picker's inner HTML after one click. It writes nothing, but is a POST so that the coordinates appear in
/// no log.
pub async fn render_picker_fragment(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    read_picked_point(&ctx, &mut form).await?;
    // If the page was served without a map, its content security policy blocks the tiles. Respond with 204, so that
    // the script submits the whole form instead.
    if form.picker.tiles && form.value("map_view").is_empty() {
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    Page(PickerFragment { w: ctx.locale(), form }).render_ok()
}
