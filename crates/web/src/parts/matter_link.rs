//! A link that names a matter, and so says its status.

use crate::RequestContext;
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

/// Links the matters of a meeting. One that was merged since stands under its survivor's title and status.
pub async fn link_living_matters(ctx: &RequestContext, matters: &[Matter]) -> app::Result<Vec<Link>> {
    let mut matters = matters.to_vec();
    if matters.iter().any(|matter| matter.merged_into.is_some()) {
        matters =
            ctx.read_transaction(move |tx| Ok(store::lifecycle::matter::follow_merges(tx, matters.clone())?)).await?;
    }

    Ok(matters.iter().filter_map(|matter| link_matter(matter, &ctx.locale())).collect())
}
