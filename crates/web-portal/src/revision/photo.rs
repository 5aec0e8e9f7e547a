//! The form that replaces or withdraws one photo.

use super::load::{RevisablePageContext, load_authorised_revisable_page};
use super::{format_field_label, mistake};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::FileId;
use civic::revision::{REASON_CHARS_MAX, RevisablePageKind, RevisionKind, RevisionRefusal};
use civic::token::StrEnum;
use store::Tx;
use store::files::FileKind;
use store::revision::{self, RevisableItem, RevisableItemContent, RevisionChange};
use uuid::Uuid;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, save_photos};

#[derive(Template)]
#[template(path = "revision/photo.html")]
struct PhotoPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    history: String,
    file: FileId,
    caption: String,
    src: String,
    ways: Vec<(String, String)>,
}

/// Returns the page's photo with the file id `key`, and its position.
fn get_photo(
    tx: &mut Tx<'_>,
    kind: RevisablePageKind,
    page: Uuid,
    key: &str,
) -> Result<(RevisableItem, FileId, usize)> {
    let pick = |item: RevisableItem| match item.content {
        RevisableItemContent::Photo(file, position) if file.to_string() == key => Some((item, file, position)),
        _ => None,
    };
    revision::list_revisable_items(tx, kind, page)?.into_iter().find_map(pick).ok_or(Error::NotFound)
}

async fn build_page(
    ctx: &RequestContext,
    source: &RevisablePageContext,
    key: String,
    form: FormState,
) -> Result<Page<PhotoPage>> {
    let (kind, page, w) = (source.kind, source.origin.page, ctx.locale());
    let (item, file, position) = ctx.read_transaction(move |tx| get_photo(tx, kind, page, &key)).await?;

    let ways = [(RevisionKind::Withdrawn, "revision-withdraw"), (RevisionKind::Replaced, "revision-replace")];
    Ok(Page(PhotoPage {
        layout: PageLayout::for_place(ctx, &source.ancestors),
        form,
        about: source.describe(&w),
        history: source.here.clone(),
        file,
        caption: format_field_label(&w, item.noun, None),
        src: source.photo_href(position),
        ways: ways.map(|(kind, key)| (kind.as_str().to_owned(), w.t(key))).to_vec(),
    }))
}

pub(super) async fn show_form(
    ctx: RequestContext,
    Path((kind, key)): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let source = load_authorised_revisable_page(&ctx, &kind, key).await?;
    if mistake::is_about_mistake(&asked) {
        return mistake::show_form(&ctx, &source, asked.with_new_idempotency_key(&ctx.app)).await;
    }

    source.permitted_editor_role(&ctx).ok_or(Error::Forbidden)?;
    if asked.value("item").is_empty() {
        return Ok(web::redirect_see_other(&source.here));
    }
    build_page(&ctx, &source, asked.value("item").to_owned(), FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn submit_form(
    ctx: RequestContext,
    Path((kind, key)): Path<(String, String)>,
    mut form: FormState,
) -> Result<Response> {
    let source = load_authorised_revisable_page(&ctx, &kind, key).await?;
    if mistake::is_about_mistake(&form) {
        return mistake::submit_form(&ctx, &source, form).await;
    }

    let role = source.permitted_editor_role(&ctx).ok_or(Error::Forbidden)?;
    let reason = form.parse_single_line_text("reason", REASON_CHARS_MAX, &ctx.locale());
    let how = RevisionKind::parse(form.value("how"));
    let is_withdrawn = how == Some(RevisionKind::Withdrawn);
    let least = usize::from(how == Some(RevisionKind::Replaced));
    let new = if is_withdrawn { None } else { save_photos(&ctx, &mut form, "photo", (least, 1)).await?.pop() };
    let key = Some(form.value("item").to_owned()).filter(|key| !key.is_empty()).ok_or(Error::Malformed)?;

    if let Some(reason) = reason.filter(|_| form.is_valid()) {
        let (kind, origin, key, to) = (source.kind, source.origin, key.clone(), format!("{}?done=1", source.here));
        let written = idempotent_write(&ctx, Some(role), &form, move |uow| {
            let (item, old, _) = get_photo(uow.tx, kind, origin.page, &key)?;
            if new.is_none() && !is_withdrawn {
                return Err(RevisionRefusal::Choose).refuse();
            }

            let new =
                new.as_ref().map(|photo| photo.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance)).transpose()?;
            item.apply_revision(uow, origin, &RevisionChange::Photo(old, new), &reason)?;
            Ok(to.clone())
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "how", &ctx)? {
            return Ok(done);
        }
    }
    build_page(&ctx, &source, key, form).await?.render_unprocessable()
}
