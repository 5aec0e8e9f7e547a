//! This module renders the section of a matter's page that shows the public totals of lists pasted from a group
//! chat.

use super::target::accepts_informal_poll;
use app::Result;
use askama::Template;
use civic::decide::option::TopicOption;
use civic::decide::sounding::StrawPoll;
use civic::id::PlaceId;
use civic::lifecycle::matter::Matter;
use civic::people::standing::Action;
use store::decide::sounding;
use store::lifecycle::matter_parts::{find_parts, load_if};
use web::RequestContext;
use web_decide::meeting::chat_sums::{StrawPollsSection, describe_straw_poll};

/// Renders the totals of the lists pasted from a group chat, for a matter's page.
pub(crate) async fn render_informal_poll_totals(
    ctx: &RequestContext,
    matter: &Matter,
    options: &[TopicOption],
    path: &[PlaceId],
) -> Result<String> {
    let (id, w) = (matter.id, ctx.locale());
    let all = ctx
        .read_transaction(move |tx| Ok(load_if(find_parts(tx, id)?.straw_polls, || sounding::list_by_matter(tx, id))?))
        .await?;
    let about = |one: &StrawPoll| match one.about.option {
        Some(id) => {
            options.iter().find(|option| option.id == id && option.is_active()).map(|option| option.title.clone())
        }
        None => Some(w.t("sounding-whole")),
    };
    let hands = all.iter().filter_map(|one| Some((about(one)?, describe_straw_poll(one, ctx)))).collect();
    let number =
        matter.number.as_ref().filter(|_| accepts_informal_poll(matter) && ctx.is_allowed(Action::HoldTalk, path));
    Ok(StrawPollsSection { w, coming: None, hands, paste: number.map(|number| format!("/m/{number}/chat-list")) }
        .render()?)
}
