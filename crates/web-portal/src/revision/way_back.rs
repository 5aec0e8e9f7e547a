//! Where 记错了 leads from any page: to the history of the thing on it, or else to the reader's last steps.

use super::history::render_history;
use super::load::load_authorised_revisable_page;
use app::{Error, Result};
use axum::response::Response;
use civic::decide::objection::ObjectionTarget;
use civic::id::{ObjectionId, PostingId, RevisionId};
use civic::revision::{RevisablePageKind, Revision};
use civic::token::StrEnum;
use store::Tx;
use web::{FormState, RequestContext, redirect_see_other};

pub(super) fn format_request_href(asked: &Revision) -> Option<String> {
    if asked.is_about_step() {
        return Some(format!("/steps/{}", asked.page));
    }

    Some(format!("/history/{}/{}/correct?request={}", asked.find_page_kind()?.as_str(), asked.page, asked.id))
}

fn get_page(tx: &mut Tx<'_>, path: &str) -> Result<(RevisablePageKind, String)> {
    let mut parts = path.split('/').skip(1);
    let (noun, key) = parts.next().zip(parts.next()).ok_or(Error::NotFound)?;

    match noun {
        "objections" => match tx.get(ObjectionId::parse(key).ok_or(Error::NotFound)?)?.against {
            ObjectionTarget::Posting(id) => get_page(tx, &format!("/postings/{id}")),
            _ => Err(Error::NotFound),
        },
        "postings" => {
            let sheet = tx.get(PostingId::parse(key).ok_or(Error::NotFound)?)?;
            Ok((RevisablePageKind::Resolution, sheet.resolution.to_string()))
        }
        _ => Ok((RevisablePageKind::from_address_start(noun).ok_or(Error::NotFound)?, key.to_owned())),
    }
}

pub(super) async fn show_ways_back(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;

    if let Some(id) = RevisionId::parse(asked.value("revision")) {
        let request = ctx.read_transaction(move |tx| Ok(tx.get(id)?)).await?;
        return Ok(redirect_see_other(
            &format_request_href(&request).filter(|_| request.asked_by.is_some()).ok_or(Error::NotFound)?,
        ));
    }

    let path = asked.value("from").to_owned();
    let ways = web::way_back::describe_final_steps_near(&ctx, &path);
    let source = match ctx.read_transaction(move |tx| get_page(tx, &path)).await {
        Ok((kind, key)) => load_authorised_revisable_page(&ctx, kind.as_str(), key).await,
        Err(error) => Err(error),
    };

    match source {
        Err(error) if error.status().is_client_error() => super::step_list::render_steps(&ctx, &asked, ways).await,
        source => render_history(&ctx, &source?, &asked, ways).await,
    }
}
