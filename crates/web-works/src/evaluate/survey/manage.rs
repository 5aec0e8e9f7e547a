//! The host's page of a questionnaire: draw, hand out paper, enter it, and count. It shows no answer.

use super::load::{SurveyData, load_for_host};
use super::{answer, appraisal, draft, selection};
use app::evaluate::survey::list_item_labels;
use app::evaluate::survey::{count_and_close_survey, draw_households, record_paper_sheets};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::evaluate::survey::SamplingFrame;
use civic::id::ResidentId;
use civic::people::notification::ActionOnBehalfKind;
use civic::people::standing::StaffRole;
use civic::steps::Steps;
use store::evaluate::survey;
use store::{Tx, UnauditedWriteReason};
use surveys::questionnaire::Question;
use surveys::refusal::SurveyRefusal;
use surveys::survey::{ResponseChannel, SurveyStep, SurveyTemplate};
use web::parts::notification::{notify_household_phones, notify_once_per_day};
use web::parts::resident_search::{self, ResidentMatchView};
use web::{
    FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_unaudited_write, idempotent_write,
};

#[derive(Template)]
#[template(path = "evaluate/survey/keep.html")]
struct ManageSurveyPage {
    layout: PageLayout,
    form: FormState,
    data: SurveyData,
    can_draw: bool,
    can_count: bool,
    surplus: i64,
    /// Why no paper can be entered now.
    shut: Option<String>,
    /// A satisfaction survey's items, in the order of a typed line.
    items: Vec<String>,
    takes_words: bool,
    areas: Vec<ListItemLinkView>,
    unheard: String,
    rectify: Option<String>,
    /// Text with the numbers of sheets handed out and entered.
    sheets: String,
    searched: bool,
    people: Vec<ResidentMatchView>,
}

async fn build_manage_page(ctx: &RequestContext, data: &SurveyData, form: FormState) -> Result<Page<ManageSurveyPage>> {
    let (w, one, id, place, today) = (ctx.locale(), &data.survey, data.survey.id, data.survey.place, ctx.today);
    // Only a committee searches the roll by name. Other hosts get the labels of the asked households.
    let is_frozen = one.details.sampling.is_some();
    let text = resident_search::parse_search_text(if is_frozen || one.host != StaffRole::Committee {
        ""
    } else {
        form.value("q")
    });
    let searched = !text.is_empty();
    let (parts, tally, unheard, found) = ctx
        .read_transaction(move |tx| {
            Ok((
                survey::count_by_channel(tx, id)?,
                survey::load_tally(tx, id)?,
                survey::list_unheard_places(tx, id)?,
                resident_search::search_residents(tx, place, today, &text)?,
            ))
        })
        .await?;
    ctx.set_access_log_subjects(found.iter().map(|one| one.id.uuid()));

    let is_due = one.on(today).allows(SurveyStep::Count);
    let waiting = if is_due {
        ctx.read_transaction(move |tx| {
            app::error::find_refusal(web::parts::pile::check_no_pending_scans(tx, id.uuid()))
        })
        .await?
    } else {
        None
    };

    let areas =
        data.list_area_options().into_iter().zip(one.list_areas()).enumerate().map(|(at, ((_, name), area))| {
            ListItemLinkView {
                href: format!("/surveys/{id}/visit?area={at}"),
                name,
                text: w.t2("survey-n-of", "all", area.size, "n", tally.areas.get(&at).map_or(0, |own| own.sums.sheets)),
            }
        });
    let noted =
        if is_frozen { tally.areas.values().map(|own| i64::from(own.fieldwork.handed_out)).sum() } else { parts.paper };
    Ok(Page(ManageSurveyPage {
        layout: data.layout(ctx).barring("count", &waiting),
        form,
        data: data.clone(),
        can_draw: one.on(today).check_step(SurveyStep::Answer) == Err(SurveyRefusal::NotDrawn),
        surplus: one.count_surplus_answers(&tally),
        can_count: is_due && waiting.is_none(),
        shut: one
            .on(today)
            .check_step(SurveyStep::TypeSheets)
            .err()
            .map(|why| w.refusal_message(&why, &today))
            .or_else(|| {
                let key = if data.can_host_get_roll { "survey-release-missing" } else { "survey-release-never" };
                super::visit::awaits_roll(one).then(|| w.t(key))
            }),
        items: if one.template == SurveyTemplate::Satisfaction { list_item_labels(one, &w) } else { Vec::new() },
        takes_words: one.questionnaire().questions.iter().any(Question::takes_words),
        areas: areas.collect(),
        unheard: w.join_names(&unheard.iter().map(|(name,)| name.as_str()).collect::<Vec<_>>()),
        rectify: data
            .matter_number()
            .filter(|_| one.template == SurveyTemplate::Satisfaction)
            .map(|number| format!("/m/{number}/rectify?survey={id}")),
        sheets: w.t2("survey-sheets-stand", "noted", noted, "entered", one.sheets),
        searched,
        people: found.into_iter().map(ResidentMatchView::from).collect(),
    }))
}

pub(super) async fn show_manage_page(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (data, _) = load_for_host(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app).with_value("q", asked.value("q")).with_value("done", asked.value("done"));
    match data.survey.template {
        _ if data.survey.on(ctx.today).allows(SurveyStep::Edit) => {
            draft::build_draft_page(&ctx, &data, form).await?.render_ok()
        }
        SurveyTemplate::Satisfaction | SurveyTemplate::Field => build_manage_page(&ctx, &data, form).await?.render_ok(),
        SurveyTemplate::Appraisal => appraisal::build_count_page(&ctx, &data, form).await?.render_ok(),
        _ => selection::build_host_page(&ctx, &data, form).await?.render_ok(),
    }
}

pub(super) async fn draw_sample(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (data, role) = load_for_host(&ctx, &id).await?;
    let (id, text) = (data.survey.id, form.value("lot_text").to_owned());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        draw_households(uow, id, &text).map(|()| format!("/surveys/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "lot_text", &ctx, |form| build_manage_page(&ctx, &data, form)).await
}

/// Records that a household or person got a paper sheet, unless it already took part. The resident is notified of every
/// attempt, so staff cannot secretly probe who answered. Writes no audit entry, since entries would reveal the number
/// of sheets.
pub(super) async fn record_questionnaire_handout(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (data, _) = load_for_host(&ctx, &id).await?;
    let (own, id) = (ctx.clone(), data.survey.id);
    let who = ResidentId::parse(form.value("resident")).ok_or(Error::Malformed)?;
    let written = idempotent_unaudited_write(&ctx, &form, UnauditedWriteReason::Secret, move |tx: &mut Tx<'_>| {
        let one =
            Some(tx.get(id)?).filter(|one| one.details.sampling.is_none()).ok_or(SurveyRefusal::WrongStep).refuse()?;
        one.on(own.today).check_step(SurveyStep::TypeSheets).refuse()?;
        let taker = survey::find_respondent_id(tx, (one.place, one.frame), who, own.today)?
            .ok_or(SurveyRefusal::NotAsked)
            .refuse()?;
        let (done, told) = match survey::find_participation(tx, id, taker)? {
            Some(ResponseChannel::Phone) => ("answered", ActionOnBehalfKind::QuestionnaireRefused),
            Some(ResponseChannel::Paper) => ("has", ActionOnBehalfKind::Questionnaire),
            None => survey::insert_participation(tx, id, taker, ResponseChannel::Paper)
                .map(|()| ("1", ActionOnBehalfKind::Questionnaire))?,
        };
        notify_once_per_day(tx, &own, who, told, &own.path)?;
        if one.frame == SamplingFrame::Household && told == ActionOnBehalfKind::Questionnaire {
            notify_household_phones(tx, &own, taker.into(), told)?;
        }
        Ok(format!("/surveys/{id}/keep?done={done}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "resident", &ctx, |form| build_manage_page(&ctx, &data, form)).await
}

/// Saves what staff typed from paper: one whole sheet, or lines of ratings and of remarks.
pub(super) async fn enter_paper_questionnaires(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    if form.has_value("single", "1") {
        let (data, round) = super::collectors::load_for_collector(&ctx, &id).await?;
        return answer::enter_one_sheet(&ctx, &data, &round, form).await;
    }

    let (data, role) = load_for_host(&ctx, &id).await?;
    let (id, area, typed) = (data.survey.id, data.parse_area(&form), form.clone());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let one = uow.get(id)?;
        one.on(uow.today).check_step(SurveyStep::TypeSheets).refuse()?;
        let sums = one.parse_typed_sheets(typed.value("sheets"), typed.value("words")).refuse()?;
        // Remarks have no area.
        let area =
            area.or((sums.sheets == 0).then_some(0)).ok_or_else(|| Error::invalid("field-choose", Some("area")))?;
        record_paper_sheets(uow, id, area, &sums)?;
        Ok(format!("/surveys/{id}/keep"))
    })
    .await;
    form.respond_or_redisplay_form(written, "sheets", &ctx, |form| build_manage_page(&ctx, &data, form)).await
}

pub(super) async fn close_survey(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (data, role) = load_for_host(&ctx, &id).await?;
    let id = match data.survey.template {
        SurveyTemplate::Satisfaction | SurveyTemplate::Field => data.survey.id,
        SurveyTemplate::Appraisal => return appraisal::record_votes(&ctx, &data, form).await,
        _ => return selection::count_sheets(&ctx, &data, form).await,
    };
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        web::parts::pile::check_no_pending_scans(uow.tx, id.uuid())?;
        count_and_close_survey(uow, id)?;
        Ok(format!("/surveys/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "sheets", &ctx, |form| build_manage_page(&ctx, &data, form)).await
}
