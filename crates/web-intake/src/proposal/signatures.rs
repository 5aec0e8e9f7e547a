//! The township's check of the names under a petition.

use super::{load_authorised_proposal, load_shown_proposal};
use app::intake::proposal::load_support_threshold;
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::IdeaId;
use civic::intake::proposal::ProposalStep;
use civic::record::AuditVerb;
use civic::steps::Steps;
use store::intake::proposal;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

#[derive(Template)]
#[template(path = "intake/proposal/signatures.html")]
struct SignaturesPage {
    layout: PageLayout,
    form: FormState,
    id: IdeaId,
    title: String,
    signers: Vec<(String, String)>,
}

/// Nobody reads the names before there are enough of them, or after the check.
pub(super) async fn list_signers(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_proposal(&ctx, &id).await?;
    let (id, one) = (loaded.noun.0.id, &loaded.noun.1);
    if !one.on(ctx.today).allows(ProposalStep::CheckNames) {
        return Ok(redirect_see_other(&format!("/ideas/{id}")));
    }
    // The opening is logged for the village. A row for each signer would outlive the list, and be the list.
    let signers = ctx.read_transaction(move |tx| Ok(proposal::list_signers(tx, id)?)).await?;
    let signers = signers
        .into_iter()
        .map(|(who, name, home)| (who.to_string(), format!("{} {home}", name.unwrap_or_default())))
        .collect();
    Page(SignaturesPage {
        layout: loaded.page_layout(&ctx),
        form: FormState::empty(&ctx.app),
        id,
        title: one.title.clone(),
        signers,
    })
    .render_ok()
}

pub(super) async fn confirm_signatures(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let ((loaded, role), rules) = (load_authorised_proposal(&ctx, &id).await?, ctx.app.rules(ctx.county.id).await?);
    let (id, typed) = (loaded.noun.0.id, form.clone());
    idempotent_write(&ctx, role, &form, move |uow| {
        let ((idea, one), mut valid, mut struck) = (load_shown_proposal(uow.tx, id)?.noun, 0, 0);
        for (who, ..) in proposal::list_signers(uow.tx, id)? {
            if typed.has_value("struck", &who.to_string()) {
                proposal::delete_support(uow.tx, id, who)?;
                struck += 1;
            } else {
                valid += 1;
            }
        }
        let after = one
            .record_name_check((valid, struck), load_support_threshold(uow.tx, &rules, &one, uow.today)?, uow.today)
            .refuse()?;
        if after.checked.is_some() {
            proposal::delete_all_support(uow.tx, id)?;
        }
        proposal::save(uow, &idea, after, AuditVerb::Confirm)?;
        Ok(format!("/ideas/{id}"))
    })
    .await
}
