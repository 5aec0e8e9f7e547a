//! Looks up a receipt code or a public number, and lists the slips that a resident keeps on this phone.

use crate::need::look_alikes::find_matter_following_merge;
use app::{Error, Result};
use askama::Template;
use axum::http::StatusCode;
use axum::response::Response;
use civic::lifecycle::code::{CodeRefusal, PublicNumber, ReceiptCode};
use civic::people::standing::Visibility;
use civic::text::to_half_width;
use civic::time::Day;
use web::parts::need::{ReceiptKind, find_receipt_kind_by_code};
use web::{COOKIE_YEAR_SECONDS, Cookie, FormState, Page, PageLayout, RequestContext, redirect_see_other, set_cookie};

/// The browser sends it to `/look-up` alone, and the server stores nothing. So no row joins an unnamed need to a person.
const KEPT_SLIPS_COOKIE: &str = "slips";
const KEPT_SLIPS_MAX: usize = 20;

struct KeptSlip {
    code: ReceiptCode,
    kept_on: Day,
}

fn list_kept_slips(ctx: &RequestContext) -> Vec<KeptSlip> {
    let parse = |part: &str| {
        let (code, day) = part.split_once('_')?;
        Some(KeptSlip { code: ReceiptCode::parse(code).ok()?, kept_on: Day::parse(day)? })
    };
    ctx.cookie(KEPT_SLIPS_COOKIE).unwrap_or_default().split('.').take(KEPT_SLIPS_MAX).filter_map(parse).collect()
}

fn keep_or_forget_slip(ctx: &RequestContext, code: ReceiptCode, keeps: bool) -> Response {
    let others = list_kept_slips(ctx).into_iter().filter(|slip| slip.code != code);
    let slips = keeps.then_some(KeptSlip { code, kept_on: ctx.today }).into_iter().chain(others).take(KEPT_SLIPS_MAX);
    let parts: Vec<String> = slips.map(|slip| format!("{}_{}", slip.code.to_digit_string(), slip.kept_on)).collect();

    let cookie = Cookie::build((KEPT_SLIPS_COOKIE, parts.join("."))).path("/look-up");
    let mut response = redirect_see_other("/look-up");
    set_cookie(&ctx.app, &mut response, cookie, Some(COOKIE_YEAR_SECONDS));
    response
}

/// A restore is the one way in which a true code becomes unknown, so the answer names the latest ones.
pub(super) async fn describe_unknown_code(ctx: &RequestContext) -> Result<String> {
    let (w, restores) = (ctx.locale(), ctx.read_transaction(|tx| Ok(store::record::restore::list(tx)?)).await?);
    let lost = restores.iter().filter(|one| !one.is_move()).take(3).map(|one| {
        w.t2("need-code-restored", "on", w.format_full_day(&one.on), "from", w.format_full_day(&one.backup_on))
    });
    Ok([w.t("need-code-unknown")].into_iter().chain(lost).collect::<Vec<_>>().join(" "))
}

#[derive(Template)]
#[template(path = "intake/need/look-up.html")]
struct CodeLookupPage {
    layout: PageLayout,
    form: FormState,
    kept: Vec<KeptSlip>,
}

pub(super) async fn show_code_lookup_form(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    Page(CodeLookupPage {
        layout: PageLayout::new(&ctx),
        kept: list_kept_slips(&ctx),
        form: FormState::empty(&ctx.app),
    })
    .render_ok()
}

pub(super) fn show_code_not_found(ctx: &RequestContext, code: &str, sentence: &str) -> Result<Response> {
    let mut form = FormState::empty(&ctx.app).with_value("code", code);
    form.add_error("code", sentence.to_owned());
    Page(CodeLookupPage { layout: PageLayout::new(ctx), kept: list_kept_slips(ctx), form })
        .render_with_status(StatusCode::NOT_FOUND)
}

/// Looks up a receipt code or public number. It uses POST to keep codes out of URLs, which proxies log.
pub(super) async fn look_up_code(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (w, today) = (ctx.locale(), ctx.today);
    let typed = fields.value("code");
    if let Ok(code) = ReceiptCode::parse(typed)
        && !fields.value("keep").is_empty()
    {
        return Ok(keep_or_forget_slip(&ctx, code, fields.has_value("keep", "yes")));
    }

    let sentence = if to_half_width(typed).chars().any(|c| c.is_ascii_alphabetic()) {
        match PublicNumber::parse(typed) {
            Err(refusal) => w.refusal_message(&refusal, &today),
            Ok(number) => {
                let asked = number.clone();
                let is_matter = ctx.read_transaction(move |tx| {
                    Ok(find_matter_following_merge(tx, &asked)?.is_some()
                        || store::lifecycle::privacy::is_private_number(tx, &asked)?)
                });
                if is_matter.await? {
                    return Ok(redirect_see_other(&format!("/m/{number}")));
                }
                // Facilities are numbered in the same series as matters, so the number may be a facility's.
                let asked = number.clone();
                let there = ctx.read_transaction(move |tx| match store::manage::facility::get_by_number(tx, &asked) {
                    Ok(_) => Ok(true),
                    Err(store::Error::Missing) => Ok(false),
                    Err(error) => Err(Error::from(error)),
                });
                if there.await? {
                    return Ok(redirect_see_other(&format!("/f/{number}")));
                }
                w.t("need-number-unknown")
            }
        }
    } else {
        match ReceiptCode::parse(typed) {
            Ok(code) => match find_receipt_kind_by_code(&ctx, code).await? {
                Some(ReceiptKind::Question) => {
                    return Ok(redirect_see_other(&format!("/q/{}", code.to_digit_string())));
                }
                Some(ReceiptKind::Need) => return Ok(redirect_see_other(&format!("/s/{}", code.to_digit_string()))),
                Some(ReceiptKind::Note) => {
                    return Ok(redirect_see_other(&format!("/reports/{}", code.to_digit_string())));
                }
                Some(ReceiptKind::Removal) => {
                    return Ok(redirect_see_other(&format!("/removal/{}", code.to_digit_string())));
                }
                Some(ReceiptKind::Doubt) => {
                    return Ok(redirect_see_other(&format!("/doubts/{}", code.to_digit_string())));
                }
                None => describe_unknown_code(&ctx).await?,
            },
            Err(CodeRefusal::Length { typed: 0 }) => w.t("field-empty"),
            Err(refusal) => w.refusal_message(&refusal, &today),
        }
    };
    let mut form = fields.clone();
    form.add_error("code", sentence);
    Page(CodeLookupPage { layout: PageLayout::new(&ctx), kept: list_kept_slips(&ctx), form }).render_unprocessable()
}
