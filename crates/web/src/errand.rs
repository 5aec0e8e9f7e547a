//! Helper mode: an errand is a task done for a resident by a helper. Every route passes through here, the only place
//! where a helper takes on a resident's identity. A handler sees the resident only if its action belongs to an errand
//! that the resident agreed to. Afterwards the resident is notified and the consent ends
//! (docs/reference/accounts.md).

use super::route::ErasedHandler;
use super::{FormState, RequestContext, SignedInUser, idempotent_write};
use crate::parts::notification::notify_once_per_day;
use app::{App, Error, Result};
use axum::extract::{FromRequest, Request};
use axum::http::{Method, StatusCode};
use axum::response::Response;
use civic::id::{AccountId, ResidentId};
use civic::intake::complaint::{Concern, GovernmentLevel};
use civic::people::consent::{Consent, ConsentRefusal};
use civic::people::errand::DelegatedTask;
use civic::people::notification::ActionOnBehalfKind;
use civic::people::standing::{Action, Visibility};
use civic::record::AuditVerb;
use civic::token::StrEnum;
use std::sync::Arc;
use store::people::{consent, session};
use store::{Tx, UnauditedWriteReason, UnitOfWork};

/// Marks a response that leads to a further page of the same helper task (errand), so that the task is not finished
/// yet.
#[derive(Clone, Copy)]
pub struct DelegatedTaskContinuesMarker;

/// Prefixes of routes that never act on a resident's behalf, whatever their action: the helper's own pages, and pages
/// opened with a receipt (slip) code.
const NON_DELEGATED_ROUTE_PREFIXES: [&str; 4] = ["/helper", "/s/", "/q/", "/doubts/"];

/// Runs a route's handler, applying the errand rules if a helper acts for a resident.
pub(super) async fn run_with_delegated_task_guard(
    route: (Action, &'static str),
    handler: ErasedHandler,
    request: Request,
    app: App,
) -> Response {
    let helper = request.extensions().get::<RequestContext>().and_then(|ctx| {
        let signed = ctx.signed.as_ref().filter(|signed| signed.session.helping.is_some())?;
        Some((ctx.clone(), signed.clone()))
    });
    let Some((ctx, signed)) = helper else {
        return super::card_use::run_and_notify_card_use(route.0, handler, request, app).await;
    };
    Box::pin(run_on_behalf_of_resident(route, handler, request, ctx, signed))
        .await
        .unwrap_or_else(super::handler::error_to_response)
}

async fn run_on_behalf_of_resident(
    (action, path): (Action, &'static str),
    handler: ErasedHandler,
    mut request: Request,
    mut ctx: RequestContext,
    signed: Arc<SignedInUser>,
) -> Result<Response> {
    let (app, writes) = (ctx.app.clone(), request.method() == Method::POST);
    let needed = DelegatedTask::from_action(action)
        .filter(|_| !NON_DELEGATED_ROUTE_PREFIXES.iter().any(|start| path.starts_with(start)));
    let Some(helped) = &signed.helped else {
        if !writes {
            let (hash, own) = (signed.session.hash, signed.session.resident);
            let leave = move |tx: &mut Tx<'_>| {
                session::set_acting_resident(tx, hash, own, None)
                    .map(|()| tx.commit_unaudited(UnauditedWriteReason::Session, ()))
            };
            app.db().write(ctx.county.id, leave).await?;
        } else if needed.is_some() {
            return refuse_or_replay_first_response(&ctx, request, ConsentRefusal::ErrandOver).await;
        }
        return Ok(handler(request, app).await);
    };
    let errand = needed.or(ctx.properties().errand);
    let Some((errand, given)) = errand.zip(helped.consents.iter().find(|one| one.errand == errand).cloned()) else {
        return match needed {
            Some(_) => refuse_or_replay_first_response(&ctx, request, ConsentRefusal::OtherErrand).await,
            None => Ok(handler(request, app).await),
        };
    };
    ctx.signed =
        Some(Arc::new(SignedInUser { resident: Some(helped.resident.clone()), ..SignedInUser::clone(&signed) }));
    // A relative holds no post, and uses the helper's form by the resident's own right to speak.
    if action == Action::HelpRaise && given.names_relative() {
        ctx = ctx.with_checked_action(Action::RaiseNeed);
    }
    request.extensions_mut().insert(ctx.clone());
    if !writes {
        return Ok(handler(request, app).await);
    }
    // Spawn a task, so that a connection closed after the write cannot prevent the resident's notification.
    let task = tokio::spawn(async move {
        let response = handler(request, app).await;
        let status = response.status();
        if status.is_success() || status.is_redirection() {
            let ends = response.extensions().get::<DelegatedTaskContinuesMarker>().is_none();
            let told = (!is_anonymous_submission(&ctx, action)).then_some(errand.notification_kind());
            finish_delegated_task(&ctx, given, told, ends).await?;
        } else if errand.must_hide_prior_participation() && status == StatusCode::UNPROCESSABLE_ENTITY {
            finish_delegated_task(&ctx, given, Some(ActionOnBehalfKind::Tried), false).await?;
        }
        Ok(response)
    });
    task.await.map_err(|error| Error::Internal(error.to_string()))?
}

/// Refuses a request, unless its form was already accepted (as after a double tap); then the first response is
/// replayed.
async fn refuse_or_replay_first_response(
    ctx: &RequestContext,
    request: Request,
    why: ConsentRefusal,
) -> Result<Response> {
    if request.method() == Method::POST {
        let fields = FormState::from_request(request, &ctx.app).await?;
        for sender in [ctx.clone(), ctx.to_anonymous()] {
            if let Ok(first) = idempotent_write(&sender, None, &fields, |_| Err(Error::Forbidden)).await {
                ctx.with_checked_action(Action::OwnThings).authorise(&[], Visibility::Public)?;
                return Ok(first);
            }
        }
    }
    Err(Error::refused(&why))
}

/// The submitted form fields that the helper-mode (errand) guard needs after the handler has run.
pub struct DelegatedTaskFormFields {
    key: String,
    who: String,
    desk: Option<GovernmentLevel>,
}

impl DelegatedTaskFormFields {
    pub(super) fn from_fields(fields: &FormState) -> Self {
        Self {
            key: fields.value("form").to_owned(),
            who: fields.value("who").to_owned(),
            desk: Concern::parse(fields.value("concern"))
                .map(Concern::lowest_desk)
                .or(GovernmentLevel::parse(fields.value("desk"))),
        }
    }
}

impl RequestContext {
    /// Whether a helper submitted a complaint with this request. The path is checked too, so that the `desk` field has
    /// no effect on other forms.
    pub(crate) fn is_complaint_submitted_by_helper(&self) -> bool {
        let desk = self.errand_form.get().and_then(|form| form.desk);
        self.path == "/need/help" && desk.is_some_and(|desk| desk != GovernmentLevel::Village)
    }
}

/// Whether the form was saved without the resident's name.
fn is_anonymous_submission(ctx: &RequestContext, action: Action) -> bool {
    let who = ctx.errand_form.get().map_or("", |form| &form.who);
    match action {
        Action::RaiseNeed | Action::HelpRaise => who == "anonymous",
        Action::Object => who == "unnamed",
        action => action == Action::AskQuestion,
    }
}

/// Notifies the resident of what the helper did, and ends a consent that covered only this one task. `told` is `None`
/// for an anonymous submission, which must not be traceable to the person.
async fn finish_delegated_task(
    ctx: &RequestContext,
    given: Consent,
    told: Option<ActionOnBehalfKind>,
    ends: bool,
) -> Result<()> {
    let (own, who) = (ctx.clone(), ctx.require_acting_resident_id()?);
    let form = ctx.errand_form.get().filter(|_| given.lasting).map_or("", |form| &form.key);
    let occasion = format!("{} {} {form}", given.id, ctx.path);
    let write = move |uow: &mut UnitOfWork<'_, '_>| {
        if let Some(told) = told {
            notify_once_per_day(uow.tx, &own, who, told, &occasion)?;
        } else if !given.lasting {
            // End the consent and remove the resident's name from it in one write, so that there is only one audit
            // entry.
            let before = uow.get(given.id)?;
            let left = before.withdraw(uow.now).ok().filter(|_| ends).unwrap_or(before);
            uow.save_erased_entity(&left.without_resident())?;
        }
        if ends && !given.lasting {
            end_single_task_consents(uow, own.account()?, who)?;
        }
        Ok(())
    };
    ctx.write_transaction(None, UnauditedWriteReason::Notification, write).await
}

/// Ends the single-task consents that a resident gave a helper. Lasting consents stay.
pub fn end_single_task_consents(uow: &mut UnitOfWork<'_, '_>, helper: AccountId, who: ResidentId) -> Result<()> {
    for one in consent::list_delegated_task_consents(uow.tx, helper, who)?.iter().filter(|one| !one.lasting) {
        let Ok(ended) = one.withdraw(uow.now) else { continue };
        uow.update(&ended, AuditVerb::End)?;
    }
    Ok(())
}
