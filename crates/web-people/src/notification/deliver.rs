//! Delivery of printed notes that tell a resident what was done in their name. The supervision committee or the
//! township delivers them, so that the staff member who acted cannot withhold one.

use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::people::standing::{Action, roles_permitted_for_action};
use store::people::notification::{self, UndeliveredPrintedNote};
use store::{Tx, UnauditedWriteReason};
use web::parts::notification::format_notification;
use web::{FormState, Page, PageLayout, RequestContext, redirect_see_other};

/// Maximum number of notes listed for each of the user's staff appointments. More appear once these are delivered.
const NOTIFICATIONS_PER_APPOINTMENT_MAX: u32 = 50;

struct PaperNotificationView {
    id: String,
    whom: String,
    sentence: String,
}

#[derive(Template)]
#[template(path = "people/notification/list.html")]
struct PaperNotificationListPage {
    layout: PageLayout,
    form: FormState,
    notes: Vec<PaperNotificationView>,
}

#[derive(Template)]
#[template(path = "people/notification/print.html")]
struct PrintNotificationsPage {
    layout: PageLayout,
    notes: Vec<PaperNotificationView>,
}

/// Lists the notes that the current user may deliver.
fn load_deliverable_notifications(tx: &mut Tx<'_>, ctx: &RequestContext) -> Result<Vec<UndeliveredPrintedNote>> {
    let mut all = Vec::new();
    for standing in ctx
        .principal()
        .standings
        .iter()
        .filter(|one| roles_permitted_for_action(Action::DeliverNotifications).contains(&one.role))
    {
        all.extend(notification::list_undelivered(
            tx,
            standing.place,
            standing.account,
            NOTIFICATIONS_PER_APPOINTMENT_MAX,
        )?);
    }
    all.sort_by_key(|one| (one.home.clone(), one.told.done_on, one.told.id));
    all.dedup_by_key(|one| one.told.id);
    Ok(all)
}

async fn load_paper_notification_views(ctx: &RequestContext) -> Result<Vec<PaperNotificationView>> {
    ctx.authorise_at_any_place()?;
    let (own, w) = (ctx.clone(), ctx.locale());
    let all = ctx.read_transaction(move |tx| load_deliverable_notifications(tx, &own)).await?;
    ctx.set_access_log_subjects(all.iter().map(|one| one.resident.uuid()));
    let view = |one: &UndeliveredPrintedNote| PaperNotificationView {
        id: one.told.id.to_string(),
        whom: w.join_list(&[&one.name, one.home.as_deref().unwrap_or_default()]),
        sentence: format_notification(&w, &one.told),
    };
    Ok(all.iter().map(view).collect())
}

pub(super) async fn list_paper_notifications(ctx: RequestContext) -> Result<Response> {
    let notes = load_paper_notification_views(&ctx).await?;
    Page(PaperNotificationListPage { layout: PageLayout::new(&ctx), form: FormState::empty(&ctx.app), notes })
        .render_ok()
}

pub(super) async fn print_paper_notifications(ctx: RequestContext) -> Result<Response> {
    let notes = load_paper_notification_views(&ctx).await?;
    Page(PrintNotificationsPage { layout: PageLayout::new(&ctx).with_print_style("sheet"), notes }).render_ok()
}

/// Marks the ticked notes as delivered.
pub(super) async fn mark_notifications_delivered(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    if form.value("note").is_empty() {
        form.add_error("note", ctx.locale().t("field-choose"));
        let notes = load_paper_notification_views(&ctx).await?;
        return Page(PaperNotificationListPage { layout: PageLayout::new(&ctx), form, notes }).render_unprocessable();
    }
    let own = ctx.clone();
    let write = move |tx: &mut Tx<'_>| {
        for one in load_deliverable_notifications(tx, &own)?
            .iter()
            .filter(|one| form.has_value("note", &one.told.id.to_string()))
        {
            notification::mark_delivered(tx, one.told.id)?;
        }
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Notification, ()))
    };
    ctx.app.db().write(ctx.county.id, write).await?;
    Ok(redirect_see_other("/notifications"))
}
