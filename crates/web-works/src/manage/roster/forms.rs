//! The staff forms for volunteer rosters: open a roster, add shifts, cancel a shift, close the roster. These forms
//! never sign anybody up.

use super::pages::{RosterData, load_roster_data, parse_roster_id};
use crate::build::project;
use crate::manage::facility::load_authorised_facility;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::ground::Grounded;
use civic::id::{RosterId, SlotId};
use civic::manage::facility::FacilityStep;
use civic::manage::roster::{self as law, RosterShift, RosterSite, RosterStep, ShiftLength, ShiftSeriesForm};
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::time::Day;
use civic::token::StrEnum;
use store::manage::roster;
use web::parts::matrix_permissions;
use web::parts::roster::RosterContext;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

#[derive(Template)]
#[template(path = "manage/roster/form.html")]
struct RosterFormPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    back: String,
    action: String,
    heading: String,
    works: bool,
    /// True for a new roster, false when adding shifts to an existing one.
    fresh: bool,
    title: String,
    every: Vec<(String, String)>,
}

fn build_form_page(
    ctx: &RequestContext,
    loaded: &RosterContext,
    of: Option<&RosterData>,
    form: FormState,
) -> Page<RosterFormPage> {
    let w = ctx.locale();
    Page(RosterFormPage {
        about: loaded.caption(&w),
        back: of.map_or_else(|| loaded.href.clone(), |found| format!("/rosters/{}", found.roster.id)),
        action: match (of, loaded.site) {
            (Some(found), _) => format!("/rosters/{}/slots", found.roster.id),
            (None, RosterSite::Project(id)) => format!("/projects/{id}/roster"),
            (None, RosterSite::Facility(_)) => format!("{}/roster", loaded.href),
        },
        heading: w.t(match (of, loaded.is_for_project()) {
            (Some(_), _) => "roster-more",
            (None, true) => "roster-works-open",
            (None, false) => "roster-open",
        }),
        works: loaded.is_for_project(),
        fresh: of.is_none(),
        title: of.map(|found| found.roster.title.clone()).unwrap_or_default(),
        every: ShiftLength::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        form,
        layout: loaded.page_layout(ctx),
    })
}

fn default_form_state(ctx: &RequestContext, works: bool) -> FormState {
    let (every, times) = if works { (ShiftLength::Day, "1") } else { (ShiftLength::Week, "8") };
    FormState::empty(&ctx.app)
        .with_value("every", every.as_str())
        .with_value("times", times)
        .with_value("people", "2")
        .with_value("from", ctx.today.plus_days(1).to_string())
}

async fn load_authorised_roster(ctx: &RequestContext, id: &str) -> Result<(RosterData, Option<StaffRole>)> {
    let id = parse_roster_id(id)?;
    let today = ctx.today;
    let found = ctx.read_transaction(move |tx| load_roster_data(tx, id, today)).await?;
    let role = matrix_permissions::authorise_by_responsibility_role(
        ctx,
        found.roster.site.uuid(),
        &found.loaded.place_path(),
        Visibility::Public,
    )
    .await?;
    Ok((found, role))
}

/// The submitted form values for a series of shifts, as owned data.
struct ShiftSeriesInput {
    from: Option<Day>,
    every: ShiftLength,
    times: String,
    task: String,
    people: String,
}

impl ShiftSeriesInput {
    fn parse(form: &mut FormState, w: &Locale) -> Option<Self> {
        let from = form.parse_day("from", w);
        let every = form.parse_enum::<ShiftLength>("every", w);
        Some(Self {
            from: Some(from?),
            every: every?,
            times: form.value("times").to_owned(),
            task: form.value("task").to_owned(),
            people: form.value("people").to_owned(),
        })
    }
    fn as_form(&self) -> ShiftSeriesForm<'_> {
        ShiftSeriesForm {
            from: self.from,
            every: self.every,
            times: &self.times,
            task: &self.task,
            people: &self.people,
        }
    }
}

/// Shows the form for a facility's new roster with its first shifts.
pub(super) async fn show_facility_roster_form(
    ctx: RequestContext,
    Path(number): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_facility(&ctx, &number).await?;
    if !loaded.facility.allows(FacilityStep::Arrange) {
        return Ok(redirect_see_other(&loaded.href()));
    }
    let mut form = default_form_state(&ctx, false);
    if let Some(id) = RosterId::parse(asked.value("copy")) {
        let (model, shift) = ctx
            .read_transaction(move |tx| {
                Ok((tx.get(id)?, store::manage::roster::list_shifts(tx, id, id.creation_day(), 1)?.pop()))
            })
            .await?;
        form = form.with_value("title", model.title).with_value("care", model.care.unwrap_or_default());
        if let Some(shift) = shift {
            form = form.with_value("task", shift.task).with_replaced_value("people", shift.people.to_string());
        }
    }
    build_form_page(&ctx, &RosterContext::from_facility(loaded), None, form).render_ok()
}

/// Shows the form for a project's new roster, prefilled with the risks from its plan.
pub(super) async fn show_project_roster_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = project::load_authorised_project(&ctx, &id).await?;
    let plan = &loaded.project.plan;
    let form = default_form_state(&ctx, true)
        .with_value("title", &plan.bare_title)
        .with_value("care", plan.safety.clone().unwrap_or_default());
    build_form_page(&ctx, &RosterContext::from_project(loaded), None, form).render_ok()
}

pub(super) async fn create_for_facility(
    ctx: RequestContext,
    Path(number): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_facility(&ctx, &number).await?;
    save_new_roster(ctx, RosterContext::from_facility(loaded), role, form).await
}

/// Opens a roster for the works of a project.
pub(super) async fn create_for_works(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (loaded, role) = project::load_authorised_project(&ctx, &id).await?;
    save_new_roster(ctx, RosterContext::from_project(loaded), role, form).await
}

async fn save_new_roster(
    ctx: RequestContext,
    loaded: RosterContext,
    role: Option<StaffRole>,
    mut form: FormState,
) -> Result<Response> {
    let w = ctx.locale();
    if let Some(asked) = ShiftSeriesInput::parse(&mut form, &w) {
        let site = loaded.site;
        let (title, care) = (form.value("title").to_owned(), form.value("care").to_owned());
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let made = match site {
                RosterSite::Facility(id) => law::create_facility_roster(&uow.get(id)?, &title, &care, uow.new_id())?,
                RosterSite::Project(id) => {
                    law::create_project_roster(&uow.get(id)?.in_force().refuse()?, &title, &care, uow.new_id())?
                }
            };
            let slots = law::create_shifts(&made, &asked.as_form(), 0, uow.today, &mut || uow.new_id())?;
            uow.insert(&made, AuditVerb::Create)?;
            for slot in &slots {
                uow.insert(slot, AuditVerb::Create)?;
            }
            if let Some(id) = made.matter {
                uow.touch_matter_last_activity(id)?;
            }
            Ok(format!("/rosters/{}", made.id))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "title", &ctx)? {
            return Ok(done);
        }
    }
    build_form_page(&ctx, &loaded, None, form).render_unprocessable()
}

pub(super) async fn show_add_shifts_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (found, _) = load_authorised_roster(&ctx, &id).await?;
    if !found.roster.allows(RosterStep::AddShifts) {
        return Ok(redirect_see_other(&format!("/rosters/{id}")));
    }
    let mut form = default_form_state(&ctx, found.loaded.is_for_project());
    if let Some(last) = found.slots.last() {
        form = form.with_replaced_value("from", last.until.plus_days(1).to_string()).with_value("task", &last.task);
        form = form.with_replaced_value("people", last.people.to_string());
    }
    build_form_page(&ctx, &found.loaded, Some(&found), form).render_ok()
}

pub(super) async fn add_shifts(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (found, role) = load_authorised_roster(&ctx, &id).await?;
    let w = ctx.locale();
    if let Some(asked) = ShiftSeriesInput::parse(&mut form, &w) {
        let id = found.roster.id;
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let own = uow.get(id)?;
            let ahead = roster::list_shifts(uow.tx, id, uow.today, 500)?.len();
            let slots = law::create_shifts(&own, &asked.as_form(), ahead, uow.today, &mut || uow.new_id())?;
            for slot in &slots {
                uow.insert(slot, AuditVerb::Create)?;
            }
            Ok(format!("/rosters/{id}"))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "times", &ctx)? {
            return Ok(done);
        }
    }
    build_form_page(&ctx, &found.loaded, Some(&found), form).render_unprocessable()
}

pub(super) async fn close_roster(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (found, role) = load_authorised_roster(&ctx, &id).await?;
    let id = found.roster.id;
    idempotent_write(&ctx, role, &form, move |uow| {
        let closed = uow.get(id)?.close().refuse()?;
        uow.update(&closed, AuditVerb::Close)?;
        Ok(format!("/rosters/{id}"))
    })
    .await
}

/// Cancels a shift. Its volunteers see the cancellation on the roster page.
pub(super) async fn cancel_shift(
    ctx: RequestContext,
    Path((id, slot)): Path<(String, String)>,
    form: FormState,
) -> Result<Response> {
    let (found, role) = load_authorised_roster(&ctx, &id).await?;
    let slot = SlotId::parse(slot.as_str()).ok_or(Error::NotFound)?;
    let id = found.roster.id;
    idempotent_write(&ctx, role, &form, move |uow| {
        let own: RosterShift = uow.get(slot)?;
        if own.roster != id {
            return Err(Error::NotFound);
        }
        let off = own.cancel(uow.today).refuse()?;
        uow.update(&off, AuditVerb::Cancel)?;
        Ok(format!("/rosters/{id}#slot-{slot}"))
    })
    .await
}
