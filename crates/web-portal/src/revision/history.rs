//! The revision history of a page. Staff who may correct the page also pick the text or photo to correct here.

use super::format_field_label;
use super::load::{RevisablePageContext, load_authorised_revisable_page};
use app::list_limits::truncate_to_page;
use app::{Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::RevisionId;
use civic::people::standing::StaffRole;
use civic::record::EntityKind;
use civic::revision::Revision;
use civic::time::Day;
use store::record::author;
use store::revision::{self, RevisableItem, RevisableItemContent};
use web::parts::text_diff::{DiffSegment, diff_texts};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, staff_role_label};

const REVISIONS_PER_PAGE: u32 = 20;
/// Length of the excerpt that identifies a text in the list.
const EXCERPT_CHARS_MAX: usize = 40;

struct RevisionView {
    label: String,
    meta: String,
    pieces: Vec<DiffSegment>,
    reason: Option<String>,
}

#[derive(Template)]
#[template(path = "revision/history.html")]
struct HistoryPage {
    layout: PageLayout,
    about: String,
    back: String,
    done: bool,
    revisions: Vec<RevisionView>,
    first: Option<String>,
    next: Option<String>,
    choices: Vec<ListItemLinkView>,
    voted: bool,
}

fn build_revision_view(one: &Revision, author: Option<String>, w: &Locale, today: Day) -> RevisionView {
    let erased = one.field.is_some() && one.before.is_none();
    let reason = one.reason.as_ref().map(|reason| w.t1("posting-corrected-because", "reason", reason));
    RevisionView {
        label: format_field_label(w, one.noun, one.field.as_deref()),
        meta: w.join_list(&[
            &w.format_day(&one.on, &today),
            &author.unwrap_or_else(|| staff_role_label(w, one.role)),
            &w.enum_label(one.kind),
        ]),
        pieces: diff_texts(one.before.as_deref().unwrap_or_default(), one.after.as_deref().unwrap_or_default()),
        reason: if erased { Some(w.t("revision-erased")) } else { reason },
    }
}

fn build_revisable_item_link(item: &RevisableItem, source: &RevisablePageContext, w: &Locale) -> ListItemLinkView {
    let (name, field): (String, _) = match &item.content {
        RevisableItemContent::Text(part, text) => (civic::text::truncate(text, EXCERPT_CHARS_MAX), Some(part.field)),
        RevisableItemContent::Photo(_, n) => (w.t1("revision-photo-n", "n", *n), None),
    };
    ListItemLinkView {
        href: format!("{}/correct?item={}", source.here, item.form_key()),
        name,
        text: format_field_label(w, item.noun, field),
    }
}

pub(super) async fn show_history(
    ctx: RequestContext,
    Path((kind, key)): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let source = load_authorised_revisable_page(&ctx, &kind, key).await?;
    let (kind, id, before) = (source.kind, source.origin.page, RevisionId::parse(asked.value("before")));
    let corrects = source.permitted_editor_role(&ctx).is_some();
    let (mut rows, authors, items) = ctx
        .read_transaction(move |tx| {
            let items = if corrects { revision::list_revisable_items(tx, kind, id)? } else { Vec::new() };
            let (rows, mut authors) =
                (revision::list_by_page(tx, kind, id, before, REVISIONS_PER_PAGE + 1)?, Vec::new());
            for one in &rows {
                let by_organisation = one.role == Some(StaffRole::Organisation);
                authors.push(if by_organisation {
                    author::find_last_writing_organisation(tx, EntityKind::Revision, one.id.uuid())?
                } else {
                    None
                });
            }
            Ok((rows, authors, items))
        })
        .await?;
    let (w, more) = (ctx.locale(), truncate_to_page(&mut rows, REVISIONS_PER_PAGE));
    let page = HistoryPage {
        layout: PageLayout::for_place(&ctx, &source.ancestors),
        about: w.join_list(&[&w.enum_label(kind), &source.title]),
        back: source.back.clone(),
        done: corrects && asked.has_value("done", "1"),
        revisions: rows.iter().zip(authors).map(|(one, by)| build_revision_view(one, by, &w, ctx.today)).collect(),
        first: before.map(|_| source.here.clone()),
        next: rows.last().filter(|_| more).map(|last| format!("{}?before={}", source.here, last.id)),
        choices: items
            .iter()
            .filter(|item| !item.fixed)
            .map(|item| build_revisable_item_link(item, &source, &w))
            .collect(),
        voted: items.iter().any(|item| item.fixed),
    };
    Page(page).render_ok()
}
