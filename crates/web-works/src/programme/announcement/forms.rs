//! Forms for creating, correcting and ending an announcement.

use super::pages::{AnnouncementWithPlace, load_announcement, parse_announcement_id};
use app::programme::disclosure::draft::build_disclosure_draft;
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::place::PlaceCode;
use civic::people::standing::{StaffRole, Visibility, role_representing_place_level};
use civic::programme::announcement::{
    self as law, Announcement, AnnouncementStep, CorrectionInput, NewAnnouncementInput, PLAIN_TEXT_CHARS_MAX,
};
use civic::programme::attachment::{ATTACHMENTS_MAX, Attachments};
use civic::programme::disclosure::Disclosure;
use civic::record::AuditVerb;
use civic::steps::Steps;
use store::files::FileKind;
use store::people::place;
use store::programme::{disclosure, question};
use web::parts::matrix_permissions::find_announcer;
use web::parts::place::list_own_appointment_places;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

const PLACE_OPTIONS_MAX: u32 = 200;
const DEFAULT_DURATION_DAYS: i32 = 15;
/// Maximum number of open questions whose answer deadline is moved earlier when an announcement is corrected.
const QUESTION_DEADLINE_UPDATES_MAX: u32 = 1000;

#[derive(Template)]
#[template(path = "programme/announcement/new.html")]
struct NewAnnouncementPage {
    layout: PageLayout,
    form: FormState,
    places: Vec<(String, String)>,
    plain_max: usize,
}

async fn build_create_form_page(ctx: &RequestContext, form: FormState) -> Result<Page<NewAnnouncementPage>> {
    // The places in whose name the user may issue announcements.
    let mut places =
        list_own_appointment_places(ctx, |place, role| role_representing_place_level(place.kind.level()) == Some(role))
            .await?;
    if let Some(at) = ctx.acting_organisation().map(|own| own.place) {
        let today = ctx.today;
        places = ctx
            .read_transaction(move |tx| {
                Ok([vec![tx.get(at)?], place::list_children(tx, at, today, "", PLACE_OPTIONS_MAX)?].concat())
            })
            .await?;
    }
    let places = places.iter().map(|place| (place.code.to_string(), place.name.clone())).collect();
    Ok(Page(NewAnnouncementPage { layout: PageLayout::new(ctx), form, places, plain_max: PLAIN_TEXT_CHARS_MAX }))
}

pub(super) async fn show_create_form(ctx: RequestContext) -> Result<Response> {
    authorise_author(&ctx).await?;
    let form = FormState::empty(&ctx.app).with_value("until", ctx.today.plus_days(DEFAULT_DURATION_DAYS).to_string());
    build_create_form_page(&ctx, form).await?.render_ok()
}

pub(super) async fn new(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    authorise_author(&ctx).await?;
    let w = ctx.locale();
    let chosen = match PlaceCode::parse(form.value("at")) {
        Some(code) => {
            let today = ctx.today;
            let found = ctx
                .read_transaction(move |tx| {
                    let own = place::get_by_code(tx, code, today)?;
                    let path = place::ancestor_ids(tx, own.id)?;
                    Ok((own, path))
                })
                .await?;
            ctx.authorise_with_owning_organisation(
                find_announcer(&ctx).await?.filter(|own| found.1.contains(&own.place)).map(|own| own.id),
                &found.1,
                Visibility::Public,
            )?;
            Some(found.0)
        }
        None => {
            form.add_error("at", w.t("field-choose"));
            None
        }
    };
    let (happens, until) = (form.parse_optional_day("happens", &w), form.parse_day("until", &w));
    let files = web::save_handouts(&ctx, &mut form, "files", ATTACHMENTS_MAX).await?;

    // All errors are reported together, even if no place was chosen.
    if let (Some(place), Some(happens), Some(until)) = (chosen, happens, until)
        && form.is_valid()
    {
        let level = place.kind.level();
        let holds = |s: &&civic::people::standing::Appointment| {
            s.place == place.id && Some(s.role) == role_representing_place_level(level)
        };
        let author = ctx.acting_organisation().cloned();
        let role = author.as_ref().map(|_| StaffRole::Organisation).or(ctx
            .principal()
            .standings
            .iter()
            .find(holds)
            .map(|s| s.role));
        let said = NewAnnouncementInput {
            place: place.id,
            level,
            role,
            title: form.value("title").to_owned(),
            plain: form.value("plain").to_owned(),
            original: form.value("original").to_owned(),
            document: form.value("document").to_owned(),
            until,
            happens,
        };
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let id = uow.new_id();
            let made = law::create_announcement(id, &said, uow.today, uow.now)?;
            let made = author.iter().fold(made, law::Announcement::attribute_to);

            let ids = files
                .iter()
                .map(|file| file.insert_row(uow.tx, FileKind::Scan, uow.now, uow.chance))
                .collect::<store::Result<_>>()?;
            uow.insert(
                &law::Announcement { attachments: Attachments::new(ids, uow.actor.account, level), ..made },
                AuditVerb::Create,
            )?;
            Ok(format!("/announcements/{id}"))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "plain", &ctx)? {
            return Ok(done);
        }
    }
    build_create_form_page(&ctx, form).await?.render_unprocessable()
}

#[derive(Template)]
#[template(path = "programme/announcement/correct.html")]
struct CorrectionFormPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    action: String,
    back: String,
    plain_max: usize,
    details: Details,
}

/// What the correction form knows of an announcement's original text.
#[derive(Default)]
struct Details {
    disclosure: Option<Disclosure>,
    /// The lines that come from the cash book. Nobody types over them.
    booked: Option<String>,
}

async fn load_details(ctx: &RequestContext, loaded: &AnnouncementWithPlace) -> Result<Details> {
    let id = loaded.noun.id;
    let w = ctx.locale();

    ctx.read_transaction(move |tx| {
        let Some(disclosure) = disclosure::find_by_announcement(tx, id)? else { return Ok(Details::default()) };
        let draft = build_disclosure_draft(tx, &w, &disclosure)?;
        Ok(Details { disclosure: Some(disclosure), booked: draft.from_book.then_some(draft.details) })
    })
    .await
}

fn build_correction_page(
    ctx: &RequestContext,
    loaded: &AnnouncementWithPlace,
    details: Details,
    form: FormState,
) -> Page<CorrectionFormPage> {
    let id = loaded.noun.id;
    Page(CorrectionFormPage {
        about: loaded.noun.title.clone(),
        action: format!("/announcements/{id}/correct"),
        back: format!("/announcements/{id}"),
        plain_max: PLAIN_TEXT_CHARS_MAX,
        details,
        form,
        layout: loaded.page_layout(ctx),
    })
}

/// Shows the correction form, prefilled with the current values.
pub(super) async fn show_correction_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_for_author(&ctx, &id).await?;
    let details = load_details(&ctx, &loaded).await?;
    if !loaded.noun.on(ctx.today).allows(AnnouncementStep::correcting(details.disclosure.is_some())) {
        return Ok(redirect_see_other(&format!("/announcements/{id}")));
    }

    let form = FormState::empty(&ctx.app)
        .showing(&list_announcement_values(&loaded.noun, details.booked.as_deref()))
        .with_replaced_value("until", loaded.noun.until.max(ctx.today).to_string());
    build_correction_page(&ctx, &loaded, details, form).render_ok()
}

/// `booked` is the part of the original text that the cash book wrote.
fn list_announcement_values(announcement: &Announcement, booked: Option<&str>) -> FormState {
    let original = announcement.original.as_deref().unwrap_or_default();
    let typed = booked.and_then(|booked| original.strip_prefix(booked.trim())).unwrap_or(original);

    FormState::default()
        .with_value("plain", announcement.plain.as_str())
        .with_value("until", announcement.until.to_string())
        .with_value("happens", announcement.happens.map(|day| day.to_string()).unwrap_or_default())
        .with_value("original", typed.trim())
}

/// Corrects an announcement. The previous text stays visible.
pub(super) async fn correct_announcement(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_for_author(&ctx, &id).await?;
    let w = ctx.locale();
    let details = load_details(&ctx, &loaded).await?;

    let rules = ctx.app.rules(ctx.county.id).await?;
    let days = details
        .disclosure
        .as_ref()
        .map(|_| rules.rules_in_force_at(&loaded.place_path(), ctx.today).decision_posting_days())
        .transpose()
        .refuse()?;

    // A form without these fields leaves the original text and the event day unchanged.
    let original = form
        .all_values("original")
        .next()
        .map(|typed| format!("{}\n\n{typed}", details.booked.as_deref().unwrap_or_default()));
    let sent = form.all_values("happens").next().is_some();
    let happens = if sent { form.parse_optional_day("happens", &w) } else { Some(loaded.noun.happens) };
    if let (Some(happens), Some(until)) = (happens, form.parse_day("until", &w)) {
        let typed = CorrectionInput {
            plain: form.value("plain").to_owned(),
            original,
            posted_again_until: days.as_ref().map(|days| ctx.today.period_end(days.value)),
            until,
            happens,
            reason: form.value("reason").to_owned(),
        };
        let (id, shown, booked) = (loaded.noun.id, form.read_shown(), details.booked.clone());
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let old = uow.get(id)?;
            let (next, correction) = old.apply_correction(&typed, uow.new_id(), uow.today, uow.now)?;
            shown.check(&list_announcement_values(&old, booked.as_deref()))?;

            if let Some(disclosed) = disclosure::find_by_announcement(uow.tx, id)? {
                disclosed.check_minimum_display_period(next.until).refuse()?;
                if let Some(days) = days.clone().filter(|_| correction.has_new_details()) {
                    uow.update(&disclosed.post_again(days, uow.today), AuditVerb::Correct)?;
                }
            }
            uow.update(&next, AuditVerb::Correct)?;
            uow.insert(&correction, AuditVerb::Create)?;
            for asked in question::list_by_announcement(uow.tx, id, None, QUESTION_DEADLINE_UPDATES_MAX)? {
                if let Some(sooner) = asked.bring_deadline_forward(&next, uow.today) {
                    uow.update(&sooner, AuditVerb::Change)?;
                }
            }
            Ok(format!("/announcements/{id}"))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "plain", &ctx)? {
            return Ok(done);
        }
    }
    build_correction_page(&ctx, &loaded, details, form).render_unprocessable()
}

#[derive(Template)]
#[template(path = "programme/announcement/end.html")]
struct EndAnnouncementPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    action: String,
    back: String,
}

fn build_end_announcement_page(
    ctx: &RequestContext,
    loaded: &AnnouncementWithPlace,
    form: FormState,
) -> Page<EndAnnouncementPage> {
    let id = loaded.noun.id;
    Page(EndAnnouncementPage {
        about: loaded.noun.title.clone(),
        action: format!("/announcements/{id}/end"),
        back: format!("/announcements/{id}"),
        form,
        layout: loaded.page_layout(ctx),
    })
}

pub(super) async fn show_end_announcement_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_for_author(&ctx, &id).await?;
    if !loaded.noun.on(ctx.today).allows(AnnouncementStep::End) {
        return Ok(redirect_see_other(&format!("/announcements/{id}")));
    }
    let form = FormState::empty(&ctx.app);
    build_end_announcement_page(&ctx, &loaded, form).render_ok()
}

/// Ends an announcement early.
pub(super) async fn end_announcement(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_for_author(&ctx, &id).await?;
    let (id, reason) = (loaded.noun.id, form.value("reason").to_owned());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let ended = uow.get(id)?.end_early(&reason, uow.today).refuse()?;
        if let Some(disclosed) = disclosure::find_by_announcement(uow.tx, id)? {
            // Today does not count as a full day of posting, so the last full day is yesterday.
            disclosed.check_minimum_display_period(uow.today.plus_days(-1)).refuse()?;
        }
        uow.update(&ended, AuditVerb::End)?;
        Ok(format!("/announcements/{id}"))
    })
    .await;
    if let Some(done) = form.catch_refusal_as_field_error(written, "reason", &ctx)? {
        return Ok(done);
    }
    build_end_announcement_page(&ctx, &loaded, form).render_unprocessable()
}

/// Admits the organisation that wrote the announcement beside the staff of the place.
async fn load_for_author(ctx: &RequestContext, id: &str) -> Result<(AnnouncementWithPlace, Option<StaffRole>)> {
    let id = parse_announcement_id(id)?;
    let loaded = ctx.read_transaction(move |tx| load_announcement(tx, id)).await?;
    let role =
        ctx.authorise_with_owning_organisation(loaded.noun.organisation, &loaded.place_path(), Visibility::Public)?;
    Ok((loaded, role))
}

async fn authorise_author(ctx: &RequestContext) -> Result<Option<StaffRole>> {
    match find_announcer(ctx).await? {
        Some(own) => ctx.authorise_with_owning_organisation(Some(own.id), &[own.place], Visibility::Public),
        None => ctx.authorise_at_any_place(),
    }
}
