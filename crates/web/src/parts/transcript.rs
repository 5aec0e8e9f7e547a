//! The form on which staff transcribe a voice note. Shared by needs, objections, questions and faults.

use crate::{FormState, Page, PageLayout, RequestContext, idempotent_write};
use app::Result;
use askama::Template;
use axum::response::Response;
use civic::people::standing::StaffRole;
use store::UnitOfWork;

#[derive(Template)]
#[template(path = "intake/transcript.html")]
struct TranscriptPage {
    layout: PageLayout,
    form: FormState,
    href: String,
}

/// Saves the transcript in the form field `heard` by calling `write`, and redirects to `href`, the item's staff page.
/// The caller must authorise the request.
pub async fn save_transcript<F>(
    ctx: &RequestContext,
    role: Option<StaffRole>,
    form: FormState,
    href: String,
    write: F,
) -> Result<Response>
where
    F: Fn(&mut UnitOfWork<'_, '_>, &str) -> Result<()> + Send + 'static,
{
    let (heard, to) = (form.value("heard").to_owned(), href.clone());
    let written = idempotent_write(ctx, role, &form, move |uow| write(uow, &heard).map(|()| to.clone())).await;
    form.respond_or_redisplay_form(written, "heard", ctx, async |form| {
        Ok(Page(TranscriptPage { layout: PageLayout::new(ctx), form, href }))
    })
    .await
}
