//! A household answers page by page, or the host types one sheet of paper.
//!
//! Earlier answers travel in hidden fields. Nothing is stored before the last page, where all are checked again.

use super::collectors::{Round, load_for_collector};
use super::load::{SurveyData, load_public_survey};
use super::question_view::QuestionView;
use super::question_view::describe_constraint;
use app::evaluate::survey::localise_questionnaire;
use app::evaluate::survey::{Respondent, record_online_answer, record_paper_sheets};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::account::AccountKind;
use civic::people::standing::StaffRole;
use civic::refusal::TextFieldError;
use civic::steps::Steps;
use store::UnauditedWriteReason;
use store::people::departure::has_attached_phone;
use surveys::answer::{Answer, AnswerFault, AnswerState};
use surveys::refusal::SurveyRefusal;
use surveys::survey::{Survey, SurveyStep};
use surveys::tally::AnswerSums;
use web::{
    DelegatedTaskContinuesMarker, FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other,
};

#[derive(Template)]
#[template(path = "evaluate/survey/answer.html")]
struct AnswerPage {
    layout: PageLayout,
    form: FormState,
    data: SurveyData,
    questions: Vec<QuestionView>,
    /// The answers of the other pages.
    carried: Vec<(String, String)>,
    page: usize,
    is_last: bool,
    place_code: String,
}

fn clean_fields(one: &Survey, views: &[QuestionView], form: &FormState) -> Vec<Answer> {
    one.questionnaire().clean_sheet(&views.iter().map(|view| view.read_answer(form)).collect::<Vec<_>>())
}

fn build_answer_page(ctx: &RequestContext, data: &SurveyData, page: usize, form: FormState) -> Page<AnswerPage> {
    let (views, pages) =
        (QuestionView::list_for_screen(&data.survey, &ctx.locale()), data.survey.questionnaire().split_into_pages());
    let (answers, mut questions, mut carried) = (clean_fields(&data.survey, &views, &form), Vec::new(), Vec::new());
    for (mut view, answer) in views.into_iter().zip(answers).filter(|(_, answer)| answer.state != AnswerState::NotAsked)
    {
        if pages.get(page).is_some_and(|own| own.contains(&view.at)) {
            view.options = answer.offered.iter().filter_map(|at| view.options.get(*at).cloned()).collect();
            questions.push(view);
        } else {
            carried.extend(
                form.pairs().iter().filter(|(name, _)| [&view.pick_field, &view.text_field].contains(&name)).cloned(),
            );
        }
    }
    let place_code = data.ancestors.first().map(|own| own.code.to_string()).unwrap_or_default();
    Page(AnswerPage {
        layout: data.layout(ctx),
        form,
        data: data.clone(),
        questions,
        carried,
        page,
        is_last: page + 1 >= pages.len(),
        place_code,
    })
}

pub(super) async fn show_answer_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let data = load_public_survey(&ctx, &id).await?;
    // The survey's page says why, and offers the need form.
    if !data.survey.on(ctx.today).allows(SurveyStep::Answer)
        || super::page::is_asked(&ctx, &data).await? == Some(false)
        || super::staff_entries::find_own_entry(&ctx, &data).await?.is_some_and(|entry| entry.blocks_answer)
    {
        return Ok(redirect_see_other(&data.url()));
    }
    build_answer_page(&ctx, &data, 0, FormState::empty(&ctx.app)).render_ok()
}

/// Puts the faults of these questions beside their fields.
fn add_faults(ctx: &RequestContext, one: &Survey, checked: &[(&QuestionView, &Answer)], form: &mut FormState) {
    let (w, all) = (ctx.locale(), localise_questionnaire(one, &ctx.locale()));
    for (view, answer) in checked {
        let Some(question) = all.questions.get(view.at) else { continue };
        let field = if view.options.is_empty() { &view.text_field } else { &view.pick_field };
        match answer.state {
            AnswerState::NotAsked if !view.read_answer(form).is_empty() => {
                form.add_error(field, w.t1("survey-answer-skipped", "n", &question.number))
            }
            AnswerState::Invalid(AnswerFault::Option) => form.add_error(field, w.t("survey-answer-option")),
            AnswerState::Invalid(AnswerFault::Number) => form.add_error(
                field,
                w.t(if question.is_decimal { "survey-answer-decimal" } else { "survey-answer-integer" }),
            ),
            AnswerState::Invalid(AnswerFault::WordsWithoutTick) => {
                form.add_error(&view.text_field, w.t("survey-answer-other"))
            }
            AnswerState::Invalid(AnswerFault::Text(error)) => form
                .add_error(&view.text_field, w.refusal_message(&TextFieldError { field: "words", error }, &ctx.today)),
            AnswerState::Invalid(AnswerFault::Constraint) => form.add_error(
                field,
                w.t1("survey-answer-limits", "limits", describe_constraint(view.at, question, &all, &w)),
            ),
            _ => {}
        }
    }
}

/// Remarks are read only after the count, so whoever types a danger is told once to report it now.
fn warn_of_danger(ctx: &RequestContext, views: &[QuestionView], form: &mut FormState) {
    let found =
        views.iter().find_map(|view| Some((view, app::intake::need::find_danger_words(form.value(&view.text_field))?)));
    if let Some((view, words)) = found.filter(|_| form.has_value("warns", "1")) {
        form.add_error(&view.text_field, ctx.locale().t1("survey-danger-now", "words", words));
        *form = std::mem::take(form).with_replaced_value("warns", "0");
    }
}

/// No form key is stored, since it would link the answer to a session and a time. The list of who took part refuses a second try.
pub(super) async fn submit_answer(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let data = load_public_survey(&ctx, &id).await?;
    let (views, pages) =
        (QuestionView::list_for_screen(&data.survey, &ctx.locale()), data.survey.questionnaire().split_into_pages());
    let (answers, last) = (clean_fields(&data.survey, &views, &form), pages.len() - 1);
    let list_page = |page: usize| -> Vec<_> {
        views
            .iter()
            .zip(&answers)
            .filter(|(view, _)| pages.get(page).is_some_and(|own| own.contains(&view.at)))
            .collect()
    };
    let is_asked = |page: &usize| list_page(*page).iter().any(|(_, answer)| answer.state != AnswerState::NotAsked);
    let turn_to = |page, form| {
        let mut response = build_answer_page(&ctx, &data, page, form).render_ok()?;
        response.extensions_mut().insert(DelegatedTaskContinuesMarker);
        Ok(response)
    };
    let sent = form.value("page").parse().unwrap_or(last).min(last);
    if form.has_value("back", "1") {
        return turn_to((0..sent).rfind(is_asked).unwrap_or(0), form);
    }
    for page in 0..=sent {
        add_faults(&ctx, &data.survey, &list_page(page), &mut form);
        if !form.is_valid() {
            return build_answer_page(&ctx, &data, page, form).render_unprocessable();
        }
    }
    warn_of_danger(&ctx, &views, &mut form);
    if !form.is_valid() {
        return build_answer_page(&ctx, &data, sent, form).render_unprocessable();
    }
    if sent < last {
        return turn_to((sent + 1..last).find(is_asked).unwrap_or(last), form);
    }
    let (who, id) = (ctx.require_acting_resident_id()?, data.survey.id);
    let is_helped = ctx.signed.as_ref().is_some_and(|signed| signed.helped.is_some());
    let has_card = ctx.signed.as_ref().is_some_and(|signed| signed.account_kind == AccountKind::Card);

    let written = ctx.write_transaction(None, UnauditedWriteReason::Secret, move |uow| {
        let one = uow.get(id)?;
        let by = Respondent::find_for_resident(uow.tx, &one, who, uow.today)?;
        record_online_answer(uow, &one, by, &answers)?;

        // The committee prints cards and attaches phones, so such an answer to its own survey may be its own.
        let is_noted = is_helped
            || (one.host == StaffRole::Committee && (has_card || has_attached_phone(uow.tx, who, uow.today)?));
        if let Some(by) = by.filter(|_| is_noted) {
            store::evaluate::survey::mark_answered_by_helper(uow.tx, id, by.id)?;
        }
        Ok(redirect_see_other(&format!("/surveys/{id}?answered=1")))
    });
    form.respond_or_redisplay_form(written.await, "pick-1", &ctx, async |form| {
        Ok(build_answer_page(&ctx, &data, 0, form))
    })
    .await
}

#[derive(Template)]
#[template(path = "evaluate/survey/paper.html")]
struct PaperPage {
    round: Round,
    layout: PageLayout,
    form: FormState,
    data: SurveyData,
    questions: Vec<QuestionView>,
}

fn build_paper_page(ctx: &RequestContext, data: &SurveyData, round: &Round, form: FormState) -> Page<PaperPage> {
    Page(PaperPage {
        round: round.clone(),
        layout: data.layout(ctx),
        form,
        data: data.clone(),
        questions: QuestionView::list_as_printed(&data.survey, &ctx.locale()),
    })
}

pub(super) async fn show_paper_form(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (data, round) = load_for_collector(&ctx, &id).await?;
    if !data.survey.on(ctx.today).allows(SurveyStep::TypeSheets) {
        return Ok(redirect_see_other(&data.url()));
    }
    build_paper_page(&ctx, &data, &round, FormState::empty(&ctx.app).with_value("area", asked.value("area")))
        .render_ok()
}

/// Paper is copied as it is, so wrong ticks count as invalid. Only words that would be lost come back.
pub(super) async fn enter_one_sheet(
    ctx: &RequestContext,
    data: &SurveyData,
    round: &Round,
    mut form: FormState,
) -> Result<Response> {
    let views = QuestionView::list_as_printed(&data.survey, &ctx.locale());
    let (answers, mut sums) = (clean_fields(&data.survey, &views, &form), AnswerSums::default());
    let lost = views.iter().zip(&answers).filter(|(_, one)| {
        matches!(one.state, AnswerState::Invalid(AnswerFault::Text(_) | AnswerFault::WordsWithoutTick))
    });
    add_faults(ctx, &data.survey, &lost.collect::<Vec<_>>(), &mut form);
    warn_of_danger(ctx, &views, &mut form);
    if !form.is_valid() {
        return build_paper_page(ctx, data, round, form).render_unprocessable();
    }
    sums.add_sheet(&data.survey.questionnaire(), &answers);

    let id = data.survey.id;
    let area = round.parse_area(&form);
    // The entry of a helping office names no account, or the record would count sheets by visitor.
    let writer = if round.is_host { ctx } else { &ctx.to_anonymous() };
    let written =
        idempotent_write(writer, round.role.filter(|_| round.is_host), &keep_only_form_key(&form), move |uow| {
            let area = area.as_ref().ok_or_else(|| Error::invalid("field-choose", Some("area")))?;
            answers.iter().find(|one| one.is_valid()).ok_or(SurveyRefusal::Nothing).refuse()?;
            record_paper_sheets(uow, id, area.origin, &sums)?;
            Ok(format!("/surveys/{id}/paper?area={}", area.key))
        })
        .await;
    form.respond_or_redisplay_form(written, "area", ctx, async |form| Ok(build_paper_page(ctx, data, round, form)))
        .await
}

/// A form's digest is kept for 90 days, and a sheet has few enough answers to be guessed from it.
pub(super) fn keep_only_form_key(form: &FormState) -> FormState {
    FormState::default().with_value("form", form.value("form"))
}
