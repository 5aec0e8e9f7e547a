//! The committee ends a discussion that leads to no work, and says why.

use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::topic::end_discussion;
use civic::lifecycle::matter::MatterStep;
use civic::record::AuditVerb;
use civic::steps::Steps;
use store::decide::{meeting, topic};
use web::parts::matter::load_authorised_matter;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "decide/topic/ending.html")]
struct EndingPage {
    layout: PageLayout,
    form: FormState,
    number: String,
    is_possible: bool,
}

async fn build_page(ctx: &RequestContext, number: &str, form: FormState) -> Result<Page<EndingPage>> {
    let (about, _) = load_authorised_matter(ctx, number).await?;
    let id = about.matter.id;
    let meetings = ctx.read_transaction(move |tx| Ok(meeting::list_by_matter(tx, id)?)).await?;

    Ok(Page(EndingPage {
        layout: PageLayout::for_place(ctx, &about.ancestors).with_matter(&about.matter),
        form,
        number: about.number(),
        is_possible: about.matter.allows(MatterStep::EndDiscussion)
            && !meetings.iter().any(|meeting| meeting.state.is_ahead()),
    }))
}

pub(super) async fn show_ending_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    build_page(&ctx, &number, FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn end_matters_discussion(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (about, role) = load_authorised_matter(&ctx, &number).await?;
    let (id, next) = (about.matter.id, format!("/m/{}", about.number()));
    let reason = form.value("reason").to_owned();

    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let matter = uow.get(id)?;
        let (topics, meetings) = (topic::list_by_matter(uow.tx, id)?, meeting::list_by_matter(uow.tx, id)?);
        let new_id = uow.new_id();
        let (dropped, closed) = end_discussion(&matter, (&topics, &meetings), &reason, new_id, uow.today).refuse()?;

        if dropped.id == new_id {
            uow.insert(&dropped, AuditVerb::End)?;
        } else {
            uow.update(&dropped, AuditVerb::End)?;
        }
        uow.update(&closed, AuditVerb::Close)?;
        Ok(next.clone())
    })
    .await;

    match form.catch_refusal_as_field_error(written, "reason", &ctx)? {
        Some(done) => Ok(done),
        None => build_page(&ctx, &number, form).await?.render_unprocessable(),
    }
}
