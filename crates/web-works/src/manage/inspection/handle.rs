//! The committee's handling of a fault report: read it, answer it, mark it mended or dismiss it.

use app::intake::need::is_account_named_in_text;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::HeaderMap;
use axum::response::Response;
use civic::id::InspectionId;
use civic::intake::need::NeedRefusal;
use civic::intake::referral::HandlingParty;
use civic::manage::inspection::{Inspection, InspectionStep, REPORT_TEXT_CHARS_MAX};
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::time::Day;
use web::parts::facility::{FacilityData, load_facility_data_by_id};
use web::parts::{referral, voice_note};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, serve_private_photo};

struct FaultData {
    note: Inspection,
    loaded: FacilityData,
    who: Option<String>,
    /// Why the reader may not judge a report that names them.
    bar: Option<NeedRefusal>,
    role: Option<StaffRole>,
    map: String,
    /// The HTML of the response deadline countdown for a fault marked as a danger, and whether the countdown is
    /// running.
    danger: (String, bool),
}

async fn load_authorised_fault(ctx: &RequestContext, id: &str) -> Result<FaultData> {
    let id = InspectionId::parse(id).ok_or(Error::NotFound)?;
    let (reader, today) = (ctx.account().ok(), ctx.today);
    let (note, loaded, who, bar, clock) = ctx
        .read_transaction(move |tx| {
            let note = tx.get(id)?;
            let loaded = load_facility_data_by_id(tx, note.facility)?;
            let words = note.words.as_deref().unwrap_or_default();
            let bar = if !is_account_named_in_text(tx, reader, words, today)? {
                None
            } else if app::intake::need::contains_account_name(tx, reader, words)? {
                Some(NeedRefusal::HandlerNamed)
            } else {
                Some(NeedRefusal::TitleNamedInFault)
            };
            let who = note.resident.filter(|_| bar.is_none()).map(|id| tx.get(id)).transpose()?.map(|one| one.name);
            Ok((
                note,
                loaded,
                who,
                bar,
                web::parts::danger::clock::DangerDeadlineCountdown::load(
                    tx,
                    civic::intake::referral::TicketId::Fault(id),
                )?,
            ))
        })
        .await?;
    // Only staff who handle faults may see the report's text and reporter; everybody else gets 404.
    let role = ctx.authorise(&loaded.place_path(), Visibility::Draft)?;
    ctx.set_access_log_subjects(note.resident.map(|id| id.uuid()));
    let map = web::map::figure::render_small_map(ctx, note.point.or(loaded.facility.sheet.at)).await?;
    Ok(FaultData { note, loaded, who, bar, role, map, danger: (clock.render_html(ctx)?, clock.is_danger_open()) })
}

#[derive(Template)]
#[template(path = "manage/inspection/handle.html")]
struct HandleFaultPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    back: String,
    href: String,
    state: String,
    noted: String,
    spoken: bool,
    words: Option<String>,
    photo: Option<String>,
    map: String,
    who: String,
    due: Option<String>,
    left: Option<(String, bool)>,
    answer: Option<String>,
    waits: bool,
    mends: bool,
    danger: String,
    /// URL of the page on which the committee sees the responsible office and can refer the fault to another.
    refer: Option<String>,
    order: String,
    max: usize,
}

fn build_fault_page(ctx: &RequestContext, found: &FaultData, form: FormState) -> Page<HandleFaultPage> {
    let (w, today) = (ctx.locale(), ctx.today);
    let note = &found.note;
    let href = format!("/faults/{}", note.id);
    let due = note.due_on.filter(|_| note.is_open() && !found.danger.1);
    let over = note.is_overdue(today);
    Page(HandleFaultPage {
        layout: found.loaded.page_layout(ctx).barring("answer", &found.bar),
        about: found.loaded.caption(&w),
        back: found.loaded.href(),
        state: if note.is_fault_reopened() { w.t("follow-up-is-back") } else { w.enum_label(note.state) },
        noted: w.format_day(&note.noted_on, &today),
        spoken: note.audio.is_some(),
        words: note.words.clone(),
        photo: note.photo.map(|_| format!("{href}/photo")),
        map: found.map.clone(),
        who: match (&found.who, note.helper) {
            (Some(name), Some(_)) => w.t1("inspection-who-helped", "name", name),
            (Some(name), None) => name.clone(),
            (None, _) => w.t("inspection-who-unnamed"),
        },
        due: due.map(|due| w.t1("inspection-due", "day", w.format_day(&due, &today))),
        left: due.map(|due| (w.format_days_left(today.days_until(due)), over)),
        answer: note.answer.clone(),
        waits: note.allows(InspectionStep::Answer),
        mends: found.bar != Some(NeedRefusal::HandlerNamed),
        danger: found.danger.0.clone(),
        refer: (note.allows(InspectionStep::Refer) && ctx.acting_organisation().is_none())
            .then(|| format!("/referrals/{}", note.id)),
        order: format!("{}/work-order?fault={}", found.loaded.href(), note.id.public_alias()),
        max: REPORT_TEXT_CHARS_MAX,
        href,
        form,
    })
}

/// Shows a fault report with its private text and the available actions.
pub(super) async fn show_fault(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let found = match load_authorised_fault(&ctx, &id).await {
        Ok(found) => found,
        Err(refused) => return referral::redirect_office_user_to_referral(&ctx, &id, refused).await,
    };
    let form = FormState::empty(&ctx.app).with_value("day", ctx.today.to_string());
    build_fault_page(&ctx, &found, form).render_ok()
}

pub(super) async fn show_fault_photo(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let found = load_authorised_fault(&ctx, &id).await?;
    serve_private_photo(&ctx, found.note.photo, &asked).await
}

pub(super) async fn play_voice_note(
    ctx: RequestContext,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<Response> {
    let found = load_authorised_fault(&ctx, &id).await?;
    voice_note::serve_voice_note(&ctx, found.note.audio, &headers).await
}

/// Saves a transcript of the report's voice note.
pub(super) async fn save_transcript(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let found = load_authorised_fault(&ctx, &id).await?;
    let id = found.note.id;
    web::parts::transcript::save_transcript(&ctx, found.role, form, format!("/faults/{id}"), move |uow, heard| {
        let one = uow.get(id)?;
        let said = one.words.as_deref().unwrap_or_default();
        let words = civic::transcript::append_transcript(said, one.audio, heard, REPORT_TEXT_CHARS_MAX).refuse()?;
        uow.update(&Inspection { words: Some(words), ..one }, AuditVerb::Change)?;
        Ok(())
    })
    .await
}

/// Applies `step` to a fault report. When the facility's last open report is closed, the facility returns to service.
async fn apply_transition<F>(
    ctx: &RequestContext,
    found: FaultData,
    form: FormState,
    verb: AuditVerb,
    step: F,
) -> Result<Response>
where
    F: Fn(&Inspection, &str, Day) -> Result<Inspection> + Send + 'static,
{
    let (id, answer) = (found.note.id, form.value("answer").to_owned());
    let by = ctx.acting_organisation().map_or(HandlingParty::COMMITTEE, |own| HandlingParty::Organisation(own.id));
    let written = idempotent_write(ctx, found.role, &form, move |uow| {
        let after = step(&uow.get(id)?, &answer, uow.today)?;
        app::intake::referral::answer::save_fault_report_answer(uow, by, &after, verb)?;
        Ok(format!("/faults/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "answer", ctx, async |form| Ok(build_fault_page(ctx, &found, form))).await
}

/// Saves an answer, with the promised repair day.
pub(super) async fn submit_answer(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let found = load_authorised_fault(&ctx, &id).await?;
    let Some(promised) = form.parse_optional_day("promised", &ctx.locale()) else {
        return build_fault_page(&ctx, &found, form).render_unprocessable();
    };
    apply_transition(&ctx, found, form, AuditVerb::Answer, move |note, text, today| {
        note.record_answer(text, promised, today).refuse()
    })
    .await
}

pub(super) async fn mark_fault_repaired(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let found = load_authorised_fault(&ctx, &id).await?;
    let Some(on) = form.parse_day("day", &ctx.locale()) else {
        return build_fault_page(&ctx, &found, form).render_unprocessable();
    };
    apply_transition(&ctx, found, form, AuditVerb::Close, move |note, text, today| {
        note.mark_repaired(text, on, today).refuse()
    })
    .await
}

/// Dismisses a fault report with a reason.
pub(super) async fn dismiss_fault(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let found = load_authorised_fault(&ctx, &id).await?;
    apply_transition(&ctx, found, form, AuditVerb::Close, move |note, text, today| note.dismiss(text, today).refuse())
        .await
}
