//! Handlers that report a small household work (doorstep job) as done, inspect it, or abandon it.

use super::page::build_household_works_page;
use app::decide::promise::settle::settle_promises;
use app::{Error, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::build::doorstep::{HouseholdWorksJob, HouseholdWorksRefusal, HouseholdWorksState, WorksCompletionForm};
use civic::id::FileId;
use civic::money::Fen;
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use store::UnitOfWork;
use store::files::FileKind;
use web::parts::doorstep::{HouseholdWorksData, load_household_works};
use web::parts::promise::settle::read_ticked_promises;
use web::{FormState, Page, RequestContext, StoredPhoto, idempotent_write, save_photos};

async fn load_authorised_household_works(
    ctx: &RequestContext,
    id: String,
) -> Result<(HouseholdWorksData, Option<StaffRole>)> {
    let loaded = ctx.read_transaction(move |tx| load_household_works(tx, &id)).await?;
    let role = ctx.authorise(&loaded.place_path(), Visibility::Public)?;
    Ok((loaded, role))
}

/// Applies `step` to the job and saves the result, or shows the page again with the error. An error that names no field
/// is shown at the field `fallback`.
async fn apply_transition<F>(
    ctx: &RequestContext,
    (loaded, role): (HouseholdWorksData, Option<StaffRole>),
    mut form: FormState,
    (verb, fallback): (AuditVerb, &str),
    step: F,
) -> Result<Response>
where
    F: Fn(&mut UnitOfWork<'_, '_>, &HouseholdWorksJob, &FormState) -> Result<HouseholdWorksJob> + Send + 'static,
{
    if form.is_valid() {
        let (id, living, typed) = (loaded.job.id, loaded.matter.as_ref().map(|matter| matter.id), form.clone());
        let written = idempotent_write(ctx, role, &form, move |uow| {
            let before = uow.get(id)?;
            let after = step(uow, &before, &typed)?;
            uow.update(&after, verb)?;

            if let Some(matter) = living {
                let is_result = matches!(after.state, HouseholdWorksState::Done | HouseholdWorksState::Checked);
                if let Some(worked_on) = after.ended_on.filter(|_| is_result && after.state != before.state) {
                    settle_promises(uow, matter, &read_ticked_promises(&typed), worked_on)?;
                }
                uow.touch_matter_last_activity(matter)?;
            }
            Ok(format!("/doorstep/{id}"))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, fallback, ctx)? {
            return Ok(done);
        }
    }
    build_household_works_page(ctx, &loaded, form).await?.render_unprocessable()
}

/// Inserts the photo's file row, unless the job already has that photo (`has`).
fn insert_photo_if_missing(
    uow: &mut UnitOfWork<'_, '_>,
    photo: Option<&StoredPhoto>,
    has: Option<FileId>,
) -> Result<Option<FileId>> {
    Ok(photo
        .filter(|_| has.is_none())
        .map(|photo| photo.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance))
        .transpose()?)
}

pub(super) async fn report_household_works_done(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let loaded = ctx.read_transaction(move |tx| load_household_works(tx, &id)).await?;
    let role =
        ctx.authorise_with_owning_organisation(loaded.job.organisation, &loaded.place_path(), Visibility::Public)?;
    let entered = (loaded, role);

    let (agreed, typed_cost) = (entered.0.agreed_on, entered.0.cashbook.is_none());
    if typed_cost
        && Fen::parse_yuan(f.value("cost")).is_some_and(|cost| cost > Fen::default() || entered.0.job.estimate > cost)
    {
        ctx.require_password()?;
    }

    let on = f.parse_optional_day("day", &ctx.locale()).flatten();
    let before = save_photos(&ctx, &mut f, "before", (0, 1)).await?.pop();
    let after = save_photos(&ctx, &mut f, "after", (0, 1)).await?.pop();

    let job = &entered.0.job;
    let Page(page) = build_household_works_page(&ctx, &entered.0, FormState::default()).await?;
    let result = page.result.map(|fields| fields.parse(&ctx, &mut f, &job.title));

    let amount = Fen::parse_yuan(f.value("amount"));
    let is_free = page.receipt.is_some() && amount == Some(Fen::default());
    let is_changed = !f.value("amount").trim().is_empty() && amount != Some(job.estimate) && !is_free;
    let receipt = match page.receipt {
        Some(fields) => fields.parse(&ctx, &mut f, &job.title, is_changed).await?,
        None => None,
    };

    apply_transition(&ctx, entered, f, (AuditVerb::Close, "day"), move |uow, job, typed| {
        let (before, after) = (
            insert_photo_if_missing(uow, before.as_ref(), job.before)?,
            insert_photo_if_missing(uow, after.as_ref(), job.after)?,
        );
        let form = WorksCompletionForm {
            on,
            cost: typed_cost.then(|| typed.value("cost")).or(is_free.then_some("0")),
            note: typed.value("note"),
            before,
            after,
        };
        let done = job.report_done(&form, agreed, uow.today)?;

        if let Some(receipt) = &receipt {
            receipt.save(uow, "")?;
        }
        if let Some(result) = &result {
            result.save(uow, None)?;
        }
        Ok(done)
    })
    .await
}

pub(super) async fn inspect_household_works(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let entered = load_authorised_household_works(&ctx, id).await?;
    if !form.has_value("verdict", "agree") && !form.has_value("verdict", "query") {
        form.add_error("opinion", ctx.locale().t("field-choose"));
    }
    apply_transition(&ctx, entered, form, (AuditVerb::Confirm, "opinion"), |uow, job, typed| {
        job.record_inspection(typed.has_value("verdict", "agree"), typed.value("opinion"), uow.today).refuse()
    })
    .await
}

pub(super) async fn abandon_household_works(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let entered = load_authorised_household_works(&ctx, id).await?;
    apply_transition(&ctx, entered, form, (AuditVerb::End, "reason"), |uow, job, typed| {
        job.abandon(typed.value("reason"), uow.today).refuse()
    })
    .await
}

/// Ends the duty to bill a job that somebody else paid for.
pub(super) async fn declare_job_free(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let entered = load_authorised_household_works(&ctx, id).await?;
    let book = entered.0.cashbook.clone().ok_or_else(|| Error::refused(&HouseholdWorksRefusal::NoBillOwed))?;

    apply_transition(&ctx, entered, form, (AuditVerb::Change, "cost"), move |uow, job, _| {
        job.declare_free(&store::cash::bill::list_by_job_or_work_order(uow.tx, job.id.uuid())?, &book).refuse()
    })
    .await
}
