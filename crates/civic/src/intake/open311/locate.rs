//! Finds the village or hamlet of a request from its address or its point.

use crate::id::PlaceId;
use crate::people::place::{Place, PlaceLevel};
use crate::point::GeoPoint;
use std::collections::HashMap;

/// How far from a point a facility may be and still determine its place (about two kilometres).
pub const LANDMARK_RADIUS_MICRODEGREES: i64 = 18_000;

pub fn is_village_or_hamlet(place: &Place) -> bool {
    matches!(place.kind.level(), PlaceLevel::Village | PlaceLevel::Hamlet)
}

/// Finds the village or hamlet named in an address. Returns `None` if it names none, or matches several villages
/// equally.
pub fn find_place_in_address(address: &str, places: &[Place]) -> Option<PlaceId> {
    let address: String = address.split_whitespace().collect();
    let by_id: HashMap<PlaceId, &Place> = places.iter().map(|one| (one.id, one)).collect();
    let said = |one: &Place| {
        one.kind.level() != PlaceLevel::County
            && [one.name.as_str(), one.official_name()].iter().any(|name| address.contains(name))
    };
    let line = |id: PlaceId| -> Vec<&Place> {
        std::iter::successors(by_id.get(&id).copied(), |one| by_id.get(&one.parent?).copied()).take(4).collect()
    };
    let found: Vec<&Place> = places.iter().filter(|one| said(one)).collect();
    // Ignore a matching hamlet if the address names a village or township that the hamlet is not in.
    let contradicted = |above: &Place| !said(above) && found.iter().any(|one| one.kind.level() == above.kind.level());
    let mut fitting: Vec<(usize, Vec<&Place>)> = found
        .iter()
        .filter(|one| is_village_or_hamlet(one))
        .map(|one| line(one.id))
        .filter(|ancestors| !ancestors.iter().any(|one| contradicted(one)))
        .map(|ancestors| (ancestors.iter().filter(|one| said(one)).map(|one| one.name.len()).sum(), ancestors))
        .collect();
    let longest = fitting.iter().map(|(length, _)| *length).max()?;
    fitting.retain(|(length, _)| *length == longest);
    let (_, first) = fitting.first()?;
    let shared = |one: &Place| fitting.iter().all(|(_, ancestors)| ancestors.iter().any(|own| own.id == one.id));
    first.iter().find(|one| is_village_or_hamlet(one) && shared(one)).map(|one| one.id)
}

/// Finds the place of the nearest landmark within `LANDMARK_RADIUS_MICRODEGREES`.
pub fn find_nearest_place(
    point: GeoPoint,
    landmarks: impl IntoIterator<Item = (PlaceId, GeoPoint)>,
) -> Option<PlaceId> {
    // Scale longitude by 7/8, the length of a degree of longitude relative to latitude at 30 degrees north.
    let square = |at: GeoPoint| ((at.lon - point.lon) * 7 / 8).pow(2) + (at.lat - point.lat).pow(2);
    let near = landmarks.into_iter().map(|(place, at)| (square(at), place));
    near.filter(|(square, _)| *square <= LANDMARK_RADIUS_MICRODEGREES.pow(2)).min().map(|(_, place)| place)
}
