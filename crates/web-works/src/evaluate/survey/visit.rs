//! Visits at the door. A household is only open or done; how visits ended is counted for the area.
//!
//! With script the page works without a network (`frontend/src/visit`), and sends sums and households apart.

use super::answer::keep_only_form_key;
use super::load::{SurveyData, load_for_host};
use super::question_view::QuestionView;
use app::evaluate::survey::Respondent;
use app::list_limits::truncate_to_page;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::HouseholdId;
use civic::people::notification::ActionOnBehalfKind;
use civic::people::standing::StaffRole;
use civic::people::standing::Visibility;
use std::collections::BTreeSet;
use store::UnauditedWriteReason;
use store::evaluate::survey;
use surveys::refusal::SurveyRefusal;
use surveys::survey::{ResponseChannel, Survey, to_file};
use surveys::tally::{AnswerSums, Fieldwork};
use web::parts::notification::notify_household_phones;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_unaudited_write, redirect_see_other};

const HOUSEHOLDS_PER_PAGE: u32 = 300;

#[derive(Template)]
#[template(path = "evaluate/survey/visit.html")]
struct VisitPage {
    layout: PageLayout,
    form: FormState,
    data: SurveyData,
    area: usize,
    area_name: String,
    households: Vec<(String, String)>,
    next: Option<i64>,
    outcomes: Vec<(String, String)>,
    questions: Vec<QuestionView>,
    /// The questions with their conditions, as JSON.
    plan: String,
}

/// What a phone collected.
#[derive(Clone, Default, serde::Deserialize)]
struct VisitBatch {
    fieldwork: Fieldwork,
    sums: AnswerSums,
}

async fn build_page(ctx: &RequestContext, data: &SurveyData, area: usize, form: FormState) -> Result<Page<VisitPage>> {
    let (w, id, from) =
        (ctx.locale(), data.survey.id, (area.try_into().unwrap_or(0), form.value("after").parse().unwrap_or(0)));
    let mut open = ctx
        .read_transaction(move |tx| Ok(survey::list_open_households(tx, id, from, HOUSEHOLDS_PER_PAGE + 1)?))
        .await?;
    let next = truncate_to_page(&mut open, HOUSEHOLDS_PER_PAGE).then(|| open.last().map(|last| last.1)).flatten();
    ctx.set_access_log_subjects(open.iter().map(|one| one.0.uuid()));
    // By address, for the walk. The order of the numbers would tell each household's number.
    open.sort_by_cached_key(|(.., place, label)| (place.clone(), label.len(), label.clone()));
    let outcomes = [
        ("handed_out", "survey-visit-sheet"),
        ("refused", "survey-visit-refused"),
        ("absent", "survey-visit-absent"),
        ("vanished", "survey-visit-vanished"),
    ];
    Ok(Page(VisitPage {
        layout: data.layout(ctx),
        form,
        data: data.clone(),
        area,
        next,
        area_name: data.list_area_options().into_iter().nth(area).unwrap_or_default().1,
        households: open
            .into_iter()
            .map(|(id, _, place, label)| (id.to_string(), format!("{place} {label}")))
            .collect(),
        outcomes: outcomes.map(|(value, key)| (value.to_owned(), w.t(key))).into(),
        questions: QuestionView::list_for_screen(&data.survey, &w),
        plan: to_file(&data.survey.questionnaire().questions),
    }))
}

pub(super) async fn show_households(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (data, _) = load_for_host(&ctx, &id).await?;
    if awaits_roll(&data.survey) {
        return Ok(redirect_see_other(&format!("{}/keep", data.url())));
    }
    match data
        .parse_area(&asked)
        .filter(|_| data.survey.details.sampling.is_some() && data.survey.check_accepts_paper_sheets(ctx.today).is_ok())
    {
        Some(area) => build_page(
            &ctx,
            &data,
            area,
            FormState::empty(&ctx.app)
                .with_value("after", asked.value("after"))
                .with_value("done", asked.value("done")),
        )
        .await?
        .render_ok(),
        None => Ok(redirect_see_other(&format!("{}/keep", data.url()))),
    }
}

/// `ticked` households were sent, and `fresh` of them were still open.
fn parse_batch(one: &Survey, form: &FormState, ticked: u32, fresh: u32) -> Result<VisitBatch> {
    let mut batch = VisitBatch::default();
    match form.value("outcome") {
        "handed_out" => batch.fieldwork.handed_out = fresh,
        "refused" => batch.fieldwork.refused = fresh,
        "absent" => batch.fieldwork.absent = fresh,
        "vanished" => batch.fieldwork.vanished = fresh,
        _ if form.value("batch").is_empty() => return Err(Error::invalid("field-choose", Some("outcome"))),
        _ => {
            let fits = |VisitBatch { fieldwork: it, sums }: &VisitBatch| {
                let ended = [it.handed_out, it.refused, it.absent, it.vanished, sums.sheets]
                    .into_iter()
                    .fold(0, u32::saturating_add);
                ended == ticked && sums.is_possible(&one.questionnaire())
            };
            batch = serde_json::from_str(form.value("batch"))
                .ok()
                .filter(fits)
                .ok_or(SurveyRefusal::ImpossibleSums)
                .refuse()?;
            // Sums cannot be taken apart, so the result says how many households may count twice.
            batch.fieldwork =
                Fieldwork { paper: 0, at_door: batch.sums.sheets, twice: ticked - fresh, ..batch.fieldwork };
        }
    }
    Ok(batch)
}

/// Writes no audit entry, because no page may count visits by visitor. Each household with a phone is told.
pub(super) async fn record_visits(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (data, _) = load_for_host(&ctx, &id).await?;
    if awaits_roll(&data.survey) {
        return Ok(redirect_see_other(&format!("{}/keep", data.url())));
    }
    data.survey.check_accepts_paper_sheets(ctx.today).refuse()?;
    let (id, area, typed, visitor) =
        (data.survey.id, data.parse_area(&form).ok_or(Error::Malformed)?, form.clone(), ctx.clone());
    let written =
        idempotent_unaudited_write(&ctx, &keep_only_form_key(&form), UnauditedWriteReason::Secret, move |tx| {
            let (one, mut ticked, mut fresh) = (tx.get(id)?, 0, 0);
            one.check_accepts_paper_sheets(visitor.today).refuse()?;
            for home in typed.all_values("household").filter_map(HouseholdId::parse).collect::<BTreeSet<_>>() {
                let own = Respondent::find(tx, &one, home.uuid())?
                    .filter(|it| it.is_asked && it.area == area && one.details.sampling.is_some());
                ticked += 1;
                if survey::find_participation(tx, id, own.ok_or(SurveyRefusal::NotAsked).refuse()?.id)?.is_none() {
                    survey::insert_participation(tx, id, home.uuid(), ResponseChannel::Paper)?;
                    notify_household_phones(tx, &visitor, home, ActionOnBehalfKind::SurveyVisit)?;
                    fresh += 1;
                }
            }
            if ticked == 0 {
                return Err(Error::invalid("survey-visit-choose", Some("household")));
            }
            let batch = parse_batch(&one, &typed, ticked, fresh)?;
            if fresh > 0 {
                survey::add_to_tally(tx, (id, area), &batch.sums, &batch.fieldwork, &mut visitor.app.entropy())?;
            }
            Ok(format!("/surveys/{id}/visit?area={area}&done={}", if fresh == ticked { "all" } else { "some" }))
        })
        .await;
    form.respond_or_redisplay_form(written, "household", &ctx, |form| build_page(&ctx, &data, area, form)).await
}

/// An association has no right to the roll, and could open a survey only to read it.
pub(super) const fn awaits_roll(one: &Survey) -> bool {
    one.organisation.is_some() && !one.details.is_roll_released
}

pub(super) fn can_release_roll(ctx: &RequestContext, data: &SurveyData) -> bool {
    let is_office = [StaffRole::Committee, StaffRole::Township, StaffRole::County]
        .into_iter()
        .any(|role| data.is_held_by(ctx, role));
    is_office && awaits_roll(&data.survey) && data.survey.state == surveys::survey::SurveyState::Open
}

pub(super) async fn release_roll(ctx: &RequestContext, data: &SurveyData, form: &FormState) -> Result<Response> {
    let id = data.survey.id;
    web::idempotent_write(ctx, ctx.authorise(&data.place_path(), Visibility::Public)?, form, move |uow| {
        let mut one = uow.get(id)?;
        one.details.is_roll_released = true;
        uow.update(&one, civic::record::AuditVerb::Confirm)?;
        Ok(format!("/surveys/{id}"))
    })
    .await
}
