//! The site's navigation. Every page belongs to one `MenuEntry`, and each kind of user sees the entries in a few sections.

mod entry;
mod section;
mod view;

pub use entry::MenuEntry;
pub use section::MenuSection;
pub use view::Menu;
