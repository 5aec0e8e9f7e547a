//! Guard for accounts that must have a second factor but have none: they may only enrol one. Their session has no staff
//! roles until then, so this guard only needs to redirect the user.

use super::{FormState, Mark, RequestContext, redirect_see_other};
use app::{App, Error, Result};
use axum::extract::{FromRequest, Request};
use axum::response::Response;
use civic::people::credential::CredentialRefusal;
use civic::people::standing::{Action, Visibility};

/// The enrolment page.
const FACTOR_ENROL_PATH: &str = "/factors";

/// Returns the request context if the request must not reach its route because the account lacks a required second
/// factor.
pub(super) fn find_request_lacking_second_factor(action: Action, request: &Request) -> Option<RequestContext> {
    let ctx = request.extensions().get::<RequestContext>()?;
    let owes = ctx.signed.as_ref().is_some_and(|signed| signed.owes_factor);
    (owes && action != Action::EnterSite && !ctx.is_marked(Mark::EnrolsFactor)).then(|| ctx.clone())
}

/// Redirects a page request to the enrolment. Refuses a form or an API request.
pub(super) async fn redirect_to_enrolment_or_refuse(
    ctx: RequestContext,
    request: Request,
    app: App,
) -> Result<Response> {
    if request.method().is_safe() && !ctx.path.starts_with("/api/") {
        ctx.with_checked_action(Action::EnterSite).authorise(&[], Visibility::Public)?;
        return Ok(redirect_see_other(FACTOR_ENROL_PATH));
    }
    // Read the form so that the error page can echo the input.
    let _ = FormState::from_request(request, &app).await;
    Err(Error::refused(&CredentialRefusal::Owed))
}
