//! The forms on which a facility's maintainer adds an item to the inspection plan, records an inspection, or ends the
//! item.

use super::page::{UpkeepItemView, build_inspection_plan_view};
use crate::manage::facility::{load_authorised_facility, load_authorised_with_facility};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::InspectionPlanId;
use civic::intake::remit::routing_category_for_facility;
use civic::manage::facility::FacilityStep;
use civic::manage::inspection::{self as notes, InspectionFinding, InspectionForm};
use civic::manage::inspection_plan::{self as law, InspectionInterval, InspectionPlan, InspectionPlanForm};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::files::FileKind;
use store::intake::referral::{TicketId, route_to_office};
use store::manage::{inspection, inspection_plan};
use web::parts::facility::FacilityData;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, save_photos};

#[derive(Template)]
#[template(path = "manage/upkeep/plan_new.html")]
struct NewInspectionPlanPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    href: String,
    intervals: Vec<(String, String)>,
}

fn build_new_inspection_plan_page(
    ctx: &RequestContext,
    loaded: &FacilityData,
    form: FormState,
) -> Page<NewInspectionPlanPage> {
    let w = ctx.locale();
    let intervals = InspectionInterval::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect();
    Page(NewInspectionPlanPage {
        about: loaded.caption(&w),
        href: loaded.href(),
        intervals,
        form,
        layout: loaded.page_layout(ctx),
    })
}

pub(super) async fn show_new_form(
    ctx: RequestContext,
    Path(number): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_facility(&ctx, &number).await?;
    let mut form = FormState::empty(&ctx.app)
        .with_value("doer", loaded.load_keeper_name(&ctx).await?)
        .with_value("interval", InspectionInterval::Month.as_str());
    if let Some(id) = InspectionPlanId::parse(asked.value("copy")) {
        let model = ctx.read_transaction(move |tx| Ok(tx.get(id)?)).await?;
        form = form.with_value("what", model.what).with_replaced_value("interval", model.interval.as_str());
    }
    build_new_inspection_plan_page(&ctx, &loaded, form.with_value("day", ctx.today.to_string())).render_ok()
}

pub(super) async fn create_plan_line(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let ((loaded, role), w) = (load_authorised_facility(&ctx, &number).await?, ctx.locale());
    let (Some(first), Some(interval)) = (f.parse_day("day", &w), f.parse_enum::<InspectionInterval>("interval", &w))
    else {
        return build_new_inspection_plan_page(&ctx, &loaded, f).render_unprocessable();
    };
    let (id, href, typed) = (loaded.facility.id, loaded.href(), f.clone());
    let written = idempotent_write(&ctx, role, &f, move |uow| {
        let (facility, running) = (uow.get(id)?, inspection_plan::list_active(uow.tx, id)?.len());
        let form = InspectionPlanForm { what: typed.value("what"), doer: typed.value("doer"), interval, first };
        let one = law::create_inspection_plan(&facility, &form, running, (uow.new_id(), uow.today))?;
        uow.insert(&one, AuditVerb::Create)?;
        Ok(format!("{href}/upkeep#plan-{}", one.id))
    })
    .await;
    f.respond_or_redisplay_form(written, "what", &ctx, async |f| Ok(build_new_inspection_plan_page(&ctx, &loaded, f)))
        .await
}

async fn load_authorised_plan(
    ctx: &RequestContext,
    id: &str,
) -> Result<(InspectionPlan, FacilityData, Option<StaffRole>)> {
    load_authorised_with_facility(ctx, InspectionPlanId::parse(id).ok_or(Error::NotFound)?, |one: &InspectionPlan| {
        one.facility
    })
    .await
}

#[derive(Template)]
#[template(path = "manage/upkeep/plan.html")]
struct InspectionPlanPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    href: String,
    id: InspectionPlanId,
    one: UpkeepItemView,
    findings: Vec<(String, String)>,
}

fn build_plan_page(
    ctx: &RequestContext,
    one: &InspectionPlan,
    loaded: &FacilityData,
    form: FormState,
) -> Page<InspectionPlanPage> {
    let w = ctx.locale();
    let refusal = loaded.facility.check_step(FacilityStep::Report).err();

    Page(InspectionPlanPage {
        layout: loaded.page_layout(ctx).barring("inspect", &refusal),
        about: loaded.caption(&w),
        href: format!("{}/upkeep", loaded.href()),
        id: one.id,
        one: build_inspection_plan_view(one, &w, ctx.today),
        findings: InspectionFinding::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        form,
    })
}

pub(super) async fn show_inspection_plan(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (one, loaded, _) = load_authorised_plan(&ctx, &id).await?;
    build_plan_page(&ctx, &one, &loaded, FormState::empty(&ctx.app)).render_ok()
}

/// Saves an inspection as a note, and schedules the next one.
pub(super) async fn record_inspection(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let (one, loaded, role) = load_authorised_plan(&ctx, &id).await?;
    let (finding, photos) = (
        f.parse_enum::<InspectionFinding>("finding", &ctx.locale()),
        save_photos(&ctx, &mut f, "photo", (0, 1)).await?,
    );
    let Some(finding) = finding.filter(|_| f.is_valid()) else {
        return build_plan_page(&ctx, &one, &loaded, f).render_unprocessable();
    };
    let rules = ctx.app.rules(ctx.county.id).await?;
    let (id, href, path, words) = (one.id, loaded.href(), loaded.place_path(), f.value("words").to_owned());
    let written = idempotent_write(&ctx, role, &f, move |uow| {
        let line = uow.get(id)?.record_inspection(uow.today).refuse()?;
        let facility = uow.get(line.facility)?;
        let photo =
            photos.first().map(|photo| photo.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance)).transpose()?;
        let form =
            InspectionForm { finding, words: &words, photo, audio: None, point: None, resident: None, helper: None };
        let code = inspection::generate_unique_receipt_code(uow.tx, uow.chance)?;
        let with = (uow.new_id(), code, uow.today, uow.now);
        let (note, after) =
            notes::create_inspection(&facility, &form, &rules.rules_in_force_at(&path, uow.today), with).refuse()?;
        uow.update(&line, AuditVerb::Change)?;
        uow.insert(&note, AuditVerb::Create)?;
        route_to_office(uow, TicketId::Fault(note.id), routing_category_for_facility(facility.sheet.kind))?;
        if after != facility {
            uow.update(&after, AuditVerb::Change)?;
        }
        Ok(if note.is_open() { format!("{href}#faults") } else { format!("{href}/upkeep#plan-{id}") })
    })
    .await;
    f.respond_or_redisplay_form(written, "words", &ctx, async |f| Ok(build_plan_page(&ctx, &one, &loaded, f))).await
}

pub(super) async fn end_inspection_plan(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (one, loaded, role) = load_authorised_plan(&ctx, &id).await?;
    let (id, href) = (one.id, loaded.href());
    idempotent_write(&ctx, role, &form, move |uow| {
        let ended = uow.get(id)?.end().refuse()?;
        uow.update(&ended, AuditVerb::End)?;
        Ok(format!("{href}/upkeep#plan"))
    })
    .await
}
