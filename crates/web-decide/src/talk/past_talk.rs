//! Records an informal meeting (talk) that was held without being announced, with its real date.

use super::context::{NewInformalMeetingContext, load_new_meeting_context, new_meeting_rate_limit_key, register_host};
use super::load::write_new_informal_meeting;
use super::media::DiscussionPointMedia;
use super::note_taking::parse_point_fields;
use crate::talk::context::{assign_host, parse_form_name};
use app::decide::talk::commands::{self, DiscussionPointInput};
use app::{OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::decide::meeting::{self as law, InformalMeetingFormat, Meeting, OFFICER_NAME_CHARS_MAX, VENUE_CHARS_MAX};
use civic::decide::talk::{self};
use civic::record::AuditVerb;
use civic::token::StrEnum;
use web::{FormState, Page, PageLayout, RequestContext};

/// Maximum number of points on the form; more can be added on the meeting's own page.
const DISCUSSION_POINTS_PER_FORM_MAX: usize = 6;

#[derive(Template)]
#[template(path = "decide/talk/new.html")]
struct PastInformalMeetingPage {
    layout: PageLayout,
    form: FormState,
    rows: Vec<[String; 4]>,
    forms: Vec<(String, String)>,
    own_forms: Vec<(String, String)>,
    matter: Option<(String, String)>,
    running: Vec<(String, String)>,
    place: String,
    /// Whether the form asks for the organiser's name. A resident who hosts is not asked.
    named: bool,
}

fn build_past_meeting_page(
    ctx: &RequestContext,
    ground: &NewInformalMeetingContext,
    f: FormState,
) -> Result<Page<PastInformalMeetingPage>> {
    let w = ctx.locale();
    let names = |i: usize| ["point", "taken_by", "due_on", "matter"].map(|name| format!("{name}_{i}"));
    Ok(Page(PastInformalMeetingPage {
        rows: (0..DISCUSSION_POINTS_PER_FORM_MAX).map(names).collect(),
        own_forms: ground.own_forms.clone(),
        forms: InformalMeetingFormat::ALL.iter().map(|form| (form.as_str().to_owned(), w.enum_label(*form))).collect(),
        matter: ground.matter.as_ref().and_then(|one| Some((one.number.as_ref()?.to_string(), one.title.clone()?))),
        running: ground.already_scheduled_meeting_links(ctx),
        place: ground.place()?.name.clone(),
        named: ground.asks_for_keeper(ctx),
        form: f,
        layout: PageLayout::for_place(ctx, &ground.ancestors).with_matter(&ground.matter),
    }))
}

pub(super) async fn show_past_meeting_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let ground = load_new_meeting_context(&ctx, &asked).await?;
    let name = ctx.signed.as_ref().and_then(|signed| signed.shown_name.clone()).unwrap_or_default();
    let form = FormState::empty(&ctx.app)
        .with_value("matter", asked.value("matter"))
        .with_value("at", asked.value("at"))
        .with_value("held_on", ctx.today.to_string())
        .with_value("kept_by", ctx.acting_organisation().map_or(name, |own| own.name.clone()));
    build_past_meeting_page(&ctx, &ground, form)?.render_ok()
}

/// Records a past informal meeting. Requires the date, the organiser and one point. The recording and the photo are
/// attached to the first point.
pub(super) async fn record_past_informal_meeting(ctx: RequestContext, mut f: FormState) -> Result<Response> {
    let ground = load_new_meeting_context(&ctx, &f).await?;
    let w = ctx.locale();
    let form_name = parse_form_name(&mut f, &w);
    let media = DiscussionPointMedia::from_form(&ctx, &mut f).await?;
    let (held_on, form) = (f.parse_day("held_on", &w), f.parse_enum::<InformalMeetingFormat>("talk_form", &w));
    let kept_by = if ground.asks_for_keeper(&ctx) {
        f.parse_single_line_text("kept_by", OFFICER_NAME_CHARS_MAX, &w).map(Some)
    } else {
        Some(None)
    };
    let venue = f.parse_optional_single_line_text("venue", VENUE_CHARS_MAX, &w);
    let row = |i: usize| parse_point_fields(&mut f, &format!("_{i}"), i == 0 && media.has_voice(), &w);
    let said: Vec<DiscussionPointInput> = (0..DISCUSSION_POINTS_PER_FORM_MAX).filter_map(row).collect();
    if said.is_empty() && f.error_for("point_0").is_none() {
        f.add_error("point_0", w.t("refusal-meeting-no-point"));
    }
    let (Some(held_on), Some(form), Some(kept_by), Some(venue), true) = (held_on, form, kept_by, venue, f.is_valid())
    else {
        return build_past_meeting_page(&ctx, &ground, f)?.render_unprocessable();
    };
    let (place, heard, host) = (ground.place()?.id, ground.matter.as_ref().map(|one| one.id), ground.host);
    let agreed = f.has_value("agreed", "1");
    let subject = new_meeting_rate_limit_key(&ctx, place);
    let written = write_new_informal_meeting(&ctx, ground.role, &f, move |uow| {
        // The step that made the matter public may have been taken back since the check above.
        if heard.map(|id| uow.get(id)).transpose()?.is_some_and(|matter| !matter.is_public()) {
            return Err(civic::lifecycle::matter::MatterRefusal::NotPublic).refuse();
        }

        let draft = law::draft_informal_meeting(uow.new_id(), place, heard.into_iter().collect(), form, uow.now);
        let draft = assign_host(uow.tx, Meeting { venue: venue.clone(), form_name: form_name.clone(), ..draft }, host)?;
        let kept =
            talk::close_informal_meeting(&draft, held_on, kept_by.clone(), agreed, said.len(), uow.today).refuse()?;
        uow.insert(&kept, AuditVerb::Create)?;
        if let Some(host) = host {
            register_host(uow, &kept, host, &subject)?;
        }
        for (at, one) in said.iter().cloned().enumerate() {
            let one = if at == 0 { media.attach_to_point_input(uow, one)? } else { one };
            commands::add_discussion_point(uow, &kept, one)?;
        }
        Ok(format!("/talks/{}?done=1", kept.id))
    })
    .await;
    match f.catch_refusal_as_field_error(written, "held_on", &ctx)? {
        Some(done) => Ok(done),
        None => build_past_meeting_page(&ctx, &ground, f)?.render_unprocessable(),
    }
}
