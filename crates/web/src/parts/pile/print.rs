//! This module renders tick sheets (scannable paper forms) with corner marks and a code. The first print of a page
//! stores where its boxes are.

use crate::pdf_response::describe_missing_characters;
use crate::{FormState, Page, PageLayout, RequestContext, pdf_response, run_typesetter, wants_pdf};
use app::{Error, Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::people::sign_in::hmac_length_prefixed_parts;
use pdf::drawn::{self, AreaTextStyle, PageRectangle};
use scan::{Rect, ScannablePageLayout, SheetQrCode};
use store::UnauditedWriteReason;
use store::pile::{self, ScannableFormPage};
use uuid::Uuid;

/// Thickness of a ruled line.
pub const RULED_LINE_THICKNESS_MM: f32 = 0.15;

/// A tick sheet page before its code is added.
pub struct DraftScannablePage {
    pub layout: ScannablePageLayout,
    /// For each row or box on the page, the index of the person, household or option that it stands for.
    pub items: Vec<usize>,
    pub page: drawn::Page,
}

/// The header and footer shared by all pages of a tick sheet.
pub struct ScannableSheetHeader {
    /// The id of the attendance roll, motion, poll or survey. For a roll, `within` is the meeting's id.
    pub about: Uuid,
    pub within: Uuid,
    /// The name of the PDF, in plain ASCII.
    pub file: &'static str,
    pub back: String,
    /// The name of the sheet type.
    pub sheet: String,
    pub organ: String,
    pub title: String,
    /// Small print under the title (`note`) and in the footer (`foot`).
    pub note: String,
    pub foot: String,
}

pub const fn rect_to_area(rect: Rect) -> PageRectangle {
    [rect.x, rect.y, rect.width, rect.height]
}

/// Lays out rows with a name, three boxes and a signature. `heads` are the translation keys of the box headings.
pub fn layout_signature_rows(
    w: &Locale,
    unit_head: &str,
    heads: [&str; 3],
    units: &[(usize, String)],
) -> Vec<DraftScannablePage> {
    let leaf = |(at, units): (usize, &[(usize, String)])| {
        let (layout, mut page) = (ScannablePageLayout::sign_in_page(units.len()), drawn::Page::default());
        page.write_text([10.0, 30.0, 40.0, 4.5], unit_head, 3.6, AreaTextStyle::Bold);
        for (square, key) in layout.rows.iter().take(1).flat_map(|row| &row.boxes).zip(heads) {
            page.write_text([square.centre().0 - 7.5, 30.0, 15.0, 4.4], &w.t(key), 3.6, AreaTextStyle::Centred);
        }
        page.write_text([104.0, 30.0, 54.0, 4.5], &w.t("signing-signature"), 3.6, AreaTextStyle::Bold);
        for ((row, (_, name)), n) in layout.rows.iter().zip(units).zip(at * ScannablePageLayout::SIGN_IN_ROWS_MAX + 1..)
        {
            if !name.is_empty() {
                page.write_text(rect_to_area(row.label), &format!("{n} {name}"), 4.2, AreaTextStyle::Plain);
            }
            for part in [row.label, row.signature] {
                page.fill_rect([
                    part.x,
                    part.y + part.height - RULED_LINE_THICKNESS_MM / 2.0,
                    part.width,
                    RULED_LINE_THICKNESS_MM,
                ]);
            }
        }
        DraftScannablePage { layout, items: units.iter().map(|(item, _)| *item).collect(), page }
    };
    if units.is_empty() {
        vec![leaf((0, &[]))]
    } else {
        units.chunks(ScannablePageLayout::SIGN_IN_ROWS_MAX).enumerate().map(leaf).collect()
    }
}

#[derive(Template)]
#[template(path = "pile/sheet.html")]
struct ScannableSheetPrintPage {
    layout: PageLayout,
    name: String,
    back: String,
    pages: Vec<String>,
    font_warning: Option<String>,
    /// What the link to the PDF must repeat: a questionnaire's area.
    query: String,
}

/// Adds the code, corner marks, header and footer to a page.
fn add_page_code_and_corner_marks(
    ctx: &RequestContext,
    head: &ScannableSheetHeader,
    leaf: DraftScannablePage,
    (n, all): (u32, usize),
) -> Result<(ScannableFormPage, drawn::Page)> {
    let broken = |error: &dyn std::fmt::Display| Error::Internal(error.to_string());
    let (w, DraftScannablePage { layout, items, mut page }) = (ctx.locale(), leaf);
    let stored = serde_json::to_string(&layout).map_err(|error| broken(&error))?;
    // Derive the page's printed code only from what the page is for, so that all copies of a ballot carry the same
    // code.
    let numbers: Vec<String> = items.iter().map(usize::to_string).collect();
    let place = format!("{} {n} [{}]", head.about, numbers.join(", "));
    let secret = ctx.app.code_hashing_secret(ctx.county.id);
    let digest = hmac_length_prefixed_parts(&secret, "wugong.tick-sheet.1", &[place.as_bytes(), stored.as_bytes()]);
    let code: String = data_encoding::BASE32_NOPAD.encode(&digest).chars().take(16).collect();
    for rect in layout.rects_to_print_black(&SheetQrCode::new(&code).map_err(|error| broken(&error))?) {
        page.fill_rect(rect_to_area(rect));
    }
    let Rect { x, y, width, .. } = ScannablePageLayout::HEADER_AREA;
    page.write_text([x, y, width, 8.5], &format!("{} {}", head.organ, head.sheet), 6.5, AreaTextStyle::Bold);
    page.write_text([x, y + 8.5, width, 6.5], &head.title, 5.0, AreaTextStyle::Plain);
    page.write_text([x, y + 15.0, width, 6.6], &head.note, 3.6, AreaTextStyle::Plain);
    let Rect { x, y, width, .. } = ScannablePageLayout::FOOTER_AREA;
    // Put the demo notice in the footer, because the usual demo watermark would run through the checkboxes.
    let demo = if ctx.app.setup().demo { w.t("demo-strip") } else { String::new() };
    let small = format!("{} {} {demo}", w.t("pile-pen"), w.t2("pile-page-of", "n", n, "all", all));
    page.write_text([x, y, width, 6.0], &head.foot, 4.0, AreaTextStyle::Plain);
    page.write_text([x, y + 6.0, width, 5.0], &small, 3.6, AreaTextStyle::Plain);
    Ok((ScannableFormPage { code, about: head.about, within: head.within, page: n, layout: stored, items }, page))
}

/// Renders the tick sheet as HTML or PDF. The first print of a page stores its layout.
pub async fn render_scannable_sheet(
    ctx: &RequestContext,
    asked: &FormState,
    head: ScannableSheetHeader,
    leaves: Vec<DraftScannablePage>,
) -> Result<Response> {
    let (all, about) = (leaves.len(), head.about);
    let finished =
        leaves.into_iter().zip(1..).map(|(leaf, n)| add_page_code_and_corner_marks(ctx, &head, leaf, (n, all)));
    let (mut sheets, pages): (Vec<ScannableFormPage>, Vec<drawn::Page>) = finished.collect::<Result<_>>()?;
    let known = ctx.read_transaction(move |tx| Ok(pile::list_printed_pages(tx, about)?)).await?;
    sheets.retain(|sheet| !known.iter().any(|(code, ..)| *code == sheet.code));
    if !sheets.is_empty() {
        ctx.write_transaction(None, UnauditedWriteReason::Pile, move |uow| {
            Ok(sheets.iter().try_for_each(|one| pile::insert_sheet(uow.tx, one))?)
        })
        .await?;
    }
    let name = format!("{} {}", head.sheet, head.title);
    if wants_pdf(asked) {
        let lang = ctx.lang.tag();
        return Ok(pdf_response(
            head.file,
            run_typesetter(ctx, move |fonts| drawn::render_pages_pdf(&name, lang, &pages, fonts)).await?,
        ));
    }
    let text: String = pages.iter().map(drawn::Page::to_text).collect();
    let font_warning = describe_missing_characters(ctx, text).await;
    let pages = pages.iter().map(drawn::Page::to_svg).collect();
    Page(ScannableSheetPrintPage {
        layout: PageLayout::new(ctx).with_print_style("sheet marked"),
        name,
        back: head.back,
        query: asked.value("area").parse::<usize>().map(|area| format!("area={area}&")).unwrap_or_default(),
        pages,
        font_warning,
    })
    .render_ok()
}
