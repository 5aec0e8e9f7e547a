//! Lines that link to proposals.

use crate::{ListItemLinkView, RequestContext};
use civic::intake::idea::IdeaLinks;
use civic::intake::proposal::Proposal;

/// A line gives the day and never the support, so that no list reads as a ranking.
pub fn build_proposal_items(rows: &[(IdeaLinks, Proposal)], ctx: &RequestContext) -> Vec<ListItemLinkView> {
    let w = ctx.locale();
    rows.iter()
        .map(|(idea, one)| ListItemLinkView {
            href: format!("/ideas/{}", idea.id),
            name: one.title.clone(),
            text: w.join_list(&[&w.enum_label(one.kind), &w.format_day(&one.since, &ctx.today)]),
        })
        .collect()
}
