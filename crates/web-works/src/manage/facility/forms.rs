//! The committee's forms: register a newly built or pre-existing facility, and change it.

use super::datum::convert_to_wgs84;
use super::load::load_authorised_facility;
use app::build::job_result::insert_facility_with_keeper;
use app::intake::need::allocate_public_number;
use app::manage::keeper::load_keeper_name;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::project::{Project, ProjectState};
use civic::id::{PlaceId, ProjectId};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::manage::facility::{
    self as law, FACILITY_PHOTOS_MAX, Facility, FacilityDetails, FacilityForm, FacilityKind, FacilityOrigin,
    FacilityStep, UpkeepMode,
};
use civic::people::place::{Place, PlaceCode};
use civic::people::standing::{StaffRole, Visibility};
use civic::point::{GeoPoint, GeodeticDatum};
use civic::record::AuditVerb;
use civic::stage::{MatterKind, Stage};
use civic::steps::Steps;
use civic::time::Day;
use civic::token::StrEnum;
use store::UnitOfWork;
use store::build::project;
use store::files::FileKind;
use store::lifecycle::matter;
use store::lifecycle::stages::check_gate;
use store::manage::{facility, inspection, keeper};
use store::people::place;
use store::revision::{self, RevisedPageRef};
use web::parts::facility::FacilityData;
use web::parts::place::build_place_header;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other, save_photos};

#[derive(Template)]
#[template(path = "manage/facility/form.html")]
struct FacilityFormPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    back: String,
    action: String,
    /// The selectable projects; empty for a pre-existing facility.
    projects: Vec<(String, String)>,
    /// Whether this is a pre-existing facility, for which the form asks why it has no project.
    old: bool,
    /// Whether the matter is a service, which has no project and no warranty.
    service: bool,
    kinds: Vec<(String, String)>,
    modes: Vec<(String, String)>,
    /// Select options for the coordinate system in which the position is entered.
    datums: Vec<(String, String)>,
    /// Edit actions; set only for a facility that is already registered.
    own: Option<FacilityActionsView>,
    /// URL of the gate of the stage "manage", while it lacks a condition.
    gate: Option<String>,
}

struct FacilityActionsView {
    photos: String,
    photos_max: usize,
    close: Option<String>,
    reopen: Option<String>,
    remove: Option<String>,
}

fn list_geodetic_datum_options(w: &Locale) -> Vec<(String, String)> {
    let none = (String::new(), w.t("facility-datum-none"));
    std::iter::once(none).chain(w.enum_select_options(GeodeticDatum::ALL)).collect()
}

/// Converts the entered position to WGS 84. Invalid input is returned unchanged, for validation to refuse.
fn convert_entered_position_to_wgs84(form: &mut FormState, w: &Locale) -> String {
    let typed = form.value("at").to_owned();
    let Some(point) = GeoPoint::parse(&typed) else { return typed };
    let Some(from) = form.parse_enum::<GeodeticDatum>("datum", w) else { return typed };
    convert_to_wgs84(point, from).map_or(typed, |point| point.to_string())
}

/// The matter or place for which a facility is being registered.
struct NewFacilityContext {
    is_gate_shut: bool,
    matter: Option<Matter>,
    projects: Vec<Project>,
    ancestors: Vec<Place>,
}

impl NewFacilityContext {
    fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }
    fn is_service_matter(&self) -> bool {
        self.matter
            .as_ref()
            .is_some_and(|one| one.kind == MatterKind::Service || (one.is_small && self.projects.is_empty()))
    }
    fn number(&self) -> String {
        self.matter.as_ref().and_then(|one| one.number.as_ref()).map(ToString::to_string).unwrap_or_default()
    }
}

async fn load_matter_context(ctx: &RequestContext, number: &str) -> Result<(NewFacilityContext, Option<StaffRole>)> {
    let number = PublicNumber::parse(number).map_err(|_| Error::NotFound)?;
    let today = ctx.today;
    let ground = ctx
        .read_transaction(move |tx| {
            let matter = matter::get_by_number(tx, &number)?;
            let ancestors = place::ancestors(tx, matter.place)?;
            let projects = project::list_by_matter(tx, matter.id)?;
            let is_gate_shut = check_gate(tx, &matter, Stage::Manage, today)?.is_err();
            Ok(NewFacilityContext { matter: Some(matter), is_gate_shut, projects, ancestors })
        })
        .await?;
    let role = ctx.authorise(&ground.place_path(), Visibility::Public)?;
    Ok((ground, role))
}

async fn load_place_context(ctx: &RequestContext, code: &str) -> Result<(NewFacilityContext, Option<StaffRole>)> {
    let code = PlaceCode::parse(code).ok_or(Error::NotFound)?;
    let today = ctx.today;
    let ground = ctx
        .read_transaction(move |tx| {
            Ok(NewFacilityContext {
                matter: None,
                is_gate_shut: false,
                projects: Vec::new(),
                ancestors: place::get_with_ancestors_by_code(tx, code, today)?,
            })
        })
        .await?;
    let role = ctx.authorise(&ground.place_path(), Visibility::Public)?;
    Ok((ground, role))
}

fn build_form_page(ctx: &RequestContext, ground: &NewFacilityContext, form: FormState) -> Page<FacilityFormPage> {
    let w = ctx.locale();
    let brand = build_place_header(&ground.ancestors);
    let number = ground.number();
    let built =
        |one: &&Project| matches!(one.state, ProjectState::Building | ProjectState::Built | ProjectState::Accepted);

    Page(FacilityFormPage {
        about: brand.name.clone(),
        back: if ground.matter.is_some() { format!("/m/{number}") } else { brand.href.clone() },
        action: if ground.matter.is_some() {
            format!("/m/{number}/facility")
        } else {
            format!("{}/facility", brand.href)
        },
        projects: ground
            .projects
            .iter()
            .filter(built)
            .map(|one| (one.id.to_string(), w.join_list(&[&w.format_title(one), &w.enum_label(one.state)])))
            .collect(),
        old: ground.matter.is_none(),
        service: ground.is_service_matter(),
        kinds: w.enum_select_options(FacilityKind::ALL),
        modes: w.enum_select_options(UpkeepMode::ALL),
        datums: list_geodetic_datum_options(&w),
        own: None,
        gate: ground.is_gate_shut.then(|| format!("/m/{number}/stages/manage")),
        form,
        layout: PageLayout::new(ctx).with_place_header_and_phone(&brand).with_matter(&ground.matter),
    })
}

/// Validates the form and returns the facility's details, or attaches the errors to their fields.
fn parse_details_form(f: &mut FormState, w: &Locale, today: &Day) -> Option<FacilityDetails> {
    let kind = f.parse_enum::<FacilityKind>("kind", w);
    let mode = f.parse_enum::<UpkeepMode>("mode", w);
    let warranty_until = f.parse_optional_day("warranty", w).flatten();
    let at = convert_entered_position_to_wgs84(f, w);
    let typed = f.clone();
    let form = FacilityForm {
        name: typed.value("name"),
        kind: kind.unwrap_or(FacilityKind::Other),
        spot: typed.value("spot"),
        owner: typed.value("owner"),
        user: typed.value("user"),
        manager: typed.value("manager"),
        contact: typed.value("contact"),
        standard: typed.value("standard"),
        mode: mode.unwrap_or(UpkeepMode::SelfManaged),
        cost: typed.value("cost"),
        cost_source: typed.value("cost_source"),
        warranty_until,
        at: &at,
    };
    match law::parse_facility_details(&form) {
        Ok(sheet) => (kind.is_some() && mode.is_some()).then_some(sheet),
        Err(faults) => {
            f.add_refusal_errors(&faults, "name", w, today);
            None
        }
    }
}

/// Shows the form for a facility that a matter's project built.
pub(super) async fn show_new_facility_form_for_matter(
    ctx: RequestContext,
    Path(number): Path<String>,
) -> Result<Response> {
    let (ground, _) = load_matter_context(&ctx, &number).await?;
    let mut form = FormState::empty(&ctx.app).with_value("mode", UpkeepMode::SelfManaged.as_str());
    if ground.is_service_matter() {
        form = form.with_value("kind", FacilityKind::Venue.as_str());
    } else if let Some(last) = ground.projects.iter().rev().find(|one| one.is_public()) {
        form = form
            .with_value("project", last.id.to_string())
            .with_value("name", &last.plan.bare_title)
            .with_value("spot", &last.plan.spot);
        form = form.with_value("standard", last.plan.upkeep.clone().unwrap_or_default());
    }
    build_form_page(&ctx, &ground, form).render_ok()
}

/// Shows the form for a pre-existing facility.
pub(super) async fn show_new_facility_form_for_place(
    ctx: RequestContext,
    Path(code): Path<String>,
) -> Result<Response> {
    let (ground, _) = load_place_context(&ctx, &code).await?;
    let form = FormState::empty(&ctx.app).with_value("mode", UpkeepMode::SelfManaged.as_str());
    build_form_page(&ctx, &ground, form).render_ok()
}

/// Registers a facility that a matter's project built.
pub(super) async fn create_facility_for_matter(
    ctx: RequestContext,
    Path(number): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (ground, role) = load_matter_context(&ctx, &number).await?;
    save_new_facility(&ctx, &ground, role, form).await
}

/// Registers a pre-existing facility.
pub(super) async fn create_facility_for_place(
    ctx: RequestContext,
    Path(code): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (ground, role) = load_place_context(&ctx, &code).await?;
    save_new_facility(&ctx, &ground, role, form).await
}

async fn save_new_facility(
    ctx: &RequestContext,
    ground: &NewFacilityContext,
    role: Option<StaffRole>,
    mut form: FormState,
) -> Result<Response> {
    let (w, today) = (ctx.locale(), ctx.today);
    let sheet = parse_details_form(&mut form, &w, &today);
    let chosen = ProjectId::parse(form.value("project"));
    if ground.matter.is_some() && !ground.is_service_matter() && chosen.is_none() {
        form.add_error("project", w.t("field-choose"));
    }
    if let (Some(sheet), true) = (sheet, form.is_valid()) {
        let own = ground.matter.as_ref().map(|one| one.id);
        let ancestors = ground.ancestors.clone();
        let reason = form.value("without").to_owned();
        let written = idempotent_write(ctx, role, &form, move |uow| {
            let living = own.map(|id| uow.enter_stage(id, Stage::Manage)?.refuse()).transpose()?;
            // Only projects of this matter are accepted.
            let projects = own.map(|id| project::list_by_matter(uow.tx, id)).transpose()?.unwrap_or_default();
            let project = projects.iter().find(|one| Some(one.id) == chosen);
            let at = ancestors.first().map(|place| place.id).ok_or(Error::NotFound)?;
            let cause = match (&living, project) {
                (Some(matter), Some(project)) => FacilityOrigin::Project(matter, project),
                (Some(matter), None) if chosen.is_none() => FacilityOrigin::Service(matter),
                (Some(_), None) => return Err(Error::Malformed),
                (None, _) => FacilityOrigin::Old(at, &reason),
            };
            let number = allocate_public_number(uow.tx, &ancestors, uow.today)?.ok_or(Error::NotFound)?;
            let with = (uow.new_id(), number, uow.today);
            let made = law::register_facility(cause, sheet.clone(), with).refuse()?;
            insert_facility_with_keeper(uow, &made)?;
            if let Some(id) = own {
                uow.touch_matter_last_activity(id)?;
            }
            Ok(format!("/f/{}?entered=1", made.number))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "name", ctx)? {
            return Ok(done);
        }
    }
    build_form_page(ctx, ground, form).render_unprocessable()
}

fn build_edit_page(ctx: &RequestContext, loaded: &FacilityData, form: FormState) -> Page<FacilityFormPage> {
    let w = ctx.locale();
    let href = loaded.href();

    let at = |part: &str| format!("{href}/{part}");
    Page(FacilityFormPage {
        about: loaded.caption(&w),
        back: href.clone(),
        action: at("edit"),
        projects: Vec::new(),
        old: false,
        service: loaded.facility.matter.is_some() && loaded.facility.project.is_none(),
        kinds: w.enum_select_options(FacilityKind::ALL),
        modes: w.enum_select_options(UpkeepMode::ALL),
        datums: list_geodetic_datum_options(&w),
        own: Some(FacilityActionsView {
            photos: at("photos"),
            photos_max: FACILITY_PHOTOS_MAX.saturating_sub(loaded.facility.photos.len()),
            close: loaded.facility.allows(FacilityStep::Close).then(|| at("close")),
            reopen: loaded.facility.allows(FacilityStep::Reopen).then(|| at("reopen")),
            remove: (loaded.facility.allows(FacilityStep::Remove) && ctx.acting_organisation().is_none())
                .then(|| at("remove")),
        }),
        gate: None,
        form,
        layout: loaded.page_layout(ctx),
    })
}

async fn prefill_from_details(ctx: &RequestContext, loaded: &FacilityData) -> Result<FormState> {
    let keeper = loaded.load_keeper_name(ctx).await?;
    Ok(FormState::empty(&ctx.app).showing(&list_detail_values(&loaded.facility.sheet, &keeper)))
}

fn list_detail_values(sheet: &FacilityDetails, keeper: &str) -> FormState {
    FormState::default()
        .with_value("name", &sheet.name)
        .with_value("kind", sheet.kind.as_str())
        .with_value("spot", &sheet.spot)
        .with_value("owner", &sheet.owner)
        .with_value("user", &sheet.user)
        .with_value("manager", keeper)
        .with_value("contact", &sheet.contact)
        .with_value("standard", &sheet.standard)
        .with_value("mode", sheet.mode.as_str())
        .with_value("cost", sheet.yearly_cost.map(|cost| cost.to_string()).unwrap_or_default())
        .with_value("cost_source", sheet.cost_source.clone().unwrap_or_default())
        .with_value("at", sheet.at.map(|at| at.to_string()).unwrap_or_default())
        .with_value("datum", sheet.at.map(|_| GeodeticDatum::Wgs84.as_str()).unwrap_or_default())
        .with_value("warranty", sheet.warranty_until.map(|day| day.to_string()).unwrap_or_default())
}

pub(super) async fn show_edit_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_facility(&ctx, &number).await?;
    if !loaded.facility.allows(FacilityStep::Edit) {
        return Ok(redirect_see_other(&loaded.href()));
    }
    let form = prefill_from_details(&ctx, &loaded).await?;
    build_edit_page(&ctx, &loaded, form).render_ok()
}

/// Applies `step` to a facility and redirects to its page, or shows the edit form with the error.
async fn apply_facility_change<F>(
    ctx: &RequestContext,
    number: &str,
    mut form: FormState,
    verb: AuditVerb,
    field: &str,
    step: F,
) -> Result<Response>
where
    F: Fn(&mut UnitOfWork<'_, '_>, &Facility) -> Result<Facility> + Send + 'static,
{
    let (loaded, role) = load_authorised_facility(ctx, number).await?;
    let id = loaded.facility.id;
    let written = idempotent_write(ctx, role, &form, move |uow| {
        let before = uow.get(id)?;
        let after = step(uow, &before)?;
        facility::replace_photos(uow.tx, id, &after.photos)?;
        uow.update(&after, verb)?;
        revision::record_text_revisions(
            uow,
            RevisedPageRef { page: id.uuid(), place: after.place, matter: after.matter },
            &before,
            &after,
            None,
        )?;
        if let Some(matter) = after.matter.filter(|_| after != before) {
            uow.touch_matter_last_activity(matter)?;
        }
        Ok(format!("/f/{}", after.number))
    })
    .await;
    if let Some(done) = form.catch_refusal_as_field_error(written, field, ctx)? {
        return Ok(done);
    }

    let form = form.completed_from(&prefill_from_details(ctx, &loaded).await?);
    build_edit_page(ctx, &loaded, form).render_unprocessable()
}

pub(super) async fn update_facility(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_facility(&ctx, &number).await?;
    // Only the committee may edit the facility's details, although its maintainer may use this page's other forms.
    ctx.authorise(&loaded.place_path(), civic::people::standing::Visibility::Public)?;
    let sheet = parse_details_form(&mut form, &ctx.locale(), &ctx.today);
    let (Some(sheet), true) = (sheet, form.is_valid()) else {
        return build_edit_page(&ctx, &loaded, form).render_unprocessable();
    };
    let (shown, w) = (form.read_shown(), ctx.locale());

    apply_facility_change(&ctx, &number, form, AuditVerb::Change, "name", move |uow, before| {
        let mut edited = before.edit(sheet.clone()).refuse()?;
        let keeper_name = load_keeper_name(uow.tx, before, uow.today, &w)?;
        shown.check(&list_detail_values(&before.sheet, &keeper_name))?;

        if sheet.typed_keeper == keeper_name {
            edited.sheet.typed_keeper.clone_from(&before.sheet.typed_keeper);
        } else {
            let organisation = keeper::take_named_organisation(uow.tx, &mut edited)?;
            keeper::assign_keeper(uow, &edited, organisation.as_ref())?.refuse()?;
        }
        Ok(edited)
    })
    .await
}

pub(super) async fn add_photos(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_facility(&ctx, &number).await?;
    let photos = save_photos(&ctx, &mut form, "photo", (1, FACILITY_PHOTOS_MAX)).await?;
    if !form.is_valid() {
        let form = form.completed_from(&prefill_from_details(&ctx, &loaded).await?);
        return build_edit_page(&ctx, &loaded, form).render_unprocessable();
    }
    apply_facility_change(&ctx, &number, form, AuditVerb::Change, "photo", move |uow, before| {
        let mut ids = Vec::new();
        for photo in &photos {
            ids.push(photo.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance)?);
        }
        before.add_photos(&ids).refuse()
    })
    .await
}

/// Closes the facility temporarily.
pub(super) async fn close_facility(
    ctx: RequestContext,
    Path(number): Path<String>,
    form: FormState,
) -> Result<Response> {
    let reason = form.value("reason").to_owned();
    apply_facility_change(&ctx, &number, form, AuditVerb::Close, "reason", move |_, before| {
        before.close_temporarily(&reason).refuse()
    })
    .await
}

pub(super) async fn reopen_facility(
    ctx: RequestContext,
    Path(number): Path<String>,
    form: FormState,
) -> Result<Response> {
    apply_facility_change(&ctx, &number, form, AuditVerb::Open, "reason", move |uow, before| {
        let faults = inspection::count_open_defects(uow.tx, before.id)?;
        before.reopen(faults).refuse()
    })
    .await
}

/// Marks the facility as removed.
pub(super) async fn remove_facility(
    ctx: RequestContext,
    Path(number): Path<String>,
    form: FormState,
) -> Result<Response> {
    let reason = form.value("reason").to_owned();
    apply_facility_change(&ctx, &number, form, AuditVerb::End, "reason", move |_, before| {
        before.mark_removed(&reason).refuse()
    })
    .await
}
