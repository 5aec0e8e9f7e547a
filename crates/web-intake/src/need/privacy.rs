//! Takes a household's affair out of public view: its raiser on her slip, the township on her request, or the committee
//! that entered it.

use super::slip::{parse_need_receipt_code, show_slip_errors};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::Response;
use civic::intake::need::{Need, SubmissionChannel};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::lifecycle::privacy::PrivacyRefusal;
use civic::people::standing::{StaffRole, Visibility};
use civic::time::Day;
use store::Tx;
use store::intake::need;
use store::lifecycle::{matter, privacy};
use web::parts::matter::load_authorised_matter;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Says why the holder of this need's slip cannot take `living` out of public view.
pub(super) fn find_raisers_obstacle(
    tx: &mut Tx<'_>,
    need: &Need,
    living: &Matter,
    today: Day,
) -> Result<Option<PrivacyRefusal>> {
    if let Err(refusal) = privacy::check_may_become_private(tx, living, Some(need))? {
        return Ok(Some(refusal));
    }
    Ok((!need::is_slip_first_hand(tx, need, today)?).then_some(PrivacyRefusal::NotOwnSlip))
}

fn find_staffs_obstacle(tx: &mut Tx<'_>, matter: &Matter, role: Option<StaffRole>) -> Result<Option<PrivacyRefusal>> {
    let obstacle = privacy::check_may_become_private(tx, matter, None)?.err();
    if obstacle.is_some() || role != Some(StaffRole::Committee) {
        return Ok(obstacle);
    }

    match need::list_by_matter(tx, matter.id)?.first().filter(|need| need.via != SubmissionChannel::Site) {
        Some(entered) => Ok(privacy::check_may_become_private(tx, matter, Some(entered))?.err()),
        None => Ok(Some(PrivacyRefusal::RaisersChoice)),
    }
}

pub(super) async fn make_own_matter_private(
    ctx: RequestContext,
    Path(code): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let code = parse_need_receipt_code(&ctx, &code).await?;
    if !form.has_value("own_affair", "1") {
        form.add_error("own_affair", ctx.locale().t("privacy-unsure"));
        return show_slip_errors(&ctx, code, form).await;
    }

    let written = idempotent_write(&ctx.to_anonymous(), None, &form, move |uow| {
        let need = need::get_by_receipt_code(uow.tx, code)?;
        let living = matter::get_following_merge(uow.tx, need.matter)?;
        find_raisers_obstacle(uow.tx, &need, &living, uow.today)?.map_or(Ok(()), Err).refuse()?;

        privacy::make_private(uow, living.id)?;
        Ok(format!("/s/{}", code.to_digit_string()))
    })
    .await;
    match form.catch_refusal_as_field_error(written, "own_affair", &ctx)? {
        Some(done) => Ok(done),
        None => show_slip_errors(&ctx, code, form).await,
    }
}

#[derive(Template)]
#[template(path = "intake/need/privacy.html")]
struct PrivacyPage {
    layout: PageLayout,
    form: FormState,
    number: String,
}

async fn build_page(ctx: &RequestContext, number: &str, form: FormState) -> Result<Page<PrivacyPage>> {
    let (about, role) = load_authorised_matter(ctx, number).await?;
    let matter = about.matter.clone();
    let obstacle = ctx.read_transaction(move |tx| find_staffs_obstacle(tx, &matter, role)).await?;

    Ok(Page(PrivacyPage {
        layout: PageLayout::for_place(ctx, &about.ancestors).with_matter(&about.matter).barring("hide", &obstacle),
        number: about.number(),
        form,
    }))
}

pub(super) async fn show_privacy_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    build_page(&ctx, &number, FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn make_matter_private_on_request(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (about, role) = match load_authorised_matter(&ctx, &number).await {
        // A form that is sent twice finds its matter gone.
        Err(error) if is_private(&ctx, &number, &error).await? => {
            ctx.authorise_at_any_place()?;
            return Ok(web::redirect_see_other(&format!("/m/{}", PublicNumber::parse(&number).refuse()?)));
        }
        loaded => loaded?,
    };
    if !form.has_value("own_affair", "1") {
        form.add_error("own_affair", ctx.locale().t("privacy-unsure"));
        return build_page(&ctx, &number, form).await?.render_unprocessable();
    }

    let id = about.matter.id;
    let page = format!("/m/{}", about.number());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let matter = uow.get(id)?;
        find_staffs_obstacle(uow.tx, &matter, role)?.map_or(Ok(()), Err).refuse()?;

        privacy::make_private(uow, id)?;
        Ok(page.clone())
    })
    .await;
    form.respond_or_redisplay_form(written, "own_affair", &ctx, async |form| build_page(&ctx, &number, form).await)
        .await
}

/// Whether a matter is missing because it left public view.
async fn is_private(ctx: &RequestContext, number: &str, error: &Error) -> Result<bool> {
    let Some(number) = PublicNumber::parse(number).ok().filter(|_| error.status() == StatusCode::NOT_FOUND) else {
        return Ok(false);
    };
    ctx.read_transaction(move |tx| Ok(privacy::is_private_number(tx, &number)?)).await
}

#[derive(Template)]
#[template(path = "intake/need/left.html")]
struct PrivateNumberPage {
    layout: PageLayout,
    number: String,
}

/// Answers for the number of a matter that left public view, which old posters still bear. Otherwise returns `error`.
pub async fn explain_private_number(ctx: &RequestContext, number: &str, error: Error) -> Result<Response> {
    if !is_private(ctx, number, &error).await? {
        return Err(error);
    }

    ctx.authorise(&[], Visibility::Public)?;
    let number = PublicNumber::parse(number).refuse()?.to_string();
    Page(PrivateNumberPage { layout: PageLayout::new(ctx), number }).render_ok()
}
