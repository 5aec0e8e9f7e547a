//! Printable versions of an announcement: the sheet for the notice board, and the script for the village loudspeaker.

use super::pages::{load_announcement, parse_announcement_id};
use crate::programme::announcement::pages::load_author_name;
use app::{Error, Lang, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::programme::announcement::split_sentences;
use pdf::document::{DocumentPart, PrintableDocument};
use store::Tx;
use store::programme::disclosure;
use web::parts::place::load_authorised_entity;
use web::{FormState, Page, PageLayout, RequestContext, render_pdf_or_docx, wants_pdf_or_docx};

/// Text length above which the sheet uses a smaller font.
const SMALL_FONT_THRESHOLD_CHARS: usize = 260;

#[derive(Template)]
#[template(path = "programme/announcement/board.html")]
struct NoticeBoardPage {
    layout: PageLayout,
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

/// Prints the sheet for the notice board. It has the same content as the page, so that people without a phone miss
/// nothing.
pub(super) async fn print_board_sheet(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_entity(&ctx, parse_announcement_id(&id)?, load_announcement).await?;
    let (w, id) = (ctx.locale(), loaded.noun.id);
    let read = move |tx: &mut Tx<'_>| disclosure::find_by_announcement(tx, id).map_err(Error::from);
    let disclosed = ctx.read_transaction(read).await?.is_some();
    let one = &loaded.noun;
    // Print the original text only for a disclosure, where it holds the details. Other original texts are too long for
    // the notice board.
    let details = one.original.clone().filter(|_| disclosed);
    let qr =
        paper::qr::render_svg(&ctx.absolute_url_for(&format!("/announcements/{}", one.id)), &w.t("announcement-qr"))
            .map_err(|error| Error::Internal(error.to_string()))?;
    let said = one.plain.chars().count() + details.as_ref().map_or(0, |text| text.chars().count());
    let page = NoticeBoardPage {
        back: format!("/announcements/{}", one.id),
        from: load_author_name(&ctx, &loaded).await?,
        title: one.title.clone(),
        plain: one.plain.clone(),
        details,
        much: said > if w.lang == Lang::Zh { SMALL_FONT_THRESHOLD_CHARS } else { 2 * SMALL_FONT_THRESHOLD_CHARS },
        ended: one.ended.is_some(),
        document: one.document.clone(),
        published: w.format_full_day(&one.published),
        until: w.format_full_day(&one.until),
        happens: one.happens.map(|day| w.join_list(&[&w.format_full_day(&day), &w.weekday(&day)])),
        qr,
        layout: PageLayout::for_place(&ctx, &loaded.ancestors).with_print_style("sheet"),
    };
    if !wants_pdf_or_docx(&asked) {
        return Page(page).render_ok();
    }
    let facts = [
        ("announcement-sheet-happens", page.happens),
        ("announcement-sheet-until", Some(page.until)),
        ("announcement-sheet-document", page.document),
    ];
    let mut parts: Vec<_> = [page.ended.then(|| w.t("announcement-sheet-ended")), Some(page.plain), page.details]
        .into_iter()
        .flatten()
        .map(DocumentPart::paragraph)
        .collect();
    parts.push(DocumentPart::labelled_values(facts.map(|(key, text)| (w.t(key), text.unwrap_or_default()))));
    parts.push(DocumentPart::Box {
        heading: w.t("announcement-sheet-ask"),
        lines: vec![w.t("announcement-sheet-said"), w.t("announcement-sheet-code")],
        note: w.t("removal-sheet"),
        qr: page.qr,
    });
    let sheet = PrintableDocument {
        foot: vec![w.t2("announcement-sheet-from", "place", &page.from, "day", page.published)],
        name: page.title.clone(),
        organ: page.from,
        title: w.t("announcement-sheet"),
        about: vec![page.title],
        parts,
        chop: Some(w.t("sheet-chop")),
        ..PrintableDocument::default()
    };
    render_pdf_or_docx(&ctx, &asked, "announcement", sheet).await
}

#[derive(Template)]
#[template(path = "programme/announcement/loud.html")]
struct LoudspeakerScriptPage {
    layout: PageLayout,
    back: String,
    from: String,
    title: String,
    sentences: Vec<String>,
}

/// Prints the script for the loudspeaker, one sentence per line in large type.
pub(super) async fn print_loudspeaker_text(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_entity(&ctx, parse_announcement_id(&id)?, load_announcement).await?;
    let one = &loaded.noun;
    let page = LoudspeakerScriptPage {
        back: format!("/announcements/{}", one.id),
        from: load_author_name(&ctx, &loaded).await?,
        title: one.title.clone(),
        sentences: split_sentences(&one.plain).into_iter().map(str::to_owned).collect(),
        layout: PageLayout::for_place(&ctx, &loaded.ancestors).with_print_style("sheet"),
    };
    Page(page).render_ok()
}
