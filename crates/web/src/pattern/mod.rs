//! The typed parts from which pages are built. A page hands them data, and they write the markup.
//!
//! Their style is `office.css`, which `PageLayout::with_office_style` links. A template prints a part with `{{ part }}`.

mod board;
mod gallery;
mod head;
mod leaflets;

pub use board::{Board, BoardPage, Figure, Part, PartWidth};
pub use gallery::{Card, CardFace, Diptych, Gallery, GallerySize, Pager};
pub use head::{Fold, Head, Link, Tag, TagKind};
pub use leaflets::{Leaflet, LeafletFace, Leaflets, WholeList, WholeListPage};

/// Their templates escape every text that they are given.
macro_rules! html_safe {
    ($($part:ty),+) => { $(impl askama::filters::HtmlSafe for $part {})+ };
}
html_safe!(Board, Diptych, Figure, Gallery, Head, Pager, Tag);
