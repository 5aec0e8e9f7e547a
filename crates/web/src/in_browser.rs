//! Hands a private page or download from WeChat to the phone's browser, which has no session. The link opens a copy of
//! that one answer for five minutes, and never the account.

use crate::held_file::{hold_file, open_file};
use crate::{FormState, Page, PageLayout, RequestContext, check_upload_limit, local_path_or_root, redirect_see_other};
use app::{Error, Result};
use askama::Template;
use axum::body::HttpBody;
use axum::http::{HeaderName, StatusCode, header};
use axum::response::{IntoResponse, Response};
use civic::people::standing::Visibility;

const PURPOSE: &str = "browser";
const MARK: &str = "in_browser=1";
const LINK_SECONDS: i64 = 300;
const COPY_BYTES_MAX: usize = 32 << 20;
const KEPT_HEADERS: [HeaderName; 2] = [header::CONTENT_TYPE, header::CONTENT_DISPOSITION];

/// Replaces a download, or a page that was asked for with the mark, by the way to its copy.
pub(crate) async fn hand_over_if_needed(ctx: &RequestContext, response: Response) -> Result<Response> {
    if ctx.signed.is_none()
        || !ctx.is_inside_wechat()
        || !ctx.header("accept").contains("text/html")
        || response.status() != StatusCode::OK
    {
        return Ok(response);
    }
    let [kind, how, length] = [header::CONTENT_TYPE, header::CONTENT_DISPOSITION, header::CONTENT_LENGTH]
        .map(|name| response.headers().get(name).and_then(|value| value.to_str().ok()).unwrap_or_default().to_owned());
    let size = length.parse().unwrap_or(response.body().size_hint().lower());
    let is_wanted = how.starts_with("attachment") || kind == "application/pdf" || ctx.here.ends_with(MARK);
    if !is_wanted || !usize::try_from(size).is_ok_and(|size| size <= COPY_BYTES_MAX) {
        return Ok(response);
    }
    check_upload_limit(ctx, PURPOSE, 20).await?;
    let mut body = axum::body::to_bytes(response.into_body(), COPY_BYTES_MAX).await.map_err(|_| Error::TooLarge)?;
    if kind.starts_with("text/html") {
        body = String::from_utf8_lossy(&body).replace(&ctx.csrf_token(), "").into();
    }
    let copy = [kind.as_bytes(), if how.is_empty() { b"inline" } else { how.as_bytes() }, &body].join(&b'\n');
    Ok(redirect_see_other(&format!("/in-browser?copy={}", hold_file(ctx, PURPOSE, copy, LINK_SECONDS).await?)))
}

#[derive(Template)]
#[template(path = "frame/in_browser.html")]
struct InBrowserPage {
    layout: PageLayout,
    is_private: bool,
}

/// Inside WeChat it says how to leave. In the browser the same address gives the copy, or leads to the page `to`.
pub(crate) async fn open_in_browser(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let to = local_path_or_root(asked.value("to"));
    let explain = |is_private| Page(InBrowserPage { layout: PageLayout::new(&ctx), is_private }).render_ok();
    match asked.value("copy") {
        "" if asked.value("to").is_empty() => explain(false),
        "" if !ctx.is_inside_wechat() => Ok(redirect_see_other(to)),
        "" if ctx.signed.is_some() => {
            Ok(redirect_see_other(&format!("{to}{}{MARK}", if to.contains('?') { '&' } else { '?' })))
        }
        token if ctx.is_inside_wechat() => explain(!token.is_empty()),
        token => {
            let copy = open_file(&ctx, PURPOSE, token).await.ok_or_else(|| Error::invalid("browser-expired", None))?;
            let mut parts = copy.splitn(3, |byte| *byte == b'\n');
            let headers = KEPT_HEADERS.map(|name| (name, parts.next().unwrap_or_default()));
            Ok((headers, [(header::CACHE_CONTROL, "no-store")], parts.next().unwrap_or_default().to_vec())
                .into_response())
        }
    }
}
