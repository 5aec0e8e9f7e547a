//! The invented texts of the demo county: places, names, association branches, village offices, and stories of
//! residents' requests.
//!
//! Everything here is made up. Names are combined from common surnames and given names and refer to nobody. The texts
//! set the tone of the whole product: what is wrong, where, who is affected, who does what by when. They avoid
//! officialese, politics, belief, origin, illness, reward and punishment; tests enforce that.
//!
//! To add a story, add one `DemoStory` to the file of its subject, in everyday spoken language. If a neighbour would
//! raise it too, give it two phrasings by different people: the demo turns them into duplicate needs.

pub mod announcement;
pub mod body;
mod care;
mod culture;
mod drainage;
mod farming;
mod light;
pub mod name;
pub mod narrative;
pub mod network;
mod other;
pub mod phrase;
pub(crate) mod picture;
pub mod place;
mod power;
pub(crate) mod programme_works;
pub mod result_name;
mod road;
mod safety;
mod school;
pub(crate) mod small_job;
pub mod story;
mod thing;
mod waste;
mod water;

use story::{DemoStory, VillageTerrain};

/// All demo scenarios (stories), in the order of their source files.
pub fn all_stories() -> impl Iterator<Item = &'static DemoStory> {
    [
        road::ROAD_DEMO_STORIES,
        water::WATER_DEMO_STORIES,
        drainage::DRAINAGE_DEMO_STORIES,
        light::LIGHTING_DEMO_STORIES,
        waste::WASTE_DEMO_STORIES,
        safety::SAFETY_DEMO_STORIES,
        care::CARE_DEMO_STORIES,
        school::SCHOOL_DEMO_STORIES,
        culture::CULTURE_DEMO_STORIES,
        farming::FARMING_DEMO_STORIES,
        power::ELECTRICITY_DEMO_STORIES,
        other::OTHER_CATEGORY_DEMO_STORIES,
    ]
    .into_iter()
    .flatten()
}

/// The demo scenarios (stories) that fit the given terrain.
pub fn stories_for_terrain(ground: VillageTerrain) -> impl Iterator<Item = &'static DemoStory> {
    all_stories().filter(move |story| story.ground == VillageTerrain::Any || story.ground == ground)
}

#[cfg(test)]
mod tests;
