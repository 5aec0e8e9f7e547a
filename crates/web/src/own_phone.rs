//! Guard for a sign-in that stays on a village post's own phone. Once an ordinary session would have ended, a request
//! counts as a visitor's unless its route opts in with `Route::open_on_own_phone` (docs/operating/sign-in.md).

use crate::route::RouteTable;
use crate::{Mark, RequestContext};
use app::Result;
use axum::http::Method;
use civic::decide::promise::source::PromiseSource;
use civic::id::{MeetingId, NeedId, PromiseId};
use store::Tx;
use uuid::Uuid;

/// Whether the request goes on in the phone owner's name, without her password.
pub(super) async fn opens_without_password(ctx: &RequestContext, routes: &RouteTable, method: &Method) -> Result<bool> {
    let method = if method == Method::HEAD { Method::GET } else { method.clone() };
    if !routes.open_on_own_phone.contains(&(method, ctx.route.as_str())) || asks_for_file(&ctx.here) {
        return Ok(false);
    }
    if ctx.route.split('/').nth(2) != Some("{id}") {
        return Ok(true);
    }

    let Some(id) = ctx.path.split('/').nth(2).and_then(|id| Uuid::parse_str(id).ok()) else { return Ok(false) };
    let noun = ctx.route.split('/').nth(1).unwrap_or_default().to_owned();
    ctx.read_transaction(move |tx| match is_ordinary(tx, &noun, id) {
        // A missing need is treated like a complaint, so that the answer does not tell them apart.
        Err(store::Error::Missing) => Ok(false),
        found => Ok(found?),
    })
    .await
}

/// Whether `id` names an ordinary need, a talk, a small job, or the promise of an answer or a job.
fn is_ordinary(tx: &mut Tx<'_>, noun: &str, id: Uuid) -> store::Result<bool> {
    Ok(match noun {
        "promises" => matches!(tx.get(PromiseId::from(id))?.source, PromiseSource::Answer | PromiseSource::Job(_)),
        "talks" => tx.get(MeetingId::from(id))?.sort.informal_format().is_some(),
        "doorstep" => true,
        _ => !tx.get(NeedId::from(id))?.is_confidential(),
    })
}

/// A list as a file would carry off everybody's words at once.
fn asks_for_file(url: &str) -> bool {
    let query = url.split_once('?').map_or("", |(_, query)| query);
    let asked = form_urlencoded::parse(query.as_bytes())
        .fold(crate::FormState::default(), |asked, (name, value)| asked.with_value(&name, value));

    crate::ExportFormat::from_query(&asked).is_some()
}

impl RequestContext {
    /// Whether the request comes from a phone that stayed signed in, and whose owner has not given her password lately.
    /// A route that opts in asks this before it shows more than ordinary needs.
    pub fn is_desk_only(&self) -> bool {
        self.phone_owner.is_some()
    }

    /// Leads to the password, and keeps what a form has sent.
    pub fn require_password(&self) -> Result<()> {
        if self.is_desk_only() { Err(app::Error::SignIn) } else { Ok(()) }
    }

    /// The URL that asks for the password and then opens `to`.
    pub fn build_password_href(to: &str) -> String {
        format!("/sign-in?back={}", form_urlencoded::byte_serialize(to.as_bytes()).collect::<String>())
    }
}

/// Where the strip above a page asks for the password; `None` if the page has no such strip.
pub(super) fn find_strip_href(ctx: &RequestContext) -> Option<String> {
    if !ctx.is_desk_only() || ctx.is_marked(Mark::SignInStep) {
        return None;
    }

    // The address to which a form was sent may have no page.
    Some(RequestContext::build_password_href(if ctx.submitted_form().is_some() { "/work" } else { &ctx.here }))
}
