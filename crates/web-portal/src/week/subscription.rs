//! The pages on which a household starts and stops its weekly message.

use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::id::HouseholdId;
use civic::people::standing::Visibility;
use store::people::{membership, subscription};
use store::{UnauditedWriteReason, limit};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_unaudited_write};

/// Phone numbers that one IP address may unsubscribe per hour. Many phones share one address.
const UNSUBSCRIBES_PER_HOUR_MAX: i64 = 20;
const HOUR_MS: i64 = 3_600_000;

#[derive(Template)]
#[template(path = "week/subscription.html")]
struct SubscriptionPage {
    layout: PageLayout,
    form: FormState,
    done: Option<String>,
    has_household: bool,
    /// A sentence that says to which phone the weekly message is currently sent.
    current: Option<String>,
    helping: bool,
}

/// The household of the current resident, or of the resident being helped.
async fn find_current_household(ctx: &RequestContext) -> Result<Option<HouseholdId>> {
    ctx.authorise(&[], Visibility::Public)?;
    let Ok(who) = ctx.require_acting_resident_id() else { return Ok(None) };
    let all = ctx.read_transaction(move |tx| Ok(membership::list_by_resident(tx, who)?)).await?;
    Ok(all.iter().filter(|one| one.is_valid_on(ctx.today)).find_map(|one| one.household))
}

async fn build_subscription_page(
    ctx: &RequestContext,
    form: FormState,
    done: Option<String>,
) -> Result<Page<SubscriptionPage>> {
    let home = find_current_household(ctx).await?;
    let phone = ctx
        .read_transaction(move |tx| Ok(home.map(|home| subscription::find_phone(tx, home)).transpose()?.flatten()))
        .await?;
    let current =
        phone.map(|phone| ctx.locale().t1("subscription-current", "end", phone.chars().skip(7).collect::<String>()));
    Ok(Page(SubscriptionPage {
        layout: PageLayout::new(ctx),
        form,
        done,
        has_household: home.is_some(),
        current,
        helping: ctx.signed_in_resident_id().is_err(),
    }))
}

pub(super) async fn show_subscription(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let done = [("on", "subscription-on"), ("off", "subscription-off")]
        .into_iter()
        .find(|(word, _)| asked.has_value("done", word));
    let done = done.map(|(_, key)| ctx.locale().t(key));
    let form = FormState::empty(&ctx.app).with_value("phone", ctx.own_phone().await?);
    build_subscription_page(&ctx, form, done).await?.render_ok()
}

fn parse_phone_field(ctx: &RequestContext, form: &mut FormState) -> Option<String> {
    let phone = civic::text::parse_phone(form.value("phone"));
    if phone.is_none() {
        form.add_error("phone", ctx.locale().t("refusal-follow-up-phone"));
    }
    phone
}

pub(super) async fn update_subscription(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let home = find_current_household(&ctx).await?;
    let phone = if form.has_value("stop", "1") { None } else { parse_phone_field(&ctx, &mut form) };
    let Some(home) = home.filter(|_| form.is_valid()) else {
        return build_subscription_page(&ctx, form, None).await?.render_unprocessable();
    };
    let (who, today) = (ctx.require_acting_resident_id()?, ctx.today);
    let writer = ctx.clone();
    idempotent_unaudited_write(&ctx, &form, UnauditedWriteReason::Preference, move |tx| {
        web::parts::sign_in_age::check_sign_in_may_change_setting(tx, &writer)?;
        match &phone {
            Some(phone) => subscription::subscribe(tx, home, who, phone, today)?,
            None => subscription::unsubscribe(tx, home)?,
        }
        Ok(format!("/messages?done={}", if phone.is_some() { "on" } else { "off" }))
    })
    .await
}

#[derive(Template)]
#[template(path = "week/stop.html")]
struct UnsubscribePage {
    layout: PageLayout,
    form: FormState,
    done: bool,
}

pub(super) async fn show_unsubscribe_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let form = FormState::empty(&ctx.app).with_value("phone", ctx.own_phone().await?);
    Page(UnsubscribePage { layout: PageLayout::new(&ctx), form, done: asked.has_value("done", "1") }).render_ok()
}

/// Unsubscribes a phone number without sign-in. The response does not reveal whether the number was subscribed.
pub(super) async fn unsubscribe(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let Some(phone) = parse_phone_field(&ctx, &mut form) else {
        return Page(UnsubscribePage { layout: PageLayout::new(&ctx), form, done: false }).render_unprocessable();
    };
    let (subject, now) = (ctx.hashed_rate_limit_key("stop", &ctx.client), ctx.now);
    idempotent_unaudited_write(&ctx.to_anonymous(), &form, UnauditedWriteReason::Preference, move |tx| {
        if !limit::try_consume_attempt(tx, &subject, now, HOUR_MS, UNSUBSCRIBES_PER_HOUR_MAX)? {
            return Err(Error::TooMany);
        }
        subscription::unsubscribe_phone(tx, &phone)?;
        store::people::follower::delete_by_phone(tx, &phone)?;
        Ok("/stop?done=1".to_owned())
    })
    .await
}
