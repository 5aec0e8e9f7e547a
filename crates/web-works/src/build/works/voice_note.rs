//! Voice notes of the diary. Moderation cannot read a recording, so only its transcript becomes public.

use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::HeaderMap;
use axum::response::Response;
use civic::build::works::WorksDiaryNote;
use civic::id::WorksId;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use web::parts::project::{ProjectData, load_project_data};
use web::parts::{matrix_permissions, voice_note};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

async fn load_authorised_note(
    ctx: &RequestContext,
    id: &str,
) -> Result<(WorksDiaryNote, ProjectData, Option<StaffRole>)> {
    let id = WorksId::parse(id).ok_or(Error::NotFound)?;
    let read = ctx.read_transaction(move |tx| {
        let note = tx.get(id)?;
        Ok((load_project_data(tx, note.project)?, note))
    });
    let (loaded, note) = read.await?;
    let role = matrix_permissions::authorise_by_responsibility_role(
        ctx,
        note.project.uuid(),
        &loaded.place_path(),
        loaded.visibility(),
    )
    .await?;
    Ok((note, loaded, role))
}

fn diary_url(note: &WorksDiaryNote) -> String {
    format!("/projects/{}/works#note-{}", note.project, note.id)
}

#[derive(Template)]
#[template(path = "build/works/spoken.html")]
struct TranscribePage {
    layout: PageLayout,
    form: FormState,
    about: String,
    back: String,
    href: String,
    progress: String,
}

fn build_transcribe_page(
    ctx: &RequestContext,
    note: &WorksDiaryNote,
    loaded: &ProjectData,
    form: FormState,
) -> Page<TranscribePage> {
    let w = ctx.locale();
    Page(TranscribePage {
        about: w.join_list(&[&w.format_title(&loaded.project), &w.format_day(&note.on, &ctx.today)]),
        back: diary_url(note),
        href: format!("/works/{}", note.id),
        progress: note.progress.clone(),
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    })
}

pub(super) async fn show_transcribe_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (note, loaded, _) = load_authorised_note(&ctx, &id).await?;
    if note.audio.is_none() {
        return Ok(redirect_see_other(&diary_url(&note)));
    }
    build_transcribe_page(&ctx, &note, &loaded, FormState::empty(&ctx.app)).render_ok()
}

pub(super) async fn download_voice_recording(
    ctx: RequestContext,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<Response> {
    let (note, ..) = load_authorised_note(&ctx, &id).await?;
    voice_note::serve_voice_note(&ctx, note.audio, &headers).await
}

pub(super) async fn transcribe_note(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (note, loaded, role) = load_authorised_note(&ctx, &id).await?;
    let (id, heard) = (note.id, form.value("heard").to_owned());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let before = uow.get(id)?;
        uow.update(&before.with_transcript(&heard).refuse()?, AuditVerb::Change)?;
        if let Some(file) = before.audio {
            store::files::delete(uow.tx, file)?;
        }
        Ok(diary_url(&before))
    })
    .await;
    form.respond_or_redisplay_form(written, "heard", &ctx, async |form| {
        Ok(build_transcribe_page(&ctx, &note, &loaded, form))
    })
    .await
}
