//! The forms for scheduling and rescheduling an informal meeting (talk).

use super::context::{
    LISTED_CHILD_PLACES_MAX, NewInformalMeetingContext, consume_daily_meeting_quota, is_village_or_hamlet,
    load_new_meeting_context, new_meeting_rate_limit_key, register_host,
};
use super::invitation;
use super::load::{self, InformalMeetingData};
use crate::talk::context::{assign_host, parse_form_name};
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::{
    self as law, InformalMeetingFormat, MEETING_TITLE_CHARS_MAX, Meeting, VENUE_CHARS_MAX, format_time_of_day,
};
use civic::decide::talk::{InformalMeetingHost, MATTERS_PER_INFORMAL_MEETING_MAX, check_meeting_day_and_time};
use civic::id::MatterId;
use civic::people::place::{Place, find_village};
use civic::people::standing::Action;
use civic::record::AuditVerb;
use civic::time::Day;
use civic::token::StrEnum;
use store::decide::talk;
use store::people::place;
use web::parts::meeting::parse_time_of_day;
use web::{FormState, Page, PageLayout, RequestContext};

/// The preset start times, as minutes of the day.
const PRESET_START_MINUTES_OF_DAY: [u16; 3] = [19 * 60, 19 * 60 + 30, 20 * 60];

#[derive(Template)]
#[template(path = "decide/talk/call.html")]
struct ScheduleInformalMeetingPage {
    layout: PageLayout,
    form: FormState,
    action: String,
    /// Whether the form creates a talk rather than rescheduling one.
    new: bool,
    /// Whether a talk can be called at this place; otherwise the user picks a place below it.
    near: bool,
    place: String,
    below: Vec<(String, String)>,
    running: Vec<(String, String)>,
    /// Form value, label and date of each preset day.
    days: Vec<(String, String, String)>,
    hours: Vec<String>,
    yards: Vec<String>,
    /// The selectable matters, as (public number, title).
    matters: Vec<(String, String)>,
    forms: Vec<(String, String)>,
    own_forms: Vec<(String, String)>,
    resident: bool,
}

fn current_minute_of_day(ctx: &RequestContext) -> u16 {
    let (hour, minute) = ctx.zone.hour_minute(ctx.now);
    u16::from(hour.unsigned_abs()) * 60 + u16::from(minute.unsigned_abs())
}

/// Builds the form for a talk's day, time and venue, without the other fields of a new talk.
async fn build_schedule_form(
    ctx: &RequestContext,
    ancestors: &[Place],
    action: String,
    mut form: FormState,
) -> Result<ScheduleInformalMeetingPage> {
    let (w, today) = (ctx.locale(), ctx.today);
    let ids = find_village(ancestors).zip(ancestors.first()).map(|(village, own)| (village.id, own.id));
    let yards = ctx
        .read_transaction(move |tx| {
            Ok(ids.map(|(village, own)| talk::list_recent_venues(tx, village, own)).transpose()?)
        })
        .await?;
    let yards = yards.unwrap_or_default();
    if let Some(last) = yards.first().filter(|_| form.is_valid() && form.value("venue").is_empty()) {
        form = form.with_value("yard", last);
    }
    let day = |(after, key): (i32, &str)| {
        let day = today.plus_days(after);
        (day.to_string(), w.t(key), w.format_day(&day, &day))
    };
    Ok(ScheduleInformalMeetingPage {
        layout: PageLayout::for_place(ctx, ancestors),
        form,
        action,
        new: false,
        near: true,
        place: ancestors.first().map(|own| own.name.clone()).unwrap_or_default(),
        below: Vec::new(),
        running: Vec::new(),
        days: [(0, "talk-today"), (1, "talk-tomorrow"), (2, "talk-day-after")].map(day).into(),
        hours: PRESET_START_MINUTES_OF_DAY.map(format_time_of_day).into(),
        yards,
        matters: Vec::new(),
        forms: Vec::new(),
        own_forms: Vec::new(),
        resident: false,
    })
}

async fn build_schedule_meeting_page(
    ctx: &RequestContext,
    ground: &NewInformalMeetingContext,
    f: FormState,
) -> Result<Page<ScheduleInformalMeetingPage>> {
    let (w, today, own) = (ctx.locale(), ctx.today, ground.place()?.id);
    // Residents get no list of child places: they can call a talk only for their own hamlet or village, from that
    // place's home page.
    let resident = matches!(ground.host, Some(InformalMeetingHost::Resident(_)));
    let below =
        ctx.read_transaction(move |tx| Ok(place::list_children(tx, own, today, "", LISTED_CHILD_PLACES_MAX)?)).await?;
    let below = below.into_iter().filter(|_| !resident && ground.matter.is_none());
    let matters = ground.matters.iter().filter_map(|one| Some((one.number.as_ref()?.to_string(), one.title.clone()?)));
    Ok(Page(ScheduleInformalMeetingPage {
        new: true,
        near: is_village_or_hamlet(&ground.ancestors),
        below: below.map(|one| (format!("/talks/call?at={}", one.code), one.name)).collect(),
        running: ground.already_scheduled_meeting_links(ctx),
        matters: matters.collect(),
        own_forms: ground.own_forms.clone(),
        forms: InformalMeetingFormat::ALL.iter().map(|form| (form.as_str().to_owned(), w.enum_label(*form))).collect(),
        resident,
        ..build_schedule_form(ctx, &ground.ancestors, "/talks/call".to_owned(), f).await?
    }))
}

/// The initial form values. The date is today, or tomorrow if it is already evening.
fn default_form_state(ctx: &RequestContext) -> FormState {
    let [first, usual, _] = PRESET_START_MINUTES_OF_DAY;
    let day = ctx.today.plus_days(i32::from(current_minute_of_day(ctx) >= first));
    FormState::empty(&ctx.app).with_value("evening", day.to_string()).with_value("hour", format_time_of_day(usual))
}

pub(super) async fn show_schedule_meeting_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let ground = load_new_meeting_context(&ctx, &asked).await?;
    let number =
        ground.matter.as_ref().and_then(|one| one.number.as_ref()).map(ToString::to_string).unwrap_or_default();
    let form = default_form_state(&ctx)
        .with_value("at", ground.place()?.code.to_string())
        .with_value("matter", &number)
        .with_value("about", &number);
    build_schedule_meeting_page(&ctx, &ground, form).await?.render_ok()
}

/// Parses day, start minute and venue. A typed value overrides a preset.
fn parse_schedule(ctx: &RequestContext, form: &mut FormState) -> Option<(Day, u16, String)> {
    let w = ctx.locale();
    let [day, time, venue] = [("held_on", "evening"), ("time", "hour"), ("venue", "yard")].map(|(typed, tapped)| {
        if form.value(typed).trim().is_empty() && !form.value(tapped).is_empty() { tapped } else { typed }
    });
    let (day, at, venue) = (
        form.parse_day(day, &w),
        parse_time_of_day(form.value(time)),
        form.parse_single_line_text(venue, VENUE_CHARS_MAX, &w),
    );
    if at.is_none() {
        form.add_error(time, w.t("talk-time-wrong"));
    }
    let (day, at) = day.zip(at)?;
    if let Err(refusal) = check_meeting_day_and_time(day, at, ctx.today, current_minute_of_day(ctx)) {
        form.add_refusal_error(&refusal, "held_on", &w, &ctx.today);
    }
    Some((day, at, venue?))
}

fn parse_selected_matters(
    ctx: &RequestContext,
    ground: &NewInformalMeetingContext,
    form: &mut FormState,
) -> Vec<MatterId> {
    let ticked = |number: &String| form.has_value("about", number);
    let chosen =
        ground.matters.iter().filter(|one| one.number.as_ref().map(ToString::to_string).as_ref().is_some_and(ticked));
    let ids: Vec<MatterId> = chosen.map(|one| one.id).collect();
    if ids.len() > MATTERS_PER_INFORMAL_MEETING_MAX
        || ids.len() < form.all_values("about").filter(|one| !one.is_empty()).count()
    {
        form.add_error("about", ctx.locale().t("field-choose"));
    }
    ids
}

pub(super) async fn schedule_informal_meeting(ctx: RequestContext, mut f: FormState) -> Result<Response> {
    let ground = load_new_meeting_context(&ctx, &f).await?;
    let w = ctx.locale();
    let form_name = parse_form_name(&mut f, &w);
    let (appointment, matters) = (parse_schedule(&ctx, &mut f), parse_selected_matters(&ctx, &ground, &mut f));
    let (title, form) = (
        f.parse_optional_single_line_text("subject", MEETING_TITLE_CHARS_MAX, &w),
        f.parse_enum::<InformalMeetingFormat>("talk_form", &w),
    );
    // Lists show a talk by its subject alone.
    if ctx.acting_organisation().is_some() {
        super::context::reject_formal_name(&mut f, "subject", &w);
    }
    let (Some((day, at, venue)), Some(title), Some(form), true) =
        (appointment, title, form, f.is_valid() && is_village_or_hamlet(&ground.ancestors))
    else {
        return build_schedule_meeting_page(&ctx, &ground, f).await?.render_unprocessable();
    };
    let (place, host, sender) = (ground.place()?.id, ground.host, ctx.clone());
    let written = load::write_new_informal_meeting(&ctx, ground.role, &f, move |uow| {
        let draft = law::draft_informal_meeting(uow.new_id(), place, matters.clone(), form, uow.now);
        let draft = assign_host(uow.tx, Meeting { title: title.clone(), form_name: form_name.clone(), ..draft }, host)?;
        let called = law::announce_informal_meeting(&draft, day, Some(at), Some(venue.clone()), uow.today).refuse()?;
        uow.insert(&called, AuditVerb::Convene)?;
        if let Some(host) = host {
            register_host(uow, &called, host, &new_meeting_rate_limit_key(&sender, place))?;
        }
        for matter in &matters {
            uow.touch_matter_last_activity(*matter)?;
        }
        invitation::queue_meeting_messages(uow, &sender, &called)?;
        Ok(format!("/talks/{}?done=called", called.id))
    })
    .await;
    f.respond_or_redisplay_form(written, "venue", &ctx, |f| build_schedule_meeting_page(&ctx, &ground, f)).await
}

async fn build_reschedule_page(
    ctx: &RequestContext,
    loaded: &InformalMeetingData,
    form: FormState,
) -> Result<Page<ScheduleInformalMeetingPage>> {
    Ok(Page(build_schedule_form(ctx, &loaded.ancestors, format!("{}/call", loaded.url()), form).await?))
}

fn list_schedule_values(talk: &Meeting) -> FormState {
    // A browser's time field takes two digits for the hour.
    let time = talk.minute.map(|minute| format!("{:02}:{:02}", minute / 60, minute % 60));

    FormState::default()
        .with_value("held_on", talk.held_on.map(|day| day.to_string()).unwrap_or_default())
        .with_value("time", time.unwrap_or_default())
        .with_value("venue", talk.venue.clone().unwrap_or_default())
}

pub(super) async fn show_reschedule_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load::load_meeting_for_organiser(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app).showing(&list_schedule_values(&loaded.meeting));
    build_reschedule_page(&ctx, &loaded, form).await?.render_ok()
}

/// Changes a talk's day, time or venue, and notifies the households again.
pub(super) async fn reschedule_informal_meeting(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load::load_meeting_for_organiser(&ctx, &id).await?;
    let Some((day, at, venue)) = parse_schedule(&ctx, &mut form).filter(|_| form.is_valid()) else {
        return build_reschedule_page(&ctx, &loaded, form).await?.render_unprocessable();
    };
    let (id, sender, shown) = (loaded.meeting.id, ctx.clone(), form.read_shown());
    let limited = !ctx.is_allowed(Action::HoldTalk, &loaded.path);
    let written = load::write_as_organiser(&ctx, role, &form, move |uow| {
        let before = uow.get(id)?;
        let called = law::announce_informal_meeting(&before, day, Some(at), Some(venue.clone()), uow.today).refuse()?;
        shown.check(&list_schedule_values(&before))?;

        uow.update(&called, AuditVerb::Convene)?;
        if called != before {
            if limited {
                consume_daily_meeting_quota(uow, &new_meeting_rate_limit_key(&sender, called.place))?;
            }
            talk::update_host_expiry(uow.tx, id, day)?;
            invitation::queue_meeting_messages(uow, &sender, &called)?;
        }
        Ok(format!("/talks/{id}?done=called"))
    })
    .await;
    form.respond_or_redisplay_form(written, "venue", &ctx, |form| build_reschedule_page(&ctx, &loaded, form)).await
}
