//! The township says whether what is owed under an overturned resolution is paid or held.

use super::pages::parse_resolution_id;
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::bill::BILL_REASON_CHARS_MAX;
use civic::decide::resolution::{PaymentRuling, PaymentVerdict, Resolution};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use web::parts::resolution::load_resolution_data;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "decide/resolution/ruling.html")]
struct RulingPage {
    layout: PageLayout,
    form: FormState,
    one: Resolution,
    verdicts: Vec<(String, String)>,
}

async fn load_page(ctx: &RequestContext, id: &str) -> Result<(RulingPage, Option<StaffRole>)> {
    let id = parse_resolution_id(id)?;
    let loaded = ctx.read_transaction(move |tx| load_resolution_data(tx, id)).await?;
    let role = ctx.authorise(&loaded.place_path(), loaded.visibility())?;

    let page = RulingPage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors).with_matter(&loaded.matter),
        form: FormState::empty(&ctx.app),
        verdicts: ctx.locale().enum_select_options(PaymentVerdict::ALL),
        one: loaded.resolution,
    };
    Ok((page, role))
}

pub(super) async fn show_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    Page(load_page(&ctx, &id).await?.0).render_ok()
}

pub(super) async fn rule_on_payments(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (page, role) = load_page(&ctx, &id).await?;
    let verdict = form.parse_enum("verdict", &ctx.locale());
    let reason = form.parse_multiline_text("reason", BILL_REASON_CHARS_MAX, &ctx.locale());

    if let Some((verdict, reason)) = verdict.zip(reason) {
        let id = page.one.id;
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let ruled = uow.get(id)?.rule_on_payments(PaymentRuling { verdict, reason: reason.clone() }).refuse()?;
            uow.update(&ruled, AuditVerb::Answer)?;
            Ok(format!("/r/{id}"))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "verdict", &ctx)? {
            return Ok(done);
        }
    }
    Page(RulingPage { form, ..page }).render_unprocessable()
}
