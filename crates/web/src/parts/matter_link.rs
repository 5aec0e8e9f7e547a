//! A link that names a matter, and so says its status.

use crate::pattern::Link;
use app::Locale;
use app::lifecycle::matter::format_status;
use civic::lifecycle::matter::Matter;

/// `None` for a private matter. A merged one has no status of its own.
pub fn link_matter(matter: &Matter, w: &Locale) -> Option<Link> {
    let (number, title) = (matter.number.as_ref()?, matter.title.as_ref()?);
    let status = if matter.merged_into.is_none() { format_status(matter.status, w) } else { String::new() };

    Some(Link::new(format!("/m/{number}"), w.join_list(&[&format!("{number} {title}"), &status])))
}
