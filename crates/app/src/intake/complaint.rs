//! This module formats the name of the office that handles a complaint.

use crate::Locale;
use civic::intake::complaint::GovernmentLevel;
use civic::people::place::Place;

/// Names the office that handles a complaint after the place at the administrative level `desk`. `ancestors` is the
/// complaint's place and its ancestors.
pub fn format_office_name(desk: GovernmentLevel, ancestors: &[Place], w: &Locale) -> String {
    let place = ancestors.iter().find(|place| place.kind.level() == desk.place_level());
    place.map_or_else(|| w.enum_label(desk), |place| place.name.clone())
}
