//! Downloads of a vote's ballots and result files, and the page on which a browser recounts the vote.

use super::{PollData, load_authorised_poll, tally};
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use store::decide::poll;
use web::{Page, PageLayout, RequestContext, download_response, recount_script_path};

/// Loads the ballots file and its result. Returns 404 before the count, or if too few voted.
async fn load_published_files(ctx: &RequestContext, loaded: &PollData) -> Result<(String, String)> {
    loaded.poll.public_outcome().ok_or(Error::NotFound)?;
    let id = loaded.poll.id;
    if !loaded.poll.are_ballots_published() {
        return Err(Error::NotFound);
    }
    ctx.read_transaction(move |tx| Ok(poll::find_ballots_and_result_files(tx, id)?)).await?.ok_or(Error::NotFound)
}

/// Serves the anonymous ballots in the Pabulib format.
pub(super) async fn download_ballots(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_poll(&ctx, &id).await?;
    let (file, _) = load_published_files(&ctx, &loaded).await?;
    Ok(download_response(app::decide::poll::tally::BALLOTS_FILE_NAME, "text/plain; charset=utf-8", file.into_bytes()))
}

/// Serves the output of `count budget`, with its certificate.
pub(super) async fn download_result(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_poll(&ctx, &id).await?;
    let (_, result) = load_published_files(&ctx, &loaded).await?;
    Ok(download_response("result.json", "application/json", result.into_bytes()))
}

#[derive(Template)]
#[template(path = "decide/poll/recount.html")]
struct RecountPage {
    layout: PageLayout,
    title: String,
    here: String,
    ballots: String,
    certificate: String,
    names: Vec<String>,
    script: Option<String>,
}

/// Shows the ballots and the result's certificate with a script that verifies them. The script was written only from
/// the certificate's specification. The saved page works offline.
pub(super) async fn show_recount(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_poll(&ctx, &id).await?;
    let (ballots, result) = load_published_files(&ctx, &loaded).await?;
    let certificate = tally::extract_result_certificate(&result).ok_or(Error::NotFound)?;
    let page = RecountPage {
        title: loaded.poll.title.clone(),
        here: loaded.href(),
        ballots,
        certificate,
        names: loaded.poll.options.iter().map(|one| one.name.clone()).collect(),
        script: recount_script_path(),
        layout: PageLayout::for_place(&ctx, &loaded.about.ancestors),
    };
    Page(page).render_ok()
}
