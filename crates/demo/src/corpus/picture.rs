//! The demo's pictures of places. They were drawn for this project and show no real place.

/// The bytes of a JPEG file.
pub(crate) type Drawing = &'static [u8];

pub(crate) const FLOODED_LANE: Drawing = include_bytes!("pictures/lane-before.jpg");
pub(crate) const HALF_PAVED_LANE: Drawing = include_bytes!("pictures/lane-now.jpg");
pub(crate) const PAVED_LANE: Drawing = include_bytes!("pictures/lane-done.jpg");
pub(crate) const COVERED_DITCH: Drawing = include_bytes!("pictures/ditch.jpg");
pub(crate) const OPEN_POND: Drawing = include_bytes!("pictures/pond.jpg");
pub(crate) const POND_WITH_RAILING: Drawing = include_bytes!("pictures/pond-steel.jpg");
pub(crate) const POND_WITH_BAMBOO: Drawing = include_bytes!("pictures/pond-bamboo.jpg");
pub(crate) const LOTUS_POND: Drawing = include_bytes!("pictures/lotus.jpg");
pub(crate) const ORCHARD_TRACK: Drawing = include_bytes!("pictures/orchard.jpg");
pub(crate) const RAPE_FIELD: Drawing = include_bytes!("pictures/rape.jpg");
pub(crate) const RICE_FIELD_TRACK: Drawing = include_bytes!("pictures/rice.jpg");
pub(crate) const FERRY_LANDING: Drawing = include_bytes!("pictures/river.jpg");
pub(crate) const TEA_HILL: Drawing = include_bytes!("pictures/tea.jpg");
