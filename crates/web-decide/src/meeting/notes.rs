//! The page on which an organiser takes the minutes: discussion points (typed or voice-recorded) and annexes.

use super::load::{MeetingData, load_authorised_meeting};
use crate::talk::commands;
use crate::talk::media::DiscussionPointMedia;
use app::decide::talk::commands::DiscussionPointInput;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::HeaderMap;
use axum::response::Response;
use civic::decide::annex::AnnexKind;
use civic::decide::meeting::MeetingState;
use civic::decide::motion::{BallotMode, Motion, MotionState, amendment};
use civic::decide::point::{DiscussionPoint, POINT_TEXT_CHARS_MAX, is_editable_without_revision};
use civic::id::{MatterId, MotionId, PointId};
use civic::people::standing::Action;
use civic::token::StrEnum;
use std::collections::BTreeSet;
use store::decide::{annex, point, roll};
use web::parts::voice_note;
use web::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route, idempotent_write, serve_private_photo};

/// Maximum characters of a motion's wording shown in a select option.
const MOTION_LABEL_CHARS_MAX: usize = 24;

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/meetings/{id}/notes", Action::KeepMeeting, MenuEntry::Meetings, show_notes),
        Route::post("/meetings/{id}/point", Action::KeepMeeting, add_point)
            .texts(super::MEETING_TEXTS)
            .with_file_uploads(),
        Route::post("/meetings/{id}/point/{point}", Action::KeepMeeting, correct_discussion_point)
            .texts(super::MEETING_TEXTS),
        Route::get("/meetings/{id}/point/{point}/voice", Action::KeepMeeting, MenuEntry::Meetings, download_recording),
        Route::get("/meetings/{id}/point/{point}/photo", Action::KeepMeeting, MenuEntry::Meetings, download_photo),
    ]
}

/// Formats the discussion points about `motion`; with `None`, the points not linked to any motion. An untranscribed
/// recording gets a placeholder.
pub(super) fn format_discussion_points(
    w: &Locale,
    points: &[DiscussionPoint],
    motion: Option<MotionId>,
) -> Vec<String> {
    let line = |one: &DiscussionPoint| match (&one.text, &one.taken_by) {
        _ if one.withheld_text.is_some() => w.t("point-withheld"),
        (text, _) if text.is_empty() => w.t("notes-untyped"),
        (text, Some(who)) => w.t2("notes-taken", "text", text, "who", who),
        (text, None) => text.clone(),
    };
    points.iter().filter(|one| one.motion == motion).map(line).collect()
}

struct DiscussionPointView {
    id: String,
    text: String,
    about: String,
    voice: bool,
    photo: bool,
    /// The correction form, while the point can still be changed.
    form: Option<FormState>,
}

struct AnnexView {
    id: String,
    label: String,
    photo: bool,
    /// The idempotency key of the form that removes the annex.
    form: String,
}

#[derive(Template)]
#[template(path = "decide/meeting/notes.html")]
pub(super) struct NotesPage {
    layout: PageLayout,
    id: String,
    title: String,
    state: String,
    began: bool,
    open: bool,
    hamlets: Vec<String>,
    point_form: FormState,
    /// The matters and motions that a point can refer to.
    abouts: Vec<(String, String)>,
    points: Vec<DiscussionPointView>,
    observer_form: FormState,
    observers: Vec<AnnexView>,
    dissenter_form: FormState,
    /// The motions with a non-secret ballot and at least one vote against, whose dissenters can be named.
    against: Vec<(String, String)>,
    dissenters: Vec<AnnexView>,
    paper_form: FormState,
    kinds: Vec<(String, String)>,
    papers: Vec<AnnexView>,
}

/// Which of the page's forms was rejected and is shown again.
pub(super) enum RejectedNotesForm {
    /// No form was rejected. The value is the matter or motion to preselect for the next discussion point.
    Fresh(Option<String>),
    Point(FormState),
    Correction(PointId, FormState),
    Observer(FormState),
    Dissenter(FormState),
    Paper(FormState),
}

fn format_motion_label(w: &Locale, loaded: &MeetingData, motion: &Motion) -> String {
    let mut text: String = motion.current_wording().chars().take(MOTION_LABEL_CHARS_MAX).collect();
    if text.len() < motion.current_wording().len() {
        text.push('…');
    }
    w.join_list(&[&loaded.motion_heading(w, motion), &text])
}

pub(super) async fn build_notes_page(
    ctx: &RequestContext,
    loaded: &MeetingData,
    came: RejectedNotesForm,
) -> Result<Page<NotesPage>> {
    let (w, meeting, id) = (ctx.locale(), &loaded.meeting, loaded.meeting.id);
    let open = meeting.state == MeetingState::Open;
    let frozen = loaded.roll.as_ref().filter(|_| open).map(|roll| (roll.id, roll.mode));
    let (points, annexes, named) = ctx
        .read_transaction(move |tx| {
            let named = frozen.map(|(id, mode)| roll::list_named_voter_rows(tx, id, mode)).transpose()?;
            Ok((point::list_by_meeting(tx, id)?, annex::list_by_meeting(tx, id)?, named.unwrap_or_default()))
        })
        .await?;
    let hamlets: BTreeSet<String> = named.into_iter().filter_map(|one| one.home).collect();
    let motions = amendment::sort_by_voting_order(&loaded.motions);
    let of_motion = |id: Option<MotionId>| {
        motions.iter().find(|one| Some(one.id) == id).map(|one| format_motion_label(&w, loaded, one))
    };
    let matters = loaded.matters.iter().filter(|_| loaded.matters.len() > 1);
    let matters: Vec<(String, String)> =
        matters.map(|one| (one.id.to_string(), one.title.clone().unwrap_or_default())).collect();
    let of_matter = |id: Option<MatterId>| {
        matters.iter().find(|(own, _)| MatterId::parse(own) == id).map(|(_, title)| title.clone())
    };
    let fresh = || FormState::empty(&ctx.app);
    let point_view = |one: &DiscussionPoint| DiscussionPointView {
        id: one.id.to_string(),
        text: match (&one.withheld_text, one.text.as_str()) {
            (Some(words), _) => format!("{words} {}", w.t("point-withheld")),
            (None, "") => w.t("notes-untyped"),
            (None, text) => text.to_owned(),
        },
        about: of_motion(one.motion).or_else(|| of_matter(one.matter)).unwrap_or_default(),
        voice: one.voice.is_some(),
        photo: one.photo.is_some(),
        form: match &came {
            RejectedNotesForm::Correction(id, form) if *id == one.id => Some(form.clone()),
            _ => is_editable_without_revision(one, meeting).then(|| fresh().showing(&list_point_values(one))),
        },
    };
    let of_kinds = |kinds: &[AnnexKind]| -> Vec<AnnexView> {
        let own = annexes.iter().filter(|one| kinds.contains(&one.kind)).zip(1_i64..);
        own.map(|(one, n)| AnnexView {
            id: one.id.to_string(),
            label: match &one.name {
                Some(name) => w.join_list(&[name, &of_motion(one.motion).unwrap_or_default()]),
                None => format!("{n}. {}", w.enum_label(one.kind)),
            },
            photo: one.file.is_some(),
            form: ctx.new_idempotency_key(),
        })
        .collect()
    };
    let opposed = |one: &Motion| {
        let last = loaded.counts.iter().find(|count| Some(count.id) == one.count);
        one.ballot_mode != BallotMode::Secret && last.is_some_and(|count| count.counting.tally.against.units > 0)
    };
    let choice = |one: &&Motion| (one.id.to_string(), format_motion_label(&w, loaded, one));
    let papers = [AnnexKind::Minutes, AnnexKind::SignIn];
    let mut page = NotesPage {
        id: id.to_string(),
        title: loaded.title(),
        state: w.enum_label(meeting.state),
        began: meeting.has_begun(),
        open,
        hamlets: if hamlets.len() > 1 { hamlets.into_iter().collect() } else { Vec::new() },
        point_form: fresh(),
        abouts: std::iter::once((String::new(), w.t("notes-about-nothing")))
            .chain(matters.iter().cloned())
            .chain(motions.iter().map(choice))
            .collect(),
        points: points.iter().rev().map(point_view).collect(),
        observer_form: fresh(),
        observers: of_kinds(&[AnnexKind::Observer]),
        dissenter_form: fresh(),
        against: motions.iter().filter(|one| opposed(one)).map(choice).collect(),
        dissenters: of_kinds(&[AnnexKind::Dissenter]),
        paper_form: fresh(),
        kinds: papers.iter().map(|kind| (kind.as_str().to_owned(), w.enum_label(*kind))).collect(),
        papers: of_kinds(&papers),
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    };
    match came {
        RejectedNotesForm::Fresh(about) => {
            // Preselect the next motion to be voted on.
            let next = motions.iter().find(|one| one.state == MotionState::Put).map(|one| one.id.to_string());
            page.point_form = fresh().with_value("about", about.or(next).unwrap_or_default());
        }
        RejectedNotesForm::Point(form) => page.point_form = form,
        RejectedNotesForm::Correction(..) => {}
        RejectedNotesForm::Observer(form) => page.observer_form = form,
        RejectedNotesForm::Dissenter(form) => page.dissenter_form = form,
        RejectedNotesForm::Paper(form) => page.paper_form = form,
    }
    Ok(Page(page))
}

async fn show_notes(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_meeting(&ctx, &id).await?;
    let about = asked.all_values("about").next().map(str::to_owned);
    build_notes_page(&ctx, &loaded, RejectedNotesForm::Fresh(about)).await?.render_ok()
}

/// Records a discussion point. The form then preselects the same matter or motion for the next point.
async fn add_point(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let (w, meeting) = (ctx.locale(), loaded.meeting.clone());
    if !meeting.has_begun() {
        return Err(Error::refused(&civic::decide::annex::AnnexRefusal::NotHeld { state: meeting.state }));
    }
    let motion = MotionId::parse(form.value("about")).filter(|id| loaded.motions.iter().any(|one| one.id == *id));
    let matter = MatterId::parse(form.value("about")).filter(|id| meeting.matters.contains(id));
    let about = motion.map(|id| id.to_string()).or(matter.map(|id| id.to_string())).unwrap_or_default();
    if about.is_empty() && !form.value("about").is_empty() {
        form.add_error("about", w.t("field-choose"));
    }
    let text = form.parse_optional_multiline_text("point", POINT_TEXT_CHARS_MAX, &w).flatten().unwrap_or_default();
    let media = DiscussionPointMedia::from_form(&ctx, &mut form).await?;
    if form.is_valid() {
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let said = media.attach_to_point_input(
                uow,
                DiscussionPointInput { text: text.clone(), matter, motion, ..DiscussionPointInput::default() },
            )?;
            app::decide::talk::commands::add_discussion_point(uow, &meeting, said)?;
            Ok(format!("/meetings/{}/notes?about={about}", meeting.id))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "point", &ctx)? {
            return Ok(done);
        }
    }
    build_notes_page(&ctx, &loaded, RejectedNotesForm::Point(form)).await?.render_unprocessable()
}

async fn load_discussion_point(ctx: &RequestContext, loaded: &MeetingData, id: &str) -> Result<DiscussionPoint> {
    let id = PointId::parse(id).ok_or(Error::NotFound)?;
    let found = ctx.read_transaction(move |tx| Ok(tx.get(id)?)).await?;
    if found.meeting == loaded.meeting.id { Ok(found) } else { Err(Error::NotFound) }
}

/// Corrects a point, transcribes its recording, or strikes it out.
async fn correct_discussion_point(
    ctx: RequestContext,
    Path((id, point)): Path<(String, String)>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let before = load_discussion_point(&ctx, &loaded, &point).await?;
    let (id, strike) = (before.id, form.has_value("do", "strike"));
    let text = if strike {
        None
    } else {
        form.parse_optional_multiline_text("point", POINT_TEXT_CHARS_MAX, &ctx.locale()).flatten()
    };
    if form.is_valid() {
        let shown = form.read_shown();

        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let before = uow.get(id)?;
            if strike {
                commands::delete_discussion_point(uow, id)?;
            } else {
                commands::correct_point(
                    uow,
                    id,
                    text.clone().unwrap_or_default(),
                    before.taken_by.clone(),
                    before.due_on,
                )?;
            }

            shown.check(&list_point_values(&before))?;
            Ok(format!("/meetings/{}/notes#said", before.meeting))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "point", &ctx)? {
            return Ok(done);
        }
    }
    build_notes_page(&ctx, &loaded, RejectedNotesForm::Correction(id, form)).await?.render_unprocessable()
}

async fn download_recording(
    ctx: RequestContext,
    Path((id, point)): Path<(String, String)>,
    headers: HeaderMap,
) -> Result<Response> {
    let (loaded, _) = load_authorised_meeting(&ctx, &id).await?;
    voice_note::serve_voice_note(&ctx, load_discussion_point(&ctx, &loaded, &point).await?.voice, &headers).await
}

async fn download_photo(
    ctx: RequestContext,
    Path((id, point)): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_meeting(&ctx, &id).await?;
    serve_private_photo(&ctx, load_discussion_point(&ctx, &loaded, &point).await?.photo, &asked).await
}

fn list_point_values(point: &DiscussionPoint) -> FormState {
    FormState::default().with_value("point", point.withheld_text.as_ref().unwrap_or(&point.text))
}
