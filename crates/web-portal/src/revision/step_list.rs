//! The last steps of the reader's own bodies, and what her village has taken back.

use app::list_limits::truncate_to_page;
use app::{Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::id::StepId;
use civic::people::standing::StaffRole;
use civic::record::{AuditVerb, EntityKind};
use civic::revision::Revision;
use civic::token::StrEnum;
use store::step::{KeptStep, StepLine, StepSummary};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, staff_role_label};

const STEPS_PER_PAGE: u32 = 20;

struct TakenBackView {
    what: String,
    meta: String,
    reason: String,
}

#[derive(Template)]
#[template(path = "revision/steps.html")]
struct StepsPage {
    layout: PageLayout,
    is_done: bool,
    steps: Vec<ListItemLinkView>,
    first: Option<String>,
    next: Option<String>,
    taken_back: Vec<TakenBackView>,
    ways: Vec<String>,
}

fn name_line(line: &StepLine, w: &Locale) -> String {
    let noun = EntityKind::parse(&line.noun).map(|noun| w.enum_label(noun)).unwrap_or_default();

    // Most nouns name their states after themselves, and a state says more than a verb.
    let state = line
        .new_state
        .as_ref()
        .and_then(|state| w.try_translate(&format!("{}-state-{state}", line.noun.replace('_', "-"))));
    let verb = state.or_else(|| AuditVerb::parse(&line.verb).map(|verb| w.enum_label(verb))).unwrap_or_default();
    w.t2("revision-label", "noun", noun, "field", verb)
}

/// Leaves out that the matter's stage followed, and counts equal lines.
pub(super) fn describe_lines(summary: &StepSummary, w: &Locale) -> Vec<String> {
    let only_follows = |line: &StepLine| {
        let moves_stage = matches!(AuditVerb::parse(&line.verb), Some(AuditVerb::Open | AuditVerb::Change));
        line.noun == EntityKind::Matter.as_str() && moves_stage && summary.lines.len() > 1
    };
    let shown = summary.lines.iter().filter(|line| !only_follows(line));
    let texts: Vec<_> = shown.map(|line| w.join_list(&[&name_line(line, w), &line.title])).collect();

    let count = |run: &[String]| match run {
        [text] => text.clone(),
        _ => w.t2("step-times", "what", run.first().cloned().unwrap_or_default(), "n", run.len()),
    };
    texts.chunk_by(String::eq).map(count).collect()
}

/// Most steps move their matter on as well, which says least about them.
fn find_main_line(summary: &StepSummary) -> Option<&StepLine> {
    summary.lines.iter().min_by_key(|line| line.noun == EntityKind::Matter.as_str())
}

/// It quotes no title, because the history outlives the words that were struck.
pub(super) fn name_step(summary: &StepSummary, w: &Locale) -> String {
    find_main_line(summary).map(|line| name_line(line, w)).unwrap_or_default()
}

fn find_title(summary: &StepSummary) -> &str {
    let mut titles = find_main_line(summary).into_iter().chain(&summary.lines).map(|line| line.title.as_str());
    titles.find(|title| !title.is_empty()).unwrap_or_default()
}

pub(super) fn build_step_link(kept: &KeptStep, title: &str, ctx: &RequestContext) -> ListItemLinkView {
    let w = ctx.locale();

    ListItemLinkView {
        href: format!("/steps/{}", kept.step.id),
        name: w.t1(
            if kept.summary.is_taken_back { "step-name-again" } else { "step-name" },
            "what",
            name_step(&kept.summary, &w),
        ),
        text: w.join_list(&[title.trim_end_matches('。'), &w.format_timestamp(&kept.step.at, &ctx.zone, &ctx.today)]),
    }
}

fn build_taken_back_view(revision: Revision, ctx: &RequestContext) -> TakenBackView {
    let w = ctx.locale();
    TakenBackView {
        meta: w.join_list(&[&w.format_day(&revision.on, &ctx.today), &staff_role_label(&w, revision.role)]),
        what: revision.before.unwrap_or_default(),
        reason: revision.reason.map(|reason| w.t1("step-because", "reason", reason)).unwrap_or_default(),
    }
}

pub(super) async fn show_steps(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_any_body()?;
    render_steps(&ctx, &asked, Vec::new()).await
}

pub(super) async fn render_steps(ctx: &RequestContext, asked: &FormState, ways: Vec<String>) -> Result<Response> {
    let bodies = ctx.list_bodies();
    let owner = ctx.idempotency_key_owner();
    let before = StepId::parse(asked.value("before"));
    let now = ctx.now;

    let (mut steps, taken_back) = ctx
        .read_transaction(move |tx| {
            let mut steps = Vec::new();
            for body in &bodies {
                steps.extend(store::step::list_by_body(tx, *body, &owner, before, now, STEPS_PER_PAGE + 1)?);
            }

            let seat = bodies.iter().find(|body| matches!(body.role, StaffRole::Committee | StaffRole::Supervision));
            let taken_back =
                seat.map(|body| store::revision::list_taken_back(tx, body.id.into(), STEPS_PER_PAGE)).transpose()?;
            Ok((steps, taken_back.unwrap_or_default()))
        })
        .await?;

    steps.sort_by_key(|kept| std::cmp::Reverse(kept.step.id));
    steps.dedup_by_key(|kept| kept.step.id);
    let has_more = truncate_to_page(&mut steps, STEPS_PER_PAGE);

    let page = StepsPage {
        layout: PageLayout::new(ctx),
        is_done: asked.has_value("done", "1"),
        first: before.map(|_| "/steps".to_owned()),
        next: steps.last().filter(|_| has_more).map(|last| format!("/steps?before={}", last.step.id)),
        steps: steps.iter().map(|kept| build_step_link(kept, find_title(&kept.summary), ctx)).collect(),
        taken_back: taken_back.into_iter().map(|revision| build_taken_back_view(revision, ctx)).collect(),
        ways,
    };
    Page(page).render_ok()
}
