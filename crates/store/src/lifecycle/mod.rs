//! Queries shared by all five stages: the matter itself, its photos and the staff task lists.

pub mod consultation;
pub mod matter;
pub mod matter_counts;
mod matter_few;
pub mod matter_parts;
pub mod picture;
pub mod privacy;
pub mod result;
pub mod stages;
pub mod status;
pub mod work;
