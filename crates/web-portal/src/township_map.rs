//! The outlines of a county's townships, as a map to choose one by.

use app::Result;
use atlas::{DrawStyle, DrawableGeometry};
use civic::people::place::{Place, PlaceLevel};
use store::Tx;

const MAP_PATH_BYTES_MAX: usize = 8000;

pub(crate) struct TownshipOutline {
    pub(crate) place: Place,
    pub(crate) svg: String,
}

/// Draws each child that has a border. `ancestors` is the place and its ancestors. A township's villages would be too small for
/// a finger, so only a county has this map.
pub(crate) fn load_township_outlines(
    tx: &mut Tx<'_>,
    ancestors: &[Place],
    children: &[Place],
    size_pixels: atlas::MapPoint,
) -> Result<Vec<TownshipOutline>> {
    let Some(county) = ancestors.first().filter(|own| own.kind.level() == PlaceLevel::County) else {
        return Ok(Vec::new());
    };
    let layers = store::map::list_active_layers(tx)?;
    if layers.is_empty() {
        return Ok(Vec::new());
    }
    let Some(window) = web::map::viewport::find_viewport_for_place(tx, ancestors, &layers, size_pixels)? else {
        return Ok(Vec::new());
    };
    let outlines = store::map::list_child_outlines(tx, county.id, window.visible_geometry_query().detail)?;

    let draw = |child: &Place| {
        let own = outlines.iter().filter(|(place, _)| *place == child.id);
        let pieces: Vec<_> =
            own.map(|(_, bytes)| DrawableGeometry { pen: DrawStyle::Own, name: Some(&child.name), bytes }).collect();
        // `atlas` gives this style a quarter of the budget.
        let bytes_max = 4 * (MAP_PATH_BYTES_MAX / children.len());
        (!pieces.is_empty())
            .then(|| TownshipOutline { place: child.clone(), svg: atlas::render_svg(&window, &pieces, &[], bytes_max) })
    };
    Ok(children.iter().filter_map(draw).collect())
}
