//! This module renders the printable answers to objections.

use super::target::{ObjectionTargetId, load_authorised_target};
use app::Result;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::objection::ObjectionState;
use store::decide::objection;
use web::parts::objection::{ObjectionView, build_objection_views};
use web::parts::place::format_letterhead;
use web::{Page, PageLayout, RequestContext};

#[derive(Template)]
#[template(path = "decide/objection/answers.html")]
struct AnswersPrintPage {
    layout: PageLayout,
    back: String,
    organ: String,
    title: String,
    number: String,
    answers: Vec<ObjectionView>,
}

/// Prints the answers, to be posted next to the original notice for people who objected on paper.
pub(super) async fn print_answers<T: ObjectionTargetId>(
    ctx: RequestContext,
    Path(id): Path<String>,
) -> Result<Response> {
    let (hung, _) = load_authorised_target::<T>(&ctx, &id).await?;
    let what = hung.hanging.what;
    let objections = ctx.read_transaction(move |tx| Ok(objection::list_by_target(tx, what)?)).await?;
    let w = ctx.locale();
    // Number all objections before dropping the unanswered ones, so that the numbers match the web page.
    let views = build_objection_views(&objections, &w, ctx.today, false);
    let answers = views
        .into_iter()
        .zip(&objections)
        .filter(|(_, one)| one.state == ObjectionState::Answered)
        .map(|(view, _)| view)
        .collect();
    let page = AnswersPrintPage {
        back: hung.page_href(),
        organ: format_letterhead(&hung.ancestors),
        title: hung
            .matter
            .as_ref()
            .filter(|_| !hung.is_overturned())
            .map_or_else(|| hung.summary(&w), |one| one.title.clone().unwrap_or_default()),
        number: hung.matter_number(),
        answers,
        layout: PageLayout::new(&ctx).with_print_style("sheet rows"),
    };
    Page(page).render_ok()
}
