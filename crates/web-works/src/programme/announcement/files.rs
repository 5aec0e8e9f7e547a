//! An announcement's files: the second reading, the download, and taking them down.

use super::pages::{AnnouncementWithPlace, load_announcement, parse_announcement_id};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::FileId;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::programme::announcement::Announcement;
use civic::programme::attachment::Attachments;
use civic::record::AuditVerb;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "programme/announcement/files.html")]
struct FilesPage {
    layout: PageLayout,
    form: FormState,
    one: Announcement,
    may_publish: bool,
}

async fn load(ctx: &RequestContext, id: &str) -> Result<AnnouncementWithPlace> {
    let id = parse_announcement_id(id)?;
    ctx.read_transaction(move |tx| load_announcement(tx, id)).await
}

/// Admits second readers and the author's side.
fn authorise_keeper(ctx: &RequestContext, loaded: &AnnouncementWithPlace) -> Result<Option<StaffRole>> {
    let path = loaded.place_path();
    let action = if ctx.is_allowed(Action::ClearText, &path) { Action::ClearText } else { Action::Announce };

    ctx.with_checked_action(action).authorise_with_owning_organisation(
        loaded.noun.organisation,
        &path,
        Visibility::Public,
    )
}

fn build_page(ctx: &RequestContext, loaded: &AnnouncementWithPlace, form: FormState) -> Page<FilesPage> {
    let may_publish = ctx.is_allowed(Action::ClearText, &loaded.place_path())
        && loaded.noun.attachments.publish(ctx.account().ok()).is_ok();
    Page(FilesPage { layout: loaded.page_layout(ctx), form, one: loaded.noun.clone(), may_publish })
}

pub(super) async fn show_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let loaded = load(&ctx, &id).await?;
    authorise_keeper(&ctx, &loaded)?;
    build_page(&ctx, &loaded, FormState::empty(&ctx.app)).render_ok()
}

pub(super) async fn publish_or_take_down(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let loaded = load(&ctx, &id).await?;
    let role = authorise_keeper(&ctx, &loaded)?;
    let is_reader = ctx.is_allowed(Action::ClearText, &loaded.place_path());
    let id = loaded.noun.id;
    let verdict = form.value("verdict").to_owned();

    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let one = uow.get(id)?;
        let attachments = match verdict.as_str() {
            "publish" if is_reader => one.attachments.publish(uow.actor.account).refuse()?,
            "take_down" => {
                one.attachments.files.iter().try_for_each(|file| store::files::delete(uow.tx, *file))?;
                Attachments::default()
            }
            _ => return Err(Error::invalid("field-choose", None)),
        };

        uow.update(&Announcement { attachments, ..one }, AuditVerb::Change)?;
        Ok(format!("/announcements/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "verdict", &ctx, async |form| Ok(build_page(&ctx, &loaded, form))).await
}

pub(super) async fn download_file(ctx: RequestContext, Path((id, file)): Path<(String, String)>) -> Result<Response> {
    let loaded = load(&ctx, &id).await?;
    let Attachments { files, awaited_post, .. } = &loaded.noun.attachments;
    match awaited_post {
        Some(_) => authorise_keeper(&ctx, &loaded).map_err(|_| Error::NotFound)?,
        None => ctx.authorise(&loaded.place_path(), Visibility::Public)?,
    };

    let file = FileId::parse(&file).filter(|file| files.contains(file)).ok_or(Error::NotFound)?;
    web::download_handout(&ctx, file, &loaded.noun.title).await
}
