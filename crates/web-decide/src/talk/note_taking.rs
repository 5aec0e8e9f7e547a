//! The page for noting points during a talk: one text field, a microphone and a "next" button.

use super::context::LISTED_CHILD_PLACES_MAX;
use super::load::{self, InformalMeetingData};
use super::media::DiscussionPointMedia;
use super::pass_on;
use super::timeline::format_point_owner_and_due_day;
use crate::talk::pass_on::convert_and_note_keeper;
use app::decide::talk::commands::{self, DiscussionPointInput};
use app::decide::talk::timeline::point_text_or_placeholder;
use app::{Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::{Meeting, MeetingState, OFFICER_NAME_CHARS_MAX};
use civic::decide::point::{DiscussionPoint, POINT_TEXT_CHARS_MAX, PointConvertedInto};
use civic::id::{MatterId, MeetingId, PointId};
use civic::lifecycle::code::ReceiptCode;
use civic::record::AuditVerb;
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::people::place;
use web::{FormState, Page, PageLayout, RequestContext, write_unless_duplicate_text};

/// The value of the form field `kind` for a discussion point that is assigned to a responsible body.
const PROMISE_POINT_FORM_VALUE: &str = "promise";

/// The value of the form field `matter` for a point about something else.
const ASIDE_FORM_VALUE: &str = "aside";

/// One point in a numbered list.
pub(super) struct DiscussionPointListItem {
    pub href: String,
    pub text: String,
    /// A description of what the point was converted into, plus its owner and due date.
    pub about: String,
    /// Whether the point can still be converted into a need, option or statement.
    pub open: bool,
    /// Whether the point is a recording without a transcript.
    pub unwritten: bool,
    /// Whether a part of the point waits for review.
    pub withheld: bool,
}

impl DiscussionPointListItem {
    pub(super) fn new(loaded: &InformalMeetingData, one: &DiscussionPoint, w: &Locale, today: Day) -> Self {
        Self {
            href: format!("{}/point/{}", loaded.url(), one.id),
            text: point_text_or_placeholder(one, w),
            about: w.join_list(&[
                &loaded.point_conversion_label(one, w),
                &format_point_owner_and_due_day(one, w, today).unwrap_or_default(),
            ]),
            open: one.became.is_none() && one.withheld_text.is_none(),
            unwritten: one.text.is_empty() && one.withheld_text.is_none(),
            withheld: one.awaits_review(),
        }
    }
}

/// Builds the value and label of each button that converts a point into a need, option or statement.
pub(super) fn build_conversion_buttons(offered: &[PointConvertedInto], w: &Locale) -> Vec<(String, String)> {
    let key = |became| match became {
        PointConvertedInto::Need => "point-as-need",
        PointConvertedInto::Option => "point-as-option",
        PointConvertedInto::Statement => "point-as-statement",
    };
    offered.iter().map(|became| (became.as_str().to_owned(), w.t(key(*became)))).collect()
}

/// The URL to redirect to after a point was saved: the note-taking page, with a link to print a receipt for that point.
pub(super) fn url_after_saving_point(talk: MeetingId, point: PointId, slip: Option<ReceiptCode>) -> String {
    let slip = slip.map(|code| format!("&slip={}", code.to_digit_string())).unwrap_or_default();
    format!("/talks/{talk}/note?done={point}{slip}")
}

#[derive(Template)]
#[template(path = "decide/talk/note.html")]
struct NoteTakingPage {
    layout: PageLayout,
    form: FormState,
    here: String,
    title: String,
    meta: String,
    /// The confirmation for the last saved point, and the URL of its printed receipt.
    done: Option<(String, String)>,
    struck: bool,
    /// The talk's matters as (id, title), for choosing which one a point is about. Empty if there is nothing to choose.
    matters: Vec<(String, String)>,
    kinds: Vec<(String, String)>,
    passes: Vec<(String, String)>,
    lines: Vec<DiscussionPointListItem>,
    hamlets: Vec<String>,
    over: bool,
}

/// The options of the field `matter`. Empty for a talk without a matter.
fn list_matter_options(loaded: &InformalMeetingData, w: &Locale) -> Vec<(String, String)> {
    let mut options: Vec<_> =
        loaded.matters.iter().filter_map(|matter| Some((matter.id.to_string(), matter.title.clone()?))).collect();

    // With a single matter, an empty field means that matter.
    let aside = if loaded.matters.len() > 1 { "" } else { ASIDE_FORM_VALUE };
    if !options.is_empty() {
        options.push((aside.to_owned(), w.t("point-no-matter")));
    }
    options
}

async fn build_note_page(
    ctx: &RequestContext,
    loaded: &InformalMeetingData,
    form: FormState,
) -> Result<Page<NoteTakingPage>> {
    let (w, today, own) = (ctx.locale(), ctx.today, loaded.meeting.place);
    let passes = build_conversion_buttons(&pass_on::list_conversion_targets(ctx, loaded).await?, &w);
    let hamlets =
        ctx.read_transaction(move |tx| Ok(place::list_children(tx, own, today, "", LISTED_CHILD_PLACES_MAX)?)).await?;
    let mut kinds = vec![(String::new(), w.t("point-as-sentence"))];
    kinds.extend(passes.iter().cloned().chain([(PROMISE_POINT_FORM_VALUE.to_owned(), w.t("point-as-promise"))]));
    Ok(Page(NoteTakingPage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
        form,
        here: loaded.url(),
        title: match loaded.subjects().as_slice() {
            [only] => only.clone(),
            _ => loaded.title(&w),
        },
        meta: w.join_list(&[&loaded.format_start_date_and_time(&w, today), &loaded.venue()]),
        done: None,
        struck: false,
        matters: list_matter_options(loaded, &w),
        kinds,
        passes,
        lines: loaded.points.iter().map(|one| DiscussionPointListItem::new(loaded, one, &w, today)).collect(),
        hamlets: hamlets.into_iter().map(|one| one.name).collect(),
        over: loaded.meeting.state == MeetingState::Closed,
    }))
}

pub(super) async fn show_note_form(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load::load_meeting_for_organiser(&ctx, &id).await?;
    // Preselect the last point's matter, since a talk stays on one matter for a while.
    let matter = loaded.points.last().and_then(|one| one.matter).map(|id| id.to_string()).unwrap_or_default();
    let Page(page) = build_note_page(&ctx, &loaded, FormState::empty(&ctx.app).with_value("matter", matter)).await?;
    let done = loaded.find_discussion_point(asked.value("done")).ok().map(|(n, one)| {
        let slip = match ReceiptCode::parse(asked.value("slip")) {
            Ok(code) => format!("/s/{}/slip", code.to_digit_string()),
            Err(_) => format!("{}/point/{}/slip", loaded.url(), one.id),
        };
        (ctx.locale().t1("point-noted", "n", n), slip)
    });
    Page(NoteTakingPage { done, struck: asked.has_value("done", "struck"), ..page }).render_ok()
}

/// Parses the form fields `point`, `matter`, `taken_by` and `due_on`, each with the suffix `tail`. If `spoken` is set, a voice
/// recording replaces the text. Returns `None` if nothing was entered or a field is invalid.
pub(super) fn parse_point_fields(
    form: &mut FormState,
    tail: &str,
    spoken: bool,
    w: &Locale,
) -> Option<DiscussionPointInput> {
    let [text_name, by_name, due_name] = ["point", "taken_by", "due_on"].map(|name| format!("{name}{tail}"));
    let text = form.parse_optional_multiline_text(&text_name, POINT_TEXT_CHARS_MAX, w);
    let (taken_by, due_on) = (
        form.parse_optional_single_line_text(&by_name, OFFICER_NAME_CHARS_MAX, w),
        form.parse_optional_day(&due_name, w),
    );
    let (text, taken_by, due_on) = (text?, taken_by?, due_on?);
    if text.is_none() && !spoken {
        if taken_by.is_some() || due_on.is_some() {
            form.add_error(&text_name, w.t("field-empty"));
        }
        return None;
    }
    if due_on.is_some() && taken_by.is_none() {
        form.add_error(&by_name, w.t("point-due-needs-who"));
        return None;
    }
    let is_aside = form.has_value(&format!("matter{tail}"), ASIDE_FORM_VALUE);
    Some(DiscussionPointInput {
        text: text.unwrap_or_default(),
        is_aside,
        taken_by,
        due_on,
        ..DiscussionPointInput::default()
    })
}

/// Adds a discussion point. If the form has no `kind` field, it came from the talk's main page, and the response
/// redirects there.
pub(super) async fn submit_discussion_point(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load::load_meeting_for_organiser(&ctx, &id).await?;
    let w = ctx.locale();
    let media = DiscussionPointMedia::from_form(&ctx, &mut form).await?;
    let said = parse_point_fields(&mut form, "", media.has_voice(), &w);
    if said.is_none() && form.is_valid() {
        form.add_error("point", w.t("refusal-point-nothing-said"));
    }
    let (in_yard, became) = (form.all_values("kind").next().is_some(), PointConvertedInto::parse(form.value("kind")));
    if form.has_value("kind", PROMISE_POINT_FORM_VALUE) && said.as_ref().is_some_and(|said| said.taken_by.is_none()) {
        form.add_error("taken_by", w.t("point-promise-needs-who"));
    }
    if let Some(became) = became
        && !pass_on::list_conversion_targets(&ctx, &loaded).await?.contains(&became)
    {
        form.add_error("kind", w.t("field-choose"));
    }
    let Some(said) = said.filter(|_| form.is_valid()) else {
        return build_note_page(&ctx, &loaded, form).await?.render_unprocessable();
    };
    let said = DiscussionPointInput { matter: MatterId::parse(form.value("matter")), ..said };
    let (talk, due) = (loaded.meeting.clone(), pass_on::load_answer_deadline(&ctx, &loaded).await?);
    // If the earlier point was deleted, resubmitting the same text creates a new point instead of counting as a
    // duplicate.
    let stands = |tx: &mut Tx<'_>, to: &str| {
        let Some(id) = to.split(['=', '&']).find_map(PointId::parse) else { return Ok(true) };
        let one = tx.get(id)?;
        Ok(one != one.clear_content())
    };
    let written = write_unless_duplicate_text(&ctx, role, role.is_some(), &form, stands, move |uow| {
        let said = media.attach_to_point_input(uow, said.clone())?;
        let one = commands::add_discussion_point(uow, &talk, said)?;
        // The yard did not hear this point when the others were read back.
        if let Some(ended) = Some(uow.get(talk.id)?).filter(|ended| ended.agreed) {
            uow.update(&Meeting { agreed: false, ..ended }, AuditVerb::Correct)?;
        }
        let slip =
            became.map(|became| convert_and_note_keeper(uow, one.id, became, due.clone())).transpose()?.flatten();
        Ok(if in_yard { url_after_saving_point(talk.id, one.id, slip) } else { format!("/talks/{}?done=1", talk.id) })
    })
    .await;
    form.respond_or_redisplay_form(written, "point", &ctx, |form| build_note_page(&ctx, &loaded, form)).await
}
