//! This module handles the review of the statements that residents added to a conversation.

use super::load_authorised_conversation;
use app::decide::conversation::ConversationWithStatements;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::conversation::{ConversationStep, StatementDeclineReason, StatementState};
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::token::StrEnum;
use store::decide::conversation;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reviewer {
    Committee,
    /// It checks what the committee refused or left unread.
    Supervision,
}

#[derive(Template)]
#[template(path = "decide/conversation/keep.html")]
struct StatementReviewPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    here: String,
    waiting: Vec<(i64, String)>,
    finds: Vec<(String, String)>,
    action: &'static str,
}

fn build_review_page(
    ctx: &RequestContext,
    loaded: &ConversationWithStatements,
    reviewer: Reviewer,
    form: FormState,
) -> Page<StatementReviewPage> {
    let w = ctx.locale();
    let mut finds = vec![(String::new(), w.t("field-choose")), ("show".to_owned(), w.t("conversation-show"))];
    finds.extend(StatementDeclineReason::ALL.iter().map(|fault| (fault.as_str().to_owned(), w.enum_label(*fault))));
    let waiting = loaded
        .statements
        .iter()
        .filter(|one| {
            one.state == StatementState::Waiting && (one.fault.is_none() || reviewer == Reviewer::Supervision)
        })
        .filter(|_| loaded.one.on(ctx.today).allows(ConversationStep::Review));
    Page(StatementReviewPage {
        title: loaded.one.title.clone(),
        here: loaded.href(),
        action: if reviewer == Reviewer::Supervision { "refusals" } else { "look" },
        waiting: waiting
            .map(|one| {
                (
                    one.position,
                    one.fault.map_or_else(
                        || one.text.clone(),
                        |fault| {
                            w.t2("conversation-refused-by-committee", "text", &one.text, "why", w.enum_label(fault))
                        },
                    ),
                )
            })
            .collect(),
        finds,
        form,
        layout: PageLayout::for_place(ctx, &loaded.about.ancestors),
    })
}

pub(super) async fn show_review_form(
    ctx: RequestContext,
    Path(id): Path<String>,
    reviewer: Reviewer,
) -> Result<Response> {
    let (loaded, _) = load_authorised_conversation(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app);
    build_review_page(&ctx, &loaded, reviewer, form).render_ok()
}

/// Approves a statement, or declines it with the rule that it breaks.
pub(super) async fn review_statement(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
    reviewer: Reviewer,
) -> Result<Response> {
    let (loaded, role) = load_authorised_conversation(&ctx, &id).await?;
    let (own, confirms) = (loaded.one.id, reviewer == Reviewer::Supervision);
    let position: i64 = form.value("position").parse().map_err(|_| Error::Malformed)?;
    let found = match form.value("find") {
        "show" => Some(None),
        other => StatementDeclineReason::parse(other).map(Some),
    };
    let Some(found) = found else {
        form.add_error("find", ctx.locale().t("field-choose"));
        return build_review_page(&ctx, &loaded, reviewer, form).render_unprocessable();
    };
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let of = uow.get(own)?;
        of.on(uow.today).check_step(ConversationStep::Review).refuse()?;
        let statements = conversation::list_statements(uow.tx, own)?;
        let one = statements.iter().find(|one| one.position == position).ok_or(Error::NotFound)?;
        let after =
            one.await_second_body(one.approve_or_decline(found).refuse()?, found.is_some(), confirms).refuse()?;
        conversation::update_statement_review_result(uow.tx, own, &after)?;
        uow.update(&of, AuditVerb::Sort)?;
        Ok(format!("/conversations/{own}/{}", if confirms { "refusals" } else { "keep" }))
    })
    .await;
    if let Some(done) = form.catch_refusal_as_field_error(written, "find", &ctx)? {
        return Ok(done);
    }
    build_review_page(&ctx, &loaded, reviewer, form).render_unprocessable()
}
