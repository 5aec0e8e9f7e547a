//! The form "done" of a small project. It ends the works, and prepares acceptance, bill and facility.

use super::receipt::ReceiptFields;
use crate::build::project::load_authorised_project;
use app::decide::promise::settle::settle_promises;
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::acceptance::{Acceptance, AcceptanceRefusal, AcceptanceState, AcceptanceVerdict};
use civic::build::job::SmallProjectReport;
use civic::build::project::{Project, ProjectRefusal};
use civic::cash::bill::BillState;
use civic::id::ProjectId;
use civic::lifecycle::picture::BeforeOrAfter;
use civic::money::Fen;
use civic::record::AuditVerb;
use store::UnitOfWork;
use store::build::{acceptance, procedure};
use store::cash::bill::{self, BillChargeTarget};
use store::files::FileKind;
use web::parts::job_result::JobResultFields;
use web::parts::project::ProjectData;
use web::parts::promise::settle::{OtherPromises, load_other_promises, read_ticked_promises};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other, save_photos};

#[derive(Template)]
#[template(path = "build/job/done.html")]
struct DonePage {
    layout: PageLayout,
    form: FormState,
    id: ProjectId,
    title: String,
    receipt: Option<ReceiptFields>,
    result: Option<JobResultFields>,
    others: OtherPromises,
}

async fn build_page(ctx: &RequestContext, loaded: &ProjectData, form: FormState) -> Result<DonePage> {
    let project = loaded.project.clone();
    let id = project.id;
    let today = ctx.today;
    let book = ctx.read_transaction(move |tx| {
        let is_unbilled = bill::list_by_project(tx, id)?.iter().all(|one| one.state == BillState::Withdrawn);
        let book = store::cash::cashbook::find_serving(tx, &project)?;
        Ok(book.filter(|book| is_unbilled && project.is_public() && book.check_takes_typed_bills(today).is_ok()))
    });

    Ok(DonePage {
        receipt: match book.await? {
            Some(book) => Some(ReceiptFields::load(ctx, book.id, BillChargeTarget::Project(id)).await?),
            None => None,
        },
        result: Some(JobResultFields::load(ctx, &loaded.matter).await?),
        others: load_other_promises(ctx, Some(loaded.matter.id)).await?,
        title: ctx.locale().format_title(&loaded.project),
        layout: PageLayout::for_place(ctx, &loaded.ancestors).with_matter(&loaded.matter),
        id,
        form,
    })
}

pub(super) async fn show_done_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    if !loaded.project.takes_small_report(&loaded.matter) {
        return Ok(redirect_see_other(&format!("/projects/{}", loaded.project.id)));
    }

    let form = FormState::empty(&ctx.app)
        .with_value("day", ctx.today.to_string())
        .with_value("amount", loaded.project.budget.total_money().to_string());
    Page(build_page(&ctx, &loaded, form).await?).render_ok()
}

pub(super) async fn report_project_done(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_project(&ctx, &id).await?;
    let mut page = build_page(&ctx, &loaded, form).await?;

    let day = page.form.parse_day("day", &ctx.locale());
    let photo = save_photos(&ctx, &mut page.form, "after", (1, 1)).await?.pop();
    let result = page.result.clone().map(|fields| fields.parse(&ctx, &mut page.form, &page.title));
    let receipt = match &page.receipt {
        Some(fields) => fields.parse(&ctx, &mut page.form, &page.title, false).await?,
        None => None,
    };
    let Some((on, photo)) = day.zip(photo).filter(|_| page.form.is_valid()) else {
        return Page(page).render_unprocessable();
    };

    let typed = page.form.clone();
    let written = idempotent_write(&ctx, role, &page.form, move |uow| {
        let [cost, note, members] = ["amount", "note", "members"].map(|name| typed.value(name));
        let project = end_works(uow, &loaded, &SmallProjectReport { cost, note, members, by: uow.actor.account, on })?;

        let file = photo.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance)?;
        store::lifecycle::picture::publish_before_or_after_photo(uow, project.matter, BeforeOrAfter::After, file)?
            .refuse()?;

        if let Some((receipt, line)) = receipt.as_ref().zip(project.budget.lines.first()) {
            receipt.save(uow, &line.name)?;
        }
        if let Some(result) = &result {
            result.save(uow, Some(project.id))?;
        }
        settle_promises(uow, project.matter, &read_ticked_promises(&typed), on)?;

        Ok(format!("/m/{}", loaded.matter_number()))
    })
    .await;

    match page.form.catch_refusal_as_field_error(written, "amount", &ctx)? {
        Some(done) => Ok(done),
        None => Page(page).render_unprocessable(),
    }
}

fn end_works(uow: &mut UnitOfWork<'_, '_>, loaded: &ProjectData, report: &SmallProjectReport<'_>) -> Result<Project> {
    let project = uow.get(loaded.project.id)?;
    if !project.takes_small_report(&uow.get(loaded.matter.id)?) {
        return Err(ProjectRefusal::State { state: project.state }).refuse();
    }

    // A second report must not pass over defects that an acceptance has listed.
    let stands = |one: &Acceptance| {
        one.state == AcceptanceState::Entered
            || (one.state == AcceptanceState::Confirmed && one.verdict == AcceptanceVerdict::Conditional)
    };
    if acceptance::list_by_project(uow.tx, project.id)?.iter().any(stands) {
        return Err(AcceptanceRefusal::Waiting).refuse();
    }

    let built = project.resume_works().unwrap_or(project).finish_works(report.on, uow.today).refuse()?;
    let built = uow.update(&built, AuditVerb::Close)?;

    let most = procedure::load_project_procedure(uow.tx, loaded.matter.id, Some(built.id))?
        .remaining_billable_amount(&built, Fen::default());
    let entered = built.prepare_acceptance(report, most, uow.new_id(), uow.now)?;
    uow.insert(&entered, AuditVerb::Create)?;
    Ok(built)
}
