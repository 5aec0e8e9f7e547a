//! The Open311 server: determines a call's format and partner, and reports errors as the specification requires.

mod catalogue;
mod document;
mod read;
mod view;
mod write;

use app::error::RefusalMessage;
use app::{Error, Result};
use axum::extract::Path;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::Response;
use civic::intake::open311::Open311Refusal;
use civic::intake::open311::partner::Partner;
use civic::people::standing::Visibility;
use document::{DocumentNode, Open311Document, ResponseFormat, leaf_field};
use store::intake::open311::partner;
use web::{FormState, RequestContext};

struct ApiCall {
    ctx: RequestContext,
    /// The last path segment, without its extension.
    name: String,
    fields: FormState,
    /// The partner whose API key was sent, if any.
    partner: Option<Partner>,
}

#[derive(Clone, Copy)]
enum Open311RouteKind {
    List,
    Post,
    Definition,
    Request,
    Token,
}

/// A parsed form or the extractor's rejection. Handlers receive the rejection so that they can report it in Open311's
/// error format.
type FormOrRejection = std::result::Result<FormState, web::ErrorResponse>;

pub(super) async fn handle_get_list(
    ctx: RequestContext,
    Path(file): Path<String>,
    headers: HeaderMap,
    f: FormOrRejection,
) -> Result<Response> {
    Ok(respond_to_call(Open311RouteKind::List, ctx, &file, &headers, f.map_err(Error::from)).await)
}

pub(super) async fn handle_post_request_or_update(
    ctx: RequestContext,
    Path(file): Path<String>,
    headers: HeaderMap,
    f: FormOrRejection,
) -> Result<Response> {
    Ok(respond_to_call(Open311RouteKind::Post, ctx, &file, &headers, f.map_err(Error::from)).await)
}

pub(super) async fn handle_get_service_definition(
    ctx: RequestContext,
    Path(file): Path<String>,
    headers: HeaderMap,
    f: FormOrRejection,
) -> Result<Response> {
    Ok(respond_to_call(Open311RouteKind::Definition, ctx, &file, &headers, f.map_err(Error::from)).await)
}

pub(super) async fn handle_get_service_request(
    ctx: RequestContext,
    Path(file): Path<String>,
    headers: HeaderMap,
    f: FormOrRejection,
) -> Result<Response> {
    Ok(respond_to_call(Open311RouteKind::Request, ctx, &file, &headers, f.map_err(Error::from)).await)
}

pub(super) async fn handle_get_token(
    ctx: RequestContext,
    Path(file): Path<String>,
    headers: HeaderMap,
    f: FormOrRejection,
) -> Result<Response> {
    Ok(respond_to_call(Open311RouteKind::Token, ctx, &file, &headers, f.map_err(Error::from)).await)
}

async fn respond_to_call(
    method: Open311RouteKind,
    ctx: RequestContext,
    file: &str,
    headers: &HeaderMap,
    fields: Result<FormState>,
) -> Response {
    let (name, format) = ResponseFormat::split_name_and_format(file).unwrap_or(("", ResponseFormat::Xml));
    match dispatch_call(method, &ctx, name, headers, fields).await {
        Ok(document) => document.render(StatusCode::OK, format),
        Err(error) => build_error_response(&ctx, &error, format),
    }
}

async fn dispatch_call(
    method: Open311RouteKind,
    ctx: &RequestContext,
    name: &str,
    headers: &HeaderMap,
    fields: Result<FormState>,
) -> Result<Open311Document> {
    let fields = fields?;
    ctx.authorise(&[], Visibility::Public)?;
    let partner = match extract_api_key(ctx, &fields, headers) {
        Some(key) => {
            let found = ctx.read_transaction(move |tx| Ok(partner::find_by_api_key(tx, &key)?)).await?;
            Some(found.ok_or_else(|| Error::refused(&Open311Refusal::Key))?)
        }
        None => None,
    };
    let call = ApiCall { ctx: ctx.to_anonymous(), name: name.to_owned(), fields, partner };
    match (method, name) {
        (Open311RouteKind::List, "discovery") => Ok(catalogue::build_discovery_document(ctx)),
        (Open311RouteKind::List, "services") => Ok(catalogue::build_service_list(ctx)),
        (Open311RouteKind::List, "requests") => read::list_requests(&call).await,
        (Open311RouteKind::List, "servicerequestupdates") => read::list_updates(&call).await,
        (Open311RouteKind::Post, "requests") => write::create_request(&call).await,
        (Open311RouteKind::Post, "servicerequestupdates") => write::post_update(&call).await,
        (Open311RouteKind::Definition, _) => catalogue::build_service_definition(&call).await,
        (Open311RouteKind::Request, _) => read::get_request(&call).await,
        (Open311RouteKind::Token, _) => read::resolve_token_to_request_id(&call).await,
        (Open311RouteKind::List | Open311RouteKind::Post, _) => Err(Error::NotFound),
    }
}

/// Reads the API key from the form, the query or the `Authorization` header.
fn extract_api_key(ctx: &RequestContext, fields: &FormState, headers: &HeaderMap) -> Option<String> {
    let query = ctx.here.split_once('?').map_or("", |(_, query)| query);
    let asked = form_urlencoded::parse(query.as_bytes()).find(|(name, _)| name == "api_key").map(|(_, key)| key);
    let bearer = headers.get(header::AUTHORIZATION).and_then(|value| value.to_str().ok()?.strip_prefix("Bearer "));
    let sent = [Some(fields.value("api_key")), asked.as_deref(), bearer];
    sent.into_iter().flatten().find(|key| !key.trim().is_empty()).map(str::to_owned)
}

/// Builds an Open311 error response. The specification defines only 400, 403 and 404, but 429 and 5xx are kept too, so
/// that a client knows to retry.
fn build_error_response(ctx: &RequestContext, error: &Error, format: ResponseFormat) -> Response {
    let w = ctx.locale();
    let status = match error.status() {
        status @ (StatusCode::FORBIDDEN | StatusCode::NOT_FOUND | StatusCode::TOO_MANY_REQUESTS) => status,
        status if status.is_server_error() => {
            tracing::error!(request = ctx.request_id, ?error, "an Open311 call failed");
            status
        }
        _ if matches!(error, Error::Store(store::Error::Clash)) => StatusCode::SERVICE_UNAVAILABLE,
        _ => StatusCode::BAD_REQUEST,
    };
    let said = |one: &RefusalMessage| {
        let sentence = w.refusal_message(one, &ctx.today);
        one.field.map(|field| format!("{field}: ")).unwrap_or_default() + &sentence
    };
    let sentences = match error {
        Error::Refused(one) => vec![said(one)],
        Error::Faults(all) => all.iter().map(said).collect(),
        Error::NotFound | Error::Store(store::Error::Missing) => vec![w.t("open311-missing")],
        other => vec![w.t(&format!("{}-text", other.message_key_prefix()))],
    };
    let item = |sentence: String| {
        DocumentNode::Fields(vec![leaf_field("code", status.as_u16()), leaf_field("description", sentence)])
    };
    Open311Document("errors", DocumentNode::List("error", sentences.into_iter().map(item).collect()))
        .render(status, format)
}
