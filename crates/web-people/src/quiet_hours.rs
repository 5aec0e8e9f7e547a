//! The page on which a person sets the quiet hours in which their phone gets no messages (limit AF14).

use app::{Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::people::quiet_hours::QuietHours;
use civic::people::standing::{Action, Visibility};
use store::UnauditedWriteReason;
use store::people::quiet_hours;
use web::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route, idempotent_unaudited_write};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/mine/quiet", Action::OwnThings, MenuEntry::Mine, show_quiet_hours),
        Route::post("/mine/quiet", Action::OwnThings, update_quiet_hours).no_public_text(),
    ]
}

#[derive(Template)]
#[template(path = "people/quiet_hours.html")]
struct QuietHoursPage {
    layout: PageLayout,
    form: FormState,
    done: bool,
    /// The current setting, or `None` for an account without a phone.
    current: Option<String>,
    hours: Vec<(String, String)>,
}

fn format_hour(hour: i64, w: &Locale) -> String {
    let key = match hour {
        0..=4 => "quiet-hour-night",
        5..=11 => "quiet-hour-morning",
        12 => "quiet-hour-noon",
        13..=17 => "quiet-hour-afternoon",
        _ => "quiet-hour-evening",
    };
    w.t1(key, "n", if hour == 0 { 12 } else { (hour - 1) % 12 + 1 })
}

pub fn format_quiet_hours(hours: QuietHours, w: &Locale) -> String {
    match hours.start_and_end_hour() {
        (from, until) if from == until => w.t("quiet-none"),
        (from, until) => w.t2("quiet-between", "from", format_hour(from, w), "until", format_hour(until, w)),
    }
}

/// Loads the signed-in user's quiet hours, or `None` without a phone. Helpers can neither read nor set them.
async fn load_own_quiet_hours(ctx: &RequestContext) -> Result<Option<QuietHours>> {
    ctx.authorise(&[], Visibility::Public)?;
    ctx.signed_in_resident_id()?;
    let id = ctx.account()?;
    let read = move |tx: &mut store::Tx<'_>| Ok(tx.get(id)?.phone.map(|_| quiet_hours::get(tx, id)).transpose()?);
    ctx.read_transaction(read).await
}

fn build_quiet_hours_page(
    ctx: &RequestContext,
    current: Option<QuietHours>,
    form: FormState,
    done: bool,
) -> Page<QuietHoursPage> {
    let w = ctx.locale();
    let hours = (0..24).map(|n: i64| (n.to_string(), format_hour(n, &w))).collect();
    Page(QuietHoursPage {
        layout: PageLayout::new(ctx),
        form,
        done,
        current: current.map(|hours| format_quiet_hours(hours, &w)),
        hours,
    })
}

async fn show_quiet_hours(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let current = load_own_quiet_hours(&ctx).await?;
    let (from, until) = current.unwrap_or_default().start_and_end_hour();
    let form = FormState::empty(&ctx.app).with_value("from", from.to_string()).with_value("until", until.to_string());
    build_quiet_hours_page(&ctx, current, form, asked.has_value("done", "1")).render_ok()
}

async fn update_quiet_hours(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let (current, id) = (load_own_quiet_hours(&ctx).await?, ctx.account()?);
    let [from, until] = ["from", "until"].map(|name| form.value(name).parse().unwrap_or(-1));
    match QuietHours::new(from, until) {
        _ if current.is_none() => {}
        Err(refusal) => form.add_refusal_error(&refusal, "until", &ctx.locale(), &ctx.today),
        Ok(hours) => {
            return idempotent_unaudited_write(&ctx, &form, UnauditedWriteReason::Preference, move |tx| {
                quiet_hours::upsert(tx, id, hours)?;
                Ok("/mine/quiet?done=1".to_owned())
            })
            .await;
        }
    }
    build_quiet_hours_page(&ctx, current, form, false).render_unprocessable()
}
