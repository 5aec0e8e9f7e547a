//! Reminders for late promises. The database stores only a count per promise; who sent one today is known only in
//! memory (docs/reference/promises.md).

use super::page::reminder_audience_place;
use app::{Error, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::decide::promise::PromiseStep;
use civic::people::standing::Visibility;
use store::UnauditedWriteReason;
use store::decide::promise;
use web::parts::promise::{ReminderSenderTracker, load_promise};
use web::{FormState, RequestContext, redirect_see_other};

/// Counts a reminder for a late promise, at most one per resident and day; a repeat gets the same response. Stores no
/// idempotency key, because that row would reveal on which day the resident sent it.
pub(super) async fn send_reminder(ctx: RequestContext, Path(id): Path<String>, _: FormState) -> Result<Response> {
    let placed = load_promise(&ctx, &id).await?;
    ctx.authorise(&[reminder_audience_place(&placed)], Visibility::Public)?;
    let (id, resident) = (placed.noun.id, ctx.signed_in_resident_id()?.ok_or(Error::Forbidden)?);
    placed.noun.on(ctx.today).check_step(PromiseStep::Remind).refuse()?;
    let reminded = ctx.app.get_or_init_extension::<ReminderSenderTracker>();
    if reminded.insert_hash(&ctx, (id, resident))? {
        let counted = ctx
            .write_transaction(None, UnauditedWriteReason::Secret, move |uow| {
                Ok(promise::increment_reminders(uow.tx, id)?)
            })
            .await;
        if counted.is_err() {
            reminded.with_todays_hashes(&ctx, (id, resident), |set, mark| set.remove(&mark));
        }
        counted?;
    }
    reminded.insert_hash(&ctx, (id, Some(resident), ctx.session_token()))?;
    Ok(redirect_see_other(&format!("/promises/{id}")))
}
