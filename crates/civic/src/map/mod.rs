//! The county's map: its layers, and the matching of outlines to places (docs/reference/photos-and-maps.md). The geometry
//! code is in the crate `atlas`.

pub mod layer;
pub mod outline;
