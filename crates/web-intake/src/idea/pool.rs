//! The public list of a place's published ideas, each with its outcome.

use super::links::describe_idea_outcome;
use app::list_limits::truncate_to_page;
use app::{Error, Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::id::IdeaId;
use civic::lifecycle::code::PublicNumber;
use civic::people::place::find_village;
use civic::people::standing::{Action, Visibility};
use civic::time::Day;
use store::intake::idea::{self, ListedIdea, NamedMatter};
use store::lifecycle::matter;
use web::parts::place::read_at_requested_place;
use web::parts::proposal::build_proposal_items;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext};

const IDEAS_PER_PAGE: u32 = 20;
/// Maximum length of a text excerpt in the list, in characters.
const EXCERPT_CHARS_MAX: usize = 80;

struct IdeaRowView {
    number: String,
    title: String,
    text: String,
    about: String,
    state: String,
}

#[derive(Template)]
#[template(path = "intake/idea/pool.html")]
struct IdeaListPage {
    layout: PageLayout,
    title: String,
    code: String,
    lines: Vec<IdeaRowView>,
    first: Option<String>,
    next: Option<String>,
    proposals: Vec<ListItemLinkView>,
    older_proposals: Option<String>,
    unshown: Option<String>,
    may_propose: bool,
}

fn build_row_view(one: &ListedIdea, w: &Locale, today: Day) -> Option<IdeaRowView> {
    let (need, NamedMatter { number, title, status }) = (&one.need, one.own.clone().filter(|_| one.need.is_public())?);
    let text = need.public_text.as_deref().filter(|text| *text != title).unwrap_or_default();
    let given = one.given_for.as_ref().map(|given| w.t1("idea-given-for", "title", &given.title));
    let outcome = one.became.as_ref().map(|became| describe_idea_outcome(became, w));
    let outcome = outcome.or_else(|| app::intake::need::format_adoption(need, w));

    Some(IdeaRowView {
        text: text.chars().take(EXCERPT_CHARS_MAX).chain(text.chars().nth(EXCERPT_CHARS_MAX).map(|_| '…')).collect(),
        about: w.join_list(&[&w.format_day(&need.raised, &today), &given.unwrap_or_default()]),
        state: w.join_list(&[&app::lifecycle::matter::format_status(status, w), &outcome.unwrap_or_default()]),
        number,
        title,
    })
}

pub(super) async fn list_ideas(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after = PublicNumber::parse(asked.value("after")).ok();
    let paged = after.is_some();
    let (places, mut rows) = read_at_requested_place(&ctx, &asked, move |tx, own, _| {
        let after = after.as_ref().map(|number| matter::get_by_number(tx, number)).transpose()?;
        Ok(idea::list_published(tx, own.id, after.map(|one| one.id), IDEAS_PER_PAGE + 1)?)
    })
    .await?;
    let (w, own) = (ctx.locale(), places.first().ok_or(Error::NotFound)?);
    let (more, here) = (truncate_to_page(&mut rows, IDEAS_PER_PAGE), format!("/ideas?at={}", own.code));
    let last = rows.last().and_then(|one| one.own.as_ref()).filter(|_| more);
    let (at, village, today, before) =
        (own.id, find_village(&places).unwrap_or(own).id, ctx.today, IdeaId::parse(asked.value("before")));
    let (mut proposals, (waiting, declined)) = ctx
        .read_transaction(move |tx| {
            Ok((
                store::intake::proposal::list_shown(tx, at, before, IDEAS_PER_PAGE + 1)?,
                store::intake::proposal::count_unshown(tx, village, today)?,
            ))
        })
        .await?;
    let has_older = truncate_to_page(&mut proposals, IDEAS_PER_PAGE);
    Page(IdeaListPage {
        older_proposals: proposals.last().filter(|_| has_older).map(|(last, _)| format!("{here}&before={}", last.id)),
        proposals: build_proposal_items(&proposals, &ctx),
        unshown: (waiting + declined > 0).then(|| {
            let parts =
                [("proposals-waiting", waiting), ("proposals-declined", declined)].into_iter().filter(|(_, n)| *n > 0);
            parts.map(|(key, n)| w.t1(key, "n", n)).collect::<Vec<_>>().join(" ")
        }),
        may_propose: ctx.should_show_button(Action::SayWeToo, &[village]),
        title: w.t1("ideas-of", "name", &own.name),
        code: own.code.to_string(),
        lines: rows.iter().filter_map(|one| build_row_view(one, &w, ctx.today)).collect(),
        next: last.map(|last| format!("{here}&after={}", last.number)),
        first: paged.then_some(here),
        layout: PageLayout::for_place(&ctx, &places),
    })
    .render_ok()
}
