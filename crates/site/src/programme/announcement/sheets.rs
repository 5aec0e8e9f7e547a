//! An announcement on paper: the sheet for the board, and the text for whoever reads it over the loudspeaker.

use super::pages::{id_of, load};
use crate::frame::{Error, Lang, Page, Result, View, Visit};
use crate::people::place::entered;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::programme::announcement::sentences;
use store::Tx;
use store::programme::disclosure;

/// From so many characters on, the sheet is set smaller.
const MUCH: usize = 260;

#[derive(Template)]
#[template(path = "programme/announcement/board.html")]
struct BoardPage {
    v: View,
    back: String,
    from: String,
    title: String,
    plain: String,
    details: Option<String>,
    much: bool,
    ended: bool,
    document: Option<String>,
    published: String,
    until: String,
    happens: Option<String>,
    qr: String,
}

/// The sheet for the board. It says what the page says, so that who has no telephone misses nothing.
pub(super) async fn board(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = entered(&visit, id_of(&id)?, load).await?;
    let (w, id) = (visit.w(), loaded.noun.id);
    let read = move |tx: &mut Tx<'_>| disclosure::by_announcement(tx, id).map_err(Error::from);
    let disclosed = visit.read(read).await?.is_some();
    let one = &loaded.noun;
    // The lines of a village's affairs are what hangs there; the text of a document would fill the board.
    let details = one.original.clone().filter(|_| disclosed);
    let qr = paper::qr::svg(&visit.address(&format!("/announcements/{}", one.id)), &w.t("announcement-qr"))
        .map_err(|error| Error::Broken(error.to_string()))?;
    let said = one.plain.chars().count() + details.as_ref().map_or(0, |text| text.chars().count());
    let page = BoardPage {
        back: format!("/announcements/{}", one.id),
        from: loaded.place(),
        title: one.title.clone(),
        plain: one.plain.clone(),
        details,
        much: said > if w.lang == Lang::Zh { MUCH } else { 2 * MUCH },
        ended: one.ended.is_some(),
        document: one.document.clone(),
        published: w.full_day(&one.published),
        until: w.full_day(&one.until),
        happens: one.happens.map(|day| w.list(&[&w.full_day(&day), &w.weekday(&day)])),
        qr,
        v: View::of(&visit, &loaded.line).sheet("sheet"),
    };
    Page(page).ok()
}

#[derive(Template)]
#[template(path = "programme/announcement/loud.html")]
struct LoudPage {
    v: View,
    back: String,
    from: String,
    title: String,
    sentences: Vec<String>,
}

/// The text for the loudspeaker: one sentence a line in large letters.
pub(super) async fn loud(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = entered(&visit, id_of(&id)?, load).await?;
    let one = &loaded.noun;
    let page = LoudPage {
        back: format!("/announcements/{}", one.id),
        from: loaded.place(),
        title: one.title.clone(),
        sentences: sentences(&one.plain).into_iter().map(str::to_owned).collect(),
        v: View::of(&visit, &loaded.line).sheet("sheet"),
    };
    Page(page).ok()
}
