//! This module holds the survey logic and timeline events of a matter's evaluation stage, and the `MatterWithPlace`
//! type.

pub mod survey;
pub mod timeline;

use civic::id::PlaceId;
use civic::lifecycle::matter::Matter;
use civic::people::place::Place;

/// A matter with its place and that place's ancestors.
pub struct MatterWithPlace {
    pub matter: Matter,
    /// The matter's place and its ancestors, innermost first.
    pub ancestors: Vec<Place>,
}

impl MatterWithPlace {
    /// Ids of the place and its ancestors, for authorisation.
    pub fn place_and_ancestor_ids(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }
    /// The matter's public number, or an empty string.
    pub fn number(&self) -> String {
        self.matter.number.as_ref().map(ToString::to_string).unwrap_or_default()
    }
    pub fn title(&self) -> String {
        self.matter.title.clone().unwrap_or_default()
    }
}
