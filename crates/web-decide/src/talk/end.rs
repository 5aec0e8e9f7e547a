//! The page for ending an informal meeting (talk), on which the organiser reads the noted points back to the attendees.

use super::load::{self, InformalMeetingData};
use super::note_taking::DiscussionPointListItem;
use app::Result;
use app::decide::talk::commands;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::{MeetingState, OFFICER_NAME_CHARS_MAX};
use web::{FormState, Page, PageLayout, RequestContext};

#[derive(Template)]
#[template(path = "decide/talk/end.html")]
struct EndInformalMeetingPage {
    layout: PageLayout,
    form: FormState,
    here: String,
    meta: String,
    done: Option<String>,
    lines: Vec<DiscussionPointListItem>,
    /// Whether the talk has already ended, so that only the attendees' approval of the notes remains to be recorded.
    over: bool,
    /// Whether the form asks for the organiser's name. A resident who hosts stays anonymous.
    named: bool,
}

fn build_end_meeting_page(
    ctx: &RequestContext,
    loaded: &InformalMeetingData,
    named: bool,
    form: FormState,
) -> EndInformalMeetingPage {
    let (w, today) = (ctx.locale(), ctx.today);
    EndInformalMeetingPage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
        form,
        here: loaded.url(),
        meta: w.join_list(&[&loaded.title(&w), &loaded.venue()]),
        done: None,
        lines: loaded.points.iter().map(|one| DiscussionPointListItem::new(loaded, one, &w, today)).collect(),
        over: loaded.meeting.state == MeetingState::Closed,
        named: named && loaded.meeting.kept_by.is_none(),
    }
}

pub(super) async fn show_end_form(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, role) = load::load_meeting_for_organiser(&ctx, &id).await?;
    let day = loaded.meeting.held_on.filter(|_| loaded.meeting.state != MeetingState::Postponed);
    let name = ctx.signed.as_ref().and_then(|signed| signed.shown_name.clone()).unwrap_or_default();
    let day = day.unwrap_or(ctx.today).min(ctx.today);
    let form = FormState::empty(&ctx.app)
        .with_value("held_on", day.to_string())
        .with_value("kept_by", ctx.acting_organisation().map_or(name, |own| own.name.clone()));
    let done = [("1", "point-corrected"), ("struck", "point-struck")]
        .into_iter()
        .find(|(word, _)| asked.has_value("done", word));
    Page(EndInformalMeetingPage {
        done: done.map(|(_, key)| ctx.locale().t(key)),
        ..build_end_meeting_page(&ctx, &loaded, role.is_some(), form)
    })
    .render_ok()
}

pub(super) async fn submit_end_form(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load::load_meeting_for_organiser(&ctx, &id).await?;
    let (w, id, agreed) = (ctx.locale(), loaded.meeting.id, form.has_value("agreed", "1"));
    let asks_name = role.is_some() && loaded.meeting.kept_by.is_none();
    let kept_by = if asks_name {
        form.parse_single_line_text("kept_by", OFFICER_NAME_CHARS_MAX, &w).map(Some)
    } else {
        Some(None)
    };
    if let (Some(day), Some(kept_by)) = (form.parse_day("held_on", &w), kept_by) {
        let written = load::write_as_organiser(&ctx, role, &form, move |uow| {
            commands::end_informal_meeting(uow, id, day, kept_by.clone(), agreed)?;
            Ok(format!("/talks/{id}?done=ended"))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "held_on", &ctx)? {
            return Ok(done);
        }
    }
    Page(build_end_meeting_page(&ctx, &loaded, role.is_some(), form)).render_unprocessable()
}
