//! The form that corrects one text, or replaces or withdraws one photo.

use super::load::{RevisablePageContext, load_authorised_revisable_page};
use super::{format_field_label, mistake};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::revision::{REASON_CHARS_MAX, RevisablePageKind, RevisionKind, RevisionRefusal};
use civic::token::StrEnum;
use store::Tx;
use store::files::FileKind;
use store::revision::{self, RevisableItem, RevisableItemContent, RevisionChange};
use uuid::Uuid;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, save_photos};

#[derive(Template)]
#[template(path = "revision/correct.html")]
struct CorrectionPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    history: String,
    item: String,
    caption: String,
    long: bool,
    photo: Option<String>,
    ways: Vec<(String, String)>,
}

/// Returns the text or photo of a public page that is identified by `key`, or the page's first one if `key` is empty.
fn get_revisable_item(tx: &mut Tx<'_>, kind: RevisablePageKind, page: Uuid, key: &str) -> Result<RevisableItem> {
    revision::list_revisable_items(tx, kind, page)?
        .into_iter()
        .find(|item| key.is_empty() || item.form_key() == key)
        .ok_or(Error::NotFound)
}

async fn load_selected_item(
    ctx: &RequestContext,
    source: &RevisablePageContext,
    form: &FormState,
) -> Result<RevisableItem> {
    let (kind, id, key) = (source.kind, source.origin.page, form.value("item").to_owned());
    ctx.read_transaction(move |tx| get_revisable_item(tx, kind, id, &key)).await
}

fn build_correction_page(
    ctx: &RequestContext,
    source: &RevisablePageContext,
    item: &RevisableItem,
    form: FormState,
) -> Page<CorrectionPage> {
    let w = ctx.locale();
    let (part, photo) = match &item.content {
        RevisableItemContent::Text(part, _) => (Some(*part), None),
        RevisableItemContent::Photo(_, n) => (None, Some(source.photo_href(*n))),
    };
    let ways = [(RevisionKind::Withdrawn, "revision-withdraw"), (RevisionKind::Replaced, "revision-replace")];
    Page(CorrectionPage {
        layout: PageLayout::for_place(ctx, &source.ancestors),
        form,
        about: source.describe(&w),
        history: source.here.clone(),
        item: item.form_key(),
        caption: format_field_label(&w, item.noun, part.map(|part| part.field)),
        long: part.is_some_and(|part| part.lines),
        photo,
        ways: ways.map(|(kind, key)| (kind.as_str().to_owned(), w.t(key))).to_vec(),
    })
}

pub(super) async fn show_correction_form(
    ctx: RequestContext,
    Path((kind, key)): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let source = load_authorised_revisable_page(&ctx, &kind, key).await?;
    if mistake::is_about_mistake(&asked) {
        return mistake::show_form(&ctx, &source, asked.with_new_idempotency_key(&ctx.app)).await;
    }

    source.permitted_editor_role(&ctx).ok_or(Error::Forbidden)?;
    let item = load_selected_item(&ctx, &source, &asked).await?;
    let form = match &item.content {
        _ if item.fixed => return Err(Error::refused(&RevisionRefusal::Voted)),
        RevisableItemContent::Text(_, text) => FormState::empty(&ctx.app).showing(&list_text_values(text)),
        RevisableItemContent::Photo(..) => FormState::empty(&ctx.app),
    };
    build_correction_page(&ctx, &source, &item, form).render_ok()
}

pub(super) async fn submit_correction(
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
    let least = usize::from(how == Some(RevisionKind::Replaced));
    let new = if how == Some(RevisionKind::Withdrawn) {
        Vec::new()
    } else {
        save_photos(&ctx, &mut form, "photo", (least, 1)).await?
    };
    if let (Some(reason), true) = (reason, form.is_valid()) {
        let (kind, origin, typed, to) = (source.kind, source.origin, form.clone(), format!("{}?done=1", source.here));
        let written = idempotent_write(&ctx, Some(role), &form, move |uow| {
            let item = get_revisable_item(uow.tx, kind, origin.page, typed.value("item"))?;
            let change = match (&item.content, new.first()) {
                _ if item.fixed => return Err(Error::from_refusals(&[RevisionRefusal::Voted])),
                (RevisableItemContent::Text(part, before), _) => {
                    origin
                        .matter
                        .map(|id| app::intake::proposal::check_text_is_no_proposal(uow.tx, id, before))
                        .transpose()?;
                    let text = part.parse_replacement(before, typed.value("text")).refuse()?;
                    typed.read_shown().check(&list_text_values(before))?;

                    if part.field == "beneficiaries" {
                        app::build::job_result::check_beneficiaries_fit_roll(uow, origin.place, &text)?;
                    }
                    RevisionChange::Text(*part, text)
                }
                (RevisableItemContent::Photo(old, _), Some(photo)) => {
                    RevisionChange::Photo(*old, Some(photo.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance)?))
                }
                (RevisableItemContent::Photo(old, _), None) if how == Some(RevisionKind::Withdrawn) => {
                    RevisionChange::Photo(*old, None)
                }
                (RevisableItemContent::Photo(..), None) => {
                    return Err(Error::from_refusals(&[RevisionRefusal::Choose]));
                }
            };
            item.apply_revision(uow, origin, &change, &reason)?;
            Ok(to.clone())
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "text", &ctx)? {
            return Ok(done);
        }
    }
    let item = load_selected_item(&ctx, &source, &form).await?;
    // Validate the text even if the reason is missing, so that both errors are shown at once.
    if let RevisableItemContent::Text(part, before) = &item.content
        && form.error_for("text").is_none()
        && let Err(refusal) = part.parse_replacement(before, form.value("text"))
    {
        form.add_refusal_error(&refusal, "text", &ctx.locale(), &ctx.today);
    }
    build_correction_page(&ctx, &source, &item, form).render_unprocessable()
}

fn list_text_values(text: &str) -> FormState {
    FormState::default().with_value("text", text)
}
