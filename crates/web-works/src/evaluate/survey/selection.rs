//! The host's steps with score sheets: count, post the chosen entries, and confirm them. The host sees no mark.

use super::load::{SurveyData, load_for_host};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::objection::{ObjectionOutcome, ObjectionTarget};
use civic::record::AuditVerb;
use civic::steps::Steps;
use std::collections::BTreeMap;
use store::UnitOfWork;
use store::decide::objection;
use surveys::refusal::SurveyRefusal;
use surveys::survey::{SubjectState, Survey, SurveyState, SurveyStep, SurveyTemplate, TEXT_CHARS_MAX};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};
#[derive(Template)]
#[template(path = "evaluate/survey/jury_host.html")]
pub(super) struct JuryHostPage {
    layout: PageLayout,
    form: FormState,
    data: SurveyData,
    lines: Vec<String>,
    can_count: bool,
    /// The field and the name of each entry to post.
    reasons: Vec<(String, String)>,
    can_confirm: bool,
    /// The entries that an upheld objection can strike.
    strikable: Vec<(String, String)>,
}

pub(super) async fn build_host_page(
    ctx: &RequestContext,
    data: &SurveyData,
    form: FormState,
) -> Result<Page<JuryHostPage>> {
    let (w, one, id) = (ctx.locale(), &data.survey, data.survey.id);
    let (jury, subjects, to_post) = (one.jury().refuse()?, data.list_subjects(&w), one.list_entries_to_post());
    let objections =
        ctx.read_transaction(move |tx| Ok(objection::list_by_target(tx, ObjectionTarget::Selection(id))?)).await?;
    let is_upheld = objections.iter().any(|it| it.outcome == Some(ObjectionOutcome::Changed));
    let obstacle = match one.state {
        SurveyState::Open => one.on(ctx.today).check_step(SurveyStep::Count).err(),
        _ => one
            .clone()
            .confirm_brands(&[], &objections, ctx.today)
            .err()
            .filter(|why| one.awaits_confirmation() && !matches!(why, SurveyRefusal::Struck { .. })),
    };
    let progress = subjects.iter().filter(|_| one.outcome.is_none()).map(|(at, _, name)| {
        w.t3("survey-sheets-in", "name", name, "n", jury.list_marks(*at).len(), "all", jury.judges.len())
    });
    let untyped = jury.judges.iter().filter(|it| {
        one.outcome.is_none() && it.identity == surveys::jury::JudgeIdentity::Paper && it.sheets.len() < subjects.len()
    });
    let progress = progress.chain(untyped.map(|it| w.t1("survey-paper-missing", "name", &it.name)));
    Ok(Page(JuryHostPage {
        layout: data.layout(ctx),
        form,
        data: data.clone(),
        can_count: one.on(ctx.today).allows(SurveyStep::Count) && one.template != SurveyTemplate::ThirdParty,
        can_confirm: one.awaits_confirmation() && obstacle.is_none(),
        lines: progress.chain(obstacle.map(|why| w.refusal_message(&why, &ctx.today))).collect(),
        reasons: subjects
            .iter()
            .filter(|(at, ..)| to_post.contains(at))
            .map(|(at, _, name)| (format!("reason-{at}"), name.clone()))
            .collect(),
        strikable: subjects
            .iter()
            .filter(|(_, it, _)| is_upheld && it.state == SubjectState::Chosen)
            .map(|(at, _, name)| (at.to_string(), name.clone()))
            .collect(),
    }))
}

/// Saves what `step` makes of the survey, and goes on to the next step or to the public page.
async fn run_step(
    ctx: &RequestContext,
    data: &SurveyData,
    form: FormState,
    verb: AuditVerb,
    step: impl Fn(&mut UnitOfWork<'_, '_>, Survey) -> Result<Survey> + Send + 'static,
) -> Result<Response> {
    let id = data.survey.id;
    let written = idempotent_write(ctx, Some(data.survey.host), &form, move |uow| {
        let changed = uow.get(id).map_err(Error::from).and_then(|one| step(uow, one))?;
        uow.update(&changed, verb)?;
        Ok(format!("/surveys/{id}{}", if changed.list_entries_to_post().is_empty() { "" } else { "/keep" }))
    })
    .await;
    form.respond_or_redisplay_form(written, "struck", ctx, |form| build_host_page(ctx, data, form)).await
}

pub(super) async fn count_sheets(ctx: &RequestContext, data: &SurveyData, form: FormState) -> Result<Response> {
    let text = form.value("lot_text").to_owned();
    run_step(ctx, data, form, AuditVerb::Close, move |uow, one| one.count_sheets(&text, uow.today).refuse()).await
}

pub(super) async fn post_chosen(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let ((data, _), w) = (load_for_host(&ctx, &id).await?, ctx.locale());
    let parse = |at| Some((at, form.parse_multiline_text(&format!("reason-{at}"), TEXT_CHARS_MAX, &w)?));
    let reasons: BTreeMap<usize, String> = data.survey.list_entries_to_post().into_iter().filter_map(parse).collect();
    for (at, _) in reasons.iter().filter(|(_, text)| surveys::jury::names_score_or_place(text)) {
        form.add_error(&format!("reason-{at}"), w.t("survey-reason-no-score"));
    }
    if !form.is_valid() {
        return build_host_page(&ctx, &data, form).await?.render_unprocessable();
    }
    run_step(&ctx, &data, form, AuditVerb::Post, move |uow, one| one.post_chosen(&reasons, uow.today).refuse()).await
}

/// On an association's survey, an office confirms instead that it may see the asked households.
/// After a count, supervision confirms what staff entered.
pub(super) async fn confirm_brands(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let data = super::load::load_survey(&ctx, &id).await?;
    if super::staff_entries::can_check_entries(&ctx, &data) {
        return super::staff_entries::check_entries(&ctx, &data, form).await;
    }
    if super::visit::can_release_roll(&ctx, &data) {
        return super::visit::release_roll(&ctx, &data, &form).await;
    }
    let (data, _) = load_for_host(&ctx, &id).await?;
    let struck: Vec<usize> = form.all_values("struck").filter_map(|at| at.parse().ok()).collect();
    run_step(&ctx, &data, form, AuditVerb::Confirm, move |uow, one| {
        let objections = objection::list_by_target(uow.tx, ObjectionTarget::Selection(one.id))?;
        one.confirm_brands(&struck, &objections, uow.today).refuse()
    })
    .await
}
