//! Handlers that confirm or reject an acceptance, and that change the state of a defect.

use super::pages::{load_acceptance_with_project, render_acceptances};
use app::decide::promise::settle::settle_promises;
use app::{Error, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::build::acceptance::{
    Acceptance, AcceptanceRefusal, AcceptanceState, AcceptanceStep, AcceptanceVerdict, Defect,
};
use civic::id::{DefectId, ProjectId, PromiseId};
use civic::record::AuditVerb;
use civic::stage::StageCondition;
use store::UnitOfWork;
use store::build::acceptance;
use store::lifecycle::matter;
use web::parts::matrix_permissions;
use web::parts::project::load_project_data;
use web::parts::promise::settle::read_ticked_promises;
use web::{FormState, RequestContext, idempotent_write};

/// Ends the matter's *build* stage once everything is accepted and no defect is left.
fn end_build_stage_if_accepted(uow: &mut UnitOfWork<'_, '_>, one: &Acceptance, ticked: &[PromiseId]) -> Result<()> {
    let living = matter::get_following_merge(uow.tx, one.matter)?;

    let has_passed = one.verdict == AcceptanceVerdict::Pass || one.passed_on.is_some();
    if one.state == AcceptanceState::Confirmed && has_passed {
        let worked_on = uow.get(one.project)?.built_on.unwrap_or(one.held_on);
        settle_promises(uow, living.id, ticked, worked_on)?;
    }

    uow.complete_stages_awaiting_condition(living.id, StageCondition::Acceptance)?;
    Ok(uow.touch_matter_last_activity(living.id)?)
}

async fn transition_acceptance<F>(
    ctx: &RequestContext,
    id: &str,
    mut form: FormState,
    verb: AuditVerb,
    step: F,
) -> Result<Response>
where
    F: Fn(&Acceptance) -> std::result::Result<Acceptance, AcceptanceRefusal> + Send + 'static,
{
    let (one, loaded) = load_acceptance_with_project(ctx, id).await?;
    let role = ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    let (id, of) = (one.id, one.project);

    let ticked = read_ticked_promises(&form);
    let written = idempotent_write(ctx, role, &form, move |uow| {
        let after = step(&uow.get(id)?).refuse()?;
        uow.update(&after, verb)?;
        end_build_stage_if_accepted(uow, &after, &ticked)?;
        Ok(format!("/projects/{of}/acceptance#a-{id}"))
    })
    .await;
    match form.catch_refusal_as_field_error(written, "reason", ctx)? {
        Some(done) => Ok(done),
        None => render_acceptances(ctx, of, form).await,
    }
}

pub(super) async fn confirm_acceptance(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (by, today) = (ctx.account().ok(), ctx.today);
    transition_acceptance(&ctx, &id, form, AuditVerb::Certify, move |one| one.confirm(by, today)).await
}

pub(super) async fn reject_acceptance(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (by, reason) = (ctx.account().ok(), form.value("reason").to_owned());
    transition_acceptance(&ctx, &id, form, AuditVerb::End, move |one| one.reject(by, &reason)).await
}

async fn transition_defect<F>(
    ctx: &RequestContext,
    id: &str,
    mut form: FormState,
    verb: AuditVerb,
    step: F,
) -> Result<Response>
where
    F: Fn(&Defect) -> std::result::Result<Defect, AcceptanceRefusal> + Send + 'static,
{
    let id = DefectId::parse(id).ok_or(Error::NotFound)?;
    let (loaded, of): (_, ProjectId) = ctx
        .read_transaction(move |tx| {
            let defect = tx.get(id)?;
            Ok((load_project_data(tx, defect.project)?, defect.project))
        })
        .await?;
    let role =
        matrix_permissions::authorise_by_responsibility_role(ctx, of.uuid(), &loaded.place_path(), loaded.visibility())
            .await?;

    let ticked = read_ticked_promises(&form);
    let written = idempotent_write(ctx, role, &form, move |uow| {
        let before = uow.get(id)?;
        let judged = uow.get(before.acceptance)?;
        judged.check_step(AcceptanceStep::MendDefects).refuse()?;
        let after = step(&before).refuse()?;
        uow.update(&after, verb)?;
        let all = acceptance::list_defects(uow.tx, after.project)?;
        let passed = judged.pass_if_all_defects_rechecked(&all, uow.today);
        if passed != judged {
            uow.update(&passed, AuditVerb::Change)?;
        }
        end_build_stage_if_accepted(uow, &passed, &ticked)?;
        Ok(format!("/projects/{of}/acceptance#defect-{id}"))
    })
    .await;
    match form.catch_refusal_as_field_error(written, "reason", ctx)? {
        Some(done) => Ok(done),
        None => render_acceptances(ctx, of, form).await,
    }
}

pub(super) async fn report_defect_repaired(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (by, today) = (ctx.account().ok(), ctx.today);
    transition_defect(&ctx, &id, form, AuditVerb::Change, move |one| one.mark_repaired(by, today)).await
}

pub(super) async fn confirm_defect_repair(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (by, today) = (ctx.account().ok(), ctx.today);
    transition_defect(&ctx, &id, form, AuditVerb::Certify, move |one| one.confirm_repair(by, today)).await
}

/// Reopens a defect whose recheck failed.
pub(super) async fn reopen_defect(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    transition_defect(&ctx, &id, form, AuditVerb::Open, Defect::reopen).await
}
