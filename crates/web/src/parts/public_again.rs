//! Names the things that a restore took back, and puts those that are public again on top of their keeper's desk.

use super::search_hit::build_document_href;
use crate::{ListItemLinkView, RequestContext};
use app::{Error, Locale, Result};
use askama::Template;
use civic::people::place::Place;
use civic::record::taken_back::TakenBackSection;
use store::Tx;
use store::restore::public_parts;
use store::restore::taken_back::{self, TakenBackCursor, TakenBackRow};
use store::search::find_document;

const OPENING_CHARS_MAX: usize = 30;
/// Those that were withdrawn again are among the rows read, and the next ones move up.
const ROWS_READ_MAX: u32 = 200;
const ROWS_SHOWN_MAX: usize = 20;

pub struct ThingLink {
    pub title: String,
    pub href: String,
}

/// Titles come from what is public now, so no list keeps a word that was taken down.
pub fn find_link(tx: &mut Tx<'_>, row: &TakenBackRow, place: &Place, w: &Locale) -> Result<Option<ThingLink>> {
    if row.noun_id == place.id.uuid() {
        return Ok(Some(ThingLink { title: place.name.clone(), href: format!("/p/{}", place.code) }));
    }

    let document = match (find_document(tx, row.noun_id)?, row.page) {
        (None, Some(page)) => find_document(tx, page)?,
        (document, _) => document,
    };
    let Some(document) = document else { return Ok(None) };

    // A thing without a title of its own, such as an activity, is told from its siblings by its first words.
    let is_untitled = document.id == row.noun_id && document.name.trim().is_empty();
    let opening = document.text.lines().next().filter(|_| is_untitled).unwrap_or_default();
    let title = w.join_list(&[&document.title, &civic::text::truncate(opening, OPENING_CHARS_MAX)]);

    Ok(Some(ThingLink { title, href: build_document_href(&document) }))
}

/// Says which parts everybody still sees. `None` once they are all withdrawn again.
pub fn describe_public_parts(tx: &mut Tx<'_>, row: &TakenBackRow, w: &Locale) -> Result<Option<String>> {
    let shown = public_parts::load(tx, row.noun, row.noun_id)?;
    let labels: Vec<_> =
        row.public_parts.list_kinds_still_in(&shown).into_iter().map(|kind| w.enum_label(kind)).collect();

    let parts = w.join_list(&labels.iter().map(String::as_str).collect::<Vec<_>>());
    Ok((!labels.is_empty()).then(|| w.t1("public-again-parts", "parts", parts)))
}

fn list_items(tx: &mut Tx<'_>, ctx: &RequestContext) -> Result<Vec<ListItemLinkView>> {
    let mut rows = Vec::new();
    for desk in &ctx.principal().standings {
        rows.extend(taken_back::list_shown(tx, desk, &TakenBackCursor::default(), ROWS_READ_MAX)?);
    }
    if let Some(organisation) = ctx.acting_organisation() {
        rows.extend(taken_back::list_by_organisation(tx, organisation.id, ROWS_READ_MAX)?);
    }
    rows.retain(|row| row.section == TakenBackSection::PublicAgain);
    rows.sort_by_key(TakenBackRow::to_cursor);
    rows.dedup_by_key(|row| row.to_cursor());

    let w = ctx.locale();
    let mut items = Vec::new();
    for row in rows {
        let Some(parts) = describe_public_parts(tx, &row, &w)? else { continue };
        let place = tx.get(row.place)?;

        items.extend(find_link(tx, &row, &place, &w)?.map(|link| ListItemLinkView {
            href: link.href,
            name: link.title,
            text: w.join_list(&[&w.enum_label(row.noun), &parts]),
        }));
        if items.len() == ROWS_SHOWN_MAX {
            break;
        }
    }
    Ok(items)
}

#[derive(Template)]
#[template(path = "parts/public-again.html")]
struct PublicAgainPartial<'a> {
    w: &'a Locale,
    items: Vec<ListItemLinkView>,
}

/// The HTML for the top of a desk. It costs no statement unless the county was restored of late.
pub async fn render_for_desk(ctx: &RequestContext) -> Result<String> {
    if ctx.county_facts.restore.is_none() {
        return Ok(String::new());
    }

    let reader = ctx.clone();
    let items = ctx.read_transaction(move |tx| list_items(tx, &reader)).await?;
    PublicAgainPartial { w: &ctx.locale(), items }.render().map_err(|error| Error::Internal(error.to_string()))
}
