//! The public form for reporting on a facility, and the reporter's receipt (slip) with its lookup code.

use crate::manage::facility::load_authorised_facility;
use app::intake::referral::trail::ReferralHistory;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::intake::danger::HazardKind;
use civic::lifecycle::code::ReceiptCode;
use civic::manage::facility::FacilityStep;
use civic::manage::inspection::{self as law, InspectionFinding, InspectionForm, REPORT_TEXT_CHARS_MAX};
use civic::people::standing::Visibility;
use civic::record::{Actor, AuditVerb};
use civic::steps::Steps;
use civic::token::StrEnum;
use store::files::FileKind;
use store::intake::referral::{TicketId, route_to_office};
use store::lifecycle::matter;
use store::limit;
use store::manage::inspection;
use web::parts::danger::clock::DangerDeadlineCountdown;
use web::parts::danger::left_out::{LeftOutParts, ReportAttachments, fill_missing_words};
use web::parts::danger::list_hazard_options;
use web::parts::facility::{FacilityData, load_facility_data_by_id};
use web::parts::named_staff::ask_about_named_staff;
use web::parts::need::{ReceiptKind, find_receipt_kind_by_code};
use web::parts::revision::describe_undo;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Rate limit: maximum number of reports per IP address or account in an hour.
const REPORTS_PER_HOUR_MAX: i64 = 20;
const HOUR_MS: i64 = 3_600_000;

#[derive(Template)]
#[template(path = "manage/inspection/report.html")]
struct FacilityReportPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    back: String,
    action: String,
    findings: Vec<(String, String)>,
    hazards: Vec<(String, String)>,
    /// Whether a signed-in resident can choose to be named. A resident for whom a helper acts is always named.
    names: bool,
    helped: Option<String>,
    gone: bool,
    max: usize,
}

fn build_report_page(ctx: &RequestContext, loaded: &FacilityData, form: FormState) -> Page<FacilityReportPage> {
    let w = ctx.locale();
    let resident = ctx.signed.as_ref().and_then(|signed| signed.resident.as_ref());
    Page(FacilityReportPage {
        about: loaded.caption(&w),
        back: loaded.href(),
        action: format!("{}/report", loaded.href()),
        findings: InspectionFinding::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        hazards: list_hazard_options(&w, Some("danger-fault-none")),
        names: resident.is_some_and(|one| one.own),
        helped: resident.filter(|one| !one.own).and_then(|one| one.name.clone()),
        gone: !loaded.facility.allows(FacilityStep::Report),
        max: REPORT_TEXT_CHARS_MAX,
        form,
        layout: loaded.page_layout(ctx),
    })
}

/// Shows the report form. It needs neither a sign-in nor a name.
pub(super) async fn show_report_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_facility(&ctx, &number).await?;
    let form = FormState::empty(&ctx.app);
    build_report_page(&ctx, &loaded, web::map::picker::open_picker_near(form, loaded.facility.sheet.at)).render_ok()
}

pub(super) async fn submit_report(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_facility(&ctx, &number).await?;
    let (hazard, zone) = (HazardKind::parse(f.value("hazard")), ctx.zone.clone());
    let mut attachments = ReportAttachments::read(&ctx, &mut f).await;
    let mut left_out = LeftOutParts::default();
    let words = if hazard.is_some() {
        left_out.waive_errors(&mut f, &attachments);
        fill_missing_words(
            left_out.fit_text(&f, "words", REPORT_TEXT_CHARS_MAX),
            &attachments,
            &left_out,
            &ctx.locale(),
        )
    } else {
        attachments.require_all()?;
        f.value("words").to_owned()
    };

    // A question must not delay the alert of a danger.
    let drops_name = hazard.is_none() && ask_about_named_staff(&ctx, &mut f, "words", &loaded.ancestors).await?;
    // Treat a report as a defect if it has a recording, a text or a photo, but no finding.
    let describes = attachments.has_photo_or_voice() || !words.trim().is_empty();
    let finding = if hazard.is_some() || (describes && f.value("finding").is_empty()) {
        Some(InspectionFinding::Defect)
    } else {
        if f.value("finding").is_empty() {
            f.add_error("finding", ctx.locale().t("inspection-say-or-choose"));
            None
        } else {
            f.parse_enum::<InspectionFinding>("finding", &ctx.locale())
        }
    };
    let Some(finding) = finding.filter(|_| f.is_valid()) else {
        return build_report_page(&ctx, &loaded, f).render_unprocessable();
    };
    let signed = ctx.signed.as_ref().and_then(|signed| Some((signed.account, signed.resident.as_ref()?)));
    // Store the reporter only with consent, or if a helper enters the report. A helper's acts are always attributed.
    let (resident, helper) = match signed {
        Some((account, one)) if !one.own => (Some(one.id), Some(account)),
        Some((_, one)) if f.has_value("named", "1") && !drops_name => (Some(one.id), None),
        _ => (None, None),
    };
    let rules = ctx.app.rules(ctx.county.id).await?;
    let (id, path) = (loaded.facility.id, loaded.place_path());
    let ReportAttachments { photo, voice: spoken, point, .. } = attachments;
    // Store an anonymous report's idempotency key without the account, because linking the account to the receipt code
    // would identify the reporter.
    let keyed = if resident.is_some() { ctx.clone() } else { ctx.to_anonymous() };
    let limited = ctx.user_write_rate_limit_key("report");
    let written = idempotent_write(&keyed, None, &f, move |uow| {
        if let Some(subject) = &limited
            && !limit::try_consume_attempt(uow.tx, subject, uow.now, HOUR_MS, REPORTS_PER_HOUR_MAX)?
        {
            return Err(Error::TooMany);
        }
        let about = uow.get(id)?;
        let photo =
            photo.as_ref().map(|photo| photo.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance)).transpose()?;
        let audio = spoken.as_ref().map(|kept| kept.insert_row(uow)).transpose()?;
        let form = InspectionForm { finding, words: &words, photo, audio, point, resident, helper };
        let code = inspection::generate_unique_receipt_code(uow.tx, uow.chance)?;
        let with = (uow.new_id(), code, uow.today, uow.now);
        let (note, after) =
            law::create_inspection(&about, &form, &rules.rules_in_force_at(&path, uow.today), with).refuse()?;
        uow.insert(&note, AuditVerb::Create)?;
        // If a hazard was chosen, route the report by the hazard instead of the facility: a power line on a road goes
        // to the power station.
        let telling =
            hazard.filter(|one| *one != civic::intake::danger::HazardKind::Other).map(|one| one.routing_category());
        route_to_office(
            uow,
            TicketId::Fault(note.id),
            telling.unwrap_or(civic::intake::remit::routing_category_for_facility(about.sheet.kind)),
        )?;
        if let Some(hazard) = hazard {
            uow.actor = Actor::ANONYMOUS_OR_SYSTEM;
            store::intake::danger::mark_as_danger(uow, TicketId::Fault(note.id), hazard, &rules, &zone)?.refuse()?;
        }
        if after != about {
            uow.actor = Actor::ANONYMOUS_OR_SYSTEM;
            uow.update(&after, AuditVerb::Change)?;
        }
        if let Some(id) = about.matter {
            matter::touch_last_activity_by_resident(uow.tx, id, uow.now)?;
        }
        Ok(format!("/reports/{}?sent=1{}", code.to_digit_string(), left_out.to_query()))
    })
    .await;
    f.respond_or_redisplay_form(written, "words", &ctx, async |f| Ok(build_report_page(&ctx, &loaded, f))).await
}

#[derive(Template)]
#[template(path = "manage/inspection/slip.html")]
struct FaultReportReceiptPage {
    layout: PageLayout,
    sent: bool,
    follow_up: String,
    danger: String,
    code: String,
    qr: String,
    trail: String,
    state: String,
    about: String,
    href: String,
    words: Option<String>,
    due: Option<String>,
    left: Option<(String, bool)>,
    answer: Option<String>,
}

/// Shows a report's state and answer to anybody who has its lookup (slip) code.
pub(super) async fn show_fault_report_receipt(
    ctx: RequestContext,
    Path(code): Path<String>,
    asked: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = ReceiptCode::parse(&code).map_err(|_| Error::NotFound)?;
    if find_receipt_kind_by_code(&ctx, code).await? != Some(ReceiptKind::Note) {
        return Err(Error::NotFound);
    }
    let read = ctx.read_transaction(move |tx| {
        let note = inspection::get_by_code(tx, code)?;
        Ok((load_facility_data_by_id(tx, note.facility)?, ReferralHistory::load_for_fault(tx, &note)?, note))
    });
    let (loaded, trail, note) = read.await?;
    let (w, today) = (ctx.locale(), ctx.today);
    let to = web::slip_address::build_printed_url(&ctx, code);
    let qr = paper::qr::render_svg(&to, &w.t("inspection-qr")).map_err(|error| Error::Internal(error.to_string()))?;
    let danger = DangerDeadlineCountdown::load_for_receipt_page(&ctx, TicketId::Fault(note.id)).await?;
    let due = note.due_on.filter(|_| note.is_open() && !danger.is_danger_open());
    let over = note.is_overdue(today);
    let follow_up =
        web::parts::follow_up::render_follow_up(&ctx, civic::intake::referral::TicketId::Fault(note.id)).await?;
    let undo_notice = describe_undo(&ctx, civic::record::EntityKind::Inspection, note.id.uuid(), note.version).await?;

    let mut page = FaultReportReceiptPage {
        follow_up,
        danger: danger.render_html(&ctx)?,
        sent: asked.has_value("sent", "1"),
        code: code.to_string(),
        qr,
        trail: trail.with_photo_path(format!("/s/{}/photo", code.to_digit_string())).render_html(&w, today)?,
        state: w.t(&format!("inspection-slip-{}", note.state.as_str())),
        about: loaded.caption(&w),
        href: loaded.href(),
        words: note.words.clone().or_else(|| note.audio.map(|_| w.t("need-spoken"))),
        due: due.map(|due| w.t1("inspection-due", "day", w.format_day(&due, &today))),
        left: due.map(|due| (w.format_days_left(today.days_until(due)), over)),
        answer: note.answer.clone(),
        layout: loaded.page_layout(&ctx),
    };

    page.layout.undo_notice = undo_notice;
    Page(page).render_ok()
}
