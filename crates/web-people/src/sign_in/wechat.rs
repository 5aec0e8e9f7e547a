//! Sign-in through the county's WeChat account. WeChat shows no dialog, so our own page asks before it links.
//! Staff cannot link: WeChat would replace their password.

use super::ticket::{self, SignInTicket};
use super::{SignInMethod, SignInPage, check_rate_limits, complete_first_step};
use app::blocking::run_blocking;
use app::connections::CountyServices;
use app::connections::wechat::WechatAccount;
use app::{Error, Result};
use askama::Template;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use civic::hex::encode_hex;
use civic::id::AccountId;
use civic::people::account::AccountKind;
use civic::people::account::AccountRefusal;
use civic::people::sign_in::{SessionLifetime, hmac_length_prefixed_parts};
use civic::people::standing::Visibility;
use store::UnauditedWriteReason;
use store::cipher::StoredSecretCipher;
use store::people::wechat_link;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_unaudited_write, redirect_see_other};

const FLOW: &str = "wechat";

pub(super) async fn load_account(ctx: &RequestContext) -> Result<Option<WechatAccount>> {
    ctx.authorise(&[], Visibility::Public)?;
    Ok(CountyServices::load_or_default(&ctx.app, ctx.county.id).await?.wechat)
}

fn find_linkable_account(ctx: &RequestContext) -> Option<AccountId> {
    ctx.signed
        .as_ref()
        .filter(|own| own.account_kind != AccountKind::Staff && own.helped.is_none())
        .map(|own| own.account)
}

async fn render_refusal(ctx: &RequestContext, status: StatusCode, key: &str, back: &str) -> Result<Response> {
    Page(
        SignInPage::load(ctx, FormState::default().with_value("back", back), SignInMethod::Phone)
            .await?
            .with_note(ctx, ctx.locale().t(key)),
    )
    .render_with_status(status)
}

/// WeChat fetches this file to see that the domain is ours.
pub(super) async fn serve_verification_file(ctx: RequestContext) -> Result<Response> {
    let code = load_account(&ctx).await?.map(|account| account.verification);
    Ok(code.filter(|code| ctx.path == format!("/MP_verify_{code}.txt")).ok_or(Error::NotFound)?.into_response())
}

/// Leaves for WeChat, or with `state` comes back from it.
pub(super) async fn sign_in_or_link(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let Some(account) = load_account(&ctx).await? else {
        return render_refusal(&ctx, StatusCode::OK, "wechat-none", "").await;
    };
    // The flow ends in the session in which it began.
    let purpose = ticket::bind_purpose_to_current_session(&ctx, FLOW);
    if asked.value("state").is_empty() {
        let agreed =
            SignInTicket::from_signed_string(&ctx, &purpose, asked.value("agreed")).filter(|one| one.values.is_empty());
        if agreed.is_none() && !asked.value("agreed").is_empty() {
            return Ok(redirect_see_other("/mine/wechat"));
        }
        // A ticket without a way back is the resident's yes to a link.
        let flow = SignInTicket::new(
            &ctx,
            agreed.map_or_else(|| vec![format!("{:.500}", asked.value("back"))], |one| one.values),
        );
        let url =
            account.build_authorization_url(&format!("{}/sign-in/wechat", ctx.origin()), &encode_hex(&flow.nonce));
        return Ok(ticket::set_ticket_cookie(&ctx, redirect_see_other(&url), FLOW, &flow.seal(&ctx, &purpose)));
    }
    let flow = SignInTicket::from_signed_string(&ctx, &purpose, ticket::read_cookie(&ctx, FLOW));
    let Some(mut flow) = flow.filter(|one| encode_hex(&one.nonce) == asked.value("state")) else {
        return render_refusal(&ctx, StatusCode::FORBIDDEN, "wechat-failed", "").await;
    };
    check_rate_limits(&ctx, vec![(format!("wechat-from:{}", ctx.client), 15, 600)]).await?;
    let (client, code) = (ctx.app.setup().services.clone(), asked.value("code").to_owned());
    let response = match run_blocking(move || Ok::<_, Error>(account.exchange_code(&*client, &code))).await? {
        Ok(openid) => complete_flow(&ctx, openid, flow.values.pop()).await?,
        Err(error) => {
            tracing::warn!(%error, "no sign-in through WeChat");
            render_refusal(&ctx, StatusCode::FORBIDDEN, "wechat-failed", &flow.values.concat()).await?
        }
    };
    Ok(ticket::set_ticket_cookie(&ctx, response, FLOW, ""))
}

async fn complete_flow(ctx: &RequestContext, openid: String, back: Option<String>) -> Result<Response> {
    let key = ctx.app.code_hashing_secret(ctx.county.id);
    let hash = hmac_length_prefixed_parts(&key, "wugong.wechat.1", &[openid.as_bytes()]);
    let Some(back) = back else {
        let id = find_linkable_account(ctx).ok_or(Error::Forbidden)?;
        let sealed = StoredSecretCipher::SERVICES
            .encrypt(&key, &id.to_string(), &openid, &mut ctx.app.entropy())
            .ok_or(Error::Malformed)?;
        ctx.write_transaction(None, UnauditedWriteReason::Session, move |uow| {
            if wechat_link::find_account(uow.tx, hash)?.is_some_and(|(other,)| other != id) {
                return Err(Error::from_refusals(&[AccountRefusal::WechatTaken]));
            }
            Ok(wechat_link::replace(uow.tx, id, hash, &sealed, uow.today)?)
        })
        .await?;
        return Ok(redirect_see_other("/mine/wechat"));
    };
    let (own, to) = (ctx.clone(), back.clone());
    let signed = ctx.write_transaction(None, UnauditedWriteReason::Session, move |uow| {
        let found = wechat_link::find_account(uow.tx, hash)?;
        Ok(found
            .map(|(id,)| complete_first_step(uow.tx, &own, id, SessionLifetime::Long, &to, uow.chance))
            .transpose()?)
    });
    match signed.await? {
        Some(signed) => signed.to_response(ctx, &FormState::default()),
        None => render_refusal(ctx, StatusCode::FORBIDDEN, "wechat-unknown", &back).await,
    }
}

#[derive(Template)]
#[template(path = "people/sign_in/wechat.html")]
struct WechatPage {
    layout: PageLayout,
    form: FormState,
    is_offered: bool,
    linked_on: Option<String>,
    /// Only inside WeChat.
    ticket: Option<String>,
}

pub(super) async fn show_link(ctx: RequestContext) -> Result<Response> {
    let is_offered = load_account(&ctx).await?.and(find_linkable_account(&ctx)).is_some();
    let id = ctx.signed_in_resident_id().and(ctx.account())?;
    let link = ctx.read_transaction(move |tx| Ok(wechat_link::find_by_account(tx, id)?)).await?;
    let ticket = ctx
        .is_inside_wechat()
        .then(|| SignInTicket::new(&ctx, Vec::new()).seal(&ctx, &ticket::bind_purpose_to_current_session(&ctx, FLOW)));
    Page(WechatPage {
        layout: PageLayout::new(&ctx),
        form: FormState::empty(&ctx.app),
        is_offered,
        linked_on: link.map(|(day, _)| ctx.locale().format_full_day(&day)),
        ticket,
    })
    .render_ok()
}

/// Also ends the sessions that the link may have opened elsewhere.
pub(super) async fn remove_link(ctx: RequestContext, form: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (id, here) = (ctx.signed_in_resident_id().and(ctx.account())?, ctx.signed.as_ref().map(|own| own.session.hash));
    idempotent_unaudited_write(&ctx, &form, UnauditedWriteReason::Session, move |tx| {
        if wechat_link::find_by_account(tx, id)?.is_some() {
            store::people::session::delete_by_account(tx, id, here)?;
        }
        Ok("/mine/wechat".to_owned())
    })
    .await
}
