//! A proposal's state on its author's slip, and the appeal.

use crate::idea::IdeaReader;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::conversation::StatementState;
use civic::id::IdeaId;
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::Need;
use civic::intake::proposal::{Proposal, ProposalRefusal};
use civic::lifecycle::code::ReceiptCode;
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use web::parts::need::find_receipt_kind_by_code;
use web::{FormState, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "intake/proposal/slip.html")]
struct ProposalStateSection {
    layout: PageLayout,
    form: FormState,
    text: String,
    link: Option<(IdeaId, &'static str)>,
    /// The slip's code, if its holder can appeal.
    appeal: Option<String>,
}

pub(crate) fn render_proposal_state(
    ctx: &RequestContext,
    need: &Need,
    id: IdeaId,
    one: &Proposal,
    reader: IdeaReader,
) -> Result<String> {
    let w = ctx.locale();
    let level = if one.state == StatementState::Waiting { one.find_reviewing_level(ctx.today) } else { one.desk };
    let who = w.t(match level {
        GovernmentLevel::Village => "work-who-supervision",
        GovernmentLevel::Township => "work-who-township",
        GovernmentLevel::County => "work-who-county",
    });
    let (text, link) = match (one.state, one.fault) {
        (StatementState::Waiting, _) => (w.t1("proposal-waits", "who", who), None),
        (StatementState::Shown, _) => (w.t("proposal-is-shown"), Some((id, "proposal-see"))),
        (StatementState::Declined, Some(fault)) => (
            w.t2("proposal-declined", "who", who, "why", w.enum_label(fault)),
            one.twin.map(|twin| (twin, "proposal-see-twin")),
        ),
        (StatementState::Declined, None) => return Ok(String::new()),
    };
    // The staff's page of the need shows this section too, and must not learn the code.
    let appeal =
        (reader == IdeaReader::SlipHolder && one.appeal(ctx.today).is_ok()).then(|| need.code.to_digit_string());
    Ok(ProposalStateSection { layout: PageLayout::new(ctx), form: FormState::empty(&ctx.app), text, link, appeal }
        .render()?)
}

pub(super) async fn appeal_to_county(
    ctx: RequestContext,
    Path(code): Path<String>,
    form: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = ReceiptCode::parse(&code).map_err(|_| Error::NotFound)?;
    find_receipt_kind_by_code(&ctx, code).await?.ok_or(Error::NotFound)?;
    idempotent_write(&ctx.to_anonymous(), None, &form, move |uow| {
        let need = store::intake::need::get_by_receipt_code(uow.tx, code)?;
        let idea = store::intake::idea::find_by_need(uow.tx, need.id)?.ok_or(ProposalRefusal::NoAppeal).refuse()?;
        let after =
            idea.proposal.as_ref().ok_or(ProposalRefusal::NoAppeal).and_then(|one| one.appeal(uow.today)).refuse()?;
        store::intake::proposal::save(uow, &idea, after, AuditVerb::Object)?;
        Ok(format!("/s/{}", need.code.to_digit_string()))
    })
    .await
}
