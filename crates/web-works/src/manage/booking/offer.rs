//! The forms on which a facility's manager makes a room or tool bookable, and edits its details.

use super::calendar::{load_authorised_bookable_resource, parse_time_field};
use crate::manage::facility::load_authorised_facility;
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::BookableId;
use civic::manage::bookable::{self as law, BookableDetailsForm, BookableResource};
use civic::manage::facility::FacilityKind;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use store::manage::bookable;
use web::parts::facility::FacilityData;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "manage/booking/offer.html")]
struct BookableFormPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    href: String,
    action: String,
    title: String,
    fresh: bool,
}

fn build_bookable_form_page(
    ctx: &RequestContext,
    loaded: &FacilityData,
    own: Option<BookableId>,
    form: FormState,
) -> Page<BookableFormPage> {
    let w = ctx.locale();
    Page(BookableFormPage {
        about: loaded.caption(&w),
        href: loaded.href(),
        action: own.map_or_else(|| format!("{}/bookable", loaded.href()), |id| format!("/bookables/{id}/edit")),
        title: w.t(if own.is_some() { "bookable-edit" } else { "bookable-offer" }),
        fresh: own.is_none(),
        form,
        layout: loaded.page_layout(ctx),
    })
}

pub(super) async fn show_new_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_facility(&ctx, &number).await?;
    let sheet = &loaded.facility.sheet;
    let name = if sheet.kind == FacilityKind::Venue { sheet.name.as_str() } else { "" };
    let form = FormState::empty(&ctx.app)
        .with_value("name", name)
        .with_value("keeper", loaded.load_keeper_name(&ctx).await?)
        .with_value("contact", &sheet.contact);
    build_bookable_form_page(&ctx, &loaded, None, form.with_value("opens", "08:00").with_value("closes", "21:00"))
        .render_ok()
}

pub(super) async fn show_edit_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (one, loaded, _) = load_authorised_bookable_resource(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app).showing(&list_bookable_values(&one));
    build_bookable_form_page(&ctx, &loaded, Some(one.id), form).render_ok()
}

async fn save_bookable(
    ctx: &RequestContext,
    (loaded, role): (FacilityData, Option<StaffRole>),
    own: Option<BookableId>,
    mut form: FormState,
) -> Result<Response> {
    let (Some(opens), Some(closes)) =
        (parse_time_field(&mut form, "opens", ctx), parse_time_field(&mut form, "closes", ctx))
    else {
        return build_bookable_form_page(ctx, &loaded, own, form).render_unprocessable();
    };
    let (facility, typed) = (loaded.facility.id, form.clone());
    let written = idempotent_write(ctx, role, &form, move |uow| {
        let [name, keeper, contact, rules] = ["name", "keeper", "contact", "rules"].map(|field| typed.value(field));
        let mut others = bookable::list_by_facility(uow.tx, facility)?;
        others.retain(|one| Some(one.id) != own);
        let offer =
            law::parse_bookable_details(&BookableDetailsForm { name, keeper, contact, rules, opens, closes }, &others)?;
        let id = own.unwrap_or_else(|| uow.new_id());
        if own.is_some() {
            let before = uow.get(id)?;
            typed.read_shown().check(&list_bookable_values(&before))?;

            let changed = BookableResource { offer, open: !typed.has_value("shut", "1"), ..before };
            uow.update(&changed, AuditVerb::Change)?;
        } else {
            let one = law::create_bookable(&uow.get(facility)?, offer, id).refuse()?;
            uow.insert(&one, AuditVerb::Create)?;
        }
        Ok(format!("/bookables/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "name", ctx, async |form| {
        Ok(build_bookable_form_page(ctx, &loaded, own, form))
    })
    .await
}

pub(super) async fn create_bookable(
    ctx: RequestContext,
    Path(number): Path<String>,
    form: FormState,
) -> Result<Response> {
    save_bookable(&ctx, load_authorised_facility(&ctx, &number).await?, None, form).await
}

pub(super) async fn update_bookable(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (one, loaded, role) = load_authorised_bookable_resource(&ctx, &id).await?;
    save_bookable(&ctx, (loaded, role), Some(one.id), form).await
}

fn list_bookable_values(bookable: &BookableResource) -> FormState {
    // A browser's time field takes two digits for the hour.
    let time = |minute: u16| format!("{:02}:{:02}", minute / 60, minute % 60);
    let offer = &bookable.offer;

    FormState::default()
        .with_value("name", &offer.name)
        .with_value("keeper", &offer.keeper)
        .with_value("contact", &offer.contact)
        .with_value("rules", offer.rules.clone().unwrap_or_default())
        .with_value("opens", time(offer.opens))
        .with_value("closes", time(offer.closes))
        .with_value("shut", if bookable.open { "" } else { "1" })
}
