//! The revision history of a page. Staff who may correct the page also find its form and its ways back here.

use super::load::{RevisablePageContext, load_authorised_revisable_page};
use super::{format_field_label, name_revision};
use app::list_limits::truncate_to_page;
use app::{Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::RevisionId;
use civic::people::standing::StaffRole;
use civic::record::EntityKind;
use civic::revision::{Revision, RevisionKind};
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
    /// The message key of what was just saved.
    done: Option<&'static str>,
    revisions: Vec<RevisionView>,
    first: Option<String>,
    next: Option<String>,
    choices: Vec<ListItemLinkView>,
    edit: Option<String>,
    /// What can no longer be put right, and why.
    closed: Vec<(String, String)>,
    ways: Vec<String>,
}

fn build_revision_view(one: &Revision, author: Option<String>, w: &Locale, today: Day) -> RevisionView {
    let erased = one.field.is_some() && one.before.is_none();
    let because = if one.is_about_step() { "step-because" } else { "posting-corrected-because" };
    let reason = one.reason.as_ref().map(|reason| w.t1(because, "reason", reason));
    let before = one.before.clone().unwrap_or_default();
    let after = one.after.clone().unwrap_or_default();
    let second = one.second_post().map(|post| w.enum_label(post));
    let agreement = match (one.kind, second) {
        (RevisionKind::Corrected, Some(post)) => w.t1("revision-agreed-by", "post", post),
        (RevisionKind::Asked, Some(post)) => w.t1("revision-needs-post", "post", post),
        _ => String::new(),
    };

    RevisionView {
        label: name_revision(one, w),
        meta: w.join_list(&[
            &w.format_day(&one.on, &today),
            &author.unwrap_or_else(|| staff_role_label(w, one.role)),
            &w.enum_label(one.kind),
            &agreement,
        ]),
        pieces: if one.is_about_step() {
            vec![DiffSegment::Same(before)]
        } else if one.find_page_kind().is_some() && !erased {
            vec![DiffSegment::Same(format!("{before} → {after}"))]
        } else {
            diff_texts(&before, &after)
        },
        reason: if erased { Some(w.t("revision-erased")) } else { reason },
    }
}

fn link_photo(item: &RevisableItem, source: &RevisablePageContext, w: &Locale) -> Option<ListItemLinkView> {
    let RevisableItemContent::Photo(file, position) = item.content else { return None };
    Some(ListItemLinkView {
        href: format!("{}/correct?item={file}", source.here),
        name: w.t1("revision-photo-n", "n", position),
        text: format_field_label(w, item.noun, None),
    })
}

pub(super) async fn show_history(
    ctx: RequestContext,
    Path((kind, key)): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let source = load_authorised_revisable_page(&ctx, &kind, key).await?;
    render_history(&ctx, &source, &asked, Vec::new()).await
}

pub(super) async fn render_history(
    ctx: &RequestContext,
    source: &RevisablePageContext,
    asked: &FormState,
    ways: Vec<String>,
) -> Result<Response> {
    let (kind, id, before) = (source.kind, source.origin.page, RevisionId::parse(asked.value("before")));
    let corrects = source.permitted_editor_role(ctx).is_some();
    let (mistakes, has_fields) = if corrects {
        let scene = source.load_scene(ctx).await?;
        ctx.read_transaction(move |tx| Ok((scene.list_steps(tx, kind)?, !scene.list_fields(tx, kind)?.is_empty())))
            .await?
    } else {
        (Vec::new(), false)
    };
    source.log_access(ctx);

    let bodies = ctx.list_bodies();
    let now = ctx.now;
    let mut steps = if bodies.is_empty() {
        Vec::new()
    } else {
        ctx.read_transaction(move |tx| Ok(store::step::list_by_thing(tx, id, now)?)).await?
    };
    steps.retain(|kept| kept.step.is_open_to(&bodies, &ctx.idempotency_key_owner()));

    // The page's head names the thing.
    let step_links = steps.iter().map(|kept| super::step_list::build_step_link(kept, "", ctx));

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
    let mistake_links = mistakes.iter().filter(|one| one.obstacle().is_none()).map(|one| ListItemLinkView {
        href: format!("{}/correct?item={}", source.here, one.form_key()),
        name: w.enum_label(one.mistake),
        text: w.join_list(&[&civic::text::truncate(&one.about, EXCERPT_CHARS_MAX), &one.before]),
    });
    let requests = rows
        .iter()
        .filter(|one| one.awaited_post().is_some() && source.find_second_post(ctx, one).is_some())
        .filter_map(|one| {
            Some(ListItemLinkView {
                href: super::way_back::format_request_href(one)?,
                name: name_revision(one, &w),
                text: w.t("work-kind-correction_agree"),
            })
        });
    let photo_links = items.iter().filter_map(|item| link_photo(item, source, &w));

    let page = HistoryPage {
        ways,
        closed: mistakes
            .iter()
            .filter_map(|one| Some((w.enum_label(one.mistake), w.enum_label(one.obstacle()?))))
            .collect(),
        layout: PageLayout::for_place(ctx, &source.ancestors).with_matter(&source.matter),
        about: source.describe(&w),
        back: source.back.clone(),
        done: match asked.value("done") {
            "1" if ctx.signed.is_some() => Some("revision-done"),
            "asked" if ctx.signed.is_some() => Some("revision-asked"),
            _ => None,
        },
        revisions: rows.iter().zip(authors).map(|(one, by)| build_revision_view(one, by, &w, ctx.today)).collect(),
        first: before.map(|_| source.here.clone()),
        next: rows.last().filter(|_| more).map(|last| format!("{}?before={}", source.here, last.id)),
        choices: requests.chain(step_links).chain(mistake_links).chain(photo_links).collect(),
        edit: has_fields.then(|| format!("{}/edit", source.here)),
    };
    Page(page).render_ok()
}
