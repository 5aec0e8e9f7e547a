//! The checks on what staff entered in a survey: a household's dispute, typing the paper anew, and supervision's verdict.

use super::load::{SurveyData, load_for_host, load_public_survey};
use app::{Error, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::steps::Steps;
use store::UnauditedWriteReason;
use store::evaluate::survey;
use surveys::refusal::SurveyRefusal;
use surveys::survey::SurveyStep;
use uuid::Uuid;
use web::{FormState, RequestContext, idempotent_write, redirect_see_other};

/// What staff entered for the reader's household.
pub(super) struct OwnEntry {
    respondent: Uuid,
    pub is_disputed: bool,
    pub blocks_answer: bool,
}

/// Only the resident's own sign-in learns of it, and only until the count.
pub(super) async fn find_own_entry(ctx: &RequestContext, data: &SurveyData) -> Result<Option<OwnEntry>> {
    let own = ctx.signed.as_ref().and_then(|signed| signed.resident.as_ref()).filter(|resident| resident.own);
    let Some(who) =
        own.map(|resident| resident.id).filter(|_| data.survey.on(ctx.today).allows(SurveyStep::TypeSheets))
    else {
        return Ok(None);
    };

    let one = data.survey.clone();
    let today = ctx.today;
    ctx.read_transaction(move |tx| {
        let Some(respondent) = survey::find_respondent_id(tx, (one.place, one.frame), who, today)? else {
            return Ok(None);
        };
        let Some(is_disputed) = survey::find_dispute(tx, one.id, respondent)? else { return Ok(None) };

        let is_reopened =
            is_disputed && one.is_reopened_by_dispute(survey::find_participation(tx, one.id, respondent)?);
        Ok(Some(OwnEntry { respondent, is_disputed, blocks_answer: !is_reopened }))
    })
    .await
}

/// Writes no audit entry, because its time could name the household to the host.
pub(super) async fn dispute_entry(ctx: RequestContext, Path(id): Path<String>, _: FormState) -> Result<Response> {
    let data = load_public_survey(&ctx, &id).await?;
    let entry = find_own_entry(&ctx, &data).await?.ok_or(SurveyRefusal::WrongStep).refuse()?;

    let id = data.survey.id;
    ctx.write_transaction(None, UnauditedWriteReason::Secret, move |uow| {
        Ok(survey::mark_disputed(uow.tx, id, entry.respondent)?)
    })
    .await?;
    Ok(redirect_see_other(&data.url()))
}

pub(super) async fn strike_paper(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (data, role) = load_for_host(&ctx, &id).await?;
    let id = data.survey.id;

    idempotent_write(&ctx, role, &form, move |uow| {
        let one = uow.get(id)?;
        one.on(uow.today).check_step(SurveyStep::TypeSheets).refuse()?;
        if one.count_surplus_answers(&survey::load_tally(uow.tx, id)?) == 0 {
            return Err(Error::refused(&SurveyRefusal::WrongStep));
        }

        let struck = survey::update_tally(uow.tx, id, |tally| one.strike_paper(tally))?;
        uow.update(&struck, AuditVerb::Correct)?;
        Ok(format!("/surveys/{id}/keep"))
    })
    .await
}

pub(super) fn can_check_entries(ctx: &RequestContext, data: &SurveyData) -> bool {
    let is_own_work = data.is_held_by(ctx, StaffRole::Committee);
    data.survey.needs_check_of_entries() && data.is_held_by(ctx, data.survey.overseer()) && !is_own_work
}

pub(super) async fn check_entries(ctx: &RequestContext, data: &SurveyData, form: FormState) -> Result<Response> {
    let role = data.authorise_only(ctx, data.survey.overseer(), None)?;
    let id = data.survey.id;
    let agrees = form.value("agrees").parse::<bool>().ok();

    let written = idempotent_write(ctx, role, &form, move |uow| {
        let agrees = agrees.ok_or_else(|| Error::invalid("field-choose", Some("agrees")))?;
        let checked = uow.get(id)?.record_check_of_entries(agrees).refuse()?;
        uow.update(&checked, AuditVerb::Confirm)?;
        Ok(format!("/surveys/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "agrees", ctx, |form| super::page::build_survey_page(ctx, data, form)).await
}
