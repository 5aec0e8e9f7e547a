//! The page of a conversation.

use super::load_authorised_conversation;
use app::decide::conversation::analysis;
use app::decide::conversation::verdict::{VERDICT_HEADINGS, judge_statement};
use app::decide::conversation::{ConversationWithStatements, describe_conversation_state};
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::conversation::{ConversationStep, StanceCounts, Statement, StatementState};
use civic::people::place::format_full_place_name;
use civic::people::standing::Action;
use civic::steps::Steps;
use store::decide::conversation;
use web::parts::restore_notice::describe_extension_on_page;
use web::{FormState, Page, PageLayout, RequestContext, download_response};

/// Maximum number of statements that describe one group.
const SECTION_STATEMENTS_MAX: usize = 6;

/// A statement with its totals.
struct StatementView {
    text: String,
    said: String,
    /// Agree, disagree and total counts, for the chart.
    parts: (u32, u32, u32),
}

/// A section of the result page: a heading and its statements.
struct StatementSectionView {
    title: String,
    statements: Vec<StatementView>,
}

#[derive(Template)]
#[template(path = "decide/conversation/conversation.html")]
struct ConversationPage {
    layout: PageLayout,
    number: String,
    place: String,
    title: String,
    said: String,
    extension: Option<String>,
    parts: Vec<StatementSectionView>,
    /// Statements that too few people answered.
    few: Vec<String>,
    too_few: String,
    groups: Option<String>,
    picture: Option<String>,
    file: Option<String>,
    asked: Vec<String>,
    declined: Vec<(String, usize)>,
    answer: Option<String>,
    keep: Option<String>,
    thanks: bool,
    added: bool,
}

fn build_statement_view(w: &Locale, one: &Statement, sums: StanceCounts) -> StatementView {
    let [agree, disagree, pass] = sums;
    let drawn = app::list_limits::clamp_for_chart;
    StatementView {
        text: one.text.clone(),
        said: w.t3("conversation-sums", "agree", agree, "disagree", disagree, "pass", pass),
        parts: (drawn(agree), drawn(disagree), drawn(agree + disagree + pass)),
    }
}

/// Lists every counted statement under its verdict, and then what sets each group apart.
fn build_sections(
    w: &Locale,
    statements: &[Statement],
    answer: Option<&analysis::OpinionAnalysis>,
) -> Vec<StatementSectionView> {
    let view = |position: i64| {
        let one = statements.iter().find(|one| one.position == position)?;
        Some(build_statement_view(w, one, one.sums?))
    };
    let judged: Vec<_> = statements
        .iter()
        .filter(|one| one.state == StatementState::Shown)
        .filter_map(|one| one.sums.map(|sums| (judge_statement(one.position, sums, answer), one, sums)))
        .collect();
    let mut parts = Vec::from(VERDICT_HEADINGS.map(|(verdict, heading)| {
        let statements: Vec<_> = judged
            .iter()
            .filter(|(own, ..)| *own == verdict)
            .map(|(_, one, sums)| build_statement_view(w, one, *sums))
            .collect();
        StatementSectionView { title: w.t1(heading, "n", statements.len()), statements }
    }));
    if let Some(answer) = answer.filter(|answer| answer.groups.len() > 1) {
        for group in &answer.groups {
            let own = answer.representative.iter().filter(|one| one.group == group.id).take(SECTION_STATEMENTS_MAX);
            let own = own.filter_map(|one| {
                let mut said = view(one.statement)?;
                let key = if one.direction == "agree" { "conversation-more-yes" } else { "conversation-more-no" };
                said.said = w.t(key);
                Some(said)
            });
            let title = w.t2("conversation-group", "id", group.id.to_string(), "n", group.size);
            parts.push(StatementSectionView { title, statements: own.collect() });
        }
    }
    parts.retain(|part| !part.statements.is_empty());
    parts
}

async fn load_result(ctx: &RequestContext, loaded: &ConversationWithStatements) -> Result<Option<(String, String)>> {
    if loaded.one.public_outcome().is_none() {
        return Ok(None);
    }
    let id = loaded.one.id;
    ctx.read_transaction(move |tx| Ok(conversation::find_result(tx, id)?)).await
}

pub(super) async fn show_conversation(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_conversation(&ctx, &id).await?;
    let (w, today, path, one) = (ctx.locale(), ctx.today, loaded.place_and_ancestor_ids(), &loaded.one);
    let files = load_result(&ctx, &loaded).await?;
    let answer = files.as_ref().map(|(result, _)| analysis::parse_analysis(result)).transpose()?;
    let shown = || loaded.statements.iter().filter(|one| one.state == StatementState::Shown);
    let declined = |fault: &civic::decide::conversation::StatementDeclineReason| {
        let n = loaded
            .statements
            .iter()
            .filter(|one| one.fault == Some(*fault) && one.state == StatementState::Declined)
            .count();
        (n > 0).then(|| (w.enum_label(*fault), n))
    };
    let (open, here) = (one.on(today).allows(ConversationStep::Answer), loaded.href());
    let unreviewed = loaded.statements.iter().filter(|one| !open && one.state == StatementState::Waiting).count();
    let page = ConversationPage {
        number: loaded.about.number(),
        place: format_full_place_name(&loaded.about.ancestors),
        title: one.title.clone(),
        said: describe_conversation_state(one, &w, today),
        extension: one.extension.map(|extension| describe_extension_on_page(&ctx, extension, one.until)),
        parts: build_sections(&w, &loaded.statements, answer.as_ref()),
        few: shown()
            .filter(|said| one.public_outcome().is_some() && said.sums.is_none())
            .map(|said| said.text.clone())
            .collect(),
        too_few: app::small_counts::too_few_responses_label(&w),
        groups: answer.as_ref().map(|answer| match answer.groups.len() {
            0 | 1 => w.t("conversation-one-group"),
            n => w.t1("conversation-groups", "n", n),
        }),
        picture: files.as_ref().filter(|(_, svg)| !svg.is_empty()).map(|_| format!("{here}/map.svg")),
        file: files.as_ref().map(|_| format!("{here}/result.json")),
        asked: if one.outcome.is_none() { shown().map(|one| one.text.clone()).collect() } else { Vec::new() },
        declined: civic::token::StrEnum::ALL
            .iter()
            .filter_map(declined)
            .chain((unreviewed > 0).then(|| (w.t("conversation-unreviewed"), unreviewed)))
            .collect(),
        answer: (open && ctx.should_show_button(Action::JoinConversation, &path)).then(|| format!("{here}/answer")),
        keep: ctx.may_take(&one.on(today), ConversationStep::Review, &path).then(|| format!("{here}/keep")),
        thanks: open && asked.has_value("said", "1"),
        added: asked.has_value("added", "1"),
        layout: PageLayout::for_place(&ctx, &loaded.about.ancestors).with_matter(&loaded.about.matter),
    };
    Page(page).render_ok()
}

/// Serves the anonymous analysis as JSON.
pub(super) async fn download_result(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_conversation(&ctx, &id).await?;
    let (result, _) = load_result(&ctx, &loaded).await?.ok_or(Error::NotFound)?;
    Ok(download_response("result.json", "application/json", result.into_bytes()))
}

/// Serves the chart of opinion groups as SVG. Cells with fewer than ten people are omitted.
pub(super) async fn download_opinion_map(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_conversation(&ctx, &id).await?;
    let (_, picture) = load_result(&ctx, &loaded).await?.filter(|(_, svg)| !svg.is_empty()).ok_or(Error::NotFound)?;
    Ok(download_response("map.svg", "image/svg+xml", picture.into_bytes()))
}
