//! A neighbour's "not yet": the page that asks whether she means it, her slip, and the second party's finding.

use app::decide::promise::format_progress;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::promise::{Promise, PromiseStep, ResidentVerdictOnPromise};
use civic::id::PlaceId;
use civic::lifecycle::code::ReceiptCode;
use civic::lifecycle::matter::Matter;
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::Tx;
use store::decide::promise::doubt;
use store::intake::need;
use store::lifecycle::matter;
use web::parts::need::{ReceiptKind, find_receipt_kind_by_code};
use web::parts::place::EntityWithPlace;
use web::parts::promise::{load_authorised_promise, load_promise};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// One resident may tap again, because a refusal would tell whoever holds her new card that she had tapped.
const STANDING_DOUBTS_MAX: i64 = 1000;

#[derive(Template)]
#[template(path = "decide/promise/doubt.html")]
struct DoubtPage {
    layout: PageLayout,
    form: FormState,
    href: String,
    what: String,
}

#[derive(Template)]
#[template(path = "decide/promise/doubt_slip.html")]
struct DoubtSlipPage {
    layout: PageLayout,
    form: FormState,
    code: ReceiptCode,
    /// `None` once the work has left public view.
    work: Option<(String, String)>,
    progress: String,
    is_standing: bool,
}

/// The public matter whose work the promise is. An errand from a talk has none.
pub(super) fn find_public_work(tx: &mut Tx<'_>, promise: &Promise) -> Result<Option<Matter>> {
    let Some(id) = promise.matter.filter(|_| !promise.is_private && promise.is_fulfilled()) else { return Ok(None) };
    let living = matter::get_following_merge(tx, id)?;

    let is_work = living.is_public() && promise.is_work_of(&living, &need::list_by_matter(tx, living.id)?);
    Ok(is_work.then_some(living))
}

pub(super) fn lives_at(ctx: &RequestContext, matter: &Matter) -> bool {
    matches!(ctx.signed_in_resident_id(), Ok(Some(_)))
        && ctx.signed.as_ref().is_some_and(|signed| signed.home_place_ids().contains(&matter.place))
}

fn doubt_as_neighbour(tx: &mut Tx<'_>, promise: &Promise, ctx: &RequestContext) -> Result<Promise> {
    let doubted = promise.record_doubt(ctx.today).refuse()?;
    find_public_work(tx, promise)?.filter(|matter| lives_at(ctx, matter)).map(|_| doubted).ok_or(Error::Forbidden)
}

pub(super) async fn show_doubt_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let placed = load_authorised_promise(&ctx, &id).await?;
    let (promise, reader) = (placed.noun.clone(), ctx.clone());
    let href = format!("/promises/{}", promise.id);

    // The promise's own page says why she cannot.
    match ctx.read_transaction(move |tx| doubt_as_neighbour(tx, &promise, &reader)).await {
        Err(Error::Refused(_) | Error::Forbidden) => return Ok(web::redirect_see_other(&href)),
        checked => checked?,
    };

    let what = ctx.locale().format_title(&placed.noun);
    Page(DoubtPage { layout: placed.page_layout(&ctx), form: FormState::empty(&ctx.app), href, what }).render_ok()
}

pub(super) async fn submit_doubt(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let id = load_authorised_promise(&ctx, &id).await?.noun.id;

    idempotent_write(&ctx.to_anonymous(), None, &form, move |uow| {
        let promise = uow.get(id)?;
        let doubted = doubt_as_neighbour(uow.tx, &promise, &ctx)?;
        if doubt::count_standing(uow.tx, id)? >= STANDING_DOUBTS_MAX {
            return Err(Error::TooMany);
        }

        uow.update(&doubted, AuditVerb::Object)?;
        doubted.matter.map(|about| matter::touch_last_activity_by_resident(uow.tx, about, uow.now)).transpose()?;
        Ok(format!("/doubts/{}", doubt::insert_slip(uow, id)?.to_digit_string()))
    })
    .await
}

async fn parse_known_code(ctx: &RequestContext, code: &str) -> Result<ReceiptCode> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = ReceiptCode::parse(code).map_err(|_| Error::NotFound)?;

    (find_receipt_kind_by_code(ctx, code).await? == Some(ReceiptKind::Doubt)).then_some(code).ok_or(Error::NotFound)
}

pub(super) async fn show_slip(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    let code = parse_known_code(&ctx, &code).await?;
    let (slip, placed) = ctx
        .read_transaction(move |tx| {
            let slip = doubt::find_slip(tx, code)?.ok_or(Error::NotFound)?;
            let promise = tx.get(slip.promise)?;
            let place = promise.place;
            Ok((slip, EntityWithPlace::load(tx, promise, place)?))
        })
        .await?;

    let (promise, w) = (&placed.noun, ctx.locale());
    let page = DoubtSlipPage {
        layout: placed.page_layout(&ctx),
        form: FormState::empty(&ctx.app),
        code,
        work: (!promise.is_private).then(|| (format!("/promises/{}", promise.id), w.format_title(promise))),
        progress: format_progress(promise, &w, |day| w.format_day(day, &ctx.today)),
        is_standing: slip.is_standing,
    };
    Page(page).render_ok()
}

pub(super) async fn lift_doubt(ctx: RequestContext, Path(code): Path<String>, form: FormState) -> Result<Response> {
    let code = parse_known_code(&ctx, &code).await?;

    idempotent_write(&ctx.to_anonymous(), None, &form, move |uow| {
        let slip = doubt::find_slip(uow.tx, code)?.filter(|slip| slip.is_standing);
        let promise = uow.get(slip.ok_or(civic::decide::promise::PromiseRefusal::NotContested).refuse()?.promise)?;
        doubt::end_slip(uow.tx, code)?;

        let after = if doubt::count_standing(uow.tx, promise.id)? == 0 { promise.lift_doubt() } else { promise };
        uow.update(&after, AuditVerb::Confirm)?;
        Ok(format!("/doubts/{}", code.to_digit_string()))
    })
    .await
}

/// The post in which the user may say whether the neighbours are right.
pub(super) fn find_checking_post(promise: &Promise, ctx: &RequestContext, path: &[PlaceId]) -> Option<StaffRole> {
    let posts = ctx.principal().standings;
    let mut roles = posts.iter().filter(|post| path.contains(&post.place)).map(|post| post.role);
    let is_doer = roles.clone().any(|role| promise.can_be_reported_on_by(role));

    let may_check = ctx.may_take(&promise.on(ctx.today), PromiseStep::CheckDoubt, path) && !is_doer;
    roles.find(|role| promise.can_doubt_be_checked_by(*role)).filter(|_| may_check)
}

pub(super) async fn check_doubt(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let placed = load_promise(&ctx, &id).await?;
    let held = ctx.authorise(&placed.place_path(), Visibility::Public)?;
    let post = match find_checking_post(&placed.noun, &ctx, &placed.place_path()) {
        None if placed.noun.is_doubted() => None,
        found => found.or(held),
    };
    let post = post.ok_or(Error::Forbidden)?;

    let id = placed.noun.id;
    let finding = ResidentVerdictOnPromise::parse(form.value("is")).ok_or(Error::Malformed)?;
    idempotent_write(&ctx, Some(post), &form, move |uow| {
        let checked = uow.get(id)?.check_doubt(finding, post, uow.today).refuse()?;
        doubt::end_all_slips(uow.tx, id)?;
        uow.update(&checked, AuditVerb::Answer)?;
        Ok(format!("/promises/{id}?saved=1"))
    })
    .await
}
