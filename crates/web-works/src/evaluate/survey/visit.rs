//! Visits at the door. A household is only open or done; how visits ended is counted for the area.
//!
//! With script the page works without a network (`frontend/src/visit`), and sends sums and households apart.

use super::answer::keep_only_form_key;
use super::begin::ChoicePage;
use super::collectors::{Round, RoundArea, load_for_collector};
use super::load::SurveyData;
use super::question_view::QuestionView;
use app::evaluate::survey::{Respondent, load_home_path};
use app::list_limits::truncate_to_page;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::HouseholdId;
use civic::people::notification::ActionOnBehalfKind;
use civic::people::standing::StaffRole;
use civic::people::standing::Visibility;
use civic::steps::Steps;
use std::collections::BTreeSet;
use store::UnauditedWriteReason;
use store::evaluate::survey;
use surveys::refusal::SurveyRefusal;
use surveys::survey::{ResponseChannel, Survey, SurveyStep, to_file};
use surveys::tally::{AnswerSums, Fieldwork, Origin};
use web::parts::notification::notify_household_phones;
use web::{
    FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_unaudited_write, redirect_see_other,
};

const HOUSEHOLDS_PER_PAGE: u32 = 300;

#[derive(Template)]
#[template(path = "evaluate/survey/visit.html")]
struct VisitPage {
    layout: PageLayout,
    form: FormState,
    data: SurveyData,
    area: String,
    area_name: String,
    is_host: bool,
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

async fn build_page(
    ctx: &RequestContext,
    data: &SurveyData,
    round: &Round,
    area: &RoundArea,
    form: FormState,
) -> Result<Page<VisitPage>> {
    let w = ctx.locale();
    let id = data.survey.id;
    let within = area.within;
    let from = (area.origin.area.try_into().unwrap_or(0), form.value("after").parse().unwrap_or(0));

    let mut open = ctx
        .read_transaction(move |tx| Ok(survey::list_open_households(tx, id, within, from, HOUSEHOLDS_PER_PAGE + 1)?))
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
        area: area.key.clone(),
        next,
        is_host: round.is_host,
        area_name: area.name.clone(),
        households: open
            .into_iter()
            .map(|(id, _, place, label)| (id.to_string(), format!("{place} {label}")))
            .collect(),
        outcomes: outcomes.map(|(value, key)| (value.to_owned(), w.t(key))).into(),
        questions: QuestionView::list_for_screen(&data.survey, &w),
        plan: to_file(&data.survey.questionnaire().questions),
    }))
}

/// Where the user lands who cannot visit now.
fn redirect_back(data: &SurveyData, round: &Round) -> Response {
    redirect_see_other(&format!("{}{}", data.url(), if round.is_host { "/keep" } else { "" }))
}

fn show_areas(ctx: &RequestContext, data: &SurveyData, round: Round) -> Result<Response> {
    let w = ctx.locale();
    let note = w.t(if round.areas.is_empty() { "survey-round-empty" } else { "survey-area" });
    let to_link =
        |(at, name)| ListItemLinkView { href: format!("{}/visit?area={at}", data.url()), name, text: String::new() };

    Page(ChoicePage {
        layout: data.layout(ctx),
        title: w.t("survey-visit"),
        note,
        links: round.list_options().into_iter().map(to_link).collect(),
    })
    .render_ok()
}

pub(super) async fn show_households(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (data, round) = load_for_collector(&ctx, &id).await?;
    let is_open = data.survey.details.sampling.is_some() && data.survey.on(ctx.today).allows(SurveyStep::TypeSheets);
    let area = round.parse_area(&asked);
    if !is_open || (round.is_host && (awaits_roll(&data.survey) || area.is_none())) {
        return Ok(redirect_back(&data, &round));
    }

    let Some(area) = area else { return show_areas(&ctx, &data, round) };
    let form =
        FormState::empty(&ctx.app).with_value("after", asked.value("after")).with_value("done", asked.value("done"));
    build_page(&ctx, &data, &round, &area, form).await?.render_ok()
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
    let (data, round) = load_for_collector(&ctx, &id).await?;
    if round.is_host && awaits_roll(&data.survey) {
        return Ok(redirect_back(&data, &round));
    }
    data.survey.on(ctx.today).check_step(SurveyStep::TypeSheets).refuse()?;

    let id = data.survey.id;
    let chosen = round.parse_area(&form).ok_or(Error::Malformed)?;
    let RoundArea { key, within, origin: Origin { area, .. }, .. } = chosen.clone();
    let typed = form.clone();
    let visitor = ctx.clone();
    let written =
        idempotent_unaudited_write(&ctx, &keep_only_form_key(&form), UnauditedWriteReason::Secret, move |tx| {
            let one = tx.get(id)?;
            let mut ticked = 0;
            let mut fresh = 0;
            let mut villages = BTreeSet::new();
            one.on(visitor.today).check_step(SurveyStep::TypeSheets).refuse()?;
            for home in typed.all_values("household").filter_map(HouseholdId::parse).collect::<BTreeSet<_>>() {
                let own = Respondent::find(tx, &one, home.uuid())?
                    .filter(|it| it.is_asked && it.area == area && one.details.sampling.is_some());
                let own = own.ok_or(SurveyRefusal::NotAsked).refuse()?;
                let path = load_home_path(tx, home)?;
                if !round.is_host && !path.contains(&within) {
                    return Err(Error::refused(&SurveyRefusal::NotAsked));
                }

                villages.insert(one.find_invited_village(&path));
                ticked += 1;
                if survey::find_participation(tx, id, own.id)?.is_none() {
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
                let village = villages.pop_first().flatten().filter(|_| villages.is_empty());
                survey::add_to_tally(
                    tx,
                    (id, Origin { area, village }),
                    &batch.sums,
                    &batch.fieldwork,
                    &mut visitor.app.entropy(),
                )?;
            }
            Ok(format!("/surveys/{id}/visit?area={key}&done={}", if fresh == ticked { "all" } else { "some" }))
        })
        .await;
    form.respond_or_redisplay_form(written, "household", &ctx, |form| build_page(&ctx, &data, &round, &chosen, form))
        .await
}

/// An association has no right to the roll, and could open a survey only to read it.
pub(super) const fn awaits_roll(one: &Survey) -> bool {
    one.organisation.is_some() && !one.details.is_roll_released
}

pub(super) fn can_release_roll(ctx: &RequestContext, data: &SurveyData) -> bool {
    let is_office = [StaffRole::Committee, StaffRole::Township, StaffRole::County]
        .into_iter()
        .any(|role| data.is_held_by(ctx, role));
    is_office
        && data.can_host_get_roll
        && awaits_roll(&data.survey)
        && data.survey.state == surveys::survey::SurveyState::Open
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
