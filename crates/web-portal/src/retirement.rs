//! Retirement notices: the public list, and the operator's page for announcing and cancelling them.

use app::retirement::list_unused_features;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::id::RetirementId;
use civic::people::standing::{Action, Visibility};
use civic::record::AuditVerb;
use civic::retirement::{self as law, RetirableFeature, RetirementNotice};
use civic::token::StrEnum;
use store::{Tx, retirement};
use web::parts::retirement::format_retirement_headline;
use web::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route, Texts, idempotent_write};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/retirements", Action::ReadPublic, MenuEntry::Rules, list_retirement_notices).with_page_caching(),
        Route::get("/operator/retirements", Action::Operate, MenuEntry::Operator, show_manage_page),
        Route::post("/operator/retirements", Action::Operate, announce_feature_retirement)
            .texts(Texts::public("reason alternative").in_templates("retirement/keep")),
        Route::post("/operator/retirements/call-off", Action::Operate, cancel_feature_retirement).no_public_text(),
    ]
}

fn pair_notices_with_headlines(
    ctx: &RequestContext,
    notices: Vec<RetirementNotice>,
) -> Vec<(String, RetirementNotice)> {
    notices.into_iter().map(|one| (format_retirement_headline(&one, &ctx.locale(), ctx.today), one)).collect()
}

#[derive(Template)]
#[template(path = "retirement/list.html")]
struct FeatureRetirementListPage {
    layout: PageLayout,
    notices: Vec<(String, RetirementNotice)>,
}

async fn list_retirement_notices(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let since = ctx.zone.local_day_of(ctx.county.created_at);
    let read = move |tx: &mut Tx<'_>| {
        Ok::<_, Error>([retirement::list_active(tx)?, retirement::list_cancelled_since(tx, since)?].concat())
    };
    let notices = pair_notices_with_headlines(&ctx, ctx.read_transaction(read).await?);
    Page(FeatureRetirementListPage { layout: PageLayout { retirement: None, ..PageLayout::new(&ctx) }, notices })
        .render_ok()
}

#[derive(Template)]
#[template(path = "retirement/keep.html")]
struct ManageRetirementNoticesPage {
    layout: PageLayout,
    form: FormState,
    notices: Vec<(String, RetirementNotice)>,
    proposed: Vec<String>,
    functions: Vec<(String, String)>,
    notice_hint: String,
}

async fn build_manage_page(ctx: &RequestContext, form: FormState) -> Result<Page<ManageRetirementNoticesPage>> {
    let (county, today, w) = (ctx.county.clone(), ctx.today, ctx.locale());
    let read = move |tx: &mut Tx<'_>| {
        Ok::<_, Error>((retirement::list_active(tx)?, list_unused_features(tx, &county, today)?))
    };
    let (standing, unused) = ctx.read_transaction(read).await?;
    let [one, all] =
        [RetirableFeature::Poll, RetirableFeature::Installation].map(|function| i64::from(function.notice_days()));
    Ok(Page(ManageRetirementNoticesPage {
        layout: PageLayout::new(ctx),
        form,
        notices: pair_notices_with_headlines(ctx, standing),
        proposed: unused
            .iter()
            .map(|(function, since)| {
                w.t2("retirement-unused", "what", w.enum_label(*function), "day", w.format_full_day(since))
            })
            .collect(),
        functions: RetirableFeature::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        notice_hint: w.t2("retirement-until-hint", "one", one, "all", all),
    }))
}

async fn show_manage_page(ctx: RequestContext) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let until = ctx.today.period_end(RetirableFeature::Installation.notice_days());
    build_manage_page(&ctx, FormState::empty(&ctx.app).with_value("until", until.to_string())).await?.render_ok()
}

async fn announce_feature_retirement(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let (role, w) = (ctx.authorise_at_any_place()?, ctx.locale());
    let (function, until) = (form.parse_enum::<RetirableFeature>("function", &w), form.parse_day("until", &w));
    let [reason, alternative] =
        ["reason", "alternative"].map(|name| form.parse_multiline_text(name, law::NOTICE_TEXT_CHARS_MAX, &w));
    if let (Some(function), Some(until), Some(reason), Some(alternative)) = (function, until, reason, alternative) {
        let place = ctx.authorised_place().ok_or(Error::Forbidden)?;
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let (id, standing) = (uow.new_id(), retirement::list_active(uow.tx)?);
            let one =
                law::announce_retirement((id, place), function, until, (&reason, &alternative), &standing, uow.today)?;
            uow.insert(&one, AuditVerb::Post)?;
            Ok("/retirements".to_owned())
        })
        .await;
        ctx.app.retirement_notice_cache().invalidate(ctx.county.id);
        if let Some(done) = form.catch_refusal_as_field_error(written, "function", &ctx)? {
            return Ok(done);
        }
    }
    build_manage_page(&ctx, form).await?.render_unprocessable()
}

async fn cancel_feature_retirement(ctx: RequestContext, form: FormState) -> Result<Response> {
    let role = ctx.authorise_at_any_place()?;
    let id = RetirementId::parse(form.value("retirement")).ok_or(Error::Malformed)?;
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let one = uow.get(id)?.cancel_retirement(uow.today).refuse()?;
        uow.update(&one, AuditVerb::Cancel)?;
        Ok("/retirements".to_owned())
    })
    .await;
    ctx.app.retirement_notice_cache().invalidate(ctx.county.id);
    written
}
