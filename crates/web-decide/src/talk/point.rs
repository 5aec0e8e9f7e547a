//! The organisers' page for one discussion point: play its recording, transcribe or correct it, delete it, convert it,
//! and record its outcome.

use super::commands;
use super::load::{self, InformalMeetingData};
use super::note_taking::{
    DiscussionPointListItem, build_conversion_buttons, parse_point_fields, url_after_saving_point,
};
use super::pass_on;
use crate::talk::pass_on::convert_and_note_keeper;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::HeaderMap;
use axum::response::Response;
use civic::decide::meeting::{MEETING_REASON_CHARS_MAX, MeetingState, OFFICER_NAME_CHARS_MAX};
use civic::decide::point::{
    self as law, DiscussionPoint, DiscussionPointOutcome, MEDIA_RETENTION_DAYS, PointConvertedInto,
};
use civic::decide::promise::source::PromiseSource;
use civic::id::PointId;
use civic::people::standing::Action;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use web::parts::voice_note;
use web::{FormState, Page, PageLayout, RequestContext, serve_private_photo};

type PointPathParams = Path<(String, String)>;

#[derive(Template)]
#[template(path = "decide/talk/point.html")]
struct DiscussionPointPage {
    layout: PageLayout,
    form: FormState,
    back: String,
    title: String,
    line: DiscussionPointListItem,
    voice: bool,
    photo: bool,
    /// The notice that says when the point's files are deleted.
    files: String,
    /// Whether the text can be edited here.
    loose: bool,
    /// Whether the point can still be assigned to a responsible body.
    untaken: bool,
    passes: Vec<(String, String)>,
    /// URL of the need that the point was converted into; shown only to staff who handle needs.
    need: Option<String>,
    /// The outcome choices; set only after the outcome form was rejected.
    outcomes: Vec<(String, String)>,
}

async fn build_point_page(
    ctx: &RequestContext,
    loaded: &InformalMeetingData,
    (n, one): (usize, &DiscussionPoint),
    form: FormState,
) -> Result<Page<DiscussionPointPage>> {
    let (w, today) = (ctx.locale(), ctx.today);
    let gone = ctx.zone.local_day_of(one.raised_at).plus_days(i32::try_from(MEDIA_RETENTION_DAYS).unwrap_or_default());
    let settles = form.error_for("outcome").or(form.error_for("reason")).is_some();
    let source = PromiseSource::Point(one.id);
    let is_promised = one.taken_by.is_some()
        && ctx.read_transaction(move |tx| Ok(store::decide::promise::find_by_source(tx, source)?.is_some())).await?;

    Ok(Page(DiscussionPointPage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
        back: format!("{}/{}", loaded.url(), if form.has_value("then", "end") { "end" } else { "note" }),
        title: w.t1("talk-point-n", "n", n),
        line: DiscussionPointListItem::new(loaded, one, &w, today),
        voice: one.voice.is_some(),
        photo: one.photo.is_some(),
        files: w.t1("point-files-until", "day", w.format_day(&gone, &today)),
        // A rejected form is shown again with its input, whatever the point's state.
        loose: !settles
            && ((!is_promised && law::is_editable_without_revision(one, &loaded.meeting))
                || (!form.is_valid() && form.all_values("point").next().is_some())),
        untaken: !settles && one.taken_by.is_none() && one.outcome.is_none(),
        passes: build_conversion_buttons(&pass_on::list_conversion_targets(ctx, loaded).await?, &w),
        need: one.need.filter(|_| ctx.is_allowed(Action::ReadNeeds, &loaded.path)).map(|id| format!("/needs/{id}")),
        outcomes: DiscussionPointOutcome::ALL
            .iter()
            .filter(|_| settles)
            .map(|one| (one.as_str().to_owned(), w.enum_label(*one)))
            .collect(),
        form,
    }))
}

fn list_point_values(point: &DiscussionPoint) -> FormState {
    FormState::default()
        .with_value("point", point.withheld_text.as_ref().unwrap_or(&point.text))
        .with_value("taken_by", point.taken_by.clone().or_else(|| point.withheld_by.clone()).unwrap_or_default())
        .with_value("due_on", point.due_on.map(|day| day.to_string()).unwrap_or_default())
}

pub(super) async fn show_discussion_point(
    ctx: RequestContext,
    Path((id, point)): PointPathParams,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load::load_meeting_for_organiser(&ctx, &id).await?;
    let found = loaded.find_discussion_point(&point)?;
    let form = FormState::empty(&ctx.app)
        .showing(&list_point_values(found.1))
        .with_value("then", if asked.has_value("then", "end") { "end" } else { "" });
    build_point_page(&ctx, &loaded, found, form).await?.render_ok()
}

pub(super) async fn download_voice_recording(
    ctx: RequestContext,
    Path((id, point)): PointPathParams,
    headers: HeaderMap,
) -> Result<Response> {
    let (loaded, _) = load::load_meeting_for_organiser(&ctx, &id).await?;
    voice_note::serve_voice_note(&ctx, loaded.find_discussion_point(&point)?.1.voice, &headers).await
}

pub(super) async fn download_photo(
    ctx: RequestContext,
    Path((id, point)): PointPathParams,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load::load_meeting_for_organiser(&ctx, &id).await?;
    serve_private_photo(&ctx, loaded.find_discussion_point(&point)?.1.photo, &asked).await
}

/// Corrects a point. A form without the field `point` only assigns it, which also works after the talk.
pub(super) async fn submit_correction(
    ctx: RequestContext,
    Path((id, point)): PointPathParams,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load::load_meeting_for_organiser(&ctx, &id).await?;
    let (w, found) = (ctx.locale(), loaded.find_discussion_point(&point)?);
    let (talk, id) = (loaded.meeting.id, found.1.id);
    let to = if form.has_value("then", "end") {
        format!("/talks/{talk}/end?done=1")
    } else {
        url_after_saving_point(talk, id, None)
    };
    let written = if form.all_values("point").next().is_some() {
        let said = parse_point_fields(&mut form, "", true, &w);
        let Some(said) = said else {
            return build_point_page(&ctx, &loaded, found, form).await?.render_unprocessable();
        };
        let shown = form.read_shown();

        load::write_as_organiser(&ctx, role, &form, move |uow| {
            let before = uow.get(id)?;
            commands::correct_point(uow, id, said.text.clone(), said.taken_by.clone(), said.due_on)?;

            shown.check(&list_point_values(&before)).map(|()| to.clone())
        })
        .await
    } else {
        let (Some(by), Some(due)) = (
            form.parse_single_line_text("taken_by", OFFICER_NAME_CHARS_MAX, &w),
            form.parse_optional_day("due_on", &w),
        ) else {
            return build_point_page(&ctx, &loaded, found, form).await?.render_unprocessable();
        };
        load::write_as_organiser(&ctx, role, &form, move |uow| {
            commands::assign_discussion_point(uow, id, by.clone(), due).map(|_| to.clone())
        })
        .await
    };
    form.respond_or_redisplay_form(written, "point", &ctx, |form| build_point_page(&ctx, &loaded, found, form)).await
}

pub(super) async fn submit_point_deletion(
    ctx: RequestContext,
    Path((id, point)): PointPathParams,
    form: FormState,
) -> Result<Response> {
    let (loaded, role) = load::load_meeting_for_organiser(&ctx, &id).await?;
    // Parse the id instead of looking the point up: after a double click the point is already deleted, and the
    // response must still redirect.
    let id = PointId::parse(&point).ok_or(Error::NotFound)?;
    let talk = loaded.meeting.id;
    let to = format!("{}/{}?done=struck", loaded.url(), if form.has_value("then", "end") { "end" } else { "note" });
    load::write_as_organiser(&ctx, role, &form, move |uow| {
        if uow.get(id)?.meeting != talk {
            return Err(Error::NotFound);
        }
        commands::delete_discussion_point(uow, id).map(|()| to.clone())
    })
    .await
}

pub(super) async fn submit_point_conversion(
    ctx: RequestContext,
    Path((id, point)): PointPathParams,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load::load_meeting_for_organiser(&ctx, &id).await?;
    let (found, offered) =
        (loaded.find_discussion_point(&point)?, pass_on::list_conversion_targets(&ctx, &loaded).await?);
    let (talk, id, due) = (loaded.meeting.id, found.1.id, pass_on::load_answer_deadline(&ctx, &loaded).await?);
    if let Some(became) = PointConvertedInto::parse(form.value("kind")).filter(|became| offered.contains(became)) {
        let act = move |uow: &mut store::UnitOfWork<'_, '_>| {
            Ok(url_after_saving_point(talk, id, convert_and_note_keeper(uow, id, became, due.clone())?))
        };
        let written = load::write_as_organiser(&ctx, role, &form, act).await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "kind", &ctx)? {
            return Ok(done);
        }
    } else {
        form.add_error("kind", ctx.locale().t("field-choose"));
    }
    let form = if law::is_editable_without_revision(found.1, &loaded.meeting) {
        form.showing(&list_point_values(found.1))
    } else {
        form
    };
    build_point_page(&ctx, &loaded, found, form).await?.render_unprocessable()
}

/// Whether the talk's page asks for the point's outcome. It does not ask while the talk is running, because the point
/// may still change.
pub(super) fn is_point_awaiting_outcome(one: &DiscussionPoint, state: MeetingState) -> bool {
    one.outcome.is_none() && !one.text.is_empty() && !one.is_settled_as_need() && state != MeetingState::Open
}

pub(super) async fn submit_point_outcome(
    ctx: RequestContext,
    Path((id, point)): PointPathParams,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load::load_meeting_for_organiser(&ctx, &id).await?;
    let (w, found) = (ctx.locale(), loaded.find_discussion_point(&point)?);
    let (Some(outcome), Some(reason)) = (
        form.parse_enum::<DiscussionPointOutcome>("outcome", &w),
        form.parse_optional_single_line_text("reason", MEETING_REASON_CHARS_MAX, &w),
    ) else {
        return build_point_page(&ctx, &loaded, found, form).await?.render_unprocessable();
    };
    let (talk, id) = (loaded.meeting.id, found.1.id);
    let written = load::write_as_organiser(&ctx, role, &form, move |uow| {
        let settled = law::record_point_outcome(&uow.get(id)?, outcome, reason.clone()).refuse()?;
        settled.check_has_own_outcome().refuse()?;
        uow.update(&settled, AuditVerb::Change)?;
        Ok(format!("/talks/{talk}?done=1"))
    })
    .await;
    form.respond_or_redisplay_form(written, "reason", &ctx, |form| build_point_page(&ctx, &loaded, found, form)).await
}
