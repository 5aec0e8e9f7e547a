//! The files of a result, and the page on which a browser counts it again.

use super::{Loaded, loaded, tally};
use crate::frame::{Error, Page, Result, View, Visit, download, recount_path};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use store::decide::poll;

/// The file of ballots and its result; hidden before there is one, and where too few voted.
async fn files(visit: &Visit, loaded: &Loaded) -> Result<(String, String)> {
    loaded.poll.shown().ok_or(Error::Hidden)?;
    let id = loaded.poll.id;
    if !loaded.poll.published() {
        return Err(Error::Hidden);
    }
    visit.read(move |tx| Ok(poll::file(tx, id)?)).await?.ok_or(Error::Hidden)
}

/// The ballots without names, in the format that towns exchange.
pub(super) async fn ballots(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    let (file, _) = files(&visit, &loaded).await?;
    Ok(download(tally::FILE, "text/plain; charset=utf-8", file.into_bytes()))
}

/// What `count budget` said, with its certificate.
pub(super) async fn result(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    let (_, result) = files(&visit, &loaded).await?;
    Ok(download("result.json", "application/json", result.into_bytes()))
}

#[derive(Template)]
#[template(path = "decide/poll/recount.html")]
struct RecountPage {
    v: View,
    title: String,
    here: String,
    ballots: String,
    certificate: String,
    names: Vec<String>,
    script: Option<String>,
}

/// Ballots and certificate as they are, with a checker that was written from the certificate's description alone. Saved with the page, it
/// works without a network.
pub(super) async fn page(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    let (ballots, result) = files(&visit, &loaded).await?;
    let certificate = tally::certificate(&result).ok_or(Error::Hidden)?;
    let page = RecountPage {
        title: loaded.poll.title.clone(),
        here: loaded.here(),
        ballots,
        certificate,
        names: loaded.poll.options.iter().map(|one| one.name.clone()).collect(),
        script: recount_path(),
        v: View::of(&visit, &loaded.about.line),
    };
    Page(page).ok()
}
