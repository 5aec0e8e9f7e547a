//! Features shared by all five stages of a matter: the matter itself, its photos and the staff task lists.

pub mod code;
pub mod digest;
pub mod matter;
pub mod picture;
pub mod privacy;
pub mod result;
pub mod status;
pub mod work;
