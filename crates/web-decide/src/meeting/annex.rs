//! Adds observers, dissenters and photos of signed papers to the minutes, and removes them.

use super::load::load_authorised_meeting;
use super::notes::{RejectedNotesForm, build_notes_page};
use app::decide::meeting::writes;
use app::{Error, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::decide::annex::{
    self as law, AnnexKind, AnnexRefusal, DissenterInput, MinutesAnnex, OBSERVER_NAME_CHARS_MAX,
};
use civic::decide::meeting::OFFICER_NAME_CHARS_MAX;
use civic::id::{AnnexId, MeetingId, MotionId};
use civic::people::standing::Action;
use civic::record::AuditVerb;
use store::decide::annex;
use store::files::{self, FileKind};
use web::{FormState, MenuEntry, RequestContext, Route, WayBack, idempotent_write, save_photos, serve_private_photo};

const PHOTOS_PER_FORM_MAX: usize = 6;

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::post("/meetings/{id}/observer", Action::KeepMeeting, add_observer).no_public_text(),
        Route::post("/meetings/{id}/dissenter", Action::KeepMeeting, add_dissenter)
            .way_back(WayBack::Final("way-back-own"))
            .no_public_text(),
        Route::post("/meetings/{id}/signed-paper", Action::KeepMeeting, upload_signed_paper)
            .no_public_text()
            .with_file_uploads(),
        Route::get("/meetings/{id}/annex/{annex}", Action::KeepMeeting, MenuEntry::Meetings, download_photo),
        Route::post("/meetings/{id}/annex/{annex}/strike", Action::KeepMeeting, remove_annex).no_public_text(),
    ]
}

/// The URL of the section of the notes page that lists annexes of this kind.
fn build_section_href(id: MeetingId, kind: AnnexKind) -> String {
    let part = match kind {
        AnnexKind::Observer => "observers",
        AnnexKind::Dissenter => "dissenters",
        AnnexKind::SignIn | AnnexKind::Minutes => "papers",
    };
    format!("/meetings/{id}/notes#{part}")
}

async fn add_observer(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let id = loaded.meeting.id;
    if let Some(name) = form.parse_single_line_text("observer", OBSERVER_NAME_CHARS_MAX, &ctx.locale()) {
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            if !writes::add_observer(uow, id, name.clone())? {
                return Err(Error::refused(&AnnexRefusal::Twice));
            }
            Ok(build_section_href(id, AnnexKind::Observer))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "observer", &ctx)? {
            return Ok(done);
        }
    }
    build_notes_page(&ctx, &loaded, RejectedNotesForm::Observer(form)).await?.render_unprocessable()
}

async fn add_dissenter(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let (w, id) = (ctx.locale(), loaded.meeting.id);
    let motion = MotionId::parse(form.value("against")).filter(|id| loaded.motions.iter().any(|one| one.id == *id));
    if motion.is_none() {
        form.add_error("against", w.t("field-choose"));
    }
    if let (Some(name), Some(motion)) = (form.parse_single_line_text("dissenter", OFFICER_NAME_CHARS_MAX, &w), motion) {
        let who = DissenterInput { name, own_wish: form.has_value("own_wish", "1") };
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let (held, motion, before) = (uow.get(id)?, uow.get(motion)?, annex::list_by_meeting(uow.tx, id)?);
            let count = motion.count.map(|last| uow.get(last)).transpose()?;
            let against = count.map_or(0, |count| count.counting.tally.against.units);
            let made =
                law::add_dissenter(&held, &before, (&motion, against), who.clone(), uow.new_id(), uow.now).refuse()?;
            uow.insert(&made, AuditVerb::Create)?;
            Ok(build_section_href(id, made.kind))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "dissenter", &ctx)? {
            return Ok(done);
        }
    }
    build_notes_page(&ctx, &loaded, RejectedNotesForm::Dissenter(form)).await?.render_unprocessable()
}

async fn upload_signed_paper(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let (w, id) = (ctx.locale(), loaded.meeting.id);
    let kind = match form.parse_enum::<AnnexKind>("paper", &w) {
        Some(AnnexKind::Observer | AnnexKind::Dissenter) => return Err(Error::Malformed),
        kind => kind,
    };
    let photos = save_photos(&ctx, &mut form, "pages", (1, PHOTOS_PER_FORM_MAX)).await?;
    if let Some(kind) = kind.filter(|_| form.is_valid()) {
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            for photo in &photos {
                let file = photo.insert_row(uow.tx, FileKind::Scan, uow.now, uow.chance)?;
                writes::attach_signed_document_photo(uow, id, kind, file)?;
            }
            Ok(build_section_href(id, kind))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "pages", &ctx)? {
            return Ok(done);
        }
    }
    build_notes_page(&ctx, &loaded, RejectedNotesForm::Paper(form)).await?.render_unprocessable()
}

async fn load_annex(ctx: &RequestContext, meeting: MeetingId, id: &str) -> Result<MinutesAnnex> {
    let id = AnnexId::parse(id).ok_or(Error::NotFound)?;
    let found = ctx.read_transaction(move |tx| Ok(tx.get(id)?)).await?;
    if found.meeting == meeting { Ok(found) } else { Err(Error::NotFound) }
}

async fn download_photo(
    ctx: RequestContext,
    Path((id, annex)): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_meeting(&ctx, &id).await?;
    serve_private_photo(&ctx, load_annex(&ctx, loaded.meeting.id, &annex).await?.file, &asked).await
}

/// Removes a name or photo from the minutes. Allowed long after the meeting, because a named dissenter may withdraw
/// consent.
async fn remove_annex(
    ctx: RequestContext,
    Path((id, annex)): Path<(String, String)>,
    form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let id = load_annex(&ctx, loaded.meeting.id, &annex).await?.id;
    idempotent_write(&ctx, role, &form, move |uow| {
        let before = uow.get(id)?;
        uow.save_erased_entity(&before.erase_name_and_photo())?;
        if let Some(file) = before.file {
            files::delete(uow.tx, file)?;
        }
        Ok(build_section_href(before.meeting, before.kind))
    })
    .await
}
