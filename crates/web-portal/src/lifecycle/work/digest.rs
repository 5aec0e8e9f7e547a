//! This module serves the form on which a staff member opts in to text messages about new and late work.

use app::Result;
use askama::Template;
use axum::response::Response;
use store::UnauditedWriteReason;
use store::cash::bill;
use store::wait::digest;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_unaudited_write};

#[derive(Template)]
#[template(path = "lifecycle/work/digest.html")]
struct DigestSettingsPage {
    layout: PageLayout,
    form: FormState,
    /// The sentence that confirms a change.
    done: Option<String>,
}

/// Shows the form with the current user's phone number.
pub(super) async fn show_digest_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let account = ctx.account()?;
    let (phone, bills) = ctx
        .read_transaction(move |tx| Ok((digest::find_phone(tx, account)?, bill::wants_notifications(tx, account)?)))
        .await?;
    let daily = ctx.read_transaction(move |tx| Ok(digest::find_next_daily_day(tx, account)?)).await?;

    let done =
        asked.has_value("done", "1").then(|| ctx.locale().t(if phone.is_some() { "digest-on" } else { "digest-off" }));
    let form = FormState::empty(&ctx.app)
        .with_value("phone", phone.unwrap_or_default())
        .with_value("daily", if daily.is_some() { "1" } else { "" })
        .with_value("bills", if bills { "1" } else { "" });
    Page(DigestSettingsPage { layout: PageLayout::new(&ctx), form, done }).render_ok()
}

/// Saves the phone number. An empty field deletes it.
pub(super) async fn save_digest_settings(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let (account, today) = (ctx.account()?, ctx.today);
    let phone = civic::text::parse_phone(form.value("phone"));
    if phone.is_none() && !form.value("phone").trim().is_empty() {
        form.add_error("phone", ctx.locale().t("digest-phone-wrong"));
        return Page(DigestSettingsPage { layout: PageLayout::new(&ctx), form, done: None }).render_unprocessable();
    }

    let daily = form.has_value("daily", "1");
    // Emptying a stored number stops everything, whatever is still ticked.
    if daily && phone.is_none() && ctx.read_transaction(move |tx| Ok(digest::find_phone(tx, account)?)).await?.is_none()
    {
        form.add_error("phone", ctx.locale().t("digest-phone-missing"));
        return Page(DigestSettingsPage { layout: PageLayout::new(&ctx), form, done: None }).render_unprocessable();
    }

    let bills = form.has_value("bills", "1");
    idempotent_unaudited_write(&ctx, &form, UnauditedWriteReason::Preference, move |tx| {
        match &phone {
            Some(phone) => digest::upsert_phone(tx, account, phone, today)?,
            None => digest::delete_phone(tx, account)?,
        }
        digest::set_daily_enabled(tx, account, daily, today)?;
        bill::set_notifications_enabled(tx, account, bills, today)?;
        Ok("/work/digest?done=1".to_owned())
    })
    .await
}
