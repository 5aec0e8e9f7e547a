//! Staying signed in on one's own phone: who may, and how its owner ends it. `web::own_phone` decides what it opens.

use super::security_log::log_result;
use super::staff::load_own_staff_account;
use app::Result;
use askama::Template;
use axum::response::Response;
use civic::id::AccountId;
use civic::people::sign_in::{OWN_PHONE_DAYS, SessionLifetime};
use civic::people::standing::{Appointment, Visibility};
use store::people::security_log::SignInResult;
use store::people::{session, signed};
use store::{Tx, UnauditedWriteReason};
use web::{FormState, Page, PageLayout, RequestContext, redirect_see_other};

/// The tick counts only for a village post, and only where the county has set no idle time.
pub(super) fn limit_lifetime(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    wanted: SessionLifetime,
    posts: &[Appointment],
) -> store::Result<SessionLifetime> {
    if wanted != SessionLifetime::OwnPhone {
        return Ok(wanted);
    }

    let has_idle_time = ctx.app.setup().staff_access.idle_minutes.is_some();
    let is_refused = has_idle_time || signed::filter_village_posts(tx, posts.to_vec())?.is_empty();
    Ok(if is_refused { SessionLifetime::Short } else { wanted })
}

/// Ends the account's sign-ins on phones. The caller has authorised that.
pub(crate) async fn end_on_own_phones(ctx: &RequestContext, id: AccountId) -> Result<()> {
    let own = ctx.clone();

    ctx.write_transaction(None, UnauditedWriteReason::Session, move |uow| {
        // The browser that asks has just been given the password, and goes on as an ordinary session.
        if let Some(asking) = own.signed.as_ref().filter(|asking| asking.account == id) {
            session::shorten(uow.tx, asking.session.hash)?;
        }
        session::delete_on_own_phones(uow.tx, id)?;

        let account = uow.get(id)?;
        Ok(log_result(uow.tx, &own, &account, SignInResult::OwnPhoneEnded)?)
    })
    .await
}

#[derive(Template)]
#[template(path = "people/sign_in/own_phone.html")]
struct OwnPhonePage {
    layout: PageLayout,
    form: FormState,
    phones: i64,
    days: i64,
    has_ended: bool,
}

pub(super) async fn show_own_phones(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let id = load_own_staff_account(&ctx).await?.id;
    let now = ctx.now;
    let phones = ctx.read_transaction(move |tx| Ok(session::count_own_phones(tx, id, now)?)).await?;

    Page(OwnPhonePage {
        layout: PageLayout::new(&ctx),
        form: FormState::empty(&ctx.app),
        phones,
        days: OWN_PHONE_DAYS,
        has_ended: phones == 0 && asked.has_value("done", "1"),
    })
    .render_ok()
}

/// `FormState` is extracted only to check the form token.
pub(super) async fn sign_out_own_phones(ctx: RequestContext, _: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let account = load_own_staff_account(&ctx).await?;

    end_on_own_phones(&ctx, account.id).await?;
    Ok(redirect_see_other("/own-phone?done=1"))
}
