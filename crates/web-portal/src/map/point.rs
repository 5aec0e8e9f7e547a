//! The forms on which staff set, move or remove the public map point of a matter or a facility.

use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{FacilityId, MatterId};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::manage::facility::FacilityDetails;
use civic::people::place::Place;
use civic::people::standing::{StaffRole, Visibility};
use civic::point::{GeoPoint, GeodeticDatum};
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::lifecycle::matter;
use store::people::place;
use web::map::picker::read_picked_point;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};
use web_works::manage::facility::{convert_to_wgs84, load_authorised_facility};

#[derive(Clone, Copy)]
enum LocatedEntityId {
    Matter(MatterId),
    Facility(FacilityId),
}

struct LocationFormData {
    thing: LocatedEntityId,
    matter: Option<civic::lifecycle::matter::Matter>,
    title: String,
    href: String,
    point: Option<GeoPoint>,
    ancestors: Vec<Place>,
    role: Option<StaffRole>,
}

async fn load_matter_location(ctx: &RequestContext, number: &str) -> Result<LocationFormData> {
    let number = PublicNumber::parse(number).map_err(|_| Error::NotFound)?;
    let href = format!("/m/{number}");
    let read = ctx.read_transaction(move |tx| {
        let named = matter::get_by_number(tx, &number)?;
        let living = matter::get_following_merge(tx, named.id)?;
        Ok((place::ancestors(tx, living.place)?, living))
    });
    let (ancestors, one) = read.await?;
    let role = ctx.authorise(&ancestors.iter().map(|place| place.id).collect::<Vec<_>>(), Visibility::Public)?;
    Ok(LocationFormData {
        thing: LocatedEntityId::Matter(one.id),
        title: one.title.clone().unwrap_or_default(),
        href,
        point: one.point,
        matter: Some(one),
        ancestors,
        role,
    })
}

async fn load_facility_location(ctx: &RequestContext, number: &str) -> Result<LocationFormData> {
    let (loaded, role) = load_authorised_facility(ctx, number).await?;
    let (href, one) = (loaded.href(), loaded.facility);
    Ok(LocationFormData {
        thing: LocatedEntityId::Facility(one.id),
        matter: None,
        title: one.sheet.name,
        href,
        point: one.sheet.at,
        ancestors: loaded.ancestors,
        role,
    })
}

#[derive(Template)]
#[template(path = "map/point.html")]
struct LocationFormPage {
    layout: PageLayout,
    form: FormState,
    back: String,
    about: String,
    datums: Vec<(String, String)>,
}

fn build_location_form_page(
    ctx: &RequestContext,
    loaded: &LocationFormData,
    form: FormState,
) -> Page<LocationFormPage> {
    let w = ctx.locale();
    let datums = GeodeticDatum::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one)));
    Page(LocationFormPage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors).with_matter(&loaded.matter),
        form,
        back: loaded.href.clone(),
        about: loaded.title.clone(),
        datums: std::iter::once((String::new(), w.t("facility-datum-none"))).chain(datums).collect(),
    })
}

fn list_point_values(point: Option<GeoPoint>) -> FormState {
    FormState::default().with_value("map_point", point.map(|point| point.to_string()).unwrap_or_default())
}

async fn render_location_form(ctx: &RequestContext, loaded: LocationFormData) -> Result<Response> {
    let mut form = FormState::empty(&ctx.app)
        .with_value("map_go", "open")
        .with_value("map_at", loaded.ancestors.first().map(|own| own.code.to_string()).unwrap_or_default())
        .showing(&list_point_values(loaded.point));
    read_picked_point(ctx, &mut form).await?;
    form.picker.pressed = false;
    build_location_form_page(ctx, &loaded, form).render_ok()
}

async fn save_location(ctx: &RequestContext, loaded: LocationFormData, mut form: FormState) -> Result<Response> {
    let (mut point, w) = (read_picked_point(ctx, &mut form).await?, ctx.locale());
    if !form.value("numbers").trim().is_empty() {
        let typed = GeoPoint::parse(form.value("numbers"));
        if typed.is_none() {
            form.add_error("numbers", w.t("refusal-facility-at"));
        }
        point = typed
            .zip(form.parse_enum::<GeodeticDatum>("datum", &w))
            .and_then(|(typed, datum)| convert_to_wgs84(typed, datum));
    }
    if !form.is_valid() {
        return build_location_form_page(ctx, &loaded, form).render_unprocessable();
    }
    let (thing, to, shown) = (loaded.thing, loaded.href.clone(), form.read_shown());
    let written = idempotent_write(ctx, loaded.role, &form, move |uow| {
        match thing {
            LocatedEntityId::Matter(id) => {
                let living = matter::get_following_merge(uow.tx, id)?;
                shown.check(&list_point_values(living.point))?;
                uow.update(&Matter { point, ..living }, AuditVerb::Change)?;
            }
            LocatedEntityId::Facility(id) => {
                let old = uow.get(id)?;
                shown.check(&list_point_values(old.sheet.at))?;
                uow.update(&old.edit(FacilityDetails { at: point, ..old.sheet.clone() }).refuse()?, AuditVerb::Change)?;
            }
        }
        Ok(to.clone())
    })
    .await;
    form.respond_or_redisplay_form(written, "map", ctx, async |form| Ok(build_location_form_page(ctx, &loaded, form)))
        .await
}

pub(super) async fn show_matter_location_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    render_location_form(&ctx, load_matter_location(&ctx, &number).await?).await
}

pub(super) async fn update_matter_location(
    ctx: RequestContext,
    Path(number): Path<String>,
    form: FormState,
) -> Result<Response> {
    save_location(&ctx, load_matter_location(&ctx, &number).await?, form).await
}

pub(super) async fn show_facility_location_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    render_location_form(&ctx, load_facility_location(&ctx, &number).await?).await
}

pub(super) async fn update_facility_location(
    ctx: RequestContext,
    Path(number): Path<String>,
    form: FormState,
) -> Result<Response> {
    save_location(&ctx, load_facility_location(&ctx, &number).await?, form).await
}
