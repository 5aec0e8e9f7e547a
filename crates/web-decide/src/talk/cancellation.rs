//! The page for postponing or cancelling an informal meeting (talk).

use super::invitation;
use super::load::{self, InformalMeetingData};
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::{self as law, MEETING_REASON_CHARS_MAX, MeetingState};
use civic::record::AuditVerb;
use web::{FormState, Page, PageLayout, RequestContext};

/// The page for postponing or cancelling an informal meeting. It shares its template with formal meetings.
#[derive(Template)]
#[template(path = "decide/meeting/off.html")]
struct CancelInformalMeetingPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    action: String,
    back: String,
    ways: Vec<(String, String)>,
}

fn build_cancel_page(
    ctx: &RequestContext,
    loaded: &InformalMeetingData,
    form: FormState,
) -> Page<CancelInformalMeetingPage> {
    let w = ctx.locale();
    let ways: &[(&str, &str)] = match loaded.meeting.state {
        MeetingState::Postponed => &[("cancel", "talk-cancel")],
        // A rejected form is shown again with the same choices, whatever the meeting's state.
        state if state == MeetingState::Convened || !form.is_valid() => {
            &[("postpone", "talk-postpone"), ("cancel", "talk-cancel")]
        }
        _ => &[],
    };
    Page(CancelInformalMeetingPage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
        form,
        title: loaded.title(&w),
        action: format!("{}/off", loaded.url()),
        back: loaded.url(),
        ways: ways.iter().map(|(way, key)| ((*way).to_owned(), w.t(key))).collect(),
    })
}

pub(super) async fn show_cancel_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load::load_meeting_for_organiser(&ctx, &id).await?;
    build_cancel_page(&ctx, &loaded, FormState::empty(&ctx.app)).render_ok()
}

pub(super) async fn postpone_or_cancel_meeting(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load::load_meeting_for_organiser(&ctx, &id).await?;
    let (w, cancels) = (ctx.locale(), form.has_value("way", "cancel"));
    if !cancels && !form.has_value("way", "postpone") {
        form.add_error("way", w.t("field-choose"));
    }
    if let Some(reason) =
        form.parse_single_line_text("reason", MEETING_REASON_CHARS_MAX, &w).filter(|_| form.is_valid())
    {
        let (id, sender) = (loaded.meeting.id, ctx.clone());
        let written = load::write_as_organiser(&ctx, role, &form, move |uow| {
            let before = uow.get(id)?;
            let (after, verb) = match cancels {
                true => (law::cancel_meeting(&before, reason.clone()), AuditVerb::Cancel),
                false => (law::postpone_meeting(&before, reason.clone()), AuditVerb::Postpone),
            };
            let after = uow.update(&after.refuse()?, verb)?;
            // Notify the households only if the talk was still scheduled; they were already told about a postponement.
            if before.state == MeetingState::Convened {
                invitation::queue_meeting_messages(uow, &sender, &after)?;
            }
            Ok(format!("/talks/{id}?done=1"))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "reason", &ctx)? {
            return Ok(done);
        }
    }
    build_cancel_page(&ctx, &loaded, form).render_unprocessable()
}
