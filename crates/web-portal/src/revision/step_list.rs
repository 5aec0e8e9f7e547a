//! The last steps of the reader's own bodies, and what her village has taken back.

use app::list_limits::truncate_to_page;
use app::{Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::id::{NeedId, PlaceId, StepId};
use civic::lifecycle::matter::Matter;
use civic::people::standing::{Action, StaffRole};
use civic::record::{AuditVerb, EntityKind};
use civic::revision::Revision;
use civic::token::StrEnum;
use std::collections::BTreeMap;
use store::lifecycle::privacy;
use store::step::{KeptStep, StepLine, StepSummary};
use store::{RowWithExtraColumn, Tx};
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
    /// For a township: what left public view in its villages.
    made_private: Vec<ListItemLinkView>,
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

struct QuotedNeed {
    id: NeedId,
    path: Vec<PlaceId>,
    words: String,
}

/// A private need has no title, so its first words tell its step apart.
fn quote_private_needs(
    tx: &mut Tx<'_>,
    steps: &[KeptStep],
    ctx: &RequestContext,
) -> Result<BTreeMap<StepId, QuotedNeed>> {
    let mut excerpts = BTreeMap::new();

    for kept in steps.iter().filter(|kept| find_title(&kept.summary).is_empty()) {
        let address = kept.summary.landing.split(['?', '#']).next().unwrap_or_default();
        let Some(id) = address.strip_prefix("/needs/").and_then(NeedId::parse) else { continue };
        let need = tx.get(id)?;
        let path = store::people::place::ancestor_ids(tx, need.place)?;

        let words =
            need.text_excerpt().filter(|_| !need.is_confidential() && ctx.is_allowed(Action::HandleNeeds, &path));
        excerpts.extend(words.map(|words| (kept.step.id, QuotedNeed { id, path, words })));
    }
    Ok(excerpts)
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

/// A committee may take a matter that it typed out of public view, so the level above sees each such matter.
async fn list_made_private(ctx: &RequestContext) -> Result<Vec<ListItemLinkView>> {
    let Some(office) = ctx.list_bodies().into_iter().find(|body| body.role == StaffRole::Township) else {
        return Ok(Vec::new());
    };
    let read = ctx.read_transaction(move |tx| Ok(privacy::list_by_township(tx, office.id.into(), STEPS_PER_PAGE)?));

    let w = ctx.locale();
    let describe = |RowWithExtraColumn(matter, place): RowWithExtraColumn<Matter, String>| ListItemLinkView {
        href: String::new(),
        text: w.join_list(&[&place, &app::lifecycle::matter::format_status(matter.status, &w)]),
        name: matter.private_number.map(|number| number.to_string()).unwrap_or_default(),
    };
    Ok(read.await?.into_iter().map(describe).collect())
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

    let reader = ctx.clone();

    let (mut steps, taken_back, excerpts) = ctx
        .read_transaction(move |tx| {
            let mut steps = Vec::new();
            for body in &bodies {
                steps.extend(store::step::list_by_body(tx, *body, &owner, before, now, STEPS_PER_PAGE + 1)?);
            }

            let seat = bodies.iter().find(|body| matches!(body.role, StaffRole::Committee | StaffRole::Supervision));
            let taken_back =
                seat.map(|body| store::revision::list_taken_back(tx, body.id.into(), STEPS_PER_PAGE)).transpose()?;
            let excerpts = quote_private_needs(tx, &steps, &reader)?;
            Ok((steps, taken_back.unwrap_or_default(), excerpts))
        })
        .await?;

    steps.sort_by_key(|kept| std::cmp::Reverse(kept.step.id));
    steps.dedup_by_key(|kept| kept.step.id);
    let has_more = truncate_to_page(&mut steps, STEPS_PER_PAGE);

    for need in excerpts.values() {
        ctx.log_staff_access_to_names(Action::HandleNeeds, &need.path, [need.id.uuid()]);
    }
    let link = |kept: &KeptStep| {
        build_step_link(
            kept,
            excerpts.get(&kept.step.id).map_or_else(|| find_title(&kept.summary), |need| &need.words),
            ctx,
        )
    };

    let page = StepsPage {
        layout: PageLayout::new(ctx),
        is_done: asked.has_value("done", "1"),
        first: before.map(|_| "/steps".to_owned()),
        next: steps.last().filter(|_| has_more).map(|last| format!("/steps?before={}", last.step.id)),
        steps: steps.iter().map(link).collect(),
        taken_back: taken_back.into_iter().map(|revision| build_taken_back_view(revision, ctx)).collect(),
        made_private: list_made_private(ctx).await?,
        ways,
    };
    Page(page).render_ok()
}
